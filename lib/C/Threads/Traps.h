//===- Traps.h - Where all runs are endless -------------------------------===//
//
// A thread can never go on if the runs get into a terminal component of the state graph in which it has no step, or in
// which it stays within a loop that has an exit. Stubborn sets keep these components, since the search ignores no
// thread for ever. Steps after which all runs meet a false assumption are no way out of a component.
//
// A search that guesses or that exchanges threads has more runs than the program, so its terminal components say
// nothing. But a trap of the program has an image in its graph, which is strongly connected, and in which each thread
// that is sure to move has a step that stays. These are the end components of de Alfaro ("Formal verification of
// probabilistic systems", 1997). An image also repeats an unbounded loop, and has no step that runs only finitely
// often.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_C_THREADS_TRAPS_H
#define TENON_LIB_C_THREADS_TRAPS_H

#include "Outlook.h"

#include "tenon/Support/StrongComponents.h"

namespace tenon::seq::threads {

/// States that no run leaves, and in which none ends.
struct Trap {
  uint32_t node = 0;         ///< The first of them.
  std::set<ThreadId> movers; ///< All other threads wait for ever.
  /// These never leave a loop that has an exit. Each has the address of its jump back.
  std::map<ThreadId, Address> spinners;
  /// Another thread never leaves this loop, from which only a call leads out. So it may wait as well as serve. The
  /// address is None for a loop of the system's headers.
  std::optional<Address> busyLoop = {};

  /// Waiting for the end of another thread does not count here: that one is stuck itself, or it goes on for ever.
  bool waitsForEver(const Step &step) const {
    return step.end == Step::End::Blocks && step.obstacle != Obstacle::Thread && !movers.contains(step.thread);
  }
};

/// The transitions of a search. Only one that prefers sleepers needs the spurious ones.
class TransitionGraph {
public:
  void clear();
  /// The transitions that are added next are those of this node. A node that has not begun may lead anywhere.
  void beginNode(uint32_t node, const Outlook &outlook, bool hasExactChoices);
  void add(const Step &step, uint32_t target, Step::Repeats repeats);
  /// The node has no steps of its own, since another one can do all that it can.
  void addReplacement(uint32_t node, uint32_t other);

  /// Takes linear time. With `ignoresEnds`, a thread that would end the program stays where it is.
  std::vector<Trap> findTraps(const Bytecode &code, const Program &program, bool ignoresEnds = false) const;
  /// Whether the graph has a possible image of a trap. With `startsWithoutBound`, there may be infinitely many threads.
  /// Each iteration takes linear time in what is left, and most graphs need two.
  bool mayHideTrap(bool startsWithoutBound) const;

private:
  /// What the program is known to do where the search has steps of a thread.
  enum class Certainty : uint8_t { MayBlock, TakesSome, TakesAny };
  struct Edge {
    uint32_t target;
    Address round;
    uint16_t thread : 13;
    bool isRefuted : 1; ///< It leads back to its own node, but stands for no run.
    Certainty certainty : 2;
    uint16_t depthOfRound : 14;
    uint8_t repeats : 2;
  };
  struct Node {
    uint32_t firstEdge = 0;
    uint32_t count : 29 = 0;
    bool mayEnd : 1 = true, mustEnd : 1 = true; ///< Some step ends the run, or all of some thread do.
    bool assumes : 1 = false;                   ///< Some step is refuted.
  };

  llvm::ArrayRef<Edge> edgesOf(uint32_t node) const {
    return {edges.data() + nodes[node].firstEdge, nodes[node].count};
  }

  std::vector<bool> findEndless(const Components &components, bool ignoresEnds) const;
  bool mayStay(uint32_t node, llvm::function_ref<bool(const Edge &)> stays) const;

  LargeTable<Node> nodes;
  LargeTable<Edge> edges;
  uint32_t current = 0;
  std::vector<Certainty> certainties; ///< By thread, in the current node.
};

} // namespace tenon::seq::threads

#endif // TENON_LIB_C_THREADS_TRAPS_H
