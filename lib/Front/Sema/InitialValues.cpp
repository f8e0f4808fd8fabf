//===- InitialValues.cpp - Restricting arbitrary initial values -----------===//

#include "InitialValues.h"

#include "ConditionChecker.h"
#include "UnsetLocals.h"

#include "tenon/IR/Code/Containers.h"

using namespace llvm;

namespace tenon {

/// Returns the condition that a variable holds a valid value of its type. `number` is the index of its first column in
/// the state. Returns null if every combination of its scalars is valid.
static ir::ExprRef validInitialValueCondition(const ComponentModel &component, uint32_t leaf, uint32_t number) {
  const VariableModel &first = component.variables[number];
  DataType type = first.sourcePath.variableType;
  bool hasUninitializedVariants = false, hasUninitializedGaps = false;
  for (auto [column, model] : zip(type.columns(), drop_begin(component.variables, number))) {
    hasUninitializedVariants |= !model.initial && column.isInVariant;
    hasUninitializedGaps |= !model.initial && column.sourceType.hasGaps();
  }
  if ((!hasUninitializedVariants && !hasUninitializedGaps) ||
      (first.isLocal && !is_contained(localsWithoutInitializer(component), first.range.Start)))
    return nullptr;
  std::shared_ptr<ir::Variable> variable =
      ir::newVariable(first.sourcePath.variableName, type, ir::Storage::Observed, first.range);
  variable->firstColumnId = number;
  variable->ownerLeaf = leaf;
  ir::ExprRef value = variableExpr(variable, first.range);
  return bothOf(isWellFormed(value), hasOnlyEnumerators(value, type));
}

void restrictInitialValues(SystemModel &system, DiagnosticEngine &diagnostics) {
  for (auto [leaf, part] : enumerate(system.leaves))
    for (uint32_t number = 0; part.component && number < part.component->variables.size(); ++number)
      if (const VariableModel &column = part.component->variables[number]; column.declaredType)
        if (ir::ExprRef condition =
                compileCondition(validInitialValueCondition(*part.component, leaf, number), diagnostics))
          system.restrictions.push_back({.range = column.range, .condition = condition});
}

} // namespace tenon
