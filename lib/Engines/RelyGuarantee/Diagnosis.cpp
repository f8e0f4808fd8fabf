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
    bool isError = isViolation(symbolic.programs, last.edge.move ? last.edge.move->step.target : last.from.place);
    if (!isError && !findBrokenStart() && !findBrokenAssumption() && !findBrokenPromise())
      result.kind = Diagnosis::Kind::Unlock;
    if (!mover && shown.edge.kind == Edge::Kind::Copy)
      mover = moverOf(shown, premise);
    result.run = runOf(path, premise, mover);
    if (isError && result.run) {
      result.name = result.run->shown(result.run->culprit);
      if (symbolic.programs.monitor && result.run->culprit == symbolic.programs.monitor->program.name)
        result.kind = Diagnosis::Kind::Goal;
    }
    if (!broken || !broken->range.isValid() || !result.run)
      return result;
    for (VariableId id : result.kind == Diagnosis::Kind::Goal ? broken->reads : std::vector<VariableId>())
      if (premise.lowered.roles[id] == VariableRole::Absent) {
        result.kind = Diagnosis::Kind::UntrackedVariable;
        result.name = symbolic.programs.variables[id].name;
        return result;
      }
    if (premise.parts.empty())
      result.run->condition = conditionAtEnd();
    else
      result.unmetAssumption = unmetAssumption();
    return result;
  }

private:
  bool blame(Diagnosis::Kind kind, const Condition &clause, std::optional<uint32_t> assumingPart = {}) {
    result.kind = kind;
    result.name = clause.name;
    result.contract = clause.contract;
    result.assumingPart = assumingPart ? premise.lowered.copies[*assumingPart].name : "";
    broken = &clause;
    noteReads(clause, assumingPart ? *premise.partOf(*assumingPart).premise : premise);
    return true;
  }

  /// Records the variables that a clause reads, by name. A shared variable has the same name in all premises.
  void noteReads(const Condition &clause, const Premise &owner) {
    for (VariableId id : clause.reads)
      if (&owner == &premise || owner.lowered.roles[id] == VariableRole::Shared)
        read.insert(owner.lowered.programs.variables[id].name);
  }

  bool findBrokenStart() {
    if (last.edge.kind != Edge::Kind::Start && !last.edge.move)
      return false;
    for (uint32_t copy : last.edge.move ? last.edge.move->threads.started : last.from.running) {
      const Premise &part = *premise.partOf(copy).premise;
      for (const Condition &assumption : part.conditions.assumptions)
        if (startsViolating(part, assumption).movedToRow(After).intersects(last.values)) {
          isAtStart = true;
          return blame(Diagnosis::Kind::Assumption, assumption, copy);
        }
    }
    return false;
  }

  /// Returns true if the counterexample's last step is among `steps`, and is taken by a thread other than `copy`.
  bool isTakenByOther(Bdd steps, uint32_t copy) {
    steps &= last.values;
    if (steps.isFalse() || last.edge.kind != Edge::Kind::Copy)
      return !steps.isFalse();
    for (uint32_t other : last.from.running)
      if (other != copy && !premise.stepsOfEachCopy[other].stepsAmong(steps).isFalse()) {
        mover = other;
        return true;
      }
    return false;
  }

  bool findBrokenAssumption() {
    for (const auto &[copy, assumption] : premise.conditions.actionAssumptions)
      if (!assumption.steps.intersects(last.values))
        return blame(Diagnosis::Kind::Assumption, assumption, copy);
    for (uint32_t copy : last.from.running) {
      const std::map<std::string, Bdd> &assumptionViolations = premise.stepsOfEachCopy[copy].assumptionViolations;
      for (const Condition &assumption : premise.partOf(copy).premise->conditions.assumptions)
        if (!assumptionViolations.empty() && isTakenByOther(assumptionViolations.at(assumption.name), copy))
          return blame(Diagnosis::Kind::Assumption, assumption, copy);
    }
    return false;
  }

  bool findBrokenPromise() {
    for (const Condition &promise : concat<const Condition>(premise.conditions.guarantees, premise.conditions.goals)) {
      Bdd against = last.edge.kind == Edge::Kind::Test    ? premise.statesViolating(promise, last.from)
                    : last.edge.kind == Edge::Kind::Start ? ~promise.states
                                                          : ~promise.steps;
      if (against.intersects(last.values))
        return blame(promise.contract ? Diagnosis::Kind::Guarantee : Diagnosis::Kind::Goal, promise);
    }
    return false;
  }

  std::vector<std::string> valuesRead(Row row) const {
    std::vector<VariableId> ids;
    for (auto [id, variable, role] : enumerate(symbolic.programs.variables, premise.lowered.roles)) {
      std::optional<uint32_t> copy = premise.lowered.copyOfLeaf[variable.component];
      bool isOfParty = copy && (copy == mover || premise.lowered.copies[*copy].name == result.assumingPart);
      if (role != VariableRole::Absent && (isOfParty || read.contains(variable.name)))
        ids.push_back(id);
    }
    return describeState(ids, symbolic.valuesIn(shown.values, row), symbolic.programs);
  }

  Run::Condition conditionAtEnd() const {
    Run::Condition condition{Run::Condition::Outcome::Fails, shortSourceText(broken->range), {}, {broken->range}};
    condition.reads = valuesRead(After);
    for (const std::string &earlier : valuesRead(Before))
      if (!is_contained(condition.reads, earlier))
        condition.reads.push_back("old " + earlier);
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
          noteReads(clause, owner);
        }
    };
    if (mover) {
      const Premise &part = *premise.partOf(*mover).premise;
      unmetAssumption.mover = premise.lowered.copies[*mover].name;
      addAllowing(part.conditions.guarantees, part);
    } else if (!isAtStart) {
      unmetAssumption.mover = result.run->shown(result.run->trace.back().movers.front());
      if (!shown.edge.move)
        addAllowing(premise.conditions.assumptions, premise);
    }
    unmetAssumption.after = valuesRead(After);
    unmetAssumption.before = isAtStart ? unmetAssumption.after : valuesRead(Before);
    return unmetAssumption;
  }

  const Premise &premise;
  const SymbolicSystem &symbolic = premise.symbolic;
  const Path &path = *premise.fault;
  const PathStep &last = path.back();
  /// The step to report. If the counterexample ends with the check of a bad state, this is the step that led to that state.
  const PathStep &shown = last.edge.kind == Edge::Kind::Test ? path[path.size() - 2] : last;
  bool isAtStart = shown.edge.kind == Edge::Kind::Start;
  Diagnosis result;
  const Condition *broken = nullptr;
  std::optional<uint32_t> mover;
  std::set<std::string> read;
};

} // namespace

Diagnosis diagnose(const Premise &premise) {
  return Diagnoser(premise).run();
}

} // namespace tenon::rely
