//===- LogProgress.cpp - How far a log has been followed ------------------===//

#include "LogProgress.h"

#include "tenon/Support/Plural.h"
#include "tenon/Support/Printable.h"

#include "llvm/Support/Path.h"

using namespace llvm;

namespace tenon::logs {

void LogProgress::beginLog() {
  file = "";
  line = states = untold = 0;
}

void LogProgress::reach(StringRef name, uint64_t lineNumber) {
  file = name;
  line = lineNumber;
  tell(1);
}

void LogProgress::addStates(uint64_t count) {
  states += count;
  tell(count);
}

void LogProgress::tell(uint64_t work) {
  constexpr uint64_t BetweenReports = 1000;
  untold += work;
  if (untold < BetweenReports || file.empty() || !budget.onProgress)
    return;
  untold = 0;
  budget.progress({.states = states,
                   .text = printable(sys::path::filename(file)) + " read to line " + std::to_string(line) + ", " +
                           countOf(states, "state")});
}

} // namespace tenon::logs
