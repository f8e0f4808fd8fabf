//===- ContractScope.cpp - The variables that a contract sees -------------===//

#include "tenon/Front/Sema/ContractScope.h"

#include "ConditionChecker.h"
#include "SharedVariables.h"

#include "tenon/Front/Syntax/Walk.h"
#include "tenon/IR/Code/Unit.h"

using namespace llvm;

namespace tenon {

SystemModel isolatedLeaf(const SystemLeaf &leaf) {
  SystemModel system{.name = leaf.definition,
                     .range = leaf.range,
                     .leaves = {leaf},
                     .isDefinitionInIsolation = true,
                     .isPartOfLargerSystem = true,
                     .hasProvidersOrBuffers = true};
  SystemLeaf &only = system.leaves.front();
  only.name = only.shownName = leaf.definition;
  only.prefix.clear();
  only.operations.clear();
  only.topLevelOperandIndex = 0;
  only.parentLeafIndex.reset();
  addSharedVariableProviders(system);
  return system;
}

void addContractSharedVariables(const ContractModel &contract, SystemModel &system) {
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
    system.leaves.push_back(makeSharedVariableProvider(std::move(missing), taken));
}

bool namesOtherComponents(const ContractModel::Condition &condition) {
  return condition.unbound->namesOtherComponents;
}

bool mayReferToLeaf(const ContractModel::Condition &condition, const SystemLeaf &leaf) {
  return leaf.component && !leaf.component->isShared &&
         anySubexpression(*condition.unbound->expression, [&](const ast::Expr &part) {
           const auto *path = dyn_cast<ast::PathExpr>(&part);
           return path && leafPathStartsWith(leaf, path->root.name);
         });
}

static SystemLeaf withoutCode(SystemLeaf leaf) {
  auto idle = std::make_shared<ComponentModel>();
  idle->name = leaf.component->name;
  idle->declaredName = leaf.component->declaredName;
  idle->range = idle->definitionRange = idle->extended = leaf.component->range;
  idle->variables = leaf.component->variables;
  idle->constants = leaf.component->constants;
  idle->isAutomaton = true;
  idle->code = std::make_shared<const ir::Unit>(
      ir::Unit{.name = idle->name, .stage = ir::Stage::Layout, .states = {{.name = "Peer", .isIdle = true}}});
  leaf.component = idle.get();
  leaf.operations.clear();
  leaf.operationStorage = idle;
  leaf.topLevelOperandIndex = 0;
  if (leaf.parentLeafIndex)
    leaf.parentLeafIndex = 0; // The real parent is absent, but the leaf must still be named as a thread.
  return leaf;
}

std::vector<SystemLeaf> otherLeavesNamedBy(const SystemLeaf &own, const SystemModel &host,
                                           ArrayRef<ContractModel::Condition> conditions) {
  std::vector<SystemLeaf> peers;
  for (const SystemLeaf &leaf : host.leaves)
    if (&leaf != &own &&
        any_of(conditions, [&](const ContractModel::Condition &one) { return mayReferToLeaf(one, leaf); }))
      peers.push_back(withoutCode(leaf));
  return peers;
}

SystemModel withFirstLeafNamedLike(const SystemLeaf &own, SystemModel alone) {
  SystemLeaf &first = alone.leaves.front();
  first.name = own.name;
  first.prefix = own.prefix;
  if (own.parentLeafIndex)
    first.parentLeafIndex = 0;
  return alone;
}

ir::ExprRef bindContractClause(const ContractModel::Condition &condition, ArrayRef<Value> arguments,
                               const SystemModel &alone, DiagnosticEngine &diagnostics) {
  UnboundConstraint unbound = *condition.unbound;
  if (unbound.isContractClause)
    llvm::copy(arguments.take_front(unbound.scope.all().size()), unbound.environment.begin());
  return bindCondition(unbound, alone, diagnostics);
}

bool isConditionValidInSystem(const ContractModel::Condition &condition, const ContractModel &contract,
                              const SystemLeaf &own, const SystemModel &host, DiagnosticEngine &diagnostics) {
  SystemModel scope = withFirstLeafNamedLike(own, isolatedLeaf(own));
  scope.name = host.name;
  addContractSharedVariables(contract, scope);
  append_range(scope.leaves, otherLeavesNamedBy(own, host, condition));
  return bindContractClause(condition, own.component->arguments, scope, diagnostics) != nullptr;
}

} // namespace tenon
