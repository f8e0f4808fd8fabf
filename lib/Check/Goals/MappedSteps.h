//===- MappedSteps.h - A system, and a specification that follows its variables -===//
//
// This decides `refines Q with { … }` (Abadi and Lamport, "The Existence of Refinement Mappings", 1991). The mapping
// need not name all variables of Q, and cannot name its locations. So these are found by the subset construction, on
// demand.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_CHECK_GOALS_MAPPEDSTEPS_H
#define TENON_LIB_CHECK_GOALS_MAPPEDSTEPS_H

#include "tenon/Core/CompiledSteps/CompiledSteps.h"

#include "llvm/ADT/SmallString.h"
#include "llvm/ADT/StringMap.h"

#include <map>

namespace tenon {

/// A state is one of the system, and a last word for the set of states that the specification can be in by then. If
/// the mapping fixes all of these, the system has no more states than by itself. A state with the empty set leads to
/// ERROR. Only one thread may search it.
class MappedSteps final : public NextState {
public:
  /// The lists are the two sides of the mapping. The specification follows to no state of the system in which
  /// `isDefined` is false. All arguments but the lists must outlive it.
  MappedSteps(const CompiledSteps &system, llvm::ArrayRef<Term> values, Term isDefined,
              const CompiledSteps &specification, llvm::ArrayRef<Term> targets, const Budget &budget);
  ~MappedSteps() override;

  llvm::ArrayRef<uint64_t> endsOfFields() const override { return ends; }
  std::unique_ptr<Generator> generator() const override;
  bool mayRest(const uint64_t *) const override { return true; }
  Work workOfState() const override { return 4 * system.workOfState(); }

  /// Whether the budget has ended within the specification, so that an empty set means nothing.
  bool isCutShort() const;
  /// The part of a path to ERROR that the system takes. It ends in a state if the specification cannot follow.
  static StatePath pathOfSystem(StatePath path);

private:
  class Follower;
  class Expander;

  const CompiledSteps &system;
  std::vector<Term> values;
  Term isDefined;
  std::vector<uint64_t> ends;
  std::unique_ptr<Follower> follower;
};

} // namespace tenon

#endif // TENON_LIB_CHECK_GOALS_MAPPEDSTEPS_H
