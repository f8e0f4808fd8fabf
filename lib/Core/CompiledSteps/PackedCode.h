//===- PackedCode.h - Terms over packed states ------------------*- C++ -*-===//
//
// A state is a few words with a bit field for each location and number. Terms are compiled to an array of operations on
// 64-bit numbers, which is evaluated on demand: `&&`, `||` and `?:` skip what they do not need, an array is never
// built, and a shared subterm is computed once. Whatever does not fit is left to evaluate(), so the result is exact.
// Binders and choices are loops, which skip the values that their conditions plainly rule out (PackedLoops.cpp).
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_CORE_COMPILEDSTEPS_PACKEDCODE_H
#define TENON_LIB_CORE_COMPILEDSTEPS_PACKEDCODE_H

#include "PackedFlags.h"
#include "tenon/Core/Program/FiniteValues.h"

#include "llvm/ADT/BitVector.h"
#include "llvm/ADT/bit.h"

#include <array>
#include <atomic>

namespace tenon {

/// The fields of a component lie side by side. No component is ever stored in ERROR, but the monitor may be.
struct PackedLayout {
  /// An array of truth values is a list of `listLength` entries if that is much shorter, unless it is `pinned`.
  explicit PackedLayout(const ProgramSystem &system, unsigned listLength = 0, const llvm::BitVector &pinned = {});
  /// The layout of a row, in which each number is a whole word. It has no locations, and serves only for reading.
  explicit PackedLayout(llvm::ArrayRef<ProgramVariable> rowVariables);

  size_t words() const { return ends.size(); }
  bool isListed(VariableId id) const { return !flags[id].list.empty(); }
  /// The field of each element, or else the entries of the list.
  llvm::ArrayRef<BitField> cellsOf(VariableId id) const {
    if (isListed(id))
      return flags[id].list;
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
  std::vector<BitField> cells;     ///< As in a row. Those of a list have no bits.
  std::vector<PackedFlags> flags;  ///< By variable.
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
  /// Compiles the search for the values of an input with which a condition may hold. Only the inputs from `firstKnown`
  /// up to the one before it have their values by then. The result is for PackedMachine::nextCandidate().
  uint32_t addScan(Term condition, Term input, VariableId firstKnown);
  /// The domain of each number of the inputs.
  llvm::ArrayRef<SmallDomain> inputDomains() const { return domains; }
  std::vector<DataValue> inputValues(const int64_t *numbers) const;

private:
  friend class PackedMachine;
  enum class Kind : uint8_t { Constant, Cell, Input, Index, Operator, TooHard };
  /// The inputs have the first clock, and the indices share the others.
  static constexpr unsigned Clocks = 32;
  static unsigned clockOf(int64_t index) { return 1 + static_cast<unsigned>(index) % (Clocks - 1); }
  struct Node {
    Kind kind = Kind::TooHard;
    TermOp op = TermOp::Constant;
    bool isShared = false;
    uint8_t width = 0; ///< Of a result that wraps around.
    uint32_t depth = 0;
    uint32_t first = 0, count = 0; ///< In `operands`. For a cell, `first` is the variable.
    uint32_t clocks = 0;           ///< It has a bit for the clock of each index and input that the value depends on.
    uint32_t scan = 0;             ///< Of a binder.
    /// The constant, the position of the first cell or input, the number of an index, or the length of an array
    /// operand.
    int64_t number = 0;
  };

  /// What a value of an index needs at least, so that some condition holds. The first scan asks for nothing.
  struct Scan {
    enum class Form : uint8_t {
      All,     ///< All of `parts`, which are scans, let it pass.
      Some,    ///< One of them does.
      Fixed,   ///< `node` has the value `shift`.
      Member,  ///< The array `node` is true at the sum of the value, `shift` and `parts`, which are nodes.
      AtLeast, ///< This sum is at least `node`.
      AtMost,
    };
    Form form = Form::All;
    uint32_t node = 0;
    int64_t shift = 0;
    llvm::SmallVector<uint32_t, 2> parts = {};
  };
  class ScanBuilder;

  Node compile(Term term);
  Node compileIndex(Term index);
  void compileLoop(Term binder, Node &node);

  const PackedLayout &layout;
  bool knowsInputs = true;
  std::vector<Sort> inputSorts;
  std::vector<size_t> inputOffsets;
  std::vector<SmallDomain> domains;
  std::vector<Node> nodes;
  std::vector<uint32_t> operands;
  std::vector<Scan> scans; ///< It is empty without loops.
  std::vector<SmallDomain> indexRanges;
  llvm::SmallDenseMap<Term, uint32_t, 16> numbers;
};

/// Runs code, and notes which bits it looks at or changes. Each thread needs its own.
class PackedMachine {
public:
  explicit PackedMachine(const PackedLayout &fields) : touched(fields.words()), layout(fields) {}

  /// The arguments must stay as they are until the next call.
  void load(const PackedCode &source, const uint64_t *before, const int64_t *sent);
  /// Gives the inputs other values, and keeps what does not depend on them.
  void resend(const int64_t *sent) {
    inputs = sent;
    changedAt[0] = ++epoch;
  }
  bool holds(PackedCode::Root condition);
  /// Sets the variable in `after`, where it must still have its old value. It is false if the new one does not fit.
  bool assign(VariableId variable, PackedCode::Root value, uint64_t *after);
  /// Appends bytes that are the same only for the same value.
  void spell(PackedCode::Root value, llvm::SmallVectorImpl<char> &bytes);
  /// The value of a term that is no array, unless the machine cannot compute it with its own numbers.
  std::optional<int64_t> quickly(PackedCode::Root value);
  DataValue slowly(Term term);
  DataValue variableIn(VariableId variable, const uint64_t *from);
  /// The least value from `from` to `last` that a scan lets pass, or else a greater number. Both are within Reach.
  int64_t nextCandidate(uint32_t scan, int64_t from, int64_t last);

  /// The machine keeps the values of indices between this number and its negative.
  static constexpr int64_t Reach = int64_t(1) << 60;
  int64_t read(const BitField &field, const uint64_t *from) {
    touched[field.word] |= field.mask;
    return field.get(from);
  }

  llvm::SmallVector<uint64_t, 8> touched;
  /// If it is set, the machine raises it and goes on with any value where a number or a loop is too long to compute.
  std::atomic<bool> *isIncomplete = nullptr;

private:
  using Node = PackedCode::Node;
  using Kind = PackedCode::Kind;

  int64_t valueOf(uint32_t number);
  int64_t apply(const Node &node);
  int64_t combine(const Node &node, int64_t a, int64_t b);
  int64_t elementOf(uint32_t array, int64_t index);
  void assignArray(VariableId variable, uint32_t array, uint64_t *after);
  void writeElement(VariableId variable, int64_t index, int64_t value, uint64_t *after);
  bool isCurrent(const Node &node, uint64_t computed) const;
  int64_t setIndex(const Node &binder, int64_t value);
  int64_t runLoop(const Node &node);
  int64_t nextMember(uint32_t array, int64_t from, int64_t last);
  int64_t nextOfLeaf(const PackedCode::Scan &scan, int64_t from, int64_t last);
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
  std::vector<Known> known; ///< The values of shared nodes, unless something has changed since their epoch.
  uint64_t epoch = 0, loadedAt = 0;
  std::array<uint64_t, PackedCode::Clocks> changedAt{};
  std::vector<int64_t> indices;
  int64_t roundsLeft = 0;
};

inline bool PackedMachine::isCurrent(const Node &node, uint64_t computed) const {
  for (uint32_t clocks = node.clocks; clocks != 0; clocks &= clocks - 1)
    if (computed < changedAt[llvm::countr_zero(clocks)])
      return false;
  return computed >= loadedAt;
}

inline int64_t PackedMachine::valueOf(uint32_t number) {
  const Node &node = code->nodes[number];
  if (node.kind == Kind::Constant)
    return node.number;
  if (node.kind == Kind::Cell)
    return read(layout.cells[node.number], state);
  if (node.kind != Kind::Operator)
    return node.kind == Kind::Input ? inputs[node.number] : node.kind == Kind::Index ? indices[node.number] : giveUp();
  if (node.isShared && isCurrent(node, known[number].epoch))
    return known[number].value;
  int64_t value = apply(node);
  if (node.width != 0)
    value &= (int64_t(1) << node.width) - 1;
  known[number] = {epoch, value};
  return value;
}

} // namespace tenon

#endif // TENON_LIB_CORE_COMPILEDSTEPS_PACKEDCODE_H
