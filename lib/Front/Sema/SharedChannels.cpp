//===- SharedChannels.cpp - The buffers of shared channels as shared variables -===//

#include "Analyzer.h"
#include "ExprChecker.h"

#include "tenon/IR/Code/Walk.h"

using namespace llvm;

namespace tenon {

void Analyzer::collectSharedChannels(const ast::ChannelDefinition &definition) {
  model->source.queues.push_back(&definition);
  for (const ast::LabelElement *label : definition.names) {
    const ast::LabelPart &root = label->parts.front();
    if (root.name.empty())
      sharedChannelIndexType({.range = root.range, .name = {}, .index = {}});
    else if (auto [entry, isNew] =
                 sharedDeclarations->try_emplace(root.name, SharedDeclaration{root.range, {}, false, &definition});
             !isNew)
      diagnostics.error(root.range, "duplicate shared channel '" + root.name + "'")
          .note(entry->second.range, "the name is declared here already; choose another");
  }
}

std::optional<DataType> Analyzer::sharedChannelIndexType(const ast::LabelPart &part) {
  const ast::IndexSpec &index = part.index;
  if (index.low && (index.high || hasNamedDomain(index))) {
    ast::TypeName written;
    written.kind = index.high ? ast::TypeName::Kind::Range : ast::TypeName::Kind::Named;
    written.range = index.range;
    written.low = index.low;
    written.high = index.high;
    if (!index.high)
      written.name = {cast<ast::NameExpr>(index.low)->name, index.range};
    std::optional<DataType> type;
    withConstantChecker([&](ExprChecker &checker) { type = resolveType(written, checker); });
    if (!type || ((type->isRangeOrEnum() || type->parametricOffset()) && type->low() >= 0 && type->high() < UINT16_MAX))
      return type;
  }
  diagnostics.error(part.range, "a shared channel with a buffer has one name, and indices like those of an array")
      .note("each index is an enumeration or a range of small numbers that are not negative, as in `net[0..2][Kind]`");
  return std::nullopt;
}

ir::VariableRef Analyzer::newQueueVariable(const ast::LabelElement &label, DataType queue) {
  const ast::LabelPart &root = label.parts.front();
  std::shared_ptr<ir::Variable> variable = ir::newVariable(root.name, queue, ir::Storage::Shared, root.range);
  for (const ast::LabelPart &part : reverse(label.parts.drop_front())) {
    std::optional<DataType> index = sharedChannelIndexType(part);
    uint32_t size = index ? static_cast<uint32_t>(static_cast<int64_t>(index->high())) + 1 : 0;
    if (!index || !checkScalarCountLimit(variable->type.scalarCount() * size, label.range))
      return nullptr;
    variable->indexTypes.insert(variable->indexTypes.begin(), *index);
    std::optional<int64_t> offset = index->parametricOffset();
    variable->type = DataType::array(variable->type,
                                     offset ? DataType::parametricRange(0, *offset) : DataType::zeroBasedRange(size));
  }
  variable->initial = ir::literalNearestZero(variable->type)->constant;
  return variable;
}

void Analyzer::defineSharedChannels(const ast::ChannelDefinition &definition, DataType queue) {
  for (const ast::LabelElement *label : definition.names) {
    const ast::LabelPart &root = label->parts.front();
    if (root.name.empty() || sharedDeclarations->at(root.name).range.Start != root.range.Start ||
        !checkSharedNameIsUnused({root.name, root.range}))
      return;
    ir::VariableRef variable = newQueueVariable(*label, queue);
    if (!variable)
      return;
    (*sharedDeclarations)[root.name].variable = variable;
  }
}

void Analyzer::refuseSharedChannelAsAction(const ast::LabelElement &label) {
  auto found = label.parts.empty() ? sharedDeclarations->end() : sharedDeclarations->find(label.parts.front().name);
  if (found == sharedDeclarations->end() || !found->second.channel)
    return;
  Diagnostic &error = diagnostics.error(
      label.range, "'" + found->getKey() + "' is a shared channel with a buffer, so its uses are no actions");
  if (SMRange step = implicitlySharedChannels.lookup(found->second.channel->range.Start.getPointer()); step.isValid())
    error.note(step, "it is shared because this step uses several buffers");
  error.note("a condition can read its `length` and `item`, and an `atomic` block can use it and do an action");
}

/// Adds the channels that are used on every path through a statement. Returns false if some path may jump out of it.
static bool addChannelsUsedOnAllPaths(const ir::Stmt &statement, bool isOnAllPaths, std::vector<uint32_t> &channels) {
  using Kind = ir::Stmt::Kind;
  if (isOnAllPaths && (statement.kind == Kind::Receive || statement.kind == Kind::Send))
    channels.push_back(statement.channel);
  bool branches =
      (statement.kind == Kind::Select || statement.kind == Kind::ConfinedSelect) && statement.children.size() > 1;
  isOnAllPaths &= statement.kind != Kind::If && !statement.isLoop() && !branches;
  return !is_contained({Kind::Break, Kind::Continue, Kind::Return}, statement.kind) &&
         all_of(statement.children,
                [&](const ir::StmtRef &child) { return addChannelsUsedOnAllPaths(*child, isOnAllPaths, channels); });
}

void Analyzer::findImplicitlySharedChannels(const ir::Stmt &action) {
  std::vector<uint32_t> channels;
  if (action.isAtomic())
    addChannelsUsedOnAllPaths(action, true, channels);
  else
    for (const ir::StmtRef &child : action.children)
      findImplicitlySharedChannels(*child);
  if (channels.size() > 1 &&
      all_of(channels, [&](uint32_t number) { return model->channels[number].buffer != nullptr; }))
    for (uint32_t number : channels)
      implicitlySharedChannels.try_emplace(model->channels[number].buffer->definitionRange.Start.getPointer(),
                                           action.range);
}

/// Whether a component with a prefix, as in `a:P`, uses the channel. The prefix gives that component a channel of its
/// own, which would be lost if the channel became shared implicitly.
bool Analyzer::isChannelUsedUnderPrefix(const ast::Definition &channel) const {
  auto isOfChannel = [&](const VariableModel &variable) {
    return sharedDeclarations->lookup(declaredNameOf(variable)).channel == &channel;
  };
  for (const SystemModel &system : model->systems)
    for (const SystemLeaf &user : system.leaves) {
      const SystemLeaf *root = &user;
      while (root->parentLeafIndex) // Use the prefixes of the outermost parent, since a thread's own name does not
                                    // prefix its channels.
        root = &system.leaves[*root->parentLeafIndex];
      if (user.component && !root->prefix.empty() && any_of(user.component->shared, isOfChannel))
        return true;
    }
  return false;
}

void Analyzer::checkImplicitChannelSharing() {
  for (const ComponentModel &component : model->components)
    for (const ir::StmtRef &statement : statementsOf(*component.code))
      findImplicitlySharedChannels(*statement);
  for (const ast::Definition *channel : model->source.queues) {
    SMRange step = implicitlySharedChannels.lookup(channel->range.Start.getPointer());
    if (!step.isValid())
      continue;
    if (isChannelUsedUnderPrefix(*channel))
      diagnostics.error(step, "a step can use several buffers only if their channels are shared")
          .note(channel->range, "write `shared channel`; it then takes no prefix");
    else
      diagnostics
          .remark(Warning::UnsharedChannel, step,
                  "this step uses several buffers, so all channels of their declarations count as shared")
          .note(channel->range, "write `shared channel`; the environment neither reads from one nor writes to it");
  }
}

} // namespace tenon
