//===- Shares.cpp - Each thread's contribution to a counter ---------------===//

#include "Shares.h"

#include "ShareLemmas.h"

#include "tenon/Core/Program/LinearForm.h"

using namespace llvm;

namespace tenon {

namespace {

class LedgerBuilder {
public:
  LedgerBuilder(FamilySystem &system, const ClassifiedSystem &classified, FieldId counter)
      : system(system), classified(classified), terms(system.terms()), ledger{counter} {}

  void run() {
    ledger.base = system.add(Field{.role = Field::Role::Base, .initial = system.fields[ledger.counter].initial});
    for (const FamilyRule &rule : system.rules)
      if (storedBy(rule) && !rule.movers.empty() && !hasShares(rule.movers.front()))
        ledger.shares.push_back(system.add(Field{
            .role = Field::Role::Share, .initial = terms.integer(0), .isColumn = true, .family = rule.movers.front()}));
    for (FamilyRule &rule : system.rules)
      if (Term value = storedBy(rule))
        addShareUpdates(rule, value);
    system.ledgers.push_back(ledger);
  }

private:
  /// The thread whose share of the counter a step changes. There is such a thread only if `exists` holds.
  struct Shareholder {
    FamilyId family = NoFamily;
    Term position = nullptr, exists = nullptr;
  };

  Term storedBy(const FamilyRule &rule) const {
    auto update = find_if(rule.updates, [&](const FamilyRule::Update &one) { return one.field == ledger.counter; });
    return update == rule.updates.end() ? nullptr : update->value;
  }

  bool hasShares(FamilyId family) const {
    return any_of(ledger.shares, [&](FieldId share) { return system.fields[share].family == family; });
  }

  /// Returns the thread to which a step's change of the counter is attributed. If an unreplicated thread loops over the replicated ones, as when it increments the counter before each `spawn`, that is the thread of the current iteration.
  Shareholder shareholderOf(const FamilyRule &rule) const {
    if (!rule.movers.empty())
      return {rule.movers.front(), system.moverPosition(0), terms.boolean(true)};
    for (const FamilyRule::Start &start : rule.locationChanges)
      for (auto [number, field, use] : enumerate(classified.system.fields, classified.uses)) {
        if (field.location != start.location || !field.isLiveAt[start.at] || !hasShares(use.indexedFamily))
          continue;
        int64_t first = use.origin - classified.uses[system.families[use.indexedFamily].position].origin;
        Term position = terms.add(system.scalar(number), terms.integer(-first));
        return {use.indexedFamily, position,
                terms.andOf({terms.lessEqual(terms.integer(0), position),
                             terms.lessEqual(position, system.lastPosition(use.indexedFamily))})};
      }
    return {.exists = terms.boolean(false)};
  }

  /// Replaces each branch of a conditional value by `replacement(arm, change)`. `change` is the branch minus the
  /// counter, or null if the branch is constant.
  Term mapArms(Term value, function_ref<Term(Term arm, Term change)> replacement, DenseMap<Term, Term> &done) const {
    if (Term known = done.lookup(value))
      return known;
    if (value->op() == TermOp::IfThenElse) {
      Term whenTrue = mapArms(value->operand(1), replacement, done);
      Term whole = terms.ifThenElse(value->operand(0), whenTrue, mapArms(value->operand(2), replacement, done));
      return done[value] = whole;
    }
    if (all_of(variablesOf(value), [](VariableId id) { return id == FamilySystem::SizeField; }))
      return replacement(value, nullptr);
    return replacement(
        value, termOf(terms, linearForm(terms.subtract(value, system.scalar(ledger.counter))), Sort::integer()));
  }

  void addShareUpdates(FamilyRule &rule, Term value) const {
    Shareholder holder = shareholderOf(rule);
    auto update = [&](FieldId field, Term isChanged) {
      Term old = system.unchanged(field);
      auto after = [&](Term arm, Term change) {
        return change                 ? terms.ifThenElse(isChanged, terms.add(old, change), old)
               : field == ledger.base ? arm
                                      : terms.integer(0);
      };
      DenseMap<Term, Term> done;
      if (Term next = mapArms(value, after, done); next != old)
        rule.updates.push_back({field, next});
    };
    update(ledger.base, terms.notOf(holder.exists));
    for (FieldId share : ledger.shares)
      update(share, system.fields[share].family == holder.family ? terms.equal(system.elementIndex, holder.position)
                                                                 : terms.boolean(false));
  }

  FamilySystem &system;
  const ClassifiedSystem &classified;
  TermContext &terms;
  Ledger ledger;
};

} // namespace

FamilySystem withLedgers(const ClassifiedSystem &classified, ArrayRef<FieldId> counters) {
  FamilySystem system = classified.system;
  for (FieldId counter : counters)
    LedgerBuilder(system, classified, counter).run();
  addShareLemmas(system);
  return system;
}

} // namespace tenon
