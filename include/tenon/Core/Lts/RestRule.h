//===- tenon/Core/Lts/RestRule.h - Telling valid end states from deadlocks -===//
//
// This is the only place that decides whether a state without steps is a deadlock, or whether the system may *rest*
// there (docs/semantics.md, Idle states). It knows neither transition systems nor programs, only a profile of each leaf
// (a process or component of the composition) and the leaf's status in the state.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CORE_LTS_RESTRULE_H
#define TENON_CORE_LTS_RESTRULE_H

#include "tenon/Core/Lts/Lts.h"

#include "llvm/ADT/STLFunctionalExtras.h"

#include <set>

namespace tenon {

/// What RestRule needs to know about a leaf. The labels are synchronization rules, so a channel is one label.
struct RestProfile {
  bool hasEnd = false;
  bool hasIdle = false;
  /// True if the leaf uses a buffer or an operation, so that it may not rest just because others have ended.
  bool needsIdleState = false;
  bool endCounts = true;        ///< False for LTSA's reading of a process that is nothing but END.
  std::vector<LabelId> labels;  ///< Once the leaf is at END, other leaves may rest while they wait for these labels.
  std::vector<LabelId> awaited; ///< The labels that the leaf may wait for.
  /// The awaited labels that are internal to a server, sorted. A server is a nested composition that hides them, and
  /// whose processes have neither END nor idle states.
  std::vector<LabelId> inner;
  /// For each state of a leaf in a server, true if the leaf offers an action to the outside there.
  std::vector<bool> offersOutside;
};

/// Returns the profile of a process that is not part of a server.
RestProfile restProfileOf(const Lts &lts);

/// The condition under which a system may rest, in conjunctive normal form: isPossible() holds, each leaf has an
/// allowed() status, and in each cover (a clause) some leaf has the listed status. Building it takes time linear in the
/// profiles and the covers.
class RestRule {
public:
  enum Standing : uint8_t { Busy = 1, AtEnd = 2, Idle = 4, Serving = 8 };
  using Cover = std::vector<std::pair<uint32_t, Standing>>; ///< A disjunction of leaves with a status, sorted by leaf.

  explicit RestRule(llvm::ArrayRef<RestProfile> leaves);

  Standing standing(size_t leaf, StateId state, bool isEnd, bool isIdle) const {
    return isEnd                                                              ? AtEnd
           : isIdle                                                           ? Idle
           : state < offersOutside[leaf].size() && offersOutside[leaf][state] ? Serving
                                                                              : Busy;
  }
  Standing standing(size_t leaf, const Lts &lts, StateId state) const {
    return standing(leaf, state, lts.end() == state, lts.isIdle(state));
  }

  /// Returns true if a state without steps is not a deadlock.
  bool mayRest(llvm::function_ref<Standing(size_t leaf)> standingOf) const;
  /// Returns true if a state without steps is the END of the whole system, and not merely idle.
  bool isEnd(llvm::function_ref<Standing(size_t leaf)> standingOf) const;

  bool isPossible() const { return canRestAtAll; }
  bool canEnd() const { return canRestAtAll && !endingLeaves.empty() && idleLeavesCanEnd; }
  /// Returns true if some leaf has an idle state.
  bool hasIdle() const { return hasIdleLeaf; }
  /// Returns the statuses in which a leaf may rest, as a bit set.
  unsigned allowed(size_t leaf) const { return allowedStandings[leaf]; }
  bool constrains(size_t leaf) const { return (allowed(leaf) & Busy) == 0; }
  /// Returns the covers. There are none unless several leaves have both END and idle states, or form a server.
  const std::set<Cover> &covers() const { return remainingCovers; }

private:
  void require(const Cover &cover);

  bool canRestAtAll;
  bool hasIdleLeaf = false;
  bool idleLeavesCanEnd = true;
  Cover endingLeaves;
  std::vector<uint8_t> allowedStandings;
  std::vector<std::vector<bool>> offersOutside;
  std::set<Cover> remainingCovers;
};

} // namespace tenon

#endif // TENON_CORE_LTS_RESTRULE_H
