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

/// The number of configurations up to which verdicts on progress and formulas are checked again.
constexpr size_t MaxCertifiedConfigurations = 20000;

/// Checks that no reachable state of the network has the outcome (Deadlock or Error). Returns nullopt if the budget
/// ends.
std::optional<bool> certifyAbsence(const Network &network, ReplayOutcome outcome, const Budget &budget,
                                   uint64_t maxMoves = UINT64_MAX);

/// What a progress search has reported for one of its requirements.
struct ProgressClaim {
  const ProgressRequirement &requirement;
  /// The reported terminal sets. A search may report only some of those that violate the requirement.
  std::vector<const TerminalSet *> sets;
  /// The total number of terminal sets that violate the requirement, or nullopt if no number is claimed.
  std::optional<uint64_t> count;
  /// The thread roles. If they change the terminal sets, the claim is about the sets that searchStarvation() describes.
  const ThreadRoles *threads = nullptr;
};

/// Checks a claim. It is right if the following holds. The trace of each set leads into a closed, strongly connected
/// set of configurations from which ERROR is not possible, of the size and with the actions that are claimed, which
/// violate the requirement; its cycle is a cycle in that set; and no two are the same. The network has as many terminal
/// sets as claimed; if there are none, ERROR cannot be reached. Returns nullopt if the network is too large or the
/// budget ended. The count of a network that is too large is not checked if there is one at all.
std::optional<bool> certifyProgress(const Network &network, const ProgressClaim &claim, const Budget &budget);

/// A temporal formula, with the semantics under which it is checked.
struct FormulaQuestion {
  const Model &model;
  const TemporalFormula &formula;
  Choice choice = Choice::Fair;
  /// True if only finite prefixes are checked, whether or not they extend to an infinite run.
  bool byPrefix = false;
  const ThreadRoles *threads = nullptr; ///< Required for Choice::Weak, bounds and spurious wakeups.
};

/// Checks whether the formula holds. With fair choice it must hold with probability 1, where runs that end go on
/// silently. With weak fairness it must hold for each run that is fair to all threads, where runs that end go on
/// silently, too. Otherwise it must hold for every infinite run or, with `byPrefix`, every finite run must have a
/// continuation that satisfies it. A run into ERROR must satisfy the formula whatever comes after, and one that passes
/// a bound must not have violated it by then. Under fair choice, spurious wakeups are tried in two ways only: they go
/// on for ever, or they all cease. Returns nullopt if the network is too large or the budget ended.
std::optional<bool> certifyFormula(const Network &network, const FormulaQuestion &question, const Budget &budget);

/// Checks whether a run belongs to the network and shows that the formula does not hold. Without a cycle: no
/// continuation whatsoever, with labels that the network has after hiding, satisfies the formula. With a cycle: it
/// leads back to the configuration where it begins, or nothing is possible there (not with arbitrary choice); with weak
/// fairness no thread waits throughout it; the run does not satisfy the formula; and with fair choice the formula is
/// satisfied with probability 0 after the prefix, with all spurious wakeups or with none. Returns nullopt if too many
/// configurations can follow, if only some spurious wakeups may go on, or if the budget ended.
std::optional<bool> certifyViolation(const Network &network, const FormulaQuestion &question, const Lasso &run,
                                     const Budget &budget);

/// Checks the result of searchStuck(): that no thread is stuck in any reachable configuration, or that the run leads to
/// a configuration in which the named threads are stuck. Returns nullopt if the network is too large or the budget
/// ended.
std::optional<bool> certifyStuck(const Network &network, const ThreadRoles &threads, const StuckSearch &claim,
                                 const Budget &budget);

} // namespace tenon

#endif // TENON_CHECK_CERTIFY_CERTIFY_H
