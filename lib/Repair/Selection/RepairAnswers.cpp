//===- RepairAnswers.cpp - Checking the questions of a repair -------------===//

#include "RepairAnswers.h"

#include "tenon/Check/Goals/ImpliedGoals.h"
#include "tenon/Engines/Contracts/ContractEngine.h"
#include "tenon/Lower/Ranges/UnboundedData.h"
#include "tenon/Repair/Edits/FileDiff.h"
#include "tenon/Repair/Selection/BriefAnswers.h"
#include "tenon/Support/Tuning.h"

#include "llvm/Support/FormatVariadic.h"

using namespace llvm;

namespace tenon {

static CheckOptions checkOptionsOf(const RepairSettings &settings, bool reviews = false, bool certifies = false) {
  CheckOptions options = settings.check;
  options.reviewsResults = reviews;
  options.certify = certifies;
  options.showsInvariants = false;
  options.maxCertifiedTransitions = 3'000'000; // This many moves take about two seconds.
  return options;
}

RepairQuestion questionOf(const Answer &result) {
  bool isDefault = result.kind == CheckKind::Progress && result.property.empty();
  bool namesCulprit = result.kind == CheckKind::Safety && !result.isDefaultProperty;
  return {result.system, "",
          isDefault      ? DefaultProgress.str()
          : namesCulprit ? ""
                         : result.property,
          result.kind == CheckKind::Deadlock ? Goal::Kind::DeadlockFree
          : result.kind == CheckKind::Stuck  ? Goal::Kind::StuckFree
                                             : Goal::Kind::Satisfies};
}

std::vector<RepairQuestion> questionsOf(Lowering &lowering, const RepairSettings &settings, StringRef system) {
  std::vector<RepairQuestion> questions;
  for (const Goal &goal : lowering.theModel().goals)
    if (goalApplies(goal, lowering))
      questions.push_back(RepairQuestion::of(goal));
  CheckOptions options = checkOptionsOf(settings);
  options.checksStuckThreads = true;
  if (questions.empty())
    transform(Checker(lowering, options).run(system), std::back_inserter(questions), questionOf);
  return questions;
}

/// Withdraws a progress violation that occurs only where the system terminates properly, which is not a fault.
static void excuseTermination(Answer &progress) {
  const auto *sets = std::get_if<TerminalSets>(&progress.evidence);
  if (!sets ||
      !all_of(sets->listedSets, [](const TerminalSetReport &set) { return set.run.ending == Run::Ending::Ended; }))
    return;
  // Only the direct search counts all terminal sets.
  bool areAllListed = progress.method.empty() && sets->listedSets.size() == sets->count;
  progress.verdict = areAllListed ? Verdict::Holds : Verdict::Unknown;
  if (!areAllListed)
    progress.reason = "the system can end, and it is too large to tell whether it can starve an action in other ways";
  progress.counterexample.reset();
}

std::optional<Answer> worstResultOf(const RepairQuestion &question, Lowering &lowering, const RepairSettings &settings,
                                    bool reviews, bool certifies) {
  CheckOptions options = checkOptionsOf(settings, reviews, certifies);
  Question asked(options, question.system, question.kind, question.property);
  const Model &model = lowering.theModel();
  for (const Goal *goal : model.goalsAbout(question.system, question.property))
    if (goal->kind == question.kind && goal->fairness == question.fairness) {
      Question written(options, *goal);
      asked.method = written.method;
      asked.semantics = written.semantics;
    }
  asked.method.isEngineRequired = false; // Allow a fallback, since the method may not apply to the edited system.
  // Use the default checks where possible, since they stop searching for a deadlock once an ERROR makes that pointless.
  bool isDefault = question.kind == Goal::Kind::DeadlockFree
                       ? reviews && !certifies && model.goals.empty() && model.findSystem(question.system)
                       : question.kind == Goal::Kind::Satisfies &&
                             (question.property.empty() || question.property == DefaultProgress);
  tolerateMissingActions(lowering);
  Checker checker(lowering, options);
  // Ask each goal with a mapping separately, since the question does not carry the mapping. All goals about the same
  // two systems count as one question.
  std::vector<Answer> results;
  bool isAlsoPlain = false;
  for (const Goal *goal : model.goalsAbout(question.system, question.property))
    if (goal->kind == question.kind && !goal->mapping.empty())
      append_range(results, checker.ask(Question(options, *goal)));
    else
      isAlsoPlain |= goal->kind == question.kind;
  if (results.empty() || isAlsoPlain)
    append_range(results, isDefault ? checker.run(question.system) : checker.ask(asked));
  asked.method = {};
  for (Answer &result : results)
    if (result.counterexampleTree && result.answeredBy) // Repair needs a run, so ask again with the default method.
      for (Answer &other : checker.ask(asked))
        if (other.counterexample)
          result = std::move(other);
  // Reduce a counterexample of `refines` to its sequence of actions. The violation lies in that sequence, and not in a
  // state, as the diagnosis would assume.
  for (Answer &result : results)
    if (result.counterexample && result.counterexample->visibleLabels)
      result.counterexample = runOfWord(*result.counterexample->visibleLabels);
  erase_if(results, [&](const Answer &result) { return isDefault && !question.hasSameGoal(questionOf(result)); });
  if (lowering.theDiagnostics().hasErrors())
    return std::nullopt;
  if (question.property == DefaultProgress)
    for_each(results, excuseTermination);
  // From here on, `vacuous` marks a fault. Under `expect vacuous`, a non-vacuous result is the fault, so invert the
  // flag.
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

bool getsQuickCheck(const RepairQuestion &question, Lowering &lowering, const RepairSettings &settings) {
  const SystemModel *data = lowering.theModel().findSystem(question.system);
  auto shares = [](const SystemLeaf &leaf) { return leaf.component && leaf.component->isShared; };
  return settings.method <= RepairMethod::Aggressive && data && any_of(data->leaves, shares) &&
         !whyUnbounded(*data, lowering).empty();
}

std::optional<Answer> quickAnswerOf(const RepairQuestion &question, Lowering &lowering,
                                    const RepairSettings &settings) {
  if (!getsQuickCheck(question, lowering, settings))
    return answerOf(question, lowering, settings);
  Budget limits;
  limits.inherit(lowering.theBudget());
  limits.limitTo(tuning::OtherGoalCheckSeconds);
  Lowering limited = lowering.sibling(limits);
  std::optional<Answer> answer = answerOf(question, limited, settings);
  if (!answer)
    return std::nullopt;
  Answer brief;
  brief.verdict = answer->verdict;
  brief.vacuous = answer->vacuous;
  return brief;
}

std::map<std::string, Verdict> defaultVerdictsOf(StringRef system, Lowering &lowering, const RepairSettings &settings) {
  std::map<std::string, Verdict> verdicts;
  for (const Answer &result : Checker(lowering, checkOptionsOf(settings)).run(system))
    if (RepairQuestion question = questionOf(result); question.property != DefaultProgress)
      verdicts[question.statement()] = result.verdict;
  return verdicts;
}

StringSet<> starvedActionsOf(const Answer &violation) {
  StringSet<> words;
  if (!violation.terminalSets().empty())
    for (const std::string &action : violation.terminalSets().front().missingActions)
      words.insert(lastWordOf(readPath(action)));
  return words;
}

void addExpectHoldsEdits(const RepairQuestion &held, const LoadedModel &loaded, std::vector<SourceEdit> &edits) {
  for (const Goal &written : loaded.theModel().goals)
    if (StringRef text = spellingOf(written.range), word = "violated";
        held.hasSameGoal(RepairQuestion::of(written)) && written.expectation == Goal::Expectation::Violated &&
        text.begin() >= loaded.text().begin() && text.end() <= loaded.text().end())
      edits.push_back(
          {static_cast<size_t>(text.begin() - loaded.text().begin()) + text.rfind(word), word.size(), "holds"});
}

RepairReport::Alternative alternativeOf(const FoundRepair &repair, StringRef text, StringRef file,
                                        const RepairSettings &settings) {
  RepairReport::Alternative result{
      repair.text, diffOfFiles(FileChange{file, text, repair.text}), {}, repair.drawbacks, repair.differenceFromBest};
  result.kind = repair.kind;
  result.justification = repair.justification;
  for (const FoundRepair::Change &change : repair.changes) {
    std::string place = change.line == 0 ? "" : " (" + settings.nameOfLine(change.line, text) + ")";
    result.changes.push_back(formatv("in {0}, {1}{2}", change.definition, change.description, place));
    result.changedLines.push_back(change.line);
  }
  return result;
}

std::string describeEffort(const EditSearchResult &found) {
  return formatv("{0} edits tried, {1} ruled out by counterexamples, {2} checked in full", found.candidateCount,
                 found.refutedCount, found.proofAttemptCount);
}

} // namespace tenon
