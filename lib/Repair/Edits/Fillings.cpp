//===- Fillings.cpp - Candidate fillings of a hole ------------------------===//

#include "tenon/Repair/Edits/Fillings.h"

#include "tenon/Support/Tuning.h"

#include "llvm/ADT/StringExtras.h"

#include <bit>
#include <cmath>
#include <random>

using namespace llvm;

namespace tenon {

struct Fillings::Operator {
  StringRef text;
  FillingPrecedence precedence;
  double (*apply)(double, double);
  bool needsNumbers = true;
};

Fillings::Fillings(Hole given) : hole(std::move(given)) {
  for (const HoleTerm &term : hole.terms)
    if (term.sort() != DataType::boolean() && !is_contained(sorts, term.sort()))
      sorts.push_back(term.sort());
}

/// Returns the value of a term in each sampled valuation. A variable's values are drawn from its bounds and from the
/// constants and their neighbors, since comparisons change their result there.
std::vector<double> Fillings::sampleValuesOf(const HoleTerm &sampled, unsigned seed) const {
  DataType type = sampled.type;
  if (sampled.role >= HoleTerm::Role::Constant)
    return std::vector<double>(tuning::FillingSampleValuations, static_cast<double>(sampled.value));
  // Ignore a bound that lies beyond all 32-bit constants.
  auto bound = [&](const DynamicAPInt &number) {
    return type.isRangeOrEnum() && abs(number) < INT32_MAX ? std::optional<double>(int64_t(number)) : std::nullopt;
  };
  std::optional<double> low = bound(type.low()), high = bound(type.high());
  std::set<double> values{low.value_or(0), type == labelType() ? 1 : high.value_or(1)};
  double distance = type == DataType::real() ? 0.5 : sampled.sort() == DataType() ? 1 : 0;
  for (const HoleTerm &term : hole.terms)
    if (auto known = static_cast<double>(term.value);
        term.role >= HoleTerm::Role::Constant && term.type == sampled.sort())
      for (double value : {known - distance, known, known + distance})
        if (value >= low.value_or(value) && value <= high.value_or(value))
          values.insert(value);
  std::vector<double> pool(values.begin(), values.end()), drawn(tuning::FillingSampleValuations);
  std::mt19937 random(seed);
  for (double &value : drawn)
    value = pool[random() % pool.size()];
  return drawn;
}

void Fillings::addIfDistinct(DataType sort, unsigned size, Expression expression) {
  uint64_t hash = 0;
  for (double value : expression.sampledValues) // Adding zero makes a negative zero positive.
    hash = std::rotl((hash + std::bit_cast<uint64_t>(value + 0.0) + 1) * 0x9e3779b97f4a7c15, 29);
  if (size + 2 > MaxSize)
    expression.sampledValues = std::vector<double>();
  if (seenValueHashes.emplace(sort.name(), hash).second)
    expressionCache[{sort.name(), size}].push_back(std::move(expression));
}

void Fillings::addTerms(DataType sort, unsigned size) {
  for (auto [number, term] : enumerate(hole.terms)) {
    bool isNegated = sort == DataType::boolean() && term.size + 1 == size;
    if (term.sort() != sort || (term.size != size && !isNegated))
      continue;
    bool hasSign = isNegated || term.text.starts_with("-");
    Expression expression{(isNegated ? "!" : "") + term.text,
                          hasSign ? FillingPrecedence::Negation : FillingPrecedence::Primary, term.role,
                          sampleValuesOf(term, number)};
    if (isNegated)
      for (double &value : expression.sampledValues)
        value = 1 - value;
    addIfDistinct(sort, size, std::move(expression));
  }
  if (sort != DataType::boolean() || size != 1)
    return;
  for (bool value : {true, false}) {
    std::string text = isa<ast::ProcessDefinition>(hole.definition) ? utostr(value) : toStringRef(value).str();
    addIfDistinct(sort, size,
                  {text, FillingPrecedence::Primary, HoleTerm::Role::Literal,
                   std::vector<double>(tuning::FillingSampleValuations, value)});
  }
}

/// Adds the expressions `left op right` of one size. The left operand of a condition must not be constant. A factor or
/// divisor must be constant, so that all engines support the result.
void Fillings::addBinaryExpressions(const Operator &op, DataType operands, DataType sort, unsigned size) {
  using Role = HoleTerm::Role;
  const std::vector<Expression> &results = expressionCache[{sort.name(), size}];
  size_t most = results.size() + tuning::MaxFillingsPerOperator, pairs = 0;
  auto tighter = static_cast<FillingPrecedence>(static_cast<int>(op.precedence) + 1);
  auto fits = [&](const Expression &left, const Expression &right) {
    if (sort == DataType::boolean())
      return left.role < Role::Constant;
    bool isFactor = right.role == Role::Parameter || (right.role > Role::Parameter && right.sampledValues.front() > 1);
    return std::min(left.role, right.role) != Role::Literal &&
           (op.precedence != FillingPrecedence::Product || isFactor);
  };
  // Start with operands of equal size, because the limits on the number of candidates may cut off the later
  // combinations.
  for (unsigned larger = size / 2; larger + 2 <= size; ++larger)
    for (unsigned leftSize : std::set{larger, size - 1 - larger})
      for (const Expression &left : expressionsOfSize(operands, leftSize))
        for (const Expression &right : expressionsOfSize(operands, size - 1 - leftSize)) {
          if (!fits(left, right))
            continue;
          if (results.size() >= most || ++pairs > tuning::MaxFillingOperandPairs)
            return;
          std::vector<double> values(tuning::FillingSampleValuations);
          std::transform(left.sampledValues.begin(), left.sampledValues.end(), right.sampledValues.begin(),
                         values.begin(), op.apply);
          addIfDistinct(
              sort, size,
              {join_items(" ", left.parenthesizedFor(op.precedence), op.text, right.parenthesizedFor(tighter)),
               op.precedence, std::min(left.role, right.role), std::move(values)});
        }
}

const std::vector<Fillings::Expression> &Fillings::expressionsOfSize(DataType sort, unsigned size) {
  using enum FillingPrecedence;
  static constexpr Operator Operators[] = {
      {"&&", And, [](double a, double b) { return std::min(a, b); }},
      {"||", Or, [](double a, double b) { return std::max(a, b); }},
      {"==", Comparison, [](double a, double b) -> double { return a == b; }, false},
      {"<", Comparison, [](double a, double b) -> double { return a < b; }},
      {">", Comparison, [](double a, double b) -> double { return a > b; }},
      {"!=", Comparison, [](double a, double b) -> double { return a != b; }, false},
      {"<=", Comparison, [](double a, double b) -> double { return a <= b; }},
      {">=", Comparison, [](double a, double b) -> double { return a >= b; }},
      {"+", Sum, [](double a, double b) { return a + b; }},
      {"-", Sum, [](double a, double b) { return a - b; }},
      {"%", Product, [](double a, double b) { return b == 0 ? 0 : a - b * std::trunc(a / b); }},
      {"*", Product, [](double a, double b) { return a * b; }},
      {"/", Product, [](double a, double b) { return b == 0 ? 0 : std::trunc(a / b); }},
  };
  auto [entry, isNew] = expressionCache.try_emplace({sort.name(), size});
  if (!isNew || size == 0)
    return entry->second;
  expressionsOfSize(sort, size - 1); // Build the smaller sizes first, so that the shortest equivalent is kept.
  addTerms(sort, size);
  for (const Operator &op : Operators) {
    if (sort != (op.precedence <= Comparison ? DataType::boolean() : DataType()))
      continue;
    for (DataType operands : sorts)
      if (op.precedence == Comparison && (!op.needsNumbers || operands == DataType()))
        addBinaryExpressions(op, operands, sort, size);
    if (op.precedence != Comparison || !op.needsNumbers)
      addBinaryExpressions(op, sort, sort, size);
  }
  return entry->second;
}

void Fillings::addExpressionCandidates(unsigned size) {
  for (DataType sort : hole.type ? std::vector{fillingSortOf(*hole.type)} : sorts)
    for (const Expression &expression : expressionsOfSize(sort, size)) {
      // A constraint `[e]` needs a variable, or it would be parsed as a label.
      if (hole.role == Hole::Role::Constraint && expression.role >= HoleTerm::Role::Parameter)
        continue;
      // Skip enumeration constants as array indices, where the number is clearer.
      if (sort.isEnum() && expression.role == HoleTerm::Role::Constant &&
          hole.enclosingNodes.end()[-2].is<ast::PathExpr, ast::PartExpr>())
        continue;
      candidatesBySize[size].push_back(
          {.text = expression.parenthesizedFor(hole.precedence),
           .isTrivial = hole.role != Hole::Role::Value && expression.role >= HoleTerm::Role::Constant});
    }
}

void Fillings::addAssignments(unsigned size) {
  bool isStatement = hole.role == Hole::Role::Statement;
  for (const HoleTerm &place : hole.terms) {
    if (place.role != HoleTerm::Role::Variable || place.size >= size)
      continue;
    if (isStatement && place.sort() == DataType() && place.size + 1 == size)
      for (const char *op : {"++", "--"})
        candidatesBySize[size].push_back({place.text + op});
    for (const Expression &value : expressionsOfSize(place.sort(), size - 1 - place.size))
      if (value.text != place.text)
        candidatesBySize[size].push_back({place.text + (isStatement ? " = " : " := ") + value.text});
  }
}

/// Adds the calls whose text starts with `head` and continues with arguments of the types `operands`, whose sizes add
/// up to `rest`.
void Fillings::addCalls(const std::string &head, ArrayRef<DataType> operands, unsigned rest, unsigned size) {
  if (operands.empty()) {
    if (rest == 0)
      candidatesBySize[size].push_back({head + ")"});
    return;
  }
  size_t most = candidatesBySize[size].size() + tuning::MaxFillingsPerOperator;
  for (unsigned own = operands.size() == 1 ? rest : 1; own + operands.size() - 1 <= rest; ++own)
    for (const Expression &argument : expressionsOfSize(operands.front(), own))
      if (candidatesBySize[size].size() < most)
        addCalls(head + argument.text + (operands.size() > 1 ? ", " : ""), operands.drop_front(), rest - own, size);
}

void Fillings::addStatementCandidates(unsigned size) {
  for (const HoleStep &step : hole.steps) {
    if (step.form <= HoleStep::Form::Jump && size == 1) {
      candidatesBySize[size].push_back({step.name, step.form == HoleStep::Form::Jump});
    } else if (step.form == HoleStep::Form::Call) {
      addCalls(step.name + "(", step.operandTypes, size - 1, size);
    } else if (step.form == HoleStep::Form::SetUpdate && size > 2) {
      for (const Expression &value : expressionsOfSize(step.operandTypes.front(), size - 2))
        for (const char *op : {" += ", " -= "})
          candidatesBySize[size].push_back({step.name + op + value.text});
    } else if (step.form == HoleStep::Form::SendOrReceive && size > 2) {
      for (const Expression &value : expressionsOfSize(step.operandTypes.front(), size - 2)) {
        candidatesBySize[size].push_back({step.name + "!" + value.parenthesizedFor(FillingPrecedence::Primary)});
        if (value.role == HoleTerm::Role::Variable && value.precedence == FillingPrecedence::Primary)
          candidatesBySize[size].push_back({step.name + "?" + value.text});
      }
    }
  }
}

ArrayRef<Fillings::Candidate> Fillings::candidatesOfSize(unsigned size) {
  auto [entry, isNew] = candidatesBySize.try_emplace(size);
  if (!isNew || size > MaxSize)
    return entry->second;
  if (!hole.isStatementOrAction()) {
    addExpressionCandidates(size);
  } else if (size > 0) {
    addAssignments(size);
    addStatementCandidates(size);
  } else if (hole.role == Hole::Role::Statement) {
    entry->second.push_back({.text = "", .isTrivial = true});
  }
  return entry->second;
}

} // namespace tenon
