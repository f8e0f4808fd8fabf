//===- WeakestAssumption.cpp - Interfaces by construction -----------------===//

#include "tenon/Engines/Interface/Interface.h"

#include "tenon/Core/Lts/LegalLanguage.h"
#include "tenon/Core/Lts/Minimize.h"

#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace tenon {

FoundInterface constructInterface(const Lts &system, const Alphabet &alphabet, const Budget &budget) {
  FoundInterface result;
  std::vector<Action> letters = alphabet.actions();
  LegalLanguage language(system, alphabet, letters, budget);
  if (language.initial() == LegalLanguage::Illegal)
    return result;
  std::vector<size_t> rowStart{0};
  std::vector<Transition> transitions;
  for (LegalLanguage::State s = 0; s < language.stateCount(); ++s) {
    for (Action letter : letters) {
      LegalLanguage::State target = s == LegalLanguage::Free ? s : language.step(s, letter);
      if (target != LegalLanguage::Illegal)
        transitions.push_back({letter, target});
    }
    rowStart.push_back(transitions.size());
    if ((result.limit = language.limit()) != Budget::Limit::None)
      return result;
  }
  Lts subsets = LtsBuilder::fromRows("interface", alphabet, std::move(rowStart), std::move(transitions), std::nullopt,
                                     LtsBuilder::Keep::Reachable, language.initial());
  result.interface = expectedToStdOptional(minimized(subsets, Equivalence::Strong, budget));
  if (!result.interface) {
    result.limit = budget.exceeded();
    return result;
  }
  bool allowsAll = result.interface->stateCount() == 1 && result.interface->transitionCount() == alphabet.size();
  result.environments = allowsAll ? Environments::All : Environments::Some;
  return result;
}

} // namespace tenon
