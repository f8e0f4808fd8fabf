//===- CoverCertificate.h - Checks views against the interpreter ----------===//
//
// Closure of the views does not validate the translation that kept N symbolic. The reference interpreter is independent
// of that translation, but runs only one size at a time.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_ENGINES_PARAMETERIZED_COVERCERTIFICATE_H
#define TENON_LIB_ENGINES_PARAMETERIZED_COVERCERTIFICATE_H

#include "ViewInvariant.h"

namespace tenon {

/// Returns true if the reference interpreter finds no failure with N = `size`, and each choice of members in its states
/// agrees with some view on the declared variables. FSP processes have no variables, so only their failures count. In a
/// large system, only the states nearest to the start are visited. Returns nullopt if the budget runs out, or the
/// interpreter does not support the system.
std::optional<bool> certifyCover(const ViewInvariant &invariant, const Model &model, const llvm::SourceMgr &sources,
                                 int64_t size, const Budget &budget);

} // namespace tenon

#endif // TENON_LIB_ENGINES_PARAMETERIZED_COVERCERTIFICATE_H
