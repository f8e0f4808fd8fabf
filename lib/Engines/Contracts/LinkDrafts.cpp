//===- LinkDrafts.cpp - Infers a protocol for each link between parts -----===//

#include "LinkDrafts.h"

#include "LinkEnds.h"
#include "LinkFamilies.h"
#include "Localize.h"
#include "Protocols.h"
#include "Vacuity.h"

#include "tenon/Engines/AssumeGuarantee/ProjectedLts.h"

using namespace llvm;

namespace tenon {

namespace {

/// A definition with one argument list, lowered in isolation, and the copies that have these arguments.
struct IsolatedInstance {
  std::vector<size_t> copies;
  LeafNetwork network;
  Copy itself;
  std::vector<LinkEnd> ends;
};

struct LinkOptions {
  bool joinsEnds = false; ///< True if all channels of a part get one common protocol, rather than one per neighbor.
  bool byInstance = false; ///< True if each instance of a definition gets its own protocols.
  BalanceLimits balances;
};

/// Which actions a guarantee mentions in addition to the protocols. Each level includes the one before.
enum class GuaranteeDetail { Nothing, ActionsOfGoal, Channels, Values };

class LinkDrafter {
public:
  LinkDrafter(SystemWithContracts given, ArrayRef<IsolatedInstance> instances, const Task &task, const Budget &budget)
      : argument(std::move(given)), goal(argument.goalMonitor), labels(*argument.whole.network.table), task(task),
        budget(budget) {
    for (const IsolatedInstance &instance : instances)
      parts.push_back({&instance, instance.ends});
  }

  /// Returns the drafted source, or nullopt if other options might succeed. An empty string means that protocols do not
  /// help.
  std::optional<std::string> run(const LinkOptions &options) {
    if (!makeLinks(options) || !settle())
      return std::nullopt;
    if (any_of(parts, [&](const Part &part) { return isVacuous(part); }))
      return "";
    for (GuaranteeDetail detail :
         {GuaranteeDetail::Nothing, GuaranteeDetail::ActionsOfGoal, GuaranteeDetail::Channels, GuaranteeDetail::Values})
      if (provesGoal(detail)) {
        prune(detail);
        return text();
      }
    return std::nullopt;
  }

private:
  struct Part {
    const IsolatedInstance *alone;
    std::vector<LinkEnd> ends;
    size_t firstLink = 0; ///< The index in `linkProtocols` of the protocol of `ends[0]`. Those of the other ends follow it.
    bool isFirst = false; ///< True if no earlier part shares these protocols.
    bool isKept = false;  ///< True if the part is known to satisfy its current protocols.
    LtsRef guarantee = {};
  };

  /// Creates a protocol that allows nothing for each end of each link. Returns false if the instances of a definition have
  /// different links, or if `separatesInstances` is set although no definition has several instances.
  bool makeLinks(const LinkOptions &options) {
    StringMap<const Part *> firsts;
    for (Part &part : parts) {
      for (; options.joinsEnds && part.ends.size() > 1; part.ends.pop_back())
        append_range(part.ends.front(), part.ends.back());
      const Part &first = *firsts.try_emplace(part.alone->itself.border.definition, &part).first->second;
      if (!llvm::equal(part.ends, first.ends, [](const LinkEnd &a, const LinkEnd &b) { return a.size() == b.size(); }))
        return false;
      part.isFirst = options.byInstance || &first == &part;
      part.firstLink = part.isFirst ? links.size() : first.firstLink;
      for (const LinkEnd &end : part.isFirst ? part.ends : std::vector<LinkEnd>()) {
        std::vector<LinkChannel> channels;
        append_range(channels,
                     map_range(end, [&](LabelId name) { return LinkChannel{part.alone->itself.channels.find(name)}; }));
        links.emplace_back(std::move(channels), options.balances);
      }
    }
    return !options.byInstance || firsts.size() < parts.size();
  }

  //===--------------------------------------------------------------------===//
  // Inferring the protocols
  //===--------------------------------------------------------------------===//

  std::optional<Clauses> clausesFor(const Part &part, const Copy &copy, const LeafNetwork &whole,
                                    bool withGuarantee = false) const {
    Clauses clauses;
    for (auto [number, end] : enumerate(part.ends))
      if (!addLinkProtocol(clauses, links[part.firstLink + number], end, copy, whole, budget))
        return std::nullopt;
    if (withGuarantee)
      clauses.guarantees.push_back({"guarantee", part.guarantee});
    return toOptional(clausesInSystem(clauses, copy, whole, budget));
  }

  bool weakenToAllow(const Part &part, size_t end, const Copy &copy, const Trace &run) {
    for (Part &other : parts)
      other.isKept &= other.firstLink != part.firstLink;
    return links[part.firstLink + end].weakenToAllow(messagesAt(part.ends[end], copy, run, labels));
  }

  /// Checks a part in isolation, and weakens a protocol that it violates. Returns false if weakening cannot help.
  bool check(Part &part) {
    const IsolatedInstance &alone = *part.alone;
    std::optional<Clauses> clauses = clausesFor(part, alone.itself, alone.network);
    if (!clauses)
      return false;
    PremiseResult result = decidePremise(inductivePremise(alone.itself, *clauses, alone.network), task, budget);
    part.isKept = result.verdict == Verdict::Holds;
    return part.isKept || (result.violation && *result.violation->culprit < part.ends.size() &&
                           weakenToAllow(part, *result.violation->culprit, alone.itself, result.violation->trace));
  }

  PremiseResult conclude(bool withGoal) {
    argument.goalMonitor.lts = withGoal ? goal.lts : universalProperty(argument.whole.network.table);
    argument.obligations.clear();
    for (const Part &part : parts)
      for (size_t copy : part.alone->copies) {
        std::optional<Clauses> clauses = clausesFor(part, argument.copies[copy], argument.whole, withGoal);
        if (!clauses)
          return {};
        argument.obligations.push_back({0, copy, std::move(*clauses)});
      }
    return decidePremiseInGroups(argument.finalPremise(), task, budget);
  }

  bool weakenAssumption(const SafetySearch::Finding &violation) {
    size_t end = *violation.culprit - size_t(1);
    for (const Part &part : parts)
      for (size_t copy : part.alone->copies) {
        if (end < part.ends.size())
          return weakenToAllow(part, end, argument.copies[copy], violation.trace);
        end -= part.ends.size();
      }
    return false;
  }

  /// Weakens the protocols until all premises hold, ignoring the goal. Further instances of a definition are checked
  /// last, because they seldom add behavior.
  bool settle() {
    for (Part &part : parts)
      part.isKept = false;
    while (true) {
      for (Part &part : parts)
        while (part.isFirst && !part.isKept)
          if (!check(part))
            return false;
      if (PremiseResult result = conclude(/*withGoal=*/false); result.verdict != Verdict::Holds) {
        if (!result.violation || !weakenAssumption(*result.violation))
          return false;
        continue;
      }
      if (!all_of(parts, [&](Part &part) { return part.isKept || check(part); }))
        return false;
      if (all_of(parts, std::mem_fn(&Part::isKept)))
        return true;
    }
  }

  bool isVacuous(const Part &part) const {
    std::optional<Clauses> clauses = clausesFor(part, part.alone->itself, part.alone->network);
    return !clauses || !whyVacuous(part.alone->itself, *clauses, part.alone->network, task, budget).empty();
  }

  //===--------------------------------------------------------------------===//
  // Guarantees for the goal
  //===--------------------------------------------------------------------===//

  /// Returns the alphabet of a part's guarantee at this level of detail, as a map from each observed synchronization rule to
  /// its label in the guarantee.
  DenseMap<LabelId, LabelId> lettersOf(const IsolatedInstance &alone, GuaranteeDetail detail) const {
    DenseSet<LabelId> watched;
    for (size_t copy : alone.copies)
      for (const auto &[rule, names] : argument.copies[copy].names)
        if (detail != GuaranteeDetail::Nothing && goal.lts->alphabet().contains(rule))
          for (const RuleName &name : names)
            watched.insert(name.label);
    DenseMap<LabelId, LabelId> letters;
    for (const auto &[rule, names] : alone.itself.names)
      for (const RuleName &name : names) {
        LabelId channel = alone.itself.channels.channelOf(name.label);
        bool isLinked = detail >= GuaranteeDetail::Channels && alone.itself.uses.contains(channel);
        if (alone.itself.has(name.label) && (isLinked || watched.contains(name.label)))
          letters[rule] = detail == GuaranteeDetail::Values || watched.contains(name.label) ? name.label : channel;
      }
    return letters;
  }

  /// Returns the projected behavior of a part under its protocols, or null if that is too expensive to compute.
  LtsRef guaranteeOf(const Part &part, GuaranteeDetail detail) const {
    constexpr uint64_t WorkOfProjection = 1'000'000;
    const IsolatedInstance &alone = *part.alone;
    DenseMap<LabelId, LabelId> letters = lettersOf(alone, detail);
    if (letters.empty())
      return universalProperty(alone.network.network.table);
    std::optional<Clauses> clauses = clausesFor(part, alone.itself, alone.network);
    LtsRef product =
        clauses ? composedIfSmall(inductivePremise(alone.itself, *clauses, alone.network).components, budget) : nullptr;
    if (!product)
      return nullptr;
    Lts named = mapLabels(
        *product, [&](LabelId rule, SmallVectorImpl<LabelId> &images) { images.push_back(letters.lookup(rule)); });
    std::optional<Lts> seen = projectedLts(named, named.alphabet(), WorkOfProjection, budget);
    if (!seen)
      return nullptr;
    // Always allow the actions that can violate an assumption, because such a step must not violate the guarantee too.
    std::set<Action> excused;
    for (const Component &assumption : clauses->assumptions)
      forEachError(*assumption.lts, [&](StateId, LabelId rule) {
        if (letters.contains(rule))
          excused.insert(*seen->alphabet().find(letters.at(rule)));
      });
    LtsBuilder lenient(seen->alphabet());
    lenient.copy(*seen);
    for (StateId s = 0; s < seen->stateCount(); ++s)
      for (Action action : excused)
        if (seen->successors(s, action).empty())
          lenient.addAction(s, action, s);
    auto refinesChannel = [&](LabelId label) {
      LabelId channel = alone.itself.channels.channelOf(label);
      return channel != label && seen->alphabet().contains(channel);
    };
    return std::make_shared<const Lts>(withoutSelfLoopLabels(lenient.build("guarantee"), refinesChannel));
  }

  bool provesGoal(GuaranteeDetail detail) {
    for (Part &part : parts)
      if (part.guarantee = guaranteeOf(part, detail); !part.guarantee)
        return false;
    return conclude(/*withGoal=*/true).verdict == Verdict::Holds;
  }

  /// Removes from the protocols the candidate invariants (facts) that the proof does not need. Links whose protocols differ
  /// only in names and numbers drop a fact together, so that they can still be printed as one property.
  void prune(GuaranteeDetail detail) {
    std::map<std::pair<std::vector<std::string>, size_t>, std::vector<size_t>> families;
    PathPart anyName("c");
    for (auto [number, link] : enumerate(links)) {
      link.normalize();
      families[{patternOf(link, std::vector(link.channels.size(), LabelPath(anyName))).fixedPieces, link.facts.size()}]
          .push_back(number);
    }
    for (ArrayRef<size_t> family : make_second_range(families))
      for (size_t fact = 0; fact < links[family.front()].facts.size(); ++fact) {
        std::pair before(links, parts);
        for (size_t link : family)
          links[link].facts[fact].isDropped = true;
        if (!settle() || !provesGoal(detail))
          std::tie(links, parts) = std::move(before);
      }
  }

  std::optional<std::string> text() const {
    const Model &model = task.lowering->theModel();
    LinkedDefinitions linked;
    DraftedContracts drafts;
    for (const Part &part : parts) {
      const Copy &copy = part.alone->itself;
      LinkedInstance instance{copy.border.arguments, {}};
      for (auto [number, end] : enumerate(part.ends)) {
        auto names = map_range(end, [&](LabelId channel) { return labels.path(nameOnLink(channel, copy, model)); });
        instance.links.push_back(patternOf(links[part.firstLink + number], to_vector(names)));
      }
      linked[copy.border.definition].push_back(std::move(instance));
      drafts[copy.border.definition].push_back({copy.border.arguments, part.guarantee, {}});
    }
    std::optional<DraftedProtocols> protocols = writeProtocols(linked, model);
    if (!protocols)
      return std::nullopt;
    return protocols->followed.empty() ? "" : writeDrafts(drafts, model, *protocols);
  }

  SystemWithContracts argument;
  Component goal;
  LabelTable &labels;
  const Task &task;
  const Budget &budget;
  std::vector<Part> parts;
  std::vector<LinkFacts> links;
};

} // namespace

/// Lowers each distinct instance in isolation. Returns an empty list if that fails for any.
static std::vector<IsolatedInstance> instancesAlone(const SystemWithContracts &argument, Lowering &lowering) {
  std::vector<std::vector<LinkEnd>> ends = linkEndsOf(argument.copies, argument.whole);
  std::vector<IsolatedInstance> instances;
  StringMap<size_t> positions;
  for (auto [number, copy] : enumerate(argument.copies)) {
    const SystemLeaf &border = copy.border;
    auto [known, isNew] = positions.try_emplace(
        instanceName(border.definition, border.arguments, *lowering.theModel().labels), instances.size());
    if (isNew) {
      Lowered<LeafNetwork> alone = notLowered();
      if (errorToBool(isolatedLeafNetwork(border.definition, border.arguments, lowering).moveInto(alone)) || !alone)
        return {};
      Copy itself = isolatedCopyOf(border.definition, border.arguments, *alone, lowering);
      instances.push_back({{}, std::move(*alone), std::move(itself), {}});
    }
    IsolatedInstance &instance = instances[known->second];
    instance.copies.push_back(number);
    if (isNew)
      instance.ends = ends[number];
    for (const LinkEnd &end : instance.ends)
      for (LabelId channel : end)
        if (!copy.uses.contains(channel) || !instance.itself.uses.contains(channel))
          return {};
  }
  return instances;
}

std::string draftLinks(const SystemWithContracts &argument, const EngineTable &engines, Lowering &lowering) {
  constexpr Work LeastWork = 1'500 * WorkPerMillisecond, WorkPerCopy = 50 * WorkPerMillisecond, FullAttempts = 3;
  Work workOfAttempt = std::max<Work>(LeastWork, WorkPerCopy * argument.copies.size());
  constexpr BalanceLimits Balances[] = {{8, false}, {64, false}, {32, true}};
  std::vector<IsolatedInstance> instances = instancesAlone(argument, lowering);
  size_t mostEnds = 0;
  for (const IsolatedInstance &instance : instances)
    mostEnds = std::max(mostEnds, instance.ends.size());
  Task task{.aim = SafetyAim(), .lowering = &lowering, .engines = &engines};
  Budget all;
  all.inherit(lowering.theBudget());
  all.limitWork(FullAttempts * workOfAttempt);
  for (bool joinsEnds : {false, true})
    for (BalanceLimits balances : Balances)
      for (bool byInstance : {false, true}) {
        if (mostEnds < (joinsEnds ? 2 : 1))
          return "";
        Budget share;
        share.inherit(all);
        share.limitWork(workOfAttempt);
        if (auto text = LinkDrafter(argument, instances, task, share).run({joinsEnds, byInstance, balances}))
          return *text;
      }
  return "";
}

} // namespace tenon
