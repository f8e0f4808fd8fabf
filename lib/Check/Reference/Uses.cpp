//===- Uses.cpp - The alphabet of a component -----------------------------===//

#include "UseFinder.h"

#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon::reference {

MentionedNames Machine::collectMentionedNames(const ast::LabelSet *extension) && {
  return UseFinder(std::move(*this)).run(extension);
}

MentionedNames Machine::UseFinder::run(const ast::LabelSet *extension) {
  const ast::ComponentDefinition *component = machine.instance->component;
  ArrayRef<const ast::Statement *> items = component ? component->items : ArrayRef<const ast::Statement *>();
  machine.declareParameters();
  for (Variable &parameter : machine.thread.variables)
    if (!parameter.isConstant())
      parameter = variableWithUnknownValue(*parameter.name, *parameter.value.type);
  for (const ast::Statement *item : items)
    visit(item);
  for (const ast::LocalProcess &local : machine.instance->localProcesses) {
    foundNames.hasAccept |= local.mark == ast::LocalProcess::Mark::Accept;
    forEachExpansion(local.indices, Variable::Lifetime::FspParameterOrIndex, [&] {
      visit(local.body);
      return true;
    });
  }
  for (const ast::Statement *item : items)
    if (const auto *offered = dyn_cast<ast::FunctionStatement>(item);
        offered && offered->isOperation && offered->body) {
      const Channel &signature = file.signature(offered->name.name);
      foundNames.readChannels[file.internLabel(signature.name)] = &signature;
      Variables parameters;
      for (auto [formal, type] : zip(offered->formals, signature.type->parts))
        parameters.push_back(variableWithUnknownValue(formal.name, *type));
      visitBody(*offered, std::move(parameters));
    }
  if (component && component->crash.isValid())
    foundNames.actions.insert(file.internLabel({component->restarts ? "restart" : "crash"}));
  // In a component's alphabet extension, a channel's name counts as both reading and writing that channel.
  for (const Datum &label : extension ? machine.membersOf(*extension) : std::vector<Datum>())
    if (InternedLabel name = file.internLabel(label.labelWords()); component && file.channel(*name))
      foundNames.readChannels[name] = foundNames.writtenChannels[name] = file.channel(*name);
    else
      foundNames.actions.insert(name);
  return std::move(foundNames);
}

//===----------------------------------------------------------------------===//
// Scopes and labels
//===----------------------------------------------------------------------===//

void Machine::UseFinder::withNewScope(function_ref<void()> visit) {
  machine.thread.frames.emplace_back();
  visit();
  machine.thread.frames.pop_back();
}

/// Calls `visit` in the scope of each combination of index values, until it returns false.
void Machine::UseFinder::forEachExpansion(ArrayRef<ast::IndexSpec> indices, Variable::Lifetime lifetime,
                                          function_ref<bool()> visit) {
  if (indices.empty())
    return withNewScope([&] { visit(); });
  const ast::IndexSpec &index = indices.front();
  for (const ast::Expr *operand : operandsOf(index))
    this->visit(operand);
  Domain domain =
      lifetime == Variable::Lifetime::FspParameterOrIndex ? Domain(machine.valuesOf(index)) : domainByTypes(index);
  if (lifetime == Variable::Lifetime::Scoped) // The variable of a `for` is not a constant, so only its type is known.
    domain = Domain::unknown(domain.size() > 0 ? *domain[0].type : intType());
  bool canContinue = true;
  for (uint32_t i = 0, size = domain.size(); i < size; ++i) {
    withNewScope([&] {
      if (Datum value = domain[i]; index.variable)
        declare({&*index.variable, value,
                 value.containsKind(Datum::Kind::Undefined) ? Variable::Lifetime::Scoped : lifetime});
      this->visit(index.filter);
      forEachExpansion(indices.drop_front(), lifetime, [&] { return canContinue = visit(); });
    });
    if (!canContinue || !file.canContinue())
      return;
  }
}

/// Appends all expansions of `parts` to each of the labels. Calls `visit` with the results, once for each value of the
/// index variables that the parts bind, such as `i` in `a[i:R]`.
void Machine::UseFinder::forEachExpansion(ArrayRef<ast::LabelPart> parts, Labels labels,
                                          function_ref<void(const Labels &)> visit, bool isChannel) {
  if (parts.empty())
    return visit(labels);
  auto goOn = [&](ArrayRef<Datum> values) {
    Labels longer;
    for (const LabelWords &label : labels)
      for (const Datum &value : values)
        longer.push_back(concatLabels(label, value.labelWords()));
    forEachExpansion(parts.drop_front(), std::move(longer), visit, isChannel);
    return true;
  };
  const ast::LabelPart &part = parts.front();
  if (part.index.variable)
    forEachExpansion(part.index, Variable::Lifetime::FspParameterOrIndex,
                     [&] { return goOn(machine.findVariable(part.index.variable->name)->value); });
  else if (part.kind == ast::LabelPart::Kind::Index && !machine.isSetOrRange(part.index) &&
           !machine.isPlainFsp(*part.index.low))
    goOn(valuesOf(*part.index.low, isChannel));
  else
    goOn(machine.valuesOf(part));
}

/// Records a label under each prefix of the current call. In `m.f()`, all labels get the prefix `m`, except shared
/// channels.
void Machine::UseFinder::addLabel(ast::SimpleStatement::Kind kind, const LabelWords &label, bool isComputed) {
  using Kind = ast::SimpleStatement::Kind;
  for (const LabelWords &prefix : prefixes) {
    const Channel *channel = file.channel(file.sharedChannels.contains(label) ? label : concatLabels(prefix, label));
    if (channel && channel->outputEnd && kind == Kind::Read)
      channel = channel->outputEnd;
    if (kind == Kind::Label && file.clearsUndeclaredChannel(concatLabels(prefix, label), isComputed || !prefix.empty()))
      continue;
    if (kind == Kind::Label)
      foundNames.actions.insert(file.internLabel(concatLabels(prefix, label)));
    else if (channel)
      (kind == Kind::Read ? foundNames.readChannels : foundNames.writtenChannels)[file.internLabel(channel->name)] =
          channel;
  }
}

void Machine::UseFinder::recordSharedVariableUse(StringRef name) {
  if (machine.findShared(name) && !machine.findVariable(name))
    foundNames.sharedVariableNames.insert(name);
}

void Machine::UseFinder::visitIndices(const ast::LabelElement &label) {
  for (const ast::LabelPart &part : label.parts)
    visit(part.index.low);
}

void Machine::UseFinder::visitLvalue(const ast::LabelElement &place) {
  recordSharedVariableUse(place.parts.front().name);
  visitIndices(place);
}

//===----------------------------------------------------------------------===//
// The automaton form
//===----------------------------------------------------------------------===//

/// Visits the alternatives of a process body, except those that a constant `when` or `if` excludes.
void Machine::UseFinder::visit(const ast::ProcessBody *body) {
  if (const auto *conditional = dyn_cast_or_null<ast::IfBody>(body)) {
    for (const ast::IfBody::Branch &branch : conditional->branches)
      if (isTrue(machine.evaluateStatically(*branch.condition).number))
        return visit(branch.body);
    return visit(conditional->otherwise);
  }
  // A guard with a typed constant that FSP cannot represent, such as a real, counts as a guard on variables. It
  // therefore never excludes its alternative from the alphabet.
  auto isBeyondFsp = [&](const ast::Expr &part) {
    const auto *name = dyn_cast<ast::NameExpr>(&part);
    Datum value = name && !machine.findVariable(name->name) ? file.typedConstants.lookup(name->name) : Datum();
    return value.type && value.type != &boolType() &&
           (value.type != &intType() || value.number.numerator < INT32_MIN || value.number.numerator > INT32_MAX);
  };
  if (const auto *choice = dyn_cast_or_null<ast::ChoiceBody>(body))
    for (const ast::Alternative *alternative : choice->alternatives) {
      const ast::Expr *guard = alternative->guard;
      if (guard && machine.isPlainFsp(*guard) && !ast::anySubexpression(*guard, isBeyondFsp) &&
          !isTrue(machine.evaluateStatically(*guard).number))
        continue;
      visit(guard);
      visit(alternative->actions, alternative->body);
    }
}

void Machine::UseFinder::visit(ArrayRef<const ast::Action *> actions, const ast::ProcessBody *body) {
  while (!actions.empty()) {
    const ast::Action &action = *std::exchange(actions, actions.drop_front()).front();
    if (!action.label)
      visit(action.statement);
    else if (const ast::Expr *constraint = machine.constraintOf(action))
      visit(constraint);
    else if (none_of(action.label->parts, [](const ast::LabelPart &part) { return part.index.variable.has_value(); }))
      visit(statementOf(action));
    else
      return visit(statementOf(action), [&] { visit(actions, body); });
  }
  visit(body);
}

//===----------------------------------------------------------------------===//
// Statements
//===----------------------------------------------------------------------===//

/// Visits a simple statement, and then calls `then` in the scope of the indices that its label declares.
void Machine::UseFinder::visit(const ast::SimpleStatement &simple, function_ref<void()> then) {
  using Kind = ast::SimpleStatement::Kind;
  if (simple.kind == Kind::Call) {
    for (const ast::Expr *argument : simple.arguments)
      visit(argument);
    visitIndices(*simple.target);
    return visitCall(*simple.target, simple.arguments);
  }
  auto isComputed = [&](const ast::LabelPart &part) {
    return part.kind == ast::LabelPart::Kind::Index && !machine.isSetOrRange(part.index) &&
           !machine.isPlainFsp(*part.index.low);
  };
  auto finish = [&](const Labels &labels) {
    for (const LabelWords &label : labels)
      addLabel(simple.kind, label, any_of(simple.target->parts, isComputed));
    visitIndices(*simple.target);
    visit(simple.value);
    if (simple.place)
      visitLvalue(*simple.place);
    then();
  };
  bool mayBeChannel = simple.kind != Kind::Label || simple.target->parts.back().name.ends_with("clear");
  if (simple.kind != Kind::Assign && simple.kind != Kind::Step && !machine.sharedChannelNamedBy(*simple.target))
    return forEachExpansion(simple.target->parts, Labels(1), finish, mayBeChannel);
  recordSharedVariableUse(simple.target->parts.front().name);
  finish({});
  if (isInPureFunction)
    updateBoundsOnAssignment(simple);
}

void Machine::UseFinder::visit(const ast::Declaration &declaration) {
  Thread &thread = machine.thread;
  for (const ast::Declarator &item : declaration.items) {
    visit(item.initial);
    const Type &type = machine.typeOf(declaration.type, item.sizes);
    std::optional<Variable> fixed = machine.asConstant(declaration, item);
    if (thread.frames.empty()) {
      thread.variables.push_back(fixed.value_or(variableWithUnknownValue(item.name, type)));
      ++thread.declaredCount;
    } else if (fixed) {
      declare(std::move(*fixed));
    } else {
      declare(isInPureFunction && item.initial ? boundedVariable(*item.initial, item.name, type)
                                               : variableWithUnknownValue(item.name, type));
    }
  }
}

void Machine::UseFinder::visitBlock(ArrayRef<const ast::Statement *> items) {
  withNewScope([&] {
    for (const ast::Statement *item : items)
      visit(item);
  });
}

void Machine::UseFinder::visitChildren(const ast::Statement &statement) {
  ast::forEachChild(&statement, [&](ast::Node child) {
    if (const auto *inner = child.as<ast::Statement>())
      visitBlock(inner);
    else if (const auto *declaration = child.as<ast::Declaration>())
      visit(*declaration);
    else if (const auto *simple = child.as<ast::SimpleStatement>())
      visit(*simple);
    else
      visit(child.as<ast::Expr>());
  });
}

void Machine::UseFinder::visit(const ast::SynchronizedStatement &locked) {
  if (locked.lock)
    visitIndices(*locked.lock);
  if (locked.lock && machine.isMutex(*locked.lock))
    recordSharedVariableUse(locked.lock->parts.front().name);
  else
    for (StringRef operation : {"lock", "unlock"})
      addOperationCalls(locked.lock ? locked.lock->parts : ArrayRef<ast::LabelPart>(), operation);
  visitBlock(locked.body);
}

void Machine::UseFinder::visit(const ast::Statement *statement) {
  if (!statement || isa<ast::FunctionStatement>(statement))
    return;
  const auto *atomic = dyn_cast<ast::AtomicStatement>(statement);
  const auto *guarded = dyn_cast<ast::WhenStatement>(statement);
  SaveAndRestore oneStep(isAtomic, isAtomic || atomic || (guarded && machine.isOneStep(*guarded)));
  foundNames.hasFairness |= isa<ast::FairStatement>(statement);
  if (atomic && atomic->name)
    for (const LabelWords &prefix : prefixes) {
      InternedLabel name = file.internLabel(concatLabels(prefix, atomic->name->parts.front().name.str()));
      foundNames.actions.insert(name);
      foundNames.stepNames.insert(name);
    }
  if (const auto *block = dyn_cast<ast::BlockStatement>(statement)) {
    visitBlock(block->items);
  } else if (const auto *back = dyn_cast<ast::ReturnStatement>(statement)) {
    visit(back->value);
    if (returnBounds && back->value)
      returnBounds->push_back(boundsOf(*back->value));
  } else if (isa<ast::LoopStatement>(statement)) {
    withNewScope([&] { visitChildren(*statement); });
  } else if (const auto *select = dyn_cast<ast::SelectStatement>(statement)) {
    for (ArrayRef<const ast::Statement *> branch : select->branches)
      visitBlock(branch);
  } else if (const auto *chosen = dyn_cast<ast::ChooseStatement>(statement)) {
    forEachExpansion(chosen->indices, Variable::Lifetime::Constant, [&] {
      visit(chosen->body);
      return true;
    });
  } else if (const auto *each = dyn_cast<ast::ForEachStatement>(statement)) {
    forEachExpansion(each->indices, Variable::Lifetime::Scoped, [&] {
      visit(each->body);
      return true;
    });
  } else if (const auto *idle = dyn_cast<ast::IdleStatement>(statement)) {
    foundNames.hasIdle = true;
    visit(idle->marked);
  } else if (const auto *locked = dyn_cast<ast::SynchronizedStatement>(statement)) {
    visit(*locked);
  } else if (const auto *jump = dyn_cast<ast::JumpStatement>(statement)) {
    foundNames.hasAccept |= jump->word == ast::JumpStatement::Word::Accept && machine.instance->localProcesses.empty();
  } else {
    visitChildren(*statement);
  }
}

//===----------------------------------------------------------------------===//
// Expressions and calls
//===----------------------------------------------------------------------===//

void Machine::UseFinder::visit(const ast::Expr *e) {
  if (!e || !machine.instance->component)
    return;
  const auto *quantifier = dyn_cast<ast::QuantifierExpr>(e);
  visit(quantifier ? quantifier->otherwise : nullptr);
  if (quantifier)
    return forEachExpansion(quantifier->indices, Variable::Lifetime::Constant,
                            [&, hasSideEffects = machine.effectsOf(*e).hasSideEffects] {
                              visit(quantifier->operand);
                              return hasSideEffects;
                            });
  if (const auto *name = dyn_cast<ast::NameExpr>(e))
    recordSharedVariableUse(name->name);
  if (const auto *path = dyn_cast<ast::PathExpr>(e))
    recordSharedVariableUse(path->root.name);
  for (const ast::Expr *operand : subexpressionsOf(*e))
    visit(operand);
  if (const ast::LabelElement *callee = calleeOf(*e, file))
    visitCall(*callee, cast<ast::CallExpr>(e)->arguments);
}

void Machine::UseFinder::addOperationCalls(ArrayRef<ast::LabelPart> provider, StringRef operation) {
  forEachExpansion(provider, prefixes, [&](const Labels &labels) {
    for (const LabelWords &label : labels)
      foundNames.writtenChannels[file.internLabel(concatLabels(label, operation.str()))] = &file.signature(operation);
  });
}

/// Visits the body of a called function. A parameter gets the interval of its argument, unless the parameter or the
/// argument can change during the call.
void Machine::UseFinder::visitCall(const ast::LabelElement &callee, ArrayRef<const ast::Expr *> arguments,
                                   std::vector<Bounds> *results) {
  foundNames.hasIdle |= callee.form == ast::CallForm::Spawn;
  if (callee.parts.size() == 1 && machine.resolveBuiltin(callee) != Builtin::None)
    return;
  if (machine.callsMutex(callee) || machine.resolveBuiltin(callee) != Builtin::None)
    return recordSharedVariableUse(callee.parts.front().name);
  const ast::FunctionStatement *function = machine.resolveFunction(callee);
  if (!function)
    return addOperationCalls(callee.parts.drop_back(), callee.parts.back().name);
  Effects effects = machine.effectsOf(*function, machine.callers());
  bool isFormula = effects.isPureComputation() && !effects.readsShared && !effects.declaresRangesOrCompounds;
  if (!results && effects.isPureComputation() && !effects.readsShared)
    return;
  Variables parameters;
  for (auto [formal, type, argument] :
       zip(function->formals, machine.parameterRecordTypeOf(*function).parts, arguments)) {
    if (file.isReference(formal)) {
      std::vector<Datum> unknowns(lvalueOf(*argument).steps.size());
      ArrayRef<Datum> indices = unknowns;
      parameters.push_back(*machine.referenceTo(lvalueOf(*argument), formal.name, indices));
      continue;
    }
    bool stands = isFormula ||
                  (!is_contained(effects.assignedLocals, formal.name.name) && isStableDuringCall(*argument, effects));
    parameters.push_back(stands ? boundedVariable(*argument, formal.name, *type)
                                : variableWithUnknownValue(formal.name, *type));
  }
  forEachExpansion(callee.parts.drop_back(), prefixes, [&](const Labels &labels) {
    SaveAndRestore longer(prefixes, labels);
    SaveAndRestore wanted(returnBounds, results);
    SaveAndRestore computing(isInPureFunction, isFormula);
    visitBody(*function, parameters);
  });
}

void Machine::UseFinder::visitBody(const ast::FunctionStatement &function, Variables parameters) {
  withNewScope([&] {
    machine.thread.frames.back() = {.node = &function,
                                    .values = {Datum::ofLabelWords({})},
                                    .locals = std::move(parameters),
                                    .visibility = machine.instance->defines(function) ? Frame::Visibility::Component
                                                                                      : Frame::Visibility::File};
    visit(function.guard);
    visit(function.body);
  });
}

} // namespace tenon::reference
