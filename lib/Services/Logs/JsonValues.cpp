//===- JsonValues.cpp - Values of the model in JSON -----------------------===//

#include "JsonValues.h"

#include "ExactJson.h"

#include "tenon/Support/NameSuggestion.h"
#include "tenon/Support/Plural.h"
#include "tenon/Support/Problem.h"

#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/SaveAndRestore.h"

#include <re2/re2.h>

using namespace llvm;

namespace tenon::logs {

Expected<json::Value> parseJsonValue(StringRef line, size_t &column) {
  int depth = 0;
  bool isQuoted = false;
  for (size_t i = 0; line.size() > MaxNesting && i < line.size(); ++i) {
    char c = line[i];
    i += c == '\\';
    isQuoted ^= c == '"';
    depth += isQuoted ? 0 : (c == '[' || c == '{') - (c == ']' || c == '}');
    if (depth > MaxNesting) {
      column = i + 1;
      return problem("this JSON is nested too deeply");
    }
  }
  Expected<json::Value> value = json::parse(line);
  if (value && !mayLoseInformation(line))
    return value;
  // Keep the error of the original line, since rewriting the line shifts the positions.
  std::string message = toString(value.takeError());
  if (std::optional<json::Value> exact = expectedToOptional(json::parse(escapeLossyValues(line))))
    return std::move(*exact);
  auto [place, reason] = StringRef(message).split("]: ");
  if (!to_integer(place.split("byte=").second, column, 10) || column == 0)
    column = 1;
  return problem("this line is not JSON: " + reason.take_front().lower() + reason.substr(1));
}

std::string jsonText(const json::Value &value) {
  std::string text;
  raw_string_ostream(text) << value;
  return text;
}

std::string plainText(const json::Value &value) {
  if (std::optional<int64_t> number = value.getAsInteger())
    return std::to_string(*number);
  return value.getAsString() ? value.getAsString()->str() : jsonText(value);
}

std::optional<int64_t> integerIn(const json::Value &value) {
  if (int64_t number = 0; value.getAsString() && to_integer(*value.getAsString(), number, 10))
    return number;
  return value.getAsInteger();
}

Error checkNoDigitsLost(const json::Value &value) {
  if (value.getAsNumber() && !value.getAsInteger() && !value.getAsUINT64() && std::abs(*value.getAsNumber()) > 1e18)
    return problem("a number of more than 64 bits loses digits, unless it stands in quotes");
  return Error::success();
}

ArrayRef<json::Value> elementsOf(const json::Value &value) {
  const json::Array *array = value.getAsArray();
  return array ? ArrayRef(array->data(), array->size()) : ArrayRef(value);
}

std::optional<std::vector<const json::Value *>> elementsByKey(const json::Value &value) {
  const json::Object *map = value.getAsObject();
  if (!map)
    return std::nullopt;
  std::vector<const json::Value *> elements;
  while (const json::Value *element = map->get(std::to_string(elements.size())))
    elements.push_back(element);
  return elements.size() == map->size() ? std::optional(std::move(elements)) : std::nullopt;
}

std::string truncatedForMessage(StringRef text) {
  constexpr size_t MaxQuotedBytes = 100, LongestCharacter = 4;
  if (text.size() <= MaxQuotedBytes)
    return text.str();
  size_t end = MaxQuotedBytes;
  while (end > MaxQuotedBytes - LongestCharacter && !json::isUTF8(text.take_front(end)))
    --end;
  return text.take_front(end).str() + "...";
}

std::string normalizedName(StringRef name) {
  std::string loose = name.lower();
  llvm::erase_if(loose, [](char c) { return StringRef("_-.:/ ").contains(c); });
  return loose;
}

Expected<StringRef> modelNameForNull(function_ref<bool(StringRef)> isName) {
  if (isName("nil") && isName("null"))
    return problem("null could be the model's 'nil' or its 'null'; rename one of them");
  return isName("nil") ? "nil" : isName("null") ? "null" : "";
}

static std::optional<uint32_t> findEnumeratorLoosely(DataType enumeration, StringRef name) {
  if (std::optional<uint32_t> exact = enumeration.findMember(name))
    return exact;
  ArrayRef<std::string> members = enumeration.memberNames();
  auto isAlike = [&](StringRef member) { return normalizedName(member) == normalizedName(name); };
  if (name.empty() || !isAlpha(name.front()) || count_if(members, isAlike) != 1)
    return std::nullopt;
  return find_if(members, isAlike) - members.begin();
}

static Error unknownMemberError(DataType type, StringRef name) {
  return problem("'" + truncatedForMessage(name) + (type.isEnum() ? "' is no member of " : "' is no field of ") +
                 type.name() +
                 suggestion(name, SmallVector<StringRef>(type.memberNames().begin(), type.memberNames().end())));
}

/// Returns the hint for a string where an integer is expected. `--number` suits IDs, but is not suggested for an amount
/// such as `1,200`, `(3.50)` or `12 %`, which it would silently replace by 1, 2 or 3.
static StringRef hintForNonIntegerString(StringRef text) {
  static const RE2 amount(
      R"([-+\x{2212}(\p{Sc}\p{Zs}]*(\d+([,.'_\x{2019}\p{Zs}]\d\d)*([,.'_\x{2019}\p{Zs}]\d{3})+|\d*))"
      R"(([,.]\d+)?([eE][-+]?\d+)?[-)%\p{Sc}\p{Zs}]*)");
  if (any_of(text, isDigit) && !all_of(text.ltrim('-'), isDigit) && RE2::FullMatch(text.str(), amount))
    return "; write it in plain digits, without thousands separators, decimals or a unit";
  return "; --number FIELD gives numbers to strings";
}

Error ValueReader::readScalar(DataType type, const json::Value &value, ScalarValues &numbers) {
  std::optional<int64_t> number = integerIn(value);
  bool isBool = type.is(DataType::Kind::Bool);
  if (type.isEnum()) {
    number = findEnumeratorLoosely(type, plainText(value));
    if (!number)
      return unknownMemberError(type, plainText(value));
  } else if (isBool && number != 0 && number != 1) {
    std::string word = StringRef(plainText(value)).lower();
    if (word != "true" && word != "false")
      return problem(truncatedForMessage(jsonText(value)) + " is not a bool");
    number = word == "true";
  } else if (!isBool && numbering && !isReadingNullMeaning) {
    Expected<std::optional<int64_t>> given = numbering->numberOf(value, NumberRange::of(type), isInNumberedField);
    if (!given)
      return given.takeError();
    number = *given ? *given : number;
  }
  if (number == Unspecified)
    return problem(truncatedForMessage(jsonText(value)) + " is too small: the least integer in a log is " +
                   std::to_string(Unspecified + 1));
  if (!number)
    return problem(truncatedForMessage(jsonText(value)) + " is not an integer of 64 bits" +
                   (value.getAsString() && !isReadingNullMeaning ? hintForNonIntegerString(*value.getAsString()) : ""));
  numbers.push_back(*number);
  return Error::success();
}

Error ValueReader::readSet(DataType set, const json::Value &value, ScalarValues &numbers) {
  if (!value.getAsArray())
    return problem("a set is an array of its members, and not " + jsonText(value));
  size_t first = numbers.size();
  numbers.append(set.size(), 0);
  for (const json::Value &member : *value.getAsArray()) {
    ScalarValues parts;
    if (Error error = readValue(set.element(), member, parts))
      return error;
    std::vector<Rational> scalars;
    for (int64_t part : parts)
      scalars.emplace_back(DynamicAPInt(part));
    std::optional<DynamicAPInt> flag = set.element().positionOf(scalars);
    if (!flag)
      return problem(jsonText(member) + " cannot be in a set of " + set.element().name());
    numbers[first + static_cast<int64_t>(*flag)] = 1;
  }
  return Error::success();
}

/// Reads a list, a sorted set, an option or a union, in the form that jsonOf() writes. The scalars that this value
/// does not use, such as a list's spare capacity, get their least value.
Error ValueReader::readVariableSizeValue(const DataType &type, const json::Value &value, ScalarValues &numbers) {
  ScalarValues all;
  for (const Rational &scalar : type.valueNearestZero())
    all.push_back(static_cast<int64_t>(scalar.numerator));
  std::vector<ScalarValues> slots;
  const json::Array *items = value.getAsArray();
  const json::Object *tagged = value.getAsObject();
  std::optional<uint32_t> tag =
      tagged && tagged->size() == 1 ? type.part(0).findMember(tagged->begin()->first) : std::nullopt;
  if (type.isSequence() && items && items->size() > type.size())
    return problem(truncatedForMessage(jsonText(value)) + " is no value of the type " + toString(type) +
                   ", because it has " + countWithNoun(items->size(), "element"));
  if (type.isUnion() ? !tag : type.isSequence() && !items)
    return problem(truncatedForMessage(jsonText(value)) + " is no value of the type " + toString(type));
  if (type.isUnion()) {
    DataType record = type.alternatives()[all.front() = *tag];
    if (Error error = readValue(record, tagged->begin()->second, slots.emplace_back()))
      return error;
    for (auto [member, field] : enumerate(type.fieldsOfAlternative(*tag)))
      std::copy_n(slots.front().data() + record.offsetOf(member), type.part(field).scalarCount(),
                  all.data() + type.offsetOf(field));
  } else if (value.getAsString() != "none") {
    for (const json::Value &item : type.isOption() ? ArrayRef(value) : ArrayRef(items->data(), items->size()))
      if (Error error = readValue(type.element(), item, slots.emplace_back()))
        return error;
    if (type.isSortedSet()) {
      sort(slots);
      slots.erase(llvm::unique(slots), slots.end());
    }
    for (const ScalarValues &slot : slots)
      copy(slot, all.data() + type.offsetOfSlot(all.front()++));
  }
  append_range(numbers, all);
  return Error::success();
}

/// Reads an array from an object whose keys are its indices. An element whose key is missing matches anything.
Error ValueReader::readArrayFromObject(const DataType &array, const json::Object &map, ScalarValues &numbers) {
  std::vector<const json::Value *> elements(array.size());
  for (const auto *entry : json::sortedElements(map)) {
    ScalarValues index;
    std::optional<DynamicAPInt> position;
    if (!errorToBool(readScalar(array.index(), entry->first.str(), index)))
      position = array.index().positionOf(Rational(DynamicAPInt(index.front())));
    if (!position)
      return problem("the key '" + truncatedForMessage(entry->first) + "' is no index of the type " + toString(array));
    if (std::exchange(elements[static_cast<int64_t>(*position)], &entry->second))
      return problem("the key '" + truncatedForMessage(entry->first) + "' names the same element as another key");
  }
  for (const json::Value *element : elements)
    if (Error error = read(array.element(), {element, isInNumberedField}, numbers))
      return error;
  return Error::success();
}

Error ValueReader::readNull(const DataType &type, const json::Value &value, ScalarValues &numbers) {
  DataType inner = type.isOption() ? type.element() : type;
  Expected<StringRef> member =
      modelNameForNull([&](StringRef name) { return inner.isEnum() && findEnumeratorLoosely(inner, name); });
  if (!member)
    return member.takeError();
  if (!nullMeaning && type.isOption() && !member->empty())
    return problem("null could be none or '" + *member + "'; --null says which");
  json::Value meant = nullptr;
  if (nullMeaning && !isReadingNullMeaning)
    meant = *nullMeaning;
  else if (type.isOption() || !member->empty())
    meant = type.isOption() ? "none" : *member;
  if (meant.getAsNull()) {
    numbers.append(type.scalarCount(), Unspecified);
    return Error::success();
  }
  nonWildcardNulls.insert(&value);
  SaveAndRestore within(isReadingNullMeaning, true);
  if (Error error = readValue(type, meant, numbers))
    return problem("the value of --null does not fit here: " + toString(std::move(error)));
  return Error::success();
}

Error ValueReader::readValue(const DataType &type, const json::Value &value, ScalarValues &numbers) {
  if (value.getAsNull())
    return readNull(type, value, numbers);
  if (type.isList() && type.element().isScalar() && value.getAsString() && numbering && isInNumberedField) {
    Expected<json::Array> pieces =
        numbering->splitIntoKnownNames(*value.getAsString(), NumberRange::of(type.element()));
    return pieces ? readVariableSizeValue(type, json::Value(std::move(*pieces)), numbers) : pieces.takeError();
  }
  if (auto elements = type.isList() ? elementsByKey(value) : std::nullopt)
    return readVariableSizeValue(type, json::Array(make_pointee_range(*elements)), numbers);
  if (type.isArray() && value.getAsObject())
    return readArrayFromObject(type, *value.getAsObject(), numbers);
  if (type.isScalar())
    return readScalar(type, value, numbers);
  if (type.isSet())
    return readSet(type, value, numbers);
  if (type.hasVariants())
    return readVariableSizeValue(type, value, numbers);
  std::vector<DataType> types = type.parts();
  std::vector<const json::Value *> parts(types.size());
  if (const json::Array *array = value.getAsArray(); array && array->size() == types.size()) {
    copy(make_pointer_range(*array), parts.begin());
  } else if (value.getAsObject()) {
    for (const auto *member : json::sortedElements(*value.getAsObject())) {
      std::optional<uint32_t> position = type.findMember(member->first);
      if (!position)
        return unknownMemberError(type, member->first);
      parts[*position] = &member->second;
    }
  } else {
    return problem(truncatedForMessage(jsonText(value)) + " is no value of the type " + toString(type));
  }
  for (auto [partType, part] : zip(types, parts))
    if (Error error = read(partType, {part, isInNumberedField}, numbers))
      return error;
  return Error::success();
}

Error ValueReader::read(const DataType &type, LoggedValue logged, ScalarValues &numbers) {
  isInNumberedField = logged.isInNumberedField;
  if (logged.value)
    return readValue(type, *logged.value, numbers);
  sawMissingOptional |= type.isOption();
  numbers.append(type.scalarCount(), Unspecified);
  return Error::success();
}

static bool beginsWithScalar(ArrayRef<LoggedValue> values) {
  return !values.empty() && values.front().value && values.front().value->kind() < json::Value::Array;
}

/// Consumes one value of the type from `values`. With `isSpread`, each member of a record or element of an array is a
/// separate entry of `values`, as in `put(1, 2)` for the record `{1, 2}`.
Error ValueReader::readFlattened(const DataType &type, bool isSpread, ArrayRef<LoggedValue> &values,
                                 ScalarValues &numbers) {
  if (values.empty())
    return read(type, {}, numbers);
  if (type.isScalar() || type.isSet() || type.hasVariants() || !isSpread)
    return read(type, std::exchange(values, values.drop_front()).front(), numbers);
  for (const DataType &part : type.parts())
    if (Error error = readFlattened(part, beginsWithScalar(values), values, numbers))
      return error;
  return Error::success();
}

Error ValueReader::readMessage(const MessageType &type, ArrayRef<LoggedValue> values, LoggedValue result,
                               ScalarValues &numbers) {
  bool areMany = values.size() > type.parameters.size();
  for (const DataType &parameter : type.parameters) {
    bool isSpread = areMany || (beginsWithScalar(values) && values.front().isNonNull());
    if (Error error = readFlattened(parameter, isSpread, values, numbers))
      return error;
  }
  if (!values.empty())
    return problem("the event has " + countWithNoun(values.size(), "value") + " too many");
  if (result.isNonNull() && !type.result)
    return problem("the event has a result, but the model has none");
  return type.result && result.value ? read(*type.result, result, numbers) : Error::success();
}

Error ValueReader::readIndex(LoggedValue logged, const std::optional<NumberRange> &range,
                             function_ref<bool(StringRef)> isIndex, std::optional<std::string> &part) {
  if (!logged.isNonNull()) {
    Expected<StringRef> name = logged.value && !nullMeaning ? modelNameForNull(isIndex) : StringRef();
    if (!name)
      return name.takeError();
    if (logged.value && (nullMeaning ? !nullMeaning->getAsNull() : !name->empty())) {
      part = nullMeaning ? plainText(*nullMeaning) : name->str();
      nonWildcardNulls.insert(logged.value);
    }
    return Error::success();
  }
  std::optional<int64_t> number = integerIn(*logged.value);
  part = number ? std::to_string(*number) : plainText(*logged.value);
  if (!number)
    for (const std::string &name : {*part, StringRef(*part).lower()})
      if (isIndex(name)) {
        part = name;
        return Error::success();
      }
  if (numbering && range)
    if (Error error = numbering->numberOf(*logged.value, *range, logged.isInNumberedField).moveInto(number))
      return error;
  if (number)
    part = std::to_string(*number);
  return Error::success();
}

json::Value consumeValueAsJson(const DataType &type, ArrayRef<int64_t> &numbers) {
  return jsonOf(type, std::exchange(numbers, numbers.drop_front(type.scalarCount())).take_front(type.scalarCount()));
}

static std::string consumeValueAsText(const DataType &type, ArrayRef<int64_t> &numbers) {
  ArrayRef<int64_t> own = numbers.take_front(type.scalarCount());
  numbers = numbers.drop_front(own.size());
  if (all_of(own, [](int64_t number) { return number == Unspecified; }))
    return "_";
  if (is_contained(own, Unspecified)) {
    std::vector<std::string> parts;
    for (const DataType &part : type.parts())
      parts.push_back(consumeValueAsText(part, own));
    return "{" + join(parts, ", ") + "}";
  }
  std::vector<Rational> scalars;
  for (int64_t number : own)
    scalars.emplace_back(DynamicAPInt(number));
  return textOf(type, scalars);
}

std::string describeCall(const NamedAction &action, ArrayRef<int64_t> numbers) {
  std::vector<std::string> values;
  for (const DataType &parameter : action.messageType->parameters)
    values.push_back(consumeValueAsText(parameter, numbers));
  std::string text = formatLabel(action.parts);
  if (!values.empty() || action.messageType->isOperation)
    text += "(" + join(values, ", ") + ")";
  return numbers.empty() || !action.messageType->result
             ? text
             : text + " = " + consumeValueAsText(*action.messageType->result, numbers);
}

//===----------------------------------------------------------------------===//
// States
//===----------------------------------------------------------------------===//

/// Returns a variable's name as traces show it. They distinguish the instances of a component by their arguments, so
/// `A#2.x` may appear as `A(2).x`.
static std::string nameInTraces(const ProgramVariable &variable, const ProgramSystem &system) {
  const Program &component = programAt(system, variable.component);
  return component.shownName.empty() || !variable.name.starts_with(component.name + ".")
             ? variable.name
             : component.shownName + variable.name.substr(component.name.size());
}

/// Returns true if this lowered variable is part of a source variable that contains a list, a sorted set, an option or
/// a union. Such a source variable is read from the log as a whole, according to its type.
static bool isReadWhole(const ProgramVariable &column) {
  return column.sourcePath && column.sourcePath->variableType.mayHaveUnusedSlots();
}

/// Returns a lowered variable with the name that a log uses for it. If its source variable is read as a whole, the
/// first lowered variable takes the source variable's name, and the others are hidden.
static ProgramVariable columnWithLogName(ProgramVariable column) {
  if (!isReadWhole(column))
    return column;
  column.isScratch |= column.sourcePath->columnIndex != 0;
  for (const PartStep &step : reverse(column.sourcePath->steps))
    if (!step.member.empty())
      column.name.resize(column.name.rfind('.'));
  return column;
}

ArrayRef<VariableId> StateReader::findVariables(const std::string &name) {
  auto [known, isNew] = variablesByName.try_emplace(lookupComponent + " " + labelPrefix + " " + name);
  if (!isNew)
    return known->second;
  std::vector<VariableId> own, exact, others;
  for (auto [id, column] : enumerate(rules.system.variables)) {
    ProgramVariable variable = columnWithLogName(column);
    NameParts parts = splitName(variable.name);
    bool isExact = parts == splitName(name) || splitName(nameInTraces(variable, rules.system)) == splitName(name);
    if (!variable.isScratch && (isExact || variable.name.ends_with("." + name)))
      (isExact ? exact : parts == splitName(lookupComponent + "." + name) ? own : others).push_back(id);
  }
  auto isElsewhere = [&](VariableId id) { return !rules.system.variables[id].name.starts_with(labelPrefix + "."); };
  if (!all_of(others, isElsewhere))
    llvm::erase_if(others, isElsewhere);
  return known->second = !own.empty() ? own : !exact.empty() ? exact : others;
}

/// Returns the non-scalar source variable with this name, or null. Lowering splits records into one variable per field,
/// so the lookup uses the name of the first field, such as `p.x` for `p`.
const DeclaredVariable *StateReader::findDeclared(const std::string &name) {
  for (const DeclaredVariable &variable : declaredVariables.all()) {
    if (variable.type.isScalar() || variable.columns.empty())
      continue;
    std::string column = name;
    for (const PartStep &step : variable.type.columns().front().pathSteps)
      if (!step.member.empty())
        column += "." + step.member;
    if (findVariables(column) == ArrayRef(variable.columns.front()))
      return &variable;
  }
  return nullptr;
}

static bool hasObject(const json::Value &value) {
  return value.getAsObject() || (value.getAsArray() && any_of(*value.getAsArray(), hasObject));
}

/// Returns true if the value has an object in some place where the type has an array. An object whose keys are fields
/// of the array's records does not count, since it gives one array per field.
static bool hasObjectForArray(const DataType &type, const json::Value &value) {
  const json::Object *object = value.getAsObject();
  if (type.isArray() && object) {
    DataType item = type.innermostElement();
    return any_of(*object, [&](const auto &entry) {
      return !item.hasFields() || !item.findMember(StringRef(entry.first).split('.').first);
    });
  }
  if (type.isArray() && value.getAsArray())
    return any_of(*value.getAsArray(), [&](const json::Value &one) { return hasObjectForArray(type.element(), one); });
  return type.is(DataType::Kind::Record) && object && any_of(*object, [&](const auto &entry) {
           std::optional<uint32_t> field = type.findMember(entry.first);
           return field && hasObjectForArray(type.part(*field), entry.second);
         });
}

Error StateReader::read(LoggedValue state, StringRef variable, StringRef component, StringRef eventPrefix,
                        ValueReader &scalars, SlotValues &values) {
  lookupComponent = component;
  labelPrefix = eventPrefix;
  reader = &scalars;
  isInNumberedField = state.isInNumberedField;
  if (variable.empty() && !state.value->getAsObject())
    return problem("the state has to be an object with variables; --field state= leaves it unread");
  return readNestedValue(*state.value, variable.str(), 0, 1, values);
}

static DataType itemTypeOf(const ProgramVariable &variable) {
  if (variable.elementType.isSet() || variable.elementType.isEnum())
    return variable.elementType;
  if (variable.sort.kind == SortKind::Bool || variable.sort.element == SortKind::Bool)
    return DataType::boolean();
  return variable.elementType.isScalar() ? variable.elementType : DataType();
}

Error StateReader::readWholeVariable(const json::Value &value, const std::string &name, VariableId first,
                                     SlotValues &values) {
  const DeclaredVariable &variable = *declaredVariables.find(first);
  ScalarValues numbers;
  if (Error error = reader->read(variable.type, {&value, isInNumberedField}, numbers))
    return problem("in '" + name + "', " + toString(std::move(error)));
  for (auto [column, scalars] : zip(variable.columns, variable.scalarPositions))
    for (auto [element, scalar] : enumerate(scalars))
      if (numbers[scalar] != Unspecified)
        values.emplace_back(rules.slots.slotOf(column) + element, numbers[scalar]);
  return Error::success();
}

Error StateReader::readNestedValue(const json::Value &value, const std::string &name, uint64_t index, uint64_t count,
                                   SlotValues &values) {
  if (ArrayRef<VariableId> whole = findVariables(name);
      whole.size() == 1 && declaredVariables.find(whole.front()) && isReadWhole(rules.system.variables[whole.front()]))
    return readWholeVariable(value, name, whole.front(), values);
  if (const DeclaredVariable *variable = !name.empty() && count == 1 && hasObject(value) ? findDeclared(name) : nullptr;
      variable && hasObjectForArray(variable->type, value))
    return readWholeVariable(value, name, variable->columns.front(), values);
  if (const json::Object *object = value.getAsObject())
    for (const auto *member : json::sortedElements(*object))
      if (Error error = readNestedValue(member->second, (name.empty() ? "" : name + ".") + member->first.str(), index,
                                        count, values))
        return error;
  if (value.getAsObject())
    return Error::success();
  ArrayRef<ProgramVariable> variables = rules.system.variables;
  ArrayRef<VariableId> ids = findVariables(name);
  DataType named = ids.empty() ? DataType() : variables[ids.front()].elementType;
  bool isOneEnumerator = named.isEnum() && count == std::max<uint64_t>(variables[ids.front()].sort.length, 1);
  if (value.getAsNull() && (reader->nullMeaning ? reader->nullMeaning->getAsNull().has_value() : !isOneEnumerator))
    return Error::success();
  bool isSet = named.isSet();
  uint64_t size = isSet ? named.size() : 1;
  uint64_t length = ids.empty() ? 0 : std::max<uint64_t>(variables[ids.front()].sort.length, 1) / size;
  if (const json::Array *array = value.getAsArray(); array && !array->empty() && !(isSet && count == length)) {
    for (auto [position, element] : enumerate(*array))
      if (Error error = readNestedValue(element, name, index * array->size() + position, count * array->size(), values))
        return error;
    return Error::success();
  }
  if (ids.empty()) {
    std::vector<StringRef> names;
    for (const ProgramVariable &variable : variables)
      names.insert(names.end(), {variable.name, StringRef(variable.name).split('.').second});
    return problem("the model has no variable '" + name + "'" + suggestion(name, names));
  }
  if (ids.size() > 1)
    return problem("'" + name + "' could be " + nameInTraces(variables[ids[0]], rules.system) + " or " +
                   nameInTraces(variables[ids[1]], rules.system));
  if (count != length)
    return problem("'" + name + "' has " + countWithNoun(length, "value") + ", and not " + Twine(count));
  ScalarValues numbers;
  if (Error error = reader->read(itemTypeOf(variables[ids.front()]), {&value, isInNumberedField}, numbers))
    return problem("in '" + name + "', " + toString(std::move(error)));
  for (auto [offset, number] : enumerate(numbers))
    if (number != Unspecified)
      values.emplace_back(rules.slots.slotOf(ids.front()) + index * size + offset, number);
  return Error::success();
}

} // namespace tenon::logs
