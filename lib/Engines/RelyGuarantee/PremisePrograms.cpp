//===- PremisePrograms.cpp - The programs of a premise --------------------===//

#include "PremisePrograms.h"

#include "GoalMonitor.h"
#include "ThreadLinks.h"

#include "tenon/Core/CompiledSteps/StepPlan.h"
#include "tenon/Core/Program/SharedMemory.h"
#include "tenon/Core/Program/StepConditions.h"
#include "tenon/Front/Sema/ContractScope.h"
#include "tenon/IR/Types/Primitives.h"
#include "tenon/Lower/Components/VariableTypes.h"
#include "tenon/Lower/Properties/ClauseTerms.h"
#include "tenon/Lower/SystemParts.h"

#include <set>

using namespace llvm;

namespace tenon::rely {

static void addActionClauses(PremisePrograms &lowered, SystemParts &parts, Subject &subject, Context &context) {
  std::vector<SystemLeaf> &leaves = subject.system.leaves;
  lowered.actionClauses.resize(leaves.size());
  lowered.copyOfLeaf.resize(leaves.size());
  for (auto [number, copy] : enumerate(lowered.copies))
    for (uint32_t leaf : copy.leaves) {
      ArrayRef<const Goal *> kept =
          subject.assumesPartsKeepContracts ? ArrayRef(copy.contracts) : ArrayRef<const Goal *>();
      ActionClauses clauses(leaves[leaf], parts.programs[leaf], kept, *parts.terms, context);
      clauses.addAbstractLocation();
      lowered.actionClauses[leaf] = clauses.allClauses();
      lowered.copyOfLeaf[leaf] = number;
    }
  if (none_of(subject.contracts, mentionsActions))
    return;
  if (countThreadLeaves(subject.system) > 1 + subject.mentionedThreads.size())
    return context.decline("'" + subject.system.name + "' has several parts, and its contract has clauses about both " +
                           "actions and variables; write one contract for each kind");
  ActionClauses own(leaves.front(), parts.programs.front(), subject.contracts, *parts.terms, context);
  own.instrumentProgram();
  lowered.actionClauses.front() = own.allClauses();
}

static bool hasTwoStateCondition(const PremisePrograms &lowered, const Subject &subject) {
  for (const Goal *goal : subject.contracts)
    for (const ContractModel::Condition &condition : goal->contract->conditions)
      if (condition.isGuarantee && condition.isAboutSteps)
        return true;
  return hasStepInvariant(lowered.programs);
}

/// Declines the proof if a premise cannot model a synchronized step. A premise treats the half of such a step that a
/// part with a contract takes as a separate step. That is equivalent only if the order of the halves does not matter,
/// and no condition compares the states before and after the whole step.
static void declineUnsupportedJointSteps(const PremisePrograms &lowered, const Subject &subject, Context &context) {
  struct LabelUses {
    std::set<uint32_t> programs;
    std::set<ActionKind> kinds;
    /// The instances with contracts that use the label, and those that assign variables in a step with it. Nullopt
    /// represents all programs without a contract.
    std::set<std::optional<uint32_t>> usingCopies, writingCopies;
    bool partnersShareVariables = false;
  };
  const ProgramSystem &programs = lowered.programs;
  bool hidesCopies =
      none_of(lowered.copies, [](const ContractCopy &copy) { return any_of(copy.contracts, mentionsOtherThreads); });
  std::map<LabelId, LabelUses> labels;
  for (auto [number, program, copy] : enumerate(programs.components, lowered.copyOfLeaf))
    for (const ProgramTransition &transition : program.transitions) {
      const ProgramAction &action = transition.action;
      // A premise's environment cannot perform its half of a rendezvous.
      if (isRendezvous(action.message.get()))
        return context.decline("a send and a receive on a `Chan` can be one step of two threads");
      LabelUses &uses = labels[action.label];
      uses.programs.insert(number);
      uses.kinds.insert(action.kind);
      uses.usingCopies.insert(copy);
      uses.partnersShareVariables |= !action.halves.empty();
      if (copy && hidesCopies ? storesShared(action, programs.variables) : !action.stores.empty())
        uses.writingCopies.insert(copy);
    }
  labels.erase(LabelTable::Tau);
  for (const auto &[label, uses] : labels) {
    StringRef name = programs.labels->plainText(label);
    if (uses.partnersShareVariables && uses.usingCopies.size() > 1)
      context.decline("the partners in '" + name + "' use the same shared variables within that step");
    if (uses.writingCopies.size() > 1 && hasTwoStateCondition(lowered, subject))
      context.decline("`old` compares the states around '" + name + "', in which several parts store values");
    if (!subject.contracts.empty() && uses.programs.size() > 1 &&
        uses.kinds.contains(ActionKind::Read) != uses.kinds.contains(ActionKind::Write))
      context.decline("several parts of '" + subject.system.name + "' wait for the environment on '" + name + "'");
  }
}

static void keepOnlyAbstraction(Program &program) {
  auto last = static_cast<Location>(program.locations.size() - 1);
  program.transitions = program.transitionsFrom(last).vec();
  for (ProgramTransition &transition : program.transitions) {
    transition.from = 0;
    transition.to = transition.to == ErrorLocation ? ErrorLocation : 0;
  }
  program.locations = {program.locations.back()};
  program.initial = 0;
  program.isSpawned = false;
}

/// Returns the role of a variable. Condition variables are Fixed: a wait may always wake spuriously, so no state is
/// lost if no thread ever sleeps.
static VariableRole roleOf(const ProgramVariable &variable, const PremisePrograms &lowered) {
  if (variable.sourcePath && variable.sourcePath->isCond)
    return VariableRole::Fixed;
  if (variable.isShared && !variable.linksThreads)
    return VariableRole::Shared;
  return lowered.copyOfLeaf[variable.component] ? VariableRole::Absent : VariableRole::Private;
}

static void assignRoles(PremisePrograms &lowered, const SystemModel &system) {
  for (const ProgramVariable &variable : lowered.programs.variables)
    lowered.variableRoles.push_back(roleOf(variable, lowered));
  VariableId first = 0;
  for (auto [leaf, clauses] : zip(system.leaves, lowered.actionClauses)) {
    lowered.firstVariableOfLeaf.push_back(first);
    for (const ActionClause &clause : clauses)
      lowered.variableRoles[first + clause.stateVariable] = VariableRole::Private;
    for (const VariableModel &column : leaf.component ? ArrayRef(leaf.component->variables) : ArrayRef<VariableModel>())
      if (VariableId id = first++; lowered.variableRoles[id] == VariableRole::Private &&
                                   (column.isLocal || column.isScratch) && !column.isThreadLink)
        lowered.unobservableLocals.push_back(id);
  }
}

/// Copies the ranges of other threads' variables from the enclosing premise. Lowering infers the range of an `int` from
/// the code of the thread that owns it, and this premise lacks that code.
static void restoreRangesOfPeers(ProgramSystem &programs, const Subject &subject, ArrayRef<ProgramVariable> around) {
  StringMap<const ProgramVariable *> originals;
  for (const ProgramVariable &variable : around)
    if (!variable.isShared)
      originals[variable.name] = &variable;
  auto variable = programs.variables.rbegin();
  for (const SystemLeaf &peer : reverse(subject.mentionedThreads))
    for (const VariableModel &column : reverse(peer.component->variables)) {
      ProgramVariable original =
          around.empty() ? programVariableOfType(column.name, column.type) : *originals.at(variable->name);
      variable->low = original.low;
      variable->high = original.high;
      ++variable;
    }
}

/// Makes the variables of other threads Shared if a clause reads them, and Absent otherwise. A list or record counts as
/// read as a whole, since its program variables only form a value together.
static void assignRolesOfPeers(PremisePrograms &lowered, const Subject &subject) {
  ArrayRef<ProgramVariable> variables = lowered.programs.variables;
  auto firstColumnOf = [&](VariableId id) {
    return id - (variables[id].sourcePath ? variables[id].sourcePath->columnIndex : 0);
  };
  std::set<VariableId> read;
  for (VariableId id : variablesInConditions(lowered))
    read.insert(firstColumnOf(id));
  VariableId first = lowered.firstVariableOfLeaf[subject.system.leaves.size() - subject.mentionedThreads.size()];
  llvm::erase_if(lowered.unobservableLocals, [&](VariableId id) { return id >= first; });
  for (VariableId id = first; id < variables.size(); ++id) {
    lowered.variableRoles[id] = read.contains(firstColumnOf(id)) ? VariableRole::Shared : VariableRole::Absent;
    if (lowered.variableRoles[id] == VariableRole::Shared)
      lowered.peerVariables.push_back(id);
  }
}

/// Resolves the names in a clause. If the clause mentions a thread that this system lacks, the proof is declined
/// without an error, because another system has that thread.
static ir::ExprRef resolveNamesInClause(const ContractModel::Condition &clause, const Subject &subject,
                                        Context &context) {
  DiagnosticEngine &diagnostics = context.lowering.theDiagnostics();
  if (!namesOtherComponents(clause)) {
    SystemModel alone = subject.system;
    for (SystemLeaf &peer : MutableArrayRef(alone.leaves).take_back(subject.mentionedThreads.size()))
      peer.component = nullptr;
    return bindContractClause(clause, subject.arguments, alone, diagnostics);
  }
  DiagnosticEngine unheard(diagnostics.sourceManager());
  if (subject.leafInEnclosingSystem)
    if (ir::ExprRef bound = bindContractClause(
            clause, subject.arguments, withFirstLeafNamedLike(*subject.leafInEnclosingSystem, subject.system), unheard))
      return bound;
  context.decline("the clause " + clause.name.text + " names a part that the system around '" + subject.system.name +
                  "' does not have");
  return nullptr;
}

static void lowerClauses(PremisePrograms &lowered, const Subject &subject, Context &context) {
  const ProgramSystem &programs = lowered.programs;
  unsigned room = context.encoding.maxListLength;
  std::vector<ProgramVariable> variables = room == 0 ? programs.variables : withShortLists(programs.variables, room);
  for (const Goal *goal : subject.contracts)
    for (const ContractModel::Condition &clause : goal->contract->conditions) {
      ir::ExprRef bound = resolveNamesInClause(clause, subject, context);
      Lowered<Term> whole =
          bound ? lowerContractCondition(*bound, subject.system, programs, context.lowering) : reportedErrors();
      Lowered<Term> term =
          whole ? expandContractCondition(*whole, variables, *programs.terms, context.lowering.theBudget()) : whole;
      if (!term)
        return context.fail(term.error());
      lowered.clauses.push_back({goal, &clause, *term, *whole});
    }
}

std::vector<Term> termsOfConditions(const PremisePrograms &lowered) {
  std::vector<Term> terms;
  append_range(terms, map_range(lowered.clauses, std::mem_fn(&LoweredClause::term)));
  if (lowered.invariantMonitor)
    for (const ProgramTransition &test : lowered.invariantMonitor->program.transitions) {
      append_range(terms, test.action.terms());
      if (test.stepViolation)
        terms.push_back(test.stepViolation);
    }
  return terms;
}

std::set<VariableId> variablesInConditions(const PremisePrograms &lowered) {
  std::set<VariableId> variables;
  for (Term term : termsOfConditions(lowered))
    for (VariableId id : variablesOf(term))
      variables.insert(id % lowered.programs.variables.size());
  return variables;
}

static void lowerProgramsAndClauses(PremisePrograms &lowered, Subject &subject, ArrayRef<ProgramVariable> around,
                                    Context &context) {
  SystemModel &system = subject.system;
  if (std::string why = whyDeclined(featuresOf(system), FeaturesOfPremises); !why.empty())
    return context.decline(why);
  // Drop each `bound`, since it may read variables that no single premise has.
  llvm::erase_if(system.restrictions, std::mem_fn(&Restriction::isBoundRestriction));
  std::vector<const Goal *> inner = contractsWithin(system, context.model);
  for (const Goal *goal : concat<const Goal *>(subject.contracts, inner))
    addContractSharedVariables(*goal->contract, system);
  lowered.copies = replaceableCopiesIn(subject, context.model);
  append_range(system.leaves, subject.mentionedThreads);
  ProgramOptions options{.keepsChoices = true};
  Lowered<SystemParts> parts = lowerParts(system, context.lowering, options);
  if (!parts)
    return context.fail(parts.error());
  addActionClauses(lowered, *parts, subject, context);
  if (context.hasStopped())
    return;
  Lowered<ProgramSystem> joined = joinParts(system, std::move(*parts), context.lowering, options);
  if (!joined)
    return context.fail(joined.error());
  lowered.programs = std::move(*joined);
  if (!subject.mentionedThreads.empty())
    restoreRangesOfPeers(lowered.programs, subject, around);
  if (subject.question)
    if (Lowered<void> watched = addGoalMonitor(lowered.programs, system, *subject.question, context.lowering); !watched)
      return context.fail(watched.error());
  declineUnsupportedJointSteps(lowered, subject, context);
  lowerClauses(lowered, subject, context);
}

static bool dependsOnActionValues(const Program &program) {
  return any_of(program.transitions, [](const ProgramTransition &transition) {
    return transition.action.kind == ActionKind::Event && transition.action.guardAfter;
  });
}

/// Returns true if some message carries an unbounded integer. The arguments of named steps have no receiver, so they
/// count only if the goal or a process distinguishes values.
static bool passesUnboundedInts(const Context &context) {
  auto hasInts = [](const ChannelModel &channel) { return channel.messageCount() == 0; };
  auto spellsInts = [&](const ChannelModel &step) { return step.message && hasInts(step); };
  auto hasSuchStep = [&](const ComponentModel &component) { return any_of(component.steps, spellsInts); };
  return any_of(context.model.channels, hasInts) ||
         (context.dependsOnActionValues && any_of(context.model.components, hasSuchStep));
}

PremisePrograms lowerSubject(Subject &subject, ArrayRef<ProgramVariable> around, Context &context) {
  PremisePrograms lowered;
  lowerProgramsAndClauses(lowered, subject, around, context);
  if (context.hasStopped())
    return {};
  ProgramSystem &programs = lowered.programs;
  assignRoles(lowered, subject.system);
  if (!subject.mentionedThreads.empty())
    assignRolesOfPeers(lowered, subject);
  for (auto [leaf, variable] : subject.trackedVariables)
    lowered.variableRoles[lowered.firstVariableOfLeaf[leaf] + variable] = VariableRole::Private;
  lowered.isClosedSystem = subject.question != nullptr;
  context.dependsOnActionValues |= any_of(programs.components, dependsOnActionValues) ||
                                   (programs.monitor && dependsOnActionValues(programs.monitor->program));
  lowered.passesUnboundedInts = passesUnboundedInts(context);
  recordSpawnsAndJoins(lowered, context);
  if (!subject.system.leaves.empty() && programs.components.front().isSpawned)
    isolateSpawnedThread(lowered);
  for (auto [program, copy] : zip(programs.components, lowered.copyOfLeaf))
    if (copy)
      keepOnlyAbstraction(program);
  if (programs.monitor && programs.monitor->role == Monitor::Role::Invariant)
    lowered.invariantMonitor = std::exchange(programs.monitor, std::nullopt);
  Program &environment = programs.components.emplace_back();
  environment.name = EnvironmentName;
  environment.locations.emplace_back().name = "Contract";
  return lowered;
}

} // namespace tenon::rely
