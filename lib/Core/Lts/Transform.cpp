//===- Transform.cpp - Operators on one LTS -------------------------------===//

#include "tenon/Core/Lts/Transform.h"

#include "tenon/Core/Lts/Minimize.h"
#include "tenon/Core/Lts/Refinement.h"
#include "tenon/Core/Lts/Subsets.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/Twine.h"

namespace tenon {

bool Priority::isLow(LabelId label, llvm::StringRef text) const {
  if (label != LabelTable::Tau && text.starts_with("@"))
    return true;
  return matcher.matches(label) == listedAreLow;
}

//===----------------------------------------------------------------------===//
// Renaming
//===----------------------------------------------------------------------===//

Lts mapLabels(const Lts &lts, llvm::function_ref<void(LabelId, llvm::SmallVectorImpl<LabelId> &)> images,
              llvm::ArrayRef<LabelId> blocked) {
  std::vector<llvm::SmallVector<LabelId, 1>> imagesOf(lts.alphabet().size() + size_t(1));
  imagesOf[TauAction].push_back(LabelTable::Tau);
  std::vector<LabelId> newLabels = blocked;
  for (Action a = 1; a <= lts.alphabet().size(); ++a) {
    images(lts.alphabet().label(a), imagesOf[a]);
    newLabels.insert(newLabels.end(), imagesOf[a].begin(), imagesOf[a].end());
  }
  Alphabet alphabet(lts.alphabet().table(), newLabels);
  std::vector<llvm::SmallVector<Action, 1>> actionsOf(imagesOf.size());
  for (size_t a = 0; a < imagesOf.size(); ++a)
    for (LabelId label : imagesOf[a])
      actionsOf[a].push_back(*alphabet.find(label));

  LtsBuilder builder(alphabet);
  builder.reserveStates(lts.stateCount());
  builder.copyMarks(lts);
  for (StateId s = 0; s < lts.stateCount(); ++s)
    for (const Transition &t : lts.successors(s))
      for (Action a : actionsOf[t.action])
        builder.addAction(s, a, t.target);
  return builder.build(lts.name(), LtsBuilder::Keep::All);
}

Lts prefixed(const Lts &lts, llvm::StringRef prefix) {
  const std::shared_ptr<LabelTable> &table = lts.alphabet().table();
  return mapLabels(lts, [&](LabelId label, llvm::SmallVectorImpl<LabelId> &images) {
    images.push_back(table->prefixed(readPath(prefix), label));
  });
}

Lts shared(const Lts &lts, llvm::ArrayRef<std::string> prefixes) {
  const std::shared_ptr<LabelTable> &table = lts.alphabet().table();
  return mapLabels(lts, [&](LabelId label, llvm::SmallVectorImpl<LabelId> &images) {
    for (const std::string &prefix : prefixes)
      images.push_back(table->prefixed(readPath(prefix), label));
  });
}

Lts relabelled(const Lts &lts, const Relabelling &relabelling) {
  if (relabelling.empty())
    return lts;
  return mapLabels(lts,
                   [&](LabelId label, llvm::SmallVectorImpl<LabelId> &images) { relabelling.apply(label, images); });
}

Lts hidden(const Lts &lts, const Hiding &hiding) {
  return mapLabels(lts, [&](LabelId label, llvm::SmallVectorImpl<LabelId> &images) {
    images.push_back(hiding.hides(label) ? LabelTable::Tau : label);
  });
}

//===----------------------------------------------------------------------===//
// Properties and determinization
//===----------------------------------------------------------------------===//

Lts completedProperty(const Lts &lts) {
  LtsBuilder builder(lts.alphabet());
  builder.reserveStates(lts.stateCount());
  for (StateId s = 0; s < lts.stateCount(); ++s) {
    Action next = 1;
    for (const Transition &t : lts.successors(s)) {
      for (; next < t.action; ++next)
        builder.addAction(s, next, ErrorState);
      next = t.action + 1;
      builder.addAction(s, t.action, t.target);
    }
    for (; next <= lts.alphabet().size(); ++next)
      builder.addAction(s, next, ErrorState);
  }
  return builder.build(lts.name(), LtsBuilder::Keep::All);
}

/// Returns true if a state of the subset construction counts as idle: some member is idle, and every member without a
/// silent step is a valid end state.
static bool isIdleSubset(const Lts &lts, llvm::ArrayRef<StateId> subset) {
  return llvm::any_of(subset, [&](StateId s) { return lts.isIdle(s); }) &&
         llvm::all_of(subset, [&](StateId s) { return lts.mayRest(s) || !lts.successors(s, TauAction).empty(); });
}

static llvm::Expected<Lts> subsetAutomaton(const Lts &lts, const Budget &budget) {
  WorkMeter meter(budget, LtsSteps);
  Subsets subsets(lts, Subsets::OnError::Absorb);
  auto close = [&](llvm::ArrayRef<StateId> states) {
    Subsets::Id set = subsets.closureOf(states);
    if (size_t visited = subsets.lastClosureCost().states.size(); visited != 0)
      meter.spend(4 * visited + 12);
    return set;
  };
  LtsBuilder builder(lts.alphabet());
  if (close(Lts::initial()) == ErrorState)
    builder.addAction(builder.addState(), TauAction, ErrorState);
  for (Subsets::Id set = 0; set < subsets.size(); ++set) {
    builder.addState();
    if (subsets[set].size() == 1 && lts.end() == subsets[set].front())
      builder.setEnd(set);
    else if (lts.hasIdle() && isIdleSubset(lts, subsets[set]))
      builder.setIdle(set);
    meter.spend(16);
    for (const Subsets::Move &move : subsets.movesOf(set)) {
      meter.spend(4 * move.targets.size());
      builder.addAction(set, move.action, close(move.targets));
    }
    if (set % 1024 == 0)
      budget.progress({subsets.size(), 0, 0});
    if (Budget::Limit limit = set == 0 ? budget.exceeded() : meter.limit(); limit != Budget::Limit::None)
      return budgetError(budget, limit, "determinization of '" + lts.name() + "'");
  }
  return builder.build(lts.name());
}

llvm::Expected<Lts> determinized(const Lts &lts, const Budget &budget) {
  if (lts.isDeterministic())
    return lts;
  llvm::Expected<Lts> result = subsetAutomaton(lts, budget);
  if (!result)
    return result.takeError();
  return minimized(*result, Equivalence::Strong, budget);
}

Lts reachable(const Lts &lts) {
  LtsBuilder builder(lts.alphabet());
  builder.copy(lts);
  builder.copyMarks(lts);
  return builder.build(lts.name());
}

} // namespace tenon
