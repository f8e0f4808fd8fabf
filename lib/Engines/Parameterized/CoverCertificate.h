//===- CoverCertificate.h - The views cover the states of the source ------===//
//
// That the views are closed says nothing about the translation which has kept N a symbol. The reference interpreter
// knows nothing of that translation, but runs one size at a time.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_ENGINES_PARAMETERIZED_COVERCERTIFICATE_H
#define TENON_LIB_ENGINES_PARAMETERIZED_COVERCERTIFICATE_H

#include "ViewInvariant.h"

namespace tenon {

/// Whether the reference interpreter finds no failure with this value of N, and each choice of members in its states
/// agrees with some view on the declared variables. Processes of FSP have none, so only their failures count. Of a
/// large system, it visits the states nearest to the start. There is no result if the budget ends, or if the
/// interpreter does not take the system.
std::optional<bool> certifyCover(const ViewInvariant &invariant, const Model &model, const llvm::SourceMgr &sources,
                                 int64_t size, const Budget &budget);

} // namespace tenon

#endif // TENON_LIB_ENGINES_PARAMETERIZED_COVERCERTIFICATE_H
