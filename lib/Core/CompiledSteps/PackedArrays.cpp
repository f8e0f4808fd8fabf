//===- PackedArrays.cpp - The instructions for ranges of elements ---------===//

#include "PackedMachine.h"

#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon {

/// Returns how many consecutive elements from this position on, upward or downward, have no bits in the state.
static int64_t countBitlessElementsFrom(const BitVector &spare, int64_t position, bool isUpwards) {
  if (position < 0 || position >= spare.size() || !spare[position])
    return 0;
  if (!isUpwards)
    return position - spare.find_last_unset_in(0, position);
  int64_t next = spare.find_next_unset(position);
  return (next < 0 ? int64_t(spare.size()) : next) - position;
}

/// Copies `count` elements from position `at + shift` to position `at`, allowing overlap like memmove(). Skips a pair
/// of elements if both are in `spare`, and so have no bits in the state. Returns the number of elements copied.
template <typename Read, typename Write>
static int64_t moveElements(int64_t length, int64_t at, int64_t count, int64_t shift, Read read, Write write,
                            const BitVector *spare) {
  auto near = [&](int64_t number) { return std::clamp(number, -PackedMachine::MaxIndex, PackedMachine::MaxIndex); };
  int64_t first = std::max<int64_t>(at, 0), end = std::min(near(at) + near(count), length), moved = 0;
  for (int64_t done = 0; done < end - first;) {
    int64_t position = shift > 0 ? first + done : end - 1 - done, from = position + near(shift);
    if (int64_t run = spare ? std::min(countBitlessElementsFrom(*spare, position, shift > 0),
                                       countBitlessElementsFrom(*spare, from, shift > 0))
                            : 0) {
      done += run;
      continue;
    }
    write(position, from >= 0 && from < length ? read(from) : 0);
    ++done;
    ++moved;
  }
  return moved;
}

int64_t PackedMachine::readElementInState(const uint64_t *from, VariableId variable, int64_t position) {
  if (layout.isStoredAsList(variable))
    return layout.bitSetOfVariable[variable].nextTruePosition(from, position, position, touchedBits.data()) == position;
  return read(layout.fieldsOf(variable)[position], from);
}

int64_t PackedMachine::readElementInBuffer(const ArrayBuffer *buffer, int64_t position) {
  for (;; --buffer) {
    if (std::optional<int64_t> value = buffer->changedValueAt(position))
      return *value;
    if (buffer->base != ArrayBuffer::BaseKind::PreviousBuffer)
      return buffer->base == ArrayBuffer::BaseKind::Filled
                 ? buffer->baseValueOrVariable
                 : readElementInState(state, buffer->baseValueOrVariable, position);
  }
}

/// Returns the least position from `from` to `last` at which a Boolean buffer may be true, or else a greater number.
int64_t PackedMachine::nextTrueInBuffer(const ArrayBuffer &buffer, int64_t from, int64_t last) {
  int64_t ofBase = buffer.base == ArrayBuffer::BaseKind::Variable
                       ? nextTrueElement(buffer.baseValueOrVariable, from, last)
                   : buffer.baseValueOrVariable != 0 ? from
                                                     : last + 1;
  ArrayRef<ArrayBuffer::Change> later = buffer.changesFrom(from);
  return later.empty() ? ofBase : std::min(ofBase, later.front().position);
}

void PackedMachine::writeBuffer(VariableId variable, const ArrayBuffer &buffer) {
  auto length = static_cast<int64_t>(layout.rowLayout.size(variable));
  auto writeBase = [&](int64_t position) {
    work += tuning::WorkOfPackedElementCopy;
    if (!buffer.changedValueAt(position))
      writeElement(variable, position, readElementInBuffer(&buffer, position));
  };
  bool isOwn = buffer.base == ArrayBuffer::BaseKind::Variable && buffer.baseValueOrVariable == variable;
  if (!isOwn && layout.bitSetOfVariable[variable].length != 0) {
    layout.bitSetOfVariable[variable].clear(successor, touchedBits.data());
    for (int64_t at = nextTrueInBuffer(buffer, 0, length - 1); at < length;
         at = nextTrueInBuffer(buffer, at + 1, length - 1))
      writeBase(at);
  } else if (!isOwn) {
    // Skip the trailing elements that have no bits, if their constant value is the same in the variable and the buffer.
    bool isFilled = buffer.base == ArrayBuffer::BaseKind::Filled;
    const PackedLayout::VariableStorage &room = layout.variableStorage[variable];
    bool isSame = isFilled ? room.padding == buffer.baseValueOrVariable
                           : room.padding == layout.variableStorage[buffer.baseValueOrVariable].padding &&
                                 room.storedLength == layout.variableStorage[buffer.baseValueOrVariable].storedLength;
    for (int64_t position = 0; position < (isSame ? room.storedLength : length); ++position)
      writeBase(position);
  }
  // Remove members before adding others, because a set that is stored as a list may only have space for its final
  // members.
  for (bool isSet : {false, true})
    for (auto [position, value] : buffer.changes())
      if ((value != 0) == isSet)
        writeElement(variable, position, value);
  work += tuning::WorkOfPackedElementCopy * buffer.changes().size();
}

/// Performs moveElements() with a single bit shift if all elements lie in one word, as in most lists. Returns false if
/// they do not.
bool PackedMachine::moveWithinWord(VariableId variable, int64_t at, int64_t count, int64_t shift) {
  const PackedLayout::VariableStorage &room = layout.variableStorage[variable];
  if (!room.hasUniformFields || at < 0 || count > room.storedLength - at || shift < -at ||
      shift > room.storedLength - at - count)
    return false;
  const BitField *to = &layout.scalarFields[layout.rowLayout.offset(variable) + at], *from = to + shift;
  if (to->word != to[count - 1].word || from->word != to->word || from[count - 1].word != to->word)
    return false;
  auto bitsOf = [&](const BitField *run) {
    return (run[count - 1].mask | (run[count - 1].mask - 1)) & UINT64_MAX << run->shift;
  };
  uint64_t &word = successor[to->word];
  word = (word & ~bitsOf(to)) | (word & bitsOf(from)) >> from->shift << to->shift;
  touchedBits[to->word] |= bitsOf(to) | bitsOf(from);
  work += tuning::WorkOfPackedElementCopy;
  return true;
}

void PackedMachine::runArrayInstruction(const Instruction &i) {
  int64_t a = registers[i.a];
  auto move = [&](int64_t length, auto read, auto write, const BitVector *spare = nullptr) {
    work +=
        tuning::WorkOfPackedElementCopy * moveElements(length, a, registers[i.b], registers[i.to], read, write, spare);
  };
  auto isInside = [&](int64_t position) { return position >= 0 && position < i.x; };
  switch (i.code) {
  case Opcode::BufferElement:
    registers[i.to] = isInside(a) ? readElementInBuffer(&buffers[registers[i.b]], a) : 0;
    break;
  case Opcode::MoveElements:
    if (registers[i.b] <= 0 || moveWithinWord(i.y, a, registers[i.b], registers[i.to]))
      break;
    if (!layout.isStoredAsList(i.y)) {
      ArrayRef<BitField> cells = layout.fieldsOf(i.y);
      return move(
          std::ssize(cells), [&](int64_t from) { return read(cells[from], successor); },
          [&](int64_t position, int64_t value) { write(cells[position], value); },
          &layout.variableStorage[i.y].paddingOnlyElements);
    }
    move(
        static_cast<int64_t>(layout.rowLayout.size(i.y)),
        [&](int64_t from) { return readElementInState(successor, i.y, from); },
        [&](int64_t position, int64_t value) { writeElement(i.y, position, value); });
    break;
  case Opcode::WriteBuffer:
    writeBuffer(i.y, buffers[a]);
    break;
  case Opcode::FillBuffer:
    buffers[i.y].reset(ArrayBuffer::BaseKind::Filled, a);
    break;
  case Opcode::LoadBuffer:
    buffers[i.y].reset(ArrayBuffer::BaseKind::Variable, i.b);
    break;
  case Opcode::CopyBuffer:
    if (a + 1 == i.y)
      buffers[i.y].reset(ArrayBuffer::BaseKind::PreviousBuffer, 0);
    else
      buffers[i.y] = buffers[a];
    break;
  case Opcode::StoreInBuffer:
    if (isInside(registers[i.b]))
      buffers[i.y].store(registers[i.b], a);
    break;
  case Opcode::MoveInBuffer:
    move(
        i.x, [&](int64_t from) { return readElementInBuffer(&buffers[i.y], from); },
        [&](int64_t position, int64_t value) { buffers[i.y].store(position, value); });
    break;
  default:
    assert(i.code == Opcode::CommitBuffer);
    buffers[i.y].commit(buffers[i.y + 1]);
  }
}

} // namespace tenon
