//===- EventKinds.cpp - Resolves the names in a log to model actions ------===//

#include "EventKinds.h"

#include "JsonValues.h"

#include "tenon/Front/Sema/Effects.h"
#include "tenon/Support/NameSuggestion.h"
#include "tenon/Support/Problem.h"

#include "llvm/ADT/SmallString.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon::logs {

static bool isNumericPart(StringRef part) {
  int64_t number = 0;
  return to_integer(part, number, 10);
}

static void widen(std::optional<NumberRange> &range, StringRef part) {
  if (int64_t number = 0; to_integer(part, number, 10))
    range = {range ? std::min(range->low, number) : number, range ? std::max(range->high, number) : number};
}

EventKinds::EventKinds(const Rules &table, const Model &source) : rules(table), model(source) {
  for (const auto &named : rules.actions)
    for (ArrayRef<std::string> rest = named.second.parts; !rest.empty(); rest = rest.drop_front()) {
      labelParts.insert(rest.front());
      for (ArrayRef<std::string> run = rest.take_until(isNumericPart); !run.empty(); run = run.drop_back())
        byNormalizedName[normalizedName(join(run, ""))].insert(join(run, "."));
    }
  for (const ast::Definition *definition : model.source.definitions)
    if (const auto *provider = dyn_cast<ast::ComponentDefinition>(definition))
      for (const ast::FunctionStatement *operation : operationsOf(*provider))
        if (auto [entry, isNew] = formals.try_emplace(operation->name.name); isNew)
          for (const ast::Formal &formal : operation->formals)
            entry->second.push_back(formal.name.name.str());
}

bool EventKinds::isAction(StringRef name) const {
  NameParts parts = partsOf(name);
  return all_of(parts, [&](StringRef part) { return labelParts.contains(part); }) &&
         any_of(rules.actions, [&](const auto &named) { return mentions(named.second.parts, parts); });
}

std::optional<StringRef> EventKinds::spellingOf(StringRef action) {
  constexpr size_t ManySpellings = 1 << 16;
  if (auto known = spellings.find(action); known != spellings.end())
    return known->second;
  std::string spelling = isAction(action) ? action.str() : action.take_front().lower() + action.substr(1).str();
  if (!isAction(spelling)) {
    auto alike = byNormalizedName.find(normalizedName(action));
    if (alike == byNormalizedName.end() || alike->second.size() > 1)
      return std::nullopt;
    spelling = *alike->second.begin();
  }
  if (spellings.size() == ManySpellings)
    spellings.clear();
  return spellings[action] = spelling;
}

Error EventKinds::unknownAction(StringRef name, StringRef advice) const {
  std::vector<StringRef> names;
  for (const auto &named : rules.actions)
    append_range(names, named.second.parts);
  std::string meant = suggestion(name, names);
  return problem("the model has no visible action '" + truncated(name) + "'" +
                 (meant.empty() ? advice : StringRef(meant)));
}

/// Returns true if `who` is the name that traces show for the component, in any notation of its indices.
static bool isNameInTraces(std::string who, const Program &component) {
  std::string shown = component.shownName.empty() ? component.name : component.shownName;
  std::ranges::replace(who, ':', '.');
  std::ranges::replace(shown, ':', '.');
  return partsOf(who) == partsOf(shown);
}

/// Finds the actions that an event's names can mean. `who` is tried as the whole label prefix, then as a suffix of that
/// prefix, and then as the name of a participating component.
Error EventKinds::resolveActions(EventKind &kind) const {
  NameParts who = partsOf(kind.who), name = partsOf(kind.action);
  std::array<std::vector<ActionCandidate>, 3> found;
  std::set<std::string> families;
  auto isWho = [&](uint32_t component) {
    NameParts own = partsOf(rules.system.components[component].name);
    return ArrayRef(own).take_back(who.size()).equals(who) || ArrayRef(own).take_front(who.size()).equals(who) ||
           isNameInTraces(kind.who, rules.system.components[component]);
  };
  std::vector<ActionCandidate> named;
  for (const auto &[key, action] : rules.actions)
    for (ArrayRef<std::string> rest = action.parts; !rest.empty() && !name.empty(); rest = rest.drop_front()) {
      if (!rest.take_front(name.size()).equals(name))
        continue;
      const ActionCandidate &reading =
          named.emplace_back(ActionCandidate{&action, rest.drop_front(name.size()), action.rules});
      ArrayRef<std::string> prefix = ArrayRef(action.parts).drop_back(rest.size());
      if (prefix.take_back(who.size()).equals(who)) {
        found[prefix.size() != who.size()].push_back(reading);
        families.insert(writtenName(prefix));
      }
    }
  if (found[0].empty() && !who.empty() && families.size() > 1)
    return problem("'" + kind.who + "' could be " + join(families, " or ") + "; write the whole prefix");
  for (ActionCandidate &reading : families.empty() ? MutableArrayRef(named) : MutableArrayRef<ActionCandidate>()) {
    llvm::erase_if(reading.rules, [&](uint32_t rule) { return none_of(rules.all[rule].partners, isWho); });
    if (!reading.rules.empty())
      found[2].push_back(reading);
  }
  for (std::vector<ActionCandidate> &candidates : found)
    if (!candidates.empty()) {
      kind.candidates = std::move(candidates);
      findLeaders(kind);
      return Error::success();
    }
  return problem("the model has no action '" + kind.action + "' of '" + truncated(kind.who) + "', but it has " +
                 writtenName(named.back().action->parts));
}

void EventKinds::findLeaders(EventKind &kind) const {
  std::map<NameParts, const ActionCandidate *> byLabel;
  std::set<std::string> prefixes;
  size_t nameLength = partsOf(kind.action).size();
  for (const ActionCandidate &reading : kind.candidates) {
    byLabel[reading.action->parts] = &reading;
    prefixes.insert(writtenName(ArrayRef(reading.action->parts).drop_back(nameLength + reading.indices.size())));
  }
  if (prefixes.size() == 1)
    kind.prefix = *prefixes.begin();
  for (ActionCandidate &reading : kind.candidates) {
    for (size_t cut = reading.indices.size(); cut > 0; --cut)
      if (auto shorter = byLabel.find(ArrayRef(reading.action->parts).drop_back(cut)); shorter != byLabel.end())
        reading.minValueCount = reading.indices.size() - cut + shorter->second->action->type->argumentScalars + 1;
    for (uint32_t rule : reading.rules)
      if (!is_contained(kind.leadingComponents, rules.all[rule].leader()))
        kind.leadingComponents.push_back(rules.all[rule].leader());
  }
  kind.hasSeveralOwners = prefixes.size() > 1 || kind.leadingComponents.size() > 1;
  auto named = find_if(rules.system.components, [&](const Program &one) { return isNameInTraces(kind.who, one); });
  if (named != rules.system.components.end() && !kind.who.empty() && partsOf(kind.who) != partsOf(kind.prefix))
    kind.owner = named->name;
  else
    kind.owner =
        kind.leadingComponents.size() == 1 ? rules.system.components[kind.leadingComponents.front()].name : kind.who;
  if (kind.leadingComponents.size() != 1)
    return;
  kind.sources.resize(rules.components[kind.leadingComponents.front()].at.size());
  for (const ActionCandidate &reading : kind.candidates)
    for (uint32_t rule : reading.rules)
      kind.sources.set(rules.all[rule].transition->from);
  kind.reachesSource = rules.locationsReaching(kind.leadingComponents.front(), kind.sources);
}

std::shared_ptr<const MessageType> EventKinds::declaredTypeOf(const NamedAction &action) const {
  const MessageType &type = *action.type;
  if (type.isOperation || type.parameters.size() != 1 || type.parameters.front().innermost() != DataType())
    return action.type;
  for (ArrayRef<std::string> name = action.parts; !name.empty(); name = name.drop_front()) {
    LabelId label = 0;
    std::optional<uint32_t> channel =
        model.labels->lookup(join(name, "."), label) ? model.findChannel(label) : std::nullopt;
    if (DataType own = channel ? model.channels[*channel].type : DataType();
        channel && own.isNumeric() && own.size() == type.parameters.front().size())
      return std::make_shared<const MessageType>(false, std::vector{own}, std::nullopt);
  }
  return action.type;
}

std::vector<std::string> EventKinds::parametersOf(const NamedAction &action) const {
  ArrayRef<DataType> types = action.type->parameters;
  if (!action.type->isOperation)
    return types.size() == 1 && types.front().is(DataType::Kind::Record) ? types.front().members().vec()
                                                                         : std::vector<std::string>();
  for (const std::string &part : reverse(action.parts))
    if (auto names = formals.find(part); names != formals.end() && names->second.size() == types.size())
      return names->second;
  return {};
}

std::set<std::string> EventKinds::allParameters() const {
  std::set<std::string> all;
  for (const auto &named : rules.actions)
    for (std::string &name : parametersOf(named.second))
      all.insert(std::move(name));
  return all;
}

void EventKinds::describeValues(EventKind &kind) const {
  const ActionCandidate &first = kind.candidates.front();
  kind.parameters = parametersOf(*first.action);
  for (ActionCandidate &reading : kind.candidates) {
    reading.type = declaredTypeOf(*reading.action);
    kind.hasValues |= !reading.indices.empty() || !reading.type->parameters.empty();
    kind.hasResult |= reading.type->result.has_value();
    kind.indexRanges.resize(std::max(kind.indexRanges.size(), reading.indices.size()));
    for (auto [range, index] : zip(kind.indexRanges, reading.indices))
      widen(range, index);
  }
}

Expected<const EventKind *> EventKinds::find(StringRef who, StringRef action) {
  auto [known, isNew] = kinds.try_emplace(SmallString<64>{who, "\n", action});
  EventKind &kind = known->second;
  if (!isNew)
    return &kind;
  kind.who = who;
  kind.action = action;
  if (Error error = resolveActions(kind)) {
    kinds.erase(known);
    return error;
  }
  describeValues(kind);
  return &kind;
}

/// Takes the indices from the action's label prefix, as in `c[2].put`, or else from a participating component's name.
const std::optional<NumberRange> &EventKinds::familyOf(StringRef action) {
  auto [known, isNew] = families.try_emplace(action);
  std::optional<NumberRange> &range = known->second;
  if (!isNew)
    return range;
  NameParts name = partsOf(action);
  std::vector<NameParts> owners, partners, all;
  for (const Program &component : rules.system.components)
    all.push_back(partsOf(component.name));
  for (const auto &named : rules.actions) {
    const NameParts &label = all.emplace_back(named.second.parts);
    auto own = std::search(label.begin(), label.end(), name.begin(), name.end());
    if (own == label.end())
      continue;
    owners.emplace_back(label.begin(), own);
    for (uint32_t rule : named.second.rules)
      for (uint32_t partner : rules.all[rule].partners)
        partners.push_back(all[partner]);
  }
  append_range(owners, partners);
  auto owner = find_if(owners, [](const NameParts &one) { return !one.empty() && isNumericPart(one.back()); });
  if (owner == owners.end())
    return range;
  ArrayRef<std::string> family = ArrayRef(*owner).drop_back();
  for (ArrayRef<std::string> parts : all)
    if (parts.size() > family.size() && parts.take_front(family.size()).equals(family))
      widen(range, parts[family.size()]);
  range->family = writtenName(family);
  return range;
}

} // namespace tenon::logs
