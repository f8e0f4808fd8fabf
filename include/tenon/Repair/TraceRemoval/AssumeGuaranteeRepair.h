//===- tenon/Repair/TraceRemoval/AssumeGuaranteeRepair.h - Verify or repair -===//
//
// Assume-guarantee-repair (Frenkel, Grumberg, Pasareanu and Sheinvald, "Assume, guarantee or repair", 2022, Algorithms
// 1 and 2): an assumption about a component is learned, with which the rest of the system satisfies the property and
// which the component satisfies. An error trace that comes up on the way is taken out of the component, and learning
// goes on.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_REPAIR_TRACEREMOVAL_ASSUMEGUARANTEEREPAIR_H
#define TENON_REPAIR_TRACEREMOVAL_ASSUMEGUARANTEEREPAIR_H

#include "tenon/Engines/Provers/ProgramChecker.h"
#include "tenon/Repair/TraceRemoval/ComponentRepair.h"

#include <functional>

namespace tenon {

/// Where a constraint goes.
enum class Placement {
  /// At the first place where its variables have their values, among those that keep as much good behavior. If some of
  /// these make the system satisfy the property, the first of them is taken.
  Early,
  End, ///< At the end of the error trace, as in the paper.
};

/// Which language is learned.
enum class AssumptionGoal {
  Traces, ///< T(M2), the paper's choice, always regular.
  /// All traces with which the rest satisfies the property. This is more general, but works only without constraints
  /// (Lemma 6).
  Weakest,
  Auto, ///< Weakest where there are no constraints, and some ten thousand queries are enough for it.
};

struct AgrOptions {
  SyntacticMethod method = SyntacticMethod::Approximate;
  Placement place = Placement::Early;
  AssumptionGoal goal = AssumptionGoal::Auto;
  /// For Placement::Early, this tells whether a constraint can be written at this location of the original component.
  /// Places where it can are preferred. If it is empty, all locations qualify.
  std::function<bool(Location)> hasPlaceFor;
  /// Tells whether a constraint can be written in front of these actions of the original component, which begin at one
  /// location.
  std::function<bool(llvm::ArrayRef<ProgramTransition>)> hasPlaceBefore;
  /// Limits the work for each goal of learning. One unit takes about as long as one step of the system.
  uint64_t maxWork = UINT64_MAX;
  unsigned maxRepairs = 200;
  LearnerKind learner = LearnerKind::ObservationTable;
  ProgramCheckOptions check;
};

/// One repair, and what led to it.
struct RepairStep {
  bool inEquivalenceQuery = false; ///< Otherwise in a membership query.
  std::string trace;               ///< The component's part of the error trace, as source.
  std::string constraint;          ///< The constraint found by abduction; empty for a syntactic repair.
  std::string location;            ///< Where the constraint stands, or where the trace ended: an original location.
  std::string shownLocation = {};  ///< The same in the words of the source.
};

struct AgrResult {
  using Outcome = RepairOutcome;
  Outcome outcome = Outcome::Unknown;
  std::optional<ComponentRepair> component; ///< The component with all repairs so far, whatever the outcome.
  std::vector<RepairStep> repairs;
  /// The assumption, for the outcomes Verified, Repaired and Trivial. There is none if the component has states from
  /// which it can no longer accept. It may still fail there, so the system is then checked as a whole.
  std::optional<Dfa> assumption;
  std::shared_ptr<const TraceAlphabet> alphabet; ///< Of the assumption.
  bool isWeakest = false;                        ///< Whether the learner aimed at AssumptionGoal::Weakest.
  LearningStatistics statistics;
  std::vector<std::string> cycle; ///< The steps that error traces repeat, if there is no end to them.
  std::string reason;

  /// Counts the rounds of verification and repair, as the published table does.
  size_t iterations() const { return repairs.size() + 1; }
};

/// Verifies the system, whose monitor is the property, or repairs the component with this position. Ends, whatever the
/// outcome, when maxRepairs are not enough or the budget ends. Deterministic but for these.
AgrResult repairComponent(const ProgramSystem &system, uint32_t component, const AgrOptions &options,
                          const Budget &budget);

/// Removes from the component one violating execution that was found elsewhere, and records the step in `repairs`. The
/// outcome Repaired only means that this execution is gone; the others are as for repairComponent(). No assumption is
/// learned.
AgrResult repairRun(const ProgramSystem &system, uint32_t component, llvm::ArrayRef<SystemStep> run,
                    const AgrOptions &options, const Budget &budget);

/// Whether the component, by itself, has no execution that accepts but the empty one.
bool isTrivial(const ProgramSystem &system, const Program &component, const ProgramCheckOptions &check,
               const Budget &budget);

} // namespace tenon

#endif // TENON_REPAIR_TRACEREMOVAL_ASSUMEGUARANTEEREPAIR_H
