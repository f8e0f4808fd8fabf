//===- MachineOperators.cpp - Operators on the values of a step -----------===//

#include "Machine.h"

#include "tenon/C/Read/SequentialArithmetic.h"

using namespace llvm;

namespace tenon::seq::threads {

int64_t Machine::number(size_t position) {
  if (operand(position).kind == Kind::Arbitrary)
    pick(position);
  Value value = operand(position);
  if (value.kind == Kind::Number)
    return value.bits;
  cut(value.kind == Kind::Time ? Gap::Kind::Time : Gap::Kind::Address);
  return 0;
}

bool Machine::isTrue() {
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
    if ((a.isAddress() || b.isAddress()) && (compares || subtracts))
      return compareAddresses(node);
    if (std::optional<Value> result = isFloating ? std::nullopt : computeOnInput(node, effective(from)))
      return *result;
  }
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
