//===- tenon/Repair/TraceRemoval/Abduction.h - What would have prevented a violation -===//
//
// Semantic repair (Frenkel, Grumberg, Pasareanu and Sheinvald, "Assume, guarantee or repair", 2022, section 8.3): the
// weakest condition over one component's variables that makes an error trace infeasible. That is
// `forall others. not phi`: phi is the trace's formula in single-assignment form, and `others` are all values in it but
// those that the component's variables have where the condition stands.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_REPAIR_TRACEREMOVAL_ABDUCTION_H
#define TENON_REPAIR_TRACEREMOVAL_ABDUCTION_H

#include "tenon/Core/Program/TraceFormula.h"
#include "tenon/Core/Solver/Smt.h"

namespace tenon {

/// A condition that blocks the trace where it is assumed.
struct AbducedConstraint {
  size_t step = 0;          ///< The number of steps of the trace that come before the condition.
  Term condition = nullptr; ///< Over the component's variables, simplifiedForDisplay(). Never `false`.
  /// The condition guards only the component's next step on the trace, and leaves its other branches as they are.
  bool isForNext = false;
  /// The condition blocks the trace whatever values the others had when the component last read something, so it
  /// relates several of the component's numbers. It is chosen only if it is enough to repair the system.
  bool hasToSuffice = false;
};

/// The places on a trace where the component alone can block it.
struct Abduction {
  /// The constraint at the end of the component's part, as in the paper. Where a component of the system is in ERROR at
  /// the end, that is before the component's last step, for it is too late afterwards. There is none if `false` alone
  /// would do, the component has no part in the trace, or the solver gives up.
  std::optional<AbducedConstraint> atEnd;
  /// The places at which a condition preserves as much behavior as `atEnd` does, earliest first, with `atEnd` last.
  /// Behavior here means the executions of the trace that do not violate, and the component's other paths from there
  /// on. Where a condition would block other paths of the component, it is for its next step only.
  std::vector<AbducedConstraint> places;
};

/// Which of the component's transitions a step is; nullopt if it has no part in it.
std::optional<uint32_t> transitionIn(const SystemStep &step, uint32_t component);

/// The numbers that the actions of a system have, each once.
std::vector<Rational> sourceNumbers(const ProgramSystem &system);

/// Computes the constraints that would have blocked `trace`, a feasible trace to a violation. Constraints are about as
/// few variables as possible. It takes a quantifier elimination and a query for each place and each variable that has a
/// new value there. There is no answer if the budget ends or arithmetic is too hard.
Abduction abduce(const ProgramSystem &system, llvm::ArrayRef<SystemStep> trace, uint32_t component, SmtContext &context,
                 const Budget &budget);

} // namespace tenon

#endif // TENON_REPAIR_TRACEREMOVAL_ABDUCTION_H
