//===- ResolveContracts.cpp - Contracts -----------------------------------===//

#include "Analyzer.h"
#include "SystemFlattener.h"

#include "tenon/Support/Plural.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

std::pair<size_t, SMRange> Analyzer::parametersOf(StringRef name) const {
  if (const ast::ProcessDefinition *process = processes.lookup(name))
    return {process->parameters.size(), process->name.range};
  if (const ast::ComponentDefinition *component = componentDefinitions.lookup(name))
    return {component->parameters.size(), component->name.range};
  if (const ast::ImportDefinition *import = imports.lookup(name))
    return {0, import->name.range};
  const ast::FormulaDefinition *formula = formulas.lookup(name);
  if (formula && (formula->constraint || !composites.contains(name)))
    return {formula->parameters.size(), formula->name.range};
  return {composites.at(name)->parameters.size(), composites.at(name)->name.range};
}

std::vector<ContractModel::Clause> Analyzer::resolveClauses(ArrayRef<ast::GoalDefinition::Clause> clauses) {
  std::vector<ContractModel::Clause> resolved;
  for (const auto &[name, arguments] : clauses) {
    if (!checkPropertyName(name))
      continue;
    if (observerDefinitions.contains(name.name) || invariants.contains(name.name) ||
        componentDefinitions.contains(name.name)) {
      diagnostics
          .error(name.range,
                 "a contract speaks of actions, messages and calls, but '" + name.name + "' looks at variables")
          .note("a property can name the values of a message, as in `c[0..3]`");
    } else if (!processes.contains(name.name) && !composites.contains(name.name) && !formulas.contains(name.name)) {
      diagnostics.error(name.range,
                        "a contract lists properties and safety formulas, but '" + name.name + "' is a progress test");
    } else {
      auto [count, place] = parametersOf(name.name);
      resolved.push_back({nameOf(name), resolveArguments(name, arguments, count, place)});
    }
  }
  return resolved;
}

void Analyzer::instantiate(const ContractModel &contract) {
  std::vector<Value> arguments;
  append_range(arguments, map_range(contract.parameters, std::mem_fn(&ParameterModel::defaultValue)));
  StringRef name = contract.definition.text;
  if (componentDefinitions.contains(name))
    componentInstance(contract.definition, arguments);
  else if (SystemModel system; hasComponents(name) && model->findDefinition(name)->kind == DefinitionKind::Composite)
    SystemFlattener(*this, system).run(*model->findComposite(name), arguments);
}

static std::string guaranteesOf(const ContractModel &contract) {
  SetVector<StringRef> names;
  for (const ContractModel::Clause &clause : contract.guarantees)
    names.insert(clause.name.text);
  return ContractPrefix.str() + join(names, ", ");
}

/// The guarantees, and a number if an earlier contract of the definition has the same.
static std::string titleOf(const ContractModel &contract, ArrayRef<Goal> earlier) {
  std::string title = guaranteesOf(contract);
  auto alike = count_if(earlier, [&](const Goal &goal) {
    return goal.subject.text == contract.definition.text && goal.contract && guaranteesOf(*goal.contract) == title;
  });
  return alike == 0 ? title : title + "#" + std::to_string(alike + 1);
}

bool Analyzer::defineContract(const ast::GoalDefinition &definition, Goal &goal) {
  scope = Scope();
  environment.clear();
  unsigned errors = diagnostics.errorCount();
  StringRef name = goal.subject.text;
  ContractModel contract;
  contract.definition = goal.subject;
  contract.parameters = resolveParameters(definition.parameters);
  if (auto [count, place] = parametersOf(name); !contract.parameters.empty() && contract.parameters.size() != count)
    diagnostics
        .error(goal.subject.range, "'" + name + "' has " + countOf(count, "parameter") + ", but its contract has " +
                                       Twine(contract.parameters.size()))
        .note(place, "it is defined here; a contract names all parameters or none");
  contract.assumptions = resolveClauses(definition.assumptions);
  contract.guarantees = resolveClauses(definition.guarantees);
  contract.slotCount = scope.slotCount();
  if (!diagnostics.hasErrors() && !contract.parameters.empty())
    instantiate(contract);
  std::string title = titleOf(contract, model->goals);
  ArrayRef<char> kept = model->copy(ArrayRef(title.data(), title.size()));
  goal.property = {{kept.data(), kept.size()}, definition.guarantees.front().name.range};
  goal.contract = std::make_shared<const ContractModel>(std::move(contract));
  return diagnostics.errorCount() == errors;
}

void Analyzer::isolate(std::vector<const ast::Definition *> &definitions) {
  if (options.isolated.empty())
    return;
  model->isolated = options.isolated;
  erase_if(definitions, [&](const ast::Definition *definition) {
    if (const auto *goal = dyn_cast<ast::GoalDefinition>(definition))
      return !options.isolated.contains(goal->subject.name);
    return isa<ast::InvariantDefinition, ast::RestrictionDefinition>(definition) ||
           (isa<ast::CompositeDefinition>(definition) && options.leftOut.contains(definition->name.name));
  });
}

} // namespace tenon
