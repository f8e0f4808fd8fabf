//===- UnusedProperties.h - Properties that nothing checks ----------------===//

#ifndef TENON_LIB_CHECK_REVIEW_UNUSEDPROPERTIES_H
#define TENON_LIB_CHECK_REVIEW_UNUSEDPROPERTIES_H

#include "tenon/Lower/Lower.h"

namespace tenon {

/// Remarks on the properties, invariants, formulas and progress tests that the model's goals leave out, or its default
/// checks if it has no goals. The advice names `system`. The time is linear in the text.
void remarkOnUnusedProperties(llvm::StringRef system, Lowering &lowering);

/// The names of the definitions that this one is built from, or asks about.
std::vector<llvm::StringRef> definitionsNamedBy(const ast::Definition &definition);

} // namespace tenon

#endif // TENON_LIB_CHECK_REVIEW_UNUSEDPROPERTIES_H
