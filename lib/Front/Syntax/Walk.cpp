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

  void open(const Definition &node);
  void open(const ProcessBody &node);
  void open(const CompositeBody &node);
  void open(const FormulaNode &node);
  void open(const Statement &node);
  void open(const Expr &node);

  void open(const Parameter &node) { addAll(node.defaultValue, node.variable); }
  void open(const LocalProcess &node) { addAll(node.indices, node.body); }
  void open(const Alternative &node) { addAll(node.guard, node.actions, node.body); }
  void open(const Action &node) { addAll(node.label, node.place, node.value, node.statement); }
  void open(const RelabelClause &node) { addAll(node.newLabel, node.oldLabel, node.indices, node.clauses); }
  void open(const SimpleStatement &node) { addAll(node.target, node.place, node.value, node.arguments); }
  void open(const Declaration &node) { addAll(node.type, node.items); }
  void open(const Declarator &node) { addAll(node.sizes, node.initial); }
  void open(const Formal &node) { add(node.type); }
  void open(const TypeName &node) { addAll(node.width, node.low, node.high, node.member, node.capacity, node.sizes); }
  void open(const IndexSpec &node) { addAll(node.low, node.high, node.set, node.filter); }
  void open(const LabelElement &node) { add(node.parts); }
  void open(const LabelSet &node) { addAll(node.elements, node.left, node.right); }

private:
  void open(const ProcessDefinition &node) {
    addAll(node.parameters, node.locals, node.extension, node.relabels, node.hiding);
  }
  void open(const CompositeDefinition &node) {
    addAll(node.parameters, node.body, node.priority, node.hiding, node.spec);
  }
  void open(const ProgressDefinition &node) { addAll(node.indices, node.condition, node.labels); }
  void open(const AnimationDefinition &node) { addAll(node.parts, node.actions, node.controls); }
  void open(const FluentDefinition &node) {
    addAll(node.indices, node.starting, node.ending, node.initially, node.condition);
  }
  void open(const FormulaDefinition &node) { addAll(node.parameters, node.formula, node.extension); }
  void open(const GoalDefinition &node) {
    addAll(node.target, node.condition, node.parameters, node.assumptions, node.guarantees, node.followed,
           node.mapping);
  }
  void open(const ChannelDefinition &node) { addAll(node.names, node.type, node.capacity); }
  void open(const ComponentDefinition &node) { addAll(node.parameters, node.items, node.locals, node.extension); }
  void open(const CompositeParallel &node) {
    addAll(node.decoration.share, node.decoration.prefix, node.operands, node.decoration.relabels);
  }
  void open(const CompositeInstance &node) {
    addAll(node.decoration.share, node.decoration.prefix, node.arguments, node.decoration.relabels);
  }
  void open(const FunctionStatement &node) { addAll(node.result, node.formals, node.guard, node.body); }
  void open(const AtomicStatement &node) { addAll(node.name, node.arguments, node.body); }
  void open(const LoopStatement &node) {
    if (node.form == LoopStatement::Form::DoWhile)
      addAll(node.body, node.condition);
    else
      addAll(node.declaration, node.initial, node.condition, node.step, node.body);
  }
  void open(const CallExpr &node) {
    addAll(node.label, node.width, node.arguments.empty() ? node.type : nullptr, node.arguments);
  }
  void open(const ConditionalExpr &node) { addAll(node.condition, node.whenTrue, node.whenFalse); }

  template <typename... Members> void addAll(const Members &...members) { (add(members), ...); }
  template <typename Class> void add(const Class &node) { visit(&node); }
  template <typename Class> void add(const Class *node) {
    if (node)
      visit(node);
  }
  template <typename Item> void add(const std::optional<Item> &item) {
    if (item)
      add(*item);
  }
  template <typename Item> void add(llvm::ArrayRef<Item> items) {
    for (const Item &item : items)
      add(item);
  }

  void add(const PathStep &step) { add(step.index); }
  void add(const LabelPart &part) { part.kind == LabelPart::Kind::Index ? add(part.index) : add(part.set); }
  void add(const HidingClause &clause) { add(clause.set); }
  void add(const PriorityClause &clause) { add(clause.set); }
  void add(const SpecUse &use) { addAll(use.before, use.after); }
  void add(const SequentialCall &call) { add(call.arguments); }
  void add(const IfBody::Branch &branch) { addAll(branch.condition, branch.body); }
  void add(const CompositeIf::Branch &branch) { addAll(branch.condition, branch.body); }
  void add(const IfStatement::Branch &branch) { addAll(branch.condition, branch.body); }
  void add(const SwitchStatement::Case &one) { addAll(one.value, one.body); }
  void add(const AnimationDefinition::Part &part) { add(part.relabels); }
  void add(const SpecDefinition::Member &member) { add(member.labels); }
  void add(const GoalDefinition::Mapped &one) { addAll(one.indices, one.target, one.value); }
  void add(const GoalDefinition::Clause &clause) { addAll(clause.arguments, clause.condition); }

  llvm::function_ref<void(Node)> visit;
};

} // namespace

void ChildLister::open(const Definition &node) {
  switch (node.kind()) {
  case Definition::Kind::Const:
    return addAll(cast<ConstDefinition>(node).type, cast<ConstDefinition>(node).value);
  case Definition::Kind::Range:
    return addAll(cast<RangeDefinition>(node).low, cast<RangeDefinition>(node).high);
  case Definition::Kind::Set:
    return addAll(cast<SetDefinition>(node).value, cast<SetDefinition>(node).numbers);
  case Definition::Kind::Process:
    return open(cast<ProcessDefinition>(node));
  case Definition::Kind::Composite:
    return open(cast<CompositeDefinition>(node));
  case Definition::Kind::Progress:
    return open(cast<ProgressDefinition>(node));
  case Definition::Kind::Menu:
    return add(cast<MenuDefinition>(node).labels);
  case Definition::Kind::Animation:
    return open(cast<AnimationDefinition>(node));
  case Definition::Kind::Fluent:
    return open(cast<FluentDefinition>(node));
  case Definition::Kind::Formula:
    return open(cast<FormulaDefinition>(node));
  case Definition::Kind::Goal:
    return open(cast<GoalDefinition>(node));
  case Definition::Kind::Channel:
    return open(cast<ChannelDefinition>(node));
  case Definition::Kind::Component:
    return open(cast<ComponentDefinition>(node));
  case Definition::Kind::Struct:
    return add(cast<StructDefinition>(node).members);
  case Definition::Kind::Typedef:
    return addAll(cast<TypedefDefinition>(node).type, cast<TypedefDefinition>(node).sizes);
  case Definition::Kind::Function:
    return add(cast<FunctionDefinition>(node).function);
  case Definition::Kind::Macro:
    return add(cast<MacroDefinition>(node).value);
  case Definition::Kind::Spec:
    return add(cast<SpecDefinition>(node).members);
  case Definition::Kind::Shared:
    return add(cast<SharedDefinition>(node).declaration);
  case Definition::Kind::Restriction:
    return add(cast<RestrictionDefinition>(node).condition);
  case Definition::Kind::Invariant:
    return add(cast<InvariantDefinition>(node).condition);
  case Definition::Kind::Import:
  case Definition::Kind::Include:
    return;
  }
}

void ChildLister::open(const ProcessBody &node) {
  switch (node.kind()) {
  case ProcessBody::Kind::Reference:
    return addAll(cast<ReferenceBody>(node).calls, cast<ReferenceBody>(node).indices);
  case ProcessBody::Kind::If:
    return addAll(cast<IfBody>(node).branches, cast<IfBody>(node).otherwise);
  case ProcessBody::Kind::Choice:
    return add(cast<ChoiceBody>(node).alternatives);
  }
}

void ChildLister::open(const CompositeBody &node) {
  switch (node.kind()) {
  case CompositeBody::Kind::If:
    return addAll(cast<CompositeIf>(node).branches, cast<CompositeIf>(node).otherwise);
  case CompositeBody::Kind::Forall:
    return addAll(cast<CompositeForall>(node).indices, cast<CompositeForall>(node).body);
  case CompositeBody::Kind::Parallel:
    return open(cast<CompositeParallel>(node));
  case CompositeBody::Kind::Instance:
    return open(cast<CompositeInstance>(node));
  }
}

void ChildLister::open(const FormulaNode &node) {
  switch (node.kind()) {
  case FormulaNode::Kind::Unary:
    return add(cast<UnaryFormula>(node).operand);
  case FormulaNode::Kind::Binary:
    return addAll(cast<BinaryFormula>(node).lhs, cast<BinaryFormula>(node).rhs);
  case FormulaNode::Kind::Quantifier:
    return addAll(cast<QuantifierFormula>(node).indices, cast<QuantifierFormula>(node).operand);
  case FormulaNode::Kind::Rigid:
    return add(cast<RigidFormula>(node).value);
  case FormulaNode::Kind::Name:
    return addAll(cast<NameFormula>(node).indices, cast<NameFormula>(node).arguments);
  case FormulaNode::Kind::Action:
    return add(cast<ActionFormula>(node).label);
  case FormulaNode::Kind::Paren:
    return add(cast<ParenFormula>(node).inner);
  }
}

void ChildLister::open(const Statement &node) {
  switch (node.kind()) {
  case Statement::Kind::Block:
    return add(cast<BlockStatement>(node).items);
  case Statement::Kind::Function:
    return open(cast<FunctionStatement>(node));
  case Statement::Kind::Declare:
    return add(cast<DeclareStatement>(node).declaration);
  case Statement::Kind::If:
    return addAll(cast<IfStatement>(node).branches, cast<IfStatement>(node).otherwise);
  case Statement::Kind::Loop:
    return open(cast<LoopStatement>(node));
  case Statement::Kind::Select:
    return add(cast<SelectStatement>(node).branches);
  case Statement::Kind::Return:
    return add(cast<ReturnStatement>(node).value);
  case Statement::Kind::Claim:
    return add(cast<ClaimStatement>(node).condition);
  case Statement::Kind::Step:
    return add(cast<StepStatement>(node).step);
  case Statement::Kind::Atomic:
    return open(cast<AtomicStatement>(node));
  case Statement::Kind::Fair:
    return add(cast<FairStatement>(node).body);
  case Statement::Kind::When:
    return addAll(cast<WhenStatement>(node).condition, cast<WhenStatement>(node).step);
  case Statement::Kind::Idle:
    return add(cast<IdleStatement>(node).marked);
  case Statement::Kind::Synchronized:
    return addAll(cast<SynchronizedStatement>(node).lock, cast<SynchronizedStatement>(node).body);
  case Statement::Kind::ForEach:
    return addAll(cast<ForEachStatement>(node).indices, cast<ForEachStatement>(node).body);
  case Statement::Kind::Choose:
    return addAll(cast<ChooseStatement>(node).indices, cast<ChooseStatement>(node).body);
  case Statement::Kind::Unfair:
    return add(cast<UnfairStatement>(node).body);
  case Statement::Kind::Switch:
    return addAll(cast<SwitchStatement>(node).value, cast<SwitchStatement>(node).cases);
  case Statement::Kind::Jump:
  case Statement::Kind::Empty:
    return;
  }
}

void ChildLister::open(const Expr &node) {
  switch (node.kind()) {
  case Expr::Kind::LabelConstant:
    return add(cast<LabelConstantExpr>(node).label);
  case Expr::Kind::SetSize:
    return add(cast<SetSizeExpr>(node).set);
  case Expr::Kind::SetElement:
    return addAll(cast<SetElementExpr>(node).set, cast<SetElementExpr>(node).position);
  case Expr::Kind::Unary:
    return add(cast<UnaryExpr>(node).operand);
  case Expr::Kind::Binary:
    return addAll(cast<BinaryExpr>(node).lhs, cast<BinaryExpr>(node).rhs);
  case Expr::Kind::Paren:
    return add(cast<ParenExpr>(node).inner);
  case Expr::Kind::Path:
    return add(cast<PathExpr>(node).steps);
  case Expr::Kind::Call:
    return open(cast<CallExpr>(node));
  case Expr::Kind::Conditional:
    return open(cast<ConditionalExpr>(node));
  case Expr::Kind::List:
    return add(cast<ListExpr>(node).items);
  case Expr::Kind::Quantifier: {
    const auto &all = cast<QuantifierExpr>(node);
    return addAll(all.indices, all.word == QuantifierExpr::Word::First ? nullptr : all.operand, all.otherwise);
  }
  case Expr::Kind::Container:
    return add(cast<ContainerExpr>(node).operands);
  case Expr::Kind::Part:
    return addAll(cast<PartExpr>(node).whole, cast<PartExpr>(node).steps);
  case Expr::Kind::Integer:
  case Expr::Kind::Name:
  case Expr::Kind::Decimal:
    return;
  }
}

void forEachChild(Node node, llvm::function_ref<void(Node)> visit) {
  std::visit([&](const auto *parent) { ChildLister(visit).open(*parent); }, node.pointer);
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
