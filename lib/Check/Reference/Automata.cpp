//===- Automata.cpp - The automaton form, properties and observers --------===//

#include "Machine.h"

using namespace llvm;

namespace tenon::reference {

/// Enters a local process and applies its marks. "`idle` before a local process says that waiting there forever is not
/// a deadlock." "`accept` or `reject` can mark a local process."
void Machine::run(Frame &frame, const ast::LocalProcess &local) {
  frame.isIdle = frame.staysIdle = local.idle;
  thread.acceptanceMark = local.mark;
  push(local.body);
}

void Machine::run(Frame &frame, const ast::ProcessBody &body) {
  if (const auto *reference = dyn_cast<ast::ReferenceBody>(&body))
    return jumpToLocalProcess(*reference);
  if (const auto *choice = dyn_cast<ast::ChoiceBody>(&body)) {
    if (tryBeginStep())
      push(choice->alternatives[choose(choice->alternatives.size())]);
    return;
  }
  // Select the branch of an FSP `if` statically. Its conditions cannot depend on variables, and a missing `else` means
  // STOP.
  const auto &conditional = cast<ast::IfBody>(body);
  const auto *taken = find_if(conditional.branches, [&](const ast::IfBody::Branch &branch) {
    return isTrue(evaluateStatically(*branch.condition).number);
  });
  if (const ast::ProcessBody *next = taken == conditional.branches.end() ? conditional.otherwise : taken->body)
    frame.node = next;
  else
    runStopProcess();
}

/// Clears the thread's `accept` or `reject` mark when control leaves a local process. The mark stays if the process
/// has no action before that point, as in `accept P = STOP`.
void Machine::clearAcceptMark() {
  if (thread.frames.size() > 2)
    thread.acceptanceMark = ast::LocalProcess::Mark::None;
}

void Machine::runStopProcess() {
  clearAcceptMark();
  if (tryBeginStep()) {
    foundPaths->isAtStop = true;
    status = Status::Blocked;
  }
}

/// Jumps to a local process such as `Q[e]`, or to ERROR if the index is out of range.
void Machine::jumpToLocalProcess(const ast::ReferenceBody &reference) {
  StringRef name = reference.target.name;
  if (name == "STOP")
    return runStopProcess();
  clearAcceptMark();
  std::vector<Datum> indices;
  for (const ast::Expr *index : reference.indices)
    indices.push_back(evaluateStatically(*index));
  while (!thread.frames.empty())
    popFrame();
  if (name == "END")
    return;
  for (const ast::LocalProcess &local : instance->localProcesses) {
    if (local.name.name != name || local.indices.size() != indices.size())
      continue;
    Variables bound;
    bool fits = true;
    for (auto [index, given] : zip(local.indices, indices)) {
      std::string text = given.type == &boolType() ? printInteger(given.number.numerator) : given.text();
      std::vector<Datum> values = valuesOf(index);
      auto value = find_if(values, [&](const Datum &one) { return one.text() == text; });
      fits &= value != values.end();
      if (fits && index.variable)
        bound.push_back({&*index.variable, *value, Variable::Lifetime::FspParameterOrIndex});
    }
    if (!fits)
      continue;
    push(&local).locals = std::move(bound);
    return;
  }
  entersError = true;
}

/// Runs an alternative `when e a -> P`, which exists only if e is not 0. If e reads variables, it is tested in the same
/// step as the first action, or in that action's first step if the action calls a function with steps.
void Machine::run(Frame &frame, const ast::Alternative &alternative) {
  bool hasDataGuard = frame.count == 0 && alternative.guard && !isPlainFsp(*alternative.guard);
  const ast::Action &first = *alternative.actions.front();
  if (hasDataGuard && !isa_and_nonnull<ast::AtomicStatement>(first.statement) && !constraintOf(first) &&
      effectsOfCode(&first).callsFunctionWithSteps) {
    if (!evaluateGuard(frame, *alternative.guard))
      return;
  } else if (frame.count == 0 && alternative.guard) {
    if (frame.values.empty()) {
      frame.isAtomic = hasDataGuard;
      return evaluate(*alternative.guard);
    }
    if (!passOrBlock(frame.values.front()))
      return;
    frame.values.clear();
  }
  if (frame.count > 0 && std::exchange(frame.isAtomic, false))
    return endStep();
  // The local process's `idle` mark covers the steps of the first action, but not the later actions.
  if (frame.count > 0)
    thread.frames.front().isIdle = thread.frames.front().staysIdle = false;
  if (frame.count < alternative.actions.size())
    push(alternative.actions[frame.count++]);
  else
    push(alternative.body);
}

/// Returns the condition of an action `[e]`, or null if the action is not a constraint. With only integer constants and
/// FSP indices, `[e]` is an ordinary label.
const ast::Expr *Machine::constraintOf(const ast::Action &action) const {
  if (action.kind != ast::Action::Kind::Label || action.label->parts.size() != 1 || isPlainFsp(*action.label))
    return nullptr;
  return action.label->parts.front().index.low;
}

ast::SimpleStatement statementOf(const ast::Action &action) {
  using Kind = ast::Action::Kind;
  ast::SimpleStatement simple;
  simple.kind = action.kind == Kind::Label   ? ast::SimpleStatement::Kind::Label
                : action.kind == Kind::Read  ? ast::SimpleStatement::Kind::Read
                : action.kind == Kind::Write ? ast::SimpleStatement::Kind::Write
                                             : ast::SimpleStatement::Kind::Assign;
  simple.target = action.label;
  simple.place = action.place;
  simple.value = action.value;
  return simple;
}

/// Runs one action of an alternative. It is split into steps like the corresponding statement.
void Machine::run(Frame &frame, const ast::Action &action) {
  using Kind = ast::Action::Kind;
  if (action.kind == Kind::Statement) {
    if (frame.count == 0 && !tryBeginStep())
      return;
    // Each action of an alternative takes at least one step, so end the step even if the action's statement has not.
    if (frame.count == 1 && !isStepOver)
      endStep();
    return runSequence(frame, action.statement);
  }
  if (action.kind == Kind::Else)
    return runElseAction(frame);
  // A constraint such as `[x > 0]` is a step that is possible only while its condition holds.
  if (const ast::Expr *constraint = constraintOf(action)) {
    if (!frame.values.empty())
      return passOrBlock(frame.values.front()) ? popAndEndAtomicStep() : void();
    if (!tryBeginStep())
      return;
    frame.isAtomic = true;
    return evaluate(*constraint);
  }
  run(frame, statementOf(action));
}

/// Runs `[else]`, which is enabled only if no other constraint of its choice holds. A guard on variables counts as a
/// constraint. `frame.count` is the index of the alternative being tested, and `frame.values` holds the results of its
/// guard and constraint.
void Machine::runElseAction(Frame &frame) {
  if (!tryBeginStep())
    return;
  frame.isAtomic = true;
  bool isFirstAction = thread.frames.end()[-2].count == 1;
  const auto &choice = cast<ast::ChoiceBody>(*thread.frames.end()[-3].as<ast::ProcessBody>());
  if (!isFirstAction || frame.count == choice.alternatives.size())
    return popAndEndAtomicStep();
  const ast::Alternative &rival = *choice.alternatives[frame.count];
  const ast::Expr *constraint = constraintOf(*rival.actions.front());
  bool competes = rival.actions.front()->kind != ast::Action::Kind::Else &&
                  (constraint || (rival.guard && !isPlainFsp(*rival.guard)));
  SmallVector<const ast::Expr *, 2> conditions{rival.guard, constraint};
  llvm::erase(conditions, nullptr);
  if (!competes || (!frame.values.empty() && !testCondition(frame.values.back()))) {
    frame.values.clear();
    ++frame.count;
  } else if (frame.values.size() < conditions.size()) {
    evaluate(*conditions[frame.values.size()]);
  } else if (passOrBlock(Datum::ofBool(false))) {
    popAndEndAtomicStep();
  }
}

} // namespace tenon::reference
