//===- tenon/Check/Runs/ValueSampler.h - Sampling inputs and initial values -===//

#ifndef TENON_CHECK_RUNS_VALUESAMPLER_H
#define TENON_CHECK_RUNS_VALUESAMPLER_H

#include "tenon/Core/Program/Program.h"

namespace tenon {

/// Chooses the values that the environment sends, or that variables begin with. If there are too many, it samples those
/// near the constants of the system, because conditions change their outcome there.
class ValueSampler {
public:
  /// The samples are 0, 1, the `numbers`, their absolute values, and the neighbors of both. If the inputs have at most
  /// `maxExhaustive` combinations of values, all are tried instead.
  ValueSampler(llvm::ArrayRef<Rational> numbers, uint64_t maxExhaustive);

  /// A value for each input.
  using Combination = std::vector<DataValue>;
  struct Combinations {
    std::vector<Combination> all; ///< The distinct combinations to try.
    bool isSampled = false;
  };
  /// Returns the combinations of input values to try. When sampling, each input's samples are combined with all
  /// combinations so far, as long as there are only a few dozen. Beyond that, and for all inputs after the first
  /// `important` ones, each combination gets just one sample, in rotation. Values near zero come first, since users
  /// expect to see those. All elements of an array get the same value.
  Combinations combinationsFor(llvm::ArrayRef<StepInput> inputs, TermContext &terms, size_t important = SIZE_MAX) const;

private:
  std::vector<DataValue> samplesFor(const StepInput &input, TermContext &terms) const;

  std::vector<Rational> samples;
  uint64_t maxExhaustive;
};

} // namespace tenon

#endif // TENON_CHECK_RUNS_VALUESAMPLER_H
