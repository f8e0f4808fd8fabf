//===- RestRule.h - Where a network may stand still -------------*- C++ -*-===//

#ifndef TENON_LIB_LTS_RESTRULE_H
#define TENON_LIB_LTS_RESTRULE_H

#include "tenon/Lts/Compose.h"

#include <set>

namespace tenon::detail {

/// A state without steps is no deadlock if each component is at its END, is idle, or has neither kind of state and
/// only labels of those that are at their END (docs/processes.md). Here that is turned into conditions on states: the
/// rule is possible, it allows the state of each component, and each cover has a member at its END.
class RestRule {
public:
  using Cover = std::vector<uint32_t>;

  /// The network must outlive the rule.
  explicit RestRule(const Network &network);

  bool isPossible() const { return possible; }
  /// Whether some component has an idle state.
  bool hasIdle() const { return someIdle; }
  /// Whether the state of this component matters.
  bool constrains(size_t component) const { return lts(component).end() || lts(component).hasIdle(); }
  bool allows(size_t component, StateId s) const {
    return mustEnd[component] ? lts(component).end() == s : !constrains(component) || lts(component).mayRest(s);
  }
  /// There are none unless several components have both END and idle states.
  const std::set<Cover> &covers() const { return openCovers; }

private:
  const Lts &lts(size_t component) const { return *net.components[component].lts; }
  void require(const Cover &cover);

  const Network &net;
  bool possible;
  bool someIdle = false;
  std::vector<bool> mustEnd;
  std::set<Cover> openCovers;
};

} // namespace tenon::detail

#endif // TENON_LIB_LTS_RESTRULE_H
