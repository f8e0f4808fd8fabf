//===- tenon/Check/Goals/ProgramWalks.h - Random walks with finite data ---===//

#ifndef TENON_CHECK_GOALS_PROGRAMWALKS_H
#define TENON_CHECK_GOALS_PROGRAMWALKS_H

#include "tenon/Core/Program/TraceFormula.h"
#include "tenon/Core/Search/Walk.h"

namespace tenon {

/// Performs random walks (Search/Walkable.h) through the concrete states of programs, so that no component is ever
/// enumerated. Inputs and arbitrary initial values are drawn at random. A step is not taken if a value would need more
/// than 32 bits. If these walks find nothing early and steps have few inputs, most of the work goes to SteeredWalks.
class ProgramWalks {
public:
  /// The walks look for a deadlock if `wantsDeadlock`, and otherwise for a violation. Requires
  /// FiniteStates::canEnumerate().
  ProgramWalks(const ProgramSystem &system, bool wantsDeadlock, uint64_t seed, const Budget &budget);
  ~ProgramWalks();

  /// Continues the walks as Walker::run() does, and returns a shortened run to the fault if one is found. If
  /// `shortening` is given, the work after finding the fault is charged to that budget instead of the constructor's.
  std::optional<ProgramRun> run(Work until, bool stopsWhenStale = false, const Budget *shortening = nullptr);
  WalkCounts counts() const;

private:
  struct Walks;
  std::unique_ptr<Walks> walks;
};

/// Shortens a run to a deadlock or violation, as is done for a random walk. Takes at most a few tenths of a second.
ProgramRun shortenRun(const ProgramSystem &system, bool isDeadlock, ProgramRun run, const Budget &budget);

} // namespace tenon

#endif // TENON_CHECK_GOALS_PROGRAMWALKS_H
