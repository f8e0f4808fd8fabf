//===- ThreadRuns.h - Describing counterexamples in terms of the source ---===//

#ifndef TENON_LIB_C_THREADS_THREADRUNS_H
#define TENON_LIB_C_THREADS_THREADRUNS_H

#include "NextSteps.h"
#include "Traps.h"

namespace tenon::seq::threads {

/// Identifies one of a thread's steps in a state. A path is a sequence of these.
struct ScheduledStep {
  ThreadId thread = 1;
  uint32_t variant = 0;
};

/// A counterexample, with a sentence on what is wrong at its end.
struct Finding {
  Run run;
  std::string reason;
};

// These functions build a counterexample by replaying a path from the initial state. No memory location may have been
// marked as racy since the path was found, because that changes where steps end.
Finding describeFault(StepMachine &machine, const llvm::SourceMgr &sources, llvm::ArrayRef<ScheduledStep> path,
                      const Step &faulty);
Finding describeRace(StepMachine &machine, const llvm::SourceMgr &sources, llvm::ArrayRef<ScheduledStep> path,
                     const NextSteps::Race &race);
Finding describeDeadlock(StepMachine &machine, const llvm::SourceMgr &sources, llvm::ArrayRef<ScheduledStep> path,
                         const NextSteps &nextSteps);
Finding describeTrap(StepMachine &machine, const llvm::SourceMgr &sources, llvm::ArrayRef<ScheduledStep> path,
                     const NextSteps &nextSteps, const Trap &trap);
/// Returns the condition of the loop that a back jump repeats, or else the whole statement.
llvm::SMRange sourceOfLoop(const StepMachine &machine, Address backJump);

} // namespace tenon::seq::threads

#endif // TENON_LIB_C_THREADS_THREADRUNS_H
