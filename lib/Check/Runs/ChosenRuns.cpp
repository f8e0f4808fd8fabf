//===- ChosenRuns.cpp - Runs of programs with choices ---------------------===//

#include "Recorder.h"

#include "tenon/Core/Program/ChosenMoves.h"
#include "tenon/Core/Program/Expansion.h"

using namespace llvm;

namespace tenon {

Run runOfCopies(const ProgramSystem &system, const ProgramRun &run) {
  constexpr double FewCopies = 8192;
  // Who waits for whom in a deadlock is told by the steps that are not taken.
  if (!run.replay.isViolation && sizeOfExpansion(system).copies <= FewCopies)
    if (ProgramSystem copies = system; !expandBinders(copies, Budget(), {.binders = false}))
      return runOf(copies, sameRunIn(copies, system, run));
  ProgramSystem excerpt = withCopiesFor(system, system, run.moves);
  Run told = runOf(excerpt, sameRunIn(excerpt, system, run));
  told.excerpted = std::make_shared<const ProgramSystem>(system);
  return told;
}

Run unwatchedRunOfCopies(const Run &run, std::shared_ptr<const ProgramSystem> system) {
  auto moves = to_vector<0>(map_range(run.trace, std::mem_fn(&Run::Step::inPrograms)));
  Run told = unwatchedRun(run, std::make_shared<const ProgramSystem>(withCopiesFor(*system, *run.programs, moves)));
  told.excerpted = std::move(system);
  return told;
}

std::optional<Run> withAllCopies(Run run, const Budget &budget) {
  if (!run.excerpted)
    return run;
  auto copies = std::make_shared<ProgramSystem>(*std::exchange(run.excerpted, nullptr));
  if (expandBinders(*copies, budget, {.binders = false}))
    return std::nullopt;
  for (Run::Step &step : run.trace)
    step.inPrograms = *sameMoveIn(*copies, *run.programs, step.inPrograms);
  run.programs = std::move(copies);
  return run;
}

} // namespace tenon
