//===- SmallInstance.cpp - A large system with smaller constants ----------===//

#include "SmallInstance.h"

#include "ModelGraph.h"

#include "tenon/Lower/ProgramLowering.h"
#include "tenon/Lower/Ranges/UnboundedData.h"
#include "tenon/Repair/Selection/RepairSearch.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

static bool isFullyExplorable(LoadedModel &model, StringRef system) {
  std::unique_ptr<StateSpace> space = stateSpaceOf(system, model.lowering(), {});
  return space && exploreAllStates(*space, FullExplorationWork / 2);
}

/// Returns the constants and composite parameters of a system with their values, largest first. A value that is not a
/// literal counts as 0. If `system` is empty, returns those of the whole file.
static std::vector<std::pair<std::string, int>> sizeConstantsOf(LoadedModel &model, StringRef system,
                                                                const SemaOptions &sema) {
  std::vector<std::pair<std::string, int>> sizes;
  auto add = [&](StringRef name, const ast::Expr *written) {
    const auto *number = dyn_cast_or_null<ast::IntegerExpr>(written);
    int value = number ? number->value : 0;
    if (auto given = sema.overrides.find(name.str()); given != sema.overrides.end())
      to_integer(given->second, value);
    sizes.emplace_back(name, value);
  };
  StringSet<> parts = DefinitionGraph(model).dependenciesOf(system);
  for (const ast::Definition *definition : model.definitions()) {
    if (!system.empty() && !parts.contains(definition->name.name))
      continue;
    if (const auto *constant = dyn_cast<ast::ConstDefinition>(definition))
      add(definition->name.name, constant->value);
    else if (const auto *composite = dyn_cast<ast::CompositeDefinition>(definition))
      for (const ast::Parameter &parameter : composite->parameters)
        add(parameter.name.name, parameter.defaultValue);
  }
  std::ranges::stable_sort(sizes, std::greater(), &std::pair<std::string, int>::second);
  return sizes;
}

static void overrideConstant(SmallInstance &instance, const std::string &name, int value) {
  instance.settings.sema.overrides[name] = std::to_string(value);
  instance.overridesText +=
      join_items("", instance.overridesText.empty() ? "" : ", ", name, " = ", std::to_string(value));
}

/// Returns instances with smaller constants, starting with the smallest change.
static std::vector<SmallInstance> smallerInstances(LoadedModel &model, StringRef system,
                                                   const RepairSettings &settings) {
  std::vector<SmallInstance> instances;
  // Try 3 first: it is the smallest size at which a ring node has two distinct neighbors, and a counter has a middle
  // value.
  for (int small : {3, 2}) {
    SmallInstance together{settings, ""};
    size_t count = 0;
    for (const auto &[name, value] : sizeConstantsOf(model, system, settings.sema)) {
      if (value <= small)
        break;
      if (++count <= tuning::MaxSinglyShrunkConstants)
        overrideConstant(instances.emplace_back(SmallInstance{settings, ""}), name, small);
      overrideConstant(together, name, small);
    }
    if (count > 1)
      instances.push_back(std::move(together));
  }
  return instances;
}

std::optional<SmallInstance> findSmallInstance(LoadedModel &model, StringRef file, const RepairQuestion &question,
                                               const RepairSettings &settings, const Budget &budget) {
  const SystemModel *data = model.theModel().findSystem(question.system);
  std::vector<SmallInstance> instances = smallerInstances(model, question.system, settings);
  if (instances.empty() || (data && !whyUnbounded(*data, model.lowering()).empty()) ||
      isFullyExplorable(model, question.system))
    return std::nullopt;
  // If the smallest instance is too large, so are the others.
  if (LoadedModel least(model.text(), file, instances.back().settings.sema, budget);
      least.isLoaded() && !isFullyExplorable(least, question.system))
    return std::nullopt;
  for (SmallInstance &instance : instances) {
    LoadedModel small(model.text(), file, instance.settings.sema, budget);
    if (budget.exceeded() != Budget::Limit::None || !small.isLoaded() || !isFullyExplorable(small, question.system))
      continue;
    if (std::optional<Answer> answer = answerOf(question, small.lowering(), instance.settings);
        answer && answer->verdict == Verdict::Violated)
      return std::move(instance);
  }
  return std::nullopt;
}

std::vector<SmallInstance> nextLargerInstances(LoadedModel &model, StringRef system, const RepairSettings &settings) {
  std::vector<SmallInstance> instances;
  for (const auto &[name, value] : sizeConstantsOf(model, system, settings.sema))
    if (value > 0 && value < INT_MAX)
      overrideConstant(instances.emplace_back(SmallInstance{settings, ""}), name, value + 1);
  return instances;
}

std::optional<SmallInstance> withSmallConstants(LoadedModel &model, const RepairSettings &settings) {
  SmallInstance instance{settings, ""};
  for (const auto &[name, value] : sizeConstantsOf(model, "", settings.sema))
    if (value > 4)
      overrideConstant(instance, name, 4 - value % 2);
  return instance.overridesText.empty() ? std::nullopt : std::optional(std::move(instance));
}

} // namespace tenon
