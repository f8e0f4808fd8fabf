//===- ResolveEnums.cpp - `enum`, and values of FSP that have a type ------===//
//
// The members of an `enum` are constants. Their values are their own names, or numbers if the `enum` specifies any.
//
//===----------------------------------------------------------------------===//

#include "ExprChecker.h"

using namespace llvm;

namespace tenon {

static ast::Identifier nameOfMember(const ast::LabelElement &member) {
  return {member.parts.front().name, member.range};
}

void Analyzer::collectEnum(const ast::SetDefinition &definition) {
  if (!definition.name.name.empty())
    addUniqueEntry(definition.isNumbered ? ranges : sets, definition.name, "enumeration");
  for (const ast::LabelElement *member : definition.value->elements)
    addUniqueEntry(constants, nameOfMember(*member), "constant");
}

void Analyzer::defineEnum(const ast::SetDefinition &definition) {
  if (!definition.isNumbered)
    defineSet(definition);
  SaveAndRestore behind(currentSourceOrder, currentSourceOrder + 1); // A member can use the members before it.
  int64_t next = 0;
  std::vector<int32_t> numbers;
  for (auto [member, written] : zip(definition.value->elements, definition.numbers)) {
    ast::Identifier name = nameOfMember(*member);
    // As in a constant of type `int`, read `bits` constants as plain integers only if the value would otherwise have a
    // `bits` type.
    ir::ExprRef data = written ? evaluateAsComponentCode(*written, DataType()) : nullptr;
    SaveAndRestore asInC(readsBitsAsNumbers, !data || data->type.is(DataType::Kind::Bits));
    if (std::optional<Rational> value = written ? evaluateExactNumber(*written) : std::nullopt) {
      if (value->denominator == 1 && value->numerator >= INT32_MIN && value->numerator <= INT32_MAX)
        next = static_cast<int64_t>(value->numerator);
      else
        diagnostics.error(written->range, "the value of '" + name.name + "' has to be an integer of 32 bits");
    }
    if (next > INT32_MAX)
      diagnostics.error(name.range, "the value of '" + name.name + "' is too large: the largest is 2147483647");
    Entry &entry = constants[name.name];
    entry.isValid = true;
    numbers.push_back(static_cast<int32_t>(next++));
    entry.fspValue = definition.isNumbered ? Value(numbers.back())
                                           : Value::ofLabel(model->labels->intern(name.name), *model->labels);
  }
  if (!definition.isNumbered || definition.name.name.empty())
    return;
  Entry &range = ranges[definition.name.name];
  range.isValid = true;
  range.low = *llvm::min_element(numbers);
  range.high = *llvm::max_element(numbers);
  range.type = DataType::rangeWithGaps(std::vector<DynamicAPInt>(numbers.begin(), numbers.end()));
  std::vector<LabelId> labels;
  for (const DynamicAPInt &number : range.type.enumeratorNumbers())
    labels.push_back(model->labels->intern(std::to_string(static_cast<int64_t>(number))));
  range.memberLabels = model->copy(ArrayRef<LabelId>(labels));
}

bool Analyzer::isCStyleEnum(DataType type) const {
  return type.isEnum() && constants.contains(type.memberNames().front()) &&
         constants.at(type.memberNames().front()).sourceOrder == sets.lookup(type.name()).sourceOrder;
}

const Expression *Analyzer::resolveWithTypedLiterals(const ast::Expr &expr) {
  SaveAndRestore typed(acceptsTypedLiterals, true);
  return resolve(expr);
}

ir::ExprRef Analyzer::toTypedConstant(DataType type, const Value &value, const ast::Identifier &holder) {
  SmallString<16> text;
  appendValue(value, *model->labels, text);
  std::optional<int64_t> number;
  if (type.isEnum())
    number = type.findMember(text);
  else if (type == DataType::boolean() && (value.isNumber() || text == "true" || text == "false"))
    number = text != "0" && text != "false";
  else if (value.isNumber())
    number = value.number();
  if (number && type.isScalar() && type.containsValue(Rational(DynamicAPInt(*number))))
    return ir::literal(type, {Rational(DynamicAPInt(*number))});
  diagnostics.error(holder.range,
                    "'" + holder.name + "' is of type " + type.name() + ", and cannot have the value " + text);
  return nullptr;
}

Value Analyzer::toFspValue(const ir::Expr &constant) {
  auto number = static_cast<int32_t>(static_cast<int64_t>(constant.constantInteger()));
  return constant.type.isEnum()
             ? Value::ofLabel(model->labels->intern(constant.type.memberNames()[number]), *model->labels)
             : Value(number);
}

} // namespace tenon
