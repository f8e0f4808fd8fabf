//===- Behavior.cpp - The translation beside the reference interpreter ----===//

#include "Behavior.h"

#include "tenon/Check/Goals/SourceSteps.h"
#include "tenon/Core/Program/FiniteValues.h"
#include "tenon/Core/Program/StepConditions.h"
#include "tenon/Lower/ProgramLowering.h"

#include "llvm/ADT/Sequence.h"
#include "llvm/ADT/StringExtras.h"

#include <deque>
#include <set>

using namespace llvm;

namespace tenon::test {
namespace {

/// Whether something happens in a state. Only the interpreter knows where the manual leaves that open.
enum class Happens : uint8_t { No, Maybe, Yes };

/// What can be seen of a state in which no initial value is missing.
struct Sight {
  std::string text;
  std::string resting;      ///< It says nothing where a step can fail, because ERROR excuses every thread.
  bool isViolation = false; ///< The run ends here.
  std::vector<std::pair<std::string, uint32_t>> steps;
  Happens error = Happens::No, deadlock = Happens::No;
  std::vector<uint32_t> choices; ///< If there are some, they stand for this state.
  bool isChoice = false;         ///< They stand for it even if there are none.
};

std::string stepText(ArrayRef<uint32_t> leaves, StringRef label, bool isBreach) {
  return (isBreach ? "a breach by {" : "by {") +
         join(map_range(leaves, [](uint32_t leaf) { return std::to_string(leaf); }), ",") + "} " + label.str();
}

/// An unfair step adds no run if the same step is also fair. So what is compared is which steps can be due.
void addStep(Sight &sight, const std::string &text, bool isUnfair, uint32_t target) {
  sight.steps.emplace_back(text, target);
  if (!isUnfair)
    sight.steps.emplace_back(text + " (due)", target);
}

std::string valueText(const ProgramVariable &variable, uint32_t element, const Rational &value) {
  return variable.name + "[" + std::to_string(element) + "]=" + printValue({Sort::integer(), {value}}) + " ";
}

void addFlags(Sight &sight, const SystemModel &system, function_ref<bool(uint32_t)> rests, bool accepts, bool fails) {
  sight.isViolation = accepts && fails;
  sight.text += std::string(accepts ? "" : "rejects ") + (fails ? "fails " : "");
  for (auto [number, leaf] : enumerate(system.leaves))
    if (leaf.component && !leaf.component->isBuffer && !leaf.component->isShared && rests(number))
      sight.resting += leaf.name + " ";
}

/// One of the two meanings. Its initial state is 0.
class Side {
public:
  virtual ~Side() = default;
  const Sight &sightOf(uint32_t state) {
    auto known = sights.find(state);
    return known != sights.end() ? known->second : sights[state] = look(state);
  }
  size_t size() const { return sights.size(); }

  bool isTooLarge = false;

private:
  virtual Sight look(uint32_t state) = 0;

  std::map<uint32_t, Sight> sights;
};

class Interpreted final : public Side {
public:
  Interpreted(const SystemModel &system, reference::System &source, const ProgramSystem &programs)
      : system(system), source(source), programs(programs), variables(programs) {}

  /// The single values that conditions can see. They are known after the first sight.
  std::vector<std::pair<VariableId, uint32_t>> visible;

private:
  Sight look(uint32_t state) override {
    reference::Expansion expansion = source.expand(state);
    isTooLarge |= expansion.isPartial;
    Sight sight;
    if (sight.choices = expansion.initialValueChoices; !sight.choices.empty())
      return sight;
    visible.clear();
    source.forEachValue(state, [&](const reference::ScalarSlot &slot, const Rational &value) {
      if (std::optional<VariableId> id = variables.find(slot)) {
        visible.emplace_back(*id, slot.element);
        sight.text += valueText(programs.variables[*id], slot.element, value);
      }
    });
    addFlags(
        sight, system, [&](uint32_t leaf) { return expansion.endedOrIdleLeaves[leaf]; },
        expansion.areAllLeavesAccepting, expansion.monitorFails || !expansion.conditionValues.all());
    for (const reference::Step &step : expansion.steps)
      if (step.target == ErrorState)
        sight.error = std::max(sight.error, step.isFailureUncertain ? Happens::Maybe : Happens::Yes);
      else
        addStep(sight,
                stepText(step.leaves, step.isHidden ? "" : reference::textOf(step.label), step.violatesInvariant),
                !step.unfairLeaves.empty(), step.target);
    sight.deadlock = expansion.isDeadlock ? Happens::Yes : expansion.mayBeDeadlock ? Happens::Maybe : Happens::No;
    return sight;
  }

  const SystemModel &system;
  reference::System &source;
  const ProgramSystem &programs;
  SourceVariables variables;
};

class Translated final : public Side {
public:
  /// `invariant` is the program of one, or null. It is no part of `programs`, because it takes no steps in the source.
  Translated(const SystemModel &system, const ProgramSystem &programs, const Program *invariant,
             std::vector<std::pair<VariableId, uint32_t>> visible)
      : system(system), programs(programs), invariant(invariant), visible(std::move(visible)), rest(programs) {
    ConcreteState initial{initialPlace(programs), {}};
    for (const ProgramVariable &variable : programs.variables)
      initial.values.push_back(variable.initial ? valueOf(variable.initial, initial) : DataValue{variable.sort, {}});
    numberOf(std::move(initial));
  }

private:
  static constexpr uint64_t MaxValues = 1024;

  static DataValue valueOf(Term term, const ConcreteState &state, ArrayRef<DataValue> inputs = {}) {
    return evaluate(term, [&](VariableId id) { return id < FirstInput ? state.values[id] : inputs[id - FirstInput]; });
  }
  static bool holds(Term term, const ConcreteState &state, ArrayRef<DataValue> inputs = {}) {
    return !term || valueOf(term, state, inputs).scalar() != Rational();
  }

  uint32_t numberOf(ConcreteState state) {
    std::vector<int64_t> key(state.place.begin(), state.place.end());
    for (const DataValue &value : state.values) {
      key.push_back(std::ssize(value.elements));
      for (const Rational &number : value.elements) {
        isTooLarge |= abs(number.numerator) > INT32_MAX || number.denominator > INT32_MAX;
        if (!isTooLarge)
          key.insert(key.end(), {static_cast<int64_t>(number.numerator), static_cast<int64_t>(number.denominator)});
      }
    }
    auto [entry, isNew] = numbers.try_emplace(std::move(key), states.size());
    if (isNew)
      states.push_back(std::move(state));
    return entry->second;
  }

  struct Steps {
    std::vector<SystemStep> all;
    std::set<VariableId> needed; ///< These variables must have values at the place.
  };
  const Steps &stepsAt(const Place &place) {
    auto [entry, isNew] = known.try_emplace(place);
    Steps &steps = entry->second;
    if (!isNew)
      return steps;
    steps.all = stepsFrom(programs, place);
    for (VariableId id : make_first_range(visible))
      steps.needed.insert(id);
    for (const SystemStep &step : steps.all) {
      std::vector<Term> terms(step.message.begin(), step.message.end());
      terms.push_back(step.guard);
      append_range(terms, map_range(step.updates, std::mem_fn(&SystemStep::Update::value)));
      for (Term term : terms)
        for (VariableId id : term ? variablesOf(term) : std::vector<VariableId>())
          if (id < FirstInput)
            steps.needed.insert(id);
    }
    return steps;
  }

  void forEachOf(ArrayRef<StepInput> inputs, function_ref<void(ArrayRef<DataValue>)> visit) {
    isTooLarge |= countValues(inputs) > MaxValues;
    if (!isTooLarge)
      forEachValue(inputs, visit);
  }

  /// `initially` is tested as soon as its variables have their values.
  bool mayStart(const ConcreteState &state) const {
    return !programs.initially ||
           any_of(variablesOf(programs.initially), [&](VariableId id) { return state.values[id].elements.empty(); }) ||
           meetsInitially(programs, state.values);
  }

  bool isBreach(const ConcreteState &before, ConcreteState after) const {
    append_range(after.values, before.values);
    return invariant && any_of(invariant->transitionsFrom(0), [&](const ProgramTransition &t) {
             return t.stepViolation && holds(t.stepViolation, after);
           });
  }

  /// A variable without elements has not been given its initial value yet.
  Sight choose(const ConcreteState &state, VariableId id) {
    const ProgramVariable &variable = programs.variables[id];
    Sight sight;
    sight.isChoice = true;
    forEachOf({{programs.terms->variable(FirstInput, variable.sort), variable.low, variable.high}},
              [&](ArrayRef<DataValue> values) {
                ConcreteState next = state;
                next.values[id] = values.front();
                if (mayStart(next))
                  sight.choices.push_back(numberOf(std::move(next)));
              });
    return sight;
  }

  Sight describe(const ConcreteState &state) const {
    Sight sight;
    for (auto [id, element] : visible)
      sight.text += valueText(programs.variables[id], element, state.values[id].elements[element]);
    auto locationOf = [&](size_t number) { return programAt(programs, number).locations[state.place[number]]; };
    size_t leaves = programs.components.size();
    bool fails = programs.monitor && (state.place.back() == ErrorLocation || !locationOf(leaves).accepting);
    for (const ProgramTransition &violation : invariant ? invariant->transitionsFrom(0) : ArrayRef<ProgramTransition>())
      fails |= !holds(violation.action.defined, state) || holds(violation.action.guard, state);
    addFlags(
        sight, system, [&](uint32_t leaf) { return locationOf(leaf).end || locationOf(leaf).idle; },
        all_of(seq(leaves), [&](size_t leaf) { return locationOf(leaf).accepting; }), fails);
    return sight;
  }

  Sight look(uint32_t number) override {
    const ConcreteState &state = states[number];
    const Steps &steps = stepsAt(state.place);
    for (VariableId id : steps.needed)
      if (state.values[id].elements.empty())
        return choose(state, id);
    Sight sight = describe(state);
    bool isAtBound = false;
    for (const SystemStep &step : steps.all)
      forEachOf(step.inputs, [&](ArrayRef<DataValue> inputs) {
        if (!holds(step.guard, state, inputs))
          return;
        isAtBound |= step.isCut;
        if (step.isCut)
          return;
        reference::StepToReplay seen = observableStepOf(programs, step, state, inputs);
        if (seen.fails) {
          sight.error = Happens::Yes;
          return;
        }
        ConcreteState next{step.target, state.values};
        for (const SystemStep::Update &update : step.updates)
          next.values[update.variable] = valueOf(update.value, state, inputs);
        bool isUnfair = any_of(step.movers, [&](auto mover) { return transitionAt(programs, mover).isUnfair; });
        std::string text = stepText(seen.leaves, seen.label, isBreach(state, next));
        addStep(sight, text, isUnfair, numberOf(std::move(next)));
      });
    if (sight.steps.empty() && !isAtBound && sight.error == Happens::No && !rest.contains(state.place))
      sight.deadlock = Happens::Yes;
    return sight;
  }

  const SystemModel &system;
  const ProgramSystem &programs;
  const Program *invariant;
  std::vector<std::pair<VariableId, uint32_t>> visible;
  PlacesOfRest rest;
  std::deque<ConcreteState> states;
  std::map<std::vector<int64_t>, uint32_t> numbers;
  std::map<Place, Steps> known;
};

/// The states that a run can lead to, in the interpreter and in the translation.
using StateSets = std::array<std::set<uint32_t>, 2>;

class Lockstep {
public:
  Lockstep(Side &interpreted, Side &translated, size_t maxStates, bool comparesDeadlocks)
      : sides{&interpreted, &translated}, maxStates(maxStates), comparesDeadlocks(comparesDeadlocks) {}

  BehaviorComparison run() {
    std::map<std::string, StateSets> next;
    for (size_t side = 0; side < 2; ++side)
      arrive(side, "start", 0, next);
    std::string difference = add(next, SIZE_MAX);
    for (size_t position = 0; difference.empty() && !isOver() && position < runs.size(); ++position)
      difference = follow(position);
    return {isOver() ? "" : difference, !isOver(), sides[0]->size()};
  }

private:
  struct Entry {
    const StateSets *states;
    size_t before;
    std::string step;
  };
  static constexpr std::array<const char *, 2> Names{"the interpreter", "the translation"};

  bool isOver() const {
    return runs.size() > maxStates ||
           any_of(sides, [&](const Side *side) { return side->isTooLarge || side->size() > 2 * maxStates; });
  }

  void arrive(size_t side, const std::string &step, uint32_t state, std::map<std::string, StateSets> &next) {
    if (isOver())
      return;
    const Sight &sight = sides[side]->sightOf(state);
    for (uint32_t choice : sight.choices)
      arrive(side, step, choice, next);
    if (sight.choices.empty() && !sight.isChoice)
      next[step + " => " + sight.text][side].insert(state);
  }

  std::string runText(size_t position) const {
    return position == SIZE_MAX ? "" : runText(runs[position].before) + "  " + runs[position].step + "\n";
  }

  std::string add(const std::map<std::string, StateSets> &next, size_t before) {
    std::string lone;
    for (const auto &[step, states] : next)
      if (states[0].empty() || states[1].empty())
        lone += std::string("only ") + Names[states[0].empty() ? 1 : 0] + " has: " + step + "\n";
      else if (auto [entry, isNew] = seen.insert(states); isNew)
        runs.push_back({&*entry, before, step});
    return lone.empty() ? "" : runText(before) + lone;
  }

  /// Finds threads that only one of the two has at rest.
  std::string compareRests(const StateSets &states) {
    for (size_t side = 0; side < 2; ++side)
      for (uint32_t state : states[side]) {
        const Sight &own = sides[side]->sightOf(state);
        auto isAlike = [&](uint32_t other) { return sides[1 - side]->sightOf(other).resting == own.resting; };
        if (own.error == Happens::No && none_of(states[1 - side], isAlike))
          return std::string("only in ") + Names[side] + ", these are all at rest: " + own.resting + "\n";
      }
    return "";
  }

  std::string follow(size_t position) {
    if (std::string difference = comparesDeadlocks ? compareRests(*runs[position].states) : ""; !difference.empty())
      return runText(position) + difference;
    std::array<Happens, 2> error{}, deadlock{};
    std::map<std::string, StateSets> next;
    for (size_t side = 0; side < 2; ++side)
      for (uint32_t state : (*runs[position].states)[side]) {
        const Sight &sight = sides[side]->sightOf(state);
        if (sight.isViolation)
          continue;
        error[side] = std::max(error[side], sight.error);
        deadlock[side] = std::max(deadlock[side], comparesDeadlocks ? sight.deadlock : Happens::No);
        for (const auto &[step, target] : sight.steps)
          arrive(side, step, target, next);
      }
    std::string difference = add(next, position);
    for (auto [name, found] : {std::pair("ERROR", error), std::pair("a deadlock", deadlock)})
      if (found[0] != Happens::Maybe && found[0] != found[1])
        difference = (difference.empty() ? runText(position) : difference) + "only " +
                     Names[found[0] == Happens::Yes ? 0 : 1] + " has " + name + "\n";
    return difference;
  }

  std::array<Side *, 2> sides;
  size_t maxStates;
  bool comparesDeadlocks;
  std::set<StateSets> seen;
  std::vector<Entry> runs;
};

} // namespace

BehaviorComparison compareBehavior(const SystemModel &system, StringRef property, Lowering &lowering,
                                   size_t maxStates) {
  const Model &model = lowering.theModel();
  Lowered<ProgramSystem> programs = lowerSystem(system, lowering);
  if (!programs)
    return {.isComplete = false};
  reference::SystemOptions options{.choosesValuesEagerly = true};
  std::optional<Program> invariant;
  std::shared_ptr<const BoundObserver> bound;
  if (const ObserverModel *observer = model.findObserver(property)) {
    bound = bindObserver(*observer, system, model, lowering.theDiagnostics());
    if (!observer->conditions.empty())
      invariant = lowerMonitor(*bound, system, *programs).program;
  }
  if (!property.empty())
    options.property = propertyInSource(property, nullptr, model);
  if (!property.empty() && !invariant && !addMonitor(*programs, system, property, bound, lowering))
    return {.isComplete = false};
  std::unique_ptr<reference::System> source;
  if (Error obstacle = createInterpreter(system, lowering, options).moveInto(source))
    return {.difference = "the interpreter declines: " + toString(std::move(obstacle)), .isDeclined = true};

  Place place = initialPlace(*programs);
  bool startsBroken = is_contained(ArrayRef(place).take_front(system.leaves.size()), ErrorLocation);
  if (startsBroken || source->initialState() == ErrorState)
    return {startsBroken && source->initialState() == ErrorState ? "" : "only one of the two starts in ERROR"};
  Interpreted interpreted(system, *source, *programs);
  for (uint32_t state = 0; !interpreted.sightOf(state).choices.empty();)
    state = interpreted.sightOf(state).choices.front();
  Translated translated(system, *programs, invariant ? &*invariant : nullptr, interpreted.visible);
  return Lockstep(interpreted, translated, maxStates, /*comparesDeadlocks=*/!programs->monitor).run();
}

} // namespace tenon::test
