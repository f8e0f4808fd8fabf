//===- ComponentAssumptions.cpp - An `assume` that takes several steps ----===//
//
// A value that an earlier step has read must not keep an `assume` waiting (docs/semantics.md, assume). But one that
// cannot pass must come to rest, or it would hide a deadlock. A condition that only reads is tested again as a whole.
// Any other notes what it reads, and starts over when some of that has changed.
//
//===----------------------------------------------------------------------===//

#include "ComponentElaborator.h"

using namespace llvm;

namespace tenon {

/// The whole condition as one step.
StatementRef ComponentElaborator::retest(const ast::ClaimStatement &statement, const Twine &what) {
  DataAction action =
      atomically(statement.range, [&] { return Flow{assumption(*statement.condition, what)}; }).statement->action;
  action.cutsLoops = true;
  return makeAction(std::move(action));
}

/// Whether the step that finds a condition false can owe that to what an earlier step has read.
bool ComponentElaborator::needsOldValues(const ast::Expr &condition) {
  if (const auto *paren = dyn_cast<ast::ParenExpr>(&condition))
    return needsOldValues(*paren->inner);
  if (const auto *both = dyn_cast<ast::BinaryExpr>(&condition); both && both->op == ast::BinaryOperator::And)
    return needsOldValues(*both->lhs) || needsOldValues(*both->rhs);
  return effectsOf(condition).accesses > 1;
}

StatementRef ComponentElaborator::assumeInRounds(const ast::ClaimStatement &statement, const Twine &what) {
  SMRange range = statement.range;
  Effects effects = effectsOf(*statement.condition);
  bool mayVary = effects.mayVary || (effects.readsOwn && (effects.writesOwn || isProvider()));
  SaveAndRestore notes(noting, mayVary ? nullptr : &statement);
  SaveAndRestore own(readings, {});
  StatementRef tested = test(*statement.condition, what);
  if (!tested)
    return nullptr;
  if (mayVary)
    diagnostics
        .remark(Warning::StuckThread, range,
                "if this `assume` finds its condition false after its first step, it repeats its calls at once, so its "
                "waiting is no deadlock")
        .note("`check stuckfree` finds a thread that spins for ever; to call only once, keep the result in a variable");
  std::shared_ptr<Statement> forget = makeStatement(Statement::Kind::Prelude, range),
                             pause = makeStatement(mayVary ? Statement::Kind::Block : Statement::Kind::Select, range);
  for (const Reading &reading : readings) {
    forget->children.push_back(reading.forget);
    pause->children.push_back(reading.repeat);
  }
  if (!mayVary && readings.empty())
    pause->children.push_back(makeAssume(DataTyper::constantBool(false, range)));
  std::shared_ptr<Statement> result = makeStatement(Statement::Kind::Assume, range, {forget, pause});
  setTest(*result, tested);
  return result;
}

/// A new variable that lasts for one round.
DataTarget ComponentElaborator::memory(const DataType &type, std::vector<StatementRef> &resets) {
  DataTarget place = newScratch(type, noting->range);
  memories.push_back(place.variable);
  resets.push_back(makeAssign(place, leastOf(type), noting->range));
  return place;
}

StatementRef ComponentElaborator::notedRead(const DataTarget &place) {
  SMRange range = noting->range;
  std::vector<StatementRef> resets;
  DataTarget isDone = memory(truthValue(true)->type, resets), old = memory(place.type, resets), same = place;
  std::vector<StatementRef> notes{makeAssign(isDone, truthValue(true), prelude->range),
                                  makeAssign(old, valueAt(place), prelude->range)};
  if (place.index && !place.index->isConstant()) {
    DataType positions;
    positions.kind = DataType::Kind::Range;
    positions.high = DynamicAPInt(int64_t(component.variable(place.variable).type.size) - 1);
    DataTarget index = memory(positions, resets);
    notes.push_back(makeAssign(index, place.index, prelude->range));
    same.index = valueAt(index);
  }
  DataExprRef differs = typer.binary(ast::BinaryOperator::NotEqual, range, valueAt(same), valueAt(old));
  readings.push_back({makeStatement(Statement::Kind::Block, range, resets),
                      makeAction(makeAtomic(range, {makeAssume(valueAt(isDone)), makeAssume(differs)}))});
  return makeAction(makeAtomic(prelude->range, notes));
}

StatementRef ComponentElaborator::notedCall(DataAction call, const MessageType &message) {
  SMRange range = call.range;
  std::vector<StatementRef> resets;
  DataTarget isDone = memory(truthValue(true)->type, resets), old = memory(*message.result, resets);
  DataTarget returned = addTemporary("result", *message.result, range);
  receive(returned);
  DataTarget result = std::exchange(call.target, withParts(returned));
  std::vector<StatementRef> parts{makeAction(call), makeAssign(isDone, truthValue(true), range),
                                  makeAssign(old, valueAt(returned), range)};
  std::vector<DataExprRef> arguments = call.value->operands;
  for (auto [argument, type] : zip(arguments, message.scalars))
    if (!argument->isConstant()) {
      DataTarget kept = memory(type, resets);
      parts.push_back(makeAssign(kept, std::exchange(argument, valueAt(kept)), range));
    }
  parts.push_back(makeAssign(result, typer.convert(valueAt(returned), result.type, nameOfPlace(result)), range));
  call.value = DataTyper::make(DataOp::Aggregate, {}, call.value->range, std::move(arguments));
  DataExprRef differs = typer.binary(ast::BinaryOperator::NotEqual, range, valueAt(returned), valueAt(old));
  readings.push_back(
      {makeStatement(Statement::Kind::Block, range, resets),
       makeAction(makeAtomic(noting->range, {makeAssume(valueAt(isDone)), makeAction(call), makeAssume(differs)}))});
  return makeStatement(Statement::Kind::Block, range, parts);
}

} // namespace tenon
