//===- Hints.cpp - Edits after which a submission passes ------------------===//

#include "Hints.h"

#include "tenon/Behavior/Behavior.h"
#include "tenon/Lower/Participants.h"
#include "tenon/Syntax/Tokens.h"

#include "llvm/ADT/SetOperations.h"
#include "llvm/ADT/SetVector.h"

using namespace llvm;

namespace tenon {

namespace {

class ComposedSpace final : public StateSpace {
public:
  explicit ComposedSpace(const Lts &lts) : lts(lts) { labels = lts.alphabet().table(); }

private:
  void expand(StateId state, std::vector<Edge> &found) override {
    for (const Transition &transition : lts.successors(state)) {
      LabelId label = lts.alphabet().label(transition.action);
      found.push_back({label, label, transition.target});
    }
  }
  bool mayRest(StateId state) override { return lts.mayRest(state); }

  const Lts &lts;
};

class HintSearch {
public:
  HintSearch(Exercise &exercise, const GradedSystem &system)
      : exercise(exercise), system(system), reference(*system.reference.visible) {}

  std::optional<MendedText> run(LoadedModel &submission, StringRef file) {
    constexpr size_t MaxSecondTries = 4;
    if (std::optional<MendedText> found = tryEdits(submission, {}))
      return found;
    size_t tries = 0;
    for (const auto &[distance, first] : closer) {
      if (passing || ++tries > MaxSecondTries)
        break;
      LoadedModel version(first.text, file, exercise.settings, unlimited, submission.frontend().overlay);
      std::optional<MendedText> found = version.isGood() ? tryEdits(version, first.hints) : std::nullopt;
      if (!found && !(found = passing))
        continue;
      // The first edit may have moved the line of the second.
      int &line = found->hints.back().line, firstLine = first.hints.front().line;
      if (line > firstLine)
        line = std::max(firstLine, line + int(submission.text().count('\n')) - int(version.text().count('\n')));
      return found;
    }
    return passing;
  }

private:
  static constexpr uint64_t MaxWork = 4'000'000;

  /// Slips that only a reference can show: another number than the task has, and another name for an action.
  std::vector<ModelEdit> editsTowardReference(const EditWords &words) const {
    std::vector<ModelEdit> edits;
    auto replace = [&](ArrayRef<StringRef> places, StringRef text) {
      ModelEdit &edit = edits.emplace_back();
      edit.description = (places.front() + " becomes " + text + (places.size() > 1 ? " everywhere" : "")).str();
      for (StringRef place : places)
        edit.changes.push_back({size_t(place.begin() - words.text.begin()), place.size(), text.str()});
    };
    std::set<StringRef> wanted;
    for (LabelId label : reference.alphabet().labels())
      wanted.insert(lastWordOf(exercise.settings.sema.labels->text(label)));
    std::map<StringRef, std::vector<StringRef>> names, numbers;
    for (const ast::Definition *definition : words.system)
      if (StringRef text = spellingOf(definition->range);
          text.begin() >= words.text.begin() && text.end() <= words.text.end())
        for (const TextToken &token : tokenize(text)) {
          if (token.kind == TextToken::Kind::LowerName)
            names[token.text].push_back(token.text);
          else if (token.kind == TextToken::Kind::Number &&
                   (!exercise.numbers.contains(token.text) || isa<ast::ConstDefinition>(definition)))
            numbers[token.text].push_back(token.text);
        }
    for (const auto &[name, places] : names)
      for (StringRef word : wanted)
        if (!wanted.contains(name) && (!names.contains(word) || name.edit_distance_insensitive(word) <= 2))
          replace(places, word);
    for (const auto &[number, places] : numbers)
      for (StringRef other : exercise.numbers)
        if (other != number)
          replace(places, other);
    return edits;
  }

  std::vector<ModelEdit> editsFor(LoadedModel &base, const Mentions &mentions) const {
    EditWords words = cantFail(wordsFor(base, mentions, {system.name, "", ""}, {}));
    // A step that was forgotten everywhere has no name in the submission.
    for (auto &entry : words.labels)
      for (LabelId label : reference.alphabet().labels())
        if (StringRef word = lastWordOf(base.theModel().labels->text(label));
            none_of(entry.second, [&](StringRef known) { return lastWordOf(known) == word; }))
          entry.second.push_back(word.str());
    std::vector<ModelEdit> edits = editsOf(words), more = editsTowardReference(words);
    edits.insert(find_if(edits, [](const ModelEdit &edit) { return edit.kind != EditKind::Operator; }), more.begin(),
                 more.end());
    return edits;
  }

  bool canRun(StateSpace &space, ArrayRef<std::string> trace) {
    SetVector<std::pair<StateId, size_t>> seen;
    seen.insert({0, 0});
    for (size_t i = 0; i < seen.size() && space.work < MaxWork; ++i, ++work) {
      auto [state, done] = seen[i];
      if (done == trace.size())
        return true;
      for (const StateSpace::Edge &edge : space.edges(state))
        if (bool isNext = space.labels->text(edge.label) == trace[done];
            edge.target != ErrorState && (isNext || !system.counts(edge.label)))
          seen.insert({edge.target, done + size_t(isNext)});
    }
    return false;
  }

  void keepDifference(const Mark &mark) {
    ComposedSpace wanted(reference);
    differences.emplace(mark.trace.size(), mark.trace, canRun(wanted, mark.trace));
  }

  /// Most versions are ruled out without being composed. One that only differs later than `first` does may be good for
  /// a second edit, as long as there is work to spare.
  bool differsAsKnown(Lowering &lowering, const Mark &first) {
    bool mayReplay = exercise.needsSameBehavior() && !lowering.theModel().findSystem(system.name);
    std::unique_ptr<StateSpace> space = mayReplay ? spaceOf(system.name, lowering, {}) : nullptr;
    if (!space)
      return false;
    bool differs = any_of(differences, [&](const auto &difference) {
      const auto &[length, trace, isWanted] = difference;
      return (length < first.trace.size() || trace == first.trace || work > MaxWork / 8) &&
             canRun(*space, trace) != isWanted;
    });
    work += space->work;
    return differs;
  }

  Lts visiblePart(const Lts &whole) const {
    return hidden(whole, {LabelMatcher(system.labels, system.visiblePart(whole.alphabet()).labels()), /*expose=*/true});
  }

  bool passes(Lowering &lowering, LoadedModel &base, StringRef text) {
    SystemVersions versions = exercise.lowerSystems(lowering, system);
    return !versions.empty() &&
           all_of(exercise.checkGoals(versions, lowering, base, text), std::mem_fn(&Mark::holds)) &&
           (!exercise.needsSameBehavior() || exercise.compareAll(versions, lowering).holds());
  }

  /// The first version that behaves as the reference does and meets all goals.
  std::optional<MendedText> tryEdits(LoadedModel &base, ArrayRef<GradeHint> earlier) {
    constexpr uint64_t MaxGrowth = 4;
    Lowering before = exercise.unwatched(base.lowering(), system);
    LtsRef original = before.ltsNamed(system.name);
    if (!original)
      return std::nullopt;
    Mark known = exercise.compare(visiblePart(*original), reference);
    keepDifference(known);
    uint64_t maxStates = MaxGrowth * std::max(original->stateCount(), reference.stateCount());
    Mentions mentions(base);
    for (const ModelEdit &edit : editsFor(base, mentions)) {
      // Two large edits are no slip, but another solution.
      if (work > MaxWork || (!earlier.empty() && edit.kind > EditKind::Widen))
        break;
      ModelVersion version(base, mentions, edit.changes, exercise.settings, unlimited, maxStates);
      if (!version.lowering())
        continue;
      Lowering lowering = exercise.unwatched(*version.lowering(), system);
      lowering.reuse(before, version.changed);
      LtsRef whole = differsAsKnown(lowering, known) ? nullptr : lowering.ltsNamed(system.name);
      work += version.work + (whole ? whole->transitionCount() : 0);
      if (!whole || !version.lowering())
        continue;
      MendedText mended{applyEdits(base.text(), edit.changes), earlier};
      mended.hints.push_back(
          {int(base.text().take_front(edit.changes.front().offset).count('\n') + 1), edit.description});
      Lts visible = visiblePart(*whole);
      Mark mark = exercise.compare(visible, reference);
      keepDifference(mark);
      bool mayPass = mark.holds() || (!passing && !exercise.needsSameBehavior() &&
                                      set_is_subset(labelsDoneBy(reference, false), labelsDoneBy(visible, false)));
      if (mayPass && passes(lowering, base, mended.text)) {
        if (mark.holds())
          return mended;
        passing = std::move(mended);
      } else if (earlier.empty() && edit.kind <= EditKind::Widen && mark.trace.size() >= known.trace.size() &&
                 mark.trace != known.trace) {
        ComposedSpace wanted(reference), found(visible);
        RunCounts runs = compareRuns(wanted, found, known.trace.size() + RunCounts::Length);
        work += found.work;
        closer.try_emplace({~mark.trace.size(), runs.lost + runs.added}, std::move(mended));
      }
    }
    return std::nullopt;
  }

  Exercise &exercise;
  const GradedSystem &system;
  const Lts &reference;
  Budget unlimited;
  uint64_t work = 0;
  /// Runs in which some version has differed, the shortest first, and whether the reference has them.
  std::set<std::tuple<size_t, std::vector<std::string>, bool>> differences;
  /// Versions that get past the first difference: first those that differ latest, and in the fewest runs.
  std::map<std::pair<size_t, double>, MendedText> closer;
  std::optional<MendedText> passing; ///< It behaves in another way, which the exercise allows.
};

} // namespace

std::optional<MendedText> findHints(Exercise &exercise, const GradedSystem &system, LoadedModel &submission,
                                    StringRef file) {
  return HintSearch(exercise, system).run(submission, file);
}

} // namespace tenon
