//===- LinkDrafts.cpp - Infers a protocol for each link between parts -----===//

#include "LinkDrafts.h"

#include "LinkEnds.h"
#include "LinkFamilies.h"
#include "Localize.h"
#include "Protocols.h"
#include "Vacuity.h"

#include "tenon/Engines/AssumeGuarantee/ProjectedLts.h"
#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon {

namespace {

/// A definition with one argument list, lowered in isolation, and the copies that have these arguments.
struct IsolatedInstance {
  std::vector<size_t> copies;
  LeafNetwork network;
  DefinitionCopy isolatedCopy;
  std::vector<LinkEnd> linkEnds;
};

struct LinkOptions {
  bool mergesAllLinks =
      false; ///< True if all channels of a part get one common protocol, rather than one per neighbor.
  bool separatesInstances = false; ///< True if each instance of a definition gets its own protocols.
  BalanceLimits balanceLimits;
};

/// Which actions a guarantee mentions in addition to the protocols. Each level includes the one before.
enum class GuaranteeDetail { Nothing, ActionsOfGoal, Channels, Values };

class LinkDrafter {
public:
  LinkDrafter(SystemWithContracts given, ArrayRef<IsolatedInstance> instances, const Task &task, const Budget &budget)
      : contractSystem(std::move(given)), goalMonitor(contractSystem.goalMonitor),
        labels(*contractSystem.wholeSystem.network.table), task(task), budget(budget) {
    for (const IsolatedInstance &instance : instances)
      parts.push_back({&instance, instance.linkEnds});
  }

  /// Returns the drafted source, or nullopt if other options might succeed. An empty string means that protocols do not
  /// help.
  std::optional<std::string> run(const LinkOptions &options) {
    if (!createInitialProtocols(options) || !weakenUntilPremisesHold())
      return std::nullopt;
    if (any_of(parts, [&](const Part &part) { return isVacuous(part); }))
      return "";
    for (GuaranteeDetail detail :
         {GuaranteeDetail::Nothing, GuaranteeDetail::ActionsOfGoal, GuaranteeDetail::Channels, GuaranteeDetail::Values})
      if (provesGoal(detail)) {
        dropUnneededFacts(detail);
        return printContracts();
      }
    return std::nullopt;
  }

private:
  struct Part {
    const IsolatedInstance *isolatedInstance;
    std::vector<LinkEnd> ends;
    size_t firstProtocolIndex =
        0; ///< The index in `linkProtocols` of the protocol of `ends[0]`. Those of the other ends follow it.
    bool isFirstWithItsProtocols = false; ///< True if no earlier part shares these protocols.
    bool satisfiesProtocols = false;      ///< True if the part is known to satisfy its current protocols.
    LtsRef guarantee = {};
  };

  /// Creates a protocol that allows nothing for each end of each link. Returns false if the instances of a definition
  /// have different links, or if `separatesInstances` is set although no definition has several instances.
  bool createInitialProtocols(const LinkOptions &options) {
    StringMap<const Part *> firsts;
    for (Part &part : parts) {
      for (; options.mergesAllLinks && part.ends.size() > 1; part.ends.pop_back())
        append_range(part.ends.front(), part.ends.back());
      const Part &first =
          *firsts.try_emplace(part.isolatedInstance->isolatedCopy.instantiation.definition, &part).first->second;
      if (!llvm::equal(part.ends, first.ends, [](const LinkEnd &a, const LinkEnd &b) { return a.size() == b.size(); }))
        return false;
      part.isFirstWithItsProtocols = options.separatesInstances || &first == &part;
      part.firstProtocolIndex = part.isFirstWithItsProtocols ? linkProtocols.size() : first.firstProtocolIndex;
      for (const LinkEnd &end : part.isFirstWithItsProtocols ? part.ends : std::vector<LinkEnd>()) {
        std::vector<LinkChannel> channels;
        append_range(channels, map_range(end, [&](LabelId name) {
                       return LinkChannel{part.isolatedInstance->isolatedCopy.channels.find(name)};
                     }));
        linkProtocols.emplace_back(std::move(channels), options.balanceLimits);
      }
    }
    return !options.separatesInstances || firsts.size() < parts.size();
  }

  //===--------------------------------------------------------------------===//
  // Inferring the protocols
  //===--------------------------------------------------------------------===//

  std::optional<Clauses> clausesFor(const Part &part, const DefinitionCopy &copy, const LeafNetwork &whole,
                                    bool withGuarantee = false) const {
    Clauses clauses;
    for (auto [number, end] : enumerate(part.ends))
      if (!addLinkProtocol(clauses, linkProtocols[part.firstProtocolIndex + number], end, copy, whole, budget))
        return std::nullopt;
    if (withGuarantee)
      clauses.guarantees.push_back({"guarantee", part.guarantee});
    return toOptional(relabelClausesForSystem(clauses, copy, whole, budget));
  }

  bool weakenToAllow(const Part &part, size_t end, const DefinitionCopy &copy, const Trace &run) {
    for (Part &other : parts)
      other.satisfiesProtocols &= other.firstProtocolIndex != part.firstProtocolIndex;
    return linkProtocols[part.firstProtocolIndex + end].weakenToAllow(
        messagesThroughLinkEnd(part.ends[end], copy, run, labels));
  }

  /// Checks a part in isolation, and weakens a protocol that it violates. Returns false if weakening cannot help.
  bool checkPartOrWeaken(Part &part) {
    const IsolatedInstance &alone = *part.isolatedInstance;
    std::optional<Clauses> clauses = clausesFor(part, alone.isolatedCopy, alone.network);
    if (!clauses)
      return false;
    PremiseResult result = decidePremise(inductivePremise(alone.isolatedCopy, *clauses, alone.network), task, budget);
    part.satisfiesProtocols = result.verdict == Verdict::Holds;
    return part.satisfiesProtocols ||
           (result.violation && *result.violation->culprit < part.ends.size() &&
            weakenToAllow(part, *result.violation->culprit, alone.isolatedCopy, result.violation->trace));
  }

  PremiseResult decideFinalPremise(bool withGoal) {
    contractSystem.goalMonitor.lts =
        withGoal ? goalMonitor.lts : universalProperty(contractSystem.wholeSystem.network.table);
    contractSystem.obligations.clear();
    for (const Part &part : parts)
      for (size_t copy : part.isolatedInstance->copies) {
        std::optional<Clauses> clauses =
            clausesFor(part, contractSystem.copies[copy], contractSystem.wholeSystem, withGoal);
        if (!clauses)
          return {};
        contractSystem.obligations.push_back({0, copy, std::move(*clauses)});
      }
    return decidePremiseInGroups(contractSystem.finalPremise(), task, budget);
  }

  bool weakenAssumption(const SafetySearch::Finding &violation) {
    size_t end = *violation.culprit - size_t(1);
    for (const Part &part : parts)
      for (size_t copy : part.isolatedInstance->copies) {
        if (end < part.ends.size())
          return weakenToAllow(part, end, contractSystem.copies[copy], violation.trace);
        end -= part.ends.size();
      }
    return false;
  }

  /// Weakens the protocols until all premises hold, ignoring the goal. Further instances of a definition are checked
  /// last, because they seldom add behavior.
  bool weakenUntilPremisesHold() {
    for (Part &part : parts)
      part.satisfiesProtocols = false;
    while (true) {
      for (Part &part : parts)
        while (part.isFirstWithItsProtocols && !part.satisfiesProtocols)
          if (!checkPartOrWeaken(part))
            return false;
      if (PremiseResult result = decideFinalPremise(/*withGoal=*/false); result.verdict != Verdict::Holds) {
        if (!result.violation || !weakenAssumption(*result.violation))
          return false;
        continue;
      }
      if (!all_of(parts, [&](Part &part) { return part.satisfiesProtocols || checkPartOrWeaken(part); }))
        return false;
      if (all_of(parts, std::mem_fn(&Part::satisfiesProtocols)))
        return true;
    }
  }

  bool isVacuous(const Part &part) const {
    std::optional<Clauses> clauses =
        clausesFor(part, part.isolatedInstance->isolatedCopy, part.isolatedInstance->network);
    return !clauses ||
           !whyVacuous(part.isolatedInstance->isolatedCopy, *clauses, part.isolatedInstance->network, task, budget)
                .empty();
  }

  //===--------------------------------------------------------------------===//
  // Guarantees for the goal
  //===--------------------------------------------------------------------===//

  /// Returns the alphabet of a part's guarantee at this level of detail, as a map from each observed synchronization
  /// rule to its label in the guarantee.
  DenseMap<LabelId, LabelId> guaranteeLabelsByRule(const IsolatedInstance &alone, GuaranteeDetail detail) const {
    DenseSet<LabelId> watched;
    for (size_t copy : alone.copies)
      for (const auto &[rule, names] : contractSystem.copies[copy].localLabelsOfRule)
        if (detail != GuaranteeDetail::Nothing && goalMonitor.lts->alphabet().contains(rule))
          for (const SyncRuleLabel &name : names)
            watched.insert(name.label);
    DenseMap<LabelId, LabelId> letters;
    for (const auto &[rule, names] : alone.isolatedCopy.localLabelsOfRule)
      for (const SyncRuleLabel &name : names) {
        LabelId channel = alone.isolatedCopy.channels.channelOf(name.label);
        bool isLinked = detail >= GuaranteeDetail::Channels && alone.isolatedCopy.channelUses.contains(channel);
        if (alone.isolatedCopy.hasActionOrMessage(name.label) && (isLinked || watched.contains(name.label)))
          letters[rule] = detail == GuaranteeDetail::Values || watched.contains(name.label) ? name.label : channel;
      }
    return letters;
  }

  /// Returns the projected behavior of a part under its protocols, or null if that is too expensive to compute.
  LtsRef guaranteeOf(const Part &part, GuaranteeDetail detail) const {
    const IsolatedInstance &alone = *part.isolatedInstance;
    DenseMap<LabelId, LabelId> letters = guaranteeLabelsByRule(alone, detail);
    if (letters.empty())
      return universalProperty(alone.network.network.table);
    std::optional<Clauses> clauses = clausesFor(part, alone.isolatedCopy, alone.network);
    LtsRef product =
        clauses ? composedIfSmall(inductivePremise(alone.isolatedCopy, *clauses, alone.network).components, budget)
                : nullptr;
    if (!product)
      return nullptr;
    Lts named = mapLabels(
        *product, [&](LabelId rule, SmallVectorImpl<LabelId> &images) { images.push_back(letters.lookup(rule)); });
    std::optional<Lts> seen = projectedLts(named, named.alphabet(), tuning::MaxLinkProjectionTransitions, budget);
    if (!seen)
      return nullptr;
    // Always allow the actions that can violate an assumption, because such a step must not violate the guarantee too.
    std::set<Action> excused;
    for (const Component &assumption : clauses->assumptions)
      forEachErrorTransition(*assumption.lts, [&](StateId, LabelId rule) {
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
      LabelId channel = alone.isolatedCopy.channels.channelOf(label);
      return channel != label && seen->alphabet().contains(channel);
    };
    return std::make_shared<const Lts>(withoutSelfLoopLabels(lenient.build("guarantee"), refinesChannel));
  }

  bool provesGoal(GuaranteeDetail detail) {
    for (Part &part : parts)
      if (part.guarantee = guaranteeOf(part, detail); !part.guarantee)
        return false;
    return decideFinalPremise(/*withGoal=*/true).verdict == Verdict::Holds;
  }

  /// Removes from the protocols the candidate invariants (facts) that the proof does not need. Links whose protocols
  /// differ only in names and numbers drop a fact together, so that they can still be printed as one property.
  void dropUnneededFacts(GuaranteeDetail detail) {
    std::map<std::pair<std::vector<std::string>, size_t>, std::vector<size_t>> families;
    PathPart anyName("c");
    for (auto [number, link] : enumerate(linkProtocols)) {
      link.normalize();
      families[{patternOf(link, std::vector(link.channels.size(), LabelPath(anyName))).fixedPieces, link.facts.size()}]
          .push_back(number);
    }
    for (ArrayRef<size_t> family : make_second_range(families))
      for (size_t fact = 0; fact < linkProtocols[family.front()].facts.size(); ++fact) {
        std::pair before(linkProtocols, parts);
        for (size_t link : family)
          linkProtocols[link].facts[fact].isDropped = true;
        if (!weakenUntilPremisesHold() || !provesGoal(detail))
          std::tie(linkProtocols, parts) = std::move(before);
      }
  }

  std::optional<std::string> printContracts() const {
    const Model &model = task.lowering->theModel();
    ProtocolsByDefinition linked;
    DraftedContracts drafts;
    for (const Part &part : parts) {
      const DefinitionCopy &copy = part.isolatedInstance->isolatedCopy;
      InstanceProtocols instance{copy.instantiation.arguments, {}};
      for (auto [number, end] : enumerate(part.ends)) {
        auto names =
            map_range(end, [&](LabelId channel) { return labels.path(channelNameInProtocol(channel, copy, model)); });
        instance.linkPatterns.push_back(patternOf(linkProtocols[part.firstProtocolIndex + number], to_vector(names)));
      }
      linked[copy.instantiation.definition].push_back(std::move(instance));
      drafts[copy.instantiation.definition].push_back({copy.instantiation.arguments, part.guarantee, {}});
    }
    std::optional<DraftedProtocols> protocols = writeProtocols(linked, model);
    if (!protocols)
      return std::nullopt;
    return protocols->protocolsByDefinition.empty() ? "" : writeDrafts(drafts, model, *protocols);
  }

  SystemWithContracts contractSystem;
  Component goalMonitor;
  LabelTable &labels;
  const Task &task;
  const Budget &budget;
  std::vector<Part> parts;
  std::vector<LinkFacts> linkProtocols;
};

} // namespace

/// Lowers each distinct instance in isolation. Returns an empty list if that fails for any.
static std::vector<IsolatedInstance> lowerInstancesInIsolation(const SystemWithContracts &contractSystem,
                                                               Lowering &lowering) {
  std::vector<std::vector<LinkEnd>> ends = linkEndsOf(contractSystem.copies, contractSystem.wholeSystem);
  std::vector<IsolatedInstance> instances;
  StringMap<size_t> positions;
  for (auto [number, copy] : enumerate(contractSystem.copies)) {
    const SystemLeaf &border = copy.instantiation;
    auto [known, isNew] = positions.try_emplace(
        instanceName(border.definition, border.arguments, *lowering.theModel().labels), instances.size());
    if (isNew) {
      Lowered<LeafNetwork> alone = notLowered();
      if (errorToBool(isolatedLeafNetwork(border.definition, border.arguments, lowering).moveInto(alone)) || !alone)
        return {};
      DefinitionCopy itself = isolatedCopyOf(border.definition, border.arguments, *alone, lowering);
      instances.push_back({{}, std::move(*alone), std::move(itself), {}});
    }
    IsolatedInstance &instance = instances[known->second];
    instance.copies.push_back(number);
    if (isNew)
      instance.linkEnds = ends[number];
    for (const LinkEnd &end : instance.linkEnds)
      for (LabelId channel : end)
        if (!copy.channelUses.contains(channel) || !instance.isolatedCopy.channelUses.contains(channel))
          return {};
  }
  return instances;
}

std::string draftLinkProtocols(const SystemWithContracts &contractSystem, const EngineTable &engines,
                               Lowering &lowering) {
  Work workOfAttempt = std::max<Work>(tuning::MinProtocolAttemptWork,
                                      tuning::ProtocolAttemptWorkPerInstance * contractSystem.copies.size());
  constexpr BalanceLimits Balances[] = {{8, false}, {64, false}, {32, true}};
  std::vector<IsolatedInstance> instances = lowerInstancesInIsolation(contractSystem, lowering);
  size_t mostEnds = 0;
  for (const IsolatedInstance &instance : instances)
    mostEnds = std::max(mostEnds, instance.linkEnds.size());
  Task task{.aim = SafetyAim(), .lowering = &lowering, .engines = &engines};
  Budget all;
  all.inherit(lowering.theBudget());
  all.limitWork(tuning::MaxFullProtocolAttempts * workOfAttempt);
  for (bool joinsEnds : {false, true})
    for (BalanceLimits balances : Balances)
      for (bool byInstance : {false, true}) {
        if (mostEnds < (joinsEnds ? 2 : 1))
          return "";
        Budget share;
        share.inherit(all);
        share.limitWork(workOfAttempt);
        if (auto text = LinkDrafter(contractSystem, instances, task, share).run({joinsEnds, byInstance, balances}))
          return *text;
      }
  return "";
}

} // namespace tenon
