//===- StepRunner.cpp - Successors by running compiled steps --------------===//

#include "StepRunner.h"

#include "tenon/Core/Search/NextState.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/Sequence.h"
#include "llvm/Support/SaveAndRestore.h"

#include <random>

using namespace llvm;

namespace tenon {

ArrayRef<PackedStep> StepRunner::stepsOf(uint32_t number, const uint64_t *state) {
  const StepTable::Rule &rule = table.rules[number];
  auto locationOf = [&](size_t component) {
    return static_cast<Location>(machine.read(table.layout.locationFields[component], state));
  };
  for (const StepTable::Partner *partner : rule.partners)
    if (!partner->readyLocations[locationOf(partner->component)])
      return {};
  uint32_t node = number;
  auto descend = [&](size_t component) {
    auto [child, isNew] = stepCacheEdges.try_emplace(uint64_t(node) << 32 | locationOf(component), stepCache.size());
    if (isNew)
      stepCache.emplace_back();
    node = child->second;
  };
  for (const StepTable::Partner *partner : rule.partners)
    descend(partner->component);
  if (rule.dependsOnMonitor)
    descend(table.system.components.size());
  if (!stepCache[node])
    stepCache[node] = &table.stepsOf(number, state);
  return *stepCache[node];
}

/// Returns true if a loop almost surely has too many paths to list. The successor of a random number is about the
/// product of the outcomes along a random path, whose mean is the number of paths (Knuth, "Estimating the efficiency of
/// backtrack programs", 1975). By Markov's inequality, few samples exceed that by far.
bool StepRunner::hasFarTooManyPaths(PackedCode::CompiledTerm successor, int64_t &input) {
  SaveAndRestore restored(input);
  std::mt19937_64 random(tuning::LoopPathSampleCount);
  return all_of(seq(tuning::LoopPathSampleCount), [&](int64_t) {
    input = static_cast<int64_t>(random() % PackedMachine::MaxIndex);
    machine.replaceInputs(inputValues.data());
    std::optional<int64_t> estimate = machine.evaluateFast(successor);
    return estimate &&
           std::cmp_greater(*estimate, tuning::LoopPathEstimateMargin * tuning::MaxInputCombinationsPerStep);
  });
}

/// Backtracks over the decisions of a loop, and returns the numbers of its paths in ascending order. `input` is the
/// number's place in `inputValues`. Returns nothing if the numbers are too many or too large.
std::optional<SmallVector<int64_t>> StepRunner::listDecisionNumbers(PackedCode::CompiledTerm successor,
                                                                    int64_t &input) {
  constexpr SmallDomain Supported{0, PackedMachine::MaxIndex - 1};
  SmallVector<int64_t> numbers;
  bool isEstimated = false;
  input = 0;
  do {
    // Only a number above the limit shows a path with enough decisions for an estimate to be worth its time.
    if (std::cmp_greater(input, tuning::MaxInputCombinationsPerStep) && !std::exchange(isEstimated, true) &&
        hasFarTooManyPaths(successor, input))
      return std::nullopt;
    numbers.push_back(input);
    machine.replaceInputs(inputValues.data());
    std::optional<int64_t> fast = machine.evaluateFast(successor);
    if (!fast && table.isIncomplete) // The machine may have run out of iterations, and the interpreter then has none.
      return std::nullopt;
    Rational next = fast ? Rational(DynamicAPInt(*fast)) : machine.evaluateExactly(successor.term).scalar();
    if (!Supported.contains(next) || numbers.size() > tuning::MaxInputCombinationsPerStep)
      return std::nullopt;
    input = static_cast<int64_t>(next.numerator);
  } while (input != 0);
  sort(numbers);
  return numbers;
}

/// Appends to `rows` all candidate values of the remaining choices, given the values of the first `settled` choices in
/// `inputValues`. Returns false if the values are too many or too large.
bool StepRunner::addChoiceRows(ArrayRef<PackedStep::Choice> choices, size_t settled, ChoiceRows &rows,
                               uint64_t &tries) {
  MutableArrayRef<int64_t> row = MutableArrayRef(inputValues).take_back(choices.size());
  if (settled == row.size()) {
    append_range(rows.values, row);
    ++rows.count;
    return true;
  }
  auto addRowsWith = [&](int64_t value) {
    row[settled] = value;
    machine.replaceInputs(inputValues.data());
    return ++tries <= tuning::MaxInputCombinationsPerStep && std::abs(value) != PackedMachine::MaxIndex &&
           addChoiceRows(choices, settled + 1, rows, tries);
  };
  auto [scan, values, successor] = choices[settled];
  if (successor.term) {
    std::optional<SmallVector<int64_t>> numbers = listDecisionNumbers(successor, row[settled]);
    return numbers && all_of(*numbers, addRowsWith);
  }
  for (int64_t value = machine.nextCandidateValue(scan, values.low, values.high); value <= values.high;
       value = machine.nextCandidateValue(scan, value + 1, values.high))
    if (!addRowsWith(value))
      return false;
  return true;
}

void StepRunner::listChoices(const PackedStep &step, const uint64_t *state, ChoiceRows &rows) {
  machine.load(step.code, state, nullptr);
  listChoicesOfLoadedCode(step.choices, step.code.inputDomains().size(), rows);
}

void StepRunner::listChoicesOfLoadedCode(ArrayRef<PackedStep::Choice> choices, size_t inputs, ChoiceRows &rows) {
  rows.values.clear();
  rows.count = 0;
  inputValues.resize(inputs);
  machine.replaceInputs(inputValues.data());
  if (uint64_t tries = 0; !addChoiceRows(choices, 0, rows, tries)) {
    table.isIncomplete = true;
    rows.count = 0;
  }
}

const int64_t *StepRunner::buildInputValues(const PackedStep &step, uint64_t sending, ArrayRef<int64_t> chosenValues) {
  ArrayRef<SmallDomain> domains = step.code.inputDomains().drop_back(chosenValues.size());
  inputValues.resize(domains.size() + chosenValues.size());
  llvm::copy(chosenValues, inputValues.begin() + std::ssize(domains));
  for (size_t i = domains.size(); i-- > 0;) {
    if (!step.initialRowColumns.empty() && step.initialRowColumns[i])
      continue;
    uint64_t size = domains[i].size();
    auto digit = static_cast<int64_t>(std::exchange(sending, sending / size) % size);
    int64_t upwards = std::max<int64_t>(domains[i].low, 0) + digit;
    inputValues[i] = upwards <= domains[i].high ? upwards : domains[i].high - digit;
  }
  for (auto [i, column] : enumerate(step.initialRowColumns))
    if (column)
      inputValues[i] = table.system.initialRows->rows[sending][*column];
  return inputValues.data();
}

/// Tests the input guard of the step that the machine has loaded, and computes its successor in `after`. The rest of
/// the guard must hold.
StepRunner::Result StepRunner::computeSuccessor(const PackedStep &step, const uint64_t *state, uint64_t *after) {
  if (!machine.holds(step.inputGuard))
    return Result::Disabled;
  for (size_t w = 0; w < wordsPerState; ++w) {
    after[w] = (state[w] & ~step.bitsToClear[w]) | step.bitsToSet[w];
    machine.touchedBits[w] |= step.bitsToClear[w];
  }
  for (auto [variable, value] : step.updates)
    if (!machine.assign(variable, value, after)) {
      table.isIncomplete = true;
      return Result::Disabled;
    }
  if (step.leadsToError || !table.violationNeedsAllLocations)
    return step.leadsToError ? Result::Failed : Result::Taken;
  for (const BitField &field : table.layout.locationFields)
    machine.read(field, after);
  return isViolation(table.system, table.layout.placeOf(after)) ? Result::Failed : Result::Taken;
}

StepRunner::Result StepRunner::takeStep(const PackedStep &step, const int64_t *inputs, const uint64_t *state,
                                        uint64_t *after) {
  return holds(step, step.guard, inputs, state) ? computeSuccessor(step, state, after) : Result::Disabled;
}

bool StepRunner::holds(const PackedStep &step, PackedCode::CompiledTerm condition, const int64_t *inputs,
                       const uint64_t *state) {
  machine.load(step.code, state, inputs);
  return machine.holds(condition);
}

bool StepRunner::guardHolds(const PackedStep &step, uint32_t slot, const uint64_t *state) {
  if (!step.guard.term)
    return true;
  if (slot >= guardCache.size())
    guardCache.resize(slot + size_t(1));
  CachedGuard &last = guardCache[slot];
  bool isKnown = last.step == &step;
  for (size_t i = 0; isKnown && i < wordsPerState; ++i)
    isKnown = (state[i] & last.readBits[i].mask) == last.readBits[i].bits;
  if (isKnown)
    return last.holds;
  std::fill(machine.touchedBits.begin(), machine.touchedBits.end(), 0);
  last.step = &step;
  last.holds = holds(step, step.guard, nullptr, state);
  last.readBits.resize(wordsPerState);
  for (size_t i = 0; i < wordsPerState; ++i)
    last.readBits[i] = {machine.touchedBits[i], state[i] & machine.touchedBits[i]};
  return last.holds;
}

/// Adds the successor by the step that the machine has loaded, unless its input guard rejects the current inputs. The
/// rest of the guard must hold.
void StepRunner::addOutcome(const PackedStep &step, uint32_t action, const uint64_t *state, OutcomeList &into) {
  machine.work += tuning::WorkOfUnfusedStep;
  size_t at = into.steps.size() * (wordsPerState + 1);
  if (into.data.size() < at + wordsPerState + 1)
    into.data.resize(2 * (at + wordsPerState + 1));
  Result result = computeSuccessor(step, state, &into.data[at + 1]);
  if (result == Result::Disabled)
    return;
  if (table.plan.namesSteps)
    action = internNamedStep(step, state, &into.data[at + 1]);
  into.data[at] =
      uint64_t(step.bufferEagerComponents) << 32 | action | (result == Result::Failed ? SuccessorBuffer::ErrorFlag : 0);
  into.steps.push_back(&step);
}

void StepRunner::collectOutcomes(const PackedStep &step, uint32_t action, const uint64_t *state, OutcomeList &into) {
  machine.work += tuning::WorkOfUnfusedStep;
  if (step.source.inputs.empty()) {
    if (holds(step, step.guard, nullptr, state))
      addOutcome(step, action, state, into);
    return;
  }
  ThreadLocalCode &own = threadLocalCodeOfStep[&step];
  Work before = machine.work;
  machine.load(own.copy ? *own.copy : step.code, state, nullptr);
  if (machine.holds(step.guard))
    collectWithInputs(step, action, state, into);
  own.work += machine.work - before;
  if (!own.copy && own.work > step.code.workOfJit())
    own.copy = std::make_unique<PackedCode>(step.code);
  if (own.copy)
    own.copy->countWorkAndMaybeJit(std::exchange(own.work, 0), machine.recordsAccesses);
}

/// Adds the successors by the step that the machine has loaded, for all values of its inputs and choices. The part of
/// the guard without inputs must hold.
void StepRunner::collectWithInputs(const PackedStep &step, uint32_t action, const uint64_t *state, OutcomeList &into) {
  listChoicesOfLoadedCode(step.choices, step.code.inputDomains().size(), choiceRowBuffer);
  if (SaturatingMultiply(choiceRowBuffer.count, step.inputCombinationCount) > tuning::MaxInputCombinationsPerStep) {
    table.isIncomplete = true;
    return;
  }
  for (uint64_t row = 0; row < choiceRowBuffer.count; ++row)
    for (uint64_t sending = 0; sending < step.inputCombinationCount; ++sending) {
      machine.replaceInputs(buildInputValues(step, sending, choiceRowBuffer.row(step, row)));
      addOutcome(step, action, state, into);
    }
}

/// Starts a new list of outcomes. Returns false if `eager` is given and its `eagerCondition` does not hold.
bool StepRunner::beginOutcomeList(const StepTable::LocationRules *eager, const uint64_t *state, OutcomeList &into) {
  into.steps.clear();
  isRunningEagerRules = eager != nullptr;
  if (!eager)
    return true;
  machine.load(*eager->code, state, nullptr);
  return machine.holds(eager->eagerCondition);
}

uint32_t StepRunner::collectOutcomes(ArrayRef<uint32_t> rules, uint32_t action, const uint64_t *state,
                                     OutcomeList &into) {
  machine.work += tuning::WorkOfUnfusedRule * rules.size();
  for (uint32_t rule : rules) {
    Work before = machine.work;
    for (const PackedStep &step : stepsOf(rule, state))
      collectOutcomes(step, action++, state, into);
    if (machine.work - before >= tuning::MinWorkOfSlowStep)
      slowStatements.addStatementWork(statementOf(rule), machine.work - before);
  }
  return action;
}

/// Continues a successor with the component's local steps that go first (eager steps), while these are deterministic.
void StepRunner::takeLocalEagerSteps(uint32_t component, size_t outcome) {
  uint64_t &head = currentOutcomes.data[outcome * (wordsPerState + 1)], *state = &head + 1;
  for (unsigned length = 0; length < tuning::MaxMergedEagerSteps && !(head & SuccessorBuffer::ErrorFlag); ++length) {
    machine.read(table.layout.locationFields[component], state);
    const StepTable::LocationRules &atLocation = table.locationRules[table.locationIndexIn(component, state)];
    if (!atLocation.hasLocalEagerRules)
      return;
    if (beginOutcomeList(&atLocation, state, eagerStepOutcomes))
      collectOutcomes(eagerGroupOfLocation.try_emplace(&atLocation, atLocation.eagerRules).first->second, state,
                      eagerStepOutcomes);
    if (eagerStepOutcomes.steps.size() != 1)
      return;
    head |= eagerStepOutcomes.data.front() & ~uint64_t(SuccessorBuffer::ErrorFlag - 1);
    std::copy_n(&eagerStepOutcomes.data[1], wordsPerState, state);
    if (recordsSteps)
      recordedSteps[outcome].push_back(eagerStepOutcomes.steps.front());
  }
}

void StepRunner::handleStepsCutByBound(OutcomeList &outcomes) {
  size_t kept = 0, length = wordsPerState + 1;
  for (auto [outcome, step] : enumerate(outcomes.steps)) {
    if (step->source.isCut && !table.hasSeenStepCutByBound.load(std::memory_order_relaxed))
      table.hasSeenStepCutByBound = true;
    if (step->source.isCut && table.plan.dropsStepsCutByBound)
      continue;
    if (kept != outcome)
      std::copy_n(&outcomes.data[outcome * length], length, &outcomes.data[kept * length]);
    outcomes.steps[kept++] = step;
  }
  outcomes.steps.resize(kept);
}

StepOutcomes StepRunner::finishOutcomes(uint32_t actions, const uint64_t *state) {
  if (table.system.bound)
    handleStepsCutByBound(currentOutcomes);
  recordedSteps.clear();
  machine.work += (tuning::WorkOfCompiledSuccessor + wordsPerState) * (currentOutcomes.steps.size() + 1);
  for (auto [outcome, step] : enumerate(currentOutcomes.steps)) {
    if (recordsSteps)
      recordedSteps.push_back({step});
    for (uint32_t component : step->locallyEagerComponents)
      takeLocalEagerSteps(component, outcome);
    uint64_t *after = &currentOutcomes.data[outcome * (wordsPerState + 1) + 1];
    xorWords(after, state, wordsPerState, after);
  }
  return {currentOutcomes.data.data(), static_cast<uint32_t>(currentOutcomes.steps.size()),
          table.plan.namesSteps ? 0 : actions};
}

StepOutcomes StepRunner::run(ArrayRef<uint32_t> rules, const StepTable::LocationRules *eager, const uint64_t *state) {
  std::fill(machine.touchedBits.begin(), machine.touchedBits.end(), 0);
  return finishOutcomes(
      beginOutcomeList(eager, state, currentOutcomes) ? collectOutcomes(rules, 0, state, currentOutcomes) : 0, state);
}

/// Runs the fused routine of `part`, which the machine must have loaded, and adds its outcomes. Returns false if the
/// routine gives up, for example on a number beyond 64 bits.
LLVM_ATTRIBUTE_ALWAYS_INLINE bool StepRunner::runCommands(const RuleGroup::FusedPart &part, uint32_t action,
                                                          OutcomeList &into) {
  size_t at = into.steps.size() * (wordsPerState + 1), room = at + (part.steps.size() + 1) * (wordsPerState + 1);
  if (into.data.size() < room)
    into.data.resize(room);
  uint64_t *head = &into.data[at], *end = machine.runCommands(part.routine, head, into.maxOutcomes - into.steps.size());
  for (; end && head != end; head += wordsPerState + 1) {
    into.steps.push_back(part.steps[*head % SuccessorBuffer::ErrorFlag]);
    *head += action;
  }
  return end != nullptr;
}

/// Runs the fused routine of `part` for each combination of choice values, and then sorts the outcomes by action.
bool StepRunner::runCommandsWithChoices(const RuleGroup::FusedPart &part, uint32_t action, OutcomeList &into) {
  if (!all_of(part.commonGuards, [&](PackedCode::CompiledTerm guard) { return machine.holds(guard); }))
    return true;
  listChoicesOfLoadedCode(part.choices, part.choices.size(), choiceRowBuffer);
  size_t first = into.steps.size(), length = wordsPerState + 1;
  for (uint64_t row = 0; row < choiceRowBuffer.count && into.steps.size() < into.maxOutcomes; ++row) {
    machine.replaceInputs(&choiceRowBuffer.values[row * part.choices.size()]);
    if (!runCommands(part, action, into)) {
      into.steps.resize(first);
      return false;
    }
  }
  auto isEarlier = [&](size_t a, size_t b) {
    return into.data[a * length] % SuccessorBuffer::ErrorFlag < into.data[b * length] % SuccessorBuffer::ErrorFlag;
  };
  auto order = to_vector<16>(seq(first, into.steps.size()));
  if (is_sorted(order, isEarlier))
    return true;
  stable_sort(order, isEarlier);
  SmallVector<uint64_t, 64> data(ArrayRef(into.data).slice(first * length, order.size() * length));
  SmallVector<const PackedStep *, 16> steps(ArrayRef(into.steps).drop_front(first));
  for (auto [place, number] : enumerate(order)) {
    std::copy_n(&data[(number - first) * length], length, &into.data[(first + place) * length]);
    into.steps[first + place] = steps[number - first];
  }
  return true;
}

LLVM_ATTRIBUTE_ALWAYS_INLINE uint32_t StepRunner::collectOutcomes(const RuleGroup::FusedPart &part, uint32_t action,
                                                                  const uint64_t *state, OutcomeList &into) {
  if (into.steps.size() >= into.maxOutcomes)
    return action;
  if (!part.code)
    return collectOutcomes(part.rules, action, state, into);
  Work before = machine.work;
  machine.load(*part.code, state, nullptr);
  bool isExact = part.choices.empty() ? runCommands(part, action, into) : runCommandsWithChoices(part, action, into);
  part.code->countWorkAndMaybeJit(machine.work - before, machine.recordsAccesses);
  if (machine.work - before >= tuning::MinWorkOfSlowStep &&
      statementOf(part.rules.front()) == statementOf(part.rules.back()))
    slowStatements.addStatementWork(statementOf(part.rules.front()), machine.work - before);
  return isExact ? action + part.steps.size() : collectAfterGivingUp(part, action, state, into);
}

/// The fallback after a fused routine has given up. If the routine lacks the steps to ERROR, this tries one that has
/// them. Otherwise it runs the steps one by one.
LLVM_ATTRIBUTE_NOINLINE uint32_t StepRunner::collectAfterGivingUp(const RuleGroup::FusedPart &part, uint32_t action,
                                                                  const uint64_t *state, OutcomeList &into) {
  return part.omitsFailures ? collectOutcomes(partIncludingFailures(part, state), action, state, into)
                            : collectOutcomes(part.rules, action, state, into);
}

/// Returns the parts into which a group's rules are currently fused. At first only the branches of one statement are
/// fused. Other rules follow once the group has run for about as long as compiling them takes.
LLVM_ATTRIBUTE_ALWAYS_INLINE ArrayRef<RuleGroup::FusedPart> StepRunner::fusedPartsOf(RuleGroup &group,
                                                                                     const uint64_t *state) {
  if (group.monitorVariants.empty())
    group.dependsOnMonitor = any_of(group.rules, [&](uint32_t rule) { return table.rules[rule].dependsOnMonitor; });
  size_t number = group.dependsOnMonitor ? machine.read(table.layout.locationFields.back(), state) + 1 : 0;
  if (group.monitorVariants.size() <= number)
    group.monitorVariants.resize(number + 1);
  RuleGroup::MonitorVariant &version = group.monitorVariants[number];
  if (version.runCount < tuning::RunsBeforeFusingRules &&
      (++version.runCount == 1 || version.runCount == tuning::RunsBeforeFusingRules))
    version.parts = fuseRules(group.rules, state, /*onlyBundles=*/version.runCount == 1);
  return version.parts;
}

uint32_t StepRunner::collectOutcomes(RuleGroup &group, const uint64_t *state, OutcomeList &into) {
  uint32_t action = 0;
  for (const RuleGroup::FusedPart &part : fusedPartsOf(group, state))
    action = collectOutcomes(part, action, state, into);
  return action;
}

StepOutcomes StepRunner::run(RuleGroup &group, const StepTable::LocationRules *eager, const uint64_t *state,
                             bool needsFootprint) {
  SaveAndRestore notes(machine.recordsAccesses, needsFootprint);
  if (needsFootprint)
    std::fill(machine.touchedBits.begin(), machine.touchedBits.end(), 0);
  StepOutcomes outcomes = finishOutcomes(
      beginOutcomeList(eager, state, currentOutcomes) ? collectOutcomes(group, state, currentOutcomes) : 0, state);
  if (needsFootprint)
    recordChangedBits(outcomes);
  return outcomes;
}

void StepRunner::recordChangedBits(StepOutcomes outcomes) {
  for (size_t word = 0; word < wordsPerState; ++word) {
    uint64_t bits = 0;
    for (size_t outcome = 0; outcome < outcomes.count; ++outcome)
      bits |= outcomes.data[outcome * (wordsPerState + 1) + 1 + word];
    if ((bits & ~table.changedBits[word].load(std::memory_order_relaxed)) != 0)
      table.changedBits[word].fetch_or(bits, std::memory_order_relaxed);
  }
}

StepOutcomes StepRunner::runInitialStep(const uint64_t *zero) {
  currentOutcomes.steps.clear();
  collectOutcomes(table.stepToInitialStates(), 0, zero, currentOutcomes);
  return finishOutcomes(1, zero);
}

} // namespace tenon
