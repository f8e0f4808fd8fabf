//===- GivenFile.cpp - An automaton in a file of its own ------------------===//

#include "GivenFile.h"

#include "tenon/Support/Problem.h"

using namespace llvm;

namespace tenon::driver {

/// Whether a name is the wanted one in capitals, as `FILE_INTERFACE` is for `FileInterface` and for `FILEInterface`.
static bool isShouted(StringRef name, StringRef wanted) {
  auto joined = [](std::string text) {
    std::erase(text, '_');
    return text;
  };
  return joined(name.str()) == joined(wanted.upper());
}

static Expected<DefinitionRef> onlyDefinition(const Model &model, StringRef file, StringRef wanted) {
  if (model.definitions.empty())
    return problem("'" + file + "' has no process");
  std::vector<DefinitionRef> properties;
  for (const DefinitionRef &definition : model.definitions) {
    StringRef name = model.definitionName(definition);
    if (name == wanted || isShouted(name, wanted) || model.definitions.size() == 1)
      return definition;
    const ProcessModel *process = model.findProcess(name);
    if (process && process->modifiers.property)
      properties.push_back(definition);
  }
  if (properties.size() == 1)
    return properties.front();
  return problem("'" + file +
                 "' has several definitions, and which of them is meant is not clear: one is to be named '" + wanted +
                 "'");
}

std::unique_ptr<Workspace> openAutomataFile(Session &session, StringRef file) {
  WorkspaceOptions how = session.workspaceOptions();
  how.sema.overrides.clear(); // They are for the model.
  return session.open(file, how);
}

LtsRef loadAutomaton(Session &session, StringRef file, StringRef wanted, ExitCode &problem,
                     std::unique_ptr<Workspace> &workspace) {
  problem = ExitCode::BadInput;
  if (!workspace)
    workspace = openAutomataFile(session, file);
  if (!workspace)
    return nullptr;
  Expected<DefinitionRef> definition = onlyDefinition(workspace->model(), file, wanted);
  if (!definition) {
    session.fail(definition.takeError());
    return nullptr;
  }
  Lowered<LtsRef> lts = workspace->lowering().lts(*definition);
  if (!session.printDiagnostics(*workspace) && !lts)
    problem = session.undecided(lts.error().reason, file);
  return lts.value_or(nullptr);
}

} // namespace tenon::driver
