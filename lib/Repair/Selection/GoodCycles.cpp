//===- GoodCycles.cpp - The actions that only a violation repeats ---------===//

#include "GoodCycles.h"

#include "RepairAnswers.h"

#include "llvm/Support/FormatVariadic.h"

using namespace llvm;

namespace tenon {

/// Writes `a.1.b` as `a[1].b`.
static std::string labelInSource(LabelPath path) {
  std::string text;
  for (const PathPart &part : path)
    text +=
        part.isNumber() ? join_items("", "[", part.text(), "]") : join_items("", text.empty() ? "" : ".", part.text());
  return text;
}

/// Asks whether the runs that satisfy a formula do an action only finitely often.
static bool endsUnderFormula(FaultyModel &faulty, RepairQuestion question, LabelId action) {
  std::string name = "Ceases";
  while (faulty.original.text().contains(name))
    name += "_";
  std::string text = formatv("{0}\nassert {1} = ({2} -> <>[]!{3})\n", faulty.original.text(), name, question.property,
                             labelInSource(faulty.settings.sema.labels->path(action)));
  question.property = name;
  // Under fair choice, a cycle that a run can always leave would not count.
  if (question.fairness != Goal::Fairness::Weak)
    question.fairness = Goal::Fairness::Off;
  Allowance allowance(faulty.budget, ProofSeconds, /*isTimed=*/false);
  LoadedModel loaded(text, faulty.file, faulty.settings.sema, allowance);
  std::optional<Answer> answer =
      loaded.isGood() ? worstResultOf(question, loaded.lowering(), faulty.settings, false, false) : std::nullopt;
  return answer && answer->verdict == Verdict::Holds;
}

bool recursOnlyInViolations(FaultyModel &faulty, LabelId action) {
  if (const std::optional<FaultyScenario> &scenario = faulty.regret.scenario;
      scenario && scenario->hasGoodRuns && !scenario->recurring.contains(action))
    return true;
  return any_of(faulty.aims, [&](const Aim &aim) {
    return aim.before == Verdict::Violated && aim.question.system == faulty.question.system &&
           !faulty.isTraceAim(aim.question) && faulty.original.theModel().findAssertion(aim.question.property) &&
           endsUnderFormula(faulty, aim.question, action);
  });
}

} // namespace tenon
