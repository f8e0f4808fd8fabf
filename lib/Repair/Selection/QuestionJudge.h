//===- QuestionJudge.h - Whether a fix relies on a weaker specification ---===//

#ifndef TENON_LIB_REPAIR_SELECTION_QUESTIONJUDGE_H
#define TENON_LIB_REPAIR_SELECTION_QUESTIONJUDGE_H

#include "FaultyModel.h"
#include "QuestionChanges.h"

namespace tenon {

/// Checks whether a fix works only because it changes the specification or the environment (QuestionChanges.h). Used
/// both by the search and for fixes that the user supplies.
class QuestionJudge {
public:
  /// Both models must be free of errors, and must outlive this object.
  QuestionJudge(FaultyModel &faulty, LoadedModel &version);

  llvm::ArrayRef<QuestionChange> changes() const { return questionChanges; }

  /// Undoes the fix's changes to the specification and checks the goals again. If they then fail, sets
  /// Revision::changesSpecification, and lists the changes that the fix relies on among its drawbacks.
  void judgeChanges(Revision &revision);

private:
  /// Returns true if the fix, with the changes in `some` undone, still meets the goal under repair and the goals that
  /// held before.
  bool meetsGoalsWithout(llvm::ArrayRef<const QuestionChange *> some);

  FaultyModel &faulty;
  LoadedModel &version;
  const CodeItems statementItems;
  const CodeAlignment alignment;
  std::vector<QuestionChange> questionChanges;
};

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_QUESTIONJUDGE_H
