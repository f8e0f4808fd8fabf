//===- Inputs.h - What a test may send ------------------------------------===//

#ifndef TENON_LIB_SERVICES_LOGS_INPUTS_H
#define TENON_LIB_SERVICES_LOGS_INPUTS_H

#include "ValidationContext.h"

namespace tenon::logs {

/// The ID of an action with its arguments.
using TestInputId = uint32_t;
using InputSequence = std::vector<TestInputId>;

/// The line that resets the program under test to its initial state.
constexpr llvm::StringRef ResetLine = R"({"reset":true})";

class Inputs {
public:
  Inputs(ValidationContext &system, uint64_t seed);

  /// Returns true if tests send this rule's action. Library calls and the clearing of buffers are internal to a model.
  bool isTestInput(const StepRule &rule) const;
  /// Returns the ID of an action with the arguments at the start of `message`. The rest of `message` is ignored.
  TestInputId internInput(const NamedAction &action, llvm::ArrayRef<int64_t> message);
  const NamedAction &actionOf(TestInputId input) const { return *callOfInput[input].first; }
  const ScalarValues &argumentsOf(TestInputId input) const { return callOfInput[input].second; }
  llvm::json::Object requestOf(TestInputId input) const;

  struct AllowedInputs {
    std::vector<TestInputId> inputs; ///< The inputs that the model accepts in every one of the states, sorted.
    std::string
        requiredOutput; ///< If the model must produce an output now, the text of one possible output. Otherwise empty.
  };
  /// Returns what a test may send in these states. The result is valid until the next call.
  const AllowedInputs &allowedInputsIn(llvm::ArrayRef<NodeRef> states);

  Stepper stepper; ///< Executes the model's steps, and tries only a sample of an input's values if there are many.

private:
  /// A summary of the steps enabled in one state, or in all states of a cycle of silent steps. Excludes crashes and
  /// restarts.
  struct EnabledSteps {
    std::vector<TestInputId> inputs;
    bool hasOutput = false;
    /// True if the state has an output or an unlogged action, or a failing step other than an input.
    bool actsWithoutInput = false;
    bool hasSilentStep = false, hasCrashed = false;

    void merge(const EnabledSteps &other);
  };

  AllowedInputs findAllowedInputs(llvm::ArrayRef<NodeRef> states);
  /// Summarizes the steps enabled in a state. If some are outputs, sets `output` to the text of one.
  EnabledSteps enabledStepsIn(const Row &row, std::string &output);

  ValidationContext &context;
  llvm::DenseSet<LabelId>
      crashLabels; ///< The labels of crashes and restarts, which the program under test is never required to perform.
  std::map<uint32_t, Location> crashedLocationOf; ///< The location of each component after a crash.
  std::vector<std::pair<const NamedAction *, ScalarValues>> callOfInput;
  std::map<std::pair<const NamedAction *, ScalarValues>, TestInputId> inputOfCall;
  llvm::StringMap<AllowedInputs> allowedInputsCache;
};

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_INPUTS_H
