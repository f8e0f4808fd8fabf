//===- ThreadSurvey.cpp - Collecting all faults of a program --------------===//

#include "tenon/C/Threads/ThreadSurvey.h"

#include "PollingLoops.h"
#include "ProgramStatements.h"
#include "SearchTurns.h"
#include "ThreadRuns.h"

using namespace llvm;

namespace tenon::seq::threads {

namespace {

/// Returns the running thread's call stack without library frames, innermost first.
std::vector<Address> ownCalls(const StepMachine &machine) {
  std::vector<Address> calls;
  for (StepMachine::Frame frame : reverse(machine.calls()))
    if (machine.code.instructions[frame.at].range.isValid())
      calls.push_back(frame.at);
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
      : machine(machine), goal(goal), wanted(place) {
    Step again;
    machine.replay(state, step.thread, step.variant, *this, again);
  }

  std::vector<Address> calls;

private:
  void runs(const Instruction &instruction) override {
    if ((goal == CheckKind::Deadlock || goal == CheckKind::Stuck) && instruction.code == Code::Thread)
      calls = ownCalls(machine);
  }
  void accessed(PlaceId place, Mode) override {
    if (place == wanted)
      calls = ownCalls(machine);
  }
  void failed() override {
    if (goal == CheckKind::Safety)
      calls = ownCalls(machine);
  }

  StepMachine &machine;
  CheckKind goal;
  PlaceId wanted;
};

/// Replays a step of a busy-waiting thread, to find the call stack of the loop that the step repeats.
class LoopCallLocator final : public StepObserver {
public:
  LoopCallLocator(StepMachine &machine, const Poll &poll)
      : machine(machine), backJump(poll.step.backJump), calls{backJump} {
    Step again;
    machine.replay(poll.state, poll.step.thread, poll.step.variant, *this, again);
  }

  StepMachine &machine;
  const Address backJump;
  std::vector<Address> calls; ///< The loop's back jump, followed by its callers.

private:
  void runs(const Instruction &instruction) override {
    if (&instruction != &machine.code.instructions[backJump])
      return;
    calls = ownCalls(machine);
    if (!instruction.range.isValid())
      calls.insert(calls.begin(), backJump);
  }
};

class Surveyor final : public SearchWatcher {
public:
  Surveyor(StepMachine &machine, ThreadSurvey &survey) : machine(machine), survey(survey), polls(machine) {
    machine.onLockRisk = [this](bool isPause, unsigned locks) {
      noteLockRisk(isPause ? LockRisk::Kind::Wait : LockRisk::Kind::Callback, ownCalls(this->machine), locks);
    };
  }

  void onStateExamined(Word state, NextSteps &nextSteps, ArrayRef<NextSteps::Race> races) override;
  void onTrapFound(Word state, const NextSteps &nextSteps, const Trap &trap) override;
  void abandoned(Word state, const NextSteps &nextSteps, const Trap &trap) override;
  /// Records the polling loops. Requires a complete search. Returns false if the budget runs out.
  bool findPolls(const Budget &budget);

private:
  void note(Word state, const Step &step, CheckKind goal, Use used = {None});
  void noteEnd(Word state);
  void noteJoined(Word state, const NextSteps &nextSteps);
  LockRisk &noteLockRisk(LockRisk::Kind kind, std::vector<Address> calls, unsigned locks);

  StepMachine &machine;
  ThreadSurvey &survey;
  PollFinder polls;
  std::set<std::tuple<CheckKind, Point, PlaceId, uint8_t, const char *>> knownSteps;
  std::set<std::tuple<CheckKind, std::vector<Address>, VarId>> knownSymptoms;
  std::map<std::vector<Address>, size_t> knownExposures;
  std::set<Point> knownJoined;
  std::set<std::pair<Point, WaitReason>> knownAbandoned;
  Word firstEnd = 0;
  size_t restartsAtFirstEnd = 0;
};

} // namespace

void Surveyor::note(Word state, const Step &step, CheckKind goal, Use used) {
  // Identify the step by the program point at which it ends, since steps from one point may take different branches.
  Point point = step.nextPoints.empty() ? step.point : step.nextPoints.back();
  const char *failure = step.fault ? step.fault->range.Start.getPointer() : nullptr;
  if (!knownSteps.emplace(goal, point, used.place, used.modes, failure).second)
    return;
  Symptom symptom{.goal = goal, .isWrite = (used.modes & (PlainWrite | AtomicWrite)) != 0};
  if (used.place != None) {
    const Object &object = machine.places.object(machine.places[used.place].object);
    symptom.variable = object.variable;
    symptom.block = object.variable == None ? object.layout : None;
  }
  SymptomLocator found(machine, state, step, goal, used.place);
  symptom.calls = rangesOf(machine, found.calls);
  if (knownSymptoms.emplace(goal, found.calls, symptom.variable).second)
    (goal == CheckKind::Stuck ? survey.stuck : survey.symptoms).push_back(std::move(symptom));
}

void Surveyor::noteEnd(Word state) {
  // A refinement of the machine invalidates the end state that was recorded earlier.
  if (!std::exchange(survey.canEnd, true) || restartsAtFirstEnd != machine.refinements)
    firstEnd = state;
  restartsAtFirstEnd = machine.refinements;
  machine.store.compare(firstEnd, state, [&](PlaceId place, Word atFirst, Word here) {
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

/// Records the start routines of the blocked threads that another thread waits to join. The blocked threads of this state must be blocked forever.
void Surveyor::noteJoined(Word state, const NextSteps &nextSteps) {
  for (const Step &join : nextSteps.steps())
    for (const Step &step : nextSteps.steps())
      if (join.end == Step::End::Blocks && join.obstacle == WaitReason::Thread && join.holder == step.thread &&
          step.end == Step::End::Blocks && knownJoined.insert(step.point).second)
        survey.routinesHungInJoin.insert(
            routineOf(machine, SymptomLocator(machine, state, step, CheckKind::Stuck, None).calls));
}

void Surveyor::abandoned(Word state, const NextSteps &nextSteps, const Trap &trap) {
  for (const Step &step : nextSteps.steps()) {
    if (!trap.waitsForever(step) || step.isSpurious || !knownAbandoned.emplace(step.point, step.obstacle).second)
      continue;
    std::vector<Address> calls = SymptomLocator(machine, state, step, CheckKind::Stuck, None).calls;
    survey.abandoned.push_back({routineOf(machine, calls), rangesOf(machine, calls), step.obstacle});
  }
}

LockRisk &Surveyor::noteLockRisk(LockRisk::Kind kind, std::vector<Address> calls, unsigned locks) {
  auto [entry, isNew] = knownExposures.try_emplace(std::move(calls), survey.lockRisks.size());
  if (isNew)
    survey.lockRisks.push_back({kind, rangesOf(machine, entry->first)});
  LockRisk &exposure = survey.lockRisks[entry->second];
  exposure.locks = std::max(exposure.locks, locks);
  return exposure;
}

bool Surveyor::findPolls(const Budget &budget) {
  std::optional<std::vector<Poll>> found = polls.findAll(budget);
  if (!found)
    return false;
  for (const Poll &poll : *found)
    noteLockRisk(LockRisk::Kind::Wait, LoopCallLocator(machine, poll).calls, poll.locks).calls.front() =
        sourceOfLoop(machine, poll.step.backJump);
  return true;
}

void Surveyor::onStateExamined(Word state, NextSteps &nextSteps, ArrayRef<NextSteps::Race> races) {
  bool isDeadlock = nextSteps.isDeadlock();
  if (nextSteps.steps().empty())
    noteEnd(state);
  for (const Step &step : nextSteps.steps()) {
    if (step.fault)
      note(state, step, CheckKind::Safety);
    else if (step.end == Step::End::Stops && step.stop == Stop::Exit)
      noteEnd(machine.successor(step));
    if (isDeadlock && step.end == Step::End::Blocks && !step.isSpurious)
      note(state, step, CheckKind::Deadlock);
    if (!step.isFromCache)
      polls.note(step);
  }
  if (isDeadlock)
    noteJoined(state, nextSteps);
  for (const NextSteps::Race &race : races)
    for (const Step *step : {race.first, race.second})
      note(state, *step, CheckKind::Race,
           *find_if(step->uses, [&](const Use &used) { return used.place == race.place(); }));
}

void Surveyor::onTrapFound(Word state, const NextSteps &nextSteps, const Trap &trap) {
  noteJoined(state, nextSteps);
  for (const Step &step : nextSteps.steps())
    if (trap.waitsForever(step) && !step.isSpurious)
      note(state, step, CheckKind::Stuck);
  for (Address backJump : make_second_range(trap.spinningThreads))
    if (knownSymptoms.emplace(CheckKind::Stuck, std::vector{backJump}, None).second)
      survey.stuck.push_back({CheckKind::Stuck, {sourceOfLoop(machine, backJump)}});
}

} // namespace tenon::seq::threads

namespace tenon::seq {

ThreadSurvey surveyThreads(const Program &program, const SourceMgr &sources, ThreadOptions options,
                           const Budget &budget) {
  options.wantsCoverage = true;
  options.wantsStuck = false; // Stuck threads are listed if the search completes anyway, but do not prolong it.
  ThreadSurvey survey;
  threads::StepMachine machine(program, options);
  threads::Surveyor surveyor(machine, survey);
  threads::InterleavingSearch search(machine, sources, budget);
  search.watcher = &surveyor;
  // Run the exact search alone first. Most candidate patches fail at once, and then need no abstract search.
  constexpr Work FirstLook = 20 * WorkPerMillisecond;
  search.advance(FirstLook);
  if (!survey.symptoms.empty() && options.workAfterFinding) {
    search.advance(*options.workAfterFinding);
  } else {
    options.wantsCoverage = false;
    for (const auto &[goal, proof] : searchInTurns(search, machine, sources, budget)) {
      survey.proved.insert(goal);
      if (goal == CheckKind::Safety)
        survey.abstractReach = {proof.reached, proof.mayEnd};
    }
  }
  // Add a symptom without a location for each violation that the search found but the SymptomCollector did not record.
  for (auto [goal, finding] : {std::pair(CheckKind::Safety, &search.fault), std::pair(CheckKind::Race, &search.race),
                               std::pair(CheckKind::Deadlock, &search.deadlock)})
    if (*finding && !survey.violates(goal))
      survey.symptoms.push_back({goal});
  if (search.fault)
    survey.fault = search.fault->reason;
  survey.isComplete = search.isComplete && !machine.gap && surveyor.findPolls(budget);
  for (CheckKind goal : {CheckKind::Safety, CheckKind::Race, CheckKind::Deadlock})
    if (survey.isComplete && !survey.violates(goal))
      survey.proved.insert(goal);
  survey.canSpin = search.hasEndlessRuns;
  survey.mayPoll = search.busyLoop.has_value();
  survey.reached = reachedStatements(machine);
  survey.statements = threads::ProgramStatements(program, machine.code).all;
  return survey;
}

} // namespace tenon::seq
