//===- Uses.cpp - The alphabet of a component -----------------------------===//

#include "UseFinder.h"

#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon::reference {

Uses Machine::uses(const ast::LabelSet *extension) && {
  return UseFinder(std::move(*this)).run(extension);
}

Uses Machine::UseFinder::run(const ast::LabelSet *extension) {
  const ast::ComponentDefinition *component = machine.instance->component;
  ArrayRef<const ast::Statement *> items = component ? component->items : ArrayRef<const ast::Statement *>();
  machine.declareParameters();
  for (Variable &parameter : machine.thread.variables)
    if (!parameter.isConstant())
      parameter = unknown(*parameter.name, *parameter.value.type);
  for (const ast::Statement *item : items)
    visit(item);
  for (const ast::LocalProcess &local : machine.instance->locals) {
    found.hasAccept |= local.mark == ast::LocalProcess::Mark::Accept;
    forEach(local.indices, Variable::Lifetime::Index, [&] {
      visit(local.body);
      return true;
    });
  }
  for (const ast::Statement *item : items)
    if (const auto *offered = dyn_cast<ast::FunctionStatement>(item);
        offered && offered->isOperation && offered->body) {
      const Channel &signature = file.signature(offered->name.name);
      found.reads[file.nameOf(signature.name)] = &signature;
      Variables parameters;
      for (auto [formal, type] : zip(offered->formals, signature.type->parts))
        parameters.push_back(unknown(formal.name, *type));
      visitBody(*offered, std::move(parameters));
    }
  if (component && component->crash.isValid())
    found.actions.insert(file.nameOf({component->restarts ? "restart" : "crash"}));
  // In a component's alphabet extension, a channel's name counts as both reading and writing that channel.
  for (const Datum &label : extension ? machine.membersOf(*extension) : std::vector<Datum>())
    if (Name name = file.nameOf(label.words()); component && file.channel(*name))
      found.reads[name] = found.writes[name] = file.channel(*name);
    else
      found.actions.insert(name);
  return std::move(found);
}

//===----------------------------------------------------------------------===//
// Scopes and labels
//===----------------------------------------------------------------------===//

void Machine::UseFinder::within(function_ref<void()> visit) {
  machine.thread.frames.emplace_back();
  visit();
  machine.thread.frames.pop_back();
}

/// Calls `visit` in the scope of each combination of index values, until it returns false.
void Machine::UseFinder::forEach(ArrayRef<ast::IndexSpec> indices, Variable::Lifetime lifetime,
                                 function_ref<bool()> visit) {
  if (indices.empty())
    return within([&] { visit(); });
  const ast::IndexSpec &index = indices.front();
  for (const ast::Expr *operand : operandsOf(index))
    this->visit(operand);
  Domain domain = lifetime == Variable::Lifetime::Index ? Domain(machine.valuesOf(index)) : domainByTypes(index);
  if (lifetime == Variable::Lifetime::Scoped) // The variable of a `for` is not a constant, so only its type is known.
    domain = Domain::unknown(domain.size() > 0 ? *domain[0].type : intType());
  bool canContinue = true;
  for (uint32_t i = 0, size = domain.size(); i < size; ++i) {
    within([&] {
      if (Datum value = domain[i]; index.variable)
        declare({&*index.variable, value, value.has(Datum::Kind::Undefined) ? Variable::Lifetime::Scoped : lifetime});
      this->visit(index.filter);
      forEach(indices.drop_front(), lifetime, [&] { return canContinue = visit(); });
    });
    if (!canContinue || !file.canContinue())
      return;
  }
}

/// Appends all expansions of `parts` to each of the labels. Calls `visit` with the results, once for each value of the
/// index variables that the parts bind, such as `i` in `a[i:R]`.
void Machine::UseFinder::forEach(ArrayRef<ast::LabelPart> parts, Labels labels,
                                 function_ref<void(const Labels &)> visit, bool isChannel) {
  if (parts.empty())
    return visit(labels);
  auto goOn = [&](ArrayRef<Datum> values) {
    Labels longer;
    for (const Words &label : labels)
      for (const Datum &value : values)
        longer.push_back(followedBy(label, value.words()));
    forEach(parts.drop_front(), std::move(longer), visit, isChannel);
    return true;
  };
  const ast::LabelPart &part = parts.front();
  if (part.index.variable)
    forEach(part.index, Variable::Lifetime::Index,
            [&] { return goOn(machine.find(part.index.variable->name)->value); });
  else if (part.kind == ast::LabelPart::Kind::Index && !machine.isSetOrRange(part.index) &&
           !machine.isPlainFsp(*part.index.low))
    goOn(valuesOf(*part.index.low, isChannel));
  else
    goOn(machine.valuesOf(part));
}

/// Records a label under each prefix of the current call. In `m.f()`, all labels get the prefix `m`, except shared
/// channels.
void Machine::UseFinder::addLabel(ast::SimpleStatement::Kind kind, const Words &label, bool isComputed) {
  using Kind = ast::SimpleStatement::Kind;
  for (const Words &prefix : prefixes) {
    const Channel *channel = file.channel(file.sharedChannels.contains(label) ? label : followedBy(prefix, label));
    if (channel && channel->output && kind == Kind::Read)
      channel = channel->output;
    if (kind == Kind::Label && file.clearsUndeclared(followedBy(prefix, label), isComputed || !prefix.empty()))
      continue;
    if (kind == Kind::Label)
      found.actions.insert(file.nameOf(followedBy(prefix, label)));
    else if (channel)
      (kind == Kind::Read ? found.reads : found.writes)[file.nameOf(channel->name)] = channel;
  }
}

void Machine::UseFinder::noteName(StringRef name) {
  if (machine.findShared(name) && !machine.find(name))
    found.shared.insert(name);
}

void Machine::UseFinder::visitIndices(const ast::LabelElement &label) {
  for (const ast::LabelPart &part : label.parts)
    visit(part.index.low);
}

void Machine::UseFinder::visitPlace(const ast::LabelElement &place) {
  noteName(place.parts.front().name);
  visitIndices(place);
}

//===----------------------------------------------------------------------===//
// The automaton form
//===----------------------------------------------------------------------===//

/// Visits the alternatives of a process body, except those that a constant `when` or `if` excludes.
void Machine::UseFinder::visit(const ast::ProcessBody *body) {
  if (const auto *conditional = dyn_cast_or_null<ast::IfBody>(body)) {
    for (const ast::IfBody::Branch &branch : conditional->branches)
      if (isTrue(machine.compute(*branch.condition).number))
        return visit(branch.body);
    return visit(conditional->otherwise);
  }
  // A guard with a typed constant that FSP cannot represent, such as a real, counts as a guard on variables. It therefore
  // never excludes its alternative from the alphabet.
  auto isBeyondFsp = [&](const ast::Expr &part) {
    const auto *name = dyn_cast<ast::NameExpr>(&part);
    Datum value = name && !machine.find(name->name) ? file.typedConstants.lookup(name->name) : Datum();
    return value.type && value.type != &boolType() &&
           (value.type != &intType() || value.number.numerator < INT32_MIN || value.number.numerator > INT32_MAX);
  };
  if (const auto *choice = dyn_cast_or_null<ast::ChoiceBody>(body))
    for (const ast::Alternative *alternative : choice->alternatives) {
      const ast::Expr *guard = alternative->guard;
      if (guard && machine.isPlainFsp(*guard) && !ast::anySubexpression(*guard, isBeyondFsp) &&
          !isTrue(machine.compute(*guard).number))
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
    for (const Words &label : labels)
      addLabel(simple.kind, label, any_of(simple.target->parts, isComputed));
    visitIndices(*simple.target);
    visit(simple.value);
    if (simple.place)
      visitPlace(*simple.place);
    then();
  };
  bool mayBeChannel = simple.kind != Kind::Label || simple.target->parts.back().name.ends_with("clear");
  if (simple.kind != Kind::Assign && simple.kind != Kind::Step && !machine.queueOf(*simple.target))
    return forEach(simple.target->parts, Labels(1), finish, mayBeChannel);
  noteName(simple.target->parts.front().name);
  finish({});
  if (isInPureFunction)
    followAssignment(simple);
}

void Machine::UseFinder::visit(const ast::Declaration &declaration) {
  Thread &thread = machine.thread;
  for (const ast::Declarator &item : declaration.items) {
    visit(item.initial);
    const Type &type = machine.typeOf(declaration.type, item.sizes);
    std::optional<Variable> fixed = machine.asConstant(declaration, item);
    if (thread.frames.empty()) {
      thread.variables.push_back(fixed.value_or(unknown(item.name, type)));
      ++thread.declared;
    } else if (fixed) {
      declare(std::move(*fixed));
    } else {
      declare(isInPureFunction && item.initial ? boundedVariable(*item.initial, item.name, type)
                                               : unknown(item.name, type));
    }
  }
}

void Machine::UseFinder::visitBlock(ArrayRef<const ast::Statement *> items) {
  within([&] {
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
    noteName(locked.lock->parts.front().name);
  else
    for (StringRef operation : {"lock", "unlock"})
      addCalls(locked.lock ? locked.lock->parts : ArrayRef<ast::LabelPart>(), operation);
  visitBlock(locked.body);
}

void Machine::UseFinder::visit(const ast::Statement *statement) {
  if (!statement || isa<ast::FunctionStatement>(statement))
    return;
  const auto *atomic = dyn_cast<ast::AtomicStatement>(statement);
  const auto *guarded = dyn_cast<ast::WhenStatement>(statement);
  SaveAndRestore oneStep(isAtomic, isAtomic || atomic || (guarded && machine.isOneStep(*guarded)));
  found.hasFairness |= isa<ast::FairStatement>(statement);
  if (atomic && atomic->name)
    for (const Words &prefix : prefixes) {
      Name name = file.nameOf(followedBy(prefix, atomic->name->parts.front().name.str()));
      found.actions.insert(name);
      found.steps.insert(name);
    }
  if (const auto *block = dyn_cast<ast::BlockStatement>(statement)) {
    visitBlock(block->items);
  } else if (const auto *back = dyn_cast<ast::ReturnStatement>(statement)) {
    visit(back->value);
    if (returnBounds && back->value)
      returnBounds->push_back(boundsOf(*back->value));
  } else if (isa<ast::LoopStatement>(statement)) {
    within([&] { visitChildren(*statement); });
  } else if (const auto *select = dyn_cast<ast::SelectStatement>(statement)) {
    for (ArrayRef<const ast::Statement *> branch : select->branches)
      visitBlock(branch);
  } else if (const auto *chosen = dyn_cast<ast::ChooseStatement>(statement)) {
    forEach(chosen->indices, Variable::Lifetime::Constant, [&] {
      visit(chosen->body);
      return true;
    });
  } else if (const auto *each = dyn_cast<ast::ForEachStatement>(statement)) {
    forEach(each->indices, Variable::Lifetime::Scoped, [&] {
      visit(each->body);
      return true;
    });
  } else if (const auto *idle = dyn_cast<ast::IdleStatement>(statement)) {
    found.hasIdle = true;
    visit(idle->marked);
  } else if (const auto *locked = dyn_cast<ast::SynchronizedStatement>(statement)) {
    visit(*locked);
  } else if (const auto *jump = dyn_cast<ast::JumpStatement>(statement)) {
    found.hasAccept |= jump->word == ast::JumpStatement::Word::Accept && machine.instance->locals.empty();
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
    return forEach(quantifier->indices, Variable::Lifetime::Constant,
                   [&, hasSideEffects = machine.effectsOf(*e).hasSideEffects] {
                     visit(quantifier->operand);
                     return hasSideEffects;
                   });
  if (const auto *name = dyn_cast<ast::NameExpr>(e))
    noteName(name->name);
  if (const auto *path = dyn_cast<ast::PathExpr>(e))
    noteName(path->root.name);
  for (const ast::Expr *operand : subexpressionsOf(*e))
    visit(operand);
  if (const ast::LabelElement *callee = calleeOf(*e, file))
    visitCall(*callee, cast<ast::CallExpr>(e)->arguments);
}

void Machine::UseFinder::addCalls(ArrayRef<ast::LabelPart> provider, StringRef operation) {
  forEach(provider, prefixes, [&](const Labels &labels) {
    for (const Words &label : labels)
      found.writes[file.nameOf(followedBy(label, operation.str()))] = &file.signature(operation);
  });
}

/// Visits the body of a called function. A parameter gets the interval of its argument, unless the parameter or the
/// argument can change during the call.
void Machine::UseFinder::visitCall(const ast::LabelElement &callee, ArrayRef<const ast::Expr *> arguments,
                                   std::vector<Bounds> *results) {
  found.hasIdle |= callee.form == ast::CallForm::Spawn;
  if (callee.parts.size() == 1 && machine.builtinAt(callee) != Builtin::None)
    return;
  if (machine.callsMutex(callee) || machine.builtinAt(callee) != Builtin::None)
    return noteName(callee.parts.front().name);
  const ast::FunctionStatement *function = machine.functionAt(callee);
  if (!function)
    return addCalls(callee.parts.drop_back(), callee.parts.back().name);
  Effects effects = machine.effectsOf(*function, machine.callers());
  bool isFormula = effects.onlyComputes() && !effects.readsShared && !effects.hasRanges;
  if (!results && effects.onlyComputes() && !effects.readsShared)
    return;
  Variables parameters;
  for (auto [formal, type, argument] : zip(function->formals, machine.parametersOf(*function).parts, arguments)) {
    if (file.isReference(formal)) {
      std::vector<Datum> unknowns(lvalueOf(*argument).steps.size());
      ArrayRef<Datum> indices = unknowns;
      parameters.push_back(*machine.referenceTo(lvalueOf(*argument), formal.name, indices));
      continue;
    }
    bool stands =
        isFormula || (!is_contained(effects.assigned, formal.name.name) && isStableDuringCall(*argument, effects));
    parameters.push_back(stands ? boundedVariable(*argument, formal.name, *type) : unknown(formal.name, *type));
  }
  forEach(callee.parts.drop_back(), prefixes, [&](const Labels &labels) {
    SaveAndRestore longer(prefixes, labels);
    SaveAndRestore wanted(returnBounds, results);
    SaveAndRestore computing(isInPureFunction, isFormula);
    visitBody(*function, parameters);
  });
}

void Machine::UseFinder::visitBody(const ast::FunctionStatement &function, Variables parameters) {
  within([&] {
    machine.thread.frames.back() = {.node = &function,
                                    .values = {Datum::ofPath({})},
                                    .locals = std::move(parameters),
                                    .visibility = machine.instance->defines(function) ? Frame::Visibility::Component
                                                                                      : Frame::Visibility::File};
    visit(function.guard);
    visit(function.body);
  });
}

} // namespace tenon::reference
