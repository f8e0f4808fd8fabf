//===- Steps.cpp - The steps that leaves take together --------------------===//

#include "Steps.h"

using namespace llvm;

namespace tenon::reference {

std::vector<Datum> valuesOf(const Type &type, const Type &other, bool &isPartial) {
  constexpr int64_t MaxValues = 65536;
  Datum value = Datum::filled(type, Datum::Kind::Number), fitting = Datum::filled(other, Datum::Kind::Number);
  std::vector<Datum *> scalars, limits;
  value.appendScalars(scalars);
  fitting.appendScalars(limits);
  std::vector<std::pair<Integer, Integer>> bounds;
  Integer count(1);
  for (auto [scalar, limit] : zip(scalars, limits)) {
    const auto &own = scalar->type->bounds, &theirs = limit->type->bounds;
    auto &[low, high] = bounds.emplace_back(own ? *own : theirs.value_or(std::pair(Integer(0), Integer(MaxValues))));
    if (theirs) {
      low = std::max(low, theirs->first);
      high = std::min(high, theirs->second);
    }
    if (low > high)
      return {};
    scalar->number = low;
    count = std::min(count * (high - low + 1), Integer(MaxValues + 1));
  }
  isPartial |= count > MaxValues;
  std::vector<Datum> all{value};
  while (count <= MaxValues && count > std::ssize(all)) {
    size_t last = scalars.size() - 1;
    for (; scalars[last]->number.numerator == bounds[last].second; --last)
      scalars[last]->number = bounds[last].first;
    scalars[last]->number = scalars[last]->number.numerator + 1;
    all.push_back(value);
  }
  return all;
}

namespace {

class Matchmaker {
public:
  Matchmaker(ArrayRef<Prospect> prospects, const Composition &composition, Definitions &file, bool isAlone,
             std::optional<ArrayRef<Rational>> inputs)
      : prospects(prospects), composition(composition), file(file), isAlone(isAlone), inputs(inputs) {}

  Meetings run() {
    for (uint32_t leaf = 0; leaf < prospects.size(); ++leaf)
      for (const Offer &offer : prospects[leaf].offers)
        lead({leaf, &offer});
    return std::move(found);
  }

private:
  using Rule = Composition::Rule;
  using Kind = Offer::Kind;
  struct Party {
    uint32_t leaf;
    const Offer *offer;
  };

  Outcomes finish(const Party &party, const Datum &value) {
    Outcomes outcomes = party.offer->finish(value);
    if (outcomes.missing && !found.missing)
      found.missing = outcomes.missing;
    return outcomes;
  }

  /// Finds the steps that an offer begins. Each step is found once: from its writer, or from its first leaf.
  void lead(const Party &party) {
    const Offer &offer = *party.offer;
    if (offer.kind == Kind::Alone)
      return takeAlone(party, nullptr);
    ArrayRef<const Rule *> rules = composition.rulesOf(party.leaf, offer.label);
    // "If no channel or provider has the index that comes out, the component goes to ERROR."
    if (offer.kind != Kind::Action && offer.kind != Kind::Answer && rules.empty())
      return failAlone(party, /*isDoubtful=*/offer.label.empty());
    if (offer.label.empty())
      return failAlone(party, /*isDoubtful=*/true);
    for (const Rule *rule : rules)
      if (offer.kind != Kind::Action)
        communicate(party, *rule);
      else if (!rule->channel && rule->joiners.front().leaf == party.leaf)
        takeAlone(party, rule);
  }

  void takeAlone(const Party &party, const Rule *rule) {
    for (Outcome &outcome : finish(party, {}).all)
      join({rule, {}, {{party.leaf, party.offer, std::move(outcome)}}});
  }

  void failAlone(const Party &party, bool isDoubtful) {
    Outcomes outcomes = finish(party, {});
    Outcome failed{ErrorState, /*hasFailed=*/true, isDoubtful};
    if (!outcomes.all.empty())
      failed.ran = outcomes.all.front().ran;
    found.all.push_back({nullptr, {}, {{party.leaf, party.offer, failed}}, outcomes.all.empty()});
  }

  /// "`c!e` sends a value to one reader." "The only user of a channel without a buffer has the environment as its
  /// partner." An operation has the environment for a partner only if "you check a component alone".
  void communicate(const Party &party, const Rule &rule) {
    Kind kind = party.offer->kind;
    bool writes = kind == Kind::Write || kind == Kind::Call, isOperation = kind == Kind::Call || kind == Kind::Answer;
    bool hasOthers = any_of(rule.ends, [&](const Composition::Member &end) { return end.leaf != party.leaf; });
    if (!hasOthers && (!isOperation || isAlone))
      return writes ? pass(rule, party, std::nullopt, party.offer->message) : takeFromEnvironment(party, rule);
    if (!writes)
      return;
    bool isProvided = false;
    for (const Composition::Member &end : rule.ends) {
      if (end.leaf == party.leaf || !end.reads || !isFirstWith(end, rule.ends))
        continue;
      isProvided = true;
      for (const Offer &other : prospects[end.leaf].offers)
        if (other.label == end.label && other.kind == (isOperation ? Kind::Answer : Kind::Read))
          pass(rule, party, Party{end.leaf, &other}, party.offer->message);
    }
    if (isOperation && !isProvided)
      failAlone(party, /*isDoubtful=*/false);
  }

  static bool isFirstWith(const Composition::Member &member, ArrayRef<Composition::Member> all) {
    return &member == find_if(all, [&](const Composition::Member &other) {
      return other.leaf == member.leaf && other.label == member.label;
    });
  }

  /// "The environment … may send any [value] that fits both `c` and `x`" in `c?x`.
  std::vector<Datum> sentBy(const Type &type, const Type &other) {
    if (!inputs)
      return valuesOf(type, other, found.isPartial);
    Datum value = Datum::filled(type, Datum::Kind::Number);
    std::vector<Datum *> scalars;
    value.appendScalars(scalars);
    if (scalars.size() != inputs->size())
      return {};
    for (auto [scalar, number] : zip(scalars, *inputs))
      scalar->number = number;
    return convert(value, type) && convert(value, other) ? std::vector{value} : std::vector<Datum>();
  }

  void takeFromEnvironment(const Party &reader, const Rule &rule) {
    const Type &takes = *reader.offer->takes;
    for (const Datum &value : sentBy(rule.channel->isOperation() ? takes : file.typeOf(rule.channel->type), takes))
      pass(rule, std::nullopt, reader, value);
  }

  /// The environment stands in for the one that is missing. A writer that has failed needs a reader that is ready, but
  /// there is no value for it to be ready for.
  void pass(const Rule &rule, std::optional<Party> writer, std::optional<Party> reader, const Datum &message) {
    bool isUndefined = message.has(Datum::Kind::Undefined);
    Outcomes read;
    if (reader)
      read = finish(*reader, message);
    else if (writer->offer->gives && !isUndefined)
      for (Datum &result : sentBy(*writer->offer->gives, *writer->offer->gives))
        read.all.push_back({.state = 0, .result = std::move(result)});
    else
      read.all.push_back({.state = 0});
    if (isUndefined && read.all.empty() && read.isBlocked)
      read.all.push_back({.state = 0, .isDoubtful = true});
    for (Outcome &answer : read.all) {
      bool givesResult = (reader ? reader->offer : writer->offer)->gives != nullptr;
      Meeting meeting{
          &rule, isUndefined ? "undefined" : message.text(), {}, isUndefined && (read.isBlocked || read.mayWait)};
      if (!isUndefined && givesResult)
        meeting.value += (meeting.value.empty() ? "" : ".") + (answer.hasFailed ? "failed" : answer.result.text());
      Datum result = answer.hasFailed ? Datum() : answer.result;
      if (reader)
        meeting.parts.push_back({reader->leaf, reader->offer, answer});
      if (writer)
        reply(*writer, result, answer.hasFailed && givesResult, std::move(meeting));
      else
        join(std::move(meeting));
    }
  }

  /// Likewise, an operation that has failed has no result for its caller to wait for.
  void reply(const Party &writer, const Datum &result, bool lacksResult, Meeting meeting) {
    Outcomes written = finish(writer, result);
    meeting.isDoubtful |= lacksResult && (written.isBlocked || written.mayWait);
    if (lacksResult && written.all.empty())
      written.all.push_back({.state = 0});
    for (Outcome &outcome : written.all) {
      Meeting whole = meeting;
      whole.parts.insert(whole.parts.begin(), {writer.leaf, writer.offer, std::move(outcome)});
      join(std::move(whole));
    }
  }

  /// "A plain action synchronizes all components and processes that have it." "An FSP action with the name and indices
  /// of a channel joins every communication on that channel." "A process that names only `c[1]` takes no part in the
  /// communications of other values. If it has both `c[1]` and a plain `c`, the plain `c` matches the other values."
  void join(Meeting meeting, size_t next = 0) {
    ArrayRef<Composition::Member> joiners =
        meeting.rule ? ArrayRef(meeting.rule->joiners) : ArrayRef<Composition::Member>();
    for (; next < joiners.size(); ++next) {
      uint32_t leaf = joiners[next].leaf;
      auto has = [&](StringRef value, std::optional<StringRef> label) {
        return any_of(joiners, [&](const Composition::Member &member) {
          return member.leaf == leaf && member.value == value && label.value_or(member.label) == member.label;
        });
      };
      StringRef value = has(meeting.value, std::nullopt) ? StringRef(meeting.value) : "";
      if (!has(value, std::nullopt) ||
          any_of(meeting.parts, [&](const Meeting::Part &part) { return part.leaf == leaf; }))
        continue;
      for (const Offer &offer : prospects[leaf].offers)
        if (offer.kind == Kind::Action && has(value, offer.label))
          for (Outcome &outcome : finish({leaf, &offer}, {}).all) {
            Meeting longer = meeting;
            longer.parts.push_back({leaf, &offer, std::move(outcome)});
            join(std::move(longer), next + 1);
          }
      return;
    }
    found.all.push_back(std::move(meeting));
  }

  ArrayRef<Prospect> prospects;
  const Composition &composition;
  Definitions &file;
  bool isAlone;
  std::optional<ArrayRef<Rational>> inputs;
  Meetings found;
};

} // namespace

Meetings meet(ArrayRef<Prospect> prospects, const Composition &composition, Definitions &file, bool isAlone,
              std::optional<ArrayRef<Rational>> inputs) {
  return Matchmaker(prospects, composition, file, isAlone, inputs).run();
}

} // namespace tenon::reference
