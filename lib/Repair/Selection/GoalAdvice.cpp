//===- GoalAdvice.cpp - Suggesting a goal that the model lacks ------------===//

#include "GoalAdvice.h"

#include "RepairAnswers.h"

#include "tenon/Support/Tuning.h"

#include "llvm/Support/FormatVariadic.h"

using namespace llvm;

namespace tenon {

/// Returns true if `goal` is violated when it is appended to the model `text`.
static bool violatesAddedGoal(StringRef text, StringRef goal, FaultyModel &faulty) {
  SubBudget allowance(faulty.budget, tuning::RepairProofSeconds, faulty.mayNeedSolver(faulty.question.system));
  LoadedModel loaded((text + "\n" + goal + "\n").str(), faulty.file, faulty.settings.sema, allowance);
  if (!loaded.isLoaded())
    return false;
  std::optional<Answer> answer = worstResultOf(RepairQuestion::of(loaded.theModel().goals.back()), loaded.lowering(),
                                               faulty.settings, /*reviews=*/false, /*certifies=*/false);
  return answer && answer->verdict == Verdict::Violated;
}

std::string adviceOn(const MissingGoal &goal, FaultyModel &faulty, StringRef version) {
  using enum MissingGoal::Kind;
  const std::string &system = faulty.question.system;
  std::string reaches = formatv("check {0} reaches {1};", system, goal.reachesTarget);
  auto formula = [&](StringRef name, StringRef operators) {
    return formatv("assert {0} = {1}{2} check {3} satisfies {0};", name, operators, goal.reachesTarget, system).str();
  };
  if (goal.kind == Reaches && violatesAddedGoal(version, reaches, faulty))
    return "if that has to stay possible, add this goal to both texts: `" + reaches + "`";
  // Before suggesting that a variable never has some value, check that the faulty model never has it either. An initial
  // value appears in no store event.
  if (std::string never = formula("Never", "[]!");
      goal.kind == Never && violatesAddedGoal(version, never, faulty) &&
      (!goal.reachesTarget.starts_with('[') || violatesAddedGoal(faulty.original.text(), reaches, faulty)))
    return "if that must not happen, add this goal to both texts: `" + never + "`";
  if (std::string done = formula("Done", "<>"); goal.kind == Eventually && violatesAddedGoal(version, done, faulty))
    return "if that must not be skipped, add this goal to both texts: `" + done + "`";
  return formatv("if it matters when `{0}` happens, say so in an `assert`, an invariant or a `property`",
                 goal.eventText);
}

} // namespace tenon
