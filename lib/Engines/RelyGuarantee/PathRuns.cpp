//===- PathRuns.cpp - Converts a symbolic path to a run -------------------===//

#include "PathRuns.h"

#include "tenon/Check/Runs/DeclaredVariables.h"
#include "tenon/Core/Program/TraceFormula.h"

using namespace llvm;

namespace tenon::rely {

uint32_t copyTakingStep(const PathStep &step, const Premise &premise) {
  ArrayRef<uint32_t> running = step.from.runningCopies;
  return *find_if(running.drop_back(),
                  [&](uint32_t copy) { return !premise.stepsOfEachCopy[copy].allowedSubsetOf(step.values).isFalse(); });
}

std::vector<std::string> describeState(ArrayRef<VariableId> shown, ArrayRef<DataValue> values,
                                       const ProgramSystem &programs) {
  DeclaredVariables declared(programs);
  std::vector<std::string> texts;
  for (VariableId id : shown) {
    Valuation value = valuationOf(programs, id, values[id]);
    const DeclaredVariable *whole = declared.find(id);
    std::vector<std::string> own = describeValues(value, /*withInternal=*/true);
    if (whole && whole->columns.size() > 1)
      own = {whole->ownerPrefix + whole->name + " = " + textOf(whole->type, whole->valueIn(values))};
    copy_if(own, std::back_inserter(texts), [&](const std::string &text) { return !is_contained(texts, text); });
  }
  return texts;
}

static std::vector<DataValue> inputValuesOf(const PathStep &step) {
  const SymbolicStep &move = *step.edge.programStep;
  Bdd chosen = step.values & move.relationWithInputs;
  std::vector<DataValue> values;
  for (auto [input, scalars] : zip(move.step.inputs, move.inputScalars)) {
    chosen = pickOneStep(chosen, scalars);
    values.push_back({input.name->sort(), {}});
    SymbolicValue words = symbolicValueOf(scalars, Before);
    for (int64_t i = 0; i < std::max<int64_t>(input.name->sort().length, 1); ++i)
      values.back().elements.edit().emplace_back(words[i].minValue(chosen));
  }
  return values;
}

/// Adds to the single-location program `mover` a transition that assigns the values that `step` changes, and returns it
/// as a step of the system.
static SystemStep addAssigningTransition(ProgramSystem &programs, uint32_t mover, const PathStep &step,
                                         const SymbolicSystem &symbolic) {
  TermContext &terms = *programs.terms;
  Program &program = programs.components[mover];
  SystemStep taken;
  taken.guard = terms.boolean(true);
  taken.target = step.from.locations;
  taken.movers.emplace_back(mover, program.transitions.size());
  ProgramTransition &transition = program.transitions.emplace_back();
  transition.text = step.edge.kind == Edge::Kind::Guarantee ? "(as guaranteed)" : "(as assumed)";
  transition.action.kind = ActionKind::Assign;
  transition.action.isCompound = true;
  std::vector<DataValue> before = symbolic.decodeValues(step.values, Before),
                         after = symbolic.decodeValues(step.values, After);
  for (VariableId id = 0; id < after.size(); ++id)
    if (before[id] != after[id]) {
      taken.updates.push_back({id, constantOf(terms, after[id])});
      transition.action.stores.push_back({id, nullptr, taken.updates.back().value});
    }
  return taken;
}

std::optional<Run> runOf(const Path &path, const Premise &premise, std::optional<uint32_t> lastMover) {
  const SymbolicSystem &symbolic = premise.symbolicSystem;
  ProgramSystem programs = symbolic.programs;
  programs.initially = nullptr;
  programs.initialRows = nullptr;
  ProgramRun found;
  found.initialValues = symbolic.decodeValues(path.front().values, Before);
  for (auto [variable, value, role] :
       zip(programs.variables, found.initialValues, premise.loweredSubject.variableRoles)) {
    variable.initial = constantOf(*programs.terms, value);
    variable.isScratch |= role == VariableRole::Absent;
  }
  for (const PathStep &step : path) {
    if (step.edge.programStep) {
      found.append(programs, step.edge.programStep->step, inputValuesOf(step));
    } else if (step.edge.kind == Edge::Kind::Environment) {
      found.append(programs, addAssigningTransition(programs, programs.components.size() - 1, step, symbolic), {});
    } else if (step.edge.kind == Edge::Kind::Guarantee) {
      uint32_t copy = &step == &path.back() && lastMover ? *lastMover : copyTakingStep(step, premise);
      found.append(programs,
                   addAssigningTransition(programs, premise.loweredSubject.copies[copy].leaves.front(), step, symbolic),
                   {});
    }
  }
  if (premise.context.hasStopped())
    return std::nullopt;
  found.replay = replayRun(programs, found.initialValues, found.moves);
  const ReplayedRun &replay = found.replay;
  if (replay.problem)
    return std::nullopt;
  const ConcreteState &last = replay.last;
  if (!replay.isViolation && replay.length != 0)
    for (auto [role, replayed, meant] :
         zip(premise.loweredSubject.variableRoles, last.values, symbolic.decodeValues(path.back().values, After)))
      if (role == VariableRole::Shared && replayed != meant)
        return std::nullopt;
  Run run = tenon::runOf(programs, found);
  if (!replay.isViolation) {
    run.ending = Run::Ending::Unfinished;
    run.componentStatuses.clear();
  }
  return run;
}

} // namespace tenon::rely
