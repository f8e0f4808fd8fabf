//===- ThreadedProduct.h - The common base of the thread searches ---------===//

#ifndef TENON_LIB_CORE_SEARCH_THREADEDPRODUCT_H
#define TENON_LIB_CORE_SEARCH_THREADEDPRODUCT_H

#include "ComponentSearch.h"

#include "tenon/Core/Search/ThreadSearch.h"

namespace tenon {

/// The base class of the searches in ThreadSearch.h. It holds the network's product, its strongly connected components,
/// and for each action the threads that take part in it.
class ThreadedProduct {
public:
  ThreadedProduct(const Network &network, const ThreadRoles &roles, const Budget &limits, const LivenessOptions &how)
      : product(network), threads(roles), budget(limits), options(how), states(product, limits, how),
        components(states, limits), paths(states, limits), allThreads(roles.names.size(), true) {
    for (Action action = 0; action <= product.alphabet().size(); ++action)
      roleByAction.push_back(&roleOf(product.alphabet().label(action)));
  }

  bool grown(const detail::ComponentView &) const { return false; }

protected:
  using Entry = detail::PathSearch<0>::Entry;

  const ThreadRoles::Role &roleOf(LabelId rule) const {
    auto found = threads.roleOfRule.find(rule);
    return found == threads.roleOfRule.end() ? emptyRole : found->second;
  }
  template <typename Visitor, typename Result> void visitComponents(Visitor &visitor, Result &result) {
    Budget::Limit reached = components.run(visitor, options);
    limit = reached == Budget::Limit::None ? limit : reached;
    result.reachesError = components.reachesError();
    result.statistics = components.statistics();
    components.releaseStacks();
  }
  /// Polls the budget now and then, and returns false once a limit is reached.
  bool checkBudget() {
    if (++pollCount % 4096 == 0 && limit == Budget::Limit::None)
      limit = budget.exceeded();
    return limit == Budget::Limit::None;
  }
  /// Returns the transitions of a state that the search has already expanded.
  llvm::ArrayRef<Transition> successorsOf(StateId s) {
    if (states.expand(s))
      return states.successors();
    limit = Budget::Limit::Memory;
    return {};
  }
  StateId appendPathTo(StateId from, llvm::function_ref<bool(StateId)> isGoal, std::vector<Step> &steps,
                       bool mayStay = true);
  Lasso lassoThrough(StateId start, llvm::BitVector open, llvm::function_ref<llvm::BitVector(StateId)> dueAt);

  detail::Product product;
  const ThreadRoles &threads;
  const Budget &budget;
  const LivenessOptions &options;
  detail::NumberedProduct<0> states;
  detail::ComponentSearch<0> components;
  detail::PathSearch<0> paths;
  const llvm::BitVector allThreads;
  const ThreadRoles::Role emptyRole{};
  std::vector<const ThreadRoles::Role *> roleByAction;
  Budget::Limit limit = Budget::Limit::None;
  uint64_t pollCount = 0;
};

} // namespace tenon

#endif // TENON_LIB_CORE_SEARCH_THREADEDPRODUCT_H
