//===- GivenNames.cpp - Checking names given by the user ------------------===//

#include "tenon/Services/Workspace/GivenNames.h"

#include "tenon/Front/Sema/DefaultSystem.h"
#include "tenon/Lower/Processes/StateNames.h"
#include "tenon/Support/NameSuggestion.h"
#include "tenon/Support/Problem.h"

using namespace llvm;

namespace tenon {

Expected<DefinitionRef> findDefinition(const Model &model, StringRef name) {
  if (std::optional<DefinitionRef> definition = model.findDefinition(name))
    return *definition;
  if (model.definitions.empty())
    return problem("the model has no process");
  std::vector<StringRef> known;
  for (const DefinitionRef &definition : model.definitions)
    known.push_back(model.definitionName(definition));
  return problem("no process named '" + name + "'" + suggestion(name, known));
}

Error checkSystemName(const Model &model, StringRef name) {
  bool hasProcess =
      any_of(model.definitions, [](const DefinitionRef &d) { return d.kind != DefinitionKind::Composite; });
  if (name == defaultSystemName(model) && hasProcess)
    return Error::success();
  return findDefinition(model, name).takeError();
}

Error checkIsProperty(const Model &model, StringRef name) {
  if (isDeclaredProperty(name, model))
    return Error::success();
  return problem("'" + name + "' is not a property: 'property' is missing in front of its definition");
}

} // namespace tenon
