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
    std::string name;
    size_t line;
  };
  /// What the thread of the last step has waited for.
  struct Wait {
    WaitReason obstacle = WaitReason::Lock;
    Value object;
    llvm::SMRange range;
  };

  TraceRecorder(StepMachine &machine, const llvm::SourceMgr &sources, llvm::ArrayRef<ScheduledStep> path);

  // These add the beginning of a step from the state at the end of the path, and stay in that state.
  void runToFault(const Step &step);
  Run::Access runToAccess(const Step &step, RacyAccess access);
  Wait runToWait(const Step &step);

  std::string threadName(ThreadId thread) const { return threadNames.lookup(thread); }
  /// Returns the name of what a pointer points to. Heap blocks are numbered in the order in which the run meets them.
  std::string nameAt(Value pointer, bool isWhole = false);
  llvm::ArrayRef<HeldLock> holds() const { return held; }
  Run finish();

private:
  /// A value shown beside a line. An input is shown with a value that it can still have at the end of the run.
  struct Item {
    std::string name;
    Value value;
    ScalarType type;
    bool isWrite = true;
    std::string target = {};
    bool isOfLibrary = false;
  };
  struct Line {
    std::string thread;
    llvm::SMRange range;
    std::string text;
    std::vector<Item> items = {};
    std::vector<std::string> traceNotes = {};
    std::vector<Run::Use> uses = {};      ///< The accesses of all machine steps that contribute to this line.
    std::vector<Run::Use> variables = {}; ///< What the user's code reads and writes here, also in registers.
    bool isShared = false; ///< True if it uses a lock or similar object, or memory that is not the thread's own.
    bool startsThread = false, isFalseTest = false, onlyWaits = false;
  };

  void runs(const Instruction &instruction) override;
  void accessed(PlaceId place, Mode mode) override;
  void transferredValue(Value pointer, unsigned size, Value value, bool isWrite) override;
  void branchTaken(bool isTrue) override;
  void narrowed(InputRange range, bool isNew) override;
  void failed() override;

  void replay(ScheduledStep turn);
  void noteUses();
  void noteVariable(ThreadId thread, uint32_t variable, bool isWrite);
  void recordPrimitive(ThreadPrimitive primitive);
  llvm::SMRange statementRange() const;
  Line *lineAt(llvm::SMRange range);
  Line *currentLine() { return lineAt(statementRange()); }
  void dropRepeatedLine();
  void shorten();
  void add(std::string name, Value value, ScalarType type, bool isWrite);
  Run::Bookkeeping bookkeepingOf(const Line &line) const;
  Run::Step stepOf(const Line &line) const;

  StepMachine &machine;
  const Program &program;
  const llvm::SourceMgr &sources;
  Word state;
  Step last;
  std::vector<Line> lines;
  bool isLineOpen = false; ///< True if further events at the same source range belong to the last line.
  size_t omittedLineCount = 0;
  size_t firstLineOfStep = SIZE_MAX;  ///< SIZE_MAX while the current machine step has no line.
  std::vector<Run::Use> pendingUses;  ///< The accesses of steps without a line, since the last line.
  std::vector<Run::Use> pendingReads; ///< The reads of variables since the last line.
  /// The object numbers in Line::variables, keyed by thread and register, or by 0 and a place in memory.
  llvm::DenseMap<std::pair<ThreadId, uint32_t>, uint32_t> variableNumbers;
  llvm::DenseSet<ThreadId> threadsInShownCall; ///< The threads within a library call that already has its line.
  bool isRecordingOff = false, endsAtFault = false;
  llvm::DenseMap<ThreadId, std::string> threadNames;
  llvm::StringMap<unsigned> started;
  llvm::DenseMap<ObjectId, size_t> blockNumbers;
  std::vector<HeldLock> held;
  std::vector<InputRange> inputs;
  llvm::DenseMap<uint32_t, int64_t> inputOfIdentity;
  RacyAccess wanted;
  Run::Access found;
  Wait wait;
};

} // namespace tenon::seq::threads

#endif // TENON_LIB_C_THREADS_TRACERECORDER_H
