//===- ThreadSurvey.cpp - Collecting all faults of a program --------------===//

#include "tenon/C/Threads/ThreadSurvey.h"

#include "PollingLoops.h"
#include "ProgramStatements.h"
#include "SearchTurns.h"
#include "ThreadRuns.h"

#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon::seq::threads {

namespace {

/// Returns the running thread's call stack without library frames, innermost first.
std::vector<Address> userCallStack(const StepMachine &machine) {
  std::vector<Address> calls;
  for (StepMachine::Frame frame : reverse(machine.callStack()))
    if (machine.code.instructions[frame.instructionAddress].range.isValid())
      calls.push_back(frame.instructionAddress);
  return calls;
}

std::vector<SMRange> rangesOf(const StepMachine &machine, ArrayRef<Address> calls) {
  std::vector<SMRange> ranges;
  for (Address call : calls)
    ranges.push_back(machine.code.instructions[call].range);
  return ranges;
}

/// Runs a step again to see where it fails, waits or accesses a place.
class SymptomLocator final : public StepObserver {
public:
  SymptomLocator(StepMachine &machine, Word state, const Step &step, CheckKind goal, PlaceId place)
      : machine(machine), goal(goal), racyPlace(place) {
    Step again;
    machine.replay(state, step.thread, step.variant, *this, again);
  }

  std::vector<Address> callStack;

private:
  void onInstruction(const Instruction &instruction) override {
    if ((goal == CheckKind::Deadlock || goal == CheckKind::Stuck) && instruction.code == Code::Thread)
      callStack = userCallStack(machine);
  }
  void onAccess(PlaceId place, AccessMode) override {
    if (place == racyPlace)
      callStack = userCallStack(machine);
  }
  void onFault() override {
    if (goal == CheckKind::Safety)
      callStack = userCallStack(machine);
  }

  StepMachine &machine;
  CheckKind goal;
  PlaceId racyPlace;
};

/// Replays a step of a busy-waiting thread, to find the call stack of the loop that the step repeats.
class LoopCallLocator final : public StepObserver {
public:
  LoopCallLocator(StepMachine &machine, const PollingLoop &poll)
      : machine(machine), backJump(poll.step.backJump), callStack{backJump} {
    Step again;
    machine.replay(poll.state, poll.step.thread, poll.step.variant, *this, again);
  }

  StepMachine &machine;
  const Address backJump;
  std::vector<Address> callStack; ///< The loop's back jump, followed by its callers.

private:
  void onInstruction(const Instruction &instruction) override {
    if (&instruction != &machine.code.instructions[backJump])
      return;
    callStack = userCallStack(machine);
    if (!instruction.range.isValid())
      callStack.insert(callStack.begin(), backJump);
  }
};

class SymptomCollector final : public SearchWatcher {
public:
  SymptomCollector(StepMachine &machine, ThreadSurvey &survey)
      : machine(machine), survey(survey), pollingLoopFinder(machine) {
    machine.onLockRisk = [this](bool isPause, unsigned locks) {
      recordLockRisk(isPause ? LockRisk::Kind::Wait : LockRisk::Kind::Callback, userCallStack(this->machine), locks);
    };
  }

  void onStateExamined(Word state, NextSteps &nextSteps, ArrayRef<NextSteps::Race> races) override;
  void onTrapFound(Word state, const NextSteps &nextSteps, const Trap &trap) override;
  void onThreadsAbandoned(Word state, const NextSteps &nextSteps, const Trap &trap) override;
  /// Records the polling loops. Requires a complete search. Returns false if the budget runs out.
  bool recordPollingLoops(const Budget &budget);

private:
  void recordSymptom(Word state, const Step &step, CheckKind goal, PlaceAccess used = {None});
  void recordFinalState(Word state);
  void recordHangsInJoin(Word state, const NextSteps &nextSteps);
  LockRisk &recordLockRisk(LockRisk::Kind kind, std::vector<Address> calls, unsigned locks);

  StepMachine &machine;
  ThreadSurvey &survey;
  PollingLoopFinder pollingLoopFinder;
  std::set<std::tuple<CheckKind, ProgramPoint, PlaceId, uint8_t, const char *>> knownSteps;
  std::set<std::tuple<CheckKind, std::vector<Address>, VarId>> knownSymptoms;
  std::map<std::vector<Address>, size_t> lockRiskOfCallStack;
  std::set<ProgramPoint> seenHungJoinPoints;
  std::set<std::pair<ProgramPoint, WaitReason>> seenAbandonedWaits;
  Word firstFinalState = 0;
  size_t refinementsAtFinalState = 0;
};

} // namespace

void SymptomCollector::recordSymptom(Word state, const Step &step, CheckKind goal, PlaceAccess used) {
  // Identify the step by the program point at which it ends, since steps from one point may take different branches.
  ProgramPoint point = step.nextPoints.empty() ? step.startPoint : step.nextPoints.back();
  const char *failure = step.fault ? step.fault->range.Start.getPointer() : nullptr;
  if (!knownSteps.emplace(goal, point, used.place, used.modes, failure).second)
    return;
  Symptom symptom{.goal = goal, .isWrite = (used.modes & (PlainWrite | AtomicWrite)) != 0};
  if (used.place != None) {
    const Object &object = machine.places.object(machine.places[used.place].object);
    symptom.variable = object.variable;
    symptom.heapBlockType = object.variable == None ? object.layout : None;
  }
  SymptomLocator found(machine, state, step, goal, used.place);
  symptom.callStack = rangesOf(machine, found.callStack);
  if (knownSymptoms.emplace(goal, found.callStack, symptom.variable).second)
    (goal == CheckKind::Stuck ? survey.stuckLocations : survey.symptoms).push_back(std::move(symptom));
}

void SymptomCollector::recordFinalState(Word state) {
  // A refinement of the machine invalidates the end state that was recorded earlier.
  if (!std::exchange(survey.canEnd, true) || refinementsAtFinalState != machine.refinementCount)
    firstFinalState = state;
  refinementsAtFinalState = machine.refinementCount;
  machine.store.forEachDifference(firstFinalState, state, [&](PlaceId place, Word atFirst, Word here) {
    const Object &object = machine.places.object(machine.places[place].object);
    Value first = machine.store.decode(atFirst), now = machine.store.decode(here);
    if (object.kind == Object::Kind::Global && object.variable != None &&
        std::max<Value::Kind>({first.kind, now.kind}) == Value::Kind::Number)
      survey.varyingGlobals.insert(object.variable);
  });
}

/// The name of the outermost function among these calls.
static std::string routineOf(const StepMachine &machine, ArrayRef<Address> calls) {
  return calls.empty() ? "" : machine.program.functions[machine.code.instructions[calls.back()].function].name;
}

/// Records the start routines of the blocked threads that another thread waits to join. The blocked threads of this
/// state must be blocked forever.
void SymptomCollector::recordHangsInJoin(Word state, const NextSteps &nextSteps) {
  for (const Step &join : nextSteps.steps())
    for (const Step &step : nextSteps.steps())
      if (join.end == Step::End::Blocked && join.waitReason == WaitReason::Thread &&
          join.blockingThread == step.thread && step.end == Step::End::Blocked &&
          seenHungJoinPoints.insert(step.startPoint).second)
        survey.routinesHungInJoin.insert(
            routineOf(machine, SymptomLocator(machine, state, step, CheckKind::Stuck, None).callStack));
}

void SymptomCollector::onThreadsAbandoned(Word state, const NextSteps &nextSteps, const Trap &trap) {
  for (const Step &step : nextSteps.steps()) {
    if (!trap.waitsForever(step) || step.isSpurious ||
        !seenAbandonedWaits.emplace(step.startPoint, step.waitReason).second)
      continue;
    std::vector<Address> calls = SymptomLocator(machine, state, step, CheckKind::Stuck, None).callStack;
    survey.abandonedThreads.push_back({routineOf(machine, calls), rangesOf(machine, calls), step.waitReason});
  }
}

LockRisk &SymptomCollector::recordLockRisk(LockRisk::Kind kind, std::vector<Address> calls, unsigned locks) {
  auto [entry, isNew] = lockRiskOfCallStack.try_emplace(std::move(calls), survey.lockRisks.size());
  if (isNew)
    survey.lockRisks.push_back({kind, rangesOf(machine, entry->first)});
  LockRisk &exposure = survey.lockRisks[entry->second];
  exposure.maxHeldLocks = std::max(exposure.maxHeldLocks, locks);
  return exposure;
}

bool SymptomCollector::recordPollingLoops(const Budget &budget) {
  std::optional<std::vector<PollingLoop>> found = pollingLoopFinder.findAll(budget);
  if (!found)
    return false;
  for (const PollingLoop &poll : *found)
    recordLockRisk(LockRisk::Kind::Wait, LoopCallLocator(machine, poll).callStack, poll.heldLockCount)
        .callStack.front() = sourceOfLoop(machine, poll.step.backJump);
  return true;
}

void SymptomCollector::onStateExamined(Word state, NextSteps &nextSteps, ArrayRef<NextSteps::Race> races) {
  bool isDeadlock = nextSteps.isDeadlock();
  if (nextSteps.steps().empty())
    recordFinalState(state);
  for (const Step &step : nextSteps.steps()) {
    if (step.fault)
      recordSymptom(state, step, CheckKind::Safety);
    else if (step.end == Step::End::Stopped && step.stopReason == StopReason::Exit)
      recordFinalState(machine.successor(step));
    if (isDeadlock && step.end == Step::End::Blocked && !step.isSpurious)
      recordSymptom(state, step, CheckKind::Deadlock);
    if (!step.isFromCache)
      pollingLoopFinder.recordLoopStep(step);
  }
  if (isDeadlock)
    recordHangsInJoin(state, nextSteps);
  for (const NextSteps::Race &race : races)
    for (const Step *step : {race.first, race.second})
      recordSymptom(state, *step, CheckKind::Race,
                    *find_if(step->accesses, [&](const PlaceAccess &used) { return used.place == race.place(); }));
}

void SymptomCollector::onTrapFound(Word state, const NextSteps &nextSteps, const Trap &trap) {
  recordHangsInJoin(state, nextSteps);
  for (const Step &step : nextSteps.steps())
    if (trap.waitsForever(step) && !step.isSpurious)
      recordSymptom(state, step, CheckKind::Stuck);
  for (Address backJump : make_second_range(trap.spinningThreads))
    if (knownSymptoms.emplace(CheckKind::Stuck, std::vector{backJump}, None).second)
      survey.stuckLocations.push_back({CheckKind::Stuck, {sourceOfLoop(machine, backJump)}});
}

} // namespace tenon::seq::threads

namespace tenon::seq {

ThreadSurvey surveyThreads(const Program &program, const SourceMgr &sources, ThreadOptions options,
                           const Budget &budget) {
  options.wantsCoverage = true;
  options.checksStuckThreads = false; // Stuck threads are listed if the search completes anyway, but do not prolong it.
  ThreadSurvey survey;
  threads::StepMachine machine(program, options);
  threads::SymptomCollector surveyor(machine, survey);
  threads::InterleavingSearch search(machine, sources, budget);
  search.watcher = &surveyor;
  // Run the exact search alone first. Most candidate patches fail at once, and then need no abstract search.
  search.advance(tuning::InitialSurveyWork);
  if (!survey.symptoms.empty() && options.workAfterFinding) {
    search.advance(*options.workAfterFinding);
  } else {
    options.wantsCoverage = false;
    for (const auto &[goal, proof] : alternateSearches(search, machine, sources, budget)) {
      survey.provedGoals.insert(goal);
      if (goal == CheckKind::Safety)
        survey.possiblyReachableCode = {proof.reachedStatementIds, proof.programMayEnd};
    }
  }
  // Add a symptom without a location for each violation that the search found but the SymptomCollector did not record.
  for (auto [goal, finding] : {std::pair(CheckKind::Safety, &search.fault), std::pair(CheckKind::Race, &search.race),
                               std::pair(CheckKind::Deadlock, &search.deadlock)})
    if (*finding && !survey.violates(goal))
      survey.symptoms.push_back({goal});
  if (search.fault)
    survey.faultDescription = search.fault->reason;
  survey.isComplete = search.isComplete && !machine.gap && surveyor.recordPollingLoops(budget);
  for (CheckKind goal : {CheckKind::Safety, CheckKind::Race, CheckKind::Deadlock})
    if (survey.isComplete && !survey.violates(goal))
      survey.provedGoals.insert(goal);
  survey.hasEndlessRuns = search.hasEndlessRuns;
  survey.mayPoll = search.possiblyHangingLoop.has_value();
  survey.reachedStatementIds = reachedStatements(machine);
  survey.statements = threads::ProgramStatements(program, machine.code).all;
  return survey;
}

} // namespace tenon::seq
