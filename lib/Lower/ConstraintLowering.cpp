//===- ConstraintLowering.cpp - A safety formula as a process -------------===//

#include "tenon/Lower/Lower.h"

#include "tenon/Core/Ltl/SafetyMonitor.h"
#include "tenon/Front/Sema/FormulaExpander.h"
#include "tenon/Lower/Lower.h"

using namespace llvm;

namespace tenon {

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
  std::optional<Lts> lts = constraintProcess(model, instance, budget);
  if (!lts)
    return LoweringFailure::outOf(budget);
  return processCache[name] = std::make_shared<const Lts>(isProperty ? completedProperty(*lts) : std::move(*lts));
}

} // namespace tenon
