//===- Accesses.cpp - Pointer arithmetic and memory accesses --------------===//

#include "tenon/C/Machine/Machine.h"

#include "tenon/C/Machine/LongDouble.h"
#include "tenon/C/Read/FloatingPoint.h"

#include "llvm/ADT/APFloat.h"

using namespace llvm;

namespace tenon::seq::bytecode {

std::string Machine::nameOf(ObjectInfo facts, std::optional<int64_t> offset) const {
  if (facts.variable == None)
    return "memory of the heap";
  const Variable &variable = program.variables[facts.variable];
  if (variable.isGenerated)
    return variable.isLiteral ? "a string literal" : "a temporary value";
  if (!offset || facts.layout == None)
    return "`" + variable.name + "`";
  return "`" + program.cellName(variable, program.cellAtByte(facts.layout, *offset)) + "`";
}

/// Reports that `size` bytes at a pointer lie outside a live object, or outside the pointer's member.
void Machine::reportBadAccess(Value pointer, int64_t size, const char *what) {
  constexpr int64_t NullPageBytes = 4096;
  if (pointer.kind == Kind::PlatformDependent || pointer.kind == Kind::Pieces)
    return cutOffRun(gapKindForNonNumber(pointer));
  if (!checksBounds || program.isWarningAllowed(Warning::UndefinedBehavior, currentSourceRange()))
    return;
  auto fail = [&](const char *why, const Twine &detail) {
    report(Fault::OutOfBounds, why, detail);
    stop(StopReason::Fault);
  };
  if (!pointer.isAddress())
    return fail(pointer.kind == Kind::Number && pointer.bits >= 0 && pointer.bits < NullPageBytes
                    ? "use of a NULL pointer"
                    : "use of an invalid pointer",
                "");
  ObjectInfo facts = objectInfoOf(pointer, /*isAccess=*/false);
  if (!facts.isLive())
    return fail("use of a dangling pointer",
                nameOf(facts) + (facts.variable == None ? " has been freed" : " exists no more"));
  int64_t first = pointer.offset();
  if (first >= 0 && size >= 0 && size <= facts.bytes - first)
    return fail("access beyond a member", "in " + nameOf(facts));
  int64_t element = facts.layout != None     ? program.types[program.innermostElementType(facts.layout)].sizeInBytes
                    : facts.variable != None ? program.variables[facts.variable].type.bytes()
                                             : 1;
  int64_t outside = first < 0 ? first : std::max(first, facts.bytes);
  fail(what, "index " + Twine(divideFloorSigned(outside, element)) + " of " + nameOf(facts) + ", whose length is " +
                 Twine(facts.bytes / element));
}

bool Machine::checkAccess(Value pointer, int64_t size, bool isWrite) {
  ObjectInfo facts = pointer.isAddress() ? objectInfoOf(pointer, /*isAccess=*/true) : ObjectInfo();
  int64_t first = pointer.offset(),
          end = pointer.boundsEnd ? std::min<int64_t>(pointer.boundsEnd, facts.bytes) : facts.bytes;
  bool isInMember = first >= static_cast<int64_t>(pointer.boundsBegin) && size >= 0 && size <= end - first;
  if (!isInMember && !(first >= 0 && size >= 0 && size <= facts.bytes - first &&
                       program.isWarningAllowed(Warning::UndefinedBehavior, currentSourceRange()))) {
    reportBadAccess(pointer, size, "access outside of the array");
    return false;
  }
  if (isWrite && facts.variable != None && program.variables[facts.variable].isLiteral)
    reportUndefinedBehavior(program.variables[facts.variable].isGenerated ? "write to a string literal"
                                                                          : "write to a constant");
  return true;
}

Value Machine::movePointerOperand(const Instruction &now, int64_t bytes) {
  Value pointer = operandAsPointer(0);
  // An offset of 0 is harmless, except that selecting a member of NULL is an error.
  if ((bytes == 0 && (now.code != Code::Member || pointer != Value())) || pointer.kind == Kind::PlatformDependent)
    return pointer;
  if (!pointer.isAddress()) {
    if (pointer.kind != Kind::Number)
      return {static_cast<int64_t>(Gap::Kind::AddressValueNeeded), Kind::PlatformDependent};
    if (now.mustStayInObject && pointer.bits == 0)
      reportBadAccess(pointer, 0, "");
    return {static_cast<int64_t>(static_cast<uint64_t>(pointer.bits) + static_cast<uint64_t>(bytes))};
  }
  pointer = pointer.movedBy(bytes);
  if (now.mustStayInObject && checksBounds &&
      (pointer.offset() < 0 || pointer.offset() > objectInfoOf(pointer, /*isAccess=*/false).bytes))
    reportBadAccess(pointer, 0, now.usesPlusOrMinus ? "pointer outside of the array" : "access outside of the array");
  return pointer;
}

Value Machine::executeOffset(const Instruction &now) {
  int64_t index = operandAsNumber(1), bytes = 0;
  if (index < 0 && !now.operandType.isSigned)
    index = INT64_MAX;
  if (MulOverflow(index, now.constant, bytes))
    bytes = (index < 0) == (now.constant < 0) ? INT64_MAX : INT64_MIN;
  return movePointerOperand(now, bytes);
}

Value Machine::executeMember(const Instruction &now) {
  Value pointer = movePointerOperand(now, now.constant);
  // For `s.items[i].x` with `i` out of range, keep the bounds of `items`, so that the access to `x` fails too.
  bool isOutside = now.mustStayInObject && pointer.boundsEnd &&
                   (pointer.offset() < pointer.boundsBegin || pointer.offset() >= pointer.boundsEnd);
  if (!pointer.isAddress() || isOutside)
    return pointer;
  int64_t end = pointer.offset() + now.size;
  if (now.isFlexibleArray)
    if (ObjectInfo facts = objectInfoOf(pointer, /*isAccess=*/false); facts.variable == None)
      end = std::max(end, facts.bytes);
  bool isBounded = checksBounds && now.size && pointer.offset() >= 0 && isUInt<Value::BoundBits>(end);
  pointer.boundsBegin = isBounded ? pointer.offset() : 0;
  pointer.boundsEnd = isBounded ? end : 0;
  return pointer;
}

/// Returns true if some struct in the program has an array member of this element type whose size matches the pointer's
/// bounds. A heap block's own type cannot answer that, since it is just the type of the first pointer to the block.
static bool mayBeInArrayOf(const Program &program, TypeId element, Value pointer, ObjectInfo facts) {
  int64_t bytes = pointer.boundsEnd - pointer.boundsBegin;
  bool mayBeOpen = facts.variable == None && pointer.boundsEnd == facts.bytes;
  auto isSuchArray = [&](const ObjectType::Member &member) {
    const ObjectType &type = program.types[member.type];
    return type.kind == ObjectType::Kind::Array &&
           (type.sizeInBytes == bytes || (mayBeOpen && type.sizeInBytes == program.types[element].sizeInBytes)) &&
           program.hasCompatibleLayout(member.type, element);
  };
  return any_of(program.types, [&](const ObjectType &type) { return any_of(type.members, isSuchArray); });
}

/// Executes a Cast. A pointer that is bounded to an array member loses its bounds when it is cast to an enclosing or
/// neighboring struct type. If the instruction has a `size`, it only removes bounds of exactly that size, which belong
/// to a scalar member.
Value Machine::cast(const Instruction &now) {
  Value pointer = operand(0);
  if (pointer.kind != Kind::Pointer)
    return pointer;
  if (now.size) {
    if (pointer.boundsEnd - pointer.boundsBegin == now.size)
      pointer.boundsBegin = pointer.boundsEnd = 0;
    return pointer;
  }
  TypeId element = program.innermostElementType(now.type.pointee);
  recordPointeeType(pointer, element);
  if (pointer.boundsEnd && program.types[element].kind == ObjectType::Kind::Struct &&
      !mayBeInArrayOf(program, element, pointer, objectInfoOf(pointer, /*isAccess=*/false)))
    pointer.boundsBegin = pointer.boundsEnd = 0;
  return pointer;
}

void Machine::executeCheckPointer(const Instruction &now) {
  Value pointer = operand(0);
  if (pointer == Value() && now.constant)
    return reportUndefinedBehavior("use of a NULL pointer");
  if (pointer.kind != Kind::Pointer || now.size <= 1)
    return;
  int64_t known = alignmentOf(pointer);
  if (pointer.offset() % std::min(known, now.size) != 0)
    reportUndefinedBehavior("misaligned pointer", "the offset " + Twine(pointer.offset()) + " in " +
                                                      nameOf(objectInfoOf(pointer, /*isAccess=*/false)) +
                                                      " is no multiple of " + Twine(now.size));
  else if (known < now.size)
    reportUndefinedBehavior("misaligned pointer", "its type needs an alignment of " + Twine(now.size) + ", but " +
                                                      nameOf(objectInfoOf(pointer, /*isAccess=*/false)) + " has only " +
                                                      Twine(known));
}

void Machine::executeCheckFunctionType(const Instruction &now) {
  if (operand(0).kind != Kind::Function)
    return;
  if (const Function &callee = program.functions[operand(0).bits]; callee.typeHash && callee.typeHash != now.constant)
    reportUndefinedBehavior("invalid call", "`" + Twine(callee.name) + "` has another type than the call expects");
}

Value Machine::executePointerDifference(const Instruction &now) {
  Value a = operandAsPointer(0), b = operandAsPointer(1);
  if (!a.isAddress())
    a = {operandAsNumber(0)};
  if (!b.isAddress())
    b = {operandAsNumber(1)};
  if (a.isAddress() != b.isAddress() || (a.isAddress() && a.object() != b.object()))
    reportUndefinedBehavior("pointers into different objects");
  auto position = [](Value pointer) {
    return static_cast<uint64_t>(pointer.isAddress() ? pointer.offset() : pointer.bits);
  };
  return {static_cast<int64_t>(position(a) - position(b)) / now.constant};
}

bool Machine::isUninitialized(Value value) const {
  if (value.kind == Kind::Pieces)
    return any_of(pieces.piecesOf(value), [&](const Piece &piece) { return isUninitialized(piece.sourceValue); });
  return value.kind == Kind::Uninitialized || value.kind == Kind::PartlyInitialized;
}

/// Converts fully initialized bytes from memory to a register value of the instruction's type.
Value Machine::toRegisterValue(Value value, const Instruction &as) {
  ScalarType type = as.type;
  if (value.kind != Kind::Number && !as.isOutputOnly && !as.isOnlyCopied)
    value = adaptLoadedValue(value, type);
  if (needsLongDoublePrecision(value) && type.width > 64)
    return value;
  if (value.kind == Kind::LongDouble)
    return type.width > 64 ? Value{value.bits}
                           : Value{static_cast<int64_t>(Gap::Kind::NumberBytesNeeded), Kind::PlatformDependent};
  if (value.kind != Kind::Number)
    return value;
  if (!type.isFloat)
    return program.usesUnboundedIntegers && type.width > 1 ? value : Value{Program::normalize(type, value.bits)};
  if (type.width == 32) {
    // A register holds a `double`, and the conversion to that changes the bits of a signalling NaN.
    Value widened{bitsOf(std::bit_cast<float>(static_cast<int32_t>(value.bits)))};
    bool isExact = !APFloat(APFloat::IEEEsingle(), APInt(32, static_cast<uint32_t>(value.bits))).isSignaling();
    return isExact ? widened : Value{static_cast<int64_t>(Gap::Kind::NumberBytesNeeded), Kind::PlatformDependent};
  }
  return type.width > 64 && value.bits
             ? Value{static_cast<int64_t>(Gap::Kind::NumberBytesNeeded), Kind::PlatformDependent}
             : value;
}

Value Machine::load(Value pointer, const Instruction &as) {
  if (!checkAccess(pointer, as.type.bytes(), /*isWrite=*/false))
    return {};
  Value value = read(pointer, static_cast<unsigned>(as.size));
  if (value.kind != Kind::Number && !as.isOnlyCopied && isUninitialized(value))
    return as.mayHavePadding && value.kind == Kind::Pieces
               ? value
               : readUninitialized(pointer, as.type,
                                   nameOf(objectInfoOf(pointer, /*isAccess=*/false), pointer.offset()));
  return toRegisterValue(value, as);
}

void Machine::store(const Instruction &now) {
  if (Value pointer = operandAsPointer(0); checkAccess(pointer, now.type.bytes(), /*isWrite=*/true))
    write(pointer, static_cast<unsigned>(now.size),
          toMemoryRepresentation(abstractsConcreteNumbers ? prepareForStore(operand(1)) : operand(1), now.type,
                                 program.usesUnboundedIntegers));
}

static bool containsUnsignedScalar(const Program &program, TypeId layout) {
  const ObjectType &inner = program.types[program.innermostElementType(layout)];
  return inner.members.empty() ? !inner.scalar.isSigned : any_of(inner.members, [&](const ObjectType::Member &one) {
    return containsUnsignedScalar(program, one.type);
  });
}

bool Machine::fillOrCopy(const Instruction &now) {
  int64_t count = operandAsNumber(2);
  Value to = operandAsPointer(0), from = now.code == Code::Copy ? operandAsPointer(1) : Value{operandAsNumber(1)};
  if (!checkAccess(to, count, /*isWrite=*/true))
    return true;
  // With mathematical integers, end the run as unsupported if `memset` fills unsigned elements with a byte above 127,
  // since they would read back as negative.
  if (now.code == Code::Fill && program.usesUnboundedIntegers && from.bits > INT8_MAX)
    if (ObjectInfo facts = objectInfoOf(to, /*isAccess=*/false);
        facts.layout != None ? containsUnsignedScalar(program, facts.layout)
                             : facts.variable == None || !program.variables[facts.variable].type.isSigned)
      cutOffRun(Gap::Kind::NumberBytesNeeded);
  if (now.code == Code::Fill)
    return fill(to, from.bits, count);
  // A struct may be assigned to itself, but not to a partly overlapping object (C11 6.5.16.1).
  if (int64_t gap = std::abs(to.offset() - from.offset());
      now.type.isStruct && from.kind == Kind::Pointer && to.object() == from.object() && gap > 0 && gap < count)
    reportUndefinedBehavior("overlapping copy", "the two sides of an assignment overlap in part");
  return !checkAccess(from, count, /*isWrite=*/false) || copy(to, from, count);
}

void Machine::fillWithInputs(Value pointer, VarId id, InputId source) {
  const Variable &variable = program.variables[id];
  for (int64_t cell = 0; cell < variable.sizeInCells(); ++cell) {
    ScalarType type = program.cellType(variable, cell);
    Value given = input(source, type, static_cast<uint64_t>(cell));
    int64_t byte = variable.isAggregate ? program.byteOfCell(variable.aggregateType, cell) : cell * type.bytes();
    if (!type.isTruthValue())
      write(pointer.movedBy(byte), std::min(type.bytes(), MaxValueBytes),
            type.isPointer() ? Value() : toMemoryRepresentation(given, type, program.usesUnboundedIntegers));
  }
}

void Machine::fillWithString(const Instruction &now) {
  Value pointer = operandAsPointer(0);
  if (!checkAccess(pointer, 1, /*isWrite=*/false))
    return;
  int64_t length = objectInfoOf(pointer, /*isAccess=*/false).bytes - pointer.offset() - 1;
  for (int64_t i = 0; i < length; ++i)
    write(pointer.movedBy(i), 1, input(static_cast<InputId>(now.constant), ScalarType::character(), i));
  write(pointer.movedBy(length), 1, {});
}

Value Machine::allocateBlock(const Instruction &now) {
  int64_t bytes = operandAsNumber(0);
  if (bytes >= 0 && bytes <= now.size)
    return allocate(now.type.pointee, bytes, operandAsNumber(1),
                    std::max(now.operands.size() > 2 ? operandAsNumber(2) : 0, MallocAlignment),
                    now.operands.size() > 3 ? operandAsNumber(3) : int64_t(Malloc));
  if (bytes >= 0 && bytes < ImpossibleBlockSize)
    recordGap(Gap::Kind::BlockTooLarge);
  return {};
}

Value Machine::declareObject(const Instruction &now) {
  int64_t count = now.operands.empty() ? 1 : operandAsNumber(0);
  int64_t mostBytes = now.operands.empty() ? DistanceBetweenObjects / 2 : DefaultStackSize;
  if (count < 1 || count > mostBytes / std::max<int64_t>(now.size, 1)) {
    reportUndefinedBehavior("invalid length of an array",
                            "`" + program.variables[now.constant].name + "` would hold " + Twine(count) + " values");
    count = 0;
  }
  return declare(now, count * now.size);
}

} // namespace tenon::seq::bytecode
