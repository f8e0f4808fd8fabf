//===- SizeRepair.h - Repairs for every N ---------------------------------===//

#ifndef TENON_LIB_SERVICES_WORKSPACE_SIZEREPAIR_H
#define TENON_LIB_SERVICES_WORKSPACE_SIZEREPAIR_H

#include "tenon/Repair/Selection/TriedRepair.h"
#include "tenon/Services/Workspace/EverySize.h"

namespace tenon {

/// Repairs a text at the least size that fails, and then checks the result at every size. A change counts only if the
/// goal fails at no size afterwards, and no other goal of the system fails that did not before. If the result has no
/// proof for all sizes, the change is offered with the verdict Unknown.
class SizeRepair {
public:
  /// Returns nullopt if the question is asked at only one size. `text` is that of the workspace or a version of it, and
  /// must outlive the result.
  static std::optional<SizeRepair> of(Workspace &workspace, const RepairQuestion &question, llvm::StringRef text);

  /// Returns true if some size fails, has errors or is undecided.
  bool needsRepair() const;
  /// These three functions do the work of repairSource(), tryRepair() and reportMutations() for all sizes.
  llvm::Expected<Answer> repair(const RepairSettings &settings) const;
  llvm::Expected<Answer> judgeFix(const TriedText &tried, const RepairSettings &settings) const;
  llvm::Expected<MutationReport> mutate(const RepairSettings &settings, const MutationSearchOptions &search) const;

private:
  SizeRepair(Workspace &workspace, RepairQuestion question, Sizes sizes, llvm::StringRef text);

  bool failsAlready() const;
  llvm::Expected<Answer> answerInVersion(llvm::StringRef version, SizeEffort aim = SizeEffort::Verdict) const;
  llvm::Expected<Answer> answerAfterChange(llvm::StringRef changed) const;
  RepairSettings atSize(RepairSettings settings, std::optional<int32_t> size) const;
  Answer withoutRepair(Answer checked, const RepairSettings &settings) const;

  Workspace &workspace;
  RepairQuestion question;
  Sizes sizes;
  llvm::StringRef text, file;
  const Budget &budget;
};

} // namespace tenon

#endif // TENON_LIB_SERVICES_WORKSPACE_SIZEREPAIR_H
