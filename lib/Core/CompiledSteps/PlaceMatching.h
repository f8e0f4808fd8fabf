//===- PlaceMatching.h - Where components and locations go with threads ---===//
//
// If threads are exchanged, so must be their buffers, their providers, and the locations of a hub or a property that
// tell them apart. These are found by refining colors on the graph of steps, once with the threads numbered as they are
// and once as they are to become. What gets the same color both times is matched, in its order. The graph may
// also have the indices and values that steps use, which tie together the families that share an index. This is one
// descent, without backtracking, of the search for automorphisms in McKay, "Practical graph isomorphism", 1981.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_CORE_COMPILEDSTEPS_PLACEMATCHING_H
#define TENON_LIB_CORE_COMPILEDSTEPS_PLACEMATCHING_H

#include "StepReductions.h"

namespace tenon {

/// An index or a value, after the number of its kind (ValueMatching.h).
using KindAndValue = std::pair<unsigned, int64_t>;

/// A step uses two numbers together, or one if they are equal. Its counterpart should use their images in the same
/// role.
struct DataLink {
  uint32_t step, role;
  KindAndValue first, second;
  friend auto operator<=>(const DataLink &, const DataLink &) = default;
};

/// A guess at a symmetry, as far as the graph shows it.
struct PlaceMatch {
  std::vector<StepSymmetry::Image> images; ///< By component, with the monitor last.
  /// Each step should have its counterpart in the second list of its pair. The lists have the same length.
  std::vector<std::pair<llvm::SmallVector<uint32_t, 2>, llvm::SmallVector<uint32_t, 2>>> steps;
  std::vector<std::pair<KindAndValue, KindAndValue>> numbers = {}; ///< Those of the links, each with its image.
};

class PlaceMatching {
public:
  /// The arguments must outlive it.
  PlaceMatching(const ProgramSystem &source, llvm::ArrayRef<StaticStep> all);

  /// The same graph with these links. Its classes have only copies that are linked alike, and the smallest is first.
  PlaceMatching linkedBy(llvm::ArrayRef<DataLink> given) const;

  /// The classes of components that seem to be copies of each other, with two members or more.
  llvm::ArrayRef<std::vector<uint32_t>> copies() const { return classes; }
  /// Leaves out the classes whose members only have the same shape.
  void keepCopiesOfOneText() { classes.resize(classesOfOneText); }
  /// Extends a permutation of some copies, and moves as little else as it can. There is no match if they are connected
  /// in different ways.
  std::optional<PlaceMatch> extend(llvm::ArrayRef<uint32_t> threads, llvm::ArrayRef<uint32_t> images);

  uint64_t work = 0; ///< It grows with each edge that is visited.

private:
  struct Colors {
    std::vector<uint64_t> components, locations, steps, numbers;
  };
  struct Link {
    uint32_t step, role, first, second;
  };

  Colors colorsFor(llvm::ArrayRef<uint32_t> threads) const;
  Colors refined(const Colors &colors);
  bool settle(Colors &before, Colors &after);
  std::optional<PlaceMatch> matchOf(const Colors &before, const Colors &after) const;
  size_t nodeOf(uint32_t component, Location location) const {
    return firstLocation[component] + Location(location + 1);
  }

  const ProgramSystem &system;
  llvm::ArrayRef<StaticStep> steps;
  std::vector<size_t> firstLocation; ///< The node of each component's ERROR, and then the number of nodes.
  std::vector<std::vector<uint32_t>> classes;
  size_t classesOfOneText = 0;       ///< They come first.
  std::vector<KindAndValue> numbers; ///< They ascend.
  std::vector<Link> links;
  Colors plain;
};

} // namespace tenon

#endif // TENON_LIB_CORE_COMPILEDSTEPS_PLACEMATCHING_H
