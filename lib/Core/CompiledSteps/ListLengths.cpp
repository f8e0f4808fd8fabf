//===- ListLengths.cpp - How long the lists of a system get ---------------===//

#include "StepReductions.h"
#include "StepTable.h"

#include "tenon/Core/CompiledSteps/CompiledSteps.h"
#include "tenon/Core/CompiledSteps/ListRoom.h"
#include "tenon/Support/Tuning.h"

#include <queue>
#include <random>
#include <set>

using namespace llvm;

namespace tenon {

/// If this column (lowered variable) of a type stores the length of a list or sorted set, returns that container's
/// type.
static std::optional<DataType> sequenceOfLengthColumn(DataType type, uint32_t column) {
  if (!type.mayHaveUnusedSlots())
    return std::nullopt;
  if (type.isSequence() && column == 0)
    return type;
  if (type.isArray() || type.isSequence())
    return sequenceOfLengthColumn(type.element(), column - !type.isArray());
  uint32_t field = 0;
  for (; column >= type.part(field).columns().size(); ++field)
    column -= type.part(field).columns().size();
  return sequenceOfLengthColumn(type.part(field), column);
}

static std::optional<DataType> sequenceOfLengthVariable(const ProgramVariable &variable) {
  return variable.sourcePath
             ? sequenceOfLengthColumn(variable.sourcePath->variableType, variable.sourcePath->columnIndex)
             : std::nullopt;
}

unsigned capacityOfLengthVariable(const ProgramVariable &variable) {
  std::optional<DataType> sequence = sequenceOfLengthVariable(variable);
  return sequence ? sequence->size() : 0;
}

unsigned maxValueOfLengthVariable(const ProgramVariable &variable) {
  std::optional<DataType> sequence = sequenceOfLengthVariable(variable);
  if (!sequence || !sequence->isSortedSet() || !sequence->element().isFinite())
    return capacityOfLengthVariable(variable);
  return static_cast<int64_t>(std::min(sequence->element().valueCount(), DynamicAPInt(sequence->size())));
}

std::vector<LengthSlot> lengthSlotsOf(const ProgramSystem &system) {
  std::vector<LengthSlot> found;
  RowLayout rows(system.variables);
  size_t locations = initialPlace(system).size();
  for (auto [id, variable] : enumerate(system.variables))
    if (unsigned capacity = capacityOfLengthVariable(variable))
      for (size_t element = 0; element < rows.size(id); ++element)
        found.push_back({static_cast<unsigned>(locations + rows.offset(id) + element), capacity});
  return found;
}

unsigned maxListCapacityOf(const ProgramSystem &system) {
  unsigned greatest = 0;
  for (LengthSlot length : lengthSlotsOf(system))
    greatest = std::max(greatest, length.capacity);
  return greatest;
}

bool hasLongLists(ArrayRef<ProgramVariable> variables) {
  return any_of(variables, [](const ProgramVariable &variable) {
    return capacityOfLengthVariable(variable) > tuning::MaxCapacityOfShortList;
  });
}

std::vector<ProgramVariable> withShortLists(std::vector<ProgramVariable> variables, unsigned longest) {
  for (ProgramVariable &variable : variables)
    if (capacityOfLengthVariable(variable) > longest)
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

BitVector elementsBeyondLength(const ProgramVariable &variable, unsigned listLength) {
  BitVector spare;
  if (const ColumnPath *written = variable.sourcePath.get();
      listLength != 0 && written && written->variableType.mayHaveUnusedSlots())
    addSpareElements(written->variableType, written->columnIndex, listLength, spare);
  return spare.size() == variable.sort.length ? spare : BitVector(variable.sort.length);
}

/// Returns the greatest list length that a short best-first search finds. It always expands the state with the longest
/// list, breaking ties for the newest. Random walks seldom reach the maximum, and a guess that is too low costs a
/// second symmetry proof.
static int64_t longestListByBestFirst(CompiledSteps::Generator &generator, unsigned words,
                                      function_ref<int64_t(const uint64_t *)> longestIn) {
  std::set<std::vector<uint64_t>> seen{std::vector<uint64_t>(words)};
  std::priority_queue<std::tuple<int64_t, size_t, const uint64_t *>> pending;
  pending.emplace(0, 0, seen.begin()->data());
  SuccessorBuffer successors(words);
  int64_t longest = 0;
  while (!pending.empty() && seen.size() < tuning::MaxListLengthSearchStates) {
    auto [length, number, state] = pending.top();
    pending.pop();
    longest = std::max(longest, length);
    successors.clear();
    generator.expand(state, successors);
    for (size_t next = 0; next < successors.size() && seen.size() < tuning::MaxListLengthSearchStates; ++next) {
      if (successors.isError(next))
        continue;
      if (auto [entry, isNew] = seen.emplace(successors.vector(next), successors.vector(next) + words); isNew)
        pending.emplace(longestIn(entry->data()), seen.size(), entry->data());
    }
  }
  return longest;
}

unsigned CompiledSteps::longestListOnWalks() {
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
  for (unsigned step = 1; step <= tuning::ListLengthWalkTotalSteps; ++step) {
    successors.clear();
    walker->expand(state.data(), successors);
    size_t next = random() % std::max<size_t>(successors.size(), 1);
    bool ends = successors.size() == 0 || successors.isError(next) || step % tuning::ListLengthStepsPerWalk == 0;
    for (size_t word = 0; word < state.size(); ++word)
      state[word] = ends ? 0 : successors.vector(next)[word];
    longest = std::max(longest, longestIn(state.data()));
  }
  longest = std::max(longest, longestListByBestFirst(*walker, walked.layout.words(), longestIn));
  walked.isIncomplete = wasIncomplete; // Ignore overflows on these walks, whose states the real search may never reach.
  return static_cast<unsigned>(longest);
}

bool ListRoom::needsLengthGuess(const ProgramSystem &system) const {
  return proofLengthLimit == 0 && capacityInStates.listItems != 0 && hasLongLists(system.variables);
}

/// Keeps the full capacity if random walks have filled at least two thirds of it, because restarting the search costs
/// more than a few unused elements.
void ListRoom::guessLengths(const ProgramSystem &system, CompiledSteps &steps) {
  unsigned capacity = maxListCapacityOf(system), longest = std::max(steps.longestListOnWalks(), 1U);
  proofLengthLimit = 2 * capacity > 3 * longest ? longest : capacity;
  capacityInStates.listItems = proofLengthLimit + divideCeil(proofLengthLimit, 3);
}

bool ListRoom::growIfOutgrown(const CompiledSteps &steps) {
  const StepPlan &plan = steps.plan();
  if (!steps.isIncomplete() || !(plan.assumesMaxListLength || steps.hasReducedCapacity()))
    return false;
  if (plan.assumesMaxListLength)
    proofLengthLimit += std::max(2U, proofLengthLimit / 2);
  capacityInStates.listItems =
      std::max(capacityInStates.listItems, plan.assumesMaxListLength
                                               ? proofLengthLimit
                                               : tuning::ReservedListGrowthFactor * plan.reservedCapacity.listItems);
  capacityInStates.sparseSetMembers =
      std::max(capacityInStates.sparseSetMembers,
               SaturatingMultiply(tuning::ReservedSetGrowthFactor, plan.reservedCapacity.sparseSetMembers));
  return true;
}

/// Grows the reserved length by only 50%, because each further element may double the cost of a proof. Near the
/// declared capacity it jumps there at once, since another attempt would save little and might still fail.
void ListRoom::growForNextProof(unsigned capacity, bool growsSteeply) {
  auto next = [&](unsigned items) { return items + (growsSteeply ? 1 : std::max(items / 2, 1U)); };
  capacityInStates.listItems = next(capacityInStates.listItems);
  if (next(capacityInStates.listItems) > capacity)
    capacityInStates.listItems = 0;
}

} // namespace tenon
