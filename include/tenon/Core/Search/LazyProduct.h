//===- tenon/Core/Search/LazyProduct.h - A composition, state by state ----===//

#ifndef TENON_CORE_SEARCH_LAZYPRODUCT_H
#define TENON_CORE_SEARCH_LAZYPRODUCT_H

#include "tenon/Core/Search/Compose.h"

namespace tenon {

/// The states of a network, numbered from 0 as they are met, for searches that choose their own order.
class LazyProduct {
public:
  /// The network and the budget must outlive the product.
  LazyProduct(const Network &network, const Budget &budget);
  ~LazyProduct();

  /// All labels of all components. Nothing is hidden.
  const Alphabet &alphabet() const;
  StateId componentState(StateId state, size_t component) const;
  /// Sets `row` to the transitions of a state, in the order of their actions. False if memory runs out.
  bool expand(StateId state, std::vector<Transition> &row);

private:
  struct Tables;
  std::unique_ptr<Tables> tables;
};

} // namespace tenon

#endif // TENON_CORE_SEARCH_LAZYPRODUCT_H
