//===- Inputs.cpp - What a test may send ----------------------------------===//

#include "Inputs.h"

#include "UnloggedClosure.h"

#include "tenon/Support/Tuning.h"

#include "llvm/ADT/StringExtras.h"

#include <random>

using namespace llvm;

namespace tenon::logs {

/// Returns the numbers that tests sample from: the model's constants, the bounds of each input, and a random value for
/// each input.
static std::vector<Rational> numbersToSend(const ValidationContext &context, uint64_t seed) {
  std::vector<Rational> numbers = context.numericConstants;
  std::mt19937_64 random(seed);
  for (const StepRule &rule : context.rules.stepRules)
    for (const StepInput &input : rule.isInput ? ArrayRef(rule.transition->action.inputs) : ArrayRef<StepInput>()) {
      DynamicAPInt any(static_cast<int64_t>(random() % UINT16_MAX));
      if (input.low && *input.low < *input.high)
        numbers.insert(numbers.end(),
                       {*input.low, *input.high, input.low->numerator + any % (*input.high - *input.low).numerator});
      else
        numbers.emplace_back(-any);
    }
  return numbers;
}

Inputs::Inputs(ValidationContext &system, uint64_t seed)
    : stepper(system.rules, numbersToSend(system, seed), tuning::MaxExhaustiveTestMessages), context(system) {
  DenseSet<const char *> written;
  for (const ComponentModel &component : context.lowering.theModel().components)
    if (component.crash)
      written.insert(component.crash->range.Start.getPointer());
  for (auto [number, program] : enumerate(context.programs.components))
    for (const ProgramTransition &transition : program.transitions)
      if (written.contains(transition.range.Start.getPointer())) {
        crashLabels.insert(transition.action.label);
        if (!transition.isRestart)
          crashedLocationOf[number] = transition.to;
      }
}

bool Inputs::isTestInput(const StepRule &rule) const {
  const Program &program = context.programs.components[rule.leader()];
  return rule.isInput && !rule.isUnlogged && (!program.isLibrary || context.programs.components.size() == 1) &&
         !(program.isBuffer && rule.transition->action.isOperation());
}

TestInputId Inputs::internInput(const NamedAction &action, ArrayRef<int64_t> message) {
  auto [entry, isNew] = inputOfCall.try_emplace(
      {&action, ScalarValues(message.take_front(action.messageType->argumentScalarCount))}, callOfInput.size());
  if (isNew)
    callOfInput.push_back(entry->first);
  return entry->second;
}

/// Returns how many trailing parts of a label name the action. This is 1, except for a buffer's channel such as
/// `c[1].out`.
static size_t actionNamePartCount(ArrayRef<std::string> parts, const Model &model) {
  for (size_t length = parts.size(); length > 1; --length) {
    LabelId label = 0;
    std::optional<uint32_t> channel =
        model.labels->lookup(join(parts.take_back(length), "."), label) ? model.findChannel(label) : std::nullopt;
    if (channel && model.channels[*channel].buffer && model.channels[*channel].buffer->writes.front() == *channel)
      return length;
  }
  return 1;
}

/// Returns the JSON request for an input. Indices after the action's name become its first values.
json::Object Inputs::requestOf(TestInputId input) const {
  ArrayRef<std::string> parts = actionOf(input).parts;
  json::Array values;
  for (int64_t index = 0; parts.size() > 1 && to_integer(parts.back(), index, 10); parts = parts.drop_back())
    values.insert(values.begin(), json::Value(index));
  ArrayRef<int64_t> rest = argumentsOf(input);
  for (const DataType &parameter : actionOf(input).messageType->parameters)
    values.push_back(consumeValueAsJson(parameter, rest));
  size_t length = actionNamePartCount(parts, context.lowering.theModel());
  json::Object line{{"action", formatLabel(parts.take_back(length))}, {"values", std::move(values)}};
  if (parts.size() > length)
    line["who"] = formatLabel(parts.drop_back(length));
  return line;
}

void Inputs::EnabledSteps::merge(const EnabledSteps &other) {
  append_range(inputs, other.inputs);
  hasOutput |= other.hasOutput;
  actsWithoutInput |= other.actsWithoutInput;
  hasSilentStep |= other.hasSilentStep;
  hasCrashed |= other.hasCrashed;
}

Inputs::EnabledSteps Inputs::enabledStepsIn(const Row &row, std::string &output) {
  EnabledSteps own;
  own.hasCrashed = any_of(crashedLocationOf, [&](const auto &crashed) { return row[crashed.first] == crashed.second; });
  for (const StepRule *rule : candidateRulesIn(context.rules, row))
    if ((rule->isUnlogged || !rule->isInput || isTestInput(*rule)) &&
        !crashLabels.contains(rule->transition->action.label))
      stepper.forEachMove(*rule, row, {}, [&](const Move &move) {
        if (rule->isUnlogged) {
          (rule->action || move.step.leadsToError ? own.actsWithoutInput : own.hasSilentStep) = true;
        } else if (!rule->isInput) {
          own.actsWithoutInput = true;
          if (!move.step.leadsToError && !std::exchange(own.hasOutput, true))
            output = describeCall(*rule->action, move.message);
        } else if (!move.step.leadsToError) {
          own.inputs.push_back(internInput(*rule->action, move.message));
        }
      });
  return own;
}

/// Computes the inputs that the model accepts wherever its silent steps can end: in each state without a silent step,
/// and on each silent cycle that it cannot leave. If the model waits for input in none of those places, returns the
/// inputs that some state accepts. Crashed states without inputs are ignored, since an unobserved crash is always
/// possible and would forbid every input.
Inputs::AllowedInputs Inputs::findAllowedInputs(ArrayRef<NodeRef> states) {
  std::optional<std::vector<TestInputId>> common;
  auto restrictTo = [&](std::vector<TestInputId> taken) {
    llvm::sort(taken);
    taken.erase(llvm::unique(taken), taken.end());
    if (common)
      llvm::erase_if(*common, [&](TestInputId input) { return !binary_search(taken, input); });
    else
      common = std::move(taken);
  };
  std::set<TestInputId> any;
  std::string due;
  bool mayBeSilent = false;
  std::vector<EnabledSteps> abilities;
  auto visit = [&](const NodeRef &, const Row &row, bool isStable) {
    const EnabledSteps &own = abilities.emplace_back(enabledStepsIn(row, due));
    mayBeSilent |= !own.inputs.empty() || (isStable && !own.hasOutput);
    bool onlyWaits = !own.actsWithoutInput && !own.hasSilentStep && !own.hasCrashed;
    if (own.inputs.empty() ? onlyWaits : isStable)
      restrictTo(own.inputs);
    else
      any.insert(own.inputs.begin(), own.inputs.end());
  };
  SilentStepGraph silent;
  bool isComplete = visitUnloggedClosure(context, states, tuning::MaxStatesForAllowedInputs, visit, &silent);
  for (const std::vector<uint32_t> &cycle : terminalCycles(silent)) {
    EnabledSteps own;
    for (uint32_t state : cycle)
      own.merge(abilities[state]);
    if (own.hasCrashed)
      continue;
    mayBeSilent |= !own.hasOutput;
    if (!own.inputs.empty() || !own.actsWithoutInput)
      restrictTo(std::move(own.inputs));
  }
  return {common.value_or(std::vector<TestInputId>(any.begin(), any.end())), mayBeSilent || !isComplete ? "" : due};
}

const Inputs::AllowedInputs &Inputs::allowedInputsIn(ArrayRef<NodeRef> states) {
  if (allowedInputsCache.size() > tuning::MaxCachedAllowedInputs)
    allowedInputsCache.clear();
  std::string key;
  for (const NodeRef &node : states)
    key += node->key.bytes.str();
  auto [entry, isNew] = allowedInputsCache.try_emplace(key);
  if (isNew)
    entry->second = findAllowedInputs(states);
  return entry->second;
}

} // namespace tenon::logs
