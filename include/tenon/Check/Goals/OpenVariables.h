//===- tenon/Check/Goals/OpenVariables.h - Comparing parts that share variables -===//
//
// By itself a component has its shared variables for its own, and its accesses are hidden. So two components may look
// alike although one cannot take the place of the other. They are therefore compared once more, beside an environment
// that may look at these variables and change them between any two steps. Each such look is a visible action that says
// the values.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CHECK_GOALS_OPENVARIABLES_H
#define TENON_CHECK_GOALS_OPENVARIABLES_H

#include "tenon/Check/Goals/SimulationCheck.h"

namespace tenon {

/// The systems of the composites with data, and of the components that start threads.
std::vector<const SystemModel *> compositionsOf(const Model &model);

/// The components that may run beside a definition, whose leaves are those of `alone`: those that a composition puts
/// there, further copies of it included, and all others if it has just one. It is linear in the systems of the model.
std::vector<const ComponentModel *> componentsBeside(llvm::StringRef definition, const SystemModel &alone,
                                                     const Model &model);

/// Whether compareAmongOthers() compares the values of some variable.
bool areVariablesCompared(const SimulationSide &left, const SimulationSide &right, bool isSymmetric = false);

/// Whether the two are compared beside others that store values in their shared variables.
bool areChangedByOthers(const SimulationSide &left, const SimulationSide &right);

/// What the right side of a comparison is to the left one.
enum class ComparisonKind : uint8_t {
  Specification, ///< It passes over the actions that it does not have, and its plain `c` matches all values of `c`.
  Preorder,      ///< It has to follow all actions.
  Equivalence,   ///< Each has to follow all actions of the other.
};

/// Takes the `result` of comparing two definitions by themselves. If that holds, and they share variables with others
/// (docs/semantics.md), it is replaced by what `compare` says of the two beside those others. It becomes unknown if the
/// variables have too many values for that, or if the budget ends. Both sides are composed. The right one says what
/// variables count, except in an equivalence.
///
/// The second comparison also has the arguments of steps in its labels, where both sides have values behind one name.
/// For those, it takes place even if no variable is open. A result that holds becomes unknown if the sides spell
/// their values differently, or have a shared variable with different types.
void compareAmongOthers(Answer &result, const SimulationSide &left, const SimulationSide &right,
                        llvm::function_ref<llvm::Expected<Answer>(LtsRef left, LtsRef right)> compare,
                        ComparisonKind kind);

} // namespace tenon

#endif // TENON_CHECK_GOALS_OPENVARIABLES_H
