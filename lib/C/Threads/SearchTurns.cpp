//===- SearchTurns.cpp - The exact search, and two with fewer numbers -----===//

#include "SearchTurns.h"

#include <list>

using namespace llvm;

namespace tenon::seq::threads {

namespace {

struct CoarseSearch {
  CoarseSearch(const Machine &exact, Precision precision, const SourceMgr &sources, const Budget &budget)
      : machine(exact.program, exact.options, precision), search(machine, sources, budget) {}

  /// Works on the goals that the exact search still wants, and returns whether more turns are of no use.
  bool takeTurn(Work work, InterleavingSearch &exact, Proofs &proofs) {
    search.wantsFault = exact.wantsFault && !exact.fault && !machine.mayHideFault;
    search.wantsRace = exact.wantsRace && !exact.race;
    search.wantsDeadlock = exact.wantsDeadlock && !exact.deadlock;
    search.advance(work);
    auto settle = [&](CheckKind kind, bool holds, bool &isWanted) {
      if (holds && search.isComplete && !machine.gap && std::exchange(isWanted, false))
        proofs[kind] = search.statistics;
    };
    settle(CheckKind::Safety, !search.fault && !machine.mayHideFault, exact.wantsFault);
    settle(CheckKind::Race, !search.race, exact.wantsRace);
    settle(CheckKind::Deadlock, !search.deadlock, exact.wantsDeadlock);
    constexpr uint64_t ManyStates = 10'000;
    return search.isOver() || (!machine.hasIgnored && search.statistics.states > ManyStates);
  }

  Machine machine;
  InterleavingSearch search;
};

} // namespace

Proofs searchInTurns(InterleavingSearch &exact, const Machine &machine, const SourceMgr &sources,
                     const Budget &budget) {
  constexpr Work Turn = 200 * WorkPerMillisecond, ShareOfCoarse = 4, PatienceAfterProof = 10;
  Budget silent;
  silent.inherit(budget);
  std::list<CoarseSearch> coarse;
  Proofs proofs;
  for (Work spent = 0, last = WorkMeter::Endless;; spent += Turn) {
    exact.advance(Turn);
    if (machine.options.isSafetyDecided && machine.options.isSafetyDecided())
      exact.wantsFault = false;
    bool hasFinding = exact.fault || exact.race || exact.deadlock || machine.gap;
    if (std::optional<Work> more = machine.options.workAfterFinding;
        more && (hasFinding || !proofs.empty() || !exact.wantsFault))
      last = std::min(last, spent + *more * (hasFinding ? 1 : PatienceAfterProof));
    if ((exact.isComplete && !machine.gap) || spent >= last)
      return proofs;
    if (spent == 0)
      for (Precision precision : {Precision::Needed, Precision::Tested})
        coarse.emplace_back(machine, precision, sources, silent);
    coarse.remove_if(
        [&](CoarseSearch &one) { return one.takeTurn(exact.isOver() ? Turn : Turn / ShareOfCoarse, exact, proofs); });
    if (exact.isOver() && coarse.empty())
      return proofs;
  }
}

} // namespace tenon::seq::threads
