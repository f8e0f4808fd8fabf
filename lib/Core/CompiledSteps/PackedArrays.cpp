//===- PackedArrays.cpp - The instructions for ranges of elements ---------===//

#include "PackedMachine.h"

using namespace llvm;

namespace tenon {

static constexpr Work WorkOfElement = 4;

/// Returns how many consecutive elements from this position on, upward or downward, have no bits in the state.
static int64_t spareRunAt(const BitVector &spare, int64_t position, bool isUpwards) {
  if (position < 0 || position >= spare.size() || !spare[position])
    return 0;
  if (!isUpwards)
    return position - spare.find_last_unset_in(0, position);
  int64_t next = spare.find_next_unset(position);
  return (next < 0 ? int64_t(spare.size()) : next) - position;
}

/// Copies `count` elements from position `at + shift` to position `at`, allowing overlap like memmove(). Skips a pair of
/// elements if both are in `spare`, and so have no bits in the state. Returns the number of elements copied.
template <typename Read, typename Write>
static int64_t moveElements(int64_t length, int64_t at, int64_t count, int64_t shift, Read read, Write write,
                            const BitVector *spare) {
  auto near = [&](int64_t number) { return std::clamp(number, -PackedMachine::MaxIndex, PackedMachine::MaxIndex); };
  int64_t first = std::max<int64_t>(at, 0), end = std::min(near(at) + near(count), length), moved = 0;
  for (int64_t done = 0; done < end - first;) {
    int64_t position = shift > 0 ? first + done : end - 1 - done, from = position + near(shift);
    if (int64_t run =
            spare ? std::min(spareRunAt(*spare, position, shift > 0), spareRunAt(*spare, from, shift > 0)) : 0) {
      done += run;
      continue;
    }
    write(position, from >= 0 && from < length ? read(from) : 0);
    ++done;
    ++moved;
  }
  return moved;
}

int64_t PackedMachine::elementIn(const uint64_t *from, VariableId variable, int64_t position) {
  if (layout.isStoredAsList(variable))
    return layout.flags[variable].next(from, position, position, touchedBits.data()) == position;
  return read(layout.cellsOf(variable)[position], from);
}

int64_t PackedMachine::elementOf(const ArrayBuffer *buffer, int64_t position) {
  for (;; --buffer) {
    if (std::optional<int64_t> value = buffer->changeAt(position))
      return *value;
    if (buffer->base != ArrayBuffer::Base::Previous)
      return buffer->base == ArrayBuffer::Base::Filled ? buffer->number : elementIn(state, buffer->number, position);
  }
}

/// Returns the least position from `from` to `last` at which a Boolean buffer may be true, or else a greater number.
int64_t PackedMachine::nextInBuffer(const ArrayBuffer &buffer, int64_t from, int64_t last) {
  int64_t ofBase = buffer.base == ArrayBuffer::Base::Variable ? nextFlag(buffer.number, from, last)
                   : buffer.number != 0                       ? from
                                                              : last + 1;
  ArrayRef<ArrayBuffer::Change> later = buffer.changesFrom(from);
  return later.empty() ? ofBase : std::min(ofBase, later.front().position);
}

void PackedMachine::writeBuffer(VariableId variable, const ArrayBuffer &buffer) {
  auto length = static_cast<int64_t>(layout.rows.size(variable));
  auto writeBase = [&](int64_t position) {
    work += WorkOfElement;
    if (!buffer.changeAt(position))
      writeElement(variable, position, elementOf(&buffer, position));
  };
  bool isOwn = buffer.base == ArrayBuffer::Base::Variable && buffer.number == variable;
  if (!isOwn && layout.flags[variable].length != 0) {
    layout.flags[variable].clear(successor, touchedBits.data());
    for (int64_t at = nextInBuffer(buffer, 0, length - 1); at < length; at = nextInBuffer(buffer, at + 1, length - 1))
      writeBase(at);
  } else if (!isOwn) {
    // Skip the trailing elements that have no bits, if their constant value is the same in the variable and the buffer.
    bool isFilled = buffer.base == ArrayBuffer::Base::Filled;
    const PackedLayout::Room &room = layout.rooms[variable];
    bool isSame =
        isFilled ? room.padding == buffer.number
                 : room.padding == layout.rooms[buffer.number].padding && room.end == layout.rooms[buffer.number].end;
    for (int64_t position = 0; position < (isSame ? room.end : length); ++position)
      writeBase(position);
  }
  // Remove members before adding others, because a set that is stored as a list may only have space for its final members.
  for (bool isSet : {false, true})
    for (auto [position, value] : buffer.changes())
      if ((value != 0) == isSet)
        writeElement(variable, position, value);
  work += WorkOfElement * buffer.changes().size();
}

/// Performs moveElements() with a single bit shift if all elements lie in one word, as in most lists. Returns false if
/// they do not.
bool PackedMachine::moveWithinWord(VariableId variable, int64_t at, int64_t count, int64_t shift) {
  const PackedLayout::Room &room = layout.rooms[variable];
  if (!room.hasUniformCells || at < 0 || count > room.end - at || shift < -at || shift > room.end - at - count)
    return false;
  const BitField *to = &layout.cells[layout.rows.offset(variable) + at], *from = to + shift;
  if (to->word != to[count - 1].word || from->word != to->word || from[count - 1].word != to->word)
    return false;
  auto bitsOf = [&](const BitField *run) {
    return (run[count - 1].mask | (run[count - 1].mask - 1)) & UINT64_MAX << run->shift;
  };
  uint64_t &word = successor[to->word];
  word = (word & ~bitsOf(to)) | (word & bitsOf(from)) >> from->shift << to->shift;
  touchedBits[to->word] |= bitsOf(to) | bitsOf(from);
  work += WorkOfElement;
  return true;
}

void PackedMachine::runOnArrays(const Instruction &i) {
  int64_t a = registers[i.a];
  auto move = [&](int64_t length, auto read, auto write, const BitVector *spare = nullptr) {
    work += WorkOfElement * moveElements(length, a, registers[i.b], registers[i.to], read, write, spare);
  };
  auto isInside = [&](int64_t position) { return position >= 0 && position < i.x; };
  switch (i.code) {
  case Opcode::BufferElement:
    registers[i.to] = isInside(a) ? elementOf(&buffers[registers[i.b]], a) : 0;
    break;
  case Opcode::MoveCells:
    if (registers[i.b] <= 0 || moveWithinWord(i.y, a, registers[i.b], registers[i.to]))
      break;
    if (!layout.isStoredAsList(i.y)) {
      ArrayRef<BitField> cells = layout.cellsOf(i.y);
      return move(
          std::ssize(cells), [&](int64_t from) { return read(cells[from], successor); },
          [&](int64_t position, int64_t value) { write(cells[position], value); }, &layout.rooms[i.y].spare);
    }
    move(
        static_cast<int64_t>(layout.rows.size(i.y)), [&](int64_t from) { return elementIn(successor, i.y, from); },
        [&](int64_t position, int64_t value) { writeElement(i.y, position, value); });
    break;
  case Opcode::WriteBuffer:
    writeBuffer(i.y, buffers[a]);
    break;
  case Opcode::BufferFills:
    buffers[i.y].reset(ArrayBuffer::Base::Filled, a);
    break;
  case Opcode::BufferLoads:
    buffers[i.y].reset(ArrayBuffer::Base::Variable, i.b);
    break;
  case Opcode::BufferCopies:
    if (a + 1 == i.y)
      buffers[i.y].reset(ArrayBuffer::Base::Previous, 0);
    else
      buffers[i.y] = buffers[a];
    break;
  case Opcode::BufferStores:
    if (isInside(registers[i.b]))
      buffers[i.y].store(registers[i.b], a);
    break;
  case Opcode::BufferMoves:
    move(
        i.x, [&](int64_t from) { return elementOf(&buffers[i.y], from); },
        [&](int64_t position, int64_t value) { buffers[i.y].store(position, value); });
    break;
  default:
    assert(i.code == Opcode::BufferCommits);
    buffers[i.y].commit(buffers[i.y + 1]);
  }
}

} // namespace tenon
