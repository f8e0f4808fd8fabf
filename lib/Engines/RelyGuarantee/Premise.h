//===- Premise.h - One premise of a proof by rely and guarantee -----------===//
//
// A premise runs those parts of its subject that have no contract. In parallel, each *copy* (an instance of a
// definition with contracts) does whatever its guarantees allow, and the environment whatever the subject's assumptions
// allow. Each copy has a premise of its own.
//
// Soundness: take a shortest run of the real subject that violates a clause or the goal, or reaches ERROR. Its earlier
// steps satisfy all assumptions, so each copy is in a state that its own premise has reached. The last step therefore
// satisfies the guarantees of the copy that takes it. Then the run is one of this premise, which has found no such
// step.
//
// A variable that a clause of another part reads counts as a shared variable that only its owner writes. It exists in
// this premise from the start, so it keeps its initial value until its thread is spawned, and its last value after the
// join.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_ENGINES_RELYGUARANTEE_PREMISE_H
#define TENON_LIB_ENGINES_RELYGUARANTEE_PREMISE_H

#include "Conditions.h"
#include "CopySteps.h"
#include "Exploration.h"
#include "PremisePlan.h"

#include "tenon/Check/Goals/Answer.h"

namespace tenon::rely {

class Premise;

/// The maximum number of situations (Exploration.h) that is explored when parts are composed instead of replaced by
/// contracts.
constexpr size_t FewSituations = 4096;

/// The equal copies of a definition, which share one premise.
struct Part {
  std::unique_ptr<Premise> premise;
  std::vector<uint32_t> copies = {};
  Bdd starts = {};          ///< The values of shared variables and arguments with which a copy can start.
  Bdd violatingStarts = {}; ///< The start values with which an assumption is false.
};

class Premise {
public:
  Premise(Subject given, Context &context);
  /// The variables of the plan must already be placed in the BDD order.
  Premise(std::shared_ptr<PremisePlan> ordered, Context &context);
  Premise(const Premise &) = delete;
  Premise &operator=(const Premise &) = delete;

  /// Returns the states that the declarations of the shared variables and `initially` allow.
  Bdd declaredStart() const;
  /// Decides this premise and those of its parts. The verdict is unknown after more than `most` situations.
  void check(Bdd start, size_t most = SIZE_MAX);
  /// Used instead of check() if the parts' contracts are not trusted. Computes Part::starts, assuming that each copy
  /// stores arbitrary values to the variables that its code writes.
  void findAllStarts();
  /// Returns true if check() has reached all states in which the subject starts with these values.
  bool covers(const Bdd &start) const;
  /// Returns the values of shared variables and arguments that a part gets if it starts in these states.
  Bdd startsOf(const Premise &part, const Bdd &states) const;
  Part &partOf(uint32_t copy) { return parts[plan->partNumbers[copy]]; }
  const Part &partOf(uint32_t copy) const { return parts[plan->partNumbers[copy]]; }
  /// Returns the states in which an invariant may be false, given what is known about the variables of the copies.
  Bdd statesViolating(const Condition &goal, const Situation &situation) const;

  Context &context;
  const std::shared_ptr<PremisePlan> plan;
  const Subject &original = plan->original, &subject = plan->subject;
  const PremisePrograms &lowered = plan->lowered;
  SymbolicSystem symbolic;
  const Conditions conditions;
  Exploration exploration;
  Bdd ownStart; ///< The initial values of all cells but the shared ones.
  std::vector<Part> parts;
  std::vector<CopySteps> stepsOfEachCopy; ///< The steps of each single copy.
  std::vector<Bdd> finalStates;           ///< The states in which each copy may have ended.

  /// The verdict. It is unset before check(), and if a part has failed.
  std::optional<Verdict> verdict;
  const Part *failedPart = nullptr;
  std::optional<Path> fault;
  /// True if the abstraction of a copy has contributed to the start values of threads, so some may be spurious.
  bool mayHaveSpuriousStarts = false;

private:
  /// The edges and conditions shared by all situations with the same running copies.
  struct EnvironmentEdges {
    std::vector<Edge> tests;
    std::vector<Bdd> assumptionViolations;
    Edge copies, environment;
  };

  void addParts();
  void prepareSteps();
  bool checkParts();
  bool addStartsOfThreads();
  void addStarts(uint32_t copy, const Bdd &states);
  void addStartsOfComposed(const Bdd &start);
  Situation firstSituation() const;
  CopySteps stepsOfCopies(llvm::ArrayRef<uint32_t> running);
  Edge edgeOf(const CopySteps &crowd) const;
  Edge startEdge() const;
  Edge edgeOf(const Move &move, const Situation &situation, llvm::ArrayRef<Bdd> assumptionViolations) const;
  const EnvironmentEdges &environmentEdgesOf(const Situation &situation);
  std::vector<Edge> edgesFrom(const Situation &situation);

  Bdd nothingChanges;
  Edge environment{Edge::Kind::Environment};
  std::vector<Bdd> violationsByAny, violationsByPrograms; ///< The steps that violate each condition.
  std::map<std::vector<uint32_t>, CopySteps> stepsByCopies;
  std::map<std::vector<uint32_t>, EnvironmentEdges> edgesByRunning; ///< Keyed by the running copies.
};

/// Returns true if a premise's failure may be spurious: more knowledge about its copies could rule it out.
bool mayFailSpuriously(const Premise &premise);

/// Checks a premise using contracts. If those of its parts do not suffice, replaces it by a premise with the parts
/// themselves if that is small, and otherwise by one that tracks their variables.
void checkOrCompose(std::unique_ptr<Premise> &premise, const Bdd &start);

} // namespace tenon::rely

#endif // TENON_LIB_ENGINES_RELYGUARANTEE_PREMISE_H
