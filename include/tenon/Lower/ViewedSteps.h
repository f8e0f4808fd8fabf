//===- tenon/Lower/ViewedSteps.h - Compiled steps as liveness sees them ---===//

#ifndef TENON_LOWER_VIEWEDSTEPS_H
#define TENON_LOWER_VIEWEDSTEPS_H

#include "tenon/Core/CompiledSteps/CompiledSteps.h"
#include "tenon/Lower/SystemGraph.h"
#include <map>

namespace tenon {

/// The rule of a step, with the values of its message.
LabelId ruleWithValues(const ProgramSystem &system, const NamedStep &named);

/// What the world sees of a step. The two are the same unless it has a message.
struct SeenStep {
  LabelId label, channel;
};
SeenStep seenAs(const ProgramSystem &system, const NamedStep &named);
/// The same for a caller that has the ruleWithValues() already.
SeenStep seenAs(const ProgramSystem &system, const NamedStep &named, LabelId rule);

/// The buffers, properties and providers of shared variables.
llvm::BitVector passiveComponents(const ProgramSystem &system, llvm::ArrayRef<SystemLeaf> leaves, const Model &model);

/// Who moves and who acts in a step, before fairness has a say. `passive` is as in ViewedSteps.
ThreadRoles::Role plainRoleOf(const NamedStep &named, const ProgramSystem &system, llvm::ArrayRef<SystemLeaf> leaves,
                              const llvm::BitVector &passive);

/// Adds to ProgramSystem::observed the shared variables that no step reads, where only a change in them tells a write
/// from spinning. One that starts with too many values is left out.
void observeWrites(ProgramSystem &system);

/// The compiled steps of a system after the passes that a view allows, with what they mean for its threads and
/// conditions. Both the graph and the search on the fly read them. Only the compiled steps may be shared by threads.
class ViewedSteps {
public:
  /// lowerSystem() has made the programs of the source. Both must outlive this. With a budget for
  /// `proofs`, a view of stuck threads also gets symmetry, and its steps then have NamedStep::images.
  /// `room` is that of the StepPlan.
  ViewedSteps(const ProgramSystem &programs, const SystemModel &source, const Model &model, const GraphView &view,
              StateRoom room, const Budget *proofs = nullptr);

  ThreadRoles::Role roleOf(const NamedStep &named) const;
  /// The position in `valuations` of the conditions that hold in a state. None hold at position 0.
  uint32_t valuationOf(const uint64_t *state);

  const ProgramSystem &system;
  std::shared_ptr<const CompiledSteps> compiled; ///< They are named.
  llvm::BitVector passive; ///< These are buffers, properties and the providers of shared variables.
  bool isSymmetric = false;
  std::vector<llvm::BitVector> valuations;
  /// It has a bit for each leaf, and then for each duty that roleOf() has met. Those of `strong` are set.
  mutable llvm::BitVector strong;

private:
  bool isAwaited(uint32_t component) const;
  StepPlan plan(const GraphView &view, const Budget *proofs);
  void addDuties(const NamedStep &named, ThreadRoles::Role &role) const;

  llvm::ArrayRef<SystemLeaf> leaves;
  bool isFair;
  std::optional<ProgramSystem> planned; ///< The symmetries refer to it.
  mutable std::map<std::tuple<uint32_t, const char *, std::string>, unsigned> dutyNumbers;
  std::vector<Term> conditions;
  std::vector<std::function<bool(const uint64_t *)>> tests;
  /// A tree with a level for each condition, and two entries for each node. An entry of the last level is a position in
  /// `valuations`, and any other is that of a node.
  std::vector<std::optional<uint32_t>> tree;
};

} // namespace tenon

#endif // TENON_LOWER_VIEWEDSTEPS_H
