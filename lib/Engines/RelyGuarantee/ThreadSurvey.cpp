//===- ThreadSurvey.cpp - One thread's behavior ---------------------------===//

#include "tenon/Engines/RelyGuarantee/ThreadSurvey.h"

#include "Premise.h"

#include "tenon/Engines/Contracts/ContractEngine.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

namespace rely {
namespace {

std::string statementTextOf(const SymbolicStep &move, const ProgramSystem &programs) {
  SMRange range = transitionAt(programs, move.step.movers.front()).range;
  return range.isValid() ? std::string(range.Start.getPointer(), range.End.getPointer()) : "";
}

/// Fills in a ThreadSurvey from a fully explored premise.
class Surveyor {
public:
  Surveyor(Premise &premise, ThreadSurvey &survey) : premise(premise), survey(survey) {
    for (auto [id, role] : enumerate(premise.loweredSubject.variableRoles))
      if (role == VariableRole::Shared)
        effectVariables.insert(id);
    for (const Condition &guarantee : premise.conditions.guarantees)
      effectVariables.insert(guarantee.readVariables.begin(), guarantee.readVariables.end());
    std::erase_if(effectVariables, [&](VariableId id) {
      return !programs.variables[id].sourcePath || programs.variables[id].sourcePath->isMutex;
    });
  }

  void run() {
    collectMutexesInClauses();
    survey.stepsInCode = summaryOf(collectStepsInCode());
    for (const Exploration::Entry &entry : premise.exploration.controlStates())
      if (!entry.second.reachedStates.isFalse())
        surveyLocation(entry.first.locations, entry.second);
    survey.reachableSteps = summaryOf(reachedSteps);
    survey.canLoseAllEffects = !survey.stepsInCode.effects.empty() && canLoseAllEffects();
    unsigned bits = 0;
    for (const BddScalar *scalar : symbolicSystem.sharedScalars)
      bits += 2 * scalar->bitCount;
    survey.sharedChangeCount =
        llvm::toString(sharedValueRelation.without(allUnchanged(symbolicSystem.sharedScalars)).countSatisfying(bits),
                       10, /*Signed=*/false);
  }

private:
  struct StepWithEffects {
    Place from;
    const SymbolicStep *symbolicStep;
    std::vector<ThreadEffect> effects;
  };

  std::string statementOf(const SymbolicStep &move) const { return statementTextOf(move, programs); }

  bool hasEnded(const Place &place) const { return programs.components.front().locations[place.front()].end; }

  void collectMutexesInClauses() {
    for (const Condition &clause :
         concat<const Condition>(premise.conditions.assumptions, premise.conditions.guarantees))
      for (VariableId id : clause.readVariables)
        if (const ColumnPath *written = programs.variables[id].sourcePath.get();
            written && written->isMutex && written->steps.empty() &&
            !is_contained(survey.mutexesInClauses, written->variableName))
          survey.mutexesInClauses.push_back(written->variableName);
  }

  bool isAssertion(const SymbolicStep &move) const {
    auto mover = move.step.movers.front();
    const ProgramTransition &own = transitionAt(programs, mover);
    return any_of(programAt(programs, mover.first).transitionsFrom(own.from), [&](const ProgramTransition &other) {
      return other.range.Start == own.range.Start &&
             any_of(other.action.failureCauses.causes,
                    [](const FailureCauses::Cause &cause) { return cause.kind == FailureCauses::Kind::Assertion; });
    });
  }

  /// Returns the effects that `steps`, a subset of the relation of `move`, have. Narrows `steps` to those that have an
  /// effect.
  StepWithEffects effectsOfStep(const Place &from, const SymbolicStep &move, Bdd &steps) const {
    StepWithEffects link{from, &move, {}};
    if (LabelId label = transitionAt(programs, move.step.movers.front()).action.label; label != LabelTable::Tau)
      link.effects.push_back({ThreadEffect::Kind::Action, programs.labels->plainText(label).str()});
    if (isAssertion(move))
      link.effects.push_back({ThreadEffect::Kind::Assertion});
    if (hasEnded(move.step.target))
      link.effects.push_back({ThreadEffect::Kind::End});
    Bdd doing = link.effects.empty() ? Bdd() : steps;
    for (const SystemStep::Update &update : move.step.updates) {
      Bdd changing = effectVariables.contains(update.variable)
                         ? steps.without(allUnchanged(symbolicSystem.scalarsOf(update.variable)))
                         : Bdd();
      if (!changing.isFalse())
        link.effects.push_back({ThreadEffect::Kind::VariableChange, programs.variables[update.variable].name});
      doing |= changing;
    }
    steps = doing;
    return link;
  }

  std::vector<StepWithEffects> collectStepsInCode() {
    std::vector<StepWithEffects> links;
    std::set<Place> seen;
    for (std::vector<Place> pending{initialPlace(programs)};
         !pending.empty() && premise.context.bddTable.spend(tuning::WorkPerSurveyedLocation);) {
      Place place = pending.back();
      pending.pop_back();
      if (isViolation(programs, place) || !seen.insert(place).second)
        continue;
      for (const SymbolicStep &move : symbolicSystem.symbolicStepsFrom(place))
        if (Bdd steps = move.relation; !move.reachesError) {
          links.push_back(effectsOfStep(place, move, steps));
          pending.push_back(move.step.target);
        }
    }
    return links;
  }

  static bool liesOnCycle(const StepWithEffects &link, const std::multimap<Place, const Place *> &targets) {
    std::set<Place> seen;
    for (SmallVector<const Place *> pending{&link.symbolicStep->step.target}; !pending.empty();)
      if (const Place *place = pending.pop_back_val(); seen.insert(*place).second)
        append_range(pending, make_second_range(make_range(targets.equal_range(*place))));
    return seen.contains(link.from);
  }

  ThreadSteps summaryOf(ArrayRef<StepWithEffects> links) const {
    std::multimap<Place, const Place *> targets;
    for (const StepWithEffects &link : links)
      targets.emplace(link.from, &link.symbolicStep->step.target);
    ThreadSteps steps;
    for (const StepWithEffects &link : links) {
      steps.statements.insert(statementOf(*link.symbolicStep));
      for (VariableId id : transitionAt(programs, link.symbolicStep->step.movers.front()).action.variablesRead())
        if (effectVariables.contains(id) && programs.variables[id].isShared)
          steps.readVariables.insert(programs.variables[id].name);
      for (const ThreadEffect &deed : link.effects) {
        steps.effects.insert(deed);
        if (!steps.effectsOnCycles.contains(deed) &&
            premise.context.bddTable.spend(tuning::WorkPerSurveyCycleStep * links.size()) && liesOnCycle(link, targets))
          steps.effectsOnCycles.insert(deed);
      }
    }
    steps.statements.erase("");
    return steps;
  }

  Bdd preimageOf(const Bdd &states, const Edge &edge) const {
    return (states & edge.allowedTargets).movedToFrame(After).andExists(nextStateCube, edge.relation);
  }

  /// Returns the reached states from which the environment alone can get to one of `states`.
  Bdd backwardEnvironmentClosure(Bdd states, const Exploration::Node &node) const {
    for (Bdd known; states != known && states != node.reachedStates && !premise.context.hasStopped();) {
      known = states;
      for (const Edge &edge : node.edges)
        if (edge.kind == Edge::Kind::Environment)
          states |= node.reachedStates & preimageOf(states, edge);
    }
    return states;
  }

  void surveyLocation(const Place &place, const Exploration::Node &node) {
    Bdd moving, &working = progressStates[place];
    std::string statement;
    for (const Edge &edge : node.edges) {
      if (!edge.programStep)
        continue;
      statement = statementOf(*edge.programStep);
      moving |= node.reachedStates.andExists(nextStateCube, edge.programStep->relation);
      Bdd steps = node.reachedStates & edge.relation, faults = node.reachedStates & edge.violations;
      for (const Bdd &forbidden : edge.forbiddenStepSets)
        faults |= steps & forbidden;
      // The behavior after a violation is unknown, so count the violation as progress.
      if (Bdd failing = faults.andExists(nextStateCube); !failing.isFalse()) {
        working |= failing;
        survey.violatingStatements.insert(statement);
      }
      steps = steps.without(faults);
      if (!steps.isFalse() && !premise.context.hasStopped()) {
        sharedValueRelation |=
            steps.andExists(bitCubeOf(scalarsWithout(symbolicSystem.allScalars, symbolicSystem.sharedScalars)));
        reachedSteps.push_back(effectsOfStep(place, *edge.programStep, steps));
        working |= steps.andExists(nextStateCube);
      }
    }
    if (premise.context.hasStopped())
      return;
    survey.canEndHoldingMutex |=
        hasEnded(place) && node.reachedStates.intersects(~symbolicSystem.mutexes.holdsNone(MutexHolder::Subject));
    if (hasEnded(place) || programs.components.front().locations[place.front()].idle)
      working = node.reachedStates;
    else if (!statement.empty() && backwardEnvironmentClosure(moving, node) != node.reachedStates)
      survey.blockingStatements.insert(statement);
  }

  bool canLoseAllEffects() {
    for (bool hasGrown = true; hasGrown && !premise.context.hasStopped();) {
      hasGrown = false;
      for (const auto &[controlState, node] : reverse(premise.exploration.controlStates())) {
        Bdd states = progressStates[controlState.locations];
        for (const Edge &edge : node.edges)
          if (edge.programStep && states != node.reachedStates)
            states |= node.reachedStates & preimageOf(progressStates[edge.programStep->step.target], edge);
        states = backwardEnvironmentClosure(states, node);
        hasGrown |= std::exchange(progressStates[controlState.locations], states) != states;
      }
    }
    return any_of(premise.exploration.controlStates(), [&](const Exploration::Entry &entry) {
      return progressStates[entry.first.locations] != entry.second.reachedStates;
    });
  }

  Premise &premise;
  ThreadSurvey &survey;
  SymbolicSystem &symbolicSystem = premise.symbolicSystem;
  const ProgramSystem &programs = symbolicSystem.programs;
  Bdd nextStateCube = bitCubeOf(symbolicSystem.allScalars, After), sharedValueRelation;
  std::set<VariableId> effectVariables;
  std::vector<StepWithEffects> reachedSteps;
  std::map<Place, Bdd> progressStates; ///< The states from which some run leads to a ThreadEffect or a violation.
};

/// The premise of a ThreadInstance, and its start states. The premise is null after an error.
class SurveyedThread {
public:
  SurveyedThread(const ThreadInstance &thread, Context &context) : thread(thread), context(context) {
    if (buildForSpawnedInstance())
      return;
    if (thread.arguments == isolatedArgumentsOf(*contract.contract))
      buildPremise(subjectOf(contract, isolatedArgumentsOf(*contract.contract), context.lowering));
    else
      buildPremise(subjectOf(
          {"", contract.subject.text.str(), thread.arguments, {&contract}, {}, /*isCompositionOrParent=*/true},
          Subject(), context.lowering));
    if (premise)
      startStates = premise->declaredInitialStates();
  }

  std::unique_ptr<Premise> premise;
  Bdd startStates;

private:
  void buildPremise(std::optional<Subject> subject) {
    premise.reset();
    if (!subject || context.hasStopped())
      return;
    subject->replacesPartsByContracts = false;
    subject->contracts.clear();
    for (const std::string &title : thread.contractTitles)
      subject->contracts.push_back(findContract(context.model, thread.definition, title));
    premise = std::make_unique<Premise>(std::move(*subject), context);
  }

  bool buildForSpawnedInstance() {
    auto isThread = [&](const SystemLeaf &leaf) {
      return leaf.parentLeafIndex && leaf.definition == contract.subject.text;
    };
    for (const SystemModel &system : context.model.systems) {
      if (none_of(system.leaves, isThread))
        continue;
      Subject host{.system = system, .checkedContract = &contract};
      for (const ContractCopy &copy : replaceableCopiesIn(host, context.model)) {
        if (!isThread(system.leaves[copy.leaves.front()]) || copy.arguments != thread.arguments)
          continue;
        buildPremise(subjectOf(copy, host, context.lowering));
        if (!premise || encodeGivenStartValues())
          return true;
      }
    }
    return false;
  }

  /// Sets `startStates` from ThreadInstance::startValues. Returns false if these lack one of the instance's argument
  /// variables, which is so for all instances but the intended one.
  bool encodeGivenStartValues() {
    startStates = Bdd::constant(true);
    for (auto [id, variable, role] :
         enumerate(premise->loweredSubject.programs.variables, premise->loweredSubject.variableRoles)) {
      if (role != VariableRole::Shared && role != VariableRole::Argument)
        continue;
      if (auto given = thread.startValues.find(variable.name); given != thread.startValues.end()) {
        SymbolicValue words = premise->symbolicSystem.symbolicValueOfVariable(id, Before);
        for (auto [position, value] :
             enumerate(ArrayRef(given->second.elements.all()).take_front(std::max<uint64_t>(variable.sort.length, 1))))
          startStates &= words[position].equals(Word(value.numerator));
      } else if (role == VariableRole::Shared) {
        startStates &= premise->symbolicSystem.initialValueOf(id);
      } else {
        return false;
      }
    }
    return true;
  }

  const ThreadInstance &thread;
  Context &context;
  const Goal &contract = *findContract(context.model, thread.definition, thread.contractTitles.front());
};

} // namespace
} // namespace rely

ThreadSurvey surveyThread(const ThreadInstance &thread, bool despiteFault, Lowering &lowering, const Budget &budget) {
  for (const std::string &title : thread.contractTitles)
    if (!findContract(lowering.theModel(), thread.definition, title))
      return {};
  rely::Context context(lowering, budget);
  rely::SurveyedThread alone(thread, context);
  if (!alone.premise)
    return {};
  rely::Premise &premise = *alone.premise;
  premise.check(alone.startStates);
  if (context.hasStopped())
    return {};
  ThreadSurvey survey;
  survey.verdict = *premise.verdict;
  const Goal another;
  if (premise.counterexample) {
    for (const rely::PathStep &step : *premise.counterexample)
      if (step.edge.programStep) {
        ++survey.stepsToViolation;
        survey.violatingStatement = rely::statementTextOf(*step.edge.programStep, premise.loweredSubject.programs);
      }
    if (!despiteFault)
      return survey;
    // Make a dummy the checked contract, so that the premise skips the violating steps and continues.
    rely::Subject lenient = premise.originalSubject;
    lenient.checkedContract = &another;
    alone.premise = std::make_unique<rely::Premise>(std::move(lenient), context);
    alone.premise->check(alone.startStates);
  }
  if (!context.hasStopped())
    rely::Surveyor(*alone.premise, survey).run();
  return context.hasStopped() ? ThreadSurvey() : survey;
}

std::vector<std::vector<Value>> spawnedArgumentsOf(StringRef definition, const Model &model) {
  std::vector<std::vector<Value>> all;
  for (const SystemModel &system : model.systems)
    for (const SystemLeaf &leaf : system.leaves)
      if (leaf.parentLeafIndex && leaf.definition == definition && !is_contained(all, leaf.component->arguments))
        all.push_back(leaf.component->arguments);
  return all;
}

} // namespace tenon
