//===- VacuousFormulas.cpp - Formulas that hold vacuously -----------------===//

#include "VacuousFormulas.h"

#include "tenon/Check/Certify/Lasso.h"
#include "tenon/Check/Goals/FormulaOverValues.h"
#include "tenon/Check/Goals/LivenessSystem.h"
#include "tenon/Core/Ltl/SafetyMonitor.h"

using namespace llvm;

namespace tenon {

/// Whether some action or fluent occurs in a formula under an even number of negations.
static bool hasPositiveAtom(const TemporalFormula &formula, bool isNegated) {
  using Op = TemporalFormula::Op;
  if (formula.op == Op::Action || formula.op == Op::Fluent)
    return !isNegated;
  bool negatesLeft = formula.op == Op::Not || formula.op == Op::Implies;
  return formula.op == Op::Iff || (formula.lhs && hasPositiveAtom(*formula.lhs, isNegated != negatesLeft)) ||
         (formula.rhs && hasPositiveAtom(*formula.rhs, isNegated));
}

bool onlyForbidsActions(const FormulaQuestion &question, const Budget &budget) {
  if (!isSafety(question.model, question.formula))
    return !hasPositiveAtom(question.formula, false);
  std::optional<Lts> monitor = safetyMonitor(question.model, question.formula, budget);
  return !monitor || transitionLabelsOf(*monitor, /*isProperty=*/true).empty();
}

std::vector<LabelId> VacuityCheck::causesOfVacuity(const SystemActions &actions) const {
  std::vector<LabelId> absent;
  collectLabels(question.model, question.formula, absent);
  erase_if(absent, [&](LabelId label) { return occurringActions.contains(label); });
  // A formula about `c[v]` still observes the channel `c` if the value v is never sent, so ignore such labels.
  size_t unseen = absent.size();
  erase_if(absent, [&](LabelId label) { return !actions.usesOf(label).empty(); });
  if (absent.empty())
    return {};
  bool forbids = onlyForbidsActions(question, budget);
  if (isDecidedByAlphabet && !forbids && absent.size() == unseen)
    return absent;

  DenseSet<LabelId> lacking(absent.begin(), absent.end());
  std::vector<LabelId> replaced;
  auto addMeant = [&](std::vector<LabelId> &labels) {
    for (LabelId label : std::vector(labels))
      if (std::vector<LabelId> meant =
              lacking.contains(label) ? actions.likelyIntendedLabels(label) : std::vector<LabelId>();
          !meant.empty()) {
        append_range(labels, toSystemLabels(meant));
        replaced.push_back(label);
      }
  };
  Model model(question.model.labels);
  for (uint32_t number : fluentsOf(question.formula)) {
    model.fluents.resize(std::max<size_t>(model.fluents.size(), number + 1));
    Fluent &fluent = model.fluents[number] = question.model.fluents[number];
    addMeant(fluent.initiatingLabels);
    addMeant(fluent.terminatingLabels);
  }
  // It is fine for the system to lack an action that the formula forbids. A fluent, however, is meant to track the
  // system, so its actions must exist.
  if (forbids && replaced.empty())
    return {};
  TemporalFormulaRef formula = withLabelsReplaced(&question.formula, addMeant);
  bool byPrefix = isDecidedByPrefix(model, *formula, occurringActions, question.fairness);
  if (replaced.empty() || searchForViolation({model, *formula, question.fairness, byPrefix, question.threads}) != true)
    return {};
  return replaced;
}

bool VacuityCheck::someRunsExceedBound() const {
  return question.threads && question.threads->beyondBoundLabel;
}

bool VacuityCheck::hasNoRelevantRun() const {
  if ((question.fairness != Choice::Arbitrary && !someRunsExceedBound()) || question.checksOnlyPrefixes)
    return false;
  // Build a formula that every relevant run violates.
  TemporalFormula never;
  never.op = TemporalFormula::Op::False;
  if (someRunsExceedBound()) {
    TemporalFormula passes{TemporalFormula::Op::Action, {*question.threads->beyondBoundLabel}, 0, nullptr, nullptr};
    never = {TemporalFormula::Op::Eventually, {}, 0, std::make_shared<const TemporalFormula>(passes), nullptr};
  }
  return searchForViolation(
             {question.model, never, question.fairness, /*checksOnlyPrefixes=*/false, question.threads}) == false;
}

} // namespace tenon
