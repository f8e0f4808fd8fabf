//===- RunText.cpp - Counterexamples as text ------------------------------===//

#include "RunText.h"

#include "FaultParts.h"
#include "TraceTable.h"

#include "tenon/Check/Runs/OmittedSteps.h"
#include "tenon/Check/Runs/Regrouping.h"
#include "tenon/Services/Report/ReportParts.h"
#include "tenon/Support/Advice.h"
#include "tenon/Support/LabelSets.h"
#include "tenon/Support/WrappedLines.h"

#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FormatVariadic.h"

using namespace llvm;

namespace tenon {

/// Returns a key for detecting counterexamples that would print the same, or an empty string for one that is always
/// printed. The key includes the system's name, except for deadlocks, since a composition often has the same deadlock
/// as one of its parts.
static std::string keyOfRun(const Run &run, const Answer &result) {
  bool isIdleForever = run.isIdleForever();
  bool ends =
      result.kind == CheckKind::Deadlock || isIdleForever || (!result.terminalSets().empty() && run.cycle.empty());
  if (ends ? run.trace.empty() : result.terminalSets().empty())
    return {};
  auto textOf = [](ArrayRef<Valuation> values) { return join(describeValues(values, /*withInternal=*/true), ", "); };
  std::string key = ends && run.trace.size() > 1 ? "" : result.system;
  for (ArrayRef<Run::Step> steps : {ArrayRef(run.trace), ArrayRef(run.cycle).drop_front(isIdleForever)}) {
    key += '\n';
    for (const Run::Step &step : steps)
      key += join_items(' ', step.textWithReads(), step.hiddenAction, join(step.movers, ","), textOf(step.values),
                        step.describeSourceLines(), ";");
  }
  return key + textOf(run.initialValues) + join(run.describeEnding(/*complete=*/true), "\n");
}

/// Returns the earlier result that has shown the same fault. Otherwise records the fault as shown, and returns null.
const Answer *RunWriter::findResultWithSameFault(const Run &run, const Answer &result, bool isAboutEnd) {
  if (std::string key = keyOfRun(run, result); !key.empty())
    if (const Answer *owner = firstResultOfRunKey.try_emplace(key, &result).first->second; owner != &result)
      return owner;
  std::set<std::string> parts = keysOfFault(run, isAboutEnd);
  if (parts.empty() || run.trace.empty() || !result.terminalSets().empty())
    return nullptr;
  // An LTL violation lies in the run's steps, so an earlier run with the same ending does not explain it.
  bool isSameKind = run.failure || result.kind != CheckKind::Ltl;
  for (const ShownFault &fault : shownFaults)
    if (isSameKind && fault.result != &result && fault.result->system == result.system &&
        std::ranges::includes(fault.faultKeys, parts))
      return fault.result;
  shownFaults.push_back({&result, std::move(parts)});
  return nullptr;
}

void RunWriter::writeSentences(ArrayRef<std::string> lines) {
  for (const std::string &line : lines)
    writeWrapped("  " + line, options.width, os);
}

static std::string namesOfCulprits(const Run &run) {
  std::string names = run.displayNameOf(run.failingComponent);
  for (const std::string &other : run.otherFailingComponents)
    names += " and " + run.displayNameOf(other);
  return names;
}

/// Writes what went wrong in a run. Stuck threads are described only with `isAboutEnd`, since a run that violates a
/// formula may be stuck by coincidence.
void RunWriter::writeFault(const Run &run, bool isAboutEnd) {
  if (isAboutEnd || run.failure || run.condition || !run.race.empty())
    writeSentences(run.describeEnding(options.verbose));
  else if (!run.failingComponent.empty() && !run.trace.empty() && run.trace.back().labelId != LabelTable::Tau)
    writeSentences(namesOfCulprits(run) + (run.otherFailingComponents.empty() ? " fails" : " fail") +
                   " at the last step, `" + run.trace.back().textWithoutReads() + "`");
}

/// Returns the rows of an abbreviated trace, numbered by their positions in the full run, which counts the omitted
/// steps too.
static std::vector<TraceRow> numberedRows(const Run &run, ArrayRef<Run::Step> steps) {
  std::vector<TraceRow> rows = abbreviatedRows(run, steps);
  size_t hidden = 0;
  for (TraceRow &row : rows) {
    row.step += hidden;
    if (row.omittedStepCount != 0)
      hidden += row.omittedStepCount - 1;
  }
  return rows;
}

/// Writes every step of a run, in chunks, so that the rows of a long run are never all in memory.
static void writeAllSteps(const Run &run, ArrayRef<Run::Step> steps, const ReportOptions &options, raw_ostream &os) {
  forEachStepChunk(steps, [&](ArrayRef<Run::Step> piece, size_t first) {
    std::vector<TraceRow> rows = rowsOfSteps(run, piece, /*verbose=*/true);
    for (TraceRow &row : rows)
      row.step += first;
    writeRows(run, std::move(rows), options, os);
  });
}

void RunWriter::writeTrace(const Run &run, StringRef title) {
  std::vector<Run::Step> trace = run.trace;
  erase_if(trace, [](const Run::Step &step) { return step.isInitialChoice; });
  auto rowsOf = [&](ArrayRef<Run::Step> steps) {
    return options.verbose ? std::vector<TraceRow>() : numberedRows(run, steps);
  };
  auto writeBody = [&](ArrayRef<Run::Step> steps, const std::vector<TraceRow> &shown) {
    options.verbose ? writeAllSteps(run, steps, options, os) : writeRows(run, shown, options, os);
  };
  const std::vector<TraceRow> rows = rowsOf(trace), cycle = rowsOf(run.cycle);
  auto writeTitle = [&](StringRef words, ArrayRef<TraceRow> shown, ArrayRef<Run::Step> steps) {
    const size_t all = lengthOf(steps);
    bool isWhole =
        options.verbose || (shown.size() == steps.size() && none_of(shown, std::mem_fn(&TraceRow::mayJoinPrevious)));
    std::string length = isWhole ? "" : " " + countWithNoun(all, "step") + adviceOnHiddenSteps(run, options);
    writeSentences(words.str() + ":" + (all == 0 ? " the initial state" : length));
  };
  writeTitle(title, rows, trace);
  std::vector<std::string> initial =
      options.verbose ? describeValues(run.initialValues, /*withInternal=*/true) : neededInitialValues(run);
  if (!initial.empty()) {
    StringRef start = run.initialValuesAreInputs ? "    inputs     " : "    initially  ";
    writeWrapped(join(initial, ", "), start.size(), start.size(), widthOfTrace(options), os << start);
  }
  writeBody(trace, rows);
  if (run.isIdleForever()) {
    ArrayRef<std::string> fluents = run.cycle.front().fluents;
    writeSentences("then nothing happens for ever" + (fluents.empty() ? "" : ", with " + join(fluents, " && ")));
  } else if (!run.cycle.empty()) {
    writeTitle("then for ever", cycle, run.cycle);
    writeBody(run.cycle, cycle);
  }
  writeSentences(run.describeOtherRaces(options.verbose));
}

void RunWriter::writeRun(const Run &run, StringRef title, bool isAboutEnd) {
  writeFault(run, isAboutEnd);
  writeTrace(run, title);
}

/// Returns true if a counterexample of this kind may be reordered to have fewer context switches, because only its
/// final state and the order of its visible actions matter.
static bool allowsReorderingSteps(CheckKind kind) {
  return is_contained({CheckKind::Safety, CheckKind::Invariant, CheckKind::Deadlock, CheckKind::Stuck, CheckKind::Race,
                       CheckKind::Reachability},
                      kind);
}

void RunWriter::writeRunOrBackReference(const Run &run, const Answer &result, StringRef title, bool isAboutEnd) {
  if (!run.neverOccurringNames.empty())
    writeSentences("starving: " + formatLabelSet(run.neverOccurringNames));
  if (const Answer *earlier = findResultWithSameFault(run, result, isAboutEnd); earlier && !options.verbose) {
    writeSentences(title.str() + ": see `" + earlier->system + " " + describeQuestion(*earlier) + "` above");
  } else if (result.terminalSets().empty()) {
    writeRun(allowsReorderingSteps(result.kind) ? withFewerContextSwitches(run) : run, title, isAboutEnd);
  } else { // For a terminal set, the trace comes before the fault, since its title identifies the set and says what is
           // wrong.
    writeTrace(run, title);
    writeFault(run, isAboutEnd);
  }
}

void RunWriter::writeTerminalSets(const Answer &result) {
  constexpr size_t MaxListedTerminalSets = 3;
  uint64_t count = std::get<TerminalSets>(result.evidence).count;
  for (auto [number, set] : enumerate(result.terminalSets())) {
    std::string title = "trace to terminal set";
    if (count > 1)
      title += formatv(" {0} of {1}", number + 1, count).str();
    if (set.stateCount == 0)
      title = "trace to a part that is never left";
    else if (set.actions.empty())
      title += ", where nothing happens any more";
    else
      title += ", " + countWithNoun(set.stateCount, "state") + " with actions " + formatLabelSet(set.actions);
    if (!set.missingActions.empty())
      title += ", without " + formatLabelSet(set.missingActions);
    writeRunOrBackReference(set.run, result, title, /*isAboutEnd=*/true);
    // Show only the first few sets, since the others are usually similar and harder to read.
    if (!options.verbose && number + 1 == MaxListedTerminalSets && count > MaxListedTerminalSets) {
      writeSentences(countWithNoun(count - MaxListedTerminalSets, "more terminal set") +
                     optionAdvice(" (--verbose and --format=json show more)"));
      break;
    }
  }
}

static std::string titleOfTrace(CheckKind kind, const Run &run) {
  switch (kind) {
  case CheckKind::Deadlock:
    return "trace to deadlock";
  case CheckKind::Stuck:
    return "trace to a stuck thread";
  case CheckKind::Race:
    return "trace to a data race";
  case CheckKind::Reachability:
    return "a run that gets there";
  case CheckKind::Ltl:
    return run.cycle.empty() ? "trace to violation" : "trace";
  case CheckKind::Safety:
  case CheckKind::Invariant:
  case CheckKind::Repair:
  case CheckKind::Interface:
  case CheckKind::Contract:
    return "trace to violation";
  default:
    return "trace";
  }
}

void RunWriter::writeCounterexample(const Answer &result) {
  if (!result.terminalSets().empty())
    return writeTerminalSets(result);
  const Run &run = *result.counterexample;
  std::string title = titleOfTrace(result.kind, run);
  if (!run.failingComponent.empty())
    title += (result.kind == CheckKind::Reachability ? ", and to ERROR in " : " in ") + namesOfCulprits(run);
  writeRunOrBackReference(run, result, title,
                          result.kind == CheckKind::Deadlock || result.kind == CheckKind::Stuck || run.isIdleForever());
}

} // namespace tenon
