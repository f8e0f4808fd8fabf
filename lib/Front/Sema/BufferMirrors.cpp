//===- BufferMirrors.cpp - The mirrors of the buffers in a system ---------===//

#include "tenon/Front/Sema/BufferMirrors.h"

#include "Buffers.h"
#include "SystemFlattener.h"

#include "tenon/IR/Code/Unit.h"

#include <map>

using namespace llvm;

namespace tenon {

bool isBufferMirrorColumn(const VariableModel &column) {
  return column.isScratch && column.sourcePath.variableType.innermostElement().is(DataType::Kind::Queue);
}

static bool leafPeeksIntoBuffer(const SystemLeaf &leaf) {
  return leaf.component && !leaf.component->isBuffer && any_of(leaf.component->shared, isBufferMirrorColumn);
}

bool peeksIntoBuffers(const SystemModel &system) {
  return any_of(system.leaves, leafPeeksIntoBuffer);
}

static std::vector<ir::VariableRef> mirrorVariablesReadBy(const SystemLeaf &leaf) {
  std::vector<ir::VariableRef> mirrors;
  if (leafPeeksIntoBuffer(leaf))
    copy_if(leaf.component->checked->sharedVariables, std::back_inserter(mirrors),
            [&](const ir::VariableRef &variable) {
              return any_of(leaf.component->shared, [&](const VariableModel &column) {
                return isBufferMirrorColumn(column) && column.range.Start == variable->range.Start;
              });
            });
  return mirrors;
}

namespace {

/// A buffered channel whose contents one leaf reads through a mirror variable, and the buffer that the channel has in
/// the system.
struct MirroredChannel {
  const ChannelModel *channel = nullptr;
  std::vector<LabelId> labelsInThisSystem; ///< The channel's names in the system.
  std::optional<size_t> bufferLeafIndex =
      {}; ///< The index of the leaf that is the buffer for the first label, if there is one.
};

} // namespace

static const ChannelModel &inputChannelOfBuffer(const ComponentModel &buffer, const Model &model) {
  return model.channels[buffer.reads.front()];
}

static std::vector<MirroredChannel> channelsOfMirror(const ir::Variable &mirror, const SystemLeaf &peekingLeaf,
                                                     const SystemModel &system, const Model &model) {
  std::vector<MirroredChannel> all;
  for (const ChannelModel &channel : model.channels) {
    if (!channel.buffer || channel.range.Start != mirror.range.Start ||
        &inputChannelOfBuffer(*channel.buffer, model) != &channel)
      continue;
    MirroredChannel mirrored{&channel, labelsInSystem(channel.label, peekingLeaf, *model.labels)};
    for (auto [number, leaf] : enumerate(system.leaves))
      if (!mirrored.bufferLeafIndex && !mirrored.labelsInThisSystem.empty() && leaf.component &&
          leaf.component->isBuffer &&
          is_contained(labelsInSystem(inputChannelOfBuffer(*leaf.component, model).label, leaf, *model.labels),
                       mirrored.labelsInThisSystem.front()))
        mirrored.bufferLeafIndex = number;
    all.push_back(std::move(mirrored));
  }
  return all;
}

/// Whether the channel's buffer in the system matches its declaration. A relabelling can redirect a peek to the buffer
/// of another declaration.
static bool bufferMatchesDeclaration(const MirroredChannel &mirrored, const SystemModel &system, const Model &model) {
  const ComponentModel &buffer = *system.leaves[*mirrored.bufferLeafIndex].component;
  return buffer.name == mirrored.channel->buffer->name &&
         inputChannelOfBuffer(buffer, model).type == mirrored.channel->type;
}

/// Returns the array indices of a channel's queue within its mirror variable, such as {1, 2} for `c[1][2]`.
static std::vector<uint32_t> arrayIndicesInMirror(const ir::Variable &mirror, LabelPath name) {
  std::vector<uint32_t> positions;
  for (auto [part, type] : zip_equal(name.drop_front(), mirror.indexTypes))
    positions.push_back(type.isEnum() ? *type.findMember(part.text()) : static_cast<uint32_t>(*part.number()));
  return positions;
}

/// Replaces a leaf's component by a modified copy, which the leaf keeps alive.
static void replaceComponent(SystemLeaf &leaf, ComponentModel component) {
  auto kept = std::make_shared<std::pair<ComponentModel, std::shared_ptr<const void>>>(std::move(component),
                                                                                       leaf.operationStorage);
  leaf.component = &kept->first;
  leaf.operationStorage = kept;
}

/// Connects the leaves that read buffers' contents, and those buffers, to copies of the mirror variables. Two leaves
/// share a copy if prefixes and relabellings give their channels the same labels in the system.
void SystemFlattener::addMirrors() {
  std::map<const char *, std::map<std::vector<LabelId>, unsigned>> copies;
  std::map<size_t, std::vector<MirrorPlace>> places; // Keyed by the buffer's leaf.
  for (SystemLeaf &leaf : system.leaves)
    for (const ir::VariableRef &mirror : mirrorVariablesReadBy(leaf)) {
      std::vector<MirroredChannel> channels = channelsOfMirror(*mirror, leaf, system, model);
      std::vector<LabelId> names;
      for (const MirroredChannel &mirrored : channels)
        append_range(names, mirrored.labelsInThisSystem);
      auto &known = copies[mirror->range.Start.getPointer()];
      auto [entry, isNew] = known.try_emplace(names, static_cast<unsigned>(known.size()));
      if (entry->second != 0) {
        ComponentModel own = *leaf.component;
        renameMirrorColumns(own, mirror->name, *mirror, entry->second);
        replaceComponent(leaf, std::move(own));
      }
      for (const MirroredChannel &mirrored : channels)
        if (isNew && mirrored.bufferLeafIndex && bufferMatchesDeclaration(mirrored, system, model))
          places[*mirrored.bufferLeafIndex].push_back(
              {mirror, entry->second, arrayIndicesInMirror(*mirror, model.labels->path(mirrored.channel->label))});
    }
  for (const auto &[buffer, mirrors] : places)
    replaceComponent(system.leaves[buffer],
                     withCopiesToMirrors(*system.leaves[buffer].component, mirrors, diagnostics));
}

/// Applies `test` to each channel whose buffer some leaf reads. Returns "P looks into 'c', " followed by the first
/// nonempty result, or an empty string if there is none.
static std::string firstPeekProblem(const SystemModel &system, const Model &model,
                                    function_ref<std::string(const SystemLeaf &, const MirroredChannel &)> test) {
  for (const SystemLeaf &leaf : system.leaves)
    for (const ir::VariableRef &mirror : mirrorVariablesReadBy(leaf))
      for (const MirroredChannel &mirrored : channelsOfMirror(*mirror, leaf, system, model))
        if (std::string clause = test(leaf, mirrored); !clause.empty())
          return leaf.name + " looks into '" + mirrored.channel->name + "', " + clause;
  return {};
}

std::string whyPeekedBufferIsAbsent(const SystemModel &system, const Model &model) {
  return firstPeekProblem(system, model, [&](const SystemLeaf &, const MirroredChannel &mirrored) -> std::string {
    auto usesIt = [&](const ComponentModel &component) {
      return any_of(concat<const uint32_t>(component.reads, component.writes),
                    [&](uint32_t number) { return model.channels[number].buffer == mirrored.channel->buffer; });
    };
    if (mirrored.bufferLeafIndex || none_of(model.components, usesIt))
      return {};
    return "whose buffer is no part of " + system.name + "; check a composition in which the channel is used";
  });
}

/// Whether some leaf uses an unbuffered channel that has this name in the system.
static bool namesUnbufferedChannel(LabelId name, const SystemModel &system, const Model &model) {
  return any_of(system.leaves, [&](const SystemLeaf &leaf) {
    return leaf.component &&
           any_of(concat<const uint32_t>(leaf.component->reads, leaf.component->writes), [&](uint32_t number) {
             const ChannelModel &channel = model.channels[number];
             return !channel.buffer && is_contained(labelsInSystem(channel.label, leaf, *model.labels), name);
           });
  });
}

/// Whether a step of `peekingLeaf` reads a buffer's contents after doing an action that synchronizes with that buffer.
static bool peeksAfterBufferAction(const SystemLeaf &peekingLeaf, const SystemLeaf &buffer, const Model &model) {
  std::vector<LabelId> names;
  for (LabelId label : {inputChannelOfBuffer(*buffer.component, model).label,
                        model.channels[buffer.component->writes.front()].label, buffer.component->alphabet.front()})
    append_range(names, labelsInSystem(label, buffer, *model.labels));
  auto isOfBuffer = [&](LabelId label) {
    return any_of(names, [&](LabelId name) { return model.labels->covers(name, label); });
  };
  auto isUse = [&](const ir::Stmt &s) {
    return s.kind == ir::Stmt::Kind::Action && any_of(s.labels, [&](LabelId label) {
             return any_of(labelsInSystem(label, peekingLeaf, *model.labels), isOfBuffer);
           });
  };
  return !stepsPeekingAfterBufferUse(*peekingLeaf.component, isUse).empty();
}

std::string whyPeeksUndefined(const SystemModel &system, const Model &model) {
  auto obstacle = [&](const SystemLeaf &peekingLeaf, const MirroredChannel &mirrored) -> std::string {
    if (system.isPartOfLargerSystem)
      return "and no contract can say how the environment changes that buffer";
    if (mirrored.labelsInThisSystem.size() != 1)
      return "which has several buffers in " + system.name;
    if (mirrored.bufferLeafIndex ? !bufferMatchesDeclaration(mirrored, system, model)
                                 : namesUnbufferedChannel(mirrored.labelsInThisSystem.front(), system, model))
      return "which becomes a channel of another type in " + system.name;
    if (mirrored.bufferLeafIndex &&
        peeksAfterBufferAction(peekingLeaf, system.leaves[*mirrored.bufferLeafIndex], model))
      return "after an action of the same step in which that buffer takes part in " + system.name +
             "; look first, or in a step of its own";
    return {};
  };
  std::string why = firstPeekProblem(system, model, obstacle);
  return why.empty() && system.isDefinitionInIsolation ? whyPeekedBufferIsAbsent(system, model) : why;
}

} // namespace tenon
