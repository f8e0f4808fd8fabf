//===- Determinize.cpp - What a controller knows of a plant ---------------===//

#include "tenon/Core/Control/Synthesis.h"

#include "tenon/Core/Lts/Subsets.h"

using namespace llvm;

namespace tenon {

std::optional<Lts> determinizedForControl(const Lts &plant, const DenseSet<LabelId> &controllable,
                                          const Budget &budget) {
  LtsBuilder builder(plant.alphabet());
  Subsets subsets(plant, Subsets::OnError::Absorb);
  if (subsets.initial() == ErrorState)
    builder.addAction(builder.addState(), TauAction, ErrorState);
  for (Subsets::Id from = 0; from < subsets.size(); ++from) {
    if (from % 256 == 255 && budget.exceeded() != Budget::Limit::None)
      return std::nullopt;
    for (const Subsets::Move &move : subsets.movesOf(from)) {
      auto refuses = [&](StateId s) {
        return plant.successors(s, move.action).empty() && plant.successors(s, TauAction).empty();
      };
      if (!controllable.contains(plant.alphabet().label(move.action)) || none_of(subsets[from], refuses))
        builder.addAction(from, move.action, subsets.closureOf(move.targets));
    }
  }
  builder.reserveStates(subsets.size());
  return builder.build(plant.name());
}

} // namespace tenon
