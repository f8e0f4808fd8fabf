//===- PackedCode.h - Terms as flat code over packed states ---------------===//
//
// Terms are compiled to routines for a machine with registers of 64 bits (PackedMachine.h). Conditions become jumps, an
// array is never built, and an assignment writes only the fields that it changes. A large subterm that is shared, or
// that a loop does not change, has a routine of its own, which runs when its value is first demanded. So the code is
// linear in the terms. Binders and choices are loops, which skip the values that their conditions plainly rule out
// (PackedScans.cpp).
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_CORE_COMPILEDSTEPS_PACKEDCODE_H
#define TENON_LIB_CORE_COMPILEDSTEPS_PACKEDCODE_H

#include "MachineCode.h"
#include "PackedLayout.h"

#include "llvm/ADT/DenseMap.h"

namespace tenon {

/// The code of some terms. Compiling makes no terms, so threads can compile side by side.
class PackedCode {
public:
  /// A compiled term. The default is the condition that always holds.
  struct Root {
    Term term = nullptr;
    uint32_t routine = 0;
  };
  /// A step with one row of values for its inputs.
  struct Command {
    llvm::SmallVector<Term, 2> conditions;
    uint64_t head; ///< This word stands before the successor.
    llvm::ArrayRef<uint64_t> cleared, raised;
    llvm::ArrayRef<std::pair<VariableId, Root>> updates; ///< Only their terms matter.
  };

  PackedCode(const PackedLayout &fields, llvm::ArrayRef<StepInput> inputs);
  /// Code for terms of any steps. Each input is sent as one number, so the machine cannot read one that is an array.
  explicit PackedCode(const PackedLayout &fields) : layout(fields), knowsInputs(false) {}

  /// Says that a term will be added. What it shares with the terms that are added before it is then computed once.
  void announce(Term term);
  Root add(Term term);
  /// The result is for PackedMachine::assign().
  Root addAssignment(VariableId variable, Term value);
  /// Compiles one routine for PackedMachine::runCommands(), in which each command uses what those before have found
  /// out. It has no outcomes unless the `common` conditions hold. If they do, and so does `excluded`, it gives up. That
  /// may be null.
  uint32_t addCommands(llvm::ArrayRef<Term> common, Term excluded, llvm::ArrayRef<Command> commands);
  /// Compiles the search for the values of an input with which all conditions may hold. Only the inputs from
  /// `firstKnown` up to the one before it have their values by then. The result is for PackedMachine::nextCandidate().
  /// With a `sample`, it finds only that value where the known inputs make the conditions hold for all.
  uint32_t addScan(llvm::ArrayRef<Term> conditions, Term input, VariableId firstKnown,
                   std::optional<int64_t> sample = std::nullopt);
  /// The search for the values that any of these scans finds.
  uint32_t addUnion(llvm::ArrayRef<uint32_t> alternatives) { return joinScans(Scan::Form::Some, alternatives); }
  /// Whether a scan tells values apart. One that only tests the state finds all of them or none.
  bool narrows(uint32_t scan) const;
  /// Counts the work of a run. Once that is about what machine code costs, it adds that for all routines, if the host
  /// has any. The code must not be changed or copied after the first call.
  void noteRun(Work work, bool notesBits) {
    // The code that notes bits can stand in for the other, which is only a little faster.
    constexpr Work Patience = 8;
    if (Translation &own = translations[notesBits];
        !own.isMade && (own.work += work) > workOfTranslation() * (translations[1].isMade ? Patience : 1))
      translate(notesBits);
  }
  Work workOfTranslation() const { return 30'000 + 250 * size(); }

  /// The domain of each number of the inputs.
  llvm::ArrayRef<SmallDomain> inputDomains() const { return domains; }
  std::vector<DataValue> inputValues(const int64_t *numbers) const;
  /// The number of instructions.
  size_t size() const { return instructions.size(); }

private:
  friend class PackedMachine;
  friend class RoutineBuilder;
  class ScanBuilder;

  static constexpr unsigned Clocks = ClocksOfMachine;
  static constexpr uint32_t None = UINT32_MAX;

  /// What the compiler knows of a term.
  struct Usage {
    uint32_t clocks = 0;     ///< It has a bit for the clock of each index and input that the value depends on.
    uint32_t routine = None; ///< It computes the value, or an element of an array.
    /// This register has the value of an index, or the position for the routine of an array. A loop has its results
    /// from here on. The value of an array that a loop carries is the number of its buffer.
    uint32_t argument = 0;
    uint32_t scan = None; ///< It finds the members of an array.
    uint16_t depth = 0;
    uint8_t weight = 0; ///< About so many instructions run if nothing is shared. It saturates.
    uint8_t copies = 0; ///< A condition has been written in place so often.
    bool isUsed = false, isShared = false;
    bool isInvariant = false; ///< It is a part of a term that changes more often.
    bool isTooHard = false;
  };
  /// What an assignment writes: a variable of the successor, or a buffer.
  struct Target {
    uint32_t number;
    bool isBuffer = false;
  };

  struct Routine {
    uint32_t start, clocks;
  };

  /// What a value of an index needs at least, so that some condition holds. The first scan asks for nothing.
  struct Scan {
    enum class Form : uint8_t {
      All,     ///< All of `parts`, which are scans, let it pass.
      Some,    ///< One of them does.
      Flag,    ///< The variable `subject` is true at the value.
      Buffer,  ///< So may be the buffer in the register `subject`, once the routines `parts` have run.
      Either,  ///< The first of `parts` lets it pass if the routine `subject` gives true, and otherwise the second.
      Fixed,   ///< The routine `subject` gives `shift`.
      Only,    ///< The value is `shift`.
      Shifted, ///< The scan `subject` lets the sum of the value, `shift` and `parts` pass, which are routines.
      AtLeast, ///< This sum is at least what the routine `subject` gives.
      AtMost,
      Exactly,
    };
    Form form = Form::All;
    uint32_t subject = 0;
    int64_t shift = 0;
    llvm::SmallVector<uint32_t, 2> parts = {};
  };

  struct Translation {
    MachineCode code;
    Work work = 0;
    bool isMade = false; ///< It is also set if the host has made no routines.
  };

  void translate(bool notesBits);
  Usage &usageOf(Term term) { return usages.find(term)->second; }
  Usage analyze(Term term);
  void analyzeAll(Term term);
  bool fitsRegisters(Term term) const;
  uint32_t routineOf(Term term);
  uint32_t assignmentOf(Target target, Term value);
  uint32_t registerOfResult(Term result) { return usageOf(result->operand(0)).argument + positionOfResult(result); }
  uint32_t scanOfLoop(Term binder);
  uint32_t scanOfMembers(Term array);
  uint32_t addScan(Scan scan);
  uint32_t joinScans(Scan::Form form, llvm::ArrayRef<uint32_t> parts);

  const PackedLayout &layout;
  bool knowsInputs = true;
  std::vector<Sort> inputSorts;
  std::vector<size_t> inputOffsets;
  std::vector<SmallDomain> domains;
  std::vector<Instruction> instructions;
  std::vector<Routine> routines;
  Translation translations[2]; ///< The second notes bits.
  std::vector<Scan> scans;     ///< It is empty without loops.
  uint32_t registerCount = 1,
           indexCount = 0; ///< The first register stands for operands and results that do not matter.
  llvm::SmallDenseMap<Term, Usage, 16> usages;
  uint32_t bufferCount = 0;
  llvm::DenseMap<std::tuple<uint32_t, unsigned, Term>, uint32_t> assignments;
};

} // namespace tenon

#endif // TENON_LIB_CORE_COMPILEDSTEPS_PACKEDCODE_H
