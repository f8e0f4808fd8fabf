//===- ConstraintLowering.cpp - A safety formula as a process -------------===//

#include "tenon/Lower/Lower.h"

#include "tenon/Core/Ltl/SafetyMonitor.h"
#include "tenon/Front/Sema/FormulaExpander.h"
#include "tenon/Lower/FormulaLabels.h"

using namespace llvm;

namespace tenon {

/// The names of the channels on which a label is a message. A composition may have given them a prefix.
static std::vector<LabelId> channelsOfMessage(LabelId label, const Model &model) {
  std::vector<LabelId> names;
  StringRef text = model.labels->text(label);
  for (size_t dot = text.find('.'); dot != StringRef::npos; dot = text.find('.', dot + 1)) {
    auto fits = [&](const ChannelModel &channel) {
      StringRef prefix = text.take_front(dot);
      return prefix.consume_back(model.labels->text(channel.label)) && (prefix.empty() || prefix.ends_with(".")) &&
             channel.valuesNamed(text.substr(dot + 1));
    };
    if (LabelId name = LabelTable::Tau;
        model.labels->lookup(text.take_front(dot), name) && any_of(model.channels, fits))
      names.push_back(name);
  }
  return names;
}

/// In a process that has both `c` and `c[1]`, the plain name stands only for the other values. In a formula it is true
/// of all of them, so the values that are named are written out beside it.
static std::optional<Lts> processOf(const Model &model, AssertionModel constraint, const Budget &budget) {
  std::vector<LabelId> named = constraint.extension;
  collectLabels(model, *constraint.formula, named);
  ChannelValues values;
  for (LabelId label : named)
    for (LabelId channel : channelsOfMessage(label, model))
      values[channel].push_back(label);
  if (values.empty())
    return constraintProcess(model, constraint, budget);
  auto addValues = [&](std::vector<LabelId> &labels) { labels = withValues(labels, values); };
  Model expanded(model.labels);
  expanded.fluents = model.fluents;
  for (Fluent &fluent : expanded.fluents) {
    addValues(fluent.starting);
    addValues(fluent.ending);
  }
  constraint.formula = withLabels(constraint.formula.get(), addValues);
  return constraintProcess(expanded, constraint, budget);
}

LoweredLts Lowering::constraint(const AssertionModel &constraint, ArrayRef<Value> arguments) {
  std::string name = instanceName(constraint.name.text, arguments, *model.labels);
  // An assertion comes here from the `safety` of a spec.
  bool isProperty = constraint.property || !constraint.constraint;
  if (ignoresProperties && isProperty)
    return bystander(name);
  if (reportDeferred(constraint.deferredErrors))
    return nullptr;
  if (auto cached = processCache.find(name); cached != processCache.end())
    return cached->second;
  AssertionModel instance = constraint;
  instance.name.text = name;
  if (!arguments.empty()) {
    FormulaExpander expander(model, evaluator);
    instance.formula = expander.expand(*constraint.declaration, arguments);
    instance.extension.clear();
    if (!instance.formula || !expander.expandExtension(*constraint.declaration, arguments, instance.extension))
      return nullptr;
  }
  if (!isSafety(model, *instance.formula)) {
    diagnostics.error(constraint.name.range, (isProperty ? "'" : "constraint '") + name +
                                                 "' must be a safety property: it may not demand that something "
                                                 "eventually happens");
    return nullptr;
  }
  std::optional<Lts> lts = processOf(model, instance, budget);
  if (!lts)
    return LoweringFailure::outOf(budget);
  return processCache[name] = std::make_shared<const Lts>(isProperty ? completedProperty(*lts) : std::move(*lts));
}

} // namespace tenon
