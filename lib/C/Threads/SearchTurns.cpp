//===- SearchTurns.cpp - Alternating exact and abstract searches ----------===//

#include "SearchTurns.h"

#include "tenon/Support/Tuning.h"

#include <list>

using namespace llvm;

namespace tenon::seq::threads {

namespace {

class AbstractSearch {
public:
  AbstractSearch(const StepMachine &exact, Precision precision, bool isSymmetric, const SourceMgr &sources,
                 const Budget &budget)
      : machine(exact.program, exact.options, precision, isSymmetric), exactMachine(exact),
        search(machine, sources, budget) {}

  /// Works on the goals that the exact search has not decided. Returns true if further turns would be useless.
  bool takeTurn(Work work, InterleavingSearch &exact, Proofs &proofs);
  /// Returns true if nothing seen so far suggests that this search will fail to prove all wanted goals.
  bool isPromising() const {
    return !hasUnconfirmedViolation && reducesStates() && machine.isSymmetric &&
           machine.precision == Precision::BranchConditions;
  }

  StepMachine machine;

private:
  bool reducesStates() const {
    return machine.isSymmetric ? search.identicalThreadFraction() >= tuning::MinIdenticalThreadFraction
                               : machine.hasIgnoredNumbers || exactMachine.gap;
  }
  bool isFutile() const;
  void recordProvedGoals(InterleavingSearch &exact, Proofs &proofs);

  const StepMachine &exactMachine;
  InterleavingSearch search;
  bool hasUnconfirmedViolation = false;
};

} // namespace

BitVector reachedStatements(const StepMachine &machine) {
  BitVector reached;
  for (Address start : machine.code.addressOfStatement)
    reached.push_back(start != None && machine.wasInstructionExecuted[start]);
  return reached;
}

void AbstractSearch::recordProvedGoals(InterleavingSearch &exact, Proofs &proofs) {
  auto prove = [&](CheckKind kind, bool holds, bool &isWanted) {
    if (holds && std::exchange(isWanted, false))
      proofs[kind] = {search.statistics,          machine.isSymmetric,  machine.firstWeakOrderAccess,
                      reachedStatements(machine), search.programMayEnd, machine.hasFailedTryLock};
  };
  prove(CheckKind::Safety, !search.fault && !machine.mayHideFault(), exact.checksFaults);
  prove(CheckKind::Race, !search.race, exact.checksRaces);
  prove(CheckKind::Deadlock, !search.deadlock && !machine.mayHideDeadlock, exact.checksDeadlocks);
  exact.races.objectsWithIntendedRaces.merge(search.races.objectsWithIntendedRaces);
  if (!search.decidesStuckGoal()) {
    prove(CheckKind::Stuck, exact.checksStuckThreads && !exact.stuckThread && search.provesNoStuckThread(),
          exact.checksStuckThreads);
  } else if (!search.deadlock) {
    // The abstraction has added no runs, so this search decides `stuck` for the program itself.
    prove(CheckKind::Stuck, !search.stuckThread, exact.checksStuckThreads);
    exact.possiblyHangingLoop = search.possiblyHangingLoop;
    exact.allRunsFailAssumption = search.allRunsFailAssumption;
  }
}

bool AbstractSearch::isFutile() const {
  return !reducesStates() && (machine.isSymmetric ? search.statistics.states > tuning::SymmetricSearchTrialStates
                                                  : search.examinedStateCount() > tuning::AbstractSearchTrialStates);
}

bool AbstractSearch::takeTurn(Work work, InterleavingSearch &exact, Proofs &proofs) {
  // If the exact search has skipped values of some number (a Gap), a branch probably tests that number. Only the most
  // abstract search can then prove safety, so it may try too.
  bool mayKeepDoubts = machine.precision == Precision::BranchConditions || exactMachine.gap;
  search.checksFaults = exact.checksFaults && !exact.fault && (mayKeepDoubts || !machine.mayHideFault());
  search.checksRaces = exact.checksRaces && !exact.race;
  search.checksDeadlocks = exact.checksDeadlocks && !exact.deadlock && !machine.mayHideDeadlock;
  search.checksStuckThreads =
      exact.checksStuckThreads && !exact.stuckThread && !exact.deadlock && !machine.mayHideDeadlock;
  for (Work part = 0; part < tuning::SlicesPerAbstractTurn && !search.isOver() && (machine.isSymmetric || !isFutile());
       ++part)
    search.advance(work / tuning::SlicesPerAbstractTurn);
  if (search.stuckThread && !exact.stuckThread)
    exact.stuckThread = search.stuckThread;
  hasUnconfirmedViolation =
      (search.fault && !exact.fault) || (search.race && !exact.race) || (search.deadlock && !exact.deadlock);
  if (search.isComplete && !machine.gap) {
    recordProvedGoals(exact, proofs);
    // Now that the other goals have been tried, make concrete the ignored numbers that could hide a fault. Only safety
    // depends on them.
    if (mayKeepDoubts && exact.checksFaults && !exact.fault && !search.fault)
      machine.refinePossibleFaults();
    if (machine.hasRefined)
      search.restartAfterRefinement();
  }
  return search.isOver() || isFutile();
}

Proofs alternateSearches(InterleavingSearch &exact, const StepMachine &machine, const SourceMgr &sources,
                         const Budget &budget) {
  constexpr Work LongSearch = 3 * tuning::ExactThreadSearchTurn;
  Budget silent;
  silent.inherit(budget);
  std::list<AbstractSearch> coarse;
  bool hasSymmetric = false;
  Proofs proofs;
  exact.checksStuckThreads = machine.options.checksStuckThreads;
  for (Work spent = 0, last = WorkMeter::Unlimited;; spent += tuning::ExactThreadSearchTurn) {
    // End the exact search's first turn early if it has to skip some runs (a Gap), since only the abstract searches can
    // then prove a goal.
    for (Work part = 0; part < tuning::SlicesPerExactTurn && (part == 0 || spent || !machine.gap); ++part)
      exact.advance(tuning::ExactThreadSearchTurn / tuning::SlicesPerExactTurn);
    if (machine.options.isSafetyDecided && machine.options.isSafetyDecided())
      exact.checksFaults = false;
    bool hasFinding = exact.fault || exact.race || exact.deadlock || exact.stuckThread || machine.gap;
    if (std::optional<Work> more = machine.options.workAfterFinding;
        more && (hasFinding || !proofs.empty() || !exact.checksFaults))
      last = std::min(last, spent + *more * (hasFinding ? 1 : tuning::WorkFactorAfterThreadProof));
    if ((exact.isComplete && !machine.gap) || spent >= last)
      return proofs;
    size_t equal = machine.maxThreadsPerRoutine();
    auto begin = [&](bool isSymmetric) {
      for (Precision precision : {Precision::BranchConditions, Precision::IndicesOnly})
        coarse.emplace_back(machine, precision, isSymmetric, sources, silent);
    };
    if (spent == 0)
      begin(/*isSymmetric=*/false);
    // With few identical threads, symmetry reduction pays only if the search is long.
    bool isDue = equal >= tuning::MinThreadsForEarlySymmetry ||
                 (equal >= tuning::MinThreadsForSymmetry && (spent >= LongSearch || hasFinding || exact.isOver()));
    if (isDue && !std::exchange(hasSymmetric, true))
      begin(/*isSymmetric=*/true);
    for (auto one = coarse.begin(); one != coarse.end();) {
      // Steps cost more with symmetry reduction. So an abstract search without it gets at least one turn, and then
      // pauses while the symmetric search of the same precision runs.
      bool waits =
          spent && any_of(coarse, [&](const AbstractSearch &other) {
            return &other != &*one && other.machine.isSymmetric && other.machine.precision == one->machine.precision;
          });
      // With more identical threads, the exact search is less likely to finish, so a promising abstract search gets
      // more work.
      Work share =
          exact.isOver() ? tuning::ExactThreadSearchTurn : tuning::ExactThreadSearchTurn / tuning::AbstractTurnDivisor;
      if (one->isPromising())
        share <<= std::clamp(equal, tuning::MinThreadsForSymmetry, tuning::MaxThreadsForLongerTurns) -
                  tuning::MinThreadsForSymmetry;
      // After a violation, all searches share the remaining ThreadOptions::workAfterFinding.
      if (!waits && last != WorkMeter::Unlimited &&
          (exact.fault || exact.race || exact.deadlock || exact.stuckThread)) {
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
