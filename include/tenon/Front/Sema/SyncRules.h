//===- tenon/Front/Sema/SyncRules.h - Who does what together --------------===//
//
// The leaves of a system and these rules are its whole meaning (docs/semantics.md, Compositions). Networks and systems
// of programs are both made from them, by giving each action of a leaf the labels of its rules. The rules are the
// synchronization vectors of Arnold and Nivat, except that one rule covers all values and all pairs of a channel.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_FRONT_SEMA_SYNCRULES_H
#define TENON_FRONT_SEMA_SYNCRULES_H

#include "tenon/Front/Sema/Model.h"
#include "tenon/Support/Budget.h"

namespace tenon {

/// An action of a leaf, under the name that the leaf has for it.
struct LeafAction {
  enum class Role : uint8_t {
    Joins,  ///< It takes part in every step of its rule.
    Writes, ///< A step takes one of the writers and one of the readers of its rule.
    Reads,
    ByName, ///< It belongs to a buffer or an operation, of which each name has only one.
  };
  uint32_t leaf = 0;
  LabelId label = 0;
  Role role = Role::Joins;
};

struct SyncRule {
  LabelId label = 0;  ///< No other rule has it. It has a scope if the rule is hidden or shares its name.
  LabelId name = 0;   ///< What labelsInSystem() calls it. The world sees this unless the rule is hidden.
  uint32_t scope = 0; ///< The hiding that hides it, or 0.
  struct Part {
    LeafAction action;
    LabelId label = 0; ///< The rule's label, with a value of its channel in it if the action names one.
  };
  llvm::SmallVector<Part, 2> parts = {};
};

/// For one leaf, the labels that each of its actions has in its rules.
using RuleLabels = llvm::DenseMap<LabelId, llvm::SmallVector<LabelId, 1>>;

struct SyncRules {
  /// The ways multiply where composites with merged labels synchronize, so one name may have only so many rules.
  static constexpr size_t MaxWays = 4096;

  std::vector<SyncRule> all;
  /// The composites of which two labels have got one name.
  llvm::DenseSet<const CompositeModel *> merged;
  std::optional<LabelId> tooManyWays; ///< The rules of this name are incomplete.

  std::vector<RuleLabels> byLeaf(size_t leaves) const;
};

/// Finds the rules of a system. `channelOf` maps a label such as `c.3` to its channel, and others to themselves. The
/// time is O(actions × depth) plus the size of the result. There is nothing if the budget ends.
std::optional<SyncRules> resolveRules(const SystemModel &system, llvm::ArrayRef<LeafAction> actions, const Model &model,
                                      llvm::function_ref<LabelId(LabelId)> channelOf, const Budget &budget);

} // namespace tenon

#endif // TENON_FRONT_SEMA_SYNCRULES_H
