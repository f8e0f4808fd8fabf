//===- FormulaOverSteps.cpp - A formula over abstract step labels ---------===//

#include "FormulaOverSteps.h"

#include "tenon/Check/Certify/Lasso.h"
#include "tenon/Check/Goals/FormulaOverValues.h"
#include "tenon/Check/Goals/SearchEngines.h"
#include "tenon/Core/Ltl/SafetyMonitor.h"
#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon {

static constexpr VisibleStepLabel UnnamedStep{LabelTable::Tau, LabelTable::Tau};

FormulaOverSteps::FormulaOverSteps(const Model &source, const TemporalFormula &written, bool combines) {
  std::vector<uint32_t> fluents = fluentsOf(written);
  for (uint32_t number : fluents) {
    model.fluents.resize(std::max<size_t>(model.fluents.size(), number + 1));
    if (!source.fluents[number].condition)
      continue;
    conditionFluents.push_back(number);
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
  auto replace = [this](std::vector<LabelId> &labels) { labels = toAbstractLabels(labels); };
  for (uint32_t number : fluents)
    if (const Fluent &fluent = source.fluents[number]; !fluent.condition)
      model.fluents[number] = withLabelsReplaced(fluent, *source.labels, replace);
  formula = withLabelsReplaced(&written, replace);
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
  for (unsigned holding = 0; isNew && combines && holding >> conditionFluents.size() == 0; ++holding) {
    LabelId label = addLabel(step);
    for (size_t bit = 0; bit < conditionFluents.size(); ++bit) {
      Fluent &fluent = model.fluents[conditionFluents[bit]];
      (holding >> bit & 1 ? fluent.initiatingLabels : fluent.terminatingLabels).push_back(label);
    }
  }
}

std::vector<LabelId> FormulaOverSteps::toAbstractLabels(ArrayRef<LabelId> labels) const {
  std::vector<LabelId> all;
  for (LabelId label : labels)
    append_range(all, abstractLabels.lookup(label));
  return all;
}

LabelId FormulaOverSteps::abstractLabelOf(VisibleStepLabel step) const {
  for (VisibleStepLabel named :
       {step, VisibleStepLabel{step.label, step.label}, VisibleStepLabel{step.channel, step.channel}})
    if (auto kind = labelOfStepKind.find({named.label, named.channel}); kind != labelOfStepKind.end())
      return kind->second;
  return LabelTable::Tau;
}

bool FormulaOverSteps::isSafety() const {
  return tenon::isSafety(model, *formula);
}

static bool hasActionOrNext(const TemporalFormula *formula) {
  return formula && (formula->op == TemporalFormula::Op::Action || formula->op == TemporalFormula::Op::Next ||
                     hasActionOrNext(formula->lhs.get()) || hasActionOrNext(formula->rhs.get()));
}

bool ignoresUnnamedSteps(const Model &model, const TemporalFormula &formula, const Budget &budget) {
  Budget glance;
  glance.inherit(budget);
  glance.limitWork(Schedule().breakEvenWork);
  return all_of(conjunctsOf(formula), [&](const TemporalFormula &conjunct) {
    // A formula with state predicates first observes the initial state, so steps that it does not name only repeat a
    // state (stutter). Stuttering cannot affect a formula without actions or `X`.
    size_t conditions = FormulaOverSteps(model, conjunct).conditionFluents.size();
    if (conditions != 0 && !hasActionOrNext(&conjunct))
      return true;
    if (conditions > tuning::MaxPredicatesInStutterTest)
      return false;
    FormulaOverSteps over(model, conjunct, /*combines=*/true);
    std::optional<BuchiAutomaton> bad = buchiAutomaton(over.model, *over.formula, glance, {.negate = true});
    std::optional<BuchiAutomaton> good = buchiAutomaton(over.model, *over.formula, glance);
    return bad && good && acceptAlike(*bad, *good, glance) == false;
  });
}

} // namespace tenon
