//===- Occurrences.cpp - Where a model uses a definition ------------------===//

#include "Occurrences.h"

#include "tenon/Check/Goals/OpenVariables.h"
#include "tenon/Lower/StateNames.h"

#include "llvm/ADT/MapVector.h"
#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace tenon {

static void addStartedThreads(const SystemModel &system, ComponentCopy &copy) {
  for (const SystemLeaf &leaf : system.leaves)
    for (const SystemLeaf *child = &leaf; child->parent; child = &system.leaves[*child->parent])
      if (copy.leaves.contains(&system.leaves[*child->parent]))
        copy.leaves.insert(&leaf);
}

std::vector<ComponentCopy> occurrencesIn(const SystemModel &system, StringRef name) {
  auto isBorder = [&](const LabelOperation *operation) {
    return operation->kind == LabelOperation::Kind::Enclose && operation->composite->name.text == name;
  };
  auto addsPrefix = [](const LabelOperation *operation) {
    return operation->kind == LabelOperation::Kind::Prefix || operation->kind == LabelOperation::Kind::Share;
  };
  std::vector<ComponentCopy> copies;
  MapVector<const LabelOperation *, ComponentCopy> byBorder;
  for (const SystemLeaf &leaf : system.leaves) {
    bool isWhole = leaf.definition == name;
    auto border = isWhole ? leaf.operations.begin() : find_if(leaf.operations, isBorder);
    if (!isWhole && border == leaf.operations.end())
      continue;
    ComponentCopy &copy = isWhole ? copies.emplace_back() : byBorder[*border];
    if (copy.leaves.empty()) {
      copy.outside.operations.assign(border, leaf.operations.end());
      bool hasArguments = isWhole ? !leaf.arguments.empty() : (*border)->instance != name;
      copy.isPlain = !hasArguments && none_of(copy.outside.operations, addsPrefix);
      copy.isNested = any_of(copy.outside.operations, [&](const LabelOperation *operation) {
        return operation->kind == LabelOperation::Kind::Enclose && !isBorder(operation);
      });
    }
    copy.leaves.insert(&leaf);
  }
  append_range(copies, make_second_range(byBorder));
  for (ComponentCopy &copy : copies)
    addStartedThreads(system, copy);
  return copies;
}

Neighborhood neighborhoodOf(ComponentCopy copy, const SystemModel &whole, const Model &model) {
  Neighborhood place{std::move(copy)};
  for (const SystemLeaf &leaf : whole.leaves) {
    bool isMemory = leaf.component && (leaf.component->isShared || leaf.component->isBuffer);
    if (!isMemory && !isDeclaredProperty(leaf.definition, model) && !place.copy.leaves.contains(&leaf))
      place.partners.push_back(&leaf);
  }
  return place;
}

std::vector<Neighborhood> neighborhoodsOf(StringRef name, const Model &model) {
  std::vector<Neighborhood> places;
  for (const SystemModel *whole : compositionsOf(model))
    for (ComponentCopy &copy : occurrencesIn(*whole, name))
      places.push_back(neighborhoodOf(std::move(copy), *whole, model));
  return places;
}

} // namespace tenon
