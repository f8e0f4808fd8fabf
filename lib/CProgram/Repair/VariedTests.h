//===- VariedTests.h - More tests from a reference solution ---------------===//

#ifndef TENON_LIB_CPROGRAM_REPAIR_VARIEDTESTS_H
#define TENON_LIB_CPROGRAM_REPAIR_VARIEDTESTS_H

#include "tenon/CProgram/TestRepair.h"

namespace tenon::seq {

/// Each list has the shortest inputs first.
struct VariedTests {
  std::vector<ProgramTest> within; ///< Their numbers and words are within the ranges that the tests have.
  std::vector<ProgramTest> beyond; ///< The task may rule these out, and a right program need not agree on them.
  size_t dropped = 0;              ///< The reference fails on so many inputs, or takes too long.
};

/// Varies the inputs of tests that the reference passes, and takes the outputs from it. The work is bounded by a
/// constant number of steps.
VariedTests varyTests(const Program &reference, llvm::ArrayRef<ProgramTest> tests, bool checkUndefined, uint64_t seed,
                      const Budget &budget);

} // namespace tenon::seq

#endif // TENON_LIB_CPROGRAM_REPAIR_VARIEDTESTS_H
