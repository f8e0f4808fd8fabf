//===- AmongChannels.cpp - Processes beside the channels of a system ------===//
//
// In a process, a plain `c` stands for the values of the channel `c` that the process does not name. A composition or a
// formula becomes one process, which then names the values of all its parts. So the part with the plain `c` has to get
// these values before that happens, and the result depends on the channels that the system has.
//
//===----------------------------------------------------------------------===//

#include "tenon/Lower/Lower.h"

#include "AmongChannels.h"

#include "tenon/Lower/ProgramLowering.h"

using namespace llvm;

namespace tenon {

const ChannelNames &Lowering::channelsOf(StringRef system) const {
  if (auto known = channelCache.find(system); known != channelCache.end())
    return known->second;
  const SystemModel *data = model.findSystem(system);
  ChannelNames channels = data ? ChannelNames(*data, model) : ChannelNames(*model.labels);
  if (any_of(substitutes, [](const auto &entry) { return !entry.second.channels.empty(); })) {
    DiagnosticEngine unheard(diagnostics.sourceManager()); // Lowering the system reports its errors.
    Evaluator quiet(*model.labels, unheard, options);
    SystemModel parts = flattenToProcesses(system, model, quiet).value_or(SystemModel());
    for (const SystemLeaf &leaf : parts.leaves)
      if (auto other = substitutes.find(leaf.definition); other != substitutes.end())
        for (auto [own, channel] : other->second.channels.all())
          if (!model.labels->isTagged(own))
            for (LabelId name : labelsInSystem(own, leaf, *model.labels))
              channels.add(name, *channel);
  }
  return channelCache.try_emplace(system, std::move(channels)).first->second;
}

ChannelValues valuesInLeaf(const ChannelValues &values, const SystemLeaf &leaf, const Alphabet &own) {
  LabelTable &labels = *own.table();
  ChannelValues inside;
  for (LabelId action : values.empty() ? std::vector<LabelId>() : own.labels())
    for (LabelId channel : labelsInSystem(action, leaf, labels))
      for (LabelId value : values.lookup(channel))
        if (LabelId label = labels.extended(action, labels.after(channel, value)); !is_contained(inside[action], label))
          inside[action].push_back(label);
  return inside;
}

static bool isMadeOfParts(const SystemLeaf &leaf) {
  return leaf.kind == DefinitionKind::Composite || leaf.kind == DefinitionKind::Constraint;
}

/// The messages that a leaf names beside their plain channel.
static ChannelValues namedValuesOf(const SystemLeaf &leaf, const Alphabet &own, const ChannelNames &channels) {
  std::vector<LabelId> named;
  for (LabelId label : own.labels())
    append_range(named, labelsInSystem(label, leaf, *own.table()));
  return valuesInLeaf(channels.valuesAmong(named), leaf, own);
}

void addValueOfEvent(Program &program, LabelId event, LabelId value) {
  program.events.push_back(value);
  for (const ProgramTransition &transition : std::exchange(program.transitions, {})) {
    program.transitions.push_back(transition);
    if (transition.action.label == event)
      program.transitions.emplace_back(transition).action.label = value;
  }
}

Lowered<SystemParts> withOuterValues(SystemParts parts, const SystemModel &specification, const ChannelValues &outer,
                                     Lowering &lowering) {
  const Model &model = lowering.theModel();
  ChannelNames channels(specification, model);
  for (auto [leaf, program] : zip(specification.leaves, parts.programs)) {
    Alphabet own(model.labels, program.events);
    ChannelValues values = valuesInLeaf(outer, leaf, own);
    if (isMadeOfParts(leaf) && !values.empty()) {
      for (const auto &inner : namedValuesOf(leaf, own, channels))
        values.insert(inner);
      LoweredLts lts = lowering.process(leaf, values);
      if (!lts)
        return lts.failure();
      program = programOf(*lts, leaf.name);
    }
    for (const auto &[event, messages] : values)
      for (LabelId message : messages)
        if (!is_contained(program.events, message))
          addValueOfEvent(program, event, message);
  }
  return parts;
}

LoweredLts Lowering::process(const SystemLeaf &leaf, const ChannelNames &channels) {
  LoweredLts plain = process(leaf);
  if (!plain || channels.empty() || !isMadeOfParts(leaf))
    return plain;
  ChannelValues values = namedValuesOf(leaf, plain->alphabet(), channels);
  return values.empty() ? plain : process(leaf, values);
}

LoweredLts Lowering::lts(const DefinitionRef &definition, const ChannelNames &channels) {
  LoweredLts plain = lts(definition);
  if (!plain || channels.empty())
    return plain;
  ChannelValues values = channels.valuesAmong(plain->alphabet().labels());
  values.remove_if([&](const auto &entry) { return !plain->alphabet().contains(entry.first); });
  if (!values.empty() && definition.kind == DefinitionKind::Composite)
    return composite(model.composites[definition.index], {}, values);
  if (!values.empty() && definition.kind == DefinitionKind::Constraint)
    return constraint(model.assertions[definition.index], {}, values);
  return plain;
}

LoweredLts Lowering::property(const DefinitionRef &definition, const ChannelNames &channels,
                              const Alphabet &occurring) {
  LoweredLts whole = lts(definition, channels);
  if (!whole || channels.empty())
    return whole;
  return std::make_shared<const Lts>(channels.overValues(*whole, occurring));
}

LoweredLts Lowering::property(const DefinitionRef &definition, const Network &network) {
  LoweredLts whole = property(definition, channelsOf(network.name), network.alphabet());
  if (!whole)
    return whole;
  return network.overRules(whole);
}

} // namespace tenon
