//===- Localize.cpp - From claims about copies to contracts of definitions -===//

#include "Localize.h"

#include "Vacuity.h"

#include "tenon/Core/Lts/ErrorTransform.h"
#include "tenon/Engines/AssumeGuarantee/ProjectedLts.h"

using namespace llvm;

namespace tenon {

LtsRef composedIfSmall(std::vector<Component> components, const Budget &budget) {
  constexpr uint64_t MaxComposedStates = 200'000;
  if (components.size() <= 1)
    return components.empty() ? nullptr : components.front().lts;
  Network network = networkOfOne(components.front().lts);
  network.components = std::move(components);
  Budget share;
  share.inherit(budget);
  share.setMaxStates(std::min(MaxComposedStates, budget.stateLimit()));
  std::optional<Lts> product = expectedToStdOptional(compose(network, share));
  return product ? std::make_shared<const Lts>(std::move(*product)) : nullptr;
}

/// Relabels an LTS from the system's synchronization rules to the labels of the instance's definition. Rules in which the
/// instance takes no part become silent.
static Lts withOwnNames(const Lts &lts, const Copy &copy, const LeafNetwork &whole) {
  return mapLabels(lts, [&](LabelId rule, SmallVectorImpl<LabelId> &images) {
    if (whole.failingRules.contains(rule))
      return;
    for (const RuleName &name : copy.names.lookup(rule))
      images.push_back(copy.has(name.label)                  ? name.label
                       : copy.actions.contains(name.channel) ? name.channel
                                                             : LabelTable::Tau);
    if (images.empty())
      images.push_back(LabelTable::Tau);
  });
}

static size_t sizeOfDraft(const DraftedContract &draft) {
  size_t states = draft.guarantee->stateCount();
  for (const LtsRef &assumption : draft.assumptions)
    states += assumption->stateCount();
  return states;
}

static std::string textOfDraft(const DraftedContract &draft) {
  std::string text = propertyText(*draft.guarantee, "G");
  for (const LtsRef &assumption : draft.assumptions)
    text += propertyText(*assumption, "A");
  return text;
}

namespace {

/// Drafts the contract of one definition with one list of arguments.
class InstanceDrafter {
public:
  InstanceDrafter(ArrayRef<size_t> copies, const LeafNetwork &alone, const PartClaims &claims,
                  const SystemWithContracts &argument, const EngineTable &engines, Lowering &lowering)
      : copies(copies), alone(alone), claims(claims), argument(argument),
        budget(lowering.theBudget()), task{.aim = SafetyAim(), .lowering = &lowering, .engines = &engines},
        itself(isolatedCopyOf(border().definition, border().arguments, alone, lowering)) {}

  std::optional<DraftedContract> run(bool exact) {
    std::optional<DraftedContract> claimed = exact ? std::nullopt : commonClaim();
    if (claimed && sizeOfDraft(*claimed) == 1)
      return claimed;
    // Prefer the projection of the definition's own behavior unless it is larger. It reads better than an assumption from the
    // SAT solver, which is arbitrary wherever the proof does not constrain it.
    std::optional<DraftedContract> own = projection();
    return own && (!claimed || sizeOfDraft(*own) <= sizeOfDraft(*claimed)) ? own : claimed;
  }

private:
  static constexpr uint64_t ProjectionWork = 5'000'000;

  const SystemLeaf &border() const { return argument.copies[copies.front()].border; }

  LtsRef smallest(const Lts &lts) const {
    std::optional<Lts> minimal = projectedLts(lts, lts.alphabet(), ProjectionWork, budget);
    return minimal ? std::make_shared<const Lts>(withoutSelfLoopLabels(*minimal)) : nullptr;
  }

  bool holds(const DraftedContract &draft) const {
    if (!draft.guarantee || is_contained(draft.assumptions, nullptr))
      return false;
    Clauses clauses{{}, {{"guarantee", draft.guarantee}}};
    for (const LtsRef &assumption : draft.assumptions)
      clauses.assumptions.push_back({"assumption", assumption});
    Lowered<Clauses> placed = clausesInSystem(clauses, itself, alone, budget);
    return placed &&
           decidePremiseCached(inductivePremise(itself, *placed, alone), task, budget).verdict == Verdict::Holds &&
           whyVacuous(itself, *placed, alone, task, budget).empty();
  }

  std::optional<DraftedContract> claimAbout(size_t number) const {
    auto local = [&](const LtsRef &claim) {
      return claim ? smallest(withOwnNames(*claim, argument.copies[number], argument.whole))
                   : universalProperty(alone.network.table);
    };
    DraftedContract draft{border().arguments, local(claims.copyClaims[number]), {}};
    if (holds(draft))
      return draft;
    // List the assumptions about the other instances cyclically, starting after this one, so that all instances in a ring see
    // their neighbors in the same order.
    std::vector<LtsRef> others = ArrayRef(claims.copyClaims).drop_front(number + 1);
    append_range(others, ArrayRef(claims.copyClaims).take_front(number));
    append_range(others, claims.otherClaims);
    for (const LtsRef &other : others)
      if (LtsRef assumption = local(other); assumption && !assumption->alphabet().empty())
        draft.assumptions.push_back(assumption);
    if (!holds(draft))
      return std::nullopt;
    for (ptrdiff_t i = std::ssize(draft.assumptions); i-- > 0;) {
      DraftedContract fewer = draft;
      fewer.assumptions.erase(fewer.assumptions.begin() + i);
      if (holds(fewer))
        draft = std::move(fewer);
    }
    return draft;
  }

  /// Derives a contract for each instance from the proof's assumptions (claims), and returns it if all are equal. Instances
  /// about which the proof assumes nothing are ignored if the contract has no assumptions.
  std::optional<DraftedContract> commonClaim() const {
    std::vector<size_t> claimed;
    copy_if(copies, std::back_inserter(claimed), [&](size_t copy) { return claims.copyClaims[copy] != nullptr; });
    std::optional<DraftedContract> common = claimAbout(claimed.empty() ? copies.front() : claimed.front());
    if (!common)
      return std::nullopt;
    for (size_t copy : common->assumptions.empty() ? ArrayRef(claimed) : copies)
      if (std::optional<DraftedContract> own = claimAbout(copy); !own || textOfDraft(*own) != textOfDraft(*common))
        return std::nullopt;
    return common;
  }

  Alphabet lettersOfProof() const {
    std::vector<LabelId> letters;
    ArrayRef<LtsRef> goalMonitor = argument.goalMonitor.lts;
    for (const LtsRef &claim : concat<const LtsRef>(claims.copyClaims, claims.otherClaims, goalMonitor))
      for (LabelId rule : claim ? claim->alphabet().labels() : std::vector<LabelId>())
        for (size_t copy : copies)
          for (const RuleName &name : argument.copies[copy].names.lookup(rule))
            letters.insert(letters.end(), {name.label, name.channel});
    return {alone.network.table, std::move(letters)};
  }

  std::optional<DraftedContract> projection() const {
    LtsRef product = composedIfSmall(alone.network.components, budget);
    if (!product)
      return std::nullopt;
    // Add the values that the component never sends, since in isolation it has no labels for them.
    Alphabet letters = lettersOfProof();
    std::vector<LabelId> values = letters.labels();
    erase_if(values, [&](LabelId label) { return itself.actions.contains(label) || !itself.has(label); });
    auto unchanged = [](LabelId label, SmallVectorImpl<LabelId> &images) { images.push_back(label); };
    std::optional<Lts> seen = projectedLts(mapLabels(withOwnNames(*product, itself, alone), unchanged, values), letters,
                                           ProjectionWork, budget);
    if (!seen)
      return std::nullopt;
    LtsBuilder lenient(seen->alphabet());
    lenient.copy(*seen, [](StateId s, const Transition &t) { return t.target == ErrorState ? s : t.target; });
    DraftedContract draft{border().arguments, smallest(lenient.build(seen->name())), {}};
    if (seen->hasError())
      draft.assumptions.push_back(smallest(withoutError(completedWithSink(*seen))));
    return holds(draft) ? std::optional(draft) : std::nullopt;
  }

  ArrayRef<size_t> copies;
  const LeafNetwork &alone;
  const PartClaims &claims;
  const SystemWithContracts &argument;
  const Budget &budget;
  Task task;
  Copy itself;
};

} // namespace

DraftedContracts contractsFromClaims(const PartClaims &claims, bool exact, const SystemWithContracts &argument,
                                     const EngineTable &engines, Lowering &lowering) {
  MapVector<std::string, std::vector<size_t>, StringMap<unsigned>> instances;
  StringSet<> claimed, failed;
  for (auto [number, copy] : enumerate(argument.copies)) {
    instances[instanceName(copy.border.definition, copy.border.arguments, *lowering.theModel().labels)].push_back(
        number);
    if (claims.copyClaims[number] || argument.obligations.empty())
      claimed.insert(copy.border.definition);
  }
  DraftedContracts drafts;
  for (ArrayRef<size_t> copies : make_second_range(instances)) {
    const SystemLeaf &border = argument.copies[copies.front()].border;
    if (!claimed.contains(border.definition) || failed.contains(border.definition))
      continue;
    Lowered<LeafNetwork> alone = notLowered();
    consumeError(isolatedLeafNetwork(border.definition, border.arguments, lowering).moveInto(alone));
    if (auto draft =
            alone ? InstanceDrafter(copies, *alone, claims, argument, engines, lowering).run(exact) : std::nullopt)
      drafts[border.definition].push_back(std::move(*draft));
    else
      failed.insert(border.definition);
  }
  drafts.remove_if([&](const auto &draft) { return failed.contains(draft.first); });
  return drafts;
}

} // namespace tenon
