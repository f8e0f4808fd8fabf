//===- TraceRecorder.h - The lines and values of a run --------------------===//

#ifndef TENON_LIB_C_THREADS_TRACERECORDER_H
#define TENON_LIB_C_THREADS_TRACERECORDER_H

#include "ThreadRuns.h"

namespace tenon::seq::threads {

SourcePlace sourcePlaceOf(const llvm::SourceMgr &sources, llvm::SMRange range);

/// Replays steps, and keeps what a report says of them.
class TraceRecorder final : private StepObserver {
public:
  struct Hold {
    Value lock;
    ThreadId thread;
    std::string name;
    size_t line;
  };
  /// What the thread of the last step has waited for.
  struct Wait {
    Obstacle obstacle = Obstacle::Lock;
    Value object;
    llvm::SMRange range;
  };

  TraceRecorder(StepMachine &machine, const llvm::SourceMgr &sources, llvm::ArrayRef<Turn> path);

  // These add the beginning of a step in the state after the path, and stay in that state.
  void runToFault(const Step &step);
  Run::Access runToAccess(const Step &step, RacyAccess access);
  Wait runToWait(const Step &step);

  std::string threadName(ThreadId thread) const { return threadNames.lookup(thread); }
  /// The name of what a pointer points to. Blocks of the heap are numbered as the run comes to them.
  std::string nameAt(Value pointer, bool isWhole = false);
  llvm::ArrayRef<Hold> holds() const { return held; }
  Run finish();

private:
  /// An input is shown with a value that it can still have at the end of the run.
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
    std::vector<std::string> asides = {};
    std::vector<Run::Use> uses = {};      ///< Those of all steps of the machine that have a part in it.
    std::vector<Run::Use> variables = {}; ///< What the user's code reads and writes here, also in registers.
    bool isShared = false;                ///< It uses a lock or the like, or memory that is not the thread's own.
    bool startsThread = false, isFalseTest = false, onlyWaits = false;
  };

  void runs(const Instruction &instruction) override;
  void accessed(PlaceId place, Mode mode) override;
  void passed(Value pointer, unsigned size, Value value, bool isWrite) override;
  void decided(bool isTrue) override;
  void narrowed(InputRange range, bool isNew) override;
  void failed() override;

  void replay(Turn turn);
  void noteUses();
  void noteVariable(ThreadId thread, uint32_t variable, bool isWrite);
  void runsPrimitive(ThreadPrimitive primitive);
  llvm::SMRange statementRange() const;
  Line *lineAt(llvm::SMRange range);
  Line *currentLine() { return lineAt(statementRange()); }
  void dropRepetition();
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
  bool isLineOpen = false; ///< What happens next at the same text belongs to the last line.
  size_t linesLeftOut = 0;
  size_t firstLineOfStep = SIZE_MAX;   ///< It is SIZE_MAX while the step of the machine has no line.
  std::vector<Run::Use> unplacedUses;  ///< Those of the steps without a line since the last line.
  std::vector<Run::Use> unplacedReads; ///< Those of variables since the last line.
  /// The objects of Line::variables, by thread and register, or by 0 and a place in memory.
  llvm::DenseMap<std::pair<ThreadId, uint32_t>, uint32_t> variableNumbers;
  llvm::DenseSet<ThreadId> shownCalls; ///< These threads are in a call of the library that has its line.
  bool isMuted = false, endsAtFault = false;
  llvm::DenseMap<ThreadId, std::string> threadNames;
  llvm::StringMap<unsigned> started;
  llvm::DenseMap<ObjectId, size_t> blockNumbers;
  std::vector<Hold> held;
  std::vector<InputRange> inputs;
  llvm::DenseMap<uint32_t, int64_t> inputOfIdentity;
  RacyAccess wanted;
  Run::Access found;
  Wait wait;
};

} // namespace tenon::seq::threads

#endif // TENON_LIB_C_THREADS_TRACERECORDER_H
