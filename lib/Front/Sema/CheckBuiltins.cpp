//===- CheckBuiltins.cpp - The types of the built-in calls ----------------===//

#include "ExprChecker.h"
#include "ParametricAnalysis.h"

#include "tenon/Front/Sema/BuiltinWords.h"
#include "tenon/IR/Passes/Builtins.h"
#include "tenon/Support/NameSuggestion.h"

using namespace llvm;

namespace tenon {

/// Splits a type into its largest parts whose values can be enumerated. Each part is named by its path, such as
/// `a[0].x`, because traces show these names.
static void collectEnumerableParts(DataType type, const std::string &path, std::vector<std::string> &names,
                                   std::vector<DataType> &parts) {
  if (type.isEnumerable() || !type.mayHaveUnusedSlots()) {
    names.push_back(path.empty() ? "value" : StringRef(path).ltrim('.').str());
    parts.push_back(type);
    return;
  }
  for (uint32_t part = 0; part < type.partCount(); ++part)
    collectEnumerableParts(
        type.part(part), path + (type.hasFields() ? "." + type.memberNames()[part] : "[" + std::to_string(part) + "]"),
        names, parts);
}

/// Returns a record of the largest enumerable parts of a type, from which `arbitraryValueOf` builds the values of the
/// type.
static DataType recordOfEnumerableParts(DataType type) {
  std::vector<std::string> names;
  std::vector<DataType> parts;
  collectEnumerableParts(type, {}, names, parts);
  return DataType::record("any", std::move(names), std::move(parts));
}

namespace {

class BuiltinChecker {
public:
  BuiltinChecker(const CallSyntax &call, ExprChecker &values) : call(call), exprChecker(values) {}

  std::optional<ir::ExprRef> run() {
    switch (call.callee.form) {
    case ast::CallForm::Spawn:
      return requireComponent() ? checkSpawn() : nullptr;
    case ast::CallForm::Prefix:
    case ast::CallForm::Postfix:
      return checkIncrementOrDecrement();
    case ast::CallForm::Store:
      return checkAssignmentExpr();
    case ast::CallForm::Any:
      return checkAnyCall();
    case ast::CallForm::Plain:
      return call.callee.parts.size() == 1 ? checkFunctionCall() : checkMethodCall();
    }
    llvm_unreachable("all forms are covered");
  }

private:
  using ExprRef = ir::ExprRef;

  ExprRef reject(const Twine &message, const Twine &note = "") const {
    return exprChecker.operatorChecker().reject(call.range, message, note);
  }

  bool requireComponent() const {
    if (!exprChecker.unit.ports())
      analyzer.diagnostics.error(call.range, "only a component can do this, and not a condition or a constant")
          .note(calleeName == "any" ? "a shared variable without an initializer starts with any value of its type"
                                    : "these can only compute a value");
    return exprChecker.unit.ports() != nullptr;
  }

  bool checkArgumentCount(size_t count, const Twine &usage) const {
    if (call.arguments.size() != count)
      reject("'" + calleeName + "' takes " + Twine(count) + (count == 1 ? " argument" : " arguments") +
                 " and is given " + Twine(call.arguments.size()),
             usage);
    return call.arguments.size() == count;
  }

  /// Checks the first argument, which is the variable that the call changes.
  ExprRef checkModifiedArgument(bool isNumber) const {
    ExprRef place = exprChecker.checkReferenceArgument(*call.arguments.front(), /*isChanged=*/true);
    const ir::Variable *root = place ? rootVariableOf(*place) : nullptr;
    if (!place || ((!root || root->storage != ir::Storage::Local) && !requireComponent()))
      return nullptr;
    if (root->isMutex || root->isCond)
      return reject("'" + calleeName + "' needs a variable with a value, and '" + root->name + "' has only its calls");
    if (isNumber && !converted(ir::number(1), place->type))
      return reject("'" + calleeName + "' needs a number, and this is of type " + place->type.name());
    return place;
  }

  ExprRef checkValueToStore(const ExprRef &place, size_t argument) const {
    return place ? exprChecker.checkAs(*call.arguments[argument], storedType(*place),
                                       "'" + writtenText(place->range) + "'")
                 : nullptr;
  }

  ExprRef checkIncrementOrDecrement() const {
    ExprRef place = checkModifiedArgument(/*isNumber=*/true);
    return place ? incrementOrDecrement(place, calleeName == "++" ? ir::Op::Add : ir::Op::Subtract,
                                        call.callee.form == ast::CallForm::Postfix, call.range)
                 : nullptr;
  }

  ExprRef checkAssignmentExpr() const {
    ExprRef place = checkModifiedArgument(/*isNumber=*/false), value = checkValueToStore(place, 1);
    if (!value)
      return nullptr;
    exprChecker.warnIfOutOfRange(value, storedType(*place));
    return storeAndYield(place, value, call.range);
  }

  /// Checks a call of a built-in function such as `cas`. Returns nothing if the model has a function or an operation of
  /// that name.
  std::optional<ExprRef> checkFunctionCall() const {
    if (!findBuiltin(BuiltinWord::Kind::FunctionWithEffect, calleeName) ||
        exprChecker.unit.resolveFunction(call.callee) || analyzer.operationSignatures.contains(calleeName))
      return std::nullopt;
    if (calleeName == "any")
      return checkAnyCall();
    if (calleeName == "joinAll")
      return requireComponent() && checkArgumentCount(0, "it waits for all threads that this one has started")
                 ? ir::joinThreadCall(nullptr, call.range)
                 : nullptr;
    if (calleeName == "cas") {
      ExprRef place = checkArgumentCount(3, "it is called as in `cas(x, old, new)`")
                          ? checkModifiedArgument(/*isNumber=*/false)
                          : nullptr;
      ExprRef expected = checkValueToStore(place, 1), value = checkValueToStore(place, 2);
      return expected && value ? compareAndSet(place, expected, value, call.range) : nullptr;
    }
    assert((calleeName == "exchange" || calleeName == "fetchAdd") && "each built-in function needs its check");
    bool adds = calleeName == "fetchAdd";
    ExprRef place = checkArgumentCount(2, "it is called as in `" + calleeName + "(x, 1)`") ? checkModifiedArgument(adds)
                                                                                           : nullptr,
            value = checkValueToStore(adds ? unwrapOption(place) : place, 1);
    if (!value)
      return nullptr;
    if (!adds && !call.needsValue)
      return storeAtomically(place, value, call.range);
    return fetchAndStore(place, adds ? std::optional(ir::Op::Add) : std::nullopt, value, call.range);
  }

  ExprRef checkAnyCall() const {
    constexpr StringLiteral Usage = "it is called as in `any(bool)`, `any(0..3)` or `any(Kind)`";
    constexpr int64_t MaxValues = 1 << 16;
    if (!requireComponent())
      return nullptr;
    if (call.callee.form == ast::CallForm::Any && !call.type) {
      ExprRef low = exprChecker.checkAs(*call.arguments[0], {}, "a bound"),
              high = exprChecker.checkAs(*call.arguments[1], {}, "a bound");
      ExprRef span = low && high ? ir::binary(ir::Op::Span, low, high) : nullptr;
      if (span && capacityOf(*span) == DynamicAPInt(0) && !exprChecker.checkContext.defersFailuresToRunTime)
        return reject("this range is empty: it has no values");
      return span ? arbitraryValueOf(span, DataType(), call.range) : nullptr;
    }
    if (!call.type || exprChecker.variableNamed(call.type->name.name))
      return reject("'any' needs a type", Usage + "; `choose [x:s] …` takes any member of a set");
    std::optional<DataType> type = analyzer.resolveType(*call.type, exprChecker);
    if (!type)
      return nullptr;
    if (type->is(DataType::Kind::Range) || type->parametricOffset())
      return arbitraryValueOf(ir::spanOf(*type), *type, call.range);
    // If the type's values cannot be enumerated directly, enumerate a record of its parts instead. That applies to an
    // array of ranges, whose ranges are missing from an expression's type, and to a `set<T, N>`, whose values are not
    // numbered.
    DataType whole = type->isEnumerable() && *type == type->valueType() ? *type : recordOfEnumerableParts(*type);
    if (!whole.isEnumerable() || *type == ir::threadType())
      return reject("'any' needs a range, or another type with at most " + Twine(MaxValues) + " values", Usage);
    return arbitraryValueOf(ir::make({ir::Op::AllValues, whole}), *type, call.range);
  }

  std::optional<ExprRef> checkMethodCall() const {
    const ast::LabelPart &root = call.callee.parts.front();
    const ir::Variable *variable = exprChecker.variableNamed(root.name);
    if (!variable && calleeName == "join" && exprChecker.findSharedVariable(root.name) &&
        analyzer.diagnostics.hasErrors())
      return nullptr; // An error in the shared variable's declaration has already been reported.
    if (!variable || (!variable->isMutex && !variable->isCond && variable->type.innermostElement() != ir::threadType()))
      return std::nullopt;
    if (!requireComponent())
      return nullptr;
    ArrayRef<ast::LabelPart> parts = call.callee.parts.drop_back();
    bool isThread = !variable->isMutex && !variable->isCond;
    const DataSymbol *own = exprChecker.findSymbol(root.name);
    ExprRef whole = own && !own->value ? ir::variableExpr(own->variable, root.range)
                                       : exprChecker.resolveVariable({root.name, root.range});
    ExprRef object = exprChecker.applyPathSteps(whole, {{root.range.Start, parts.back().range.End}, parts});
    if (!object)
      return nullptr;
    if (object->type != variable->type.innermostElement())
      return reject("exactly one element of '" + root.name + "' is needed here");
    if (!isThread)
      return variable->isMutex ? checkMutexWaitOrNotify(object) : checkCondVariableCall(object);
    if (!findBuiltin(BuiltinWord::Kind::ThreadMember, calleeName))
      return reject("a thread has only the call `join()`", "`spawn` has started it already");
    return checkArgumentCount(0, "a thread has no result; it can leave one in a shared variable")
               ? joinThreadCall(object, call.range)
               : nullptr;
  }

  ExprRef checkMutexWaitOrNotify(const ExprRef &mutex) const {
    // `lock` and `unlock` are checked as statements, so they cannot be used as a value here.
    if (!findBuiltin(BuiltinWord::Kind::MutexMember, calleeName) || calleeName == "lock" || calleeName == "unlock") {
      exprChecker.reportMutexMisuse(call.callee.parts.front().name, call.range,
                                    "only `lock()`, `unlock()`, `wait()`, `notify()` and `notifyAll()` can be called");
      return nullptr;
    }
    if (!checkArgumentCount(0, "a wait with a timeout can end at any time, so write `m.unlock(); m.lock();` for it"))
      return nullptr;
    if (analyzer.parametric && calleeName != "wait")
      return parametricSignal(mutex, call.range);
    return calleeName == "wait" ? checkWaitCall(nullptr, mutex)
                                : signalCond(builtinCondOf(mutex), calleeName == "notifyAll", call.range);
  }

  ExprRef checkCondVariableCall(const ExprRef &cond) const {
    if (analyzer.parametric && calleeName != "wait")
      return parametricSignal(cond, call.range);
    if (!findBuiltin(BuiltinWord::Kind::CondVariableMember, calleeName))
      return reject("a condition variable has only the calls `wait(m)`, `signal()` and `broadcast()`");
    if (calleeName != "wait")
      return checkArgumentCount(0, "") ? signalCond(cond, calleeName == "broadcast", call.range) : nullptr;
    ExprRef mutex = checkArgumentCount(1, "it needs the mutex that the thread holds, as in `c.wait(m)`")
                        ? exprChecker.checkReferenceArgument(*call.arguments[0], false)
                        : nullptr;
    if (mutex && (!rootVariableOf(*mutex)->isMutex || mutex->type.isArray()))
      return reject("'wait' needs one mutex as its argument");
    return mutex ? checkWaitCall(cond, mutex) : nullptr;
  }

  ExprRef checkWaitCall(const ExprRef &cond, const ExprRef &mutex) const {
    if (exprChecker.checkContext.isWithinStep)
      return reject("a wait lets other threads run, and so cannot be a part of one step",
                    "use `synchronized` in place of `atomic`, or wait with `assume(…);`");
    return analyzer.parametric ? parametricWait(cond, mutex, call.range) : waitOn(cond, mutex, call.range);
  }

  ExprRef checkSpawn() const {
    const ast::ComponentDefinition *component = analyzer.componentDefinitions.lookup(calleeName);
    if (SMRange other;
        !component && (analyzer.functions.contains(calleeName) || exprChecker.unit.ownFunction(calleeName)))
      return reject("`spawn` starts a component, and '" + calleeName + "' is a function",
                    "define it outside of other components, with `component` in place of the type of its result");
    else if (!component && (analyzer.isDefinedProcess(calleeName, other) || analyzer.composites.contains(calleeName)))
      return reject("`spawn` starts a component, and '" + calleeName + "' is a process of FSP", "compose it with `||`");
    if (!component) {
      analyzer.diagnostics.wrongName(
          call.callee.range, "no component named '" + calleeName + "'",
          nearestName(analyzer.diagnostics, calleeName, analyzer.componentDefinitions.keys()));
      return nullptr;
    }
    bool hasDefaults = none_of(component->parameters, std::mem_fn(&ast::Parameter::variable));
    if ((!hasDefaults || !call.arguments.empty()) && !checkArgumentCount(component->parameters.size(), ""))
      return nullptr;
    ir::Expr parameters{ir::Op::Tuple, {}, {}, call.callee.range};
    std::vector<ExprRef> arguments;
    for (auto [parameter, argument] : zip(component->parameters, call.arguments)) {
      std::optional<DataType> type =
          parameter.variable ? analyzer.parameterType(*component, *parameter.variable) : DataType();
      if (!type ||
          !arguments.emplace_back(exprChecker.checkAs(*argument, *type, "parameter '" + parameter.name.name + "'")))
        return nullptr;
      exprChecker.warnIfOutOfRange(arguments.back(), *type);
      parameters.operands.push_back(ir::variableExpr(
          ir::newVariable(parameter.name.name, *type, parameter.variable ? ir::Storage::Temporary : ir::Storage::Bound,
                          parameter.name.range)));
    }
    return spawnCall(calleeName, ir::make(std::move(parameters)), arguments, call.range);
  }

  const CallSyntax &call;
  ExprChecker &exprChecker;
  Analyzer &analyzer = exprChecker.analyzer;
  StringRef calleeName = call.callee.parts.back().name;
};

} // namespace

std::optional<ir::ExprRef> checkBuiltin(const CallSyntax &call, ExprChecker &values) {
  return BuiltinChecker(call, values).run();
}

} // namespace tenon
