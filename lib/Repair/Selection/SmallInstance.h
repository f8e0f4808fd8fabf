//===- SmallInstance.h - A large system with smaller constants ------------===//

#ifndef TENON_LIB_REPAIR_SELECTION_SMALLINSTANCE_H
#define TENON_LIB_REPAIR_SELECTION_SMALLINSTANCE_H

#include "tenon/Repair/Selection/Versions.h"

namespace tenon {

struct SmallInstance {
  RepairSettings settings;   ///< The settings, with some constants overridden.
  std::string overridesText; ///< The overrides as text, such as `N = 3`.
};

/// If a system with finite data is too large to be compared in full, looks for smaller constants that make it small
/// enough and still violate the question. Tries each constant alone, and then all together.
std::optional<SmallInstance> findSmallInstance(LoadedModel &model, llvm::StringRef file, const RepairQuestion &question,
                                               const RepairSettings &settings, const Budget &budget);

/// Returns one instance for each constant of the system that is written as a number, with that constant increased by
/// one.
std::vector<SmallInstance> nextLargerInstances(LoadedModel &model, llvm::StringRef system,
                                               const RepairSettings &settings);

/// Reduces all large constants of a file to 4 or 3, so that even ones stay even. Returns nullopt if there are none.
std::optional<SmallInstance> withSmallConstants(LoadedModel &model, const RepairSettings &settings);

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_SMALLINSTANCE_H
