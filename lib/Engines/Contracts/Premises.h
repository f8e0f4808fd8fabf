//===- Premises.h - The premises of a proof by contracts ------------------===//
//
// All premises are networks over the synchronization rules of the system, and a clause is the same automaton in each of
// them. So the proof is sound however prefixes and relabellings have changed the clauses.
//
// Soundness: take a shortest run of the system that violates a clause or the goal, or reaches ERROR. Its earlier steps
// satisfy all assumptions, so by the inductive premises its last step satisfies all guarantees. It is then a run of the
// final premise, so it satisfies the assumptions and the goal, and no part without a contract fails. Then no copy fails
// either. Priority only removes runs, and is ignored.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_ENGINES_CONTRACTS_PREMISES_H
#define TENON_LIB_ENGINES_CONTRACTS_PREMISES_H

#include "Clauses.h"

#include "tenon/Check/Goals/Engine.h"

namespace tenon {

/// A contract as it applies to one instance (copy) of its definition.
struct Obligation {
  uint32_t goalIndex = 0; ///< An index into Model::goals.
  size_t copyIndex = 0;
  Clauses clauses; ///< The contract's clauses, relabeled with the synchronization rules of the system.
};

/// Instantiates all contracts of each copy's definition for that copy. `isStrict` is passed to clausesOf().
Lowered<std::vector<Obligation>> obligationsOf(llvm::ArrayRef<DefinitionCopy> copies, const LeafNetwork &whole,
                                               Lowering &lowering, bool isStrict);

/// Returns the automata that replace the instances with contracts in a proof: first their assumptions, which go to
/// ERROR on a forbidden step, and then their guarantees, which block a forbidden step.
std::vector<Component> contractAbstractions(llvm::ArrayRef<DefinitionCopy> copies,
                                            llvm::ArrayRef<Obligation> obligations, const LeafNetwork &whole);

/// A system and its goal, with the contracts that apply to it.
struct SystemWithContracts {
  LeafNetwork wholeSystem;
  Component goalMonitor; ///< The monitor for the goal's property.
  std::vector<DefinitionCopy> copies;
  std::vector<Obligation> obligations;

  /// Returns the whole system, with the goal's monitor as its first component.
  Network monitoredNetwork() const;
  /// Returns the premise that the contracts imply the goal: a network of the goal's monitor, all assumptions, all
  /// guarantees, and the parts without a contract. The instances listed in `opened` are included in addition to their
  /// contracts. An assumption that equals a guarantee is replaced by an empty monitor.
  Network finalPremise(llvm::ArrayRef<size_t> opened = {}) const;
};

/// Lowers the system of a question and applies the contracts of the model. An error, possibly UnsuitableSystem,
/// explains why contracts do not apply. `isStrict` is passed to clausesOf().
llvm::Expected<Lowered<SystemWithContracts>> systemWithContractsFor(const Question &question, Lowering &lowering,
                                                                    bool isStrict = true);

/// Returns the premise that an instance satisfies its contract. This network reaches ERROR if the instance violates a
/// guarantee although all earlier steps satisfied the assumptions, or fails although all steps did. Its first
/// components are the guarantees, then the assumptions.
Network inductivePremise(const DefinitionCopy &copy, const Clauses &clauses, const LeafNetwork &whole);
/// Like the overload above, but checks the clauses against the composition of `subject` rather than against an
/// instance.
Network inductivePremise(std::vector<Component> subject, const Clauses &clauses, const LeafNetwork &whole);
/// Maps a synchronization rule that inductivePremise() has duplicated back to the system's original. Any other rule is
/// returned unchanged.
LabelId originalSyncRule(LabelId rule, LabelTable &labels);

/// Calls `visit` with the source state and the rule of each transition to ERROR.
void forEachErrorTransition(const Lts &lts, llvm::function_ref<void(StateId, LabelId)> visit);

/// Empties the components that no chain of shared rules connects to a component with ERROR. A network with priority is
/// returned unchanged.
Network withoutUnrelatedParts(Network network);

/// Returns a network of `components` that hides and renames labels as `other` does, but has no priority.
Network networkWithRulesOf(const Network &other, std::vector<Component> components);

/// The engines' verdict on a premise.
struct PremiseResult {
  Verdict verdict = Verdict::Unknown;
  std::optional<SafetySearch::Finding> violation;
  SearchStatistics statistics;
  std::string engine, reason;
  std::optional<bool> certified;
};

/// Decides whether the network reaches ERROR, using the engines, jobs and certification setting of the task `like`.
PremiseResult decidePremise(const Network &premise, const Task &like, const Budget &budget);
/// Like decidePremise(), but reuses a cached proof of a network that differs only in the names of its rules. The cache
/// belongs to the task's lowering.
PremiseResult decidePremiseCached(const Network &premise, const Task &like, const Budget &budget);
/// Like decidePremiseCached(), but splits the network into groups of components that do not synchronize with each
/// other, and decides each group separately. Returns the statistics of the largest group.
PremiseResult decidePremiseInGroups(const Network &premise, const Task &like, const Budget &budget);

/// Merges a premise's certification status into the proof's, which is certified only if all premises are.
void mergeCertified(std::optional<bool> &ofProof, std::optional<bool> ofPremise);

} // namespace tenon

#endif // TENON_LIB_ENGINES_CONTRACTS_PREMISES_H
