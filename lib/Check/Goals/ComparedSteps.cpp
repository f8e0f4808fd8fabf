//===- ComparedSteps.cpp - The steps whose arguments a comparison counts --===//

#include "ComparedSteps.h"

#include "tenon/Check/Goals/Specification.h"
#include "tenon/Lower/ModelFeatures.h"
#include "tenon/Lower/ProgramLowering.h"
#include "tenon/Lower/StepArguments.h"

#include "llvm/ADT/SetOperations.h"

using namespace llvm;

namespace tenon {

namespace {
struct NamesWithValues {
  DenseSet<LabelId> steps; ///< The stepsWithArguments().
  DenseSet<LabelId> all;   ///< These, and all names behind which a label goes on.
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
    for (const Program &program : programs->components)
      for (LabelId rule : program.channels)
        names.all.insert(programs->visible(rule));
  }
  Lowered<Alphabet> actions = watchedLabels(side.name, {model.labels, {}}, side.lowering);
  if (!actions)
    return actions.failure();
  for (LabelId action : actions->labels())
    set_union(names.all, model.labels->prefixes(action));
  return names;
}

Lowered<ComparedSteps> comparedSteps(const SimulationSide &left, const SimulationSide &right) {
  auto hasArguments = [](const SimulationSide &side) {
    return featuresOf(side.name, "", side.lowering.theModel()).contains(Feature::StepArguments);
  };
  if (!hasArguments(left) && !hasArguments(right))
    return ComparedSteps();
  Lowered<NamesWithValues> one = namesWithValuesOf(left);
  Lowered<NamesWithValues> other = one ? namesWithValuesOf(right) : one;
  if (!other)
    return other.failure();
  return ComparedSteps{set_intersection(one->steps, other->all), set_intersection(other->steps, one->all)};
}

Lts watchingValuesOf(const DenseSet<LabelId> &steps, const Lts &specification, const Alphabet &occurring) {
  std::vector<LabelId> values;
  copy_if(occurring.labels(), std::back_inserter(values), [&](LabelId label) {
    return any_of(occurring.table()->prefixes(label), [&](LabelId name) { return steps.contains(name); });
  });
  return values.empty() ? specification : blocking(specification, values);
}

} // namespace tenon
