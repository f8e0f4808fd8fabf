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
  const NamedAction &action = *matches.front().candidate->action;
  return describeCall(matches.size() == 1 ? action : NamedAction{splitName(kind->action), action.messageType},
                      matches.front().message) +
         legend;
}

/// Parses the argument of `--null`, which is a constant of the model, a JSON value, or a plain word.
static json::Value parseNullOption(StringRef text, const Model &model) {
  if (auto constant = model.source.constants.find(text);
      constant != model.source.constants.end() && constant->second.isNumber())
    return constant->second.number();
  size_t column = 0;
  return expectedToOptional(parseJsonValue(text, column)).value_or(text.str());
}

Error EventParser::configure(const FollowOptions &options) {
  if (Error error = fields.configure(options, kinds.allParameterNames()))
    return error;
  for (const std::string &list : options.ignoredActions) {
    rawIgnoreOptions.push_back("," + list + ",");
    for (StringRef name : split(list, ','))
      ignoredNames.push_back(splitName(name));
  }
  for (const std::string &name : options.unloggedActions)
    if (!kinds.isAction(name))
      return kinds.unknownActionError(name, ", which --unlogged names");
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
  formats.csvColumns = fields.csvColumnOptions();
  formats.csvColumns.columnsToRead.merge(kinds.allParameterNames());
  for (const ProgramVariable &variable : rules.system.variables)
    for (StringRef name = variable.name; !name.empty(); name = name.split('.').second)
      formats.csvColumns.variablesByLowerName[name.lower()].insert(name.str());
  formats.csvColumns.isAction = [this](StringRef cell) {
    return !cell.empty() && !integerIn(cell) && kinds.modelSpellingOf(cell);
  };
  formats.mayBeCsv = options.patterns.empty() || (options.arePatternsFromModel && !options.ignoresUnknownLines);
  formats.skipsNonRecords = options.ignoresUnknownLines;
  formats.recordsAreArrays = fields.recordsAreArrays();
  formats.needPositions = !fields.pathToElements().empty();
  if (!options.clockSkew.empty()) {
    std::optional<ParsedTime> duration = readDuration(options.clockSkew);
    if (!duration)
      return problem("--skew takes a number that is not negative, such as 0.5, or for dates also 20ms");
    if (fields.isDisabled(Fields::Time))
      return problem("--skew is for logs with --merge and --field time=PATH");
    clockSkew = *duration;
  }
  if (!options.nullMeaning.empty())
    valueReader.nullMeaning = parseNullOption(toValidUtf8(options.nullMeaning), model);
  numbersNames = !options.numberedFields.empty();
  if (numbersNames)
    specialValues = specialValuesOf(rules.system);
  return Error::success();
}

void EventParser::beginLog(bool isAgain) {
  statistics = {};
  fields.beginLog();
  clockIndexByNode.clear();
  formOfTimes.reset();
  if (isAgain && fields.isDisabled(Fields::Session))
    sessionDataOf("").processOfJepsenSlot.clear();
  else
    sessions.clear();
}

EventParser::SessionData &EventParser::sessionDataOf(StringRef session) {
  return sessions.try_emplace(session, SessionData{Numbering(specialValues)}).first->second;
}

bool EventParser::forgetSession(StringRef session) {
  auto sessionData = sessions.find(session);
  if (sessionData == sessions.end())
    return true;
  if (any_of(sessionData->second.processOfJepsenSlot,
             [](std::optional<int64_t> process) { return process && process != Unspecified; }))
    return false;
  sessions.erase(sessionData);
  return true;
}

//===----------------------------------------------------------------------===//
// Names
//===----------------------------------------------------------------------===//

bool EventParser::isIgnored(StringRef who, StringRef action) const {
  if (ignoredNames.empty())
    return false;
  NameParts label = splitName((who + "." + action).str());
  auto isListed = [&](StringRef name) {
    return name.contains(',') &&
           any_of(rawIgnoreOptions, [&](StringRef list) { return list.contains(("," + name + ",").str()); });
  };
  return any_of(ignoredNames, [&](const NameParts &one) { return labelContainsName(label, one); }) || isListed(who) ||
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
  std::optional<std::string> name = fields.readAsText(Fields::Action);
  if (!name && fields.readFirst(Fields::Action).value) {
    Expected<StringRef> word = modelNameForNull([&](StringRef one) { return kinds.isAction(one); });
    if (!word)
      return word.takeError();
    if (!word->empty())
      name = word->str();
  }
  for (const json::Value *other : fields.skippedActions())
    if (isEventName(plainText(*other)))
      statistics.reportPossibleMisreading("another element of this record holds an event, and was not read");
  if (!name || integerIn(StringRef(*name))) {
    if (formats.skipsNonRecords && !statistics.possibleMisreading && hasActionAfterKey(jsonText(record)))
      statistics.reportPossibleMisreading("this record holds an event outside of the field '" +
                                          fields.pathListText(Fields::Action) + "', and was skipped");
    if (formats.skipsNonRecords)
      return "";
    NameSample members;
    fields.visitUnread(nullptr, [&](const UnreadField &field) { members.add(field.path); });
    return problem("an event needs a string in its field '" + fields.pathListText(Fields::Action) + "'" +
                   (members.names.empty() ? "" : ", but this one has " + members.text()) +
                   "; --field action=PATH names another, and --ignore-others skips such lines");
  }
  std::optional<StringRef> spelling = kinds.modelSpellingOf(*name);
  if (StringRef type = StringRef(*name).split('.').first; !spelling && fields.isJepsenRecord() && type != "invoke" &&
                                                          kinds.modelSpellingOf("invoke" + name->substr(type.size())))
    if (any_of(rules.actionsByName, [&](const auto &named) { return named.second.parts.back() == type; }))
      spelling = type;
  if (std::string who = ignoredNames.empty() ? "" : fields.readAsText(Fields::Who).value_or("");
      isIgnored(who, *name) || (spelling && spelling != *name && isIgnored(who, *spelling)))
    return "";
  // In a Jepsen history, only clients have numeric processes. Others, such as the nemesis, report injected faults.
  if (fields.isJepsenRecord() && !integerIn(*record.getAsObject()->get("process"))) {
    if (spelling)
      statistics.reportPossibleMisreading("this event was skipped, because its process is no number");
    return "";
  }
  if (spelling)
    return spelling->str();
  if (!formats.skipsNonRecords)
    return kinds.unknownActionError(*name, "; --ignore skips such events, and --ignore-others all unknown ones");
  if (name->contains('\x1b') && isEventName(withoutColors(*name)))
    statistics.reportPossibleMisreading(
        "this event was skipped, because its action has the control characters of a color");
  statistics.unknownActions.add(*name);
  return "";
}

bool EventParser::isEventName(StringRef name) {
  return formats.csvColumns.isAction(name) && !isIgnored("", name) && !isIgnored("", *kinds.modelSpellingOf(name));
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
bool EventParser::hasActionAfterKey(StringRef text) {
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

bool EventParser::seemsToContainEvent(StringRef text) {
  std::string plain = withoutColors(text.rtrim());
  return hasActionAfterKey(plain) || beginsLikeEvent(plain);
}

Error EventParser::readSession(Event &event) {
  if (fields.isDisabled(Fields::Session))
    return Error::success();
  std::vector<std::string> keys;
  for (LoggedValue key : fields.readAll(Fields::Session)) {
    if (!key.isNonNull())
      return problem("this event has no field '" + fields.pathOf(Fields::Session, keys.size()) +
                     "', which --by names; --ignore skips all events with its action");
    if (Error error = checkNoDigitsLost(*key.value))
      return error;
    keys.push_back(plainText(*key.value));
  }
  event.session = keys.size() == 1 ? keys.front() : jsonText(keys);
  return Error::success();
}

Error EventParser::assignJepsenSlot(const json::Object &operation, SessionData &sessionData) {
  std::optional<int64_t> process = integerIn(*operation.get("process"));
  std::optional<StringRef> type = operation.getString("type");
  auto slot = find(sessionData.processOfJepsenSlot, process);
  if (type == "invoke") {
    if (slot != sessionData.processOfJepsenSlot.end())
      return problem("process " + Twine(*process) + " begins a call before its last one has ended");
    slot = find(sessionData.processOfJepsenSlot, std::nullopt);
    if (slot == sessionData.processOfJepsenSlot.end())
      slot = sessionData.processOfJepsenSlot.emplace(slot);
    *slot = process;
  } else if (slot == sessionData.processOfJepsenSlot.end()) {
    return problem("process " + Twine(*process) + " ends a call that it has not begun");
  } else {
    *slot = type == "info" ? std::optional(Unspecified) : std::nullopt;
  }
  fields.setJepsenSlot(slot - sessionData.processOfJepsenSlot.begin());
  return Error::success();
}

Error EventParser::readKind(StringRef action, Event &event) {
  std::string who = fields.readAsText(Fields::Who).value_or("");
  if (who.empty())
    fields.markMissing(Fields::Who);
  else if (numbersNames && fields.readFirst(Fields::Who).isInNumberedField)
    if (const std::optional<NumberRange> &family = kinds.familyIndexRangeOf(action)) {
      if (LoggedValue first = fields.readFirst(Fields::Who); first.value)
        if (Error error = checkNoDigitsLost(*first.value))
          return error;
      NameParts parts = splitName(who);
      bool isWrittenOut = parts.size() > 1 && formatLabel(ArrayRef(parts).drop_back()) == family->familyName;
      Expected<std::optional<int64_t>> index =
          valueReader.numbering->numberOf(isWrittenOut ? parts.back() : who, *family, true);
      if (!index)
        return index.takeError();
      who = (isWrittenOut ? family->familyName + "." : "") + std::to_string(**index);
    }
  Error error = kinds.find(who, action).moveInto(event.kind);
  if (!error || who.empty() || !kinds.familyIndexRangeOf(action))
    return error;
  if (fields.isJepsenRecord() && fields.pathListText(Fields::Who) == "slot")
    return problem(toString(std::move(error)) + "; it needs a client for each call that is open or has no outcome");
  if (std::optional<int64_t> index = integerIn(StringRef(who));
      index && kinds.familyIndexRangeOf(action)->contains(*index))
    return error;
  return problem(toString(std::move(error)) + "; --number who gives each name a free index");
}

//===----------------------------------------------------------------------===//
// Values
//===----------------------------------------------------------------------===//

/// Looks up the arguments by parameter name, in `object` if it is given and otherwise in the record. The action's
/// indices are left unspecified.
EventParser::LoggedValues EventParser::readArgumentsByName(const EventKind &kind, LoggedValue object) {
  LoggedValues values(kind.candidates.front().labelIndices.size());
  for (const std::string &name : kind.parameterNames)
    values.push_back(object.value ? LoggedValue{object.value->getAsObject()->get(name), object.isInNumberedField}
                                  : fields.readParameter(name));
  return any_of(values, std::mem_fn(&LoggedValue::value)) ? values : LoggedValues();
}

/// Returns true if the value is an object that maps parameter names to arguments, rather than a record value of the
/// model.
static bool hasNamedArguments(const json::Value &value, const EventKind &kind) {
  const MessageType &type = *kind.candidates.front().messageType;
  return value.getAsObject() && type.isOperation && all_of(*value.getAsObject(), [&](const auto &member) {
           return is_contained(kind.parameterNames, member.first.str()) &&
                  !(type.parameters.front().hasFields() && type.parameters.front().findMember(member.first));
         });
}

EventParser::LoggedValues EventParser::readArguments(const EventKind &kind, LoggedValue &result) {
  LoggedValues values = fields.readAll(Fields::Values);
  if (values.empty())
    return values;
  // The same field may hold an argument for some actions and the result for others.
  if (!kind.hasResult && fields.hasFieldOption(Fields::Result) &&
      is_contained(kind.parameterNames, fields.pathListText(Fields::Result)))
    if (const json::Value *unused = std::exchange(result.value, nullptr);
        !is_contained(map_range(values, std::mem_fn(&LoggedValue::value)), unused))
      fields.markUnread(unused);
  for (LoggedValue &value : values)
    if (value.value == result.value)
      (kind.hasResult ? value : result).value = nullptr;
  if (none_of(values, std::mem_fn(&LoggedValue::value)))
    return readArgumentsByName(kind, {});
  const ActionCandidate &first = kind.candidates.front();
  size_t places = first.labelIndices.size() + first.messageType->parameters.size();
  if (values.size() > 1) {
    if (values.size() != places)
      llvm::erase_if(values, [](LoggedValue value) { return !value.value; });
    while (values.size() > places && (!kind.hasValues || !values.back().isNonNull()))
      if (LoggedValue surplus = values.pop_back_val(); surplus.isNonNull())
        fields.markUnread(surplus.value);
    return values;
  }
  LoggedValue all = values.pop_back_val();
  if (places == 0 && (fields.isJepsenRecord() || !all.isNonNull())) // Jepsen repeats the arguments with the outcome.
    return values;
  if (hasNamedArguments(*all.value, kind))
    return readArgumentsByName(kind, all);
  if (fields.isJepsenRecord() && places == 1)
    return {all};
  bool isOneCompound = places == 1 && first.labelIndices.empty() && !first.messageType->parameters.front().isScalar();
  if (auto elements = isOneCompound ? std::nullopt : elementsByKey(*all.value); elements && !elements->empty()) {
    for (const json::Value *element : *elements)
      values.push_back({element, all.isInNumberedField});
    return values;
  }
  for (const json::Value &value : elementsOf(*all.value))
    values.push_back({&value, all.isInNumberedField});
  return values;
}

Error EventParser::findActionMatches(ArrayRef<LoggedValue> values, LoggedValue result, Event &event) {
  SmallVector<std::optional<std::string>, 4> labels;
  for (size_t i = 0; i < std::min(values.size(), event.kind->indexRanges.size()); ++i) {
    auto isIndex = [&](StringRef text) {
      return any_of(event.kind->candidates, [&](const ActionCandidate &one) {
        return i < one.labelIndices.size() && one.labelIndices[i] == text;
      });
    };
    if (Error error = valueReader.readIndex(values[i], event.kind->indexRanges[i], isIndex, labels.emplace_back()))
      return error;
  }
  std::string mistake;
  for (const ActionCandidate &candidate : event.kind->candidates) {
    size_t indices = std::min(values.size(), candidate.labelIndices.size());
    bool fits = values.size() >= candidate.minValueCount && !candidate.ruleIndices.empty();
    for (size_t i = 0; fits && i < indices; ++i)
      fits = !labels[i] || labels[i] == candidate.labelIndices[i];
    if (!fits)
      continue;
    ScalarValues message;
    if (Error error = valueReader.readMessage(*candidate.messageType, values.drop_front(indices), result, message))
      mistake = toString(std::move(error));
    else
      event.matches.push_back({&candidate, std::move(message)});
  }
  if (!event.matches.empty())
    return Error::success();
  for (LoggedValue value : values)
    event.unmatchedValues += "[" + (value.value ? truncatedForMessage(plainText(*value.value)) : "_") + "]";
  return mistake.empty() ? Error::success() : problem("in '" + event.kind->action + "', " + mistake);
}

void EventParser::countComparedValues(const json::Value *value) {
  if (!value)
    return;
  if (const json::Object *object = value->getAsObject())
    for (const auto &member : *object)
      countComparedValues(&member.second);
  else if (const json::Array *array = value->getAsArray(); array && !array->empty())
    for (const json::Value &element : *array)
      countComparedValues(&element);
  else
    ++(value->getAsNull() && !valueReader.nonWildcardNulls.contains(value) ? statistics.wildcardNullCount
                                                                           : statistics.comparedValueCount);
}

Error EventParser::readValues(Event &event) {
  const EventKind &kind = *event.kind;
  LoggedValue result = fields.readFirst(Fields::Result);
  LoggedValues values = readArguments(kind, result);
  if (size_t indices = kind.candidates.front().labelIndices.size(); numbersNames && values.size() > indices)
    for (auto [value, name] : zip(drop_begin(values, indices), kind.parameterNames))
      value.isInNumberedField |= fields.isNumbered(name);
  valueReader.nonWildcardNulls.clear();
  valueReader.sawMissingOptional = lacksValues = lacksResult = false;
  if (Error error = findActionMatches(values, result, event))
    return error;
  uint64_t nulls = statistics.wildcardNullCount;
  for (LoggedValue value : values)
    countComparedValues(value.value);
  bool hasNullValue = statistics.wildcardNullCount != nulls;
  // A null argument is a placeholder for an unknown value. But a null result may be what the program really returned,
  // so it is reported as a possible misreading.
  if (!fields.isJepsenRecord() || StringRef(kind.action).split('.').first != "ok")
    nulls = statistics.wildcardNullCount;
  if (kind.hasResult)
    countComparedValues(result.value);
  if (statistics.wildcardNullCount != nulls && !valueReader.nullMeaning)
    statistics.reportPossibleMisreading(
        "this reply is null, which the model cannot give; --null=VALUE says what null means, and "
        "--null=null lets it match any value");
  if (event.matches.empty())
    return Error::success();
  const Event::ActionMatch &match = event.matches.front();
  lacksValues = values.size() < match.candidate->labelIndices.size() ||
                !all_of(values, std::mem_fn(&LoggedValue::value)) ||
                (!hasNullValue &&
                 is_contained(ArrayRef(match.message).take_front(match.candidate->messageType->argumentScalarCount),
                              Unspecified));
  lacksResult = match.candidate->messageType->result && !result.value;
  if (lacksValues)
    fields.markMissing(Fields::Values);
  if (lacksResult)
    fields.markMissing(Fields::Result);
  statistics.incompleteEventCount += lacksValues || lacksResult;
  statistics.missingOptionalCount +=
      !(valueReader.nullMeaning && valueReader.nullMeaning->getAsNull()) &&
      ((valueReader.sawMissingOptional && !fields.isDisabled(Fields::Values)) ||
       (lacksResult && match.candidate->messageType->result->isOption() && !fields.isDisabled(Fields::Result)));
  return Error::success();
}

Error EventParser::readState(Event &event) {
  std::vector<std::pair<StringRef, LoggedValue>> members = fields.readStateVariables();
  if (LoggedValue all = fields.readFirst(Fields::State); all.isNonNull())
    members.emplace_back("", all);
  for (auto [name, member] : members) {
    if (Error error = stateReader.read(member, name, event.kind->stateLookupComponent, event.kind->labelPrefix,
                                       valueReader, event.loggedState))
      return error;
    countComparedValues(member.value);
  }
  return Error::success();
}

bool EventParser::fitsAsValues(const json::Value &value, const EventKind &kind) {
  LoggedValues values;
  if (hasNamedArguments(value, kind))
    values = readArgumentsByName(kind, {&value});
  else if (value.getAsArray())
    for (const json::Value &element : elementsOf(value))
      values.push_back({&element});
  Event trial;
  trial.kind = &kind;
  if (!values.empty() && !errorToBool(findActionMatches(values, {}, trial)) && !trial.matches.empty())
    return true;
  std::string text = plainText(value);
  return any_of(kind.candidates, [&](const ActionCandidate &candidate) {
    return is_contained(candidate.labelIndices, text) ||
           any_of(candidate.messageType->parameters,
                  [&](const DataType &type) { return fitsTypeOrMemberType(type, value); });
  });
}

StrayFields::Fit EventParser::fitOfUnreadField(const UnreadField &field, StrayFields::Part part,
                                               const EventKind &kind) {
  using enum StrayFields::Fit;
  StringRef name = StringRef(field.path).substr(field.path.rfind('.') + 1);
  auto isNamed = [&](StringRef wanted) { return normalizedName(name) == normalizedName(wanted); };
  if (part == StrayFields::Who) {
    const std::optional<NumberRange> &family = kinds.familyIndexRangeOf(kind.action);
    if (isNamed("who") || isNamed("thread") || (family && isNamed(family->familyName)))
      return ByName;
    std::string who = plainText(field.value);
    return !splitName(who).empty() && !errorToBool(kinds.find(who, kind.action).takeError()) ? ByValue : No;
  }
  if (part == StrayFields::Values)
    return isNamed("values") || any_of(kind.parameterNames, isNamed) ? ByName
           : fitsAsValues(field.value, kind)                         ? ByValue
                                                                     : No;
  if (part == StrayFields::Result) {
    auto returnsIt = [&](const ActionCandidate &one) {
      return one.messageType->result && fitsTypeOrMemberType(*one.messageType->result, field.value);
    };
    return isNamed("result") ? ByName : any_of(kind.candidates, returnsIt) ? ByValue : No;
  }
  auto isState = [&](StringRef variable) {
    ValueReader plain;
    SlotValues values;
    return !errorToBool(stateReader.read({&field.value}, variable, kind.stateLookupComponent, kind.labelPrefix, plain,
                                         values)) &&
           !values.empty();
  };
  return !fields.hasFieldOption(("state." + name).str()) && (isState(name) || isState("")) ? ByValue : No;
}

/// Checks whether the nested fields of an unread object could hold the `who`, values or result that the event lacks.
void EventParser::recordNestedUnreadFields(const UnreadField &outer, StrayFields::MissingParts lacks,
                                           const EventKind &kind) {
  lacks[StrayFields::State] = false;
  if (const json::Object *object = outer.value.getAsObject())
    for (const auto &[name, value] : *object) {
      UnreadField field{outer.path + "." + name.str(), value, outer.isInIndexedElement};
      statistics.strayFields.recordUnreadField(
          field, lacks, [&](StrayFields::Part part) { return fitOfUnreadField(field, part, kind); });
      recordNestedUnreadFields(field, lacks, kind);
    }
}

/// Records the event's unread fields, and whether each could hold a missing part of the event (`who`, values, result or
/// state). A part does not count as missing if `--field` gives its path or says that the log has none.
void EventParser::recordUnreadFields(const EventKind &kind) {
  bool isParameterGiven =
      lacksValues && any_of(kind.parameterNames, [&](StringRef name) { return fields.hasFieldOption(name); });
  StrayFields::MissingParts lacks{kind.who.empty() && kind.isWhoAmbiguous && !fields.hasFieldOption(Fields::Who),
                                  lacksValues && !fields.hasFieldOption(Fields::Values) && !isParameterGiven,
                                  lacksResult && !fields.hasFieldOption(Fields::Result) &&
                                      !fields.isDisabled(Fields::Values),
                                  !fields.hasFieldOption(Fields::State) && !fields.isDisabled(Fields::Values)};
  fields.visitUnread(&kind, [&](const UnreadField &field) {
    if (statistics.strayFields.recordUnreadField(
            field, lacks, [&](StrayFields::Part part) { return fitOfUnreadField(field, part, kind); }))
      statistics.unreadFields.add(field.path);
    if (lacks[StrayFields::Who] || lacks[StrayFields::Values] || lacks[StrayFields::Result])
      recordNestedUnreadFields(field, lacks, kind);
  });
}

//===----------------------------------------------------------------------===//
// Timestamps and clocks
//===----------------------------------------------------------------------===//

Error EventParser::readTimestamp(Event &event) {
  if (fields.isDisabled(Fields::Time))
    return Error::success();
  LoggedValue member = fields.readFirst(Fields::Time);
  if (!member.isNonNull())
    return problem("this event has no time in its field '" + fields.pathListText(Fields::Time) + "'");
  std::optional<ParsedTime> written = readTime(*member.value);
  if (!written)
    return problem(truncatedForMessage(jsonText(*member.value)) +
                   " is no time; write a number, 14:37:20.5, or a date such as 2024-10-13T14:37:20.5Z");
  if (std::exchange(formOfTimes, written->form).value_or(written->form) != written->form)
    return problem("this time has another form than those before it, so they cannot be compared");
  if (written->form == ParsedTime::Form::Number && clockSkew.form != ParsedTime::Form::Number)
    return problem("this time has no unit, so give --skew as a plain number on the same scale");
  event.time = written;
  return Error::success();
}

Error EventParser::readClock(Event &event) {
  LoggedValue clock = fields.readFirst(Fields::Clock);
  if (!clock.isNonNull()) {
    fields.markMissing(Fields::Clock);
    return Error::success();
  }
  std::vector<uint64_t> &counts = event.vectorClock.emplace();
  bool isGood = clock.value->getAsObject() || clock.value->getAsArray();
  auto add = [&](StringRef node, const json::Value &ticks) {
    size_t position = clockIndexByNode.try_emplace(node, clockIndexByNode.size()).first->second;
    counts.resize(clockIndexByNode.size());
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
  fields.selectElement(record, element);
  if (fields.isActionInEmptyArray()) {
    fields.markContextFieldsRead();
    fields.visitUnread(&ignoredKind, [&](const UnreadField &field) { statistics.unreadFields.add(field.path); });
    return Error::success();
  }
  event.kind = &ignoredKind;
  Expected<std::string> action = readAction(record);
  if (!action || action->empty())
    return action.takeError();
  if (Error error = readSession(event))
    return error;
  if (fields.isJepsenRecord() && fields.pathListText(Fields::Who) == "slot")
    if (Error error = assignJepsenSlot(*record.getAsObject(), sessionDataOf(event.session)))
      return error;
  valueReader.numbering = numbersNames ? &numberingOf(event.session) : nullptr;
  if (Error error = readKind(*action, event))
    return error;
  for (auto part :
       {&EventParser::readValues, &EventParser::readState, &EventParser::readTimestamp, &EventParser::readClock})
    if (Error error = (this->*part)(event))
      return error;
  if (numbersNames)
    event.numberLegend = std::exchange(valueReader.numbering, nullptr)->takeLegend();
  recordUnreadFields(*event.kind);
  return Error::success();
}

} // namespace tenon::logs
