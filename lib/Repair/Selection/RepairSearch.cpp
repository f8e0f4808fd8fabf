//===- RepairSearch.cpp - The search for repairs --------------------------===//

#include "tenon/Repair/Selection/RepairSearch.h"

#include "Claims.h"
#include "Neighbors.h"
#include "QuestionNames.h"
#include "RepairAnswers.h"
#include "RepairLog.h"
#include "ReportedRuns.h"
#include "SmallInstance.h"

#include "tenon/Check/Certify/Lasso.h"
#include "tenon/Lower/ProgramLowering.h"
#include "tenon/Lower/UnboundedData.h"
#include "tenon/Repair/Edits/Synchronization.h"
#include "tenon/Repair/Selection/ConditionGame.h"
#include "tenon/Repair/Selection/ForbiddenTargets.h"
#include "tenon/Repair/TraceRemoval/TraceRemoval.h"

#include "llvm/ADT/SetVector.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FormatVariadic.h"
#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon {

namespace {

// The limits of the search, in StateSpace::work, of which a second has some millions.
constexpr uint64_t ShortWork = 30'000;      ///< For a look at one version.
constexpr uint64_t ProofWork = 1'500'000;   ///< For the comparison of a version that is proved.
constexpr uint64_t GameWork = 8'000'000;    ///< For computing the conditions of the faulty model.
constexpr uint64_t SearchWork = 42'000'000; ///< For all versions.
constexpr double ProofSeconds = 2;          ///< For a first attempt; a solver does not count its work.

/// A budget that ends with another, or after some seconds. Finite systems count the work of so many seconds.
struct Allowance : Budget {
  Allowance(const Budget &outer, double seconds, bool isTimed) {
    inherit(outer);
    isTimed ? limitTo(seconds) : limitWork(static_cast<Work>(seconds * 1000) * WorkPerMillisecond);
  }
};

/// Whether an edit only puts one variable of a component in the place of another.
bool swapsVariables(const ModelEdit &edit, LoadedModel &loaded) {
  const ComponentModel *component = loaded.theModel().findComponent(edit.definition);
  if (!component || edit.kind != EditKind::Operand)
    return false;
  auto names = map_range(component->variables, std::mem_fn(&VariableModel::name));
  const SourceEdit &change = edit.changes.front();
  return is_contained(names, change.text) && is_contained(names, loaded.text().substr(change.offset, change.length));
}

/// Judges edits by the goals of the model, and by what the faulty model could do.
class RepairJudge final : public EditJudge {
public:
  RepairJudge(StringRef text, StringRef file, const RepairQuestion &goal, RepairSettings given,
              const RepairSearchOptions &options, const Budget &budget)
      : file(file), goal(goal), question(goal), settings(std::move(given)), options(options), budget(budget),
        original(text, file, settings.sema, budget) {
    maxStates = ShortWork;
    if (options.editsOtherSide)
      std::swap(question.system, question.property);
    else
      question = withNamedSideFirst(goal, original);
  }

  /// Answers the questions of the file as it is.
  Error prepare(const Answer *known = nullptr) {
    if (!original.isGood())
      return original.failure();
    settings.sema.labels = original.theModel().labels;
    alone = settings;
    alone.check.jobs = 1;
    std::vector<RepairQuestion> all{goal};
    append_range(all, questionsOf(original.lowering(), settings));
    for (const RepairQuestion &one : all) {
      if (any_of(aims, [&](const Aim &aim) { return one.asksTheSame(aim.question); }))
        continue;
      std::optional<Answer> answer = known && aims.empty() ? *known : answerOf(one, original.lowering(), settings);
      if (!answer)
        return original.failure();
      if (mustAvoidTarget(goal, one, original.theModel())) {
        if (answer->verdict == Verdict::Violated)
          unreached.push_back(one);
        continue;
      }
      if (!aims.empty() && one.property == DefaultProgress && answer->verdict == Verdict::Holds)
        continue; // What stops is judged by the comparison, which knows what may.
      if (original.theModel().goals.empty() && one.system != question.system && answer->verdict == Verdict::Violated)
        continue; // Nobody has said that this has to hold.
      aims.push_back({one, answer->verdict, answer->vacuous, {}, {}});
      if (aims.size() > 1)
        continue;
      asWritten = *answer;
      if (answer->verdict != Verdict::Violated)
        return Error::success();
    }
    numbers = numbersOf(question.system, original.lowering(),
                        isTraceAim(question) && !regret.processOf(question.property) ? question.property : "");
    learn(aims.front(), asWritten, /*takesValues=*/true);
    for (const Aim &aim : aims)
      if (aim.before == Verdict::Violated)
        regret.allowFor(aim.question);
    if (failsByStep(question))
      regret.findRace(question);
    if (std::optional<EditWords> words =
            expectedToStdOptional(wordsFor(original, Mentions(original), question, {}, settings.sema))) {
      regret.lockWords = lockWordsOf(*words).all;
      regret.receiving = receivingVariablesOf(*words);
    }
    return Error::success();
  }

  Expected<RepairSearchResult> run() {
    if (Error error = prepare(options.asWritten))
      return error;
    Expected<EditWords> words = wordsFor(original, Mentions(original), question, {}, settings.sema);
    if (!words)
      return words.takeError();
    RepairSearchResult result;
    if (canSearch()) {
      logRepair([&] { return "searching for edits, since " + describeFailure(goal, asWritten); });
      EditSearchResult &found = result;
      found = searchAtSmallSize();
      if (found.repairs.empty())
        found = search();
      if (result.repairs.empty() && isOnlyVacuous())
        asWritten.verdict = Verdict::Holds;
      result.undecided += std::erase_if(result.repairs, [&](FoundRepair &repair) { return !certify(repair); });
      if (const std::optional<Run> &run = asWritten.counterexample; run && isTraceAim(question))
        result.why.push_back(
            question.system +
            (question.kind == Goal::Kind::DeadlockFree ? " deadlocks"
             : run->condition || run->culprit == question.property || regret.processOf(question.property)
                 ? " violates " + question.property
                 : " comes to ERROR in " + run->culprit) +
            " after " + describeSteps(*run));
    }
    for (const ast::Definition *definition : words->editable)
      result.editable.push_back(nameOf(*definition).str());
    result.asWritten = std::move(asWritten);
    return result;
  }

  std::optional<FoundRepair> judge(StringRef text) {
    Revision revision;
    revision.repair.text = text;
    proveWithin(revision, budget);
    logRepair([&] { return "checked in full: " + describeRevision(revision); });
    revision.repair.counts = revision.counts();
    if (revision.outcome == Outcome::Proved)
      explain(revision.repair);
    return revision.outcome == Outcome::Proved && certify(revision.repair) ? std::optional(revision.repair)
                                                                           : std::nullopt;
  }

private:
  using Outcome = Assessment::Outcome;
  struct Aim {
    RepairQuestion question;
    Verdict before;
    bool wasVacuous;
    std::vector<BadRun> known, recent; ///< These are the counterexamples of proofs, and those of the last looks.
  };

  /// A counterexample that is known or quickly found.
  struct Refutation {
    size_t depth = 0;   ///< Its length, or 0 if the version fails as the text before the edit did.
    std::string forLog; ///< It is made only while repairs are logged.
  };

  /// Whether one run to ERROR or to a deadlock is a counterexample.
  bool isTraceAim(const RepairQuestion &asked) const {
    const Model &model = original.theModel();
    return asked.kind == Goal::Kind::DeadlockFree || asked.kind == Goal::Kind::ErrorFree ||
           (asked.kind == Goal::Kind::Satisfies &&
            (asked.property.empty() || model.findDefinition(asked.property) || model.findObserver(asked.property) ||
             regret.processOf(asked.property)));
  }

  bool failsByStep(const RepairQuestion &asked) const {
    return isTraceAim(asked) && asked.kind != Goal::Kind::DeadlockFree;
  }

  bool isOnlyVacuous() const { return asWritten.vacuous && !asWritten.counterexample; }

  bool looksAtValues() const {
    const Model &model = original.theModel();
    const AssertionModel *assertion = model.findAssertion(question.property);
    return model.findObserver(question.property) ||
           (assertion && assertion->formula && any_of(fluentsOf(*assertion->formula), [&](uint32_t number) {
              return model.fluents[number].condition != nullptr;
            }));
  }

  bool isUnbounded(StringRef system) {
    const SystemModel *data = original.theModel().findSystem(system);
    return data && !whyUnbounded(*data, original.lowering()).empty();
  }

  /// An edit can let any `int` grow, and then a solver runs, which only a clock stops.
  bool mayNeedSolver(StringRef system) const {
    const SystemModel *data = original.theModel().findSystem(system);
    return data && !whyInfinite(*data).empty();
  }

  //===--------------------------------------------------------------------===//
  // Searches
  //===--------------------------------------------------------------------===//

  /// The faulty model is looked at before there are workers, so that they need not each do it.
  bool canSearch() {
    Revision unchanged;
    return asWritten.verdict == Verdict::Violated &&
           regret.weigh(unchanged, question.system, original.lowering(), ShortWork, true, work);
  }

  EditSearchResult search() {
    // A look at unbounded data takes about twice as long as its work says.
    uint64_t maxWork = SearchWork / (settings.hasFailed || isOnlyVacuous() ? 3 : isUnbounded(question.system) ? 2 : 1);
    // A goal that is only vacuous stays that, unless a repair counts.
    EditSearchResult result = searchEdits(original, file, *this, settings,
                                          {options.alternatives, options.maxEdits, maxWork, !isOnlyVacuous()}, budget);
    for (FoundRepair &repair : result.repairs)
      explain(repair);
    return result;
  }

  /// Returns the repairs of a small instance that are proved at the real size, too.
  EditSearchResult searchAtSmallSize() {
    std::optional<SmallInstance> small = question.system != goal.system || !settings.sema.isolated.empty()
                                             ? std::nullopt
                                             : findSmallInstance(original, file, goal, settings, budget);
    if (!small)
      return {};
    logRepair([&] { return "searching with " + small->values; });
    RepairJudge inner(original.text(), file, goal, small->settings, options, budget);
    if (errorToBool(inner.prepare()) || !inner.canSearch())
      return {};
    EditSearchResult result = inner.search();
    work += inner.work / 2; // If a search at the real size follows, it is shorter.
    // The small instance has been compared in all its states, and a sample of the real one may miss any action.
    SaveAndRestore distrust(regret.trustsSamples, false);
    for (FoundRepair &repair : std::exchange(result.repairs, {})) {
      if (!repair.counts)
        continue;
      Revision revision;
      append_range(revision.kinds, map_range(repair.changes, std::mem_fn(&FoundRepair::Change::kind)));
      revision.repair = std::move(repair);
      revision.repair.text = revision.repair.editedText;
      prove(revision, /*isPatient=*/true);
      logRepair([&] { return "checked at the real size: " + describeRevision(revision); });
      revision.repair.grounds.front() +=
          " (compared with " + small->values + "; the goals are proved at the real size)";
      if (revision.outcome == Outcome::Proved && revision.counts())
        result.repairs.push_back(std::move(revision.repair));
      else if (result.repairs.empty())
        break; // The others are described by how they differ from this one.
    }
    return result;
  }

  //===--------------------------------------------------------------------===//
  // Claims
  //===--------------------------------------------------------------------===//

  ClaimProver &claims() {
    if (prover)
      return *prover;
    GoodRunTerms terms{
        question.system,     {}, {/*mayDeadlock=*/true}, failsByStep(question), isOnlyVacuous(), isTraceAim(question),
        isTraceAim(question)};
    for (const Aim &aim : aims) {
      const RepairQuestion &asked = aim.question;
      if (asked.system != question.system || aim.before == Verdict::Holds)
        continue;
      if (failsByStep(asked) && !asked.property.empty())
        terms.properties.push_back(asked.property);
      terms.hasAllGoals &= isTraceAim(asked);
      terms.ending.mayDeadlock &= asked.kind != Goal::Kind::DeadlockFree && asked.kind != Goal::Kind::StuckFree;
      terms.ending.needsAllThreads |= asked.kind == Goal::Kind::StuckFree;
    }
    if (terms.properties.empty())
      terms.properties.emplace_back();
    return prover.emplace(original, regret, std::move(terms));
  }

  bool canVouch() override { return claims().canProve(); }

  void vouch(Revision &revision) override {
    if (canVouch() && budget.exceeded() == Budget::Limit::None)
      if (LoadedModel loaded(revision.repair.text, file, settings.sema, budget); loaded.isGood())
        return claims().vouch(revision, loaded.lowering());
    revision.repair.kind = RepairKind::Guess;
  }

  /// Gives a guess its grounds. What gives up too much is a guess, whatever it keeps.
  void explain(FoundRepair &repair) {
    if (repair.counts && repair.kind != RepairKind::Guess)
      return;
    repair.kind = RepairKind::Guess;
    repair.grounds = {"there was no time to compare it with the good runs"};
    if (LoadedModel loaded(repair.text, file, settings.sema, budget);
        loaded.isGood() && budget.exceeded() == Budget::Limit::None)
      repair.grounds = claims().doubtsAbout(repair, loaded.lowering(), settings);
  }

  //===--------------------------------------------------------------------===//
  // Edits
  //===--------------------------------------------------------------------===//

  /// Where the game is solved, no condition has to be guessed.
  void addComputed(EditWords &words) {
    std::vector<RepairQuestion> questions;
    for (const Aim &aim : aims)
      if (aim.before != Verdict::Unknown)
        questions.push_back(aim.question);
    ComputedConditions computed = computeConditions(*base, *mentions, words, questions, settings, budget,
                                                    base == &original ? GameWork : GameWork / 4);
    work += computed.work;
    // Whoever selects among the edits may not want the forms that the game has chosen. Unbounded data needs abduction.
    words.guessesConditions = !computed.isComplete || options.allows || mayNeedSolver(question.system);
    for (std::vector<ModelEdit> *edits : {&computed.edits, &computed.beaten})
      for (ModelEdit &edit : *edits) {
        edit.familiarity = edits == &computed.beaten ? -1 : 0;
        words.computed.emplace_back(std::move(edit)).isComputed = true;
      }
  }

  std::vector<ModelEdit> editsFor(LoadedModel &loaded, Mentions &known) override {
    base = &loaded;
    mentions = &known;
    isOffTheRun.clear();
    std::vector<RepairQuestion> questions;
    for (const Aim &aim : aims) {
      questions.push_back(aim.question);
      if (isTraceAim(aim.question)) // What is lowered here, the versions take over.
        regret.spaceFor(aim.question.system, aim.question.property, loaded.lowering());
    }
    std::optional<EditWords> words = expectedToStdOptional(wordsFor(loaded, known, question, questions, settings.sema));
    if (!words)
      return {};
    words->nameOfLine = [&](size_t line) { return settings.nameOfLine(line, loaded.text()); };
    failure.reset();
    if (BadRun run; isTraceAim(question) && refute(aims.front(), loaded.lowering(), &run))
      failure = std::move(run);
    if (&loaded == &original || failure)
      addComputed(*words);
    if (&loaded == &original && words->guessesConditions && isTraceAim(question) && !question.property.empty() &&
        isAboutSafety(question, original.theModel()))
      for (const ast::Definition *definition : words->editable)
        if (StringRef name = definition->name.name; original.theModel().findComponent(name))
          abduced[name] = abducedConditions(
              original, {question.system, name.str(), question.property, settings.check.meaning.reading},
              Allowance(budget, 3 * ProofSeconds, /*isTimed=*/true));
    words->conditions = abduced;
    std::vector<ModelEdit> edits = editsOf(*words);
    addSynchronizations(edits, *words);
    ActionFacts facts = regret.factsAbout(question.system);
    facts.areValuesWatched = looksAtValues();
    for (LabelId step : failure ? ArrayRef(failure->steps) : ArrayRef<LabelId>())
      facts.failing.insert(lastWordOf(settings.sema.labels->path(step)));
    assignClaims(edits, *words, facts, question.system, loaded.lowering());
    weighByNeighbors(edits, participantsOf(question.system, loaded.lowering()), facts, *settings.sema.labels);
    filterEdits(edits, words->text, "it would switch a test off",
                [&] { spareTests(edits, *words, regret.forbiddenWords()); });
    if (isOnlyVacuous() && failsByStep(question) &&
        !expectsVacuous(original.theModel(), question.system, question.property))
      filterEdits(edits, words->text, "to take runs away makes nothing happen",
                  [&] { erase_if(edits, [](const ModelEdit &edit) { return restricts(edit.kind); }); });
    filterEdits(edits, words->text, "the question or the options do not allow it", [&] {
      erase_if(edits, [&](const ModelEdit &edit) {
        return (edit.kind == EditKind::Recast && question.component.empty()) ||
               (options.allows && !options.allows(edit));
      });
    });
    // A component by itself has no race and no partner to be out of step with, so it rather computes with a wrong name.
    for (ModelEdit &edit : edits)
      edit.familiarity += int(!settings.sema.isolated.empty() && swapsVariables(edit, loaded));
    // A goal that looks at values is there to judge them, so that changing them is the last resort.
    for (ModelEdit &edit : edits)
      if (edit.changesValues && looksAtValues())
        edit.ownWeight = weightOf(EditKind::Recast);
    return edits;
  }

  /// An edit at a place that the counterexample does not reach leaves it as it is. A probe that is hidden shows
  /// nothing.
  bool canHelp(const ModelEdit &edit) override {
    if (!failure || !edit.probe)
      return true;
    auto [entry, isNew] = isOffTheRun.try_emplace({edit.probe->offset, edit.probe->text}, false);
    if (!isNew)
      return !entry->second;
    ModelVersion version(*base, *mentions, *edit.probe, settings, budget, ShortWork);
    if (auto space =
            version.lowering() ? regret.spaceFor(question.system, question.property, *version.lowering()) : nullptr) {
      auto isProbe = [&](const auto &action) {
        return action.second == 1 && space->labels->text(action.first).contains(ProbeAction);
      };
      entry->second = any_of(space->partners, isProbe) && goesAsBadly(*space, *failure);
      work += version.work + space->work;
    }
    return !entry->second;
  }

  //===--------------------------------------------------------------------===//
  // Looks
  //===--------------------------------------------------------------------===//

  BadRun badRunOf(const Run &run, const RepairQuestion &asked) const {
    BadRun bad{asked.kind == Goal::Kind::DeadlockFree, {}};
    for (const Run::Step &step : run.trace) {
      LabelId label = step.name;
      if (!run.network && !run.programs) // A mere word has only the texts of its labels.
        settings.sema.labels->lookup(step.action, label);
      if (label != LabelTable::Tau)
        bad.steps.push_back(label);
    }
    return bad;
  }

  std::vector<uint64_t> turnsOf(const Run &run, const std::string &system) {
    if (!original.theModel().findSystem(system))
      return {};
    std::unique_ptr<StateSpace> space = regret.spaceFor(system, "", original.lowering());
    std::vector<uint64_t> turns;
    for (const Run::Step &step : space ? ArrayRef(run.trace) : ArrayRef<Run::Step>()) {
      uint64_t movers = 0;
      for (auto [number, thread] : enumerate(space->threads))
        movers |= uint64_t(is_contained(step.movers, thread)) << number;
      if (movers != 0)
        turns.push_back(movers);
    }
    return turns;
  }

  /// A run without actions is told by its length.
  std::string describeSteps(const Run &run) const {
    BadRun actions = badRunOf(run, question);
    return actions.steps.empty() && !run.trace.empty()
               ? std::to_string(run.trace.size()) + (run.trace.size() == 1 ? " step" : " steps")
               : describeRun(actions, *settings.sema.labels);
  }

  /// Keeps the counterexample of a proof, and perhaps its values as samples.
  void learn(Aim &aim, const Answer &answer, bool takesValues) {
    constexpr size_t MaxNumbers = 12, MaxKnown = 8;
    if (!answer.counterexample || !isTraceAim(aim.question))
      return;
    aim.known.resize(std::min(aim.known.size(), MaxKnown));
    aim.known.insert(aim.known.begin(), badRunOf(*answer.counterexample, aim.question));
    aim.known.front().turns = turnsOf(*answer.counterexample, aim.question.system);
    // Transition systems have tried all values already.
    for (const Run::Step &step : takesValues && !answer.counterexample->network ? ArrayRef(answer.counterexample->trace)
                                                                                : ArrayRef<Run::Step>())
      for (const DataValue &value : step.inPrograms.inputs)
        if (numbers.size() < MaxNumbers && !is_contained(numbers, value.scalar()))
          numbers.push_back(value.scalar());
  }

  static Refutation refutationOf(size_t depth, function_ref<std::string()> describe) {
    return {depth, isRepairLogged() ? describe() : ""};
  }

  /// Looks for a counterexample, and first tries whether `same` is one. `found` gets any other run.
  std::optional<Refutation> refute(Aim &aim, Lowering &lowering, BadRun *found = nullptr,
                                   const BadRun *same = nullptr) {
    if (!isTraceAim(aim.question)) {
      // To find out that the components are small by themselves takes longer than to search their system.
      lowering.setMaxStates(aim.question.kind == Goal::Kind::Satisfies ? 1 : DefaultMaxStates);
      std::optional<Answer> answer = worstResultOf(aim.question, lowering, alone, false, false);
      lowering.setMaxStates(DefaultMaxStates);
      work += ShortWork / 10 + (answer ? answer->statistics.transitions : 0);
      if (!answer)
        return refutationOf(0, [] { return "it does not compile"; });
      if (answer->verdict != Verdict::Violated)
        return std::nullopt;
      return refutationOf(answer->counterexample ? answer->counterexample->trace.size() : 0,
                          [&] { return describeFailure(aim.question, *answer); });
    }
    std::unique_ptr<StateSpace> space = regret.spaceFor(aim.question.system, aim.question.property, lowering);
    if (!space && lowering.theDiagnostics().hasErrors())
      return refutationOf(0, [] { return "it does not compile"; });
    if (!space)
      return std::nullopt;
    bool isSame = same && goesAsBadly(*space, *same);
    std::optional<BadRun> run;
    for (const BadRun &known : concat<const BadRun>(aim.recent, aim.known))
      if (!isSame && !run && goesAsBadly(*space, known, ShortWork))
        run = known;
    // Neighboring edits fail alike.
    if (!isSame && !run && (run = findBadRun(*space, aim.question.kind == Goal::Kind::DeadlockFree, ShortWork)))
      aim.recent.insert(aim.recent.begin(), *run);
    work += space->work;
    if (found && run)
      *found = *run;
    if (!isSame && !run)
      return std::nullopt;
    return refutationOf(isSame ? 0 : run->steps.size(), [&] {
      return formatv("'{0}' is {1}violated within {2}", aim.question.statement(), isSame ? "still " : "",
                     describeRun(isSame ? *same : *run, *settings.sema.labels))
          .str();
    });
  }

  /// Marks a revision that reaches a forbidden target. Returns false if that is not decided.
  bool checkTargets(Revision &revision, Lowering &lowering, const RepairSettings &how) {
    bool isDecided = true;
    for (const RepairQuestion &target : unreached) {
      if (!revision.changed.empty() && !revision.changed.contains(target.system))
        continue;
      std::optional<Answer> answer = worstResultOf(target, lowering, how, false, false);
      work += ShortWork / 10 + (answer ? std::min(answer->statistics.transitions, 2 * ProofWork) : 0);
      isDecided &= answer && answer->verdict != Verdict::Unknown;
      if (answer && answer->verdict == Verdict::Holds) {
        revision.harms = true;
        revision.repair.costs.push_back("now " + target.statement() + ", which a goal forbids");
      }
    }
    return isDecided;
  }

  static std::string describeUntouched(const Aim &aim) { return "'" + aim.question.statement() + "' stays violated"; }

  void forget() override {
    for (Aim &aim : aims)
      aim.recent.clear();
  }

  Assessment look(Lowering &version, const Revision &edited) override {
    Revision revision = edited;
    Assessment failed;
    if (std::optional<Refutation> refuted = refute(aims.front(), version, nullptr, failure ? &*failure : nullptr)) {
      failed.outcome = refuted->depth == 0 ? Outcome::Fails : Outcome::FailsLater;
      failed.depth = static_cast<uint32_t>(refuted->depth);
      noteForLog(failed, [&] { return refuted->forLog; });
      return failed;
    }
    std::optional<Behavior> behavior = regret.weigh(revision, question.system, version, ShortWork, true, work);
    if (behavior && behavior->deadlock && question.kind == Goal::Kind::DeadlockFree) {
      noteForLog(failed,
                 [&] { return "it deadlocks after " + describeRun(*behavior->deadlock, *settings.sema.labels); });
      return failed;
    }
    revision.outcome = Outcome::Passes;

    for (Aim &aim : drop_begin(aims)) {
      bool isChanged =
          revision.changed.contains(aim.question.system) || revision.changed.contains(aim.question.property);
      if (revision.loses || aim.before == Verdict::Unknown)
        continue;
      std::optional<Refutation> refuted = isChanged ? refute(aim, version) : std::nullopt;
      bool fails = isChanged ? refuted.has_value() : aim.before == Verdict::Violated;
      if (fails)
        noteForLog(revision, [&] { return refuted ? refuted->forLog : describeUntouched(aim); });
      revision.harms |= fails && aim.before == Verdict::Holds;
      revision.unmended += fails;
    }
    if (!revision.loses)
      checkTargets(revision, version, alone);
    // Only the assessment leaves a look, so it takes the costs along.
    if (isRepairLogged())
      append_range(revision.notes, revision.repair.costs);
    return revision;
  }

  void weigh(Revision &revision) override {
    if (LoadedModel loaded(revision.repair.text, file, settings.sema, budget); loaded.isGood())
      regret.weigh(revision, question.system, loaded.lowering(), ShortWork, true, work);
  }

  std::optional<std::string> difference(const Revision &better, const Revision &other) override {
    LoadedModel first(better.repair.text, file, settings.sema, budget),
        second(other.repair.text, file, settings.sema, budget);
    auto spaceIn = [&](LoadedModel &loaded) {
      return loaded.isGood() ? regret.spaceFor(question.system, "", loaded.lowering(), /*showsStores=*/true) : nullptr;
    };
    std::unique_ptr<StateSpace> one = spaceIn(first), two = spaceIn(second);
    std::optional<RunDifference> found = one && two ? shortestDifference(*one, *two, 10 * ShortWork) : std::nullopt;
    work += ShortWork + (two ? two->work : 0);
    if (found && (overlooksStores(question.system, first.lowering(), *two) ||
                  overlooksStores(question.system, second.lowering(), *one))) {
      one = regret.spaceFor(question.system, "", first.lowering());
      two = regret.spaceFor(question.system, "", second.lowering());
      found = one && two ? shortestDifference(*one, *two, 10 * ShortWork) : std::nullopt;
    }
    if (!found)
      return std::nullopt;
    return (found->isOfFirst ? "unlike the first repair, it cannot begin with "
                             : "unlike the first repair, it can begin with ") +
           describeRun({false, found->steps}, *settings.sema.labels);
  }

  //===--------------------------------------------------------------------===//
  // Proofs
  //===--------------------------------------------------------------------===//

  void prove(Revision &revision, bool isPatient) override {
    // A clock also counts what else the machine does.
    double seconds = (isPatient ? 4 : mayNeedSolver(question.system) ? 2 : 1) * ProofSeconds;
    // Distances can be compared only if they are measured alike, and the other texts have had only a look.
    SaveAndRestore distance(revision.distance);
    proveWithin(revision, Allowance(budget, seconds, mayNeedSolver(question.system)));
    if (revision.outcome == Outcome::Undecided)
      work += static_cast<uint64_t>(2 * seconds * ProofWork);
  }

  /// Reads the whole text again, answers its questions, and compares all its systems with what they were.
  void proveWithin(Revision &revision, const Budget &allowance) {
    FoundRepair &repair = revision.repair;
    LoadedModel loaded(repair.text, file, settings.sema, allowance);
    // An earlier proof may have found a counterexample since.
    revision.outcome = Outcome::Fails;
    revision.notes.clear();
    if (!loaded.isGood())
      return noteForLog(revision, [] { return "it does not compile"; });
    if (std::optional<Refutation> refuted =
            isTraceAim(question) ? refute(aims.front(), loaded.lowering()) : std::nullopt)
      return noteForLog(revision, [&] { return refuted->forLog; });
    repair.costs.clear();
    repair.isCompared = true;
    revision.loses = revision.harms = revision.needsClaim = false;
    revision.unmended = 0;
    auto isChanged = [&](StringRef name) { return revision.changed.empty() || revision.changed.contains(name); };
    std::vector<SourceEdit> expectations;
    SetVector<StringRef> systems;
    for (Aim &aim : aims) {
      bool isAsked = &aim == &aims.front();
      if (!isAsked && !isChanged(aim.question.system) && !isChanged(aim.question.property)) {
        revision.unmended += aim.before == Verdict::Violated;
        if (aim.before == Verdict::Violated)
          noteForLog(revision, [&] { return describeUntouched(aim); });
        continue;
      }
      std::optional<Answer> answer = worstResultOf(aim.question, loaded.lowering(), settings,
                                                   /*reviews=*/aim.question.kind != Goal::Kind::DeadlockFree, false);
      if (!answer)
        return noteForLog(revision, [] { return "it does not compile"; });
      if (answer->verdict != Verdict::Holds)
        noteForLog(revision, [&] { return describeFailure(aim.question, *answer); });
      // A decision diagram counts transitions that it has never taken.
      work += ShortWork + std::min(answer->statistics.transitions / 2, 2 * ProofWork);
      learn(aim, *answer, /*takesValues=*/false);
      if (answer->verdict == Verdict::Unknown && (isAsked || aim.before == Verdict::Holds))
        revision.outcome = Outcome::Undecided;
      if (revision.outcome == Outcome::Undecided || (isAsked && answer->verdict == Verdict::Violated))
        return;
      systems.insert(isAsked ? question.system : aim.question.system);
      revision.unmended += answer->verdict == Verdict::Violated;
      if (answer->vacuous && (isAsked || !aim.wasVacuous)) {
        revision.loses = true;
        bool wantsNothing = expectsVacuous(loaded.theModel(), aim.question.system, aim.question.property);
        repair.costs.push_back(
            join_items("", wantsNothing ? "something" : "nothing", " happens that ", aim.question.aim(), " speaks of"));
      } else if (answer->verdict == Verdict::Violated && aim.before == Verdict::Holds) {
        revision.harms = true;
        noteBroken(revision, aim.question.statement());
      } else if (answer->verdict == Verdict::Violated && aim.before == Verdict::Unknown) {
        repair.costs.push_back("it was unknown whether " + aim.question.statement() + ", and now that is violated");
      } else if (answer->verdict == Verdict::Holds) {
        expectToHold(aim.question, loaded, expectations);
      }
    }
    if (!checkTargets(revision, loaded.lowering(), settings)) {
      revision.outcome = Outcome::Undecided;
      return;
    }
    for (const CompositeModel &composite : original.theModel().composites)
      if (!composite.modifiers.property && composite.control == ControlKind::None && composite.deferredErrors.empty() &&
          isChanged(composite.name.text))
        systems.insert(composite.name.text);
    for (StringRef system : systems)
      if (system == question.system || revision.counts())
        compareSystem(revision, system.str());
    // A comparison that the budget has cut short proves nothing.
    revision.outcome = budget.exceeded() == Budget::Limit::None ? Outcome::Proved : Outcome::Undecided;
    repair.editedText = repair.text;
    repair.text = withLineEndsOf(original.text(), applyEdits(repair.text, expectations));
  }

  static void noteBroken(Revision &revision, StringRef statement) {
    if (std::string cost = join_items("", "it held that ", statement, ", and it does not any more");
        !is_contained(revision.repair.costs, cost))
      revision.repair.costs.push_back(cost);
  }

  /// Compares one composition with what it was, and then asks the default checks that the comparison has not answered.
  /// Nobody has asked for these, so they get little work.
  void compareSystem(Revision &revision, const std::string &system) {
    bool isAsked = system == question.system, isSampled = isUnbounded(system);
    Allowance allowance(budget, isAsked ? 4 * ProofSeconds : ProofSeconds / 4, mayNeedSolver(system));
    LoadedModel loaded(revision.repair.text, file, settings.sema, allowance);
    uint64_t effort = isSampled || !isAsked ? 8 * ShortWork : ProofWork;
    std::optional<Behavior> behavior = regret.weigh(revision, system, loaded.lowering(), effort, isAsked, work);
    if (!behavior) {
      revision.repair.isCompared = false;
      return;
    }

    const Model &model = loaded.theModel();
    auto isUnasked = [&](const ObserverModel &observer) {
      return observer.isInvariant && none_of(aims, [&](const Aim &aim) {
               return aim.question.asksTheSame({system, "", observer.name});
             });
    };
    bool hasMore = !model.progressTests.empty() || !model.assertions.empty() || any_of(model.observers, isUnasked);
    if (isSampled || !revision.counts() || (behavior->isComplete && !hasMore))
      return;
    auto verdictsIn = [&](StringRef text) {
      Allowance brief(budget, ProofSeconds / 4, /*isTimed=*/false);
      LoadedModel version(text, file, settings.sema, brief);
      // Searching the system is quicker than finding out whether its components are small by themselves.
      version.lowering().setMaxStates(1);
      work += ShortWork;
      return defaultVerdictsOf(system, version.lowering(), settings);
    };
    for (const auto &[statement, verdict] : verdictsIn(revision.repair.text)) {
      if (verdict != Verdict::Violated)
        continue;
      auto [before, isNew] = defaults.try_emplace(system);
      if (isNew)
        before->second = verdictsIn(original.text());
      if (auto old = before->second.find(statement); old != before->second.end() && old->second == Verdict::Holds) {
        revision.harms |= !regret.uncovers(system, *behavior, effort);
        noteBroken(revision, statement);
      }
    }
  }

  /// Whether the text that is handed out passes the independent check, where there is one and the budget allows it.
  bool certify(FoundRepair &repair) {
    LoadedModel loaded(repair.text, file, settings.sema, budget);
    std::optional<Answer> answer =
        loaded.isGood() ? worstResultOf(goal, loaded.lowering(), settings, false, /*certifies=*/true) : std::nullopt;
    repair.certified = answer ? answer->certified : false;
    repair.isAfterTranslation = answer && answer->isAfterTranslation;
    if (repair.certified == false)
      logRepair([&] {
        auto descriptions = map_range(repair.changes, std::mem_fn(&FoundRepair::Change::description));
        return "dropped, since its certificate fails: " + join(descriptions, " + ");
      });
    return repair.certified.value_or(true);
  }

  StringRef file;
  const RepairQuestion &goal;
  RepairQuestion question;        ///< It is the goal, with the side that is edited as its system.
  RepairSettings settings, alone; ///< A look has one job, because the others have looks of their own.
  const RepairSearchOptions &options;
  const Budget &budget;
  LoadedModel original;
  Answer asWritten;
  std::vector<Aim> aims;                 ///< The question comes first.
  std::vector<RepairQuestion> unreached; ///< The faulty model avoids these forbidden targets.
  std::vector<Rational> numbers;
  Regret regret{original, settings, numbers, budget};
  std::optional<ClaimProver> prover;
  std::map<std::string, std::map<std::string, Verdict>> defaults; ///< The faulty model has these, for each system.
  StringMap<std::vector<std::string>> abduced;
  // These are about the text whose edits are being tried.
  LoadedModel *base = nullptr;
  Mentions *mentions = nullptr;
  std::optional<BadRun> failure;
  std::map<std::pair<size_t, std::string>, bool> isOffTheRun;
};

} // namespace

Expected<RepairSearchResult> searchRepairs(StringRef text, StringRef file, const RepairQuestion &question,
                                           const RepairSettings &settings, const RepairSearchOptions &options,
                                           const Budget &budget) {
  return RepairJudge(text, file, question, settings, options, budget).run();
}

Expected<std::optional<FoundRepair>> judgeRepair(StringRef before, StringRef after, StringRef file,
                                                 const RepairQuestion &question, const RepairSettings &settings,
                                                 const Budget &budget) {
  RepairSearchOptions options;
  RepairJudge judge(before, file, question, settings, options, budget);
  if (Error error = judge.prepare())
    return error;
  return judge.judge(after);
}

} // namespace tenon
