//===- Premise.h - One premise of a proof by rely and guarantee -----------===//
//
// A premise runs the parts of its subject that have no contract. Beside them, each copy does whatever its guarantees
// allow, and the environment whatever the subject's assumptions allow. Each copy has a premise of its own.
//
// Take a shortest run of the real subject that breaks any clause or the goal, or reaches ERROR. Its earlier steps keep
// all assumptions, so each copy is in a state that its own premise has reached. The last step therefore keeps the
// guarantees of its mover. Then the run is one of this premise, which has found no such step.
//
// A variable that a clause of another part reads counts as a shared one that only its owner writes. This premise has it
// from the beginning, so it keeps its initial value until its thread is spawned, and its last one after the join.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_ENGINES_RELYGUARANTEE_PREMISE_H
#define TENON_LIB_ENGINES_RELYGUARANTEE_PREMISE_H

#include "Conditions.h"
#include "Crowd.h"
#include "Exploration.h"
#include "PremisePlan.h"

#include "tenon/Check/Goals/Answer.h"

namespace tenon::rely {

class Premise;

/// Parts are composed only as long as they have no more situations together.
constexpr size_t FewSituations = 4096;

/// The equal copies of a definition.
struct Part {
  std::unique_ptr<Premise> premise;
  std::vector<uint32_t> copies = {};
  Bdd starts = {};      ///< The values of its shared variables and arguments with which a copy can begin.
  Bdd wrongStarts = {}; ///< With these, an assumption is false.
};

class Premise {
public:
  Premise(Subject given, Context &context);
  /// The variables of the plan must have their places in the order.
  Premise(std::shared_ptr<PremisePlan> ordered, Context &context);
  Premise(const Premise &) = delete;
  Premise &operator=(const Premise &) = delete;

  /// The states that the declarations of the shared variables and `initially` allow.
  Bdd declaredStart() const;
  /// Decides this premise and those of its parts. The verdict is unknown after more than `most` situations.
  void check(Bdd start, size_t most = SIZE_MAX);
  /// Takes the place of check() where the parts are not trusted. It finds Part::starts if each copy stores any values
  /// to the variables that its code writes.
  void findAllStarts();
  /// Whether check() has reached all states in which the subject begins with these values.
  bool covers(const Bdd &start) const;
  /// The values of its shared variables and arguments that a part gets if it begins in these states.
  Bdd startsOf(const Premise &part, const Bdd &states) const;
  Part &partOf(uint32_t copy) { return parts[plan->partNumbers[copy]]; }
  const Part &partOf(uint32_t copy) const { return parts[plan->partNumbers[copy]]; }
  /// The states in which an invariant may be false, by what is known of the variables of the copies.
  Bdd statesAgainst(const Condition &goal, const Situation &situation) const;

  Context &context;
  const std::shared_ptr<PremisePlan> plan;
  const Subject &original = plan->original, &subject = plan->subject;
  const Cast &cast = plan->cast;
  Scene scene;
  const Conditions conditions;
  Exploration exploration;
  Bdd ownStart; ///< The initial values of all cells but the shared ones.
  std::vector<Part> parts;
  std::vector<Crowd> singles; ///< Each copy by itself.
  std::vector<Bdd> ends;      ///< The states in which each copy may have ended.

  /// It is not set before check(), nor if a part has failed.
  std::optional<Verdict> verdict;
  const Part *failedPart = nullptr;
  std::optional<Path> fault;
  bool mayHaveFalseStarts = false; ///< What stands in for a copy has had a share in the starts of threads so far.

private:
  /// What the situations with the same running copies have in common.
  struct Surroundings {
    std::vector<Edge> tests;
    std::vector<Bdd> disturbances;
    Edge copies, environment;
  };

  void addParts();
  void prepareSteps();
  bool checkParts();
  bool addStartsOfThreads();
  void addStarts(uint32_t copy, const Bdd &states);
  void addStartsOfComposed(const Bdd &start);
  Situation firstSituation() const;
  Crowd crowdOf(llvm::ArrayRef<uint32_t> running);
  Edge edgeOf(const Crowd &crowd) const;
  Edge startEdge() const;
  Edge edgeOf(const Move &move, const Situation &situation, llvm::ArrayRef<Bdd> disturbances) const;
  const Surroundings &surroundingsOf(const Situation &situation);
  std::vector<Edge> edgesFrom(const Situation &situation);

  Bdd nothingChanges;
  Edge environment{Edge::Kind::Environment};
  std::vector<Bdd> wrongForAll, wrongForPrograms; ///< The steps that break each condition.
  std::map<std::vector<uint32_t>, Crowd> crowds;
  std::map<std::vector<uint32_t>, Surroundings> surroundings; ///< By the running copies.
};

/// Whether a premise has failed in a way that more knowledge about its copies could rule out.
bool mayFailFalsely(const Premise &premise);

/// Checks a premise with contracts. If those of its parts do not suffice, a premise that has the parts themselves takes
/// its place, provided that this one is small. Otherwise, one that tracks their variables does.
void checkOrCompose(std::unique_ptr<Premise> &premise, const Bdd &start);

} // namespace tenon::rely

#endif // TENON_LIB_ENGINES_RELYGUARANTEE_PREMISE_H
