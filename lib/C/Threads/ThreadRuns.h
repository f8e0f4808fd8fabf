//===- ThreadRuns.h - Runs in the terms of C ------------------------------===//

#ifndef TENON_LIB_C_THREADS_THREADRUNS_H
#define TENON_LIB_C_THREADS_THREADRUNS_H

#include "Outlook.h"

namespace tenon::seq::threads {

/// One of the steps of a thread in a state.
struct Turn {
  ThreadId thread = 1;
  uint32_t variant = 0;
};

/// A run, with a sentence on what is wrong at its end.
struct Finding {
  Run run;
  std::string reason;
};

// These replay a path from the initial state. No place may have become racy since the path was found.
Finding describeFault(Machine &machine, const llvm::SourceMgr &sources, llvm::ArrayRef<Turn> path, const Step &faulty);
Finding describeRace(Machine &machine, const llvm::SourceMgr &sources, llvm::ArrayRef<Turn> path,
                     const Outlook::Race &race);
Finding describeDeadlock(Machine &machine, const llvm::SourceMgr &sources, llvm::ArrayRef<Turn> path,
                         const Outlook &outlook);

} // namespace tenon::seq::threads

#endif // TENON_LIB_C_THREADS_THREADRUNS_H
