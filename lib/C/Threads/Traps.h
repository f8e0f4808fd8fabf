//===- Traps.h - Where all runs are endless -------------------------------===//
//
// A thread can never go on if the runs get into a terminal component of the state graph in which it has no step, or
// only steps that wait actively. Stubborn sets keep these components, since the search ignores no thread for ever.
// Steps after which all runs meet a false assumption are no way out of a component.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_C_THREADS_TRAPS_H
#define TENON_LIB_C_THREADS_TRAPS_H

#include "StepMachine.h"

#include "tenon/Support/StrongComponents.h"

namespace tenon::seq::threads {

/// States that no run leaves, and in which none ends.
struct Trap {
  uint32_t node = 0;         ///< The first of them.
  std::set<ThreadId> movers; ///< All other threads wait for ever.
  /// These change nothing for longer than a round, and never leave a loop that has a way out. Each has the address of
  /// its jump back.
  std::map<ThreadId, Address> spinners;
  /// Another thread never leaves this loop, although it might. It changes data there, or only a call leads out, so it
  /// may wait as well as serve. The address is None for a loop of the system's headers.
  std::optional<Address> busyLoop = {};
  bool isDoubtful = false; ///< One of them may change a number that the search does not keep.

  /// Waiting for the end of another thread does not count: either that one goes on, or it is stuck itself.
  bool waitsForEver(const Step &step) const {
    return step.end == Step::End::Blocks && step.obstacle != Obstacle::Thread && !movers.contains(step.thread);
  }
};

/// The transitions of a search, without the spurious ones.
class TransitionGraph {
public:
  void clear();
  /// The transitions that are added next are those of this node.
  void beginNode(uint32_t node, bool mayEnd);
  void add(const Step &step, uint32_t target);

  /// Needs all nodes, and takes linear time. With `ignoresEnds`, a thread that would end the program stays where it is.
  std::vector<Trap> findTraps(const Bytecode &code, const Program &program, bool ignoresEnds = false) const;

private:
  struct Edge {
    uint32_t target;
    Address round;
    uint16_t thread : 15;
    bool isRefuted : 1; ///< It leads back to its own node, but stands for no run.
    uint16_t depthOfRound : 14;
    bool hasEffect : 1, storesIgnored : 1;
  };
  struct Node {
    uint32_t firstEdge = 0;
    uint32_t count : 30 = 0;
    bool mayEnd : 1 = false, assumes : 1 = false; ///< The second says that some step is refuted.
  };

  llvm::ArrayRef<Edge> edgesOf(uint32_t node) const {
    return {edges.data() + nodes[node].firstEdge, nodes[node].count};
  }

  std::vector<bool> findEndless(const Components &components, bool ignoresEnds) const;
  std::optional<bool> comesBack(uint32_t node, ThreadId thread, Address loop) const;

  LargeTable<Node> nodes;
  LargeTable<Edge> edges;
  uint32_t current = 0;
};

} // namespace tenon::seq::threads

#endif // TENON_LIB_C_THREADS_TRAPS_H
