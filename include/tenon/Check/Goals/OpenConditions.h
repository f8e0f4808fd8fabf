//===- tenon/Check/Goals/OpenConditions.h - Conditions that others affect -===//
//
// If a system does not use a shared variable, its conditions read the variable's initial value. That is correct for a
// closed system. But if another component writes the variable, a bound would cut off different steps, and an invariant
// could fail.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CHECK_GOALS_OPENCONDITIONS_H
#define TENON_CHECK_GOALS_OPENCONDITIONS_H

#include "tenon/Front/Sema/Model.h"

#include "llvm/ADT/StringSet.h"

namespace tenon {

/// Returns the names that occur in an observer or invariant, and in the functions that it calls.
llvm::StringSet<> namesReadBy(llvm::StringRef observer, const Model &model);
/// Returns the names that occur in the bounds of a system, and in the functions that they call.
llvm::StringSet<> namesReadByBounds(const SystemModel &system, const Model &model);

/// Returns an explanation if a bound of the system, or the `observer`, reads a shared variable that only other
/// components use. Otherwise returns an empty string. `ofOthers` lists the variables of the other components.
/// `observer` may be empty.
std::string whyConditionsReadForeignData(const SystemModel &system, llvm::StringRef observer,
                                         llvm::ArrayRef<const VariableModel *> ofOthers, const Model &model);

} // namespace tenon

#endif // TENON_CHECK_GOALS_OPENCONDITIONS_H
