//===- OrderedSteps.cpp - Partners that use the same variables ------------===//

#include "OrderedSteps.h"

#include "PendingChoices.h"
#include "tenon/Core/Program/Calls.h"
#include "tenon/Core/Program/Clean.h"
#include "tenon/Core/Program/SharedMemory.h"
#include "tenon/Core/Program/TermRows.h"

#include "llvm/ADT/STLExtras.h"

#include <map>

namespace tenon {
namespace {

/// Symbolically executes the components (partners) of one synchronized step. All of them first run their code before
/// the synchronization, in order, and then their code after it (ProgramAction::halves). The resulting terms are over
/// the variables before the step.
class JointStepExecutor {
public:
  /// With `continuesPastFailures`, execution continues after a partner fails, and `guard` is the condition that no
  /// partner blocks. Otherwise `guard` also requires that no partner fails.
  JointStepExecutor(const ProgramSystem &system, llvm::ArrayRef<std::pair<uint32_t, uint32_t>> movers,
                    bool continuesPastFailures)
      : guard(system.terms->boolean(true)), system(system), terms(*system.terms),
        continuesPastFailures(continuesPastFailures) {
    for (auto mover : movers)
      partners.push_back(
          {mover.first, &choices.actionOf(mover.first, transitionAt(system, mover)), terms.boolean(false)});
    if (partners.front().action->communicates() && (partners.size() == 1 || !partners[1].action->communicates()))
      inputs = partners.front().action->inputs;
    for (Partner &partner : partners) {
      runFirstHalf(partner);
      if (isAnswerToCall(*partner.action))
        runSecondHalf(partner);
    }
    for (Partner &partner : partners)
      if (!isAnswerToCall(*partner.action))
        runSecondHalf(partner);
  }

  using Values = std::map<VariableId, Term>;
  struct Partner {
    uint32_t component;
    const ProgramAction *action;
    Term hasFailed;
    Values storesBeforeFirstHalf = {}, storesBeforeSecondHalf = {};
  };
  struct Failure {
    uint32_t component;
    Term condition;
    Delivery delivery;
  };

  /// Rewrites a term of one partner so that it refers to the variables before the whole step, by substituting the
  /// values that were stored before the partner's first or second half began. A null term becomes `true`.
  Term substituteStoresFor(const Partner &partner, Term term, llvm::ArrayRef<Term> received = {}) {
    if (!term)
      return terms.boolean(true);
    Term stored = terms.substitute(term, [&](VariableId id) {
      return id >= FirstInput ? nullptr
                              : valueIn(isResumed(id) ? partner.storesBeforeSecondHalf : partner.storesBeforeFirstHalf,
                                        declaredVariable(id));
    });
    return ranges.simplified(withInputs(terms, stored, received));
  }

  std::vector<Partner> partners;
  std::vector<StepInput> inputs;
  llvm::SmallVector<Term, 1> message;
  Term guard;
  Values storedValues;
  std::vector<Failure> failures;

private:
  Term valueIn(const Values &stored, VariableId id) const {
    auto found = stored.find(id);
    return found != stored.end() ? found->second : terms.variable(id, system.variables[id].sort);
  }

  /// Adds a partner's conditions to the step: the partner fails where `defined` is false, and otherwise blocks until
  /// `awaited` holds. Where `isExcused` holds, it does neither.
  void addConditions(Partner &partner, Term isExcused, Term defined, Term awaited, Delivery delivery) {
    Term fails = terms.andOf({terms.notOf(isExcused), terms.notOf(defined)});
    if (!continuesPastFailures) {
      if (Term condition = terms.andOf({guard, fails}); condition != terms.boolean(false))
        failures.push_back({partner.component, condition, delivery});
      guard = terms.andOf({guard, defined, awaited});
      return;
    }
    guard = terms.andOf({guard, terms.orOf({isExcused, fails, awaited})});
    partner.hasFailed = terms.orOf({partner.hasFailed, fails});
    if (delivery != Delivery::Complete || isAnswerToCall(*partner.action))
      isUndelivered = terms.orOf({isUndelivered, fails});
  }

  void applyStores(const Partner &partner, const ProgramAction &half, Term isSkipped,
                   llvm::ArrayRef<Term> received = {}) {
    for (auto [id, index, value] : half.stores) {
      Term old = valueIn(storedValues, id), stored = substituteStoresFor(partner, value, received);
      storedValues[id] = terms.ifThenElse(isSkipped, old, index ? terms.store(old, index, stored) : stored);
    }
  }

  static Delivery deliveryOnFailure(const ProgramAction &failing) {
    return failing.kind == ActionKind::Read && !failing.sentValues.empty() ? Delivery::ResultFailed
                                                                           : Delivery::Complete;
  }

  void runFirstHalf(Partner &partner) {
    const ProgramAction &action = *partner.action, &half = action.halves.empty() ? action : action.halves.front();
    partner.storesBeforeFirstHalf = storedValues;
    Term isExcused = isAnswerToCall(action) ? isUndelivered : partner.hasFailed;
    addConditions(partner, isExcused, substituteStoresFor(partner, half.defined),
                  substituteStoresFor(partner, half.guard),
                  action.kind == ActionKind::Write ? Delivery::ArgumentsFailed : deliveryOnFailure(action));
    if (!action.halves.empty())
      applyStores(partner, half, partner.hasFailed);
    if (&partner != &partners.front())
      return;
    if (action.kind == ActionKind::Write)
      llvm::append_range(message, action.sentValues);
    for (const StepInput &input : inputs)
      message.push_back(input.name);
  }

  void runSecondHalf(Partner &partner) {
    const ProgramAction &action = *partner.action, &half = action.secondHalfOrWhole();
    partner.storesBeforeSecondHalf = storedValues;
    if (!action.halves.empty())
      addConditions(partner, partner.hasFailed, substituteStoresFor(partner, half.defined),
                    substituteStoresFor(partner, half.guard), Delivery::Complete);
    if (!action.communicates())
      return applyStores(partner, half, partner.hasFailed);
    bool reads = action.kind == ActionKind::Read;
    std::vector<Term> received = llvm::ArrayRef(message).drop_front(reads ? 0 : action.sentValues.size());
    Term defined = substituteStoresFor(partner, half.definedAfter, received);
    for (auto [id, index, value] : half.stores)
      if (!half.isCompound && inputs.empty())
        defined = terms.andOf(
            {defined, substituteStoresFor(partner, withinRange(terms, system.variables[id], value, index != nullptr),
                                          received)});
    auto isOut = [&] { return terms.orOf({partner.hasFailed, isUndelivered}); };
    addConditions(partner, isOut(), defined, substituteStoresFor(partner, half.guardAfter, received),
                  deliveryOnFailure(action));
    applyStores(partner, half, isOut(), received);
    auto withArguments = [&](Term result) { return substituteStoresFor(partner, result, received); };
    if (reads)
      llvm::append_range(message, substituteAll(action.sentValues, withArguments, terms));
  }

  const ProgramSystem &system;
  TermContext &terms;
  RangeSimplifier ranges{system.variables, terms};
  PendingChoices choices{system};
  bool continuesPastFailures;
  /// The condition that the message could not be computed, or that the called operation does not return.
  Term isUndelivered = terms.boolean(false);
};

} // namespace

/// Strengthens the step's guard, so that each component that joins the step by an event accepts the values of the
/// message.
static void requireMessageAccepted(SystemStep &step, const ProgramSystem &system) {
  TermContext &terms = *system.terms;
  for (auto mover : step.movers)
    if (const ProgramAction &event = transitionAt(system, mover).action; !event.communicates())
      step.guard = terms.andOf({step.guard, step.delivery == Delivery::Complete
                                                ? withInputs(terms, event.guardAfter, step.message)
                                                : terms.boolean(event.acceptsUndefined)});
}

std::vector<SystemStep> stepsInOrder(const ProgramSystem &system, const Place &place, const StepMovers &movers) {
  JointStepExecutor run(system, movers, /*continuesPastFailures=*/false);
  SystemStep common;
  common.guard = run.guard;
  common.inputs = run.inputs;
  common.message = run.message;
  common.target = place;
  common.movers = movers;
  std::vector<SystemStep> steps{common};
  for (auto mover : movers)
    steps.front().target[mover.first] = transitionAt(system, mover).to;
  for (auto [id, value] : run.storedValues)
    steps.front().updates.push_back({id, value});
  Term nobodyWaits =
      run.failures.empty() ? nullptr : JointStepExecutor(system, movers, /*continuesPastFailures=*/true).guard;
  for (const JointStepExecutor::Failure &failure : run.failures) {
    SystemStep &step = steps.emplace_back(common);
    step.guard = system.terms->andOf({failure.condition, nobodyWaits});
    step.delivery = failure.delivery;
    step.target[failure.component] = ErrorLocation;
    const ProgramAction &first = transitionAt(system, movers.front()).action;
    if (failure.delivery == Delivery::ArgumentsFailed)
      step.message.clear();
    else if (failure.delivery == Delivery::ResultFailed)
      step.message.truncate(first.kind == ActionKind::Write ? first.sentValues.size() : first.inputs.size());
  }
  for (SystemStep &step : steps)
    requireMessageAccepted(step, system);
  return steps;
}

ProgramAction actionAfterPartnerStores(const ProgramSystem &system, const SystemStep &step, size_t position) {
  const ProgramAction &alone = transitionAt(system, step.movers[position]).action;
  if (llvm::all_of(step.movers, [&](auto mover) { return transitionAt(system, mover).action.halves.empty(); }))
    return alone;
  JointStepExecutor run(system, step.movers, /*continuesPastFailures=*/false);
  ProgramAction action = alone.secondHalfOrWhole();
  action.rewrite([&](Term term) { return run.substituteStoresFor(run.partners[position], term); });
  return action;
}

} // namespace tenon
