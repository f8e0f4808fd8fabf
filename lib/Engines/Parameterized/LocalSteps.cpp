//===- LocalSteps.cpp - Merges thread-local steps into their successors ---===//

#include "LocalSteps.h"

#include <list>

using namespace llvm;

namespace tenon {

namespace {

class LocalStepJoiner {
public:
  explicit LocalStepJoiner(FamilySystem &system)
      : system(system), terms(system.terms()), isWatched(system.fields.size()) {
    for (const FamilyRule &rule : system.rules)
      for (FieldId field : fieldsOf(rule))
        if (none_of(rule.locationChanges,
                    [&](const FamilyRule::Start &start) { return start.location == threadOf(field); }))
          isWatched.set(field);
    for (const FamilyRule &rule : system.rules)
      entries.push_back({rule, isLocal(rule)});
  }

  /// Merges the local steps. Branching multiplies the number of rules, so merging stops once that number has grown by a fixed factor.
  void run() {
    constexpr size_t MostGrowth = 8;
    size_t mostRules = MostGrowth * entries.size();
    for (auto entry = entries.begin(); entry != entries.end() && made < mostRules;) {
      if (!entry->isLocal) {
        ++entry;
        continue;
      }
      postpone(entry->rule);
      entry = entries.erase(entry);
    }
    keepReachable();
  }

private:
  struct Entry {
    FamilyRule rule;
    bool isLocal; ///< True if the rule is thread-local and is to be merged. A self-loop never is, since it could follow itself forever.
  };

  FieldId threadOf(FieldId field) const {
    return system.fields[field].role == Field::Role::Location ? field : system.fields[field].location;
  }

  static std::vector<FieldId> fieldsOf(const FamilyRule &rule) {
    std::vector<FieldId> fields = variablesOf(rule.guard);
    for (const FamilyRule::Update &update : rule.updates) {
      fields.push_back(update.field);
      append_range(fields, variablesOf(update.value));
    }
    llvm::erase_if(fields, [](VariableId id) { return id == FamilySystem::SizeField || id >= FirstInput; });
    return fields;
  }

  bool isLocal(const FamilyRule &rule) const {
    if (rule.fails || rule.locationChanges.size() != 1)
      return false;
    const FamilyRule::Start &start = rule.locationChanges.front();
    auto isOwn = [&](FieldId field) { return threadOf(field) == start.location && !isWatched[field]; };
    return rule.inputs.size() == (system.fields[start.location].isColumn ? 1 : 0) && start.to != start.at &&
           all_of(fieldsOf(rule), isOwn);
  }

  /// Merges a local step into each rule that can follow it. The merged rules are appended and visited too, since a second thread of such a rule may start at the same location.
  void postpone(const FamilyRule &local) {
    const FamilyRule::Start &step = local.locationChanges.front();
    system.postponedSteps.insert({step.location, step.at, step.to});
    for (const FamilyRule::Update &update : local.updates)
      system.fields[update.field].mayBePostponed = true;
    for (const Entry &next : entries)
      for (auto [number, start] : enumerate(next.rule.locationChanges)) {
        if (start.location != step.location || start.at != step.to)
          continue;
        ++made;
        if (FamilyRule both = joined(local, next.rule, number); both.guard != terms.boolean(false))
          entries.push_back({std::move(both), next.isLocal && start.to != step.at});
      }
  }

  /// Returns a rule that executes `local` and then `next`. The local step is taken by the thread of `next.locationChanges[start]`.
  FamilyRule joined(const FamilyRule &local, FamilyRule next, size_t start) const {
    Term position = system.moverPosition(next.locationChanges[start].mover);
    auto ofMover = [&](Term term) {
      return terms.substitute(term, [&](VariableId id) { return id == FirstInput ? position : nullptr; });
    };
    std::map<FieldId, Term> stored;
    for (const FamilyRule::Update &update : local.updates)
      stored[update.field] = ofMover(update.value);
    auto storedIn = [&](VariableId id) -> Term {
      if (!stored.contains(id))
        return nullptr;
      return system.fields[id].isColumn ? terms.tabulate(system.elementIndex, UINT32_MAX, stored[id]) : stored[id];
    };
    next.locationChanges[start].at = local.locationChanges.front().at;
    next.guard = terms.andOf({ofMover(local.guard), terms.substitute(next.guard, storedIn)});
    std::map<FieldId, Term> results = stored;
    for (const FamilyRule::Update &update : std::exchange(next.updates, {}))
      results[update.field] = terms.substitute(update.value, storedIn);
    for (auto [field, value] : results)
      if (!next.fails)
        next.updates.push_back({field, value});
    return next;
  }

  void keepReachable() {
    std::set<std::pair<FieldId, Location>> reached;
    auto isReached = [&](const FamilyRule::Start &start) {
      return reached.contains({start.location, start.at}) ||
             system.fields[start.location].initial == terms.integer(start.at);
    };
    auto isPossible = [&](const Entry &entry) { return all_of(entry.rule.locationChanges, isReached); };
    for (size_t before = SIZE_MAX; std::exchange(before, reached.size()) != reached.size();)
      for (const Entry &entry : make_filter_range(entries, isPossible))
        for (const FamilyRule::Start &start : entry.rule.locationChanges)
          if (!entry.rule.fails)
            reached.insert({start.location, start.to});
    system.rules.clear();
    for (const Entry &entry : make_filter_range(entries, isPossible))
      system.rules.push_back(entry.rule);
  }

  FamilySystem &system;
  TermContext &terms;
  BitVector isWatched; ///< The fields that occur in some rule in which their owning thread does not take part.
  std::list<Entry> entries;
  size_t made = 0;
};

} // namespace

FamilySystem mergeLocalSteps(FamilySystem system) {
  LocalStepJoiner(system).run();
  return system;
}

} // namespace tenon
