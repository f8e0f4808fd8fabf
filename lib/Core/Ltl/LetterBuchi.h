//===- LetterBuchi.h - Büchi automata over letters ------------------------===//
//
// What the translations work on: labels that behave alike are one letter.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_CORE_LTL_LETTERBUCHI_H
#define TENON_LIB_CORE_LTL_LETTERBUCHI_H

#include "tenon/Core/Ltl/Buchi.h"
#include "tenon/Core/Ltl/Ltl.h"
#include "tenon/Support/StrongComponents.h"

#include "llvm/ADT/STLFunctionalExtras.h"

#include <map>

namespace tenon {

struct LetterBuchi {
  struct Edge {
    Letter letter;
    StateId target;
    friend auto operator<=>(const Edge &, const Edge &) = default;
  };
  unsigned letterCount = 1;
  std::vector<std::vector<Edge>> rows; ///< Sorted, without duplicates. The initial state is 0.
  std::vector<bool> accepting;

  StateId size() const { return static_cast<StateId>(rows.size()); }
  StateId addState(bool isAccepting) {
    rows.emplace_back();
    accepting.push_back(isAccepting);
    return size() - 1;
  }
  void sortRow(StateId s);
  Components components() const;
};

/// The edges of a row with blocks for their targets, sorted and without duplicates.
template <typename Edge> std::vector<Edge> toBlocks(std::vector<Edge> row, const std::vector<uint32_t> &blockOf) {
  for (Edge &e : row)
    e.target = blockOf[e.target];
  llvm::sort(row);
  row.erase(llvm::unique(row), row.end());
  return row;
}

/// Refines the blocks of states to bisimilarity, and returns how many there are. They are numbered in the order of
/// their least states.
template <typename Edge>
uint32_t refineBlocks(const std::vector<std::vector<Edge>> &rows, std::vector<uint32_t> &blockOf) {
  for (uint32_t blockCount = 0;;) {
    std::map<std::pair<uint32_t, std::vector<Edge>>, uint32_t> signatures;
    std::vector<uint32_t> refined(rows.size());
    for (StateId s = 0; s < rows.size(); ++s) {
      auto number = static_cast<uint32_t>(signatures.size());
      refined[s] = signatures.try_emplace({blockOf[s], toBlocks(rows[s], blockOf)}, number).first->second;
    }
    blockOf = std::move(refined);
    if (signatures.size() == blockCount)
      return blockCount;
    blockCount = static_cast<uint32_t>(signatures.size());
  }
}

/// Keeps the reachable states from which an accepting cycle can be reached, and the initial state; numbers them breadth
/// first. Marks are changed where they do not matter: none where no accepting cycle is, all in components all of whose
/// cycles are accepting, and for states without a cycle such that they equal another state if possible.
void trim(LetterBuchi &automaton);

/// The quotient by bisimilarity, trimmed. Preserves determinism and completeness, except that a state that accepts
/// nothing may be missing.
void reduceByBisimulation(LetterBuchi &automaton);

/// The quotient by direct simulation, without transitions to states that a sibling simulates (Somenzi and Bloem, 2000,
/// §5); only by bisimilarity where it is too large for the quadratic algorithm. False when the budget ends.
bool reduceBySimulation(LetterBuchi &automaton, const Budget &budget);

/// In terms of labels: `labels(letter)` are those of a letter; letters that behave like OtherLetter are left out.
BuchiAutomaton toBuchiAutomaton(const LetterBuchi &automaton, const std::shared_ptr<LabelTable> &table,
                                llvm::function_ref<llvm::ArrayRef<LabelId>(Letter)> labels);

} // namespace tenon

#endif // TENON_LIB_CORE_LTL_LETTERBUCHI_H
