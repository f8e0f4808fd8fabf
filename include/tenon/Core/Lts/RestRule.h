//===- tenon/Core/Lts/RestRule.h - Valid end states and deadlocks ---------===//
//
// This is the only place that decides whether a state without steps is a deadlock or a valid end state, in which the
// system may *rest* (docs/semantics.md, Idle states). The decision needs only a profile of each leaf (a process or
// component of the composition) and the leaf's status in the state, so it works for both LTSs and programs.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CORE_LTS_RESTRULE_H
#define TENON_CORE_LTS_RESTRULE_H

#include "tenon/Core/Lts/Lts.h"

#include "llvm/ADT/STLFunctionalExtras.h"

#include <set>

namespace tenon {

/// The facts about one process or component (a leaf) that RestRule needs to tell valid end states from deadlocks. The
/// labels are synchronization rules, so a channel is one label.
struct RestProfile {
  bool hasEnd = false;
  bool hasIdle = false;
  /// True if the leaf uses a buffer or an operation. It may then stop only in an idle state or END, and not just
  /// because its partners have ended.
  bool needsIdleState = false;
  bool endIsTermination =
      true; ///< True if END counts as termination. As in LTSA, it may not count for a process like `P = END.`
  std::vector<LabelId>
      labels; ///< The leaf's alphabet. Once it is at END, waiting forever for these labels is no deadlock.
  std::vector<LabelId> awaitedLabels; ///< The labels that the leaf may wait for.
  /// The subset of `awaitedLabels` that is hidden inside a server, sorted. A server is a nested composition whose
  /// processes have neither END nor idle states.
  std::vector<LabelId> serverInternalLabels;
  /// For a leaf in a server (see `serverInternalLabels`), whether each of its states offers an action to processes
  /// outside the server.
  std::vector<bool> offersExternalAction;
};

/// Returns the profile of a plain process, that is, one without RestProfile::serverInternalLabels.
RestProfile restProfileOf(const Lts &lts);

/// The condition under which a state without steps is a valid end state and not a deadlock. It is in conjunctive normal
/// form: isSatisfiable() holds, each leaf has one of its allowedStatuses(), and in each clause some leaf has the listed
/// status. Building it takes time linear in the profiles and the clauses.
class RestRule {
public:
  enum LeafStatus : uint8_t { Busy = 1, AtEnd = 2, Idle = 4, OffersExternalAction = 8 };
  using StatusClause = std::vector<std::pair<uint32_t, LeafStatus>>; ///< A disjunction of conditions "this leaf has
                                                                     ///< this status", sorted by leaf.

  explicit RestRule(llvm::ArrayRef<RestProfile> leaves);

  LeafStatus statusOf(size_t leaf, StateId state, bool isEnd, bool isIdle) const {
    return isEnd                                                                            ? AtEnd
           : isIdle                                                                         ? Idle
           : state < offersExternalAction[leaf].size() && offersExternalAction[leaf][state] ? OffersExternalAction
                                                                                            : Busy;
  }
  LeafStatus statusOf(size_t leaf, const Lts &lts, StateId state) const {
    return statusOf(leaf, state, lts.end() == state, lts.isIdle(state));
  }

  /// Returns true if a state without steps is not a deadlock.
  bool mayRest(llvm::function_ref<LeafStatus(size_t leaf)> standingOf) const;
  /// Returns true if a state without steps is the END of the whole system, and not merely idle.
  bool isEnd(llvm::function_ref<LeafStatus(size_t leaf)> standingOf) const;

  bool isSatisfiable() const { return mayHaveValidEndState; }
  bool canEnd() const { return mayHaveValidEndState && !endingLeaves.empty() && idleLeavesCanEnd; }
  /// Returns true if some leaf has an idle state.
  bool hasIdle() const { return hasIdleLeaf; }
  /// Returns the statuses that a leaf may have in a valid end state, as a bit set.
  unsigned allowedStatuses(size_t leaf) const { return allowedStatusesOfLeaf[leaf]; }
  bool restrictsStatusOf(size_t leaf) const { return (allowedStatuses(leaf) & Busy) == 0; }
  /// Returns the clauses that span several leaves. There are none unless several leaves have both END and idle states,
  /// or form a server (see RestProfile::serverInternalLabels).
  const std::set<StatusClause> &clauses() const { return multiLeafClauses; }

private:
  void addClause(const StatusClause &cover);

  bool mayHaveValidEndState;
  bool hasIdleLeaf = false;
  bool idleLeavesCanEnd = true;
  StatusClause endingLeaves;
  std::vector<uint8_t> allowedStatusesOfLeaf;
  std::vector<std::vector<bool>> offersExternalAction;
  std::set<StatusClause> multiLeafClauses;
};

} // namespace tenon

#endif // TENON_CORE_LTS_RESTRULE_H
