//===- Renaming.cpp - Matches a student's actions to the reference's ------===//
//
// Each pair of actions has an ordering relation that does not depend on the other actions: whether one can occur before
// the other, and whether it can occur twice without the other in between. A branch-and-bound search finds the renamings
// under which most pairs have the same relation as in the reference solution. Only those renamings are then compared
// with the reference in full.
//
//===----------------------------------------------------------------------===//

#include "Readings.h"

#include "tenon/Core/Lts/Minimize.h"
#include "tenon/Lower/Processes/Participants.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/SetOperations.h"
#include "llvm/ADT/SetVector.h"
#include "llvm/ADT/SmallBitVector.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

/// Returns the minimal deterministic LTS for the traces of `lts`, ignoring END and idle states.
static Lts minimalTraceAutomaton(const Lts &lts) {
  LtsBuilder plain(lts.alphabet());
  plain.copy(lts);
  return cantFail(minimized(plain.build(""), Equivalence::Trace, Budget()));
}

double similarityOf(const Lts &own, const Lts &reference) {
  DenseMap<LabelId, std::array<double, 2>> counts;
  for (auto [side, lts] : enumerate(std::array{minimalTraceAutomaton(own), minimalTraceAutomaton(reference)}))
    for (StateId state = 0; state < lts.stateCount(); ++state)
      for (const Transition &step : lts.successors(state))
        counts[lts.alphabet().label(step.action)][side] += double(step.target != ErrorState);
  double least = 0, most = 0;
  for (auto [left, right] : make_second_range(counts)) {
    least += std::min(left, right);
    most += std::max(left, right);
  }
  return most == 0 ? 1 : least / most;
}

/// Returns, for each action `a`, the set of actions `b` such that some path from `starts` performs `a` without an
/// earlier `b`. The LTS has no tau steps, so tau is in the set exactly if `a` is reachable.
static std::vector<SmallBitVector> actionsAvoidableBefore(const Lts &runs, ArrayRef<StateId> starts) {
  SmallBitVector none(runs.alphabet().size() + 1);
  std::vector<SmallBitVector> before(none.size(), none), at(runs.stateCount(), none);
  for (StateId state : starts)
    at[state].set();
  for (SetVector<StateId> changed(starts.begin(), starts.end()); !changed.empty();)
    for (StateId state : changed.takeVector())
      for (auto [action, target] : runs.successors(state))
        if (SmallBitVector rest = at[state]; target != ErrorState) {
          before[action] |= rest;
          if (rest.reset(action).test(at[target]))
            changed.insert(target);
          at[target] |= rest;
        }
  return before;
}

/// How the occurrences of an action `a` are ordered relative to those of another action `b`.
struct ActionOrder {
  std::array<bool, 3> possibleOrders =
      {}; ///< Whether `a` can occur with no earlier `b`, twice with no `b` in between, and before some `b`.
  /// The number of states in which `b` can directly follow `a`. Unlike `possibleOrders`, this changes if other actions
  /// are hidden.
  unsigned adjacentStateCount = 0;
};

static std::vector<std::vector<ActionOrder>> pairwiseActionOrders(const Lts &runs) {
  std::vector<SmallBitVector> first = actionsAvoidableBefore(runs, StateId(0));
  std::vector orders(first.size(), std::vector<ActionOrder>(first.size()));
  for (Action one : runs.alphabet().actions()) {
    SetVector<StateId> targets;
    for (StateId state = 0; state < runs.stateCount(); ++state)
      for (const Transition &step : runs.successors(state, one))
        if (step.target != ErrorState && targets.insert(step.target))
          for (const Transition &next : runs.successors(step.target))
            orders[one][next.action].adjacentStateCount += unsigned(next.target != ErrorState);
    std::vector<SmallBitVector> later = actionsAvoidableBefore(runs, targets.getArrayRef());
    for (Action other : runs.alphabet().actions())
      orders[one][other].possibleOrders = {first[one][other], later[one][other], later[other][TauAction]};
  }
  return orders;
}

/// The parts of a label, with an empty string in place of each index. `car[2].enter` gives {"car", "", "enter"}.
using NamePattern = std::vector<StringRef>;

static NamePattern patternOf(LabelPath label, bool keepsIndices = false) {
  NamePattern pattern;
  for (const PathPart &part : label)
    pattern.push_back(part.isNumber() && !keepsIndices ? "" : part.text());
  return pattern;
}

/// Fills the placeholders of `pattern` with the indices of `label`. The pattern must have enough of them.
static PathBuffer withIndicesOf(LabelPath label, NamePattern pattern) {
  for (const PathPart &part : label)
    if (part.isNumber())
      *find(pattern, "") = part.text();
  return {pattern.begin(), pattern.end()};
}

static std::string describePattern(const NamePattern &pattern) {
  std::string text;
  for (StringRef part : pattern)
    text += part.empty() ? "[i]" : (text.empty() || PathPart(part).isNumber() ? "" : ".") + sourceName(PathPart(part));
  return text;
}

static unsigned editDistanceBetween(const NamePattern &one, const NamePattern &other) {
  auto textOf = [](NamePattern pattern) {
    std::ranges::replace(pattern, StringRef(), StringRef("#"));
    return join(pattern, ".");
  };
  return StringRef(textOf(one)).edit_distance_insensitive(textOf(other));
}

namespace {

class RenamingSearch {
public:
  /// `own` is the student's system. `wanted` is the reference solution, restricted to the actions that must be matched.
  RenamingSearch(const Exercise &exercise, const GradedSystem &system, const Lts &own, const Lts &wanted)
      : exercise(exercise), system(system), studentLts(own), referenceTraces(minimalTraceAutomaton(wanted)),
        studentOrders(pairwiseActionOrders(minimalTraceAutomaton(own))),
        referenceOrders(pairwiseActionOrders(referenceTraces)),
        referenceLabels(transitionLabelsOf(referenceTraces, false)) {
    std::set<NamePattern> knownPatterns;
    for (const GradedSystem &one : exercise.systems)
      for (const auto &labels : {one.reference.network.visibleAlphabet().labels(),
                                 std::vector(one.gradedOrObservedLabels.begin(), one.gradedOrObservedLabels.end())})
        for (LabelId label : labels) {
          knownPatterns.insert(patternOf(system.labels->path(label)));
          for (const PathPart &word : system.labels->path(label))
            wordsOfExercise.insert(word.text());
        }
    DenseSet<LabelId> done = transitionLabelsOf(own, false);
    for (Action action : own.alphabet().actions())
      if (LabelPath label = own.alphabet().path(action); knownPatterns.contains(patternOf(label)))
        costOfUnrenamedActions += matchAction(action, label);
      else if (done.contains(own.alphabet().label(action)))
        unmatchedActions[patternOf(label)].push_back(action);
  }

  /// Returns the renamings with the lowest cost, by iterative deepening on the cost bound.
  std::vector<Renaming> run(bool &gaveUp) {
    // First require each pair of actions to be adjacent in as many states as in the reference. Most correct solutions
    // have exactly the reference's automaton, and these counts distinguish actions that have the same ordering
    // relations.
    remainingWork = tuning::MaxExactActionRenamingWork;
    requiresEqualAdjacency = true;
    search(unmatchedActions.begin(), costOfUnrenamedActions);
    requiresEqualAdjacency = false;
    bestRenamings.erase(bestRenamings.begin(), bestRenamings.end() - int(hasPerfectMatch));
    for (size_t most = 0; bestRenamings.empty() && most <= 3 * costOfUnmatchedActions(referenceLabels.size());
         most = 2 * most + 1) {
      costBound = most;
      remainingWork = most == 0 ? tuning::MaxExactActionRenamingWork : tuning::MaxInexactActionRenamingWork;
      search(unmatchedActions.begin(), costOfUnrenamedActions);
      gaveUp |= most == 0 && remainingWork <= 0;
    }
    return bestRenamings;
  }
  /// Returns roughly the fraction of the reference's action pairs whose ordering relation the best renamings preserve.
  double preservedOrderFraction() const {
    return 1 - double(costBound) / double(costOfUnmatchedActions(referenceLabels.size()) + 1);
  }

private:
  /// The student's unmatched actions, grouped by pattern.
  using ActionsByPattern = std::map<NamePattern, std::vector<Action>>;

  /// Returns the cost of mapping a pair of the student's actions to a pair of the reference's: 3 if the pairs differ in
  /// which action can come first, 2 for other differences in order, and 1 if only their adjacency differs. The first
  /// occurrence weighs most, because a typo can distort all later behavior.
  size_t costOfOrderMismatch(ActionOrder own, ActionOrder wanted) const {
    bool isMisplaced = requiresEqualAdjacency ? own.adjacentStateCount != wanted.adjacentStateCount
                                              : own.adjacentStateCount > 0 && wanted.adjacentStateCount == 0;
    return own.possibleOrders[0] != wanted.possibleOrders[0] ? 3
           : own.possibleOrders != wanted.possibleOrders     ? 2
                                                             : size_t(isMisplaced);
  }
  static size_t costOfUnmatchedActions(size_t actions) { return actions * (actions + 1); }

  /// Maps a student's action to the reference's action `name`. Returns the added cost, summed over the pairs that it
  /// forms with the actions mapped so far.
  size_t matchAction(Action action, LabelPath name) {
    std::optional<Action> image = referenceTraces.alphabet().find(dottedText(name));
    if (!image || !referenceLabels.contains(referenceTraces.alphabet().label(*image)))
      return 0;
    matchedActionPairs.emplace_back(action, *image);
    remainingWork -= int64_t(matchedActionPairs.size());
    size_t loss = 0;
    for (auto [other, itsImage] : matchedActionPairs)
      loss += std::max(costOfOrderMismatch(studentOrders[action][other], referenceOrders[*image][itsImage]),
                       costOfOrderMismatch(studentOrders[other][action], referenceOrders[itsImage][*image]));
    return loss;
  }

  /// Returns the reference's unmatched label patterns to which the student's `pattern` may be renamed, by increasing
  /// edit distance. A label without indices may also match one with indices, such as `floor1` and `floor[1]`.
  SmallVector<NamePattern> candidatePatternsFor(const NamePattern &pattern) const {
    std::set<std::pair<unsigned, NamePattern>> names, taken;
    for (Action image : referenceTraces.alphabet().actions()) {
      NamePattern name = patternOf(referenceTraces.alphabet().path(image), /*keepsIndices=*/!is_contained(pattern, ""));
      auto isLost = [&](StringRef word) { return wordsOfExercise.contains(word) && !is_contained(name, word); };
      std::pair entry(editDistanceBetween(pattern, name), name);
      if (is_contained(make_second_range(matchedActionPairs), image))
        taken.insert(entry);
      else if (count(name, "") == count(pattern, "") && none_of(pattern, isLost))
        names.insert(entry);
    }
    set_subtract(names, taken);
    return SmallVector<NamePattern>(make_second_range(names));
  }

  /// If two label patterns have the same shape, records the word-by-word renaming, such as `auto` to `car` for
  /// `auto[i].enter` and `car[i].enter`. Returns false if a word was already renamed differently.
  bool recordWordRenamings(const NamePattern &from, const NamePattern &to) {
    auto isAlike = [&](StringRef a, StringRef b) {
      return a == b || (!a.empty() && !b.empty() && !wordsOfExercise.contains(a));
    };
    return !llvm::equal(from, to, isAlike) || all_of(zip(from, to), [&](const auto &pair) {
      return newWordOf.try_emplace(std::get<0>(pair), std::get<1>(pair)).first->second == std::get<1>(pair);
    });
  }

  /// Tries each new name for the group of actions `family`, and then no name at all, and recurses on the remaining
  /// groups each time. Restores the search state afterwards.
  void search(ActionsByPattern::const_iterator family, size_t loss) {
    size_t known = matchedActionPairs.size(), possible = known, all = referenceLabels.size();
    for (const auto &[pattern, actions] : make_range(family, unmatchedActions.cend()))
      possible += actions.size();
    size_t least = loss + costOfUnmatchedActions(all) - costOfUnmatchedActions(std::min(possible, all));
    if (least > costBound || remainingWork <= 0 || hasPerfectMatch)
      return;
    if (family == unmatchedActions.end())
      return evaluateCompleteRenaming(least);
    const auto &[pattern, actions] = *family;
    remainingWork -= int64_t(20 * referenceTraces.alphabet().size());
    for (StringMap<std::string> before = newWordOf; const NamePattern &name : candidatePatternsFor(pattern)) {
      size_t more = 0;
      for (Action action : actions)
        more += matchAction(action, withIndicesOf(studentLts.alphabet().path(action), name));
      newPatternOf[pattern] = name;
      if (recordWordRenamings(pattern, name))
        search(std::next(family), loss + more);
      matchedActionPairs.resize(known);
      newWordOf = before;
    }
    newPatternOf.erase(pattern);
    search(std::next(family), loss);
  }

  /// Returns the new name of a student's label. An unmatched label is still renamed word by word if the result is
  /// graded or observed by a goal, so that a wrong step does not escape grading.
  LabelId renamedLabelOf(LabelId label) const {
    PathBuffer path(system.labels->path(label));
    if (auto name = newPatternOf.find(patternOf(path)); name != newPatternOf.end())
      return system.labels->intern(withIndicesOf(path, name->second));
    for (PathPart &part : path)
      if (auto meaning = newWordOf.find(part.text()); meaning != newWordOf.end())
        part = PathPart(meaning->second);
    LabelId id = system.labels->intern(path);
    return system.isGradedLabel(id) || system.gradedOrObservedLabels.contains(id) ? id : label;
  }

  void evaluateCompleteRenaming(size_t loss) {
    remainingWork -= int64_t(2000 + 20 * studentLts.transitionCount());
    Renaming renaming;
    Lts renamed = mapLabels(studentLts, [&](LabelId label, SmallVectorImpl<LabelId> &result) {
      LabelId id = renaming.newLabelOf[label] = renamedLabelOf(label);
      if (NamePattern pattern = patternOf(system.labels->path(label)); id != label)
        renaming.changedPatterns[describePattern(pattern)] = describePattern(
            newPatternOf.contains(pattern) ? newPatternOf[pattern] : patternOf(system.labels->path(id)));
      result.push_back(system.isGradedLabel(id) || referenceTraces.alphabet().contains(id) ? id : LabelTable::Tau);
    });
    auto graded = [&](const Lts &lts) {
      return hidden(lts,
                    {LabelMatcher(system.labels, system.gradedSubsetOf(lts.alphabet()).labels()), /*expose=*/true});
    };
    if (std::exchange(costBound, loss) > loss)
      bestRenamings.clear();
    renaming.similarityToReference = similarityOf(renamed, referenceTraces) * preservedOrderFraction();
    renaming.matchesReference =
        exercise.compare(graded(renamed), graded(*system.reference.network.components[0].lts)).holds();
    hasPerfectMatch = renaming.matchesReference && renaming.similarityToReference == 1;
    bestRenamings.push_back(std::move(renaming));
  }

  const Exercise &exercise;
  const GradedSystem &system;
  const Lts &studentLts;
  const Lts referenceTraces;
  const std::vector<std::vector<ActionOrder>> studentOrders, referenceOrders;
  const DenseSet<LabelId> referenceLabels;
  StringSet<> wordsOfExercise;
  ActionsByPattern unmatchedActions;
  std::vector<std::pair<Action, Action>>
      matchedActionPairs; ///< Pairs of a student's action and the action of `referenceTraces` that it is mapped to.
  std::map<NamePattern, NamePattern>
      newPatternOf;                    ///< Maps each matched label pattern of the student to the reference's pattern.
  StringMap<std::string> newWordOf;    ///< Maps each renamed word of the student to the reference's.
  std::vector<Renaming> bestRenamings; ///< The best renamings so far, which all have the cost `costBound`.
  int64_t remainingWork = 0;
  size_t costOfUnrenamedActions = 0, costBound = 0;
  bool requiresEqualAdjacency = false, hasPerfectMatch = false;
};

} // namespace

std::vector<Renaming> findRenamings(const Exercise &exercise, const GradedSystem &system, const Network &network,
                                    bool &gaveUp) {
  auto isSmall = [](const Network &one) {
    const Lts &lts = *one.components[0].lts;
    return one.components.size() == 1 &&
           lts.alphabet().size() * lts.transitionCount() <= tuning::MaxLtsSizeForActionRenaming;
  };
  if (!isSmall(network) || !isSmall(system.reference.network)) {
    gaveUp |= system.gradedSubsetOf(network.visibleAlphabet()).size() < system.reference.gradedLabels.size();
    return {};
  }
  Lts own = cantFail(minimized(*network.components[0].lts, Equivalence::Branching, Budget()));
  const Lts &whole = *system.reference.network.components[0].lts;
  std::vector<LabelId> all = whole.alphabet().labels(), watchedLabels = all,
                       gradedLabels = system.reference.gradedLabels.labels();
  erase_if(watchedLabels, [&](LabelId label) {
    return !system.gradedOrObservedLabels.contains(label) && !system.reference.gradedLabels.contains(label);
  });
  // First try to match all actions of the reference, including the ungraded ones, so that a student's ungraded action
  // is not renamed to a graded one. If the structures differ too much for that, match only the graded actions and those
  // that goals observe, and finally only the graded ones.
  for (const std::vector<LabelId> &labels : {all, watchedLabels, gradedLabels}) {
    RenamingSearch search(exercise, system, own, hidden(whole, {LabelMatcher(system.labels, labels), /*expose=*/true}));
    if (std::vector<Renaming> found = search.run(gaveUp);
        labels.size() == gradedLabels.size() ||
        (!found.empty() && search.preservedOrderFraction() > tuning::MinPreservedActionOrderFraction))
      return found;
  }
  llvm_unreachable("the last labels are the graded ones");
}

} // namespace tenon
