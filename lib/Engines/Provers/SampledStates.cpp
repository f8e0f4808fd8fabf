//===- SampledStates.cpp - Random samples of the states at each node ------===//

#include "SampledStates.h"

#include "tenon/Core/Solver/ReadableTerm.h"
#include "tenon/Support/Numbers.h"
#include "tenon/Support/Tuning.h"

#include <random>

using namespace llvm;

namespace tenon {

Term valueIn(const StepGraph &graph, const SampledState &state, Term term) {
  return graph.terms().substitute(term, [&](VariableId id) { return state[graph.positionOf(id)]; });
}

namespace {

class StateSampler {
public:
  explicit StateSampler(const StepGraph &graph) : graph(graph), terms(graph.terms()), samples(graph.size()) {}

  std::vector<std::vector<SampledState>> run(const Budget &budget) {
    for (unsigned runs = 0; runs < tuning::MaxGuessSamplingRuns && attemptedStepCount < tuning::MaxGuessSamplingSteps;
         ++runs)
      if (budget.exceeded() == Budget::Limit::None)
        sampleRandomRun();
    return std::move(samples);
  }

private:
  /// Returns a random input value, usually a small one. If earlier attempts have failed, picks a value near a constant
  /// of the guard, since the guard may reject all small values.
  Term randomInputValue(const Sort &sort, Term guard, bool hasFailed) {
    if (sort.kind == SortKind::Array)
      return terms.fill(randomInputValue(sort.elementSort(), guard, hasFailed), sort.length);
    if (sort.kind == SortKind::Bool)
      return terms.boolean(random() % 2 != 0);
    if (std::vector<Rational> near = hasFailed ? numbersIn(guard) : std::vector<Rational>(); !near.empty()) {
      const Rational &center = near[random() % near.size()];
      return terms.number(sort, center + Integer(static_cast<int64_t>(random() % 3) - 1));
    }
    return terms.number(sort, Integer(random() % 8 == 0 ? 0 : static_cast<int64_t>(random() % 24) - 3));
  }

  bool tryStep(const GraphStep &step, bool hasFailed) {
    ++attemptedStepCount;
    DenseMap<VariableId, Term> inputs;
    for (Term input : step.inputs)
      inputs[input->variable()] = randomInputValue(input->sort(), step.guard, hasFailed);
    auto valueOf = [&](VariableId id) { return inputs.contains(id) ? inputs[id] : currentState[graph.positionOf(id)]; };
    if (terms.substitute(step.guard, valueOf) != terms.boolean(true))
      return false;
    SampledState next = currentState;
    for (const auto &[variable, value] : step.updates)
      next[graph.positionOf(variable)] = terms.substitute(value, valueOf);
    currentState = std::move(next);
    currentNode = step.target;
    return true;
  }

  bool takeRandomStep() {
    ArrayRef<GraphStep> steps = graph.node(currentNode).steps;
    for (unsigned tries = 0; tries < tuning::GuessSamplingTriesPerStep && !steps.empty(); ++tries)
      for (size_t i = 0, first = random() % steps.size(); i < steps.size(); ++i) {
        const GraphStep &step = steps[(first + i) % steps.size()];
        bool goesOn = graph.node(step.target).isRelevant && !graph.node(step.target).violation;
        if (goesOn && (tries == 0 || !step.inputs.empty()) &&
            tryStep(step, 2 * tries >= tuning::GuessSamplingTriesPerStep))
          return true;
      }
    return false;
  }

  void sampleRandomRun() {
    auto isHuge = [](Term value) {
      return value->sort().kind != SortKind::Array &&
             (!isConstant(value) || digitCountOf(value->constant().numerator) > tuning::MaxGuessSampleBits);
    };
    currentState.assign(graph.view().variables().size(), nullptr);
    DenseMap<uint32_t, size_t> added;
    bool isGoing = tryStep(graph.initialStep(), /*hasFailed=*/false);
    for (size_t length = 0; isGoing && length < tuning::MaxGuessSamplingRunLength && none_of(currentState, isHuge);
         ++length) {
      std::vector<SampledState> &known = samples[currentNode];
      if (known.size() < tuning::MaxGuessSamplesPerNode && !is_contained(known, currentState) &&
          ++added[currentNode] <= tuning::MaxGuessSamplesPerRun)
        known.push_back(currentState);
      isGoing = takeRandomStep();
    }
  }

  const StepGraph &graph;
  TermContext &terms;
  std::vector<std::vector<SampledState>> samples;
  std::mt19937 random;
  unsigned attemptedStepCount = 0;
  uint32_t currentNode = 0;
  SampledState currentState;
};

} // namespace

std::vector<std::vector<SampledState>> sampleStates(const StepGraph &graph, const Budget &budget) {
  return StateSampler(graph).run(budget);
}

} // namespace tenon
