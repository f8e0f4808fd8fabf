//===- SourceWatchers.cpp - Random processes, properties and invariants ---===//

#include "SourceWatchers.h"

#include "SourceExpressions.h"
#include "SourceText.h"

namespace tenon::test::source {

/// The labels differ, so that a property over them is deterministic.
static std::vector<std::string> someOf(Choices &choices, std::vector<std::string> labels, int most) {
  while (std::ssize(labels) > most)
    labels.erase(labels.begin() + choices.below(static_cast<int>(labels.size())));
  return labels;
}

std::string randomProcess(Choices &choices, const std::string &name, const std::vector<std::string> &labels) {
  std::vector<std::string> alphabet = someOf(choices, labels, 2), locals;
  for (const std::string &local : {name, std::string("Next")}) {
    std::vector<std::string> alternatives;
    for (const std::string &label : someOf(choices, alphabet, choices.pick<int>({1, 2, 2})))
      alternatives.push_back(
          concat({label, " -> ",
                  choices.percent(88)
                      ? choices.pick<std::string>({name, "Next"})
                      : choices.word({"END", "END", "STOP", choices.has(Feature::Errors) ? "ERROR" : "END"})}));
    locals.push_back(
        concat({choices.uses(Feature::Idle, 30) ? "idle " : "", local, " = (", joined(alternatives, " | "), ")"}));
  }
  return joined(locals, ",\n  ") + ".\n";
}

namespace {

/// The states `Wait0` and `Wait1` wait for actions, and the state `Test` has the constraints.
class WatcherWriter {
public:
  WatcherWriter(Draft &draft, Scope &scope, const std::vector<std::string> &labels)
      : choices(draft.choices), expressions(draft, scope), alphabet(someOf(choices, labels, choices.between(1, 3))),
        isObserver(choices.percent(40)) {}

  std::string write(const std::string &name);

private:
  std::string condition() { return expressions.dataCondition(1); }
  std::string waiting();
  std::string testing();

  Choices &choices;
  ExpressionWriter expressions;
  std::vector<std::string> alphabet;
  bool isObserver;
};

} // namespace

std::string WatcherWriter::waiting() {
  std::vector<std::string> alternatives;
  for (const std::string &label : someOf(choices, alphabet, choices.pick<int>({1, 3, 3, 3})))
    alternatives.push_back(concat({choices.percent(20) ? concat({"when (", condition(), ") "}) : "", label, " -> ",
                                   choices.word({"Test", "Test", "Test", "Wait0", "Wait1", "Wait1"})}));
  return concat({"(", joined(alternatives, "\n    | "), ")"});
}

std::string WatcherWriter::testing() {
  std::string first = condition();
  std::vector<std::string> alternatives = {concat({"[", first, "] -> ", choices.word({"Wait0", "Wait1"})})};
  // Only an observer may have constraints that overlap or leave a gap.
  if (isObserver && choices.percent(40))
    alternatives.push_back(concat({"[", condition(), "] -> ", choices.word({"ERROR", "Wait1"})}));
  if (!isObserver || choices.percent(70))
    alternatives.push_back(concat({choices.percent(80) ? "[else]" : concat({"[!", operand(first), "]"}), " -> ",
                                   choices.word({"ERROR", "ERROR", "Wait1"})}));
  return concat({"(", joined(alternatives, "\n    | "), ")"});
}

std::string WatcherWriter::write(const std::string &name) {
  std::string head = concat({isObserver ? "observer " : "property ", name, " = "});
  if (!isObserver && choices.percent(8))
    return concat({head, "if (", choices.below(2), " == 0) then ERROR else (", alphabet.front(), " -> ", name, ").\n"});
  head += choices.percent(85) ? "Wait0" : "Test";
  return concat({head, ",\n  Wait0 = ", waiting(), ",\n  ", choices.percent(12) ? "reject " : "", "Wait1 = ", waiting(),
                 ",\n  Test = ", testing(), choices.percent(8) ? concat({" + {", alphabet.back(), "}"}) : "", ".\n"});
}

std::string randomGoals(Draft &draft, Scope &scope, const std::vector<std::string> &labels) {
  Choices &choices = draft.choices;
  std::string text;
  for (int i = 0; i < 2 && !labels.empty() && choices.percent(i == 0 ? 45 : 20); ++i) {
    std::string name = concat({"Watch", i});
    text += concat({WatcherWriter(draft, scope, labels).write(name), "check S satisfies ", name, ";\n"});
  }
  ExpressionWriter expressions(draft, scope);
  for (int i = 0; i < 2 && choices.percent(i == 0 ? 50 : 30); ++i)
    text += concat({"invariant Inv", i, " = ", operand(expressions.condition(1)), " || ",
                    operand(expressions.condition(1)), ";\ncheck S satisfies Inv", i, ";\n"});
  return text;
}

} // namespace tenon::test::source
