//===- tenon/Repair/Selection/MutationSearch.h - Options and statistics of mutation searches -===//

#ifndef TENON_REPAIR_SELECTION_MUTATIONSEARCH_H
#define TENON_REPAIR_SELECTION_MUTATIONSEARCH_H

#include "llvm/ADT/StringRef.h"

#include <string>
#include <vector>

namespace tenon {

struct MutationOptions {
  unsigned level = 1;                          ///< How many kinds of mutation are tried, from 1 (fewest) to 3 (all).
  std::vector<std::string> unmutatedFunctions; ///< These functions are not mutated.
  std::vector<std::string> nonReferenceFunctions =
      {}; ///< The functions that may be mutated even if their names suggest a reference solution.
};

struct MutationSearchOptions {
  MutationOptions mutations;
  size_t maxSize = 2;    ///< The maximum number of changes in a repair, or 0 for no limit.
  size_t maxRepairs = 0; ///< The search ends after this many repairs; 0: no limit.
  bool explainsRefutations =
      false; ///< If true, each refuted candidate lists source locations, at least one of which any repair must change.
};

struct MutationStatistics {
  size_t mutableUnitCount = 0; ///< The number of code fragments that can be mutated.
  size_t mutations = 0;
  size_t constraintCount = 0;
  size_t candidates = 0;              ///< The number of candidate repairs tried. For C, a SAT solver enumerates them.
  size_t refutedByRuns = 0;           ///< Candidates that an earlier counterexample refuted.
  size_t solverCalls = 0;             ///< Calls of Z3 that check candidates.
  size_t constantSynthesisCalls = 0;  ///< Calls of Z3 that synthesize values for a candidate's unknown constants.
  size_t undecidedCount = 0;          ///< Candidates that Z3 could not decide.
  size_t inexpressibleRepairs = 0;    ///< Repairs that cannot be expressed in the source.
  size_t failingBeyondBoundCount = 0; ///< Candidates that are correct up to the bound, but fail or diverge beyond it.
  size_t assertionSkippingCount = 0;  ///< Candidates that make some assertion unreachable.
  double secondsToFirstRepair = 0, seconds = 0;
};

/// An input file of a mutation repair. Source positions point into `text`.
struct MutatedFile {
  std::string name;
  llvm::StringRef text;
  bool isHeader = false;
};

} // namespace tenon

#endif // TENON_REPAIR_SELECTION_MUTATIONSEARCH_H
