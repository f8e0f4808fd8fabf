//===- ListLengths.cpp - How long the lists of a system get ---------------===//

#include "StepReductions.h"
#include "StepTable.h"

#include "tenon/Core/CompiledSteps/CompiledSteps.h"
#include "tenon/Core/CompiledSteps/ListRoom.h"

#include <queue>
#include <random>
#include <set>

using namespace llvm;

namespace tenon {

/// If this column (lowered variable) of a type stores the length of a list or sorted set, returns that container's type.
static std::optional<DataType> sequenceOfColumn(DataType type, uint32_t column) {
  if (!type.mayHaveUnusedSlots())
    return std::nullopt;
  if (type.isSequence() && column == 0)
    return type;
  if (type.isArray() || type.isSequence())
    return sequenceOfColumn(type.element(), column - !type.isArray());
  uint32_t field = 0;
  for (; column >= type.part(field).columns().size(); ++field)
    column -= type.part(field).columns().size();
  return sequenceOfColumn(type.part(field), column);
}

static std::optional<DataType> sequenceOf(const ProgramVariable &variable) {
  return variable.written ? sequenceOfColumn(variable.written->type, variable.written->column) : std::nullopt;
}

unsigned capacityOfColumn(const ProgramVariable &variable) {
  std::optional<DataType> sequence = sequenceOf(variable);
  return sequence ? sequence->size() : 0;
}

unsigned maxLengthOfColumn(const ProgramVariable &variable) {
  std::optional<DataType> sequence = sequenceOf(variable);
  if (!sequence || !sequence->isSortedSet() || !sequence->element().isFinite())
    return capacityOfColumn(variable);
  return static_cast<int64_t>(std::min(sequence->element().valueCount(), DynamicAPInt(sequence->size())));
}

std::vector<LengthSlot> lengthSlotsOf(const ProgramSystem &system) {
  std::vector<LengthSlot> found;
  RowLayout rows(system.variables);
  size_t locations = initialPlace(system).size();
  for (auto [id, variable] : enumerate(system.variables))
    if (unsigned capacity = capacityOfColumn(variable))
      for (size_t element = 0; element < rows.size(id); ++element)
        found.push_back({static_cast<unsigned>(locations + rows.offset(id) + element), capacity});
  return found;
}

unsigned greatestCapacityOf(const ProgramSystem &system) {
  unsigned greatest = 0;
  for (LengthSlot length : lengthSlotsOf(system))
    greatest = std::max(greatest, length.capacity);
  return greatest;
}

bool hasLongLists(ArrayRef<ProgramVariable> variables) {
  constexpr unsigned ShortList = 4;
  return any_of(variables, [](const ProgramVariable &variable) { return capacityOfColumn(variable) > ShortList; });
}

std::vector<ProgramVariable> withShortLists(std::vector<ProgramVariable> variables, unsigned longest) {
  for (ProgramVariable &variable : variables)
    if (capacityOfColumn(variable) > longest)
      variable.high = Rational(DynamicAPInt(longest));
  return variables;
}

/// Appends to `spare` a bit for each element of a column (lowered variable) of a type. The bit is set if the element
/// belongs to a list item beyond the first `listLength`.
static void addSpareElements(DataType type, uint32_t column, unsigned listLength, BitVector &spare) {
  uint32_t length = type.columns()[column].length();
  if (!type.mayHaveUnusedSlots())
    return spare.resize(spare.size() + length);
  if (type.isArray() || (type.isSequence() && column != 0)) {
    size_t end = spare.size() + length;
    for (uint32_t item = 0; item < (type.isArray() ? type.size() : std::min(type.size(), listLength)); ++item)
      addSpareElements(type.element(), column - !type.isArray(), listLength, spare);
    return spare.resize(end, true);
  }
  uint32_t field = 0;
  for (; column >= type.part(field).columns().size(); ++field)
    column -= type.part(field).columns().size();
  addSpareElements(type.part(field), column, listLength, spare);
}

BitVector spareElementsOf(const ProgramVariable &variable, unsigned listLength) {
  BitVector spare;
  if (const ColumnPath *written = variable.written.get();
      listLength != 0 && written && written->type.mayHaveUnusedSlots())
    addSpareElements(written->type, written->column, listLength, spare);
  return spare.size() == variable.sort.length ? spare : BitVector(variable.sort.length);
}

/// Returns the greatest list length that a short best-first search finds. It always expands the state with the longest
/// list, breaking ties for the newest. Random walks seldom reach the maximum, and a guess that is too low costs a second
/// symmetry proof.
static int64_t longestListOnClimb(CompiledSteps::Generator &generator, unsigned words,
                                  function_ref<int64_t(const uint64_t *)> longestIn) {
  constexpr size_t MaxStates = 2000;
  std::set<std::vector<uint64_t>> seen{std::vector<uint64_t>(words)};
  std::priority_queue<std::tuple<int64_t, size_t, const uint64_t *>> pending;
  pending.emplace(0, 0, seen.begin()->data());
  SuccessorBuffer successors(words);
  int64_t longest = 0;
  while (!pending.empty() && seen.size() < MaxStates) {
    auto [length, number, state] = pending.top();
    pending.pop();
    longest = std::max(longest, length);
    successors.clear();
    generator.expand(state, successors);
    for (size_t next = 0; next < successors.size() && seen.size() < MaxStates; ++next) {
      if (successors.isError(next))
        continue;
      if (auto [entry, isNew] = seen.emplace(successors.vector(next), successors.vector(next) + words); isNew)
        pending.emplace(longestIn(entry->data()), seen.size(), entry->data());
    }
  }
  return longest;
}

unsigned CompiledSteps::longestListOnWalks() {
  constexpr unsigned Steps = 2000, StepsOfWalk = 500;
  StepTable &walked = unexpandedTable ? *unexpandedTable : *table;
  std::vector<LengthSlot> lengths = lengthSlotsOf(walked.system);
  auto longestIn = [&](const uint64_t *packed) {
    int64_t most = 0;
    for (LengthSlot length : lengths)
      most = std::max(most, walked.layout.fieldOf(length.slot).get(packed));
    return most;
  };
  bool wasIncomplete = walked.isIncomplete;
  std::unique_ptr<Generator> walker = generator();
  SuccessorBuffer successors(walked.layout.words());
  std::vector<uint64_t> state(walked.layout.words());
  std::minstd_rand random; // NOLINT(cert-msc*): Each call must give the same result.
  int64_t longest = 0;
  for (unsigned step = 1; step <= Steps; ++step) {
    successors.clear();
    walker->expand(state.data(), successors);
    size_t next = random() % std::max<size_t>(successors.size(), 1);
    bool ends = successors.size() == 0 || successors.isError(next) || step % StepsOfWalk == 0;
    for (size_t word = 0; word < state.size(); ++word)
      state[word] = ends ? 0 : successors.vector(next)[word];
    longest = std::max(longest, longestIn(state.data()));
  }
  longest = std::max(longest, longestListOnClimb(*walker, walked.layout.words(), longestIn));
  walked.isIncomplete = wasIncomplete; // Ignore overflows on these walks, whose states the real search may never reach.
  return static_cast<unsigned>(longest);
}

bool ListRoom::needsLengthGuess(const ProgramSystem &system) const {
  return provedLength == 0 && room.items != 0 && hasLongLists(system.variables);
}

/// Keeps the full capacity if random walks have filled at least two thirds of it, because restarting the search costs
/// more than a few unused elements.
void ListRoom::guessLengths(const ProgramSystem &system, CompiledSteps &steps) {
  unsigned capacity = greatestCapacityOf(system), longest = std::max(steps.longestListOnWalks(), 1U);
  provedLength = 2 * capacity > 3 * longest ? longest : capacity;
  room.items = provedLength + divideCeil(provedLength, 3);
}

static constexpr unsigned GrowthOfItems = 2, GrowthOfFlags = 4;

bool ListRoom::growIfOutgrown(const CompiledSteps &steps) {
  const StepPlan &plan = steps.plan();
  if (!steps.isIncomplete() || !(plan.limitsLists || steps.hasLists()))
    return false;
  if (plan.limitsLists)
    provedLength += std::max(2U, provedLength / 2);
  room.items = std::max(room.items, plan.limitsLists ? provedLength : GrowthOfItems * plan.room.items);
  room.flags = std::max(room.flags, SaturatingMultiply(GrowthOfFlags, plan.room.flags));
  return true;
}

/// Grows the reserved length by only 50%, because each further element may double the cost of a proof. Near the
/// declared capacity it jumps there at once, since another attempt would save little and might still fail.
void ListRoom::growTowards(unsigned capacity, bool growsSteeply) {
  auto next = [&](unsigned items) { return items + (growsSteeply ? 1 : std::max(items / 2, 1U)); };
  room.items = next(room.items);
  if (next(room.items) > capacity)
    room.items = 0;
}

} // namespace tenon
