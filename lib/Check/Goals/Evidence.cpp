//===- Evidence.cpp - From evidence to answers ----------------------------===//

#include "tenon/Check/Goals/Evidence.h"

using namespace llvm;

namespace tenon {

/// Moves the members that all kinds of evidence share into a new answer.
static Answer moveClaimIntoAnswer(Claim &claim, StringRef system, StringRef property) {
  Answer answer;
  answer.system = system;
  answer.property = property;
  answer.verdict = claim.verdict;
  answer.reason = std::move(claim.reason);
  answer.unconfirmed = std::move(claim.unconfirmed);
  answer.counterexample = std::move(claim.counterexample);
  answer.certified = claim.certified;
  answer.notes = std::move(claim.notes);
  return answer;
}

Answer answerFrom(ProgramEvidence evidence) {
  Answer answer = moveClaimIntoAnswer(evidence, "", "");
  answer.engine = evidence.prover;
  if (evidence.invariant)
    answer.evidence = std::move(*evidence.invariant);
  answer.statistics = evidence.statistics;
  answer.hasStatistics = evidence.hasStatistics;
  answer.verboseNotes = std::move(evidence.verboseNotes);
  answer.reachesError = evidence.reachesError;
  answer.hitsBound = evidence.hitsBound;
  answer.hasCountsOfOtherGoal = evidence.hasCountsOfOtherGoal;
  answer.changedVariables = std::move(evidence.changedVariables);
  return answer;
}

Answer answerFrom(AssumeGuaranteeEvidence evidence, StringRef system, StringRef property) {
  Answer answer = moveClaimIntoAnswer(evidence, system, property);
  answer.kind = evidence.isSimulation ? CheckKind::Simulation : CheckKind::Safety;
  answer.method = evidence.rule;
  answer.counterexampleTree = std::move(evidence.counterexampleTree);
  answer.assumptions = std::move(evidence.assumptions);
  answer.iterations = evidence.iterations;
  answer.membershipQueries = evidence.membershipQueries;
  answer.equivalenceQueries = evidence.equivalenceQueries;
  answer.satVariables = evidence.satVariables;
  answer.satClauses = evidence.satClauses;
  if (evidence.contracts)
    answer.evidence = std::move(*evidence.contracts);
  return answer;
}

Answer answerFrom(InterfaceEvidence evidence, StringRef system, StringRef property) {
  Answer answer = moveClaimIntoAnswer(evidence, system, property);
  answer.kind = CheckKind::Interface;
  answer.method = evidence.technique;
  if (evidence.report)
    answer.evidence = std::move(*evidence.report);
  answer.membershipQueries = evidence.membershipQueries;
  answer.equivalenceQueries = evidence.equivalenceQueries;
  return answer;
}

} // namespace tenon
