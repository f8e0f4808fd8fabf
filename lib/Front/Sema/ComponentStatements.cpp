//===- ComponentStatements.cpp - The C-like form: statements --------------===//

#include "ComponentElaborator.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon {

//===----------------------------------------------------------------------===//
// Blocks
//===----------------------------------------------------------------------===//

/// What stands behind a jump or an endless loop is reported, once for a block, and not read further as reachable.
ComponentElaborator::Flow ComponentElaborator::block(ArrayRef<const ast::Statement *> items, SMRange range,
                                                     bool isOutermost) {
  std::optional<Block> region;
  if (!isOutermost)
    region.emplace(*this);
  std::shared_ptr<Statement> result = makeStatement(Statement::Kind::Block, range);
  bool completes = true, warned = false;
  for (const ast::Statement *item : items) {
    if (isa<ast::FunctionStatement>(item)) {
      if (!isOutermost)
        diagnostics.error(cast<ast::FunctionStatement>(item)->name.range,
                          "a function has to be defined directly in the component, not within a block");
      continue;
    }
    isDeclaring &= isa<ast::DeclareStatement>(item);
    if (!completes && !warned && !isa<ast::EmptyStatement>(item)) {
      diagnostics.warning(Warning::UnreachableCode, item->range, "this statement cannot be reached");
      warned = true;
    }
    Flow flow = statement(*item);
    completes &= flow.completes;
    if (flow.statement)
      result->children.push_back(std::move(flow.statement));
  }
  return {result, completes};
}

ComponentElaborator::Flow ComponentElaborator::statement(const ast::Statement &statement) {
  using Kind = ast::Statement::Kind;
  SaveAndRestore own(prelude, static_cast<Prelude *>(nullptr));
  switch (statement.kind()) {
  case Kind::Block:
    return block(cast<ast::BlockStatement>(statement).items, statement.range);
  case Kind::Function:
    diagnostics.error(cast<ast::FunctionStatement>(statement).name.range,
                      "a function has to be defined directly in the component, not within a statement");
    return {};
  case Kind::Declare:
    return declare(cast<ast::DeclareStatement>(statement).declaration);
  case Kind::If:
    return conditional(cast<ast::IfStatement>(statement));
  case Kind::Loop:
    return loop(cast<ast::LoopStatement>(statement));
  case Kind::Select:
    return select(cast<ast::SelectStatement>(statement));
  case Kind::Jump:
    return jump(cast<ast::JumpStatement>(statement));
  case Kind::Return:
    return returns(cast<ast::ReturnStatement>(statement));
  case Kind::Claim:
    return claim(cast<ast::ClaimStatement>(statement));
  case Kind::Step:
    return simple(cast<ast::StepStatement>(statement).step, statement.range);
  case Kind::Synchronized:
    return synchronize(cast<ast::SynchronizedStatement>(statement));
  case Kind::Atomic:
    return atomically(statement.range, [&] { return this->statement(*cast<ast::AtomicStatement>(statement).body); });
  case Kind::When:
    return guarded(cast<ast::WhenStatement>(statement));
  case Kind::Idle:
    return idle(cast<ast::IdleStatement>(statement));
  case Kind::Choose:
    return choose(cast<ast::ChooseStatement>(statement));
  case Kind::Unfair:
    return unfair(cast<ast::UnfairStatement>(statement));
  case Kind::Empty:
    return {makeStatement(Statement::Kind::Block, statement.range), true};
  }
  llvm_unreachable("all kinds of statement are covered");
}

ComponentElaborator::Flow ComponentElaborator::idle(const ast::IdleStatement &statement) {
  extend(statement.range);
  analyzer.model->hasIdle = true;
  checkMark("idle", statement.range);
  const auto *step = dyn_cast<ast::StepStatement>(statement.marked);
  SaveAndRestore covers(idleCallee, step ? step->step.target : nullptr);
  Flow marked = this->statement(*statement.marked);
  return {makeStatement(Statement::Kind::Idle, statement.range, {marked.statement}), marked.completes};
}

static bool isConstantWithin(const DataExprRef &value, const DataType &type) {
  return all_of(zip(scalarsOf(value), type.scalars()), [](const auto &part) {
    const auto &[scalar, wanted] = part;
    const DynamicAPInt &number = scalar->constant.numerator;
    return scalar->isConstant() && (!wanted.hasBounds() || (number >= wanted.low && number <= wanted.high));
  });
}

/// Whether the initializer of a variable at the top needs steps. A constant may leave out all operands that have some.
bool ComponentElaborator::takesSteps(const ast::Declaration &declaration, const ast::Declarator &item) {
  bool hasPrelude = needsPrelude(item.initial);
  if (!item.initial || (!hasPrelude && definition.isAutomaton))
    return false;
  // The mistakes that this reading finds are reported by the next.
  size_t mark = diagnostics.all().size();
  SaveAndRestore reported(undeclared);
  std::optional<DataType> type = declaredType(declaration, item);
  DataExprRef value;
  preludeOf(item.initial->range, item.initial, Use::Local, [&] {
    value = withoutSteps([&] { return type ? typer.initializer(*item.initial, *type, item.name.name) : nullptr; });
  });
  diagnostics.takeSince(mark);
  return value ? !all_of(scalarsOf(value), std::mem_fn(&DataExpr::isConstant)) : hasPrelude;
}

/// An initializer is an assignment, unless it is among the constant ones with which the component begins.
ComponentElaborator::Flow ComponentElaborator::declare(const ast::Declaration &declaration) {
  std::shared_ptr<Statement> result = makeStatement(Statement::Kind::Block, declaration.range);
  bool isAtTop = blockDepth == 0;
  for (const ast::Declarator &item : declaration.items) {
    bool isKnownAtStart = isAtTop && !takesSteps(declaration, item);
    isDeclaring &= isKnownAtStart;
    if (isDeclaring) {
      declareGlobal(declaration, item);
      continue;
    }
    noteDurable(declaration, item, /*isAtBeginning=*/false);
    std::optional<DataType> type = declaredType(declaration, item);
    DataTarget target = addVariable(&item, item.name, type, !isAtTop);
    if (!item.initial)
      uninitialized.push_back(item.name.range.Start);
    // A loop within the step comes here again, and the variable must not keep its value from the round before.
    if (!item.initial && type && isAtomic)
      result->children.push_back(makeAssign(target, leastOf(*type), item.name.range));
    // Its own initializer must not mention it: take it out of scope meanwhile.
    Symbol own = symbols.back();
    symbols.pop_back();
    if (StatementRef steps = type && item.initial ? assignInitial(item, target, isKnownAtStart).statement : nullptr)
      result->children.push_back(steps);
    symbols.push_back(own);
    if (isAtTop && type && item.initial && !isAtomic && !component.variables[target.variable].initial)
      initialize(component.variables, target, leastOf(*type));
    if (isAtTop)
      outermostSymbols = symbols.size();
  }
  return {result->children.empty() && isAtTop ? nullptr : result, true};
}

ComponentElaborator::Flow ComponentElaborator::assignInitial(const ast::Declarator &item, const DataTarget &target,
                                                             bool isKnownAtStart) {
  SMRange range(item.name.range.Start, item.initial->range.End);
  // One value can stand for all elements of an array, which a call cannot store by itself.
  const ast::CallExpr *call = target.type.isArray() ? nullptr : directCall(item.initial);
  return inOrder(range, call ? operandsOf(*call) : Operands{item.initial}, useOf(call), [&]() -> Flow {
    if (call)
      return invoke({*call->label, call->arguments, call->range, &target, formOf(*call)});
    DataExprRef value = typer.initializer(*item.initial, target.type, item.name.name);
    warnOutside(value, target.type);
    // Conditions see a variable at the top from the start, so it has its constant before control gets here.
    if (value && isKnownAtStart && isConstantWithin(value, target.type))
      initialize(component.variables, target, value);
    return {makeAssign(target, value, range)};
  });
}

//===----------------------------------------------------------------------===//
// Control
//===----------------------------------------------------------------------===//

ComponentElaborator::Flow ComponentElaborator::conditional(const ast::IfStatement &statement) {
  // Innermost first: `else if` is an `if` within `else`.
  struct Branch {
    StatementRef test;
    Flow body;
  };
  std::vector<Branch> branches;
  SaveAndRestore deferred(typer.defersFailures);
  for (const ast::IfStatement::Branch &branch : statement.branches) {
    StatementRef condition = test(*branch.condition, "the condition of 'if'");
    Block region(*this);
    bool isRuledOut = typer.defersFailures;
    typer.defersFailures = isRuledOut || alwaysGives(false, condition);
    branches.push_back({condition, this->statement(*branch.body)});
    typer.defersFailures = isRuledOut || alwaysGives(true, condition);
  }
  Flow rest;
  bool hasRest = statement.otherwise != nullptr;
  if (statement.otherwise) {
    Block region(*this);
    rest = this->statement(*statement.otherwise);
  }
  for (size_t i = branches.size(); i-- > 0;) {
    Branch &branch = branches[i];
    if (!branch.test)
      continue;
    if (std::optional<bool> outcome = outcomeOf(*branch.test)) {
      if (*outcome) {
        rest = branch.body;
        hasRest = true;
      }
      if (!isAtomic && namesChosen(*statement.branches[i].condition)) {
        rest.statement = makeStatement(Statement::Kind::Block, statement.range,
                                       {decidedTest(statement.branches[i].head), rest.statement});
        hasRest = true;
      }
      continue;
    }
    std::shared_ptr<Statement> result = makeStatement(Statement::Kind::If, statement.branches[i].head);
    setTest(*result, branch.test);
    result->children.push_back(branch.body.statement ? branch.body.statement
                                                     : makeStatement(Statement::Kind::Block, statement.range));
    if (hasRest && rest.statement)
      result->children.push_back(rest.statement);
    rest = {result, branch.body.completes || !hasRest || rest.completes};
    hasRest = true;
  }
  if (!rest.statement)
    rest.statement = makeStatement(Statement::Kind::Block, statement.range);
  return rest;
}

/// Whether control can pass through a statement without a step, so that an endless loop around it could be idle.
static bool mayBeIdle(const Statement &statement) {
  switch (statement.kind) {
  case Statement::Kind::Block: {
    // What a call does can depend on its arguments. If it does nothing, the loop spins silently.
    if (!statement.callee.empty())
      return false;
    for (const StatementRef &child : statement.children) {
      if (child->kind == Statement::Kind::Continue)
        return true;
      if (!mayBeIdle(*child))
        return false;
    }
    return true;
  }
  case Statement::Kind::Accept:
  case Statement::Kind::Continue:
    return true;
  case Statement::Kind::Select: // A `choose` may do nothing for some of its values.
    return statement.callee.empty() &&
           any_of(statement.children, [](const StatementRef &child) { return mayBeIdle(*child); });
  case Statement::Kind::Idle:
  case Statement::Kind::Call:
    return statement.children.empty() || mayBeIdle(*statement.children.front());
  default:
    return false;
  }
}

ComponentElaborator::Flow ComponentElaborator::loop(const ast::LoopStatement &statement) {
  Block region(*this);
  std::shared_ptr<Statement> whole = makeStatement(Statement::Kind::Block, statement.range);
  Flow start;
  if (statement.declaration)
    start = declare(*statement.declaration);
  else if (statement.initial)
    start = simple(*statement.initial, statement.initial->range);
  if (start.statement)
    whole->children.push_back(start.statement);

  std::shared_ptr<Statement> result = makeStatement(Statement::Kind::Loop, statement.head);
  result->testFirst = statement.form != ast::LoopStatement::Form::DoWhile;
  StringRef word = statement.form == ast::LoopStatement::Form::For ? "for" : "while";
  StatementRef condition =
      statement.condition ? test(*statement.condition, "the condition of '" + word + "'") : nullptr;
  bool failed = statement.condition && !condition, never = condition && outcomeOf(*condition) == false;
  if (condition && outcomeOf(*condition) != true)
    setTest(*result, condition);

  SaveAndRestore deferred(typer.defersFailures,
                          typer.defersFailures || (result->testFirst && alwaysGives(false, condition)));
  unsigned errorsBefore = diagnostics.errorCount();
  Loop context;
  loops.push_back(&context);
  Flow body;
  {
    Block inner(*this);
    body = this->statement(*statement.body);
  }
  loops.pop_back();
  result->children.push_back(body.statement ? body.statement : makeStatement(Statement::Kind::Block, statement.range));
  if (statement.step) {
    Flow step = simple(*statement.step, statement.step->range);
    result->hasStep = step.statement != nullptr;
    if (step.statement)
      result->children.push_back(step.statement);
  }
  if (never && result->testFirst) {
    diagnostics.warning(Warning::UnreachableCode, statement.body->range,
                        "this statement cannot be reached: the condition never holds");
    return {whole, true};
  }
  bool isKnown = !failed && diagnostics.errorCount() == errorsBefore && !typer.defersFailures;
  if (!result->condition && isKnown && !result->hasStep && mayBeIdle(*result->children.front()))
    diagnostics.error(statement.head, "this loop can go round for ever without a step")
        .note("each round needs an action, an assignment or a condition");
  whole->children.push_back(result);
  return {whole, failed || result->condition != nullptr || context.left};
}

ComponentElaborator::Flow ComponentElaborator::select(const ast::SelectStatement &statement) {
  std::shared_ptr<Statement> result = makeStatement(Statement::Kind::Select, statement.range);
  bool completes = false;
  for (ArrayRef<const ast::Statement *> branch : statement.branches) {
    SMRange range = branch.empty() ? statement.range : SMRange(branch.front()->range.Start, branch.back()->range.End);
    Flow flow = block(branch, range);
    completes |= flow.completes;
    result->children.push_back(flow.statement);
  }
  return {result, completes};
}

ComponentElaborator::Flow ComponentElaborator::jump(const ast::JumpStatement &statement) {
  using Word = ast::JumpStatement::Word;
  if (statement.word == Word::Accept) {
    if (!component.isAutomaton)
      component.hasAccept = true;
    checkMark("accept", statement.range);
    return {makeStatement(Statement::Kind::Accept, statement.range)};
  }
  bool isBreak = statement.word == Word::Break;
  if (loops.empty()) {
    diagnostics.error(statement.range,
                      isBreak ? "'break' stands outside of any loop" : "'continue' stands outside of any loop");
    return {};
  }
  loops.back()->left |= isBreak;
  return {makeStatement(isBreak ? Statement::Kind::Break : Statement::Kind::Continue, statement.range), false};
}

ComponentElaborator::Flow ComponentElaborator::claim(const ast::ClaimStatement &statement) {
  const ast::Expr &e = *statement.condition;
  StringRef what = statement.isAssert ? "the condition of 'assert'" : "what 'assume' is given";
  Effects effects = statement.isAssert || isAtomic ? Effects() : effectsOf(e);
  if (effects.acts && needsOldValues(e))
    return {assumeInRounds(statement, what)};
  StatementRef tested = test(e, what);
  if (!tested)
    return {};
  auto claimOf = [&](const DataExprRef &condition) -> StatementRef {
    std::shared_ptr<Statement> result =
        makeStatement(statement.isAssert ? Statement::Kind::Assert : Statement::Kind::Action, statement.range);
    result->action.kind = statement.isAssert ? result->action.kind : DataAction::Kind::Constraint;
    result->action.range = statement.range;
    (statement.isAssert ? result->condition : result->action.value) = condition;
    return result;
  };
  if (tested->kind == Statement::Kind::Test && (statement.isAssert || isAtomic || accessCount(&e) <= 1)) {
    StatementRef last = claimOf(tested->condition);
    if (tested->action.body || tested->before)
      last = makeAction(makeAtomic(statement.range, {tested->action.body, last}));
    return {tested->before ? makeStatement(Statement::Kind::Block, statement.range, {tested->before, last}) : last};
  }
  std::shared_ptr<Statement> result =
      makeStatement(statement.isAssert ? Statement::Kind::If : Statement::Kind::Assume, statement.range);
  setTest(*result, tested);
  if (!statement.isAssert) {
    if (StatementRef again = effects.readsShared && !effects.acts ? retest(statement, what) : nullptr)
      result->children = {again};
    return {result};
  }
  // The assertion fails in the step of its last access.
  result->children = {makeStatement(Statement::Kind::Block, statement.range),
                      makeAction(makeAtomic(statement.range, {claimOf(DataTyper::constantBool(false, e.range))}))};
  return {makeStatement(Statement::Kind::Block, statement.range,
                        {makeStatement(Statement::Kind::Prelude, statement.range, {result}),
                         makeAction(makeAtomic(statement.range, {}))})};
}

//===----------------------------------------------------------------------===//
// Steps
//===----------------------------------------------------------------------===//

ComponentElaborator::Flow ComponentElaborator::simple(const ast::SimpleStatement &step, SMRange range) {
  using Kind = ast::SimpleStatement::Kind;
  bool assigns = step.kind == Kind::Assign || step.kind == Kind::Step;
  const ast::LabelElement *changed = assigns ? step.target : step.place;
  bool changesShared = changed && isShared(changed->parts.front().name);
  const ast::CallExpr *call = assigns && !changesShared && !step.op ? directCall(step.value) : nullptr;
  Operands operands = indicesOf(step.target);
  append_range(operands, indicesOf(step.place));
  append_range(operands, call ? operandsOf(*call) : Operands{step.value});
  append_range(operands, step.arguments);
  if (!assigns && step.kind != Kind::Call && isQueue(*step.target))
    return inOrder(step.range, operands, Use::Access, [&] { return useQueue(step); });
  Use use = Use::Access;
  if (changesShared && (step.op || step.place) && !changesMember(step))
    use = Use::Accesses;
  else if (assigns && !changesShared)
    use = useOf(call);
  else if (step.kind == Kind::Call && !isOperation(*step.target))
    use = any_of(step.target->parts, [&](const ast::LabelPart &part) { return isDataIndex(part); }) ? Use::Call
                                                                                                    : Use::Arguments;
  return inOrder(step.range, operands, use, [&] {
    return assigns                    ? assignment(step, call)
           : step.kind == Kind::Label ? plainLabel(step)
           : step.kind == Kind::Call  ? invoke({*step.target, step.arguments, range})
                                      : communication(step);
  });
}

ComponentElaborator::Flow ComponentElaborator::plainLabel(const ast::SimpleStatement &step) {
  const ast::LabelPart &first = step.target->parts.front();
  if (first.kind == ast::LabelPart::Kind::Name && !analyzer.isInLibrary(first.range)) {
    if (findSymbol(first.name) || (isShared(first.name) && !isMutex(first.name))) {
      diagnostics.error(step.target->range, "a variable is no statement")
          .note("an assignment is written `" + first.name + " = …;`");
      return {};
    }
    if (innerFunction(first.name)) {
      diagnostics.error(step.target->range,
                        "'" + first.name + "' is a function: call it with its arguments, `" + first.name + "(…);`");
      return {};
    }
  }
  return oneOf(casesOf(*step.target), step.range, [&](ArrayRef<LabelId> found, DataAction &action) {
    action.labels = found;
    return all_of(found, [&](LabelId label) { return checkLabel(label, *step.target); });
  });
}

/// The label begins with one of the prefixes of a call, if there are any. A shared channel does not keep that prefix.
static LabelId channelMeant(LabelId label, ArrayRef<LabelId> prefixes, const Model &model) {
  const LabelTable &table = *model.labels;
  for (LabelId prefix : prefixes)
    if (prefix != label && table.covers(prefix, label))
      if (std::optional<LabelId> own = table.find(table.after(prefix, label));
          own && is_contained(model.unprefixed, *own))
        return *own;
  return label;
}

ComponentElaborator::Flow ComponentElaborator::communication(const ast::SimpleStatement &step) {
  bool reads = step.kind == ast::SimpleStatement::Kind::Read;
  std::vector<LabelCase> cases = casesOf(*step.target);
  std::vector<LabelId> owners;
  for (const LabelCase &prefix : prefixes)
    append_range(owners, prefix.labels);
  for (LabelCase &one : cases)
    for (LabelId &label : one.labels)
      label = channelMeant(label, owners, *analyzer.model);
  // An index may have values for which there is no channel, as it may for an array.
  auto isDeclared = [&](const LabelCase &one) {
    return one.labels.size() != 1 || analyzer.channelNumbers.contains(one.labels.front());
  };
  auto hasItsName = [&](const ChannelModel &channel) {
    return is_contained(analyzer.model->labels->path(channel.label), PathPart(step.target->parts.front().name));
  };
  // A function that is read by itself may name a channel that only the prefix of a call completes.
  auto hasItBehindPrefix = [&](const ChannelModel &channel) {
    return hasItsName(channel) &&
           analyzer.model->labels->path(channel.label).front().text() != step.target->parts.front().name;
  };
  if (any_of(cases, isDeclared) || (isWithoutCaller && any_of(analyzer.model->channels, hasItBehindPrefix)) ||
      (typer.defersFailures &&
       (step.target->parts.front().name.empty() || any_of(analyzer.model->channels, hasItsName))))
    for (LabelCase &one : cases)
      if (!isDeclared(one))
        one = {{}, one.condition ? one.condition : DataTyper::constantBool(true, step.range)};
  bool hasPrelude = prelude->isSplit || needsPrelude(reads ? indicesOf(step.place) : Operands{step.value});
  std::optional<DataAction> first;
  return oneOf(cases, step.range, [&](ArrayRef<LabelId> found, DataAction &action) {
    if (found.size() != 1) {
      diagnostics.error(step.target->range, "a statement communicates on one channel")
          .note("`select { … or … }` chooses between several");
      return false;
    }
    if (std::optional<uint32_t> number = channel(found.front(), step.target->range)) {
      const DataAction *same = hasPrelude && first ? &*first : nullptr;
      bool good = reads ? read(*number, *step.place, action, same) : write(*number, *step.value, action, same);
      first = action;
      return good;
    }
    if (reads)
      place(*step.place);
    else if (!isa<ast::ListExpr>(step.value))
      typer.type(*step.value);
    return false;
  });
}

ComponentElaborator::Flow ComponentElaborator::assignment(const ast::SimpleStatement &step, const ast::CallExpr *call) {
  std::optional<DataTarget> target = changesMember(step) ? locate(*step.target) : place(*step.target);
  if (!target) {
    if (step.value && !isa<ast::ListExpr>(step.value) && formOf(*step.value) == CallForm::Formula)
      typer.type(*step.value);
    return {};
  }
  DataType type = target->type;
  if (call)
    return invoke({*call->label, call->arguments, step.range, &*target, formOf(*call)});
  if (changesMember(step))
    return {changeMember(step, *target)};
  DataExprRef value;
  if (step.op) {
    DataExprRef old = load(*target);
    value = step.value ? typer.type(*step.value, type.isSet() ? &type : nullptr)
                       : DataTyper::constantInt(DynamicAPInt(1), step.opRange);
    value = value ? typer.binary(*step.op, step.opRange, old, value) : nullptr;
  } else {
    value = typer.type(*step.value, &type);
  }
  prelude->usesShared |= isSharedPlace(*target);
  value = typer.convert(value, type, nameOfPlace(*target));
  warnOutside(value, type);
  return {makeAssign(*target, value, step.range), true};
}

} // namespace tenon
