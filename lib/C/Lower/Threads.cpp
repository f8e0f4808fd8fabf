//===- Threads.cpp - Threads and atomic sections --------------------------===//
//
// Each thread that may start becomes an IR unit, which waits until its creator sets a shared flag. Joins, mutexes and
// the rest are library code, whose atomic sections become single steps. Each thread has a unique constant number, so
// the library's per-thread tables are indexed by constants, and turn into a few scalar variables.
//
//===----------------------------------------------------------------------===//

#include "Translator.h"

#include "tenon/C/Read/ThreadPrimitives.h"
#include "tenon/Support/Tuning.h"

#include "llvm/Support/SaveAndRestore.h"

namespace tenon::seq::lowering {

void Translator::unrollEnclosingLoops() {
  for (const Loop *loop : slots.enclosingLoops)
    facts.recordFact(facts.loopsToUnroll, loop->statement);
}

Value Translator::threadIdValue(int64_t thread) {
  if (!threadIdTaintObject)
    writer.abandonTranslation("the use of a thread's identity");
  return {number(thread), {threadIdTaintObject}};
}

Slot &Translator::awaitedConditionSlot() {
  Slot fresh{"waits#" + std::to_string(thread.number)};
  fresh.initial = std::vector<Rational>(1);
  auto [entry, isNew] = facts.awaitedConditionOfThread.try_emplace(thread.number, std::move(fresh));
  facts.hasChanged |= isNew;
  return entry->second;
}

/// Translates a wait on a condition variable. Any wait may wake spuriously, so the thread need not block. It only
/// records the variable that it waits on, for hasWaiters().
void Translator::translateConditionWait(const Value &object, const Value &mutex) {
  std::optional<int64_t> place = knownValueOf(object.expr), lock = knownValueOf(mutex.expr);
  if (lock == 0)
    return writer.abandonTranslation("the barrier");
  facts.hasChanged |= place && lock && !facts.mutexOfConditionVariable.contains(*place);
  if (!place || !lock || facts.mutexOfConditionVariable.try_emplace(*place, *lock).first->second != *lock)
    return writer.abandonTranslation("the wait with a varying condition variable or mutex");
  // Give up on a condition variable that is not global. Only the explicit-state search can check that such a variable
  // is not destroyed while a woken thread is still inside its wait.
  if (int64_t id = objectOf(*place); id < 1 || id > std::ssize(program.variables))
    return writer.abandonTranslation("the wait for a condition variable that is not global");
  writer.beginAccess();
  slots.write(awaitedConditionSlot(), object.expr);
}

ExprRef Translator::hasWaiters(const Value &object) {
  writer.beginAccess();
  ExprRef any = ir::boolLiteral(false);
  for (Slot &place : llvm::make_second_range(facts.awaitedConditionOfThread))
    any = orOf(any, isEqual(slots.read(place), object.expr));
  return any;
}

/// Checks that a write does not overwrite a condition variable that a thread is waiting on.
void Translator::checkNoWaiters(const Value &to, const ExprRef &count) {
  for (int64_t place : llvm::make_first_range(facts.mutexOfConditionVariable))
    if (options.checkUndefined && to.pointsTo.contains(objectOf(place))) {
      ExprRef isCovered = andOf(isAtMost(to.expr, number(place)), isLess(number(place), sumOf(to.expr, count)));
      writer.check(notOf(andOf(isCovered, hasWaiters({number(place)}))));
    }
}

Value Translator::translateIndirectCall(const Expr &node, llvm::ArrayRef<Value> operands) {
  std::optional<int64_t> address = knownValueOf(operands.front().expr);
  int64_t position = address && cellOf(*address) == 0 ? -1 - objectOf(*address) : -1;
  if (position < 0 || position >= std::ssize(program.addressTakenFunctions)) {
    writer.abandonTranslation("the call through a pointer");
    return {};
  }
  FunctionId function = program.addressTakenFunctions[static_cast<size_t>(position)];
  const Function &callee = program.functions[function];
  // Give up on a call with a mismatched signature, which only the interpreter can run. Only a callee without parameters
  // may ignore its arguments.
  bool hasOtherParameters = !callee.parameters.empty() && callee.parameters.size() != operands.size() - 1;
  if (hasOtherParameters ||
      ((!node.isResultDiscarded || callee.resultType.value_or(node.type).isStruct) && callee.resultType != node.type))
    writer.abandonTranslation("the call through a pointer of another type");
  std::vector<Value> arguments;
  for (auto [parameter, id, given] :
       llvm::zip(callee.parameters, llvm::drop_begin(node.operands), operands.drop_front())) {
    ScalarType type = program.variables[parameter].type;
    if (!type.isPointer() && !given.pointsTo.empty())
      writer.abandonTranslation("the call through a pointer of another type");
    arguments.push_back(convert(given, program.expr(id).type, type));
  }
  if (writer.currentUnit != 0 && !std::exchange(thread.isNamedAfterStartRoutine, true))
    result.units[writer.currentUnit].name = callee.name + "#" + std::to_string(writer.currentUnit);
  if (callee.resultType == node.type || (callee.resultType && callee.resultType->isPointer() && node.type.isPointer()))
    return inlineCall(function, arguments, node.isResultDiscarded ? ResultUse::Optional : ResultUse::Required);
  inlineCall(function, arguments, ResultUse::Dropped);
  return arbitraryResult(node.type);
}

Value Translator::startThread(const Expr &node) {
  unrollEnclosingLoops();
  const Expr &call = program.expr(node.operands[1]);
  std::optional<int64_t> self = knownValueOf(translateExpr(node.operands[0]).expr);
  if (!self || !slots.enclosingLoops.empty() || result.units.size() == tuning::MaxTranslatedCThreads) {
    writer.abandonTranslation("the large or varying number of threads that start");
    return {};
  }
  std::vector<Object *> passed;
  for (auto [parameter, argument] :
       llvm::zip(program.functions[call.callee].parameters, translateOperands(call.operands)))
    objects.writeScalar(*passed.emplace_back(&objects.localObject(context, parameter)), number(0), {argument});
  auto runs =
      ir::newVariable("started#" + std::to_string(result.units.size()), DataType::boolean(), ir::Storage::Shared);
  runs->initial = ir::boolLiteral(false)->constant;
  writer.store(ir::variableExpr(runs), ir::boolLiteral(true));
  writer.flow.hasConcurrentAccess = true;

  slots.ancestorUnits.push_back(writer.currentUnit);
  llvm::SaveAndRestore outerFlow(writer.flow);
  llvm::SaveAndRestore outerUnit(writer.currentUnit);
  llvm::SaveAndRestore outerContext(context, facts.nestedContext(context, node.operands[1]));
  llvm::SaveAndRestore outerThread(thread, Thread{*self, context});
  llvm::SaveAndRestore outerObjects(liveObjects, {});
  writer.beginUnit("thread#" + std::to_string(result.units.size()));
  writer.assume(ir::variableExpr(runs));
  std::vector<Value> arguments;
  arguments.reserve(passed.size());
  for (Object *argument : passed)
    arguments.push_back(objects.readScalar(*argument, number(0)).value);
  inlineCall(call.callee, arguments, ResultUse::Dropped);
  writer.finishUnit();
  slots.ancestorUnits.pop_back();
  return threadIdValue(*self);
}

static bool typeContainsLock(const Program &program, TypeId type) {
  if (type == None)
    return false;
  const ObjectType &inner = program.types[program.innermostElementType(type)];
  if (inner.isOpaque)
    return !llvm::StringRef(inner.tag).contains("attr");
  return llvm::any_of(inner.members,
                      [&](const ObjectType::Member &member) { return typeContainsLock(program, member.type); });
}

/// Returns true if a lock or similar object may be copied, overwritten or destroyed.
static bool mayCopyOrDestroyLock(const Program &program) {
  auto handlesLock = [&](const Expr &node) {
    return node.op == Op::Primitive && typeContainsLock(program, node.type.pointee);
  };
  auto isLocalLock = [&](const Variable &variable) {
    return variable.function != None && typeContainsLock(program, variable.aggregateType);
  };
  return llvm::any_of(program.exprs, handlesLock) || llvm::any_of(program.variables, isLocalLock);
}

/// Emits a check that a lock is not initialized twice. Abandons the translation if the program may copy, overwrite or
/// destroy a lock, since those errors are not modeled.
void Translator::checkLockLifetime(const Expr &node) {
  if (mayCopyOrDestroyLock(program))
    return writer.abandonTranslation("a lock that is copied or overwritten, or that is not global,");
  std::vector<Value> given = translateOperands(node.operands);
  ScalarContent mark = pointers.load(given[0], ScalarType::integer());
  if (knownValueOf(given[1].expr) == 0)
    return;
  if (options.checkUndefined)
    writer.check(isAtMost(mark.value.expr, number(0)));
  pointers.store(given[0], ScalarType::integer(), {{number(1)}});
}

Value Translator::translateThreadPrimitive(const Expr &node) {
  switch (auto primitive = static_cast<ThreadPrimitive>(node.constant)) {
  case ThreadPrimitive::BeginAtomic:
    writer.beginAtomic();
    break;
  case ThreadPrimitive::EndAtomic:
    writer.endAtomic();
    break;
  case ThreadPrimitive::Await:
    if (knownValueOf(translateExpr(node.operands[1]).expr) == static_cast<int64_t>(WaitReason::Thread))
      unrollEnclosingLoops();
    writer.haltThread(branchOnCondition(node.operands[0]));
    break;
  case ThreadPrimitive::Self:
    // The library's locks store a thread ID as an `int`, whereas the program gets a 64-bit `pthread_t`.
    return program.functions[frame->function].resultType.value_or(node.type).width == 64 ? threadIdValue(thread.number)
                                                                                         : Value{number(thread.number)};
  case ThreadPrimitive::NumberOfId:
    return {translateExpr(node.operands[0]).expr};
  case ThreadPrimitive::FindForJoinOrDetach: {
    Value identity = translateExpr(node.operands[0]);
    // A plain number is not a valid thread ID.
    return {isThreadId(identity) ? identity.expr : number(0)};
  }
  case ThreadPrimitive::AllocateNumber:
    return {number(std::ssize(result.units) + 1)};
  case ThreadPrimitive::Start:
    return startThread(node);
  case ThreadPrimitive::Sleep: {
    std::vector<Value> given = translateOperands(node.operands);
    if (writer.isCurrentPointReachable())
      translateConditionWait(given[0], given[1]);
    break;
  }
  case ThreadPrimitive::Wake:
    translateExpr(node.operands[0]);
    break;
  case ThreadPrimitive::GetSleepState:
    writer.beginAccess();
    slots.write(awaitedConditionSlot(), number(0));
    break;
  case ThreadPrimitive::HasSleepers:
    return {asNumber(hasWaiters(translateExpr(node.operands[0])))};
  case ThreadPrimitive::IsHeld: {
    ScalarContent owner = pointers.load(translateExpr(node.operands[0]), ScalarType::integer());
    return {asNumber(andOf(owner.isInitialized, isLess(number(0), owner.value.expr)))};
  }
  case ThreadPrimitive::Halt:
    destroyLocalsAbove(0);
    for (auto [variable, object] : thread.threadLocalObjects)
      if (object->variable->isObject())
        objects.destroy(*object);
    writer.flow.atomicDepth = 0;
    writer.haltThread(writer.takeFlow());
    break;
  case ThreadPrimitive::AttemptFails:
    return translateExpr(node.operands[0]);
  case ThreadPrimitive::SpuriousChoice:
  case ThreadPrimitive::ArbitraryUpTo: {
    ExprRef most = primitive == ThreadPrimitive::ArbitraryUpTo ? translateExpr(node.operands[0]).expr : number(1);
    ExprRef chosen = writer.receiveInput({None, node.type});
    writer.assume(andOf(isAtMost(number(0), chosen), isAtMost(chosen, most)));
    return {chosen};
  }
  case ThreadPrimitive::Clock:
    writer.abandonTranslation("the reading of a clock");
    break;
  case ThreadPrimitive::BeginUnobserved:
  case ThreadPrimitive::EndUnobserved:
  case ThreadPrimitive::FindReferrer:
    writer.abandonTranslation("the debug mode of libstdc++");
    break;
  case ThreadPrimitive::ReportMisuse:
    writer.check(ir::boolLiteral(!options.checkUndefined));
    break;
  case ThreadPrimitive::CheckLifetime:
    checkLockLifetime(node);
    break;
  case ThreadPrimitive::Defer:
    return {number(0)};
  case ThreadPrimitive::FreeNumber:
  case ThreadPrimitive::Pause:
  case ThreadPrimitive::RecordLockOperation:
    break;
  }
  return {};
}

} // namespace tenon::seq::lowering
