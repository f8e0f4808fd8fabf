//===- tenon/Check/Goals/SourceSteps.h - Steps of programs, as in the source -===//
//
// The reference interpreter knows variables by their declarations, and steps by their labels. These functions say the
// same of a translated system, so that the two can be compared.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CHECK_GOALS_SOURCESTEPS_H
#define TENON_CHECK_GOALS_SOURCESTEPS_H

#include "tenon/Check/Reference/Search.h"
#include "tenon/Core/Program/Replay.h"
#include "tenon/Lower/Lower.h"

#include <map>

namespace tenon {

/// The reference interpreter for the definition that `system` was made of. It gets none of the leaves.
llvm::Expected<std::unique_ptr<reference::System>> interpret(const SystemModel &system, Lowering &lowering,
                                                             reference::SystemOptions options = {});

/// The definition or goal for SystemOptions::property, or null. `goal` asks about the property, if it is not null.
const ast::Definition *propertyInSource(llvm::StringRef property, const Goal *goal, const Model &model);

/// Finds the variables of the source among those of a translated system.
class SourceVariables {
public:
  explicit SourceVariables(const ProgramSystem &system);

  /// The variable that has this single value, in O(log variables). There is none if the translation has left it out.
  std::optional<VariableId> find(const reference::Slot &slot) const;
  /// The value itself, or null.
  const Rational *valueIn(llvm::ArrayRef<DataValue> values, const reference::Slot &slot) const;

private:
  /// The members of a record follow each other, and share their declaration.
  std::map<std::pair<std::optional<uint32_t>, const char *>, std::vector<VariableId>> byDeclaration;
};

/// What can be seen of a step that is taken from a state. It leaves SeenStep::hasValue empty.
reference::SeenStep seenStepOf(const ProgramSystem &system, const SystemStep &step, const ConcreteState &from,
                               llvm::ArrayRef<DataValue> inputs);

} // namespace tenon

#endif // TENON_CHECK_GOALS_SOURCESTEPS_H
