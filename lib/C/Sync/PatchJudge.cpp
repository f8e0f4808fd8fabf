//===- PatchJudge.cpp - What is true of a new text ------------------------===//

#include "PatchJudge.h"

#include "tenon/C/Repair/RepairedText.h"
#include "tenon/C/Run/BoundedChecker.h"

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

static std::string describeProofs(const ThreadSurvey &survey) {
  SmallVector<StringRef> absent;
  for (auto [goal, words] : {std::pair(CheckKind::Safety, "no violation of safety"),
                             std::pair(CheckKind::Race, "no race"), std::pair(CheckKind::Deadlock, "no deadlock")})
    if (survey.proved.contains(goal))
      absent.push_back(words);
  StringRef last = absent.pop_back_val();
  return "the new text has " + join(absent, ", ") + (absent.empty() ? "" : " and ") + last.str();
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

/// Where a place of the new text has been before the edits, unless its line is new.
static std::optional<size_t> offsetBefore(size_t offset, ArrayRef<SourceEdit> edits) {
  for (const SourceEdit &edit : edits) {
    if (offset < edit.offset)
      break;
    if (offset < edit.offset + edit.text.size())
      return std::nullopt;
    offset = offset + edit.length - edit.text.size();
  }
  return offset;
}

/// The statements of the original that have run, and that are still there but never run.
std::vector<const Node *> PatchJudge::lostStatements(const CodeOutline &outline, const ThreadSurvey &after) const {
  std::vector<const Node *> lost;
  for (const SourceFile &now : outline.files) {
    auto namesake = std::ranges::find(original.files, now.name, &SourceFile::name);
    if (namesake == original.files.end())
      continue;
    const SourceFile &old = *namesake;
    std::vector<SourceEdit> edits = lineEdits(old.text, now.text);
    for (const Node &node : outline.nodes) {
      if (!encloses(now.text, node.text) || node.statements.empty() || runs(node, after))
        continue;
      std::optional<size_t> offset = offsetBefore(node.text.begin() - now.text.begin(), edits);
      const char *place = offset ? old.text.begin() + *offset : nullptr;
      auto same = find_if(original.nodes, [&](const Node &earlier) {
        return runs(earlier, before) &&
               (place ? earlier.text.begin() == place
                      : !node.is(Takes | Gives) && earlier.function->name.name == node.function->name.name &&
                            quote(earlier.text) == quote(node.text));
      });
      if (same != original.nodes.end())
        lost.push_back(&*same);
    }
  }
  return lost;
}

bool PatchJudge::keepsWork(const CodeOutline &outline, const ThreadSurvey &after, Judgement &judgement) const {
  if (before.canEnd && !after.canEnd)
    judgement.costs.emplace_back("the program can no longer end");
  else if (after.canSpin && after.canEnd && !before.canSpin)
    judgement.costs.emplace_back("some runs cannot come to an end");
  if (!judgement.costs.empty())
    return false;
  std::vector<const Node *> lost = lostStatements(outline, after);
  for (const Node *node : lost) {
    if (node->isDoomed())
      continue;
    judgement.costs.push_back(quote(node->text) + " in " + quote(node->function->name.name) + " no longer runs");
    // A program may report a wrong result in words, and then that message has to go.
    if (!node->is(Gives) && (node->roles || node->effects & (Assigns | Asserts | CallsOwn)))
      return false;
  }
  std::string ran = before.isComplete ? "ran" : "was seen to run";
  if (judgement.costs.empty())
    judgement.grounds.push_back("each unchanged statement that " + ran + " still runs" +
                                (lost.empty() ? "" : ", unless it led straight to a failure"));
  if (after.canEnd)
    judgement.grounds.emplace_back("the program can end");
  judgement.surcharge += !judgement.costs.empty();
  if (after.canSpin && (after.canEnd || !before.canSpin)) {
    judgement.costs.emplace_back("some runs cannot come to an end");
    judgement.surcharge += price::Varying;
  }
  return true;
}

void PatchJudge::noteVarying(const Program &program, const ThreadSurvey &after, Judgement &judgement) const {
  for (VarId id : after.varying) {
    const Variable &variable = program.variables[id];
    auto isRaceForIt = [&](const Symptom &symptom) {
      return symptom.variable != None && original.program.variables[symptom.variable].name == variable.name;
    };
    if (variable.isHidden || none_of(before.symptoms, isRaceForIt))
      continue;
    judgement.grounds.push_back(quote(variable.name) + " can still end with different values");
    // The order within an array often depends on who comes first, and rightly so.
    if (!variable.isArray)
      judgement.surcharge += price::Varying;
  }
}

std::unique_ptr<CFrontend> PatchJudge::reread(const Draft &draft) const {
  const CFrontend &given = original.frontend;
  ReadingOptions reading{.macros = given.givenMacros(), .folders = given.headerFolders(), .arguments = given.arguments};
  return readProgram(original.files, draft.texts, reading, original.program.isMath);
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
  if (after.symptoms.empty() && !after.provesAll()) {
    judgement.standing = Unproved;
    judgement.surcharge = before.canEnd && !after.canEnd ? price::LastResort : 0;
    judgement.costs = {"not all goals are proved: no violation was found, but not all runs could be followed"};
  } else if (after.symptoms.empty()) {
    bool keeps = keepsWork(outline, after, judgement);
    judgement.standing = keeps || !after.isComplete ? Repaired : Dropped;
    // A proof without numbers does not say what really runs.
    if (!after.isComplete && !judgement.costs.empty()) {
      judgement.costs = {"it is not known whether all statements still run, and whether the program can end"};
      judgement.surcharge += price::Varying;
    }
    noteVarying(outline.program, after, judgement);
  } else {
    auto isInStep = [](const ThreadSurvey &survey) {
      return !survey.violates(CheckKind::Race) && !survey.violates(CheckKind::Deadlock);
    };
    judgement.complaints = complaintsOf(outline, after);
    judgement.proposals = proposeEdits(outline, after, options);
    bool isPartial = after.isComplete && isInStep(after) && !isInStep(before) &&
                     std::ranges::includes(complaints, judgement.complaints) && keepsWork(outline, after, judgement);
    judgement.standing = isPartial ? Partial : Faulty;
    for (const std::string &symptom : describeSymptoms(after, outline.frontend.sourceManager()))
      judgement.costs.push_back("in the new text, " + symptom);
  }
  return judgement;
}

} // namespace tenon::seq::sync
