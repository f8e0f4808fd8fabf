//===- Hints.cpp - Edits after which a submission passes ------------------===//

#include "Hints.h"

#include "KeptParts.h"

#include "tenon/Front/Syntax/Tokens.h"
#include "tenon/Lower/Processes/Participants.h"
#include "tenon/Repair/Selection/Behavior.h"
#include "tenon/Repair/Selection/EditSearch.h"

#include "llvm/ADT/SetOperations.h"
#include "llvm/ADT/SetVector.h"

using namespace llvm;

namespace tenon {

namespace {

class ComposedSpace final : public StateSpace {
public:
  explicit ComposedSpace(const Lts &lts) : lts(lts) { labels = lts.alphabet().table(); }

private:
  Extent expand(StateId state, std::vector<Edge> &found) override {
    for (const Transition &transition : lts.successors(state)) {
      LabelId label = lts.alphabet().label(transition.action);
      found.push_back({label, label, transition.target});
    }
    work += found.size() + 1;
    return Extent::Whole;
  }
  bool isAtRest(StateId state) override { return lts.mayRest(state); }

  const Lts &lts;
};

constexpr uint64_t MaxHintWork = 8'000'000;

/// Judges edited submissions by comparing them with the reference solution. A version that passes the goals but behaves differently ranks below one that matches the reference.
class HintJudge final : public EditJudge {
public:
  HintJudge(Exercise &exercise, const GradedSystem &system)
      : exercise(exercise), system(system), reference(*system.reference.visible) {}

  struct Passing {
    unsigned weight = 0;
    bool behavesOtherwise = false;
  };
  StringMap<Passing> passing; ///< Maps each edited text that passes to the data for ranking it.

private:
  using Outcome = Assessment::Outcome;

  /// Returns true if `word` occurs in the relabeling that lenient grading has generated for the student's actions. A hint must not introduce such a word.
  bool isRenamed(StringRef word) const {
    return system.own != system.submittedName && any_of(tokenize(spellingOf(base->definitionOf(system.own)->range)),
                                                        [&](const TextToken &token) { return token.text == word; });
  }

  /// Returns edits that borrow from the reference solution: replacing a number with one from the exercise's text, or an action name with one from the reference.
  std::vector<ModelEdit> editsTowardReference(const EditContext &words) const {
    std::vector<ModelEdit> edits;
    auto replace = [&](ArrayRef<StringRef> places, StringRef text) {
      ModelEdit &edit = edits.emplace_back();
      edit.description = (places.front() + " becomes " + text + (places.size() > 1 ? " everywhere" : "")).str();
      for (StringRef place : places)
        edit.changes.push_back({size_t(place.begin() - words.text.begin()), place.size(), text.str()});
    };
    std::set<StringRef> wanted;
    for (LabelId label : reference.alphabet().labels())
      wanted.insert(lastWordOf(exercise.settings.sema.labels->path(label)));
    std::erase_if(wanted, [&](StringRef word) { return isRenamed(word); });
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
        if (!wanted.contains(name) && !isRenamed(name) &&
            (!names.contains(word) || name.edit_distance_insensitive(word) <= 2))
          replace(places, word);
    for (const auto &[number, places] : numbers)
      for (StringRef other : exercise.numbers)
        if (other != number)
          replace(places, other);
    return edits;
  }

  std::vector<ModelEdit> editsFor(LoadedModel &loaded, DefinitionGraph &mentions, bool /*withConditions*/) override {
    constexpr uint64_t MaxGrowth = 4;
    base = &loaded;
    before.emplace(exercise.withoutMonitors(loaded.lowering(), system));
    LtsRef original = before->ltsNamed(system.own).value_or(nullptr);
    if (!original)
      return {};
    known = exercise.compare(visiblePart(*original), reference);
    maxStates = MaxGrowth * std::max(original->stateCount(), reference.stateCount());
    clearLearnedRuns();
    EditContext words = cantFail(editContextFor(loaded, mentions, {system.own, "", ""}, {}, exercise.settings.sema));
    if (system.own != system.submittedName) {
      erase(words.system, loaded.definitionOf(system.own));
      erase(words.editable, loaded.definitionOf(system.own));
    }
    // Add the reference's actions to the vocabulary, since a step that the student omitted everywhere has no name in
    // the submission.
    for (auto &entry : words.labels)
      for (LabelId label : reference.alphabet().labels())
        if (LabelPath word = upToLastWord(loaded.theModel().labels->path(label)).take_back();
            !word.empty() &&
            none_of(entry.second, [&](LabelPath own) { return lastWordOf(own) == lastWordOf(word); }) &&
            !isRenamed(lastWordOf(word)))
          entry.second.push_back(word);
    std::vector<ModelEdit> edits = editsOf(words), more = editsTowardReference(words);
    edits.insert(find_if(edits, [](const ModelEdit &edit) { return edit.kind != EditKind::Operator; }), more.begin(),
                 more.end());
    return edits;
  }

  bool canRun(StateSpace &space, ArrayRef<std::string> trace) {
    SetVector<std::pair<StateId, size_t>> seen;
    seen.insert({0, 0});
    for (size_t i = 0; i < seen.size() && space.work < MaxHintWork; ++i, ++work) {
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

  /// Replays the counterexamples of earlier versions on this version, and returns true if one of them shows a difference from the reference. That rejects most versions without composing them. While little work has been spent, only the original counterexample and shorter ones are replayed, since a version that fails later may be fixed by a second edit.
  bool differsAsKnown(Lowering &lowering) {
    bool mayReplay = exercise.needsSameBehavior() && !lowering.theModel().findSystem(system.own);
    std::unique_ptr<StateSpace> space = mayReplay ? spaceOf(system.own, lowering, {}) : nullptr;
    if (!space)
      return false;
    bool differs = any_of(differences, [&](const auto &difference) {
      const auto &[length, trace, isWanted] = difference;
      return (length < known.trace.size() || trace == known.trace || work > MaxHintWork / 8) &&
             canRun(*space, trace) != isWanted;
    });
    work += space->work;
    return differs;
  }

  Lts visiblePart(const Lts &whole) const {
    return hidden(whole, {LabelMatcher(system.labels, system.visiblePart(whole.alphabet()).labels()), /*expose=*/true});
  }

  bool passes(Lowering &lowering, StringRef text) {
    Lowered<SystemVersions> versions = exercise.lowerSystems(lowering, system);
    return versions && all_of(exercise.checkGoals(*versions, lowering, *base, text), std::mem_fn(&Mark::holds)) &&
           (!exercise.needsSameBehavior() || exercise.compareAll(*versions, lowering).holds()) &&
           describeDroppedPart(exercise, *versions, lowering, *base, text).empty();
  }

  void clearLearnedRuns() override {
    differences.clear();
    keepDifference(known);
  }

  Assessment quickCheck(Lowering &version, const Revision &revision) override {
    Lowering lowering = exercise.withoutMonitors(version, system);
    lowering.reuse(*before, revision.changed);
    LtsRef whole = differsAsKnown(lowering) ? nullptr : lowering.ltsNamed(system.own).value_or(nullptr);
    if (!whole || version.theDiagnostics().hasErrors())
      return {};
    work += whole->transitionCount();
    Lts visible = visiblePart(*whole);
    Mark mark = exercise.compare(visible, reference);
    keepDifference(mark);
    bool mayPass = mark.holds() || (!exercise.needsSameBehavior() && set_is_subset(transitionLabelsOf(reference, false),
                                                                                   transitionLabelsOf(visible, false)));
    if (mayPass && passes(lowering, revision.repair.text))
      return {.outcome = Outcome::Passes, .violatedGoalCount = !mark.holds()};
    if (mark.trace.size() < known.trace.size() || mark.trace == known.trace)
      return {};
    ComposedSpace wanted(reference), found(visible);
    RunCounts runs = compareRuns(wanted, found, known.trace.size() + RunCounts::Length);
    work += found.work;
    return {.outcome = Outcome::FailsLater,
            .depth = static_cast<uint32_t>(mark.trace.size()),
            .penalties = {.changedRuns = runs.lost + runs.added}};
  }

  /// Nothing remains to prove, since quickCheck() has composed the version and checked all goals.
  void prove(Revision &revision, bool) override {
    revision.outcome = Outcome::Proved;
    passing[revision.repair.text] = {revision.weight, revision.violatedGoalCount > 0};
  }

  Exercise &exercise;
  const GradedSystem &system;
  const Lts &reference;
  // The next three members describe the text to which edits are currently applied.
  LoadedModel *base = nullptr;
  std::optional<Lowering> before;
  Mark known;
  /// The traces on which some edited version differed from the reference, as (length, trace, whether the reference has the trace).
  std::set<std::tuple<size_t, std::vector<std::string>, bool>> differences;
};

} // namespace

std::optional<HintedText> findHints(Exercise &exercise, const GradedSystem &system, LoadedModel &submission,
                                    StringRef file) {
  HintJudge judge(exercise, system);
  RepairSettings settings = exercise.settings;
  settings.check.jobs = 1; // Use one job, since other submissions are graded in parallel.
  Budget unlimited;
  EditSearchResult found =
      searchEdits(submission, file, judge, settings, {.maxEdits = 2, .maxWork = MaxHintWork}, unlimited);
  if (found.repairs.empty())
    return std::nullopt;
  HintedText mended{std::move(found.repairs.front().text), {}};
  HintJudge::Passing passing = judge.passing.lookup(mended.text);
  mended.isSmallEdit = passing.weight <= SmallWeight;
  mended.needsReview = passing.behavesOtherwise;
  for (const FoundRepair::Change &change : found.repairs.front().changes)
    mended.hints.push_back({static_cast<int>(change.line), change.description});
  return mended;
}

} // namespace tenon
