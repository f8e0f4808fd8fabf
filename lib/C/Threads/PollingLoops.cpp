//===- PollingLoops.cpp - Detecting busy waiting --------------------------===//

#include "PollingLoops.h"

#include "tenon/Support/StrongComponents.h"

using namespace llvm;

namespace tenon::seq::threads {

/// Returns true if the loop that `step` repeats encloses the loop that `other` repeats: the former has a lower call depth, or a later back jump.
static bool repeatsOuterLoop(const Step &step, const Step &other) {
  auto rank = [](const Step &one) {
    return std::tuple(one.backJump != None, -int64_t(one.loopCallDepth), one.backJump);
  };
  return rank(step) > rank(other);
}

std::vector<PollFinder::Node> PollFinder::runAlone(Word start, ThreadId thread, const Budget &budget) {
  constexpr size_t StatesPerLook = 1024;
  std::vector<Node> nodes;
  DenseMap<Word, uint32_t> positions;
  auto reach = [&](Word state) -> std::optional<uint32_t> {
    if (auto known = positions.find(state); known != positions.end())
      return known->second;
    if (!machine.isAlive(state, thread) || !seen.insert({state, thread}).second)
      return std::nullopt;
    Value locks = machine.store.decode(machine.store.at(state, machine.places.own(thread, ThreadPlace::Locks)));
    nodes.push_back({{state, {}, static_cast<unsigned>(locks.bits)}});
    return positions[state] = static_cast<uint32_t>(nodes.size() - 1);
  };
  reach(start);
  Step step;
  for (size_t next = 0; next < nodes.size() && (next % StatesPerLook || budget.exceeded() == Budget::Limit::None);
       ++next)
    for (machine.runFirst(nodes[next].poll.state, thread, step);; machine.runNext(step)) {
      if (!step.isSpurious) {
        bool goesOn = step.end == Step::End::Moves && !step.fault;
        if (std::optional<uint32_t> target = goesOn ? reach(machine.successor(step)) : std::nullopt)
          nodes[next].targets.push_back(*target);
        else
          nodes[next].canLeave = true;
        if (repeatsOuterLoop(step, nodes[next].poll.step))
          nodes[next].poll.step = step;
      }
      if (!machine.hasNext())
        break;
    }
  return nodes;
}

std::vector<Poll> PollFinder::findPollsIn(const std::vector<Node> &nodes) {
  Components components = findComponents(static_cast<uint32_t>(nodes.size()), [&](uint32_t node, size_t i) {
    return i < nodes[node].targets.size() ? std::optional(nodes[node].targets[i]) : std::nullopt;
  });
  std::vector<bool> isLeft(components.count());
  for (auto [node, own] : zip(nodes, components.of))
    if (node.canLeave || any_of(node.targets, [&, own = own](uint32_t target) { return components.of[target] != own; }))
      isLeft[own] = true;
  std::map<uint32_t, Poll> closed;
  for (auto [node, own] : zip(nodes, components.of)) {
    if (isLeft[own])
      continue;
    Poll &poll = closed.try_emplace(own, node.poll).first->second;
    unsigned locks = std::min(poll.locks, node.poll.locks);
    if (repeatsOuterLoop(node.poll.step, poll.step))
      poll = node.poll;
    poll.locks = locks;
  }
  std::vector<Poll> polls;
  copy_if(make_second_range(closed), std::back_inserter(polls),
          [](const Poll &poll) { return poll.step.backJump != None; });
  return polls;
}

void PollFinder::note(const Step &step) {
  if (std::exchange(refinements, machine.refinements) != machine.refinements)
    starts.clear();
  if (step.end == Step::End::Moves && !step.isSpurious && !step.fault && step.backJump != None)
    starts.emplace_back(machine.successor(step), step.thread);
}

std::optional<std::vector<Poll>> PollFinder::findAll(const Budget &budget) {
  std::vector<Poll> polls;
  for (auto [start, thread] : starts) {
    if (seen.contains({start, thread}))
      continue;
    std::vector<Node> nodes = runAlone(start, thread, budget);
    if (budget.exceeded() != Budget::Limit::None)
      return std::nullopt;
    append_range(polls, findPollsIn(nodes));
  }
  return polls;
}

} // namespace tenon::seq::threads
