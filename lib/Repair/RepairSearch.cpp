//===- RepairSearch.cpp - The search for repairs --------------------------===//

#include "tenon/Repair/RepairSearch.h"

#include "RepairTarget.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

//===----------------------------------------------------------------------===//
// Questions
//===----------------------------------------------------------------------===//

static CheckOptions checkOptionsOf(const RepairSettings &settings, bool reviews = false, bool certifies = false) {
  CheckOptions options = settings.check;
  options.review = reviews;
  options.certify = certifies;
  options.maxCertifiedMoves = 8'000'000; // That takes some seconds.
  return options;
}

static RepairQuestion questionOf(const Answer &result) {
  bool isDefault = result.kind == CheckKind::Progress && result.property.empty();
  return {result.system, "",
          isDefault                          ? DefaultProgress.str()
          : result.kind == CheckKind::Safety ? ""
                                             : result.property,
          result.kind == CheckKind::Deadlock ? Goal::Kind::DeadlockFree : Goal::Kind::Satisfies};
}

std::vector<RepairQuestion> questionsOf(Lowering &lowering, const RepairSettings &settings) {
  std::vector<RepairQuestion> questions;
  transform(lowering.theModel().goals, std::back_inserter(questions), RepairQuestion::of);
  if (questions.empty())
    transform(Checker(lowering, checkOptionsOf(settings)).run(), std::back_inserter(questions), questionOf);
  return questions;
}

static std::optional<Answer> worstResultOf(const RepairQuestion &question, Lowering &lowering,
                                           const RepairSettings &settings, bool reviews, bool certifies) {
  CheckOptions options = checkOptionsOf(settings, reviews, certifies);
  Question asked(options, question.system, question.kind, question.property);
  const Model &model = lowering.theModel();
  for (const Goal *goal : model.goalsAbout(question.system, question.property))
    if (goal->kind == question.kind && goal->fairness == question.fairness) {
      Question written(options, *goal);
      asked.method = written.method;
      asked.meaning = written.meaning;
    }
  asked.method.isBinding = false; // An edit may leave a system that the rule cannot divide.
  // The default checks know when an ERROR makes it pointless to search on for a deadlock.
  bool isDefault = question.kind == Goal::Kind::DeadlockFree
                       ? reviews && !certifies && model.goals.empty() && model.findSystem(question.system)
                       : question.kind == Goal::Kind::Satisfies &&
                             (question.property.empty() || question.property == DefaultProgress);
  Checker checker(lowering, options);
  std::vector<Answer> results = isDefault ? checker.run(question.system) : checker.ask(asked);
  asked.method = {};
  for (Answer &result : results)
    if (result.tree && result.answeredBy) // A repair starts from a run.
      for (Answer &other : checker.ask(asked))
        if (other.counterexample)
          result = std::move(other);
  erase_if(results, [&](const Answer &result) { return isDefault && !question.asksTheSame(questionOf(result)); });
  if (lowering.theDiagnostics().hasErrors())
    return std::nullopt;
  // From here on `vacuous` marks a fault. Under `expect vacuous`, the fault is that the watched event comes.
  if (reviews && expectsVacuous(model, question.system, question.property))
    for (Answer &result : results)
      result.vacuous = result.verdict == Verdict::Holds && !result.vacuous;
  auto badness = [](const Answer &r) {
    return std::tuple(r.verdict == Verdict::Violated, r.verdict == Verdict::Unknown, r.vacuous, r.certified != true);
  };
  return results.empty() ? Answer() : std::move(*std::ranges::max_element(results, {}, badness));
}

std::optional<Answer> answerOf(const RepairQuestion &question, Lowering &lowering, const RepairSettings &settings,
                               bool isFinal) {
  std::optional<Answer> answer = worstResultOf(question, lowering, settings, /*reviews=*/true, isFinal);
  if (answer && answer->vacuous)
    answer->verdict = Verdict::Violated;
  return answer;
}

/// Adds the actions that a formula is against whatever else happens, as `[]!a` and `<>[]!a` are.
static void addForbidden(const TemporalFormula &formula, bool isPositive, const Model &model,
                         DenseSet<LabelId> &actions) {
  using Op = TemporalFormula::Op;
  for (LabelId label :
       formula.op == Op::Fluent ? ArrayRef(model.fluents[formula.fluent].starting) : ArrayRef(formula.labels))
    if (!isPositive)
      actions.insert(label);
  for (const auto &part : {formula.lhs, formula.rhs})
    if (part && (!formula.rhs || formula.op == (isPositive ? Op::And : Op::Or)) &&
        !(formula.op == Op::Always && part->op == Op::Eventually))
      addForbidden(*part, isPositive != (formula.op == Op::Not), model, actions);
}

/// The last two steps of a component between which another one has changed what the first of them had looked at. The
/// second one changes something, or fails.
static std::optional<std::string> describeRace(ArrayRef<Run::Step> trace) {
  auto changes = [](const Run::Step &step, StringRef shared) {
    return any_of(step.values, [&](const Valuation &value) { return isLabelPrefix(shared, value.variable); });
  };
  for (size_t second = trace.size(); second-- > 0;)
    for (size_t first = second; first-- > 0 && trace[second].movers.size() > 1 &&
                                (second + 1 == trace.size() || changes(trace[second], trace[second].movers[1]));) {
      StringRef who = trace[second].movers.front();
      if (trace[first].movers.size() < 2 || trace[first].movers.front() != who)
        continue;
      StringRef shared = trace[first].movers[1];
      if (changes(trace[first], shared))
        break;
      for (const Run::Step &other : trace.slice(first, second - first))
        if (changes(other, shared) && other.movers.front() != who)
          return ("between `" + trace[first].shown() + "` and `" + trace[second].shown() + "` of " + who + ", " +
                  other.movers.front() + " comes with `" + other.shown() + "`")
              .str();
    }
  return std::nullopt;
}

namespace {

// The limits of the search, in StateSpace::work, of which a second has some millions.
constexpr uint64_t ShortWork = 30'000;      ///< For a look at one version.
constexpr uint64_t PatientWork = 3'000'000; ///< After it, no further kind of edit is begun if there is a repair.
constexpr uint64_t SearchWork = 40'000'000; ///< For all versions.
constexpr double ProofSeconds = 2;          ///< For a first attempt; a solver does not count its work.

/// A budget that ends with another, or after some seconds. Without data, the states of so many seconds are counted.
struct Allowance : Budget {
  Allowance(const Budget &outer, double seconds, bool hasData = true) {
    constexpr double StatesPerSecond = 1'500'000;
    inherit(outer);
    if (hasData)
      limitTo(seconds);
    else
      onProgress = [this, seconds](const SearchProgress &progress) {
        if (static_cast<double>(progress.states) > seconds * StatesPerSecond)
          cancel();
      };
  }
};

class RepairSearch {
public:
  RepairSearch(StringRef text, StringRef file, const RepairQuestion &question, RepairSettings given,
               const RepairSearchOptions &options, const Budget &budget)
      : file(file), question(question), settings(std::move(given)), options(options), budget(budget),
        original(text, file, settings, budget) {}

  /// Answers the questions of the file as it is.
  Error prepare() {
    if (!original.isGood())
      return original.failure();
    settings.sema.labels = original.theModel().labels;
    std::vector<RepairQuestion> all{question};
    append_range(all, questionsOf(original.lowering(), settings));
    for (const RepairQuestion &one : all) {
      if (any_of(aims, [&](const Aim &aim) { return one.asksTheSame(aim.question); }))
        continue;
      std::optional<Answer> answer = answerOf(one, original.lowering(), settings);
      if (!answer)
        return original.failure();
      if (!aims.empty() && one.property == DefaultProgress && answer->verdict == Verdict::Holds)
        continue; // What stops is judged by the comparison, which knows what may.
      if (original.theModel().goals.empty() && one.system != question.system && answer->verdict == Verdict::Violated)
        continue; // Nobody has said that this has to hold.
      aims.push_back({one, answer->verdict, {}});
      if (aims.size() > 1)
        continue;
      result.asWritten = *answer;
      if (answer->verdict != Verdict::Violated)
        return Error::success();
    }
    numbers = numbersOf(question.system, original.lowering(), isTraceAim(question) ? question.property : "");
    learn(aims.front(), result.asWritten);
    findExempt();
    return Error::success();
  }

  Expected<RepairSearchResult> run() {
    if (Error error = prepare())
      return error;
    Expected<EditWords> words = wordsFor(original, Mentions(original), question, {});
    if (!words)
      return words.takeError();
    for (const ast::Definition *definition : words->editable)
      result.editable.push_back(definition->name.name.str());
    if (result.asWritten.verdict != Verdict::Violated || !baselineOf(question.system))
      return result;
    explain();
    for (StringRef definition : result.editable)
      if (Allowance allowance(budget, 3 * ProofSeconds);
          original.theModel().findComponent(definition) && isTraceAim(question) && !question.property.empty())
        conditions[definition] =
            abducedConditions(original, {question.system, definition.str(), question.property}, settings, allowance);
    std::vector<Candidate> level(1);
    level.front().repair.text = original.text();
    for (unsigned edits = 1; edits <= options.maxEdits && mayBeBetter(edits * weightOf({})); ++edits) {
      if (edits > 1)
        keepPromising(level);
      for (const Candidate &parent : std::exchange(level, {}))
        expand(parent, level);
    }
    proveSurvivors(/*areTrivial=*/false, 4 * ProofSeconds);
    if (result.repairs.empty() && result.asWritten.vacuous && !result.asWritten.counterexample)
      result.asWritten.verdict = Verdict::Holds; // It stays vacuous, and is reported as that.
    else if (result.repairs.empty())
      proveSurvivors(/*areTrivial=*/true, ProofSeconds);
    result.undecided = std::erase_if(result.repairs, [&](FoundRepair &repair) { return !certify(repair); });
    for (Candidate &candidate : survivors) {
      result.undecided += candidate.repair.counts && candidate.verdict == Verdict::Unknown && candidate.seconds > 0;
      result.trivial += !candidate.repair.counts && candidate.verdict != Verdict::Violated;
    }
    return result;
  }

  std::optional<FoundRepair> judge(StringRef text) {
    Candidate candidate;
    candidate.repair.text = text;
    prove(candidate, budget);
    return candidate.verdict == Verdict::Holds && certify(candidate.repair) ? std::optional(candidate.repair)
                                                                            : std::nullopt;
  }

private:
  struct Aim {
    RepairQuestion question;
    Verdict before;
    std::vector<BadRun> known; ///< Counterexamples of any version.
  };
  struct Baseline {
    std::unique_ptr<StateSpace> space;
    std::set<std::string> varying;
    DenseSet<LabelId> loose; ///< One does them alone, although others with the same word are done together.
    std::map<std::pair<uint64_t, std::set<LabelId>>, Behavior> behaviors; ///< By the work and what is avoided.
  };
  struct Candidate {
    FoundRepair repair;
    EditKind kind = EditKind::Operator;
    StringSet<> changed;
    std::string place; ///< Of its steps, whose order the counts of a behavior may not tell.
    Verdict verdict = Verdict::Unknown;
    double seconds = 0;              ///< That its proof has been given.
    size_t depth = 0;                ///< Violated: after how many actions.
    size_t mended = 0, unmended = 0; ///< Of the other violated goals that it bears on.
    size_t possible = 0, alive = 0;  ///< Actions that can happen, and those that can go on until the system ends.
    size_t unvisited = 0;
    size_t lostValues = 0; ///< Labels that have stopped, while others of their name go on.

    size_t loose = 0; ///< Those of the baseline that still have no partner.
    int familiarity = 0;
    unsigned weight = 0;
    bool isAbduced = false, changesValues = false;
    bool doesHarm = false; ///< The system can get stuck, wholly or in part, as it could not before.

    bool isEvasive = false; ///< It changes who takes part, or values, which an observer is there to judge.

    Behavior behavior;
    size_t digits = 0; ///< Of the text, but for 0: names are better than numbers.

    /// The order of preference, the best first.
    auto rank() const {
      return std::tuple(!repair.counts, ~mended, isEvasive,                                       // the goals
                        ~possible, loose,                                                         // what can happen
                        flaws() + unsigned(doesHarm), kind > EditKind::Widen, ~alive, lostValues, // what goes on
                        weight, std::max(kind, EditKind::Widen), -familiarity,                    // the edits
                        repair.runs.lost + repair.runs.added, kind, digits);
    }
    unsigned flaws() const { return unsigned(behavior.reachesError) + unsigned(behavior.deadlock.has_value()); }
  };

  /// Whether one run to ERROR or to a deadlock is a counterexample.
  bool isTraceAim(const RepairQuestion &asked) const {
    const Model &model = original.theModel();
    return asked.kind == Goal::Kind::DeadlockFree || asked.kind == Goal::Kind::ErrorFree ||
           (asked.kind == Goal::Kind::Satisfies &&
            (asked.property.empty() || model.findDefinition(asked.property) || model.findObserver(asked.property)));
  }

  std::unique_ptr<StateSpace> spaceFor(StringRef system, StringRef property, Lowering &lowering) const {
    return spaceOf(system, lowering, {property, /*showsHidden=*/true, settings.check.meaning.reading, numbers});
  }

  Baseline *baselineOf(const std::string &system) {
    Baseline &baseline = baselines[system];
    if (baseline.space)
      return &baseline;
    baseline.space = spaceFor(system, "", original.lowering());
    if (!baseline.space)
      return nullptr;
    DenseSet<StringRef> joint;
    for (auto [action, partners] : baseline.space->partners)
      if (partners > 1)
        joint.insert(wordOf(action));
    for (auto [action, partners] : baseline.space->partners)
      if (partners == 1 && joint.contains(wordOf(action)))
        baseline.loose.insert(action);
    return &baseline;
  }

  /// Keeps the counterexample of a proof, and its values as samples.
  void learn(Aim &aim, const Answer &answer) {
    constexpr size_t MaxNumbers = 12;
    if (!answer.counterexample || !isTraceAim(aim.question))
      return;
    BadRun &run = aim.known.emplace_back(BadRun{aim.question.kind == Goal::Kind::DeadlockFree, {}});
    for (const Run::Step &step : answer.counterexample->trace) {
      StringRef action = step.hiddenAction.empty() ? step.action : step.hiddenAction;
      if (LabelId label = 0; settings.sema.labels->lookup(action.take_front(action.find_first_of("!?(")), label) &&
                             label != LabelTable::Tau)
        run.steps.push_back(label);
      // Transition systems have tried all values already.
      for (const DataValue &value : answer.counterexample->network ? std::nullopt : ArrayRef(step.inPrograms.inputs))
        if (baselines.empty() && numbers.size() < MaxNumbers && !is_contained(numbers, value.scalar()))
          numbers.push_back(value.scalar());
    }
  }

  /// What the violated properties never allow, or allow only a few times, may stop.
  void findExempt() {
    const Model &model = original.theModel();
    for (const Aim &aim : aims) {
      if (aim.before != Verdict::Violated || aim.question.system != question.system ||
          aim.question.kind == Goal::Kind::Simulates || aim.question.kind == Goal::Kind::Reaches)
        continue;
      if (auto watched = model.findObserver(aim.question.property)
                             ? spaceFor(question.system, aim.question.property, original.lowering())
                             : nullptr)
        forbidden.insert(watched->blocked.begin(), watched->blocked.end());
      if (const AssertionModel *assertion = model.findAssertion(aim.question.property))
        addForbidden(*assertion->formula, true, model, forbidden);
      if (auto space = model.findDefinition(aim.question.property)
                           ? spaceFor(aim.question.property, "", original.lowering())
                           : nullptr) {
        Behavior allowed = behaviorOf(*space, ThoroughWork, budget);
        for (LabelId label : make_first_range(space->partners))
          if (!allowed.recurring.contains(label))
            (allowed.possible.contains(label) ? limited : forbidden).insert(label);
      }
    }
  }

  void explain() {
    const std::optional<Run> &run = result.asWritten.counterexample;
    if (!aims.front().known.empty())
      result.why.push_back(question.system +
                           (question.kind == Goal::Kind::DeadlockFree ? " deadlocks"
                            : run->condition || run->culprit == question.property
                                ? " violates " + question.property
                                : " comes to ERROR in " + run->culprit) +
                           " after " + describeRun(aims.front().known.front(), *settings.sema.labels));
    if (std::optional<std::string> race = run ? describeRace(run->trace) : std::nullopt)
      result.why.push_back(*race);
  }

  //===--------------------------------------------------------------------===//
  // Judging one version
  //===--------------------------------------------------------------------===//

  /// A label without the numbers at its end, which are values and not names.
  StringRef nameOf(LabelId label) const {
    return settings.sema.labels->text(label).rtrim("0123456789").ends_with(".")
               ? settings.sema.labels->text(label).rtrim(".-0123456789")
               : settings.sema.labels->text(label);
  }

  /// The name without its prefixes.
  StringRef wordOf(LabelId label) const { return nameOf(label).substr(nameOf(label).rfind('.') + 1); }

  /// Counts the names of those actions that the system was built to do.
  size_t countNames(const std::map<LabelId, uint64_t> &actions, const StateSpace &before,
                    ArrayRef<LabelId> exempt) const {
    DenseSet<StringRef> names;
    for (LabelId action : make_first_range(actions))
      if (before.partners.contains(action) && !before.blocked.contains(action) && !binary_search(exempt, action))
        names.insert(nameOf(action));
    return names.size();
  }

  /// Adds what has become worse in a system to the costs.
  void compareWithBefore(Candidate &candidate, const std::string &system, Lowering &lowering, uint64_t effort) {
    Baseline *before = baselineOf(system);
    std::unique_ptr<StateSpace> space = before ? spaceFor(system, "", lowering) : nullptr;
    if (!space)
      return;
    auto without = [&](const std::set<LabelId> &avoided) -> const Behavior & {
      auto [entry, isNew] = before->behaviors.try_emplace({effort, avoided});
      // A fresh space makes the same work reach equally far.
      if (auto fresh = isNew ? spaceFor(system, "", original.lowering()) : nullptr) {
        entry->second = behaviorOf(*fresh, effort, budget, {avoided.begin(), avoided.end()});
        work += fresh->work;
        for (const std::string &variable : fresh->varying())
          before->varying.insert(variable);
      }
      return entry->second;
    };
    Behavior after = behaviorOf(*space, effort, budget);
    // What followed from an action that lacked its partner was part of the fault.
    std::set<LabelId> faulty(forbidden.begin(), forbidden.end());
    DenseSet<StringRef> loose;
    for (LabelId action : before->loose)
      if (space->partners.lookup(action) > 1)
        faulty.insert(action);
      else if (after.possible.contains(action) || !space->partners.contains(action))
        loose.insert(nameOf(action));

    BehaviorChange change = compare(without({}), after), unwanted = change.impossible.empty() && change.ceasing.empty()
                                                                        ? change
                                                                        : compare(without(faulty), after);
    for (const std::string &cost : change.describe(*space->labels))
      candidate.repair.costs.push_back(system == question.system ? cost : join_items("", "in ", system, ", ", cost));
    auto hasStopped = [&](ArrayRef<LabelId> actions, const auto &left) {
      return any_of(actions, [&](LabelId action) {
        return none_of(left, [&](const auto &other) { return nameOf(other.first) == nameOf(action); });
      });
    };
    erase_if(unwanted.ceasing, [&](LabelId action) { return limited.contains(action); });
    candidate.repair.counts &= !hasStopped(unwanted.impossible, after.possible) &&
                               !hasStopped(unwanted.ceasing, after.recurring) && unwanted.abandoned.empty() &&
                               !change.reachesError;
    if (candidate.kind == EditKind::Recast)
      candidate.repair.counts &= change.impossible.empty() && space->partners.size() <= before->space->partners.size();
    if (after.canEnd && !limited.empty() && without({}).canEnd && !without({limited.begin(), limited.end()}).canEnd &&
        behaviorOf(*space, effort, budget, limited).canEnd) {
      candidate.repair.counts = false;
      candidate.repair.costs.push_back("a run can now end without this: " +
                                       describeActions(to_vector(limited), *space->labels));
    }
    // A counter that does not count can no longer go wrong.
    if (candidate.changesValues && after.isComplete && !space->isSampled)
      for (std::vector<std::string> varying = space->varying(); const std::string &variable : before->varying)
        if (!is_contained(varying, variable)) {
          candidate.repair.counts = false;
          candidate.repair.costs.push_back(variable + " no longer changes");
        }
    candidate.repair.isCompared &= change.isCertain;
    if (system == question.system && (candidate.repair.counts || effort > ShortWork))
      candidate.repair.runs = compareRuns(*before->space, *space);
    if (system == question.system) {
      std::vector<LabelId> exempt = compare(without({}), without({forbidden.begin(), forbidden.end()})).impossible;
      candidate.possible = countNames(after.possible, *before->space, exempt);
      candidate.alive = countNames(after.canEnd && !after.deadlock       ? after.possible
                                   : after.isComplete && !after.deadlock ? after.lasting
                                                                         : after.recurring,
                                   *before->space, exempt);
      candidate.lostValues = unwanted.impossible.size();
      candidate.doesHarm = !without({}).reachesError && (change.deadlock || !unwanted.endangered.empty());
      candidate.unvisited = space->unvisited();
      candidate.loose = loose.size();
      candidate.behavior = std::move(after);
    }
    work += space->work;
  }

  /// The length of a counterexample that is known or quickly found; 0 if it is `first`.
  std::optional<size_t> refute(Aim &aim, Lowering &lowering, const BadRun *first = nullptr) {
    constexpr size_t MaxKnown = 16;
    if (!isTraceAim(aim.question)) {
      std::optional<Answer> answer = worstResultOf(aim.question, lowering, settings, false, false);
      work += ShortWork / 20 + (answer ? answer->statistics.transitions : 0);
      return answer && answer->verdict != Verdict::Violated
                 ? std::nullopt
                 : std::optional(answer && answer->counterexample ? answer->counterexample->trace.size() : 0);
    }
    std::unique_ptr<StateSpace> space = spaceFor(aim.question.system, aim.question.property, lowering);
    if (!space)
      return lowering.theDiagnostics().hasErrors() ? std::optional(0) : std::nullopt;
    std::optional<size_t> length;
    if (first && goesAsBadly(*space, *first)) {
      length = 0;
    } else if (auto known = find_if(aim.known, [&](const BadRun &run) { return goesAsBadly(*space, run); });
               known != aim.known.end()) {
      length = known->steps.size();
      std::rotate(aim.known.begin(), known, known + 1); // Neighboring edits fail alike.
    }
    result.replayed += length.has_value();
    if (auto run =
            length ? std::nullopt : findBadRun(*space, aim.question.kind == Goal::Kind::DeadlockFree, ShortWork)) {
      aim.known.resize(std::min(aim.known.size(), MaxKnown));
      length = aim.known.insert(aim.known.begin(), *run)->steps.size();
    }
    work += space->work;
    return length;
  }

  /// Reads the whole text again, answers its questions, and compares all its systems with what they were.
  void prove(Candidate &candidate, const Budget &allowance) {
    FoundRepair &repair = candidate.repair;
    LoadedModel loaded(repair.text, file, settings, allowance);
    // An earlier proof may have found a counterexample since.
    if (!loaded.isGood() || (isTraceAim(question) && refute(aims.front(), loaded.lowering()))) {
      candidate.verdict = Verdict::Violated;
      return;
    }
    ++result.proved;
    repair.costs.clear();
    repair.isCompared = true;
    candidate.mended = candidate.unmended = 0;
    std::vector<SourceEdit> expectations;
    std::set<std::string> systems;
    std::vector<RepairQuestion> asked =
        loaded.theModel().goals.empty() ? std::vector<RepairQuestion>() : questionsOf(loaded.lowering(), settings);
    for (Aim &aim : aims) {
      bool isAsked = &aim == &aims.front();
      if (!candidate.changed.empty() && !candidate.changed.contains(aim.question.system) &&
          !candidate.changed.contains(aim.question.property))
        continue;
      std::optional<Answer> answer = worstResultOf(aim.question, loaded.lowering(), settings,
                                                   /*reviews=*/aim.question.kind != Goal::Kind::DeadlockFree, false);
      candidate.verdict = answer ? answer->verdict : Verdict::Violated;
      if (!answer)
        return;
      work +=
          ShortWork + answer->statistics.transitions * (loaded.theModel().findSystem(aim.question.system) ? 8 : 1) / 2;
      learn(aim, *answer);
      if (isAsked ? candidate.verdict != Verdict::Holds
                  : candidate.verdict == Verdict::Unknown && aim.before == Verdict::Holds)
        return;

      systems.insert(aim.question.system);
      candidate.unmended += answer->verdict == Verdict::Violated;
      candidate.mended += !isAsked && aim.before == Verdict::Violated && answer->verdict != Verdict::Violated;
      if ((answer->vacuous && (isAsked || aim.before == Verdict::Holds)) ||
          (answer->verdict == Verdict::Violated && aim.before == Verdict::Holds)) {
        repair.counts = false;
        bool wantsNothing = expectsVacuous(loaded.theModel(), aim.question.system, aim.question.property);
        repair.costs.push_back(answer->vacuous
                                   ? (wantsNothing ? "something happens that " : "nothing happens that ") +
                                         aim.question.aim() + " speaks of"
                                   : "it held that " + aim.question.statement() + ", and it does not any more");
      }
      for (auto [goal, own] : zip(loaded.theModel().goals, asked))
        if (StringRef text = spellingOf(goal.range), word = "violated";
            own.asksTheSame(aim.question) && answer->verdict == Verdict::Holds &&
            goal.expectation == Goal::Expectation::Violated && text.begin() >= loaded.text().begin() &&
            text.end() <= loaded.text().end())
          expectations.push_back(
              {static_cast<size_t>(text.begin() - loaded.text().begin()) + text.rfind(word), word.size(), "holds"});
    }
    candidate.verdict = Verdict::Holds;
    for (const std::string &system : systems) {
      const SystemModel *data = loaded.theModel().findSystem(system);
      compareWithBefore(candidate, system, loaded.lowering(),
                        data && !whyInfinite(*data).empty() ? 8 * ShortWork : PatientWork / 2);
    }
    repair.text = withLineEndsOf(original.text(), applyEdits(repair.text, expectations));
  }

  /// Whether the text that is handed out passes the independent check, where there is one.
  bool certify(FoundRepair &repair) {
    LoadedModel loaded(repair.text, file, settings, budget);
    std::optional<Answer> answer = loaded.isGood()
                                       ? worstResultOf(question, loaded.lowering(), settings, false, /*certifies=*/true)
                                       : std::nullopt;
    repair.certified = answer ? answer->certified : false;
    return repair.certified.value_or(budget.exceeded() == Budget::Limit::None);
  }

  //===--------------------------------------------------------------------===//
  // The search
  //===--------------------------------------------------------------------===//

  /// Proves the best ones, until there are enough. One that turns out worse than it seemed takes its new place.
  void proveSurvivors(bool areTrivial, double seconds) {

    auto isBetter = [](const Candidate &a, const Candidate &b) { return a.rank() < b.rank(); };
    stable_sort(survivors, isBetter);
    result.repairs.clear();
    std::set<std::tuple<std::string, double, double, std::map<LabelId, uint64_t>>> seen;
    uint64_t end = work + SearchWork / 4;
    for (size_t i = 0; i < survivors.size() && result.repairs.size() < (areTrivial ? 1 : options.alternatives);) {
      Candidate &candidate = survivors[i];
      auto likeness = std::tuple(candidate.place, candidate.repair.runs.lost, candidate.repair.runs.added,
                                 candidate.behavior.possible);
      if (is_contained({EditKind::Guard, EditKind::Narrow, EditKind::Widen}, candidate.kind))
        likeness = {candidate.repair.changes.back().definition + std::to_string(int(candidate.kind)), 0, 0, {}};
      bool isWanted = !seen.contains(likeness) && candidate.repair.counts != areTrivial;
      if (isWanted && candidate.verdict == Verdict::Unknown && candidate.seconds < seconds && work < end &&
          budget.exceeded() == Budget::Limit::None) {
        prove(candidate, Allowance(budget, candidate.seconds = seconds,
                                   original.theModel().findSystem(question.system) != nullptr));
        if (candidate.verdict == Verdict::Unknown)
          work += static_cast<uint64_t>(seconds * PatientWork);
        std::stable_sort(survivors.begin() + static_cast<ptrdiff_t>(i), survivors.end(), isBetter);
        continue;
      }
      if (isWanted && candidate.verdict == Verdict::Holds && seen.insert(likeness).second)
        result.repairs.push_back(candidate.repair);
      ++i;
    }
  }

  bool isEvasive(const ModelEdit &edit) const {
    return edit.kind == EditKind::Recast || (edit.changesValues && original.theModel().findObserver(question.property));
  }

  /// With a second edit to help it, one of values can bend the numbers until any test passes.
  bool standsAlone(const ModelEdit &edit) const { return isEvasive(edit) || edit.changesValues; }

  /// The best that is proved and counts, after proveSurvivors.
  const Candidate *best() const {
    return result.repairs.empty()
               ? nullptr
               : &*find_if(survivors, [](const Candidate &one) { return one.verdict == Verdict::Holds; });
  }

  /// Whether an edit of such a weight has a fair chance against it.
  bool mayBeBetter(unsigned weight) const { return !best() || best()->isEvasive || weight < best()->weight; }

  Candidate childOf(const Candidate &parent, const ModelEdit &edit, const ModelVersion &version) const {
    StringRef text = parent.repair.text;
    const SourceEdit &first = edit.changes.front();
    StringRef head = text.take_front(first.offset);
    Candidate child;
    child.repair.text = applyEdits(text, edit.changes);
    child.repair.changes = parent.repair.changes;
    child.repair.changes.push_back(
        {edit.definition.str(), edit.description, static_cast<unsigned>(head.count('\n') + 1), edit.condition});
    child.kind = std::max(parent.kind, edit.kind);
    child.familiarity = parent.familiarity + edit.familiarity;
    child.place = parent.place + " " +
                  std::to_string(is_contained({EditKind::Exchange, EditKind::Insert, EditKind::Enclose}, edit.kind) &&
                                         !edit.changesValues
                                     ? first.offset
                                     : 0);
    child.weight = parent.weight + edit.weight();
    child.changesValues = edit.changesValues || parent.changesValues;
    child.isAbduced = edit.isAbduced || parent.isAbduced;
    child.isEvasive = parent.isEvasive || isEvasive(edit);
    child.digits = count_if(child.repair.text, [](char c) { return isDigit(c) && c != '0'; });
    child.changed = parent.changed;
    for (StringRef name : version.changed.keys())
      child.changed.insert(name);
    return child;
  }

  /// Tries each edit of a version. Those that get past its counterexample, only to fail later, go to `closer`.
  void expand(const Candidate &parent, std::vector<Candidate> &closer) {
    LoadedModel base(parent.repair.text, file, settings, budget);
    if (!base.isGood() || work > SearchWork)
      return;
    Mentions mentions(base);
    std::optional<EditWords> words = expectedToStdOptional(
        wordsFor(base, mentions, question, to_vector<4>(map_range(aims, std::mem_fn(&Aim::question)))));
    if (!words)
      return;
    words->conditions = conditions;
    for (const Aim &aim : aims) // What is lowered here, the versions take over.
      if (isTraceAim(aim.question))
        spaceFor(aim.question.system, aim.question.property, base.lowering());
    std::optional<BadRun> run;
    if (isTraceAim(question) && refute(aims.front(), base.lowering()) && !aims.front().known.empty())
      run = aims.front().known.front();

    std::map<std::pair<size_t, std::string>, bool> isOffTheRun;
    EditKind kind = EditKind::Operator;
    std::vector<ModelEdit> edits = editsOf(*words);
    // An action of the counterexample that lacks its partner tells which step is missing.
    DenseSet<StringRef> lacking;
    for (LabelId step : run ? ArrayRef(run->steps) : std::nullopt)
      if (baselineOf(question.system)->loose.contains(step))
        lacking.insert(wordOf(step));
    std::stable_partition(edits.begin(), edits.end(), [&](const ModelEdit &edit) {
      return edit.kind <= EditKind::Exchange || edit.isAbduced ||
             (edit.kind == EditKind::Insert &&
              any_of(lacking, [&](StringRef word) { return StringRef(edit.changes.front().text).contains(word); }));
    });
    for (const ModelEdit &edit : edits) {
      result.triedAll |= parent.repair.changes.empty() && &edit == &edits.back();
      if (std::exchange(kind, edit.kind) != edit.kind && work > PatientWork && !edit.isAbduced) {
        proveSurvivors(/*areTrivial=*/false, ProofSeconds);
        bool isFlawless = best() && best()->unmended + best()->flaws() == 0 &&
                          (lacking.empty() || best()->loose == 0 || work > 4 * PatientWork) && !best()->doesHarm;
        if (best() && !best()->isEvasive &&
            (isFlawless || best()->isAbduced || kind > (best()->doesHarm ? EditKind::Widen : EditKind::Insert)) &&
            ((parent.weight + edit.weight() > best()->weight && (lacking.empty() || kind != EditKind::Insert)) ||
             work > (2 + 2 * parent.weight) * PatientWork))
          break;
      }
      if (work > SearchWork || budget.exceeded() != Budget::Limit::None ||
          (!parent.repair.changes.empty() && edit.kind > EditKind::Widen))
        break;
      if ((options.allows && !options.allows(edit)) ||
          (parent.weight > 0 && (standsAlone(edit) || (best() && !restricts(kind) && kind != EditKind::Widen))))
        continue;
      if (run && edit.probe) {
        auto [entry, isNew] = isOffTheRun.try_emplace({edit.probe->offset, edit.probe->text});
        if (isNew)
          entry->second =
              avoidsProbe(*run, ModelVersion(base, mentions, *edit.probe, settings, budget, ShortWork).lowering());
        if (entry->second)
          continue;
      }
      ++result.candidates;
      ModelVersion version(base, mentions, edit.changes, settings, budget, ShortWork);
      std::optional<size_t> depth =
          version.lowering() ? refute(aims.front(), *version.lowering(), run ? &*run : nullptr) : 0;
      if (depth != 0U && parent.repair.changes.empty())
        result.suspects.insert(base.text().take_front(edit.changes.front().offset).count('\n') + 1);
      if (!depth)
        assess(survivors.emplace_back(childOf(parent, edit, version)), *version.lowering());
      else if (*depth > 0 && !standsAlone(edit) && edit.kind <= EditKind::Widen)
        closer.emplace_back(childOf(parent, edit, version)).depth = *depth;
      work += version.work;
    }
    proveSurvivors(/*areTrivial=*/false, ProofSeconds);
  }

  /// A probe that a composite hides shows nothing.
  bool avoidsProbe(const BadRun &run, Lowering *lowering) {
    std::unique_ptr<StateSpace> space = lowering ? spaceFor(question.system, question.property, *lowering) : nullptr;
    return space &&
           any_of(space->partners,
                  [&](const auto &entry) {
                    return entry.second == 1 && space->labels->text(entry.first).contains(ProbeAction);
                  }) &&
           goesAsBadly(*space, run);
  }

  /// Finds what the order of preference needs, by a short look.
  void assess(Candidate &candidate, Lowering &lowering) {
    compareWithBefore(candidate, question.system, lowering, ShortWork);
    if (question.kind == Goal::Kind::DeadlockFree && candidate.behavior.deadlock) {
      candidate.verdict = Verdict::Violated;
      return;
    }
    for (Aim &aim : drop_begin(aims))
      if (candidate.repair.counts && aim.before != Verdict::Unknown &&
          candidate.changed.contains(aim.question.system)) {
        bool fails = refute(aim, lowering).has_value();
        if (aim.before == Verdict::Holds)
          candidate.repair.counts = !fails;
        else
          ++(fails ? candidate.unmended : candidate.mended);
      }
  }

  /// Keeps a few versions that have given nothing up: the new conditions that lose least, and those that fail latest.
  void keepPromising(std::vector<Candidate> &versions) {
    constexpr size_t OfEach = 2, MaxLooks = 100;
    stable_sort(versions, [](const Candidate &a, const Candidate &b) { return a.depth > b.depth; });
    std::vector<Candidate> conditional, others;
    std::array<size_t, 2> looks{};
    for (Candidate &version : std::exchange(versions, {})) {
      bool isCondition = restricts(version.kind) || version.kind == EditKind::Widen;
      if ((!isCondition && (best() || others.size() == OfEach)) || work > SearchWork ||
          ++looks[isCondition ? 1 : 0] > MaxLooks)
        continue;
      LoadedModel loaded(version.repair.text, file, settings, budget);
      if (loaded.isGood())
        compareWithBefore(version, question.system, loaded.lowering(), ShortWork);
      if (version.repair.counts)
        (isCondition ? conditional : others).push_back(std::move(version));
    }
    auto take = [&](std::vector<Candidate> &from, auto key) {
      std::ranges::stable_sort(from, {}, key);
      auto end = from.begin() + static_cast<ptrdiff_t>(std::min(from.size(), OfEach));
      versions.insert(versions.end(), from.begin(), end);
      from.erase(from.begin(), end);
    };
    auto latest = [](const Candidate &one) { return std::pair(one.repair.costs.size(), ~one.depth); };
    take(conditional, latest);
    take(conditional,
         [](const Candidate &one) { return std::tuple(one.repair.costs.size(), one.unvisited, one.repair.runs.lost); });
    take(others, latest);
  }

  StringRef file;
  const RepairQuestion &question;
  RepairSettings settings;
  const RepairSearchOptions &options;
  const Budget &budget;
  LoadedModel original;
  std::vector<Aim> aims; ///< The question comes first.
  std::vector<Rational> numbers;
  DenseSet<LabelId> forbidden, limited;
  StringMap<std::vector<std::string>> conditions;
  std::map<std::string, Baseline> baselines;
  std::vector<Candidate> survivors;
  uint64_t work = 0;
  RepairSearchResult result;
};

} // namespace

Expected<RepairSearchResult> searchRepairs(StringRef text, StringRef file, const RepairQuestion &question,
                                           const RepairSettings &settings, const RepairSearchOptions &options,
                                           const Budget &budget) {
  return RepairSearch(text, file, question, settings, options, budget).run();
}

Expected<std::optional<FoundRepair>> judgeRepair(StringRef before, StringRef after, StringRef file,
                                                 const RepairQuestion &question, const RepairSettings &settings,
                                                 const Budget &budget) {
  RepairSearchOptions options;
  RepairSearch search(before, file, question, settings, options, budget);
  if (Error error = search.prepare())
    return error;
  return search.judge(after);
}

} // namespace tenon
