//===- RegionShape.h - Extrapolating a sequence of regions ----------------===//

#ifndef TENON_LIB_REPAIR_TRACEREMOVAL_REGIONSHAPE_H
#define TENON_LIB_REPAIR_TRACEREMOVAL_REGIONSHAPE_H

#include "tenon/Core/Solver/Smt.h"

namespace tenon {

/// Guesses what a sequence of regions will cover if it continues its pattern. Returns the smaller guesses first. They
/// consist of bounds and remainders of integers, and of their pairwise sums and differences. Each bound takes a few
/// solver queries.
std::vector<Term> extrapolateRegions(llvm::ArrayRef<Term> regions, SmtContext &context, const Budget &budget);

} // namespace tenon

#endif // TENON_LIB_REPAIR_TRACEREMOVAL_REGIONSHAPE_H
