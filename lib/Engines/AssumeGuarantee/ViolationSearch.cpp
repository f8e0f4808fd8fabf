//===- ViolationSearch.cpp - Words that both sides can do -----------------===//

#include "ViolationSearch.h"

#include <algorithm>

namespace tenon {

std::optional<std::vector<Action>> ViolationSearch::advance(size_t pairs) {
  for (; next < std::min(pairs, tree.size()); ++next) {
    auto [state, from] = tree[next];
    if (from == LegalLanguage::Free) // Only the root can be.
      continue;
    for (const Transition &t : covered.successors(state)) {
      Action letter = view.letter(t.action);
      LegalLanguage::State target = letter == TauAction ? from : legal.step(from, letter);
      if (target == LegalLanguage::Illegal) {
        std::vector<Action> word = tree.pathTo(next, {letter});
        std::erase(word, TauAction);
        return word;
      }
      if (t.target != ErrorState && target != LegalLanguage::Free)
        tree.add({t.target, target}, next, letter);
    }
  }
  return std::nullopt;
}

} // namespace tenon
