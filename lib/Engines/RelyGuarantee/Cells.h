//===- Cells.h - Encodes the scalars of a state in BDD variables ----------===//

#ifndef TENON_LIB_ENGINES_RELYGUARANTEE_CELLS_H
#define TENON_LIB_ENGINES_RELYGUARANTEE_CELLS_H

#include "Word.h"

#include "tenon/Core/Program/Program.h"

#include <array>
#include <map>

namespace tenon::rely {

/// The BDD encoding of one scalar, before and after a step. One extra cell stands for all spare places (unused list
/// slots) of a variable.
struct Cell {
  static constexpr int64_t SparePlaces = -1;
  int64_t position = 0; ///< The index among the elements of its variable.
  std::array<Word, 2> value;
  std::array<Bdd, 2> bits; ///< The cube of its bits, before and after a step.
  unsigned bitCount = 0;
  Word low, high;
  Bdd unchanged;
  /// True if the cell omits the values that only occur in lists longer than Cells::room. A cell for spare places has
  /// just one value.
  bool isShortened = false;

  Bdd truth(Row row) const { return value[row][0]; }
  Bdd admits(const Word &word) const { return word.isWithin(low, high); }
};
using CellList = std::vector<const Cell *>;

/// Returns the value of the variable that has these cells.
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
/// Renames the cells `from` to the cells `to` in one row of a function.
Bdd renamed(Bdd function, llvm::ArrayRef<const Cell *> from, llvm::ArrayRef<const Cell *> to, Row row = Before);
/// Picks one step from a set of steps, preferring few changed cells and values near zero.
Bdd oneStepOf(Bdd steps, llvm::ArrayRef<const Cell *> cells);

/// Returns true if a variable holds numbers of the type `int` without a range.
bool lacksRange(const ProgramVariable &variable);

/// How the bits of the variables in one block of the order are interleaved.
enum class Layout : uint8_t {
  Short,      ///< The bits of each scalar are adjacent.
  ByDigits,   ///< Bits of equal significance are adjacent, or a comparison would need a node for each value.
  ByElements, ///< Array elements with the same index are adjacent.
};
/// The most bits for which a diagram can afford a node for each value of a number.
constexpr unsigned MaxUninterleavedBits = 12;
/// Returns the layout for `length` scalars of `digits` bits each.
Layout layoutOf(unsigned digits, uint64_t length);

/// The position of a variable's bits in the order.
struct Placement {
  static constexpr unsigned BlockBits = 11;
  uint32_t block = 0;
  Layout layout = Layout::Short;
  /// The variable is ordered as part number `share` of an array with `shares` equal parts.
  uint32_t share = 0, shares = 1;
};

/// Allocates the cells of all premises of a proof. Variables with the same name and type get the same cells, so the
/// diagrams of two premises can be compared.
class Cells {
public:
  Cells(BddTable &table, unsigned intBits, unsigned room) : intBits(intBits), room(room), table(table) {}
  /// Returns the cells of the variable's elements in order, and then that of the spare places, if any. A variable that
  /// has not been placed goes with the inputs.
  CellList of(const ProgramVariable &variable);
  /// Returns separate cells for the same variable that hold its whole capacity.
  CellList unshortenedOf(const ProgramVariable &variable);
  /// Returns a key such that variables with the same key have the same cells.
  std::string keyOf(const ProgramVariable &variable) const;
  unsigned digitsOf(const ProgramVariable &variable) const;
  /// Returns true if a variable holds the lengths of lists whose capacity exceeds `room`.
  bool isShortenedLength(const ProgramVariable &variable) const;
  /// Returns the number of a variable's scalars that get bits. The spare places of a list get none.
  uint64_t countScalarsOf(const ProgramVariable &variable) const;

  /// Places a variable in the order, after the earlier ones in its block. Only the first call for a variable counts.
  void place(const ProgramVariable &variable, Placement placement);
  std::optional<Placement> placementOf(const ProgramVariable &variable) const;
  /// Returns a new block before all blocks so far. When none is left, it returns the first block again.
  uint32_t newBlock() { return firstBlock -= firstBlock > 0; }

  std::map<Layout, uint32_t> blocksOfInputs;
  const unsigned intBits; ///< An `int` without a range gets the values from -2^this to 2^this - 1.
  const unsigned room;    ///< If nonzero, the cells of a list or sorted set hold only this many elements.
  bool hasInts = false;
  unsigned greatestCapacity = 0; ///< The greatest capacity of any list that has cells.

private:
  struct Entry {
    Placement placement;
    uint64_t firstNumber = 0;
    std::vector<Cell> cells = {}; ///< Created on first use.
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
