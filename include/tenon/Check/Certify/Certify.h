//===- tenon/Check/Certify/Certify.h - The independent checker ------------===//
//
// These functions check verdicts again from the definitions, for `--certify`. The interpreter of Search/Interpreter.h
// enumerates the configurations of the network, and formulas are evaluated as written. No code is shared with the
// searches or with the translation of formulas to automata. The check is slow: tens of thousands of configurations a
// second.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CHECK_CERTIFY_CERTIFY_H
#define TENON_CHECK_CERTIFY_CERTIFY_H

#include "tenon/Core/Search/ThreadSearch.h"
#include "tenon/Front/Sema/Model.h"

#include <optional>

namespace tenon {

/// The maximum number of configurations (network states) for which verdicts on progress and formulas are certified.
constexpr size_t MaxCertifiedConfigurations = 20000;

/// Checks that no reachable state of the network has the outcome (Deadlock or Error). Returns nullopt if the budget
/// ends.
std::optional<bool> certifyAbsence(const Network &network, ReplayOutcome outcome, const Budget &budget,
                                   uint64_t maxMoves = UINT64_MAX);

/// The result that a progress search has reported for one requirement, as input to the independent checker.
struct ProgressClaim {
  const ProgressRequirement &requirement;
  /// The reported terminal sets. A search may report only some of those that violate the requirement.
  std::vector<const TerminalSet *> terminalSets;
  /// The total number of terminal sets that violate the requirement, or nullopt if no number is claimed.
  std::optional<uint64_t> violatingSetCount;
  /// Says which threads take each step. If bounds or spurious wakeups change the terminal sets, the claim is about the
  /// sets that searchStarvation() describes.
  const ThreadRoles *threads = nullptr;
};

/// Checks a claim about progress. The claim is right if:
/// - each set's trace leads into a closed, strongly connected set of configurations that cannot reach ERROR;
/// - that set has the claimed size and actions, violates the requirement, and contains the claimed cycle;
/// - no two sets are the same;
/// - the network has as many violating terminal sets as claimed, and if there are none, cannot reach ERROR.
///
/// Returns nullopt if the network is too large or the budget ends. If the claim has at least one set, a network that is
/// too large only leaves the count unchecked.
std::optional<bool> certifyProgress(const Network &network, const ProgressClaim &claim, const Budget &budget);

/// A temporal formula, with the semantics under which it is checked.
struct FormulaQuestion {
  const Model &model;
  const TemporalFormula &formula;
  Choice fairness = Choice::Fair;
  /// True if only finite prefixes are checked, whether or not they extend to an infinite run.
  bool checksOnlyPrefixes = false;
  const ThreadRoles *threads =
      nullptr; ///< Says which threads take each step. Required for Choice::Weak, bounds and spurious wakeups.
};

/// Checks whether the formula holds:
/// - With fair choice, it must hold with probability 1. Spurious wakeups either all recur forever or all cease.
/// - With weak fairness, it must hold for each run that is fair to all threads.
/// - Otherwise it must hold for every infinite run.
/// - With `checksOnlyPrefixes`, every finite run must have a continuation that satisfies it.
///
/// Under both kinds of fairness, a run that ends continues with silent steps. A run into ERROR must satisfy the formula
/// whatever follows, and a run that exceeds a bound must not have violated it by then. Returns nullopt if the network
/// is too large or the budget ends.
std::optional<bool> certifyFormula(const Network &network, const FormulaQuestion &question, const Budget &budget);

/// Checks that a run belongs to the network and violates the formula. For a run without a cycle, no continuation over
/// the network's visible labels may satisfy the formula. For a run with a cycle:
/// - the cycle returns to its first configuration, or no step is possible there (not with arbitrary choice);
/// - the run does not satisfy the formula;
/// - with weak fairness, no thread waits throughout the cycle;
/// - with fair choice, the formula has probability 0 after the prefix, with all spurious wakeups or with none.
///
/// Returns nullopt if too many configurations can follow, if only some spurious wakeups may go on, or if the budget
/// ends.
std::optional<bool> certifyViolation(const Network &network, const FormulaQuestion &question, const Lasso &run,
                                     const Budget &budget);

/// Checks the result of searchStuck(): that no thread is stuck in any reachable configuration, or that the run leads to
/// a configuration in which the named threads are stuck. Returns nullopt if the network is too large or the budget
/// ended.
std::optional<bool> certifyStuck(const Network &network, const ThreadRoles &threads, const StuckSearch &claim,
                                 const Budget &budget);

} // namespace tenon

#endif // TENON_CHECK_CERTIFY_CERTIFY_H
