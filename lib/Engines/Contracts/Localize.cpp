//===- Localize.cpp - From claims about copies to contracts of definitions -===//

#include "Localize.h"

#include "Vacuity.h"

#include "tenon/Core/Lts/ErrorTransform.h"
#include "tenon/Engines/AssumeGuarantee/ProjectedLts.h"
#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon {

LtsRef composedIfSmall(std::vector<Component> components, const Budget &budget) {
  if (components.size() <= 1)
    return components.empty() ? nullptr : components.front().lts;
  Network network = singleComponentNetwork(components.front().lts);
  network.components = std::move(components);
  Budget share;
  share.inherit(budget);
  share.setMaxStates(std::min(tuning::MaxDraftProductStates, budget.stateLimit()));
  std::optional<Lts> product = expectedToStdOptional(compose(network, share));
  return product ? std::make_shared<const Lts>(std::move(*product)) : nullptr;
}

/// Relabels an LTS from the system's synchronization rules to the labels of the instance's definition. Rules in which
/// the instance takes no part become silent.
static Lts withDefinitionLabels(const Lts &lts, const DefinitionCopy &copy, const LeafNetwork &whole) {
  return mapLabels(lts, [&](LabelId rule, SmallVectorImpl<LabelId> &images) {
    if (whole.failingRules.contains(rule))
      return;
    for (const SyncRuleLabel &name : copy.localLabelsOfRule.lookup(rule))
      images.push_back(copy.hasActionOrMessage(name.label)   ? name.label
                       : copy.actions.contains(name.channel) ? name.channel
                                                             : LabelTable::Tau);
    if (images.empty())
      images.push_back(LabelTable::Tau);
  });
}

static size_t stateCountOfDraft(const DraftedContract &draft) {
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
                  const SystemWithContracts &contractSystem, const EngineTable &engines, Lowering &lowering)
      : copies(copies), isolatedNetwork(alone), claims(claims), contractSystem(contractSystem),
        budget(lowering.theBudget()), task{.aim = SafetyAim(), .lowering = &lowering, .engines = &engines},
        isolatedCopy(isolatedCopyOf(instantiation().definition, instantiation().arguments, alone, lowering)) {}

  std::optional<DraftedContract> run(bool exact) {
    std::optional<DraftedContract> claimed = exact ? std::nullopt : draftCommonToAllCopies();
    if (claimed && stateCountOfDraft(*claimed) == 1)
      return claimed;
    // Prefer the projection of the definition's own behavior unless it is larger. It reads better than an assumption
    // from the SAT solver, which is arbitrary wherever the proof does not constrain it.
    std::optional<DraftedContract> own = draftByProjection();
    return own && (!claimed || stateCountOfDraft(*own) <= stateCountOfDraft(*claimed)) ? own : claimed;
  }

private:
  const SystemLeaf &instantiation() const { return contractSystem.copies[copies.front()].instantiation; }

  LtsRef minimizedClause(const Lts &lts) const {
    std::optional<Lts> minimal = projectedLts(lts, lts.alphabet(), tuning::MaxDraftProjectionTransitions, budget);
    return minimal ? std::make_shared<const Lts>(withoutSelfLoopLabels(*minimal)) : nullptr;
  }

  bool holdsNonVacuously(const DraftedContract &draft) const {
    if (!draft.guarantee || is_contained(draft.assumptions, nullptr))
      return false;
    Clauses clauses{{}, {{"guarantee", draft.guarantee}}};
    for (const LtsRef &assumption : draft.assumptions)
      clauses.assumptions.push_back({"assumption", assumption});
    Lowered<Clauses> placed = relabelClausesForSystem(clauses, isolatedCopy, isolatedNetwork, budget);
    return placed &&
           decidePremiseCached(inductivePremise(isolatedCopy, *placed, isolatedNetwork), task, budget).verdict ==
               Verdict::Holds &&
           whyVacuous(isolatedCopy, *placed, isolatedNetwork, task, budget).empty();
  }

  std::optional<DraftedContract> draftFromClaimsForCopy(size_t number) const {
    auto local = [&](const LtsRef &claim) {
      return claim ? minimizedClause(
                         withDefinitionLabels(*claim, contractSystem.copies[number], contractSystem.wholeSystem))
                   : universalProperty(isolatedNetwork.network.table);
    };
    DraftedContract draft{instantiation().arguments, local(claims.claimOfCopy[number]), {}};
    if (holdsNonVacuously(draft))
      return draft;
    // List the assumptions about the other instances cyclically, starting after this one, so that all instances in a
    // ring see their neighbors in the same order.
    std::vector<LtsRef> others = ArrayRef(claims.claimOfCopy).drop_front(number + 1);
    append_range(others, ArrayRef(claims.claimOfCopy).take_front(number));
    append_range(others, claims.claimsAboutOtherParts);
    for (const LtsRef &other : others)
      if (LtsRef assumption = local(other); assumption && !assumption->alphabet().empty())
        draft.assumptions.push_back(assumption);
    if (!holdsNonVacuously(draft))
      return std::nullopt;
    for (ptrdiff_t i = std::ssize(draft.assumptions); i-- > 0;) {
      DraftedContract fewer = draft;
      fewer.assumptions.erase(fewer.assumptions.begin() + i);
      if (holdsNonVacuously(fewer))
        draft = std::move(fewer);
    }
    return draft;
  }

  /// Derives a contract for each instance from the proof's assumptions (claims), and returns it if all are equal.
  /// Instances about which the proof assumes nothing are ignored if the contract has no assumptions.
  std::optional<DraftedContract> draftCommonToAllCopies() const {
    std::vector<size_t> claimed;
    copy_if(copies, std::back_inserter(claimed), [&](size_t copy) { return claims.claimOfCopy[copy] != nullptr; });
    std::optional<DraftedContract> common = draftFromClaimsForCopy(claimed.empty() ? copies.front() : claimed.front());
    if (!common)
      return std::nullopt;
    for (size_t copy : common->assumptions.empty() ? ArrayRef(claimed) : copies)
      if (std::optional<DraftedContract> own = draftFromClaimsForCopy(copy);
          !own || textOfDraft(*own) != textOfDraft(*common))
        return std::nullopt;
    return common;
  }

  Alphabet labelsUsedByProof() const {
    std::vector<LabelId> letters;
    ArrayRef<LtsRef> goalMonitor = contractSystem.goalMonitor.lts;
    for (const LtsRef &claim : concat<const LtsRef>(claims.claimOfCopy, claims.claimsAboutOtherParts, goalMonitor))
      for (LabelId rule : claim ? claim->alphabet().labels() : std::vector<LabelId>())
        for (size_t copy : copies)
          for (const SyncRuleLabel &name : contractSystem.copies[copy].localLabelsOfRule.lookup(rule))
            letters.insert(letters.end(), {name.label, name.channel});
    return {isolatedNetwork.network.table, std::move(letters)};
  }

  std::optional<DraftedContract> draftByProjection() const {
    LtsRef product = composedIfSmall(isolatedNetwork.network.components, budget);
    if (!product)
      return std::nullopt;
    // Add the values that the component never sends, since in isolation it has no labels for them.
    Alphabet letters = labelsUsedByProof();
    std::vector<LabelId> values = letters.labels();
    erase_if(values, [&](LabelId label) {
      return isolatedCopy.actions.contains(label) || !isolatedCopy.hasActionOrMessage(label);
    });
    auto unchanged = [](LabelId label, SmallVectorImpl<LabelId> &images) { images.push_back(label); };
    std::optional<Lts> seen =
        projectedLts(mapLabels(withDefinitionLabels(*product, isolatedCopy, isolatedNetwork), unchanged, values),
                     letters, tuning::MaxDraftProjectionTransitions, budget);
    if (!seen)
      return std::nullopt;
    LtsBuilder lenient(seen->alphabet());
    lenient.copy(*seen, [](StateId s, const Transition &t) { return t.target == ErrorState ? s : t.target; });
    DraftedContract draft{instantiation().arguments, minimizedClause(lenient.build(seen->name())), {}};
    if (seen->hasError())
      draft.assumptions.push_back(minimizedClause(withoutError(completedWithSink(*seen))));
    return holdsNonVacuously(draft) ? std::optional(draft) : std::nullopt;
  }

  ArrayRef<size_t> copies;
  const LeafNetwork &isolatedNetwork;
  const PartClaims &claims;
  const SystemWithContracts &contractSystem;
  const Budget &budget;
  Task task;
  DefinitionCopy isolatedCopy;
};

} // namespace

DraftedContracts contractsFromClaims(const PartClaims &claims, bool exact, const SystemWithContracts &contractSystem,
                                     const EngineTable &engines, Lowering &lowering) {
  MapVector<std::string, std::vector<size_t>, StringMap<unsigned>> instances;
  StringSet<> claimed, failed;
  for (auto [number, copy] : enumerate(contractSystem.copies)) {
    instances[instanceName(copy.instantiation.definition, copy.instantiation.arguments, *lowering.theModel().labels)]
        .push_back(number);
    if (claims.claimOfCopy[number] || contractSystem.obligations.empty())
      claimed.insert(copy.instantiation.definition);
  }
  DraftedContracts drafts;
  for (ArrayRef<size_t> copies : make_second_range(instances)) {
    const SystemLeaf &border = contractSystem.copies[copies.front()].instantiation;
    if (!claimed.contains(border.definition) || failed.contains(border.definition))
      continue;
    Lowered<LeafNetwork> alone = notLowered();
    consumeError(isolatedLeafNetwork(border.definition, border.arguments, lowering).moveInto(alone));
    if (auto draft = alone ? InstanceDrafter(copies, *alone, claims, contractSystem, engines, lowering).run(exact)
                           : std::nullopt)
      drafts[border.definition].push_back(std::move(*draft));
    else
      failed.insert(border.definition);
  }
  drafts.remove_if([&](const auto &draft) { return failed.contains(draft.first); });
  return drafts;
}

} // namespace tenon
