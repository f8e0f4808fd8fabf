//===- LogProgress.cpp - How far a log has been followed ------------------===//

#include "LogProgress.h"

#include "tenon/Support/Plural.h"
#include "tenon/Support/Printable.h"
#include "tenon/Support/Tuning.h"

#include "llvm/Support/Path.h"

using namespace llvm;

namespace tenon::logs {

void LogProgress::beginLog() {
  file = "";
  line = stateCount = unreportedWork = 0;
}

void LogProgress::setPosition(StringRef name, uint64_t lineNumber) {
  file = name;
  line = lineNumber;
  reportProgress(1);
}

void LogProgress::addStates(uint64_t count) {
  stateCount += count;
  reportProgress(count);
}

void LogProgress::reportProgress(uint64_t work) {
  unreportedWork += work;
  if (unreportedWork < tuning::LogWorkBetweenProgressReports || file.empty() || !budget.onProgress)
    return;
  unreportedWork = 0;
  budget.progress({.states = stateCount,
                   .text = printable(sys::path::filename(file)) + " read to line " + std::to_string(line) + ", " +
                           countWithNoun(stateCount, "state")});
}

} // namespace tenon::logs
