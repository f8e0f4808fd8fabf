//===- FollowTest.cpp - Random logs, against a naive search ---------------===//

#include "Check/Goals/RandomModel.h"
#include "Check/Reference/RandomSource.h"
#include "RandomSystems.h"

#include "tenon/Check/Runs/Watchers.h"
#include "tenon/Core/Program/FiniteValues.h"
#include "tenon/Lower/LoadedModel.h"
#include "tenon/Lower/ProgramLowering.h"
#include "tenon/Services/Logs/Follow.h"

#include "llvm/ADT/SetVector.h"
#include "llvm/ADT/StringExtras.h"

#include <gtest/gtest.h>
#include <random>

using namespace llvm;
using namespace tenon;
using Said = logs::LogResult::Answer;

namespace {

struct Line {
  std::string action;
  std::vector<std::string> values; ///< In JSON. The last is the result.
  std::optional<std::pair<VariableId, DataValue>> state = {};
  size_t node = 0;
  std::array<int, 3> clock = {};
};

std::string takeJson(const DataType &type, ArrayRef<Rational> &numbers) {
  auto take = [&] { return std::exchange(numbers, numbers.drop_front()).front(); };
  if (type.isScalar())
    return type.isEnum() ? '"' + textOf(type, take()) + '"' : textOf(type, take());
  std::vector<std::string> parts;
  for (uint32_t flag = 0; type.isSet() && flag < type.size(); ++flag) {
    std::vector<Rational> member = type.element().valueAt(DynamicAPInt(flag));
    if (ArrayRef<Rational> rest = member; take() != Rational())
      parts.push_back(takeJson(type.element(), rest));
  }
  if (!type.isSet())
    for (const DataType &part : type.parts())
      parts.push_back(takeJson(part, numbers));
  return "[" + join(parts, ",") + "]";
}

/// The states of a system with its watchers, by the plain interpreters.
class NaiveGraph {
public:
  struct State {
    ConcreteState own;
    std::vector<Watcher::StateSet> standings = {};
    bool isBroken = false;
    bool mayFail = false; ///< A step at its place leads to ERROR. It is known with the edges.
    std::optional<std::vector<std::pair<Line, size_t>>> edges = {};
  };

  NaiveGraph(const ProgramSystem &system, std::vector<Watcher> watchers)
      : system(system), watchers(std::move(watchers)) {
    std::vector<StepInput> open;
    for (const ProgramVariable &variable : system.variables)
      if (!variable.initial)
        open.push_back({system.terms->variable(FirstInput, variable.sort), variable.low, variable.high});
    isTooLarge = countValues(open) > 64 || is_contained(initialPlace(system), ErrorLocation);
    if (!isTooLarge)
      forEachValue(open, [&](ArrayRef<DataValue> chosen) {
        State state{{initialPlace(system), {}}};
        const DataValue *next = chosen.begin();
        for (const ProgramVariable &variable : system.variables)
          state.own.values.push_back(variable.initial ? evaluate(variable.initial, {}) : *next++);
        for (const Watcher &watcher : this->watchers)
          state.standings.push_back(watcher.initialStates(state.own));
        initials = numberOf(state) + 1;
      });
  }

  ArrayRef<std::pair<Line, size_t>> edgesOf(size_t number) {
    State &state = states[number];
    if (state.edges)
      return *state.edges;
    state.edges.emplace();
    auto [steps, isNew] = stepsAt.try_emplace(state.own.place);
    if (isNew)
      steps->second = stepsFrom(system, state.own.place);
    for (const SystemStep &step : steps->second) {
      isTooLarge |= countValues(step.inputs) > 64 || states.size() > 300;
      state.mayFail |= is_contained(step.target, ErrorLocation);
      if (!isTooLarge && !is_contained(step.target, ErrorLocation))
        forEachValue(step.inputs, [&](ArrayRef<DataValue> inputs) { addEdge(state, step, inputs); });
    }
    return *state.edges;
  }

  /// Whether silent steps may lead to ERROR, a violation or a standstill.
  bool mayFailSilently(size_t start) {
    SetVector<size_t> reached;
    reached.insert(start);
    for (size_t next = 0; next < reached.size(); ++next) {
      for (const auto &[line, target] : edgesOf(reached[next]))
        if (line.action == "tau")
          reached.insert(target);
      if (const State &state = states[reached[next]]; state.isBroken || state.mayFail || state.edges->empty())
        return true;
    }
    return false;
  }

  bool isUnseen(const Line &line) const {
    return line.action == "tau" || any_of(unlogged, [&](const std::string &name) {
             return StringRef("." + line.action + ".").contains("." + name + ".");
           });
  }

  const ProgramSystem &system;
  std::vector<std::string> unlogged;
  std::deque<State> states;
  size_t initials = 0;
  bool isTooLarge = false;

private:
  size_t numberOf(State state) {
    std::string key;
    for (Location location : state.own.place)
      key += std::to_string(location) + " ";
    for (const DataValue &value : state.own.values)
      key += printValue(value) + " ";
    for (auto [watcher, standing] : zip(watchers, state.standings)) {
      state.isBroken |= watcher.isViolated(standing, state.own);
      for (uint32_t location : standing)
        key += std::to_string(location) + watcher.name + " ";
    }
    auto [known, isNew] = numbers.try_emplace(key + (state.isBroken ? "!" : ""), states.size());
    if (isNew)
      states.push_back(std::move(state));
    return known->second;
  }

  void addEdge(State &state, const SystemStep &step, ArrayRef<DataValue> inputs) {
    auto valueOf = [&](VariableId id) { return id < FirstInput ? state.own.values[id] : inputs[id - FirstInput]; };
    if (evaluate(step.guard, valueOf).scalar() == Rational())
      return;
    Run::Step taken;
    taken.programMove = moveOf(system, step, inputs);
    State next{cantFail(replayMove(system, state.own, taken.programMove)), {}, state.isBroken};
    for (size_t i = 0; i < watchers.size() && !state.isBroken; ++i)
      next.standings.push_back(watchers[i].statesAfter(state.standings[i], state.own, taken, next.own));
    const ProgramAction &action = transitionAt(system, step.movers.front()).action;
    Line line{system.labels->plainText(system.visible(action.label)).str(), {}, {}, step.movers.front().first % 3};
    std::vector<Rational> message;
    for (Term part : step.message)
      append_range(message, evaluate(part, valueOf).elements);
    ArrayRef<Rational> rest = message;
    if (action.message && action.communicates())
      for (const DataType &type : action.message->parameters)
        line.values.push_back(takeJson(type, rest));
    while (!action.message && !rest.empty())
      line.values.push_back(takeJson({}, rest));
    line.values.push_back(rest.empty() ? "null" : takeJson(*action.message->result, rest));
    state.edges->emplace_back(line, numberOf(next));
  }

  std::vector<Watcher> watchers;
  StringMap<size_t> numbers;
  std::map<Place, std::vector<SystemStep>> stepsAt;
};

enum class Order { Lines, Files, Clocks };

struct RandomLog {
  Order order;
  std::vector<Line> lines = {};

  bool isReady(size_t i, unsigned done) const {
    for (size_t j = 0; j < i; ++j)
      if (size_t node = lines[j].node;
          !(done >> j & 1) && (order == Order::Lines || node == lines[i].node ||
                               (order == Order::Clocks && lines[j].clock[node] <= lines[i].clock[node])))
        return false;
    return !(done >> i & 1);
  }

  /// The answer, and the most events that a run explains. `isSafe` is set if such a run cannot fail silently.
  std::pair<Said, size_t> searchIn(NaiveGraph &graph, bool &isSafe) const {
    std::set<std::tuple<size_t, unsigned, int>> seen;
    std::pair<Said, size_t> result(Said::Rejected, 0);
    auto fits = [](StringRef logged, StringRef value) { return logged == "null" || logged == value; };
    std::function<void(size_t, unsigned, int)> visit = [&](size_t state, unsigned done, int last) {
      if (!seen.emplace(state, done, last).second)
        return;
      result.second = std::max<size_t>(result.second, popcount(done));
      if (done + 1 == 1U << lines.size()) {
        result.first =
            graph.states[state].isBroken && result.first != Said::Accepted ? Said::Violating : Said::Accepted;
        isSafe = isSafe || !graph.mayFailSilently(state);
        return;
      }
      if (last >= 0 &&
          (!lines[last].state || graph.states[state].own.values[lines[last].state->first] == lines[last].state->second))
        return visit(state, done | 1U << last, -1);
      for (const auto &[line, next] : graph.edgesOf(state)) {
        if (graph.isUnseen(line))
          visit(next, done, last);
        for (int i = 0; last < 0 && i < std::ssize(lines); ++i)
          if (lines[i].action == line.action && isReady(i, done) &&
              std::ranges::equal(lines[i].values, line.values, fits))
            visit(next, done, i);
      }
    };
    for (size_t state = 0; state < graph.initials; ++state)
      visit(state, 0, -1);
    return result;
  }

  std::vector<std::string> texts(const ProgramSystem &system) const {
    std::vector<std::string> files(order == Order::Files ? 3 : 1);
    for (const Line &line : lines) {
      std::string text = R"({"action":")" + line.action + R"(","values":[)" +
                         join(ArrayRef(line.values).drop_back(), ",") + R"(],"result":)" + line.values.back();
      if (line.state)
        text +=
            R"(,"state":{")" + system.variables[line.state->first].name + "\":" + printValue(line.state->second) + "}";
      if (order == Order::Clocks)
        text += R"(,"clock":[)" + join(map_range(line.clock, itostr), ",") + "]";
      std::string &file = files[line.node % files.size()];
      file.insert(order == Order::Clocks ? 0 : file.size(), text + "}\n");
    }
    return files;
  }
};

RandomLog randomLog(NaiveGraph &graph, Order order, std::mt19937 &random) {
  RandomLog log{order};
  std::array<std::array<int, 3>, 3> clocks = {};
  ArrayRef<ProgramVariable> variables = graph.system.variables;
  bool hasStates = random() % 3 == 0 && !variables.empty();
  for (size_t state = random() % graph.initials, steps = 0;
       steps < 60 && log.lines.size() < 8 && !graph.edgesOf(state).empty(); ++steps) {
    auto [line, next] = graph.edgesOf(state)[random() % graph.edgesOf(state).size()];
    state = next;
    if (!graph.isUnseen(line)) {
      for (std::string &value : line.values)
        value = random() % 4 == 0 ? "null" : value;
      for (auto [own, other] : zip(clocks[line.node], clocks[random() % 3]))
        own = std::max(own, other);
      ++clocks[line.node][line.node];
      line.clock = clocks[line.node];
      log.lines.push_back(line);
    }
    if (!hasStates || log.lines.empty())
      continue;
    VariableId id = random() % variables.size();
    auto isAlike = [&](const ProgramVariable &other) { return other.name.ends_with(variables[id].name); };
    if (!variables[id].isScratch && variables[id].elementType.isNumeric() && variables[id].sort.length == 0 &&
        count_if(variables, isAlike) == 1)
      log.lines.back().state = {id, graph.states[state].own.values[id]};
  }
  return log;
}

void compare(const RandomLog &log, bool isRun, NaiveGraph &graph, logs::Follower &follower,
             std::map<Said, size_t> &tally) {
  std::vector<std::string> texts = log.texts(graph.system);
  SCOPED_TRACE(join(texts, "--\n"));
  std::vector<logs::LogSource> sources;
  sources.reserve(texts.size());
  for (const std::string &text : texts)
    sources.push_back({"log", text});
  bool isSafe = false;
  auto [answer, explained] = log.searchIn(graph, isSafe);
  if (graph.isTooLarge)
    return;
  logs::LogResult result = follower.follow(sources);
  ++tally[answer];
  EXPECT_FALSE(isRun && answer == Said::Rejected);
  if (answer == Said::Accepted && StringRef(result.reason).contains("must follow this event")) {
    EXPECT_FALSE(isSafe && result.answer == Said::Violating);
    return;
  }
  if (answer == Said::Accepted && StringRef(result.reason).contains("was not watched"))
    return;
  ASSERT_EQ(result.answer, answer) << result.reason;
  EXPECT_NE(result.certified, false);
  if (log.order == Order::Lines && answer == Said::Rejected) {
    EXPECT_EQ(result.line, explained + 1);
  }
}

/// Returns false if the model has no events, or if it is too large for the naive search.
bool compareOn(const std::string &text, std::mt19937 random, std::map<Said, size_t> &tally) {
  Budget budget;
  LoadedModel loaded(text, "random.fsp", {}, budget);
  const SystemModel *source = loaded.isLoaded() ? loaded.theModel().findSystem("S") : nullptr;
  Lowered<ProgramSystem> system =
      source && whyInfinite(*source).empty() ? lowerSystem(*source, loaded.lowering()) : notLowered();
  if (!system)
    return false;
  NaiveGraph graph(*system, watchersOf("S", loaded.lowering(), ConstraintReading::Urgent));
  std::unique_ptr<logs::Follower> follower;
  for (Order order : {Order::Lines, Order::Files, Order::Clocks}) {
    if (graph.isTooLarge)
      return false;
    RandomLog log = randomLog(graph, order, random), other = randomLog(graph, order, random);
    if (log.lines.empty() || other.lines.empty())
      continue;
    if (!follower && random() % 3 == 0)
      graph.unlogged = {other.lines.front().action};
    if (!follower) {
      logs::FollowOptions options{"S", graph.unlogged, {}, {}, /*certify=*/order == Order::Lines && random() % 2 == 0};
      options.nullMeaning = "null";
      follower = cantFail(logs::Follower::create(loaded.lowering(), options));
    }
    compare(log, /*isRun=*/true, graph, *follower, tally);
    Line &changed = log.lines[random() % log.lines.size()], &donor = other.lines[random() % other.lines.size()];
    changed = {donor.action, donor.values, donor.state, changed.node, changed.clock};
    compare(log, /*isRun=*/false, graph, *follower, tally);
  }
  return follower && !graph.isTooLarge;
}

TEST(Follow, AgreesWithANaiveSearch) {
  std::map<Said, size_t> tally;
  uint64_t wanted = test::systemsToTry(150);
  for (uint64_t seed = 0, models = 0; models < wanted && !HasFailure(); ++seed) {
    std::string text = seed % 8 == 0   ? test::randomProtocol(seed)
                       : seed % 2 == 0 ? test::randomModel(seed) + "\ncheck S satisfies P;\n"
                                       : test::randomSource(seed);
    text += "\n// tenon: allow absent-action\n"; // A random goal may watch an action that the system hides.
    SCOPED_TRACE("seed " + std::to_string(seed) + "\n" + text);
    models += compareOn(text, std::mt19937(seed), tally);
  }
  for (Said answer : {Said::Accepted, Said::Rejected, Said::Violating})
    EXPECT_GT(tally[answer], wanted / 10);
}

} // namespace
