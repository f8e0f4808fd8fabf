//===- TestPlan.h - Tests for each transition of a small model ------------===//

#ifndef TENON_LIB_SERVICES_LOGS_TESTPLAN_H
#define TENON_LIB_SERVICES_LOGS_TESTPLAN_H

#include "Inputs.h"

namespace tenon::logs {

/// The model as a Mealy machine, from which tests are generated. Where the model is nondeterministic after an input,
/// the plan picks one branch. That cannot cause a false failure, since replies are checked against the full model.
class TestPlan {
public:
  /// Builds the Mealy machine. The plan is empty if it would have more than `maxTransitions` transitions.
  TestPlan(ValidationContext &system, Inputs &table, size_t maxTransitions);

  struct Edge {
    uint32_t from, to;
    TestInputId input;
    std::string output;
  };
  /// Returns a shortest input sequence that ends with this transition.
  InputSequence pathThrough(const Edge &edge) const;
  /// Returns short input sequences whose outputs together distinguish a state from all others, as far as a bounded
  /// search can find them.
  llvm::ArrayRef<InputSequence> identifyingSuffixes(uint32_t state);
  size_t stateCount() const { return states.size(); }

  std::vector<Edge> edges; ///< The transitions of the Mealy machine, in breadth-first order.

private:
  struct State {
    NodeRef node;
    size_t incomingEdge; ///< The edge by which the state was found.
    std::map<TestInputId, size_t> edgeByInput = {};
    std::optional<std::vector<InputSequence>> identifyingSuffixes = {};
  };

  uint32_t runUntilInput(Row row, std::string &output);
  const Edge *edgeOf(uint32_t state, TestInputId input) const;
  InputSequence distinguishingSuffix(uint32_t first, uint32_t second) const;
  bool distinguishes(const InputSequence &test, uint32_t first, uint32_t second) const;

  ValidationContext &context;
  Inputs &inputs;
  std::vector<State> states;
  llvm::StringMap<uint32_t> stateIndexByKey;
};

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_TESTPLAN_H
