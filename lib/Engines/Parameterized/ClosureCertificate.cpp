//===- ClosureCertificate.cpp - Certifies that the views are inductive ----===//

#include "ClosureCertificate.h"
#include "FamilyStep.h"

using namespace llvm;

namespace tenon {

/// Returns a rule that leads from an arbitrary state to the initial states.
static FamilyRule ruleOfInitialStates(const FamilySystem &system) {
  FamilyRule rule{.guard = system.initially};
  for (auto [number, field] : enumerate(system.fields))
    if (field.initial && field.isRelevant)
      rule.updates.push_back({static_cast<FieldId>(number), field.initial});
  return rule;
}

/// Returns the total change that a step makes to a per-thread array (`column`), summed over the indices that the assignment mentions explicitly.
static DistinctSum namedChangesOf(FieldId column, FamilyStep &step) {
  FamilyState &state = step.state;
  DistinctSum changes(state);
  for (const FamilyRule::Update &update : step.rule.updates)
    for (Term test : update.field == column ? subtermsOf(update.value) : std::vector<Term>()) {
      if (test->op() != TermOp::Equal || test->operand(0) != state.system.elementIndex ||
          !test->operand(1)->freeIndices().empty())
        continue;
      const StatePoint &point = state.pointAt(state.system.fields[column].family, step.ground(test->operand(1)));
      Term change = state.terms.subtract(step.valueAfter(column, &point), point.elements.at(column));
      changes.add(point.position, state.isMember(point), change);
    }
  return changes;
}

/// Returns a symbol for the sum of a per-thread array (`column`) after a step. The symbol is constrained only if the step changes just the explicitly indexed elements, or sets all elements to zero.
static Term totalAfterStep(FieldId column, Term before, FamilyStep &step) {
  FamilyState &state = step.state;
  TermContext &terms = state.terms;
  FamilyId family = state.system.fields[column].family;
  DistinctSum changes = namedChangesOf(column, step);
  Term after = state.symbol(), zero = terms.integer(0);

  const StatePoint &other = state.pointAt(family, state.symbol());
  Term changesOther = terms.andOf({state.isMember(other), changes.differsFromAll(other.position),
                                   terms.notEqual(step.valueAfter(column, &other), other.elements.at(column))});
  state.assume(terms.orOf({changesOther, terms.equal(after, terms.add(before, changes.total))}));

  const StatePoint &holder = state.pointAt(family, state.symbol());
  Term leavesSome = terms.andOf({state.isMember(holder), terms.notEqual(step.valueAfter(column, &holder), zero)});
  state.assume(terms.orOf({leavesSome, terms.equal(after, zero)}));
  return after;
}

/// Returns the condition that a step stores a value outside the bounds of a field. All later steps rely on these
/// bounds.
static Term leavesFieldBounds(FamilyStep &step) {
  FamilyState &state = step.state;
  Term position = state.symbol();
  SmallVector<Term> cases;
  for (const FamilyRule::Update &update : step.rule.updates) {
    const Field &field = state.system.fields[update.field];
    const StatePoint *point = field.isColumn ? &state.pointAt(field.family, position) : nullptr;
    Term isOutside = state.terms.notOf(state.isWithin(step.valueAfter(update.field, point), field.low, field.high));
    cases.push_back(point ? state.terms.andOf({state.isMember(*point), isOutside}) : isOutside);
  }
  return state.terms.orOf(cases);
}

namespace {

class ClosureCertifier {
public:
  ClosureCertifier(const ViewInvariant &invariant, const Budget &budget) : invariant(invariant), budget(budget) {}

  std::optional<bool> run() {
    checkRule(start);
    for (const FamilyRule &rule : system.rules)
      checkRule(rule);
    return verdict;
  }

private:
  /// A temporary context for the terms of the queries, so that they do not accumulate in the system's.
  struct Scratch {
    explicit Scratch(const FamilySystem &system) : terms(system.parametric->programs.terms, system.terms().size()) {}
    TermContext terms;
    SmtContext context{terms};
  };

  /// Checks that no step of the rule satisfies the condition that `faultOf` builds, and updates `verdict`. `families` and `leader` are passed to the constructor of FamilyStep.
  void exclude(const FamilyRule &rule, const FamilyTuple &families, unsigned leader,
               function_ref<Term(FamilyStep &)> faultOf) {
    constexpr size_t MaxKeptTerms = 200'000;
    if (verdict != true)
      return;
    if (!scratch || scratch->terms.size() > system.terms().size() + MaxKeptTerms)
      scratch.emplace(system);
    FamilyStep step(invariant, scratch->context, rule, families, leader);
    step.state.assume(faultOf(step));
    verdict = step.isImpossible(/*hasInvariant=*/&rule != &start, budget);
  }

  void checkRule(const FamilyRule &rule) {
    FamilyTuple leader(ArrayRef(rule.movers).take_front());
    if (rule.fails)
      return exclude(rule, leader, 0, [](FamilyStep &step) { return step.state.terms.boolean(true); });
    exclude(rule, leader, 0, leavesFieldBounds);
    for (const Ledger &ledger : system.ledgers)
      exclude(rule, leader, 0, [&](FamilyStep &step) { return breaksLedger(step, ledger); });
    for (const FamilyTuple &families : make_first_range(invariant.tables))
      if (!isAlwaysPartOfLarger(families))
        checkViews(rule, families);
  }

  /// Returns true if every view of threads from `families` can be extended to a view with more threads. Such a view needs no query of its own, because the set of views is closed under removing threads.
  bool isAlwaysPartOfLarger(const FamilyTuple &families) const {
    int64_t leastMembers = 0;
    for (const MemberFamily &family : system.families)
      leastMembers += invariant.proof.leastSize + family.sizeOffset;
    return std::ssize(families) < std::min<int64_t>(invariant.proof.members, leastMembers);
  }

  /// Checks that the rule preserves the views of threads from `families`. The rule's first participant may be one of the view's threads, or another thread whose index is before, between or after theirs.
  void checkViews(const FamilyRule &rule, const FamilyTuple &families) {
    auto ofAll = [&](FamilyStep &step) { return leavesViews(step, step.members); };
    if (rule.movers.empty())
      return exclude(rule, families, 0, ofAll);
    for (auto [place, family] : enumerate(families))
      if (family == rule.movers.front())
        exclude(rule, families, place, ofAll);
    FamilyTuple extended = families;
    extended.insert(upper_bound(extended, rule.movers.front()), rule.movers.front());
    for (unsigned place = 0; place < extended.size(); ++place)
      if (extended[place] == rule.movers.front())
        exclude(rule, extended, place, [&](FamilyStep &step) {
          StatePoints others = step.members;
          others.erase(others.begin() + place);
          return leavesViews(step, others);
        });
  }

  Term leavesViews(FamilyStep &step, const StatePoints &members) const {
    TermContext &terms = step.state.terms;
    Term before = &step.rule == &start ? terms.boolean(true) : step.facts.isView(members);
    Term after = step.facts.isView(members, std::bind_front(&FamilyStep::valueAfter, &step));
    return before == after ? terms.boolean(false) : terms.andOf({before, terms.notOf(after)});
  }

  Term breaksLedger(FamilyStep &step, const Ledger &ledger) const {
    FamilyState &state = step.state;
    TermContext &terms = state.terms;
    Term before = state.scalar(ledger.base), after = step.valueAfter(ledger.base, nullptr);
    for (FieldId share : ledger.shares) {
      Term total = state.symbol();
      before = terms.add(before, total);
      after = terms.add(after, totalAfterStep(share, total, step));
    }
    if (&step.rule != &start)
      state.assume(terms.equal(state.scalar(ledger.counter), before));
    return terms.notEqual(step.valueAfter(ledger.counter, nullptr), after);
  }

  const ViewInvariant &invariant;
  const Budget &budget;
  const FamilySystem &system = invariant.proof.system;
  const FamilyRule start = ruleOfInitialStates(system);
  std::optional<Scratch> scratch;
  std::optional<bool> verdict = true;
};

} // namespace

std::optional<bool> certifyClosure(const ViewInvariant &invariant, const Budget &budget) {
  if (!invariant.isDownwardClosed())
    return false;
  return hasSolver() ? ClosureCertifier(invariant, budget).run() : std::nullopt;
}

} // namespace tenon
