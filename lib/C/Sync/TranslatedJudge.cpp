//===- TranslatedJudge.cpp - A new version of what Clang has read ---------===//

#include "PatchHarms.h"
#include "PatchJudge.h"
#include "TranslatedStatements.h"

#include "tenon/C/Repair/RepairReport.h"
#include "tenon/C/Run/BoundedChecker.h"
#include "tenon/Support/Advice.h"
#include "tenon/Support/AllowComments.h"
#include "tenon/Support/Input.h"
#include "tenon/Support/Stopwatch.h"

#include "llvm/ADT/StringExtras.h"

#include <set>

using namespace llvm;

namespace tenon::seq {
namespace sync {
namespace {

struct SurveyedVersion {
  SurveyedVersion(TranslatedVersion version, const ThreadOptions &options, const Budget &budget)
      : sources(version.sources), survey(surveyThreads(version.program, sources, options, budget)),
        statements(version.program, survey) {}

  /// The readers may know one file by different paths. The text is empty if this version does not read that file.
  StringRef textOfFile(StringRef path) const {
    for (unsigned id = 1; id <= sources.getNumBuffers(); ++id)
      if (const MemoryBuffer *file = sources.getMemoryBuffer(id);
          fileIdentity(file->getBufferIdentifier()) == fileIdentity(path))
        return file->getBuffer();
    return "";
  }

  /// The lines of all files whose races count as intended.
  std::multiset<StringRef> markedLines() const {
    AllowComments comments(sources);
    std::multiset<StringRef> lines;
    for (unsigned id = 1; id <= sources.getNumBuffers(); ++id)
      for (StringRef line : split(sources.getMemoryBuffer(id)->getBuffer(), '\n'))
        if (line = line.trim();
            comments.silences({Severity::Remark, SourceSpan::of(line).range, "", {}, warningName(Warning::DataRace)}))
          lines.insert(line);
    return lines;
  }

  const SourceMgr &sources;
  const ThreadSurvey survey;
  const TranslatedStatements statements;
};

} // namespace

static void refuse(Judgement &judgement, const std::string &why) {
  judgement.addCost(why);
  judgement.isTrivial = true;
}

static void compareStatements(const SurveyedVersion &old, const SurveyedVersion &now, Judgement &judgement) {
  using Effect = TranslatedStatements::Effect;
  bool hasNewMeans = false;
  unsigned starts = 0;
  for (const auto &[key, statement] : now.statements.all) {
    bool isNew = statement.runningCopies > old.statements.lookup(key).runningCopies;
    hasNewMeans |= isNew && key.second != "}";
    starts += statement.effects & Effect::StartsThread ? statement.runningCopies : 0;
    if (isNew && statement.effects & Effect::Quits && !old.statements.all.contains(key))
      refuse(judgement, "it ends runs at `" + textOf(statement.range) + "`");
  }
  size_t costs = judgement.costs.size();
  unsigned oldStarts = 0;
  for (const auto &[key, statement] : old.statements.all) {
    oldStarts += statement.effects & Effect::StartsThread ? statement.runningCopies : 0;
    // A macro can turn an assertion into something else with the same text.
    bool isDisarmed = statement.effects & ~now.statements.lookup(key).effects & Effect::Asserts;
    unsigned copies = isDisarmed ? 0 : now.statements.lookup(key).runningCopies;
    if (copies >= statement.runningCopies || key.second == "}")
      continue;
    std::string quoted = "`" + textOf(statement.range) + "`";
    bool works = statement.effects & (Effect::Stores | Effect::CallsOwn), isThere = now.statements.all.contains(key);
    if (statement.effects & Effect::Asserts)
      refuse(judgement, "the assertion " + quoted + (isThere ? " no longer runs" : " is changed or gone"));
    else if (works && !hasNewMeans && !isThere)
      refuse(judgement, "it only leaves out " + quoted);
    else if (works && isThere && copies == 0)
      refuse(judgement, quoted + " no longer runs");
    else if (isThere && copies == 0)
      judgement.addCost(quoted + " no longer runs");
    else if (!isThere && !hasNewMeans)
      judgement.addCost("it leaves out " + quoted);
  }
  if (starts < oldStarts)
    refuse(judgement, "it starts threads at fewer places");
  if (judgement.costs.size() == costs)
    judgement.grounds.emplace_back("each assertion and each unchanged statement that was seen to run still runs");
}

static TranslatedStatements::Key keyOf(const SurveyedVersion &version, ArrayRef<SMRange> calls) {
  return version.statements.keyAt(calls.empty() ? SMLoc() : calls.front().Start);
}

/// The most locks that the old version held at the same statement within the same calls, or else within any. A new
/// statement may stand for one of its function that is gone. There is no result if the fault has kept all runs away.
static std::optional<unsigned> locksBefore(const Exposure &exposure, const SurveyedVersion &old,
                                           const SurveyedVersion &now) {
  auto isSame = [&](SMRange was, SMRange call) { return keyOf(old, was) == keyOf(now, call); };
  TranslatedStatements::Key key = keyOf(now, exposure.calls);
  bool isNew = !old.statements.all.contains(key);
  std::optional<unsigned> atChain, atPlace;
  if (isNew || (old.survey.isComplete && old.statements.lookup(key).runningCopies))
    atPlace = 0;
  for (const Exposure &was : old.survey.exposures) {
    TranslatedStatements::Key oldKey = keyOf(old, was.calls);
    bool isReplaced =
        isNew && was.kind == exposure.kind && oldKey.first == key.first && !now.statements.all.contains(oldKey);
    if (oldKey == key || isReplaced)
      atPlace = std::max(atPlace.value_or(0), was.locks);
    if (std::ranges::equal(was.calls, exposure.calls, isSame))
      atChain = std::max(atChain.value_or(0), was.locks);
  }
  return atChain ? atChain : atPlace;
}

static void compareHarms(const SurveyedVersion &old, const SurveyedVersion &now, Judgement &judgement) {
  size_t costs = judgement.costs.size();
  if (now.survey.mayPoll) {
    judgement.addCost(MayPollSentence);
    judgement.isTrivial |= old.survey.canSpin && !old.survey.mayPoll;
  }
  for (const Symptom &stuck : now.survey.stuck)
    if (none_of(old.survey.stuck, [&](const Symptom &was) { return keyOf(old, was.calls) == keyOf(now, stuck.calls); }))
      refuse(judgement, "a thread can get stuck" + (stuck.calls.empty() ? "" : " at `" + textOf(stuck.calls[0]) + "`"));
  for (const Harm &harm : findAbandonedThreads(old.survey, now.survey)) {
    judgement.addCost(harm.sentence);
    judgement.isTrivial |= harm.isCertain;
  }
  for (const Exposure &exposure : now.survey.exposures) {
    std::optional<unsigned> before = locksBefore(exposure, old, now);
    if (!exposure.calls.empty() && !before && exposure.locks)
      judgement.addCost("`" + textOf(exposure.calls.front()) +
                        "` runs under a lock, and no run of the old text has got there");
    if (!exposure.calls.empty() && before && exposure.locks > *before)
      refuse(judgement, (exposure.kind == Exposure::Kind::Callback ? "the callback `" : "the wait at `") +
                            textOf(exposure.calls.front()) + "` in `" + keyOf(now, exposure.calls).first +
                            "` comes under a lock");
  }
  if (judgement.costs.size() == costs)
    judgement.grounds.emplace_back("no thread gets stuck, and no callback or wait newly comes under a lock");
}

static Judgement judgeVersion(const SurveyedVersion &old, const SurveyedVersion &now, const SyncOptions &options) {
  using Standing = Judgement::Standing;
  Judgement judgement;
  judgement.standing = !now.survey.symptoms.empty() ? Standing::Faulty
                       : now.survey.isComplete      ? Standing::Repaired
                                                    : Standing::Unproved;
  for (const std::string &symptom : describeSymptoms(now.survey, now.sources))
    judgement.addCost("in the new text, " + symptom);
  StringRef before = old.textOfFile(options.changedFile), after = now.textOfFile(options.changedFile);
  if (before != after && is_contained(options.testFiles, options.changedFile)) {
    judgement.addCost("the new text changes " + options.changedFile + ", which is a test");
    judgement.standing = Standing::Faulty;
  }
  if (judgement.standing == Standing::Unproved)
    judgement.addCost("no violation was found in the new text, but not all of its runs could be followed");
  if (judgement.standing != Standing::Repaired)
    return judgement;

  judgement.grounds = {describeProofs(now.survey)};
  if (old.survey.canEnd && !now.survey.canEnd)
    refuse(judgement, "the program can no longer end");
  if (!std::ranges::includes(old.markedLines(), now.markedLines()))
    refuse(judgement, "it marks a race as intended, or changes a line that has such a mark");
  compareStatements(old, now, judgement);
  compareHarms(old, now, judgement);
  return judgement;
}

} // namespace sync

MutationReport judgeTranslated(TranslatedVersion given, std::optional<TranslatedVersion> tried,
                               const SyncOptions &options, const Budget &budget) {
  using Standing = sync::Judgement::Standing;
  Stopwatch watch;
  sync::SurveyedVersion old(given, options.check, budget);
  MutationReport report;
  report.isSynchronization = true;
  report.files = {{options.changedFile, old.textOfFile(options.changedFile)}};
  report.system = given.program.functions[given.program.entry].name;
  report.notes = sync::describeSymptoms(old.survey, old.sources);
  if (tried) {
    sync::SurveyedVersion now(*tried, options.check, budget);
    sync::Judgement judgement = sync::judgeVersion(old, now, options);
    bool isRepaired = judgement.standing == Standing::Repaired;
    if (isRepaired && (!judgement.isTrivial || options.allowsTrivial)) {
      report.repairs = {sync::describePatch({{now.textOfFile(options.changedFile).str()}, {"take the given text"}},
                                            judgement, report.files)};
      report.verdict = Verdict::Holds;
    } else if (judgement.standing == Standing::Unproved) {
      report.summary = join(judgement.costs, "; ");
    } else {
      report.verdict = Verdict::Violated;
      report.summary =
          "no repair: " + join(judgement.costs, "; ") + (isRepaired ? optionAdvice(" (--allow-trivial takes it)") : "");
    }
  } else if (!old.survey.symptoms.empty()) {
    report.verdict = Verdict::Violated;
    report.summary =
        "no patch was searched, since patches need the built-in reader" +
        std::string(optionAdvice(", which takes files of C with -I and -D but no database; --try judges your own fix"));
  } else {
    sync::describeSoundProgram(old.survey, report);
  }
  report.statistics.seconds = watch.seconds();
  return report;
}

void confirmRepair(const Program &repaired, const SourceMgr &sources, const SyncOptions &options, const Budget &budget,
                   MutationReport &report) {
  ThreadSurvey survey = surveyThreads(repaired, sources, options.check, budget);
  if (survey.provesAll())
    return;
  report.repairs.clear();
  report.verdict = survey.symptoms.empty() ? Verdict::Unknown : Verdict::Violated;
  std::string reader = repaired.translated ? "Clang" : "the built-in reader";
  report.summary = survey.symptoms.empty()
                       ? "no violation was found in the new text, but not all of its runs could be followed"
                       : "no repair: in the new text, which " + reader + " reads, " +
                             join(sync::describeSymptoms(survey, sources), "; ");
}

} // namespace tenon::seq
