//===- Threads.cpp - Threads and atomic sections --------------------------===//
//
// Each thread that may start becomes an IR unit, which waits until its creator sets a shared flag. Joins, mutexes and
// the rest are library code, whose atomic sections become single steps. Each thread has a unique constant number, so
// the library's per-thread tables are indexed by constants, and turn into a few scalar variables.
//
//===----------------------------------------------------------------------===//

#include "Translator.h"

#include "tenon/C/Read/ThreadPrimitives.h"

#include "llvm/Support/SaveAndRestore.h"

namespace tenon::seq::lowering {

void Translator::unrollEnclosingLoops() {
  for (const Loop *loop : slots.loops)
    facts.note(facts.unrolled, loop->statement);
}

Value Translator::threadIdValue(int64_t thread) {
  if (!threadIdTarget)
    writer.abandonTranslation("the use of a thread's identity");
  return {number(thread), {threadIdTarget}};
}

Slot &Translator::sleepSlot() {
  Slot fresh{"waits#" + std::to_string(thread.number)};
  fresh.initial = std::vector<Rational>(1);
  auto [entry, isNew] = facts.sleepSlots.try_emplace(thread.number, std::move(fresh));
  facts.hasChanged |= isNew;
  return entry->second;
}

/// Translates a wait on a condition variable. Any wait may wake spuriously, so the thread need not block. It only records the variable that it waits on, for hasWaiters().
void Translator::sleep(const Value &object, const Value &mutex) {
  std::optional<int64_t> place = knownValueOf(object.expr), lock = knownValueOf(mutex.expr);
  if (lock == 0)
    return writer.abandonTranslation("the barrier");
  facts.hasChanged |= place && lock && !facts.mutexes.contains(*place);
  if (!place || !lock || facts.mutexes.try_emplace(*place, *lock).first->second != *lock)
    return writer.abandonTranslation("the wait with a varying condition variable or mutex");
  // Give up on a condition variable that is not global. Only the explicit-state search can check that such a variable is not destroyed while a woken thread is still inside its wait.
  if (int64_t id = objectOf(*place); id < 1 || id > std::ssize(program.variables))
    return writer.abandonTranslation("the wait for a condition variable that is not global");
  writer.beginAccess();
  slots.write(sleepSlot(), object.expr);
}

ExprRef Translator::hasSleepers(const Value &object) {
  writer.beginAccess();
  ExprRef any = ir::truth(false);
  for (Slot &place : llvm::make_second_range(facts.sleepSlots))
    any = orOf(any, isEqual(slots.read(place), object.expr));
  return any;
}

/// Checks that a write does not overwrite a condition variable that a thread is waiting on.
void Translator::checkNoWaiters(const Value &to, const ExprRef &count) {
  for (int64_t place : llvm::make_first_range(facts.mutexes))
    if (options.checkUndefined && to.targets.contains(objectOf(place))) {
      ExprRef isCovered = andOf(isAtMost(to.expr, number(place)), isLess(number(place), sumOf(to.expr, count)));
      writer.check(notOf(andOf(isCovered, hasSleepers({number(place)}))));
    }
}

Value Translator::callThrough(const Expr &node, llvm::ArrayRef<Value> operands) {
  std::optional<int64_t> address = knownValueOf(operands.front().expr);
  int64_t position = address && cellOf(*address) == 0 ? -1 - objectOf(*address) : -1;
  if (position < 0 || position >= std::ssize(program.addressTakenFunctions)) {
    writer.abandonTranslation("the call through a pointer");
    return {};
  }
  FunctionId function = program.addressTakenFunctions[static_cast<size_t>(position)];
  const Function &callee = program.functions[function];
  // Give up on a call with a mismatched signature, which only the interpreter can run. Only a callee without parameters may ignore its arguments.
  bool hasOtherParameters = !callee.parameters.empty() && callee.parameters.size() != operands.size() - 1;
  if (hasOtherParameters ||
      ((!node.isDiscarded || callee.result.value_or(node.type).isStruct) && callee.result != node.type))
    writer.abandonTranslation("the call through a pointer of another type");
  std::vector<Value> arguments;
  for (auto [parameter, id, given] :
       llvm::zip(callee.parameters, llvm::drop_begin(node.operands), operands.drop_front())) {
    ScalarType type = program.variables[parameter].type;
    if (!type.isPointer() && !given.targets.empty())
      writer.abandonTranslation("the call through a pointer of another type");
    arguments.push_back(convert(given, program.expr(id).type, type));
  }
  if (writer.unit != 0 && !std::exchange(thread.hasRoutineName, true))
    result.units[writer.unit].name = callee.name + "#" + std::to_string(writer.unit);
  if (callee.result == node.type || (callee.result && callee.result->isPointer() && node.type.isPointer()))
    return invoke(function, arguments, node.isDiscarded ? Result::Optional : Result::Required);
  invoke(function, arguments, Result::Dropped);
  return arbitraryResult(node.type);
}

Value Translator::startThread(const Expr &node) {
  constexpr size_t MostUnits = 8;
  unrollEnclosingLoops();
  const Expr &call = program.expr(node.operands[1]);
  std::optional<int64_t> self = knownValueOf(value(node.operands[0]).expr);
  if (!self || !slots.loops.empty() || result.units.size() == MostUnits) {
    writer.abandonTranslation("the large or varying number of threads that start");
    return {};
  }
  std::vector<Object *> passed;
  for (auto [parameter, argument] : llvm::zip(program.functions[call.callee].parameters, values(call.operands)))
    objects.put(*passed.emplace_back(&objects.local(context, parameter)), number(0), {argument});
  auto runs =
      ir::newVariable("started#" + std::to_string(result.units.size()), DataType::boolean(), ir::Storage::Shared);
  runs->initial = ir::truth(false)->constant;
  writer.store(ir::use(runs), ir::truth(true));
  writer.flow.hasAccess = true;

  slots.ancestorUnits.push_back(writer.unit);
  llvm::SaveAndRestore outerFlow(writer.flow);
  llvm::SaveAndRestore outerUnit(writer.unit);
  llvm::SaveAndRestore outerContext(context, facts.within(context, node.operands[1]));
  llvm::SaveAndRestore outerThread(thread, Thread{*self, context});
  llvm::SaveAndRestore outerObjects(liveObjects, {});
  writer.beginUnit("thread#" + std::to_string(result.units.size()));
  writer.assume(ir::use(runs));
  std::vector<Value> arguments;
  arguments.reserve(passed.size());
  for (Object *argument : passed)
    arguments.push_back(objects.get(*argument, number(0)).value);
  invoke(call.callee, arguments, Result::Dropped);
  writer.finishUnit();
  slots.ancestorUnits.pop_back();
  return threadIdValue(*self);
}

static bool holdsLock(const Program &program, TypeId type) {
  if (type == None)
    return false;
  const ObjectType &inner = program.types[program.innermost(type)];
  if (inner.isOpaque)
    return !llvm::StringRef(inner.tag).contains("attr");
  return llvm::any_of(inner.members, [&](const ObjectType::Member &member) { return holdsLock(program, member.type); });
}

/// Returns true if a lock or similar object may be copied, overwritten or destroyed.
static bool mayLoseLock(const Program &program) {
  auto handlesLock = [&](const Expr &node) {
    return node.op == Op::Primitive && holdsLock(program, node.type.pointee);
  };
  auto isLocalLock = [&](const Variable &variable) {
    return variable.function != None && holdsLock(program, variable.layout);
  };
  return llvm::any_of(program.exprs, handlesLock) || llvm::any_of(program.variables, isLocalLock);
}

/// Emits a check that a lock is not initialized twice. Abandons the translation if the program may copy, overwrite or destroy a lock, since those errors are not modeled.
void Translator::checkLockLifetime(const Expr &node) {
  if (mayLoseLock(program))
    return writer.abandonTranslation("a lock that is copied or overwritten, or that is not global,");
  std::vector<Value> given = values(node.operands);
  CellContent mark = pointers.load(given[0], ScalarType::integer());
  if (knownValueOf(given[1].expr) == 0)
    return;
  if (options.checkUndefined)
    writer.check(isAtMost(mark.value.expr, number(0)));
  pointers.store(given[0], ScalarType::integer(), {{number(1)}});
}

Value Translator::threadPrimitive(const Expr &node) {
  switch (auto primitive = static_cast<ThreadPrimitive>(node.constant)) {
  case ThreadPrimitive::Begin:
    writer.beginAtomic();
    break;
  case ThreadPrimitive::End:
    writer.endAtomic();
    break;
  case ThreadPrimitive::Await:
    if (knownValueOf(value(node.operands[1]).expr) == static_cast<int64_t>(WaitReason::Thread))
      unrollEnclosingLoops();
    writer.halt(test(node.operands[0]));
    break;
  case ThreadPrimitive::Self:
    // The library's locks store a thread ID as an `int`, whereas the program gets a 64-bit `pthread_t`.
    return program.functions[frame->function].result.value_or(node.type).width == 64 ? threadIdValue(thread.number)
                                                                                     : Value{number(thread.number)};
  case ThreadPrimitive::Number:
    return {value(node.operands[0]).expr};
  case ThreadPrimitive::Find: {
    Value identity = value(node.operands[0]);
    // A plain number is not a valid thread ID.
    return {isThreadId(identity) ? identity.expr : number(0)};
  }
  case ThreadPrimitive::NewNumber:
    return {number(std::ssize(result.units) + 1)};
  case ThreadPrimitive::Start:
    return startThread(node);
  case ThreadPrimitive::Sleep: {
    std::vector<Value> given = values(node.operands);
    if (writer.isReached())
      sleep(given[0], given[1]);
    break;
  }
  case ThreadPrimitive::Wake:
    value(node.operands[0]);
    break;
  case ThreadPrimitive::Rest:
    writer.beginAccess();
    slots.write(sleepSlot(), number(0));
    break;
  case ThreadPrimitive::Sleepers:
    return {asNumber(hasSleepers(value(node.operands[0])))};
  case ThreadPrimitive::IsHeld: {
    CellContent owner = pointers.load(value(node.operands[0]), ScalarType::integer());
    return {asNumber(andOf(owner.isSet, isLess(number(0), owner.value.expr)))};
  }
  case ThreadPrimitive::Halt:
    release(0);
    for (auto [variable, object] : thread.locals)
      if (object->variable->isObject())
        objects.destroy(*object);
    writer.flow.atomicDepth = 0;
    writer.halt(writer.takeFlow());
    break;
  case ThreadPrimitive::AttemptFails:
    return value(node.operands[0]);
  case ThreadPrimitive::Spurious:
  case ThreadPrimitive::ArbitraryUpTo: {
    ExprRef most = primitive == ThreadPrimitive::ArbitraryUpTo ? value(node.operands[0]).expr : number(1);
    ExprRef chosen = writer.receive({None, node.type});
    writer.assume(andOf(isAtMost(number(0), chosen), isAtMost(chosen, most)));
    return {chosen};
  }
  case ThreadPrimitive::Clock:
    writer.abandonTranslation("the reading of a clock");
    break;
  case ThreadPrimitive::BeginQuiet:
  case ThreadPrimitive::EndQuiet:
  case ThreadPrimitive::FindReferrer:
    writer.abandonTranslation("the debug mode of libstdc++");
    break;
  case ThreadPrimitive::Misuse:
    writer.check(ir::truth(!options.checkUndefined));
    break;
  case ThreadPrimitive::Life:
    checkLockLifetime(node);
    break;
  case ThreadPrimitive::Defer:
    return {number(0)};
  case ThreadPrimitive::Forget:
  case ThreadPrimitive::Pause:
  case ThreadPrimitive::Holds:
    break;
  }
  return {};
}

} // namespace tenon::seq::lowering
