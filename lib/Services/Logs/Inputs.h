//===- Inputs.h - What a test may send ------------------------------------===//

#ifndef TENON_LIB_SERVICES_LOGS_INPUTS_H
#define TENON_LIB_SERVICES_LOGS_INPUTS_H

#include "Subject.h"

namespace tenon::logs {

/// The ID of an action with its arguments.
using Input = uint32_t;
using Test = std::vector<Input>;

/// The line that resets the program under test to its initial state.
constexpr llvm::StringRef ResetLine = R"({"reset":true})";

class Inputs {
public:
  Inputs(Subject &system, uint64_t seed);

  /// Returns true if tests send this rule's action. Library calls and the clearing of buffers are internal to a model.
  bool isSent(const StepRule &rule) const;
  /// Returns the ID of an action with the arguments at the start of `message`. The rest of `message` is ignored.
  Input numberOf(const NamedAction &action, llvm::ArrayRef<int64_t> message);
  const NamedAction &actionOf(Input input) const { return *all[input].first; }
  const Numbers &argumentsOf(Input input) const { return all[input].second; }
  llvm::json::Object requestOf(Input input) const;

  struct AllowedInputs {
    std::vector<Input> inputs;  ///< The inputs that the model accepts in every one of the states, sorted.
    std::string requiredOutput; ///< If the model must produce an output now, the text of one possible output. Otherwise empty.
  };
  /// Returns what a test may send in these states. The result is valid until the next call.
  const AllowedInputs &allowedInputsIn(llvm::ArrayRef<NodeRef> states);

  Stepper stepper; ///< Executes the model's steps, and tries only a sample of an input's values if there are many.

private:
  /// A summary of the steps enabled in one state, or in all states of a cycle of silent steps. Excludes crashes and restarts.
  struct EnabledSteps {
    std::vector<Input> inputs;
    bool hasOutput = false;
    /// True if the state has an output or an unlogged action, or a failing step other than an input.
    bool actsWithoutInput = false;
    bool hasSilentStep = false, hasCrashed = false;

    void add(const EnabledSteps &other);
  };

  AllowedInputs findAllowedInputs(llvm::ArrayRef<NodeRef> states);
  /// Summarizes the steps enabled in a state. If some are outputs, sets `output` to the text of one.
  EnabledSteps enabledStepsIn(const Row &row, std::string &output);

  Subject &subject;
  llvm::DenseSet<LabelId> crashLabels; ///< The labels of crashes and restarts, which the program under test is never required to perform.
  std::map<uint32_t, Location> afterCrash; ///< The location of each component after a crash.
  std::vector<std::pair<const NamedAction *, Numbers>> all;
  std::map<std::pair<const NamedAction *, Numbers>, Input> numbers;
  llvm::StringMap<AllowedInputs> cache;
};

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_INPUTS_H
