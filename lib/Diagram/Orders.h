//===- Orders.h - Orders of variables -------------------------------------===//

#ifndef TENON_LIB_DIAGRAM_ORDERS_H
#define TENON_LIB_DIAGRAM_ORDERS_H

#include "StateSpace.h"

namespace tenon::diagram {

class OrderSearch {
public:
  OrderSearch(const Encoding &encoding, Meter &meter);

  Order declared() const;
  Order grown(uint32_t seed) const;
  Order clustered() const;
  Order forced(Order order) const;
  Order sifted(Order order, double topWeight) const;
  double spans(const Order &order) const;
  double tops(const Order &order) const;

private:
  /// The variables that some events have in common.
  struct Link {
    std::vector<uint32_t> variables;
    double weight;
  };
  std::vector<uint32_t> positionsOf(const Order &order) const;

  Meter &meter;
  std::vector<Link> links;
  std::vector<std::vector<uint32_t>> linksOf;
  size_t pins = 0;
};

} // namespace tenon::diagram

#endif // TENON_LIB_DIAGRAM_ORDERS_H
