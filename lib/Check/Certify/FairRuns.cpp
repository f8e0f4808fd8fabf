//===- FairRuns.cpp - The weakly fair runs of one transition system -------===//

#include "FairRuns.h"

#include "tenon/Support/Tuning.h"

#include "llvm/ADT/STLExtras.h"

namespace tenon {

namespace {

class FairRuns {
public:
  FairRuns(const Network &network, const ThreadRoles &threads, const FlatFormula &formula,
           const RunGraph &universalGraph, const ValuedRuns &valued, const Budget &budget);

  std::optional<bool> allSatisfyFormula();

private:
  /// A node of `universalGraph` with a truth value for each subformula. Tableau state 0 is the start, and its
  /// successors are those in which the whole formula is false.
  struct TableauState {
    uint32_t node;
    FlatFormula::Values subformulaValues;
    Rows successorsByLetter = {}; ///< The successor tableau states for each letter.
    /// For each LTS state paired with this tableau state: Unseen, Finished, or its 1-based position on the SCC stack.
    std::vector<uint32_t> dfsMarks = {};
  };
  struct ProductState {
    StateId state;
    uint32_t tableauState;
  };
  static constexpr uint32_t Unseen = 0, Finished = UINT32_MAX;

  bool prepareTableauState(uint32_t number);
  void forEachStep(ProductState from, llvm::function_ref<void(const ThreadRoles::Role &, ProductState)> visit) const;
  uint32_t &markOf(ProductState pair) { return tableauStates[pair.tableauState].dfsMarks[pair.state]; }
  bool hasFairRun(llvm::ArrayRef<ProductState> component);
  bool hasStronglyFairRun(llvm::ArrayRef<ProductState> pairs);
  bool fulfillsAllUntils(llvm::ArrayRef<ProductState> component) const;

  const Lts &lts;
  const FlatFormula &formula;
  const RunGraph &universalGraph;
  const Budget &budget;
  unsigned threadCount;
  llvm::BitVector stronglyFairThreads;
  std::map<LabelId, size_t> letterOfLabel{{LabelTable::Tau, 0}};
  std::vector<size_t> letterOfAction;                ///< Letter 0 is for all labels that the formula does not name.
  std::vector<ThreadRoles::Role> threadRoleOfAction; ///< For each action, the threads that it moves and enables.
  std::vector<TableauState> tableauStates;
  Rows tableauStatesOfNode; ///< The tableau states for each node of `universalGraph`.
  uint64_t markCount = 0;
};

} // namespace

FairRuns::FairRuns(const Network &network, const ThreadRoles &threads, const FlatFormula &formula,
                   const RunGraph &universalGraph, const ValuedRuns &valued, const Budget &budget)
    : lts(*network.components.front().lts), formula(formula), universalGraph(universalGraph), budget(budget),
      threadCount(threads.names.size()), stronglyFairThreads(threads.stronglyFairThreads),
      tableauStatesOfNode(universalGraph.next.size()) {
  for (LabelId label : formula.labels())
    letterOfLabel.emplace(label, letterOfLabel.size());
  for (Action action = 0; action <= lts.alphabet().size(); ++action) {
    LabelId rule = action == TauAction ? LabelTable::Tau : lts.alphabet().label(action);
    auto letter = letterOfLabel.find(network.visibleLabelOf(rule));
    letterOfAction.push_back(letter == letterOfLabel.end() ? 0 : letter->second);
    threadRoleOfAction.push_back(threads.roleOfRule.lookup(rule));
  }
  tableauStates.push_back({0, {}});
  std::map<Position, std::set<FlatFormula::Values>> possible = valued.possibleValues();
  for (uint32_t node = 1; node < universalGraph.next.size(); ++node)
    for (const FlatFormula::Values &values : possible[universalGraph.positions[node]]) {
      tableauStatesOfNode[node].push_back(tableauStates.size());
      tableauStates.push_back({node, values});
    }
}

/// Builds the successor table and the marks of a tableau state when it is first reached. Returns false if memory is
/// short.
bool FairRuns::prepareTableauState(uint32_t number) {
  TableauState &atom = tableauStates[number];
  if (!atom.dfsMarks.empty())
    return true;
  markCount += lts.stateCount();
  if (markCount > tuning::MaxFairRunCertifierPairs || !budget.allows(lts.stateCount() * sizeof(uint32_t)))
    return false;
  atom.dfsMarks.resize(lts.stateCount(), Unseen);
  atom.successorsByLetter.resize(letterOfLabel.size());
  for (uint32_t node : universalGraph.next[atom.node])
    for (uint32_t after : tableauStatesOfNode[node])
      if (number == 0 ? !tableauStates[after].subformulaValues.back()
                      : ValuedRuns::agree(formula, atom.subformulaValues, tableauStates[after].subformulaValues))
        atom.successorsByLetter[letterOfLabel.at(universalGraph.positions[node].label)].push_back(after);
  return true;
}

/// Visits the successors of a product state. An LTS state without transitions gets a silent self-loop.
void FairRuns::forEachStep(ProductState from,
                           llvm::function_ref<void(const ThreadRoles::Role &, ProductState)> visit) const {
  const Rows &next = tableauStates[from.tableauState].successorsByLetter;
  for (const Transition &t : lts.successors(from.state))
    for (uint32_t atom : next[letterOfAction[t.action]])
      visit(threadRoleOfAction[t.action], {t.target, atom});
  if (lts.successors(from.state).empty())
    for (uint32_t atom : next.front())
      visit({}, {from.state, atom});
}

/// Whether a run can stay in an SCC so that every until is fulfilled, and no thread waits forever. Each step from the
/// SCC must stay inside it, or lead to a product state that is marked Finished.
bool FairRuns::hasFairRun(llvm::ArrayRef<ProductState> component) {
  if (component.front().tableauState == 0 || !fulfillsAllUntils(component))
    return false;
  bool hasCycle = false;
  llvm::BitVector starving(threadCount, true), due(threadCount);
  for (ProductState pair : component) {
    forEachStep(pair, [&](const ThreadRoles::Role &role, ProductState to) {
      if (markOf(to) == Finished)
        return;
      hasCycle = true;
      starving.reset(role.movingThreads);
    });
    due.reset();
    for (const Transition &t : lts.successors(pair.state))
      due |= threadRoleOfAction[t.action].enabledThreads;
    starving &= due;
  }
  return hasCycle && starving.none() && (stronglyFairThreads.none() || hasStronglyFairRun(component));
}

bool FairRuns::fulfillsAllUntils(llvm::ArrayRef<ProductState> component) const {
  for (size_t i = 0; i < formula.size(); ++i) {
    auto keeps = [&](ProductState pair) {
      const FlatFormula::Values &values = tableauStates[pair.tableauState].subformulaValues;
      return values[i] == formula.isNegated(i) || formula.arrives(i, values);
    };
    if (formula.isUntil(i) && llvm::none_of(component, keeps))
      return false;
  }
  return true;
}

/// Like hasFairRun(), but for any set of product states, and with strong fairness. A run that never moves a strongly
/// fair thread must eventually stay in states where that thread is disabled.
bool FairRuns::hasStronglyFairRun(llvm::ArrayRef<ProductState> pairs) {
  std::map<std::pair<StateId, uint32_t>, uint32_t> numbers;
  for (ProductState pair : pairs)
    numbers.try_emplace({pair.state, pair.tableauState}, numbers.size());
  auto forEachInnerStep = [&](llvm::function_ref<void(uint32_t, const ThreadRoles::Role &, uint32_t)> visit) {
    for (uint32_t from = 0; from < pairs.size(); ++from)
      forEachStep(pairs[from], [&](const ThreadRoles::Role &role, ProductState to) {
        if (auto known = numbers.find({to.state, to.tableauState}); known != numbers.end())
          visit(from, role, known->second);
      });
  };
  Rows next(pairs.size());
  forEachInnerStep([&](uint32_t from, const ThreadRoles::Role &, uint32_t to) { next[from].push_back(to); });
  std::vector<uint32_t> component = strongComponents(next);
  std::map<uint32_t, llvm::BitVector> moves; // The threads that move in each SCC with a cycle.
  forEachInnerStep([&](uint32_t from, const ThreadRoles::Role &role, uint32_t to) {
    if (component[from] == component[to])
      moves[component[from]] |= role.movingThreads;
  });
  std::map<uint32_t, std::vector<ProductState>> members;
  for (auto [pair, number] : llvm::zip(pairs, component))
    members[number].push_back(pair);
  for (const auto &[number, moving] : moves) {
    std::vector<ProductState> harmless;
    llvm::BitVector starving(threadCount, true);
    for (ProductState pair : members[number]) {
      llvm::BitVector due;
      for (const Transition &t : lts.successors(pair.state))
        due |= threadRoleOfAction[t.action].enabledThreads;
      starving &= due.reset(moving);
      if (!due.anyCommon(stronglyFairThreads))
        harmless.push_back(pair);
    }
    if (starving.none() && fulfillsAllUntils(harmless) &&
        (harmless.size() == members[number].size() || hasStronglyFairRun(harmless)))
      return true;
  }
  return false;
}

std::optional<bool> FairRuns::allSatisfyFormula() {
  struct DfsFrame {
    uint32_t mark;
    size_t firstPending;
  };
  std::vector<DfsFrame> path;
  std::vector<ProductState> open, pending{{Lts::initial(), 0}};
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
    ProductState pair = pending.back();
    pending.pop_back();
    if (!prepareTableauState(pair.tableauState))
      return std::nullopt;
    uint32_t &mark = markOf(pair);
    if (mark == Unseen) {
      open.push_back(pair);
      mark = open.size();
      roots.push_back(mark);
      path.push_back({mark, pending.size()});
      forEachStep(pair, [&](const ThreadRoles::Role &, ProductState to) { pending.push_back(to); });
    }
    while (roots.back() > mark)
      roots.pop_back();
  }
  return true;
}

bool isSingleErrorFreeLts(const Network &network) {
  return network.components.size() == 1 && !network.priority && !network.observer &&
         !network.components.front().lts->hasError();
}

std::optional<bool> holdsOnFairRuns(const Network &network, const ThreadRoles &threads, const FlatFormula &formula,
                                    const RunGraph &universalGraph, const ValuedRuns &valued, const Budget &budget) {
  return FairRuns(network, threads, formula, universalGraph, valued, budget).allSatisfyFormula();
}

} // namespace tenon
