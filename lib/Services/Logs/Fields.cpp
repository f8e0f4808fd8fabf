//===- Fields.cpp - Which field of a record says what ---------------------===//

#include "Fields.h"

#include "tenon/Support/Problem.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon::logs {

/// The least names stay, so that the order of a record's hash table does not matter.
void FewNames::add(StringRef name) {
  constexpr size_t Few = 16;
  if (names.contains(std::string_view(name)))
    return;
  names.insert(shortened(name));
  if (names.size() > Few) {
    names.erase(std::prev(names.end()));
    hasMore = true;
  }
}

std::string FewNames::text() const {
  return "'" + join(names, "', '") + (hasMore ? "', ..." : "'");
}

static constexpr StringRef FieldNames[] = {"who", "action", "values", "result", "state", "clock", "time"};
static constexpr StringRef VariablePrefix = "state.";

Fields::Field Fields::fieldOf(StringRef name, StringRef paths) const {
  Field field;
  for (StringRef path : split(paths, ','))
    if (path = path.trim(); !partsOf(path).empty())
      field.paths.push_back({path.str(), partsOf(path), isNumbered(name) || isNumbered(path)});
  return field;
}

Error Fields::configure(const FollowOptions &options, const std::set<std::string> &parameters) {
  numbered = options.numbered;
  for (Name name : {Who, Action, Values, Result, State, Clock})
    usual[name] = fieldOf(FieldNames[name], FieldNames[name]);
  // Many logs have a member `time` in some form, so it is read only on request. A pattern's group is one.
  if (any_of(options.patterns, [](StringRef pattern) { return pattern.contains("<time>"); }) && options.merge)
    usual[Time] = fieldOf("time", "time");
  usual[Session] = fieldOf("", options.by);
  parts = ofHistories = usual;
  ofHistories[Who] = fieldOf("who", "process");
  ofHistories[Action] = fieldOf("action", "type,f");
  ofHistories[Values] = fieldOf("values", "value");
  for (const std::vector<std::string> *list : {&options.fieldsOfModel, &options.fields})
    for (StringRef text : *list) {
      auto [name, paths] = text.split('=');
      size_t part = find(FieldNames, name) - FieldNames;
      bool isPart = part < std::size(FieldNames);
      if (!text.contains('=') || !(isPart || parameters.contains(name.str()) || name.starts_with(VariablePrefix)))
        return problem("--field takes NAME=PATH, where NAME is one of " + join(ArrayRef(FieldNames), ", ") +
                       ", a parameter, or state.VARIABLE");
      Field &field = isPart ? parts[part] : others[name.str()];
      field = fieldOf(name, paths);
      field.isGiven = true;
      field.isOfModel = list == &options.fieldsOfModel;
      if (field.paths.size() > 1 && part > Values)
        return problem("--field takes several fields only for who, action and values");
      if (!is_contained(given, &field))
        given.push_back(&field);
    }
  return Error::success();
}

void Fields::beginLog() {
  for (Field *field : given) {
    field->wasLacking = false;
    for (Path &path : field->paths)
      path.isInLog = false;
  }
}

void Fields::begin(const json::Value &next) {
  record = &next;
  slot = nullptr;
  const json::Object *object = next.getAsObject();
  hasHistoryForm = object && !isGiven(Action) && !object->get("action") && object->get("process") && object->get("f") &&
                   is_contained({"invoke", "ok", "fail", "info"}, object->getString("type").value_or(""));
  // A member that only ignored events have is no sign of a misspelt name.
  for (Field *field : given)
    for (Path &path : field->paths)
      if (!path.isInLog)
        read(path);
  taken.clear();
  entered.clear();
  if (hasHistoryForm)
    taken.insert(object->get("process"));
}

const json::Value *Fields::lookUp(const Path &path) {
  if (!slot.getAsNull() && path.text == "slot")
    return &slot;
  // Some loggers write a path as one name with dots.
  if (const json::Object *object = path.steps.size() > 1 ? record->getAsObject() : nullptr)
    if (const json::Value *flat = object->get(path.text))
      return flat;
  const json::Value *value = record;
  for (const std::string &step : path.steps) {
    if (value != record)
      entered.push_back(value);
    size_t index = 0;
    if (const json::Array *array = value->getAsArray(); array && to_integer(step, index, 10) && index < array->size())
      value = &(*array)[index];
    else
      value = value->getAsObject() ? value->getAsObject()->get(step) : nullptr;
    if (!value)
      return nullptr;
  }
  return value;
}

LoggedValue Fields::read(Path &path) {
  const json::Value *value = lookUp(path);
  if (value) {
    path.isInLog = path.isInSomeLog = true;
    taken.insert(value);
  }
  return {value, path.isNumbered};
}

SmallVector<LoggedValue, 4> Fields::all(Name name) {
  Field &field = hasHistoryForm && !isGiven(name) ? ofHistories[name] : parts[name];
  SmallVector<LoggedValue, 4> found;
  for (Path &path : field.paths)
    found.push_back(read(path));
  // A model that describes the logs of some program still takes those in the usual form.
  if (field.isOfModel && !found.empty() && none_of(found, std::mem_fn(&LoggedValue::value)))
    for (Path &path : usual[name].paths)
      if (LoggedValue instead = read(path); instead.value) {
        for (Path &replaced : field.paths)
          replaced.isInLog = true;
        return {instead};
      }
  return found;
}

LoggedValue Fields::one(Name name) {
  if (!hasHistoryForm && !parts[name].isOfModel)
    return isOff(name) ? LoggedValue() : read(parts[name].paths.front());
  SmallVector<LoggedValue, 4> found = all(name);
  return found.empty() ? LoggedValue() : found.front();
}

std::optional<std::string> Fields::text(Name name) {
  std::optional<std::string> joined;
  for (LoggedValue member : all(name))
    for (const json::Value &word : member.isKnown() ? elementsOf(*member.value) : ArrayRef<json::Value>())
      joined = joined ? *joined + "." + plainText(word) : plainText(word);
  return joined;
}

LoggedValue Fields::parameter(StringRef name) {
  if (auto field = others.find(std::string_view(name)); field != others.end()) {
    field->second.wasLacking = true;
    return field->second.paths.empty() ? LoggedValue() : read(field->second.paths.front());
  }
  const json::Value *value = record->getAsObject() ? record->getAsObject()->get(name) : nullptr;
  auto isRead = [&](Name part) { return any_of(parts[part].paths, [&](const Path &own) { return own.text == name; }); };
  if (!value || isRead(Action) || (isRead(Result) && !isGiven(Result)) || isRead(State) || isRead(Clock) ||
      (isRead(Who) && !isGiven(Who)))
    return {};
  taken.insert(value);
  return {value, isNumbered(name) || isNumbered(FieldNames[Values])};
}

std::vector<std::pair<StringRef, LoggedValue>> Fields::variables() {
  std::vector<std::pair<StringRef, LoggedValue>> found;
  for (auto &[key, field] : others)
    if (StringRef name = key; name.consume_front(VariablePrefix) && !field.paths.empty()) {
      field.wasLacking = true;
      if (LoggedValue member = read(field.paths.front()); member.value)
        found.emplace_back(name, member);
    }
  return found;
}

void Fields::visitUnreadIn(const json::Value &outer, StringRef prefix,
                           function_ref<void(StringRef, const json::Value &)> visit) const {
  const json::Object *object = outer.getAsObject();
  if (!object)
    return;
  // Going through an object takes long, since its table has at least 64 buckets.
  if (entered.empty() && taken.size() == object->size() && slot.getAsNull())
    return;
  for (const auto &[name, value] : *object) {
    if (taken.contains(&value))
      continue;
    if (is_contained(entered, &value))
      visitUnreadIn(value, prefix.str() + name.str() + ".", visit);
    else
      visit(prefix.str() + name.str(), value);
  }
}

void Fields::visitUnread(function_ref<void(StringRef, const json::Value &)> visit) const {
  visitUnreadIn(*record, "", visit);
}

bool Fields::readsArrays() const {
  return !isOff(Action) && all_of(parts[Action].paths.front().steps.front(), isDigit);
}

std::string Fields::pathsOf(Name name) const {
  return join(map_range(parts[name].paths, std::mem_fn(&Path::text)), ",");
}

std::vector<std::string> Fields::missedInLog() const {
  std::vector<std::string> missed;
  for (const Field *field : given)
    for (const Path &path : field->paths)
      if (field->wasLacking && !path.isInLog)
        missed.push_back(path.text);
  return missed;
}

std::vector<std::string> Fields::missedInAllLogs() const {
  std::vector<std::string> missed;
  for (const Field *field : given)
    for (const Path &path : field->paths)
      if (!field->isOfModel && !path.isInSomeLog)
        missed.push_back(path.text);
  return missed;
}

} // namespace tenon::logs
