//===- Vacuity.h - Contracts that check nothing ---------------------------===//

#ifndef TENON_LIB_ENGINES_CONTRACTS_VACUITY_H
#define TENON_LIB_ENGINES_CONTRACTS_VACUITY_H

#include "Premises.h"

namespace tenon {

/// For a contract that holds, says why that has checked nothing; the result is empty if something was checked. The
/// clauses are over the rules of `alone`. It takes up to two searches, which end at the first action that matters.
std::string whyVacuous(const Copy &copy, const Clauses &clauses, const LeafNetwork &alone, const Task &task,
                       const Budget &budget);

} // namespace tenon

#endif // TENON_LIB_ENGINES_CONTRACTS_VACUITY_H
