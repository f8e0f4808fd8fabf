//===- PatchJudge.cpp - What is true of a new text ------------------------===//

#include "PatchJudge.h"

#include "ProgramQuestionJudge.h"

#include "tenon/C/Repair/RepairReport.h"
#include "tenon/C/Repair/RepairedText.h"
#include "tenon/C/Run/BoundedChecker.h"
#include "tenon/Support/Advice.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon::seq::sync {

Complaints complaintsOf(const CodeOutline &outline, const ThreadSurvey &survey) {
  Complaints complaints;
  for (const Symptom &symptom : survey.symptoms) {
    SMRange place = symptom.calls.empty() ? SMRange() : symptom.calls.front();
    const Node *node = outline.nodeAt(place.Start);
    complaints.emplace(symptom.goal, node ? node->function->name.name : "", textAt(place));
  }
  return complaints;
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

std::string describeProofs(const ThreadSurvey &survey) {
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

void describeSoundProgram(const ThreadSurvey &survey, MutationReport &report) {
  report.isComplete = survey.provesAll();
  report.verdict = survey.provesAll() ? Verdict::Holds : Verdict::Unknown;
  report.summary = survey.provesAll() ? "all three goals hold: nothing to repair"
                                      : "no violation was found, but not all runs could be followed";
  if (!survey.stuck.empty())
    report.notes.push_back("a thread can get stuck, for which no patch is searched" +
                           std::string(optionAdvice("; `tenon check` shows the run")));
}

/// Counts the uses of functions and globals that have no declaration before them, which a compiler would refuse.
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

PatchJudge::PatchJudge(const CodeOutline &original, const ThreadSurvey &before, const SyncOptions &options)
    : original(original), before(before), options(options), complaints(complaintsOf(original, before)),
      earlyUses(countEarlyUses(original)) {}

static bool runs(const Node &node, const ThreadSurvey &survey) {
  return any_of(node.statements, [&](StmtId id) { return survey.reached[id]; });
}

void Judgement::addCost(const std::string &sentence) {
  if (!is_contained(costs, sentence))
    costs.push_back(sentence);
}

/// The statements of the original that have run, and that are still there but never run.
static std::vector<const Node *> lostStatements(const SurveyedVersions &versions) {
  std::vector<const Node *> lost;
  for (const Node &old : versions.code.old.nodes) {
    const Node *now = versions.code.twinOf(old);
    if (!now || now->statements.empty() || !runs(old, versions.before) || runs(*now, versions.after))
      continue;
    // A patch may copy a statement into several branches, of which the program takes only some.
    auto isRunningCopy = [&](const Node *other) {
      return !versions.code.twinOf(*other) && runs(*other, versions.after) &&
             keyOf(*other, Detail::Exact) == keyOf(old, Detail::Exact);
    };
    if (none_of(bodyAround(*now).all(), isRunningCopy))
      lost.push_back(&old);
  }
  return lost;
}

/// The assignments, calls and waits that have run, and for which no new statement that runs can stand.
static std::vector<const Node *> deletedWork(const SurveyedVersions &versions) {
  auto isUnpaired = [&](const Node &node) { return node.children.empty() && !versions.code.twinOf(node); };
  Names used;
  for (const Node &now : versions.code.now.nodes)
    if (isUnpaired(now) && runs(now, versions.after))
      used.merge(versions.code.now.namesWithCallees(now));
  // A function that was called may now be passed on, as to `pthread_once`.
  auto isTakenOver = [&](const Node &old) {
    return haveCommonName(versions.code.old.namesWithCallees(old), used) ||
           any_of(versions.code.old.calleesOf({&old}),
                  [&](const Node *body) { return used.contains(body->function->name.name); });
  };
  auto matters = [](const Node &old) {
    return old.roles ? old.is(NeedsOthers) : (old.effects & (WritesMemory | CallsOwn)) != 0;
  };
  std::vector<const Node *> deleted;
  for (const Node &old : versions.code.old.nodes)
    if (old.form == Form::Expression && isUnpaired(old) && matters(old) && runs(old, versions.before) &&
        !isTakenOver(old))
      deleted.push_back(&old);
  return deleted;
}

void PatchJudge::judgeWork(const SurveyedVersions &versions, Judgement &judgement) const {
  const ThreadSurvey &after = versions.after;
  bool isEndless = before.canEnd && !after.canEnd;
  if (isEndless || (after.canSpin && after.canEnd && !before.canSpin)) {
    judgement.costs.emplace_back(isEndless ? "the program can no longer end" : "some runs cannot come to an end");
    judgement.isTrivial = true;
    return;
  }
  std::vector<const Node *> lost = lostStatements(versions);
  for (const Node *node : lost) {
    if (node->isDoomed())
      continue;
    judgement.costs.push_back(describe(*node) + " no longer runs");
    // A program may report a wrong result in words, and then that message has to go.
    judgement.isTrivial = !node->is(Gives) && (node->roles || node->effects & (Assigns | Asserts | CallsOwn));
    if (judgement.isTrivial)
      return;
  }
  std::string ran = before.isComplete ? "ran" : "was seen to run";
  if (judgement.costs.empty())
    judgement.grounds.push_back("each unchanged statement that " + ran + " still runs" +
                                (lost.empty() ? "" : ", unless it led straight to a failure"));
  for (const Node *node : deletedWork(versions))
    judgement.addCost("it leaves out " + describe(*node));
  if (after.canEnd)
    judgement.grounds.emplace_back("the program can end");
  judgement.surcharge += !judgement.costs.empty();
  if (after.canSpin && (after.canEnd || !before.canSpin)) {
    judgement.costs.emplace_back("some runs cannot come to an end");
    judgement.surcharge += price::Varying;
  }
}

/// An incomplete search may have missed what still runs. But what the proof has not reached either is certainly lost.
void PatchJudge::keepCertainLosses(const SurveyedVersions &versions, Judgement &judgement) const {
  Judgement certain;
  if (ThreadSurvey widest = versions.after; widest.widest) {
    widest.reached = widest.widest->reached;
    widest.canEnd = widest.widest->canEnd;
    judgeWork({versions.code, before, widest}, certain);
  }
  judgement.isTrivial = certain.isTrivial;
  if (std::exchange(judgement.costs, certain.costs) != certain.costs && !certain.isTrivial)
    judgement.addCost("it is not known whether all statements still run, and whether the program can end");
  judgement.surcharge += price::Varying;
}

/// Looks for what the three goals do not show. The question comes last, since it may need further searches.
void PatchJudge::judgeSideEffects(const SurveyedVersions &versions, const Budget &budget, Judgement &judgement) const {
  std::vector<Harm> harms = findStuckThreads(versions);
  append_range(harms, findAbandonedThreads(versions.before, versions.after));
  append_range(harms, findExposures(versions));
  append_range(harms, findLockedLoops(versions));
  if (harms.empty() && versions.after.isComplete)
    judgement.grounds.emplace_back("no thread gets stuck, and no callback or wait newly comes under a lock");
  else if (harms.empty() && !judgement.isTrivial && judgement.standing == Judgement::Standing::Repaired)
    judgement.addCost("not all runs were searched for a thread that gets stuck, or that waits under a lock");
  append_range(harms, findSplitUpdates(versions));
  for (const Harm &harm : harms) {
    judgement.addCost(harm.sentence);
    judgement.isTrivial |= harm.isCertain;
  }
  judgement.surcharge += harms.empty() ? 0 : price::Varying;
  // The search needs only one reason to leave a patch out.
  if (judgement.isTrivial && !options.allowsTrivial && !options.tried)
    return;
  auto survey = [&](const std::vector<std::string> &texts) -> std::optional<ThreadSurvey> {
    std::unique_ptr<CFrontend> read = reread(versions.code.now.files, texts);
    if (!read)
      return std::nullopt;
    // A race that comes back must not end the search for a failing assertion.
    ThreadOptions check = options.check;
    check.workAfterFinding = ThreadOptions().workAfterFinding;
    return surveyThreads(read->program(), read->sourceManager(), check, budget);
  };
  QuestionVerdict question = judgeQuestion(versions.code, versions.after, survey);
  for (const std::string &cost : question.costs)
    judgement.addCost(cost);
  judgement.isTrivial |= question.isEasier;
  if (question.isUndecided && judgement.standing == Judgement::Standing::Repaired)
    judgement.standing = Judgement::Standing::Unproved;
}

void PatchJudge::noteVarying(const Program &program, const ThreadSurvey &after, Judgement &judgement) const {
  for (VarId id : after.varying) {
    const Variable &variable = program.variables[id];
    auto isRaceForIt = [&](const Symptom &symptom) {
      return symptom.variable != None && original.program.variables[symptom.variable].name == variable.name;
    };
    if (variable.isHidden || none_of(before.symptoms, isRaceForIt))
      continue;
    judgement.addCost(quote(variable.name) + " can still end with different values");
    // The order within an array often depends on who comes first, and rightly so.
    if (!variable.isArray)
      judgement.surcharge += price::Varying;
  }
}

std::unique_ptr<CFrontend> PatchJudge::reread(ArrayRef<SourceFile> files, ArrayRef<std::string> texts) const {
  const CFrontend &given = original.frontend;
  ReadingOptions reading{.macros = given.givenMacros(), .folders = given.headerFolders(), .arguments = given.arguments};
  return readProgram(files, texts, reading, original.program.isMath);
}

std::unique_ptr<CFrontend> PatchJudge::reread(const Draft &draft) const {
  return reread(original.files, draft.texts);
}

void PatchJudge::compareVersions(const SurveyedVersions &versions, const Budget &budget, Judgement &judgement) const {
  const ThreadSurvey &after = versions.after;
  if (judgement.standing == Judgement::Standing::Unproved) {
    judgement.surcharge = before.canEnd && !after.canEnd ? price::LastResort : 0;
    judgement.costs = {"not all goals are proved: no violation was found, but not all runs could be followed"};
  } else {
    judgeWork(versions, judgement);
  }
  if (judgement.standing == Judgement::Standing::Repaired) {
    if (!after.isComplete && !judgement.costs.empty())
      keepCertainLosses(versions, judgement);
    noteVarying(versions.code.now.program, after, judgement);
  }
  judgeSideEffects(versions, budget, judgement);
}

Judgement PatchJudge::judge(const Draft &draft, Work workAfterFinding, const Budget &budget) const {
  std::unique_ptr<CFrontend> read = reread(draft);
  if (!read)
    return {};
  CodeOutline outline(*read);
  if (countEarlyUses(outline) > earlyUses)
    return {};
  return judge(outline, workAfterFinding, budget);
}

Judgement PatchJudge::judge(const CodeOutline &outline, Work workAfterFinding, const Budget &budget) const {
  using enum Judgement::Standing;
  ThreadOptions check = options.check;
  check.workAfterFinding = workAfterFinding;
  ThreadSurvey after = surveyThreads(outline.program, outline.frontend.sourceManager(), check, budget);
  Judgement judgement;
  if (!after.proved.empty())
    judgement.grounds = {describeProofs(after)};
  if (!after.symptoms.empty()) {
    auto isInStep = [](const ThreadSurvey &survey) {
      return !survey.violates(CheckKind::Race) && !survey.violates(CheckKind::Deadlock);
    };
    judgement.complaints = complaintsOf(outline, after);
    judgement.proposals = proposeEdits(outline, after, options);
    bool isPartial = after.isComplete && isInStep(after) && !isInStep(before) &&
                     std::ranges::includes(complaints, judgement.complaints);
    judgement.standing = isPartial ? Partial : Faulty;
  } else {
    judgement.standing = after.provesAll() ? Repaired : Unproved;
  }
  if (judgement.standing != Faulty)
    compareVersions({ProgramVersions(original, outline), before, after}, budget, judgement);
  for (const std::string &symptom : describeSymptoms(after, outline.frontend.sourceManager()))
    judgement.costs.push_back("in the new text, " + symptom);
  return judgement;
}

} // namespace tenon::seq::sync
