//===- LabelledRuns.cpp - Converting runs of programs to labels -----------===//
//
// A user who writes `put[1]` in a process expects `put.1` in a trace, and an animation of that system needs such
// labels. The verdict is known before this conversion runs, and its work is bounded.
//
//===----------------------------------------------------------------------===//

#include "tenon/Check/Goals/Checker.h"

#include "tenon/Core/CompiledSteps/StepPlan.h"
#include "tenon/Lower/Memory/SharedLists.h"
#include "tenon/Lower/ProgramLowering.h"
#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon {

static bool prefersValueLabelsInRuns(const Question &question, const SystemModel &data, Lowering &lowering) {
  const Model &model = lowering.theModel();
  const Engine *named = question.method.engine;
  if (model.findObserver(question.property) || !whyNotExplicit(data).empty())
    return false;
  if (named && !named->alsoReadsPrograms())
    return named->input == Engine::Input::Network && !named->needsComponentLts();
  if (question.method.isExplicitAuto && question.goalKind != Goal::Kind::DeadlockFree && data.leaves.size() > 1)
    return true;
  LtsRef watcher;
  if (std::optional<DefinitionRef> property = model.findDefinition(question.property))
    watcher = lowering.lts(*property).value_or(nullptr);
  return !data.hasProvidersOrBuffers && namesValues(data, lowering, watcher.get());
}

Answer Checker::makeAnswerForPrograms(const Task &task, const Finding &finding,
                                      std::optional<DefinitionRef> definition) {
  const Question &question = *task.question;
  const SystemModel &data = *lowering.theModel().findSystem(question.system);
  bool isDeadlock = task.safetyAim().wantDeadlock;
  uint64_t few = options.engines->schedule().smallSystemStates;
  // With the direct method, convert to labels even if the components are large in isolation, provided that the whole
  // system is small. Limit the work, since a component may have a label for each value of a container.
  auto isSmall = [&] {
    if (hasLongLists(task.programs->variables) && isBetterSearchedWhole(data.name, lowering, few))
      return false;
    return lowering.hasSmallParts(data, few) ||
           (question.method.engine == &options.engines->direct() && data.hasProvidersOrBuffers &&
            lowering.graph(data, {.maxStates = few}) && lowering.hasQuickParts(data, tuning::MaxWorkForLabelledRun));
  };
  Lowered<Network> network = notLowered();
  if (finding.verdict() == Verdict::Violated && !finding.searchedSystem.network &&
      prefersValueLabelsInRuns(question, data, lowering) && isSmall())
    network = networkWithProperty(question, definition);
  if (network) {
    Task again = taskFor(question, SafetyAim{!isDeadlock, isDeadlock}, &*network);
    again.maxStates = few;
    Finding labelled = decide(again, question.method.engine ? question.method.engine : &options.engines->direct());
    labelled.cost.work += finding.cost.work;
    if (labelled.verdict() == Verdict::Violated)
      return makeSafetyAnswer(again, labelled, isDeadlock);
  }
  return makeSafetyAnswer(task, finding, isDeadlock);
}

} // namespace tenon
