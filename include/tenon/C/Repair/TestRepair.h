//===- tenon/C/Repair/TestRepair.h - Repairs that pass tests --------------===//
//
// Pairs of input and expected output are the specification. Candidates are edits of the text, which are read and run
// one by one, the commonest slips first. No formula is involved, so types, strings and statements can change, too, and
// loops need no bound.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_C_REPAIR_TESTREPAIR_H
#define TENON_C_REPAIR_TESTREPAIR_H

#include "tenon/C/Repair/RepairedText.h"

#include "llvm/Support/Error.h"

namespace tenon::seq {

struct ProgramTest {
  std::string name, input; ///< A test that is varied from others has no name.
  std::string output;      ///< The expected output, as trimmedOutput() gives it,
  std::string exactOutput; ///< and as it is.
  uint64_t steps = 0;      ///< Those of the reference, in a varied test.
};

/// The text without blanks at the ends of its lines, and without line breaks at its end.
std::string trimmedOutput(llvm::StringRef output);

/// The tests in a folder and below it, the shortest first. It is an error if there are none, or an input has no output.
llvm::Expected<std::vector<ProgramTest>> readTests(llvm::StringRef folder);

struct TestOptions {
  bool isExact = false;           ///< All white space of the output counts.
  CFrontend *reference = nullptr; ///< A correct program, analyzed. It says what is expected of further inputs.
  uint64_t seed = 1;              ///< Of these inputs.
};

struct TestRepairResult {
  struct Repair {
    std::vector<std::string> texts;
    std::vector<std::pair<size_t, unsigned>> lines; ///< The file and the line of each edit.
  };
  std::vector<Repair> repairs; ///< Each passes all tests. The likeliest comes first.
  size_t tests = 0, failing = 0;
  size_t varied = 0, differing = 0; ///< Likewise, of the inputs on which a repair has to agree with the reference.
  size_t unfinished = 0;            ///< So many of the failing tests and inputs were given up at a limit.
  std::vector<std::string> remarks; ///< What was compared and what differs, each as a line for users.
  Budget::Limit limit = Budget::Limit::None;
  MutationStatistics statistics;
};

/// Searches for repairs of the analyzed program with the fewest edits. A further edit is tried only on the versions
/// that pass the most tests, so repairs with several can be missed. Of the options, `mutations`, `maxSize` and
/// `maxRepairs` count. It is an error if the reference fails a test.
llvm::Expected<TestRepairResult> repairByTests(CFrontend &frontend, llvm::ArrayRef<ProgramTest> tests,
                                               const TestOptions &testing, const ReadingOptions &reading,
                                               const MutationRepairOptions &options, const Budget &budget);

} // namespace tenon::seq

#endif // TENON_C_REPAIR_TESTREPAIR_H
