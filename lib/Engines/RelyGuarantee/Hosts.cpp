//===- Hosts.cpp - A contract, and the systems that start its thread ------===//
//
// A contract holds if it holds for each instance of its thread in each host (a system that starts it), from a superset
// of the real start states.
//
// The start states are computed with the host's other threads replaced by their contracts. That may add spurious start
// states, and miss those that follow a violation of a contract. If either could affect the verdict, a small host is
// searched without contracts to find the real start states. If the host is too large, the contract must hold for all
// start states that the code could produce after a violation. A thread that spawns others (a *group*) is never replaced
// by its contract, so it too is checked from all such states.
//
// Each search of a host encodes an `int` only within a range. If that may have lost a start state, the verdict is
// unknown.
//
//===----------------------------------------------------------------------===//

#include "Hosts.h"

#include "ClosedChannels.h"
#include "Overflows.h"
#include "ThreadLinks.h"
#include "Verdicts.h"

#include "tenon/Engines/Contracts/ContractEngine.h"
#include "tenon/Front/Sema/ContractScope.h"
#include "tenon/IR/Code/Walk.h"
#include "tenon/Lower/SystemParts.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/SmallPtrSet.h"

using namespace llvm;

namespace tenon::rely {

/// The premises of the instances (copies) that have been checked.
using CheckedPremises = std::vector<std::unique_ptr<Premise>>;

std::vector<const SystemModel *> hostSystemsOf(const Goal &contract, Lowering &lowering) {
  const Model &model = lowering.theModel();
  const ComponentModel *own = model.findComponent(contract.subject.text, isolatedArgumentsOf(*contract.contract));
  if (!own)
    return {};
  bool needsArguments = hasRuntimeArgument(own->arguments, model) || !own->needsArguments.empty();
  auto isUse = [&](const SystemLeaf &leaf) {
    return leaf.definition == contract.subject.text &&
           (leaf.parentLeafIndex || mentionsOtherThreads(&contract) || (needsArguments && leaf.component != own));
  };
  auto isHost = [&](const SystemModel *system) {
    auto use = find_if(system->leaves, isUse);
    DiagnosticEngine unheard(lowering.theDiagnostics().sourceManager());
    return use != system->leaves.end() &&
           all_of(contract.contract->conditions, [&](const ContractModel::Condition &clause) {
             return !namesOtherComponents(clause) ||
                    isConditionValidInSystem(clause, *contract.contract, *use, *system, unheard);
           });
  };
  std::vector<const SystemModel *> hosts;
  copy_if(topLevelAndGoalSystems(lowering), std::back_inserter(hosts), isHost);
  // The other threads that the clauses mention may exist only in a subsystem, so try all systems.
  if (hosts.empty())
    copy_if(make_pointer_range(model.systems), std::back_inserter(hosts), isHost);
  return hosts;
}

/// Returns true if a premise that has not failed so far also holds from these start states.
static bool holdsFrom(std::unique_ptr<Premise> &premise, const Bdd &starts) {
  if (premise->context.hasStopped() || premise->coversStartStates(starts))
    return true;
  checkWithRefinement(premise, starts);
  return premise->verdict == Verdict::Holds;
}

static void declineForUnknownStarts(const Goal &contract, const SystemModel &host, Context &context) {
  context.decline("the contracts in '" + host.name + "' do not settle with which values it starts '" +
                  contract.subject.text + "', and this one is broken for some");
}

/// Returns true if the search of the host, or of one of its threads, has skipped a step that violates a contract. Start
/// states after that step are then missing.
static bool mayHaveMissedStartStates(const Premise &host) {
  return host.exploration.hasSkippedViolation() ||
         any_of(host.parts, [](const PremisePart &part) { return part.premise->exploration.hasSkippedViolation(); });
}

/// Returns true if the search of a host, or of one of its threads, may have omitted a value of an `int` beyond the
/// encoded range.
static bool mayHaveTruncatedInts(const Premise &host) {
  return host.context.encoding.hasUnboundedInts &&
         (!nameOfOverflowingValue(host).empty() || host.symbolicSystem.receivesUnboundedInt ||
          any_of(host.parts,
                 [](const PremisePart &part) { return part.premise->symbolicSystem.receivesUnboundedInt; }));
}

/// Returns true if the instances of the checked definition satisfy the contract from all possible start states.
/// `distrustful` is a second premise for the same host, on which Premise::findAllStarts() has run.
static bool holdsFromAllStarts(Premise &host, const Premise &distrustful) {
  for (auto [part, wider] : zip(host.parts, distrustful.parts)) {
    bool mayNeverStart = part.startStates.isFalse();
    part.startStates |= wider.startStates;
    if (!part.premise->subject.reportsViolations())
      continue;
    if (!holdsFrom(part.premise, part.startStates))
      return false;
    // An instance that may never start is also checked from the declared initial values. Skip that if it has no verdict
    // yet, which means that its assumptions were false at all real starts, so that this vacuity is still reported.
    if (mayNeverStart && part.premise->verdict &&
        !holdsFrom(part.premise, part.startStates | part.premise->declaredInitialStates()))
      return false;
  }
  host.context.mayTruncateInts |=
      host.context.encoding.hasUnboundedInts && (mayHaveTruncatedInts(distrustful) || nearsIntLimit(distrustful));
  return true;
}

/// Returns the states right after the thread `leaf` is spawned, in a host that was searched without contracts.
static Bdd statesAfterSpawn(const Premise &whole, uint32_t leaf) {
  VariableId flag = startFlagOf(whole.loweredSubject.programs.components[leaf]);
  Term set = whole.loweredSubject.programs.terms->boolean(true);
  auto spawns = [&](const SystemStep::Update &update) { return update.variable == flag && update.value == set; };
  Bdd states;
  for (const Exploration::Node &node : make_second_range(whole.exploration.controlStates()))
    for (const Edge &edge : node.edges)
      if (edge.programStep && any_of(edge.programStep->step.updates, spawns))
        states |= whole.exploration.successorsOf(node.reachedStates, edge);
  return states;
}

/// Searches the host without contracts, and rechecks the instances of the checked definition from their real start
/// states. Returns false if the host is too large.
static bool checkFromRealStarts(Premise &host) {
  Subject subject = host.originalSubject;
  subject.replacesPartsByContracts = subject.assumesPartsKeepContracts = false;
  subject.trackedVariables.clear();
  Premise whole(std::move(subject), host.context);
  whole.check(whole.declaredInitialStates(), tuning::MaxComposedControlStates);
  if (host.context.hasStopped() || whole.verdict != Verdict::Holds || mayHaveTruncatedInts(whole))
    return false;
  host.failedPart = nullptr;
  for (PremisePart &part : host.parts) {
    if (!part.premise->subject.reportsViolations() || host.failedPart)
      continue;
    if (host.loweredSubject.copies[part.copyIndices.front()].isSpawned) {
      part.startStates = {};
      for (uint32_t copy : part.copyIndices)
        part.startStates |= whole.projectToPartStart(
            *part.premise, statesAfterSpawn(whole, host.loweredSubject.copies[copy].leaves.front()));
    }
    part.premise->verdict.reset();
    if (part.startStates.isFalse())
      continue;
    checkWithRefinement(part.premise, part.startStates);
    if (part.premise->verdict != Verdict::Holds)
      host.failedPart = &part;
  }
  return true;
}

/// Checks the instances of the checked definition also from the start states that follow a violation of some contract.
/// Returns true if that decides their verdicts.
static bool checkStartsAfterViolations(Premise &host) {
  Context &context = host.context;
  Subject subject = host.originalSubject;
  subject.assumesPartsKeepContracts = false;
  subject.trackedVariables.clear();
  Premise distrustful(std::move(subject), context);
  bool lackedRoom = std::exchange(context.needsLongerLists, false);
  distrustful.findAllStarts();
  // If the over-approximated start states need a restart with longer lists, first try the real start states, which is
  // cheaper.
  if (std::exchange(context.needsLongerLists, lackedRoom)) {
    if (checkFromRealStarts(host))
      return true;
    context.needsLongerLists = true;
  }
  return holdsFromAllStarts(host, distrustful);
}

/// Returns true if the host's `initially` restricts a thread's local variables. The thread's premise ignores that
/// restriction, and starts with all values.
static bool initiallyRestrictsLocals(const Premise &host, const PremisePart &part) {
  const ProgramSystem &programs = host.loweredSubject.programs;
  return programs.initially && any_of(variablesOf(programs.initially), [&](VariableId id) {
           std::optional<uint32_t> copy = host.loweredSubject.copyOfLeaf[programs.variables[id].component];
           return copy && is_contained(part.copyIndices, *copy);
         });
}

/// Checks the instances of the definition that are single threads, and returns their premises. If one fails, returns
/// only that one. The result may be empty if no instance starts.
static CheckedPremises checkInHost(Premise &host) {
  host.check(host.declaredInitialStates());
  if (host.context.hasStopped())
    return {};
  bool isUnsettled = !host.failedPart && mayHaveMissedStartStates(host) && !checkStartsAfterViolations(host);
  if ((isUnsettled || mayFailSpuriously(host)) && !host.context.hasStopped())
    if (std::optional<Subject> finer = host.plan->refinedSubject()) {
      Premise tracking(std::move(*finer), host.context);
      return checkInHost(tracking);
    }
  auto startsWrongly = [&](const PremisePart &part) {
    return part.premise->subject.reportsViolations() && part.startStates.intersects(part.startsViolatingAssumptions);
  };
  if (host.failedPart ? host.mayHaveSpuriousStarts : !isUnsettled && any_of(host.parts, startsWrongly))
    checkFromRealStarts(host);
  else if (isUnsettled && !checkFromRealStarts(host))
    declineForUnknownStarts(*host.subject.checkedContract, host.subject.system, host.context);
  if (host.failedPart && initiallyRestrictsLocals(host, *host.failedPart))
    host.context.decline("'" + host.subject.checkedContract->subject.text +
                         "' breaks it if its variables start with any " + "numbers, but '" + host.subject.system.name +
                         "' rules some out; give them initializers");
  host.context.mayTruncateInts |= mayHaveTruncatedInts(host);
  host.context.mayStartWithFalseAssumption |= any_of(host.parts, startsWrongly);
  // Check the instances whose assumptions are false at every start, which were skipped so far. These checks hold
  // vacuously.
  for (PremisePart &part : host.parts)
    if (!host.failedPart && part.premise->subject.reportsViolations() && !part.premise->verdict &&
        !part.startStates.isFalse())
      part.premise->check(part.startStates);
  CheckedPremises checked;
  for (PremisePart &part : host.parts)
    if (host.failedPart ? &part == host.failedPart : part.premise->subject.reportsViolations() && part.premise->verdict)
      checked.push_back(std::move(part.premise));
  if (!checked.empty())
    return checked;
  // The host may have omitted the steps that start the thread, because an `int` or a list overflowed its encoding. The
  // proof may then restart with a larger encoding.
  if (host.context.mayTruncateInts || host.context.mustRestart()) {
    if (host.context.mayTruncateInts)
      host.context.requiredIntBits = std::max(host.context.requiredIntBits, Context::WideIntBits);
    host.context.decline("an int in '" + host.subject.system.name + "' outgrows the proof before '" +
                         host.subject.checkedContract->subject.text + "' starts");
    return {};
  }
  // An instance that never starts is checked from the declared initial values. If its clauses mention other threads,
  // that must happen here, since only the host has those threads.
  for (PremisePart &part : host.parts)
    if (checked.empty() && part.premise->subject.reportsViolations() && part.premise->subject.leafInEnclosingSystem) {
      part.premise->check(part.premise->declaredInitialStates());
      checked.push_back(std::move(part.premise));
    }
  return checked;
}

/// Returns the shared variables of a group (a thread that spawns others) that the rest of its host writes. If there are
/// several instances, each counts as part of the rest.
static std::vector<VariableId> variablesWrittenOutsideGroup(const Premise &group, const Goal &contract,
                                                            const SystemModel &host) {
  Lowered<SystemParts> parts = lowerParts(host, group.context.lowering, {.keepsChoices = true});
  if (!parts) {
    group.context.fail(parts.error());
    return {};
  }
  auto isCopy = [&](const SystemLeaf &leaf) { return leaf.definition == contract.subject.text; };
  if (count_if(host.leaves, isCopy) == 1) {
    auto own = find_if(host.leaves, isCopy);
    auto first = parts->programs.begin() + (own - host.leaves.begin());
    parts->programs.erase(first, first + 1 + own->component->descendants);
  }
  StringSet<> stored;
  for (const Program &program : parts->programs)
    for (const ProgramTransition &transition : program.transitions)
      for (VariableId id : transition.action.variablesWritten())
        if (program.variables[id].isShared)
          stored.insert(program.variables[id].name);
  std::vector<VariableId> variables;
  for (auto [id, variable, role] :
       enumerate(group.loweredSubject.programs.variables, group.loweredSubject.variableRoles))
    if (role == VariableRole::Shared && stored.contains(variable.name))
      variables.push_back(id);
  return variables;
}

/// Returns the values of the given scalars right after the host has spawned `group`, or nullopt if the host is too
/// large to search without contracts.
static std::optional<Bdd> exactStartStatesOf(const ComponentModel &group, const BddScalarList &scalars,
                                             const Goal &contract, const SystemModel &host, Context &context) {
  Premise whole({.system = host,
                 .replacesPartsByContracts = false,
                 .checkedContract = &contract,
                 .assumesPartsKeepContracts = false},
                context);
  if (context.hasStopped())
    return std::nullopt;
  whole.check(whole.declaredInitialStates(), tuning::MaxComposedControlStates);
  if (context.hasStopped() || whole.verdict != Verdict::Holds || mayHaveTruncatedInts(whole))
    return std::nullopt;
  Bdd starts;
  for (auto [number, leaf] : enumerate(host.leaves))
    if (leaf.component == &group && leaf.parentLeafIndex)
      starts |= statesAfterSpawn(whole, number);
  return starts.andExists(bitCubeOf(scalarsWithout(whole.symbolicSystem.allScalars, scalars), Before));
}

/// Returns the instances of a contract's definition that spawn other threads.
static std::vector<const SystemLeaf *> spawningInstancesIn(const SystemModel &host, const Goal &contract) {
  std::vector<const SystemLeaf *> groups;
  for (const SystemLeaf &leaf : host.leaves)
    if (leaf.definition == contract.subject.text && leaf.component && leaf.component->descendants > 0)
      groups.push_back(&leaf);
  return groups;
}

static bool readsThreadLocals(const Restriction &restriction, const SystemModel &system) {
  bool reads = false;
  auto note = [&](const ir::Expr &e) {
    if (e.variable && e.variable->storage == ir::Storage::Observed)
      reads |= !system.leaves[e.variable->ownerLeaf].component->isShared;
  };
  walk(*restriction.condition, {.expression = note});
  return reads;
}

/// Returns the unchecked premise for the isolated definition, or null after an error.
static std::unique_ptr<Premise> premiseOf(const Goal &contract, const std::vector<Value> &arguments, bool isSpawned,
                                          Context &context) {
  std::optional<Subject> subject =
      context.hasStopped() ? std::nullopt : subjectOf(contract, arguments, context.lowering);
  if (!subject) {
    context.fail();
    return nullptr;
  }
  // Drop an `initially` about the thread's own variables, since it describes them before `spawn` passes the arguments.
  if (isSpawned)
    erase_if(subject->system.restrictions, [&](const Restriction &one) {
      return one.sourceDefinition && !one.isBoundRestriction && readsThreadLocals(one, subject->system);
    });
  return std::make_unique<Premise>(std::move(*subject), context);
}

static std::unique_ptr<Premise> checkFromDeclaredStart(std::unique_ptr<Premise> premise) {
  if (premise)
    checkWithRefinement(premise, premise->declaredInitialStates());
  return premise;
}

/// Checks a spawned thread that spawns others, first with arbitrary start values in the variables that the rest of its
/// host writes. If that is inconclusive, searches the host without contracts to find the real values.
static std::unique_ptr<Premise> checkSpawnedGroup(const Goal &contract, const ComponentModel &group,
                                                  const SystemModel &host, Context &context) {
  auto unchecked = [&] { return premiseOf(contract, group.arguments, /*isSpawned=*/true, context); };
  std::unique_ptr<Premise> premise =
      context.model.findComponent(contract.subject.text, group.arguments) ? unchecked() : nullptr;
  if (!premise || context.hasStopped()) {
    declineForUnknownStarts(contract, host, context);
    return nullptr;
  }
  BddScalarList open;
  bool hasOpenInt = false;
  for (VariableId id : variablesWrittenOutsideGroup(*premise, contract, host)) {
    append_range(open, premise->symbolicSystem.scalarsOf(id));
    hasOpenInt |= isUnboundedInt(premise->loweredSubject.programs.variables[id]);
  }
  context.requireAllValuesOf(open);
  Bdd starts = premise->declaredInitialStates().andExists(bitCubeOf(open, Before)) &
               premise->symbolicSystem.sharedValuesWellFormed.movedToFrame(Before);
  checkWithRefinement(premise, starts);
  Bdd violatingStarts = starts.without(statesSatisfyingAll(premise->conditions.assumptions));
  if (context.hasStopped() || (premise->verdict == Verdict::Holds && !hasOpenInt && violatingStarts.isFalse()))
    return premise;

  std::optional<Bdd> real = exactStartStatesOf(group, open, contract, host, context);
  bool isStarted = real && !real->isFalse();
  if (isStarted && (premise = unchecked()))
    checkWithRefinement(premise, starts & *real);
  context.mayTruncateInts |= !real && hasOpenInt;
  context.mayStartWithFalseAssumption |= violatingStarts.intersects(real.value_or(starts));
  // A failure may be spurious: the group may never start, and in isolation it gets arbitrary values for its run-time
  // arguments.
  if (premise && premise->verdict != Verdict::Holds &&
      (!isStarted || hasRuntimeArgument(group.arguments, context.model)))
    declineForUnknownStarts(contract, host, context);
  return premise;
}

/// Checks the instances in a host that spawn other threads, and appends their premises to `checked`, until one fails.
static void checkGroups(const Goal &contract, const SystemModel &host, Context &context, CheckedPremises &checked) {
  auto shouldContinue = [&] {
    return !context.hasStopped() && (checked.empty() || checked.back()->verdict == Verdict::Holds);
  };
  SmallPtrSet<const ComponentModel *, 4> tried[2];
  for (const SystemLeaf *group : spawningInstancesIn(host, contract)) {
    const ComponentModel &code = *group->component;
    if (shouldContinue() && tried[group->parentLeafIndex.has_value()].insert(&code).second)
      checked.push_back(group->parentLeafIndex ? checkSpawnedGroup(contract, code, host, context)
                                               : checkFromDeclaredStart(premiseOf(contract, code.arguments,
                                                                                  /*isSpawned=*/false, context)));
  }
}

/// Returns the premise that determines the verdict: preferably one that fails, then one that overflows, then one that
/// is not vacuous.
static std::unique_ptr<Premise> premiseWithWorstOutcome(CheckedPremises checked, Context &context) {
  enum class Outcome { Fails, Overflows, Holds, IsVacuous };
  auto outcomeOf = [&](const std::unique_ptr<Premise> &premise) {
    if (premise->verdict != Verdict::Holds)
      return Outcome::Fails;
    if (context.encoding.hasUnboundedInts && mayEnvironmentOverflowInt(*premise))
      context.mayTruncateInts = true;
    else if (context.encoding.hasUnboundedInts && !nameOfOverflowingValue(*premise).empty())
      return Outcome::Overflows;
    return whyVacuous(*premise).empty() ? Outcome::Holds : Outcome::IsVacuous;
  };
  std::vector<Outcome> outcomes;
  append_range(outcomes, map_range(checked, outcomeOf));
  return std::move(checked[std::ranges::min_element(outcomes) - outcomes.begin()]);
}

std::unique_ptr<Premise> checkContractGoal(const Goal &contract, const SystemModel *system,
                                           const std::vector<Value> &arguments, Context &context) {
  CheckedPremises checked;
  if (system) {
    Premise host({.system = *system, .checkedContract = &contract}, context);
    if (!context.hasStopped() &&
        any_of(host.parts, [](const PremisePart &part) { return part.premise->subject.reportsViolations(); }))
      checked = checkInHost(host);
    checkGroups(contract, *system, context, checked);
  }
  // When a single thread is checked within its host, all buffers belong to its environment. So only instances with
  // several threads can have private channels.
  InstancesWithOwnBuffers closed =
      checked.empty() ? InstancesWithOwnBuffers::All : InstancesWithOwnBuffers::OnlyMultiThreaded;
  if (checked.empty())
    checked.push_back(checkFromDeclaredStart(premiseOf(contract, arguments, /*isSpawned=*/false, context)));
  if (context.hasStopped())
    return nullptr;
  std::unique_ptr<Premise> worst = premiseWithWorstOutcome(std::move(checked), context);
  // The channels do not depend on the arguments, so check them only for the contract's default arguments.
  if (worst->verdict != Verdict::Holds || arguments != isolatedArgumentsOf(*contract.contract))
    return worst;
  Lowered<std::string> why = whyChannelIsPrivate(contract.subject.text, closed, context.lowering);
  if (!why)
    context.fail(why.error());
  else if (!why->empty())
    context.decline(*why);
  return worst;
}

} // namespace tenon::rely
