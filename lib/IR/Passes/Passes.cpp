//===- Passes.cpp - The order of the passes -------------------------------===//

#include "PassList.h"

#include "tenon/IR/Code/Verifier.h"
#include "tenon/IR/Code/Walk.h"
#include "tenon/Support/ExpensiveChecks.h"

using namespace llvm;

namespace tenon::ir {

ArrayRef<Pass> allPasses() {
  static constexpr Pass Table[] = {
      {Stage::Threads, "threads", "count the threads, and turn starting and joining them into steps", lowerThreads},
      {Stage::Assume, "assume", "decide how an `assume` with several accesses waits", lowerAssumptions},
      {Stage::Inline, "inline", "give each call its own copy of the function", inlineCalls},
      {Stage::Unroll, "unroll", "copy the binders whose values need steps or labels of their own", unrollBinders},
      {Stage::Order, "order", "turn accesses and calls within expressions into statements", orderAccesses},
      {Stage::Calls, "calls", "pass arguments and results", passArguments},
      {Stage::Locks, "locks", "turn locks into the steps that take and release them", lowerLocks},
      {Stage::Queues, "queues", "turn the uses of shared buffers into assignments", lowerQueues},
      {Stage::Labels, "labels", "find the actions and channels that names stand for", resolveLabels},
      {Stage::Rounds, "rounds", "let an `assume` that starts over remember what it has read", lowerRetryLoops},
      {Stage::Scratch, "scratch", "let statements take turns with scratch variables", mergeScratchVariables},
      {Stage::Restart, "restart", "let a restart set the variables", completeRestart},
      {Stage::Containers, "containers", "write out the operators of lists, sorted sets, options and unions",
       lowerContainers},
      {Stage::Layout, "layout", "take records, arrays and sets apart into columns", layOut},
  };
  return Table;
}

bool hasStatement(const Unit &unit, ArrayRef<Kind> kinds) {
  bool found = false;
  walk(unit, {[&](const Stmt &s) { found |= is_contained(kinds, s.kind); }});
  return found;
}

bool runPasses(Unit &unit, const PassContext &context, function_ref<void()> afterEach) {
  assert(!hasExpensiveChecks() || isValid(unit));
  for (const Pass &pass : allPasses()) {
    if (pass.stage <= unit.stage)
      continue;
    if (!pass.run(unit, context))
      return false;
    unit.stage = pass.stage;
    assert(!hasExpensiveChecks() || isValid(unit));
    if (afterEach)
      afterEach();
  }
  return true;
}

} // namespace tenon::ir
