//===- LivenessReview.cpp - Vacuous formulas and progress tests -----------===//
//
// A formula or progress test is not reported as vacuous under `--system`, or if the default checks cover several systems,
// since it may be meant for another system.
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

using namespace llvm;

namespace tenon {

namespace {
/// Caches the lookup tables for the last system's actions, since consecutive goals are often about the same system.
class LastActions {
public:
  const LabelSpelling &spellingOf(const Alphabet &alphabet) {
    if (spelt != alphabet)
      spelling = LabelSpelling(spelt.emplace(alphabet));
    return spelling;
  }
  const SystemActions &actionsOf(StringRef system, Lowering &lowering) {
    if (!actions || actions->system != system)
      actions = std::make_shared<const SystemActions>(system, lowering);
    return *actions;
  }

private:
  std::optional<Alphabet> spelt;
  LabelSpelling spelling;
  std::shared_ptr<const SystemActions> actions;
};
} // namespace

//===----------------------------------------------------------------------===//
// Absent labels
//===----------------------------------------------------------------------===//

/// Returns where the assertion names the label, or else the location of the assertion's name.
static SMRange placeOf(LabelId label, const AssertionModel &assertion, Lowering &lowering) {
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
static std::string offerFor(ArrayRef<LabelId> absent, const SystemActions &actions) {
  std::vector<LabelId> moved;
  copy_if(absent, std::back_inserter(moved), [&](LabelId label) {
    return actions.usesOf(label).empty() && !actions.withOtherPrefix(actions.pathOf(label)).empty();
  });
  return moved.empty() ? "" : "; " + actions.describeLikelyIntended(moved);
}

void Review::warnOfAbsentLabels(const CheckedFormula &formula) {
  const AssertionModel &assertion = formula.assertion;
  const Alphabet &occurring = formula.occurring;
  StringRef system = formula.asked.system;
  if (expectsVacuous(lowering.theModel(), system, assertion.name.text))
    return;
  // Without fair choice, progress tests are checked as a generated formula. Warn about the tests, not about that formula.
  if (const Model &model = lowering.theModel(); model.findAssertion(assertion.name.text) != &assertion) {
    for (const ProgressTest *test : model.findProgressTests(assertion.name.text))
      warnOfAbsentLabels(*test, formula.asked, occurring, /*isMeant=*/true);
    return;
  }
  std::vector<LabelId> labels;
  collectLabels(formula.question.model, formula.question.formula, labels);
  llvm::erase_if(labels, [&](LabelId label) { return occurring.contains(label); });
  if (labels.empty() || !warnedRequirements.insert(assertion.name.text).second)
    return;
  const LabelTable &table = *lowering.theModel().labels;
  std::vector<LabelId> absent = labels;
  table.sortUnique(absent);
  bool many = absent.size() > 1;
  const LabelSpelling &spelling = lowering.memo<LastActions>().spellingOf(occurring);
  LabelId named = spelling.bestLabelToReport(absent, table);
  std::string text = table.text(named).str(), offer = spelling.suggestion(table.path(named));
  if (offer.empty())
    offer = offerFor(labels, lowering.memo<LastActions>().actionsOf(system, lowering));
  lowering.theDiagnostics().warning(Warning::AbsentAction, placeOf(named, assertion, lowering),
                                    "'" + text + "'" + (many ? " and other actions" : "") + " of assertion '" +
                                        assertion.name.text + "' never " + (many ? "occur" : "occurs") + ": " + system +
                                        " does not have " + (many ? "them" : "it") + ", or hides " +
                                        (many ? "them" : "it") + offer);
}

/// Reports the actions of a progress test that the system lacks. It is a warning if a whole set is absent and one member
/// seems misspelt. It is a remark if the system has an action under another prefix or index, or if a whole set is absent
/// and `isMeant` says that the test was written for this system.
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
    const LabelSpelling &spelling = lowering.memo<LastActions>().spellingOf(occurring);
    std::vector<LabelId> sorted = absent;
    table.sortUnique(sorted);
    LabelPath named = isEmpty ? table.path(spelling.bestLabelToReport(sorted, table)) : LabelPath();
    std::string text = dottedText(named);
    if (isEmpty && !spelling.nearest(named).empty()) {
      if (warnedRequirements.insert("progress " + test.name).second)
        lowering.theDiagnostics().warning(Warning::AbsentAction, test.range,
                                          message(text) + spelling.suggestion(named));
      continue;
    }
    if (!options.review || question.expectation == Expectation::Vacuous)
      continue;
    const SystemActions &actions = lowering.memo<LastActions>().actionsOf(question.system, lowering);
    auto moved = find_if(absent, [&](LabelId label) { return !offerFor(label, actions).empty(); });
    if (moved != absent.end())
      text = table.text(*moved).str();
    if ((moved != absent.end() || (isEmpty && isMeant)) && lowering.isFirstWarningAt(test.range))
      lowering.theDiagnostics().remark(Warning::AbsentAction, test.range, message(text) + offerFor(absent, actions));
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
  if (!present.empty() && !neverDoes(result.system, present, &result))
    return;
  const SystemActions &actions = lowering.memo<LastActions>().actionsOf(result.system, lowering);
  // A goal about `c[v]` still observes the channel `c` if the value v is never sent, so it is not vacuous.
  bool seesChannel = present.empty() && any_of(watched, [&](LabelId label) { return actions.hasTransition(label); });
  if (!seesChannel && !(formula && onlyForbids(*formula, lowering.theBudget())))
    result.setVacuous(actions.explainVacuity(result.property, watched));
}

std::string Review::whyFormulaIsVacuous(const CheckedFormula &checked, const Finding &finding) {
  const Question &asked = checked.asked;
  const LivenessSystem &system = checked.system;
  const FormulaQuestion &formula = checked.question;
  const FormulaOverValues *over = checked.over;
  auto labelsOf = [&](ArrayRef<LabelId> actions) { return over ? over->expand(actions) : actions.vec(); };
  auto isViolated = [&](const FormulaQuestion &other) -> std::optional<bool> {
    // The user has not asked for this extra search, so limit its work in proportion to the goal's own search.
    constexpr Work LeastWork = 1000 * WorkPerMillisecond;
    Budget share;
    share.inherit(lowering.theBudget());
    share.limitWork(LeastWork + 2 * finding.cost.work);
    Question unasked = asked;
    unasked.method = {};
    Finding found = decideFormula(system.network, other, share, [&](FormulaAim aim) {
      Task task{.aim = std::move(aim), .network = &system.network, .question = &unasked, .lowering = &lowering};
      return decide(task, *options.engines, share, methodFor(system, unasked, *options.engines));
    });
    const auto &search = std::get<AcceptanceSearch>(found.found);
    return search.found || search.limit == Budget::Limit::None ? std::optional(search.found.has_value()) : std::nullopt;
  };
  // Conditions on variables were evaluated when the state graph was built. So if a formula with conditions needed no
  // search, a condition may just be constant in that graph. That is a real result, and not vacuity.
  bool hasConditions = any_of(fluentsOf(formula.formula),
                              [&](uint32_t number) { return formula.model.fluents[number].condition != nullptr; });
  VacuityCheck held{formula,  checked.occurring, lowering.theBudget(), !finding.engine && !hasConditions,
                    labelsOf, isViolated};
  const SystemActions &actions = lowering.memo<LastActions>().actionsOf(asked.system, lowering);
  if (std::vector<LabelId> absent = held.causesOfVacuity(actions); !absent.empty())
    return actions.explainVacuity(checked.assertion.name.text.str(), absent);
  if (held.isBounded())
    return finding.engine && held.hasNoRelevantRun() ? boundExceededReason(asked.system) : "";
  return finding.engine && held.hasNoRelevantRun() ? "without fairness only infinite runs count, and " + asked.system +
                                                         " has none; `fair weak` also counts the runs that end"
                                                   : "";
}

void Review::reviewFormula(Answer &result, const CheckedFormula &formula, const Finding &finding) {
  if (!formula.hasConditions) {
    std::vector<LabelId> labels;
    collectLabels(formula.question.model, formula.question.formula, labels);
    markVacuousIfAbsent(result, labels, formula.occurring, &formula.question);
  }
  if (result.verdict == Verdict::Holds && !result.vacuous && !formula.system.isPart())
    if (std::string why = whyFormulaIsVacuous(formula, finding); !why.empty())
      result.setVacuous(why);
}

void Review::reviewProgress(Answer &result, ArrayRef<LabelId> watched, const Alphabet &occurring) {
  markVacuousIfAbsent(result, watched, occurring, nullptr);
}

} // namespace tenon
