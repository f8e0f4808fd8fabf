//===- NetworkLowering.cpp - Building networks from leaves and rules ------===//

#include "../Channels/ChannelMatching.h"
#include "../Channels/SystemChannels.h"
#include "../Memory/SharedAccesses.h"
#include "../Memory/SystemMemory.h"
#include "../Ranges/CounterRanges.h"

#include "../Components/Restrictions.h"
#include "tenon/Core/CompiledSteps/FiniteStates.h"
#include "tenon/Core/CompiledSteps/StepPlan.h"
#include "tenon/Core/Program/FiniteValues.h"
#include "tenon/Lower/BinderExpansion.h"
#include "tenon/Lower/Finite/SystemGraph.h"
#include "tenon/Lower/ModelFeatures.h"
#include "tenon/Lower/Ranges/InferredRanges.h"
#include "tenon/Lower/Ranges/UnboundedData.h"
#include "tenon/Lower/SystemParts.h"
#include "tenon/Support/Advice.h"
#include "tenon/Support/Tuning.h"
#include "llvm/ADT/IntEqClasses.h"

using namespace llvm;

namespace tenon {

/// Groups a network's components by the operand of the top-level `||` that they come from. In a system with operations
/// or buffers, an operand is named after its first leaf.
static std::vector<Operand> operandsOf(const SystemModel &system, const Network &network) {
  MapVector<uint32_t, Operand> operands;
  for (auto [leaf, component] : zip(system.leaves, network.components)) {
    Operand &operand = operands[leaf.topLevelOperandIndex];
    if (operand.components.empty())
      operand.name = system.hasProvidersOrBuffers ? leaf.name : leaf.operandName(*network.table);
    operand.components.push_back(component);
  }
  std::vector<Operand> all;
  llvm::move(make_second_range(operands), std::back_inserter(all));
  return all;
}

void Lowering::noteUnits(const SystemModel &system, const DenseSet<const CompositeModel *> &merged) {
  for (const SystemLeaf &leaf : system.leaves) {
    auto border = find_if(reverse(leaf.operations), [&](const auto &operation) {
      return !operation->compositeInstanceName.empty() &&
             (operation->composite->hiding || merged.contains(operation->composite));
    });
    if (border == leaf.operations.rend())
      continue;
    SystemLeaf unit;
    unit.definition = (*border)->compositeInstanceName;
    unit.operations.assign(border.base(), leaf.operations.end());
    units[system.name][leaf.ltsaName(*model.labels)] = unit.ltsaName(*model.labels);
  }
}

std::string Lowering::unitOf(const Network &network, StringRef component) const {
  auto known = units.find(network.name);
  return known != units.end() && known->second.contains(component) ? known->second.at(component) : component.str();
}

/// Moves all components that can send or receive the same message into the operand of the first of them, so that an
/// assumption need not distinguish the writer-reader pairs.
static std::vector<Operand> groupMessageCompetitors(ArrayRef<Operand> operands, const LabelTable &table) {
  IntEqClasses competitors;
  DenseMap<LabelId, unsigned> firstWith;
  std::vector<std::pair<const Operand *, const Component *>> all;
  for (const Operand &operand : operands)
    for (const Component &component : operand.components) {
      competitors.grow(all.size() + 1);
      for (LabelId rule : component.lts->alphabet().labels())
        if (std::optional<LabelId> value = table.original(rule))
          competitors.join(all.size(), firstWith.try_emplace(*value, all.size()).first->second);
      all.emplace_back(&operand, &component);
    }
  std::vector<Operand> result(operands.size());
  for (unsigned i = 0; i < all.size(); ++i) {
    const Operand *host = all[competitors.findLeader(i)].first;
    Operand &operand = result[host - operands.begin()];
    operand.name = host == all[i].first ? host->name : operand.name + "||" + all[i].second->name;
    operand.components.push_back(*all[i].second);
  }
  erase_if(result, [](const Operand &operand) { return operand.components.empty(); });
  return result;
}

Lowered<std::vector<Operand>> Lowering::operands(const DefinitionRef &definition) {
  Lowered<DividedNetwork> body = notLowered();
  if (definition.kind == DefinitionKind::Composite && model.composites[definition.index].control == ControlKind::None)
    body = bodyNetwork(&model.composites[definition.index], {});
  else if (Lowered<Network> whole = network(definition))
    body = DividedNetwork{std::move(*whole), {}};
  else
    return std::unexpected(whole.error());
  if (!body)
    return std::unexpected(body.error());
  std::vector<Operand> byUnit, byLeaf;
  for (const Component &component : body->network.components) {
    std::string unit = unitOf(body->network, component.name);
    if (unit == component.name || byUnit.empty() || byUnit.back().name != unit)
      byUnit.push_back({unit, {}});
    byUnit.back().components.push_back(component);
    byLeaf.push_back({component.name, {component}});
  }
  std::vector<std::vector<Operand>> choices{body->operands, byUnit};
  if (model.findSystem(body->network.name))
    choices.insert(choices.begin(), {groupMessageCompetitors(body->operands, *model.labels),
                                     groupMessageCompetitors(byUnit, *model.labels)});
  auto chosen = find_if(choices, [](ArrayRef<Operand> choice) { return choice.size() > 1; });
  return chosen == choices.end() ? byLeaf : *chosen;
}

//===----------------------------------------------------------------------===//
// Processes
//===----------------------------------------------------------------------===//

/// Gives each synchronization rule its label in the network, and records its visible name. Rules are numbered per name,
/// so that the labels of copies of a process differ only in their prefixes, which symmetry detection relies on. The
/// system's outermost hiding is left to the network, because it applies after priority.
static void assignRuleLabels(SyncRules &rules, const SystemModel &system, Network &network) {
  DenseMap<LabelId, unsigned> counts;
  for (SyncRule &rule : rules.rules) {
    LabelId name = network.table->plain(rule.labelInSystem);
    bool isHidden = rule.hidingScope != 0 && rule.hidingScope != system.ownHidingScope;
    if (isHidden || rule.label != rule.labelInSystem) {
      rule.label = network.table->variant(name, ++counts[name]);
      network.labelOfRenamedRule[rule.label] = isHidden ? LabelTable::Tau : name;
    } else {
      rule.label = name;
    }
    for (SyncRule::Participant &part : rule.participants)
      part.label = rule.label;
  }
}

static Network networkOfRules(const SystemModel &system, ArrayRef<LtsRef> processes, SyncRules rules,
                              const Model &model) {
  Network network{system.name, model.labels, {}, {}, {}};
  assignRuleLabels(rules, system, network);
  std::vector<RuleLabelsByAction> images = rules.ruleLabelsByLeaf(processes.size());
  for (auto [leaf, lts, own] : zip(system.leaves, processes, images)) {
    network.components.push_back({leaf.ltsaName(*model.labels), lts});
    if (any_of(own, [](const auto &entry) { return ArrayRef(entry.second) != ArrayRef(entry.first); }))
      network.components.back().lts = std::make_shared<const Lts>(
          mapLabels(*lts, [&own = own](LabelId label, SmallVectorImpl<LabelId> &result) { result = own[label]; }));
  }
  for (auto &[number, server] : restProfilesOfServerLeaves(rules, system, processes, images, model)) {
    Component &component = network.components[number];
    server.hasIdle = component.lts->hasIdle();
    server.awaitedLabels = component.lts->alphabet().labels();
    component.restProfile = std::make_shared<const RestProfile>(std::move(server));
  }
  return network;
}

Lowered<Lowering::DividedNetwork> Lowering::processNetwork(const CompositeModel *composite, ArrayRef<Value> arguments,
                                                           DenseSet<const CompositeModel *> whole,
                                                           const MessagesByChannel &values) {
  auto staysWhole = [&](const CompositeModel &inner) {
    return mustStayOneLeaf(inner) || whole.contains(&inner) || (composesLikeLtsa && inner.hiding);
  };
  Budget::Limit limit = Budget::Limit::None;
  auto isWithinBudget = [&](size_t) {
    limit = pollBudget(0);
    return limit == Budget::Limit::None;
  };
  std::optional<SystemModel> system = flatten(composite, arguments, model, evaluator, {staysWhole, isWithinBudget});
  if (!system)
    return std::unexpected(LoweringFailure::fromLimit(limit, budget));
  std::vector<LtsRef> plain, processes;
  std::vector<LeafAction> actions;
  std::vector<std::pair<uint32_t, const Substitute *>> outlined;
  // END states also matter inside a sequential composition, where the next process starts from them.
  auto restMatters = [&](const Substitute *other) { return other->restMatters || !processesInProgress.empty(); };
  auto hasMarks = [](const Component &part) { return part.lts->end() || part.lts->hasIdle(); };
  for (uint32_t number = 0; number < system->leaves.size(); ++number) {
    const Substitute *other = uncomposed(system->leaves[number].definition);
    bool isOutlined = other && !other->system.priority &&
                      !(restMatters(other) && system->leaves.size() > 1 && any_of(other->system.components, hasMarks));
    if (isOutlined)
      outlined.emplace_back(number, other);
    if (!isWithinBudget(number))
      return std::unexpected(LoweringFailure::fromLimit(limit, budget));
    Lowered<LtsRef> lts = isOutlined ? Lowered<LtsRef>(other->outline) : process(system->leaves[number]);
    plain.push_back(lts.value_or(nullptr));
    if (lts && !isOutlined && !values.empty())
      lts = process(system->leaves[number], messagesInLeaf(values, system->leaves[number], (*lts)->alphabet()));
    if (!lts)
      return std::unexpected(lts.error());
    processes.push_back(std::move(*lts));
    for (LabelId label : processes.back()->alphabet().labels())
      actions.push_back({number, label});
  }
  std::optional<SyncRules> rules = values.empty()
                                       ? computeSyncRules(*system, actions, model, std::identity(), budget)
                                       : syncRulesWithAddedMessages(*system, actions, plain, values, model, budget);
  if (!rules)
    return std::unexpected(LoweringFailure::fromExhaustedBudget(budget));
  if (!rules->compositesMergingLabels.empty() && (composesLikeLtsa || rules->nameWithTooManyRules)) {
    whole.insert(rules->compositesMergingLabels.begin(), rules->compositesMergingLabels.end());
    return processNetwork(composite, arguments, std::move(whole), values);
  }
  warnOfSlips(*system, actions);
  noteUnits(*system, rules->compositesMergingLabels);
  Network network = networkOfRules(*system, processes, std::move(*rules), model);
  network.ltsaEndRule = options.ltsa;
  DenseSet<const LabelOperation *> seen;
  for (auto [leaf, lts, component] : zip(system->leaves, processes, network.components)) {
    if (std::shared_ptr<const Network> parts = partsOf(*lts))
      composedOf[component.lts.get()] = {component.lts, parts};
    for (size_t i = 0; i < leaf.operations.size() && seen.insert(leaf.operations[i]).second; ++i)
      if (const LabelOperation &operation = *leaf.operations[i];
          operation.compositeInstanceName == operation.composite->name.text)
        nestedComposites.insert(operation.composite);
  }
  std::vector<Operand> operands = outlined.empty() ? operandsOf(*system, network) : std::vector<Operand>();
  // A nested composition with hidden actions may count as a server, which may wait forever without a deadlock. That
  // depends on the state of its product, so compose it and start over.
  for (auto [number, other] : outlined)
    if (restMatters(other) && network.components[number].restProfile && network.restRule().isSatisfiable()) {
      if (Lowered<LtsRef> composed = process(system->leaves[number]); !composed)
        return std::unexpected(composed.error());
      return processNetwork(composite, arguments, std::move(whole), values);
    }
  for (auto [number, other] : reverse(outlined))
    spliceNetwork(network, number, other->system);
  return DividedNetwork{std::move(network), std::move(operands)};
}

//===----------------------------------------------------------------------===//
// Finite data
//===----------------------------------------------------------------------===//

/// Returns a network whose only component is the LTS of the whole system, or nothing if the budget runs out.
static std::optional<Network> wholeSystemNetwork(std::shared_ptr<const ProgramSystem> programs, const std::string &name,
                                                 const Budget &budget) {
  auto origin = std::make_shared<ComponentOrigin>();
  origin->system = std::move(programs);
  std::optional<Lts> lts = expectedToStdOptional(lowerToLts(*origin->system, budget, &origin->meaningOfState));
  if (!lts)
    return std::nullopt;
  Network only = singleComponentNetwork(std::make_shared<const Lts>(lts->renamed(name)));
  only.components.front().origin = origin;
  return only;
}

static void reportUnbounded(const SystemModel &system, const std::string &why, DiagnosticEngine &diagnostics) {
  diagnostics.error(system.range, "'" + system.name + "' has no transition system: " + why)
      .note("`check` decides deadlock and properties of any data");
}

static void inferAllCounterRanges(ProgramSystem &parts, const SystemModel &system) {
  for (auto [leaf, part] : zip(system.leaves, parts.components))
    if (leaf.component)
      inferCounterRanges(part, *leaf.component, *parts.terms);
}

/// Returns a message if some part has too many states or input values in isolation, and otherwise an empty string.
static std::string whyInfiniteParts(const ProgramSystem &parts) {
  for (const Program &part : parts.components) {
    std::vector<ProgramVariable> variables = part.variables;
    std::stable_partition(variables.begin(), variables.end(), std::mem_fn(&ProgramVariable::isShared));
    if (const ProgramVariable *found = findInfiniteVariable(variables)) {
      ProgramVariable named = *found;
      named.name = found->isShared ? found->name : part.name + "." + found->name;
      return missingRangeMessage(named);
    }
    for (const ProgramTransition &step : part.transitions)
      if (any_of(step.action.inputs, [](const StepInput &input) { return !smallDomainOf(input.asVariable()); }))
        return "what '" + part.name + "' receives on '" + parts.labels->plainText(step.action.label).str() +
               "' has too many values; it takes a range or a few bits, with up to 65,536 values";
  }
  return {};
}

Lowered<Lowering::DividedNetwork> Lowering::dataNetwork(const SystemModel &system, MessagesByChannel outer) {
  outer.remove_if([&](const auto &entry) { return channelsOf(system.name).find(entry.first) != nullptr; });
  if (auto cached = dataCache.find(system.name); cached != dataCache.end() && outer.empty())
    return cached->second;
  if (std::string why = whyUnbounded(system, *this); !why.empty()) {
    reportUnbounded(system, why, diagnostics);
    return reportedErrors();
  }
  if (!system.hasProvidersOrBuffers || !outer.empty())
    return lowerApart(system, budget, /*mayStayWhole=*/true, {}, outer);
  // In isolation, a buffer or a provider of operations takes every value, and can have far more states than the whole
  // system. So try the separate parts and the whole system alternately, with a growing limit on transitions. If a part
  // exceeds the state limit, the whole system may too, so then try it only if the model has liveness goals.
  bool isPartTooLarge = false;
  LoweringFailure failureOfParts;
  for (uint64_t most = 500'000; !isPartTooLarge && budget.exceeded() == Budget::Limit::None; most *= 16)
    for (bool inParts : {true, false}) {
      Budget limits;
      limits.inherit(budget);
      limits.onProgress = [&](const SearchProgress &progress) {
        budget.progress(progress);
        if (progress.transitions > (inParts || isPartTooLarge ? most : tuning::WholeSystemTransitionFactor * most) ||
            (isPartTooLarge && progress.states > maxStates))
          limits.cancel();
      };
      if (inParts) {
        Lowered<DividedNetwork> parts = lowerApart(system, limits, /*mayStayWhole=*/false);
        if (!parts && parts.error().cannotDecompose)
          return lowerApart(system, budget, /*mayStayWhole=*/true);
        isPartTooLarge =
            !parts && parts.error().hasTooManyStates() && (!model.progressTests.empty() || !model.assertions.empty());
        if ((limits.exceeded() != Budget::Limit::Cancelled && !isPartTooLarge) || parts)
          return parts;
        failureOfParts = parts.error();
      } else if (Lowered<ProgramSystem> whole = lowerSystem(system, *this)) {
        if (auto only =
                wholeSystemNetwork(std::make_shared<const ProgramSystem>(std::move(*whole)), system.name, limits))
          return dataCache[system.name] = {*only, {{system.name, only->components}}};
      }
    }
  return std::unexpected(isPartTooLarge && budget.exceeded() == Budget::Limit::None
                             ? failureOfParts
                             : LoweringFailure::fromExhaustedBudget(budget));
}

bool Lowering::hasSmallParts(const SystemModel &system, uint64_t maxTransitions) {
  if (dataCache.contains(system.name) || largeSystems.lookup(system.name) >= maxTransitions)
    return dataCache.contains(system.name);
  Budget limits;
  limits.inherit(budget);
  // Limit the work too, since a part with few transitions may still be slow to explore.
  limits.limitWork(SaturatingMultiply<Work>(tuning::MaxWorkPerSmallPartTransition, maxTransitions));
  limits.onProgress = [&](const SearchProgress &progress) {
    if (progress.transitions > maxTransitions)
      limits.cancel();
  };
  Lowered<DividedNetwork> parts = lowerApart(system, limits, /*mayStayWhole=*/false);
  if (!parts)
    largeSystems[system.name] = parts.error().cannotDecompose ? UINT64_MAX : maxTransitions;
  return parts.has_value();
}

bool Lowering::hasQuickParts(const SystemModel &system, Work work) {
  if (dataCache.contains(system.name) || indivisibleSystems.contains(system.name) ||
      slowSystems.lookup(system.name) >= work)
    return dataCache.contains(system.name);
  Budget limits;
  limits.inherit(budget);
  limits.limitWork(work);
  if (lowerApart(system, limits, /*mayStayWhole=*/false))
    return true;
  slowSystems[system.name] = work;
  return false;
}

Lowered<std::shared_ptr<const SystemGraph>> Lowering::graph(const SystemModel &system, const GraphOptions &view) {
  Lowered<ProgramSystem> programs = lowerSystem(system, *this, {.keepsChoices = true, .isClosed = true});
  if (!programs)
    return std::unexpected(programs.error());
  if (!FiniteStates::canEnumerate(*programs))
    return std::unexpected(LoweringFailure{Budget::Limit::States, whyUnbounded(system, *this)});
  GraphOptions limited = view;
  if (budget.stateLimit() == UINT64_MAX)
    limited.maxStates = std::min(view.maxStates, DefaultMaxGraphStates);
  auto result = std::make_shared<const SystemGraph>(
      lowerToGraph(std::make_shared<const ProgramSystem>(std::move(*programs)), system, limited, *this));
  if (result->reachedLimit == Budget::Limit::None)
    return result;
  std::string progress = std::to_string(result->expandedStateCount) + " states of the graph";
  if (result->reachedLimit != Budget::Limit::States)
    return std::unexpected(LoweringFailure{result->reachedLimit, budget.describe(result->reachedLimit), progress});
  return std::unexpected(LoweringFailure{Budget::Limit::States,
                                         "'" + system.name +
                                             "' has too many states for a graph, or too many steps in one state" +
                                             optionAdvice("; --max-states raises the limit"),
                                         progress});
}

Lowered<Network> Lowering::extendedNetwork(const SystemModel &system, function_ref<void(ProgramSystem &)> extend) {
  Lowered<DividedNetwork> divided = lowerApart(system, budget, /*mayStayWhole=*/false, extend);
  if (!divided)
    return std::unexpected(divided.error());
  return std::move(divided->network);
}

/// Unrolls the binders of all parts. Loops over long lists are kept, unless the steps will be split into calls that
/// access their shared variables. Progress is reported as a number of transitions, because callers limit that number.
static Lowered<void> unrollBindersOfParts(ProgramSystem &parts, bool areToBeCut, Lowering &lowering,
                                          const Budget &limits) {
  Work spent = 0;
  Budget own;
  own.inherit(limits);
  own.onWork = [&](Work work) {
    limits.progress({.transitions = (spent += work) / tuning::UnrollingWorkPerTransition});
    return true;
  };
  for (Program &part : parts.components) {
    bool isCut = areToBeCut && any_of(part.variables, std::mem_fn(&ProgramVariable::isShared));
    if (std::optional<ExpansionFailure> failure = expandBinders(
            part, part.variables, *parts.terms, own, {.expandsBinders = isCut || !hasLongLists(part.variables)}))
      return toLoweringResult(failure, lowering);
  }
  return {};
}

Lowered<Lowering::DividedNetwork> Lowering::lowerApart(const SystemModel &system, const Budget &limits,
                                                       bool mayStayWhole, function_ref<void(ProgramSystem &)> extend,
                                                       const MessagesByChannel &outer) {
  // An LTS ignores acceptance anyway, so that feature does not prevent splitting the system.
  std::string whole = whyDeclined(featuresOf(system), FeaturesKeptByDecomposition | FeatureSet{Feature::Acceptance});
  if (!whole.empty() && !mayStayWhole)
    return std::unexpected(
        LoweringFailure{Budget::Limit::States, indivisibleSystems[system.name] = whole, {}, /*cannotDecompose=*/true});
  Lowered<SystemParts> parts = lowerParts(system, *this);
  if (parts && !outer.empty())
    parts = matchingMonitoredMessages(std::move(*parts), system, outer, *this);
  if (!parts)
    return std::unexpected(parts.error());
  SystemChannels channels(system, model);
  Lowered<ProgramSystem> programs = channels.applySyncRules(std::move(*parts), *this, false, outer);
  if (!programs)
    return std::unexpected(programs.error());
  if (!system.hasProvidersOrBuffers)
    warnOfSlips(system, channels.leafActions());
  noteUnits(system, {});
  // Infer ranges first, since an integer with few values in the whole system may take any value in an isolated part.
  bool lacksRanges = whole.empty() && !whyInfinite(system).empty();
  if (lacksRanges && !extend && outer.empty())
    addInferredRanges(*programs, system, *this);
  if (lacksRanges)
    inferAllCounterRanges(*programs, system);
  if (extend)
    extend(*programs);
  std::string infinite = lacksRanges ? whyInfiniteParts(*programs) : whole;
  if (Lowered<void> copied = unrollBindersOfParts(*programs, /*areToBeCut=*/infinite.empty(), *this, limits); !copied)
    return std::unexpected(copied.error());
  auto following = std::make_shared<ProgramSystem>(*programs);
  for (Program &program : following->components)
    channels.matchMessageEvents(program, *programs->terms);
  if (!unsplitConflictFreeSteps(*following, diagnostics) || !unsplitConflictFreeSteps(*programs, diagnostics))
    return reportedErrors();
  gatherVariables(*following);
  if (Lowered<void> restricted = addInitiallyAndBound(*following, system, *this); !restricted)
    return std::unexpected(restricted.error());
  auto kept = [&](const DividedNetwork &made) {
    return extend || !outer.empty() ? made : dataCache[system.name] = made;
  };
  auto isChannel = [&](LabelId label) { return channels.names().find(channels.names().channelOf(label)) != nullptr; };
  if (Error obstacle = infinite.empty() ? splitSharedAccesses(*programs, system, isChannel, limits,
                                                              ruleDescriptionsOf(system.name, *this))
                                        : createStringError(infinite)) {
    std::string reason = toString(std::move(obstacle));
    if (Budget::Limit limit = limits.exceeded(); limit != Budget::Limit::None && infinite.empty())
      return std::unexpected(LoweringFailure::fromLimit(limit, limits));
    indivisibleSystems[system.name] = reason;
    if (!mayStayWhole)
      return std::unexpected(LoweringFailure{Budget::Limit::States, reason, {}, /*cannotDecompose=*/true});
    if (std::optional<Network> only = wholeSystemNetwork(following, system.name, limits))
      return kept({*only, {{system.name, only->components}}});
    return std::unexpected(LoweringFailure::fromExhaustedBudget(budget));
  }
  DenseSet<LabelId> values;
  for (auto [leaf, program] : zip(system.leaves, programs->components)) {
    channels.normalizeValueLabels(program, values);
    // Name a process's LTS after its instance, since state names are looked up by that name.
    program.name = leaf.component && system.hasProvidersOrBuffers
                       ? leaf.name
                       : instanceName(leaf.definition, leaf.arguments, *model.labels);
  }
  Expected<Network> network = lowerToNetwork(*programs, limits, maxStates, values, following);
  if (!network)
    return std::unexpected(LoweringFailure::fromError(network.takeError(), budget));
  network->name = system.name;
  for (auto [number, leaf, component] : enumerate(system.leaves, network->components)) {
    component.name = system.hasProvidersOrBuffers ? leaf.name : leaf.ltsaName(*model.labels);
    component.restProfile = std::make_shared<const RestProfile>(restProfileOf(*following, number));
  }
  return kept({*network, operandsOf(system, *network)});
}

} // namespace tenon
