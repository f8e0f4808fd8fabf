//===- PartsSystem.h - A network that is reasoned about in parts *- C++ -*-===//

#ifndef TENON_LIB_ENGINES_ASSUMEGUARANTEE_PARTSSYSTEM_H
#define TENON_LIB_ENGINES_ASSUMEGUARANTEE_PARTSSYSTEM_H

#include "tenon/Check/Goals/Engine.h"

#include <array>
#include <set>

namespace tenon {

/// What a proof by parts rests on.
struct PartsProof {
  struct Assumption {
    LtsRef lts;
    std::string about;
  };
  std::set<uint32_t> components;
  std::vector<Assumption> assumptions;
  std::vector<decltype(Finding::certificate)> certificates; ///< There is one for each premise.

  void add(PartsProof other);
  /// Adds the premise that these components cannot reach ERROR, for the interpreter to check.
  void addPremise(std::vector<LtsRef> parts);
  /// Whether all certificates agree. It is nullopt if the budget ends.
  std::optional<bool> certify(const Budget &budget) const;
};

/// A proof, a run of the whole system, or the limit that was reached. With none of them, the attempt was given up.
struct PartsOutcome {
  std::optional<PartsProof> proof = {};
  std::optional<Trace> violation = {};
  Budget::Limit limit = Budget::Limit::None;

  bool isDecided() const { return proof || violation; }
};

/// Whether a component's ERROR is what a premise asks about. If not, the component merely stops there. It must still
/// take the step, because two components can fail in the same one.
enum class Watched : bool { No, Yes };

/// The LTS without END, idle states and the transitions that are dropped. Its states keep their numbers.
LtsRef trimmed(const Lts &lts, Watched watched, const Budget &budget,
               llvm::function_ref<bool(const Transition &)> isDropped = {});

class ModularInvariant;

/// The components of a network, and what has been found out about them. Priority is ignored, which only adds runs.
class PartsSystem {
public:
  /// The network outlives the system. The task has the engines that answer premises.
  PartsSystem(const Network &network, const Task &task, const Budget &budget);

  uint32_t size() const { return static_cast<uint32_t>(network.components.size()); }
  const Lts &lts(uint32_t component) const { return *network.components[component].lts; }
  /// The components that have the label in their alphabets, in ascending order.
  llvm::ArrayRef<uint32_t> holders(LabelId label) const { return holdersOf.find(label)->second; }
  /// `A || B`, with a count in place of most names if there are many.
  std::string nameOf(llvm::ArrayRef<uint32_t> components) const;

  /// The component as premises get it: trimmed of the steps that are known never to be taken. The result is the same
  /// object until more is known.
  LtsRef view(uint32_t component, Watched watched, const Budget &budget);
  /// Records that the component has been proved not to reach ERROR.
  void trust(uint32_t component);
  bool isTrusted(uint32_t component) const { return trusted[component]; }

  /// From now on, views lack the labels that can never occur, provided that the run has one. Returns whether that is
  /// new.
  bool excludeDeadLabels(const Trace &run, const Budget &budget);
  bool isExcluded(LabelId label) const;
  /// Adds the assumption that such labels never occur to a proof whose views may have lacked some.
  void justifyExclusions(PartsProof &proof, const Budget &budget) const;

  /// Asks the engines whether these components can reach ERROR, or else a deadlock. A violation is a run of them, and a
  /// proof lists no components.
  PartsOutcome ask(std::vector<LtsRef> parts, bool isDeadlock, const Budget &budget);
  /// The same for any network.
  PartsOutcome ask(Network premise, bool isDeadlock, const Budget &budget);

  const Network &network;
  const Task &task;
  SearchStatistics statistics; ///< It has the sums over the questions that ask() has decided.
  std::string internalError;   ///< The message of the first one that a question has met.

private:
  llvm::DenseMap<LabelId, llvm::SmallVector<uint32_t, 2>> holdersOf;
  std::vector<std::array<LtsRef, 2>> views;
  std::vector<bool> trusted;
  Lts oneMode;
  std::shared_ptr<const ModularInvariant> possible; ///< It has one mode, and is computed when it is first needed.
  bool excludes = false;
};

} // namespace tenon

#endif // TENON_LIB_ENGINES_ASSUMEGUARANTEE_PARTSSYSTEM_H
