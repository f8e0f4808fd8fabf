//===- LegalLanguage.cpp - What an environment may do ---------------------===//

#include "tenon/Core/Lts/LegalLanguage.h"

#include "Dangers.h"
#include "tenon/Core/Lts/Refinement.h"
#include "tenon/Core/Lts/Subsets.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/BitVector.h"

namespace tenon {

static_assert(LegalLanguage::Illegal == ErrorState, "the states of the language are those of the subset construction");

/// By letter: the action of the system, or tau if the letter is not visible or the system lacks it.
static std::vector<Action> actionsOfLetters(const Lts &lts, const Alphabet &interface, llvm::ArrayRef<Action> visible) {
  std::vector<Action> actionOf(interface.size() + size_t(1), TauAction);
  bool sameTable = interface.table() == lts.alphabet().table();
  for (Action letter : visible) {
    std::optional<Action> action =
        sameTable ? lts.alphabet().find(interface.label(letter)) : lts.alphabet().find(interface.text(letter));
    actionOf[letter] = action.value_or(TauAction);
  }
  return actionOf;
}

/// By action of the system: whether no letter stands for it.
static llvm::BitVector actionsWithoutLetter(const Lts &lts, llvm::ArrayRef<Action> actionOf) {
  llvm::BitVector silent(lts.alphabet().size() + 1, true);
  for (Action action : actionOf)
    silent[action] = action == TauAction;
  return silent;
}

/// The system as the environment sees it, and the subsets of its states that have occurred.
class LegalLanguage::View {
public:
  View(const Lts &source, const Alphabet &interface, llvm::ArrayRef<Action> visible, const Budget &budget);

  State initial() { return charged(subsets.initial()); }
  State after(State subset, Action letter) {
    meter.spend(3 * subsets[subset].size() + 4);
    return charged(subsets.successorSet(subset, actionOf[letter]));
  }

  bool sees(Action letter) const { return actionOf[letter] != TauAction; }
  bool isDeterministic() const;

  WorkMeter meter;

private:
  /// Counts the work for the subset that has just been closed, and returns it.
  State charged(State subset);

  const Lts &lts;
  std::vector<Action> actionOf;
  llvm::BitVector silent;
  Dangers dangers;
  Subsets subsets;
};

LegalLanguage::View::View(const Lts &source, const Alphabet &interface, llvm::ArrayRef<Action> visible,
                          const Budget &budget)
    : meter(budget, LtsSteps), lts(source), actionOf(actionsOfLetters(lts, interface, visible)),
      silent(actionsWithoutLetter(lts, actionOf)), dangers(findDangers(lts, silent)),
      subsets(lts, Subsets::OnError::Absorb, silent) {
  // What can never come to ERROR does not matter, and what can do so silently needs no closure.
  subsets.excludeStates(llvm::BitVector(dangers.dangerous).flip());
  subsets.treatAsError(dangers.doomed);
  subsets.closureOf({}); // The empty set gets the number of Free.
  meter.spend(3 * (lts.transitionCount() + lts.stateCount()) + 2 * visible.size() + 128);
}

LegalLanguage::State LegalLanguage::View::charged(State subset) {
  for (StateId s : subsets.lastClosureCost().states)
    meter.spend(lts.successors(s).size() / 2 + 4);
  return subset;
}

bool LegalLanguage::View::isDeterministic() const {
  for (unsigned s : dangers.dangerous.set_bits()) {
    std::optional<Action> previous;
    for (const Transition &t : lts.successors(s)) {
      if (t.target != ErrorState && !dangers.dangerous[t.target])
        continue;
      if (silent[t.action] || previous == t.action)
        return false;
      previous = t.action;
    }
  }
  return true;
}

LegalLanguage::LegalLanguage(const Lts &lts, const Alphabet &interface, llvm::ArrayRef<Action> visible,
                             const Budget &limits)
    : letterCount(visible.size()), positionOf(interface.size() + size_t(1)),
      view(std::make_unique<View>(lts, interface, visible, limits)), budget(limits) {
  for (size_t i = 0; i < visible.size(); ++i)
    positionOf[visible[i]] = static_cast<uint32_t>(i);
  addSubset();
  start = view->initial();
  if (start != Illegal && start != Free)
    addSubset();
  deterministic = view->isDeterministic();
}

LegalLanguage::~LegalLanguage() = default;

void LegalLanguage::addSubset() {
  rows.resize(rows.size() + letterCount, Unknown);
  ++count;
}

LegalLanguage::State LegalLanguage::explore(State s, Action letter) {
  State &known = rows[size_t(s) * letterCount + positionOf[letter]];
  if (!view->sees(letter))
    return known = s;
  limitReached = view->meter.limit();
  if (limitReached != Budget::Limit::None)
    return Free;
  State target = view->after(s, letter);
  known = target;
  if (target != count)
    return target;
  addSubset(); // Invalidates `known`.
  view->meter.spend(letterCount / 8);
  if (target % tuning::LegalLanguageProgressInterval == 0)
    budget.progress({target, 0, 0});
  return target;
}

} // namespace tenon
