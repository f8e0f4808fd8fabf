//===- Recorder.cpp - Recording and describing a run ----------------------===//

#include "Recorder.h"

#include "InitialValues.h"

#include "tenon/Check/Runs/QueueTexts.h"
#include "tenon/Core/Program/Choices.h"
#include "tenon/Core/Program/ChosenMoves.h"
#include "tenon/Core/Program/Expansion.h"
#include "tenon/Core/Program/FiniteValues.h"
#include "tenon/Core/Program/MessageColumns.h"
#include "tenon/Core/Program/SharedMemory.h"
#include "tenon/Core/Program/StepConditions.h"
#include "tenon/Core/Program/TermRows.h"
#include "tenon/Core/Program/ValueParts.h"
#include "tenon/IR/Types/Primitives.h"
#include "tenon/Lower/Processes/StateNames.h"
#include "tenon/Support/LabelMaps.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/SetVector.h"
#include "llvm/ADT/StringExtras.h"

#include <set>

using namespace llvm;

namespace tenon {

DataValue valueIn(const ConcreteState &state, ArrayRef<DataValue> inputs, Term term) {
  return evaluate(term, [&](VariableId id) { return id < FirstInput ? state.values[id] : inputs[id - FirstInput]; });
}

bool holdsIn(const ConcreteState &state, Term condition, ArrayRef<DataValue> inputs) {
  return !condition || valueIn(state, inputs, condition).scalar() != Rational();
}

std::vector<DataValue> messageOf(const ConcreteState &state, const SystemStep &step, ArrayRef<DataValue> inputs) {
  auto valueOf = [&](VariableId id) { return id < FirstInput ? state.values[id] : inputs[id - FirstInput]; };
  return evaluateAll(step.message, valueOf);
}

std::optional<ConcreteState> successorOf(const ConcreteState &state, const SystemStep &step,
                                         ArrayRef<DataValue> inputs) {
  if (!holdsIn(state, step.guard, inputs))
    return std::nullopt;
  ConcreteState next{step.target, state.values};
  for (const SystemStep::Update &update : step.updates)
    next.values[update.variable] = valueIn(state, inputs, update.value);
  return next;
}

ConcreteState firstStateOf(const Run &run, const ProgramSystem &system) {
  ConcreteState state{initialPlace(system), {}};
  for (const Valuation &valuation : run.initialValues)
    state.values.push_back(valuation.value);
  return state;
}

ConcreteState defaultInitialState(const ProgramSystem &system) {
  ConcreteState state{initialPlace(system), {}};
  for (const ProgramVariable &variable : system.variables)
    state.values.push_back(variable.initial ? valueIn(state, {}, variable.initial) : valueNearestZero(variable));
  if (system.initialRows)
    setInitialRow(system, 0, state.values);
  else
    satisfyInitialConstraint(system, state.values);
  return state;
}

std::vector<std::string> moversOf(const ProgramSystem &system, const SystemStep &step, const Place &from) {
  std::vector<std::string> names;
  for (auto mover : step.movers)
    if (!transitionAt(system, mover).onlyPassesValue && !programAt(system, mover.first).isShared)
      names.push_back(programAt(system, mover.first).name);
  // A monitor that has no transition for the action goes to ERROR without being listed in `step.movers`.
  if (system.monitor && step.target.back() == ErrorLocation && from.back() != ErrorLocation &&
      !is_contained(names, system.monitor->program.name))
    names.push_back(system.monitor->program.name);
  return names;
}

bool holdsSharedVariables(const Component &component) {
  const ComponentOrigin *origin = component.origin.get();
  return origin && origin->leaf && origin->system->components[*origin->leaf].isShared;
}

Recorder::Recorder(std::shared_ptr<const Network> network, Run::Detail detail)
    : detail(detail), networkState(network->components.size(), Lts::initial()) {
  std::shared_ptr<const ProgramSystem> programs;
  for (auto [number, component] : enumerate(network->components))
    if (const ComponentOrigin *origin = component.origin.get()) {
      programs = origin->system;
      componentOfProgram.resize(origin->leaf ? componentOfProgram.size() + 1 : programs->components.size(), number);
    }
  recordedRun.network = std::move(network);
  if (!programs || componentOfProgram.size() != programs->components.size())
    return;
  recordedRun.programs = programs;
  setInitialState(defaultInitialState(*programs).values);
}

Recorder::Recorder(std::shared_ptr<const ProgramSystem> programs, std::vector<DataValue> initialValues,
                   Run::Detail detail)
    : detail(detail) {
  recordedRun.programs = std::move(programs);
  setInitialState(std::move(initialValues));
}

void Recorder::setInitialState(std::vector<DataValue> initialValues) {
  programState = {initialPlace(*recordedRun.programs), std::move(initialValues)};
  recordedRun.initialValues = values();
  for (auto [number, program] : enumerate(recordedRun.programs->components))
    if (!program.shownName.empty() && nameOf(number) == program.name)
      recordedRun.displayNames[program.name] = program.shownName;
  lastStep.reset();
}

Valuation Recorder::valuationOf(VariableId id, const ConcreteState &state) const {
  ArrayRef<ProgramVariable> variables = recordedRun.programs->variables;
  const ProgramVariable &variable = variables[id];
  const Program &owner = programAt(*recordedRun.programs, variable.component);
  Valuation result = tenon::valuationOf(*recordedRun.programs, id, state.values[id]);
  if (!owner.isBuffer)
    return result;
  // Hide the buffer's flags for duplicated messages, since the step's text already says `(duplicated)`.
  result.isInternal = variable.name == owner.name + ".twice";
  VariableId length = id;
  while (length > 0 && variables[length - 1].component == variable.component)
    --length;
  auto count = [](const Rational &number) { return static_cast<size_t>(static_cast<int64_t>(number.numerator)); };
  result.usedElementCount =
      divideCeil(result.value.elements.size() * count(state.values[length].scalar()), count(*variables[length].high));
  return result;
}

std::vector<Valuation> Recorder::values() const {
  std::vector<Valuation> all;
  for (VariableId id = 0; recordedRun.programs && id < programState.values.size(); ++id)
    all.push_back(valuationOf(id, programState));
  if (recordedRun.programs)
    describeQueues(all, recordedRun.programs->variables, programState.values, {});
  return all;
}

std::string Recorder::nameOf(uint32_t program) const {
  const Component *component =
      recordedRun.network ? &recordedRun.network->components[componentOfProgram[program]] : nullptr;
  return component && component->origin->leaf ? component->name : programAt(*recordedRun.programs, program).name;
}

std::string sourceTextOfStep(const ProgramSystem &system, const SystemStep &step) {
  return transitionText(transitionAt(system, step.movers.front()), describeStep(system, step));
}

std::string hiddenNameOf(const ProgramSystem &system, const SystemStep &step) {
  const ProgramAction &action = transitionAt(system, step.movers.front()).action;
  bool isHidden = action.label != LabelTable::Tau && binary_search(system.hidden, action.label);
  return isHidden ? system.labels->plainText(action.label).str() : "";
}

static bool readsReportedArray(Term term, const ProgramSystem &system) {
  return any_of(variablesOf(term), [&](VariableId id) {
    return id < system.variables.size() && system.variables[id].sort.kind == SortKind::Array &&
           isReportedAsRead(id, system);
  });
}

/// Expands the quantifiers and other binders of a term if they have few instances, to reveal which elements it reads.
static Term expandSmallBinders(Term term, const ProgramSystem &system) {
  if (!readsReportedArray(term, system))
    return term;
  Term plain = term;
  return expandBinders(plain, system.variables, *system.terms, Budget(),
                       {.maxInstances = tuning::MaxInstancesToShowReads})
             ? term
             : plain;
}

std::string chosenRecordSuffix(const ProgramSystem &system, const SystemStep &step) {
  const ProgramTransition &first = transitionAt(system, step.movers.front());
  bool areShown = !first.namedTraceNotes.empty() && sourceTextOfStep(system, step) == first.shownText();
  return areShown ? " (" + join(first.namedTraceNotes, ") (") + ")" : "";
}

std::string joinFirstReads(ArrayRef<std::string> reads) {
  constexpr size_t MaxListedReads = 4;
  return join(reads.take_front(MaxListedReads), ", ") + (reads.size() > MaxListedReads ? ", ..." : "");
}

static bool isColumnOfSequence(DataType type, uint32_t column) {
  type = type.innermostElement();
  if (!type.is(DataType::Kind::Record))
    return type.isSequence();
  uint32_t field = type.partCount() - 1;
  while (type.firstColumnOfField(field) > column)
    --field;
  return isColumnOfSequence(type.part(field), column - type.firstColumnOfField(field));
}

/// Excludes values that mean nothing to users: single flags of a set, slots of a list or queue, and members of the
/// library's synchronization primitives.
bool isReportedAsRead(VariableId id, const ProgramSystem &system) {
  const ProgramVariable &variable = system.variables[id];
  return variable.isShared && !variable.elementType.isSet() && !variable.isScratch &&
         !belongsToQueue(id, system.variables) &&
         !(variable.sourcePath &&
           (isColumnOfSequence(variable.sourcePath->variableType, variable.sourcePath->columnIndex) ||
            stepsToPrimitive(*variable.sourcePath)));
}

std::string describeSharedReads(const ProgramSystem &system, const SystemStep &step, const ConcreteState &state,
                                std::vector<std::pair<VariableId, size_t>> *elements) {
  // Omit the reads of a step that has a remark, such as one that takes a lock. The remark says more than the value of
  // the mutex.
  if (any_of(step.movers, [&](auto mover) { return !transitionAt(system, mover).remark.empty(); }))
    return {};
  std::vector<Term> used{step.guard};
  bool sendsReportedArray = any_of(step.message, [&](Term value) { return readsReportedArray(value, system); });
  if (sendsReportedArray)
    append_range(used, withoutColumns(transitionAt(system, step.movers.front()).action, step.message, *system.terms));
  else
    append_range(used, step.message);
  for (const SystemStep::Update &update : step.updates)
    used.push_back(update.value);
  SetVector<std::string, std::vector<std::string>, std::set<std::string>> reads;
  for (Term term : used)
    for (Term part : subtermsOf(expandSmallBinders(term, system))) {
      Term whole = part->op() == TermOp::Select ? part->operand(0) : part;
      if (whole->op() != TermOp::Variable || part->sort().kind == SortKind::Array || mentionsInputs(part) ||
          !part->freeIndices().empty() || !isReportedAsRead(whole->variable(), system))
        continue;
      const ProgramVariable &variable = system.variables[whole->variable()];
      size_t element = 0;
      std::string name = variable.name;
      if (whole != part) {
        DataValue index = valueIn(state, {}, part->operand(1));
        if (index.scalar().numerator < 0 || index.scalar().numerator >= static_cast<int64_t>(variable.sort.length))
          continue;
        element = static_cast<size_t>(static_cast<int64_t>(index.scalar().numerator));
        name = valuationOf(system, whole->variable(), {variable.sort, {}}).shownName(element);
      }
      if (reads.insert(name + " = " + printValue(valueIn(state, {}, part), variable.elementType)) && elements)
        elements->emplace_back(whole->variable(), element);
    }
  return joinFirstReads(reads.getArrayRef());
}

Run::Statement Recorder::statementOf(std::pair<uint32_t, uint32_t> mover) const {
  const ProgramSystem &system = *recordedRun.programs;
  const Program &program = programAt(system, mover.first);
  return {nameOf(mover.first),
          {transitionAt(system, mover).range},
          program.isLibrary || program.isBuffer || mover.first == system.components.size()};
}

/// Fills in the description of a step of the programs, and advances to `after`. The step shows the variables that it
/// assigns or receives into. An `atomic` block shows only those that change, or that it assigns on every path.
void Recorder::describeAndAdvance(const SystemStep &step, ArrayRef<DataValue> inputs, ConcreteState after,
                                  Run::Step &described) {
  const ProgramSystem &system = *recordedRun.programs;
  described.programMove = moveOf(system, step, inputs);
  if (loggedMiddle)
    return advancePastOmittedStep(step, std::move(after));
  std::vector<DataValue> message = messageOf(programState, step, inputs);
  described.text = describeMessage(system, step, message, namedTextOf);
  if (!memoriesOf(system, step.movers).empty()) {
    if (std::string hidden = hiddenNameOf(system, step); described.text.empty())
      described.text = hidden.empty() ? sourceTextOfStep(system, step) : "tau (" + hidden + ")";
    described.readsText = describeSharedReads(system, step, programState, &described.readElements);
  } else if (std::string text = sourceTextOfStep(system, step); text != describeStep(system, step)) {
    described.text = std::move(text);
  }
  described.traceNotes = chosenRecordSuffix(system, step);
  if (!described.traceNotes.empty())
    described.text = transitionAt(system, step.movers.front()).text;
  if (transitionAt(system, step.movers.front())
          .isSilentSharedAccess()) { // In a network, an access to shared variables has a hidden label.
    described.hiddenAction.clear();
    described.labelId = LabelTable::Tau;
  }
  std::set<VariableId> set;
  for (auto mover : step.movers) {
    const ProgramTransition &transition = transitionAt(system, mover);
    const Program &program = programAt(system, mover.first);
    if (transition.range.isValid())
      described.statements.push_back(statementOf(mover));
    for (const ProgramAction::Store &store : transition.action.stores)
      if (!step.updates.empty() && !system.variables[store.variable].isScratch &&
          (!transition.action.isCompound || program.isBuffer ||
           programState.values[store.variable] != after.values[store.variable] ||
           !is_contained(variablesOf(store.value), store.variable)))
        set.insert(store.variable);
  }
  // Also show variables that the transitions do not assign themselves, but that change because of the synchronization.
  for (const SystemStep::Update &update : step.updates)
    if (!system.variables[update.variable].isScratch &&
        programState.values[update.variable] != after.values[update.variable])
      set.insert(update.variable);
  for (VariableId id : set)
    described.values.emplace_back(valuationOf(id, after)).recordChangesSince(programState.values[id]);
  describeQueues(described.values, system.variables, after.values, programState.values);
  for (auto [program, location] : enumerate(after.place))
    if (location != programState.place[program])
      described.newLocations.emplace_back(program, location);
  lastStep = {step, inputs, std::exchange(programState, std::move(after))};
}

void Recorder::addStep(const SystemStep &step, ArrayRef<DataValue> inputs, ConcreteState after) {
  if (omitsNextStep()) {
    loggedMiddle->log.steps.append(step);
    loggedMiddle->log.moves.append({step.movers, inputs});
    return advancePastOmittedStep(step, std::move(after));
  }
  Run::Step &described = recordedRun.trace.emplace_back();
  described.action = describeStep(*recordedRun.programs, step);
  described.hiddenAction = hiddenNameOf(*recordedRun.programs, step);
  described.labelId =
      recordedRun.programs->labels->plain(transitionAt(*recordedRun.programs, step.movers.front()).action.label);
  described.movers = moversOf(*recordedRun.programs, step, programState.place);
  describeAndAdvance(step, inputs, std::move(after), described);
}

void Recorder::addStep(const Step &step) {
  const Network &network = *recordedRun.network;
  Run::Step logged;
  Run::Step &described = omitsNextStep() ? logged : recordedRun.trace.emplace_back();
  described.action = network.table->plainText(step.label).str();
  described.labelId = network.table->plain(step.label == LabelTable::Tau ? step.visibleLabel : step.label);
  described.hiddenAction = network.hiddenName(step.visibleLabel);
  Step &own = described.networkStep = {step.label, step.visibleLabel, {}};
  assert(step.targets.size() >= step.movers.size() && "a search says where its movers go");
  for (auto [mover, target] : zip(step.movers, step.targets))
    if (mover < networkState.size()) {
      own.movers.push_back(mover);
      own.targets.push_back(target);
      if (!holdsSharedVariables(network.components[mover]))
        described.movers.push_back(network.components[mover].name);
    }
  // Stop replaying the run on the programs if they have no matching step, as when one begins in ERROR. The steps
  // recorded so far remain valid.
  if (recordedRun.programs && !takeMatchingProgramStep(own, described))
    recordedRun.programs = nullptr;
  for (auto [mover, target] : zip(own.movers, own.targets))
    networkState[mover] = target;
  if (loggedMiddle) {
    loggedMiddle->log.append(own);
    loggedMiddle->log.moves.append(logged.programMove);
    loggedMiddle->components.insert(own.movers.begin(), own.movers.end());
  }
}

bool Recorder::matchesLtsState(const ComponentOrigin &origin, const StateMeaning &meaning,
                               const ConcreteState &state) const {
  const ProgramSystem &system = *recordedRun.programs;
  if (is_contained(state.place, ErrorLocation))
    return false;
  if (meaning.locations.empty())
    return stepsFrom(system, state.place).empty() && PlacesOfRest(system).contains(state.place);
  for (auto [i, location] : enumerate(meaning.locations)) {
    size_t leaf = origin.leaf.value_or(i);
    ArrayRef<ProgramLocation> all = system.components[leaf].locations;
    if (state.place[leaf] != location && !(all[location].end && all[state.place[leaf]].end))
      return false;
  }
  for (auto [i, value] : enumerate(meaning.values))
    if (value && value->elements != state.values[origin.firstVariable + i].elements)
      return false;
  return true;
}

/// Takes the step of the programs that corresponds to a step of the network. The states before and after are known, so
/// any step between them with the right label will do. Returns false if there is none.
bool Recorder::takeMatchingProgramStep(const Step &step, Run::Step &described) {
  const ProgramSystem &system = *recordedRun.programs;
  if (is_contained(programState.place, ErrorLocation))
    return false;
  SmallVector<std::pair<const ComponentOrigin *, StateMeaning>, 2> targets;
  SmallVector<const ComponentOrigin *, 1> failing;
  for (auto [mover, target] : zip(step.movers, step.targets)) {
    const ComponentOrigin *origin = recordedRun.network->components[mover].origin.get();
    if (origin && target == ErrorState)
      failing.push_back(origin);
    else if (origin)
      targets.emplace_back(origin, origin->meaningOfState(target));
    if (!origin || target == ErrorState || !origin->meaningOfState(networkState[mover]).choosesInitialValues)
      continue;
    for (auto [i, value] : enumerate(targets.back().second.values))
      if (size_t id = origin->firstVariable + i; value)
        recordedRun.initialValues[id].value = programState.values[id] = *value;
    described.isInitialChoice = true;
    described.text = "(initial values)";
    return true;
  }
  if (targets.empty() && failing.empty())
    return true;

  if (stepCache.size() > tuning::MaxCachedLocationsInReplay)
    stepCache.clear();
  auto [known, isNew] = stepCache.try_emplace(programState.place);
  if (isNew)
    known->second = stepsFrom(system, programState.place);
  LabelId wanted = system.labels->plain(step.visibleLabel);
  const auto &named = recordedRun.network->components[componentOfProgram.front()].origin->participantsOfRule;
  auto mayMove = [&](auto mover) {
    if (isPlaceholder(transitionAt(system, mover)))
      return false;
    if (auto movers = named.find(step.visibleLabel); movers != named.end())
      return is_contained(movers->second, mover.first);
    return transitionAt(system, mover).onlyPassesValue || is_contained(step.movers, componentOfProgram[mover.first]);
  };
  // Checks that a candidate step ends in the same state as the network's step. If that step fails, only one program
  // goes to ERROR and the others do not move. If the network fails in the component that holds the shared variables,
  // the accessing program fails instead.
  auto arrives = [&](const ComponentOrigin *culprit, const ConcreteState &after) {
    if (culprit)
      return culprit->leaf && !system.components[*culprit->leaf].isShared ? after.place[*culprit->leaf] == ErrorLocation
                                                                          : isViolation(system, after.place);
    return all_of(targets, [&](const auto &target) { return matchesLtsState(*target.first, target.second, after); });
  };
  if (failing.empty())
    failing.push_back(nullptr);
  for (const ComponentOrigin *culprit : failing)
    for (const SystemStep &candidate : known->second) {
      const ProgramAction &action = transitionAt(system, candidate.movers.front()).action;
      if (!all_of(candidate.movers, mayMove))
        continue;
      // A network accesses shared variables by a hidden call to the component that holds them. The programs have no
      // label for that call.
      const ProgramTransition &first = transitionAt(system, candidate.movers.front());
      bool isCall =
          first.isSilentSharedAccess() && recordedRun.network->components[componentOfProgram.front()].origin->leaf;
      if (isCall && (step.label != LabelTable::Tau ||
                     !is_contained(step.movers, componentOfProgram[first.sharedVariableOwners.front()])))
        continue;
      bool isTaken = false;
      forEachValue(candidate.inputs, [&](ArrayRef<DataValue> inputs) {
        std::optional<ConcreteState> after = isTaken ? std::nullopt : successorOf(programState, candidate, inputs);
        if (!after || !arrives(culprit, *after))
          return;
        LabelId label =
            valueLabel(*system.labels, action, messageOf(programState, candidate, inputs), candidate.delivery);
        isTaken = isCall || system.labels->plain(label) == wanted ||
                  (step.visibleLabel == LabelTable::Tau && system.visible(action.label) == LabelTable::Tau);
        if (isTaken)
          describeAndAdvance(candidate, inputs, std::move(*after), described);
      });
      if (!isTaken)
        continue;
      if (loggedMiddle)
        return true;
      // A value that is sent to the environment appears only in the label, so keep the label as the text in that case.
      bool isReceived = any_of(drop_begin(candidate.movers),
                               [&](auto mover) { return transitionAt(system, mover).action.kind == ActionKind::Read; });
      if (described.text.empty() && (isReceived || !described.values.empty() || candidate.message.empty()))
        described.text = describeStep(system, candidate);
      if (described.textWithReads() == described.action)
        described.text.clear();
      if (uint32_t whole = componentOfProgram.front(); !recordedRun.network->components[whole].origin->leaf) {
        erase(described.movers, recordedRun.network->components[whole].name);
        append_range(described.movers, moversOf(system, candidate, lastStep->stateBefore.place));
      }
      return true;
    }
  return false;
}

void Recorder::rewindTo(size_t steps) {
  if (steps == recordedRun.trace.size())
    return;
  std::vector<Run::Step> kept = std::exchange(recordedRun.trace, {});
  kept.resize(steps);
  if (recordedRun.network) {
    *this = Recorder(recordedRun.network);
    for (const Run::Step &step : kept)
      addStep(step.networkStep);
    return;
  }
  std::vector<DataValue> initial;
  for (const Valuation &valuation : recordedRun.initialValues)
    initial.push_back(valuation.value);
  setInitialState(std::move(initial));
  for (const Run::Step &step : kept)
    programState = cantFail(replayMove(*recordedRun.programs, programState, step.programMove));
  recordedRun.trace = std::move(kept);
}

std::optional<Run::Failure> Recorder::failure() const {
  if (!recordedRun.programs || !lastStep)
    return std::nullopt;
  const ProgramSystem &system = *recordedRun.programs;
  for (auto [position, mover] : enumerate(lastStep->step.movers)) {
    ProgramTransition transition = transitionAt(system, mover);
    if (mover.first == system.components.size() || programState.place[mover.first] != ErrorLocation ||
        !transition.range.isValid())
      continue;
    std::vector<DataValue> message = messageOf(lastStep->stateBefore, lastStep->step, lastStep->inputs);
    size_t sent = transition.action.kind == ActionKind::Write ? transition.action.sentValues.size() : 0;
    transition.action = actionAfterPartnerStores(system, lastStep->step, position);
    return failureOf(system, transition, lastStep->stateBefore,
                     ArrayRef(message).drop_front(std::min(sent, message.size())));
  }
  return std::nullopt;
}

std::vector<std::string> Recorder::failingComponentNames() const {
  std::vector<std::string> names;
  for (size_t i = 0; i < networkState.size(); ++i)
    if (const Component &component = recordedRun.network->components[i]; networkState[i] == ErrorState &&
                                                                         !holdsSharedVariables(component) &&
                                                                         (!component.origin || component.origin->leaf))
      names.push_back(component.name);
  for (size_t i = 0; !recordedRun.network && i < programState.place.size(); ++i)
    if (programState.place[i] == ErrorLocation)
      names.push_back(programAt(*recordedRun.programs, i).name);
  return names;
}

Run Recorder::runWithEnding(Run::Ending ending) && {
  std::vector<Run::Step> steps = std::exchange(recordedRun.trace, {});
  Run run = runWithEnding(ending);
  run.trace = std::move(steps);
  return run;
}

Run Recorder::runWithEnding(Run::Ending ending) const & {
  assert(!loggedMiddle && "the last steps have been described");
  Run run = recordedRun;
  run.ending = ending;
  if (ending == Run::Ending::Deadlock) {
    run.stateAfterTrace = programState;
    run.componentStatuses = run.programs ? componentStatusesAt(*run.programs, programState,
                                                               [&](uint32_t program) { return nameOf(program); })
                                         : componentStatusesAt(*run.network, networkState);
  }
  if (ending != Run::Ending::Error)
    return run;
  run.failure = failure();
  // If a network fails in the component that holds the shared variables, blame the component whose statement made the
  // access.
  if (run.failure && !memoriesOf(*run.programs, lastStep->step.movers).empty())
    run.failingComponent = nameOf(find(programState.place, ErrorLocation) - programState.place.begin());
  else if (run.network)
    run.failingComponent = run.network->components[find(networkState, ErrorState) - networkState.begin()].name;
  else
    run.failingComponent =
        programAt(*run.programs, find(programState.place, ErrorLocation) - programState.place.begin())
            .name; // This may be the monitor.
  for (std::string &name : failingComponentNames())
    if (name != run.failingComponent && !is_contained(run.otherFailingComponents, name))
      run.otherFailingComponents.push_back(std::move(name));
  return run;
}

Run runOf(std::shared_ptr<const Network> network, ArrayRef<Step> trace, ArrayRef<Step> cycle, Run::Detail detail) {
  if (const ComponentOrigin *origin = network->components.empty() ? nullptr : network->components.front().origin.get();
      origin && !origin->leaf && hasChoices(*origin->system))
    return runWithExpandedChoices(*network, trace, cycle, detail);
  Recorder recorder(std::move(network), detail);
  auto record = [&](ArrayRef<Step> part) {
    for (const Step &step : part)
      recorder.addStep(step);
    return recorder.finishTraceOrCycle();
  };
  const size_t traceSize = record(trace);
  record(cycle);
  bool goesOn = any_of(cycle, [](const Step &step) { return !step.movers.empty(); });
  ReplayOutcome outcome =
      goesOn ? ReplayOutcome::Running : Interpreter(*recorder.run().network).outcome(recorder.configuration());
  Run run = std::move(recorder).runWithEnding(endingOf(outcome));
  llvm::move(drop_begin(run.trace, traceSize), std::back_inserter(run.cycle));
  run.trace.resize(traceSize);
  return run;
}

Run stuckRunOf(const Network &network, const Lasso &lasso, ArrayRef<std::string> stuck, Run::Detail detail) {
  Run run = runOf(network, lasso.prefix.steps, lasso.cycle, detail);
  Recorder recorder(run.network, Run::Detail::EndsOnly);
  for (const Step &step : lasso.prefix.steps)
    recorder.addStep(step);
  recorder.finishTraceOrCycle();
  run.componentStatuses.clear();
  run.stateAfterTrace = recorder.state();
  for (Run::ComponentStatus &leaf : recorder.runWithEnding(Run::Ending::Deadlock).componentStatuses) {
    bool spins = any_of(run.cycle, [&](const Run::Step &step) { return is_contained(step.movers, leaf.name); });
    // A component with `or crash` may have the option to crash. Do not report that option as something that it waits
    // for.
    bool isCrash = run.programs && any_of(run.programs->components, [&](const Program &program) {
                     return !leaf.statement.empty() && !program.locations.empty() && program.locations.back().end &&
                            program.locations.back().range.Start == leaf.source.range.Start;
                   });
    if (!is_contained(stuck, leaf.name) || (isCrash && !spins) ||
        (spins && !run.componentStatuses.empty() && run.componentStatuses.back().name == leaf.name))
      continue;
    if (spins)
      markAsSpinning(leaf, run.cycle);
    run.componentStatuses.push_back(std::move(leaf));
  }
  return run;
}

Run runOf(const Network &network, ArrayRef<Step> trace, ArrayRef<Step> cycle, Run::Detail detail) {
  return runOf(std::make_shared<const Network>(network), trace, cycle, detail);
}

Run runOf(const ProgramSystem &system, const ProgramRun &run, Run::Detail detail) {
  if (hasChoices(system))
    return runWithExpandedChoices(system, run, detail);
  Recorder recorder(std::make_shared<const ProgramSystem>(system), run.replay.initial.values, detail);
  for (size_t i = 0; i < run.replay.length; ++i)
    recorder.addStep(run.steps[i], run.moves[i].inputs, cantFail(replayMove(system, recorder.state(), run.moves[i])));
  recorder.finishTraceOrCycle();
  return std::move(recorder).runWithEnding(run.replay.problem       ? Run::Ending::Unfinished
                                           : run.replay.isViolation ? Run::Ending::Error
                                                                    : Run::Ending::Deadlock);
}

Run::Ending endingOf(ReplayOutcome outcome) {
  return outcome == ReplayOutcome::Error        ? Run::Ending::Error
         : outcome == ReplayOutcome::Deadlock   ? Run::Ending::Deadlock
         : outcome == ReplayOutcome::Terminated ? Run::Ending::Ended
                                                : Run::Ending::Unfinished;
}

} // namespace tenon
