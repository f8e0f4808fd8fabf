//===- StateSpace.cpp - The states of any system, on demand ---------------===//

#include "tenon/Check/Runs/StateSpace.h"

#include "Recorder.h"

#include "tenon/Check/Runs/ConcreteStates.h"
#include "tenon/Check/Runs/QueueTexts.h"
#include "tenon/Core/CompiledSteps/FiniteStates.h"
#include "tenon/IR/Types/Primitives.h"
#include "tenon/Lower/Components/ShownNames.h"
#include "tenon/Lower/ProgramLowering.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/Sequence.h"
#include "llvm/ADT/SetVector.h"
#include "llvm/ADT/StringExtras.h"

#include <deque>
#include <set>

using namespace llvm;

namespace tenon {

namespace {

/// The state space of a network of processes. A state lists the state of each process, and then that of the property,
/// which only observes.
class NetworkSpace final : public StateSpace {
public:
  NetworkSpace(Network source, LtsRef property, const SpaceOptions &options)
      : network(std::move(source)), property(std::move(property)), showsHiddenActions(options.showsHiddenActions),
        recordsParticipants(options.observer != nullptr) {
    labels = network.table;
    for (const Component &component : network.components) {
      processNames.push_back(component.name);
      const Alphabet &alphabet = component.lts->alphabet();
      std::vector<bool> isUsed(alphabet.size() + 1);
      for (StateId state = 0; state < component.lts->stateCount(); ++state)
        for (const Transition &transition : component.lts->successors(state))
          isUsed[transition.action] = true;
      for (Action action = 1; action <= alphabet.size(); ++action) {
        if (!isUsed[action] && network.labelOf(alphabet.label(action)) != LabelTable::Tau)
          blockedActions.insert(network.labelOf(alphabet.label(action)));
        if (LabelId label = network.labelOf(alphabet.label(action)); label != LabelTable::Tau)
          ++participantCountOfAction[label];
        if (network.visibleLabelOf(alphabet.label(action)) == LabelTable::Tau)
          hiddenLabels.insert(network.labelOf(alphabet.label(action)));
      }
      work += 4 * uint64_t(alphabet.size()) + component.lts->transitionCount();
    }
    numberOf(Configuration(network.components.size() + 1));
  }

  using Mover = std::pair<uint32_t, uint32_t>;
  ArrayRef<Mover> transitionsOf(uint32_t step) const override { return steps[step]; }

private:
  uint32_t stepIdOf(const Interpreter::Move &move) {
    std::vector<Mover> movers;
    for (uint32_t process : move.movers)
      movers.emplace_back(process, 0);
    auto [entry, isNew] = stepNumbers.try_emplace(movers, steps.size());
    if (isNew)
      steps.push_back(entry->first);
    return entry->second;
  }

  StateId numberOf(const Configuration &c) {
    return isInError(c) ? ErrorState : numbers.numberOf(StateKey(c.begin(), c.end()));
  }

  Configuration configurationOf(StateId state) const {
    StateKey key = numbers.keyOf(state);
    return {key.begin(), key.end()};
  }

  EdgeCoverage expand(StateId state, std::vector<Edge> &found) override {
    Configuration c = configurationOf(state);
    StateId watcher = c.back();
    c.pop_back();
    std::vector<Interpreter::Move> moves = interpreter.moves(c);
    work += (moves.size() + 1) * (1 + c.size() / 6);
    // Sort the edges by component and by position in its alphabet, since label IDs differ between versions of a model.
    SmallVector<std::tuple<uint32_t, Action, size_t>, 32> order;
    for (auto [i, move] : enumerate(moves)) {
      const Alphabet &alphabet = network.components[move.movers.front()].lts->alphabet();
      order.emplace_back(move.movers.front(), alphabet.find(move.visibleLabel).value_or(TauAction), i);
    }
    llvm::sort(order);
    for (const auto &place : order) {
      Interpreter::Move &move = moves[std::get<2>(place)];
      move.target.push_back(watcher);
      if (std::optional<Action> action =
              property && move.label != LabelTable::Tau ? property->alphabet().find(move.label) : std::nullopt)
        for (const Transition &transition : property->successors(watcher, *action))
          move.target.back() = transition.target;
      LabelId label = showsHiddenActions ? network.labelOf(move.visibleLabel) : move.label;
      found.push_back({.label = label,
                       .action = label,
                       .target = numberOf(move.target),
                       .stepId = recordsParticipants ? stepIdOf(move) : 0});
    }
    return EdgeCoverage::Complete;
  }

  bool isValidEndState(StateId state) override {
    return interpreter.outcome(ArrayRef(configurationOf(state)).drop_back()) != ReplayOutcome::Deadlock;
  }

  Network network;
  Interpreter interpreter{network};
  LtsRef property;
  bool showsHiddenActions, recordsParticipants;
  StateNumbers numbers;
  std::map<std::vector<Mover>, uint32_t> stepNumbers{{{}, 0}};
  std::vector<ArrayRef<Mover>> steps{1};
};

/// Returns the atoms of the transitions' guards: the conditions that remain after splitting at all Boolean operators.
std::vector<Term> atomsOfGuards(ArrayRef<ProgramTransition> transitions) {
  SetVector<Term> conditions;
  for (const ProgramTransition &transition : transitions)
    conditions.insert(transition.action.guard);
  std::vector<Term> atoms;
  for (size_t i = 0; i < conditions.size(); ++i) {
    ArrayRef<Term> operands = conditions[i]->operands();
    if (!operands.empty() && all_of(operands, [](Term operand) { return operand->sort().kind == SortKind::Bool; }))
      conditions.insert(operands.begin(), operands.end());
    else
      atoms.push_back(conditions[i]);
  }
  return atoms;
}

/// The state space of a system with data. State 0 is an extra state whose edges choose the initial values.
class DataSpace final : public StateSpace {
  using Mover = std::pair<uint32_t, uint32_t>;

public:
  DataSpace(ProgramSystem source, ArrayRef<SystemLeaf> leaves, const SpaceOptions &options)
      : system(std::move(source)), showsHiddenActions(options.showsHiddenActions),
        labelsSharedWrites(options.labelsSharedWrites), observer(options.observer) {
    labels = system.labels;
    classifyComponents();
    findCrashLabels(leaves);
    if (observer)
      observer->onStart(system);
    for (bool isAllowed : {false, true})
      for (const ProgramTransition &t :
           system.monitor ? ArrayRef(system.monitor->program.transitions) : ArrayRef<ProgramTransition>())
        if (!isAllowed && t.action.label != LabelTable::Tau)
          blockedActions.insert(t.action.label);
        else if (t.to != ErrorLocation)
          blockedActions.erase(t.action.label);
    bool isClosed = all_of(system.variables, FiniteStates::domainOf);
    for (const Program &component : system.components) {
      for (LabelId label : concat<const LabelId>(component.channels, component.events))
        ++participantCountOfAction[label];
      work += 8 * tuning::WorkPerPackedSpaceEdge * component.transitions.size();
    }
    for (const Program &component : system.components)
      for (const ProgramTransition &t : component.transitions)
        isClosed &= countValues(t.action.inputs) <= tuning::MaxInputsTriedInStateSpace ||
                    count_if(system.components,
                             [&](const Program &p) { return binary_search(p.channels, t.action.label); }) > 1;
    if (isClosed && packedStates.emplace(system, observer && observer->readsDeadVariables()).initialValuationCount() <=
                        tuning::MaxInputsTriedInStateSpace * tuning::MaxInputsTriedInStateSpace)
      return;
    packedStates.reset();
    concreteStates.emplace(system, ValueSampler(options.sampleNumbers, tuning::MaxInputsTriedInStateSpace),
                           /*first=*/1);
  }

  uint64_t endedOrIdleThreads(StateId state) const override {
    uint64_t bits = 0;
    for (Place place = locationsOf(state); auto [component, location, bit] : zip(system.components, place, threadBit))
      if (component.locations[location].end || component.locations[location].idle)
        bits |= bit;
    return bits;
  }

  bool isQuiescent(StateId state) const override {
    uint64_t busy = 0;
    for (Place place = locationsOf(state); auto [component, location, bit] : zip(system.components, place, threadBit))
      busy |= location == component.initial ? 0 : bit;
    return (busy & ~endedOrIdleThreads(state)) == 0;
  }

  const ProgramSystem *programs() const override { return &system; }

  Place locationsOf(StateId state) const override {
    return state == 0     ? initialPlace(system)
           : packedStates ? packedStates->place(state - 1)
                          : (*concreteStates)[state].place;
  }

  ArrayRef<Mover> transitionsOf(uint32_t step) const override { return steps[step].movers; }

  size_t unvisitedLocationCount() const override {
    size_t count = 0;
    for (const BitVector &own : visitedLocations)
      count += own.size() - own.count();
    return count;
  }

  uint64_t changedProviders(StateId one, StateId other) const override {
    if (!packedStates)
      return UINT64_MAX;
    uint64_t bits = 0;
    auto rowOf = [&](StateId state) { return state == 0 ? firstStateValues : packedStates->row(state - 1); };
    for (VariableId id : changedProviderVariables(rowOf(one), rowOf(other)))
      bits |= providerBit[system.variables[id].component];
    return bits;
  }

  std::vector<std::string> varyingVariableNames() const override {
    std::vector<std::string> names;
    for (auto [id, variable] : enumerate(system.variables))
      if (hasVariableVaried(id) && !variable.isScratch)
        names.push_back(variable.name);
    return names;
  }

  bool violatesInvariant(StateId state) override {
    if (state == 0 || !hasInvariant())
      return false;
    return any_of(system.monitor->program.transitions, [&](const ProgramTransition &t) {
      return packedStates ? packedStates->evaluator().holds(t.action.guard, packedStates->row(state - 1))
                          : holdsIn((*concreteStates)[state], t.action.guard);
    });
  }

  std::vector<bool> invariantAtomValues(StateId state) override {
    if (!packedStates || state == 0 || !hasInvariant() || violatesInvariant(state))
      return {};
    std::vector<int64_t> row = packedStates->row(state - 1);
    auto holds = [&](Term condition) { return packedStates->evaluator().holds(condition, row); };
    ArrayRef<ProgramTransition> violations = system.monitor->program.transitions;
    if (atoms.empty())
      atoms = atomsOfGuards(violations);
    work += atoms.size();
    std::vector<bool> truths(atoms.size());
    transform(atoms, truths.begin(), holds);
    return truths;
  }

private:
  bool hasInvariant() const { return system.monitor && system.monitor->role == Monitor::Role::Invariant; }

  void classifyComponents() {
    hiddenLabels.insert(system.hidden.begin(), system.hidden.end());
    for (const Program &component : system.components) {
      bool provides = component.isShared || any_of(component.transitions, [](const ProgramTransition &t) {
                        return t.action.kind == ActionKind::Read && t.action.isOperation();
                      });
      if (providerBit.emplace_back(provides && providerNames.size() < 64 ? uint64_t(1) << providerNames.size() : 0))
        providerNames.push_back(component.name);
      for (const ProgramTransition &t : component.transitions)
        if (isRendezvous(t.action.message.get()) || (!t.sharedVariableOwners.empty() && !t.action.communicates() &&
                                                     system.visible(t.action.label) == LabelTable::Tau))
          sharedAccessActions.insert(&t.action);
      // Take the operations from the channels, because one that nobody calls has no transitions.
      if (provides)
        operationLabels.insert(component.channels.begin(), component.channels.end());
    }
    for (const Program &component : system.components)
      for (const ProgramTransition &t : component.transitions)
        if (isRendezvous(t.action.message.get()))
          operationLabels.insert(t.action.label);
        else if (!t.action.isOperation())
          operationLabels.erase(t.action.label);
        else if (system.seenAs.contains(t.action.label))
          operationLabels.insert(system.visible(t.action.label));
    for (auto [number, component] : enumerate(system.components)) {
      bool isThread =
          !providerBit[number] && !component.isBuffer && component.sourceLtsName.empty() && threadNames.size() < 64;
      uint64_t bit = threadBit.emplace_back(isThread ? uint64_t(1) << threadNames.size() : 0);
      if (isThread)
        threadNames.push_back(component.name);
      visitedLocations.emplace_back(component.locations.size(), !isThread);
      bool onlyCalls = none_of(component.locations, std::mem_fn(&ProgramLocation::end));
      for (const ProgramTransition &t : component.transitions) {
        componentOfAction[&t.action] = number;
        if (!isInternalOrCall(t.action)) {
          threadsOfAction[t.action.label] |= bit;
          onlyCalls = false;
        }
      }
      actionlessThreads |= onlyCalls ? bit : 0;
    }
  }

  void findCrashLabels(ArrayRef<SystemLeaf> leaves) {
    for (auto [leaf, component] : zip(leaves, system.components))
      for (const ProgramTransition &t : component.transitions)
        if (leaf.component && leaf.component->crash && t.range.Start == leaf.component->crash->range.Start)
          crashLabels.insert(t.action.label);
  }

  /// Passes an edge to the observer. The edge's thread mask is recomputed from the step, because several threads may
  /// use one channel.
  void observe(const SystemStep &step, StepObserver::Evaluator valueOf, Edge &edge) {
    edge.threadMask = 0;
    for (uint32_t component : make_first_range(step.movers))
      edge.threadMask |= component < threadBit.size() ? threadBit[component] : 0;
    observer->onStep(step, valueOf, edge);
  }

  bool isInternalOrCall(const ProgramAction &action) const {
    return action.label == LabelTable::Tau || sharedAccessActions.contains(&action) || action.isOperation();
  }

  bool hasVariableVaried(VariableId id) const {
    return !hasScalarVaried.empty() &&
           hasScalarVaried.find_first_in(layout.offset(id), layout.offset(id) + layout.size(id)) >= 0;
  }

  /// Returns the variables that differ between two packed states, among those of the components that provide operations
  /// or shared variables.
  std::vector<VariableId> changedProviderVariables(ArrayRef<int64_t> one, ArrayRef<int64_t> other) const {
    std::vector<VariableId> changed;
    for (auto [id, variable] : enumerate(system.variables))
      if (providerBit[variable.component] &&
          one.slice(layout.offset(id), layout.size(id)) != other.slice(layout.offset(id), layout.size(id)))
        changed.push_back(id);
    return changed;
  }

  /// The cached data that is common to all edges with the same transitions.
  struct CachedStep {
    SmallVector<Mover, 2> movers = {};
    Edge edgeTemplate = {}; ///< The template for the step's edges, without a target or a label.
    bool isSilent = false;  ///< True if the label is tau.
    /// The labels of the step's edges, keyed by SystemStep::delivery and the message's values.
    std::map<SmallVector<Rational, 2>, LabelId> labels = {};
  };

  CachedStep &cachedStepFor(const ProgramAction &action, const SystemStep &step) {
    if (auto found = stepNumbers.find(step.movers); found != stepNumbers.end())
      return steps[found->second];
    CachedStep &known = steps.emplace_back(CachedStep{step.movers});
    known.isSilent =
        sharedAccessActions.contains(&action) || (!showsHiddenActions && hiddenLabels.contains(action.label));
    known.edgeTemplate.stepId = static_cast<uint32_t>(steps.size() - 1);
    known.edgeTemplate.isInternalOrCall = isInternalOrCall(action);
    known.edgeTemplate.isSpurious = !step.movers.empty() && transitionAt(system, step.movers.front()).isSpuriousWakeup;
    known.edgeTemplate.isCrash = crashLabels.contains(action.label);
    if (auto owner = componentOfAction.find(&action); owner != componentOfAction.end())
      known.edgeTemplate.threadMask = threadBit[owner->second] | threadsOfAction.lookup(action.label);
    stepNumbers.try_emplace(known.movers, known.edgeTemplate.stepId);
    return known;
  }

  /// Returns the edge for a step. A step that exceeds the model's `bound` becomes a silent self-loop, which only keeps
  /// its state from being a deadlock.
  Edge edgeOf(const ProgramAction &action, const SystemStep &step, ArrayRef<DataValue> message, StateId target) {
    work += packedStates ? tuning::WorkPerPackedSpaceEdge : 8 * tuning::WorkPerPackedSpaceEdge;
    CachedStep &known = cachedStepFor(action, step);
    Edge edge = known.edgeTemplate;
    edge.target = target;
    if (step.isCut || known.isSilent)
      return edge;
    LabelId seen = system.seenAs.lookup(action.label);
    edge.label = edge.action = seen ? seen : action.label;
    if (!seen && message.empty() && step.delivery == Delivery::Complete)
      return edge;
    SmallVector<Rational, 2> key{Rational(DynamicAPInt(static_cast<int64_t>(step.delivery)))};
    for (const DataValue &value : message)
      append_range(key, value.elements);
    auto [entry, isNew] = known.labels.try_emplace(std::move(key));
    if (isNew) {
      LabelId label = valueLabel(*labels, action, message, step.delivery);
      entry->second = seen ? labels->plain(label) : label;
    }
    edge.label = entry->second;
    return edge;
  }

  std::vector<DataValue> valuesIn(ArrayRef<int64_t> row) const {
    std::vector<DataValue> values;
    for (VariableId id = 0; id < system.variables.size(); ++id)
      values.push_back(layout.valueOf(id, row));
    return values;
  }

  /// Returns a label that describes a step's stores, such as `n = 1 by t[0]`, or tau if nothing has changed. A shared
  /// channel is shown by its messages, as in a trace.
  LabelId labelOfSharedWrites(const Edge &edge, ArrayRef<int64_t> before) {
    std::vector<int64_t> after = packedStates->row(edge.target - 1);
    std::vector<std::string> stores;
    std::vector<Valuation> queues;
    for (VariableId id : changedProviderVariables(before, after))
      if (belongsToQueue(id, system.variables))
        queues.push_back(valuationOf(system, id, layout.valueOf(id, after)));
      else if (!system.variables[id].linksThreads)
        stores.push_back(displayNameOfColumn(system, id) + " = " +
                         printValue(layout.valueOf(id, after), system.variables[id].elementType));
    if (!queues.empty()) {
      describeQueues(queues, system.variables, valuesIn(after), valuesIn(before));
      append_range(stores, describeValues(queues, /*withInternal=*/true));
    }
    return stores.empty() ? LabelTable::Tau
                          : labels->intern(join(stores, " and ") + " by " + threadNames[countr_zero(edge.threadMask)]);
  }

  /// Expands a state on the packed representation, trying all inputs. Used if the environment has few choices.
  EdgeCoverage expandPacked(StateId state, std::vector<Edge> &found) {
    auto numbered = [&](uint32_t own) {
      while (isViolatingState.size() <= own)
        isViolatingState.push_back(isViolation(system, packedStates->place(isViolatingState.size())));
      return isViolatingState[own] ? ErrorState : own + 1;
    };
    if (state == 0) {
      packedStates->forEachInitialState([&](uint32_t first) {
        found.emplace_back().target = numbered(first);
        return true;
      });
      return EdgeCoverage::Complete;
    }
    std::vector<int64_t> row = packedStates->row(state - 1);
    if (firstStateValues.empty())
      hasScalarVaried.resize((firstStateValues = row).size());
    for (size_t i = 0; i < row.size(); ++i)
      if (row[i] != firstStateValues[i])
        hasScalarVaried.set(i);
    if (isSampled())
      return EdgeCoverage::Truncated;
    uint64_t unlimited = UINT64_MAX;
    packedStates->forEachSuccessor(state - 1, unlimited, [&](const FiniteStates::Successor &next) {
      SmallVector<DataValue, 4> message;
      for (Term value : next.message)
        message.push_back(packedStates->evaluator().evaluate(value, row));
      Edge &edge = found.emplace_back(edgeOf(next.action, next.step, message, numbered(next.state)));
      if (labelsSharedWrites && edge.threadMask != 0 && edge.target != ErrorState &&
          sharedAccessActions.contains(&next.action))
        edge.label = edge.action = labelOfSharedWrites(edge, row);
      if (observer)
        observe(
            next.step, [&](Term term) { return packedStates->evaluator().evaluate(term, row); }, edge);
    });
    return packedStates->hasOverflowed() ? EdgeCoverage::Sampled : EdgeCoverage::Complete;
  }

  EdgeCoverage expandConcrete(StateId state, std::vector<Edge> &found) {
    if (state == 0) {
      std::vector<ConcreteState> initial;
      EdgeCoverage tried = concreteStates->initialStates(initial);
      for (const ConcreteState &first : initial)
        found.emplace_back().target = isViolation(system, first.place) ? ErrorState : concreteStates->numberOf(first);
      return tried;
    }
    for (const ConcreteStates::EnabledStep &choice : concreteStates->enabledStepsAt(state)) {
      found.push_back(edgeOf(transitionAt(system, choice.step->movers.front()).action, *choice.step,
                             messageOf((*concreteStates)[state], *choice.step, choice.inputs),
                             concreteStates->successor(state, choice)));
      auto valueOf = [&](Term term) { return valueIn((*concreteStates)[state], choice.inputs, term); };
      if (observer)
        observe(*choice.step, valueOf, found.back());
    }
    return concreteStates->edgeCoverage(state);
  }

  EdgeCoverage expand(StateId state, std::vector<Edge> &found) override {
    if (state != 0)
      for (Place place = locationsOf(state); auto [own, location] : zip(visitedLocations, place))
        own.set(location);
    EdgeCoverage tried = packedStates ? expandPacked(state, found) : expandConcrete(state, found);
    work += found.size() + 1;
    return tried;
  }

  bool isValidEndState(StateId state) override {
    return state == 0 || (packedStates ? isSampled() : concreteStates->mayMissStep(state)) ||
           validEndLocations.contains(locationsOf(state));
  }

  ProgramSystem system;
  PlacesOfRest validEndLocations{system};
  RowLayout layout{system.variables};
  bool showsHiddenActions, labelsSharedWrites;
  std::shared_ptr<StepObserver> observer;
  DenseSet<LabelId> crashLabels;
  std::deque<CachedStep> steps{1}; ///< Entry 0 is the step that chooses the initial values.
  DenseMap<ArrayRef<Mover>, uint32_t> stepNumbers;

  /// Each component's bit in masks of threads, and in masks of providers of operations or shared variables. 0 if the
  /// component is no such thing.
  std::vector<uint64_t> threadBit, providerBit;
  DenseMap<const ProgramAction *, uint32_t> componentOfAction;
  DenseMap<LabelId, uint64_t> threadsOfAction; ///< For each action, a mask of the threads that have it. Silent steps,
                                               ///< shared accesses and operation calls are left out.
  DenseSet<const ProgramAction *>
      sharedAccessActions; ///< The actions that access shared variables and have no visible label.
  std::optional<FiniteStates> packedStates;
  std::optional<ConcreteStates> concreteStates; ///< Used instead of `packedStates` if the data does not fit into
                                                ///< machine words, or has too many input values.
  BitVector isViolatingState;                   ///< For each packed state, whether it is a violation.
  std::vector<int64_t> firstStateValues;
  BitVector hasScalarVaried;
  std::vector<Term> atoms;                 ///< The atoms of the monitored invariant.
  std::vector<BitVector> visitedLocations; ///< For each component, the locations that have been reached.
};

std::optional<ProgramSystem> lowerMonitoredSystem(const SystemModel &model, StringRef property, Lowering &lowering) {
  std::optional<ProgramSystem> system = toOptional(lowerSystem(model, lowering));
  return system && (property.empty() || addMonitor(*system, model, property, nullptr, lowering)) ? std::move(system)
                                                                                                 : std::nullopt;
}

} // namespace

std::unique_ptr<StateSpace> stateSpaceOf(StringRef system, Lowering &lowering, const SpaceOptions &options) {
  if (const SystemModel *data = lowering.theModel().findSystem(system)) {
    std::optional<ProgramSystem> programs =
        lowerMonitoredSystem(*data, options.formulaProperty ? "" : options.property, lowering);
    if (!programs)
      return nullptr;
    if (options.formulaProperty)
      matchMessageEvents(
          programs->monitor.emplace(Monitor{programOf(*options.formulaProperty, options.formulaProperty->name())})
              .program,
          *data, lowering.theModel(), *programs->terms);
    programs->reading = options.constraintReading;
    return std::make_unique<DataSpace>(std::move(*programs), data->leaves, options);
  }
  Lowered<Network> network = lowering.networkNamed(system);
  std::optional<DefinitionRef> property = lowering.theModel().findDefinition(options.property);
  return network ? std::make_unique<NetworkSpace>(
                       std::move(*network),
                       property ? lowering.lts(*property).value_or(nullptr) : options.formulaProperty, options)
                 : nullptr;
}

std::vector<Rational> numericConstantsOf(StringRef system, Lowering &lowering, StringRef property) {
  const SystemModel *data = lowering.theModel().findSystem(system);
  std::optional<ProgramSystem> programs = data ? lowerMonitoredSystem(*data, property, lowering) : std::nullopt;
  SetVector<Term> terms;
  for (size_t i = 0; programs && i < initialPlace(*programs).size(); ++i)
    for (const ProgramTransition &transition : programAt(*programs, i).transitions)
      for (Term term : transition.action.terms())
        terms.insert(term);
  std::vector<Rational> numbers;
  for (size_t i = 0; i < terms.size(); ++i) {
    terms.insert(terms[i]->operands().begin(), terms[i]->operands().end());
    if (isConstant(terms[i]))
      numbers.push_back(terms[i]->constant());
  }
  return numbers;
}

static std::optional<BadRun> nearestBadRun(StateSpace &space, bool isDeadlock, uint64_t maxWork) {
  struct Visit {
    StateId state, parent;
    LabelId label;
    uint64_t movers;
  };
  std::vector<Visit> visits{{0, 0, LabelTable::Tau, 0}};
  std::vector<bool> isSeen{true};
  auto runTo = [&](size_t last) {
    BadRun run{isDeadlock, {}};
    for (; last != 0; last = visits[last].parent) {
      if (visits[last].label != LabelTable::Tau)
        run.visibleLabels.push_back(visits[last].label);
      if (visits[last].movers != 0)
        run.threadSchedule.push_back(visits[last].movers);
    }
    std::ranges::reverse(run.threadSchedule);
    std::ranges::reverse(run.visibleLabels);
    return run;
  };
  maxWork += space.work;
  for (StateId next = 0; next < visits.size() && space.work <= maxWork; ++next) {
    if (isDeadlock && space.isDeadlock(visits[next].state))
      return runTo(next);
    for (const StateSpace::Edge &edge : space.edges(visits[next].state)) {
      if (edge.target == ErrorState ? isDeadlock : edge.target < isSeen.size() && isSeen[edge.target])
        continue;
      visits.push_back({edge.target, next, space.isSampled() ? edge.label : edge.action, edge.threadMask});
      if (edge.target == ErrorState)
        return runTo(visits.size() - 1);
      isSeen.resize(std::max<size_t>(isSeen.size(), edge.target + size_t(1)));
      isSeen[edge.target] = true;
    }
  }
  return std::nullopt;
}

std::optional<BadRun> findBadRun(StateSpace &space, bool isDeadlock, uint64_t maxWork) {
  uint64_t start = space.work;
  if (auto run = nearestBadRun(space, isDeadlock, maxWork / 3); run || space.work <= start + maxWork / 3)
    return run;
  std::optional<BadRun> bad;
  auto isAllowed = [](const StateSpace::Edge &) { return true; };
  uint64_t left = maxWork - std::min(maxWork, space.work - start);
  space.sampleRuns(left, tuning::MaxStepsOfRandomBadRun, isAllowed, [&](StateSpace::EdgePath run, StateId last) {
    if (last == ErrorState ? isDeadlock : !isDeadlock || !space.isDeadlock(last))
      return true;
    bad = BadRun{isDeadlock, {}};
    for (const StateSpace::Edge *edge : run)
      if (edge->label != LabelTable::Tau)
        bad->visibleLabels.push_back(edge->label);
    return false;
  });
  return bad;
}

void closeUnderSilentSteps(StateSpace &space, std::vector<StateId> &states) {
  SmallDenseSet<uint64_t, 16> seen;
  erase_if(states,
           [&](StateId state) { return seen.size() >= tuning::MaxSilentClosureStates || !seen.insert(state).second; });
  for (size_t next = 0; next < states.size() && states.size() < tuning::MaxSilentClosureStates; ++next)
    for (const StateSpace::Edge &edge :
         states[next] == ErrorState ? ArrayRef<StateSpace::Edge>() : space.edges(states[next]))
      if (edge.label == LabelTable::Tau && seen.insert(edge.target).second)
        states.push_back(edge.target);
  llvm::sort(states);
}

static bool followsBadRun(StateSpace &space, const BadRun &run, bool keepsTurns, uint64_t maxWork) {
  // Search depth first and postpone silent steps, since most of their interleavings lead to the same state.
  uint64_t limit = space.work + maxWork;
  using Position = std::tuple<uint64_t, size_t, size_t>; // A state, and how many of the run's labels and schedule
                                                         // entries have been matched.
  DenseSet<Position> seen;
  for (std::vector<Position> pending{{0, 0, 0}}; !pending.empty() && space.work + seen.size() <= limit;) {
    auto [state, done, turns] = pending.back();
    pending.pop_back();
    if (!seen.insert({state, done, turns}).second)
      continue;
    if (state == ErrorState ? !run.isDeadlock : run.isDeadlock && space.isDeadlock(state))
      return true;
    for (bool isSilent : {true, false})
      for (const StateSpace::Edge &edge : state == ErrorState ? ArrayRef<StateSpace::Edge>() : space.edges(state)) {
        bool isTurn = keepsTurns && edge.threadMask != 0;
        if (isTurn && (turns == run.threadSchedule.size() || !(edge.threadMask & run.threadSchedule[turns])))
          continue;
        if (isSilent ? edge.label == LabelTable::Tau
                     : done < run.visibleLabels.size() &&
                           (edge.label == run.visibleLabels[done] || edge.action == run.visibleLabels[done]))
          pending.emplace_back(edge.target, done + !isSilent, turns + isTurn);
      }
  }
  return false;
}

bool reproducesFailure(StateSpace &space, const BadRun &run, uint64_t maxWork) {
  return (!run.threadSchedule.empty() && followsBadRun(space, run, /*keepsTurns=*/true, maxWork)) ||
         followsBadRun(space, run, /*keepsTurns=*/false, maxWork);
}

} // namespace tenon
