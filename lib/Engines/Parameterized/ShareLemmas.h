//===- ShareLemmas.h - Comparing totals member by member ------------------===//
//
// A *total* is a sum with one summand for each member: a count of threads, or a counter with its shares. If no member
// has a greater summand in one total than in another, then the first total is at most the second. This shows that a
// semaphore with ten permits limits the threads inside, although no view has eleven threads.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_ENGINES_PARAMETERIZED_SHARELEMMAS_H
#define TENON_LIB_ENGINES_PARAMETERIZED_SHARELEMMAS_H

#include "FamilySystem.h"

namespace tenon {

/// Adds such lemmas to the guards of the failure rules, for the totals that they compare. The lemmas follow from the
/// equations of the ledgers, so no failure is lost.
void addShareLemmas(FamilySystem &system);

} // namespace tenon

#endif // TENON_LIB_ENGINES_PARAMETERIZED_SHARELEMMAS_H
