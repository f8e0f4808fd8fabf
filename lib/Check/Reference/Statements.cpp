//===- Statements.cpp - Statements of components --------------------------===//
//
// The rules that this file implements are in docs/semantics.md and docs/components.md. Further rules:
// - `x = y = e;` stores into y, and then the same value into x, which makes two writes.
// - Within code, `const` declares a variable that cannot be assigned.
// - A step that has failed goes to ERROR even if a later `assume` in it is false.
// - A step that fails does not reach the target of a goal, while `a -> ERROR` does reach the target `a`.
// - `idle { f(); }` covers only the first statement of f.
//
//===----------------------------------------------------------------------===//

#include "Machine.h"

#include "tenon/Front/Syntax/Polling.h"
#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon::reference {

/// Runs the top-level statements of a component, which reaches END after the last one.
void Machine::run(Frame &frame, const ast::ComponentDefinition &component) {
  if (frame.count < component.items.size())
    isInLeadingDeclarations &= isa<ast::DeclareStatement, ast::FunctionStatement>(component.items[frame.count]);
  runSequence(frame, component.items);
}

void Machine::run(Frame &frame, const ast::Statement &statement) {
  using Kind = ast::Statement::Kind;
  switch (statement.kind()) {
  case Kind::Block:
    return runSequence(frame, cast<ast::BlockStatement>(statement).items);
  case Kind::Function:
  case Kind::Empty:
    return popAndEndAtomicStep();
  case Kind::Declare:
    recordExecution(frame);
    frame.node = &cast<ast::DeclareStatement>(statement).declaration;
    return;
  case Kind::If:
    return runIf(frame, cast<ast::IfStatement>(statement));
  case Kind::Loop:
    return runLoop(frame, cast<ast::LoopStatement>(statement));
  case Kind::Select:
    return runSelect(frame, cast<ast::SelectStatement>(statement));
  case Kind::Switch:
    return runSwitch(frame, cast<ast::SwitchStatement>(statement));
  case Kind::Jump:
    return runJump(cast<ast::JumpStatement>(statement));
  case Kind::Return:
    return runReturn(frame, cast<ast::ReturnStatement>(statement));
  case Kind::Claim:
    return runAssertOrAssume(frame, cast<ast::ClaimStatement>(statement));
  case Kind::Step:
    return run(frame, cast<ast::StepStatement>(statement).step);
  case Kind::Synchronized:
    return runSynchronized(frame, cast<ast::SynchronizedStatement>(statement));
  case Kind::Atomic: // An `atomic` block is one step.
    if (!tryBeginStep())
      return;
    frame.isAtomic = true;
    if (!emitStepName(frame, cast<ast::AtomicStatement>(statement)))
      return;
    return runSequence(frame, cast<ast::AtomicStatement>(statement).body->items);
  case Kind::When:
    return runWhen(frame, cast<ast::WhenStatement>(statement));
  case Kind::ForEach:
    return runForEach(frame, cast<ast::ForEachStatement>(statement));
  case Kind::Choose:
    return choose(frame, cast<ast::ChooseStatement>(statement));
  case Kind::Fair:
    return runFairnessStatement(frame, cast<ast::FairStatement>(statement));
  case Kind::Unfair:
    return runUnfair(frame, cast<ast::UnfairStatement>(statement));
  case Kind::Idle:
    return runIdle(frame, cast<ast::IdleStatement>(statement));
  }
}

void Machine::runSequence(Frame &frame, ArrayRef<const ast::Statement *> items) {
  if (frame.count == items.size())
    return popAndEndAtomicStep();
  push(items[frame.count++]);
}

//===----------------------------------------------------------------------===//
// Declarations
//===----------------------------------------------------------------------===//

void Machine::run(Frame &frame, const ast::Declaration &declaration) {
  if (frame.count == declaration.items.size())
    return popAndEndAtomicStep();
  const ast::Declarator &item = declaration.items[frame.count];
  Frame &block = *find_if(drop_begin(reverse(thread.frames)),
                          [](const Frame &outer) { return !outer.asStatement<ast::IdleStatement>(); });
  bool isAtTop = block.as<ast::ComponentDefinition>() != nullptr;
  const Type &type = typeOf(declaration.type, item.sizes);
  auto isDeclared = [&](const Variable &variable) { return variable.name == &item.name; };

  // A `const` whose initializer is constant takes no step.
  if (std::optional<Variable> fixed = asConstant(declaration, item)) {
    if (isAtTop)
      ++thread.declaredCount;
    else
      block.locals.push_back(std::move(*fixed));
    ++frame.count;
    return;
  }
  // The constant initializers at the very beginning of a component take no step.
  isInLeadingDeclarations = isInLeadingDeclarations &&
                            (!item.initial || constantValueOf(*item.initial, &initializerType(*item.initial, type)));
  if (isAtTop && (isInLeadingDeclarations || !item.initial)) {
    ++thread.declaredCount;
    ++frame.count;
    return;
  }
  if (!item.initial) {
    // Within one step (an operation, `atomic` or `when`), a variable without an initializer starts with the value
    // nearest to zero each time. Elsewhere it starts with an arbitrary value, and keeps its value between executions.
    Variable variable{&item.name, Datum::filledWithKind(type, Datum::Kind::Number)};
    if (!isInsideLargerStep())
      variable = {&item.name,
                  Datum::filledWithKind(type, thread.hasRestarted || &type.innermostElement() == &file().threadType()
                                                  ? Datum::Kind::Number
                                                  : Datum::Kind::Unset),
                  Variable::Lifetime::Persistent};
    if (auto earlier = find_if(thread.savedLocals, isDeclared);
        earlier != thread.savedLocals.end() && !isInsideLargerStep()) {
      variable = std::move(*earlier);
      thread.savedLocals.erase(earlier);
    }
    block.locals.push_back(std::move(variable));
    ++frame.count;
    return;
  }

  if (frame.values.empty() && item.name.name == ast::PollVariableName && isInNonblockingCall())
    frame.values.push_back(Datum::ofBool(true));
  // All remaining initializers are assignments, which run whenever control reaches them.
  if (frame.values.empty())
    return tryBeginStep() ? evaluate(*item.initial, &initializerType(*item.initial, type)) : void();
  Datum value =
      ignoresValues ? Datum::filledWithKind(type, Datum::Kind::Undefined) : convertOrFail(frame.values.front(), type);
  bool canContinue = !isAtTop && !isInsideLargerStep() && sharesStepWithBranch(*item.initial, type);
  if (isAtTop)
    thread.variables[thread.declaredCount++].value = std::move(value);
  else
    block.locals.push_back({&item.name, std::move(value)});
  frame.values.clear();
  ++frame.count;
  canContinue ? consumeIdleMarks() : endStep();
}

//===----------------------------------------------------------------------===//
// Control
//===----------------------------------------------------------------------===//

/// Evaluates the condition of an `if` or a loop, and returns nullopt until that is done. The test takes one step,
/// unless the condition is constant.
std::optional<bool> Machine::evaluateBranchCondition(Frame &frame, const ast::Expr &condition) {
  if (frame.values.empty()) {
    if (std::optional<Datum> value = isInsideLargerStep() ? std::nullopt : constantValueOf(condition)) {
      // The variable of a `choose` is a constant in each branch, but an `if` still takes a step to test it.
      if (frame.asStatement<ast::IfStatement>() && mentionsChooseVariable(condition)) {
        if (!tryBeginStep())
          return std::nullopt;
        endStep();
      }
      return isTrue(value->number);
    }
    if (tryBeginStep())
      evaluate(condition);
    return std::nullopt;
  }
  bool outcome = testCondition(frame.values.front());
  if (frame.iterationCount > 0 && frame.values.front().kind == Datum::Kind::Number && !constantValueOf(condition))
    ++frame.definedIterationCount;
  if (isInsideLargerStep() && mayStillReachIdleOrAccept())
    recordConditionalSteps(condition, effectsOf(*innermostCall()->as<ast::FunctionStatement>(), callers()));
  frame.values.clear();
  endStep();
  return outcome;
}

void Machine::runIf(Frame &frame, const ast::IfStatement &statement) {
  enum { Testing, Taken };
  if (frame.phase == Taken)
    return popAndEndAtomicStep();
  const ast::Statement *body = statement.otherwise;
  if (frame.count < statement.branches.size()) {
    std::optional<bool> outcome = evaluateBranchCondition(frame, *statement.branches[frame.count].condition);
    if (outcome != true) {
      if (outcome)
        ++frame.count;
      return;
    }
    body = statement.branches[frame.count].body;
  }
  frame.phase = Taken;
  if (body)
    push(body);
}

void Machine::runLoop(Frame &frame, const ast::LoopStatement &statement) {
  enum { First, Entry, Head, Test, Body, Increment, Repeat };
  bool testsFirst = statement.form != ast::LoopStatement::Form::DoWhile;
  switch (frame.phase) {
  case First:
    frame.phase = Entry;
    if (statement.declaration)
      push(&*statement.declaration);
    else if (statement.initial)
      push(&*statement.initial);
    return;
  case Entry:
    frame.isLoopHeadIdle = isIdle();
    frame.phase = Head;
    return;
  case Head:
    if (tryPassLoopHead(frame, statement))
      frame.phase = testsFirst ? Test : Body;
    return;
  case Test:
  case Repeat:
    if (std::optional<bool> canContinue =
            statement.condition ? evaluateBranchCondition(frame, *statement.condition) : true;
        canContinue == false)
      popAndEndAtomicStep();
    else if (canContinue)
      frame.phase = frame.phase == Test ? Body : Head;
    return;
  case Body:
    frame.phase = Increment;
    push(statement.body);
    return;
  default: // Run the `i++` of a `for`. A `continue` also gets here.
    frame.phase = testsFirst ? Head : Repeat;
    if (statement.step)
      push(&*statement.step);
  }
}

/// Called at the head of a loop. Returns false if the step must end here: an iteration without any step counts as one
/// silent step, or blocks if it has taken a branch of a `select`. A loop inside an atomic step is known to
/// terminate, but can seem endless once values are undefined, so those may decide at most 256 iterations.
bool Machine::tryPassLoopHead(Frame &frame, const ast::LoopStatement &statement) {
  constexpr uint32_t MaxUndefinedIterations = 256, MaxIterations = 1 << 16;
  frame.isIdle = frame.isLoopHeadIdle;
  if (isInsideLargerStep()) {
    if (!ignoresValues && (hasFailed || branchedOnUndefined) &&
        (frame.iterationCount++ > frame.definedIterationCount + MaxUndefinedIterations ||
         frame.iterationCount > MaxIterations))
      status = Status::Blocked;
    return true;
  }
  if (!is_contained(loopsEnteredSinceLastStep, &statement)) {
    loopsEnteredSinceLastStep.push_back(&statement);
    return true;
  }
  if (tryBeginStep() && hasPassedSelectOrGuard)
    status = Status::Blocked;
  endStep();
  return false;
}

/// Runs a `select`, which takes any one branch whose first step is enabled. For a branch without steps, the first
/// step after the `select` must be enabled.
void Machine::runSelect(Frame &frame, const ast::SelectStatement &statement) {
  if (frame.phase == 0) {
    if (continueUnlessStepOver())
      frame.phase = 1 + choose(statement.branches.size());
    hasPassedSelectOrGuard = true;
    return;
  }
  ArrayRef<const ast::Statement *> items = statement.branches[frame.phase - 1];
  if (frame.count == items.size() && !isInsideLargerStep())
    consumeIdleMarks();
  runSequence(frame, items);
}

/// Runs a `switch`, which takes one step to find its case. After that, `frame.count` is the index of the next case to
/// run.
void Machine::runSwitch(Frame &frame, const ast::SwitchStatement &statement) {
  enum { Testing, Found };
  ArrayRef<ast::SwitchStatement::Case> cases = statement.cases;
  if (frame.phase == Found) {
    if (frame.count == cases.size())
      return popAndEndAtomicStep();
    push(static_cast<const ast::Statement *>(cases[frame.count++].body));
    return;
  }
  if (frame.values.empty())
    return tryBeginStep() ? evaluate(*statement.value) : void();
  Datum value = resolveLabel(frame.values.front(), statement.range.Start);
  const auto *taken = find_if(cases, [](const auto &one) { return !one.value; });
  if (value.kind == Datum::Kind::Undefined) {
    const Type *type = typeOf(*statement.value);
    bool coversAll =
        taken != cases.end() || (type && type->kind != Type::Kind::Int && Domain(*type).size() == cases.size());
    branchedOnUndefined = true;
    taken = cases.begin() + choose(cases.size() + !coversAll);
  }
  for (const ast::SwitchStatement::Case &one : cases)
    if (one.value && value.kind == Datum::Kind::Number &&
        resolveLabel(evaluateStatically(*one.value, value.type), one.head.Start, value).number == value.number)
      taken = &one;
  frame.phase = Found;
  frame.count = taken - cases.begin();
  frame.values.clear();
  endStep();
}

void Machine::runJump(const ast::JumpStatement &statement) {
  if (statement.word == ast::JumpStatement::Word::Accept) {
    // `accept;` marks the state in which the next step begins as accepting.
    if (instance->localProcesses.empty() && isStepOver)
      thread.acceptanceMark = ast::LocalProcess::Mark::Accept;
    else if (instance->localProcesses.empty())
      foundPaths->beginsAtAccept = true;
    return popAndEndAtomicStep();
  }
  unwindTo(statement.word == ast::JumpStatement::Word::Break ? Exit::Break : Exit::Continue);
  if (!isInsideLargerStep())
    consumeIdleMarks();
}

/// Unwinds the stack for a `break`, `continue` or `return` without a value, up to its target or to the next lock that
/// it must release.
void Machine::unwindTo(Exit exit) {
  auto isTarget = [&](const Frame &frame) {
    if (exit == Exit::Return)
      return frame.as<ast::FunctionStatement>() != nullptr;
    return frame.asStatement<ast::LoopStatement>() || frame.asStatement<ast::ForEachStatement>() ||
           (exit == Exit::Break && frame.asStatement<ast::SwitchStatement>());
  };
  while (!thread.frames.empty() && !isTarget(thread.frames.back())) {
    if (deferJumpUntilUnlock(exit))
      return;
    if (const Frame &left = thread.frames.back();
        !left.isAtomic &&
        isa_and_nonnull<ast::ChooseStatement, ast::UnfairStatement, ast::FairStatement, ast::WhenStatement>(
            left.as<ast::Statement>()))
      endStepUnlessEnded();
    popAndEndAtomicStep();
  }
  if (exit != Exit::Break)
    return;
  // A `break` leaves a `for` with all its indices, so mark the outer indices as exhausted.
  if (const auto *left = thread.frames.back().asStatement<ast::ForEachStatement>())
    for (Frame &frame : MutableArrayRef(thread.frames).take_back(left->indices.size()))
      frame.count = UINT32_MAX;
  popAndEndAtomicStep();
}

//===----------------------------------------------------------------------===//
// Waiting
//===----------------------------------------------------------------------===//

/// Runs an `assert` or an `assume`. `assert(e);` goes to ERROR unless e holds.
void Machine::runAssertOrAssume(Frame &frame, const ast::ClaimStatement &statement) {
  if (!statement.isAssert)
    return runAssume(frame, *statement.condition);
  if (frame.values.empty())
    return tryBeginStep() ? evaluate(*statement.condition) : void();
  const Datum &value = frame.values.front();
  if (value.kind == Datum::Kind::Number && !isTrue(value.number))
    fail();
  // The code after an `assert` runs only if the condition holds. With `ignoresValues`, that counts as an undecided
  // branch.
  branchedOnUndefined |= ignoresValues && (value.kind == Datum::Kind::Undefined || !isTrue(value.number));
  popFrame();
  endStep();
}

/// Runs a guarded statement. `when (free > 0) connect;` tests the condition and does the action in one step.
void Machine::runWhen(Frame &frame, const ast::WhenStatement &statement) {
  if (!isInsideLargerStep() && !isOneStep(statement)) {
    if (frame.count == 1) // The body has finished, and its last step ends together with the `when`.
      endStepUnlessEnded();
    if (frame.count == 1 || evaluateGuard(frame, *statement.condition))
      runSequence(frame, statement.step);
    return;
  }
  if (frame.values.empty()) {
    if (!tryBeginStep())
      return;
    frame.isAtomic = true;
    return evaluate(*statement.condition);
  }
  if (passOrBlock(frame.values.front()))
    runSequence(frame, statement.step);
}

/// Runs a statement marked `idle`, at which waiting forever is not a deadlock. Directly before a function call, the
/// mark covers all waiting inside that call.
void Machine::runIdle(Frame &frame, const ast::IdleStatement &statement) {
  if (frame.count == 0) {
    const auto *marked = dyn_cast<ast::StepStatement>(statement.marked);
    frame.isIdle = true;
    frame.staysIdle = marked && marked->step.kind == ast::SimpleStatement::Kind::Call &&
                      (resolveFunction(*marked->step.target) || resolveBuiltin(*marked->step.target) != Builtin::None);
  }
  runSequence(frame, statement.marked);
}

/// Runs an `unfair` statement. Fairness does not force a step that enters such a statement or begins within it.
void Machine::runUnfair(Frame &frame, const ast::UnfairStatement &statement) {
  if (frame.count == 0 && !continueUnlessStepOver())
    return;
  isUnfair |= frame.count == 0;
  // A silent step that leaves the body is unfair only if it jumps out, reads a shared variable, takes a branch of a
  // `select` or `choose`, or lies within another `unfair`. Otherwise fairness forces it.
  if (frame.count == 1 && !isStepOver && !hasPassedSelectOrGuard && !hasMadeAccess)
    isUnfair =
        any_of(drop_end(thread.frames), [](const Frame &outer) { return outer.asStatement<ast::UnfairStatement>(); });
  if (frame.count == 1) // The body has finished, and its last step ends together with the `unfair`.
    endStepUnlessEnded();
  runSequence(frame, statement.body);
}

//===----------------------------------------------------------------------===//
// Simple statements
//===----------------------------------------------------------------------===//

/// Runs a simple statement. Each communication, assignment, plain action and call of an operation is one step.
void Machine::run(Frame &frame, const ast::SimpleStatement &simple) {
  using Kind = ast::SimpleStatement::Kind;
  if (simple.kind == Kind::Call && !callsMutex(*simple.target))
    return runCall(frame, *simple.target, simple.arguments);
  if (frame.phase == 0) {
    frame.phase = tryBeginStep() ? 1 : 0;
    return;
  }
  if (simple.kind == Kind::Call)
    return runMutexCall(frame, *simple.target);
  if (const SharedChannel *channel = sharedChannelNamedBy(*simple.target))
    return runSharedChannelStatement(frame, simple, *channel);
  if (simple.kind == Kind::Label)
    return runAction(frame, simple);
  if (simple.kind == Kind::Write)
    return runSend(frame, simple);
  if (simple.kind == Kind::Read)
    return runReceive(frame, simple);
  runAssignment(frame, simple);
}

static ast::Identifier rootName(const ast::LabelElement &place) {
  return {place.parts.front().name, place.parts.front().range};
}

static size_t indexCount(ArrayRef<ast::PathStep> steps) {
  return count_if(steps, [](const ast::PathStep &step) { return step.index; });
}

/// Runs an assignment. The indices on the left side are evaluated first. Then `x += e` reads x, evaluates e, and writes
/// x.
void Machine::runAssignment(Frame &frame, const ast::SimpleStatement &simple) {
  ast::Identifier root = rootName(*simple.target);
  AccessPath steps = pathOf(*simple.target);
  if (!evaluateIndices(frame, steps, 0))
    return;
  size_t indices = indexCount(steps), operands = frame.values.size() - indices;
  const Type *whole = simple.op >= ast::BinaryOperator::Add ? stripOption(typeOf(root, steps)) : nullptr;
  // If no other thread can interleave, `s += x` and `s -= x` evaluate x first, and count as a plain write.
  if (isContainer(whole) && (isAtomic() || !isShared(root))) {
    if (operands == 0)
      return evaluate(*simple.value, &whole->element());
    Lvalue place = locate(root, steps, frame.values);
    bool hadRead = hasReadShared;
    std::optional<Datum> set = load(place);
    if (!set)
      return;
    hasReadShared = hadRead;
    store(place, addOrRemoveMember(unwrapOption(*set), frame.values.back(), simple.op == ast::BinaryOperator::Add));
    popFrame();
    return endStep();
  }
  if (simple.op && operands == 0) {
    if (isShared(root) && !tryBeginAccess())
      return;
    Lvalue place = locate(root, steps, frame.values);
    if (std::optional<Datum> old = load(place)) {
      recordRead({*old, place.address});
      frame.values.push_back(packWithIndices(unwrapOption(*old), {root, steps}, frame.values));
    }
    return;
  }
  if (simple.value && operands == (simple.op ? 1 : 0))
    return evaluate(*simple.value, isContainer(whole)                        ? &whole->element()
                                   : simple.op && isShiftOrPower(*simple.op) ? nullptr
                                   : simple.op                               ? stripOption(typeOf(root, steps))
                                                                             : typeOf(root, steps));
  if (isShared(root) && !tryBeginAccess())
    return;
  Datum value = simple.value ? frame.values.back() : Datum::ofInt(1);
  if (isContainer(whole))
    value = addOrRemoveMember(frame.values[indices].parts.front(), value, simple.op == ast::BinaryOperator::Add);
  else if (simple.op)
    value = applyBinary(*simple.op, frame.values[indices].parts.front(), value);
  store(simple.op ? locatePackedLvalue({root, steps}, frame.values[indices]) : locate(root, steps, frame.values),
        value);
  popFrame();
  endStep();
}

/// Runs a plain action, which synchronizes all components and processes that have it in their alphabets.
void Machine::runAction(Frame &frame, const ast::SimpleStatement &simple) {
  if (frame.values.empty()) {
    push(simple.target);
    return;
  }
  // `c[i].clear` with an undeclared index must fail at once. Treat it as a send, which fails in the same way.
  bool isLost = file().clearsUndeclaredChannel(frame.values.front().label);
  if (!communicate({isLost ? Communication::Kind::Write : Communication::Kind::Action, frame.values.front()}))
    return;
  popFrame();
  endStep();
}

/// Returns the channel that a label refers to within the call `called`, which may be null. In `m.f()`, all labels get
/// the prefix `m`, but shared channels do not, so the prefix is removed from those.
static Datum unprefixSharedChannel(const Datum &label, const Frame *called, Definitions &file) {
  if (!called || label.kind != Datum::Kind::Label)
    return label;
  LabelWords own = LabelWordsRef(label.label).drop_front(called->values.front().label.size());
  return file.sharedChannels.contains(own) ? Datum::ofLabelWords(std::move(own)) : label;
}

/// Runs `c!e`. The step fails if the value is outside the range of the channel's type.
void Machine::runSend(Frame &frame, const ast::SimpleStatement &simple) {
  if (frame.values.empty()) {
    push(simple.target);
    return;
  }
  Datum name = unprefixSharedChannel(frame.values.front(), innermostCall(), file());
  const Channel *channel = file().channel(name.label);
  const Type *type = channel ? channel->type : nullptr;
  if (frame.values.size() == 1)
    return evaluate(*simple.value, type);
  // Check the value's range in the step of the communication, and no sooner.
  bool isNow = !hasMadeAccess || isAtomic();
  SaveAndRestore atOnce(file().hasBound, false);
  Datum message = type && isNow ? convertOrFail(frame.values.back(), *type) : Datum();
  if (!communicate({Communication::Kind::Write, name, std::move(message)}))
    return;
  popFrame();
  endStep();
}

/// Runs `c?x`. If x is shared, that takes two steps: the communication, and then the write.
void Machine::runReceive(Frame &frame, const ast::SimpleStatement &simple) {
  if (frame.values.empty()) {
    push(simple.target);
    return;
  }
  ast::Identifier root = rootName(*simple.place);
  AccessPath steps = pathOf(*simple.place);
  if (!evaluateIndices(frame, steps, 1))
    return;
  if (frame.values.size() == 1 + indexCount(steps)) {
    const Type *type = typeOf(root, steps);
    Datum name = unprefixSharedChannel(frame.values.front(), innermostCall(), file());
    // Check the value's range in the step that receives it. If that step also stores it, store() does the check.
    if (std::optional<Datum> value = communicate({Communication::Kind::Read, name, {}, type}))
      frame.values.push_back(isShared(root) && !isAtomic() ? convertOrFail(*value, *type) : *value);
    return;
  }
  if (isShared(root) && !tryBeginAccess())
    return;
  store(locate(root, steps, ArrayRef(frame.values).drop_front()), frame.values.back());
  popFrame();
  endStep();
}

} // namespace tenon::reference
