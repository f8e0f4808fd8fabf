//===- HoleSites.cpp - The roles and types of holes (`??`) ----------------===//
//
// The parser reads a hole, `??`, as a name. The surrounding syntax gives the hole a role, such as guard or value, and
// perhaps a type. The checkers then treat the hole as an unknown value, and record the type that they expect.
//
//===----------------------------------------------------------------------===//

#include "tenon/Front/Sema/Meanings.h"

using namespace llvm;

namespace tenon {

/// Whether the last node of `ancestors`, a path down from a definition, may contain holes. The nodes before it are
/// assumed to allow them.
static bool admitsHoles(ArrayRef<ast::Node> ancestors) {
  ast::Node node = ancestors.back();
  if (ancestors.size() == 1)
    return node.is<ast::ProcessDefinition, ast::ComponentDefinition, ast::FunctionDefinition>();
  ast::Node user = ancestors.end()[-2];
  if (const auto *index = node.as<ast::IndexSpec>())
    return user.is<ast::LabelElement>() ? !index->variable && !index->high
                                        : index->high && !user.is<ast::LocalProcess>();
  if (const auto *claim = node.as<ast::ClaimStatement>())
    return !claim->isAssert;
  if (const auto *item = user.as<ast::Declarator>(); item && node.as<ast::Expr>() != item->initial)
    return false;
  if (const auto *call = user.as<ast::CallExpr>(); call && call->width && node.as<ast::Expr>() == call->width)
    return false;
  if (node.is<ast::LabelSet>())
    return user.is<ast::LabelElement>();
  return !node.is<ast::TypeName, ast::Parameter, ast::RelabelClause, ast::LabelConstantExpr, ast::SetElementExpr>();
}

/// `ancestors` is the path from a definition down to a hole. Shortens the path to the outermost expression that takes
/// its value from the hole, through parentheses and the arms of `?:`.
static ArrayRef<ast::Node> ancestorsUpToHoleValue(ArrayRef<ast::Node> ancestors) {
  ast::Node user = ancestors.end()[-2];
  const auto *choice = user.as<ast::ConditionalExpr>();
  bool isArm = choice && choice->condition != ancestors.back().as<ast::Expr>();
  return isArm || user.is<ast::ParenExpr>() ? ancestorsUpToHoleValue(ancestors.drop_back()) : ancestors;
}

static HoleSite::Role roleOfHole(ArrayRef<ast::Node> ancestors) {
  using Role = HoleSite::Role;
  ast::Node user = ancestors.end()[-2];
  auto roleIn = [&](const auto &choice) {
    bool isLast = choice.branches.back().condition == ancestors.back().as<ast::Expr>();
    return isLast && !choice.otherwise ? Role::Guard : Role::Branch;
  };
  if (const auto *choice = user.as<ast::IfStatement>())
    return roleIn(*choice);
  if (const auto *choice = user.as<ast::IfBody>())
    return roleIn(*choice);
  if (user.is<ast::ConditionalExpr, ast::LoopStatement>())
    return Role::Branch;
  if (user.is<ast::WhenStatement, ast::ClaimStatement, ast::FunctionStatement, ast::Alternative>())
    return Role::Guard;
  bool isInLabel = user.is<ast::IndexSpec>() && ancestors.end()[-3].is<ast::LabelElement>();
  const auto *action = isInLabel ? ancestors.end()[-4].as<ast::Action>() : nullptr;
  bool isWholeAction = action && action->kind == ast::Action::Kind::Label && action->label->parts.size() == 1;
  return isWholeAction && ancestors.front().is<ast::ComponentDefinition>() ? Role::Constraint : Role::Value;
}

static bool comparesOperands(const ast::BinaryExpr &e) {
  using enum ast::BinaryOperator;
  return e.op == In || (e.op >= Equal && e.op <= GreaterEqual);
}

/// Returns the type that an operator or a quantifier usually expects of its operand.
static std::optional<DataType> defaultOperandType(ast::Node user) {
  auto truthIf = [](bool isTruth) { return isTruth ? DataType::boolean() : DataType(); };
  if (const auto *unary = user.as<ast::UnaryExpr>())
    return truthIf(unary->op == ast::UnaryOperator::Not);
  if (const auto *binary = user.as<ast::BinaryExpr>(); binary && !comparesOperands(*binary))
    return truthIf(binary->op <= ast::BinaryOperator::And);
  if (const auto *quantifier = user.as<ast::QuantifierExpr>())
    return truthIf(quantifier->word <= ast::QuantifierExpr::Word::Count);
  const auto *index = user.as<ast::IndexSpec>();
  return index && index->high ? std::optional(DataType()) : std::nullopt;
}

static std::optional<HoleSite> holeAt(ArrayRef<ast::Node> ancestors) {
  using Role = HoleSite::Role;
  if (const auto *name = ancestors.back().as<ast::NameExpr>(); name && name->isHole()) {
    ArrayRef<ast::Node> outer = ancestorsUpToHoleValue(ancestors);
    Role role = roleOfHole(outer);
    return HoleSite{role, role == Role::Value ? defaultOperandType(outer.end()[-2]) : DataType::boolean(), name->range};
  }
  const auto *label = ancestors.back().as<ast::LabelElement>();
  if (!label || label->parts.size() != 1 || label->parts.front().name != HoleSpelling)
    return std::nullopt;
  ast::Node user = ancestors.end()[-2];
  if (const auto *step = user.as<ast::SimpleStatement>(); step && step->kind == ast::SimpleStatement::Kind::Label)
    return HoleSite{Role::Statement, {}, label->range};
  if (const auto *action = user.as<ast::Action>();
      action && action->kind == ast::Action::Kind::Label && ancestors.front().is<ast::ComponentDefinition>())
    return HoleSite{Role::Action, {}, label->range};
  return std::nullopt;
}

void Meanings::findHoles() {
  std::vector<ast::Node> ancestors;
  auto enter = [&](ast::Node node) {
    ancestors.push_back(node);
    if (!admitsHoles(ancestors)) {
      ancestors.pop_back();
      return false;
    }
    if (std::optional<HoleSite> site = holeAt(ancestors))
      holeSites.push_back({site->role, site->type, site->range, ancestors.front().as<ast::Definition>(), ancestors});
    return true;
  };
  for (const ast::Definition *definition : allDefinitions)
    ast::walk(definition, enter, [&](ast::Node) { ancestors.pop_back(); });
}

/// For a reference to a local process such as `P[e]`, returns the index in the definition of `P` that receives the
/// argument `value`, or null.
static const ast::IndexSpec *indexReceivingArgument(const ast::Expr *value, const ast::ReferenceBody &reference,
                                                    const ast::Definition &definition) {
  const auto *process = dyn_cast<ast::ProcessDefinition>(&definition);
  for (const ast::LocalProcess &local : process ? process->locals : cast<ast::ComponentDefinition>(definition).locals)
    if (local.name.name == reference.target.name && local.indices.size() == reference.indices.size())
      for (auto [index, given] : zip(local.indices, reference.indices))
        if (given == value)
          return &index;
  return nullptr;
}

/// Returns the type of the value that a hole is compared with or passed to. This is used where the checkers expect no
/// type, as in plain FSP.
static std::optional<DataType> typeFromComparisonOrTarget(const ast::Expr *value, ast::Node user,
                                                          const ast::Definition &definition, const Meanings &meanings) {
  if (const auto *binary = user.as<ast::BinaryExpr>(); binary && comparesOperands(*binary)) {
    const ast::Expr &other = binary->lhs == value ? *binary->rhs : *binary->lhs;
    if (isa<ast::IntegerExpr, ast::BinaryExpr>(other) || !meanings.isConstant(other))
      return meanings.typeOf(other).type;
  } else if (const auto *reference = user.as<ast::ReferenceBody>()) {
    if (const ast::IndexSpec *index = indexReceivingArgument(value, *reference, definition); index && index->variable)
      return meanings.typeOf(*index).type;
  } else if (const auto *step = user.as<ast::SimpleStatement>(); step && step->op) {
    for (const ast::LabelPart &part : reverse(step->target->parts))
      if (const Symbol *place = meanings.symbolAt(part.range))
        return meanings.typeOf(*place).type.innermostElement();
  }
  return std::nullopt;
}

void Meanings::inferHoleTypes() {
  auto isHole = [](const ast::Expr *e) { return isa<ast::NameExpr>(e) && cast<ast::NameExpr>(e)->isHole(); };
  for (HoleSite &site : holeSites) {
    ArrayRef<ast::Node> outer = ancestorsUpToHoleValue(site.enclosingNodes);
    ast::Node user = outer.end()[-2];
    const auto *binary = user.as<ast::BinaryExpr>();
    // Skip the holes whose context fixes no type: indices and conversions accept several, and another hole has none.
    const auto *call = user.as<ast::CallExpr>();
    if (site.isStatementOrAction() || site.type == DataType::boolean() ||
        user.is<ast::PathExpr, ast::PartExpr, ast::IndexSpec>() || (call && !call->label) ||
        (binary && isHole(binary->lhs) && isHole(binary->rhs)))
      continue;
    if (auto expected = typeByNodeOrSymbol.find(site.enclosingNodes.back().as<ast::Expr>());
        expected != typeByNodeOrSymbol.end())
      site.type = expected->second;
    else if (!site.type)
      site.type = typeFromComparisonOrTarget(outer.back().as<ast::Expr>(), user, *site.definition, *this);
    if (site.type == labelType())
      site.type.reset();
  }
}

} // namespace tenon
