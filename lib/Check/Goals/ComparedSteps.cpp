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

using namespace llvm;

namespace tenon {

namespace {
struct NamesWithValues {
  DenseSet<LabelId> steps;                                      ///< The stepsWithArguments().
  DenseSet<LabelId> all;                                        ///< These, and all names behind which a label goes on.
  DenseSet<LabelId> bare;                                       ///< The actions that are none of those.
  MapVector<LabelId, std::vector<std::vector<DataType>>> types; ///< The different lists of arguments for each name.
};
} // namespace

static Lowered<NamesWithValues> namesWithValuesOf(const SimulationSide &side) {
  const Model &model = side.lowering.theModel();
  NamesWithValues names;
  if (const SystemModel *data = model.findSystem(side.name)) {
    Lowered<ProgramSystem> programs = lowerSystem(*data, side.lowering, {.keepsChoices = true});
    if (!programs)
      return programs.failure();
    names.all = names.steps = stepsWithArguments(*programs);
    for (const Program &program : programs->components) {
      for (LabelId rule : program.channels)
        names.all.insert(programs->visible(rule));
      for (const ProgramTransition &transition : program.transitions)
        if (const ProgramAction &action = transition.action; action.signature && !action.signature->parameters.empty())
          if (auto &known = names.types[programs->visible(action.label)];
              !is_contained(known, action.signature->parameters))
            known.push_back(action.signature->parameters);
    }
  }
  Lowered<Alphabet> actions = watchedLabels(side.name, {model.labels, {}}, side.lowering);
  if (!actions)
    return actions.failure();
  for (LabelId action : actions->labels())
    set_union(names.all, model.labels->prefixes(action));
  for (LabelId action : actions->labels())
    if (!names.all.contains(action))
      names.bare.insert(action);
  return names;
}

/// Whether two lists of arguments have equal labels just if they have equal values. The label of a set, for example,
/// has a flag for each value of its own type.
static bool areSpelledAlike(ArrayRef<DataType> one, ArrayRef<DataType> other) {
  auto areAlike = [](DataType a, DataType b) { return a == b || !(hasOtherSpelling(a) || hasOtherSpelling(b)); };
  return (none_of(one, hasOtherSpelling) && none_of(other, hasOtherSpelling)) ||
         std::ranges::equal(one, other, areAlike);
}

static std::optional<LabelId> findNameSpelledUnlike(const NamesWithValues &one, const NamesWithValues &other) {
  for (const auto &[name, own] : one.types)
    for (const std::vector<DataType> &types : other.types.lookup(name))
      if (name != LabelTable::Tau && !all_of(own, std::bind_front(areSpelledAlike, types)))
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

static LoweringFailure failureOfSpelling(LabelId name, const Model &model) {
  return {Budget::Limit::States, ("those of '" + model.labels->text(name) +
                                  "' are containers, options or unions of different types; give them one type")
                                     .str()};
}

Lowered<ComparedSteps> comparedSteps(const SimulationSide &left, const SimulationSide &right) {
  if (std::optional<LabelId> name = findChannelSpelledUnlike(left, right))
    return failureOfSpelling(*name, left.lowering.theModel());
  auto hasArguments = [](const SimulationSide &side) {
    FeatureSet features = featuresOf(side.name, "", side.lowering.theModel());
    return features.contains(Feature::StepArguments) || features.contains(Feature::StepValues);
  };
  if (!hasArguments(left) && !hasArguments(right))
    return ComparedSteps();
  Lowered<NamesWithValues> one = namesWithValuesOf(left);
  Lowered<NamesWithValues> other = one ? namesWithValuesOf(right) : one;
  if (!other)
    return other.failure();
  if (std::optional<LabelId> name = findNameSpelledUnlike(*one, *other))
    return failureOfSpelling(*name, left.lowering.theModel());
  ComparedSteps named{set_intersection(one->steps, other->all), set_intersection(other->steps, one->all)};
  for (LabelId name : make_first_range(other->types))
    if (one->bare.contains(name) && !other->steps.contains(name))
      named.bare.insert(name);
  return named;
}

Lts withoutValuesOf(const DenseSet<LabelId> &steps, const Lts &behavior) {
  auto bareName = [&](LabelId label, SmallVectorImpl<LabelId> &images) {
    auto names = behavior.alphabet().table()->prefixes(label);
    auto step = find_if(names, [&](LabelId name) { return steps.contains(name); });
    images.push_back(step == names.end() ? label : *step);
  };
  return mapLabels(behavior, bareName, std::vector(steps.begin(), steps.end()));
}

Lts watchingValuesOf(const DenseSet<LabelId> &steps, const Lts &specification, const Alphabet &occurring) {
  std::vector<LabelId> values;
  copy_if(occurring.labels(), std::back_inserter(values), [&](LabelId label) {
    return any_of(occurring.table()->prefixes(label), [&](LabelId name) { return steps.contains(name); });
  });
  return values.empty() ? specification : blocking(specification, values);
}

} // namespace tenon
