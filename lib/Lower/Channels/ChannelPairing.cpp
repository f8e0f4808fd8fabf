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

/// The LTS of one program. Copies of a component share one LTS, and `copyLabelOfLtsLabel` translates its labels for a
/// copy.
struct ProgramLts {
  LtsRef lts;
  std::shared_ptr<const StateMeanings> stateMeanings;
  llvm::DenseMap<LabelId, LabelId> copyLabelOfLtsLabel{};

  LabelId labelInCopy(LabelId label) const {
    return copyLabelOfLtsLabel.empty() ? label : copyLabelOfLtsLabel.lookup(label);
  }
};

/// Maps a component's index to the local labels with which it takes part in a synchronization.
using LabelsByComponent = std::map<uint32_t, llvm::SmallVector<LabelId, 1>>;

struct MessageUsers {
  LabelsByComponent writes, reads, outOfRangeReads, blockedCalls, failingAnswers;
  bool isWritten = false; ///< True if some transition writes this value.
  bool isUndefined = false;
};

struct ChannelUsers {
  std::vector<uint32_t> userComponents;
  llvm::MapVector<LabelId, MessageUsers> usersOfMessage;
  LabelsByComponent unlistedValueReads; ///< The reads that fail on any value for which their component has no label.
  const MessageType *messageType = nullptr;

  /// Returns true for an operation, whose caller and provider have only the labels that occur on their transitions.
  bool isOperation() const { return messageType && messageType->isOperation; }
};

class ChannelPairing {
public:
  ChannelPairing(const ProgramSystem &system, std::vector<ProgramLts> machines, const ChannelEndLabels &openLabels)
      : system(system), channelEndOfLabel(openLabels), table(*system.labels), componentLtss(std::move(machines)),
        rulesOfLocalLabel(system.components.size()), blockedRulesByComponent(system.components.size()) {}

  Network run(const llvm::DenseSet<LabelId> &namedValues, const std::shared_ptr<const ProgramSystem> &joined) {
    for (uint32_t m = 0; m < componentLtss.size(); ++m)
      collectChannels(m);
    for (uint32_t m = 0; m < componentLtss.size(); ++m)
      collectLabels(m);
    llvm::DenseSet<LabelId> taken = namedValues;
    for (auto &[channel, use] : usersOfChannel)
      for (auto &[value, valueUse] : use.usersOfMessage) {
        LabelId name = system.visible(channel), seen = name;
        if (name != LabelTable::Tau)
          seen = table.withValues(name, table.after(channel, value));
        taken.insert(value);
        addRulesForMessage(channel, value, seen);
      }
    for (const auto &[event, offers] : participantsOfEvent)
      if (!usersOfChannel.contains(event) && !taken.contains(event))
        addRule(event, system.visible(event), offers);
    network.table = system.labels;
    VariableId firstVariable = 0;
    for (uint32_t m = 0; m < componentLtss.size(); ++m) {
      std::vector<StateId> order;
      Component &component =
          network.components.emplace_back(Component{system.components[m].name, relabeledLts(m, order),
                                                    std::make_shared<const RestProfile>(restProfileOf(system, m))});
      auto meaningOf = [own = componentLtss[m].stateMeanings, order = std::move(order)](StateId state) {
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
      usersOfChannel[channel].userComponents.push_back(m);
    for (const ProgramTransition &transition : program.transitions)
      if (transition.action.communicates() && transition.action.message)
        usersOfChannel[transition.action.label].messageType = transition.action.message.get();
  }

  void collectLabels(uint32_t m) {
    const Lts &lts = *componentLtss[m].lts;
    llvm::DenseSet<LabelId> done = transitionLabelsOf(lts, /*isProperty=*/false);
    for (LabelId label : lts.alphabet().labels()) {
      auto entry = channelEndOfLabel.find(label);
      if (entry == channelEndOfLabel.end()) {
        participantsOfEvent[componentLtss[m].labelInCopy(label)][m] = {label};
        continue;
      }
      const ChannelEndLabel *open = &entry->second;
      LabelId channel = componentLtss[m].labelInCopy(open->channel);
      ChannelUsers &use = usersOfChannel[channel];
      MessageUsers &value =
          use.usersOfMessage[open->messageValues
                                 ? table.withValues(channel, *open->messageValues)
                                 : table.withValues(channel, PathPart(failedValuePlaceholder(
                                                                 use.messageType, Delivery::ArgumentsFailed)))];
      value.isUndefined = !open->messageValues;
      value.isWritten |= open->role == ChannelEndRole::Write && done.contains(label);
      usersInRole(open->role, use, value)[m] = {label};
    }
  }

  static LabelsByComponent &usersInRole(ChannelEndRole role, ChannelUsers &use, MessageUsers &value) {
    switch (role) {
    case ChannelEndRole::Write:
      return value.writes;
    case ChannelEndRole::Read:
      return value.reads;
    case ChannelEndRole::ReadOutOfRange:
      return value.outOfRangeReads;
    case ChannelEndRole::ReadUnlistedValue:
      return use.unlistedValueReads;
    case ChannelEndRole::BlockedCall:
      return value.blockedCalls;
    case ChannelEndRole::FailingAnswer:
      return value.failingAnswers;
    }
    llvm_unreachable("all roles are listed");
  }

  /// Returns each writer-reader pair that can pass a value. If the channel has only one user, its partner is the
  /// environment, which sends only values that the reader accepts.
  static std::vector<LabelsByComponent> writerReaderPairs(const ChannelUsers &use, const MessageUsers &value) {
    LabelsByComponent readers = value.reads;
    for (const auto &[m, labels] : use.userComponents.size() == 1 ? value.writes : value.outOfRangeReads)
      llvm::append_range(readers[m], labels);
    if (use.userComponents.size() == 1)
      return readers.empty() ? std::vector<LabelsByComponent>() : std::vector<LabelsByComponent>{readers};
    readers.insert(use.unlistedValueReads.begin(), use.unlistedValueReads.end());
    std::vector<LabelsByComponent> pairs;
    auto addPairs = [&](const LabelsByComponent &senders, const LabelsByComponent &receivers) {
      for (const auto &sender : senders)
        for (const auto &receiver : receivers)
          if (sender.first != receiver.first)
            pairs.push_back({sender, receiver});
    };
    addPairs(value.writes, readers);
    addPairs(value.blockedCalls, value.failingAnswers);
    return pairs;
  }

  /// Adds the synchronization rules for one value of a channel.
  void addRulesForMessage(LabelId channel, LabelId label, LabelId seen) {
    ChannelUsers &use = usersOfChannel[channel];
    const MessageUsers &value = use.usersOfMessage[label];
    // Skip the label for an undefined message if no transition writes it. Every reader has that label, but few writers
    // do.
    bool isVoid = !value.isWritten && value.isUndefined;
    std::vector<LabelsByComponent> pairs = isVoid ? std::vector<LabelsByComponent>() : writerReaderPairs(use, value);
    // Processes that have this message as a plain action also synchronize on it. The exception is a label that is also
    // a channel: the message `door[open]` and the operation `door.open` have the same label.
    LabelsByComponent followers =
        usersOfChannel.contains(label) ? LabelsByComponent() : participantsOfEvent.lookup(label);
    followers.merge(participantsOfEvent.lookup(channel));
    size_t &count = ruleCountOfMessage[label];
    auto newRule = [&] { return ++count == 1 && pairs.size() <= 1 ? label : table.variant(label, count); };
    for (LabelsByComponent &offers : pairs) {
      offers.insert(followers.begin(), followers.end());
      addRule(newRule(), seen, offers);
    }
    if (!pairs.empty())
      return;
    // A value without a writer-reader pair gets a rule that is never enabled, so that a channel whose writes are
    // unreachable keeps one label in the alphabet.
    if (isVoid ? use.usersOfMessage.size() > 1 || value.writes.empty() || !value.outOfRangeReads.empty()
               : use.isOperation())
      return;
    LabelId rule = newRule();
    addRule(rule, seen, {});
    for (uint32_t m : use.userComponents)
      blockedRulesByComponent[m].push_back(rule);
    for (uint32_t m : llvm::make_first_range(followers))
      blockedRulesByComponent[m].push_back(rule);
  }

  void addRule(LabelId rule, LabelId seen, const LabelsByComponent &offers) {
    if (rule != seen)
      network.labelOfRenamedRule[rule] = seen;
    for (const auto &[m, labels] : offers)
      for (LabelId label : labels)
        rulesOfLocalLabel[m][label].push_back(rule);
  }

  /// Returns a component's LTS with each local label replaced by the labels of its synchronization rules. If the states
  /// are renumbered, `order` receives the old numbers.
  LtsRef relabeledLts(uint32_t m, std::vector<StateId> &order) {
    const Program &program = system.components[m];
    Lts lts = mapLabels(
        *componentLtss[m].lts,
        [&](LabelId label, llvm::SmallVectorImpl<LabelId> &rules) { rules = rulesOfLocalLabel[m][label]; },
        blockedRulesByComponent[m]);
    if (!program.channels.empty())
      lts = std::move(lts).reachableFrom(Lts::initial(), order);
    return std::make_shared<const Lts>(lts.renamed(program.name));
  }

  const ProgramSystem &system;
  const ChannelEndLabels &channelEndOfLabel;
  llvm::DenseMap<LabelId, size_t> ruleCountOfMessage;
  LabelTable &table;
  std::vector<ProgramLts> componentLtss;
  llvm::MapVector<LabelId, ChannelUsers> usersOfChannel;
  llvm::MapVector<LabelId, LabelsByComponent> participantsOfEvent;
  std::vector<llvm::DenseMap<LabelId, llvm::SmallVector<LabelId, 1>>> rulesOfLocalLabel;
  std::vector<std::vector<LabelId>> blockedRulesByComponent;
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

/// Converts a program without data directly to an LTS, or returns nothing. State i is location i, because state names
/// and rest profiles refer to locations.
static std::optional<Lts> datalessProgramToLts(const Program &program, const std::shared_ptr<LabelTable> &labels) {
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
  std::vector<ProgramLts> machines;
  ChannelEndLabels open;
  llvm::DenseMap<size_t, size_t> lastOfSize;
  for (const Program &program : system.components) {
    size_t &last = lastOfSize.try_emplace(program.transitions.size(), machines.size()).first->second;
    if (auto rules = last < machines.size() ? renamingBetween(system.components[last], program) : std::nullopt) {
      machines.push_back({machines[last].lts, machines[last].stateMeanings, std::move(*rules)});
      continue;
    }
    std::optional<Lts> lts = datalessProgramToLts(program, system.labels);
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
