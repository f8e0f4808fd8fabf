//===- tenon/Core/Lts/RestRule.h - Where a system may stand still ---------===//
//
// This is the one place that says whether a state without steps is a deadlock (docs/semantics.md, Idle states). It
// knows neither transition systems nor programs, only a profile of each leaf and how each leaf stands in the state.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CORE_LTS_RESTRULE_H
#define TENON_CORE_LTS_RESTRULE_H

#include "tenon/Core/Lts/Lts.h"

#include "llvm/ADT/STLFunctionalExtras.h"

#include <set>

namespace tenon {

/// What the rule has to know of a leaf. Its labels are rules of synchronization, so a channel is one label.
struct RestProfile {
  bool hasEnd = false;
  bool hasIdle = false;
  bool needsMark = false;       ///< It uses a buffer or an operation, so that the end of others does not excuse it.
  bool endCounts = true;        ///< This is false for LTSA's reading of a process that is nothing but END.
  std::vector<LabelId> labels;  ///< At its END, it excuses those who wait for these.
  std::vector<LabelId> awaited; ///< It may wait for these.
  /// Of the awaited labels, these are inside a server, which is a nested composition that hides them and whose
  /// processes have neither END nor idle states. They are sorted.
  std::vector<LabelId> inner;
  std::vector<bool> serves; ///< In these states, a part of a server offers an action to the outside.
};

/// The profile of a process that is no part of a server.
RestProfile restProfileOf(const Lts &lts);

/// The rule as conditions on states: it is possible, it allows the standing of each leaf, and each cover has a member
/// that stands as the cover asks. Building it takes time linear in the profiles and the covers.
class RestRule {
public:
  enum Standing : uint8_t { Busy = 1, AtEnd = 2, Idle = 4, Serving = 8 };
  using Cover = std::vector<std::pair<uint32_t, Standing>>; ///< It is sorted by leaves.

  explicit RestRule(llvm::ArrayRef<RestProfile> leaves);

  Standing standing(size_t leaf, StateId state, bool isEnd, bool isIdle) const {
    return isEnd ? AtEnd : isIdle ? Idle : state < serves[leaf].size() && serves[leaf][state] ? Serving : Busy;
  }
  Standing standing(size_t leaf, const Lts &lts, StateId state) const {
    return standing(leaf, state, lts.end() == state, lts.isIdle(state));
  }

  /// Whether a state without steps is no deadlock.
  bool mayRest(llvm::function_ref<Standing(size_t leaf)> standingOf) const;
  /// Whether such a state is even the END of the whole, and not only idle.
  bool isEnd(llvm::function_ref<Standing(size_t leaf)> standingOf) const;

  bool isPossible() const { return possible; }
  bool canEnd() const { return possible && !ending.empty() && endsCoverIdle; }
  /// Whether some leaf has an idle state.
  bool hasIdle() const { return someIdle; }
  /// The standings in which a leaf may rest, as a set of bits.
  unsigned allowed(size_t leaf) const { return allowedStandings[leaf]; }
  bool constrains(size_t leaf) const { return (allowed(leaf) & Busy) == 0; }
  /// There are none unless several leaves have both END and idle states, or make up a server.
  const std::set<Cover> &covers() const { return openCovers; }

private:
  void require(const Cover &cover);

  bool possible;
  bool someIdle = false;
  bool endsCoverIdle = true;
  Cover ending;
  std::vector<uint8_t> allowedStandings;
  std::vector<std::vector<bool>> serves;
  std::set<Cover> openCovers;
};

} // namespace tenon

#endif // TENON_CORE_LTS_RESTRULE_H
