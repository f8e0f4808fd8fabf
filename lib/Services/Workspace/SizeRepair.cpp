//===- SizeRepair.cpp - Repairs for every N -------------------------------===//

#include "SizeRepair.h"

#include "Expectations.h"
#include "SizeAnswers.h"

#include "tenon/Repair/Selection/HoleRepair.h"
#include "tenon/Repair/Selection/RepairSearch.h"
#include "tenon/Services/Workspace/EverySize.h"
#include "tenon/Support/PrintedDiagnostics.h"
#include "tenon/Support/Problem.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

static StringRef mainFileOf(const Workspace &workspace) {
  const SourceMgr &sources = workspace.frontend().sourceManager();
  return sources.getMemoryBuffer(sources.getMainFileID())->getBufferIdentifier();
}

SizeRepair::SizeRepair(Workspace &workspace, RepairQuestion question, Sizes sizes, StringRef text)
    : workspace(workspace), question(std::move(question)), sizes(std::move(sizes)), text(text),
      file(mainFileOf(workspace)), budget(workspace.lowering().theBudget()) {}

std::optional<SizeRepair> SizeRepair::createIfParameterized(Workspace &workspace, const RepairQuestion &question,
                                                            StringRef text) {
  for (const Goal *goal : workspace.model().goalsAbout(question.system))
    if (goal->every && question.hasSameGoal(RepairQuestion::of(*goal)))
      return SizeRepair(workspace, question, *goal->every, text);
  if (const std::optional<Sizes> &sizes = workspace.options().check.defaultSizes)
    return SizeRepair(workspace, question, *sizes, text);
  return std::nullopt;
}

//===----------------------------------------------------------------------===//
// Checks
//===----------------------------------------------------------------------===//

static Question checkQuestionFor(const RepairQuestion &wanted, const Workspace &workspace) {
  for (const Goal *goal : workspace.model().goalsAbout(wanted.system))
    if (wanted.hasSameGoal(RepairQuestion::of(*goal))) {
      Question question = workspace.question(*goal);
      if (question.expectation == Expectation::Violated)
        question.expectation = Expectation::None;
      return question;
    }
  if (wanted.kind == Goal::Kind::Satisfies && wanted.property == DefaultProgress)
    return workspace.question(wanted.system);
  bool isSafety = wanted.kind == Goal::Kind::Satisfies && wanted.property.empty();
  return workspace.question(wanted.system, isSafety ? Goal::Kind::ErrorFree : wanted.kind, wanted.property);
}

/// Returns the worst of several answers. A failure is worse than an undecided answer, which is worse than a proof.
static Answer worstAnswerOf(ArrayRef<Answer> answers) {
  Answer weakest = *std::ranges::min_element(answers, {}, [](const Answer &answer) {
    return std::tuple(!answer.sizeReport->smallestViolatingSize, answer.meetsExpectation(), answer.sizeReport->isProved,
                      answer.sizeReport->checkedUpTo);
  });
  weakest.sizeReport->counterexampleOwner = nullptr; // The stored model must not outlive the text that was checked.
  return weakest;
}

Expected<Answer> SizeRepair::checkTextAtAllSizes(StringRef version, SizeEffort aim) const {
  Workspace own(workspace.options(), budget);
  std::vector<Answer> answers;
  if (own.frontend().parseText(version, file) && own.analyze()) {
    Question asked = checkQuestionFor(question, own);
    answers = askAtEverySize(own, asked, sizes, aim);
    llvm::erase_if(answers,
                   [&](const Answer &one) { return !asked.goalKind && !question.hasSameGoal(questionOf(one)); });
  }
  if (own.diagnostics().hasErrors())
    return make_error<PrintedDiagnostics>(own.diagnostics());
  if (answers.empty())
    return problem("there is no answer to whether " + question.statement());
  return worstAnswerOf(answers);
}

bool SizeRepair::needsRepair() const {
  std::optional<Answer> answer = expectedToStdOptional(checkTextAtAllSizes(text));
  return !answer || answer->verdict != Verdict::Holds;
}

bool SizeRepair::failsInOriginalText() const {
  std::optional<Answer> answer = expectedToStdOptional(checkTextAtAllSizes(text));
  return !answer || answer->sizeReport->smallestViolatingSize;
}

/// Answers the question for the changed text. If the change makes another goal fail or lose its proof, returns that
/// goal's answer instead, with a reason that names the goal.
Expected<Answer> SizeRepair::answerAfterChange(StringRef changed) const {
  Expected<Answer> own = checkTextAtAllSizes(changed);
  if (!own)
    return own;
  if (own->sizeReport->smallestViolatingSize) {
    own->reason = "it fails again " + describeSizes(*own->sizeReport);
    return own;
  }
  for (const RepairQuestion &other : questionsOf(workspace.lowering(), workspace.repairSettings(), question.system)) {
    std::optional<SizeRepair> sized = createIfParameterized(workspace, other, text);
    if (!sized || other.system != question.system || other.hasSameGoal(question) ||
        isExpectedToFail(workspace.model(), other))
      continue;
    std::optional<Answer> after = expectedToStdOptional(sized->checkTextAtAllSizes(changed, SizeEffort::Quick));
    if (after && after->sizeReport->smallestViolatingSize && !sized->failsInOriginalText()) {
      after->reason = "it then fails " + describeSizes(*after->sizeReport) + " that " + other.statement();
      return std::move(*after);
    }
    if (!after || after->verdict != Verdict::Unknown || own->verdict == Verdict::Unknown)
      continue;
    std::optional<Answer> before = expectedToStdOptional(sized->checkTextAtAllSizes(text, SizeEffort::Quick));
    if (before && before->sizeReport->isProved) {
      after->reason += "; the change loses the proof that " + other.statement();
      *own = std::move(*after);
    }
  }
  return own;
}

//===----------------------------------------------------------------------===//
// Answers
//===----------------------------------------------------------------------===//

/// Updates the result of a repair at one size with `after`, the check of the changed text at all sizes. Withdraws the
/// repair if some size fails, or if the other sizes could not be checked.
static void applyCheckOfAllSizes(Answer &result, Answer after, const Budget &budget,
                                 StringRef refusal = "not repaired") {
  result.sizeReport = after.sizeReport;
  result.certified = after.certified;
  result.trustsTranslation = after.trustsTranslation;
  bool isChecked =
      after.verdict != Verdict::Unknown || (after.sizeReport->checkedUpTo && budget.exceeded() == Budget::Limit::None);
  auto &report = std::get<RepairReport>(result.evidence);
  if (!after.sizeReport->smallestViolatingSize && isChecked) {
    prependReason(result, describeSizes(*after.sizeReport));
    if (after.verdict == Verdict::Unknown) {
      result.verdict = Verdict::Unknown;
      result.notes.push_back("the result was " + after.reason);
    }
    if (report.alternatives.size() > 1)
      result.notes.emplace_back("only the first alternative was checked at other sizes");
    return;
  }

  result.verdict = after.sizeReport->smallestViolatingSize ? Verdict::Violated : Verdict::Unknown;
  result.reason =
      (after.sizeReport->smallestViolatingSize ? refusal.str() : "not repaired") +
      ": the change works at one size, but " +
      (after.sizeReport->smallestViolatingSize ? after.reason : "the others are undecided: " + after.reason);
  result.counterexample = std::move(after.counterexample);
  result.assumptions.clear();
  result.notes = report.alternatives.empty() ? std::vector<std::string>() : report.alternatives.front().changes;
  report.outcome = after.sizeReport->smallestViolatingSize ? RepairOutcome::Unrepairable : RepairOutcome::Unknown;
  report.source.clear();
  report.diff.clear();
  report.alternatives.clear();
}

/// Adds the failing size to the result of an unsuccessful repair.
static void addFailingSizeToResult(Answer &result, const Answer &before) {
  if (!before.sizeReport->smallestViolatingSize)
    return;
  result.sizeReport = before.sizeReport;
  prependReason(result, describeSizes(*before.sizeReport));
}

Answer SizeRepair::answerWithoutRepair(Answer checked, const RepairSettings &settings) const {
  bool holds = checked.verdict == Verdict::Holds;
  auto &report = checked.evidence.emplace<RepairReport>();
  report.component = question.component.empty() ? question.system : question.component;
  report.outcome = holds ? RepairOutcome::Verified : RepairOutcome::Unknown;
  checked.method = report.method = repairMethodName(settings.method);
  checked.kind = CheckKind::Repair;
  checked.property = question.goalText();
  if (holds && !checked.vacuous)
    checked.reason += "; nothing to repair";
  return checked;
}

//===----------------------------------------------------------------------===//
// Changes
//===----------------------------------------------------------------------===//

/// Returns settings that set N to `size` as the option -D does, so that the repaired text keeps its declared value of
/// N.
RepairSettings SizeRepair::settingsAtSize(RepairSettings settings, std::optional<int32_t> size) const {
  if (size)
    settings.sema.overrides[sizes.constant] = std::to_string(*size);
  return settings;
}

Expected<Answer> SizeRepair::repair(const RepairSettings &settings) const {
  Expected<Answer> before = checkTextAtAllSizes(text);
  if (!before)
    return before;
  if (!before->sizeReport->smallestViolatingSize)
    return answerWithoutRepair(std::move(*before), settings);

  // If a repair fails at a larger size, search again at that size, which may find a more general one.
  std::optional<Answer> refuted;
  int32_t size = *before->sizeReport->smallestViolatingSize;
  for (unsigned count = 1;; ++count) {
    Expected<Answer> result = repairSource(text, file, question, settingsAtSize(settings, size), budget);
    if (!result)
      return result;
    if (result->repair()->source.empty()) {
      // The check failed, but the repair sees no fault. That can happen because only the check counts termination as
      // lack of progress.
      if (result->verdict == Verdict::Holds) {
        result->verdict = Verdict::Unknown;
        prependReason(*result, "checked only at " + nameOfSize(sizes, size));
      } else {
        addFailingSizeToResult(*result, *before);
      }
      return refuted.value_or(std::move(*result));
    }
    Expected<Answer> after = answerAfterChange(result->repair()->source);
    if (!after)
      return after;
    applyCheckOfAllSizes(*result, std::move(*after), budget);
    result->notes.insert(result->notes.begin(), "the change was found at " + nameOfSize(sizes, size));
    if (result->sizeReport->smallestViolatingSize.value_or(size) <= size || count == tuning::MaxRepairSizesForEveryN)
      return result;
    size = *result->sizeReport->smallestViolatingSize;
    refuted = std::move(*result);
  }
}

Expected<Answer> SizeRepair::judgeFix(const TriedText &tried, const RepairSettings &settings) const {
  Expected<Answer> before = checkTextAtAllSizes(text);
  if (!before)
    return before;
  std::optional<int32_t> size = before->sizeReport->smallestViolatingSize;
  Expected<Answer> result = tryRepair(text, file, tried, question, settingsAtSize(settings, size), budget);
  if (!result)
    return result;
  if (result->repair()->source.empty()) {
    addFailingSizeToResult(*result, *before);
    return result;
  }
  Expected<Answer> after = answerAfterChange(tried.text);
  if (!after)
    return after;
  applyCheckOfAllSizes(*result, std::move(*after), budget, "rejected");
  if (size)
    result->notes.insert(result->notes.begin(), "the change was judged at " + nameOfSize(sizes, *size));
  return result;
}

Expected<MutationReport> SizeRepair::mutate(const RepairSettings &settings, const MutationSearchOptions &search) const {
  Expected<Answer> before = checkTextAtAllSizes(text);
  if (!before)
    return before.takeError();
  int32_t size = before->sizeReport->smallestViolatingSize.value_or(sizes.from);
  Expected<MutationReport> report =
      reportMutations(text, file, question, settingsAtSize(settings, size), search, budget);
  if (!report)
    return report;
  if (!before->sizeReport->smallestViolatingSize) {
    report->verdict = before->verdict;
    report->isVacuous = before->vacuous;
    report->summary = before->verdictText().str() + ": " + answerWithoutRepair(*before, settings).reason;
    return report;
  }

  report->notes.push_back("the mutations were searched at " + nameOfSize(sizes, size));
  std::vector<MutationReport::Repair> found = std::exchange(report->repairs, {});
  bool isAnyProved = false;
  for (MutationReport::Repair &repair : found) {
    std::optional<Answer> after = expectedToStdOptional(answerAfterChange(repair.source));
    if (!after || after->sizeReport->smallestViolatingSize || budget.exceeded() != Budget::Limit::None)
      continue;
    repair.justification.push_back(after->verdict == Verdict::Holds ? "it holds " + after->reason : after->reason);
    report->repairs.push_back(std::move(repair));
    isAnyProved |= after->verdict == Verdict::Holds;
  }
  if (!report->repairs.empty() && !isAnyProved)
    report->verdict = Verdict::Unknown;
  if (found.size() == report->repairs.size())
    return report;
  std::string rest = countWithNoun(found.size() - report->repairs.size(), "mutation") + " did not pass the other sizes";
  report->isComplete = false;
  report->summary = (report->repairs.empty() ? "no repair: " : "; ") + rest;
  if (report->repairs.empty())
    report->verdict = budget.exceeded() == Budget::Limit::None ? Verdict::Violated : Verdict::Unknown;
  return report;
}

static bool hasGoalWithSizes(const Frontend &frontend) {
  for (const ast::SourceFile &file : frontend.files())
    for (const ast::Definition *definition : file.definitions)
      if (const auto *goal = dyn_cast<ast::GoalDefinition>(definition); goal && goal->every)
        return true;
  return false;
}

std::optional<Answer> fillHolesForEverySize(Workspace &workspace, const RepairSettings &settings,
                                            const Budget &budget) {
  std::optional<Answer> result = fillHoles(workspace.frontend(), settings, budget);
  if (!result || result->repair()->source.empty() ||
      !(settings.check.defaultSizes || hasGoalWithSizes(workspace.frontend())))
    return result;
  Workspace filled(workspace.options(), budget);
  auto hasSizes = [&](const Question &question) { return requestedSizes(question, settings.check).has_value(); };
  std::vector<Answer> answers;
  if (filled.frontend().parseText(result->repair()->source, mainFileOf(workspace)) && filled.analyze())
    answers = filled.check("", {{}, {}, {}, hasSizes});
  for (const Diagnostic &error : filled.diagnostics().all())
    if (error.severity == Severity::Error) {
      Diagnostic &moved = workspace.diagnostics().error(SMRange(), "with the holes filled, " + error.message);
      for (const Diagnostic &note : error.notes)
        moved.note(note.message);
      return std::nullopt;
    }
  llvm::erase_if(answers, [](const Answer &one) {
    return !one.sizeReport || (one.sizeReport->smallestViolatingSize && one.meetsExpectation());
  });
  if (answers.empty())
    return result;
  Answer after = worstAnswerOf(answers);
  if (after.sizeReport->smallestViolatingSize)
    after.reason = "a goal about " + after.system + " fails " + describeSizes(*after.sizeReport);
  applyCheckOfAllSizes(*result, std::move(after), budget);
  return result;
}

} // namespace tenon
