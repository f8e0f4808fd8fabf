//===- ResolveContracts.cpp - Contracts -----------------------------------===//

#include "Analyzer.h"
#include "ConditionChecker.h"
#include "DataSyntax.h"
#include "SystemFlattener.h"

#include "tenon/Front/Sema/ContractScope.h"
#include "tenon/Support/Plural.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

std::pair<size_t, SMRange> Analyzer::parameterCountAndRangeOf(StringRef name) const {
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

std::vector<ContractModel::Clause> Analyzer::resolveContractClauses(ArrayRef<ast::GoalDefinition::Clause> clauses) {
  std::vector<ContractModel::Clause> resolved;
  for (const ast::GoalDefinition::Clause &clause : clauses) {
    const ast::Identifier &name = clause.name;
    if (isConditionClause(clause) || !checkPropertyName(name))
      continue;
    if (observerDefinitions.contains(name.name) || componentDefinitions.contains(name.name)) {
      diagnostics
          .error(name.range, "a property in a contract speaks of actions, messages and calls, but '" + name.name +
                                 "' looks at variables")
          .note("a property can name the values of a message, as in `c[0..3]`, and a condition in brackets can "
                "speak of variables");
    } else if (!processes.contains(name.name) && !composites.contains(name.name) && !formulas.contains(name.name)) {
      diagnostics.error(name.range,
                        "a contract lists properties and safety formulas, but '" + name.name + "' is a progress test");
    } else {
      auto [count, place] = parameterCountAndRangeOf(name.name);
      resolved.push_back({nameOf(name), resolveArguments(name, clause.arguments, count, place)});
    }
  }
  return resolved;
}

bool Analyzer::isConditionClause(const ast::GoalDefinition::Clause &clause) const {
  return clause.condition || invariants.contains(clause.name.name);
}

static std::vector<Value> defaultArgumentsOfContract(const ContractModel &contract) {
  std::vector<Value> arguments;
  append_range(arguments, map_range(contract.parameters, std::mem_fn(&ParameterModel::defaultValue)));
  return arguments;
}

void Analyzer::addContractConditions(ArrayRef<ast::GoalDefinition::Clause> clauses, bool areGuarantees,
                                     ContractModel &contract) {
  for (const ast::GoalDefinition::Clause &clause : clauses) {
    ContractModel::Condition condition{nameOf(clause.name), nullptr, !clause.condition, areGuarantees};
    if (clause.condition) {
      environment.clear();
      append_range(environment, defaultArgumentsOfContract(contract));
      condition.name.text = nameFromSourceText("", clause.name.range, /*isCondition=*/false);
      condition.unbound = std::make_shared<const UnboundConstraint>(captureContractClause(
          *clause.condition, model->findComponent(contract.definition.text, defaultArgumentsOfContract(contract))));
    } else if (const ObserverModel *invariant = model->findObserver(clause.name.name)) {
      (void)resolveArguments(clause.name, clause.arguments, 0, invariant->range); // Rejects any arguments.
      invariantsInContracts.insert(invariant->name);
      condition.unbound = invariant->conditions.front();
    } else {
      continue;
    }
    condition.isAboutSteps =
        anySubexpression(*condition.unbound->expression, [&](const ast::Expr &e) { return isOldCall(e); });
    StringSet<> seen;
    for (const ast::Identifier &use : condition.unbound->sharedVariableUses)
      if (const ir::VariableRef &variable = sharedDeclarations->at(use.name).variable;
          variable && seen.insert(use.name).second)
        append_range(condition.shared, ir::columnsOf(*variable, variable->name));
    contract.conditions.push_back(std::move(condition));
  }
}

/// Whether a contract's condition that names other components is valid in some system that contains the contract's
/// component. If not, `errors` gets the errors for the first system with a leaf that the condition names.
static bool isValidInSomeSystem(const ContractModel::Condition &condition, const ContractModel &contract,
                                const Model &model, const SourceMgr &sources, std::vector<Diagnostic> &errors) {
  auto isCopy = [&](const SystemLeaf &leaf) {
    return leaf.definition == contract.definition.text && leaf.component && leaf.component->threads.empty();
  };
  for (const SystemModel &host : reverse(model.systems)) {
    auto own = find_if(host.leaves, isCopy);
    if (own == host.leaves.end() || host.name == contract.definition.text ||
        none_of(host.leaves, [&](const SystemLeaf &leaf) { return mayReferToLeaf(condition, leaf); }))
      continue;
    DiagnosticEngine attempt(sources);
    if (isConditionValidInSystem(condition, contract, *own, host, attempt))
      return true;
    errors = attempt.takeSince(0);
  }
  return false;
}

void Analyzer::checkContractConditions(ContractModel &contract) {
  std::optional<SystemModel> alone =
      flattenIsolated(contract.definition.text, defaultArgumentsOfContract(contract), *model, evaluator, {});
  if (!alone)
    return;
  addContractSharedVariables(contract, *alone);
  for (ContractModel::Condition &condition : contract.conditions) {
    size_t mark = diagnostics.all().size();
    if (checkCondition(*condition.unbound, *alone, diagnostics).value)
      continue;
    std::vector<Diagnostic> errors = diagnostics.takeSince(mark);
    if (isValidInSomeSystem(condition, contract, *model, diagnostics.sourceManager(), errors)) {
      auto marked = std::make_shared<UnboundConstraint>(*condition.unbound);
      marked->namesOtherComponents = true;
      condition.unbound = marked;
      continue;
    }
    for (Diagnostic &error : errors) {
      if (condition.isNamed)
        error.note(condition.name.range, "it is a clause of '" + alone->name + "' here");
      diagnostics.add(error);
    }
  }
}

void Analyzer::instantiateContractSubject(const ContractModel &contract) {
  std::vector<Value> arguments = defaultArgumentsOfContract(contract);
  StringRef name = contract.definition.text;
  if (componentDefinitions.contains(name))
    findOrCompileComponent(contract.definition, arguments);
  else if (SystemModel system; hasComponents(name) && model->findDefinition(name)->kind == DefinitionKind::Composite)
    SystemFlattener(*this, system).run(*model->findComposite(name), arguments);
}

/// Returns the argument lists of the spawned threads that are checked against the contract without their parent. These
/// are the threads that spawn threads themselves, or all threads if the contract has no conditions.
static std::vector<std::vector<Value>> argumentsOfDetachedThreads(const ContractModel &contract, const Model &model) {
  std::vector<std::vector<Value>> all;
  for (const ComponentModel &instance : model.components)
    if (instance.declaredName == contract.definition.text && instance.links &&
        (instance.descendants > 0 || contract.conditions.empty()))
      all.push_back(instance.arguments);
  return all;
}

static std::string titleFromGuarantees(const ContractModel &contract) {
  SetVector<StringRef> names;
  for (const ContractModel::Clause &clause :
       concat<const ContractModel::Clause>(contract.followed, contract.guarantees))
    names.insert(clause.name.text);
  for (const ContractModel::Condition &condition : contract.conditions)
    if (condition.isGuarantee)
      names.insert(condition.isNamed ? condition.name.text : "[...]");
  if (names.empty())
    names.insert("errorfree");
  return ContractPrefix.str() + join(names, ", ");
}

/// Returns a contract's title: its guarantees, plus a number if an earlier contract of the same definition has the same
/// guarantees.
static std::string titleOf(const ContractModel &contract, ArrayRef<Goal> earlier) {
  std::string title = titleFromGuarantees(contract);
  auto alike = count_if(earlier, [&](const Goal &goal) {
    return goal.subject.text == contract.definition.text && goal.contract &&
           titleFromGuarantees(*goal.contract) == title;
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
  if (auto [count, place] = parameterCountAndRangeOf(name);
      !contract.parameters.empty() && contract.parameters.size() != count)
    diagnostics
        .error(goal.subject.range, "'" + name + "' has " + countWithNoun(count, "parameter") +
                                       ", but its contract has " + Twine(contract.parameters.size()))
        .note(place, "it is defined here; a contract names all parameters or none");
  contract.assumptions = resolveContractClauses(definition.assumptions);
  contract.guarantees = resolveContractClauses(definition.guarantees);
  contract.followed = resolveContractClauses(definition.followed);
  for (const ast::GoalDefinition::Clause &clause : definition.followed)
    if (isConditionClause(clause))
      diagnostics.error(clause.name.range, "`follows` takes a protocol of messages and calls, and no condition")
          .note("list the condition behind both `assumes` and `guarantees`");
  contract.slotCount = scope.slotCount();
  if (!diagnostics.hasErrors() && !contract.parameters.empty())
    instantiateContractSubject(contract);
  if (!diagnostics.hasErrors()) {
    addContractConditions(definition.assumptions, /*areGuarantees=*/false, contract);
    addContractConditions(definition.guarantees, /*areGuarantees=*/true, contract);
  }
  if (!diagnostics.hasErrors() && !contract.conditions.empty())
    checkContractConditions(contract);
  // A thread that is checked without its parent needs an instance that does not wait for a `spawn`. Its diagnostics are
  // dropped, since the spawned instance has already reported them.
  size_t mark = diagnostics.all().size();
  for (const std::vector<Value> &arguments : argumentsOfDetachedThreads(contract, *model))
    findOrCompileComponent(contract.definition, arguments);
  diagnostics.takeSince(mark);
  std::string title = titleOf(contract, model->goals);
  ArrayRef<char> kept = model->copy(ArrayRef(title.data(), title.size()));
  goal.property = {{kept.data(), kept.size()},
                   definition.guarantees.empty() ? goal.subject.range : definition.guarantees.front().name.range};
  goal.contract = std::make_shared<const ContractModel>(std::move(contract));
  return diagnostics.errorCount() == errors;
}

void Analyzer::dropIgnoredByIsolation(std::vector<const ast::Definition *> &definitions) {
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
