//===- ContractScope.cpp - What a contract sees ---------------------------===//

#include "tenon/Front/Sema/ContractScope.h"

#include "ConditionChecker.h"
#include "SharedVariables.h"

using namespace llvm;

namespace tenon {

SystemModel leafAlone(const SystemLeaf &leaf) {
  SystemModel system{
      .name = leaf.definition, .range = leaf.range, .leaves = {leaf}, .isAlone = true, .isPart = true, .isFlat = true};
  SystemLeaf &only = system.leaves.front();
  only.name = only.shownName = leaf.definition;
  only.prefix.clear();
  only.operations.clear();
  only.operand = 0;
  only.parent.reset();
  addProviders(system);
  return system;
}

void addVariablesOf(const ContractModel &contract, SystemModel &system) {
  StringSet<> taken, provided;
  for (const SystemLeaf &leaf : system.leaves) {
    taken.insert(leaf.name);
    if (leaf.component && leaf.component->isShared)
      for (const VariableModel &column : leaf.component->variables)
        provided.insert(column.name);
  }
  std::vector<VariableModel> missing;
  for (const ContractModel::Condition &condition : contract.conditions)
    for (const VariableModel &column : condition.shared)
      if (provided.insert(column.name).second)
        missing.push_back(column);
  if (!missing.empty())
    system.leaves.push_back(providerOf(std::move(missing), taken));
}

ir::ExprRef bindClause(const ContractModel::Condition &condition, ArrayRef<Value> arguments, const SystemModel &alone,
                       DiagnosticEngine &diagnostics) {
  UnboundConstraint unbound = *condition.unbound;
  if (unbound.isClause)
    llvm::copy(arguments.take_front(unbound.scope.all().size()), unbound.environment.begin());
  return bindCondition(unbound, alone, diagnostics);
}

} // namespace tenon
