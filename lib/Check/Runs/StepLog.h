//===- StepLog.h - Steps without their descriptions -----------------------===//

#ifndef TENON_LIB_CHECK_RUNS_STEPLOG_H
#define TENON_LIB_CHECK_RUNS_STEPLOG_H

#include "tenon/Check/Runs/Run.h"
#include "tenon/Core/Search/Interpreter.h"

namespace tenon {

/// Consecutive steps in a compact form, which a Recorder can later expand into Run::Steps.
struct StepLog {
  /// A position in the log, with the state there.
  struct Checkpoint {
    Configuration networkState;
    ConcreteState programState;
    size_t position = 0;
    size_t encodedOffset = 0; ///< The index in `encodedNetworkSteps` at which the next step begins.
  };

  void append(const Step &step);
  /// Decodes the network step that begins at index `word` of `encodedNetworkSteps`, and advances
  /// `word` to the next step.
  Step readNetworkStep(size_t &word) const;

  std::shared_ptr<const Network> network;
  std::shared_ptr<const ProgramSystem> programs;
  Checkpoint start;
  /// The encoded steps of the network. Each has its two labels, the number of participants, and then each participant
  /// with its target state.
  std::vector<uint32_t> encodedNetworkSteps = {};
  InternedVector<SystemStep> steps = {}; ///< The steps of the programs. Empty if there is a network.
  InternedVector<ConcreteMove> moves =
      {}; ///< The program transitions and inputs of each step. An entry is empty if no program takes part in its step.
};

/// Visits Run::Step::networkStep of all steps, including the omitted ones, until `visit` returns false.
void forEachNetworkStep(llvm::ArrayRef<Run::Step> steps, llvm::function_ref<bool(const Step &)> visit);

} // namespace tenon

#endif // TENON_LIB_CHECK_RUNS_STEPLOG_H
