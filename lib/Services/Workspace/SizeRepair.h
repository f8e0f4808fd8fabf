//===- SizeRepair.h - Repairs for every N ---------------------------------===//

#ifndef TENON_LIB_SERVICES_WORKSPACE_SIZEREPAIR_H
#define TENON_LIB_SERVICES_WORKSPACE_SIZEREPAIR_H

#include "tenon/Repair/Selection/TriedRepair.h"
#include "tenon/Services/Workspace/EverySize.h"

namespace tenon {

/// Repairs a goal about every N at the smallest failing N, and then checks the result for every N. A change is accepted
/// only if the goal then fails at no size, and no other goal of the system newly fails. If the result cannot be proved
/// for all sizes, the change is offered with the verdict Unknown.
class SizeRepair {
public:
  /// Returns nullopt if the question is not about every N. `text` is the workspace's text or an edited version of it,
  /// and must outlive the result.
  static std::optional<SizeRepair> createIfParameterized(Workspace &workspace, const RepairQuestion &question,
                                                         llvm::StringRef text);

  /// Returns true if, at some size, the goal fails or is undecided, or the model has errors.
  bool needsRepair() const;
  /// The next three functions are the counterparts of repairSource(), tryRepair() and reportMutations() for every N.
  llvm::Expected<Answer> repair(const RepairSettings &settings) const;
  llvm::Expected<Answer> judgeFix(const TriedText &tried, const RepairSettings &settings) const;
  llvm::Expected<MutationReport> mutate(const RepairSettings &settings, const MutationSearchOptions &search) const;

private:
  SizeRepair(Workspace &workspace, RepairQuestion question, Sizes sizes, llvm::StringRef text);

  bool failsInOriginalText() const;
  llvm::Expected<Answer> checkTextAtAllSizes(llvm::StringRef version, SizeEffort aim = SizeEffort::Full) const;
  llvm::Expected<Answer> answerAfterChange(llvm::StringRef changed) const;
  RepairSettings settingsAtSize(RepairSettings settings, std::optional<int32_t> size) const;
  Answer answerWithoutRepair(Answer checked, const RepairSettings &settings) const;

  Workspace &workspace;
  RepairQuestion question;
  Sizes sizes;
  llvm::StringRef text, file;
  const Budget &budget;
};

} // namespace tenon

#endif // TENON_LIB_SERVICES_WORKSPACE_SIZEREPAIR_H
