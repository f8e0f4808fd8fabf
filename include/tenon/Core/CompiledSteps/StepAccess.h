//===- tenon/Core/CompiledSteps/StepAccess.h - What steps read and write --===//
//
// The state of a system with finite data is a vector of slots: the locations, the variables, and each element of an
// array. These are the slots that each step reads and writes, as in the dependency matrices of LTSmin (Kant et al.,
// "LTSmin: High-Performance Language-Independent Model Checking", 2015).
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CORE_COMPILEDSTEPS_STEPACCESS_H
#define TENON_CORE_COMPILEDSTEPS_STEPACCESS_H

#include "tenon/Core/Program/FiniteValues.h"
#include "tenon/Support/Budget.h"

namespace tenon {

struct SystemRule;
class SystemRules;

/// Sets of slots. A slot that is only written gets a value that does not depend on its old one, or keeps that.
struct StepAccess {
  llvm::BitVector reads, writes;

  /// Whether one writes what the other reads or writes. If not, the two steps commute, and neither enables or disables
  /// the other.
  bool conflictsWith(const StepAccess &other) const {
    return writes.anyCommon(other.reads) || writes.anyCommon(other.writes) || reads.anyCommon(other.writes);
  }
};

/// A step of stepsFrom(), for all places that have its parts at their locations.
struct StaticStep {
  struct Part {
    uint32_t component;
    Location from, to;
  };
  /// The least and the greatest value that a variable has in the reachable states at some location.
  struct Bounds {
    VariableId variable;
    SmallDomain values;
  };

  /// Its guard is simplified with `bounds`. Of its target, only the locations of the parts mean anything.
  SystemStep step;
  /// The components whose locations matter, the leader first, and the memories that it uses. The monitor comes last.
  llvm::SmallVector<Part, 2> parts;
  std::optional<uint32_t> reader; ///< The component that the leader writes to or calls.
  llvm::SmallVector<Bounds, 2> bounds;
  /// It reads the locations of its parts, and writes those that change. Variables that a search forgets do not count as
  /// written.
  StepAccess access;
  bool fails = false;   ///< It takes a component to ERROR, and then writes nothing.
  uint32_t variant = 0; ///< Its position among the steps of the same leading transition, reader and locations.
  /// With StepPasses::keepsRoles, each part has a number here, which its counterpart under a symmetry must have too.
  llvm::SmallVector<uint32_t, 2> roles = {};

  uint32_t roleOf(const Part &part) const { return roles.empty() ? 0 : roles[&part - parts.data()]; }
};

/// Numbers the slots of a system, and finds those that steps use. The system must outlive it.
class StepSlots {
public:
  /// It finds the bounds of constants and of the counters of loops, in O(transitions * values) time for each.
  explicit StepSlots(const ProgramSystem &source);

  /// The first slots are the locations, as in a Place. The numbers of the variables follow, as in a row.
  unsigned size() const { return slotOf(static_cast<VariableId>(system.variables.size())); }
  unsigned slotOf(VariableId variable) const { return static_cast<unsigned>(locationCount + rows.offset(variable)); }
  /// The variables of a component that have narrower bounds than their types at some location.
  llvm::ArrayRef<StaticStep::Bounds> boundsAt(uint32_t component, Location location) const;

  /// What the guard and the updates of a step use, without any location. An index stands for all elements within the
  /// bounds that interval arithmetic gives it.
  StepAccess accessOf(const SystemStep &step, llvm::ArrayRef<StaticStep::Bounds> bounds = {});

  /// All steps that a reachable state can have, by leader and then as written. There is a step for each combination of
  /// the locations of its parts, so an event of many components can have very many. There is no list if more than
  /// `most` combinations would have to be tried, or if the budget ends, from which it spends its work.
  std::optional<std::vector<StaticStep>> listSteps(size_t most, const Budget &budget);

private:
  /// A component whose location matters to a transition of another, and the locations at which it can take part.
  struct Choice {
    uint32_t component;
    llvm::SmallVector<Location, 2> locations;
  };

  void findBounds(VariableId variable);
  void narrow(llvm::ArrayRef<StaticStep::Bounds> bounds, bool isOn);
  void addSteps(const SystemRules &rules, const SystemRule &rule, llvm::ArrayRef<Choice> choices,
                std::vector<StaticStep> &list);

  const ProgramSystem &system;
  Work work = 0; ///< Of accessOf().
  RowLayout rows;
  size_t locationCount;
  std::vector<ProgramVariable> narrowed;
  std::vector<std::vector<llvm::SmallVector<StaticStep::Bounds, 2>>> known; ///< By component and location.
};

} // namespace tenon

#endif // TENON_CORE_COMPILEDSTEPS_STEPACCESS_H
