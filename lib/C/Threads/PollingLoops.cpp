//===- PollingLoops.cpp - Where a thread waits actively -------------------===//

#include "PollingLoops.h"

using namespace llvm;

namespace tenon::seq::threads {

static bool isIdle(const Step &step) {
  return step.end == Step::End::Moves && !step.hasEffect && !step.isSpurious && !step.fault;
}

/// The step of a thread, if it has exactly one that is not spurious.
static std::optional<Step> onlyStep(StepMachine &machine, Word state, ThreadId thread) {
  std::optional<Step> only;
  Step step;
  for (machine.runFirst(state, thread, step);; machine.runNext(step)) {
    if (!step.isSpurious && only)
      return std::nullopt;
    if (!step.isSpurious)
      only = step;
    if (!machine.hasNext())
      return only;
  }
}

static std::optional<Poll> pollOfCycle(ArrayRef<Poll> cycle) {
  // The jump of an outer loop stands behind those of the loops within it.
  const Poll &outermost = *std::ranges::max_element(cycle, {}, [](const Poll &one) {
    return std::tuple(one.step.round != None, -int64_t(one.step.depthOfRound), one.step.round);
  });
  if (outermost.step.round == None)
    return std::nullopt;
  return Poll{outermost.state, outermost.step, std::ranges::min_element(cycle, {}, &Poll::locks)->locks};
}

std::optional<Poll> findPoll(StepMachine &machine, const Step &first) {
  constexpr size_t MostSteps = 64;
  if (!isIdle(first))
    return std::nullopt;
  std::vector<Poll> path;
  for (Word state = machine.successor(first); path.size() < MostSteps && machine.isAlive(state, first.thread);) {
    if (auto earlier = std::ranges::find(path, state, &Poll::state); earlier != path.end())
      return pollOfCycle(ArrayRef(path).drop_front(static_cast<size_t>(earlier - path.begin())));
    std::optional<Step> step = onlyStep(machine, state, first.thread);
    if (!step || !isIdle(*step))
      break;
    Value locks = machine.store.decode(machine.store.at(state, machine.places.own(first.thread, Own::Locks)));
    path.push_back({state, std::move(*step), static_cast<unsigned>(locks.bits)});
    state = machine.successor(path.back().step);
  }
  return std::nullopt;
}

} // namespace tenon::seq::threads
