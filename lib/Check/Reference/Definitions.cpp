//===- Definitions.cpp - What the names of a file stand for ---------------===//

#include "Definitions.h"

#include "Steps.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon::reference {

Instance::Instance(Definitions &file, uint32_t leaf, const ast::ComponentDefinition *component)
    : file(&file), leaf(leaf), component(component) {
  if (!component)
    return;
  locals = component->locals;
  for (const ast::Statement *item : component->items)
    if (const auto *function = dyn_cast<ast::FunctionStatement>(item); function && function->body)
      (function->isOperation ? operations : functions)[function->name.name] = function;
}

bool Instance::defines(const ast::FunctionStatement &function) const {
  return (function.isOperation ? operations : functions).lookup(function.name.name) == &function;
}

Definitions::Definitions(const Model &model) : model(model), outside(*this) {
  for (const ast::Definition *definition : model.source.definitions) {
    byName[definition->name.name].push_back(definition);
    if (const auto *shared = dyn_cast<ast::SharedDefinition>(definition); shared && shared->isMutex)
      for (const ast::Declarator &item : shared->declaration.items)
        mutexes.insert(item.name.name);
    if (const auto *declared = dyn_cast<ast::FunctionDefinition>(definition))
      (declared->function->isOperation ? operations : functions)[declared->name.name] = declared->function;
    if (const auto *component = dyn_cast<ast::ComponentDefinition>(definition))
      for (const ast::Statement *item : component->items)
        if (const auto *function = dyn_cast<ast::FunctionStatement>(item); function && function->isOperation)
          operations[function->name.name] = function;
  }
  for (const ast::Definition *definition : model.source.queues)
    for (const auto *channel = cast<ast::ChannelDefinition>(definition);
         const ast::LabelElement *label : channel->names) {
      const ast::LabelPart &root = label->parts.front();
      queues[root.name] = {{root.name, root.range}, label->parts.drop_front(), channel};
    }
  for (const auto &set : model.source.sets)
    for (LabelId label : set.second)
      members.insert(model.labels->text(label));
}

const ChannelModel *Definitions::channel(StringRef label) const {
  LabelId id = LabelTable::Tau;
  std::optional<uint32_t> number = model.labels->lookup(label, id) ? model.findChannel(id) : std::nullopt;
  return number ? &model.channels[*number] : nullptr;
}

Datum Definitions::valueOf(const Value &value) const {
  return value.isNumber() ? Datum::ofInt(value.number()) : Datum::ofLabel(model.labels->text(value.label()));
}

Datum Definitions::valueOf(StringRef label) {
  int64_t number = 0;
  return label.getAsInteger(10, number) ? Datum::ofLabel(save(label)) : Datum::ofInt(number);
}

std::vector<Datum> Definitions::membersOf(ArrayRef<LabelId> set) {
  std::vector<StringRef> names;
  std::vector<Datum> values;
  for (LabelId label : set)
    values.push_back(valueOf(names.emplace_back(model.labels->text(label))));
  auto isPlain = [](const Datum &value) { return value.kind == Datum::Kind::Label && !value.label.contains('.'); };
  if (!all_of(values, isPlain))
    return values;
  const Type &type = enumType(std::move(names));
  for (auto [position, value] : enumerate(values))
    value = Datum::ofNumber(Integer(static_cast<int64_t>(position)), type);
  return values;
}

bool Definitions::TypeOrder::operator()(const Type &a, const Type &b) const {
  return std::tie(a.kind, a.size, a.bounds, a.members, a.parts, a.setOf) <
         std::tie(b.kind, b.size, b.bounds, b.members, b.parts, b.setOf);
}

const Type &Definitions::rangeType(const Integer &low, const Integer &high) {
  return intern({Type::Kind::Int, std::pair(low, high)});
}

const Type &Definitions::bitsType(uint32_t width) {
  return intern({Type::Kind::Bits, std::pair(Integer(0), powerOfTwo(width) - 1), width});
}

const Type &Definitions::arrayType(const Type &element, uint32_t length) {
  return intern({Type::Kind::Array, std::nullopt, length, {}, {&element}});
}

const Type &Definitions::setType(const Type &member) {
  std::vector<Datum> &all = candidates[&member];
  if (bool isPartial = false; all.empty())
    all = valuesOf(member, member, isPartial);
  return intern({Type::Kind::Array, std::nullopt, static_cast<uint32_t>(all.size()), {}, {&boolType()}, &member});
}

const Type &Definitions::enumType(std::vector<StringRef> names) {
  std::pair bounds(Integer(0), Integer(std::ssize(names) - 1));
  return intern({Type::Kind::Enum, bounds, 0, std::move(names)});
}

const Type &Definitions::typeOf(const DataType &type) {
  if (type.isArray())
    return arrayType(typeOf(type.element()), type.size);
  if (type.isSet())
    return setType(typeOf(*type.named->setOf));
  switch (type.kind) {
  case DataType::Kind::Int:
    return intType();
  case DataType::Kind::Real:
    return realType();
  case DataType::Kind::Bool:
    return boolType();
  case DataType::Kind::Bits:
    return bitsType(type.width);
  case DataType::Kind::Range:
    return rangeType(type.low, type.high);
  case DataType::Kind::Enum:
    return enumType({type.named->members.begin(), type.named->members.end()});
  case DataType::Kind::Record:
    break;
  }
  Type record{Type::Kind::Record};
  append_range(record.members, type.named->members);
  for (const DataType &member : type.named->types)
    record.parts.push_back(&typeOf(member));
  return intern(std::move(record));
}

} // namespace tenon::reference
