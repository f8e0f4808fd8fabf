//===- Statements.cpp - The statements of C as steps ----------------------===//

#include "Translator.h"

#include "llvm/Support/SaveAndRestore.h"

namespace tenon::seq::lowering {

void Translator::release(size_t remaining) {
  for (Object *object : llvm::drop_begin(liveObjects, remaining))
    objects.destroy(*object);
}

void Translator::jumpToExit(Exit &exit) {
  release(exit.liveObjects);
  exit.flow.join(writer.takeFlow());
}

void Translator::declare(const Stmt &statement) {
  const Variable &variable = program.variables[statement.variable];
  Object &object = objects.local(context, statement.variable);
  frame->locals[statement.variable] = &object;
  ExprRef count = statement.expr == None ? number(variable.cells()) : value(statement.expr).expr;
  int64_t most = statement.expr == None ? MostCells : program.mostCellsOf(variable);
  ExprRef isValid = writer.checkOrReturn(isBetween(count, 1, most), options.checkUndefined);
  objects.create(object, conditionalOf(isValid, count, number(0)));
  if (variable.isObject())
    liveObjects.push_back(&object);
  if (options.checkUndefined)
    return;
  if (statement.input != None)
    objects.makeArbitrary(object, statement.input);
  else if (!variable.isObject())
    objects.put(object, number(0), {});
}

void Translator::executeBlock(StmtId id) {
  llvm::ArrayRef<StmtId> items = program.stmt(id).items;
  std::vector<StmtId> labels;
  llvm::copy_if(items, std::back_inserter(labels),
                [&](StmtId item) { return item != None && program.stmt(item).kind == StmtKind::Label; });
  size_t outer = liveObjects.size();
  for (StmtId item : items) {
    for (StmtId label : labels)
      frame->labels[label].liveObjects = liveObjects.size();
    if (llvm::is_contained(labels, item)) {
      writer.flow.join(std::move(frame->labels[item].flow));
      frame->labels.erase(item);
      llvm::erase(labels, item);
    }
    execute(item);
  }
  // Skip releasing the entry function's locals, since nothing runs afterward.
  if (frame->caller || id != program.functions[program.entry].body)
    release(outer);
  liveObjects.resize(outer);
}

void Translator::executeIf(const Stmt &statement) {
  Flow other = test(statement.expr);
  execute(statement.first);
  std::swap(writer.flow, other);
  execute(statement.second);
  std::swap(writer.flow, other);
  writer.flow.join(std::move(other));
}

void Translator::repeat(Loop &loop, llvm::function_ref<void()> round) {
  uint32_t head = 0;
  if (loop.repeats) {
    head = writer.endSteps(writer.place);
    for (const Slot *slot : loop.changed)
      writer.flow.constants[slot] = nullptr;
  }
  unsigned atomicDepth = writer.flow.atomicDepth;
  slots.loops.push_back(&loop);
  round();
  slots.loops.pop_back();
  if (writer.isReached())
    facts.note(loop.repeats);
  writer.flow.hasMixedDepths |= writer.flow.atomicDepth != atomicDepth;
  writer.jumpTo(head);
}

void Translator::executeIteration(const Stmt &loop, Exit &broken) {
  Exit continued{liveObjects.size()};
  llvm::SaveAndRestore outerBreak(frame->broken, &broken), outerContinue(frame->continued, &continued);
  if (loop.expr != None && !loop.isDoWhile)
    broken.flow.join(test(loop.expr));
  execute(loop.first);
  writer.flow.join(std::move(continued.flow));
  execute(loop.second);
  if (loop.expr != None && loop.isDoWhile)
    broken.flow.join(test(loop.expr));
}

void Translator::executeLoop(StmtId id) {
  constexpr uint32_t MostCopies = 32;
  Exit broken{liveObjects.size()};
  bool isAtomic = writer.flow.atomicDepth != 0;
  if (isAtomic || facts.unrolled.contains(id)) {
    // Unroll one iteration more than the limit, to evaluate the condition that ends the loop.
    for (uint32_t round = 1; round <= MostCopies + 1 && writer.isReached(); ++round) {
      llvm::SaveAndRestore within(context, facts.within(context, id, round));
      executeIteration(program.stmt(id), broken);
    }
    writer.abandonTranslation(isAtomic ? "the varying loop in the atomic operation"
                                       : "the many objects or threads that outlast their round of the loop");
  } else {
    Loop &loop = facts.loops.try_emplace({context, id}, Loop{id}).first->second;
    repeat(loop, [&] { executeIteration(program.stmt(id), broken); });
  }
  writer.flow = std::move(broken.flow);
}

void Translator::execute(StmtId id) {
  if (id == None || !visit())
    return;
  const Stmt &statement = program.stmt(id);
  llvm::SaveAndRestore here(writer.place, statement.range.isValid() ? statement.range : writer.place);
  switch (statement.kind) {
  case StmtKind::Evaluate:
    value(statement.expr, /*isUsed=*/false);
    return;
  case StmtKind::If:
    return executeIf(statement);
  case StmtKind::Loop:
    return executeLoop(id);
  case StmtKind::Block:
    return executeBlock(id);
  case StmtKind::Break:
    return jumpToExit(*frame->broken);
  case StmtKind::Continue:
    return jumpToExit(*frame->continued);
  case StmtKind::Return:
    return executeReturn(statement.expr);
  case StmtKind::Goto:
    if (!frame->labels.contains(statement.label))
      return writer.abandonTranslation("the `goto` that leads back or into a block");
    return jumpToExit(frame->labels[statement.label]);
  case StmtKind::Label:
    return;
  case StmtKind::Assume:
    return writer.halt(test(statement.expr));
  case StmtKind::Assert:
    return writer.check(condition(statement.expr));
  case StmtKind::Arbitrary:
    return objects.makeArbitrary(objectFor(statement.variable), statement.input);
  case StmtKind::ArbitraryString:
    return fillWithString(statement);
  case StmtKind::Declare:
    return declare(statement);
  case StmtKind::Exit:
    return writer.halt(writer.takeFlow());
  case StmtKind::Unsupported:
    return writer.check(ir::truth(false));
  }
}

} // namespace tenon::seq::lowering
