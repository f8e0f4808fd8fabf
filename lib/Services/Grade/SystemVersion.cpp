//===- SystemVersion.cpp - One model's version of a graded system ---------===//

#include "SystemVersion.h"

#include "tenon/Check/Goals/Engine.h"
#include "tenon/Core/Lts/Relations.h"
#include "tenon/Core/Search/Compositional.h"
#include "tenon/Lower/Processes/Participants.h"
#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon {

Mark findErrorOrDeadlockTrace(const EngineTable &engines, Network network, bool isDeadlock, const Budget &budget,
                              ArrayRef<Lts> properties, uint64_t maxStates) {
  size_t own = network.components.size();
  DenseMap<LabelId, SmallVector<LabelId, 1>> rules;
  for (LabelId rule : network.rules().labels())
    rules[network.visibleLabelOf(rule)].push_back(rule);
  auto overRules = [&](LabelId label, SmallVectorImpl<LabelId> &images) { images = rules[label]; };
  for (const Lts &property : properties)
    network.components.push_back({"", std::make_shared<const Lts>(mapLabels(property, overRules))});
  if (!isDeadlock && none_of(network.components, [](const Component &part) { return part.lts->hasError(); }))
    return {Mark::Verdict::Holds};
  Task task{.aim = SafetyAim{!isDeadlock, isDeadlock}, .network = &network, .maxStates = maxStates};
  auto search = std::get<SafetySearch>(decide(task, engines, budget).result);
  const std::optional<SafetySearch::Finding> &finding = isDeadlock ? search.deadlock : search.error;
  if (!finding)
    return {search.limit == Budget::Limit::None ? Mark::Verdict::Holds : Mark::Verdict::Unknown};
  Mark mark{Mark::Verdict::Violated};
  if (isDeadlock || finding->culprit < own)
    mark.setFinalStateReason(isDeadlock ? "it is stuck" : "it is in ERROR");
  for (const Step &step : finding->trace.steps)
    if (step.label != LabelTable::Tau)
      mark.trace.push_back(network.table->text(step.label).str());
  return mark;
}

/// Returns a property LTS that is violated by any of the chosen labels.
static Lts propertyForbidding(const Alphabet &labels, function_ref<bool(LabelId)> isChosen) {
  LtsBuilder builder(labels.table());
  builder.addState();
  for (LabelId label : labels.labels())
    if (isChosen(label))
      builder.add(Lts::initial(), label, ErrorState);
  return builder.build("");
}

static ModifierSet modifiersOf(StringRef name, const Model &model) {
  const CompositeModel *composite = model.findComposite(name);
  return composite ? composite->modifiers : ModifierSet();
}

bool canPerformAnyOf(const EngineTable &engines, StringRef system, Lowering &lowering, const LabelMatcher &actions) {
  auto matches = [&](LabelId label) { return actions.matches(label); };
  if (!modifiersOf(system, lowering.theModel()).property) {
    Lowered<Network> network = lowering.networkNamed(system);
    if (!network)
      return false;
    Mark run = findErrorOrDeadlockTrace(engines, *network, false, lowering.theBudget(),
                                        propertyForbidding(network->visibleAlphabet(), matches));
    if (run.reason.empty() && run.verdict != Mark::Verdict::Unknown)
      return !run.holds();
  }
  LtsRef whole = lowering.ltsNamed(system).value_or(nullptr);
  return whole && any_of(transitionLabelsOf(*whole, /*isProperty=*/false), matches);
}

/// Composes a network. Returns notLowered() if the product has more than `maxStates` states.
static Lowered<LtsRef> productOf(const Network &network, uint64_t maxStates, Lowering &lowering) {
  Budget bounded;
  bounded.inherit(lowering.theBudget());
  bounded.setMaxStates(maxStates);
  bool isBounded = maxStates < lowering.theBudget().stateLimit();
  Expected<Lts> whole = compose(network, isBounded ? bounded : lowering.theBudget());
  if (whole)
    return std::make_shared<const Lts>(std::move(*whole));
  if (!isBounded || bounded.exceeded() != Budget::Limit::None)
    return std::unexpected(LoweringFailure::fromError(whole.takeError(), lowering.theBudget()));
  consumeError(whole.takeError());
  return notLowered();
}

/// Minimizes a network compositionally over the `gradedLabels` actions. Returns null if project() gives up or would
/// lose information. With `tellsEnd`, END and idle states must stay distinct.
static LtsRef minimizeCompositionally(const Network &network, const Alphabet &gradedLabels, bool tellsEnd,
                                      const Budget &budget) {
  RestRule rule = network.restRule();
  if (network.priority || (rule.isSatisfiable() && !rule.clauses().empty()) ||
      (tellsEnd && rule.canEnd() && rule.hasIdle()))
    return nullptr;
  ProjectedNetwork small = project(network, gradedLabels.labels(), tuning::MaxOptionalGradingStates / 2, budget);
  if (small.limit != Budget::Limit::None)
    return nullptr;
  auto byName = [&](LabelId own, SmallVectorImpl<LabelId> &images) { images.push_back(network.visibleLabelOf(own)); };
  return std::make_shared<const Lts>(
      reachable(mapLabels(*small.network.components[0].lts, byName, gradedLabels.labels())));
}

Lowered<SystemVersion> SystemVersion::lower(const EngineTable &engines, StringRef name, Lowering &lowering) {
  const Budget &budget = lowering.theBudget();
  ModifierSet modifiers = modifiersOf(name, lowering.theModel());
  Lowered<Network> network = modifiers.property || modifiers.deterministic ? Network() : lowering.networkNamed(name);
  if (!network)
    return std::unexpected(network.error());
  bool hasParts = network->components.size() > 1;
  Lowered<LtsRef> whole = hasParts ? productOf(*network, tuning::MaxStatesToComposeInGrading, lowering) : notLowered();
  if (!whole && whole.error().isLimit())
    return std::unexpected(whole.error());
  if (hasParts && !whole && modifiers.minimal)
    if (LtsRef small = minimizeCompositionally(*network, network->visibleAlphabet(), true, budget);
        small && !small->hasError())
      whole = small;
  if (whole && modifiers.minimal)
    whole = std::make_shared<const Lts>(cantFail(minimized(**whole, Equivalence::Weak, Budget())));
  if (!whole && (!hasParts || modifiers.minimal) && !(whole = lowering.ltsNamed(name)))
    return std::unexpected(whole.error());
  SystemVersion version{whole ? singleComponentNetwork(*whole) : *network, {}, {}, {}};
  version.errorCheckResult = findErrorOrDeadlockTrace(engines, version.network, /*isDeadlock=*/false, budget);
  if (version.errorCheckResult.verdict != Mark::Verdict::Unknown)
    return version;
  return std::unexpected(LoweringFailure::fromExhaustedBudget(budget));
}

static LtsRef withoutArguments(const LtsRef &lts, const DenseSet<LabelId> &steps) {
  if (!lts || steps.empty())
    return lts;
  return std::make_shared<const Lts>(mapLabels(*lts, [&](LabelId label, SmallVectorImpl<LabelId> &images) {
    images.push_back(channelOfMessageLabel(label, steps, *lts->alphabet().table()));
  }));
}

bool SystemVersion::hasLabelsWithArguments(LabelId name) const {
  return any_of(gradedLabels.labels(),
                [&](LabelId label) { return label != name && gradedLabels.table()->covers(name, label); });
}

void SystemVersion::ignoreArguments(LabelId step) {
  if (hasLabelsWithArguments(step) && stepsWithoutArguments.insert(step).second)
    gradedLts = withoutArguments(gradedLts, stepsWithoutArguments);
}

void SystemVersion::dropIgnoredArguments() {
  if (stepsWithoutArguments.empty() || network.components.size() != 1)
    return;
  network = singleComponentNetwork(withoutArguments(network.components[0].lts, stepsWithoutArguments));
  std::vector<LabelId> labels = gradedLabels.labels();
  for (LabelId &label : labels)
    label = channelOfMessageLabel(label, stepsWithoutArguments, *network.table);
  gradedLabels = {network.table, labels};
}

bool SystemVersion::compose(uint64_t maxStates, Lowering &lowering) {
  if (gradedLts)
    return true;
  if (LtsRef whole = network.components.size() == 1 ? network.components[0].lts
                                                    : productOf(network, maxStates, lowering).value_or(nullptr))
    gradedLts = std::make_shared<const Lts>(hidden(*whole, {LabelMatcher(network.table, gradedLabels.labels()), true}));
  gradedLts = withoutArguments(gradedLts, stepsWithoutArguments);
  return gradedLts != nullptr;
}

/// Returns true if a component is deterministic, has only graded actions, and synchronizes on every occurrence of those
/// actions in the network. Each trace of the system then projects to a trace of the component.
static bool isVisibleAndDeterministic(const Component &part, const Network &network, const Alphabet &gradedLabels) {
  return part.lts->isDeterministic() && all_of(part.lts->alphabet().labels(), [&](LabelId rule) {
           return gradedLabels.contains(rule) && network.visibleLabelOf(rule) == rule &&
                  !is_contained(make_second_range(network.labelOfRenamedRule), rule);
         });
}

/// Returns true if the system has no priority, and only deterministic components without hidden actions. A sequence is
/// then a trace exactly if every component allows its projection.
static bool isVisibleAndDeterministic(const SystemVersion &version) {
  return !version.network.priority && all_of(version.network.components, [&](const Component &part) {
    return isVisibleAndDeterministic(part, version.network, version.gradedLabels);
  });
}

void SystemVersion::minimize(bool isWeak, const Budget &budget) {
  if (!gradedLts && !isVisibleAndDeterministic(*this))
    gradedLts = withoutArguments(minimizeCompositionally(network, gradedLabels, isWeak, budget), stepsWithoutArguments);
}

static bool areEquivalentComponents(const Component &left, const Component &right) {
  auto members = [](const RestProfile &p) {
    return std::tie(p.hasEnd, p.hasIdle, p.needsIdleState, p.labels, p.awaitedLabels, p.serverInternalLabels,
                    p.offersExternalAction);
  };
  return left.lts->alphabet() == right.lts->alphabet() &&
         (left.restProfile && right.restProfile ? members(*left.restProfile) == members(*right.restProfile)
                                                : left.restProfile == right.restProfile) &&
         cantFail(compareLts(*left.lts, *right.lts, Equivalence::Strong, Budget())).equivalent;
}

bool haveSameComponents(const Network &left, const Network &right) {
  auto isSame = [&](LabelId rule) {
    return left.visibleLabelOf(rule) == right.visibleLabelOf(rule) &&
           left.hasLowPriority(rule) == right.hasLowPriority(rule);
  };
  return std::ranges::is_permutation(left.components, right.components, areEquivalentComponents) &&
         isSame(LabelTable::Tau) && all_of(left.rules().labels(), isSame);
}

/// Searches for a trace of `one` that `other` certainly lacks. `other` must not be able to reach ERROR. If `other` has
/// not been composed, its deterministic components without hidden actions are checked as safety properties, except
/// those that `one` also has.
static Mark findTraceMissingFromOther(const EngineTable &engines, const SystemVersion &one, const SystemVersion &other,
                                      StringRef reason, const Budget &budget) {
  std::vector<Lts> properties{
      propertyForbidding(one.gradedLabels, [&](LabelId label) { return !other.gradedLabels.contains(label); })};
  if (other.gradedLts)
    properties.push_back(completedProperty(cantFail(determinized(*other.gradedLts, Budget()))));
  else
    for (const Component &part : other.network.components)
      if (isVisibleAndDeterministic(part, other.network, other.gradedLabels) &&
          none_of(one.network.components, [&](const Component &own) {
            return areEquivalentComponents(own, part) && isVisibleAndDeterministic(own, one.network, one.gradedLabels);
          }))
        properties.push_back(completedProperty(*part.lts));
  Mark run = findErrorOrDeadlockTrace(engines, one.network, /*isDeadlock=*/false, budget, properties,
                                      tuning::MaxOptionalGradingStates);
  if (run.reason.empty())
    run.reason = reason;
  return run;
}

Mark compareUncomposed(const EngineTable &engines, const SystemVersion &own, const SystemVersion &reference,
                       bool isWeak, const Budget &budget) {
  if (!reference.errorCheckResult.holds() || !own.stepsWithoutArguments.empty() ||
      !reference.stepsWithoutArguments.empty())
    return {Mark::Verdict::Unknown};
  Mark more = findTraceMissingFromOther(engines, own, reference, ExtraStepReason, budget);
  Mark less = own.errorCheckResult.holds()
                  ? findTraceMissingFromOther(engines, reference, own, MissingStepReason, budget)
                  : more;
  auto stuck = [&](const SystemVersion &one) {
    return findErrorOrDeadlockTrace(engines, one.network, true, budget, {}, tuning::MaxOptionalGradingStates);
  };
  auto isViolated = [](const Mark &mark) { return mark.verdict == Mark::Verdict::Violated; };
  erase_if(more.trace, [&](StringRef action) { return !own.gradedLabels.find(action); });
  erase_if(less.trace, [&](StringRef action) { return !reference.gradedLabels.find(action); });
  auto order = [&](const Mark &mark) { return std::tuple(!isViolated(mark), mark.trace.size(), mark.trace); };
  if (const Mark &first = std::ranges::min(more, less, {}, order); isViolated(first))
    return first;
  Mark deadlock = stuck(own), wanted = deadlock.holds() ? deadlock : stuck(reference);
  erase_if(deadlock.trace, [&](StringRef action) { return !own.gradedLabels.find(action); });
  if (isViolated(deadlock) && wanted.holds())
    return deadlock;
  // Deterministic systems with the same traces are bisimilar, except that they may differ in their END and idle states.
  bool mayRest = own.network.restRule().isSatisfiable() || reference.network.restRule().isSatisfiable();
  bool isSame = more.holds() && less.holds() && (deadlock.holds() || isViolated(wanted));
  return {isSame && isVisibleAndDeterministic(own) && isVisibleAndDeterministic(reference) && !(isWeak && mayRest)
              ? Mark::Verdict::Holds
              : Mark::Verdict::Unknown};
}

} // namespace tenon
