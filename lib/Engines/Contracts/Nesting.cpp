//===- Nesting.cpp - Proves a composition's contract from its parts -------===//

#include "Nesting.h"

#include "ProofReport.h"

#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon {

ContractChecker::ContractChecker(const LeafNetwork &whole, const Task &task)
    : wholeSystem(whole), task(task), discardedDiagnostics(task.lowering->theDiagnostics().sourceManager()),
      quietLowering(task.lowering->theModel(), discardedDiagnostics, task.lowering->theBudget(),
                    task.lowering->language()) {
  for (const Goal &goal : quietLowering.theModel().goals)
    if (goal.contract)
      definitionsWithContracts.insert(goal.subject.text);
  for (const Goal &goal : quietLowering.theModel().goals)
    if (goal.contract && !goal.contract->conditions.empty())
      definitionsWithContracts.erase(goal.subject.text);
}

ContractChecker::Outcome ContractChecker::proveFromContractsOfParts(ArrayRef<DefinitionCopy> parts,
                                                                    ArrayRef<Obligation> obligations,
                                                                    const DefinitionCopy &copy, const Clauses &clauses,
                                                                    const Budget &budget) {
  ContractReport report;
  std::optional<bool> certified = true;
  for (const Obligation &obligation : obligations) {
    PremiseResult result = decideAndReport(obligation, parts[obligation.copyIndex], report, budget);
    if (result.verdict != Verdict::Holds)
      return {std::move(result), {}};
    mergeCertified(certified, result.certified);
  }
  DenseSet<uint32_t> replaced;
  for (const DefinitionCopy &part : parts)
    replaced.insert(part.leaves.begin(), part.leaves.end());
  std::vector<Component> subject = contractAbstractions(parts, obligations, wholeSystem);
  for (uint32_t leaf : copy.leaves)
    if (!replaced.contains(leaf))
      subject.push_back(wholeSystem.network.components[leaf]);
  PremiseResult result =
      decidePremiseInGroups(inductivePremise(std::move(subject), clauses, wholeSystem), task, budget);
  mergeCertified(result.certified, certified);
  if (copy.isWholeNetwork)
    addDependenciesToReport(report, parts, obligations, wholeSystem);
  return {std::move(result), std::move(report)};
}

ContractChecker::Outcome ContractChecker::decide(const DefinitionCopy &copy, const Clauses &clauses,
                                                 const Budget &budget) {
  auto byComposing = [&](const Budget &limits) {
    return Outcome{decidePremiseCached(inductivePremise(copy, clauses, wholeSystem), task, limits), {}};
  };
  std::vector<DefinitionCopy> parts;
  if (count_if(copy.leaves, [&](uint32_t leaf) {
        return !isBufferOrMemory(wholeSystem.system.leaves[leaf]) && !wholeSystem.system.leaves[leaf].parentLeafIndex;
      }) > 1)
    consumeError(copiesOf(definitionsWithContracts, wholeSystem, *task.lowering, &copy).moveInto(parts));
  Lowered<std::vector<Obligation>> obligations = obligationsOf(parts, wholeSystem, quietLowering, /*isStrict=*/false);
  if (parts.empty() || !obligations)
    return byComposing(budget);
  // Alternate between using the parts' contracts and composing the parts. The product of weak guarantees can be far
  // larger than the product of the parts themselves.
  for (Work turn = tuning::FirstNestedContractTurnWork; budget.exceeded() == Budget::Limit::None;
       turn *= tuning::NestedContractTurnGrowth) {
    Budget forParts, forWhole;
    forParts.inherit(budget);
    forParts.limitWork(turn);
    Outcome outcome = proveFromContractsOfParts(parts, *obligations, copy, clauses, forParts);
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

PremiseResult ContractChecker::decideAndReport(const Obligation &obligation, const DefinitionCopy &copy,
                                               ContractReport &report, const Budget &budget) {
  Outcome outcome = decide(copy, obligation.clauses, budget);
  // List the premises about the parts only once, even if the composition has several contracts.
  bool areListed = any_of(report.premises, [&](const ContractReport::Premise &other) {
    return other.goalIndex != obligation.goalIndex && other.engine == ContractsMethod &&
           other.copies.back() == copy.name;
  });
  if (!areListed)
    for (const ContractReport::Premise &premise : outcome.reportOfParts.premises)
      addPremise(report, premise);
  if (!outcome.reportOfParts.premises.empty())
    outcome.result.engine = ContractsMethod;
  addPremise(report, reportOf(outcome.result, obligation, copy, *wholeSystem.network.table));
  return std::move(outcome.result);
}

} // namespace tenon
