//===- FormulaOverSteps.cpp - A formula over abstract step labels ---------===//

#include "FormulaOverSteps.h"

#include "tenon/Check/Certify/Lasso.h"
#include "tenon/Check/Goals/FormulaOverValues.h"
#include "tenon/Check/Goals/SearchEngines.h"
#include "tenon/Core/Ltl/SafetyMonitor.h"

using namespace llvm;

namespace tenon {

static constexpr VisibleStepLabel UnnamedStep{LabelTable::Tau, LabelTable::Tau};

FormulaOverSteps::FormulaOverSteps(const Model &source, const TemporalFormula &written, bool combines) {
  std::vector<uint32_t> fluents = fluentsOf(written);
  for (uint32_t number : fluents) {
    model.fluents.resize(std::max<size_t>(model.fluents.size(), number + 1));
    if (!source.fluents[number].condition)
      continue;
    conditions.push_back(number);
    model.fluents[number] = Fluent{{"", {addLabel(UnnamedStep)}, {addLabel(UnnamedStep)}}};
  }
  std::vector<LabelId> named;
  collectLabels(source, written, named);
  llvm::erase(named, LabelTable::Tau);
  addStepKind(UnnamedStep, combines);
  for (LabelId label : named)
    addStepKind({label, label}, combines);
  // The formula may name both a channel and one of its values.
  for (LabelId label : named)
    for (LabelId channel : source.labels->prefixes(label))
      if (abstractLabels.contains(channel))
        addStepKind({label, channel}, combines);
  auto replace = [this](std::vector<LabelId> &labels) { labels = expand(labels); };
  for (uint32_t number : fluents)
    if (const Fluent &fluent = source.fluents[number]; !fluent.condition)
      model.fluents[number] = withLabels(fluent, *source.labels, replace);
  formula = withLabels(&written, replace);
}

LabelId FormulaOverSteps::addLabel(VisibleStepLabel step) {
  LabelId label = model.labels->intern("step." + std::to_string(labelCount++));
  if (step.label != LabelTable::Tau)
    abstractLabels[step.label].push_back(label);
  if (step.channel != step.label)
    abstractLabels[step.channel].push_back(label);
  return label;
}

void FormulaOverSteps::addStepKind(VisibleStepLabel step, bool combines) {
  auto [entry, isNew] = labelOfStepKind.try_emplace({step.label, step.channel}, LabelTable::Tau);
  if (isNew && step.label != LabelTable::Tau)
    entry->second = addLabel(step);
  for (unsigned holding = 0; isNew && combines && holding >> conditions.size() == 0; ++holding) {
    LabelId label = addLabel(step);
    for (size_t bit = 0; bit < conditions.size(); ++bit) {
      Fluent &fluent = model.fluents[conditions[bit]];
      (holding >> bit & 1 ? fluent.starting : fluent.ending).push_back(label);
    }
  }
}

std::vector<LabelId> FormulaOverSteps::expand(ArrayRef<LabelId> labels) const {
  std::vector<LabelId> all;
  for (LabelId label : labels)
    append_range(all, abstractLabels.lookup(label));
  return all;
}

LabelId FormulaOverSteps::labelOf(VisibleStepLabel step) const {
  for (VisibleStepLabel named :
       {step, VisibleStepLabel{step.label, step.label}, VisibleStepLabel{step.channel, step.channel}})
    if (auto kind = labelOfStepKind.find({named.label, named.channel}); kind != labelOfStepKind.end())
      return kind->second;
  return LabelTable::Tau;
}

bool FormulaOverSteps::isSafety() const {
  return tenon::isSafety(model, *formula);
}

static bool speaksOfSteps(const TemporalFormula *formula) {
  return formula && (formula->op == TemporalFormula::Op::Action || formula->op == TemporalFormula::Op::Next ||
                     speaksOfSteps(formula->lhs.get()) || speaksOfSteps(formula->rhs.get()));
}

bool ignoresOtherSteps(const Model &model, const TemporalFormula &formula, const Budget &budget) {
  constexpr size_t MaxCombinedConditions = 6;
  Budget glance;
  glance.inherit(budget);
  glance.limitWork(Schedule().breakEvenWork);
  return all_of(conjunctsOf(formula), [&](const TemporalFormula &conjunct) {
    // A formula with state predicates first observes the initial state, so steps that it does not name only repeat a state
    // (stutter). Stuttering cannot affect a formula without actions or `X`.
    size_t conditions = FormulaOverSteps(model, conjunct).conditions.size();
    if (conditions != 0 && !speaksOfSteps(&conjunct))
      return true;
    if (conditions > MaxCombinedConditions)
      return false;
    FormulaOverSteps over(model, conjunct, /*combines=*/true);
    std::optional<BuchiAutomaton> bad = buchiAutomaton(over.model, *over.formula, glance, {.negate = true});
    std::optional<BuchiAutomaton> good = buchiAutomaton(over.model, *over.formula, glance);
    return bad && good && acceptAlike(*bad, *good, glance) == false;
  });
}

} // namespace tenon
