//===- CheckCalls.cpp - Calls, and the names of what is called ------------===//

#include "ComponentPorts.h"
#include "ExprChecker.h"
#include "LibraryCalls.h"

#include "tenon/Front/Syntax/ForeignWords.h"
#include "tenon/IR/Passes/Builtins.h"

using namespace llvm;

namespace tenon {

using ir::ExprRef;
using ir::Op;

std::shared_ptr<ir::Name> ExprChecker::resolveLabelName(const ast::LabelElement &label) {
  if (checkContext.isInOperation) {
    diagnostics.error(
        label.range,
        "the body of an operation only computes: it cannot communicate, call an operation or do an action");
    return nullptr;
  }
  auto name = std::make_shared<ir::Name>(ir::Name{{}, label.range});
  for (ArrayRef<ast::LabelPart> rest = label.parts; !rest.empty();) {
    ArrayRef<ast::LabelPart> fixed = rest.take_until([&](const ast::LabelPart &part) { return isDataIndex(part); });
    ir::Name::Part &own = name->parts.emplace_back();
    if (fixed.empty())
      own.index = unwrapOption(check(*rest.front().index.low));
    if (fixed.empty() ? !own.index : !expandConstantLabel({label.range, fixed}, own.labels))
      return nullptr;
    rest = rest.drop_front(std::max<size_t>(fixed.size(), 1));
  }
  return name;
}

bool ExprChecker::expandConstantLabel(const ast::LabelElement &label, std::vector<LabelId> &labels) {
  for (const ast::LabelPart &part : label.parts) {
    if (part.index.variable) {
      operatorChecker().reject(part.index.variable->range, "a statement cannot declare an index variable",
                               "write the index, or a range without a variable");
      return false;
    }
    for (const ast::Expr *bound : {part.index.low, part.index.high})
      if (bound && refuseDataIn(
                       *bound, [&](const ast::Expr &e) { return isDataExpression(e); }, "a range of indices",
                       "a single index can be a variable", diagnostics))
        return false;
  }
  unsigned errors = diagnostics.errorCount();
  Scope::ScopeGuard region(analyzer.scope);
  const LabelPattern *pattern = analyzer.resolve(label);
  analyzer.environment.resize(std::max<size_t>(analyzer.environment.size(), analyzer.scope.slotCount()));
  return diagnostics.errorCount() == errors &&
         !analyzer.refusesIfFspLabelDiffers(label, *pattern, analyzer.scope.size()) &&
         analyzer.evaluator.expandAll(*pattern, analyzer.environment, labels);
}

std::shared_ptr<ir::Name> ExprChecker::withCallPrefix(const ir::NameRef &name) const {
  auto whole = name ? std::make_shared<ir::Name>(*name) : nullptr;
  if (whole && checkContext.callPrefix) {
    whole->parts.insert(whole->parts.begin(), checkContext.callPrefix->parts.begin(),
                        checkContext.callPrefix->parts.end());
    whole->prefixPartCount = checkContext.callPrefix->parts.size();
  }
  return whole;
}

/// Reorders the operands of a call and the callee's parameters, so that arguments are evaluated in source order. The
/// by-value arguments start out last, and move to `positions` among the indices of the reference arguments.
static void moveByValueArgumentsTo(ArrayRef<size_t> positions, ir::Expr &call) {
  size_t first = call.operands.size() - positions.size();
  if (positions.empty() || positions.front() == first)
    return;
  ir::Function function = *call.function;
  for (auto [number, position] : enumerate(positions))
    for (size_t at = first + number; at > position; --at) {
      std::swap(call.operands[at], call.operands[at - 1]);
      std::swap(function.parameters[at], function.parameters[at - 1]);
    }
  call.function = ir::make(std::move(function));
}

ExprRef ExprChecker::checkFunctionCall(const ast::FunctionStatement &written, const ast::LabelElement &callee,
                                       ArrayRef<const ast::Expr *> arguments, SMRange range) {
  ir::Expr result{Op::Call, {}, {}, range};
  CheckContext inside = checkContext;
  std::vector<ir::VariableRef> prefixes;
  if (callee.parts.size() > 1) {
    ScopeGuard region(*this);
    checkContext.isInOperation = false; // The function may never use its prefix.
    std::shared_ptr<ir::Name> prefix = resolveLabelName({callee.range, callee.parts.drop_back()});
    if (!prefix)
      return nullptr;
    for (ir::Name::Part &part : prefix->parts)
      if (part.index) {
        result.operands.push_back(part.index);
        part.index = variableExpr(prefixes.emplace_back(ir::newVariable("prefix", storedType(*part.index),
                                                                        ir::Storage::SubstitutedParameter)),
                                  part.index->range);
      }
    inside.callPrefix = withCallPrefix(prefix);
  }
  std::vector<ExprRef> places;
  std::vector<const ast::Expr *> byValue;
  std::vector<size_t> positions;
  for (auto [formal, argument] : zip(written.formals, arguments)) {
    if (!isReference(formal)) {
      positions.push_back(prefixes.size() + byValue.size());
      byValue.push_back(argument);
    } else if (ExprRef place = replaceLastByIndex(checkReferenceArgument(*argument, !formal.isConst))) {
      places.push_back(ir::passByReference(place, result.operands, prefixes));
    } else {
      return nullptr;
    }
  }
  bool usesPrimitive = isPrimitiveFunction(written, analyzer);
  // Check the reference arguments of a library call, unless the calling function is checked without a caller, so that
  // its own reference parameters are unbound.
  if (usesPrimitive && unit.ports() && !checkContext.isResultDiscarded && !checkContext.isCheckedWithoutCaller &&
      !checkReferenceArguments(written, places, diagnostics))
    return nullptr;
  size_t mark = diagnostics.all().size();
  result.function = unit.checkCalledFunction(written, callee.range, inside, prefixes, places);
  if (usesPrimitive)
    moveDiagnosticsToCall(mark, range, analyzer, diagnostics);
  if (!result.function)
    return nullptr;
  if (usesPrimitive)
    result.function = relocatedToCall(*result.function, range, unit.nonblockingCalls.contains(&callee), analyzer);
  for (auto [argument, parameter] : zip(byValue, drop_begin(result.function->parameters, prefixes.size())))
    result.operands.push_back(checkAs(*argument, parameter->type, "parameter '" + parameter->name + "'"));
  moveByValueArgumentsTo(positions, result);
  result.type = result.function->resultType.value_or(DataType());
  return is_contained(result.operands, nullptr) ? nullptr : ir::make(std::move(result));
}

ExprRef ExprChecker::checkOperationCall(const ast::LabelElement &callee, ArrayRef<const ast::Expr *> arguments,
                                        SMRange range) {
  StringRef word = callee.parts.back().name;
  std::shared_ptr<ir::Name> name = withCallPrefix(resolveLabelName(callee));
  if (!name || !unit.ports()->addOperationCallSite(*name, word))
    return nullptr;
  ir::Expr result{Op::Invoke, name->signature->result.value_or(DataType()), {}, range};
  result.name = name;
  for (auto [i, argument, type] : enumerate(arguments, name->signature->parameters)) {
    if (!result.operands.emplace_back(checkAs(*argument, type, "parameter " + Twine(i + 1) + " of '" + word + "'")))
      return nullptr;
    warnIfOutOfRange(result.operands.back(), type);
  }
  return ir::make(std::move(result));
}

ExprRef ExprChecker::checkCall(const ast::LabelElement &callee, ArrayRef<const ast::Expr *> arguments, SMRange range,
                               bool needsValue, const ast::TypeName *type) {
  StringRef word = callee.parts.back().name;
  if (std::optional<ExprRef> builtin = checkBuiltin({callee, arguments, range, type, needsValue}, *this))
    return *builtin && needsValue && !(*builtin)->function->resultType
               ? operatorChecker().reject(range, "'" + word + "' returns no value")
               : *builtin;
  const ast::FunctionStatement *function = unit.resolveFunction(callee);
  if (unit.ports() ? !function && !analyzer.operationSignatures.contains(word) : !function || callee.parts.size() > 1) {
    unit.reportUnknownFunction(callee, *this);
    return nullptr;
  }
  auto [declared, signature] = analyzer.operationSignatures.lookup(word);
  if (function)
    declared = function->name.range;
  else if (!signature)
    return nullptr;
  analyzer.recorder.recordUse(callee.parts.back().range, declared);
  if (size_t wanted = function ? function->formals.size() : signature->parameters.size(); arguments.size() != wanted) {
    Diagnostic &error = analyzer.diagnostics.error(range, "'" + word + "' takes " + Twine(wanted) +
                                                              (wanted == 1 ? " argument" : " arguments") +
                                                              " and is given " + Twine(arguments.size()));
    if (function && isPrimitiveFunction(*function, analyzer) && callee.parts.size() > 1)
      error.note("the variable is its first argument: `" + word + "(" +
                 writtenText({callee.range.Start, callee.parts.drop_back().back().range.End}) +
                 (wanted > 1 ? ", …)`" : ")`"));
    else
      error.note(declared, "'" + word + "' is defined here");
    return nullptr;
  }
  if (needsValue && (function ? function->result.kind == ast::TypeName::Kind::Void : !signature->result)) {
    analyzer.diagnostics.error(range, "'" + word + "' returns no value").note(declared, "it is defined here as `void`");
    return nullptr;
  }
  return function ? checkFunctionCall(*function, callee, arguments, range)
                  : checkOperationCall(callee, arguments, range);
}

ExprRef ExprChecker::checkOldCall(const ast::CallExpr &e) {
  auto refuse = [&](StringRef message, StringRef note) {
    analyzer.diagnostics.error(e.range, message).note(note);
    return nullptr;
  };
  if (!checkContext.allowsOldCalls || unit.innermostUserCall().isValid())
    return refuse("`old` can stand only in the text of an invariant or a contract",
                  unit.ports() ? "keep the earlier value in a variable"
                               : "write `invariant I = x >= old(x);`, and pass `old(x)` to a function as an argument");
  if (e.arguments.size() != 1)
    return refuse("`old` takes one expression", "`old(x)` is the value of x before the step");
  if (checkContext.isInsideOldCall)
    return refuse("this `old` stands within another one", "an invariant sees one step, so leave the inner one out");
  ScopeGuard region(*this);
  checkContext.isInsideOldCall = true;
  ExprRef value = check(*e.arguments.front());
  return value ? withSourceRange(value, e.range) : nullptr;
}

ExprRef ExprChecker::checkHoldsCall(const ast::CallExpr &e) {
  const ast::Expr *argument = e.arguments.size() == 1 ? e.arguments.front() : nullptr;
  const auto *name = dyn_cast_or_null<ast::NameExpr>(argument);
  const auto *element = dyn_cast_or_null<ast::PathExpr>(argument);
  if (!(name && isMutex(name->name)) && !(element && isMutex(element->root.name)))
    return operatorChecker().reject(e.range, "`holds` takes one mutex",
                                    "`holds(m)` is true while this thread has locked m");
  ScopeGuard region(*this);
  checkContext.isInsideHoldsCall = true;
  ExprRef value = check(*argument);
  return value ? withSourceRange(value, e.range) : nullptr;
}

ExprRef ExprChecker::checkCall(const ast::CallExpr &e) {
  if (checkContext.allowsHoldsCalls && isBuiltinCall(e, "holds") && !unit.innermostUserCall().isValid())
    return checkHoldsCall(e);
  if (analyzer.isOldCall(e) && !unit.resolveFunction(*e.label))
    return checkOldCall(e);
  if (isBuiltinCall(e, "min") || isBuiltinCall(e, "max"))
    return checkMinOrMax(e);
  if (e.callee.name == "int" || e.callee.name == "real" || e.width)
    return checkConversion(e);
  if (e.label && e.label->parts.size() > 1 && isMutex(e.label->parts.front().name)) {
    if (StringRef word = e.label->parts.back().name; word.equals_insensitive("tryLock"))
      return operatorChecker().reject(e.range, "a mutex has no call '" + word + "'",
                                      adviceForForeignWord(WordUse::Call, word));
    reportMutexMisuse(e.label->parts.front().name, e.range, "its calls have no value");
    return nullptr;
  }
  if (!analyzer.macroNames.contains(e.callee.name) || e.label->form != ast::CallForm::Plain)
    return checkCall(*e.label, e.arguments, e.range, /*needsValue=*/true, e.type);
  const Expression *body = analyzer.calledMacroBody(e);
  std::vector<ExprRef> values;
  for (const ast::Expr *argument : e.arguments) {
    // A real constant stays real, because `/` would round it as an integer.
    ExprRef value = check(*argument, DataType());
    bool isReal = value && value->constant && value->type == DataType::real();
    values.push_back(isReal ? value
                            : operatorChecker().convert(promotedToInt(value), DataType(), "a parameter of a def"));
  }
  ExprRef value = body ? expandMacro(*body, values, diagnostics) : nullptr;
  return value ? withSourceRange(value, e.range) : nullptr;
}

} // namespace tenon
