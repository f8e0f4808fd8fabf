//===- Animation.cpp - Systems stepped through by hand --------------------===//

#include "tenon/Check/Runs/Animation.h"

#include "tenon/Support/Numbers.h"

#include "InitialValues.h"
#include "Recorder.h"

#include "tenon/Core/CompiledSteps/ExactSteps.h"
#include "tenon/Core/Program/ChosenMoves.h"
#include "tenon/Core/Program/FiniteValues.h"
#include "tenon/Core/Search/ComposedStates.h"
#include "tenon/Lower/Processes/StateNames.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/DynamicAPInt.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/SmallString.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

Expected<std::vector<size_t>> Animation::follow(const Run &run) {
  goBack(0);
  if (Error problem = beginAs(run))
    return problem;
  std::vector<size_t> numbers;
  size_t number = 0;
  for (const Run::Step &step : concat<const Run::Step>(run.trace, run.cycle)) {
    if (!takeAs(step))
      return createStringError("step " + std::to_string(number + 1) + " of the run, '" + step.textWithReads() +
                               "', is not possible");
    numbers.resize(trace().size(), number++);
  }
  return numbers;
}

namespace {

/// What both kinds of animation have: the steps so far.
class RecordedAnimation : public Animation {
public:
  explicit RecordedAnimation(Recorder start) : recorder(std::move(start)) {}

  void goBack(size_t count) override {
    recorder.rewindTo(count);
    taken.resize(count);
    watched.resize(std::min(watched.size(), count + 1));
    erase_if(broken, [&](const Breach &breach) { return breach.steps > count; });
  }
  void watch(std::vector<Watcher> given) override {
    watchers = std::move(given);
    rewatch();
  }
  const std::vector<Breach> &breaches() const override { return broken; }
  const std::vector<Run::Step> &trace() const override { return recorder.run().trace; }
  const std::vector<Choice> &choices() const override { return taken; }
  std::string shown(const std::string &name) const override { return recorder.run().displayNameOf(name); }
  Run run() const override { return recorder.runWithEnding(ending()); }

protected:
  /// Has the watchers begin again, in the present state.
  void rewatch() {
    watched.clear();
    broken.clear();
    advanceWatchers();
  }

  /// Has the watchers follow the step that was recorded last, if there is one.
  void advanceWatchers() {
    const ConcreteState &now = recorder.state();
    Watched next{now, {}};
    for (auto [number, watcher] : enumerate(watchers)) {
      Watcher::StateSet &standing = next.standings.emplace_back();
      if (watcher.programs && !recorder.run().programs)
        continue;
      standing = watched.empty()
                     ? watcher.initialStates(now)
                     : watcher.statesAfter(watched.back().standings[number], watched.back().state, trace().back(), now);
      if (!watcher.isViolated(standing, now) || std::ranges::count(broken, watcher.name, &Breach::property) != 0)
        continue;
      broken.push_back({watcher.name, trace().size(), std::nullopt});
      if (const Monitor *monitor = watcher.programs ? &*watcher.programs->monitor : nullptr;
          monitor && monitor->role == Monitor::Role::Invariant)
        broken.back().condition = conditionOf(*monitor, monitor->program.transitions.front(), recorder);
    }
    if (!watchers.empty())
      watched.push_back(std::move(next));
  }

  Recorder recorder;
  std::vector<Choice> taken;

private:
  struct Watched {
    ConcreteState state;
    std::vector<Watcher::StateSet> standings;
  };
  std::vector<Watcher> watchers;
  std::vector<Watched> watched; ///< At the beginning, and after each step.
  std::vector<Breach> broken;
};

//===----------------------------------------------------------------------===//
// Transition systems
//===----------------------------------------------------------------------===//

class NetworkAnimation final : public RecordedAnimation {
public:
  NetworkAnimation(const std::shared_ptr<const Network> &source, Lowering *origin)
      : RecordedAnimation(Recorder(source)), network(*source), lowering(origin), interpreter(network) {}

  std::vector<Move> moves() const override {
    std::vector<Move> result;
    for (const Interpreter::Move &move : possibleMoves()) {
      Move &described = result.emplace_back();
      described.action = network.table->text(move.label).str();
      described.label = move.label;
      described.hiddenAction = network.hiddenName(move.visibleLabel);
      for (uint32_t mover : move.movers)
        if (!holdsSharedVariables(network.components[mover]))
          described.movers.push_back(network.components[mover].name);
      described.leadsToError = isInError(move.target);
    }
    return result;
  }

  Error take(size_t number, StringRef value) override {
    if (!value.empty())
      return createStringError("this action takes no value");
    taken.push_back({number, "", moves()[number]});
    Interpreter::Move move = possibleMoves()[number];
    Step step{move.label, move.visibleLabel, move.movers};
    for (uint32_t mover : move.movers)
      step.targets.push_back(move.target[mover]);
    recorder.addStep(step);
    advanceWatchers();
    return Error::success();
  }

  std::vector<std::pair<std::string, std::string>> states() const override {
    std::vector<std::pair<std::string, std::string>> result;
    for (auto [component, state] : zip(network.components, recorder.configuration()))
      result.emplace_back(component.name, describe(component, state));
    return result;
  }

  std::vector<std::pair<std::string, std::string>> statesWithParts() const override {
    std::vector<std::pair<std::string, std::string>> result;
    for (auto [component, state] : zip(network.components, recorder.configuration()))
      result.emplace_back(component.name, describeWithParts(component, state));
    return result;
  }

  std::vector<Valuation> values() const override { return {}; }
  std::vector<Valuation> initialChoices() const override { return {}; }
  Error setInitial(StringRef, StringRef) override { return createStringError("the system has no variables"); }

private:
  Run::Ending ending() const override { return endingOf(interpreter.outcome(recorder.configuration())); }

  bool hasEnd() const override {
    for (auto [component, state] : zip(network.components, recorder.configuration()))
      if (component.lts->end() == state)
        return true;
    return false;
  }

  static std::string describe(const Component &component, StateId state) {
    return state == ErrorState ? "ERROR" : component.lts->end() == state ? "END" : std::to_string(state);
  }

  std::string describeWithParts(const Component &component, StateId state) const {
    std::string text = describe(component, state);
    if (!lowering || state == ErrorState)
      return text;
    if (std::vector<std::string> names = namesOfStates(*component.lts, *lowering); !names.empty())
      return names[state];
    std::shared_ptr<const Network> parts = lowering->partsOf(*component.lts);
    std::optional<ComposedStates> composed =
        parts ? composedStates(*component.lts, *parts, tuning::MaxStatesToNameAnimatedParts, Budget()) : std::nullopt;
    if (!composed)
      return text;
    const StateId *part = composed->componentStates.data() + state * parts->components.size();
    for (const Component &inner : parts->components)
      text +=
          (&inner == &parts->components.front() ? " (" : ", ") + inner.name + ": " + describeWithParts(inner, *part++);
    return text + ")";
  }

  /// In the order of their labels.
  std::vector<Interpreter::Move> possibleMoves() const {
    std::vector<Interpreter::Move> result = interpreter.moves(recorder.configuration());
    stable_sort(result, [&](const Interpreter::Move &a, const Interpreter::Move &b) {
      return network.table->isBefore(network.labelOf(a.visibleLabel), network.labelOf(b.visibleLabel));
    });
    return result;
  }

  Error beginAs(const Run &run) override {
    ArrayRef<Component> own = run.network ? run.componentsOfSystem(network) : ArrayRef<Component>();
    if (!run.network || own.size() != network.components.size())
      return createStringError("the run is not one of these transition systems");
    offset = static_cast<uint32_t>(own.begin() - run.network->components.data());
    return Error::success();
  }

  bool takeAs(const Run::Step &step) override {
    Configuration target = recorder.configuration();
    SmallVector<uint32_t, 2> movers;
    for (auto [mover, state] : zip(step.networkStep.movers, step.networkStep.targets))
      if (mover >= offset && mover - offset < target.size())
        target[movers.emplace_back(mover - offset)] = state;
    for (auto [number, move] : enumerate(possibleMoves()))
      if (move.visibleLabel == step.networkStep.visibleLabel && move.movers == movers && move.target == target)
        return !errorToBool(take(number, ""));
    return movers.empty();
  }

  const Network &network; ///< The recorder keeps it.
  Lowering *lowering;
  Interpreter interpreter;
  uint32_t offset = 0; ///< Where the components begin in the run that is followed.
};

//===----------------------------------------------------------------------===//
// Systems with data
//===----------------------------------------------------------------------===//

std::optional<Rational> parseNumber(StringRef text) {
  auto parseInteger = [](StringRef digits) -> std::optional<DynamicAPInt> {
    bool isNegative = digits.consume_front("-");
    if (digits.empty() || !all_of(digits, isDigit))
      return std::nullopt;
    DynamicAPInt number(0);
    for (char digit : digits)
      number = number * 10 + (digit - '0');
    return isNegative ? -number : number;
  };
  auto [whole, fraction] = text.split('/');
  std::optional<DynamicAPInt> denominator = DynamicAPInt(1);
  if (!fraction.empty()) {
    whole.consume_back(".0"); // A third is printed as `1.0/3`, which is a real in the source, too.
    denominator = parseInteger(fraction);
  } else if (text.contains('.')) {
    StringRef digits;
    std::tie(whole, digits) = text.split('.');
    SmallString<32> joined(whole);
    joined += digits;
    for (size_t i = 0; i < digits.size(); ++i)
      *denominator *= 10;
    std::optional<DynamicAPInt> numerator = digits.empty() ? std::nullopt : parseInteger(joined);
    return numerator ? std::optional(Rational(*numerator, *denominator)) : std::nullopt;
  }
  std::optional<DynamicAPInt> numerator = parseInteger(whole);
  if (!numerator || !denominator || *denominator == 0)
    return std::nullopt;
  return Rational(*numerator, *denominator);
}

/// Reads the sets of a variable by their members, as printValue() writes them.
static Expected<DataValue> parseSets(const Sort &sort, StringRef text, DataType set) {
  size_t size = set.size();
  std::vector<std::string> members = memberTexts(set, std::vector(size, truth(true)));
  std::string dense = text.str();
  std::erase(dense, ' ');
  for (std::string &member : members)
    std::erase(member, ' ');
  DataValue value{sort, {}};
  value.elements.edit().resize(sort.length);
  StringRef rest = dense;
  bool isGood = sort.length == size || (rest.consume_front("{") && rest.consume_back("}"));
  for (size_t first = 0; isGood && first < sort.length; first += size) {
    isGood = rest.consume_front(first == 0 ? "{" : ",{");
    while (isGood && !rest.consume_front("}")) {
      auto found = find_if(members, [&](const std::string &member) {
        return rest.consume_front(member + ",") || (rest.starts_with(member + "}") && rest.consume_front(member));
      });
      isGood = found != members.end();
      if (isGood)
        value.elements.edit()[first + (found - members.begin())] = truth(true);
    }
  }
  if (!isGood || !rest.empty())
    return createStringError("a " + set.name() + " is written by its members, as in {" + members.front() + "}");
  return value;
}

Expected<DataValue> parseValue(const Sort &sort, StringRef text, DataType item) {
  text = text.trim();
  if (item.isSet())
    return parseSets(sort, text, item);
  DataValue value{sort, {}};
  if (sort.kind == SortKind::Array) {
    StringRef inner = text;
    if (!inner.consume_front("{") || !inner.consume_back("}"))
      return createStringError("an array is written {1, 2, ...}");
    for (StringRef element : split(inner, ',')) {
      Expected<DataValue> parsed = parseValue(sort.elementSort(), element, item);
      if (!parsed)
        return parsed.takeError();
      value.elements.edit().push_back(parsed->scalar());
    }
    if (value.elements.size() != sort.length)
      return createStringError("the array has " + std::to_string(sort.length) + " elements");
    return value;
  }
  if (item.isEnum()) {
    std::optional<uint32_t> member = item.findMember(text.ltrim('\''));
    if (!member)
      return createStringError("'" + text.str() + "' is none of " + join(item.memberNames(), ", "));
    value.elements.edit().emplace_back(DynamicAPInt(*member));
    return value;
  }
  if (sort.kind == SortKind::Bool) {
    if (text != "true" && text != "false")
      return createStringError("'" + text.str() + "' is neither true nor false");
    value.elements.edit().emplace_back(DynamicAPInt(text == "true"));
    return value;
  }
  std::optional<Rational> number = parseNumber(text);
  if (!number)
    return createStringError("'" + text.str() + "' is no number");
  if (sort.kind != SortKind::Real && number->denominator != 1)
    return createStringError("'" + text.str() + "' is no integer");
  value.elements.edit().push_back(*number);
  return value;
}

class ProgramAnimation final : public RecordedAnimation {
public:
  ProgramAnimation(const std::shared_ptr<const ProgramSystem> &source, EnablingCondition enabling)
      : RecordedAnimation(Recorder(source, defaultInitialState(*source).values)), system(*source),
        enabling(std::move(enabling)) {}

  std::vector<Move> moves() const override {
    std::vector<Move> result;
    for (const SystemStep &step : possibleSteps())
      result.push_back(describe(step));
    return result;
  }

  Error take(size_t number, StringRef text) override {
    SystemStep step = possibleSteps()[number];
    std::vector<DataValue> inputs;
    for (const StepInput &input : step.inputs)
      inputs.push_back(valueNearestZero(input.asVariable()));
    if (isInput(step)) {
      if (text.empty())
        return createStringError("a value is needed: " + std::to_string(number + 1) + " VALUE");
      if (Error problem = parseInputs(step, text).moveInto(inputs))
        return problem;
    } else if (!text.empty()) {
      return createStringError("this action takes no value");
    }
    return takeWith(number, step, inputs);
  }

  std::vector<std::pair<std::string, std::string>> states() const override {
    std::vector<std::pair<std::string, std::string>> result;
    for (auto [component, location] : zip(system.components, recorder.state().place))
      if (!component.isShared)
        result.emplace_back(component.name, location == ErrorLocation           ? "ERROR"
                                            : component.locations[location].end ? "END"
                                                                                : component.locations[location].name);
    return result;
  }

  std::vector<Valuation> values() const override { return recorder.values(); }

  std::vector<Valuation> initialChoices() const override {
    std::vector<Valuation> result;
    for (auto [variable, value] : zip(system.variables, recorder.run().initialValues))
      if (!variable.initial)
        result.push_back(value);
    return result;
  }

  Error setInitial(StringRef name, StringRef text) override {
    auto found = find_if(system.variables, [&](const ProgramVariable &variable) { return variable.name == name; });
    if (found == system.variables.end())
      return createStringError("there is no variable '" + name.str() + "'" +
                               (name.ends_with("]") ? "; an array is set as a whole" : ""));
    if (found->initial)
      return createStringError("'" + name.str() + "' has an initial value");
    if (!taken.empty())
      return createStringError("variables are set before the first step; 'reset' goes there");
    Expected<DataValue> value = parseValue(found->sort, text, found->elementType);
    if (!value)
      return value.takeError();
    std::vector<DataValue> initial = recorder.state().values;
    initial[static_cast<size_t>(found - system.variables.begin())] = std::move(*value);
    satisfyInitialConstraint(system, initial, found - system.variables.begin());
    return beginWith(std::move(initial)) ? Error::success()
                                         : createStringError("'" + name.str() + "' cannot be " + text.str());
  }

private:
  bool beginWith(std::vector<DataValue> initial) {
    if (!isInitialValuation(system, initial))
      return false;
    recorder = Recorder(recorder.run().programs, std::move(initial));
    rewatch();
    return true;
  }

  Run::Ending ending() const override {
    const Place &place = recorder.state().place;
    return is_contained(place, ErrorLocation) ? Run::Ending::Error
           : !possibleSteps().empty()         ? Run::Ending::Unfinished
           : rest.contains(place)             ? Run::Ending::Ended
                                              : Run::Ending::Deadlock;
  }

  bool hasEnd() const override {
    for (auto [component, location] : zip(system.components, recorder.state().place))
      if (location != ErrorLocation && component.locations[location].end)
        return true;
    return false;
  }

  Move describe(const SystemStep &step) const {
    const ConcreteState &now = recorder.state();
    std::string action = describeStep(system, step), written = sourceTextOfStep(system, step);
    std::string message = step.inputs.empty() ? describeMessage(system, step, messageOf(now, step, {})) : "";
    if (std::string hidden = hiddenNameOf(system, step); !hidden.empty() && message.empty())
      written = "tau (" + hidden + ")";
    return {action,
            "",
            moversOf(system, step, now.place),
            isInput(step),
            is_contained(step.target, ErrorLocation),
            message,
            written == action ? "" : written,
            system.visible(transitionAt(system, step.movers.front()).action.label)};
  }

  bool isPossible(const FlatStep &step, const StateRow &row) const {
    if (countValues(step.inputs) > tuning::MaxInputsTriedInAnimation)
      return holdsIn(recorder.state(), !mentionsInputs(step.guard) ? step.guard
                                       : enabling                  ? enabling(step.sourceStep)
                                                                   : nullptr);
    bool isFound = false;
    forEachValue(step.inputs,
                 [&](ArrayRef<DataValue> inputs) { isFound = isFound || steps.isEnabled(step, row, inputs); });
    return isFound;
  }

  std::vector<SystemStep> possibleSteps() const {
    const ConcreteState &now = recorder.state();
    StateRow row = *steps.rowOf(now);
    std::vector<SystemStep> possible;
    for (const FlatStep *step : steps.stepsAt(now.place))
      if (isPossible(*step, row))
        possible.push_back(step->systemStepAt(now.place));
    return possible;
  }

  /// Whether the user has to choose. A read that fails whatever is sent does not ask.
  static bool isInput(const SystemStep &step) {
    return !step.inputs.empty() &&
           (!step.updates.empty() || mentionsInputs(step.guard) || !is_contained(step.target, ErrorLocation));
  }

  DataType enumerationOf(const SystemStep &step, size_t input) const {
    const ProgramAction &action = transitionAt(system, step.movers.front()).action;
    return action.message
               ? action.message->scalarTypes[input + (action.kind == ActionKind::Write ? action.sentValues.size() : 0)]
               : DataType();
  }

  /// Several values have commas between them. Brackets around them are for the eye.
  Expected<std::vector<DataValue>> parseInputs(const SystemStep &step, StringRef text) const {
    SmallVector<StringRef, 4> parts{text};
    const ProgramAction &action = transitionAt(system, step.movers.front()).action;
    // A saved run has a flag for each value in place of a set's members.
    bool hasFlags = text.starts_with("true") || text.starts_with("false");
    if (!hasFlags && action.message && action.kind == ActionKind::Read && action.message->parameters.size() == 1 &&
        action.message->parameters.front().isSet()) {
      DataType set = action.message->parameters.front();
      Expected<DataValue> flags = parseValue(sortOf(set.columns().front().type), text, set);
      if (!flags)
        return flags.takeError();
      std::vector<DataValue> values;
      for (auto [input, flag] : zip(step.inputs, flags->elements))
        values.push_back({input.name->sort(), {flag}});
      return values;
    }
    if (action.message) {
      parts.clear();
      SplitString(text, parts, " \t,{}()");
      llvm::erase_if(parts, [](StringRef part) { return part.ends_with(':'); }); // Steps show the names of members.
    }
    if (parts.size() != step.inputs.size())
      return createStringError("this action takes " + Twine(step.inputs.size()) +
                               (step.inputs.size() == 1 ? " value" : " values"));
    std::vector<DataValue> values;
    for (auto [i, part] : enumerate(parts))
      if (Error problem =
              parseValue(step.inputs[i].name->sort(), part, enumerationOf(step, i)).moveInto(values.emplace_back()))
        return problem;
    return values;
  }

  Error takeWith(size_t number, const SystemStep &step, ArrayRef<DataValue> inputs) {
    Expected<ConcreteState> after = replayMove(system, recorder.state(), moveOf(system, step, inputs));
    if (!after)
      return after.takeError();
    if (after->place != step.target)
      return createStringError("with this value it is another of the moves");
    std::vector<std::string> texts;
    for (auto [i, value] : enumerate(inputs))
      texts.push_back(printValue(value, enumerationOf(step, i)));
    taken.push_back({number, isInput(step) ? join(texts, ", ") : "", describe(step)});
    recorder.addStep(step, inputs, std::move(*after));
    advanceWatchers();
    return Error::success();
  }

  Error beginAs(const Run &run) override {
    std::vector<DataValue> initial;
    for (const Valuation &valuation : run.initialValues)
      initial.push_back(valuation.value);
    if (!run.programs || initial.size() != system.variables.size() || !beginWith(std::move(initial)))
      return createStringError("the run is not one of these programs");
    followed = run.programs;
    return Error::success();
  }

  bool takeAs(const Run::Step &wanted) override {
    std::optional<ConcreteMove> same = translateMove(system, *followed, wanted.programMove);
    if (!same)
      return false;
    ConcreteMove &move = *same;
    erase_if(move.movers, [&](auto mover) { return mover.first >= system.components.size(); });
    for (auto [number, step] : enumerate(possibleSteps()))
      if (step.movers == move.movers &&
          !errorToBool(takeWith(number, step, ArrayRef(move.inputs).take_front(step.inputs.size()))))
        return true;
    return move.movers.empty();
  }

  const ProgramSystem &system; ///< The recorder keeps it.
  PlacesOfRest rest{system};
  SystemRules rules{system};
  mutable ExactSteps steps{rules, /*keepsAll=*/true};
  EnablingCondition enabling;
  std::shared_ptr<const ProgramSystem> followed; ///< Those of the run that it has begun as.
};

} // namespace

std::unique_ptr<Animation> animate(Network network, Lowering *lowering) {
  return std::make_unique<NetworkAnimation>(std::make_shared<const Network>(std::move(network)), lowering);
}

std::unique_ptr<Animation> animate(ProgramSystem system, EnablingCondition enabling) {
  system.monitor.reset();
  return std::make_unique<ProgramAnimation>(std::make_shared<const ProgramSystem>(std::move(system)),
                                            std::move(enabling));
}

} // namespace tenon
