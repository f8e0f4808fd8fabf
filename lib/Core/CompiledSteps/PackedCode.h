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

#include "llvm/ADT/DenseMap.h"

namespace tenon {

/// The code of some terms. Compiling creates no terms, so threads can compile concurrently.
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
    uint64_t head; ///< The word that is written before the successor.
    llvm::ArrayRef<uint64_t> bitsToClear, bitsToSet;
    llvm::ArrayRef<std::pair<VariableId, CompiledTerm>> updates; ///< Only the terms of these roots are used.
  };

  PackedCode(const PackedLayout &fields, llvm::ArrayRef<StepInput> inputs);
  /// Creates code for terms of any steps. Each input is passed as one number, so the machine cannot read array inputs.
  explicit PackedCode(const PackedLayout &fields) : layout(fields), hasInputLayout(false) {}

  /// Declares that a term will be added later, so that subterms which it shares with earlier terms are computed only
  /// once.
  void declareTerm(Term term);
  CompiledTerm add(Term term);
  /// Compiles an assignment for PackedMachine::assign().
  CompiledTerm addAssignment(VariableId variable, Term value);
  /// Compiles one routine for PackedMachine::runCommands(), in which each command reuses the tests of the earlier ones.
  /// The routine has no outcomes unless the `common` conditions hold. If they hold and so does `excluded`, which may be
  /// null, it gives up.
  uint32_t addCommands(llvm::ArrayRef<Term> common, Term excluded, llvm::ArrayRef<Command> commands);
  /// Compiles a scan for PackedMachine::nextCandidate(), which finds the values of `input` with which all conditions
  /// may hold. Only the inputs from `firstKnown` up to the preceding one have values at that point. With a `sample`,
  /// the scan finds only that value where the known inputs make the conditions hold for all values.
  uint32_t addScan(llvm::ArrayRef<Term> conditions, Term input, VariableId firstKnown,
                   std::optional<int64_t> sample = std::nullopt);
  /// Returns a scan for the values that any of these scans finds.
  uint32_t addUnion(llvm::ArrayRef<uint32_t> alternatives) { return joinScans(Scan::ScanKind::Some, alternatives); }
  /// Returns true if a scan depends on the value. A scan that only tests the state finds all values or none.
  bool scanDependsOnValue(uint32_t scan) const;
  /// Counts the work of a run. Once the total is about the cost of JIT compilation, translates all routines to machine
  /// code, if the host supports that. The code must not be changed or copied after the first call.
  void countRunWork(Work work, bool recordsAccesses) {
    // Code that records accessed bits can replace the other kind, which is only a little faster.
    constexpr Work Patience = 8;
    if (Translation &own = translations[recordsAccesses];
        !own.wasAttempted && (own.work += work) > workOfTranslation() * (translations[1].wasAttempted ? Patience : 1))
      translate(recordsAccesses);
  }
  Work workOfTranslation() const { return 30'000 + 250 * size(); }

  /// Returns the domain of each scalar of the inputs.
  llvm::ArrayRef<SmallDomain> inputDomains() const { return domains; }
  std::vector<DataValue> inputValues(const int64_t *numbers) const;
  /// Returns the number of instructions.
  size_t size() const { return instructions.size(); }

private:
  friend class PackedMachine;
  friend class RoutineBuilder;
  class ScanBuilder;

  static constexpr unsigned Clocks = ClockCount;
  static constexpr uint32_t None = UINT32_MAX;

  /// What the compiler knows of a term.
  struct TermInfo {
    uint32_t clocks = 0;     ///< A bit for the clock of each index and input that the value depends on.
    uint32_t routine = None; ///< The routine that computes the value, or an element if the term is an array.
    /// The register with the value of an index, or with the position argument for an array's routine. For a loop, the
    /// first register of its results. The value of a loop-carried array is the number of its buffer.
    uint32_t argument = 0;
    uint32_t scan = None; ///< The scan that finds the members of an array.
    uint16_t depth = 0;
    uint8_t weight = 0; ///< About how many instructions run if nothing is shared. It saturates.
    uint8_t copies = 0; ///< How often a condition has been inlined.
    bool isUsed = false, isShared = false;
    bool isInvariant = false; ///< True if the term is part of a term that changes more often, so it is loop-invariant.
    bool needsExactEval = false;
  };
  /// What an assignment writes: a variable of the successor, or a buffer.
  struct Target {
    uint32_t number;
    bool isBuffer = false;
  };

  struct Routine {
    uint32_t start, clocks;
  };

  /// A necessary condition on the value of an index, for some condition to hold. Scan 0 accepts every value.
  struct Scan {
    enum class ScanKind : uint8_t {
      All,    ///< All scans in `parts` accept the value.
      Some,   ///< Some scan in `parts` accepts the value.
      Flag,   ///< The array variable `subject` is true at the value.
      Buffer, ///< The buffer in register `subject` may be true at the value, once the routines `parts` have run.
      Either, ///< The first scan in `parts` accepts it if the routine `subject` returns true, and otherwise the second.
      Fixed,  ///< The routine `subject` returns `shift`.
      Only,   ///< The value is `shift`.
      Shifted, ///< The scan `subject` accepts the sum of the value, `shift` and the results of the routines `parts`.
      AtLeast, ///< That sum is at least the result of the routine `subject`.
      AtMost,
      Exactly,
    };
    ScanKind scanKind = ScanKind::All;
    uint32_t subject = 0;
    int64_t shift = 0;
    llvm::SmallVector<uint32_t, 2> parts = {};
  };

  struct Translation {
    MachineCode code;
    Work work = 0;
    bool wasAttempted = false; ///< True once translation was tried, even if the host has produced no routines.
  };

  void translate(bool recordsAccesses);
  TermInfo &infoOf(Term term) { return termInfos.find(term)->second; }
  TermInfo analyze(Term term);
  void analyzeAll(Term term);
  bool fitsRegisters(Term term) const;
  uint32_t routineOf(Term term);
  uint32_t assignmentOf(Target target, Term value);
  uint32_t registerOfResult(Term result) { return infoOf(result->operand(0)).argument + positionOfResult(result); }
  uint32_t scanOfLoop(Term binder);
  uint32_t scanOfMembers(Term array);
  uint32_t addScan(Scan scan);
  uint32_t joinScans(Scan::ScanKind scanKind, llvm::ArrayRef<uint32_t> parts);

  const PackedLayout &layout;
  bool hasInputLayout = true;
  std::vector<Sort> inputSorts;
  std::vector<size_t> inputOffsets;
  std::vector<SmallDomain> domains;
  std::vector<Instruction> instructions;
  std::vector<Routine> routines;
  Translation translations[2]; ///< The machine code without and with recording of accessed bits.
  std::vector<Scan> scans;     ///< The scans, indexed by their numbers. Empty if there are no loops.
  /// Register 0 stands for unused operands and results.
  uint32_t registerCount = 1, indexCount = 0;
  llvm::SmallDenseMap<Term, TermInfo, 16> termInfos;
  uint32_t bufferCount = 0;
  llvm::DenseMap<std::tuple<uint32_t, unsigned, Term>, uint32_t> assignments;
};

} // namespace tenon

#endif // TENON_LIB_CORE_COMPILEDSTEPS_PACKEDCODE_H
