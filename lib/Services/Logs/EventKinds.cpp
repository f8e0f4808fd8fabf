//===- EventKinds.cpp - Resolves the names in a log to model actions ------===//

#include "EventKinds.h"

#include "JsonValues.h"

#include "tenon/Front/Sema/Effects.h"
#include "tenon/Support/NameSuggestion.h"
#include "tenon/Support/Problem.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/SmallString.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon::logs {

static bool isNumericPart(StringRef part) {
  int64_t number = 0;
  return to_integer(part, number, 10);
}

static void widenToInclude(std::optional<NumberRange> &range, StringRef part) {
  if (int64_t number = 0; to_integer(part, number, 10))
    range = {range ? std::min(range->low, number) : number, range ? std::max(range->high, number) : number};
}

EventKinds::EventKinds(const Rules &table, const Model &source) : rules(table), model(source) {
  for (const auto &named : rules.actionsByName)
    for (ArrayRef<std::string> rest = named.second.parts; !rest.empty(); rest = rest.drop_front()) {
      labelParts.insert(rest.front());
      for (ArrayRef<std::string> run = rest.take_until(isNumericPart); !run.empty(); run = run.drop_back())
        namesByNormalizedName[normalizedName(join(run, ""))].insert(join(run, "."));
    }
  for (const ast::Definition *definition : model.source.definitions)
    if (const auto *provider = dyn_cast<ast::ComponentDefinition>(definition))
      for (const ast::FunctionStatement *operation : operationsOf(*provider))
        if (auto [entry, isNew] = parametersByOperation.try_emplace(operation->name.name); isNew)
          for (const ast::Formal &formal : operation->formals)
            entry->second.push_back(formal.name.name.str());
}

bool EventKinds::isAction(StringRef name) const {
  NameParts parts = splitName(name);
  return all_of(parts, [&](StringRef part) { return labelParts.contains(part); }) &&
         any_of(rules.actionsByName, [&](const auto &named) { return labelContainsName(named.second.parts, parts); });
}

std::optional<StringRef> EventKinds::modelSpellingOf(StringRef action) {
  if (auto known = spellingCache.find(action); known != spellingCache.end())
    return known->second;
  std::string spelling = isAction(action) ? action.str() : action.take_front().lower() + action.substr(1).str();
  if (!isAction(spelling)) {
    auto alike = namesByNormalizedName.find(normalizedName(action));
    if (alike == namesByNormalizedName.end() || alike->second.size() > 1)
      return std::nullopt;
    spelling = *alike->second.begin();
  }
  if (spellingCache.size() == tuning::MaxCachedActionSpellings)
    spellingCache.clear();
  return spellingCache[action] = spelling;
}

Error EventKinds::unknownActionError(StringRef name, StringRef advice) const {
  std::vector<StringRef> names;
  for (const auto &named : rules.actionsByName)
    append_range(names, named.second.parts);
  std::string meant = suggestion(name, names);
  return problem("the model has no visible action '" + truncatedForMessage(name) + "'" +
                 (meant.empty() ? advice : StringRef(meant)));
}

/// Returns true if `who` is the name that traces show for the component, in any notation of its indices.
static bool isNameInTraces(std::string who, const Program &component) {
  std::string shown = component.shownName.empty() ? component.name : component.shownName;
  std::ranges::replace(who, ':', '.');
  std::ranges::replace(shown, ':', '.');
  return splitName(who) == splitName(shown);
}

/// Finds the actions that an event's names can mean. `who` is tried as the whole label prefix, then as a suffix of that
/// prefix, and then as the name of a participating component.
Error EventKinds::resolveActions(EventKind &kind) const {
  NameParts who = splitName(kind.who), name = splitName(kind.action);
  std::array<std::vector<ActionCandidate>, 3> found;
  std::set<std::string> families;
  auto isWho = [&](uint32_t component) {
    NameParts own = splitName(rules.system.components[component].name);
    return ArrayRef(own).take_back(who.size()).equals(who) || ArrayRef(own).take_front(who.size()).equals(who) ||
           isNameInTraces(kind.who, rules.system.components[component]);
  };
  std::vector<ActionCandidate> named;
  for (const auto &[key, action] : rules.actionsByName)
    for (ArrayRef<std::string> rest = action.parts; !rest.empty() && !name.empty(); rest = rest.drop_front()) {
      if (!rest.take_front(name.size()).equals(name))
        continue;
      const ActionCandidate &candidate =
          named.emplace_back(ActionCandidate{&action, rest.drop_front(name.size()), action.ruleIndices});
      ArrayRef<std::string> prefix = ArrayRef(action.parts).drop_back(rest.size());
      if (prefix.take_back(who.size()).equals(who)) {
        found[prefix.size() != who.size()].push_back(candidate);
        families.insert(formatLabel(prefix));
      }
    }
  if (found[0].empty() && !who.empty() && families.size() > 1)
    return problem("'" + kind.who + "' could be " + join(families, " or ") + "; write the whole prefix");
  for (ActionCandidate &candidate : families.empty() ? MutableArrayRef(named) : MutableArrayRef<ActionCandidate>()) {
    llvm::erase_if(candidate.ruleIndices,
                   [&](uint32_t rule) { return none_of(rules.stepRules[rule].participants, isWho); });
    if (!candidate.ruleIndices.empty())
      found[2].push_back(candidate);
  }
  for (std::vector<ActionCandidate> &candidates : found)
    if (!candidates.empty()) {
      kind.candidates = std::move(candidates);
      findLeadingComponents(kind);
      return Error::success();
    }
  return problem("the model has no action '" + kind.action + "' of '" + truncatedForMessage(kind.who) +
                 "', but it has " + formatLabel(named.back().action->parts));
}

void EventKinds::findLeadingComponents(EventKind &kind) const {
  std::map<NameParts, const ActionCandidate *> byLabel;
  std::set<std::string> prefixes;
  size_t nameLength = splitName(kind.action).size();
  for (const ActionCandidate &candidate : kind.candidates) {
    byLabel[candidate.action->parts] = &candidate;
    prefixes.insert(
        formatLabel(ArrayRef(candidate.action->parts).drop_back(nameLength + candidate.labelIndices.size())));
  }
  if (prefixes.size() == 1)
    kind.labelPrefix = *prefixes.begin();
  for (ActionCandidate &candidate : kind.candidates) {
    for (size_t cut = candidate.labelIndices.size(); cut > 0; --cut)
      if (auto shorter = byLabel.find(ArrayRef(candidate.action->parts).drop_back(cut)); shorter != byLabel.end())
        candidate.minValueCount =
            candidate.labelIndices.size() - cut + shorter->second->action->messageType->argumentScalarCount + 1;
    for (uint32_t rule : candidate.ruleIndices)
      if (!is_contained(kind.leadingComponents, rules.stepRules[rule].leader()))
        kind.leadingComponents.push_back(rules.stepRules[rule].leader());
  }
  kind.isWhoAmbiguous = prefixes.size() > 1 || kind.leadingComponents.size() > 1;
  auto named = find_if(rules.system.components, [&](const Program &one) { return isNameInTraces(kind.who, one); });
  if (named != rules.system.components.end() && !kind.who.empty() && splitName(kind.who) != splitName(kind.labelPrefix))
    kind.stateLookupComponent = named->name;
  else
    kind.stateLookupComponent =
        kind.leadingComponents.size() == 1 ? rules.system.components[kind.leadingComponents.front()].name : kind.who;
  if (kind.leadingComponents.size() != 1)
    return;
  kind.sourceLocations.resize(rules.components[kind.leadingComponents.front()].locations.size());
  for (const ActionCandidate &candidate : kind.candidates)
    for (uint32_t rule : candidate.ruleIndices)
      kind.sourceLocations.set(rules.stepRules[rule].transition->from);
  kind.locationsReachingSource = rules.locationsReaching(kind.leadingComponents.front(), kind.sourceLocations);
}

std::shared_ptr<const MessageType> EventKinds::declaredTypeOf(const NamedAction &action) const {
  const MessageType &type = *action.messageType;
  if (type.isOperation || type.parameters.size() != 1 || type.parameters.front().innermostElement() != DataType())
    return action.messageType;
  for (ArrayRef<std::string> name = action.parts; !name.empty(); name = name.drop_front()) {
    LabelId label = 0;
    std::optional<uint32_t> channel =
        model.labels->lookup(join(name, "."), label) ? model.findChannel(label) : std::nullopt;
    if (DataType own = channel ? model.channels[*channel].type : DataType();
        channel && own.isNumeric() && own.size() == type.parameters.front().size())
      return std::make_shared<const MessageType>(false, std::vector{own}, std::nullopt);
  }
  return action.messageType;
}

std::vector<std::string> EventKinds::parameterNamesOf(const NamedAction &action) const {
  ArrayRef<DataType> types = action.messageType->parameters;
  if (!action.messageType->isOperation)
    return types.size() == 1 && types.front().is(DataType::Kind::Record) ? types.front().memberNames().vec()
                                                                         : std::vector<std::string>();
  for (const std::string &part : reverse(action.parts))
    if (auto names = parametersByOperation.find(part);
        names != parametersByOperation.end() && names->second.size() == types.size())
      return names->second;
  return {};
}

std::set<std::string> EventKinds::allParameterNames() const {
  std::set<std::string> all;
  for (const auto &named : rules.actionsByName)
    for (std::string &name : parameterNamesOf(named.second))
      all.insert(std::move(name));
  return all;
}

void EventKinds::computeValueSignature(EventKind &kind) const {
  const ActionCandidate &first = kind.candidates.front();
  kind.parameterNames = parameterNamesOf(*first.action);
  for (ActionCandidate &candidate : kind.candidates) {
    candidate.messageType = declaredTypeOf(*candidate.action);
    kind.hasValues |= !candidate.labelIndices.empty() || !candidate.messageType->parameters.empty();
    kind.hasResult |= candidate.messageType->result.has_value();
    kind.indexRanges.resize(std::max(kind.indexRanges.size(), candidate.labelIndices.size()));
    for (auto [range, index] : zip(kind.indexRanges, candidate.labelIndices))
      widenToInclude(range, index);
  }
}

Expected<const EventKind *> EventKinds::find(StringRef who, StringRef action) {
  auto [known, isNew] = kindCache.try_emplace(SmallString<64>{who, "\n", action});
  EventKind &kind = known->second;
  if (!isNew)
    return &kind;
  kind.who = who;
  kind.action = action;
  if (Error error = resolveActions(kind)) {
    kindCache.erase(known);
    return error;
  }
  computeValueSignature(kind);
  return &kind;
}

/// Takes the indices from the action's label prefix, as in `c[2].put`, or else from a participating component's name.
const std::optional<NumberRange> &EventKinds::familyIndexRangeOf(StringRef action) {
  auto [known, isNew] = familyRangeCache.try_emplace(action);
  std::optional<NumberRange> &range = known->second;
  if (!isNew)
    return range;
  NameParts name = splitName(action);
  std::vector<NameParts> owners, partners, all;
  for (const Program &component : rules.system.components)
    all.push_back(splitName(component.name));
  for (const auto &named : rules.actionsByName) {
    const NameParts &label = all.emplace_back(named.second.parts);
    auto own = std::search(label.begin(), label.end(), name.begin(), name.end());
    if (own == label.end())
      continue;
    owners.emplace_back(label.begin(), own);
    for (uint32_t rule : named.second.ruleIndices)
      for (uint32_t partner : rules.stepRules[rule].participants)
        partners.push_back(all[partner]);
  }
  append_range(owners, partners);
  auto owner = find_if(owners, [](const NameParts &one) { return !one.empty() && isNumericPart(one.back()); });
  if (owner == owners.end())
    return range;
  ArrayRef<std::string> family = ArrayRef(*owner).drop_back();
  for (ArrayRef<std::string> parts : all)
    if (parts.size() > family.size() && parts.take_front(family.size()).equals(family))
      widenToInclude(range, parts[family.size()]);
  range->familyName = formatLabel(family);
  return range;
}

} // namespace tenon::logs
