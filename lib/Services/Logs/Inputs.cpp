//===- Inputs.cpp - What a test may send ----------------------------------===//

#include "Inputs.h"

#include "Surroundings.h"

#include "llvm/ADT/StringExtras.h"

#include <random>

using namespace llvm;

namespace tenon::logs {

static constexpr uint64_t MaxMessages = 256;

/// The numbers of the model, the bounds of its inputs, and a few between those.
static std::vector<Rational> numbersToSend(const Subject &subject, uint64_t seed) {
  std::vector<Rational> numbers = subject.numbers;
  std::mt19937_64 random(seed);
  for (const StepRule &rule : subject.rules.all)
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

Inputs::Inputs(Subject &system, uint64_t seed)
    : stepper(system.rules, numbersToSend(system, seed), MaxMessages), subject(system) {
  DenseSet<const char *> written;
  for (const ComponentModel &component : subject.lowering.theModel().components)
    if (component.crash)
      written.insert(component.crash->range.Start.getPointer());
  for (auto [number, program] : enumerate(subject.programs.components))
    for (const ProgramTransition &transition : program.transitions)
      if (written.contains(transition.range.Start.getPointer())) {
        crashes.insert(transition.action.label);
        if (!transition.isRestart)
          afterCrash[number] = transition.to;
      }
}

bool Inputs::isSent(const StepRule &rule) const {
  const Program &program = subject.programs.components[rule.leader()];
  return rule.isInput && !rule.isUnseen && (!program.isLibrary || subject.programs.components.size() == 1) &&
         !(program.isBuffer && rule.transition->action.isOperation());
}

Input Inputs::numberOf(const NamedAction &action, ArrayRef<int64_t> message) {
  auto [entry, isNew] =
      numbers.try_emplace({&action, Numbers(message.take_front(action.type->argumentScalars))}, all.size());
  if (isNew)
    all.push_back(entry->first);
  return entry->second;
}

/// How many parts at the end of a label name its action. That is the last, or all of `c[1].out` for a buffer.
static size_t lengthOfName(ArrayRef<std::string> parts, const Model &model) {
  for (size_t length = parts.size(); length > 1; --length) {
    LabelId label = 0;
    std::optional<uint32_t> channel =
        model.labels->lookup(join(parts.take_back(length), "."), label) ? model.findChannel(label) : std::nullopt;
    if (channel && model.channels[*channel].buffer && model.channels[*channel].buffer->writes.front() == *channel)
      return length;
  }
  return 1;
}

/// Indices behind the name of the action come first among the values.
json::Object Inputs::lineOf(Input input) const {
  ArrayRef<std::string> parts = actionOf(input).parts;
  json::Array values;
  for (int64_t index = 0; parts.size() > 1 && to_integer(parts.back(), index, 10); parts = parts.drop_back())
    values.insert(values.begin(), json::Value(index));
  ArrayRef<int64_t> rest = argumentsOf(input);
  for (const DataType &parameter : actionOf(input).type->parameters)
    values.push_back(takeJson(parameter, rest));
  size_t length = lengthOfName(parts, subject.lowering.theModel());
  json::Object line{{"action", writtenName(parts.take_back(length))}, {"values", std::move(values)}};
  if (parts.size() > length)
    line["who"] = writtenName(parts.drop_back(length));
  return line;
}

/// Whether nothing but an input or a crash can happen. A crash that no reply shows may always have happened, so the
/// states behind it do not count: they would forbid every input.
bool Inputs::onlyWaits(const Row &row) {
  if (any_of(afterCrash, [&](const auto &crashed) { return row[crashed.first] == crashed.second; }))
    return false;
  bool moves = false;
  for (const StepRule *rule : rulesAt(subject.rules, row))
    if (!moves && (rule->isUnseen || !rule->isInput) && !crashes.contains(rule->transition->action.label))
      stepper.take(*rule, row, {}, [&](const Move &) { moves = true; });
  return !moves;
}

/// If silent steps never come to rest, whatever some state takes may be sent.
Inputs::Offers Inputs::findOffers(ArrayRef<NodeRef> states) {
  constexpr size_t MaxStates = 4096;
  std::optional<std::vector<Input>> common;
  std::set<Input> any;
  std::string due;
  bool mayBeSilent = false;
  bool isComplete = visitSurroundings(subject, states, MaxStates, [&](const NodeRef &, const Row &row, bool isStable) {
    std::vector<Input> own;
    bool speaks = false;
    for (const StepRule *rule : rulesAt(subject.rules, row))
      if (!rule->isUnseen && (!rule->isInput || isSent(*rule)) && !crashes.contains(rule->transition->action.label))
        stepper.take(*rule, row, {}, [&](const Move &move) {
          if (!move.step.fails && rule->isInput)
            own.push_back(numberOf(*rule->action, move.message));
          else if (!move.step.fails && !std::exchange(speaks, true))
            due = describeCall(*rule->action, move.message);
        });
    llvm::sort(own);
    own.erase(llvm::unique(own), own.end());
    mayBeSilent |= !own.empty() || (isStable && !speaks);
    if (own.empty() && onlyWaits(row))
      common.emplace();
    else if (!isStable)
      any.insert(own.begin(), own.end());
    else if (!own.empty() && common)
      llvm::erase_if(*common, [&](Input input) { return !binary_search(own, input); });
    else if (!own.empty())
      common = std::move(own);
  });
  return {common.value_or(std::vector<Input>(any.begin(), any.end())), mayBeSilent || !isComplete ? "" : due};
}

const Inputs::Offers &Inputs::offersIn(ArrayRef<NodeRef> states) {
  constexpr size_t MaxKnown = 1 << 15;
  if (known.size() > MaxKnown)
    known.clear();
  std::string key;
  for (const NodeRef &node : states)
    key += node->key.bytes.str();
  auto [entry, isNew] = known.try_emplace(key);
  if (isNew)
    entry->second = findOffers(states);
  return entry->second;
}

} // namespace tenon::logs
