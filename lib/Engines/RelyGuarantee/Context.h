//===- Context.h - The state shared by the premises of one proof ----------===//

#ifndef TENON_LIB_ENGINES_RELYGUARANTEE_CONTEXT_H
#define TENON_LIB_ENGINES_RELYGUARANTEE_CONTEXT_H

#include "Cells.h"

#include "tenon/Lower/Lower.h"

namespace tenon::rely {

/// The shared state of a proof. Code that cannot continue records why here. The BDD table then stops, so all work ends
/// soon, with meaningless results.
struct Context {
  /// The bits of an `int`: initially, after it has overflowed those, and at most when a large constant needs more.
  static constexpr unsigned InitialIntBits = 7, WideIntBits = 14, MaxIntBits = 65;

  Context(Lowering &lowering, const Budget &budget, unsigned intBits = WideIntBits, unsigned room = 0)
      : lowering(lowering), table(budget), cells(table, intBits, room) {}

  /// Requests enough bits for an `int` to go well beyond this number. The current bounds of `int` occur in some steps,
  /// and are ignored.
  void requireBitsFor(const llvm::DynamicAPInt &number) {
    if (llvm::DynamicAPInt size = powerOfTwo(cells.intBits); number != -size && number != size - 1)
      wantedBits = std::max<unsigned>(wantedBits, Word(number).width() + 1);
  }

  /// Returns true if the proof must restart with more bits.
  bool needsMoreBits() const { return cells.hasInts && wantedBits > cells.intBits && cells.intBits < MaxIntBits; }

  bool mustRestart() const { return needsMoreBits() || (needsMoreRoom && cells.room != 0); }

  /// Records that these cells must represent all values of their variables, which needs more room if any is shortened.
  void requireAllValuesOf(llvm::ArrayRef<const Cell *> given) { needsMoreRoom |= isAnyShortened(given); }

  bool hasStopped() const { return table.isOutOfBudget(); }
  /// Records that the method does not apply, with a reason that can follow "because".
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
  unsigned wantedBits = 0;
  /// True if a state was left out because a list is too long for its cells. Only a violation is then meaningful.
  bool needsMoreRoom = false;
  /// True if the initial states of a thread or one of its copies may lack `int` values that do not fit the cells.
  bool mayTruncateInts = false;
  /// True if a host (Hosts.h) may start a copy while an assumption is false. The contract says nothing about such a
  /// copy.
  bool mayViolateAtStart = false;
  bool distinguishesValues =
      false; ///< True if the goal or a process in some premise distinguishes the values of an action.
  std::string obstacle;
  std::optional<LoweringFailure> failure;
};

} // namespace tenon::rely

#endif // TENON_LIB_ENGINES_RELYGUARANTEE_CONTEXT_H
