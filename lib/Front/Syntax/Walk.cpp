//===- Walk.cpp - The traversal of the syntax tree ------------------------===//

#include "tenon/Front/Syntax/Walk.h"

#include "llvm/ADT/STLExtras.h"

// Makes a missing node kind a compile error in every build, even without -Werror.
#pragma GCC diagnostic push
#pragma GCC diagnostic error "-Wswitch"

namespace tenon::ast {

using llvm::cast;

namespace {

/// Visits the children of a syntax node. visitChildren() lists the node's members, and visitMember() visits the nodes
/// that one member holds.
class ChildLister {
public:
  explicit ChildLister(llvm::function_ref<void(Node)> visit) : visit(visit) {}

  void visitChildren(const Definition &node);
  void visitChildren(const ProcessBody &node);
  void visitChildren(const CompositeBody &node);
  void visitChildren(const FormulaNode &node);
  void visitChildren(const Statement &node);
  void visitChildren(const Expr &node);

  void visitChildren(const Parameter &node) { visitMembers(node.defaultValue, node.variable); }
  void visitChildren(const LocalProcess &node) { visitMembers(node.indices, node.body); }
  void visitChildren(const Alternative &node) { visitMembers(node.guard, node.actions, node.body); }
  void visitChildren(const Action &node) { visitMembers(node.label, node.place, node.value, node.statement); }
  void visitChildren(const RelabelClause &node) {
    visitMembers(node.newLabel, node.oldLabel, node.indices, node.clauses);
  }
  void visitChildren(const SimpleStatement &node) { visitMembers(node.target, node.place, node.value, node.arguments); }
  void visitChildren(const Declaration &node) { visitMembers(node.type, node.items); }
  void visitChildren(const Declarator &node) { visitMembers(node.sizes, node.initial); }
  void visitChildren(const Formal &node) { visitMember(node.type); }
  void visitChildren(const TypeName &node) {
    visitMembers(node.width, node.low, node.high, node.member, node.capacity, node.sizes);
  }
  void visitChildren(const IndexSpec &node) { visitMembers(node.low, node.high, node.set, node.filter); }
  void visitChildren(const LabelElement &node) { visitMember(node.parts); }
  void visitChildren(const LabelSet &node) { visitMembers(node.elements, node.left, node.right); }

private:
  void visitChildren(const ProcessDefinition &node) {
    visitMembers(node.parameters, node.locals, node.extension, node.relabels, node.hiding);
  }
  void visitChildren(const CompositeDefinition &node) {
    visitMembers(node.parameters, node.body, node.priority, node.hiding, node.spec);
  }
  void visitChildren(const ProgressDefinition &node) { visitMembers(node.indices, node.condition, node.labels); }
  void visitChildren(const AnimationDefinition &node) { visitMembers(node.parts, node.actions, node.controls); }
  void visitChildren(const FluentDefinition &node) {
    visitMembers(node.indices, node.starting, node.ending, node.initially, node.condition);
  }
  void visitChildren(const FormulaDefinition &node) { visitMembers(node.parameters, node.formula, node.extension); }
  void visitChildren(const GoalDefinition &node) {
    visitMembers(node.target, node.condition, node.parameters, node.assumptions, node.guarantees, node.followed,
                 node.mapping);
  }
  void visitChildren(const ChannelDefinition &node) { visitMembers(node.names, node.type, node.capacity); }
  void visitChildren(const ComponentDefinition &node) {
    visitMembers(node.parameters, node.items, node.locals, node.extension);
  }
  void visitChildren(const CompositeParallel &node) {
    visitMembers(node.decoration.share, node.decoration.prefix, node.operands, node.decoration.relabels);
  }
  void visitChildren(const CompositeInstance &node) {
    visitMembers(node.decoration.share, node.decoration.prefix, node.arguments, node.decoration.relabels);
  }
  void visitChildren(const FunctionStatement &node) { visitMembers(node.result, node.formals, node.guard, node.body); }
  void visitChildren(const AtomicStatement &node) { visitMembers(node.name, node.arguments, node.body); }
  void visitChildren(const LoopStatement &node) {
    if (node.form == LoopStatement::Form::DoWhile)
      visitMembers(node.body, node.condition);
    else
      visitMembers(node.declaration, node.initial, node.condition, node.step, node.body);
  }
  void visitChildren(const CallExpr &node) {
    visitMembers(node.label, node.width, node.arguments.empty() ? node.type : nullptr, node.arguments);
  }
  void visitChildren(const ConditionalExpr &node) { visitMembers(node.condition, node.whenTrue, node.whenFalse); }

  template <typename... Members> void visitMembers(const Members &...members) { (visitMember(members), ...); }
  template <typename Class> void visitMember(const Class &node) { visit(&node); }
  template <typename Class> void visitMember(const Class *node) {
    if (node)
      visit(node);
  }
  template <typename Item> void visitMember(const std::optional<Item> &item) {
    if (item)
      visitMember(*item);
  }
  template <typename Item> void visitMember(llvm::ArrayRef<Item> items) {
    for (const Item &item : items)
      visitMember(item);
  }

  void visitMember(const PathStep &step) { visitMember(step.index); }
  void visitMember(const LabelPart &part) {
    part.kind == LabelPart::Kind::Index ? visitMember(part.index) : visitMember(part.set);
  }
  void visitMember(const HidingClause &clause) { visitMember(clause.set); }
  void visitMember(const PriorityClause &clause) { visitMember(clause.set); }
  void visitMember(const SpecUse &use) { visitMembers(use.before, use.after); }
  void visitMember(const SequentialCall &call) { visitMember(call.arguments); }
  void visitMember(const IfBody::Branch &branch) { visitMembers(branch.condition, branch.body); }
  void visitMember(const CompositeIf::Branch &branch) { visitMembers(branch.condition, branch.body); }
  void visitMember(const IfStatement::Branch &branch) { visitMembers(branch.condition, branch.body); }
  void visitMember(const SwitchStatement::Case &one) { visitMembers(one.value, one.body); }
  void visitMember(const AnimationDefinition::Part &part) { visitMember(part.relabels); }
  void visitMember(const SpecDefinition::Member &member) { visitMember(member.labels); }
  void visitMember(const GoalDefinition::Mapped &one) { visitMembers(one.indices, one.target, one.value); }
  void visitMember(const GoalDefinition::Clause &clause) { visitMembers(clause.arguments, clause.condition); }

  llvm::function_ref<void(Node)> visit;
};

} // namespace

void ChildLister::visitChildren(const Definition &node) {
  switch (node.kind()) {
  case Definition::Kind::Const:
    return visitMembers(cast<ConstDefinition>(node).type, cast<ConstDefinition>(node).value);
  case Definition::Kind::Range:
    return visitMembers(cast<RangeDefinition>(node).low, cast<RangeDefinition>(node).high);
  case Definition::Kind::Set:
    return visitMembers(cast<SetDefinition>(node).value, cast<SetDefinition>(node).numbers);
  case Definition::Kind::Process:
    return visitChildren(cast<ProcessDefinition>(node));
  case Definition::Kind::Composite:
    return visitChildren(cast<CompositeDefinition>(node));
  case Definition::Kind::Progress:
    return visitChildren(cast<ProgressDefinition>(node));
  case Definition::Kind::Menu:
    return visitMember(cast<MenuDefinition>(node).labels);
  case Definition::Kind::Animation:
    return visitChildren(cast<AnimationDefinition>(node));
  case Definition::Kind::Fluent:
    return visitChildren(cast<FluentDefinition>(node));
  case Definition::Kind::Formula:
    return visitChildren(cast<FormulaDefinition>(node));
  case Definition::Kind::Goal:
    return visitChildren(cast<GoalDefinition>(node));
  case Definition::Kind::Channel:
    return visitChildren(cast<ChannelDefinition>(node));
  case Definition::Kind::Component:
    return visitChildren(cast<ComponentDefinition>(node));
  case Definition::Kind::Struct:
    return visitMember(cast<StructDefinition>(node).members);
  case Definition::Kind::Typedef:
    return visitMembers(cast<TypedefDefinition>(node).type, cast<TypedefDefinition>(node).sizes);
  case Definition::Kind::Function:
    return visitMember(cast<FunctionDefinition>(node).function);
  case Definition::Kind::Macro:
    return visitMember(cast<MacroDefinition>(node).value);
  case Definition::Kind::Spec:
    return visitMember(cast<SpecDefinition>(node).members);
  case Definition::Kind::Shared:
    return visitMember(cast<SharedDefinition>(node).declaration);
  case Definition::Kind::Restriction:
    return visitMember(cast<RestrictionDefinition>(node).condition);
  case Definition::Kind::Invariant:
    return visitMember(cast<InvariantDefinition>(node).condition);
  case Definition::Kind::Import:
  case Definition::Kind::Include:
    return;
  }
}

void ChildLister::visitChildren(const ProcessBody &node) {
  switch (node.kind()) {
  case ProcessBody::Kind::Reference:
    return visitMembers(cast<ReferenceBody>(node).calls, cast<ReferenceBody>(node).indices);
  case ProcessBody::Kind::If:
    return visitMembers(cast<IfBody>(node).branches, cast<IfBody>(node).otherwise);
  case ProcessBody::Kind::Choice:
    return visitMember(cast<ChoiceBody>(node).alternatives);
  }
}

void ChildLister::visitChildren(const CompositeBody &node) {
  switch (node.kind()) {
  case CompositeBody::Kind::If:
    return visitMembers(cast<CompositeIf>(node).branches, cast<CompositeIf>(node).otherwise);
  case CompositeBody::Kind::Forall:
    return visitMembers(cast<CompositeForall>(node).indices, cast<CompositeForall>(node).body);
  case CompositeBody::Kind::Parallel:
    return visitChildren(cast<CompositeParallel>(node));
  case CompositeBody::Kind::Instance:
    return visitChildren(cast<CompositeInstance>(node));
  }
}

void ChildLister::visitChildren(const FormulaNode &node) {
  switch (node.kind()) {
  case FormulaNode::Kind::Unary:
    return visitMember(cast<UnaryFormula>(node).operand);
  case FormulaNode::Kind::Binary:
    return visitMembers(cast<BinaryFormula>(node).lhs, cast<BinaryFormula>(node).rhs);
  case FormulaNode::Kind::Quantifier:
    return visitMembers(cast<QuantifierFormula>(node).indices, cast<QuantifierFormula>(node).operand);
  case FormulaNode::Kind::Rigid:
    return visitMember(cast<RigidFormula>(node).value);
  case FormulaNode::Kind::Name:
    return visitMembers(cast<NameFormula>(node).indices, cast<NameFormula>(node).arguments);
  case FormulaNode::Kind::Action:
    return visitMember(cast<ActionFormula>(node).label);
  case FormulaNode::Kind::Paren:
    return visitMember(cast<ParenFormula>(node).inner);
  }
}

void ChildLister::visitChildren(const Statement &node) {
  switch (node.kind()) {
  case Statement::Kind::Block:
    return visitMember(cast<BlockStatement>(node).items);
  case Statement::Kind::Function:
    return visitChildren(cast<FunctionStatement>(node));
  case Statement::Kind::Declare:
    return visitMember(cast<DeclareStatement>(node).declaration);
  case Statement::Kind::If:
    return visitMembers(cast<IfStatement>(node).branches, cast<IfStatement>(node).otherwise);
  case Statement::Kind::Loop:
    return visitChildren(cast<LoopStatement>(node));
  case Statement::Kind::Select:
    return visitMember(cast<SelectStatement>(node).branches);
  case Statement::Kind::Return:
    return visitMember(cast<ReturnStatement>(node).value);
  case Statement::Kind::Claim:
    return visitMember(cast<ClaimStatement>(node).condition);
  case Statement::Kind::Step:
    return visitMember(cast<StepStatement>(node).step);
  case Statement::Kind::Atomic:
    return visitChildren(cast<AtomicStatement>(node));
  case Statement::Kind::Fair:
    return visitMember(cast<FairStatement>(node).body);
  case Statement::Kind::When:
    return visitMembers(cast<WhenStatement>(node).condition, cast<WhenStatement>(node).step);
  case Statement::Kind::Idle:
    return visitMember(cast<IdleStatement>(node).marked);
  case Statement::Kind::Synchronized:
    return visitMembers(cast<SynchronizedStatement>(node).lock, cast<SynchronizedStatement>(node).body);
  case Statement::Kind::ForEach:
    return visitMembers(cast<ForEachStatement>(node).indices, cast<ForEachStatement>(node).body);
  case Statement::Kind::Choose:
    return visitMembers(cast<ChooseStatement>(node).indices, cast<ChooseStatement>(node).body);
  case Statement::Kind::Unfair:
    return visitMember(cast<UnfairStatement>(node).body);
  case Statement::Kind::Switch:
    return visitMembers(cast<SwitchStatement>(node).value, cast<SwitchStatement>(node).cases);
  case Statement::Kind::Jump:
  case Statement::Kind::Empty:
    return;
  }
}

void ChildLister::visitChildren(const Expr &node) {
  switch (node.kind()) {
  case Expr::Kind::LabelConstant:
    return visitMember(cast<LabelConstantExpr>(node).label);
  case Expr::Kind::SetSize:
    return visitMember(cast<SetSizeExpr>(node).set);
  case Expr::Kind::SetElement:
    return visitMembers(cast<SetElementExpr>(node).set, cast<SetElementExpr>(node).position);
  case Expr::Kind::Unary:
    return visitMember(cast<UnaryExpr>(node).operand);
  case Expr::Kind::Binary:
    return visitMembers(cast<BinaryExpr>(node).lhs, cast<BinaryExpr>(node).rhs);
  case Expr::Kind::Paren:
    return visitMember(cast<ParenExpr>(node).inner);
  case Expr::Kind::Path:
    return visitMember(cast<PathExpr>(node).steps);
  case Expr::Kind::Call:
    return visitChildren(cast<CallExpr>(node));
  case Expr::Kind::Conditional:
    return visitChildren(cast<ConditionalExpr>(node));
  case Expr::Kind::List:
    return visitMember(cast<ListExpr>(node).items);
  case Expr::Kind::Quantifier: {
    const auto &all = cast<QuantifierExpr>(node);
    return visitMembers(all.indices, all.word == QuantifierExpr::Word::First ? nullptr : all.operand, all.otherwise);
  }
  case Expr::Kind::Container:
    return visitMember(cast<ContainerExpr>(node).operands);
  case Expr::Kind::Part:
    return visitMembers(cast<PartExpr>(node).whole, cast<PartExpr>(node).steps);
  case Expr::Kind::Integer:
  case Expr::Kind::Name:
  case Expr::Kind::Decimal:
    return;
  }
}

void forEachChild(Node node, llvm::function_ref<void(Node)> visit) {
  std::visit([&](const auto *parent) { ChildLister(visit).visitChildren(*parent); }, node.pointer);
}

void walk(Node root, llvm::function_ref<bool(Node)> enter, llvm::function_ref<void(Node)> leave) {
  if (!enter(root))
    return;
  forEachChild(root, [&](Node child) { walk(child, enter, leave); });
  if (leave)
    leave(root);
}

llvm::SmallVector<const Expr *, 4> subexpressionsOf(const Expr &e) {
  llvm::SmallVector<const Expr *, 4> found;
  walk(&e, [&](Node node) {
    const auto *inner = node.as<Expr>();
    if (!inner || inner == &e)
      return !node.is<LabelConstantExpr, LabelSet>();
    found.push_back(inner);
    return false;
  });
  return found;
}

bool anySubexpression(const Expr &e, llvm::function_ref<bool(const Expr &)> isSought) {
  return isSought(e) ||
         llvm::any_of(subexpressionsOf(e), [&](const Expr *inner) { return anySubexpression(*inner, isSought); });
}

} // namespace tenon::ast

#pragma GCC diagnostic pop
