//===- RowSweeps.cpp - Parallel proofs of liveness ------------------------===//

#include "RowSweeps.h"

#include "tenon/Support/Tuning.h"

#include <random>

namespace tenon::detail {

inline bool RowSweeps::hasSuccessorMarked(Row row, Mark value) const {
  return std::ranges::any_of(row, [&](StateId target) { return mark(target) == value; });
}

/// Visits each state `s` with the mark `from`, and sets its mark to `rule(s, successors)`. Returns the number of
/// changes.
template <typename Rule> uint64_t RowSweeps::sweep(Mark from, Rule rule) {
  hasGivenUp = hasGivenUp || work > tuning::MaxLivenessSweepReadsPerState * marks.size() ||
               budget.exceeded() != Budget::Limit::None;
  if (hasGivenUp)
    return 0;
  std::atomic<uint64_t> allRead = 0, allChanged = 0;
  rows.forEach(backwards, [&](StoredRows::Segment segment) {
    uint64_t read = 0, changed = 0;
    for (StateId k = 0; k < segment.count; ++k) {
      StateId s = segment.first + (backwards ? segment.count - 1 - k : k);
      if (mark(s) != from)
        continue;
      ++read;
      if (Mark next = rule(s, segment.row(s)); next != from) {
        setMark(s, next);
        ++changed;
      }
    }
    if (read != 0) {
      allRead += read;
      allChanged += changed;
    }
  });
  // Skipping a state is charged as an eighth of the work of reading its successor list.
  work += allRead + marks.size() / 8;
  return allChanged;
}

/// Sweeps until nothing changes. The direction alternates, so that long paths of either direction take few sweeps.
template <typename Rule> void RowSweeps::sweepToFixpoint(Mark from, Rule rule) {
  for (backwards = true; sweep(from, rule) != 0;)
    backwards = !backwards;
}

/// Clears (rules out) the states without successors, and all states that can reach a cleared state. A terminal SCC is
/// closed under successors, so none of these states is in a violating one.
void RowSweeps::clearPredecessors() {
  sweepToFixpoint(Undecided, [&](StateId, Row row) {
    return row.empty() || hasSuccessorMarked(row, Cleared) ? Cleared : Undecided;
  });
}

/// Marks the waiting states as reached, along with all undecided states that are reachable from them through undecided
/// ones.
void RowSweeps::markReachable() {
  sweepToFixpoint(Waiting, [&](StateId, Row row) {
    // A data race can mark a reached state as waiting again, which is harmless.
    for (StateId target : row)
      if (mark(target) == Undecided)
        setMark(target, Waiting);
    return Reached;
  });
}

/// Rules out the states that are not reachable from an accepting state through undecided states.
void RowSweeps::keepReachableFromAccepting(StateTest isAccepting) {
  sweep(Undecided, [&](StateId s, Row) { return isAccepting(s) ? Waiting : Undecided; });
  markReachable();
  sweep(Undecided, [](StateId, Row) { return Cleared; });
  sweep(Reached, [](StateId, Row) { return Undecided; });
}

/// Rules out the states that cannot reach an accepting state through undecided states.
void RowSweeps::keepReachingAccepting(StateTest isAccepting) {
  sweep(Undecided, [&](StateId s, Row) { return isAccepting(s) ? Undecided : Waiting; });
  sweepToFixpoint(Waiting, [&](StateId, Row row) { return hasSuccessorMarked(row, Undecided) ? Undecided : Waiting; });
  sweep(Waiting, [](StateId, Row) { return Cleared; });
}

std::optional<StateId> RowSweeps::findUndecided() const {
  for (StateId s = 0; s < marks.size(); ++s)
    if (mark(s) == Undecided && rows.find(s))
      return s;
  return std::nullopt;
}

/// Returns a random path from `start`, which is likely to enter a terminal SCC. Neither ERROR nor a state without
/// successors may be reachable from `start`.
std::vector<StateId> RowSweeps::randomPath(StateId start) const {
  std::minstd_rand random(start);
  std::vector<StateId> path{start};
  while (path.size() < 2 + rows.size() / 256) {
    Row row = rows.find(path.back())->row(path.back());
    path.push_back(row[random() % row.size()]);
  }
  return path;
}

/// Returns all states that are reachable from `start`. They must all be undecided.
std::vector<StateId> RowSweeps::reachableStates(StateId start) {
  setMark(start, Waiting);
  markReachable();
  std::vector<StateId> members;
  for (StateId s = 0; s < marks.size(); ++s) {
    if (mark(s) == Reached) {
      members.push_back(s);
      setMark(s, Undecided);
    }
  }
  return members;
}

/// Repeatedly picks a pivot state at the end of a random path. If the pivot is in a terminal SCC, that SCC consists of
/// the states reachable from it. A second random path from the pivot often shows enough of them for `isHarmless` to
/// accept, without visiting them all.
bool RowSweeps::proveTerminalSetsHarmless(bool mayStop, SetTest isHarmless) {
  bool stops = sweep(Undecided, [](StateId, Row row) { return row.empty() ? Cleared : Undecided; }) != 0;
  if (stops && !mayStop)
    return false;
  if (stops || rows.reachesError())
    clearPredecessors();
  while (!hasGivenUp) {
    std::optional<StateId> start = findUndecided();
    if (!start)
      return true;
    std::vector<StateId> path = randomPath(*start);
    if (!isHarmless(randomPath(path.back()), false)) {
      std::vector<StateId> members = reachableStates(path.back());
      if (hasGivenUp || !isHarmless(members, true))
        return false;
      work += 8 * members.size();
    }
    for (StateId s : path)
      setMark(s, Cleared);
    clearPredecessors();
  }
  return false;
}

bool RowSweeps::excludeAcceptingSets(StateTest isAccepting) {
  keepReachingAccepting(isAccepting);
  clearPredecessors();
  return !hasGivenUp && !findUndecided();
}

/// Uses the OWCTY algorithm (Fisler, Fraer, Kamhi, Vardi, Yang, "Is There a Best Symbolic Cycle-Detection Algorithm?",
/// 2001).
bool RowSweeps::excludeAcceptingCycles(StateTest isAccepting) {
  auto trim = [&](StateId, Row row) { return hasSuccessorMarked(row, Undecided) ? Undecided : Cleared; };
  keepReachableFromAccepting(isAccepting);
  for (keepReachingAccepting(isAccepting); sweep(Undecided, trim) != 0; keepReachingAccepting(isAccepting))
    sweepToFixpoint(Undecided, trim);
  return !hasGivenUp && !findUndecided();
}

} // namespace tenon::detail
