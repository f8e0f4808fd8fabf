//===- StepMachine.cpp - Starting, suspending and ending a step -----------===//

#include "StepMachine.h"

using namespace llvm;

namespace tenon::seq::threads {

static constexpr unsigned MaxIterationsPerStep = 1 << 10, MaxIterationsPerSection = 1 << 17;
static constexpr size_t MostCalls = 10'000, MostVariants = 1 << 14;

StepMachine::StepMachine(const Program &program, const ThreadOptions &options, Precision precision, bool isSymmetric)
    : Machine(program, Purpose::Search), options(options), precision(precision), isSymmetric(isSymmetric),
      store([this](ObjectId id) { return places.object(id).thread > 1 && places.object(id).variable != None; }),
      places(program, code, pieces), live(analyzeRegisters(code, program)),
      ignored(code, program.isMath, options.checkUndefined), deferredLockFunction(findDeferredLockFunction()) {
  checksUndefined = options.checkUndefined;
  checksBounds = options.checkUndefined || options.checkBounds;
  allowsSpurious = isSymmetric && options.hasSpurious;
  mayPreferSleepers = allowsSpurious && deferredLockFunction != None && checksUndefined;
  computesLazily = precision != Precision::Exact;
  if (precision == Precision::Exact)
    ignored.refinePossibleFaults();
  ignored.takeRefinement();
  if (isSymmetric && precision == Precision::Tested)
    findSharedLoops();
  if (precision != Precision::Exact)
    unbounded = findUnboundedLoops(code, program, checksUndefined);
  frameBytes.resize(code.routines.size());
  for (const Instruction &now : code.instructions)
    if (now.code == Code::Declare && now.from.empty() && !program.functions[now.function].isLibrary)
      frameBytes[now.function] += now.size;
}

void StepMachine::refinePossibleFaults() {
  ignored.refinePossibleFaults();
  hasRefined |= ignored.takeRefinement();
}

void StepMachine::restart() {
  refinements += hasRefined;
  if (hasRefined) {
    ignored.clearPossibleFaults();
    hasIgnoredNumbers = false;
  }
  hasRefined = mayHaveUnrealSteps = hasUncheckedInput = mayHideDeadlock = false;
}

size_t StepMachine::maxThreadsPerRoutine() const {
  size_t most = 0;
  for (const Routine &routine : make_second_range(routines))
    most = std::max(most, routine.threads.size());
  return most;
}

//===-- Between steps -----------------------------------------------------===//

/// Returns true if a frame is in the middle of a call instruction. That is false for the frame below the call that takes a deferred lock, since the machine has pushed that call before the frame's instruction has run.
bool StepMachine::isCaller(ArrayRef<Frame> stack, const Frame &frame) const {
  return &frame != &stack.back() && code.instructions[std::next(&frame)->at].function != deferredLockFunction;
}

void StepMachine::forEachLive(ArrayRef<Frame> stack, function_ref<void(Value &)> visit) {
  for (const Frame &frame : stack) {
    bool calls = isCaller(stack, frame);
    for (Register needed : live[frame.at + calls].needed)
      if (!calls || needed != code.instructions[frame.at].to)
        visit(registers[frame.base + needed]);
  }
}

Point StepMachine::pointOf(ThreadId thread, Word addresses) const {
  return Point(isSymmetric && thread > 1 ? 0 : thread) << 32 | addresses;
}

/// Stores a thread in the state, as an array: the addresses on its call stack, and then its live registers. This write needs no dependence on the thread's start and join, since the library's thread tables already order them.
void StepMachine::suspend(ThreadId thread, ArrayRef<Frame> stack) {
  SmallVector<Word, 32> words;
  for (Frame frame : stack)
    words.push_back(store.encode({frame.at}));
  words = {store.row(words)};
  step->nextPoints.push_back(pointOf(thread, words.front()));
  forEachLive(stack, [&](Value &value) {
    hasIgnoredNumbers |= value.kind == Kind::Ignored;
    words.push_back(store.encode(value));
  });
  use(places.frames(thread), Commutes) = store.decode(store.row(words));
}

void StepMachine::resume(Word row) {
  const Word *next = store.itemsOf(row).begin();
  step->point = pointOf(self, *next);
  frames.clear();
  for (Word word : store.itemsOf(*next)) {
    auto address = static_cast<Address>(store.decode(word).bits);
    frames.push_back({address, newFrame(code.instructions[address].function).base});
  }
  for (const Frame &frame : frames)
    for (Register outputOnly : live[frame.at + isCaller(frames, frame)].outputOnly)
      registers[frame.base + outputOnly] = {0, Kind::Forgotten};
  forEachLive(frames, [&](Value &value) { value = store.decode(*++next); });
}

Word StepMachine::initialState() {
  Step first;
  step = &first;
  frames.clear();
  registers.clear();
  suspend(1, Frame{code.start, newFrame(program.entry).base});
  step = nullptr;
  return successor(first);
}

/// The result is always false if the program detaches threads: what `main` does after such a thread ends may precede that end in another run.
bool StepMachine::isMainAlone(Word state) {
  for (ThreadId thread = 2; thread <= places.lastThread(); ++thread)
    if (store.at(state, places.frames(thread)))
      return false;
  return !detaches;
}

Word StepMachine::successor(const Step &taken) {
  SmallVector<StateStore::Change, 16> changes;
  for (const Use &used : taken.uses)
    if (used.modes & (Writes | Commutes))
      changes.emplace_back(used.place, store.encode(used.value));
  sort(changes, less_first());
  return store.with(taken.base, changes);
}

void StepMachine::runFirst(Word state, ThreadId thread, Step &result) {
  before = state;
  self = thread;
  variants = 0;
  choices.clear();
  runNext(result);
}

bool StepMachine::hasNext() {
  while (!choices.empty() && ++choices.back().taken == choices.back().count)
    choices.pop_back();
  if (variants < MostVariants)
    return !choices.empty() && !hasRefined;
  noteGap(Gap::Kind::Section);
  return false;
}

void StepMachine::replay(Word state, ThreadId thread, uint32_t variant, StepObserver &watching, Step &result) {
  for (uint32_t next = 0; next <= variant; ++next) {
    observer = next == variant ? &watching : nullptr;
    if (next == 0)
      runFirst(state, thread, result);
    else if (hasNext())
      runNext(result);
  }
  observer = nullptr;
}

void StepMachine::observeAll(StepObserver &watching) {
  observer = &watching;
  for (auto [instruction, alive] : zip(code.instructions, live)) {
    instruction.isOutputOnly = false;
    append_range(alive.needed, std::exchange(alive.outputOnly, {}));
  }
}

void StepMachine::runNext(Step &result) {
  step = &result;
  result.end = Step::End::Moves;
  result.thread = self;
  result.variant = variants++;
  result.isSpurious = result.readsWholeState = result.isFromCache = result.joinsAnySymmetric = result.hasEffect = false;
  result.holder = newestObject = atomicDepth = quietDepth = iterations = result.repeats = 0;
  result.backJump = result.awaitedLock = result.counter = None;
  result.base = before;
  result.uses.clear();
  result.readValues.clear();
  result.racyAccesses.clear();
  result.fault.reset();
  result.nextPoints.clear();
  choicesMade = 0;
  isOver = isForgotten = isPausedAtLoopHead = false;
  resume(readSourceState(places.frames(self)));
  isAtLoopHead = frames.size() == 1 && here() == code.routines[instruction().function].entry;
  callsWatchHook = observer || hasHiddenPointers || (isSymmetric && isAtLoopHead);
  bool hasUnjoined = isSymmetric && peek(places.own(self, ThreadPlace::Unjoined)).bits;
  bool acquires = instruction().function == deferredLockFunction;
  bool hadGuessed = std::exchange(mayHaveUnrealSteps, false);
  instructionsRun += run(UINT64_MAX);
  result.mayBeUnreal = std::exchange(mayHaveUnrealSteps, mayHaveUnrealSteps || hadGuessed);
  if (acquires)
    frames.pop_back();
  if (deferredLock)
    pushDeferredLockCall();
  if (ignored.takeRefinement())
    refine();
  mayHideDeadlock |= hasUnjoined && !result.joinsAnySymmetric && !isPausedAtLoopHead;
  if (result.end == Step::End::Moves && !frames.empty())
    suspend(self, frames);
  if (observer)
    observer->ended(result);
}

//===-- Ends of a step ----------------------------------------------------===//

/// Returns true if a step that has made a nondeterministic choice must end before this instruction: before the next choice, and before anything that may block or that other threads could observe. So states contain the values that a race or deadlock depends on, and consecutive choices do not multiply.
bool StepMachine::mustPauseBefore(const Instruction &next) const {
  if (is_contained({Code::Load, Code::Store, Code::Fill, Code::Copy, Code::Arbitrary, Code::AnyString, Code::Release,
                    Code::Allocate, Code::Thread, Code::Primitive, Code::BackJump},
                   next.code))
    return true;
  for (size_t i = 0; i < next.from.size() && !next.isOutputOnly; ++i)
    if (operand(i).kind == Kind::Arbitrary || (operand(i).kind == Kind::Ignored && next.code == Code::Branch))
      return true;
  return false;
}

/// Returns true if the instruction should run, and may end the step instead. Symmetric threads also pause before the first atomic section of a loop iteration, so that their states are equal regardless of the path there.
bool StepMachine::watch(const Instruction &now) {
  if (!atomicDepth) {
    bool beginsSection =
        now.code == Code::Thread && static_cast<ThreadPrimitive>(now.constant) == ThreadPrimitive::Begin;
    isPausedAtLoopHead = isSymmetric && isAtLoopHead && beginsSection;
    isOver = (observer && observer->pausesBefore(now)) || isPausedAtLoopHead || (choicesMade && mustPauseBefore(now)) ||
             (deferredLock && !commutesWithLock(now));
    if (isOver)
      return false;
  }
  if (observer)
    observer->runs(now);
  return !hasHiddenPointers || !runOnArgument(now);
}

void StepMachine::end(Step::End how) {
  step->end = std::max(step->end, how);
  isOver = true;
}

void StepMachine::stop(Stop why) {
  if (step->end != Step::End::Stops)
    step->stop = why;
  end(Step::End::Stops);
}

void StepMachine::refine() {
  hasRefined = true;
  stop(Stop::Gap);
}

uint32_t StepMachine::choose(uint32_t count) {
  if (count == 1)
    return 0;
  if (choicesMade == choices.size())
    choices.push_back({0, count});
  callsWatchHook = true;
  return choices[choicesMade++].taken;
}

/// Records the first reason why some runs are not explored. A reason that arises after a refinement is ignored, since the step is then invalid.
void StepMachine::noteGap(Gap::Kind kind) {
  if (gap || hasRefined)
    return;
  gap = {kind, where(), kind == Gap::Kind::Unmodeled ? code.unsupportedFeature[running->constant - 1] : ""};
  if (kind != Gap::Kind::Library || !program.clangBytecode)
    return;
  // Name the library function that the program called, unless it is a compiler-internal one.
  StringRef called;
  for (size_t i = frames.size(); i-- > 0 && program.functions[code.instructions[frames[i].at].function].isLibrary;)
    called = program.functions[code.instructions[frames[i].at].function].name;
  gap->kind = Gap::Kind::Unmodeled;
  gap->unsupportedFeature = called.empty() || called.starts_with("__")
                                ? "what the library does"
                                : "the call of `" + called.str() + "` with these arguments";
}

/// Records the step's first failure. After undefined behavior, the thread continues as with `--undefined=ignore`, so
/// that the failure hides no race or deadlock.
void StepMachine::report(Fault, const char *what, const Twine &detail) {
  if (step->fault || step->end == Step::End::Stops)
    return;
  step->fault = {what, detail.str(), where()};
  if (observer)
    observer->failed();
}

void StepMachine::countIteration() {
  if (++iterations >= MaxIterationsPerSection)
    cut(Gap::Kind::Section);
  else if (iterations >= MaxIterationsPerStep)
    endUnlessAtomic();
}

bool StepMachine::isInUnboundedLoop() const {
  return any_of(frames, [&](Frame frame) { return unbounded.loopBodies[frame.at]; });
}

void StepMachine::repeat() {
  countIteration();
  if (precision != Precision::Exact && unbounded.jumps[here()])
    step->repeats |= Step::WithoutBound;
  else if (precision != Precision::Exact && !(step->repeats & Step::Finitely) && !isInUnboundedLoop())
    step->repeats |= Step::Finitely;
  if (!program.functions[running->function].isOwn())
    return;
  isAtLoopHead = !atomicDepth;
  callsWatchHook |= isSymmetric;
  // Record the outermost loop that the step repeats. An outer loop's back jump comes after those of its inner loops.
  if (step->backJump == None || frames.size() < step->loopCallDepth ||
      (frames.size() == step->loopCallDepth && here() > step->backJump)) {
    step->backJump = here();
    step->loopCallDepth = static_cast<uint32_t>(frames.size());
  }
}

/// Returns true if this call is a callback: an indirect call by the user's code, or by a system header on its behalf,
/// as in `std::function`. Indirect calls that only copy or destroy objects do not count.
bool StepMachine::callsThroughPointer(FunctionId callee) const {
  if (program.functions[running->function].isOwn())
    return running->code == Code::CallThrough;
  if (const Function &function = program.functions[callee]; !function.isOwn() || function.managesLifetime)
    return false;
  bool isThroughPointer = false;
  for (const Frame &frame : reverse(frames)) {
    const Instruction &call = code.instructions[frame.at];
    if (program.functions[call.function].isOwn())
      return isThroughPointer;
    isThroughPointer |= call.code == Code::CallThrough && !program.functions[call.function].isLibrary;
  }
  return false;
}

/// Returns a lower bound on the running thread's stack usage. It assumes an unoptimized build, in which the variables
/// of different blocks share no space.
int64_t StepMachine::bytesOnStack() const {
  int64_t bytes = 0;
  for (Frame frame : frames)
    bytes += frameBytes[code.instructions[frame.at].function];
  return bytes;
}

bool StepMachine::enter(FunctionId callee, const Frame &) {
  if (frames.size() == MostCalls) {
    cut(Gap::Kind::Calls);
    return false;
  }
  if (onLockRisk && callsThroughPointer(callee))
    onLockRisk(/*isPause=*/false, static_cast<unsigned>(peek(places.own(self, ThreadPlace::Locks)).bits));
  // Calls within system headers do not count toward the step's length, since one C++ operator can make dozens.
  if (!quietDepth && (!program.functions[running->function].isSystem || program.functions[callee].isOwn()))
    countIteration();
  return true;
}

Value StepMachine::perform(const Instruction &now) {
  if (now.code == Code::Forget)
    return {0, Kind::Unset};
  if (now.code == Code::Thread)
    return performThread(now);
  return {now.code == Code::Primitive && static_cast<Primitive>(now.constant) == Primitive::MayReuse && comparesFreed};
}

} // namespace tenon::seq::threads
