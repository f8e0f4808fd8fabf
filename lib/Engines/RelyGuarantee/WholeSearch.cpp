//===- WholeSearch.cpp - A short search of the whole system ---------------===//

#include "WholeSearch.h"

#include "GoalMonitor.h"

#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon::rely {

static ProgramEvidence searchWhole(const Task &task, const Budget &budget) {
  Lowering &lowering = *task.lowering;
  const Question &question = *task.question;
  const SystemModel &system = *lowering.theModel().findSystem(question.system);
  Lowered<ProgramSystem> programs = lowerSystem(system, lowering, {.keepsChoices = true});
  ProgramEvidence found;
  found.reason = programs.error_or({}).reason;
  if (!programs || !addGoalMonitor(*programs, system, question, lowering))
    return found;
  programs->cuts = CutSteps::Vanish;
  Certification certification = std::min(task.certification, Certification::IfAffordable);
  Finding finding =
      decide({.aim = SafetyAim(), .programs = &*programs, .certification = certification}, *task.engines, budget);
  if (auto *evidence = std::get_if<ProgramEvidence>(&finding.result))
    found = std::move(*evidence);
  if (finding.certificate)
    found.certified = finding.certificate(budget);
  // Any ERROR of the system violates a property, but leaves a formula undecided.
  if (found.counterexample && lowering.theModel().findAssertion(question.property) &&
      found.counterexample->failingComponent != programs->monitor->program.name) {
    found = {};
    found.reason = "the system can reach ERROR";
  }
  return found;
}

void decideByWholeSearch(AssumeGuaranteeEvidence &evidence, const Task &task, const Budget &budget) {
  Budget share;
  share.inherit(budget);
  ProgramEvidence found = searchWhole(task, share);
  static_cast<Claim &>(evidence) = found;
  evidence.contracts.emplace().premises.push_back(
      {task.question->system, {}, {}, {}, found.verdict, found.statistics, {}, 0, {}});
}

ProgramEvidence searchBriefly(const Task &task, const Budget &budget) {
  Budget share;
  share.inherit(budget);
  share.limitWork(tuning::MaxContractBugSearchWork);
  return searchWhole(task, share);
}

void addBriefSearchResult(AssumeGuaranteeEvidence &evidence, ProgramEvidence found, const Task &task,
                          const Budget &budget) {
  const std::string &system = task.question->system;
  Budget::Limit limit = budget.exceeded();
  if (evidence.verdict == Verdict::Holds) {
    evidence.certified = found.verdict == Verdict::Violated ? false : found.certified;
    if (!evidence.certified)
      evidence.notes.push_back("not certified: " + (limit == Budget::Limit::None
                                                        ? system + " is too large for the independent check"
                                                        : budget.describe(limit)));
  } else if (found.verdict == Verdict::Violated) {
    evidence.verdict = Verdict::Violated;
    // The goal is really violated, so the reason must not suggest a higher limit or a stronger guarantee.
    if (!evidence.contracts)
      evidence.reason.clear();
    else if (evidence.contracts->premises.back().copies.empty())
      evidence.reason = "no part breaks its contract by itself";
    evidence.counterexample = std::move(found.counterexample);
    evidence.certified = found.certified;
    evidence.notes.push_back("a search of all of " + system + " has found the violation");
  } else if (found.verdict == Verdict::Holds) {
    evidence.notes.push_back("a search of all of " + system + " shows that the goal holds, so only the proof fails");
  } else if (limit == Budget::Limit::None) {
    evidence.notes.push_back("a short search of all of " + system + " has found no violation");
  }
}

} // namespace tenon::rely
