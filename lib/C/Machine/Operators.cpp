//===- Operators.cpp - Operators on numbers -------------------------------===//

#include "tenon/C/Machine/Machine.h"

#include "tenon/C/Machine/LongDouble.h"
#include "tenon/C/Read/SequentialArithmetic.h"
#include "tenon/Support/Tuning.h"

#include <cerrno>

using namespace llvm;

namespace tenon::seq::bytecode {

static bool isComparison(Op op) {
  return op >= Op::Less && op <= Op::NotEqual;
}

static bool hasLongDouble(const Instruction &now) {
  return now.type.width > 64 || now.operandType.width > 64;
}

DynamicAPInt Machine::integerOf(Value value, ScalarType type) const {
  if (value.kind == Kind::BigInteger)
    return *bigIntegerByIndex[value.bits];
  return program.usesUnboundedIntegers ? DynamicAPInt(value.bits) : WordArithmetic::toNumber(type, value.bits);
}

Value Machine::valueOf(const DynamicAPInt &integer) {
  if (integer >= INT64_MIN && integer <= INT64_MAX)
    return {static_cast<int64_t>(integer)};
  if (bigIntegerByIndex.size() == tuning::MaxCBigIntegers) {
    cutOffRun(Gap::Kind::TooManyBigIntegers);
    return {};
  }
  auto [entry, isNew] = indexOfBigInteger.try_emplace(integer, bigIntegerByIndex.size());
  if (isNew)
    bigIntegerByIndex.push_back(&entry->first);
  return {entry->second, Kind::BigInteger};
}

Value Machine::computeFloating(const Operation &operation, ScalarType from, int64_t a, int64_t b) {
  errno = 0;
  FloatingResult result = seq::computeFloating(operation, from, a, b);
  if (errno && program.readsErrno)
    cutOffRun(Gap::Kind::UnsupportedLibraryUse);
  if (!result.isDefined)
    reportUndefinedBehavior("conversion out of range", printFloating(from, a) + " does not fit into " +
                                                           (operation.type.isSigned ? "a signed" : "an unsigned") +
                                                           " integer of " + Twine(unsigned(operation.type.width)) +
                                                           " bits");
  return {result.value};
}

Value Machine::computeOnBigIntegers(const Instruction &now, const DynamicAPInt &a, const DynamicAPInt &b) {
  if (isComparison(now.op))
    return {compareValues(now.op, a, b)};
  if (now.op == Op::Convert)
    return valueOf(MathArithmetic::normalize(now.type, a));
  if (now.op == Op::CheckedIndex)
    return computeNumbers(now, operandAsNumber(0), operandAsNumber(1));
  if (const char *what = MathArithmetic::fault(now, a, b))
    reportUndefinedBehavior(what, describeOperation(now.op, a, b));
  return valueOf(now.op == Op::Negate ? -b : MathArithmetic::binary(now.op, now.type, a, b));
}

Value Machine::computeNumbers(const Instruction &now, int64_t a, int64_t b) {
  if (now.operandType.isFloat || now.type.isFloat)
    return computeFloating(now, now.operandType, a, b);
  if (isComparison(now.op))
    return {WordArithmetic::compare(now.op, now.operandType, a, b)};
  switch (now.op) {
  case Op::Not:
    return {!a};
  case Op::Complement:
    return {Program::normalize(now.type, ~a)};
  case Op::Convert:
    return {Program::normalize(now.type, a)};
  case Op::CheckedIndex:
    if (int64_t index = WordArithmetic::toIndex(now.type, a); checksBounds && (index < 0 || index >= b)) {
      report(Fault::OutOfBounds, "access outside of the array",
             "index " + Twine(index) + ", but the length is " + Twine(b - now.constant));
      stop(StopReason::Fault);
    }
    return {a};
  case Op::Negate:
    a = 0;
    break;
  default:
    break;
  }
  if (const char *what = WordArithmetic::fault(now, a, b); what && !now.overflowWraps) {
    if (program.usesUnboundedIntegers)
      return computeOnBigIntegers(now, DynamicAPInt(a), DynamicAPInt(b));
    if (checksUndefined)
      reportUndefinedBehavior(what, describeOperation(now.op, WordArithmetic::toNumber(now.type, a),
                                                      WordArithmetic::toNumber(now.type, b)));
  }
  return {WordArithmetic::binary(now.op == Op::Negate ? Op::Subtract : now.op, now.type, a, b)};
}

/// Applies an operator to a platform-dependent number. The result is platform-dependent too, and the run is cut off if
/// the operator could fail.
Value Machine::computePlatformDependent(const Instruction &now, Gap::Kind why) {
  Value last = operand(now.operands.size() - 1);
  bool isPlain = last.kind == Kind::Number, isTotal = true;
  if (now.operandType.isFloat)
    isTotal = now.op != Op::Convert || now.type.isFloat;
  else if (now.op == Op::Divide || now.op == Op::Remainder)
    isTotal = isPlain && last.bits > 0;
  else if (now.op == Op::ShiftLeft || now.op == Op::ShiftRight)
    isTotal =
        isPlain && last.bits >= 0 && last.bits < shiftedWidth(now) && (now.op == Op::ShiftRight || !now.type.isSigned);
  else if (now.op == Op::Negate || (now.op >= Op::Add && now.op <= Op::Multiply))
    isTotal = !now.type.isSigned || now.overflowWraps;
  if (now.op == Op::CheckedIndex || (!isTotal && checksUndefined))
    cutOffRun(why);
  return {static_cast<int64_t>(why), Kind::PlatformDependent};
}

Value Machine::computeOnNonNumbers(const Instruction &now) {
  size_t last = now.operands.size() - 1;
  if (now.isOutputOnly && (operand(0).kind != Kind::Number || operand(last).kind != Kind::Number))
    return {0, Kind::DroppedOutputValue};
  if (now.isOnlyCopied && isUninitialized(operand(0)))
    return computeOnPartlyInitialized(now);
  bool mayBeLazy = abstractsConcreteNumbers || operand(0).kind != Kind::Number || operand(last).kind != Kind::Number;
  if (std::optional<Value> result = mayBeLazy ? computeOnAbstractValues(now) : std::nullopt)
    return *result;
  // Make the operands concrete, except for the abstract ID of a symmetric thread, which areEqual() can compare as it
  // is.
  auto plain = [&](size_t position) {
    return operand(position).kind == Kind::SymmetricThreadId ? operand(position) : concretize(operand(position));
  };
  Value a = plain(0), b = plain(last);
  auto isReal = [](Value value) { return value.kind == Kind::Number || needsLongDoublePrecision(value); };
  if (hasLongDouble(now) && program.clangBytecode && isReal(a) && isReal(b)) {
    // If library code converts a `double` to `long double`, it has parsed the number with only `double` precision, so
    // the exact value is unknown.
    if (now.operandType.width <= 64 && program.functions[now.function].isLibrary)
      return {static_cast<int64_t>(Gap::Kind::NumberBytesNeeded), Kind::PlatformDependent};
    errno = 0;
    std::optional<Value> result = computeLongDouble(now, a, b);
    if (errno && program.readsErrno)
      cutOffRun(Gap::Kind::UnsupportedLibraryUse);
    if (!result)
      reportUndefinedBehavior("conversion out of range", "the `long double` does not fit into the integer");
    return result.value_or(Value{static_cast<int64_t>(Gap::Kind::NumberBytesNeeded), Kind::PlatformDependent});
  }
  if (a.kind == Kind::Number && b.kind == Kind::Number)
    return computeNumbers(now, a.bits, b.bits);
  auto isInteger = [](Value value) { return value.kind == Kind::Number || value.kind == Kind::BigInteger; };
  if (isInteger(a) && isInteger(b))
    return computeOnBigIntegers(now, integerOf(a, now.type), integerOf(b, now.type));
  if (std::optional<Value> result =
          now.operandType.isFloat || now.type.isFloat ? std::nullopt : computeOnAddress(now, a, b))
    return *result;
  return computePlatformDependent(now, gapKindForNonNumber(isInteger(a) || b.kind == Kind::PlatformDependent ? b : a));
}

Value Machine::compute(const Instruction &now) {
  Value a = operand(0), b = frameRegisters[now.operands.back()];
  if (a.kind != Kind::Number || b.kind != Kind::Number || abstractsConcreteNumbers || hasLongDouble(now))
    return computeOnNonNumbers(now);
  return computeNumbers(now, a.bits, b.bits);
}

} // namespace tenon::seq::bytecode
