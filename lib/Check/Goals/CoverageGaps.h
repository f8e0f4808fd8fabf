//===- CoverageGaps.h - The parts of a definition that have not run -------===//

#ifndef TENON_LIB_CHECK_GOALS_COVERAGEGAPS_H
#define TENON_LIB_CHECK_GOALS_COVERAGEGAPS_H

#include "tenon/Check/Goals/Coverage.h"
#include "tenon/Front/Syntax/Ast.h"

#include "llvm/ADT/StringSet.h"

#include <set>

namespace tenon {

/// The start positions, in the source text, of the statements and actions that have been executed.
using CoveredPositions = std::set<const char *>;

/// Returns the coverage gaps of a process, component or function, without line numbers. A top-level function that never
/// ran has none, since constants and conditions may use it. The time is O(size of the definition × log covered
/// positions).
std::vector<Coverage::Gap> coverageGapsOf(const ast::Definition &definition, const CoveredPositions &coveredPositions);

/// Adds the names of the processes that a process runs in sequence, as in `P;Q`.
void collectSequencedProcesses(const ast::ProcessDefinition &process, llvm::StringSet<> &names);

} // namespace tenon

#endif // TENON_LIB_CHECK_GOALS_COVERAGEGAPS_H
