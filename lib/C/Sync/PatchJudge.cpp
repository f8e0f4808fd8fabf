//===- PatchJudge.cpp - Checking and rating a candidate patch -------------===//

#include "PatchJudge.h"

#include "tenon/C/Repair/RepairReport.h"
#include "tenon/C/Repair/RepairedText.h"
#include "tenon/C/Run/BoundedChecker.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon::seq::sync {

SymptomKeys symptomKeysOf(const CodeOutline &outline, const ThreadSurvey &survey) {
  SymptomKeys symptomKeys;
  for (const Symptom &symptom : survey.symptoms) {
    SMRange place = symptom.callStack.empty() ? SMRange() : symptom.callStack.front();
    const StatementNode *node = outline.nodeAt(place.Start);
    symptomKeys.emplace(symptom.goal, node ? node->function->name.name : "", textAt(place));
  }
  return symptomKeys;
}

std::vector<std::string> describeSymptoms(const ThreadSurvey &survey, const SourceMgr &sources) {
  std::vector<std::string> lines;
  if (!survey.faultDescription.empty())
    lines.push_back(survey.faultDescription);
  for (CheckKind goal : {CheckKind::Race, CheckKind::Deadlock}) {
    auto symptom = std::ranges::find(survey.symptoms, goal, &Symptom::goal);
    if (symptom == survey.symptoms.end())
      continue;
    lines.emplace_back(goal == CheckKind::Race ? "there is a data race" : "there is a deadlock");
    if (goal == CheckKind::Race && !symptom->callStack.empty())
      lines.back() += " at " + placeOf(sources, symptom->callStack.front());
  }
  return lines;
}

/// Returns a sentence that names the proved goals. There must be at least one.
static std::string describeProofs(const ThreadSurvey &survey) {
  SmallVector<StringRef> absent;
  for (auto [goal, words] : {std::pair(CheckKind::Safety, "no violation of safety"),
                             std::pair(CheckKind::Race, "no race"), std::pair(CheckKind::Deadlock, "no deadlock")})
    if (survey.provedGoals.contains(goal))
      absent.push_back(words);
  StringRef last = absent.pop_back_val();
  return "the new text has " + join(absent, ", ") + (absent.empty() ? "" : " and ") + last.str();
}

MutationReport::Repair describePatch(const CandidatePatch &draft, const Judgement &judgement,
                                     ArrayRef<SourceFile> files) {
  MutationReport::Repair repair;
  repair.changeCount = draft.changeDescriptions.size();
  repair.source = draft.fileTexts.front();
  repair.diff = diffOfProgram(files, draft.fileTexts);
  repair.changes = draft.changeDescriptions;
  repair.justification = judgement.supportingFacts;
  repair.drawbacks = judgement.drawbacks;
  for (auto [file, text] : zip(files, draft.fileTexts))
    for (const SourceEdit &edit : lineEdits(file.text, text))
      addPlace(repair.changedLocations, file.name, file.text.take_front(edit.offset).count('\n') + 1);
  return repair;
}

/// Counts the uses of functions and globals before their declarations, which a compiler would reject.
static size_t countUsesBeforeDeclaration(const CodeOutline &outline) {
  const Program &program = outline.program;
  return count_if(program.exprs, [&](const Expr &expr) {
    const SourceFile *file = outline.fileOf(textAt(expr.source.range));
    ArrayRef<SMRange> declarations;
    if (expr.op == Op::Call && !program.functions[expr.callee].isLibrary)
      declarations = program.functions[expr.callee].declarationRanges;
    else if (expr.variable != None)
      declarations = program.variables[expr.variable].declarationRanges;
    return file && !declarations.empty() && none_of(declarations, [&](SMRange name) {
             const SourceFile *home = outline.fileOf(textAt(name));
             return home == file ? name.Start.getPointer() < expr.source.range.Start.getPointer()
                                 : !home || home->isHeader;
           });
  });
}

PatchJudge::PatchJudge(const CodeOutline &original, const ThreadSurvey &before, const SyncRepairOptions &options,
                       const Budget &budget)
    : original(original), originalSurvey(before), options(options),
      originalSymptomKeys(symptomKeysOf(original, before)), usesBeforeDeclaration(countUsesBeforeDeclaration(original)),
      versionJudge({original.program, original.frontend.sourceManager(), before}, options.checkOptions,
                   tuning::WorkPerGraphOfSyncPatch, budget) {}

/// Looks for stuck threads with searchThreads(). A ThreadSurvey finds them only if it explored all runs, whereas
/// searchThreads() can also decide by abstraction.
static void checkForStuckThreads(const SurveyedProgram &version, const ThreadOptions &options, const Budget &budget,
                                 Comparison &facts) {
  Answer stuck = searchThreads(version.program, version.sources, options, budget).answers.back();
  if (stuck.verdict == Verdict::Violated)
    facts.addDifference(Difference::Kind::LostThread, "a thread can get stuck");
  else if (stuck.verdict == Verdict::Unknown)
    facts.addDifference(Difference::Kind::NewRun, "it is not known whether a thread can get stuck");
}

void PatchJudge::compareWithOriginal(const SurveyedProgram &version, const Budget &budget, Judgement &judgement) {
  using enum Difference::Kind;
  bool isRepaired = judgement.patchStatus == Judgement::PatchStatus::Repaired;
  Comparison facts = isRepaired ? versionJudge.compare(version, budget) : versionJudge.compareSurveys(version);
  if (isRepaired && !version.survey.isComplete)
    checkForStuckThreads(version, options.checkOptions, budget, facts);
  judgement.isVerified = isRepaired && facts.isVerified();
  judgement.isTrivial =
      facts.hasDifferenceOfKind({GhostRead, LostThread, LostConcurrency, DeadCode, LostSynchronization, NewRace});
  judgement.extraCost = facts.hasDifferenceOfKind({LostAction, LostWork, NewRun}) ? price::LostOrNewBehavior
                        : facts.isVerified()                                      ? 0
                                                                                  : price::UnverifiedBehavior;
  judgement.drawbacks = facts.descriptions();
  if (judgement.isVerified)
    judgement.supportingFacts.emplace_back(ClaimOfVerifiedFix);
}

Judgement PatchJudge::judge(const CandidatePatch &draft, Work workAfterFinding, const Budget &budget) {
  using enum Judgement::PatchStatus;
  const CFrontend &given = original.frontend;
  ReadingOptions reading{.macros = given.givenMacros(), .folders = given.headerFolders(), .arguments = given.arguments};
  std::unique_ptr<CFrontend> read =
      readProgram(original.files, draft.fileTexts, reading, original.program.usesUnboundedIntegers);
  if (!read)
    return {};
  CodeOutline outline(*read);
  if (countUsesBeforeDeclaration(outline) > usesBeforeDeclaration)
    return {};
  ThreadOptions check = options.checkOptions;
  check.workAfterFinding = workAfterFinding;
  ThreadSurvey after = surveyThreads(outline.program, read->sourceManager(), check, budget);
  Judgement judgement;
  if (!after.provedGoals.empty())
    judgement.supportingFacts = {describeProofs(after)};
  if (!after.symptoms.empty()) {
    auto isInStep = [](const ThreadSurvey &survey) {
      return !survey.violates(CheckKind::Race) && !survey.violates(CheckKind::Deadlock);
    };
    judgement.symptomKeys = symptomKeysOf(outline, after);
    judgement.proposals = proposeEdits(outline, after, options);
    bool isPartial = after.isComplete && isInStep(after) && !isInStep(originalSurvey) &&
                     std::ranges::includes(originalSymptomKeys, judgement.symptomKeys);
    judgement.patchStatus = isPartial ? PartlyRepaired : StillFaulty;
  } else {
    judgement.patchStatus = after.provesAllGoals() ? Repaired : Unproved;
  }
  if (judgement.patchStatus != StillFaulty)
    compareWithOriginal({outline.program, read->sourceManager(), after}, budget, judgement);
  if (judgement.patchStatus == Unproved) {
    judgement.extraCost += originalSurvey.canEnd && !after.canEnd ? price::LastResort : 0;
    judgement.drawbacks.emplace_back(
        "not all goals are proved: no violation was found, but not all runs could be followed");
  }
  for (const std::string &symptom : describeSymptoms(after, read->sourceManager()))
    judgement.drawbacks.push_back("in the new text, " + symptom);
  return judgement;
}

} // namespace tenon::seq::sync
