//===- RaceChecks.cpp - Freedom from data races ---------------------------===//
//
// Race freedom is checked as the safety of an instrumented system (Lower/Memory/RaceSystem.h).
//
//===----------------------------------------------------------------------===//

#include "tenon/Check/Goals/Checker.h"

#include "tenon/Check/Runs/RaceRuns.h"

using namespace llvm;

namespace tenon {

/// Returns the answer for a system whose code rules out a race without a search.
static Answer holdsWithoutSearch(std::string reason) {
  Answer result;
  result.kind = CheckKind::Race;
  result.verdict = Verdict::Holds;
  result.reason = std::move(reason);
  return result;
}

void Checker::checkRaces(const Question &question, std::optional<DefinitionRef> definition) {
  const SystemModel *data = lowering.theModel().findSystem(question.system);
  if (!data)
    return addResult(question, holdsWithoutSearch("it has no shared variables"));
  if (const Engine *engine = question.method.engine; engine && engine->input == Engine::Input::Source)
    return fallBackToAuto(question, definition,
                          engine->refusalMessage(createStringError("a race is about the whole system")));
  Lowered<ProgramSystem> lowered = lowerWithAccesses(*data, lowering);
  if (!lowered)
    return addLoweringLimitResult(question, lowered.error());
  auto programs = std::make_shared<const ProgramSystem>(std::move(*lowered));
  RaceSystem probed = instrumentForRaces(*programs);
  if (!probed.hasConflictingAccesses && !options.certify)
    return addResult(question, holdsWithoutSearch("no two accesses conflict"));
  Task task = taskFor(question, SafetyAim());
  task.programs = &probed.programs;
  setViolationCallback(task);
  task.engines = options.engines.get();
  Answer result = makeSafetyAnswer(task, decide(task), /*isDeadlock=*/false);
  result.kind = CheckKind::Race;
  result.property.clear();
  result.evidence = {}; // Drop the invariant, which would mention the variables of the instrumentation.
  if (result.counterexample)
    result.counterexample = runToRace(*result.counterexample, std::move(probed), programs, lowering);
  addResult(question, std::move(result));
}

} // namespace tenon
