//===- Vacuity.cpp - Detects vacuous contracts ----------------------------===//

#include "Vacuity.h"

#include "tenon/Lower/Processes/Participants.h"
#include "tenon/Support/LabelSets.h"

using namespace llvm;

namespace tenon {

/// Checks that a premise, which must not reach ERROR itself, never takes any of these rules.
static Verdict checkRulesNeverOccur(Network premise, ArrayRef<LabelId> rules, const Task &like, const Budget &budget) {
  LtsBuilder never(premise.table);
  StateId start = never.addState();
  for (LabelId rule : rules)
    never.add(start, rule, ErrorState);
  premise.components.push_back({"NEVER", std::make_shared<const Lts>(never.build("NEVER"))});
  return decide({.aim = SafetyAim(), .network = &premise, .jobs = like.jobs}, *like.engines, budget).verdict();
}

std::string whyVacuous(const DefinitionCopy &copy, const Clauses &clauses, const LeafNetwork &alone, const Task &task,
                       const Budget &budget) {
  std::vector<LabelId> rules, labels;
  for (auto [number, guarantee] : enumerate(clauses.guarantees)) {
    auto allowed = transitionLabelsOf(*guarantee.lts, /*isProperty=*/true);
    // A protocol is split into a guarantee and an assumption, each of which lets pass the steps that the other forbids.
    // So a step is only allowed if both allow it.
    auto assumed = number < clauses.protocolCount
                       ? transitionLabelsOf(*clauses.assumptions[number].lts, /*isProperty=*/true)
                       : allowed;
    DenseSet<LabelId> both(assumed.begin(), assumed.end());
    copy_if(allowed, std::back_inserter(rules), [&](LabelId rule) { return both.contains(rule); });
  }
  erase_if(rules, [&](LabelId rule) { return alone.failingRules.contains(rule); });
  // If the guarantees only forbid actions, any visible action of the definition makes them non-vacuous.
  bool onlyForbids = rules.empty();
  if (onlyForbids && !clauses.assumptions.empty())
    copy_if(make_first_range(copy.localLabelsOfRule), std::back_inserter(rules),
            [&](LabelId rule) { return alone.network.visibleLabelOf(rule) != LabelTable::Tau; });
  if (rules.empty() ||
      checkRulesNeverOccur(inductivePremise(copy, clauses, alone), rules, task, budget) != Verdict::Holds)
    return "";
  if (onlyForbids)
    return checkRulesNeverOccur(inductivePremise(copy, {}, alone), rules, task, budget) == Verdict::Violated
               ? "the assumptions let " + copy.name + " do no action"
               : "";
  append_range(labels, map_range(rules, [&](LabelId rule) { return alone.network.labelOf(rule); }));
  alone.network.table->sortUnique(labels);
  return "the guarantees watch " + describeActions(labels, *alone.network.table) + ", which " + copy.name +
         " never does" + (clauses.assumptions.empty() ? "" : " under its assumptions");
}

} // namespace tenon
