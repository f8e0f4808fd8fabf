//===- Hints.cpp - Edits after which a submission passes ------------------===//

#include "Hints.h"

#include "KeptParts.h"

#include "tenon/Front/Syntax/Tokens.h"
#include "tenon/Lower/Processes/Participants.h"
#include "tenon/Repair/Selection/Behavior.h"
#include "tenon/Repair/Selection/EditSearch.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/SetOperations.h"
#include "llvm/ADT/SetVector.h"

using namespace llvm;

namespace tenon {

namespace {

class LtsStateSpace final : public StateSpace {
public:
  explicit LtsStateSpace(const Lts &lts) : lts(lts) { labels = lts.alphabet().table(); }

private:
  EdgeCoverage expand(StateId state, std::vector<Edge> &found) override {
    for (const Transition &transition : lts.successors(state)) {
      LabelId label = lts.alphabet().label(transition.action);
      found.push_back({label, label, transition.target});
    }
    work += found.size() + 1;
    return EdgeCoverage::Complete;
  }
  bool isValidEndState(StateId state) override { return lts.mayRest(state); }

  const Lts &lts;
};

/// Judges edited submissions by comparing them with the reference solution. A version that passes the goals but behaves
/// differently ranks below one that matches the reference.
class HintJudge final : public EditJudge {
public:
  HintJudge(Exercise &exercise, const GradedSystem &system)
      : exercise(exercise), system(system), reference(*system.reference.gradedLts) {}

  struct PassingTextRank {
    unsigned editWeight = 0;
    bool differsFromReference = false;
  };
  StringMap<PassingTextRank> rankOfPassingText; ///< Maps each edited text that passes to the data for ranking it.

private:
  using Outcome = Assessment::Outcome;

  /// Returns true if `word` occurs in the relabeling that lenient grading has generated for the student's actions. A
  /// hint must not introduce such a word.
  bool occursInLenientRelabeling(StringRef word) const {
    return system.gradedDefinition != system.submittedName &&
           any_of(tokenize(spellingOf(baseModel->definitionOf(system.gradedDefinition)->range)),
                  [&](const TextToken &token) { return token.text == word; });
  }

  /// Returns edits that borrow from the reference solution: replacing a number with one from the exercise's text, or an
  /// action name with one from the reference.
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
    std::erase_if(wanted, [&](StringRef word) { return occursInLenientRelabeling(word); });
    std::map<StringRef, std::vector<StringRef>> names, numbers;
    for (const ast::Definition *definition : words.systemDefinitions)
      if (StringRef text = spellingOf(definition->range);
          text.begin() >= words.text.begin() && text.end() <= words.text.end())
        for (const TextToken &token : tokenize(text)) {
          if (token.kind == TextToken::Kind::LowerName)
            names[token.text].push_back(token.text);
          else if (token.kind == TextToken::Kind::Number &&
                   (!exercise.numberLiterals.contains(token.text) || isa<ast::ConstDefinition>(definition)))
            numbers[token.text].push_back(token.text);
        }
    for (const auto &[name, places] : names)
      for (StringRef word : wanted)
        if (!wanted.contains(name) && !occursInLenientRelabeling(name) &&
            (!names.contains(word) || name.edit_distance_insensitive(word) <= 2))
          replace(places, word);
    for (const auto &[number, places] : numbers)
      for (StringRef other : exercise.numberLiterals)
        if (other != number)
          replace(places, other);
    return edits;
  }

  std::vector<ModelEdit> editsFor(LoadedModel &loaded, DefinitionGraph &mentions, bool /*withConditions*/) override {
    baseModel = &loaded;
    baseLowering.emplace(exercise.loweringWithoutProperties(loaded.lowering(), system));
    LtsRef original = baseLowering->ltsNamed(system.gradedDefinition).value_or(nullptr);
    if (!original)
      return {};
    baseComparison = exercise.compare(hideUngradedActions(*original), reference);
    maxStates = tuning::MaxGradingHintStateGrowth * std::max(original->stateCount(), reference.stateCount());
    clearCachedCounterexamples();
    EditContext words =
        cantFail(editContextFor(loaded, mentions, {system.gradedDefinition, "", ""}, {}, exercise.settings.sema));
    if (system.gradedDefinition != system.submittedName) {
      erase(words.systemDefinitions, loaded.definitionOf(system.gradedDefinition));
      erase(words.editableDefinitions, loaded.definitionOf(system.gradedDefinition));
    }
    // Add the reference's actions to the vocabulary, since a step that the student omitted everywhere has no name in
    // the submission.
    for (auto &entry : words.actionsByDefinition)
      for (LabelId label : reference.alphabet().labels())
        if (LabelPath word = upToLastWord(loaded.theModel().labels->path(label)).take_back();
            !word.empty() &&
            none_of(entry.second, [&](LabelPath own) { return lastWordOf(own) == lastWordOf(word); }) &&
            !occursInLenientRelabeling(lastWordOf(word)))
          entry.second.push_back(word);
    std::vector<ModelEdit> edits = editsOf(words), more = editsTowardReference(words);
    edits.insert(find_if(edits, [](const ModelEdit &edit) { return edit.kind != EditKind::ReplaceOperator; }),
                 more.begin(), more.end());
    return edits;
  }

  bool canPerformTrace(StateSpace &space, ArrayRef<std::string> trace) {
    SetVector<std::pair<StateId, size_t>> seen;
    seen.insert({0, 0});
    for (size_t i = 0; i < seen.size() && space.work < tuning::MaxGradingHintWork; ++i, ++work) {
      auto [state, done] = seen[i];
      if (done == trace.size())
        return true;
      for (const StateSpace::Edge &edge : space.edges(state))
        if (bool isNext = space.labels->text(edge.label) == trace[done];
            edge.target != ErrorState && (isNext || !system.isGradedLabel(edge.label)))
          seen.insert({edge.target, done + size_t(isNext)});
    }
    return false;
  }

  void recordDistinguishingTrace(const Mark &mark) {
    LtsStateSpace wanted(reference);
    distinguishingTraces.emplace(mark.trace.size(), mark.trace, canPerformTrace(wanted, mark.trace));
  }

  /// Replays the counterexamples of earlier versions on this version, and returns true if one of them shows a
  /// difference from the reference. That rejects most versions without composing them. While little work has been
  /// spent, only the original counterexample and shorter ones are replayed, since a version that fails later may be
  /// fixed by a second edit.
  bool failsOnRecordedTrace(Lowering &lowering) {
    bool mayReplay = exercise.requiresReferenceBehavior() && !lowering.theModel().findSystem(system.gradedDefinition);
    std::unique_ptr<StateSpace> space = mayReplay ? stateSpaceOf(system.gradedDefinition, lowering, {}) : nullptr;
    if (!space)
      return false;
    bool differs = any_of(distinguishingTraces, [&](const auto &difference) {
      const auto &[length, trace, isWanted] = difference;
      return (length < baseComparison.trace.size() || trace == baseComparison.trace ||
              work > tuning::MaxGradingHintWork / 8) &&
             canPerformTrace(*space, trace) != isWanted;
    });
    work += space->work;
    return differs;
  }

  Lts hideUngradedActions(const Lts &whole) const {
    return hidden(whole,
                  {LabelMatcher(system.labels, system.gradedSubsetOf(whole.alphabet()).labels()), /*expose=*/true});
  }

  bool passesAllCriteria(Lowering &lowering, StringRef text) {
    Lowered<SystemVersions> versions = exercise.lowerSystems(lowering, system);
    return versions && all_of(exercise.checkGoals(*versions, lowering, *baseModel, text), std::mem_fn(&Mark::holds)) &&
           (!exercise.requiresReferenceBehavior() || exercise.compareAllWithReferences(*versions, lowering).holds()) &&
           describeDroppedPart(exercise, *versions, lowering, *baseModel, text).empty();
  }

  void clearCachedCounterexamples() override {
    distinguishingTraces.clear();
    recordDistinguishingTrace(baseComparison);
  }

  Assessment quickCheck(Lowering &version, const Revision &revision) override {
    Lowering lowering = exercise.loweringWithoutProperties(version, system);
    lowering.reuse(*baseLowering, revision.affectedDefinitions);
    LtsRef whole =
        failsOnRecordedTrace(lowering) ? nullptr : lowering.ltsNamed(system.gradedDefinition).value_or(nullptr);
    if (!whole || version.theDiagnostics().hasErrors())
      return {};
    work += whole->transitionCount();
    Lts visible = hideUngradedActions(*whole);
    Mark mark = exercise.compare(visible, reference);
    recordDistinguishingTrace(mark);
    bool mayPass =
        mark.holds() || (!exercise.requiresReferenceBehavior() &&
                         set_is_subset(transitionLabelsOf(reference, false), transitionLabelsOf(visible, false)));
    if (mayPass && passesAllCriteria(lowering, revision.repair.text))
      return {.outcome = Outcome::Passes, .violatedGoalCount = !mark.holds()};
    if (mark.trace.size() < baseComparison.trace.size() || mark.trace == baseComparison.trace)
      return {};
    LtsStateSpace wanted(reference), found(visible);
    RunCounts runs = compareRuns(wanted, found, baseComparison.trace.size() + RunCounts::DefaultRunLength);
    work += found.work;
    return {.outcome = Outcome::FailsLater,
            .failureDepth = static_cast<uint32_t>(mark.trace.size()),
            .penalties = {.changedRuns = runs.lostRunCount + runs.addedRunCount}};
  }

  /// Nothing remains to prove, since quickCheck() has composed the version and checked all goals.
  void prove(Revision &revision, bool) override {
    revision.outcome = Outcome::Proved;
    rankOfPassingText[revision.repair.text] = {revision.editWeight, revision.violatedGoalCount > 0};
  }

  Exercise &exercise;
  const GradedSystem &system;
  const Lts &reference;
  // The next three members describe the text to which edits are currently applied.
  LoadedModel *baseModel = nullptr;
  std::optional<Lowering> baseLowering;
  Mark baseComparison;
  /// The traces on which some edited version differed from the reference, as (length, trace, whether the reference has
  /// the trace).
  std::set<std::tuple<size_t, std::vector<std::string>, bool>> distinguishingTraces;
};

} // namespace

std::optional<FixedSubmission> findHints(Exercise &exercise, const GradedSystem &system, LoadedModel &submission,
                                         StringRef file) {
  HintJudge judge(exercise, system);
  RepairSettings settings = exercise.settings;
  settings.check.jobs = 1; // Use one job, since other submissions are graded in parallel.
  Budget unlimited;
  EditSearchResult found =
      searchEdits(submission, file, judge, settings, {.maxEdits = 2, .maxWork = tuning::MaxGradingHintWork}, unlimited);
  if (found.repairs.empty())
    return std::nullopt;
  FixedSubmission mended{std::move(found.repairs.front().text), {}};
  HintJudge::PassingTextRank passing = judge.rankOfPassingText.lookup(mended.text);
  mended.isSmallEdit = passing.editWeight <= MaxSmallEditWeight;
  mended.needsReview = passing.differsFromReference;
  for (const FoundRepair::Change &change : found.repairs.front().changes)
    mended.hints.push_back({static_cast<int>(change.line), change.description});
  return mended;
}

} // namespace tenon
