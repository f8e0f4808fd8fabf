//===- Nesting.cpp - Proves a composition's contract from its parts -------===//

#include "Nesting.h"

#include "ProofReport.h"

using namespace llvm;

namespace tenon {

ContractChecker::ContractChecker(const LeafNetwork &whole, const Task &task)
    : whole(whole), task(task), discardedDiagnostics(task.lowering->theDiagnostics().sourceManager()),
      quietLowering(task.lowering->theModel(), discardedDiagnostics, task.lowering->theBudget(),
                    task.lowering->language()) {
  for (const Goal &goal : quietLowering.theModel().goals)
    if (goal.contract)
      definitions.insert(goal.subject.text);
  for (const Goal &goal : quietLowering.theModel().goals)
    if (goal.contract && !goal.contract->conditions.empty())
      definitions.erase(goal.subject.text);
}

ContractChecker::Outcome ContractChecker::proveFrom(ArrayRef<Copy> parts, ArrayRef<Obligation> obligations,
                                                    const Copy &copy, const Clauses &clauses, const Budget &budget) {
  ContractReport report;
  std::optional<bool> certified = true;
  for (const Obligation &obligation : obligations) {
    PremiseResult result = decideAndReport(obligation, parts[obligation.copy], report, budget);
    if (result.verdict != Verdict::Holds)
      return {std::move(result), {}};
    mergeCertified(certified, result.certified);
  }
  DenseSet<uint32_t> replaced;
  for (const Copy &part : parts)
    replaced.insert(part.leaves.begin(), part.leaves.end());
  std::vector<Component> subject = contractAbstractions(parts, obligations, whole);
  for (uint32_t leaf : copy.leaves)
    if (!replaced.contains(leaf))
      subject.push_back(whole.network.components[leaf]);
  PremiseResult result = decidePremiseInGroups(inductivePremise(std::move(subject), clauses, whole), task, budget);
  mergeCertified(result.certified, certified);
  if (copy.isWholeNetwork)
    addReliances(report, parts, obligations, whole);
  return {std::move(result), std::move(report)};
}

ContractChecker::Outcome ContractChecker::decide(const Copy &copy, const Clauses &clauses, const Budget &budget) {
  auto byComposing = [&](const Budget &limits) {
    return Outcome{decidePremiseCached(inductivePremise(copy, clauses, whole), task, limits), {}};
  };
  std::vector<Copy> parts;
  if (count_if(copy.leaves, [&](uint32_t leaf) {
        return !isBufferOrMemory(whole.system.leaves[leaf]) && !whole.system.leaves[leaf].parent;
      }) > 1)
    consumeError(copiesOf(definitions, whole, *task.lowering, &copy).moveInto(parts));
  Lowered<std::vector<Obligation>> obligations = obligationsOf(parts, whole, quietLowering, /*isStrict=*/false);
  if (parts.empty() || !obligations)
    return byComposing(budget);
  // Alternate between using the parts' contracts and composing the parts. The product of weak guarantees can be far larger
  // than the product of the parts themselves.
  constexpr Work FirstTurn = 4'000 * WorkPerMillisecond, Growth = 4;
  for (Work turn = FirstTurn; budget.exceeded() == Budget::Limit::None; turn *= Growth) {
    Budget forParts, forWhole;
    forParts.inherit(budget);
    forParts.limitWork(turn);
    Outcome outcome = proveFrom(parts, *obligations, copy, clauses, forParts);
    if (outcome.result.verdict == Verdict::Holds)
      return outcome;
    if (outcome.result.violation || forParts.exceeded() != Budget::Limit::States)
      break;
    forWhole.inherit(budget);
    forWhole.limitWork(turn / 2);
    if (outcome = byComposing(forWhole); outcome.result.verdict != Verdict::Unknown)
      return outcome;
  }
  return byComposing(budget);
}

PremiseResult ContractChecker::decideAndReport(const Obligation &obligation, const Copy &copy, ContractReport &report,
                                               const Budget &budget) {
  Outcome outcome = decide(copy, obligation.clauses, budget);
  // List the premises about the parts only once, even if the composition has several contracts.
  bool areListed = any_of(report.premises, [&](const ContractReport::Premise &other) {
    return other.goal != obligation.goal && other.engine == ContractsMethod && other.copies.back() == copy.name;
  });
  if (!areListed)
    for (const ContractReport::Premise &premise : outcome.reportOfParts.premises)
      addPremise(report, premise);
  if (!outcome.reportOfParts.premises.empty())
    outcome.result.engine = ContractsMethod;
  addPremise(report, reportOf(outcome.result, obligation, copy, *whole.network.table));
  return std::move(outcome.result);
}

} // namespace tenon
