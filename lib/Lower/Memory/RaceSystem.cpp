//===- RaceSystem.cpp - Systems that fail at a data race ------------------===//

#include "tenon/Lower/Memory/RaceSystem.h"

#include "SharedUses.h"
#include "SystemMemory.h"

#include "tenon/Core/Program/Calls.h"
#include "tenon/Core/Program/Clean.h"
#include "tenon/IR/Passes/AccessSites.h"
#include "tenon/Lower/Components/VariableTypes.h"
#include "tenon/Lower/Properties/Targets.h"

#include "llvm/ADT/MapVector.h"

#include <set>

using namespace llvm;

namespace tenon {

/// Adds an unfiltered copy, marked ProgramTransition::isPartialStep, of each event that matches only some results of an
/// operation. A call that is only partly executed has no result, so it could not synchronize with the original event.
static void addUnfilteredEventCopies(ProgramSystem &system) {
  DenseSet<LabelId> withResults;
  for (const Program &program : system.components)
    for (const ProgramTransition &step : program.transitions)
      if (step.action.isOperation() && step.action.message->result)
        withResults.insert(step.action.label);
  for (Program &program : system.components)
    for (const ProgramTransition &step : std::exchange(program.transitions, {})) {
      program.transitions.push_back(step);
      const ProgramAction &action = step.action;
      if (action.kind != ActionKind::Event || !action.guardAfter || !withResults.contains(action.label))
        continue;
      ProgramTransition &attempt = program.transitions.emplace_back(step);
      attempt.isPartialStep = true;
      attempt.to = step.from;
      attempt.action.guardAfter = nullptr;
    }
}

Lowered<ProgramSystem> lowerWithAccesses(const SystemModel &system, Lowering &lowering) {
  std::map<const ComponentModel *, ComponentModel> components;
  SystemModel marked = system;
  for (SystemLeaf &leaf : marked.leaves) {
    if (!leaf.component || !leaf.component->ports)
      continue;
    auto [known, isNew] = components.try_emplace(leaf.component);
    if (isNew)
      known->second = withAccessSites(*leaf.component, lowering);
    leaf.component = &known->second;
  }
  Lowered<ProgramSystem> programs =
      lowerSystem(marked, lowering, {.keepsChoices = true, .makesAttempts = true, .isClosed = true});
  if (programs)
    addUnfilteredEventCopies(*programs);
  return programs;
}

/// Returns the condition that an access touches one of the `count` scalars from `first` on.
static Term overlaps(const SharedAccess &access, Term first, int64_t count, TermContext &terms) {
  return terms.andOf({terms.less(first, terms.add(access.offset, terms.integer(access.site->scalarCount))),
                      terms.less(access.offset, terms.add(first, terms.integer(count)))});
}

/// Guards an action so that it is enabled only if the access in `origin` happens and satisfies `isSought`.
static void requireAccess(ProgramAction &action, const RaceSystem::TransitionOrigin &origin,
                          function_ref<Term(const SharedAccess &)> isSought, TermContext &terms) {
  for (auto [number, access] : enumerate(origin.accesses)) {
    Term happens = terms.andOf({isSought(access), access.condition});
    for (const StepChoice &index : reverse(access.indices))
      happens = terms.bind(TermOp::Exists, index.index, index.low, index.high, terms.boolean(true), happens);
    addGuard(number == 0 ? action : action.halves.back(), happens, terms);
  }
}

void RaceSystem::restrictProbeToScalars(ProgramAction &probe, const TransitionOrigin &origin, int64_t first,
                                        int64_t count) const {
  TermContext &terms = *programs.terms;
  requireAccess(
      probe, origin, [&](const SharedAccess &access) { return overlaps(access, terms.integer(first), count, terms); },
      terms);
}

namespace {

class RaceSystemBuilder {
public:
  explicit RaceSystemBuilder(ProgramSystem given) : result{std::move(given)} {}

  RaceSystem build() && {
    bool hasRuns = !is_contained(initialPlace(system), ErrorLocation);
    system.cuts = CutSteps::Vanish;
    turnErrorStepsIntoLoops();
    blockStepsToError(system);
    for (uint32_t component = 0; hasRuns && component < system.components.size(); ++component)
      collectPendingAccesses(component);
    for (auto &[variable, list] : accessesByVariable)
      findConflictingAccesses(list);
    addClaimVariables();
    newStepsByComponent.resize(system.components.size());
    locationAfterClaim.resize(system.components.size());
    for (const auto &[variable, list] : accessesByVariable)
      for (const PendingAccess &use : list)
        prepareClaimAndProbe(use);
    for (const auto &[variable, list] : accessesByVariable)
      for (const PendingAccess &use : list) {
        if (use.claimNumber != 0)
          addClaim(use);
        if (!use.conflictingClaims.empty())
          addProbe(use);
      }
    for (uint32_t component = 0; component < system.components.size(); ++component)
      mergeSteps(component);
    result.hasConflictingAccesses = !claims.empty();
    return std::move(result);
  }

private:
  using Origin = RaceSystem::TransitionOrigin;

  /// An access that a component can make next at some location.
  struct PendingAccess {
    uint32_t component;
    Location from;
    const ProgramTransition *step;      ///< The step that must be enabled for the access, or null.
    std::vector<SharedAccess> accesses; ///< The access. If its step is split at a synchronization, a second entry
                                        ///< expresses it in terms of the second half.
    int64_t begin = 0, end = 0;         ///< The half-open range of scalars that the access may touch.
    int64_t claimNumber =
        0; ///< The 1-based index in `claims` of the claim that announces this access, or 0 if there is none.
    std::set<int64_t> conflictingClaims = {}; ///< The 1-based indices of the claims that this access may conflict with.

    const SharedAccess &access() const { return accesses.front(); }
    bool needsNoSyncPartner() const { return !step || step->action.label == LabelTable::Tau; }
    bool isInsideOperation() const { return step && isAnswerToCall(step->action); }
    /// Returns true if the two accesses can be concurrent. An operation runs on its caller's behalf, so it is
    /// concurrent with its own provider's next step.
    bool mayBeConcurrentWith(const PendingAccess &other) const {
      return component != other.component || (isInsideOperation() && from == other.from);
    }
  };

  /// An announced access that other threads test for conflicts. Its offset within the variable is kept in the state
  /// instead.
  struct Claim {
    const ir::Variable *variable;
    int64_t size;
    bool isWrite;
    friend bool operator==(const Claim &, const Claim &) = default;
  };

  /// Turns explicit steps to ERROR, such as `a -> ERROR`, into self-loops, and records them in `formerErrorSteps`. Such
  /// a step does execute, so its accesses and its partners' can race, but no run continues after it.
  void turnErrorStepsIntoLoops() {
    for (auto [component, program] : enumerate(system.components))
      for (auto [position, step] : enumerate(program.transitions))
        if (step.to == ErrorLocation) {
          step.to = step.from;
          formerErrorSteps.emplace(component, position);
        }
  }

  void addPendingAccess(PendingAccess use) {
    const ir::AccessSite &site = *use.access().site;
    auto last = static_cast<int64_t>(site.variable->type.scalarCount()) - site.scalarCount;
    auto within = [&](const std::optional<Rational> &bound, int64_t otherwise) {
      return bound ? int64_t(std::clamp(bound->numerator, DynamicAPInt(0), DynamicAPInt(last))) : otherwise;
    };
    TermBounds bounds = boundsOf(use.accesses.back().offset, system.variables);
    use.begin = within(bounds.low, 0);
    use.end = within(bounds.high, last) + site.scalarCount;
    accessesByVariable[site.variable.get()].push_back(std::move(use));
  }

  void collectPendingAccesses(uint32_t component) {
    const Program &program = system.components[component];
    for (Location at = 0; at < program.locations.size(); ++at)
      for (const SharedAccess &read : program.locations[at].reads)
        addPendingAccess({component, at, nullptr, {read}});
    for (const ProgramTransition &step : program.transitions)
      for (auto [number, access] : enumerate(step.action.accesses))
        if (!step.action.halves.empty())
          addPendingAccess({component, step.from, &step, {access, step.action.secondHalfOrWhole().accesses[number]}});
        else if (!is_contained(program.locations[step.from].reads, access))
          addPendingAccess({component, step.from, &step, {access}});
  }

  int64_t claimNumberOf(const SharedAccess &access) {
    Claim claim{access.site->variable.get(), access.site->scalarCount, access.isWrite};
    if (!is_contained(claims, claim))
      claims.push_back(claim);
    return 1 + (find(claims, claim) - claims.begin());
  }

  /// Finds the conflicting pairs among the accesses to one variable. One access of each pair is announced by a claim,
  /// and the other one tests for that claim. If either could make the claim, the write does.
  void findConflictingAccesses(MutableArrayRef<PendingAccess> list) {
    for (PendingAccess &use : list) {
      if (use.access().site->isAtomic || !use.needsNoSyncPartner())
        continue;
      for (PendingAccess &other : list) {
        if (!other.mayBeConcurrentWith(use) || other.end <= use.begin || use.end <= other.begin ||
            !(use.access().isWrite || (other.access().isWrite && other.access().site->isAtomic)))
          continue;
        if (use.claimNumber == 0)
          use.claimNumber = claimNumberOf(use.access());
        other.conflictingClaims.insert(use.claimNumber);
        maxClaimedOffset = std::max(maxClaimedOffset, use.end - use.access().site->scalarCount);
      }
    }
  }

  void addClaimVariables() {
    auto addVariable = [&](StringRef name, uint64_t most) {
      ProgramVariable &variable =
          system.variables.emplace_back(programVariableOfType(name.str(), DataType::zeroBasedRange(most + 1)));
      variable.initial = terms.integer(0);
      variable.component = static_cast<uint32_t>(system.components.size());
      variable.isShared = variable.isScratch = true;
      return terms.variable(static_cast<VariableId>(system.variables.size() - 1), variable.sort);
    };
    activeClaimVariable = addVariable("_claim", claims.size());
    claimedOffset = addVariable("_claimedOffset", maxClaimedOffset);
    claimIsForPartialSteps = terms.equal(partialStepModeVariable = addVariable("_forAttempts", 1), terms.integer(1));
    runIsSpurious = terms.equal(spuriousRunVariable = addVariable("_spoiled", 1), terms.integer(1));
    noClaimIsActive = terms.equal(activeClaimVariable, terms.integer(0));
    result.claimedOffsetVariable = claimedOffset->variable();
    Program &memory = system.components.emplace_back();
    memory.name = "_Claims";
    memory.isShared = true;
    memory.locations.push_back({"Idle", /*accepting=*/true, /*end=*/false, {}, /*idle=*/true});
  }

  /// Returns a transition that is enabled exactly where the step of the access is. It keeps the step's effects only if
  /// the step synchronizes with other components.
  ProgramTransition transitionEnabledAtAccess(const PendingAccess &use, Location to) const {
    ProgramTransition test{
        use.from, ProgramAction::constraint(terms.boolean(true)), to, use.access().site->statement, {}};
    if (!use.needsNoSyncPartner()) {
      test.action = use.step->action;
    } else if (use.step) {
      test.action.choices = use.step->action.choices;
      addGuard(test.action, use.step->action.guard, terms);
    }
    test.action.isCompound = true;
    return test;
  }

  void prepareClaimAndProbe(const PendingAccess &use) {
    if (use.claimNumber != 0)
      addClaimedLocation(use.component, use.from);
    if (!use.conflictingClaims.empty() && !use.needsNoSyncPartner())
      (use.step->isPartialStep ? partialStepProbeLabels : completeStepProbeLabels).insert(use.step->action.label);
  }

  /// Adds the location at which a component stops after claiming an access. A component with operations still accepts
  /// calls there, so it gets one such location for each location that it claims from.
  void addClaimedLocation(uint32_t component, Location from) {
    Program &program = system.components[component];
    std::map<Location, Location> &known = locationAfterClaim[component];
    if (known.contains(from))
      return;
    auto isAnswer = [](const ProgramTransition &step) { return isAnswerToCall(step.action) && !step.isPartialStep; };
    if (!known.empty() && none_of(program.transitions, isAnswer)) {
      known.emplace(from, known.begin()->second);
      return;
    }
    auto stop = static_cast<Location>(program.locations.size());
    known.emplace(from, stop);
    program.locations.push_back({"Claimed", /*accepting=*/true, /*end=*/false, {}, /*idle=*/true});
    for (const ProgramTransition &step : make_filter_range(program.transitionsFrom(from), isAnswer)) {
      auto position = static_cast<uint32_t>(&step - program.transitions.data());
      ProgramTransition &answer =
          newStepsByComponent[component].emplace_back(step, Origin{Origin::Kind::Step, position}).first;
      answer.from = stop;
      withdrawClaim(answer.action);
    }
  }

  /// Makes an operation reset the current claim, since it may change the variables that the claimed access depends on.
  /// Blocking the operation instead could block a caller that is testing for a conflict.
  void withdrawClaim(ProgramAction &operation) const {
    for (Term variable : {activeClaimVariable, claimedOffset})
      operation.stores.push_back({variable->variable(), nullptr, terms.integer(0)});
  }

  void addClaim(const PendingAccess &use) {
    ProgramTransition claim = transitionEnabledAtAccess(use, locationAfterClaim[use.component].at(use.from));
    ProgramAction &action = claim.action;
    action.kind = ActionKind::Assign;
    append_range(action.choices, use.access().indices);
    action.stores = {{activeClaimVariable->variable(), nullptr, terms.integer(use.claimNumber)},
                     {claimedOffset->variable(), nullptr, use.access().offset}};
    addGuard(action, use.access().condition, terms);
    for (VariableId id : action.variablesRead())
      if (system.variables[id].isShared)
        variablesReadByClaims.insert(id);
    addGuard(action, noClaimIsActive, terms);
    // If some probes (conflict tests) are partial steps, the claim chooses between probing partial and complete steps.
    // That keeps a complete step's probe from synchronizing with a partial step.
    for (int64_t mode = 0; mode < (partialStepProbeLabels.empty() ? 1 : 2); ++mode) {
      ProgramTransition &added =
          newStepsByComponent[use.component].emplace_back(claim, Origin{Origin::Kind::Claim, 0, use.accesses}).first;
      if (!partialStepProbeLabels.empty())
        added.action.stores.push_back({partialStepModeVariable->variable(), nullptr, terms.integer(mode)});
    }
  }

  void addProbe(const PendingAccess &use) {
    auto isClaimed = [&](const SharedAccess &access) {
      std::vector<Term> cases;
      for (int64_t number : use.conflictingClaims) {
        int64_t size = claims[number - 1].size; // Two places of the same size are either equal or disjoint.
        cases.push_back(terms.andOf({terms.equal(activeClaimVariable, terms.integer(number)),
                                     size == access.site->scalarCount ? terms.equal(claimedOffset, access.offset)
                                                                      : overlaps(access, claimedOffset, size, terms)}));
      }
      return terms.orOf(cases);
    };
    ProgramTransition probe = transitionEnabledAtAccess(use, ErrorLocation);
    Origin origin{Origin::Kind::Probe, 0, use.accesses};
    requireAccess(probe.action, origin, isClaimed, terms);
    if (!partialStepProbeLabels.empty())
      addGuardToHalves(probe.action, use.step && use.step->isPartialStep ? claimIsForPartialSteps
                                                                         : terms.notOf(claimIsForPartialSteps));
    if (!partialStepProbeLabels.empty() || !formerErrorSteps.empty())
      addGuardToHalves(probe.action, terms.notOf(runIsSpurious));
    newStepsByComponent[use.component].emplace_back(probe, origin);
    if (auto stop = locationAfterClaim[use.component].find(use.from);
        use.isInsideOperation() && stop != locationAfterClaim[use.component].end())
      newStepsByComponent[use.component].emplace_back(probe, origin).first.from = stop->second;
  }

  void addGuardToHalves(ProgramAction &action, Term condition) const {
    for (ProgramAction &part : concat<ProgramAction>(MutableArrayRef(action), action.halves))
      addGuard(part, condition, terms);
  }

  /// Restricts an action so that it is useful only as the synchronization partner of a probe (a conflict test). If it
  /// synchronizes with an ordinary step instead, the run is spurious, so the action sets a flag that disables all later
  /// probes.
  void restrictToProbePartner(ProgramAction &action) const {
    addGuardToHalves(action, terms.notOf(terms.orOf({noClaimIsActive, runIsSpurious})));
    ProgramAction::Store spoils{spuriousRunVariable->variable(), nullptr, terms.integer(1)};
    action.stores.push_back(spoils);
    if (!action.halves.empty())
      action.halves.back().stores.push_back(spoils);
  }

  /// Returns true if a step can synchronize with a probe (a conflict test). A partial step that ends at a shared read
  /// cannot, since it exists only to be a probe itself.
  bool maySynchronizeWithProbe(const ProgramTransition &step) const {
    LabelId label = step.action.label;
    if (step.isPartialStep)
      return step.action.accesses.empty() && partialStepProbeLabels.contains(label);
    return label != LabelTable::Tau &&
           (partialStepProbeLabels.contains(label) || completeStepProbeLabels.contains(label));
  }

  /// Merges a component's new claim and probe transitions with its original steps. A step that writes a variable which
  /// claims read is blocked while a claim is active, or resets the claim if it is an operation.
  void mergeSteps(uint32_t component) {
    Program &program = system.components[component];
    std::vector<std::pair<ProgramTransition, Origin>> &all = newStepsByComponent[component];
    for (uint32_t position = 0; ProgramTransition & step : std::exchange(program.transitions, {})) {
      bool changesGrounds =
          any_of(step.action.variablesWritten(), [&](VariableId id) { return variablesReadByClaims.contains(id); });
      bool isFinal = formerErrorSteps.contains({component, position});
      Origin origin{Origin::Kind::Step, position++};
      if ((step.isPartialStep || isFinal) && !maySynchronizeWithProbe(step))
        continue;
      if (step.isPartialStep)
        addGuardToHalves(step.action, claimIsForPartialSteps);
      if (step.isPartialStep || isFinal)
        restrictToProbePartner(step.action);
      else if (changesGrounds && isAnswerToCall(step.action))
        withdrawClaim(step.action);
      else if (changesGrounds)
        addGuardToHalves(step.action, noClaimIsActive);
      all.emplace_back(std::move(step), std::move(origin));
    }
    stable_sort(all, [](const auto &a, const auto &b) { return a.first.from < b.first.from; });
    std::vector<Origin> &origins = result.origins.emplace_back();
    for (auto &[step, origin] : all) {
      for (ProgramAction &part : concat<ProgramAction>(MutableArrayRef(step.action), step.action.halves))
        part.accesses.clear();
      recordSharedVariableOwners(step, system);
      program.transitions.push_back(std::move(step));
      origins.push_back(std::move(origin));
    }
  }

  RaceSystem result;
  ProgramSystem &system = result.programs;
  TermContext &terms = *system.terms;
  MapVector<const ir::Variable *, std::vector<PendingAccess>> accessesByVariable;
  std::vector<Claim> claims;
  int64_t maxClaimedOffset = 0;
  Term activeClaimVariable = nullptr, claimedOffset = nullptr, noClaimIsActive = nullptr;
  Term partialStepModeVariable = nullptr, claimIsForPartialSteps = nullptr, spuriousRunVariable = nullptr,
       runIsSpurious = nullptr;
  /// The labels of the probes (conflict tests) that are partial steps, and of those that are complete steps.
  DenseSet<LabelId> partialStepProbeLabels, completeStepProbeLabels;
  std::set<std::pair<size_t, size_t>> formerErrorSteps; ///< The steps that led to ERROR, by component and position.
  DenseSet<VariableId>
      variablesReadByClaims; ///< The shared variables that the guards and offsets of claim transitions read.
  std::vector<std::vector<std::pair<ProgramTransition, Origin>>>
      newStepsByComponent; ///< The new steps of each component.
  /// For each component, maps a location to the one where it stops after claiming an access there.
  std::vector<std::map<Location, Location>> locationAfterClaim;
};

} // namespace

RaceSystem instrumentForRaces(ProgramSystem system) {
  return RaceSystemBuilder(std::move(system)).build();
}

} // namespace tenon
