//===- ComparedSteps.cpp - The steps whose arguments a comparison counts --===//

#include "ComparedSteps.h"

#include "ActionsWithValues.h"
#include "MessageLabels.h"

#include "tenon/Check/Goals/Specification.h"
#include "tenon/Core/Lts/Transform.h"
#include "tenon/Lower/ProgramLowering.h"

#include "llvm/ADT/SetOperations.h"
#include "llvm/ADT/SetVector.h"

using namespace llvm;

namespace tenon {

namespace {
struct ComparedActionNames : ActionsWithValues {
  const ChannelNames *channels;
  SetVector<LabelId> actionsWithoutValues = {}; ///< The labels that are not followed by arguments or a message.

  bool containsLabel(LabelId label) const { return signatures.contains(label) || actionsWithoutValues.contains(label); }
  /// Whether the label is that of a message whose values could not be computed, such as `c.undefined`.
  bool isFailedMessage(LabelId label) const {
    std::optional<ChannelNames::SplitLabel> suffix = channels->splitAtChannel(label);
    return suffix && suffix->isFailedMessage();
  }
  std::vector<LabelId> allLabels() const {
    std::vector<LabelId> labels(actionsWithoutValues.begin(), actionsWithoutValues.end());
    append_range(labels, make_first_range(signatures));
    return labels;
  }
};
} // namespace

static bool hasArguments(const ProgramAction &action) {
  return action.signature && !action.signature->parameters.empty();
}

static bool isVisible(LabelId rule, const ProgramSystem &programs) {
  return rule != LabelTable::Tau && programs.visible(rule) != LabelTable::Tau;
}

/// Returns the actions that a system does without arguments. An action is left out if it only synchronizes with another
/// component's step that has arguments.
static DenseSet<LabelId> actionsWithoutArguments(const ProgramSystem &programs) {
  DenseMap<LabelId, const Program *> ownerOfRule;
  for (const Program &program : programs.components)
    for (const ProgramTransition &transition : program.transitions)
      if (hasArguments(transition.action))
        ownerOfRule[transition.action.label] = &program;
  DenseSet<LabelId> names;
  for (const Program &program : programs.components)
    for (const ProgramTransition &transition : program.transitions)
      if (const ProgramAction &action = transition.action;
          (action.message ? action.message->scalarTypes.empty() : action.kind == ActionKind::Event) &&
          !hasArguments(action) && isVisible(action.label, programs))
        if (const Program *owner = ownerOfRule.lookup(action.label); !owner || owner == &program)
          names.insert(programs.visible(action.label));
  return names;
}

static Lowered<ComparedActionNames> actionNamesOf(const ComparedSystem &side, ActionsWithValues values) {
  const Model &model = side.lowering.theModel();
  Lowered<Alphabet> actions = specificationAlphabet(side.name, {model.labels, {}}, side.lowering);
  if (!actions)
    return std::unexpected(actions.error());
  DenseSet<LabelId> bare;
  if (!values.stepNames.empty()) {
    Lowered<ProgramSystem> programs = lowerSystem(*model.findSystem(side.name), side.lowering, {.keepsChoices = true});
    if (!programs)
      return std::unexpected(programs.error());
    bare = actionsWithoutArguments(*programs);
  }
  ComparedActionNames names{std::move(values), &side.lowering.channelsOf(side.name)};
  for (LabelId action : actions->labels())
    if (action != LabelTable::Tau && (!names.stepNames.contains(action) || bare.contains(action)))
      names.actionsWithoutValues.insert(action);
  return names;
}

//===----------------------------------------------------------------------===//
// Whether the sides spell their values alike
//===----------------------------------------------------------------------===//

static bool isWholeNumber(DataType type) {
  return type.is(DataType::Kind::Int) || type.is(DataType::Kind::Range) || type.is(DataType::Kind::Bits);
}

/// Whether values of the two types can be compared by their labels: equal labels mean equal values, and a specification
/// on the right knows each enumeration member of the left. False for reals, since `1.5` looks like the two values 1
/// and 5.
static bool haveCompatibleLabels(DataType left, DataType right, ComparisonKind kind) {
  if (left.isEnum() && right.isEnum())
    return kind != ComparisonKind::Specification ||
           all_of(left.memberNames(), [&](const std::string &member) { return right.findMember(member).has_value(); });
  return (isWholeNumber(left) && isWholeNumber(right)) ||
         (left == right && none_of(left.scalarTypes(), [](DataType type) { return type.is(DataType::Kind::Real); }));
}

/// Returns the first name whose signatures in the two systems do not satisfy `areAlike`.
static std::optional<LabelId>
findSignatureMismatch(const ActionsWithValues &left, const ActionsWithValues &right,
                      function_ref<bool(const LabelSignature &, const LabelSignature &)> areAlike) {
  for (const auto &[name, own] : left.signatures)
    for (const LabelSignature &theirs : right.signatures.lookup(name))
      if (!all_of(own, [&](const LabelSignature &signature) { return areAlike(signature, theirs); }))
        return name;
  return std::nullopt;
}

/// Whether two signatures have the same container types. The label of a set, for example, has one flag for each value
/// of its element type. So if the types differ, even a difference between two labels proves nothing.
static bool haveSameContainers(const LabelSignature &one, const LabelSignature &other) {
  auto areSame = [](DataType a, DataType b) { return a == b || !(hasFlattenedLabel(a) || hasFlattenedLabel(b)); };
  return (none_of(one, hasFlattenedLabel) && none_of(other, hasFlattenedLabel)) ||
         std::ranges::equal(one, other, areSame);
}

static std::vector<DataType> scalarsIn(const LabelSignature &signature) {
  std::vector<DataType> scalars;
  for (DataType type : signature)
    append_range(scalars, type.scalarTypes());
  return scalars;
}

static bool isTruthValue(const PathPart &part) {
  return part.text() == "true" || part.text() == "false";
}

/// Whether the parts of a label after its name denote exactly one value of the signature, as `1.true` does for (int,
/// bool).
static bool denoteValueOfSignature(LabelPath parts, const LabelSignature &signature) {
  return std::ranges::equal(parts, scalarsIn(signature), [](const PathPart &part, DataType type) {
    return type.isEnum()                 ? type.findMember(part.text()).has_value()
           : type == DataType::boolean() ? isTruthValue(part)
                                         : isWholeNumber(type) && part.isNumber();
  });
}

/// Whether the label parts after a name look like values. A word counts only where the signature has an enumeration,
/// and must be a member of it unless `takesAnyWord`.
static bool resembleValues(LabelPath parts, const LabelSignature &signature, bool takesAnyWord) {
  std::vector<DataType> scalars = scalarsIn(signature);
  for (auto [i, part] : enumerate(parts))
    if (!part.isNumber() && !isTruthValue(part) &&
        (i >= scalars.size() || !scalars[i].isEnum() || !(takesAnyWord || scalars[i].findMember(part.text()))))
      return false;
  return true;
}

/// Describes a label of `side` that `other` lacks, and that looks like a value of one of `other`'s names but is none,
/// such as `pay.1.2` if `pay` has one argument there. A name that has values of its own never counts as a value.
/// Returns an empty string if there is no such label.
static std::string describeMismatchedValueLabel(const ComparedActionNames &side, const ComparedActionNames &other,
                                                const LabelTable &labels) {
  for (LabelId label : side.allLabels()) {
    bool isPlain = !side.signatures.contains(label);
    if (other.containsLabel(label) || (isPlain && other.isFailedMessage(label)))
      continue;
    for (LabelId name : labels.prefixes(label))
      for (const LabelSignature &signature : other.signatures.lookup(name))
        if (LabelPath parts = labels.after(name, label);
            resembleValues(parts, signature, /*takesAnyWord=*/isPlain && !side.signatures.contains(name)) &&
            !(isPlain && denoteValueOfSignature(parts, signature)))
          return "'" + sourceName(labels.path(label)) + "' is no value of the other side's '" +
                 sourceName(labels.path(name)) + "'; write the same types, or give one of the two another name";
  }
  return {};
}

static std::string whyValuesMayBeMissed(const ComparedActionNames &left, const ComparedActionNames &right,
                                        ComparisonKind kind, const LabelTable &labels) {
  auto areAlike = [&](const LabelSignature &one, const LabelSignature &other) {
    return std::ranges::equal(one, other, [&](DataType a, DataType b) { return haveCompatibleLabels(a, b, kind); });
  };
  if (std::optional<LabelId> name = findSignatureMismatch(left, right, areAlike))
    return "those of '" + sourceName(labels.path(*name)) +
           "' differ in number or type, or are real numbers; give both sides the same types, without `real`";
  std::string why = describeMismatchedValueLabel(left, right, labels);
  return why.empty() ? describeMismatchedValueLabel(right, left, labels) : why;
}

//===----------------------------------------------------------------------===//
// The steps whose labels change
//===----------------------------------------------------------------------===//

/// Returns the names that are followed by values in the labels of `side`. Labels that continue a step's name with
/// something else, such as `pay.done`, are added to `nonValueLabels`.
static DenseSet<LabelId> namesWithValues(const ComparedActionNames &side, const ComparedActionNames &other,
                                         const LabelTable &labels, DenseSet<LabelId> &nonValueLabels) {
  DenseSet<LabelId> names;
  for (LabelId name : make_first_range(side.signatures))
    names.insert(name);
  for (LabelId label : side.allLabels())
    for (LabelId name : labels.prefixes(label)) {
      if (!side.stepNames.contains(name) && !other.stepNames.contains(name))
        continue;
      LabelPath parts = labels.after(name, label);
      auto isSpelled = std::bind_front(denoteValueOfSignature, parts);
      if (all_of(parts, std::mem_fn(&PathPart::isNumber)) || any_of(side.signatures.lookup(name), isSpelled) ||
          any_of(other.signatures.lookup(name), isSpelled))
        names.insert(name);
      else
        nonValueLabels.insert(label);
    }
  return names;
}

static LoweringFailure refusalToCompare(const Twine &reason) {
  return {Budget::Limit::States, reason.str()};
}

static Lowered<ComparedSteps> comparedSteps(const ComparedActionNames &left, const ComparedActionNames &right,
                                            ComparisonKind kind, const LabelTable &labels) {
  ComparedSteps named;
  DenseSet<LabelId> valuesOnLeft = namesWithValues(left, right, labels, named.nonValueLabels);
  DenseSet<LabelId> valuesOnRight = namesWithValues(right, left, labels, named.nonValueLabels);
  for (const ComparedActionNames *side : {&left, &right})
    for (LabelId name : make_first_range(side->signatures))
      if (side->stepNames.contains(name) && valuesOnLeft.contains(name) && valuesOnRight.contains(name) &&
          left.actionsWithoutValues.contains(name) != right.actionsWithoutValues.contains(name))
        return std::unexpected(refusalToCompare("only one side has '" + labels.text(name) +
                                                "' both with and without values; give one of the two another name"));
  named.stepsToExtendLeft = set_intersection(left.stepsWithoutValueLabels, valuesOnRight);
  named.stepsToExtendRight = set_intersection(right.stepsWithoutValueLabels, valuesOnLeft);
  auto meetingBareNames = [](const ComparedActionNames &side, const ComparedActionNames &other,
                             const DenseSet<LabelId> &withValues) {
    DenseSet<LabelId> steps;
    for (LabelId name : side.stepNames)
      if (!side.stepsWithoutValueLabels.contains(name) && other.actionsWithoutValues.contains(name) &&
          !withValues.contains(name))
        steps.insert(name);
    return steps;
  };
  named.stepsToStripRight = meetingBareNames(right, left, valuesOnLeft);
  if (kind != ComparisonKind::Specification) // In a specification, a name without values matches all values anyway.
    named.stepsToStripLeft = meetingBareNames(left, right, valuesOnRight);
  named.whyInexact = whyValuesMayBeMissed(left, right, kind, labels);
  return named;
}

Lowered<ComparedSteps> comparedSteps(const ComparedSystem &left, const ComparedSystem &right, ComparisonKind kind) {
  const LabelTable &labels = *left.lowering.theModel().labels;
  ActionsWithValues onLeft = actionsWithValuesOf(left.name, left.lowering),
                    onRight = actionsWithValuesOf(right.name, right.lowering);
  if (onLeft.signatures.empty() && onRight.signatures.empty())
    return ComparedSteps();
  if (std::optional<LabelId> name = findSignatureMismatch(onLeft, onRight, haveSameContainers))
    return std::unexpected(
        refusalToCompare("those of '" + labels.text(*name) +
                         "' are containers, options or unions of different types; give them one type"));
  Lowered<ComparedActionNames> one = actionNamesOf(left, std::move(onLeft));
  Lowered<ComparedActionNames> other = one ? actionNamesOf(right, std::move(onRight)) : one;
  if (!other)
    return std::unexpected(other.error());
  for (LabelId name : make_first_range(other->signatures))
    if (!other->stepNames.contains(name) && one->actionsWithoutValues.contains(name))
      return std::unexpected(refusalToCompare("'" + left.name + "' has '" + labels.text(name) + "' without any"));
  return comparedSteps(*one, *other, kind, labels);
}

std::optional<LabelId> ComparedSteps::stepNameOfLabel(LabelId label, const DenseSet<LabelId> &steps,
                                                      const LabelTable &labels) const {
  if (nonValueLabels.contains(label))
    return std::nullopt;
  for (LabelId name : labels.prefixes(label))
    if (steps.contains(name) || nonValueLabels.contains(name))
      return steps.contains(name) ? std::optional(name) : std::nullopt;
  return std::nullopt;
}

Lts ComparedSteps::withoutArguments(Lts behavior, const DenseSet<LabelId> &steps) const {
  if (steps.empty())
    return behavior;
  const LabelTable &labels = *behavior.alphabet().table();
  auto bareName = [&](LabelId label, SmallVectorImpl<LabelId> &images) {
    images.push_back(stepNameOfLabel(label, steps, labels).value_or(label));
  };
  return mapLabels(behavior, bareName, std::vector(steps.begin(), steps.end()));
}

Lts ComparedSteps::withValuesInAlphabet(Lts behavior, const Alphabet &occurring) const {
  std::vector<LabelId> values;
  copy_if(occurring.labels(), std::back_inserter(values),
          [&](LabelId label) { return stepNameOfLabel(label, stepsToExtendRight, *occurring.table()).has_value(); });
  return values.empty() ? std::move(behavior) : withBlockedLabels(behavior, values);
}

} // namespace tenon
