//===- Forms.cpp - Static analysis of constants and effects ---------------===//

#include "Machine.h"

#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon::reference {

const ast::LabelElement *calleeOf(const ast::Expr &e, const Definitions &file) {
  const auto *call = dyn_cast<ast::CallExpr>(&e);
  return call && !file.find<ast::MacroDefinition>(call->callee.name) ? call->label : nullptr;
}

/// Returns the value of a constant expression, or nullopt. An expression is constant if its evaluation needs no
/// variable, has only constant calls, and does not fail.
std::optional<Datum> Machine::constantValueOf(const ast::Expr &e, const Type *expected) const {
  Machine own = makeNestedEvaluator();
  own.isEvaluatingConstant = own.hasCommunicated = true;
  own.evaluate(e, expected);
  own.thread.frames.back().isAtomic = true;
  while (own.status == Status::Running)
    own.advance();
  return own.status == Status::Done && !own.hasFailed ? std::optional(std::move(own.result)) : std::nullopt;
}

/// Whether an expression mentions the variable of an enclosing `choose`. The names in `hidden` do not count, because
/// quantifiers have rebound them.
bool Machine::mentionsChooseVariable(const ast::Expr &e, ArrayRef<StringRef> hidden) const {
  if (const auto *quantifier = dyn_cast<ast::QuantifierExpr>(&e)) {
    SmallVector<StringRef> inner(hidden);
    auto names = [&](const ast::Expr *part) { return part && mentionsChooseVariable(*part, inner); };
    bool isNamed = names(quantifier->otherwise);
    for (const ast::IndexSpec &index : quantifier->indices) {
      isNamed |= any_of(operandsOf(index), names);
      inner.push_back(index.variable->name);
      isNamed |= names(index.filter);
    }
    return isNamed || names(quantifier->operand);
  }
  const auto *name = dyn_cast<ast::NameExpr>(&e);
  const auto *path = dyn_cast<ast::PathExpr>(&e);
  StringRef root = name ? name->name : path ? path->root.name : StringRef();
  const Variable *named = root.empty() || is_contained(hidden, root) ? nullptr : findVariable(root);
  for (const Frame &frame : thread.frames)
    if (const auto *chosen = named ? frame.asStatement<ast::ChooseStatement>() : nullptr)
      for (const ast::IndexSpec &index : chosen->indices)
        if (&*index.variable == named->name)
          return true;
  return any_of(subexpressionsOf(e),
                [&](const ast::Expr *operand) { return mentionsChooseVariable(*operand, hidden); });
}

/// Whether an expression is plain FSP, which has only numbers, constants, parameters and indices.
bool Machine::isPlainFsp(const ast::Expr &e) const {
  if (const auto *name = dyn_cast<ast::NameExpr>(&e)) {
    const Variable *own = findVariable(name->name);
    return own ? own->lifetime == Variable::Lifetime::FspParameterOrIndex : file().mayBeConstant(name->name);
  }
  return !isa<ast::PathExpr, ast::QuantifierExpr, ast::ConditionalExpr, ast::ListExpr, ast::ContainerExpr>(e) &&
         !calleeOf(e, file()) &&
         all_of(subexpressionsOf(e), [&](const ast::Expr *operand) { return isPlainFsp(*operand); });
}

bool Machine::isPlainFsp(const ast::LabelElement &label) const {
  return all_of(label.parts, [&](const ast::LabelPart &part) {
    return !part.index.low || part.index.high || isPlainFsp(*part.index.low);
  });
}

/// Collects the Effects of a function or an expression, and tracks the names that are declared within it.
class Machine::EffectFinder {
public:
  EffectFinder(const Machine &machine, ArrayRef<const ast::FunctionStatement *> callers, Frame::Visibility visibility)
      : machine(machine), callers(callers), visibility(visibility) {}

  void visit(const ast::FunctionStatement &function) {
    foundEffects.hasSteps |= function.result.kind == ast::TypeName::Kind::Void;
    visitChildren(&function);
  }

  void visit(ast::Node node) {
    if (const auto *e = node.as<ast::Expr>())
      return visit(*e);
    if (const auto *statement = node.as<ast::Statement>())
      return visit(*statement);
    if (const auto *type = node.as<ast::TypeName>())
      return visit(*type);
    if (const auto *declaration = node.as<ast::Declaration>();
        declaration && declaration->isConst && hasOnlyConstantScalars(*declaration)) {
      for (const ast::Declarator &item : declaration->items)
        locals.push_back(item.name.name);
      return;
    }
    if (const auto *item = node.as<ast::Declarator>())
      return visit(*item);
    if (const auto *index = node.as<ast::IndexSpec>(); index && index->variable && index->filter) {
      for (const ast::Expr *operand : operandsOf(*index))
        visit(*operand);
      locals.push_back(index->variable->name);
      return visit(*index->filter);
    }
    visitChildren(node);
    if (const auto *simple = node.as<ast::SimpleStatement>())
      recordEffectsOf(*simple);
    if (const auto *formal = node.as<ast::Formal>()) {
      locals.push_back(formal->name.name);
      if (machine.file().isReference(*formal))
        foundEffects.hasSideEffects = foundEffects.hasSteps = foundEffects.mayBeNondeterministic = true;
    }
    if (const auto *index = node.as<ast::IndexSpec>(); index && index->variable)
      locals.push_back(index->variable->name);
  }

  Effects foundEffects;

private:
  /// Whether a declaration has only scalars whose initializers consist of numbers and constants.
  bool hasOnlyConstantScalars(const ast::Declaration &declaration) const {
    return all_of(declaration.items, [&](const ast::Declarator &item) {
      return item.sizes.empty() && !ast::anySubexpression(*item.initial, [&](const ast::Expr &part) {
               const auto *name = dyn_cast<ast::NameExpr>(&part);
               return name ? !machine.file().mayBeConstant(name->name)
                           : isa<ast::PathExpr, ast::CallExpr, ast::ListExpr>(part);
             });
    });
  }

  void visitChildren(ast::Node node) {
    ast::forEachChild(node, [&](ast::Node child) { visit(child); });
  }

  void visit(const ast::Expr &e) {
    SaveAndRestore scope(locals);
    unsigned before = foundEffects.accessCount;
    const auto *name = dyn_cast<ast::NameExpr>(&e);
    const auto *path = dyn_cast<ast::PathExpr>(&e);
    if (name || path)
      recordNameRead(name ? name->name : path->root.name);
    if (const ast::LabelElement *callee = calleeOf(e, machine.file()))
      visitCall(*callee, cast<ast::CallExpr>(e).arguments, /*usesResult=*/true);
    // In `bits[n](x)`, visit only x, since the width n is computed statically.
    if (const auto *call = dyn_cast<ast::CallExpr>(&e); call && call->width)
      visit(*call->arguments.front());
    else if (!isQuantifierOverEmptyRange(e))
      visitChildren(&e);
    foundEffects.accessCount += isa<ast::QuantifierExpr>(e) && foundEffects.accessCount != before;
  }

  /// Returns the value of an expression if it has only numbers, and constants and parameters that `scope` sees. In an
  /// operation's signature, the component's parameters are not visible, since any component may provide the operation.
  std::optional<Datum> constantIn(const Machine &scope, const ast::Expr &e) const {
    auto hasValue = [&](StringRef name) {
      auto isNamed = [&](const Variable &one) { return one.name->name == name; };
      return !is_contained(locals, name) &&
             (scope.file().source.constants.contains(name) || any_of(scope.instance->parameters, isNamed));
    };
    bool hasVariable = false;
    ast::walk(&e, [&](ast::Node node) {
      const auto *name = node.as<ast::NameExpr>();
      hasVariable |= (name && !hasValue(name->name)) || node.is<ast::PathExpr, ast::CallExpr>();
      return !hasVariable;
    });
    return hasVariable ? std::nullopt : scope.constantValueOf(e);
  }

  /// Whether an expression is a quantifier whose range is constant and empty.
  bool isQuantifierOverEmptyRange(const ast::Expr &e) const {
    const auto *quantifier = dyn_cast<ast::QuantifierExpr>(&e);
    if (!quantifier || quantifier->otherwise || !quantifier->indices.front().high)
      return false;
    auto valueOf = [&](const ast::Expr &bound) {
      return visibility == Frame::Visibility::All ? constantIn(machine, bound)
                                                  : constantIn(machine.signatureScopeOf(*callers.back()), bound);
    };
    std::optional<Datum> low = valueOf(*quantifier->indices.front().low),
                         high = valueOf(*quantifier->indices.front().high);
    return low && high && high->number < low->number;
  }

  bool isComponentVariable(StringRef name) const {
    const Variable *own = is_contained(locals, name) ? nullptr : machine.findVariable(name, visibility);
    return own && !own->isConstant() && own == machine.findVariable(name, Frame::Visibility::Component);
  }

  void recordNameRead(StringRef name) {
    bool isShared = machine.findShared(name) && !is_contained(locals, name) && !machine.findVariable(name, visibility);
    foundEffects.readsShared |= isShared;
    foundEffects.accessCount += isShared;
    foundEffects.readsComponentVariable |= isComponentVariable(name);
  }

  /// Whether some operation with this name assigns a variable of its component, or a shared variable.
  bool operationHasSideEffects(StringRef name) const {
    return any_of(machine.file().source.definitions, [&](const ast::Definition *definition) {
      Instance provider(machine.file(), 0, dyn_cast<ast::ComponentDefinition>(definition));
      const ast::FunctionStatement *operation = provider.operations.lookup(name);
      if (!operation)
        return false;
      Machine answering(provider);
      EffectFinder finder(answering, operation, Frame::Visibility::Component);
      finder.visit(*operation);
      return finder.foundEffects.hasSideEffects;
    });
  }

  /// Records that the variable of an argument may be assigned, because it is passed by reference.
  void recordReferenceArgument(const ast::Expr &argument) {
    StringRef root = lvalueOf(argument).root.name;
    if (count(locals, root) == 1)
      foundEffects.assignedLocals.push_back(root);
    else if (!is_contained(locals, root))
      foundEffects.assignedNonLocals.insert(root);
  }

  void visitCall(const ast::LabelElement &callee, ArrayRef<const ast::Expr *> arguments, bool usesResult) {
    if (Builtin builtin = machine.resolveBuiltin(callee); builtin != Builtin::None) {
      if (builtin >= Builtin::MinOrMax)
        return;
      foundEffects.hasSideEffects = foundEffects.hasSteps = foundEffects.mayBeNondeterministic = true;
      foundEffects.callsFunctionWithSteps |= builtin == Builtin::Wait;
      foundEffects.accessCount += 2;
      return builtin <= Builtin::IncrementOrDecrement ? recordReferenceArgument(*arguments.front()) : void();
    }
    StringRef root = callee.parts.front().name;
    bool isMutex =
        machine.file().isMutex(root) && !is_contained(locals, root) && !machine.findVariable(root, visibility);
    const ast::FunctionStatement *function =
        isMutex && callee.parts.size() > 1 ? nullptr : functionCalled(callee, callers, *machine.instance);
    Effects more = function ? machine.effectsOf(*function, callers) : Effects{.hasSideEffects = true};
    for (auto [formal, argument] : zip(function ? function->formals : ArrayRef<ast::Formal>(), arguments))
      if (machine.file().isReference(formal))
        recordReferenceArgument(*argument);
    foundEffects.callsFunctionWithSteps |= function && (!usesResult || !more.isPureComputation() || more.readsShared);
    foundEffects.hasSideEffects |= more.hasSideEffects;
    foundEffects.assignedNonLocals.merge(more.assignedNonLocals);
    foundEffects.hasSteps |= more.hasSteps;
    foundEffects.readsShared |= more.readsShared;
    foundEffects.declaresRangesOrCompounds |= more.declaresRangesOrCompounds;
    foundEffects.readsComponentVariable |= more.readsComponentVariable;
    foundEffects.writesComponentVariable |= more.writesComponentVariable;
    foundEffects.accessCount += !function ? 1 : more.isPureComputation() && !more.readsShared ? 0 : 2;
    bool isInOperation = !callers.empty() && callers.front()->isOperation;
    foundEffects.mayBeNondeterministic |=
        more.mayBeNondeterministic ||
        (!function && usesResult && !isInOperation && operationHasSideEffects(callee.parts.back().name));
  }

  void visit(const ast::TypeName &type) {
    const auto *named = type.kind == ast::TypeName::Kind::Named ? machine.file().typedefNamed(type.name.name) : nullptr;
    if (named) {
      foundEffects.declaresRangesOrCompounds |= !named->sizes.empty() || !type.sizes.empty() || type.isOptional;
      return visit(*named->type);
    }
    foundEffects.declaresRangesOrCompounds |=
        type.kind == ast::TypeName::Kind::Range || !type.sizes.empty() || type.member || type.isOptional ||
        (type.kind == ast::TypeName::Kind::Named && machine.namedType(type.name.name).kind != Type::Kind::Enum);
  }

  void visit(const ast::Declarator &item) {
    if (item.initial)
      visit(*item.initial);
    foundEffects.hasSteps |= !item.initial;
    foundEffects.mayBeNondeterministic |= !item.initial;
    foundEffects.declaresRangesOrCompounds |= !item.sizes.empty();
    locals.push_back(item.name.name);
  }

  void recordEffectsOf(const ast::SimpleStatement &simple) {
    using Kind = ast::SimpleStatement::Kind;
    if (simple.kind == Kind::Call) {
      foundEffects.hasSteps = true;
      return visitCall(*simple.target, simple.arguments, /*usesResult=*/false);
    }
    bool assigns = simple.kind == Kind::Assign || simple.kind == Kind::Step;
    const ast::LabelElement *changed = assigns ? simple.target : simple.place;
    bool isOwn = changed && is_contained(locals, changed->parts.front().name);
    if (isOwn && count(locals, changed->parts.front().name) == 1)
      foundEffects.assignedLocals.push_back(changed->parts.front().name);
    else if (changed && !isOwn)
      foundEffects.assignedNonLocals.insert(changed->parts.front().name);
    foundEffects.hasSideEffects |= !assigns || !isOwn;
    foundEffects.mayBeNondeterministic |= simple.kind == Kind::Read;
    if (assigns && isComponentVariable(changed->parts.front().name)) {
      foundEffects.writesComponentVariable = true;
      foundEffects.readsComponentVariable |= simple.op.has_value();
    }
  }

  void recordEffectsOf(const ast::Statement &statement) {
    const auto *claim = dyn_cast<ast::ClaimStatement>(&statement);
    const auto *jump = dyn_cast<ast::JumpStatement>(&statement);
    foundEffects.hasSteps |= !isa<ast::BlockStatement, ast::DeclareStatement, ast::IfStatement, ast::ReturnStatement,
                                  ast::StepStatement, ast::EmptyStatement>(statement);
    foundEffects.mayBeNondeterministic |=
        (claim && !claim->isAssert) || isa<ast::LoopStatement, ast::ForEachStatement, ast::SelectStatement,
                                           ast::ChooseStatement, ast::AtomicStatement, ast::WhenStatement>(statement);
    foundEffects.hasSideEffects |=
        (jump && jump->word == ast::JumpStatement::Word::Accept) ||
        (isa<ast::AtomicStatement>(statement) && cast<ast::AtomicStatement>(statement).name) ||
        isa<ast::UnfairStatement, ast::FairStatement, ast::IdleStatement, ast::SynchronizedStatement>(statement);
  }

  /// Visits a statement. A declaration is in scope until the end of its block or branch.
  void visit(const ast::Statement &statement) {
    recordEffectsOf(statement);
    if (isa<ast::DeclareStatement, ast::IdleStatement>(statement))
      return visitChildren(&statement);
    if (const auto *block = dyn_cast<ast::BlockStatement>(&statement))
      return visitBlock(block->items);
    if (const auto *select = dyn_cast<ast::SelectStatement>(&statement)) {
      for (ArrayRef<const ast::Statement *> branch : select->branches)
        visitBlock(branch);
      return;
    }
    SaveAndRestore scope(locals);
    ast::forEachChild(&statement, [&](ast::Node child) {
      child.is<ast::Statement>() ? visitBlock(child.as<ast::Statement>()) : visit(child);
    });
  }

  void visitBlock(ArrayRef<const ast::Statement *> items) {
    SaveAndRestore scope(locals);
    for (const ast::Statement *item : items)
      visit(*item);
  }

  const Machine &machine;
  ArrayRef<const ast::FunctionStatement *> callers;
  Frame::Visibility visibility;
  SmallVector<StringRef, 8> locals;
};

Effects Machine::effectsOf(const ast::FunctionStatement &function,
                           ArrayRef<const ast::FunctionStatement *> around) const {
  std::pair key(&function, visibleVariableCount());
  if (auto known = instance->effectsCache.find(key); known != instance->effectsCache.end())
    return known->second;
  SmallVector<const ast::FunctionStatement *, 4> within(around);
  within.push_back(&function);
  EffectFinder finder(*this, within,
                      instance->defines(function) ? Frame::Visibility::Component : Frame::Visibility::File);
  finder.visit(function);
  return instance->effectsCache[key] = finder.foundEffects;
}

Effects Machine::effectsOfCode(ast::Node code) const {
  SmallVector<const ast::FunctionStatement *, 4> around = callers();
  EffectFinder finder(*this, around, Frame::Visibility::All);
  finder.visit(code);
  return finder.foundEffects;
}

/// Whether a `when` and its body make one atomic step. They do if the body is `atomic`, or is a simple statement that
/// calls no function with steps of its own.
bool Machine::isOneStep(const ast::WhenStatement &statement) const {
  if (const auto *inner = dyn_cast<ast::WhenStatement>(statement.step))
    return isOneStep(*inner);
  return isa<ast::AtomicStatement>(statement.step) ||
         (statement.guardsSimpleStatement() && !effectsOfCode(statement.step).callsFunctionWithSteps);
}

/// Whether a declaration in a branch of a `select` belongs to the same step as the next statement. It does if its
/// initializer is constant, so that it cannot commit the thread to the branch. Function parameters and the variable of
/// a `choose` do not count as constants here.
bool Machine::sharesStepWithBranch(const ast::Expr &initializer, const Type &type) const {
  const Frame *called = innermostCall();
  auto isParameter = [&](const ast::Expr &part) {
    const auto *name = dyn_cast<ast::NameExpr>(&part);
    const Variable *named = name && called ? findVariable(name->name) : nullptr;
    return named && is_contained(make_pointer_range(called->locals), named);
  };
  if (!hasPassedSelectOrGuard || mentionsChooseVariable(initializer) || ast::anySubexpression(initializer, isParameter))
    return false;
  std::optional<Datum> value = constantValueOf(initializer, &initializerType(initializer, type));
  return value && convert(*value, type);
}

} // namespace tenon::reference
