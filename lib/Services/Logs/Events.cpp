//===- Events.cpp - What a line of a log asks of the model ----------------===//

#include "Events.h"

#include "tenon/Support/NameSuggestion.h"
#include "tenon/Support/Problem.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon::logs {

std::string Event::text() const {
  if (ways.empty())
    return kind->action + unmatched + (kind->who.empty() ? "" : " of " + kind->who);
  const NamedAction &action = *ways.front().reading->action;
  return describeCall(ways.size() == 1 ? action : NamedAction{partsOf(kind->action), action.type},
                      ways.front().message);
}

Error EventParser::configure(const FollowOptions &options) {
  static constexpr StringRef Names[FieldCount] = {"who", "action", "values", "result", "state", "clock"};
  transform(Names, paths.begin(), partsOf);
  for (StringRef field : options.fields) {
    const StringRef *name = find(Names, field.split('=').first);
    if (name == std::end(Names) || !field.contains('='))
      return problem("--field takes NAME=PATH, where NAME is one of " + join(ArrayRef(Names), ", "));
    paths[name - Names] = partsOf(field.split('=').second);
    isAwaited[name - Names] = !paths[name - Names].empty();
  }
  transform(options.ignored, std::back_inserter(ignored), partsOf);
  for (const std::string &name : options.unlogged)
    if (none_of(rules.actions, [&](const auto &named) { return mentions(named.second.parts, partsOf(name)); }))
      return unknownAction(name, ", which --unlogged names");
  return Error::success();
}

Error EventParser::unknownAction(StringRef name, StringRef advice) const {
  std::vector<StringRef> names;
  for (const auto &named : rules.actions)
    append_range(names, named.second.parts);
  std::string meant = suggestion(name, names);
  return problem("the model has no visible action '" + name + "'" + (meant.empty() ? advice : StringRef(meant)));
}

const json::Value *EventParser::member(const json::Value &line, Field field) {
  const json::Value *value = paths[field].empty() ? nullptr : &line;
  // Some loggers write a path as one name with dots.
  if (const json::Object *object = paths[field].size() > 1 ? line.getAsObject() : nullptr)
    if (const json::Value *flat = object->get(join(paths[field], "."))) {
      isAwaited[field] = false;
      return flat->getAsNull() ? nullptr : flat;
    }
  for (const std::string &name : paths[field]) {
    size_t index = 0;
    if (const json::Array *array = value->getAsArray(); array && to_integer(name, index, 10) && index < array->size())
      value = &(*array)[index];
    else
      value = value->getAsObject() ? value->getAsObject()->get(name) : nullptr;
    if (!value)
      return nullptr;
  }
  isAwaited[field] = false;
  return value && value->getAsNull() ? nullptr : value;
}

std::vector<std::string> EventParser::missedPaths() const {
  std::vector<std::string> missed;
  for (auto [path, isMissed] : zip(paths, isAwaited))
    if (isMissed)
      missed.push_back(join(path, "."));
  return missed;
}

/// Whether `who` is the name of a component in traces, however its indices are written.
static bool isNameInTraces(std::string who, const Program &component) {
  std::string shown = component.shownName.empty() ? component.name : component.shownName;
  std::ranges::replace(who, ':', '.');
  std::ranges::replace(shown, ':', '.');
  return partsOf(who) == partsOf(shown);
}

/// `who` is the whole prefix, or else its end, or else a component that takes part.
Error EventParser::resolve(EventKind &kind) const {
  NameParts who = partsOf(kind.who), name = partsOf(kind.action);
  std::array<std::vector<Reading>, 3> found;
  std::set<std::string> families;
  auto isWho = [&](uint32_t component) {
    NameParts own = partsOf(rules.system.components[component].name);
    return ArrayRef(own).take_back(who.size()).equals(who) || ArrayRef(own).take_front(who.size()).equals(who) ||
           isNameInTraces(kind.who, rules.system.components[component]);
  };
  std::vector<Reading> named;
  for (const auto &[key, action] : rules.actions)
    for (ArrayRef<std::string> rest = action.parts; !rest.empty() && !name.empty(); rest = rest.drop_front()) {
      if (!rest.take_front(name.size()).equals(name))
        continue;
      const Reading &reading = named.emplace_back(Reading{&action, rest.drop_front(name.size()), action.rules});
      ArrayRef<std::string> prefix = ArrayRef(action.parts).drop_back(rest.size());
      if (prefix.take_back(who.size()).equals(who)) {
        found[prefix.size() != who.size()].push_back(reading);
        families.insert(writtenName(prefix));
      }
    }
  if (named.empty())
    return unknownAction(kind.action, "; --ignore passes over such events");
  if (found[0].empty() && !who.empty() && families.size() > 1)
    return problem("'" + kind.who + "' could be " + join(families, " or ") + "; write the whole prefix");
  for (Reading &reading : families.empty() ? MutableArrayRef(named) : MutableArrayRef<Reading>()) {
    llvm::erase_if(reading.rules, [&](uint32_t rule) { return none_of(rules.all[rule].partners, isWho); });
    if (!reading.rules.empty())
      found[2].push_back(reading);
  }
  for (std::vector<Reading> &readings : found)
    if (!readings.empty()) {
      kind.readings = std::move(readings);
      complete(kind);
      return Error::success();
    }
  return problem("the model has no action '" + kind.action + "' of '" + kind.who + "', but it has " +
                 writtenName(named.back().action->parts));
}

void EventParser::complete(EventKind &kind) const {
  std::map<NameParts, const Reading *> byLabel;
  std::set<std::string> prefixes;
  size_t nameLength = partsOf(kind.action).size();
  for (const Reading &reading : kind.readings) {
    byLabel[reading.action->parts] = &reading;
    prefixes.insert(writtenName(ArrayRef(reading.action->parts).drop_back(nameLength + reading.indices.size())));
  }
  if (prefixes.size() == 1)
    kind.prefix = *prefixes.begin();
  for (Reading &reading : kind.readings) {
    for (size_t cut = reading.indices.size(); cut > 0; --cut)
      if (auto shorter = byLabel.find(ArrayRef(reading.action->parts).drop_back(cut)); shorter != byLabel.end())
        reading.fewestValues = reading.indices.size() - cut + shorter->second->action->type->argumentScalars + 1;
    for (uint32_t rule : reading.rules)
      if (!is_contained(kind.leaders, rules.all[rule].leader()))
        kind.leaders.push_back(rules.all[rule].leader());
  }
  auto named = find_if(rules.system.components, [&](const Program &one) { return isNameInTraces(kind.who, one); });
  if (named != rules.system.components.end() && !kind.who.empty() && partsOf(kind.who) != partsOf(kind.prefix))
    kind.owner = named->name;
  else
    kind.owner = kind.leaders.size() == 1 ? rules.system.components[kind.leaders.front()].name : kind.who;
  if (kind.leaders.size() != 1)
    return;
  kind.sources.resize(rules.components[kind.leaders.front()].at.size());
  for (const Reading &reading : kind.readings)
    for (uint32_t rule : reading.rules)
      kind.sources.set(rules.all[rule].transition->from);
  kind.approaches = rules.leadingTo(kind.leaders.front(), kind.sources);
}

Error EventParser::readClock(const json::Value &clock, std::vector<uint64_t> &counts) {
  bool isGood = clock.getAsObject() || clock.getAsArray();
  auto add = [&](StringRef node, const json::Value &count) {
    size_t position = nodes.try_emplace(node, nodes.size()).first->second;
    counts.resize(nodes.size());
    counts[position] = count.getAsUINT64().value_or(0);
    isGood &= count.getAsUINT64().has_value();
  };
  if (const json::Object *object = clock.getAsObject())
    for (const auto &entry : *object)
      add(entry.first, entry.second);
  if (const json::Array *array = clock.getAsArray())
    for (auto [node, count] : enumerate(*array))
      add(std::to_string(node), count);
  return isGood
             ? Error::success()
             : problem("a clock is an object or an array with a count for each node; --field clock= leaves it unread");
}

static Error findWays(ArrayRef<json::Value> values, const json::Value *result, Event &event) {
  std::string mistake;
  for (const Reading &reading : event.kind->readings) {
    size_t indices = std::min(values.size(), reading.indices.size());
    bool fits = values.size() >= reading.fewestValues && !reading.rules.empty();
    for (size_t i = 0; fits && i < indices; ++i)
      fits = values[i].getAsNull() || plainText(values[i]) == reading.indices[i];
    if (!fits)
      continue;
    Numbers message;
    if (Error error = readMessage(*reading.action->type, values.drop_front(indices), result, message))
      mistake = toString(std::move(error));
    else
      event.ways.push_back({&reading, std::move(message)});
  }
  if (!event.ways.empty())
    return Error::success();
  for (const json::Value &value : values)
    event.unmatched += "[" + plainText(value) + "]";
  return mistake.empty() ? Error::success() : problem("in '" + event.kind->action + "', " + mistake);
}

Error EventParser::parse(const json::Value &line, Event &event) {
  const json::Value *name = member(line, Name), *who = member(line, Who);
  if (!name || !name->getAsString())
    return problem("an event is an object with a string as its member '" + join(paths[Name], ".") +
                   "'; --field action=PATH names another");
  std::string whose = who ? plainText(*who) : "";
  SmallString<64> key{whose, "\n", *name->getAsString()};
  auto [known, isNew] = kinds.try_emplace(key);
  EventKind &kind = known->second;
  if (isNew) {
    kind.who = whose;
    kind.action = *name->getAsString();
    kind.isIgnored =
        any_of(ignored, [&](const NameParts &one) { return mentions(partsOf(whose + "." + kind.action), one); });
    if (Error error = kind.isIgnored ? Error::success() : resolve(kind)) {
      kinds.erase(known);
      return error;
    }
  }
  event.kind = &kind;
  if (kind.isIgnored) {
    // Looking a member up notes that some line has it.
    for (Field field : {Values, Result, State, Clock})
      member(line, field);
    return Error::success();
  }
  ArrayRef<json::Value> values;
  if (const json::Value *given = member(line, Values))
    values =
        given->getAsArray() ? ArrayRef(given->getAsArray()->data(), given->getAsArray()->size()) : ArrayRef(*given);
  if (Error error = findWays(values, member(line, Result), event))
    return error;
  if (const json::Value *state = member(line, State))
    if (Error error = states.read(*state, kind.owner, kind.prefix, event.state))
      return error;
  const json::Value *clock = member(line, Clock);
  return clock ? readClock(*clock, event.clock.emplace()) : Error::success();
}

} // namespace tenon::logs
