//===- Transform.cpp - Operators on one LTS -------------------------------===//

#include "tenon/Core/Lts/Transform.h"
#include "tenon/Core/Lts/Minimize.h"
#include "tenon/Core/Lts/Refinement.h"

#include "llvm/ADT/BitVector.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/Twine.h"

#include <unordered_map>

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
    images.push_back(table->intern((prefix + "." + table->text(label)).str()));
  });
}

Lts shared(const Lts &lts, llvm::ArrayRef<std::string> prefixes) {
  const std::shared_ptr<LabelTable> &table = lts.alphabet().table();
  return mapLabels(lts, [&](LabelId label, llvm::SmallVectorImpl<LabelId> &images) {
    for (const std::string &prefix : prefixes)
      images.push_back(table->intern((llvm::Twine(prefix) + "." + table->text(label)).str()));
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

namespace {

struct SubsetHash {
  size_t operator()(const std::vector<StateId> &subset) const {
    return llvm::hash_combine_range(subset.begin(), subset.end());
  }
};

/// Subset construction over weak steps. Subsets are sorted and closed under tau.
class SubsetConstruction {
public:
  SubsetConstruction(const Lts &source, const Budget &limits)
      : lts(source), budget(limits), meter(limits, LtsSteps), builder(source.alphabet()),
        isMember(source.stateCount()) {}

  llvm::Expected<Lts> run();

private:
  /// Closes under tau and sorts; false if a silent move to ERROR is among the moves.
  bool close(std::vector<StateId> &subset);
  StateId numberOf(std::vector<StateId> subset);
  bool isIdle(llvm::ArrayRef<StateId> subset) const;
  void expand(StateId number);

  const Lts &lts;
  const Budget &budget;
  WorkMeter meter;
  LtsBuilder builder;
  llvm::BitVector isMember;
  std::unordered_map<std::vector<StateId>, StateId, SubsetHash> numbers;
  std::vector<const std::vector<StateId> *> subsets;
};

} // namespace

bool SubsetConstruction::close(std::vector<StateId> &subset) {
  for (StateId s : subset)
    isMember.set(s);
  bool isSafe = true;
  for (size_t i = 0; i < subset.size(); ++i)
    for (const Transition &t : lts.successors(subset[i], TauAction)) {
      if (t.target == ErrorState) {
        isSafe = false;
      } else if (!isMember.test(t.target)) {
        isMember.set(t.target);
        subset.push_back(t.target);
      }
    }
  for (StateId s : subset)
    isMember.reset(s);
  llvm::sort(subset);
  meter.spend(4 * subset.size() + 12);
  return isSafe;
}

/// A member with a silent step does not wait, so it need not be allowed to.
bool SubsetConstruction::isIdle(llvm::ArrayRef<StateId> subset) const {
  return llvm::any_of(subset, [&](StateId s) { return lts.isIdle(s); }) &&
         llvm::all_of(subset, [&](StateId s) { return lts.mayRest(s) || !lts.successors(s, TauAction).empty(); });
}

StateId SubsetConstruction::numberOf(std::vector<StateId> subset) {
  auto [entry, isNew] = numbers.try_emplace(std::move(subset), builder.stateCount());
  if (isNew) {
    subsets.push_back(&entry->first);
    StateId number = builder.addState();
    if (entry->first.size() == 1 && lts.end() == entry->first.front())
      builder.setEnd(number);
    else if (lts.hasIdle() && isIdle(entry->first))
      builder.setIdle(number);
  }
  return entry->second;
}

void SubsetConstruction::expand(StateId number) {
  std::vector<Transition> moves;
  for (StateId s : *subsets[number])
    for (const Transition &t : lts.successors(s))
      if (t.action != TauAction)
        moves.push_back(t);
  meter.spend(4 * moves.size() + 16);
  llvm::sort(moves);
  moves.erase(std::unique(moves.begin(), moves.end()), moves.end());

  std::vector<StateId> subset;
  for (size_t i = 0; i < moves.size();) {
    Action action = moves[i].action;
    subset.clear();
    for (; i < moves.size() && moves[i].action == action; ++i)
      subset.push_back(moves[i].target);
    // ERROR sorts last.
    bool isSafe = subset.back() != ErrorState && close(subset);
    builder.addAction(number, action, isSafe ? numberOf(subset) : ErrorState);
  }
}

llvm::Expected<Lts> SubsetConstruction::run() {
  std::vector<StateId> start{Lts::initial()};
  if (!close(start)) {
    builder.addState();
    builder.addAction(0, TauAction, ErrorState);
    return builder.build(lts.name());
  }
  numberOf(std::move(start));
  for (StateId next = 0; next < subsets.size(); ++next) {
    expand(next);
    if (next % 1024 == 0)
      budget.progress({builder.stateCount(), 0, 0});
    if (Budget::Limit limit = next == 0 ? budget.exceeded() : meter.limit(); limit != Budget::Limit::None)
      return budgetError(budget, limit, "determinization of '" + lts.name() + "'");
  }
  return builder.build(lts.name());
}

llvm::Expected<Lts> determinized(const Lts &lts, const Budget &budget) {
  if (lts.isDeterministic())
    return lts;
  llvm::Expected<Lts> result = SubsetConstruction(lts, budget).run();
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
