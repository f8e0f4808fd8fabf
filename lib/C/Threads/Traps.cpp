//===- Traps.cpp - Finding stuck threads in the state graph ---------------===//

#include "Traps.h"

#include "LoopExits.h"

#include "llvm/ADT/Sequence.h"

#include <numeric>

using namespace llvm;

namespace tenon::seq::threads {

void TransitionGraph::clear() {
  nodes.clear();
  edges.clear();
}

void TransitionGraph::beginNode(uint32_t node, const NextSteps &nextSteps, bool hasExactChoices) {
  nodes.resize(std::max<size_t>(nodes.size(), node + 1));
  bool hasEnded = nextSteps.steps().empty();
  nodes[currentNode = node] = {static_cast<uint32_t>(edges.size()), 0, hasEnded, hasEnded};
  auto ends = [](const Step &step) { return step.end == Step::End::Stopped && !step.hitsFalseAssumption(); };
  auto mayBlock = [](const Step &step) { return step.end == Step::End::Blocked || step.hitsFalseAssumption(); };
  for (size_t position = 0; position < nextSteps.threadCount(); ++position) {
    auto steps = make_filter_range(nextSteps.stepsOf(position), std::not_fn(&Step::isSpurious));
    ThreadId thread = nextSteps.stepsOf(position).front().thread;
    certainties.resize(std::max<size_t>(certainties.size(), thread + 1));
    certainties[thread] = steps.empty() || any_of(steps, mayBlock) ? StepCertainty::MayBlock
                          : hasExactChoices && none_of(steps, std::mem_fn(&Step::mayBeInfeasible))
                              ? StepCertainty::EveryStepIsReal
                              : StepCertainty::SomeStepIsReal;
    nodes[node].mayEnd |= any_of(nextSteps.stepsOf(position), ends);
    nodes[node].mustEnd |= certainties[thread] == StepCertainty::EveryStepIsReal
                               ? any_of(steps, ends)
                               : !steps.empty() && all_of(steps, ends);
  }
  for (const Step &step : nextSteps.steps())
    if (step.hitsFalseAssumption()) {
      nodes[node].hitsFalseAssumption = true;
      if (!step.isSpurious && !step.mayWaitByAssumption())
        addEdge(step, node, {});
    }
}

void TransitionGraph::addEdge(const Step &step, uint32_t target, Step::LoopFlags repeats) {
  nodes.resize(std::max<size_t>(nodes.size(), target + 1));
  edges.push_back(Edge{target, step.backJump, static_cast<uint16_t>(step.thread), step.hitsFalseAssumption(),
                       step.isSpurious ? StepCertainty::MayBlock : certainties[step.thread],
                       static_cast<uint16_t>(step.loopCallDepth), repeats});
  ++nodes[currentNode].edgeCount;
}

void TransitionGraph::addSubsumption(uint32_t node, uint32_t other) {
  nodes.resize(std::max<size_t>(nodes.size(), std::max(node, other) + 1));
  nodes[node] = {static_cast<uint32_t>(edges.size()), 1, false, false};
  edges.push_back(Edge{other, None, 0, false, StepCertainty::EveryStepIsReal, 0, 0});
}

/// Returns, for each component, whether all runs stay in it forever, ignoring those that end at a false assumption.
std::vector<bool> TransitionGraph::findEndlessComponents(const Components &components, bool ignoresEnds) const {
  std::vector<uint32_t> starts(components.count() + 1), sorted(nodes.size());
  for (uint32_t component : components.componentOfNode)
    ++starts[component];
  std::partial_sum(starts.begin(), starts.end(), starts.begin());
  for (auto [node, component] : enumerate(components.componentOfNode))
    sorted[--starts[component]] = static_cast<uint32_t>(node);
  std::vector<bool> hasRuns(components.count()), isEndless(components.count());
  for (uint32_t own = 0; own < components.count(); ++own) {
    ArrayRef<uint32_t> members = ArrayRef(sorted).slice(starts[own], starts[own + 1] - starts[own]);
    bool isLeft = any_of(members, [&](uint32_t node) {
      return (nodes[node].mayEnd && !ignoresEnds) ||
             any_of(edgesOf(node), [&](const Edge &edge) { return hasRuns[components.componentOfNode[edge.target]]; });
    });
    if (isLeft) {
      hasRuns[own] = true;
      continue;
    }
    // If a thread has steps but none stays in the component, it eventually leaves or hits a false assumption.
    std::set<ThreadId> able, staying;
    for (uint32_t node : members)
      for (const Edge &edge : edgesOf(node)) {
        able.insert(edge.thread);
        if (!edge.hitsFalseAssumption && components.componentOfNode[edge.target] == own)
          staying.insert(edge.thread);
      }
    hasRuns[own] = isEndless[own] = able == staying && !(staying.empty() && nodes[members.front()].hitsFalseAssumption);
  }
  return isEndless;
}

std::vector<Trap> TransitionGraph::findTraps(const Bytecode &code, const Program &program, bool ignoresEnds) const {
  auto count = static_cast<uint32_t>(nodes.size());
  Components components = findComponents(count, [&](uint32_t node, size_t i) {
    return i < nodes[node].edgeCount ? std::optional(edgesOf(node)[i].target) : std::nullopt;
  });
  std::vector<bool> isEndless = findEndlessComponents(components, ignoresEnds);

  // Find the outermost loop that each thread repeats: the one with the least call depth, and then the last back jump.
  using Loop = std::pair<int, int64_t>;
  std::vector<Trap> traps;
  std::vector<std::map<ThreadId, Loop>> loops;
  DenseMap<uint32_t, size_t> trapOfComponent;
  for (uint32_t node = 0; node < count; ++node) {
    if (!isEndless[components.componentOfNode[node]])
      continue;
    auto [entry, isNew] = trapOfComponent.try_emplace(components.componentOfNode[node], traps.size());
    if (isNew) {
      traps.push_back({node, {}, {}});
      loops.emplace_back();
    }
    for (const Edge &edge : edgesOf(node)) {
      if (edge.hitsFalseAssumption || components.componentOfNode[edge.target] != components.componentOfNode[node])
        continue;
      Loop &loop = loops[entry->second].try_emplace(edge.thread, INT_MIN, None).first->second;
      if (edge.backJump != None)
        loop = std::max(loop, {-int(edge.loopCallDepth), edge.backJump});
    }
  }
  if (traps.empty())
    return traps;
  LoopExits exits(code, program);
  std::map<Address, LoopExits::Exit> known{{None, LoopExits::Exit::InCallee}};
  for (auto [trap, byThread] : zip(traps, loops))
    for (auto [thread, loop] : byThread) {
      trap.movingThreads.insert(thread);
      auto backJump = static_cast<Address>(loop.second);
      if (!known.contains(backJump))
        known[backJump] = exits.exitOf(backJump);
      if (known[backJump] == LoopExits::Exit::InLoopItself)
        trap.spinningThreads[thread] = backJump;
      else if (known[backJump] == LoopExits::Exit::InCallee)
        trap.possiblyHangingLoop = backJump;
    }
  return traps;
}

/// Returns true if every thread that is surely enabled in this node can keep to edges that satisfy `stays`. The edges
/// of one thread are adjacent in the node's list.
bool TransitionGraph::allThreadsCanStay(uint32_t node, function_ref<bool(const Edge &)> stays) const {
  for (ArrayRef<Edge> rest = edgesOf(node); !rest.empty();) {
    ArrayRef<Edge> own = rest.take_while([&](const Edge &edge) { return edge.thread == rest.front().thread; });
    rest = rest.drop_front(own.size());
    auto sure = make_filter_range(own, [](const Edge &edge) { return edge.certainty != StepCertainty::MayBlock; });
    if (!sure.empty() &&
        !(sure.begin()->certainty == StepCertainty::EveryStepIsReal ? all_of(sure, stays) : any_of(sure, stays)))
      return false;
  }
  return true;
}

bool TransitionGraph::mayAbstractRealTrap(bool mayStartUnboundedThreads) const {
  auto mayRecur = [&](const Edge &edge) {
    return !edge.hitsFalseAssumption &&
           !(edge.loopFlags & Step::RepeatsBoundedLoop && (edge.thread == 1 || !mayStartUnboundedThreads));
  };
  std::vector<uint32_t> left, positions(nodes.size(), None);
  copy_if(llvm::seq<uint32_t>(nodes.size()), std::back_inserter(left),
          [&](uint32_t node) { return !nodes[node].mustEnd; });
  for (size_t before = 0; !left.empty() && std::exchange(before, left.size()) != left.size();) {
    for (auto [position, node] : enumerate(left))
      positions[node] = static_cast<uint32_t>(position);
    auto isInner = [&](const Edge &edge) { return mayRecur(edge) && positions[edge.target] != None; };
    // Replace each excluded edge with a self-loop, which does not change the components.
    Components components = findComponents(static_cast<uint32_t>(left.size()), [&](uint32_t position, size_t i) {
      ArrayRef<Edge> own = edgesOf(left[position]);
      return i < own.size() ? std::optional(isInner(own[i]) ? positions[own[i].target] : position) : std::nullopt;
    });
    auto staysIn = [&](uint32_t component) {
      return [&, component](const Edge &edge) {
        return isInner(edge) && components.componentOfNode[positions[edge.target]] == component;
      };
    };
    std::vector<bool> isUnbounded(components.count());
    for (auto [node, own] : zip(left, components.componentOfNode))
      for (const Edge &edge : make_filter_range(edgesOf(node), staysIn(own)))
        isUnbounded[own] = isUnbounded[own] || edge.loopFlags & Step::MayRepeatForever;
    std::vector<uint32_t> kept;
    for (auto [node, own] : zip(left, components.componentOfNode))
      if (isUnbounded[own] && allThreadsCanStay(node, staysIn(own)))
        kept.push_back(node);
    for (uint32_t node : std::exchange(left, std::move(kept)))
      positions[node] = None;
  }
  return !left.empty();
}

} // namespace tenon::seq::threads
