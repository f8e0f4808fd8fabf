//===- ClauseSearch.cpp - Selects the few clauses that a proof needs ------===//

#include "ClauseSearch.h"

#include "CandidateClauses.h"
#include "Overflows.h"
#include "Premise.h"
#include "VariableOrder.h"

#include "tenon/Support/Problem.h"
#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon::rely {

namespace {

class ClauseSearch {
public:
  ClauseSearch(MutableArrayRef<DraftedContract> contracts, const SystemWithViews &system, Context &context)
      : contracts(contracts), system(system), context(context) {}

  bool run(ArrayRef<Question> questions, bool tracks);

private:
  /// A group of equal instances of a definition that gets a contract.
  struct DraftedPart {
    size_t partIndex,
        contractIndex; ///< The group's index in PremisePlan::parts, and its contract's index in `contracts`.
    std::map<uint32_t, Condition>
        conditionOfAtom; ///< The BDD of each atom. Only `allowedSteps` and `readVariables` are set.
  };
  struct Candidate {
    DraftClause clause;
    size_t contractIndex;
    bool isGuarantee;
    size_t textLength;
    bool isDropped = false;
  };
  /// The conjunction of the candidate clauses up to `lastCandidate`, which a proof assumes without checking. It is
  /// stored as one assumption and one guarantee for each DraftedPart.
  struct AssumedPrefix {
    size_t lastCandidate;
    std::vector<std::array<Condition, 2>> conditionsOfPart;
  };

  std::shared_ptr<PremisePlan> planOf(Subject subject) const;
  std::optional<size_t> contractIndexOf(const PremisePlan &part) const;
  void encodeAtomsOfParts();
  void addCandidates();
  Condition conditionOf(const DraftClause &clause, const DraftedPart &part) const;
  bool conjoinCandidate(AssumedPrefix &prefix, size_t candidate) const;
  void extendAssumedPrefixes(size_t count);
  bool isProved(ArrayRef<size_t> checked, const AssumedPrefix &prefix);
  std::optional<size_t> shortestSufficientPrefix();
  bool chooseClauses();
  void dropRedundantClauses();
  bool replaceByStrongerClause();

  MutableArrayRef<DraftedContract> contracts;
  const SystemWithViews &system;
  Context &context;
  std::vector<std::shared_ptr<PremisePlan>> plans; ///< The plan of each question.
  std::vector<DraftedPart> parts;
  std::vector<Candidate> candidates; ///< The candidate clauses, shortest first.
  /// The conjunctions of ever longer prefixes of the candidates. The first entry, for the empty prefix, has only the
  /// built-in rules about mutexes and local variables.
  std::vector<AssumedPrefix> assumedPrefixes;
  size_t nextCandidate = 0; ///< The first candidate that `assumedPrefixes` does not include yet.
  std::vector<size_t> chosenCandidates;
};

} // namespace

std::optional<size_t> ClauseSearch::contractIndexOf(const PremisePlan &part) const {
  for (auto [number, contract] : enumerate(contracts))
    if (contract.definition == part.subject.contracts.front()->subject.text)
      return number;
  return std::nullopt;
}

/// Returns the plan of a premise, without the atoms that read unsupported variables, such as an uninitialized `int`.
std::shared_ptr<PremisePlan> ClauseSearch::planOf(Subject subject) const {
  auto plan = std::make_shared<PremisePlan>(std::move(subject), context);
  for (const std::shared_ptr<PremisePlan> &part : plan->parts) {
    PremisePrograms &lowered = part->loweredSubject;
    auto isUnreadable = [&](VariableId inRow) {
      VariableId id = inRow % lowered.variableRoles.size();
      const ProgramVariable &variable = lowered.programs.variables[id];
      return lowered.variableRoles[id] == VariableRole::Fixed || (!variable.initial && isUnboundedInt(variable));
    };
    if (contractIndexOf(*part))
      erase_if(lowered.clauses,
               [&](const LoweredClause &atom) { return any_of(variablesOf(atom.term), isUnreadable); });
  }
  return plan;
}

void ClauseSearch::encodeAtomsOfParts() {
  AssumedPrefix &none = assumedPrefixes.emplace_back();
  for (auto [number, plan] : enumerate(plans.front()->parts)) {
    std::optional<size_t> contract = contractIndexOf(*plan);
    if (!contract)
      continue;
    SymbolicSystem symbolic(plan->loweredSubject, context);
    DraftedPart &part = parts.emplace_back(DraftedPart{number, *contract, {}});
    for (const LoweredClause &clause : plan->loweredSubject.clauses) {
      Condition &atom = part.conditionOfAtom[atomIndexOf(clause)];
      atom.allowedSteps = symbolic.stepsSatisfying(clause.term);
      for (VariableId inRow : variablesOf(clause.term))
        atom.readVariables.push_back(inRow % plan->loweredSubject.variableRoles.size());
    }
    Bdd ofOthers = allUnchanged(scalarsWithout(symbolic.allScalars, symbolic.sharedScalars)) &
                   symbolic.mutexes.keepsSubjectLocks();
    Bdd ofItself = symbolic.mutexes.updatesHeldFlags(MutexHolder::Subject) &
                   symbolic.mutexes.unlocksOnlyHeld(MutexHolder::Subject);
    none.conditionsOfPart.push_back({Condition{.name = "", .allowedSteps = ofOthers, .isAssumedUnchecked = true},
                                     Condition{.name = "", .allowedSteps = ofItself, .isAssumedUnchecked = true}});
  }
}

void ClauseSearch::addCandidates() {
  for (auto [number, contract] : enumerate(contracts))
    for (bool isGuarantee : {false, true})
      for (DraftClause &clause : candidateClauses(contract.definition, isGuarantee, *plans.front(), system, context)) {
        size_t length = 0;
        for (Literal literal : clause)
          length += contract.atoms[literal.atom].text.size() + tuning::InferredClauseLiteralCost +
                    (literal.time == Literal::Time::Old ? tuning::InferredClauseOldCost : 0);
        candidates.push_back({std::move(clause), number, isGuarantee, length});
      }
  std::ranges::stable_sort(candidates, {},
                           [](const Candidate &one) { return std::pair(one.clause.size(), one.textLength); });
}

/// Encodes a candidate clause as BDDs, as for a written clause. For a clause without `old`, only
/// Condition::allowedStates is set: the premise adds the requirement that steps preserve it.
Condition ClauseSearch::conditionOf(const DraftClause &clause, const DraftedPart &part) const {
  Condition condition;
  Bdd truth;
  for (Literal literal : clause) {
    auto atom = part.conditionOfAtom.find(literal.atom);
    if (atom == part.conditionOfAtom.end())
      continue;
    Bdd value =
        literal.time == Literal::Time::Old ? atom->second.allowedSteps.movedToFrame(Before) : atom->second.allowedSteps;
    truth |= literal.isPositive ? value : ~value;
    append_range(condition.readVariables, atom->second.readVariables);
  }
  if (isStatePredicate(clause))
    condition.allowedStates = truth.movedToFrame(Before);
  else
    condition.allowedSteps = truth;
  return condition;
}

/// Conjoins a candidate clause to the assumed clauses. Returns false if they implied it already.
bool ClauseSearch::conjoinCandidate(AssumedPrefix &prefix, size_t candidate) const {
  const Candidate &added = candidates[candidate];
  bool isStronger = false;
  for (auto [part, conditions] : zip(parts, prefix.conditionsOfPart)) {
    if (part.contractIndex != added.contractIndex)
      continue;
    Condition clause = conditionOf(added.clause, part), &all = conditions[added.isGuarantee];
    Bdd steps = clause.allowedSteps & clause.allowedStates.implies(clause.allowedStates.movedToFrame(After));
    if (!all.allowedSteps.intersects(~steps))
      continue;
    isStronger = true;
    prefix.lastCandidate = candidate;
    all.allowedSteps &= steps;
    for (VariableId id : clause.readVariables)
      if (!is_contained(all.readVariables, id))
        all.readVariables.push_back(id);
  }
  return isStronger;
}

void ClauseSearch::extendAssumedPrefixes(size_t count) {
  AssumedPrefix prefix = assumedPrefixes.back();
  for (; assumedPrefixes.size() < count && nextCandidate < candidates.size() && !context.hasStopped(); ++nextCandidate)
    if (!candidates[nextCandidate].isDropped && conjoinCandidate(prefix, nextCandidate))
      assumedPrefixes.push_back(prefix);
}

bool ClauseSearch::isProved(ArrayRef<size_t> checked, const AssumedPrefix &prefix) {
  for (const std::shared_ptr<PremisePlan> &plan : plans) {
    if (!context.bddTable.spend(tuning::WorkPerInferencePremise * (parts.size() + 1)))
      return false;
    for (auto [part, trusted] : zip(parts, prefix.conditionsOfPart)) {
      CandidateConditions candidateConditions{{trusted[0]}, {trusted[1]}};
      for (size_t number : checked)
        if (const Candidate &one = candidates[number]; one.contractIndex == part.contractIndex)
          (one.isGuarantee ? candidateConditions.guarantees : candidateConditions.assumptions)
              .push_back(conditionOf(one.clause, part));
      plan->parts[part.partIndex]->candidateConditions = std::move(candidateConditions);
    }
    Premise premise(plan, context);
    premise.check(premise.declaredInitialStates());
    if (context.hasStopped() || premise.verdict != Verdict::Holds ||
        (context.encoding.hasUnboundedInts && !nameOfOverflowingValue(premise).empty()))
      return false;
  }
  return true;
}

/// Returns the index of the shortest entry of `assumedPrefixes` under which the chosen clauses and the goals are
/// proved.
std::optional<size_t> ClauseSearch::shortestSufficientPrefix() {
  size_t low = 0, high = 0;
  while (!isProved(chosenCandidates, assumedPrefixes[high])) {
    low = high + 1;
    extendAssumedPrefixes(tuning::AssumedClausePrefixGrowth * low);
    if (low == assumedPrefixes.size() || context.hasStopped())
      return std::nullopt;
    high = std::min(tuning::AssumedClausePrefixGrowth * low, assumedPrefixes.size()) - 1;
  }
  while (low < high) {
    if (size_t middle = (low + high) / 2; isProved(chosenCandidates, assumedPrefixes[middle]))
      high = middle;
    else
      low = middle + 1;
  }
  return high;
}

bool ClauseSearch::chooseClauses() {
  while (!context.hasStopped()) {
    std::optional<size_t> least = shortestSufficientPrefix();
    if (least == 0)
      return true;
    if (least && !is_contained(chosenCandidates, assumedPrefixes[*least].lastCandidate)) {
      chosenCandidates.push_back(assumedPrefixes[*least].lastCandidate);
      continue;
    }
    if (chosenCandidates.empty())
      return false;
    size_t dropped = chosenCandidates.back();
    chosenCandidates.pop_back();
    candidates[dropped].isDropped = true;
    nextCandidate = std::min(nextCandidate, dropped);
    while (assumedPrefixes.size() > 1 && assumedPrefixes.back().lastCandidate >= dropped)
      assumedPrefixes.pop_back();
  }
  return false;
}

/// Drops the chosen clauses that the proof does not need. Also tries pairs, since an assumption and a guarantee may be
/// needed only by each other.
void ClauseSearch::dropRedundantClauses() {
  llvm::sort(chosenCandidates, std::greater<>());
  auto tryWithout = [&](size_t one, size_t other) {
    std::vector<size_t> fewer = chosenCandidates;
    erase_if(fewer, [&](size_t number) { return number == one || number == other; });
    if (fewer.size() + (one == other ? 1 : 2) == chosenCandidates.size() && isProved(fewer, assumedPrefixes.front()))
      chosenCandidates = std::move(fewer);
  };
  const std::vector<size_t> all = chosenCandidates;
  for (size_t one : all)
    tryWithout(one, one);
  for (size_t one : all)
    for (size_t other : all)
      if (candidates[one].isGuarantee && !candidates[other].isGuarantee)
        tryWithout(one, other);
}

/// Replaces several chosen clauses by one shorter candidate that implies them all. Returns false if there is none.
bool ClauseSearch::replaceByStrongerClause() {
  for (size_t number = 0; number < candidates.size() && !context.hasStopped(); ++number) {
    const Candidate &general = candidates[number];
    auto isBeside = [&](size_t other) {
      return candidates[other].contractIndex == general.contractIndex &&
             candidates[other].isGuarantee == general.isGuarantee;
    };
    if (general.isDropped || count_if(chosenCandidates, isBeside) < 2)
      continue;
    AssumedPrefix alone = assumedPrefixes.front();
    conjoinCandidate(alone, number);
    std::vector<size_t> shorter{number};
    size_t saved = 0;
    for (size_t other : chosenCandidates) {
      if (AssumedPrefix both = alone; isBeside(other) && !conjoinCandidate(both, other))
        saved += candidates[other].textLength;
      else
        shorter.push_back(other);
    }
    if (saved > general.textLength && isProved(shorter, assumedPrefixes.front())) {
      chosenCandidates = std::move(shorter);
      return true;
    }
  }
  return false;
}

bool ClauseSearch::run(ArrayRef<Question> questions, bool tracks) {
  for (const Question &question : questions) {
    std::shared_ptr<PremisePlan> plan = planOf({*context.model.findSystem(question.system), &question});
    if (tracks && !context.hasStopped()) {
      std::optional<Subject> finer = plan->refinedSubject();
      if (!finer)
        return false;
      plan = planOf(std::move(*finer));
    }
    if (context.hasStopped())
      return false;
    orderVariables(*plans.emplace_back(std::move(plan)), context);
  }
  encodeAtomsOfParts();
  addCandidates();
  if (!chooseClauses())
    return false;
  dropRedundantClauses();
  while (replaceByStrongerClause())
    dropRedundantClauses();

  llvm::sort(chosenCandidates);
  for (size_t number : chosenCandidates) {
    const Candidate &one = candidates[number];
    (one.isGuarantee ? contracts[one.contractIndex].guarantees : contracts[one.contractIndex].assumptions)
        .push_back(one.clause);
  }
  return true;
}

/// Returns the number of bits for encoding an `int`, which must reach well beyond the values seen in the thread-modular
/// abstraction.
static unsigned intBitsFor(const SystemWithViews &system) {
  unsigned digits = tuning::InitialContractIntBits;
  for (VariableId id = 0; id < system.programs.variables.size(); ++id)
    if (isUnboundedInt(system.programs.variables[id]))
      for (int64_t number : system.valuesOf(id))
        digits = std::max<unsigned>(digits, Word(DynamicAPInt(number)).width() + 1);
  return digits;
}

Expected<bool> findClauses(MutableArrayRef<DraftedContract> contracts, ArrayRef<Question> questions, bool tracks,
                           const SystemWithViews &system, Lowering &lowering, const Budget &budget) {
  Context context(lowering, budget, intBitsFor(system));
  bool isFound = ClauseSearch(contracts, system, context).run(questions, tracks);
  if (!isFound && !context.declineReason.empty())
    return problem(context.declineReason);
  return isFound;
}

} // namespace tenon::rely
