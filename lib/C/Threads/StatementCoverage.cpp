//===- StatementCoverage.cpp - The statements that no run reaches ---------===//

#include "StatementCoverage.h"
#include "TraceRecorder.h"

#include "tenon/C/Run/BoundedChecker.h"

using namespace llvm;

namespace tenon::seq::threads {

static void collectUnvisited(const StepMachine &machine, StmtId id, std::vector<SMRange> &ranges) {
  if (id == None || machine.code.addressOfStatement[id] == None)
    return;
  const Stmt &statement = machine.program.stmt(id);
  if (statement.kind == StmtKind::Declare)
    return;
  if (statement.kind != StmtKind::Block && !machine.wasInstructionExecuted[machine.code.addressOfStatement[id]]) {
    bool hasHead = statement.kind == StmtKind::Loop && statement.expr != None;
    SMRange range = hasHead ? machine.program.expr(statement.expr).source.range : statement.range;
    if (range.isValid() && (ranges.empty() || ranges.back().Start != range.Start))
      ranges.push_back(range);
    return;
  }
  for (StmtId inner : {statement.first, statement.second})
    collectUnvisited(machine, inner, ranges);
  for (StmtId item : statement.items)
    collectUnvisited(machine, item, ranges);
}

std::vector<Coverage::Gap> findUnreachedCode(const StepMachine &machine, const SourceMgr &sources) {
  std::vector<Coverage::Gap> gaps;
  for (auto [function, routine] : zip(machine.program.functions, machine.code.routines)) {
    if (!function.isUserCode())
      continue;
    std::vector<SMRange> ranges;
    if (machine.wasInstructionExecuted[routine.entry])
      collectUnvisited(machine, function.body, ranges);
    else
      gaps.push_back(
          {Coverage::Gap::Kind::Function, function.name, function.name, sourcePlaceOf(sources, function.range)});
    for (SMRange range : ranges)
      gaps.push_back({Coverage::Gap::Kind::Statement, function.name, textOf(range), sourcePlaceOf(sources, range)});
  }
  std::ranges::stable_sort(gaps, {}, [](const Coverage::Gap &gap) {
    return std::tie(gap.source.isIncluded, gap.source.file, gap.source.line);
  });
  return gaps;
}

} // namespace tenon::seq::threads
