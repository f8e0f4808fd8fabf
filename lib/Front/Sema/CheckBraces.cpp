//===- CheckBraces.cpp - Inferring the type of braces from context --------===//
//
// Braces take the type that is expected of the whole expression, or else the declared type of the neighboring operand.
// The value of `{}` depends on that type, so it is rejected where two candidate types give different values.
//
//===----------------------------------------------------------------------===//

#include "ExprChecker.h"

#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon {

static bool hasEmptyBraces(const ast::Expr &e) {
  return anySubexpression(e, [](const ast::Expr &part) {
    const auto *list = dyn_cast<ast::ListExpr>(&part);
    return list && list->items.empty();
  });
}

bool ExprChecker::refusesAmbiguousBraces(const ast::Expr &e, ExpectedType one, ExpectedType other) {
  if (one == other || !hasEmptyBraces(e))
    return false;
  auto valuesAs = [&](ExpectedType type) {
    std::map<const ast::Expr *, std::string> values;
    SaveAndRestore noting(valueTextOfEmptyBraces, &values);
    checkTentatively([&] { check(e, type); });
    return values;
  };
  const auto first = valuesAs(one), second = valuesAs(other);
  return anySubexpression(e, [&](const ast::Expr &part) {
    if (!first.contains(&part) || !second.contains(&part) || first.at(&part) == second.at(&part))
      return false;
    operatorChecker().reject(part.range, "this `{}` can stand for " + first.at(&part) + " or for " + second.at(&part),
                             "write the value that is meant");
    return true;
  });
}

/// Returns the type that an expression was declared with, including ranges such as `1..3`. Returns nothing if only the
/// computed bounds of the value suggest a range, as for a quantifier's index.
ExprChecker::ExpectedType ExprChecker::declaredTypeOf(const ast::Expr &written, const ir::Expr &value) const {
  const ast::Expr &inner = withinParentheses(written);
  if (value.type.innermostElement() != DataType() ||
      isa<ast::IntegerExpr, ast::UnaryExpr, ast::BinaryExpr, ast::SetSizeExpr>(inner))
    return value.type;
  if (const auto *name = dyn_cast<ast::NameExpr>(&inner); name && !findSharedVariable(name->name)) {
    const DataSymbol *symbol = findValueSymbol(name->name);
    if (Slot slot; !symbol) {
      const Analyzer::Entry *constant = analyzer.lookupVisible(analyzer.constants, name->name);
      return constant && !analyzer.scope.find(name->name, slot) ? constant->type : value.type;
    }
    if (symbol->kind == DataSymbol::Kind::QuantifierIndex || symbol->kind == DataSymbol::Kind::ChooseIndex)
      return std::nullopt;
    if (symbol->value && symbol->variable)
      return symbol->variable->type;
  }
  ir::Expr unbounded = value;
  unbounded.bounds.reset();
  DataType type = storedType(unbounded);
  return type != value.type ? ExpectedType(type) : std::nullopt;
}

ExprChecker::ExpectedType ExprChecker::typeFromNeighbor(const ast::Expr &operand, const ast::Expr &neighbor,
                                                        const ir::ExprRef &value, ExpectedType outer) {
  if (outer && converted(value, *outer)) {
    if (!unwrapOptionType(outer)->isContainer())
      return outer;
    // An intermediate set may have members that the result lacks, as in `s = (t | {k}) & u`.
    ExpectedType both = ir::commonType(*outer, *unwrapOptionType(value->type));
    if (both && converted(ir::newTemporaryExpr({}, *both, {}), *outer))
      return both;
  }
  if (!hasEmptyBraces(operand) || value->type.innermostElement() != DataType())
    return value->type;
  if (!needsExpectedType(operand))
    return std::nullopt;
  ExpectedType declared = declaredTypeOf(neighbor, *value);
  if (!declared)
    refusesAmbiguousBraces(operand, value->type, storedType(*value));
  return declared.value_or(value->type);
}

/// Reports an error and returns true if a `{}` has different values under the types of two neighboring operands. In `x
/// == (c ? y : {})`, these operands are x and y.
bool ExprChecker::refusesBracesBetweenTypes(const ast::Expr &operand, const ast::Expr &neighbor,
                                            const ir::Expr &value) {
  if (!hasEmptyBraces(operand) || needsExpectedType(operand))
    return false;
  ExpectedType declared = declaredTypeOf(neighbor, value);
  return declared && declared != DataType() && refusesAmbiguousBraces(operand, std::nullopt, declared);
}

} // namespace tenon
