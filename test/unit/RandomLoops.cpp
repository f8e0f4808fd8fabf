//===- RandomLoops.cpp - Random terms with binders, and steps with choices -===//

#include "RandomLoops.h"

#include "tenon/Support/Numbers.h"

namespace tenon::test {

RandomLoops::RandomLoops(unsigned seed, int64_t width)
    : system{std::make_shared<TermContext>(), std::make_shared<LabelTable>(), {}, {}, {}, {}}, terms(*system.terms),
      random(seed), width(width) {
  LabelId channel = system.labels->intern("c"), event = system.labels->intern("e");
  addComponent(channel, event);
  addComponent(channel, event);
}

Term RandomLoops::member() {
  if (!scope.empty() && below(3) != 0)
    return scope[below(std::ssize(scope))];
  return below(2) == 0 ? variable(0) : terms.integer(below(width));
}

Term RandomLoops::flagOf(Term value) {
  Term row = below(3) == 0 ? terms.make(TermOp::Remainder, {member(), terms.integer(2)}, Sort::integer())
                           : terms.integer(below(2));
  return terms.add(terms.multiply(terms.integer(width), row), value);
}

Term RandomLoops::filter(Term index, unsigned depth) {
  switch (below(depth == 0 ? 3 : 8)) {
  case 0:
    return terms.equal(index, member());
  case 3:
    return terms.orOf({filter(index, depth - 1), filter(index, depth - 1)});
  case 4:
    return terms.andOf({filter(index, depth - 1), terms.notOf(filter(index, depth - 1))});
  case 5:
    return terms.notOf(
        terms.make(TermOp::Equal, {filter(index, depth - 1), filter(index, depth - 1)}, Sort::boolean()));
  case 6:
    return condition(depth - 1);
  default:
    return terms.make(TermOp::Select, {sets(depth), flagOf(index)}, Sort::boolean());
  }
}

StepChoice RandomLoops::range(uint32_t id) {
  return {terms.index(id, Integer(0), Integer(width - 1)), below(3) == 0 ? member() : terms.integer(0),
          below(3) == 0 ? terms.add(member(), terms.integer(1)) : terms.integer(width - 1), "i"};
}

Term RandomLoops::binder(TermOp op, unsigned depth) {
  StepChoice over = range(below(2));
  Term otherwise = op == TermOp::First ? member() : nullptr;
  scope.push_back(over.index);
  Term counts = filter(over.index, depth), body = op == TermOp::Exists ? condition(depth) : number(depth);
  scope.pop_back();
  return terms.bind(op, over.index, over.low, over.high, counts, body, otherwise);
}

Term RandomLoops::number(unsigned depth) {
  constexpr TermOp Binders[] = {TermOp::Sum, TermOp::Minimum, TermOp::Maximum, TermOp::First};
  constexpr TermOp Binary[] = {TermOp::Add,    TermOp::Multiply, TermOp::Divide, TermOp::Remainder,
                               TermOp::BitAnd, TermOp::BitOr,    TermOp::BitXor};
  constexpr TermOp Growing[] = {TermOp::ShiftLeft, TermOp::ShiftRight, TermOp::Power};
  int64_t kind = depth == 0 ? 0 : below(7);
  if (kind == 0)
    return member();
  if (kind < 3)
    return binder(Binders[below(std::ssize(Binders))], depth - 1);
  Term left = number(depth - 1);
  if (kind == 3)
    return terms.make(TermOp::BitNot, left, Sort::integer());
  Term right = number(depth - 1);
  if (kind == 4)
    return terms.make(Growing[below(std::ssize(Growing))],
                      {left, terms.make(TermOp::Remainder, {right, terms.integer(4)}, Sort::integer())},
                      Sort::integer());
  return terms.make(Binary[below(std::ssize(Binary))], {left, right}, Sort::integer());
}

Term RandomLoops::condition(unsigned depth) {
  switch (below(depth == 0 ? 3 : 6)) {
  case 0:
    return terms.make(TermOp::LessEqual, {number(depth), member()}, Sort::boolean());
  case 1:
    return filter(member(), depth);
  case 2:
    return terms.notOf(condition(depth));
  case 3:
    return terms.make(TermOp::IfThenElse, {condition(0), condition(depth - 1), condition(0)}, Sort::boolean());
  default:
    return binder(TermOp::Exists, depth - 1);
  }
}

Term RandomLoops::sets(unsigned depth) {
  Sort sort = variable(1)->sort();
  int64_t kind = depth == 0 ? 0 : below(6);
  if (kind == 0)
    return below(8) == 0 ? terms.fill(terms.boolean(false), sort.length) : variable(1);
  if (kind == 1)
    return terms.make(TermOp::IfThenElse, {condition(0), sets(depth - 1), sets(depth)}, sort);
  if (kind != 2)
    return terms.make(TermOp::Store, {sets(depth - 1), flagOf(member()), condition(0)}, sort);
  Term flag = terms.index(below(2), Integer(0), Integer(2 * width - 1));
  Term element = terms.make(
      TermOp::IfThenElse,
      {terms.less(flag, terms.integer(width)), filter(flag, 0), terms.select(sets(depth - 1), flag)}, Sort::boolean());
  return terms.tabulate(flag, sort.length, element);
}

ProgramAction RandomLoops::action(ActionKind kind, LabelId label) {
  ProgramAction made;
  made.kind = kind;
  made.label = label;
  made.isCompound = true;
  Term isMember = terms.boolean(true);
  for (int64_t count = below(width < 8 ? 3 : 2); count > 0; --count) {
    scope.push_back(made.choices.emplace_back(range(count - 1)).index);
    if (width >= 8 || below(2) == 0)
      isMember = terms.andOf({isMember, filter(scope.back(), 1)});
  }
  made.guard = terms.andOf({isMember, below(2) == 0 ? condition(width < 8 ? 2 : 1) : isMember});
  if (below(6) == 0)
    made.defined = terms.implies(isMember, condition(1));
  if (kind == ActionKind::Write)
    made.sentValues.push_back(member());
  if (kind == ActionKind::Read) {
    made.inputs.push_back(
        {scope.emplace_back(terms.variable(FirstInput, Sort::integer())), Rational(), Rational(Integer(width - 1))});
    made.guardAfter = condition(1);
  }
  Term digits = terms.make(TermOp::BitAnd, {number(1), terms.integer(UINT16_MAX)}, Sort::integer());
  made.stores.push_back(
      {first, nullptr, terms.make(TermOp::Remainder, {digits, terms.integer(width)}, Sort::integer())});
  made.stores.push_back({first + 1, nullptr, sets(2)});
  scope.clear();
  return made;
}

void RandomLoops::addComponent(LabelId channel, LabelId event) {
  first = system.variables.size();
  Program program;
  program.name = first == 0 ? "A" : "B";
  system.variables.resize(first + 2);
  ProgramVariable &count = system.variables[first], &flags = system.variables[first + 1];
  count.name = program.name + ".x";
  count.low = Rational();
  count.high = Integer(width - 1);
  count.initial = terms.integer(below(width));
  flags.name = program.name + ".s";
  flags.sort = Sort::array(Sort::boolean(), 2 * width);
  flags.initial = terms.fill(terms.boolean(false), 2 * width);
  for (int i = 0; i < 3; ++i)
    flags.initial = terms.store(flags.initial, terms.integer(below(2 * width)), terms.boolean(true));
  count.component = flags.component = system.components.size();

  program.locations.resize(2);
  program.channels = {channel};
  program.events = {event};
  for (Location from : {0, 1})
    for (auto [kind, label] : {std::pair(ActionKind::Assign, LabelTable::Tau), std::pair(ActionKind::Event, event),
                               std::pair(first == 0 ? ActionKind::Write : ActionKind::Read, channel)})
      program.transitions.push_back({from, action(kind, label), static_cast<Location>(below(2)), {}, "step"});
  system.components.push_back(std::move(program));
}

std::vector<DataValue> RandomLoops::valuation() {
  std::vector<DataValue> values;
  for (const ProgramVariable &one : system.variables)
    for (Rational &element : values.emplace_back(valueNearestZero(one)).elements.edit())
      element = one.low ? Rational(Integer(below(width))) : truth(below(width) < 2);
  return values;
}

} // namespace tenon::test
