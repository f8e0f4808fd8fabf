//===- MappedSteps.cpp - The product for a refinement mapping -------------===//

#include "MappedSteps.h"

#include "llvm/ADT/SetVector.h"

using namespace llvm;

namespace tenon {

/// The ID of the empty set of specification states. ID 0 is the start set, before the initial values are chosen.
static constexpr uint32_t EmptySetId = 1;

/// The on-demand subset construction over the states of the specification. All states in one subset agree on the values
/// of the mapped variables.
class MappedSteps::SubsetConstruction {
public:
  SubsetConstruction(const CompiledSteps &steps, ArrayRef<Term> targets, const Budget &budget)
      : wordsPerState(steps.fieldEndMask().size()), generator(steps.generator()), buffer(wordsPerState),
        serializeMappedValues(steps.compileKeyFunction(targets)), budget(budget) {
    intern(std::vector<uint64_t>(wordsPerState).data());
    intern(Set{0});
    intern(Set());
  }

  uint32_t successorSet(uint32_t set, StringRef key) {
    uint32_t image = internMappedValues(key);
    if (specificationStates[sets[set]->front()].mappedValuesId == image)
      return set;
    SmallSetVector<uint32_t, 8> reached;
    auto follow = [&](uint32_t state) {
      for (uint32_t next : successorsOf(state))
        if (specificationStates[next].mappedValuesId == image)
          reached.insert(next);
    };
    for_each(*sets[set], follow);
    // Close the set under specification steps that leave the mapped variables unchanged, since those need no step of
    // the system.
    Set first(reached.begin(), reached.end());
    llvm::sort(first);
    auto [closure, isNew] = closureCache.try_emplace(std::move(first));
    if (!isNew)
      return closure->second;
    for (size_t i = 0; i < reached.size() && !hasExhaustedBudget; ++i)
      follow(reached[i]);
    return closure->second = hasExhaustedBudget ? EmptySetId : intern(Set(reached.begin(), reached.end()));
  }

  bool hasExhaustedBudget = false;

private:
  using Set = SmallVector<uint32_t, 2>;
  struct SpecificationState {
    StringRef packedState;
    uint32_t mappedValuesId;
    std::optional<std::vector<uint32_t>> successors = {};
  };

  uint32_t internMappedValues(StringRef key) {
    return idOfMappedValues.try_emplace(key, idOfMappedValues.size()).first->second;
  }

  uint32_t intern(Set set) {
    llvm::sort(set);
    auto [entry, isNew] = idOfSet.try_emplace(std::move(set), sets.size());
    if (isNew)
      sets.push_back(&entry->first);
    return entry->second;
  }

  uint32_t intern(const uint64_t *state) {
    auto [entry, isNew] = idOfState.try_emplace(
        {reinterpret_cast<const char *>(state), wordsPerState * sizeof(uint64_t)}, specificationStates.size());
    if (isNew) {
      SmallString<128> key;
      if (!specificationStates.empty())
        serializeMappedValues(state, key);
      specificationStates.push_back({entry->getKey(), internMappedValues(key)});
      hasExhaustedBudget |= !budget.allowsStates(specificationStates.size()) ||
                            (specificationStates.size() % 1024 == 0 && budget.exceeded() != Budget::Limit::None);
    }
    return entry->second;
  }

  ArrayRef<uint32_t> successorsOf(uint32_t number) {
    SpecificationState &node = specificationStates[number];
    if (node.successors)
      return *node.successors;
    std::vector<uint64_t> state(wordsPerState);
    std::memcpy(state.data(), node.packedState.data(), node.packedState.size());
    buffer.clear();
    generator->expand(state.data(), buffer);
    node.successors.emplace();
    for (size_t i = 0; i < buffer.size(); ++i)
      if (!buffer.isError(i))
        node.successors->push_back(intern(buffer.vector(i)));
    return *node.successors;
  }

  size_t wordsPerState;
  std::unique_ptr<Generator> generator;
  SuccessorBuffer buffer;
  std::function<void(const uint64_t *, SmallVectorImpl<char> &)> serializeMappedValues;
  const Budget &budget;
  StringMap<uint32_t> idOfState, idOfMappedValues;
  std::deque<SpecificationState> specificationStates;
  std::map<Set, uint32_t> idOfSet, closureCache;
  std::vector<const Set *> sets;
};

class MappedSteps::ProductGenerator final : public Generator {
public:
  explicit ProductGenerator(const MappedSteps &source)
      : subsets(*source.subsets), wordsPerSystemState(source.fieldEnds.size() - 1),
        systemGenerator(source.system.generator()), buffer(wordsPerSystemState),
        serializeMappedValues(source.system.compileKeyFunction(source.mappedValues)),
        isMappingDefined(source.system.compileCondition(source.mappingDefinedCondition)) {}

  void expand(const uint64_t *state, SuccessorBuffer &out) override {
    buffer.clear();
    if (state[wordsPerSystemState] != EmptySetId)
      systemGenerator->expand(state, buffer);
    out.reserve(buffer.size() + 1);
    if (state[wordsPerSystemState] == EmptySetId)
      out.append(SuccessorBuffer::ErrorFlag);
    for (size_t i = 0; i < buffer.size(); ++i) {
      uint64_t *next = out.append(buffer.action(i) | (buffer.isError(i) ? SuccessorBuffer::ErrorFlag : 0));
      if (buffer.isError(i))
        continue;
      SmallString<128> key;
      serializeMappedValues(buffer.vector(i), key);
      *std::copy_n(buffer.vector(i), wordsPerSystemState, next) =
          isMappingDefined(buffer.vector(i)) ? subsets.successorSet(state[wordsPerSystemState], key) : EmptySetId;
    }
    out.reductionWork += std::exchange(buffer.reductionWork, 0);
  }

private:
  SubsetConstruction &subsets;
  size_t wordsPerSystemState;
  std::unique_ptr<Generator> systemGenerator;
  SuccessorBuffer buffer;
  std::function<void(const uint64_t *, SmallVectorImpl<char> &)> serializeMappedValues;
  std::function<bool(const uint64_t *)> isMappingDefined;
};

MappedSteps::MappedSteps(const CompiledSteps &system, ArrayRef<Term> values, Term mappingDefinedCondition,
                         const CompiledSteps &specification, ArrayRef<Term> targets, const Budget &budget)
    : system(system), mappedValues(values), mappingDefinedCondition(mappingDefinedCondition),
      fieldEnds(system.fieldEndMask()), subsets(std::make_unique<SubsetConstruction>(specification, targets, budget)) {
  fieldEnds.push_back(uint64_t(1) << 31);
}

MappedSteps::~MappedSteps() = default;

std::unique_ptr<NextState::Generator> MappedSteps::generator() const {
  return std::make_unique<ProductGenerator>(*this);
}

bool MappedSteps::hasExhaustedBudget() const {
  return subsets->hasExhaustedBudget;
}

StatePath MappedSteps::projectOntoSystem(StatePath path) {
  if (path.states.back().back() == EmptySetId)
    path.actions.pop_back();
  StateSequence ofSystem;
  for (size_t position = 0; position < path.states.size(); ++position)
    ofSystem.append(path.states[position].drop_back());
  path.states = std::move(ofSystem);
  return path;
}

} // namespace tenon
