//===- Context.h - What the premises of one proof share -------------------===//

#ifndef TENON_LIB_ENGINES_RELYGUARANTEE_CONTEXT_H
#define TENON_LIB_ENGINES_RELYGUARANTEE_CONTEXT_H

#include "Cells.h"

#include "tenon/Lower/Lower.h"

namespace tenon::rely {

/// Whoever cannot go on says so here. The table then stops, and so all work ends soon, with results that mean nothing.
struct Context {
  /// The fewest digits that an `int` gets, those that it gets once it has outgrown them, and the most for a constant.
  static constexpr unsigned FewDigits = 7, ManyDigits = 14, MostDigits = 65;

  Context(Lowering &lowering, const Budget &budget, unsigned digitsOfInt = ManyDigits, unsigned room = 0)
      : lowering(lowering), table(budget), cells(table, digitsOfInt, room) {}

  /// Asks for so many digits that an `int` can go well beyond this number. Its own bounds stand in some steps, and do
  /// not count.
  void noteSize(const llvm::DynamicAPInt &number) {
    if (llvm::DynamicAPInt size = powerOfTwo(cells.digitsOfInt); number != -size && number != size - 1)
      wantedDigits = std::max<unsigned>(wantedDigits, Word(number).width() + 1);
  }

  /// Whether the proof has to begin again with more digits.
  bool needsMoreDigits() const {
    return cells.hasInts && wantedDigits > cells.digitsOfInt && cells.digitsOfInt < MostDigits;
  }

  bool mustBeginAgain() const { return needsMoreDigits() || (needsMoreRoom && cells.room != 0); }

  /// Says that these cells stand for all values of their variables, which they cannot if they are shortened.
  void noteAnyValueOf(llvm::ArrayRef<const Cell *> given) { needsMoreRoom |= isAnyShortened(given); }

  bool hasStopped() const { return table.isSpent(); }
  /// The method does not apply, for a reason that can follow "because".
  void decline(const llvm::Twine &clause) {
    if (!hasStopped())
      obstacle = clause.str();
    table.stop(Budget::Limit::States);
  }
  void fail(const LoweringFailure &why = {}) {
    if (!hasStopped())
      failure = why;
    table.stop(Budget::Limit::States);
  }

  Lowering &lowering;
  const Model &model = lowering.theModel();
  BddTable table;
  Cells cells;
  unsigned wantedDigits = 0;
  /// Some state has been left out because a list is too long for its cells. Only a violation means anything then.
  bool needsMoreRoom = false;
  /// The starts of a thread, or one of its copies, may lack values of an `int` that lie beyond its cells.
  bool cutsInts = false;
  /// A host may start a copy while an assumption is false, so the contract says nothing about that copy.
  bool hasFalseStart = false;
  bool picksValues = false; ///< The goal or a process in some premise tells the values behind a name apart.
  std::string obstacle;
  std::optional<LoweringFailure> failure;
};

} // namespace tenon::rely

#endif // TENON_LIB_ENGINES_RELYGUARANTEE_CONTEXT_H
