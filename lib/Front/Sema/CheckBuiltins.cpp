//===- CheckBuiltins.cpp - The types of the built-in calls ----------------===//

#include "ExprChecker.h"
#include "ParametricAnalysis.h"

#include "tenon/Front/Sema/BuiltinWords.h"
#include "tenon/IR/Passes/Builtins.h"
#include "tenon/Support/NameSuggestion.h"

using namespace llvm;

namespace tenon {

/// Splits a type into its largest parts whose values can be enumerated. Each part is named by its path, such as `a[0].x`, because traces show these names.
static void collectRowParts(DataType type, const std::string &path, std::vector<std::string> &names,
                            std::vector<DataType> &parts) {
  if (type.isEnumerable() || !type.mayHaveUnusedSlots()) {
    names.push_back(path.empty() ? "value" : StringRef(path).ltrim('.').str());
    parts.push_back(type);
    return;
  }
  for (uint32_t part = 0; part < type.partCount(); ++part)
    collectRowParts(type.part(part),
                    path + (type.hasFields() ? "." + type.members()[part] : "[" + std::to_string(part) + "]"), names,
                    parts);
}

/// Returns a record of the largest enumerable parts of a type, from which `arbitraryValueOf` builds the values of the
/// type.
static DataType rowOf(DataType type) {
  std::vector<std::string> names;
  std::vector<DataType> parts;
  collectRowParts(type, {}, names, parts);
  return DataType::record("any", std::move(names), std::move(parts));
}

namespace {

class BuiltinChecker {
public:
  BuiltinChecker(const CallSyntax &call, ExprChecker &values) : call(call), values(values) {}

  std::optional<ir::ExprRef> run() {
    switch (call.callee.form) {
    case ast::CallForm::Spawn:
      return needsThread() ? spawn() : nullptr;
    case ast::CallForm::Prefix:
    case ast::CallForm::Postfix:
      return count();
    case ast::CallForm::Store:
      return store();
    case ast::CallForm::Any:
      return any();
    case ast::CallForm::Plain:
      return call.callee.parts.size() == 1 ? function() : method();
    }
    llvm_unreachable("all forms are covered");
  }

private:
  using ExprRef = ir::ExprRef;

  ExprRef reject(const Twine &message, const Twine &note = "") const {
    return values.operators().reject(call.range, message, note);
  }

  bool needsThread() const {
    if (!values.unit.ports())
      analyzer.diagnostics.error(call.range, "only a component can do this, and not a condition or a constant")
          .note(word == "any" ? "a shared variable without an initializer starts with any value of its type"
                              : "these can only compute a value");
    return values.unit.ports() != nullptr;
  }

  bool takes(size_t count, const Twine &usage) const {
    if (call.arguments.size() != count)
      reject("'" + word + "' takes " + Twine(count) + (count == 1 ? " argument" : " arguments") + " and is given " +
                 Twine(call.arguments.size()),
             usage);
    return call.arguments.size() == count;
  }

  /// Checks the first argument, which is the variable that the call changes.
  ExprRef changedPlace(bool isNumber) const {
    ExprRef place = values.referenceArgument(*call.arguments.front(), /*isChanged=*/true);
    const ir::Variable *root = place ? rootOf(*place) : nullptr;
    if (!place || ((!root || root->storage != ir::Storage::Local) && !needsThread()))
      return nullptr;
    if (root->isMutex || root->isCond)
      return reject("'" + word + "' needs a variable with a value, and '" + root->name + "' has only its calls");
    if (isNumber && !converted(ir::number(1), place->type))
      return reject("'" + word + "' needs a number, and this is of type " + place->type.name());
    return place;
  }

  ExprRef valueFor(const ExprRef &place, size_t argument) const {
    return place ? values.checkAs(*call.arguments[argument], storedType(*place), "'" + writtenText(place->range) + "'")
                 : nullptr;
  }

  ExprRef count() const {
    ExprRef place = changedPlace(/*isNumber=*/true);
    return place ? incrementOrDecrement(place, word == "++" ? ir::Op::Add : ir::Op::Subtract,
                                        call.callee.form == ast::CallForm::Postfix, call.range)
                 : nullptr;
  }

  ExprRef store() const {
    ExprRef place = changedPlace(/*isNumber=*/false), value = valueFor(place, 1);
    if (!value)
      return nullptr;
    values.warnOutside(value, storedType(*place));
    return storeAndYield(place, value, call.range);
  }

  /// Checks a call of a built-in function such as `cas`. Returns nothing if the model has a function or an operation of
  /// that name.
  std::optional<ExprRef> function() const {
    if (!findBuiltin(BuiltinWord::Kind::Effect, word) || values.unit.functionOf(call.callee) ||
        analyzer.operations.contains(word))
      return std::nullopt;
    if (word == "any")
      return any();
    if (word == "joinAll")
      return needsThread() && takes(0, "it waits for all threads that this one has started")
                 ? ir::joinThreadCall(nullptr, call.range)
                 : nullptr;
    if (word == "cas") {
      ExprRef place = takes(3, "it is called as in `cas(x, old, new)`") ? changedPlace(/*isNumber=*/false) : nullptr;
      ExprRef expected = valueFor(place, 1), value = valueFor(place, 2);
      return expected && value ? compareAndSet(place, expected, value, call.range) : nullptr;
    }
    assert((word == "exchange" || word == "fetchAdd") && "each built-in function needs its check");
    bool adds = word == "fetchAdd";
    ExprRef place = takes(2, "it is called as in `" + word + "(x, 1)`") ? changedPlace(adds) : nullptr,
            value = valueFor(adds ? unwrapped(place) : place, 1);
    if (!value)
      return nullptr;
    if (!adds && !call.needsValue)
      return storeAtomically(place, value, call.range);
    return fetchAndStore(place, adds ? std::optional(ir::Op::Add) : std::nullopt, value, call.range);
  }

  ExprRef any() const {
    constexpr StringLiteral Usage = "it is called as in `any(bool)`, `any(0..3)` or `any(Kind)`";
    constexpr int64_t MaxValues = 1 << 16;
    if (!needsThread())
      return nullptr;
    if (call.callee.form == ast::CallForm::Any && !call.type) {
      ExprRef low = values.checkAs(*call.arguments[0], {}, "a bound"),
              high = values.checkAs(*call.arguments[1], {}, "a bound");
      ExprRef span = low && high ? ir::binary(ir::Op::Span, low, high) : nullptr;
      if (span && capacityOf(*span) == DynamicAPInt(0) && !values.checkContext.defersFailures)
        return reject("this range is empty: it has no values");
      return span ? arbitraryValueOf(span, DataType(), call.range) : nullptr;
    }
    if (!call.type || values.variableNamed(call.type->name.name))
      return reject("'any' needs a type", Usage + "; `choose [x:s] …` takes any member of a set");
    std::optional<DataType> type = analyzer.resolveType(*call.type, values);
    if (!type)
      return nullptr;
    if (type->is(DataType::Kind::Range) || type->parametricOffset())
      return arbitraryValueOf(ir::spanOf(*type), *type, call.range);
    // If the type's values cannot be enumerated directly, enumerate a record of its parts instead. That applies to an array of ranges, whose ranges are missing from an expression's type, and to a `set<T, N>`, whose values are not numbered.
    DataType whole = type->isEnumerable() && *type == type->valueType() ? *type : rowOf(*type);
    if (!whole.isEnumerable() || *type == ir::threadType())
      return reject("'any' needs a range, or another type with at most " + Twine(MaxValues) + " values", Usage);
    return arbitraryValueOf(ir::make({ir::Op::Every, whole}), *type, call.range);
  }

  std::optional<ExprRef> method() const {
    const ast::LabelPart &root = call.callee.parts.front();
    const ir::Variable *variable = values.variableNamed(root.name);
    if (!variable && word == "join" && values.findShared(root.name) && analyzer.diagnostics.hasErrors())
      return nullptr; // An error in the shared variable's declaration has already been reported.
    if (!variable || (!variable->isMutex && !variable->isCond && variable->type.innermost() != ir::threadType()))
      return std::nullopt;
    if (!needsThread())
      return nullptr;
    ArrayRef<ast::LabelPart> parts = call.callee.parts.drop_back();
    bool isThread = !variable->isMutex && !variable->isCond;
    const DataSymbol *own = values.find(root.name);
    ExprRef whole =
        own && !own->value ? ir::use(own->variable, root.range) : values.resolveVariable({root.name, root.range});
    ExprRef object = values.follow(whole, {{root.range.Start, parts.back().range.End}, parts});
    if (!object)
      return nullptr;
    if (object->type != variable->type.innermost())
      return reject("exactly one element of '" + root.name + "' is needed here");
    if (!isThread)
      return variable->isMutex ? useMonitor(object) : useCond(object);
    if (!findBuiltin(BuiltinWord::Kind::OfThread, word))
      return reject("a thread has only the call `join()`", "`spawn` has started it already");
    return takes(0, "a thread has no result; it can leave one in a shared variable")
               ? joinThreadCall(object, call.range)
               : nullptr;
  }

  ExprRef useMonitor(const ExprRef &mutex) const {
    // `lock` and `unlock` are checked as statements, so they cannot be used as a value here.
    if (!findBuiltin(BuiltinWord::Kind::OfMutex, word) || word == "lock" || word == "unlock") {
      values.refuseMutex(call.callee.parts.front().name, call.range,
                         "only `lock()`, `unlock()`, `wait()`, `notify()` and `notifyAll()` can be called");
      return nullptr;
    }
    if (!takes(0, "a wait with a timeout can end at any time, so write `m.unlock(); m.lock();` for it"))
      return nullptr;
    if (analyzer.parametric && word != "wait")
      return parametricWake(mutex, call.range);
    return word == "wait" ? wait(nullptr, mutex) : signalCond(condOf(mutex), word == "notifyAll", call.range);
  }

  ExprRef useCond(const ExprRef &cond) const {
    if (analyzer.parametric && word != "wait")
      return parametricWake(cond, call.range);
    if (!findBuiltin(BuiltinWord::Kind::OfCond, word))
      return reject("a condition variable has only the calls `wait(m)`, `signal()` and `broadcast()`");
    if (word != "wait")
      return takes(0, "") ? signalCond(cond, word == "broadcast", call.range) : nullptr;
    ExprRef mutex = takes(1, "it needs the mutex that the thread holds, as in `c.wait(m)`")
                        ? values.referenceArgument(*call.arguments[0], false)
                        : nullptr;
    if (mutex && (!rootOf(*mutex)->isMutex || mutex->type.isArray()))
      return reject("'wait' needs one mutex as its argument");
    return mutex ? wait(cond, mutex) : nullptr;
  }

  ExprRef wait(const ExprRef &cond, const ExprRef &mutex) const {
    if (values.checkContext.isWithinStep)
      return reject("a wait lets other threads run, and so cannot be a part of one step",
                    "use `synchronized` in place of `atomic`, or wait with `assume(…);`");
    return analyzer.parametric ? parametricWait(cond, mutex, call.range) : waitOn(cond, mutex, call.range);
  }

  ExprRef spawn() const {
    const ast::ComponentDefinition *component = analyzer.componentDefinitions.lookup(word);
    if (SMRange other; !component && (analyzer.functions.contains(word) || values.unit.ownFunction(word)))
      return reject("`spawn` starts a component, and '" + word + "' is a function",
                    "define it outside of other components, with `component` in place of the type of its result");
    else if (!component && (analyzer.isDefinedProcess(word, other) || analyzer.composites.contains(word)))
      return reject("`spawn` starts a component, and '" + word + "' is a process of FSP", "compose it with `||`");
    if (!component) {
      analyzer.diagnostics.wrongName(call.callee.range, "no component named '" + word + "'",
                                     nearestName(analyzer.diagnostics, word, analyzer.componentDefinitions.keys()));
      return nullptr;
    }
    bool hasDefaults = none_of(component->parameters, std::mem_fn(&ast::Parameter::variable));
    if ((!hasDefaults || !call.arguments.empty()) && !takes(component->parameters.size(), ""))
      return nullptr;
    ir::Expr parameters{ir::Op::Tuple, {}, {}, call.callee.range};
    std::vector<ExprRef> arguments;
    for (auto [parameter, argument] : zip(component->parameters, call.arguments)) {
      std::optional<DataType> type =
          parameter.variable ? analyzer.parameterType(*component, *parameter.variable) : DataType();
      if (!type || !arguments.emplace_back(values.checkAs(*argument, *type, "parameter '" + parameter.name.name + "'")))
        return nullptr;
      values.warnOutside(arguments.back(), *type);
      parameters.operands.push_back(ir::use(
          ir::newVariable(parameter.name.name, *type, parameter.variable ? ir::Storage::Temporary : ir::Storage::Bound,
                          parameter.name.range)));
    }
    return spawnCall(word, ir::make(std::move(parameters)), arguments, call.range);
  }

  const CallSyntax &call;
  ExprChecker &values;
  Analyzer &analyzer = values.analyzer;
  StringRef word = call.callee.parts.back().name;
};

} // namespace

std::optional<ir::ExprRef> checkBuiltin(const CallSyntax &call, ExprChecker &values) {
  return BuiltinChecker(call, values).run();
}

} // namespace tenon
