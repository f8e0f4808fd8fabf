//===- Contents.cpp - What stands in a piece of code ----------------------===//

#include "Contents.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

static bool namesTruthValue(StringRef name) {
  return name == "true" || name == "false";
}

/// The grammar gives the names in upper case to definitions and parameters.
static bool namesDefinition(StringRef name) {
  return !name.empty() && isUpper(name.front());
}

std::vector<const ast::Expr *> subexpressionsOf(const ast::Expr &expression) {
  std::vector<const ast::Expr *> parts;
  if (const auto *binary = dyn_cast<ast::BinaryExpr>(&expression)) {
    parts = {binary->lhs, binary->rhs};
  } else if (const auto *unary = dyn_cast<ast::UnaryExpr>(&expression)) {
    parts = {unary->operand};
  } else if (const auto *parentheses = dyn_cast<ast::ParenExpr>(&expression)) {
    parts = {parentheses->inner};
  } else if (const auto *choice = dyn_cast<ast::ConditionalExpr>(&expression)) {
    parts = {choice->condition, choice->whenTrue, choice->whenFalse};
  } else if (const auto *path = dyn_cast<ast::PathExpr>(&expression)) {
    for (const ast::PathStep &step : path->steps)
      parts.push_back(step.index);
  } else if (const auto *call = dyn_cast<ast::CallExpr>(&expression)) {
    parts = call->arguments;
  } else if (const auto *list = dyn_cast<ast::ListExpr>(&expression)) {
    parts = list->items;
  } else if (const auto *element = dyn_cast<ast::SetElementExpr>(&expression)) {
    parts = {element->position};
  } else if (const auto *quantifier = dyn_cast<ast::QuantifierExpr>(&expression)) {
    parts = {quantifier->operand};
    for (const ast::IndexSpec &index : quantifier->indices)
      parts.insert(parts.end(), {index.low, index.high});
  }
  std::erase(parts, nullptr);
  return parts;
}

const ast::Expr &withoutParentheses(const ast::Expr &expression) {
  const auto *parentheses = dyn_cast<ast::ParenExpr>(&expression);
  return parentheses ? withoutParentheses(*parentheses->inner) : expression;
}

bool isComparisonOperator(ast::BinaryOperator op) {
  return op >= ast::BinaryOperator::Equal && op <= ast::BinaryOperator::GreaterEqual;
}

StringRef signOf(ast::BinaryOperator op) {
  static constexpr StringLiteral Signs[] = {"||", "&&", "|",  "^", "&", "==", "!=", "<", "<=", ">",
                                            ">=", "<<", ">>", "+", "-", "*",  "/",  "%", "**", "in"};
  static_assert(std::size(Signs) == static_cast<size_t>(ast::BinaryOperator::In) + 1);
  return Signs[static_cast<size_t>(op)];
}

bool isNumberLiteral(const ast::Expr &expression, int32_t value) {
  const auto *number = dyn_cast<ast::IntegerExpr>(&expression);
  return number && number->fits && number->value == value;
}

bool isTruthLiteral(const ast::Expr &expression) {
  const auto *name = dyn_cast<ast::NameExpr>(&expression);
  return name && namesTruthValue(name->name);
}

bool isEndlessLoop(const ast::LoopStatement &loop) {
  if (!loop.condition)
    return true;
  const auto *name = dyn_cast<ast::NameExpr>(&withoutParentheses(*loop.condition));
  return name && name->name == "true";
}

ast::SimpleStatement asSimpleStatement(const ast::Action &action) {
  ast::SimpleStatement step;
  if (action.kind == ast::Action::Kind::Read)
    step.kind = ast::SimpleStatement::Kind::Read;
  else if (action.kind == ast::Action::Kind::Write)
    step.kind = ast::SimpleStatement::Kind::Write;
  else if (action.kind == ast::Action::Kind::Assign)
    step.kind = ast::SimpleStatement::Kind::Assign;
  step.range = action.range;
  step.target = action.label;
  step.place = action.place;
  step.value = action.value;
  return step;
}

const ast::Expr *constraintIn(const ast::Action &action) {
  return action.label && action.label->parts.size() == 1 ? action.label->parts.front().index.low : nullptr;
}

const ast::LabelPart &lastWordIn(const ast::LabelElement &label) {
  for (const ast::LabelPart &part : reverse(label.parts))
    if (part.kind != ast::LabelPart::Kind::Index)
      return part;
  return label.parts.front();
}

std::vector<StringRef> Contents::freeNames() const {
  std::vector<StringRef> found;
  for (const Name &use : names)
    if (!namesDefinition(use.name) && !namesTruthValue(use.name) && !is_contained(bound, use.name))
      found.push_back(use.name);
  return found;
}

void Contents::add(const ast::Definition *definition) {
  auto addStates = [&](const auto &owner) {
    for (const ast::LocalProcess &local : owner.locals) {
      addEach(make_pointer_range(local.indices));
      add(local.body);
    }
    add(owner.extension);
  };
  if (!definition)
    return;
  if (const auto *process = dyn_cast<ast::ProcessDefinition>(definition)) {
    addStates(*process);
    addEach(process->relabels);
    add(process->hiding ? process->hiding->set : nullptr);
  } else if (const auto *component = dyn_cast<ast::ComponentDefinition>(definition)) {
    addEach(component->items);
    addStates(*component);
  } else if (const auto *composite = dyn_cast<ast::CompositeDefinition>(definition)) {
    add(composite->body);
  } else if (const auto *function = dyn_cast<ast::FunctionDefinition>(definition)) {
    add(function->function);
  } else if (const auto *set = dyn_cast<ast::SetDefinition>(definition)) {
    add(set->value);
  } else if (const auto *progress = dyn_cast<ast::ProgressDefinition>(definition)) {
    add(progress->condition);
    add(progress->labels);
  } else if (const auto *fluent = dyn_cast<ast::FluentDefinition>(definition)) {
    add(fluent->starting);
    add(fluent->ending);
    add(fluent->condition);
  } else if (const auto *formula = dyn_cast<ast::FormulaDefinition>(definition)) {
    add(formula->formula);
  } else if (const auto *invariant = dyn_cast<ast::InvariantDefinition>(definition)) {
    add(invariant->condition);
  } else if (const auto *macro = dyn_cast<ast::MacroDefinition>(definition)) {
    add(macro->value);
  }
}

void Contents::add(const ast::ProcessBody *body) {
  if (const auto *reference = dyn_cast_or_null<ast::ReferenceBody>(body)) {
    for (const ast::SequentialCall &call : reference->calls)
      addEach(call.arguments);
    addEach(reference->indices);
  } else if (const auto *conditional = dyn_cast_or_null<ast::IfBody>(body)) {
    for (const ast::IfBody::Branch &branch : conditional->branches) {
      add(branch.condition);
      add(branch.body);
    }
    add(conditional->otherwise);
  } else if (body) {
    for (const ast::Alternative *alternative : cast<ast::ChoiceBody>(body)->alternatives) {
      add(alternative->guard);
      addEach(alternative->actions);
      add(alternative->body);
    }
  }
}

void Contents::add(const ast::Action *action) {
  if (action && action->label) {
    ast::SimpleStatement step = asSimpleStatement(*action);
    add(&step);
  } else if (action) {
    add(action->statement);
  }
}

void Contents::add(const ast::CompositeBody *body) {
  auto addDecoration = [&](const ast::Decoration &decoration) {
    add(decoration.share);
    add(decoration.prefix);
    addEach(decoration.relabels);
  };
  if (const auto *conditional = dyn_cast_or_null<ast::CompositeIf>(body)) {
    for (const ast::CompositeIf::Branch &branch : conditional->branches)
      add(branch.body);
    add(conditional->otherwise);
  } else if (const auto *forall = dyn_cast_or_null<ast::CompositeForall>(body)) {
    add(forall->body);
  } else if (const auto *parallel = dyn_cast_or_null<ast::CompositeParallel>(body)) {
    addEach(parallel->operands);
    addDecoration(parallel->decoration);
  } else if (body) {
    addDecoration(cast<ast::CompositeInstance>(body)->decoration);
  }
}

void Contents::add(const ast::FormulaNode *formula) {
  if (const auto *action = dyn_cast<ast::ActionFormula>(formula)) {
    add(action->label);
  } else if (const auto *unary = dyn_cast<ast::UnaryFormula>(formula)) {
    add(unary->operand);
  } else if (const auto *binary = dyn_cast<ast::BinaryFormula>(formula)) {
    add(binary->lhs);
    add(binary->rhs);
  } else if (const auto *quantifier = dyn_cast<ast::QuantifierFormula>(formula)) {
    add(quantifier->operand);
  } else if (const auto *parentheses = dyn_cast<ast::ParenFormula>(formula)) {
    add(parentheses->inner);
  }
}

void Contents::add(const ast::RelabelClause *clause) {
  add(clause->newLabel);
  add(clause->oldLabel);
  addEach(clause->clauses);
}

void Contents::add(const ast::Statement *statement) {
  if (!statement)
    return;
  statements.push_back(statement);
  if (const auto *simple = dyn_cast<ast::StepStatement>(statement)) {
    add(&simple->step);
  } else if (const auto *block = dyn_cast<ast::BlockStatement>(statement)) {
    addEach(block->items);
  } else if (const auto *function = dyn_cast<ast::FunctionStatement>(statement)) {
    add(function->guard);
    add(function->body);
  } else if (const auto *declare = dyn_cast<ast::DeclareStatement>(statement)) {
    add(&declare->declaration);
  } else if (const auto *conditional = dyn_cast<ast::IfStatement>(statement)) {
    for (const ast::IfStatement::Branch &branch : conditional->branches) {
      add(branch.condition);
      add(branch.body);
    }
    add(conditional->otherwise);
  } else if (const auto *loop = dyn_cast<ast::LoopStatement>(statement)) {
    add(loop);
  } else if (const auto *select = dyn_cast<ast::SelectStatement>(statement)) {
    for (ArrayRef<const ast::Statement *> branch : select->branches)
      addEach(branch);
  } else if (const auto *result = dyn_cast<ast::ReturnStatement>(statement)) {
    add(result->value);
  } else if (const auto *claim = dyn_cast<ast::ClaimStatement>(statement)) {
    add(claim->condition);
  } else if (const auto *guarded = dyn_cast<ast::WhenStatement>(statement)) {
    add(guarded->condition);
    add(guarded->step);
  } else if (const auto *atomic = dyn_cast<ast::AtomicStatement>(statement)) {
    add(atomic->body);
  } else if (const auto *choice = dyn_cast<ast::ChooseStatement>(statement)) {
    for (const ast::IndexSpec &index : choice->indices)
      add(&index);
    add(choice->body);
  } else if (const auto *unfair = dyn_cast<ast::UnfairStatement>(statement)) {
    add(unfair->body);
  } else if (const auto *idle = dyn_cast<ast::IdleStatement>(statement)) {
    add(idle->marked);
  } else if (const auto *locked = dyn_cast<ast::SynchronizedStatement>(statement)) {
    add(locked->body);
  }
}

void Contents::add(const ast::LoopStatement *loop) {
  if (loop->declaration)
    add(&*loop->declaration);
  if (loop->initial)
    add(&*loop->initial);
  add(loop->condition);
  if (loop->step)
    add(&*loop->step);
  add(loop->body);
}

void Contents::add(const ast::Declaration *declaration) {
  add(declaration->type.low);
  add(declaration->type.high);
  for (const ast::Declarator &item : declaration->items) {
    addEach(item.sizes);
    add(item.initial);
    stores |= item.initial != nullptr;
  }
}

void Contents::add(const ast::SimpleStatement *step) {
  using Kind = ast::SimpleStatement::Kind;
  if (!step)
    return;
  switch (step->kind) {
  case Kind::Label:
    add(step->target);
    break;
  case Kind::Read:
  case Kind::Write:
    communicates = true;
    addIndices(*step->target);
    break;
  case Kind::Assign:
  case Kind::Step:
    stores = true;
    counts |= step->op.has_value();
    addPlace(*step->target);
    break;
  case Kind::Call:
    calls.push_back({step->target, step->arguments, step->range});
    addIndices(*step->target);
    break;
  }
  if (step->place)
    addPlace(*step->place);
  add(step->value);
  addEach(step->arguments);
}

void Contents::add(const ast::Expr *expression) {
  if (!expression)
    return;
  if (const auto *name = dyn_cast<ast::NameExpr>(expression)) {
    names.push_back({name->name, name->range.Start});
  } else if (const auto *path = dyn_cast<ast::PathExpr>(expression)) {
    names.push_back({path->root.name, path->range.Start});
    for (auto [i, step] : enumerate(path->steps))
      if (!step.index)
        fields.push_back(step.name.name);
      else if (i == names.back().indices.size())
        names.back().indices.emplace_back(step.index, step.range.End);
  } else if (const auto *call = dyn_cast<ast::CallExpr>(expression);
             call && call->label && !namesDefinition(call->callee.name)) {
    calls.push_back({call->label, call->arguments, call->range});
    addIndices(*call->label);
  } else if (const auto *constant = dyn_cast<ast::LabelConstantExpr>(expression)) {
    quotesLabel = true;
    addIndices(*constant->label);
  } else if (const auto *quantifier = dyn_cast<ast::QuantifierExpr>(expression)) {
    for (const ast::IndexSpec &index : quantifier->indices)
      if (index.variable)
        bound.push_back(index.variable->name);
  }
  addEach(subexpressionsOf(*expression));
}

void Contents::add(const ast::IndexSpec *index) {
  if (!index)
    return;
  if (index->variable)
    bound.push_back(index->variable->name);
  add(index->low);
  add(index->high);
  add(index->set);
}

void Contents::add(const ast::LabelElement *label) {
  if (!label)
    return;
  for (const ast::LabelPart &part : label->parts) {
    if (part.kind == ast::LabelPart::Kind::Name)
      actionWords.push_back(&part);
    add(part.set);
    add(&part.index);
  }
}

void Contents::add(const ast::LabelSet *set) {
  if (!set)
    return;
  addEach(set->elements);
  add(set->left);
  add(set->right);
}

void Contents::addIndices(const ast::LabelElement &label) {
  for (const ast::LabelPart &part : label.parts)
    add(&part.index);
}

void Contents::addPlace(const ast::LabelElement &place) {
  names.push_back({place.parts.front().name, place.range.Start});
  for (const ast::LabelPart &part : place.parts.drop_front()) {
    if (!part.index.low)
      break;
    names.back().indices.emplace_back(part.index.low, part.range.End);
  }
  addIndices(place);
}

} // namespace tenon
