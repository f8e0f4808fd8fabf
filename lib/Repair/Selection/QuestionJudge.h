//===- QuestionJudge.h - Whether a fix rests on a change of the question --===//

#ifndef TENON_LIB_REPAIR_SELECTION_QUESTIONJUDGE_H
#define TENON_LIB_REPAIR_SELECTION_QUESTIONJUDGE_H

#include "FaultyModel.h"
#include "QuestionChanges.h"

namespace tenon {

/// Compares the question of one version with that of the faulty model (QuestionChanges.h). It serves the search and a
/// fix by hand alike.
class QuestionJudge {
public:
  /// Both models must be good, and must outlive this.
  QuestionJudge(FaultyModel &faulty, LoadedModel &version);

  llvm::ArrayRef<QuestionChange> changes() const { return found; }

  /// Undoes the changes and checks the goals again. It marks the revision if that fails, and says in its costs what
  /// the fix rests on.
  void judgeChanges(Revision &revision);

private:
  /// Whether the version without these changes meets the goal, and those that held.
  bool meetsGoalsWithout(llvm::ArrayRef<const QuestionChange *> some);

  FaultyModel &faulty;
  LoadedModel &version;
  const CodeItems items;
  const CodeAlignment alignment;
  std::vector<QuestionChange> found;
};

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_QUESTIONJUDGE_H
