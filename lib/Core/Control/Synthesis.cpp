//===- Synthesis.cpp - Controller synthesis -------------------------------===//

#include "SolvedGame.h"

#include "tenon/Core/Lts/Minimize.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/Sequence.h"

#include <set>

using namespace llvm;

namespace tenon {

/// Explores and solves growing portions of the game until the winner of the initial node is known. Returns nullopt and
/// sets `limit` if a limit is reached first.
static std::optional<SolvedGame> decideGame(Arena &arena, uint64_t portion, const Budget &budget, Budget::Limit &limit,
                                            uint64_t maxStates = UINT64_MAX) {
  for (BitVector lostNodes; arena.statistics.states < maxStates;
       portion = std::min(7 * arena.statistics.states, maxStates)) {
    limit = arena.explore(portion, lostNodes);
    for (SolvedGame::Player beyond : {SolvedGame::Environment, SolvedGame::Controller}) {
      if (limit != Budget::Limit::None)
        return std::nullopt;
      SolvedGame game(arena, beyond, budget);
      limit = game.exceededLimit;
      lostNodes = game.lostNodes;
      if (limit == Budget::Limit::None &&
          (arena.isUnexplored.none() || lostNodes[arena.initial] == (beyond == SolvedGame::Controller)))
        return game;
    }
    if (limit != Budget::Limit::None)
      return std::nullopt;
  }
  limit = Budget::Limit::States;
  return std::nullopt;
}

namespace {

/// Numbers the states of a strategy in order of discovery. Such a state is a node of the game together with the
/// recurrence set (goal or assumption) that the player heads for there.
class StrategyStates {
public:
  StrategyStates(const SolvedGame &game, SolvedGame::Player player)
      : game(game), player(player),
        idPlusOneOfState(std::max<size_t>(game.recurrenceSets[player].size(), 1) * game.arena.size()) {
    numberOf(game.arena.initial, 0);
  }

  uint32_t numberOf(Arena::Node node, size_t lastSetIndex) {
    size_t setIndex = game.nextUnvisitedSet(player, lastSetIndex, node);
    uint32_t &number = idPlusOneOfState[setIndex * game.arena.size() + node];
    if (number == 0) {
      discoveredStates.push_back({node, static_cast<uint32_t>(setIndex)});
      number = discoveredStates.size();
    }
    return number - 1;
  }

  struct StrategyState {
    Arena::Node node;
    uint32_t recurrenceSetIndex;
  };
  std::vector<StrategyState> discoveredStates;

private:
  const SolvedGame &game;
  SolvedGame::Player player;
  std::vector<uint32_t> idPlusOneOfState;
};

} // namespace

/// Adds to `allowed` the one controllable action that the controller permits at a node, and one for each forced choice
/// (Arena.h) that follows it. That is the winning edge nearest to the goal, but only if the controller must move, the
/// plant may diverge, or the edge gets nearer to the goal. So an assumption is falsified only where nothing else wins.
static void chooseControllableActions(const SolvedGame &game, StrategyStates::StrategyState at,
                                      ArrayRef<uint32_t> distances, SmallVectorImpl<Action> &allowed) {
  const Transition *best = nullptr;
  for (const Transition &edge : game.arena.edges(at.node))
    if (Arena::isEdgeToForcedChoice(at.node, edge))
      chooseControllableActions(game, {edge.target, at.recurrenceSetIndex}, distances, allowed);
    else if (game.arena.isActionControllable[edge.action] &&
             game.isWinningEdge(SolvedGame::Controller, at.recurrenceSetIndex, at.node, edge.target) &&
             (!best || distances[edge.target] < distances[best->target]))
      best = &edge;
  bool diverges = is_contained(game.arena.edges(at.node), Transition{TauAction, at.node});
  if (best && (game.arena.isControllerNode[at.node] || diverges || distances[best->target] < distances[at.node]))
    allowed.push_back(best->action);
}

namespace {
/// Two controller states that were to be merged, but treat an action differently although the plant offers it in both.
struct MergeConflict {
  StateId first, second;
  Action action;
};
} // namespace

/// Adds the transitions of the quotient by `classes` to `merged`. Stops at the first two states of a class that
/// disagree, and returns them.
static std::optional<MergeConflict> mergeClasses(const Lts &whole, const Arena &arena, const StrategyStates &situations,
                                                 ArrayRef<StateId> classes, LtsBuilder &merged) {
  DenseMap<std::pair<StateId, Action>, std::pair<StateId, StateId>> targetAndWitness;
  for (StateId s = 0; s < whole.stateCount(); ++s)
    for (const Transition &edge : arena.edges(situations.discoveredStates[s].node)) {
      ArrayRef<Transition> allowed = whole.successors(s, edge.action);
      StateId target = allowed.empty() ? ErrorState : classes[allowed.front().target];
      auto [entry, isNew] = targetAndWitness.try_emplace({classes[s], edge.action}, target, s);
      if (entry->second.first != target)
        return MergeConflict{entry->second.second, s, edge.action};
      if (isNew && target != ErrorState)
        merged.addAction(classes[s], edge.action, target);
    }
  return std::nullopt;
}

/// Tries to build a smaller controller with the same closed loop, which tracks the states of only some components. It
/// starts with no component. Whenever two merged states disagree, it adds a component that distinguishes them.
static std::optional<Lts> projectOntoFewComponents(const Lts &whole, const Arena &arena,
                                                   const StrategyStates &situations, const Budget &budget) {
  std::vector<StateId> classes(whole.stateCount());
  auto stateOf = [&](StateId s, size_t component) {
    return arena.componentState(situations.discoveredStates[s].node, component);
  };
  for (std::optional<size_t> added; budget.exceeded() == Budget::Limit::None;) {
    DenseMap<std::pair<StateId, StateId>, StateId> numbers;
    for (StateId s = 0; s < whole.stateCount(); ++s) {
      classes[s] =
          numbers
              .try_emplace({classes[s], added ? stateOf(s, *added) : situations.discoveredStates[s].recurrenceSetIndex},
                           numbers.size())
              .first->second;
      if (numbers.size() > tuning::MaxNamedControllerStates)
        return std::nullopt;
    }
    LtsBuilder merged(whole.alphabet());
    merged.reserveStates(numbers.size());
    std::optional<MergeConflict> found = mergeClasses(whole, arena, situations, classes, merged);
    if (!found)
      return merged.build(whole.name());
    added.reset();
    for (auto [number, component] : enumerate(arena.components()))
      if (stateOf(found->first, number) != stateOf(found->second, number) &&
          (!added || component.lts->alphabet().contains(whole.alphabet().label(found->action))))
        added = number;
    if (!added)
      break;
  }
  return std::nullopt;
}

static bool wantsMostPermissive(const ControlProblem &problem) {
  return problem.liveness.empty() && !problem.buchiCondition && !problem.wantsSingleAction;
}

static void buildController(const SolvedGame &game, const Budget &budget, Synthesis &result) {
  const Arena &arena = game.arena;
  bool isPermissive = wantsMostPermissive(arena.problem) && arena.isUnexplored.none();
  std::vector<std::vector<uint32_t>> distances;
  for (size_t goal = 0; goal < game.recurrenceSets[SolvedGame::Controller].size() && !isPermissive; ++goal)
    distances.push_back(game.distancesTo(goal));
  if (distances.empty())
    distances.emplace_back(arena.size());

  StrategyStates situations(game, SolvedGame::Controller);
  std::vector<size_t> rowStart{0};
  std::vector<Transition> transitions;
  std::set<size_t> abandoned;
  while (rowStart.size() <= situations.discoveredStates.size()) {
    StrategyStates::StrategyState at = situations.discoveredStates[rowStart.size() - 1];
    SmallVector<Action, 2> allowed;
    if (!isPermissive)
      chooseControllableActions(game, at, distances[at.recurrenceSetIndex], allowed);
    if (distances[at.recurrenceSetIndex][at.node] == SolvedGame::Unreachable &&
        at.recurrenceSetIndex < arena.problem.liveness.size())
      abandoned.insert(at.recurrenceSetIndex);
    for (const Transition &edge : arena.edges(at.node))
      if (edge.action != TauAction && !game.lostNodes[edge.target] &&
          (isPermissive || !arena.isActionControllable[edge.action] || is_contained(allowed, edge.action)))
        transitions.push_back({edge.action, situations.numberOf(edge.target, at.recurrenceSetIndex)});
    rowStart.push_back(transitions.size());
  }
  Lts whole = LtsBuilder::fromRows(arena.problem.plant.name, arena.alphabet(), std::move(rowStart),
                                   std::move(transitions), std::nullopt, LtsBuilder::Keep::All);
  // Do not merge states if runs may end, because the controller must then show the end by having no move.
  std::optional<Lts> small;
  if (whole.stateCount() > tuning::MaxReadableControllerStates && !arena.problem.mayStopInMarkedState)
    small = projectOntoFewComponents(whole, arena, situations, budget);
  if (!small && whole.stateCount() > tuning::MaxStatesToMinimizeController)
    result.controller = std::exchange(whole, {});
  else
    result.controller = expectedToStdOptional(minimized(small ? *small : whole, Equivalence::Strong, budget));
  if (!result.controller) {
    result.exceededLimit = budget.exceeded() == Budget::Limit::None ? Budget::Limit::Memory : budget.exceeded();
    return;
  }
  result.isMostPermissive = isPermissive;
  result.abandonedGoals.assign(abandoned.begin(), abandoned.end());
  // Map each state of the minimized controller to a state of `whole`. The minimized controller is numbered breadth
  // first, so a joint traversal finds its states in order.
  std::vector<StateId> origins{Lts::initial()};
  for (StateId s = 0;
       !small && s < origins.size() && result.controller->stateCount() <= tuning::MaxNamedControllerStates; ++s) {
    result.plantStates.push_back(arena.plantState(situations.discoveredStates[origins[s]].node));
    for (auto [own, original] : zip(result.controller->successors(s), whole.successors(origins[s])))
      if (own.target == origins.size())
        origins.push_back(original.target);
  }
}

static CounterStrategy counterStrategyOf(const SolvedGame &game) {
  using Turn = CounterStrategy::Turn;
  const Arena &arena = game.arena;
  StrategyStates situations(game, SolvedGame::Environment);
  CounterStrategy play;
  while (play.positions.size() < situations.discoveredStates.size()) {
    StrategyStates::StrategyState at = situations.discoveredStates[play.positions.size()];
    auto rank = [&](Arena::Node node) { return game.rank(SolvedGame::Environment, at.recurrenceSetIndex, node); };
    Arena::Node node = at.node;
    ArrayRef<Transition> edges = arena.edges(node);
    if (!arena.isControllerNode[node] && !game.nodesCutOffFromMarking[node]) {
      const Transition &best = *std::ranges::min_element(edges, {}, [&](const Transition &edge) {
        return game.lostNodes[edge.target] && arena.ownerCanChoose(node, edge.action) ? rank(edge.target) : UINT64_MAX;
      });
      edges = Arena::isEdgeToForcedChoice(node, best) ? arena.edges(node = best.target) : ArrayRef(best);
    }
    Turn turn = node == Arena::ErrorNode               ? Turn::Error
                : game.nodesCutOffFromMarking[at.node] ? Turn::Blocked
                : arena.isControllerNode[node]         ? Turn::Controller
                                                       : Turn::Environment;
    play.positions.push_back({turn, {}, node == Arena::ErrorNode ? 0 : rank(at.node), arena.plantState(at.node)});
    for (const Transition &edge : edges)
      if (!Arena::isEdgeToForcedChoice(node, edge))
        play.positions.back().moves.push_back(
            {arena.alphabet().label(edge.action), situations.numberOf(edge.target, at.recurrenceSetIndex)});
  }
  return play;
}

Synthesis synthesize(const ControlProblem &problem, const Budget &budget, uint64_t firstStates) {
  assert((!problem.marking || (problem.liveness.empty() && !problem.buchiCondition)) && "there is one kind of goal");
  Arena arena(problem, budget);
  Synthesis result;
  std::optional<SolvedGame> game = decideGame(arena, firstStates, budget, result.exceededLimit);
  // If the controller has won before the whole game was explored, it would forbid all actions into the unexplored part.
  // Spend a few more seconds on exploring, to make it more permissive.
  if (game && !game->lostNodes[arena.initial] && wantsMostPermissive(problem) && arena.isUnexplored.any()) {
    game.reset();
    uint64_t affordable =
        tuning::MaxPermissiveGameTransitions * arena.statistics.states / (arena.statistics.transitions + 1);
    if (std::optional<SolvedGame> larger = decideGame(arena, affordable, budget, result.exceededLimit))
      game.emplace(std::move(*larger));
  }
  result.statistics = arena.statistics;
  for (auto [number, goal] : enumerate(problem.liveness))
    if (game && arena.isUnexplored.none() &&
        none_of(seq(Arena::ErrorNode + 1, arena.size()),
                [&, &wanted = goal](Arena::Node node) { return arena.holds(wanted, node); }))
      result.neverTrueGoals.push_back(number);
  if (game && game->lostNodes[arena.initial])
    result.counterStrategy = counterStrategyOf(*game);
  else if (game)
    buildController(*game, budget, result);
  return result;
}

std::optional<bool> hasCompatibleAssumptions(ControlProblem problem, const Budget &budget) {
  problem.liveness = {{"false", [](function_ref<bool(uint32_t)>) { return false; }}};
  problem.buchiCondition = problem.marking = std::nullopt;
  Arena arena(problem, budget);
  Budget::Limit limit = Budget::Limit::None;
  std::optional<SolvedGame> game = decideGame(arena, UINT64_MAX, budget, limit);
  if (!game)
    return std::nullopt;
  // Check that the controller loses in every plant state. The targets of silent edges are skipped, because they are
  // auxiliary nodes (forced choices, Arena.h) and not plant states.
  for (Arena::Node node = 0; node < arena.size(); ++node)
    for (const Transition &edge : arena.edges(node))
      if (edge.action != TauAction && !game->lostNodes[edge.target])
        return false;
  return game->lostNodes.test(arena.initial);
}

//===----------------------------------------------------------------------===//
// Remedies
//===----------------------------------------------------------------------===//

/// Returns a small subset of `names` for which `variant` has a controller. It first finds a minimal subset greedily,
/// and then tries all smaller subsets until its work limit is reached.
static Remedy findSmallestRemedy(const std::vector<std::string> &names, uint64_t states, const Budget &budget,
                                 function_ref<ControlProblem(const std::vector<bool> &)> variant) {
  uint64_t work = 4 * states; // Charge the cost of four variants up front, so that a large game gets no search at all.
  Budget::Limit limit = Budget::Limit::None;
  auto helps = [&](const std::vector<bool> &chosen) {
    if (limit != Budget::Limit::None)
      return false;
    ControlProblem problem = variant(chosen);
    Arena arena(problem, budget);
    std::optional<SolvedGame> game =
        decideGame(arena, 4 * tuning::RemedyVariantSetupStates, budget, limit,
                   tuning::MaxRemedySearchStates - std::min(work, tuning::MaxRemedySearchStates));
    work += arena.statistics.states + tuning::RemedyVariantSetupStates;
    return game && !game->lostNodes[arena.initial];
  };
  std::vector<bool> best(names.size(), true);
  // A subset may help even if the full set does not, because a process under `safety` also restricts the environment.
  bool isFound = helps(best);
  for (size_t i = 0; i < best.size() && isFound; ++i) {
    best[i] = false;
    best[i] = !helps(best);
  }
  if (limit != Budget::Limit::None)
    return {};
  for (ptrdiff_t size = 1; size < (isFound ? count(best, true) : std::min<ptrdiff_t>(2, std::ssize(best))); ++size) {
    std::vector<bool> chosen(names.size());
    std::fill_n(chosen.begin(), size, true);
    do
      if (helps(chosen)) {
        best = chosen;
        isFound = true;
      }
    while (best != chosen && limit == Budget::Limit::None && std::prev_permutation(chosen.begin(), chosen.end()));
  }
  Remedy remedy{{}, limit == Budget::Limit::None};
  for (size_t i = 0; i < names.size(); ++i)
    if (isFound && best[i])
      remedy.names.push_back(names[i]);
  return remedy;
}

Remedy goalsToDrop(const ControlProblem &problem, uint64_t states, const Budget &budget) {
  auto without = [&](function_ref<bool(const std::string &)> drops) {
    ControlProblem rest = problem;
    std::erase_if(rest.safety, [&](const Component &goal) { return drops(goal.name); });
    std::erase_if(rest.liveness, [&](const StateCondition &goal) { return drops(goal.name); });
    for (std::optional<StateCondition> *goal : {&rest.buchiCondition, &rest.marking})
      if (*goal && drops((*goal)->name))
        goal->reset();
    return rest;
  };
  std::vector<std::string> names;
  without([&](const std::string &name) {
    if (!is_contained(names, name))
      names.push_back(name);
    return false;
  });
  return findSmallestRemedy(names, states, budget, [&](const std::vector<bool> &chosen) {
    return without([&](const std::string &name) { return chosen[find(names, name) - names.begin()]; });
  });
}

Remedy actionsToControl(const ControlProblem &problem, uint64_t states, const Budget &budget) {
  std::vector<LabelId> labels = Arena(problem, budget).alphabet().labels();
  std::erase_if(labels, [&](LabelId label) { return problem.controllable.contains(label); });
  std::vector<std::string> names;
  transform(labels, std::back_inserter(names), [&](LabelId label) { return problem.plant.table->text(label).str(); });
  return findSmallestRemedy(names, states, budget, [&](const std::vector<bool> &chosen) {
    ControlProblem stronger = problem;
    for (size_t i = 0; i < labels.size(); ++i)
      if (chosen[i])
        stronger.controllable.insert(labels[i]);
    return stronger;
  });
}

} // namespace tenon
