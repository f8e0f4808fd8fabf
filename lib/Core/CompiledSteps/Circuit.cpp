//===- Circuit.cpp - Small numbers as Boolean circuits --------------------===//

#include "Circuit.h"

#include "tenon/Support/Tuning.h"

#include "llvm/ADT/Sequence.h"

using namespace llvm;

namespace tenon {

void Circuit::spendOperations(size_t operations) {
  if ((unchargedOps += operations) >= tuning::CircuitOperationsPerCharge)
    gaveUp |= budget.spend(tuning::WorkOfCircuitOperation * std::exchange(unchargedOps, 0)) != Budget::Limit::None;
}

Circuit::Wire Circuit::andOf(ArrayRef<Wire> wires) {
  SmallVector<Wire, 8> parts;
  for (Wire wire : wires) {
    if (wire == 0)
      return 0;
    if (wire != 1)
      parts.push_back(wire);
  }
  std::sort(parts.begin(), parts.end());
  parts.erase(llvm::unique(parts), parts.end());
  if (parts.size() < 2 || gaveUp)
    return parts.empty() ? 1 : parts.front();
  for (size_t i = 1; i < parts.size(); ++i)
    if (parts[i] == negated(parts[i - 1]))
      return 0;
  spendOperations(parts.size());
  if (Wire known = wireOfOperands.lookup(parts))
    return known;
  gates.push_back({ArrayRef(parts).copy(allocator)});
  return wireOfOperands[gates.back().operands] = 2 * (gates.size() - 1);
}

Circuit::Wire Circuit::orOf(ArrayRef<Wire> wires) {
  return negated(andOf(to_vector<8>(map_range(wires, negated))));
}

int64_t Circuit::toInt64OrGiveUp(const Rational &value) {
  gaveUp |= !SmallDomain{-FirstOpaqueValue, FirstOpaqueValue - 1}.contains(value);
  return gaveUp ? 0 : static_cast<int64_t>(value.numerator);
}

Circuit::Number Circuit::input(SmallDomain domain) {
  uint32_t first = gates.size(), count = domain.size() == 2 ? 1 : domain.size();
  gates.resize(first + count, {{}, first, count});
  ValueCases cases;
  for (uint32_t i : seq<uint32_t>(domain.size()))
    cases.emplace_back(domain.low + i, count == 1 ? 2 * first + 1 - i : 2 * (first + i));
  return numberFromCases(std::move(cases));
}

Circuit::Number Circuit::partlyOpaqueInput(SmallDomain domain, ArrayRef<int64_t> values) {
  SmallVector<int64_t, 8> all;
  int64_t next = domain.low;
  auto addGapBelow = [&](int64_t end) {
    if (next < end)
      opaqueBounds[all.emplace_back(nextOpaqueValue++)] = {next, end - 1};
  };
  for (int64_t value : values)
    if (value >= domain.low && value <= domain.high) {
      addGapBelow(value);
      all.push_back(value);
      next = value + 1;
    }
  addGapBelow(domain.high + 1);
  if (all.size() == 1)
    return constant(all.front());
  ValueCases cases = casesOf(input({0, std::ssize(all) - 1}));
  for (int64_t &value : make_first_range(cases))
    value = all[value];
  return numberFromCases(std::move(cases));
}

std::optional<SmallDomain> Circuit::boundsOf(int64_t value) const {
  if (!isOpaque(value))
    return SmallDomain{value, value};
  auto gap = opaqueBounds.find(value);
  return gap == opaqueBounds.end() ? std::nullopt : std::optional(gap->second);
}

Circuit::ValueCases Circuit::casesOf(Number number) const {
  if (number >= FirstNonBooleanNumber)
    return ValueCases(nonBooleanCases[number - FirstNonBooleanNumber]);
  return number < 2 ? ValueCases{{number, 1}} : ValueCases{{0, negated(number)}, {1, number}};
}

int64_t Circuit::maxValueOf(Number number) const {
  return number >= FirstNonBooleanNumber ? nonBooleanCases[number - FirstNonBooleanNumber].back().first : number != 0;
}

Circuit::Number Circuit::numberFromCases(ValueCases cases) {
  spendOperations(cases.size());
  std::sort(cases.begin(), cases.end());
  ValueCases merged;
  for (size_t i = 0; i < cases.size();) {
    SmallVector<Wire, 8> alternatives;
    int64_t value = cases[i].first;
    for (; i < cases.size() && cases[i].first == value; ++i)
      alternatives.push_back(cases[i].second);
    if (Wire wire = alternatives.size() == 1 ? alternatives.front() : orOf(alternatives))
      merged.emplace_back(value, wire);
  }
  if (merged.empty())
    return 0;
  if (merged.size() == 1)
    merged.front().second = 1;
  if (merged.front().first >= 0 && merged.back().first <= 1)
    return merged.back().first == 0 ? 0 : merged.back().second;
  if (Number known = merged.size() == 1 ? numberOfConstant.lookup(merged.front().first) : numberOfCases.lookup(merged))
    return known;
  nonBooleanCases.push_back(ArrayRef(merged).copy(allocator));
  return (merged.size() == 1 ? numberOfConstant[merged.front().first] : numberOfCases[nonBooleanCases.back()]) =
             FirstNonBooleanNumber + nonBooleanCases.size() - 1;
}

void Circuit::addCases(ValueCases &cases, Wire condition, Number number) {
  for (auto [value, wire] : casesOf(number))
    cases.emplace_back(value, andOf({condition, wire}));
}

Circuit::Number Circuit::ifThenElse(Wire condition, Number a, Number b) {
  if (condition < 2 || a == b)
    return condition == 0 ? b : a;
  if (a < FirstNonBooleanNumber && b < FirstNonBooleanNumber)
    return orOf({andOf({condition, a}), andOf({negated(condition), b})});
  ValueCases cases;
  addCases(cases, condition, a);
  addCases(cases, negated(condition), b);
  return numberFromCases(std::move(cases));
}

Circuit::Wire Circuit::compareOpaque(TermOp op, int64_t a, int64_t b) {
  if (a == b)
    return op == TermOp::Equal;
  if (op == TermOp::Equal && a > b)
    std::swap(a, b);
  if (std::optional<SmallDomain> left = boundsOf(a), right = boundsOf(b); left && right) {
    if (left->high < right->low)
      return op == TermOp::Less;
    if (op == TermOp::Less ? left->low >= right->high : left->low > right->high)
      return 0;
  }
  Wire &wire = opaqueComparisons[{unsigned(op), a, b}];
  if (wire == 0)
    wire = input({0, 1});
  return opaqueComparisonSolver ? opaqueComparisonSolver->holds(wire) : wire;
}

Circuit::Wire Circuit::compare(TermOp op, Number a, Number b) {
  Operation key(unsigned(op), a, b);
  if (auto known = operationCache.find(key); known != operationCache.end())
    return known->second;
  ValueCases left = casesOf(a), right = casesOf(b);
  SmallVector<Wire, 8> alternatives;
  if (isOpaque(left.back().first) || isOpaque(right.back().first)) {
    for (auto [x, hasX] : left)
      for (auto [y, hasY] : right) {
        Wire holds = isOpaque(x) || isOpaque(y) ? compareOpaque(op, x, y) : op == TermOp::Equal ? x == y : x < y;
        alternatives.push_back(andOf({hasX, hasY, holds}));
      }
    spendOperations(alternatives.size());
    return orOf(alternatives);
  }
  if (op == TermOp::Less && left.back().first < right.front().first)
    return 1;
  Wire isBelow = 0;
  const auto *next = left.begin();
  for (auto [value, wire] : right) {
    SmallVector<Wire, 8> lower{isBelow};
    for (; next != left.end() && next->first < value; ++next)
      lower.push_back(next->second);
    if (op == TermOp::Less)
      alternatives.push_back(andOf({wire, isBelow = orOf(lower)}));
    else if (next != left.end() && next->first == value)
      alternatives.push_back(andOf({wire, next->second}));
  }
  return operationCache[key] = orOf(alternatives);
}

Circuit::Wire Circuit::equal(Number a, Number b) {
  return a == b ? 1 : compare(TermOp::Equal, a, b);
}

Circuit::Wire Circuit::less(Number a, Number b) {
  return a == b ? 0 : compare(TermOp::Less, a, b);
}

int64_t Circuit::opaqueResult(Operation operation) {
  return opaqueResults.try_emplace(operation, nextOpaqueValue++).first->second;
}

Circuit::Number Circuit::apply(TermOp op, const Sort &sort, Number a, std::optional<Number> b) {
  unsigned code = unsigned(op) | sort.width << 8;
  Operation key(code, a, b.value_or(0));
  if (auto known = operationCache.find(key); known != operationCache.end())
    return known->second;
  ValueCases left = casesOf(a), right = casesOf(b.value_or(0)), cases;
  auto compute = [&](int64_t x, int64_t y) {
    if (isOpaque(x) || isOpaque(y))
      return opaqueResult({code, x, y});
    Rational first{DynamicAPInt(x)}, second{DynamicAPInt(y)};
    SmallVector<const Rational *, 2> operands{&first, &second};
    operands.truncate(b ? 2 : 1);
    gaveUp |= !isComputable(op, sort, operands);
    return gaveUp ? 0 : toInt64OrGiveUp(applyScalar(op, sort, operands));
  };
  if (left.size() * right.size() >
      tuning::MaxCircuitValuePairs) // With too many pairs of values, the result is one opaque value.
    return operationCache[key] = constant(opaqueResult({~code >> 1, a, b.value_or(0)}));
  if (gaveUp)
    return 0;
  for (auto [x, hasX] : left)
    for (auto [y, hasY] : right)
      cases.emplace_back(compute(x, y), andOf({hasX, hasY}));
  return operationCache[key] = numberFromCases(std::move(cases));
}

void Circuit::renameValues(MutableArrayRef<Number> numbers, ArrayRef<Wire> conditions, const ValueRenaming &renaming) {
  int64_t name = idOfRenaming.try_emplace(renaming, idOfRenaming.size()).first->second;
  auto imageOf = [&](int64_t value) {
    if (!isOpaque(value))
      return renaming.contains(value) ? renaming.at(value) : value;
    std::optional<SmallDomain> gap = boundsOf(value);
    bool stays = gap && renaming.lower_bound(gap->low) == renaming.upper_bound(gap->high);
    return stays ? value : opaqueResult({unsigned(TermOp::Select), value, name});
  };
  for (auto [number, condition] : zip(numbers, conditions)) {
    Operation key(unsigned(TermOp::Select), number, name);
    if (!operationCache.contains(key)) {
      ValueCases cases = casesOf(number);
      for (int64_t &value : make_first_range(cases))
        value = imageOf(value);
      operationCache[key] = numberFromCases(std::move(cases));
    }
    number = ifThenElse(condition, operationCache[key], number);
  }
}

//===----------------------------------------------------------------------===//
// Solving
//===----------------------------------------------------------------------===//

CircuitSolver::CircuitSolver(Circuit &source) : circuit(source) {
  solver.limitConflicts(tuning::MaxSymmetrySatConflicts);
  solver.addClause(~(literalOfGate[0] = solver.addVariable()));
}

/// Encodes that exactly one of the inputs is true, with the sequential counter encoding, whose size is linear.
void CircuitSolver::encodeOneHotInputs(uint32_t first, uint32_t count) {
  SmallVector<SatLiteral, 8> inputs;
  for (uint32_t gate : seq(first, first + count))
    inputs.push_back(literalOfGate[gate] = solver.addVariable());
  if (count > 1)
    solver.addClause(inputs);
  SatLiteral earlier = inputs.front();
  for (SatLiteral input : drop_begin(inputs)) {
    SatLiteral either = solver.addVariable();
    solver.addClause({~earlier, ~input});
    solver.addClause({~input, either});
    solver.addClause({~std::exchange(earlier, either), either});
  }
}

/// If an AND gate with these operands is the negation of `c ? a : b`, returns a literal for it, and otherwise nullopt.
/// Direct clauses for the conditional propagate better than those of its three AND gates.
std::optional<SatLiteral> CircuitSolver::literalOfIfThenElse(ArrayRef<Wire> operands) {
  auto partsOf = [&](Wire wire) { return wire % 2 != 0 ? circuit.gates[wire / 2].operands : ArrayRef<Wire>(); };
  ArrayRef<Wire> left = partsOf(operands.front()), right = partsOf(operands.back());
  if (operands.size() != 2 || left.size() != 2 || right.size() != 2)
    return std::nullopt;
  for (size_t i : {0, 1})
    for (size_t j : {0, 1}) {
      if (left[i] != Circuit::negated(right[j]))
        continue;
      SatLiteral c = literalOf(left[i]), a = literalOf(left[1 - i]), b = literalOf(right[1 - j]);
      SatLiteral result = solver.addVariable();
      solver.addClause({~c, ~a, ~result});
      solver.addClause({~c, a, result});
      solver.addClause({c, ~b, ~result});
      solver.addClause({c, b, result});
      solver.addClause({~a, ~b, ~result});
      solver.addClause({a, b, result});
      return result;
    }
  return std::nullopt;
}

SatLiteral CircuitSolver::literalOf(Wire wire) {
  if (wire % 2 != 0)
    return ~literalOf(Circuit::negated(wire));
  if (auto known = literalOfGate.find(wire / 2); known != literalOfGate.end())
    return known->second;
  const Circuit::Gate &gate = circuit.gates[wire / 2];
  if (gate.operands.empty()) {
    encodeOneHotInputs(gate.firstOneHotInput, gate.oneHotInputCount);
    return literalOfGate[wire / 2];
  }
  if (std::optional<SatLiteral> choice = literalOfIfThenElse(gate.operands))
    return literalOfGate[wire / 2] = *choice;
  SmallVector<SatLiteral, 8> clause;
  for (Wire operand : gate.operands)
    clause.push_back(~literalOf(operand));
  SatLiteral result = solver.addVariable();
  for (SatLiteral lacking : clause)
    solver.addClause({~result, ~lacking});
  clause.push_back(result);
  solver.addClause(clause);
  return literalOfGate[wire / 2] = result;
}

bool CircuitSolver::solve(ArrayRef<Wire> wires) {
  if (circuit.hasGivenUp() || is_contained(wires, 0))
    return false;
  wireValueCache.clear();
  SmallVector<SatLiteral, 8> assumptions;
  for (Wire wire : wires)
    assumptions.push_back(literalOf(wire));
  SatSolver::Answer answer = solver.solve(assumptions, circuit.budget);
  circuit.gaveUp |= answer == SatSolver::Answer::Unknown;
  return answer == SatSolver::Answer::Satisfiable;
}

bool CircuitSolver::holds(Wire wire) {
  if (wire % 2 != 0)
    return !holds(Circuit::negated(wire));
  if (auto known = literalOfGate.find(wire / 2); known != literalOfGate.end())
    return solver.value(known->second);
  const Circuit::Gate &gate = circuit.gates[wire / 2];
  if (gate.operands.empty())
    return gate.oneHotInputCount > 1 && gate.firstOneHotInput == wire / 2;
  if (auto known = wireValueCache.find(wire); known != wireValueCache.end())
    return known->second;
  circuit.spendOperations(1);
  return wireValueCache[wire] = all_of(gate.operands, [&](Wire operand) { return holds(operand); });
}

int64_t CircuitSolver::valueOf(Circuit::Number number) {
  for (auto [value, wire] : circuit.casesOf(number))
    if (holds(wire))
      return value;
  return 0;
}

} // namespace tenon
