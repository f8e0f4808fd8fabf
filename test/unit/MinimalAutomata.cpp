//===- MinimalAutomata.cpp - What learned automata are compared with ------===//

#include "MinimalAutomata.h"

#include "llvm/ADT/DenseMap.h"
#include "llvm/ADT/STLExtras.h"

#include <map>

using namespace llvm;

namespace tenon {

llvm::Expected<TreeDfa> explicitAutomaton(TreeRecognizer &source, uint32_t letters, const Budget &budget) {
  std::vector<uint32_t> states{source.initial()};
  llvm::DenseMap<uint32_t, uint32_t> numbers{{states.front(), 0}};
  auto number = [&](uint32_t state) {
    auto [place, isNew] = numbers.try_emplace(state, static_cast<uint32_t>(states.size()));
    if (isNew)
      states.push_back(state);
    return place->second;
  };
  TreeDfa result;
  result.letters = letters;
  for (uint32_t i = 0; i < states.size(); ++i) {
    if (Budget::Limit limit = budget.exceeded(); limit != Budget::Limit::None)
      return createStringError(budget.describe(limit));
    uint32_t state = states[i];
    result.accepting.push_back(source.accepts(state));
    for (TreeLetter letter = 0; letter < letters; ++letter)
      result.forward.push_back(number(source.forward(state, letter)));
    for (uint32_t k = 0; k <= i; ++k)
      result.cross.push_back(number(source.cross(state, states[k])));
  }
  return result;
}

/// One round of Moore's refinement: the class of each state by its class so far and the classes of all its moves.
static std::vector<uint32_t> refined(const TreeDfa &dfa, const std::vector<uint32_t> &classOf) {
  std::map<std::vector<uint32_t>, uint32_t> classes;
  std::vector<uint32_t> result;
  for (uint32_t s = 0; s < dfa.stateCount(); ++s) {
    std::vector<uint32_t> signature{classOf[s]};
    for (TreeLetter letter = 0; letter < dfa.letters; ++letter)
      signature.push_back(classOf[dfa.target(s, letter)]);
    for (uint32_t other = 0; other < dfa.stateCount(); ++other)
      signature.push_back(classOf[dfa.sum(s, other)]);
    result.push_back(classes.try_emplace(std::move(signature), static_cast<uint32_t>(classes.size())).first->second);
  }
  return result;
}

TreeDfa minimized(const TreeDfa &automaton) {
  Budget unlimited;
  std::unique_ptr<TreeRecognizer> all = recognizer(automaton);
  TreeDfa dfa = llvm::cantFail(explicitAutomaton(*all, automaton.letters, unlimited));
  std::vector<uint32_t> classOf(dfa.accepting.begin(), dfa.accepting.end());
  for (uint32_t count = 0;;) {
    classOf = refined(dfa, classOf);
    uint32_t next = *std::max_element(classOf.begin(), classOf.end()) + 1;
    if (next == count)
      break;
    count = next;
  }
  // Classes are numbered in the order of their first state, λ's first; a search then numbers the quotient.
  uint32_t count = *std::max_element(classOf.begin(), classOf.end()) + 1;
  std::vector<uint32_t> member(count);
  for (uint32_t s = dfa.stateCount(); s-- > 0;)
    member[classOf[s]] = s;
  TreeDfa quotient;
  quotient.letters = dfa.letters;
  for (uint32_t c = 0; c < count; ++c) {
    quotient.accepting.push_back(dfa.accepting[member[c]]);
    for (TreeLetter letter = 0; letter < dfa.letters; ++letter)
      quotient.forward.push_back(classOf[dfa.target(member[c], letter)]);
    for (uint32_t other = 0; other <= c; ++other)
      quotient.cross.push_back(classOf[dfa.sum(member[c], member[other])]);
  }
  std::unique_ptr<TreeRecognizer> canonical = recognizer(quotient);
  return llvm::cantFail(explicitAutomaton(*canonical, quotient.letters, unlimited));
}

size_t minimalSize(const TraceAutomaton &automaton, size_t letterCount) {
  // Subsets, the empty one included, then Moore's refinement.
  std::map<std::vector<uint32_t>, uint32_t> numberOf;
  std::vector<std::vector<uint32_t>> subsets, next;
  auto numberFor = [&](std::vector<uint32_t> subset) {
    sort(subset);
    subset.erase(std::unique(subset.begin(), subset.end()), subset.end());
    auto [entry, isNew] = numberOf.try_emplace(subset, static_cast<uint32_t>(subsets.size()));
    if (isNew)
      subsets.push_back(subset);
    return entry->second;
  };
  numberFor({automaton.initial});
  // NOLINTNEXTLINE(modernize-loop-convert): the list grows meanwhile.
  for (size_t i = 0; i < subsets.size(); ++i) {
    std::vector<std::vector<uint32_t>> targets(letterCount);
    for (uint32_t state : subsets[i])
      for (const TraceAutomaton::Edge &edge : automaton.edges[state])
        targets[edge.letter].push_back(edge.to);
    next.emplace_back();
    for (std::vector<uint32_t> &target : targets)
      next.back().push_back(numberFor(std::move(target)));
  }
  std::vector<uint32_t> block(subsets.size());
  for (size_t i = 0; i < subsets.size(); ++i)
    block[i] = any_of(subsets[i], [&](uint32_t state) { return automaton.accepting[state]; });
  for (size_t count = 0;;) {
    std::map<std::vector<uint32_t>, uint32_t> rows;
    std::vector<uint32_t> refined;
    for (size_t i = 0; i < subsets.size(); ++i) {
      std::vector<uint32_t> row{block[i]};
      for (uint32_t target : next[i])
        row.push_back(block[target]);
      refined.push_back(rows.try_emplace(row, static_cast<uint32_t>(rows.size())).first->second);
    }
    if (rows.size() == count)
      return count;
    count = rows.size();
    block = std::move(refined);
  }
}

} // namespace tenon
