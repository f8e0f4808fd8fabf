//===- QuestionJudge.h - Whether a fix rests on a change of the question --===//

#ifndef TENON_LIB_REPAIR_SELECTION_QUESTIONJUDGE_H
#define TENON_LIB_REPAIR_SELECTION_QUESTIONJUDGE_H

#include "FaultyModel.h"
#include "GhostCode.h"
#include "RacyVariables.h"

namespace tenon {

/// Compares the question of one version with that of the faulty model (QuestionChanges.h). It serves the search and a
/// fix by hand alike.
class QuestionJudge {
public:
  /// Both models must be good, and must outlive this.
  QuestionJudge(FaultyModel &faulty, LoadedModel &version);

  /// The changes of the terms and of the ghost code.
  llvm::ArrayRef<QuestionChange> changes() const { return found; }

  /// Undoes the changes and checks the goals again. It marks the revision if that fails, and says in its costs what
  /// the fix rests on.
  void judgeChanges(Revision &revision);
  /// Marks a revision that has taken locking away, and so has a data race on a variable that had none.
  void judgeRaces(Revision &revision);
  /// Marks a revision whose dead work has an assertion or a ghost store, or that has cut the rounds of a loop.
  void judgeLostWork(Revision &revision) const;
  /// The last words of the actions and messages whose statements, and the conditions around them, are as they were.
  llvm::StringSet<> untouchedActions() const;

private:
  bool meetsGoalsWithout(llvm::ArrayRef<const QuestionChange *> some);

  FaultyModel &faulty;
  LoadedModel &version;
  const CodeItems items;
  const CodeAlignment alignment;
  std::vector<QuestionChange> found;
};

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_QUESTIONJUDGE_H
