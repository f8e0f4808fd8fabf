//===- EffectSpace.cpp - A system with the actions and stores of each step -===//

#include "EffectSpace.h"

using namespace llvm;

namespace tenon {

/// Records the stores of each step. It sets SpaceEdge::observerTag to the index of the step's entry in `lists`.
class EffectSpace::StoreLists final : public StepObserver {
public:
  struct List {
    SmallVector<LabelId, 4> stores;
    LabelId channel = LabelTable::Tau; ///< The shared channel or channel array that one of the stores changes, or tau.
  };

  void onStart(const ProgramSystem &system) override {
    programs = &system;
    storeFinder.emplace(system, /*onlyChanges=*/true);
  }

  bool readsDeadVariables() const override { return true; }

  void onStep(const SystemStep &step, Evaluator valueOf, SpaceEdge &edge) override {
    if (edge.target == ErrorState)
      return;
    auto [entry, isNew] =
        listIndexByStores.try_emplace(to_vector<4>(storeFinder->storesOf(step, valueOf)), lists.size());
    edge.observerTag = entry->second;
    if (!isNew)
      return;
    List &list = lists.emplace_back();
    for (const ObservedStore *store : entry->first) {
      list.stores.push_back(programs->labels->intern(store->text));
      if (const ProgramVariable &variable = programs->variables[store->variable]; variable.channelQueuesType)
        list.channel = programs->labels->intern(variable.name);
    }
  }

  std::vector<List> lists{1};

private:
  const ProgramSystem *programs = nullptr;
  std::optional<StepStores> storeFinder;
  std::map<SmallVector<const ObservedStore *, 4>, uint32_t> listIndexByStores;
};

EffectSpace::EffectSpace(const RegressionChecker &regret, StringRef system, StringRef property, LoadedModel &loaded)
    : stores(std::make_shared<StoreLists>()) {
  SpaceOptions options = regret.optionsFor(property);
  options.observer = stores;
  if (loaded.isLoaded())
    space = stateSpaceOf(system, loaded.lowering(), options);
}

SmallVector<LabelId, 4> EffectSpace::effectsOf(const SpaceEdge &edge) const {
  SmallVector<LabelId, 4> effects;
  // Use the plain label, because each synchronization rule has its own tagged label, and an edit may renumber those.
  if (!edge.isInternalOrCall && edge.label != LabelTable::Tau)
    effects.push_back(space->labels->plain(space->labels->scope(edge.action) != 0 ? edge.action : edge.label));
  append_range(effects, stores->lists[edge.observerTag].stores);
  return effects;
}

LabelId EffectSpace::actionOf(const SpaceEdge &edge) const {
  return edge.isInternalOrCall ? stores->lists[edge.observerTag].channel : space->labels->plain(edge.action);
}

} // namespace tenon
