//===- tenon/CProgram/TestRepair.h - Repairs that pass tests --------------===//
//
// Pairs of input and expected output are the specification. Candidates are edits of the text, which are read and run
// one by one, the commonest slips first. No formula is involved, so types, strings and statements can change, too, and
// loops need no bound.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CPROGRAM_TESTREPAIR_H
#define TENON_CPROGRAM_TESTREPAIR_H

#include "tenon/CProgram/RepairedText.h"

#include "llvm/Support/Error.h"

namespace tenon::seq {

struct ProgramTest {
  std::string name, input;
  std::string output; ///< The expected output, without trailing blanks on its lines or a final newline.
};

/// The tests in a folder and below it, the shortest first. It is an error if there are none, or an input has no output.
llvm::Expected<std::vector<ProgramTest>> readTests(llvm::StringRef folder);

struct TestRepairResult {
  struct Repair {
    std::vector<std::string> texts;
    std::vector<std::pair<size_t, unsigned>> lines; ///< The file and the line of each edit.
  };
  std::vector<Repair> repairs; ///< Each passes all tests. The likeliest comes first.
  size_t tests = 0, failing = 0;
  size_t unfinished = 0; ///< So many of the failing tests were given up, because they take too long.
  std::string failure;   ///< What happens in the first test that fails.
  Budget::Limit limit = Budget::Limit::None;
  MutationStatistics statistics;
};

/// Searches for repairs of the analyzed program with the fewest edits. A further edit is tried only on the versions
/// that pass the most tests, so repairs with several can be missed. Of the options, `mutations`, `maxSize` and
/// `maxRepairs` count.
TestRepairResult repairByTests(CFrontend &frontend, llvm::ArrayRef<ProgramTest> tests, const ReadingOptions &reading,
                               const MutationRepairOptions &options, const Budget &budget);

} // namespace tenon::seq

#endif // TENON_CPROGRAM_TESTREPAIR_H
