//===- StepSharedLoops.cpp - Loop iterations shared by symmetric threads --===//
//
// Ten threads that each run a loop five times can be spread over its iterations in 3,003 ways. So the machine ignores
// their counters, and keeps only the total number of iterations left. A thread may continue if any are left, and may
// stop if the others can do the rest. This includes all runs of the program, and preserves the total number of
// iterations.
//
// In the program, a counter concerns only its thread. So a reduction may treat these steps as independent of others,
// provided that they lie on no cycle. That holds because a run enters a loop at most once for each thread.
//
//===----------------------------------------------------------------------===//

#include "StepMachine.h"

using namespace llvm;

namespace tenon::seq::threads {

namespace {

/// The counts that a state stores for all threads in one loop.
struct Pool {
  static constexpr int64_t Threads = MostThreads + 2, MaxIterations = 1 << 20;
  int64_t entered = 0; ///< The number of threads that have ever entered the loop.
  int64_t inside = 0; ///< The number of those threads that have not finished their iterations, including any that jumped out of the loop.
  int64_t left = 0; ///< The total number of iterations that the unfinished threads have not begun yet.

  static Pool of(Value value) {
    return {value.bits % Threads, value.bits / Threads % Threads, value.bits / Threads / Threads};
  }
  Value value() const { return {(left * Threads + inside) * Threads + entered}; }
};

} // namespace

void StepMachine::findSharedLoops() {
  for (const LoopCounter &counter : findLoopCounters(code, program)) {
    sharedLoopAt.resize(code.instructions.size(), None);
    sharedLoopAt[counter.test] = sharedLoopAt[counter.step] = static_cast<uint32_t>(sharedLoops.size());
    sharedLoops.push_back({counter});
  }
}

bool StepMachine::stopSharingIterations() {
  bool hasShared = false;
  for (const SharedLoop &loop : sharedLoops)
    if (loop.iterations && !ignored.isConcrete(loop.counter.step)) {
      ignored.keepConcrete(loop.counter.step);
      hasShared = true;
    }
  hasRefined |= ignored.takeRefinement();
  return hasShared;
}

/// Adds the running thread to a loop's SharedLoopCounts. The first thread to arrive determines the counter's start value and limit. The limit may be a guess, since the loop's test still runs.
void StepMachine::enterSharedLoop(SharedLoop &loop, const Instruction &test) {
  Value &counter = own[loop.counter.variable];
  if (self == 1 || counter.kind != Kind::Number || counter.bits < 0 || counter.bits > Pool::MaxIterations)
    return;
  ScalarType type = code.instructions[loop.counter.step].type;
  if (!loop.iterations) {
    Value limit = decide(operand(1));
    if (hasRefined || limit.kind != Kind::Number || limit.bits < 0 || limit.bits > Pool::MaxIterations)
      return;
    int64_t iterations = (limit.bits - counter.bits) * loop.counter.stride +
                         (test.op == Op::LessEqual || test.op == Op::GreaterEqual),
            end = counter.bits + iterations * loop.counter.stride;
    if (iterations < 2 || !Interval::ofType(type, program.isMath).contains({DynamicAPInt(end), DynamicAPInt(end)}))
      return;
    loop.first = counter.bits;
    loop.iterations = iterations;
    // Restart the search, since earlier states abstracted the counter without counting the shared iterations.
    return refine();
  }
  if (counter.bits != loop.first)
    return;
  Value &kept = use(places.shared(Shared::SharedIterations, sharedLoopAt[here()]), Commutes);
  Pool pool = Pool::of(kept);
  if (pool.entered == places.lastThread())
    return keepConcrete(loop.counter.step);
  kept = Pool{pool.entered + 1, pool.inside + 1, pool.left + loop.iterations - 1}.value();
  int64_t last = loop.first + (loop.iterations - 1) * loop.counter.stride;
  ignored.noteValues(loop.counter.step, type,
                     {DynamicAPInt(std::min(loop.first, last)), DynamicAPInt(std::max(loop.first, last))});
  counter = ignoredValueOf(loop.counter.step);
}

std::optional<Value> StepMachine::countSharedIteration(SharedLoop &loop) {
  if (operand(0) != Value{loop.counter.step, Kind::Ignored})
    return std::nullopt;
  // If other registers distinguish the iterations anyway, a shared total only adds states. So let each thread count for itself.
  hash_code others = 0;
  for (Register needed : live[here()].needed)
    others = hash_combine(others, store.encode(own[needed]));
  if (loop.variants.insert(others); std::ssize(loop.variants) > loop.iterations) {
    keepConcrete(loop.counter.step);
    return Value();
  }
  Value &kept = use(places.shared(Shared::SharedIterations, sharedLoopAt[here()]), Commutes);
  Pool pool = Pool::of(kept);
  bool mayStop = pool.left <= (pool.inside - 1) * (loop.iterations - 1), stops = mayStop && (!pool.left || choose(2));
  --(stops ? pool.inside : pool.left);
  kept = pool.value();
  mayHaveUnrealSteps = true;
  return stops ? Value{loop.first + loop.iterations * loop.counter.stride} : operand(0);
}

} // namespace tenon::seq::threads
