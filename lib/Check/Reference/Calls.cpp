//===- Calls.cpp - Functions and operations -------------------------------===//
//
// A function "only computes" if it has nothing but initialized declarations, assignments to its own variables, `if`,
// `return` and calls of such functions. Within an expression, it takes steps only to read shared variables. `operation
// bool swap(int, int);` declares an operation without a provider.
//
//===----------------------------------------------------------------------===//

#include "Machine.h"
#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon::reference {

/// Within a function `put`, a call of `put` means the operation of that name. Everywhere else it means the function. A
/// top-level function does not see the component's functions, and a library function does not see the model's.
const ast::FunctionStatement *functionCalled(const ast::LabelElement &callee,
                                             ArrayRef<const ast::FunctionStatement *> callers,
                                             const Instance &instance) {
  StringRef name = callee.parts.back().name;
  const ast::FunctionStatement *function = nullptr;
  if (callee.parts.size() == 1 && (callers.empty() || instance.defines(*callers.back())))
    function = instance.functions.lookup(name);
  const StringSet<> &library = instance.file->source.libraryDefinitionNames;
  bool isInLibrary =
      !callers.empty() && !instance.defines(*callers.back()) && library.contains(callers.back()->name.name);
  if (!function && (!isInLibrary || library.contains(name)))
    function = instance.file->function(name);
  return is_contained(callers, function) ? nullptr : function;
}

/// Returns the frame of the innermost function call, or null. Its first value is the call's prefix, such as `m` in
/// `m.f()`.
const Frame *Machine::innermostCall() const {
  for (const Frame &frame : reverse(thread.frames))
    if (frame.as<ast::FunctionStatement>())
      return &frame;
  return nullptr;
}

/// Whether the innermost call is to a library function, from a `select` with a default. Such a call never waits.
bool Machine::isInNonblockingCall() const {
  const Frame *called = innermostCall();
  if (!called || called == thread.frames.data() ||
      !file().source.libraryDefinitionNames.contains(called->as<ast::FunctionStatement>()->name.name))
    return false;
  const Frame &caller = *std::prev(called);
  const auto *statement = caller.asStatement<ast::StepStatement>();
  const auto *call = dyn_cast_if_present<ast::CallExpr>(caller.as<ast::Expr>());
  return file().nonblockingCalls.contains(statement ? statement->step.target : call ? call->label : nullptr);
}

SmallVector<const ast::FunctionStatement *, 4> Machine::callers() const {
  SmallVector<const ast::FunctionStatement *, 4> all;
  if (enclosingMachine)
    all = enclosingMachine->callers();
  for (const Frame &frame : drop_begin(thread.frames, baseDepth))
    if (const auto *function = frame.as<ast::FunctionStatement>())
      all.push_back(function);
  return all;
}

const ast::FunctionStatement *Machine::resolveFunction(const ast::LabelElement &callee) const {
  return callsMutex(callee) || resolveBuiltin(callee) != Builtin::None ? nullptr
                                                                       : functionCalled(callee, callers(), *instance);
}

/// Returns for each argument whether its parameter counts as a constant, which an `if` or a loop tests without taking a
/// step. That requires a constant argument within the parameter's range, and that the function never assigns the
/// parameter.
SmallVector<bool, 4> Machine::constantArgumentFlags(ArrayRef<const ast::Expr *> arguments,
                                                    const ast::FunctionStatement &function) const {
  SmallVector<bool, 4> isConstant(arguments.size());
  if (arguments.empty() || isInsideLargerStep())
    return isConstant;
  Effects effects = effectsOf(function, callers());
  const Type &types = parameterRecordTypeOf(function);
  for (auto [i, argument] : enumerate(arguments)) {
    if (file().isReference(function.formals[i])) {
      isConstant[i] = all_of(referenceTargetOf(*argument).steps,
                             [&](const ast::PathStep &step) { return !step.index || constantValueOf(*step.index); });
      continue;
    }
    std::optional<Datum> value = constantValueOf(*argument, &types.part(i));
    isConstant[i] = value && !types.part(i).isCompound() && convert(*value, types.part(i)) &&
                    !is_contained(effects.assignedLocals, function.formals[i].name.name);
  }
  return isConstant;
}

/// Runs a call, as a statement or an expression. `frame.values` collects the callee's label, the arguments and the
/// result.
void Machine::runCall(Frame &frame, const ast::LabelElement &callee, ArrayRef<const ast::Expr *> arguments) {
  if (resolveBuiltin(callee) != Builtin::None)
    return callBuiltin(frame, callee, arguments);
  const ast::FunctionStatement *function = resolveFunction(callee);
  const ast::FunctionStatement &signature = function ? *function : *file().operation(callee.parts.back().name);
  bool isStatement = !frame.as<ast::Expr>();
  if (frame.values.empty()) {
    // A call is a constant only if its arguments are, and the function and all its callees merely compute. They must
    // use only their own variables, and no ranges, arrays, records or sets.
    if (Effects effects =
            function && isEvaluatingConstant ? effectsOf(*function, callers()) : Effects{.hasSideEffects = true};
        isEvaluatingConstant &&
        (!effects.isPureComputation() || effects.readsShared || effects.declaresRangesOrCompounds))
      status = Status::Blocked;
    // Calling a function is not a step by itself. The arguments are evaluated and copied in the first step of its body.
    else if (!isStatement ||
             (function && isPlainFsp(callee) && !is_contained(constantArgumentFlags(arguments, *function), false)) ||
             continueUnlessStepOver())
      push(&callee);
    return;
  }
  Operands operands = operandsOfCall(signature, arguments);
  if (size_t given = frame.values.size() - 1; given < operands.size()) {
    auto [operand, type] = operands[given];
    // Even when `ignoresValues` makes all variables unknown, constants are evaluated, including calls of pure
    // functions.
    if (std::optional<Datum> value = ignoresValues ? constantValueOf(*operand, type) : std::nullopt)
      return frame.values.push_back(std::move(*value));
    return evaluate(*operand, type);
  }
  if (frame.values.size() == 1 + operands.size() && function)
    return enterFunction(frame, *function, arguments);
  if (frame.values.size() == 1 + operands.size()) {
    // Check the ranges of the operation's arguments. Passing a value that is out of range leads to ERROR.
    Datum values = Datum::ofParts({frame.values.begin() + 1, frame.values.end()});
    if (SaveAndRestore atOnce(file().hasBound, false); !hasMadeAccess || isAtomic())
      values = convertOrFail(values, parameterRecordTypeOf(signature));
    std::optional<Datum> reply = communicate({Communication::Kind::Call, frame.values.front(), std::move(values)});
    if (reply && !isStatement)
      recordRead({*reply, {}, communication.label, communication.message});
    if (reply)
      frame.values.push_back(std::move(*reply));
    return;
  }
  if (!isStatement)
    return yieldValue(Datum(frame.values.back()));
  popFrame();
  if (!function || function->result.kind != ast::TypeName::Kind::Void)
    endStep();
}

/// Sets `hasConditionalSteps` if `condition` is not constant, and the code that it guards takes steps. `dependent` has
/// the effects of that code.
void Machine::recordConditionalSteps(const ast::Expr &condition, const Effects &dependent) {
  if (!dependent.isPureComputation() || dependent.readsShared)
    hasConditionalSteps |= !constantValueOf(condition);
}

/// Whether this step could still enter a function that begins with an `idle` or `accept` mark.
bool Machine::mayStillReachIdleOrAccept() const {
  return !hasConditionalSteps && !hasMadeAccess && !isStepOver && !isAtomic();
}

void Machine::enterFunction(Frame &frame, const ast::FunctionStatement &function,
                            ArrayRef<const ast::Expr *> arguments) {
  // Extract the call's prefix. In `m.f()`, all actions, channels and calls in the body of f get the prefix `m`.
  Datum prefix = frame.values.front();
  if (prefix.kind == Datum::Kind::Label)
    prefix.label.pop_back();
  ArrayRef<Datum> given = ArrayRef(frame.values).drop_front();
  Variables references;
  Datum values = Datum::filledWithKind(parameterRecordTypeOf(function), Datum::Kind::Number);
  for (auto [formal, argument, value] : zip(function.formals, arguments, values.parts))
    if (!file().isReference(formal))
      value = std::exchange(given, given.drop_front()).front();
    else if (std::optional<Variable> reference = referenceTo(referenceTargetOf(*argument), formal.name, given))
      references.push_back(std::move(*reference));
    else
      return;
  values = convertOrFail(values, parameterRecordTypeOf(function));
  SmallVector<bool, 4> isConstant = constantArgumentFlags(arguments, function);
  bool isInExpression = frame.as<ast::Expr>() != nullptr;
  bool onlyComputes = isInExpression && effectsOf(function, callers()).isPureComputation();
  if (!onlyComputes && !isInsideLargerStep()) {
    // An argument outside its parameter's range leads to ERROR, even if the body's first step would have to wait. If an
    // argument has already read a shared variable or made a call, the step ends here, before the body.
    if (hasFailed)
      status = Status::Done;
    hasOutOfRangeArgument = failsUnlessCut;
    isStepOver |= hasMadeAccess;
    if (hasMadeAccess)
      loopsEnteredSinceLastStep.clear();
  }
  bool followsTest = !onlyComputes && !isInsideLargerStep() && !isStepOver && !hasFailed && hasConditionalSteps,
       wasIdle = isIdle();
  Frame &called = push(&function);
  called.isInExpression = isInExpression;
  called.isPureComputation = onlyComputes;
  called.values = {std::move(prefix)};
  called.locals = std::move(references);
  for (auto [formal, value, isFixed] : zip(function.formals, values.parts, isConstant))
    if (!file().isReference(formal))
      called.locals.push_back({&formal.name, ignoresValues && !isFixed ? *convert({}, *value.type) : std::move(value),
                               isFixed ? Variable::Lifetime::Constant : Variable::Lifetime::Scoped});
  // An `accept` at the start of the function marks the state before the call, even if an argument is out of range.
  if (hasFailed && !onlyComputes && !isInsideLargerStep() && !isStepOver && !hasConditionalSteps) {
    Machine rest = *this;
    rest.hasFailed = false;
    rest.status = Status::Running;
    foundPaths->beginsAtAccept |= std::move(rest).runAllPaths().beginsAtAccept;
  }
  if (!followsTest)
    return;
  // In `a && f()`, testing `a` is a step of its own if `f` begins with the mark `idle` or `accept`. Look ahead for one.
  if (StepPaths first = Machine(*this).runAllPaths(); (first.isIdle && !wasIdle) || first.beginsAtAccept) {
    isStepOver = true;
    loopsEnteredSinceLastStep.clear();
  }
}

/// Runs the guard and then the body of a function or operation. The caller waits while an operation's `when` is false.
void Machine::run(Frame &frame, const ast::FunctionStatement &function) {
  enum { Guard, Body, End };
  switch (frame.phase++) {
  case Guard:
    frame.visibility = instance->defines(function) ? Frame::Visibility::Component : Frame::Visibility::File;
    if (function.guard)
      evaluate(*function.guard);
    return;
  case Body:
    if (!function.guard || passOrBlock(frame.values.back()))
      push(static_cast<const ast::Statement *>(function.body));
    return;
  default:
    yieldValue(Datum::ofParts({}));
  }
}

/// Runs a `return`. With a value, it takes one step. In `y = f(x);`, that step also assigns `y`, unless `y` is shared.
/// Outside a function, `return` ends the component.
void Machine::runReturn(Frame &frame, const ast::ReturnStatement &statement) {
  if (!statement.value) {
    unwindTo(Exit::Return);
    if (!isInsideLargerStep())
      consumeIdleMarks();
    return;
  }
  const Type &type = *resultTypeOf(*innermostCall()->as<ast::FunctionStatement>());
  if (frame.values.empty())
    return tryBeginStep() ? evaluate(*statement.value, &type) : void();
  Datum value = convertOrFail(frame.values.front(), type);
  if (!deferReturnUntilUnlock(value))
    returnFromCall(std::move(value));
}

/// Returns from the innermost call with this value.
void Machine::returnFromCall(Datum value) {
  while (!thread.frames.back().as<ast::FunctionStatement>())
    popFrame();
  if (!isInsideLargerStep())
    hasMadeAccess = true;
  yieldValue(std::move(value));
}

} // namespace tenon::reference
