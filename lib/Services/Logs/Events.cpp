//===- Events.cpp - Parsing log records into events of the model ----------===//

#include "Events.h"

#include "tenon/Support/FileEncoding.h"
#include "tenon/Support/Problem.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon::logs {

std::string Event::text() const {
  std::string legend = numberLegend.empty() ? "" : ", where " + numberLegend;
  if (matches.empty())
    return kind->action + unmatchedValues + (kind->who.empty() ? "" : " of " + kind->who) + legend;
  const NamedAction &action = *matches.front().reading->action;
  return describeCall(matches.size() == 1 ? action : NamedAction{partsOf(kind->action), action.type},
                      matches.front().message) +
         legend;
}

/// Parses the argument of `--null`, which is a constant of the model, a JSON value, or a plain word.
static json::Value valueNamed(StringRef text, const Model &model) {
  if (auto constant = model.source.constants.find(text);
      constant != model.source.constants.end() && constant->second.isNumber())
    return constant->second.number();
  size_t column = 0;
  return expectedToOptional(parseLine(text, column)).value_or(text.str());
}

Error EventParser::configure(const FollowOptions &options) {
  if (Error error = fields.configure(options, kinds.allParameters()))
    return error;
  for (const std::string &list : options.ignored) {
    ignoredLists.push_back("," + list + ",");
    for (StringRef name : split(list, ','))
      ignored.push_back(partsOf(name));
  }
  for (const std::string &name : options.unlogged)
    if (!kinds.isAction(name))
      return kinds.unknownAction(name, ", which --unlogged names");
  for (const std::string &text : options.patterns)
    if (Error error = LinePattern::create(text).moveInto(formats.patterns.emplace_back()))
      return error;
  actionKeys = fields.actionKeys();
  for (const LinePattern &pattern : formats.patterns)
    for (const auto &[name, text] : pattern.prefixPatterns)
      if (Error error = is_contained(actionKeys, name)
                            ? LinePattern::create(text).moveInto(prefixPatterns.emplace_back())
                            : Error::success())
        return error;
  formats.columns = fields.columns();
  formats.columns.read.merge(kinds.allParameters());
  for (const ProgramVariable &variable : rules.system.variables)
    for (StringRef name = variable.name; !name.empty(); name = name.split('.').second)
      formats.columns.variables[name.lower()].insert(name.str());
  formats.columns.isAction = [this](StringRef cell) {
    return !cell.empty() && !integerIn(cell) && kinds.spellingOf(cell);
  };
  formats.mayBeCsv = options.patterns.empty() || (options.arePatternsOfModel && !options.ignoresOthers);
  formats.skipsNonRecords = options.ignoresOthers;
  formats.recordsAreArrays = fields.readsArrays();
  formats.needPositions = !fields.pathToElements().empty();
  if (!options.skew.empty()) {
    std::optional<WrittenTime> duration = readDuration(options.skew);
    if (!duration)
      return problem("--skew takes a number that is not negative, such as 0.5, or for dates also 20ms");
    if (fields.isDisabled(Fields::Time))
      return problem("--skew is for logs with --merge and --field time=PATH");
    skew = *duration;
  }
  if (!options.null.empty())
    reader.null = valueNamed(toValidUtf8(options.null), model);
  isNumbering = !options.numberedFields.empty();
  if (isNumbering)
    specialValues = specialValuesOf(rules.system);
  return Error::success();
}

void EventParser::beginLog(bool isAgain) {
  tally = {};
  fields.beginLog();
  clockIndices.clear();
  formOfTimes.reset();
  if (isAgain && fields.isDisabled(Fields::Session))
    memoryOf("").slots.clear();
  else
    sessions.clear();
}

EventParser::SessionData &EventParser::memoryOf(StringRef session) {
  return sessions.try_emplace(session, SessionData{Numbering(specialValues)}).first->second;
}

bool EventParser::forgetSession(StringRef session) {
  auto memory = sessions.find(session);
  if (memory == sessions.end())
    return true;
  if (any_of(memory->second.slots, [](std::optional<int64_t> process) { return process && process != Unspecified; }))
    return false;
  sessions.erase(memory);
  return true;
}

//===----------------------------------------------------------------------===//
// Names
//===----------------------------------------------------------------------===//

bool EventParser::isIgnored(StringRef who, StringRef action) const {
  if (ignored.empty())
    return false;
  NameParts label = partsOf((who + "." + action).str());
  auto isListed = [&](StringRef name) {
    return name.contains(',') &&
           any_of(ignoredLists, [&](StringRef list) { return list.contains(("," + name + ",").str()); });
  };
  return any_of(ignored, [&](const NameParts &one) { return mentions(label, one); }) || isListed(who) ||
         isListed(action);
}

/// Removes terminal escape sequences, such as `ESC[31m`.
static std::string withoutColors(StringRef text) {
  std::string plain;
  while (!text.empty()) {
    auto [before, sequence] = text.split("\x1b[");
    plain += before;
    text = sequence.drop_until(isAlpha).substr(1);
  }
  return plain;
}

/// Returns the model's name for the record's action, or an empty string if the record is to be ignored.
Expected<std::string> EventParser::readAction(const json::Value &record) {
  std::optional<std::string> name = fields.text(Fields::Action);
  if (!name && fields.one(Fields::Action).value) {
    Expected<StringRef> word = nameForNull([&](StringRef one) { return kinds.isAction(one); });
    if (!word)
      return word.takeError();
    if (!word->empty())
      name = word->str();
  }
  for (const json::Value *other : fields.skippedActions())
    if (isEventName(plainText(*other)))
      tally.addDoubt("another element of this record holds an event, and was not read");
  if (!name || integerIn(StringRef(*name))) {
    if (formats.skipsNonRecords && !tally.doubt && hasKeyedAction(jsonText(record)))
      tally.addDoubt("this record holds an event outside of the field '" + fields.pathsOf(Fields::Action) +
                     "', and was skipped");
    if (formats.skipsNonRecords)
      return "";
    NameSample members;
    fields.visitUnread(nullptr, [&](const UnreadField &field) { members.add(field.path); });
    return problem("an event needs a string in its field '" + fields.pathsOf(Fields::Action) + "'" +
                   (members.names.empty() ? "" : ", but this one has " + members.text()) +
                   "; --field action=PATH names another, and --ignore-others skips such lines");
  }
  std::optional<StringRef> spelling = kinds.spellingOf(*name);
  if (StringRef type = StringRef(*name).split('.').first;
      !spelling && fields.isHistory() && type != "invoke" && kinds.spellingOf("invoke" + name->substr(type.size())))
    if (any_of(rules.actions, [&](const auto &named) { return named.second.parts.back() == type; }))
      spelling = type;
  if (std::string who = ignored.empty() ? "" : fields.text(Fields::Who).value_or("");
      isIgnored(who, *name) || (spelling && spelling != *name && isIgnored(who, *spelling)))
    return "";
  // In a Jepsen history, only clients have numeric processes. Others, such as the nemesis, report injected faults.
  if (fields.isHistory() && !integerIn(*record.getAsObject()->get("process"))) {
    if (spelling)
      tally.addDoubt("this event was skipped, because its process is no number");
    return "";
  }
  if (spelling)
    return spelling->str();
  if (!formats.skipsNonRecords)
    return kinds.unknownAction(*name, "; --ignore skips such events, and --ignore-others all unknown ones");
  if (name->contains('\x1b') && isEventName(withoutColors(*name)))
    tally.addDoubt("this event was skipped, because its action has the control characters of a color");
  tally.unknownActions.add(*name);
  return "";
}

bool EventParser::isEventName(StringRef name) {
  return formats.columns.isAction(name) && !isIgnored("", name) && !isIgnored("", *kinds.spellingOf(name));
}

bool EventParser::beginsLikeEvent(StringRef text) {
  return any_of(prefixPatterns, [&](const LinePattern &pattern) {
    std::optional<LinePattern::Match> match = pattern.match(text);
    return match && any_of(actionKeys, [&](StringRef key) {
             const json::Value *action = match->record.getAsObject()->get(key);
             return action && isEventName(join(map_range(elementsOf(*action), plainText), "."));
           });
  });
}

/// Returns true if the text has an action after its key, as in `"action": "open"`, `:action :open` or `action=open`,
/// even inside a string.
bool EventParser::hasKeyedAction(StringRef text) {
  for (StringRef key : actionKeys)
    for (size_t at = text.find_insensitive(key); at != StringRef::npos; at = text.find_insensitive(key, at + 1)) {
      StringRef behind = text.substr(at + key.size()), value = behind.ltrim(" \t\\\"':=[");
      bool isKey = (at == 0 || !isAlnum(text[at - 1])) &&
                   behind.drop_back(value.size()).find_first_of(":=\"") != StringRef::npos;
      value = value.substr(0, value.find_first_of("\\\"',}]\r\n"));
      if (isKey && (isEventName(value) || isEventName(value.split(' ').first)))
        return true;
    }
  return false;
}

bool EventParser::holdsEvent(StringRef text) {
  std::string plain = withoutColors(text.rtrim());
  return hasKeyedAction(plain) || beginsLikeEvent(plain);
}

Error EventParser::readSession(Event &event) {
  if (fields.isDisabled(Fields::Session))
    return Error::success();
  std::vector<std::string> keys;
  for (LoggedValue key : fields.all(Fields::Session)) {
    if (!key.isKnown())
      return problem("this event has no field '" + fields.pathOf(Fields::Session, keys.size()) +
                     "', which --by names; --ignore skips all events with its action");
    if (Error error = checkDigits(*key.value))
      return error;
    keys.push_back(plainText(*key.value));
  }
  event.session = keys.size() == 1 ? keys.front() : jsonText(keys);
  return Error::success();
}

Error EventParser::assignSlot(const json::Object &operation, SessionData &memory) {
  std::optional<int64_t> process = integerIn(*operation.get("process"));
  std::optional<StringRef> type = operation.getString("type");
  auto slot = find(memory.slots, process);
  if (type == "invoke") {
    if (slot != memory.slots.end())
      return problem("process " + Twine(*process) + " begins a call before its last one has ended");
    slot = find(memory.slots, std::nullopt);
    if (slot == memory.slots.end())
      slot = memory.slots.emplace(slot);
    *slot = process;
  } else if (slot == memory.slots.end()) {
    return problem("process " + Twine(*process) + " ends a call that it has not begun");
  } else {
    *slot = type == "info" ? std::optional(Unspecified) : std::nullopt;
  }
  fields.setSlot(slot - memory.slots.begin());
  return Error::success();
}

Error EventParser::readKind(StringRef action, Event &event) {
  std::string who = fields.text(Fields::Who).value_or("");
  if (who.empty())
    fields.noteMissing(Fields::Who);
  else if (isNumbering && fields.one(Fields::Who).isNumbered)
    if (const std::optional<NumberRange> &family = kinds.familyOf(action)) {
      if (LoggedValue first = fields.one(Fields::Who); first.value)
        if (Error error = checkDigits(*first.value))
          return error;
      NameParts parts = partsOf(who);
      bool isWrittenOut = parts.size() > 1 && writtenName(ArrayRef(parts).drop_back()) == family->family;
      Expected<std::optional<int64_t>> index =
          reader.numbering->numberOf(isWrittenOut ? parts.back() : who, *family, true);
      if (!index)
        return index.takeError();
      who = (isWrittenOut ? family->family + "." : "") + std::to_string(**index);
    }
  Error error = kinds.find(who, action).moveInto(event.kind);
  if (!error || who.empty() || !kinds.familyOf(action))
    return error;
  if (fields.isHistory() && fields.pathsOf(Fields::Who) == "slot")
    return problem(toString(std::move(error)) + "; it needs a client for each call that is open or has no outcome");
  if (std::optional<int64_t> index = integerIn(StringRef(who)); index && kinds.familyOf(action)->contains(*index))
    return error;
  return problem(toString(std::move(error)) + "; --number who gives each name a free index");
}

//===----------------------------------------------------------------------===//
// Values
//===----------------------------------------------------------------------===//

/// Looks up the arguments by parameter name, in `object` if it is given and otherwise in the record. The action's
/// indices are left unspecified.
EventParser::LoggedValues EventParser::valuesByName(const EventKind &kind, LoggedValue object) {
  LoggedValues values(kind.candidates.front().indices.size());
  for (const std::string &name : kind.parameters)
    values.push_back(object.value ? LoggedValue{object.value->getAsObject()->get(name), object.isNumbered}
                                  : fields.parameter(name));
  return any_of(values, std::mem_fn(&LoggedValue::value)) ? values : LoggedValues();
}

/// Returns true if the value is an object that maps parameter names to arguments, rather than a record value of the
/// model.
static bool hasNamedArguments(const json::Value &value, const EventKind &kind) {
  const MessageType &type = *kind.candidates.front().type;
  return value.getAsObject() && type.isOperation && all_of(*value.getAsObject(), [&](const auto &member) {
           return is_contained(kind.parameters, member.first.str()) &&
                  !(type.parameters.front().hasFields() && type.parameters.front().find(member.first));
         });
}

EventParser::LoggedValues EventParser::valuesOf(const EventKind &kind, LoggedValue &result) {
  LoggedValues values = fields.all(Fields::Values);
  if (values.empty())
    return values;
  // The same field may hold an argument for some actions and the result for others.
  if (!kind.hasResult && fields.isGiven(Fields::Result) &&
      is_contained(kind.parameters, fields.pathsOf(Fields::Result)))
    if (const json::Value *unused = std::exchange(result.value, nullptr);
        !is_contained(map_range(values, std::mem_fn(&LoggedValue::value)), unused))
      fields.leaveUnread(unused);
  for (LoggedValue &value : values)
    if (value.value == result.value)
      (kind.hasResult ? value : result).value = nullptr;
  if (none_of(values, std::mem_fn(&LoggedValue::value)))
    return valuesByName(kind, {});
  const ActionCandidate &first = kind.candidates.front();
  size_t places = first.indices.size() + first.type->parameters.size();
  if (values.size() > 1) {
    if (values.size() != places)
      llvm::erase_if(values, [](LoggedValue value) { return !value.value; });
    while (values.size() > places && (!kind.hasValues || !values.back().isKnown()))
      if (LoggedValue surplus = values.pop_back_val(); surplus.isKnown())
        fields.leaveUnread(surplus.value);
    return values;
  }
  LoggedValue all = values.pop_back_val();
  if (places == 0 && (fields.isHistory() || !all.isKnown())) // Jepsen repeats the arguments with the outcome.
    return values;
  if (hasNamedArguments(*all.value, kind))
    return valuesByName(kind, all);
  if (fields.isHistory() && places == 1)
    return {all};
  bool isOneCompound = places == 1 && first.indices.empty() && !first.type->parameters.front().isScalar();
  if (auto elements = isOneCompound ? std::nullopt : elementsByKey(*all.value); elements && !elements->empty()) {
    for (const json::Value *element : *elements)
      values.push_back({element, all.isNumbered});
    return values;
  }
  for (const json::Value &value : elementsOf(*all.value))
    values.push_back({&value, all.isNumbered});
  return values;
}

Error EventParser::findMatches(ArrayRef<LoggedValue> values, LoggedValue result, Event &event) {
  SmallVector<std::optional<std::string>, 4> labels;
  for (size_t i = 0; i < std::min(values.size(), event.kind->indexRanges.size()); ++i) {
    auto isIndex = [&](StringRef text) {
      return any_of(event.kind->candidates,
                    [&](const ActionCandidate &one) { return i < one.indices.size() && one.indices[i] == text; });
    };
    if (Error error = reader.readIndex(values[i], event.kind->indexRanges[i], isIndex, labels.emplace_back()))
      return error;
  }
  std::string mistake;
  for (const ActionCandidate &reading : event.kind->candidates) {
    size_t indices = std::min(values.size(), reading.indices.size());
    bool fits = values.size() >= reading.minValueCount && !reading.rules.empty();
    for (size_t i = 0; fits && i < indices; ++i)
      fits = !labels[i] || labels[i] == reading.indices[i];
    if (!fits)
      continue;
    Numbers message;
    if (Error error = reader.readMessage(*reading.type, values.drop_front(indices), result, message))
      mistake = toString(std::move(error));
    else
      event.matches.push_back({&reading, std::move(message)});
  }
  if (!event.matches.empty())
    return Error::success();
  for (LoggedValue value : values)
    event.unmatchedValues += "[" + (value.value ? truncated(plainText(*value.value)) : "_") + "]";
  return mistake.empty() ? Error::success() : problem("in '" + event.kind->action + "', " + mistake);
}

void EventParser::count(const json::Value *value) {
  if (!value)
    return;
  if (const json::Object *object = value->getAsObject())
    for (const auto &member : *object)
      count(&member.second);
  else if (const json::Array *array = value->getAsArray(); array && !array->empty())
    for (const json::Value &element : *array)
      count(&element);
  else
    ++(value->getAsNull() && !reader.definiteNulls.contains(value) ? tally.nulls : tally.compared);
}

Error EventParser::readValues(Event &event) {
  const EventKind &kind = *event.kind;
  LoggedValue result = fields.one(Fields::Result);
  LoggedValues values = valuesOf(kind, result);
  if (size_t indices = kind.candidates.front().indices.size(); isNumbering && values.size() > indices)
    for (auto [value, name] : zip(drop_begin(values, indices), kind.parameters))
      value.isNumbered |= fields.isNumbered(name);
  reader.definiteNulls.clear();
  reader.lacksOption = lacksValues = lacksResult = false;
  if (Error error = findMatches(values, result, event))
    return error;
  uint64_t nulls = tally.nulls;
  for (LoggedValue value : values)
    count(value.value);
  bool hasNullValue = tally.nulls != nulls;
  // A null argument is a placeholder for an unknown value. But a null result may be what the program really returned,
  // so it is reported as a possible misreading.
  if (!fields.isHistory() || StringRef(kind.action).split('.').first != "ok")
    nulls = tally.nulls;
  if (kind.hasResult)
    count(result.value);
  if (tally.nulls != nulls && !reader.null)
    tally.addDoubt("this reply is null, which the model cannot give; --null=VALUE says what null means, and "
                   "--null=null lets it match any value");
  if (event.matches.empty())
    return Error::success();
  const Event::ActionMatch &way = event.matches.front();
  lacksValues = values.size() < way.reading->indices.size() || !all_of(values, std::mem_fn(&LoggedValue::value)) ||
                (!hasNullValue &&
                 is_contained(ArrayRef(way.message).take_front(way.reading->type->argumentScalars), Unspecified));
  lacksResult = way.reading->type->result && !result.value;
  if (lacksValues)
    fields.noteMissing(Fields::Values);
  if (lacksResult)
    fields.noteMissing(Fields::Result);
  tally.incompleteEvents += lacksValues || lacksResult;
  tally.missingOptionals +=
      !(reader.null && reader.null->getAsNull()) &&
      ((reader.lacksOption && !fields.isDisabled(Fields::Values)) ||
       (lacksResult && way.reading->type->result->isOption() && !fields.isDisabled(Fields::Result)));
  return Error::success();
}

Error EventParser::readState(Event &event) {
  std::vector<std::pair<StringRef, LoggedValue>> members = fields.variables();
  if (LoggedValue all = fields.one(Fields::State); all.isKnown())
    members.emplace_back("", all);
  for (auto [name, member] : members) {
    if (Error error = states.read(member, name, event.kind->owner, event.kind->prefix, reader, event.state))
      return error;
    count(member.value);
  }
  return Error::success();
}

bool EventParser::fitsAsValues(const json::Value &value, const EventKind &kind) {
  LoggedValues values;
  if (hasNamedArguments(value, kind))
    values = valuesByName(kind, {&value});
  else if (value.getAsArray())
    for (const json::Value &element : elementsOf(value))
      values.push_back({&element});
  Event trial;
  trial.kind = &kind;
  if (!values.empty() && !errorToBool(findMatches(values, {}, trial)) && !trial.matches.empty())
    return true;
  std::string text = plainText(value);
  return any_of(kind.candidates, [&](const ActionCandidate &reading) {
    return is_contained(reading.indices, text) ||
           any_of(reading.type->parameters, [&](const DataType &type) { return isValueOrMemberOf(type, value); });
  });
}

StrayFields::Fit EventParser::fitOf(const UnreadField &field, StrayFields::Part part, const EventKind &kind) {
  using enum StrayFields::Fit;
  StringRef name = StringRef(field.path).substr(field.path.rfind('.') + 1);
  auto isNamed = [&](StringRef wanted) { return normalizedName(name) == normalizedName(wanted); };
  if (part == StrayFields::Who) {
    const std::optional<NumberRange> &family = kinds.familyOf(kind.action);
    if (isNamed("who") || isNamed("thread") || (family && isNamed(family->family)))
      return ByName;
    std::string who = plainText(field.value);
    return !partsOf(who).empty() && !errorToBool(kinds.find(who, kind.action).takeError()) ? ByValue : No;
  }
  if (part == StrayFields::Values)
    return isNamed("values") || any_of(kind.parameters, isNamed) ? ByName
           : fitsAsValues(field.value, kind)                     ? ByValue
                                                                 : No;
  if (part == StrayFields::Result) {
    auto returnsIt = [&](const ActionCandidate &one) {
      return one.type->result && isValueOrMemberOf(*one.type->result, field.value);
    };
    return isNamed("result") ? ByName : any_of(kind.candidates, returnsIt) ? ByValue : No;
  }
  auto isState = [&](StringRef variable) {
    ValueReader plain;
    SlotValues values;
    return !errorToBool(states.read({&field.value}, variable, kind.owner, kind.prefix, plain, values)) &&
           !values.empty();
  };
  return !fields.isGiven(("state." + name).str()) && (isState(name) || isState("")) ? ByValue : No;
}

/// Checks whether the nested fields of an unread object could hold the `who`, values or result that the event lacks.
void EventParser::noteNestedFields(const UnreadField &outer, StrayFields::MissingParts lacks, const EventKind &kind) {
  lacks[StrayFields::State] = false;
  if (const json::Object *object = outer.value.getAsObject())
    for (const auto &[name, value] : *object) {
      UnreadField field{outer.path + "." + name.str(), value, outer.isInIndexedElement};
      tally.strayFields.note(field, lacks, [&](StrayFields::Part part) { return fitOf(field, part, kind); });
      noteNestedFields(field, lacks, kind);
    }
}

/// Records the event's unread fields, and whether each could hold a missing part of the event (`who`, values, result or
/// state). A part does not count as missing if `--field` gives its path or says that the log has none.
void EventParser::noteUnread(const EventKind &kind) {
  bool isParameterGiven = lacksValues && any_of(kind.parameters, [&](StringRef name) { return fields.isGiven(name); });
  StrayFields::MissingParts lacks{kind.who.empty() && kind.hasSeveralOwners && !fields.isGiven(Fields::Who),
                                  lacksValues && !fields.isGiven(Fields::Values) && !isParameterGiven,
                                  lacksResult && !fields.isGiven(Fields::Result) && !fields.isDisabled(Fields::Values),
                                  !fields.isGiven(Fields::State) && !fields.isDisabled(Fields::Values)};
  fields.visitUnread(&kind, [&](const UnreadField &field) {
    if (tally.strayFields.note(field, lacks, [&](StrayFields::Part part) { return fitOf(field, part, kind); }))
      tally.unread.add(field.path);
    if (lacks[StrayFields::Who] || lacks[StrayFields::Values] || lacks[StrayFields::Result])
      noteNestedFields(field, lacks, kind);
  });
}

//===----------------------------------------------------------------------===//
// Timestamps and clocks
//===----------------------------------------------------------------------===//

Error EventParser::readTimeOf(Event &event) {
  if (fields.isDisabled(Fields::Time))
    return Error::success();
  LoggedValue member = fields.one(Fields::Time);
  if (!member.isKnown())
    return problem("this event has no time in its field '" + fields.pathsOf(Fields::Time) + "'");
  std::optional<WrittenTime> written = readTime(*member.value);
  if (!written)
    return problem(truncated(jsonText(*member.value)) +
                   " is no time; write a number, 14:37:20.5, or a date such as 2024-10-13T14:37:20.5Z");
  if (std::exchange(formOfTimes, written->form).value_or(written->form) != written->form)
    return problem("this time has another form than those before it, so they cannot be compared");
  if (written->form == WrittenTime::Form::Number && skew.form != WrittenTime::Form::Number)
    return problem("this time has no unit, so give --skew as a plain number on the same scale");
  event.time = written;
  return Error::success();
}

Error EventParser::readClock(Event &event) {
  LoggedValue clock = fields.one(Fields::Clock);
  if (!clock.isKnown()) {
    fields.noteMissing(Fields::Clock);
    return Error::success();
  }
  std::vector<uint64_t> &counts = event.clock.emplace();
  bool isGood = clock.value->getAsObject() || clock.value->getAsArray();
  auto add = [&](StringRef node, const json::Value &ticks) {
    size_t position = clockIndices.try_emplace(node, clockIndices.size()).first->second;
    counts.resize(clockIndices.size());
    counts[position] = ticks.getAsUINT64().value_or(0);
    isGood &= ticks.getAsUINT64() || to_integer(plainText(ticks), counts[position], 10);
  };
  if (const json::Object *object = clock.value->getAsObject())
    for (const auto &entry : *object)
      add(entry.first, entry.second);
  if (const json::Array *array = clock.value->getAsArray())
    for (auto [node, ticks] : enumerate(*array))
      add(std::to_string(node), ticks);
  return isGood
             ? Error::success()
             : problem("a clock is an object or an array with a count for each node; --field clock= leaves it unread");
}

Error EventParser::parse(const json::Value &record, const Element &element, Event &event) {
  fields.begin(record, element);
  if (fields.lacksEvent()) {
    fields.markContextFieldsRead();
    fields.visitUnread(&ignoredKind, [&](const UnreadField &field) { tally.unread.add(field.path); });
    return Error::success();
  }
  event.kind = &ignoredKind;
  Expected<std::string> action = readAction(record);
  if (!action || action->empty())
    return action.takeError();
  if (Error error = readSession(event))
    return error;
  if (fields.isHistory() && fields.pathsOf(Fields::Who) == "slot")
    if (Error error = assignSlot(*record.getAsObject(), memoryOf(event.session)))
      return error;
  reader.numbering = isNumbering ? &numberingOf(event.session) : nullptr;
  if (Error error = readKind(*action, event))
    return error;
  for (auto part :
       {&EventParser::readValues, &EventParser::readState, &EventParser::readTimeOf, &EventParser::readClock})
    if (Error error = (this->*part)(event))
      return error;
  if (isNumbering)
    event.numberLegend = std::exchange(reader.numbering, nullptr)->takeLegend();
  noteUnread(*event.kind);
  return Error::success();
}

} // namespace tenon::logs
