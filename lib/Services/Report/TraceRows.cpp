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
    return step.code || !all_of(step.statements, std::mem_fn(&Run::Statement::isInternal));
  });
}

static const Run::Statement *statementOf(const std::string &mover, const Run::Step &step) {
  auto own = find_if(step.statements, [&](const Run::Statement &one) { return one.component == mover; });
  return own == step.statements.end() ? nullptr : &*own;
}

static bool isBufferIn(const Run &run, const Run::Step &step, StringRef mover) {
  return run.programs && any_of(step.inPrograms.movers, [&](auto one) {
           const Program &program = programAt(*run.programs, one.first);
           return program.isBuffer && program.name == mover;
         });
}

/// Removes the values of a thread's own variables from the list, and returns them without the thread's prefix.
static std::vector<std::string> takeValuesOf(const std::string &thread, std::vector<std::string> &values) {
  std::vector<std::string> own;
  erase_if(values, [&](StringRef value) {
    bool isOwn = value.consume_front(thread + ".");
    if (isOwn)
      own.push_back(value.str());
    return isOwn;
  });
  return own;
}

/// Returns true if `value` is a single mutex that the statement names, as in `m.lock()`, so that showing its new value would add nothing.
static bool isSaidByStatement(const Valuation &value, StringRef statement) {
  return value.isMutex() && value.value.elements.size() == 1 &&
         (statement.contains("(" + value.written->root + ")") || statement.starts_with(value.written->root + "."));
}

/// Returns the effects column of a step, such as `x = 1; with Store (line 14): from = 0`.
static std::string effectsOfStatement(const Run &run, const Run::Step &step, StringRef written, bool verbose) {
  std::vector<Valuation> changed = step.values;
  if (!verbose)
    erase_if(changed, [&](const Valuation &value) { return isSaidByStatement(value, written); });
  std::vector<std::string> others = describeValues(changed, verbose), partners;
  const std::string leader = threadOf(step);
  std::vector<std::string> values = takeValuesOf(run.shown(leader), others);
  for (const std::string &mover : step.movers) {
    if (mover == leader || isBufferIn(run, step, mover))
      continue;
    std::string &partner = partners.emplace_back("with " + run.shown(mover));
    if (const Run::Statement *own = statementOf(mover, step); own && !own->isInternal && own->source.line != 0)
      partner += " (" + own->source.text() + ")";
    if (std::vector<std::string> got = takeValuesOf(run.shown(mover), others); !got.empty())
      partner += ": " + join(got, ", ");
  }
  append_range(values, others);
  if (!verbose)
    erase_if(values, [&](const std::string &value) { return written == value || written.ends_with(") " + value); });
  std::vector<std::string> parts{join(step.fluents, " && "), join(values, ", "), step.isAlone ? "alone" : ""};
  append_range(parts, partners);
  erase(parts, "");
  return join(parts, "; ");
}

static std::string placeOfCode(const Run::Code &code, bool withFolders) {
  return (!code.showsPath ? "line " : (withFolders ? code.path : code.file) + ":") + std::to_string(code.line);
}

/// Returns true if the statement already implies the value that the step has read, as `[!done]` and `assume(count ==
/// 0)` do.
static bool testsWhatItReads(const Run &run, const Run::Step &step) {
  if (!run.programs || step.inPrograms.movers.size() != 1 || step.readElements.size() != 1 ||
      is_contained(make_second_range(step.arrivals), ErrorLocation))
    return false;
  Term tested = transitionAt(*run.programs, step.inPrograms.movers.front()).action.guard;
  if (tested && tested->op() == TermOp::Not)
    tested = tested->operand(0);
  else if (tested && tested->op() == TermOp::Equal && isConstant(tested->operand(1)))
    tested = tested->operand(0);
  VariableId read = step.readElements.front().first;
  return tested && tested->op() == TermOp::Variable && tested->variable() == read &&
         StringRef(step.written()).contains(run.programs->variables[read].name);
}

static TraceRow rowOfStatement(const Run &run, const Run::Step &step, bool verbose) {
  const std::string leader = threadOf(step), written = step.code ? step.code->text : step.written();
  TraceRow row{.thread = run.shown(leader), .place = {}, .actionText = written, .effects = {}};
  if (step.code)
    row.place = placeOfCode(*step.code, /*withFolders=*/true);
  else if (const Run::Statement *own = statementOf(leader, step))
    row.place = own->source.text();
  if (!step.reads.empty() && (verbose || !testsWhatItReads(run, step)))
    row.actionText += " " + step.shownReads();
  row.actionText = StringRef(row.actionText).ltrim();
  row.effects = effectsOfStatement(run, step, written, verbose);
  return row;
}

static TraceRow rowOfAction(const Run &run, const Run::Step &step, bool verbose) {
  std::string movers = join(map_range(step.movers, [&](const std::string &name) { return run.shown(name); }), ", ");
  std::string fluents = join(step.fluents, " && "), values = join(describeValues(step.values, verbose), ", ");
  return {.thread = step.isAlone ? movers + " (alone)" : movers,
          .place = step.lines(),
          .actionText = step.shown(),
          .effects = join_items(fluents.empty() || values.empty() ? "" : "  ", fluents, values)};
}

static TraceRow rowOfSummary(const Run::Step &step) {
  TraceRow row;
  row.omittedSteps = step.length();
  return row;
}

std::vector<TraceRow> rowsOfSteps(const Run &run, ArrayRef<Run::Step> steps, bool verbose) {
  auto rowOf = hasStatements(run) ? rowOfStatement : rowOfAction;
  std::vector<TraceRow> rows;
  for (auto [position, step] : enumerate(steps))
    rows.emplace_back(step.omitted ? rowOfSummary(step) : rowOf(run, step, verbose)).step = position;
  return rows;
}

/// Returns true if `step` has no visible effect and `next` continues the same source statement, so that both can share a row.
static bool leadsInto(const Run::Step &step, const Run::Step &next) {
  if (step.omitted || next.omitted || step.name != LabelTable::Tau || step.fluents != next.fluents ||
      !step.traceNotes.empty() || step.movers != std::vector{threadOf(next)} ||
      !describeValues(step.values, /*withInternal=*/false).empty())
    return false;
  if (step.code) // In C, a later step of the same statement has the same text plus a suffix. An identical text may be a second statement.
    return next.code && step.code->line == next.code->line &&
           StringRef(next.code->text).starts_with(step.code->text + " (");
  if (step.statements.size() != 1)
    return false;
  const Run::Statement *same = statementOf(step.movers.front(), next);
  SMRange part = step.statements.front().source.range;
  return same && same->source.range.Start.getPointer() <= part.Start.getPointer() &&
         part.End.getPointer() <= same->source.range.End.getPointer() &&
         (step.reads.empty() || next.reads.empty() || step.reads == next.reads) &&
         (step.reads != next.reads || !step.reads.empty() || step.written() == next.written());
}

namespace {

/// Collects, for each thread, the loop counters that omitted steps have changed, until the thread's next printed row shows them.
class FoldedCounters {
public:
  explicit FoldedCounters(const Run &run) : run(run) {}

  void pass(const Run::Step &step);
  /// Returns and clears the pending counters of the step's thread, as in ` (with i = 1)`, or an empty string if there
  /// are none.
  std::string takeFor(const Run::Step &step);

private:
  static std::string nameOf(const Valuation &value) { return value.written ? value.written->root : value.variable; }

  const Run &run;
  StringMap<std::map<std::string, std::string>> counters;
};

} // namespace

void FoldedCounters::pass(const Run::Step &step) {
  std::map<std::string, std::string> &own = counters[threadOf(step)];
  for (const Valuation &value : step.values) {
    std::vector<std::string> texts = describeValues(value, /*withInternal=*/false);
    std::vector<std::string> plain = takeValuesOf(run.shown(threadOf(step)), texts);
    append_range(plain, texts);
    if (!plain.empty())
      own[nameOf(value)] = join(plain, ", ");
  }
  if (step.bookkeeping == Run::Bookkeeping::LoopExit)
    own.clear();
}

std::string FoldedCounters::takeFor(const Run::Step &step) {
  if (step.omitted)
    counters.clear();
  std::map<std::string, std::string> own = std::exchange(counters[threadOf(step)], {});
  for (const Valuation &value : step.values)
    own.erase(nameOf(value));
  return own.empty() ? "" : " (with " + join(make_second_range(own), ", ") + ")";
}

/// Returns true unless the statement of `step` precedes that of `earlier` in the source, as it does after a loop's back edge.
static bool standsBehind(const Run::Step &step, const Run::Step &earlier) {
  const Run::Statement *own = statementOf(threadOf(step), step), *other = statementOf(threadOf(earlier), earlier);
  return !own || !other || own->source.range.Start.getPointer() >= other->source.range.Start.getPointer();
}

/// Returns true if the step at `position` acquired a resource that some thread waits for at the end of the run. The report refers to such a step, so it must be shown.
static bool takesAwaited(const Run &run, size_t position) {
  return any_of(run.waits, [&](const Run::Wait &wait) {
    return any_of(wait.holders, [&](const Run::Wait::Holder &holder) { return holder.step == position; });
  });
}

static TraceRow foldedRowOf(const Run &run, Run::Step step, size_t position, const std::string &counters) {
  TraceRow row = step.omitted ? rowOfSummary(step) : rowOfStatement(run, step, /*verbose=*/false);
  row.step = position;
  row.actionText += counters;
  if (row.effects.empty() || step.code)
    return row;
  step.reads.clear();
  erase_if(step.values, [](const Valuation &value) { return value.filled.has_value(); });
  TraceRow brief = rowOfStatement(run, step, /*verbose=*/false);
  row.brief = {brief.actionText + counters, brief.effects};
  return row;
}

std::vector<KeptStep> keptSteps(const Run &run, ArrayRef<Run::Step> steps) {
  if (!hasStatements(run))
    return {};
  const bool keepsLast = run.leaves.empty() && run.cycle.empty() && run.race.empty();
  std::vector<KeptStep> kept;
  FoldedCounters folded(run);
  for (auto [position, step] : enumerate(steps)) {
    bool isNeeded = (keepsLast && position + 1 == steps.size()) || takesAwaited(run, position) ||
                    (position != 0 && step.fluents != steps[position - 1].fluents);
    if (step.bookkeeping != Run::Bookkeeping::None && !isNeeded) {
      folded.pass(step);
      continue;
    }
    kept.push_back({position, folded.takeFor(step)});
  }
  return kept;
}

std::vector<TraceRow> foldedRows(const Run &run, ArrayRef<Run::Step> steps) {
  const std::vector<KeptStep> kept = keptSteps(run, steps);
  if (kept.empty())
    return rowsOfSteps(run, steps, /*verbose=*/false);

  std::vector<TraceRow> rows;
  StringMap<std::string> pathOfFile;
  for (size_t i = 0; i < kept.size(); ++i) {
    Run::Step step = steps[kept[i].position];
    const std::string &counter = kept[i].counters;
    while (i + 1 < kept.size() && kept[i + 1].counters.empty() && leadsInto(step, steps[kept[i + 1].position])) {
      Run::Step earlier = std::exchange(step, steps[kept[++i].position]);
      if (step.reads.empty())
        step.reads = std::move(earlier.reads);
    }
    TraceRow row = foldedRowOf(run, step, kept[i].position, counter);
    // To save width, only the first row of each file shows its folder.
    if (step.code && std::exchange(pathOfFile[step.code->file], step.code->path) == step.code->path)
      row.place = placeOfCode(*step.code, /*withFolders=*/false);
    row.mayJoinPrevious = counter.empty() && !rows.empty() && rows.back().effects.empty() && !row.place.empty() &&
                          rows.back().thread == row.thread && rows.back().place == row.place &&
                          standsBehind(step, steps[rows.back().step]) && !step.isAlone &&
                          !takesAwaited(run, kept[i].position);
    rows.push_back(std::move(row));
  }
  return rows;
}

std::vector<std::string> neededInitialValues(const Run &run) {
  std::vector<std::vector<Run::Use>> uses = run.programs ? usesOfSteps(run) : std::vector<std::vector<Run::Use>>();
  if (uses.empty() || !run.cycle.empty())
    return describeValues(run.initialValues, /*withInternal=*/false);
  // A record or list is split into several program variables but shown as one, so the first use of any of them counts
  // for all.
  const DeclaredVariables declared(*run.programs);
  auto firstColumnOf = [&](VariableId id) { return declared.find(id) ? declared.find(id)->columns.front() : id; };
  StringMap<VariableId> firstColumns;
  // Always show an initial value other than the default. A long row may omit the values that it reads, and the user would then assume 0.
  DenseSet<VariableId> unusual;
  for (auto [id, variable, value] : enumerate(run.programs->variables, run.initialValues)) {
    firstColumns[value.variable] = firstColumnOf(id);
    if (!variable.initial || value.value != leastValue(variable))
      unusual.insert(firstColumnOf(id));
  }
  auto isShown = [&](VariableId id, const Run::Step &step) {
    return any_of(make_first_range(step.readElements), [&](VariableId read) { return firstColumnOf(read) == id; }) ||
           any_of(step.values, [&](const Valuation &value) { return firstColumns.lookup(value.variable) == id; });
  };
  DenseMap<VariableId, bool> isNeeded;
  for (auto [step, used] : zip(run.trace, uses)) {
    for (const Run::Use &use : used)
      if (!use.isChange && step.bookkeeping == Run::Bookkeeping::None)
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
