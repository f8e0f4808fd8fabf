//===- SavedTests.h - The tests that --repeat reads -----------------------===//

#ifndef TENON_LIB_SERVICES_LOGS_SAVEDTESTS_H
#define TENON_LIB_SERVICES_LOGS_SAVEDTESTS_H

#include "Inputs.h"

namespace tenon::logs {

struct SavedTest {
  struct Call {
    TestInputId input;
    std::string locationText; ///< The call's position in the file, for messages.
  };
  std::vector<Call> calls;
  bool endsInReset = false;
  bool isCounterexample = false; ///< True if the test is a counterexample, so an input may lead to ERROR.
};

/// Reads the inputs of a log, or those of each counterexample in a JSON report of `check`. If a report has no run of
/// the tested system, the runs of other systems are used, where an input may have a caller's prefix. Fails if the file
/// is neither a log nor a report, or if an input lacks a value.
llvm::Expected<std::vector<SavedTest>> readSavedTests(const std::string &path, ValidationContext &context,
                                                      Inputs &inputs);

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_SAVEDTESTS_H
