//===- LoopBounds.h - What intervals show of a loop in a step -------------===//

#ifndef TENON_LIB_LOWER_LOOPBOUNDS_H
#define TENON_LIB_LOWER_LOOPBOUNDS_H

#include "tenon/Core/Program/Clean.h"

namespace tenon {

/// Looks at one round of a loop, in the states in which its test holds.
class LoopBounds {
public:
  /// `variables` has the ranges that can be trusted.
  LoopBounds(Term test, llvm::ArrayRef<ProgramVariable> variables, TermContext &terms);

  /// Whether a value starts within the range of its index, and no round takes it out of that.
  bool keepsRange(const CarriedValue &value);
  /// If some value is a counter that each round moves towards a limit, there are at most so many rounds.
  std::optional<llvm::DynamicAPInt> rounds(llvm::ArrayRef<CarriedValue> values);
  /// Lets later results rely on these bounds of a number.
  void assume(Term number, const TermBounds &limits);

private:
  std::optional<llvm::DynamicAPInt> roundsBy(const CarriedValue &value);

  Term test;
  TermContext &terms;
  RangeSimplifier before, within;
  bool isNeverRun;
};

} // namespace tenon

#endif // TENON_LIB_LOWER_LOOPBOUNDS_H
