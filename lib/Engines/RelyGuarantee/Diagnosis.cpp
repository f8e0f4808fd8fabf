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
    bool isError = isViolation(scene.programs, last.edge.move ? last.edge.move->step.target : last.from.place);
    if (!isError && !findBrokenStart() && !findBrokenAssumption() && !findBrokenPromise())
      result.kind = Diagnosis::Kind::Unlock;
    if (!mover && shown.edge.kind == Edge::Kind::Copy)
      mover = moverOf(shown, premise);
    result.run = runOf(path, premise, mover);
    if (isError && result.run) {
      result.name = result.run->shown(result.run->culprit);
      if (scene.programs.monitor && result.run->culprit == scene.programs.monitor->program.name)
        result.kind = Diagnosis::Kind::Goal;
    }
    if (!broken || !broken->range.isValid() || !result.run)
      return result;
    for (VariableId id : result.kind == Diagnosis::Kind::Goal ? broken->reads : std::vector<VariableId>())
      if (premise.cast.roles[id] == VariableRole::Absent) {
        result.kind = Diagnosis::Kind::Unseen;
        result.name = scene.programs.variables[id].name;
        return result;
      }
    if (premise.parts.empty())
      result.run->condition = conditionAtEnd();
    else
      result.gap = gap();
    return result;
  }

private:
  bool blame(Diagnosis::Kind kind, const Condition &clause, std::optional<uint32_t> relier = {}) {
    result.kind = kind;
    result.name = clause.name;
    result.contract = clause.contract;
    result.relier = relier ? premise.cast.copies[*relier].name : "";
    broken = &clause;
    noteReads(clause, relier ? *premise.partOf(*relier).premise : premise);
    return true;
  }

  /// Records the variables that a clause reads, by name. A shared variable has the same name in all premises.
  void noteReads(const Condition &clause, const Premise &owner) {
    for (VariableId id : clause.reads)
      if (&owner == &premise || owner.cast.roles[id] == VariableRole::Shared)
        read.insert(owner.cast.programs.variables[id].name);
  }

  bool findBrokenStart() {
    if (last.edge.kind != Edge::Kind::Start && !last.edge.move)
      return false;
    for (uint32_t copy : last.edge.move ? last.edge.move->threads.started : last.from.running) {
      const Premise &part = *premise.partOf(copy).premise;
      for (const Condition &assumption : part.conditions.assumptions)
        if (startsViolating(part, assumption).in(After).meets(last.values)) {
          isAtStart = true;
          return blame(Diagnosis::Kind::Assumption, assumption, copy);
        }
    }
    return false;
  }

  /// Returns true if the last step is among `steps`, and is not taken by `copy` itself.
  bool isTakenByOther(Bdd steps, uint32_t copy) {
    steps &= last.values;
    if (steps.isFalse() || last.edge.kind != Edge::Kind::Copy)
      return !steps.isFalse();
    for (uint32_t other : last.from.running)
      if (other != copy && !premise.singles[other].stepsAmong(steps).isFalse()) {
        mover = other;
        return true;
      }
    return false;
  }

  bool findBrokenAssumption() {
    for (const auto &[copy, assumption] : premise.conditions.awaited)
      if (!assumption.steps.meets(last.values))
        return blame(Diagnosis::Kind::Assumption, assumption, copy);
    for (uint32_t copy : last.from.running) {
      const std::map<std::string, Bdd> &disturbances = premise.singles[copy].disturbances;
      for (const Condition &assumption : premise.partOf(copy).premise->conditions.assumptions)
        if (!disturbances.empty() && isTakenByOther(disturbances.at(assumption.name), copy))
          return blame(Diagnosis::Kind::Assumption, assumption, copy);
    }
    return false;
  }

  bool findBrokenPromise() {
    for (const Condition &promise : concat<const Condition>(premise.conditions.guarantees, premise.conditions.goals)) {
      Bdd against = last.edge.kind == Edge::Kind::Test    ? premise.statesViolating(promise, last.from)
                    : last.edge.kind == Edge::Kind::Start ? ~promise.states
                                                          : ~promise.steps;
      if (against.meets(last.values))
        return blame(promise.contract ? Diagnosis::Kind::Guarantee : Diagnosis::Kind::Goal, promise);
    }
    return false;
  }

  std::vector<std::string> valuesRead(Row row) const {
    std::vector<VariableId> ids;
    for (auto [id, variable, role] : enumerate(scene.programs.variables, premise.cast.roles)) {
      std::optional<uint32_t> copy = premise.cast.copyOfLeaf[variable.component];
      bool isOfParty = copy && (copy == mover || premise.cast.copies[*copy].name == result.relier);
      if (role != VariableRole::Absent && (isOfParty || read.contains(variable.name)))
        ids.push_back(id);
    }
    return describeState(ids, scene.valuesIn(shown.values, row), scene.programs);
  }

  Run::Condition conditionAtEnd() const {
    Run::Condition condition{Run::Condition::Outcome::Fails, quoteOf(broken->range), {}, {broken->range}};
    condition.reads = valuesRead(After);
    for (const std::string &earlier : valuesRead(Before))
      if (!is_contained(condition.reads, earlier))
        condition.reads.push_back("old " + earlier);
    return condition;
  }

  ContractReport::Gap gap() {
    ContractReport::Gap gap;
    gap.relier = result.relier;
    gap.clause = result.name;
    auto addAllowing = [&](ArrayRef<Condition> clauses, const Premise &owner) {
      for (const Condition &clause : clauses)
        if (clause.range.isValid()) {
          gap.guarantees.push_back(clause.name);
          noteReads(clause, owner);
        }
    };
    if (mover) {
      const Premise &part = *premise.partOf(*mover).premise;
      gap.mover = premise.cast.copies[*mover].name;
      addAllowing(part.conditions.guarantees, part);
    } else if (!isAtStart) {
      gap.mover = result.run->shown(result.run->trace.back().movers.front());
      if (!shown.edge.move)
        addAllowing(premise.conditions.assumptions, premise);
    }
    gap.after = valuesRead(After);
    gap.before = isAtStart ? gap.after : valuesRead(Before);
    return gap;
  }

  const Premise &premise;
  const SymbolicSystem &scene = premise.scene;
  const Path &path = *premise.fault;
  const PathStep &last = path.back();
  /// The step to report. For a bad state, that is the step that led to it.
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
