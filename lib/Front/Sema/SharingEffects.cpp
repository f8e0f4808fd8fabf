//===- SharingEffects.cpp - What would change if a buffer were shared -----===//
//
// Unlike another buffer, a shared one has no environment and no actions, takes no prefix, is sorted if it reorders, and
// hands a message to a shared variable in one step. A model that can notice none of this means the same with either.
//
//===----------------------------------------------------------------------===//

#include "SharingEffects.h"

#include "tenon/IR/Code/Walk.h"

#include <map>

using namespace llvm;

namespace tenon {

static bool declaresName(const ast::ChannelDefinition &channel, StringRef name) {
  return any_of(channel.names, [&](const ast::LabelElement *label) { return label->parts.front().name == name; });
}

/// The statements in which the leaves of a system send or receive on a channel of this declaration.
static std::vector<const ir::Stmt *> transfersOn(const ast::ChannelDefinition &channel, const SystemModel &system) {
  std::vector<const ir::Stmt *> transfers;
  auto note = [&](const ir::Stmt &s) {
    if ((s.kind == ir::Stmt::Kind::Enqueue || s.kind == ir::Stmt::Kind::Dequeue) &&
        declaresName(channel, rootOf(*s.operands.front())->name))
      transfers.push_back(&s);
  };
  for (const SystemLeaf &leaf : system.leaves)
    if (leaf.component && leaf.component->checked)
      walk(*leaf.component->checked, {.statement = note, .entersCalls = true});
  return transfers;
}

static std::string effectWithin(const SystemModel &system, const ast::ChannelDefinition &channel) {
  struct BufferEnds {
    bool hasWriter = false, hasReader = false;
  };
  std::map<std::string, BufferEnds> buffers;
  for (const ir::Stmt *transfer : transfersOn(channel, system)) {
    std::string name = rootOf(*transfer->operands.front())->name;
    if (transfer->target && isSharedPlace(*transfer->target))
      return "a message from '" + name + "' would then get to its shared variable in one step instead of two";
    ir::ExprList indices = indicesOf(*transfer->operands.front());
    if (any_of(indices, [](const ir::ExprRef &index) { return !index->constant; }))
      return "an index of '" + name + "' is not constant, so the environment may have one end of a buffer";
    raw_string_ostream text(name);
    for (const ir::ExprRef &index : indices)
      text << '[' << index->number() << ']';
    (transfer->kind == ir::Stmt::Kind::Enqueue ? buffers[name].hasWriter : buffers[name].hasReader) = true;
  }
  for (const auto &[name, ends] : buffers)
    if (ends.hasWriter != ends.hasReader)
      return "'" + name + "' has the environment as its " + (ends.hasReader ? "writer" : "reader") + " in " +
             system.name;
  return {};
}

/// Whether a goal is about all actions of its systems, and not only about those that it names.
static bool seesAllActions(const ast::GoalDefinition &goal) {
  using GoalKind = ast::GoalDefinition::GoalKind;
  return is_contained({GoalKind::Refines, GoalKind::Simulates, GoalKind::Interface, GoalKind::Contract}, goal.goal);
}

static std::string effectOnGoal(const ast::GoalDefinition &goal, const ast::ChannelDefinition &channel,
                                const Model &model) {
  StringRef checked = goal.goal == ast::GoalDefinition::GoalKind::Repair ? goal.system.name : goal.subject.name;
  for (StringRef name : {checked, goal.property.name}) {
    const SystemModel *system = name.empty() ? nullptr : model.findSystem(name);
    if (!system)
      continue;
    if (std::string effect = effectWithin(*system, channel); !effect.empty())
      return effect;
    if (seesAllActions(goal) && !transfersOn(channel, *system).empty())
      return "a goal would then no longer see the messages of " + system->name;
  }
  return {};
}

/// Without goals, the outermost composites are checked, or else DEFAULT, which is the last system.
static std::vector<const SystemModel *> checkedByDefault(const Model &model) {
  std::vector<const SystemModel *> systems;
  for (const CompositeModel &composite : model.composites)
    if (composite.system && model.usersOf(composite).empty())
      systems.push_back(model.systemOf(composite));
  if (systems.empty() && !model.systems.empty())
    systems.push_back(&model.systems.back());
  return systems;
}

std::string effectOfSharing(const ast::ChannelDefinition &channel, ArrayRef<const ast::Definition *> definitions,
                            const Model &model) {
  if (channel.reordering)
    return "its messages would then be kept sorted";
  for (const ChannelModel &other : model.channels)
    for (const PathPart &part : model.labels->path(other.label).drop_front())
      if (declaresName(channel, part.text()))
        return "the prefix of a call would then no longer lead to '" + other.name + "'";
  for (const ast::Definition *definition : definitions)
    if (const auto *goal = dyn_cast<ast::GoalDefinition>(definition))
      if (std::string effect = effectOnGoal(*goal, channel, model); !effect.empty())
        return effect;
  if (none_of(definitions, IsaPred<ast::GoalDefinition>))
    for (const SystemModel *system : checkedByDefault(model))
      if (std::string effect = effectWithin(*system, channel); !effect.empty())
        return effect;
  return {};
}

} // namespace tenon
