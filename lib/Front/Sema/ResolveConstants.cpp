//===- ResolveConstants.cpp - The constants of a file ---------------------===//
//
// `const N = e` is an FSP value, whose numbers wrap around at 32 bits. A typed constant and a `#define` are evaluated
// exactly, as in a component. If their expression has a construct that only FSP supports, such as the element of a set,
// FSP's evaluator is used instead. An overflow, or an operator whose result depends on types, is then an error.
//
//===----------------------------------------------------------------------===//

#include "ExprChecker.h"
#include "UnsetLocals.h"

#include "tenon/IR/Code/Interpreter.h"
#include "tenon/IR/Types/ValueText.h"

using namespace llvm;

namespace tenon {

ir::ExprRef Analyzer::evaluateAsComponentCode(const ast::Expr &e, std::optional<DataType> declared) {
  bool wantsMember = declared && declared->isEnum();
  size_t mark = diagnostics.all().size();
  ir::ExprRef value;
  withConstantChecker([&](ExprChecker &checker) {
    value = checker.check(e, wantsMember ? declared : std::nullopt);
    if (value && value->type.isEnum() && declared && !wantsMember)
      value = checker.promotedToInt(value);
  });
  bool isGood = diagnostics.takeSince(mark).empty() && value && value->type.isScalar() &&
                (!declared || value->type == declared || (!wantsMember && !value->type.isEnum()));
  ir::ConstantRef known = isGood ? computeConstant(*value) : nullptr;
  if (!known)
    return nullptr;
  checkUnsetLocals(value, diagnostics);
  return ir::literal(value->type, *known, e.range);
}

/// Evaluates a constant as a component would, or returns null. A `#define` has no declared type, and its bools become 0
/// or 1.
static ir::ExprRef evaluateTypedConstant(const ast::Expr &e, std::optional<DataType> declared, Analyzer &analyzer) {
  if (declared && !declared->isScalar())
    return nullptr;
  ir::ExprRef value = analyzer.evaluateAsComponentCode(e, declared);
  if (!declared)
    return value && value->type == DataType::boolean() ? ir::number(value->constantInteger(), e.range) : value;
  if (value && (value->type == declared || !value->type.is(DataType::Kind::Bits)))
    return value;
  if (value && declared == DataType::boolean())
    return ir::boolLiteral(value->constantInteger() != 0, e.range);
  SaveAndRestore numbers(analyzer.readsBitsAsNumbers, true);
  value = analyzer.evaluateAsComponentCode(e, declared);
  return value && !value->type.is(DataType::Kind::Bits) ? value : nullptr;
}

static ir::ExprRef withDeclaredType(const ir::Expr &value, DataType type, const ast::Identifier &holder,
                                    DiagnosticEngine &diagnostics) {
  Rational number = value.constant->front();
  if (type == DataType::boolean())
    return ir::boolLiteral(isTrue(number));
  if (type == DataType::real() || (number.denominator == 1 && type.containsValue(number)))
    return ir::literal(type, {number});
  diagnostics.error(holder.range, "'" + holder.name + "' is of type " + type.name() + ", and cannot have the value " +
                                      textOf(value.type, number));
  return nullptr;
}

static void storeTypedValueInEntry(Analyzer::Entry &entry, ir::Expr value, LabelTable &labels) {
  Rational number = value.constant->front();
  bool isOfFsp = number.denominator == 1 && number.numerator >= INT32_MIN && number.numerator <= INT32_MAX;
  entry.isValid = true;
  entry.fspValue = isOfFsp ? Value(static_cast<int32_t>(static_cast<int64_t>(number.numerator)))
                           : Value::ofLabel(labels.intern(textOf(value.type, number)), labels);
  value.mayFallBackToInt = value.type != DataType() && number.denominator == 1;
  if (!isOfFsp || value.type != DataType())
    entry.typedValue = ir::make(std::move(value));
}

void Analyzer::defineConst(const ast::ConstDefinition &definition) {
  const ast::Identifier &name = definition.name;
  Entry &entry = constants[name.name];
  if (entry.sourceOrder != currentSourceOrder)
    return;
  unsigned errors = diagnostics.errorCount();
  bool isOfC = definition.type || definition.isDirective;
  std::optional<DataType> type;
  if (definition.type)
    withConstantChecker([&](ExprChecker &checker) { type = resolveType(*definition.type, checker); });
  entry.hasExactArithmetic = isOfC;
  entry.type = type.value_or(DataType());
  std::optional<Value> plain = overrideValue(name.name, name.range);
  if (plain)
    model->source.overridden.insert(name.name);
  ir::ExprRef value = isOfC ? evaluateTypedConstant(*definition.value, type, *this) : nullptr;
  if (value && plain) {
    value = type ? toTypedConstant(*type, *plain, name) : nullptr;
  } else if (value) {
    value = type ? withDeclaredType(*value, *type, name, diagnostics) : value;
  } else {
    const Expression *written = isOfC ? resolveWithTypedLiterals(*definition.value) : resolve(*definition.value);
    if (!plain && diagnostics.errorCount() == errors && !(isOfC && refusesTypedOperand(*written, 0)))
      plain = isOfC ? evaluator.evaluateExactly(*written, environment) : evaluator.evaluate(*written, environment);
    value = plain && type ? toTypedConstant(*type, *plain, name) : nullptr;
  }
  if (value && !value->type.isEnum())
    return storeTypedValueInEntry(entry, *value, *model->labels);
  entry.isValid = value || (plain && !definition.type);
  entry.fspValue = value ? toFspValue(*value) : plain.value_or(0);
}

} // namespace tenon
