//===- PackedCode.h - Terms as bytecode over packed states ----------------===//
//
// Terms are compiled to routines for a machine with 64-bit registers (PackedMachine.h). Conditions become jumps, arrays
// are never built, and an assignment writes only the fields that it changes. A large subterm that is shared or
// loop-invariant gets its own routine, which runs when its value is first demanded. So the code is linear in the terms.
// Binders and choices are loops. A *scan* lets a loop skip the values that its condition clearly rules out
// (PackedScans.cpp).
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_CORE_COMPILEDSTEPS_PACKEDCODE_H
#define TENON_LIB_CORE_COMPILEDSTEPS_PACKEDCODE_H

#include "MachineCode.h"
#include "PackedLayout.h"

#include "tenon/Support/Tuning.h"

#include "llvm/ADT/DenseMap.h"

namespace tenon {

/// The bytecode for some terms. Compiling creates no terms, so threads can compile concurrently.
class PackedCode {
public:
  /// A compiled term. The default is the condition that always holds.
  struct CompiledTerm {
    Term term = nullptr;
    uint32_t routine = 0;
  };
  /// A step with fixed values for its inputs.
  struct Command {
    llvm::SmallVector<Term, 2> conditions;
    uint64_t headWord; ///< The header word that precedes the successor in the output (see StepOutcomes).
    llvm::ArrayRef<uint64_t> bitsToClear, bitsToSet;
    llvm::ArrayRef<std::pair<VariableId, CompiledTerm>>
        updates; ///< The assignments. Only the `term` of each CompiledTerm is used.
  };

  PackedCode(const PackedLayout &fields, llvm::ArrayRef<StepInput> inputs);
  /// Creates code that is not tied to one step's inputs. Each input is passed as one number, so array inputs are not
  /// supported.
  explicit PackedCode(const PackedLayout &fields) : layout(fields), hasInputLayout(false) {}

  /// Announces a term that will be compiled later, so that subterms which it shares with other terms are computed only
  /// once.
  void declareTerm(Term term);
  CompiledTerm compileTerm(Term term);
  /// Compiles an assignment for PackedMachine::assign().
  CompiledTerm compileAssignment(VariableId variable, Term value);
  /// Compiles one routine for PackedMachine::runCommands(), in which each command reuses the tests of the earlier ones.
  /// The routine yields no successors unless the `common` conditions hold. If `excluded` (which may be null) holds as
  /// well, the routine gives up, and the caller must use other code.
  uint32_t compileCommands(llvm::ArrayRef<Term> common, Term excluded, llvm::ArrayRef<Command> commands);
  /// Compiles a CandidateScan that finds the values of `input` with which all conditions may hold. The scan may use
  /// only the earlier inputs, starting at `firstKnown`. If those alone make the conditions hold for every value, a scan
  /// with a `sample` yields just that one value.
  uint32_t addCandidateScan(llvm::ArrayRef<Term> conditions, Term input, VariableId firstKnown,
                            std::optional<int64_t> sample = std::nullopt);
  /// Returns a CandidateScan that accepts the values that any of the given scans accepts.
  uint32_t addUnionOfScans(llvm::ArrayRef<uint32_t> alternatives) {
    return joinScans(CandidateScan::ScanKind::Any, alternatives);
  }
  /// Returns false if a CandidateScan only tests the state, and so accepts either all values or none.
  bool scanDependsOnValue(uint32_t scan) const;
  /// Counts the work of running the code. Once the total is about the cost of JIT compilation, translates all routines
  /// to machine code, if the host supports that. The code must not be changed or copied after the first call.
  void countWorkAndMaybeJit(Work work, bool recordsAccesses) {
    // Machine code that records accessed bits also works where none are needed, and is only a little slower. So if it
    // exists, wait longer before compiling the version that does not record.
    if (JitTranslation &own = jitTranslations[recordsAccesses];
        !own.wasAttempted &&
        (own.work += work) > workOfJit() * (jitTranslations[1].wasAttempted ? tuning::SecondJitDelayFactor : 1))
      jitCompile(recordsAccesses);
  }
  Work workOfJit() const { return 30'000 + 250 * size(); }

  /// Returns the domain of each scalar of the inputs.
  llvm::ArrayRef<SmallDomain> inputDomains() const { return inputScalarDomains; }
  std::vector<DataValue> inputValues(const int64_t *numbers) const;
  /// Returns the number of instructions.
  size_t size() const { return instructions.size(); }

private:
  friend class PackedMachine;
  friend class RoutineBuilder;
  class ScanBuilder;

  static constexpr unsigned NumClocks = ChangeClockCount;
  static constexpr uint32_t NotCompiled = UINT32_MAX;

  /// What the compiler knows of a term.
  struct TermInfo {
    uint32_t dependencyClocks =
        0; ///< A mask with the change clock (MachineCode.h) of each loop index and input that the term reads.
    uint32_t routine = NotCompiled; ///< The routine that computes the value, or an element if the term is an array.
    /// For a loop index, the register with its value, which for an array is the number of its ArrayBuffer. For another
    /// array term, the register that passes the element position to its routine. For a loop, its first result register.
    uint32_t valueRegister = 0;
    uint32_t memberScan = NotCompiled; ///< For a Boolean array, the CandidateScan that finds its true positions.
    uint16_t depth = 0;
    uint8_t instructionEstimate =
        0;                   ///< About how many instructions the term takes if no subterm is shared. Saturates at 255.
    uint8_t inlineCount = 0; ///< How often a condition has been inlined.
    bool isUsed = false, isShared = false;
    bool isLoopInvariant =
        false; ///< True if the term occurs within a term that depends on further loop indices or inputs.
    bool needsExactEval = false;
  };
  /// What an assignment writes: a variable of the successor, or a buffer.
  struct AssignmentTarget {
    uint32_t variableOrBuffer;
    bool isBuffer = false;
  };

  struct Routine {
    uint32_t start, dependencyClocks;
  };

  /// A cheap necessary condition that lets a loop skip values of its index. Scan number 0 accepts every value.
  struct CandidateScan {
    enum class ScanKind : uint8_t {
      All,              ///< Accepts a value if all scans in `parts` do.
      Any,              ///< Accepts a value if any scan in `parts` does.
      TrueInVariable,   ///< Accepts the positions at which the Boolean array variable `operand` is true.
      TrueInBuffer,     ///< Runs the routines `parts`, and accepts the positions where the ArrayBuffer in register
                        ///< `operand` may be true.
      Conditional,      ///< Behaves like scan `parts[0]` if the routine `operand` returns true, and otherwise like scan
                        ///< `parts[1]`.
      ValueIndependent, ///< Accepts all values if the routine `operand` returns `shift`, and otherwise none.
      SingleValue,      ///< Accepts only the value `shift`.
      Shifted,          ///< Accepts v if the scan `operand` accepts v + `shift` + the results of the routines `parts`.
      AtLeast, ///< Accepts v if v + `shift` + the results of the routines `parts` is at least the result of routine
               ///< `operand`.
      AtMost,
      Exactly,
    };
    ScanKind scanKind = ScanKind::All;
    uint32_t operand = 0;
    int64_t shift = 0;
    llvm::SmallVector<uint32_t, 2> parts = {};
  };

  struct JitTranslation {
    MachineCode code;
    Work work = 0;
    bool wasAttempted = false; ///< True once translation was tried, even if the host has produced no routines.
  };

  void jitCompile(bool recordsAccesses);
  TermInfo &infoOf(Term term) { return termInfos.find(term)->second; }
  TermInfo analyze(Term term);
  void analyzeSubterms(Term term);
  bool fitsRegisters(Term term) const;
  uint32_t routineOf(Term term);
  uint32_t assignmentRoutineOf(AssignmentTarget target, Term value);
  uint32_t registerOfResult(Term result) { return infoOf(result->operand(0)).valueRegister + positionOfResult(result); }
  uint32_t candidateScanOfLoop(Term binder);
  uint32_t scanOfTrueElements(Term array);
  uint32_t addCandidateScan(CandidateScan scan);
  uint32_t joinScans(CandidateScan::ScanKind scanKind, llvm::ArrayRef<uint32_t> parts);

  const PackedLayout &layout;
  bool hasInputLayout = true;
  std::vector<Sort> inputSorts;
  std::vector<size_t> inputOffsets;
  std::vector<SmallDomain> inputScalarDomains;
  std::vector<Instruction> instructions;
  std::vector<Routine> routines;
  JitTranslation jitTranslations[2]; ///< The machine code without and with recording of accessed bits.
  std::vector<CandidateScan> scans;  ///< The scans, indexed by their numbers. Empty if there are no loops.
  /// The counts of registers and loop indices. Register 0 is a dummy for unused operands and results.
  uint32_t registerCount = 1, indexCount = 0;
  llvm::SmallDenseMap<Term, TermInfo, 16> termInfos;
  uint32_t bufferCount = 0;
  llvm::DenseMap<std::tuple<uint32_t, unsigned, Term>, uint32_t> assignmentRoutineCache;
};

} // namespace tenon

#endif // TENON_LIB_CORE_COMPILEDSTEPS_PACKEDCODE_H
