//===- StepOperators.cpp - Operators on abstract numbers ------------------===//

#include "StepMachine.h"

using namespace llvm;

namespace tenon::seq::threads {

/// Stops abstracting the numbers from this origin (an instruction or a thread argument), and restarts the search.
void StepMachine::keepConcrete(Origin origin) {
  ignored.keepConcrete(origin);
  refine();
}

Value StepMachine::decide(Value value) {
  switch (value.kind) {
  case Kind::Arbitrary:
    return chooseInputValue(value);
  case Kind::Ignored:
    keepConcrete(static_cast<Origin>(value.bits));
    return {};
  case Kind::Pieces:
    for (const Piece &piece : pieces.of(value))
      if (piece.whole.kind == Kind::Argument)
        keepConcrete(ignored.argumentsOf(static_cast<FunctionId>(piece.whole.object())));
    for (size_t i = 0; value.kind == Kind::Pieces && i < pieces.of(value).size(); ++i)
      if (Value whole = pieces.of(value)[i].whole; whole.kind == Kind::Arbitrary || whole.kind == Kind::Ignored) {
        Value plain = decide(whole);
        value = pieces.rewrite(value, [&](Value part) { return part == whole ? plain : part; });
      }
    return value;
  default:
    return value;
  }
}

Value StepMachine::adaptLoadedValue(Value value, ScalarType type) {
  if (value.kind == Kind::Ignored && ignored.fits(static_cast<Origin>(value.bits), type))
    return value;
  if (value.kind == Kind::Arbitrary && !type.isFloat) {
    Interval all = Interval::ofType(type, program.isMath);
    if (type.width == 64 || all.contains(intervalOf(value, ScalarType::wide())))
      return value;
    // Split off the values that the conversion changes, so that only they have to be enumerated.
    value = splitAt(value, {0, static_cast<int64_t>(all.high) + 1});
    if (value.kind == Kind::Number || all.contains(intervalOf(value, ScalarType::wide())))
      return value;
  }
  return decide(value);
}

Interval StepMachine::intervalOf(Value value, ScalarType type) const {
  if (value.kind == Kind::Number)
    return Interval::ofNumber(value.bits, type, program.isMath);
  InputRange range = rangeOf(value);
  bool isCut = program.isMath && (range.low == INT64_MIN || range.high == INT64_MAX);
  return (range.low < 0 && !type.isSigned) || isCut ? Interval::ofType(type, program.isMath)
                                                    : Interval{DynamicAPInt(range.low), DynamicAPInt(range.high)};
}

Value StepMachine::ignoreResult(const Instruction &now) {
  for (size_t position : {0, 1}) {
    Value given = operand(position ? now.from.size() - 1 : 0);
    hasIgnoredNumbers |= given.kind == Kind::Arbitrary;
    if (given.kind == Kind::Ignored)
      ignored.noteOperand(here(), position, static_cast<Origin>(given.bits));
    else
      ignored.noteOperand(here(), position, intervalOf(given, now.operandType));
  }
  return ignoredValueOf(here());
}

/// Over-approximates an operator on inputs with many values: returns a fresh, unrelated input that covers all results.
Value StepMachine::widenInputs(const Instruction &now) {
  constexpr size_t MostIntervals = 8;
  IntervalResult results =
      computeOnIntervals(now, intervalOf(operand(0), now.operandType),
                         intervalOf(operand(now.from.size() - 1), now.operandType), program.isMath);
  mayHaveUnrealSteps = hasIgnoredNumbers = true;
  hasUncheckedInput |= results.mayFail && checksUndefined;
  auto bounds = [](const Interval &values) {
    return values.low < INT64_MIN || values.high > INT64_MAX
               ? std::pair(INT64_MIN, INT64_MAX)
               : std::pair(static_cast<int64_t>(values.low), static_cast<int64_t>(values.high));
  };
  // Widen to the whole type once this instruction has yielded a few different intervals, since a loop could otherwise shift the interval forever.
  std::pair<int64_t, int64_t> range = bounds(results.values);
  if (auto &earlier = widenedInputs[here()]; earlier.size() < MostIntervals)
    earlier.insert(range);
  else if (!earlier.contains(range))
    range = bounds(Interval::ofType(now.type, program.isMath));
  return now.type.width <= 1 ? Value{range.first + choose(range.second - range.first + 1)}
                             : newInput(range.first, range.second);
}

std::optional<Value> StepMachine::computeLazily(const Instruction &now) {
  if (!sharedLoopAt.empty() && sharedLoopAt[here()] != None)
    if (SharedLoop &loop = sharedLoops[sharedLoopAt[here()]]; !ignored.isConcrete(loop.counter.step)) {
      if (here() == loop.counter.test)
        enterSharedLoop(loop, now);
      else if (loop.iterations)
        return countSharedIteration(loop);
    }
  Value a = operand(0), b = operand(now.from.size() - 1);
  auto isNumber = [](Value value) { return is_contained({Kind::Number, Kind::Arbitrary, Kind::Ignored}, value.kind); };
  // Programs combine a time with a thread ID to get a random seed. The result is platform-dependent.
  bool cannotFail = is_contained({Op::BitAnd, Op::BitOr, Op::BitXor}, now.op) ||
                    ((!now.type.isSigned || now.wraps) && is_contained({Op::Add, Op::Subtract, Op::Multiply}, now.op));
  if (cannotFail && (isNumber(a) ? b : a).kind == Kind::Thread)
    return Value{static_cast<int64_t>(Gap::Kind::Identity), Kind::PlatformDependent};
  if (!isNumber(a) || !isNumber(b) || now.op == Op::Index)
    return std::nullopt;
  bool mayIgnore = !ignored.isConcrete(here()) && (now.op != Op::Math || !program.readsErrno),
       computes = now.op == Op::Negate || (now.op >= Op::Add && now.op <= Op::ShiftRight);
  if (a.kind == Kind::Ignored || b.kind == Kind::Ignored)
    return mayIgnore ? std::optional(ignoreResult(now)) : std::nullopt;
  bool isFloating = now.operandType.isFloat || now.type.isFloat;
  // Negation stays concrete: it adds no states, and C writes negative constants with it.
  if (a.kind == Kind::Number && b.kind == Kind::Number)
    return mayIgnore && computes && now.op != Op::Negate ? std::optional(ignoreResult(now)) : std::nullopt;
  if (mayIgnore && (computes || isFloating))
    return ignoreResult(now);
  bool widens = precision != Precision::Exact && !isFloating && !program.isMath;
  if (widens && a != b && hasManyValues(a) && hasManyValues(b))
    return widenInputs(now);
  if (std::optional<Value> result = isFloating ? std::nullopt : computeOnInput(now))
    return result;
  if (mayIgnore)
    return ignoreResult(now);
  return widens && (hasManyValues(a) || hasManyValues(b)) ? std::optional(widenInputs(now)) : std::nullopt;
}

Value StepMachine::prepareForStore(Value value) {
  if (precision != Precision::Tested || value.kind != Kind::Number || running->type.isPointer() ||
      ignored.isConcrete(here()) || !program.functions[running->function].isOwn())
    return value;
  ignored.noteValues(here(), running->type, intervalOf(value, running->type));
  return ignoredValueOf(here());
}

bool StepMachine::isTrue() {
  std::optional<bool> result;
  if (Value tested = operand(0); tested.kind == Kind::Ignored) {
    auto origin = static_cast<Origin>(tested.bits);
    if (running->code == Code::Assert) {
      ignored.noteAsserted(origin);
      result = true;
    } else if (precision == Precision::Needed && !program.functions[running->function].isLibrary) {
      mayHaveUnrealSteps = true;
      result = choose(2);
    } else {
      result = ignored.assumeTruthValue(origin);
    }
  }
  if (!result)
    result = number(0) != 0;
  if (observer)
    observer->branchTaken(*result);
  return *result;
}

} // namespace tenon::seq::threads
