//===- StateGoals.cpp - Invariants, targets and freedom from ERROR --------===//
//
// These goals are questions about safety to the engines (Sema/Conditions.h, Lower/Targets.h). This file asks them, and
// puts the answers back into the words of the goal.
//
//===----------------------------------------------------------------------===//

#include "tenon/Check/Checker.h"

#include "tenon/Lower/ProgramLowering.h"
#include "tenon/Sema/Conditions.h"

using namespace llvm;

namespace tenon {

void Checker::translate(const Question &question, std::optional<DefinitionRef> definition) {
  const Model &model = lowering.theModel();
  const ObserverModel *observer = model.findObserver(question.property);
  if (observer && question.isAboutClosedSystem() && !model.hasData(question.system)) {
    lowering.theDiagnostics().error(observer->range,
                                    "'" + question.system + "' has no components, and so no variables to look at");
    return;
  }
  if (question.aim == Goal::Kind::Reaches)
    return checkReaches(question, definition);
  if (observer && observer->isInvariant && question.isAboutClosedSystem()) {
    std::vector<const ObserverModel *> others;
    for (const Goal *goal : asksAllGoals ? model.goalsAbout(question.system) : std::nullopt)
      if (goal > question.goal && goal->kind == Goal::Kind::Satisfies && isInvariant(goal->property.text, model) &&
          goal->method.text == question.goal->method.text && goal->expectation != Goal::Expectation::Violated)
        others.push_back(model.findObserver(goal->property.text));
    return checkInvariant(question, definition, std::move(others));
  }
  dispatch(question, definition);
  if (!question.aim)
    checkDefaultInvariants(question, definition);
  // A rule has made up a property, and has blamed the system for reaching ERROR without it.
  if (question.aim == Goal::Kind::ErrorFree && !results.empty() && results.back().counterexample &&
      results.back().answeredBy && results.back().answeredBy->input == Engine::Input::Source) {
    Answer &result = results.back();
    if (result.counterexample->network)
      unwatch(result, definition);
    result.property = result.counterexample->culprit;
    result.reason.clear();
  }
}

void Checker::unwatch(Answer &result, std::optional<DefinitionRef> definition) {
  Run &run = *result.counterexample;
  if (run.network) {
    Network own = *run.network;
    own.components.erase(own.components.begin());
    // The search may have been one without failures, or one of the product.
    if (std::optional<Network> written = networkOf(definition);
        written && std::ranges::equal(written->components, own.components, {}, &Component::name, &Component::name) &&
        written->priority.has_value() == own.priority.has_value())
      own = std::move(*written);
    run = unwatchedRun(run, std::move(own));
  } else if (auto system = lowerSystem(*lowering.theModel().findSystem(result.system), lowering)) {
    run = unwatchedRun(run, std::make_shared<const ProgramSystem>(std::move(*system)));
  }
  locate(&run, lowering);
}

//===----------------------------------------------------------------------===//
// Invariants
//===----------------------------------------------------------------------===//

/// One observer with the constraint of each invariant, in their order. Returns null after an error.
static std::shared_ptr<const BoundObserver> bindTogether(ArrayRef<const ObserverModel *> invariants,
                                                         const SystemModel &system, DiagnosticEngine &diagnostics) {
  ObserverModel together = *invariants.front();
  for (const ObserverModel *other : invariants.drop_front())
    append_range(together.conditions, other->conditions);
  return bindConditions(together, system, diagnostics);
}

void Checker::checkInvariant(const Question &question, std::optional<DefinitionRef> definition,
                             std::vector<const ObserverModel *> others) {
  const SystemModel &system = *lowering.theModel().findSystem(question.system);
  const ObserverModel *own = lowering.theModel().findObserver(question.property);
  auto keyOf = [&](const ObserverModel *invariant) { return std::pair(question.system, invariant->name); };
  // One search of finite data sees all states anyway. A solver or a rule may have it easier with each by itself.
  bool shares = whyInfinite(system).empty() && !question.method.isBinding;
  std::vector<const ObserverModel *> open{own};
  copy_if(others, std::back_inserter(open), [&](const ObserverModel *other) {
    return shares && !is_contained(open, other) && !foundAhead.contains(keyOf(other));
  });
  if (!shares)
    foundAhead.erase(keyOf(own));
  while (!foundAhead.contains(keyOf(own))) {
    Question together = question;
    together.bound = bindTogether(open, system, lowering.theDiagnostics());
    size_t before = results.size();
    if (together.bound)
      dispatch(together, definition);
    if (results.size() == before)
      return;
    Answer result = std::move(results.back());
    results.pop_back();
    result.kind = CheckKind::Invariant;
    std::vector<const ObserverModel *> settled = open;
    if (const std::optional<Run> &run = result.counterexample) {
      if (auto last = run->trace.empty() ? std::pair(0U, 0U) : run->trace.back().inPrograms.movers.front();
          last.first == system.leaves.size())
        settled = {open[last.second]};
      unwatch(result, definition);
    }
    for (const ObserverModel *invariant : settled) {
      if (result.verdict != Verdict::Unknown || settled.size() == 1)
        foundAhead.try_emplace(keyOf(invariant), result).first->second.property = invariant->name;
      llvm::erase(open, invariant);
    }
    if (open.empty())
      open = {own};
  }
  Answer result = std::move(foundAhead.extract(keyOf(own)).mapped());
  double seconds = result.seconds;
  add(question, std::move(result));
  results.back().seconds += seconds;
  for (auto &[key, later] : foundAhead)
    later.seconds = 0;
}

void Checker::checkDefaultInvariants(const Question &question, std::optional<DefinitionRef> definition) {
  std::vector<const ObserverModel *> invariants =
      invariantsOf(question.system, lowering.theModel(), lowering.theDiagnostics().sourceManager());
  while (!invariants.empty() && !results.empty()) {
    Question asked = question;
    asked.aim = Goal::Kind::Satisfies;
    asked.property = invariants.front()->name;
    invariants.erase(invariants.begin());
    checkInvariant(asked, definition, invariants);
    if (Answer &result = results.back();
        result.kind == CheckKind::Invariant && result.counterexample && !result.counterexample->condition) {
      results.pop_back();
      addUnknown(asked, CheckKind::Invariant, "",
                 "not searched to the end, because the system can reach ERROR; see its safety");
    }
  }
}

void Checker::requireInvariantsToFit(ArrayRef<std::optional<DefinitionRef>> systems) {
  const Model &model = lowering.theModel();
  std::vector<StringRef> names;
  for (const std::optional<DefinitionRef> &system : systems)
    names.push_back(system ? model.definitionName(*system) : "DEFAULT");
  for (const ObserverModel &observer : model.observers)
    if (observer.isInvariant)
      checkFitsAny(observer, names, model, lowering.theDiagnostics());
}

//===----------------------------------------------------------------------===//
// Targets
//===----------------------------------------------------------------------===//

void Checker::checkReaches(const Question &question, std::optional<DefinitionRef> definition) {
  dispatch(question, definition);
  if (!results.empty() && results.back().counterexample)
    unwatch(results.back(), definition);
  // Only the programs tell an action that leads to ERROR from one that fails before it is done.
  if (const Run *run = results.empty() || !results.back().counterexample ? nullptr : &*results.back().counterexample;
      run && run->network && run->ending == Run::Ending::Error && lowering.theModel().hasData(question.system)) {
    results.pop_back();
    Question exact = question;
    exact.method = {&*find_if(options.engines->engines(),
                              [](const Engine &engine) { return engine.input == Engine::Input::Programs; })};
    dispatch(exact, definition);
    if (!results.empty() && results.back().counterexample)
      unwatch(results.back(), definition);
  }
  if (results.empty())
    return;
  Answer &result = results.back();
  result.kind = CheckKind::Reachability;
  result.property = StringRef(question.property).drop_front(TargetPrefix.size());
  if (result.verdict == Verdict::Violated) {
    result.verdict = Verdict::Holds;
    result.reason.clear();
  } else if (result.verdict == Verdict::Holds) {
    result.verdict = Verdict::Violated;
    result.reason = "no run gets there";
  } else if (StringRef rest = result.reason; rest.consume_front("it holds")) {
    result.reason = "no run gets there" + rest.str();
  } else if (rest.consume_front("it is violated")) {
    result.reason = "some run gets there" + rest.str();
  }
}

} // namespace tenon
