//===- MappedSteps.h - The product for a refinement mapping ---------------===//
//
// The product decides `refines Q with { … }` (Abadi and Lamport, "The Existence of Refinement Mappings", 1991). The
// mapping need not name all variables of Q, and cannot name its locations. The possible values of those are tracked by
// an on-demand subset construction.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_CHECK_GOALS_MAPPEDSTEPS_H
#define TENON_LIB_CHECK_GOALS_MAPPEDSTEPS_H

#include "tenon/Core/CompiledSteps/CompiledSteps.h"

#include "llvm/ADT/SmallString.h"
#include "llvm/ADT/StringMap.h"

#include <map>

namespace tenon {

/// The product of a system and its specification. A state is a system state plus one word that identifies the set of
/// states that the specification can be in. If the mapping determines the specification's state, the product is no
/// larger than the system. A state with the empty set leads to ERROR. Only one thread may search the product.
class MappedSteps final : public NextState {
public:
  /// The mapping equates `values`, terms over the system, with `targets`, terms over the specification. No
  /// specification state matches a system state in which `mappingDefinedCondition` is false. All arguments except these
  /// two lists must outlive this object.
  MappedSteps(const CompiledSteps &system, llvm::ArrayRef<Term> values, Term mappingDefinedCondition,
              const CompiledSteps &specification, llvm::ArrayRef<Term> targets, const Budget &budget);
  ~MappedSteps() override;

  llvm::ArrayRef<uint64_t> fieldEndMask() const override { return fieldEnds; }
  std::unique_ptr<Generator> generator() const override;
  bool mayRest(const uint64_t *) const override { return true; }
  Work workOfState() const override { return 4 * system.workOfState(); }

  /// Whether the budget ended while the specification was explored. If so, a violation that the search finds may be
  /// spurious.
  bool hasExhaustedBudget() const;
  /// Projects a product path that leads to ERROR onto the system. If the cause is that the specification has no
  /// matching step, the result ends in an ordinary system state.
  static StatePath projectOntoSystem(StatePath path);

private:
  class SubsetConstruction;
  class ProductGenerator;

  const CompiledSteps &system;
  std::vector<Term> mappedValues;
  Term mappingDefinedCondition;
  std::vector<uint64_t> fieldEnds;
  std::unique_ptr<SubsetConstruction> subsets;
};

} // namespace tenon

#endif // TENON_LIB_CHECK_GOALS_MAPPEDSTEPS_H
