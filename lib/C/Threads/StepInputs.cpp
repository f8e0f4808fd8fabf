//===- StepInputs.cpp - Choosing the values of inputs lazily --------------===//
//
// An input stays an interval while the program only copies it. A comparison with a number splits the interval, in all
// copies at once. Any other operator needs a concrete value. All values are then tried if there are few. Otherwise only
// samples are tried, and a Gap records that the search is incomplete.
//
//===----------------------------------------------------------------------===//

#include "StepMachine.h"

#include "tenon/C/Read/SequentialArithmetic.h"

#include <bitset>

using namespace llvm;

namespace tenon::seq::threads {

static constexpr uint64_t MaxEnumeratedValues = 1024;
static constexpr uint32_t MaxInputsPerThread = 1024;

using Source = InputRange::Source;

static InputRange rangeOfType(ScalarType type) {
  if (type.isSigned || type.width == 64)
    return {0, minIntN(type.width), maxIntN(type.width)};
  return {0, 0, static_cast<int64_t>(maxUIntN(type.width))};
}

static uint64_t spanOf(InputRange range) {
  return static_cast<uint64_t>(range.high) - static_cast<uint64_t>(range.low);
}

bool StepMachine::hasManyValues(Value value) const {
  return value.kind == Kind::InputInterval && spanOf(rangeOf(value)) >= MaxEnumeratedValues;
}

Value StepMachine::valueOf(InputRange range) {
  if (range.low == range.high)
    return {range.low};
  auto [entry, isNew] = inputRangeIds.try_emplace(range, inputRanges.size());
  if (isNew)
    inputRanges.push_back(range);
  return {entry->second, Kind::InputInterval};
}

Value StepMachine::newInput(int64_t low, int64_t high) {
  std::bitset<MaxInputsPerThread> taken;
  forEachValue(StateStore::ContainsInput, [&](Value value) {
    if (value.kind == Kind::InputInterval && rangeOf(value).inputId / MaxInputsPerThread == currentThread)
      taken.set(rangeOf(value).inputId % MaxInputsPerThread);
  });
  if (taken.all()) {
    recordGap(Gap::Kind::InputValuesSkipped);
    return {low};
  }
  InputRange range{currentThread * MaxInputsPerThread, low, high};
  while (taken[range.inputId % MaxInputsPerThread])
    ++range.inputId;
  if (observer)
    observer->onInputNarrowed(range, /*isNew=*/true);
  return valueOf(range);
}

/// Returns an arbitrary number from `low` to `high` as the result of the running instruction.
Value StepMachine::arbitraryInRange(ScalarType type, int64_t low, int64_t high) {
  if (ignoredNumbers.isConcrete(currentAddress()))
    return newInput(low, high);
  hasIgnoredNumbers = true;
  bool isAll = (low < 0 && !type.isSigned) || (program.usesUnboundedIntegers && high == INT64_MAX);
  ignoredNumbers.recordValues(currentAddress(), type,
                              isAll ? Interval::ofType(type, program.usesUnboundedIntegers)
                                    : Interval{DynamicAPInt(low), DynamicAPInt(high)});
  return ignoredValueOf(currentAddress());
}

Value StepMachine::input(InputId id, ScalarType type, uint64_t) {
  if (type.isTruthValue() || type.isPointer())
    return {};
  if (type.isFloat) {
    recordGap(Gap::Kind::InputValuesSkipped);
    return {};
  }
  if (id != None && program.inputs[id].samplesFloatingPoint)
    recordGap(Gap::Kind::InputValuesSkipped);
  InputRange range = rangeOfType(type);
  if (program.usesUnboundedIntegers && type.width >= 32)
    range = {0, type.isSigned ? INT64_MIN : 0, INT64_MAX};
  if (std::optional<int64_t> most = id == None ? std::nullopt : program.inputs[id].maxValue)
    range = {0, 0, *most};
  return runningInstruction->code == Code::Input ? arbitraryInRange(type, range.low, range.high)
                                                 : newInput(range.low, range.high);
}

/// Returns a clock reading. At first, a time is an ordinary input. But inputs need not increase as times do, and an
/// exact search must report real runs. So once a time decides a branch, the search restarts with a clock that either
/// stands still or advances by one tick. The state stores twice the number of ticks, plus 1 if time has certainly
/// passed since the last reading. The sub-second part of a time can be compared with a number without that clock, since
/// it need not increase.
Value StepMachine::readClock() {
  constexpr int64_t MaxClockTicks = 1000;
  int64_t first = operandAsNumber(0), stride = operandAsNumber(1), most = operandAsNumber(2);
  if (!needsClock) {
    Value reading = arbitraryInRange(runningInstruction->type, 0, most);
    if (precision != Precision::Exact || reading.kind != Kind::InputInterval)
      return reading;
    return valueOf({rangeOf(reading).inputId, 0, most, stride ? Source::Time : Source::Fraction});
  }
  recordGap(Gap::Kind::ClockValueNeeded);
  PlaceId place = places.sharedPlace(SharedPlace::Clock);
  int64_t state = accessValue(place, BookkeepingRead).bits, steps = state / 2;
  if (stride == 0)
    return {steps % 2 ? most : 0};
  if (steps < MaxClockTicks)
    steps += state % 2 ? 1 : choose(2);
  accessValue(place, BookkeepingWrite) = {2 * steps, steps ? Kind::Number : Kind::Initial};
  return {first + steps * stride};
}

/// Returns true if the deadline in the last operand has certainly passed. A deadline such as `now + 5` is an interval
/// that starts at 5, since `now` starts at 0. So a positive lower bound means that the deadline lies in the future.
bool StepMachine::hasDeadlinePassed() {
  if (needsClock)
    return operandAsNumber(3) <= readClock().bits;
  Value deadline = operand(3);
  if (deadline.kind == Kind::AbstractedNumber
          ? ignoredNumbers.assumeTruthValue(static_cast<NumberOrigin>(deadline.bits)) == true
          : deadline.kind == Kind::InputInterval && rangeOf(deadline).low > 0)
    return false;
  if (precision != Precision::Exact && deadline.kind != Kind::Number) {
    mayHaveInfeasibleSteps = true;
    return false;
  }
  return (deadline.kind == Kind::InputInterval && rangeOf(deadline).source == Source::Time) || operandAsNumber(3) <= 0;
}

/// Restarts the search with a modeled clock in place of arbitrary time inputs.
Value StepMachine::requireClock() {
  needsClock = true;
  restartAfterRefinement();
  return {};
}

/// Adds a number to a time or multiplies it by a number, as in computing a deadline. Returns nothing if that could
/// overflow.
std::optional<Value> StepMachine::computeOnTime(const Instruction &now) {
  size_t position = operand(0).kind != Kind::InputInterval;
  InputRange range = rangeOf(operand(position));
  Value other = operand(1 - position);
  bool keepsOrder = now.op == Op::Add || (now.op == Op::Subtract ? position == 0 : other.bits > 0);
  if (range.source == Source::Other || other.kind != Kind::Number || !keepsOrder)
    return std::nullopt;
  Interval values = computeOnIntervals(now, intervalOf(operand(0), now.operandType),
                                       intervalOf(operand(1), now.operandType), program.usesUnboundedIntegers)
                        .values;
  if (values.contains(Interval::ofType(now.type, program.usesUnboundedIntegers)) || values.low < INT64_MIN ||
      values.high > INT64_MAX || values.high - values.low > INT64_MAX)
    return std::nullopt;
  return valueOf({range.inputId, static_cast<int64_t>(values.low), static_cast<int64_t>(values.high), range.source,
                  range.stride * (now.op == Op::Multiply ? other.bits : 1)});
}

/// Narrows the interval of a time to [low, high], and narrows all values derived from the same clock reading to match.
Value StepMachine::narrowTime(Value time, int64_t low, int64_t high) {
  InputRange old = rangeOf(time);
  if (low == old.low && high == old.high)
    return time;
  if (old.source == Source::Time)
    return requireClock();
  int64_t below = (low - old.low) / old.stride, above = divideCeilSigned(old.high - high, old.stride);
  auto narrowed = [&](Value value) {
    if (value.kind != Kind::InputInterval || rangeOf(value).inputId != old.inputId)
      return value;
    InputRange range = rangeOf(value);
    range.low += below * range.stride;
    range.high -= above * range.stride;
    return valueOf(range);
  };
  replaceEverywhere(StateStore::ContainsInput, narrowed);
  return narrowed(time);
}

/// Returns true if no copy of this input operand remains after the instruction has run.
bool StepMachine::isOnlyCopy(size_t position) {
  size_t copies = 0;
  forEachValue(StateStore::ContainsInput, [&](Value value) { copies += value == operand(position); });
  return copies == 1 &&
         !is_contained(liveRegisters[currentAddress() + 1].needed, runningInstruction->operands[position]);
}

Value StepMachine::narrowInput(Value input, int64_t low, int64_t high) {
  if (rangeOf(input).source != Source::Other)
    return narrowTime(input, low, high);
  InputRange range{rangeOf(input).inputId, low, high};
  if (observer)
    observer->onInputNarrowed(range, /*isNew=*/false);
  Value now = valueOf(range);
  if (now == input)
    return now;
  replaceEverywhere(StateStore::ContainsInput, [&](Value value) { return value == input ? now : value; });
  return now;
}

/// Splits the range of an input into parts that begin at the numbers in `starts`, and chooses one part
/// nondeterministically.
Value StepMachine::splitInputAt(Value input, ArrayRef<int64_t> starts) {
  if (input.kind != Kind::InputInterval)
    return input;
  InputRange range = rangeOf(input);
  SmallVector<int64_t, 4> lows{range.low};
  for (int64_t start : starts) {
    if (start <= range.low || start > range.high)
      continue;
    if (range.stride > 1)
      start += (range.high - start) % range.stride;
    if (!is_contained(lows, start))
      lows.push_back(start);
  }
  sort(lows);
  size_t part = lows.size() - 1 - choose(lows.size());
  return narrowInput(input, lows[part], part + 1 < lows.size() ? lows[part + 1] - 1 : range.high);
}

Value StepMachine::chooseInputValue(Value input) {
  InputRange range = rangeOf(input);
  if (range.source != Source::Other)
    return requireClock();
  if (spanOf(range) < MaxEnumeratedValues) {
    int64_t chosen = range.low + choose(spanOf(range) + 1);
    return narrowInput(input, chosen, chosen);
  }
  recordGap(Gap::Kind::InputValuesSkipped);
  SmallVector<int64_t> samples;
  int64_t near = std::clamp<int64_t>(0, range.low + 1, range.high - 3);
  const int64_t usual[] = {near, near + 1, near - 1, near + 2, near + 3, range.high, range.low};
  for (int64_t sample : concat<const int64_t>(options.inputSamples, usual))
    if (sample >= range.low && sample <= range.high && !is_contained(samples, sample))
      samples.push_back(sample);
  int64_t chosen = samples[choose(samples.size())];
  return narrowInput(input, chosen, chosen);
}

/// Applies an operator to an input without choosing its value, if that is possible.
std::optional<Value> StepMachine::computeOnInput(const Instruction &now) {
  auto isInput = [&](size_t position) { return operand(position).kind == Kind::InputInterval; };
  ScalarType from = now.operandType;
  if (now.op >= Op::Less && now.op <= Op::NotEqual) {
    int64_t sides[2] = {};
    if (operand(0) != operand(1)) {
      size_t open = isInput(1) && (!isInput(0) || spanOf(rangeOf(operand(0))) < spanOf(rangeOf(operand(1))));
      int64_t known = sides[1 - open] = operandAsNumber(1 - open), next = known + (known < INT64_MAX);
      bool isEquality = now.op >= Op::Equal,
           endsBelow = (now.op == Op::Less || now.op == Op::GreaterEqual) == (open == 0);
      int64_t wraps = from.isSigned ? INT64_MIN : 0;
      sides[open] = lowerBoundOf(
          splitInputAt(operand(open), {isEquality || endsBelow ? known : next, isEquality ? next : wraps}));
    }
    return Value{WordArithmetic::compare(now.op, from, sides[0], sides[1])};
  }
  if (now.op == Op::Add || now.op == Op::Subtract || now.op == Op::Multiply)
    return computeOnTime(now);
  // Programs assign threads to processors with `i % processors`, where the divisor is an input. All divisors above `i`
  // give `i`, so only those up to `i` are enumerated.
  if (Value dividend = operand(0); now.op == Op::Remainder && dividend.kind == Kind::Number &&
                                   static_cast<uint64_t>(dividend.bits) < MaxEnumeratedValues &&
                                   lowerBoundOf(operand(1)) >= 0 &&
                                   lowerBoundOf(splitInputAt(operand(1), {dividend.bits + 1})) > dividend.bits)
    return dividend;
  if (!isInput(0))
    return std::nullopt;
  // The remaining operators, such as `x % 10`, `x & 255` and casts, map all numbers into an interval, and leave those
  // within it unchanged.
  InputRange range = rangeOf(operand(0)), results;
  if (now.op == Op::Convert) {
    if (now.type.width == 1)
      return Value{lowerBoundOf(splitInputAt(operand(0), {0, 1})) != 0};
    results = rangeOfType(now.type);
  } else if (int64_t n = operand(now.operands.size() - 1).bits;
             now.op == Op::Remainder && operand(1).kind == Kind::Number && n > 0) {
    results = {0, from.isSigned && range.low < 0 ? 1 - n : 0, n - 1};
  } else if (now.op == Op::BitAnd && operand(1).kind == Kind::Number && n > 0 && isMask_64(n)) {
    results = {0, 0, n};
  } else {
    return std::nullopt;
  }
  if (range.low >= results.low && range.high <= results.high)
    return operand(0);
  bool givesAll =
      now.op == Op::Convert ? spanOf(range) >= spanOf(results) : range.low <= results.low && range.high >= results.high;
  if (!givesAll || range.source != Source::Other || !isOnlyCopy(0))
    return std::nullopt;
  return narrowInput(operand(0), results.low, results.high);
}

} // namespace tenon::seq::threads
