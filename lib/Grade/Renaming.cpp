//===- Renaming.cpp - Which of a student's actions is which ---------------===//
//
// The student's system is followed breadth first beside the deterministic reference. Where an unknown name first
// occurs, the search tries each name of the reference that is still free, and last takes it for an action of the
// student's own. A step that the reference lacks ends the attempt. That prunes nearly all: a permutation of names that
// takes a language into itself leaves it as it is. If no renaming fits, later rounds put up with some wrong actions.
//
//===----------------------------------------------------------------------===//

#include "Renaming.h"

#include "tenon/Lower/Participants.h"
#include "tenon/Lts/Minimize.h"

#include "llvm/ADT/SetVector.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

/// The least deterministic automaton, which does not tell END or an idle state from others.
static Lts runsOf(const Lts &lts) {
  LtsBuilder plain(lts.alphabet());
  plain.copy(lts);
  return cantFail(minimized(plain.build(""), Equivalence::Trace, Budget()));
}

/// How many steps have each label, apart from those to ERROR.
static DenseMap<LabelId, double> stepCountsOf(const Lts &lts) {
  DenseMap<LabelId, double> counts;
  for (StateId state = 0; state < lts.stateCount(); ++state)
    for (const Transition &step : lts.successors(state))
      counts[lts.alphabet().label(step.action)] += double(step.target != ErrorState);
  return counts;
}

double closenessOf(const Lts &own, const Lts &reference) {
  DenseMap<LabelId, double> left = stepCountsOf(runsOf(own)), right = stepCountsOf(runsOf(reference));
  double common = 0, sum = 0;
  for (auto [label, count] : left) {
    common += std::min(count, right.lookup(label));
    sum += count;
  }
  for (auto [label, count] : right)
    sum += count;
  return sum == 0 ? 1 : common / (sum - common);
}

static SmallVector<StringRef> partsOfLabel(StringRef label) {
  return to_vector(split(label, "."));
}

static std::string patternOf(StringRef label) {
  SmallVector<StringRef> parts = partsOfLabel(label);
  std::ranges::replace_if(parts, isIndex, "#");
  return join(parts, ".");
}

/// Puts the indices of a label into a pattern that has room for as many.
static std::string withIndicesOf(StringRef label, StringRef pattern) {
  SmallVector<StringRef> parts = partsOfLabel(pattern);
  for (StringRef part : partsOfLabel(label))
    if (isIndex(part))
      *find(parts, "#") = part;
  return join(parts, ".");
}

namespace {

class RenamingSearch {
public:
  /// `wanted` is the reference with only the actions that are to be found.
  RenamingSearch(const Exercise &exercise, const GradedSystem &system, const Lts &own, Lts wanted)
      : exercise(exercise), system(system), own(own), wanted(std::move(wanted)), runs(runsOf(this->wanted)),
        images(own.alphabet().size() + 1, TauAction), familyOf(images.size()), isTaken(runs.alphabet().size() + 1) {
    for (const GradedSystem &one : exercise.systems) {
      std::vector<LabelId> labels = one.reference.network.visibleAlphabet().labels();
      append_range(labels, one.watched);
      for (LabelId label : labels) {
        knownPatterns.insert(patternOf(system.labels->text(label)));
        for (StringRef word : partsOfLabel(system.labels->text(label)))
          knownWords.insert(word);
      }
    }
    DenseSet<LabelId> done = labelsDoneBy(own, false);
    familyOf[TauAction] = &families[""];
    for (Action action : own.alphabet().actions()) {
      std::string pattern = patternOf(own.alphabet().text(action));
      Family &family = *(familyOf[action] = &families[pattern]);
      family.members.push_back(action);
      family.isOpen = !knownPatterns.contains(pattern);
      family.done += int(done.contains(own.alphabet().label(action)));
      spare += int(family.isOpen && done.contains(own.alphabet().label(action)));
      if (!family.isOpen)
        setImage(action, imageOf(own.alphabet().text(action)));
    }
    for (LabelId label : labelsDoneBy(runs, false))
      if (std::optional<Action> action = runs.alphabet().find(label); action && !isTaken[*action])
        missing.push_back(*action);
    spare -= int(missing.size());
  }

  /// Puts up with wrong steps of so many families. Returns false if the work has run out.
  bool run(int faults, int64_t maxWork) {
    work = maxWork;
    isExact = faults == 0;
    needsResult = faults == AnyFaults && found.empty();
    pairs.clear();
    pairs.insert({0, 0});
    if (!isExact || spare > 0 || (spare == 0 && countSteps()))
      walk(0, 0, faults, spare);
    return fits || work > 0;
  }

  static constexpr int AnyFaults = std::numeric_limits<int>::max();
  std::vector<Renaming> found;
  bool fits = false;

private:
  /// The image of a label that counts, and that the reference never has.
  static constexpr Action Unwanted = ~Action(0);

  /// A name that a family may take.
  struct Choice {
    std::string pattern;
    std::vector<Action> images = {}; ///< One for each member.
    std::vector<std::pair<StringRef, std::string>> words = {};
    unsigned distance = 0;
  };
  /// Labels that differ only in their indices.
  struct Family {
    std::vector<Action> members;
    int done = 0; ///< So many members have transitions.
    bool isOpen = false, isWrong = false;
    std::optional<std::vector<Choice>> choices;
    const Choice *chosen = nullptr;
  };

  Action imageOf(StringRef label) const {
    return runs.alphabet().find(label).value_or(system.counts(system.labels->intern(label)) ? Unwanted : TauAction);
  }
  void setImage(Action action, Action image, bool takes = true) {
    images[action] = takes ? image : TauAction;
    if (image != Unwanted && image != TauAction)
      isTaken[image] = takes;
  }

  /// Where each unknown label needs a partner, a renaming that fits only permutes the numbers of steps in the least
  /// automaton. Returns whether the sizes agree.
  bool countSteps() {
    Lts least = runsOf(mapLabels(own, [&](LabelId label, SmallVectorImpl<LabelId> &result) {
      Action action = *own.alphabet().find(label);
      result.push_back(familyOf[action]->isOpen || images[action] != TauAction ? label : LabelTable::Tau);
    }));
    ownCounts = stepCountsOf(least);
    wantedCounts = stepCountsOf(runs);
    return least.stateCount() == runs.stateCount() && least.transitionCount() == runs.transitionCount();
  }
  bool differInCount(Action action, Action image) const {
    return isExact && spare == 0 &&
           ownCounts.lookup(own.alphabet().label(action)) !=
               (image == Unwanted ? 0 : wantedCounts.lookup(runs.alphabet().label(image)));
  }

  /// A label without indices may also stand for one with them, as `floor1` does for `floor[1]`.
  std::vector<Choice> choicesOf(const Family &family) {
    StringRef first = own.alphabet().text(family.members.front());
    std::string pattern = patternOf(first);
    size_t indices = StringRef(pattern).count('#');
    std::set<std::string> names;
    for (Action action : missing)
      names.insert(indices == 0 ? runs.alphabet().text(action).str() : patternOf(runs.alphabet().text(action)));
    std::vector<Choice> choices;
    SmallVector<StringRef> from = partsOfLabel(first);
    auto isKnown = [&](StringRef word) { return !isIndex(word) && knownWords.contains(word); };
    for (StringRef name : names) {
      work -= int64_t(100 * family.members.size());
      SmallVector<StringRef> to = partsOfLabel(name);
      if (name.count('#') != indices ||
          any_of(from, [&](StringRef word) { return isKnown(word) && !is_contained(to, word); }))
        continue;
      Choice &choice = choices.emplace_back(Choice{name.str()});
      choice.distance = name.edit_distance_insensitive(pattern);
      for (Action member : family.members)
        choice.images.push_back(imageOf(withIndicesOf(own.alphabet().text(member), name)));
      if (equal(from, to,
                [&](StringRef a, StringRef b) { return isIndex(a) == (b == "#") && (!isKnown(a) || a == b); }))
        for (auto [a, b] : zip(from, to))
          if (!isIndex(a))
            choice.words.emplace_back(a, b);
    }
    std::ranges::stable_sort(choices, {}, &Choice::distance);
    return choices;
  }

  bool isOver() const { return fits || (work <= 0 && !needsResult); }

  /// Goes on from a step of a pair, and leaves all as it was. `slack` labels may yet be the student's own.
  void walk(size_t at, size_t step, int faults, int slack) {
    size_t known = pairs.size();
    SmallVector<Family *> blamed;
    for (; at < pairs.size() && faults >= 0 && !isOver(); --work) {
      auto [state, other] = pairs[at];
      if (step == own.successors(state).size()) {
        ++at;
        step = 0;
        continue;
      }
      auto [action, target] = own.successors(state)[step];
      Family &family = *familyOf[action];
      if (family.isOpen) {
        choose(action, other, at, step, faults, slack);
        break;
      }
      ++step;
      Transition stay{TauAction, other};
      ArrayRef<Transition> match = images[action] == TauAction ? stay : runs.successors(other, images[action]);
      bool isRight = !match.empty() && (match[0].target == ErrorState) == (target == ErrorState);
      if (isRight && target != ErrorState) {
        pairs.insert({target, match[0].target});
      } else if (!isRight && !std::exchange(family.isWrong, true)) {
        blamed.push_back(&family);
        --faults;
      }
    }
    if (at == pairs.size() && faults >= 0 && !isOver()) {
      // What comes only after a wrong step has no name yet.
      auto open = find_if(familyOf, [](const Family *one) { return one->isOpen && one->done > 0; });
      if (open != familyOf.end())
        choose(Action(open - familyOf.begin()), 0, at, 0, faults, slack);
      else if (!isExact || all_of(missing, [&](Action one) { return isTaken[one]; }))
        weigh();
    }
    for (Family *family : blamed)
      family->isWrong = false;
    while (pairs.size() > known)
      pairs.pop_back();
  }

  /// The names that the reference allows in the state `other` come first.
  void choose(Action unknown, StateId other, size_t at, size_t step, int faults, int slack) {
    Family &family = *familyOf[unknown];
    if (!family.choices)
      family.choices = choicesOf(family);
    size_t member = find(family.members, unknown) - family.members.begin();
    auto tryNames = [&](bool arePossible) {
      for (const Choice &choice : *family.choices) {
        work -= int64_t(choice.images.size());
        if (isOver() || runs.successors(other, choice.images[member]).empty() == arePossible ||
            differInCount(unknown, choice.images[member]) ||
            any_of(choice.images, [&](Action image) { return image != Unwanted && isTaken[image]; }) ||
            any_of(choice.words,
                   [&](const auto &pair) { return meaningOf(pair.first).value_or(pair.second) != pair.second; }))
          continue;
        family.chosen = &choice;
        append_range(meanings, choice.words);
        for (auto [action, image] : zip(family.members, choice.images))
          setImage(action, image);
        walk(at, step, faults, slack);
        for (auto [action, image] : zip(family.members, choice.images))
          setImage(action, image, /*takes=*/false);
        meanings.resize(meanings.size() - choice.words.size());
      }
      family.chosen = nullptr;
    };
    family.isOpen = false;
    tryNames(/*arePossible=*/true);
    walk(at, step, faults - int(family.done > slack), slack - family.done);
    if (!isExact)
      tryNames(/*arePossible=*/false);
    family.isOpen = true;
  }

  std::optional<StringRef> meaningOf(StringRef word) const {
    auto found = find_if(meanings, [&](const auto &pair) { return pair.first == word; });
    return found == meanings.end() ? std::nullopt : std::optional(found->second);
  }

  /// A label that has no partner still counts if its words make it count, so that no wrong step can hide behind it.
  Renaming current() const {
    Renaming renaming;
    for (Action action : own.alphabet().actions()) {
      StringRef label = own.alphabet().text(action);
      SmallVector<StringRef> parts = partsOfLabel(label);
      for (StringRef &part : parts)
        part = meaningOf(part).value_or(part);
      const Choice *chosen = familyOf[action]->chosen;
      std::string name = chosen ? withIndicesOf(label, chosen->pattern) : join(parts, ".");
      if (LabelId id = system.labels->intern(name); !chosen && !system.counts(id) && !system.watched.contains(id))
        name = label;
      renaming.labels[label.str()] = name;
      if (name != label)
        renaming.patterns[patternOf(label)] = chosen ? chosen->pattern : patternOf(name);
    }
    return renaming;
  }

  void weigh() {
    Renaming renaming = current();
    work -= int64_t(50 * images.size());
    if (!seen.insert(renaming.patterns).second)
      return;
    Lts visible = mapLabels(own, [&](LabelId label, SmallVectorImpl<LabelId> &result) {
      const std::string &name = renaming.labels[system.labels->text(label).str()];
      result.push_back(imageOf(name) == TauAction ? LabelTable::Tau : system.labels->intern(name));
    });
    work -= int64_t(1000 + 10 * own.transitionCount());
    renaming.closeness = closenessOf(visible, runs);
    fits = renaming.fits = renaming.closeness == 1 && exercise.compare(visible, wanted).holds();
    renaming.closeness *= 1 - double(count_if(families, [](const auto &one) { return one.second.isWrong; })) /
                                  double(families.size() + 1);
    found.push_back(std::move(renaming));
    needsResult = false;
  }

  const Exercise &exercise;
  const GradedSystem &system;
  const Lts &own;
  const Lts wanted, runs;
  StringSet<> knownWords, knownPatterns;
  std::map<std::string, Family> families;
  std::vector<Action> images; ///< For each action of the student, that of `runs`. It is tau for one that is ignored.
  std::vector<Family *> familyOf; ///< For each action of the student.
  std::vector<bool> isTaken;      ///< For each action of `runs`.
  std::vector<Action> missing;    ///< The student has none of this name.
  int spare = 0;                  ///< There are so many more unknown labels than missing ones.
  DenseMap<LabelId, double> ownCounts, wantedCounts;
  std::vector<std::pair<StringRef, StringRef>> meanings;
  SetVector<std::pair<StateId, StateId>> pairs;
  std::set<std::map<std::string, std::string>> seen;
  int64_t work = 0; ///< So many more steps may be followed.
  bool isExact = true, needsResult = false;
};

} // namespace

std::vector<Renaming> findRenamings(const Exercise &exercise, const GradedSystem &system, const Lts &own,
                                    bool &gaveUp) {
  // At most a few seconds are spent on a renaming that fits, and a few milliseconds on each round that follows.
  constexpr int64_t ExactWork = 20'000'000, RoundWork = 200'000;
  Lts small = cantFail(minimized(own, Equivalence::Branching, Budget()));
  const Lts &whole = *system.reference.network.components[0].lts;
  // The goals and the surroundings may use actions that are not graded, so these are matched, too, where they can be.
  std::vector<LabelId> all = whole.alphabet().labels(), watched = all, shown = system.reference.shown.labels();
  erase_if(watched,
           [&](LabelId label) { return !system.watched.contains(label) && !system.reference.shown.contains(label); });
  auto searchFor = [&](const std::vector<LabelId> &labels) {
    return RenamingSearch(exercise, system, small,
                          hidden(whole, {LabelMatcher(system.labels, labels), /*expose=*/true}));
  };
  std::vector<Renaming> found;
  auto tryExactly = [&](const std::vector<LabelId> &labels) {
    if (labels == watched)
      return;
    RenamingSearch search = searchFor(labels);
    if (search.run(0, ExactWork / 4) && search.fits)
      found.push_back(search.found.back());
  };
  tryExactly(all);
  RenamingSearch search = searchFor(watched);
  gaveUp |= !search.run(0, ExactWork);
  for (int faults : {1, 2, 3, RenamingSearch::AnyFaults})
    if (!search.fits)
      search.run(faults, RoundWork);
  append_range(found, search.found);
  if (!search.fits)
    tryExactly(shown);
  std::ranges::stable_sort(found, std::greater(),
                           [](const Renaming &one) { return std::pair(one.fits, one.closeness); });
  return found;
}

} // namespace tenon
