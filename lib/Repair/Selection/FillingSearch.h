//===- FillingSearch.h - The search for fillings of holes -----------------===//

#ifndef TENON_LIB_REPAIR_SELECTION_FILLINGSEARCH_H
#define TENON_LIB_REPAIR_SELECTION_FILLINGSEARCH_H

#include "FillingJudge.h"
#include "HoleSketch.h"

namespace tenon {

struct ProvedFilling {
  HoleFilling texts;
  std::vector<std::string> flaws;
  std::string differenceFromBest; ///< How this filling differs from the best, as in `can begin with a, b`.
};

struct FillingSearchResult {
  /// Fillings that differ in behavior, best first. Includes a second one even if only one was requested.
  std::vector<ProvedFilling> fillings;
  std::string
      trivialFillingNote; ///< A sentence about the first filling that met the goals but was constant or had no effect.
  uint64_t triedCount = 0, compiledCount = 0, proofAttemptCount = 0, undecidedCount = 0;
};

/// Enumerates texts for the holes (`??`) in order of total size. The best filling has the fewest flaws, then the
/// smallest size, and then allows more runs than the others. The search continues for a while after finding it, to look
/// for alternatives.
FillingSearchResult searchFillings(HoleSketch &sketch, FillingJudge &judge, const RepairSettings &settings,
                                   const Budget &budget);

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_FILLINGSEARCH_H
