//===- FairRuns.cpp - The weakly fair runs of one transition system -------===//

#include "FairRuns.h"

#include "llvm/ADT/STLExtras.h"

namespace tenon {

namespace {

class FairRuns {
public:
  FairRuns(const Network &network, const ThreadRoles &threads, const FlatFormula &formula, const RunGraph &anything,
           const ValuedRuns &valued, const Budget &budget);

  std::optional<bool> allSatisfy();

private:
  /// A node of `universalGraph` with a truth value for each subformula. Tableau state 0 is the start, and its successors
  /// are those in which the whole formula is false.
  struct Atom {
    uint32_t node;
    FlatFormula::Values values;
    Rows next = {}; ///< The successor tableau states for each letter.
    /// For each LTS state paired with this tableau state: Unseen, Finished, or its 1-based position on the SCC stack.
    std::vector<uint32_t> marks = {};
  };
  struct Pair {
    StateId state;
    uint32_t atom;
  };
  static constexpr uint32_t Unseen = 0, Finished = UINT32_MAX;

  bool prepare(uint32_t number);
  void forEachStep(Pair from, llvm::function_ref<void(const ThreadRoles::Role &, Pair)> visit) const;
  uint32_t &markOf(Pair pair) { return atoms[pair.atom].marks[pair.state]; }
  bool hasFairRun(llvm::ArrayRef<Pair> component);
  bool hasStronglyFairRun(llvm::ArrayRef<Pair> pairs);
  bool letsUntilsArrive(llvm::ArrayRef<Pair> component) const;

  const Lts &lts;
  const FlatFormula &formula;
  const RunGraph &anything;
  const Budget &budget;
  unsigned threadCount;
  llvm::BitVector strong;
  std::map<LabelId, size_t> letters{{LabelTable::Tau, 0}};
  std::vector<size_t> letterOf; ///< Letter 0 is for all labels that the formula does not name.
  std::vector<ThreadRoles::Role> roleOf; ///< For each action, the threads that it moves and enables.
  std::vector<Atom> atoms;
  Rows atomsAt; ///< The tableau states for each node of `universalGraph`.
  uint64_t markCount = 0;
};

} // namespace

FairRuns::FairRuns(const Network &network, const ThreadRoles &threads, const FlatFormula &formula,
                   const RunGraph &anything, const ValuedRuns &valued, const Budget &budget)
    : lts(*network.components.front().lts), formula(formula), anything(anything), budget(budget),
      threadCount(threads.names.size()), strong(threads.strong), atomsAt(anything.next.size()) {
  for (LabelId label : formula.labels())
    letters.emplace(label, letters.size());
  for (Action action = 0; action <= lts.alphabet().size(); ++action) {
    LabelId rule = action == TauAction ? LabelTable::Tau : lts.alphabet().label(action);
    auto letter = letters.find(network.visible(rule));
    letterOf.push_back(letter == letters.end() ? 0 : letter->second);
    roleOf.push_back(threads.byRule.lookup(rule));
  }
  atoms.push_back({0, {}});
  std::map<Position, std::set<FlatFormula::Values>> possible = valued.possibleValues();
  for (uint32_t node = 1; node < anything.next.size(); ++node)
    for (const FlatFormula::Values &values : possible[anything.positions[node]]) {
      atomsAt[node].push_back(atoms.size());
      atoms.push_back({node, values});
    }
}

/// Builds the successor table and the marks of a tableau state when it is first reached. Returns false if memory is short.
bool FairRuns::prepare(uint32_t number) {
  constexpr uint64_t MaxMarks = uint64_t(1) << 28;
  Atom &atom = atoms[number];
  if (!atom.marks.empty())
    return true;
  markCount += lts.stateCount();
  if (markCount > MaxMarks || !budget.allows(lts.stateCount() * sizeof(uint32_t)))
    return false;
  atom.marks.resize(lts.stateCount(), Unseen);
  atom.next.resize(letters.size());
  for (uint32_t node : anything.next[atom.node])
    for (uint32_t after : atomsAt[node])
      if (number == 0 ? !atoms[after].values.back() : ValuedRuns::agree(formula, atom.values, atoms[after].values))
        atom.next[letters.at(anything.positions[node].label)].push_back(after);
  return true;
}

/// Visits the successors of a product state. An LTS state without transitions gets a silent self-loop.
void FairRuns::forEachStep(Pair from, llvm::function_ref<void(const ThreadRoles::Role &, Pair)> visit) const {
  const Rows &next = atoms[from.atom].next;
  for (const Transition &t : lts.successors(from.state))
    for (uint32_t atom : next[letterOf[t.action]])
      visit(roleOf[t.action], {t.target, atom});
  if (lts.successors(from.state).empty())
    for (uint32_t atom : next.front())
      visit({}, {from.state, atom});
}

/// Whether a run can stay in an SCC so that every until is fulfilled, and no thread waits forever. Each step from the SCC
/// must stay inside it, or lead to a product state that is marked Finished.
bool FairRuns::hasFairRun(llvm::ArrayRef<Pair> component) {
  if (component.front().atom == 0 || !letsUntilsArrive(component))
    return false;
  bool hasCycle = false;
  llvm::BitVector starving(threadCount, true), due(threadCount);
  for (Pair pair : component) {
    forEachStep(pair, [&](const ThreadRoles::Role &role, Pair to) {
      if (markOf(to) == Finished)
        return;
      hasCycle = true;
      starving.reset(role.moves);
    });
    due.reset();
    for (const Transition &t : lts.successors(pair.state))
      due |= roleOf[t.action].due;
    starving &= due;
  }
  return hasCycle && starving.none() && (strong.none() || hasStronglyFairRun(component));
}

bool FairRuns::letsUntilsArrive(llvm::ArrayRef<Pair> component) const {
  for (size_t i = 0; i < formula.size(); ++i) {
    auto keeps = [&](Pair pair) {
      const FlatFormula::Values &values = atoms[pair.atom].values;
      return values[i] == formula.isNegated(i) || formula.arrives(i, values);
    };
    if (formula.isUntil(i) && llvm::none_of(component, keeps))
      return false;
  }
  return true;
}

/// Like hasFairRun(), but for any set of product states, and with strong fairness. A run that never moves a strongly fair
/// thread must eventually stay in states where that thread is disabled.
bool FairRuns::hasStronglyFairRun(llvm::ArrayRef<Pair> pairs) {
  std::map<std::pair<StateId, uint32_t>, uint32_t> numbers;
  for (Pair pair : pairs)
    numbers.try_emplace({pair.state, pair.atom}, numbers.size());
  auto forEachInnerStep = [&](llvm::function_ref<void(uint32_t, const ThreadRoles::Role &, uint32_t)> visit) {
    for (uint32_t from = 0; from < pairs.size(); ++from)
      forEachStep(pairs[from], [&](const ThreadRoles::Role &role, Pair to) {
        if (auto known = numbers.find({to.state, to.atom}); known != numbers.end())
          visit(from, role, known->second);
      });
  };
  Rows next(pairs.size());
  forEachInnerStep([&](uint32_t from, const ThreadRoles::Role &, uint32_t to) { next[from].push_back(to); });
  std::vector<uint32_t> component = strongComponents(next);
  std::map<uint32_t, llvm::BitVector> moves; // The threads that move in each SCC with a cycle.
  forEachInnerStep([&](uint32_t from, const ThreadRoles::Role &role, uint32_t to) {
    if (component[from] == component[to])
      moves[component[from]] |= role.moves;
  });
  std::map<uint32_t, std::vector<Pair>> members;
  for (auto [pair, number] : llvm::zip(pairs, component))
    members[number].push_back(pair);
  for (const auto &[number, moving] : moves) {
    std::vector<Pair> harmless;
    llvm::BitVector starving(threadCount, true);
    for (Pair pair : members[number]) {
      llvm::BitVector due;
      for (const Transition &t : lts.successors(pair.state))
        due |= roleOf[t.action].due;
      starving &= due.reset(moving);
      if (!due.anyCommon(strong))
        harmless.push_back(pair);
    }
    if (starving.none() && letsUntilsArrive(harmless) &&
        (harmless.size() == members[number].size() || hasStronglyFairRun(harmless)))
      return true;
  }
  return false;
}

std::optional<bool> FairRuns::allSatisfy() {
  struct Visit {
    uint32_t mark;
    size_t firstPending;
  };
  std::vector<Visit> path;
  std::vector<Pair> open, pending{{Lts::initial(), 0}};
  std::vector<uint32_t> roots;
  for (uint64_t count = 0; !path.empty() || !pending.empty(); ++count) {
    if (count % 65536 == 0 && budget.exceeded() != Budget::Limit::None)
      return std::nullopt;
    if (!path.empty() && path.back().firstPending == pending.size()) {
      uint32_t mark = path.back().mark;
      path.pop_back();
      if (roots.back() != mark)
        continue;
      roots.pop_back();
      if (hasFairRun(llvm::ArrayRef(open).drop_front(mark - 1)))
        return false;
      for (; open.size() >= mark; open.pop_back())
        markOf(open.back()) = Finished;
      continue;
    }
    Pair pair = pending.back();
    pending.pop_back();
    if (!prepare(pair.atom))
      return std::nullopt;
    uint32_t &mark = markOf(pair);
    if (mark == Unseen) {
      open.push_back(pair);
      mark = open.size();
      roots.push_back(mark);
      path.push_back({mark, pending.size()});
      forEachStep(pair, [&](const ThreadRoles::Role &, Pair to) { pending.push_back(to); });
    }
    while (roots.back() > mark)
      roots.pop_back();
  }
  return true;
}

bool isPlainGraph(const Network &network) {
  return network.components.size() == 1 && !network.priority && !network.observer &&
         !network.components.front().lts->hasError();
}

std::optional<bool> holdsOnFairRuns(const Network &network, const ThreadRoles &threads, const FlatFormula &formula,
                                    const RunGraph &anything, const ValuedRuns &valued, const Budget &budget) {
  return FairRuns(network, threads, formula, anything, valued, budget).allSatisfy();
}

} // namespace tenon
