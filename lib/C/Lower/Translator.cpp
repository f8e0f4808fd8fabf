//===- Translator.cpp - Programs and calls --------------------------------===//

#include "Translator.h"

#include "tenon/Support/Tuning.h"

#include "llvm/Support/SaveAndRestore.h"

namespace tenon::seq {

static constexpr llvm::StringLiteral ProgramTooLargePhrase =
    "a program that is so large when its calls are written out";

Translation translate(const Program &program, const TranslationOptions &options, const Budget &budget) {
  auto declined = [](TranslationObstacle obstacle) { return Translation{{}, {}, false, std::move(obstacle)}; };
  if (program.firstFloatingPointUse.isValid())
    return declined({"the floating point numbers", program.firstFloatingPointUse});
  lowering::FixpointFacts facts;
  for (uint64_t nodes = 0; nodes < tuning::MaxCTranslationNodesInTotal && budget.exceeded() == Budget::Limit::None;) {
    size_t unrolled = facts.loopsToUnroll.size();
    lowering::Translator translator(program, options, facts);
    Translation result = translator.run();
    nodes += translator.translatedNodeCount();
    if (!std::exchange(facts.hasChanged, false))
      return result.obstacle ? declined(*result.obstacle) : result;
    // Unrolling a loop changes the calling contexts that identify its objects. So keep only the set of unrolled loops,
    // and discard all other facts.
    if (facts.loopsToUnroll.size() != unrolled)
      facts.loopsToUnroll = std::exchange(facts, {}).loopsToUnroll;
  }
  return declined({ProgramTooLargePhrase.str(), {}});
}

namespace lowering {

Translator::Translator(const Program &program, const TranslationOptions &options, FixpointFacts &facts)
    : program(program), options(options), facts(facts), isVariableAssigned(program.variables.size()) {
  for (const Expr &node : program.exprs)
    if (node.op == Op::Assign)
      isVariableAssigned[node.variable] = true;
  for (auto [id, variable] : llvm::enumerate(program.variables))
    if (variable.isIndexedByThread)
      threadIdTaintObject = static_cast<int64_t>(id) + 1;
}

Translation Translator::run() {
  Frame outermost{program.entry};
  llvm::SaveAndRestore within(frame, &outermost);
  writer.beginUnit(program.functions[program.entry].name);
  execute(program.startupStatement);
  execute(program.functions[program.entry].body);
  writer.finishUnit();
  return std::move(result);
}

bool Translator::countNodeIfReachable() {
  if (writer.isCurrentPointReachable() && ++nodeCount > tuning::MaxCTranslationNodesPerPass)
    result.obstacle = {ProgramTooLargePhrase.str(), {}};
  return writer.isCurrentPointReachable();
}

/// Returns the object of a variable. The entry function's parameters count as globals.
Object &Translator::objectFor(VarId variable) {
  if (program.variables[variable].isThreadLocal)
    return *(thread.threadLocalObjects[variable] = &objects.localObject(thread.context, variable));
  auto local = frame->locals.find(variable);
  return local != frame->locals.end() ? *local->second : objects.objectWithNumber(int64_t(variable) + 1);
}

Value Translator::inlineCall(FunctionId function, llvm::ArrayRef<Value> arguments, ResultUse wanted) {
  unsigned depth = 0;
  for (const Frame *open = frame; open; open = open->caller)
    depth += open->function == function;
  if (depth > tuning::MaxInlinedCRecursionDepth)
    writer.abandonTranslation("the recursion");
  const Function &callee = program.functions[function];
  Frame own{function, frame, callee.resultType ? wanted : ResultUse::Dropped};
  own.returnTarget.liveObjectCount = liveObjects.size();
  llvm::SaveAndRestore within(frame, &own);
  for (auto [parameter, argument] : llvm::zip(callee.parameters, arguments)) {
    // Substitute a constant or Boolean argument directly if the parameter is never assigned, since a variable would
    // hide that property. Any other parameter becomes a variable, which invariants can mention.
    if (!isVariableAssigned[parameter] && (argument.expr->constant || argument.expr->op == ir::Op::ToInt)) {
      own.arguments[parameter] = writer.snapshot(argument);
      continue;
    }
    own.locals[parameter] = &objects.localObject(context, parameter);
    objects.writeScalar(objectFor(parameter), number(0), {argument});
  }
  if (callee.resultType)
    own.locals[callee.resultVariable] = &objects.localObject(context, callee.resultVariable);
  if (callee.isAtomic)
    writer.beginAtomic();
  execute(callee.body);
  executeReturn(None);
  writer.flow = std::move(own.returnTarget.flow);
  if (callee.isAtomic)
    writer.endAtomic();
  return own.resultUse != ResultUse::Dropped ? objects.readScalar(objectFor(callee.resultVariable), number(0)).value
                                             : Value();
}

/// Returns an arbitrary value, for a caller that uses a result which the function did not return.
Value Translator::arbitraryResult(ScalarType type) {
  ExprRef any = writer.receiveInput({None, type});
  integers.assumeInTypeRange(any, type);
  return {any};
}

void Translator::executeReturn(ExprId returned) {
  Value given = returned == None ? Value() : translateExpr(returned, frame->resultUse != ResultUse::Dropped);
  if (!frame->caller) {
    // Release the locals of `main`, to detect other threads that still use them.
    if (program.startsThreads)
      destroyLocalsAbove(0);
    return writer.haltThread(writer.takeFlow());
  }
  if (returned == None && frame->resultUse == ResultUse::Optional && writer.isCurrentPointReachable())
    given = arbitraryResult(*program.functions[frame->function].resultType);
  if (frame->resultUse != ResultUse::Dropped) {
    writer.check(
        ir::boolLiteral(returned != None || frame->resultUse == ResultUse::Optional || !options.checkUndefined));
    objects.writeScalar(objectFor(program.functions[frame->function].resultVariable), number(0), {given});
  }
  jumpToTarget(frame->returnTarget);
}

} // namespace lowering
} // namespace tenon::seq
