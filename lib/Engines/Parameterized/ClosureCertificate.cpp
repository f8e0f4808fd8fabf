//===- ClosureCertificate.cpp - Certifies that the views are inductive ----===//

#include "ClosureCertificate.h"
#include "FamilyStep.h"

#include "tenon/Support/Tuning.h"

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

/// Returns the total change that a step makes to a per-thread array (`column`), summed over the indices that the
/// assignment mentions explicitly.
static DistinctSum sumOfExplicitChanges(FieldId column, FamilyStep &step) {
  FamilyState &state = step.state;
  DistinctSum changes(state);
  for (const FamilyRule::Update &update : step.rule.updates)
    for (Term test : update.field == column ? subtermsOf(update.value) : std::vector<Term>()) {
      if (test->op() != TermOp::Equal || test->operand(0) != state.system.elementIndex ||
          !test->operand(1)->freeIndices().empty())
        continue;
      const SymbolicThread &point = state.threadAt(state.system.fields[column].family, step.ground(test->operand(1)));
      Term change = state.terms.subtract(step.valueAfter(column, &point), point.fieldValues.at(column));
      changes.add(point.position, state.isIndexInFamily(point), change);
    }
  return changes;
}

/// Returns a symbol for the sum of a per-thread array (`column`) after a step. The symbol is constrained only if the
/// step changes just the explicitly indexed elements, or sets all elements to zero.
static Term totalAfterStep(FieldId column, Term before, FamilyStep &step) {
  FamilyState &state = step.state;
  TermContext &terms = state.terms;
  FamilyId family = state.system.fields[column].family;
  DistinctSum changes = sumOfExplicitChanges(column, step);
  Term after = state.freshSymbol(), zero = terms.integer(0);

  const SymbolicThread &other = state.threadAt(family, state.freshSymbol());
  Term changesOther = terms.andOf({state.isIndexInFamily(other), changes.differsFromAll(other.position),
                                   terms.notEqual(step.valueAfter(column, &other), other.fieldValues.at(column))});
  state.assume(terms.orOf({changesOther, terms.equal(after, terms.add(before, changes.total))}));

  const SymbolicThread &holder = state.threadAt(family, state.freshSymbol());
  Term leavesSome =
      terms.andOf({state.isIndexInFamily(holder), terms.notEqual(step.valueAfter(column, &holder), zero)});
  state.assume(terms.orOf({leavesSome, terms.equal(after, zero)}));
  return after;
}

/// Returns the condition that a step stores a value outside the bounds of a field. All later steps rely on these
/// bounds.
static Term violatesFieldBounds(FamilyStep &step) {
  FamilyState &state = step.state;
  Term position = state.freshSymbol();
  SmallVector<Term> cases;
  for (const FamilyRule::Update &update : step.rule.updates) {
    const Field &field = state.system.fields[update.field];
    const SymbolicThread *point = field.isPerThread ? &state.threadAt(field.family, position) : nullptr;
    Term isOutside = state.terms.notOf(state.isWithin(step.valueAfter(update.field, point), field.low, field.high));
    cases.push_back(point ? state.terms.andOf({state.isIndexInFamily(*point), isOutside}) : isOutside);
  }
  return state.terms.orOf(cases);
}

namespace {

class ClosureCertifier {
public:
  ClosureCertifier(const ViewInvariant &invariant, const Budget &budget) : invariant(invariant), budget(budget) {}

  std::optional<bool> run() {
    checkRule(initializationRule);
    for (const FamilyRule &rule : system.rules)
      checkRule(rule);
    return verdict;
  }

private:
  /// A temporary context for the terms of the queries, so that they do not accumulate in the system's.
  struct ScratchContext {
    explicit ScratchContext(const FamilySystem &system)
        : terms(system.parametric->programs.terms, system.terms().size()) {}
    TermContext terms;
    SmtContext context{terms};
  };

  /// Checks that no step of the rule satisfies the condition that `faultOf` builds, and updates `verdict`. `families`
  /// and `leader` are passed to the constructor of FamilyStep.
  void checkNoStepSatisfies(const FamilyRule &rule, const FamilyTuple &families, unsigned leader,
                            function_ref<Term(FamilyStep &)> faultOf) {
    if (verdict != true)
      return;
    if (!scratch || scratch->terms.size() > system.terms().size() + tuning::MaxClosureScratchTerms)
      scratch.emplace(system);
    FamilyStep step(invariant, scratch->context, rule, families, leader);
    step.state.assume(faultOf(step));
    verdict = step.isImpossible(/*hasInvariant=*/&rule != &initializationRule, budget);
  }

  void checkRule(const FamilyRule &rule) {
    FamilyTuple leader(ArrayRef(rule.participantFamilies).take_front());
    if (rule.fails)
      return checkNoStepSatisfies(rule, leader, 0, [](FamilyStep &step) { return step.state.terms.boolean(true); });
    checkNoStepSatisfies(rule, leader, 0, violatesFieldBounds);
    for (const CounterDecomposition &decomposition : system.counterDecompositions)
      checkNoStepSatisfies(rule, leader, 0,
                           [&](FamilyStep &step) { return violatesCounterEquation(step, decomposition); });
    for (const FamilyTuple &families : make_first_range(invariant.viewsByFamilies))
      if (!isImpliedByLargerViews(families))
        checkViewsPreserved(rule, families);
  }

  /// Returns true if every view of threads from `families` can be extended to a view with more threads. Such a view
  /// needs no query of its own, because the set of views is closed under removing threads.
  bool isImpliedByLargerViews(const FamilyTuple &families) const {
    int64_t leastMembers = 0;
    for (const ReplicatedThreadFamily &family : system.families)
      leastMembers += invariant.proof.leastSize + family.threadCountMinusN;
    return std::ssize(families) < std::min<int64_t>(invariant.proof.threadsPerView, leastMembers);
  }

  /// Checks that the rule preserves the views of threads from `families`. The rule's first participant may be one of
  /// the view's threads, or another thread whose index is before, between or after theirs.
  void checkViewsPreserved(const FamilyRule &rule, const FamilyTuple &families) {
    auto ofAll = [&](FamilyStep &step) { return reachesUnknownView(step, step.viewThreads); };
    if (rule.participantFamilies.empty())
      return checkNoStepSatisfies(rule, families, 0, ofAll);
    for (auto [place, family] : enumerate(families))
      if (family == rule.participantFamilies.front())
        checkNoStepSatisfies(rule, families, place, ofAll);
    FamilyTuple extended = families;
    extended.insert(upper_bound(extended, rule.participantFamilies.front()), rule.participantFamilies.front());
    for (unsigned place = 0; place < extended.size(); ++place)
      if (extended[place] == rule.participantFamilies.front())
        checkNoStepSatisfies(rule, extended, place, [&](FamilyStep &step) {
          SymbolicThreads others = step.viewThreads;
          others.erase(others.begin() + place);
          return reachesUnknownView(step, others);
        });
  }

  Term reachesUnknownView(FamilyStep &step, const SymbolicThreads &members) const {
    TermContext &terms = step.state.terms;
    Term before = &step.rule == &initializationRule ? terms.boolean(true) : step.invariantFacts.isView(members);
    Term after = step.invariantFacts.isView(members, std::bind_front(&FamilyStep::valueAfter, &step));
    return before == after ? terms.boolean(false) : terms.andOf({before, terms.notOf(after)});
  }

  Term violatesCounterEquation(FamilyStep &step, const CounterDecomposition &decomposition) const {
    FamilyState &state = step.state;
    TermContext &terms = state.terms;
    Term before = state.scalar(decomposition.base), after = step.valueAfter(decomposition.base, nullptr);
    for (FieldId share : decomposition.shares) {
      Term total = state.freshSymbol();
      before = terms.add(before, total);
      after = terms.add(after, totalAfterStep(share, total, step));
    }
    if (&step.rule != &initializationRule)
      state.assume(terms.equal(state.scalar(decomposition.counter), before));
    return terms.notEqual(step.valueAfter(decomposition.counter, nullptr), after);
  }

  const ViewInvariant &invariant;
  const Budget &budget;
  const FamilySystem &system = invariant.proof.system;
  const FamilyRule initializationRule = ruleOfInitialStates(system);
  std::optional<ScratchContext> scratch;
  std::optional<bool> verdict = true;
};

} // namespace

std::optional<bool> certifyClosure(const ViewInvariant &invariant, const Budget &budget) {
  if (!invariant.isDownwardClosed())
    return false;
  return hasSolver() ? ClosureCertifier(invariant, budget).run() : std::nullopt;
}

} // namespace tenon
