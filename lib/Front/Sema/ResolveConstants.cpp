//===- ResolveConstants.cpp - The constants of a file ---------------------===//
//
// `const N = e` is a value of FSP, whose numbers wrap around at 32 bits. A constant with a type, and a `#define`, are
// computed as within a component. What only FSP can compute, such as the element of a set, is left to FSP, and must
// not wrap around then.
//
//===----------------------------------------------------------------------===//

#include "ExprChecker.h"

#include "tenon/IR/Code/Interpreter.h"
#include "tenon/IR/Types/ValueText.h"

using namespace llvm;

namespace tenon {

/// The single value that a component would compute. It is null if there is none, and reports nothing.
static ir::ExprRef computedAsData(const ast::Expr &e, std::optional<DataType> declared, Analyzer &analyzer) {
  std::optional<DataType> enumeration = declared && declared->isEnum() ? declared : std::nullopt;
  size_t mark = analyzer.diagnostics.all().size();
  ir::ExprRef value;
  analyzer.withConstants([&](ExprChecker &checker) { value = checker.check(e, enumeration); });
  bool isGood = analyzer.diagnostics.takeSince(mark).empty() && value && value->type.isScalar() &&
                (!value->type.isEnum() || value->type == enumeration);
  ir::ConstantRef known = isGood ? computeConstant(*value) : nullptr;
  return known ? ir::literal(value->type, *known, e.range) : nullptr;
}

/// Whether a value that was computed as data is the one of its constant. As in C, bits are numbers in the others.
static bool isValueFor(DataType computed, std::optional<DataType> declared) {
  if (!declared)
    return computed == DataType() || computed == DataType::real();
  return computed == *declared || (declared->isScalar() && !declared->isEnum() && !computed.is(DataType::Kind::Bits));
}

static ir::ExprRef withDeclaredType(const ir::Expr &value, DataType type, const ast::Identifier &holder,
                                    DiagnosticEngine &diagnostics) {
  Rational number = value.constant->front();
  if (type == DataType::boolean())
    return ir::truth(isTrue(number));
  if (type == DataType::real() || (number.denominator == 1 && type.holds(number)))
    return ir::literal(type, {number});
  diagnostics.error(holder.range, "'" + holder.name + "' is of type " + type.name() + ", and cannot have the value " +
                                      textOf(value.type, number));
  return nullptr;
}

static void giveTypedValue(Analyzer::Entry &entry, ir::Expr value, LabelTable &labels) {
  Rational number = value.constant->front();
  bool isOfFsp = number.denominator == 1 && number.numerator >= INT32_MIN && number.numerator <= INT32_MAX;
  entry.valid = true;
  entry.constant = isOfFsp ? Value(static_cast<int32_t>(static_cast<int64_t>(number.numerator)))
                           : Value::ofLabel(labels.intern(textOf(value.type, number)), labels);
  value.mayBeNumber = value.type != DataType() && number.denominator == 1;
  if (!isOfFsp || value.type != DataType())
    entry.typed = ir::make(std::move(value));
}

void Analyzer::defineConst(const ast::ConstDefinition &definition) {
  const ast::Identifier &name = definition.name;
  Entry &entry = constants[name.name];
  if (entry.order != order)
    return;
  unsigned errors = diagnostics.errorCount();
  bool isOfC = definition.type || definition.isDirective;
  std::optional<DataType> type;
  if (definition.type)
    withConstants([&](ExprChecker &checker) { type = resolveType(*definition.type, checker); });
  std::optional<Value> plain = overrideValue(name.name, name.range);
  if (plain)
    model->source.overridden.insert(name.name);
  ir::ExprRef value = isOfC ? computedAsData(*definition.value, type, *this) : nullptr;
  if (value && plain) {
    value = type ? asConstantOf(*type, *plain, name) : nullptr;
  } else if (value && isValueFor(value->type, type)) {
    value = type ? withDeclaredType(*value, *type, name, diagnostics) : value;
  } else {
    const Expression *written = isOfC ? resolveTyped(*definition.value) : resolve(*definition.value);
    if (!plain && diagnostics.errorCount() == errors)
      plain = isOfC ? evaluator.evaluateExactly(*written, environment) : evaluator.evaluate(*written, environment);
    value = plain && type ? asConstantOf(*type, *plain, name) : nullptr;
  }
  if (value && !value->type.isEnum())
    return giveTypedValue(entry, *value, *model->labels);
  entry.valid = value || (plain && !definition.type);
  entry.constant = value ? valueOfConstant(*value) : plain.value_or(0);
}

bool Analyzer::isConstantBeyondFsp(const ast::Expr &e) const {
  const auto *name = dyn_cast<ast::NameExpr>(&e);
  Slot slot;
  const Entry *entry = name && !scope.find(name->name, slot) ? lookup(constants, name->name) : nullptr;
  return entry && entry->typed && entry->typed->type != DataType::boolean();
}

} // namespace tenon
