//===- SlipEdits.h - Edits that undo slips in the text of a C program -----===//

#ifndef TENON_LIB_C_REPAIR_SLIPEDITS_H
#define TENON_LIB_C_REPAIR_SLIPEDITS_H

#include "tenon/C/Repair/TestRepair.h"
#include "tenon/Repair/Edits/SourceEdit.h"

namespace tenon::seq {

/// Where an `if` or a loop begins, and the value of its condition.
using TakenBranch = std::pair<const char *, unsigned>;

/// It need not leave a valid program.
struct SlipEdit {
  /// How seldom the slip is. Each level has two more of these.
  enum Rarity : unsigned { Typical = 1, Common, Occasional, Rare, Invented, SpecialCase };
  Rarity rarity;
  size_t file;
  std::vector<SourceEdit> parts;
  TakenBranch branch; ///< A run that does not take it stays as it is. It is null if there is none.
};

/// All edits of the level, by their rarity. The tests that fail suggest numbers and words.
std::vector<SlipEdit> slipEdits(const CFrontend &frontend, llvm::ArrayRef<const ProgramTest *> failing,
                                const MutationOptions &options);

} // namespace tenon::seq

#endif // TENON_LIB_C_REPAIR_SLIPEDITS_H
