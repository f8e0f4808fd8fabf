//===- StepOperators.cpp - Operators on abstract numbers ------------------===//

#include "StepMachine.h"

#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon::seq::threads {

/// Stops abstracting the numbers from this origin (an instruction or a thread argument), and restarts the search.
void StepMachine::keepConcrete(NumberOrigin origin) {
  ignoredNumbers.keepConcrete(origin);
  restartAfterRefinement();
}

Value StepMachine::concretize(Value value) {
  switch (value.kind) {
  case Kind::InputInterval:
    return chooseInputValue(value);
  case Kind::AbstractedNumber:
    keepConcrete(static_cast<NumberOrigin>(value.bits));
    return {};
  case Kind::Pieces:
    for (const Piece &piece : pieces.piecesOf(value))
      if (piece.sourceValue.kind == Kind::SymmetricThreadArgument)
        keepConcrete(ignoredNumbers.originOfArguments(static_cast<FunctionId>(piece.sourceValue.object())));
    for (size_t i = 0; value.kind == Kind::Pieces && i < pieces.piecesOf(value).size(); ++i)
      if (Value whole = pieces.piecesOf(value)[i].sourceValue;
          whole.kind == Kind::InputInterval || whole.kind == Kind::AbstractedNumber) {
        Value plain = concretize(whole);
        value = pieces.rewrite(value, [&](Value part) { return part == whole ? plain : part; });
      }
    return value;
  default:
    return value;
  }
}

Value StepMachine::adaptLoadedValue(Value value, ScalarType type) {
  if (value.kind == Kind::AbstractedNumber && ignoredNumbers.fitsType(static_cast<NumberOrigin>(value.bits), type))
    return value;
  if (value.kind == Kind::InputInterval && !type.isFloat) {
    Interval all = Interval::ofType(type, program.usesUnboundedIntegers);
    if (type.width == 64 || all.contains(intervalOf(value, ScalarType::int64())))
      return value;
    // Split off the values that the conversion changes, so that only they have to be enumerated.
    value = splitInputAt(value, {0, static_cast<int64_t>(all.high) + 1});
    if (value.kind == Kind::Number || all.contains(intervalOf(value, ScalarType::int64())))
      return value;
  }
  return concretize(value);
}

Interval StepMachine::intervalOf(Value value, ScalarType type) const {
  if (value.kind == Kind::Number)
    return Interval::ofNumber(value.bits, type, program.usesUnboundedIntegers);
  InputRange range = rangeOf(value);
  bool isCut = program.usesUnboundedIntegers && (range.low == INT64_MIN || range.high == INT64_MAX);
  return (range.low < 0 && !type.isSigned) || isCut ? Interval::ofType(type, program.usesUnboundedIntegers)
                                                    : Interval{DynamicAPInt(range.low), DynamicAPInt(range.high)};
}

Value StepMachine::abstractResult(const Instruction &now) {
  for (size_t position : {0, 1}) {
    Value given = operand(position ? now.operands.size() - 1 : 0);
    hasIgnoredNumbers |= given.kind == Kind::InputInterval;
    if (given.kind == Kind::AbstractedNumber)
      ignoredNumbers.recordOperand(currentAddress(), position, static_cast<NumberOrigin>(given.bits));
    else
      ignoredNumbers.recordOperand(currentAddress(), position, intervalOf(given, now.operandType));
  }
  return ignoredValueOf(currentAddress());
}

/// Over-approximates an operator on inputs with many values: returns a fresh, unrelated input that covers all results.
Value StepMachine::widenInputs(const Instruction &now) {
  IntervalResult results =
      computeOnIntervals(now, intervalOf(operand(0), now.operandType),
                         intervalOf(operand(now.operands.size() - 1), now.operandType), program.usesUnboundedIntegers);
  mayHaveInfeasibleSteps = hasIgnoredNumbers = true;
  mayFailOnWidenedInput |= results.mayFail && checksUndefined;
  auto bounds = [](const Interval &values) {
    return values.low < INT64_MIN || values.high > INT64_MAX
               ? std::pair(INT64_MIN, INT64_MAX)
               : std::pair(static_cast<int64_t>(values.low), static_cast<int64_t>(values.high));
  };
  // Widen to the whole type once this instruction has yielded a few different intervals, since a loop could otherwise
  // shift the interval forever.
  std::pair<int64_t, int64_t> range = bounds(results.values);
  if (auto &earlier = widenedInputs[currentAddress()]; earlier.size() < tuning::MaxIntervalsPerInstruction)
    earlier.insert(range);
  else if (!earlier.contains(range))
    range = bounds(Interval::ofType(now.type, program.usesUnboundedIntegers));
  return now.type.width <= 1 ? Value{range.first + choose(range.second - range.first + 1)}
                             : newInput(range.first, range.second);
}

std::optional<Value> StepMachine::computeOnAbstractValues(const Instruction &now) {
  if (!sharedLoopAt.empty() && sharedLoopAt[currentAddress()] != None)
    if (SharedLoop &loop = sharedLoops[sharedLoopAt[currentAddress()]];
        !ignoredNumbers.isConcrete(loop.counter.incrementAddress)) {
      if (currentAddress() == loop.counter.testAddress)
        enterSharedLoop(loop, now);
      else if (loop.iterationsPerThread)
        return countSharedIteration(loop);
    }
  Value a = operand(0), b = operand(now.operands.size() - 1);
  auto isNumber = [](Value value) {
    return is_contained({Kind::Number, Kind::InputInterval, Kind::AbstractedNumber}, value.kind);
  };
  // Programs combine a time with a thread ID to get a random seed. The result is platform-dependent.
  bool cannotFail =
      is_contained({Op::BitAnd, Op::BitOr, Op::BitXor}, now.op) ||
      ((!now.type.isSigned || now.overflowWraps) && is_contained({Op::Add, Op::Subtract, Op::Multiply}, now.op));
  if (cannotFail && (isNumber(a) ? b : a).kind == Kind::Thread)
    return Value{static_cast<int64_t>(Gap::Kind::ThreadIdValueNeeded), Kind::PlatformDependent};
  if (!isNumber(a) || !isNumber(b) || now.op == Op::CheckedIndex)
    return std::nullopt;
  bool mayIgnore = !ignoredNumbers.isConcrete(currentAddress()) && (now.op != Op::Math || !program.readsErrno),
       computes = now.op == Op::Negate || (now.op >= Op::Add && now.op <= Op::ShiftRight);
  if (a.kind == Kind::AbstractedNumber || b.kind == Kind::AbstractedNumber)
    return mayIgnore ? std::optional(abstractResult(now)) : std::nullopt;
  bool isFloating = now.operandType.isFloat || now.type.isFloat;
  // Negation stays concrete: it adds no states, and C writes negative constants with it.
  if (a.kind == Kind::Number && b.kind == Kind::Number)
    return mayIgnore && computes && now.op != Op::Negate ? std::optional(abstractResult(now)) : std::nullopt;
  if (mayIgnore && (computes || isFloating))
    return abstractResult(now);
  bool widens = precision != Precision::Exact && !isFloating && !program.usesUnboundedIntegers;
  if (widens && a != b && hasManyValues(a) && hasManyValues(b))
    return widenInputs(now);
  if (std::optional<Value> result = isFloating ? std::nullopt : computeOnInput(now))
    return result;
  if (mayIgnore)
    return abstractResult(now);
  return widens && (hasManyValues(a) || hasManyValues(b)) ? std::optional(widenInputs(now)) : std::nullopt;
}

Value StepMachine::prepareForStore(Value value) {
  if (precision != Precision::BranchConditions || value.kind != Kind::Number || runningInstruction->type.isPointer() ||
      ignoredNumbers.isConcrete(currentAddress()) || !program.functions[runningInstruction->function].isUserCode())
    return value;
  ignoredNumbers.recordValues(currentAddress(), runningInstruction->type, intervalOf(value, runningInstruction->type));
  return ignoredValueOf(currentAddress());
}

bool StepMachine::isConditionOperandTrue() {
  std::optional<bool> result;
  if (Value tested = operand(0); tested.kind == Kind::AbstractedNumber) {
    auto origin = static_cast<NumberOrigin>(tested.bits);
    if (runningInstruction->code == Code::Assert) {
      ignoredNumbers.markAsserted(origin);
      result = true;
    } else if (precision == Precision::IndicesOnly && !program.functions[runningInstruction->function].isLibrary) {
      mayHaveInfeasibleSteps = true;
      result = choose(2);
    } else {
      result = ignoredNumbers.assumeTruthValue(origin);
    }
  }
  if (!result)
    result = operandAsNumber(0) != 0;
  if (observer)
    observer->onBranch(*result);
  return *result;
}

} // namespace tenon::seq::threads
