//===- StepMachine.cpp - Starting, suspending and ending a step -----------===//

#include "StepMachine.h"

#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon::seq::threads {

static constexpr size_t MaxCallDepth = 10'000;

StepMachine::StepMachine(const Program &program, const ThreadOptions &options, Precision precision, bool isSymmetric)
    : Machine(program, CompilationPurpose::Search), options(options), precision(precision), isSymmetric(isSymmetric),
      store([this](ObjectId id) { return places.object(id).thread > 1 && places.object(id).variable != None; }),
      places(program, code, pieces), liveRegisters(analyzeRegisters(code, program)),
      ignoredNumbers(code, program.usesUnboundedIntegers, options.checkUndefined),
      deferredLockFunction(findDeferredLockFunction()) {
  checksUndefined = options.checkUndefined;
  checksBounds = options.checkUndefined || options.checkBounds;
  allowsSpuriousSteps = isSymmetric && options.allowsSpuriousSteps;
  isSleeperSubsumptionOn = allowsSpuriousSteps && deferredLockFunction != None && checksUndefined;
  abstractsConcreteNumbers = precision != Precision::Exact;
  if (precision == Precision::Exact)
    ignoredNumbers.refinePossibleFaults();
  ignoredNumbers.takeRefinedFlag();
  if (isSymmetric && precision == Precision::BranchConditions)
    findSharedLoops();
  if (precision != Precision::Exact)
    unboundedLoops = findUnboundedLoops(code, program, checksUndefined);
  frameBytes.resize(code.routines.size());
  for (const Instruction &now : code.instructions)
    if (now.code == Code::Declare && now.operands.empty() && !program.functions[now.function].isLibrary)
      frameBytes[now.function] += now.size;
}

void StepMachine::refinePossibleFaults() {
  ignoredNumbers.refinePossibleFaults();
  hasRefined |= ignoredNumbers.takeRefinedFlag();
}

void StepMachine::restart() {
  refinementCount += hasRefined;
  if (hasRefined) {
    ignoredNumbers.clearPossibleFaults();
    hasIgnoredNumbers = false;
  }
  hasRefined = mayHaveInfeasibleSteps = mayFailOnWidenedInput = mayHideDeadlock = false;
}

size_t StepMachine::maxThreadsPerRoutine() const {
  size_t most = 0;
  for (const StartRoutineInfo &routine : make_second_range(startRoutines))
    most = std::max(most, routine.threads.size());
  return most;
}

//===-- Between steps -----------------------------------------------------===//

/// Returns true if a frame is in the middle of a call instruction. That is false for the frame below the call that
/// takes a deferred lock, since the machine has pushed that call before the frame's instruction has run.
bool StepMachine::isCaller(ArrayRef<Frame> stack, const Frame &frame) const {
  return &frame != &stack.back() &&
         code.instructions[std::next(&frame)->instructionAddress].function != deferredLockFunction;
}

void StepMachine::forEachLiveRegister(ArrayRef<Frame> stack, function_ref<void(Value &)> visit) {
  for (const Frame &frame : stack) {
    bool calls = isCaller(stack, frame);
    for (Register needed : liveRegisters[frame.instructionAddress + calls].needed)
      if (!calls || needed != code.instructions[frame.instructionAddress].destination)
        visit(registers[frame.firstRegister + needed]);
  }
}

ProgramPoint StepMachine::pointOf(ThreadId thread, Word addresses) const {
  return ProgramPoint(isSymmetric && thread > 1 ? 0 : thread) << 32 | addresses;
}

/// Stores a thread in the state, as an array: the addresses on its call stack, and then its live registers. This write
/// needs no dependence on the thread's start and join, since the library's thread tables already order them.
void StepMachine::saveThread(ThreadId thread, ArrayRef<Frame> stack) {
  SmallVector<Word, 32> words;
  for (Frame frame : stack)
    words.push_back(store.encode({frame.instructionAddress}));
  words = {store.internRow(words)};
  step->nextPoints.push_back(pointOf(thread, words.front()));
  forEachLiveRegister(stack, [&](Value &value) {
    hasIgnoredNumbers |= value.kind == Kind::AbstractedNumber;
    words.push_back(store.encode(value));
  });
  accessValue(places.callStackPlace(thread), CommutingWrite) = store.decode(store.internRow(words));
}

void StepMachine::restoreThread(Word row) {
  const Word *next = store.itemsOf(row).begin();
  step->startPoint = pointOf(currentThread, *next);
  frames.clear();
  for (Word word : store.itemsOf(*next)) {
    auto address = static_cast<Address>(store.decode(word).bits);
    frames.push_back({address, newFrame(code.instructions[address].function).firstRegister});
  }
  for (const Frame &frame : frames)
    for (Register outputOnly : liveRegisters[frame.instructionAddress + isCaller(frames, frame)].outputOnly)
      registers[frame.firstRegister + outputOnly] = {0, Kind::DroppedOutputValue};
  forEachLiveRegister(frames, [&](Value &value) { value = store.decode(*++next); });
}

Word StepMachine::initialState() {
  Step first;
  step = &first;
  frames.clear();
  registers.clear();
  saveThread(1, Frame{code.start, newFrame(program.entry).firstRegister});
  step = nullptr;
  return successor(first);
}

/// The result is always false if the program detaches threads: what `main` does after such a thread ends may precede
/// that end in another run.
bool StepMachine::isMainAlone(Word state) {
  for (ThreadId thread = 2; thread <= places.maxThreadId(); ++thread)
    if (store.valueAt(state, places.callStackPlace(thread)))
      return false;
  return !detachesThreads;
}

Word StepMachine::successor(const Step &taken) {
  SmallVector<StateStore::Change, 16> changes;
  for (const PlaceAccess &used : taken.accesses)
    if (used.modes & (ConflictingWrites | CommutingWrite))
      changes.emplace_back(used.place, store.encode(used.valueAfterStep));
  sort(changes, less_first());
  return store.withChanges(taken.sourceState, changes);
}

void StepMachine::runFirstStep(Word state, ThreadId thread, Step &result) {
  sourceState = state;
  currentThread = thread;
  nextVariant = 0;
  choices.clear();
  runNextStep(result);
}

bool StepMachine::hasNextStep() {
  while (!choices.empty() && ++choices.back().chosenIndex == choices.back().optionCount)
    choices.pop_back();
  if (nextVariant < tuning::MaxAlternativeThreadSteps)
    return !choices.empty() && !hasRefined;
  recordGap(Gap::Kind::AtomicSectionTooLong);
  return false;
}

void StepMachine::replay(Word state, ThreadId thread, uint32_t variant, StepObserver &watching, Step &result) {
  for (uint32_t next = 0; next <= variant; ++next) {
    observer = next == variant ? &watching : nullptr;
    if (next == 0)
      runFirstStep(state, thread, result);
    else if (hasNextStep())
      runNextStep(result);
  }
  observer = nullptr;
}

void StepMachine::observeAllSteps(StepObserver &watching) {
  observer = &watching;
  for (auto [instruction, alive] : zip(code.instructions, liveRegisters)) {
    instruction.isOutputOnly = false;
    append_range(alive.needed, std::exchange(alive.outputOnly, {}));
  }
}

void StepMachine::runNextStep(Step &result) {
  step = &result;
  result.end = Step::End::Completed;
  result.thread = currentThread;
  result.variant = nextVariant++;
  result.isSpurious = result.readsWholeState = result.isFromCache = result.joinsAnySymmetricThread =
      result.hasVisibleEffect = false;
  result.blockingThread = newestObject = atomicDepth = bookkeepingSectionDepth = iterationsInStep = result.loopFlags =
      0;
  result.backJump = result.awaitedLock = result.counterPlace = None;
  result.sourceState = sourceState;
  result.accesses.clear();
  result.readValues.clear();
  result.racyAccesses.clear();
  result.fault.reset();
  result.nextPoints.clear();
  choicesMade = 0;
  isRunOver = isThreadNumberReleased = isPausedAtLoopHead = false;
  restoreThread(readSourceState(places.callStackPlace(currentThread)));
  isAtLoopHead = frames.size() == 1 && currentAddress() == code.routines[instruction().function].entry;
  isInstructionHookOn = observer || hasAbstractArguments || (isSymmetric && isAtLoopHead);
  bool hasUnjoined = isSymmetric && peek(places.threadPlace(currentThread, ThreadPlace::PartlyJoinedRoutines)).bits;
  bool acquires = instruction().function == deferredLockFunction;
  bool hadGuessed = std::exchange(mayHaveInfeasibleSteps, false);
  instructionsRun += run(UINT64_MAX);
  result.mayBeInfeasible = std::exchange(mayHaveInfeasibleSteps, mayHaveInfeasibleSteps || hadGuessed);
  if (acquires)
    frames.pop_back();
  if (deferredLock)
    pushDeferredLockCall();
  if (ignoredNumbers.takeRefinedFlag())
    restartAfterRefinement();
  mayHideDeadlock |= hasUnjoined && !result.joinsAnySymmetricThread && !isPausedAtLoopHead;
  if (result.end == Step::End::Completed && !frames.empty())
    saveThread(currentThread, frames);
  if (observer)
    observer->onStepEnd(result);
}

//===-- Ends of a step ----------------------------------------------------===//

/// Returns true if a step that has made a nondeterministic choice must end before this instruction: before the next
/// choice, and before anything that may block or that other threads could observe. So states contain the values that a
/// race or deadlock depends on, and consecutive choices do not multiply.
bool StepMachine::mustPauseBefore(const Instruction &next) const {
  if (is_contained({Code::Load, Code::Store, Code::Fill, Code::Copy, Code::FillWithInputs,
                    Code::FillWithArbitraryString, Code::Release, Code::Allocate, Code::Thread, Code::Primitive,
                    Code::BackJump},
                   next.code))
    return true;
  for (size_t i = 0; i < next.operands.size() && !next.isOutputOnly; ++i)
    if (operand(i).kind == Kind::InputInterval ||
        (operand(i).kind == Kind::AbstractedNumber && next.code == Code::Branch))
      return true;
  return false;
}

/// Returns true if the instruction should run, and may end the step instead. Symmetric threads also pause before the
/// first atomic section of a loop iteration, so that their states are equal regardless of the path there.
bool StepMachine::beforeInstruction(const Instruction &now) {
  if (!atomicDepth) {
    bool beginsSection =
        now.code == Code::Thread && static_cast<ThreadPrimitive>(now.constant) == ThreadPrimitive::BeginAtomic;
    isPausedAtLoopHead = isSymmetric && isAtLoopHead && beginsSection;
    isRunOver = (observer && observer->pausesBefore(now)) || isPausedAtLoopHead ||
                (choicesMade && mustPauseBefore(now)) || (deferredLock && !commutesWithLock(now));
    if (isRunOver)
      return false;
  }
  if (observer)
    observer->onInstruction(now);
  return !hasAbstractArguments || !runOnAbstractArgument(now);
}

void StepMachine::endStep(Step::End how) {
  step->end = std::max(step->end, how);
  isRunOver = true;
}

void StepMachine::stop(StopReason why) {
  if (step->end != Step::End::Stopped)
    step->stopReason = why;
  endStep(Step::End::Stopped);
}

void StepMachine::restartAfterRefinement() {
  hasRefined = true;
  stop(StopReason::Gap);
}

uint32_t StepMachine::choose(uint32_t count) {
  if (count == 1)
    return 0;
  if (choicesMade == choices.size())
    choices.push_back({0, count});
  isInstructionHookOn = true;
  return choices[choicesMade++].chosenIndex;
}

/// Records the first reason why some runs are not explored. A reason that arises after a refinement is ignored, since
/// the step is then invalid.
void StepMachine::recordGap(Gap::Kind kind) {
  if (gap || hasRefined)
    return;
  gap = {kind, currentSourceRange(),
         kind == Gap::Kind::Unmodeled ? code.unsupportedFeatures[runningInstruction->constant - 1] : ""};
  if (kind != Gap::Kind::UnsupportedLibraryUse || !program.clangBytecode)
    return;
  // Name the library function that the program called, unless it is a compiler-internal one.
  StringRef called;
  for (size_t i = frames.size();
       i-- > 0 && program.functions[code.instructions[frames[i].instructionAddress].function].isLibrary;)
    called = program.functions[code.instructions[frames[i].instructionAddress].function].name;
  gap->kind = Gap::Kind::Unmodeled;
  gap->unsupportedFeature = called.empty() || called.starts_with("__")
                                ? "what the library does"
                                : "the call of `" + called.str() + "` with these arguments";
}

/// Records the step's first failure. After undefined behavior, the thread continues as with `--undefined=ignore`, so
/// that the failure hides no race or deadlock.
void StepMachine::report(Fault, const char *what, const Twine &detail) {
  if (step->fault || step->end == Step::End::Stopped)
    return;
  step->fault = {what, detail.str(), currentSourceRange()};
  if (observer)
    observer->onFault();
}

void StepMachine::countIteration() {
  if (++iterationsInStep >= tuning::MaxIterationsPerAtomicSection)
    cutOffRun(Gap::Kind::AtomicSectionTooLong);
  else if (iterationsInStep >= tuning::MaxIterationsPerThreadStep)
    endStepUnlessAtomic();
}

bool StepMachine::isInUnboundedLoop() const {
  return any_of(frames, [&](Frame frame) { return unboundedLoops.loopBodies[frame.instructionAddress]; });
}

void StepMachine::onBackJump() {
  countIteration();
  if (precision != Precision::Exact && unboundedLoops.backJumps[currentAddress()])
    step->loopFlags |= Step::MayRepeatForever;
  else if (precision != Precision::Exact && !(step->loopFlags & Step::RepeatsBoundedLoop) && !isInUnboundedLoop())
    step->loopFlags |= Step::RepeatsBoundedLoop;
  if (!program.functions[runningInstruction->function].isUserCode())
    return;
  isAtLoopHead = !atomicDepth;
  isInstructionHookOn |= isSymmetric;
  // Record the outermost loop that the step repeats. An outer loop's back jump comes after those of its inner loops.
  if (step->backJump == None || frames.size() < step->loopCallDepth ||
      (frames.size() == step->loopCallDepth && currentAddress() > step->backJump)) {
    step->backJump = currentAddress();
    step->loopCallDepth = static_cast<uint32_t>(frames.size());
  }
}

/// Returns true if this call is a callback: an indirect call by the user's code, or by a system header on its behalf,
/// as in `std::function`. Indirect calls that only copy or destroy objects do not count.
bool StepMachine::callsThroughPointer(FunctionId callee) const {
  if (program.functions[runningInstruction->function].isUserCode())
    return runningInstruction->code == Code::CallIndirect;
  if (const Function &function = program.functions[callee];
      !function.isUserCode() || function.isConstructorOrDestructor)
    return false;
  bool isThroughPointer = false;
  for (const Frame &frame : reverse(frames)) {
    const Instruction &call = code.instructions[frame.instructionAddress];
    if (program.functions[call.function].isUserCode())
      return isThroughPointer;
    isThroughPointer |= call.code == Code::CallIndirect && !program.functions[call.function].isLibrary;
  }
  return false;
}

/// Returns a lower bound on the running thread's stack usage. It assumes an unoptimized build, in which the variables
/// of different blocks share no space.
int64_t StepMachine::bytesOnStack() const {
  int64_t bytes = 0;
  for (Frame frame : frames)
    bytes += frameBytes[code.instructions[frame.instructionAddress].function];
  return bytes;
}

bool StepMachine::tryEnterCall(FunctionId callee, const Frame &) {
  if (frames.size() == MaxCallDepth) {
    cutOffRun(Gap::Kind::CallsTooDeep);
    return false;
  }
  if (onLockRisk && callsThroughPointer(callee))
    onLockRisk(/*isPause=*/false,
               static_cast<unsigned>(peek(places.threadPlace(currentThread, ThreadPlace::HeldLockCount)).bits));
  // Calls within system headers do not count toward the step's length, since one C++ operator can make dozens.
  if (!bookkeepingSectionDepth &&
      (!program.functions[runningInstruction->function].isFromSystemHeader || program.functions[callee].isUserCode()))
    countIteration();
  return true;
}

Value StepMachine::executeInSubclass(const Instruction &now) {
  if (now.code == Code::MakeUninitialized)
    return {0, Kind::Uninitialized};
  if (now.code == Code::Thread)
    return executeThreadPrimitive(now);
  return {now.code == Code::Primitive && static_cast<Primitive>(now.constant) == Primitive::MayReuseFreedBlocks &&
          comparesFreedPointers};
}

} // namespace tenon::seq::threads
