//===- ShareLemmas.h - Comparing totals member by member ------------------===//
//
// A *total* is a sum with one part for each member: a count of threads, or a counter with its shares. If no member has
// a greater part in one total than in another, then the first is not the greater. So a semaphore with ten permits
// limits the threads inside, although no view has eleven of them.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_ENGINES_PARAMETERIZED_SHARELEMMAS_H
#define TENON_LIB_ENGINES_PARAMETERIZED_SHARELEMMAS_H

#include "FamilySystem.h"

namespace tenon {

/// Adds such lemmas to the guards of the rules that fail, for the totals that these compare. They follow from the
/// equations of the ledgers, and so take no failure away.
void addShareLemmas(FamilySystem &system);

} // namespace tenon

#endif // TENON_LIB_ENGINES_PARAMETERIZED_SHARELEMMAS_H
