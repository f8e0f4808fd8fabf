//===- QuestionJudge.h - Whether a fix rests on a change of the question --===//

#ifndef TENON_LIB_REPAIR_SELECTION_QUESTIONJUDGE_H
#define TENON_LIB_REPAIR_SELECTION_QUESTIONJUDGE_H

#include "FaultyModel.h"
#include "QuestionChanges.h"

namespace tenon {

/// Compares the question of one version with that of the faulty model (QuestionChanges.h). Used both by the search and
/// for fixes that the user supplies.
class QuestionJudge {
public:
  /// Both models must be free of errors, and must outlive this.
  QuestionJudge(FaultyModel &faulty, LoadedModel &version);

  llvm::ArrayRef<QuestionChange> changes() const { return questionChanges; }

  /// Undoes the changes and checks the goals again. If they then fail, marks the revision, and records in its costs
  /// what the fix relies on.
  void judgeChanges(Revision &revision);

private:
  /// Returns true if the version without these changes still meets the goal under repair, and the goals that held
  /// before.
  bool meetsGoalsWithout(llvm::ArrayRef<const QuestionChange *> some);

  FaultyModel &faulty;
  LoadedModel &version;
  const CodeItems statementItems;
  const CodeAlignment alignment;
  std::vector<QuestionChange> questionChanges;
};

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_QUESTIONJUDGE_H
