//===- Projection.cpp - Sides as assumptions about themselves -------------===//

#include "Projection.h"

#include "RuleReport.h"
#include "WordAutomaton.h"

#include "tenon/Core/Lts/Minimize.h"
#include "tenon/Support/WorkMeter.h"

#include "llvm/ADT/STLExtras.h"

#include <algorithm>
#include <map>
#include <set>

namespace tenon {

namespace {

/// The subset construction, ε-closed, without the empty set.
class Subsets {
public:
  Subsets(const Lts &system, const Alphabet &letters, uint64_t maxWork, const Budget &limits)
      : side(system), alphabet(lettersOf(system, letters)), letterOf(system.alphabet().size() + size_t(1)),
        isMember(system.stateCount()), most(maxWork), meter(limits) {
    meter.spend(5000 + 300 * alphabet.size() + 20 * (letters.size() + letterOf.size()));
    for (Action action = 1; action <= side.alphabet().size(); ++action)
      letterOf[action] = alphabet.find(side.alphabet().label(action)).value_or(TauAction);
  }

  /// Nullopt if it takes too long, or if the empty word leads to ERROR.
  std::optional<Lts> run() {
    LtsBuilder builder(alphabet);
    if (intern({Lts::initial()}) == ErrorState)
      return std::nullopt;
    for (StateId from = 0; from < members.size(); ++from) {
      std::map<Action, std::vector<StateId>> moves;
      for (StateId s : *members[from])
        for (const Transition &t : side.successors(s))
          if (Action letter = letterOf[t.action]; letter != TauAction)
            moves[letter].push_back(t.target);
      for (auto &[letter, targets] : moves) {
        builder.addAction(from, letter, intern(std::move(targets)));
        if (work > most || meter.limit() != Budget::Limit::None)
          return std::nullopt;
      }
    }
    builder.reserveStates(static_cast<StateId>(members.size()));
    return builder.build("projection");
  }

private:
  StateId intern(std::vector<StateId> states) {
    if (llvm::is_contained(states, ErrorState))
      return ErrorState;
    closeSilently(side, letterOf, isMember, states);
    uint64_t before = work;
    bool fails = false;
    for (StateId s : states) {
      work += side.successors(s).size() + 1;
      for (const Transition &t : side.successors(s))
        fails |= t.target == ErrorState && letterOf[t.action] == TauAction;
    }
    meter.spend(400 + 20 * states.size() + 6 * (work - before));
    if (fails)
      return ErrorState;
    llvm::sort(states);
    auto [entry, isNew] = ids.try_emplace(std::move(states), static_cast<StateId>(members.size()));
    if (isNew)
      members.push_back(&entry->first);
    return entry->second;
  }

  const Lts &side;
  Alphabet alphabet;
  std::vector<Action> letterOf; ///< By action of the side: TauAction if it is silent.
  std::vector<bool> isMember;   ///< By state: working space.
  uint64_t most, work = 0;
  WorkMeter meter;
  std::map<std::vector<StateId>, StateId> ids;
  std::vector<const std::vector<StateId> *> members;
};

} // namespace

std::optional<Lts> projectedLts(const Lts &side, const Alphabet &letters, uint64_t maxWork, const Budget &budget) {
  std::optional<Lts> subsets = Subsets(side, letters, maxWork, budget).run();
  return subsets ? llvm::expectedToStdOptional(minimized(*subsets, Equivalence::Strong, budget)) : std::nullopt;
}

std::optional<Conjecture> projectedAutomaton(const Lts &side, const Alphabet &letters, uint64_t maxWork,
                                             const Budget &budget) {
  std::optional<Lts> subsets = Subsets(side, letters, maxWork, budget).run();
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
// Chains
//===----------------------------------------------------------------------===//

/// By label: the sides that have it and have no conjecture yet. The property counts as one more side.
using OpenOwners = llvm::DenseMap<LabelId, std::vector<size_t>>;

/// With how many groups of open sides these letters are shared: a leaf has one.
static size_t linkCount(const Alphabet &own, const OpenOwners &owners) {
  std::set<std::vector<size_t>> groups;
  for (LabelId label : own.labels())
    if (owners.at(label).size() > 1)
      groups.insert(owners.at(label));
  return groups.size();
}

/// The conjecture over more letters, which it allows at any time.
static Conjecture widenedTo(const Alphabet &own, const Conjecture &conjecture, const Alphabet &shown) {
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
  // Composing cannot be limited, so the product of the sizes has to be.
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
  OpenOwners owners;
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
    size_t side = *llvm::min_element(
        open, [&](size_t a, size_t b) { return linkCount(own[a], owners) < linkCount(own[b], owners); });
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
    conjectures[side] = widenedTo(own[side], *projected, shown);
  }
  return conjectures;
}

} // namespace tenon
