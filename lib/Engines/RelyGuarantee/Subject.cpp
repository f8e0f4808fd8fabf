//===- Subject.cpp - The system or definition that a premise checks -------===//

#include "Subject.h"

#include "tenon/Check/Goals/OpenVariables.h"
#include "tenon/Engines/Contracts/ContractEngine.h"
#include "tenon/Front/Sema/ContractScope.h"
#include "tenon/IR/Code/Walk.h"

#include "llvm/ADT/Sequence.h"
#include "llvm/ADT/SetVector.h"

using namespace llvm;

namespace tenon::rely {

bool hasVariableConditions(const Goal *contract) {
  return !contract->contract->conditions.empty();
}

bool mentionsActions(const Goal *contract) {
  const ContractModel &clauses = *contract->contract;
  return !clauses.assumptions.empty() || !clauses.guarantees.empty() || !clauses.followed.empty();
}

bool mentionsOtherThreads(const Goal *contract) {
  return any_of(contract->contract->conditions, namesOtherComponents);
}

bool hasRuntimeArgument(ArrayRef<Value> arguments, const Model &model) {
  return is_contained(arguments, Value::ofLabel(model.labels->intern(OpenArgument), *model.labels));
}

static bool isThreadLeaf(const SystemLeaf &leaf) {
  return !leaf.component || !(leaf.component->isBuffer || leaf.component->isShared);
}

size_t countThreadLeaves(const SystemModel &system) {
  return count_if(system.leaves, isThreadLeaf);
}

static std::vector<const Goal *> contractsOf(StringRef definition, const Model &model) {
  std::vector<const Goal *> contracts;
  copy_if(model.goalsAbout(definition), std::back_inserter(contracts),
          [](const Goal *goal) { return goal->contract != nullptr; });
  return contracts;
}

std::vector<const Goal *> contractsWithin(const SystemModel &system, const Model &model) {
  SetVector<StringRef> definitions;
  for (const SystemLeaf &leaf : make_filter_range(system.leaves, isThreadLeaf)) {
    definitions.insert(leaf.definition);
    for (const LabelOperation *operation : leaf.operations)
      if (operation->kind == LabelOperation::Kind::CompositeBoundary)
        definitions.insert(operation->composite->name.text);
  }
  std::vector<const Goal *> all;
  for (StringRef definition : definitions)
    append_range(all, contractsOf(definition, model));
  return all;
}

std::vector<ContractCopy> instancesStartingAtLeaf(uint32_t first, const SystemModel &system, const Model &model) {
  const SystemLeaf &leaf = system.leaves[first];
  std::vector<ContractCopy> all;
  for (size_t level = leaf.operations.size(); level-- > 0;) {
    const LabelOperation *border = leaf.operations[level];
    if (border->kind != LabelOperation::Kind::CompositeBoundary ||
        (first > 0 && is_contained(system.leaves[first - 1].operations, border)))
      continue;
    SystemLeaf whole;
    whole.definition = border->compositeInstanceName;
    whole.operations = ArrayRef(leaf.operations).drop_front(level + 1);
    all.push_back({whole.ltsaName(*model.labels),
                   border->composite->name.text.str(),
                   border->environment,
                   {},
                   {},
                   /*isCompositionOrParent=*/true,
                   /*isSpawned=*/false,
                   whole.operations.size()});
    for (uint32_t i = first; i < system.leaves.size() && is_contained(system.leaves[i].operations, border); ++i)
      all.back().leaves.push_back(i);
  }
  uint32_t descendants = leaf.component ? leaf.component->descendants : 0;
  all.push_back({leaf.shownName.empty() ? leaf.name : leaf.shownName,
                 leaf.definition,
                 leaf.component ? leaf.component->arguments : leaf.arguments,
                 {},
                 {},
                 /*isCompositionOrParent=*/descendants > 0,
                 leaf.parentLeafIndex.has_value(),
                 leaf.operations.size()});
  append_range(all.back().leaves, seq_inclusive(first, first + descendants));
  return all;
}

static std::vector<const Goal *> usableContractsOf(const ContractCopy &copy, const Subject &subject,
                                                   const Model &model) {
  auto passesMessages = [&](uint32_t leaf) {
    const ComponentModel *component = subject.system.leaves[leaf].component;
    return component && !(component->reads.empty() && component->writes.empty());
  };
  StringRef own = subject.contracts.empty() ? StringRef(subject.system.name) : subject.contracts.front()->subject.text;
  if (copy.definition == own && copy.leaves.size() == countThreadLeaves(subject.system))
    return {};
  if (copy.isCompositionOrParent && (copy.isSpawned || subject.checkedContract || any_of(copy.leaves, passesMessages)))
    return {};
  if (subject.checkedContract && subject.checkedContract->subject.text == copy.definition)
    return {subject.checkedContract};
  std::vector<const Goal *> contracts = contractsOf(copy.definition, model);
  if (copy.isCompositionOrParent || !subject.system.leaves[copy.leaves.front()].component)
    llvm::erase_if(contracts, mentionsActions);
  return contracts;
}

std::vector<ContractCopy> replaceableCopiesIn(const Subject &subject, const Model &model) {
  std::vector<ContractCopy> copies;
  for (uint32_t leaf = 0; subject.replacesPartsByContracts && leaf < subject.system.leaves.size(); ++leaf) {
    if (!isThreadLeaf(subject.system.leaves[leaf]))
      continue;
    for (ContractCopy &copy : instancesStartingAtLeaf(leaf, subject.system, model)) {
      copy.contracts = usableContractsOf(copy, subject, model);
      if (copy.contracts.empty())
        continue;
      leaf = copy.leaves.back();
      copies.push_back(std::move(copy));
      break;
    }
  }
  return copies;
}

/// Chooses the shared variables that the environment may change. For a single component whose contract has conditions,
/// that is all of them, since its assumptions state what it relies on. Otherwise it is only those that the components
/// from `beside` use or that the assumptions mention: a group of threads has variables that only its members use, and a
/// contract without conditions cannot protect any.
static void chooseEnvironmentWritable(Subject &subject, function_ref<std::vector<const ComponentModel *>()> beside) {
  if (countThreadLeaves(subject.system) == 1 && any_of(subject.contracts, hasVariableConditions))
    subject.environmentWritable.reset();
  if (!subject.environmentWritable)
    return;
  auto open = [&](ArrayRef<VariableModel> columns) {
    for (const VariableModel &column : columns)
      subject.environmentWritable->insert(column.name);
  };
  for (const ComponentModel *other : beside())
    open(other->shared);
  for (const Goal *goal : subject.contracts)
    for (const ContractModel::Condition &condition : goal->contract->conditions)
      if (!condition.isGuarantee)
        open(condition.shared);
}

/// Adds to the subject the other threads that its clauses mention. The subject takes the name that it has in `host`, so
/// that its variables get the same BDD variables in all premises.
static void addMentionedThreads(Subject &subject, const ContractCopy &copy, const SystemModel &host) {
  std::vector<ContractModel::Condition> conditions;
  for (const Goal *goal : subject.contracts)
    copy_if(goal->contract->conditions, std::back_inserter(conditions), namesOtherComponents);
  const SystemLeaf &own = host.leaves[copy.leaves.front()];
  subject.leafInEnclosingSystem = own;
  subject.mentionedThreads = otherLeavesNamedBy(own, host, conditions);
  subject.system.name = copy.name;
  subject.system.leaves.front().name = own.name;
  subject.system.leaves.front().shownName = own.shownName;
}

std::optional<Subject> subjectOf(const ContractCopy &copy, const Subject &around, Lowering &lowering) {
  std::optional<SystemModel> alone =
      copy.isCompositionOrParent
          ? flattenIsolated(copy.definition, copy.arguments, lowering.theModel(), lowering.theEvaluator(), {})
          : isolatedLeaf(around.system.leaves[copy.leaves.front()]);
  if (!alone)
    return std::nullopt;
  alone->name = instanceName(copy.definition, copy.arguments, *lowering.theModel().labels);
  Subject subject{std::move(*alone),
                  nullptr,
                  copy.contracts,
                  copy.arguments,
                  around.environmentWritable,
                  copy.isCompositionOrParent,
                  around.checkedContract};
  chooseEnvironmentWritable(subject, [&] {
    std::vector<const ComponentModel *> others;
    for (auto [number, leaf] : enumerate(around.system.leaves))
      if (leaf.component && !is_contained(copy.leaves, number))
        others.push_back(leaf.component);
    return others;
  });
  if (!copy.isCompositionOrParent && any_of(copy.contracts, mentionsOtherThreads))
    addMentionedThreads(subject, copy, around.system);
  return subject;
}

std::vector<Restriction> initiallyConditionsOf(StringRef definition, const Model &model) {
  std::vector<Restriction> written;
  if (const SystemModel *system = model.findSystem(definition))
    copy_if(system->restrictions, std::back_inserter(written),
            [](const Restriction &one) { return one.sourceDefinition && !one.isBoundRestriction; });
  return written;
}

/// Returns true if the variables of a condition about one system have the same positions and types in another.
static bool hasSameVariablesInBoth(const ir::Expr &condition, const SystemModel &one, const SystemModel &other) {
  bool fits = true;
  auto compare = [&](const ir::Expr &e) {
    if (!e.variable || e.variable->storage != ir::Storage::Observed)
      return;
    uint32_t leaf = e.variable->ownerLeaf, number = e.variable->firstColumnId;
    const ComponentModel *owner = leaf < other.leaves.size() ? other.leaves[leaf].component : nullptr;
    const VariableModel &column = one.leaves[leaf].component->variables[number];
    fits &= owner && owner->declaredName == one.leaves[leaf].component->declaredName &&
            number < owner->variables.size() && owner->variables[number].name == column.name &&
            owner->variables[number].sourcePath.variableType == column.sourcePath.variableType;
  };
  walk(condition, {.expression = compare});
  return fits;
}

std::optional<Subject> subjectOf(const Goal &contract, const std::vector<Value> &arguments, Lowering &lowering) {
  const Model &model = lowering.theModel();
  std::optional<SystemModel> alone =
      flattenIsolated(contract.subject.text, arguments, model, lowering.theEvaluator(), {});
  if (!alone)
    return std::nullopt;
  for (const Restriction &restriction : initiallyConditionsOf(contract.subject.text, model))
    if (hasSameVariablesInBoth(*restriction.condition, *model.findSystem(contract.subject.text), *alone))
      alone->restrictions.push_back(restriction);
  Subject subject{std::move(*alone), nullptr, {&contract}, arguments};
  chooseEnvironmentWritable(subject,
                            [&] { return componentsInParallelWith(contract.subject.text, subject.system, model); });
  return subject;
}

} // namespace tenon::rely
