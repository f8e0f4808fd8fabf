//===- LinkText.cpp - The facts of a link as a property -------------------===//

#include "LinkText.h"

#include "llvm/ADT/Sequence.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FormatVariadic.h"

using namespace llvm;

namespace tenon {

/// The delimiter around each value that will become a placeholder of the LinkPattern, while the text is being built.
static constexpr char PlaceholderDelimiter = '`';

static std::string asPlaceholderText(LinkPattern::GapKind gap, StringRef filling) {
  return join_items("", static_cast<char>(gap), PlaceholderDelimiter, filling, PlaceholderDelimiter);
}
static std::string asPlaceholderText(int64_t number) {
  return asPlaceholderText(LinkPattern::GapKind::Number, std::to_string(number));
}
static std::string asPlaceholderText(NumberInterval span) {
  return asPlaceholderText(span.low) + ".." + asPlaceholderText(span.high);
}

namespace {

/// The control states (phases) of a protocol, each given by the kinds of message that may come next. The first is the
/// initial state.
using LinkPhases = std::vector<std::set<LinkMessageKind>>;

class LinkWriter {
public:
  LinkWriter(const LinkFacts &link, ArrayRef<LabelPath> names) : link(link), channelPaths(names) {
    append_range(channelsByFirstUse, seq(link.channels.size()));
    std::ranges::stable_sort(channelsByFirstUse, {},
                             [&](size_t channel) { return link.channels[channel].firstUseRank; });
    for (const LinkFact &fact : link.facts)
      if (!fact.isDropped && fact.kind == Kind::OrderOnLink)
        linkOrderFact = &fact;
      else if (!fact.isDropped)
        addIndexVariable(fact);
    phases = linkOrderFact ? phasesOf(*linkOrderFact) : LinkPhases(1);
  }

  std::string run() const {
    std::vector<std::vector<std::string>> choices(phases.size());
    std::vector<std::string> closed, locals;
    for (size_t channel : channelsByFirstUse) {
      addChoices(channel, choices);
      if (!listsAllMessagesOf(channel))
        closed.push_back(nameOf(channel));
    }
    if (closed.empty() && choices.front().empty())
      return "";
    std::string starts, ranges;
    for (const IndexVariable &index : indexVariables) {
      starts += "[" + asPlaceholderText(index.initialValue) + "]";
      ranges += "[" + index.name + ":" + asPlaceholderText(index.range) + "]";
    }
    if (!indexVariables.empty())
      locals.push_back(localProcessName(0) + starts);
    for (auto [phase, own] : enumerate(choices))
      locals.push_back((locals.empty() ? "" : localProcessName(phase) + ranges + " = ") +
                       (own.empty() ? "STOP" : "(" + join(own, " | ") + ")"));
    // Add a channel's name to the alphabet unless all its messages are listed. That forbids the messages that are not.
    return join(locals, ",\n") + (closed.empty() ? "" : " + {" + join(closed, ", ") + "}") + ".\n";
  }

private:
  using Kind = LinkFact::Kind;
  struct IndexVariable {
    const LinkFact *fact;
    std::string name;
    NumberInterval range;
    int64_t initialValue = 0;
    LinkPhases channelPhases = {};
  };
  /// The FSP choice that is printed for one kind of message: `when (guards) message -> if (checks) then …`. The checks
  /// follow the message because they need its values.
  struct Branch {
    LinkMessageKind event, eventWithoutResult;
    std::vector<NumberInterval> valueRanges;
    std::vector<std::string> guards = {}, checksAfterMessage = {};
    std::map<size_t, std::string> indexVariableAt = {},
                                  boundVariableAt = {}; ///< By position in the message: the index variable that the
                                                        ///< number must equal, or the new variable that it is bound to.
    std::string targetIndices = {};
  };

  std::vector<Branch> branchesOfChannel(size_t channel) const {
    std::vector<Branch> all;
    for (const auto &[sent, sentSpans] : link.channels[channel].sentRanges)
      for (const auto &[result, resultSpans] : link.channels[channel].resultRanges) {
        all.push_back({{channel, sent}, {channel, sent}, sentSpans});
        append_range(all.back().event.second, result);
        append_range(all.back().valueRanges, resultSpans);
      }
    return all;
  }

  static std::set<LinkMessageKind> eventsAllowedAfter(const LinkFact &fact, const LinkMessageKind &event) {
    size_t position = fact.allowedNextIndex(event);
    return position < fact.allowedNext.size() ? fact.allowedNext[position] : std::set<LinkMessageKind>();
  }

  LinkPhases phasesOf(const LinkFact &fact) const {
    LinkPhases all{fact.allowedNext.front()};
    for (size_t phase = 0; phase < all.size(); ++phase)
      for (size_t channel : channelsByFirstUse)
        for (const Branch &branch : branchesOfChannel(channel))
          if (std::set<LinkMessageKind> next = eventsAllowedAfter(fact, branch.event);
              all[phase].contains(branch.eventWithoutResult) && !is_contained(all, next))
            all.push_back(std::move(next));
    return all;
  }

  void addIndexVariable(const LinkFact &fact) {
    IndexVariable index{&fact, "last", {}};
    if (fact.kind == Kind::Balance) {
      index = {&fact, "open", {0, fact.range.size() - 1}, -fact.range.low};
    } else if (fact.kind == Kind::CountsUp) {
      index = {&fact, "next", {fact.range.low, fact.range.high + !fact.wrapsAround}, fact.start.value_or(0)};
    } else if (fact.kind == Kind::OrderOnChannel) {
      LinkPhases turns = phasesOf(fact);
      index = {&fact, "turn", {0, std::ssize(turns) - 1}, 0, turns};
    } else {
      for (const Branch &branch : branchesOfChannel(fact.firstField.channel)) {
        index.range.widenToInclude(branch.valueRanges[*fact.firstField.valuePosition].low);
        index.range.widenToInclude(branch.valueRanges[*fact.firstField.valuePosition].high);
      }
    }
    if (auto alike =
            count_if(indexVariables, [&](const IndexVariable &other) { return other.fact->kind == fact.kind; }))
      index.name += std::to_string(alike + 1);
    indexVariables.push_back(std::move(index));
  }

  std::string localProcessName(size_t phase) const {
    return phase != 0               ? "State" + std::to_string(phase + 1)
           : indexVariables.empty() ? LinkPattern::NamePlaceholder.str()
                                    : "State";
  }

  std::string nameOf(size_t channel) const {
    std::string text;
    for (const PathPart &part : channelPaths[channel])
      text += asPlaceholderText(
          text.empty() ? LinkPattern::GapKind::FirstNamePart : LinkPattern::GapKind::LaterNamePart, part.text());
    return text;
  }

  bool listsAllMessagesOf(size_t channel) const {
    DynamicAPInt count(0);
    for (const Branch &branch : branchesOfChannel(channel)) {
      DynamicAPInt own(1);
      for (NumberInterval span : branch.valueRanges)
        own *= span.size();
      count += own;
    }
    return count != 0 && count == link.channels[channel].declaration->messageCount();
  }

  /// Returns the variable that holds the number at a position of the message, and binds a new one if needed.
  static std::string variableAt(size_t place, Branch &branch) {
    if (branch.indexVariableAt.contains(place))
      return branch.indexVariableAt[place];
    return branch.boundVariableAt
        .try_emplace(place,
                     branch.boundVariableAt.empty() ? "v" : "v" + std::to_string(branch.boundVariableAt.size() + 1))
        .first->second;
  }

  static std::string nextBalanceValue(const IndexVariable &index, Branch &branch) {
    bool adds = branch.event.first == index.fact->firstField.channel;
    std::optional<size_t> place = (adds ? index.fact->firstField : index.fact->secondField).valuePosition;
    std::string sum = index.name + (adds ? "+" : "-") + (place ? variableAt(*place, branch) : "1");
    if (place)
      branch.checksAfterMessage.push_back(sum + (adds ? " <= " + asPlaceholderText(index.range.high) : " >= 0"));
    else
      branch.guards.push_back(index.name + (adds ? " < " + asPlaceholderText(index.range.high) : " > 0"));
    return sum;
  }

  static std::string nextSequenceValue(const IndexVariable &index, Branch &branch) {
    if (!index.fact->wrapsAround) {
      branch.guards.push_back(index.name + " < " + asPlaceholderText(index.range.high));
      return index.name + "+1";
    }
    if (index.range.low == 0)
      return formatv("({0}+1)%{1}", index.name, asPlaceholderText(index.range.size()));
    return formatv("({0} < {1} ? {0}+1 : {2})", index.name, asPlaceholderText(index.range.high),
                   asPlaceholderText(index.range.low));
  }

  static std::string nextChannelPhase(const IndexVariable &index, Branch &branch) {
    std::vector<std::string> cases;
    for (auto [turn, events] : enumerate(index.channelPhases))
      if (events.contains(branch.eventWithoutResult))
        cases.push_back(index.name + " == " + std::to_string(turn));
    if (cases.size() < index.channelPhases.size())
      branch.guards.push_back(cases.size() == 1 ? cases.front() : "(" + join(cases, " || ") + ")");
    return std::to_string(find(index.channelPhases, eventsAllowedAfter(*index.fact, branch.event)) -
                          index.channelPhases.begin());
  }

  /// Returns the expression for the value of an index variable after the branch's message. Also adds to the branch the
  /// conditions that the variable must satisfy for the message to be allowed.
  static std::string nextIndexValue(const IndexVariable &index, Branch &branch) {
    const LinkFact &fact = *index.fact;
    if (branch.event.first != fact.firstField.channel && branch.event.first != fact.secondField.channel)
      return index.name;
    switch (fact.kind) {
    case Kind::RepeatsLastValue:
      return branch.event.first == fact.firstField.channel ? variableAt(*fact.firstField.valuePosition, branch)
                                                           : index.name;
    case Kind::Balance:
      return nextBalanceValue(index, branch);
    case Kind::CountsUp:
      return nextSequenceValue(index, branch);
    default:
      return nextChannelPhase(index, branch);
    }
  }

  void addIndexGuardsAndUpdates(Branch &branch) const {
    for (const IndexVariable &index : indexVariables)
      if (const LinkFact::MessageField &field = index.fact->secondField;
          index.fact->kind != Kind::Balance && field.valuePosition && field.channel == branch.event.first)
        if (auto [known, isNew] = branch.indexVariableAt.try_emplace(*field.valuePosition, index.name); !isNew)
          branch.guards.push_back(known->second + " == " + index.name);
    for (const IndexVariable &index : indexVariables)
      branch.targetIndices += "[" + nextIndexValue(index, branch) + "]";
  }

  static std::string printMessageValues(const Branch &branch) {
    std::string text;
    for (auto [place, word] : enumerate(branch.event.second))
      if (NumberInterval span = branch.valueRanges[place]; !word.empty())
        text += "." + word.str();
      else if (branch.indexVariableAt.contains(place))
        text += "[" + branch.indexVariableAt.at(place) + "]";
      else if (branch.boundVariableAt.contains(place))
        text += "[" + branch.boundVariableAt.at(place) + ":" + asPlaceholderText(span) + "]";
      else
        text += "[" + (span.size() == 1 ? asPlaceholderText(span.low) : asPlaceholderText(span)) + "]";
    return text;
  }

  /// The text before and after the label of an FSP choice, such as `when (open < 2) ` and ` -> State[open+1]`.
  using TextAroundLabel = std::pair<std::string, std::string>;
  TextAroundLabel guardAndTargetText(const Branch &branch) const {
    std::string target =
        localProcessName(linkOrderFact ? find(phases, eventsAllowedAfter(*linkOrderFact, branch.event)) - phases.begin()
                                       : 0) +
        branch.targetIndices;
    return {branch.guards.empty() ? "" : "when (" + join(branch.guards, " && ") + ") ",
            " -> " + (branch.checksAfterMessage.empty()
                          ? target
                          : "if (" + join(branch.checksAfterMessage, " && ") + ") then " + target + " else ERROR")};
  }

  static std::vector<std::string> printAsLabelSet(ArrayRef<std::string> values) {
    auto members = map_range(values, [](StringRef one) { return one.ltrim('.'); });
    return {values.size() == 1 ? values.front() : ".{" + join(members, ", ") + "}"};
  }

  void addChoices(size_t channel, MutableArrayRef<std::vector<std::string>> choices) const {
    std::vector<Branch> branches = branchesOfChannel(channel);
    std::map<std::pair<size_t, TextAroundLabel>, std::vector<std::string>> alike;
    bool isBare = listsAllMessagesOf(channel), binds = false;
    for (Branch &branch : branches) {
      addIndexGuardsAndUpdates(branch);
      binds |= !branch.boundVariableAt.empty();
      isBare &= !binds && branch.indexVariableAt.empty();
      for (auto [phase, events] : enumerate(phases))
        if (!linkOrderFact || events.contains(branch.eventWithoutResult))
          alike[{phase, guardAndTargetText(branch)}].push_back(printMessageValues(branch));
    }
    isBare &= all_of(alike, [&](const auto &entry) { return entry.second.size() == branches.size(); });
    if (isBare && phases.size() == 1 && branches.front().guards.empty())
      return;
    for (const auto &[where, values] : alike)
      for (const std::string &text : isBare ? std::vector<std::string>(1) : binds ? values : printAsLabelSet(values))
        choices[where.first].push_back(join_items("", where.second.first, nameOf(channel), text, where.second.second));
  }

  const LinkFacts &link;
  ArrayRef<LabelPath> channelPaths;
  std::vector<size_t> channelsByFirstUse; ///< The channels, in the order of their first use.
  const LinkFact *linkOrderFact = nullptr;
  LinkPhases phases;
  std::vector<IndexVariable> indexVariables;
};

} // namespace

LinkPattern patternOf(const LinkFacts &link, ArrayRef<LabelPath> channelNames) {
  std::string text = LinkWriter(link, channelNames).run();
  SmallVector<StringRef> parts;
  StringRef(text).split(parts, PlaceholderDelimiter, /*MaxSplit=*/-1, /*KeepEmpty=*/false);
  LinkPattern pattern;
  for (auto [position, part] : enumerate(parts))
    (position % 2 == 0 ? pattern.fixedPieces : pattern.gapValues).push_back(part.str());
  return pattern;
}

} // namespace tenon
