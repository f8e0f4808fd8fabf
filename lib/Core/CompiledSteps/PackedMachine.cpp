//===- PackedMachine.cpp - The interpreter of packed code -----------------===//

#include "PackedMachine.h"

#include "tenon/Core/Program/TermInterpreter.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/bit.h"

using namespace llvm;

namespace tenon {

/// The limit on the loop iterations of one step in one state, if they run in the much slower TermInterpreter.
static constexpr int64_t MaxInterpretedIterations = tuning::MaxLoopIterationsPerStep / 32;

//===----------------------------------------------------------------------===//
// Instructions
//===----------------------------------------------------------------------===//

static std::optional<int64_t> checkedPower(int64_t base, int64_t exponent) {
  int64_t result = exponent >= 0;
  for (; exponent > 0; exponent /= 2)
    if ((exponent % 2 != 0 && __builtin_mul_overflow(result, base, &result)) ||
        (exponent > 1 && __builtin_mul_overflow(base, base, &base)))
      return std::nullopt;
  return result;
}

/// Applies an operator like applyScalar(), but on 64-bit numbers. Gives up on overflow.
int64_t PackedMachine::applyOperator(TermOp op, unsigned width, int64_t a, int64_t b) {
  switch (op) {
  case TermOp::Minimum:
    return std::min(a, b);
  case TermOp::Maximum:
    return std::max(a, b);
  case TermOp::Add:
    return add(a, b);
  case TermOp::Multiply:
    return multiply(a, b);
  case TermOp::Negate:
    return a == INT64_MIN ? giveUp() : -a;
  case TermOp::Divide:
    return b == 0 ? 0 : a == INT64_MIN ? giveUp() : a / b;
  case TermOp::Remainder:
    return b == 0 ? a : b == -1 ? 0 : a % b;
  case TermOp::BitAnd:
    return a & b;
  case TermOp::BitOr:
    return a | b;
  case TermOp::BitXor:
    return a ^ b;
  case TermOp::BitNot:
    return ~a;
  case TermOp::ShiftLeft:
    if (b < 0 || a == 0 || (width != 0 && b >= width))
      return 0;
    return b > 62 ? giveUp() : multiply(a, int64_t(1) << b);
  case TermOp::ShiftRight:
    return b < 0 ? 0 : a >> std::min<int64_t>(b, 63);
  case TermOp::Power:
    if (std::optional<int64_t> power = checkedPower(a, b))
      return *power;
    return giveUp();
  case TermOp::BitsToInt:
  case TermOp::IntToBits:
    return a;
  default:
    return giveUp();
  }
}

void PackedMachine::writeElement(VariableId variable, int64_t index, int64_t value) {
  if (!layout.isStoredAsList(variable))
    write(layout.fieldsOf(variable)[index], value);
  else if (!layout.bitSetOfVariable[variable].set(successor, index, value != 0, touchedBits.data()))
    giveUp();
}

inline void PackedMachine::beginOutcome(uint64_t head) {
  *nextOutcome = head;
  successor = nextOutcome + 1;
  nextOutcome = std::copy_n(state, touchedBits.size(), successor);
}

inline int64_t PackedMachine::cachedResultOf(uint32_t routine) {
  uint64_t changed = epochOfLoad;
  for (uint32_t clocks = code->routines[routine].dependencyClocks; clocks != 0; clocks &= clocks - 1)
    changed = std::max(changed, epochOfClockChange[countr_zero(clocks)]);
  CachedResult &result = cachedResults[routine];
  if (result.epoch < changed && isExact) {
    result.value = run(routine);
    result.epoch = isExact ? epoch : 0;
  }
  return result.value;
}

bool PackedMachine::advanceLoop(const Instruction &next) {
  int64_t from = registers[next.a], last = registers[next.b];
  if (from < -MaxIndex || last > MaxIndex || iterationsLeft < 0)
    giveUp();
  if (!isExact)
    return false;
  int64_t value = next.x == 0 ? from : nextCandidateValue(next.x, from, last);
  if (value > last)
    return false;
  iterationsLeft -= next.y;
  epochOfClockChange[next.bits] = ++epoch;
  registers[next.to] = value;
  registers[next.a] = value + 1;
  return true;
}

static bool isInside(int64_t position, int64_t length) {
  return static_cast<uint64_t>(position) < static_cast<uint64_t>(length);
}

/// Runs one of the rare instructions. Keeping them out of interpretFrom() lets the compiler keep that loop's variables
/// in registers.
LLVM_ATTRIBUTE_NOINLINE void PackedMachine::runRareInstruction(const Instruction &instruction) {
  int64_t a = registers[instruction.a], &result = registers[instruction.to];
  uint32_t b = instruction.b;
  switch (instruction.code) {
  case Opcode::ReadSparseSetElement:
    result =
        isInside(a, instruction.x) && layout.bitSetOfVariable[b].nextTruePosition(state, a, a, touchedBits.data()) == a;
    break;
  case Opcode::InputElement:
    result = isInside(a, instruction.x) ? inputs[b + a] : 0;
    break;
  case Opcode::ApplyOperator:
    result = applyOperator(instruction.op, instruction.bits, a, registers[b]);
    if (instruction.bits != 0)
      result &= (int64_t(1) << instruction.bits) - 1;
    break;
  case Opcode::SetLoopIndex:
    epochOfClockChange[instruction.bits] = ++epoch;
    result = a;
    break;
  case Opcode::Call:
    registers[instruction.x] = a;
    result = run(b);
    break;
  case Opcode::WriteSparseSetElement:
    if (isInside(registers[b], instruction.x))
      writeElement(instruction.y, registers[b], a);
    break;
  case Opcode::ClearSet:
    layout.bitSetOfVariable[instruction.y].clear(successor, touchedBits.data());
    break;
  case Opcode::GiveUp:
    giveUp();
    break;
  default:
    // Skip array instructions once the machine has given up, because a register may then name a nonexistent buffer.
    if (isExact)
      runArrayInstruction(instruction);
  }
}

/// Interprets instructions up to the end of the routine, and returns its result. With `IsSingle`, it runs only one
/// instruction, and returns whether its test held.
template <bool IsSingle> int64_t PackedMachine::interpretFrom(const Instruction *next) {
  int64_t *r = registers;
  for (Work done = 1;; ++done) {
    const Instruction &i = *next++;
    auto bits = [&] {
      touchedBits.data()[i.b] |= i.x;
      return state[i.b] & i.x;
    };
    auto branch = [&](bool holds) { next = holds ? &i + i.trueOffset : &i + i.falseOffset; };
    switch (i.code) {
    case Opcode::Constant:
      r[i.to] = i.x;
      break;
    case Opcode::ReadField:
      r[i.to] = static_cast<int64_t>(bits() >> i.bits) + i.y;
      break;
    case Opcode::ReadElement:
      r[i.to] = isInside(r[i.a], i.x) ? read(layout.scalarFields[i.b + r[i.a]], state) : 0;
      break;
    case Opcode::Input:
      r[i.to] = inputs[i.b];
      break;
    case Opcode::Scale:
      r[i.to] = add(multiply(r[i.a], i.x), i.y);
      break;
    case Opcode::ScaleAndAdd:
      r[i.to] = add(add(multiply(r[i.a], i.x), i.y), r[i.b]);
      break;
    case Opcode::CallCached:
      r[i.to] = cachedResultOf(i.b);
      break;
    case Opcode::Jump:
      branch(true);
      break;
    case Opcode::IfBitsEqual:
      branch(bits() == static_cast<uint64_t>(i.y));
      break;
    case Opcode::IfBitsLess:
      branch(bits() < static_cast<uint64_t>(i.y));
      break;
    case Opcode::IfEqualConstant:
      branch(r[i.a] == i.x);
      break;
    case Opcode::IfLessConstant:
      branch(r[i.a] < i.x);
      break;
    case Opcode::IfEqual:
      branch(r[i.a] == r[i.b]);
      break;
    case Opcode::IfLess:
      branch(r[i.a] < r[i.b]);
      break;
    case Opcode::IfNextIteration:
      branch(advanceLoop(i));
      break;
    case Opcode::WriteBits:
      touchedBits.data()[i.b] |= i.x;
      successor[i.b] = (successor[i.b] & ~i.x) | i.y;
      break;
    case Opcode::WriteField:
      write(layout.scalarFields[i.b], r[i.a]);
      break;
    case Opcode::WriteElement:
      if (isInside(r[i.b], i.x))
        write(layout.scalarFields[i.y + r[i.b]], r[i.a]);
      break;
    case Opcode::BeginOutcome:
      beginOutcome(i.x);
      if (IsSingle || --outcomesLeft != 0)
        break;
      [[fallthrough]];
    case Opcode::Return:
      // Count the same work as machine code would, so that results do not depend on the host.
      work += !recordsAccesses && code->jitTranslations[0].wasAttempted ? done : tuning::WorkOfPackedInstruction * done;
      return r[i.a];
    default:
      runRareInstruction(i);
    }
    if constexpr (IsSingle)
      return next == &i + i.trueOffset;
  }
}

bool PackedMachine::interpretOneInstruction(MachineFrame *frame, const Instruction *instruction) {
  auto &machine = *static_cast<PackedMachine *>(frame);
  if (instruction->code == Opcode::IfNextIteration)
    return machine.advanceLoop(*instruction);
  if (!isArrayInstruction(instruction->code))
    return machine.interpretFrom<true>(instruction) != 0;
  if (machine.isExact)
    machine.runArrayInstruction(*instruction);
  return false;
}

int64_t PackedMachine::run(uint32_t routine) {
  work += tuning::WorkOfPackedRoutineCall;
  if (const MachineCode &translation =
          code->jitTranslations[recordsAccesses || !code->jitTranslations[0].wasAttempted].code;
      !translation.routines.empty())
    return translation.routines[routine](this);
  return interpretFrom<false>(&code->instructions[code->routines[routine].start]);
}

//===----------------------------------------------------------------------===//
// Scans
//===----------------------------------------------------------------------===//

/// Returns the least position from `from` to `last` at which a Boolean array variable may be true, or else a greater
/// number.
int64_t PackedMachine::nextTrueElement(VariableId variable, int64_t from, int64_t last) {
  // If states reserve reduced space for lists, test only a few elements one by one. Such an array is mostly unused, and
  // another part of the CandidateScan stops the loop at the list's length.
  int64_t found = std::max<int64_t>(from, 0), end = std::min(last, layout.variableStorage[variable].storedLength - 1);
  if (found <= end && layout.bitSetOfVariable[variable].length != 0)
    found = layout.bitSetOfVariable[variable].nextTruePosition(state, found, end, touchedBits.data());
  else
    while (found <= end && (found < from + tuning::MaxListElementsPerScan || !layout.hasReducedCapacity) &&
           read(layout.fieldsOf(variable)[found], state) == 0)
      ++found;
  return found <= end ? found : last + 1;
}

int64_t PackedMachine::nextCandidateOfLeafScan(const PackedCode::CandidateScan &scan, int64_t from, int64_t last) {
  using ScanKind = PackedCode::CandidateScan::ScanKind;
  if (scan.scanKind == ScanKind::ValueIndependent)
    return cachedResultOf(scan.operand) == scan.shift ? from : last + 1;
  if (scan.scanKind == ScanKind::SingleValue)
    return from <= scan.shift ? scan.shift : last + 1;
  if (scan.scanKind == ScanKind::TrueInBuffer) {
    for (uint32_t loop : scan.parts)
      cachedResultOf(loop);
    return isExact ? nextTrueInBuffer(buffers[registers[scan.operand]], from, last) : from;
  }
  if (scan.scanKind == ScanKind::Conditional)
    return nextCandidateValue(scan.parts[cachedResultOf(scan.operand) != 0 ? 0 : 1], from, last);
  int64_t shift = scan.shift;
  for (uint32_t part : scan.parts)
    if (__builtin_add_overflow(shift, cachedResultOf(part), &shift) || shift < INT32_MIN || shift > INT32_MAX)
      return from;
  if (scan.scanKind == ScanKind::Shifted)
    return nextCandidateValue(scan.operand, from + shift, last + shift) - shift;
  int64_t bound =
      std::clamp(std::clamp(cachedResultOf(scan.operand), -2 * MaxIndex, 2 * MaxIndex) - shift, -MaxIndex, MaxIndex);
  if (from > bound)
    return scan.scanKind == ScanKind::AtLeast ? from : last + 1;
  return scan.scanKind == ScanKind::AtMost ? from : bound;
}

int64_t PackedMachine::nextCandidateValue(uint32_t number, int64_t from, int64_t last) {
  using ScanKind = PackedCode::CandidateScan::ScanKind;
  if (number == 0 || from > last)
    return from;
  const PackedCode::CandidateScan &scan = code->scans[number];
  work += tuning::WorkOfCandidateScan;
  if (scan.scanKind == ScanKind::TrueInVariable)
    return nextTrueElement(scan.operand, from, last);
  if (scan.scanKind == ScanKind::All) {
    for (size_t i = 0, agreeing = 0; agreeing < scan.parts.size() && from <= last;
         i = i + 1 == scan.parts.size() ? 0 : i + 1) {
      int64_t found = nextCandidateValue(scan.parts[i], from, last);
      agreeing = std::exchange(from, found) == found ? agreeing + 1 : 1;
    }
    return from;
  }
  if (scan.scanKind == ScanKind::Any) {
    int64_t least = last + 1;
    for (uint32_t part : scan.parts)
      least = std::min(least, nextCandidateValue(part, from, least - 1));
    return least;
  }
  // If the machine cannot compute the scan's operands in 64 bits, accept the value, which is always safe.
  bool wasExact = std::exchange(isExact, true);
  int64_t found = nextCandidateOfLeafScan(scan, from, last);
  return std::exchange(isExact, wasExact) ? found : from;
}

//===----------------------------------------------------------------------===//
// Terms
//===----------------------------------------------------------------------===//

void PackedMachine::load(const PackedCode &source, const uint64_t *before, const int64_t *sent) {
  code = &source;
  state = before;
  inputs = sent;
  epochOfLoad = ++epoch;
  iterationsLeft = tuning::MaxLoopIterationsPerStep;
  if (registerFile.size() < source.registerCount)
    registerFile.resize(source.registerCount);
  registers = registerFile.data();
  if (resultCache.size() < source.routines.size())
    resultCache.resize(source.routines.size());
  cachedResults = resultCache.data();
  if (buffers.size() < source.bufferCount)
    buffers.resize(source.bufferCount);
  accessedBits = touchedBits.data();
}

uint64_t *PackedMachine::runCommands(uint32_t routine, uint64_t *outcomes, size_t enough) {
  outcomesLeft = enough;
  isExact = true;
  nextOutcome = outcomes;
  run(routine);
  return isExact ? nextOutcome : nullptr;
}

std::optional<int64_t> PackedMachine::evaluateFast(PackedCode::CompiledTerm value) {
  isExact = true;
  int64_t number = cachedResultOf(value.routine);
  return isExact ? std::optional(number) : std::nullopt;
}

std::optional<int64_t> PackedMachine::evaluateFast(PackedCode::CompiledTerm array, int64_t position) {
  isExact = true;
  registers[code->termInfos.at(array.term).valueRegister] = position;
  int64_t number = run(array.routine);
  return isExact ? std::optional(number) : std::nullopt;
}

DataValue PackedMachine::variableIn(VariableId variable, const uint64_t *from) {
  const Sort &sort = layout.variables[variable].sort;
  std::vector<Rational> elements(layout.rowLayout.size(variable));
  for (auto [position, field] : enumerate(layout.fieldsOf(variable)))
    if (int64_t number = read(field, from); !layout.isStoredAsList(variable))
      elements[position].numerator = number;
    else if (number != 0)
      elements[number - 1] = truth(true);
  return {sort, std::move(elements)};
}

DataValue PackedMachine::evaluateExactly(Term term) {
  for (Term part : subtermsOf(term))
    work += tuning::WorkOfExactEvaluation *
            (2 + (part->op() == TermOp::Store ? 0 : part->sort().length / 8)); // Stores are cheap.
  auto given = [&](VariableId id) {
    return id < FirstInput ? variableIn(id, state) : code->inputValues(inputs)[id - FirstInput];
  };
  if (!isIncomplete || !needsInterpreter(term))
    return evaluate(term, given);
  TermInterpreter interpreter(given, iterationsLeft < 0 ? 0 : MaxInterpretedIterations);
  DataValue value = interpreter.valueOf(term);
  if (interpreter.hasGivenUp())
    *isIncomplete = true;
  return value;
}

bool PackedMachine::holds(PackedCode::CompiledTerm condition) {
  if (!condition.term)
    return true;
  isExact = true;
  bool result = cachedResultOf(condition.routine) != 0;
  return isExact ? result : evaluateExactly(condition.term).scalar().numerator != 0;
}

void PackedMachine::appendKey(PackedCode::CompiledTerm value, SmallVectorImpl<char> &bytes) {
  isExact = value.term->sort().kind != SortKind::Array;
  int64_t number = isExact ? cachedResultOf(value.routine) : 0;
  if (!isExact) {
    // Fairness obligations are identified by these bytes, so a number that fits 64 bits must get the same key from fast
    // and exact evaluation.
    DataValue exact = evaluateExactly(value.term);
    if (exact.sort.kind == SortKind::Array || !SmallDomain{INT64_MIN, INT64_MAX}.contains(exact.scalar()))
      return append_range(bytes, "~" + printValue(exact) + ";");
    number = static_cast<int64_t>(exact.scalar().numerator);
  }
  bytes.push_back('=');
  bytes.append(reinterpret_cast<const char *>(&number), reinterpret_cast<const char *>(&number + 1));
}

bool PackedMachine::assignFast(PackedCode::CompiledTerm value, uint64_t *after) {
  isExact = true;
  successor = after;
  run(value.routine);
  return isExact;
}

bool PackedMachine::assign(VariableId variable, PackedCode::CompiledTerm value, uint64_t *after) {
  if (assignFast(value, after))
    return true;
  DataValue exact = evaluateExactly(value.term);
  isExact = true;
  if (layout.isStoredAsList(variable))
    layout.bitSetOfVariable[variable].clear(after, touchedBits.data());
  for (auto [index, number] : enumerate(exact.elements)) {
    if (!layout.isStoredAsList(variable) && !layout.fieldsOf(variable)[index].domain.contains(number))
      return false;
    writeElement(variable, static_cast<int64_t>(index), static_cast<int64_t>(number.numerator));
  }
  return isExact;
}

} // namespace tenon
