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

/// Returns the components that may run in parallel with a definition. `alone` is the system of that definition by
/// itself. The result has the components that some composition combines with it, including its own further instances.
/// If the definition is a single thread, the result also has all other components. The time is linear in the systems of
/// the model.
std::vector<const ComponentModel *> componentsInParallelWith(llvm::StringRef definition, const SystemModel &alone,
                                                             const Model &model);

/// Whether compareInEnvironment() compares the values of some variable.
bool areVariablesCompared(const ComparedSystem &left, const ComparedSystem &right, bool isSymmetric = false);

/// Whether the environment that compareInEnvironment() adds to the two systems writes to their shared variables.
bool environmentWritesVariables(const ComparedSystem &left, const ComparedSystem &right);

/// How the right system of a comparison must match the left system.
enum class ComparisonKind : uint8_t {
  Specification, ///< The right side ignores actions outside its alphabet, and its plain `c` matches all values of `c`.
  Preorder,      ///< The right side must match all actions of the left side.
  Equivalence,   ///< Each side must match all actions of the other.
};

/// Strengthens a comparison of two definitions in isolation. If `result` holds, and the definitions share variables
/// with other components (docs/semantics.md), `result` is replaced by that of `compare` in an environment that accesses
/// those variables. It becomes Unknown if the variables have too many values, or if the budget ends. Both systems are
/// composed in full. The right system determines which variables are compared, except in an equivalence.
///
/// In this second comparison, labels also include the arguments of steps, where both systems have values after the same
/// name. If there are such steps, it runs even if no variable is shared with others. Holds becomes Unknown if the
/// systems write values in labels differently, or give a shared variable different types.
void compareInEnvironment(Answer &result, const ComparedSystem &left, const ComparedSystem &right,
                          llvm::function_ref<llvm::Expected<Answer>(LtsRef left, LtsRef right)> compare,
                          ComparisonKind kind);

} // namespace tenon

#endif // TENON_CHECK_GOALS_OPENVARIABLES_H
