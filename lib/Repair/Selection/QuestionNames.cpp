//===- QuestionNames.cpp - Resolving the names in a repair request --------===//

#include "QuestionNames.h"

#include "tenon/Front/Sema/DefaultSystem.h"
#include "tenon/Lower/Processes/StateNames.h"
#include "tenon/Repair/Selection/RepairSearch.h"
#include "tenon/Support/Problem.h"

using namespace llvm;

namespace tenon {

bool isAboutSafety(const RepairQuestion &question, const Model &model) {
  return is_contained({Goal::Kind::Satisfies, Goal::Kind::ErrorFree}, question.kind) &&
         question.property != DefaultProgress && !model.findAssertion(question.property) &&
         model.findProgressTests(question.property).empty();
}

bool hasGoal(const RepairQuestion &question, const Model &model) {
  return any_of(model.goals, [&](const Goal &goal) { return question.hasSameGoal(RepairQuestion::of(goal)); });
}

Error checkNames(const RepairQuestion &question, const Model &model) {
  const SystemModel *system = model.findSystem(question.system);
  if (!system && !model.findDefinition(question.system) && question.system != defaultSystemName(model))
    return problem("there is no system '" + question.system + "'");
  if (!isAboutSafety(question, model) || question.property.empty())
    return Error::success();
  if (!model.findDefinition(question.property) && !(system && model.findObserver(question.property)))
    return problem("there is no property '" + question.property + "'");
  if ((model.findProcess(question.property) || model.findComposite(question.property)) &&
      !isDeclaredProperty(question.property, model))
    return problem("'" + question.property + "' is not a property: 'property' is missing in front of its definition");
  return Error::success();
}

RepairQuestion withEditedSideAsSystem(RepairQuestion question, LoadedModel &loaded) {
  if (question.kind != Goal::Kind::Simulates || question.component.empty() || !loaded.isLoaded())
    return question;
  DefinitionGraph mentions(loaded);
  auto hasComponent = [&](const RepairQuestion &side) {
    // The component may be named by its definition, or by one of its instances.
    return mentions.dependenciesOf(side.system).contains(side.component) ||
           !errorToBool(editContextFor(loaded, mentions, side, {}).takeError());
  };
  RepairQuestion other = question;
  std::swap(other.system, other.property);
  return !hasComponent(question) && hasComponent(other) ? other : question;
}

} // namespace tenon
