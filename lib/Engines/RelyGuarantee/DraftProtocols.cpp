//===- DraftProtocols.cpp - Infers the message protocols of threads -------===//

#include "DraftProtocols.h"

#include "tenon/Core/Lts/Minimize.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/MapVector.h"
#include "llvm/ADT/SetVector.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon::rely {

/// Returns the name that a protocol uses for a channel. Both ends of a buffer go by the name of its input.
static LabelId protocolNameOf(uint32_t channel, const Model &model) {
  const ChannelModel &own = model.channels[channel];
  return own.buffer ? model.channels[own.buffer->reads.front()].label : own.label;
}

/// Returns the message of an event if the component passes it on one of these channels, and otherwise tau.
static LabelId messageOf(const ViewGraph::Event &event, uint32_t component, ArrayRef<LabelId> channels,
                         const Model &model) {
  LabelTable &labels = *model.labels;
  std::optional<uint32_t> channel = model.findChannel(labels.plain(event.channel));
  if (!channel || !is_contained(event.participants, component) ||
      !is_contained(channels, protocolNameOf(*channel, model)))
    return LabelTable::Tau;
  return labels.extended(protocolNameOf(*channel, model), labels.after(event.channel, event.message));
}

/// Returns an LTS of the messages that any instance of a definition passes on these channels. The alphabet includes the
/// bare channel names, so that the protocol forbids all other messages on these channels.
static Expected<Lts> protocolOf(StringRef definition, ArrayRef<LabelId> channels, bool keepsOrder,
                                const SystemWithViews &system, const Model &model, const Budget &budget) {
  const ViewGraph &graph = system.graph;
  LtsBuilder builder(model.labels);
  builder.addState();
  for (LabelId channel : channels)
    builder.addLabel(channel);
  for (auto [position, component] : enumerate(graph.threads)) {
    if (system.systemModel.leaves[component].definition != definition)
      continue;
    StateId first = builder.stateCount();
    builder.reserveStates(first + static_cast<StateId>(graph.views.size()));
    auto stateOf = [&](uint32_t view) { return keepsOrder ? first + view : Lts::initial(); };
    for (uint32_t view = 0; view < graph.initialViewCount; ++view)
      builder.add(Lts::initial(), LabelTable::Tau, stateOf(view));
    for (const ViewGraph::Edge &edge : graph.edges)
      if (graph.views[edge.from][position] != ViewGraph::Absent)
        builder.add(stateOf(edge.from), messageOf(graph.events[edge.event], component, channels, model),
                    stateOf(edge.to));
  }
  return minimized(builder.build("Protocol"), Equivalence::Trace, budget);
}

/// Prints a protocol as a property. States with one predecessor and one successor are inlined, as in `a -> b -> P`.
static std::string protocolSource(const Lts &protocol, const std::string &name) {
  std::vector<unsigned> predecessorCounts(protocol.stateCount());
  std::vector<MapVector<StateId, std::vector<std::string>>> branches(protocol.stateCount());
  SetVector<Action> unused;
  unused.set_union(protocol.alphabet().actions());
  auto textOf = [&](Action action) { return sourceName(protocol.alphabet().parts(action).path); };
  for (StateId s = 0; s < protocol.stateCount(); ++s)
    for (const Transition &t : protocol.successors(s)) {
      predecessorCounts[t.target] += !branches[s].contains(t.target);
      branches[s][t.target].push_back(textOf(t.action));
      unused.remove(t.action);
    }

  SetVector<StateId> named;
  auto nameOf = [&](StateId s) {
    named.insert(s);
    return s == Lts::initial() ? name : name + std::to_string(find(named, s) - named.begin());
  };
  auto textOfBranch = [&](std::pair<StateId, std::vector<std::string>> branch) {
    for (std::string text;; branch = branches[branch.first].front()) {
      const auto &[target, labels] = branch;
      text += (labels.size() == 1 ? labels.front() : "{" + join(labels, ", ") + "}") + " -> ";
      if (branches[target].empty())
        return text + "STOP";
      if (target == Lts::initial() || predecessorCounts[target] > 1 || branches[target].size() > 1)
        return text + nameOf(target);
    }
  };
  std::vector<std::string> locals;
  for (nameOf(Lts::initial()); locals.size() < named.size();) {
    StateId s = named[locals.size()];
    std::string body = branches[s].empty() ? "STOP" : "(" + join(map_range(branches[s], textOfBranch), " | ") + ")";
    locals.push_back(nameOf(s) + " = " + body);
  }
  return "property " + join(locals, ",\n") +
         (unused.empty() ? "" : " + {" + join(map_range(unused, textOf), ", ") + "}") + ".\n";
}

static std::string freshProtocolName(StringRef stem, StringSet<> &taken, const Model &model) {
  std::string name = stem.take_front().upper() + stem.drop_front().str();
  while (model.findDefinition(name) || model.findObserver(name) || model.findAssertion(name) ||
         !taken.insert(name).second)
    name += "Use";
  return name;
}

std::optional<DraftedProtocols> inferProtocols(const SystemWithViews &system, ProtocolDetail detail, const Model &model,
                                               const Budget &budget) {
  DraftedProtocols drafted;
  StringMap<std::string> names; // The name of each protocol, by its source text.
  StringSet<> taken;
  for (uint32_t thread : system.graph.threads) {
    const SystemLeaf &leaf = system.systemModel.leaves[thread];
    SetVector<LabelId> channels;
    for (uint32_t channel : concat<const uint32_t>(leaf.component->reads, leaf.component->writes))
      channels.insert(protocolNameOf(channel, model));
    if (detail == ProtocolDetail::None || channels.empty() || drafted.namesByDefinition.contains(leaf.definition))
      continue;
    std::vector<std::string> followed;
    size_t together = detail == ProtocolDetail::OrderAcrossChannels ? channels.size() : 1;
    for (size_t first = 0; first < channels.size(); first += together) {
      std::optional<Lts> protocol =
          expectedToStdOptional(protocolOf(leaf.definition, channels.getArrayRef().slice(first, together),
                                           detail != ProtocolDetail::MessageSet, system, model, budget));
      if (!protocol || protocol->stateCount() > tuning::MaxInferredProtocolStates)
        return std::nullopt;
      std::string &name = names[protocolSource(*protocol, "")];
      if (name.empty()) {
        name = freshProtocolName(
            together > 1 ? StringRef(leaf.definition) : lastWordOf(model.labels->path(channels[first])), taken, model);
        drafted.sourceText += protocolSource(*protocol, name);
      }
      followed.push_back(name);
    }
    drafted.namesByDefinition[leaf.definition] = join(followed, ", ");
  }
  return drafted;
}

} // namespace tenon::rely
