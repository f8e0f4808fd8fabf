//===- Premises.cpp - The premises of a proof by contracts ----------------===//

#include "Premises.h"

#include "tenon/Check/Goals/ProgramGoals.h"
#include "tenon/Core/Lts/ErrorTransform.h"
#include "tenon/Lower/ProgramLowering.h"

#include "llvm/ADT/IntEqClasses.h"

#include <set>

using namespace llvm;

namespace tenon {

Network networkWithRulesOf(const Network &other, std::vector<Component> components) {
  Network network{other.name, other.table, std::move(components), std::nullopt, other.hiding};
  for (Component &component : network.components) {
    component.restProfile = nullptr;
    for (LabelId rule : component.lts->alphabet().labels())
      if (other.labelOfRenamedRule.contains(rule))
        network.labelOfRenamedRule[rule] = other.labelOf(rule);
  }
  return network;
}

Lowered<std::vector<Obligation>> obligationsOf(ArrayRef<DefinitionCopy> copies, const LeafNetwork &whole,
                                               Lowering &lowering, bool isStrict) {
  const Model &model = lowering.theModel();
  std::vector<Obligation> obligations;
  for (auto [number, copy] : enumerate(copies))
    for (const Goal *goal : model.goalsAbout(copy.instantiation.definition)) {
      if (!goal->contract)
        continue;
      Lowered<Clauses> clauses = clausesOf(*goal->contract, copy, lowering, isStrict);
      if (clauses)
        clauses = relabelClausesForSystem(*clauses, copy, whole, lowering.theBudget());
      if (!clauses)
        return std::unexpected(clauses.error());
      obligations.push_back({static_cast<uint32_t>(goal - model.goals.data()), number, std::move(*clauses)});
    }
  return obligations;
}

Expected<Lowered<SystemWithContracts>> systemWithContractsFor(const Question &question, Lowering &lowering,
                                                              bool isStrict) {
  Lowered<LeafNetwork> whole = notLowered();
  if (Error obstacle = leafNetworkOf(question.system, lowering).moveInto(whole))
    return obstacle;
  if (!whole)
    return std::unexpected(whole.error());
  Lowered<LtsRef> goalMonitor = notLowered();
  if (Error obstacle = monitorOfGoal(question.property, whole->network, lowering).moveInto(goalMonitor))
    return obstacle;
  if (!goalMonitor)
    return std::unexpected(goalMonitor.error());
  const Model &model = lowering.theModel();
  // If the property mentions a value that its channel lacks, lower the programs to get the default method's diagnostic.
  if (std::optional<DefinitionRef> property = model.findDefinition(question.property);
      property && model.findSystem(question.system) &&
      namesMissingValue(**lowering.lts(*property), whole->system, model))
    if (Lowered<ProgramSystem> programs = lowerPrograms(question, lowering); !programs)
      return std::unexpected(programs.error());
  SystemWithContracts contractSystem{std::move(*whole), {question.property, *goalMonitor}, {}, {}};
  StringSet<> definitions;
  for (const Goal &goal : model.goals)
    if (goal.contract)
      definitions.insert(goal.subject.text);
  if (Error unfit = copiesOf(definitions, contractSystem.wholeSystem, lowering).moveInto(contractSystem.copies))
    return unfit;
  Lowered<std::vector<Obligation>> obligations =
      obligationsOf(contractSystem.copies, contractSystem.wholeSystem, lowering, isStrict);
  if (!obligations)
    return std::unexpected(obligations.error());
  contractSystem.obligations = std::move(*obligations);
  return Lowered<SystemWithContracts>(std::move(contractSystem));
}

Network SystemWithContracts::monitoredNetwork() const {
  Network network = wholeSystem.network;
  network.components.insert(network.components.begin(), goalMonitor);
  return network;
}

/// Serializes an LTS as a list of numbers, for comparing automata.
static std::vector<uint32_t> serializeLts(const Lts &lts) {
  std::vector<uint32_t> numbers = lts.alphabet().labels();
  numbers.push_back(LabelTable::Tau);
  for (StateId s = 0; s < lts.stateCount(); ++s)
    for (const Transition &t : lts.successors(s))
      numbers.insert(numbers.end(), {s, t.action, t.target});
  return numbers;
}

/// Groups the components that are connected by shared rules, and returns the groups that contain a component with
/// ERROR.
static std::vector<std::vector<unsigned>> groupsWithError(const Network &network) {
  IntEqClasses linked(network.components.size());
  DenseMap<LabelId, unsigned> firstWith;
  for (auto [number, component] : enumerate(network.components))
    for (LabelId rule : component.lts->alphabet().labels())
      linked.join(number, firstWith.try_emplace(rule, number).first->second);
  linked.compress();
  std::vector<std::vector<unsigned>> groups(linked.getNumClasses());
  for (unsigned number = 0; number < network.components.size(); ++number)
    groups[linked[number]].push_back(number);
  erase_if(groups, [&](ArrayRef<unsigned> group) {
    return none_of(group, [&](unsigned number) { return network.components[number].lts->hasError(); });
  });
  return groups;
}

Network withoutUnrelatedParts(Network network) {
  if (network.priority)
    return network;
  DenseSet<unsigned> related;
  for (const std::vector<unsigned> &group : groupsWithError(network))
    related.insert(group.begin(), group.end());
  for (auto [number, component] : enumerate(network.components))
    if (!related.contains(number))
      component = {component.name, universalProperty(network.table)};
  return network;
}

std::vector<Component> contractAbstractions(ArrayRef<DefinitionCopy> copies, ArrayRef<Obligation> obligations,
                                            const LeafNetwork &whole) {
  std::vector<Component> parts;
  std::set<std::vector<uint32_t>> guaranteed;
  for (const Obligation &obligation : obligations)
    for (const Component &guarantee : obligation.clauses.guarantees)
      guaranteed.insert(serializeLts(*guarantee.lts));
  for (const Obligation &obligation : obligations)
    for (const Component &assumption : obligation.clauses.assumptions)
      parts.push_back({copies[obligation.copyIndex].name + " assumes " + assumption.name,
                       guaranteed.contains(serializeLts(*assumption.lts)) ? universalProperty(whole.network.table)
                                                                          : assumption.lts});
  for (const Obligation &obligation : obligations)
    for (const Component &guarantee : obligation.clauses.guarantees)
      parts.push_back({copies[obligation.copyIndex].name + " guarantees " + guarantee.name,
                       std::make_shared<const Lts>(withoutError(*guarantee.lts))});
  return parts;
}

Network SystemWithContracts::finalPremise(ArrayRef<size_t> opened) const {
  if (copies.empty())
    return monitoredNetwork();
  // Remove from the goal's monitor the messages that fail before their values are known. Each is already an ERROR of
  // the part that fails.
  auto unlessFailure = [&](LabelId rule, SmallVectorImpl<LabelId> &images) {
    if (!wholeSystem.failingRules.contains(rule))
      images.push_back(rule);
  };
  std::vector<Component> parts{
      {goalMonitor.name, std::make_shared<const Lts>(mapLabels(*goalMonitor.lts, unlessFailure))}};
  append_range(parts, contractAbstractions(copies, obligations, wholeSystem));
  DenseSet<uint32_t> replaced;
  for (auto [number, copy] : enumerate(copies))
    if (!is_contained(opened, number))
      replaced.insert(copy.leaves.begin(), copy.leaves.end());
  for (auto [number, component] : enumerate(wholeSystem.network.components))
    if (!replaced.contains(number))
      parts.push_back(component);
  return networkWithRulesOf(wholeSystem.network, std::move(parts));
}

//===----------------------------------------------------------------------===//
// Induction
//===----------------------------------------------------------------------===//

/// The label tag with which inductivePremise() marks its duplicates of synchronization rules. A duplicate is only taken
/// by the last step of a run, which violates a guarantee.
static constexpr StringLiteral ViolatingStepTag = "last";

LabelId originalSyncRule(LabelId rule, LabelTable &labels) {
  return labels.original(rule, ViolatingStepTag).value_or(rule);
}

void forEachErrorTransition(const Lts &lts, function_ref<void(StateId, LabelId)> visit) {
  for (StateId s = 0; s < lts.stateCount(); ++s)
    for (const Transition &t : lts.successors(s))
      if (t.target == ErrorState)
        visit(s, lts.alphabet().label(t.action));
}

/// The assumptions block the steps that they forbid, but must not block the step that violates a guarantee. So that
/// step gets a duplicate rule, in which only the copy and that guarantee take part.
Network inductivePremise(std::vector<Component> subject, const Clauses &clauses, const LeafNetwork &whole) {
  LabelTable &labels = *whole.network.table;
  DenseSet<LabelId> mayBeBlocked;
  for (const Component &assumption : clauses.assumptions)
    forEachErrorTransition(*assumption.lts, [&](StateId, LabelId rule) { mayBeBlocked.insert(rule); });
  std::vector<Component> parts;
  std::map<LabelId, std::set<LabelId>> lastSteps;
  for (const Component &guarantee : clauses.guarantees) {
    LtsBuilder builder(whole.network.table);
    builder.copy(*guarantee.lts);
    forEachErrorTransition(*guarantee.lts, [&](StateId s, LabelId rule) {
      if (!mayBeBlocked.contains(rule))
        return;
      LabelId last = labels.variant(rule, parts.size(), ViolatingStepTag);
      lastSteps[rule].insert(last);
      builder.add(s, last, ErrorState);
    });
    parts.push_back(
        {guarantee.name, std::make_shared<const Lts>(builder.build(guarantee.lts->name(), LtsBuilder::Keep::All))});
  }
  for (const Component &assumption : clauses.assumptions) {
    LtsBuilder builder(assumption.lts->alphabet());
    builder.copy(*assumption.lts, [](StateId, const Transition &t) {
      return t.target == ErrorState ? std::nullopt : std::optional(t.target);
    });
    parts.push_back(
        {assumption.name, std::make_shared<const Lts>(builder.build(assumption.lts->name(), LtsBuilder::Keep::All))});
  }
  for (Component &component : subject) {
    if (!lastSteps.empty())
      component.lts =
          std::make_shared<const Lts>(mapLabels(*component.lts, [&](LabelId rule, SmallVectorImpl<LabelId> &images) {
            images.push_back(rule);
            append_range(images, lastSteps[rule]);
          }));
    parts.push_back(std::move(component));
  }
  Network premise = networkWithRulesOf(whole.network, std::move(parts));
  for (const auto &[rule, twins] : lastSteps)
    for (LabelId last : twins)
      premise.labelOfRenamedRule[last] = whole.network.labelOf(rule);
  return premise;
}

Network inductivePremise(const DefinitionCopy &copy, const Clauses &clauses, const LeafNetwork &whole) {
  return inductivePremise(copy.componentsIn(whole), clauses, whole);
}

//===----------------------------------------------------------------------===//
// Decisions
//===----------------------------------------------------------------------===//

PremiseResult decidePremise(const Network &premise, const Task &like, const Budget &budget) {
  Task task{.aim = SafetyAim(), .network = &premise, .jobs = like.jobs, .certification = like.certification};
  Finding finding = decide(task, *like.engines, budget);
  const auto &search = std::get<SafetySearch>(finding.result);
  PremiseResult result{finding.verdict(), search.error,
                       search.statistics, like.engines->reportedMethodName(*finding.engine).str(),
                       finding.reason,    {}};
  if (result.verdict == Verdict::Unknown && result.reason.empty())
    result.reason = budget.describe(finding.limit);
  if (!like.wantsCertification() || result.verdict == Verdict::Unknown)
    return result;
  constexpr uint64_t MaxCertifiedTransitions = 3'000'000;
  uint64_t maxMoves = like.certification == Certification::Required ? UINT64_MAX : MaxCertifiedTransitions;
  if (result.violation)
    result.certified = canReplayTo(premise, result.violation->trace, ReplayOutcome::Error);
  else if (finding.certificate)
    result.certified = finding.certificate(budget);
  else
    result.certified = certifyAbsence(premise, ReplayOutcome::Error, budget, maxMoves);
  if (!result.certified && budget.exceeded() != Budget::Limit::None) {
    result.verdict = Verdict::Unknown;
    result.reason = "it holds, but was not certified: " + budget.describe(budget.exceeded());
  }
  return result;
}

namespace {
/// A cache key for a network that ignores all names. For each synchronization rule that all its participants can take,
/// it lists the component, source and target of each transition. The first entry lists the silent steps.
using PremiseCacheKey = std::vector<std::vector<uint32_t>>;
struct ProvedPremises : std::map<PremiseCacheKey, PremiseResult> {};
} // namespace

static PremiseCacheKey premiseCacheKeyOf(const Network &network) {
  Alphabet rules = network.rules();
  PremiseCacheKey shape(rules.size() + size_t(1));
  std::vector<Action> blocked;
  for (auto [number, component] : enumerate(network.components)) {
    const Lts &lts = *component.lts;
    std::vector<bool> isDone(lts.alphabet().size() + size_t(1));
    for (StateId s = 0; s < lts.stateCount(); ++s)
      for (const Transition &t : lts.successors(s)) {
        std::vector<uint32_t> &ofRule = shape[*rules.find(lts.alphabet().label(t.action))];
        ofRule.insert(ofRule.end(), {static_cast<uint32_t>(number), s, t.target});
        isDone[t.action] = true;
      }
    for (Action action : lts.alphabet().actions())
      if (!isDone[action])
        blocked.push_back(*rules.find(lts.alphabet().label(action)));
  }
  for (Action rule : blocked)
    shape[rule].clear();
  shape.emplace_back();
  llvm::sort(drop_begin(shape));
  shape.erase(std::unique(shape.begin() + 1, shape.end()), shape.end());
  return shape;
}

PremiseResult decidePremiseCached(const Network &premise, const Task &like, const Budget &budget) {
  PremiseResult &known = like.lowering->memo<ProvedPremises>()[premiseCacheKeyOf(premise)];
  if (known.verdict != Verdict::Holds || like.wantsCertification() != known.certified.has_value())
    known = decidePremise(premise, like, budget);
  return known;
}

void mergeCertified(std::optional<bool> &ofProof, std::optional<bool> ofPremise) {
  if (ofPremise != true && ofProof != false)
    ofProof = ofPremise;
}

PremiseResult decidePremiseInGroups(const Network &premise, const Task &like, const Budget &budget) {
  std::vector<std::vector<unsigned>> groups = groupsWithError(premise);
  if (premise.priority || groups.empty())
    return decidePremise(withoutUnrelatedParts(premise), like, budget);
  PremiseResult largest;
  std::optional<bool> certified = true;
  for (const std::vector<unsigned> &group : groups) {
    std::vector<Component> members;
    append_range(members, map_range(group, [&](unsigned number) { return premise.components[number]; }));
    PremiseResult result = decidePremiseCached(networkWithRulesOf(premise, std::move(members)), like, budget);
    if (result.violation) {
      result.violation->culprit = group[*result.violation->culprit];
      for (Step &step : result.violation->trace.steps)
        for (uint32_t &mover : step.movers)
          mover = group[mover];
    }
    if (result.verdict != Verdict::Holds)
      return result;
    mergeCertified(certified, result.certified);
    if (result.statistics.states >= largest.statistics.states)
      largest = std::move(result);
  }
  largest.certified = certified;
  return largest;
}

} // namespace tenon
