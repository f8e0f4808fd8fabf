//===- GameArena.cpp - A system in which one condition is a free choice ---===//

#include "GameArena.h"

#include "tenon/Core/Ltl/SafetyMonitor.h"
#include "tenon/Core/Program/JointMonitor.h"
#include "tenon/Core/Program/StepConditions.h"
#include "tenon/Lower/ProgramLowering.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

/// The maximum number of values for one input, and of initial states.
static constexpr uint64_t MaxArenaChoices = 256;

//===----------------------------------------------------------------------===//
// The system
//===----------------------------------------------------------------------===//

/// Returns the property LTS for a definition or a safety formula over actions, or null if `name` is neither.
static LtsRef propertyLtsNamed(StringRef name, Lowering &lowering) {
  const Model &model = lowering.theModel();
  const AssertionModel *assertion = model.findAssertion(name);
  if (std::optional<DefinitionRef> definition = model.findDefinition(name))
    return lowering.lts(*definition).value_or(nullptr);
  if (!assertion || !assertion->formula || !isSafety(model, *assertion->formula))
    return nullptr;
  for (SmallVector<const TemporalFormula *> parts{assertion->formula.get()}; !parts.empty();)
    if (const TemporalFormula *part = parts.pop_back_val()) {
      if (part->op == TemporalFormula::Op::Fluent && model.fluents[part->fluent].condition)
        return nullptr;
      parts.append({part->lhs.get(), part->rhs.get()});
    }
  std::optional<Lts> monitor = safetyMonitor(model, *assertion->formula, lowering.theBudget());
  return monitor ? asProperty(*monitor) : nullptr;
}

bool isSafetyGame(const RepairQuestion &question, Lowering &lowering) {
  return question.kind == Goal::Kind::DeadlockFree || question.kind == Goal::Kind::ErrorFree ||
         (question.kind == Goal::Kind::Satisfies &&
          (question.property.empty() || lowering.theModel().findObserver(question.property) ||
           propertyLtsNamed(question.property, lowering)));
}

static std::optional<Monitor> monitorFor(StringRef property, ProgramSystem &system, const SystemModel *data,
                                         const Lowered<Network> &network, Lowering &lowering) {
  if (data && lowering.theModel().findObserver(property))
    return addMonitor(system, *data, property, nullptr, lowering) ? std::exchange(system.monitor, {}) : std::nullopt;
  LtsRef watcher = propertyLtsNamed(property, lowering);
  if (!watcher)
    return std::nullopt;
  Monitor monitor =
      monitorOf(data ? *watcher : *network->restrictToVisible(*network->relabelledToRules(watcher)), *system.terms);
  if (data)
    matchMessageEvents(monitor.program, *data, lowering.theModel(), *system.terms);
  return monitor;
}

std::unique_ptr<GameArena> GameArena::create(const ConditionSite &site, Lowering &lowering,
                                             ArrayRef<RepairQuestion> questions, ConstraintReading reading) {
  const SystemModel *data = lowering.theModel().findSystem(questions.front().system);
  Lowered<ProgramSystem> system = data ? lowerSystem(*data, lowering) : notLowered();
  Lowered<Network> network = data ? notLowered() : lowering.networkNamed(questions.front().system);
  if (network) {
    system = ProgramSystem{std::make_shared<TermContext>(), network->table, {}, {}, {}, {}};
    for (auto [number, component] : enumerate(network->components)) {
      system->components.push_back(programOf(*component.lts, component.name));
      if (component.restProfile)
        system->servers[number] = *component.restProfile;
    }
  }
  if (!system || !FiniteStates::canEnumerate(*system))
    return nullptr;
  system->reading = reading;
  std::vector<Monitor> monitors;
  for (const RepairQuestion &question : questions) {
    if (question.system != questions.front().system || question.kind != Goal::Kind::Satisfies ||
        question.property.empty())
      continue;
    std::optional<Monitor> monitor = monitorFor(question.property, *system, data, network, lowering);
    if (&question == questions.data() && !monitor)
      return nullptr;
    if (monitor &&
        (&question == questions.data() ||
         (isPassiveMonitor(*monitor, *system) && (monitors.empty() || isPassiveMonitor(monitors.front(), *system)))))
      monitors.push_back(std::move(*monitor));
  }
  if (auto joint =
          monitors.size() > 1 ? withJointMonitor(*system, monitors, tuning::MaxGameMonitorTransitions) : std::nullopt)
    system = std::move(*joint);
  else if (!monitors.empty())
    system->monitor = std::move(monitors.front());
  auto arena = std::make_unique<GameArena>(site, std::move(*system), toOptional(std::move(network)));
  return arena->findProbes() ? std::move(arena) : nullptr;
}

GameArena::GameArena(const ConditionSite &site, ProgramSystem source, std::optional<Network> origin)
    : site(site), system(std::move(source)), network(std::move(origin)) {
  for (size_t i = 0; i < initialPlace(system).size(); ++i)
    work += tuning::WorkPerArenaTransition * programAt(system, i).transitions.size();
}

/// Finds the variables and transitions of the instrumented condition (the probe). Returns false if the probe is hidden,
/// or is inside a precompiled composition with other processes.
bool GameArena::findProbes() {
  DenseSet<VariableId> noticed;
  for (auto [id, variable] : enumerate(system.variables)) {
    StringRef suffix = StringRef(variable.name).rsplit(ConditionProbePrefix).second;
    if (suffix.starts_with("free"))
      choiceVariables.push_back(id);
    else if (size_t position = 0; !suffix.consumeInteger(10, position) && position <= site.terms.size())
      termIndexOf[id] = position;
    if (!suffix.empty() || termIndexOf.contains(id))
      noticed.insert(id);
  }
  for (const ProgramTransition &t :
       system.monitor ? ArrayRef(system.monitor->program.transitions) : ArrayRef<ProgramTransition>())
    for (VariableId id : t.action.variablesRead())
      noticed.insert(id);
  for (VariableId id : observedVariables(system))
    noticed.insert(id);
  auto isProbe = [&](LabelId label) { return is_contained(system.labels->path(label), PathPart(ProbeValueSeparator)); };
  bool isShown = !choiceVariables.empty();
  for (const Program &program : system.components) {
    isShown |= any_of(program.events, isProbe);
    bool alwaysAccepts = all_of(program.locations, std::mem_fn(&ProgramLocation::accepting));
    for (auto &&[location, station] : enumerate(locationRoles.emplace_back(program.locations.size()))) {
      ArrayRef<ProgramTransition> steps = program.transitionsFrom(location);
      station.hasOnlyInvisibleSteps = program.sourceLtsName.empty() && alwaysAccepts && !steps.empty();
      for (const ProgramTransition &step : steps) {
        bool isDeciding =
            any_of(step.action.variablesRead(), [&](VariableId id) { return is_contained(choiceVariables, id); });
        if (isDeciding)
          choiceTransitions.insert(&step);
        station.readsChoice |= isDeciding;
        station.hasOnlyInvisibleSteps &=
            step.action.label == LabelTable::Tau && !step.isSilentSharedAccess() && !isDeciding &&
            none_of(step.action.stores, [&](const auto &s) { return noticed.contains(s.variable); });
        if (isProbe(step.action.label))
          station.probeBranches.emplace_back(decodeProbeLabel(system.labels->path(step.action.label)), step.to);
      }
      if (!station.probeBranches.empty() && any_of(steps, [&](const ProgramTransition &step) {
            return !isProbe(step.action.label) && !step.onlyPassesValue;
          }))
        return false;
      // Remove duplicates, since a shared process (`::`) has a copy of the probe for each prefix.
      llvm::sort(station.probeBranches);
      station.probeBranches.erase(llvm::unique(station.probeBranches), station.probeBranches.end());
    }
  }
  return isShown;
}

GameArena::Decision GameArena::decisionFor(const Valuation &valuation, bool holds) {
  auto [entry, isNew] = valuationNumbers.try_emplace(valuation, valuations.size());
  if (isNew)
    valuations.push_back(valuation);
  return 2 * entry->second + Decision(holds);
}

GameArena::Decision GameArena::decodeProbeLabel(LabelPath label) {
  SmallVector<PathBuffer> values(1);
  for (const PathPart &part : label)
    if (part.text() == ProbeValueSeparator)
      values.emplace_back();
    else
      values.back().push_back(part);
  Valuation valuation{values[1].front().number() == 0};
  for (auto [term, value] : zip(site.terms, drop_begin(values, 2)))
    valuation.push_back(value.size() == 1 && value.front().isNumber()
                            ? *value.front().number()
                            : find(term.enumMembers, "'" + dottedText(value)) - term.enumMembers.begin());
  return decisionFor(valuation, values[0].back().number() == 1);
}

//===----------------------------------------------------------------------===//
// Moves
//===----------------------------------------------------------------------===//

FiniteStates::UnstoredState GameArena::stateOf(StateId state) const {
  StateKey key = numbers.keyOf(state);
  auto *values = key.begin() + system.components.size() + size_t(system.monitor.has_value());
  return {Place(key.begin(), values), {values, key.end()}};
}

bool GameArena::isValidEndState(StateId state) {
  // With a partial monitor, a state without moves need not be a deadlock, since the monitor may block enabled steps.
  return state == 0 || (system.monitor && system.monitor->isObserver && !system.monitor->program.events.empty()) ||
         validEndLocations.contains(stateOf(state).place);
}

EdgeCoverage GameArena::expand(StateId state, std::vector<GameMove> &moves) {
  EdgeCoverage tried = EdgeCoverage::Complete;
  if (state == 0) {
    tried = addInitialMoves();
  } else {
    PartialMove from{stateOf(state)};
    extendMove(from);
  }
  while (!pendingMoves.empty() && work <= maxWork) {
    PartialMove next = std::move(pendingMoves.back());
    pendingMoves.pop_back();
    if (!extendMove(next) && next.probedValues.empty())
      finishMove(next);
  }
  pendingMoves.clear();
  auto isViolated = [](const GameMove &move) {
    return move.kind == GameMove::MonitorMoveKind && move.target == ErrorState;
  };
  if (auto verdict = find_if(foundMoves, isViolated); verdict != foundMoves.end())
    foundMoves = {*verdict};
  moves.swap(foundMoves);
  return work > maxWork || states.hasOverflowed() ? EdgeCoverage::Truncated : tried;
}

EdgeCoverage GameArena::addInitialMoves() {
  if (states.initialValuationCount() <= MaxArenaChoices) {
    states.forEachInitialState([&](uint32_t first) {
      advanceThroughProbes({{states.place(first), states.row(first)}});
      return true;
    });
    return EdgeCoverage::Complete;
  }
  if (PartialMove first;
      states.makeInitialState([](SmallDomain d) { return std::clamp<int64_t>(0, d.low, d.high); }, first.state))
    advanceThroughProbes(std::move(first));
  return EdgeCoverage::Sampled;
}

/// Extends the move `from` by each possible next step. Returns false if there is none.
bool GameArena::extendMove(PartialMove &from) {
  bool isStuck = true, mayDecide = false;
  for (auto [own, location] : zip(locationRoles, from.state.place))
    mayDecide |= site.hasElseBranch && own[location].readsChoice;
  for (bool choice : {true, false}) {
    if (!choice && !mayDecide)
      break;
    for (VariableId id : choiceVariables)
      from.state.row[layout.offset(id)] = choice;
    work += 1 + states.listCandidateSteps(from.state, offers) / 8;
    for (const FiniteStates::CandidateStep &offer : offers) {
      if ((from.continuingComponent != NoComponent &&
           !is_contained(make_first_range(offer.movers), from.continuingComponent)) ||
          (!choice && none_of(offer.movers, [&](auto mover) { return readsChoice(mover); })))
        continue;
      if (countValues(offer.inputs) > MaxArenaChoices) {
        hasTooManyInputValues = true;
        maxWork = 0;
        continue;
      }
      forEachValue(offer.inputs, [&](ArrayRef<DataValue> inputs) {
        if (offer.mayRejectInputs && !states.isEnabledWith(offer, inputs))
          return;
        isStuck = false;
        takeStep(from, offer, inputs, choice);
      });
    }
  }
  return !isStuck;
}

void GameArena::takeStep(const PartialMove &from, const FiniteStates::CandidateStep &offer, ArrayRef<DataValue> inputs,
                         bool choice) {
  work += tuning::WorkPerArenaStep;
  PartialMove next{{}, from.move, NoComponent, {}, from.visitedLocationBits};
  if (!states.computeSuccessor(offer, inputs, next.state))
    return;
  for (auto [who, mover] : enumerate(offer.movers)) {
    Valuation valuation = mover.first == from.continuingComponent ? from.probedValues : Valuation();
    readProbeValues(offer, who, inputs, from.state.row, valuation);
    // If the instrumented condition has recorded its terms but not yet chosen its outcome, the same component must
    // continue. A restart also writes the recording variables, but only zeros.
    if (!readsChoice(mover) && !valuation.empty() && valuation.front() != 0) {
      if (offer.leadsToError && !from.probedValues.empty())
        return; // Evaluating a term failed, which is not a failure of the model.
      next.continuingComponent = mover.first;
      next.probedValues = std::move(valuation);
    } else if (!valuation.empty() && valuation.front()-- > 0) {
      next.move.requiredDecisions.push_back(decisionFor(valuation, choice));
    } else if (readsChoice(mover) && !choice) {
      return; // This path through an atomic step skips the condition, so it was already explored with `choice` true.
    }
  }
  LabelId label = offer.action->label;
  if (offer.movers.front().first < system.components.size() &&
      (from.continuingComponent == NoComponent || label != LabelTable::Tau || offer.leadsToError ||
       transitionAt(system, offer.movers.front()).isSilentSharedAccess()))
    next.move.kind =
        moveKindByKey
            .try_emplace(label == LabelTable::Tau ? offer.movers.front() : std::pair(NoComponent - 2, label),
                         moveKindByKey.size() + 1)
            .first->second;
  next.move.hasLowPriority = network && network->hasLowPriority(label);
  advanceThroughProbes(std::move(next));
}

/// Copies into `valuation` the term values that participant `who` of the step records for the instrumented condition.
/// They cannot be read from the successor state, because a failing step stores nothing.
void GameArena::readProbeValues(const FiniteStates::CandidateStep &offer, size_t who, ArrayRef<DataValue> inputs,
                                ValueRow row, Valuation &valuation) {
  const ProgramAction &action = transitionAt(system, offer.movers[who]).action;
  if (none_of(action.stores, [&](const ProgramAction::Store &store) { return termIndexOf.contains(store.variable); }))
    return;
  // Compute the inputs of this component. The sender, which comes first, passes its message to the receiver, and gets
  // the result back.
  RowEvaluator &evaluator = states.evaluator();
  std::vector<DataValue> received = inputs;
  auto pass = [&](const ProgramAction &sender) {
    evaluator.setInputs(received);
    std::vector<DataValue> sent;
    sent.reserve(sender.sentValues.size());
    for (Term term : sender.sentValues)
      sent.push_back(evaluator.evaluate(term, row));
    received = std::move(sent);
  };
  for (auto mover : offer.movers.drop_front())
    if (const ProgramAction &reader = transitionAt(system, mover).action; reader.communicates()) {
      pass(*offer.action);
      if (who == 0)
        pass(reader);
    }
  evaluator.setInputs(received);
  valuation.resize(site.terms.size() + 1);
  for (const ProgramAction::Store &store : action.stores)
    if (termIndexOf.contains(store.variable) &&
        (received.size() >= action.inputs.size() || !mentionsInputs(store.value)))
      valuation[termIndexOf[store.variable]] = static_cast<int64_t>(std::clamp(
          evaluator.evaluateScalar(store.value, row).numerator, DynamicAPInt(INT32_MIN), DynamicAPInt(INT32_MAX)));
}

/// Advances each process that is at the instrumented condition, once for each possible outcome. Then finishes the move,
/// or queues it if a component has invisible steps to append.
void GameArena::advanceThroughProbes(PartialMove next) {
  for (VariableId id : make_first_range(termIndexOf))
    next.state.row[layout.offset(id)] = 0;
  Place &place = next.state.place;
  for (size_t i = 0; i < locationRoles.size(); ++i) {
    if (place[i] == ErrorLocation || locationRoles[i][place[i]].probeBranches.empty())
      continue;
    for (auto [decision, target] : locationRoles[i][place[i]].probeBranches)
      if (!is_contained(next.move.requiredDecisions, decision ^ 1) &&
          next.move.requiredDecisions.size() < tuning::MaxDecisionsPerGameMove && ++work <= maxWork) {
        PartialMove branch = next;
        branch.state.place[i] = target;
        branch.move.requiredDecisions.push_back(decision);
        advanceThroughProbes(std::move(branch));
      }
    return;
  }
  if (isViolation(system, place)) {
    foundMoves.emplace_back(std::move(next.move)).target = ErrorState;
    return;
  }
  for (uint32_t i = 0; i < locationRoles.size() && next.continuingComponent == NoComponent; ++i)
    if (uint64_t bit = uint64_t(1) << (place[i] + 17 * i) % 64;
        locationRoles[i][place[i]].hasOnlyInvisibleSteps && !(next.visitedLocationBits & bit)) {
      next.visitedLocationBits |= bit;
      next.continuingComponent = i;
    }
  if (next.continuingComponent == NoComponent)
    finishMove(next);
  else
    pendingMoves.push_back(std::move(next));
}

void GameArena::finishMove(PartialMove &next) {
  for (VariableId id : choiceVariables)
    next.state.row[layout.offset(id)] = 0;
  StateKey key(next.state.place.begin(), next.state.place.end());
  append_range(key, next.state.row);
  foundMoves.emplace_back(std::move(next.move)).target = numbers.numberOf(key);
}

} // namespace tenon
