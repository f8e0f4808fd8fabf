//===- StateEncoding.h - Encodes states in BDD variables ------------------===//

#ifndef TENON_LIB_ENGINES_RELYGUARANTEE_STATEENCODING_H
#define TENON_LIB_ENGINES_RELYGUARANTEE_STATEENCODING_H

#include "Word.h"

#include "tenon/Core/Program/Program.h"

#include <array>
#include <map>

namespace tenon::rely {

/// The BDD encoding of one scalar variable or array element, before and after a step. List slots beyond the encoded
/// length get no bits: one constant BddScalar per variable, the *padding*, represents them all.
struct BddScalar {
  static constexpr int64_t PaddingIndex = -1;
  int64_t elementIndex = 0; ///< The index among the elements of its variable.
  std::array<Word, 2> value;
  std::array<Bdd, 2> bitCube; ///< The cube of the scalar's BDD variables, before and after a step.
  unsigned bitCount = 0;
  Word minValue, maxValue;
  Bdd unchangedRelation;
  /// True if the encoding omits values that occur only in lists longer than StateEncoding::maxListLength. That applies
  /// to the length of such a list, and to the padding, which has just one value.
  bool isTruncated = false;

  Bdd asBoolean(TimeFrame frame) const { return value[frame][0]; }
  Bdd isInRange(const Word &word) const { return word.isWithin(minValue, maxValue); }
};
using BddScalarList = std::vector<const BddScalar *>;

/// Returns the symbolic value of the variable that consists of these scalars.
SymbolicValue symbolicValueOf(llvm::ArrayRef<const BddScalar *> scalars, TimeFrame frame);
Bdd bitCubeOf(llvm::ArrayRef<const BddScalar *> scalars, TimeFrame frame);
inline Bdd bitCubeOf(llvm::ArrayRef<const BddScalar *> scalars) {
  return bitCubeOf(scalars, Before) & bitCubeOf(scalars, After);
}
Bdd allUnchanged(llvm::ArrayRef<const BddScalar *> scalars);
Bdd allInRange(llvm::ArrayRef<const BddScalar *> scalars, TimeFrame frame);
inline bool isAnyTruncated(llvm::ArrayRef<const BddScalar *> scalars) {
  return llvm::any_of(scalars, std::mem_fn(&BddScalar::isTruncated));
}
BddScalarList scalarsWithout(BddScalarList scalars, llvm::ArrayRef<const BddScalar *> dropped);
/// Substitutes the BDD variables of `to` for those of `from` in a function, either before or after the step.
Bdd substituteScalars(Bdd function, llvm::ArrayRef<const BddScalar *> from, llvm::ArrayRef<const BddScalar *> to,
                      TimeFrame frame = Before);
/// Picks one step from a set of steps, preferring few changed scalars and values near zero.
Bdd pickOneStep(Bdd steps, llvm::ArrayRef<const BddScalar *> scalars);

/// Returns true if a variable holds numbers of the type `int` without a range.
bool isUnboundedInt(const ProgramVariable &variable);

/// How the bits of the variables in one block of the order are interleaved.
enum class BitLayout : uint8_t {
  Contiguous,      ///< The bits of each scalar are adjacent.
  InterleavedBits, ///< Bits of equal significance in different scalars are adjacent. Otherwise comparing two scalars
                   ///< would need a node for each value.
  InterleavedElements, ///< Array elements with the same index are adjacent.
};
/// Returns the layout for `length` scalars of `digits` bits each.
BitLayout layoutOf(unsigned digits, uint64_t length);

/// The position of a program variable's bits in the BDD variable order.
struct OrderPosition {
  static constexpr unsigned BlockNumberBits = 11;
  uint32_t block = 0;
  BitLayout layout = BitLayout::Contiguous;
  /// The variables of several equal threads are ordered like one array, of which this variable is slice `sliceIndex` of
  /// `sliceCount`.
  uint32_t sliceIndex = 0, sliceCount = 1;
};

/// Allocates the BDD variables for all premises of a proof. Program variables with the same name and type get the same
/// BDD variables, so the diagrams of two premises can be compared.
class StateEncoding {
public:
  StateEncoding(BddTable &table, unsigned intBits, unsigned room)
      : intBits(intBits), maxListLength(room), table(table) {}
  /// Returns the encodings of the variable's elements in order, followed by the padding if some list slots are not
  /// encoded. A variable without a position in the order is placed next to the inputs of steps.
  BddScalarList scalarsOf(const ProgramVariable &variable);
  /// Returns a second, separate encoding of the variable, in which lists have their full capacity.
  BddScalarList fullCapacityScalarsOf(const ProgramVariable &variable);
  /// Returns a key such that variables with the same key share their BDD variables.
  std::string keyOf(const ProgramVariable &variable) const;
  unsigned bitsPerScalar(const ProgramVariable &variable) const;
  /// Returns true if a variable holds the lengths of lists whose capacity exceeds `maxListLength`.
  bool isTruncatedListLength(const ProgramVariable &variable) const;
  /// Returns the number of a variable's scalars that get BDD variables. List slots beyond `maxListLength` get none.
  uint64_t countEncodedScalars(const ProgramVariable &variable) const;

  /// Places a variable in the order, after the earlier ones in its block. Only the first call for a variable counts.
  void placeInOrder(const ProgramVariable &variable, OrderPosition placement);
  std::optional<OrderPosition> orderPositionOf(const ProgramVariable &variable) const;
  /// Returns a new block of the BDD variable order, which precedes all existing blocks. When the block numbers run out,
  /// returns block 0 again.
  uint32_t prependOrderBlock() { return firstBlock -= firstBlock > 0; }

  std::map<BitLayout, uint32_t> inputBlockOfLayout;
  const unsigned intBits; ///< An `int` without a range is encoded with the values from -2^intBits to 2^intBits - 1.
  const unsigned maxListLength; ///< If nonzero, only this many elements of a list or sorted set are encoded.
  bool hasUnboundedInts = false;
  unsigned greatestListCapacity = 0; ///< The greatest declared capacity of any list that is encoded in BDD variables.

private:
  struct EncodedVariable {
    OrderPosition orderPosition;
    uint64_t firstScalarIndex = 0;
    std::vector<BddScalar> scalars = {}; ///< The variable's encoding, which is created on first use.
  };

  std::pair<llvm::DynamicAPInt, llvm::DynamicAPInt> boundsOf(const ProgramVariable &variable) const;
  void createScalars(const ProgramVariable &variable, EncodedVariable &entry);

  BddTable &table;
  std::map<std::string, EncodedVariable> variablesByKey;
  uint32_t firstBlock = (1 << OrderPosition::BlockNumberBits) - 1;
  uint64_t placedScalarCount = 0;
};

} // namespace tenon::rely

#endif // TENON_LIB_ENGINES_RELYGUARANTEE_STATEENCODING_H
