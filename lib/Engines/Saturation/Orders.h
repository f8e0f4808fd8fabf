//===- Orders.h - Orders of variables -------------------------------------===//
//
// A diagram stays small if variables that depend on each other lie close together. No measure of that is reliable, so
// there are two, and two ways to make a first order. Amparore, Donatelli, Beccuti, Garbi and Miner compare such methods
// in "Decision Diagrams for Petri Nets: A Comparison of Variable Ordering Algorithms", 2018.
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
    Clustered ///< The two clusters that have most to do with each other are joined, again and again.
  } start;
  /// What the first order is made for, and then improved for by moving single variables.
  enum Measure : uint8_t {
    Spans, ///< The sum of the spans of the events.
    Tops,  ///< The same plus the sum of their top levels, which draws shared variables down.
    Ties   ///< The distances of pairs, by how much each depends on the other alone. Shared variables count little.
  } measure;
  /// Usually the end with more events lies at the bottom.
  bool isUpsideDown = false;
};

/// The sorted variables that an event depends on or changes, and those that it changes.
struct EventVariables {
  std::vector<uint32_t> touched, changed;
};

/// It takes about the time of sorting the variables of all events, some hundred times.
Order orderOf(llvm::ArrayRef<EventVariables> all, size_t count, OrderRecipe recipe, Meter &meter);
Order orderOf(const Encoding &encoding, OrderRecipe recipe, Meter &meter);

} // namespace tenon::diagram

#endif // TENON_LIB_ENGINES_SATURATION_ORDERS_H
