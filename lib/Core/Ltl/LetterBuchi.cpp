//===- LetterBuchi.cpp - Büchi automata over letters ----------------------===//

#include "LetterBuchi.h"

#include "tenon/Support/Tuning.h"

#include "llvm/ADT/STLExtras.h"

#include <algorithm>
#include <map>

using namespace llvm;

namespace tenon {

void LetterBuchi::sortRow(StateId s) {
  llvm::sort(rows[s]);
  rows[s].erase(std::unique(rows[s].begin(), rows[s].end()), rows[s].end());
}

Components LetterBuchi::components() const {
  return findComponents(size(), [this](uint32_t node, size_t i) -> std::optional<uint32_t> {
    return i < rows[node].size() ? std::optional<uint32_t>(rows[node][i].target) : std::nullopt;
  });
}

//===----------------------------------------------------------------------===//
// Trimming
//===----------------------------------------------------------------------===//

/// Keeps the states with a new number, in the order of `order`.
static void renumber(LetterBuchi &automaton, const std::vector<StateId> &order) {
  std::vector<StateId> numbers(automaton.size(), ErrorState);
  for (StateId i = 0; i < order.size(); ++i)
    numbers[order[i]] = i;
  LetterBuchi result;
  result.letterCount = automaton.letterCount;
  for (StateId old : order) {
    StateId s = result.addState(automaton.accepting[old]);
    for (const LetterBuchi::Edge &e : automaton.rows[old])
      if (numbers[e.target] != ErrorState)
        result.rows[s].push_back({e.letter, numbers[e.target]});
    result.sortRow(s);
  }
  automaton = std::move(result);
}

static void cleanMarks(LetterBuchi &automaton, const Components &components) {
  // Components without an accepting state stay; accepting ones all of whose cycles are accepting become so as a whole.
  LetterBuchi rejecting;
  rejecting.letterCount = automaton.letterCount;
  for (StateId s = 0; s < automaton.size(); ++s) {
    rejecting.addState(false);
    for (const LetterBuchi::Edge &e : automaton.rows[s])
      if (!automaton.accepting[s] && !automaton.accepting[e.target] &&
          components.componentOfNode[s] == components.componentOfNode[e.target])
        rejecting.rows[s].push_back(e);
  }
  Components cycles = rejecting.components();
  std::vector<bool> hasRejectingCycle(components.count(), false), hasAccepting(components.count(), false);
  for (StateId s = 0; s < automaton.size(); ++s) {
    if (!cycles.isTrivial[cycles.componentOfNode[s]])
      hasRejectingCycle[components.componentOfNode[s]] = true;
    if (automaton.accepting[s])
      hasAccepting[components.componentOfNode[s]] = true;
  }
  std::map<std::vector<LetterBuchi::Edge>, bool> marks;
  for (StateId s = 0; s < automaton.size(); ++s) {
    uint32_t component = components.componentOfNode[s];
    if (components.isTrivial[component])
      automaton.accepting[s] = false;
    else if (hasAccepting[component] && !hasRejectingCycle[component])
      automaton.accepting[s] = true;
    if (!components.isTrivial[component])
      marks.try_emplace(automaton.rows[s], automaton.accepting[s]);
  }
  for (StateId s = 0; s < automaton.size(); ++s)
    if (components.isTrivial[components.componentOfNode[s]])
      if (auto twin = marks.find(automaton.rows[s]); twin != marks.end())
        automaton.accepting[s] = twin->second;
}

void trim(LetterBuchi &automaton) {
  Components components = automaton.components();
  // Components come in an order in which successors are first.
  std::vector<bool> useful(components.count(), false);
  for (StateId s = 0; s < automaton.size(); ++s)
    if (automaton.accepting[s] && !components.isTrivial[components.componentOfNode[s]])
      useful[components.componentOfNode[s]] = true;
  std::vector<std::vector<StateId>> members(components.count());
  for (StateId s = 0; s < automaton.size(); ++s)
    members[components.componentOfNode[s]].push_back(s);
  for (uint32_t c = 0; c < components.count(); ++c)
    for (StateId s : members[c])
      for (const LetterBuchi::Edge &e : automaton.rows[s])
        if (useful[components.componentOfNode[e.target]])
          useful[c] = true;
  std::vector<StateId> order{0};
  std::vector<bool> seen(automaton.size(), false);
  seen[0] = true;
  for (size_t i = 0; i < order.size(); ++i)
    for (const LetterBuchi::Edge &e : automaton.rows[order[i]])
      if (!seen[e.target] && useful[components.componentOfNode[e.target]]) {
        seen[e.target] = true;
        order.push_back(e.target);
      }
  renumber(automaton, order);
  cleanMarks(automaton, automaton.components());
}

//===----------------------------------------------------------------------===//
// Bisimulation
//===----------------------------------------------------------------------===//

/// The quotient; a block accepts if one of its members does. Keeps state 0 first.
static void quotient(LetterBuchi &automaton, const std::vector<uint32_t> &blockOf, uint32_t blockCount) {
  LetterBuchi result;
  result.letterCount = automaton.letterCount;
  std::vector<StateId> numbers(blockCount, ErrorState);
  for (StateId s = 0; s < automaton.size(); ++s)
    if (numbers[blockOf[s]] == ErrorState)
      numbers[blockOf[s]] = result.addState(false);
  for (StateId s = 0; s < automaton.size(); ++s) {
    StateId block = numbers[blockOf[s]];
    if (automaton.accepting[s])
      result.accepting[block] = true;
    for (const LetterBuchi::Edge &e : automaton.rows[s])
      result.rows[block].push_back({e.letter, numbers[blockOf[e.target]]});
  }
  for (StateId s = 0; s < result.size(); ++s)
    result.sortRow(s);
  automaton = std::move(result);
}

void reduceByBisimulation(LetterBuchi &automaton) {
  for (StateId before = ~StateId(0); automaton.size() < before;) {
    trim(automaton);
    before = automaton.size();
    std::vector<uint32_t> blockOf(automaton.accepting.begin(), automaton.accepting.end());
    uint32_t blocks = refineBlocks(automaton.rows, blockOf);
    if (blocks < automaton.size())
      quotient(automaton, blockOf, blocks);
  }
  trim(automaton);
}

//===----------------------------------------------------------------------===//
// Simulation
//===----------------------------------------------------------------------===//

/// The rows of the greatest direct simulation: bit q of row p if q simulates p. Nullopt when the budget ends.
static std::optional<std::vector<BitVector>> directSimulation(const LetterBuchi &automaton, const Budget &budget) {
  StateId n = automaton.size();
  std::vector<BitVector> simulatedBy(n, BitVector(n, true));
  for (StateId p = 0; p < n; ++p)
    for (StateId q = 0; q < n; ++q)
      if (automaton.accepting[p] && !automaton.accepting[q])
        simulatedBy[p].reset(q);
  auto simulates = [&](StateId p, StateId q) {
    const auto &answers = automaton.rows[q];
    size_t first = 0;
    for (const LetterBuchi::Edge &move : automaton.rows[p]) {
      while (first < answers.size() && answers[first].letter < move.letter)
        ++first;
      bool answered = false;
      for (size_t i = first; i < answers.size() && answers[i].letter == move.letter && !answered; ++i)
        answered = simulatedBy[move.target][answers[i].target];
      if (!answered)
        return false;
    }
    return true;
  };
  for (bool changed = true; changed;) {
    changed = false;
    for (StateId p = 0; p < n; ++p) {
      if (p % 64 == 0 && budget.exceeded() != Budget::Limit::None)
        return std::nullopt;
      for (int q = simulatedBy[p].find_first(); q >= 0; q = simulatedBy[p].find_next(static_cast<unsigned>(q)))
        if (p != StateId(q) && !simulates(p, StateId(q))) {
          simulatedBy[p].reset(static_cast<unsigned>(q));
          changed = true;
        }
    }
  }
  return simulatedBy;
}

bool reduceBySimulation(LetterBuchi &automaton, const Budget &budget) {
  for (StateId before = ~StateId(0); automaton.size() < before;) {
    reduceByBisimulation(automaton);
    before = automaton.size();
    uint64_t edges = 0;
    for (const auto &row : automaton.rows)
      edges += row.size();
    if (edges * automaton.size() > tuning::MaxBuchiSimulationSize)
      return true;
    std::optional<std::vector<BitVector>> simulatedBy = directSimulation(automaton, budget);
    if (!simulatedBy)
      return false;
    std::vector<uint32_t> blockOf(automaton.size());
    for (StateId s = 0; s < automaton.size(); ++s) {
      blockOf[s] = s;
      for (StateId earlier = 0; earlier < s && blockOf[s] == s; ++earlier)
        if ((*simulatedBy)[s][earlier] && (*simulatedBy)[earlier][s])
          blockOf[s] = earlier;
    }
    for (StateId s = 0; s < automaton.size(); ++s) {
      std::vector<LetterBuchi::Edge> kept;
      for (const LetterBuchi::Edge &e : automaton.rows[s])
        if (none_of(automaton.rows[s], [&](const LetterBuchi::Edge &better) {
              return better.letter == e.letter && blockOf[better.target] != blockOf[e.target] &&
                     (*simulatedBy)[e.target][better.target];
            }))
          kept.push_back(e);
      automaton.rows[s] = std::move(kept);
    }
    quotient(automaton, blockOf, automaton.size());
  }
  return true;
}

//===----------------------------------------------------------------------===//
// Labels
//===----------------------------------------------------------------------===//

BuchiAutomaton toBuchiAutomaton(const LetterBuchi &automaton, const std::shared_ptr<LabelTable> &table,
                                function_ref<ArrayRef<LabelId>(Letter)> labels) {
  // A letter makes a difference if some state's targets are not those of OtherLetter.
  auto targets = [](const std::vector<LetterBuchi::Edge> &row, Letter letter) {
    SmallVector<StateId, 4> result;
    auto edge = llvm::lower_bound(row, LetterBuchi::Edge{letter, 0});
    for (; edge != row.end() && edge->letter == letter; ++edge)
      result.push_back(edge->target);
    return result;
  };
  std::vector<bool> kept(automaton.letterCount, false);
  std::vector<LabelId> alphabetLabels;
  for (Letter letter = OtherLetter + 1; letter < automaton.letterCount; ++letter) {
    kept[letter] =
        any_of(automaton.rows, [&](const auto &row) { return targets(row, letter) != targets(row, OtherLetter); });
    if (kept[letter])
      append_range(alphabetLabels, labels(letter));
  }
  Alphabet alphabet(table, std::move(alphabetLabels));
  LtsBuilder builder(alphabet);
  builder.reserveStates(automaton.size());
  for (StateId s = 0; s < automaton.size(); ++s)
    for (const LetterBuchi::Edge &e : automaton.rows[s]) {
      if (e.letter == OtherLetter)
        builder.addAction(s, TauAction, e.target);
      else if (kept[e.letter])
        for (LabelId label : labels(e.letter))
          builder.addAction(s, *alphabet.find(label), e.target);
    }
  return {builder.build("", LtsBuilder::Keep::All), automaton.accepting};
}

} // namespace tenon
