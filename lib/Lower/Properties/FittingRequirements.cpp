//===- FittingRequirements.cpp - Matching requirements to systems ---------===//

#include "tenon/Lower/Properties/FittingRequirements.h"

#include "tenon/Front/Sema/Conditions.h"
#include "tenon/Front/Sema/DefaultSystem.h"
#include "tenon/Front/Sema/Requirements.h"
#include "tenon/Front/Syntax/Ast.h"
#include "tenon/Lower/Processes/Participants.h"

#include "llvm/ADT/SetVector.h"

using namespace llvm;

namespace tenon {

std::vector<LabelId> actionsOfRequirement(StringRef requirement, StringRef system, Lowering &lowering) {
  const Model &model = lowering.theModel();
  if (const ObserverModel *observer = model.findObserver(requirement)) {
    DiagnosticEngine unheard(lowering.theDiagnostics().sourceManager());
    const SystemModel *data = model.findSystem(system);
    auto bound = data ? bindObserver(*observer, *data, model, unheard) : nullptr;
    return bound ? bound->alphabet : std::vector<LabelId>();
  }
  if (std::optional<DefinitionRef> definition = model.findDefinition(requirement)) {
    LtsRef property = lowering.lts(*definition).value_or(nullptr);
    return property ? property->alphabet().labels() : std::vector<LabelId>();
  }
  std::vector<LabelId> labels;
  if (const AssertionModel *assertion = model.findAssertion(requirement))
    collectLabels(model, *assertion->formula, labels);
  for (const ProgressTest *test : model.findProgressTests(requirement))
    append_range(labels, concat<const LabelId>(test->condition, test->labels));
  return labels;
}

namespace {
struct ActionsOfSystem {
  DenseSet<LabelId> labels, channels;
  StringSet<> lastWordsOfLabels; ///< The last words of the labels.
  bool wasAnalyzed = false;      ///< False if the system is too large to analyze. It then counts as having all actions.
};
struct SystemActionCache : StringMap<ActionsOfSystem> {};
} // namespace

/// Returns how many of these actions a system has. Unless `isExact`, only the last word of a label has to match.
static size_t countActionsIn(StringRef system, ArrayRef<LabelId> labels, bool isExact, Lowering &lowering) {
  const LabelTable &table = *lowering.theModel().labels;
  auto [entry, isNew] = lowering.memo<SystemActionCache>().try_emplace(system);
  ActionsOfSystem &own = entry->second;
  for (const Participant &who : isNew ? participantsOf(system, lowering) : std::vector<Participant>()) {
    own.wasAnalyzed = true;
    for (const Participant::ParticipantAction &part :
         who.isProperty ? ArrayRef<Participant::ParticipantAction>() : ArrayRef(who.actions)) {
      own.labels.insert(part.labelInSystem);
      own.lastWordsOfLabels.insert(lastWordOf(table.path(part.labelInSystem)));
      if (part.isChannel)
        own.channels.insert(part.labelInSystem);
    }
  }
  return count_if(labels, [&](LabelId label) {
    return !own.wasAnalyzed || own.labels.contains(channelOfMessageLabel(label, own.channels, table)) ||
           (!isExact && own.lastWordsOfLabels.contains(lastWordOf(table.path(label))));
  });
}

/// Returns the systems on which the file's own goals or default checks may check a requirement.
static SetVector<StringRef> candidateSystemsFor(StringRef requirement, const Model &model, const SourceMgr &sources) {
  SetVector<StringRef> systems;
  for (const Goal &goal : model.goals)
    if (goal.property.text == requirement && (goal.kind == Goal::Kind::Satisfies || goal.kind == Goal::Kind::Repair))
      systems.insert(goal.kind == Goal::Kind::Repair ? goal.system.text : goal.subject.text);
  if (!model.goals.empty())
    return systems;
  for (const CompositeModel &composite : model.composites)
    if (!composite.modifiers.property && model.usersOf(composite).empty() &&
        hasVariablesFor(requirement, composite.name.text, model, sources))
      systems.insert(composite.name.text);
  if (model.composites.empty())
    systems.insert(defaultSystemName(model));
  return systems;
}

bool requirementAppliesTo(StringRef requirement, StringRef system, Lowering &lowering) {
  const Model &model = lowering.theModel();
  std::vector<LabelId> labels = actionsOfRequirement(requirement, system, lowering);
  size_t exact = countActionsIn(system, labels, /*isExact=*/true, lowering);
  if (exact == labels.size())
    return true;
  SetVector<StringRef> candidates = candidateSystemsFor(requirement, model, lowering.theDiagnostics().sourceManager());
  auto isNamedBy = [&](const Goal &goal) { return !goal.isPart && goal.property.text == requirement; };
  if (candidates.empty() || (exact == 0 && (!candidates.contains(system) || any_of(model.goals, isNamedBy))))
    return false;
  // Compare only the last words of labels, so that a requirement still applies to a system that has fewer threads or
  // names them differently.
  auto fitOf = [&](StringRef one) { return countActionsIn(one, labels, /*isExact=*/false, lowering); };
  size_t own = fitOf(system);
  return all_of(candidates, [&](StringRef other) { return fitOf(other) <= own; });
}

bool goalApplies(const Goal &goal, Lowering &lowering) {
  return !goal.isPart || goal.kind != Goal::Kind::Satisfies || isInvariant(goal.property.text, lowering.theModel()) ||
         requirementAppliesTo(goal.property.text, goal.subject.text, lowering);
}

std::vector<StringRef> defaultPropertiesOf(StringRef system, Lowering &lowering) {
  const Model &model = lowering.theModel();
  std::vector<StringRef> properties;
  if (model.components.empty())
    return properties;
  for (const ast::Definition *requirement : standaloneRequirements(model.source.definitions, model)) {
    StringRef name = requirement->name.name;
    // The DEFAULT system already includes the file's properties as parts.
    bool isApart = model.findObserver(name) ||
                   (model.findDefinition(name) && name != system && system != defaultSystemName(model));
    if (isApart && isa<ast::ProcessDefinition, ast::CompositeDefinition>(requirement) &&
        hasVariablesFor(name, system, model, lowering.theDiagnostics().sourceManager()) &&
        requirementAppliesTo(name, system, lowering))
      properties.push_back(name);
  }
  return properties;
}

} // namespace tenon
