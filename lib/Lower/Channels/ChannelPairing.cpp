//===- ChannelPairing.cpp - Pairing the writers and readers of channels ---===//
//
// In a network, a label synchronizes all components that have it, but a message passes between one writer and one
// reader. So if several pairs can pass a value, each pair gets its own label, such as `ch.v.#2`.
//
//===----------------------------------------------------------------------===//

#include "tenon/Lower/Finite/FiniteProgram.h"

#include "ChannelEndLabels.h"

#include "tenon/Lower/Processes/Participants.h"

#include "llvm/ADT/STLExtras.h"

#include <map>

using namespace tenon;

namespace {

/// The LTS of one program. Copies of a component share one LTS, and `copyLabelOfLtsLabel` translates its labels for a copy.
struct LocalStates {
  LtsRef lts;
  std::shared_ptr<const StateMeanings> meanings;
  llvm::DenseMap<LabelId, LabelId> rules{};

  LabelId ruleOf(LabelId label) const { return rules.empty() ? label : rules.lookup(label); }
};

/// Maps a component's index to the local labels with which it takes part in a synchronization.
using Offers = std::map<uint32_t, llvm::SmallVector<LabelId, 1>>;

struct ValueUse {
  Offers writes, reads, fails;
  bool isWritten = false; ///< True if some transition writes this value.
  bool isUndefined = false;
};

struct ChannelUse {
  std::vector<uint32_t> users;
  llvm::MapVector<LabelId, ValueUse> values;
  Offers others; ///< The reads that fail on any value for which their component has no label.
  const MessageType *message = nullptr;

  /// Returns true for an operation, whose caller and provider have only the labels that occur on their transitions.
  bool isOperation() const { return message && message->isOperation; }
};

class ChannelPairing {
public:
  ChannelPairing(const ProgramSystem &system, std::vector<LocalStates> machines, const ChannelEndLabels &openLabels)
      : system(system), openLabels(openLabels), table(*system.labels), machines(std::move(machines)),
        images(system.components.size()), blocked(system.components.size()) {}

  Network run(const llvm::DenseSet<LabelId> &namedValues, const std::shared_ptr<const ProgramSystem> &joined) {
    for (uint32_t m = 0; m < machines.size(); ++m)
      collectChannels(m);
    for (uint32_t m = 0; m < machines.size(); ++m)
      collectLabels(m);
    llvm::DenseSet<LabelId> taken = namedValues;
    for (auto &[channel, use] : channels)
      for (auto &[value, valueUse] : use.values) {
        LabelId name = system.visible(channel), seen = name;
        if (name != LabelTable::Tau)
          seen = table.withValues(name, table.after(channel, value));
        taken.insert(value);
        pair(channel, value, seen);
      }
    for (const auto &[event, offers] : events)
      if (!channels.contains(event) && !taken.contains(event))
        addRule(event, system.visible(event), offers);
    network.table = system.labels;
    VariableId firstVariable = 0;
    for (uint32_t m = 0; m < machines.size(); ++m) {
      std::vector<StateId> order;
      Component &component = network.components.emplace_back(Component{
          system.components[m].name, mapped(m, order), std::make_shared<const RestProfile>(restProfileOf(system, m))});
      auto meaningOf = [own = machines[m].meanings, order = std::move(order)](StateId state) {
        return (*own)(order.empty() ? state : order[state]);
      };
      if (joined)
        component.origin =
            std::make_shared<const ComponentOrigin>(ComponentOrigin{joined, m, firstVariable, std::move(meaningOf)});
      firstVariable += static_cast<VariableId>(system.components[m].variables.size());
    }
    return std::move(network);
  }

private:
  void collectChannels(uint32_t m) {
    const Program &program = system.components[m];
    for (LabelId channel : program.channels)
      channels[channel].users.push_back(m);
    for (const ProgramTransition &transition : program.transitions)
      if (transition.action.communicates() && transition.action.message)
        channels[transition.action.label].message = transition.action.message.get();
  }

  void collectLabels(uint32_t m) {
    const Lts &lts = *machines[m].lts;
    llvm::DenseSet<LabelId> done = transitionLabelsOf(lts, /*isProperty=*/false);
    for (LabelId label : lts.alphabet().labels()) {
      auto entry = openLabels.find(label);
      if (entry == openLabels.end()) {
        events[machines[m].ruleOf(label)][m] = {label};
        continue;
      }
      const ChannelEndLabel *open = &entry->second;
      LabelId channel = machines[m].ruleOf(open->channel);
      ChannelUse &use = channels[channel];
      ValueUse &value =
          use.values[open->values ? table.withValues(channel, *open->values)
                                  : table.withValues(channel, PathPart(failureName(use.message, Delivery::Undefined)))];
      value.isUndefined = !open->values;
      value.isWritten |= open->mark == ChannelMark::Write && done.contains(label);
      (open->mark == ChannelMark::Write  ? value.writes
       : open->mark == ChannelMark::Read ? value.reads
       : open->mark == ChannelMark::Fail ? value.fails
                                         : use.others)[m] = {label};
    }
  }

  /// Returns each writer-reader pair that can pass a value. If the channel has only one user, its partner is the environment, which sends only values that the reader accepts.
  static std::vector<Offers> pairsOf(const ChannelUse &use, const ValueUse &value) {
    Offers readers = value.reads;
    for (const auto &[m, labels] : use.users.size() == 1 ? value.writes : value.fails)
      llvm::append_range(readers[m], labels);
    if (use.users.size() == 1)
      return readers.empty() ? std::vector<Offers>() : std::vector<Offers>{readers};
    readers.insert(use.others.begin(), use.others.end());
    std::vector<Offers> pairs;
    for (const auto &writer : value.writes)
      for (const auto &reader : readers)
        if (writer.first != reader.first)
          pairs.push_back({writer, reader});
    return pairs;
  }

  /// Adds the synchronization rules for one value of a channel.
  void pair(LabelId channel, LabelId label, LabelId seen) {
    ChannelUse &use = channels[channel];
    const ValueUse &value = use.values[label];
    // Skip the label for an undefined message if no transition writes it. Every reader has that label, but few writers do.
    bool isVoid = !value.isWritten && value.isUndefined;
    std::vector<Offers> pairs = isVoid ? std::vector<Offers>() : pairsOf(use, value);
    // Processes that have this message as a plain action also synchronize on it. The exception is a label that is also a channel: the message `door[open]` and the operation `door.open` have the same label.
    Offers followers = channels.contains(label) ? Offers() : events.lookup(label);
    followers.merge(events.lookup(channel));
    size_t &count = ruleCounts[label];
    auto newRule = [&] { return ++count == 1 && pairs.size() <= 1 ? label : table.variant(label, count); };
    for (Offers &offers : pairs) {
      offers.insert(followers.begin(), followers.end());
      addRule(newRule(), seen, offers);
    }
    if (!pairs.empty())
      return;
    // A value without a writer-reader pair gets a rule that is never enabled, so that a channel whose writes are unreachable keeps one label in the alphabet.
    if (isVoid ? use.values.size() > 1 || value.writes.empty() || !value.fails.empty() : use.isOperation())
      return;
    LabelId rule = newRule();
    addRule(rule, seen, {});
    for (uint32_t m : use.users)
      blocked[m].push_back(rule);
    for (uint32_t m : llvm::make_first_range(followers))
      blocked[m].push_back(rule);
  }

  void addRule(LabelId rule, LabelId seen, const Offers &offers) {
    if (rule != seen)
      network.seenAs[rule] = seen;
    for (const auto &[m, labels] : offers)
      for (LabelId label : labels)
        images[m][label].push_back(rule);
  }

  /// Returns a component's LTS with each local label replaced by the labels of its synchronization rules. If the states are renumbered, `order` receives the old numbers.
  LtsRef mapped(uint32_t m, std::vector<StateId> &order) {
    const Program &program = system.components[m];
    Lts lts = mapLabels(
        *machines[m].lts, [&](LabelId label, llvm::SmallVectorImpl<LabelId> &rules) { rules = images[m][label]; },
        blocked[m]);
    if (!program.channels.empty())
      lts = std::move(lts).reachableFrom(Lts::initial(), order);
    return std::make_shared<const Lts>(lts.renamed(program.name));
  }

  const ProgramSystem &system;
  const ChannelEndLabels &openLabels;
  llvm::DenseMap<LabelId, size_t> ruleCounts;
  LabelTable &table;
  std::vector<LocalStates> machines;
  llvm::MapVector<LabelId, ChannelUse> channels;
  llvm::MapVector<LabelId, Offers> events;
  std::vector<llvm::DenseMap<LabelId, llvm::SmallVector<LabelId, 1>>> images;
  std::vector<std::vector<LabelId>> blocked;
  Network network{};
};

} // namespace

/// If `copy` equals `original` up to a renaming of labels, returns the map from the original's labels to the copy's.
static std::optional<llvm::DenseMap<LabelId, LabelId>> renamingBetween(const Program &original, const Program &copy) {
  auto variablesMatch = [](const ProgramVariable &a, const ProgramVariable &b) {
    return std::tie(a.sort, a.low, a.high, a.initial) == std::tie(b.sort, b.low, b.high, b.initial);
  };
  auto locationsMatch = [](const ProgramLocation &a, const ProgramLocation &b) {
    return a.end == b.end && a.idle == b.idle;
  };
  llvm::DenseMap<LabelId, LabelId> forth{{LabelTable::Tau, LabelTable::Tau}}, back = forth;
  auto transitionsMatch = [&](const ProgramTransition &a, ProgramTransition b) {
    LabelId label = std::exchange(b.action.label, a.action.label);
    return a.from == b.from && a.to == b.to && a.action == b.action &&
           forth.try_emplace(a.action.label, label).first->second == label &&
           back.try_emplace(label, a.action.label).first->second == a.action.label;
  };
  auto usesAllLabels = [&](const Program &p) { return p.channels.size() + p.events.size() + 1 == forth.size(); };
  bool isCopy = original.initial == copy.initial &&
                std::ranges::equal(original.variables, copy.variables, variablesMatch) &&
                std::ranges::equal(original.locations, copy.locations, locationsMatch) &&
                std::ranges::equal(original.transitions, copy.transitions, transitionsMatch) &&
                usesAllLabels(original) && usesAllLabels(copy);
  return isCopy ? std::optional(std::move(forth)) : std::nullopt;
}

/// Converts a program without data directly to an LTS, or returns nothing. State i is location i, because state names and rest profiles refer to locations.
static std::optional<Lts> asProcess(const Program &program, const std::shared_ptr<LabelTable> &labels) {
  auto isPlain = [](const ProgramTransition &t) {
    return t.action.kind == ActionKind::Event && t.action.terms().empty();
  };
  if (!program.variables.empty() || !program.channels.empty() || program.initial != 0 ||
      !llvm::all_of(program.transitions, isPlain) ||
      llvm::count_if(program.locations, std::mem_fn(&ProgramLocation::end)) > 1)
    return std::nullopt;
  LtsBuilder builder(labels);
  for (const ProgramLocation &location : program.locations) {
    StateId state = builder.addState();
    if (location.end)
      builder.setEnd(state);
    if (location.idle)
      builder.setIdle(state);
  }
  for (LabelId event : program.events)
    builder.addLabel(event);
  static_assert(ErrorLocation == ErrorState);
  for (const ProgramTransition &transition : program.transitions)
    builder.add(transition.from, transition.action.label, transition.to);
  return builder.build(program.name, LtsBuilder::Keep::All);
}

llvm::Expected<Network> tenon::lowerToNetwork(const ProgramSystem &system, const Budget &budget, uint64_t maxStates,
                                              const llvm::DenseSet<LabelId> &namedValues,
                                              const std::shared_ptr<const ProgramSystem> &joined) {
  std::vector<LocalStates> machines;
  ChannelEndLabels open;
  llvm::DenseMap<size_t, size_t> lastOfSize;
  for (const Program &program : system.components) {
    size_t &last = lastOfSize.try_emplace(program.transitions.size(), machines.size()).first->second;
    if (auto rules = last < machines.size() ? renamingBetween(system.components[last], program) : std::nullopt) {
      machines.push_back({machines[last].lts, machines[last].meanings, std::move(*rules)});
      continue;
    }
    std::optional<Lts> lts = asProcess(program, system.labels);
    StateMeanings meanings = [](StateId state) { return StateMeaning{{state}}; };
    if (!lts)
      if (llvm::Error error =
              lowerToUnpairedLts(program, system.labels, budget, maxStates, &meanings, open).moveInto(lts))
        return error;
    last = machines.size();
    machines.push_back(
        {std::make_shared<const Lts>(std::move(*lts)), std::make_shared<const StateMeanings>(std::move(meanings))});
  }
  return ChannelPairing(system, std::move(machines), open).run(namedValues, joined);
}
