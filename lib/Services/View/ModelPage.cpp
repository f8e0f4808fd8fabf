//===- ModelPage.cpp - What a page says about a model ---------------------===//

#include "tenon/Services/View/ModelPage.h"

#include "Faults.h"
#include "PageData.h"
#include "Runs.h"
#include "SourceLines.h"
#include "UnreachableCode.h"

#include "tenon/Lower/ProgramLowering.h"
#include "tenon/Services/Report/MutationOutput.h"
#include "tenon/Services/Workspace/EverySize.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/Support/Path.h"

using namespace llvm;

namespace tenon {

namespace {

class ModelPageWriter {
public:
  ModelPageWriter(Workspace &workspace, StringRef fileName, const ModelPageOptions &wanted)
      : workspace(workspace), frontend(workspace.frontend()), lowering(workspace.lowering()), file(fileName),
        options(wanted), automata(lowering, wanted.maxTransitions, wanted.maxDrawnStates),
        systems(lowering, automata, wanted, workspace.options().check.semantics.constraintSemantics) {}

  std::string data(ArrayRef<Answer> results, ArrayRef<SMRange> neverRun);

private:
  void writeRuns(const Answer &result, size_t number, json::OStream &json);
  void writeAssumptions(ArrayRef<Answer> results, json::OStream &json);
  void writeInterfaces(ArrayRef<Answer> results, json::OStream &json);
  std::optional<size_t> automatonOf(StringRef source);
  void writeRepairs(json::OStream &json) const;
  void writeRepair(const Goal &goal, json::OStream &json) const;

  Workspace &workspace;
  const Frontend &frontend;
  Lowering &lowering;
  StringRef file;
  const ModelPageOptions &options;
  Automata automata;
  Systems systems;
};

} // namespace

//===----------------------------------------------------------------------===//
// Assumptions and interfaces
//===----------------------------------------------------------------------===//

void ModelPageWriter::writeAssumptions(ArrayRef<Answer> results, json::OStream &json) {
  json.attributeArray("assumptions", [&] {
    for (auto [number, result] : enumerate(results))
      for (auto [index, assumption] : enumerate(result.assumptions))
        if (std::optional<size_t> automaton = assumption.lts ? automata.add(*assumption.lts) : std::nullopt)
          json.object([&, number = number, index = index] {
            json.attribute("result", static_cast<int64_t>(number));
            json.attribute("index", static_cast<int64_t>(index));
            json.attribute("automaton", static_cast<int64_t>(*automaton));
          });
  });
}

/// An interface comes as a source, of a process or of a component.
std::optional<size_t> ModelPageWriter::automatonOf(StringRef source) {
  Frontend own;
  const Model *model = own.parseText(source, "interface") ? own.analyze({}) : nullptr;
  if (!model || model->definitions.empty())
    return std::nullopt;
  Lowering lowered(*model, own.diagnosticEngine(), lowering.theBudget(), {});
  const DefinitionRef &definition = model->definitions.front();
  if (definition.kind == DefinitionKind::Component) {
    const SystemModel *system = model->findSystem(model->definitionName(definition));
    Lowered<ProgramSystem> program = system ? lowerSystem(*system, lowered) : notLowered();
    if (!program || program->components.empty())
      return std::nullopt;
    return automata.add(program->components.front(), *program, program->components.front().name + ".");
  }
  LtsRef lts = lowered.lts(definition).value_or(nullptr);
  return lts ? automata.add(*lts) : std::nullopt;
}

void ModelPageWriter::writeInterfaces(ArrayRef<Answer> results, json::OStream &json) {
  json.attributeArray("interfaces", [&] {
    for (auto [number, result] : enumerate(results)) {
      if (!result.interface() || !result.interface()->automaton)
        continue;
      if (std::optional<size_t> automaton = automatonOf(result.interface()->automaton->source))
        json.object([&, number = number] {
          json.attribute("result", static_cast<int64_t>(number));
          json.attribute("automaton", static_cast<int64_t>(*automaton));
        });
    }
  });
}

//===----------------------------------------------------------------------===//
// Repairs
//===----------------------------------------------------------------------===//

static Answer failedRepair(const RepairQuestion &question, Error error) {
  Answer result;
  result.kind = CheckKind::Repair;
  result.system = question.system;
  result.property = question.property;
  result.method = "repair of " + question.component;
  result.reason = toString(std::move(error));
  return result;
}

/// Each goal is about the file as it is.
void ModelPageWriter::writeRepair(const Goal &goal, json::OStream &json) const {
  RepairTask task = RepairTask::of(goal);
  if (task.method == RepairMethod::Mutation) {
    Expected<MutationReport> report = workspace.listMutationRepairs(task, options.repair, options.mutation);
    return report ? writeJson(*report, json) : writeJson(failedRepair(task.question, report.takeError()), json);
  }
  Expected<Answer> result = workspace.repair(task, options.repair);
  writeJson(result ? *result : failedRepair(task.question, result.takeError()), json);
}

void ModelPageWriter::writeRepairs(json::OStream &json) const {
  const std::string &system = options.system;
  json.attributeArray("repairs", [&] {
    for (const Goal &goal : lowering.theModel().goals)
      if (options.withRepairs && goal.kind == Goal::Kind::Repair && (system.empty() || goal.system.text == system))
        writeRepair(goal, json);
  });
}

//===----------------------------------------------------------------------===//
// The page
//===----------------------------------------------------------------------===//

bool propertyNamesFailedComponent(const Answer &result, const Model &model) {
  if (result.kind != CheckKind::Safety || !result.counterexample || result.isDefaultProperty ||
      !model.goalsAbout(result.system, result.property).empty())
    return false;
  // A default check asks for the properties within its system.
  return !model.goals.empty() || !isDeclaredProperty(result.property, model);
}

/// The results themselves are those of `tenon check`, so what only the page needs to know of them stands apart.
static void writeNumbersOf(ArrayRef<Answer> results, StringRef key, json::OStream &json,
                           function_ref<bool(const Answer &)> fits) {
  json.attributeArray(key, [&] {
    for (auto [number, result] : enumerate(results))
      if (fits(result))
        json.value(static_cast<int64_t>(number));
  });
}

/// A run at another size has its own components.
void ModelPageWriter::writeRuns(const Answer &result, size_t number, json::OStream &json) {
  const Model *sized = modelOfCounterexample(result);
  if (!sized)
    return Runs(systems).write(result, number, json);
  DiagnosticEngine unheard(frontend.sourceManager());
  Lowering other(*sized, unheard, lowering.theBudget(), lowering.language());
  Systems own(other, automata, options, workspace.options().check.semantics.constraintSemantics);
  automata.setLowering(other);
  Runs(own).write(result, number, json);
  automata.setLowering(lowering);
}

std::string ModelPageWriter::data(ArrayRef<Answer> results, ArrayRef<SMRange> neverRun) {
  std::vector<unsigned> buffers;
  for (const ast::SourceFile &source : frontend.files())
    buffers.push_back(source.bufferId);
  return pageData(file, frontend.sourceManager(), buffers, [&](json::OStream &json) {
    systems.write(results, json);
    json.attributeArray("results", [&] {
      for (const Answer &result : results)
        writeJson(result, json);
    });
    writeNumbersOf(results, "naming_culprits", json,
                   [&](const Answer &one) { return propertyNamesFailedComponent(one, lowering.theModel()); });
    writeNumbersOf(results, "foreign_counts", json, std::mem_fn(&Answer::hasCountsOfOtherGoal));
    json.attribute("never_run", spansOf(neverRun, frontend.sourceManager()));
    json.attributeArray("runs", [&] {
      for (auto [number, result] : enumerate(results))
        writeRuns(result, number, json);
    });
    writeFaults(results, json);
    writeRejections(options.rejections, json);
    writeAssumptions(results, json);
    writeInterfaces(results, json);
    writeRepairs(json);
    automata.write(json); // Last: whatever is above adds some.
  });
}

std::optional<Page> modelPage(Workspace &workspace, StringRef file, ArrayRef<Answer> results,
                              const ModelPageOptions &options) {
  if (workspace.diagnostics().hasErrors())
    return std::nullopt;
  std::vector<SMRange> neverRun = findUnreachableCode(results, workspace.lowering());
  std::string data = ModelPageWriter(workspace, file, options).data(results, neverRun);
  if (workspace.diagnostics().hasErrors())
    return std::nullopt;
  return Page{sys::path::filename(file).str(), std::move(data), std::move(neverRun)};
}

} // namespace tenon
