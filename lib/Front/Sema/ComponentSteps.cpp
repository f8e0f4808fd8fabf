//===- ComponentSteps.cpp - Guards, atomic blocks, operations -------------===//
//
// All of these become one DataAction::Kind::Atomic, whose statements Lower turns into a single step. What is declared
// within one is a temporary.
//
//===----------------------------------------------------------------------===//

#include "ComponentElaborator.h"
#include "SystemFlattener.h"

#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon {

ComponentElaborator::Flow ComponentElaborator::atomically(SMRange range, function_ref<Flow()> body) {
  extend(range);
  // An automaton joins guards, constraints and actions later, so all that these use counts as one step's.
  if (!isAtomic && !definition.isAutomaton)
    sharedInStep.reset();
  SaveAndRestore within(isAtomic, true);
  Flow flow = body();
  DataAction action = makeAtomic(range, {flow.statement});
  action.chosen = chosenValues();
  return {makeAction(std::move(action)), flow.completes};
}

/// The condition of an assumption, which stands behind the calls that it needs.
static DataExprRef lastCondition(const Statement &assumption) {
  return assumption.children.empty() ? assumption.action.value : lastCondition(*assumption.children.back());
}

ComponentElaborator::Flow ComponentElaborator::guarded(const ast::WhenStatement &statement) {
  // An `unfair` or `synchronized` within a step has an error of its own.
  if (!isa<ast::StepStatement, ast::AtomicStatement, ast::WhenStatement, ast::JumpStatement, ast::ReturnStatement,
           ast::EmptyStatement, ast::UnfairStatement, ast::SynchronizedStatement>(statement.step)) {
    diagnostics
        .error({statement.range.Start, statement.step->range.Start},
               "'when' guards one communication, call, action, assignment or `atomic` block")
        .note(isa<ast::IdleStatement>(statement.step)      ? "`idle` comes first: `idle when (…) …`"
              : isa<ast::ChooseStatement>(statement.step)  ? "`choose` comes first: `choose […] when (…) …`"
              : isa<ast::DeclareStatement>(statement.step) ? "declare the variable before it"
                                                           : "`when (…) atomic { … }` makes one step of several");
  }
  return atomically(statement.range, [&] {
    StatementRef guard = assumption(*statement.condition, "the condition of 'when'");
    SaveAndRestore deferred(typer.defersFailures,
                            typer.defersFailures || (guard && alwaysGives(false, lastCondition(*guard))));
    Flow step = this->statement(*statement.step);
    return Flow{makeStatement(Statement::Kind::Block, statement.range, {guard, step.statement}), step.completes};
  });
}

StatementRef ComponentElaborator::assumption(const ast::Expr &e, const Twine &what) {
  return inOrder(e.range, &e, Use::Local, [&] { return Flow{makeAssume(typer.condition(e, what))}; }).statement;
}

void ComponentElaborator::checkMark(StringRef word, SMRange range) {
  if (isAtomic)
    diagnostics.error(range, "'" + word + "' marks a place between steps, and this is within one")
        .note("write it in front of the step");
}

bool ComponentElaborator::compound(const ast::Action &action, DataAction &result) {
  using Kind = ast::SimpleStatement::Kind;
  bool assigns = action.kind == ast::Action::Kind::Assign;
  Operands operands = indicesOf(action.label);
  operands.push_back(action.value);
  if (!action.statement && !isQueue(*action.label) &&
      !(assigns ? needsPrelude(operands) || isShared(action.label->parts.front().name)
                : any_of(action.label->parts, [&](const ast::LabelPart &part) { return isDataIndex(part); })))
    return false;
  ast::SimpleStatement step;
  step.kind = assigns ? Kind::Assign : action.place ? Kind::Read : action.value ? Kind::Write : Kind::Label;
  step.range = action.range;
  step.target = action.label;
  step.place = action.place;
  step.value = action.value;
  result = actionOf(action, [&] { return action.statement ? statement(*action.statement) : simple(step, step.range); });
  return true;
}

DataAction ComponentElaborator::actionOf(const ast::Action &action, function_ref<Flow()> body) {
  if (&action == guardedAction || isa_and_nonnull<ast::AtomicStatement>(action.statement))
    return atomically(action.range, body).statement->action;
  extend(action.range);
  DataAction sequence = makeAtomic(action.range, {body().statement});
  sequence.kind = DataAction::Kind::Sequence;
  return sequence;
}

//===----------------------------------------------------------------------===//
// Indices that are data
//===----------------------------------------------------------------------===//

bool ComponentElaborator::isDataIndex(const ast::LabelPart &part) {
  return part.kind == ast::LabelPart::Kind::Index && part.index.kind == ast::IndexSpec::Kind::Expression &&
         !part.index.variable && anyPart(*part.index.low, [&](const ast::Expr &e) { return isData(e); });
}

/// There are none after an error.
std::vector<ComponentElaborator::LabelCase> ComponentElaborator::casesOf(const ast::LabelElement &label,
                                                                         bool isPrefix) {
  constexpr int64_t MaxAlternatives = 1024;
  if (isOffering) {
    diagnostics.error(
        label.range,
        "the body of an operation only computes: it cannot communicate, call an operation or do an action");
    return {};
  }
  LabelTable &table = *analyzer.model->labels;
  std::vector<LabelCase> cases = prefixes;
  auto append = [&](std::vector<LabelCase> ends) {
    if (cases.empty())
      return cases.swap(ends);
    for (const LabelCase &start : std::exchange(cases, {}))
      for (const LabelCase &end : ends) {
        cases.push_back({{},
                         start.condition && end.condition ? DataTyper::test(DataOp::And, start.condition, end.condition)
                         : start.condition                ? start.condition
                                                          : end.condition});
        for (LabelId first : start.labels)
          for (LabelId second : end.labels)
            cases.back().labels.push_back(table.extended(first, table.path(second)));
      }
  };
  unsigned errors = diagnostics.errorCount();
  for (ArrayRef<ast::LabelPart> rest = label.parts; !rest.empty();) {
    ArrayRef<ast::LabelPart> fixed = rest.take_until([&](const ast::LabelPart &part) { return isDataIndex(part); });
    std::vector<LabelCase> ends;
    for (const ast::LabelPart &part : fixed) {
      if (part.index.variable)
        diagnostics.error(part.index.variable->range, "a statement cannot declare an index variable")
            .note("write the index, or a range without a variable");
      for (const ast::Expr *bound : {part.index.low, part.index.high})
        if (bound)
          refuseData(*bound, "a range of indices", "a single index can be a variable");
    }
    if (diagnostics.errorCount() != errors)
      return {};
    if (!fixed.empty()) {
      Scope::Region region(analyzer.scope);
      const LabelPattern *pattern = analyzer.resolve(ast::LabelElement{label.range, fixed});
      analyzer.environment.resize(std::max<size_t>(analyzer.environment.size(), analyzer.scope.slotCount()));
      if (diagnostics.errorCount() != errors ||
          !analyzer.evaluator.expandAll(*pattern, analyzer.environment, ends.emplace_back().labels))
        return {};
    } else if (DataExprRef index = typer.type(*rest.front().index.low)) {
      // The index in the prefix of a call fails even if the function has no action that would use it.
      if (isPrefix && mayFail(*index))
        prelude->parts.push_back(makeAction(makeAtomic(
            prelude->range, {makeAssign(addTemporary("value", index->type, index->range), index, prelude->range)})));
      if (auto values = typer.valuesOf(*index, MaxAlternatives / std::max<int64_t>(std::ssize(cases), 1)))
        for (const DataExprRef &value : *values)
          ends.push_back(
              {{table.intern(toString(value->constant, value->type))}, DataTyper::test(DataOp::Equal, index, value)});
      else
        diagnostics
            .error(rest.front().index.range,
                   "this index has too many values: a name can stand for " + Twine(MaxAlternatives) + " alternatives")
            .note(
                "give its variables a range, such as `0..3`; that of a counter includes the value that ends its loop");
    }
    if (ends.empty())
      return {};
    append(std::move(ends));
    rest = rest.drop_front(std::max<size_t>(fixed.size(), 1));
  }
  return cases;
}

/// A case that has a condition and no label goes to ERROR.
ComponentElaborator::Flow ComponentElaborator::oneOf(ArrayRef<LabelCase> cases, SMRange range,
                                                     function_ref<bool(ArrayRef<LabelId>, DataAction &)> describe) {
  std::shared_ptr<Statement> choice = makeStatement(Statement::Kind::Select, range),
                             failure = makeStatement(Statement::Kind::Assert, range);
  failure->condition = DataTyper::constantBool(false, range);
  for (const LabelCase &one : cases) {
    DataAction action;
    action.range = range;
    bool fails = one.condition && one.labels.empty();
    if (!fails && !describe(one.labels, action))
      return {};
    if (!one.condition)
      return {makeAction(action), true};
    DataAction picks = makeAssume(one.condition)->action;
    picks.isBranch = true;
    choice->children.push_back(
        makeStatement(Statement::Kind::Block, range, {makeAction(picks), fails ? failure : makeAction(action)}));
  }
  return cases.empty() ? Flow() : atomically(range, [&] { return Flow{choice, true}; });
}

//===----------------------------------------------------------------------===//
// Operations
//===----------------------------------------------------------------------===//

void ComponentElaborator::receive(const DataTarget &target) {
  if (target.variable >= FirstTemporary)
    for (const DataTarget &part : scalarsOf(target))
      component.received.push_back(part.variable);
}

std::optional<uint32_t> ComponentElaborator::operationChannel(LabelId label, StringRef name, SMRange range) {
  std::vector<ChannelModel> &channels = analyzer.model->channels;
  std::string text = sourceName(analyzer.model->labels->path(label));
  if (auto channel = analyzer.channelNumbers.find(label); channel != analyzer.channelNumbers.end()) {
    diagnostics.error(range, "'" + text + "' is the name of a channel and of an operation")
        .note(channels[channel->second].range, "the channel is declared here");
    return std::nullopt;
  }
  auto [entry, isNew] = analyzer.operationNumbers.try_emplace(label, static_cast<uint32_t>(channels.size()));
  if (isNew)
    channels.push_back({label, text, {}, analyzer.operations[name].range, analyzer.operations[name].message});
  return entry->second;
}

void ComponentElaborator::offer(const ast::FunctionStatement &operation) {
  const ast::Identifier &name = operation.name;
  std::shared_ptr<const MessageType> message = analyzer.operations[name.name].message;
  std::optional<uint32_t> number =
      message && operation.body ? operationChannel(analyzer.model->labels->intern(name.name), name.name, name.range)
                                : std::nullopt;
  if (!number)
    return;
  if (is_contained(component.reads, *number))
    diagnostics.error(name.range, "duplicate operation '" + name.name + "'");
  extend(name.range);
  analyzer.model->hasIdle = true;
  component.reads.push_back(*number);
  SaveAndRestore atomic(isAtomic, true), offering(isOffering, true);
  sharedInStep.reset();
  Block region(*this);
  DataAction take, reply;
  take.kind = DataAction::Kind::Read;
  take.channel = *number;
  if (!operation.formals.empty())
    take.target.range = {operation.formals.front().type.range.Start, operation.formals.back().name.range.End};
  for (auto [formal, type] : zip(operation.formals, message->parameters)) {
    DataTarget parameter = addVariable(&formal, formal.name, type, true);
    receive(parameter);
    append_range(take.target.parts, scalarsOf(parameter));
  }
  StatementRef guard = operation.guard ? assumption(*operation.guard, "the condition of 'when'") : nullptr;
  DataTarget result = addTemporary(name.name.str(), message->result.value_or(DataType()), name.range);
  reply.kind = DataAction::Kind::Reply;
  reply.value = valueAt(result);
  Flow body = bodyOf({&operation, &result}, /*mustReturn=*/true);
  component.operations.push_back(makeAtomic(
      operation.range, {makeAction(take), guard, body.statement, message->result ? makeAction(reply) : nullptr}));
}

bool ComponentElaborator::isOperation(const ast::LabelElement &callee) const {
  return callsMutex(callee) || (analyzer.operations.contains(callee.parts.back().name) && !functionOf(callee));
}

ComponentElaborator::Flow ComponentElaborator::callOperation(const ast::LabelElement &callee,
                                                             ArrayRef<const ast::Expr *> arguments, SMRange range,
                                                             const DataTarget *result) {
  StringRef name = callee.parts.back().name;
  auto [declared, message] = analyzer.operations[name];
  if (!message || !checkArguments({name, declared}, message->parameters.size(), range, arguments.size()) ||
      (result && !checkResult({name, declared}, message->result, range, *result)))
    return {};
  std::vector<LabelCase> cases = casesOf(callee);
  std::vector<DataExprRef> scalars;
  for (auto [i, argument, type] : enumerate(arguments, message->parameters)) {
    DataExprRef value = typer.typeAs(*argument, type, "parameter " + Twine(i + 1) + " of '" + name + "'");
    if (!value)
      return {};
    warnOutside(value, type);
    append_range(scalars, scalarsOf(value));
  }
  DataAction call;
  call.kind = DataAction::Kind::Call;
  call.range = range;
  call.value = DataTyper::make(
      DataOp::Aggregate, {},
      arguments.empty() ? SMRange() : SMRange(arguments.front()->range.Start, arguments.back()->range.End), scalars);
  if (message->result) {
    DataTarget returned = addTemporary(name.str() + "()", *message->result, range);
    receive(returned);
    call.target = withParts(result ? *result : returned);
  }
  extend(range);
  component.calls.push_back({callee.range, {}});
  return oneOf(cases, range, [&](ArrayRef<LabelId> found, DataAction &action) {
    std::vector<StatementRef> alternatives;
    for (LabelId label : found) {
      std::optional<uint32_t> number = operationChannel(label, name, callee.range);
      if (!number)
        return false;
      component.writes.push_back(call.channel = *number);
      component.calls.back().channels.push_back(*number);
      alternatives.push_back(noting && result ? notedCall(call, *analyzer.operations[name].message) : makeAction(call));
    }
    action = makeAtomic(range, {makeStatement(Statement::Kind::Select, range, alternatives)});
    return true;
  });
}

} // namespace tenon
