//===- Outline.cpp - The parts of a definition that can be edited ---------===//

#include "Outline.h"

#include "CodeContents.h"
#include "EditText.h"
#include "ErrorCheckProtection.h"

using namespace llvm;

namespace tenon {

bool isErrorBody(const ast::ProcessBody *body) {
  const auto *reference = dyn_cast_or_null<ast::ReferenceBody>(body);
  return reference && reference->target.name == "ERROR";
}

bool hasElseAlternative(const ast::ChoiceBody &choice) {
  return any_of(choice.alternatives, [](const ast::Alternative *alternative) {
    return alternative->actions.front()->kind == ast::Action::Kind::Else;
  });
}

const Outline::Variable *Outline::Scope::find(StringRef name) const {
  for (const Variable &variable : reverse(variables))
    if (variable.name == name)
      return &variable;
  return nullptr;
}

StringRef Outline::StepSequence::text() const {
  return textBetween(steps.front().text.begin(), steps.back().text.end());
}

std::vector<const Outline::Step *> Outline::simpleSteps() const {
  std::vector<const Step *> simple;
  for (const StepSequence &sequence : sequences)
    for (const Step &step : sequence.steps)
      if (step.isSimple)
        simple.push_back(&step);
  return simple;
}

/// Returns the source range of the head of a local process, such as `P[i:0..N]`.
static SMRange headOfLocalProcess(const ast::LocalProcess &local) {
  if (local.indices.empty())
    return local.name.range;
  StringRef bracket = codeTokensOf(spellingOf({local.indices.back().range.End, local.body->range.Start})).front().text;
  return {local.name.range.Start, SMLoc::getFromPointer(bracket.end())};
}

bool areInterchangeable(const SourceType &one, const SourceType &other) {
  if (one.labels && other.labels && one.labels != other.labels && one.type.isEnum() && other.type.isEnum())
    return normalizedCodeOf(spellingOf(one.labels->range)) == normalizedCodeOf(spellingOf(other.labels->range));
  return one.isNumber() ? other.isNumber() : one.type.valueType() == other.type.valueType();
}

Outline::Scope Outline::scopeAt(SMLoc place, Scope scope) const {
  for (const Symbol *symbol : meanings.variablesAt(place, definition))
    if (const auto *index = symbol->as<ast::IndexSpec>())
      scope.variables.push_back(
          {symbol->name, spellingOf({(index->set ? index->set->range : index->low->range).Start, index->range.End}),
           meanings.typeOf(*symbol)});
    else if (!symbol->type)
      scope.variables.push_back({symbol->name, {}});
    else if (symbol->sizes.empty())
      scope.variables.push_back({symbol->name, spellingOf(symbol->type->range), meanings.typeOf(*symbol),
                                 symbol->kind == SymbolKind::SharedVariable});
  return scope;
}

Outline::Outline(const ast::Definition &definition, const EditContext &editContext)
    : definition(definition), meanings(*editContext.meanings) {
  const Scope scope;
  auto begin = [&](const auto &own) {
    for (const ast::Parameter &parameter : own.parameters) {
      if (parameter.variable)
        continue;
      enclosingCode = {parameter.name.range.Start, parameter.defaultValue->range.End};
      add(parameter.defaultValue, {});
      expressions.back().scope = {};
    }
  };
  if (const auto *process = dyn_cast<ast::ProcessDefinition>(&definition)) {
    begin(*process);
    localProcesses = process->locals;
    alphabetExtension = process->extension;
  } else if (const auto *component = dyn_cast<ast::ComponentDefinition>(&definition)) {
    begin(*component);
    localProcesses = component->locals;
    alphabetExtension = component->extension;
    ArrayRef<const ast::Statement *> items = component->items;
    auto isHead = [&](const ast::Statement *item) {
      return isa<ast::FunctionStatement>(item) ||
             (isa<ast::DeclareStatement>(item) && CodeContents(item).calls.empty() &&
              !EffectFinder(meanings, editContext.systemDefinitions).effectsOf(item).readsShared);
    };
    for (Step unused; !items.empty() && (component->isAutomaton || isHead(items.front())); items = items.drop_front())
      add(*items.front(), scope, unused);
    addSequence(items, scope);
  } else if (const auto *composite = dyn_cast<ast::CompositeDefinition>(&definition)) {
    begin(*composite);
    for (Expression &parameter : expressions)
      parameter.isCompositionSize = true;
    add(composite->body, scope);
  } else if (const auto *function = dyn_cast<ast::FunctionDefinition>(&definition)) {
    Step unused;
    add(*function->function, scope, unused);
  }
  for (const ast::LocalProcess &local : localProcesses) {
    enclosingCode = headOfLocalProcess(local);
    for (const ast::IndexSpec &index : local.indices)
      add(index, scope);
    add(local.body, scope, &local);
  }
}

void Outline::add(const ast::Expr *expression, const Scope &scope, bool isCondition) {
  if (expression)
    expressions.push_back({.root = expression,
                           .scope = scopeAt(expression->range.Start, scope),
                           .isCondition = isCondition,
                           .enclosingCode = spellingOf(enclosingCode)});
}

void Outline::add(const ast::IndexSpec &index, const Scope &scope) {
  if (!index.setVariable())
    add(index.low, scope);
  add(index.high, scope);
  if (index.low && index.high && isa<ast::CompositeDefinition>(definition))
    expressions.back().isCompositionSize = expressions.end()[-2].isCompositionSize = true;
  add(index.filter, scope, /*isCondition=*/true);
}

void Outline::add(const ast::LabelElement *label, const Scope &scope) {
  for (const ast::LabelPart &part : label ? label->parts : ArrayRef<ast::LabelPart>()) {
    add(part.index, scope);
    for (const ast::LabelElement *member : part.set ? part.set->elements : ArrayRef<const ast::LabelElement *>())
      add(member, scope);
  }
}

void Outline::add(const ast::ProcessBody *body, const Scope &scope, const ast::LocalProcess *local) {
  if (!body || isErrorBody(body))
    return;
  if (const auto *reference = dyn_cast<ast::ReferenceBody>(body)) {
    nextStateReferences.emplace_back(reference, scopeAt(body->range.Start, scope));
    enclosingCode = reference->range;
    for (const ast::Expr *index : reference->indices)
      add(index, scope);
    for (const ast::SequentialCall &call : reference->calls)
      for (const ast::Expr *argument : call.arguments)
        add(argument, scope);
    return;
  }
  if (const auto *conditional = dyn_cast<ast::IfBody>(body)) {
    bool isTest = isErrorBody(conditional->otherwise) ||
                  any_of(conditional->branches, [](const auto &branch) { return isErrorBody(branch.body); });
    for (const ast::IfBody::Branch &branch : conditional->branches) {
      if (!isTest)
        expressions.push_back(
            {branch.condition, scopeAt(branch.condition->range.Start, scope), true, /*hasElseBranch=*/true});
      add(branch.body, scope);
      for (const ast::ProcessBody *branchBody : {branch.body, conditional->otherwise})
        if (branchBody && !isTest)
          conditionalBranches.emplace_back(spellingOf(body->range), spellingOf(branchBody->range));
    }
    return add(conditional->otherwise, scope);
  }
  Choice choice{spellingOf(body->range), {}, cast<ast::ChoiceBody>(body), local, scopeAt(body->range.Start, scope)};
  for (const ast::Alternative *alternative : choice.body->alternatives) {
    choice.branches.push_back(spellingOf(alternative->range));
    if (!isErrorBody(alternative->body))
      add(*alternative, *choice.body, scope);
  }
  choices.push_back(std::move(choice));
}

void Outline::add(const ast::Alternative &alternative, const ast::ChoiceBody &choice, const Scope &scope) {
  add(alternative.guard, scope, /*isCondition=*/true);
  StepSequence sequence{.steps = {}, .alternative = &alternative, .choice = &choice};
  for (const ast::Action *action : alternative.actions) {
    StringRef text = spellingOf(action->range);
    const ast::Expr *constraint = isComponentCode() ? bracketedConditionOf(*action) : nullptr;
    bool isSimple = !constraint && action->kind != ast::Action::Kind::Else;
    Step &step =
        sequence.steps.emplace_back(Step{text, scopeAt(action->range.Start, scope), isSimple, text, nullptr, action});
    enclosingCode = action->range;
    if (constraint)
      expressions.push_back({constraint, scopeAt(constraint->range.Start, scope), true, hasElseAlternative(choice)});
    else
      add(action->label, scope);
    add(action->place, scope);
    add(action->value, scope);
    if (action->statement)
      add(*action->statement, scope, step);
  }
  sequence.steps.push_back(
      {spellingOf(alternative.body->range).take_front(0), scopeAt(alternative.body->range.Start, scope), false, {}});
  sequences.push_back(std::move(sequence));
  add(alternative.body, scope);
}

void Outline::add(const ast::CompositeBody *body, const Scope &scope, bool isInParallel) {
  if (const auto *conditional = dyn_cast_or_null<ast::CompositeIf>(body)) {
    for (const ast::CompositeIf::Branch &branch : conditional->branches) {
      enclosingCode = branch.condition->range;
      add(branch.condition, scope);
      add(branch.body, scope);
    }
    add(conditional->otherwise, scope);
  } else if (const auto *forall = dyn_cast_or_null<ast::CompositeForall>(body)) {
    for (const ast::IndexSpec &index : forall->indices) {
      enclosingCode = index.range;
      add(index, scope);
    }
    add(forall->body, scope);
  } else if (body) {
    const auto *instance = dyn_cast<ast::CompositeInstance>(body);
    const ast::Decoration &decoration =
        instance ? instance->decoration : cast<ast::CompositeParallel>(body)->decoration;
    if (instance)
      compositionOperands.push_back({instance, scopeAt(body->range.Start, scope), isInParallel});
    for (const ast::RelabelClause *clause : decoration.relabels) {
      enclosingCode = clause->range;
      for (const ast::IndexSpec &index : clause->indices)
        add(index, scope);
      for (const ast::RelabelClause *one : clause->isForall() ? clause->clauses : ArrayRef(clause)) {
        for (const ast::LabelElement *label : {one->newLabel, one->oldLabel})
          add(label, scope);
        if (!one->isForall())
          relabelClauses.push_back(one);
      }
    }
    enclosingCode = body->range;
    add(decoration.share, scope);
    add(decoration.prefix, scope);
    for (const ast::Expr *argument : instance ? instance->arguments : ArrayRef<const ast::Expr *>())
      add(argument, scope);
    for (const ast::CompositeBody *operand :
         instance ? ArrayRef<const ast::CompositeBody *>() : cast<ast::CompositeParallel>(body)->operands)
      add(operand, scope, /*isInParallel=*/true);
  }
}

void Outline::add(const ast::Declaration &declaration, const Scope &scope) {
  for (const ast::Declarator &item : declaration.items) {
    if (item.initial)
      enclosingCode = {item.name.range.Start, item.initial->range.End};
    add(item.initial, scope);
  }
}

void Outline::addSequence(ArrayRef<const ast::Statement *> statements, const Scope &scope, bool lacksBraces) {
  if (statements.empty())
    return;
  StepSequence sequence{{}, nullptr, lacksBraces};
  for (const ast::Statement *statement : statements)
    add(*statement, scope,
        sequence.steps.emplace_back(
            Step{spellingOf(statement->range), scopeAt(statement->range.Start, scope), false, {}, statement}));
  // Compute the scope at the end of the sequence. If the last statement is a declaration, use the position of its
  // semicolon, where its variables are visible. Otherwise use the statement's start, to exclude its inner variables.
  const Step &last = sequence.steps.back();
  const char *end = isa<ast::DeclareStatement>(last.statementWithoutGuard) ? last.text.end() - 1 : last.text.begin();
  sequence.steps.push_back({last.text.take_back(0), scopeAt(SMLoc::getFromPointer(end), scope), false, {}});
  sequences.push_back(std::move(sequence));
}

void Outline::addBody(const ast::Statement *body, const Scope &scope) {
  const auto *block = dyn_cast_or_null<ast::BlockStatement>(body);
  if (block && block->items.empty())
    sequences.push_back({{{spellingOf(block->range).substr(1, 0), scopeAt(block->range.Start, scope), false, {}}}});
  else if (body)
    addSequence(block ? block->items : ArrayRef(body), scope, /*lacksBraces=*/!block);
}

void Outline::add(const ast::SimpleStatement &step, const Scope &scope) {
  enclosingCode = step.range;
  for (const ast::LabelElement *label : {step.target, step.place})
    add(label, scope);
  add(step.value, scope);
  if (step.kind == ast::SimpleStatement::Kind::Call)
    calledLabels.push_back(step.target);
  for (const ast::Expr *argument : step.arguments)
    add(argument, scope);
}

void Outline::addFunction(const ast::FunctionStatement &function, Scope scope) {
  functions.push_back(&function);
  scope.function = function.name.name;
  scope.isAtomic = function.isOperation;
  add(function.guard, scope, /*isCondition=*/true);
  addBody(function.body, scope);
}

void Outline::addIf(const ast::IfStatement &conditional, const Scope &scope) {
  bool asserts = hasAssertion(&conditional);
  for (const ast::IfStatement::Branch &branch : conditional.branches) {
    expressions.push_back(
        {branch.condition, scopeAt(branch.condition->range.Start, scope), true, /*hasElseBranch=*/true});
    addBody(branch.body, scope);
    for (const ast::Statement *branchBody : {branch.body, conditional.otherwise}) {
      if (branchBody && !asserts)
        conditionalBranches.emplace_back(spellingOf(conditional.range), spellingOf(branchBody->range));
    }
  }
  addBody(conditional.otherwise, scope);
}

void Outline::addLoop(const ast::LoopStatement &loop, const Scope &scope) {
  if (loop.declaration)
    add(*loop.declaration, scope);
  if (loop.initial) {
    enclosingCode = loop.initial->range;
    add(loop.initial->value, scope);
  }
  if (!isEndlessLoop(loop))
    expressions.push_back({loop.condition, scopeAt(loop.condition->range.Start, scope), true, /*hasElseBranch=*/true});
  addBody(loop.body, scope);
}

void Outline::addSelect(const ast::SelectStatement &select, const Scope &scope, bool isIdle) {
  Choice choice{spellingOf(select.range), {}, nullptr, nullptr, scopeAt(select.range.Start, scope), isIdle};
  // Track the token that precedes each branch, in order to find the position of an empty branch.
  const char *end = codeTokensOf(choice.text).front().text.end();
  for (ArrayRef<const ast::Statement *> branch : select.branches) {
    if (branch.empty()) {
      end = codeTokensOf(textBetween(end, choice.text.end())).front().text.end();
      sequences.push_back({{{textBetween(end, end), choice.scope, false, {}}}});
      continue;
    }
    end = branch.back()->range.End.getPointer();
    addSequence(branch, scope);
    sequences.back().isSelectBranch = true;
    choice.branches.push_back(sequences.back().text());
  }
  choices.push_back(std::move(choice));
}

void Outline::add(const ast::Statement &statement, const Scope &scope, Step &step) {
  step.statementWithoutGuard = &statement;
  if (isa<ast::StepStatement, ast::AtomicStatement, ast::JumpStatement>(statement)) {
    step.textWithoutGuard = withoutSemicolon(spellingOf(statement.range));
    step.isSimple = !hasAssertOrAccept(statement);
  }
  if (const auto *simple = dyn_cast<ast::StepStatement>(&statement)) {
    add(simple->step, scope);
  } else if (const auto *declare = dyn_cast<ast::DeclareStatement>(&statement)) {
    add(declare->declaration, scope);
  } else if (const auto *function = dyn_cast<ast::FunctionStatement>(&statement)) {
    addFunction(*function, scope);
  } else if (const auto *conditional = dyn_cast<ast::IfStatement>(&statement)) {
    addIf(*conditional, scope);
  } else if (const auto *loop = dyn_cast<ast::LoopStatement>(&statement)) {
    addLoop(*loop, scope);
  } else if (const auto *select = dyn_cast<ast::SelectStatement>(&statement)) {
    addSelect(*select, scope, step.isIdle);
  } else if (const auto *guarded = dyn_cast<ast::WhenStatement>(&statement)) {
    step.isGuarded = true;
    add(guarded->condition, scope, /*isCondition=*/true);
    conditionalBranches.emplace_back(spellingOf(statement.range), spellingOf(guarded->step->range));
    add(*guarded->step, scope, step);
  } else if (const auto *choice = dyn_cast<ast::ChooseStatement>(&statement)) {
    for (const ast::IndexSpec &index : choice->indices) {
      enclosingCode = index.range;
      add(index, scope);
    }
    addBody(choice->body, scope);
    sequences.back().isChooseBody = true;
  } else if (const auto *each = dyn_cast<ast::ForEachStatement>(&statement)) {
    for (const ast::IndexSpec &index : each->indices) {
      enclosingCode = index.range;
      add(index, scope);
    }
    addBody(each->body, scope);
  } else if (const auto *dispatch = dyn_cast<ast::SwitchStatement>(&statement)) {
    for (const ast::SwitchStatement::Case &one : dispatch->cases)
      if (!one.body->items.empty())
        addSequence(one.body->items, scope, /*lacksBraces=*/false);
  } else if (const auto *fair = dyn_cast<ast::FairStatement>(&statement)) {
    addBody(fair->body, scope);
  } else if (const auto *unfair = dyn_cast<ast::UnfairStatement>(&statement)) {
    addBody(unfair->body, scope);
  } else if (const auto *idle = dyn_cast<ast::IdleStatement>(&statement)) {
    step.isIdle = true;
    add(*idle->marked, scope, step);
  } else if (const auto *atomic = dyn_cast<ast::AtomicStatement>(&statement)) {
    addBody(atomic->body, {{}, scope.function, /*isAtomic=*/true});
  } else if (const auto *locked = dyn_cast<ast::SynchronizedStatement>(&statement)) {
    addBody(locked->body, scope);
  } else if (const auto *claim = dyn_cast<ast::ClaimStatement>(&statement); claim && !claim->isAssert) {
    add(claim->condition, scope, /*isCondition=*/true);
  } else if (const auto *result = dyn_cast<ast::ReturnStatement>(&statement); result && result->value) {
    enclosingCode = {statement.range.Start, result->value->range.End};
    add(result->value, scope);
  } else if (isa<ast::BlockStatement>(statement)) {
    addBody(&statement, scope);
  }
}

} // namespace tenon
