//===- MembershipConstraint.cpp - Words of assumptions --------------------===//

#include "tenon/Engines/AssumeGuarantee/MembershipConstraint.h"

#include "WordAutomaton.h"

#include "tenon/Support/ExpensiveChecks.h"

#include "llvm/ADT/STLExtras.h"

#include <algorithm>
#include <cassert>

using namespace llvm;

namespace tenon {

using Kind = MembershipConstraint::Kind;

//===----------------------------------------------------------------------===//
// Languages
//===----------------------------------------------------------------------===//

CircularLanguages::CircularLanguages(ArrayRef<LtsRef> systems, const Lts &property, Alphabet letters,
                                     const Budget &budget)
    : alphabet(std::move(letters)), legal(property, alphabet, alphabet.actions(), budget) {
  for (const LtsRef &lts : systems) {
    std::vector<Action> letterOf(lts->alphabet().size() + size_t(1)), actionOf(alphabet.size() + size_t(1));
    for (Action action = 1; action <= lts->alphabet().size(); ++action)
      if (std::optional<Action> letter = alphabet.find(lts->alphabet().label(action))) {
        letterOf[action] = *letter;
        actionOf[*letter] = action;
      }
    Subsets subsets(*lts, Subsets::OnError::Drop, silentActions(letterOf));
    subsets.initial();
    sides.push_back({lts, std::move(letterOf), std::move(actionOf), std::move(subsets), Side::Steps()});
  }
}

std::vector<Action> CircularLanguages::project(ArrayRef<Action> word, uint32_t side) const {
  std::vector<Action> result;
  copy_if(word, std::back_inserter(result), [&](Action letter) { return sees(side, letter); });
  return result;
}

ArrayRef<StateId> CircularLanguages::statesAfter(uint32_t index, ArrayRef<Action> word) {
  Side &side = sides[index];
  Subsets::Id at = 0; // The initial set was made first.
  for (Action letter : word) {
    Action action = side.actionOf[letter];
    if (action == TauAction)
      continue;
    auto [step, isNew] = side.steps.try_emplace({at, letter});
    if (isNew)
      step->second = side.subsets.successorSet(at, action);
    at = step->second;
  }
  return side.subsets[at];
}

bool CircularLanguages::contains(uint32_t side, ArrayRef<Action> word) {
  return !statesAfter(side, word).empty();
}

std::vector<Action> CircularLanguages::continuations(uint32_t side, ArrayRef<Action> word) {
  std::vector<Action> result;
  for (StateId s : statesAfter(side, word))
    for (const Transition &t : sides[side].lts->successors(s))
      if (Action letter = sides[side].letterOf[t.action]; letter != TauAction)
        result.push_back(letter);
  llvm::sort(result);
  result.erase(std::unique(result.begin(), result.end()), result.end());
  return result;
}

//===----------------------------------------------------------------------===//
// Counterexamples
//===----------------------------------------------------------------------===//

/// That some assumption other than `except` does not contain the word. The empty word is in all of them.
static std::vector<MembershipConstraint> excludedSomewhere(ArrayRef<Action> word, std::optional<uint32_t> except,
                                                           const CircularLanguages &languages) {
  std::vector<MembershipConstraint> parts;
  for (uint32_t side = 0; side < languages.sideCount(); ++side)
    if (side != except)
      if (std::vector<Action> own = languages.project(word, side); !own.empty())
        parts.push_back(MembershipConstraint::excludes(side, std::move(own)));
  return parts;
}

static bool containedElsewhere(ArrayRef<Action> word, std::optional<uint32_t> except, CircularLanguages &languages) {
  for (uint32_t side = 0; side < languages.sideCount(); ++side)
    if (side != except && !languages.contains(side, word))
      return false;
  return true;
}

ConstraintUpdate updateConstraints(uint32_t side, ArrayRef<Action> word, CircularLanguages &languages) {
  assert(!word.empty() && languages.sees(side, word.back()));
  assert(!hasExpensiveChecks() || languages.contains(side, word));
  ArrayRef<Action> before = word.drop_back();
  bool wordIsLegal = languages.isLegal(word), beforeIsLegal = languages.isLegal(before);
  bool wordIsPossible = containedElsewhere(word, side, languages);
  bool beforeIsPossible = wordIsPossible || containedElsewhere(before, side, languages);
  MembershipConstraint added = MembershipConstraint::contains(side, languages.project(word, side));
  ConstraintUpdate update;

  if (beforeIsPossible && !beforeIsLegal) { // Line 9.
    update.violation = before.vec();
    return update;
  }
  if (wordIsPossible && !wordIsLegal) { // Line 3.
    update.violation = word.vec();
    return update;
  }
  if (wordIsPossible) { // Line 6: what M1 || M2 can do is in all assumptions (Lemma 3.3).
    std::vector<MembershipConstraint> parts{std::move(added)};
    for (uint32_t other = 0; other < languages.sideCount(); ++other)
      if (other != side)
        if (std::vector<Action> own = languages.project(word, other); !own.empty())
          parts.push_back(MembershipConstraint::contains(other, std::move(own)));
    update.constraint = MembershipConstraint::join(Kind::All, std::move(parts));
    return update;
  }
  if (beforeIsPossible && wordIsLegal) { // Line 12: σ cannot be removed anywhere.
    update.constraint = std::move(added);
    return update;
  }
  std::vector<MembershipConstraint> choices = excludedSomewhere(before, side, languages);
  if (wordIsLegal) { // Line 16.
    choices.push_back(std::move(added));
  } else if (beforeIsLegal) { // Line 22: if σa is added here, it must be excluded elsewhere.
    MembershipConstraint excluded = MembershipConstraint::join(Kind::Any, excludedSomewhere(word, side, languages));
    choices.push_back({Kind::All, 0, {}, {std::move(added), std::move(excluded)}});
  } // Else line 19: M_i with the other assumptions satisfies P (Lemma 3.4).
  update.constraint = MembershipConstraint::join(Kind::Any, std::move(choices));
  return update;
}

ConstraintUpdate updateConstraints(ArrayRef<Action> word, CircularLanguages &languages) {
  assert(!languages.isLegal(word));
  ConstraintUpdate update;
  if (containedElsewhere(word, std::nullopt, languages))
    update.violation = word.vec();
  else
    update.constraint = MembershipConstraint::join(Kind::Any, excludedSomewhere(word, std::nullopt, languages));
  return update;
}

} // namespace tenon
