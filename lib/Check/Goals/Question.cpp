//===- Question.cpp - Questions and their options -------------------------===//

#include "tenon/Check/Goals/Question.h"

#include "tenon/Check/Goals/Engine.h"

#include "llvm/ADT/StringSwitch.h"

using namespace llvm;

namespace tenon {

Question::Question(const CheckOptions &options, const Goal &source)
    : Question(options, (source.kind == Goal::Kind::Repair ? source.system : source.subject).text, source.kind,
               source.property.text) {
  // The method of a repair goal says how to repair, and not how to check.
  if (source.kind != Goal::Kind::Repair)
    method = options.engines->findMethod(source.method.text).value_or(method);
  expectation = static_cast<Expectation>(source.expectation);
  if (source.fairness != Goal::Fairness::Default)
    semantics.fairness = source.fairness == Goal::Fairness::On     ? Choice::Fair
                         : source.fairness == Goal::Fairness::Weak ? Choice::Weak
                                                                   : Choice::Arbitrary;
  goal = &source;
}

StringRef systemOf(const Goal &goal) {
  if (goal.kind == Goal::Kind::Interface || goal.kind == Goal::Kind::Simulates || goal.kind == Goal::Kind::Contract)
    return {};
  return goal.kind == Goal::Kind::Repair ? goal.system.text : goal.subject.text;
}

std::optional<Goal::Kind> goalKindNamed(StringRef word) {
  return StringSwitch<std::optional<Goal::Kind>>(word)
      .Case("deadlockfree", Goal::Kind::DeadlockFree)
      .Case("errorfree", Goal::Kind::ErrorFree)
      .Case("stuckfree", Goal::Kind::StuckFree)
      .Case("racefree", Goal::Kind::RaceFree)
      .Default(std::nullopt);
}

bool expectsVacuous(const Model &model, StringRef system, StringRef property) {
  return any_of(model.goalsAbout(system, property.split('.').first), [&](const Goal *goal) {
    return goal->expectation == Goal::Expectation::Vacuous &&
           (goal->kind == Goal::Kind::Repair ? goal->system : goal->subject).text == system;
  });
}

} // namespace tenon
