//===- WordAutomaton.cpp - Words and conjectures as components ------------===//

#include "WordAutomaton.h"

#include "tenon/Support/SearchTree.h"
#include "tenon/Support/WorkMeter.h"

#include "llvm/ADT/STLExtras.h"

namespace tenon {

/// The interface with these actions alone.
static Alphabet subAlphabet(const Alphabet &interface, llvm::ArrayRef<Action> visible) {
  std::vector<LabelId> labels;
  labels.reserve(visible.size());
  for (Action action : visible)
    labels.push_back(interface.label(action));
  return Alphabet(interface.table(), std::move(labels));
}

Lts wordAutomaton(const Alphabet &interface, llvm::ArrayRef<Action> visible, llvm::ArrayRef<Action> word,
                  bool endsInError) {
  Alphabet alphabet = subAlphabet(interface, visible);
  LtsBuilder builder(alphabet);
  builder.reserveStates(static_cast<StateId>(word.size() + 1));
  for (size_t i = 0; i < word.size(); ++i)
    builder.addAction(static_cast<StateId>(i), *alphabet.find(interface.label(word[i])),
                      endsInError && i + 1 == word.size() ? ErrorState : static_cast<StateId>(i + 1));
  return builder.build("word", LtsBuilder::Keep::All);
}

Lts safetyLts(const Dfa &dfa, const Alphabet &interface, bool withError, std::string name) {
  assert(dfa.accepting[0] && "an LTS has the empty trace");
  Alphabet alphabet = subAlphabet(interface, dfa.letters);
  LtsBuilder builder(alphabet);
  builder.reserveStates(dfa.stateCount());
  for (size_t i = 0; i < dfa.letters.size(); ++i) {
    Action action = *alphabet.find(interface.label(dfa.letters[i]));
    for (uint32_t s = 0; s < dfa.stateCount(); ++s) {
      uint32_t target = dfa.target(s, i);
      if (dfa.accepting[s] && (withError || dfa.accepting[target]))
        builder.addAction(s, action, dfa.accepting[target] ? target : ErrorState);
    }
  }
  return builder.build(std::move(name));
}

std::optional<std::vector<Action>> runAlong(const Lts &lts, const Alphabet &interface, llvm::ArrayRef<Action> visible,
                                            llvm::ArrayRef<Action> word) {
  const Alphabet &alphabet = lts.alphabet();
  std::vector<Action> interfaceAction(alphabet.size() + size_t(1), TauAction);
  std::vector<bool> isVisible(interface.size() + size_t(1));
  for (Action action = 1; action <= alphabet.size(); ++action)
    interfaceAction[action] = interface.find(alphabet.label(action)).value_or(TauAction);
  for (Action action : visible)
    isVisible[action] = true;
  PairSearchTree tree({Lts::initial(), 0});
  for (size_t i = 0; i < tree.size(); ++i) {
    auto [state, position] = tree[i];
    if (position == word.size()) {
      std::vector<Action> run = tree.pathTo(i);
      llvm::erase(run, TauAction);
      return run;
    }
    for (const Transition &t : lts.successors(state)) {
      Action action = interfaceAction[t.action];
      bool counts = isVisible[action];
      if (t.target != ErrorState && (!counts || action == word[position]))
        tree.add({t.target, position + counts}, i, action);
    }
  }
  return std::nullopt;
}

std::optional<std::vector<Action>> findIllegalWord(const Dfa &conjecture, LegalLanguage &language, const Budget &budget,
                                                   Budget::Limit &limit) {
  if (!conjecture.accepting[0] || language.initial() == LegalLanguage::Free)
    return std::nullopt;
  if (language.initial() == LegalLanguage::Illegal)
    return std::vector<Action>();
  PairSearchTree tree({0, language.initial()});
  WorkMeter meter(budget);
  for (size_t i = 0; i < tree.size(); ++i) {
    auto [from, legalFrom] = tree[i];
    for (auto [position, letter] : llvm::enumerate(conjecture.letters)) {
      uint32_t state = conjecture.target(from, position);
      if (!conjecture.accepting[state])
        continue;
      LegalLanguage::State legal = language.step(legalFrom, letter);
      if (legal == LegalLanguage::Illegal)
        return tree.pathTo(i, {letter});
      if (legal != LegalLanguage::Free)
        tree.add({state, legal}, i, letter);
    }
    if (!meter.spend(40 + 15 * conjecture.letters.size())) {
      limit = meter.limit();
      return std::nullopt;
    }
  }
  limit = language.limit();
  return std::nullopt;
}

llvm::BitVector silentActions(llvm::ArrayRef<Action> letterOf) {
  llvm::BitVector silent(letterOf.size());
  for (auto [action, letter] : llvm::enumerate(letterOf))
    silent[action] = letter == TauAction;
  return silent;
}

std::vector<Action> projection(const Trace &trace, const Alphabet &interface) {
  std::vector<Action> word;
  for (const Step &step : trace.steps)
    if (std::optional<Action> action = interface.find(step.visibleLabel); action && *action != TauAction)
      word.push_back(*action);
  return word;
}

std::vector<Action> projection(llvm::ArrayRef<Action> word, llvm::ArrayRef<Action> visible) {
  std::vector<Action> result;
  for (Action action : word)
    if (llvm::is_contained(visible, action))
      result.push_back(action);
  return result;
}

} // namespace tenon
