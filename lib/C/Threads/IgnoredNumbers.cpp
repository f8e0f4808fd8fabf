//===- IgnoredNumbers.cpp - Abstracting irrelevant numbers from states ----===//

#include "IgnoredNumbers.h"

#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace tenon::seq::threads {

IgnoredNumbers::Entry &IgnoredNumbers::entryOf(Origin origin) {
  auto [entry, isNew] = entries.try_emplace(origin);
  if (isNew && origin < code.instructions.size())
    entry->second.type = code.instructions[origin].type;
  return entry->second;
}

void IgnoredNumbers::keepConcrete(Origin origin) {
  hasRefined = true;
  for (SmallVector<Origin> open{origin}; !open.empty();) {
    Origin next = open.pop_back_val();
    if (kept[next])
      continue;
    kept[next] = true;
    erase(possiblyFaulty, next);
    for (const auto &sources : entryOf(next).sources)
      append_range(open, sources);
  }
}

void IgnoredNumbers::notePossibleFault(Origin origin) {
  if (refinesPossibleFaults)
    keepConcrete(origin);
  else if (!std::exchange(entryOf(origin).mayBeFaulty, true))
    possiblyFaulty.push_back(origin);
}

void IgnoredNumbers::refinePossibleFaults() {
  refinesPossibleFaults = true;
  for (Origin origin : std::exchange(possiblyFaulty, {}))
    keepConcrete(origin);
}

void IgnoredNumbers::clearPossibleFaults() {
  if (!std::exchange(possiblyFaulty, {}).empty())
    entries.clear();
}

bool IgnoredNumbers::grow(Origin origin, const Interval &values) {
  Entry &entry = entryOf(origin);
  if (!entry.values.include(values))
    return false;
  if (entry.isReliedOn && !entry.values.truth())
    keepConcrete(origin);
  else if (entry.isAsserted && entry.values.hasZero())
    notePossibleFault(origin);
  return true;
}

/// Propagates changed intervals to the instructions that use them, until a fixpoint is reached. An interval that keeps growing, such as that of a running sum, is widened to its whole type.
void IgnoredNumbers::propagate(ArrayRef<Origin> changed) {
  constexpr unsigned MostGrowths = 4;
  SmallDenseMap<Origin, unsigned> growths;
  for (SmallVector<Origin> open(changed); !open.empty();) {
    Origin at = open.pop_back_val();
    const Entry &entry = entryOf(at);
    Interval operands[2] = {entry.operands[0], entry.operands[1]};
    for (size_t i : {0, 1})
      for (Origin source : entry.sources[i])
        operands[i].include(entryOf(source).values);
    if (kept[at] || operands[0].isEmpty() || operands[1].isEmpty())
      continue;
    IntervalResult results = computeOnIntervals(code.instructions[at], operands[0], operands[1], isMath);
    if (results.mayFail && checksUndefined)
      notePossibleFault(at);
    if (!entry.values.contains(results.values) && ++growths[at] > MostGrowths)
      results.values = Interval::ofType(entry.type, isMath);
    if (grow(at, results.values))
      append_range(open, entry.users);
  }
}

void IgnoredNumbers::noteValues(Origin origin, ScalarType type, const Interval &values) {
  entryOf(origin).type = type;
  if (grow(origin, values))
    propagate(entryOf(origin).users);
}

void IgnoredNumbers::noteOperand(Origin at, size_t position, const Interval &values) {
  if (entryOf(at).operands[position].include(values))
    propagate(at);
}

void IgnoredNumbers::noteOperand(Origin at, size_t position, Origin source) {
  Entry &entry = entryOf(at);
  if (is_contained(entry.sources[position], source))
    return;
  entry.sources[position].push_back(source);
  entryOf(source).users.push_back(at);
  propagate(at);
}

bool IgnoredNumbers::fits(Origin origin, ScalarType type) const {
  ScalarType own = entries.at(origin).type;
  return own == type ||
         (own.isFloat == type.isFloat && Interval::ofType(type, isMath).contains(Interval::ofType(own, isMath)));
}

std::optional<bool> IgnoredNumbers::assumeTruthValue(Origin origin) {
  Entry &entry = entryOf(origin);
  std::optional<bool> truth = entry.values.truth();
  entry.isReliedOn |= truth.has_value();
  return truth;
}

void IgnoredNumbers::noteAsserted(Origin origin) {
  Entry &entry = entryOf(origin);
  if (!std::exchange(entry.isAsserted, true) && entry.values.hasZero())
    notePossibleFault(origin);
}

} // namespace tenon::seq::threads
