//===- tenon/Engines/Provers/ProgramCertificate.h - Invariants, checked again -===//

#ifndef TENON_ENGINES_PROVERS_PROGRAMCERTIFICATE_H
#define TENON_ENGINES_PROVERS_PROGRAMCERTIFICATE_H

#include "tenon/Core/Program/ProgramSystem.h"
#include "tenon/Core/Solver/Horn.h"

namespace tenon {

/// What is asked about a system.
enum class ReachabilityGoal {
  Violation, ///< Is an execution possible that violates (isViolation())?
  Deadlock,  ///< Is a state possible without a step, that is no successful termination (PlacesOfRest)?
};

/// A proof that the goal is unreachable. For each place it lists conditions over the system's variables, all of which
/// hold whenever an execution is there. Places that are not listed are never reached.
struct ProgramInvariant {
  struct Entry {
    Place place;
    std::vector<Lemma> lemmas;
  };
  std::vector<Entry> entries;
};

/// Checks by separate queries that the invariant holds initially, that every step preserves it, and that it excludes
/// the goal. The check shares only the composition (stepsFrom()) and Z3 with the engines. It does not assume that
/// variables stay within their ranges, but adds that to the invariant. Returns nullopt if the budget ends or a query is
/// too hard. It takes O(steps) queries.
std::optional<bool> certifyInvariant(const ProgramSystem &system, ReachabilityGoal goal,
                                     const ProgramInvariant &invariant, const Budget &budget);

/// Whether the environment has so few values to choose from that certifyStates() can try them all.
bool hasFewInputs(const ProgramSystem &system, uint64_t few = uint64_t(1) << 16);

/// Checks that the goal is unreachable by visiting all states with the interpreter of Program/Replay.h. Of the search
/// it shares only stepsFrom(), which proposes the moves, and liveVariables(). The system has few inputs and finitely
/// many states, whose numbers fit into 32 bits. It takes some microseconds a step, and returns nullopt if the budget
/// ends.
std::optional<bool> certifyStates(const ProgramSystem &system, ReachabilityGoal goal, const Budget &budget);

/// A line for each place where the invariant says something: `(Loop, Start): Client.pw > 999`. Conditions that print
/// long are cut.
std::vector<std::string> describeInvariant(const ProgramSystem &system, const ProgramInvariant &invariant);
/// The same for people, in the words of the source. It leaves out what the invariant says about bookkeeping.
std::vector<std::string> showInvariant(const ProgramSystem &system, const ProgramInvariant &invariant);

} // namespace tenon

#endif // TENON_ENGINES_PROVERS_PROGRAMCERTIFICATE_H
