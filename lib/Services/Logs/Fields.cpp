//===- Fields.cpp - Maps a record's fields to the parts of an event -------===//

#include "Fields.h"

#include "tenon/Support/Problem.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon::logs {

/// Keeps the alphabetically first names, so that the sample does not depend on hash order.
void NameSample::add(StringRef name) {
  constexpr size_t MaxSampledNames = 16;
  if (names.contains(std::string_view(name)))
    return;
  names.insert(truncatedForMessage(name));
  if (names.size() > MaxSampledNames) {
    names.erase(std::prev(names.end()));
    hasMore = true;
  }
}

std::string NameSample::text() const {
  return "'" + join(names, "', '") + (hasMore ? "', ..." : "'");
}

static constexpr StringRef FieldNames[] = {"who", "action", "values", "result", "state", "clock", "time"};
static constexpr StringRef VariablePrefix = "state.";

Fields::Path Fields::makePath(StringRef text, NameParts steps) {
  Path path{text.str(), std::move(steps)};
  path.wildcardCount = count(path.steps, WildcardStep);
  path.stepAfterWildcards = path.steps.rend() - find(reverse(path.steps), WildcardStep);
  path.firstUnnamedIndex.assign(path.steps.size(), SIZE_MAX);
  return path;
}

Fields::Field Fields::makeField(StringRef name, StringRef paths) const {
  Field field;
  for (StringRef path : split(paths, ','))
    if (path = path.trim(); !splitName(path).empty())
      field.paths.emplace_back(makePath(path, splitName(path))).isNumbered = isNumbered(name) || isNumbered(path);
  return field;
}

std::vector<Fields::Path *> Fields::allPaths() {
  std::vector<Path *> paths;
  for (Field &field : concat<Field>(fieldOfPart, make_second_range(namedFields)))
    append_range(paths, make_pointer_range(field.paths));
  return paths;
}

Error Fields::computeElementPath() {
  const Path *deepest = nullptr;
  for (const Path *path : allPaths()) {
    ArrayRef<std::string> own = ArrayRef(path->steps).take_front(path->stepAfterWildcards);
    if (own.take_front(elementPath.size()) != ArrayRef(elementPath).take_front(own.size()))
      return problem("'" + deepest->text + "' and '" + path->text +
                     "' have * in different arrays, but an event is an element of only one");
    if (own.size() > elementPath.size()) {
      elementPath = own;
      deepest = path;
    }
  }
  for (size_t step = 0; step < elementPath.size(); ++step)
    if (ArrayRef<std::string> steps = ArrayRef(elementPath).take_front(step); elementPath[step] == WildcardStep)
      arrayPaths.push_back(makePath(join(steps, "."), steps));
  return Error::success();
}

void Fields::findUnnamedIndices() {
  std::vector<Path *> paths = allPaths();
  // An element is read if a path leads into it, or ends at a value that contains it.
  auto isRead = [&](ArrayRef<std::string> element) {
    return any_of(paths, [&](const Path *other) {
      return element.take_front(other->steps.size()) == ArrayRef(other->steps).take_front(element.size());
    });
  };
  append_range(paths, make_pointer_range(arrayPaths));
  for (Path *path : paths)
    for (size_t step = 0; step < path->steps.size(); ++step) {
      NameParts element = ArrayRef(path->steps).take_front(step + 1);
      for (size_t index = 0; index <= paths.size() && path->firstUnnamedIndex[step] == SIZE_MAX; ++index) {
        element.back() = std::to_string(index);
        if (!isRead(element))
          path->firstUnnamedIndex[step] = index;
      }
    }
}

Error Fields::configure(const FollowOptions &options, const std::set<std::string> &parameters) {
  numberedFields = options.numberedFields;
  for (EventPart name : {Who, Action, Values, Result, State, Clock}) {
    defaultFields[name] = makeField(FieldNames[name], FieldNames[name]);
    defaultFields[name].paths.front().isDefault = true;
  }
  // Many logs have a field `time` in an arbitrary format, so it is read only on request. A group `<time>` in a pattern
  // counts as a request.
  if (any_of(options.patterns, [](StringRef pattern) { return pattern.contains("<time>"); }) && options.mergesLogs)
    defaultFields[Time] = makeField("time", "time");
  defaultFields[Session] = makeField("", options.sessionFields);
  fieldOfPart = jepsenFields = defaultFields;
  jepsenFields[Who] = makeField("who", "process");
  jepsenFields[Action] = makeField("action", "type,f");
  jepsenFields[Values] = makeField("values", "value");
  for (const std::vector<std::string> *list : {&options.fieldMappingsFromModel, &options.fieldMappings})
    for (StringRef text : *list) {
      auto [name, paths] = text.split('=');
      size_t part = find(FieldNames, name) - FieldNames;
      bool isPart = part < std::size(FieldNames);
      if (!text.contains('=') || !(isPart || parameters.contains(name.str()) || name.starts_with(VariablePrefix)))
        return problem("--field takes NAME=PATH, where NAME is one of " + join(ArrayRef(FieldNames), ", ") +
                       ", a parameter, or state.VARIABLE");
      Field &field = isPart ? fieldOfPart[part] : namedFields[name.str()];
      field = makeField(name, paths);
      field.isSetByOption = true;
      field.isFromModelComment = list == &options.fieldMappingsFromModel;
      if (field.paths.size() > 1 && part > Values)
        return problem("--field takes several fields only for who, action and values");
      if (!is_contained(fieldsFromOptions, &field))
        fieldsFromOptions.push_back(&field);
    }
  if (Error error = computeElementPath())
    return error;
  findUnnamedIndices();
  return Error::success();
}

void Fields::beginLog() {
  partlyReadArrayList.clear();
  for (Field *field : fieldsFromOptions) {
    field->wasMissing = false;
    for (Path &path : field->paths)
      path.occursInCurrentLog = false;
  }
}

void Fields::selectElement(const json::Value &next, const Element &element) {
  record = &next;
  wildcardValues = element.wildcardValues;
  isEmptyArray = element.isEmptyArray;
  jepsenSlot = nullptr;
  const json::Object *object = next.getAsObject();
  hasJepsenForm = object && !hasFieldOption(Action) && !object->get("action") && object->get("process") &&
                  object->get("f") &&
                  is_contained({"invoke", "ok", "fail", "info"}, object->getString("type").value_or(""));
  // Look up the `--field` paths in every record, even an ignored one. Otherwise a field that occurs only in ignored
  // events would be reported as misspelled.
  for (Field *field : fieldsFromOptions)
    for (Path &path : field->paths)
      if (!path.occursInCurrentLog)
        read(path);
  consumedValues.clear();
  traversedValues.clear();
  enclosingArrays.clear();
  actionsSkipped.clear();
  if (hasJepsenForm)
    consumedValues.insert(object->get("process"));
  for (const Path &array : ArrayRef(arrayPaths).take_front(wildcardValues.size() + isEmptyArray))
    enclosingArrays.push_back(lookUpFrom(array.wildcardCount == 0 ? next : *wildcardValues[array.wildcardCount - 1],
                                         array, array.stepAfterWildcards));
}

bool Fields::isActionInEmptyArray() {
  const Field &action = fieldOfPart[Action];
  return isEmptyArray && !action.paths.empty() &&
         all_of(action.paths, [&](const Path &path) { return path.wildcardCount > wildcardValues.size(); }) &&
         !(action.isFromModelComment && lookUp(defaultFields[Action].paths.front()));
}

void Fields::markContextFieldsRead() {
  for (EventPart name : {Who, Clock, Time, Session})
    readAll(name);
}

void Fields::markUnread(const json::Value *value) {
  consumedValues.erase(value);
  markContextFieldsRead();
}

void Fields::recordPartlyReadArray(const Path &path, size_t step, const json::Value &whole) {
  bool hasAction = !isDisabled(Action) && &path == &fieldOfPart[Action].paths.front() && step != 0;
  for (const json::Value &element : hasAction ? elementsOf(whole) : ArrayRef<json::Value>()) {
    const json::Value *action = &element == childAt(whole, path.steps[step]) ? nullptr : &element;
    for (StringRef name : drop_begin(path.steps, step + 1))
      action = action ? childAt(*action, name) : nullptr;
    if (action)
      actionsSkipped.push_back(action);
  }
  std::string array = join(ArrayRef(path.steps).take_front(step), ".");
  if (any_of(partlyReadArrayList, [&](const PartlyReadArray &known) { return known.path == array; }))
    return;
  NameParts starred = path.steps;
  starred[step] = WildcardStep;
  partlyReadArrayList.push_back({array, array + (step == 0 ? "" : ".") + std::to_string(path.firstUnnamedIndex[step]),
                                 hasAction ? join(starred, ".") : ""});
}

const json::Value *Fields::lookUpFrom(const json::Value &start, const Path &path, size_t firstStep) {
  const json::Value *value = &start;
  for (size_t step = firstStep; value && step < path.steps.size(); ++step) {
    if (value != &start)
      traversedValues.push_back(value);
    const json::Array *array = value->getAsArray();
    if (array && array->size() > path.firstUnnamedIndex[step] && isDigit(path.steps[step].front()))
      recordPartlyReadArray(path, step, *value);
    value = childAt(*value, path.steps[step]);
  }
  return value;
}

const json::Value *Fields::lookUp(const Path &path) {
  if (!jepsenSlot.getAsNull() && path.text == "slot")
    return &jepsenSlot;
  // Some loggers flatten a nested path into one key with dots, such as `"event.name"`.
  if (const json::Object *object = path.text != path.steps.front() ? record->getAsObject() : nullptr)
    if (const json::Value *flat = object->get(path.text))
      return flat;
  if (path.wildcardCount != 0)
    return path.wildcardCount <= wildcardValues.size()
               ? lookUpFrom(*wildcardValues[path.wildcardCount - 1], path, path.stepAfterWildcards)
               : nullptr;
  const json::Value *inRecord = lookUpFrom(*record, path, 0);
  if (inRecord && !path.isDefault)
    return inRecord;
  for (const json::Value *element : reverse(wildcardValues))
    if (const json::Value *inElement = lookUpFrom(*element, path, 0))
      return inElement;
  return inRecord;
}

LoggedValue Fields::read(Path &path) {
  const json::Value *value = lookUp(path);
  if (value) {
    path.occursInCurrentLog = path.occursInAnyLog = true;
    consumedValues.insert(value);
  }
  return {value, path.isNumbered};
}

SmallVector<LoggedValue, 4> Fields::readAll(EventPart name) {
  Field &field = hasJepsenForm && !hasFieldOption(name) ? jepsenFields[name] : fieldOfPart[name];
  SmallVector<LoggedValue, 4> found;
  for (Path &path : field.paths)
    found.push_back(read(path));
  // If the record has none of the fields that the model's comments name, fall back to the default field.
  if (field.isFromModelComment && !found.empty() && none_of(found, std::mem_fn(&LoggedValue::value)))
    for (Path &path : defaultFields[name].paths)
      if (LoggedValue instead = read(path); instead.value) {
        for (Path &replaced : field.paths)
          replaced.occursInCurrentLog = true;
        return {instead};
      }
  return found;
}

LoggedValue Fields::readFirst(EventPart name) {
  if (!hasJepsenForm && !fieldOfPart[name].isFromModelComment)
    return isDisabled(name) ? LoggedValue() : read(fieldOfPart[name].paths.front());
  SmallVector<LoggedValue, 4> found = readAll(name);
  return found.empty() ? LoggedValue() : found.front();
}

std::optional<std::string> Fields::readAsText(EventPart name) {
  std::optional<std::string> joined;
  for (LoggedValue member : readAll(name))
    for (const json::Value &word : member.isNonNull() ? elementsOf(*member.value) : ArrayRef<json::Value>())
      joined = joined ? *joined + "." + plainText(word) : plainText(word);
  return joined;
}

LoggedValue Fields::readParameter(StringRef name) {
  if (auto field = namedFields.find(std::string_view(name)); field != namedFields.end()) {
    field->second.wasMissing = true;
    return field->second.paths.empty() ? LoggedValue() : read(field->second.paths.front());
  }
  const json::Value *value = childAt(*record, name);
  for (const json::Value *element : wildcardValues)
    if (const json::Value *nearer = childAt(*element, name))
      value = nearer;
  auto isRead = [&](EventPart part) {
    return any_of(fieldOfPart[part].paths, [&](const Path &own) {
      return own.text == name || (own.wildcardCount != 0 && lookUp(own) == value);
    });
  };
  if (!value || isRead(Action) || (isRead(Result) && !hasFieldOption(Result)) || isRead(State) || isRead(Clock) ||
      (isRead(Who) && !hasFieldOption(Who)))
    return {};
  consumedValues.insert(value);
  return {value, isNumbered(name) || isNumbered(FieldNames[Values])};
}

std::vector<std::pair<StringRef, LoggedValue>> Fields::readStateVariables() {
  std::vector<std::pair<StringRef, LoggedValue>> found;
  for (auto &[key, field] : namedFields)
    if (StringRef name = key; name.consume_front(VariablePrefix) && !field.paths.empty()) {
      field.wasMissing = true;
      if (LoggedValue member = read(field.paths.front()); member.value)
        found.emplace_back(name, member);
    }
  return found;
}

void Fields::visitUnreadIn(const json::Value &outer, const std::string &prefix, bool isInIndexedElement,
                           function_ref<void(const UnreadField &)> visit) const {
  const json::Object *object = outer.getAsObject();
  if (!object) {
    bool isUsed =
        &outer == record || outer.getAsNull() || is_contained(enclosingArrays, &outer) || elementsOf(outer).empty();
    for (auto [index, element] : enumerate(outer.getAsArray() ? elementsOf(outer) : ArrayRef<json::Value>())) {
      bool isEntered = is_contained(traversedValues, &element);
      isUsed |= isEntered || consumedValues.contains(&element);
      if (isEntered && !consumedValues.contains(&element))
        visitUnreadIn(element, prefix + std::to_string(index) + ".", /*isInIndexedElement=*/true, visit);
    }
    if (!isUsed) // A path descended into this value, but the requested field or element was not there.
      visit({StringRef(prefix).drop_back().str(), outer, isInIndexedElement});
    return;
  }
  // Skip the loop if all fields were read. Iterating is slow, since an object's hash table has at least 64 buckets.
  if (traversedValues.empty() && wildcardValues.empty() && consumedValues.size() == object->size() &&
      jepsenSlot.getAsNull())
    return;
  for (const auto &[name, value] : *object) {
    if (consumedValues.contains(&value) || is_contained(enclosingArrays, &value))
      continue;
    if (is_contained(traversedValues, &value))
      visitUnreadIn(value, prefix + name.str() + ".", isInIndexedElement, visit);
    else
      visit({prefix + name.str(), value, isInIndexedElement});
  }
}

void Fields::visitUnread(const EventKind *kind, function_ref<void(const UnreadField &)> visit) {
  auto isDue = [&](const json::Value *outer) {
    return !kind || wildcardValues.empty() || outer == wildcardValues.back() ||
           visitedValueKindPairs.insert({outer, kind}).second;
  };
  if (isDue(record))
    visitUnreadIn(*record, "", /*isInIndexedElement=*/false, visit);
  for (auto [array, element] : zip(arrayPaths, wildcardValues))
    if (element != record && !consumedValues.contains(element) && isDue(element))
      visitUnreadIn(*element, array.text + (array.text.empty() ? "*." : ".*."), /*isInIndexedElement=*/false, visit);
}

static bool hasKey(const json::Value &value, StringRef key) {
  if (const json::Object *object = value.getAsObject())
    return any_of(*object,
                  [&](const auto &field) { return StringRef(field.first) == key || hasKey(field.second, key); });
  return value.getAsArray() && any_of(*value.getAsArray(), [&](const json::Value &one) { return hasKey(one, key); });
}

bool Fields::mayHaveRead(StringRef key) {
  auto isTakenField = [&](const json::Value *outer) { return consumedValues.contains(childAt(*outer, key)); };
  return isTakenField(record) || any_of(wildcardValues, isTakenField) ||
         any_of(allPaths(), [&](const Path *path) { return is_contained(path->steps, key); }) ||
         any_of(consumedValues, [&](const json::Value *value) { return hasKey(*value, key); });
}

std::vector<std::string> Fields::actionKeys() const {
  std::vector<std::string> keys;
  for (const Path &path : fieldOfPart[Action].paths) {
    auto name = find_if(reverse(path.steps), [](StringRef step) { return step != WildcardStep && !isDigit(step[0]); });
    keys.push_back(name == path.steps.rend() ? "[" : *name);
  }
  if (!hasFieldOption(Action))
    keys.emplace_back("f");
  return keys;
}

CsvColumnOptions Fields::csvColumnOptions() {
  CsvColumnOptions wanted;
  for (const Path *path : allPaths())
    wanted.columnsToRead.insert({path->text, path->steps.front()});
  // A cell may hold JSON, so the column may be named after the whole path or after its first step.
  for (const Path &path : fieldOfPart[Action].paths)
    wanted.actionColumnSets.insert(wanted.actionColumnSets.end(), {{path.text}, {path.steps.front()}});
  if (fieldOfPart[Action].isFromModelComment)
    wanted.actionColumnSets.push_back({"action"});
  if (!hasFieldOption(Action)) {
    wanted.actionColumnSets.push_back({"process", "type", "f"});
    wanted.jepsenColumns = {"process", "type", "f", "value"};
  }
  for (const Path &path : fieldOfPart[Session].paths)
    wanted.sessionKeyColumns.insert(path.text);
  if (ArrayRef<Path> paths = fieldOfPart[Values].paths; paths.size() == 1 && !paths.front().isNumbered)
    wanted.listColumns.insert(paths.front().text);
  return wanted;
}

bool Fields::recordsAreArrays() const {
  return !isDisabled(Action) && all_of(fieldOfPart[Action].paths.front().steps.front(), isDigit);
}

std::string Fields::pathListText(EventPart name) const {
  return join(map_range(fieldOfPart[name].paths, std::mem_fn(&Path::text)), ",");
}

std::vector<std::string> Fields::pathsMissingInLog() const {
  std::vector<std::string> missed;
  for (const Field *field : fieldsFromOptions)
    for (const Path &path : field->paths)
      if (field->wasMissing && !path.occursInCurrentLog)
        missed.push_back(path.text);
  return missed;
}

std::vector<std::string> Fields::pathsMissingInAllLogs() const {
  std::vector<std::string> missed;
  for (const Field *field : fieldsFromOptions)
    for (const Path &path : field->paths)
      if (!field->isFromModelComment && !path.occursInAnyLog)
        missed.push_back(path.text);
  return missed;
}

} // namespace tenon::logs
