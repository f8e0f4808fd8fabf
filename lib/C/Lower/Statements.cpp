//===- Statements.cpp - The statements of C as steps ----------------------===//

#include "Translator.h"

#include "tenon/Support/Tuning.h"

#include "llvm/Support/SaveAndRestore.h"

namespace tenon::seq::lowering {

void Translator::destroyLocalsAbove(size_t remaining) {
  for (Object *object : llvm::drop_begin(liveObjects, remaining))
    objects.destroy(*object);
}

void Translator::jumpToTarget(JumpTarget &exit) {
  destroyLocalsAbove(exit.liveObjectCount);
  exit.flow.join(writer.takeFlow());
}

void Translator::declare(const Stmt &statement) {
  const Variable &variable = program.variables[statement.variable];
  Object &object = objects.localObject(context, statement.variable);
  frame->locals[statement.variable] = &object;
  ExprRef count = statement.expr == None ? number(variable.sizeInCells()) : translateExpr(statement.expr).expr;
  int64_t most = statement.expr == None ? MaxObjectCells : program.maxCellsOnStack(variable);
  ExprRef isValid = writer.checkOrKeepCondition(isBetween(count, 1, most), options.checkUndefined);
  objects.create(object, conditionalOf(isValid, count, number(0)));
  if (variable.isObject())
    liveObjects.push_back(&object);
  if (options.checkUndefined)
    return;
  if (statement.input != None)
    objects.makeArbitrary(object, statement.input);
  else if (!variable.isObject())
    objects.writeScalar(object, number(0), {});
}

void Translator::executeBlock(StmtId id) {
  llvm::ArrayRef<StmtId> items = program.stmt(id).items;
  std::vector<StmtId> labels;
  llvm::copy_if(items, std::back_inserter(labels),
                [&](StmtId item) { return item != None && program.stmt(item).kind == StmtKind::Label; });
  size_t outer = liveObjects.size();
  for (StmtId item : items) {
    for (StmtId label : labels)
      frame->pendingGotoTargets[label].liveObjectCount = liveObjects.size();
    if (llvm::is_contained(labels, item)) {
      writer.flow.join(std::move(frame->pendingGotoTargets[item].flow));
      frame->pendingGotoTargets.erase(item);
      llvm::erase(labels, item);
    }
    execute(item);
  }
  // Skip releasing the entry function's locals, since nothing runs afterward.
  if (frame->caller || id != program.functions[program.entry].body)
    destroyLocalsAbove(outer);
  liveObjects.resize(outer);
}

void Translator::executeIf(const Stmt &statement) {
  PathSet other = branchOnCondition(statement.expr);
  execute(statement.first);
  std::swap(writer.flow, other);
  execute(statement.second);
  std::swap(writer.flow, other);
  writer.flow.join(std::move(other));
}

void Translator::emitLoop(Loop &loop, llvm::function_ref<void()> iteration) {
  uint32_t head = 0;
  if (loop.mayIterateAgain) {
    head = writer.endStepsInNewState(writer.currentSourceRange);
    for (const Slot *slot : loop.modifiedSlots)
      writer.flow.constants[slot] = nullptr;
  }
  unsigned atomicDepth = writer.flow.atomicDepth;
  slots.enclosingLoops.push_back(&loop);
  iteration();
  slots.enclosingLoops.pop_back();
  if (writer.isCurrentPointReachable())
    facts.recordFact(loop.mayIterateAgain);
  writer.flow.hasMixedAtomicDepths |= writer.flow.atomicDepth != atomicDepth;
  writer.jumpTo(head);
}

void Translator::executeIteration(const Stmt &loop, JumpTarget &broken) {
  JumpTarget continued{liveObjects.size()};
  llvm::SaveAndRestore outerBreak(frame->breakTarget, &broken), outerContinue(frame->continueTarget, &continued);
  if (loop.expr != None && !loop.isDoWhile)
    broken.flow.join(branchOnCondition(loop.expr));
  execute(loop.first);
  writer.flow.join(std::move(continued.flow));
  execute(loop.second);
  if (loop.expr != None && loop.isDoWhile)
    broken.flow.join(branchOnCondition(loop.expr));
}

void Translator::executeLoop(StmtId id) {
  JumpTarget broken{liveObjects.size()};
  bool isAtomic = writer.flow.atomicDepth != 0;
  if (isAtomic || facts.loopsToUnroll.contains(id)) {
    // Unroll one iteration more than the limit, to evaluate the condition that ends the loop.
    for (uint32_t iteration = 1; iteration <= tuning::MaxUnrolledCIterations + 1 && writer.isCurrentPointReachable();
         ++iteration) {
      llvm::SaveAndRestore within(context, facts.nestedContext(context, id, iteration));
      executeIteration(program.stmt(id), broken);
    }
    writer.abandonTranslation(isAtomic ? "the varying loop in the atomic operation"
                                       : "the many objects or threads that outlast their round of the loop");
  } else {
    Loop &loop = facts.loops.try_emplace({context, id}, Loop{id}).first->second;
    emitLoop(loop, [&] { executeIteration(program.stmt(id), broken); });
  }
  writer.flow = std::move(broken.flow);
}

void Translator::execute(StmtId id) {
  if (id == None || !countNodeIfReachable())
    return;
  const Stmt &statement = program.stmt(id);
  llvm::SaveAndRestore here(writer.currentSourceRange,
                            statement.range.isValid() ? statement.range : writer.currentSourceRange);
  switch (statement.kind) {
  case StmtKind::Evaluate:
    translateExpr(statement.expr, /*isUsed=*/false);
    return;
  case StmtKind::If:
    return executeIf(statement);
  case StmtKind::Loop:
    return executeLoop(id);
  case StmtKind::Block:
    return executeBlock(id);
  case StmtKind::Break:
    return jumpToTarget(*frame->breakTarget);
  case StmtKind::Continue:
    return jumpToTarget(*frame->continueTarget);
  case StmtKind::Return:
    return executeReturn(statement.expr);
  case StmtKind::Goto:
    if (!frame->pendingGotoTargets.contains(statement.label))
      return writer.abandonTranslation("the `goto` that leads back or into a block");
    return jumpToTarget(frame->pendingGotoTargets[statement.label]);
  case StmtKind::Label:
    return;
  case StmtKind::Assume:
    return writer.haltThread(branchOnCondition(statement.expr));
  case StmtKind::Assert:
    return writer.check(translateCondition(statement.expr));
  case StmtKind::Arbitrary:
    return objects.makeArbitrary(objectFor(statement.variable), statement.input);
  case StmtKind::ArbitraryString:
    return fillWithString(statement);
  case StmtKind::Declare:
    return declare(statement);
  case StmtKind::Exit:
    return writer.haltThread(writer.takeFlow());
  case StmtKind::Unsupported:
    return writer.check(ir::boolLiteral(false));
  }
}

} // namespace tenon::seq::lowering
