//===- LivenessReview.cpp - Vacuous formulas and progress tests -----------===//
//
// A formula or progress test is not reported as vacuous under `--system`, or if the default checks cover several
// systems, since it may be meant for another system.
//
//===----------------------------------------------------------------------===//

#include "SystemActions.h"
#include "VacuousFormulas.h"

#include "tenon/Check/Certify/Lasso.h"
#include "tenon/Check/Goals/FormulaOverValues.h"
#include "tenon/Check/Goals/LivenessSystem.h"
#include "tenon/Check/Goals/SearchEngines.h"
#include "tenon/Check/Review/Review.h"
#include "tenon/Core/Ltl/SafetyMonitor.h"
#include "tenon/Front/Sema/FormulaExpander.h"
#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon {

namespace {
/// Caches the lookup tables for the last system's actions, since consecutive goals are often about the same system.
class SystemActionsCache {
public:
  const LabelSpelling &spellingOf(const Alphabet &alphabet) {
    if (indexedAlphabet != alphabet)
      spelling = LabelSpelling(indexedAlphabet.emplace(alphabet));
    return spelling;
  }
  const SystemActions &actionsOf(StringRef system, Lowering &lowering) {
    if (!actions || actions->system != system)
      actions = std::make_shared<const SystemActions>(system, lowering);
    return *actions;
  }

private:
  std::optional<Alphabet> indexedAlphabet;
  LabelSpelling spelling;
  std::shared_ptr<const SystemActions> actions;
};
} // namespace

//===----------------------------------------------------------------------===//
// Absent labels
//===----------------------------------------------------------------------===//

/// Returns where the assertion names the label, or else the location of the assertion's name.
static SMRange locationOfLabel(LabelId label, const AssertionModel &assertion, Lowering &lowering) {
  DenseMap<LabelId, SMRange> places;
  if (!assertion.declaration)
    return assertion.name.range;
  FormulaExpander expander(lowering.theModel(), lowering.theEvaluator());
  expander.recordPlaces(places);
  expander.expand(*assertion.declaration, {});
  SMRange place = places.lookup(label);
  return place.isValid() ? place : assertion.name.range;
}

/// Returns a hint such as `; the system does a[1..2]` if the system has some of these actions with another prefix or
/// index. Otherwise it is empty.
static std::string hintAtOtherPrefixes(ArrayRef<LabelId> absent, const SystemActions &actions) {
  std::vector<LabelId> moved;
  copy_if(absent, std::back_inserter(moved), [&](LabelId label) {
    return actions.usesOf(label).empty() && !actions.labelsWithOtherPrefix(actions.pathOf(label)).empty();
  });
  return moved.empty() ? "" : "; " + actions.describeLikelyIntended(moved);
}

void Review::warnOfAbsentLabels(const CheckedFormula &formula) {
  const AssertionModel &assertion = formula.assertion;
  const Alphabet &occurring = formula.visibleLabels;
  StringRef system = formula.userQuestion.system;
  if (expectsVacuous(lowering.theModel(), system, assertion.name.text))
    return;
  // Without fair choice, progress tests are checked as a generated formula. Warn about the tests, not about that
  // formula.
  if (const Model &model = lowering.theModel(); model.findAssertion(assertion.name.text) != &assertion) {
    for (const ProgressTest *test : model.findProgressTests(assertion.name.text))
      warnOfAbsentLabels(*test, formula.userQuestion, occurring, /*isMeant=*/true);
    return;
  }
  std::vector<LabelId> labels;
  collectLabels(formula.formulaQuestion.model, formula.formulaQuestion.formula, labels);
  llvm::erase_if(labels, [&](LabelId label) { return occurring.contains(label); });
  if (labels.empty() || !warnedRequirements.insert(assertion.name.text).second)
    return;
  const LabelTable &table = *lowering.theModel().labels;
  std::vector<LabelId> absent = labels;
  table.sortUnique(absent);
  bool many = absent.size() > 1;
  const LabelSpelling &spelling = lowering.memo<SystemActionsCache>().spellingOf(occurring);
  LabelId named = spelling.bestLabelToReport(absent, table);
  std::string text = table.text(named).str(), offer = spelling.suggestion(table.path(named));
  if (offer.empty())
    offer = hintAtOtherPrefixes(labels, lowering.memo<SystemActionsCache>().actionsOf(system, lowering));
  lowering.theDiagnostics().warning(Warning::AbsentAction, locationOfLabel(named, assertion, lowering),
                                    "'" + text + "'" + (many ? " and other actions" : "") + " of assertion '" +
                                        assertion.name.text + "' never " + (many ? "occur" : "occurs") + ": " + system +
                                        " does not have " + (many ? "them" : "it") + ", or hides " +
                                        (many ? "them" : "it") + offer);
}

/// Reports the actions of a progress test that the system lacks. It is a warning if a whole set is absent and one
/// member seems misspelt. It is a remark if the system has an action under another prefix or index, or if a whole set
/// is absent and `isMeant` says that the test was written for this system.
void Review::warnOfAbsentLabels(const ProgressTest &test, const Question &question, const Alphabet &occurring,
                                bool isMeant) {
  const LabelTable &table = *lowering.theModel().labels;
  auto occurs = [&](LabelId label) {
    return any_of(lowering.channelsOf(question.system).expandChannels(label, occurring),
                  [&](LabelId value) { return occurring.contains(value); });
  };
  auto message = [&](const std::string &action) {
    return "'" + action + "' of progress test '" + test.name + "' never occurs: " + question.system +
           " does not have it, or hides it";
  };
  for (const std::vector<LabelId> *labels : {&test.condition, &test.labels}) {
    std::vector<LabelId> absent;
    copy_if(*labels, std::back_inserter(absent), std::not_fn(occurs));
    if (absent.empty())
      continue;
    bool isEmpty = absent.size() == labels->size();
    const LabelSpelling &spelling = lowering.memo<SystemActionsCache>().spellingOf(occurring);
    std::vector<LabelId> sorted = absent;
    table.sortUnique(sorted);
    LabelPath named = isEmpty ? table.path(spelling.bestLabelToReport(sorted, table)) : LabelPath();
    std::string text = dottedText(named);
    if (isEmpty && !spelling.mostSimilarLabel(named).empty()) {
      if (warnedRequirements.insert("progress " + test.name).second)
        lowering.theDiagnostics().warning(Warning::AbsentAction, test.range,
                                          message(text) + spelling.suggestion(named));
      continue;
    }
    if (!options.reviewsResults || question.expectation == Expectation::Vacuous)
      continue;
    const SystemActions &actions = lowering.memo<SystemActionsCache>().actionsOf(question.system, lowering);
    auto moved = find_if(absent, [&](LabelId label) { return !hintAtOtherPrefixes(label, actions).empty(); });
    if (moved != absent.end())
      text = table.text(*moved).str();
    if ((moved != absent.end() || (isEmpty && isMeant)) && lowering.isFirstWarningAt(test.range))
      lowering.theDiagnostics().remark(Warning::AbsentAction, test.range,
                                       message(text) + hintAtOtherPrefixes(absent, actions));
  }
}

//===----------------------------------------------------------------------===//
// Vacuous results
//===----------------------------------------------------------------------===//

void Review::markVacuousIfAbsent(Answer &result, ArrayRef<LabelId> watched, const Alphabet &occurring,
                                 const FormulaQuestion *formula) {
  std::vector<LabelId> present;
  copy_if(watched, std::back_inserter(present), [&](LabelId label) { return occurring.contains(label); });
  if (watched.empty() || (!present.empty() && (!formula || result.verdict != Verdict::Holds)))
    return;
  if (!present.empty() && !provesActionsUnreachable(result.system, present, &result))
    return;
  const SystemActions &actions = lowering.memo<SystemActionsCache>().actionsOf(result.system, lowering);
  // A goal about `c[v]` still observes the channel `c` if the value v is never sent, so it is not vacuous.
  bool seesChannel = present.empty() && any_of(watched, [&](LabelId label) { return actions.hasTransition(label); });
  if (!seesChannel && !(formula && onlyForbidsActions(*formula, lowering.theBudget())))
    result.setVacuous(actions.explainVacuity(result.property, watched));
}

std::string Review::whyFormulaIsVacuous(const CheckedFormula &checked, const Finding &finding) {
  const Question &asked = checked.userQuestion;
  const LivenessSystem &system = checked.system;
  const FormulaQuestion &formula = checked.formulaQuestion;
  const FormulaOverValues *over = checked.rewrittenFormula;
  auto labelsOf = [&](ArrayRef<LabelId> actions) { return over ? over->toSystemLabels(actions) : actions.vec(); };
  auto isViolated = [&](const FormulaQuestion &other) -> std::optional<bool> {
    // The user has not asked for this extra search, so limit its work in proportion to the goal's own search.
    Budget share;
    share.inherit(lowering.theBudget());
    share.limitWork(tuning::BaseWorkForVacuitySearch + 2 * finding.cost.work);
    Question unasked = asked;
    unasked.method = {};
    Finding found = decideFormula(system.network, other, share, [&](FormulaAim aim) {
      Task task{.aim = std::move(aim), .network = &system.network, .question = &unasked, .lowering = &lowering};
      return decide(task, *options.engines, share, methodFor(system, unasked, *options.engines));
    });
    const auto &search = std::get<AcceptanceSearch>(found.result);
    return search.found || search.limit == Budget::Limit::None ? std::optional(search.found.has_value()) : std::nullopt;
  };
  // Conditions on variables were evaluated when the state graph was built. So if a formula with conditions needed no
  // search, a condition may just be constant in that graph. That is a real result, and not vacuity.
  bool hasConditions = any_of(fluentsOf(formula.formula),
                              [&](uint32_t number) { return formula.model.fluents[number].condition != nullptr; });
  VacuityCheck held{formula,   checked.visibleLabels, lowering.theBudget(), !finding.engine && !hasConditions, labelsOf,
                    isViolated};
  const SystemActions &actions = lowering.memo<SystemActionsCache>().actionsOf(asked.system, lowering);
  if (std::vector<LabelId> absent = held.causesOfVacuity(actions); !absent.empty())
    return actions.explainVacuity(checked.assertion.name.text.str(), absent);
  if (held.someRunsExceedBound())
    return finding.engine && held.hasNoRelevantRun() ? boundExceededReason(asked.system) : "";
  return finding.engine && held.hasNoRelevantRun() ? "without fairness only infinite runs count, and " + asked.system +
                                                         " has none; `fair weak` also counts the runs that end"
                                                   : "";
}

void Review::reviewFormula(Answer &result, const CheckedFormula &formula, const Finding &finding) {
  if (!formula.hasConditions) {
    std::vector<LabelId> labels;
    collectLabels(formula.formulaQuestion.model, formula.formulaQuestion.formula, labels);
    markVacuousIfAbsent(result, labels, formula.visibleLabels, &formula.formulaQuestion);
  }
  if (result.verdict == Verdict::Holds && !result.vacuous && !formula.system.isPartialGraph())
    if (std::string why = whyFormulaIsVacuous(formula, finding); !why.empty())
      result.setVacuous(why);
}

void Review::reviewProgress(Answer &result, ArrayRef<LabelId> watched, const Alphabet &occurring) {
  markVacuousIfAbsent(result, watched, occurring, nullptr);
}

} // namespace tenon
