//===- RoutineBuilder.h - From terms to the instructions of one routine ---===//

#ifndef TENON_LIB_CORE_COMPILEDSTEPS_ROUTINEBUILDER_H
#define TENON_LIB_CORE_COMPILEDSTEPS_ROUTINEBUILDER_H

#include "CodeWriter.h"
#include "PackedCode.h"

namespace tenon {

/// Compiles one routine of a PackedCode. Each build function returns the routine's number. The PackedCode must have
/// analyzed the terms.
///
/// No two routines share a register other than those of loop indices and arguments, and a routine calls only those of
/// its subterms. So the machine needs no stack frames.
class RoutineBuilder {
public:
  explicit RoutineBuilder(PackedCode &target) : code(target), layout(target.layout), scopes(1) {}

  uint32_t buildValue(Term term);
  uint32_t buildAssignment(PackedCode::AssignmentTarget target, Term value);
  uint32_t buildCommands(llvm::ArrayRef<Term> common, Term excluded, llvm::ArrayRef<PackedCode::Command> commands);

private:
  using Register = uint32_t;
  using Edges = CodeWriter::Edges;
  using Target = PackedCode::AssignmentTarget;
  /// A position in an array: either a constant, or a value in a register.
  struct Position {
    std::optional<int64_t> constant;
    Register indexRegister = 0;
  };
  /// The routine's body or one of its loops. It holds the registers of the terms for which this is the innermost loop
  /// whose index they mention.
  struct Scope {
    llvm::SmallVector<Term, 1> indices = {};
    llvm::SmallDenseMap<Term, Register, 16> registers{};
  };

  /// The CodeWriter facts that the term in a register has been computed, and that it has a given truth value.
  static CodeWriter::Fact computedFact(Register number) { return 3 * number + 2; }
  static CodeWriter::Fact truthValueFact(Register number, bool truth) { return 3 * number + truth; }

  // Numbers (RoutineBuilder.cpp)
  uint32_t finish(Register result, uint32_t clocks);
  Register newRegister() { return code.registerCount++; }
  Scope &scopeOf(Term term);
  Register registerOf(Term term);
  std::optional<int64_t> constantOf(Term term);
  const BitField *fieldOf(Term term);
  uint32_t inputOffsetOf(Term variable) const;
  bool needsOwnRoutine(Term term);
  Register emitConstant(int64_t constant, Register to);
  Register emitCopy(Register from, Register to);
  void emitFieldRead(const BitField &field, Register to);
  Register emitValue(Term term);
  void emitValueInto(Term term, Register to);
  void emitOperator(Term term, Register to);
  void emitSum(llvm::ArrayRef<Term> summands, Register to);
  std::pair<Term, int64_t> splitConstantFactor(Term term);

  // Conditions (RoutineConditions.cpp). Each emitter continues on the paths where the condition has the value `wanted`,
  // and returns the edges of the other paths.
  Edges emitTest(Term condition, bool wanted);
  Edges emitOperatorTest(Term condition, bool wanted);
  Edges emitAllTests(llvm::ArrayRef<Term> conditions, bool wanted);
  Edges emitComparison(TermOp op, Term left, Term right, bool wanted);
  Edges emitConstantComparison(TermOp op, Term term, int64_t bound, bool wanted);
  Edges swapPendingEdges(Edges others);
  /// Emits `branch(true)` on the pending edges and `branch(false)` on `others`, and joins the two afterward.
  void emitBranches(Edges others, llvm::function_ref<void(bool)> branch);

  // Arrays (RoutineArrays.cpp)
  bool needsArrayRoutine(Term array);
  Position positionOf(Term index);
  Register registerOf(Position position);
  Position emitShiftedPosition(Position position, Term shift);
  void emitCheckedElement(Term array, Position position, Register to);
  void emitElement(Term array, Position position, Register to);
  void emitInlinedElement(Term array, Position position, Register to);
  void emitVariableElement(Term variable, Position position, Register to);
  Edges emitSamePositionTest(Position one, Position other);
  Edges emitArrayEqualityTest(Term left, Term right);
  Edges emitInCopyRangeTest(const CopyParts &copy, Position position);

  // Assignments (RoutineAssignments.cpp)
  void assign(Target target, Term value);
  void assignInlineOrByCall(Target target, Term array);
  void assignCopy(Target target, Term copy);
  void assignWholeArray(Target target, Term array);
  bool fillWithConstant(VariableId variable, Term array);
  void assignElement(Target target, const Sort &array, Position position, Term value);
  void writeElement(Target target, const Sort &array, Register position, Register value);

  // Loops (RoutineLoops.cpp)
  uint8_t changeClockOf(Term index);
  void setIndex(Term index, Register value);
  void emitInIndexScope(llvm::ArrayRef<Term> indices, llvm::function_ref<void()> body);
  void emitLoop(const Instruction &next, llvm::function_ref<void()> body);
  void emitLoopOverArray(Term array, uint32_t scan, llvm::function_ref<void(Position)> body);
  Register emitClampedBound(Term bound, TermOp op, const std::optional<llvm::DynamicAPInt> &limit);
  void computeBinder(Term binder, Register to);
  void emitLoopOverRange(Register from, Register last, uint32_t scan, llvm::function_ref<void(Position)> body);
  void computeLoop(Term loop);
  Register loopCarriedRegisterOf(Term term);

  PackedCode &code;
  const PackedLayout &layout;
  CodeWriter out;
  std::vector<Scope> scopes;
  bool buildsCommands = false;
};

} // namespace tenon

#endif // TENON_LIB_CORE_COMPILEDSTEPS_ROUTINEBUILDER_H
