//===- TraceRows.cpp - The rows of a printed trace ------------------------===//

#include "TraceRows.h"

#include "tenon/Check/Runs/DeclaredVariables.h"
#include "tenon/Check/Runs/StepUses.h"
#include "tenon/Services/Report/ReportParts.h"

#include "llvm/ADT/MapVector.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/ADT/StringSet.h"

using namespace llvm;

namespace tenon {

bool hasStatements(const Run &run) {
  return any_of(concat<const Run::Step>(run.trace, run.cycle), [](const Run::Step &step) {
    return step.cSourceLine || !all_of(step.statements, std::mem_fn(&Run::Statement::isInternal));
  });
}

static const Run::Statement *statementOf(const std::string &mover, const Run::Step &step) {
  auto own = find_if(step.statements, [&](const Run::Statement &one) { return one.component == mover; });
  return own == step.statements.end() ? nullptr : &*own;
}

static bool isBufferIn(const Run &run, const Run::Step &step, StringRef mover) {
  return run.programs && any_of(step.programMove.movers, [&](auto one) {
           const Program &program = programAt(*run.programs, one.first);
           return program.isBuffer && program.name == mover;
         });
}

/// Removes the values of a thread's own variables from the list, and returns them without the thread's prefix.
static std::vector<std::string> extractThreadLocalValues(const std::string &thread, std::vector<std::string> &values) {
  std::vector<std::string> own;
  erase_if(values, [&](StringRef value) {
    bool isOwn = value.consume_front(thread + ".");
    if (isOwn)
      own.push_back(value.str());
    return isOwn;
  });
  return own;
}

/// Returns true if `value` is a single mutex that the statement names, as in `m.lock()`, so that showing its new value
/// would add nothing.
static bool isMutexNamedByStatement(const Valuation &value, StringRef statement) {
  return value.isMutex() && value.value.elements.size() == 1 &&
         (statement.contains("(" + value.sourcePath->variableName + ")") ||
          statement.starts_with(value.sourcePath->variableName + "."));
}

/// Returns the effects column of a step, such as `x = 1; with Store (line 14): from = 0`.
static std::string effectsOfStatement(const Run &run, const Run::Step &step, StringRef written, bool verbose) {
  std::vector<Valuation> changed = step.values;
  if (!verbose)
    erase_if(changed, [&](const Valuation &value) { return isMutexNamedByStatement(value, written); });
  std::vector<std::string> others = describeValues(changed, verbose), partners;
  const std::string leader = threadOf(step);
  std::vector<std::string> values = extractThreadLocalValues(run.displayNameOf(leader), others);
  for (const std::string &mover : step.movers) {
    if (mover == leader || isBufferIn(run, step, mover))
      continue;
    std::string &partner = partners.emplace_back("with " + run.displayNameOf(mover));
    if (const Run::Statement *own = statementOf(mover, step); own && !own->isInternal && own->source.line != 0)
      partner += " (" + own->source.text() + ")";
    if (std::vector<std::string> got = extractThreadLocalValues(run.displayNameOf(mover), others); !got.empty())
      partner += ": " + join(got, ", ");
  }
  append_range(values, others);
  if (!verbose)
    erase_if(values, [&](const std::string &value) { return written == value || written.ends_with(") " + value); });
  std::vector<std::string> parts{join(step.fluents, " && "), join(values, ", "), step.hasNoSyncPartner ? "alone" : ""};
  append_range(parts, partners);
  erase(parts, "");
  return join(parts, "; ");
}

static std::string placeOfCode(const Run::CSourceLine &code, bool withFolders) {
  return (!code.showsPath ? "line " : (withFolders ? code.path : code.file) + ":") + std::to_string(code.line);
}

/// Returns true if the statement already implies the value that the step has read, as `[!done]` and `assume(count ==
/// 0)` do.
static bool guardImpliesReadValue(const Run &run, const Run::Step &step) {
  if (!run.programs || step.programMove.movers.size() != 1 || step.readElements.size() != 1 ||
      is_contained(make_second_range(step.newLocations), ErrorLocation))
    return false;
  Term tested = transitionAt(*run.programs, step.programMove.movers.front()).action.guard;
  if (tested && tested->op() == TermOp::Not)
    tested = tested->operand(0);
  else if (tested && tested->op() == TermOp::Equal && isConstant(tested->operand(1)))
    tested = tested->operand(0);
  VariableId read = step.readElements.front().first;
  return tested && tested->op() == TermOp::Variable && tested->variable() == read &&
         StringRef(step.textWithoutReads()).contains(run.programs->variables[read].name);
}

static TraceRow rowOfStatement(const Run &run, const Run::Step &step, bool verbose) {
  const std::string leader = threadOf(step),
                    written = step.cSourceLine ? step.cSourceLine->text : step.textWithoutReads();
  TraceRow row{.thread = run.displayNameOf(leader), .sourceLineText = {}, .actionText = written, .effects = {}};
  if (step.cSourceLine)
    row.sourceLineText = placeOfCode(*step.cSourceLine, /*withFolders=*/true);
  else if (const Run::Statement *own = statementOf(leader, step))
    row.sourceLineText = own->source.text();
  if (!step.readsText.empty() && (verbose || !guardImpliesReadValue(run, step)))
    row.actionText += " " + step.shownReads();
  row.actionText = StringRef(row.actionText).ltrim();
  row.effects = effectsOfStatement(run, step, written, verbose);
  return row;
}

static TraceRow rowOfAction(const Run &run, const Run::Step &step, bool verbose) {
  std::string movers =
      join(map_range(step.movers, [&](const std::string &name) { return run.displayNameOf(name); }), ", ");
  std::string fluents = join(step.fluents, " && "), values = join(describeValues(step.values, verbose), ", ");
  return {.thread = step.hasNoSyncPartner ? movers + " (alone)" : movers,
          .sourceLineText = step.describeSourceLines(),
          .actionText = step.textWithReads(),
          .effects = join_items(fluents.empty() || values.empty() ? "" : "  ", fluents, values)};
}

static TraceRow rowForOmittedSteps(const Run::Step &step) {
  TraceRow row;
  row.omittedStepCount = step.representedStepCount();
  return row;
}

std::vector<TraceRow> rowsOfSteps(const Run &run, ArrayRef<Run::Step> steps, bool verbose) {
  auto rowOf = hasStatements(run) ? rowOfStatement : rowOfAction;
  std::vector<TraceRow> rows;
  for (auto [position, step] : enumerate(steps))
    rows.emplace_back(step.omittedSteps ? rowForOmittedSteps(step) : rowOf(run, step, verbose)).step = position;
  return rows;
}

/// Returns true if `step` has no visible effect and `next` continues the same source statement, so that both can share
/// a row.
static bool canMergeIntoNextStep(const Run::Step &step, const Run::Step &next) {
  if (step.omittedSteps || next.omittedSteps || step.labelId != LabelTable::Tau || step.fluents != next.fluents ||
      !step.traceNotes.empty() || step.movers != std::vector{threadOf(next)} ||
      !describeValues(step.values, /*withInternal=*/false).empty())
    return false;
  if (step.cSourceLine) // In C, a later step of the same statement has the same text plus a suffix. An identical text
                        // may be a second statement.
    return next.cSourceLine && step.cSourceLine->line == next.cSourceLine->line &&
           StringRef(next.cSourceLine->text).starts_with(step.cSourceLine->text + " (");
  if (step.statements.size() != 1)
    return false;
  const Run::Statement *same = statementOf(step.movers.front(), next);
  SMRange part = step.statements.front().source.range;
  return same && same->source.range.Start.getPointer() <= part.Start.getPointer() &&
         part.End.getPointer() <= same->source.range.End.getPointer() &&
         (step.readsText.empty() || next.readsText.empty() || step.readsText == next.readsText) &&
         (step.readsText != next.readsText || !step.readsText.empty() ||
          step.textWithoutReads() == next.textWithoutReads());
}

namespace {

/// Collects, for each thread, the loop counters that omitted steps have changed, until the thread's next printed row
/// shows them.
class PendingLoopCounters {
public:
  explicit PendingLoopCounters(const Run &run) : run(run) {}

  void recordOmittedStep(const Run::Step &step);
  /// Returns and clears the pending counters of the step's thread, as in ` (with i = 1)`, or an empty string if there
  /// are none.
  std::string takeCountersText(const Run::Step &step);

private:
  static std::string nameOf(const Valuation &value) {
    return value.sourcePath ? value.sourcePath->variableName : value.variable;
  }

  const Run &run;
  StringMap<std::map<std::string, std::string>> counterTextsOfThread;
};

} // namespace

void PendingLoopCounters::recordOmittedStep(const Run::Step &step) {
  std::map<std::string, std::string> &own = counterTextsOfThread[threadOf(step)];
  for (const Valuation &value : step.values) {
    std::vector<std::string> texts = describeValues(value, /*withInternal=*/false);
    std::vector<std::string> plain = extractThreadLocalValues(run.displayNameOf(threadOf(step)), texts);
    append_range(plain, texts);
    if (!plain.empty())
      own[nameOf(value)] = join(plain, ", ");
  }
  if (step.bookkeeping == Run::Bookkeeping::LoopExit)
    own.clear();
}

std::string PendingLoopCounters::takeCountersText(const Run::Step &step) {
  if (step.omittedSteps)
    counterTextsOfThread.clear();
  std::map<std::string, std::string> own = std::exchange(counterTextsOfThread[threadOf(step)], {});
  for (const Valuation &value : step.values)
    own.erase(nameOf(value));
  return own.empty() ? "" : " (with " + join(make_second_range(own), ", ") + ")";
}

/// Returns true unless the statement of `step` precedes that of `earlier` in the source, as it does after a loop's back
/// edge.
static bool followsInSourceOrder(const Run::Step &step, const Run::Step &earlier) {
  const Run::Statement *own = statementOf(threadOf(step), step), *other = statementOf(threadOf(earlier), earlier);
  return !own || !other || own->source.range.Start.getPointer() >= other->source.range.Start.getPointer();
}

/// Returns true if the step at `position` acquired a resource that some thread waits for at the end of the run. The
/// report refers to such a step, so it must be shown.
static bool acquiresAwaitedResource(const Run &run, size_t position) {
  return any_of(run.resourceWaits, [&](const Run::ResourceWait &wait) {
    return any_of(wait.holders,
                  [&](const Run::ResourceWait::Holder &holder) { return holder.acquiringStep == position; });
  });
}

static TraceRow abbreviatedRowOf(const Run &run, Run::Step step, size_t position, const std::string &counters) {
  TraceRow row = step.omittedSteps ? rowForOmittedSteps(step) : rowOfStatement(run, step, /*verbose=*/false);
  row.step = position;
  row.actionText += counters;
  if (row.effects.empty() || step.cSourceLine)
    return row;
  step.readsText.clear();
  erase_if(step.values, [](const Valuation &value) { return value.usedElementCount.has_value(); });
  TraceRow brief = rowOfStatement(run, step, /*verbose=*/false);
  row.shortForm = {brief.actionText + counters, brief.effects};
  return row;
}

std::vector<ShownStep> stepsOfAbbreviatedTrace(const Run &run, ArrayRef<Run::Step> steps) {
  if (!hasStatements(run))
    return {};
  const bool keepsLast = run.componentStatuses.empty() && run.cycle.empty() && run.race.empty();
  std::vector<ShownStep> kept;
  PendingLoopCounters folded(run);
  for (auto [position, step] : enumerate(steps)) {
    bool isNeeded = (keepsLast && position + 1 == steps.size()) || acquiresAwaitedResource(run, position) ||
                    (position != 0 && step.fluents != steps[position - 1].fluents);
    if (step.bookkeeping != Run::Bookkeeping::None && !isNeeded) {
      folded.recordOmittedStep(step);
      continue;
    }
    kept.push_back({position, folded.takeCountersText(step)});
  }
  return kept;
}

std::vector<TraceRow> abbreviatedRows(const Run &run, ArrayRef<Run::Step> steps) {
  const std::vector<ShownStep> kept = stepsOfAbbreviatedTrace(run, steps);
  if (kept.empty())
    return rowsOfSteps(run, steps, /*verbose=*/false);

  std::vector<TraceRow> rows;
  StringMap<std::string> pathOfFile;
  for (size_t i = 0; i < kept.size(); ++i) {
    Run::Step step = steps[kept[i].position];
    const std::string &counter = kept[i].loopCountersText;
    while (i + 1 < kept.size() && kept[i + 1].loopCountersText.empty() &&
           canMergeIntoNextStep(step, steps[kept[i + 1].position])) {
      Run::Step earlier = std::exchange(step, steps[kept[++i].position]);
      if (step.readsText.empty())
        step.readsText = std::move(earlier.readsText);
    }
    TraceRow row = abbreviatedRowOf(run, step, kept[i].position, counter);
    // To save width, only the first row of each file shows its folder.
    if (step.cSourceLine &&
        std::exchange(pathOfFile[step.cSourceLine->file], step.cSourceLine->path) == step.cSourceLine->path)
      row.sourceLineText = placeOfCode(*step.cSourceLine, /*withFolders=*/false);
    row.mayJoinPrevious = counter.empty() && !rows.empty() && rows.back().effects.empty() &&
                          !row.sourceLineText.empty() && rows.back().thread == row.thread &&
                          rows.back().sourceLineText == row.sourceLineText &&
                          followsInSourceOrder(step, steps[rows.back().step]) && !step.hasNoSyncPartner &&
                          !acquiresAwaitedResource(run, kept[i].position);
    rows.push_back(std::move(row));
  }
  return rows;
}

std::vector<std::string> neededInitialValues(const Run &run) {
  std::vector<std::vector<Run::MemoryAccess>> uses =
      run.programs ? accessesOfSteps(run) : std::vector<std::vector<Run::MemoryAccess>>();
  if (uses.empty() || !run.cycle.empty())
    return describeValues(run.initialValues, /*withInternal=*/false);
  // A record or list is split into several program variables but shown as one, so the first use of any of them counts
  // for all.
  const DeclaredVariables declared(*run.programs);
  auto firstColumnOf = [&](VariableId id) { return declared.find(id) ? declared.find(id)->columns.front() : id; };
  StringMap<VariableId> firstColumns;
  // Always show an initial value other than the default. A long row may omit the values that it reads, and the user
  // would then assume 0.
  DenseSet<VariableId> unusual;
  for (auto [id, variable, value] : enumerate(run.programs->variables, run.initialValues)) {
    firstColumns[value.variable] = firstColumnOf(id);
    if (!variable.initial || value.value != valueNearestZero(variable))
      unusual.insert(firstColumnOf(id));
  }
  auto isShown = [&](VariableId id, const Run::Step &step) {
    return any_of(make_first_range(step.readElements), [&](VariableId read) { return firstColumnOf(read) == id; }) ||
           any_of(step.values, [&](const Valuation &value) { return firstColumns.lookup(value.variable) == id; });
  };
  DenseMap<VariableId, bool> isNeeded;
  for (auto [step, used] : zip(run.trace, uses)) {
    for (const Run::MemoryAccess &use : used)
      if (!use.isWrite && step.bookkeeping == Run::Bookkeeping::None)
        isNeeded.try_emplace(use.object, unusual.contains(use.object) || !isShown(use.object, step));
    for (const Valuation &value : step.values)
      isNeeded.try_emplace(firstColumns.lookup(value.variable), false);
  }
  for (VariableId id : awaitedVariables(run))
    isNeeded.try_emplace(firstColumnOf(id), true);
  std::vector<Valuation> values;
  for (const Valuation &value : run.initialValues)
    if (isNeeded.lookup(firstColumns.lookup(value.variable)))
      values.push_back(value);
  return describeValues(values, /*withInternal=*/false);
}

} // namespace tenon
