//===- Agenda.h - Fair scheduling of the questions of a run ---------------===//
//
// Questions are answered in order. While one takes long, the later ones get short turns in the background, so that none
// starves behind a search that never ends. The current question pauses inside Budget::spend(), and loses no progress. A
// later question runs in a separate checker, and restarts with more work if its turn was too short.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_CHECK_GOALS_AGENDA_H
#define TENON_LIB_CHECK_GOALS_AGENDA_H

#include "tenon/Check/Goals/Checker.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/StringMap.h"

namespace tenon {

class Agenda {
public:
  /// The arguments must outlive the agenda.
  Agenda(Checker &mainChecker, Checker::Listener listener);
  ~Agenda();

  /// Adds a question. If it asks for the default checks of a system with data, also adds an entry for the deadlock
  /// check and for each invariant, so that these can run in the background.
  void add(const Question &question, std::optional<DefinitionRef> definition);
  /// Answers all questions, and returns the answers in the order of the questions.
  std::vector<Answer> answerAll();
  /// Whether answerAll() has skipped a question that the listener does not want.
  bool hasSkippedQuestions() const { return hasSkippedAnyQuestion; }

  /// Visits the unanswered questions about the current system that come after the current question, including its
  /// individual default checks. Stops when `visit` returns false.
  void forEachLaterQuestion(llvm::function_ref<bool(const Question &)> visit) const;
  /// Sets the later questions that the current search answers too, so that they need no background turns. Replaces the
  /// previous list.
  void setJointlySearched(llvm::ArrayRef<const Question *> questions);
  /// Answers a later question now. The question must be known to be violated, so that its search ends.
  void answerNow(const Question &question);

private:
  struct Entry {
    Question question;
    std::optional<DefinitionRef> definition;
    /// True if this entry is one of the default checks (deadlock or an invariant) of a preceding question. Its
    /// background result is kept only if it is a violation.
    bool isPartOfDefaultChecks = false;
    std::optional<std::vector<Answer>> answers = {};
    Work nextTurnWork = tuning::FirstBackgroundTurnWork; ///< The work allowed for the question's next turn.
  };
  struct BackgroundChecker;

  static constexpr Work NoTurn = UINT64_MAX;

  std::vector<Answer> answer(const Entry &entry, Checker &checker) const;
  void runDueTurns(Work work);
  Entry *nextBackgroundEntry();
  void giveTurn(Entry &entry, Work allowance);
  void storeAnswers(Entry &entry, std::vector<Answer> answers);
  void storeMergedAnswers(std::vector<Answer> answers);
  void notifyOfDelay();

  Checker &mainChecker;
  Checker::Listener listener;
  std::vector<Entry> entries;
  llvm::StringMap<std::vector<size_t>> entryIndicesBySystem;
  /// The index of the current question in `entries`.
  size_t currentIndex = 0;
  /// The later questions that the current search answers too.
  std::vector<const Question *> jointlySearchedQuestions;
  std::unique_ptr<BackgroundChecker> background;
  Work foregroundWork = 0, backgroundWork = 0;
  Work nextTurnDue = 0; ///< No background turn starts until `foregroundWork` reaches this amount.
  bool hasSkippedAnyQuestion = false;
  bool hasNewAnswers = false; ///< True if an answer has arrived since the last call of Listener::onDelay.
};

} // namespace tenon

#endif // TENON_LIB_CHECK_GOALS_AGENDA_H
