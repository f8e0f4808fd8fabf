//===- tenon/C/Repair/TestRepair.h - Repairs that pass tests --------------===//
//
// The specification is a set of inputs with expected outputs. Candidates are text edits, which are parsed and run one
// by one, starting with the most common mistakes. No formula is involved, so types, strings and statements can change
// too, and loops need no bound.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_C_REPAIR_TESTREPAIR_H
#define TENON_C_REPAIR_TESTREPAIR_H

#include "tenon/C/Repair/RepairedText.h"

#include "llvm/Support/Error.h"

namespace tenon::seq {

struct ProgramTest {
  std::string name, input;     ///< The name is empty for a generated test.
  std::string output;          ///< The expected output, after trimmedOutput().
  std::string exactOutput;     ///< The expected output, untrimmed.
  uint64_t referenceSteps = 0; ///< The number of steps that the reference solution takes on a generated test.
};

/// Removes trailing blanks from each line, and trailing line breaks from the text.
std::string trimmedOutput(llvm::StringRef output);

/// Reads the tests in a folder and its subfolders, shortest first. Fails if there are none, or an input has no output.
llvm::Expected<std::vector<ProgramTest>> readTests(llvm::StringRef folder);

struct TestOptions {
  bool comparesAllWhiteSpace = false; ///< If true, all white space in the output counts.
  /// An analyzed reference solution, which gives the expected output for generated inputs.
  CFrontend *referenceSolution = nullptr;
  uint64_t seed = 1; ///< The random seed for generated inputs.
};

struct TestRepairResult {
  struct Repair {
    std::vector<std::string> fileTexts;
    std::vector<std::pair<size_t, unsigned>> editedLines; ///< The file and the line of each edit.
  };
  std::vector<Repair> repairs; ///< The repairs, the likeliest first. Each passes all tests.
  size_t givenTestCount = 0, failingTestCount = 0;
  /// The number of generated inputs, and of those on which the program and the reference differ.
  size_t generatedInputCount = 0, differingInputCount = 0;
  size_t unfinishedRunCount = 0; ///< The number of tests and generated inputs whose run was abandoned at a limit.
  std::vector<std::string>
      remarks; ///< Messages for the user on which tests fail and how the output differs, one line each.
  Budget::Limit exceededLimit = Budget::Limit::None;
  MutationStatistics statistics;
};

/// Searches for repairs with the fewest edits that make the analyzed program pass the tests. A further edit is tried
/// only on the versions that pass the most tests, so a repair that needs several edits can be missed. Of the repair
/// options, only `mutations`, `maxSize` and `maxRepairs` are used. Returns an error if the reference solution fails a
/// test.
llvm::Expected<TestRepairResult> repairByTests(CFrontend &frontend, llvm::ArrayRef<ProgramTest> tests,
                                               const TestOptions &testing, const ReadingOptions &reading,
                                               const MutationRepairOptions &options, const Budget &budget);

} // namespace tenon::seq

#endif // TENON_C_REPAIR_TESTREPAIR_H
