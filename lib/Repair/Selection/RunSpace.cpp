//===- RunSpace.cpp - The runs around a counterexample --------------------===//

#include "RunSpace.h"

#include "tenon/Core/Program/FiniteValues.h"
#include "tenon/Core/Search/Interpreter.h"
#include "tenon/Lower/StateNames.h"

#include <map>
#include <unordered_map>

using namespace llvm;

namespace tenon {

namespace {

//===----------------------------------------------------------------------===//
// Networks
//===----------------------------------------------------------------------===//

class NetworkRunSpace final : public RunSpace {
public:
  /// `source` is what runs are told in, and `separated` is the same with the rules that `roles` are about. The first
  /// `watchers` components have no say in whether the system may rest.
  NetworkRunSpace(std::shared_ptr<const Network> source, Network separated, ThreadRoles roles, size_t watchers)
      : written(std::move(source)), network(std::move(separated)), threads(std::move(roles)), watchers(watchers),
        rest(restRuleWithout(network, watchers)) {
    threadCount = threads.names.size();
    numberOf(interpreter.initial());
  }

  std::optional<Path> pathOf(const Run &run) override {
    // The run of a graph does not have the step that chooses the initial values.
    const ComponentOrigin *origin = network.components.front().origin.get();
    if (run.network || !origin || !origin->meaningOf(0).isChoosing)
      return follow(run, {});
    for (uint32_t choice = 0; choice < at(0).moves.size(); ++choice)
      if (std::optional<Path> path = follow(run, {choice}))
        return path;
    return std::nullopt;
  }

  Run runAlong(const Path &path) override {
    std::vector<Step> steps;
    for (StateId state = 0; uint32_t move : path) {
      steps.push_back(stepOf(interpreter.moves(*configurations[state])[move]));
      state = at(state).moves[move].target;
    }
    return runOf(written, steps);
  }

private:
  static RestRule restRuleWithout(Network system, size_t watchers) {
    system.components.erase(system.components.begin(), system.components.begin() + static_cast<ptrdiff_t>(watchers));
    return system.restRule();
  }

  SmallBitVector bitsOf(const BitVector &set) const {
    SmallBitVector bits(threadCount);
    for (unsigned thread : set.set_bits())
      bits.set(thread);
    return bits;
  }

  StateId numberOf(const Configuration &c) {
    if (isInError(c))
      return ErrorState;
    auto [entry, isNew] = numbers.try_emplace(c, configurations.size());
    if (isNew)
      configurations.push_back(&entry->first);
    return entry->second;
  }

  State expand(StateId id) override {
    constexpr Work MoveWork = 1000, ComponentWork = 50;
    const Configuration &c = *configurations[id];
    State state;
    for (const Interpreter::Move &move : interpreter.moves(c)) {
      ThreadRoles::Role role = threads.byRule.lookup(move.visibleLabel);
      state.moves.push_back({numberOf(move.target), move.label, bitsOf(role.moves), bitsOf(role.acts), role.isCrash});
    }
    state.mayRest = rest.mayRest(
        [&](size_t leaf) { return rest.standing(leaf, *network.components[watchers + leaf].lts, c[watchers + leaf]); });
    for (uint32_t thread = 0; thread < threadCount; ++thread)
      state.resting.push_back(threads.mayRest(thread, c));
    work += (state.moves.size() + 1) * (MoveWork + ComponentWork * threadCount);
    return state;
  }

  Step stepOf(const Interpreter::Move &move) const {
    bool isSeparated = network.seenAs.contains(move.visibleLabel) && !written->seenAs.contains(move.visibleLabel);
    Step step{move.label, isSeparated ? LabelTable::Tau : move.visibleLabel, move.movers};
    for (uint32_t mover : move.movers)
      step.targets.push_back(move.target[mover]);
    return step;
  }

  std::optional<Path> follow(const Run &run, Path path) {
    StateId state = path.empty() ? 0 : at(0).moves[path.front()].target;
    for (const Run::Step &step : concat<const Run::Step>(run.trace, run.cycle)) {
      const Step &wanted = step.inNetwork;
      if (wanted.movers.empty() || state == ErrorState)
        continue;
      std::vector<Interpreter::Move> moves = interpreter.moves(*configurations[state]);
      auto found = find_if(moves, [&](const Interpreter::Move &move) {
        Step own = stepOf(move);
        return own.visibleLabel == wanted.visibleLabel && own.movers == wanted.movers && own.targets == wanted.targets;
      });
      if (found == moves.end())
        return std::nullopt;
      state = at(state).moves[path.emplace_back(found - moves.begin())].target;
    }
    return path;
  }

  std::shared_ptr<const Network> written;
  Network network;
  Interpreter interpreter{network};
  ThreadRoles threads;
  size_t watchers;
  RestRule rest;
  std::map<Configuration, StateId> numbers;
  std::vector<const Configuration *> configurations;
};

//===----------------------------------------------------------------------===//
// Programs
//===----------------------------------------------------------------------===//

class ProgramRunSpace final : public RunSpace {
public:
  ProgramRunSpace(ProgramSystem programs, const SystemModel &source, const Run &run, ArrayRef<Rational> constants)
      : system(std::move(programs)), leaves(source.leaves), watched(system.variables.size()) {
    threadCount = system.components.size() + 1;
    for (const Rational &number : constants)
      for (int64_t offset : {-1, 0, 1})
        for (int64_t sign : {-1, 1}) // Terms hold `x - 4` as a sum with -4.
          samples.emplace_back(number.numerator / number.denominator * sign + offset);
    // The first value that succeeds is shown, and people expect small ones.
    llvm::sort(samples, [](const Rational &a, const Rational &b) {
      return abs(a.numerator) == abs(b.numerator) ? b < a : abs(a.numerator) < abs(b.numerator);
    });
    samples.erase(llvm::unique(samples), samples.end());
    for (const Run::Step &step : run.trace)
      sent.push_back(step.inPrograms);
    for (const Program &component : system.components)
      live.push_back(liveVariables(component, system.variables.size()));
    for (const ProgramTransition &t :
         system.monitor ? ArrayRef(system.monitor->program.transitions) : ArrayRef<ProgramTransition>())
      for (VariableId id : t.action.variablesRead())
        watched.set(id);
    for (const Valuation &valuation : run.initialValues)
      initial.push_back(valuation.value);
    numberOf({initialPlace(system), initial});
  }

  std::optional<Path> pathOf(const Run &run) override {
    Path path;
    for (StateId state = 0; const Run::Step &step : run.trace) {
      if (step.inPrograms.movers.empty() || state == ErrorState)
        continue;
      std::vector<Choice> choices = choicesAt(*concrete[state]);
      // The run may have been found without this monitor.
      auto found = find_if(choices, [&](const Choice &choice) {
        ConcreteMove move = moveOf(system, *choice.step, choice.inputs);
        if (!run.programs->monitor)
          erase_if(move.movers, [&](auto mover) { return mover.first == system.components.size(); });
        return move == step.inPrograms;
      });
      if (found == choices.end())
        return std::nullopt;
      state = at(state).moves[path.emplace_back(found - choices.begin())].target;
    }
    return path;
  }

  Run runAlong(const Path &path) override {
    ProgramRun run{{}, initial, {}, {}};
    for (StateId state = 0; uint32_t move : path) {
      Choice choice = choicesAt(*concrete[state])[move];
      run.steps.push_back(*choice.step);
      run.moves.push_back(moveOf(system, *choice.step, choice.inputs));
      state = at(state).moves[move].target;
    }
    run.replay = replayRun(system, initial, run.moves);
    return runOf(system, run);
  }

private:
  static constexpr uint64_t FewInputs = 64;
  static constexpr Work TermWork = 1000, VariableWork = 600;

  /// A step whose guard holds with these inputs.
  struct Choice {
    const SystemStep *step;
    std::vector<DataValue> inputs;
  };
  struct StateHash {
    size_t operator()(const ConcreteState &state) const {
      hash_code hash = hash_combine_range(state.place.begin(), state.place.end());
      for (const DataValue &value : state.values)
        for (const Rational &number : value.elements)
          hash = hash_combine(hash, number.numerator);
      return hash;
    }
  };

  DataValue valueAt(const ConcreteState &state, ArrayRef<DataValue> inputs, Term term) {
    work += TermWork;
    return evaluate(term, [&](VariableId id) { return id < FirstInput ? state.values[id] : inputs[id - FirstInput]; });
  }

  StateId numberOf(ConcreteState state) {
    if (!concrete.empty() && isViolation(system, state.place))
      return ErrorState;
    for (auto [id, variable] : enumerate(system.variables))
      if (Location own = state.place[variable.component];
          !watched[id] && own != ErrorLocation && !live[variable.component][own][id])
        state.values[id] = initial[id];
    work += VariableWork * (system.variables.size() + threadCount);
    auto [entry, isNew] = numbers.try_emplace(std::move(state), concrete.size());
    if (isNew)
      concrete.push_back(&entry->first);
    return entry->second;
  }

  std::vector<std::vector<DataValue>> inputsOf(const SystemStep &step) const {
    std::vector<std::vector<DataValue>> rows;
    auto add = [&](ArrayRef<DataValue> row) {
      if (!is_contained(rows, row.vec()))
        rows.push_back(row.vec());
    };
    if (countValues(step.inputs) <= FewInputs) {
      forEachValue(step.inputs, add);
      return rows;
    }
    for (const Rational &number : samples) {
      std::vector<DataValue> row;
      for (const StepInput &input : step.inputs) {
        Sort whole = input.type().sort, sort = whole.kind == SortKind::Array ? whole.elementSort() : whole;
        Rational value = sort.kind == SortKind::Bool ? Rational(DynamicAPInt(number.numerator > 0))
                         : input.low                 ? std::clamp(number, *input.low, *input.high)
                                                     : system.terms->number(sort, number)->constant();
        row.push_back({whole, std::vector(std::max<size_t>(whole.length, 1), value)});
      }
      add(row);
    }
    for (const ConcreteMove &move : sent)
      if (move.inputs.size() == step.inputs.size() && move.movers.front() == step.movers.front())
        add(move.inputs);
    return rows;
  }

  std::vector<Choice> choicesAt(const ConcreteState &state) {
    auto [known, isNew] = stepsAt.try_emplace(state.place);
    if (isNew && !isViolation(system, state.place))
      for (const SystemStep &step : stepsFrom(system, state.place)) {
        known->second.emplace_back(step, inputsOf(step));
        work += 8 * TermWork;
      }
    std::vector<Choice> choices;
    for (const auto &[step, rows] : known->second)
      for (const std::vector<DataValue> &inputs : rows) {
        if (step.guard && valueAt(state, inputs, step.guard).scalar() == Rational())
          continue;
        // An invariant is violated as soon as its monitor can move.
        if (step.movers.front().first == system.components.size() && system.monitor->role == Monitor::Role::Invariant)
          return {{&step, inputs}};
        choices.push_back({&step, inputs});
      }
    return choices;
  }

  Move moveBy(const Choice &choice, const ConcreteState &before) {
    static const DynamicAPInt Huge = powerOfTwo(1024);
    constexpr Work HugeWork = 200 * WorkPerMillisecond;
    ConcreteState after{choice.step->target, before.values};
    for (const SystemStep::Update &update : choice.step->updates)
      for (const Rational &number :
           (after.values[update.variable] = valueAt(before, choice.inputs, update.value)).elements)
        work += abs(number.numerator) > Huge || number.denominator > Huge ? HugeWork : 0; // Such numbers only grow.
    Move move{numberOf(std::move(after)), LabelTable::Tau, SmallBitVector(threadCount), {}};
    for (auto mover : choice.step->movers) {
      const ProgramTransition &transition = transitionAt(system, mover);
      const ComponentModel *source = mover.first < leaves.size() ? leaves[mover.first].component : nullptr;
      move.isCrash |= source && source->crash && transition.range.Start == source->crash->range.Start;
      bool serves = transition.isBystander || mover.first == system.components.size() ||
                    programAt(system, mover.first).isBuffer ||
                    (transition.action.kind == ActionKind::Read && transition.action.isOperation());
      move.threads[mover.first] = !serves || choice.step->movers.size() == 1;
    }
    return move;
  }

  State expand(StateId id) override {
    const ConcreteState &now = *concrete[id];
    State state;
    for (const Choice &choice : choicesAt(now))
      state.moves.push_back(moveBy(choice, now));
    state.mayRest = !isViolation(system, now.place) && rest.contains(now.place);
    state.isSampled =
        any_of(stepsAt[now.place], [](const auto &entry) { return countValues(entry.first.inputs) > FewInputs; });
    return state;
  }

  ProgramSystem system;
  PlacesOfRest rest{system};
  ArrayRef<SystemLeaf> leaves;
  std::vector<Rational> samples{Rational(), Rational(DynamicAPInt(1))};
  std::vector<ConcreteMove> sent;
  std::vector<DataValue> initial;
  std::vector<std::vector<BitVector>> live;
  BitVector watched;
  std::map<Place, std::vector<std::pair<SystemStep, std::vector<std::vector<DataValue>>>>> stepsAt;
  std::unordered_map<ConcreteState, StateId, StateHash> numbers;
  std::vector<const ConcreteState *> concrete;
};

} // namespace

std::unique_ptr<RunSpace> runSpaceOf(std::shared_ptr<const Network> network, StringRef property, const Model &model) {
  Network separated = *network;
  ThreadRoles threads = separateThreads(
      separated, [&](const Component &part) { return part.name == property || isDeclaredProperty(*part.lts, model); });
  size_t watchers = separated.components.size() > 1 && separated.components.front().name == property ? 1 : 0;
  return std::make_unique<NetworkRunSpace>(std::move(network), std::move(separated), std::move(threads), watchers);
}

std::unique_ptr<RunSpace> runSpaceOf(const SystemGraph &graph) {
  return std::make_unique<NetworkRunSpace>(std::make_shared<const Network>(graph.network), graph.network, graph.threads,
                                           0);
}

std::unique_ptr<RunSpace> runSpaceOf(ProgramSystem programs, const SystemModel &source, const Run &run,
                                     ArrayRef<Rational> numbers) {
  return std::make_unique<ProgramRunSpace>(std::move(programs), source, run, numbers);
}

} // namespace tenon
