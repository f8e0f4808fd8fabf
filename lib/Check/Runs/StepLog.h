//===- StepLog.h - Steps without their descriptions -----------------------===//

#ifndef TENON_LIB_CHECK_RUNS_STEPLOG_H
#define TENON_LIB_CHECK_RUNS_STEPLOG_H

#include "tenon/Check/Runs/Run.h"
#include "tenon/Core/Search/Interpreter.h"

namespace tenon {

/// Consecutive steps in a compact form, from which a Recorder can describe them later.
struct StepLog {
  /// A position in the log, with the state there.
  struct Checkpoint {
    Configuration states;
    ConcreteState now;
    size_t position = 0;
    size_t word = 0; ///< Where the next step begins in `inNetwork`.
  };

  void append(const Step &step);
  /// Returns the step of the network that begins at `word`, and advances that to the next one.
  Step read(size_t &word) const;

  std::shared_ptr<const Network> network;
  std::shared_ptr<const ProgramSystem> programs;
  Checkpoint start;
  /// For each step of the network: its two labels, the number of participants, and then each participant with its
  /// target.
  std::vector<uint32_t> inNetwork = {};
  InternedVector<SystemStep> steps = {};   ///< Empty if there is a network.
  InternedVector<ConcreteMove> moves = {}; ///< One entry for each step, which is empty if no program moves.
};

/// Visits Run::Step::inNetwork of all steps, including the omitted ones, until `visit` returns false.
void forEachNetworkStep(llvm::ArrayRef<Run::Step> steps, llvm::function_ref<bool(const Step &)> visit);

} // namespace tenon

#endif // TENON_LIB_CHECK_RUNS_STEPLOG_H
