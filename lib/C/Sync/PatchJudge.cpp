//===- PatchJudge.cpp - Checking and rating a candidate patch -------------===//

#include "PatchJudge.h"

#include "tenon/C/Repair/RepairReport.h"
#include "tenon/C/Repair/RepairedText.h"
#include "tenon/C/Run/BoundedChecker.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon::seq::sync {

static constexpr Work WorkOfCandidateGraph = 300 * WorkPerMillisecond;

SymptomKeys symptomKeysOf(const CodeOutline &outline, const ThreadSurvey &survey) {
  SymptomKeys symptomKeys;
  for (const Symptom &symptom : survey.symptoms) {
    SMRange place = symptom.calls.empty() ? SMRange() : symptom.calls.front();
    const Node *node = outline.nodeAt(place.Start);
    symptomKeys.emplace(symptom.goal, node ? node->function->name.name : "", textAt(place));
  }
  return symptomKeys;
}

std::vector<std::string> describeSymptoms(const ThreadSurvey &survey, const SourceMgr &sources) {
  std::vector<std::string> lines;
  if (!survey.fault.empty())
    lines.push_back(survey.fault);
  for (CheckKind goal : {CheckKind::Race, CheckKind::Deadlock}) {
    auto symptom = std::ranges::find(survey.symptoms, goal, &Symptom::goal);
    if (symptom == survey.symptoms.end())
      continue;
    lines.emplace_back(goal == CheckKind::Race ? "there is a data race" : "there is a deadlock");
    if (goal == CheckKind::Race && !symptom->calls.empty())
      lines.back() += " at " + placeOf(sources, symptom->calls.front());
  }
  return lines;
}

/// Returns a sentence that names the proved goals. There must be at least one.
static std::string describeProofs(const ThreadSurvey &survey) {
  SmallVector<StringRef> absent;
  for (auto [goal, words] : {std::pair(CheckKind::Safety, "no violation of safety"),
                             std::pair(CheckKind::Race, "no race"), std::pair(CheckKind::Deadlock, "no deadlock")})
    if (survey.proved.contains(goal))
      absent.push_back(words);
  StringRef last = absent.pop_back_val();
  return "the new text has " + join(absent, ", ") + (absent.empty() ? "" : " and ") + last.str();
}

MutationReport::Repair describePatch(const Draft &draft, const Judgement &judgement, ArrayRef<SourceFile> files) {
  MutationReport::Repair repair;
  repair.size = draft.changes.size();
  repair.source = draft.texts.front();
  repair.diff = diffOfProgram(files, draft.texts);
  repair.changes = draft.changes;
  repair.grounds = judgement.grounds;
  repair.costs = judgement.costs;
  for (auto [file, text] : zip(files, draft.texts))
    for (const SourceEdit &edit : lineEdits(file.text, text))
      addPlace(repair.places, file.name, file.text.take_front(edit.offset).count('\n') + 1);
  return repair;
}

/// Counts the uses of functions and globals before their declarations, which a compiler would reject.
static size_t countEarlyUses(const CodeOutline &outline) {
  const Program &program = outline.program;
  return count_if(program.exprs, [&](const Expr &expr) {
    const SourceFile *file = outline.fileOf(textAt(expr.source.range));
    ArrayRef<SMRange> declarations;
    if (expr.op == Op::Call && !program.functions[expr.callee].isLibrary)
      declarations = program.functions[expr.callee].declared;
    else if (expr.variable != None)
      declarations = program.variables[expr.variable].declared;
    return file && !declarations.empty() && none_of(declarations, [&](SMRange name) {
             const SourceFile *home = outline.fileOf(textAt(name));
             return home == file ? name.Start.getPointer() < expr.source.range.Start.getPointer()
                                 : !home || home->isHeader;
           });
  });
}

PatchJudge::PatchJudge(const CodeOutline &original, const ThreadSurvey &before, const SyncOptions &options,
                       const Budget &budget)
    : original(original), before(before), options(options), symptomKeys(symptomKeysOf(original, before)),
      usesBeforeDeclaration(countEarlyUses(original)),
      versions({original.program, original.frontend.sourceManager(), before}, options.check, WorkOfCandidateGraph,
               budget) {}

/// Looks for stuck threads with searchThreads(). A ThreadSurvey finds them only if it explored all runs, whereas searchThreads() can also decide by abstraction.
static void checkForStuckThreads(const SurveyedProgram &version, const ThreadOptions &options, const Budget &budget,
                                 Comparison &facts) {
  Answer stuck = searchThreads(version.program, version.sources, options, budget).answers.back();
  if (stuck.verdict == Verdict::Violated)
    facts.add(Difference::Kind::LostThread, "a thread can get stuck");
  else if (stuck.verdict == Verdict::Unknown)
    facts.add(Difference::Kind::NewRun, "it is not known whether a thread can get stuck");
}

void PatchJudge::compareWithOriginal(const SurveyedProgram &version, const Budget &budget, Judgement &judgement) {
  using enum Difference::Kind;
  bool isRepaired = judgement.patchStatus == Judgement::PatchStatus::Repaired;
  Comparison facts = isRepaired ? versions.compare(version, budget) : versions.compareSurveys(version);
  if (isRepaired && !version.survey.isComplete)
    checkForStuckThreads(version, options.check, budget, facts);
  judgement.isVerified = isRepaired && facts.isVerified();
  judgement.isTrivial = facts.has({GhostRead, LostThread, LostConcurrency, DeadCode, LostSynchronization, NewRace});
  judgement.extraCost = facts.has({LostAction, LostWork, NewRun}) ? price::ChangedWork
                        : facts.isVerified()                      ? 0
                                                                  : price::Unverified;
  judgement.costs = facts.sentences();
  if (judgement.isVerified)
    judgement.grounds.emplace_back(ClaimOfVerifiedFix);
}

Judgement PatchJudge::judge(const Draft &draft, Work workAfterFinding, const Budget &budget) {
  using enum Judgement::PatchStatus;
  const CFrontend &given = original.frontend;
  ReadingOptions reading{.macros = given.givenMacros(), .folders = given.headerFolders(), .arguments = given.arguments};
  std::unique_ptr<CFrontend> read = readProgram(original.files, draft.texts, reading, original.program.isMath);
  if (!read)
    return {};
  CodeOutline outline(*read);
  if (countEarlyUses(outline) > usesBeforeDeclaration)
    return {};
  ThreadOptions check = options.check;
  check.workAfterFinding = workAfterFinding;
  ThreadSurvey after = surveyThreads(outline.program, read->sourceManager(), check, budget);
  Judgement judgement;
  if (!after.proved.empty())
    judgement.grounds = {describeProofs(after)};
  if (!after.symptoms.empty()) {
    auto isInStep = [](const ThreadSurvey &survey) {
      return !survey.violates(CheckKind::Race) && !survey.violates(CheckKind::Deadlock);
    };
    judgement.symptomKeys = symptomKeysOf(outline, after);
    judgement.proposals = proposeEdits(outline, after, options);
    bool isPartial = after.isComplete && isInStep(after) && !isInStep(before) &&
                     std::ranges::includes(symptomKeys, judgement.symptomKeys);
    judgement.patchStatus = isPartial ? Partial : Faulty;
  } else {
    judgement.patchStatus = after.provesAll() ? Repaired : Unproved;
  }
  if (judgement.patchStatus != Faulty)
    compareWithOriginal({outline.program, read->sourceManager(), after}, budget, judgement);
  if (judgement.patchStatus == Unproved) {
    judgement.extraCost += before.canEnd && !after.canEnd ? price::LastResort : 0;
    judgement.costs.emplace_back(
        "not all goals are proved: no violation was found, but not all runs could be followed");
  }
  for (const std::string &symptom : describeSymptoms(after, read->sourceManager()))
    judgement.costs.push_back("in the new text, " + symptom);
  return judgement;
}

} // namespace tenon::seq::sync
