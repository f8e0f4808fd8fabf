//===- TraceTable.cpp - The layout of a trace -----------------------------===//

#include "TraceTable.h"

#include "tenon/Check/Runs/OmittedSteps.h"
#include "tenon/Services/Report/ReportParts.h"
#include "tenon/Support/Advice.h"
#include "tenon/Support/WrappedLines.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

namespace {

/// Writes the rows of one trace. A cell that is wider than its column shifts the rest of its row to the right.
class TraceTable {
public:
  TraceTable(std::vector<TraceRow> all, size_t marginWidth, size_t width, raw_ostream &os)
      : rows(std::move(all)), marginWidth(marginWidth), width(width), os(os),
        threadWidth(widthOfColumn(&TraceRow::thread, width / 4)),
        placeWidth(widthOfColumn(&TraceRow::sourceLineText, width / 4)),
        actionWidth(widthOfColumn(&TraceRow::actionText, width / 2)),
        participantsWidth(widthOfColumn(&TraceRow::thread, width / 2)),
        effectsWidth(widthOfColumn(&TraceRow::effects, width / 2)) {
    shortenAndMergeRows();
    effectsColumn = columnOfEffects();
  }

  ArrayRef<TraceRow> fittedRows() const { return rows; }

  /// Writes the row of a statement. The thread comes first, so that context switches stand out. The statement and its
  /// effects, which may be long, come last.
  void writeStatement(StringRef margin, const TraceRow &row, bool namesThread) const;
  /// Writes a row with the action first, as in the traces of LTSA.
  void writeAction(StringRef margin, const TraceRow &row) const;

private:
  size_t widthOfColumn(std::string TraceRow::*cell, size_t most) const;
  std::string rowPrefix(StringRef margin) const;
  std::string statementRowPrefix(StringRef margin, StringRef thread, StringRef place) const;
  bool fitsOneLine(const TraceRow &row) const;
  void shortenAndMergeRows();
  size_t columnOfEffects() const;

  static constexpr StringLiteral EffectsPrefix = "// ";
  static constexpr size_t ColumnGap = 2;

  std::vector<TraceRow> rows;
  const size_t marginWidth, width;
  raw_ostream &os;
  const size_t threadWidth, placeWidth, actionWidth, participantsWidth, effectsWidth;
  size_t effectsColumn = 0;
};

} // namespace

/// Returns a cell padded to its column's width, plus the gap after it. An empty column takes no space.
static std::string padded(StringRef cell, size_t width) {
  return cell.str() +
         std::string(width == 0 && cell.empty() ? 0 : std::max(width, columnsOf(cell)) - columnsOf(cell) + 2, ' ');
}

size_t TraceTable::widthOfColumn(std::string TraceRow::*cell, size_t most) const {
  size_t widest = 0;
  for (const TraceRow &row : rows)
    widest = std::max(widest, std::min(columnsOf(row.*cell), most));
  return widest;
}

std::string TraceTable::rowPrefix(StringRef margin) const {
  return std::string(4 + marginWidth - columnsOf(margin), ' ') + margin.str() + "  ";
}

std::string TraceTable::statementRowPrefix(StringRef margin, StringRef thread, StringRef place) const {
  return rowPrefix(margin) + padded(thread, threadWidth) + padded(place, placeWidth);
}

bool TraceTable::fitsOneLine(const TraceRow &row) const {
  size_t effects = row.effects.empty() ? 0 : ColumnGap + EffectsPrefix.size() + columnsOf(row.effects);
  return columnsOf(statementRowPrefix("", row.thread, row.sourceLineText)) + columnsOf(row.actionText) + effects <=
         width;
}

/// Replaces overlong rows with their short form, and merges consecutive rows of the same source line if the result fits
/// on one line.
void TraceTable::shortenAndMergeRows() {
  std::vector<TraceRow> all = std::exchange(rows, {});
  for (TraceRow &row : all) {
    if (row.shortForm && !fitsOneLine(row)) {
      row.actionText = row.shortForm->actionText;
      row.effects = row.shortForm->effects;
    }
    if (row.mayJoinPrevious) {
      TraceRow joined = row;
      joined.step = rows.back().step;
      joined.actionText = rows.back().actionText + "; " + row.actionText;
      if (fitsOneLine(joined)) {
        rows.back() = std::move(joined);
        continue;
      }
    }
    rows.push_back(std::move(row));
  }
}

/// Returns the column at which the `// x = 1` effect comments are aligned. It follows the longest statement that still
/// leaves room for the longest such comment.
size_t TraceTable::columnOfEffects() const {
  const size_t start = statementRowPrefix("", "", "").size();
  size_t last = width, column = 0;
  auto fits = [&](const TraceRow &row) { return !row.effects.empty() && fitsOneLine(row); };
  for (const TraceRow &row : make_filter_range(rows, fits))
    last = std::min(last, width - EffectsPrefix.size() - columnsOf(row.effects));
  for (const TraceRow &row : make_filter_range(rows, fits))
    if (size_t end = start + columnsOf(row.actionText) + ColumnGap; end <= last)
      column = std::max(column, end);
  return column;
}

static size_t longestWordOf(StringRef text) {
  size_t longest = 0;
  for (StringRef word : split(text, ' '))
    longest = std::max(longest, columnsOf(word));
  return longest;
}

void TraceTable::writeStatement(StringRef margin, const TraceRow &row, bool namesThread) const {
  constexpr size_t MinStatementWidth = 24;
  std::string start = statementRowPrefix(margin, namesThread ? row.thread : "", row.sourceLineText);
  size_t indentation = statementRowPrefix("", "", "").size() + ColumnGap;
  if (indentation + std::max({MinStatementWidth, longestWordOf(row.actionText),
                              longestWordOf(row.effects) + EffectsPrefix.size()}) >
      width)
    indentation = rowPrefix("").size() + ColumnGap;
  size_t firstWord = columnsOf(StringRef(row.actionText).split(' ').first);
  if (columnsOf(start) + std::max(firstWord, std::min(columnsOf(row.actionText), MinStatementWidth)) > width) {
    writeWrapped(start, width, os);
    start.assign(indentation, ' ');
  }
  const size_t used = columnsOf(start), end = used + columnsOf(row.actionText) + ColumnGap;
  os << start;
  if (row.effects.empty())
    return writeWrapped(row.actionText, used, indentation, width, os);
  const std::string effects = EffectsPrefix.str() + row.effects;
  if (end + columnsOf(effects) <= width) {
    size_t column = std::clamp(effectsColumn, end, width - columnsOf(effects));
    (os << row.actionText).indent(column - end + ColumnGap) << effects << '\n';
  } else {
    writeWrapped(row.actionText, used, indentation, width, os);
    os.indent(indentation);
    writeWrapped(effects, indentation, indentation + EffectsPrefix.size(), width, os);
  }
}

void TraceTable::writeAction(StringRef margin, const TraceRow &row) const {
  const std::string start = rowPrefix(margin);
  std::string aligned = padded(row.actionText, actionWidth) + padded(row.thread, participantsWidth) +
                        padded(row.effects, effectsWidth) + row.sourceLineText;
  if (columnsOf(start) + columnsOf(StringRef(aligned).rtrim()) > width)
    aligned = padded(row.actionText, actionWidth) + padded(row.thread, 0) + padded(row.effects, 0) + row.sourceLineText;
  writeWrapped(StringRef(aligned).rtrim(), columnsOf(start), columnsOf(start) + ColumnGap, width, os << start);
}

std::string adviceOnHiddenSteps(const Run &run, const ReportOptions &options) {
  auto isDiscarded = [](const Run::Step &step) { return step.omittedSteps && !step.omittedSteps->log; };
  if (none_of(run.trace, isDiscarded))
    return optionAdvice(" (--verbose shows all)");
  return options.verbose ? " (only the ends of so long a run are recorded)" : optionAdvice(" (--verbose shows more)");
}

void writeRows(const Run &run, std::vector<TraceRow> rows, const ReportOptions &options, raw_ostream &os,
               ArrayRef<std::string> margins) {
  auto marginOf = [&](const TraceRow &row) {
    return margins.empty() ? std::to_string(row.step + 1) : margins[row.step];
  };
  const bool areStatements = hasStatements(run);
  size_t marginWidth = areStatements ? 2 : 4;
  for (const TraceRow &row : rows)
    marginWidth = std::max(marginWidth, columnsOf(marginOf(row)));
  const TraceTable table(std::move(rows), marginWidth, widthOfTrace(options), os);
  auto writeGap = [&](size_t steps) {
    writeWrapped("     ...  " + countWithNoun(steps, "step") + " left out" + adviceOnHiddenSteps(run, options),
                 options.width, os);
  };
  auto write = [&](ArrayRef<TraceRow> part) {
    for (auto [i, row] : enumerate(part))
      if (row.omittedStepCount != 0)
        writeGap(row.omittedStepCount);
      else if (areStatements)
        table.writeStatement(marginOf(row), row, options.verbose || i == 0 || row.thread != part[i - 1].thread);
      else
        table.writeAction(marginOf(row), row);
  };

  // Omit the middle of a very long trace, since its ends are more informative.
  constexpr size_t MaxPrintedRows = 200;
  ArrayRef<TraceRow> all = table.fittedRows();
  if (options.verbose || all.size() <= MaxPrintedRows)
    return write(all);
  ArrayRef<TraceRow> front = all.take_front(MaxPrintedRows / 2), back = all.take_back(MaxPrintedRows / 2);
  write(front);
  writeGap(back.front().step - front.back().step - std::max<size_t>(front.back().omittedStepCount, 1));
  write(back);
}

void writeSteps(const Run &run, ArrayRef<Run::Step> steps, const ReportOptions &options, raw_ostream &os,
                ArrayRef<std::string> margins) {
  writeRows(run, rowsOfSteps(run, steps, options.verbose), options, os, margins);
}

} // namespace tenon
