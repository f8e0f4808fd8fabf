//===- Orders.h - Orders of variables -------------------------------------===//
//
// A diagram stays small if variables that depend on each other lie close together. No measure of that is reliable, so
// there are several measures, and several heuristics for a first order. Amparore, Donatelli, Beccuti, Garbi and Miner
// compare such methods in "Decision Diagrams for Petri Nets: A Comparison of Variable Ordering Algorithms", 2018.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_ENGINES_SATURATION_ORDERS_H
#define TENON_LIB_ENGINES_SATURATION_ORDERS_H

#include "Encoding.h"

namespace tenon::diagram {

/// A variable order: the variable at each level, from the bottom level 1 upward.
using VariableOrder = std::vector<uint32_t>;

struct OrderHeuristic {
  enum InitialOrder : uint8_t {
    Declared,
    ForceHeuristic, ///< The FORCE heuristic (Aloul, Markov and Sakallah, 2003), starting from the declared order.
    Clustered       ///< Repeatedly joins the two most closely related clusters of variables.
  } initialOrder;
  /// The cost function, which the initial order minimizes and which sifting (moving single variables) then reduces.
  enum CostFunction : uint8_t {
    SumOfSpans,        ///< The sum, over all events, of the distance between the event's highest and lowest level.
    SumOfSpansAndTops, ///< SumOfSpans plus the sum of the events' top levels, which moves variables that many events
                       ///< use toward the bottom.
    /// The sum of the distances between pairs of variables. A pair weighs more if its two variables depend mostly on
    /// each other, so variables that many events use count little.
    PairAffinities
  } costFunction;
  /// True to reverse the order. By default, it is oriented so that the events' top levels are as low as possible.
  bool isReversed = false;
};

/// The sorted variables that an event reads or changes (`touched`), and those that it changes.
struct EventVariables {
  std::vector<uint32_t> touched, changed;
};

/// Computes a variable order, in about the time of sorting the variables of all events a few hundred times.
VariableOrder orderOf(llvm::ArrayRef<EventVariables> all, size_t count, OrderHeuristic recipe, Meter &meter);
VariableOrder orderOf(const Encoding &encoding, OrderHeuristic recipe, Meter &meter);

} // namespace tenon::diagram

#endif // TENON_LIB_ENGINES_SATURATION_ORDERS_H
