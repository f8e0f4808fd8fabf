//===- RandomThreads.h - Random systems of equal threads ------------------===//

#ifndef TENON_TEST_UNIT_RANDOMTHREADS_H
#define TENON_TEST_UNIT_RANDOMTHREADS_H

#include "RandomSystems.h"

namespace tenon::test {

/// The source of a system `S` and a property `P`. Three threads have identities, which they store in a provider, send
/// to a hub and use as indices. About half of the systems can be permuted or rotated, and the others nearly so.
std::string randomEqualThreads(RandomSystems &random);

/// The same for five threads in a row or a ring, each of which shares cells and channels with its neighbors only.
std::string randomNeighbors(RandomSystems &random);

} // namespace tenon::test

#endif // TENON_TEST_UNIT_RANDOMTHREADS_H
