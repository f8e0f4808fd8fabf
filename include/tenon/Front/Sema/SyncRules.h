//===- tenon/Front/Sema/SyncRules.h - Synchronization rules ---------------===//
//
// A system is fully defined by its *leaves* (processes and components) and these rules (docs/semantics.md,
// Compositions). Networks and systems of programs are both built by giving each action of a leaf the labels of its
// rules. The rules are the synchronization vectors of Arnold and Nivat, except that one rule covers all values and all
// writer-reader pairs of a channel.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_FRONT_SEMA_SYNCRULES_H
#define TENON_FRONT_SEMA_SYNCRULES_H

#include "tenon/Front/Sema/Model.h"
#include "tenon/Support/Budget.h"

namespace tenon {

/// An action of a leaf, with the label that the leaf itself uses, before any prefix or relabelling.
struct LeafAction {
  enum class Role : uint8_t {
    AlwaysParticipates, ///< The action takes part in every step of its rule.
    Writes,             ///< A step of the rule pairs one of its writers with one of its readers.
    Reads,
    BufferOrOperation, ///< The action belongs to a buffer or an operation, of which the system has only one for each
                       ///< label. So the boundaries of composites do not split its rule.
  };
  uint32_t leaf = 0;
  LabelId label = 0;
  Role role = Role::AlwaysParticipates;
};

struct SyncRule {
  /// The label that identifies this rule. It is tagged with a scope number if the rule is hidden, or if several rules
  /// have the same `labelInSystem`.
  LabelId label = 0;
  LabelId labelInSystem = 0; ///< The label of the rule's actions after all renaming (labelsInSystem()). It is
                             ///< externally visible unless the rule is hidden.
  uint32_t hidingScope =
      0; ///< The LabelOperation::hidingScope of the hiding that hides the rule, or 0 if the rule is visible.
  struct Participant {
    LeafAction action;
    LabelId label = 0; ///< The rule's label, including a message value if the action names one.
  };
  llvm::SmallVector<Participant, 2> participants = {};
};

/// Maps each action of one leaf to its labels in the rules.
using RuleLabelsByAction = llvm::DenseMap<LabelId, llvm::SmallVector<LabelId, 1>>;

struct SyncRules {
  /// The maximum number of rules for one label. If composites that each rename several labels to one are synchronized,
  /// the numbers of their rules multiply.
  static constexpr size_t MaxRulesPerName = 4096;

  std::vector<SyncRule> rules;
  /// The composites in which two labels were renamed to the same name.
  llvm::DenseSet<const CompositeModel *> compositesMergingLabels;
  std::optional<LabelId>
      nameWithTooManyRules; ///< A name that exceeded MaxRulesPerName, so that its rules are incomplete.

  std::vector<RuleLabelsByAction> ruleLabelsByLeaf(size_t leaves) const;
};

/// Computes the rules of a system. `channelOf` maps a label such as `c.3` to its channel, and other labels to
/// themselves. The time is O(actions × depth) plus the size of the result. Returns nothing if the budget runs out.
std::optional<SyncRules> computeSyncRules(const SystemModel &system, llvm::ArrayRef<LeafAction> actions,
                                          const Model &model, llvm::function_ref<LabelId(LabelId)> channelOf,
                                          const Budget &budget);

} // namespace tenon

#endif // TENON_FRONT_SEMA_SYNCRULES_H
