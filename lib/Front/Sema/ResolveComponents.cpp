//===- ResolveComponents.cpp - Channels, components, observers, systems ---===//

#include "Analyzer.h"
#include "ComponentElaborator.h"
#include "ObserverElaborator.h"
#include "SystemFlattener.h"

#include "tenon/Front/Sema/DefaultSystem.h"

#include "Buffers.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

/// An array may have this many elements.
static constexpr unsigned MaxArraySize = 1 << 16;
/// Records, arrays of arrays and buffers may have this many single values, since they are taken apart into these.
static constexpr size_t MaxScalars = 4096;

bool Analyzer::isDefinedProcess(StringRef name, SMRange &where) const {
  auto find = [&](const auto &table) {
    auto entry = table.find(name);
    if (entry == table.end())
      return false;
    where = entry->second->name.range;
    return true;
  };
  return find(processes) || find(imports) || find(componentDefinitions) || find(observerDefinitions);
}

/// Channels first, then what uses them; each sees the constants that are defined before it.
void Analyzer::elaborateData(ArrayRef<const ast::Definition *> definitions) {
  auto each = [&](auto &&visit) {
    for (const ast::Definition *definition : definitions) {
      order = orders.lookup(definition);
      scope = Scope();
      environment.clear();
      visit(definition);
    }
  };
  each([&](const ast::Definition *definition) {
    if (const auto *channel = dyn_cast<ast::ChannelDefinition>(definition))
      defineChannel(*channel);
    if (const auto *declared = dyn_cast<ast::FunctionDefinition>(definition))
      declareOperation(*declared->function);
    if (const auto *component = dyn_cast<ast::ComponentDefinition>(definition))
      for (const ast::Statement *item : component->items)
        if (const auto *function = dyn_cast<ast::FunctionStatement>(item))
          declareOperation(*function);
  });
  for (const ChannelModel &channel : model->channels)
    checkNoValue(channel.label, channel.range);
  each([&](const ast::Definition *definition) {
    if (const auto *variables = dyn_cast<ast::SharedDefinition>(definition))
      defineShared(*variables);
  });
  size_t next = 0;
  each([&](const ast::Definition *definition) {
    if (const auto *component = dyn_cast<ast::ComponentDefinition>(definition))
      if (componentDefinitions.lookup(component->name.name) == component)
        elaborate(*component, {}, model->components[next++]);
  });
  each([&](const ast::Definition *definition) {
    if (const auto *process = dyn_cast<ast::ProcessDefinition>(definition))
      if (observerDefinitions.lookup(process->name.name) == process)
        elaborateObserver(*process);
  });
  scope = Scope();
  environment.clear();
  if (!diagnostics.hasErrors()) {
    flattenSystems(any_of(definitions, IsaPred<ast::GoalDefinition>));
    warnUnusedChannels();
    checkSharedByUse();
  }
  model->indexNames();
}

//===----------------------------------------------------------------------===//
// Types
//===----------------------------------------------------------------------===//

bool Analyzer::isInSomeSet(StringRef name) const {
  LabelId label = LabelTable::Tau;
  return model->labels->lookup(name, label) &&
         any_of(sets, [&](const auto &set) { return is_contained(set.second.labels, label); });
}

std::optional<StringRef> Analyzer::memberNamed(StringRef name) const {
  Value value;
  if (Slot slot; scope.find(name, slot))
    value = slot < environment.size() ? environment[slot] : value;
  else if (const Entry *entry = lookup(constants, name))
    value = entry->constant;
  else if (!llvm::isUpper(name.front()))
    return !shared->contains(name) || isInSomeSet(name) ? std::optional(name) : std::nullopt;
  return value.isLabel() ? std::optional(model->labels->text(value.label())) : std::nullopt;
}

DataExprRef Analyzer::sizeOf(const ast::SetSizeExpr &size) {
  StringRef name = size.set->name.name;
  if (const Entry *set = lookup(sets, name))
    return DataTyper::constantInt(DynamicAPInt(static_cast<int64_t>(set->labels.size())), size.range);
  diagnostics.error(size.range, "no set named '" + name + "' is defined before this");
  return nullptr;
}

DataExprRef Analyzer::constantNamed(const ast::Identifier &name, bool &found) {
  std::optional<Value> value;
  Slot slot;
  if (scope.find(name.name, slot))
    value = slot < environment.size() ? environment[slot] : Value(0);
  else if (const Entry *entry = lookup(constants, name.name))
    value = entry->constant;
  else if (name.name.front() >= 'A' && name.name.front() <= 'Z') {
    found = true;
    if (lookup(ranges, name.name) || lookup(sets, name.name))
      diagnostics.error(name.range,
                        "'" + name.name + "' is a " + (lookup(ranges, name.name) ? "range" : "set") + ", not a value");
    else
      reportUndefinedUpper(name.name, name.range, UpperUse::Value);
    return nullptr;
  }
  found = value.has_value();
  if (!found)
    return nullptr;
  if (value->isLabel()) {
    diagnostics.error(name.range, "'" + name.name + "' is the label '" + model->labels->text(value->label()) +
                                      "', and no member of a set is expected here");
    return nullptr;
  }
  return DataTyper::constantInt(DynamicAPInt(value->number()), name.range);
}

std::optional<uint32_t> Analyzer::arraySize(const ast::Expr &size, DataTyper &typer) {
  std::optional<DynamicAPInt> value = typer.constant(size, "the size of an array");
  if (!value)
    return std::nullopt;
  if (*value < 1 || *value > static_cast<int64_t>(MaxArraySize)) {
    diagnostics.error(size.range, "the size of an array is a number from 1 to " + Twine(MaxArraySize));
    return std::nullopt;
  }
  return static_cast<uint32_t>(int64fromDynamicAPInt(*value));
}

/// Whether a set has members, and only plain names.
static bool isEnumeration(ArrayRef<LabelId> set, const LabelTable &table) {
  return !set.empty() && all_of(set, [&](LabelId label) {
    return table.path(label).size() == 1 && !table.path(label).front().isNumber();
  });
}

/// The type `set<member>`, unless the members are too many for the `user`.
static std::optional<DataType> setTypeOf(const DataType &member, SMRange where, StringRef user,
                                         DiagnosticEngine &diagnostics) {
  DynamicAPInt count(1);
  for (const DataType &scalar : member.scalars())
    if (!scalar.isFinite() || (count *= valueCountOf(scalar)) > int64_t(MaxScalars)) {
      diagnostics
          .error(where, "the type '" + toString(member) + "' has too many values for " + user + "; the limit is " +
                            Twine(MaxScalars))
          .note(scalar.isFinite() ? "use smaller ranges, or a record and a set for each kind of message"
                                  : "use a range, such as `0..3`");
      return std::nullopt;
    }
  DataType set, flags = truthValue(true)->type.arrayOf(static_cast<uint32_t>(static_cast<int64_t>(count)));
  set.kind = DataType::Kind::Record;
  set.named = std::make_shared<const NamedType>(NamedType{"set<" + toString(member) + ">", {"has"}, {flags}, member});
  return set;
}

static std::optional<IndexDomain> allValuesOf(const DataType &record, SMRange where, DiagnosticEngine &diagnostics) {
  std::optional<DataType> set = setTypeOf(record, where, "an index", diagnostics);
  if (!set)
    return std::nullopt;
  IndexDomain domain;
  for (uint32_t flag = 0; flag < set->named->types.front().size; ++flag)
    domain.listed.push_back({constantFrom(record, memberAt(*set->named, flag))});
  return domain;
}

std::optional<IndexDomain> Analyzer::domainOf(const ast::IndexSpec &index) {
  IndexDomain domain;
  std::vector<LabelId> labels;
  std::optional<DataType> enumeration;
  ast::TypeName type;
  type.name = {index.set ? StringRef() : cast<ast::NameExpr>(index.low)->name, index.range};
  if (index.set) {
    unsigned errors = diagnostics.errorCount();
    const SetPattern *set = resolve(*index.set);
    environment.resize(std::max<size_t>(environment.size(), scope.slotCount()));
    if (diagnostics.errorCount() != errors || !evaluator.expandSet(*set, environment, labels))
      return std::nullopt;
  } else if (const Entry *range = lookup(ranges, type.name.name)) {
    return IndexDomain{DynamicAPInt(range->low), DynamicAPInt(range->high)};
  } else if (const Entry *set = lookup(sets, type.name.name)) {
    labels = set->labels;
    if (isEnumeration(labels, *model->labels))
      enumeration = resolveNamedType(type);
  } else if (lookup(records, type.name.name)) {
    return allValuesOf(*resolveNamedType(type), index.low->range, diagnostics);
  } else if (Slot slot; lookup(constants, type.name.name) || scope.find(type.name.name, slot)) {
    diagnostics.error(index.low->range, "'" + type.name.name + "' is one value, not a range or a set")
        .note("a range is written `0.." + type.name.name + "-1`");
    return std::nullopt;
  } else {
    reportUndefinedUpper(type.name.name, index.low->range, UpperUse::Values);
    return std::nullopt;
  }
  for (auto [position, label] : enumerate(labels))
    if (Value value = Value::ofLabel(label, *model->labels); value.isNumber())
      domain.listed.push_back({DataTyper::constantInt(DynamicAPInt(value.number()), {})});
    else
      domain.listed.push_back(
          {enumeration ? DataTyper::retyped(DataTyper::constantInt(DynamicAPInt(int64_t(position)), {}), *enumeration)
                       : nullptr,
           model->labels->text(label)});
  return domain;
}

std::optional<DataType> Analyzer::resolveNamedType(const ast::TypeName &type) {
  DataType result;
  StringRef name = type.name.name;
  if (const Entry *range = lookup(ranges, name)) {
    result.kind = DataType::Kind::Range;
    result.low = DynamicAPInt(range->low);
    result.high = DynamicAPInt(range->high);
    if (range->low <= range->high)
      return result;
    diagnostics.error(type.range, "the range '" + name + "' is empty").note(range->range, "it is defined here");
    return std::nullopt;
  }
  if (const Entry *record = lookup(records, name)) {
    result.kind = DataType::Kind::Record;
    result.named = record->type;
    return result;
  }
  if (const Entry *set = lookup(sets, name)) {
    NamedType enumeration{name.str(), {}, {}};
    for (LabelId label : set->labels)
      enumeration.members.push_back(model->labels->text(label).str());
    if (!isEnumeration(set->labels, *model->labels)) {
      diagnostics
          .error(type.range,
                 "the set '" + name + "' is no type: its members have to be plain names, without dots and indices")
          .note(set->range, "it is defined here");
      return std::nullopt;
    }
    if (!set->type)
      set->type = std::make_shared<const NamedType>(std::move(enumeration));
    result.kind = DataType::Kind::Enum;
    result.high = DynamicAPInt(static_cast<int64_t>(set->labels.size()) - 1);
    result.named = set->type;
    return result;
  }
  if (lookup(constants, name))
    diagnostics.error(type.range, "'" + name + "' is a constant, not a type")
        .note("the types are `int`, `real`, `bool`, `bits[N]`, ranges such as `0..3`, sets and records");
  else
    reportUndefinedUpper(name, type.range, UpperUse::Values);
  return std::nullopt;
}

std::optional<DataType> Analyzer::resolveRange(const ast::TypeName &type, DataTyper &typer) {
  std::optional<DynamicAPInt> low = typer.constant(*type.low, "the bound of a range");
  std::optional<DynamicAPInt> high = typer.constant(*type.high, "the bound of a range");
  if (!low || !high)
    return std::nullopt;
  if (*low > *high) {
    diagnostics.error({type.low->range.Start, type.high->range.End}, "this range is empty: it has no values");
    return std::nullopt;
  }
  DataType result;
  result.kind = DataType::Kind::Range;
  result.low = *low;
  result.high = *high;
  return result;
}

std::optional<DataType> Analyzer::resolveSet(const ast::TypeName &type, DataTyper &typer) {
  std::optional<DataType> member = resolveType(*type.member, typer);
  return member ? setTypeOf(*member, type.member->range, "a set", diagnostics) : std::nullopt;
}

std::optional<DataType> Analyzer::resolveType(const ast::TypeName &type, DataTyper &typer) {
  std::optional<DataType> result = DataType();
  switch (type.kind) {
  case ast::TypeName::Kind::Void:
  case ast::TypeName::Kind::Int:
    break;
  case ast::TypeName::Kind::Real:
    result->kind = DataType::Kind::Real;
    break;
  case ast::TypeName::Kind::Bool:
    result->kind = DataType::Kind::Bool;
    break;
  case ast::TypeName::Kind::Bits: {
    std::optional<DynamicAPInt> width = typer.constant(*type.width, "the width of 'bits'");
    if (!width)
      return std::nullopt;
    if (*width < 1 || *width > 4096) {
      diagnostics.error(type.width->range, "the width of 'bits' is a number from 1 to 4096");
      return std::nullopt;
    }
    result->kind = DataType::Kind::Bits;
    result->width = static_cast<unsigned>(int64fromDynamicAPInt(*width));
    break;
  }
  case ast::TypeName::Kind::Set:
    result = resolveSet(type, typer);
    break;
  case ast::TypeName::Kind::Named:
    result = resolveNamedType(type);
    break;
  case ast::TypeName::Kind::Range:
    result = resolveRange(type, typer);
    break;
  }
  return arrayOf(result, type.sizes, typer);
}

bool Analyzer::checkScalars(size_t count, SMRange where) {
  if (count > MaxScalars)
    diagnostics.error(where, "this makes " + Twine(count) +
                                 " single values; a record, an array of records or arrays, or a buffer can have " +
                                 Twine(MaxScalars));
  return count <= MaxScalars;
}

std::optional<DataType> Analyzer::arrayOf(std::optional<DataType> element, ArrayRef<const ast::Expr *> sizes,
                                          DataTyper &typer) {
  for (const ast::Expr *written : reverse(sizes)) {
    std::optional<uint32_t> size = element ? arraySize(*written, typer) : std::nullopt;
    if (!size ||
        (element->arrayOf(*size).isCompound() && !checkScalars(element->scalars().size() * *size, written->range)))
      return std::nullopt;
    element = element->arrayOf(*size);
  }
  return element;
}

/// Constants are all that a channel's type can mention.
class ConstantNames final : public DataNames {
public:
  explicit ConstantNames(Analyzer &analyzer) : analyzer(analyzer) {}
  DataExprRef name(const ast::Identifier &name) override {
    bool found = false;
    DataExprRef value = analyzer.constantNamed(name, found);
    if (!found)
      analyzer.diagnostics.error(name.range,
                                 analyzer.isShared(name.name)
                                     ? "'" + name.name + "' is a shared variable, and only constants can be used here"
                                     : "no constant named '" + name.name + "'");
    return value;
  }
  DataExprRef path(const ast::PathExpr &path, DataTyper &) override { return refuse(path); }
  DataExprRef call(const ast::CallExpr &call, DataTyper &typer) override {
    if (!analyzer.macroNames.contains(call.callee.name))
      return refuse(call);
    const Expression *body = analyzer.macroOf(call);
    return body ? typer.macro(call, *body) : nullptr;
  }
  std::optional<IndexDomain> domain(const ast::IndexSpec &index) override { return analyzer.domainOf(index); }
  DataExprRef sizeOf(const ast::SetSizeExpr &size) override { return analyzer.sizeOf(size); }
  std::optional<StringRef> member(StringRef name) override { return analyzer.memberNamed(name); }
  const DataType &declaredType(const VariableRef &) const override { return type; }

private:
  DataExprRef refuse(const ast::Expr &e) {
    analyzer.diagnostics.error(e.range, "only numbers and constants can be used here");
    return nullptr;
  }
  Analyzer &analyzer;
  DataType type;
};

void Analyzer::withConstants(function_ref<void(DataTyper &)> use) {
  ConstantNames names(*this);
  DataTyper typer(names, diagnostics);
  use(typer);
}

void Analyzer::defineRecord(const ast::StructDefinition &definition) {
  Entry &entry = records[definition.name.name];
  if (entry.order != order)
    return;
  unsigned errors = diagnostics.errorCount();
  NamedType record{definition.name.name.str(), {}, {}};
  if (ranges.contains(record.name) || sets.contains(record.name))
    diagnostics.error(definition.name.range,
                      "'" + record.name + "' is the name of a range or set, too; choose another name");
  if (definition.members.empty())
    diagnostics.error(definition.name.range, "a record needs a member");
  size_t count = 0;
  withConstants([&](DataTyper &typer) {
    for (const ast::Declaration &declaration : definition.members)
      for (const ast::Declarator &item : declaration.items) {
        if (declaration.type.name.name == record.name)
          diagnostics.error(declaration.type.range, "a record cannot contain itself");
        if (record.find(item.name.name))
          diagnostics.error(item.name.range, "duplicate member '" + item.name.name + "'");
        if (item.initial)
          diagnostics.error(item.initial->range, "a member has no initial value")
              .note("a variable can have one: `" + record.name + " v = {…};`");
        record.members.push_back(item.name.name.str());
        record.types.push_back(arrayOf(resolveType(declaration.type, typer), item.sizes, typer).value_or(DataType()));
        count += record.types.back().scalars().size();
      }
  });
  entry.valid = checkScalars(count, definition.name.range) && diagnostics.errorCount() == errors;
  entry.type = std::make_shared<const NamedType>(std::move(record));
}

void Analyzer::declareOperation(const ast::FunctionStatement &operation) {
  if (!operation.isOperation)
    return;
  size_t mark = diagnostics.all().size();
  std::vector<DataType> parameters;
  std::optional<DataType> result;
  bool isGood = true;
  withConstants([&](DataTyper &typer) {
    auto resolved = [&](const ast::TypeName &name) {
      std::optional<DataType> type = resolveType(name, typer);
      isGood &= type && checkScalars(type->scalars().size(), name.range);
      return type.value_or(DataType());
    };
    for (const ast::Formal &formal : operation.formals)
      parameters.push_back(resolved(formal.type));
    if (operation.result.kind != ast::TypeName::Kind::Void)
      result = resolved(operation.result);
  });
  for (Diagnostic &problem : diagnostics.takeSince(mark))
    diagnostics.add(
        problem.note("the signature of an operation belongs to the file, and cannot use parameters of a component"));
  auto message = isGood ? std::make_shared<const MessageType>(true, parameters, result) : nullptr;
  const Signature &first =
      operations.try_emplace(operation.name.name, Signature{operation.name.range, message}).first->second;
  if (message && first.message && *message != *first.message) {
    diagnostics.error(operation.name.range, "operation '" + operation.name.name + "' has another signature here")
        .note(first.range, "all operations of one name take and return the same types");
    operations[operation.name.name].message = nullptr;
  }
}

bool Analyzer::checkNoValue(LabelId label, SMRange range) {
  LabelPath path = model->labels->path(label);
  for (size_t length = 1; length < path.size(); ++length) {
    ChannelModel channel;
    if (length == 1)
      channel.message = operations.lookup(path.front().text()).message;
    if (std::optional<LabelId> name = model->labels->find(path.take_front(length));
        name && channelNumbers.contains(*name))
      channel = model->channels[channelNumbers[*name]];
    if ((channel.message || channel.buffer) && channel.valuesNamed(path.drop_front(length))) {
      Diagnostic &error = diagnostics.error(
          range, "'" + sourceName(path) + "' is also what " + (channel.isOperation() ? "operation '" : "channel '") +
                     sourceName(path.take_front(length)) + "' does with one of its values; choose another name");
      if (channel.buffer && path.drop_front(length).equals(PathPart("clear")))
        error.note("to empty the buffer, write `" + sourceName(model->labels->path(channel.buffer->alphabet.front())) +
                   "`");
      return false;
    }
  }
  return true;
}

void Analyzer::addChannel(LabelId label, const DataType &type, SMRange range) {
  auto [entry, isNew] = channelNumbers.try_emplace(label, static_cast<uint32_t>(model->channels.size()));
  std::string text = sourceName(model->labels->path(label));
  if (!isNew)
    diagnostics.error(range, "duplicate channel '" + text + "'")
        .note(model->channels[entry->second].range, "it is declared here already");
  model->channels.push_back({label, text, type, range});
  if (type.named || type.isCompound())
    model->channels.back().message = std::make_shared<const MessageType>(false, std::vector{type}, std::nullopt);
}

void Analyzer::defineChannel(const ast::ChannelDefinition &definition) {
  constexpr int64_t MaxCapacity = 256;
  DataType type;
  uint32_t capacity = 0;
  withConstants([&](DataTyper &typer) {
    type = resolveType(definition.type, typer).value_or(type);
    std::optional<DynamicAPInt> size =
        definition.capacity ? typer.constant(*definition.capacity, "the size of a buffer") : std::nullopt;
    if (size && (*size < 1 || *size > MaxCapacity))
      diagnostics.error(definition.capacity->range, "the size of a buffer is a number from 1 to " + Twine(MaxCapacity))
          .note("without `buffer`, the writer and the reader meet");
    else if (size && checkScalars(type.scalars().size() * static_cast<int64_t>(*size), definition.capacity->range))
      capacity = static_cast<uint32_t>(static_cast<int64_t>(*size));
  });
  if (hasQueues(definition))
    return defineQueues(definition, type, capacity);
  for (const ast::LabelElement *name : definition.names) {
    std::vector<LabelId> labels;
    if (!expandLabels(*name, "a channel has no variables but its own indices", labels))
      continue;
    for (LabelId label : labels) {
      auto input = static_cast<uint32_t>(model->channels.size());
      addChannel(label, type, name->range);
      if (definition.isShared)
        model->unprefixed.push_back(label);
      if (capacity == 0)
        continue;
      addChannel(model->labels->extended(label, PathPart(model->channels[input].bufferWord("out"))), type, name->range);
      model->channels[input].buffer = model->channels.back().buffer =
          makeBuffer(*model, input, input + 1, capacity, definition);
      model->hasIdle = true;
    }
  }
}

//===----------------------------------------------------------------------===//
// Components and observers
//===----------------------------------------------------------------------===//

/// In textual order, so that the first instances are those with default parameters.
void Analyzer::defineComponent(const ast::ComponentDefinition &definition) {
  if (componentDefinitions.lookup(definition.name.name) != &definition)
    return;
  model->definitions.push_back({DefinitionKind::Component, static_cast<uint32_t>(model->components.size())});
  ComponentModel component;
  component.name = component.declaredName = definition.name.name.str();
  component.range = definition.name.range;
  component.definitionRange = definition.range;
  model->addComponent(std::move(component));
}

void Analyzer::elaborate(const ast::ComponentDefinition &definition, ArrayRef<Value> arguments,
                         ComponentModel &result) {
  scope = Scope();
  environment.clear();
  size_t outerOrder = std::exchange(order, orders.lookup(&definition));
  std::vector<ParameterModel> parameters = resolveParameters(definition.parameters);
  environment.resize(std::max<size_t>(scope.slotCount(), parameters.size()));
  for (size_t i = 0; i < parameters.size(); ++i) {
    environment[i] = arguments.empty() ? parameters[i].defaultValue : arguments[i];
    result.arguments.push_back(environment[i]);
  }
  ComponentElaborator(*this, definition, result).run();
  order = outerOrder;
}

/// With actual parameters; made when it is needed first. Null after an error, which says what the parameters are.
const ComponentModel *Analyzer::componentInstance(const Name &name, ArrayRef<Value> arguments) {
  if (const ComponentModel *known = model->findComponent(name.text, arguments))
    return known;
  const ast::ComponentDefinition &definition = *componentDefinitions.lookup(name.text);
  ComponentModel component;
  component.declaredName = name.text.str();
  component.range = definition.name.range;
  component.definitionRange = definition.range;
  component.name = instanceName(name.text, arguments, *model->labels);
  unsigned errors = diagnostics.errorCount();
  size_t mark = diagnostics.all().size();
  elaborate(definition, arguments, component);
  if (diagnostics.errorCount() != errors) {
    for (Diagnostic &problem : diagnostics.takeSince(mark))
      diagnostics.add(problem.note(name.range, "this is of '" + component.name + "', which is composed here"));
    return nullptr;
  }
  return &model->addComponent(std::move(component));
}

void Analyzer::elaborateObserver(const ast::ProcessDefinition &definition) {
  std::vector<ParameterModel> parameters = resolveParameters(definition.parameters);
  environment.resize(std::max<size_t>(scope.slotCount(), parameters.size()));
  for (size_t i = 0; i < parameters.size(); ++i)
    environment[i] = parameters[i].defaultValue;
  model->source.defaults[definition.name.name.str()].assign(environment.begin(),
                                                            environment.begin() + parameters.size());
  ObserverModel observer;
  observer.name = definition.name.name.str();
  observer.range = definition.name.range;
  observer.isProperty = definition.modifiers.property;
  unsigned errors = diagnostics.errorCount();
  observer.unbound = ObserverElaborator(*this, definition).run();
  if (diagnostics.errorCount() == errors && !observer.unbound->states.empty())
    model->observers.push_back(std::move(observer));
}

//===----------------------------------------------------------------------===//
// Systems
//===----------------------------------------------------------------------===//

bool Analyzer::hasComponents(const CompositeBodyModel &body) {
  if (body.kind == CompositeBodyModel::Kind::Instance)
    return body.target == DefinitionKind::Component ||
           (body.target == DefinitionKind::Composite && hasComponents(body.name.text));
  return any_of(body.operands, [&](const CompositeBodyModel *operand) { return hasComponents(*operand); }) ||
         any_of(body.branches, [&](const CompositeBodyModel::Branch &branch) { return hasComponents(*branch.body); }) ||
         (body.otherwise && hasComponents(*body.otherwise)) || (body.body && hasComponents(*body.body));
}

/// Whether a composite has a component in it, at any depth.
bool Analyzer::hasComponents(StringRef name) {
  if (componentDefinitions.empty())
    return false;
  auto [entry, isNew] = compositeHasComponents.try_emplace(name, false);
  if (!isNew)
    return entry->second;
  const CompositeModel *composite = model->findComposite(name);
  // A composite with errors cannot be taken apart. Lowering it as a whole reports them.
  bool result = composite && composite->deferredErrors.empty() && hasComponents(*composite->body);
  compositeHasComponents[name] = result;
  return result;
}

/// Taking every level of a deep nest apart by itself needs cubic time. So after much work, a composite that was seen
/// inside another is left until somebody asks for it, and its channels are checked only as those of the other.
/// After many failures, which are errors, it is given up.
void Analyzer::flattenComposites() {
  constexpr size_t MuchWork = 100'000, ManyFailures = 20;
  size_t work = 0, failures = 0;
  std::vector<CompositeModel *> left;
  auto flattenNow = [&](CompositeModel &composite) {
    SystemModel &system = model->systems[*composite.system];
    system.isPending = false;
    if ((failures >= ManyFailures && !model->usersOf(composite).empty()) ||
        !SystemFlattener(*this, system).run(composite)) {
      ++failures;
      system = {};
      composite.system.reset();
      return;
    }
    checkChannels(system, *model, diagnostics);
    for (const SystemLeaf &leaf : system.leaves)
      work += leaf.operations.size();
  };
  for (CompositeModel &composite : model->composites) {
    if (!hasComponents(composite.name.text))
      continue;
    composite.system = model->systems.size();
    model->systems.push_back({.name = composite.name.text.str(), .isPending = true});
    if (work < MuchWork || model->usersOf(composite).empty())
      flattenNow(composite);
    else
      left.push_back(&composite);
  }
  for (CompositeModel *composite : reverse(left))
    if (!seenInside.contains(composite))
      flattenNow(*composite);
  model->takeApart = [&model = *model, &sources = diagnostics.sourceManager(),
                      language = options.language](const CompositeModel &composite, SystemModel &system) {
    DiagnosticEngine unheard(sources);
    Evaluator own(*model.labels, unheard, language);
    SystemFlattener(model, own, system, {}).run(composite);
  };
}

void Analyzer::flattenSystems(bool hasGoals) {
  if (componentDefinitions.empty())
    return;
  size_t defaults = 0;
  for (const DefinitionRef &definition : model->definitions)
    defaults += definition.kind == DefinitionKind::Component;
  for (size_t i = 0; i < defaults; ++i) {
    SystemModel &system = model->systems.emplace_back();
    SystemFlattener(*this, system).run(model->components[i]);
  }
  flattenComposites();
  SystemModel &system = model->systems.emplace_back();
  SystemFlattener(*this, system).runDefault();
  // Goals take the place of the default checks, and cannot name DEFAULT.
  if (!hasGoals && !isOnlyOnRequest(system, *model))
    checkChannels(system, *model, diagnostics);
}

/// Formulas are defined after the systems, so DEFAULT, the last one, is taken apart again if some are processes.
void Analyzer::addConstraintsToDefault() {
  if (diagnostics.hasErrors() || model->systems.empty() ||
      none_of(model->assertions, std::mem_fn(&AssertionModel::constraint)))
    return;
  SystemFlattener(*this, model->systems.back() = {}).runDefault();
  model->indexNames();
}

void Analyzer::warnUnusedChannels() {
  std::vector<bool> used(model->channels.size());
  for (const ComponentModel &component : model->components)
    for (const std::vector<uint32_t> *numbers : {&component.reads, &component.writes})
      for (uint32_t number : *numbers)
        used[model->channels[number].buffer ? model->channels[number].buffer->reads.front() : number] = true;
  for (size_t i = 0; i < used.size(); ++i)
    if (const ChannelModel &channel = model->channels[i];
        !used[i] && !channel.isOperation() && (!channel.buffer || channel.buffer->reads.front() == i))
      diagnostics.warning(Warning::UnusedChannel, model->channels[i].range,
                          "no component reads from channel '" + model->channels[i].name + "' or writes to it");
}

} // namespace tenon
