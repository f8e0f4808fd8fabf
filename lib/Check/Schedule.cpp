//===- Schedule.cpp - Engines take turns ----------------------------------===//

#include "tenon/Check/Engine.h"

#include "tenon/Support/Host/Worker.h"
#include "tenon/Support/Problem.h"

#include <bit>
#include <cstring>

using namespace llvm;

namespace tenon {

//===----------------------------------------------------------------------===//
// Engines
//===----------------------------------------------------------------------===//

Verdict Finding::verdict() const {
  if (const auto *answer = std::get_if<Answer>(&found))
    return answer->verdict;
  const auto *safety = std::get_if<SafetySearch>(&found);
  const auto *progress = std::get_if<ProgressSearch>(&found);
  const auto *formula = std::get_if<AcceptanceSearch>(&found);
  if ((safety && (safety->error || safety->deadlock)) || (progress && !progress->sets.empty()) ||
      (formula && formula->found))
    return Verdict::Violated;
  bool isComplete = safety || (progress && !progress->reachesError) || (formula && !formula->reachesError);
  return isComplete && limit == Budget::Limit::None ? Verdict::Holds : Verdict::Unknown;
}

Expected<Finding> Engine::attempt(const Task &task, const Budget &budget) const {
  if (std::string why = obstacle(task); !why.empty())
    return problem(why);
  Expected<Finding> finding = run(task, budget);
  if (finding)
    finding->engine = this;
  return finding;
}

std::string Engine::refusal(Error obstacle) const {
  return ("the " + name + " method does not apply: " + toString(std::move(obstacle))).str();
}

void EngineTable::add(std::unique_ptr<const Engine> engine, ArrayRef<Turn> shares) {
  for (const Turn &turn : shares)
    turns.emplace_back(turn).engine = engine.get();
  rows.push_back(std::move(engine));
}

std::optional<Method> EngineTable::findMethod(StringRef name) const {
  if (name == "auto")
    return Method{.mayDivide = true};
  for (const Engine &engine : engines())
    if (!name.empty() && engine.name == name)
      return Method{.engine = &engine, .isBinding = true};
  return std::nullopt;
}

std::vector<StringRef> EngineTable::methodNames() const {
  std::vector<StringRef> names{"auto"};
  for (const Engine &engine : engines())
    if (!engine.name.empty())
      names.push_back(engine.name);
  return names;
}

//===----------------------------------------------------------------------===//
// The schedule
//===----------------------------------------------------------------------===//

namespace {

/// One run of a schedule.
class Tournament {
public:
  Tournament(const Task &task, const EngineTable &table, const Budget &budget) : task(task), budget(budget) {
    auto engines = table.engines();
    last = &*find_if(engines, [&](const Engine &engine) { return engine.obstacle(task).empty(); });
    copy_if(table.schedule(), std::back_inserter(turns), [&](const Turn &turn) {
      return (turn.stage != Turn::Stage::Glance || !std::holds_alternative<SafetyAim>(task.aim)) &&
             (task.method.mayDivide ? turn.stage == Turn::Stage::Race || turn.engine == last
                                    : turn.stage != Turn::Stage::Race) &&
             (task.maxStates == 0 || turn.states <= task.maxStates) && turn.engine != task.method.engine &&
             turn.engine->obstacle(task).empty();
    });
  }

  Finding run() {
    std::optional<Finding> finding = open();
    if (!finding && task.method.mayDivide)
      finding = race();
    if (!finding)
      finding = take({Turn::Stage::Opening, task.maxStates, 0, last}, budget);
    if (auto *safety = std::get_if<SafetySearch>(&finding->found)) {
      safety->error = known.error ? known.error : safety->error;
      safety->deadlock = known.deadlock ? known.deadlock : safety->deadlock;
    }
    return std::move(*finding);
  }

private:
  /// What a turn of a race has come to. It fits the answer of a worker.
  struct Outcome {
    Verdict verdict = Verdict::Unknown;
    Budget::Limit limit = Budget::Limit::None;
    std::optional<bool> certified;
    bool isAnswer = false;
  };

  static Outcome outcomeOf(const std::optional<Finding> &finding) {
    const auto *answer = finding ? std::get_if<Answer>(&finding->found) : nullptr;
    return finding ? Outcome{finding->verdict(), finding->limit, answer ? answer->certified : std::nullopt,
                             answer != nullptr}
                   : Outcome();
  }

  /// Returns nullopt if the engine meets an obstacle.
  std::optional<Finding> take(const Turn &turn, const Budget &outer) const {
    Task share = task;
    share.maxStates = turn.states;
    if (turn.seconds == 0)
      return expectedToStdOptional(turn.engine->attempt(share, outer));
    Budget limits;
    limits.inherit(outer);
    limits.limitTo(turn.seconds);
    return expectedToStdOptional(turn.engine->attempt(share, limits));
  }

  /// Takes the remaining turns from an engine.
  void dismiss(const Engine *engine) {
    erase_if(turns, [engine](const Turn &turn) { return turn.engine == engine; });
  }

  /// What an unfinished search has found is not looked for again.
  void keep(Finding &finding) {
    auto *safety = std::get_if<SafetySearch>(&finding.found);
    if (safety && safety->error) {
      known.error = safety->error;
      std::get<SafetyAim>(task.aim).wantError = false;
    }
    if (safety && safety->deadlock) {
      known.deadlock = safety->deadlock;
      std::get<SafetyAim>(task.aim).wantDeadlock = false;
    }
  }

  /// The glances and the opening. A violation that another engine finds waits for the remaining turns of the last one,
  /// whose runs are shortest.
  std::optional<Finding> open() {
    std::optional<Finding> violation, unfinished;
    for (Turn::Stage stage : {Turn::Stage::Glance, Turn::Stage::Opening})
      for (const Turn &turn : Schedule(turns)) {
        auto isOther = [&](const Turn &other) { return other.engine != last; };
        if (turn.stage != stage || (violation ? turn.engine != last : none_of(turns, isOther)))
          continue;
        std::optional<Finding> finding = take(turn, budget);
        if (!finding) {
          dismiss(turn.engine);
        } else if (turn.engine == last && finding->limit == Budget::Limit::States) {
          keep(*finding);
          unfinished = turn.states == task.maxStates ? std::move(finding) : std::nullopt;
        } else if (turn.engine == last) {
          return violation && finding->limit != Budget::Limit::None ? violation : finding;
        } else if (finding->limit == Budget::Limit::None) {
          if (finding->verdict() != Verdict::Violated)
            return finding;
          violation = std::move(finding);
        }
      }
    return violation ? violation : unfinished;
  }

  /// Takes the turns of a round here, until one has a verdict.
  std::vector<Outcome> takeInOrder(ArrayRef<Turn> round, std::optional<Finding> &latest) const {
    std::vector<Outcome> outcomes;
    while (outcomes.size() < round.size() && budget.exceeded() == Budget::Limit::None &&
           (outcomes.empty() || outcomes.back().verdict == Verdict::Unknown))
      outcomes.push_back(outcomeOf(latest = take(round[outcomes.size()], budget)));
    return outcomes;
  }

  /// The same in so many workers at a time, which share the memory. A proof ends the round at once, and a violation
  /// when the turns before it have ended.
  std::vector<Outcome> takeInWorkers(ArrayRef<Turn> round, size_t slots) {
    constexpr int PollMilliseconds = 50;
    std::vector<Outcome> outcomes(round.size(), {.limit = Budget::Limit::States, .certified = {}});
    std::vector<std::pair<size_t, std::unique_ptr<Worker>>> running;
    for (size_t next = 0, end = round.size(); budget.exceeded() == Budget::Limit::None;) {
      for (; next < end && running.size() < slots; ++next) {
        std::unique_ptr<Worker> worker = Worker::start([&] {
          Budget share;
          share.inherit(budget, 1.0 / static_cast<double>(slots));
          task.jobs = 1;
          auto bytes = std::bit_cast<std::array<char, sizeof(Outcome)>>(outcomeOf(take(round[next], share)));
          return std::string(bytes.begin(), bytes.end());
        });
        if (worker)
          running.emplace_back(next, std::move(worker));
        else
          outcomes[next].limit = Budget::Limit::Memory;
      }
      if (running.empty())
        break;
      auto workers = to_vector(map_range(running, [](const auto &entry) { return entry.second.get(); }));
      std::optional<size_t> ended = Worker::waitForAny(workers, PollMilliseconds);
      if (!ended)
        continue;
      size_t turn = running[*ended].first;
      outcomes[turn] = {};
      if (const std::optional<std::string> &bytes = workers[*ended]->answer())
        std::memcpy(&outcomes[turn], bytes->data(), sizeof(Outcome));
      if (outcomes[turn].verdict != Verdict::Unknown)
        end = outcomes[turn].verdict == Verdict::Holds ? 0 : turn;
      erase_if(running, [&](const auto &entry) { return entry.first == turn || entry.first >= end; });
    }
    return outcomes;
  }

  /// Leaves out what another winner would not have told alike.
  static Finding asWinner(const Engine *engine, const Outcome &outcome, std::optional<Finding> finding) {
    Finding result{SafetySearch()};
    result.engine = engine;
    if (outcome.isAnswer) {
      auto &answer = result.found.emplace<Answer>();
      answer.verdict = outcome.verdict;
      answer.certified = outcome.certified;
      if (auto *whole = finding ? std::get_if<Answer>(&finding->found) : nullptr; whole && whole->counterexample) {
        answer.counterexample = std::move(whole->counterexample);
        answer.reason = whole->reason;
      }
    } else if (finding) {
      std::get<SafetySearch>(result.found).error = std::get<SafetySearch>(finding->found).error;
    }
    return result;
  }

  /// Only safety is asked by division. An engine whose share of the memory is too small waits until the others have
  /// given up, and then gets all of it.
  Finding race() {
    constexpr uint64_t Growth = 4, ManyStates = uint64_t(1) << 60;
    constexpr double ManySeconds = 1e9;
    erase_if(turns, [](const Turn &turn) { return turn.stage != Turn::Stage::Race; });
    Schedule crowded;
    size_t jobs = hasWorkers() ? task.jobs : 1;
    while (!turns.empty() && budget.exceeded() == Budget::Limit::None) {
      size_t slots = std::min(jobs, turns.size());
      std::optional<Finding> finding;
      std::vector<Outcome> outcomes = slots > 1 ? takeInWorkers(turns, slots) : takeInOrder(turns, finding);
      Schedule round = std::exchange(turns, {});
      for (auto [turn, outcome] : zip(round, outcomes)) {
        if (outcome.verdict == Verdict::Violated && !finding) // A worker tells only that there is a run.
          outcome = outcomeOf(finding = take({turn.stage, turn.states, 0, turn.engine}, budget));
        if (outcome.verdict != Verdict::Unknown)
          return asWinner(turn.engine, outcome, std::move(finding));
        turn.states = std::min(turn.states, ManyStates) * Growth;
        turn.seconds = std::min(turn.seconds * Growth, ManySeconds);
        if (outcome.limit == Budget::Limit::States || outcome.limit == Budget::Limit::Time)
          turns.push_back(turn);
        else if (outcome.limit == Budget::Limit::Memory && slots > 1)
          crowded.push_back(turn);
      }
      if (turns.empty()) {
        std::swap(turns, crowded);
        jobs = 1;
      }
    }
    SafetySearch undecided;
    undecided.limit = budget.causeOfFailure();
    return {.found = undecided, .limit = undecided.limit, .engine = last};
  }

  Task task;
  const Budget &budget;
  const Engine *last; ///< It answers where no turn does.
  Schedule turns;     ///< Those that apply, and whose engines may still answer.
  SafetySearch known;
};

} // namespace

Finding decide(const Task &given, const EngineTable &table, const Budget &budget) {
  Task task = given;
  task.engines = &table;
  const Engine *named = task.method.engine;
  if (!named)
    return Tournament(task, table, budget).run();
  Expected<Finding> attempt = named->attempt(task, budget);
  if (attempt)
    return std::move(*attempt);
  Finding finding = Tournament(task, table, budget).run();
  finding.notes.push_back(named->refusal(attempt.takeError()));
  return finding;
}

} // namespace tenon
