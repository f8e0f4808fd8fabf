//===- MachineInputs.cpp - Arbitrary values, chosen late ------------------===//
//
// An input stays an interval while the program only copies it. A comparison with a number divides the interval, in all
// copies at once. Any other operator needs a value. Then all are tried if they are few, and else some, which is a Gap.
//
//===----------------------------------------------------------------------===//

#include "Machine.h"

#include "tenon/C/Read/SequentialArithmetic.h"

#include <bitset>

using namespace llvm;

namespace tenon::seq::threads {

static constexpr uint64_t FewValues = 1024;
static constexpr uint32_t InputsOfThread = 1024;

static InputRange valuesOf(ScalarType type) {
  if (type.isSigned || type.width == 64)
    return {0, minIntN(type.width), maxIntN(type.width)};
  return {0, 0, static_cast<int64_t>(maxUIntN(type.width))};
}

static uint64_t spanOf(InputRange range) {
  return static_cast<uint64_t>(range.high) - static_cast<uint64_t>(range.low);
}

bool Machine::hasManyValues(Value value) const {
  return value.kind == Kind::Arbitrary && spanOf(rangeOf(value)) >= FewValues;
}

Value Machine::valueOf(InputRange range) {
  if (range.low == range.high)
    return {range.low};
  auto [entry, isNew] = rangeIds.try_emplace(range, ranges.size());
  if (isNew)
    ranges.push_back(range);
  return {entry->second, Kind::Arbitrary};
}

/// Visits each copy of an input in the state as it is now.
void Machine::forEachInput(function_ref<void(Value)> visit) {
  auto look = [&](Value value) {
    if (value.kind == Kind::Arbitrary)
      visit(value);
    return value;
  };
  step->seesAll = true;
  use(places.frames(self), Commutes) = {0, Kind::Initial};
  store.rewrite(successor(*step), StateStore::traitsOf({0, Kind::Arbitrary}), look);
  forEachLive(frames, [&](Value value) { look(value); });
  instructionsRun += step->uses.size();
}

Value Machine::newInput(int64_t low, int64_t high) {
  std::bitset<InputsOfThread> taken;
  forEachInput([&](Value input) {
    if (uint32_t identity = rangeOf(input).identity; identity / InputsOfThread == self)
      taken.set(identity % InputsOfThread);
  });
  if (taken.all()) {
    noteGap(Gap::Kind::Inputs);
    return {};
  }
  InputRange range{self * InputsOfThread, low, high};
  while (taken[range.identity % InputsOfThread])
    ++range.identity;
  if (observer)
    observer->narrowed(range, /*isNew=*/true);
  return valueOf(range);
}

Value Machine::newInput(ScalarType type) {
  if (type.isFloat) {
    noteGap(Gap::Kind::Inputs);
    return {};
  }
  if (program.isMath && type.width >= 32)
    return newInput(type.isSigned ? INT64_MIN : 0, INT64_MAX);
  return newInput(valuesOf(type).low, valuesOf(type).high);
}

/// The library takes memory without a value as zeros, so that a lock which nobody has set up is free.
Value Machine::readUnset(ScalarType type, const std::string &name) {
  undefined("uninitialized read", name + " has no value");
  return type.isPointer() || program.functions[instruction().function].isLibrary ? Value() : newInput(type);
}

/// Whether nothing has this input once the instruction has run.
bool Machine::isOnlyCopy(size_t position) {
  size_t copies = 0;
  forEachInput([&](Value input) { copies += input == operand(position); });
  return copies == 1 && !is_contained(code.live[frames.back().at + 1], instruction().from[position]);
}

void Machine::narrow(Value input, int64_t low, int64_t high) {
  InputRange range{rangeOf(input).identity, low, high};
  if (observer)
    observer->narrowed(range, /*isNew=*/false);
  if (Value now = valueOf(range); now != input)
    replaceEverywhere(input, [&](Value value) { return value == input ? now : value; });
}

/// Divides an input into parts that begin at these numbers, chooses one, and returns a number in it.
int64_t Machine::splitAt(size_t position, ArrayRef<int64_t> starts) {
  InputRange range = rangeOf(operand(position));
  SmallVector<int64_t, 4> lows{range.low};
  for (int64_t start : starts)
    if (start > range.low && start <= range.high && !is_contained(lows, start))
      lows.push_back(start);
  sort(lows);
  size_t part = lows.size() - 1 - choose(lows.size());
  narrow(operand(position), lows[part], part + 1 < lows.size() ? lows[part + 1] - 1 : range.high);
  return lows[part];
}

void Machine::pick(size_t position) {
  InputRange range = rangeOf(operand(position));
  int64_t chosen = 0;
  if (instruction().isFaint && isOnlyCopy(position)) {
    // The result can only overflow, which it does at one end if at all.
    chosen = choose(2) ? range.high : range.low;
  } else if (spanOf(range) < FewValues) {
    chosen = range.low + choose(spanOf(range) + 1);
  } else {
    noteGap(Gap::Kind::Inputs);
    SmallVector<int64_t> samples;
    int64_t near = std::clamp<int64_t>(0, range.low + 1, range.high - 3);
    const int64_t usual[] = {near, near + 1, near - 1, near + 2, near + 3, range.high, range.low};
    for (int64_t sample : concat<const int64_t>(options.samples, usual))
      if (sample >= range.low && sample <= range.high && !is_contained(samples, sample))
        samples.push_back(sample);
    chosen = samples[choose(samples.size())];
  }
  narrow(operand(position), chosen, chosen);
}

/// Applies an operator to an input without choosing its value, if that is possible.
std::optional<Value> Machine::computeOnInput(const Expr &node, ScalarType from) {
  auto isInput = [&](size_t position) { return operand(position).kind == Kind::Arbitrary; };
  if (node.op >= Op::Less && node.op <= Op::NotEqual) {
    int64_t sides[2] = {};
    if (operand(0) != operand(1)) {
      size_t open = isInput(1) && (!isInput(0) || spanOf(rangeOf(operand(0))) < spanOf(rangeOf(operand(1))));
      int64_t known = sides[1 - open] = number(1 - open), next = known + (known < INT64_MAX);
      bool isEquality = node.op >= Op::Equal,
           endsBelow = (node.op == Op::Less || node.op == Op::GreaterEqual) == (open == 0);
      sides[open] = splitAt(open, {isEquality || endsBelow ? known : next, isEquality      ? next
                                                                           : from.isSigned ? INT64_MIN
                                                                                           : 0});
    }
    return Value{WordArithmetic::compare(node.op, from, sides[0], sides[1])};
  }
  if (!isInput(0))
    return std::nullopt;
  // The remaining operators map all numbers into an interval, and leave those alone that are in it.
  InputRange range = rangeOf(operand(0)), results;
  if (node.op == Op::Convert) {
    if (node.type.width == 1)
      return Value{splitAt(0, {0, 1}) != 0};
    results = valuesOf(effective(node.type));
  } else if (int64_t n = operand(instruction().from.size() - 1).bits;
             node.op == Op::Remainder && operand(1).kind == Kind::Number && n > 0) {
    results = {0, from.isSigned && range.low < 0 ? 1 - n : 0, n - 1};
  } else if (node.op == Op::BitAnd && operand(1).kind == Kind::Number && n > 0 && isMask_64(n)) {
    results = {0, 0, n};
  } else {
    return std::nullopt;
  }
  if (range.low < results.low || range.high > results.high) {
    bool givesAll = node.op == Op::Convert ? spanOf(range) >= spanOf(results)
                                           : range.low <= results.low && range.high >= results.high;
    if (!givesAll || !isOnlyCopy(0))
      return std::nullopt;
    narrow(operand(0), results.low, results.high);
  }
  return operand(0);
}

} // namespace tenon::seq::threads
