//===- RegionShape.h - What a row of regions has in common ------*- C++ -*-===//

#ifndef TENON_LIB_REPAIR_TRACEREMOVAL_REGIONSHAPE_H
#define TENON_LIB_REPAIR_TRACEREMOVAL_REGIONSHAPE_H

#include "tenon/Core/Solver/Smt.h"

namespace tenon {

/// Guesses at all that a row of regions will cover if it goes on as it has begun, the smaller ones first. They are made
/// of bounds and remainders of whole numbers, and of their sums and differences in pairs. Some queries for each bound.
std::vector<Term> continuationsOf(llvm::ArrayRef<Term> regions, SmtContext &context, const Budget &budget);

} // namespace tenon

#endif // TENON_LIB_REPAIR_TRACEREMOVAL_REGIONSHAPE_H
