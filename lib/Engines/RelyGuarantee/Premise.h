//===- Premise.h - One premise of a proof by rely and guarantee -----------===//
//
// A premise checks a *subject*: a system with a goal, or a definition with contracts. It runs the code of those parts
// of the subject that have no contract. In parallel, each *copy* (an instance of a definition with contracts) does
// whatever its guarantees allow, and the environment whatever the subject's assumptions allow. Each copy has a premise
// of its own.
//
// Soundness: take a shortest run of the real subject that violates a clause or the goal, or reaches ERROR. The steps
// before the last satisfy all assumptions, so each copy is in a state that its own premise has reached. The last step
// therefore satisfies the guarantees of the copy that takes it. So this premise has the run too, and finds the
// violation.
//
// A local variable that another thread's clause reads counts as a shared variable that only its owner writes. It has
// its initial value until its thread is spawned, and its last value after the join.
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

/// A set of equal instances of a definition with contracts, which share one premise.
struct PremisePart {
  std::unique_ptr<Premise> premise;
  std::vector<uint32_t> copyIndices = {};
  Bdd startStates = {}; ///< The values of shared variables and arguments with which an instance can start.
  Bdd startsViolatingAssumptions = {}; ///< The start values with which an assumption is false.
};

class Premise {
public:
  Premise(Subject given, Context &context);
  /// Builds the premise from a plan whose variables have already been placed in the BDD order.
  Premise(std::shared_ptr<PremisePlan> ordered, Context &context);
  Premise(const Premise &) = delete;
  Premise &operator=(const Premise &) = delete;

  /// Returns the states that the declarations of the shared variables and `initially` allow.
  Bdd declaredInitialStates() const;
  /// Decides this premise and those of its parts. The verdict is unknown after more than `most` control states.
  void check(Bdd start, size_t most = SIZE_MAX);
  /// Over-approximates PremisePart::startStates without relying on the parts' contracts: each instance may store
  /// arbitrary values to the variables that its code writes. Call this instead of check().
  void findAllStarts();
  /// Returns true if check() has already reached all initial states that have these start values.
  bool coversStartStates(const Bdd &start) const;
  /// Returns the values of shared variables and arguments that a part gets if it starts in these states.
  Bdd projectToPartStart(const Premise &part, const Bdd &states) const;
  PremisePart &partOf(uint32_t copy) { return parts[plan->partIndexOfCopy[copy]]; }
  const PremisePart &partOf(uint32_t copy) const { return parts[plan->partIndexOfCopy[copy]]; }
  /// Returns the states in which an invariant may be false, for some possible values of the omitted local variables of
  /// instances with contracts.
  Bdd statesViolating(const Condition &goal, const ControlState &controlState) const;

  Context &context;
  const std::shared_ptr<PremisePlan> plan;
  const Subject &originalSubject = plan->originalSubject, &subject = plan->subject;
  const PremisePrograms &loweredSubject = plan->loweredSubject;
  SymbolicSystem symbolicSystem;
  const PremiseConditions conditions;
  Exploration exploration;
  Bdd initialLocalValues; ///< The initial values of all variables but the shared ones.
  std::vector<PremisePart> parts;
  std::vector<CopySteps> stepsOfEachCopy; ///< For each instance with a contract, the steps that the contract allows.
  std::vector<Bdd> finalStatesOfEachCopy; ///< For each instance with a contract, the states in which it may have ended.

  /// The verdict. It is unset before check(), and if a part has failed.
  std::optional<Verdict> verdict;
  const PremisePart *failedPart = nullptr;
  std::optional<Path> counterexample;
  /// True if the start values of threads depend on steps that a contract allows, so some may be spurious.
  bool mayHaveSpuriousStarts = false;

private:
  /// The edges and conditions shared by all control states with the same running instances.
  struct EnvironmentEdges {
    std::vector<Edge> invariantChecks;
    std::vector<Bdd> assumptionViolations;
    Edge guaranteeEdge, environmentEdge;
  };

  void createPremisesOfParts();
  void encodeEnvironmentAndViolations();
  bool checkParts();
  bool addStartsOfSpawnedParts();
  void addStartStates(uint32_t copy, const Bdd &states);
  void addStartsOfComposedParts(const Bdd &start);
  ControlState initialControlState() const;
  CopySteps stepsOfCopies(llvm::ArrayRef<uint32_t> running);
  Edge edgeOf(const CopySteps &copySteps) const;
  Edge startEdge() const;
  Edge edgeOf(const SymbolicStep &move, const ControlState &controlState,
              llvm::ArrayRef<Bdd> assumptionViolations) const;
  const EnvironmentEdges &environmentEdgesOf(const ControlState &controlState);
  std::vector<Edge> edgesFrom(const ControlState &controlState);

  Bdd identityRelation;
  Edge baseEnvironmentEdge{Edge::Kind::Environment};
  std::vector<Bdd> forbiddenForAllSteps,
      forbiddenForProgramSteps; ///< For each checked condition, the steps that violate it. The second list applies to
                                ///< steps of code, and adds foreign unlocks and the parts' assumptions about actions.
  std::map<std::vector<uint32_t>, CopySteps> combinedStepsCache;
  std::map<std::vector<uint32_t>, EnvironmentEdges>
      environmentEdgeCache; ///< A cache for environmentEdgesOf(), keyed by the running instances.
};

/// Returns true if a premise's failure may be spurious: a more precise abstraction of its parts could rule it out.
bool mayFailSpuriously(const Premise &premise);

/// Checks a premise with its parts replaced by their contracts. If that fails, replaces `premise` by one that runs the
/// parts' code, or, if that is too large, by one that tracks the parts' local variables.
void checkWithRefinement(std::unique_ptr<Premise> &premise, const Bdd &start);

} // namespace tenon::rely

#endif // TENON_LIB_ENGINES_RELYGUARANTEE_PREMISE_H
