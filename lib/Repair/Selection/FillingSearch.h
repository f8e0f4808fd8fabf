//===- FillingSearch.h - The search for the texts of holes ----------------===//

#ifndef TENON_LIB_REPAIR_SELECTION_FILLINGSEARCH_H
#define TENON_LIB_REPAIR_SELECTION_FILLINGSEARCH_H

#include "FillingJudge.h"
#include "HoleSketch.h"

namespace tenon {

struct ProvedFilling {
  HoleFilling texts;
  std::vector<std::string> flaws;
  std::string difference; ///< It tells this one from the best, as in `can begin with a, b`.
};

struct FillingSearchResult {
  /// They differ in behavior, and the best comes first. There is a second one even if only one was asked for.
  std::vector<ProvedFilling> fillings;
  std::string idle; ///< This sentence is about the first text that met the goals, but was constant or changed nothing.
  uint64_t tried = 0, compiled = 0, proofs = 0, undecided = 0;
};

/// Tries the fillings in the order of their total size. The best has the fewest flaws, then the least size, and then
/// the runs of its rivals and more. The search goes on for a while after it, to find rivals.
FillingSearchResult searchFillings(HoleSketch &sketch, FillingJudge &judge, const RepairSettings &settings,
                                   const Budget &budget);

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_FILLINGSEARCH_H
