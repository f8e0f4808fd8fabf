//===- ShareLemmas.h - Compares sums thread by thread ---------------------===//
//
// A *total* is a sum with one summand for each thread: a count of threads, or a counter that is split into the threads'
// shares (Shares.h). If each thread's summand in one total is at most its summand in another, then the first total is
// at most the second. This lemma shows that a semaphore with ten permits admits at most ten threads, although no view
// has eleven threads.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_ENGINES_PARAMETERIZED_SHARELEMMAS_H
#define TENON_LIB_ENGINES_PARAMETERIZED_SHARELEMMAS_H

#include "FamilySystem.h"

namespace tenon {

/// For each per-thread sum or counter that the guard of a failure rule compares, adds a lemma to that guard: if `a[i]
/// <= b[i]` for all threads i, then `sum(a) <= sum(b)`. The lemmas follow from the equations of the counter
/// decompositions, so no failure is lost.
void addShareLemmas(FamilySystem &system);

} // namespace tenon

#endif // TENON_LIB_ENGINES_PARAMETERIZED_SHARELEMMAS_H
