//===- ValueSampler.cpp - Sampling inputs and initial values --------------===//

#include "tenon/Check/Runs/ValueSampler.h"

#include "tenon/Core/Program/FiniteValues.h"
#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon {

static void sortUniqueByMagnitude(std::vector<Rational> &integers) {
  llvm::sort(integers, [](const Rational &a, const Rational &b) {
    return abs(a.numerator) == abs(b.numerator) ? b < a : abs(a.numerator) < abs(b.numerator);
  });
  integers.erase(llvm::unique(integers), integers.end());
}

ValueSampler::ValueSampler(ArrayRef<Rational> numbers, uint64_t maxExhaustive)
    : samples{Rational(), Rational(DynamicAPInt(1))}, maxExhaustive(maxExhaustive) {
  for (const Rational &number : numbers)
    for (int64_t offset : {-1, 0, 1}) {
      samples.emplace_back(number.numerator / number.denominator + offset);
      // Also sample the absolute value: `x - 4` is stored as `x + -4`, but changes its sign at 4.
      samples.emplace_back(abs(number.numerator) / number.denominator + offset);
    }
  sortUniqueByMagnitude(samples);
}

std::vector<DataValue> ValueSampler::samplesFor(const StepInput &input, TermContext &terms) const {
  Sort whole = input.name->sort(), sort = whole.kind == SortKind::Array ? whole.elementSort() : whole;
  std::vector<Rational> fitting;
  fitting.reserve(samples.size());
  for (const Rational &number : samples)
    fitting.push_back(sort.kind == SortKind::Bool ? Rational(DynamicAPInt(number.numerator > 0))
                      : input.low                 ? std::clamp(number, *input.low, *input.high)
                                                  : terms.number(sort, number)->constant());
  // Add both ends of the range. Otherwise all samples may be clamped to the same value.
  if (input.low && sort.kind != SortKind::Bool)
    fitting.insert(fitting.end(), {*input.low, *input.high});
  // Add the greatest bit vector, where sums wrap around.
  if (sort.kind == SortKind::Bits)
    fitting.push_back(terms.number(sort, Rational(DynamicAPInt(-1)))->constant());
  sortUniqueByMagnitude(fitting);
  std::vector<DataValue> values;
  values.reserve(fitting.size());
  for (const Rational &number : fitting)
    values.push_back({whole, std::vector(std::max<size_t>(whole.length, 1), number)});
  return values;
}

ValueSampler::Combinations ValueSampler::combinationsFor(ArrayRef<StepInput> inputs, TermContext &terms,
                                                         size_t important) const {
  std::vector<Combination> rows;
  if (countValues(inputs) <= maxExhaustive) {
    forEachValue(inputs, [&](ArrayRef<DataValue> row) { rows.push_back(row.vec()); });
    return {std::move(rows), /*isSampled=*/false};
  }
  rows.emplace_back();
  for (auto [position, input] : enumerate(inputs)) {
    std::vector<DataValue> values = samplesFor(input, terms);
    bool combinesAll = rows.size() <= (position < important ? tuning::MaxFullyCombinedSamples : 1);
    for (auto [number, row] : enumerate(std::exchange(rows, {})))
      for (const DataValue &value : combinesAll ? ArrayRef(values) : ArrayRef(values[number % values.size()]))
        rows.emplace_back(row).push_back(value);
  }
  return {std::move(rows), /*isSampled=*/true};
}

} // namespace tenon
