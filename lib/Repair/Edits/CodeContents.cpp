//===- CodeContents.cpp - The names, calls and statements in a piece of code -===//

#include "CodeContents.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

static bool isTrueOrFalse(StringRef name) {
  return name == "true" || name == "false";
}

/// Returns true for an uppercase name, which the grammar reserves for definitions and parameters.
static bool isUppercaseName(StringRef name) {
  return !name.empty() && isUpper(name.front());
}

bool isComparisonOperator(ast::BinaryOperator op) {
  return op >= ast::BinaryOperator::Equal && op <= ast::BinaryOperator::GreaterEqual;
}

StringRef operatorSpellingOf(ast::BinaryOperator op) {
  static constexpr StringLiteral OperatorSpellings[] = {"||", "&&", "|",  "^", "&", "==", "!=", "<", "<=", ">",
                                                        ">=", "<<", ">>", "+", "-", "*",  "/",  "%", "**", "in"};
  static_assert(std::size(OperatorSpellings) == static_cast<size_t>(ast::BinaryOperator::In) + 1);
  return OperatorSpellings[static_cast<size_t>(op)];
}

bool isNumberLiteral(const ast::Expr &expression, int32_t value) {
  const auto *number = dyn_cast<ast::IntegerExpr>(&expression);
  return number && number->fits && number->value == value;
}

bool isBooleanLiteral(const ast::Expr &expression) {
  const auto *name = dyn_cast<ast::NameExpr>(&expression);
  return name && isTrueOrFalse(name->name);
}

const ast::Expr *bracketedConditionOf(const ast::Action &action) {
  return action.label && action.label->parts.size() == 1 ? action.label->parts.front().index.low : nullptr;
}

const ast::LabelPart &lastNamePartOf(const ast::LabelElement &label) {
  for (const ast::LabelPart &part : reverse(label.parts))
    if (part.kind != ast::LabelPart::Kind::Index)
      return part;
  return label.parts.front();
}

std::vector<StringRef> CodeContents::freeNames() const {
  std::vector<StringRef> found;
  for (const NameUse &use : names)
    if (!isUppercaseName(use.name) && !isTrueOrFalse(use.name) && !is_contained(boundVariables, use.name))
      found.push_back(use.name);
  return found;
}

void CodeContents::addNode(ast::Node node) {
  if (const auto *definition = node.as<ast::Definition>())
    return addDefinition(*definition);
  if (const auto *expression = node.as<ast::Expr>())
    return addExpression(*expression);
  if (const auto *step = node.as<ast::SimpleStatement>())
    return addStep(*step);
  if (const auto *action = node.as<ast::Action>(); action && action->label)
    return addStep(asSimpleStatement(*action));
  if (const auto *statement = node.as<ast::Statement>())
    statements.push_back(statement);
  else if (const auto *item = node.as<ast::Declarator>())
    hasAssignment |= item->initial != nullptr;
  else if (const auto *label = node.as<ast::LabelElement>())
    for (const ast::LabelPart &part : label->parts)
      if (part.kind == ast::LabelPart::Kind::Name)
        actionNameParts.push_back(&part);
  const auto *index = node.as<ast::IndexSpec>();
  if (index && index->variable)
    boundVariables.push_back(index->variable->name);
  if (!node.is<ast::Parameter, ast::Formal>() && !(index && index->isOverBool()))
    addChildren(node);
}

/// Adds the children of a node. A label that names a callee, a lock or a constant is not recorded as an action.
void CodeContents::addChildren(ast::Node node) {
  forEachChild(node, [&](ast::Node child) {
    child.is<ast::LabelElement>() && node.is<ast::Expr, ast::Statement>() ? addChildren(child) : addNode(child);
  });
}

/// Adds the contents of a definition that describes behavior or a property. Other definitions are skipped.
void CodeContents::addDefinition(const ast::Definition &definition) {
  if (const auto *composite = dyn_cast<ast::CompositeDefinition>(&definition))
    add(composite->body);
  else if (const auto *formula = dyn_cast<ast::FormulaDefinition>(&definition))
    add(formula->formula);
  else if (isa<ast::ProcessDefinition, ast::ComponentDefinition, ast::FunctionDefinition, ast::SetDefinition,
               ast::ProgressDefinition, ast::FluentDefinition, ast::InvariantDefinition, ast::MacroDefinition,
               ast::RestrictionDefinition>(definition))
    addChildren(&definition);
}

void CodeContents::addStep(const ast::SimpleStatement &step) {
  using Kind = ast::SimpleStatement::Kind;
  bool isStore = step.kind == Kind::Assign || step.kind == Kind::Step;
  hasAssignment |= isStore;
  hasCompoundAssignment |= step.op.has_value();
  hasSendOrReceive |= step.kind == Kind::Read || step.kind == Kind::Write;
  hasSpawn |= step.target->form == ast::CallForm::Spawn;
  if (step.kind == Kind::Call)
    calls.push_back({step.target, step.arguments, step.range});
  ast::forEachChild(&step, [&](ast::Node child) {
    const auto *label = child.as<ast::LabelElement>();
    if (!label || step.kind == Kind::Label)
      addNode(child);
    else
      isStore || label == step.place ? addAssignmentTarget(*label) : addChildren(child);
  });
}

void CodeContents::addExpression(const ast::Expr &expression) {
  if (const auto *name = dyn_cast<ast::NameExpr>(&expression)) {
    names.push_back({name->name, name->range.Start});
  } else if (const auto *path = dyn_cast<ast::PathExpr>(&expression)) {
    names.push_back({path->root.name, path->range.Start});
    for (auto [i, step] : enumerate(path->steps))
      if (!step.index)
        fields.push_back(step.name.name);
      else if (i == names.back().indices.size())
        names.back().indices.emplace_back(step.index, step.range.End);
  } else if (const auto *part = dyn_cast<ast::PartExpr>(&expression)) {
    for (const ast::PathStep &step : part->steps)
      if (!step.index)
        fields.push_back(step.name.name);
  } else if (const auto *call = dyn_cast<ast::CallExpr>(&expression);
             call && call->label && !isUppercaseName(call->callee.name)) {
    calls.push_back({call->label, call->arguments, call->range});
  }
  hasLabelConstant |= isa<ast::LabelConstantExpr>(expression);
  addChildren(&expression);
}

void CodeContents::addAssignmentTarget(const ast::LabelElement &place) {
  names.push_back({place.parts.front().name, place.range.Start});
  for (const ast::LabelPart &part : place.parts.drop_front()) {
    if (!part.index.low)
      break;
    names.back().indices.emplace_back(part.index.low, part.range.End);
  }
  addChildren(&place);
}

} // namespace tenon
