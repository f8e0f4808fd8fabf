//===- FormulaTranslator.cpp - Automata for one system --------------------===//

#include "tenon/Check/Goals/FormulaTranslator.h"

#include "tenon/Core/Ltl/Ltl.h"
#include "tenon/Core/Ltl/SafetyMonitor.h"
#include "tenon/Core/Search/Compositional.h"
#include "tenon/Core/Search/LazyProduct.h"
#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon {

namespace {

/// An incremental search of the reachable pairs of a network state and a valuation of the fluents.
class ValuationSearch {
public:
  ValuationSearch(const Network &network, const StepAlphabet &steps, const Budget &budget)
      : stepAlphabet(steps), product(network, budget), letterOfAction{OtherLetter} {
    for (LabelId rule : product.alphabet().labels())
      letterOfAction.push_back(steps.letterOf(network.visibleLabelOf(rule)));
    enqueueIfNew(0, internValuation(steps.initialValues()));
  }

  /// Continues for about this much work. Returns the valuations once all pairs have been visited, and otherwise null.
  std::unique_ptr<FluentValuations> advance(Work work);

private:
  uint32_t internValuation(const BitVector &values) {
    auto [entry, isNew] = indexOfValuation.try_emplace(values, valuations.size());
    if (isNew)
      valuations.push_back(values);
    return entry->second;
  }
  void enqueueIfNew(StateId state, uint32_t valuation) {
    if (state != ErrorState && visitedPairs.insert({state, valuation}).second)
      worklist.emplace_back(state, valuation);
  }

  const StepAlphabet &stepAlphabet;
  LazyProduct product;
  std::vector<Letter> letterOfAction; ///< The formula's letter for each action of the product.
  std::vector<BitVector> valuations;
  DenseMap<BitVector, uint32_t> indexOfValuation;
  DenseSet<std::pair<StateId, uint32_t>> visitedPairs;
  std::vector<std::pair<StateId, uint32_t>> worklist;
  bool lacksMemory = false;
};

} // namespace

std::unique_ptr<FluentValuations> ValuationSearch::advance(Work work) {
  std::vector<Transition> row;
  for (Work done = 0; !worklist.empty(); done += tuning::WorkPerValuationTransition * (row.size() + 1)) {
    auto [state, valuation] = worklist.back();
    if (done > work)
      return nullptr;
    lacksMemory = lacksMemory || !product.expand(state, row);
    if (lacksMemory)
      return nullptr;
    worklist.pop_back();
    for (const Transition &transition : row) {
      BitVector values = valuations[valuation];
      stepAlphabet.step(values, letterOfAction[transition.action]);
      enqueueIfNew(transition.target, values == valuations[valuation] ? valuation : internValuation(values));
    }
  }
  return std::make_unique<FluentValuations>(valuations);
}

static std::vector<LabelId> labelsOfLetters(const StepAlphabet &steps) {
  std::vector<LabelId> labels;
  for (Letter letter = 0; letter < steps.size(); ++letter)
    append_range(labels, steps.labels(letter));
  return labels;
}

/// Returns the valuations that a projection of the network reaches, or null. A large network may become small once the
/// actions that the formula does not name are hidden.
static std::unique_ptr<FluentValuations> valuationsOfProjection(const Network &network, const StepAlphabet &steps,
                                                                Work work, const Budget &budget) {
  if (network.priority || network.observer || network.components.size() < 2)
    return nullptr;
  Budget share;
  share.inherit(budget);
  share.limitWork(work);
  ProjectedNetwork projection = project(network, labelsOfLetters(steps), 0, share);
  if (projection.limit != Budget::Limit::None || projection.network.components.front().lts->hasError())
    return nullptr;
  return ValuationSearch(projection.network, steps, budget).advance(work);
}

/// Calls `translate`, interleaved with a search for the reachable fluent valuations. If the search ends first, aborts
/// the translation and calls `translate` again, so that it can use the valuations.
void FormulaTranslator::raceWithValuationSearch(function_ref<void(const Budget &)> translate) {
  StepAlphabet steps(model, formula, &visibleLabels);
  if (!reachableValuations && steps.trackedCount() > 1 && !network.components.empty()) {
    std::optional<ValuationSearch> search;
    Work total = 0, nextProjection = 2 * workBeforeValuationSearch;
    Budget share;
    share.inherit(budget);
    share.onWork = [&](Work work) {
      total += work;
      if (!reachableValuations && total >= workBeforeValuationSearch)
        reachableValuations = (search ? *search : search.emplace(network, steps, budget)).advance(work);
      if (!reachableValuations && total >= nextProjection) {
        reachableValuations = valuationsOfProjection(network, steps, total / 2, budget);
        nextProjection = 2 * total;
      }
      return !reachableValuations;
    };
    if (workBeforeValuationSearch != 0 || share.onWork(WorkPerMillisecond))
      translate(share);
    if (!reachableValuations)
      return;
  }
  translate(budget);
}

std::optional<Lts> FormulaTranslator::monitor() {
  std::optional<Lts> result;
  raceWithValuationSearch([&](const Budget &share) {
    result = safetyMonitor(model, formula, share, &visibleLabels, reachableValuations.get());
  });
  return result;
}

std::optional<BuchiAutomaton> FormulaTranslator::automaton(bool negate, bool acceptsStrays) {
  std::optional<BuchiAutomaton> result;
  raceWithValuationSearch([&](const Budget &share) {
    result = buchiAutomaton(model, formula, share, {negate, &visibleLabels}, reachableValuations.get(), acceptsStrays);
  });
  return result;
}

std::optional<BuchiAutomaton> FormulaTranslator::adaptToFairness(std::optional<BuchiAutomaton> bad,
                                                                 Choice choice) const {
  return bad && !bad->isEmpty() && choice == Choice::Fair ? limitDeterministic(*bad, budget) : std::move(bad);
}

/// The automaton also accepts runs with unreachable fluent valuations. Otherwise it could be empty for this network
/// alone, and callers take an empty automaton to mean that the formula holds in every system.
std::optional<BuchiAutomaton> FormulaTranslator::violationAutomaton(Choice choice) {
  return adaptToFairness(automaton(/*negate=*/true, /*acceptsStrays=*/true), choice);
}

/// Extends an observer to a larger alphabet. It treats each new action like a silent step.
static Lts extendObserverAlphabet(const Alphabet &alphabet, const Lts &observer) {
  LtsBuilder builder(alphabet);
  builder.reserveStates(observer.stateCount());
  for (Action action = 0; action <= alphabet.size(); ++action) {
    Action own = observer.alphabet().find(alphabet.label(action)).value_or(TauAction);
    for (StateId state = 0; state < observer.stateCount(); ++state)
      for (const Transition &transition : observer.successors(state, own))
        builder.addAction(state, action, transition.target);
  }
  return builder.build("", LtsBuilder::Keep::All);
}

std::optional<FormulaTranslator::AutomatonForReduction> FormulaTranslator::automatonForReduction(Choice choice) {
  std::optional<BuchiAutomaton> bad = adaptToFairness(automaton(/*negate=*/true, /*acceptsStrays=*/false), choice);
  std::optional<BuchiAutomaton> good = automaton(/*negate=*/false, /*acceptsStrays=*/false);
  if (!bad || !good)
    return std::nullopt;
  // Both automata ignore runs with unreachable valuations, so a reduction must keep every step that changes a fluent.
  if (reachableValuations)
    bad->lts = extendObserverAlphabet(
        Alphabet(model.labels, labelsOfLetters(StepAlphabet(model, formula, &visibleLabels))), bad->lts);
  std::optional<bool> notices = acceptAlike(*bad, *good, budget);
  if (!notices)
    return std::nullopt;
  return AutomatonForReduction{std::move(*bad), *notices};
}

} // namespace tenon
