//===- TestWorkers.h - Each file of a suite in a process of its own -------===//

#ifndef TENON_TOOLS_TENON_TESTWORKERS_H
#define TENON_TOOLS_TENON_TESTWORKERS_H

#include "Session.h"
#include "Suite.h"

namespace tenon::driver {

/// What a worker has found out about a file.
struct TestResult {
  TestCase test;
  std::vector<std::string> inputs = {}; ///< The files that it has read, as inputPaths() names them.
};

/// Fills in a test. It runs in a worker, with a session like that of `tenon check --strict` for this one file.
using TestWork = void (*)(Session &session, TestCase &test);

/// Does the work for the tests with these numbers, as many at a time as the options allow, and passes on each result as
/// it arrives. A worker that crashes, overruns its limits or is interrupted leaves its test undecided, and no test
/// starts after an interrupt. No worker is left on return. Meanwhile it shows its progress, in which `doing` is a word
/// such as "checking".
void runWorkers(const Session &session, llvm::ArrayRef<TestCase> tests, llvm::ArrayRef<size_t> numbers, TestWork work,
                llvm::StringRef doing, llvm::function_ref<void(size_t, TestResult)> onResult);

} // namespace tenon::driver

#endif // TENON_TOOLS_TENON_TESTWORKERS_H
