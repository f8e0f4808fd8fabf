//===- UnitChecker.cpp - The functions of one unit ------------------------===//

#include "UnitChecker.h"

#include "StatementChecker.h"

#include "tenon/Front/Syntax/ForeignWords.h"
#include "tenon/IR/Passes/Builtins.h"
#include "tenon/Support/NameSuggestion.h"

#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon {

void Analyzer::withConstants(function_ref<void(ExprChecker &)> use) {
  UnitChecker unit(*this, diagnostics);
  ExprChecker checker(unit, {.isWithinStep = true});
  use(checker);
}

ir::ExprRef UnitChecker::sharedVariable(const ast::Identifier &name, const CheckContext &) {
  diagnostics.error(name.range, "'" + name.name + "' is a shared variable, and only constants can be used here");
  return nullptr;
}

ir::ExprRef UnitChecker::valueInComponent(const ast::PathExpr &path, ExprChecker &) {
  diagnostics.error(path.range, "only numbers and constants can be used here");
  return nullptr;
}

void UnitChecker::reportUnknown(const ast::Identifier &name, StringRef, const ExprChecker &, std::optional<DataType>) {
  diagnostics.error(name.range, "no constant named '" + name.name + "'");
}

void UnitChecker::reportUnknownFunction(const ast::LabelElement &callee, const ExprChecker &) {
  const ast::LabelPart &name = callee.parts.back();
  StringRef advice = foreignAdvice(WordUse::Call, name.name);
  analyzer.diagnostics
      .wrongName(name.range,
                 "a condition or a constant can call only a def or a function of the file, without a prefix",
                 nearestName(analyzer.diagnostics, name.name, analyzer.functions.keys()))
      .note(advice.empty() ? "define it outside of the components" : advice);
}

void UnitChecker::refuseEffect(SMRange where) {
  analyzer.diagnostics
      .error(active.back().range, "a condition or a constant cannot call '" + active.back().function->name.name +
                                      "', which does more than compute a value")
      .note(where, "it may change only its own variables, and cannot act, wait or choose");
}

bool UnitChecker::isActive(const ast::FunctionStatement *function) const {
  return is_contained(map_range(active, std::mem_fn(&ActiveCall::function)), function);
}

SMRange UnitChecker::innermostUserCall() const {
  for (const ActiveCall &call : reverse(active))
    if (call.range.isValid() && !analyzer.isInLibrary(call.range))
      return call.range;
  return {};
}

/// The component's own functions take precedence over file-level ones. Inside a function `f`, a call of `f` means the operation `f`, if there is one. The library cannot see the user's functions.
const ast::FunctionStatement *UnitChecker::functionOf(const ast::LabelElement &callee) const {
  StringRef name = callee.parts.back().name;
  const ast::FunctionStatement *function =
      callee.parts.size() == 1 && isInComponentScope() ? ownFunction(name) : nullptr;
  if (!function)
    function = analyzer.functions.lookup(name);
  if (function && analyzer.isInLibrary(callee.range) && !analyzer.isInLibrary(function->range))
    return nullptr;
  return isActive(function) && analyzer.operations.contains(name) ? nullptr : function;
}

std::shared_ptr<ir::Variable> UnitChecker::localVariable(const ast::Identifier &name, DataType type) {
  std::shared_ptr<ir::Variable> &known = locals[name.range.Start.getPointer()];
  if (!known || known->type != type) {
    known = ir::newVariable(name.name, type, ir::Storage::Local, name.range);
    if (type.innermost() == ir::threadType())
      known->initial = ir::leastOf(type)->constant;
    known->function = active.empty() ? StringRef() : active.back().function->name.name;
  }
  return known;
}

ir::FunctionRef UnitChecker::check(const ast::FunctionStatement &function, SMRange call,
                                   const CheckContext &checkContext, std::vector<ir::VariableRef> prefixes,
                                   ArrayRef<ir::ExprRef> places) {
  constexpr size_t MaxChecks = 100'000; // The limit is needed because each level of prefixed calls, such as `m.f()`, can double the number of checks.
  if (isActive(&function)) {
    analyzer.diagnostics.error(call, "function '" + function.name.name + "' calls itself")
        .note(function.name.range, "functions are inlined, so they cannot be recursive");
    return nullptr;
  }
  Instance instance{checkContext, {}, nullptr};
  for (const ActiveCall &outer : active)
    if (analyzer.operations.contains(outer.function->name.name))
      instance.operationWrappers.push_back(outer.function);
  for (const Instance &known : checked[&function])
    if (places.empty() && known.checkContext == checkContext && known.operationWrappers == instance.operationWrappers)
      return known.function;
  if (++checks == MaxChecks)
    diagnostics.error(call, "the calls with prefixes expand to more than " + Twine(MaxChecks) + " statements");
  if (checks >= MaxChecks)
    return nullptr;
  if (analyzer.functionOrders.contains(&function) && !checkContext.isUnused)
    calledFileFunctions.insert(&function);

  // Resolve the function's names in the scope of its definition. It sees the constants that are defined before the function, or before the calling component or condition.
  SaveAndRestore indices(analyzer.scope, Scope());
  SaveAndRestore values(analyzer.environment, Environment());
  SaveAndRestore place(analyzer.order, std::max(order, analyzer.functionOrders.lookup(&function)));
  declareParameters(function);
  analyzer.reached.insert(&function);
  active.push_back({&function, call});
  ExprChecker inner(*this, checkContext);
  instance.function = StatementChecker(inner).function(function, std::move(prefixes), places);
  active.pop_back();
  if (!checkContext.prefix && places.empty())
    checked[&function].push_back(instance);
  return instance.function;
}

} // namespace tenon
