//===- TreeAutomaton.cpp - Deterministic tree automata --------------------===//

#include "tenon/Core/Lts/TreeAutomaton.h"

#include "tenon/Core/Lts/Refinement.h"

namespace tenon {

TreeRecognizer::~TreeRecognizer() = default;

uint32_t TreeDfa::run(const TreeDag &store, TreeId tree) const {
  // A subtree has a lower id than its parent, so `tree` is the largest index needed.
  std::vector<uint32_t> state(tree + size_t(1), None);
  std::vector<TreeId> todo{tree};
  while (!todo.empty()) {
    TreeId t = todo.back();
    const TreeDag::Node &node = store[t];
    bool isLeaf = node.kind == TreeDag::Kind::Empty, isSum = node.kind == TreeDag::Kind::Sum;
    size_t before = todo.size();
    if (!isLeaf && state[node.first] == None)
      todo.push_back(node.first);
    if (isSum && state[node.second] == None)
      todo.push_back(node.second);
    if (todo.size() != before)
      continue;
    state[t] = isLeaf ? 0 : isSum ? sum(state[node.first], state[node.second]) : target(state[node.first], node.letter);
    todo.pop_back();
  }
  return state[tree];
}

namespace {

class DfaRecognizer : public TreeRecognizer {
public:
  DfaRecognizer(const TreeDfa &automaton, bool complemented) : dfa(automaton), complement(complemented) {}
  uint32_t initial() override { return 0; }
  uint32_t forward(uint32_t state, TreeLetter letter) override { return dfa.target(state, letter); }
  uint32_t cross(uint32_t a, uint32_t b) override { return dfa.sum(a, b); }
  bool accepts(uint32_t state) override { return dfa.accepting[state] != complement; }

private:
  const TreeDfa &dfa;
  bool complement;
};

class ProductRecognizer : public TreeRecognizer {
public:
  ProductRecognizer(TreeRecognizer &first, TreeRecognizer &second) : left(first), right(second) {}
  uint32_t initial() override { return number(left.initial(), right.initial()); }
  uint32_t forward(uint32_t state, TreeLetter letter) override {
    auto [l, r] = pairs[state];
    return number(left.forward(l, letter), right.forward(r, letter));
  }
  uint32_t cross(uint32_t a, uint32_t b) override {
    auto [l1, r1] = pairs[a];
    auto [l2, r2] = pairs[b];
    return number(left.cross(l1, l2), right.cross(r1, r2));
  }
  bool accepts(uint32_t state) override {
    return left.accepts(pairs[state].first) && right.accepts(pairs[state].second);
  }
  bool covers(uint32_t better, uint32_t worse) override {
    return left.covers(pairs[better].first, pairs[worse].first) &&
           right.covers(pairs[better].second, pairs[worse].second);
  }

private:
  uint32_t number(uint32_t l, uint32_t r) {
    auto [place, isNew] = numbers.try_emplace({l, r}, static_cast<uint32_t>(pairs.size()));
    if (isNew)
      pairs.push_back({l, r});
    return place->second;
  }

  TreeRecognizer &left, &right;
  std::vector<std::pair<uint32_t, uint32_t>> pairs;
  llvm::DenseMap<std::pair<uint32_t, uint32_t>, uint32_t> numbers;
};

} // namespace

std::unique_ptr<TreeRecognizer> recognizer(const TreeDfa &automaton, bool complement) {
  return std::make_unique<DfaRecognizer>(automaton, complement);
}

std::unique_ptr<TreeRecognizer> intersection(TreeRecognizer &left, TreeRecognizer &right) {
  return std::make_unique<ProductRecognizer>(left, right);
}

} // namespace tenon
