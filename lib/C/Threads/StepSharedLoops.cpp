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
struct SharedLoopCounts {
  static constexpr int64_t ThreadCountRadix = MaxLibraryThreads + 2, MaxIterations = 1 << 20;
  int64_t enteredThreadCount = 0;    ///< The number of threads that have ever entered the loop.
  int64_t unfinishedThreadCount = 0; ///< The number of those threads that have not finished their iterations, including
                                     ///< any that jumped out of the loop.
  int64_t remainingIterations = 0;   ///< The total number of iterations that the unfinished threads have not begun yet.

  static SharedLoopCounts decode(Value value) {
    return {value.bits % ThreadCountRadix, value.bits / ThreadCountRadix % ThreadCountRadix,
            value.bits / ThreadCountRadix / ThreadCountRadix};
  }
  Value encode() const {
    return {(remainingIterations * ThreadCountRadix + unfinishedThreadCount) * ThreadCountRadix + enteredThreadCount};
  }
};

} // namespace

void StepMachine::findSharedLoops() {
  for (const LoopCounter &counter : findLoopCounters(code, program)) {
    sharedLoopAt.resize(code.instructions.size(), None);
    sharedLoopAt[counter.testAddress] = sharedLoopAt[counter.incrementAddress] =
        static_cast<uint32_t>(sharedLoops.size());
    sharedLoops.push_back({counter});
  }
}

bool StepMachine::stopSharingIterations() {
  bool hasShared = false;
  for (const SharedLoop &loop : sharedLoops)
    if (loop.iterationsPerThread && !ignoredNumbers.isConcrete(loop.counter.incrementAddress)) {
      ignoredNumbers.keepConcrete(loop.counter.incrementAddress);
      hasShared = true;
    }
  hasRefined |= ignoredNumbers.takeRefinedFlag();
  return hasShared;
}

/// Adds the running thread to a loop's SharedLoopCounts. The first thread to arrive determines the counter's start
/// value and limit. The limit may be a guess, since the loop's test still runs.
void StepMachine::enterSharedLoop(SharedLoop &loop, const Instruction &test) {
  Value &counter = frameRegisters[loop.counter.variable];
  if (currentThread == 1 || counter.kind != Kind::Number || counter.bits < 0 ||
      counter.bits > SharedLoopCounts::MaxIterations)
    return;
  ScalarType type = code.instructions[loop.counter.incrementAddress].type;
  if (!loop.iterationsPerThread) {
    Value limit = concretize(operand(1));
    if (hasRefined || limit.kind != Kind::Number || limit.bits < 0 || limit.bits > SharedLoopCounts::MaxIterations)
      return;
    int64_t iterations = (limit.bits - counter.bits) * loop.counter.stride +
                         (test.op == Op::LessEqual || test.op == Op::GreaterEqual),
            end = counter.bits + iterations * loop.counter.stride;
    if (iterations < 2 ||
        !Interval::ofType(type, program.usesUnboundedIntegers).contains({DynamicAPInt(end), DynamicAPInt(end)}))
      return;
    loop.initialValue = counter.bits;
    loop.iterationsPerThread = iterations;
    // Restart the search, since earlier states abstracted the counter without counting the shared iterations.
    return restartAfterRefinement();
  }
  if (counter.bits != loop.initialValue)
    return;
  Value &kept =
      accessValue(places.sharedPlace(SharedPlace::SharedIterations, sharedLoopAt[currentAddress()]), CommutingWrite);
  SharedLoopCounts pool = SharedLoopCounts::decode(kept);
  if (pool.enteredThreadCount == places.maxThreadId())
    return keepConcrete(loop.counter.incrementAddress);
  kept = SharedLoopCounts{pool.enteredThreadCount + 1, pool.unfinishedThreadCount + 1,
                          pool.remainingIterations + loop.iterationsPerThread - 1}
             .encode();
  int64_t last = loop.initialValue + (loop.iterationsPerThread - 1) * loop.counter.stride;
  ignoredNumbers.recordValues(
      loop.counter.incrementAddress, type,
      {DynamicAPInt(std::min(loop.initialValue, last)), DynamicAPInt(std::max(loop.initialValue, last))});
  counter = ignoredValueOf(loop.counter.incrementAddress);
}

std::optional<Value> StepMachine::countSharedIteration(SharedLoop &loop) {
  if (operand(0) != Value{loop.counter.incrementAddress, Kind::AbstractedNumber})
    return std::nullopt;
  // If other registers distinguish the iterations anyway, a shared total only adds states. So let each thread count for
  // itself.
  hash_code others = 0;
  for (Register needed : liveRegisters[currentAddress()].needed)
    others = hash_combine(others, store.encode(frameRegisters[needed]));
  if (loop.registerHashes.insert(others); std::ssize(loop.registerHashes) > loop.iterationsPerThread) {
    keepConcrete(loop.counter.incrementAddress);
    return Value();
  }
  Value &kept =
      accessValue(places.sharedPlace(SharedPlace::SharedIterations, sharedLoopAt[currentAddress()]), CommutingWrite);
  SharedLoopCounts pool = SharedLoopCounts::decode(kept);
  bool mayStop = pool.remainingIterations <= (pool.unfinishedThreadCount - 1) * (loop.iterationsPerThread - 1),
       stops = mayStop && (!pool.remainingIterations || choose(2));
  --(stops ? pool.unfinishedThreadCount : pool.remainingIterations);
  kept = pool.encode();
  mayHaveInfeasibleSteps = true;
  return stops ? Value{loop.initialValue + loop.iterationsPerThread * loop.counter.stride} : operand(0);
}

} // namespace tenon::seq::threads
