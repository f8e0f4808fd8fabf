//===- RunSpace.cpp - The runs around a counterexample --------------------===//

#include "RunSpace.h"

#include "tenon/Check/Runs/ConcreteStates.h"
#include "tenon/Core/Search/Interpreter.h"
#include "tenon/Lower/Processes/StateNames.h"
#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon {

namespace {

//===----------------------------------------------------------------------===//
// Networks
//===----------------------------------------------------------------------===//

class NetworkRunSpace final : public RunSpace {
public:
  /// Runs are reported in terms of `source`. `separated` is the same network with the synchronization rules that
  /// `roles` refers to. The first `monitors` components only observe, and are ignored when deciding whether a state is
  /// a valid end state.
  NetworkRunSpace(std::shared_ptr<const Network> source, Network separated, ThreadRoles roles, size_t monitors)
      : originalNetwork(std::move(source)), network(std::move(separated)), threads(std::move(roles)),
        monitorCount(monitors), validEndRule(restRuleWithoutMonitors(network, monitors)) {
    threadCount = threads.names.size();
    numberOf(interpreter.initial());
  }

  std::optional<Path> pathOf(const Run &run) override {
    // A run from a system graph omits the step that chooses the initial values, so try each such choice.
    const ComponentOrigin *origin = network.components.front().origin.get();
    if (run.network || !origin || !origin->meaningOfState(0).choosesInitialValues)
      return extendPathAlong(run, {});
    for (uint32_t choice = 0; choice < edges(0).size(); ++choice)
      if (std::optional<Path> path = extendPathAlong(run, {choice}))
        return path;
    return std::nullopt;
  }

  Run runAlong(const Path &path) override {
    std::vector<Step> steps;
    for (StateId state = 0; uint32_t move : path) {
      steps.push_back(stepOf(interpreter.moves(configurationOf(state))[move]));
      state = edges(state)[move].target;
    }
    return runOf(originalNetwork, steps);
  }

  SmallBitVector restingThreadsIn(StateId state) const override {
    Configuration c = configurationOf(state);
    SmallBitVector bits(threadCount);
    for (uint32_t thread = 0; thread < threadCount; ++thread)
      bits[thread] = threads.mayRest(thread, c);
    return bits;
  }

private:
  static RestRule restRuleWithoutMonitors(Network system, size_t monitors) {
    system.components.erase(system.components.begin(), system.components.begin() + static_cast<ptrdiff_t>(monitors));
    return system.restRule();
  }

  SmallBitVector bitsOf(const BitVector &set) const {
    SmallBitVector bits(threadCount);
    for (unsigned thread : set.set_bits())
      bits.set(thread);
    return bits;
  }

  StateId numberOf(const Configuration &c) {
    return isInError(c) ? ErrorState : numbers.numberOf(StateKey(c.begin(), c.end()));
  }

  Configuration configurationOf(StateId state) const {
    StateKey key = numbers.keyOf(state);
    return {key.begin(), key.end()};
  }

  EdgeCoverage expand(StateId state, std::vector<ThreadMove> &found) override {
    for (const Interpreter::Move &move : interpreter.moves(configurationOf(state))) {
      ThreadRoles::Role role = threads.roleOfRule.lookup(move.visibleLabel);
      found.push_back({numberOf(move.target), move.label, bitsOf(role.movingThreads), bitsOf(role.progressingThreads),
                       role.isCrash});
    }
    work += (found.size() + 1) * (tuning::WorkPerDiagnosisMove + tuning::DiagnosisWorkPerThread * threadCount);
    return EdgeCoverage::Complete;
  }

  bool isValidEndState(StateId state) override {
    Configuration c = configurationOf(state);
    return validEndRule.mayRest([&](size_t leaf) {
      return validEndRule.statusOf(leaf, *network.components[monitorCount + leaf].lts, c[monitorCount + leaf]);
    });
  }

  Step stepOf(const Interpreter::Move &move) const {
    bool isSeparated = network.labelOfRenamedRule.contains(move.visibleLabel) &&
                       !originalNetwork->labelOfRenamedRule.contains(move.visibleLabel);
    Step step{move.label, isSeparated ? LabelTable::Tau : move.visibleLabel, move.movers};
    for (uint32_t mover : move.movers)
      step.targets.push_back(move.target[mover]);
    return step;
  }

  std::optional<Path> extendPathAlong(const Run &run, Path path) {
    StateId state = path.empty() ? 0 : edges(0)[path.front()].target;
    for (const Run::Step &step : concat<const Run::Step>(run.trace, run.cycle)) {
      const Step &wanted = step.networkStep;
      if (wanted.movers.empty() || state == ErrorState)
        continue;
      std::vector<Interpreter::Move> moves = interpreter.moves(configurationOf(state));
      auto found = find_if(moves, [&](const Interpreter::Move &move) {
        Step own = stepOf(move);
        return own.visibleLabel == wanted.visibleLabel && own.movers == wanted.movers && own.targets == wanted.targets;
      });
      if (found == moves.end())
        return std::nullopt;
      state = edges(state)[path.emplace_back(found - moves.begin())].target;
    }
    return path;
  }

  std::shared_ptr<const Network> originalNetwork;
  Network network;
  Interpreter interpreter{network};
  ThreadRoles threads;
  size_t monitorCount;
  RestRule validEndRule;
  StateNumbers numbers;
};

//===----------------------------------------------------------------------===//
// Programs
//===----------------------------------------------------------------------===//

class ProgramRunSpace final : public RunSpace {
public:
  ProgramRunSpace(ProgramSystem programs, const SystemModel &source, const Run &run, ArrayRef<Rational> constants)
      : system(std::move(programs)), leaves(source.leaves), states(system, samplerOf(constants), 0, movesOf(run)) {
    threadCount = system.components.size() + 1;
    for (const Valuation &valuation : run.initialValues)
      initialValues.push_back(valuation.value);
    states.numberOf({initialPlace(system), initialValues});
  }

  std::optional<Path> pathOf(const Run &run) override {
    Path path;
    for (StateId state = 0; const Run::Step &step : run.trace) {
      if (step.programMove.movers.empty() || state == ErrorState)
        continue;
      std::vector<Choice> choices = choicesAt(state);
      // Ignore the monitor's part of a move if the run was found without it.
      auto found = find_if(choices, [&](const Choice &choice) {
        ConcreteMove move = moveOf(system, *choice.step, choice.inputs);
        if (!run.programs->monitor)
          erase_if(move.movers, [&](auto mover) { return mover.first == system.components.size(); });
        return move == step.programMove;
      });
      if (found == choices.end())
        return std::nullopt;
      state = edges(state)[path.emplace_back(found - choices.begin())].target;
    }
    return path;
  }

  Run runAlong(const Path &path) override {
    ProgramRun run{{}, initialValues, {}, {}};
    for (StateId state = 0; uint32_t move : path) {
      Choice choice = choicesAt(state)[move];
      run.append(system, *choice.step, choice.inputs);
      state = edges(state)[move].target;
    }
    run.replay = replayRun(system, initialValues, run.moves);
    return runOf(system, run);
  }

private:
  using Choice = ConcreteStates::EnabledStep;

  /// Returns an input sampler with more values than the repair search uses. The diagnosis can afford them, as it
  /// searches only once, and needs them, as it declares a failure unavoidable.
  static ValueSampler samplerOf(ArrayRef<Rational> constants) {
    std::vector<Rational> numbers = constants.vec();
    for (const Rational &constant : constants)
      numbers.push_back(-constant);
    return {numbers, tuning::MaxDiagnosisInputValues};
  }

  static std::vector<ConcreteMove> movesOf(const Run &run) {
    std::vector<ConcreteMove> moves;
    for (const Run::Step &step : run.trace)
      if (!step.programMove.movers.empty())
        moves.push_back(step.programMove);
    return moves;
  }

  std::vector<Choice> choicesAt(StateId state) {
    std::vector<Choice> choices = states.enabledStepsAt(state);
    // If an invariant's monitor can move, the invariant is already violated, so offer only that move.
    for (const Choice &choice : choices)
      if (choice.step->movers.front().first == system.components.size() &&
          system.monitor->role == Monitor::Role::Invariant)
        return {choice};
    return choices;
  }

  ThreadMove threadMoveOf(const Choice &choice, StateId from) {
    ThreadMove move{states.successor(from, choice), LabelTable::Tau, SmallBitVector(threadCount), {}};
    for (auto mover : choice.step->movers) {
      const ProgramTransition &transition = transitionAt(system, mover);
      const ComponentModel *source = mover.first < leaves.size() ? leaves[mover.first].component : nullptr;
      move.isCrash |= source && source->crash && transition.range.Start == source->crash->range.Start;
      bool serves = transition.onlyPassesValue || mover.first == system.components.size() ||
                    programAt(system, mover.first).isBuffer ||
                    (transition.action.kind == ActionKind::Read && transition.action.isOperation());
      move.threads[mover.first] = !serves || choice.step->movers.size() == 1;
    }
    return move;
  }

  EdgeCoverage expand(StateId state, std::vector<ThreadMove> &found) override {
    Work before = states.work;
    for (const Choice &choice : choicesAt(state))
      found.push_back(threadMoveOf(choice, state));
    work += states.work - before;
    return states.edgeCoverage(state);
  }

  bool isValidEndState(StateId state) override {
    return !isViolation(system, states[state].place) && validEndLocations.contains(states[state].place);
  }

  ProgramSystem system;
  PlacesOfRest validEndLocations{system};
  ArrayRef<SystemLeaf> leaves;
  ConcreteStates states;
  std::vector<DataValue> initialValues;
};

} // namespace

std::unique_ptr<RunSpace> runSpaceOf(std::shared_ptr<const Network> network, StringRef property, const Model &model) {
  Network separated = *network;
  ThreadRoles threads = separateThreads(
      separated, [&](const Component &part) { return part.name == property || isDeclaredProperty(*part.lts, model); });
  size_t monitors = separated.components.size() > 1 && separated.components.front().name == property ? 1 : 0;
  return std::make_unique<NetworkRunSpace>(std::move(network), std::move(separated), std::move(threads), monitors);
}

std::unique_ptr<RunSpace> runSpaceOf(const SystemGraph &graph) {
  return std::make_unique<NetworkRunSpace>(std::make_shared<const Network>(graph.network), graph.network,
                                           graph.threadRoles, 0);
}

std::unique_ptr<RunSpace> runSpaceOf(ProgramSystem programs, const SystemModel &source, const Run &run,
                                     ArrayRef<Rational> numbers) {
  return std::make_unique<ProgramRunSpace>(std::move(programs), source, run, numbers);
}

} // namespace tenon
