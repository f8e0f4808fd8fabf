//===- RepairText.h - The text of a repaired model --------------*- C++ -*-===//

#ifndef TENON_LIB_REPAIR_SELECTION_REPAIRTEXT_H
#define TENON_LIB_REPAIR_SELECTION_REPAIRTEXT_H

#include "RepairTarget.h"

namespace tenon {

/// A model in which a component was changed.
struct RepairedText {
  std::string text;
  std::vector<std::string> changes = {}; ///< In words.
  bool rejects = false;                  ///< States that accepted do not any more.
};

/// Writes what has become of copy number `copy` into the definition, by edits where these can say it, or else anew: a
/// component as an automaton, a process with a local process for each state. An error if the source has no words for
/// it.
llvm::Error writeRepair(LoadedModel &loaded, const RepairTarget &target, size_t copy, const ComponentRepair &repair,
                        RepairedText &written);

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_REPAIRTEXT_H
