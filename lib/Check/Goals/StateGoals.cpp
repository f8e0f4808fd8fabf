//===- StateGoals.cpp - Invariants, targets and freedom from ERROR --------===//
//
// These goals are reduced to safety questions for the engines (Sema/Conditions.h, Lower/Properties/Targets.h). This
// file asks those questions, and translates the answers back into the terms of the goal.
//
//===----------------------------------------------------------------------===//

#include "tenon/Check/Goals/Checker.h"

#include "tenon/Check/Goals/ProgramGoals.h"
#include "tenon/Front/Sema/Conditions.h"
#include "tenon/Front/Sema/DefaultSystem.h"
#include "tenon/Lower/ProgramLowering.h"
#include "tenon/Lower/Properties/Targets.h"

using namespace llvm;

namespace tenon {

void Checker::checkQuestion(const Question &question, std::optional<DefinitionRef> definition) {
  const Model &model = lowering.theModel();
  const ObserverModel *observer =
      question.goalKind == Goal::Kind::Refines ? nullptr : model.findObserver(question.property);
  if (observer && question.isAboutClosedSystem() && !model.hasData(question.system)) {
    lowering.theDiagnostics().error(observer->range, "'" + question.system + "' has no components, " +
                                                         (observer->unbound ? "which '" + observer->name + "' needs"
                                                                            : "and so no variables to look at"));
    return;
  }
  if (question.goalKind == Goal::Kind::Reaches)
    return checkReaches(question, definition);
  if (observer && observer->isInvariant && question.isAboutClosedSystem())
    return checkInvariant(question, definition);
  dispatch(question, definition);
  if (!question.goalKind) {
    checkDefaultInvariants(question, definition);
    checkDefaultStuck(question, definition);
  }
  // A compositional rule checks `errorfree` with an artificial property. Remove that property from its counterexample.
  if (question.goalKind == Goal::Kind::ErrorFree && !results.empty() && results.back().counterexample &&
      results.back().answeredBy && results.back().answeredBy->input == Engine::Input::Source) {
    Answer &result = results.back();
    if (result.counterexample->network)
      removeMonitor(result, definition);
    result.property = result.counterexample->failingComponent;
    if (!result.contracts())
      result.reason.clear();
  }
}

Answer *Checker::askWithMonitor(const Question &question, std::optional<DefinitionRef> definition) {
  size_t before = results.size();
  dispatch(question, definition);
  if (results.size() == before || !results.back().counterexample)
    return results.size() == before ? nullptr : &results.back();
  // A compositional rule observes variables through extra components (probes), so its counterexample is not a run of
  // the system itself.
  const Model &model = lowering.theModel();
  bool isProbed = results.back().counterexample->network && model.findObserver(question.property);
  if (!isProbed)
    removeMonitor(results.back(), definition);
  // Find the counterexample again by searching the programs. Unlike a network, they distinguish an action that leads to
  // ERROR from one that fails before it completes.
  const Run &run = *results.back().counterexample;
  if (!isProbed && !(run.network && run.ending == Run::Ending::Error && model.hasData(question.system)))
    return &results.back();
  Question exact = question;
  exact.method = {options.engines->explicitStateEngine()};
  Answer first = std::move(results.back());
  results.pop_back();
  Answer *second = askWithMonitor(exact, definition);
  assert(!(isProbed && second && second->verdict == Verdict::Holds) && "probes show only states that are reached");
  if (second && second->counterexample) {
    first.counterexample = std::move(second->counterexample);
    first.certified = second->certified;
    first.reason = second->reason;
    first.seconds += second->seconds;
    *second = std::move(first);
  }
  return second;
}

void Checker::removeMonitor(Answer &result, std::optional<DefinitionRef> definition) {
  Run &run = *result.counterexample;
  if (run.network) {
    Network own = *run.network;
    own.components.erase(own.components.begin());
    // Prefer the original network. The search may have used a copy without the steps to ERROR, or the composed product.
    if (Lowered<Network> written = networkOf(definition);
        written && std::ranges::equal(written->components, own.components, {}, &Component::name, &Component::name) &&
        written->priority.has_value() == own.priority.has_value())
      own = std::move(*written);
    run = runWithoutMonitor(run, std::move(own));
  } else if (auto system = lowerSystem(*lowering.theModel().findSystem(result.system), lowering,
                                       {.keepsChoices = true, .isHasty = true})) {
    run = runWithoutMonitor(run, std::make_shared<const ProgramSystem>(std::move(*system)));
  }
  if (run.condition)
    result.reason.clear();
  addSourceInfo(&run, lowering);
}

//===----------------------------------------------------------------------===//
// Invariants
//===----------------------------------------------------------------------===//

void Checker::checkInvariant(const Question &question, std::optional<DefinitionRef> definition) {
  Answer *result = askWithMonitor(question, definition);
  if (!result || result->kind == CheckKind::Repair)
    return;
  result->kind = CheckKind::Invariant;
  if (question.isErrorCheckedSeparately())
    recheckIgnoringErrors(question, definition, /*maxStates=*/0);
}

void Checker::recheckIgnoringErrors(const Question &question, std::optional<DefinitionRef> definition,
                                    uint64_t maxStates) {
  if (const Answer &last = results.back();
      last.kind != CheckKind::Invariant || !last.counterexample || last.counterexample->condition)
    return;
  double seconds = results.back().seconds;
  results.pop_back();
  Lowered<ProgramSystem> programs = lowerPrograms(question, lowering, /*defersInitialStates=*/true);
  if (!programs)
    return addLoweringLimitResult(question, CheckKind::Invariant, "", programs.error());
  blockStepsToError(*programs);
  // An engine that lowers the source itself would see the failing steps again, so use `auto`.
  Question asked = question;
  if (const Engine *named = asked.method.engine; named && named->input == Engine::Input::Source)
    asked.method = {};
  Task task = taskFor(asked, SafetyAim());
  task.programs = &*programs;
  task.engines = options.engines.get();
  task.maxStates = maxStates;
  std::optional<Finding> early = decideBeforeEnumerating(task, *programs);
  addResult(question,
            makeSafetyAnswer(task, early ? *early : decideJointly(task, "without failures"), /*isDeadlock=*/false));
  Answer &result = results.back();
  result.kind = CheckKind::Invariant;
  result.seconds += seconds;
  if (result.hitsBound == false) // A step that exceeds both a variable's range and the bound was removed with the other
                                 // steps to ERROR, and so went unnoticed.
    result.hitsBound.reset();
  if (result.counterexample)
    removeMonitor(result, definition);
  else if (result.verdict == Verdict::Holds)
    result.reason = EndsInErrorRemark;
  else if (maxStates != 0)
    result.reason = "not searched to the end, because the system can reach ERROR; see its safety";
}

void Checker::checkDefaultInvariants(const Question &question, std::optional<DefinitionRef> definition) {
  for (const ObserverModel *invariant :
       invariantsOf(question.system, lowering.theModel(), lowering.theDiagnostics().sourceManager())) {
    if (results.empty())
      return;
    Question asked = question;
    asked.goalKind = Goal::Kind::Satisfies;
    asked.property = invariant->name;
    checkInvariant(asked, definition);
    if (!results.empty())
      recheckIgnoringErrors(asked, definition, MaxStatesIfErrorReached);
  }
}

void Checker::reportUnusedInvariants(ArrayRef<std::optional<DefinitionRef>> systems) {
  const Model &model = lowering.theModel();
  std::vector<StringRef> names;
  for (const std::optional<DefinitionRef> &system : systems)
    names.push_back(system ? model.definitionName(*system) : defaultSystemName(model));
  for (const ObserverModel &observer : model.observers)
    if (observer.isInvariant)
      checkInvariantFitsAnySystem(observer, names, model, lowering.theDiagnostics());
}

//===----------------------------------------------------------------------===//
// Targets
//===----------------------------------------------------------------------===//

void Checker::checkReaches(const Question &question, std::optional<DefinitionRef> definition) {
  if (!askWithMonitor(question, definition))
    return;
  Answer &result = results.back();
  result.kind = CheckKind::Reachability;
  result.property = StringRef(question.property).drop_front(ReachTargetPrefix.size());
  if (result.verdict == Verdict::Violated) {
    result.verdict = Verdict::Holds;
    if (result.counterexample)
      result.reason.clear();
  } else if (result.verdict == Verdict::Holds) {
    result.verdict = Verdict::Violated;
    result.reason = "no run gets there";
  } else if (std::optional<UnconfirmedVerdict> found = std::exchange(result.unconfirmed, std::nullopt)) {
    result.reason = found->reason("no run gets there", "some run gets there");
  }
}

} // namespace tenon
