//===- tenon/Check/Goals/OpenVariables.h - Comparing parts that share variables -===//
//
// In isolation, a component owns its shared variables, and its accesses are hidden. So two components may look alike
// although one cannot replace the other. They are therefore compared again, in an environment that may read and change
// these variables between any two steps. Each read by the environment is a visible action that carries the values.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CHECK_GOALS_OPENVARIABLES_H
#define TENON_CHECK_GOALS_OPENVARIABLES_H

#include "tenon/Check/Goals/SimulationCheck.h"

namespace tenon {

/// Returns the systems of the composites with data, and of the components that spawn threads.
std::vector<const SystemModel *> compositionsOf(const Model &model);

/// Returns the components that may run in parallel with a definition whose own system is `alone`. These are the
/// components that some composition puts beside it, including further copies of it, and all other components if it is a
/// single thread. The time is linear in the systems of the model.
std::vector<const ComponentModel *> componentsBeside(llvm::StringRef definition, const SystemModel &alone,
                                                     const Model &model);

/// Whether compareInEnvironment() compares the values of some variable.
bool areVariablesCompared(const ComparedSystem &left, const ComparedSystem &right, bool isSymmetric = false);

/// Whether the environment in which the two sides are compared writes to their shared variables.
bool areChangedByOthers(const ComparedSystem &left, const ComparedSystem &right);

/// The role of the right side of a comparison.
enum class ComparisonKind : uint8_t {
  Specification, ///< The right side ignores actions outside its alphabet, and its plain `c` matches all values of `c`.
  Preorder,      ///< The right side must match all actions of the left side.
  Equivalence,   ///< Each side must match all actions of the other.
};

/// Refines the `result` of comparing two definitions in isolation. If that holds, and they share variables with other
/// components (docs/semantics.md), it is replaced by the result of `compare` in an environment that accesses those
/// variables. It becomes Unknown if the variables have too many values, or if the budget ends. Both sides are composed.
/// The right side determines which variables count, except in an equivalence.
///
/// In the second comparison, labels also include the arguments of steps, where both sides have values after the same
/// name. If there are such steps, it runs even if no variable is shared with others. Holds becomes Unknown if the sides
/// spell their values differently, or give a shared variable different types.
void compareInEnvironment(Answer &result, const ComparedSystem &left, const ComparedSystem &right,
                          llvm::function_ref<llvm::Expected<Answer>(LtsRef left, LtsRef right)> compare,
                          ComparisonKind kind);

} // namespace tenon

#endif // TENON_CHECK_GOALS_OPENVARIABLES_H
