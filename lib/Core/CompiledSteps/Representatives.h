//===- Representatives.h - Representatives of symmetric states ------------===//
//
// A symmetry is applied wherever it makes the packed state smaller. With swaps of neighbors, this is an insertion sort
// of the threads. Fields whose values are never renamed are compared first, so that most swaps are rejected after a few
// shifts. Threads that differ only in the identities that they hold may end up in more than one order, which costs
// states but is sound.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_CORE_COMPILEDSTEPS_REPRESENTATIVES_H
#define TENON_LIB_CORE_COMPILEDSTEPS_REPRESENTATIVES_H

#include "PackedLayout.h"
#include "StepReductions.h"

#include "tenon/Support/Budget.h"

#include <bit>
#include <compare>

namespace tenon {

/// Maps each state to a representative of its orbit under the symmetries. Threads may share one object.
class Representatives {
public:
  /// The symmetries must outlive this object.
  Representatives(const ProgramSystem &system, const PackedLayout &layout, llvm::ArrayRef<StepSymmetry> symmetries);

  /// Replaces a state by its representative. Appends the numbers of the applied symmetries to `log`, unless that is
  /// null. `scratch` must have room for three states. `Words` is the length of a state, or 0 if it is known only at run
  /// time.
  template <unsigned Words> void canonicalize(uint64_t *state, uint64_t *scratch, std::vector<uint32_t> *log) const {
    for (const UnstartedThread &thread : unstartedThreads)
      if ((state[thread.word] & thread.mask) == thread.initialLocationBits)
        return;
    for (size_t last = 0; last < compiledSymmetries.size(); ++last)
      for (size_t at = last + 1; at-- > 0;) {
        const CompiledSymmetry &move = compiledSymmetries[at];
        unsigned times = move.cycleLength == 2 ? swapIfSmaller<Words>(move, state, scratch)
                                               : rotateToMinimum<Words>(move, state, scratch);
        if (times == 0)
          break;
        if (log)
          log->insert(log->end(), times, at);
      }
  }

  /// Computes the image of a state under the symmetry with this number.
  void apply(size_t symmetry, const uint64_t *state, uint64_t *image) const {
    moveUnrenamedFields<0>(compiledSymmetries[symmetry], state, image);
    renameFieldsAndSort(compiledSymmetries[symmetry], state, image);
  }

  /// For assertions: returns true if replaying the symmetries that canonicalize() logs maps the state to its
  /// representative.
  template <unsigned Words> LLVM_ATTRIBUTE_NOINLINE bool staysInOrbit(const uint64_t *state) const {
    size_t length = words<Words>();
    llvm::SmallVector<uint64_t> chosen(state, state + length), image(chosen), scratch(3 * length);
    std::vector<uint32_t> log;
    canonicalize<Words>(chosen.data(), scratch.data(), &log);
    for (uint32_t symmetry : log) {
      apply(symmetry, image.data(), scratch.data());
      std::copy_n(scratch.begin(), length, image.begin());
    }
    return image == chosen;
  }

  /// Returns the work of canonicalize() for a state that is already a representative.
  Work minCanonicalizationWork() const { return canonicalizationWork; }

private:
  /// Fields that move from one word to another by the same bit rotation.
  struct FieldMove {
    uint32_t sourceWord, targetWord;
    int rotation;
    uint64_t mask;
  };
  struct RenamedField {
    BitField from, to;
    const uint32_t *imageOfValue;
    llvm::SmallVector<std::pair<BitField, const llvm::BitVector *>, 1> exemptions;
  };
  struct SortedSet {
    void sort(uint64_t *state) const;

    BitField length;
    size_t fieldsPerMember;
    std::vector<BitField> items = {};
  };
  struct CompiledSymmetry {
    std::vector<uint64_t> unmovedBits;
    std::vector<FieldMove> fieldMoves;
    std::vector<RenamedField> renamedFields;
    unsigned cycleLength;
    std::vector<SortedSet> setsToSort = {};
  };

  template <unsigned Words> size_t words() const { return Words ? Words : unrenamedBits.size(); }

  /// Computes the image of a state under a symmetry, leaving out the fields whose values are renamed.
  template <unsigned Words>
  void moveUnrenamedFields(const CompiledSymmetry &move, const uint64_t *state, uint64_t *image) const {
    for (size_t w = 0; w < words<Words>(); ++w)
      image[w] = state[w] & move.unmovedBits[w];
    for (const FieldMove &one : move.fieldMoves)
      image[Words == 1 ? 0 : one.targetWord] |=
          std::rotl(state[Words == 1 ? 0 : one.sourceWord] & one.mask, one.rotation);
  }

  static void renameFieldsAndSort(const CompiledSymmetry &move, const uint64_t *state, uint64_t *image) {
    auto valueOf = [&](const BitField &field) { return (state[field.word] & field.mask) >> field.shift; };
    for (const RenamedField &one : move.renamedFields) {
      uint64_t value = valueOf(one.from), renamed = one.imageOfValue[value];
      for (const auto &[field, values] : one.exemptions)
        renamed = (*values)[valueOf(field)] ? value : renamed;
      image[one.to.word] |= renamed << one.to.shift;
    }
    for (const SortedSet &set : move.setsToSort)
      set.sort(image);
  }

  /// Compares the bits in `unrenamedBits` if `isPlain`, and otherwise the remaining bits.
  template <unsigned Words> std::strong_ordering compare(const uint64_t *a, const uint64_t *b, bool isPlain) const {
    for (size_t w = words<Words>(); w-- > 0;)
      if (uint64_t mask = isPlain ? unrenamedBits[w] : ~unrenamedBits[w]; (a[w] ^ b[w]) & mask)
        return (a[w] & mask) <=> (b[w] & mask);
    return std::strong_ordering::equal;
  }

  /// Applies a swap if that makes the state smaller. Like rotateToMinimum(), returns how often it applied the symmetry.
  template <unsigned Words>
  unsigned swapIfSmaller(const CompiledSymmetry &move, uint64_t *state, uint64_t *image) const {
    moveUnrenamedFields<Words>(move, state, image);
    std::strong_ordering order = compare<Words>(image, state, true);
    if (std::is_gt(order))
      return 0;
    renameFieldsAndSort(move, state, image);
    if (std::is_eq(order) && !std::is_lt(compare<Words>(image, state, false)))
      return 0;
    std::copy_n(image, words<Words>(), state);
    return 1;
  }
  template <unsigned Words>
  unsigned rotateToMinimum(const CompiledSymmetry &move, uint64_t *state, uint64_t *scratch) const {
    uint64_t *last = scratch, *image = last + words<Words>(), *least = image + words<Words>();
    auto turn = [&](bool renames) {
      moveUnrenamedFields<Words>(move, last, image);
      if (renames)
        renameFieldsAndSort(move, last, image);
      std::swap(last, image);
    };
    // The first pass ignores the fields whose values are renamed. A second pass is needed only if two rotations then
    // tie.
    for (bool renames = false;; renames = true) {
      std::copy_n(state, words<Words>(), last);
      std::copy_n(state, words<Words>(), least);
      unsigned best = 0;
      bool isTie = false;
      for (unsigned times = 1; times < move.cycleLength; ++times) {
        turn(renames);
        std::strong_ordering order = compare<Words>(last, least, true);
        isTie |= std::is_eq(order);
        if (std::is_lt(renames && std::is_eq(order) ? compare<Words>(last, least, false) : order)) {
          std::copy_n(last, words<Words>(), least);
          best = times;
          isTie = false;
        }
      }
      if (renames || (move.renamedFields.empty() && move.setsToSort.empty())) {
        std::copy_n(least, words<Words>(), state);
        return best;
      }
      if (isTie)
        continue;
      std::copy_n(state, words<Words>(), last);
      for (unsigned times = 0; times < best; ++times)
        turn(true);
      std::copy_n(last, words<Words>(), state);
      return best;
    }
  }

  /// Recognizes in a state that a spawned thread has not started yet. No symmetry may be applied to such a state.
  struct UnstartedThread {
    uint32_t word;
    uint64_t mask, initialLocationBits;
  };

  std::vector<UnstartedThread> unstartedThreads;
  std::vector<CompiledSymmetry> compiledSymmetries;
  std::vector<uint64_t> unrenamedBits; ///< The bits whose values no symmetry renames.
  Work canonicalizationWork = 0;
};

} // namespace tenon

#endif // TENON_LIB_CORE_COMPILEDSTEPS_REPRESENTATIVES_H
