//===- ClauseSearch.cpp - Selects the few clauses that a proof needs ------===//

#include "ClauseSearch.h"

#include "CandidateClauses.h"
#include "Overflows.h"
#include "Premise.h"
#include "VariableOrder.h"

#include "tenon/Support/Problem.h"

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
    size_t number, contract; ///< The group's index in PremisePlan::parts, and its contract's index in `contracts`.
    std::map<uint32_t, Condition> atoms; ///< The BDD of each atom. Only `allowedSteps` and `readVariables` are set.
  };
  struct Candidate {
    DraftClause clause;
    size_t contract;
    bool isGuarantee;
    size_t length;
    bool isDropped = false;
  };
  /// The conjunction of the candidate clauses up to `lastCandidate`, which a proof assumes without checking. It is stored as one assumption and one guarantee for each DraftedPart.
  struct Trust {
    size_t last;
    std::vector<std::array<Condition, 2>> conditions;
  };

  std::shared_ptr<PremisePlan> planOf(Subject subject) const;
  std::optional<size_t> contractOf(const PremisePlan &part) const;
  void addParts();
  void addCandidates();
  Condition conditionOf(const DraftClause &clause, const DraftedPart &part) const;
  bool strengthen(Trust &trust, size_t candidate) const;
  void extendTrusts(size_t count);
  bool isProved(ArrayRef<size_t> checked, const Trust &trust);
  std::optional<size_t> leastTrust();
  bool choose();
  void dropNeedless();
  bool replaceSeveral();

  MutableArrayRef<DraftedContract> contracts;
  const SystemWithViews &system;
  Context &context;
  std::vector<std::shared_ptr<PremisePlan>> plans; ///< The plan of each question.
  std::vector<DraftedPart> parts;
  std::vector<Candidate> candidates; ///< The candidate clauses, shortest first.
  /// The conjunctions of ever longer prefixes of the candidates. The first entry, for the empty prefix, has only the built-in rules about mutexes and local variables.
  std::vector<Trust> trusts;
  size_t nextCandidate = 0; ///< The first candidate that `assumedPrefixes` does not include yet.
  std::vector<size_t> chosen;
};

} // namespace

std::optional<size_t> ClauseSearch::contractOf(const PremisePlan &part) const {
  for (auto [number, contract] : enumerate(contracts))
    if (contract.definition == part.subject.contracts.front()->subject.text)
      return number;
  return std::nullopt;
}

/// Returns the plan of a premise, without the atoms that read unsupported variables, such as an uninitialized `int`.
std::shared_ptr<PremisePlan> ClauseSearch::planOf(Subject subject) const {
  auto plan = std::make_shared<PremisePlan>(std::move(subject), context);
  for (const std::shared_ptr<PremisePlan> &part : plan->parts) {
    PremisePrograms &lowered = part->lowered;
    auto isUnreadable = [&](VariableId inRow) {
      VariableId id = inRow % lowered.roles.size();
      const ProgramVariable &variable = lowered.programs.variables[id];
      return lowered.roles[id] == VariableRole::Fixed || (!variable.initial && lacksRange(variable));
    };
    if (contractOf(*part))
      erase_if(lowered.clauses,
               [&](const LoweredClause &atom) { return any_of(variablesOf(atom.term), isUnreadable); });
  }
  return plan;
}

void ClauseSearch::addParts() {
  Trust &none = trusts.emplace_back();
  for (auto [number, plan] : enumerate(plans.front()->parts)) {
    std::optional<size_t> contract = contractOf(*plan);
    if (!contract)
      continue;
    SymbolicSystem symbolic(plan->lowered, context);
    DraftedPart &part = parts.emplace_back(DraftedPart{number, *contract, {}});
    for (const LoweredClause &clause : plan->lowered.clauses) {
      Condition &atom = part.atoms[atomOf(clause)];
      atom.steps = symbolic.stepsOf(clause.term);
      for (VariableId inRow : variablesOf(clause.term))
        atom.reads.push_back(inRow % plan->lowered.roles.size());
    }
    Bdd ofOthers = allUnchanged(cellsWithout(symbolic.all, symbolic.shared)) & symbolic.mutexes.keepsSubjectLocks();
    Bdd ofItself =
        symbolic.mutexes.tracksHeldMutexes(Holder::Subject) & symbolic.mutexes.unlocksOnlyOwn(Holder::Subject);
    none.conditions.push_back({Condition{.name = "", .steps = ofOthers, .isTrusted = true},
                               Condition{.name = "", .steps = ofItself, .isTrusted = true}});
  }
}

void ClauseSearch::addCandidates() {
  constexpr size_t LengthOfConnective = 10, LengthOfOld = 5;
  for (auto [number, contract] : enumerate(contracts))
    for (bool isGuarantee : {false, true})
      for (DraftClause &clause : candidateClauses(contract.definition, isGuarantee, *plans.front(), system, context)) {
        size_t length = 0;
        for (Literal literal : clause)
          length += contract.atoms[literal.atom].text.size() + LengthOfConnective +
                    (literal.time == Literal::Time::Old ? LengthOfOld : 0);
        candidates.push_back({std::move(clause), number, isGuarantee, length});
      }
  std::ranges::stable_sort(candidates, {},
                           [](const Candidate &one) { return std::pair(one.clause.size(), one.length); });
}

/// Encodes a candidate clause as BDDs, as for a written clause. For a clause without `old`, only Condition::allowedStates is set: the premise adds the requirement that steps preserve it.
Condition ClauseSearch::conditionOf(const DraftClause &clause, const DraftedPart &part) const {
  Condition condition;
  Bdd truth;
  for (Literal literal : clause) {
    auto atom = part.atoms.find(literal.atom);
    if (atom == part.atoms.end())
      continue;
    Bdd value = literal.time == Literal::Time::Old ? atom->second.steps.movedToRow(Before) : atom->second.steps;
    truth |= literal.isPositive ? value : ~value;
    append_range(condition.reads, atom->second.reads);
  }
  if (isAboutStates(clause))
    condition.states = truth.movedToRow(Before);
  else
    condition.steps = truth;
  return condition;
}

/// Conjoins a candidate clause to the assumed clauses. Returns false if they implied it already.
bool ClauseSearch::strengthen(Trust &trust, size_t candidate) const {
  const Candidate &added = candidates[candidate];
  bool isStronger = false;
  for (auto [part, conditions] : zip(parts, trust.conditions)) {
    if (part.contract != added.contract)
      continue;
    Condition clause = conditionOf(added.clause, part), &all = conditions[added.isGuarantee];
    Bdd steps = clause.steps & clause.states.implies(clause.states.movedToRow(After));
    if (!all.steps.intersects(~steps))
      continue;
    isStronger = true;
    trust.last = candidate;
    all.steps &= steps;
    for (VariableId id : clause.reads)
      if (!is_contained(all.reads, id))
        all.reads.push_back(id);
  }
  return isStronger;
}

void ClauseSearch::extendTrusts(size_t count) {
  Trust trust = trusts.back();
  for (; trusts.size() < count && nextCandidate < candidates.size() && !context.hasStopped(); ++nextCandidate)
    if (!candidates[nextCandidate].isDropped && strengthen(trust, nextCandidate))
      trusts.push_back(trust);
}

bool ClauseSearch::isProved(ArrayRef<size_t> checked, const Trust &trust) {
  constexpr Work WorkOfPart = WorkPerMillisecond / 2;
  for (const std::shared_ptr<PremisePlan> &plan : plans) {
    if (!context.table.spend(WorkOfPart * (parts.size() + 1)))
      return false;
    for (auto [part, trusted] : zip(parts, trust.conditions)) {
      CandidateConditions candidateConditions{{trusted[0]}, {trusted[1]}};
      for (size_t number : checked)
        if (const Candidate &one = candidates[number]; one.contract == part.contract)
          (one.isGuarantee ? candidateConditions.guarantees : candidateConditions.assumptions)
              .push_back(conditionOf(one.clause, part));
      plan->parts[part.number]->candidateConditions = std::move(candidateConditions);
    }
    Premise premise(plan, context);
    premise.check(premise.declaredStart());
    if (context.hasStopped() || premise.verdict != Verdict::Holds ||
        (context.cells.hasInts && !overflowIn(premise).empty()))
      return false;
  }
  return true;
}

/// Returns the index of the shortest entry of `assumedPrefixes` under which the chosen clauses and the goals are proved.
std::optional<size_t> ClauseSearch::leastTrust() {
  constexpr size_t Growth = 4;
  size_t low = 0, high = 0;
  while (!isProved(chosen, trusts[high])) {
    low = high + 1;
    extendTrusts(Growth * low);
    if (low == trusts.size() || context.hasStopped())
      return std::nullopt;
    high = std::min(Growth * low, trusts.size()) - 1;
  }
  while (low < high) {
    if (size_t middle = (low + high) / 2; isProved(chosen, trusts[middle]))
      high = middle;
    else
      low = middle + 1;
  }
  return high;
}

bool ClauseSearch::choose() {
  while (!context.hasStopped()) {
    std::optional<size_t> least = leastTrust();
    if (least == 0)
      return true;
    if (least && !is_contained(chosen, trusts[*least].last)) {
      chosen.push_back(trusts[*least].last);
      continue;
    }
    if (chosen.empty())
      return false;
    size_t dropped = chosen.back();
    chosen.pop_back();
    candidates[dropped].isDropped = true;
    nextCandidate = std::min(nextCandidate, dropped);
    while (trusts.size() > 1 && trusts.back().last >= dropped)
      trusts.pop_back();
  }
  return false;
}

/// Drops the chosen clauses that the proof does not need. Also tries pairs, since an assumption and a guarantee may be
/// needed only by each other.
void ClauseSearch::dropNeedless() {
  llvm::sort(chosen, std::greater<>());
  auto tryWithout = [&](size_t one, size_t other) {
    std::vector<size_t> fewer = chosen;
    erase_if(fewer, [&](size_t number) { return number == one || number == other; });
    if (fewer.size() + (one == other ? 1 : 2) == chosen.size() && isProved(fewer, trusts.front()))
      chosen = std::move(fewer);
  };
  const std::vector<size_t> all = chosen;
  for (size_t one : all)
    tryWithout(one, one);
  for (size_t one : all)
    for (size_t other : all)
      if (candidates[one].isGuarantee && !candidates[other].isGuarantee)
        tryWithout(one, other);
}

/// Replaces several chosen clauses by one shorter candidate that implies them all. Returns false if there is none.
bool ClauseSearch::replaceSeveral() {
  for (size_t number = 0; number < candidates.size() && !context.hasStopped(); ++number) {
    const Candidate &general = candidates[number];
    auto isBeside = [&](size_t other) {
      return candidates[other].contract == general.contract && candidates[other].isGuarantee == general.isGuarantee;
    };
    if (general.isDropped || count_if(chosen, isBeside) < 2)
      continue;
    Trust alone = trusts.front();
    strengthen(alone, number);
    std::vector<size_t> shorter{number};
    size_t saved = 0;
    for (size_t other : chosen) {
      if (Trust both = alone; isBeside(other) && !strengthen(both, other))
        saved += candidates[other].length;
      else
        shorter.push_back(other);
    }
    if (saved > general.length && isProved(shorter, trusts.front())) {
      chosen = std::move(shorter);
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
  addParts();
  addCandidates();
  if (!choose())
    return false;
  dropNeedless();
  while (replaceSeveral())
    dropNeedless();

  llvm::sort(chosen);
  for (size_t number : chosen) {
    const Candidate &one = candidates[number];
    (one.isGuarantee ? contracts[one.contract].guarantees : contracts[one.contract].assumptions).push_back(one.clause);
  }
  return true;
}

/// Returns the number of bits for encoding an `int`, which must reach well beyond the values seen in the thread-modular abstraction.
static unsigned digitsFor(const SystemWithViews &system) {
  unsigned digits = Context::InitialIntBits;
  for (VariableId id = 0; id < system.programs.variables.size(); ++id)
    if (lacksRange(system.programs.variables[id]))
      for (int64_t number : system.valuesOf(id))
        digits = std::max<unsigned>(digits, Word(DynamicAPInt(number)).width() + 1);
  return digits;
}

Expected<bool> findClauses(MutableArrayRef<DraftedContract> contracts, ArrayRef<Question> questions, bool tracks,
                           const SystemWithViews &system, Lowering &lowering, const Budget &budget) {
  Context context(lowering, budget, digitsFor(system));
  bool isFound = ClauseSearch(contracts, system, context).run(questions, tracks);
  if (!isFound && !context.obstacle.empty())
    return problem(context.obstacle);
  return isFound;
}

} // namespace tenon::rely
