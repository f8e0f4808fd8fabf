//===- LazyProduct.cpp - A composition explored on demand -----------------===//

#include "tenon/Core/Search/LazyProduct.h"

#include "ComponentSearch.h"

namespace tenon {

struct LazyProduct::Tables {
  Tables(const Network &network, const Budget &budget) : product(network), states(product, budget) {}
  detail::Product product;
  detail::NumberedProduct<0> states;
};

LazyProduct::LazyProduct(const Network &network, const Budget &budget)
    : tables(std::make_unique<Tables>(network, budget)) {}
LazyProduct::~LazyProduct() = default;

const Alphabet &LazyProduct::alphabet() const {
  return tables->product.alphabet();
}

StateId LazyProduct::componentState(StateId state, size_t component) const {
  return tables->product.componentState(tables->states.vector(state), component);
}

bool LazyProduct::expand(StateId state, std::vector<Transition> &row) {
  row.clear();
  if (!tables->states.expand(state))
    return false;
  llvm::append_range(row, tables->states.successors());
  return true;
}

} // namespace tenon
