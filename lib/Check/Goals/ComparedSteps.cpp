//===- ComparedSteps.cpp - The steps whose arguments a comparison counts --===//

#include "ComparedSteps.h"

#include "MessageLabels.h"

#include "tenon/Check/Goals/Specification.h"
#include "tenon/Core/Lts/Transform.h"
#include "tenon/Lower/ModelFeatures.h"
#include "tenon/Lower/ProgramLowering.h"
#include "tenon/Lower/StepArguments.h"

#include "llvm/ADT/MapVector.h"
#include "llvm/ADT/SetOperations.h"
#include "llvm/ADT/SetVector.h"

using namespace llvm;

namespace tenon {

using Signatures = MapVector<LabelId, std::vector<std::shared_ptr<const MessageType>>>;

namespace {
struct NamesOfSide {
  DenseSet<LabelId> steps;    ///< The stepsWithArguments().
  DenseSet<LabelId> channels; ///< These include the steps that have their arguments in their labels.
  SetVector<LabelId> actions; ///< The labels that have no arguments or message behind them.
  Signatures signatures;      ///< The different lists of arguments for each name of a step.
};
} // namespace

static bool hasArguments(const ProgramAction &action) {
  return action.signature && !action.signature->parameters.empty();
}

static bool isVisible(LabelId rule, const ProgramSystem &programs) {
  return rule != LabelTable::Tau && programs.visible(rule) != LabelTable::Tau;
}

/// The actions that a system does without arguments. A partner that only joins a step with arguments does not count.
static DenseSet<LabelId> bareActionsOf(const ProgramSystem &programs) {
  DenseMap<LabelId, const Program *> ownerOfRule;
  for (const Program &program : programs.components)
    for (const ProgramTransition &transition : program.transitions)
      if (hasArguments(transition.action))
        ownerOfRule[transition.action.label] = &program;
  DenseSet<LabelId> names;
  for (const Program &program : programs.components)
    for (const ProgramTransition &transition : program.transitions)
      if (const ProgramAction &action = transition.action;
          action.kind == ActionKind::Event && !hasArguments(action) && isVisible(action.label, programs))
        if (const Program *owner = ownerOfRule.lookup(action.label); !owner || owner == &program)
          names.insert(programs.visible(action.label));
  return names;
}

static void addNamesOfPrograms(const ProgramSystem &programs, NamesOfSide &names) {
  names.steps = stepsWithArguments(programs);
  for (const Program &program : programs.components) {
    for (LabelId rule : program.channels)
      if (isVisible(rule, programs))
        names.channels.insert(programs.visible(rule));
    for (const ProgramTransition &transition : program.transitions)
      if (const ProgramAction &action = transition.action; hasArguments(action) && isVisible(action.label, programs))
        if (auto &known = names.signatures[programs.visible(action.label)];
            !is_contained(make_pointee_range(known), *action.signature))
          known.push_back(action.signature);
  }
  DenseSet<LabelId> bare = bareActionsOf(programs);
  names.actions.remove_if([&](LabelId name) { return names.signatures.contains(name) && !bare.contains(name); });
}

static Lowered<NamesOfSide> namesOf(const SimulationSide &side) {
  const Model &model = side.lowering.theModel();
  Lowered<Alphabet> actions = watchedLabels(side.name, {model.labels, {}}, side.lowering);
  if (!actions)
    return actions.failure();
  NamesOfSide names;
  for (LabelId action : actions->labels())
    if (action != LabelTable::Tau)
      names.actions.insert(action);
  if (const SystemModel *data = model.findSystem(side.name)) {
    Lowered<ProgramSystem> programs = lowerSystem(*data, side.lowering, {.keepsChoices = true});
    if (!programs)
      return programs.failure();
    addNamesOfPrograms(*programs, names);
  }
  return names;
}

/// Whether what follows the name of a step in a label could be its arguments. Numbers always could.
static bool couldBeArguments(LabelPath rest, ArrayRef<std::shared_ptr<const MessageType>> signatures) {
  return all_of(rest, [](const PathPart &part) { return part.number().has_value(); }) ||
         any_of(signatures, [&](const std::shared_ptr<const MessageType> &signature) {
           ChannelModel channel;
           channel.message = signature;
           return channel.valuesNamed(rest).has_value();
         });
}

/// The names of steps behind which a side has values. Its other labels that begin with such a name go to `unrelated`.
static DenseSet<LabelId> namesWithValues(const NamesOfSide &side, const Signatures &signatures,
                                         const LabelTable &labels, DenseSet<LabelId> &unrelated) {
  DenseSet<LabelId> names = side.steps;
  set_union(names, side.channels);
  std::vector<LabelId> all(names.begin(), names.end());
  append_range(all, side.actions);
  for (LabelId label : all)
    for (LabelId name : labels.prefixes(label))
      if (auto step = signatures.find(name); step != signatures.end()) {
        if (couldBeArguments(labels.after(name, label), step->second))
          names.insert(name);
        else
          unrelated.insert(label);
      }
  return names;
}

/// Whether two lists of arguments have equal labels just if they have equal values. The label of a set, for example,
/// has a flag for each value of its own type.
static bool areSpelledAlike(ArrayRef<DataType> one, ArrayRef<DataType> other) {
  auto areAlike = [](DataType a, DataType b) { return a == b || !(hasOtherSpelling(a) || hasOtherSpelling(b)); };
  return (none_of(one, hasOtherSpelling) && none_of(other, hasOtherSpelling)) ||
         std::ranges::equal(one, other, areAlike);
}

static std::optional<LabelId> findNameSpelledUnlike(const NamesOfSide &one, const NamesOfSide &other) {
  for (const auto &[name, own] : one.signatures)
    for (const std::shared_ptr<const MessageType> &theirs : other.signatures.lookup(name))
      for (const std::shared_ptr<const MessageType> &signature : own)
        if (!areSpelledAlike(signature->parameters, theirs->parameters))
          return name;
  return std::nullopt;
}

static std::optional<LabelId> findChannelSpelledUnlike(const SimulationSide &left, const SimulationSide &right) {
  const ChannelNames &others = right.lowering.channelsOf(right.name);
  for (const auto &[name, channel] : left.lowering.channelsOf(left.name).all())
    if (const ChannelModel *other = others.find(name);
        other && !areSpelledAlike(typesInLabel(*channel), typesInLabel(*other)))
      return name;
  return std::nullopt;
}

/// A channel or operation with values on the right side, whose name is a plain action on the left one.
static std::optional<LabelId> findChannelWithoutValues(const SimulationSide &left, const SimulationSide &right) {
  std::vector<LabelId> names;
  for (const auto &[name, channel] : right.lowering.channelsOf(right.name).all())
    if (!left.lowering.channelsOf(left.name).find(name) && (!channel->message || !channel->message->scalars.empty()))
      names.push_back(name);
  if (names.empty())
    return std::nullopt;
  Lowered<Alphabet> actions = watchedLabels(left.name, {left.lowering.theModel().labels, {}}, left.lowering);
  auto bare = find_if(names, [&](LabelId name) { return actions && actions->contains(name); });
  return bare == names.end() ? std::nullopt : std::optional(*bare);
}

static LoweringFailure failureOfSpelling(LabelId name, const Model &model) {
  return {Budget::Limit::States, ("those of '" + model.labels->text(name) +
                                  "' are containers, options or unions of different types; give them one type")
                                     .str()};
}

static Lowered<ComparedSteps> comparedSteps(const NamesOfSide &left, const NamesOfSide &right,
                                            const LabelTable &labels) {
  Signatures signatures = left.signatures;
  for (const auto &[name, more] : right.signatures)
    append_range(signatures[name], more);
  ComparedSteps named;
  DenseSet<LabelId> valuesOnLeft = namesWithValues(left, signatures, labels, named.unrelated);
  DenseSet<LabelId> valuesOnRight = namesWithValues(right, signatures, labels, named.unrelated);
  for (LabelId name : make_first_range(signatures))
    if (valuesOnLeft.contains(name) && valuesOnRight.contains(name) &&
        left.actions.contains(name) != right.actions.contains(name))
      return LoweringFailure{Budget::Limit::States, ("only one side has '" + labels.text(name) +
                                                     "' both with and without values; give one of the two another name")
                                                        .str()};
  named.left = set_intersection(left.steps, valuesOnRight);
  named.right = set_intersection(right.steps, valuesOnLeft);
  for (LabelId name : make_first_range(right.signatures))
    if (left.actions.contains(name) && !valuesOnLeft.contains(name) && !right.steps.contains(name))
      named.bare.insert(name);
  return named;
}

Lowered<ComparedSteps> comparedSteps(const SimulationSide &left, const SimulationSide &right) {
  if (std::optional<LabelId> name = findChannelSpelledUnlike(left, right))
    return failureOfSpelling(*name, left.lowering.theModel());
  auto mayHaveArguments = [](const SimulationSide &side) {
    FeatureSet features = featuresOf(side.name, "", side.lowering.theModel());
    return features.contains(Feature::StepArguments) || features.contains(Feature::StepValues);
  };
  std::optional<LabelId> valueless = findChannelWithoutValues(left, right);
  if (!valueless && !mayHaveArguments(left) && !mayHaveArguments(right))
    return ComparedSteps();
  Lowered<NamesOfSide> one = namesOf(left);
  Lowered<NamesOfSide> other = one ? namesOf(right) : one;
  if (!other)
    return other.failure();
  if (valueless && one->actions.contains(*valueless) && !other->signatures.contains(*valueless))
    return LoweringFailure{
        Budget::Limit::States,
        ("'" + left.name + "' has '" + left.lowering.theModel().labels->text(*valueless) + "' without any").str()};
  if (std::optional<LabelId> name = findNameSpelledUnlike(*one, *other))
    return failureOfSpelling(*name, left.lowering.theModel());
  return comparedSteps(*one, *other, *left.lowering.theModel().labels);
}

std::optional<LabelId> ComparedSteps::stepOf(LabelId label, const DenseSet<LabelId> &steps,
                                             const LabelTable &labels) const {
  if (unrelated.contains(label))
    return std::nullopt;
  for (LabelId name : labels.prefixes(label))
    if (steps.contains(name) || unrelated.contains(name))
      return steps.contains(name) ? std::optional(name) : std::nullopt;
  return std::nullopt;
}

Lts ComparedSteps::asSeenFromLeft(const Lts &behavior, const Alphabet &occurring) const {
  const LabelTable &labels = *occurring.table();
  auto bareName = [&](LabelId label, SmallVectorImpl<LabelId> &images) {
    images.push_back(stepOf(label, bare, labels).value_or(label));
  };
  Lts named = bare.empty() ? behavior : mapLabels(behavior, bareName, std::vector(bare.begin(), bare.end()));
  std::vector<LabelId> values;
  copy_if(occurring.labels(), std::back_inserter(values),
          [&](LabelId label) { return stepOf(label, right, labels).has_value(); });
  return values.empty() ? std::move(named) : blocking(named, values);
}

} // namespace tenon
