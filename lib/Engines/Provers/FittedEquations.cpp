//===- FittedEquations.cpp - Fits polynomial equations to sampled states --===//
//
// Each monomial has a matrix column with its values in the states. Gaussian elimination takes the monomials by
// ascending degree, and a column that depends on the earlier ones gives an equation.
//
//===----------------------------------------------------------------------===//

#include "FittedEquations.h"

#include "tenon/Core/Program/LinearForm.h"
#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon {

namespace {

constexpr int64_t FittingPrime = 2147483647;

struct Monomial {
  SmallVector<size_t, 4> factors; ///< The indices of its factors, in ascending order.
  Term term;
  std::vector<int64_t> valueInSample;
};

class ColumnBasis {
public:
  /// Adds the column of values of monomial `number`. If it is linearly dependent on the earlier columns, returns the
  /// coefficients of a linear combination of the monomials that is 0 in all states.
  std::optional<std::vector<int64_t>> add(std::vector<int64_t> column, size_t number) {
    size_t height = column.size();
    column.resize(height + tuning::MaxFittedMonomials);
    column[height + number] = 1;
    for (const auto &[pivot, earlier] : columns)
      if (int64_t factor = column[pivot])
        for (size_t i = 0; i < column.size(); ++i)
          column[i] = (column[i] + (FittingPrime - factor) * earlier[i]) % FittingPrime;
    size_t pivot = find_if(column, [](int64_t value) { return value != 0; }) - column.begin();
    if (pivot >= height)
      return ArrayRef(column).drop_front(height).vec();
    int64_t inverse = inverseOf(column[pivot]);
    for (int64_t &value : column)
      value = value * inverse % FittingPrime;
    columns.emplace_back(pivot, std::move(column));
    return std::nullopt;
  }

  size_t rank() const { return columns.size(); }

private:
  static int64_t inverseOf(int64_t value) {
    int64_t power = 1;
    for (int64_t exponent = FittingPrime - 2; exponent != 0; exponent /= 2, value = value * value % FittingPrime)
      if (exponent % 2 != 0)
        power = power * value % FittingPrime;
    return power;
  }

  std::vector<std::pair<size_t, std::vector<int64_t>>> columns;
};

} // namespace

/// Builds an equation from coefficients modulo the prime, scaled by the least factor that makes all of them small.
/// Returns null if there is no such factor.
static Term equationWithSmallCoefficients(ArrayRef<int64_t> coefficients, ArrayRef<Monomial> products,
                                          TermContext &terms) {
  for (int64_t multiple = 1; multiple <= tuning::MaxFittedEquationScale; ++multiple) {
    auto scaled = [&](int64_t value) {
      return (value * multiple + FittingPrime / 2) % FittingPrime - FittingPrime / 2;
    };
    if (any_of(coefficients, [&](int64_t value) { return std::abs(scaled(value)) > tuning::MaxFittedCoefficient; }))
      continue;
    Term sides[] = {terms.integer(0), terms.integer(0)};
    for (auto [coefficient, product] : zip(coefficients, products)) {
      Term &side = sides[scaled(coefficient) < 0];
      side = terms.add(terms.multiply(terms.integer(std::abs(scaled(coefficient))), product.term), side);
    }
    return terms.equal(sides[0], sides[1]);
  }
  return nullptr;
}

std::vector<Term> fitEquations(const StepGraph &graph, ArrayRef<Term> factors, ArrayRef<SampledState> states) {
  TermContext &terms = graph.terms();
  std::vector<std::vector<int64_t>> values(factors.size());
  for (auto [factor, column] : zip(factors, values))
    for (const SampledState &state : states) {
      Term value = valueIn(graph, state, factor);
      column.push_back(isConstant(value) ? int64_t(mod(value->constant().numerator, DynamicAPInt(FittingPrime))) : 0);
    }
  std::vector<Term> equations;
  std::vector<Monomial> taken, solved;
  std::deque<Monomial> pending{{{}, terms.integer(1), std::vector<int64_t>(states.size(), 1)}};
  ColumnBasis basis;
  for (; !pending.empty() && taken.size() < tuning::MaxFittedMonomials &&
         basis.rank() + tuning::MinSurplusSamplesForFit < states.size();
       pending.pop_front()) {
    const Monomial &product = pending.front();
    if (any_of(solved, [&](const Monomial &part) { return std::ranges::includes(product.factors, part.factors); }))
      continue;
    taken.push_back(product);
    if (std::optional<std::vector<int64_t>> coefficients = basis.add(product.valueInSample, taken.size() - 1)) {
      equations.push_back(equationWithSmallCoefficients(*coefficients, taken, terms));
      solved.push_back(product);
      continue;
    }
    size_t first = product.factors.empty() ? 0 : product.factors.back();
    for (size_t next = first; next < factors.size() && product.factors.size() < tuning::MaxFittedDegree; ++next) {
      Monomial &longer = pending.emplace_back(product);
      longer.factors.push_back(next);
      longer.term = terms.multiply(longer.term, factors[next]);
      for (auto [value, factor] : zip(longer.valueInSample, values[next]))
        value = value * factor % FittingPrime;
    }
  }
  llvm::erase(equations, nullptr);
  return equations;
}

} // namespace tenon
