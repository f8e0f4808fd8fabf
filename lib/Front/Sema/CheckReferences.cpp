//===- CheckReferences.cpp - Parameters by reference ----------------------===//
//
// A function with reference parameters is type-checked anew for each call. Each such parameter is replaced by the
// variable, element or member that the call passes, so its uses are direct accesses with that variable's type and
// storage.
//
//===----------------------------------------------------------------------===//

#include "ExprChecker.h"

#include "tenon/Front/Sema/Effects.h"
#include "tenon/IR/Code/Walk.h"
#include "tenon/IR/Passes/Builtins.h"

using namespace llvm;

namespace tenon {

const ir::Variable *ExprChecker::variableNamed(StringRef name) const {
  if (const DataSymbol *symbol = findSymbol(name))
    return symbol->value ? rootVariableOf(*symbol->value) : symbol->variable.get();
  return findSharedVariable(name) ? findSharedVariable(name)->variable.get() : nullptr;
}

bool ExprChecker::isMutex(StringRef name) const {
  return findSharedVariable(name) ? findSharedVariable(name)->isMutex
                                  : variableNamed(name) && variableNamed(name)->isMutex;
}

ir::ExprRef ExprChecker::resolveVariable(const ast::Identifier &name) {
  const DataSymbol *symbol = findSymbol(name.name);
  if (!symbol || symbol->kind != DataSymbol::Kind::Reference)
    return unit.useSharedVariable(name, checkContext);
  return symbol->value ? withSourceRange(symbol->value, name.range) : nullptr;
}

bool ExprChecker::isReference(const ast::Formal &formal) const {
  return formal.isReference || analyzer.isBuiltinType(formal.type, ast::MutexWord) ||
         analyzer.isBuiltinType(formal.type, ast::CondWord);
}

DataSymbol ExprChecker::referenceParameterSymbol(const ast::Formal &formal, ir::ExprRef argument) {
  bool wantsMutex = analyzer.isBuiltinType(formal.type, ast::MutexWord);
  bool isData = !wantsMutex && !analyzer.isBuiltinType(formal.type, ast::CondWord);
  std::optional<DataType> type =
      isData ? analyzer.resolveType(formal.type, *this)
             : analyzer.resolveArrayType(wantsMutex ? DataType::boolean() : ir::condType(analyzer.condWaiterSlots),
                                         formal.type.sizes, *this);
  DataSymbol symbol{formal.name, nullptr, DataSymbol::Kind::Reference};
  if (!type)
    return symbol;
  const ir::Variable *root = argument ? rootVariableOf(*argument) : nullptr;
  if (bool givesMutex = root && root->isMutex;
      argument && (argument->type != type->valueType() || (unit.ports() && givesMutex != wantsMutex))) {
    diagnostics
        .error(argument->range, "parameter '" + formal.name.name + "' is a reference of type " +
                                    (wantsMutex ? "mutex" : type->name()) + ", and this is of type " +
                                    (givesMutex ? "mutex" : storedType(*argument).name()))
        .note(formal.name.range, "it is declared here");
    return symbol;
  }
  symbol.variable = ir::newVariable(formal.name.name, *type, ir::Storage::Local, formal.name.range);
  symbol.value = argument ? std::move(argument)
                          : ir::variableExpr(isData ? symbol.variable
                                                    : ir::newMutexOrCond(*symbol.variable, analyzer.condWaiterSlots));
  return symbol;
}

bool ExprChecker::checkIsAssignable(const ast::Identifier &name) {
  auto refuse = [&](StringRef what, StringRef note) {
    operatorChecker().reject(name.range, "'" + name.name + "' is " + what + ", and cannot be assigned", note);
    return false;
  };
  const DataSymbol *symbol = findSymbol(name.name);
  if (symbol && symbol->kind == DataSymbol::Kind::ChooseIndex)
    return refuse("the variable of a `choose`", "copy it into a variable");
  if (symbol && (symbol->isConst || symbol->kind == DataSymbol::Kind::QuantifierIndex))
    return refuse("a constant", "copy it into a variable");
  if (isSharedChannel(name.name))
    return refuse("a channel", "it changes by `!`, `?` and `.clear`");
  const ir::Variable *variable = variableNamed(name.name);
  bool isOfOthers = symbol ? symbol->value && (!variable || variable->storage != ir::Storage::Local)
                           : findSharedVariable(name.name) != nullptr;
  if (isOfOthers && !unit.ports())
    unit.refuseSideEffect(name.range);
  return !isOfOthers || unit.ports();
}

ir::ExprRef ExprChecker::checkReferenceArgument(const ast::Expr &argument, bool isChanged) {
  const ast::Expr &written = withoutParentheses(argument);
  if (const auto *address = dyn_cast<ast::UnaryExpr>(&written); address && address->op == ast::UnaryOperator::Address)
    return checkReferenceArgument(*address->operand, isChanged);
  const auto *path = dyn_cast<ast::PathExpr>(&written);
  const auto *name = dyn_cast<ast::NameExpr>(&written);
  ast::Identifier root = path ? path->root : ast::Identifier{name ? name->name : StringRef(), written.range};
  const DataSymbol *symbol = findSymbol(root.name);
  // A condition may pass a read-only variable by reference, as long as the function does not change it.
  if (!unit.ports() && (path || name) && (!symbol || symbol->kind == DataSymbol::Kind::Reference))
    return check(written);
  if (isMutex(root.name) || isCondVariable(root.name))
    return applyPathSteps(resolveVariable(root), path ? path->steps : ArrayRef<ast::PathStep>(), root.name,
                          written.range);
  ir::ExprRef place = !isChanged || checkIsAssignable(root) ? check(written) : nullptr;
  if (place && (root.name.empty() || !rootVariableOf(*place) || rootVariableOf(*place)->storage == ir::Storage::Bound))
    return operatorChecker().reject(written.range,
                                    isChanged && analyzer.constants.contains(root.name)
                                        ? "'" + root.name.str() + "' is a constant, and cannot be changed"
                                        : "a variable is needed here, since it is passed by reference");
  if (place && isChanged && rootVariableOf(*place)->type.innermostElement().is(DataType::Kind::Queue))
    return operatorChecker().reject(written.range, "'" + root.name + "' is a channel, and cannot be assigned",
                                    "it changes by `!`, `?` and `.clear`");
  if (symbol && symbol->variable)
    symbol->variable->isAssigned = symbol->variable->isPassedByReference = true;
  return place;
}

ir::ExprRef ExprChecker::replaceLastByIndex(const ir::ExprRef &place) const {
  if (!place || (place->op != ir::Op::Element && place->op != ir::Op::Member))
    return place;
  std::vector<ir::ExprRef> operands = place->operands;
  ir::ExprRef whole = operands.front() = replaceLastByIndex(operands.front());
  if (!whole || !place->isLastElement)
    return whole ? withOperands(place, std::move(operands)) : nullptr;
  // `last` becomes `length - 1`, which evaluates the list's own indices a second time.
  if (any_of(indicesOf(*whole), [](const ir::ExprRef &index) { return index->effects.accessCount != 0; }))
    return operatorChecker().reject(place->range,
                                    "an index that takes a step cannot stand before `last` in a reference",
                                    "keep that index in a variable first");
  return withSourceRange(
      elementOf(whole, ir::binary(ir::Op::Subtract, memberOf(whole, 0), ir::number(1), place->range)), place->range);
}

} // namespace tenon
