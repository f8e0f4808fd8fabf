//===- ProgramWalks.cpp - Random walks with finite data -------------------===//
//
// A state consists of a flag, the locations and the values of the variables. While the flag is 0, the only rule is the
// one that chooses the initial values. The parts of the walked system are the components and the monitor.
//
//===----------------------------------------------------------------------===//

#include "tenon/Check/Goals/ProgramWalks.h"

#include "tenon/Core/CompiledSteps/FiniteStates.h"
#include "tenon/Core/CompiledSteps/SteeredWalks.h"
#include "tenon/Core/Program/SharedMemory.h"
#include "tenon/Core/Search/Walkable.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace tenon {

namespace detail {

class WalkedPrograms final : public Walkable {
public:
  WalkedPrograms(const ProgramSystem &system, bool wantsDeadlock, const Budget &budget);

  ArrayRef<uint32_t> enabledRules() override;
  uint64_t choiceCountOf(uint32_t rule) override;
  bool isDeadlock() override;
  ArrayRef<uint32_t> partsOf(uint32_t rule) const override { return rules[rule].participants; }
  uint32_t partOfSlot(uint32_t cell) const override { return componentOfCell[cell]; }
  LabelPath labelOf(uint32_t rule) const override { return system.labels->path(rules[rule].label); }
  uint32_t distance(uint32_t cell, uint32_t from, uint32_t to) override;

  ProgramRun runFromPath(const Path &path);
  /// Converts a run of the programs to a Walkable path through the same states. Returns nullopt if that takes more than
  /// `most` work, or if there are too many initial states to encode one in a single Move::choice.
  std::optional<Path> pathOf(const ProgramRun &run, Work most);
  /// Converts a path of unreduced CompiledSteps to a Walkable path. Returns nullopt unless it reaches a fault within
  /// the budget.
  std::optional<Path> pathOf(const CompiledSteps &steps, const StatePath &packed);
  /// Returns the largest number of choices that any rule has had so far.
  uint64_t maxChoiceCount() const { return maxChoicesSeen; }

private:
  static constexpr uint32_t InitializationRule = 0;
  struct Rule {
    LabelId label = LabelTable::Tau;
    SmallVector<uint32_t, 2> participants = {};
  };

  bool apply(Move move) override;
  void refreshEnabledSteps();
  bool matchesPackedState(const CompiledSteps &steps, const uint64_t *packed);
  const FiniteStates::CandidateStep *enabledStepOf(uint32_t rule);
  bool chooseInputs(const FiniteStates::CandidateStep &offer, uint64_t choice);
  static int64_t pickFrom(uint64_t &choice, SmallDomain domain) {
    return domain.low + static_cast<int64_t>(takeOption(choice, domain.size()));
  }

  const ProgramSystem &system;
  bool wantsDeadlock;
  FiniteStates states{system};
  uint64_t maxChoicesSeen = states.initialValuationCount();
  PlacesOfRest validEndLocations{system};
  std::vector<uint32_t> componentOfCell;
  std::vector<Rule> rules{1};
  DenseMap<uint64_t, uint32_t> ruleOfName;
  FiniteStates::UnstoredState currentState{initialPlace(system), {}}, nextState;
  std::vector<FiniteStates::CandidateStep> enabledSteps;
  std::vector<uint32_t> rulesOfEnabledSteps{InitializationRule}; ///< The rule of each entry of `enabledSteps`.
  std::vector<DataValue> inputs;                                 ///< The inputs of the last step.
};

} // namespace detail

using detail::WalkedPrograms;

WalkedPrograms::WalkedPrograms(const ProgramSystem &system, bool wantsDeadlock, const Budget &budget)
    : Walkable(budget), system(system), wantsDeadlock(wantsDeadlock), componentOfCell{0} {
  for (uint32_t part = 0; part < currentState.place.size(); ++part) {
    componentOfCell.push_back(part);
    countWork(2000 * programAt(system, part).transitions.size());
  }
  RowLayout layout(system.variables);
  for (auto [id, variable] : enumerate(system.variables))
    componentOfCell.insert(componentOfCell.end(), layout.size(id), variable.component);
  currentState.row.resize(componentOfCell.size() - 1 - currentState.place.size());
  addSlots(componentOfCell.size());
}

void WalkedPrograms::refreshEnabledSteps() {
  if (dirtySlots.empty())
    return;
  for (uint32_t cell : dirtySlots)
    if (cell > currentState.place.size())
      currentState.row[cell - 1 - currentState.place.size()] = static_cast<int32_t>(state()[cell]);
    else if (cell > 0)
      currentState.place[cell - 1] = state()[cell];
  dirtySlots.clear();
  rulesOfEnabledSteps.assign(state().front() == 0, InitializationRule);
  if (!rulesOfEnabledSteps.empty())
    return enabledSteps.clear();
  Work ofGuards = 50 * Work(states.listCandidateSteps(currentState, enabledSteps));
  countWork(50 + 2 * componentOfCell.size() +
            std::max(ofGuards, states.takeWork())); // Guards with loops can take far longer.
  for (const FiniteStates::CandidateStep &offer : enabledSteps) {
    auto [known, isNew] = ruleOfName.try_emplace(offer.stableId, rules.size());
    if (isNew) {
      auto parts = to_vector<2>(make_first_range(offer.movers));
      append_range(parts, memoriesOf(system, offer.movers));
      rules.push_back({offer.action->label, std::move(parts)});
      maxChoicesSeen = std::max(maxChoicesSeen, countValues(offer.inputs));
      // Charge for compiling the step, which happens once for all its choices.
      countWork(offer.choiceValues.empty() ? 20'000 : 1000);
    }
    rulesOfEnabledSteps.push_back(known->second);
    countWork(150 * offer.choiceValues.size());
  }
}

ArrayRef<uint32_t> WalkedPrograms::enabledRules() {
  refreshEnabledSteps();
  for (auto [offer, rule] : zip(enabledSteps, rulesOfEnabledSteps))
    if (offer.leadsToError && offer.inputs.empty() && !wantsDeadlock)
      return rule;
  return rulesOfEnabledSteps;
}

const FiniteStates::CandidateStep *WalkedPrograms::enabledStepOf(uint32_t rule) {
  refreshEnabledSteps();
  size_t index = find(rulesOfEnabledSteps, rule) - rulesOfEnabledSteps.begin();
  return index < enabledSteps.size() ? &enabledSteps[index] : nullptr;
}

uint64_t WalkedPrograms::choiceCountOf(uint32_t rule) {
  return rule == InitializationRule ? states.initialValuationCount() : countValues(enabledStepOf(rule)->inputs);
}

/// Chooses input values for a step, by trying the choice numbers from `choice` on until the step's guard accepts them.
/// Returns false if none of the first few is accepted.
bool WalkedPrograms::chooseInputs(const FiniteStates::CandidateStep &offer, uint64_t choice) {
  for (uint64_t i = 0; i < tuning::MaxWalkInputTries; ++i) {
    uint64_t digits = choice + i;
    std::optional<std::vector<DataValue>> values =
        chooseValues(offer.inputs, [&](SmallDomain domain) { return pickFrom(digits, domain); });
    if (!values)
      return false;
    inputs = std::move(*values);
    for (const DataValue &value : inputs)
      countWork(120 + 20 * value.elements.size());
    if (states.isEnabledWith(offer, inputs))
      return true;
  }
  return false;
}

bool WalkedPrograms::isDeadlock() {
  if (!wantsDeadlock || state().front() == 0)
    return false;
  refreshEnabledSteps();
  // Assume that a step is enabled if it has too many inputs to try them all.
  auto isOpen = [](const FiniteStates::CandidateStep &offer) {
    return !offer.mayRejectInputs || countValues(offer.inputs) > tuning::MaxWalkDeadlockInputs;
  };
  if (any_of(enabledSteps, isOpen) || states.hasOverflowed())
    return false;
  bool isPossible = false;
  for (const FiniteStates::CandidateStep &offer : enabledSteps)
    if (!isPossible)
      forEachValue(offer.inputs, [&](ArrayRef<DataValue> values) {
        countWork(isPossible ? 5 : 50);
        isPossible = isPossible || states.isEnabledWith(offer, values);
      });
  return !isPossible && !validEndLocations.contains(currentState.place);
}

bool WalkedPrograms::apply(Move move) {
  if (move.rule == InitializationRule) {
    countWork(300 + 100 * componentOfCell.size());
    if (state().front() != 0 ||
        !states.makeInitialState([&](SmallDomain domain) { return pickFrom(move.choice, domain); }, nextState))
      return false;
  } else {
    const FiniteStates::CandidateStep *offer = enabledStepOf(move.rule);
    if (!offer || !chooseInputs(*offer, move.choice))
      return false;
    countWork(150 + 6 * componentOfCell.size());
    if (!states.computeSuccessor(*offer, inputs, nextState))
      return false;
  }
  bool isViolated = isViolation(system, nextState.place);
  if (isViolated && wantsDeadlock)
    return false;
  uint32_t cell = 0;
  setSlot(cell++, 1);
  for (Location location : nextState.place)
    setSlot(cell++, location);
  for (int64_t number : nextState.row)
    setSlot(cell++, static_cast<uint32_t>(number));
  if (isViolated)
    fail();
  return true;
}

/// Returns the distance between two values of one element of the state vector. For locations it is 0 or 1. For numbers
/// it is the difference, with a cap, because very large differences are no more informative.
uint32_t WalkedPrograms::distance(uint32_t cell, uint32_t from, uint32_t to) {
  return cell <= currentState.place.size() ? from != to
                                           : std::min({from - to, to - from, tuning::MaxWalkValueDistance});
}

ProgramRun WalkedPrograms::runFromPath(const Path &path) {
  restart();
  tryMove(path.front());
  std::vector<DataValue> values;
  RowLayout layout(system.variables);
  for (auto [id, variable] : enumerate(system.variables)) {
    if (variable.initial)
      continue;
    DataValue &value = values.emplace_back(layout.valueOf(id, nextState.row));
    if (SmallDomain domain = states.domain(id); !states.isLive(nextState.place, id))
      value.elements.edit().assign(value.elements.size(),
                                   Rational(DynamicAPInt(std::clamp<int64_t>(0, domain.low, domain.high))));
  }
  ProgramRun run = runOf(system, {}, TraceFormula(system), values);
  for (Move move : drop_begin(path)) {
    FiniteStates::CandidateStep offer = *enabledStepOf(move.rule);
    SystemStep step = std::move(stepsFrom(system, currentState.place)[offer.stepIndex]);
    tryMove(move);
    run.append(system, step, offer.appendChoiceValues(inputs));
  }
  run.replay = replayRun(system, run.initialValues, run.moves);
  return run;
}

std::optional<Walkable::Path> WalkedPrograms::pathOf(const ProgramRun &run, Work most) {
  if (states.initialValuationCount() > RandomChoice || system.initialRows || run.replay.problem)
    return std::nullopt;
  Path path{{InitializationRule, 0}};
  for (VariableId id = system.variables.size(); id-- > 0;)
    if (SmallDomain domain = states.domain(id); !system.variables[id].initial && states.isLive(currentState.place, id))
      for (const Rational &number : reverse(run.initialValues[id].elements.all()))
        path[0].choice = path[0].choice * domain.size() + (static_cast<int64_t>(number.numerator) - domain.low);
  RowLayout layout(system.variables);
  auto arrives = [&](Move move, const ConcreteState &wanted) {
    if (!tryMove(move))
      return false;
    countWork(100 * componentOfCell.size());
    bool isThere = nextState.place == wanted.place;
    for (VariableId id = 0; isThere && !hasFailed() && id < system.variables.size(); ++id)
      isThere = !states.isLive(nextState.place, id) ||
                layout.valueOf(id, nextState.row).elements == wanted.values[id].elements;
    isThere ? path.push_back(move) : undo();
    return isThere;
  };
  if (!tryMove(path.front()))
    return std::nullopt;
  ConcreteState reached = run.replay.initial;
  for (const ConcreteMove &move : run.moves) {
    if (errorToBool(replayMove(system, reached, move).moveInto(reached)))
      return std::nullopt;
    refreshEnabledSteps();
    size_t length = path.size();
    for (uint32_t rule : std::vector(rulesOfEnabledSteps))
      if (path.size() == length && is_contained(partsOf(rule), move.movers.front().first))
        for (uint64_t choice = 0; choice < choiceCountOf(rule) && work() < most && isWithinBudget(); ++choice)
          if (arrives({rule, choice}, reached))
            break;
    if (path.size() == length)
      return std::nullopt;
    if (hasFailed())
      break;
  }
  return path;
}

bool WalkedPrograms::matchesPackedState(const CompiledSteps &steps, const uint64_t *packed) {
  countWork(20 * componentOfCell.size());
  for (auto [part, location] : enumerate(nextState.place))
    if (location != steps.locationIn(packed, part))
      return false;
  RowLayout layout(system.variables);
  for (VariableId id = 0; id < system.variables.size(); ++id)
    if (std::optional<DataValue> value = steps.valueIn(packed, id);
        value && value->elements != layout.valueOf(id, nextState.row).elements)
      return false;
  return true;
}

std::optional<Walkable::Path> WalkedPrograms::pathOf(const CompiledSteps &steps, const StatePath &packed) {
  Path path;
  restart();
  for (Action position : packed.actions) {
    refreshEnabledSteps();
    std::vector<uint32_t> candidates(path.empty(), InitializationRule);
    for (auto [offer, rule] : zip(enabledSteps, rulesOfEnabledSteps))
      if (offer.stepIndex == position)
        candidates.push_back(rule);
    size_t target = path.size() + 1;
    for (uint32_t rule : candidates)
      for (Move move{rule, 0}; path.size() < target && move.choice < choiceCountOf(rule) && isWithinBudget();
           ++move.choice) {
        if (tryMove(move) &&
            (target == packed.states.size() ? hasFailed() : matchesPackedState(steps, packed.states[target].data())))
          path.push_back(move);
        else
          undo();
      }
    if (path.size() < target)
      return std::nullopt;
  }
  return isFault() ? std::optional(std::move(path)) : std::nullopt;
}

/// The work for shortening a run of programs, whose steps cost more than those of a network.
static constexpr Work RunShorteningWork = 3 * ShorteningWork;

ProgramRun shortenRun(const ProgramSystem &system, bool isDeadlock, ProgramRun run, const Budget &budget) {
  WalkedPrograms walked(system, isDeadlock, budget);
  std::optional<Walkable::Path> path = walked.pathOf(run, RunShorteningWork);
  if (path)
    path = shortenPath(walked, *path, RunShorteningWork);
  // The path has one extra move, which chooses the initial values.
  bool isShorter = path && path->size() <= run.moves.size();
  size_t components = system.components.size();
  walked.countWork(isShorter ? path->size() * components * (2000 + 20 * components) : 0);
  return walked.chargeBudget() == Budget::Limit::None && isShorter ? walked.runFromPath(*path) : std::move(run);
}

struct ProgramWalks::Walks {
  Budget walkBudget;
  WalkedPrograms system;
  Walker walker;
  const ProgramSystem &programs;
  bool wantsDeadlock;
  uint64_t seed;
  std::optional<SteeredWalks> steeredWalks;
  WalkCounts steeredCounts;

  Walks(const ProgramSystem &source, bool isDeadlock, uint64_t givenSeed, const Budget &budget)
      : system(source, isDeadlock, walkBudget), walker(system, givenSeed), programs(source), wantsDeadlock(isDeadlock),
        seed(givenSeed) {
    walkBudget.inherit(budget);
    walkBudget.onProgress = [this, &budget](const SearchProgress &) { budget.progress({.text = counts().text()}); };
  }

  WalkCounts counts() const {
    const WalkCounts &biased = walker.counts();
    return {biased.walks + steeredCounts.walks, biased.steps + steeredCounts.steps,
            std::max(biased.depth, steeredCounts.depth)};
  }
  std::optional<Walkable::Path> runSteeredWalks(Work until);
  std::optional<Walkable::Path> search(Work until, bool stopsWhenStale);
};

std::optional<Walkable::Path> ProgramWalks::Walks::runSteeredWalks(Work until) {
  if (system.maxChoiceCount() > SteeredWalks::MaxSuccessors || system.work() >= until || !system.isWithinBudget())
    return std::nullopt;
  SteeredWalks &course = steeredWalks ? *steeredWalks : steeredWalks.emplace(programs, wantsDeadlock, seed);
  while (!course.isFinished() && system.work() < until && system.isWithinBudget()) {
    system.countWork(course.takeOneWalk(steeredCounts));
    if (const std::optional<StatePath> &fault = course.pathToFault())
      return system.pathOf(course.steps(), *fault);
  }
  return std::nullopt;
}

/// Alternates between biased random walks (Walker) and walks that seek new combinations of values (SteeredWalks). The
/// biased walks find most of their faults early, so their share of the work falls over time.
std::optional<Walkable::Path> ProgramWalks::Walks::search(Work until, bool stopsWhenStale) {
  for (Work lead = 0; system.work() < until; lead = std::min(lead + 1, tuning::MaxSteeredToBiasedRatio)) {
    Work before = system.work(), end = std::min(until, before + tuning::BiasedWalkTurnWork);
    if (walker.run(end, stopsWhenStale))
      return walker.path();
    // The biased walks have stopped finding anything new. They may just be stuck at a bottleneck, so give the steered
    // walks a last turn.
    if (system.work() < end)
      return runSteeredWalks(std::min(until, 2 * system.work()));
    if (std::optional<Walkable::Path> path =
            runSteeredWalks(std::min(until, system.work() + lead * (system.work() - before))))
      return path;
  }
  return std::nullopt;
}

ProgramWalks::ProgramWalks(const ProgramSystem &system, bool wantsDeadlock, uint64_t seed, const Budget &budget)
    : walks(std::make_unique<Walks>(system, wantsDeadlock, seed, budget)) {}
ProgramWalks::~ProgramWalks() = default;

std::optional<ProgramRun> ProgramWalks::run(Work until, bool stopsWhenStale, const Budget *shortening) {
  std::optional<Walkable::Path> path = walks->search(until, stopsWhenStale);
  if (!path) {
    walks->system.chargeBudget();
    return std::nullopt;
  }
  if (shortening) {
    walks->system.chargeBudget();
    walks->walkBudget.inherit(*shortening);
  }
  return walks->system.runFromPath(shortenPath(walks->system, *path, RunShorteningWork));
}

WalkCounts ProgramWalks::counts() const {
  return walks->counts();
}

} // namespace tenon
