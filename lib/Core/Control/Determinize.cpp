//===- Determinize.cpp - What a controller knows of a plant ---------------===//

#include "tenon/Core/Control/Synthesis.h"

#include <map>
#include <set>

using namespace llvm;

namespace tenon {

std::optional<Lts> determinizedForControl(const Lts &plant, const DenseSet<LabelId> &controllable,
                                          const Budget &budget) {
  LtsBuilder builder(plant.alphabet());
  std::map<std::set<StateId>, StateId> numbers;
  std::vector<const std::set<StateId> *> subsets;
  auto numberOf = [&](std::vector<StateId> work) {
    std::set<StateId> closure;
    while (!work.empty()) {
      StateId state = work.back();
      work.pop_back();
      if (state == ErrorState)
        return ErrorState;
      if (closure.insert(state).second)
        for (const Transition &t : plant.successors(state, TauAction))
          work.push_back(t.target);
    }
    auto [entry, isNew] = numbers.try_emplace(std::move(closure), subsets.size());
    if (isNew)
      subsets.push_back(&entry->first);
    return entry->second;
  };
  if (numberOf({Lts::initial()}) == ErrorState)
    builder.addAction(builder.addState(), TauAction, ErrorState);
  for (StateId from = 0; from < subsets.size(); ++from) {
    if (from % 256 == 255 && budget.exceeded() != Budget::Limit::None)
      return std::nullopt;
    std::map<Action, std::vector<StateId>> targets;
    for (StateId state : *subsets[from])
      for (const Transition &t : plant.successors(state))
        targets[t.action].push_back(t.target);
    targets.erase(TauAction);
    for (const auto &step : targets) {
      auto refuses = [&](StateId s) {
        return plant.successors(s, step.first).empty() && plant.successors(s, TauAction).empty();
      };
      if (!controllable.contains(plant.alphabet().label(step.first)) || none_of(*subsets[from], refuses))
        builder.addAction(from, step.first, numberOf(step.second));
    }
  }
  builder.reserveStates(subsets.size());
  return builder.build(plant.name());
}

} // namespace tenon
