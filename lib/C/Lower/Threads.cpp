//===- Threads.cpp - Threads and atomic sections --------------------------===//
//
// Each thread that may start is a unit, which waits for a shared flag. Joins, mutexes and the rest are text of the
// library, whose atomic sections become single steps. Its tables fall apart into a few variables, because the number of
// each thread is a constant.
//
//===----------------------------------------------------------------------===//

#include "Translator.h"

#include "tenon/C/Read/ThreadPrimitives.h"

#include "llvm/Support/SaveAndRestore.h"

namespace tenon::seq::lowering {

void Translator::writeOutLoops() {
  for (const Loop *loop : slots.loops)
    findings.note(findings.writtenOut, loop->statement);
}

/// Any wait may end without a signal, so one that has no timeout allows the same runs whether or not it sleeps.
bool Translator::isNeedlessSleep(const Function &callee) const {
  const Function &caller = program.functions[frame->function];
  if (!caller.isLibrary || caller.name != "__thread_wait" || callee.name != "__thread_sleep")
    return false;
  auto isTimed = frame->arguments.find(caller.parameters.back());
  return isTimed != frame->arguments.end() && knownValueOf(isTimed->second.expr) == 0;
}

Value Translator::callThrough(const Expr &node, llvm::ArrayRef<Value> operands) {
  std::optional<int64_t> address = knownValueOf(operands.front().expr);
  int64_t position = address && cellOf(*address) == 0 ? -1 - objectOf(*address) : -1;
  if (position < 0 || position >= std::ssize(program.pointedFunctions)) {
    writer.decline("the call through a pointer");
    return {};
  }
  FunctionId function = program.pointedFunctions[static_cast<size_t>(position)];
  const Function &callee = program.functions[function];
  if (callee.parameters.size() >= operands.size() || (!callee.result && !node.isDiscarded))
    writer.decline("the call through a pointer of another type");
  std::vector<Value> arguments;
  for (auto [parameter, id, given] :
       llvm::zip(callee.parameters, llvm::drop_begin(node.operands), operands.drop_front())) {
    ScalarType type = program.variables[parameter].type;
    if (!type.isPointer() && !given.targets.empty())
      writer.decline("the call through a pointer of another type");
    arguments.push_back(convert(given, program.expr(id).type, type));
  }
  if (writer.unit != 0 && !std::exchange(thread.isNamed, true))
    result.units[writer.unit].name = callee.name + "#" + std::to_string(writer.unit);
  Value returned = invoke(function, arguments, node.isDiscarded ? Result::Optional : Result::Required);
  return callee.result ? convert(returned, *callee.result, node.type) : Value();
}

/// The place and the right side are evaluated first. Only the read and the write are one step.
Value Translator::assignAtomically(const Expr &node, bool isUsed) {
  auto withoutConversions = [&](ExprId id) -> const Expr & {
    while (program.expr(id).op == Op::Convert)
      id = program.expr(id).operands.front();
    return program.expr(id);
  };
  const Expr &operation = withoutConversions(node.operands.front());
  if (!operation.isCompound)
    return assign(node, isUsed);
  llvm::SmallVector<ExprId> early(llvm::drop_begin(node.operands));
  early.push_back(operation.operands.back());
  std::map<ExprId, Value> known;
  for (ExprId id : early)
    known[id] = writer.keep(value(id));
  for (ExprId way : withoutConversions(operation.operands.front()).operands)
    known[way] = known[early.front()];
  llvm::SaveAndRestore within(evaluated, std::move(known));
  writer.beginAtomic();
  Value assigned = assign(node, isUsed);
  writer.endAtomic();
  return assigned;
}

void Translator::startThread(const Expr &node) {
  constexpr size_t MostUnits = 8;
  writeOutLoops();
  const Expr &call = program.expr(node.operands[1]);
  std::optional<int64_t> self = knownValueOf(value(node.operands[0]).expr);
  if (!self || !slots.loops.empty() || result.units.size() == MostUnits)
    return writer.decline("the large or varying number of threads that start");
  std::vector<Object *> passed;
  for (auto [parameter, argument] : llvm::zip(program.functions[call.callee].parameters, values(call.operands)))
    objects.put(*passed.emplace_back(&objects.local(context, parameter)), number(0), {argument});
  auto runs =
      ir::newVariable("started#" + std::to_string(result.units.size()), DataType::boolean(), ir::Storage::Shared);
  runs->initial = ir::truth(false)->constant;
  writer.store(ir::use(runs), ir::truth(true));
  writer.flow.hasAccess = true;

  slots.ancestors.push_back(writer.unit);
  llvm::SaveAndRestore outerFlow(writer.flow);
  llvm::SaveAndRestore outerUnit(writer.unit);
  llvm::SaveAndRestore outerContext(context, findings.within(context, node.operands[1]));
  llvm::SaveAndRestore outerThread(thread, Thread{*self, context});
  llvm::SaveAndRestore outerObjects(living, {});
  writer.beginUnit("thread#" + std::to_string(result.units.size()));
  writer.assume(ir::use(runs));
  std::vector<Value> arguments;
  arguments.reserve(passed.size());
  for (Object *argument : passed)
    arguments.push_back(objects.get(*argument, number(0)).value);
  invoke(call.callee, arguments, Result::Dropped);
  writer.finishUnit();
  slots.ancestors.pop_back();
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
    if (knownValueOf(value(node.operands[1]).expr) == static_cast<int64_t>(Obstacle::Thread))
      writeOutLoops();
    writer.halt(test(node.operands[0]));
    break;
  case ThreadPrimitive::Self:
    return {number(thread.number)};
  case ThreadPrimitive::Start:
    startThread(node);
    break;
  case ThreadPrimitive::Halt:
    release(0);
    for (auto [variable, object] : thread.locals)
      if (object->variable->isObject())
        objects.destroy(*object);
    writer.flow.atomicDepth = 0;
    writer.halt(writer.takeFlow());
    break;
  case ThreadPrimitive::Spurious:
  case ThreadPrimitive::Upto: {
    ExprRef most = primitive == ThreadPrimitive::Upto ? value(node.operands[0]).expr : number(1);
    ExprRef chosen = writer.receive({None, node.type});
    writer.assume(andOf(isAtMost(number(0), chosen), isAtMost(chosen, most)));
    return {chosen};
  }
  case ThreadPrimitive::Clock:
    writer.decline("the reading of a clock");
    break;
  case ThreadPrimitive::Misuse:
    writer.check(ir::truth(!options.checkUndefined));
    break;
  case ThreadPrimitive::Admit:
  case ThreadPrimitive::Holds:
  case ThreadPrimitive::Joined:
    break;
  }
  return {};
}

} // namespace tenon::seq::lowering
