//===- tenon/Repair/Selection/ComponentMutation.h - Mutations of components -===//

#ifndef TENON_REPAIR_SELECTION_COMPONENTMUTATION_H
#define TENON_REPAIR_SELECTION_COMPONENTMUTATION_H

#include "tenon/Repair/Selection/MutationSearch.h"
#include "tenon/Repair/Selection/RepairSearch.h"

namespace tenon {

/// Searches for repairs of a model, using the edits up to the mutation level in `options`. Omits repairs that lose
/// behavior or add a fault, unless `settings.allowTrivial` is set.
llvm::Expected<RepairSearchResult> searchMutations(llvm::StringRef text, llvm::StringRef file,
                                                   const RepairQuestion &question, const RepairSettings &settings,
                                                   const MutationSearchOptions &options, const Budget &budget);

} // namespace tenon

#endif // TENON_REPAIR_SELECTION_COMPONENTMUTATION_H
