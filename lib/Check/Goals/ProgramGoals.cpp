//===- ProgramGoals.cpp - Questions about systems with data ---------------===//

#include "tenon/Check/Goals/ProgramGoals.h"

#include "tenon/Core/CompiledSteps/CompiledSteps.h"
#include "tenon/Lower/ProgramLowering.h"
#include "tenon/Lower/Ranges/InferredRanges.h"

using namespace llvm;

namespace tenon {

bool isProtocol(const Model &model, StringRef system) {
  const SystemModel *data = model.findSystem(system);
  return data && (data->hasProvidersOrBuffers || any_of(data->leaves, [](const SystemLeaf &leaf) {
                    return leaf.component && leaf.component->extended.isValid();
                  }));
}

namespace {
struct OutgrownParts {
  StringMap<bool> bySystem;
};
} // namespace

/// Whether searching the whole system is cheaper than building the LTS of each component, which in isolation must accept every
/// input value. Tries both alternately with growing limits, until one finishes.
static bool partsOutgrowWhole(const SystemModel &data, Lowering &lowering) {
  constexpr uint64_t FirstTransitions = 100'000, Growth = 4, SpeedOfSearch = 8;
  bool areSmall = data.leaves.size() < 2 || lowering.hasSmallParts(data, FirstTransitions);
  if (!lowering.whyIndivisible(data.name).empty())
    return true;
  if (areSmall)
    return false;
  Lowered<ProgramSystem> system = lowerSystem(data, lowering, {.keepsChoices = true});
  if (!system)
    return false;
  CompiledSteps steps(*system, planWithExpansion(*system, StepPasses::all(), lowering.theBudget()),
                      /*stopsAtViolation=*/false);
  StateSearch whole(steps, {.wantError = false, .wantDeadlock = false}, lowering.theBudget());
  for (uint64_t most = FirstTransitions; whole.advance(SpeedOfSearch * most) == StateSearch::Status::Paused;)
    if (lowering.hasSmallParts(data, most *= Growth))
      return false;
  return true;
}

bool hasOversizedComponent(StringRef system, Lowering &lowering) {
  return lowering.memo<OutgrownParts>().bySystem.lookup(system);
}

static bool getsNetwork(const Engine &engine, const SystemModel &data, Lowering &lowering) {
  if (engine.input != Engine::Input::Network || !whyNotFiniteParts(data, lowering).empty())
    return false;
  if (!engine.needsComponentLts())
    return lowering.hasQuickParts(data, MaxComponentLtsWork);
  auto [known, isNew] = lowering.memo<OutgrownParts>().bySystem.try_emplace(data.name);
  if (isNew)
    known->second = partsOutgrowWhole(data, lowering);
  return !known->second;
}

bool shouldUsePrograms(const Question &question, Lowering &lowering) {
  const Model &model = lowering.theModel();
  const SystemModel *data = model.findSystem(question.system);
  if (!data || model.findObserver(question.property))
    return data != nullptr;
  if (const Engine *engine = question.method.engine;
      engine && engine->input != Engine::Input::Source && !engine->alsoReadsPrograms())
    if (bool wantsPrograms = engine->input == Engine::Input::Programs;
        wantsPrograms || getsNetwork(*engine, *data, lowering))
      return wantsPrograms;
  // Use a network if the property names a value that a buffer or operation lacks. The command `verify` allows such a property,
  // but addMonitor() would reject it.
  std::optional<DefinitionRef> property = model.findDefinition(question.property);
  if (!property || !question.method.isExplicitAuto || !data->hasProvidersOrBuffers || !whyNotExplicit(*data).empty())
    return true;
  LtsRef watcher = lowering.lts(*property).value_or(nullptr);
  return !watcher || !namesMissingValue(*watcher, *data, model);
}

Lowered<ProgramSystem> lowerPrograms(const Question &question, Lowering &lowering, bool isHasty) {
  const SystemModel &data = *lowering.theModel().findSystem(question.system);
  Lowered<ProgramSystem> system =
      lowerSystem(data, lowering, {.keepsChoices = true, .isClosed = true, .isHasty = isHasty});
  if (!system)
    return system;
  system->reading = question.meaning.reading;
  if (question.aim && question.aim != Goal::Kind::DeadlockFree)
    system->cuts = CutSteps::Vanish;
  if (!question.property.empty())
    if (Lowered<void> watched = addMonitor(*system, data, question.property, question.observer(), lowering); !watched)
      return std::unexpected(watched.error());
  return system;
}

const SourceMgr *sourcesOf(const Task &task) {
  return task.lowering && !task.runsBesideOthers() ? &task.lowering->theDiagnostics().sourceManager() : nullptr;
}

} // namespace tenon
