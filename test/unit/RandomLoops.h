//===- RandomLoops.h - Random terms with binders, and steps with choices --===//

#ifndef TENON_TEST_RANDOMLOOPS_H
#define TENON_TEST_RANDOMLOOPS_H

#include "tenon/Core/Program/ProgramSystem.h"

#include <random>

namespace tenon::test {

/// Makes a system of two components, each with a number and with two sets in one array. They meet on a channel and on
/// an event. There are only two indices, so that binders often hide each other. No term selects outside of an array.
class RandomLoops {
public:
  /// Each set has `width` possible members.
  RandomLoops(unsigned seed, int64_t width);

  /// These terms are over the variables of the second component.
  Term number(unsigned depth);
  Term condition(unsigned depth);
  Term sets(unsigned depth);
  std::vector<DataValue> valuation();

  ProgramSystem system;

private:
  int64_t below(int64_t bound) { return static_cast<int64_t>(random() % static_cast<uint64_t>(bound)); }
  Term variable(VariableId own) { return terms.variable(first + own, system.variables[first + own].sort); }
  Term member();
  Term flagOf(Term value);
  Term filter(Term index, unsigned depth);
  StepChoice range(uint32_t id);
  Term binder(TermOp op, unsigned depth);
  ProgramAction action(ActionKind kind, LabelId label);
  void addComponent(LabelId channel, LabelId event);

  TermContext &terms;
  std::mt19937 random;
  int64_t width;
  VariableId first = 0;
  std::vector<Term> scope; ///< The indices and inputs that a term may mention.
};

} // namespace tenon::test

#endif // TENON_TEST_RANDOMLOOPS_H
