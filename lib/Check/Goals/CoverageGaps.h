//===- CoverageGaps.h - The parts of a definition that have not run -------===//

#ifndef TENON_LIB_CHECK_GOALS_COVERAGEGAPS_H
#define TENON_LIB_CHECK_GOALS_COVERAGEGAPS_H

#include "tenon/Check/Goals/Coverage.h"
#include "tenon/Front/Syntax/Ast.h"

#include "llvm/ADT/StringSet.h"

#include <set>

namespace tenon {

/// The places in the source at which something has run.
using RunPlaces = std::set<const char *>;

/// The gaps of a process, component or function, without their lines. A function of the file that has not run at all
/// has none, since it may serve constants and conditions. The time is O(size of the definition × log places).
std::vector<Coverage::Gap> gapsOf(const ast::Definition &definition, const RunPlaces &places);

/// Adds the names of the processes that a process runs in sequence, as in `P;Q`.
void collectSequels(const ast::ProcessDefinition &process, llvm::StringSet<> &names);

} // namespace tenon

#endif // TENON_LIB_CHECK_GOALS_COVERAGEGAPS_H
