//===- PartsSystem.h - A network under compositional analysis -------------===//

#ifndef TENON_LIB_ENGINES_ASSUMEGUARANTEE_PARTSSYSTEM_H
#define TENON_LIB_ENGINES_ASSUMEGUARANTEE_PARTSSYSTEM_H

#include "tenon/Check/Goals/Engine.h"

#include <array>
#include <set>

namespace tenon {

/// The components, assumptions and certificates that a compositional proof depends on.
struct PartsProof {
  struct Assumption {
    LtsRef lts;
    std::string subjectName;
  };
  std::set<uint32_t> components;
  std::vector<Assumption> assumptions;
  std::vector<decltype(Finding::certificate)> certificates; ///< The certificate of each premise.

  void merge(PartsProof other);
  /// Adds a certificate for the premise that the composition of `parts` cannot reach ERROR. certify() checks it later.
  void addPremise(std::vector<LtsRef> parts);
  /// Returns true if all certificates are valid, or nullopt if the budget runs out.
  std::optional<bool> certify(const Budget &budget) const;
};

/// A proof, a counterexample of the whole system, or the limit that was reached. If none is set, the attempt gave up.
struct PartsOutcome {
  std::optional<PartsProof> proof = {};
  std::optional<Trace> violation = {};
  Budget::Limit limit = Budget::Limit::None;

  bool isDecided() const { return proof || violation; }
};

/// Whether a premise checks a component's ERROR. If not, its transitions to ERROR lead to a state without successors.
/// They cannot be removed, because a checked component may fail in the same step.
enum class ChecksError : bool { No, Yes };

/// Returns the LTS without END, idle states and the transitions that `isDropped` selects. States keep their numbers.
LtsRef trimForPremise(const Lts &lts, ChecksError watched, const Budget &budget,
                      llvm::function_ref<bool(const Transition &)> isDropped = {});

class ModularInvariant;

/// The components of a network, and the facts proved about them so far. Priority is ignored, which only adds runs.
class PartsSystem {
public:
  /// The network must outlive this object. The task supplies the engines that decide premises.
  PartsSystem(const Network &network, const Task &task, const Budget &budget);

  uint32_t size() const { return static_cast<uint32_t>(network.components.size()); }
  const Lts &lts(uint32_t component) const { return *network.components[component].lts; }
  /// Returns the components that have the label in their alphabets, in ascending order.
  llvm::ArrayRef<uint32_t> componentsWithLabel(LabelId label) const { return componentsByLabel.find(label)->second; }
  /// Returns a name like `A || B`. If there are many components, a count replaces most names.
  std::string nameOf(llvm::ArrayRef<uint32_t> components) const;

  /// Returns the component's LTS for use in premises, without the transitions that have been proved never to be taken.
  /// The result is cached until more has been proved.
  LtsRef abstractionOf(uint32_t component, ChecksError watched, const Budget &budget);
  /// Records that the component has been proved not to reach ERROR.
  void markErrorFree(uint32_t component);
  bool isProvedErrorFree(uint32_t component) const { return provedErrorFree[component]; }

  /// If the run contains a label that can never occur, removes all such labels from later results of abstractionOf().
  /// Returns true if they were not already excluded.
  bool excludeDeadLabels(const Trace &run, const Budget &budget);
  bool isLabelExcluded(LabelId label) const;
  /// If excludeDeadLabels() has removed labels, adds to `proof` the assumption that they never occur, and its premises.
  void addDeadLabelPremises(PartsProof &proof, const Budget &budget) const;

  /// Asks the engines whether the composition of `parts` can reach ERROR or, with `isDeadlock`, a deadlock. A violation
  /// is a run of these parts, and a proof lists no components.
  PartsOutcome decidePremise(std::vector<LtsRef> parts, bool isDeadlock, const Budget &budget);
  /// Like the overload above, but for an arbitrary network.
  PartsOutcome decidePremise(Network premise, bool isDeadlock, const Budget &budget);

  const Network &network;
  const Task &task;
  SearchStatistics statistics; ///< The totals over all questions that decidePremise() has decided.
  std::string internalError;   ///< The message of the first internal error of an engine in decidePremise().

private:
  llvm::DenseMap<LabelId, llvm::SmallVector<uint32_t, 2>> componentsByLabel;
  std::vector<std::array<LtsRef, 2>> abstractionCache;
  std::vector<bool> provedErrorFree;
  Lts trivialModeAutomaton;
  std::shared_ptr<const ModularInvariant>
      singleModeInvariant; ///< A stateless over-approximation of the labels that can occur, computed on first use.
  bool excludesDeadLabels = false;
};

} // namespace tenon

#endif // TENON_LIB_ENGINES_ASSUMEGUARANTEE_PARTSSYSTEM_H
