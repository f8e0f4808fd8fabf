//===- tenon/Check/Goals/SourceSteps.h - Mapping translated steps to the source -===//
//
// The reference interpreter identifies variables by their declarations, and steps by their labels. These functions
// describe a translated system in the same terms, so that the two can be compared.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CHECK_GOALS_SOURCESTEPS_H
#define TENON_CHECK_GOALS_SOURCESTEPS_H

#include "tenon/Check/Reference/Search.h"
#include "tenon/Core/Program/Replay.h"
#include "tenon/Lower/Lower.h"

#include <map>

namespace tenon {

/// Creates the reference interpreter for the definition from which `system` was built. The interpreter composes that
/// definition itself, and does not use `system.leaves`.
llvm::Expected<std::unique_ptr<reference::System>> createInterpreter(const SystemModel &system, Lowering &lowering,
                                                                     reference::SystemOptions options = {});

/// Returns the syntax node of the named property, for SystemOptions::property: its definition, or else its `reaches`
/// goal. Null if there is none. `goal` is the goal about the property, or null to look that up.
const ast::Definition *propertyInSource(llvm::StringRef property, const Goal *goal, const Model &model);

/// Finds the variables of the source among those of a translated system.
class SourceVariables {
public:
  explicit SourceVariables(const ProgramSystem &system);

  /// Returns the variable that holds this scalar, in O(log variables), or nullopt if the translation has dropped it.
  std::optional<VariableId> find(const reference::ScalarSlot &slot) const;
  /// Returns the value in `values` of the source scalar `slot`, or null if the translation has dropped it.
  const Rational *valueIn(llvm::ArrayRef<DataValue> values, const reference::ScalarSlot &slot) const;

private:
  /// The variables for each component and declaration. The members of a record share one entry, in order.
  std::map<std::pair<std::optional<uint32_t>, const char *>, std::vector<VariableId>> byDeclaration;
};

/// Returns the observable part of a step from the state `from`. StepToReplay::hasValue is left empty.
reference::StepToReplay observableStepOf(const ProgramSystem &system, const SystemStep &step, const ConcreteState &from,
                                         llvm::ArrayRef<DataValue> inputs);

} // namespace tenon

#endif // TENON_CHECK_GOALS_SOURCESTEPS_H
