//===- MessageLabels.cpp - Finding labels that match no message -----------===//

#include "MessageLabels.h"

#include "WatchedLabels.h"

#include "tenon/IR/Code/Walk.h"
#include "tenon/IR/Types/ValueText.h"
#include "tenon/Lower/Processes/Participants.h"

using namespace llvm;

namespace tenon {

std::vector<DataType> typesInLabel(const ChannelModel &channel) {
  std::vector<DataType> types = channel.message ? channel.message->parameters : std::vector<DataType>();
  if (channel.message && channel.message->result)
    types.push_back(*channel.message->result);
  return types;
}

bool hasFlattenedLabel(DataType type) {
  return any_of(type.columns(), [](const Column &column) { return column.isInVariant || column.sourceType.isSet(); });
}

static bool isEnumMemberOrNone(StringRef word, DataType type) {
  if (type.isScalar())
    return type.isEnum() && type.findMember(word);
  if (type.isOption() && word == "none")
    return true;
  return type.hasFields() ? any_of(type.parts(), std::bind_front(isEnumMemberOrNone, word))
                          : isEnumMemberOrNone(word, type.element());
}

/// Whether the label parts after a channel's name are all values, but do not form a message of the channel.
static bool areValuesButNotMessage(LabelPath parts, const ChannelModel &channel) {
  std::vector<DataType> types = typesInLabel(channel);
  return !channel.messageNamed(parts) && all_of(parts, [&](const PathPart &part) {
    return part.isNumber() || part.text() == "true" || part.text() == "false" ||
           any_of(types, std::bind_front(isEnumMemberOrNone, part.text()));
  });
}

static bool isMisspeltMessage(LabelPath parts, const ChannelModel &channel) {
  return any_of(typesInLabel(channel), hasFlattenedLabel) && areValuesButNotMessage(parts, channel);
}

/// Whether the parts are too few values for a message, as in `vote[0]` for a step with two arguments.
static bool isIncompleteMessage(LabelPath parts, const ChannelModel &channel) {
  return channel.message && parts.size() < channel.message->scalarTypes.size() &&
         areValuesButNotMessage(parts, channel);
}

/// Returns advice on how a channel's labels are written. The label of its least message is the example, unless that is
/// very long.
static std::string adviceOnLabels(LabelPath name, const ChannelModel &channel) {
  constexpr size_t MaxShownScalars = 16;
  std::string advice = "a label has all single values of a message, even those that are not in use";
  if (channel.message->scalarTypes.size() > MaxShownScalars)
    return advice;
  std::string label = sourceName(name), values;
  for (DataType type : channel.message->scalarTypes) {
    std::string text = textOf(type, type.valueNearestZero());
    label += PathPart(text).isNumber() ? "[" + text + "]" : "." + text;
  }
  for (DataType type : typesInLabel(channel))
    values += (values.empty() ? "" : ", ") + textOf(type, type.valueNearestZero());
  return advice + ", as `" + label + "` has for `" + values + "`";
}

std::vector<ChannelModel> stepsAsChannels(const ComponentModel &component, const LabelTable &labels) {
  std::vector<ChannelModel> steps;
  auto add = [&](const ChannelModel &step, const std::shared_ptr<const MessageType> &signature) {
    auto isSame = [&](const ChannelModel &known) { return known.label == step.label && *known.message == *signature; };
    if (none_of(steps, isSame))
      steps.emplace_back(step).message = signature;
  };
  // Walk the IR as it was before the passes, which remove dead code. In that IR only the last word of a step's label is
  // known, so match steps by that word.
  auto note = [&](const ir::Stmt &s) {
    if (s.kind != ir::Stmt::Kind::Action || !s.name || !s.name->signature || s.name->signature->parameters.empty())
      return;
    StringRef word = labels.path(s.name->parts.back().labels.front()).back().text();
    for (const ChannelModel &step : component.steps)
      if (labels.path(step.label).back().text() == word)
        add(step, s.name->signature);
  };
  if (!component.steps.empty())
    walk(*component.checked, {.statement = note, .entersCalls = true});
  return steps;
}

/// Whether a property or formula may observe the named steps of components. Named steps do not synchronize, so their
/// labels matter only in that case.
static bool mayObserveNamedSteps(const Question &question, const SystemModel &system, const Model &model) {
  const ObserverModel *observer = model.findObserver(question.property);
  bool isAboutStates = question.goalKind && (question.property.empty() || (observer && !observer->conditions.empty()));
  return !isAboutStates || any_of(system.leaves, isPropertyOrConstraint);
}

namespace {

class MessageLabelChecker {
public:
  MessageLabelChecker(const SystemModel &system, Lowering &lowering)
      : system(system), lowering(lowering), model(lowering.theModel()), channels(lowering.channelsOf(system.name)) {}

  bool run(const Question &question) {
    auto isConcerned = [](const ChannelModel *channel) {
      return channel->message &&
             (channel->message->scalarTypes.size() > 1 || any_of(typesInLabel(*channel), hasFlattenedLabel));
    };
    if (mayObserveNamedSteps(question, system, model))
      for (const SystemLeaf &leaf : system.leaves)
        if (leaf.component && !checkSteps(leaf))
          return true;
    if (stepsWithoutValueLabels.empty() && none_of(make_second_range(channels.all()), isConcerned))
      return false;
    for (const SystemLeaf &leaf : system.leaves)
      if (leaf.component)
        checkComponent(leaf);
    forEachLabelInProperties(question, system, lowering, std::bind_front(&MessageLabelChecker::checkLabel, this));
    checkProcesses(question.system);
    checkProcesses(question.property);
    if (const ContractModel *contract = question.goal ? question.goal->contract.get() : nullptr)
      for (const auto &clause :
           concat<const ContractModel::Clause>(contract->assumptions, contract->guarantees, contract->followed)) {
        if (const AssertionModel *assertion = model.findAssertion(clause.name.text))
          forEachLabelOf(*assertion, lowering, std::bind_front(&MessageLabelChecker::checkLabel, this));
        // Skip a clause with arguments, since the process's default arguments may give other labels.
        else if (clause.arguments.empty())
          checkProcesses(clause.name.text);
      }
    return hasReportedStep || !reportedChannels.empty();
  }

private:
  /// Fills `stepsWithoutValueLabels` for one instance. Reports an error and returns false if the system renames or
  /// hides a single value of a step.
  bool checkSteps(const SystemLeaf &leaf) {
    LabelTable &labels = *model.labels;
    for (const ChannelModel &step : stepsAsChannels(*leaf.component, labels)) {
      for (const ExtendedLabel &longer : extendedLabelsOf(step.label, leaf, labels))
        if (LabelPath path = labels.path(longer.label); step.valuesNamed(longer.suffix)) {
          lowering.theDiagnostics().error(leaf.range, "'" + sourceName(path) + "' is one value of the step '" +
                                                          sourceName(path.drop_back(longer.suffix.size())) +
                                                          "'; a system renames and hides only all of them");
          return false;
        }
      for (LabelId name : labelsInSystem(step.label, leaf, labels))
        if (!channels.find(name))
          stepsWithoutValueLabels.try_emplace(name, step);
    }
    return true;
  }

  void checkValueOfStep(LabelId label, function_ref<SMRange()> place) {
    const LabelTable &labels = *model.labels;
    for (LabelId name : labels.prefixes(label)) {
      auto step = stepsWithoutValueLabels.find(name);
      if (step == stepsWithoutValueLabels.end() || plainActions.contains(label) ||
          !step->second.valuesNamed(labels.after(name, label)))
        continue;
      lowering.theDiagnostics()
          .error(place(), "'" + sourceName(labels.path(label)) +
                              "' is a value of a step, but no label writes that value behind the step's name")
          .note(step->second.range, "write such a label in a property, or let `" + sourceName(labels.path(name)) +
                                        "` stand for every value");
      hasReportedStep = true;
      stepsWithoutValueLabels.erase(step);
    }
  }

  /// Records a component's plain actions, and checks the relabellings and hidings that apply to it.
  void checkComponent(const SystemLeaf &leaf) {
    LabelTable &labels = *model.labels;
    for (LabelId action : leaf.component->alphabet)
      for (LabelId label : labelsInSystem(action, leaf, labels))
        plainActions.insert(label);
    for (uint32_t number : concat<const uint32_t>(leaf.component->reads, leaf.component->writes)) {
      const ChannelModel &channel = model.channels[number];
      for (const ExtendedLabel &longer : extendedLabelsOf(channel.label, leaf, labels))
        if (isMisspeltMessage(longer.suffix, channel) &&
            !model.findChannel(labels.extended(channel.label, longer.suffix)))
          reportUnmatchedLabel(labels.path(longer.label), longer.suffix.size(), channel, leaf.range);
    }
  }

  void checkProcesses(StringRef definition) {
    if (definition != system.name && !model.findDefinition(definition))
      return;
    for (const Participant &participant : participantsOf(definition, lowering))
      if (!participant.leaf.component)
        for (const Participant::ParticipantAction &part : participant.actions)
          for (LabelId label :
               labelsInSystem(part.labelInDefinition, participant.leaf,
                              *model.labels)) // `part.labelInDefinition` includes the value, as in `c.1`.
            checkLabel(label, [&] { return sourceRangeOfAction(participant, part.labelInDefinition, model); });
  }

  void checkLabel(LabelId label, function_ref<SMRange()> place) {
    checkValueOfStep(label, place);
    if (std::optional<ChannelNames::SplitLabel> suffix = channels.splitAtChannel(label);
        suffix && !plainActions.contains(label) && !reportedChannels.contains(suffix->channel) &&
        (isMisspeltMessage(suffix->remainingParts, *suffix->channel) ||
         isIncompleteMessage(suffix->remainingParts, *suffix->channel)))
      reportUnmatchedLabel(model.labels->path(label), suffix->remainingParts.size(), *suffix->channel, place());
  }

  /// Reports a label that matches no message of the channel. `values` is the number of label parts after the channel's
  /// name.
  void reportUnmatchedLabel(LabelPath label, size_t values, const ChannelModel &channel, SMRange place) {
    reportedChannels.insert(&channel);
    std::string name = sourceName(label.drop_back(values));
    lowering.theDiagnostics()
        .error(place, "'" + sourceName(label) + "' is not the label of a value of '" + name + "'")
        .note(channel.range, adviceOnLabels(label.drop_back(values), channel))
        .note("`" + name + "` stands for every value, and a condition can test the variable that gets it");
  }

  const SystemModel &system;
  Lowering &lowering;
  const Model &model;
  const ChannelNames &channels;
  DenseSet<LabelId> plainActions;
  DenseSet<const ChannelModel *> reportedChannels;
  /// The named steps whose labels omit their arguments (`pay` instead of `pay.1`), keyed by their names in the system.
  DenseMap<LabelId, ChannelModel> stepsWithoutValueLabels;
  bool hasReportedStep = false;
};

} // namespace

bool refuseMisspeltMessages(const Question &question, Lowering &lowering) {
  return any_of(ArrayRef<StringRef>({question.system, question.property}), [&](StringRef name) {
    const SystemModel *system = name.empty() ? nullptr : lowering.theModel().findSystem(name);
    return system && MessageLabelChecker(*system, lowering).run(question);
  });
}

} // namespace tenon
