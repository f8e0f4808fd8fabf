//===- Occurrences.cpp - Where a model uses a definition ------------------===//

#include "Occurrences.h"

#include "tenon/Check/Goals/OpenVariables.h"
#include "tenon/Lower/Processes/StateNames.h"

#include "llvm/ADT/MapVector.h"
#include "llvm/ADT/STLExtras.h"

#include <deque>

using namespace llvm;

namespace tenon {

bool isBufferLeaf(const SystemLeaf &leaf) {
  return leaf.component && leaf.component->isBuffer;
}

std::vector<LabelId> namesOfChannel(LabelId name, const ChannelModel &channel, const SystemLeaf &leaf,
                                    LabelTable &labels) {
  std::vector<LabelId> names = labelsInSystem(name, leaf, labels);
  for (const ExtendedLabel &longer : extendedLabelsOf(name, leaf, labels))
    if (channel.valuesNamed(longer.suffix))
      append_range(names, labelsInSystem(labels.extended(name, longer.suffix), leaf, labels));
  return names;
}

SystemModel systemOfAllDefinitions(const Model &model) {
  SystemModel system;
  for (const DefinitionRef &definition : model.definitions) {
    if (definition.kind == DefinitionKind::Composite)
      continue;
    SystemLeaf &leaf = system.leaves.emplace_back();
    leaf.kind = definition.kind;
    leaf.definition = model.definitionName(definition).str();
    if (definition.kind == DefinitionKind::Component)
      leaf.component = &model.components[definition.index];
  }
  return system;
}

ComponentOccurrence occurrenceInFile(const SystemModel &file, StringRef name, const SystemModel *parts) {
  StringSet<> own{name};
  if (parts)
    for (const SystemLeaf &leaf : parts->leaves)
      own.insert(leaf.definition);
  ComponentOccurrence copy;
  for (const SystemLeaf &leaf : file.leaves)
    if (own.contains(leaf.definition))
      copy.leaves.insert(&leaf);
  return copy;
}

static void addStartedThreads(const SystemModel &system, ComponentOccurrence &copy) {
  for (const SystemLeaf &leaf : system.leaves)
    for (const SystemLeaf *child = &leaf; child->parentLeafIndex; child = &system.leaves[*child->parentLeafIndex])
      if (copy.leaves.contains(&system.leaves[*child->parentLeafIndex]))
        copy.leaves.insert(&leaf);
}

/// Fills in ComponentOccurrence::actionsOfThreads. A system numbers all threads of one name together, so the instance's
/// threads are matched by order with those of the isolated definition.
static void addActionsOfThreads(const SystemModel &system, const SystemModel &alone, LabelTable &labels,
                                ComponentOccurrence &copy) {
  StringMap<std::deque<const SystemLeaf *>> started;
  for (const SystemLeaf &leaf : system.leaves)
    if (leaf.parentLeafIndex && copy.leaves.contains(&system.leaves[*leaf.parentLeafIndex]))
      started[leaf.definition].push_back(&leaf);
  for (const SystemLeaf &thread : alone.leaves) {
    if (!thread.parentLeafIndex)
      continue;
    std::deque<const SystemLeaf *> &namesakes = started[thread.definition];
    for (LabelId action : thread.component->alphabet)
      for (LabelId own : labelsInSystem(action, thread, labels))
        append_range(copy.actionsOfThreads[own],
                     namesakes.empty() ? std::vector<LabelId>() : labelsInSystem(action, *namesakes.front(), labels));
    if (!namesakes.empty())
      namesakes.pop_front();
  }
}

std::vector<ComponentOccurrence> occurrencesIn(const SystemModel &system, StringRef name, const Model &model) {
  auto isBorder = [&](const LabelOperation *operation) {
    return operation->kind == LabelOperation::Kind::CompositeBoundary && operation->composite->name.text == name;
  };
  auto addsPrefix = [](const LabelOperation *operation) {
    return operation->kind == LabelOperation::Kind::Prefix || operation->kind == LabelOperation::Kind::Share;
  };
  std::vector<ComponentOccurrence> copies;
  MapVector<const LabelOperation *, ComponentOccurrence> byBorder;
  for (const SystemLeaf &leaf : system.leaves) {
    bool isWhole = leaf.definition == name;
    auto border = isWhole ? leaf.operations.begin() : find_if(leaf.operations, isBorder);
    if (!isWhole && border == leaf.operations.end())
      continue;
    ComponentOccurrence &copy = isWhole ? copies.emplace_back() : byBorder[*border];
    if (copy.leaves.empty()) {
      copy.outerLabelOperators.operations.assign(border, leaf.operations.end());
      bool hasArguments = isWhole ? !leaf.arguments.empty() : (*border)->compositeInstanceName != name;
      copy.hasNoPrefixOrArgs = !hasArguments && none_of(copy.outerLabelOperators.operations, addsPrefix);
      copy.isNested = any_of(copy.outerLabelOperators.operations, [&](const LabelOperation *operation) {
        return operation->kind == LabelOperation::Kind::CompositeBoundary && !isBorder(operation);
      });
    }
    copy.leaves.insert(&leaf);
  }
  append_range(copies, make_second_range(byBorder));
  for (ComponentOccurrence &copy : copies) {
    addStartedThreads(system, copy);
    if (const SystemModel *alone = model.findSystem(name))
      addActionsOfThreads(system, *alone, *model.labels, copy);
  }
  return copies;
}

InstanceContext contextOfInstance(ComponentOccurrence copy, const SystemModel &whole, const Model &model) {
  InstanceContext place{&whole, std::move(copy)};
  for (const SystemLeaf &leaf : whole.leaves) {
    bool isMemory = leaf.component && (leaf.component->isShared || leaf.component->isBuffer);
    if (!isMemory && !isDeclaredProperty(leaf.definition, model) && !place.occurrence.leaves.contains(&leaf))
      place.partners.push_back(&leaf);
  }
  return place;
}

std::vector<InstanceContext> instanceContextsOf(StringRef name, const Model &model) {
  std::vector<InstanceContext> places;
  for (const SystemModel *whole : compositionsOf(model))
    for (ComponentOccurrence &copy : occurrencesIn(*whole, name, model))
      places.push_back(contextOfInstance(std::move(copy), *whole, model));
  return places;
}

} // namespace tenon
