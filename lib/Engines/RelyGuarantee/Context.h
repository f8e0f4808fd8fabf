//===- Context.h - The state shared by the premises of one proof ----------===//

#ifndef TENON_LIB_ENGINES_RELYGUARANTEE_CONTEXT_H
#define TENON_LIB_ENGINES_RELYGUARANTEE_CONTEXT_H

#include "StateEncoding.h"

#include "tenon/Lower/Lower.h"

namespace tenon::rely {

/// The state shared by all premises of a proof. Code that cannot continue records the reason here. That stops the BDD
/// table, so all further operations return at once, with meaningless results.
struct Context {
  /// The bits that encode an `int`: `WideIntBits` after the initial bits have overflowed, and at most `MaxIntBits` when
  /// a large constant needs more.
  static constexpr unsigned WideIntBits = 14, MaxIntBits = 65;

  Context(Lowering &lowering, const Budget &budget, unsigned intBits = WideIntBits, unsigned room = 0)
      : lowering(lowering), bddTable(budget), encoding(bddTable, intBits, room) {}

  /// Requests enough bits for an `int` to go well beyond this number. Ignores the current bounds of `int`, which occur
  /// as constants in some steps.
  void requireBitsFor(const llvm::DynamicAPInt &number) {
    if (llvm::DynamicAPInt size = powerOfTwo(encoding.intBits); number != -size && number != size - 1)
      requiredIntBits = std::max<unsigned>(requiredIntBits, Word(number).width() + 1);
  }

  /// Returns true if the proof must restart with more bits.
  bool needsMoreBits() const {
    return encoding.hasUnboundedInts && requiredIntBits > encoding.intBits && encoding.intBits < MaxIntBits;
  }

  bool mustRestart() const { return needsMoreBits() || (needsLongerLists && encoding.maxListLength != 0); }

  /// Records that these scalars must represent all values of their types. If one belongs to a truncated list, the proof
  /// must restart with longer lists.
  void requireAllValuesOf(llvm::ArrayRef<const BddScalar *> given) { needsLongerLists |= isAnyTruncated(given); }

  bool hasStopped() const { return bddTable.isOutOfBudget(); }
  /// Records that rely-guarantee reasoning does not apply, with a reason that can follow "because".
  void decline(const llvm::Twine &clause) {
    if (!hasStopped())
      declineReason = clause.str();
    bddTable.stop(Budget::Limit::States);
  }
  void fail(const LoweringFailure &why = {}) {
    if (!hasStopped())
      loweringFailure = why;
    bddTable.stop(Budget::Limit::States);
  }

  Lowering &lowering;
  const Model &model = lowering.theModel();
  BddTable bddTable;
  StateEncoding encoding;
  unsigned requiredIntBits = 0;
  /// True if a state was omitted because a list exceeded its encoded length. Only a violation is then meaningful.
  bool needsLongerLists = false;
  /// True if some start states of a thread may be missing, because an `int` may exceed its encoded range.
  bool mayTruncateInts = false;
  /// True if a system may start the checked thread while one of the thread's assumptions is false. The contract says
  /// nothing about such an instance.
  bool mayStartWithFalseAssumption = false;
  bool dependsOnActionValues =
      false; ///< True if the goal or a process in some premise depends on the values that an action carries.
  std::string declineReason;
  std::optional<LoweringFailure> loweringFailure;
};

} // namespace tenon::rely

#endif // TENON_LIB_ENGINES_RELYGUARANTEE_CONTEXT_H
