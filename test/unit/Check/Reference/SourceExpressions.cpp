//===- SourceExpressions.cpp - Random expressions of a given type ---------===//

#include "SourceExpressions.h"

#include "SourceText.h"

#include <algorithm>

namespace tenon::test::source {

using Kind = Type::Kind;

//===----------------------------------------------------------------------===//
// Variables and calls
//===----------------------------------------------------------------------===//

/// Each variable occurs as often as its weight says.
std::vector<const Variable *> ExpressionWriter::candidates(TypeTest test, bool isWritten) const {
  std::vector<const Variable *> found;
  std::set<std::string> seen;
  for (size_t i = scope.variables.size(); i-- > 0;) {
    const Variable &variable = scope.variables[i];
    bool isFixed = variable.kind == Variable::Kind::Counter || variable.kind == Variable::Kind::Constant ||
                   (scope.isForCondition && variable.kind != Variable::Kind::Local);
    bool isBarred = (isWritten && isFixed) || (variable.kind == Variable::Kind::Shared && !scope.rights.mayShare);
    if (seen.insert(variable.name).second && !isBarred && contains(variable.type, test))
      found.insert(found.end(), variable.weight, &variable);
  }
  return found;
}

std::vector<const Callable *> ExpressionWriter::callees(TypeTest test) const {
  std::vector<const Callable *> found;
  for (const Callable &callee : scope.callables)
    if (scope.rights.allows(callee.needs) && (!test || (callee.result && contains(*callee.result, test))))
      found.push_back(&callee);
  return found;
}

Term ExpressionWriter::place(TypeTest test, bool isWritten, int depth) {
  const Variable *variable = choices.pick(candidates(test, isWritten));
  Term result{variable->name, variable->type, variable->kind == Variable::Kind::Constant};
  variablesRead += result.mayFold ? 0 : 1;
  if (!isWritten && !isInIndex && depth > 1 && !result.type.parts.empty() && choices.uses(Feature::Conditionals, 15))
    result.text = concat({"(", operand(comparison(0)), " ? ", result.text, " : ", operand(value(result.type, 0)), ")"});
  return partOf(result, test, depth);
}

Term ExpressionWriter::partOf(Term whole, TypeTest test, int depth) {
  Term result = std::move(whole);
  while (true) {
    std::vector<size_t> ways;
    for (size_t i = 0; i < result.type.parts.size(); ++i)
      if (contains(result.type.parts[i], test))
        ways.push_back(i);
    if (ways.empty() || (test(result.type) && choices.percent(25)))
      return result;
    size_t way = choices.pick(ways);
    result.text +=
        result.type.isArray() ? concat({"[", index(result.type, depth), "]"}) : "." + result.type.members[way];
    result.type = Type(result.type.parts[way]);
  }
}

std::string ExpressionWriter::index(const Type &array, int depth) {
  auto isPosition = [&](const Type &type) {
    return (type.kind == Kind::Bits || type.kind == Kind::Enum || type.kind == Kind::Bool) &&
           (type.high <= array.high || scope.mayFail);
  };
  if (depth <= 0 || isInIndex || choices.percent(10))
    return concat({choices.between(0, array.high)});
  if (Type named = draft.palette.enumeration(); named.kind == Kind::Enum && choices.percent(25))
    return named.members[choices.between(0, std::min(named.high, array.high))];
  isInIndex = true;
  std::string text = canRead(isPosition) && choices.percent(40)
                         ? read(isPosition).text
                         : numberIn(0, array.high, depth > 1 && choices.percent(35) ? 1 : 0);
  isInIndex = false;
  return text;
}

std::string ExpressionWriter::callOf(const Callable &callee, int depth) {
  if (callee.needs.mayAct || callee.needs.mayCommunicate)
    scope.rights.spend();
  std::string prefix = callee.prefix == Callable::Prefix::None    ? ""
                       : callee.prefix == Callable::Prefix::Plain ? "m."
                                                                  : concat({"m", labelIndex(depth - 1), "."});
  std::vector<std::string> arguments;
  arguments.reserve(callee.parameters.size());
  for (const Type &parameter : callee.parameters)
    arguments.push_back(value(parameter, depth - 1));
  return concat({prefix, callee.name, "(", joined(arguments), ")"});
}

Term ExpressionWriter::call(TypeTest test, int depth) {
  Callable callee = *choices.pick(callees(test));
  Term whole{callOf(callee, depth), callee.result.value_or(Type())};
  return test ? partOf(whole, test, depth) : whole;
}

Term ExpressionWriter::term(TypeTest test, int depth) {
  bool calls = depth > 0 && canCall(test) && (!canRead(test) || choices.percent(60));
  return calls ? call(test, depth) : read(test, depth + 1);
}

std::string ExpressionWriter::labelIndex(int depth) {
  if (choices.percent(70)) {
    Number index = number(std::min(depth, 1));
    bool fits = index.low >= 0 && index.high <= 1;
    if (index.isBounded && !index.mayFold && (fits || (index.low <= 1 && index.high >= 0 && takesRisk())))
      return concat({"[", index.text, "]"});
    if (index.isBounded && index.low >= 0)
      return concat({"[", operand(index.text), " % 2]"});
  }
  int index = choices.below(2);
  return choices.uses(Feature::Constants, 20) ? concat({"[Flip(", index, ")]"}) : concat({"[", index, "]"});
}

//===----------------------------------------------------------------------===//
// Conditions
//===----------------------------------------------------------------------===//

std::string ExpressionWriter::condition(int depth) {
  int nested = depth > 0 ? 1 : 0;
  auto choice = [&] {
    return concat({operand(condition(depth - 1)), " ? ", operand(value(Type(), depth - 1)), " : ",
                   operand(condition(depth - 1))});
  };
  return choices.oneOf({
      {20, [&] { return comparison(depth); }},
      {nested * choices.weight(Feature::Junctions, 8), [&] { return junction(depth); }},
      {nested,
       [&] {
         return concat({"!", operand(condition(depth))});
       }},
      {nested * choices.weight(Feature::Conditionals, 1), choice},
      {nested * choices.weight(Feature::Quantifiers, 3), [&] { return quantifier(depth); }},
      {choices.weight(Feature::Constants, 3), [&] { return constantCondition(); }},
  });
}

std::string ExpressionWriter::constantCondition() {
  return concat({operand(constant().text), choices.word({" == ", " > ", " != "}), choices.below(2)});
}

std::string ExpressionWriter::guard() {
  return choices.oneOf({
      {10, [&] { return condition(); }},
      {5,
       [&] {
         return concat({operand(comparison(2)), " || ", operand(comparison(2))});
       }},
      {2 + choices.weight(Feature::Constants, 2), [&] { return constantCondition(); }},
  });
}

std::string ExpressionWriter::dataCondition(int depth) {
  int before = variablesRead;
  std::string text = condition(depth);
  for (int attempt = 0; attempt < 10 && variablesRead == before; ++attempt)
    text = comparison(0);
  return text;
}

std::string ExpressionWriter::comparison(int depth) {
  if (termWeight(isAnyType, depth) == 0)
    return draft.palette.literal(Type());
  auto isBool = [](const Type &type) { return type.kind == Kind::Bool; };
  Term left = depth > 0 && canCall(isBool) && choices.percent(30) ? call(isBool, depth) : term(isAnyType, depth);
  Type type = left.type;
  if (type.kind == Kind::Bool && choices.percent(85))
    return concat({choices.word({"", "", "", "!", "!", "!!"}), left.text});
  if (type.kind == Kind::Real && choices.percent(50))
    left.text += choices.word({" + 0.5", " * 2", " / 2", " - 1"});
  else if (type.isNumber() && depth > 0 && choices.uses(Feature::Arithmetic, 20))
    left.text += concat({choices.word({" + ", " - "}), operand(number(depth - 1).text)});
  bool isOrdered = type.kind != Kind::Bool && type.parts.empty();
  std::string relation =
      isOrdered && choices.percent(50) ? choices.word({" < ", " <= ", " > ", " >= "}) : choices.word({" == ", " != "});
  std::string right = operand(choices.percent(45) ? draft.palette.literal(type)
                              : type.isNumber()   ? number(depth - 1).text
                                                  : value(type, depth - 1));
  return choices.percent(85) ? concat({left.text, relation, right}) : concat({right, relation, left.text});
}

std::string ExpressionWriter::junction(int depth) {
  // The operands keep the depth that a call needs, since calls that are skipped matter most.
  auto part = [&] { return operand(choices.percent(75) ? comparison(depth) : condition(depth - 1)); };
  if (choices.percent(10))
    return concat({part(), choices.word({" & ", " | ", " ^ "}), part()});
  std::string text = part();
  for (int count = choices.percent(20) ? 2 : 1; count > 0; --count)
    text += concat({choices.word({" && ", " || "}), part()});
  return text;
}

std::string ExpressionWriter::quantifier(int depth) {
  // The copies of the condition would each communicate.
  Rights before = scope.rights;
  scope.rights.spend();
  size_t outer = scope.variables.size();
  std::string name = concat({"q", static_cast<int>(outer)});
  Type domain = draft.palette.enumeration();
  std::string head, body;
  auto isMember = [&](const Type &type) { return type == domain; };
  if (domain.kind == Kind::Enum && canRead(isMember) && choices.percent(50)) {
    head = concat({"[", name, ":", domain.name, "]"});
    body = concat({read(isMember).text, " != ", name, " || "});
    scope.variables.push_back({name, domain, Variable::Kind::Constant, 4});
    body += operand(condition(depth - 1));
  } else if (choices.percent(10)) {
    head = concat({"[", name, ":bool]"});
    scope.variables.push_back({name, Type(), Variable::Kind::Constant, 4});
    body = junction(depth - 1);
  } else {
    int high = choices.pick<int>({1, 1, 1, 1, 2, 0, -1});
    Type range = Type::range(0, high);
    if (Type known = draft.palette.small(); known.kind == Kind::Range && choices.percent(30))
      range = known;
    else if (high > 0)
      range.name = span(high, depth - 1);
    head = concat({"[", name, ":", range.name, "]"});
    range.high = std::max(range.high, range.low);
    scope.variables.push_back({name, range, Variable::Kind::Constant, 4});
    if (range.low == 0 && choices.percent(15)) {
      head += concat({"[", name, "b:", name, "+1..2]"});
      scope.variables.push_back({name + "b", Type::range(1, 2), Variable::Kind::Constant, 4});
    }
    body = choices.percent(30) ? junction(depth - 1) : comparison(depth);
  }
  scope.variables.resize(outer);
  scope.rights = before;
  return concat({choices.word({"forall ", "exists "}), head, " (", body, ")"});
}

//===----------------------------------------------------------------------===//
// Other values
//===----------------------------------------------------------------------===//

/// The result has the type by itself, which a literal would not.
std::string ExpressionWriter::bits(const Type &type, int depth) {
  auto isSame = [&](const Type &other) { return other == type; };
  auto binary = [&] {
    return concat({operand(bits(type, depth - 1)),
                   choices.word({" + ", " - ", " * ", " & ", " | ", " ^ ", " << ", " >> "}),
                   operand(value(type, depth - 1))});
  };
  auto division = [&] {
    return concat({operand(bits(type, depth - 1)), choices.word({" / ", " % "}),
                   canRead(isSame) && takesRisk() ? read(isSame).text : concat({choices.between(1, type.high)})});
  };
  int nested = depth > 0 ? 1 : 0;
  return choices.oneOf({
      {8 * termWeight(isSame, depth), [&] { return term(isSame, depth).text; }},
      {2,
       [&] {
         return concat({type.name, "(", number(depth - 1).text, ")"});
       }},
      {6 * nested, binary},
      {nested, division},
      {2 * nested,
       [&] {
         return concat({operand(bits(type, depth - 1)), choices.word({" << ", " >> ", " ** "}),
                        operand(numberIn(0, 3, depth - 1))});
       }},
      {2 * nested,
       [&] {
         return concat({choices.word({"~", "-"}), operand(bits(type, depth - 1))});
       }},
  });
}

std::string ExpressionWriter::list(const Type &type, int depth) {
  std::vector<std::string> items;
  for (int i = 0; i <= type.high; ++i)
    for (const Type &part : type.parts)
      items.push_back(value(part, depth - 1));
  return concat({"{", joined(items), "}"});
}

std::string ExpressionWriter::value(const Type &type, int depth) {
  // No error would stop an `int` from growing, so it must never leave its bounds.
  if (type.kind == Kind::Int)
    return wrapped(numberNear(type.low, type.high, depth), type.low, type.high);
  if (type.isNumber())
    return numberIn(type.low, type.high, depth);
  auto isSame = [&](const Type &other) { return other == type; };
  auto choice = [&] {
    return concat({operand(condition(depth - 1)), " ? ", operand(value(type, depth - 1)), " : ",
                   operand(value(type, depth - 1))});
  };
  auto mask = [&] {
    Number distance = number(0);
    return distance.mayFold ? "~1" : concat({choices.word({"", "~"}), "(1 << ", operand(wrapped(distance, 0, 2)), ")"});
  };
  // A real is never computed from reals, which could make ever new values.
  auto real = [&] { return concat({"real(", numberIn(0, 2, depth - 1), ")", choices.word({"", " / 2", " * 0.5"})}); };
  return choices.oneOf({
      {depth > 0 ? 3 : 5, [&] { return draft.palette.literal(type); }},
      {5 * termWeight(isSame, depth), [&] { return term(isSame, depth).text; }},
      {depth > 0 ? choices.weight(Feature::Conditionals, 2) : 0, choice},
      {type.kind == Kind::Bool && depth >= 0 ? 8 : 0, [&] { return condition(depth); }},
      {type.kind == Kind::Bool && depth > 1 ? choices.weight(Feature::Junctions, 10) : 0,
       [&] { return junction(depth); }},
      {type.kind == Kind::Bits && depth >= 0 ? 10 : 0, [&] { return bits(type, depth); }},
      {type.kind == Kind::Bits && depth >= 0 ? 2 : 0, mask},
      {type.kind == Kind::Real && depth >= 0 ? 3 : 0, real},
      {type.kind == Kind::Real && depth >= 0 ? 1 : 0, [&] { return numberIn(0, 1, depth - 1); }},
      {!type.parts.empty() && depth >= 0 ? 5 : 0, [&] { return list(type, depth); }},
  });
}

} // namespace tenon::test::source
