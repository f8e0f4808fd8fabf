//===- Effects.cpp - What code may do -------------------------------------===//

#include "Attributes.h"

#include "tenon/IR/Code/Walk.h"

using namespace llvm;

namespace tenon::ir {

Effects effectsOf(const Expr &e) {
  Effects all;
  for (const ExprRef &part : expressionsOf(e))
    all.add(part->effects);
  if (e.op == Op::Variable && e.variable->storage == Storage::Shared)
    all.add({Effects::ReadsShared, 1});
  if (e.op == Op::Variable && e.variable->storage == Storage::Own)
    all.add({Effects::ReadsOwnVariable});
  if (isBinder(e.op)) // A binder's body runs repeatedly, so count its shared reads and calls a second time.
    all.add({Effects::HasBinders, e.operand(1).effects.accessCount});
  if (e.op == Op::RecordAccess)
    all.add({Effects::ReadsShared});
  if (e.op == Op::Invoke)
    all.add({Effects::HasSideEffects | Effects::HasCalls, 1});
  if (e.op == Op::Do)
    all.kinds |= Effects::HasCalls | e.body->effects.kinds;
  if (e.function) {
    all.kinds |= Effects::HasCalls | e.function->effects.kinds;
    if (e.function->form() >= Function::Form::SharedReadsAreSteps)
      all.accessCount = 2;
  }
  return all;
}

static unsigned effectsOfDeclaring(DataType type) {
  return type.isScalar() && !type.is(DataType::Kind::Range) && !type.isParametric() ? 0 : Effects::ChecksRanges;
}

static unsigned effectsOfAssigning(const Stmt &s) {
  const Variable *changed = rootVariableOf(*s.target);
  if (changed && changed->storage == Storage::Own)
    return Effects::HasSideEffects | Effects::WritesOwnVariable |
           (s.kind == Stmt::Kind::Assign ? 0 : Effects::ReadsOwnVariable);
  return changed && changed->storage == Storage::Shared ? Effects::HasSideEffects : 0;
}

static unsigned directEffectsOf(const Stmt &s) {
  using Kind = Stmt::Kind;
  constexpr unsigned Varies = Effects::HasSteps | Effects::MayDifferWhenRepeated;
  switch (s.kind) {
  case Kind::Declare:
    return effectsOfDeclaring(s.target->variable->type) | (s.operands.empty() ? Varies : 0);
  case Kind::Assign:
  case Kind::Store:
  case Kind::Update:
  case Kind::Reset:
  case Kind::Insert:
  case Kind::Remove:
    return effectsOfAssigning(s);
  case Kind::Receive:
  case Kind::Dequeue:
    return Effects::HasSideEffects | Effects::MayDifferWhenRepeated;
  case Kind::Action:
  case Kind::Send:
  case Kind::Invoke:
  case Kind::Reply:
  case Kind::Enqueue:
  case Kind::Clear:
  case Kind::Lock:
  case Kind::Unlock:
  case Kind::Idle:
  case Kind::Unfair:
  case Kind::WeakFairness:
  case Kind::StrongFairness:
  case Kind::Accept:
  case Kind::Synchronized:
    return Effects::HasSideEffects;
  case Kind::Assume:
  case Kind::Await:
  case Kind::RetryLoop:
  case Kind::Select:
  case Kind::Choose:
  case Kind::Pick:
    return Varies | Effects::MayWaitOrChoose;
  case Kind::Spawn:
  case Kind::Join:
    return Varies | Effects::MayWaitOrChoose | Effects::HasSideEffects;
  case Kind::While:
  case Kind::DoWhile:
    return Varies | Effects::HasLoops;
  case Kind::Atomic:
  case Kind::Retest:
    return Varies;
  case Kind::Evaluate:
  case Kind::Assert:
  case Kind::Fail:
  case Kind::Switch:
  case Kind::Break:
  case Kind::Continue:
    return Effects::HasSteps;
  case Kind::Block:
  case Kind::BranchCondition:
  case Kind::If:
  case Kind::Return:
  case Kind::Test:
  case Kind::AndTest:
  case Kind::OrTest:
  case Kind::NotTest:
  case Kind::RememberRead:
  case Kind::ConfinedSelect:
  case Kind::Case:
  case Kind::Breakable:
  case Kind::UnrolledChoice:
  case Kind::Prelude:
  case Kind::AccessMarker:
  case Kind::ReadMarker:
  case Kind::Unreached:
  case Kind::Call:
  case Kind::PassArguments:
  case Kind::FunctionBody:
  case Kind::LockedBlock:
    return 0;
  }
  llvm_unreachable("all kinds of statement are covered");
}

Effects effectsOf(const Stmt &s) {
  Effects all{static_cast<uint16_t>(directEffectsOf(s))};
  for (const ExprRef &value : evaluatedExpressionsOf(s))
    all.add(value->effects);
  for (const StmtRef &child : s.children)
    all.kinds |= child->effects.kinds;
  return all;
}

Effects effectsOf(const Function &function) {
  Effects all{function.body->effects.kinds};
  all.kinds |= function.resultType ? effectsOfDeclaring(*function.resultType) : unsigned(Effects::HasSteps);
  for (const VariableRef &parameter : function.parameters)
    if (parameter->storage != Storage::SubstitutedParameter)
      all.kinds |= effectsOfDeclaring(parameter->type);
  return all;
}

} // namespace tenon::ir
