//===- IsolatedDefinition.cpp - How a definition differs from its threads -===//

#include "IsolatedDefinition.h"

#include "OutsideAccesses.h"
#include "SurroundingSystems.h"
#include "WatchedNames.h"
#include "WholeSteps.h"

#include "tenon/Check/Goals/OpenConditions.h"
#include "tenon/Check/Goals/OpenVariables.h"
#include "tenon/IR/Code/Unit.h"
#include "tenon/Lower/ProgramLowering.h"
#include "tenon/Lower/Ranges/UnboundedData.h"

#include "llvm/ADT/StringSet.h"

using namespace llvm;

namespace tenon {

bool hasAllNamesUsedByProperty(const SystemModel &system, const InterfaceQuestion &question, Lowering &lowering) {
  const Model &model = lowering.theModel();
  const ObserverModel *observer = model.findObserver(question.propertyName(model));
  DiagnosticEngine discardedDiagnostics(lowering.theDiagnostics().sourceManager());
  return !observer || bindObserver(*observer, system, model, discardedDiagnostics);
}

bool IsolatedDefinition::isQuestionApplicable(ConstraintReading reading) const {
  if (!isolatedSystem || !isolatedSystem->leaves.front().component->needsArguments.empty() ||
      !hasAllNamesUsedByProperty(*isolatedSystem, question, lowering))
    return false;
  std::vector<const VariableModel *> shared;
  for (const ComponentModel &component : model.components)
    append_range(shared, make_pointer_range(component.shared));
  return propertyNamesAgreeWithSystem() && restrictionsAgreeWithSystem() &&
         whyConditionsReadForeignData(*isolatedSystem, question.observer, shared, model).empty() &&
         (describeIndivisibleStep(*isolatedSystem, question.propertyName(model), model, /*restricts=*/false).empty() ||
          whyNotProvedSafe(lowering, question, reading).empty());
}

std::vector<InstanceContext> IsolatedDefinition::instances() const {
  std::vector<InstanceContext> places;
  for (ComponentOccurrence &copy : occurrencesIn(enclosingSystem, isolatedSystem->name, model))
    places.push_back({&enclosingSystem, std::move(copy)});
  return places;
}

/// Returns true if some part of the system, other than a property, has one of `actions` as an action without values.
static bool systemHasAnyAction(ArrayRef<LabelId> actions, const SystemModel &system, Lowering &lowering) {
  const Model &model = lowering.theModel();
  for (const SystemLeaf &leaf : system.leaves) {
    if (isWatcher(leaf, model))
      continue;
    for (LabelId label : leaf.component ? leaf.component->alphabet : labelsOf(leaf, lowering))
      if (any_of(labelsInSystem(label, leaf, *model.labels), [&](LabelId name) { return is_contained(actions, name); }))
        return true;
  }
  return false;
}

/// Returns true if each name in the property means the same in the system as in the isolated definition. The property
/// may also use the names from the threads' own code, provided that none of its actions is an action of the system.
bool IsolatedDefinition::propertyNamesAgreeWithSystem() const {
  WatchedNames names(*isolatedSystem, lowering, question);
  const SystemLeaf &thread = isolatedSystem->leaves.front();
  auto isThread = [&](const SystemLeaf *leaf) { return leaf == &thread; };
  auto isAsInCode = [&](LabelId action) {
    return is_contained(thread.component->alphabet, action) &&
           !systemHasAnyAction(names.actions(), enclosingSystem, lowering);
  };
  return all_of(instances(), [&](const InstanceContext &place) {
    return names.actionsNewlyMatchedIn(place).empty() && all_of(names.namesHiddenOrRenamedIn(place), isAsInCode) &&
           all_of(names.leavesRenamedIn(place), isThread);
  });
}

/// Returns true if each `bound` and `initially` of the definition restricts the same variables in the system. Otherwise
/// the definition would lack some runs of its threads.
bool IsolatedDefinition::restrictionsAgreeWithSystem() const {
  auto keepsNamesOfDescendants = [&](const InstanceContext &place) {
    return all_of(isolatedSystem->leaves, [&](const SystemLeaf &general) {
      const SystemLeaf *leaf = correspondingLeafInInstance(general, *isolatedSystem, place);
      return !general.parentLeafIndex || (leaf && leaf->name == general.name);
    });
  };
  return all_of(isolatedSystem->restrictions, [&](const Restriction &own) {
    auto isSame = [&](const Restriction &other) { return other.sourceDefinition == own.sourceDefinition; };
    return !own.sourceDefinition ||
           (any_of(enclosingSystem.restrictions, isSame) && all_of(instances(), keepsNamesOfDescendants));
  });
}

bool IsolatedDefinition::threadsHaveOtherConstants() const {
  Value open = Value::ofLabel(model.labels->intern(OpenArgument), *model.labels);
  return any_of(threads.leaves, [&](uint32_t leaf) {
    for (auto [general, passed] :
         zip(isolatedSystem->leaves.front().component->arguments, enclosingSystem.leaves[leaf].component->arguments))
      if (general != open && general != passed)
        return true;
    return false;
  });
}

bool IsolatedDefinition::threadsHaveOtherArguments() const {
  return any_of(threads.leaves, [&](uint32_t leaf) {
    const ComponentModel &thread = *enclosingSystem.leaves[leaf].component;
    return thread.arguments != isolatedSystem->leaves.front().component->arguments ||
           any_of(thread.links->arguments, [](const ir::VariableRef &link) { return link != nullptr; });
  });
}

bool IsolatedDefinition::isConstrainedBySystem() const {
  // An arbitrary environment could write every value of a shared container, whereas the real threads write only a few.
  OutsideUses uses = outsideUsesOf(*isolatedSystem, model);
  bool sharesWholeValues = any_of(threads.firstThread().component->shared, [&](const VariableModel &column) {
    return uses.contains(column.sourcePath.variableName) &&
           !column.sourcePath.variableType.innermostElement().isScalar();
  });
  return sharesWholeValues || threadsHaveOtherArguments() || !whyInfinite(*isolatedSystem).empty();
}

IsolatedLabelBySystemLabel IsolatedDefinition::isolatedLabelsOfThread(uint32_t thread) const {
  InstanceContext place{&enclosingSystem, ComponentOccurrence()};
  for (BitVector family = threadAndDescendants(thread, enclosingSystem); unsigned member : family.set_bits())
    place.occurrence.leaves.insert(&enclosingSystem.leaves[member]);
  LabelTable &labels = *model.labels;
  IsolatedLabelBySystemLabel names;
  for (const SystemLeaf &general : isolatedSystem->leaves)
    if (const SystemLeaf *started = correspondingLeafInInstance(general, *isolatedSystem, place))
      for (LabelId label : labelsOf(*started, lowering))
        for (LabelId name : labelsInSystem(label, *started, labels))
          names[labels.plain(name)] = labels.plain(labelsInSystem(label, general, labels).front());
  return names;
}

} // namespace tenon
