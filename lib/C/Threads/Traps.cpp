//===- Traps.cpp - Where all runs are endless -----------------------------===//

#include "Traps.h"

#include <numeric>

using namespace llvm;

namespace tenon::seq::threads {

void TransitionGraph::clear() {
  nodes.clear();
  edges.clear();
}

void TransitionGraph::beginNode(uint32_t node, bool mayEnd) {
  nodes.resize(std::max<size_t>(nodes.size(), node + 1));
  nodes[node] = {static_cast<uint32_t>(edges.size()), 0, mayEnd};
  current = node;
}

void TransitionGraph::add(const Step &step, uint32_t target) {
  nodes[current].assumes |= step.isRefuted();
  if (step.isSpurious || step.mayWaitByAssumption())
    return;
  edges.push_back({target, step.round, static_cast<uint16_t>(step.thread), step.isRefuted(),
                   static_cast<uint16_t>(step.depthOfRound), step.hasEffect, step.storesIgnored});
  ++nodes[current].count;
}

namespace {

/// The ways out of loops. One that has none is meant to go on for ever, as that of a server is.
class LoopExits {
public:
  LoopExits(const Bytecode &code, const Program &program);

  /// Whether the loop itself jumps out, returns, or has the library end its thread.
  bool hasOwnExit(Address round) const;
  /// Whether something that the loop calls may end the thread or the program, or throw.
  bool mayCallExit(Address round) const {
    return any_of(bodyOf(round), [&](const Instruction &now) { return mayLeave(now); });
  }

private:
  ArrayRef<Instruction> bodyOf(Address round) const {
    return ArrayRef(code.instructions).take_front(round).drop_front(code.instructions[round].target);
  }
  bool mayLeave(const Instruction &now) const;

  const Bytecode &code;
  const Program &program;
  std::vector<bool> leaves; ///< By function: a call of it may not return.
  bool someCallbackLeaves = false;
};

} // namespace

LoopExits::LoopExits(const Bytecode &code, const Program &program)
    : code(code), program(program), leaves(program.functions.size()) {
  std::set<int64_t> callbacks;
  for (const Instruction &now : code.instructions)
    if (now.code == Code::FunctionAddress)
      callbacks.insert(now.constant);
  for (const Bytecode::Storage &variable : code.storage)
    for (const Bytecode::InitialValue &initial : variable.initial)
      if (initial.value.kind == Value::Kind::Function)
        callbacks.insert(initial.value.bits);
  for (bool hasGrown = true; std::exchange(hasGrown, false);)
    for (const Instruction &now : code.instructions)
      if (now.function != None && !leaves[now.function] && mayLeave(now)) {
        hasGrown = leaves[now.function] = true;
        someCallbackLeaves |= callbacks.contains(now.function);
      }
}

bool LoopExits::mayLeave(const Instruction &now) const {
  switch (now.code) {
  case Code::Thread:
    return static_cast<ThreadPrimitive>(now.constant) == ThreadPrimitive::Halt;
  case Code::Exit:
    return true;
  case Code::Assume:
    return isAbort(program.functions[now.function]);
  case Code::Unwind:
    return program.functions[now.function].isOwn();
  case Code::Call:
    return leaves[now.constant];
  case Code::CallThrough:
    return someCallbackLeaves;
  default:
    return false;
  }
}

bool LoopExits::hasOwnExit(Address round) const {
  Address head = code.instructions[round].target;
  return any_of(bodyOf(round), [&](const Instruction &now) {
    if (now.code == Code::Call) {
      const Function &callee = program.functions[now.constant];
      return callee.isLibrary &&
             (StringRef(callee.name).ends_with("pthread_exit") || StringRef(callee.name).ends_with("thrd_exit"));
    }
    return now.code == Code::Return ||
           (now.target != None && now.code != Code::Catch && (now.target < head || now.target > round));
  });
}

/// Whether one round of a thread alone leads back to the state before it, if the graph has that round.
std::optional<bool> TransitionGraph::comesBack(uint32_t node, ThreadId thread, Address loop) const {
  constexpr unsigned LongestRound = 64;
  uint32_t at = node;
  for (unsigned steps = 0; steps < LongestRound; ++steps) {
    auto own =
        make_filter_range(edgesOf(at), [&](const Edge &edge) { return edge.thread == thread && !edge.isRefuted; });
    if (own.empty() || own.begin()->target == at)
      return std::nullopt;
    if (!hasSingleElement(own))
      return false;
    at = own.begin()->target;
    if (own.begin()->round == loop)
      return at == node;
  }
  return std::nullopt;
}

/// Tells for each component whether its runs stay in it for ever, apart from those that are refuted.
std::vector<bool> TransitionGraph::findEndless(const Components &components, bool ignoresEnds) const {
  std::vector<uint32_t> starts(components.count() + 1), sorted(nodes.size());
  for (uint32_t component : components.of)
    ++starts[component];
  std::partial_sum(starts.begin(), starts.end(), starts.begin());
  for (auto [node, component] : enumerate(components.of))
    sorted[--starts[component]] = static_cast<uint32_t>(node);
  std::vector<bool> hasRuns(components.count()), isEndless(components.count());
  for (uint32_t own = 0; own < components.count(); ++own) {
    ArrayRef<uint32_t> members = ArrayRef(sorted).slice(starts[own], starts[own + 1] - starts[own]);
    bool isLeft = any_of(members, [&](uint32_t node) {
      return (nodes[node].mayEnd && !ignoresEnds) ||
             any_of(edgesOf(node), [&](const Edge &edge) { return hasRuns[components.of[edge.target]]; });
    });
    if (isLeft) {
      hasRuns[own] = true;
      continue;
    }
    // A thread that has steps, but none that stays here, will refute the run at some time.
    std::set<ThreadId> able, staying;
    for (uint32_t node : members)
      for (const Edge &edge : edgesOf(node)) {
        able.insert(edge.thread);
        if (!edge.isRefuted && components.of[edge.target] == own)
          staying.insert(edge.thread);
      }
    hasRuns[own] = isEndless[own] = able == staying && !(staying.empty() && nodes[members.front()].assumes);
  }
  return isEndless;
}

std::vector<Trap> TransitionGraph::findTraps(const Bytecode &code, const Program &program, bool ignoresEnds) const {
  auto count = static_cast<uint32_t>(nodes.size());
  Components components = findComponents(count, [&](uint32_t node, size_t i) {
    return i < nodes[node].count ? std::optional(edgesOf(node)[i].target) : std::nullopt;
  });
  std::vector<bool> isEndless = findEndless(components, ignoresEnds);

  // A thread stays in the outermost loop that it repeats.
  struct Conduct {
    std::pair<int, int64_t> loop{INT_MIN, None};
    bool hasEffect = false, storesIgnored = false;
    std::vector<std::pair<uint32_t, Address>> heads = {}; ///< The states after its rounds.
  };
  std::vector<Trap> traps;
  std::vector<SmallVector<Conduct, 4>> conducts;
  DenseMap<uint32_t, size_t> trapOfComponent;
  for (uint32_t node = 0; node < count; ++node) {
    if (!isEndless[components.of[node]])
      continue;
    auto [entry, isNew] = trapOfComponent.try_emplace(components.of[node], traps.size());
    if (isNew) {
      traps.push_back({node, {}, {}});
      conducts.emplace_back();
    }
    for (const Edge &edge : edgesOf(node)) {
      if (edge.isRefuted || components.of[edge.target] != components.of[node])
        continue;
      SmallVector<Conduct, 4> &byThread = conducts[entry->second];
      byThread.resize(std::max<size_t>(byThread.size(), edge.thread + 1));
      traps[entry->second].movers.insert(edge.thread);
      byThread[edge.thread].hasEffect |= edge.hasEffect;
      byThread[edge.thread].storesIgnored |= edge.storesIgnored;
      if (edge.round == None)
        continue;
      byThread[edge.thread].loop = std::max(byThread[edge.thread].loop, {-int(edge.depthOfRound), edge.round});
      byThread[edge.thread].heads.emplace_back(edge.target, edge.round);
    }
  }
  // A thread that polls under a semaphore, or under a lock of its own making, takes back all that it does.
  auto undoesEffects = [&](const Conduct &conduct, ThreadId thread) {
    std::set<bool> results;
    for (auto [head, loop] : conduct.heads)
      if (std::optional<bool> isBack = loop == conduct.loop.second ? comesBack(head, thread, loop) : std::nullopt)
        results.insert(*isBack);
    return results == std::set{true};
  };
  if (traps.empty())
    return traps;
  LoopExits exits(code, program);
  for (auto [trap, byThread] : zip(traps, conducts))
    for (auto [thread, conduct] : enumerate(byThread)) {
      auto round = static_cast<Address>(conduct.loop.second);
      if (round == None && trap.movers.contains(static_cast<ThreadId>(thread)))
        trap.busyLoop = None;
      if (round == None || !(exits.hasOwnExit(round) || exits.mayCallExit(round)))
        continue;
      if (exits.hasOwnExit(round) && (!conduct.hasEffect || undoesEffects(conduct, static_cast<ThreadId>(thread)))) {
        trap.spinners[static_cast<ThreadId>(thread)] = round;
        trap.isDoubtful |= conduct.storesIgnored;
      } else {
        trap.busyLoop = round;
      }
    }
  return traps;
}

} // namespace tenon::seq::threads
