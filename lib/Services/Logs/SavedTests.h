//===- SavedTests.h - The tests that --repeat reads -----------------------===//

#ifndef TENON_LIB_SERVICES_LOGS_SAVEDTESTS_H
#define TENON_LIB_SERVICES_LOGS_SAVEDTESTS_H

#include "Inputs.h"

namespace tenon::logs {

struct SavedTest {
  struct Call {
    Input input;
    std::string place; ///< The call's position in the file, for messages.
  };
  std::vector<Call> calls;
  bool endsInReset = false;
  bool isCounterexample = false; ///< True if the test is a counterexample, so an input may lead to ERROR.
};

/// Reads the inputs of a log, or those of each run in a JSON report of `check`. If a report has no run of the system
/// itself, those of other systems count, in which a caller's prefix may stand before an input. It fails if the file is
/// neither, or if an input lacks a value.
llvm::Expected<std::vector<SavedTest>> readSavedTests(const std::string &path, Subject &subject, Inputs &inputs);

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_SAVEDTESTS_H
