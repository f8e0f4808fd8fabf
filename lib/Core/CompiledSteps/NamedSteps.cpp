//===- NamedSteps.cpp - Actions that identify their steps -----------------===//

#include "PackedMessages.h"
#include "StepReductions.h"
#include "StepRunner.h"

#include "tenon/Support/Tuning.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/Sequence.h"
#include "llvm/ADT/SmallString.h"
#include "llvm/Support/LEB128.h"
#include "llvm/Support/raw_ostream.h"

using namespace llvm;

namespace tenon {

/// Appends the first `count` elements of an array to `key`, as text that is the same for fast and exact evaluation.
static void appendElementsToKey(PackedCode::CompiledTerm array, int64_t count, PackedMachine &machine,
                                SmallVectorImpl<char> &key) {
  raw_svector_ostream text(key);
  std::optional<DataValue> exact;
  for (int64_t position = 0; position < count; ++position) {
    if (std::optional<int64_t> number = machine.evaluateFast(array, position)) {
      text << *number << ',';
      continue;
    }
    if (!exact)
      exact = machine.evaluateExactly(array.term);
    const Rational &element = exact->elements[position];
    text << element.numerator;
    if (element.denominator != 1)
      text << '/' << element.denominator;
    text << ',';
  }
}

/// Appends the values of a fairness obligation to `key`. `row` has these values, followed by one count for each array
/// among them, which says how many of its elements are in use.
static void appendFairnessDutyToKey(ArrayRef<PackedCode::CompiledTerm> row, PackedMachine &machine,
                                    SmallVectorImpl<char> &key) {
  auto isArray = [](PackedCode::CompiledTerm value) { return value.term->sort().kind == SortKind::Array; };
  size_t arrays = count_if(row, isArray);
  const PackedCode::CompiledTerm *used = row.end() - arrays;
  for (PackedCode::CompiledTerm value : row.drop_back(arrays)) {
    if (!isArray(value)) {
      machine.appendKey(value, key);
      continue;
    }
    std::optional<int64_t> count = machine.evaluateFast(*used);
    if (!count)
      count = static_cast<int64_t>(machine.evaluateExactly(used->term).scalar().numerator);
    appendElementsToKey(value, *count, machine, key);
    ++used;
  }
}

/// Returns the action number of the NamedStep for the step that the machine has loaded, and registers it if it is new.
/// All state bits that the NamedStep depends on are recorded as accessed, so a StepMemo can cache the action.
Action StepRunner::internNamedStep(const PackedStep &step, const uint64_t *state, const uint64_t *after) {
  bool changesSharedOrReader = false;
  for (auto [word, bits] : enumerate(step.sharedOrReaderBits))
    changesSharedOrReader |= ((state[word] ^ after[word]) & bits) != 0;
  bool overwrites = step.source.overwrites && machine.holds(step.blindWriteCondition);
  auto address = reinterpret_cast<uintptr_t>(&step);
  SmallString<64> key(StringRef(reinterpret_cast<const char *>(&address), sizeof(address)));
  key.append({isRunningEagerRules ? "e" : "-", changesSharedOrReader ? "c" : "-", overwrites ? "o" : "-"});
  MessageReader message(step, machine);
  message.appendKey(key);
  bool changesState = !step.fairnessDutyValues.empty() &&
                      (step.leadsToError || step.source.isCut || !std::equal(state, state + wordsPerState, after));
  std::vector<std::string> dutyValues;
  for (ArrayRef<PackedCode::CompiledTerm> values :
       changesState ? ArrayRef(step.fairnessDutyValues) : ArrayRef(step.fairnessDutyValues).take_front(0)) {
    size_t first = (key += '/').size();
    appendFairnessDutyToKey(values, machine, key);
    dutyValues.emplace_back(key.substr(first));
  }
  machine.work += tuning::WorkOfNamedStepLookup + key.size();
  if (auto own = actionOfKeyCache.find(key); own != actionOfKeyCache.end())
    return own->second;
  std::lock_guard guard(table.namedStepRegistry.lock);
  auto [entry, isNew] = table.namedStepRegistry.actions.try_emplace(key, table.namedStepRegistry.steps.size());
  if (isNew)
    table.namedStepRegistry.steps.push_back({&step.source, message.values(), isRunningEagerRules, changesSharedOrReader,
                                             overwrites, changesState, std::move(dutyValues)});
  return actionOfKeyCache[key] = entry->second;
}

Action StepRunner::actionWithSymmetries(Action plain, ArrayRef<uint32_t> symmetries) {
  // Start with an odd byte, so that the key differs from those of internNamedStep(), which start with an aligned
  // address.
  SmallString<64> key("\1");
  key += StringRef(reinterpret_cast<const char *>(&plain), sizeof(plain));
  key += StringRef(reinterpret_cast<const char *>(symmetries.data()), symmetries.size() * sizeof(uint32_t));
  if (auto own = actionOfKeyCache.find(key); own != actionOfKeyCache.end())
    return own->second;

  std::lock_guard guard(table.namedStepRegistry.lock);
  auto [entry, isNew] = table.namedStepRegistry.actions.try_emplace(key, table.namedStepRegistry.steps.size());
  if (isNew) {
    NamedStep &named = table.namedStepRegistry.steps.emplace_back(NamedStep(table.namedStepRegistry.steps[plain]));
    append_range(named.componentImages, seq<uint32_t>(table.system.components.size()));
    for (uint32_t symmetry : symmetries)
      for (uint32_t &component : named.componentImages)
        component = table.plan.reductions->symmetries[symmetry].images[component].targetSlot;
  }
  return actionOfKeyCache[key] = entry->second;
}

const std::deque<NamedStep> &CompiledSteps::namedSteps() const {
  return table->namedStepRegistry.steps;
}

Location CompiledSteps::locationIn(const uint64_t *state, uint32_t component) const {
  return static_cast<Location>(table->layout.locationFields[component].get(state));
}

std::optional<DataValue> CompiledSteps::valueIn(const uint64_t *state, VariableId variable) const {
  if (!table->isLive(table->layout.placeOf(state), variable))
    return std::nullopt;
  return PackedMachine(table->layout).variableIn(variable, state);
}

std::function<bool(const uint64_t *)> CompiledSteps::compileCondition(Term condition) const {
  PackedCode code(table->layout, {});
  PackedCode::CompiledTerm root = code.compileTerm(condition);
  return [code, root, machine = PackedMachine(table->layout)](const uint64_t *state) mutable {
    machine.load(code, state, nullptr);
    return machine.holds(root);
  };
}

std::function<void(const uint64_t *, SmallVectorImpl<char> &)>
CompiledSteps::compileKeyFunction(ArrayRef<Term> scalars) const {
  PackedCode code(table->layout, {});
  std::vector<PackedCode::CompiledTerm> roots;
  for (Term scalar : scalars)
    roots.push_back(code.compileTerm(scalar));
  return
      [code, roots, machine = PackedMachine(table->layout)](const uint64_t *state, SmallVectorImpl<char> &key) mutable {
        machine.load(code, state, nullptr);
        for (PackedCode::CompiledTerm root : roots) {
          // If the machine cannot give the number in 64 bits, evaluate it exactly and clamp it.
          SmallString<16> spelled;
          machine.appendKey(root, spelled);
          int64_t number = 0;
          if (spelled.front() == '=')
            std::memcpy(&number, &spelled[1], sizeof(number));
          else
            number = static_cast<int64_t>(std::clamp(machine.evaluateExactly(root.term).scalar().numerator,
                                                     DynamicAPInt(INT64_MIN), DynamicAPInt(INT64_MAX)));
          uint8_t bytes[10];
          key.append(bytes, bytes + encodeSLEB128(number, bytes));
        }
      };
}

} // namespace tenon
