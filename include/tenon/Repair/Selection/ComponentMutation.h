//===- tenon/Repair/Selection/ComponentMutation.h - Mutations of components -===//

#ifndef TENON_REPAIR_SELECTION_COMPONENTMUTATION_H
#define TENON_REPAIR_SELECTION_COMPONENTMUTATION_H

#include "tenon/Repair/Selection/MutationSearch.h"
#include "tenon/Repair/Selection/RepairSearch.h"

namespace tenon {

/// The search for repairs with the edits of a level of mutation. A repair that does not count is left out unless the
/// settings allow it.
llvm::Expected<RepairSearchResult> searchMutations(llvm::StringRef text, llvm::StringRef file,
                                                   const RepairQuestion &question, const RepairSettings &settings,
                                                   const MutationSearchOptions &options, const Budget &budget);

} // namespace tenon

#endif // TENON_REPAIR_SELECTION_COMPONENTMUTATION_H
