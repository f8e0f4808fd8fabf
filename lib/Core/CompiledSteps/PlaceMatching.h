//===- PlaceMatching.h - Guessing how a symmetry maps components ----------===//
//
// If threads are swapped, so must be their buffers, their providers, and the locations of a hub or a property that
// distinguish them. These are found by color refinement on the graph of steps, once with the threads numbered as they
// are and once as they are to become. Nodes that get the same color both times are matched in order. The graph may also
// have the indices and values that steps use, which connect the families that share an index. This is one descent,
// without backtracking, of the search for automorphisms in McKay, "Practical graph isomorphism", 1981.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_CORE_COMPILEDSTEPS_PLACEMATCHING_H
#define TENON_LIB_CORE_COMPILEDSTEPS_PLACEMATCHING_H

#include "StepReductions.h"

namespace tenon {

/// The number of a kind (ValueMatching.h), and an index or a value of that kind.
using KindAndValue = std::pair<unsigned, int64_t>;

/// Records that a step uses two numbers together, or one if they are equal. The step's counterpart under a symmetry
/// should use their images in the same role.
struct DataLink {
  uint32_t step, role;
  KindAndValue first, second;
  friend auto operator<=>(const DataLink &, const DataLink &) = default;
};

/// A guessed symmetry, as far as the graph of steps determines it.
struct PlaceMatch {
  std::vector<StepSymmetry::Image> images; ///< The image of each component, with the monitor last.
  /// Pairs of equally long lists of steps. Each step of the first list should have its counterpart in the second.
  std::vector<std::pair<llvm::SmallVector<uint32_t, 2>, llvm::SmallVector<uint32_t, 2>>> steps;
  std::vector<std::pair<KindAndValue, KindAndValue>> numbers = {}; ///< The numbers of the links, each with its image.
};

class PlaceMatching {
public:
  /// The arguments must outlive this object.
  PlaceMatching(const ProgramSystem &source, llvm::ArrayRef<StaticStep> all);

  /// Returns the same graph with these links added. Its classes have only copies that are linked alike, smallest first.
  PlaceMatching withLinks(llvm::ArrayRef<DataLink> given) const;

  /// Returns the classes of two or more components that seem to be copies of each other.
  llvm::ArrayRef<std::vector<uint32_t>> copies() const { return classes; }
  /// Drops the classes whose members have the same shape, but different source texts.
  void keepSameSourceCopies() { classes.resize(sameSourceClassCount); }
  /// Extends a permutation of some copies to the whole graph, moving as little else as possible. Returns nullopt if the
  /// copies are connected differently.
  std::optional<PlaceMatch> extend(llvm::ArrayRef<uint32_t> threads, llvm::ArrayRef<uint32_t> images);

  uint64_t work = 0; ///< Counts the visited edges.

private:
  struct Colors {
    std::vector<uint64_t> components, locations, steps, numbers;
  };
  struct Link {
    uint32_t step, role, first, second;
  };

  Colors colorsFor(llvm::ArrayRef<uint32_t> threads) const;
  Colors refinedColors(const Colors &colors);
  bool refineUntilStable(Colors &before, Colors &after);
  std::optional<PlaceMatch> matchOf(const Colors &before, const Colors &after) const;
  size_t nodeOf(uint32_t component, Location location) const {
    return firstLocation[component] + Location(location + 1);
  }

  const ProgramSystem &system;
  llvm::ArrayRef<StaticStep> steps;
  std::vector<size_t> firstLocation; ///< The node of each component's ERROR, and then the number of nodes.
  std::vector<std::vector<uint32_t>> classes;
  size_t sameSourceClassCount = 0;   ///< The number of leading classes whose members share a source text.
  std::vector<KindAndValue> numbers; ///< The numbers that the links mention, sorted.
  std::vector<Link> links;
  Colors baseColors;
};

} // namespace tenon

#endif // TENON_LIB_CORE_COMPILEDSTEPS_PLACEMATCHING_H
