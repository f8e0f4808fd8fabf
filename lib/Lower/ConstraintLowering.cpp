//===- ConstraintLowering.cpp - A safety formula as a process -------------===//

#include "tenon/Lower/Lower.h"

#include "tenon/Core/Ltl/SafetyMonitor.h"
#include "tenon/Front/Sema/FormulaExpander.h"
#include "tenon/Lower/FormulaLabels.h"
#include "tenon/Lower/MessageLabels.h"

using namespace llvm;

namespace tenon {

/// In a process that has both `c` and `c[1]`, the plain name stands only for the other values. In a formula it is true
/// of all of them, so the values that are named are written out beside it.
static std::optional<Lts> processOf(const Model &model, AssertionModel constraint, const Budget &budget) {
  std::vector<LabelId> named = constraint.extension;
  collectLabels(model, *constraint.formula, named);
  // A composition may have given the channel a prefix.
  auto isCalled = [&](const ChannelModel &channel, StringRef name) {
    return name.consume_back(model.labels->text(channel.label)) && (name.empty() || name.ends_with("."));
  };
  ChannelValues values;
  for (LabelId label : named)
    for (StringRef name : channelsOfMessage(label, model, isCalled))
      if (LabelId channel = LabelTable::Tau; model.labels->lookup(name, channel))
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
