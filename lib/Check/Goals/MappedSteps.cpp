//===- MappedSteps.cpp - The product for a refinement mapping -------------===//

#include "MappedSteps.h"

#include "llvm/ADT/SetVector.h"

using namespace llvm;

namespace tenon {

/// The ID of the empty set of specification states. ID 0 is the start set, before the initial values are chosen.
static constexpr uint32_t Lost = 1;

/// The on-demand subset construction over the states of the specification. All states in one subset agree on the values of the
/// mapped variables.
class MappedSteps::SubsetConstruction {
public:
  SubsetConstruction(const CompiledSteps &steps, ArrayRef<Term> targets, const Budget &budget)
      : words(steps.endsOfFields().size()), generator(steps.generator()), buffer(words), spell(steps.keyOf(targets)),
        budget(budget) {
    numberOf(std::vector<uint64_t>(words).data());
    numberOf(Set{0});
    numberOf(Set());
  }

  uint32_t after(uint32_t set, StringRef key) {
    uint32_t image = imageOf(key);
    if (nodes[sets[set]->front()].image == image)
      return set;
    SmallSetVector<uint32_t, 8> reached;
    auto follow = [&](uint32_t state) {
      for (uint32_t next : successorsOf(state))
        if (nodes[next].image == image)
          reached.insert(next);
    };
    for_each(*sets[set], follow);
    // Close the set under specification steps that leave the mapped variables unchanged, since those need no step of the system.
    Set first(reached.begin(), reached.end());
    llvm::sort(first);
    auto [closure, isNew] = closures.try_emplace(std::move(first));
    if (!isNew)
      return closure->second;
    for (size_t i = 0; i < reached.size() && !isCutShort; ++i)
      follow(reached[i]);
    return closure->second = isCutShort ? Lost : numberOf(Set(reached.begin(), reached.end()));
  }

  bool isCutShort = false;

private:
  using Set = SmallVector<uint32_t, 2>;
  struct Node {
    StringRef bytes;
    uint32_t image;
    std::optional<std::vector<uint32_t>> successors = {};
  };

  uint32_t imageOf(StringRef key) { return images.try_emplace(key, images.size()).first->second; }

  uint32_t numberOf(Set set) {
    llvm::sort(set);
    auto [entry, isNew] = setNumbers.try_emplace(std::move(set), sets.size());
    if (isNew)
      sets.push_back(&entry->first);
    return entry->second;
  }

  uint32_t numberOf(const uint64_t *state) {
    auto [entry, isNew] =
        numbers.try_emplace({reinterpret_cast<const char *>(state), words * sizeof(uint64_t)}, nodes.size());
    if (isNew) {
      SmallString<128> key;
      if (!nodes.empty())
        spell(state, key);
      nodes.push_back({entry->getKey(), imageOf(key)});
      isCutShort |=
          !budget.allowsStates(nodes.size()) || (nodes.size() % 1024 == 0 && budget.exceeded() != Budget::Limit::None);
    }
    return entry->second;
  }

  ArrayRef<uint32_t> successorsOf(uint32_t number) {
    Node &node = nodes[number];
    if (node.successors)
      return *node.successors;
    std::vector<uint64_t> state(words);
    std::memcpy(state.data(), node.bytes.data(), node.bytes.size());
    buffer.clear();
    generator->expand(state.data(), buffer);
    node.successors.emplace();
    for (size_t i = 0; i < buffer.size(); ++i)
      if (!buffer.isError(i))
        node.successors->push_back(numberOf(buffer.vector(i)));
    return *node.successors;
  }

  size_t words;
  std::unique_ptr<Generator> generator;
  SuccessorBuffer buffer;
  std::function<void(const uint64_t *, SmallVectorImpl<char> &)> spell;
  const Budget &budget;
  StringMap<uint32_t> numbers, images;
  std::deque<Node> nodes;
  std::map<Set, uint32_t> setNumbers, closures;
  std::vector<const Set *> sets;
};

class MappedSteps::Expander final : public Generator {
public:
  explicit Expander(const MappedSteps &source)
      : subsets(*source.subsets), words(source.ends.size() - 1), inner(source.system.generator()), buffer(words),
        spell(source.system.keyOf(source.values)), isDefined(source.system.testOf(source.isDefined)) {}

  void expand(const uint64_t *state, SuccessorBuffer &out) override {
    buffer.clear();
    if (state[words] != Lost)
      inner->expand(state, buffer);
    out.reserve(buffer.size() + 1);
    if (state[words] == Lost)
      out.append(SuccessorBuffer::ErrorFlag);
    for (size_t i = 0; i < buffer.size(); ++i) {
      uint64_t *next = out.append(buffer.action(i) | (buffer.isError(i) ? SuccessorBuffer::ErrorFlag : 0));
      if (buffer.isError(i))
        continue;
      SmallString<128> key;
      spell(buffer.vector(i), key);
      *std::copy_n(buffer.vector(i), words, next) =
          isDefined(buffer.vector(i)) ? subsets.after(state[words], key) : Lost;
    }
    out.reductionWork += std::exchange(buffer.reductionWork, 0);
  }

private:
  SubsetConstruction &subsets;
  size_t words;
  std::unique_ptr<Generator> inner;
  SuccessorBuffer buffer;
  std::function<void(const uint64_t *, SmallVectorImpl<char> &)> spell;
  std::function<bool(const uint64_t *)> isDefined;
};

MappedSteps::MappedSteps(const CompiledSteps &system, ArrayRef<Term> values, Term isDefined,
                         const CompiledSteps &specification, ArrayRef<Term> targets, const Budget &budget)
    : system(system), values(values), isDefined(isDefined), ends(system.endsOfFields()),
      subsets(std::make_unique<SubsetConstruction>(specification, targets, budget)) {
  ends.push_back(uint64_t(1) << 31);
}

MappedSteps::~MappedSteps() = default;

std::unique_ptr<NextState::Generator> MappedSteps::generator() const {
  return std::make_unique<Expander>(*this);
}

bool MappedSteps::isCutShort() const {
  return subsets->isCutShort;
}

StatePath MappedSteps::pathOfSystem(StatePath path) {
  if (path.states.back().back() == Lost)
    path.actions.pop_back();
  StateSequence ofSystem;
  for (size_t position = 0; position < path.states.size(); ++position)
    ofSystem.append(path.states[position].drop_back());
  path.states = std::move(ofSystem);
  return path;
}

} // namespace tenon
