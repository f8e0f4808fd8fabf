//===- ThreadSurvey.cpp - All that goes wrong -----------------------------===//

#include "tenon/C/Threads/ThreadSurvey.h"

#include "SearchTurns.h"

#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon::seq::threads {

namespace {

/// Runs a step again to see where it fails, waits or accesses a place.
class SymptomLocator final : StepObserver {
public:
  SymptomLocator(Machine &machine, Word state, const Step &step, CheckKind goal, Use wanted)
      : machine(machine), goal(goal), wanted(wanted) {
    Step again;
    for (uint32_t variant = 0; variant <= step.variant; ++variant) {
      SaveAndRestore<StepObserver *> watching(machine.observer, variant == step.variant ? this : nullptr);
      if (variant == 0)
        machine.runFirst(state, step.thread, again);
      else if (machine.hasNext())
        machine.runNext(again);
    }
  }

  std::vector<Address> calls;
  bool endsProgram = false;

private:
  void locate() {
    calls.clear();
    for (Machine::Frame frame : reverse(machine.calls()))
      if (machine.sourceOf(frame.at).isValid())
        calls.push_back(frame.at);
  }
  void runs(const Instruction &instruction) override {
    endsProgram = instruction.code == Code::Exit || instruction.code == Code::LeaveEntry;
    if (goal == CheckKind::Deadlock && instruction.code == Code::Thread)
      locate();
  }
  void accessed(PlaceId place, Mode) override {
    if (place == wanted.place)
      locate();
  }
  void failed() override {
    if (goal == CheckKind::Safety)
      locate();
  }
  void passed(PlaceId, Value, ScalarType, bool) override {}
  void decided(bool) override {}
  void narrowed(InputRange, bool) override {}

  Machine &machine;
  CheckKind goal;
  Use wanted;
};

class Surveyor final : public SearchWatcher {
public:
  Surveyor(Machine &machine, ThreadSurvey &survey) : machine(machine), survey(survey) {}

  void restarted() override {
    arrivals.clear();
    lastStates.clear();
  }
  void moved(Word from, const Step &step, Word to) override {
    if (!step.isSpurious)
      arrivals.emplace_back(to, from);
  }
  void examined(Word state, Outlook &outlook, bool hasRace) override;
  bool canSpin();

private:
  void note(Word state, const Step &step, CheckKind goal, Use used = {None});
  void noteEnd(Word state);

  Machine &machine;
  ThreadSurvey &survey;
  std::set<std::tuple<CheckKind, Word, PlaceId, uint8_t, const char *>> knownSteps;
  std::set<std::tuple<CheckKind, std::vector<Address>, VarId>> knownSymptoms;
  std::vector<std::pair<Word, Word>> arrivals;
  std::vector<Word> lastStates;
  Word firstEnd = 0;
};

} // namespace

void Surveyor::note(Word state, const Step &step, CheckKind goal, Use used) {
  // Steps from one point may take different branches, and then lead to different points.
  Word point = step.nextPoints.empty() ? step.point : step.nextPoints.back();
  const char *failure = step.fault ? step.fault->range.Start.getPointer() : nullptr;
  if (!knownSteps.emplace(goal, point, used.place, used.modes, failure).second)
    return;
  Symptom symptom{.goal = goal, .isWrite = (used.modes & (PlainWrite | AtomicWrite)) != 0};
  if (used.place != None) {
    const Object &object = machine.places.object(machine.places[used.place].object);
    symptom.variable = object.variable;
    symptom.block = object.element;
  }
  SymptomLocator found(machine, state, step, goal, used);
  for (Address call : found.calls)
    symptom.calls.push_back(machine.sourceOf(call));
  if (knownSymptoms.emplace(goal, found.calls, symptom.variable).second)
    survey.symptoms.push_back(std::move(symptom));
}

void Surveyor::noteEnd(Word state) {
  if (!std::exchange(survey.canEnd, true))
    firstEnd = state;
  for (PlaceId place = 0; place < machine.places.size(); ++place) {
    const Object &object = machine.places.object(machine.places[place].object);
    if (object.kind != Object::Kind::Global || object.variable == None)
      continue;
    Value first = machine.store.decode(machine.store.at(firstEnd, place));
    Value now = machine.store.decode(machine.store.at(state, place));
    if (first != now && std::max(first.kind, now.kind) == Value::Kind::Number)
      survey.varying.insert(object.variable);
  }
}

void Surveyor::examined(Word state, Outlook &outlook, bool hasRace) {
  bool isDeadlock = outlook.isDeadlock(), isLast = isDeadlock || outlook.steps().empty();
  if (outlook.steps().empty())
    noteEnd(state);
  for (const Step &step : outlook.steps()) {
    isLast |= step.end == Step::End::Stops;
    if (step.fault)
      note(state, step, CheckKind::Safety);
    else if (step.end == Step::End::Stops &&
             SymptomLocator(machine, state, step, CheckKind::Safety, {None}).endsProgram)
      noteEnd(machine.successor(step));
    if (isDeadlock && step.end == Step::End::Blocks)
      note(state, step, CheckKind::Deadlock);
    for (const Use &used : step.uses)
      if (hasRace && machine.places[used.place].isRacy && outlook.raceWithEarlier(step, used))
        note(state, step, CheckKind::Race, used);
  }
  if (isLast)
    lastStates.push_back(state);
}

bool Surveyor::canSpin() {
  sort(arrivals);
  DenseSet<Word> ending(lastStates.begin(), lastStates.end());
  for (SmallVector<Word> open(lastStates.begin(), lastStates.end()); !open.empty();) {
    Word state = open.pop_back_val();
    for (auto [to, from] :
         make_range(std::equal_range(arrivals.begin(), arrivals.end(), std::pair(state, state), less_first())))
      if (ending.insert(from).second)
        open.push_back(from);
  }
  return any_of(arrivals, [&](std::pair<Word, Word> arrival) { return !ending.contains(arrival.first); });
}

} // namespace tenon::seq::threads

namespace tenon::seq {

ThreadSurvey surveyThreads(const Program &program, const SourceMgr &sources, ThreadOptions options,
                           const Budget &budget) {
  options.wantsCoverage = true;
  ThreadSurvey survey;
  threads::Machine machine(program, options);
  threads::Surveyor surveyor(machine, survey);
  threads::InterleavingSearch search(machine, sources, budget);
  search.watcher = &surveyor;
  // Most candidates fail at once, and then only the exact search is of use.
  constexpr Work FirstLook = 20 * WorkPerMillisecond;
  search.advance(FirstLook);
  if (!survey.symptoms.empty() && options.workAfterFinding) {
    search.advance(*options.workAfterFinding);
  } else {
    options.wantsCoverage = false;
    for (const auto &proof : searchInTurns(search, machine, sources, budget))
      survey.proved.insert(proof.first);
  }
  // The search has the last word on the goals.
  for (auto [goal, finding] : {std::pair(CheckKind::Safety, &search.fault), std::pair(CheckKind::Race, &search.race),
                               std::pair(CheckKind::Deadlock, &search.deadlock)})
    if (*finding && !survey.violates(goal))
      survey.symptoms.push_back({goal});
  if (search.fault)
    survey.fault = search.fault->reason;
  survey.isComplete = search.isComplete && !machine.gap;
  for (CheckKind goal : {CheckKind::Safety, CheckKind::Race, CheckKind::Deadlock})
    if (survey.isComplete && !survey.violates(goal))
      survey.proved.insert(goal);
  survey.canSpin = search.isComplete && surveyor.canSpin();
  for (threads::Address start : machine.code.statements)
    survey.reached.push_back(start != None && machine.visited[start]);
  return survey;
}

} // namespace tenon::seq
