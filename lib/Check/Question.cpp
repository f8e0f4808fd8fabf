//===- Question.cpp - What is asked, and the words for answers ------------===//

#include "tenon/Check/Question.h"

#include "tenon/Check/Engine.h"

using namespace llvm;

namespace tenon {

Question::Question(const CheckOptions &options, const Goal &source)
    : Question(options, (source.kind == Goal::Kind::Repair ? source.system : source.subject).text, source.kind,
               source.property.text) {
  // What a repair goal names is how to repair, and not how to check.
  if (source.kind == Goal::Kind::Satisfies)
    method = options.engines->findMethod(source.method.text).value_or(method);
  expectation = static_cast<Expectation>(source.expectation);
  goal = &source;
}

StringRef systemOf(const Goal &goal) {
  if (goal.kind == Goal::Kind::Interface || goal.kind == Goal::Kind::Simulates)
    return {};
  return goal.kind == Goal::Kind::Repair ? goal.system.text : goal.subject.text;
}

bool expectsVacuous(const Model &model, StringRef system, StringRef property) {
  return any_of(model.goals, [&](const Goal &goal) {
    return goal.expectation == Goal::Expectation::Vacuous && systemOf(goal) == system &&
           isInFamily(property, goal.property.text);
  });
}

void locate(CheckResult &result, Lowering &lowering) {
  std::vector<Run *> runs;
  if (result.counterexample)
    runs.push_back(&*result.counterexample);
  for (TerminalSetReport &set : result.terminalSets)
    runs.push_back(&set.run);
  locate(runs, lowering);
}

StringRef verdictName(Verdict verdict) {
  switch (verdict) {
  case Verdict::Holds:
    return "holds";
  case Verdict::Violated:
    return "violated";
  case Verdict::Unknown:
    return "unknown";
  }
  llvm_unreachable("all verdicts are covered");
}

StringRef CheckResult::word() const {
  return vacuous && verdict == Verdict::Holds ? "vacuous" : verdictName(verdict);
}

void CheckResult::setVacuous(const std::string &why) {
  vacuous = true;
  reason += (reason.empty() ? "" : "; ") + ("nothing was checked: " + why);
  if (certified == true)
    certified.reset();
}

StringRef checkKindName(CheckKind kind) {
  static constexpr const char *Names[] = {"deadlock",    "safety",     "progress",     "ltl",
                                          "refinement",  "simulation", "interface",    "repair",
                                          "equivalence", "controller", "compatibility"};
  return Names[static_cast<size_t>(kind)];
}

} // namespace tenon
