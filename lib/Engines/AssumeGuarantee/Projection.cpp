//===- Projection.cpp - The projection of a side as its assumption --------===//

#include "Projection.h"

#include "RuleReport.h"
#include "WordAutomaton.h"

#include "tenon/Core/Lts/Minimize.h"
#include "tenon/Core/Lts/Subsets.h"
#include "tenon/Support/WorkMeter.h"

#include "llvm/ADT/STLExtras.h"

#include <algorithm>
#include <set>

namespace tenon {

/// Projects `side` onto `letters` by the subset construction, omitting the empty set. Returns nullopt if that exceeds
/// `maxWork` or the budget, or if the empty word leads to ERROR.
static std::optional<Lts> projectBySubsetConstruction(const Lts &side, const Alphabet &letters, uint64_t maxWork,
                                                      const Budget &budget) {
  Alphabet alphabet = lettersOf(side, letters);
  std::vector<Action> letterOf(side.alphabet().size() + size_t(1), TauAction);
  for (Action action = 1; action <= side.alphabet().size(); ++action)
    letterOf[action] = alphabet.find(side.alphabet().label(action)).value_or(TauAction);
  WorkMeter meter(budget);
  meter.spend(5000 + 300 * alphabet.size() + 20 * (letters.size() + letterOf.size()));

  Subsets subsets(side, Subsets::OnError::Absorb, silentActions(letterOf));
  uint64_t work = 0;
  auto close = [&](llvm::ArrayRef<StateId> states) {
    Subsets::Id set = subsets.closureOf(states);
    llvm::ArrayRef<StateId> visited = subsets.lastClosureCost().states;
    uint64_t before = work;
    for (StateId s : visited)
      work += side.successors(s).size() + 1;
    if (!visited.empty())
      meter.spend(400 + 20 * visited.size() + 6 * (work - before));
    return set;
  };
  if (close(Lts::initial()) == ErrorState)
    return std::nullopt;
  LtsBuilder builder(alphabet);
  for (Subsets::Id from = 0; from < subsets.size(); ++from)
    for (const Subsets::Move &move : subsets.movesOf(from)) {
      builder.addAction(from, letterOf[move.action], close(move.targets));
      if (work > maxWork || meter.isStopped())
        return std::nullopt;
    }
  builder.reserveStates(subsets.size());
  return builder.build("projection");
}

std::optional<Lts> projectedLts(const Lts &side, const Alphabet &letters, uint64_t maxWork, const Budget &budget) {
  std::optional<Lts> subsets = projectBySubsetConstruction(side, letters, maxWork, budget);
  return subsets ? llvm::expectedToStdOptional(minimized(*subsets, Equivalence::Strong, budget)) : std::nullopt;
}

std::optional<Conjecture> projectedAutomaton(const Lts &side, const Alphabet &letters, uint64_t maxWork,
                                             const Budget &budget) {
  std::optional<Lts> subsets = projectBySubsetConstruction(side, letters, maxWork, budget);
  if (!subsets)
    return std::nullopt;
  budget.spend(150 * subsets->transitionCount() + size_t(subsets->stateCount()) * subsets->alphabet().size());
  Partition classes = strongBisimulation(*subsets);
  Conjecture result{classes.blockCount, static_cast<Action>(subsets->alphabet().size()), {}};
  result.next.assign(size_t(result.stateCount) * result.letterCount, Conjecture::Refused);
  for (StateId s = 0; s < subsets->stateCount(); ++s)
    for (const Transition &t : subsets->successors(s))
      result.next[size_t(classes.blockOf[s]) * result.letterCount + t.action - 1] = classes.blockOf[t.target];
  return result;
}

Lts conjectureLts(const Conjecture &conjecture, const Alphabet &own) {
  LtsBuilder builder(own);
  builder.reserveStates(conjecture.stateCount);
  for (uint32_t s = 0; s < conjecture.stateCount; ++s)
    for (Action letter = 1; letter <= conjecture.letterCount; ++letter)
      if (uint32_t target = conjecture.target(s, letter); target != Conjecture::Refused)
        builder.addAction(s, letter, target);
  return builder.build("g");
}

Alphabet lettersOf(const Lts &side, const Alphabet &letters) {
  std::vector<LabelId> labels;
  for (LabelId label : letters.labels())
    if (side.alphabet().contains(label))
      labels.push_back(label);
  return Alphabet(letters.table(), std::move(labels));
}

//===----------------------------------------------------------------------===//
// Chained projections
//===----------------------------------------------------------------------===//

/// Maps each label to the sides that have it and have not been projected yet. The property counts as an extra side.
using UnprojectedSidesByLabel = llvm::DenseMap<LabelId, std::vector<size_t>>;

/// Counts the neighbors of the side with alphabet `own`: the distinct sets of unprojected sides with which it shares a
/// label. A side at the end of a pipeline has one.
static size_t countNeighborGroups(const Alphabet &own, const UnprojectedSidesByLabel &owners) {
  std::set<std::vector<size_t>> groups;
  for (LabelId label : own.labels())
    if (owners.at(label).size() > 1)
      groups.insert(owners.at(label));
  return groups.size();
}

/// Extends a conjecture from the alphabet `shown` to the larger alphabet `own`. The new letters are always allowed.
static Conjecture extendedToAlphabet(const Alphabet &own, const Conjecture &conjecture, const Alphabet &shown) {
  Conjecture wide{conjecture.stateCount, static_cast<Action>(own.size()), {}};
  for (uint32_t s = 0; s < wide.stateCount; ++s)
    for (Action letter = 1; letter <= wide.letterCount; ++letter) {
      std::optional<Action> known = shown.find(own.label(letter));
      wide.next.push_back(known ? conjecture.target(s, *known) : s);
    }
  return wide;
}

static std::optional<Conjecture> projectedProduct(std::vector<LtsRef> parts, const Alphabet &shown,
                                                  const CircularEffort &effort, const Budget &budget) {
  Network network = networkOf("link", shown.table(), std::move(parts));
  // compose() has no size limit, so bound the product of the state counts in advance.
  uint64_t states = 1;
  for (const Component &part : network.components)
    states = llvm::SaturatingMultiply<uint64_t>(states, part.lts->stateCount());
  if (states > effort.projection)
    return std::nullopt;
  std::optional<Lts> product = llvm::expectedToStdOptional(compose(network, budget));
  return product ? projectedAutomaton(*product, shown, effort.projection, budget) : std::nullopt;
}

std::optional<std::vector<Conjecture>> chainedProjections(llvm::ArrayRef<LtsRef> sides, const Lts &property,
                                                          const Alphabet &letters, const CircularEffort &effort,
                                                          const Budget &budget) {
  UnprojectedSidesByLabel owners;
  std::vector<Alphabet> own;
  std::vector<size_t> open;
  for (size_t side = 0; side < sides.size(); ++side) {
    open.push_back(side);
    for (LabelId label : own.emplace_back(lettersOf(*sides[side], letters)).labels())
      owners[label].push_back(side);
  }
  for (LabelId label : property.alphabet().labels())
    owners[label].push_back(sides.size());
  std::vector<Conjecture> conjectures(sides.size());
  std::vector<LtsRef> earlier;
  while (!open.empty()) {
    Work work = 0;
    for (size_t other : open)
      work += 150 * own[other].size();
    if (budget.spend(work) != Budget::Limit::None)
      return std::nullopt;
    size_t side = *llvm::min_element(open, [&](size_t a, size_t b) {
      return countNeighborGroups(own[a], owners) < countNeighborGroups(own[b], owners);
    });
    llvm::erase(open, side);
    std::vector<LabelId> inner, outer;
    for (LabelId label : own[side].labels()) {
      llvm::erase(owners[label], side);
      (owners[label].empty() ? inner : outer).push_back(label);
    }
    std::vector<LtsRef> parts{sides[side]};
    for (const LtsRef &other : earlier)
      if (llvm::any_of(inner, [&](LabelId label) { return other->alphabet().contains(label); }))
        parts.push_back(other);
    Alphabet shown(letters.table(), std::move(outer));
    std::optional<Conjecture> projected = projectedProduct(std::move(parts), shown, effort, budget);
    if (!projected)
      return std::nullopt;
    earlier.push_back(std::make_shared<const Lts>(conjectureLts(*projected, shown)));
    conjectures[side] = extendedToAlphabet(own[side], *projected, shown);
  }
  return conjectures;
}

} // namespace tenon
