//===- tenon/Check/Goals/Evidence.h - The results of engines --------------===//
//
// A search of a network returns its own result type. The other engines return one of the types here. None of them knows
// the names or the expectation of its question; answerFrom() and the checker add those.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CHECK_GOALS_EVIDENCE_H
#define TENON_CHECK_GOALS_EVIDENCE_H

#include "tenon/Check/Goals/Answer.h"

namespace tenon {

/// An engine's verdict. The members here and in the derived types have the same meaning as in Answer.
struct Claim {
  Verdict verdict = Verdict::Unknown;
  std::string reason;
  std::optional<Run> counterexample;
  std::optional<bool> certified; ///< Set if the engine had to certify the claim itself, while it still held the proof.
  std::vector<std::string> notes;
  std::optional<UnconfirmedVerdict> unconfirmed =
      {}; ///< Set if a found verdict was downgraded to Unknown. `reason` then has its text.
};

/// The result of checking whether programs reach ERROR or a deadlock.
struct ProgramEvidence : Claim {
  llvm::StringRef prover; ///< The technique that has decided, if the engine has several.
  std::optional<InvariantReport> invariant;
  SearchStatistics statistics;
  /// True if `statistics` is meaningful.
  bool hasStatistics = false;
  bool isSmallAndFullyExplored = false; ///< True if the system is so small that a search without reductions has visited
                                        ///< all states, and could list them.
  std::optional<bool> reachesError;
  /// True if the programs without their monitor were also proved to reach neither ERROR nor a deadlock.
  bool isErrorAndDeadlockFree = false;
  /// Whether the programs' `bound` cuts off a step. It is set once the search has seen such a step, or all steps.
  std::optional<bool> hitsBound = {};
  bool hasCountsOfOtherGoal = false; ///< True if `statistics` include the states of another goal's monitor.
  std::vector<std::string> verboseNotes = {};
  std::vector<std::string> changedVariables = {}; ///< The qualified names of variables that the search has seen change.
};

/// The outcome of an assume-guarantee rule.
struct AssumeGuaranteeEvidence : Claim {
  llvm::StringRef rule; ///< The name of the assume-guarantee rule, or `assumption` if the user's assumptions about data
                        ///< were checked.
  /// True if the claim is that the property simulates the system. A violation then has a `counterexampleTree`.
  bool isSimulation = false;
  std::optional<std::vector<ActionTree>> counterexampleTree;
  std::vector<AssumptionReport> assumptions;
  std::optional<uint64_t> iterations, membershipQueries, equivalenceQueries, satVariables, satClauses;
  std::optional<ContractReport> contracts;
};

/// The computed interface of a component, or the verdict on an interface that the user gave.
struct InterfaceEvidence : Claim {
  llvm::StringRef technique; ///< `construct`, `learn`, `maymust` or `given`.
  std::optional<InterfaceReport> report;
  std::optional<uint64_t> membershipQueries, equivalenceQueries;
};

/// Each overload converts an engine's evidence into an answer. The one for programs leaves the names of the system and
/// the property to the checker, because one search can answer several questions.
Answer answerFrom(ProgramEvidence evidence);
Answer answerFrom(AssumeGuaranteeEvidence evidence, llvm::StringRef system, llvm::StringRef property);
Answer answerFrom(InterfaceEvidence evidence, llvm::StringRef system, llvm::StringRef property);

} // namespace tenon

#endif // TENON_CHECK_GOALS_EVIDENCE_H
