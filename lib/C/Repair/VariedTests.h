//===- VariedTests.h - Generating tests from a reference solution ---------===//

#ifndef TENON_LIB_C_REPAIR_VARIEDTESTS_H
#define TENON_LIB_C_REPAIR_VARIEDTESTS_H

#include "tenon/C/Repair/TestRepair.h"

namespace tenon::seq {

struct VariationOptions {
  size_t testCount; ///< The number of tests wanted. The total steps of all runs are bounded in proportion.
  bool checkUndefined;
  uint64_t seed = 1;
  bool exceedsTestRanges =
      false; ///< If true, numbers and words may leave the range and order that they have in the tests.
};

/// Generates tests by mutating the inputs of `tests`, with the output of `program` as the expected output. Drops inputs
/// on which the program fails or takes too long. Returns the tests with the shortest input first.
std::vector<ProgramTest> generateTests(const Program &program, llvm::ArrayRef<ProgramTest> tests,
                                       const VariationOptions &options, const Budget &budget);

} // namespace tenon::seq

#endif // TENON_LIB_C_REPAIR_VARIEDTESTS_H
