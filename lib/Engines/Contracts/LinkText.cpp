//===- LinkText.cpp - The facts of a link as a property -------------------===//

#include "LinkText.h"

#include "llvm/ADT/Sequence.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FormatVariadic.h"

using namespace llvm;

namespace tenon {

/// The delimiter around each value that will become a placeholder of the LinkPattern, while the text is being built.
static constexpr char GapMark = '`';

static std::string gapWith(LinkPattern::Gap gap, StringRef filling) {
  return join_items("", static_cast<char>(gap), GapMark, filling, GapMark);
}
static std::string gapWith(int64_t number) {
  return gapWith(LinkPattern::Gap::Number, std::to_string(number));
}
static std::string gapWith(NumberInterval span) {
  return gapWith(span.low) + ".." + gapWith(span.high);
}

namespace {

/// The control states (phases) of a protocol, each given by the kinds of message that may come next. The first is the
/// initial state.
using LinkPhases = std::vector<std::set<LinkEvent>>;

class LinkWriter {
public:
  LinkWriter(const LinkFacts &link, ArrayRef<LabelPath> names) : link(link), names(names) {
    append_range(order, seq(link.channels.size()));
    std::ranges::stable_sort(order, {}, [&](size_t channel) { return link.channels[channel].firstUseRank; });
    for (const LinkFact &fact : link.facts)
      if (!fact.isDropped && fact.kind == Kind::Phases)
        phased = &fact;
      else if (!fact.isDropped)
        addIndex(fact);
    phases = phased ? phasesOf(*phased) : LinkPhases(1);
  }

  std::string run() const {
    std::vector<std::vector<std::string>> choices(phases.size());
    std::vector<std::string> closed, locals;
    for (size_t channel : order) {
      addChoices(channel, choices);
      if (!hasAllValues(channel))
        closed.push_back(nameOf(channel));
    }
    if (closed.empty() && choices.front().empty())
      return "";
    std::string starts, ranges;
    for (const Index &index : indices) {
      starts += "[" + gapWith(index.start) + "]";
      ranges += "[" + index.name + ":" + gapWith(index.span) + "]";
    }
    if (!indices.empty())
      locals.push_back(localName(0) + starts);
    for (auto [phase, own] : enumerate(choices))
      locals.push_back((locals.empty() ? "" : localName(phase) + ranges + " = ") +
                       (own.empty() ? "STOP" : "(" + join(own, " | ") + ")"));
    // Add a channel's name to the alphabet unless all its messages are listed. That forbids the messages that are not.
    return join(locals, ",\n") + (closed.empty() ? "" : " + {" + join(closed, ", ") + "}") + ".\n";
  }

private:
  using Kind = LinkFact::Kind;
  struct Index {
    const LinkFact *fact;
    std::string name;
    NumberInterval span;
    int64_t start = 0;
    LinkPhases turns = {};
  };
  /// The FSP choice that is printed for one kind of message: `when (guards) message -> if (checks) then …`. The checks
  /// follow the message because they need its values.
  struct Branch {
    LinkEvent event, sent;
    std::vector<NumberInterval> spans;
    std::vector<std::string> guards = {}, checks = {};
    std::map<size_t, std::string> fixed = {}, bound = {}; ///< By position in the message: the index variable that the number must equal, or the new variable that it is bound to.
    std::string updates = {};
  };

  std::vector<Branch> eventsOn(size_t channel) const {
    std::vector<Branch> all;
    for (const auto &[sent, sentSpans] : link.channels[channel].sent)
      for (const auto &[result, resultSpans] : link.channels[channel].results) {
        all.push_back({{channel, sent}, {channel, sent}, sentSpans});
        append_range(all.back().event.second, result);
        append_range(all.back().spans, resultSpans);
      }
    return all;
  }

  static std::set<LinkEvent> nextAfter(const LinkFact &fact, const LinkEvent &event) {
    size_t position = fact.positionAfter(event);
    return position < fact.next.size() ? fact.next[position] : std::set<LinkEvent>();
  }

  LinkPhases phasesOf(const LinkFact &fact) const {
    LinkPhases all{fact.next.front()};
    for (size_t phase = 0; phase < all.size(); ++phase)
      for (size_t channel : order)
        for (const Branch &branch : eventsOn(channel))
          if (std::set<LinkEvent> next = nextAfter(fact, branch.event);
              all[phase].contains(branch.sent) && !is_contained(all, next))
            all.push_back(std::move(next));
    return all;
  }

  void addIndex(const LinkFact &fact) {
    Index index{&fact, "last", {}};
    if (fact.kind == Kind::Balance) {
      index = {&fact, "open", {0, fact.span.size() - 1}, -fact.span.low};
    } else if (fact.kind == Kind::Sequence) {
      index = {&fact, "next", {fact.span.low, fact.span.high + !fact.wraps}, fact.start.value_or(0)};
    } else if (fact.kind == Kind::Turns) {
      LinkPhases turns = phasesOf(fact);
      index = {&fact, "turn", {0, std::ssize(turns) - 1}, 0, turns};
    } else {
      for (const Branch &branch : eventsOn(fact.first.channel)) {
        index.span.add(branch.spans[*fact.first.place].low);
        index.span.add(branch.spans[*fact.first.place].high);
      }
    }
    if (auto alike = count_if(indices, [&](const Index &other) { return other.fact->kind == fact.kind; }))
      index.name += std::to_string(alike + 1);
    indices.push_back(std::move(index));
  }

  std::string localName(size_t phase) const {
    return phase != 0 ? "State" + std::to_string(phase + 1) : indices.empty() ? LinkPattern::Name.str() : "State";
  }

  std::string nameOf(size_t channel) const {
    std::string text;
    for (const PathPart &part : names[channel])
      text += gapWith(text.empty() ? LinkPattern::Gap::FirstPart : LinkPattern::Gap::LaterPart, part.text());
    return text;
  }

  bool hasAllValues(size_t channel) const {
    DynamicAPInt count(0);
    for (const Branch &branch : eventsOn(channel)) {
      DynamicAPInt own(1);
      for (NumberInterval span : branch.spans)
        own *= span.size();
      count += own;
    }
    return count != 0 && count == link.channels[channel].declared->messageCount();
  }

  /// Returns the variable that holds the number at a position of the message, and binds a new one if needed.
  static std::string variableAt(size_t place, Branch &branch) {
    if (branch.fixed.contains(place))
      return branch.fixed[place];
    return branch.bound.try_emplace(place, branch.bound.empty() ? "v" : "v" + std::to_string(branch.bound.size() + 1))
        .first->second;
  }

  static std::string afterBalance(const Index &index, Branch &branch) {
    bool adds = branch.event.first == index.fact->first.channel;
    std::optional<size_t> place = (adds ? index.fact->first : index.fact->second).place;
    std::string sum = index.name + (adds ? "+" : "-") + (place ? variableAt(*place, branch) : "1");
    if (place)
      branch.checks.push_back(sum + (adds ? " <= " + gapWith(index.span.high) : " >= 0"));
    else
      branch.guards.push_back(index.name + (adds ? " < " + gapWith(index.span.high) : " > 0"));
    return sum;
  }

  static std::string afterSequence(const Index &index, Branch &branch) {
    if (!index.fact->wraps) {
      branch.guards.push_back(index.name + " < " + gapWith(index.span.high));
      return index.name + "+1";
    }
    if (index.span.low == 0)
      return formatv("({0}+1)%{1}", index.name, gapWith(index.span.size()));
    return formatv("({0} < {1} ? {0}+1 : {2})", index.name, gapWith(index.span.high), gapWith(index.span.low));
  }

  static std::string afterTurn(const Index &index, Branch &branch) {
    std::vector<std::string> cases;
    for (auto [turn, events] : enumerate(index.turns))
      if (events.contains(branch.sent))
        cases.push_back(index.name + " == " + std::to_string(turn));
    if (cases.size() < index.turns.size())
      branch.guards.push_back(cases.size() == 1 ? cases.front() : "(" + join(cases, " || ") + ")");
    return std::to_string(find(index.turns, nextAfter(*index.fact, branch.event)) - index.turns.begin());
  }

  /// Returns the expression for the value of an index variable after the branch's message. Also adds to the branch the
  /// conditions that the variable must satisfy for the message to be allowed.
  static std::string after(const Index &index, Branch &branch) {
    const LinkFact &fact = *index.fact;
    if (branch.event.first != fact.first.channel && branch.event.first != fact.second.channel)
      return index.name;
    switch (fact.kind) {
    case Kind::Echo:
      return branch.event.first == fact.first.channel ? variableAt(*fact.first.place, branch) : index.name;
    case Kind::Balance:
      return afterBalance(index, branch);
    case Kind::Sequence:
      return afterSequence(index, branch);
    default:
      return afterTurn(index, branch);
    }
  }

  void applyIndices(Branch &branch) const {
    for (const Index &index : indices)
      if (const LinkFact::Field &field = index.fact->second;
          index.fact->kind != Kind::Balance && field.place && field.channel == branch.event.first)
        if (auto [known, isNew] = branch.fixed.try_emplace(*field.place, index.name); !isNew)
          branch.guards.push_back(known->second + " == " + index.name);
    for (const Index &index : indices)
      branch.updates += "[" + after(index, branch) + "]";
  }

  static std::string valuesOf(const Branch &branch) {
    std::string text;
    for (auto [place, word] : enumerate(branch.event.second))
      if (NumberInterval span = branch.spans[place]; !word.empty())
        text += "." + word.str();
      else if (branch.fixed.contains(place))
        text += "[" + branch.fixed.at(place) + "]";
      else if (branch.bound.contains(place))
        text += "[" + branch.bound.at(place) + ":" + gapWith(span) + "]";
      else
        text += "[" + (span.size() == 1 ? gapWith(span.low) : gapWith(span)) + "]";
    return text;
  }

  /// The text before and after the label of an FSP choice, such as `when (open < 2) ` and ` -> State[open+1]`.
  using Frame = std::pair<std::string, std::string>;
  Frame frameOf(const Branch &branch) const {
    std::string target =
        localName(phased ? find(phases, nextAfter(*phased, branch.event)) - phases.begin() : 0) + branch.updates;
    return {branch.guards.empty() ? "" : "when (" + join(branch.guards, " && ") + ") ",
            " -> " + (branch.checks.empty()
                          ? target
                          : "if (" + join(branch.checks, " && ") + ") then " + target + " else ERROR")};
  }

  static std::vector<std::string> asOneSet(ArrayRef<std::string> values) {
    auto members = map_range(values, [](StringRef one) { return one.ltrim('.'); });
    return {values.size() == 1 ? values.front() : ".{" + join(members, ", ") + "}"};
  }

  void addChoices(size_t channel, MutableArrayRef<std::vector<std::string>> choices) const {
    std::vector<Branch> branches = eventsOn(channel);
    std::map<std::pair<size_t, Frame>, std::vector<std::string>> alike;
    bool isBare = hasAllValues(channel), binds = false;
    for (Branch &branch : branches) {
      applyIndices(branch);
      binds |= !branch.bound.empty();
      isBare &= !binds && branch.fixed.empty();
      for (auto [phase, events] : enumerate(phases))
        if (!phased || events.contains(branch.sent))
          alike[{phase, frameOf(branch)}].push_back(valuesOf(branch));
    }
    isBare &= all_of(alike, [&](const auto &entry) { return entry.second.size() == branches.size(); });
    if (isBare && phases.size() == 1 && branches.front().guards.empty())
      return;
    for (const auto &[where, values] : alike)
      for (const std::string &text : isBare ? std::vector<std::string>(1) : binds ? values : asOneSet(values))
        choices[where.first].push_back(join_items("", where.second.first, nameOf(channel), text, where.second.second));
  }

  const LinkFacts &link;
  ArrayRef<LabelPath> names;
  std::vector<size_t> order; ///< The channels, in the order of their first use.
  const LinkFact *phased = nullptr;
  LinkPhases phases;
  std::vector<Index> indices;
};

} // namespace

LinkPattern patternOf(const LinkFacts &link, ArrayRef<LabelPath> channelNames) {
  std::string text = LinkWriter(link, channelNames).run();
  SmallVector<StringRef> parts;
  StringRef(text).split(parts, GapMark, /*MaxSplit=*/-1, /*KeepEmpty=*/false);
  LinkPattern pattern;
  for (auto [position, part] : enumerate(parts))
    (position % 2 == 0 ? pattern.fixedPieces : pattern.gapValues).push_back(part.str());
  return pattern;
}

} // namespace tenon
