//===- IgnoredNumbers.cpp - Abstracting irrelevant numbers from states ----===//

#include "IgnoredNumbers.h"

#include "tenon/Support/Tuning.h"

#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace tenon::seq::threads {

IgnoredNumbers::OriginInfo &IgnoredNumbers::infoOf(NumberOrigin origin) {
  auto [entry, isNew] = infoByOrigin.try_emplace(origin);
  if (isNew && origin < code.instructions.size())
    entry->second.type = code.instructions[origin].type;
  return entry->second;
}

void IgnoredNumbers::keepConcrete(NumberOrigin origin) {
  hasRefined = true;
  for (SmallVector<NumberOrigin> worklist{origin}; !worklist.empty();) {
    NumberOrigin next = worklist.pop_back_val();
    if (isOriginConcrete[next])
      continue;
    isOriginConcrete[next] = true;
    erase(possiblyFaultyOrigins, next);
    for (const auto &sources : infoOf(next).operandOrigins)
      append_range(worklist, sources);
  }
}

void IgnoredNumbers::recordPossibleFault(NumberOrigin origin) {
  if (refinesPossibleFaults)
    keepConcrete(origin);
  else if (!std::exchange(infoOf(origin).mayBeFaulty, true))
    possiblyFaultyOrigins.push_back(origin);
}

void IgnoredNumbers::refinePossibleFaults() {
  refinesPossibleFaults = true;
  for (NumberOrigin origin : std::exchange(possiblyFaultyOrigins, {}))
    keepConcrete(origin);
}

void IgnoredNumbers::clearPossibleFaults() {
  if (!std::exchange(possiblyFaultyOrigins, {}).empty())
    infoByOrigin.clear();
}

bool IgnoredNumbers::extendInterval(NumberOrigin origin, const Interval &values) {
  OriginInfo &entry = infoOf(origin);
  if (!entry.values.include(values))
    return false;
  if (entry.isTruthValueAssumed && !entry.values.truthValue())
    keepConcrete(origin);
  else if (entry.isAsserted && entry.values.hasZero())
    recordPossibleFault(origin);
  return true;
}

/// Propagates changed intervals to the instructions that use them, until a fixpoint is reached. An interval that keeps
/// growing, such as that of a running sum, is widened to its whole type.
void IgnoredNumbers::propagateIntervals(ArrayRef<NumberOrigin> changed) {
  SmallDenseMap<NumberOrigin, unsigned> growths;
  for (SmallVector<NumberOrigin> worklist(changed); !worklist.empty();) {
    NumberOrigin at = worklist.pop_back_val();
    const OriginInfo &entry = infoOf(at);
    Interval operands[2] = {entry.operandIntervals[0], entry.operandIntervals[1]};
    for (size_t i : {0, 1})
      for (NumberOrigin source : entry.operandOrigins[i])
        operands[i].include(infoOf(source).values);
    if (isOriginConcrete[at] || operands[0].isEmpty() || operands[1].isEmpty())
      continue;
    IntervalResult results = computeOnIntervals(code.instructions[at], operands[0], operands[1], hasUnboundedIntegers);
    if (results.mayFail && checksUndefined)
      recordPossibleFault(at);
    if (!entry.values.contains(results.values) && ++growths[at] > tuning::MaxIgnoredIntervalGrowths)
      results.values = Interval::ofType(entry.type, hasUnboundedIntegers);
    if (extendInterval(at, results.values))
      append_range(worklist, entry.users);
  }
}

void IgnoredNumbers::recordValues(NumberOrigin origin, ScalarType type, const Interval &values) {
  infoOf(origin).type = type;
  if (extendInterval(origin, values))
    propagateIntervals(infoOf(origin).users);
}

void IgnoredNumbers::recordOperand(NumberOrigin at, size_t position, const Interval &values) {
  if (infoOf(at).operandIntervals[position].include(values))
    propagateIntervals(at);
}

void IgnoredNumbers::recordOperand(NumberOrigin at, size_t position, NumberOrigin source) {
  OriginInfo &entry = infoOf(at);
  if (is_contained(entry.operandOrigins[position], source))
    return;
  entry.operandOrigins[position].push_back(source);
  infoOf(source).users.push_back(at);
  propagateIntervals(at);
}

bool IgnoredNumbers::fitsType(NumberOrigin origin, ScalarType type) const {
  ScalarType own = infoByOrigin.at(origin).type;
  return own == type ||
         (own.isFloat == type.isFloat &&
          Interval::ofType(type, hasUnboundedIntegers).contains(Interval::ofType(own, hasUnboundedIntegers)));
}

std::optional<bool> IgnoredNumbers::assumeTruthValue(NumberOrigin origin) {
  OriginInfo &entry = infoOf(origin);
  std::optional<bool> truth = entry.values.truthValue();
  entry.isTruthValueAssumed |= truth.has_value();
  return truth;
}

void IgnoredNumbers::markAsserted(NumberOrigin origin) {
  OriginInfo &entry = infoOf(origin);
  if (!std::exchange(entry.isAsserted, true) && entry.values.hasZero())
    recordPossibleFault(origin);
}

} // namespace tenon::seq::threads
