//===- Diagnosis.cpp - Why a premise fails --------------------------------===//

#include "Diagnosis.h"

#include "PartAbstraction.h"
#include "PathRuns.h"

#include "tenon/Lower/Processes/StateNames.h"

#include <set>

using namespace llvm;

namespace tenon::rely {

namespace {

class Diagnoser {
public:
  explicit Diagnoser(const Premise &premise) : premise(premise) {}

  Diagnosis run() {
    bool isError =
        isViolation(symbolicSystem.programs,
                    lastStep.edge.programStep ? lastStep.edge.programStep->step.target : lastStep.from.locations);
    if (!isError && !findAssumptionFalseAtStart() && !findViolatedAssumption() && !findViolatedGuaranteeOrGoal())
      result.kind = Diagnosis::Kind::UnlockOfUnheldMutex;
    if (!steppingCopy && reportedStep.edge.kind == Edge::Kind::Guarantee)
      steppingCopy = copyTakingStep(reportedStep, premise);
    result.run = runOf(path, premise, steppingCopy);
    if (isError && result.run) {
      result.name = result.run->displayNameOf(result.run->failingComponent);
      if (symbolicSystem.programs.monitor &&
          result.run->failingComponent == symbolicSystem.programs.monitor->program.name)
        result.kind = Diagnosis::Kind::Goal;
    }
    if (!violatedClause || !violatedClause->range.isValid() || !result.run)
      return result;
    for (VariableId id :
         result.kind == Diagnosis::Kind::Goal ? violatedClause->readVariables : std::vector<VariableId>())
      if (premise.loweredSubject.variableRoles[id] == VariableRole::Absent) {
        result.kind = Diagnosis::Kind::UntrackedVariable;
        result.name = symbolicSystem.programs.variables[id].name;
        return result;
      }
    if (premise.parts.empty())
      result.run->condition = describeViolatedCondition();
    else
      result.unmetAssumption = unmetAssumption();
    return result;
  }

private:
  bool recordViolatedClause(Diagnosis::Kind kind, const Condition &clause, std::optional<uint32_t> assumingPart = {}) {
    result.kind = kind;
    result.name = clause.name;
    result.contract = clause.contract;
    result.assumingPart = assumingPart ? premise.loweredSubject.copies[*assumingPart].name : "";
    violatedClause = &clause;
    collectReadVariables(clause, assumingPart ? *premise.partOf(*assumingPart).premise : premise);
    return true;
  }

  /// Records the variables that a clause reads, by name. A shared variable has the same name in all premises.
  void collectReadVariables(const Condition &clause, const Premise &owner) {
    for (VariableId id : clause.readVariables)
      if (&owner == &premise || owner.loweredSubject.variableRoles[id] == VariableRole::Shared)
        readVariableNames.insert(owner.loweredSubject.programs.variables[id].name);
  }

  bool findAssumptionFalseAtStart() {
    if (lastStep.edge.kind != Edge::Kind::Start && !lastStep.edge.programStep)
      return false;
    for (uint32_t copy : lastStep.edge.programStep ? lastStep.edge.programStep->threadChanges.startedCopies
                                                   : lastStep.from.runningCopies) {
      const Premise &part = *premise.partOf(copy).premise;
      for (const Condition &assumption : part.conditions.assumptions)
        if (startStatesViolating(part, assumption).movedToFrame(After).intersects(lastStep.values)) {
          isViolatedAtStart = true;
          return recordViolatedClause(Diagnosis::Kind::Assumption, assumption, copy);
        }
    }
    return false;
  }

  /// Returns true if the counterexample's last step is among `steps`, and is taken by a thread other than `copy`.
  bool isLastStepByOtherThread(Bdd steps, uint32_t copy) {
    steps &= lastStep.values;
    if (steps.isFalse() || lastStep.edge.kind != Edge::Kind::Guarantee)
      return !steps.isFalse();
    for (uint32_t other : lastStep.from.runningCopies)
      if (other != copy && !premise.stepsOfEachCopy[other].allowedSubsetOf(steps).isFalse()) {
        steppingCopy = other;
        return true;
      }
    return false;
  }

  bool findViolatedAssumption() {
    for (const auto &[copy, assumption] : premise.conditions.actionAssumptions)
      if (!assumption.allowedSteps.intersects(lastStep.values))
        return recordViolatedClause(Diagnosis::Kind::Assumption, assumption, copy);
    for (uint32_t copy : lastStep.from.runningCopies) {
      const std::map<std::string, Bdd> &assumptionViolations = premise.stepsOfEachCopy[copy].assumptionViolations;
      for (const Condition &assumption : premise.partOf(copy).premise->conditions.assumptions)
        if (!assumptionViolations.empty() && isLastStepByOtherThread(assumptionViolations.at(assumption.name), copy))
          return recordViolatedClause(Diagnosis::Kind::Assumption, assumption, copy);
    }
    return false;
  }

  bool findViolatedGuaranteeOrGoal() {
    for (const Condition &promise : concat<const Condition>(premise.conditions.guarantees, premise.conditions.goals)) {
      Bdd against = lastStep.edge.kind == Edge::Kind::InvariantCheck ? premise.statesViolating(promise, lastStep.from)
                    : lastStep.edge.kind == Edge::Kind::Start        ? ~promise.allowedStates
                                                                     : ~promise.allowedSteps;
      if (against.intersects(lastStep.values))
        return recordViolatedClause(promise.contract ? Diagnosis::Kind::Guarantee : Diagnosis::Kind::Goal, promise);
    }
    return false;
  }

  std::vector<std::string> describeRelevantValues(TimeFrame frame) const {
    std::vector<VariableId> ids;
    for (auto [id, variable, role] :
         enumerate(symbolicSystem.programs.variables, premise.loweredSubject.variableRoles)) {
      std::optional<uint32_t> copy = premise.loweredSubject.copyOfLeaf[variable.component];
      bool isOfParty =
          copy && (copy == steppingCopy || premise.loweredSubject.copies[*copy].name == result.assumingPart);
      if (role != VariableRole::Absent && (isOfParty || readVariableNames.contains(variable.name)))
        ids.push_back(id);
    }
    return describeState(ids, symbolicSystem.decodeValues(reportedStep.values, frame), symbolicSystem.programs);
  }

  Run::Condition describeViolatedCondition() const {
    Run::Condition condition{
        Run::Condition::Outcome::Fails, shortSourceText(violatedClause->range), {}, {violatedClause->range}};
    condition.decidingValues = describeRelevantValues(After);
    for (const std::string &earlier : describeRelevantValues(Before))
      if (!is_contained(condition.decidingValues, earlier))
        condition.decidingValues.push_back("old " + earlier);
    return condition;
  }

  ContractReport::UnmetAssumption unmetAssumption() {
    ContractReport::UnmetAssumption unmetAssumption;
    unmetAssumption.assumingPart = result.assumingPart;
    unmetAssumption.clause = result.name;
    auto addAllowing = [&](ArrayRef<Condition> clauses, const Premise &owner) {
      for (const Condition &clause : clauses)
        if (clause.range.isValid()) {
          unmetAssumption.guarantees.push_back(clause.name);
          collectReadVariables(clause, owner);
        }
    };
    if (steppingCopy) {
      const Premise &part = *premise.partOf(*steppingCopy).premise;
      unmetAssumption.actingPart = premise.loweredSubject.copies[*steppingCopy].name;
      addAllowing(part.conditions.guarantees, part);
    } else if (!isViolatedAtStart) {
      unmetAssumption.actingPart = result.run->displayNameOf(result.run->trace.back().movers.front());
      if (!reportedStep.edge.programStep)
        addAllowing(premise.conditions.assumptions, premise);
    }
    unmetAssumption.valuesAfter = describeRelevantValues(After);
    unmetAssumption.valuesBefore = isViolatedAtStart ? unmetAssumption.valuesAfter : describeRelevantValues(Before);
    return unmetAssumption;
  }

  const Premise &premise;
  const SymbolicSystem &symbolicSystem = premise.symbolicSystem;
  const Path &path = *premise.counterexample;
  const PathStep &lastStep = path.back();
  /// The step to report. If the counterexample ends with the check of a bad state, this is the step that led to that
  /// state.
  const PathStep &reportedStep = lastStep.edge.kind == Edge::Kind::InvariantCheck ? path[path.size() - 2] : lastStep;
  bool isViolatedAtStart = reportedStep.edge.kind == Edge::Kind::Start;
  Diagnosis result;
  const Condition *violatedClause = nullptr;
  std::optional<uint32_t> steppingCopy;
  std::set<std::string> readVariableNames;
};

} // namespace

Diagnosis diagnose(const Premise &premise) {
  return Diagnoser(premise).run();
}

} // namespace tenon::rely
