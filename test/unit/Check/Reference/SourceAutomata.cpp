//===- SourceAutomata.cpp - Random components in the automaton form -------===//

#include "SourceComponents.h"
#include "SourceStatements.h"
#include "SourceText.h"

#include <utility>

namespace tenon::test::source {

namespace {

class AutomatonWriter {
public:
  AutomatonWriter(Draft &draft, Scope &scope, int size)
      : choices(draft.choices), scope(scope), statements(draft, scope), expressions(draft, scope),
        count(choices.between(1, size > 2 ? 3 : 2)), isLastIndexed(choices.uses(Feature::Indices, 50)) {
    statements.isAutomaton = true;
    statements.mayReturn = false;
  }

  std::string write();

private:
  std::string local(int number);
  std::string choice(int depth);
  std::string constraint();
  std::string step() { return choices.uses(Feature::Atomic, 20) ? statements.atomic(1) : statements.step(); }
  std::string rest(int depth);
  std::string target(int depth);
  std::string reference(int number);
  std::string constant();

  Choices &choices;
  Scope &scope;
  StatementWriter statements;
  ExpressionWriter expressions;
  int count;
  bool isLastIndexed;
};

} // namespace

/// A number from 0 to 1 that is known when the model is compiled.
std::string AutomatonWriter::constant() {
  std::vector<std::string> found = {"0", "1"};
  for (const Variable &variable : scope.variables)
    if (variable.kind == Variable::Kind::Constant && variable.type.low == 0 && variable.type.high == 1)
      found.insert(found.end(), {variable.name, choices.has(Feature::Constants) ? concat({"Flip(", variable.name, ")"})
                                                                                : "1 - " + variable.name});
  return choices.pick(found);
}

std::string AutomatonWriter::reference(int number) {
  if (!isLastIndexed || number != count - 1)
    return concat({"L", number});
  return concat({"L", number, "[", constant(), scope.mayFail && choices.percent(10) ? " + 1]" : "]"});
}

std::string AutomatonWriter::target(int depth) {
  auto conditional = [&] {
    return concat({"if (", constant(), " > 0) then ", reference(choices.below(count)),
                   choices.percent(80) ? " else " + reference(0) : ""});
  };
  return choices.oneOf({
      {20, [&] { return reference(choices.below(count)); }},
      {3,
       [&] {
         return choices.word({"END", "END", "STOP"});
       }},
      {scope.mayFail ? 1 : 0, [] { return std::string("ERROR"); }},
      {depth > 0 ? 3 : 0, [&] { return choice(depth - 1); }},
      {choices.weight(Feature::Constants, 2), conditional},
  });
}

std::string AutomatonWriter::rest(int depth) {
  return concat({choices.percent(40) ? step() + " -> " : "", target(depth)});
}

/// An `[else]` evaluates all constraints in one step, so none of them may communicate.
std::string AutomatonWriter::constraint() {
  Rights before = std::exchange(scope.rights, Rights::sharing());
  std::string text = concat({"[", expressions.dataCondition(), "]"});
  scope.rights = before;
  return text;
}

std::string AutomatonWriter::choice(int depth) {
  bool hasTest = false;
  auto guarded = [&] {
    hasTest = true;
    return statements.withinStep([&] {
      Rights before = scope.rights;
      scope.rights.spend();
      std::string guard = expressions.dataCondition();
      scope.rights = before;
      return concat({"when (", guard, ") ", step()});
    });
  };
  auto constrained = [&] {
    hasTest = true;
    return constraint();
  };
  auto binding = [&] {
    std::string name = concat({"k", static_cast<int>(scope.variables.size())});
    scope.variables.push_back({name, Type::range(0, 1), Variable::Kind::Constant, 3});
    return concat({scope.ownAction, ".at[", name, ":0..1]"});
  };
  std::vector<std::string> alternatives;
  for (int i = choices.pick<int>({1, 2, 2, 2, 3}); i > 0; --i) {
    size_t outer = scope.variables.size();
    std::string first = choices.oneOf({
        {10, [&] { return step(); }},
        {choices.weight(Feature::Branches, 5), constrained},
        {choices.weight(Feature::When, 6), guarded},
        {choices.weight(Feature::Indices, 2), binding},
        {choices.weight(Feature::Constants, 1),
         [&] {
           return concat({"when (", constant(), " > 0) ", step()});
         }},
    });
    alternatives.push_back(concat({first, " -> ", rest(depth), "\n"}));
    scope.variables.resize(outer);
  }
  if (hasTest && choices.percent(60))
    alternatives.push_back(concat({"[else] -> ", rest(0), "\n"}));
  return concat({"(\n", indented("  " + joined(alternatives, "| ")), ")"});
}

std::string AutomatonWriter::local(int number) {
  size_t outer = scope.variables.size();
  bool isIndexed = isLastIndexed && number == count - 1;
  if (isIndexed)
    scope.variables.push_back({"j", Type::range(0, 1), Variable::Kind::Constant, 2});
  std::string text = concat({choices.uses(Feature::Idle, 30) ? "idle " : "",
                             choices.uses(Feature::Marks, 40) ? choices.word({"accept ", "reject "}) : "", "L", number,
                             isIndexed ? "[j:0..1] = " : " = ",
                             number > 0 && choices.percent(8) ? choices.word({"STOP", "END"}) : choice(1)});
  scope.variables.resize(outer);
  return text;
}

std::string AutomatonWriter::write() {
  std::vector<std::string> locals = {" = " + reference(choices.percent(80) ? 0 : count - 1)};
  for (int number = 0; number < count; ++number) {
    scope.mayFail = choices.has(Feature::Errors) && (number > 0 || count == 1);
    locals.push_back(local(number));
  }
  std::string text = joined(locals, ",\n");
  if (choices.percent(12))
    text +=
        concat({" + {", !scope.channels.empty() && !scope.channels[0].isIndexed ? scope.channels[0].name : "b", "}"});
  return text;
}

std::string randomAutomaton(Draft &draft, Scope &scope, int size) {
  return AutomatonWriter(draft, scope, size).write();
}

} // namespace tenon::test::source
