//===- Buchi.cpp - Temporal formulas to Büchi automata --------------------===//

#include "tenon/Core/Ltl/Buchi.h"
#include "LetterBuchi.h"
#include "tenon/Core/Ltl/FluentValuations.h"
#include "tenon/Core/Ltl/Tableau.h"

#include "llvm/ADT/STLExtras.h"

#include "tenon/Support/StrongComponents.h"
#include <algorithm>
#include <map>

using namespace llvm;

namespace tenon {

namespace {

/// A transition-based generalized Büchi automaton. Instead of the sets of marks that a transition has it keeps those
/// that it lacks, one for each until that is carried on: a run accepts if each until is infinitely often not pending.
struct GeneralizedAutomaton {
  struct Edge {
    Letter letter;
    StateId target;
    Tableau::PendingId pending;
    friend auto operator<=>(const Edge &, const Edge &) = default;
  };
  std::vector<std::vector<Edge>> rows;
  std::vector<LtlClause> pendingSets;

  uint32_t size() const { return static_cast<uint32_t>(rows.size()); }
  Components components() const {
    return findComponents(size(), [this](uint32_t node, size_t i) -> std::optional<uint32_t> {
      return i < rows[node].size() ? std::optional<uint32_t>(rows[node][i].target) : std::nullopt;
    });
  }
  void reduceByBisimulation();
};

void GeneralizedAutomaton::reduceByBisimulation() {
  std::vector<uint32_t> blockOf(size(), 0);
  if (refineBlocks(rows, blockOf) == size())
    return;
  // Blocks are numbered in the order of their least states: the initial state stays first.
  std::vector<std::vector<Edge>> quotient;
  for (StateId s = 0; s < size(); ++s)
    if (blockOf[s] == quotient.size())
      quotient.push_back(toBlocks(std::move(rows[s]), blockOf));
  rows = std::move(quotient);
}

//===----------------------------------------------------------------------===//
// Formula to generalized automaton
//===----------------------------------------------------------------------===//

/// Nullopt when the budget ends.
std::optional<GeneralizedAutomaton> wholeTableau(const LtlPool &pool, LtlId formula, FluentValuations *possible,
                                                 bool acceptsStrays, const Budget &budget) {
  Tableau tableau(pool, formula, budget);
  GeneralizedAutomaton result;
  for (StateId s = 0; s < tableau.size(); ++s) {
    if (s % 64 == 0 && budget.exceeded() != Budget::Limit::None)
      return std::nullopt;
    BitVector support = tableau.support(s);
    std::vector<GeneralizedAutomaton::Edge> row;
    for (Letter letter = 0; letter < pool.alphabet().size(); ++letter) {
      BitVector values = tableau.valuesAfter(s, letter);
      std::optional<std::vector<Tableau::Edge>> edges(std::in_place);
      if (!possible || possible->hasMatchingValuation(values, support))
        edges = tableau.edges(s, letter, values);
      else if (acceptsStrays)
        edges->push_back(tableau.edgeAcceptingAll());
      if (!edges)
        return std::nullopt;
      for (Tableau::Edge edge : *edges)
        row.push_back({letter, edge.target, edge.pendingSetId});
    }
    llvm::sort(row);
    row.erase(std::unique(row.begin(), row.end()), row.end());
    result.rows.push_back(std::move(row));
  }
  result.pendingSets = tableau.pendingSets();
  result.reduceByBisimulation();
  return result;
}

//===----------------------------------------------------------------------===//
// Generalized automaton to Büchi automaton
//===----------------------------------------------------------------------===//

/// Counts the untils that have been fulfilled since the last accepting state, in each component only those that
/// are ever pending there.
class Degeneralization {
public:
  explicit Degeneralization(const GeneralizedAutomaton &automaton)
      : automaton(automaton), components(automaton.components()) {
    findUntils();
    findEntryLevels();
  }
  std::optional<LetterBuchi> run(unsigned letterCount, const Budget &budget);

private:
  using Edge = GeneralizedAutomaton::Edge;
  void findUntils();
  void findEntryLevels();
  bool isPending(const Edge &edge, LtlId until) const {
    return is_contained(automaton.pendingSets[edge.pending], until);
  }
  bool staysInside(StateId from, const Edge &edge) const {
    return components.componentOfNode[from] == components.componentOfNode[edge.target];
  }
  bool isAccepting(StateId s) const { return acceptingComponent[components.componentOfNode[s]]; }
  unsigned topLevel(StateId s) const { return static_cast<unsigned>(untils[components.componentOfNode[s]].size()); }
  unsigned nextLevel(StateId from, unsigned level, const Edge &edge) const;
  StateId number(StateId state, unsigned level);

  const GeneralizedAutomaton &automaton;
  Components components;
  std::vector<LtlClause> untils; ///< For each component, those pending on one of its transitions.
  std::vector<bool> acceptingComponent;
  std::vector<bool> entersAtTop; ///< For each state.
  std::map<std::pair<StateId, unsigned>, StateId> numbers;
  std::vector<std::pair<StateId, unsigned>> states;
  LetterBuchi result;
};

void Degeneralization::findUntils() {
  std::vector<LtlClause> alwaysPending(components.count());
  std::vector<bool> hasEdge(components.count(), false);
  untils.resize(components.count());
  for (StateId s = 0; s < automaton.size(); ++s)
    for (const Edge &edge : automaton.rows[s]) {
      if (!staysInside(s, edge))
        continue;
      uint32_t c = components.componentOfNode[s];
      const LtlClause &pending = automaton.pendingSets[edge.pending];
      LtlClause both, common;
      std::set_union(untils[c].begin(), untils[c].end(), pending.begin(), pending.end(), std::back_inserter(both));
      untils[c] = std::move(both);
      if (!hasEdge[c]) {
        alwaysPending[c] = pending;
        hasEdge[c] = true;
        continue;
      }
      std::set_intersection(alwaysPending[c].begin(), alwaysPending[c].end(), pending.begin(), pending.end(),
                            std::back_inserter(common));
      alwaysPending[c] = std::move(common);
    }
  acceptingComponent.resize(components.count());
  for (uint32_t c = 0; c < components.count(); ++c)
    acceptingComponent[c] = hasEdge[c] && alwaysPending[c].empty();
}

/// A state that a transition with nothing pending leads to is entered as accepting: it will be needed as such.
void Degeneralization::findEntryLevels() {
  entersAtTop.assign(automaton.size(), false);
  for (StateId s = 0; s < automaton.size(); ++s)
    for (const Edge &edge : automaton.rows[s])
      if (staysInside(s, edge) && automaton.pendingSets[edge.pending].empty())
        entersAtTop[edge.target] = true;
}

unsigned Degeneralization::nextLevel(StateId from, unsigned level, const Edge &edge) const {
  if (!isAccepting(edge.target))
    return 0;
  unsigned top = topLevel(edge.target);
  if (!staysInside(from, edge))
    return entersAtTop[edge.target] ? top : 0;
  if (level == top)
    level = 0;
  const LtlClause &order = untils[components.componentOfNode[from]];
  while (level < top && !isPending(edge, order[level]))
    ++level;
  return level;
}

StateId Degeneralization::number(StateId state, unsigned level) {
  auto [entry, isNew] = numbers.try_emplace({state, level}, static_cast<StateId>(states.size()));
  if (isNew) {
    states.push_back({state, level});
    result.addState(isAccepting(state) && level == topLevel(state));
  }
  return entry->second;
}

std::optional<LetterBuchi> Degeneralization::run(unsigned letterCount, const Budget &budget) {
  result.letterCount = letterCount;
  number(0, isAccepting(0) && entersAtTop[0] ? topLevel(0) : 0);
  for (StateId s = 0; s < states.size(); ++s) {
    if (s % 256 == 0 && budget.exceeded() != Budget::Limit::None)
      return std::nullopt;
    auto [state, level] = states[s];
    for (const Edge &edge : automaton.rows[state]) {
      StateId target = number(edge.target, nextLevel(state, level, edge));
      result.rows[s].push_back({edge.letter, target});
    }
    result.sortRow(s);
  }
  return std::move(result);
}

} // namespace

std::optional<BuchiAutomaton> buchiAutomaton(const FluentTable &model, const TemporalFormula &formula,
                                             const Budget &budget, const BuchiOptions &options) {
  return buchiAutomaton(model, formula, budget, options, nullptr, false);
}

std::optional<BuchiAutomaton> buchiAutomaton(const FluentTable &model, const TemporalFormula &formula,
                                             const Budget &budget, const BuchiOptions &options,
                                             FluentValuations *possible, bool acceptsStrays) {
  StepAlphabet steps(model, formula, options.occurring);
  LtlPool pool(steps);
  LtlId root = pool.normalize(formula, options.negate);
  std::optional<GeneralizedAutomaton> generalized = wholeTableau(pool, root, possible, acceptsStrays, budget);
  if (!generalized)
    return std::nullopt;
  std::optional<LetterBuchi> automaton = Degeneralization(*generalized).run(steps.size(), budget);
  if (!automaton || !reduceBySimulation(*automaton, budget))
    return std::nullopt;
  return toBuchiAutomaton(*automaton, model.labels, [&](Letter letter) { return steps.labels(letter); });
}

std::optional<bool> acceptAlike(const BuchiAutomaton &first, const BuchiAutomaton &second, const Budget &budget) {
  struct Move {
    uint32_t target;
    unsigned accepted; ///< A bit for each automaton that takes a step from an accepting state.
  };
  const Alphabet &seen = first.lts.alphabet(), &others = second.lts.alphabet();
  std::vector<std::pair<StateId, StateId>> pairs{{0, 0}};
  llvm::DenseMap<std::pair<StateId, StateId>, uint32_t> numbers{{pairs.front(), 0}};
  std::vector<std::vector<Move>> moves;
  auto add = [&](StateId p, StateId q, unsigned accepted) {
    auto [entry, isNew] = numbers.try_emplace({p, q}, pairs.size());
    if (isNew)
      pairs.emplace_back(p, q);
    moves.back().push_back({entry->second, accepted});
  };
  while (moves.size() < pairs.size()) {
    if (moves.size() % 1024 == 1023 && budget.exceeded() != Budget::Limit::None)
      return std::nullopt;
    auto [p, q] = pairs[moves.size()];
    moves.emplace_back();
    unsigned byFirst = first.accepting[p] ? 1 : 0, bySecond = second.accepting[q] ? 2 : 0;
    for (const Transition &t : first.lts.successors(p))
      if (t.action == TauAction)
        add(t.target, q, byFirst);
      else
        for (const Transition &u : second.lts.successors(q, others.find(seen.label(t.action)).value_or(TauAction)))
          add(t.target, u.target, byFirst | bySecond);
    for (const Transition &u : second.lts.successors(q))
      if (u.action == TauAction || !seen.contains(others.label(u.action)))
        add(p, u.target, bySecond);
  }
  Components components = findComponents(pairs.size(), [&](uint32_t node, size_t i) {
    return i < moves[node].size() ? std::optional(moves[node][i].target) : std::nullopt;
  });
  std::vector<unsigned> accepted(components.count());
  for (auto [node, row] : llvm::enumerate(moves))
    for (const Move &move : row)
      if (components.componentOfNode[node] == components.componentOfNode[move.target])
        accepted[components.componentOfNode[node]] |= move.accepted;
  return llvm::is_contained(accepted, 3U);
}

} // namespace tenon
