//===- Traps.h - Finding stuck threads in the state graph -----------------===//
//
// A thread is stuck if the runs enter a *trap*, a terminal strongly connected component of the state graph, in which it
// has no step or stays within a loop that has an exit. Stubborn sets preserve these components, since the search
// ignores no thread forever. Steps after which all runs end at a false assumption do not count as leaving a component.
//
// A search with abstraction or symmetry has more runs than the program, so its terminal components prove nothing. But a
// trap of the program maps to a strongly connected part of the abstract graph, its *image*, in which each surely
// enabled thread has a step that stays inside. These are the end components of de Alfaro ("Formal verification of
// probabilistic systems", 1997). An image also repeats an unbounded loop, and has no step that runs only finitely
// often.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_C_THREADS_TRAPS_H
#define TENON_LIB_C_THREADS_TRAPS_H

#include "NextSteps.h"

#include "tenon/Support/StrongComponents.h"

namespace tenon::seq::threads {

/// A set of states that no run leaves, and in which no run ends.
struct Trap {
  uint32_t firstNode = 0;           ///< The lowest-numbered node among the trap's states.
  std::set<ThreadId> movingThreads; ///< The threads that take steps in the trap. All others wait forever.
  /// The threads that never leave a loop that has an exit, each with the address of its back jump.
  std::map<ThreadId, Address> spinningThreads;
  /// The back jump of a loop that some thread never leaves, and whose only exit is in a callee. So it may be either a
  /// hang or an intended server loop. The address is None for a loop in a system header.
  std::optional<Address> possiblyHangingLoop = {};

  /// Returns true if the step blocks forever. A join does not count, since the joined thread is stuck itself or runs
  /// forever.
  bool waitsForever(const Step &step) const {
    return step.end == Step::End::Blocked && step.waitReason != WaitReason::Thread &&
           !movingThreads.contains(step.thread);
  }
};

/// The transitions of a search. Spurious wakeups need to be added only if the search uses sleeper subsumption.
class TransitionGraph {
public:
  void clear();
  /// Begins the list of a node's outgoing transitions, to which addEdge() appends. A node for which this was not called
  /// counts as unexplored, and may lead anywhere.
  void beginNode(uint32_t node, const NextSteps &nextSteps, bool hasExactChoices);
  void addEdge(const Step &step, uint32_t target, Step::LoopFlags repeats);
  /// Records that a node has no steps of its own, because `other` subsumes it.
  void addSubsumption(uint32_t node, uint32_t other);

  /// Returns the traps (terminal components in which no run ends), in linear time. With `ignoresEnds`, a thread that
  /// would end the program stays where it is.
  std::vector<Trap> findTraps(const Bytecode &code, const Program &program, bool ignoresEnds = false) const;
  /// Returns true if some end component of this abstract graph may correspond to a trap of the real program. With
  /// `mayStartUnboundedThreads`, there may be infinitely many threads. Each iteration takes time linear in the
  /// remaining graph, and most graphs need two.
  bool mayAbstractRealTrap(bool mayStartUnboundedThreads) const;

private:
  /// What a thread's steps in an abstract state imply for the real program: the thread may block there, can take at
  /// least one of the steps, or can take each of them.
  enum class StepCertainty : uint8_t { MayBlock, SomeStepIsReal, EveryStepIsReal };
  struct Edge {
    uint32_t target;
    Address backJump;
    uint16_t thread : 13;
    bool hitsFalseAssumption : 1; ///< True if the step hits a false assumption. The edge is then a self-loop that
                                  ///< represents no run.
    StepCertainty certainty : 2;
    uint16_t loopCallDepth : 14;
    uint8_t loopFlags : 2;
  };
  struct Node {
    uint32_t firstEdge = 0;
    uint32_t edgeCount : 29 = 0;
    bool mayEnd : 1 = true, mustEnd : 1 = true; ///< Whether some step here ends the run, and whether the real program
                                                ///< surely has such a step.
    bool hitsFalseAssumption : 1 = false;       ///< True if some step hits a false assumption.
  };

  llvm::ArrayRef<Edge> edgesOf(uint32_t node) const {
    return {edges.data() + nodes[node].firstEdge, nodes[node].edgeCount};
  }

  std::vector<bool> findEndlessComponents(const Components &components, bool ignoresEnds) const;
  bool allThreadsCanStay(uint32_t node, llvm::function_ref<bool(const Edge &)> stays) const;

  LargeTable<Node> nodes;
  LargeTable<Edge> edges;
  uint32_t currentNode = 0;
  std::vector<StepCertainty> certainties; ///< The StepCertainty of each thread in `currentNode`.
};

} // namespace tenon::seq::threads

#endif // TENON_LIB_C_THREADS_TRAPS_H
