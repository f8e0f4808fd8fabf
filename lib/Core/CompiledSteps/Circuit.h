//===- Circuit.h - Small numbers as Boolean circuits ----------------------===//
//
// Symmetry proofs encode a number one-hot, with a wire for each value that it can take, so renaming values only
// permutes wires. Gates are hash-consed, regardless of the order of their operands. So most of what a symmetry must
// preserve is the same wire on both sides, and a SAT solver decides the rest.
//
// A number with too many values is *opaque*. All that is known about it is that equal operations give equal results,
// and, for an input, its bounds.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_CORE_COMPILEDSTEPS_CIRCUIT_H
#define TENON_LIB_CORE_COMPILEDSTEPS_CIRCUIT_H

#include "StepReductions.h"

#include "tenon/Core/Program/FiniteValues.h"
#include "tenon/Core/Solver/Sat.h"

#include "llvm/Support/Allocator.h"

namespace tenon {

class CircuitSolver;

/// A Boolean circuit over one-hot encoded numbers. Its wires and numbers are meaningless once hasGivenUp() is true.
class Circuit {
public:
  /// A Boolean signal. The wires 0 and 1 are false and true, and flipping the lowest bit negates a wire.
  using Wire = uint32_t;
  /// A handle for a number. A number that is always 0 or 1 is represented by its wire.
  using Number = uint32_t;
  /// The values of a number in ascending order, each with the wire that is true if the number has it.
  using ValueCases = llvm::SmallVector<std::pair<int64_t, Wire>, 8>;

  /// The circuit gives up after `most` units of work, or when the budget `outer` runs out.
  Circuit(Work most, const Budget &outer) {
    budget.inherit(outer);
    budget.onWork = [this, most](Work work) { return (workSpent += work) <= most; };
  }

  static Wire negated(Wire wire) { return wire ^ 1; }
  Wire andOf(llvm::ArrayRef<Wire> wires);
  Wire orOf(llvm::ArrayRef<Wire> wires);

  Number constant(int64_t value) { return numberFromCases({{value, 1}}); }
  Number constant(const Rational &value) { return constant(toInt64OrGiveUp(value)); }
  /// Returns a new input that can have any value of the domain.
  Number input(SmallDomain domain);
  /// Returns a new input with a separate case for each of the sorted `values` that is in the domain. Each range of
  /// other values between them is a single opaque case, of which only the bounds are known.
  Number partlyOpaqueInput(SmallDomain domain, llvm::ArrayRef<int64_t> values);
  static bool isOpaque(int64_t value) { return value >= FirstOpaqueValue; }
  ValueCases casesOf(Number number) const;
  /// Returns the greatest value that the number can have. That is an opaque value if the number has any.
  int64_t maxValueOf(Number number) const;
  /// Returns the number with these (value, wire) cases, which may be unsorted and repeat values. In every assignment,
  /// the true wires must all belong to one value, and there must be one.
  Number numberFromCases(ValueCases cases);
  /// Appends the cases of a number, each conjoined with `condition`.
  void addCases(ValueCases &cases, Wire condition, Number number);

  Number ifThenElse(Wire condition, Number a, Number b);
  Wire equal(Number a, Number b);
  Wire less(Number a, Number b);
  /// Applies an arithmetic operator to one or two operands.
  Number apply(TermOp op, const Sort &sort, Number a, std::optional<Number> b);
  /// Applies the renaming to each number where its condition holds.
  void renameValues(llvm::MutableArrayRef<Number> numbers, llvm::ArrayRef<Wire> conditions,
                    const ValueRenaming &renaming);

  /// Counts operations that each cost about one table lookup.
  void spendOperations(size_t operations);
  void giveUp() { gaveUp = true; }
  bool hasGivenUp() const { return gaveUp; }
  /// Returns the work counted so far, including that of its solvers.
  Work work() const { return workSpent; }

  /// If set, comparing opaque values gives a constant: the result of the comparison in this solver's last solution.
  CircuitSolver *opaqueComparisonSolver = nullptr;

private:
  friend class CircuitSolver;
  static constexpr int64_t FirstOpaqueValue = int64_t(1) << 60;
  static constexpr Number FirstNonBooleanNumber = Number(1) << 31;
  /// An AND gate, or an input if it has no operands. Of a one-hot group of several inputs, exactly one is true.
  struct Gate {
    llvm::ArrayRef<Wire> operands = {};
    uint32_t firstOneHotInput = 0, oneHotInputCount = 0;
  };
  using Operation = std::tuple<unsigned, int64_t, int64_t>;

  int64_t toInt64OrGiveUp(const Rational &value);
  int64_t opaqueResult(Operation operation);
  std::optional<SmallDomain> boundsOf(int64_t value) const;
  Wire compare(TermOp op, Number a, Number b);
  Wire compareOpaque(TermOp op, int64_t a, int64_t b);

  llvm::BumpPtrAllocator allocator;
  std::vector<Gate> gates{Gate()};
  std::vector<llvm::ArrayRef<ValueCases::value_type>> nonBooleanCases;
  llvm::DenseMap<llvm::ArrayRef<Wire>, Wire> wireOfOperands;
  llvm::DenseMap<llvm::ArrayRef<ValueCases::value_type>, Number> numberOfCases;
  llvm::DenseMap<int64_t, Number> numberOfConstant;
  llvm::DenseMap<Operation, Number> operationCache, opaqueComparisons;
  llvm::DenseMap<Operation, int64_t> opaqueResults;
  llvm::DenseMap<int64_t, SmallDomain> opaqueBounds; ///< The bounds of the opaque values of inputs.
  std::map<ValueRenaming, int64_t> idOfRenaming;
  Work workSpent = 0;
  int64_t nextOpaqueValue = FirstOpaqueValue;
  Budget budget;
  size_t unchargedOps = 0;
  bool gaveUp = false;
};

/// A SAT solver for a circuit. It encodes only the gates that it is asked about.
class CircuitSolver {
public:
  using Wire = Circuit::Wire;

  explicit CircuitSolver(Circuit &source);

  void require(Wire wire) { solver.addClause(literalOf(wire)); }
  /// Returns true if all the wires can be true at once. Returns false if the circuit gives up.
  bool solve(llvm::ArrayRef<Wire> wires);
  /// holds() and valueOf() evaluate any wire or number of the circuit in the solution of the last solve().
  bool holds(Wire wire);
  int64_t valueOf(Circuit::Number number);

private:
  SatLiteral literalOf(Wire wire);
  std::optional<SatLiteral> literalOfIfThenElse(llvm::ArrayRef<Wire> operands);
  void encodeOneHotInputs(uint32_t first, uint32_t count);

  Circuit &circuit;
  SatSolver solver;
  llvm::DenseMap<uint32_t, SatLiteral> literalOfGate;
  llvm::DenseMap<uint32_t, bool> wireValueCache;
};

} // namespace tenon

#endif // TENON_LIB_CORE_COMPILEDSTEPS_CIRCUIT_H
