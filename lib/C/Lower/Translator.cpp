//===- Translator.cpp - Programs and calls --------------------------------===//

#include "Translator.h"

#include "llvm/Support/SaveAndRestore.h"

namespace tenon::seq {

static constexpr llvm::StringLiteral TooLarge = "a program that is so large when its calls are written out";

Translation translate(const Program &program, const TranslationOptions &options, const Budget &budget) {
  constexpr uint64_t MostNodesInAll = 500'000;
  auto declined = [](Untranslatable obstacle) { return Translation{{}, {}, false, std::move(obstacle)}; };
  if (program.floating.isValid())
    return declined({"the floating point numbers", program.floating});
  lowering::FixpointFacts facts;
  for (uint64_t nodes = 0; nodes < MostNodesInAll && budget.exceeded() == Budget::Limit::None;) {
    size_t unrolled = facts.unrolled.size();
    lowering::Translator translator(program, options, facts);
    Translation result = translator.run();
    nodes += translator.size();
    if (!std::exchange(facts.hasChanged, false))
      return result.obstacle ? declined(*result.obstacle) : result;
    // Unrolling a loop changes the calling contexts that identify its objects. So keep only the set of unrolled loops, and discard all other facts.
    if (facts.unrolled.size() != unrolled)
      facts.unrolled = std::exchange(facts, {}).unrolled;
  }
  return declined({TooLarge.str(), {}});
}

namespace lowering {

Translator::Translator(const Program &program, const TranslationOptions &options, FixpointFacts &facts)
    : program(program), options(options), facts(facts), isAssigned(program.variables.size()) {
  for (const Expr &node : program.exprs)
    if (node.op == Op::Assign)
      isAssigned[node.variable] = true;
  for (auto [id, variable] : llvm::enumerate(program.variables))
    if (variable.isIndexedByThread)
      threadIdTarget = static_cast<int64_t>(id) + 1;
}

Translation Translator::run() {
  Frame outermost{program.entry};
  llvm::SaveAndRestore within(frame, &outermost);
  writer.beginUnit(program.functions[program.entry].name);
  execute(program.start);
  execute(program.functions[program.entry].body);
  writer.finishUnit();
  return std::move(result);
}

bool Translator::visit() {
  constexpr uint64_t MostNodes = 30'000;
  if (writer.isReached() && ++nodes > MostNodes)
    result.obstacle = {TooLarge.str(), {}};
  return writer.isReached();
}

/// Returns the object of a variable. The entry function's parameters count as globals.
Object &Translator::objectFor(VarId variable) {
  if (program.variables[variable].isThreadLocal)
    return *(thread.locals[variable] = &objects.local(thread.context, variable));
  auto local = frame->locals.find(variable);
  return local != frame->locals.end() ? *local->second : objects.objectWithNumber(int64_t(variable) + 1);
}

Value Translator::invoke(FunctionId function, llvm::ArrayRef<Value> arguments, Result wanted) {
  constexpr unsigned DeepestRecursion = 16;
  unsigned depth = 0;
  for (const Frame *open = frame; open; open = open->caller)
    depth += open->function == function;
  if (depth > DeepestRecursion)
    writer.abandonTranslation("the recursion");
  const Function &callee = program.functions[function];
  Frame own{function, frame, callee.result ? wanted : Result::Dropped};
  own.returned.liveObjects = liveObjects.size();
  llvm::SaveAndRestore within(frame, &own);
  for (auto [parameter, argument] : llvm::zip(callee.parameters, arguments)) {
    // Substitute a constant or Boolean argument directly if the parameter is never assigned, since a variable would hide that property. Any other parameter becomes a variable, which invariants can mention.
    if (!isAssigned[parameter] && (argument.expr->constant || argument.expr->op == ir::Op::ToInt)) {
      own.arguments[parameter] = writer.snapshot(argument);
      continue;
    }
    own.locals[parameter] = &objects.local(context, parameter);
    objects.put(objectFor(parameter), number(0), {argument});
  }
  if (callee.result)
    own.locals[callee.resultVariable] = &objects.local(context, callee.resultVariable);
  if (callee.isAtomic)
    writer.beginAtomic();
  execute(callee.body);
  executeReturn(None);
  writer.flow = std::move(own.returned.flow);
  if (callee.isAtomic)
    writer.endAtomic();
  return own.result != Result::Dropped ? objects.get(objectFor(callee.resultVariable), number(0)).value : Value();
}

/// Returns an arbitrary value, for a caller that uses a result which the function did not return.
Value Translator::arbitraryResult(ScalarType type) {
  ExprRef any = writer.receive({None, type});
  integers.assumeWithin(any, type);
  return {any};
}

void Translator::executeReturn(ExprId returned) {
  Value given = returned == None ? Value() : value(returned, frame->result != Result::Dropped);
  if (!frame->caller) {
    // Release the locals of `main`, to detect other threads that still use them.
    if (program.startsThreads)
      release(0);
    return writer.halt(writer.takeFlow());
  }
  if (returned == None && frame->result == Result::Optional && writer.isReached())
    given = arbitraryResult(*program.functions[frame->function].result);
  if (frame->result != Result::Dropped) {
    writer.check(ir::truth(returned != None || frame->result == Result::Optional || !options.checkUndefined));
    objects.put(objectFor(program.functions[frame->function].resultVariable), number(0), {given});
  }
  jumpToExit(frame->returned);
}

} // namespace lowering
} // namespace tenon::seq
