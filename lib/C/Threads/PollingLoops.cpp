//===- PollingLoops.cpp - Detecting busy waiting --------------------------===//

#include "PollingLoops.h"

#include "tenon/Support/StrongComponents.h"
#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon::seq::threads {

/// Returns true if the loop that `step` repeats encloses the loop that `other` repeats: the former has a lower call
/// depth, or a later back jump.
static bool repeatsOuterLoop(const Step &step, const Step &other) {
  auto rank = [](const Step &one) {
    return std::tuple(one.backJump != None, -int64_t(one.loopCallDepth), one.backJump);
  };
  return rank(step) > rank(other);
}

std::vector<PollingLoopFinder::Node> PollingLoopFinder::runAlone(Word start, ThreadId thread, const Budget &budget) {
  std::vector<Node> nodes;
  DenseMap<Word, uint32_t> positions;
  auto reach = [&](Word state) -> std::optional<uint32_t> {
    if (auto known = positions.find(state); known != positions.end())
      return known->second;
    if (!machine.isAlive(state, thread) || !visitedStates.insert({state, thread}).second)
      return std::nullopt;
    Value locks = machine.store.decode(
        machine.store.valueAt(state, machine.places.threadPlace(thread, ThreadPlace::HeldLockCount)));
    nodes.push_back({{state, {}, static_cast<unsigned>(locks.bits)}});
    return positions[state] = static_cast<uint32_t>(nodes.size() - 1);
  };
  reach(start);
  Step step;
  for (size_t next = 0;
       next < nodes.size() && (next % tuning::PollingStatesPerBudgetCheck || budget.exceeded() == Budget::Limit::None);
       ++next)
    for (machine.runFirstStep(nodes[next].poll.state, thread, step);; machine.runNextStep(step)) {
      if (!step.isSpurious) {
        bool goesOn = step.end == Step::End::Completed && !step.fault;
        if (std::optional<uint32_t> target = goesOn ? reach(machine.successor(step)) : std::nullopt)
          nodes[next].successors.push_back(*target);
        else
          nodes[next].canLeave = true;
        if (repeatsOuterLoop(step, nodes[next].poll.step))
          nodes[next].poll.step = step;
      }
      if (!machine.hasNextStep())
        break;
    }
  return nodes;
}

std::vector<PollingLoop> PollingLoopFinder::findPollingLoopsIn(const std::vector<Node> &nodes) {
  Components components = findComponents(static_cast<uint32_t>(nodes.size()), [&](uint32_t node, size_t i) {
    return i < nodes[node].successors.size() ? std::optional(nodes[node].successors[i]) : std::nullopt;
  });
  std::vector<bool> isLeft(components.count());
  for (auto [node, own] : zip(nodes, components.componentOfNode))
    if (node.canLeave ||
        any_of(node.successors, [&, own = own](uint32_t target) { return components.componentOfNode[target] != own; }))
      isLeft[own] = true;
  std::map<uint32_t, PollingLoop> closed;
  for (auto [node, own] : zip(nodes, components.componentOfNode)) {
    if (isLeft[own])
      continue;
    PollingLoop &poll = closed.try_emplace(own, node.poll).first->second;
    unsigned locks = std::min(poll.heldLockCount, node.poll.heldLockCount);
    if (repeatsOuterLoop(node.poll.step, poll.step))
      poll = node.poll;
    poll.heldLockCount = locks;
  }
  std::vector<PollingLoop> polls;
  copy_if(make_second_range(closed), std::back_inserter(polls),
          [](const PollingLoop &poll) { return poll.step.backJump != None; });
  return polls;
}

void PollingLoopFinder::recordLoopStep(const Step &step) {
  if (std::exchange(refinementCount, machine.refinementCount) != machine.refinementCount)
    startStates.clear();
  if (step.end == Step::End::Completed && !step.isSpurious && !step.fault && step.backJump != None)
    startStates.emplace_back(machine.successor(step), step.thread);
}

std::optional<std::vector<PollingLoop>> PollingLoopFinder::findAll(const Budget &budget) {
  std::vector<PollingLoop> polls;
  for (auto [start, thread] : startStates) {
    if (visitedStates.contains({start, thread}))
      continue;
    std::vector<Node> nodes = runAlone(start, thread, budget);
    if (budget.exceeded() != Budget::Limit::None)
      return std::nullopt;
    append_range(polls, findPollingLoopsIn(nodes));
  }
  return polls;
}

} // namespace tenon::seq::threads
