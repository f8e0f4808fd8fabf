//===- LostCases.cpp - The cases that a fix avoids ------------------------===//

#include "LostCases.h"

#include "llvm/ADT/DenseMap.h"

using namespace llvm;

namespace tenon {

BitVector survivableStatementsOf(const EventGraph &graph) {
  auto isSafe = [&](StateId state) { return state != ErrorState && !graph.states[state].isViolation; };
  std::vector<ThreadSet> canRest;
  for (const EventGraph::State &state : graph.states)
    canRest.push_back(state.isQuiescent ? ~ThreadSet(0) : state.endedOrIdleThreads);
  BitVector survived(graph.statements.size());
  for (bool hasGrown = true; std::exchange(hasGrown, false);)
    for (StateId state = graph.states.size(); state-- > 0;)
      for (const EventGraph::Edge &edge : isSafe(state) ? graph.edgesOf(state) : ArrayRef<EventGraph::Edge>()) {
        if (!isSafe(edge.target))
          continue;
        hasGrown |= (canRest[edge.target] & ~canRest[state]) != 0;
        canRest[state] |= canRest[edge.target];
        if (const EventGraph::Step &step = graph.steps[edge.step]; step.threads & canRest[edge.target])
          for (uint32_t statement : step.statements)
            survived.set(statement);
      }
  return survived;
}

void reportLostFailingRunCode(const EventGraph &faulty, const BitVector &survived, const Occurrences &passing,
                              const Occurrences &version, Comparison &comparison) {
  auto runs = [](const Occurrences &side, StringRef code) {
    auto found = side.locationsByCode.find(code);
    return found != side.locationsByCode.end() && found->second.executedCount > 0;
  };
  std::vector<std::string> lost;
  for (unsigned number : survived.set_bits())
    if (const EventGraph::Statement &statement = faulty.statements[number];
        !runs(passing, statement.codeKey) && !runs(version, statement.codeKey))
      lost.push_back(statement.displayText);
  if (!lost.empty())
    comparison.addDifference(Difference::Kind::LostCase,
                             "only failing runs had this, and now no run has: " + joinFirstFew(lost));
}

FreeChoices::FreeChoices(const EventGraph &graph, const RunEvents &table) {
  // Ignore steps that signal, because the scheduler, not the thread, chooses which waiter wakes up.
  BitVector counts(graph.steps.size());
  for (auto [number, step] : enumerate(graph.steps))
    counts[number] = !step.isOptional && !step.isDuplicateChoice && none_of(step.events, [&](EventId id) {
      return table[id].kind == RunEvent::Kind::Synchronization && table[id].syncRole == RunEvent::SyncRole::Signals;
    });
  for (StateId state = 0; state < graph.states.size(); ++state) {
    SmallVector<const EventGraph::Step *, 8> offered;
    for (const EventGraph::Edge &edge : graph.edgesOf(state))
      if (counts[edge.step] && graph.steps[edge.step].threads)
        offered.push_back(&graph.steps[edge.step]);
    SmallDenseMap<ThreadSet, size_t, 8> alternatives;
    for (const EventGraph::Step *step : offered)
      maxAlternatives[step->threads] = std::max(maxAlternatives[step->threads], ++alternatives[step->threads]);
    for (const EventGraph::Step *step : offered) {
      // A step is part of a choice if its threads have another step, either alone or together with a partner.
      auto isRival = [&](const auto &group) {
        return group.first == step->threads ? group.second > 1 : (group.first & step->threads) == step->threads;
      };
      for (EventId id : any_of(alternatives, isRival) ? ArrayRef(step->events) : ArrayRef<EventId>())
        if (table[id].kind < RunEvent::Kind::Store)
          choosableActions.insert(id);
    }
  }
}

void FreeChoices::compareWith(const FreeChoices &version, const Occurrences &ofVersion, const RunEvents &table,
                              Comparison &comparison) const {
  for (EventId id : choosableActions)
    if (!ofVersion.events.contains(id) && !table[id].displayText.empty())
      return comparison.addDifference(Difference::Kind::LostCase, table.describeThreads(table[id].threads) +
                                                                      " can no longer choose `" +
                                                                      table[id].displayText + "`");
  for (auto [threads, count] : maxAlternatives)
    if (auto now = version.maxAlternatives.find(threads);
        count > 1 && (now == version.maxAlternatives.end() || now->second < count))
      return comparison.addDifference(Difference::Kind::LostCase, table.describeThreads(threads) +
                                                                      " could choose among " + std::to_string(count) +
                                                                      " steps, and now has fewer");
}

void reportUnreachedNewCode(const Occurrences &faulty, const Occurrences &version, Comparison &comparison) {
  std::vector<std::string> untested;
  for (const auto &[code, now] : version.locationsByCode)
    if (auto old = faulty.locationsByCode.find(code);
        old == faulty.locationsByCode.end() || (now.executedCount >= old->second.executedCount &&
                                                now.unexecutedTexts.size() > old->second.unexecutedTexts.size()))
      append_range(untested, map_range(now.unexecutedTexts, std::mem_fn(&StringRef::str)));
  if (!untested.empty())
    comparison.addDifference(Difference::Kind::LostCase,
                             "this never runs, so it is not checked: " + joinFirstFew(untested));
}

} // namespace tenon
