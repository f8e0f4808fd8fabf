//===- SpawnedThreads.cpp - The threads that a name stands for ------------===//

#include "tenon/Engines/Interface/ThreadInterfaces.h"

#include "StateCells.h"

#include "tenon/Check/Goals/OpenVariables.h"
#include "tenon/Check/Goals/Question.h"

using namespace llvm;

namespace tenon {

std::optional<SpawnedThreads> findSpawnedThreads(const Model &model, StringRef name, StringRef system) {
  if (all_of(model.components, [](const ComponentModel &component) { return component.threads.empty(); }))
    return std::nullopt;
  std::vector<const SystemModel *> systems, others = compositionsOf(model);
  for (const Goal &goal : model.goals)
    systems.push_back(model.findSystem(systemOf(goal).empty() ? StringRef(goal.subject.text) : systemOf(goal)));
  stable_sort(others, [](const SystemModel *a, const SystemModel *b) { return a->leaves.size() > b->leaves.size(); });
  // If the system of some goal contains the definition, consider only the systems of goals.
  auto composesIt = [&](const SystemModel *whole) {
    return whole && whole->name != name &&
           any_of(whole->leaves, [&](const SystemLeaf &leaf) { return leaf.definition == name; });
  };
  if (!system.empty() || none_of(systems, composesIt))
    append_range(systems, others);
  for (const SystemModel *whole : systems) {
    if (!whole || (!system.empty() && whole->name != system))
      continue;
    SpawnedThreads threads{whole};
    for (auto [number, leaf] : enumerate(whole->leaves))
      if (leaf.parentLeafIndex &&
          (leaf.definition == name || nameToLabelText(leaf.name) == nameToLabelText(name.str())))
        threads.leaves.push_back(number);
    if (threads.leaves.empty())
      continue;
    threads.isNamedByUser = !system.empty() || threads.firstThread().definition != name;
    return threads;
  }
  return std::nullopt;
}

} // namespace tenon
