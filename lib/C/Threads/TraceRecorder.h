//===- TraceRecorder.h - The lines and values of a run --------------------===//

#ifndef TENON_LIB_C_THREADS_TRACERECORDER_H
#define TENON_LIB_C_THREADS_TRACERECORDER_H

#include "ThreadRuns.h"

namespace tenon::seq::threads {

SourcePlace sourcePlaceOf(const llvm::SourceMgr &sources, llvm::SMRange range);

/// Replays steps, and records the source lines and values that a report shows for them.
class TraceRecorder final : private StepObserver {
public:
  struct HeldLock {
    Value lock;
    ThreadId thread;
    std::string threadName;
    size_t traceLineIndex;
  };
  /// What the thread of the last step has waited for.
  struct Wait {
    WaitReason reason = WaitReason::Lock;
    Value object;
    llvm::SMRange range;
  };

  TraceRecorder(StepMachine &machine, const llvm::SourceMgr &sources, llvm::ArrayRef<ScheduledStep> path);

  // These record a step from the state at the end of the path, up to its fault, racy access or wait. The current state
  // does not change, so several threads' steps can be added from it.
  void runToFault(const Step &step);
  Run::RacingAccess runToAccess(const Step &step, RacyAccess access);
  Wait runToWait(const Step &step);

  std::string threadName(ThreadId thread) const { return threadNames.lookup(thread); }
  /// Returns the name of what a pointer points to. Heap blocks are numbered in the order in which the run meets them.
  std::string nameAt(Value pointer, bool isWhole = false);
  llvm::ArrayRef<HeldLock> heldLocks() const { return currentlyHeldLocks; }
  Run finish();

private:
  /// A value shown beside a trace line. For an input, the trace shows one of the values that the input can still have
  /// at the end of the run.
  struct ShownValue {
    std::string name;
    Value value;
    ScalarType type;
    bool isWrite = true;
    std::string valueText = {};
    bool isFromLibrary = false;
  };
  struct Line {
    std::string thread;
    llvm::SMRange range;
    std::string text;
    std::vector<ShownValue> shownValues = {};
    std::vector<std::string> traceNotes = {};
    std::vector<Run::MemoryAccess> accesses = {}; ///< The accesses of all machine steps that contribute to this line.
    std::vector<Run::MemoryAccess> variableAccesses =
        {}; ///< The variables that the user's code reads and writes on this line, including those in registers.
    bool usesSharedState =
        false; ///< True if the line uses a lock or similar object, or memory that is not the thread's own.
    bool startsThread = false, isFalseTest = false, onlyWaits = false;
  };

  void onInstruction(const Instruction &instruction) override;
  void onAccess(PlaceId place, AccessMode mode) override;
  void onLoadOrStore(Value pointer, unsigned size, Value value, bool isWrite) override;
  void onBranch(bool isTrue) override;
  void onInputNarrowed(InputRange range, bool isNew) override;
  void onFault() override;

  void replay(ScheduledStep turn);
  void attachAccessesToLines();
  void recordVariableAccess(ThreadId thread, uint32_t variable, bool isWrite);
  void recordPrimitive(ThreadPrimitive primitive);
  llvm::SMRange statementRange() const;
  Line *lineAt(llvm::SMRange range);
  Line *currentLine() { return lineAt(statementRange()); }
  void dropRepeatedLine();
  void omitMiddleOfLongTrace();
  void addShownValue(std::string name, Value value, ScalarType type, bool isWrite);
  Run::Bookkeeping bookkeepingOf(const Line &line) const;
  Run::Step stepOf(const Line &line) const;

  StepMachine &machine;
  const Program &program;
  const llvm::SourceMgr &sources;
  Word state;
  Step lastStep;
  std::vector<Line> lines;
  bool isLineOpen = false; ///< True if further events at the same source range belong to the last line.
  size_t omittedLineCount = 0;
  size_t firstLineOfStep =
      SIZE_MAX; ///< The index of the first trace line of the current machine step, or SIZE_MAX while the step has none.
  std::vector<Run::MemoryAccess> pendingAccesses; ///< The accesses of recent steps that produced no trace line. They
                                                  ///< are attached to the next line.
  std::vector<Run::MemoryAccess> pendingReads;    ///< The reads of variables since the last line.
  /// The number of each variable in Line::variableAccesses. The key is (thread, variable) for a register, and (0,
  /// place) for memory.
  llvm::DenseMap<std::pair<ThreadId, uint32_t>, uint32_t> variableNumbers;
  llvm::DenseSet<ThreadId>
      threadsInShownCall; ///< The threads that are inside a library call for which the trace already has a line.
  bool isRecordingOff = false, endsAtFault = false;
  llvm::DenseMap<ThreadId, std::string> threadNames;
  llvm::StringMap<unsigned> startCountByRoutine;
  llvm::DenseMap<ObjectId, size_t> blockNumbers;
  std::vector<HeldLock> currentlyHeldLocks;
  std::vector<InputRange> inputs;
  llvm::DenseMap<uint32_t, int64_t> inputIndexOfId;
  RacyAccess accessToFind;
  Run::RacingAccess foundAccess;
  Wait lastWait;
};

} // namespace tenon::seq::threads

#endif // TENON_LIB_C_THREADS_TRACERECORDER_H
