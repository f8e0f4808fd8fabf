//===- ProgramQuestionJudge.cpp - Whether a patch rests on another question ===//

#include "ProgramQuestionJudge.h"

using namespace llvm;

namespace tenon::seq::sync {

namespace {

using KindOfChange = ChangeOfQuestion::Effect;

/// Finds out what a patch is worth without some of its changes.
class UndoneChecks {
public:
  UndoneChecks(const ProgramVersions &versions, const ThreadSurvey &after, SurveyOfTexts survey)
      : versions(versions), after(after), survey(survey) {}

  /// The verdict is Violated also if a change cannot be undone.
  Verdict without(ArrayRef<const ChangeOfQuestion *> changes) const;

private:
  const ProgramVersions &versions;
  const ThreadSurvey &after;
  SurveyOfTexts survey;
};

} // namespace

Verdict UndoneChecks::without(ArrayRef<const ChangeOfQuestion *> changes) const {
  Rewriter rewriter(versions.now);
  std::vector<CheckKind> goals{CheckKind::Safety, CheckKind::Race, CheckKind::Deadlock};
  for (const ChangeOfQuestion *change : changes) {
    if (!change->undo)
      return Verdict::Violated;
    change->undo(rewriter);
    if (change->effect == KindOfChange::Hides)
      goals = {CheckKind::Safety};
  }
  erase_if(goals, [&](CheckKind goal) { return after.violates(goal); });
  if (changes.empty() || goals.empty())
    return Verdict::Holds;
  std::optional<FileEdits> edits = rewriter.finish();
  if (!edits)
    return Verdict::Violated;
  std::vector<std::string> texts;
  for (auto [file, own] : zip(versions.now.files, *edits))
    texts.push_back(applyEdits(file.text, own));
  std::optional<ThreadSurvey> undone = survey(std::move(texts));
  if (!undone || any_of(goals, [&](CheckKind goal) { return undone->violates(goal); }))
    return Verdict::Violated;
  bool hangsNewly = (after.stuck.empty() && !undone->stuck.empty()) || (!after.canSpin && undone->canSpin);
  if (hangsNewly && is_contained(goals, CheckKind::Deadlock))
    return Verdict::Violated;
  return all_of(goals, [&](CheckKind goal) { return undone->proved.contains(goal); }) ? Verdict::Holds
                                                                                      : Verdict::Unknown;
}

QuestionVerdict judgeQuestion(const ProgramVersions &versions, const ThreadSurvey &after, SurveyOfTexts survey) {
  constexpr const char *Needed = ", and the fix rests on that";
  UndoneChecks checks(versions, after, survey);
  QuestionVerdict verdict;
  ChangesOfQuestion changes = changesOfQuestion(versions);
  std::vector<const ChangeOfQuestion *> easier, conditions, all;
  for (const ChangeOfQuestion &change : changes) {
    if (change.effect == KindOfChange::Other) {
      verdict.isEasier = true;
      verdict.costs.push_back(change.sentence);
    } else if (change.effect == KindOfChange::Fair) {
      verdict.costs.push_back(change.sentence + (checks.without(&change) == Verdict::Violated ? Needed : ""));
    } else {
      all.push_back(&change);
      if (change.effect == KindOfChange::Easier)
        easier.push_back(&change);
      if (change.test)
        conditions.push_back(&change);
    }
  }
  if (verdict.isEasier)
    return verdict;
  // Each of two changes may be enough by itself, so all are undone together.
  Verdict together = checks.without(easier);
  if (together == Verdict::Holds && all.size() > easier.size())
    together = checks.without(all);
  // A store that comes back can mend the bug that a new condition hides.
  if (together == Verdict::Holds && all.size() > conditions.size())
    together = checks.without(conditions);
  verdict.isEasier = together == Verdict::Violated;
  verdict.isUndecided = together == Verdict::Unknown;
  for (const ChangeOfQuestion *change : all) {
    if (verdict.isUndecided) {
      verdict.costs.push_back(change->sentence + ", and it is not known whether the fix rests on that");
    } else if (verdict.isEasier) {
      bool isNeeded = change->undo && (all.size() == 1 || checks.without(change) == Verdict::Violated);
      verdict.costs.push_back(change->sentence + (isNeeded ? Needed : ""));
    } else if (change->effect == KindOfChange::Easier) {
      verdict.costs.push_back(change->sentence + ", but the fix works without that");
    }
  }
  return verdict;
}

} // namespace tenon::seq::sync
