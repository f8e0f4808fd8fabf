//===- Cells.cpp - Encodes states in BDD variables ------------------------===//

#include "Cells.h"

#include "tenon/Core/CompiledSteps/ListRoom.h"

#include "llvm/ADT/DenseSet.h"
#include "llvm/Support/raw_ostream.h"

using namespace llvm;

namespace tenon::rely {

static Bdd forAllCells(ArrayRef<const Cell *> cells, function_ref<Bdd(const Cell *)> condition) {
  std::vector<Bdd> parts;
  append_range(parts, map_range(cells, condition));
  return allOf(std::move(parts));
}

Words wordsIn(ArrayRef<const Cell *> cells, Row row) {
  Words words;
  for (const Cell *cell : cells)
    (cell->position == Cell::SparePlaces ? words.defaultValue : words.listedElements[cell->position]) =
        cell->value[row];
  return words;
}

Bdd bitsOf(ArrayRef<const Cell *> cells, Row row) {
  return forAllCells(cells, [&](const Cell *cell) { return cell->bits[row]; });
}

Bdd allUnchanged(ArrayRef<const Cell *> cells) {
  return forAllCells(cells, [](const Cell *cell) { return cell->unchanged; });
}

Bdd allInRange(ArrayRef<const Cell *> cells, Row row) {
  return forAllCells(cells, [&](const Cell *cell) { return cell->admits(cell->value[row]); });
}

CellList cellsWithout(CellList cells, ArrayRef<const Cell *> dropped) {
  DenseSet<const Cell *> gone(dropped.begin(), dropped.end());
  llvm::erase_if(cells, [&](const Cell *cell) { return gone.contains(cell); });
  return cells;
}

Bdd renamed(Bdd function, ArrayRef<const Cell *> from, ArrayRef<const Cell *> to, Row row) {
  for (auto [old, fresh] : zip_equal(from, to))
    if (old != fresh)
      function = function.andExists(old->bits[row], old->value[row].equals(fresh->value[row]));
  return function;
}

Bdd oneStepOf(Bdd steps, ArrayRef<const Cell *> cells) {
  auto prefer = [&](const Bdd &condition) {
    if (steps.intersects(condition))
      steps &= condition;
  };
  for (const Cell *cell : cells)
    prefer(cell->unchanged);
  for (Row row : {Before, After})
    for (const Cell *cell : cells) {
      const Word &value = cell->value[row];
      prefer(~value.isNegative());
      for (size_t i = value.width(); i-- > 0;)
        prefer(value[i].iff(value.isNegative()));
    }
  return steps;
}

static Sort scalarSortOf(const ProgramVariable &variable) {
  return variable.sort.kind == SortKind::Array ? variable.sort.elementSort() : variable.sort;
}

bool lacksRange(const ProgramVariable &variable) {
  return scalarSortOf(variable).kind == SortKind::Int && !variable.low;
}

bool Cells::isShortenedLength(const ProgramVariable &variable) const {
  return room != 0 && capacityOfColumn(variable) > room;
}

std::pair<DynamicAPInt, DynamicAPInt> Cells::boundsOf(const ProgramVariable &variable) const {
  Sort sort = scalarSortOf(variable);
  if (isShortenedLength(variable))
    return {DynamicAPInt(0), DynamicAPInt(room)};
  if (variable.low)
    return {variable.low->numerator, variable.high->numerator};
  if (lacksRange(variable))
    return {-powerOfTwo(intBits), powerOfTwo(intBits) - 1};
  return {DynamicAPInt(0), powerOfTwo(sort.kind == SortKind::Bits ? sort.width : 1) - 1};
}

constexpr unsigned DigitsOfShort = 4;

/// With InterleavedBits, a conjunction of conditions on each element takes 2^length nodes. With InterleavedElements, a comparison of two elements takes 2^digits nodes.
Layout layoutOf(unsigned digits, uint64_t length) {
  if (digits <= DigitsOfShort)
    return length > 1 ? Layout::ByElements : Layout::Short;
  return length > digits && digits <= MaxUninterleavedBits ? Layout::ByElements : Layout::ByDigits;
}

static Level levelOf(const Placement &placement, uint64_t cell, unsigned digit, unsigned digits, uint64_t element,
                     uint64_t length) {
  constexpr unsigned Field = 13, LastField = 63 - Placement::BlockBits - 2 * Field;
  bool isShort = digits <= DigitsOfShort;
  uint64_t major = ((placement.share * length + element) << Field) / (placement.shares * length);
  uint64_t minor = isShort ? 0 : (uint64_t(1) << Field) - 1 - digit;
  if (placement.layout == Layout::ByDigits)
    std::swap(major, minor);
  uint64_t last = cell * DigitsOfShort + (isShort ? digits - 1 - digit : 0);
  return (((uint64_t(placement.block) << Field | major) << Field | minor) << LastField | last) << 1;
}

std::string Cells::keyOf(const ProgramVariable &variable) const {
  auto [low, high] = boundsOf(variable);
  std::string key;
  raw_string_ostream(key) << variable.name << ' ' << variable.isShared << ' ' << variable.sort.length << ' ' << low
                          << ' ' << high;
  return key;
}

unsigned Cells::digitsOf(const ProgramVariable &variable) const {
  auto [low, high] = boundsOf(variable);
  return std::max(Word(low).width(), Word(high).width()) - (low >= 0);
}

uint64_t Cells::countScalarsOf(const ProgramVariable &variable) const {
  return std::max<uint64_t>(variable.sort.length, 1) - spareElementsOf(variable, room).count();
}

void Cells::place(const ProgramVariable &variable, Placement placement) {
  if (known.try_emplace(keyOf(variable), Entry{placement, count}).second)
    count += std::max<uint64_t>(variable.sort.length, 1);
}

std::optional<Placement> Cells::placementOf(const ProgramVariable &variable) const {
  auto entry = known.find(keyOf(variable));
  return entry == known.end() ? std::nullopt : std::optional(entry->second.placement);
}

static Cell cellOfSparePlaces(const Word &padding) {
  Bdd always = Bdd::of(true);
  return {Cell::SparePlaces, {padding, padding}, {always, always}, 0, padding, padding, always, /*isShortened=*/true};
}

void Cells::makeCells(const ProgramVariable &variable, Entry &entry) {
  uint64_t length = std::max<uint64_t>(variable.sort.length, 1);
  BitVector kept = spareElementsOf(variable, room);
  kept.resize(length);
  kept.flip();
  auto [low, high] = boundsOf(variable);
  for (unsigned element : kept.set_bits()) {
    Cell &cell = entry.cells.emplace_back();
    cell.position = element;
    cell.isShortened = isShortenedLength(variable);
    cell.low = Word(low);
    cell.high = Word(high);
    cell.bitCount = digitsOf(variable);
    for (Row row : {Before, After}) {
      std::vector<Bdd> digits(cell.bitCount);
      for (unsigned i = 0; i < cell.bitCount; ++i)
        digits[i] =
            table.bit(levelOf(entry.placement, entry.firstNumber + element, i, cell.bitCount, element, length) | row);
      cell.bits[row] = allOf(digits);
      if (low >= 0)
        digits.emplace_back();
      cell.value[row] = Word(std::move(digits));
    }
    cell.unchanged = cell.value[Before].equals(cell.value[After]);
  }
  if (!kept.all())
    entry.cells.push_back(cellOfSparePlaces(Word(leastValue(variable).elements.front().numerator)));
}

CellList Cells::of(const ProgramVariable &variable) {
  hasInts |= lacksRange(variable);
  greatestCapacity = std::max(greatestCapacity, capacityOfColumn(variable));
  std::string key = keyOf(variable);
  if (!known.contains(key)) {
    Layout layout = layoutOf(digitsOf(variable), countScalarsOf(variable));
    place(variable, {blocksOfInputs[layout], layout});
  }
  Entry &entry = known.at(key);
  if (entry.cells.empty())
    makeCells(variable, entry);
  CellList list;
  append_range(list, make_pointer_range(entry.cells));
  return list;
}

CellList Cells::unshortenedOf(const ProgramVariable &variable) {
  ProgramVariable whole = variable;
  whole.name += " in full";
  whole.written = nullptr;
  // Put a list's length first in the variable order, since it determines which elements are in use. With the length after the elements, a BDD would need a node for each subset of the slots.
  if (isShortenedLength(variable))
    place(whole, {/*block=*/0, layoutOf(digitsOf(whole), countScalarsOf(whole))});
  else if (std::optional<Placement> placement = placementOf(variable))
    place(whole, *placement);
  return of(whole);
}

} // namespace tenon::rely
