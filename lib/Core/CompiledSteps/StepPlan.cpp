//===- StepPlan.cpp - Reductions for explicit-state search ----------------===//

#include "tenon/Core/CompiledSteps/StepPlan.h"

#include "PrivateCalls.h"
#include "StepReductions.h"

#include "tenon/Core/CompiledSteps/FiniteStates.h"

#include "tenon/Core/Program/Clean.h"
#include "tenon/Core/Program/Features.h"
#include "tenon/Core/Program/FiniteValues.h"
#include "tenon/Core/Program/SharedMemory.h"
#include "tenon/Core/Program/StepConditions.h"
#include "tenon/Support/Activity.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/SCCIterator.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"

#include <map>

#include <map>

using namespace llvm;

namespace tenon {
namespace {
struct FlowNode {
  SmallVector<FlowNode *, 2> successors;
  size_t sccId = 0; ///< The number of the node's strongly connected component.
};
} // namespace
} // namespace tenon

template <> struct llvm::GraphTraits<tenon::FlowNode *> {
  using NodeRef = tenon::FlowNode *;
  using ChildIteratorType = NodeRef *;
  static NodeRef getEntryNode(NodeRef node) { return node; }
  static ChildIteratorType child_begin(NodeRef node) { return node->successors.begin(); } // NOLINT(*-identifier-naming)
  static ChildIteratorType child_end(NodeRef node) { return node->successors.end(); }     // NOLINT(*-identifier-naming)
};

namespace tenon {

//===----------------------------------------------------------------------===//
// Variables
//===----------------------------------------------------------------------===//

static void markVariables(Term term, BitVector &marks) {
  if (term)
    for (VariableId id : variablesOf(term))
      if (id < FirstInput)
        marks.set(id);
}

/// Computes strong liveness for each location: like liveVariables(), except that a store reads nothing if its target is
/// dead and it cannot fail.
static std::vector<BitVector> stronglyLiveVariables(const Program &program, ArrayRef<ProgramVariable> variables,
                                                    const BitVector &watched) {
  std::vector<BitVector> needed(program.locations.size(), watched);
  BitVector none(watched.size());
  // For each transition, what its conditions and message read, followed by what each store reads.
  std::vector<std::vector<BitVector>> uses;
  for (const ProgramTransition &transition : program.transitions) {
    const ProgramAction &action = transition.action;
    std::vector<BitVector> &own = uses.emplace_back(action.stores.size() + 1, none);
    for (Term term : {action.guard, action.defined, action.guardAfter, action.definedAfter, action.staysInRange,
                      action.blindWriteCondition})
      markVariables(term, own.front());
    for (const StepChoice &choice : action.choices)
      for (Term bound : {choice.low, choice.high})
        markVariables(bound, own.front());
    for (Term term : action.sentValues)
      markVariables(term, own.front());
    for (VariableId id : action.halves.empty() ? std::vector<VariableId>() : action.variablesRead())
      own.front().set(id);
    for (auto [store, read] : zip(action.stores, drop_begin(own))) {
      markVariables(store.value, variables[store.variable].low && !action.isCompound ? own.front() : read);
      markVariables(store.index, read);
      if (store.index)
        read.set(store.variable);
    }
  }
  for (bool changed = true; std::exchange(changed, false);)
    for (size_t i = program.transitions.size(); i-- > 0;) {
      const ProgramTransition &transition = program.transitions[i];
      const BitVector &after = transition.to == ErrorLocation ? none : needed[transition.to];
      BitVector before = after;
      for (const ProgramAction::Store &store : transition.action.stores)
        before.reset(store.variable);
      for (auto [store, read] : zip(transition.action.stores, drop_begin(uses[i])))
        if (after[store.variable])
          before |= read;
      before |= uses[i].front();
      changed |= before.test(needed[transition.from]);
      needed[transition.from] |= before;
    }
  return needed;
}

/// Returns the shared variables that must be kept: those in `watched`, and those that are read for anything other than
/// computing shared variables that are not kept.
static BitVector neededSharedVariables(const ProgramSystem &system, BitVector watched) {
  BitVector shared(watched.size());
  for (auto [id, variable] : enumerate(system.variables))
    shared[id] = variable.isShared;
  std::map<VariableId, BitVector> sources;
  BitVector read(watched.size());
  for (const Program &program : system.components)
    for (const ProgramTransition &transition : program.transitions) {
      if (transition.sharedVariableOwners.empty() && !program.isShared)
        continue;
      ProgramAction rest = transition.action;
      for (const ProgramAction::Store &store : rest.stores)
        if (shared[store.variable])
          markVariables(store.value, sources.try_emplace(store.variable, watched.size()).first->second);
      erase_if(rest.stores, [&](const ProgramAction::Store &store) { return shared.test(store.variable); });
      for (VariableId id : rest.variablesRead())
        read.set(id);
    }
  do {
    watched |= read;
    for (const auto &[id, variables] : sources)
      if (watched[id])
        read |= variables;
  } while (read.test(watched));
  return watched &= shared;
}

//===----------------------------------------------------------------------===//
// Safe steps
//===----------------------------------------------------------------------===//

/// The features that are supported by the passes that reset variables, narrow fields or use symmetry.
static constexpr FeatureSet FeaturesOfStatePasses =
    FeaturesOfSteps | FeatureSet{Feature::Initially, Feature::Acceptance};
/// The features that partial-order reduction supports. With acceptance or `old`, the monitor would see every step.
/// Under a `bound`, other components' variables decide whether a step is possible.
static constexpr FeatureSet FeaturesOfPartialOrder{Feature::Initially, Feature::Invariant, Feature::Fairness,
                                                   Feature::StepArguments, Feature::StepValues};

namespace {

class Planner {
public:
  Planner(const ProgramSystem &source, StepPasses wanted, const Budget &limits);
  StepPlan run();

private:
  struct SafeStep {
    uint32_t component, transitionIndex;
    std::optional<uint32_t> buffer = {};
    Term safetyCondition =
        nullptr; ///< When the step is safe: the buffer has an item or free space, or the call has no conflicts.
    /// Each variable that the step changes, with 1 if the step always increases it, -1 if it always decreases it, or
    /// else 0.
    SmallVector<std::pair<VariableId, int>, 2> changeDirections = {};
    bool mayBeOnCycle = true; ///< True if the step may be on a cycle that consists only of safe steps.
    size_t sccId = 0;         ///< If `mayBeOnCycle`, the number of the step's strongly connected component.
  };

  void planLiveVariables(uint32_t component);
  bool isVisibleToMonitor(LabelId label) const;
  std::optional<SafeStep> asSafeStep(uint32_t component, uint32_t position) const;
  bool tryAsSafeBufferUse(SafeStep &step, const ProgramAction &action, uint32_t buffer) const;
  int changeDirectionOf(const ProgramAction::Store &store) const;
  void markAcyclicSteps();
  bool markMonotonicSteps();
  bool breakSafeStepCycles();
  void addEagerConditions(uint32_t component);
  void findEagerSteps();
  void planPersistentSetsAndSymmetry();
  void capListLengthDomains();
  const ProgramTransition &transitionOf(const SafeStep &step) const {
    return system.components[step.component].transitions[step.transitionIndex];
  }

  const ProgramSystem &system;
  const FeatureSet features = featuresOf(system);
  const bool supportsPartialOrder = features.isSubsetOf(FeaturesOfPartialOrder);
  StepPasses passes;
  const Budget &budget;
  TermContext &terms = *system.terms;
  BitVector visibleVariables, alwaysLiveVariables;
  DenseMap<LabelId, SmallVector<uint32_t, 2>> componentsOfLabel;
  std::vector<std::vector<SafeStep>> safeStepsOfComponent;
  std::shared_ptr<StepReductions> reductions; ///< The listed steps and their analyses, or null if they are not listed.
  PrivateCalls privateCalls;
  StepPlan plan;
};

} // namespace

Planner::Planner(const ProgramSystem &source, StepPasses wanted, const Budget &limits)
    : system(source), passes(wanted), budget(limits), visibleVariables(source.variables.size()),
      safeStepsOfComponent(source.components.size()) {
  if (!features.isSubsetOf(FeaturesOfStatePasses))
    passes = {.resetDeadVariables = false};
  if (system.monitor)
    for (const ProgramTransition &transition : system.monitor->program.transitions)
      for (Term term : transition.action.terms())
        markVariables(term, visibleVariables);
  for (VariableId id : observedVariables(system))
    visibleVariables.set(id);
  if (passes.resetDeadVariables && passes.dropUnused)
    alwaysLiveVariables = neededSharedVariables(system, visibleVariables);
  alwaysLiveVariables |= visibleVariables;
  plan.bufferUsers.resize(system.components.size());
}

void Planner::planLiveVariables(uint32_t component) {
  const Program &program = system.components[component];
  BitVector own(visibleVariables.size());
  for (auto [id, variable] : enumerate(system.variables))
    own[id] = variable.component == component;
  std::vector<BitVector> live = passes.resetDeadVariables && own.any() ? liveVariables(system, component)
                                                                       : std::vector(program.locations.size(), own);
  for (BitVector &variables : live)
    (variables |= visibleVariables) &= own;
  if (passes.resetDeadVariables && passes.dropUnused && own.any()) {
    std::vector<BitVector> needed = stronglyLiveVariables(program, system.variables, alwaysLiveVariables);
    for (BitVector &variables : needed)
      variables &= own;
    plan.appliesReduction |= needed != live;
    live = std::move(needed);
  }
  std::vector<StepPlan::LocationPlan> &locations = plan.locationPlans.emplace_back();
  for (BitVector &variables : live)
    locations.push_back({std::move(variables)});
}

bool Planner::isVisibleToMonitor(LabelId label) const {
  return system.monitor && (binary_search(system.monitor->program.events, system.visible(label)) ||
                            binary_search(system.monitor->program.channels, system.visible(label)));
}

int Planner::changeDirectionOf(const ProgramAction::Store &store) const {
  Term value = store.value;
  const ProgramVariable &variable = system.variables[store.variable];
  if (variable.sort.kind != SortKind::Int || !smallDomainOf(variable) || value->op() != TermOp::Add ||
      value->operands().size() != 2 || !is_contained(value->operands(), terms.variable(store.variable, variable.sort)))
    return 0;
  for (Term operand : value->operands())
    if (isConstant(operand))
      return operand->constant().numerator > 0 ? 1 : operand->constant().numerator < 0 ? -1 : 0;
  return 0;
}

/// Returns true if the action uses a buffer independently of other components: the buffer is a queue that no one clears
/// or inspects, and this end has no other user. It then sets the step's `buffer` and `safetyCondition`.
bool Planner::tryAsSafeBufferUse(SafeStep &step, const ProgramAction &action, uint32_t buffer) const {
  const Program &queue = system.components[buffer];
  size_t takes = 0, gives = 0, matches = 0;
  for (const ProgramTransition &transition : queue.transitions) {
    const ProgramAction &other = transition.action;
    if (!other.communicates() || other.isOperation() || !transition.sharedVariableOwners.empty())
      return false;
    ++(other.kind == ActionKind::Read ? takes : gives);
    matches += other.label == action.label && other.kind != action.kind;
  }
  bool receives = action.kind == ActionKind::Read;
  if (gives != 1 || matches != (receives ? gives : takes) ||
      plan.locationPlans[buffer].front().liveVariables.anyCommon(visibleVariables))
    return false;
  auto length = find_if(system.variables, [&](const ProgramVariable &v) { return v.component == buffer; });
  auto id = static_cast<VariableId>(length - system.variables.begin());
  Term count = terms.variable(id, length->sort);
  step.buffer = buffer;
  step.safetyCondition =
      receives ? terms.less(terms.integer(0), count) : terms.less(count, terms.number(length->sort, *length->high));
  // Record whether the step increases or decreases the queue's length, where an item that will be read twice counts as
  // two. Sending a message that may be lost need not increase the length.
  step.changeDirections.emplace_back(id, receives ? -1 : takes == 1 ? 1 : 0);
  return true;
}

std::optional<Planner::SafeStep> Planner::asSafeStep(uint32_t component, uint32_t position) const {
  const ProgramTransition &transition = system.components[component].transitions[position];
  const ProgramAction &action = transition.action;
  if (!transition.sharedVariableOwners.empty() && !privateCalls.contains({component, position}))
    return std::nullopt;
  // Do not treat a step with choices as safe. Safe steps are tried after each successor, here with all chosen values.
  if (!action.choices.empty())
    return std::nullopt;
  SafeStep step{component, position};
  for (const ProgramAction::Store &store : action.secondHalfOrWhole().stores) {
    // A step that starts a thread cannot recur, because a thread starts at most once.
    step.mayBeOnCycle &= !system.variables[store.variable].linksThreads || store.value != terms.boolean(true);
    if (system.variables[store.variable].component !=
        component) // Another component's variable is handled below, as part of a PrivateCall.
      continue;
    if (visibleVariables[store.variable])
      return std::nullopt;
    step.changeDirections.emplace_back(store.variable, changeDirectionOf(store));
  }
  SmallVector<uint32_t, 2> others;
  if (action.label != LabelTable::Tau) {
    others = componentsOfLabel.lookup(action.label);
    erase(others, component);
    if (isVisibleToMonitor(action.label))
      return std::nullopt;
  }
  if (auto call = privateCalls.find({component, position}); call != privateCalls.end()) {
    step.safetyCondition = call->second.privateCondition;
    for (VariableId id : call->second.changedVariables)
      step.changeDirections.emplace_back(id, 0);
    return step;
  }
  bool isSafe = others.empty() ? passes.mergeLocal
                               : passes.orderBuffers && others.size() == 1 && action.communicates() &&
                                     system.components[others.front()].isBuffer &&
                                     tryAsSafeBufferUse(step, action, others.front());
  return isSafe ? std::optional(std::move(step)) : std::nullopt;
}

/// Clears `mayBeOnCycle` for each safe step that lies on no cycle of such steps in its own control graph.
void Planner::markAcyclicSteps() {
  for (auto [program, steps] : zip(system.components, safeStepsOfComponent)) {
    if (none_of(steps, std::mem_fn(&SafeStep::mayBeOnCycle)))
      continue;
    std::vector<FlowNode> nodes(program.locations.size());
    FlowNode root;
    for (SafeStep &step : steps) {
      const ProgramTransition &transition = transitionOf(step);
      step.mayBeOnCycle &= transition.to != ErrorLocation;
      if (step.mayBeOnCycle) {
        root.successors.push_back(&nodes[transition.from]);
        nodes[transition.from].successors.push_back(&nodes[transition.to]);
      }
    }
    size_t cycles = 0;
    for (auto members = scc_begin(&root); !members.isAtEnd(); ++members, ++cycles)
      for (FlowNode *node : *members)
        node->sccId = cycles;
    for (SafeStep &step : steps) {
      step.sccId = nodes[transitionOf(step).from].sccId;
      step.mayBeOnCycle = step.mayBeOnCycle && step.sccId == nodes[transitionOf(step).to].sccId;
    }
  }
}

/// Clears `mayBeOnCycle` for a step that increments or decrements a bounded variable, if no step that may be on a cycle
/// changes the variable in another way. Returns true if there was such a step. An infinite run stays in one strongly
/// connected part of each control graph, so only steps of that part count. That is also sound for variables that other
/// components change, because their owners (buffers, providers and memories) have one location.
bool Planner::markMonotonicSteps() {
  DenseMap<std::pair<VariableId, size_t>, int> common;
  auto keyOf = [&](const SafeStep &step, VariableId id) {
    return std::pair(id, system.components[system.variables[id].component].locations.size() > 1 ? step.sccId : 0);
  };
  for (const std::vector<SafeStep> &steps : safeStepsOfComponent)
    for (const SafeStep &step : make_filter_range(steps, std::mem_fn(&SafeStep::mayBeOnCycle)))
      for (auto [id, direction] : step.changeDirections)
        if (int &known = common.try_emplace(keyOf(step, id), direction).first->second; known != direction)
          known = 0;
  bool changed = false;
  for (std::vector<SafeStep> &steps : safeStepsOfComponent)
    for (SafeStep &step : steps)
      if (step.mayBeOnCycle && any_of(make_first_range(step.changeDirections),
                                      [&](VariableId id) { return common[keyOf(step, id)] != 0; })) {
        step.mayBeOnCycle = false;
        changed = true;
      }
  return changed;
}

/// Enforces the cycle proviso by no longer treating some steps of one component as safe. Returns true if it removed
/// any. Among the steps that may be on a cycle, it prefers calls, and then sends, because the receiver then cannot run
/// forever either. The last resort is the back edges, of which every cycle has one.
bool Planner::breakSafeStepCycles() {
  auto sends = [&](const SafeStep &step) {
    return step.mayBeOnCycle && step.buffer && transitionOf(step).action.kind == ActionKind::Write;
  };
  auto goesBack = [&](const SafeStep &step) {
    return step.mayBeOnCycle && transitionOf(step).to <= transitionOf(step).from;
  };
  auto isCall = [&](const SafeStep &step) {
    return step.mayBeOnCycle && privateCalls.contains({step.component, step.transitionIndex});
  };
  auto spins = [&](const SafeStep &step) { return isCall(step) && goesBack(step); };
  auto cut = [&](auto isCut) {
    return any_of(safeStepsOfComponent, [&](std::vector<SafeStep> &steps) { return std::erase_if(steps, isCut) != 0; });
  };
  return cut(spins) || cut(isCall) || cut(sends) || cut(goesBack);
}

/// Returns a condition under which an action is blocked, and which no other component can change.
static Term locallyBlockedCondition(const ProgramAction &action, const ProgramSystem &system) {
  TermContext &terms = *system.terms;
  if (!action.guard || !action.choices.empty() || mentionsShared(action.defined, system.variables))
    return terms.boolean(false);
  return terms.andOf({action.defined ? action.defined : terms.boolean(true),
                      terms.notOf(splitBySharing(action.guard, system.variables, terms).localPart)});
}

/// Records for each location its safe steps, and the condition under which the component moves before all others there.
/// That condition requires the location's other transitions to be disabled by guards that no other component can
/// change.
void Planner::addEagerConditions(uint32_t component) {
  const Program &program = system.components[component];
  for (ArrayRef<SafeStep> rest = safeStepsOfComponent[component]; !rest.empty();) {
    Location location = transitionOf(rest.front()).from;
    StepPlan::LocationPlan &at = plan.locationPlans[component][location];
    SmallVector<Term, 4> conditions;
    SmallVector<uint32_t, 2> buffers;
    for (const ProgramTransition &transition : program.transitionsFrom(location)) {
      Term waits = locallyBlockedCondition(transition.action.secondHalfOrWhole(), system);
      if (rest.empty() || &transitionOf(rest.front()) != &transition) {
        if (auto call = privateCalls.find({component, &transition - program.transitions.data()});
            call != privateCalls.end() && !mentionsInputs(call->second.enabledCondition))
          waits = terms.orOf(
              {waits, terms.andOf({call->second.privateCondition, terms.notOf(call->second.enabledCondition)})});
        conditions.push_back(waits);
        continue;
      }
      const SafeStep &step = rest.front();
      rest = rest.drop_front();
      at.safeTransitions.push_back(step.transitionIndex);
      if (step.safetyCondition)
        conditions.push_back(terms.orOf({waits, step.safetyCondition}));
      if (step.buffer)
        buffers.push_back(*step.buffer);
    }
    at.eagerCondition = simplifiedByRanges(terms.andOf(conditions), system.variables, terms);
    if (at.eagerCondition == terms.boolean(false)) {
      at.safeTransitions.clear();
      continue;
    }
    plan.appliesReduction = true;
    at.usesNoBuffer = buffers.empty();
    for (uint32_t buffer : buffers)
      if (!is_contained(plan.bufferUsers[buffer], component))
        plan.bufferUsers[buffer].push_back(component);
  }
}

void Planner::findEagerSteps() {
  if (reductions && passes.mergeLocal && passes.mergePrivate)
    privateCalls = findPrivateCalls(system, *reductions->slots, reductions->steps);
  for (auto [component, program] : enumerate(system.components))
    for (LabelId label : concat<const LabelId>(program.channels, program.events))
      componentsOfLabel[label].push_back(component);
  // A system with a single thread has no interleavings to save. Treating a location with many transitions as safe there
  // would only try all of them after each successor.
  bool isAlone = count_if(system.components, [](const Program &program) { return !program.transitions.empty(); }) == 1;
  for (auto [component, program] : enumerate(system.components))
    for (uint32_t position = 0; !program.isBuffer && position < program.transitions.size(); ++position) {
      if (isAlone &&
          program.transitionsFrom(program.transitions[position].from).size() >= tuning::MinBranchesToSkipMerging)
        continue;
      if (std::optional<SafeStep> step = asSafeStep(component, position))
        safeStepsOfComponent[component].push_back(std::move(*step));
    }
  do
    markAcyclicSteps();
  while (markMonotonicSteps() || breakSafeStepCycles());
  for (uint32_t component = 0; component < system.components.size(); ++component)
    addEagerConditions(component);
}

void Planner::planPersistentSetsAndSymmetry() {
  for (const StaticStep &step : reductions->steps) {
    const StaticStep::StepParticipant &last = step.participants.back();
    reductions->canFail |=
        step.leadsToError || (last.component == system.components.size() && last.from != last.to &&
                              (last.to == ErrorLocation || !system.monitor->program.locations[last.to].accepting));
    reductions->eagerSteps.push_back(any_of(step.step.movers, [&](std::pair<uint32_t, uint32_t> mover) {
      return mover.first < system.components.size() &&
             is_contained(plan.locationPlans[mover.first][transitionAt(system, mover).from].safeTransitions,
                          mover.second);
    }));
  }
  if (passes.persistentSets && supportsPartialOrder && reductions->steps.size() <= tuning::MaxStepsForPersistentSets)
    reductions->advancingSteps = findAdvancingSteps(system, *reductions);
  if (passes.preservesThreadRoles) {
    assignStepRoles(system, reductions->steps);
    reductions->canFail = true; // Apply the cycle proviso, because a postponed thread could be the one that is stuck.
  }
  reductions->maxListLengthInProofs = passes.maxListLengthInProofs;
  if (passes.symmetry)
    addSymmetries(system, plan, *reductions, budget);
  if (passes.preservesThreadRoles)
    erase_if(reductions->symmetries, [&](const StepSymmetry &symmetry) {
      return !preservesComponentKinds(system, *reductions->slots, symmetry);
    });
  plan.appliesReduction |= !reductions->symmetries.empty();
  if (reductions->advancingSteps || !reductions->symmetries.empty() || !reductions->asymmetries.empty())
    plan.reductions = reductions;
}

void Planner::capListLengthDomains() {
  if (plan.slotDomains.empty())
    plan.slotDomains = domainsOfSlots(system);
  for (LengthSlot length : lengthSlotsOf(system))
    if (plan.slotDomains[length.slot].high > passes.maxListLengthInProofs) {
      plan.slotDomains[length.slot] = {0, passes.maxListLengthInProofs};
      plan.assumesMaxListLength = true;
    }
}

StepPlan Planner::run() {
  Activity activity("planning the search");
  for (uint32_t component = 0; component < system.components.size(); ++component)
    planLiveVariables(component);
  bool comparesSteps =
      system.components.size() > 1 && (passes.mergePrivate || passes.persistentSets || passes.symmetry);
  bool narrows = passes.narrowFields && !system.variables.empty() && FiniteStates::canEnumerate(system);
  if (comparesSteps || narrows) {
    auto slots = std::make_unique<StepSlots>(system);
    if (std::optional<std::vector<StaticStep>> steps = slots->listSteps(tuning::MaxStepsListedForReductions, budget);
        steps && !steps->empty()) {
      reductions = std::make_shared<StepReductions>();
      reductions->slots = std::move(slots);
      reductions->steps = std::move(*steps);
    }
  }
  if ((passes.mergeLocal || passes.orderBuffers) && supportsPartialOrder)
    findEagerSteps();
  if (reductions && comparesSteps)
    planPersistentSetsAndSymmetry();
  if (reductions && narrows && budget.exceeded() == Budget::Limit::None)
    plan.slotDomains = findReachedValues(system, *reductions);
  if (hasSymmetry(plan) && passes.maxListLengthInProofs != 0)
    capListLengthDomains();
  return std::move(plan);
}

StepPlan planSteps(const ProgramSystem &system, StepPasses passes) {
  return planSteps(system, passes, Budget());
}

StepPlan planSteps(const ProgramSystem &system, StepPasses passes, const Budget &budget) {
  return Planner(system, passes, budget).run();
}

static std::string describeReductions(const ProgramSystem &system, const StepReductions &reductions) {
  std::string text;
  if (reductions.advancingSteps) {
    text += reductions.canFail ? "persistent sets need a step other than\n" : "persistent sets need no proviso\n";
    std::string last;
    for (auto [number, step] : enumerate(reductions.steps)) {
      const Program &leader = programAt(system, step.participants.front().component);
      std::string line = "  " + leader.name + ": " + describeStep(system, step.step) + "\n";
      if (!(*reductions.advancingSteps)[number] && std::exchange(last, line) != line)
        text += line;
    }
  }
  for (const StepSymmetry &symmetry : reductions.symmetries)
    text += symmetry.description;
  return text;
}

static std::string describeDomains(const ProgramSystem &system, ArrayRef<SmallDomain> domains) {
  std::string text;
  RowLayout rows(system.variables);
  domains = domains.drop_front(initialPlace(system).size());
  for (auto [id, variable] : enumerate(system.variables)) {
    std::vector<std::string> ranges;
    bool isNarrower = false;
    for (SmallDomain domain : domains.slice(rows.offset(id), rows.size(id))) {
      ranges.push_back(std::to_string(domain.low) + (domain.size() == 1 ? "" : ".." + std::to_string(domain.high)));
      isNarrower |= domain.size() < FiniteStates::domainOf(variable)->size();
    }
    if (isNarrower)
      text += variable.name + " takes " + (all_equal(ranges) ? ranges.front() : "{" + join(ranges, ", ") + "}") + "\n";
  }
  return text;
}

std::string describePlan(const ProgramSystem &system, const StepPlan &plan) {
  std::string text;
  for (auto [program, locations] : zip(system.components, plan.locationPlans)) {
    std::string prefix = program.name + ".";
    auto nameOf = [&](VariableId id) {
      StringRef name = system.variables[id].name;
      name.consume_front(prefix);
      return name.str();
    };
    text += program.name + "\n";
    for (auto [location, at] : zip(program.locations, locations)) {
      std::vector<std::string> names;
      for (unsigned id : at.liveVariables.set_bits())
        names.push_back(nameOf(id));
      text += "  " + location.name + " keeps {" + join(names, ", ") + "}";
      if (!at.safeTransitions.empty())
        text += isConstant(at.eagerCondition) ? ", eager" : ", eager when " + printTerm(at.eagerCondition, nameOf);
      text += "\n";
    }
  }
  if (plan.reductions)
    text += describeReductions(system, *plan.reductions);
  return plan.slotDomains.empty() ? text : text + describeDomains(system, plan.slotDomains);
}

} // namespace tenon
