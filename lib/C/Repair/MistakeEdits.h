//===- MistakeEdits.h - Edits that undo common mistakes in C programs -----===//

#ifndef TENON_LIB_C_REPAIR_MISTAKEEDITS_H
#define TENON_LIB_C_REPAIR_MISTAKEEDITS_H

#include "tenon/C/Repair/TestRepair.h"
#include "tenon/Repair/Edits/SourceEdit.h"

namespace tenon::seq {

/// The start of an `if` or a loop, and the value of its condition.
using TakenBranch = std::pair<const char *, unsigned>;

/// An edit that undoes a possible mistake of the programmer. The result need not be a valid program.
struct MistakeEdit {
  /// How rare the mistake is. Each mutation level enables two more of these.
  enum Rarity : unsigned { Typical = 1, Common, Occasional, Rare, Invented, SpecialCase };
  Rarity rarity;
  size_t file;
  std::vector<SourceEdit> parts;
  TakenBranch branch; ///< The edit affects only runs that take this branch. Null if there is none.
};

/// Returns all edits of the mutation level, sorted by rarity. The failing tests suggest numbers and words.
std::vector<MistakeEdit> proposeMistakeEdits(const CFrontend &frontend, llvm::ArrayRef<const ProgramTest *> failing,
                                             const MutationOptions &options);

} // namespace tenon::seq

#endif // TENON_LIB_C_REPAIR_MISTAKEEDITS_H
