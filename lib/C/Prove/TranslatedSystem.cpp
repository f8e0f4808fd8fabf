//===- TranslatedSystem.cpp - A C program as a ProgramSystem --------------===//

#include "tenon/C/Prove/TranslatedSystem.h"

#include "tenon/IR/Code/Walk.h"
#include "tenon/IR/Passes/Passes.h"
#include "tenon/Lower/SystemParts.h"

using namespace llvm;

namespace tenon::seq {

static std::optional<tenon::Program> lowerUnit(ir::Unit unit, const Model &model, TermContext &terms) {
  SourceMgr noSources;
  DiagnosticEngine unheard(noSources);
  if (!ir::runPasses(unit, {unheard}))
    return std::nullopt;
  ComponentModel component;
  component.name = component.declaredName = unit.name;
  component.isAutomaton = true;
  component.variables = std::move(unit.columns.own);
  component.shared = std::move(unit.columns.shared);
  component.temporaries = std::move(unit.columns.temporaries);
  walk(unit, {[&](const ir::Stmt &statement) {
         if (statement.kind == ir::Stmt::Kind::Receive)
           component.reads.push_back(statement.channel);
       }});
  component.code = std::make_shared<const ir::Unit>(std::move(unit));
  std::optional<Diagnostic> problem;
  tenon::Program lowered = lowerComponent(component, model, terms, {.problem = &problem});
  return problem ? std::nullopt : std::optional(std::move(lowered));
}

/// Returns a component that owns the shared variables of these threads.
static tenon::Program makeSharedMemoryComponent(ArrayRef<tenon::Program> threads) {
  tenon::Program memory;
  memory.name = "shared memory";
  memory.isShared = true;
  memory.locations.push_back({.name = "Idle", .range = {}, .idle = true});
  StringSet<> known;
  for (const tenon::Program &thread : threads)
    for (const ProgramVariable &variable : thread.variables)
      if (variable.isShared && known.insert(variable.name).second)
        memory.variables.push_back(variable);
  return memory;
}

std::optional<TranslatedSystem> TranslatedSystem::of(const Translation &translation) {
  if (translation.obstacle)
    return std::nullopt;
  Model model;
  TranslatedSystem result;
  ProgramSystem &system = result.system;
  system.terms = std::make_shared<TermContext>();
  system.labels = model.labels;
  for (const InputChannel &intake : translation.inputChannels) {
    std::string name = "input" + std::to_string(model.channels.size());
    model.channels.push_back({model.labels->intern(name), name, DataType(), {}});
    result.inputChannels[model.channels.back().label] = intake;
  }
  for (const ir::Unit &unit : translation.units) {
    std::optional<tenon::Program> thread = lowerUnit(unit, model, *system.terms);
    if (!thread)
      return std::nullopt;
    // A step synchronizes only with the environment, which uses no variables. So drop `halves`, the form of the step
    // that is split at the synchronization.
    for (ProgramTransition &transition : thread->transitions)
      transition.action.halves.clear();
    system.components.push_back(std::move(*thread));
  }
  if (tenon::Program memory = makeSharedMemoryComponent(system.components); !memory.variables.empty())
    system.components.push_back(std::move(memory));
  gatherVariables(system);
  for (ProgramVariable &variable : system.variables)
    variable.name = variable.sourcePath->variableName;
  return result;
}

const InputChannel *TranslatedSystem::inputChannelOf(const ConcreteMove &move) const {
  auto found = inputChannels.find(transitionAt(system, move.movers.front()).action.label);
  return found == inputChannels.end() ? nullptr : &found->second;
}

InputValues TranslatedSystem::inputsOf(const Program &program, const ProgramRun &run) const {
  InputValues values(program.inputs.size() + 1);
  for (const ConcreteMove &move : run.moves) {
    const InputChannel *intake = inputChannelOf(move);
    if (!intake || move.inputs.empty())
      continue;
    if (!intake->array) {
      std::vector<Number> &row = intake->input == None ? values.back() : values[intake->input];
      row.push_back(InputRange(program, intake->type).clamp(move.inputs[0].scalar().numerator));
      continue;
    }
    std::vector<Rational> cells(intake->array->type.size());
    for (auto [variable, initial] : zip(system.variables, run.initialValues))
      if (variable.name == intake->array->name)
        cells = initial.elements.all();
    const Variable &array = program.variables[program.inputs[intake->input].array];
    for (auto [cell, value] : enumerate(cells)) {
      InputRange range(program, program.cellType(array, static_cast<int64_t>(cell)));
      values[intake->input].push_back(range.clamp(value.numerator));
    }
  }
  return values;
}

} // namespace tenon::seq
