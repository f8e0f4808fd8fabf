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
  /// The arguments must outlive this object. The network is searched only once a translation has used the work
  /// `headStart`.
  FormulaTranslator(const Network &network, const Model &model, const TemporalFormula &formula, const Budget &budget,
                    Work headStart = 20 * WorkPerMillisecond)
      : network(network), model(model), formula(formula), budget(budget), headStart(headStart),
        occurring(network.visibleAlphabet()) {}

  /// Returns the monitor of bad prefixes, as safetyMonitor() does.
  std::optional<Lts> monitor();
  /// Returns the automaton of the violating runs, in the form that the search needs for this kind of choice.
  std::optional<BuchiAutomaton> violations(Choice choice);

  struct Reducible {
    BuchiAutomaton violations;
    /// Unless this is set, a reduction may add and remove the steps outside of the automaton's alphabet.
    bool dependsOnOtherSteps;
  };
  /// Like violations(), but for a search that reduces the network.
  std::optional<Reducible> reducibleViolations(Choice choice);

  /// Whether the automata have only the combinations of fluents that the network reaches.
  bool isRestricted() const { return reachableValuations != nullptr; }

private:
  void raceWithValuationSearch(llvm::function_ref<void(const Budget &)> translate);
  std::optional<BuchiAutomaton> automaton(bool negate, bool acceptsStrays);
  std::optional<BuchiAutomaton> adaptToFairness(std::optional<BuchiAutomaton> bad, Choice choice) const;

  const Network &network;
  const Model &model;
  const TemporalFormula &formula;
  const Budget &budget;
  Work headStart;
  Alphabet occurring;
  /// The reachable valuations of the fluents, or null if they are not known.
  std::unique_ptr<FluentValuations> reachableValuations;
};

} // namespace tenon

#endif // TENON_CHECK_GOALS_FORMULATRANSLATOR_H
