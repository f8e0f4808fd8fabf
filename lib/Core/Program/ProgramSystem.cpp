//===- ProgramSystem.cpp - Steps of a composition -------------------------===//

#include "tenon/Core/Program/ProgramSystem.h"

#include "OrderedSteps.h"
#include "PendingChoices.h"

#include "tenon/Core/Program/StepParts.h"

#include "tenon/Core/Program/Calls.h"
#include "tenon/Core/Program/Choices.h"
#include "tenon/Core/Program/Clean.h"
#include "tenon/Core/Program/MessageColumns.h"
#include "tenon/Core/Program/MessageText.h"
#include "tenon/Core/Program/StepConditions.h"
#include "tenon/Core/Program/TermRows.h"
#include "tenon/IR/Types/Primitives.h"
#include "tenon/Support/LabelMaps.h"
#include "llvm/ADT/DenseSet.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"
#include <map>

using namespace tenon;

static bool containsLabel(llvm::ArrayRef<LabelId> sorted, LabelId label) {
  return llvm::binary_search(sorted, label);
}

bool tenon::hasFailedComponent(const ProgramSystem &system, const Place &place) {
  return llvm::any_of(llvm::zip(system.components, place), [](auto one) {
    return std::get<1>(one) == ErrorLocation && std::get<0>(one).sourceLtsName.empty();
  });
}

bool tenon::isViolation(const ProgramSystem &system, const Place &place) {
  size_t count = system.components.size();
  bool allAccept = true;
  for (size_t i = 0; i < count; ++i) {
    if (place[i] == ErrorLocation)
      return true;
    allAccept &= system.components[i].locations[place[i]].accepting;
  }
  if (!system.monitor || !allAccept)
    return false;
  return place[count] == ErrorLocation || !system.monitor->program.locations[place[count]].accepting;
}

Place tenon::initialPlace(const ProgramSystem &system) {
  Place place;
  for (const Program &component : system.components)
    place.push_back(component.initial);
  if (system.monitor)
    place.push_back(system.monitor->program.initial);
  return place;
}

LabelId ProgramSystem::visible(LabelId rule) const {
  auto other = seenAs.find(rule);
  return other != seenAs.end() ? other->second : containsLabel(hidden, rule) ? LabelTable::Tau : rule;
}

void ProgramSystem::addOutsider(Program program) {
  std::map<LabelId, std::set<LabelId>> rulesWith;
  for (auto [rule, label] : seenAs)
    rulesWith[label].insert(rule);
  auto rulesOf = [&](LabelId label) { return rulesWith.try_emplace(label, std::set{label}).first->second; };
  for (std::vector<LabelId> *alphabet : {&program.channels, &program.events}) {
    for (LabelId label : std::exchange(*alphabet, {}))
      llvm::append_range(*alphabet, rulesOf(label));
    llvm::sort(*alphabet);
  }
  for (const ProgramTransition &transition : std::exchange(program.transitions, {}))
    for (LabelId rule : rulesOf(transition.action.label))
      program.transitions.emplace_back(transition).action.label = rule;
  components.push_back(std::move(program));
}

RestProfile tenon::restProfileOf(const ProgramSystem &system, uint32_t component) {
  const Program &program = system.components[component];
  RestProfile profile = system.servers.lookup(component);
  profile.hasEnd = llvm::any_of(program.locations, [](const ProgramLocation &l) { return l.end; });
  profile.hasIdle = llvm::any_of(program.locations, [](const ProgramLocation &l) { return l.idle; });
  profile.labels = profile.awaitedLabels = program.events;
  llvm::append_range(profile.labels, program.channels);
  for (const ProgramTransition &transition : program.transitions)
    if (const ProgramAction &action = transition.action; action.communicates()) {
      profile.awaitedLabels.push_back(action.label);
      profile.needsIdleState |= action.isOperation() || system.buffered.contains(action.label);
    }
  // A component that waits for a shared variable is deadlocked even if all other components have ended. To express
  // that, make it await tau, which is in no alphabet.
  if (llvm::any_of(program.transitions, std::mem_fn(&ProgramTransition::isSilentSharedAccess)))
    profile.awaitedLabels.push_back(LabelTable::Tau);
  return profile;
}

static std::vector<RestProfile> restProfilesOf(const ProgramSystem &system) {
  std::vector<RestProfile> profiles;
  for (uint32_t i = 0; i < system.components.size(); ++i)
    profiles.push_back(restProfileOf(system, i));
  return profiles;
}

PlacesOfRest::PlacesOfRest(const ProgramSystem &system) : system(system), rule(restProfilesOf(system)) {}

bool PlacesOfRest::contains(const Place &place) const {
  return rule.mayRest([&](size_t i) {
    if (place[i] == ErrorLocation)
      return RestRule::Busy;
    const ProgramLocation &location = system.components[i].locations[place[i]];
    return rule.statusOf(i, place[i], location.end, location.idle);
  });
}

//===----------------------------------------------------------------------===//
// Steps
//===----------------------------------------------------------------------===//

static bool isSharedChannel(const ProgramSystem &system, LabelId channel) {
  return llvm::count_if(system.components, [&](const Program &p) { return containsLabel(p.channels, channel); }) > 1;
}

Term tenon::monitorAllowsMoves(const ProgramSystem &system, Location location) {
  TermContext &terms = *system.terms;
  const Program &monitor = system.monitor->program;
  if (system.reading != ConstraintReading::Urgent || location == ErrorLocation || location == monitor.initial)
    return terms.boolean(true);
  std::vector<Term> fails;
  for (const ProgramTransition &transition : monitor.transitionsFrom(location))
    if (const ProgramAction &action = transition.action; action.kind == ActionKind::Constraint) {
      if (!system.monitor->isObserver) // A property always has an enabled constraint.
        return terms.boolean(false);
      fails.push_back(terms.notOf(action.guard));
      if (action.defined)
        fails.push_back(action.defined);
    }
  return terms.andOf(fails);
}

bool tenon::leadsSteps(const ProgramSystem &system, uint32_t component, const ProgramAction &action) {
  if (component == system.components.size())
    return action.kind == ActionKind::Constraint;
  if (action.kind == ActionKind::Read)
    return !isSharedChannel(system, action.label);
  if (action.kind != ActionKind::Event || action.label == LabelTable::Tau)
    return true;
  // Attribute an event's step to the first component with that label, so that the step is generated once. If the label
  // is a channel, the step is attributed to the communication instead.
  for (auto [i, other] : llvm::enumerate(system.components))
    if (containsLabel(other.channels, action.label) || (i < component && containsLabel(other.events, action.label)))
      return false;
  return true;
}

namespace {

/// One component's part in a step.
struct Part {
  uint32_t component = 0;
  const ProgramTransition *transition = nullptr;
};

class StepCollector {
public:
  StepCollector(const ProgramSystem &system, const Place &place)
      : system(system), place(place), terms(*system.terms), trueTerm(terms.boolean(true)),
        falseTerm(terms.boolean(false)),
        componentsMayMove(system.monitor ? monitorAllowsMoves(system, place.back()) : trueTerm) {}

  std::vector<SystemStep> run() {
    for (uint32_t i = 0; i < system.components.size(); ++i)
      for (const ProgramTransition &transition : system.components[i].transitionsFrom(place[i]))
        addSteps({i, &transition});
    for (const ProgramTransition &transition : monitorTransitions())
      addSteps({monitorPosition(), &transition});
    return std::move(steps);
  }

  std::vector<SystemStep> run(const Part &part, std::optional<uint32_t> reader,
                              llvm::ArrayRef<const ProgramTransition *> reads) {
    onlyReader = reader;
    readerTransitions = reads;
    addSteps(part);
    return std::move(steps);
  }

private:
  //===--------------------------------------------------------------------===//
  // The monitor
  //===--------------------------------------------------------------------===//

  uint32_t monitorPosition() const { return static_cast<uint32_t>(system.components.size()); }
  Location monitorLocation() const { return place.back(); }

  llvm::ArrayRef<ProgramTransition> monitorTransitions() const {
    if (!system.monitor || monitorLocation() == ErrorLocation)
      return {};
    return system.monitor->program.transitionsFrom(monitorLocation());
  }

  bool isWatched(LabelId label) const {
    return system.monitor && (containsLabel(system.monitor->program.events, label) ||
                              containsLabel(system.monitor->program.channels, label));
  }

  /// Adds a copy of the step for each monitor transition that can synchronize with it. A property goes to ERROR where
  /// there is none.
  void addWithMonitor(LabelId label, SystemStep step) {
    if (!isWatched(label))
      return addWithStepChecks(std::move(step));
    for (const ProgramTransition &transition : monitorTransitions())
      if (isEvent(transition, label)) {
        SystemStep watched = step;
        watched.guard = conjunction(step.guard, joinCondition(transition.action, step));
        addMover(watched, {monitorPosition(), &transition});
        addWithStepChecks(std::move(watched));
      }
    if (system.monitor->isObserver)
      return;
    step.guard = conjunction(step.guard, negated(anyJoinCondition(monitorTransitions(), label, step)));
    step.target.back() = ErrorLocation;
    addWithStepChecks(std::move(step));
  }

  //===--------------------------------------------------------------------===//
  // Conditions. Most are constants, so these helpers avoid calling the TermContext.
  //===--------------------------------------------------------------------===//

  Term orTrue(Term condition) const { return condition ? condition : trueTerm; }
  Term conjunction(Term a, Term b) const {
    return a == trueTerm || b == falseTerm ? b : b == trueTerm || a == falseTerm ? a : terms.andOf({a, b});
  }
  Term disjunction(Term a, Term b) const {
    return a == falseTerm || b == trueTerm ? b : b == falseTerm || a == trueTerm ? a : terms.orOf({a, b});
  }
  Term negated(Term a) const { return a == trueTerm ? falseTerm : a == falseTerm ? trueTerm : terms.notOf(a); }

  /// canBegin() is the condition that the action reaches its communication. isReady() also holds if the action fails
  /// before that.
  Term canBegin(const ProgramAction &action) const { return conjunction(orTrue(action.defined), orTrue(action.guard)); }
  Term isReady(const ProgramAction &action) const {
    return disjunction(negated(orTrue(action.defined)), orTrue(action.guard));
  }

  Term conditionWithInputs(Term condition, llvm::ArrayRef<Term> inputs) const {
    return condition ? simplifiedByRanges(withInputs(terms, condition, inputs), system.variables, terms) : trueTerm;
  }

  static bool isEvent(const ProgramTransition &transition, LabelId label) {
    return transition.action.kind == ActionKind::Event && transition.action.label == label;
  }

  /// Returns the condition under which a component's event does not block the step: the event is enabled or fails, and
  /// accepts the step's message.
  Term joinCondition(const ProgramAction &event, const SystemStep &step) const {
    if (step.delivery != Delivery::Complete)
      return event.acceptsUndefined ? isReady(event) : falseTerm;
    return conjunction(isReady(event), conditionWithInputs(event.guardAfter, step.message));
  }

  Term anyJoinCondition(llvm::ArrayRef<ProgramTransition> transitions, LabelId label, const SystemStep &step) const {
    Term any = falseTerm;
    for (const ProgramTransition &transition : transitions)
      if (isEvent(transition, label))
        any = disjunction(any, forSomeChoice(transition.action, joinCondition(transition.action, step), terms));
    return any;
  }

  //===--------------------------------------------------------------------===//
  // The components
  //===--------------------------------------------------------------------===//

  const ProgramAction &actionOf(const Part &part) { return choices.actionOf(part.component, *part.transition); }

  const ProgramAction &actionOf(std::pair<uint32_t, uint32_t> mover) {
    return choices.actionOf(mover.first, transitionAt(system, mover));
  }

  uint32_t positionOf(const Part &part) const {
    const Program &program = programAt(system, part.component);
    return static_cast<uint32_t>(part.transition - program.transitions.data());
  }

  void addMover(SystemStep &step, const Part &part) const {
    step.target[part.component] = part.transition->to;
    step.movers.emplace_back(part.component, positionOf(part));
  }

  SystemStep stepOf(const Part &part) const {
    SystemStep step;
    step.guard = trueTerm;
    step.target = place;
    addMover(step, part);
    return step;
  }

  void addWithStepChecks(SystemStep step) {
    if (step.movers.front().first != monitorPosition())
      step.guard = conjunction(componentsMayMove, step.guard);
    if (step.guard == falseTerm)
      return;
    for (auto mover : step.movers)
      if (const ProgramAction &written = transitionAt(system, mover).action;
          written.signature || !written.fairnessDuties.empty()) {
        const ProgramAction &action = actionOf(mover);
        llvm::append_range(step.duties, action.fairnessDuties);
        if (action.signature && !action.communicates())
          step.message.assign(action.arguments.begin(), action.arguments.end());
      }
    if ((!system.bound && !checksStepInvariant) || step.movers.front().first == monitorPosition())
      return emitStep(std::move(step));
    if (system.bound && !hasFailedComponent(system, step.target))
      applyBound(step);
    if (leadsToError(step))
      return emitFailingStep(std::move(step));
    for (const ProgramTransition &transition : monitorTransitions())
      if (transition.stepViolation) {
        Term breaks = conditionAfter(transition.stepViolation, step, system);
        SystemStep broken = withoutMonitorMove(step, breaks);
        step.guard = conjunction(step.guard, negated(breaks));
        addMover(broken, {monitorPosition(), &transition});
        emitStep(std::move(broken));
      }
    emitStep(std::move(step));
  }

  bool leadsToError(const SystemStep &step) const {
    return llvm::is_contained(llvm::ArrayRef(step.target).take_front(monitorPosition()), ErrorLocation);
  }

  void emitStep(SystemStep step) {
    if (step.guard == falseTerm)
      return;
    if (transitionAt(system, step.movers.front()).action.blindWriteCondition && !leadsToError(step))
      step.overwrites = actionOf(step.movers.front()).blindWriteCondition;
    choices.turnIntoInputs(steps.emplace_back(std::move(step)));
  }

  void emitFailingStep(SystemStep step) {
    if (system.cuts != CutSteps::FailAlone)
      emitStep(std::move(step));
  }

  /// Returns the step without the monitor's move, and restricted to `condition`.
  SystemStep withoutMonitorMove(SystemStep step, Term condition) const {
    step.guard = conjunction(step.guard, condition);
    if (step.movers.back().first == monitorPosition())
      step.movers.pop_back();
    return step;
  }

  /// Returns the condition that the step keeps all variables of `condition` within their ranges.
  Term keepsRangesOf(Term condition, const SystemStep &step) const {
    std::vector<VariableId> read = variablesOf(condition);
    std::vector<Term> ranges;
    for (const SystemStep::Update &update : step.updates)
      if (const ProgramVariable &variable = system.variables[update.variable];
          llvm::is_contained(read, update.variable))
        ranges.push_back(withinRange(terms, variable, terms.variable(update.variable, variable.sort)));
    return conditionAfter(terms.andOf(ranges), step, system);
  }

  /// Adds the steps in which the monitor detects a violation in the result of a step that the `bound` prunes. The added
  /// steps store nothing, since a state outside the bound may have no encoding.
  void testCutStep(const SystemStep &step, Term isCut) {
    if (isCut == falseTerm || leadsToError(step))
      return;
    bool mayLeaveRanges =
        llvm::any_of(step.movers, [&](auto mover) { return actionOf(mover).staysInRange != nullptr; });
    for (const ProgramTransition &transition : monitorTransitions()) {
      Term test = testAfterCut(transition, terms);
      if (!test)
        continue;
      Term isTested = conjunction(isCut, mayLeaveRanges ? keepsRangesOf(test, step) : trueTerm);
      SystemStep failing = withoutMonitorMove(step, conjunction(isTested, conditionAfter(test, step, system)));
      failing.updates.clear();
      failing.target = place;
      addMover(failing, {monitorPosition(), &transition});
      emitStep(std::move(failing));
    }
  }

  /// Restricts the step to the cases where it stays within the bound and the ranges, and adds separate steps for the
  /// other cases.
  void applyBound(SystemStep &step) {
    auto instead = [&](Term condition, std::optional<uint32_t> failing) {
      SystemStep other = withoutMonitorMove(step, condition);
      other.updates.clear();
      other.target = place;
      if (failing)
        other.target[*failing] = ErrorLocation;
      return other;
    };
    Term stays = withoutKnownConjuncts(conditionAfter(system.bound, step, system), system.bound, terms);
    if (system.cuts != CutSteps::Vanish) {
      SystemStep cut = instead(negated(stays),
                               system.cuts == CutSteps::Stay ? std::nullopt : std::optional(step.movers.front().first));
      cut.isCut = true;
      emitStep(std::move(cut));
    }
    testCutStep(step, negated(stays));
    step.guard = conjunction(step.guard, stays);
    for (auto mover : step.movers)
      if (const ProgramAction &action = actionOf(mover); action.staysInRange) {
        size_t sent = action.kind == ActionKind::Write ? action.sentValues.size() : 0;
        Term fits = withoutKnownConjuncts(
            conditionWithInputs(action.staysInRange, llvm::ArrayRef(step.message).drop_front(sent)), step.guard, terms);
        if (!system.monitor || system.monitor->role != Monitor::Role::Target) // Targets ignore failures.
          emitFailingStep(instead(negated(fits), mover.first));
        step.guard = conjunction(step.guard, fits);
      }
  }

  /// Records a failing variant of the step built so far: where `condition` holds, the component goes to ERROR and
  /// nothing else changes.
  void addFailingVariant(const SystemStep &step, Term condition, uint32_t component,
                         Delivery delivery = Delivery::Complete) {
    Term guard = conjunction(step.guard, condition);
    if (guard == falseTerm)
      return;
    SystemStep &failure = failures.emplace_back(step);
    failure.guard = guard;
    failure.delivery = delivery;
    failure.updates.clear();
    failure.target = place;
    failure.target[component] = ErrorLocation;
  }

  /// Adds one component's conditions and stores to the step, given the values that the component receives. With
  /// `hasBegun`, its conditions before the communication are already in the guard.
  void addConditionsAndStores(SystemStep &step, const Part &part, llvm::ArrayRef<Term> inputs, bool hasBegun = false) {
    const ProgramAction &action = actionOf(part);
    Term defined = conditionWithInputs(action.definedAfter, inputs);
    for (const ProgramAction::Store &store : action.stores) {
      const ProgramVariable &target = system.variables[store.variable];
      Term value = withInputs(terms, store.value, inputs);
      if (target.low && !action.isCompound && step.inputs.empty() && !isKnownWithin(target, value))
        defined = conjunction(defined, withinRange(terms, target, value, store.index != nullptr));
      if (store.index)
        value = terms.store(terms.variable(store.variable, target.sort), store.index, value);
      step.updates.push_back({store.variable, value});
    }
    Term succeeds = conjunction(defined, conditionWithInputs(action.guardAfter, inputs));
    if (!hasBegun) {
      succeeds = conjunction(canBegin(action), succeeds);
      defined = conjunction(orTrue(action.defined),
                            defined == trueTerm ? trueTerm : disjunction(negated(orTrue(action.guard)), defined));
    }
    bool owesResult = action.kind == ActionKind::Read && !action.sentValues.empty();
    addFailingVariant(step, negated(defined), part.component, owesResult ? Delivery::ResultFailed : Delivery::Complete);
    step.guard = conjunction(step.guard, succeeds);
  }

  void addSteps(const Part &part) {
    const ProgramAction &action = part.transition->action;
    if ((componentsMayMove == falseTerm && part.component != monitorPosition()) ||
        !leadsSteps(system, part.component, action))
      return;
    if (action.kind == ActionKind::Read)
      return communicate(nullptr, &part);
    if (action.kind == ActionKind::Write)
      return addStepsOfWrite(part);
    SystemStep step = stepOf(part);
    if (action.label != LabelTable::Tau && dependsOnPartnerOrder(action.label, step))
      return addStepsForEachOrder(action.label, step);
    addConditionsAndStores(step, part, {});
    if (action.label != LabelTable::Tau)
      return addSynchronizedSteps(action.label, step);
    for (SystemStep &failure : std::exchange(failures, {}))
      addWithStepChecks(std::move(failure));
    addWithStepChecks(std::move(step));
  }

  bool isKnownWithin(const ProgramVariable &target, Term value) const {
    if (value->op() == TermOp::Select)
      value = value->operand(0);
    if (value->op() != TermOp::Variable)
      return false;
    const ProgramVariable &source = system.variables[value->variable()];
    return source.low && target.low && !(*source.low < *target.low) && !(*target.high < *source.high);
  }

  void addStepsOfWrite(const Part &writer) {
    LabelId label = writer.transition->action.label;
    if (!isSharedChannel(system, label))
      return communicate(&writer, nullptr);
    for (const ProgramTransition *transition : readerTransitions)
      if (Part reader{*onlyReader, transition}; transition->from == place[reader.component])
        communicate(&writer, &reader);
    for (uint32_t i = 0; readerTransitions.empty() && i < system.components.size(); ++i)
      for (const ProgramTransition &transition : system.components[i].transitionsFrom(place[i]))
        if (Part reader{i, &transition}; i != writer.component && onlyReader.value_or(i) == i &&
                                         transition.action.kind == ActionKind::Read && transition.action.label == label)
          communicate(&writer, &reader);
  }

  /// Adds the steps in which the writer and the reader communicate. If one of them is null, the environment takes its
  /// role.
  void communicate(const Part *writer, const Part *reader) {
    const Part &first = writer ? *writer : *reader;
    const ProgramAction &action = actionOf(first);
    SystemStep step = stepOf(first);
    if (writer && reader)
      addMover(step, *reader);
    if (dependsOnPartnerOrder(action.label, step))
      return addStepsForEachOrder(action.label, step);
    if (writer) {
      Term awaited = reader && !isCall(action) ? isReady(actionOf(*reader)) : trueTerm;
      addFailingVariant(step, conjunction(negated(orTrue(action.defined)), awaited), writer->component,
                        Delivery::ArgumentsFailed);
      step.guard = canBegin(action);
      llvm::append_range(step.message, action.sentValues);
    }
    if (!writer || !reader) {
      step.inputs = action.inputs;
      for (const StepInput &input : action.inputs)
        step.message.push_back(input.name);
    }
    if (reader) {
      addConditionsAndStores(step, *reader, step.message);
      auto withArguments = [&](Term result) { return withInputs(terms, result, step.message); };
      llvm::append_range(step.message, substituteAll(actionOf(*reader).sentValues, withArguments, terms));
    }
    if (writer)
      addConditionsAndStores(step, *writer, llvm::ArrayRef(step.message).drop_front(action.sentValues.size()),
                             /*hasBegun=*/true);
    addSynchronizedSteps(action.label, step);
  }

  bool mustStillJoin(uint32_t component, LabelId label, const SystemStep &step) const {
    return containsLabel(system.components[component].events, label) &&
           !llvm::is_contained(llvm::make_first_range(step.movers), component);
  }

  /// Adds a copy of the step for each combination of transitions by which the monitor and the other components
  /// synchronize on `label`. Then adds the step's failing variants.
  void addSynchronizedSteps(LabelId label, const SystemStep &step) {
    std::vector<SystemStep> joint{step};
    for (uint32_t i = 0; i < system.components.size() && !joint.empty(); ++i) {
      if (!mustStillJoin(i, label, step))
        continue;
      std::vector<SystemStep> next;
      for (const SystemStep &partial : joint)
        for (const ProgramTransition &transition : system.components[i].transitionsFrom(place[i])) {
          if (!isEvent(transition, label))
            continue;
          const ProgramAction &event = actionOf({i, &transition});
          if (event.defined && &partial == &joint.front()) {
            SystemStep failing = step;
            addMover(failing, {i, &transition});
            addFailingVariant(failing, negated(event.defined), i);
          }
          SystemStep &longer = next.emplace_back(partial);
          addMover(longer, {i, &transition});
          longer.guard = conjunction(longer.guard,
                                     conjunction(canBegin(event), conditionWithInputs(event.guardAfter, step.message)));
          for (const ProgramAction::Store &store : event.stores)
            longer.updates.push_back({store.variable, store.value});
          // Drop contradictory combinations early, or processes that accept different values would multiply the steps.
          // The first one is kept, so that failures of later components are still found.
          if (event.guardAfter && next.size() > 1 && (longer.guard == falseTerm || isContradictory(longer.guard)))
            next.pop_back();
        }
      joint = std::move(next);
    }
    for (SystemStep &complete : joint)
      addWithMonitor(system.visible(label), std::move(complete));
    addFailures(label);
  }

  void addFailures(LabelId label) {
    LabelId seen = system.visible(label);
    for (SystemStep &failure : std::exchange(failures, {})) { // A blocked step cannot fail.
      for (uint32_t i = 0; i < system.components.size(); ++i)
        if (mustStillJoin(i, label, failure))
          failure.guard = conjunction(failure.guard,
                                      anyJoinCondition(system.components[i].transitionsFrom(place[i]), label, failure));
      if (isWatched(seen) && system.monitor->isObserver)
        failure.guard = conjunction(failure.guard, anyJoinCondition(monitorTransitions(), seen, failure));
      addWithStepChecks(std::move(failure));
    }
  }

  /// Returns true if the execution order of the synchronizing components may matter, because one of their actions uses
  /// shared variables and is split into ProgramAction::halves.
  bool dependsOnPartnerOrder(LabelId label, const SystemStep &step) const {
    auto hasHalves = [&](const ProgramTransition &t) { return isEvent(t, label) && !t.action.halves.empty(); };
    for (uint32_t i = 0; i < system.components.size(); ++i)
      if (mustStillJoin(i, label, step) && llvm::any_of(system.components[i].transitionsFrom(place[i]), hasHalves))
        return true;
    return llvm::any_of(step.movers, [&](auto mover) { return !transitionAt(system, mover).action.halves.empty(); });
  }

  /// Adds a copy of the step for each combination of transitions by which the other components synchronize on `label`,
  /// and for each distinct execution order of the components.
  void addStepsForEachOrder(LabelId label, const SystemStep &step) {
    for (uint32_t i = 0; i < system.components.size(); ++i) {
      if (!mustStillJoin(i, label, step))
        continue;
      for (const ProgramTransition &transition : system.components[i].transitionsFrom(place[i]))
        if (isEvent(transition, label)) {
          SystemStep longer = step;
          addMover(longer, {i, &transition});
          addStepsForEachOrder(label, longer);
        }
      return;
    }
    for (const StepMovers &order : distinctExecutionOrders(system, step.movers)) {
      std::vector<SystemStep> outcomes = stepsInOrder(system, place, order);
      failures.assign(outcomes.begin() + 1, outcomes.end());
      addWithMonitor(system.visible(label), std::move(outcomes.front()));
      addFailures(label);
    }
  }

  /// Returns true if a conjunction equates one term with two different constants.
  static bool isContradictory(Term guard) {
    llvm::SmallDenseSet<Term, 8> fixed;
    return guard->op() == TermOp::And && llvm::any_of(guard->operands(), [&](Term part) {
             return part->op() == TermOp::Equal && isConstant(part->operand(1)) &&
                    !fixed.insert(part->operand(0)).second;
           });
  }

  const ProgramSystem &system;
  const Place &place;
  TermContext &terms;
  PendingChoices choices{system};
  Term trueTerm, falseTerm;
  Term componentsMayMove; ///< The condition under which the monitor lets the components move.
  bool checksStepInvariant =
      llvm::any_of(monitorTransitions(), [](const ProgramTransition &t) { return t.stepViolation != nullptr; });
  std::optional<uint32_t> onlyReader;
  llvm::ArrayRef<const ProgramTransition *> readerTransitions;
  std::vector<SystemStep> steps;
  std::vector<SystemStep> failures; ///< The failing variants of the step under construction.
};

} // namespace

std::vector<SystemStep> tenon::stepsFrom(const ProgramSystem &system, const Place &place) {
  return StepCollector(system, place).run();
}

std::vector<SystemStep> tenon::stepsLedBy(const ProgramSystem &system, const Place &place, uint32_t component,
                                          const ProgramTransition &transition, std::optional<uint32_t> reader,
                                          llvm::ArrayRef<const ProgramTransition *> reads) {
  return StepCollector(system, place).run({component, &transition}, reader, reads);
}

//===----------------------------------------------------------------------===//
// Description
//===----------------------------------------------------------------------===//

static const char *boundRemarkOf(const SystemStep &step) {
  return step.isCut ? " (left out by the bound)" : "";
}

std::string tenon::describeStep(const ProgramSystem &system, const SystemStep &step) {
  auto [component, position] = step.movers.front();
  bool isMonitor = component == system.components.size();
  const Program &program = isMonitor ? system.monitor->program : system.components[component];
  const ProgramTransition &transition = program.transitions[position];
  ProgramAction action = transition.action;
  if (containsLabel(system.hidden, action.label))
    return "tau";
  action.label = system.visible(action.label);
  std::string prefix = program.name + ".";
  return describeAction(action, transition.shownText(), *system.labels,
                        [&](VariableId id) {
                          llvm::StringRef name = system.variables[id].name;
                          if (!isMonitor)
                            name.consume_front(prefix);
                          return name.str();
                        }) +
         boundRemarkOf(step);
}

/// Removes the scalars of one value of this type from the front of `rest`, and returns the value's text.
static std::string takeValue(const DataType &type, llvm::ArrayRef<Rational> &rest, ValueWriter write) {
  return write(type, std::exchange(rest, rest.drop_front(type.scalarCount())).take_front(type.scalarCount()));
}

MessageText tenon::messageTextOf(const ProgramAction &action, llvm::ArrayRef<DataValue> message, ValueWriter write) {
  if (!action.message)
    return {message.empty() ? "" : printValue(message.front()), {}};
  std::vector<Rational> scalars = flattenMessage(message, partsOfMessage(*action.message));
  llvm::ArrayRef<Rational> rest = scalars;
  std::vector<std::string> values;
  for (const DataType &type : action.message->parameters)
    values.push_back(takeValue(type, rest, write));
  return {llvm::join(values, ", "),
          action.isOperation() && !rest.empty() ? takeValue(*action.message->result, rest, write) : ""};
}

/// Formats a named step with its arguments, such as `n.0.gossip(1)`. A step that fails may lack its arguments.
static std::string describeNamedStep(const ProgramSystem &system, const ProgramAction &action,
                                     llvm::ArrayRef<DataValue> message, ValueWriter write = textOf) {
  std::vector<Rational> scalars = flattenMessage(message, action.signature->parameters);
  llvm::ArrayRef<Rational> rest = scalars;
  std::vector<std::string> values;
  for (const DataType &type : action.signature->parameters)
    if (!rest.empty())
      values.push_back(takeValue(type, rest, write));
  std::string text =
      system.labels->plainText(action.label).str() + (values.empty() ? "" : "(" + llvm::join(values, ", ") + ")");
  return containsLabel(system.hidden, action.label) ? "tau (" + text + ")" : text;
}

std::string tenon::describeMessage(const ProgramSystem &system, const SystemStep &step,
                                   llvm::ArrayRef<DataValue> message, ValueWriter write) {
  const ProgramAction &action = transitionAt(system, step.movers.front()).action;
  bool isCompound = false;
  std::string remarks = boundRemarkOf(step);
  for (auto mover : step.movers) {
    const ProgramTransition &transition = transitionAt(system, mover);
    if (transition.action.signature)
      return describeNamedStep(system, transition.action, message, write) + remarks;
    isCompound |= transition.action.isCompound;
    if (!transition.remark.empty())
      remarks += " (" + transition.remark.str() + ")";
  }
  if (!action.communicates() || !isCompound || step.delivery == Delivery::ArgumentsFailed ||
      isRendezvous(action.message.get()))
    return {};
  auto [values, result] = messageTextOf(action, message, write);
  std::string text = system.labels->plainText(action.label).str();
  if (action.isOperation())
    text += "(" + values + ")" + (result.empty() ? "" : " = " + result);
  else if (!values.empty())
    text += (action.kind == ActionKind::Read ? "?" : "!") + values;
  return (containsLabel(system.hidden, action.label) ? "tau (" + text + ")" : text) + remarks;
}
