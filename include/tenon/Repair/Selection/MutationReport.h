//===- tenon/Repair/Selection/MutationReport.h - Repairs by mutation ------===//

#ifndef TENON_REPAIR_SELECTION_MUTATIONREPORT_H
#define TENON_REPAIR_SELECTION_MUTATIONREPORT_H

#include "tenon/Repair/Selection/MutationSearch.h"
#include "tenon/Repair/Selection/RepairGoals.h"

namespace tenon {

/// The result of repairing a C program or a component by mutation.
struct MutationReport {
  struct Repair {
    size_t size = 0, keptRunCount = 0, runs = 0;
    std::string cut;
    std::string source; ///< The repaired text of the first file.
    std::string diff;   ///< The diff of all files.
    std::vector<std::string> places, costs;
    /// What a synchronization repair changes and what has been checked, in words.
    std::vector<std::string> changes = {}, grounds = {};
  };
  struct Refuted {
    std::string changes;
    std::vector<std::string> places;
  };
  std::vector<Repair> repairs;
  std::vector<Refuted> refuted;
  std::vector<MutatedFile> files;
  Verdict verdict = Verdict::Unknown; ///< Holds if the input is correct as it is, or with the repairs.
  std::string summary;                ///< Printed after the number of repairs, if there are any.
  std::vector<std::string> notes;     ///< Printed before the repairs.
  std::vector<std::string> references;
  bool isComplete = false, isVacuous = false;
  /// True if the program has threads, so that statements were edited and no runs compared.
  bool isSynchronization = false;
  size_t tests = 0, failingTests = 0; ///< Set if tests are the specification.
  size_t exhaustedSize = 0;
  MutationStatistics statistics;
  std::string system;
  std::string property, component; ///< Empty for a program.
  size_t trivial = 0;              ///< The number of candidates that were rejected because they lose too much.

  bool isComponent() const { return !component.empty(); }
};

/// Appends `file:line` to `places`, unless it is already there.
void addPlace(std::vector<std::string> &places, llvm::StringRef file, unsigned line);
/// Describes what is known about repairs beyond those found. `limit` names the limit that ended the search, if any.
std::string describeOtherRepairs(const MutationReport &report, const MutationSearchOptions &options,
                                 const std::string &limit);

/// Runs searchMutations on a model and builds its report, which refers to the text.
llvm::Expected<MutationReport> reportMutations(llvm::StringRef text, llvm::StringRef file,
                                               const RepairQuestion &question, const RepairSettings &settings,
                                               const MutationSearchOptions &options, const Budget &budget);

} // namespace tenon

#endif // TENON_REPAIR_SELECTION_MUTATIONREPORT_H
