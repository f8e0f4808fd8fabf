//===- OrderedSteps.cpp - Partners that use the same variables ------------===//

#include "OrderedSteps.h"

#include "PendingChoices.h"
#include "tenon/Core/Program/Clean.h"
#include "tenon/Core/Program/SharedMemory.h"
#include "tenon/Core/Program/TermRows.h"

#include "llvm/ADT/STLExtras.h"

#include <map>

namespace tenon {
namespace {

/// Symbolically executes the components (partners) of one synchronized step. All of them first run their code before the synchronization, in order, and then their code after it (ProgramAction::halves). The resulting terms are over the variables before the step.
class HalfRunner {
public:
  /// With `continuesPastFailures`, execution continues after a partner fails, and `guard` is the condition that no partner blocks. Otherwise `guard` also requires that no partner fails.
  HalfRunner(const ProgramSystem &system, llvm::ArrayRef<std::pair<uint32_t, uint32_t>> movers, bool outlastsFailures)
      : guard(system.terms->boolean(true)), system(system), terms(*system.terms), outlastsFailures(outlastsFailures) {
    for (auto mover : movers)
      partners.push_back(
          {mover.first, &choices.actionOf(mover.first, transitionAt(system, mover)), terms.boolean(false)});
    if (partners.front().action->communicates() && (partners.size() == 1 || !partners[1].action->communicates()))
      inputs = partners.front().action->inputs;
    auto isCalled = [](const Partner &one) {
      return one.action->kind == ActionKind::Read && one.action->isOperation();
    };
    for (Partner &partner : partners) {
      begin(partner);
      if (isCalled(partner))
        finish(partner);
    }
    for (Partner &partner : partners)
      if (!isCalled(partner))
        finish(partner);
  }

  using Values = std::map<VariableId, Term>;
  struct Partner {
    uint32_t component;
    const ProgramAction *action;
    Term hasFailed;
    Values atStart = {}, atResumption = {};
  };
  struct Failure {
    uint32_t component;
    Term condition;
    Delivery delivery;
  };

  /// Rewrites a term of one partner so that it refers to the variables before the whole step, by substituting the values that were stored before the partner's first or second half began. A null term becomes `true`.
  Term seenBy(const Partner &partner, Term term, llvm::ArrayRef<Term> received = {}) {
    if (!term)
      return terms.boolean(true);
    Term stored = terms.substitute(term, [&](VariableId id) {
      return id >= FirstInput ? nullptr
                              : valueIn(isResumed(id) ? partner.atResumption : partner.atStart, declaredVariable(id));
    });
    return ranges.simplified(withInputs(terms, stored, received));
  }

  std::vector<Partner> partners;
  std::vector<StepInput> inputs;
  llvm::SmallVector<Term, 1> message;
  Term guard;
  Values values;
  std::vector<Failure> failures;

private:
  Term valueIn(const Values &stored, VariableId id) const {
    auto found = stored.find(id);
    return found != stored.end() ? found->second : terms.variable(id, system.variables[id].sort);
  }

  /// Adds a partner's conditions to the step: the partner fails where `defined` is false, and otherwise blocks until `awaited` holds. Where `isExcused` holds, it does neither.
  void test(Partner &partner, Term isExcused, Term defined, Term awaited, Delivery delivery) {
    Term fails = terms.andOf({terms.notOf(isExcused), terms.notOf(defined)});
    if (!outlastsFailures) {
      if (Term condition = terms.andOf({guard, fails}); condition != terms.boolean(false))
        failures.push_back({partner.component, condition, delivery});
      guard = terms.andOf({guard, defined, awaited});
      return;
    }
    guard = terms.andOf({guard, terms.orOf({isExcused, fails, awaited})});
    partner.hasFailed = terms.orOf({partner.hasFailed, fails});
    if (delivery != Delivery::Whole)
      isUndelivered = terms.orOf({isUndelivered, fails});
  }

  void store(const Partner &partner, const ProgramAction &half, Term isSkipped, llvm::ArrayRef<Term> received = {}) {
    for (auto [id, index, value] : half.stores) {
      Term old = valueIn(values, id), stored = seenBy(partner, value, received);
      values[id] = terms.ifThenElse(isSkipped, old, index ? terms.store(old, index, stored) : stored);
    }
  }

  static Delivery deliveryAfter(const ProgramAction &failing) {
    return failing.kind == ActionKind::Read && !failing.sent.empty() ? Delivery::Failed : Delivery::Whole;
  }

  void begin(Partner &partner) {
    const ProgramAction &action = *partner.action, &half = action.halves.empty() ? action : action.halves.front();
    partner.atStart = values;
    test(partner, partner.hasFailed, seenBy(partner, half.defined), seenBy(partner, half.guard),
         action.kind == ActionKind::Write ? Delivery::Undefined : deliveryAfter(action));
    if (!action.halves.empty())
      store(partner, half, partner.hasFailed);
    if (&partner != &partners.front())
      return;
    if (action.kind == ActionKind::Write)
      llvm::append_range(message, action.sent);
    for (const StepInput &input : inputs)
      message.push_back(input.name);
  }

  void finish(Partner &partner) {
    const ProgramAction &action = *partner.action, &half = action.general();
    partner.atResumption = values;
    if (!action.halves.empty())
      test(partner, partner.hasFailed, seenBy(partner, half.defined), seenBy(partner, half.guard), Delivery::Whole);
    if (!action.communicates())
      return store(partner, half, partner.hasFailed);
    bool reads = action.kind == ActionKind::Read;
    std::vector<Term> received = llvm::ArrayRef(message).drop_front(reads ? 0 : action.sent.size());
    Term defined = seenBy(partner, half.definedAfter, received);
    for (auto [id, index, value] : half.stores)
      if (!half.isCompound && inputs.empty())
        defined = terms.andOf(
            {defined, seenBy(partner, withinRange(terms, system.variables[id], value, index != nullptr), received)});
    auto isOut = [&] { return terms.orOf({partner.hasFailed, isUndelivered}); };
    test(partner, isOut(), defined, seenBy(partner, half.guardAfter, received), deliveryAfter(action));
    store(partner, half, isOut(), received);
    auto withArguments = [&](Term result) { return seenBy(partner, result, received); };
    if (reads)
      llvm::append_range(message, substituteAll(action.sent, withArguments, terms));
  }

  const ProgramSystem &system;
  TermContext &terms;
  RangeSimplifier ranges{system.variables, terms};
  PendingChoices choices{system};
  bool outlastsFailures;
  Term isUndelivered = terms.boolean(false); ///< The condition that the message or the result could not be computed.
};

} // namespace

/// Strengthens the step's guard, so that each component that joins the step by an event accepts the values of the message.
static void requirePickedValues(SystemStep &step, const ProgramSystem &system) {
  TermContext &terms = *system.terms;
  for (auto mover : step.movers)
    if (const ProgramAction &event = transitionAt(system, mover).action; !event.communicates())
      step.guard =
          terms.andOf({step.guard, step.delivery == Delivery::Whole ? withInputs(terms, event.guardAfter, step.message)
                                                                    : terms.boolean(event.acceptsUndefined)});
}

std::vector<SystemStep> stepsInOrder(const ProgramSystem &system, const Place &place, const StepMovers &movers) {
  HalfRunner run(system, movers, /*continuesPastFailures=*/false);
  SystemStep common;
  common.guard = run.guard;
  common.inputs = run.inputs;
  common.message = run.message;
  common.target = place;
  common.movers = movers;
  std::vector<SystemStep> steps{common};
  for (auto mover : movers)
    steps.front().target[mover.first] = transitionAt(system, mover).to;
  for (auto [id, value] : run.values)
    steps.front().updates.push_back({id, value});
  Term nobodyWaits = run.failures.empty() ? nullptr : HalfRunner(system, movers, /*continuesPastFailures=*/true).guard;
  for (const HalfRunner::Failure &failure : run.failures) {
    SystemStep &step = steps.emplace_back(common);
    step.guard = system.terms->andOf({failure.condition, nobodyWaits});
    step.delivery = failure.delivery;
    step.target[failure.component] = ErrorLocation;
    const ProgramAction &first = transitionAt(system, movers.front()).action;
    if (failure.delivery == Delivery::Undefined)
      step.message.clear();
    else if (failure.delivery == Delivery::Failed)
      step.message.truncate(first.kind == ActionKind::Write ? first.sent.size() : first.inputs.size());
  }
  for (SystemStep &step : steps)
    requirePickedValues(step, system);
  return steps;
}

ProgramAction actionWithin(const ProgramSystem &system, const SystemStep &step, size_t position) {
  const ProgramAction &alone = transitionAt(system, step.movers[position]).action;
  if (llvm::all_of(step.movers, [&](auto mover) { return transitionAt(system, mover).action.halves.empty(); }))
    return alone;
  HalfRunner run(system, step.movers, /*continuesPastFailures=*/false);
  ProgramAction action = alone.general();
  action.rewrite([&](Term term) { return run.seenBy(run.partners[position], term); });
  return action;
}

} // namespace tenon
