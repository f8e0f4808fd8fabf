//===- StepMachine.h - Running one step of a thread -----------------------===//

#ifndef TENON_LIB_C_THREADS_STEPMACHINE_H
#define TENON_LIB_C_THREADS_STEPMACHINE_H

#include "BoundedLoops.h"
#include "IgnoredNumbers.h"
#include "LoopCounters.h"
#include "Places.h"
#include "Registers.h"
#include "Step.h"

#include "tenon/C/Threads/ThreadCheck.h"

#include <set>

namespace tenon::seq::threads {

/// The values that an input can still have. Unsigned 64-bit values are treated as signed.
struct InputRange {
  uint32_t identity = 0; ///< An ID that all copies of one input share, and that no other input of the state has.
  int64_t low = 0, high = 0;
  /// Whether the input is a clock reading, which only an exact search tracks. Fraction is the sub-second part of a time.
  enum class Source : uint8_t { Other, Time, Fraction } source = Source::Other;
  /// The distance between consecutive values, such as 1000 for `time * 1000`. A number computed from a clock reading has the reading's `inputId`, and their nth values correspond to each other.
  int64_t stride = 1;
  friend auto operator<=>(const InputRange &, const InputRange &) = default;
};

/// An observer of a step that is replayed for a report, or of all steps of a machine.
class StepObserver {
public:
  virtual ~StepObserver() = default;
  /// Returns true if the step should end before this instruction. Called only outside of atomic sections.
  virtual bool pausesBefore(const Instruction & /*next*/) { return false; }
  /// Called just before an instruction runs.
  virtual void runs(const Instruction & /*instruction*/) {}
  virtual void accessed(PlaceId /*place*/, Mode /*mode*/) {}
  /// Called when a value of `size` bytes is loaded or stored.
  virtual void transferredValue(Value /*pointer*/, unsigned /*size*/, Value /*value*/, bool /*isWrite*/) {}
  virtual void branchTaken(bool /*isTrue*/) {}
  virtual void narrowed(InputRange /*range*/, bool /*isNew*/) {}
  virtual void failed() {}
  virtual void ended(const Step & /*step*/) {}
};

/// Which numbers a search keeps concrete. It starts by ignoring all that this level allows (IgnoredNumbers.h), and learns which instructions' results it must keep. With fewer concrete numbers, it over-approximates the runs of the program.
enum class Precision {
  Needed, ///< Keeps arithmetic results only if they are indices or the library tests them. Other tests take both branches.
  Tested, ///< Keeps the arithmetic results and the stored numbers that decide a branch.
  Exact, ///< Keeps all numbers, except for inputs and times that make no difference.
};

class StepMachine final : public Machine {
public:
  /// With `isSymmetric`, threads with the same start routine are treated as interchangeable (StepSymmetry.cpp).
  StepMachine(const Program &program, const ThreadOptions &options, Precision precision = Precision::Exact,
              bool isSymmetric = false);

  Word initialState();
  ThreadId runningThread() const { return self; }
  bool isAlive(Word state, ThreadId thread) {
    return store.decode(store.at(state, places.frames(thread))).kind == Value::Kind::Row;
  }
  /// Returns true if all threads other than `main` have been joined.
  bool isMainAlone(Word state);
  /// Runs the first of a live thread's possible steps.
  void runFirst(Word state, ThreadId thread, Step &result);
  /// Returns true if the thread passed to runFirstStep() has another step, with other nondeterministic choices. runNextStep() then runs it.
  bool hasNext();
  void runNext(Step &result);
  /// Runs a step again, for an observer.
  void replay(Word state, ThreadId thread, uint32_t variant, StepObserver &watching, Step &result);
  /// Shows all steps to an observer, and makes states keep the registers that only affect the output. Call it before the first state is created. replay() cannot be used afterwards.
  void observeAll(StepObserver &watching);
  Word successor(const Step &taken);

  // States with more sleepers (StepSleepers.cpp).
  /// Returns true if a state may subsume those that differ from it only by having fewer sleepers.
  bool prefersSleepers() const { return mayPreferSleepers; }
  /// Turns off the subsumption of states with fewer sleeping threads. Returns true if it was on.
  bool stopPreferringSleepers() { return std::exchange(mayPreferSleepers, false); }
  /// Returns true if the state `more` equals the state `fewer`, except that some threads sleep on a condition variable in `more`, and are awake and about to take its mutex in `fewer`.
  bool hasMoreSleepers(Word more, Word fewer);
  /// Checks whether the threads that sleep on each condition variable are identical, given their hashes (ThreadSorter.h). A search must call this for each state that it expands. Returns true if some are first seen to differ, which invalidates the steps so far.
  bool noteKinds(Word state, llvm::ArrayRef<uint64_t> kinds);
  void forgetKinds() { kindOfSleepers.clear(); }

  /// Returns true if some thread was started with this pointer on the path to a state (StepSymmetry.cpp).
  bool wasPassedToThread(AbstractedArgument argument, Word state);

  InputRange rangeOf(Value input) const { return ranges[input.bits]; }
  PieceTable &pieceTable() { return pieces; }
  /// Returns true if ignored numbers or an overflow of an input could hide a fault.
  bool mayHideFault() const { return hasUncheckedInput || ignored.hasPossibleFaults(); }
  /// Keeps numbers concrete from now on if they could hide a fault.
  void refinePossibleFaults();
  /// Makes each thread count its own loop iterations from now on, instead of sharing one total (StepSharedLoops.cpp). Returns true if some loop was shared until now.
  bool stopSharingIterations();
  /// Discards what was recorded about the last search, which is no longer valid.
  void restart();
  /// Returns the number of known memory locations, plus that of the objects that threads have slept on. A step that scans all of these may change when the number grows.
  size_t discoveryCount() const { return places.size() + sleptOnObjects.size(); }
  /// Returns the largest number of threads with the same start routine that have existed at once, as estimated from their thread numbers.
  size_t maxThreadsPerRoutine() const;

  const ThreadOptions &options;
  const Precision precision;
  const bool isSymmetric;
  bool hasIgnoredNumbers = false; ///< True if some state has an abstracted number instead of a concrete one, or some input value was not tried.
  bool hasRefined = false;        ///< True if the machine now runs steps differently, so all states are invalid.
  size_t refinements = 0;
  bool mayHaveUnrealSteps = false; ///< True if some step may be an artifact of the abstraction.
  bool mayHideDeadlock = false;
  bool mayStartUnboundedly = false; ///< True if a thread was started by an instruction that may run infinitely often.
  StateStore store;
  Places places;
  bool allowsSpurious = false, hasSpuriousChoice = false;
  std::optional<Gap> gap; ///< The first reason why the machine could not explore some runs, if any.
  llvm::SMRange firstWeakOrder;  ///< The first executed atomic access with a weak memory order.
  bool hasFailedAttempt = false; ///< True if a `trylock` or similar call has failed in some run.
  uint64_t instructionsRun = 0;
  /// For each thread, the number of identical threads directly before it. Among identical sleeping threads, a signal wakes only the first.
  llvm::ArrayRef<uint32_t> twins;
  /// An optional callback for each indirect call and each pause such as `sleep`. It gets the number of locks that the thread holds.
  std::function<void(bool isPause, unsigned locks)> onLockRisk;

private:
  struct Choice {
    uint32_t taken, count;
  };
  struct SharedLoop {
    LoopCounter counter;
    /// The counter's initial value, and the number of iterations per thread. Both are 0 until a thread reaches the loop.
    int64_t first = 0, iterations = 0;
    std::set<size_t> variants = {}; ///< The distinct hashes of the live registers that threads have had when they advanced the counter.
  };

  // Control (StepMachine.cpp).
  void resume(Word row);
  void suspend(ThreadId thread, llvm::ArrayRef<Frame> stack);
  Point pointOf(ThreadId thread, Word addresses) const;
  bool isCaller(llvm::ArrayRef<Frame> stack, const Frame &frame) const;
  void forEachLive(llvm::ArrayRef<Frame> stack, llvm::function_ref<void(Value &)> visit);
  bool mustPauseBefore(const Instruction &next) const;
  bool callsThroughPointer(FunctionId callee) const;
  void countIteration();
  bool isInUnboundedLoop() const;
  int64_t bytesOnStack() const;
  void end(Step::End how);
  void endUnlessAtomic() { isOver |= atomicDepth == 0; }
  void refine();
  uint32_t choose(uint32_t count);
  Address here() const { return frames.back().at; }
  void noteGap(Gap::Kind kind) override;
  Value perform(const Instruction &now) override;
  bool enter(FunctionId callee, const Frame &frame) override;
  void repeat() override;
  bool watch(const Instruction &now) override;
  void report(Fault fault, const char *what, const llvm::Twine &detail) override;
  void stop(Stop why) override;

  // Memory (StepMemory.cpp).
  /// Reads a memory location of the step's source state, and adds it to Step::readValues. A step that reads the state in
  /// any other way must set Step::readsWholeState.
  Word readSourceState(PlaceId place) {
    return step->readValues.emplace_back(place, store.at(step->base, place)).second;
  }
  Use *findUse(PlaceId place) {
    size_t position = place < useOfPlace.size() ? useOfPlace[place] : None;
    return position < step->uses.size() && step->uses[position].place == place ? &step->uses[position] : nullptr;
  }
  Use &addUse(PlaceId place);
  Value peek(PlaceId place);
  /// Records an access, and returns the step's entry for that location. The reference is valid until the next call.
  Use &useOf(PlaceId place, Mode mode) {
    Use *known = findUse(place), &used = known ? *known : addUse(place);
    used.isThroughArgument = dereferencedArgument && used.isThroughArgument && isReachedByArgument(place);
    used.modes |= mode;
    return used;
  }
  Value &use(PlaceId place, Mode mode) { return useOf(place, mode).value; }
  Value &access(PlaceId place, bool isWrite);
  void refuseSecondRacyValue();
  Value unwrittenValueOf(PlaceId place);
  std::pair<int64_t, int64_t> nextChunk(Value to, Value from, int64_t first, int64_t end, bool isBackward);
  void replaceEverywhere(StateStore::TraitMask traits, llvm::function_ref<Value(Value)> replacement);
  void forEachValue(StateStore::TraitMask traits, llvm::function_ref<void(Value)> visit);
  void checkLockOverwrite(PlaceId place, Value old, const char *what);
  Value readForCopy(Value from, unsigned size);
  Value findReferrer(Value pointer);
  ObjectFacts factsOf(Value pointer, bool isAccess) override;
  int64_t alignmentOf(Value pointer) override;
  Value read(Value pointer, unsigned size) override;
  void write(Value pointer, unsigned size, Value value) override;
  bool fill(Value to, int64_t byte, int64_t count) override;
  bool copy(Value to, Value from, int64_t count) override;
  Value threadLocalAddress(VarId variable) override { return Value::pointer(places.variable(variable, self, 0)); }
  Value declare(const Instruction &now, int64_t bytes) override;
  void destroy(Value pointer) override;
  void destroyLocalsAbove(size_t calls) override;
  Value readUninitialized(Value pointer, ScalarType type, const std::string &name) override;

  // The heap and the order of addresses (StepHeap.cpp).
  ObjectId lowestFreeBlock(uint32_t family);
  ObjectId chooseBlock(uint32_t family);
  void releaseBlock(const Object &block);
  void forgetAddressOrder(ObjectId id);
  Value allocate(TypeId element, int64_t bytes, bool hasZeros, int64_t alignment, int64_t allocationForm) override;
  void noteType(Value pointer, TypeId element) override;
  bool isAddressReused(Value a, Value b) override;
  bool hasLowerAddress(ObjectId a, ObjectId b) override;

  // Operators (StepOperators.cpp).
  void keepConcrete(Origin origin);
  static Value ignoredValueOf(Origin origin) { return {origin, Kind::Ignored}; }
  Value ignoreResult(const Instruction &now);
  Interval intervalOf(Value value, ScalarType type) const;
  Value widenInputs(const Instruction &now);
  Value decide(Value value) override;
  std::optional<Value> computeLazily(const Instruction &now) override;
  Value adaptLoadedValue(Value value, ScalarType type) override;
  bool isTrue() override;
  Value prepareForStore(Value value) override;

  // Inputs (StepInputs.cpp).
  Value valueOf(InputRange range);
  Value newInput(int64_t low, int64_t high);
  Value arbitraryInRange(ScalarType type, int64_t low, int64_t high);
  Value readClock();
  bool hasDeadlinePassed();
  Value requireClock();
  Value narrowTime(Value time, int64_t low, int64_t high);
  std::optional<Value> computeOnTime(const Instruction &now);
  bool hasManyValues(Value value) const;
  bool isOnlyCopy(size_t position);
  Value narrow(Value input, int64_t low, int64_t high);
  Value splitAt(Value input, llvm::ArrayRef<int64_t> starts);
  int64_t lowestOf(Value value) const { return value.kind == Kind::Arbitrary ? rangeOf(value).low : value.bits; }
  Value chooseInputValue(Value input);
  std::optional<Value> computeOnInput(const Instruction &now);
  Value input(InputId id, ScalarType type, uint64_t element) override;

  // Threads (StepThreads.cpp).
  bool exists(int64_t thread);
  int64_t pickThreadNumber();
  Value start(const Instruction &now);
  void halt();
  int64_t findThread();
  void forget(ThreadId thread, bool isJoined);
  llvm::SmallVector<ThreadId> sleepersAt(Value object);
  bool sleep();
  void checkWaiters(Value start, int64_t bytes);
  bool isUsedBySleeper(Value object);
  ThreadId chooseAmong(llvm::ArrayRef<ThreadId> sleepers);
  void wake();
  int64_t rest();
  void pause();
  void hold();
  PlaceId placeOfObject(Value object);
  void noteCounting(Value object, Step::Counting counting);
  void await();
  void noteWeakOrder();
  Value performThread(const Instruction &now);

  // Symmetric threads (StepSymmetry.cpp).
  llvm::SmallVector<ThreadId> joinableThreadsOf(FunctionId routine);
  Value abstractArgument(FunctionId routine, Value argument);
  Value startSymmetricThread(ThreadId thread, FunctionId routine);
  struct Routine;
  bool isReachedByArgument(PlaceId id);
  bool passesOnlyPointer(Value pointer);
  void noteEscape(Value value);
  void noteOnArguments(FunctionId routine, bool Routine::*fact);
  bool holdsForArguments(Value argument, llvm::function_ref<bool(Value)> test);
  void freeArgument(Value argument);
  bool mayChangeLater(Value value) const;
  void endSymmetricThread();
  int64_t resolveHandle(Value handle, bool joins);
  void noteThreadLookup(ThreadId thread, bool byHandle);
  bool runOnArgument(const Instruction &now);
  Value loadThroughArgument(const Instruction &now, Value argument);

  // Deferred lock acquisition (StepDeferral.cpp).
  FunctionId findDeferredLockFunction() const;
  bool defer(const Instruction &now);
  bool commutesWithLock(const Instruction &next) const;
  void pushDeferredLockCall();

  // States with more sleepers (StepSleepers.cpp).
  bool isAboutToLock(Word frames) const;
  void noteSleep(Value object, Value mutex);
  void noteSleeperQuery(Value object);
  void noteUnusualWaiting();
  void noteWaking(Value object, WakeKind waking);
  void noteForeignWrite();

  // Loop iterations that symmetric threads share (StepSharedLoops.cpp).
  void findSharedLoops();
  void enterSharedLoop(SharedLoop &loop, const Instruction &test);
  std::optional<Value> countSharedIteration(SharedLoop &loop);

  std::vector<LiveRegisters> live; ///< The live registers at each instruction address.
  UnboundedLoops unbounded; ///< The loops that may not terminate. Computed only for an abstract search.
  std::vector<int64_t> frameBytes;                ///< A lower bound on the stack frame size of each function.
  int64_t minThreadStackBytes = DefaultStackSize; ///< The smallest stack size that a thread has been started with.
  IgnoredNumbers ignored;
  StepObserver *observer = nullptr;
  Word before = 0;
  ThreadId self = 0;
  uint32_t variants = 0;
  std::vector<Choice> choices;
  size_t choicesMade = 0;
  Step *step = nullptr;
  std::vector<uint32_t> useOfPlace; ///< For each place, its index in Step::accesses. An index is stale unless that entry is for the same place.
  unsigned atomicDepth = 0, iterations = 0;
  unsigned quietDepth = 0; ///< The number of open atomic sections for the checker's own bookkeeping, whose accesses never race.
  bool isForgotten = false, isNextDetached = false;
  bool isAtLoopHead = false; ///< True if the step has begun its thread or a loop iteration, and has entered no atomic section since.
  bool isPausedAtLoopHead = false;
  const FunctionId deferredLockFunction; ///< The function that takes a deferred lock, or None if none is deferred.
  std::optional<Value> deferredLock;     ///< The lock that the thread has deferred taking in this step.
  // The mutex that threads sleep with on each condition variable, keyed by the bits of the variable's address.
  llvm::DenseMap<uint64_t, Value> mutexOfSleepers;
  llvm::DenseMap<uint64_t, uint64_t> kindOfSleepers; ///< Keyed likewise: the thread hash that all sleepers on a condition variable have had, or 0 if they have differed.
  bool mayPreferSleepers = false;
  bool hasForeignWrites =
      false; ///< True if a thread has changed the state of another thread without having its ID, as by detaching it through a handle.
  ObjectId newestObject = 0; ///< The object that this step has just created, and has not yet written.
  std::vector<InputRange> ranges;
  std::map<InputRange, int64_t> rangeIds;
  std::map<Address, std::set<std::pair<int64_t, int64_t>>> widenedInputs;
  bool hasUncheckedInput = false;
  std::vector<SharedLoop> sharedLoops;
  /// For the address of a loop's test or increment, the loop's index in `sharedLoops`. Empty if there are no shared loops.
  std::vector<uint32_t> sharedLoopAt;

  std::optional<AbstractedArgument>
      dereferencedArgument; ///< The thread argument that the current instruction reads through.

  // Features that the machine turns on once it sees the program use them, so that they cost nothing otherwise.
  bool comparesFreed = false, detaches = false, tracksWaiters = false, needsClock = false, hasHiddenPointers = false;
  struct Routine {
    std::set<ThreadId> threads = {};
    std::optional<Value> result = {};
    /// True if the routine's finished threads can be told apart: their results may differ, or the state may refer to one of them.
    bool hasDistinctEnds = false;
    bool freesArguments = false;
    bool sharesArguments = false; ///< True if some thread's argument may not be the only pointer to a heap block.
    bool wasLookedUp[2] = {}; ///< Element 0 is true if a thread of the routine was looked up by its own ID, and element 1 if by a handle (StepSymmetry.cpp).
  };
  std::map<FunctionId, Routine> routines;
  std::set<std::pair<ObjectId, int64_t>> sleptOnObjects; ///< The objects and offsets that some thread has slept on.
};

} // namespace tenon::seq::threads

#endif // TENON_LIB_C_THREADS_STEPMACHINE_H
