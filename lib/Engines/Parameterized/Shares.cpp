//===- Shares.cpp - Each thread's contribution to a counter ---------------===//

#include "Shares.h"

#include "ShareLemmas.h"

#include "tenon/Core/Program/LinearForm.h"

using namespace llvm;

namespace tenon {

namespace {

class CounterDecomposer {
public:
  CounterDecomposer(FamilySystem &system, const ClassifiedSystem &classified, FieldId counter)
      : system(system), classified(classified), terms(system.terms()), decomposition{counter} {}

  void run() {
    decomposition.base =
        system.add(Field{.role = Field::Role::CounterBase, .initial = system.fields[decomposition.counter].initial});
    for (const FamilyRule &rule : system.rules)
      if (counterValueAssignedBy(rule) && !rule.participantFamilies.empty() &&
          !hasShares(rule.participantFamilies.front()))
        decomposition.shares.push_back(system.add(Field{.role = Field::Role::CounterShare,
                                                        .initial = terms.integer(0),
                                                        .isPerThread = true,
                                                        .family = rule.participantFamilies.front()}));
    for (FamilyRule &rule : system.rules)
      if (Term value = counterValueAssignedBy(rule))
        addShareUpdates(rule, value);
    system.counterDecompositions.push_back(decomposition);
  }

private:
  /// The thread whose share of the counter a step changes. There is such a thread only if `exists` holds.
  struct ContributingThread {
    FamilyId family = NoFamily;
    Term position = nullptr, exists = nullptr;
  };

  Term counterValueAssignedBy(const FamilyRule &rule) const {
    auto update =
        find_if(rule.updates, [&](const FamilyRule::Update &one) { return one.field == decomposition.counter; });
    return update == rule.updates.end() ? nullptr : update->value;
  }

  bool hasShares(FamilyId family) const {
    return any_of(decomposition.shares, [&](FieldId share) { return system.fields[share].family == family; });
  }

  /// Returns the thread to which a step's change of the counter is attributed. If an unreplicated thread loops over the
  /// replicated ones, as when it increments the counter before each `spawn`, that is the thread of the current
  /// iteration.
  ContributingThread contributingThreadOf(const FamilyRule &rule) const {
    if (!rule.participantFamilies.empty())
      return {rule.participantFamilies.front(), system.participantThreadIndex(0), terms.boolean(true)};
    for (const FamilyRule::LocationChange &start : rule.locationChanges)
      for (auto [number, field, use] : enumerate(classified.system.fields, classified.fieldUses)) {
        if (field.ownerLocationField != start.locationField || !field.isLiveAt[start.from] ||
            !hasShares(use.indexedFamily))
          continue;
        int64_t first =
            use.offsetInClass - classified.fieldUses[system.families[use.indexedFamily].threadIndexField].offsetInClass;
        Term position = terms.add(system.scalar(number), terms.integer(-first));
        return {use.indexedFamily, position,
                terms.andOf({terms.lessEqual(terms.integer(0), position),
                             terms.lessEqual(position, system.lastThreadIndex(use.indexedFamily))})};
      }
    return {.exists = terms.boolean(false)};
  }

  /// Replaces each branch of a conditional value by `replacement(arm, change)`. `change` is the branch minus the
  /// counter, or null if the branch is constant.
  Term mapBranches(Term value, function_ref<Term(Term arm, Term change)> replacement,
                   DenseMap<Term, Term> &done) const {
    if (Term known = done.lookup(value))
      return known;
    if (value->op() == TermOp::IfThenElse) {
      Term whenTrue = mapBranches(value->operand(1), replacement, done);
      Term whole = terms.ifThenElse(value->operand(0), whenTrue, mapBranches(value->operand(2), replacement, done));
      return done[value] = whole;
    }
    if (all_of(variablesOf(value), [](VariableId id) { return id == FamilySystem::SizeField; }))
      return replacement(value, nullptr);
    return replacement(
        value, termOf(terms, linearForm(terms.subtract(value, system.scalar(decomposition.counter))), Sort::integer()));
  }

  void addShareUpdates(FamilyRule &rule, Term value) const {
    ContributingThread holder = contributingThreadOf(rule);
    auto update = [&](FieldId field, Term isChanged) {
      Term old = system.unchangedValueOf(field);
      auto after = [&](Term arm, Term change) {
        return change                        ? terms.ifThenElse(isChanged, terms.add(old, change), old)
               : field == decomposition.base ? arm
                                             : terms.integer(0);
      };
      DenseMap<Term, Term> done;
      if (Term next = mapBranches(value, after, done); next != old)
        rule.updates.push_back({field, next});
    };
    update(decomposition.base, terms.notOf(holder.exists));
    for (FieldId share : decomposition.shares)
      update(share, system.fields[share].family == holder.family ? terms.equal(system.elementIndex, holder.position)
                                                                 : terms.boolean(false));
  }

  FamilySystem &system;
  const ClassifiedSystem &classified;
  TermContext &terms;
  CounterDecomposition decomposition;
};

} // namespace

FamilySystem withCounterShares(const ClassifiedSystem &classified, ArrayRef<FieldId> counters) {
  FamilySystem system = classified.system;
  for (FieldId counter : counters)
    CounterDecomposer(system, classified, counter).run();
  addShareLemmas(system);
  return system;
}

} // namespace tenon
