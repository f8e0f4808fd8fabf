//===- SharedChannels.cpp - The buffers of shared channels as shared variables -===//

#include "Analyzer.h"
#include "DataValues.h"

using namespace llvm;

namespace tenon {

void Analyzer::collectQueues(const ast::ChannelDefinition &definition) {
  model->source.queues.push_back(&definition);
  for (const ast::LabelElement *label : definition.names) {
    const ast::LabelPart &root = label->parts.front();
    if (root.name.empty())
      indexOfQueue({.range = root.range, .name = {}, .index = {}});
    else if (auto [entry, isNew] =
                 shared->try_emplace(root.name, SharedDeclaration{root.range, {}, false, &definition});
             !isNew)
      diagnostics.error(root.range, "duplicate shared channel '" + root.name + "'")
          .note(entry->second.range, "the name is declared here already; choose another");
  }
}

std::optional<DataType> Analyzer::indexOfQueue(const ast::LabelPart &part) {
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
    withConstants([&](DataTyper &typer) { type = resolveType(written, typer); });
    if (!type || (type->hasBounds() && type->low >= 0 && type->high < UINT16_MAX))
      return type;
  }
  diagnostics.error(part.range, "a shared channel with a buffer has one name, and indices like those of an array")
      .note("each index is an enumeration or a range of small numbers that are not negative, as in `net[0..2][Kind]`");
  return std::nullopt;
}

void Analyzer::defineQueues(const ast::ChannelDefinition &definition, const DataType &message, uint32_t capacity) {
  DataType length, queue;
  length.kind = DataType::Kind::Range;
  length.high = DynamicAPInt(capacity);
  NamedType record{"channel", {"length", "item"}, {length, message.arrayOf(capacity)}, {}, /*isQueue=*/true};
  if (definition.duplicating) {
    record.members.emplace_back("twice");
    record.types.push_back(truthValue(true)->type.arrayOf(capacity));
  }
  queue.kind = DataType::Kind::Record;
  queue.named = std::make_shared<const NamedType>(std::move(record));
  for (const ast::LabelElement *label : definition.names) {
    const ast::LabelPart &root = label->parts.front();
    if (capacity == 0 || root.name.empty() || shared->at(root.name).range.Start != root.range.Start ||
        !checkSharedName({root.name, root.range}))
      return;
    SharedDeclaration &declared = (*shared)[root.name];
    DataType type = queue;
    for (const ast::LabelPart &part : reverse(label->parts.drop_front())) {
      std::optional<DataType> index = indexOfQueue(part);
      uint32_t size = index ? static_cast<uint32_t>(static_cast<int64_t>(index->high)) + 1 : 0;
      if (!index || !checkScalars(type.scalars().size() * size, label->range))
        return;
      declared.indices.insert(declared.indices.begin(), *index);
      type = type.arrayOf(size);
    }
    declared.variables = variablesFor(root.name.str(), type, root.range);
    initialize(declared.variables, wholeOf(0, type, root.range), leastOf(type));
  }
}

void Analyzer::refuseQueue(const ast::LabelElement &label) {
  auto found = label.parts.empty() ? shared->end() : shared->find(label.parts.front().name);
  if (found == shared->end() || !found->second.channel)
    return;
  Diagnostic &error = diagnostics.error(
      label.range, "'" + found->getKey() + "' is a shared channel with a buffer, so its uses are no actions");
  if (SMRange step = sharedByUse.lookup(found->second.channel->range.Start.getPointer()); step.isValid())
    error.note(step, "it is shared because this step uses several buffers");
  error.note("a condition can read its `length` and `item`, and an `atomic` block can use it and do an action");
}

/// Adds the channels that every way through a part of a step uses. Returns false if some way may leave it early.
static bool addSureChannels(const Statement &statement, bool isSure, std::vector<uint32_t> &channels) {
  using Kind = Statement::Kind;
  const DataAction &action = statement.action;
  if (isSure && (action.kind == DataAction::Kind::Read || action.kind == DataAction::Kind::Write))
    channels.push_back(action.channel);
  isSure &= statement.kind != Kind::If && statement.kind != Kind::Loop &&
            (statement.kind != Kind::Select || statement.children.size() == 1);
  return !is_contained({Kind::Break, Kind::Continue, Kind::Return}, statement.kind) &&
         (!action.body || addSureChannels(*action.body, isSure, channels)) &&
         all_of(statement.children,
                [&](const StatementRef &child) { return addSureChannels(*child, isSure, channels); });
}

void Analyzer::findSharedByUse(const Statement &statement) {
  findSharedByUse(statement.action);
  for (const StatementRef &child : statement.children)
    findSharedByUse(*child);
}

void Analyzer::findSharedByUse(const DataAction &action) {
  if (action.kind != DataAction::Kind::Atomic)
    return action.body ? findSharedByUse(*action.body) : void();
  std::vector<uint32_t> channels;
  addSureChannels(*action.body, true, channels);
  if (channels.size() > 1 &&
      all_of(channels, [&](uint32_t number) { return model->channels[number].buffer != nullptr; }))
    for (uint32_t number : channels)
      sharedByUse.try_emplace(model->channels[number].buffer->definitionRange.Start.getPointer(), action.range);
}

/// A prefix would give each user its own channel, and sharing must not undo that unasked.
void Analyzer::checkSharedByUse() {
  for (const ComponentModel &component : model->components) {
    if (component.body)
      findSharedByUse(*component.body);
    for (const ComponentState &state : component.states)
      for (const ComponentTransition &transition : state.transitions)
        findSharedByUse(transition.action);
  }
  for (const ast::Definition *channel : model->source.queues) {
    SMRange step = sharedByUse.lookup(channel->range.Start.getPointer());
    if (!step.isValid())
      continue;
    auto isPrefixedUser = [&](const SystemLeaf &leaf) {
      return leaf.component && !leaf.prefix.empty() &&
             any_of(leaf.component->shared, [&](const VariableModel &variable) {
               return shared->at(declaredNameOf(variable)).channel == channel;
             });
    };
    if (any_of(model->systems, [&](const SystemModel &system) { return any_of(system.leaves, isPrefixedUser); }))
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
