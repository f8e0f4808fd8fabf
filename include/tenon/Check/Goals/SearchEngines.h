//===- tenon/Check/Goals/SearchEngines.h - The searches of a network, as engines -===//
//
// All three engines give the same verdicts, and counterexamples of the unreduced network. An engine declines a task for
// which its reduction would be unsound; docs/engines.md lists the cases. The reductions find one terminal set for each
// violated requirement.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CHECK_GOALS_SEARCHENGINES_H
#define TENON_CHECK_GOALS_SEARCHENGINES_H

#include "tenon/Check/Goals/Engine.h"
#include "tenon/Core/CompiledSteps/SharedSteps.h"
#include "tenon/Core/Search/Reduce.h"

namespace tenon {

struct SearchOptions {
  Reductions reductions;
  bool compress = true; ///< Whether stored states are compressed (SafetyOptions::compress).
  /// If set, replaces searchSafety() with a search that is distributed over several processes.
  std::function<SafetySearch(const Network &, const SafetyOptions &, const Budget &)> distributedSearch = {};
  /// Searches programs on several processes. If this is set, the direct engine also takes programs, and delegates them
  /// to the explicit-state engine.
  DistributedSearch distributedProgramSearch = {};
};

/// Creates the engine that searches all states, with searchSafety(), searchProgress() and searchAcceptance().
std::unique_ptr<Engine> directEngine(SearchOptions options = {});
/// Creates the engine that uses searchReduced() for safety and stubborn sets for liveness. Given programs, it runs
/// their explicit-state search with all reduction passes, except in a schedule, which runs that search anyway.
std::unique_ptr<Engine> reducedEngine(SearchOptions options = {});
/// Creates the engine that uses searchCompositional() for safety, and projections for liveness.
std::unique_ptr<Engine> compositionalEngine(SearchOptions options = {});

/// Returns why a task has no network of LTSs. An engine that needs a network gives this as its reason for declining.
std::string whyNoNetwork(const Task &task);

/// Searches for a bad prefix of a formula: adds the formula's `monitor` to the network as the last component, and calls
/// `searchError`. Fails if the monitor depends on steps outside its alphabet. The result is inconclusive if the system
/// itself reaches ERROR.
llvm::Expected<AcceptanceSearch> searchBadPrefix(Network network, const Lts &monitor,
                                                 llvm::function_ref<SafetySearch(const Network &)> searchError);

/// Whether steps that a formula does not name can change its value, given the valuations of fluents that the network
/// reaches. Returns nullopt if the budget ends.
std::optional<bool> dependsOnUnnamedSteps(const FormulaQuestion &question, const Network &network,
                                          const Budget &budget);

/// Whether the question needs searchEndComponent(), which only the direct engine implements.
bool needsEndComponents(const FormulaQuestion &question);

/// Translates a formula, and calls `search` to look for a violating run of the network, in the form that
/// certifyViolation() accepts. The result holds an AcceptanceSearch, and has no engine if the translation settles the
/// question or reaches a limit. A run that exceeds a bound is a violation only if its prefix up to the bound is one,
/// and only that prefix is reported.
Finding decideFormula(const Network &network, const FormulaQuestion &question, const Budget &budget,
                      llvm::function_ref<Finding(FormulaAim)> search);

/// Splits a formula into conjuncts, as `[](a && b)` into `[]a` and `[]b`. Each names fewer labels, so a reduction can
/// hide more actions.
std::vector<TemporalFormula> conjunctsOf(const TemporalFormula &formula);

} // namespace tenon

#endif // TENON_CHECK_GOALS_SEARCHENGINES_H
