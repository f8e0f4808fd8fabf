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
  /// Marks a revision that meets the goals because it has lost ghost code, a wait or work (LostWorkRules.h).
  void judgeLostWork(Revision &revision);
  /// The last words of the actions and messages that stand under an `if`, and whose statements and conditions are as
  /// they were.
  llvm::StringSet<> untouchedActions() const;

private:
  /// Whether the version with these edits meets the goal, those that held, and the further ones.
  bool meetsGoalsWith(std::vector<SourceEdit> edits, llvm::ArrayRef<RepairQuestion> further = {});
  bool meetsGoalsWithout(llvm::ArrayRef<const QuestionChange *> some);
  bool addsCode() const;

  FaultyModel &faulty;
  LoadedModel &version;
  const CodeItems items;
  const CodeAlignment alignment;
  std::vector<QuestionChange> found;
};

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_QUESTIONJUDGE_H
