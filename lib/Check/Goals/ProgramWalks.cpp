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

#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace tenon {

namespace detail {

class WalkedPrograms final : public Walkable {
public:
  WalkedPrograms(const ProgramSystem &system, bool wantsDeadlock, const Budget &budget);

  ArrayRef<uint32_t> enabled() override;
  uint64_t choices(uint32_t rule) override;
  bool isDeadlock() override;
  ArrayRef<uint32_t> partsOf(uint32_t rule) const override { return rules[rule].parts; }
  uint32_t ownerOf(uint32_t cell) const override { return owners[cell]; }
  LabelPath labelOf(uint32_t rule) const override { return system.labels->path(rules[rule].label); }
  uint32_t distance(uint32_t cell, uint32_t from, uint32_t to) override;

  ProgramRun runAlong(const Path &path);
  /// Converts a run of the programs to a Walkable path through the same states. Returns nullopt if that takes more than `most` work,
  /// or if there are too many initial states to encode one in a single Move::choice.
  std::optional<Path> pathOf(const ProgramRun &run, Work most);
  /// Converts a path of unreduced CompiledSteps to a Walkable path. Returns nullopt unless it reaches a fault within the budget.
  std::optional<Path> pathOf(const CompiledSteps &steps, const StatePath &packed);
  /// Returns the largest number of choices that any rule has had so far.
  uint64_t mostChoices() const { return widest; }

private:
  static constexpr uint32_t Start = 0;
  struct Rule {
    LabelId label = LabelTable::Tau;
    SmallVector<uint32_t, 2> parts = {};
  };

  bool apply(Move move) override;
  void update();
  bool hasArrivedAt(const CompiledSteps &steps, const uint64_t *packed);
  const FiniteStates::Offer *offerOf(uint32_t rule);
  bool chooseInputs(const FiniteStates::Offer &offer, uint64_t choice);
  static int64_t pickFrom(uint64_t &choice, SmallDomain domain) {
    return domain.low + static_cast<int64_t>(pick(choice, domain.size()));
  }

  const ProgramSystem &system;
  bool wantsDeadlock;
  FiniteStates states{system};
  uint64_t widest = states.initialCount();
  PlacesOfRest rest{system};
  std::vector<uint32_t> owners;
  std::vector<Rule> rules{1};
  DenseMap<uint64_t, uint32_t> ruleOfName;
  FiniteStates::UnstoredState now{initialPlace(system), {}}, next;
  std::vector<FiniteStates::Offer> offers;
  std::vector<uint32_t> offered{Start}; ///< The rule of each entry of `enabledSteps`.
  std::vector<DataValue> inputs;        ///< The inputs of the last step.
};

} // namespace detail

using detail::WalkedPrograms;

WalkedPrograms::WalkedPrograms(const ProgramSystem &system, bool wantsDeadlock, const Budget &budget)
    : Walkable(budget), system(system), wantsDeadlock(wantsDeadlock), owners{0} {
  for (uint32_t part = 0; part < now.place.size(); ++part) {
    owners.push_back(part);
    count(2000 * programAt(system, part).transitions.size());
  }
  RowLayout layout(system.variables);
  for (auto [id, variable] : enumerate(system.variables))
    owners.insert(owners.end(), layout.size(id), variable.component);
  now.row.resize(owners.size() - 1 - now.place.size());
  addCells(owners.size());
}

void WalkedPrograms::update() {
  if (changedCells.empty())
    return;
  for (uint32_t cell : changedCells)
    if (cell > now.place.size())
      now.row[cell - 1 - now.place.size()] = static_cast<int32_t>(state()[cell]);
    else if (cell > 0)
      now.place[cell - 1] = state()[cell];
  changedCells.clear();
  offered.assign(state().front() == 0, Start);
  if (!offered.empty())
    return offers.clear();
  Work ofGuards = 50 * Work(states.offers(now, offers));
  count(50 + 2 * owners.size() + std::max(ofGuards, states.takeWork())); // Guards with loops can take far longer.
  for (const FiniteStates::Offer &offer : offers) {
    auto [known, isNew] = ruleOfName.try_emplace(offer.name, rules.size());
    if (isNew) {
      auto parts = to_vector<2>(make_first_range(offer.movers));
      append_range(parts, memoriesOf(system, offer.movers));
      rules.push_back({offer.action->label, std::move(parts)});
      widest = std::max(widest, countValues(offer.inputs));
      // Charge for compiling the step, which happens once for all its choices.
      count(offer.chosen.empty() ? 20'000 : 1000);
    }
    offered.push_back(known->second);
    count(150 * offer.chosen.size());
  }
}

ArrayRef<uint32_t> WalkedPrograms::enabled() {
  update();
  for (auto [offer, rule] : zip(offers, offered))
    if (offer.fails && offer.inputs.empty() && !wantsDeadlock)
      return rule;
  return offered;
}

const FiniteStates::Offer *WalkedPrograms::offerOf(uint32_t rule) {
  update();
  size_t index = find(offered, rule) - offered.begin();
  return index < offers.size() ? &offers[index] : nullptr;
}

uint64_t WalkedPrograms::choices(uint32_t rule) {
  return rule == Start ? states.initialCount() : countValues(offerOf(rule)->inputs);
}

/// Chooses input values for a step, by trying the choice numbers from `choice` on until the step's guard accepts them. Returns
/// false if none of the first few is accepted.
bool WalkedPrograms::chooseInputs(const FiniteStates::Offer &offer, uint64_t choice) {
  constexpr uint64_t MaxTries = 64;
  for (uint64_t i = 0; i < MaxTries; ++i) {
    uint64_t digits = choice + i;
    std::optional<std::vector<DataValue>> values =
        chooseValues(offer.inputs, [&](SmallDomain domain) { return pickFrom(digits, domain); });
    if (!values)
      return false;
    inputs = std::move(*values);
    for (const DataValue &value : inputs)
      count(120 + 20 * value.elements.size());
    if (states.admits(offer, inputs))
      return true;
  }
  return false;
}

bool WalkedPrograms::isDeadlock() {
  constexpr uint64_t FewInputs = uint64_t(1) << 16;
  if (!wantsDeadlock || state().front() == 0)
    return false;
  update();
  // Assume that a step is enabled if it has too many inputs to try them all.
  auto isOpen = [](const FiniteStates::Offer &offer) {
    return !offer.mayRejectInputs || countValues(offer.inputs) > FewInputs;
  };
  if (any_of(offers, isOpen) || states.hasOverflowed())
    return false;
  bool isPossible = false;
  for (const FiniteStates::Offer &offer : offers)
    if (!isPossible)
      forEachValue(offer.inputs, [&](ArrayRef<DataValue> values) {
        count(isPossible ? 5 : 50);
        isPossible = isPossible || states.admits(offer, values);
      });
  return !isPossible && !rest.contains(now.place);
}

bool WalkedPrograms::apply(Move move) {
  if (move.rule == Start) {
    count(300 + 100 * owners.size());
    if (state().front() != 0 || !states.start([&](SmallDomain domain) { return pickFrom(move.choice, domain); }, next))
      return false;
  } else {
    const FiniteStates::Offer *offer = offerOf(move.rule);
    if (!offer || !chooseInputs(*offer, move.choice))
      return false;
    count(150 + 6 * owners.size());
    if (!states.follow(*offer, inputs, next))
      return false;
  }
  bool isViolated = isViolation(system, next.place);
  if (isViolated && wantsDeadlock)
    return false;
  uint32_t cell = 0;
  set(cell++, 1);
  for (Location location : next.place)
    set(cell++, location);
  for (int64_t number : next.row)
    set(cell++, static_cast<uint32_t>(number));
  if (isViolated)
    fail();
  return true;
}

/// Returns the distance between two values of one element of the state vector. For locations it is 0 or 1. For numbers it is the
/// difference, with a cap, because very large differences are no more informative.
uint32_t WalkedPrograms::distance(uint32_t cell, uint32_t from, uint32_t to) {
  constexpr uint32_t Far = 16;
  return cell <= now.place.size() ? from != to : std::min({from - to, to - from, Far});
}

ProgramRun WalkedPrograms::runAlong(const Path &path) {
  restart();
  take(path.front());
  std::vector<DataValue> values;
  RowLayout layout(system.variables);
  for (auto [id, variable] : enumerate(system.variables)) {
    if (variable.initial)
      continue;
    DataValue &value = values.emplace_back(layout.valueOf(id, next.row));
    if (SmallDomain domain = states.domain(id); !states.isLive(next.place, id))
      value.elements.edit().assign(value.elements.size(),
                                   Rational(DynamicAPInt(std::clamp<int64_t>(0, domain.low, domain.high))));
  }
  ProgramRun run = runOf(system, {}, TraceFormula(system), values);
  for (Move move : drop_begin(path)) {
    FiniteStates::Offer offer = *offerOf(move.rule);
    SystemStep step = std::move(stepsFrom(system, now.place)[offer.position]);
    take(move);
    run.append(system, step, offer.withChosen(inputs));
  }
  run.replay = replayRun(system, run.initialValues, run.moves);
  return run;
}

std::optional<Walkable::Path> WalkedPrograms::pathOf(const ProgramRun &run, Work most) {
  if (states.initialCount() > RandomChoice || system.initialRows || run.replay.problem)
    return std::nullopt;
  Path path{{Start, 0}};
  for (VariableId id = system.variables.size(); id-- > 0;)
    if (SmallDomain domain = states.domain(id); !system.variables[id].initial && states.isLive(now.place, id))
      for (const Rational &number : reverse(run.initialValues[id].elements.all()))
        path[0].choice = path[0].choice * domain.size() + (static_cast<int64_t>(number.numerator) - domain.low);
  RowLayout layout(system.variables);
  auto arrives = [&](Move move, const ConcreteState &wanted) {
    if (!take(move))
      return false;
    count(100 * owners.size());
    bool isThere = next.place == wanted.place;
    for (VariableId id = 0; isThere && !hasFailed() && id < system.variables.size(); ++id)
      isThere = !states.isLive(next.place, id) || layout.valueOf(id, next.row).elements == wanted.values[id].elements;
    isThere ? path.push_back(move) : undo();
    return isThere;
  };
  if (!take(path.front()))
    return std::nullopt;
  ConcreteState reached = run.replay.initial;
  for (const ConcreteMove &move : run.moves) {
    if (errorToBool(replayMove(system, reached, move).moveInto(reached)))
      return std::nullopt;
    update();
    size_t length = path.size();
    for (uint32_t rule : std::vector(offered))
      if (path.size() == length && is_contained(partsOf(rule), move.movers.front().first))
        for (uint64_t choice = 0; choice < choices(rule) && work() < most && goesOn(); ++choice)
          if (arrives({rule, choice}, reached))
            break;
    if (path.size() == length)
      return std::nullopt;
    if (hasFailed())
      break;
  }
  return path;
}

bool WalkedPrograms::hasArrivedAt(const CompiledSteps &steps, const uint64_t *packed) {
  count(20 * owners.size());
  for (auto [part, location] : enumerate(next.place))
    if (location != steps.locationIn(packed, part))
      return false;
  RowLayout layout(system.variables);
  for (VariableId id = 0; id < system.variables.size(); ++id)
    if (std::optional<DataValue> value = steps.valueIn(packed, id);
        value && value->elements != layout.valueOf(id, next.row).elements)
      return false;
  return true;
}

std::optional<Walkable::Path> WalkedPrograms::pathOf(const CompiledSteps &steps, const StatePath &packed) {
  Path path;
  restart();
  for (Action position : packed.actions) {
    update();
    std::vector<uint32_t> candidates(path.empty(), Start);
    for (auto [offer, rule] : zip(offers, offered))
      if (offer.position == position)
        candidates.push_back(rule);
    size_t target = path.size() + 1;
    for (uint32_t rule : candidates)
      for (Move move{rule, 0}; path.size() < target && move.choice < choices(rule) && goesOn(); ++move.choice) {
        if (take(move) &&
            (target == packed.states.size() ? hasFailed() : hasArrivedAt(steps, packed.states[target].data())))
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
  walked.count(isShorter ? path->size() * components * (2000 + 20 * components) : 0);
  return walked.report() == Budget::Limit::None && isShorter ? walked.runAlong(*path) : std::move(run);
}

struct ProgramWalks::Walks {
  Budget own;
  WalkedPrograms system;
  Walker walker;
  const ProgramSystem &programs;
  bool wantsDeadlock;
  uint64_t seed;
  std::optional<SteeredWalks> steered;
  WalkCounts steeredCounts;

  Walks(const ProgramSystem &source, bool isDeadlock, uint64_t givenSeed, const Budget &budget)
      : system(source, isDeadlock, own), walker(system, givenSeed), programs(source), wantsDeadlock(isDeadlock),
        seed(givenSeed) {
    own.inherit(budget);
    own.onProgress = [this, &budget](const SearchProgress &) { budget.progress({.text = counts().text()}); };
  }

  WalkCounts counts() const {
    const WalkCounts &biased = walker.counts();
    return {biased.walks + steeredCounts.walks, biased.steps + steeredCounts.steps,
            std::max(biased.depth, steeredCounts.depth)};
  }
  std::optional<Walkable::Path> steer(Work until);
  std::optional<Walkable::Path> search(Work until, bool stopsWhenStale);
};

std::optional<Walkable::Path> ProgramWalks::Walks::steer(Work until) {
  if (system.mostChoices() > SteeredWalks::MaxSuccessors || system.work() >= until || !system.goesOn())
    return std::nullopt;
  SteeredWalks &course = steered ? *steered : steered.emplace(programs, wantsDeadlock, seed);
  while (!course.isFinished() && system.work() < until && system.goesOn()) {
    system.count(course.advance(steeredCounts));
    if (const std::optional<StatePath> &fault = course.fault())
      return system.pathOf(course.steps(), *fault);
  }
  return std::nullopt;
}

/// Alternates between biased random walks (Walker) and walks that seek new combinations of values (SteeredWalks). The biased walks
/// find most of their faults early, so their share of the work falls over time.
std::optional<Walkable::Path> ProgramWalks::Walks::search(Work until, bool stopsWhenStale) {
  constexpr Work BiasedTurn = 20 * WorkPerMillisecond, GreatestLead = 7;
  for (Work lead = 0; system.work() < until; lead = std::min(lead + 1, GreatestLead)) {
    Work before = system.work(), end = std::min(until, before + BiasedTurn);
    if (walker.run(end, stopsWhenStale))
      return walker.path();
    // The biased walks have stopped finding anything new. They may just be stuck at a bottleneck, so give the steered walks a last turn.
    if (system.work() < end)
      return steer(std::min(until, 2 * system.work()));
    if (std::optional<Walkable::Path> path = steer(std::min(until, system.work() + lead * (system.work() - before))))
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
    walks->system.report();
    return std::nullopt;
  }
  if (shortening) {
    walks->system.report();
    walks->own.inherit(*shortening);
  }
  return walks->system.runAlong(shortenPath(walks->system, *path, RunShorteningWork));
}

WalkCounts ProgramWalks::counts() const {
  return walks->counts();
}

} // namespace tenon
