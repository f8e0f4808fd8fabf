//===- MistakeEdits.h - Edits that undo common mistakes in C programs -----===//

#ifndef TENON_LIB_C_REPAIR_MISTAKEEDITS_H
#define TENON_LIB_C_REPAIR_MISTAKEEDITS_H

#include "tenon/C/Repair/TestRepair.h"
#include "tenon/Repair/Edits/SourceEdit.h"

namespace tenon::seq {

/// One branch of an `if` or a loop: the statement's start in the source, and the value (0 or 1) of its condition.
using TakenBranch = std::pair<const char *, unsigned>;

/// An edit that undoes a possible mistake of the programmer. The result need not be a valid program.
struct MistakeEdit {
  /// How rare the mistake is. Mutation level n allows the edits with a rarity of at most 2n.
  enum Rarity : unsigned { VeryCommon = 1, Common, Occasional, Rare, MissingLogic, SpecialCase };
  Rarity rarity;
  size_t fileIndex;
  std::vector<SourceEdit> textEdits;
  TakenBranch enclosingBranch; ///< The edit affects only runs that take this branch. Its pointer is null if the edit
                               ///< lies in no single branch.
};

/// Returns all edits that the mutation level in the options allows, the most common first. Replacement numbers and
/// words are also taken from the failing tests.
std::vector<MistakeEdit> proposeMistakeEdits(const CFrontend &frontend, llvm::ArrayRef<const ProgramTest *> failing,
                                             const MutationOptions &options);

} // namespace tenon::seq

#endif // TENON_LIB_C_REPAIR_MISTAKEEDITS_H
