//===- Agenda.cpp - Fair scheduling of the questions of a run -------------===//

#include "Agenda.h"

#include "tenon/Front/Sema/Conditions.h"
#include "tenon/Support/Host/Threads.h"
#include "tenon/Support/Tuning.h"

#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon {

/// The checker that gives later questions their background turns. It is recreated after a turn runs out of work,
/// because its caches may have recorded that as a permanent limit.
struct Agenda::BackgroundChecker {
  explicit BackgroundChecker(Checker &host) : lowering(host.lowering.sibling(budget)), checker(lowering, host.options) {
    budget.inherit(host.lowering.theBudget(), tuning::BackgroundGoalMemoryShare);
    budget.isConcurrent = true;
    budget.onWork = [this](Work work) { return (workSpent += work) <= workLimit; };
    checker.compilesCleanly = host.compilesCleanly;
    checker.runDetail = host.runDetail;
  }

  Budget budget;
  Lowering lowering;
  Checker checker;
  std::atomic<Work> workSpent = 0;
  Work workLimit = 0;
};

Agenda::Agenda(Checker &checker, Checker::Listener given) : mainChecker(checker), listener(given) {}

Agenda::~Agenda() = default;

void Agenda::add(const Question &question, std::optional<DefinitionRef> definition) {
  const Model &model = mainChecker.lowering.theModel();
  auto append = [&](Entry entry) {
    entryIndicesBySystem[entry.question.system].push_back(entries.size());
    entries.push_back(std::move(entry));
  };
  append({question, definition});
  if (question.goalKind || !model.hasData(question.system))
    return;

  append({Question(mainChecker.options, question.system, Goal::Kind::DeadlockFree), definition,
          /*isPartOfDefaultChecks=*/true});
  for (const ObserverModel *invariant :
       invariantsOf(question.system, model, mainChecker.lowering.theDiagnostics().sourceManager()))
    append({Question(mainChecker.options, question.system, Goal::Kind::Satisfies, invariant->name), definition, true});
}

std::vector<Answer> Agenda::answer(const Entry &entry, Checker &checker) const {
  SaveAndRestore restore(checker.onViolation);
  if (listener.onViolation && !entry.isPartOfDefaultChecks)
    checker.onViolation = [&](ArrayRef<Answer> known) { listener.onViolation(entry.question, known); };
  return checker.answerAllParts(entry.question, entry.definition);
}

std::vector<Answer> Agenda::answerAll() {
  // Later questions get background turns only if a user waits for the answers. They get none in a model with
  // controllers, because a controller that the background checker synthesizes would be missing from the report.
  std::optional<Budget::Interludes> interludes;
  if (mainChecker.options.reviewsResults && mainChecker.lowering.theModel().specs.empty() &&
      !mainChecker.options.engines->isOnCluster)
    interludes.emplace(mainChecker.lowering.theBudget(), [this](Work work) { runDueTurns(work); });

  bool isWanted = true;
  for (Entry &entry : entries) {
    if (listener.onQuestion && !entry.isPartOfDefaultChecks)
      listener.onQuestion(entry.question, mainChecker.placeholderFor(entry.question));
    if (listener.wantsQuestion && !entry.isPartOfDefaultChecks)
      isWanted = listener.wantsQuestion(entry.question);
    if (!isWanted)
      entry.answers.emplace();
    hasSkippedAnyQuestion |= !isWanted;
  }
  std::vector<Answer> all;
  for (currentIndex = 0; currentIndex < entries.size(); ++currentIndex) {
    Entry &entry = entries[currentIndex];
    if (entry.isPartOfDefaultChecks)
      continue;
    if (!entry.answers)
      storeMergedAnswers(answer(entry, mainChecker));
    llvm::move(*entry.answers, std::back_inserter(all));
  }
  return all;
}

void Agenda::forEachLaterQuestion(function_ref<bool(const Question &)> visit) const {
  const std::vector<size_t> &numbers = entryIndicesBySystem.at(entries[currentIndex].question.system);
  for (size_t number : make_range(upper_bound(numbers, currentIndex), numbers.end()))
    if (!entries[number].answers && !visit(entries[number].question))
      return;
}

void Agenda::setJointlySearched(ArrayRef<const Question *> questions) {
  jointlySearchedQuestions = questions;
  nextTurnDue = 0;
}

void Agenda::answerNow(const Question &question) {
  if (mainChecker.options.reviewsResults && mainChecker.lowering.theModel().specs.empty())
    giveTurn(*find_if(entries, [&](const Entry &entry) { return &entry.question == &question; }), NoTurn);
}

//===----------------------------------------------------------------------===//
// Turns
//===----------------------------------------------------------------------===//

void Agenda::runDueTurns(Work work) {
  foregroundWork += work;
  while (foregroundWork >= std::max(tuning::WorkBeforeBackgroundTurns, nextTurnDue) &&
         mainChecker.lowering.theBudget().exceeded() == Budget::Limit::None) {
    Entry *entry = nextBackgroundEntry();
    nextTurnDue = entry ? tuning::ForegroundToBackgroundRatio * (backgroundWork + entry->nextTurnWork) : NoTurn;
    if (foregroundWork >= nextTurnDue)
      giveTurn(*entry, entry->nextTurnWork);
  }
  notifyOfDelay();
}

/// Returns the unanswered later question with the smallest work allowance for its next turn, or null. Ties go to the
/// earliest question.
Agenda::Entry *Agenda::nextBackgroundEntry() {
  Entry *best = nullptr;
  for (Entry &entry : drop_begin(entries, currentIndex + 1))
    if (!entry.answers && entry.nextTurnWork < (best ? best->nextTurnWork : NoTurn) &&
        !is_contained(jointlySearchedQuestions, &entry.question))
      best = &entry;
  return best;
}

/// Whether an answer is a violation of its own goal. An invariant that fails only by a run to ERROR does not count,
/// since the default safety check reports that.
static bool violatesOwnGoal(const Answer &answer) {
  return answer.verdict == Verdict::Violated &&
         (answer.kind != CheckKind::Invariant || (answer.counterexample && answer.counterexample->condition));
}

void Agenda::giveTurn(Entry &entry, Work allowance) {
  DiagnosticEngine &diagnostics = mainChecker.lowering.theDiagnostics();
  size_t mark = diagnostics.all().size();
  unsigned errors = diagnostics.errorCount();
  if (!background)
    background = std::make_unique<BackgroundChecker>(mainChecker);
  background->workSpent = 0;
  background->workLimit = allowance;

  // The main checker may be paused in a helper thread with a small stack, so use a new thread with a large stack.
  std::vector<Answer> answers;
  auto ask = [&] { answers = answer(entry, background->checker); };
  if (!threadWithLargeStack(ask))
    ask();
  backgroundWork += background->workSpent;

  Budget::Limit limit = background->budget.exceeded();
  bool isDecided = !answers.empty() && diagnostics.errorCount() == errors &&
                   none_of(answers, [](const Answer &answer) { return answer.verdict == Verdict::Unknown; }) &&
                   (!entry.isPartOfDefaultChecks || violatesOwnGoal(answers.front()));
  if (isDecided && limit != Budget::Limit::States)
    return storeAnswers(entry, std::move(answers));

  diagnostics.takeSince(mark);
  background.reset();
  entry.nextTurnWork = limit == Budget::Limit::States ? tuning::BackgroundTurnGrowth * allowance : NoTurn;
  // The verdict is known, and only building the run or the review was cut short. Repeat without a work limit.
  if (isDecided)
    giveTurn(entry, NoTurn);
}

//===----------------------------------------------------------------------===//
// Answers
//===----------------------------------------------------------------------===//

void Agenda::storeAnswers(Entry &entry, std::vector<Answer> answers) {
  if (listener.onAnswers)
    listener.onAnswers(entry.question, answers);
  entry.answers = std::move(answers);
  hasNewAnswers = true;
}

/// Stores the answers to the current question. Default checks that were already answered in the background keep those
/// earlier answers, and are not sent to the listener again.
void Agenda::storeMergedAnswers(std::vector<Answer> answers) {
  std::vector<Answer> unheard;
  ArrayRef<Entry> parts =
      ArrayRef(entries).drop_front(currentIndex + 1).take_while(std::mem_fn(&Entry::isPartOfDefaultChecks));
  for (Answer &answer : answers) {
    const Entry *same = find_if(parts, [&](const Entry &part) {
      return part.answers && part.answers->front().kind == answer.kind &&
             (answer.kind == CheckKind::Deadlock || part.answers->front().property == answer.property);
    });
    if (same != parts.end())
      answer = same->answers->front();
    else
      unheard.push_back(answer);
  }
  storeAnswers(entries[currentIndex], std::move(unheard));
  entries[currentIndex].answers = std::move(answers);
}

void Agenda::notifyOfDelay() {
  if (!listener.onDelay || foregroundWork < tuning::WorkBeforeInterimReport || !std::exchange(hasNewAnswers, false))
    return;

  std::vector<Answer> open;
  for (const Entry &entry : drop_begin(entries, currentIndex))
    if (!entry.answers)
      open.push_back(mainChecker.placeholderFor(entry.question));
  listener.onDelay(open);
}

} // namespace tenon
