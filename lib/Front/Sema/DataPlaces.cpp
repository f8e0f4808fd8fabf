//===- DataPlaces.cpp - Records and arrays as plain variables -------------===//

#include "DataPlaces.h"

#include "DataTyper.h"

#include "llvm/ADT/SetVector.h"

using namespace llvm;

namespace tenon {

/// `length` is the product of the sizes of the arrays around, or 0 if there are none.
static void addVariables(std::vector<VariableModel> &all, const std::string &name, DataType type, uint32_t length,
                         WrittenVariable written) {
  for (; type.isArray(); type = type.element()) {
    length = std::max(length, 1U) * type.size;
    written.steps.push_back({{}, type.size});
  }
  if (type.isSet()) {
    addVariables(all, name, type.named->types.front(), length, {});
    all.back().type.named = type.named;
    all.back().written = std::move(written);
    return;
  }
  if (type.kind == DataType::Kind::Record) {
    written.steps.emplace_back();
    for (auto [member, part] : zip(type.named->members, type.named->types)) {
      written.steps.back().member = member;
      addVariables(all, (Twine(name) + "." + member).str(), part, length, written);
    }
    return;
  }
  all.emplace_back().name = name;
  all.back().type = type.arrayOf(length);
  all.back().written = std::move(written);
}

std::vector<VariableModel> variablesFor(const std::string &name, const DataType &type, SMRange range) {
  std::vector<VariableModel> all;
  addVariables(all, name, type, 0, {name});
  for (VariableModel &variable : all)
    variable.range = range;
  all.front().declared = type;
  return all;
}

DataTarget wholeOf(uint32_t firstVariable, const DataType &type, SMRange range) {
  return {firstVariable, nullptr, range, type, {}};
}

DataTarget memberOf(const DataTarget &record, uint32_t member) {
  ArrayRef<DataType> types = record.type.named->types;
  DataTarget result{record.variable, record.index, record.range, types[member], {}};
  for (const DataType &earlier : types.take_front(member))
    result.variable += static_cast<uint32_t>(variablesFor("", earlier, {}).size());
  return result;
}

static DataExprRef indexConstant(int64_t number) {
  return DataTyper::constantInt(DynamicAPInt(number), {});
}

DataTarget elementOf(const DataTarget &array, const DataExprRef &index) {
  DataTarget result{array.variable, index, array.range, array.type.element(), {}};
  if (!array.index)
    return result;
  DataExprRef size = indexConstant(array.type.size);
  if (array.index->isConstant() && index->isConstant()) {
    result.index = DataTyper::constantInt(
        array.index->constant.numerator * size->constant.numerator + index->constant.numerator, {});
    return result;
  }
  auto number = [](DataOp op, std::vector<DataExprRef> operands) {
    return DataTyper::make(op, {}, {}, std::move(operands));
  };
  // An index outside of its own row must not reach another one, so it becomes one outside of all.
  DataExprRef isInside = DataTyper::test(DataOp::And, DataTyper::test(DataOp::LessEqual, indexConstant(0), index),
                                         DataTyper::test(DataOp::Less, index, size));
  result.index = number(
      DataOp::Conditional,
      {isInside, number(DataOp::Add, {number(DataOp::Multiply, {size, array.index}), index}), indexConstant(-1)});
  return result;
}

std::vector<DataTarget> scalarsOf(const DataTarget &place) {
  if (!place.type.isArray() && !place.type.isCompound())
    return {place};
  std::vector<DataTarget> all;
  for (uint32_t i = 0; i < (place.type.isArray() ? place.type.size : place.type.named->types.size()); ++i)
    append_range(all, scalarsOf(place.type.isArray() ? elementOf(place, indexConstant(i)) : memberOf(place, i)));
  return all;
}

std::vector<DataExprRef> scalarsOf(const DataExprRef &value) {
  if (value->op == DataOp::Aggregate)
    return value->operands;
  if (!value->type.isArray() && !value->type.isCompound())
    return {value};
  std::vector<DataExprRef> all;
  if (value->op == DataOp::Conditional)
    for (auto [whenTrue, whenFalse] : zip(scalarsOf(value->operands[1]), scalarsOf(value->operands[2])))
      all.push_back(DataTyper::make(DataOp::Conditional, whenTrue->type, value->range,
                                    {value->operands[0], whenTrue, whenFalse}));
  else
    for (uint32_t i = 0; i < value->type.size; ++i)
      all.push_back(DataTyper::element(value->variable, value->type, indexConstant(i), value->range));
  return all;
}

DataTarget withParts(DataTarget place) {
  if (place.type.isCompound() || (place.index && place.type.isArray()))
    place.parts = scalarsOf(place);
  return place;
}

DataExprRef valueAt(const DataTarget &place, uint32_t component) {
  std::vector<DataExprRef> values;
  for (const DataTarget &part : withParts(place).parts)
    values.push_back(valueAt(part, component));
  if (!values.empty())
    return DataTyper::make(DataOp::Aggregate, place.type.valueType(), place.range, std::move(values));
  VariableRef variable{component, place.variable};
  return place.index ? DataTyper::element(variable, place.type, place.index, place.range)
                     : DataTyper::variable(variable, place.type, place.range);
}

bool anyNode(const DataExpr &e, function_ref<bool(const DataExpr &)> isSought) {
  SmallSetVector<const DataExpr *, 8> parts;
  parts.insert(&e);
  for (size_t i = 0; i < parts.size(); ++i) {
    if (isSought(*parts[i]))
      return true;
    for (const DataExprRef &operand : parts[i]->operands)
      parts.insert(operand.get());
  }
  return false;
}

DataExprRef leastOf(const DataType &type) {
  std::vector<DataExprRef> values;
  for (const DataType &scalar : type.scalars())
    values.push_back(
        DataTyper::retyped(DataTyper::constantInt(std::clamp(DynamicAPInt(0), scalar.low, scalar.high), {}), scalar));
  return type.isArray() || type.isCompound()
             ? DataTyper::make(DataOp::Aggregate, type.valueType(), {}, std::move(values))
             : values.front();
}

void initialize(MutableArrayRef<VariableModel> variables, const DataTarget &place, const DataExprRef &value) {
  for (auto [part, scalar] : zip(scalarsOf(place), scalarsOf(value))) {
    std::optional<std::vector<Rational>> &initial = variables[part.variable].initial;
    (initial ? *initial : initial.emplace()).push_back(scalar->constant);
  }
}

std::shared_ptr<Statement> makeStatement(Statement::Kind kind, SMRange range, std::vector<StatementRef> children) {
  auto statement = std::make_shared<Statement>();
  statement->kind = kind;
  statement->range = range;
  statement->children = std::move(children);
  llvm::erase(statement->children, nullptr);
  return statement;
}

StatementRef makeAction(DataAction action) {
  std::shared_ptr<Statement> statement = makeStatement(Statement::Kind::Action, action.range);
  statement->action = std::move(action);
  return statement;
}

StatementRef makeAssume(const DataExprRef &condition) {
  if (!condition)
    return nullptr;
  DataAction action;
  action.kind = DataAction::Kind::Constraint;
  action.range = condition->range;
  action.value = condition;
  return makeAction(std::move(action));
}

StatementRef makeAssign(const DataTarget &target, DataExprRef value, SMRange range) {
  if (!value)
    return nullptr;
  DataAction action;
  action.kind = DataAction::Kind::Assign;
  action.range = range;
  action.target = withParts(target);
  action.value = std::move(value);
  return makeAction(std::move(action));
}

DataAction makeAtomic(SMRange range, std::vector<StatementRef> statements) {
  DataAction action;
  action.kind = DataAction::Kind::Atomic;
  action.range = range;
  action.body = makeStatement(Statement::Kind::Block, range, std::move(statements));
  return action;
}

} // namespace tenon
