//===- GuardedRuns.h - Which steps have to wait ---------------------------===//
//
// With finite data, abduction needs no solver. A state is doomed if steps that no guard can hold back lead from it to a
// violation, so each error trace enters the doomed states by a step that a guard can. The weakest condition that blocks
// the trace there excludes just the values that the guard sees, whatever the rest of the state is.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_REPAIR_TRACEREMOVAL_GUARDEDRUNS_H
#define TENON_LIB_REPAIR_TRACEREMOVAL_GUARDEDRUNS_H

#include "GuardViews.h"

#include "llvm/ADT/BitVector.h"
#include "llvm/ADT/SetVector.h"

namespace tenon {

/// What is left of a system without its error traces.
struct GuardedRest {
  llvm::BitVector kept, removed; ///< By view. One that is neither does not occur any more.
  llvm::BitVector harmless;      ///< These removed views also hold back a step that leads to no failure.
  size_t moves = 0;              ///< So many transitions of the programs are still taken.
  /// For each site that holds a step back, the moves of its component up to the first such step.
  std::map<uint32_t, std::vector<GuardedMove>> traces;
};

/// The most states that are listed, and the sentence for a system that has more.
uint64_t stateLimitOfGuards(const Budget &budget);
llvm::Error tooLargeForGuards(const Budget &budget);

class GuardedRuns {
public:
  GuardedRuns(const ProgramSystem &system, GuardViews &guards) : system(system), guards(guards) {}

  /// Lists the states up to the violations, breadth first, and pauses once it knows more than `horizon`. It fails with
  /// a sentence if one state has too many steps, or if the budget ends.
  llvm::Error explore(FiniteStates &states, uint64_t horizon, const Budget &budget);
  bool isComplete() const { return expanded == found.size(); }
  bool hasViolation() const { return violations.any(); }

  /// Removes all error traces by guards at the `usable` sites. There is no result if one of them passes none of these.
  /// With `avoidsStalls`, a state also counts as a failure if a guard would hold a component there for ever. The time
  /// is linear in the steps, for each round of that.
  std::optional<GuardedRest> remove(const llvm::BitVector &usable, bool avoidsStalls, const Budget &budget) const;

private:
  struct Mover {
    GuardedMove move;
    std::optional<uint32_t> view;
  };
  struct Edge {
    uint32_t from = 0, to = 0;
    llvm::SmallVector<Mover, 1> movers;

    bool hasView() const {
      return llvm::any_of(movers, [](const Mover &mover) { return mover.view.has_value(); });
    }
  };

  std::vector<Edge> edgesOf(const FiniteStates::Successor &step, FiniteStates &states, uint32_t from, ValueRow row);
  bool isWellKnown(uint32_t state) const;
  const Mover *holderOf(const Edge &edge, const llvm::BitVector &usable) const;
  void closeBackwards(llvm::BitVector &states, llvm::function_ref<bool(const Edge &)> follows) const;
  bool addStalls(llvm::BitVector &doomed, const llvm::BitVector &usable) const;
  std::vector<const Edge *> search(llvm::function_ref<bool(const Edge &)> takes) const;
  GuardedRest restWithout(const llvm::BitVector &removed, const llvm::BitVector &doomed) const;

  const ProgramSystem &system;
  GuardViews &guards;
  std::vector<uint32_t> initial;
  llvm::SetVector<uint32_t> found;
  size_t expanded = 0;
  std::vector<uint32_t> depths; ///< By state.
  std::vector<std::vector<Edge>> outgoing;
  std::vector<std::vector<const Edge *>> incoming;
  llvm::BitVector violations;
};

} // namespace tenon

#endif // TENON_LIB_REPAIR_TRACEREMOVAL_GUARDEDRUNS_H
