//===- StepRecorder.h - The events of the steps of a machine --------------===//

#ifndef TENON_LIB_C_THREADS_STEPRECORDER_H
#define TENON_LIB_C_THREADS_STEPRECORDER_H

#include "PlaceNames.h"
#include "ProgramStatements.h"

#include "tenon/C/Threads/ProgramGraph.h"

#include <bitset>

namespace tenon::seq::threads {

/// Threads are told apart by their numbers, so a thread that starts after another has been joined continues that one.
inline ThreadSet bitOfThread(ThreadId thread) {
  return ThreadSet(1) << std::min<ThreadId>(thread - 1, 63);
}

/// Watches all steps of a machine, and ends each after its first ordered event. It serves one attempt to explore a
/// program, and touches the common table of events only when that has succeeded.
class StepRecorder final : public StepObserver {
public:
  StepRecorder(StepMachine &machine, const ProgramStatements &statements, ProgramEvents &common);

  /// The numbers in the graph of a step that the machine has just run. All of them lead to the same state.
  using Numbers = llvm::SmallVector<uint32_t, 2>;
  Numbers numbersOf(const Step &step) const { return latest.lookup({step.thread, step.variant}); }
  /// The number of the same step for a thread that keeps its turn afterwards in runs without a race.
  uint32_t racyVariantOf(uint32_t number);
  /// Gives a graph its steps and statements.
  void finish(ProgramGraph &graph, const llvm::SourceMgr &sources, bool hasRaces);

  bool isOutdated = false; ///< A topic has turned out to be shared, so the steps so far are too long.
  bool isInexact = false;  ///< Some work has a value that depends on an input, or that is not recorded.

private:
  bool pausesBefore(const Instruction &next) override;
  void runs(const Instruction &instruction) override;
  void passed(Value pointer, unsigned size, Value value, bool isWrite) override;
  void decided(bool isTrue) override;
  void ended(const Step &step) override;

  /// What the running step has done so far.
  struct Draft {
    EventGraph::Step step;
    bool hasOrderedEvent = false, synchronizes = false;
    std::optional<std::pair<EventId, uint32_t>> signal; ///< It comes with its statement.
    uint32_t assertion = None;                          ///< The thread is within this statement,
    size_t depthOfAssertion = 0;                        ///< in a call of this depth.
  };

  EventId numberOf(RunEvent event);
  uint32_t numberOf(const EventGraph::Step &step);
  void add(RunEvent event);
  std::string exactText(Value value, ScalarType type, unsigned size);
  uint32_t currentStatement() const;
  bool managesThread() const;
  bool isShared(const PlaceName &name, PlaceId place);
  void followAssertion(const Instruction &next);
  void noteRead(const PlaceName &name, const std::string &value);
  void noteStore(const PlaceName &name, const std::string &value, bool isLocal);
  bool isConstantOutput(Value pointer);
  void noteOutput(const Instruction &call);
  void noteFree(Value block);
  void noteSynchronization(llvm::StringRef operation, Value object, RunEvent::Role role, bool isSignal = false);
  void runsPrimitive(ThreadPrimitive primitive);

  StepMachine &machine;
  const Program &program;
  const ProgramStatements &statements;
  ProgramEvents &common;
  PlaceNames names;
  llvm::DenseSet<VarId> assertedRegisters; ///< Assertions read these variables,
  llvm::StringSet<> assertedNames;         ///< and have these tokens.
  llvm::StringSet<> localNames;            ///< The user's functions have variables with these names.

  Draft draft;
  std::vector<RunEvent> events; ///< The steps refer to these until finish() is called.
  std::map<std::tuple<RunEvent::Kind, ThreadSet, std::string>, EventId> eventNumbers;
  std::vector<EventGraph::Step> steps;
  std::map<std::tuple<ThreadSet, unsigned, llvm::SmallVector<EventId, 4>, llvm::SmallVector<uint32_t, 1>>, uint32_t>
      stepNumbers;
  llvm::DenseMap<std::pair<ThreadId, uint32_t>, Numbers> latest; ///< By thread and variant.
  llvm::DenseMap<PlaceId, ThreadId> firstUsers;
  llvm::DenseMap<Address, std::bitset<2>> outcomes;             ///< The values that the user's branches have seen.
  llvm::DenseMap<ThreadId, llvm::StringRef> routines;           ///< The first of the user's functions that each runs.
  std::set<std::string> asserted;                               ///< As in ProgramGraph.
  std::set<std::pair<llvm::StringRef, uint32_t>> reads, stores; ///< Topics, with the statements that access them.
};

} // namespace tenon::seq::threads

#endif // TENON_LIB_C_THREADS_STEPRECORDER_H
