//===- tenon/Core/Search/LazyProduct.h - A composition explored on demand -===//

#ifndef TENON_CORE_SEARCH_LAZYPRODUCT_H
#define TENON_CORE_SEARCH_LAZYPRODUCT_H

#include "tenon/Core/Search/Compose.h"

namespace tenon {

/// The states of a network, numbered from 0 as they are discovered, for searches that choose their own order.
class LazyProduct {
public:
  /// The network and the budget must outlive the product.
  LazyProduct(const Network &network, const Budget &budget);
  ~LazyProduct();

  /// Returns all labels of all components. Nothing is hidden.
  const Alphabet &alphabet() const;
  StateId componentState(StateId state, size_t component) const;
  /// Sets `row` to the transitions of a state, sorted by action. Returns false if memory runs out.
  bool expand(StateId state, std::vector<Transition> &row);

private:
  struct Tables;
  std::unique_ptr<Tables> tables;
};

} // namespace tenon

#endif // TENON_CORE_SEARCH_LAZYPRODUCT_H
