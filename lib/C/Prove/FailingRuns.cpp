//===- FailingRuns.cpp - Violations beyond the bound ----------------------===//

#include "FailingRuns.h"

#include "tenon/C/Lower/Translation.h"
#include "tenon/Support/Tuning.h"

#include <random>

using namespace llvm;

namespace tenon::seq {

namespace {

/// Records the input values that a run reads. A long run reads zeros once the given values are used up, so zeros beyond
/// a limit are counted instead of listed.
struct InputRecorder final : RunObserver {
  explicit InputRecorder(const Program &program) : program(program) {}

  void took(InputId id, uint64_t element, const Number &value) override {
    constexpr size_t MaxInputsBeforeOmittingZeros = 10'000;
    unsigned repeated = readCountByInputName[program.inputs[id].name] += element == 0;
    if (value == 0 && namedInputValues.size() >= MaxInputsBeforeOmittingZeros)
      ++unlistedZeroCount;
    else
      namedInputValues.push_back(
          {nameOfInput(program, id, element, repeated), DataValue{Sort::integer(), {Rational(value)}}});
  }

  const Program &program;
  StringMap<unsigned> readCountByInputName;
  std::vector<Valuation> namedInputValues;
  uint64_t unlistedZeroCount = 0;
};

class InputSampler {
public:
  explicit InputSampler(const Program &program) : program(program) {
    for (const Expr &node : program.exprs)
      if (node.op == Op::Constant && node.source.range.isValid())
        programConstants.push_back(node.constant);
  }

  /// Draws random values for the successive reads of an input. Half of the time, all reads get the same value, since a
  /// long loop may need its condition to stay true.
  std::vector<Number> valuesFor(const Input &input, uint32_t size) {
    bool repeats = random() % 2 == 0;
    std::vector<Number> values(std::min(size, tuning::MaxSampledValuesPerCInput), draw(size));
    InputRange range(program, input.type);
    for (auto [i, value] : enumerate(values)) {
      if (input.array != None && program.variables[input.array].isAggregate) {
        const Variable &whole = program.variables[input.array];
        range = InputRange(program, program.cellType(whole, static_cast<int64_t>(i) % whole.sizeInCells()));
      }
      value = range.clamp(repeats ? value : draw(size));
    }
    return values;
  }

private:
  Number draw(uint32_t size) {
    Number magnitude(static_cast<int64_t>(random() % size));
    switch (random() % 8) {
    case 0:
      return Number(0);
    case 1:
      return -magnitude;
    case 2:
    case 3:
      return magnitude % 3 - 1 + programConstants[random() % programConstants.size()];
    default:
      return magnitude;
    }
  }

  const Program &program;
  std::vector<int64_t> programConstants{1};
  std::mt19937 random;
};

} // namespace

std::optional<Answer> findViolationOnInputs(const Program &program, const SourceMgr &sources,
                                            const BoundedOptions &options, const InputValues &inputs,
                                            const Budget &budget) {
  InputRecorder taken(program);
  if (!Runner(program, budget).run(inputs, unboundedRunOptions(options), Substitution(), {}, &taken).isError())
    return std::nullopt;
  std::optional<Answer> violation =
      replayViolation(program, sources, options, inputs, std::move(taken.namedInputValues), budget);
  if (violation && taken.unlistedZeroCount != 0)
    violation->notes.emplace_back("the inputs that are not listed are 0");
  return violation;
}

std::optional<InputValues> sampleFailingInputs(const Program &program, const BoundedOptions &options,
                                               const Budget &budget) {
  if (program.inputs.empty())
    return std::nullopt;
  InputSampler sampler(program);
  Runner runner(program, budget);
  RunOptions running = unboundedRunOptions(options);
  for (uint32_t size : {16U, 128U, 1024U, 4096U, 32768U}) {
    running.maxSteps = tuning::CSamplingRunStepsPerSize * size;
    for (uint64_t steps = 0; steps < tuning::CSamplingStepsPerInputSize && budget.exceeded() == Budget::Limit::None;) {
      InputValues inputs;
      for (const Input &input : program.inputs)
        steps += tuning::CSamplingStepsChargedPerValue * inputs.emplace_back(sampler.valuesFor(input, size)).size();
      Outcome outcome = runner.run(inputs, running);
      if (outcome.isError())
        return inputs;
      steps += tuning::CSamplingStepsChargedPerRun + outcome.steps;
    }
  }
  return std::nullopt;
}

} // namespace tenon::seq
