//===- SmallInstance.h - A large system with smaller constants ------------===//

#ifndef TENON_LIB_REPAIR_SELECTION_SMALLINSTANCE_H
#define TENON_LIB_REPAIR_SELECTION_SMALLINSTANCE_H

#include "tenon/Repair/Selection/Versions.h"

namespace tenon {

struct SmallInstance {
  RepairSettings settings; ///< They override some constants.
  std::string values;      ///< `N = 3`
};

/// If a system with finite data is too large to be compared whole, this looks for smaller constants with which it is
/// not, and with which the question is still violated. It tries each constant by itself, and then all together.
std::optional<SmallInstance> findSmallInstance(LoadedModel &model, llvm::StringRef file, const RepairQuestion &question,
                                               const RepairSettings &settings, const Budget &budget);

/// Returns an instance for each constant of a system that is written as a number, in which that is larger by one.
std::vector<SmallInstance> nextLargerInstances(LoadedModel &model, llvm::StringRef system,
                                               const RepairSettings &settings);

/// Lowers all large constants of a file to 4 or 3, so that even ones stay even. Returns nothing if there are none.
std::optional<SmallInstance> withSmallConstants(LoadedModel &model, const RepairSettings &settings);

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_SMALLINSTANCE_H
