//===- Clauses.cpp - Assumptions and guarantees as monitors ---------------===//

#include "Clauses.h"

#include "Protocols.h"

#include "tenon/Check/Certify/Lasso.h"
#include "tenon/Check/Goals/FormulaOverValues.h"
#include "tenon/Core/Ltl/SafetyMonitor.h"
#include "tenon/Core/Lts/LabelSpelling.h"
#include "tenon/Engines/Contracts/ClauseAutomata.h"
#include "tenon/Front/Sema/FormulaExpander.h"
#include "tenon/Support/LabelSets.h"

using namespace llvm;

namespace tenon {

LtsRef universalProperty(const std::shared_ptr<LabelTable> &labels) {
  LtsBuilder builder(labels);
  builder.addState();
  return std::make_shared<const Lts>(builder.build("Anything"));
}

MessagesByChannel channelValuesAmong(const Alphabet &labels, const DefinitionCopy &copy) {
  MessagesByChannel values;
  for (LabelId label : labels.labels())
    if (LabelId channel = copy.channels.channelOf(label);
        channel != label && labels.contains(channel) && !copy.plainActions.contains(label))
      values[channel].push_back(label);
  return values;
}

//===----------------------------------------------------------------------===//
// Properties and formulas
//===----------------------------------------------------------------------===//

/// Converts a safety formula over actions to a property automaton, or fails with the reason why that is impossible.
static Expected<Lowered<LtsRef>> formulaAsProperty(StringRef name, const TemporalFormula &formula, const Model &model,
                                                   const Alphabet *occurring, const Budget &budget) {
  if (any_of(model.fluents, [](const Fluent &fluent) { return fluent.condition != nullptr; }))
    return createStringError("'" + name + "' looks at variables");
  if (!isSafety(model, formula, occurring))
    return createStringError("'" + name + "' demands that something eventually happens");
  std::optional<Lts> monitor = safetyMonitor(model, formula, budget, occurring);
  if (!monitor)
    return std::unexpected(LoweringFailure::fromExhaustedBudget(budget));
  if (LtsRef property = asProperty(*monitor))
    return property;
  return createStringError("'" + name + "' depends on steps that it does not name");
}

Expected<Lowered<LtsRef>> monitorOfGoal(StringRef name, const Network &network, Lowering &lowering) {
  const Model &model = lowering.theModel();
  if (name.empty())
    return universalProperty(model.labels);
  Lowered<LtsRef> property = reportedErrors();
  if (std::optional<DefinitionRef> definition = model.findDefinition(name)) {
    property = lowering.property(*definition, lowering.channelsOf(network.name), network.alphabet());
  } else if (!model.findAssertion(name)) {
    return createStringError("'" + name + "' is about variables, and not only about actions");
  } else if (!lowering.reportDeferred(model.findAssertion(name)->deferredErrors)) {
    FormulaOverValues own(*model.findAssertion(name)->formula, network, nullptr, lowering);
    if (Error obstacle = formulaAsProperty(name, *own.formula, own.model, &own.visibleLabels, lowering.theBudget())
                             .moveInto(property))
      return obstacle;
  }
  if (!property)
    return property;
  if (network.priority && !(*property)->isDeterministic())
    return createStringError("the system has priority, and the property is not deterministic");
  return network.restrictToVisible(*network.relabelledToRules(*property));
}

/// Converts the formula of a clause to a property automaton. If the formula mentions both a channel `c` and its message
/// `c.1`, then `c` matches `c.1` too.
static Lowered<LtsRef> formulaClauseAsProperty(const Name &name, ArrayRef<Value> arguments, const DefinitionCopy &copy,
                                               Lowering &lowering) {
  const Model &model = lowering.theModel();
  const AssertionModel &assertion = *model.findAssertion(name.text);
  if (lowering.reportDeferred(assertion.deferredErrors))
    return reportedErrors();
  TemporalFormulaRef formula =
      arguments.empty() ? assertion.formula
                        : FormulaExpander(model, lowering.theEvaluator()).expand(*assertion.declaration, arguments);
  if (!formula)
    return reportedErrors();
  std::vector<LabelId> named;
  collectLabels(model, *formula, named);
  MessagesByChannel values = channelValuesAmong({model.labels, named}, copy);
  auto widen = [&](std::vector<LabelId> &labels) {
    for (LabelId label : std::vector(labels))
      copy_if(values.lookup(label), std::back_inserter(labels),
              [&](LabelId value) { return !is_contained(labels, value); });
  };
  Model own(model.labels);
  own.fluents.resize(model.fluents.size());
  for (uint32_t number : fluentsOf(*formula))
    own.fluents[number] = withLabelsReplaced(model.fluents[number], *model.labels, widen);
  Expected<Lowered<LtsRef>> property =
      formulaAsProperty(name.text, *withLabelsReplaced(formula.get(), widen), own, nullptr, lowering.theBudget());
  if (!property) {
    lowering.theDiagnostics()
        .error(name.range,
               "a contract lists properties and safety formulas over actions, but " + toString(property.takeError()))
        .note(assertion.name.range, "it is defined here");
    return reportedErrors();
  }
  if (!*property)
    return *property;
  // Add self-loops for labels that the formula mentions but its automaton omits. Otherwise an omitted message `c.1`
  // would later be treated as an occurrence of `c`.
  LtsBuilder builder(model.labels);
  builder.copy(***property);
  for (LabelId label : named)
    for (StateId s = 0; s < builder.stateCount() && !(**property)->alphabet().contains(label); ++s)
      builder.add(s, label, s);
  return std::make_shared<const Lts>(builder.build(name.text.str()));
}

static Lowered<Component> monitorOfClause(const ContractModel::Clause &clause, const Environment &env,
                                          const DefinitionCopy &copy, Lowering &lowering) {
  const Model &model = lowering.theModel();
  SystemLeaf leaf;
  leaf.definition = clause.name.text;
  for (const Expression *argument : clause.arguments) {
    std::optional<Value> value = lowering.theEvaluator().evaluate(*argument, env);
    if (!value)
      return reportedErrors();
    leaf.arguments.push_back(*value);
  }
  std::optional<DefinitionRef> definition = model.findDefinition(leaf.definition);
  leaf.kind = definition.value_or(DefinitionRef()).kind;
  Lowered<LtsRef> lts = definition ? lowering.process(leaf, copy.channels)
                                   : formulaClauseAsProperty(clause.name, leaf.arguments, copy, lowering);
  if (!lts)
    return std::unexpected(lts.error());
  std::string name = leaf.ltsaName(*model.labels);
  if ((*lts)->isDeterministic())
    return Component{name, *lts};
  lowering.theDiagnostics()
      .error(clause.name.range, "a contract needs deterministic properties, but '" + name +
                                    "' has a silent step or a choice between equal actions")
      .note("a property gets these if it begins in ERROR, hides actions or gives two of them one name");
  return reportedErrors();
}

Lowered<Component> clauseAutomaton(const ContractModel &contract, const ContractModel::Clause &clause,
                                   ArrayRef<Value> arguments, const ChannelNames &channels, Lowering &lowering) {
  DefinitionCopy copy(*lowering.theModel().labels);
  copy.channels = channels;
  return monitorOfClause(clause, Lowering::environmentFor(contract.parameters, arguments, contract.slotCount), copy,
                         lowering);
}

static bool checkDefinitionHasActions(const Component &guarantee, bool isProtocol, SMRange place,
                                      const DefinitionCopy &copy, Lowering &lowering) {
  const std::shared_ptr<LabelTable> &labels = lowering.theModel().labels;
  std::vector<LabelId> foreign = guarantee.lts->alphabet().labels(), own;
  erase_if(foreign, [&](LabelId label) { return copy.hasActionOrMessage(label); });
  if (foreign.empty())
    return true;
  append_range(own, copy.actions);
  std::string owner = instanceName(copy.instantiation.definition, copy.instantiation.arguments, *labels);
  if (lowering.isFirstWarningAt(place))
    lowering.theDiagnostics()
        .wrongName(place,
                   (isProtocol ? "the protocol '" : "the guarantee '") + guarantee.name + "' names " +
                       describeActions(foreign, *labels) + ", which '" + owner + "' does not have",
                   LabelSpelling(Alphabet(labels, own)).mostSimilarLabel(labels->path(foreign.front())))
        .note(isProtocol ? "a protocol is about what the definition itself sends and receives"
                         : "a definition can only guarantee what it takes part in; `+ {…}` gives it an action that it "
                           "never does");
  return false;
}

/// Returns true if the suffix after a channel's name is a value, a failure, or another action of the channel's buffer.
static bool isValidChannelSuffix(const ChannelNames::SplitLabel &suffix, const LabelTable &labels) {
  const ChannelModel &channel = *suffix.channel;
  auto isMeant = [&](LabelId action) {
    return action != channel.label && labels.path(action).back() == suffix.remainingParts.front();
  };
  return suffix.message || (channel.buffer && any_of(channel.buffer->alphabet, isMeant));
}

/// Reports an error and returns false if an assumption mentions a message or call that cannot exist. It may mention
/// actions of other parts.
static bool checkAssumedMessagesExist(const Component &assumption, SMRange place, const DefinitionCopy &copy,
                                      Lowering &lowering) {
  const Model &model = lowering.theModel();
  ChannelNames channels = copy.channels;
  for (LabelId label : assumption.lts->alphabet().labels()) {
    if (copy.hasActionOrMessage(label) || model.findChannel(label))
      continue;
    for (LabelId name : model.labels->prefixes(label))
      if (std::optional<uint32_t> declared = model.findChannel(name); declared && !channels.find(name))
        channels.add(name, model.channels[*declared]);
    std::optional<ChannelNames::SplitLabel> suffix = channels.splitAtChannel(label);
    if (!suffix || isValidChannelSuffix(*suffix, *model.labels) ||
        any_of(model.components, [&](const ComponentModel &other) { return is_contained(other.alphabet, label); }))
      continue;
    const ChannelModel *channel = suffix->channel;
    StringRef text = model.labels->text(label), name = model.labels->text(suffix->channelName);
    if (lowering.isFirstWarningAt(place))
      lowering.theDiagnostics()
          .error(place, "the assumption '" + assumption.name + "' has the label '" + text +
                            "', but that is no value of " + (channel->isOperation() ? "operation '" : "channel '") +
                            name + "'")
          .note(channel->range, channel->isOperation() ? "a label names all arguments, then the result"
                                                       : "the channel is declared here");
    return false;
  }
  return true;
}

/// Returns an instance with the same actions, whose channels also have the names that protocols use, such as `c` for
/// `c.out`.
static DefinitionCopy withProtocolChannelNames(const DefinitionCopy &copy, const Model &model) {
  DefinitionCopy wider(*model.labels);
  wider.actions = copy.actions;
  wider.plainActions = copy.plainActions;
  wider.channels = copy.channels;
  for (const auto &[name, channel] : copy.channels.all())
    wider.channels.add(channelNameInProtocol(name, copy, model), *channel);
  return wider;
}

Lowered<Clauses> clausesOf(const ContractModel &contract, const ComponentModel &component, Lowering &lowering) {
  const Model &model = lowering.theModel();
  DefinitionCopy copy(*model.labels);
  copy.instantiation.definition = component.declaredName;
  copy.instantiation.arguments = component.arguments;
  copy.actions.insert(component.alphabet.begin(), component.alphabet.end());
  copy.plainActions.insert(component.alphabet.begin(), component.alphabet.end());
  for (const ChannelModel &step : component.steps)
    if (step.message)
      copy.channels.add(step.label, step);
  for (uint32_t number : concat<const uint32_t>(component.reads, component.writes)) {
    const ChannelModel &channel = model.channels[number];
    copy.actions.insert(channel.label);
    copy.channels.add(channel.label, channel);
    copy.channelUses[channel.label] = {
        is_contained(component.reads, number), is_contained(component.writes, number), {0}};
  }
  return clausesOf(contract, copy, lowering, /*isStrict=*/true);
}

Lowered<Clauses> clausesOf(const ContractModel &contract, const DefinitionCopy &copy, Lowering &lowering,
                           bool isStrict) {
  Environment env = Lowering::environmentFor(contract.parameters, copy.instantiation.arguments, contract.slotCount);
  Clauses clauses;
  for (const ContractModel::Clause &clause : contract.followed) {
    Lowered<Component> written =
        monitorOfClause(clause, env, withProtocolChannelNames(copy, lowering.theModel()), lowering);
    if (!written)
      return std::unexpected(written.error());
    Component protocol = withReaderLabels(*written, copy, lowering.theModel());
    if ((isStrict && !checkDefinitionHasActions(protocol, /*isProtocol=*/true, clause.name.range, copy, lowering)) ||
        !checkDirections(protocol, clause.name.range, copy, lowering))
      return reportedErrors();
    addProtocol(clauses, protocol, copy);
  }
  for (bool isGuarantee : {false, true})
    for (const ContractModel::Clause &clause : isGuarantee ? contract.guarantees : contract.assumptions) {
      Lowered<Component> monitor = monitorOfClause(clause, env, copy, lowering);
      if (!monitor ||
          (isGuarantee && isStrict &&
           !checkDefinitionHasActions(*monitor, /*isProtocol=*/false, clause.name.range, copy, lowering)) ||
          (!isGuarantee && !checkAssumedMessagesExist(*monitor, clause.name.range, copy, lowering)))
        return std::unexpected(monitor.error_or({}));
      (isGuarantee ? clauses.guarantees : clauses.assumptions).push_back(std::move(*monitor));
    }
  return clauses;
}

//===----------------------------------------------------------------------===//
// From labels to rules
//===----------------------------------------------------------------------===//

namespace {

/// Translates one clause of one copy into a monitor over the synchronization rules of the system.
class ClauseRelabeler {
public:
  ClauseRelabeler(const Lts &clause, bool isGuarantee, const DefinitionCopy &copy, const LeafNetwork &whole)
      : clause(clause), isGuarantee(isGuarantee), copy(copy), wholeSystem(whole), labels(*whole.network.table) {
    mapRulesOfInstance();
    mapRulesOutsideInstance();
  }

  /// Returns the monitor, or null if the budget runs out. The clause's states keep their numbers, so that equal copies
  /// get equal monitors.
  LtsRef build(const Budget &budget) {
    LtsBuilder builder(wholeSystem.network.table);
    for (StateId s = 0; s < clause.stateCount(); ++s)
      stateSets.push_back({s});
    for (StateId s = 0; s < stateSets.size(); ++s) {
      if (s % 256 == 255 && budget.exceededWith(stateSets.size()) != Budget::Limit::None)
        return nullptr;
      builder.addState();
      for (const auto &[rule, actions] : actionsOfRule)
        builder.add(s, rule, successorSet(s, rule, actions));
    }
    return std::make_shared<const Lts>(builder.build(clause.name(), LtsBuilder::Keep::All));
  }

private:
  using StateSet = SmallVector<StateId, 2>;

  /// Appends the clause's actions that match a failed call. Such a call has no result, so it matches all calls with the
  /// same arguments.
  void addMatchesOfFailedCall(const SyncRuleLabel &name, SmallVectorImpl<Action> &actions) const {
    LabelPath call = labels.path(name.label).drop_back();
    for (Action action : clause.alphabet().actions())
      if (clause.alphabet().label(action) == name.channel || startsWith(clause.alphabet().path(action), call))
        actions.push_back(action);
  }

  void mapRulesOfInstance() {
    const Alphabet &alphabet = clause.alphabet();
    for (const auto &[rule, names] : copy.localLabelsOfRule) {
      bool isFailedMessage = wholeSystem.failingRules.contains(rule);
      auto fails = [&, rule = rule](uint32_t leaf) {
        return labelAlwaysLeadsToError(*wholeSystem.network.components[leaf].lts, rule);
      };
      // A message that makes a component fail is observed only by the assumptions of the failing instance ("I get no
      // such message"), and by the guarantees of its partner ("I send no such message").
      if (isFailedMessage && isGuarantee == any_of(copy.leaves, fails))
        continue;
      SmallVector<Action, 1> actions;
      for (const SyncRuleLabel &name : names)
        if (!isFailedMessage)
          actions.push_back(alphabet.find(name.label).value_or(alphabet.find(name.channel).value_or(TauAction)));
        else if (name.delivery == Delivery::ResultFailed && labels.scope(name.label) == 0)
          addMatchesOfFailedCall(name, actions);
      if (any_of(actions, [](Action action) { return action != TauAction; }))
        actionsOfRule[rule] = actions;
    }
  }

  /// Fills in `actionsOfRule` for the synchronization rules that this instance takes no part in. An assumption may
  /// mention actions that the definition lacks.
  void mapRulesOutsideInstance() {
    DenseMap<LabelId, SmallVector<Action, 1>> byImage;
    for (Action action : clause.alphabet().actions()) {
      LabelId label = clause.alphabet().label(action);
      if (isGuarantee || copy.hasActionOrMessage(label))
        continue;
      if (wholeSystem.isIsolated && copy.isWholeNetwork)
        actionsOfRule[wholeSystem.topLevelLabelsOfRule.contains(label) ? labels.variant(label, 0, "foreign") : label] =
            {action};
      else
        for (LabelId image : labelsInSystem(label, copy.instantiation, labels))
          byImage[image].push_back(action);
    }
    if (byImage.empty())
      return;
    for (const auto &[rule, names] : wholeSystem.topLevelLabelsOfRule)
      for (const SyncRuleLabel &name : names)
        if (auto found = byImage.find(byImage.contains(name.label) ? name.label : name.channel);
            found != byImage.end() && !copy.localLabelsOfRule.contains(rule) &&
            !wholeSystem.failingRules.contains(rule))
          append_range(actionsOfRule[rule], found->second);
  }

  StateId successorSet(StateId set, LabelId rule, ArrayRef<Action> actions) {
    StateSet targets;
    for (StateId s : stateSets[set])
      for (Action action : actions) {
        ArrayRef<Transition> next = clause.successors(s, action);
        targets.push_back(action == TauAction ? s : next.empty() ? ErrorState : next.front().target);
      }
    llvm::sort(targets);
    targets.erase(llvm::unique(targets), targets.end());
    if (wholeSystem.failingRules.contains(rule))
      return targets.front() == ErrorState ? ErrorState : set;
    if (targets.size() > 1 && targets.back() == ErrorState && isGuarantee)
      targets.pop_back();
    if (targets.size() == 1 || targets.back() == ErrorState)
      return targets.back();
    auto [known, isNew] = idOfStateSet.try_emplace(targets, stateSets.size());
    if (isNew)
      stateSets.push_back(targets);
    return known->second;
  }

  const Lts &clause;
  bool isGuarantee;
  const DefinitionCopy &copy;
  const LeafNetwork &wholeSystem;
  LabelTable &labels;
  MapVector<LabelId, SmallVector<Action, 1>>
      actionsOfRule; ///< The clause's actions that each synchronization rule stands for, with tau for an action that
                     ///< the clause does not mention.
  std::vector<StateSet> stateSets;
  std::map<StateSet, StateId> idOfStateSet;
};

} // namespace

Lowered<Clauses> relabelClausesForSystem(const Clauses &clauses, const DefinitionCopy &copy, const LeafNetwork &whole,
                                         const Budget &budget) {
  Clauses placed = clauses;
  for (bool isGuarantee : {false, true})
    for (Component &clause : isGuarantee ? placed.guarantees : placed.assumptions) {
      clause.lts = ClauseRelabeler(*clause.lts, isGuarantee, copy, whole).build(budget);
      if (!clause.lts)
        return std::unexpected(LoweringFailure::fromExhaustedBudget(budget));
    }
  return placed;
}

} // namespace tenon
