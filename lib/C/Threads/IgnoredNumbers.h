//===- IgnoredNumbers.h - Abstracting irrelevant numbers from states ------===//
//
// Many numbers of a program are only copied, added up and printed. A state stores only the *origin* of such a number,
// and this table has an interval for each origin that covers its values in all states. If an interval cannot decide a
// test or rule out a failure, the origin's values are *kept* concrete, and the search restarts. This is the refinement
// of Clarke, Grumberg, Jha, Lu and Veith, "Counterexample-guided abstraction refinement", 2000, applied to
// instructions.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_C_THREADS_IGNOREDNUMBERS_H
#define TENON_LIB_C_THREADS_IGNOREDNUMBERS_H

#include "Intervals.h"

namespace tenon::seq::threads {

/// Identifies where an ignored (abstracted) number comes from: the instruction that computes it, or the start routine
/// that gets it as a thread's argument.
using NumberOrigin = uint32_t;

class IgnoredNumbers {
public:
  IgnoredNumbers(const bytecode::Bytecode &code, bool isMath, bool checksUndefined)
      : code(code), hasUnboundedIntegers(isMath), checksUndefined(checksUndefined),
        isOriginConcrete(code.instructions.size() + code.routines.size()) {}

  NumberOrigin originOfArguments(FunctionId routine) const {
    return static_cast<NumberOrigin>(code.instructions.size()) + routine;
  }
  bool isConcrete(NumberOrigin origin) const { return isOriginConcrete[origin]; }
  /// Makes an origin, and all origins that it is computed from, yield concrete values from now on.
  void keepConcrete(NumberOrigin origin);
  /// Returns true if keepConcrete() was called since the last call of this function. All states are then invalid.
  bool takeRefinedFlag() { return std::exchange(hasRefined, false); }

  /// Records that an origin without operands yields these values, of this type.
  void recordValues(NumberOrigin origin, ScalarType type, const Interval &values);
  /// These record that an operand of the Compute instruction `at` has these values, or comes from the origin `source`.
  void recordOperand(NumberOrigin at, size_t position, const Interval &values);
  void recordOperand(NumberOrigin at, size_t position, NumberOrigin source);

  /// Returns true if all values that an origin can ever yield also fit this type.
  bool fitsType(NumberOrigin origin, ScalarType type) const;
  /// Returns the truth value that all of an origin's values so far have, if there is one. If a later value contradicts
  /// that answer, the origin is made concrete.
  std::optional<bool> assumeTruthValue(NumberOrigin origin);
  /// Records that an assertion requires the origin's values to be true.
  void markAsserted(NumberOrigin origin);

  /// Returns true if an operator or an assertion may fail on ignored numbers.
  bool hasPossibleFaults() const { return !possiblyFaultyOrigins.empty(); }
  /// Keeps concrete numbers for each instruction that may fail on ignored numbers, including those that are found
  /// later.
  void refinePossibleFaults();
  /// Forgets which instructions may fail, since the ignored numbers that suggested a failure may be concrete by now.
  /// The restarted search recomputes all intervals, and finds the remaining faults again.
  void clearPossibleFaults();

private:
  struct OriginInfo {
    ScalarType type;
    Interval values = {};
    Interval operandIntervals[2] = {};
    llvm::SmallVector<NumberOrigin, 1> operandOrigins[2] = {};
    llvm::SmallVector<NumberOrigin, 2> users = {};
    bool isTruthValueAssumed = false, isAsserted = false, mayBeFaulty = false;
  };

  OriginInfo &infoOf(NumberOrigin origin);
  void recordPossibleFault(NumberOrigin origin);
  bool extendInterval(NumberOrigin origin, const Interval &values);
  void propagateIntervals(llvm::ArrayRef<NumberOrigin> changed);

  const bytecode::Bytecode &code;
  const bool hasUnboundedIntegers, checksUndefined;
  std::vector<bool> isOriginConcrete;
  std::map<NumberOrigin, OriginInfo> infoByOrigin;
  std::vector<NumberOrigin> possiblyFaultyOrigins;
  bool refinesPossibleFaults = false, hasRefined = false;
};

} // namespace tenon::seq::threads

#endif // TENON_LIB_C_THREADS_IGNOREDNUMBERS_H
