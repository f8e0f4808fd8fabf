//===- RandomSource.h - Small models from the grammar of components -------===//

#ifndef TENON_TEST_UNIT_REFERENCE_RANDOMSOURCE_H
#define TENON_TEST_UNIT_REFERENCE_RANDOMSOURCE_H

#include <cstdint>
#include <string>

namespace tenon::test {

/// The text defines the composition `S`, and perhaps properties or observers with data `Watch0`, `Watch1`, and
/// invariants `Inv0`, `Inv1`, which all fit `S`. Each of them has a goal `check S satisfies …;`.
///
/// A seed gives the same text everywhere. Each text uses a random subset of the language, as in Groce et al., "Swarm
/// Testing", and has few reachable states. Statements have lines of their own, so that deleting lines shrinks a model.
/// A few texts break a limit of the language, and the compiler refuses them.
std::string randomSource(uint64_t seed);

/// The same for the constructs of distributed protocols. The text also has a formula `Live`, without a goal.
std::string randomProtocol(uint64_t seed);

/// The same for `assume` with calls, and for late initializers. Its functions use names that their callers hide.
std::string randomWaiting(uint64_t seed);

/// The same for partners that use shared variables, mutexes and buffers within their common step.
std::string randomMeeting(uint64_t seed);

/// The same for threads with so few accesses that each of them decides whether there is a data race.
std::string randomAccesses(uint64_t seed);

/// The same for choices, sets, arrays and loops that are too large to be written out, and for conditions over them.
std::string randomWideData(uint64_t seed);

/// The same for named steps, `weak`, `strong`, guarded selects, `initially`, `bound` and `old`. The text also has a
/// formula `Live` and a component `Spec` with a variable `n`, without goals.
std::string randomSteps(uint64_t seed);

/// The same for lists, sorted sets, options, unions, filters and the other forms of an index.
std::string randomContainers(uint64_t seed);

/// The same for `spawn`, condition variables, references, the built-in calls and the forms of C.
std::string randomThreads(uint64_t seed);
/// The same for compositions. The leaves are tiny, and the names of their actions, channels and prefixes collide.
std::string randomComposition(uint64_t seed);

} // namespace tenon::test

#endif // TENON_TEST_UNIT_REFERENCE_RANDOMSOURCE_H
