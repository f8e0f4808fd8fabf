//===- ProofReport.cpp - The report of a proof by contracts ---------------===//

#include "ProofReport.h"

using namespace llvm;

namespace tenon {

ContractReport::Premise reportOf(const PremiseResult &result, std::string subject) {
  return {std::move(subject), {}, {}, {}, result.verdict, result.statistics, result.engine, 0, {}};
}

ContractReport::Premise reportOf(const PremiseResult &result, const Obligation &obligation, const DefinitionCopy &copy,
                                 const LabelTable &labels) {
  ContractReport::Premise entry =
      reportOf(result, instanceName(copy.instantiation.definition, copy.instantiation.arguments, labels));
  entry.goalIndex = obligation.goalIndex;
  entry.arguments = copy.instantiation.arguments;
  entry.copies = {copy.name};
  const Clauses &clauses = obligation.clauses;
  for (const Component &assumption : drop_begin(clauses.assumptions, clauses.protocolCount))
    entry.assumptions.push_back(assumption.name);
  for (auto [number, guarantee] : enumerate(clauses.guarantees))
    (number < clauses.protocolCount ? entry.followedProtocols : entry.guarantees).push_back(guarantee.name);
  return entry;
}

void addPremise(ContractReport &report, const ContractReport::Premise &premise) {
  auto same = find_if(report.premises, [&](const ContractReport::Premise &other) {
    return other.goalIndex == premise.goalIndex && other.subject == premise.subject && other.verdict == premise.verdict;
  });
  if (same == report.premises.end()) {
    report.premises.push_back(premise);
    return;
  }
  append_range(same->copies, premise.copies);
  if (premise.statistics.states > same->statistics.states)
    same->statistics = premise.statistics;
}

void addDependenciesToReport(ContractReport &report, ArrayRef<DefinitionCopy> copies, ArrayRef<Obligation> obligations,
                             const LeafNetwork &whole) {
  ArrayRef<Component> leaves = whole.network.components;
  std::vector<StringRef> owners;
  DenseMap<LabelId, SmallVector<size_t, 2>> users;
  for (auto [number, leaf] : enumerate(leaves)) {
    owners.emplace_back(leaf.name);
    for (LabelId rule : whole.system.leaves[number].isProperty ? std::vector<LabelId>() : leaf.lts->alphabet().labels())
      users[rule].push_back(number);
  }
  for (const DefinitionCopy &copy : copies)
    for (uint32_t leaf : copy.leaves)
      owners[leaf] = copy.name;
  for (const Obligation &obligation : obligations)
    for (auto [number, assumption] : enumerate(obligation.clauses.assumptions)) {
      if (number < obligation.clauses.protocolCount && !assumption.lts->hasError())
        continue;
      const std::string &name = copies[obligation.copyIndex].name;
      StringSet<> seen{name};
      for (LabelId rule : assumption.lts->alphabet().labels())
        for (size_t leaf : users.lookup(rule))
          if (seen.insert(owners[leaf]).second)
            report.dependencies.push_back({name, assumption.name, owners[leaf].str()});
    }
}

Run premiseRunOf(const Clauses &clauses, const Network &premise, Trace trace) {
  size_t first = clauses.guarantees.size();
  for (Step &step : trace.steps)
    for (ptrdiff_t i = std::ssize(step.movers); i-- > 0;)
      if (step.movers[i] >= first && step.movers[i] < first + clauses.protocolCount &&
          is_contained(step.movers, step.movers[i] - first)) {
        step.movers.erase(step.movers.begin() + i);
        step.targets.erase(step.targets.begin() + i);
      }
  return runOf(premise, trace.steps);
}

} // namespace tenon
