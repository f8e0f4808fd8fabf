//===- Cells.h - Encodes states in BDD variables --------------------------===//

#ifndef TENON_LIB_ENGINES_RELYGUARANTEE_CELLS_H
#define TENON_LIB_ENGINES_RELYGUARANTEE_CELLS_H

#include "Word.h"

#include "tenon/Core/Program/Program.h"

#include <array>
#include <map>

namespace tenon::rely {

/// The BDD encoding of one scalar variable or array element, before and after a step. List slots beyond the encoded length get no bits: one constant BddScalar per variable, the *padding*, represents them all.
struct Cell {
  static constexpr int64_t SparePlaces = -1;
  int64_t position = 0; ///< The index among the elements of its variable.
  std::array<Word, 2> value;
  std::array<Bdd, 2> bits; ///< The cube of the scalar's BDD variables, before and after a step.
  unsigned bitCount = 0;
  Word low, high;
  Bdd unchanged;
  /// True if the encoding omits values that occur only in lists longer than StateEncoding::maxListLength. That applies to the length of such a list, and to the padding, which has just one value.
  bool isShortened = false;

  Bdd truth(Row row) const { return value[row][0]; }
  Bdd admits(const Word &word) const { return word.isWithin(low, high); }
};
using CellList = std::vector<const Cell *>;

/// Returns the symbolic value of the variable that consists of these scalars.
Words wordsIn(llvm::ArrayRef<const Cell *> cells, Row row);
Bdd bitsOf(llvm::ArrayRef<const Cell *> cells, Row row);
inline Bdd bitsOf(llvm::ArrayRef<const Cell *> cells) {
  return bitsOf(cells, Before) & bitsOf(cells, After);
}
Bdd allUnchanged(llvm::ArrayRef<const Cell *> cells);
Bdd allInRange(llvm::ArrayRef<const Cell *> cells, Row row);
inline bool isAnyShortened(llvm::ArrayRef<const Cell *> cells) {
  return llvm::any_of(cells, std::mem_fn(&Cell::isShortened));
}
CellList cellsWithout(CellList cells, llvm::ArrayRef<const Cell *> dropped);
/// Substitutes the BDD variables of `to` for those of `from` in a function, either before or after the step.
Bdd renamed(Bdd function, llvm::ArrayRef<const Cell *> from, llvm::ArrayRef<const Cell *> to, Row row = Before);
/// Picks one step from a set of steps, preferring few changed scalars and values near zero.
Bdd oneStepOf(Bdd steps, llvm::ArrayRef<const Cell *> cells);

/// Returns true if a variable holds numbers of the type `int` without a range.
bool lacksRange(const ProgramVariable &variable);

/// How the bits of the variables in one block of the order are interleaved.
enum class Layout : uint8_t {
  Short,      ///< The bits of each scalar are adjacent.
  ByDigits, ///< Bits of equal significance in different scalars are adjacent. Otherwise comparing two scalars would need a node for each value.
  ByElements, ///< Array elements with the same index are adjacent.
};
constexpr unsigned MaxUninterleavedBits = 12;
/// Returns the layout for `length` scalars of `digits` bits each.
Layout layoutOf(unsigned digits, uint64_t length);

/// The position of a program variable's bits in the BDD variable order.
struct Placement {
  static constexpr unsigned BlockBits = 11;
  uint32_t block = 0;
  Layout layout = Layout::Short;
  /// The variables of several equal threads are ordered like one array, of which this variable is slice `sliceIndex` of `sliceCount`.
  uint32_t share = 0, shares = 1;
};

/// Allocates the BDD variables for all premises of a proof. Program variables with the same name and type get the same BDD variables, so the diagrams of two premises can be compared.
class Cells {
public:
  Cells(BddTable &table, unsigned intBits, unsigned room) : intBits(intBits), room(room), table(table) {}
  /// Returns the encodings of the variable's elements in order, followed by the padding if some list slots are not encoded. A variable without a position in the order is placed next to the inputs of steps.
  CellList of(const ProgramVariable &variable);
  /// Returns a second, separate encoding of the variable, in which lists have their full capacity.
  CellList unshortenedOf(const ProgramVariable &variable);
  /// Returns a key such that variables with the same key share their BDD variables.
  std::string keyOf(const ProgramVariable &variable) const;
  unsigned digitsOf(const ProgramVariable &variable) const;
  /// Returns true if a variable holds the lengths of lists whose capacity exceeds `maxListLength`.
  bool isShortenedLength(const ProgramVariable &variable) const;
  /// Returns the number of a variable's scalars that get BDD variables. List slots beyond `maxListLength` get none.
  uint64_t countScalarsOf(const ProgramVariable &variable) const;

  /// Places a variable in the order, after the earlier ones in its block. Only the first call for a variable counts.
  void place(const ProgramVariable &variable, Placement placement);
  std::optional<Placement> placementOf(const ProgramVariable &variable) const;
  /// Returns a new block of the BDD variable order, which precedes all existing blocks. When the block numbers run out, returns block 0 again.
  uint32_t newBlock() { return firstBlock -= firstBlock > 0; }

  std::map<Layout, uint32_t> blocksOfInputs;
  const unsigned intBits; ///< An `int` without a range is encoded with the values from -2^intBits to 2^intBits - 1.
  const unsigned room; ///< If nonzero, only this many elements of a list or sorted set are encoded.
  bool hasInts = false;
  unsigned greatestCapacity = 0; ///< The greatest declared capacity of any list that is encoded in BDD variables.

private:
  struct Entry {
    Placement placement;
    uint64_t firstNumber = 0;
    std::vector<Cell> cells = {}; ///< The variable's encoding, which is created on first use.
  };

  std::pair<llvm::DynamicAPInt, llvm::DynamicAPInt> boundsOf(const ProgramVariable &variable) const;
  void makeCells(const ProgramVariable &variable, Entry &entry);

  BddTable &table;
  std::map<std::string, Entry> known;
  uint32_t firstBlock = (1 << Placement::BlockBits) - 1;
  uint64_t count = 0;
};

} // namespace tenon::rely

#endif // TENON_LIB_ENGINES_RELYGUARANTEE_CELLS_H
