//===- tenon/Repair/Selection/MutationReport.h - Repairs by mutation ------===//

#ifndef TENON_REPAIR_SELECTION_MUTATIONREPORT_H
#define TENON_REPAIR_SELECTION_MUTATIONREPORT_H

#include "tenon/Repair/Selection/MutationSearch.h"
#include "tenon/Repair/Selection/RepairGoals.h"

namespace tenon {

/// The result of repairing a C program or a component by mutation.
struct MutationReport {
  struct Repair {
    size_t changeCount = 0, keptRunCount = 0, passingRunCount = 0;
    std::string loopBoundNote;
    std::string source; ///< The repaired text of the first file.
    std::string diff;   ///< The diff of all files.
    std::vector<std::string> changedLocations, drawbacks;
    /// For a repair of synchronization: sentences on what it changes, and on what has been verified.
    std::vector<std::string> changes = {}, justification = {};
  };
  struct RefutedCandidate {
    std::string changes;
    std::vector<std::string> suspectLocations;
  };
  std::vector<Repair> repairs;
  std::vector<RefutedCandidate> refutedCandidates;
  std::vector<MutatedFile> files;
  Verdict verdict =
      Verdict::Unknown; ///< The verdict is Holds if the input is already correct, or if a repair was found.
  std::string summary;  ///< The overall result in words. It is printed after the number of repairs, if there are any.
  std::vector<std::string> notes; ///< Remarks that are printed before the repairs.
  std::vector<std::string> referenceFunctions;
  bool isComplete = false, isVacuous = false;
  /// True if the C program has threads, so that the repairs edit statements and have no counts of passing runs.
  bool isSynchronizationRepair = false;
  size_t testCount = 0,
         failingTestCount =
             0; ///< The numbers of all tests and of failing ones. Zero unless tests are the specification.
  size_t maxFullySearchedSize = 0;
  MutationStatistics statistics;
  std::string system;
  std::string property, component; ///< The goal and the repaired component of a model. Both are empty for a C program.
  size_t unacceptableCount =
      0; ///< The number of candidates that pass the goal, but were rejected for losing behavior or adding a fault.

  bool isComponentRepair() const { return !component.empty(); }
};

/// Appends `file:line` to `places`, unless it is already there.
void addPlace(std::vector<std::string> &places, llvm::StringRef file, unsigned line);
/// Describes what is known about repairs beyond those found. `limit` names the limit that ended the search, if any.
std::string describeOtherRepairs(const MutationReport &report, const MutationSearchOptions &options,
                                 const std::string &limit);

/// Runs searchMutations() on a model and builds the report, which keeps a reference to `text`.
llvm::Expected<MutationReport> reportMutations(llvm::StringRef text, llvm::StringRef file,
                                               const RepairQuestion &question, const RepairSettings &settings,
                                               const MutationSearchOptions &options, const Budget &budget);

} // namespace tenon

#endif // TENON_REPAIR_SELECTION_MUTATIONREPORT_H
