//===- Cells.h - The bits of the scalars of a state -----------------------===//

#ifndef TENON_LIB_ENGINES_RELYGUARANTEE_CELLS_H
#define TENON_LIB_ENGINES_RELYGUARANTEE_CELLS_H

#include "Word.h"

#include "tenon/Core/Program/Program.h"

#include <array>
#include <map>

namespace tenon::rely {

/// One scalar, before and after a step. One more cell stands for all spare places of a variable.
struct Cell {
  static constexpr int64_t SparePlaces = -1;
  int64_t position = 0; ///< Among the elements of its variable.
  std::array<Word, 2> value;
  std::array<Bdd, 2> bits; ///< The conjunction of its bits.
  unsigned bitCount = 0;
  Word low, high;
  Bdd stays;
  /// It lacks the values that only a list beyond Cells::room would give it. A spare place has just one value left.
  bool isShortened = false;

  Bdd truth(Row row) const { return value[row][0]; }
  Bdd admits(const Word &word) const { return word.isWithin(low, high); }
};
using CellList = std::vector<const Cell *>;

/// The value of the variable that has these cells.
Words wordsIn(llvm::ArrayRef<const Cell *> cells, Row row);
Bdd bitsOf(llvm::ArrayRef<const Cell *> cells, Row row);
inline Bdd bitsOf(llvm::ArrayRef<const Cell *> cells) {
  return bitsOf(cells, Before) & bitsOf(cells, After);
}
Bdd allStay(llvm::ArrayRef<const Cell *> cells);
Bdd allInRange(llvm::ArrayRef<const Cell *> cells, Row row);
inline bool isAnyShortened(llvm::ArrayRef<const Cell *> cells) {
  return llvm::any_of(cells, std::mem_fn(&Cell::isShortened));
}
CellList cellsWithout(CellList cells, llvm::ArrayRef<const Cell *> dropped);
/// A function of the cells `from` in one row, as one of the cells `to`.
Bdd renamed(Bdd function, llvm::ArrayRef<const Cell *> from, llvm::ArrayRef<const Cell *> to, Row row = Before);
/// Narrows a set of steps to one. It changes few cells, and their values are near to zero.
Bdd oneStepOf(Bdd steps, llvm::ArrayRef<const Cell *> cells);

/// Whether a variable holds numbers of the type `int` without a range.
bool lacksRange(const ProgramVariable &variable);

/// How the bits of the variables in one block of the order are mixed.
enum class Layout : uint8_t {
  Short,      ///< The bits of a scalar stand together.
  ByDigits,   ///< Like digits stand side by side, or else a comparison would need a node for each value.
  ByElements, ///< The elements at like positions of arrays stand side by side.
};
/// A diagram cannot afford a node for each value of a longer number.
constexpr unsigned MostDigitsApart = 12;
/// The layout for so many scalars with so many digits.
Layout layoutOf(unsigned digits, uint64_t length);

/// Where the bits of a variable stand in the order.
struct Placement {
  static constexpr unsigned BlockBits = 11;
  uint32_t block = 0;
  Layout layout = Layout::Short;
  uint32_t share = 0, shares = 1; ///< It counts as this one of so many equal parts of an array.
};

/// Gives out the cells of all premises of a proof. Variables with the same name and type get the same ones, so the
/// diagrams of two premises can be compared.
class Cells {
public:
  Cells(BddTable &table, unsigned digitsOfInt, unsigned room) : digitsOfInt(digitsOfInt), room(room), table(table) {}
  /// The cells of the elements in their order, and then that of the spare places, if there are any. A variable that has
  /// not been placed stands with the inputs.
  CellList of(const ProgramVariable &variable);
  /// Other cells for the same variable, which have room for its whole capacity.
  CellList unshortenedOf(const ProgramVariable &variable);
  /// Two variables have the same cells if they have the same key.
  std::string keyOf(const ProgramVariable &variable) const;
  unsigned digitsOf(const ProgramVariable &variable) const;
  /// Whether a variable has the lengths of lists whose capacity is beyond the room.
  bool isShortenedLength(const ProgramVariable &variable) const;
  /// How many scalars of a variable get bits. The spare places of a list do not.
  uint64_t countScalarsOf(const ProgramVariable &variable) const;

  /// Only the first call for a variable counts. Within a block, it comes behind those that were placed earlier.
  void place(const ProgramVariable &variable, Placement placement);
  std::optional<Placement> placementOf(const ProgramVariable &variable) const;
  /// A block in front of all that were given out so far. Once none is left, it is the foremost again.
  uint32_t newBlock() { return firstBlock -= firstBlock > 0; }

  std::map<Layout, uint32_t> blocksOfInputs;
  const unsigned digitsOfInt; ///< An `int` without a range gets the values from -2^this to 2^this - 1.
  const unsigned room;        ///< Unless it is 0, the cells of a list or a sorted set hold only so many members.
  bool hasInts = false;
  unsigned greatestCapacity = 0; ///< Of the lists that have got cells.

private:
  struct Entry {
    Placement placement;
    uint64_t firstNumber = 0;
    std::vector<Cell> cells = {}; ///< They are made at their first use.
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
