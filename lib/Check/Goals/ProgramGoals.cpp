//===- ProgramGoals.cpp - Questions about systems with data ---------------===//

#include "tenon/Check/Goals/ProgramGoals.h"

#include "tenon/Core/CompiledSteps/CompiledSteps.h"
#include "tenon/Lower/ProgramLowering.h"
#include "tenon/Lower/Ranges/InferredRanges.h"
#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon {

bool usesProtocolFeatures(const Model &model, StringRef system) {
  const SystemModel *data = model.findSystem(system);
  return data && (data->hasProvidersOrBuffers || any_of(data->leaves, [](const SystemLeaf &leaf) {
                    return leaf.component && leaf.component->extended.isValid();
                  }));
}

namespace {
struct OversizedComponentCache {
  StringMap<bool> bySystem;
};
} // namespace

/// Whether searching the whole system is cheaper than building the LTS of each component, which in isolation must
/// accept every input value. Tries both alternately with growing limits, until one finishes.
static bool areComponentsLargerThanSystem(const SystemModel &data, Lowering &lowering) {
  bool areSmall = data.leaves.size() < 2 || lowering.hasSmallParts(data, tuning::FirstComponentSizeLimit);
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
  for (uint64_t most = tuning::FirstComponentSizeLimit;
       whole.advance(tuning::SearchToLoweringSpeedRatio * most) == StateSearch::Status::Paused;)
    if (lowering.hasSmallParts(data, most *= tuning::ComponentSizeLimitGrowth))
      return false;
  return true;
}

bool hasOversizedComponent(StringRef system, Lowering &lowering) {
  return lowering.memo<OversizedComponentCache>().bySystem.lookup(system);
}

static bool shouldGiveNetworkTo(const Engine &engine, const SystemModel &data, Lowering &lowering) {
  if (engine.input != Engine::Input::Network || !whyPartsAreNotFinite(data, lowering).empty())
    return false;
  if (!engine.needsComponentLts())
    return lowering.hasQuickParts(data, MaxComponentLtsWork);
  auto [known, isNew] = lowering.memo<OversizedComponentCache>().bySystem.try_emplace(data.name);
  if (isNew)
    known->second = areComponentsLargerThanSystem(data, lowering);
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
        wantsPrograms || shouldGiveNetworkTo(*engine, *data, lowering))
      return wantsPrograms;
  // Use a network if the property names a value that a buffer or operation lacks. The command `verify` allows such a
  // property, but addMonitor() would reject it.
  std::optional<DefinitionRef> property = model.findDefinition(question.property);
  if (!property || !question.method.isExplicitAuto || !data->hasProvidersOrBuffers || !whyNotExplicit(*data).empty())
    return true;
  LtsRef watcher = lowering.lts(*property).value_or(nullptr);
  return !watcher || !namesMissingValue(*watcher, *data, model);
}

Lowered<ProgramSystem> lowerPrograms(const Question &question, Lowering &lowering, bool defersInitialStates) {
  const SystemModel &data = *lowering.theModel().findSystem(question.system);
  Lowered<ProgramSystem> system =
      lowerSystem(data, lowering, {.keepsChoices = true, .isClosed = true, .isHasty = defersInitialStates});
  if (!system)
    return system;
  system->reading = question.semantics.constraintSemantics;
  if (question.goalKind && question.goalKind != Goal::Kind::DeadlockFree)
    system->cuts = CutSteps::Vanish;
  if (!question.property.empty())
    if (Lowered<void> watched = addMonitor(*system, data, question.property, question.observer(), lowering); !watched)
      return std::unexpected(watched.error());
  return system;
}

const SourceMgr *sourceManagerOf(const Task &task) {
  return task.lowering && !task.isSecondaryEngine() ? &task.lowering->theDiagnostics().sourceManager() : nullptr;
}

} // namespace tenon
