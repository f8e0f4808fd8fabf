//===- SourceNumbers.cpp - Random integer expressions with their bounds ---===//

#include "SourceExpressions.h"
#include "SourceText.h"

#include <algorithm>
#include <cstdlib>

namespace tenon::test::source {

using Kind = Type::Kind;

static Number numberOf(const Term &term) {
  return {term.text, term.type.low, term.type.high, term.mayFold, term.type.kind != Kind::Int};
}

static Number literalOf(int value) {
  return {concat({value}), value, value};
}

static Number combined(const Number &left, const char *spelling, const Number &right, int low, int high) {
  return {concat({operand(left.text), spelling, operand(right.text)}), low, high, left.mayFold && right.mayFold,
          left.isBounded && right.isBounded};
}

static std::string shifted(const std::string &text, int by) {
  return by == 0 ? text : concat({operand(text), by > 0 ? " + " : " - ", std::abs(by)});
}

std::string wrapped(const Number &number, int low, int high) {
  if (number.low >= low && number.high <= high)
    return number.text;
  int count = high - low + 1;
  if (number.high - number.low < count)
    return shifted(number.text, number.low < low ? low - number.low : high - number.high);
  return shifted(concat({operand(shifted(number.text, std::max(-number.low, 0))), " % ", count}), low);
}

/// A few attempts often find a number that needs no correction.
Number ExpressionWriter::numberNear(int low, int high, int depth) {
  if (choices.percent(15))
    return literalOf(choices.between(low, high));
  Rights before = scope.rights;
  Number result = number(depth);
  if ((result.low < low || result.high > high) && choices.percent(35)) {
    scope.rights = before;
    result = number(depth);
  }
  bool isWrongConstant = result.low == result.high && result.mayFold && (result.low < low || result.low > high);
  return isWrongConstant ? literalOf(choices.between(low, high)) : result;
}

std::string ExpressionWriter::numberIn(int low, int high, int depth) {
  Number result = numberNear(low, high, depth);
  bool mayFit = result.low <= high && result.high >= low;
  return mayFit && !result.mayFold && takesRisk() ? result.text : wrapped(result, low, high);
}

Number ExpressionWriter::number(int depth) {
  auto isConvertible = [](const Type &type) {
    return type.kind == Kind::Bits || type.kind == Kind::Enum || type.kind == Kind::Bool;
  };
  auto conversion = [&] {
    Number result = numberOf(term(isConvertible, depth));
    result.text = concat({"int(", result.text, ")"});
    return result;
  };
  auto choice = [&] {
    std::string chooses = operand(condition(depth - 1));
    Number first = number(depth - 1), second = number(depth - 1);
    Number result = combined(first, " : ", second, std::min(first.low, second.low), std::max(first.high, second.high));
    result.text = concat({chooses, " ? ", result.text});
    result.mayFold = first.mayFold || second.mayFold;
    return result;
  };
  int nested = depth > 0 ? 1 : 0, arithmetic = nested * choices.weight(Feature::Arithmetic, 2);
  return choices.oneOf<Number>({
      {3, [&] { return constant(); }},
      {16 * termWeight(isNumberType, depth), [&] { return numberOf(term(isNumberType, depth)); }},
      {4 * termWeight(isConvertible, depth), conversion},
      {8 * nested, [&] { return sum(depth); }},
      {arithmetic, [&] { return product(depth); }},
      {arithmetic * (scope.mayFail ? 2 : 1), [&] { return quotient(depth); }},
      {arithmetic, [&] { return bitwise(depth); }},
      {arithmetic, [&] { return scaled(depth); }},
      {arithmetic, [&] { return otherNumber(depth); }},
      {nested * choices.weight(Feature::Conditionals, 3), choice},
      {nested * choices.weight(Feature::Protocols, 4), [&] { return aggregate(depth); }},
  });
}

Number ExpressionWriter::constant() {
  std::vector<Number> found = {literalOf(choices.between(0, 2))};
  if (Type set = draft.palette.enumeration(); set.kind == Kind::Enum)
    found.insert(found.end(), {{"#" + set.name, set.high + 1, set.high + 1}, {"int(" + set.members[1] + ")", 1, 1}});
  for (const Variable &variable : scope.variables)
    if (variable.kind == Variable::Kind::Constant && variable.type.isNumber())
      found.push_back(numberOf({variable.name, variable.type, true}));
  return choices.pick(found);
}

Number ExpressionWriter::sum(int depth) {
  // One operand keeps the depth that a call needs.
  auto part = [&] {
    return termWeight(isNumberType, depth) != 0 && choices.percent(70) ? numberOf(term(isNumberType, depth))
                                                                       : number(depth - 1);
  };
  Number left = part(), right = choices.percent(40) ? literalOf(1) : part();
  if (choices.percent(70))
    return combined(left, " + ", right, left.low + right.low, left.high + right.high);
  return combined(left, " - ", right, left.low - right.high, left.high - right.low);
}

std::string ExpressionWriter::span(int high, int depth) {
  auto bound = [&](int chance, int fixed) {
    Number value = choices.percent(chance) ? number(depth) : literalOf(fixed);
    return value.isBounded ? wrapped(value, 0, high) : concat({fixed});
  };
  return concat({operand(bound(20, 0)), "..", operand(bound(40, high))});
}

Number ExpressionWriter::aggregate(int depth) {
  // The copies of the operand would each communicate.
  Rights before = scope.rights;
  scope.rights.spend();
  std::string word = choices.word({"count", "sum", "min", "max"});
  std::string name = concat({"q", static_cast<int>(scope.variables.size())});
  std::string values = word == "count" || word == "sum" || scope.mayFail ? span(1, depth - 1) : "0..1";
  scope.variables.push_back({name, Type::range(0, 1), Variable::Kind::Constant, 4});
  Number one = word == "count" ? Number{condition(depth - 1), 0, 1} : number(depth - 1);
  scope.variables.pop_back();
  scope.rights = before;
  int times = word == "count" || word == "sum" ? 2 : 1;
  return {concat({word, " [", name, ":", values, "] (", one.text, ")"}), times * std::min(one.low, 0),
          times * std::max(one.high, 0), one.mayFold, one.isBounded};
}

Number ExpressionWriter::product(int depth) {
  Number left = number(depth - 1), right = number(depth - 1);
  auto [low, high] =
      std::minmax({left.low * right.low, left.low * right.high, left.high * right.low, left.high * right.high});
  return combined(left, " * ", right, low, high);
}

Number ExpressionWriter::quotient(int depth) {
  Number left = number(depth - 1), right = number(depth - 1);
  bool mayBeZero = right.low <= 0 && right.high >= 0;
  if (mayBeZero && (right.mayFold || !scope.mayFail))
    right = literalOf(choices.pick<int>({2, 2, 3, -2}));
  int most = std::max(std::abs(left.low), std::abs(left.high));
  if (choices.percent(50))
    return combined(left, " % ", right, std::min(left.low, 0), std::max(left.high, 0));
  return combined(left, " / ", right, left.low >= 0 && right.low >= 0 ? 0 : -most, most);
}

Number ExpressionWriter::bitwise(int depth) {
  Number left = number(depth - 1), right = number(depth - 1);
  int low = std::min(left.low, right.low), limit = 1;
  while (limit <= std::max({left.high, right.high, -low}))
    limit *= 2;
  return combined(left, choices.pick<const char *>({" & ", " | ", " ^ "}), right, low < 0 ? -limit : 0, limit - 1);
}

/// A shift or a power. It fails if its right operand is negative.
Number ExpressionWriter::scaled(int depth) {
  Number left = number(0), right = number(depth - 1);
  right.text = wrapped(right, !right.mayFold && takesRisk() ? -1 : 0, 2);
  int most = std::max({std::abs(left.low), std::abs(left.high), 1}), sign = left.low < 0 ? -1 : 0;
  return choices.pick<Number>({combined(left, " << ", right, 4 * sign * most, 4 * most),
                               combined(left, " >> ", right, sign * most, most),
                               combined(left, " ** ", right, sign * most, most * most)});
}

Number ExpressionWriter::otherNumber(int depth) {
  Number inner = number(depth - 1);
  auto spelled = [&](const std::string &text, int low, int high) {
    return Number{text, low, high, inner.mayFold, inner.isBounded};
  };
  return choices.oneOf<Number>({
      {3, [&] { return spelled("-" + operand(inner.text), -inner.high, -inner.low); }},
      {2,
       [&] {
         return spelled(choices.word({"+", "- -", "~~"}) + operand(inner.text), inner.low, inner.high);
       }},
      {1, [&] { return spelled("~" + operand(inner.text), -inner.high - 1, -inner.low - 1); }},
      {1, [&] { return spelled("-~" + operand(inner.text), inner.low + 1, inner.high + 1); }},
  });
}

} // namespace tenon::test::source
