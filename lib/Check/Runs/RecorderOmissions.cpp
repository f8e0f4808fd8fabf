//===- RecorderOmissions.cpp - How a recorder omits steps -----------------===//
//
// A recorder does not know how many steps will come. So after the first steps of a run, it stores the rest only in a
// compact log, and keeps two recent checkpoints. At the end it returns to the older checkpoint, and records the steps
// from there in full.
//
//===----------------------------------------------------------------------===//

#include "Recorder.h"

#include "tenon/Check/Runs/OmittedSteps.h"
#include "tenon/Check/Runs/QueueTexts.h"
#include "tenon/Core/Program/SharedMemory.h"
#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon {

bool Recorder::omitsNextStep() {
  if (detail == Run::Detail::AllSteps ||
      recordedRun.trace.size() < startOfTraceOrCycle + tuning::RecordedStepsAtEachEnd)
    return false;
  if (!loggedMiddle) {
    StepLog::Checkpoint start{networkState, programState};
    loggedMiddle = {
        .log = {recordedRun.network, recordedRun.programs, start}, .olderCheckpoint = start, .newerCheckpoint = start};
  }
  if (size_t position = loggedMiddle->log.moves.size();
      position == loggedMiddle->newerCheckpoint.position + tuning::RecordedStepsAtEachEnd)
    loggedMiddle->olderCheckpoint =
        std::exchange(loggedMiddle->newerCheckpoint,
                      {networkState, programState, position, loggedMiddle->log.encodedNetworkSteps.size()});
  return true;
}

void Recorder::advancePastOmittedStep(const SystemStep &step, ConcreteState after) {
  loggedMiddle->transitions.insert(step.movers.begin(), step.movers.end());
  for (const SystemStep::Update &update : step.updates)
    if (programState.values[update.variable] != after.values[update.variable])
      loggedMiddle->changedVariables.insert(update.variable);
  programState = std::move(after);
}

/// Returns the single step that replaces the omitted middle of a run. The recorder must be in the state after the
/// omitted steps.
Run::Step Recorder::summaryStepOf(LoggedMiddle omitted) const {
  Run::Step summary;
  summary.action = "(" + std::to_string(omitted.olderCheckpoint.position) + " steps are left out)";
  auto addMover = [&](const std::string &name) {
    if (!is_contained(summary.movers, name))
      summary.movers.push_back(name);
  };
  for (uint32_t mover : omitted.components) {
    summary.networkStep.movers.push_back(mover);
    summary.networkStep.targets.push_back(networkState[mover]);
    const Component &component = recordedRun.network->components[mover];
    if (!holdsSharedVariables(component) && (!recordedRun.programs || !component.origin || component.origin->leaf))
      addMover(component.name);
  }
  if (const ProgramSystem *system = recordedRun.programs.get()) {
    std::set<uint32_t> moved;
    for (auto mover : omitted.transitions) {
      const ProgramTransition &transition = transitionAt(*system, mover);
      moved.insert(mover.first);
      for (uint32_t memory : memoriesOf(*system, mover))
        moved.insert(memory);
      if (!transition.onlyPassesValue && !programAt(*system, mover.first).isShared)
        addMover(nameOf(mover.first));
      if (transition.range.isValid())
        summary.statements.push_back(statementOf(mover));
    }
    for (uint32_t program : moved)
      summary.newLocations.emplace_back(program, programState.place[program]);
    const ConcreteState &before = omitted.log.start.programState;
    for (VariableId id : omitted.changedVariables)
      if (!system->variables[id].isScratch)
        summary.values.emplace_back(valuationOf(id, programState)).recordChangesSince(before.values[id]);
    describeQueues(summary.values, system->variables, programState.values, before.values);
  }
  summary.omittedSteps = std::make_shared<const Run::Omission>(omitted.olderCheckpoint.position, programState,
                                                               std::make_shared<const StepLog>(std::move(omitted.log)));
  return summary;
}

void Recorder::addStepsFromLog(const StepLog &log, StepLog::Checkpoint &at, size_t end) {
  for (; at.position < end; ++at.position)
    if (log.network)
      addStep(log.readNetworkStep(at.encodedOffset));
    else
      addStep(log.steps[at.position], log.moves[at.position].inputs,
              cantFail(replayMove(*log.programs, programState, log.moves[at.position])));
  at.networkState = networkState;
  at.programState = programState;
}

size_t Recorder::finishTraceOrCycle() {
  if (std::optional<LoggedMiddle> logged = std::exchange(loggedMiddle, std::nullopt)) {
    StepLog::Checkpoint at = logged->olderCheckpoint;
    networkState = at.networkState;
    programState = at.programState;
    const StepLog *log = &logged->log;
    if (at.position != 0)
      log = recordedRun.trace.emplace_back(summaryStepOf(std::move(*logged))).omittedSteps->log.get();
    detail = Run::Detail::AllSteps;
    addStepsFromLog(*log, at, log->moves.size());
    detail = Run::Detail::EndsOnly;
  }
  return startOfTraceOrCycle = recordedRun.trace.size();
}

Run Recorder::expandLoggedChunk(const StepLog &log, StepLog::Checkpoint &at, size_t end) {
  Recorder recorder = log.network ? Recorder(log.network) : Recorder(log.programs, at.programState.values);
  recorder.recordedRun.programs = log.programs;
  recorder.networkState = at.networkState;
  recorder.programState = at.programState;
  recorder.recordedRun.initialValues = recorder.values();
  recorder.recordedRun.trace.reserve(end - at.position + 1);
  recorder.recordedRun.trace.emplace_back().omittedSteps =
      std::make_shared<const Run::Omission>(0, at.programState, nullptr);
  recorder.addStepsFromLog(log, at, end);
  return std::move(recorder.recordedRun);
}

} // namespace tenon
