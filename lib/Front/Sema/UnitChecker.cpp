//===- UnitChecker.cpp - The functions of one unit ------------------------===//

#include "UnitChecker.h"

#include "StatementChecker.h"

#include "tenon/Front/Syntax/ForeignWords.h"
#include "tenon/IR/Passes/Builtins.h"
#include "tenon/Support/NameSuggestion.h"

#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon {

void Analyzer::withConstantChecker(function_ref<void(ExprChecker &)> use) {
  UnitChecker unit(*this, diagnostics);
  ExprChecker checker(unit, {.isWithinStep = true});
  use(checker);
}

ir::ExprRef UnitChecker::useSharedVariable(const ast::Identifier &name, const CheckContext &) {
  diagnostics.error(name.range, "'" + name.name + "' is a shared variable, and only constants can be used here");
  return nullptr;
}

ir::ExprRef UnitChecker::checkPathIntoComponent(const ast::PathExpr &path, ExprChecker &) {
  diagnostics.error(path.range, "only numbers and constants can be used here");
  return nullptr;
}

void UnitChecker::reportUnknown(const ast::Identifier &name, StringRef, const ExprChecker &, std::optional<DataType>) {
  diagnostics.error(name.range, "no constant named '" + name.name + "'");
}

void UnitChecker::reportUnknownFunction(const ast::LabelElement &callee, const ExprChecker &) {
  const ast::LabelPart &name = callee.parts.back();
  StringRef advice = adviceForForeignWord(WordUse::Call, name.name);
  analyzer.diagnostics
      .wrongName(name.range,
                 "a condition or a constant can call only a def or a function of the file, without a prefix",
                 nearestName(analyzer.diagnostics, name.name, analyzer.functions.keys()))
      .note(advice.empty() ? "define it outside of the components" : advice);
}

void UnitChecker::refuseSideEffect(SMRange where) {
  analyzer.diagnostics
      .error(activeCalls.back().range, "a condition or a constant cannot call '" +
                                           activeCalls.back().function->name.name +
                                           "', which does more than compute a value")
      .note(where, "it may change only its own variables, and cannot act, wait or choose");
}

bool UnitChecker::isActive(const ast::FunctionStatement *function) const {
  return is_contained(map_range(activeCalls, std::mem_fn(&ActiveCall::function)), function);
}

SMRange UnitChecker::innermostUserCall() const {
  for (const ActiveCall &call : reverse(activeCalls))
    if (call.range.isValid() && !analyzer.isInLibrary(call.range))
      return call.range;
  return {};
}

/// The component's own functions take precedence over file-level ones. Inside a function `f`, a call of `f` means the
/// operation `f`, if there is one. The library cannot see the user's functions.
const ast::FunctionStatement *UnitChecker::resolveFunction(const ast::LabelElement &callee) const {
  StringRef name = callee.parts.back().name;
  const ast::FunctionStatement *function =
      callee.parts.size() == 1 && isInComponentScope() ? ownFunction(name) : nullptr;
  if (!function)
    function = analyzer.functions.lookup(name);
  if (function && analyzer.isInLibrary(callee.range) && !analyzer.isInLibrary(function->range))
    return nullptr;
  return isActive(function) && analyzer.operationSignatures.contains(name) ? nullptr : function;
}

std::shared_ptr<ir::Variable> UnitChecker::localVariable(const ast::Identifier &name, DataType type) {
  std::shared_ptr<ir::Variable> &known = localVariableByPosition[name.range.Start.getPointer()];
  if (!known || known->type != type) {
    known = ir::newVariable(name.name, type, ir::Storage::Local, name.range);
    if (type.innermostElement() == ir::threadType())
      known->initial = ir::literalNearestZero(type)->constant;
    known->declaringFunction = activeCalls.empty() ? StringRef() : activeCalls.back().function->name.name;
  }
  return known;
}

ir::FunctionRef UnitChecker::checkCalledFunction(const ast::FunctionStatement &function, SMRange call,
                                                 const CheckContext &checkContext,
                                                 std::vector<ir::VariableRef> prefixes, ArrayRef<ir::ExprRef> places) {
  constexpr size_t MaxFunctionChecks = 100'000; // The limit is needed because each level of prefixed calls, such as
                                                // `m.f()`, can double the number of checks.
  if (isActive(&function)) {
    analyzer.diagnostics.error(call, "function '" + function.name.name + "' calls itself")
        .note(function.name.range, "functions are inlined, so they cannot be recursive");
    return nullptr;
  }
  CheckedFunction instance{checkContext, {}, nullptr};
  for (const ActiveCall &outer : activeCalls)
    if (analyzer.operationSignatures.contains(outer.function->name.name))
      instance.callersNamedLikeOperations.push_back(outer.function);
  for (const CheckedFunction &known : checkedFunctionCache[&function])
    if (places.empty() && known.checkContext == checkContext &&
        known.callersNamedLikeOperations == instance.callersNamedLikeOperations)
      return known.function;
  if (++functionCheckCount == MaxFunctionChecks)
    diagnostics.error(call, "the calls with prefixes expand to more than " + Twine(MaxFunctionChecks) + " statements");
  if (functionCheckCount >= MaxFunctionChecks)
    return nullptr;
  if (analyzer.sourceOrderOfFunction.contains(&function) && !checkContext.isResultDiscarded)
    calledFileFunctions.insert(&function);

  // Resolve the function's names in the scope of its definition. It sees the constants that are defined before the
  // function, or before the calling component or condition.
  SaveAndRestore indices(analyzer.scope, Scope());
  SaveAndRestore values(analyzer.environment, Environment());
  SaveAndRestore place(analyzer.currentSourceOrder,
                       std::max(unitSourceOrder, analyzer.sourceOrderOfFunction.lookup(&function)));
  declareParameters(function);
  analyzer.checkedSyntaxNodes.insert(&function);
  activeCalls.push_back({&function, call});
  ExprChecker inner(*this, checkContext);
  instance.function = StatementChecker(inner).checkFunction(function, std::move(prefixes), places);
  activeCalls.pop_back();
  if (!checkContext.callPrefix && places.empty())
    checkedFunctionCache[&function].push_back(instance);
  return instance.function;
}

} // namespace tenon
