//===- RegionShape.h - Extrapolating a sequence of regions ----------------===//

#ifndef TENON_LIB_REPAIR_TRACEREMOVAL_REGIONSHAPE_H
#define TENON_LIB_REPAIR_TRACEREMOVAL_REGIONSHAPE_H

#include "tenon/Core/Solver/Smt.h"

namespace tenon {

/// Guesses the limit of a sequence of regions (sets of valuations), assuming that its pattern continues. Returns the
/// smaller guesses first. Each constrains bounds and remainders of integer variables, and of their pairwise sums and
/// differences. Each bound takes a few solver queries.
std::vector<Term> extrapolateRegions(llvm::ArrayRef<Term> regions, SmtContext &context, const Budget &budget);

} // namespace tenon

#endif // TENON_LIB_REPAIR_TRACEREMOVAL_REGIONSHAPE_H
