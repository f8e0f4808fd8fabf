//===- PackedCode.h - Terms over packed states ------------------*- C++ -*-===//
//
// A state is a few words with a bit field for each location and number. Terms are compiled to an array of operations on
// 64-bit numbers, which is evaluated on demand: `&&`, `||` and `?:` skip what they do not need, an array is never
// built, and a shared subterm is computed once. Whatever does not fit is left to evaluate(), so the result is exact.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_CORE_COMPILEDSTEPS_PACKEDCODE_H
#define TENON_LIB_CORE_COMPILEDSTEPS_PACKEDCODE_H

#include "tenon/Core/Program/FiniteValues.h"

namespace tenon {

struct BitField {
  uint32_t word = 0, shift = 0;
  uint64_t mask = 0; ///< In its place.
  SmallDomain domain;

  int64_t get(const uint64_t *state) const { return domain.low + static_cast<int64_t>((state[word] & mask) >> shift); }
  void set(uint64_t *state, int64_t value) const {
    state[word] = (state[word] & ~mask) | static_cast<uint64_t>(value - domain.low) << shift;
  }
};

/// The fields of a component lie side by side. No component is ever stored in ERROR, but the monitor may be.
struct PackedLayout {
  explicit PackedLayout(const ProgramSystem &system);
  /// The layout of a row, in which each number is a whole word. It has no locations, and serves only for reading.
  explicit PackedLayout(llvm::ArrayRef<ProgramVariable> rowVariables);

  size_t words() const { return ends.size(); }
  llvm::ArrayRef<BitField> cellsOf(VariableId id) const {
    return llvm::ArrayRef(cells).slice(rows.offset(id), rows.size(id));
  }
  /// By the numbers of StepSlots.
  const BitField &fieldOf(size_t slot) const {
    return slot < locations.size() ? locations[slot] : cells[slot - locations.size()];
  }
  Place placeOf(const uint64_t *state) const;

  llvm::ArrayRef<ProgramVariable> variables;
  RowLayout rows;
  BitField hasBegun;               ///< It is 0 only in the state before the initial ones.
  std::vector<BitField> locations; ///< As in a Place.
  std::vector<BitField> cells;     ///< As in a row.
  std::vector<uint64_t> ends{0};   ///< The highest bit of each field.
};

/// The terms of one step.
class PackedCode {
public:
  /// A compiled term. The default is the condition that always holds.
  struct Root {
    Term term = nullptr;
    uint32_t node = 0;
  };

  PackedCode(const PackedLayout &fields, llvm::ArrayRef<StepInput> inputs);
  /// Code for terms of any steps. Each input is sent as one number, so the machine cannot read one that is an array.
  explicit PackedCode(const PackedLayout &fields) : layout(fields), knowsInputs(false) {}
  Root add(Term term);
  /// The domain of each number that the environment sends.
  llvm::ArrayRef<SmallDomain> inputDomains() const { return domains; }
  std::vector<DataValue> inputValues(const int64_t *numbers) const;

private:
  friend class PackedMachine;
  enum class Kind : uint8_t { Constant, Cell, Input, Operator, TooHard };
  struct Node {
    Kind kind = Kind::TooHard;
    TermOp op = TermOp::Constant;
    bool isShared = false;
    uint8_t width = 0; ///< Of a result that wraps around.
    uint32_t depth = 0;
    uint32_t first = 0, count = 0; ///< In `operands`.
    int64_t number = 0; ///< The constant, the position of the first cell or input, or the length of an array operand.
  };
  Node compile(Term term);

  const PackedLayout &layout;
  bool knowsInputs = true;
  std::vector<Sort> inputSorts;
  std::vector<size_t> inputOffsets;
  std::vector<SmallDomain> domains;
  std::vector<Node> nodes;
  std::vector<uint32_t> operands;
  llvm::SmallDenseMap<Term, uint32_t, 16> numbers;
};

/// Runs code, and notes which bits it looks at or changes. Each thread needs its own.
class PackedMachine {
public:
  explicit PackedMachine(const PackedLayout &fields) : touched(fields.words()), layout(fields) {}

  /// The arguments must stay as they are until the next call.
  void load(const PackedCode &source, const uint64_t *before, const int64_t *sent);
  bool holds(PackedCode::Root condition);
  /// Sets the variable in `after`, where it must still have its old value. It is false if the new one does not fit.
  bool assign(VariableId variable, PackedCode::Root value, uint64_t *after);
  /// Appends bytes that are the same only for the same value.
  void spell(PackedCode::Root value, llvm::SmallVectorImpl<char> &bytes);
  /// The value of a term that is no array, unless the machine cannot compute it with its own numbers.
  std::optional<int64_t> quickly(PackedCode::Root value);
  DataValue slowly(Term term);
  int64_t read(const BitField &field, const uint64_t *from) {
    touched[field.word] |= field.mask;
    return field.get(from);
  }

  llvm::SmallVector<uint64_t, 8> touched;

private:
  using Node = PackedCode::Node;
  using Kind = PackedCode::Kind;

  int64_t valueOf(uint32_t number);
  int64_t apply(const Node &node);
  int64_t combine(const Node &node, int64_t a, int64_t b);
  int64_t elementOf(uint32_t array, int64_t index);
  void assignArray(llvm::ArrayRef<BitField> cells, uint32_t array, uint64_t *after);
  void write(const BitField &field, int64_t value, uint64_t *after);
  int64_t giveUp() {
    isExact = false;
    return 0;
  }

  const PackedLayout &layout;
  const PackedCode *code = nullptr;
  const uint64_t *state = nullptr;
  const int64_t *inputs = nullptr;
  bool isExact = true;
  struct Known {
    uint64_t epoch = 0;
    int64_t value = 0;
  };
  std::vector<Known> known; ///< The values of shared nodes, if they are of this epoch.
  uint64_t epoch = 0;
};

} // namespace tenon

#endif // TENON_LIB_CORE_COMPILEDSTEPS_PACKEDCODE_H
