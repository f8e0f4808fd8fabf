//===- CoverCertificate.h - Checks views against the interpreter ----------===//
//
// Showing that the views are inductive does not catch a mistake in translating the model with a symbolic number N of
// threads. So the views are also compared with the states of the reference interpreter, which is independent of that
// translation, but runs only one value of N at a time.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_ENGINES_PARAMETERIZED_COVERCERTIFICATE_H
#define TENON_LIB_ENGINES_PARAMETERIZED_COVERCERTIFICATE_H

#include "ViewInvariant.h"

namespace tenon {

/// Returns true if, with N = `size`, the reference interpreter finds no failure and the views cover its states: each
/// projection of a state onto a few threads must agree with some view on the declared variables. FSP processes have no
/// variables, so only their failures are checked. In a large system, only the states nearest to the initial one are
/// visited. Returns nullopt if the budget runs out, or the interpreter does not support the system.
std::optional<bool> certifyViewsCoverStates(const ViewInvariant &invariant, const Model &model,
                                            const llvm::SourceMgr &sources, int64_t size, const Budget &budget);

} // namespace tenon

#endif // TENON_LIB_ENGINES_PARAMETERIZED_COVERCERTIFICATE_H
