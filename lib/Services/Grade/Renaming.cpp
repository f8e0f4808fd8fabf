//===- Renaming.cpp - Matches a student's actions to the reference's ------===//
//
// Two actions have an ordering relation that no other action affects: whether one can come first, and whether it can
// come twice without the other. A branch-and-bound search looks for the renamings under which most pairs of actions
// have the same relation as in the reference. Only these are compared with the reference in full.
//
//===----------------------------------------------------------------------===//

#include "Readings.h"

#include "tenon/Core/Lts/Minimize.h"
#include "tenon/Lower/Processes/Participants.h"

#include "llvm/ADT/SetOperations.h"
#include "llvm/ADT/SetVector.h"
#include "llvm/ADT/SmallBitVector.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

/// The least deterministic automaton, which does not tell END or an idle state from others.
static Lts runsOf(const Lts &lts) {
  LtsBuilder plain(lts.alphabet());
  plain.copy(lts);
  return cantFail(minimized(plain.build(""), Equivalence::Trace, Budget()));
}

double closenessOf(const Lts &own, const Lts &reference) {
  DenseMap<LabelId, std::array<double, 2>> counts;
  for (auto [side, lts] : enumerate(std::array{runsOf(own), runsOf(reference)}))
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

/// For each action, those that a run from one of the states can avoid on its way there. Tau is among them if any run
/// gets there, since the system is deterministic.
static std::vector<SmallBitVector> avoidable(const Lts &runs, ArrayRef<StateId> starts) {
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

/// What an action can do with regard to another one.
struct ActionOrder {
  std::array<bool, 3> can = {}; ///< It can come without the other, twice without it, and before it.
  unsigned adjacent = 0; ///< In so many states the other can follow it. This alone changes if actions are hidden.
};

static std::vector<std::vector<ActionOrder>> ordersOf(const Lts &runs) {
  std::vector<SmallBitVector> first = avoidable(runs, StateId(0));
  std::vector orders(first.size(), std::vector<ActionOrder>(first.size()));
  for (Action one : runs.alphabet().actions()) {
    SetVector<StateId> targets;
    for (StateId state = 0; state < runs.stateCount(); ++state)
      for (const Transition &step : runs.successors(state, one))
        if (step.target != ErrorState && targets.insert(step.target))
          for (const Transition &next : runs.successors(step.target))
            orders[one][next.action].adjacent += unsigned(next.target != ErrorState);
    std::vector<SmallBitVector> later = avoidable(runs, targets.getArrayRef());
    for (Action other : runs.alphabet().actions())
      orders[one][other].can = {first[one][other], later[one][other], later[other][TauAction]};
  }
  return orders;
}

/// The parts of a label, in which an empty one stands for any index.
using NamePattern = std::vector<StringRef>;

static NamePattern patternOf(LabelPath label, bool keepsIndices = false) {
  NamePattern pattern;
  for (const PathPart &part : label)
    pattern.push_back(part.isNumber() && !keepsIndices ? "" : part.text());
  return pattern;
}

/// Puts the indices of a label into a pattern that has room for as many.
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

static unsigned distanceBetween(const NamePattern &one, const NamePattern &other) {
  auto textOf = [](NamePattern pattern) {
    std::ranges::replace(pattern, StringRef(), StringRef("#"));
    return join(pattern, ".");
  };
  return StringRef(textOf(one)).edit_distance_insensitive(textOf(other));
}

namespace {

class RenamingSearch {
public:
  /// `wanted` is the reference with only the actions that are to be found.
  RenamingSearch(const Exercise &exercise, const GradedSystem &system, const Lts &own, const Lts &wanted)
      : exercise(exercise), system(system), own(own), runs(runsOf(wanted)), ownOrders(ordersOf(runsOf(own))),
        wantedOrders(ordersOf(runs)), wantedLabels(transitionLabelsOf(runs, false)) {
    std::set<NamePattern> knownPatterns;
    for (const GradedSystem &one : exercise.systems)
      for (const auto &labels :
           {one.reference.network.visibleAlphabet().labels(), std::vector(one.watched.begin(), one.watched.end())})
        for (LabelId label : labels) {
          knownPatterns.insert(patternOf(system.labels->path(label)));
          for (const PathPart &word : system.labels->path(label))
            knownWords.insert(word.text());
        }
    DenseSet<LabelId> done = transitionLabelsOf(own, false);
    for (Action action : own.alphabet().actions())
      if (LabelPath label = own.alphabet().path(action); knownPatterns.contains(patternOf(label)))
        knownLoss += match(action, label);
      else if (done.contains(own.alphabet().label(action)))
        unknown[patternOf(label)].push_back(action);
  }

  /// Returns the closest renamings that it finds. Each round puts up with more, so that good ones are found early.
  std::vector<Renaming> run(bool &gaveUp) {
    // At most a few seconds are spent on a renaming without loss, and a few milliseconds on each round that follows.
    constexpr int64_t ExactWork = 20'000'000, RoundWork = 500'000;
    // Most right solutions have the very automaton of the reference. Its counts tell actions apart where orders do not.
    work = ExactWork;
    needsSameCounts = true;
    search(unknown.begin(), knownLoss);
    needsSameCounts = false;
    found.erase(found.begin(), found.end() - int(isDone));
    for (size_t most = 0; found.empty() && most <= 3 * lossOfAll(wantedLabels.size()); most = 2 * most + 1) {
      bound = most;
      work = most == 0 ? ExactWork : RoundWork;
      search(unknown.begin(), knownLoss);
      gaveUp |= most == 0 && work <= 0;
    }
    return found;
  }
  /// The share of the reference's pairs of actions that have their order under the closest renamings.
  double agreement() const { return 1 - double(bound) / double(lossOfAll(wantedLabels.size()) + 1); }

private:
  /// The student's actions that need a name, by their patterns.
  using Families = std::map<NamePattern, std::vector<Action>>;

  /// A pair costs 2 if its order differs or an action of it is missing, and 1 if only the student has it adjacent. It
  /// costs 3 if it differs from the start, because that tells most where a slip spoils all that follows.
  size_t lossOf(ActionOrder own, ActionOrder wanted) const {
    bool isMisplaced = needsSameCounts ? own.adjacent != wanted.adjacent : own.adjacent > 0 && wanted.adjacent == 0;
    return own.can[0] != wanted.can[0] ? 3 : own.can != wanted.can ? 2 : size_t(isMisplaced);
  }
  static size_t lossOfAll(size_t actions) { return actions * (actions + 1); }

  /// Takes an action of the student for one of the reference, and returns what its pairs with the earlier ones cost.
  size_t match(Action action, LabelPath name) {
    std::optional<Action> image = runs.alphabet().find(dottedText(name));
    if (!image || !wantedLabels.contains(runs.alphabet().label(*image)))
      return 0;
    matches.emplace_back(action, *image);
    work -= int64_t(matches.size());
    size_t loss = 0;
    for (auto [other, itsImage] : matches)
      loss += std::max(lossOf(ownOrders[action][other], wantedOrders[*image][itsImage]),
                       lossOf(ownOrders[other][action], wantedOrders[itsImage][*image]));
    return loss;
  }

  /// The free names that a pattern may take, the most similar first. A label without indices may also stand for one
  /// with them, as `floor1` does for `floor[1]`.
  SmallVector<NamePattern> namesFor(const NamePattern &pattern) const {
    std::set<std::pair<unsigned, NamePattern>> names, taken;
    for (Action image : runs.alphabet().actions()) {
      NamePattern name = patternOf(runs.alphabet().path(image), /*keepsIndices=*/!is_contained(pattern, ""));
      auto isLost = [&](StringRef word) { return knownWords.contains(word) && !is_contained(name, word); };
      std::pair entry(distanceBetween(pattern, name), name);
      if (is_contained(make_second_range(matches), image))
        taken.insert(entry);
      else if (count(name, "") == count(pattern, "") && none_of(pattern, isLost))
        names.insert(entry);
    }
    set_subtract(names, taken);
    return SmallVector<NamePattern>(make_second_range(names));
  }

  /// Notes what each word means where two patterns have the same form. Returns false if one has meant something else.
  bool learnWords(const NamePattern &from, const NamePattern &to) {
    auto isAlike = [&](StringRef a, StringRef b) {
      return a == b || (!a.empty() && !b.empty() && !knownWords.contains(a));
    };
    return !llvm::equal(from, to, isAlike) || all_of(zip(from, to), [&](const auto &pair) {
      return meanings.try_emplace(std::get<0>(pair), std::get<1>(pair)).first->second == std::get<1>(pair);
    });
  }

  /// Tries each name for a family, and last takes it for an action of the student's own. It leaves all as it was.
  void search(Families::const_iterator family, size_t loss) {
    size_t known = matches.size(), possible = known, all = wantedLabels.size();
    for (const auto &[pattern, actions] : make_range(family, unknown.cend()))
      possible += actions.size();
    size_t least = loss + lossOfAll(all) - lossOfAll(std::min(possible, all));
    if (least > bound || work <= 0 || isDone)
      return;
    if (family == unknown.end())
      return weigh(least);
    const auto &[pattern, actions] = *family;
    work -= int64_t(20 * runs.alphabet().size());
    for (StringMap<std::string> before = meanings; const NamePattern &name : namesFor(pattern)) {
      size_t more = 0;
      for (Action action : actions)
        more += match(action, withIndicesOf(own.alphabet().path(action), name));
      chosen[pattern] = name;
      if (learnWords(pattern, name))
        search(std::next(family), loss + more);
      matches.resize(known);
      meanings = before;
    }
    chosen.erase(pattern);
    search(std::next(family), loss);
  }

  /// A label that has no partner still counts if its words make it count, so that no wrong step can hide behind it.
  LabelId nameOf(LabelId label) const {
    PathBuffer path(system.labels->path(label));
    if (auto name = chosen.find(patternOf(path)); name != chosen.end())
      return system.labels->intern(withIndicesOf(path, name->second));
    for (PathPart &part : path)
      if (auto meaning = meanings.find(part.text()); meaning != meanings.end())
        part = PathPart(meaning->second);
    LabelId id = system.labels->intern(path);
    return system.counts(id) || system.watched.contains(id) ? id : label;
  }

  void weigh(size_t loss) {
    work -= int64_t(2000 + 20 * own.transitionCount());
    Renaming renaming;
    Lts renamed = mapLabels(own, [&](LabelId label, SmallVectorImpl<LabelId> &result) {
      LabelId id = renaming.labels[label] = nameOf(label);
      if (NamePattern pattern = patternOf(system.labels->path(label)); id != label)
        renaming.patterns[describePattern(pattern)] =
            describePattern(chosen.contains(pattern) ? chosen[pattern] : patternOf(system.labels->path(id)));
      result.push_back(system.counts(id) || runs.alphabet().contains(id) ? id : LabelTable::Tau);
    });
    auto graded = [&](const Lts &lts) {
      return hidden(lts, {LabelMatcher(system.labels, system.visiblePart(lts.alphabet()).labels()), /*expose=*/true});
    };
    if (std::exchange(bound, loss) > loss)
      found.clear();
    renaming.closeness = closenessOf(renamed, runs) * agreement();
    renaming.fits = exercise.compare(graded(renamed), graded(*system.reference.network.components[0].lts)).holds();
    isDone = renaming.fits && renaming.closeness == 1;
    found.push_back(std::move(renaming));
  }

  const Exercise &exercise;
  const GradedSystem &system;
  const Lts &own;
  const Lts runs;
  const std::vector<std::vector<ActionOrder>> ownOrders, wantedOrders;
  const DenseSet<LabelId> wantedLabels;
  StringSet<> knownWords;
  Families unknown;
  std::vector<std::pair<Action, Action>> matches; ///< Actions of the student, with those of `runs`.
  std::map<NamePattern, NamePattern> chosen;      ///< Patterns of the student, with those of the reference.
  StringMap<std::string> meanings;                ///< The same for words.
  std::vector<Renaming> found;                    ///< They all have the loss `bound`.
  int64_t work = 0;
  size_t knownLoss = 0, bound = 0;
  bool needsSameCounts = false, isDone = false;
};

} // namespace

std::vector<Renaming> findRenamings(const Exercise &exercise, const GradedSystem &system, const Network &network,
                                    bool &gaveUp) {
  constexpr size_t MaxOrderWork = 10'000'000;
  constexpr double SameStructure = 2.0 / 3;
  auto isSmall = [](const Network &one) {
    const Lts &lts = *one.components[0].lts;
    return one.components.size() == 1 && lts.alphabet().size() * lts.transitionCount() <= MaxOrderWork;
  };
  if (!isSmall(network) || !isSmall(system.reference.network)) {
    gaveUp |= system.visiblePart(network.visibleAlphabet()).size() < system.reference.shown.size();
    return {};
  }
  Lts own = cantFail(minimized(*network.components[0].lts, Equivalence::Branching, Budget()));
  const Lts &whole = *system.reference.network.components[0].lts;
  std::vector<LabelId> all = whole.alphabet().labels(), watched = all, shown = system.reference.shown.labels();
  erase_if(watched,
           [&](LabelId label) { return !system.watched.contains(label) && !system.reference.shown.contains(label); });
  // A system with about the structure of the whole reference has its ungraded actions, too, and none of these may take
  // the place of a graded one. Any other system needs only the actions of the goals, or only the graded ones.
  for (const std::vector<LabelId> &labels : {all, watched, shown}) {
    RenamingSearch search(exercise, system, own, hidden(whole, {LabelMatcher(system.labels, labels), /*expose=*/true}));
    if (std::vector<Renaming> found = search.run(gaveUp);
        labels.size() == shown.size() || (!found.empty() && search.agreement() > SameStructure))
      return found;
  }
  llvm_unreachable("the last labels are the graded ones");
}

} // namespace tenon
