//===- MachineOperators.cpp - Operators on the values of a step -----------===//

#include "Machine.h"

#include "tenon/C/Read/SequentialArithmetic.h"

using namespace llvm;

namespace tenon::seq::threads {

int64_t Machine::asNumber(size_t position) {
  if (operand(position).kind == Kind::Arbitrary)
    pick(position);
  Value value = operand(position);
  if (value.kind == Kind::Number)
    return value.bits;
  if (value.kind == Kind::Ignored)
    keep(value);
  else
    cut(value.kind == Kind::Time ? Gap::Kind::Time : Gap::Kind::Address);
  return 0;
}

/// The search has to start again, with the instruction that has computed this value made exact.
void Machine::keep(Value ignored) {
  if (ignored.bits == None)
    return cut(Gap::Kind::Inputs);
  kept.set(ignored.bits);
  hasRefined = true;
  end(Step::End::Stops);
}

/// Gives the result of an operator if the machine need not know it.
std::optional<Value> Machine::ignore(const Expr &node) {
  Address here = frames.back().at;
  Value a = operand(0), b = operand(instruction().from.size() - 1);
  if (node.op == Op::Index || a.isAddress() || b.isAddress())
    return std::nullopt;
  bool computes = node.op == Op::Negate || (node.op >= Op::Add && node.op <= Op::ShiftRight);
  bool isOfInput = a == Value{None, Kind::Ignored} || b == Value{None, Kind::Ignored} ||
                   (computes && (hasManyValues(a) || hasManyValues(b)));
  if (!isOfInput && (kept[here] || (!computes && a.kind != Kind::Ignored && b.kind != Kind::Ignored)))
    return std::nullopt;
  hasIgnored = true;
  ScalarType from = program.expr(node.operands[0]).type;
  bool isTotal =
      is_contained({Op::BitAnd, Op::BitOr, Op::BitXor}, node.op) || (node.op <= Op::Multiply && !node.type.isSigned);
  if (computes && !from.isFloat && a.kind == Kind::Number && b.kind == Kind::Number)
    arithmetic(node, node.op == Op::Negate ? 0 : a.bits, b.bits);
  else
    mayHideFault |= options.checkUndefined && (from.isFloat ? node.op == Op::Convert : computes && !isTotal);
  return Value{isOfInput ? None : here, Kind::Ignored};
}

bool Machine::isTrue() {
  if (Value tested = operand(0); tested.kind == Kind::Ignored) {
    bool mayGuess = precision == Precision::Needed || tested.bits == None;
    mayHideFault |= instruction().code == Code::Assert;
    if (instruction().code == Code::Assert)
      return true;
    if (mayGuess && !program.functions[instruction().function].isLibrary)
      return choose(2);
  }
  bool result = operand(0).kind == Kind::Time && instruction().code != Code::Assert ? choose(2) : number(0);
  if (observer)
    observer->decided(result);
  return result;
}

Value Machine::floating(const Expr &node, ScalarType from, int64_t a, int64_t b) {
  FloatingResult result = computeFloating(node, from, a, b);
  if (!result.isDefined)
    undefined("conversion out of range", printFloating(from, a) + " does not fit into its integer type");
  return {result.value};
}

Value Machine::convert(const Expr &node) {
  if (operand(0).isAddress() && (node.type.width == 64 || instruction().isFaint))
    return operand(0);
  return {Program::normalize(effective(node.type), number(0))};
}

/// Takes a comparison or a difference of which an operand is an address.
Value Machine::compareAddresses(const Expr &node) {
  int64_t a = operand(0).bits, b = operand(1).bits;
  if (node.op == Op::Equal || node.op == Op::NotEqual)
    return {(a == b && operand(0).isAddress() == operand(1).isAddress()) == (node.op == Op::Equal)};
  // Programs sort their locks by address. Any fixed order of the objects will do for that.
  if (node.op != Op::Distance)
    return {node.op == Op::Subtract ? a - b : compareValues(node.op, a, b)};
  if (objectOf(a) != objectOf(b))
    undefined("pointers into different objects");
  return {(cellOf(a) - cellOf(b)) / node.constant};
}

Value Machine::arithmetic(const Expr &node, int64_t a, int64_t b) {
  if (ScalarType type = effective(node.type); type != node.type) {
    Expr wide = node;
    wide.type = type;
    return arithmetic(wide, a, b);
  }
  if (const char *what = WordArithmetic::fault(node, a, b)) {
    bool wraps = node.isCompound && node.op <= Op::Subtract && program.expr(node.operands[0]).isAtomic;
    if (program.isMath && b != 0)
      cut(Gap::Kind::Width);
    else if (!wraps)
      undefined(what, describeOperation(node.op, WordArithmetic::toNumber(node.type, a),
                                        WordArithmetic::toNumber(node.type, b)));
  }
  return {WordArithmetic::binary(node.op == Op::Negate ? Op::Subtract : node.op, node.type, a, b)};
}

Value Machine::compute(const Instruction &now) {
  const Expr &node = program.expr(now.expr);
  ScalarType from = program.expr(node.operands[0]).type;
  size_t last = now.from.size() - 1;
  bool compares = node.op >= Op::Less && node.op <= Op::NotEqual, isFloating = from.isFloat || node.type.isFloat;
  if (Value a = operand(0), b = operand(last); a.kind != Kind::Number || b.kind != Kind::Number) {
    if (a.kind == Kind::Time || b.kind == Kind::Time)
      return {0, Kind::Time};
    // The library subtracts addresses to see whether a copy overlaps.
    bool subtracts = node.op == Op::Distance ||
                     (node.op == Op::Subtract && b.isAddress() && program.functions[now.function].isLibrary);
    bool isIgnored = a.kind == Kind::Ignored || b.kind == Kind::Ignored;
    if (!isIgnored && (a.isAddress() || b.isAddress()) && (compares || subtracts))
      return compareAddresses(node);
    if (std::optional<Value> result = isFloating || isIgnored ? std::nullopt : computeOnInput(node, effective(from)))
      return *result;
  }
  if (std::optional<Value> ignored = precision == Precision::Exact ? std::nullopt : ignore(node))
    return *ignored;
  if (node.op == Op::Convert && !isFloating)
    return convert(node);
  int64_t a = number(0), b = number(last);
  if (isFloating)
    return floating(node, from, a, b);
  if (compares)
    return {WordArithmetic::compare(node.op, effective(from), a, b)};
  switch (node.op) {
  case Op::Not:
    return {!a};
  case Op::Complement:
    return {Program::normalize(node.type, ~a)};
  case Op::Distance:
    return compareAddresses(node);
  case Op::Index:
    if ((a < 0 || a >= b) && (options.checkUndefined || options.checkBounds)) {
      fail("access outside of the array", "index " + Twine(a) + ", but the length is " + Twine(b));
      end(Step::End::Stops);
    }
    return {a};
  default:
    return arithmetic(node, node.op == Op::Negate ? 0 : a, b);
  }
}

} // namespace tenon::seq::threads
