//===- InitialValues.cpp - Restricting arbitrary initial values -----------===//

#include "InitialValues.h"

#include "ConditionChecker.h"
#include "UnsetLocals.h"

#include "tenon/IR/Code/Containers.h"

using namespace llvm;

namespace tenon {

/// Returns the condition that a variable holds a valid value of its type. `number` is the index of its first column in the state. Returns null if every combination of its scalars is valid.
static ir::ExprRef isArbitraryValue(const ComponentModel &component, uint32_t leaf, uint32_t number) {
  const VariableModel &first = component.variables[number];
  DataType type = first.written.type;
  bool hasUninitializedVariants = false, hasUninitializedGaps = false;
  for (auto [column, model] : zip(type.columns(), drop_begin(component.variables, number))) {
    hasUninitializedVariants |= !model.initial && column.isInVariant;
    hasUninitializedGaps |= !model.initial && column.item.hasGaps();
  }
  if ((!hasUninitializedVariants && !hasUninitializedGaps) ||
      (first.isLocal && !is_contained(localsWithoutInitializer(component), first.range.Start)))
    return nullptr;
  std::shared_ptr<ir::Variable> variable =
      ir::newVariable(first.written.root, type, ir::Storage::Observed, first.range);
  variable->number = number;
  variable->leaf = leaf;
  ir::ExprRef value = use(variable, first.range);
  return bothOf(isWellFormed(value), avoidsGaps(value, type));
}

void restrictInitialValues(SystemModel &system, DiagnosticEngine &diagnostics) {
  for (auto [leaf, part] : enumerate(system.leaves))
    for (uint32_t number = 0; part.component && number < part.component->variables.size(); ++number)
      if (const VariableModel &column = part.component->variables[number]; column.declared)
        if (ir::ExprRef condition = compileCondition(isArbitraryValue(*part.component, leaf, number), diagnostics))
          system.restrictions.push_back({.range = column.range, .condition = condition});
}

} // namespace tenon
