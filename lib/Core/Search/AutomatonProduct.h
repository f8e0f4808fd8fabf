//===- AutomatonProduct.h - The product of a system and an automaton ------===//

#ifndef TENON_LIB_CORE_SEARCH_AUTOMATONPRODUCT_H
#define TENON_LIB_CORE_SEARCH_AUTOMATONPRODUCT_H

#include "ComponentSearch.h"

#include "tenon/Core/Search/RunSearch.h"

namespace tenon::detail {

/// The pairs of a system state and an automaton state. Each system state is stored once, and each pair has a mark for
/// the search.
class AutomatonProduct {
public:
  struct Pair {
    StateId state;
    uint32_t automatonState;
    uint64_t key() const { return uint64_t(automatonState) << 32 | state; }
  };
  struct Edge {
    Pair target;
    AcceptanceMask pendingDuties;
  };

  AutomatonProduct(const NextState &source, RunAutomaton &runAutomaton, const RunSearchOptions &options,
                   const Budget &budget)
      : product(source), runAutomaton(runAutomaton), options(options), budget(budget),
        numberedStates(product, budget, {.jobs = options.jobs}) {
    numberedStates.storeActions();
  }

  /// initial() returns the initial product state, and edgesOf() the edges of a product state, valid until the next
  /// call. On failure, both set `limit` and return nullopt.
  std::optional<Pair> initial();
  std::optional<llvm::ArrayRef<Edge>> edgesOf(Pair pair);
  /// Returns the word that the search may use to mark a product state, which is initially 0. The reference is valid
  /// until the next call of any member function.
  uint32_t &markOf(Pair pair) {
    return pair.automatonState + 1 < recordWidth ? recordOf(pair.state)[pair.automatonState + 1]
                                                 : overflowMarks[pair.key()];
  }
  /// Returns the subgraph with the system's initial state (the zero vector) and these states, which may contain
  /// duplicates.
  StateGraph subgraphOf(llvm::ArrayRef<StateId> members);

  NumberedProduct<0> &states() { return numberedStates; }
  size_t bytes() const { return numberedStates.bytes() + records.bytes() + overflowMarks.getMemorySize(); }
  bool hasExpandedAll() const { return expandedCount == numberedStates.size(); }

  Budget::Limit limit = Budget::Limit::None;
  bool reachesError = false;

private:
  static constexpr uint32_t IsExpanded = uint32_t(1) << 31;
  using Moves = std::vector<RunAutomaton::Move>;

  uint32_t *recordOf(StateId state) { return records.as<uint32_t>() + state * recordWidth; }
  bool fail(Budget::Limit reached) {
    limit = reached;
    return false;
  }
  bool growRecords();
  bool expand(StateId state);
  bool cacheStepKind(Action action);
  const Moves *cacheMoves(uint32_t from, uint32_t letter, uint32_t valuation);
  bool addEdges(uint32_t from, uint32_t letter, StateId target, AcceptanceMask open);

  Product product;
  RunAutomaton &runAutomaton;
  RunSearchOptions options;
  const Budget &budget;
  NumberedProduct<0> numberedStates;
  /// A record for each system state. Its first word has the flag IsExpanded and the state's valuation plus 1. The other
  /// words are the search marks of its pairs with the first few automaton states.
  PageBuffer records;
  size_t recordWidth = 1, capacity = 0;
  llvm::DenseMap<uint64_t, uint32_t> overflowMarks;
  uint64_t expandedCount = 0;
  std::vector<std::optional<RunAutomaton::StepKind>>
      stepKindOfAction; ///< Caches RunAutomaton::kindOf() for each action.
  /// The cached moves of each automaton state, by letter and valuation.
  std::vector<llvm::DenseMap<uint64_t, Moves>> automatonMoveCache{1};
  std::vector<Edge> edges;
};

} // namespace tenon::detail

#endif // TENON_LIB_CORE_SEARCH_AUTOMATONPRODUCT_H
