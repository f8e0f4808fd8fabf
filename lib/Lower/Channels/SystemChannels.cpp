//===- SystemChannels.cpp - The channels and operations of a whole system -===//

#include "SystemChannels.h"

#include "../Components/DataTerms.h"
#include "../Memory/SharedUses.h"
#include "ChannelMatching.h"
#include "InputGaps.h"

#include "tenon/Core/Program/Choices.h"
#include "tenon/Core/Program/FiniteValues.h"
#include "tenon/Core/Program/MessageColumns.h"
#include "tenon/Core/Program/SharedMemory.h"
#include "tenon/Front/Sema/Conditions.h"
#include "tenon/Lower/ProgramLowering.h"
#include "tenon/Lower/Ranges/UnboundedData.h"

using namespace llvm;

namespace tenon {

SystemChannels::SystemChannels(const SystemModel &system, const Model &model)
    : relabeledMessagesByLeaf(system.leaves.size()), system(system), model(model), labels(*model.labels),
      channelNames(system, model) {
  using Role = LeafAction::Role;
  for (uint32_t position = 0; position < system.leaves.size(); ++position) {
    const SystemLeaf &leaf = system.leaves[position];
    if (!leaf.component)
      continue;
    for (Role role : {Role::Reads, Role::Writes})
      for (uint32_t number : role == Role::Reads ? leaf.component->reads : leaf.component->writes) {
        const ChannelModel &channel = model.channels[number];
        actionsOfLeaves.push_back(
            {position, channel.label, channel.buffer || channel.isOperation() ? Role::BufferOrOperation : role});
        for (LabelId label : labelsInSystem(channel.label, leaf, labels)) {
          ChannelUsers &users = usersOfChannel[label];
          (role == Role::Reads ? users.readers : users.writers).push_back(position);
        }
      }
    for (LabelId action : leaf.component->alphabet)
      for (LabelId label : labelsInSystem(action, leaf, labels))
        plainActionLabels.insert(label);
  }
  for (LeafAction action : system.hasProvidersOrBuffers ? std::vector<LeafAction>() : actionsOfLeaves)
    collectRelabeledMessages(action.leaf, model.channels[*model.findChannel(action.label)], action.role);
}

//===----------------------------------------------------------------------===//
// Values in labels
//===----------------------------------------------------------------------===//

/// Returns one input per field of a channel's message, as seen by the events that synchronize with the communication.
static std::vector<StepInput> inputsForMessageFields(const ChannelModel &channel, TermContext &terms,
                                                     bool inColumns = false) {
  std::vector<StepInput> fields;
  for (const DataType &type : channel.message ? typesOfMessageValues(partsOfMessage(*channel.message), inColumns)
                                              : std::vector{channel.type}) {
    ProgramVariable field = programVariableOfType({}, type);
    fields.push_back(
        {terms.variable(FirstInput + static_cast<VariableId>(fields.size()), field.sort), field.low, field.high});
  }
  return fields;
}

bool SystemChannels::checkMessageLabels(const Program &program, bool isMonitor, const ProgramSystem &parts,
                                        SMRange where, Lowering &lowering) const {
  constexpr uint64_t MaxNamedValues = 256;
  TermContext terms;
  for (LabelId label : program.events) {
    std::optional<ChannelNames::SplitLabel> suffix = channelNames.splitAtChannel(label);
    if (!suffix || plainActionLabels.contains(label) || suffix->isFailedMessage())
      continue;
    auto hasAction = [&](const Program &part) {
      return any_of(part.events, [&](LabelId event) { return labels.plain(event) == label; });
    };
    const ChannelModel &channel = *suffix->channel;
    if (suffix->isDeliveredMessage() ? countValues(inputsForMessageFields(channel, terms)) <= MaxNamedValues ||
                                           isTarget(program.name) || whyUnbounded(system, lowering).empty()
                                     : !isMonitor || any_of(parts.components, hasAction))
      continue;
    StringRef name = labels.text(suffix->channelName), kind = channel.isOperation() ? "operation" : "channel";
    lowering.theDiagnostics()
        .error(where, "'" + program.name + "' has the label '" + labels.text(label) + "', but " +
                          (suffix->isDeliveredMessage()
                               ? (kind + " '" + name + "' has more than " + Twine(MaxNamedValues) + " values").str()
                               : ("that is no value of " + kind + " '" + name + "'").str()))
        .note(channel.range,
              channel.isOperation() ? "a label names all arguments, then the result" : "the channel is declared here")
        .note("`" + name + "` stands for every value, and a constraint `[…]` can test the variable that gets it");
    return false;
  }
  return true;
}

/// Returns the condition that a channel's message has exactly these scalar values.
static Term isMessage(const ChannelModel &channel, ArrayRef<int64_t> values, TermContext &terms,
                      bool inColumns = false) {
  std::vector<Term> row, parts;
  for (const StepInput &field : inputsForMessageFields(channel, terms, inColumns))
    row.push_back(field.name);
  std::vector<Term> scalars =
      flattenMessage(row, channel.message ? partsOfMessage(*channel.message) : std::vector{channel.type}, terms);
  for (auto [value, scalar] : zip_first(values, scalars)) {
    Term number = terms.number(scalar->sort(), DynamicAPInt(value));
    parts.push_back(number->constant().numerator == value ? terms.equal(scalar, number) : terms.boolean(false));
  }
  return terms.andOf(parts);
}

void SystemChannels::matchMessageEvents(Program &program, TermContext &terms, bool inColumns) const {
  DenseMap<LabelId, ProgramAction> picks;
  MapVector<LabelId, ProgramAction> others; // For each channel, the action that matches the values that no label names.
  for (LabelId label : program.events)
    if (std::optional<ChannelNames::SplitLabel> suffix = channelNames.splitAtChannel(label);
        suffix && suffix->message) {
      ProgramAction &pick = picks[label], &rest = others[suffix->channelName];
      pick.label = rest.label = suffix->channelName;
      pick.guardAfter = suffix->isDeliveredMessage()
                            ? isMessage(*suffix->channel, suffix->message->values, terms, inColumns)
                            : terms.boolean(false);
      pick.acceptsUndefined = suffix->isFailedMessage();
      rest.guardAfter =
          terms.andOf({rest.guardAfter ? rest.guardAfter : terms.boolean(true), terms.notOf(pick.guardAfter)});
      rest.acceptsUndefined &= !pick.acceptsUndefined;
    }
  if (picks.empty())
    return;
  erase_if(program.events, [&](LabelId label) { return picks.contains(label); });
  picks.insert(others.begin(), others.end());
  for (ProgramTransition &transition : program.transitions)
    if (auto pick = picks.find(transition.action.label); pick != picks.end() && !transition.action.communicates()) {
      transition.text = labels.plainText(transition.action.label).str();
      transition.action.label = pick->second.label;
      transition.action.guardAfter = pick->second.guardAfter;
      transition.action.acceptsUndefined = pick->second.acceptsUndefined;
    }
  for (const auto &[channel, rest] : others) {
    if (is_contained(program.events, channel))
      continue;
    program.events.push_back(channel);
    for (Location at = 0; at < program.locations.size(); ++at)
      program.transitions.push_back({at, rest, at, {}, {}, {}, /*onlyPassesValue=*/true});
  }
  llvm::sort(program.events);
  stable_sort(program.transitions,
              [](const ProgramTransition &a, const ProgramTransition &b) { return a.from < b.from; });
}

void matchMessageEvents(Program &program, const SystemModel &system, const Model &model, TermContext &terms) {
  SystemChannels(system, model).matchMessageEvents(program, terms);
}

void SystemChannels::normalizeValueLabels(Program &program, DenseSet<LabelId> &values) const {
  DenseMap<LabelId, LabelId> spelled;
  for (LabelId &label : program.events)
    if (LabelId channel = channelNames.channelOf(label), old = label; channel != label) {
      label = spelled[old] = labels.withValues(channel, labels.after(channel, old));
      values.insert(label);
    }
  llvm::sort(program.events);
  for (ProgramTransition &transition : program.transitions)
    if (auto other = spelled.find(transition.action.label); other != spelled.end())
      transition.action.label = other->second;
}

//===----------------------------------------------------------------------===//
// Values that are renamed or hidden one by one
//===----------------------------------------------------------------------===//

void SystemChannels::collectRelabeledMessages(uint32_t leaf, const ChannelModel &channel, LeafAction::Role role) {
  for (const ExtendedLabel &longer : extendedLabelsOf(channel.label, system.leaves[leaf], labels)) {
    std::optional<std::vector<int64_t>> values = channel.valuesNamed(longer.suffix);
    if (!values)
      continue;
    LabelId own = labels.extended(channel.label, longer.suffix);
    clausesNamingMessages.insert({longer.operation, longer.label});
    relabeledMessagesByLeaf[leaf][own] = {&channel, *values};
    actionsOfLeaves.push_back({leaf, own, role});
  }
}

/// Splits each event that has a channel's name, such as `c`. It matches all messages, so it needs a separate event
/// `c.3` if `c.3` is relabeled or hidden individually. Returns the leaf with the relabeling clauses that apply to the
/// new events.
SystemLeaf SystemChannels::splitEventsByMessage(uint32_t leaf, Program &program) {
  SystemLeaf result = system.leaves[leaf];
  const std::vector<LabelId> events = program.events;
  DenseSet<LabelId> settled(events.begin(), events.end());
  auto isOfChannel = [&](const ExtendedLabel &longer) {
    return clausesNamingMessages.contains({longer.operation, longer.label});
  };
  for (LabelId event : events)
    for (const ExtendedLabel &longer : extendedLabelsOf(event, result, labels)) {
      LabelId own = labels.extended(event, longer.suffix);
      if (!isOfChannel(longer) || !settled.insert(own).second ||
          hasLabelBeforeRelabeling(result, events, longer, labels))
        continue;
      addMessageEvent(program, event, own);
      splitMessageEvents.push_back({leaf, own});
    }
  // Keep the clauses that name a message, including one that an inner relabeling has already renamed.
  auto isOfValue = [&](const ExtendedLabel &longer) {
    for (auto [user, values] : zip(system.leaves, relabeledMessagesByLeaf))
      if (is_contained(user.operations, longer.operation) &&
          hasLabelBeforeRelabeling(user, SmallVector<LabelId>(make_first_range(values)), longer, labels))
        return true;
    return isOfChannel(longer);
  };
  if (!result.component)
    dropUnusedRelabelClauses(result, events, model, isOfValue);
  return result;
}

/// Returns constant terms for the message with these scalar values.
static std::vector<Term> constantMessage(const ChannelModel &channel, ArrayRef<int64_t> values, TermContext &terms) {
  std::vector<Term> message;
  for (const StepInput &field : inputsForMessageFields(channel, terms)) {
    DataValue value = valueNearestZero(field.asVariable());
    for (Rational &element : value.elements.edit())
      element = DynamicAPInt(std::exchange(values, values.drop_front()).front());
    message.push_back(constantOf(terms, value));
  }
  return message;
}

/// Restricts a communication to the messages that satisfy the condition.
static void restrictMessages(ProgramAction &action, Term condition, TermContext &terms) {
  auto orTrue = [&](Term term) { return withInputs(terms, term, {}); };
  if (action.kind == ActionKind::Write) {
    action.guard = terms.andOf({orTrue(action.guard), withInputs(terms, condition, action.sentValues)});
    return;
  }
  action.guardAfter = terms.andOf({condition, orTrue(action.guardAfter)});
  action.definedAfter = terms.implies(condition, orTrue(action.definedAfter));
  for (const StepInput &input : action.blocksOutOfRange ? std::vector<StepInput>() : action.inputs)
    action.definedAfter = terms.andOf({input.boundsCondition(terms, input.name), action.definedAfter});
  action.isCompound = true;
}

/// Rewrites a communication of the fixed message `own` into one of the message `values` on another channel, as
/// `/{d[2]/c[1]}` requires. A reader whose variable cannot hold `own` fails if a component sends, and is blocked if
/// only the environment does.
static void replaceMessageByRelabeled(ProgramAction &action, ArrayRef<Term> own, const ChannelModel &channel,
                                      ArrayRef<int64_t> values, bool hasPartner, TermContext &terms) {
  action.message = channel.message;
  action.isCompound = true;
  if (action.kind == ActionKind::Write) {
    action.guard = terms.andOf({withInputs(terms, std::exchange(action.defined, nullptr), {}), action.guard});
    action.sentValues = constantMessage(channel, values, terms);
    return;
  }
  for (auto [input, value] : zip(action.inputs, own))
    if (!hasPartner && input.boundsCondition(terms, value) == terms.boolean(false))
      action.guard = terms.boolean(false);
  for (Term *term : {&action.guardAfter, &action.definedAfter})
    *term = withInputs(terms, *term, own);
  if (action.staysInRange)
    action.staysInRange = withInputs(terms, action.staysInRange, own);
  for (ProgramAction::Store &store : action.stores)
    store.value = withInputs(terms, store.value, own);
  for (FailureCauses::Cause &cause : action.failureCauses.causes)
    for (Term *term : {&cause.condition, &cause.value})
      *term = *term ? withInputs(terms, *term, own) : nullptr;
  action.inputs = inputsForMessageFields(channel, terms);
  for (StepInput &input : action.inputs)
    if (Sort sort = input.name->sort(); (!input.low || (hasPartner && !channel.message && !channel.carries(values))) &&
                                        (sort.length > 0 ? sort.elementSort() : sort).kind == SortKind::Int) {
      input.low = DynamicAPInt(*min_element(values));
      input.high = DynamicAPInt(*max_element(values));
    }
  action.blocksOutOfRange = true;
  restrictMessages(action, isMessage(channel, values, terms), terms);
}

//===----------------------------------------------------------------------===//
// Rules
//===----------------------------------------------------------------------===//

/// Returns the range of the numbers that a leaf declares for one of its communications.
ProgramVariable SystemChannels::declaredRangeOf(const SyncRule::Participant &part) const {
  if (!relabeledMessagesByLeaf[part.action.leaf].contains(part.action.label))
    return programVariableOfType({}, model.channels[*model.findChannel(part.action.label)].type.innermostElement());
  std::vector<int64_t> values = channelNames.splitAtChannel(part.label)->message->values;
  ProgramVariable bounds;
  bounds.low = DynamicAPInt(*min_element(values));
  bounds.high = DynamicAPInt(*max_element(values));
  return bounds;
}

static ProgramVariable hullOf(ProgramVariable one, const ProgramVariable &other) {
  if (!one.low || !other.low)
    return {};
  one.low = std::min(*one.low, *other.low);
  one.high = std::max(*one.high, *other.high);
  return one;
}

/// Sets a read's input range to the values that its writers can send and its variable can store. A relabeling can
/// connect channels with different ranges.
void SystemChannels::setReadRange(ProgramAction &read) const {
  auto users = usersOfChannel.find(read.label);
  if (!read.receiverBounds || users == usersOfChannel.end() || !users->second.valueRange)
    return;
  for (StepInput &input : read.inputs) {
    input.low = read.receiverBounds->low;
    input.high = read.receiverBounds->high;
    input.narrowTo(*users->second.valueRange);
  }
}

/// Relabels a program's JointStep records (its steps that synchronize). Each gets the label of the whole channel, even
/// if it passes only some messages.
void SystemChannels::renameJointSteps(uint32_t leaf, Program &program, const RuleLabelsByAction &images) const {
  for (const JointStep &step : std::exchange(program.jointSteps, {})) {
    SmallVector<LabelId, 1> owns{step.label};
    for (const auto &[own, single] : relabeledMessagesByLeaf[leaf])
      if (single.channel->label == step.label)
        owns.push_back(own);
    for (const LeafAction &value : splitMessageEvents)
      if (value.leaf == leaf && labels.covers(step.label, value.label))
        owns.push_back(value.label);
    for (LabelId own : owns)
      for (LabelId label : images.lookup(own))
        program.jointSteps.emplace_back(step).label = channelNames.channelOf(label);
  }
}

void SystemChannels::relabelWithRules(uint32_t leaf, Program &program, const RuleLabelsByAction &images,
                                      TermContext &terms) const {
  append_range(program.channels, make_first_range(relabeledMessagesByLeaf[leaf]));
  for (std::vector<LabelId> *alphabet : {&program.channels, &program.events}) {
    std::set<LabelId> all;
    for (LabelId own : *alphabet)
      for (LabelId label : images.lookup(own))
        all.insert(alphabet == &program.channels ? channelNames.channelOf(label) : label);
    alphabet->assign(all.begin(), all.end());
  }
  renameJointSteps(leaf, program, images);
  for (const ProgramTransition &transition : std::exchange(program.transitions, {})) {
    SmallVector<Term, 0> apart;
    for (const auto &[own, single] : relabeledMessagesByLeaf[leaf]) {
      if (!transition.action.communicates() || single.channel->label != transition.action.label)
        continue;
      Term isMeant = isMessage(*single.channel, single.values, terms);
      apart.push_back(isMeant);
      for (LabelId label : images.lookup(own)) {
        ProgramAction &action = program.transitions.emplace_back(transition).action;
        restrictMessages(action, isMeant, terms);
        action.label = channelNames.channelOf(label);
        replaceMessageByRelabeled(
            action, constantMessage(*single.channel, single.values, terms), *channelNames.find(action.label),
            label == action.label ? std::vector<int64_t>() : channelNames.splitAtChannel(label)->message->values,
            usersOfChannel.at(action.label).hasSeveralLeaves, terms);
      }
    }
    if (transition.action.label == LabelTable::Tau)
      program.transitions.push_back(transition);
    for (LabelId label : images.lookup(transition.action.label)) {
      ProgramAction &action = program.transitions.emplace_back(transition).action;
      action.label = label;
      setReadRange(action);
      for (Term isMeant : apart)
        restrictMessages(action, terms.notOf(isMeant), terms);
    }
  }
}

/// Records a rule's label, visibility and channel users. Returns false after an error.
bool SystemChannels::addRule(const SyncRule &rule, ProgramSystem &result, DiagnosticEngine &diagnostics) {
  if (rule.hidingScope != 0)
    result.hidden.push_back(rule.label);
  else if (rule.label != rule.labelInSystem)
    result.seenAs[rule.label] = rule.labelInSystem;
  const ChannelModel *channel = channelNames.find(rule.labelInSystem);
  if (!channel)
    return true;
  channelNames.add(rule.label, *channel);
  ChannelUsers users = usersOfChannel.lookup(rule.labelInSystem);
  SmallDenseSet<uint32_t> leaves;
  for (const SyncRule::Participant &part : rule.participants)
    if (part.action.role != LeafAction::Role::AlwaysParticipates)
      leaves.insert(part.action.leaf);
  users.hasSeveralLeaves = leaves.size() > 1;
  if (channel->buffer)
    result.buffered.insert(rule.label);
  for (auto [action, label] : rule.participants)
    if (relabeledMessagesByLeaf[action.leaf].contains(action.label) &&
        (label == rule.label ? channel != &ChannelNames::datalessChannel()
                             : !channelNames.splitAtChannel(label)->isDeliveredMessage())) {
      diagnostics.error(system.leaves[action.leaf].range,
                        "'" + labels.text(action.label) + "' is one value, and cannot become the channel '" +
                            labels.plainText(rule.labelInSystem).str() + "'; name one of its values");
      return false;
    }
  bool hasNumbers = channel != &ChannelNames::datalessChannel() && !channel->isOperation() &&
                    channel->type.innermostElement().valueType() == DataType();
  for (const SyncRule::Participant &part : rule.participants)
    if (users.hasSeveralLeaves && hasNumbers && part.action.role != LeafAction::Role::AlwaysParticipates)
      users.valueRange = users.valueRange ? hullOf(*users.valueRange, declaredRangeOf(part)) : declaredRangeOf(part);
  usersOfChannel[rule.label] = std::move(users);
  return true;
}

void convertStepToArgumentSend(ProgramAction &step, TermContext &terms) {
  // A step that fails after computing its arguments must be enabled even if its guard is false, as a failing event is.
  if (step.defined && step.guard)
    step.guard = terms.orOf({terms.notOf(step.defined), step.guard});
  std::swap(step.defined, step.definedAfter);
  step.kind = ActionKind::Write;
  step.sentValues = step.arguments;
  step.message = step.signature;
}

void SystemChannels::restrictEnvironmentInputs(Program &program, TermContext &terms) const {
  for (ProgramTransition &transition : program.transitions)
    if (ProgramAction &action = transition.action; !action.inputs.empty() && !passesColumns(action))
      if (auto users = usersOfChannel.find(action.label);
          users != usersOfChannel.end() && !users->second.hasSeveralLeaves)
        excludeEnumGapsFromInputs(action, *channelNames.find(action.label), terms);
}

/// Turns each named step whose labels include its arguments into a write to a channel without a reader. Returns false
/// after an error.
static bool convertNamedStepsToWrites(const SyncRules &rules, const SystemModel &system,
                                      const ChannelNames &channelNames, ProgramSystem &result,
                                      DiagnosticEngine &diagnostics) {
  DenseMap<LabelId, SMRange> spelled;
  DenseSet<LabelId> good;
  for (const SyncRule &rule : rules.rules)
    for (const SyncRule::Participant &part : rule.participants) {
      const ComponentModel *component = system.leaves[part.action.leaf].component;
      const ChannelModel *channel =
          component && component->isStep(part.action.label) ? channelNames.find(rule.labelInSystem) : nullptr;
      Program &program = result.components[part.action.leaf];
      // A step that is relabeled to a single message such as `c.3` is an error, since it has no arguments that could
      // form that label.
      auto isMessage = [&](LabelId event) {
        return event != rule.label && channelNames.channelOf(event) == rule.label;
      };
      if (channel && !is_contained(program.events, rule.label) && any_of(program.events, isMessage))
        spelled[rule.labelInSystem] = channel->range;
      if (!channel || std::erase(program.events, rule.label) == 0)
        continue;
      spelled[rule.labelInSystem] = channel->range;
      good.insert(rule.label);
      program.channels.insert(lower_bound(program.channels, rule.label), rule.label);
      for (ProgramTransition &transition : program.transitions)
        if (ProgramAction &action = transition.action; action.label == rule.label) {
          if (action.signature)
            convertStepToArgumentSend(action, *result.terms);
          if (!channel->message || !action.signature || *channel->message != *action.signature)
            good.erase(rule.label);
        }
    }
  for (const SyncRule &rule : rules.rules)
    if (spelled.contains(rule.labelInSystem) && !good.contains(rule.label)) {
      diagnostics
          .error(spelled[rule.labelInSystem], "in '" + system.name + "', '" +
                                                  result.labels->plainText(rule.labelInSystem) +
                                                  "' is the name of a step and of something with other values")
          .note("only a `property` takes part in a step; give the two different names");
      return false;
    }
  return true;
}

static bool accessesSharedVariables(const ComponentModel &source, const Program &program, Lowering &lowering) {
  auto isUse = [&](const ProgramTransition &t) { return !sharedVariablesOf(t.action, program.variables).empty(); };
  return !source.shared.empty() && (any_of(program.transitions, isUse) || usesSharedVariables(source, lowering));
}

Lowered<ProgramSystem> SystemChannels::applySyncRules(SystemParts parts, Lowering &lowering, bool isOpen,
                                                      const MessagesByChannel &outer) {
  ProgramSystem result{parts.terms, lowering.theModel().labels, {}, std::move(parts.programs), {}, {}};
  std::vector<LtsRef> processes;
  SystemModel split = system;
  DenseSet<std::pair<uint32_t, LabelId>> used;
  for (const LeafAction &action : actionsOfLeaves)
    used.insert({action.leaf, action.label});
  for (uint32_t number = 0; number < system.leaves.size(); ++number) {
    const SystemLeaf &leaf = system.leaves[number];
    Program &program = result.components[number];
    program.name = leaf.name;
    program.shownName = leaf.shownName == leaf.name ? "" : leaf.shownName;
    processes.push_back(
        leaf.component ? nullptr : processMatchingMessages(leaf, channelNames, outer, lowering).value_or(nullptr));
    if (!clausesNamingMessages.empty())
      split.leaves[number] = splitEventsByMessage(number, program);
    for (LabelId event : program.events)
      actionsOfLeaves.push_back({number, event});
    for (LabelId channel : program.channels)
      if (!used.contains({number, channel})) // The channel occurs only in an alphabet extension.
        actionsOfLeaves.push_back({number, channel, LeafAction::Role::Reads});
  }
  std::optional<SyncRules> rules = computeSyncRules(
      split, actionsOfLeaves, model, [&](LabelId label) { return channelNames.channelOf(label); },
      lowering.theBudget());
  if (!rules)
    return std::unexpected(LoweringFailure::fromExhaustedBudget(lowering.theBudget()));
  if (rules->nameWithTooManyRules)
    lowering.theDiagnostics()
        .error(system.range, "in '" + system.name + "' the merged action '" +
                                 labels.plainText(*rules->nameWithTooManyRules).str() + "' can happen in more than " +
                                 Twine(SyncRules::MaxRulesPerName) + " ways")
        .note("the ways multiply with each composition that has several labels of this name; merge fewer of them");
  if (rules->nameWithTooManyRules ||
      !all_of(rules->rules, [&](const SyncRule &rule) { return addRule(rule, result, lowering.theDiagnostics()); }))
    return reportedErrors();
  llvm::sort(result.hidden);
  std::vector<RuleLabelsByAction> images = rules->ruleLabelsByLeaf(system.leaves.size());
  // If an event is relabeled to several names, keep its separate message events only under the names that are channels.
  for (const LeafAction &value : splitMessageEvents)
    erase_if(images[value.leaf][value.label],
             [&](LabelId label) { return !channelNames.find(channelNames.channelOf(label)); });
  result.servers = restProfilesOfServerLeaves(*rules, system, processes, images, lowering.theModel());
  for (uint32_t number = 0; number < system.leaves.size(); ++number)
    relabelWithRules(number, result.components[number], images[number], *result.terms);
  if (!convertNamedStepsToWrites(*rules, system, channelNames, result, lowering.theDiagnostics()))
    return reportedErrors();
  if (system.hasProvidersOrBuffers)
    resolveCalls(result.components, system.isDefinitionInIsolation || isOpen, *result.terms);
  if (!isOpen && !system.isPartOfLargerSystem)
    for (Program &program : result.components)
      restrictEnvironmentInputs(program, *result.terms);
  for (auto [number, leaf, program] : enumerate(system.leaves, result.components))
    if (leaf.component && accessesSharedVariables(*leaf.component, program, lowering))
      result.servers[number].needsIdleState = true;
  return result;
}

//===----------------------------------------------------------------------===//
// Messages in columns
//===----------------------------------------------------------------------===//

bool SystemChannels::maySendListsAsArrays() const {
  return clausesNamingMessages.empty() && any_of(actionsOfLeaves, [&](const LeafAction &action) {
           std::optional<uint32_t> channel = model.findChannel(action.label);
           return channel && isLongMessage(model.channels[*channel].message.get());
         });
}

bool SystemChannels::longMessageTypesMatch(const ProgramSystem &connectedParts) const {
  auto isAlike = [&](const ProgramTransition &transition) {
    const ProgramAction &action = transition.action;
    const ChannelModel *channel = channelNames.find(action.label);
    const MessageType *own = action.message.get(), *common = channel ? channel->message.get() : nullptr;
    if (!action.communicates() || (!isLongMessage(own) && !isLongMessage(common)))
      return true;
    // A named step cannot send a list as whole arrays, since it always sends its arguments as scalars.
    return !action.signature && own && common && (own == common || *own == *common) &&
           (action.inputs.empty() || usersOfChannel.lookup(action.label).hasSeveralLeaves);
  };
  return all_of(connectedParts.components, [&](const Program &part) { return all_of(part.transitions, isAlike); });
}

//===----------------------------------------------------------------------===//
// Calls
//===----------------------------------------------------------------------===//

/// Removes a buffer's `clear` transitions if no other component uses that action. Otherwise it would occur
/// spontaneously.
void SystemChannels::dropUnusedBufferClear(std::vector<Program> &programs, size_t buffer, LabelId clear) const {
  bool isUsed =
      channelNames.find(channelNames.channelOf(clear)); // True if `clear` was relabeled to a channel or a message.
  for (auto [leaf, program] : zip(system.leaves, programs))
    isUsed |= !leaf.isProperty && !(leaf.component && leaf.component->isBuffer) && binary_search(program.events, clear);
  if (!isUsed)
    erase_if(programs[buffer].transitions, [&](const ProgramTransition &t) { return t.action.label == clear; });
}

void SystemChannels::resolveCalls(std::vector<Program> &programs, bool isOpen, TermContext &terms) const {
  DenseSet<const MessageType *> offered;
  for (const auto &[name, users] : usersOfChannel)
    if (!users.readers.empty())
      offered.insert(channelNames.find(name)->message.get());
  for (size_t i = 0; i < programs.size() && !isOpen; ++i) {
    auto lacksPartner = [&](const ProgramAction &action, ActionKind kind) {
      return action.kind == kind && action.isOperation() &&
             all_of(kind == ActionKind::Read ? usersOfChannel.at(action.label).writers
                                             : usersOfChannel.at(action.label).readers,
                    [&](size_t other) { return other == i; });
    };
    erase_if(programs[i].transitions,
             [&](const ProgramTransition &t) { return lacksPartner(t.action, ActionKind::Read); });
    for (ProgramTransition &call : programs[i].transitions)
      if (lacksPartner(call.action, ActionKind::Write) &&
          (offered.contains(call.action.message.get()) || usersOfChannel.at(call.action.label).writers.size() > 1)) {
        call.text = ("nobody offers " + labels.plainText(call.action.label)).str();
        call.action =
            ProgramAction::constraint(forSomeChoice(call.action, withInputs(terms, call.action.guard, {}), terms));
        call.to = ErrorLocation;
      }
  }
  for (auto [i, leaf] : enumerate(system.leaves))
    if (leaf.component && leaf.component->isBuffer)
      for (LabelId clear : programs[i].events)
        dropUnusedBufferClear(programs, i, clear);
}

} // namespace tenon
