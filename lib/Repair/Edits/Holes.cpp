//===- Holes.cpp - What a `??` stands for ---------------------------------===//

#include "tenon/Repair/Edits/Holes.h"

#include "HoleWords.h"

#include "tenon/Repair/Edits/ModelEdits.h"

#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon {

namespace {

/// Walks through a definition, and hands down what a hole would be at each place.
class HoleFinder {
public:
  HoleFinder(const ast::Definition &own, const HoleTypes &types, HoleUsage &usage, std::vector<Hole> &holes)
      : own(own), types(types), usage(usage), holes(holes) {}

  void run() {
    if (const auto *channel = dyn_cast<ast::ChannelDefinition>(&own)) {
      append_range(usage.channels, channel->names);
    } else if (const auto *process = dyn_cast<ast::ProcessDefinition>(&own)) {
      declare(process->parameters);
      visit(process->locals);
    } else if (const auto *component = dyn_cast<ast::ComponentDefinition>(&own)) {
      declareShared();
      declare(component->parameters);
      visitInScope(component->items);
      visit(component->locals);
    } else if (const auto *function = dyn_cast<ast::FunctionDefinition>(&own)) {
      declareShared();
      visitFunction(*function->function);
    }
  }

private:
  using Role = Hole::Role;

  static Hole value(HoleType type = {}, Tightness tightness = Tightness::Or) {
    return {Role::Value, std::move(type), tightness};
  }
  static Hole condition(bool hasOtherWay) { return {hasOtherWay ? Role::Branch : Role::Guard, {HoleType::Truth}}; }

  void noteIfHole(SMRange range, Hole hole) {
    if (spellingOf(range) != HoleSpelling)
      return;
    hole.range = range;
    hole.definition = &own;
    hole.terms.assign(scope.begin() + (isInOperation ? sharedCount : 0), scope.end());
    holes.push_back(std::move(hole));
  }

  //===--------------------------------------------------------------------===//
  // Scopes
  //===--------------------------------------------------------------------===//

  /// What is declared while the result lives is forgotten with it.
  SaveAndRestore<std::vector<HoleTerm>> openScope() { return {scope}; }

  void declareShared() {
    for (const ast::Definition *definition : types.context.definitions)
      if (const auto *shared = dyn_cast<ast::SharedDefinition>(definition); shared && !shared->isMutex)
        for (const ast::Declarator &item : shared->declaration.items)
          scope.push_back({item.name.name.str(), types.of(shared->declaration.type, item.sizes, {})});
    sharedCount = std::ssize(scope);
  }

  void declare(ArrayRef<ast::Parameter> parameters) {
    for (const ast::Parameter &parameter : parameters) {
      HoleType type = isa<ast::LabelConstantExpr>(parameter.defaultValue) ? HoleType() : HoleType{HoleType::Number};
      scope.push_back({parameter.name.name.str(), type, HoleTerm::Role::Parameter});
    }
  }

  void declare(const ast::Declaration &declaration) {
    for (const ast::Declarator &item : declaration.items) {
      HoleType type = types.of(declaration.type, item.sizes, scope);
      visit(item.initial, value(type));
      scope.push_back({item.name.name.str(), type});
    }
  }

  void declare(ArrayRef<ast::IndexSpec> indices) {
    for (const ast::IndexSpec &index : indices)
      if (index.variable) {
        HoleType type =
            index.setVariable() ? types.ofPart(types.of(*index.low, scope, own), "") : types.of(index, scope);
        scope.push_back({index.variable->name.str(), type, HoleTerm::Role::Reading});
      }
  }

  //===--------------------------------------------------------------------===//
  // Expressions and labels
  //===--------------------------------------------------------------------===//

  void visit(const ast::Expr *expression, Hole wanted) {
    if (!expression)
      return;
    noteIfHole(expression->range, wanted);
    wanted.tightness = Tightness::Or;
    if (const auto *paren = dyn_cast<ast::ParenExpr>(expression)) {
      visit(paren->inner, wanted);
    } else if (const auto *unary = dyn_cast<ast::UnaryExpr>(expression)) {
      visit(unary->operand, value(types.of(*unary, scope, own), Tightness::Word));
    } else if (const auto *binary = dyn_cast<ast::BinaryExpr>(expression)) {
      visitOperands(*binary);
    } else if (const auto *choice = dyn_cast<ast::ConditionalExpr>(expression)) {
      visit(choice->condition, condition(/*hasOtherWay=*/true));
      visit(choice->whenTrue, wanted);
      visit(choice->whenFalse, wanted);
    } else if (const auto *path = dyn_cast<ast::PathExpr>(expression)) {
      usage.readings.push_back(path);
      for (const ast::PathStep &step : path->steps)
        visit(step.index, value());
    } else if (const auto *call = dyn_cast<ast::CallExpr>(expression)) {
      if (types.calledBy(call->label, own))
        usage.readings.push_back(call);
      visit(call->label);
      visitCall(call->label, call->arguments);
    } else if (const auto *list = dyn_cast<ast::ListExpr>(expression)) {
      std::vector<HoleTerm> fields = types.fieldsOf(wanted.type.indices.empty() ? wanted.type.sort : "");
      for (auto [i, item] : enumerate(list->items))
        visit(item, value(i < fields.size() ? fields[i].type : types.ofPart(wanted.type, "")));
    } else if (const auto *quantifier = dyn_cast<ast::QuantifierExpr>(expression)) {
      auto inner = openScope();
      declare(quantifier->indices);
      bool takesNumbers = quantifier->word > ast::QuantifierExpr::Word::Count;
      visit(quantifier->operand, value({takesNumbers ? HoleType::Number : HoleType::Truth}, Tightness::Word));
    }
  }

  void visitOperands(const ast::BinaryExpr &binary) {
    using enum ast::BinaryOperator;
    for (auto [operand, other] : {std::pair(binary.lhs, binary.rhs), std::pair(binary.rhs, binary.lhs)}) {
      if (binary.op == Or || binary.op == And)
        visit(operand, value({HoleType::Truth}, binary.op == Or ? Tightness::Or : Tightness::And));
      else if (binary.op == In)
        visit(operand, value(types.ofPart(types.of(*other, scope, own), ""), Tightness::Sum));
      else if (binary.op >= Equal && binary.op <= GreaterEqual)
        visit(operand, value(types.of(*other, scope, own), Tightness::Sum));
      else
        visit(operand, value({HoleType::Number}, Tightness::Word));
    }
  }

  void visitCall(const ast::LabelElement *callee, ArrayRef<const ast::Expr *> arguments) {
    const ast::FunctionStatement *function = types.calledBy(callee, own);
    if (callee)
      (function ? usage.callees : usage.builtInCallees).push_back(callee);
    for (auto [i, argument] : enumerate(arguments)) {
      bool isDeclared = function && i < function->formals.size();
      visit(argument, isDeclared ? value(types.of(function->formals[i].type, {}, {})) : value());
    }
  }

  void visit(const ast::LabelElement *label) {
    for (const ast::LabelPart &part : label ? label->parts : ArrayRef<ast::LabelPart>()) {
      if (!part.index.variable && !part.index.high)
        visit(part.index.low, value());
      declare(part.index);
      for (const ast::LabelElement *member : part.set ? part.set->elements : ArrayRef<const ast::LabelElement *>()) {
        auto inner = openScope();
        visit(member);
      }
    }
  }

  //===--------------------------------------------------------------------===//
  // Statements
  //===--------------------------------------------------------------------===//

  void visit(const ast::SimpleStatement &step) {
    using Kind = ast::SimpleStatement::Kind;
    visit(step.target);
    visit(step.place);
    if (step.kind == Kind::Label) {
      usage.actions.push_back(step.target);
      noteIfHole(step.target->range, {Role::Statement});
    } else if (step.kind == Kind::Call) {
      visitCall(step.target, step.arguments);
    } else if (HoleType place = types.ofPlace(*step.target, scope);
               step.op >= ast::BinaryOperator::Add && isSetType(place)) {
      visit(step.value, value(types.ofPart(place, "")));
    } else {
      visitTransfer(*step.target, step.value, /*isChannel=*/step.kind == Kind::Read || step.kind == Kind::Write);
    }
  }

  void visitTransfer(const ast::LabelElement &target, const ast::Expr *transferred, bool isChannel) {
    if (isChannel)
      usage.channels.push_back(&target);
    visit(transferred, value(isChannel ? types.ofChannel(target) : types.ofPlace(target, scope)));
  }

  void visit(ArrayRef<const ast::Statement *> row) {
    auto inner = openScope();
    visitInScope(row);
  }

  void visitInScope(ArrayRef<const ast::Statement *> row) {
    for (const ast::Statement *statement : row) {
      visit(statement);
      if (!holes.empty() && holes.back().range.Start == statement->range.Start)
        holes.back().isFollowed = statement != row.back();
    }
  }

  void visitFunction(const ast::FunctionStatement &function) {
    auto inner = openScope();
    SaveAndRestore operation(isInOperation, function.isOperation);
    SaveAndRestore type(result, types.of(function.result, {}, scope));
    for (const ast::Formal &formal : function.formals)
      scope.push_back({formal.name.name.str(), types.of(formal.type, {}, scope)});
    visit(function.guard, condition(/*hasOtherWay=*/false));
    visit(function.body);
  }

  void visitLoop(const ast::LoopStatement &loop) {
    auto inner = openScope();
    if (loop.declaration)
      declare(*loop.declaration);
    if (loop.initial)
      visit(*loop.initial);
    visit(loop.condition, condition(/*hasOtherWay=*/true));
    if (loop.step)
      visit(*loop.step);
    visit(loop.body);
  }

  void visit(const ast::Statement *statement) {
    if (!statement)
      return;
    if (const auto *simple = dyn_cast<ast::StepStatement>(statement)) {
      visit(simple->step);
    } else if (const auto *block = dyn_cast<ast::BlockStatement>(statement)) {
      visit(block->items);
    } else if (const auto *declaring = dyn_cast<ast::DeclareStatement>(statement)) {
      declare(declaring->declaration);
    } else if (const auto *function = dyn_cast<ast::FunctionStatement>(statement)) {
      visitFunction(*function);
    } else if (const auto *loop = dyn_cast<ast::LoopStatement>(statement)) {
      visitLoop(*loop);
    } else if (const auto *conditional = dyn_cast<ast::IfStatement>(statement)) {
      visitBranches(*conditional);
    } else if (const auto *select = dyn_cast<ast::SelectStatement>(statement)) {
      for (ArrayRef<const ast::Statement *> branch : select->branches)
        visit(branch);
    } else if (const auto *guarded = dyn_cast<ast::WhenStatement>(statement)) {
      visit(guarded->condition, condition(/*hasOtherWay=*/false));
      visit(guarded->step);
    } else if (const auto *claim = dyn_cast<ast::ClaimStatement>(statement); claim && !claim->isAssert) {
      visit(claim->condition, condition(/*hasOtherWay=*/false));
    } else if (const auto *returning = dyn_cast<ast::ReturnStatement>(statement)) {
      visit(returning->value, value(result));
    } else if (const auto *choice = dyn_cast<ast::ChooseStatement>(statement)) {
      auto inner = openScope();
      declare(choice->indices);
      visit(choice->body);
    } else if (const auto *unfair = dyn_cast<ast::UnfairStatement>(statement)) {
      visit(unfair->body);
    } else if (const auto *idle = dyn_cast<ast::IdleStatement>(statement)) {
      visit(idle->marked);
    } else if (const auto *atomic = dyn_cast<ast::AtomicStatement>(statement)) {
      visit(atomic->body);
    } else if (const auto *locked = dyn_cast<ast::SynchronizedStatement>(statement)) {
      visit(locked->lock);
      visit(locked->body);
    }
  }

  template <typename If> void visitBranches(const If &conditional) {
    for (const auto &branch : conditional.branches) {
      visit(branch.condition, condition(conditional.otherwise || &branch != &conditional.branches.back()));
      visit(branch.body);
    }
    visit(conditional.otherwise);
  }

  //===--------------------------------------------------------------------===//
  // Processes
  //===--------------------------------------------------------------------===//

  void visit(ArrayRef<ast::LocalProcess> all) {
    locals = all;
    for (const ast::LocalProcess &local : locals) {
      auto inner = openScope();
      declare(local.indices);
      visit(local.body);
    }
  }

  void visit(const ast::Action &action) {
    bool isPlain = action.kind == ast::Action::Kind::Label;
    if (isPlain && isa<ast::ComponentDefinition>(own)) {
      noteIfHole(action.range, {Role::Action});
      const ast::IndexSpec &index = action.label->parts.front().index;
      if (action.label->parts.size() == 1 && index.low && !index.high && !index.variable)
        return visit(index.low, {Role::Constraint, {HoleType::Truth}});
    }
    visit(action.label);
    visit(action.place);
    visit(action.statement);
    if (isPlain)
      usage.actions.push_back(action.label);
    else if (action.label)
      visitTransfer(*action.label, action.value, /*isChannel=*/action.kind != ast::Action::Kind::Assign);
  }

  void visitReference(const ast::ReferenceBody &reference) {
    for (const ast::SequentialCall &call : reference.calls)
      visitCall(nullptr, call.arguments);
    const ast::LocalProcess *target = find_if(locals, [&](const ast::LocalProcess &local) {
      return local.name.name == reference.target.name && local.indices.size() == reference.indices.size();
    });
    for (auto [i, index] : enumerate(reference.indices))
      visit(index, target == locals.end() ? value() : value(types.of(target->indices[i], scope)));
  }

  void visit(const ast::ProcessBody *body) {
    if (!body)
      return;
    if (const auto *reference = dyn_cast<ast::ReferenceBody>(body))
      return visitReference(*reference);
    if (const auto *conditional = dyn_cast<ast::IfBody>(body))
      return visitBranches(*conditional);
    for (const ast::Alternative *alternative : cast<ast::ChoiceBody>(body)->alternatives) {
      auto inner = openScope();
      visit(alternative->guard, {Role::Guard, {HoleType::Truth}, Tightness::Word});
      for (const ast::Action *action : alternative->actions)
        visit(*action);
      visit(alternative->body);
    }
  }

  const ast::Definition &own;
  const HoleTypes &types;
  HoleUsage &usage;
  std::vector<Hole> &holes;
  ArrayRef<ast::LocalProcess> locals;
  std::vector<HoleTerm> scope; ///< It begins with the shared variables, which an operation cannot use.
  ptrdiff_t sharedCount = 0;
  bool isInOperation = false;
  HoleType result; ///< Of the function that is being visited.
};

} // namespace

std::vector<Hole> findHoles(const HoleContext &context) {
  HoleTypes types(context);
  HoleUsage usage;
  std::vector<Hole> holes;
  for (const ast::Definition *definition : context.definitions)
    HoleFinder(*definition, types, usage, holes).run();
  for (Hole &hole : holes)
    addHoleWords(hole, types, usage);
  return holes;
}

} // namespace tenon
