//===- RandomModel.h - Small models that mix all constructs ---------------===//

#ifndef TENON_TEST_UNIT_MEANING_RANDOMMODEL_H
#define TENON_TEST_UNIT_MEANING_RANDOMMODEL_H

#include <cstdint>
#include <string>

namespace tenon::test {

/// A text that defines the system S, the property P and the formulas Safe and Live, but no goal. Each of these systems
/// is S in other words, so that the manual and not an engine says what has to come out:
///
/// - Merged gives the actions a and b of S one name, and Whole nests S in the same way without that.
/// - Hidden hides S and puts an unrelated process beside it, and Shown does the same without hiding.
/// - Twin has the nested compositions of processes composed first.
/// - Ending gives those who wait at a buffer for ever an END that they never reach.
std::string randomModel(uint64_t seed);

} // namespace tenon::test

#endif // TENON_TEST_UNIT_MEANING_RANDOMMODEL_H
