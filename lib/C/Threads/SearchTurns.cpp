//===- SearchTurns.cpp - Alternating exact and abstract searches ----------===//

#include "SearchTurns.h"

#include <list>

using namespace llvm;

namespace tenon::seq::threads {

namespace {

class CoarseSearch {
public:
  CoarseSearch(const StepMachine &exact, Precision precision, bool isSymmetric, const SourceMgr &sources,
               const Budget &budget)
      : machine(exact.program, exact.options, precision, isSymmetric), exactMachine(exact),
        search(machine, sources, budget) {}

  /// Works on the goals that the exact search has not decided. Returns true if further turns would be useless.
  bool takeTurn(Work work, InterleavingSearch &exact, Proofs &proofs);
  /// Returns true if nothing seen so far suggests that this search will fail to prove all wanted goals.
  bool isPromising() const {
    return !hasObjection && saves() && machine.isSymmetric && machine.precision == Precision::Tested;
  }

  StepMachine machine;

private:
  static constexpr double FewTwins = 0.1;
  bool saves() const {
    return machine.isSymmetric ? search.twinStateFraction() >= FewTwins : machine.hasIgnoredNumbers || exactMachine.gap;
  }
  bool isFutile() const;
  void settle(InterleavingSearch &exact, Proofs &proofs);

  const StepMachine &exactMachine;
  InterleavingSearch search;
  bool hasObjection = false;
};

} // namespace

BitVector reachedStatements(const StepMachine &machine) {
  BitVector reached;
  for (Address start : machine.code.statements)
    reached.push_back(start != None && machine.visited[start]);
  return reached;
}

void CoarseSearch::settle(InterleavingSearch &exact, Proofs &proofs) {
  auto prove = [&](CheckKind kind, bool holds, bool &isWanted) {
    if (holds && std::exchange(isWanted, false))
      proofs[kind] = {search.statistics,          machine.isSymmetric, machine.firstWeakOrder,
                      reachedStatements(machine), search.mayEnd,       machine.hasFailedAttempt};
  };
  prove(CheckKind::Safety, !search.fault && !machine.mayHideFault(), exact.wantsFault);
  prove(CheckKind::Race, !search.race, exact.wantsRace);
  prove(CheckKind::Deadlock, !search.deadlock && !machine.mayHideDeadlock, exact.wantsDeadlock);
  exact.races.intendedObjects.merge(search.races.intendedObjects);
  if (!search.decidesStuck()) {
    prove(CheckKind::Stuck, exact.wantsStuck && !exact.stuck && search.excludesTraps(), exact.wantsStuck);
  } else if (!search.deadlock) {
    // The abstraction has added no runs, so this search decides `stuck` for the program itself.
    prove(CheckKind::Stuck, !search.stuck, exact.wantsStuck);
    exact.busyLoop = search.busyLoop;
    exact.hasNoRun = search.hasNoRun;
  }
}

bool CoarseSearch::isFutile() const {
  constexpr uint64_t SampleOfNumbers = 2'000, SampleOfTwins = 300;
  return !saves() && (machine.isSymmetric ? search.statistics.states > SampleOfTwins
                                          : search.examinedStateCount() > SampleOfNumbers);
}

bool CoarseSearch::takeTurn(Work work, InterleavingSearch &exact, Proofs &proofs) {
  constexpr Work Parts = 4;
  // If the exact search has skipped values of some number (a Gap), a branch probably tests that number. Only the most abstract search can then prove safety, so it may try too.
  bool mayKeepDoubts = machine.precision == Precision::Tested || exactMachine.gap;
  search.wantsFault = exact.wantsFault && !exact.fault && (mayKeepDoubts || !machine.mayHideFault());
  search.wantsRace = exact.wantsRace && !exact.race;
  search.wantsDeadlock = exact.wantsDeadlock && !exact.deadlock && !machine.mayHideDeadlock;
  search.wantsStuck = exact.wantsStuck && !exact.stuck && !exact.deadlock && !machine.mayHideDeadlock;
  for (Work part = 0; part < Parts && !search.isOver() && (machine.isSymmetric || !isFutile()); ++part)
    search.advance(work / Parts);
  if (search.stuck && !exact.stuck)
    exact.stuck = search.stuck;
  hasObjection = (search.fault && !exact.fault) || (search.race && !exact.race) || (search.deadlock && !exact.deadlock);
  if (search.isComplete && !machine.gap) {
    settle(exact, proofs);
    // Now that the other goals have been tried, make concrete the ignored numbers that could hide a fault. Only safety depends on them.
    if (mayKeepDoubts && exact.wantsFault && !exact.fault && !search.fault)
      machine.refinePossibleFaults();
    if (machine.hasRefined)
      search.reopen();
  }
  return search.isOver() || isFutile();
}

Proofs searchInTurns(InterleavingSearch &exact, const StepMachine &machine, const SourceMgr &sources,
                     const Budget &budget) {
  constexpr Work Turn = 200 * WorkPerMillisecond, ShareOfCoarse = 4, PatienceAfterProof = 10, PartsOfFirstTurn = 20;
  constexpr size_t FewestEqual = 3, SeveralEqual = 5, ManyEqual = 9;
  constexpr Work LongSearch = 3 * Turn;
  Budget silent;
  silent.inherit(budget);
  std::list<CoarseSearch> coarse;
  bool hasSymmetric = false;
  Proofs proofs;
  exact.wantsStuck = machine.options.wantsStuck;
  for (Work spent = 0, last = WorkMeter::Endless;; spent += Turn) {
    // End the exact search's first turn early if it has to skip some runs (a Gap), since only the abstract searches can then prove a goal.
    for (Work part = 0; part < PartsOfFirstTurn && (part == 0 || spent || !machine.gap); ++part)
      exact.advance(Turn / PartsOfFirstTurn);
    if (machine.options.isSafetyDecided && machine.options.isSafetyDecided())
      exact.wantsFault = false;
    bool hasFinding = exact.fault || exact.race || exact.deadlock || exact.stuck || machine.gap;
    if (std::optional<Work> more = machine.options.workAfterFinding;
        more && (hasFinding || !proofs.empty() || !exact.wantsFault))
      last = std::min(last, spent + *more * (hasFinding ? 1 : PatienceAfterProof));
    if ((exact.isComplete && !machine.gap) || spent >= last)
      return proofs;
    size_t equal = machine.maxThreadsPerRoutine();
    auto begin = [&](bool isSymmetric) {
      for (Precision precision : {Precision::Tested, Precision::Needed})
        coarse.emplace_back(machine, precision, isSymmetric, sources, silent);
    };
    if (spent == 0)
      begin(/*isSymmetric=*/false);
    // With few identical threads, symmetry reduction pays only if the search is long.
    bool isDue =
        equal >= SeveralEqual || (equal >= FewestEqual && (spent >= LongSearch || hasFinding || exact.isOver()));
    if (isDue && !std::exchange(hasSymmetric, true))
      begin(/*isSymmetric=*/true);
    for (auto one = coarse.begin(); one != coarse.end();) {
      // Steps cost more with symmetry reduction. So an abstract search without it gets at least one turn, and then
      // pauses while the symmetric search of the same precision runs.
      bool waits =
          spent && any_of(coarse, [&](const CoarseSearch &other) {
            return &other != &*one && other.machine.isSymmetric && other.machine.precision == one->machine.precision;
          });
      // With more identical threads, the exact search is less likely to finish, so a promising abstract search gets more work.
      Work share = exact.isOver() ? Turn : Turn / ShareOfCoarse;
      if (one->isPromising())
        share <<= std::clamp(equal, FewestEqual, ManyEqual) - FewestEqual;
      // After a violation, all searches share the remaining ThreadOptions::workAfterFinding.
      if (!waits && last != WorkMeter::Endless && (exact.fault || exact.race || exact.deadlock || exact.stuck)) {
        share = std::min(share, last - std::min(last, spent));
        last -= share;
      }
      one = !waits && one->takeTurn(share, exact, proofs) ? coarse.erase(one) : std::next(one);
    }
    if (exact.isOver() && coarse.empty())
      return proofs;
  }
}

} // namespace tenon::seq::threads
