//===- LocalSteps.cpp - Merges thread-local steps into their successors ---===//

#include "LocalSteps.h"

#include "tenon/Support/Tuning.h"

#include <list>

using namespace llvm;

namespace tenon {

namespace {

class LocalStepMerger {
public:
  explicit LocalStepMerger(FamilySystem &system)
      : system(system), terms(system.terms()), isUsedByOtherThreads(system.fields.size()) {
    for (const FamilyRule &rule : system.rules)
      for (FieldId field : fieldsOf(rule))
        if (none_of(rule.locationChanges, [&](const FamilyRule::LocationChange &start) {
              return start.locationField == owningThreadOf(field);
            }))
          isUsedByOtherThreads.set(field);
    for (const FamilyRule &rule : system.rules)
      ruleEntries.push_back({rule, isLocal(rule)});
  }

  /// Merges the local steps. Branching multiplies the number of rules, so merging stops once that number has grown by a
  /// fixed factor.
  void run() {
    size_t mostRules = tuning::MaxLocalMergeRuleGrowth * ruleEntries.size();
    for (auto entry = ruleEntries.begin(); entry != ruleEntries.end() && mergedRuleCount < mostRules;) {
      if (!entry->isLocal) {
        ++entry;
        continue;
      }
      mergeIntoSuccessors(entry->rule);
      entry = ruleEntries.erase(entry);
    }
    keepReachableRules();
  }

private:
  struct RuleEntry {
    FamilyRule rule;
    bool isLocal; ///< True if the rule is thread-local and is to be merged. A self-loop never is, since it could follow
                  ///< itself forever.
  };

  FieldId owningThreadOf(FieldId field) const {
    return system.fields[field].role == Field::Role::Location ? field : system.fields[field].ownerLocationField;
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
    const FamilyRule::LocationChange &start = rule.locationChanges.front();
    auto isOwn = [&](FieldId field) {
      return owningThreadOf(field) == start.locationField && !isUsedByOtherThreads[field];
    };
    return rule.inputs.size() == (system.fields[start.locationField].isPerThread ? 1 : 0) && start.to != start.from &&
           all_of(fieldsOf(rule), isOwn);
  }

  /// Merges a local step into each rule that can follow it. The merged rules are appended and visited too, since a
  /// second thread of such a rule may start at the same location.
  void mergeIntoSuccessors(const FamilyRule &local) {
    const FamilyRule::LocationChange &step = local.locationChanges.front();
    system.postponedSteps.insert({step.locationField, step.from, step.to});
    for (const FamilyRule::Update &update : local.updates)
      system.fields[update.field].isUpdatePostponed = true;
    for (const RuleEntry &next : ruleEntries)
      for (auto [number, start] : enumerate(next.rule.locationChanges)) {
        if (start.locationField != step.locationField || start.from != step.to)
          continue;
        ++mergedRuleCount;
        if (FamilyRule both = composeRules(local, next.rule, number); both.guard != terms.boolean(false))
          ruleEntries.push_back({std::move(both), next.isLocal && start.to != step.from});
      }
  }

  /// Returns a rule that executes `local` and then `next`. The local step is taken by the thread of
  /// `next.locationChanges[start]`.
  FamilyRule composeRules(const FamilyRule &local, FamilyRule next, size_t start) const {
    Term position = system.participantThreadIndex(next.locationChanges[start].participant);
    auto ofMover = [&](Term term) {
      return terms.substitute(term, [&](VariableId id) { return id == FirstInput ? position : nullptr; });
    };
    std::map<FieldId, Term> stored;
    for (const FamilyRule::Update &update : local.updates)
      stored[update.field] = ofMover(update.value);
    auto storedIn = [&](VariableId id) -> Term {
      if (!stored.contains(id))
        return nullptr;
      return system.fields[id].isPerThread ? terms.tabulate(system.elementIndex, UINT32_MAX, stored[id]) : stored[id];
    };
    next.locationChanges[start].from = local.locationChanges.front().from;
    next.guard = terms.andOf({ofMover(local.guard), terms.substitute(next.guard, storedIn)});
    std::map<FieldId, Term> results = stored;
    for (const FamilyRule::Update &update : std::exchange(next.updates, {}))
      results[update.field] = terms.substitute(update.value, storedIn);
    for (auto [field, value] : results)
      if (!next.fails)
        next.updates.push_back({field, value});
    return next;
  }

  void keepReachableRules() {
    std::set<std::pair<FieldId, Location>> reached;
    auto isReached = [&](const FamilyRule::LocationChange &start) {
      return reached.contains({start.locationField, start.from}) ||
             system.fields[start.locationField].initial == terms.integer(start.from);
    };
    auto isPossible = [&](const RuleEntry &entry) { return all_of(entry.rule.locationChanges, isReached); };
    for (size_t before = SIZE_MAX; std::exchange(before, reached.size()) != reached.size();)
      for (const RuleEntry &entry : make_filter_range(ruleEntries, isPossible))
        for (const FamilyRule::LocationChange &start : entry.rule.locationChanges)
          if (!entry.rule.fails)
            reached.insert({start.locationField, start.to});
    system.rules.clear();
    for (const RuleEntry &entry : make_filter_range(ruleEntries, isPossible))
      system.rules.push_back(entry.rule);
  }

  FamilySystem &system;
  TermContext &terms;
  BitVector
      isUsedByOtherThreads; ///< The fields that occur in some rule in which their owning thread does not take part.
  std::list<RuleEntry> ruleEntries;
  size_t mergedRuleCount = 0;
};

} // namespace

FamilySystem mergeLocalSteps(FamilySystem system) {
  LocalStepMerger(system).run();
  return system;
}

} // namespace tenon
