//===- SyncRules.cpp - Synchronization rules ------------------------------===//
//
// Actions with the same label in the system form one rule, unless a relabelling around a nested composite gives several
// of its labels one name. For a composite S, the actions `a` and `b` in `S/{c/a, c/b}` still do not synchronize with
// each other. So each forms a separate rule with the actions `c` outside the composite.
//
//===----------------------------------------------------------------------===//

#include "tenon/Front/Sema/SyncRules.h"

#include "llvm/ADT/IntEqClasses.h"
#include "llvm/ADT/MapVector.h"

#include <map>

using namespace llvm;

namespace tenon {

namespace {

/// An action of a leaf, together with one of the labels that it has in the system.
struct NamedAction {
  LeafAction action;
  LabelId labelInSystem = 0;
  uint32_t hidingScope = 0;
  /// The action's name at the boundary of each enclosing composite that is relabelled, outermost first.
  SmallVector<std::pair<const LabelOperation *, LabelId>, 0> labelsAtBoundaries = {};
};

using SyncGroup = SmallVector<const NamedAction *, 2>;
using SyncGroups = SmallVector<SyncGroup, 1>;

/// Finds the groups of actions with one name that can synchronize. Each group becomes a rule.
class SyncGroupFinder {
public:
  SyncGroupFinder(LabelId name, const LabelTable &labels, SyncRules &rules)
      : name(name), labels(labels), rules(rules) {}

  /// Returns the groups of actions that can synchronize. All `actions` must agree in the first `depth` entries of
  /// `labelsAtBoundaries`.
  SyncGroups find(const SyncGroup &actions, size_t depth) {
    SyncGroups syncGroups(1);
    SmallMapVector<const LabelOperation *, SyncGroup, 2> inside;
    for (const NamedAction *named : actions)
      (named->labelsAtBoundaries.size() == depth ? syncGroups.front() : inside[named->labelsAtBoundaries[depth].first])
          .push_back(named);
    for (const auto &[border, members] : inside)
      extendByCrossProduct(syncGroups, findInsideComposite(*border, members, depth));
    return syncGroups;
  }

private:
  static bool hasChannelAction(const SyncGroup &actions) {
    return any_of(actions,
                  [](const NamedAction *named) { return named->action.role != LeafAction::Role::AlwaysParticipates; });
  }

  SyncGroups findInsideComposite(const LabelOperation &border, const SyncGroup &actions, size_t depth) {
    SyncGroups syncGroups(1), ofValues(1);
    for (const SyncGroups &alternatives : partitionIntoAlternatives(groupByLabelAtBoundary(actions, depth))) {
      SyncGroups choices;
      for (const SyncGroup &alternative : alternatives)
        append_range(choices, find(alternative, depth + 1));
      if (alternatives.size() > 1)
        rules.compositesMergingLabels.insert(border.composite);
      mergeChoicesOfSingleLeaf(choices);
      if (alternatives.front().front()->labelInSystem == name || hasChannelAction(alternatives.front())) {
        extendByCrossProduct(syncGroups, choices);
        continue;
      }
      // A step carries only one value, so the alternatives for different values, such as `c.1` and `c.2`, are paired by
      // position and need no cross product.
      ofValues.resize(std::max(ofValues.size(), choices.size()), SyncGroup(ofValues.back()));
      for (auto [i, syncGroup] : enumerate(ofValues))
        append_range(syncGroup, choices[std::min(i, choices.size() - 1)]);
    }
    extendByCrossProduct(syncGroups, ofValues);
    return syncGroups;
  }

  /// Groups actions by their labels at the boundary of a composite. A message such as `c.1` stays in the group of its
  /// channel `c`, unless it is renamed separately outside the composite, where it could be confused with another value.
  SyncGroups groupByLabelAtBoundary(const SyncGroup &actions, size_t depth) const {
    // Each key is a pair of the label at the composite's boundary and the label in the system.
    SmallMapVector<std::pair<LabelId, LabelId>, SyncGroup, 2> groups;
    for (const NamedAction *named : actions)
      groups[{named->labelsAtBoundaries[depth].second, named->labelInSystem}].push_back(named);
    for (auto &[names, users] : groups)
      if (names.second == name && hasChannelAction(users))
        for (auto &[value, others] : groups)
          if (value.second != name && labels.covers(names.first, value.first) &&
              labels.after(names.first, value.first) == labels.after(name, value.second))
            append_range(users, std::exchange(others, {}));
    SyncGroups result;
    for (const SyncGroup &group : make_second_range(groups)) {
      if (group.empty())
        continue;
      auto *host = group.front()->labelInSystem == name ? result.end() : find_if(result, [&](const SyncGroup &other) {
        return areDistinctChannelValues(group, other, depth);
      });
      append_range(host == result.end() ? result.emplace_back() : *host, group);
    }
    return result;
  }

  /// Whether the groups are different values of one channel, such as `c.1` and `c.2`, that also have different labels
  /// in the system. Such groups can share a rule.
  bool areDistinctChannelValues(const SyncGroup &value, const SyncGroup &others, size_t depth) const {
    auto channelInside = [&](const NamedAction *named) {
      LabelPath path = labels.path(named->labelsAtBoundaries[depth].second);
      return path.drop_back(std::min(labels.after(name, named->labelInSystem).size(), path.size() - 1));
    };
    return hasChannelAction(value) && hasChannelAction(others) && all_of(others, [&](const NamedAction *other) {
             return other->labelInSystem != name && other->labelInSystem != value.front()->labelInSystem &&
                    channelInside(other) == channelInside(value.front());
           });
  }

  /// Partitions the groups into classes of alternatives. Groups in one class have the same role, so only one of them
  /// takes part in a step. Groups in different classes synchronize, as when a channel that is only written and one that
  /// is only read are renamed to the same label.
  SmallVector<SyncGroups, 1> partitionIntoAlternatives(const SyncGroups &groups) const {
    IntEqClasses classes(groups.size());
    std::map<std::pair<LeafAction::Role, LabelId>, size_t> firstWith;
    for (auto [i, group] : enumerate(groups))
      for (bool isChannel = hasChannelAction(group); const NamedAction *named : group)
        if (!isChannel || named->action.role != LeafAction::Role::AlwaysParticipates)
          classes.join(
              i, firstWith.try_emplace({named->action.role, isChannel ? name : named->labelInSystem}, i).first->second);
    classes.compress();
    SmallVector<SyncGroups, 1> alternatives(classes.getNumClasses());
    for (auto [i, group] : enumerate(groups))
      alternatives[classes[i]].push_back(group);
    return alternatives;
  }

  /// Merges the alternative groups whose actions all belong to the same single leaf. A leaf chooses among its own
  /// actions anyway, so these groups need only one rule.
  static void mergeChoicesOfSingleLeaf(SyncGroups &choices) {
    SmallDenseMap<uint32_t, size_t> positions;
    for (SyncGroup &choice : std::exchange(choices, {})) {
      uint32_t leaf = choice.front()->action.leaf;
      bool isAlone = all_of(choice, [&](const NamedAction *named) { return named->action.leaf == leaf; });
      size_t position = isAlone ? positions.try_emplace(leaf, choices.size()).first->second : choices.size();
      append_range(position == choices.size() ? choices.emplace_back() : choices[position], choice);
    }
  }

  void extendByCrossProduct(SyncGroups &syncGroups, const SyncGroups &choices) {
    if (choices.size() == 1) {
      for (SyncGroup &syncGroup : syncGroups)
        append_range(syncGroup, choices.front());
    } else if (syncGroups.size() > 1 && syncGroups.size() * choices.size() > SyncRules::MaxRulesPerName) {
      rules.nameWithTooManyRules = name;
    } else {
      for (const SyncGroup &syncGroup : std::exchange(syncGroups, {}))
        for (const SyncGroup &choice : choices)
          append_range(syncGroups.emplace_back(syncGroup), choice);
    }
  }

  LabelId name;
  const LabelTable &labels;
  SyncRules &rules;
};

} // namespace

/// Whether an operation can give two labels the same name. For example, `{a, a.b}::` merges `b.c` and `c`, and a prefix
/// can make a label equal to one that takes no prefix.
static bool mayMergeLabels(const LabelOperation &operation) {
  return operation.kind == LabelOperation::Kind::Relabel || operation.kind == LabelOperation::Kind::Share ||
         operation.isExemptFromPrefix;
}

static NamedAction namedAction(const LeafAction &action, const SystemLeaf &leaf, ArrayRef<LabelId> labelAtLevel,
                               size_t hiddenAt, const Model &model) {
  NamedAction named{action, labelAtLevel.back(),
                    hiddenAt < leaf.operations.size() ? leaf.operations[hiddenAt]->hidingScope : 0};
  bool isRelabelled = false;
  for (size_t i = hiddenAt; i-- > 0 && action.role != LeafAction::Role::BufferOrOperation;) {
    const LabelOperation *operation = leaf.operations[i];
    isRelabelled |= mayMergeLabels(*operation);
    if (operation->kind != LabelOperation::Kind::CompositeBoundary || !std::exchange(isRelabelled, false))
      continue;
    // Each buffer label has only one buffer, so boundaries do not matter for a buffer's `clear` action, unless a
    // relabelling has made it an ordinary action.
    if (leaf.component && leaf.component->isBuffer &&
        clearsBufferAfterRenaming(action.label, labelAtLevel[i], leaf, model, i))
      break;
    named.labelsAtBoundaries.emplace_back(operation, labelAtLevel[i]);
  }
  return named;
}

/// Gives each leaf its own rule for a named `step`, since leaves do not synchronize on it. Property processes with that
/// label take part in each of these rules.
static SyncGroups splitNamedStepsByLeaf(SyncGroups syncGroups, const SystemModel &system) {
  auto isStep = [&](const NamedAction *named) {
    const ComponentModel *component = system.leaves[named->action.leaf].component;
    return component && component->isStep(named->action.label);
  };
  for (SyncGroup &syncGroup : std::exchange(syncGroups, {})) {
    if (none_of(syncGroup, isStep)) {
      syncGroups.push_back(std::move(syncGroup));
      continue;
    }
    SyncGroup properties;
    std::map<std::optional<uint32_t>, SyncGroup> groups;
    for (const NamedAction *named : syncGroup)
      if (system.leaves[named->action.leaf].isProperty)
        properties.push_back(named);
      else
        groups[isStep(named) ? std::optional(named->action.leaf) : std::nullopt].push_back(named);
    for (SyncGroup &group : make_second_range(groups))
      append_range(syncGroups.emplace_back(std::move(group)), properties);
  }
  return syncGroups;
}

/// Whether a group's action is `c.clear` for a buffered channel `c`. The buffer's own action decides that, or else, if
/// the group has no buffer, the actions of the other leaves.
static bool isBufferClearGroup(const SyncGroup &syncGroup, const SystemModel &system, const Model &model) {
  auto leafOf = [&](const NamedAction *named) -> const SystemLeaf & { return system.leaves[named->action.leaf]; };
  auto isBuffer = [&](const NamedAction *named) {
    return leafOf(named).component && leafOf(named).component->isBuffer;
  };
  if (any_of(syncGroup,
             [](const NamedAction *named) { return named->action.role != LeafAction::Role::AlwaysParticipates; }))
    return false;
  bool hasBuffer = any_of(syncGroup, isBuffer);
  return any_of(syncGroup, [&](const NamedAction *named) {
    return isBuffer(named) == hasBuffer &&
           clearsBufferAfterRenaming(named->action.label, named->labelInSystem, leafOf(named), model);
  });
}

/// Gives each component its own rule for clearing a buffer, since components do not synchronize on that. The buffer and
/// the processes take part in each of these rules.
static SyncGroups splitBufferClearsByLeaf(SyncGroups syncGroups, const SystemModel &system, const Model &model) {
  for (SyncGroup &syncGroup : std::exchange(syncGroups, {})) {
    SyncGroup others;
    std::map<uint32_t, SyncGroup> clearers;
    if (syncGroup.size() > 1 && isBufferClearGroup(syncGroup, system, model))
      for (const NamedAction *named : syncGroup) {
        const ComponentModel *component = system.leaves[named->action.leaf].component;
        (component && !component->isBuffer ? clearers[named->action.leaf] : others).push_back(named);
      }
    if (clearers.empty())
      syncGroups.push_back(std::move(syncGroup));
    for (SyncGroup &clearer : make_second_range(clearers))
      append_range(syncGroups.emplace_back(std::move(clearer)), others);
  }
  return syncGroups;
}

std::optional<SyncRules> computeSyncRules(const SystemModel &system, ArrayRef<LeafAction> actions, const Model &model,
                                          function_ref<LabelId(LabelId)> channelOf, const Budget &budget) {
  LabelTable &labels = *model.labels;
  uint64_t work = 0;
  auto hasEnded = [&] { return ++work % 1024 == 0 && budget.exceeded() != Budget::Limit::None; };
  MapVector<LabelId, SmallVector<NamedAction, 2>> byName;
  for (const LeafAction &action : actions) {
    if (hasEnded())
      return std::nullopt;
    const SystemLeaf &leaf = system.leaves[action.leaf];
    traceLabelRenaming(action.label, leaf, labels, [&](ArrayRef<LabelId> labelAtLevel, size_t hiddenAt) {
      byName[channelOf(labelAtLevel.back())].push_back(namedAction(action, leaf, labelAtLevel, hiddenAt, model));
    });
  }
  SyncRules rules;
  uint32_t number = system.hidingScopeCount;
  for (const auto &[name, members] : byName) {
    SyncGroups syncGroups = splitNamedStepsByLeaf(
        SyncGroupFinder(name, labels, rules).find(SyncGroup(make_pointer_range(members)), 0), system);
    syncGroups = splitBufferClearsByLeaf(std::move(syncGroups), system, model);
    auto numbered = [&](LabelId label) {
      return syncGroups.size() == 1 ? label : labels.scoped(labels.plain(label), number);
    };
    for (const SyncGroup &syncGroup : syncGroups) {
      if (hasEnded())
        return std::nullopt;
      number += syncGroups.size() > 1 ? 1 : 0;
      SyncRule &rule = rules.rules.emplace_back(SyncRule{numbered(name), name, members.front().hidingScope});
      for (const NamedAction *named : syncGroup)
        rule.participants.push_back({named->action, numbered(named->labelInSystem)});
    }
  }
  return rules;
}

std::vector<RuleLabelsByAction> SyncRules::ruleLabelsByLeaf(size_t leaves) const {
  std::vector<RuleLabelsByAction> result(leaves);
  for (const SyncRule &rule : rules)
    for (const SyncRule::Participant &part : rule.participants)
      result[part.action.leaf][part.action.label].push_back(part.label);
  for (RuleLabelsByAction &leaf : result)
    for (auto &images : make_second_range(leaf)) {
      llvm::sort(images);
      images.erase(llvm::unique(images), images.end());
    }
  return result;
}

} // namespace tenon
