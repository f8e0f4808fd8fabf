//===- VariedTests.h - More tests from a right program --------------------===//

#ifndef TENON_LIB_C_REPAIR_VARIEDTESTS_H
#define TENON_LIB_C_REPAIR_VARIEDTESTS_H

#include "tenon/C/Repair/TestRepair.h"

namespace tenon::seq {

struct VariationOptions {
  size_t count; ///< So many tests are wanted. The steps of all runs together are bounded in proportion.
  bool checkUndefined;
  uint64_t seed = 1;
  bool isWide = false; ///< Numbers and words may leave the range and the order that they have in the tests.
};

/// Varies the inputs of tests that the program passes, and takes the outputs from it. Inputs on which it
/// fails or takes too long are left out. The shortest come first.
std::vector<ProgramTest> varyTests(const Program &program, llvm::ArrayRef<ProgramTest> tests,
                                   const VariationOptions &options, const Budget &budget);

} // namespace tenon::seq

#endif // TENON_LIB_C_REPAIR_VARIEDTESTS_H
