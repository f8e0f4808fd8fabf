//===- DefinitionAlone.cpp - How a definition differs from its threads ----===//

#include "DefinitionAlone.h"

#include "OutsideAccesses.h"
#include "SurroundingSystems.h"
#include "WholeSteps.h"

#include "tenon/Check/Goals/OpenConditions.h"
#include "tenon/Check/Goals/OpenVariables.h"
#include "tenon/IR/Code/Unit.h"
#include "tenon/Lower/ProgramLowering.h"
#include "tenon/Lower/UnboundedData.h"

#include "llvm/ADT/StringSet.h"

using namespace llvm;

namespace tenon {

bool hasPropertyNames(const SystemModel &system, const InterfaceQuestion &question, Lowering &lowering) {
  const Model &model = lowering.theModel();
  const ObserverModel *observer = model.findObserver(question.propertyName(model));
  DiagnosticEngine unheard(lowering.theDiagnostics().sourceManager());
  return !observer || bindObserver(*observer, system, model, unheard);
}

bool DefinitionAlone::canBeAsked(ConstraintReading reading) const {
  if (!alone || !alone->leaves.front().component->needsArguments.empty() ||
      !hasPropertyNames(*alone, question, lowering))
    return false;
  std::vector<const VariableModel *> shared;
  for (const ComponentModel &component : model.components)
    append_range(shared, make_pointer_range(component.shared));
  return !watchesThreads() && whyConditionsAreOpen(*alone, question.observer, shared, model).empty() &&
         (describeWholeStep(*alone, question.propertyName(model), model, /*restricts=*/false).empty() ||
          whyNotFaultless(lowering, question, reading).empty());
}

static std::vector<LabelId> actionsAndChannelsOf(const ComponentModel &component, const Model &model) {
  std::vector<LabelId> labels = component.alphabet;
  for (uint32_t channel : concat<const uint32_t>(component.reads, component.writes))
    labels.push_back(model.channels[channel].label);
  return labels;
}

static bool descendsFrom(const SystemLeaf &leaf, ArrayRef<uint32_t> threads, const SystemModel &system) {
  return leaf.parent &&
         (is_contained(threads, *leaf.parent) || descendsFrom(system.leaves[*leaf.parent], threads, system));
}

/// Whether one of these threads starts another that has a different name in the definition by itself.
static bool renamesDescendants(const SpawnedThreads &threads, const SystemModel &alone) {
  std::vector<std::string> inSystem, byItself;
  for (const SystemLeaf &leaf : threads.system->leaves)
    if (descendsFrom(leaf, threads.leaves, *threads.system))
      inSystem.push_back(leaf.name);
  for (const SystemLeaf &leaf : alone.leaves)
    if (leaf.parent)
      byItself.push_back(leaf.name);
  return inSystem != byItself;
}

/// The names that do not mean the same in the system: those that it gives to the actions of the threads and their
/// descendants, and those that it takes from their channels and from the descendants.
static std::vector<LabelId> namesOfSystem(const SpawnedThreads &threads, const SystemModel &alone, const Model &model) {
  DenseSet<std::pair<LabelId, LabelId>> namedAlone;
  std::vector<LabelId> names;
  bool renames = renamesDescendants(threads, alone);
  for (const SystemLeaf &leaf : alone.leaves) {
    if (leaf.parent && renames)
      names.push_back(model.labels->intern(leaf.definition));
    if (leaf.component)
      for (LabelId label : actionsAndChannelsOf(*leaf.component, model))
        for (LabelId name : labelsInSystem(label, leaf, *model.labels))
          namedAlone.insert({label, name});
  }
  for (auto [number, leaf] : enumerate(threads.system->leaves))
    if (is_contained(threads.leaves, number) || descendsFrom(leaf, threads.leaves, *threads.system))
      for (LabelId label : actionsAndChannelsOf(*leaf.component, model))
        for (LabelId name : labelsInSystem(label, leaf, *model.labels)) {
          if (namedAlone.contains({label, name}))
            continue;
          names.push_back(name);
          if (!is_contained(leaf.component->alphabet, label))
            names.push_back(label);
          else if (!is_contained(threads.leaves, number))
            names.push_back(model.labels->intern(leaf.definition));
        }
  return names;
}

/// By itself, a definition has its actions without the prefixes and relabellings of a system, so a property that uses
/// those would miss them.
bool DefinitionAlone::watchesThreads() const {
  const ObserverModel *observer = model.findObserver(question.observer);
  LtsRef process = question.property ? lowering.lts(*question.property) : nullptr;
  std::vector<LabelId> watched = process ? process->alphabet().labels() : std::vector<LabelId>();
  if (observer)
    watched = bindObserver(*observer, *alone, model, lowering.theDiagnostics())->alphabet;
  StringSet<> read = namesReadBy(question.observer, model);
  auto isReadChild = [&](const SystemLeaf &leaf) { return leaf.parent && read.contains(leaf.definition); };
  if (renamesDescendants(threads, *alone) && any_of(alone->leaves, isReadChild))
    return true;
  // A property that watches an action of the system does not mean the bare names of a thread's actions.
  auto isWatched = [&](LabelId label) { return is_contained(watched, label); };
  auto isWatchedPart = [&](const SystemLeaf &leaf) {
    LtsRef part = !leaf.component && leaf.arguments.empty() && model.findProcess(leaf.definition)
                      ? lowering.lts(*model.findDefinition(leaf.definition))
                      : nullptr;
    if (!leaf.component && !part)
      return true; // Its actions are not known here.
    return any_of(part ? part->alphabet().labels() : leaf.component->alphabet,
                  [&](LabelId label) { return any_of(labelsInSystem(label, leaf, *model.labels), isWatched); });
  };
  auto losesName = [&](LabelId label) {
    return isWatched(label) && any_of(threads.leaves, [&](uint32_t leaf) {
             return !is_contained(labelsInSystem(label, whole.leaves[leaf], *model.labels), label);
           });
  };
  if (any_of(threads.first().component->alphabet, losesName) && any_of(whole.leaves, isWatchedPart))
    return true;
  return any_of(namesOfSystem(threads, *alone, model), [&](LabelId name) {
    return any_of(watched, [&](LabelId label) {
      LabelPath one = model.labels->path(label), other = model.labels->path(name);
      return startsWith(one, other) || startsWith(other, one);
    });
  });
}

bool DefinitionAlone::hasOtherConstants() const {
  Value open = Value::ofLabel(model.labels->intern(OpenArgument), *model.labels);
  return any_of(threads.leaves, [&](uint32_t leaf) {
    for (auto [general, passed] :
         zip(alone->leaves.front().component->arguments, whole.leaves[leaf].component->arguments))
      if (general != open && general != passed)
        return true;
    return false;
  });
}

bool DefinitionAlone::hasOtherArguments() const {
  return any_of(threads.leaves, [&](uint32_t leaf) {
    const ComponentModel &thread = *whole.leaves[leaf].component;
    return thread.arguments != alone->leaves.front().component->arguments ||
           any_of(thread.links->arguments, [](const ir::VariableRef &link) { return link != nullptr; });
  });
}

bool DefinitionAlone::gainsFromSystem() const {
  // Any environment could write each value of a list or a set, of which the real threads make few.
  OutsideUses uses = outsideUsesOf(*alone, model);
  bool sharesWholeValues = any_of(threads.first().component->shared, [&](const VariableModel &column) {
    return uses.contains(column.written.root) && !column.written.type.innermost().isScalar();
  });
  return sharesWholeValues || hasOtherArguments() || !whyInfinite(*alone).empty();
}

NamesAlone DefinitionAlone::namesOf(uint32_t thread) const {
  std::vector<const SystemLeaf *> inSystem{&whole.leaves[thread]}, byItself{&alone->leaves.front()};
  for (const SystemLeaf &leaf : whole.leaves)
    if (descendsFrom(leaf, thread, whole))
      inSystem.push_back(&leaf);
  for (const SystemLeaf &leaf : alone->leaves)
    if (leaf.parent)
      byItself.push_back(&leaf);
  LabelTable &labels = *model.labels;
  NamesAlone names;
  for (auto [started, general] : zip(inSystem, byItself))
    for (LabelId label : actionsAndChannelsOf(*started->component, model))
      for (LabelId name : labelsInSystem(label, *started, labels))
        names[labels.plain(name)] = labels.plain(labelsInSystem(label, *general, labels).front());
  return names;
}

} // namespace tenon
