//===- tenon/Check/Runs/ValueSampler.h - The values that are tried --------===//

#ifndef TENON_CHECK_RUNS_VALUESAMPLER_H
#define TENON_CHECK_RUNS_VALUESAMPLER_H

#include "tenon/Core/Program/Program.h"

namespace tenon {

/// Chooses the values that the environment sends, or that variables begin with. If there are too many, it takes those
/// near the numbers that the system computes with, because that is where its conditions change.
class ValueSampler {
public:
  /// The samples are 0, 1, the `numbers` and their absolute values, and the neighbors of these two kinds. Up to
  /// `maxWhole` rows of values are all tried instead.
  ValueSampler(llvm::ArrayRef<Rational> numbers, uint64_t maxWhole);

  /// A value for each input.
  using Row = std::vector<DataValue>;
  struct Choices {
    std::vector<Row> rows; ///< They are distinct.
    bool isSampled = false;
  };
  /// A sample has all combinations while those are a few dozen, and then pairs them with the samples of each further
  /// input in turn. It does that at once for the inputs after the first `important` ones. Values near zero come first,
  /// since people expect to be shown those. All elements of an array get the same value.
  Choices choicesFor(llvm::ArrayRef<StepInput> inputs, TermContext &terms, size_t important = SIZE_MAX) const;

private:
  std::vector<DataValue> samplesFor(const StepInput &input, TermContext &terms) const;

  std::vector<Rational> samples;
  uint64_t maxWhole;
};

} // namespace tenon

#endif // TENON_CHECK_RUNS_VALUESAMPLER_H
