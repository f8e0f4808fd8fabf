//===- tenon/Check/Goals/FormulaTranslator.h - Automata for one system ----===//
//
// An automaton keeps the values of fluents in its states. So n fluents can take 2^n states, although most systems reach
// few of these valuations. A slow translation therefore shares its time with a search for the valuations that the
// system does reach. If that search ends first, the formula is translated for those valuations alone. The cost is
// within a constant factor of the cheaper approach, and the result does not depend on any clock.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CHECK_GOALS_FORMULATRANSLATOR_H
#define TENON_CHECK_GOALS_FORMULATRANSLATOR_H

#include "tenon/Core/Ltl/Buchi.h"
#include "tenon/Core/Ltl/FluentValuations.h"
#include "tenon/Core/Search/Liveness.h"
#include "tenon/Front/Sema/Model.h"

namespace tenon {

/// Translates a formula into automata that are correct for all runs of one network. Each function returns nullopt if
/// the budget ends.
class FormulaTranslator {
public:
  /// The arguments must outlive this object. The search for reachable fluent valuations starts only once a translation
  /// has used `workBeforeValuationSearch`.
  FormulaTranslator(const Network &network, const Model &model, const TemporalFormula &formula, const Budget &budget,
                    Work workBeforeValuationSearch = 20 * WorkPerMillisecond)
      : network(network), model(model), formula(formula), budget(budget),
        workBeforeValuationSearch(workBeforeValuationSearch), visibleLabels(network.visibleAlphabet()) {}

  /// Returns the monitor of bad prefixes, as safetyMonitor() does.
  std::optional<Lts> monitor();
  /// Returns the automaton that accepts the violating runs. For Choice::Fair, it is limit-deterministic.
  std::optional<BuchiAutomaton> violationAutomaton(Choice choice);

  struct AutomatonForReduction {
    BuchiAutomaton violationAutomaton;
    /// If false, a reduction may add and remove the steps outside the automaton's alphabet without changing the
    /// verdict.
    bool dependsOnUnnamedSteps;
  };
  /// Like violationAutomaton(), but also tells whether a reduction may ignore the steps that the formula does not name.
  std::optional<AutomatonForReduction> automatonForReduction(Choice choice);

  /// Whether the automata have only the combinations of fluents that the network reaches.
  bool usesReachableValuations() const { return reachableValuations != nullptr; }

private:
  void raceWithValuationSearch(llvm::function_ref<void(const Budget &)> translate);
  std::optional<BuchiAutomaton> automaton(bool negate, bool acceptsStrays);
  std::optional<BuchiAutomaton> adaptToFairness(std::optional<BuchiAutomaton> bad, Choice choice) const;

  const Network &network;
  const Model &model;
  const TemporalFormula &formula;
  const Budget &budget;
  Work workBeforeValuationSearch;
  Alphabet visibleLabels;
  /// The reachable valuations of the fluents, or null if they are not known.
  std::unique_ptr<FluentValuations> reachableValuations;
};

} // namespace tenon

#endif // TENON_CHECK_GOALS_FORMULATRANSLATOR_H
