//===- ThreadRuns.cpp - Describing counterexamples in terms of the source -===//

#include "TraceRecorder.h"

#include "tenon/C/Run/BoundedChecker.h"

using namespace llvm;

namespace tenon::seq::threads {

Finding describeFault(StepMachine &machine, const SourceMgr &sources, ArrayRef<ScheduledStep> path,
                      const Step &faulty) {
  TraceRecorder recorder(machine, sources, path);
  recorder.runToFault(faulty);
  Failure fault = faulty.fault.value_or(Failure());
  std::string place = placeOf(sources, fault.range);
  Finding finding{recorder.finish(), fault.what + (place.empty() ? "" : " at " + place) +
                                         (fault.detail.empty() ? "" : ": ") + fault.detail};
  finding.run.faultLocation = sourcePlaceOf(sources, fault.range);
  return finding;
}

Finding describeRace(StepMachine &machine, const SourceMgr &sources, ArrayRef<ScheduledStep> path,
                     const NextSteps::Race &race) {
  TraceRecorder recorder(machine, sources, path);
  std::vector accesses{recorder.runToAccess(*race.first, race.firstAccess),
                       recorder.runToAccess(*race.second, race.secondAccess)};
  Finding finding{recorder.finish(), "data race on `" + accesses.front().accessedName + "`"};
  finding.run.race = std::move(accesses);
  return finding;
}

static std::string describeWaitReason(WaitReason obstacle, const std::string &name) {
  switch (obstacle) {
  case WaitReason::Lock:
    return name;
  case WaitReason::Thread:
    return "the end of " + name;
  case WaitReason::Signal:
    return "a signal on " + name;
  case WaitReason::Semaphore:
    return name + ", which is 0";
  case WaitReason::Barrier:
    return "more threads at " + name;
  }
  llvm_unreachable("all obstacles are listed");
}

/// Finishes the recorded counterexample, and describes what each blocked thread outside `movingThreads` waits for.
static Finding describeWaits(TraceRecorder &recorder, const SourceMgr &sources, const NextSteps &nextSteps,
                             const std::set<ThreadId> &movingThreads) {
  std::map<ThreadId, const Step *> blocked;
  for (const Step &step : nextSteps.steps())
    if (step.end == Step::End::Blocked && !movingThreads.contains(step.thread))
      blocked.emplace(step.thread, &step);
  std::vector<Run::ComponentStatus> leaves;
  std::vector<Run::ResourceWait> waits;
  DenseMap<ThreadId, size_t> waitOf;
  std::vector<ThreadId> cycle = nextSteps.waitCycle();
  for (auto [thread, step] : blocked) {
    auto [obstacle, object, range] = recorder.runToWait(*step);
    std::string name = recorder.threadName(thread),
                resource = object.isAddress() ? recorder.nameAt(object) : recorder.threadName(step->blockingThread);
    leaves.push_back({.name = name,
                      .kind = Run::ComponentStatus::Kind::Waits,
                      .statement = textOf(range),
                      .waitReason = describeWaitReason(obstacle, resource),
                      .awaitedComponents = {resource},
                      .source = sourcePlaceOf(sources, range)});
    Run::ResourceWait wait{name, resource, {}, range.Start};
    // Do not list a thread as a holder of the semaphore that it waits for, since it is not using it as a lock.
    for (const TraceRecorder::HeldLock &hold : recorder.heldLocks())
      if (hold.lock == object && (obstacle == WaitReason::Lock || hold.threadName != name))
        wait.holders.push_back({hold.threadName, hold.traceLineIndex});
    waitOf[thread] = waits.size();
    if (!wait.holders.empty() || is_contained(cycle, thread))
      waits.push_back(std::move(wait));
  }
  Finding finding{recorder.finish(), ""};
  finding.run.componentStatuses = std::move(leaves);
  finding.run.resourceWaits = std::move(waits);
  for (ThreadId thread : cycle)
    finding.run.waitCycle.push_back(waitOf[thread]);
  return finding;
}

Finding describeDeadlock(StepMachine &machine, const SourceMgr &sources, ArrayRef<ScheduledStep> path,
                         const NextSteps &nextSteps) {
  TraceRecorder recorder(machine, sources, path);
  Finding finding = describeWaits(recorder, sources, nextSteps, {});
  finding.run.ending = Run::Ending::Deadlock;
  return finding;
}

SMRange sourceOfLoop(const StepMachine &machine, Address backJump) {
  const Stmt &loop = machine.program.stmt(machine.code.instructions[backJump].enclosingStatement);
  return loop.expr == None ? loop.range : machine.program.expr(loop.expr).source.range;
}

Finding describeTrap(StepMachine &machine, const SourceMgr &sources, ArrayRef<ScheduledStep> path,
                     const NextSteps &nextSteps, const Trap &trap) {
  TraceRecorder recorder(machine, sources, path);
  // Report a thread that waits in a join only if the joined thread is not stuck itself.
  std::set<ThreadId> others = trap.movingThreads;
  for (const Step &step : nextSteps.steps())
    if (step.end == Step::End::Blocked && step.waitReason == WaitReason::Thread &&
        (!trap.movingThreads.contains(step.blockingThread) || trap.spinningThreads.contains(step.blockingThread)))
      others.insert(step.thread);
  Finding finding = describeWaits(recorder, sources, nextSteps, others);
  for (auto [thread, backJump] : trap.spinningThreads) {
    SMRange range = sourceOfLoop(machine, backJump);
    finding.run.componentStatuses.push_back({.name = recorder.threadName(thread),
                                             .kind = Run::ComponentStatus::Kind::Spins,
                                             .statement = StringRef(textOf(range)).split('{').first.trim().str(),
                                             .source = sourcePlaceOf(sources, range)});
  }
  erase_if(finding.run.componentStatuses, [&](const Run::ComponentStatus &leaf) {
    return machine.program.isWarningAllowed(Warning::StuckThread, leaf.source.range);
  });
  return finding;
}

} // namespace tenon::seq::threads
