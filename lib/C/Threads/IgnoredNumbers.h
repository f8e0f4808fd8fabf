//===- IgnoredNumbers.h - Numbers that no state has to keep ---------------===//
//
// Many numbers of a program are only copied, added up and printed. A state has only the origin of such a number, and
// this table has an interval for each origin, which covers its values in all states. Where an interval cannot decide a
// test, or cannot rule out a failure, the origin has to be kept, and the search starts again. This is the refinement of
// Clarke, Grumberg, Jha, Lu and Veith, "Counterexample-guided abstraction refinement", 2000, on instructions.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_C_THREADS_IGNOREDNUMBERS_H
#define TENON_LIB_C_THREADS_IGNOREDNUMBERS_H

#include "Intervals.h"

namespace tenon::seq::threads {

/// An instruction whose results are ignored, or else a start routine whose arguments are.
using Origin = uint32_t;

class IgnoredNumbers {
public:
  IgnoredNumbers(const bytecode::Bytecode &code, bool isMath, bool checksUndefined)
      : code(code), isMath(isMath), checksUndefined(checksUndefined),
        kept(code.instructions.size() + code.routines.size()) {}

  Origin argumentsOf(FunctionId routine) const { return static_cast<Origin>(code.instructions.size()) + routine; }
  bool isKept(Origin origin) const { return kept[origin]; }
  /// From now on, an origin and all that it is computed from give plain values.
  void keep(Origin origin);
  /// Whether keep() has been called since the last time. All states are then void.
  bool takeRefinement() { return std::exchange(hasRefined, false); }

  /// An origin without operands gives these values, of this type.
  void noteValues(Origin origin, ScalarType type, const Interval &values);
  /// The Compute instruction `at` gets an operand with these values, or from that origin.
  void noteOperand(Origin at, size_t position, const Interval &values);
  void noteOperand(Origin at, size_t position, Origin source);

  /// Whether all values that an origin can ever give are those of this type too.
  bool fits(Origin origin, ScalarType type) const;
  /// Whether its values so far are all true or all false. If that ends, it is kept.
  std::optional<bool> relyOnTruth(Origin origin);
  /// An assertion claims that its values are true.
  void noteClaim(Origin origin);

  /// Whether an operator or a claim may fail on ignored numbers.
  bool hasDoubts() const { return !doubtful.empty(); }
  /// Keeps what may fail, now and from now on.
  void keepDoubts();
  /// A doubt may stem from an origin that is kept by now. A search that begins again finds the others anew, together
  /// with all intervals.
  void forgetDoubts();

private:
  struct Entry {
    ScalarType type;
    Interval values = {};
    Interval operands[2] = {};
    llvm::SmallVector<Origin, 1> sources[2] = {};
    llvm::SmallVector<Origin, 2> users = {};
    bool isReliedOn = false, isClaimed = false, isDoubtful = false;
  };

  Entry &entryOf(Origin origin);
  void doubt(Origin origin);
  bool grow(Origin origin, const Interval &values);
  void propagate(llvm::ArrayRef<Origin> changed);

  const bytecode::Bytecode &code;
  const bool isMath, checksUndefined;
  std::vector<bool> kept;
  std::map<Origin, Entry> entries;
  std::vector<Origin> doubtful;
  bool keepsDoubts = false, hasRefined = false;
};

} // namespace tenon::seq::threads

#endif // TENON_LIB_C_THREADS_IGNOREDNUMBERS_H
