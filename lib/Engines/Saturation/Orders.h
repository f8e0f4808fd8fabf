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

/// The variables from level 1 upward.
using Order = std::vector<uint32_t>;

struct OrderRecipe {
  enum Start : uint8_t {
    Declared,
    Forced,   ///< FORCE, from the declared order (Aloul, Markov and Sakallah, 2003).
    Clustered ///< Repeatedly joins the two most closely related clusters.
  } start;
  /// The cost function, which the initial order minimizes and which sifting (moving single variables) then reduces.
  enum Measure : uint8_t {
    Spans, ///< The sum of the spans of the events.
    Tops,  ///< Spans plus the sum of the events' top levels, which draws shared variables down.
    /// The distances of pairs, weighted by how exclusively they depend on each other. Shared variables count little.
    PairAffinities
  } measure;
  /// True to reverse the order. By default, the end with more events is at the bottom.
  bool isReversed = false;
};

/// The sorted variables that an event depends on or changes, and those that it changes.
struct EventVariables {
  std::vector<uint32_t> touched, changed;
};

/// Computes a variable order, in about the time of sorting the variables of all events a few hundred times.
Order orderOf(llvm::ArrayRef<EventVariables> all, size_t count, OrderRecipe recipe, Meter &meter);
Order orderOf(const Encoding &encoding, OrderRecipe recipe, Meter &meter);

} // namespace tenon::diagram

#endif // TENON_LIB_ENGINES_SATURATION_ORDERS_H
