//===- ComponentEffects.cpp - What a function does ------------------------===//
//
// How a call is translated depends on what the function does (docs/semantics.md, Functions). That has to be known
// before the call is typed, because it decides where the steps of the statement around it end. So it is read off the
// syntax tree.
//
//===----------------------------------------------------------------------===//

#include "ComponentElaborator.h"

using namespace llvm;

namespace tenon {

/// Goes through one function. The elaborator has what the function sees in scope, and gets its own names as values.
class ComponentElaborator::EffectFinder {
public:
  explicit EffectFinder(ComponentElaborator &owner) : owner(owner) {}

  void visit(const ast::Expr *e) {
    if (!e)
      return;
    if (const auto *quantifier = dyn_cast<ast::QuantifierExpr>(e)) {
      Block region(owner);
      unsigned before = found.accesses;
      declare(quantifier->indices);
      visit(quantifier->operand);
      found.accesses += found.accesses != before;
      return;
    }
    if (const auto *name = dyn_cast<ast::NameExpr>(e))
      read(name->name);
    if (const auto *path = dyn_cast<ast::PathExpr>(e))
      read(path->root.name);
    if (const auto *call = dyn_cast<ast::CallExpr>(e); call && call->label)
      visitCallee(*call->label, /*usesResult=*/true);
    for (const ast::Expr *operand : operandsOf(*e))
      visit(operand);
  }

  void visit(const ast::FunctionStatement &function) {
    visit(function.result);
    for (const ast::Formal &formal : function.formals) {
      visit(formal.type);
      declare(formal.name);
    }
    visit(function.guard);
    visit(function.body);
  }

  Effects found;

private:
  void declare(const ast::Identifier &name) {
    owner.addSymbol({name.name, name.range, 0, nullptr, {}, /*isValue=*/true});
  }

  void declare(ArrayRef<ast::IndexSpec> indices) {
    for (const ast::IndexSpec &index : indices) {
      visit(index.setVariable());
      if (index.variable)
        declare(*index.variable);
    }
  }

  void visit(const ast::ChooseStatement &choice) {
    Block region(owner);
    declare(choice.indices);
    visit(choice.body);
  }

  /// A value that leaves a range is something that happens, and only statements can say that.
  void visit(const ast::TypeName &type) {
    const Analyzer &analyzer = owner.analyzer;
    bool isEnumeration = analyzer.sets.contains(type.name.name) && !analyzer.ranges.contains(type.name.name);
    found.hasSteps |= type.kind == ast::TypeName::Kind::Void;
    found.needsVariables |= type.kind == ast::TypeName::Kind::Range || !type.sizes.empty() || type.member ||
                            (type.kind == ast::TypeName::Kind::Named && !isEnumeration);
  }

  bool isAtTop(StringRef name) const {
    const Symbol *own = owner.findSymbol(name);
    return own && !own->isValue && own->variable < FirstShared && !owner.component.variables[own->variable].isLocal;
  }

  void read(StringRef name) {
    found.readsShared |= owner.isShared(name);
    found.accesses += owner.isShared(name);
    found.readsOwn |= isAtTop(name);
  }

  /// Whether some operation of this name assigns a variable of its component.
  bool changesProvider(StringRef name) const {
    for (const auto &entry : owner.analyzer.componentDefinitions)
      for (const ast::Statement *item : entry.second->items) {
        const auto *operation = dyn_cast<ast::FunctionStatement>(item);
        if (!operation || !operation->isOperation || operation->name.name != name)
          continue;
        ComponentModel unused;
        ComponentElaborator provider(owner.analyzer, *entry.second, unused);
        provider.declareFunctions();
        provider.isOffering = true;
        if (provider.effectsOf(*operation).acts)
          return true;
      }
    return false;
  }

  void visitCallee(const ast::LabelElement &callee, bool usesResult) {
    const ast::FunctionStatement *function = owner.functionOf(callee);
    Effects more = function ? owner.effectsOf(*function) : Effects{.acts = owner.isOperation(callee)};
    found.acts |= more.acts;
    found.hasSteps |= more.hasSteps;
    found.readsShared |= more.readsShared;
    found.needsVariables |= more.needsVariables;
    found.readsOwn |= more.readsOwn;
    found.writesOwn |= more.writesOwn;
    if (more.acts || more.hasSteps || more.readsShared)
      found.accesses += function ? 2 : 1;
    found.mayVary |= more.mayVary || (!function && more.acts && usesResult && !owner.isOffering &&
                                      changesProvider(callee.parts.back().name));
  }

  void visit(const ast::Declaration &declaration) {
    visit(declaration.type);
    for (const ast::Declarator &item : declaration.items) {
      visit(item.initial);
      found.hasSteps |= !item.initial;
      found.mayVary |= !item.initial;
      found.needsVariables |= !item.sizes.empty();
      declare(item.name);
    }
  }

  void visit(const ast::SimpleStatement &step) {
    using Kind = ast::SimpleStatement::Kind;
    for (const ast::Expr *operand : concat<const ast::Expr *const>(indicesOf(step.target), step.arguments))
      visit(operand);
    visit(step.value);
    if (step.kind == Kind::Call) {
      found.hasSteps = true;
      return visitCallee(*step.target, /*usesResult=*/false);
    }
    const Symbol *target = owner.findSymbol(step.target->parts.front().name);
    found.acts |= (step.kind != Kind::Assign && step.kind != Kind::Step) || !target || !target->isValue;
    found.mayVary |= step.kind == Kind::Read;
    if ((step.kind == Kind::Assign || step.kind == Kind::Step) && isAtTop(step.target->parts.front().name)) {
      found.writesOwn = true;
      found.readsOwn |= step.op.has_value();
    }
  }

  void visitInRegion(ArrayRef<const ast::Statement *> items) {
    Block region(owner);
    for (const ast::Statement *item : items)
      visit(item);
  }

  void visit(const ast::LoopStatement &loop) {
    Block region(owner);
    if (loop.declaration)
      visit(*loop.declaration);
    for (const std::optional<ast::SimpleStatement> *step : {&loop.initial, &loop.step})
      if (*step)
        visit(**step);
    visit(loop.condition);
    visitInRegion(loop.body);
  }

  void visit(const ast::Statement *statement) {
    using Kind = ast::Statement::Kind;
    switch (statement ? statement->kind() : Kind::Empty) {
    case Kind::Empty:
    case Kind::Function:
      return;
    case Kind::Block:
      return visitInRegion(cast<ast::BlockStatement>(statement)->items);
    case Kind::Declare:
      return visit(cast<ast::DeclareStatement>(statement)->declaration);
    case Kind::If:
      for (const ast::IfStatement::Branch &branch : cast<ast::IfStatement>(statement)->branches) {
        visit(branch.condition);
        visitInRegion(branch.body);
      }
      return visitInRegion(cast<ast::IfStatement>(statement)->otherwise);
    case Kind::Return:
      return visit(cast<ast::ReturnStatement>(statement)->value);
    case Kind::Step:
      return visit(cast<ast::StepStatement>(statement)->step);
    case Kind::Loop:
      visit(*cast<ast::LoopStatement>(statement));
      break;
    case Kind::Select:
      for (ArrayRef<const ast::Statement *> branch : cast<ast::SelectStatement>(statement)->branches)
        visitInRegion(branch);
      break;
    case Kind::Jump:
      found.acts |= cast<ast::JumpStatement>(statement)->word == ast::JumpStatement::Word::Accept;
      break;
    case Kind::Claim:
      found.mayVary |= !cast<ast::ClaimStatement>(statement)->isAssert;
      visit(cast<ast::ClaimStatement>(statement)->condition);
      break;
    case Kind::Synchronized:
      found.acts = true;
      for (const ast::Expr *index : indicesOf(cast<ast::SynchronizedStatement>(statement)->lock))
        visit(index);
      visitInRegion(cast<ast::SynchronizedStatement>(statement)->body);
      break;
    case Kind::Atomic:
      visit(cast<ast::AtomicStatement>(statement)->body);
      break;
    case Kind::When:
      visit(cast<ast::WhenStatement>(statement)->condition);
      visit(cast<ast::WhenStatement>(statement)->step);
      break;
    case Kind::Choose:
      visit(*cast<ast::ChooseStatement>(statement));
      break;
    case Kind::Unfair:
      found.acts = true;
      visitInRegion(cast<ast::UnfairStatement>(statement)->body);
      break;
    case Kind::Idle:
      found.acts = true;
      visit(cast<ast::IdleStatement>(statement)->marked);
      break;
    }
    found.hasSteps = true;
    found.mayVary |=
        is_contained({Kind::Loop, Kind::Select, Kind::Choose, Kind::Atomic, Kind::When}, statement->kind());
  }

  ComponentElaborator &owner;
};

/// A function that calls itself has no effects there. It is reported where it is inlined.
ComponentElaborator::Effects ComponentElaborator::effectsOf(const ast::FunctionStatement &function) {
  std::pair key(&function, visibleIn(function));
  if (auto [known, isNew] = functionEffects.try_emplace(key); !isNew)
    return known->second;
  FunctionScope within(*this, function);
  EffectFinder finder(*this);
  finder.visit(function);
  return functionEffects[key] = finder.found;
}

ComponentElaborator::Effects ComponentElaborator::effectsOf(const ast::Expr &e) {
  EffectFinder finder(*this);
  finder.visit(&e);
  return finder.found;
}

ComponentElaborator::CallForm ComponentElaborator::formOf(const ast::Expr &e) {
  const auto *call = dyn_cast<ast::CallExpr>(&e);
  const ast::FunctionStatement *function = call && call->label ? functionOf(*call->label) : nullptr;
  if (!function)
    return call && call->label && isOperation(*call->label) ? CallForm::Operation : CallForm::Formula;
  Effects effects = effectsOf(*function);
  return effects.acts || effects.hasSteps ? CallForm::Steps
         : effects.readsShared            ? CallForm::Reads
         : effects.needsVariables         ? CallForm::Computes
                                          : CallForm::Formula;
}

} // namespace tenon
