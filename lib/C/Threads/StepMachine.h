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

/// The values that an input can still have. Those of 64 bits without a sign are taken as signed.
struct InputRange {
  uint32_t identity = 0; ///< It tells the inputs of one state apart.
  int64_t low = 0, high = 0;
  /// An exact search tells the readings of a clock from other inputs. A Fraction is the part of a time below a second.
  enum class Source : uint8_t { Other, Time, Fraction } source = Source::Other;
  /// The distance between two of the values. What is computed from a reading has the identity of that reading, and the
  /// n-th value of the one belongs to the n-th value of the other.
  int64_t stride = 1;
  friend auto operator<=>(const InputRange &, const InputRange &) = default;
};

/// Watches a step that is run again for a report, or else all steps of a machine.
class StepObserver {
public:
  virtual ~StepObserver() = default;
  /// Whether the step is to end before an instruction. This is asked only outside of atomic sections.
  virtual bool pausesBefore(const Instruction & /*next*/) { return false; }
  /// The instruction is about to run.
  virtual void runs(const Instruction & /*instruction*/) {}
  virtual void accessed(PlaceId /*place*/, Mode /*mode*/) {}
  /// Memory has given or taken a value of so many bytes.
  virtual void passed(Value /*pointer*/, unsigned /*size*/, Value /*value*/, bool /*isWrite*/) {}
  virtual void decided(bool /*isTrue*/) {}
  virtual void narrowed(InputRange /*range*/, bool /*isNew*/) {}
  virtual void failed() {}
  virtual void ended(const Step & /*step*/) {}
};

/// Which numbers a machine keeps. It begins by ignoring all that it may (IgnoredNumbers.h), and learns the instructions
/// whose results it has to keep. With fewer numbers it has all the runs of the program, and perhaps more.
enum class Precision {
  Needed, ///< Of the results of arithmetic, those that are indices or that the library tests. Other tests go both ways.
  Tested, ///< Of those and of what is stored, the ones that decide a branch.
  Exact,  ///< All but the inputs and times that make no difference.
};

class StepMachine final : public Machine {
public:
  /// With `isSymmetric`, threads that have one start routine are taken to be equal (StepSymmetry.cpp).
  StepMachine(const Program &program, const ThreadOptions &options, Precision precision = Precision::Exact,
              bool isSymmetric = false);

  Word initialState();
  ThreadId runningThread() const { return self; }
  bool isAlive(Word state, ThreadId thread) {
    return store.decode(store.at(state, places.frames(thread))).kind == Value::Kind::Row;
  }
  /// Whether all threads that `main` or others have started have been joined.
  bool isMainAlone(Word state);
  /// Runs the first step that a living thread has.
  void runFirst(Word state, ThreadId thread, Step &result);
  /// Whether that thread has another step, with other choices. runNext() then runs it.
  bool hasNext();
  void runNext(Step &result);
  /// Runs a step again, for an observer.
  void replay(Word state, ThreadId thread, uint32_t variant, StepObserver &watching, Step &result);
  /// Shows all steps to an observer, and keeps for it the registers that only the output depends on. This has to come
  /// before the first state, and rules out replay().
  void observeAll(StepObserver &watching);
  Word successor(const Step &taken);

  // States with more sleepers (StepSleepers.cpp).
  /// Whether a state may stand for those that have fewer sleepers, and are otherwise the same.
  bool prefersSleepers() const { return mayPreferSleepers; }
  /// From now on it may not. Returns whether that changes anything.
  bool stopPreferringSleepers() { return std::exchange(mayPreferSleepers, false); }
  /// Whether the first state is the second, except that some threads sleep which are about to take a mutex there.
  bool addsSleepers(Word more, Word fewer);
  /// A search has to tell the kinds of the threads (ThreadSorter.h) in each state that it expands. Returns whether the
  /// sleepers of some condition variable have turned out to differ, so that the steps so far are void.
  bool noteKinds(Word state, llvm::ArrayRef<uint64_t> kinds);
  void forgetKinds() { kindOfSleepers.clear(); }

  /// Whether some thread has been started with this pointer on the way to a state (StepSymmetry.cpp).
  bool hasBeenGiven(HiddenArgument argument, Word state);

  InputRange rangeOf(Value input) const { return ranges[input.bits]; }
  PieceTable &pieceTable() { return pieces; }
  /// Whether ignored numbers or an overflow of an input could hide a fault.
  bool mayHideFault() const { return hasUncheckedInput || ignored.hasDoubts(); }
  /// From now on, numbers are kept if they could hide a fault.
  void keepDoubts();
  /// From now on, each thread counts its own rounds (StepRounds.cpp). Returns whether that changes anything.
  bool stopSharingRounds();
  /// Forgets what has been found out about the last search, which is void.
  void restart();
  /// How many places and resting objects are known. A step that goes through all of them may differ when this grows.
  size_t discoveries() const { return places.size() + restingObjects.size(); }
  /// The largest number of threads with one start routine that have existed at once, as far as their numbers tell.
  size_t mostEqualThreads() const;

  const ThreadOptions &options;
  const Precision precision;
  const bool isSymmetric;
  bool hasIgnored = false; ///< Some state lacks a number, or some input has not been tried.
  bool hasRefined = false; ///< The machine runs steps differently from now on, so all states are void.
  size_t refinements = 0;
  bool hasGuessed = false; ///< Some step may be none of the program.
  bool mayHideDeadlock = false;
  bool startsWithoutBound = false; ///< A thread has been started by an instruction that may run infinitely often.
  StateStore store;
  Places places;
  bool allowsSpurious = false, couldBeSpurious = false;
  std::optional<Gap> gap;        ///< The first one.
  llvm::SMRange firstWeakOrder;  ///< Of the atomic accesses that have run.
  bool hasFailedAttempt = false; ///< See ThreadPrimitive::AttemptFails.
  uint64_t instructionsRun = 0;
  /// For each thread, how many threads directly before it are just like it. A signal wakes only the first of these.
  llvm::ArrayRef<uint32_t> twins;
  /// If this is set, it is told of each call through a pointer and each pause, with the number of the thread's locks.
  std::function<void(bool isPause, unsigned locks)> onExposure;

private:
  struct Choice {
    uint32_t taken, count;
  };
  struct SharedLoop {
    LoopCounter counter;
    int64_t first = 0, rounds = 0;  ///< Of each thread. There are no rounds until a thread has got there.
    std::set<size_t> variants = {}; ///< Hashes of the registers with which threads have counted.
  };

  // Control (StepMachine.cpp).
  void resume(Word row);
  void suspend(ThreadId thread, llvm::ArrayRef<Frame> stack);
  Point pointOf(ThreadId thread, Word addresses) const;
  bool isCaller(llvm::ArrayRef<Frame> stack, const Frame &frame) const;
  void forEachLive(llvm::ArrayRef<Frame> stack, llvm::function_ref<void(Value &)> visit);
  bool mustPauseBefore(const Instruction &next) const;
  bool callsThroughPointer(FunctionId callee) const;
  void countRound();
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
  /// A step reads the state only through this, or else notes that it sees all.
  Word fetch(PlaceId place) { return step->givens.emplace_back(place, store.at(step->base, place)).second; }
  Use *findUse(PlaceId place) {
    size_t position = place < useOfPlace.size() ? useOfPlace[place] : None;
    return position < step->uses.size() && step->uses[position].place == place ? &step->uses[position] : nullptr;
  }
  Use &addUse(PlaceId place);
  Value peek(PlaceId place);
  /// The result lasts until the next call.
  Use &useOf(PlaceId place, Mode mode) {
    Use *known = findUse(place), &used = known ? *known : addUse(place);
    used.isThroughArgument = followedArgument && used.isThroughArgument && isReachedByArgument(place);
    used.modes |= mode;
    return used;
  }
  Value &use(PlaceId place, Mode mode) { return useOf(place, mode).value; }
  Value &access(PlaceId place, bool isWrite);
  void refuseSecondRacyValue();
  Value blankOf(PlaceId place);
  std::pair<int64_t, int64_t> nextChunk(Value to, Value from, int64_t first, int64_t end, bool isBackward);
  void replaceEverywhere(StateStore::Traits traits, llvm::function_ref<Value(Value)> replacement);
  void forEachValue(StateStore::Traits traits, llvm::function_ref<void(Value)> visit);
  void mindLocks(PlaceId place, Value old, const char *what);
  Value readForCopy(Value from, unsigned size);
  Value findReferrer(Value pointer);
  ObjectFacts factsOf(Value pointer, bool isAccess) override;
  int64_t alignmentOf(Value pointer) override;
  Value read(Value pointer, unsigned size) override;
  void write(Value pointer, unsigned size, Value value) override;
  bool fill(Value to, int64_t byte, int64_t count) override;
  bool copy(Value to, Value from, int64_t count) override;
  Value locateOwn(VarId variable) override { return Value::pointer(places.variable(variable, self, 0)); }
  Value declare(const Instruction &now, int64_t bytes) override;
  void destroy(Value pointer) override;
  void destroyAbove(size_t calls) override;
  Value readUnset(Value pointer, ScalarType type, const std::string &name) override;

  // The heap, and where objects lie (StepHeap.cpp).
  ObjectId nextBlock(uint32_t family);
  ObjectId anyBlock(uint32_t family);
  void releaseBlock(const Object &block);
  void forgetOrder(ObjectId id);
  Value allocate(TypeId element, int64_t bytes, bool hasZeros, int64_t alignment, int64_t form) override;
  void noteType(Value pointer, TypeId element) override;
  bool isReused(Value a, Value b) override;
  bool isBelow(ObjectId a, ObjectId b) override;

  // Operators (StepOperators.cpp).
  void keep(Origin origin);
  static Value ignoring(Origin origin) { return {origin, Kind::Ignored}; }
  Value ignoreResult(const Instruction &now);
  Interval intervalOf(Value value, ScalarType type) const;
  Value widenInputs(const Instruction &now);
  Value decide(Value value) override;
  std::optional<Value> computeLazily(const Instruction &now) override;
  Value retype(Value value, ScalarType type) override;
  bool isTrue() override;
  Value willStore(Value value) override;

  // Inputs (StepInputs.cpp).
  Value valueOf(InputRange range);
  Value newInput(int64_t low, int64_t high);
  Value anyOf(ScalarType type, int64_t low, int64_t high);
  Value readClock();
  bool hasPassed();
  Value requireClock();
  Value narrowTime(Value time, int64_t low, int64_t high);
  std::optional<Value> computeOnTime(const Instruction &now);
  bool hasManyValues(Value value) const;
  bool isOnlyCopy(size_t position);
  Value narrow(Value input, int64_t low, int64_t high);
  Value splitAt(Value input, llvm::ArrayRef<int64_t> starts);
  int64_t lowestOf(Value value) const { return value.kind == Kind::Arbitrary ? rangeOf(value).low : value.bits; }
  Value pick(Value input);
  std::optional<Value> computeOnInput(const Instruction &now);
  Value input(InputId id, ScalarType type, uint64_t element) override;

  // Threads (StepThreads.cpp).
  bool exists(int64_t thread);
  int64_t admit();
  Value start(const Instruction &now);
  void halt();
  int64_t findThread();
  void forget(ThreadId thread, bool isJoined);
  llvm::SmallVector<ThreadId> sleepersAt(Value object);
  bool sleep();
  void mindWaiters(Value start, int64_t bytes);
  bool isSleptAtOrWith(Value object);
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

  // Equal threads (StepSymmetry.cpp).
  llvm::SmallVector<ThreadId> membersOf(FunctionId routine);
  Value hideArgument(FunctionId routine, Value argument);
  Value startMember(ThreadId thread, FunctionId routine);
  struct Routine;
  bool isReachedByArgument(PlaceId id);
  bool handsOver(Value pointer);
  void noteEscape(Value value);
  void noteOnArguments(FunctionId routine, bool Routine::*fact);
  bool holdsForArguments(Value argument, llvm::function_ref<bool(Value)> test);
  void freeArgument(Value argument);
  bool mayChangeLater(Value value) const;
  void endMember();
  int64_t findMember(Value handle, bool joins);
  void noteFinding(ThreadId thread, bool byHandle);
  bool runOnArgument(const Instruction &now);
  Value loadThroughArgument(const Instruction &now, Value argument);

  // Locks that are taken later (StepDeferral.cpp).
  FunctionId findAcquisition() const;
  bool defer(const Instruction &now);
  bool mayPassLock(const Instruction &next) const;
  void pushAcquisition();

  // States with more sleepers (StepSleepers.cpp).
  bool standsBeforeLock(Word frames) const;
  void noteSleep(Value object, Value mutex);
  void noteLookAtSleepers(Value object);
  void noteUnusualWaiting();
  void noteWaking(Value object, Waking waking);
  void noteChangeOfOthers();

  // Rounds that equal threads share (StepRounds.cpp).
  void findSharedLoops();
  void enterSharedLoop(SharedLoop &loop, const Instruction &test);
  std::optional<Value> countSharedRound(SharedLoop &loop);

  std::vector<LiveRegisters> live;     ///< By address.
  UnboundedLoops unbounded;            ///< An exact machine needs none.
  std::vector<int64_t> frameBytes;     ///< By function, these are the least bytes that a call takes on the stack.
  int64_t stackOfThreads = UsualStack; ///< The least that some thread has been started with.
  IgnoredNumbers ignored;
  StepObserver *observer = nullptr;
  Word before = 0;
  ThreadId self = 0;
  uint32_t variants = 0;
  std::vector<Choice> choices;
  size_t choicesMade = 0;
  Step *step = nullptr;
  std::vector<uint32_t> useOfPlace; ///< A position in Step::uses, which counts only if that use is of this place.
  unsigned atomicDepth = 0, rounds = 0;
  unsigned quietDepth = 0; ///< So many of the atomic sections are quiet ones.
  bool isForgotten = false, isNextDetached = false;
  bool isAtHead = false; ///< The step has begun its thread or a round, and no section since.
  bool isPausedAtHead = false;
  const FunctionId acquisition;      ///< The function that takes a deferred lock, or None if none is deferred.
  std::optional<Value> deferredLock; ///< The thread has gone on without it in this step.
  // These two are by the bits of the address of a condition variable.
  llvm::DenseMap<uint64_t, Value> mutexOfSleepers;
  llvm::DenseMap<uint64_t, uint64_t> kindOfSleepers; ///< It is 0 if they have differed.
  bool mayPreferSleepers = false;
  bool changesOthers = false; ///< A thread has changed what another one owns, without having its name.
  ObjectId newest = 0;        ///< This step has just made it, and has not written to it.
  std::vector<InputRange> ranges;
  std::map<InputRange, int64_t> rangeIds;
  std::map<Address, std::set<std::pair<int64_t, int64_t>>> widenedInputs;
  bool hasUncheckedInput = false;
  std::vector<SharedLoop> sharedLoops;
  std::vector<uint32_t> sharedLoopAt; ///< By the address of its test and its step. It is empty if there is none.

  std::optional<HiddenArgument> followedArgument; ///< The running instruction reads through it.

  // The machine learns what the program does, and pays for nothing else.
  bool comparesFreed = false, detaches = false, followsWaiters = false, needsClock = false, hasHiddenPointers = false;
  struct Routine {
    std::set<ThreadId> threads = {};
    std::optional<Value> result = {};
    bool hasDistinctEnds = false; ///< Threads that have ended may differ in their results, or be named in the state.
    bool freesArguments = false;
    bool sharesArguments = false; ///< Some argument may not be the only pointer to a block of the heap.
    bool isFound[2] = {};         ///< By its own identity, and by a handle.
  };
  std::map<FunctionId, Routine> routines;
  std::set<std::pair<ObjectId, int64_t>> restingObjects; ///< Some thread has slept at these offsets.
};

} // namespace tenon::seq::threads

#endif // TENON_LIB_C_THREADS_STEPMACHINE_H
