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

/// An array index or a value, with its inferred type (ValueMatching.h) first.
using InferredTypeAndValue = std::pair<unsigned, int64_t>;

/// Records that a step uses two values together, or one value if `first` equals `second`. A symmetry should map the
/// step to one that uses the images of these values in the same `role`, such as index of a read.
struct StepValueLink {
  uint32_t step, role;
  InferredTypeAndValue first, second;
  friend auto operator<=>(const StepValueLink &, const StepValueLink &) = default;
};

/// A guessed symmetry, as far as the graph of steps determines it.
struct PlaceMatch {
  std::vector<StepSymmetry::SlotImage> componentImages; ///< The image of each component, with the monitor last.
  /// Pairs of equally long lists of steps. The symmetry should map each step of the first list to one of the second.
  std::vector<std::pair<llvm::SmallVector<uint32_t, 2>, llvm::SmallVector<uint32_t, 2>>> matchedStepLists;
  std::vector<std::pair<InferredTypeAndValue, InferredTypeAndValue>> valueImages =
      {}; ///< Each value that a StepValueLink mentions, with its image.
};

class PlaceMatching {
public:
  /// The arguments must outlive this object.
  PlaceMatching(const ProgramSystem &source, llvm::ArrayRef<StaticStep> all);

  /// Returns a copy of the graph with these links added. Its classes of copies are split where the links distinguish
  /// their members, and sorted smallest first.
  PlaceMatching withLinks(llvm::ArrayRef<StepValueLink> given) const;

  /// Returns the classes of two or more components that seem to be copies of each other.
  llvm::ArrayRef<std::vector<uint32_t>> classesOfCopies() const { return copyClasses; }
  /// Drops the classes whose members have the same control graph, but come from different definitions.
  void keepSameSourceCopies() { copyClasses.resize(sameSourceClassCount); }
  /// Extends the permutation that maps `threads` to `images` to the whole graph, moving as little else as
  /// possible. Returns nullopt if the threads and their images are connected differently.
  std::optional<PlaceMatch> extendPermutation(llvm::ArrayRef<uint32_t> threads, llvm::ArrayRef<uint32_t> images);

  uint64_t visitedEdgeCount = 0;

private:
  struct Colors {
    std::vector<uint64_t> components, locations, steps, linkedValues;
  };
  struct Link {
    uint32_t step, role, first, second;
  };

  Colors colorsWithThreadsMarked(llvm::ArrayRef<uint32_t> threads) const;
  Colors refinedColors(const Colors &colors);
  bool refineUntilStable(Colors &before, Colors &after);
  std::optional<PlaceMatch> matchByColors(const Colors &before, const Colors &after) const;
  size_t nodeOf(uint32_t component, Location location) const {
    return firstNodeOfComponent[component] + Location(location + 1);
  }

  const ProgramSystem &system;
  llvm::ArrayRef<StaticStep> steps;
  std::vector<size_t> firstNodeOfComponent; ///< The first location node of each component, which is its ERROR, followed
                                            ///< by the number of nodes.
  std::vector<std::vector<uint32_t>> copyClasses;
  size_t sameSourceClassCount =
      0; ///< The number of classes at the front of `copyClasses` whose members share a definition.
  std::vector<InferredTypeAndValue> linkedValues; ///< The values that the links mention, sorted.
  std::vector<Link> links;
  Colors baseColors;
};

} // namespace tenon

#endif // TENON_LIB_CORE_COMPILEDSTEPS_PLACEMATCHING_H
