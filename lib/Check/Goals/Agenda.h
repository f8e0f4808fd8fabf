//===- Agenda.h - The questions of one run take turns ---------------------===//
//
// The questions are answered in their order. While one takes long, the later ones get a share of its work, so that none
// starves behind a search that never ends. The present question waits within Budget::spend(), and loses nothing. A
// later one is asked of a checker of its own, and begins again with more work if its turn was too short.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_CHECK_GOALS_AGENDA_H
#define TENON_LIB_CHECK_GOALS_AGENDA_H

#include "tenon/Check/Goals/Checker.h"

#include "llvm/ADT/StringMap.h"

namespace tenon {

class Agenda {
public:
  /// The arguments must outlive it.
  Agenda(Checker &host, Checker::Listener listener);
  ~Agenda();

  /// Adds a question, and the parts of the default checks if it asks for these.
  void add(const Question &question, std::optional<DefinitionRef> definition);
  /// The answers in the order of the questions.
  std::vector<Answer> answerAll();
  /// Whether that has left out a question which the listener does not want.
  bool hasLeftOut() const { return hasUnwanted; }

  /// Visits the open questions about the same system that follow the present one or are parts of it, until `visit`
  /// returns false.
  void forEachLater(llvm::function_ref<bool(const Question &)> visit) const;
  /// These later questions get no turns, because the present search answers them too. It replaces the last such call.
  void setWatched(llvm::ArrayRef<const Question *> questions);
  /// Answers a later question now. It is known to be violated, so its search will end.
  void hurry(const Question &question);

private:
  struct Entry {
    Question question;
    std::optional<DefinitionRef> definition;
    /// It is one of the default checks of the last entry that is no part. Only a violation counts as its answer.
    bool isPart = false;
    std::optional<std::vector<Answer>> answers = {};
    Work turn = FirstTurn; ///< The work of its next turn.
  };
  struct Guest;

  static constexpr Work FirstTurn = 10 * WorkPerMillisecond, NoTurn = UINT64_MAX;

  std::vector<Answer> answer(const Entry &entry, Checker &checker) const;
  void interlude(Work work);
  Entry *nextGuest();
  void giveTurn(Entry &entry, Work allowance);
  void keep(Entry &entry, std::vector<Answer> answers);
  void keepWithParts(std::vector<Answer> answers);
  void remind();

  Checker &host;
  Checker::Listener listener;
  std::vector<Entry> entries;
  llvm::StringMap<std::vector<size_t>> bySystem;
  size_t present = 0;
  std::vector<const Question *> watched;
  std::unique_ptr<Guest> guest;
  Work hostWork = 0, guestWork = 0;
  Work nextLook = 0; ///< No turn is due before the host has done so much.
  bool hasUnwanted = false;
  bool hasNews = false; ///< Some answer has come since the last reminder.
};

} // namespace tenon

#endif // TENON_LIB_CHECK_GOALS_AGENDA_H
