//===- RepairLog.cpp - The debug log of the search for repairs ------------===//

#include "RepairLog.h"

#include "tenon/Support/Plural.h"

#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FormatVariadic.h"

#include <map>

using namespace llvm;

namespace tenon {

void logRepair(function_ref<std::string()> line) {
  if (!isRepairLogged())
    return;
  // Keep the entry on one line, although a description may quote several lines of the model.
  std::string text = line();
  std::ranges::replace_if(
      text, [](char c) { return c == '\n' || c == '\r'; }, ' ');
  writeLog(LogTopic::Repair, text);
}

void noteForLog(Assessment &assessment, function_ref<std::string()> note) {
  if (isRepairLogged())
    assessment.logNotes.push_back(note());
}

static StringRef editKindName(EditKind kind) {
  static constexpr StringLiteral Names[] = {
      "operator",     "exchange", "respell", "number",   "sibling",   "guard",    "leave out", "partner",
      "atomic store", "connect",  "join",    "insert",   "borrow",    "narrow",   "remove",    "operand",
      "next state",   "widen",    "undo",    "complete", "own value", "shortcut", "way out",   "bracket",
      "mirror",       "relabel",  "move",    "enclose",  "copy",      "skip",     "alphabet",  "invent",
      "new lock",     "turns",    "reshape", "replace",  "offer",     "recast"};
  static_assert(std::size(Names) == static_cast<size_t>(EditKind::ChangeParticipants) + 1);
  return Names[static_cast<size_t>(kind)];
}

static std::string describeChange(const FoundRepair::Change &change, EditKind kind) {
  return formatv("{0}{1}line {2}, {3} ({4})", change.definition, change.definition.empty() ? "" : ", ", change.line,
                 change.description, editKindName(kind));
}

void logCandidates(ArrayRef<ModelEdit> edits) {
  logRepair([&] {
    std::map<EditKind, size_t> counts;
    for (const ModelEdit &edit : edits)
      ++counts[edit.kind];
    std::string line = countWithNoun(edits.size(), "candidate");
    for (auto [kind, count] : counts)
      line += formatv("{0} {1} {2}", kind == counts.begin()->first ? ":" : ",", editKindName(kind), count);
    return line;
  });
}

void logUntried(ArrayRef<ModelEdit> edits, StringRef text, StringRef why) {
  if (!isRepairLogged())
    return;
  for (const ModelEdit &edit : edits)
    logRepair([&] {
      auto line = static_cast<unsigned>(text.take_front(edit.changes.front().offset).count('\n') + 1);
      return formatv("not tried: {0}: {1} [weight {2}]",
                     describeChange({edit.definition.str(), edit.description, line}, edit.kind), why, edit.weight())
          .str();
    });
}

static bool isSameEdit(const ModelEdit &one, const ModelEdit &other) {
  auto membersOf = [](const SourceEdit &change) { return std::tie(change.offset, change.length, change.text); };
  return one.kind == other.kind && std::ranges::equal(one.changes, other.changes, {}, membersOf, membersOf);
}

void filterEdits(std::vector<ModelEdit> &edits, StringRef text, StringRef why, function_ref<void()> filter) {
  std::vector<ModelEdit> before;
  if (isRepairLogged())
    before = edits;
  filter();
  ArrayRef<ModelEdit> kept = edits;
  for (const ModelEdit &edit : before)
    if (!kept.empty() && isSameEdit(edit, kept.front()))
      kept = kept.drop_front();
    else
      logUntried(edit, text, why);
}

std::string describeEdits(const Revision &revision) {
  std::vector<std::string> edits;
  for (auto [change, kind] : zip(revision.repair.changes, revision.editKinds))
    edits.push_back(describeChange(change, kind));
  return edits.empty() ? "the whole text" : join(edits, " + ");
}

static std::string describeOutcome(const Assessment &assessment) {
  static constexpr StringLiteral Outcomes[] = {"fails", "fails later", "passes", "is undecided", "is proved"};
  std::string text = Outcomes[static_cast<size_t>(assessment.outcome)].str();
  if (assessment.losesBehavior)
    text += ", but loses behavior";
  if (assessment.addsFault)
    text += assessment.losesBehavior ? " and has a new fault" : ", but has a new fault";
  if (assessment.changesSpecification)
    text += ", but changes the question";
  return text;
}

/// Formats the ranking criteria of a candidate, in the order of Revision::rank. Most are known only if the candidate
/// passes.
static std::string describeKeys(const Revision &revision) {
  std::string ofEdits = formatv("weight {0}", revision.editWeight);
  if (revision.outcome == Assessment::Outcome::Fails)
    return ofEdits;
  if (revision.outcome == Assessment::Outcome::FailsLater)
    return formatv("{0}, depth {1}", ofEdits, revision.failureDepth);
  std::string kind = repairKindName(revision.repair.kind).str();
  if (const std::optional<RunDistance> &runDistance = revision.runDistance)
    kind += formatv("{0}, departure {1}", runDistance->changesThreadBehavior ? ", changes a thread" : "",
                    runDistance->meanEditDistance);
  const Preferences &penalties = revision.penalties;
  ofEdits += penalties.changesCheckedValues ? ", bends-values" : penalties.isLargerThanTypoFix ? "" : ", typo";
  ofEdits += penalties.suppliesNoMissingStep ? "" : ", loose-end";
  return formatv("unmended {0}, missing-actions {1}, failures {2}, lost-work {3}, {4}, {5}, misplaced-steps {6}, "
                 "changed-runs {7:f3}",
                 revision.violatedGoalCount, penalties.missingActions, penalties.remainingFailureCount,
                 penalties.lostBehaviorCount, kind, ofEdits, penalties.misplacedSteps, penalties.changedRuns);
}

std::string describeRevision(const Revision &revision) {
  std::vector<std::string> findings{describeOutcome(revision)};
  append_range(findings, revision.logNotes);
  append_range(findings, revision.repair.drawbacks);
  return formatv("{0}: {1} [{2}]", describeEdits(revision), join(findings, "; "), describeKeys(revision));
}

static std::string listSteps(ArrayRef<Run::Step> steps) {
  std::vector<std::string> actions;
  for (const Run::Step &step : steps)
    actions.push_back(step.hiddenAction.empty() ? step.textWithReads() : step.hiddenAction);
  return actions.empty() ? "no step" : join(actions, ", ");
}

std::string describeFailure(const RepairQuestion &question, const Answer &answer) {
  std::string text =
      formatv("'{0}' is {1}", question.statement(), answer.verdict == Verdict::Unknown ? "undecided" : "violated");
  const std::optional<Run> &run = answer.counterexample;
  if (!run)
    return answer.reason.empty() ? text : text + ": " + answer.reason;
  text += " after " + listSteps(run->trace);
  return run->cycle.empty() ? text : text + " and then for ever " + listSteps(run->cycle);
}

} // namespace tenon
