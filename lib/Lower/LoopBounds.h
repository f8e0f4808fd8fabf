//===- LoopBounds.h - What intervals show of a loop in a step -------------===//

#ifndef TENON_LIB_LOWER_LOOPBOUNDS_H
#define TENON_LIB_LOWER_LOOPBOUNDS_H

#include "tenon/Core/Program/Clean.h"
#include "tenon/Core/Program/LinearForm.h"

namespace tenon {

Term greaterOf(Term a, Term b, TermContext &terms);
Term lesserOf(Term a, Term b, TermContext &terms);

/// Looks at one round of a loop, in the states in which its test holds.
class LoopBounds {
public:
  /// `variables` has the ranges that can be trusted.
  LoopBounds(Term test, llvm::ArrayRef<ProgramVariable> variables, TermContext &terms);

  /// Those ends of the range of its index within which a value starts, and which no round takes it beyond.
  IndexRange keptRange(const CarriedValue &value);
  /// If some value is a counter that each round moves towards a limit, there are at most so many rounds.
  std::optional<llvm::DynamicAPInt> rounds(llvm::ArrayRef<CarriedValue> values);
  /// Lets later results rely on these bounds of a number.
  void assume(Term number, const TermBounds &limits);

  /// The test may compare two numbers that each round brings closer, as in `i < #q`. Their distance in front of the
  /// loop then bounds the rounds that pass the test. The result is null if there are no such numbers.
  Term roundsInState(llvm::ArrayRef<CarriedValue> values) { return roundsBegun(values, test); }
  /// The same for the rounds that get to a place at which `reached` holds. The last may fail the test behind it.
  Term roundsBegun(llvm::ArrayRef<CarriedValue> values, Term reached);
  /// The greatest value of roundsInState(), if it has one.
  std::optional<llvm::DynamicAPInt> roundsByDistance(llvm::ArrayRef<CarriedValue> values);
  /// A term without the indices of the loop that is at least as great as this number in any round. It may be null.
  Term greatest(Term number, llvm::ArrayRef<CarriedValue> values) {
    return extreme(number, /*isGreatest=*/true, values);
  }

  /// If it is set, this index may have any value in each round, whatever its `first` and `next` say.
  Term arbitrary = nullptr;

private:
  std::optional<llvm::DynamicAPInt> roundsBy(const CarriedValue &value);
  Term distanceOf(Term comparison, llvm::ArrayRef<CarriedValue> values);
  Term withoutArbitrary(Term number);
  bool isAtMost(const LinearForm &sum, int64_t limit, unsigned cases);
  bool fallsBy(Term number, int64_t amount, llvm::ArrayRef<CarriedValue> values);
  bool isNotNegative(Term number);
  Term extreme(Term number, bool isGreatest, llvm::ArrayRef<CarriedValue> values);

  Term test;
  TermContext &terms;
  RangeSimplifier before, within;
  bool isNeverRun;
};

} // namespace tenon

#endif // TENON_LIB_LOWER_LOOPBOUNDS_H
