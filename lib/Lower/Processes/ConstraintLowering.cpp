//===- ConstraintLowering.cpp - A safety formula as a process -------------===//

#include "tenon/Lower/Lower.h"

#include "tenon/Core/Ltl/SafetyMonitor.h"
#include "tenon/Front/Sema/FormulaExpander.h"
#include "tenon/Lower/Processes/FormulaLabels.h"

using namespace llvm;

namespace tenon {

/// In a process that has both `c` and `c[1]`, the plain name stands only for the other values. In a formula it is true
/// of all of them, so the values that are named are written out beside it.
static std::optional<Lts> processOf(const Model &model, const AssertionModel &constraint,
                                    const MessagesByChannel &values, const Budget &budget) {
  if (values.empty())
    return constraintProcess(model, *constraint.formula, constraint.extension, constraint.name.text.str(), budget);
  auto addValues = [&](std::vector<LabelId> &labels) { labels = withValues(labels, values); };
  Model expanded(model.labels);
  for (const Fluent &fluent : model.fluents)
    expanded.fluents.push_back(withLabelsReplaced(fluent, *model.labels, addValues));
  return constraintProcess(expanded, *withLabelsReplaced(constraint.formula.get(), addValues), constraint.extension,
                           constraint.name.text.str(), budget);
}

Lowered<LtsRef> Lowering::constraint(const AssertionModel &constraint, ArrayRef<Value> arguments,
                                     const MessagesByChannel &values) {
  std::string name = instanceName(constraint.name.text, arguments, *model.labels);
  // An assertion comes here from the `safety` of a spec.
  bool isProperty = constraint.property || !constraint.constraint;
  if (ignoresProperties && isProperty)
    return bystander(name);
  if (reportDeferred(constraint.deferredErrors))
    return reportedErrors();
  if (auto cached = processCache.find(name); values.empty() && cached != processCache.end())
    return cached->second;
  AssertionModel instance = constraint;
  instance.name.text = name;
  if (!arguments.empty()) {
    FormulaExpander expander(model, evaluator);
    instance.formula = expander.expand(*constraint.declaration, arguments);
    instance.extension.clear();
    if (!instance.formula || !expander.expandExtension(*constraint.declaration, arguments, instance.extension))
      return reportedErrors();
  }
  if (!isSafety(model, *instance.formula)) {
    diagnostics.error(constraint.name.range, (isProperty ? "'" : "constraint '") + name +
                                                 "' must be a safety property: it may not demand that something "
                                                 "eventually happens");
    return reportedErrors();
  }
  std::optional<Lts> lts = processOf(model, instance, values, budget);
  if (!lts)
    return std::unexpected(LoweringFailure::fromExhaustedBudget(budget));
  auto made = std::make_shared<const Lts>(isProperty ? completedProperty(*lts) : std::move(*lts));
  if (values.empty())
    processCache[name] = made;
  return made;
}

} // namespace tenon
