//===- CompiledSteps.cpp - Successor function for finite data -------------===//

#include "tenon/Core/CompiledSteps/CompiledSteps.h"

#include "tenon/Core/Program/ChosenMoves.h"
#include "tenon/Support/ExpensiveChecks.h"
#include "tenon/Support/Tuning.h"

#include "RunReconstructor.h"
#include "StepMemo.h"
#include "StepSampler.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/Sequence.h"

#include <set>

using namespace llvm;

namespace tenon {

//===----------------------------------------------------------------------===//
// Successors
//===----------------------------------------------------------------------===//

namespace {

/// Generates successors, and caches the outcomes of rules in StepMemo tables. `Words` is the length of a state, or 0 if
/// it is known only at run time. With `Records`, it caches nothing, and records the steps to each successor instead.
template <unsigned Words, bool Records = false> class StepGenerator final : public StepSampler {
public:
  StepGenerator(StepTable &steps, const StepReducers &shared)
      : table(steps), reducers(shared), runner(steps, Records), memos(steps.locationRules.size()),
        eagerMemos(steps.locationRules.size()), scratch(3 * words()) {
    for (auto [component, field] : enumerate(table.layout.locationFields))
      locationFields.push_back({field.mask, field.word, field.shift,
                                static_cast<uint32_t>(table.locationIndexOf(component, field.domain.low))});
    for (const StepTable::LocationRules &atLocation : table.locationRules)
      locationHasEagerRules.push_back(!atLocation.eagerRules.empty());
    if (reducers.stepDependencies) {
      persistentSets.emplace(table, *reducers.stepDependencies);
      ruleMemos.resize(table.rules.size());
    }
  }

  void expand(const uint64_t *state, SuccessorBuffer &out) override;
  void sample(const uint64_t *state, uint64_t random, SuccessorBuffer &out) override;

  std::vector<StepRunner::StepSequence>
      stepsOfSuccessor; ///< With `Records`, the steps that led to each successor of the last state.
  /// With `Records`, the symmetries that were applied to each successor.
  std::vector<std::vector<uint32_t>> symmetriesOfSuccessor;

private:
  using Memo = StepMemo<Words>;
  /// The bit field of a component's location, and the component's first index in StepTable::locationRules.
  struct LocationField {
    size_t locationIndexIn(const uint64_t *state) const { return firstLocationIndex + ((state[word] & mask) >> shift); }

    uint64_t mask;
    uint32_t word, shift, firstLocationIndex;
  };
  /// A list of outcomes that have not been turned into successors yet.
  struct PendingOutcomes {
    const uint64_t *data;
    uint32_t count, firstAction;
  };

  size_t words() const { return Words ? Words : wordCount; }
  /// Returns true if a cache should be split in two. The rules of a location share one cache until it gets large, or
  /// has cost much work and still misses most of the time. Each half of the rules then gets a cache with shorter keys.
  bool isToBeSplit(const Memo &memo) const {
    bool isDue = memo.size() >= tuning::StepMemoEntriesBeforeSplit ||
                 (memo.rules.size() > tuning::MaxRulesOfUnsplitStepMemo &&
                  memo.work >= tuning::MinWorkToSplitStepMemo && memo.missRateExceeds(2));
    return !memo.isDisabled && isDue && splitPositionOf(memo.rules) != 0;
  }

  /// Returns the position nearest to the middle at which the rules can be split without separating rules that are
  /// compiled together (StepTable::Rule::firstRuleOfBundle), or 0 if there is none.
  size_t splitPositionOf(ArrayRef<uint32_t> rules) const {
    auto distanceOf = [&](size_t position) {
      return std::abs(std::ssize(rules) / 2 - static_cast<ptrdiff_t>(position));
    };
    size_t best = 0;
    for (size_t position = 1; position < rules.size(); ++position)
      if (std::optional<uint32_t> bundle = table.rules[rules[position]].firstRuleOfBundle;
          (!bundle || bundle != table.rules[rules[position - 1]].firstRuleOfBundle) &&
          (best == 0 || distanceOf(position) < distanceOf(best)))
        best = position;
    return best;
  }

  LLVM_ATTRIBUTE_ALWAYS_INLINE
  StepOutcomes outcomesOf(Memo &memo, const StepTable::LocationRules *eager, const uint64_t *state) {
    StepOutcomes outcomes;
    return memo.find(state, outcomes) ? outcomes : runAndCacheOutcomes(memo, eager, state);
  }
  LLVM_ATTRIBUTE_ALWAYS_INLINE std::vector<Memo> &memosOf(uint32_t component, const uint64_t *state) {
    size_t number = locationFields[component].locationIndexIn(state);
    if (memos[number].empty()) [[unlikely]]
      addMemo(memos[number], table.locationRules[number].rules);
    return memos[number];
  }
  LLVM_ATTRIBUTE_NOINLINE void addMemo(std::vector<Memo> &parts, ArrayRef<uint32_t> rules) {
    memoBytes += parts.emplace_back(rules, words()).bytes();
    pendingOutcomes.emplace_back();
  }
  StepOutcomes runAndCacheOutcomes(Memo &memo, const StepTable::LocationRules *eager, const uint64_t *state);
  LLVM_ATTRIBUTE_ALWAYS_INLINE StepOutcomes eagerOutcomes(uint32_t component, const uint64_t *state);
  void splitAndMergeMemos(std::vector<Memo> &parts);
  void emitInitialStates(const uint64_t *zero, SuccessorBuffer &out) {
    emitSuccessors(runner.runInitialStep(zero), 0, zero, out);
    work += runner.takeWork();
  }
  bool expandEager(const uint64_t *state, SuccessorBuffer &out);
  bool expandPersistent(const uint64_t *state, SuccessorBuffer &out);
  void expandAll(const uint64_t *state, SuccessorBuffer &out);
  /// Appends a successor for each outcome. The lists have `count` outcomes in total, and only the last list may be
  /// empty.
  void emitSuccessors(ArrayRef<PendingOutcomes> lists, size_t count, const uint64_t *state, SuccessorBuffer &out);
  void emitSuccessors(StepOutcomes outcomes, uint32_t firstAction, const uint64_t *state, SuccessorBuffer &out) {
    emitSuccessors(PendingOutcomes{outcomes.data, outcomes.count, firstAction}, outcomes.count, state, out);
  }
  bool takeEagerSteps(uint64_t *state, uint32_t wokenComponents, size_t successor);
  LLVM_ATTRIBUTE_NOINLINE void canonicalizeNamedSuccessor(SuccessorBuffer &out, size_t successor) {
    appliedSymmetries.clear();
    reducers.representatives->canonicalize<Words>(out.vector(successor), scratch.data(), &appliedSymmetries);
    if (!appliedSymmetries.empty())
      out.setAction(successor, runner.actionWithSymmetries(out.action(successor), appliedSymmetries));
  }

  StepTable &table;
  const StepReducers &reducers;
  StepRunner runner;
  /// For each location, the caches for all of its rules, and those for its eager rules only.
  std::vector<std::vector<Memo>> memos, eagerMemos;
  std::vector<std::vector<Memo>> ruleMemos;
  std::vector<uint8_t> locationHasEagerRules;
  std::vector<LocationField> locationFields;
  size_t wordCount = table.layout.words();
  std::optional<PersistentSteps> persistentSets;
  std::vector<uint64_t> scratch;
  std::vector<uint32_t> appliedSymmetries;
  size_t memoBytes = 0;
  bool memosNeedRegrouping = false;
  std::vector<std::pair<size_t, uint32_t>>
      successorsWithEagerSteps; ///< The index of each successor whose PackedStep::bufferEagerComponents is not 0, with
                                ///< that mask.
  size_t eagerSuccessorCount = 0;
  std::vector<PendingOutcomes> pendingOutcomes; ///< Scratch space for expandAll(), with an entry for each cache.
  Work work = 0;
};

} // namespace

template <unsigned Words, bool Records>
LLVM_ATTRIBUTE_NOINLINE StepOutcomes StepGenerator<Words, Records>::runAndCacheOutcomes(
    Memo &memo, const StepTable::LocationRules *eager, const uint64_t *state) {
  // Once a list has outgrown the space that states reserve for it, the search will be restarted anyway. So skip the
  // rest of the breadth-first level, whose states may be slow to expand.
  if (!Records && table.plan.reservedCapacity.listItems != 0 && table.isIncomplete)
    return {};
  StepOutcomes outcomes = runner.run(memo, eager, state, /*needsFootprint=*/!memo.isDisabled);
  Work done = runner.takeWork();
  work += done;
  if (Records || memo.isDisabled)
    return outcomes;
  ++memo.runs;
  memo.work += done;
  memoBytes -= memo.bytes();
  // Clear a cache that has grown too large, and disable it unless it has saved work. A table that exceeds the
  // processor's cache is slower than running fast rules.
  if (memo.size() > std::clamp<Work>(tuning::StepMemoEntriesPerWork * memo.workOfRun(),
                                     tuning::StepMemoEntriesBeforeSplit, tuning::MaxStepMemoEntries) ||
      (memo.size() == tuning::StepMemoEntriesBeforeSplit && memo.hasLongKeys() && !memo.isWorthwhile()) ||
      (memo.size() != 0 && memoBytes + 2 * memo.bytes() > tuning::MaxStepMemoBytes)) {
    memo.isDisabled = !memo.isWorthwhile();
    memo.clear();
  } else if (memoBytes <= tuning::MaxStepMemoBytes) {
    memo.add(state, runner.footprint(), outcomes);
  }
  memoBytes += memo.bytes();
  memosNeedRegrouping |= !eager && (memo.isDisabled || isToBeSplit(memo));
  return outcomes;
}

/// Splits the caches for which isToBeSplit() holds, and merges adjacent disabled caches, so that their rules are
/// compiled into one routine.
template <unsigned Words, bool Records>
LLVM_ATTRIBUTE_NOINLINE void StepGenerator<Words, Records>::splitAndMergeMemos(std::vector<Memo> &parts) {
  memosNeedRegrouping = false;
  for (Memo &memo : std::exchange(parts, {})) {
    if (isToBeSplit(memo)) {
      memoBytes -= memo.bytes();
      addMemo(parts, memo.rules.take_front(splitPositionOf(memo.rules)));
      addMemo(parts, memo.rules.drop_front(splitPositionOf(memo.rules)));
    } else if (memo.isDisabled && !parts.empty() && parts.back().isDisabled) {
      memoBytes -= memo.bytes();
      static_cast<RuleGroup &>(parts.back()) = RuleGroup({parts.back().rules.begin(), memo.rules.end()});
    } else {
      parts.push_back(std::move(memo));
    }
  }
}

template <unsigned Words, bool Records>
inline StepOutcomes StepGenerator<Words, Records>::eagerOutcomes(uint32_t component, const uint64_t *state) {
  size_t number = locationFields[component].locationIndexIn(state);
  if (!locationHasEagerRules[number])
    return {};
  if (eagerMemos[number].empty()) [[unlikely]]
    addMemo(eagerMemos[number], table.locationRules[number].eagerRules);
  work += tuning::WorkOfStepMemoLookup;
  return outcomesOf(eagerMemos[number].front(), &table.locationRules[number], state);
}

template <unsigned Words, bool Records>
void StepGenerator<Words, Records>::emitSuccessors(ArrayRef<PendingOutcomes> lists, size_t count, const uint64_t *state,
                                                   SuccessorBuffer &out) {
  out.reserve(count);
  if (successorsWithEagerSteps.size() < eagerSuccessorCount + count) [[unlikely]]
    successorsWithEagerSteps.resize(2 * (eagerSuccessorCount + count));
  // Use a single loop over all lists, so that the processor need not predict the length of each.
  const PendingOutcomes *list = lists.data();
  size_t length = words(), woken = eagerSuccessorCount;
  for (uint32_t i = 0; count != 0; --count) {
    const uint64_t *outcome = list->data + i * (length + 1);
    auto wokenComponents = static_cast<uint32_t>(*outcome >> 32);
    successorsWithEagerSteps[woken] = {out.size(), wokenComponents};
    woken += wokenComponents != 0;
    xorWords(state, outcome + 1, length, out.append(static_cast<uint32_t>(*outcome) + list->firstAction));
    if constexpr (Records)
      stepsOfSuccessor.push_back(runner.stepsOfOutcome(i));
    uint32_t isLast = ++i == list->count;
    list += isLast;
    i &= isLast - 1;
  }
  eagerSuccessorCount = woken;
}

template <unsigned Words, bool Records>
bool StepGenerator<Words, Records>::expandEager(const uint64_t *state, SuccessorBuffer &out) {
  for (uint32_t component : table.eagerComponents)
    if (StepOutcomes outcomes = eagerOutcomes(component, state); outcomes.count != 0) {
      emitSuccessors(outcomes, 0, state, out);
      return true;
    }
  return false;
}

template <unsigned Words, bool Records>
bool StepGenerator<Words, Records>::expandPersistent(const uint64_t *state, SuccessorBuffer &out) {
  ArrayRef<uint32_t> rules = persistentSets->choosePersistentSet(state);
  uint32_t action = 0;
  for (uint32_t rule : rules) {
    if (ruleMemos[rule].empty()) [[unlikely]] {
      const StepTable::Rule &source = table.rules[rule];
      ArrayRef<uint32_t> all =
          table.locationRules[table.locationIndexOf(source.component, source.transition->from)].rules;
      addMemo(ruleMemos[rule], *find(all, rule));
    }
    StepOutcomes outcomes = outcomesOf(ruleMemos[rule].front(), nullptr, state);
    emitSuccessors(outcomes, action, state, out);
    action += outcomes.actionCount;
  }
  return !rules.empty();
}

template <unsigned Words, bool Records>
void StepGenerator<Words, Records>::expandAll(const uint64_t *state, SuccessorBuffer &out) {
  // First gather the cached outcomes without branching on whether there are any, so that the lookups overlap in the
  // processor.
  uint32_t action = 0;
  size_t lists = 0, count = 0, lookUps = 0;
  auto flush = [&] {
    emitSuccessors({pendingOutcomes.data(), std::exchange(lists, 0)}, std::exchange(count, 0), state, out);
  };
  for (uint32_t component : table.leadingComponents) {
    std::vector<Memo> &parts = memosOf(component, state);
    for (Memo &memo : parts) {
      StepOutcomes outcomes;
      bool isKnown = memo.find(state, outcomes);
      if (!isKnown) [[unlikely]]
        outcomes = runAndCacheOutcomes(memo, nullptr, state);
      __builtin_prefetch(outcomes.data);
      pendingOutcomes[lists] = {outcomes.data, outcomes.count, action};
      lists += outcomes.count != 0;
      count += outcomes.count;
      action += outcomes.actionCount;
      ++lookUps;
      if (!isKnown && outcomes.count != 0) [[unlikely]]
        flush();
    }
    if (memosNeedRegrouping) [[unlikely]] {
      flush();
      splitAndMergeMemos(parts);
    }
  }
  flush();
  work += tuning::WorkOfStepMemoLookup * lookUps;
}

/// Continues a successor with the eager steps (StepPlan.h) of the components in the given bit mask, as long as
/// these steps are deterministic. Returns false if they lead to ERROR.
template <unsigned Words, bool Records>
bool StepGenerator<Words, Records>::takeEagerSteps(uint64_t *state, uint32_t wokenComponents, size_t successor) {
  for (unsigned length = 0; wokenComponents != 0 && length < tuning::MaxMergedEagerSteps;) {
    uint32_t component = countr_zero(wokenComponents);
    wokenComponents &= wokenComponents - 1;
    for (; component < table.system.components.size(); component += 32) {
      StepOutcomes outcomes = eagerOutcomes(component, state);
      if (outcomes.count != 1)
        continue;
      if constexpr (Records)
        append_range(stepsOfSuccessor[successor], runner.stepsOfOutcome(0));
      if (*outcomes.data & SuccessorBuffer::ErrorFlag)
        return false;
      xorWords(state, outcomes.data + 1, words(), state);
      wokenComponents |= static_cast<uint32_t>(*outcomes.data >> 32);
      ++length;
    }
  }
  return true;
}

template <unsigned Words, bool Records>
void StepGenerator<Words, Records>::expand(const uint64_t *state, SuccessorBuffer &out) {
  size_t first = out.size();
  if constexpr (Records)
    stepsOfSuccessor.clear();
  eagerSuccessorCount = 0;
  bool postpones = false;
  if (table.layout.startedBit.get(state) == 0) [[unlikely]]
    emitInitialStates(state, out);
  else if (expandEager(state, out) || (persistentSets && expandPersistent(state, out)))
    postpones = true;
  else
    expandAll(state, out);
  for (auto [successor, wokenComponents] : ArrayRef(successorsWithEagerSteps.data(), eagerSuccessorCount))
    if (!out.isError(successor) && !takeEagerSteps(out.vector(successor), wokenComponents, successor - first))
      out.markError(successor);
  if constexpr (Records)
    symmetriesOfSuccessor.assign(out.size() - first, {});
  if (reducers.representatives && (!postpones || reducers.mayCanonicalizeReducedStates)) {
    [[maybe_unused]] auto staysInOrbit = [&](size_t i) {
      return out.isError(i) || reducers.representatives->staysInOrbit<Words>(out.vector(i));
    };
    assert((!hasExpensiveChecks() || all_of(llvm::seq(first, out.size()), staysInOrbit)) &&
           "a representative is an image of its state");
    for (size_t i = first; i < out.size(); ++i)
      if (!out.isError(i) && table.plan.namesSteps)
        canonicalizeNamedSuccessor(out, i);
      else if (!out.isError(i))
        reducers.representatives->canonicalize<Words>(out.vector(i), scratch.data(),
                                                      Records ? &symmetriesOfSuccessor[i - first] : nullptr);
  }
  out.reductionWork += std::exchange(work, 0);
}

template <unsigned Words, bool Records>
void StepGenerator<Words, Records>::sample(const uint64_t *state, uint64_t random, SuccessorBuffer &out) {
  if (Records || table.layout.startedBit.get(state) == 0 || !table.eagerComponents.empty() || persistentSets ||
      reducers.representatives)
    return expand(state, out);
  auto rotated = [](size_t i, uint32_t fraction, size_t count) {
    i += uint64_t(fraction) * count >> 32;
    return i < count ? i : i - count;
  };
  eagerSuccessorCount = 0;
  bool moves = false;
  for (size_t leader = 0, seen = out.size(); !moves && leader < table.leadingComponents.size(); ++leader) {
    std::vector<Memo> &parts =
        memosOf(table.leadingComponents[rotated(leader, random >> 32, table.leadingComponents.size())], state);
    for (size_t part = 0; !moves && part < parts.size(); ++part) {
      emitSuccessors(outcomesOf(parts[rotated(part, random, parts.size())], nullptr, state), 0, state, out);
      for (; !moves && seen < out.size(); ++seen)
        moves = !out.isError(seen) && !std::equal(state, state + words(), out.vector(seen));
    }
    if (memosNeedRegrouping) [[unlikely]]
      splitAndMergeMemos(parts);
  }
  out.reductionWork += std::exchange(work, 0);
}

CompiledSteps::CompiledSteps(const ProgramSystem &system, StepPlan plan, bool stopsAtViolation) : sourceSystem(system) {
  const ProgramSystem &planned = plan.expandedSystem ? *plan.expandedSystem : system;
  table = std::make_unique<StepTable>(planned, std::move(plan), stopsAtViolation);
  reducers = std::make_unique<StepReducers>(*table);
  // Search on the steps that keep their loops, unless the state fits into one word. Sets are then so small that the
  // expanded steps are faster.
  bool isNarrow = table->layout.words() == 1 && !hasReducedCapacity();
  if (table->plan.expandedSystem && !reducers->stepDependencies && !isNarrow)
    if (std::optional<StepPlan> same = planWithoutExpansion(system, table->plan))
      unexpandedTable = std::make_unique<StepTable>(system, std::move(*same), stopsAtViolation);
}
CompiledSteps::~CompiledSteps() = default;

std::unique_ptr<NextState::Generator> CompiledSteps::generator() const {
  StepTable &searched = unexpandedTable ? *unexpandedTable : *table;
  switch (table->layout.words()) {
  case 1:
    return std::make_unique<StepGenerator<1>>(searched, *reducers);
  case 2:
    return std::make_unique<StepGenerator<2>>(searched, *reducers);
  default:
    return std::make_unique<StepGenerator<0>>(searched, *reducers);
  }
}

ArrayRef<uint64_t> CompiledSteps::fieldEndMask() const {
  return table->layout.fieldEndBits;
}

bool CompiledSteps::mayRest(const uint64_t *state) const {
  return table->validEndPlaces.contains(table->layout.placeOf(state));
}

Work CompiledSteps::workOfState() const {
  Work work = 60 + 10 * table->layout.words() + 3 * (table->leadingComponents.size() + table->eagerComponents.size());
  if (reducers->stepDependencies)
    work += 10 * reducers->stepDependencies->steps.size();
  if (reducers->representatives)
    work += reducers->representatives->minCanonicalizationWork() * table->leadingComponents.size();
  return work;
}

bool CompiledSteps::appliesReduction() const {
  return table->plan.appliesReduction || reducers->stepDependencies;
}

bool CompiledSteps::isIncomplete() const {
  return (unexpandedTable ? unexpandedTable : table)->isIncomplete;
}

bool CompiledSteps::hasSeenStepCutByBound() const {
  return (unexpandedTable ? unexpandedTable : table)->hasSeenStepCutByBound;
}

bool CompiledSteps::hasSeenChangeOf(VariableId variable) const {
  const StepTable &searched = *(unexpandedTable ? unexpandedTable : table);
  return any_of(searched.layout.fieldsOf(variable),
                [&](const BitField &field) { return (searched.changedBits[field.word] & field.mask) != 0; });
}

Work CompiledSteps::takeWorkOfCompiling() {
  return std::exchange((unexpandedTable ? unexpandedTable : table)->workOfCompiling, 0);
}

bool CompiledSteps::hasReducedCapacity() const {
  return table->layout.hasReducedCapacity;
}

const StepPlan &CompiledSteps::plan() const {
  return table->plan;
}

uint64_t CompiledSteps::initialValuationCount() const {
  return table->stepToInitialStates().inputCombinationCount;
}

//===----------------------------------------------------------------------===//
// Runs
//===----------------------------------------------------------------------===//

/// Returns the steps that the system takes along a path, with the symmetries undone. Without `hasSameActions`, the path
/// comes from another StepTable with the same states, so its action numbers are ignored.
static StepRunner::StepSequence stepsAlong(const StatePath &path, StepGenerator<0, true> &generator,
                                           SuccessorBuffer &buffer, RunReconstructor real, bool hasSameActions) {
  StepRunner::StepSequence steps;
  for (auto [depth, action] : enumerate(path.actions)) {
    buffer.clear();
    generator.expand(path.states[depth].data(), buffer);
    std::optional<RunReconstructor::State> target;
    if (depth + 1 < path.states.size())
      target = path.states[depth + 1].vec();
    size_t i = 0;
    while ((hasSameActions && buffer.action(i) != action) || buffer.isError(i) != !target ||
           (target && !std::equal(target->begin(), target->end(), buffer.vector(i))))
      ++i;
    real.appendRealSteps(generator.stepsOfSuccessor[i], generator.symmetriesOfSuccessor[i], path.states[depth].vec(),
                         target ? &*target : nullptr, steps);
  }
  return steps;
}

namespace {

/// Enumerates the combinations of values that the inputs and choices of one step can have in a given state.
class InputCombinations {
public:
  explicit InputCombinations(StepRunner &runner) : runner(runner) {}

  void selectStep(const PackedStep &next, const uint64_t *state) {
    step = &next;
    runner.listChoices(next, state, choiceRows);
  }
  uint64_t size() const { return choiceRows.count * step->inputCombinationCount; }
  const int64_t *operator[](uint64_t row) const {
    return runner.buildInputValues(*step, row % step->inputCombinationCount,
                                   choiceRows.row(*step, row / step->inputCombinationCount));
  }

private:
  StepRunner &runner;
  const PackedStep *step = nullptr;
  StepRunner::ChoiceRows choiceRows;
};

/// For each step of a run, the packed state before it and the index of its input values in InputCombinations.
struct TakenInputs {
  std::vector<uint64_t> states, inputIndices;
};

} // namespace

/// Searches depth first for the lexicographically least inputs of the steps with which the last step satisfies
/// `isFault`. The run must begin with the states in `through`.
static std::optional<TakenInputs>
findLeastInputsToFault(ArrayRef<const PackedStep *> steps, StepRunner &runner, size_t words,
                       function_ref<bool(StepRunner::Result, const uint64_t *)> isFault, const StateSequence &through,
                       const Budget &budget) {
  TakenInputs taken{std::vector<uint64_t>((steps.size() + 1) * words), std::vector<uint64_t>(steps.size())};
  auto stateAt = [&](size_t depth) { return MutableArrayRef(taken.states).slice(depth * words, words); };
  std::set<std::pair<size_t, std::vector<uint64_t>>> deadEnds;
  InputCombinations rows(runner);
  rows.selectStep(*steps.front(), stateAt(0).data());
  size_t depth = 0;
  for (uint64_t tries = 1;; ++tries) {
    if (tries % 4096 == 0 && !is_contained({Budget::Limit::None, Budget::Limit::States}, budget.exceeded()))
      return std::nullopt;
    if (taken.inputIndices[depth] == rows.size()) {
      if (depth == 0)
        return std::nullopt;
      deadEnds.emplace(depth, stateAt(depth).vec());
      ++taken.inputIndices[--depth];
      rows.selectStep(*steps[depth], stateAt(depth).data());
      continue;
    }
    MutableArrayRef<uint64_t> after = stateAt(depth + 1);
    StepRunner::Result result =
        runner.takeStep(*steps[depth], rows[taken.inputIndices[depth]], stateAt(depth).data(), after.data());
    bool isOnPath = depth + 1 >= through.size() || equal(through[depth + 1], after), isLast = depth + 1 == steps.size();
    if (isOnPath && isLast && isFault(result, after.data()))
      return taken;
    if (isOnPath && !isLast && result == StepRunner::Result::Taken && !deadEnds.contains({depth + 1, after.vec()})) {
      taken.inputIndices[++depth] = 0;
      rows.selectStep(*steps[depth], after.data());
    } else {
      ++taken.inputIndices[depth];
    }
  }
}

std::optional<ProgramRun> CompiledSteps::runToFault(const StatePath &path, const Budget &budget) const {
  return reconstructRun(path, /*keepsStates=*/false, budget);
}

std::optional<ProgramRun> CompiledSteps::runThroughStates(const StatePath &path, const Budget &budget) const {
  return reconstructRun(path, /*keepsStates=*/true, budget);
}

std::optional<ProgramRun> CompiledSteps::reconstructRun(const StatePath &path, bool keepsStates,
                                                        const Budget &budget) const {
  const ProgramSystem &system = table->system;
  size_t words = table->layout.words();
  StepGenerator<0, true> recorder(*table, *reducers);
  SuccessorBuffer buffer(words);
  StepRunner::StepSequence trail =
      stepsAlong(path, recorder, buffer, RunReconstructor(*table, *reducers), !unexpandedTable);
  auto isFault = [&](StepRunner::Result result, const uint64_t *state) {
    if (path.states.size() == path.actions.size())
      return result == StepRunner::Result::Failed;
    if (result != StepRunner::Result::Taken || keepsStates)
      return result == StepRunner::Result::Taken;
    buffer.clear();
    table->isIncomplete = false; // Reset the flag, to see whether expanding this state omits successors.
    recorder.expand(state, buffer);
    return buffer.size() == 0 && !table->isIncomplete;
  };
  StepRunner runner(*table, false);
  const StateSequence anyStates;
  std::optional<TakenInputs> inputs =
      findLeastInputsToFault(trail, runner, words, isFault, keepsStates ? path.states : anyStates, budget);
  if (!inputs)
    return std::nullopt;
  InputCombinations rows(runner);
  auto inputsOf = [&](size_t depth) {
    rows.selectStep(*trail[depth], &inputs->states[depth * words]);
    return trail[depth]->code.inputValues(rows[inputs->inputIndices[depth]]);
  };

  Place place = initialPlace(system);
  std::vector<DataValue> values, initial = inputsOf(0);
  auto chosen = initial.begin();
  for (auto [id, variable] : enumerate(system.variables))
    if (!variable.initial)
      values.push_back(table->isLive(place, id) ? *chosen++ : valueNearestZero(variable));
  ProgramRun run = runOf(system, {}, TraceFormula(system), values);
  for (size_t depth = 1; depth < trail.size(); ++depth) {
    for (auto [component, location] : trail[depth]->targetLocations)
      place[component] = location;
    SystemStep step = trail[depth]->source;
    step.target = place;
    run.append(system, step, inputsOf(depth));
  }
  run.replay = replayRun(system, run.initialValues, run.moves);
  return translateRun(sourceSystem, system, std::move(run));
}

} // namespace tenon
