//===- TestWorkers.h - Checking each file in a worker process -------------===//

#ifndef TENON_TOOLS_TENON_TESTWORKERS_H
#define TENON_TOOLS_TENON_TESTWORKERS_H

#include "Session.h"
#include "Suite.h"

namespace tenon::driver {

/// The result that a worker returns for one file.
struct TestResult {
  TestCase test;
  std::vector<std::string> inputs = {}; ///< The files that the worker has read, as inputPaths() names them.
};

/// A function that fills in a test's result. It runs in a worker, with a session like that of `tenon check --strict`
/// for this one file.
using TestWork = void (*)(Session &session, TestCase &test);

/// Runs `work` on the tests at the indices `numbers`, up to --jobs at a time, and passes each result to `onResult` as
/// it arrives. A worker that crashes, exceeds its limits or is interrupted leaves its test undecided, and no test
/// starts after an interrupt. All workers have ended on return. `doing` is the verb of the progress line, such as
/// "checking".
void runWorkers(const Session &session, llvm::ArrayRef<TestCase> tests, llvm::ArrayRef<size_t> numbers, TestWork work,
                llvm::StringRef doing, llvm::function_ref<void(size_t, TestResult)> onResult);

} // namespace tenon::driver

#endif // TENON_TOOLS_TENON_TESTWORKERS_H
