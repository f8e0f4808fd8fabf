//===- Forms.cpp - What can be told of a construct without running it -----===//

#include "Machine.h"

#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon::reference {

static void appendIndices(const ast::LabelElement &label, SmallVectorImpl<const ast::Expr *> &operands) {
  for (const ast::LabelPart &part : label.parts)
    if (part.kind == ast::LabelPart::Kind::Index && part.index.kind == ast::IndexSpec::Kind::Expression)
      operands.push_back(part.index.low);
}

SmallVector<const ast::Expr *, 4> operandsOf(const ast::Expr &e) {
  SmallVector<const ast::Expr *, 4> operands;
  if (const auto *unary = dyn_cast<ast::UnaryExpr>(&e))
    operands = {unary->operand};
  else if (const auto *binary = dyn_cast<ast::BinaryExpr>(&e))
    operands = {binary->lhs, binary->rhs};
  else if (const auto *paren = dyn_cast<ast::ParenExpr>(&e))
    operands = {paren->inner};
  else if (const auto *choice = dyn_cast<ast::ConditionalExpr>(&e))
    operands = {choice->condition, choice->whenTrue, choice->whenFalse};
  else if (const auto *quantifier = dyn_cast<ast::QuantifierExpr>(&e))
    operands = {quantifier->operand};
  else if (const auto *list = dyn_cast<ast::ListExpr>(&e))
    append_range(operands, list->items);
  if (const auto *call = dyn_cast<ast::CallExpr>(&e)) {
    if (call->label)
      appendIndices(*call->label, operands);
    append_range(operands, call->arguments);
  }
  if (const auto *path = dyn_cast<ast::PathExpr>(&e))
    for (const ast::PathStep &step : path->steps)
      if (step.index)
        operands.push_back(step.index);
  return operands;
}

const ast::LabelElement *calleeOf(const ast::Expr &e, const Definitions &file) {
  const auto *call = dyn_cast<ast::CallExpr>(&e);
  return call && !file.find<ast::MacroDefinition>(call->callee.name) ? call->label : nullptr;
}

/// "An expression is constant if its evaluation needs no variable and has only constant calls", and does not fail.
std::optional<Datum> Machine::constant(const ast::Expr &e, const Type *expected) const {
  Machine own = inner();
  own.wantsConstant = own.hasCommunicated = true;
  own.evaluate(e, expected);
  own.thread.frames.back().isAtomic = true;
  while (own.status == Status::Running)
    own.advance();
  return own.status == Status::Done && !own.hasFailed ? std::optional(std::move(own.result)) : std::nullopt;
}

/// Whether the variable of a `choose` is among its operands, at any depth.
bool Machine::namesChosen(const ast::Expr &e) const {
  const auto *name = dyn_cast<ast::NameExpr>(&e);
  const auto *path = dyn_cast<ast::PathExpr>(&e);
  const Variable *named = name ? find(name->name) : path ? find(path->root.name) : nullptr;
  for (const Frame &frame : thread.frames)
    if (const auto *chosen = named ? frame.asStatement<ast::ChooseStatement>() : nullptr)
      for (const ast::IndexSpec &index : chosen->indices)
        if (&*index.variable == named->name)
          return true;
  return any_of(operandsOf(e), [&](const ast::Expr *operand) { return namesChosen(*operand); });
}

/// Whether it is an expression of plain FSP, which has only numbers, constants, parameters and indices.
bool Machine::isPlain(const ast::Expr &e) const {
  if (const auto *name = dyn_cast<ast::NameExpr>(&e)) {
    const Variable *own = find(name->name);
    return own ? own->life == Variable::Life::Index : isUpper(name->name.front());
  }
  return !isa<ast::PathExpr, ast::QuantifierExpr, ast::ConditionalExpr, ast::ListExpr>(e) && !calleeOf(e, file()) &&
         all_of(operandsOf(e), [&](const ast::Expr *operand) { return isPlain(*operand); });
}

bool Machine::isPlain(const ast::LabelElement &label) const {
  SmallVector<const ast::Expr *, 4> indices;
  appendIndices(label, indices);
  return all_of(indices, [&](const ast::Expr *index) { return isPlain(*index); });
}

/// Goes through a function or an expression, with the names that are declared within it.
class Machine::EffectFinder {
public:
  EffectFinder(const Machine &machine, ArrayRef<const ast::FunctionStatement *> callers, Frame::Sight sight)
      : machine(machine), callers(callers), sight(sight) {}

  void visit(const ast::FunctionStatement &function) {
    found.hasSteps |= function.result.kind == ast::TypeName::Kind::Void;
    visit(function.result);
    for (const ast::Formal &formal : function.formals) {
      visit(formal.type);
      locals.push_back(formal.name.name);
    }
    visit(function.body);
  }

  void visit(const ast::Expr *e) {
    if (!e)
      return;
    SaveAndRestore scope(locals);
    unsigned before = found.accesses;
    if (const auto *quantifier = dyn_cast<ast::QuantifierExpr>(e))
      declare(quantifier->indices);
    const auto *name = dyn_cast<ast::NameExpr>(e);
    const auto *path = dyn_cast<ast::PathExpr>(e);
    if (name || path)
      read(name ? name->name : path->root.name);
    if (const ast::LabelElement *callee = calleeOf(*e, machine.file()))
      visitCall(*callee, /*usesResult=*/true);
    for (const ast::Expr *operand : operandsOf(*e))
      visit(operand);
    found.accesses += isa<ast::QuantifierExpr>(e) && found.accesses != before;
  }

  Effects found;

private:
  void declare(ArrayRef<ast::IndexSpec> indices) {
    for (const ast::IndexSpec &index : indices) {
      visit(index.setVariable());
      locals.push_back(index.variable->name);
    }
  }

  bool isAtTop(StringRef name) const {
    const Variable *own = is_contained(locals, name) ? nullptr : machine.find(name, sight);
    return own && !own->isConstant() && own == machine.find(name, Frame::Sight::Component);
  }

  void read(StringRef name) {
    bool isShared = machine.findShared(name) && !is_contained(locals, name) && !machine.find(name, sight);
    found.readsShared |= isShared;
    found.accesses += isShared;
    found.readsOwn |= isAtTop(name);
  }

  /// Whether "some operation of that name assigns a variable of its component".
  bool changesProvider(StringRef name) const {
    return any_of(machine.file().source.definitions, [&](const ast::Definition *definition) {
      Instance provider(machine.file(), 0, dyn_cast<ast::ComponentDefinition>(definition));
      const ast::FunctionStatement *operation = provider.operations.lookup(name);
      if (!operation)
        return false;
      Machine answering(provider);
      EffectFinder finder(answering, operation, Frame::Sight::Component);
      finder.visit(*operation);
      finder.visit(operation->guard);
      return finder.found.acts;
    });
  }

  void visitCall(const ast::LabelElement &callee, bool usesResult) {
    StringRef root = callee.parts.front().name;
    bool isMutex = machine.file().isMutex(root) && !is_contained(locals, root) && !machine.find(root, sight);
    const ast::FunctionStatement *function =
        isMutex && callee.parts.size() > 1 ? nullptr : functionCalled(callee, callers, *machine.instance);
    Effects more = function ? machine.effectsOf(*function, callers) : Effects{.acts = true};
    found.acts |= more.acts;
    found.changed.merge(more.changed);
    found.hasSteps |= more.hasSteps;
    found.readsShared |= more.readsShared;
    found.hasRanges |= more.hasRanges;
    found.readsOwn |= more.readsOwn;
    found.writesOwn |= more.writesOwn;
    found.accesses += !function ? 1 : more.onlyComputes() && !more.readsShared ? 0 : 2;
    bool isAnswering = !callers.empty() && callers.front()->isOperation;
    found.mayVary |=
        more.mayVary || (!function && usesResult && !isAnswering && changesProvider(callee.parts.back().name));
  }

  void visit(const ast::TypeName &type) {
    found.hasRanges |=
        type.kind == ast::TypeName::Kind::Range || !type.sizes.empty() || type.member ||
        (type.kind == ast::TypeName::Kind::Named && machine.namedType(type.name.name).kind != Type::Kind::Enum);
  }

  void visit(const ast::Declaration &declaration) {
    visit(declaration.type);
    for (const ast::Declarator &item : declaration.items) {
      visit(item.initial);
      found.hasSteps |= !item.initial;
      found.mayVary |= !item.initial;
      found.hasRanges |= !item.sizes.empty();
      locals.push_back(item.name.name);
    }
  }

  void visit(const ast::SimpleStatement &simple) {
    using Kind = ast::SimpleStatement::Kind;
    SmallVector<const ast::Expr *, 4> operands{simple.value};
    appendIndices(*simple.target, operands);
    if (simple.place)
      appendIndices(*simple.place, operands);
    for (const ast::Expr *operand : concat<const ast::Expr *const>(operands, simple.arguments))
      visit(operand);
    if (simple.kind == Kind::Call) {
      found.hasSteps = true;
      return visitCall(*simple.target, /*usesResult=*/false);
    }
    bool assigns = simple.kind == Kind::Assign || simple.kind == Kind::Step;
    const ast::LabelElement *changed = assigns ? simple.target : simple.place;
    bool isOwn = changed && is_contained(locals, changed->parts.front().name);
    if (isOwn)
      found.assigned.push_back(changed->parts.front().name);
    else if (changed)
      found.changed.insert(changed->parts.front().name);
    found.acts |= !assigns || !isOwn;
    found.mayVary |= simple.kind == Kind::Read;
    if (assigns && isAtTop(changed->parts.front().name)) {
      found.writesOwn = true;
      found.readsOwn |= simple.op.has_value();
    }
  }

  void visitBlock(ArrayRef<const ast::Statement *> items) {
    SaveAndRestore scope(locals);
    for (const ast::Statement *item : items)
      visit(item);
  }

  void visit(const ast::LoopStatement &loop) {
    SaveAndRestore scope(locals);
    if (loop.declaration)
      visit(*loop.declaration);
    if (loop.initial)
      visit(*loop.initial);
    if (loop.step)
      visit(*loop.step);
    visit(loop.condition);
    visit(loop.body);
  }

  void visit(const ast::SynchronizedStatement &locked) {
    found.acts = true;
    SmallVector<const ast::Expr *, 4> indices;
    if (locked.lock)
      appendIndices(*locked.lock, indices);
    for (const ast::Expr *index : indices)
      visit(index);
    visitBlock(locked.body);
  }

  void visit(const ast::Statement *statement) {
    if (!statement || isa<ast::EmptyStatement>(statement))
      return;
    found.hasSteps |=
        !isa<ast::BlockStatement, ast::DeclareStatement, ast::IfStatement, ast::ReturnStatement, ast::StepStatement>(
            statement);
    found.mayVary |=
        isa<ast::LoopStatement, ast::SelectStatement, ast::ChooseStatement, ast::AtomicStatement, ast::WhenStatement>(
            statement);
    if (const auto *block = dyn_cast<ast::BlockStatement>(statement)) {
      visitBlock(block->items);
    } else if (const auto *declared = dyn_cast<ast::DeclareStatement>(statement)) {
      visit(declared->declaration);
    } else if (const auto *choice = dyn_cast<ast::IfStatement>(statement)) {
      for (const ast::IfStatement::Branch &branch : choice->branches) {
        visit(branch.condition);
        visitBlock(branch.body);
      }
      visitBlock(choice->otherwise);
    } else if (const auto *back = dyn_cast<ast::ReturnStatement>(statement)) {
      visit(back->value);
    } else if (const auto *step = dyn_cast<ast::StepStatement>(statement)) {
      visit(step->step);
    } else if (const auto *loop = dyn_cast<ast::LoopStatement>(statement)) {
      visit(*loop);
    } else if (const auto *select = dyn_cast<ast::SelectStatement>(statement)) {
      for (ArrayRef<const ast::Statement *> branch : select->branches)
        visitBlock(branch);
    } else if (const auto *claim = dyn_cast<ast::ClaimStatement>(statement)) {
      found.mayVary |= !claim->isAssert;
      visit(claim->condition);
    } else if (const auto *atomic = dyn_cast<ast::AtomicStatement>(statement)) {
      visit(atomic->body);
    } else if (const auto *when = dyn_cast<ast::WhenStatement>(statement)) {
      visit(when->condition);
      visit(when->step);
    } else if (const auto *chosen = dyn_cast<ast::ChooseStatement>(statement)) {
      SaveAndRestore scope(locals);
      declare(chosen->indices);
      visit(chosen->body);
    } else if (const auto *unfair = dyn_cast<ast::UnfairStatement>(statement)) {
      found.acts = true;
      visitBlock(unfair->body);
    } else if (const auto *idle = dyn_cast<ast::IdleStatement>(statement)) {
      found.acts = true;
      visit(idle->marked);
    } else if (const auto *locked = dyn_cast<ast::SynchronizedStatement>(statement)) {
      visit(*locked);
    } else {
      found.acts |= cast<ast::JumpStatement>(statement)->word == ast::JumpStatement::Word::Accept;
    }
  }

  const Machine &machine;
  ArrayRef<const ast::FunctionStatement *> callers;
  Frame::Sight sight;
  SmallVector<StringRef, 8> locals;
};

Effects Machine::effectsOf(const ast::FunctionStatement &function,
                           ArrayRef<const ast::FunctionStatement *> around) const {
  std::pair key(&function, visibleCount());
  if (auto known = instance->effects.find(key); known != instance->effects.end())
    return known->second;
  SmallVector<const ast::FunctionStatement *, 4> within(around);
  within.push_back(&function);
  EffectFinder finder(*this, within, instance->defines(function) ? Frame::Sight::Component : Frame::Sight::File);
  finder.visit(function);
  return instance->effects[key] = finder.found;
}

Effects Machine::effectsOf(const ast::Expr &e) const {
  SmallVector<const ast::FunctionStatement *, 4> around = callers();
  EffectFinder finder(*this, around, Frame::Sight::All);
  finder.visit(&e);
  return finder.found;
}

} // namespace tenon::reference
