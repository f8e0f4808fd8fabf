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
  uint32_t inputId = 0; ///< An ID that all copies of one input share, and that no other input of the state has.
  int64_t low = 0, high = 0;
  /// Whether the input is a clock reading, which only an exact search tracks. Fraction is the sub-second part of a
  /// time.
  enum class Source : uint8_t { Other, Time, Fraction } source = Source::Other;
  /// The distance between consecutive values, such as 1000 for `time * 1000`. A number computed from a clock reading
  /// has the reading's `inputId`, and their nth values correspond to each other.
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
  virtual void onInstruction(const Instruction & /*instruction*/) {}
  virtual void onAccess(PlaceId /*place*/, AccessMode /*mode*/) {}
  /// Called when a value of `size` bytes is loaded or stored.
  virtual void onLoadOrStore(Value /*pointer*/, unsigned /*size*/, Value /*value*/, bool /*isWrite*/) {}
  virtual void onBranch(bool /*isConditionOperandTrue*/) {}
  virtual void onInputNarrowed(InputRange /*range*/, bool /*isNew*/) {}
  virtual void onFault() {}
  virtual void onStepEnd(const Step & /*step*/) {}
};

/// Which numbers a search keeps concrete. It starts by ignoring all that this level allows (IgnoredNumbers.h), and
/// learns which instructions' results it must keep. With fewer concrete numbers, it over-approximates the runs of the
/// program.
enum class Precision {
  IndicesOnly, ///< Keeps arithmetic results only if they are indices or the library tests them. Other tests take both
               ///< branches.
  BranchConditions, ///< Keeps the arithmetic results and the stored numbers that decide a branch.
  Exact,            ///< Keeps all numbers, except for inputs and times that make no difference.
};

class StepMachine final : public Machine {
public:
  /// With `isSymmetric`, threads with the same start routine are treated as interchangeable (StepSymmetry.cpp).
  StepMachine(const Program &program, const ThreadOptions &options, Precision precision = Precision::Exact,
              bool isSymmetric = false);

  Word initialState();
  ThreadId runningThread() const { return currentThread; }
  bool isAlive(Word state, ThreadId thread) {
    return store.decode(store.valueAt(state, places.callStackPlace(thread))).kind == Value::Kind::StateStoreRow;
  }
  /// Returns true if all threads other than `main` have been joined.
  bool isMainAlone(Word state);
  /// Runs the first of a live thread's possible steps.
  void runFirstStep(Word state, ThreadId thread, Step &result);
  /// Returns true if the thread passed to runFirstStep() has another step, with other nondeterministic choices.
  /// runNextStep() then runs it.
  bool hasNextStep();
  void runNextStep(Step &result);
  /// Runs a step again, for an observer.
  void replay(Word state, ThreadId thread, uint32_t variant, StepObserver &watching, Step &result);
  /// Shows all steps to an observer, and makes states keep the registers that only affect the output. Call it before
  /// the first state is created. replay() cannot be used afterwards.
  void observeAllSteps(StepObserver &watching);
  Word successor(const Step &taken);

  // States with more sleepers (StepSleepers.cpp).
  /// Returns true if a state may subsume those that differ from it only by having fewer sleepers.
  bool usesSleeperSubsumption() const { return isSleeperSubsumptionOn; }
  /// Turns off the subsumption of states with fewer sleeping threads. Returns true if it was on.
  bool stopSleeperSubsumption() { return std::exchange(isSleeperSubsumptionOn, false); }
  /// Returns true if the state `more` equals the state `fewer`, except that some threads sleep on a condition variable
  /// in `more`, and are awake and about to take its mutex in `fewer`.
  bool hasMoreSleepers(Word more, Word fewer);
  /// Checks whether the threads that sleep on each condition variable are identical, given their hashes
  /// (ThreadSorter.h). A search must call this for each state that it expands. Returns true if some are first seen to
  /// differ, which invalidates the steps so far.
  bool compareSleeperHashes(Word state, llvm::ArrayRef<uint64_t> kinds);
  void clearSleeperHashes() { hashOfSleepers.clear(); }

  /// Returns true if some thread was started with this pointer on the path to a state (StepSymmetry.cpp).
  bool wasPassedToThread(AbstractedArgument argument, Word state);

  InputRange rangeOf(Value input) const { return inputRanges[input.bits]; }
  PieceTable &pieceTable() { return pieces; }
  /// Returns true if ignored numbers or an overflow of an input could hide a fault.
  bool mayHideFault() const { return mayFailOnWidenedInput || ignoredNumbers.hasPossibleFaults(); }
  /// Keeps numbers concrete from now on if they could hide a fault.
  void refinePossibleFaults();
  /// Makes each thread count its own loop iterations from now on, instead of sharing one total (StepSharedLoops.cpp).
  /// Returns true if some loop was shared until now.
  bool stopSharingIterations();
  /// Discards what was recorded about the last search, which is no longer valid.
  void restart();
  /// Returns the number of known memory locations, plus that of the objects that threads have slept on. A step that
  /// scans all of these may change when the number grows.
  size_t knownLocationCount() const { return places.size() + sleptOnObjects.size(); }
  /// Returns the largest number of threads with the same start routine that have existed at once, as estimated from
  /// their thread numbers.
  size_t maxThreadsPerRoutine() const;

  const ThreadOptions &options;
  const Precision precision;
  const bool isSymmetric;
  bool hasIgnoredNumbers = false; ///< True if some state has an abstracted number instead of a concrete one, or some
                                  ///< input value was not tried.
  bool hasRefined = false;        ///< True if the machine now runs steps differently, so all states are invalid.
  size_t refinementCount = 0;
  bool mayHaveInfeasibleSteps = false; ///< True if some step may be an artifact of the abstraction.
  bool mayHideDeadlock = false;
  bool mayStartUnboundedThreads =
      false; ///< True if a thread was started by an instruction that may run infinitely often.
  StateStore store;
  Places places;
  bool allowsSpuriousSteps = false, hasSpuriousChoice = false;
  std::optional<Gap> gap;             ///< The first reason why the machine could not explore some runs, if any.
  llvm::SMRange firstWeakOrderAccess; ///< The first executed atomic access with a weak memory order.
  bool hasFailedTryLock = false;      ///< True if a `trylock` or similar call has failed in some run.
  uint64_t instructionsRun = 0;
  /// For each thread, the number of identical threads directly before it. Among identical sleeping threads, a signal
  /// wakes only the first.
  llvm::ArrayRef<uint32_t> identicalThreadsBefore;
  /// An optional callback for each indirect call and each pause such as `sleep`. It gets the number of locks
  /// that the thread holds.
  std::function<void(bool isPause, unsigned locks)> onLockRisk;

private:
  struct Choice {
    uint32_t chosenIndex, optionCount;
  };
  struct SharedLoop {
    LoopCounter counter;
    /// The counter's initial value, and the number of iterations per thread. Both are 0 until a thread reaches the
    /// loop.
    int64_t initialValue = 0, iterationsPerThread = 0;
    std::set<size_t> registerHashes =
        {}; ///< The distinct hashes of the live registers that threads have had when they advanced the counter.
  };

  // Control (StepMachine.cpp).
  void restoreThread(Word row);
  void saveThread(ThreadId thread, llvm::ArrayRef<Frame> stack);
  ProgramPoint pointOf(ThreadId thread, Word addresses) const;
  bool isCaller(llvm::ArrayRef<Frame> stack, const Frame &frame) const;
  void forEachLiveRegister(llvm::ArrayRef<Frame> stack, llvm::function_ref<void(Value &)> visit);
  bool mustPauseBefore(const Instruction &next) const;
  bool callsThroughPointer(FunctionId callee) const;
  void countIteration();
  bool isInUnboundedLoop() const;
  int64_t bytesOnStack() const;
  void endStep(Step::End how);
  void endStepUnlessAtomic() { isRunOver |= atomicDepth == 0; }
  void restartAfterRefinement();
  uint32_t choose(uint32_t count);
  Address currentAddress() const { return frames.back().instructionAddress; }
  void recordGap(Gap::Kind kind) override;
  Value executeInSubclass(const Instruction &now) override;
  bool tryEnterCall(FunctionId callee, const Frame &frame) override;
  void onBackJump() override;
  bool beforeInstruction(const Instruction &now) override;
  void report(Fault fault, const char *what, const llvm::Twine &detail) override;
  void stop(StopReason why) override;

  // Memory (StepMemory.cpp).
  /// Reads a memory location of the step's source state, and adds it to Step::readValues. A step that reads the state
  /// in any other way must set Step::readsWholeState.
  Word readSourceState(PlaceId place) {
    return step->readValues.emplace_back(place, store.valueAt(step->sourceState, place)).second;
  }
  PlaceAccess *findAccess(PlaceId place) {
    size_t position = place < accessIndexOfPlace.size() ? accessIndexOfPlace[place] : None;
    return position < step->accesses.size() && step->accesses[position].place == place ? &step->accesses[position]
                                                                                       : nullptr;
  }
  PlaceAccess &addAccess(PlaceId place);
  Value peek(PlaceId place);
  /// Records an access, and returns the step's entry for that location. The reference is valid until the next call.
  PlaceAccess &recordAccess(PlaceId place, AccessMode mode) {
    PlaceAccess *known = findAccess(place), &used = known ? *known : addAccess(place);
    used.isThroughThreadArgument =
        dereferencedArgument && used.isThroughThreadArgument && isReadViaFirstArgument(place);
    used.modes |= mode;
    return used;
  }
  Value &accessValue(PlaceId place, AccessMode mode) { return recordAccess(place, mode).valueAfterStep; }
  Value &accessProgramMemory(PlaceId place, bool isWrite);
  void cutRunAtSecondRacyAccess();
  Value unwrittenValueOf(PlaceId place);
  std::pair<int64_t, int64_t> nextChunk(Value to, Value from, int64_t first, int64_t end, bool isBackward);
  void replaceEverywhere(StateStore::ContentMask traits, llvm::function_ref<Value(Value)> replacement);
  void forEachValue(StateStore::ContentMask traits, llvm::function_ref<void(Value)> visit);
  void checkLockOverwrite(PlaceId place, Value old, const char *what);
  Value readForCopy(Value from, unsigned size);
  Value findLocationOfPointer(Value pointer);
  ObjectInfo objectInfoOf(Value pointer, bool isAccess) override;
  int64_t alignmentOf(Value pointer) override;
  Value read(Value pointer, unsigned size) override;
  void write(Value pointer, unsigned size, Value value) override;
  bool fill(Value to, int64_t byte, int64_t count) override;
  bool copy(Value to, Value from, int64_t count) override;
  Value threadLocalAddress(VarId variable) override {
    return Value::pointer(places.objectOfVariable(variable, currentThread, 0));
  }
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
  void recordPointeeType(Value pointer, TypeId element) override;
  bool isAddressReused(Value a, Value b) override;
  bool hasLowerAddress(ObjectId a, ObjectId b) override;

  // Operators (StepOperators.cpp).
  void keepConcrete(NumberOrigin origin);
  static Value ignoredValueOf(NumberOrigin origin) { return {origin, Kind::AbstractedNumber}; }
  Value abstractResult(const Instruction &now);
  Interval intervalOf(Value value, ScalarType type) const;
  Value widenInputs(const Instruction &now);
  Value concretize(Value value) override;
  std::optional<Value> computeOnAbstractValues(const Instruction &now) override;
  Value adaptLoadedValue(Value value, ScalarType type) override;
  bool isConditionOperandTrue() override;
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
  Value narrowInput(Value input, int64_t low, int64_t high);
  Value splitInputAt(Value input, llvm::ArrayRef<int64_t> starts);
  int64_t lowerBoundOf(Value value) const {
    return value.kind == Kind::InputInterval ? rangeOf(value).low : value.bits;
  }
  Value chooseInputValue(Value input);
  std::optional<Value> computeOnInput(const Instruction &now);
  Value input(InputId id, ScalarType type, uint64_t element) override;

  // Threads (StepThreads.cpp).
  bool threadExists(int64_t thread);
  int64_t pickThreadNumber();
  Value startThread(const Instruction &now);
  void endThread();
  int64_t findThread();
  void releaseThreadNumber(ThreadId thread, bool isJoined);
  llvm::SmallVector<ThreadId> sleepersAt(Value object);
  bool sleepOnObject();
  void checkNoWaitersIn(Value start, int64_t bytes);
  bool isUsedBySleeper(Value object);
  ThreadId chooseSleeperToWake(llvm::ArrayRef<ThreadId> sleepers);
  void wakeSleepers();
  int64_t readSleepState();
  void letTimePass();
  void recordLockOperation();
  PlaceId placeOfSyncObject(Value object);
  void recordCounterOperation(Value object, Step::CounterOperation counting);
  void awaitCondition();
  void recordWeakMemoryOrder();
  Value executeThreadPrimitive(const Instruction &now);

  // Symmetric threads (StepSymmetry.cpp).
  llvm::SmallVector<ThreadId> joinableThreadsOf(FunctionId routine);
  Value abstractArgument(FunctionId routine, Value argument);
  Value startSymmetricThread(ThreadId thread, FunctionId routine);
  struct StartRoutineInfo;
  bool isReadViaFirstArgument(PlaceId id);
  bool passesUniquePointer(Value pointer);
  void recordPointerEscape(Value value);
  void setArgumentFlag(FunctionId routine, bool StartRoutineInfo::*fact);
  bool holdsForAllArguments(Value argument, llvm::function_ref<bool(Value)> test);
  void freeArgument(Value argument);
  bool mayChangeLater(Value value) const;
  void endSymmetricThread();
  int64_t resolveHandle(Value handle, bool joins);
  void recordThreadLookup(ThreadId thread, bool byHandle);
  bool runOnAbstractArgument(const Instruction &now);
  Value loadThroughArgument(const Instruction &now, Value argument);

  // Deferred lock acquisition (StepDeferral.cpp).
  FunctionId findDeferredLockFunction() const;
  bool deferLock(const Instruction &now);
  bool commutesWithLock(const Instruction &next) const;
  void pushDeferredLockCall();

  // States with more sleepers (StepSleepers.cpp).
  bool isAboutToLock(Word frames) const;
  void recordSleep(Value object, Value mutex);
  void recordSleeperQuery(Value object);
  void restartWithoutSubsumption();
  void classifyWakeup(Value object, WakeKind waking);
  void recordWriteToOtherThread();

  // Loop iterations that symmetric threads share (StepSharedLoops.cpp).
  void findSharedLoops();
  void enterSharedLoop(SharedLoop &loop, const Instruction &test);
  std::optional<Value> countSharedIteration(SharedLoop &loop);

  std::vector<LiveRegisters> liveRegisters; ///< The live registers at each instruction address.
  UnboundedLoops unboundedLoops;            ///< The loops that may not terminate. Computed only for an abstract search.
  std::vector<int64_t> frameBytes;          ///< A lower bound on the stack frame size of each function.
  int64_t minThreadStackBytes = DefaultStackSize; ///< The smallest stack size that a thread has been started with.
  IgnoredNumbers ignoredNumbers;
  StepObserver *observer = nullptr;
  Word sourceState = 0;
  ThreadId currentThread = 0;
  uint32_t nextVariant = 0;
  std::vector<Choice> choices;
  size_t choicesMade = 0;
  Step *step = nullptr;
  std::vector<uint32_t> accessIndexOfPlace; ///< For each place, its index in Step::accesses. An index is stale unless
                                            ///< that entry is for the same place.
  unsigned atomicDepth = 0, iterationsInStep = 0;
  unsigned bookkeepingSectionDepth =
      0; ///< The number of open atomic sections for the checker's own bookkeeping, whose accesses never race.
  bool isThreadNumberReleased = false, isNextThreadDetached = false;
  bool isAtLoopHead =
      false; ///< True if the step has begun its thread or a loop iteration, and has entered no atomic section since.
  bool isPausedAtLoopHead = false;
  const FunctionId deferredLockFunction; ///< The function that takes a deferred lock, or None if none is deferred.
  std::optional<Value> deferredLock;     ///< The lock that the thread has deferred taking in this step.
  // The mutex that threads sleep with on each condition variable, keyed by the bits of the variable's address.
  llvm::DenseMap<uint64_t, Value> mutexOfSleepers;
  llvm::DenseMap<uint64_t, uint64_t> hashOfSleepers; ///< Keyed likewise: the thread hash that all sleepers on a
                                                     ///< condition variable have had, or 0 if they have differed.
  bool isSleeperSubsumptionOn = false;
  bool hasWritesToOtherThreads = false; ///< True if a thread has changed the state of another thread without having its
                                        ///< ID, as by detaching it through a handle.
  ObjectId newestObject = 0;            ///< The object that this step has just created, and has not yet written.
  std::vector<InputRange> inputRanges;
  std::map<InputRange, int64_t> inputRangeIds;
  std::map<Address, std::set<std::pair<int64_t, int64_t>>> widenedInputs;
  bool mayFailOnWidenedInput = false;
  std::vector<SharedLoop> sharedLoops;
  /// For the address of a loop's test or increment, the loop's index in `sharedLoops`. Empty if there are no shared
  /// loops.
  std::vector<uint32_t> sharedLoopAt;

  std::optional<AbstractedArgument>
      dereferencedArgument; ///< The thread argument that the current instruction reads through.

  // Features that the machine turns on once it sees the program use them, so that they cost nothing otherwise.
  bool comparesFreedPointers = false, detachesThreads = false, tracksWaiters = false, needsClock = false,
       hasAbstractArguments = false;
  struct StartRoutineInfo {
    std::set<ThreadId> threads = {};
    std::optional<Value> result = {};
    /// True if the routine's finished threads can be told apart: their results may differ, or the state may refer to
    /// one of them.
    bool finishedThreadsDiffer = false;
    bool freesArguments = false;
    bool sharesArguments = false; ///< True if some thread's argument may not be the only pointer to a heap block.
    bool usedLookupKinds[2] = {}; ///< Element 0 is true if a thread of the routine was looked up by its own ID, and
                                  ///< element 1 if by a handle (StepSymmetry.cpp).
  };
  std::map<FunctionId, StartRoutineInfo> startRoutines;
  std::set<std::pair<ObjectId, int64_t>> sleptOnObjects; ///< The objects and offsets that some thread has slept on.
};

} // namespace tenon::seq::threads

#endif // TENON_LIB_C_THREADS_STEPMACHINE_H
