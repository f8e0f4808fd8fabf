//===- QuestionJudge.cpp - Whether a fix relies on a weaker specification -===//

#include "QuestionJudge.h"

#include "RepairAnswers.h"

#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon {

QuestionJudge::QuestionJudge(FaultyModel &faulty, LoadedModel &version)
    : faulty(faulty), version(version), statementItems(version), alignment(faulty.statementItems(), statementItems),
      questionChanges(changesOfQuestion(alignment, faulty.ghosts(), faulty.goal.system)) {}

/// Sorts the edits, and drops each one that overlaps an earlier one.
static std::vector<SourceEdit> withoutOverlaps(std::vector<SourceEdit> edits) {
  std::ranges::stable_sort(edits, {}, [](const SourceEdit &edit) { return std::pair(edit.offset, edit.length > 0); });
  size_t end = 0;
  erase_if(edits, [&](const SourceEdit &edit) {
    bool overlaps = edit.offset < end;
    end = std::max(end, edit.offset + edit.length);
    return overlaps;
  });
  return edits;
}

bool QuestionJudge::meetsGoalsWithout(ArrayRef<const QuestionChange *> some) {
  std::vector<SourceEdit> edits;
  for (const QuestionChange *change : some) {
    if (change->undoEdits.empty())
      return false;
    append_range(edits, change->undoEdits);
  }
  SubBudget allowance(faulty.budget, 4 * tuning::RepairProofSeconds, faulty.mayNeedSolver(faulty.goal.system));
  LoadedModel undone(applyEdits(version.text(), withoutOverlaps(std::move(edits))), faulty.file, faulty.settings.sema,
                     allowance);
  if (!undone.isLoaded())
    return false;
  auto holds = [&](const RepairQuestion &question) {
    faulty.work += tuning::RepairQuickCheckWork;
    std::optional<Answer> answer = worstResultOf(question, undone.lowering(), faulty.settings, false, false);
    return answer && answer->verdict == Verdict::Holds;
  };
  // First replay the known counterexamples, which is quick. Also recheck the goals that held before, since the change
  // could hide a fault that the fix introduced.
  return (faulty.trackedGoals.empty() || !faulty.isRefutableByRun(faulty.goal) ||
          !faulty.findCounterexample(faulty.trackedGoals.front(), undone.lowering())) &&
         holds(faulty.goal) && all_of(faulty.trackedGoals, [&](const TrackedGoal &aim) {
           return aim.originalVerdict != Verdict::Holds || holds(aim.question);
         });
}

void QuestionJudge::judgeChanges(Revision &revision) {
  using enum QuestionChange::Effect;
  constexpr const char *Needed = ", and the fix rests on that";
  std::vector<std::string> &costs = revision.repair.drawbacks;
  std::vector<const QuestionChange *> easier;
  for (const QuestionChange &change : questionChanges) {
    if (change.mattersOnlyIfRunsPass && !faulty.trackedGoals.empty() && !faulty.claimProver().mayHavePassingRuns())
      continue;
    revision.changesSpecification |= change.effect == DifferentQuestion;
    if (change.effect == EasierQuestion)
      easier.push_back(&change);
    else if (change.effect == DifferentQuestion)
      costs.push_back(change.description);
  }
  // Undo all changes together first, since each of two changes may suffice on its own.
  bool needsSome = !easier.empty() && !meetsGoalsWithout(easier);
  revision.changesSpecification |= needsSome;
  for (const QuestionChange *change : easier) {
    bool isNeeded = needsSome && !change->undoEdits.empty() && (easier.size() == 1 || !meetsGoalsWithout(change));
    const char *remark = isNeeded ? Needed : revision.changesSpecification ? "" : ", but the fix works without that";
    costs.push_back(change->description + remark);
  }
}

} // namespace tenon
