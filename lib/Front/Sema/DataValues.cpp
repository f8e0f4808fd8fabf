//===- DataValues.cpp - Expressions that Sema makes up --------------------===//

#include "DataValues.h"

using namespace llvm;

namespace tenon {

DataExprRef numberValue(int64_t number) {
  return DataTyper::constantInt(DynamicAPInt(number), {});
}

DataExprRef truthValue(bool value) {
  static const DataExprRef False = DataTyper::constantBool(false, {}), True = DataTyper::constantBool(true, {});
  return value ? True : False;
}

bool isSurely(bool value, const DataExprRef &condition) {
  return condition->isConstant() && isTrue(condition->constant) == value;
}

DataExprRef bothOf(const DataExprRef &a, const DataExprRef &b) {
  return isSurely(false, a) || isSurely(true, b) ? a : isSurely(true, a) ? b : DataTyper::test(DataOp::And, a, b);
}

DataExprRef eitherOf(const DataExprRef &a, const DataExprRef &b) {
  return isSurely(true, a) || isSurely(false, b) ? a : isSurely(false, a) ? b : DataTyper::test(DataOp::Or, a, b);
}

DataExprRef choiceOf(const DataExprRef &condition, const DataExprRef &a, const DataExprRef &b) {
  if (condition->isConstant())
    return isSurely(true, condition) ? a : b;
  return fromScalars(a->type, scalarsOf(DataTyper::make(DataOp::Conditional, a->type, a->range, {condition, a, b})));
}

DataExprRef joinAll(ArrayRef<DataExprRef> parts,
                    function_ref<DataExprRef(const DataExprRef &, const DataExprRef &)> join) {
  size_t half = parts.size() / 2;
  return half == 0 ? parts.front() : join(joinAll(parts.take_front(half), join), joinAll(parts.drop_front(half), join));
}

DataExprRef fromScalars(const DataType &type, std::vector<DataExprRef> scalars) {
  return type.isArray() || type.isCompound()
             ? DataTyper::make(DataOp::Aggregate, type.valueType(), {}, std::move(scalars))
             : scalars.front();
}

DataExprRef constantFrom(const DataType &type, ArrayRef<Rational> scalars) {
  std::vector<DataExprRef> values;
  for (auto [scalar, number] : zip(type.scalars(), scalars))
    values.push_back(std::make_shared<DataExpr>(DataExpr{DataOp::Constant, scalar.valueType(), {}, number, {}, {}}));
  return fromScalars(type, std::move(values));
}

DataExprRef dependingOn(const DataExprRef &earlier, const DataExprRef &value) {
  std::vector<DataExprRef> tests, scalars = scalarsOf(value);
  for (const DataExprRef &scalar : scalarsOf(earlier))
    if (!scalar->isConstant())
      tests.push_back(DataTyper::test(DataOp::Equal, scalar, scalar));
  if (tests.empty())
    return value;
  scalars.front() = choiceOf(joinAll(tests, bothOf), scalars.front(), scalars.front());
  return fromScalars(value->type, std::move(scalars));
}

DataExprRef providedThat(const DataExprRef &condition, const DataExprRef &value, StringRef why) {
  if (isSurely(true, condition))
    return value;
  auto failure = std::make_shared<DataExpr>(*DataTyper::make(DataOp::Divide, {}, {}, {numberValue(0), numberValue(0)}));
  failure->failure = why;
  return dependingOn(choiceOf(condition, numberValue(0), failure), value);
}

DataExprRef DataTyper::compute(DataOp op, const DataExprRef &a, const DataExprRef &b) {
  return fold(op < DataOp::ShiftLeft ? test(op, a, b) : make(op, {}, {}, {a, b}), {});
}

DataExprRef DataTyper::ordinalOf(const DataExprRef &scalar) {
  if (scalar->type.kind == DataType::Kind::Bool)
    return choiceOf(scalar, numberValue(1), numberValue(0));
  if (scalar->type.kind == DataType::Kind::Bits)
    return fold(make(DataOp::BitsToInt, {}, scalar->range, {scalar}), {});
  return scalar->type.kind == DataType::Kind::Enum ? retyped(scalar, {}) : scalar;
}

DataExprRef DataTyper::isWithin(const DataExprRef &value, const DataType &type) {
  std::vector<DataExprRef> tests{truthValue(true)};
  for (auto [scalar, wanted] : zip(scalarsOf(value), type.scalars()))
    if (!staysWithin(*scalar, wanted))
      tests.push_back(bothOf(compute(DataOp::LessEqual, constantInt(wanted.low, {}), scalar),
                             compute(DataOp::LessEqual, scalar, constantInt(wanted.high, {}))));
  return joinAll(tests, bothOf);
}

std::vector<DataTyper::Part> DataTyper::partsAt(DataType &type, ArrayRef<ast::PathStep> steps,
                                                const ast::Identifier &root) {
  std::vector<Part> parts{{truthValue(true), 0}};
  for (const ast::PathStep &step : steps) {
    DataTarget place = wholeOf(0, type, root.range);
    if (!descend(place, step, root.name))
      return {};
    size_t size = place.type.scalars().size(), offset = 0;
    for (uint32_t i = 0; !step.index && type.named->members[i] != step.name.name; ++i)
      offset += type.named->types[i].scalars().size();
    for (const Part &outer : std::exchange(parts, {}))
      for (uint32_t i = 0; i < std::max(type.size, 1U); ++i)
        if (DataExprRef isMeant = step.index ? compute(DataOp::Equal, place.index, numberValue(i)) : truthValue(true);
            !isSurely(false, isMeant))
          parts.push_back({bothOf(outer.condition, isMeant), outer.offset + offset + i * size});
    type = place.type;
  }
  return parts;
}

/// The member of a record of single values, or null if the path is another. Quantifiers over messages read very many.
static DataExprRef plainMemberOf(const DataExpr &whole, ArrayRef<ast::PathStep> steps) {
  if (whole.op != DataOp::Aggregate || whole.type.isArray() || steps.size() != 1)
    return nullptr;
  const NamedType &record = *whole.type.named;
  std::optional<uint32_t> member = record.find(steps.front().name.name);
  bool isPlain = none_of(record.types, [](const DataType &type) { return type.isArray() || type.isCompound(); });
  return member && isPlain ? whole.operands[*member] : nullptr;
}

DataExprRef DataTyper::partOf(const DataExprRef &whole, const ast::PathExpr &path) {
  if (DataExprRef member = plainMemberOf(*whole, path.steps))
    return finish(member, path.range);
  DataType type = whole->type;
  std::vector<DataExprRef> scalars = scalarsOf(whole);
  DataExprRef value, exists = truthValue(false);
  for (const Part &part : partsAt(type, path.steps, path.root)) {
    DataExprRef own = fromScalars(type, ArrayRef(scalars).slice(part.offset, type.scalars().size()));
    value = value ? choiceOf(part.condition, own, value) : own;
    exists = eitherOf(exists, part.condition);
  }
  return value ? finish(providedThat(exists, value), path.range) : nullptr;
}

DataExprRef DataTyper::finish(const DataExprRef &value, SMRange range) {
  DataExprRef result = placed(value, range);
  names.computed(result);
  return result;
}

std::optional<TermOp> termOpOf(DataOp op) {
  static constexpr std::pair<DataOp, TermOp> Same[] = {{DataOp::IntToReal, TermOp::IntToReal},
                                                       {DataOp::IntToBits, TermOp::IntToBits},
                                                       {DataOp::BitsToInt, TermOp::BitsToInt},
                                                       {DataOp::Negate, TermOp::Negate},
                                                       {DataOp::Not, TermOp::Not},
                                                       {DataOp::Complement, TermOp::BitNot},
                                                       {DataOp::Or, TermOp::Or},
                                                       {DataOp::And, TermOp::And},
                                                       {DataOp::BitOr, TermOp::BitOr},
                                                       {DataOp::BitXor, TermOp::BitXor},
                                                       {DataOp::BitAnd, TermOp::BitAnd},
                                                       {DataOp::Equal, TermOp::Equal},
                                                       {DataOp::Less, TermOp::Less},
                                                       {DataOp::LessEqual, TermOp::LessEqual},
                                                       {DataOp::ShiftLeft, TermOp::ShiftLeft},
                                                       {DataOp::ShiftRight, TermOp::ShiftRight},
                                                       {DataOp::Add, TermOp::Add},
                                                       {DataOp::Multiply, TermOp::Multiply},
                                                       {DataOp::Divide, TermOp::Divide},
                                                       {DataOp::Remainder, TermOp::Remainder}};
  const auto *found = llvm::find_if(Same, [&](const auto &pair) { return pair.first == op; });
  return found == std::end(Same) ? std::nullopt : std::optional(found->second);
}

} // namespace tenon
