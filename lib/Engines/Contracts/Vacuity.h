//===- Vacuity.h - Detects vacuous contracts ------------------------------===//

#ifndef TENON_LIB_ENGINES_CONTRACTS_VACUITY_H
#define TENON_LIB_ENGINES_CONTRACTS_VACUITY_H

#include "Premises.h"

namespace tenon {

/// Explains why a contract holds only vacuously, or returns an empty string if it is not vacuous. The clauses must be
/// over the rules of `alone`. Takes up to two searches, which stop at the first relevant action.
std::string whyVacuous(const DefinitionCopy &copy, const Clauses &clauses, const LeafNetwork &alone, const Task &task,
                       const Budget &budget);

} // namespace tenon

#endif // TENON_LIB_ENGINES_CONTRACTS_VACUITY_H
