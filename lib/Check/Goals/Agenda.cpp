//===- Agenda.cpp - Fair scheduling of the questions of a run -------------===//

#include "Agenda.h"

#include "tenon/Front/Sema/Conditions.h"
#include "tenon/Support/Host/Threads.h"

#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon {

/// The checker that gives later questions their background turns. It is recreated after a turn runs out of work, because
/// its caches may have recorded that as a permanent limit.
struct Agenda::Guest {
  explicit Guest(Checker &host) : lowering(host.lowering.sibling(budget)), checker(lowering, host.options) {
    constexpr double SpareMemory = 0.5;
    budget.inherit(host.lowering.theBudget(), SpareMemory);
    budget.isConcurrent = true;
    budget.onWork = [this](Work work) { return (spent += work) <= allowance; };
    checker.compilesCleanly = host.compilesCleanly;
    checker.detail = host.detail;
  }

  Budget budget;
  Lowering lowering;
  Checker checker;
  std::atomic<Work> spent = 0;
  Work allowance = 0;
};

Agenda::Agenda(Checker &checker, Checker::Listener given) : host(checker), listener(given) {}

Agenda::~Agenda() = default;

void Agenda::add(const Question &question, std::optional<DefinitionRef> definition) {
  const Model &model = host.lowering.theModel();
  auto append = [&](Entry entry) {
    bySystem[entry.question.system].push_back(entries.size());
    entries.push_back(std::move(entry));
  };
  append({question, definition});
  if (question.aim || !model.hasData(question.system))
    return;

  append({Question(host.options, question.system, Goal::Kind::DeadlockFree), definition, /*isPart=*/true});
  for (const ObserverModel *invariant :
       invariantsOf(question.system, model, host.lowering.theDiagnostics().sourceManager()))
    append({Question(host.options, question.system, Goal::Kind::Satisfies, invariant->name), definition, true});
}

std::vector<Answer> Agenda::answer(const Entry &entry, Checker &checker) const {
  SaveAndRestore restore(checker.onViolation);
  if (listener.onViolation && !entry.isPart)
    checker.onViolation = [&](ArrayRef<Answer> known) { listener.onViolation(entry.question, known); };
  return checker.answerAllParts(entry.question, entry.definition);
}

std::vector<Answer> Agenda::answerAll() {
  // Later questions get background turns only if a user waits for the answers. They get none in a model with controllers,
  // because a controller that the background checker synthesizes would be missing from the report.
  std::optional<Budget::Interludes> interludes;
  if (host.options.review && host.lowering.theModel().specs.empty() && !host.options.engines->isOnCluster)
    interludes.emplace(host.lowering.theBudget(), [this](Work work) { runDueTurns(work); });

  bool isWanted = true;
  for (Entry &entry : entries) {
    if (listener.onQuestion && !entry.isPart)
      listener.onQuestion(entry.question, host.placeholderFor(entry.question));
    if (listener.wants && !entry.isPart)
      isWanted = listener.wants(entry.question);
    if (!isWanted)
      entry.answers.emplace();
    hasSkipped |= !isWanted;
  }
  std::vector<Answer> all;
  for (currentIndex = 0; currentIndex < entries.size(); ++currentIndex) {
    Entry &entry = entries[currentIndex];
    if (entry.isPart)
      continue;
    if (!entry.answers)
      storeMergedAnswers(answer(entry, host));
    llvm::move(*entry.answers, std::back_inserter(all));
  }
  return all;
}

void Agenda::forEachLater(function_ref<bool(const Question &)> visit) const {
  const std::vector<size_t> &numbers = bySystem.at(entries[currentIndex].question.system);
  for (size_t number : make_range(upper_bound(numbers, currentIndex), numbers.end()))
    if (!entries[number].answers && !visit(entries[number].question))
      return;
}

void Agenda::setCoveredQuestions(ArrayRef<const Question *> questions) {
  coveredQuestions = questions;
  nextTurnDue = 0;
}

void Agenda::answerNow(const Question &question) {
  if (host.options.review && host.lowering.theModel().specs.empty())
    giveTurn(*find_if(entries, [&](const Entry &entry) { return &entry.question == &question; }), NoTurn);
}

//===----------------------------------------------------------------------===//
// Turns
//===----------------------------------------------------------------------===//

void Agenda::runDueTurns(Work work) {
  constexpr Work Patience = 250 * WorkPerMillisecond, WorkOfHostForOne = 5;
  hostWork += work;
  while (hostWork >= std::max(Patience, nextTurnDue) && host.lowering.theBudget().exceeded() == Budget::Limit::None) {
    Entry *entry = nextGuest();
    nextTurnDue = entry ? WorkOfHostForOne * (guestWork + entry->turn) : NoTurn;
    if (hostWork >= nextTurnDue)
      giveTurn(*entry, entry->turn);
  }
  notifyOfDelay();
}

/// Returns the unanswered later question with the smallest work allowance for its next turn, or null. Ties go to the
/// earliest question.
Agenda::Entry *Agenda::nextGuest() {
  Entry *best = nullptr;
  for (Entry &entry : drop_begin(entries, currentIndex + 1))
    if (!entry.answers && entry.turn < (best ? best->turn : NoTurn) && !is_contained(coveredQuestions, &entry.question))
      best = &entry;
  return best;
}

/// Whether an answer is a violation of its own goal. An invariant that fails only by a run to ERROR does not count,
/// since the default safety check reports that.
static bool showsOwnFault(const Answer &answer) {
  return answer.verdict == Verdict::Violated &&
         (answer.kind != CheckKind::Invariant || (answer.counterexample && answer.counterexample->condition));
}

void Agenda::giveTurn(Entry &entry, Work allowance) {
  constexpr Work Growth = 4;
  DiagnosticEngine &diagnostics = host.lowering.theDiagnostics();
  size_t mark = diagnostics.all().size();
  unsigned errors = diagnostics.errorCount();
  if (!guest)
    guest = std::make_unique<Guest>(host);
  guest->spent = 0;
  guest->allowance = allowance;

  // The main checker may be paused in a helper thread with a small stack, so use a new thread with a large stack.
  std::vector<Answer> answers;
  auto ask = [&] { answers = answer(entry, guest->checker); };
  if (!threadWithLargeStack(ask))
    ask();
  guestWork += guest->spent;

  Budget::Limit limit = guest->budget.exceeded();
  bool isDecided = !answers.empty() && diagnostics.errorCount() == errors &&
                   none_of(answers, [](const Answer &answer) { return answer.verdict == Verdict::Unknown; }) &&
                   (!entry.isPart || showsOwnFault(answers.front()));
  if (isDecided && limit != Budget::Limit::States)
    return storeAnswers(entry, std::move(answers));

  diagnostics.takeSince(mark);
  guest.reset();
  entry.turn = limit == Budget::Limit::States ? Growth * allowance : NoTurn;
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
  ArrayRef<Entry> parts = ArrayRef(entries).drop_front(currentIndex + 1).take_while(std::mem_fn(&Entry::isPart));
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
  constexpr Work NoticeableWork = 500 * WorkPerMillisecond;
  if (!listener.onDelay || hostWork < NoticeableWork || !std::exchange(hasNewAnswers, false))
    return;

  std::vector<Answer> open;
  for (const Entry &entry : drop_begin(entries, currentIndex))
    if (!entry.answers)
      open.push_back(host.placeholderFor(entry.question));
  listener.onDelay(open);
}

} // namespace tenon
