//===- SourceSteps.cpp - Random statements that contain no others ---------===//

#include "SourceStatements.h"
#include "SourceText.h"

#include <algorithm>

namespace tenon::test::source {

using Kind = Type::Kind;

std::string StatementWriter::step() {
  int acts = isPlain ? 0 : 1;
  int assigns = expressions.canWrite(isAnyType) ? 1 : 0;
  bool canAct = acts != 0 && scope.rights.mayAct;
  return choices.oneOf({
      {10 * assigns, [&] { return assignment(); }},
      {canAct ? 5 : 0, [&] { return action(); }},
      {usableChannels().empty() ? 0 : 12 * acts, [&] { return communication(); }},
      {expressions.canCallAny() ? 10 * acts : 0, [&] { return expressions.anyCall(); }},
      {usableLocks().empty() ? 0 : 2 * acts, [&] { return lockCall(); }},
      {assigns != 0 || canAct ? 0 : 1, [] { return std::string(); }},
  });
}

/// The lock of a provider takes two calls, which do not fit into one step.
std::vector<Lock> StatementWriter::usableLocks() const {
  std::vector<Lock> usable;
  for (const Lock &lock : scope.locks)
    if (!scope.rights.isOneStep || (lock.isMutex && scope.rights.mayShare))
      usable.push_back(lock);
  return usable;
}

std::string StatementWriter::nameOf(const Lock &lock) {
  std::string name = lock.name;
  for (int i = 0; i < lock.indices; ++i)
    name += lock.isMutex ? concat({"[", expressions.numberIn(0, 1, 1), "]"}) : expressions.labelIndex(1);
  return name;
}

std::string StatementWriter::lockCall() {
  std::string name = nameOf(choices.pick(usableLocks()));
  return concat({name, name.empty() ? "" : ".", expressions.takesRisk() ? "unlock()" : "lock()"});
}

std::string StatementWriter::action() {
  scope.rights.spend();
  auto noted = [&](const std::string &label) { return *draft.labels.insert(label).first; };
  auto isShown = [](const Type &type) {
    return type.kind == Kind::Bool || type.kind == Kind::Range || type.kind == Kind::Enum;
  };
  const std::string &own = scope.ownAction;
  int indices = choices.weight(Feature::Indices, 1);
  return choices.oneOf({
      {6,
       [&] {
         return noted(own + choices.word({"", "", "x"}));
       }},
      {choices.weight(Feature::Synchronization, 5),
       [&] {
         return noted(choices.word({"a", "a", "b"}));
       }},
      {expressions.canRead(isShown) ? 2 + 3 * indices : 0,
       [&] {
         return concat({own, ".is[", expressions.read(isShown).text, "]"});
       }},
      {2 * indices,
       [&] {
         return concat({own, ".at", expressions.labelIndex(1)});
       }},
      {indices,
       [&] {
         return concat({own, choices.word({".at[0..1]", ".{up, down}", ".{up, down}[1]"})});
       }},
      {choices.has(Feature::Synchronization) ? indices : 0,
       [&] {
         return concat({"{", noted("a"), ", ", noted("b"), "}"});
       }},
  });
}

/// A number may be received into another range, but never into an `int`, which has to keep its bounds.
static bool canHold(const Type &place, const Type &sent, bool mayFail) {
  if (place.kind != Kind::Range || sent.kind != Kind::Range)
    return place == sent || (place.kind == Kind::Real && sent.kind == Kind::Range);
  return mayFail || (place.low <= sent.low && place.high >= sent.high);
}

std::vector<Channel> StatementWriter::usableChannels() const {
  std::vector<Channel> usable;
  for (Channel channel : scope.channels) {
    channel.mayRead &= expressions.canWrite([&](const Type &type) { return canHold(type, channel.type, false); });
    if (scope.rights.mayCommunicate && (channel.mayRead || channel.mayWrite))
      usable.push_back(channel);
  }
  return usable;
}

std::string StatementWriter::communication() {
  Channel channel = choices.pick(usableChannels());
  scope.rights.spend();
  if (channel.isBuffered && choices.percent(10))
    return concat({channel.name, channel.isIndexed ? "[0]" : "", ".clear"});
  std::string name = channel.name;
  if (channel.isIndexed)
    name += isAutomaton && !scope.rights.isOneStep && choices.percent(15) ? "[0..1]" : expressions.labelIndex(1);
  draft.labels.insert(channel.name + (channel.isIndexed ? "[0]" : ""));
  if (!channel.mayRead || (channel.mayWrite && choices.percent(50)))
    return concat({name, "!", operand(expressions.value(channel.type))});
  bool mayFail = expressions.takesRisk();
  return concat(
      {name, "?", expressions.target([&](const Type &type) { return canHold(type, channel.type, mayFail); }).text});
}

std::string StatementWriter::assignment() {
  // Few targets would fit a call by chance.
  auto takesCall = [&](const Type &place) {
    return expressions.canCall(
        [&](const Type &type) { return type == place || (type.isNumber() && place.isNumber()); });
  };
  Term target = expressions.canWrite(takesCall) && choices.percent(60) ? expressions.target(takesCall)
                                                                       : expressions.target(isAnyType);
  auto fits = [&](const Type &type) {
    return type == target.type || (type.isNumber() && target.type.kind == Kind::Real) ||
           (type.isNumber() && target.type.isNumber() && type.low >= target.type.low && type.high <= target.type.high);
  };
  std::string value;
  if (expressions.canCall(fits) && choices.percent(target.type.kind == Kind::Bool ? 20 : 35))
    value = expressions.call(fits).text;
  // An assignment of a variable to itself would show nothing.
  for (int attempt = 0; attempt < 3 && (value.empty() || value == target.text); ++attempt)
    value = expressions.value(target.type);
  return concat({target.text, isAutomaton ? " := " : " = ", value});
}

/// An assignment with an operator, behind a test if it could otherwise leave the range.
std::string StatementWriter::update() {
  auto isUpdated = [](const Type &type) {
    return type.isNumber() || type.kind == Kind::Bits || type.kind == Kind::Bool;
  };
  if (!expressions.canWrite(isUpdated))
    return ";";
  // The target may be written twice, and must then not communicate twice.
  Rights before = scope.rights;
  scope.rights.spend();
  Term target = expressions.target(isUpdated);
  scope.rights = before;
  const Type &type = target.type;
  if (type.kind == Kind::Bool)
    return concat({target.text, choices.word({" &= ", " |= ", " ^= "}), expressions.condition(1), ";"});
  if (type.kind == Kind::Bits && choices.percent(70))
    return concat({target.text, choices.word({" += ", " -= ", " *= ", " &= ", " |= ", " ^= ", " <<= ", " >>= "}),
                   expressions.value(type, 1), ";"});
  if (type.low <= 0 && type.high >= 0 && type.isNumber() && choices.uses(Feature::Arithmetic, 15))
    return concat({target.text, choices.word({" /= 2;", " %= 2;", " *= 0;"})});
  bool grows = choices.percent(65);
  std::string change = grows ? "++" : "--";
  if (type.kind == Kind::Range && choices.percent(35))
    change = concat({grows ? " += " : " -= ", expressions.numberIn(0, 1, 1)});
  if (type.kind == Kind::Bits || (type.kind == Kind::Range && expressions.takesRisk()))
    return concat({target.text, change, ";"});
  return concat(
      {"if (", target.text, grows ? " < " : " > ", grows ? type.high : type.low, ") ", target.text, change, ";"});
}

std::string StatementWriter::returning() {
  return result ? concat({"return ", expressions.value(*result), ";"}) : "return;";
}

std::string StatementWriter::jump() {
  return isInLoop && (!mayReturn || choices.percent(80)) ? choices.word({"break;", "continue;"}) : returning();
}

/// Most conditions are false half of the time, which would end too many runs early.
std::string StatementWriter::claim() {
  return concat({"assert(", operand(expressions.condition(1)),
                 choices.percent(60) ? concat({" || ", operand(expressions.condition(1))}) : "", ");"});
}

//===----------------------------------------------------------------------===//
// Declarations
//===----------------------------------------------------------------------===//

/// The scope may have an element, such as `v0[i]`, whose array has to stay in sight.
bool StatementWriter::canHide(const std::string &name) const {
  for (size_t i = 0; i < scope.variables.size(); ++i) {
    const Variable &variable = scope.variables[i];
    if (variable.name.starts_with(name + "[") ||
        (variable.name == name && (i >= scope.blockStart || variable.kind == Variable::Kind::Constant)))
      return false;
  }
  return true;
}

std::string StatementWriter::localName() {
  auto isFree = [&](const std::string &name) {
    return std::none_of(scope.variables.begin(), scope.variables.end(),
                        [&](const Variable &variable) { return variable.name == name; });
  };
  if (choices.uses(Feature::Shadowing, 40))
    if (std::string name = choices.word({"s0", "s0", "s1", "v0", "v0", "t0"}); canHide(name))
      return name;
  int number = 0;
  while (!isFree(concat({"t", number})))
    ++number;
  return concat({"t", number});
}

/// The values of a type without a range cannot fail to fit, so such a function may be nothing but an expression.
Type StatementWriter::localType() {
  // A local may start with any value, so a large one would make many states.
  if (!isPlain || choices.percent(15))
    return draft.palette.pick([](const Type &type) { return type.valueCount() <= 9; });
  if (choices.uses(Feature::Ints, 70))
    return Type::integer();
  return draft.palette.pick([](const Type &type) { return type.kind != Kind::Range && type.parts.empty(); });
}

std::string StatementWriter::declaration(const std::string &name, const Type &type, Variable::Kind kind) {
  std::string initializer;
  if (!draft.leavesUnset(type)) {
    bool isConstant = choices.percent(kind == Variable::Kind::Own ? 50 : 15);
    std::string value = isConstant ? draft.palette.initializer(type) : expressions.value(type);
    initializer = " = " + value;
  }
  scope.variables.push_back({name, type, kind, 2});
  return concat({type.declaring(name), initializer, ";"});
}

} // namespace tenon::test::source
