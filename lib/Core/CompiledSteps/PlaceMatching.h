//===- PlaceMatching.h - Where components and locations go with threads ---===//
//
// If threads are exchanged, so must be their buffers, their providers, and the locations of a hub or a property that
// tell them apart. These are found by refining colors on the graph of steps, once with the threads numbered as they are
// and once as they are to become. What gets the same color both times is matched, in its order.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_CORE_COMPILEDSTEPS_PLACEMATCHING_H
#define TENON_LIB_CORE_COMPILEDSTEPS_PLACEMATCHING_H

#include "StepReductions.h"

namespace tenon {

/// A guess at a symmetry, as far as it does not concern data.
struct PlaceMatch {
  std::vector<StepSymmetry::Image> images; ///< By component, with the monitor last.
  /// Each step should have its counterpart in the second list of its pair. The lists have the same length.
  std::vector<std::pair<llvm::SmallVector<uint32_t, 2>, llvm::SmallVector<uint32_t, 2>>> steps;
};

class PlaceMatching {
public:
  /// The arguments must outlive it.
  PlaceMatching(const ProgramSystem &source, llvm::ArrayRef<StaticStep> all);

  /// The classes of components that seem to be copies of one text, with two members or more.
  llvm::ArrayRef<std::vector<uint32_t>> copies() const { return classes; }
  /// Extends a permutation of copies. There is no match if they are connected in different ways.
  std::optional<PlaceMatch> extend(llvm::ArrayRef<uint32_t> threads, llvm::ArrayRef<uint32_t> images) const;

private:
  struct Colors {
    std::vector<uint64_t> components, locations, steps;
  };

  Colors colorsFor(llvm::ArrayRef<uint32_t> threads) const;
  Colors refined(const Colors &colors) const;
  size_t nodeOf(uint32_t component, Location location) const {
    return firstLocation[component] + Location(location + 1);
  }

  const ProgramSystem &system;
  llvm::ArrayRef<StaticStep> steps;
  std::vector<size_t> firstLocation; ///< The node of each component's ERROR, and then the number of nodes.
  std::vector<std::vector<uint32_t>> classes;
  Colors plain;
};

} // namespace tenon

#endif // TENON_LIB_CORE_COMPILEDSTEPS_PLACEMATCHING_H
