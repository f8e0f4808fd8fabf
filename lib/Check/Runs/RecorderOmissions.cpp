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

using namespace llvm;

namespace tenon {

static constexpr size_t DescribedAtEachEnd = 1000;

bool Recorder::logsNextStep() {
  if (detail == Run::Detail::Whole || recorded.trace.size() < startOfTraceOrCycle + DescribedAtEachEnd)
    return false;
  if (!middle) {
    StepLog::Checkpoint start{states, now};
    middle = {.log = {recorded.network, recorded.programs, start}, .olderCheckpoint = start, .newerCheckpoint = start};
  }
  if (size_t position = middle->log.moves.size(); position == middle->newerCheckpoint.position + DescribedAtEachEnd)
    middle->olderCheckpoint =
        std::exchange(middle->newerCheckpoint, {states, now, position, middle->log.inNetwork.size()});
  return true;
}

void Recorder::pass(const SystemStep &step, ConcreteState after) {
  middle->transitions.insert(step.movers.begin(), step.movers.end());
  for (const SystemStep::Update &update : step.updates)
    if (now.values[update.variable] != after.values[update.variable])
      middle->changed.insert(update.variable);
  now = std::move(after);
}

/// Returns the single step that replaces the omitted middle of a run. The recorder must be in the state after the omitted steps.
Run::Step Recorder::summaryOf(LoggedMiddle omitted) const {
  Run::Step summary;
  summary.action = "(" + std::to_string(omitted.olderCheckpoint.position) + " steps are left out)";
  auto addMover = [&](const std::string &name) {
    if (!is_contained(summary.movers, name))
      summary.movers.push_back(name);
  };
  for (uint32_t mover : omitted.components) {
    summary.inNetwork.movers.push_back(mover);
    summary.inNetwork.targets.push_back(states[mover]);
    const Component &component = recorded.network->components[mover];
    if (!providesShared(component) && (!recorded.programs || !component.origin || component.origin->leaf))
      addMover(component.name);
  }
  if (const ProgramSystem *system = recorded.programs.get()) {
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
      summary.arrivals.emplace_back(program, now.place[program]);
    const ConcreteState &before = omitted.log.start.now;
    for (VariableId id : omitted.changed)
      if (!system->variables[id].isScratch)
        summary.values.emplace_back(valuationOf(id, now)).compareWith(before.values[id]);
    describeQueues(summary.values, system->variables, now.values, before.values);
  }
  summary.omitted = std::make_shared<const Run::Omission>(omitted.olderCheckpoint.position, now,
                                                          std::make_shared<const StepLog>(std::move(omitted.log)));
  return summary;
}

void Recorder::addFromLog(const StepLog &log, StepLog::Checkpoint &at, size_t end) {
  for (; at.position < end; ++at.position)
    if (log.network)
      add(log.read(at.word));
    else
      add(log.steps[at.position], log.moves[at.position].inputs,
          cantFail(replayMove(*log.programs, now, log.moves[at.position])));
  at.states = states;
  at.now = now;
}

size_t Recorder::finishPart() {
  if (std::optional<LoggedMiddle> logged = std::exchange(middle, std::nullopt)) {
    StepLog::Checkpoint at = logged->olderCheckpoint;
    states = at.states;
    now = at.now;
    const StepLog *log = &logged->log;
    if (at.position != 0)
      log = recorded.trace.emplace_back(summaryOf(std::move(*logged))).omitted->log.get();
    detail = Run::Detail::Whole;
    addFromLog(*log, at, log->moves.size());
    detail = Run::Detail::Ends;
  }
  return startOfTraceOrCycle = recorded.trace.size();
}

Run Recorder::pieceOf(const StepLog &log, StepLog::Checkpoint &at, size_t end) {
  Recorder recorder = log.network ? Recorder(log.network) : Recorder(log.programs, at.now.values);
  recorder.recorded.programs = log.programs;
  recorder.states = at.states;
  recorder.now = at.now;
  recorder.recorded.initialValues = recorder.values();
  recorder.recorded.trace.reserve(end - at.position + 1);
  recorder.recorded.trace.emplace_back().omitted = std::make_shared<const Run::Omission>(0, at.now, nullptr);
  recorder.addFromLog(log, at, end);
  return std::move(recorder.recorded);
}

} // namespace tenon
