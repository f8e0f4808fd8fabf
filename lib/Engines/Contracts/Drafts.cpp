//===- Drafts.cpp - Contract synthesis ------------------------------------===//

#include "tenon/Engines/Contracts/Drafts.h"

#include "LinkDrafts.h"
#include "Localize.h"
#include "Replay.h"

#include "tenon/Engines/AssumeGuarantee/Verifier.h"
#include "tenon/Lower/LoadedModel.h"
#include "tenon/Support/Problem.h"
#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon {

namespace {

class ContractDrafter {
public:
  ContractDrafter(SystemWithContracts given, const EngineTable &engines, Lowering &lowering,
                  function_ref<bool(StringRef)> proves)
      : contractSystem(std::move(given)), engines(engines), lowering(lowering), budget(lowering.theBudget()),
        draftProvesGoal(proves) {}

  std::string run(const Answer &answer) {
    if (!contractSystem.obligations.empty()) {
      std::vector<size_t> opened = copiesWithWeakGuarantees();
      tryDraftsFromClaims(findClaimsByNWayRule(opened));
      if (bestDraft.empty())
        tryDraftsFromClaims(trivialClaimsOnSharedLabels(opened), /*onlyExact=*/true);
      return bestDraft;
    }
    if (protocolDraft = draftFromLinkProtocols(); !protocolDraft.empty() && draftProvesGoal(protocolDraft))
      bestDraft = protocolDraft;
    if (!hasShortDraft())
      tryDraftsFromClaims(claimsFromAssumptions(answer));
    for (bool byOperands : {false, true})
      if (!hasShortDraft() && (!byOperands || any_of(contractSystem.wholeSystem.system.leaves, outermostCompositeOf)) &&
          selectCopiesOfDefinitions(candidateDefinitions(byOperands)))
        tryDraftsFromClaims(findClaimsByNWayRule(copiesNeededByProof(answer)));
    for (bool byOperands : {true, false})
      if (bestDraft.empty() && selectCopiesOfDefinitions(candidateDefinitions(byOperands)))
        tryDraftsFromClaims(trivialClaimsOnSharedLabels(copiesNeededByProof(answer)), /*onlyExact=*/true);
    return bestDraft;
  }

  bool bestDraftUsesProtocols() const { return bestDraft == protocolDraft; }

  /// Drafts contracts that consist of one protocol for each link (the channels between two parts). Parts without
  /// channels get no contract.
  std::string draftFromLinkProtocols() {
    StringSet<> names = candidateDefinitions(/*ofOperands=*/false);
    for (const SystemLeaf &leaf : contractSystem.wholeSystem.system.leaves)
      if (!leaf.component || (leaf.component->reads.empty() && leaf.component->writes.empty()))
        names.erase(leaf.definition);
    return selectCopiesOfDefinitions(names) ? draftLinkProtocols(contractSystem, engines, lowering) : "";
  }

private:
  /// Returns true if the best draft fits on a screen, so that another search is not worthwhile.
  bool hasShortDraft() const {
    return !bestDraft.empty() && StringRef(bestDraft).count('\n') <= tuning::MaxLinesOfShortDraft;
  }

  void tryDraftsFromClaims(const std::optional<PartClaims> &claims, bool onlyExact = false) {
    for (bool exact : {false, true}) {
      if (!claims || (onlyExact && !exact))
        continue;
      std::string text =
          writeDrafts(contractsFromClaims(*claims, exact, contractSystem, engines, lowering), lowering.theModel());
      if (!text.empty() && !hasShortDraft() && (bestDraft.empty() || text.size() < bestDraft.size()) &&
          draftProvesGoal(text))
        bestDraft = std::move(text);
    }
  }

  //===--------------------------------------------------------------------===//
  // Which parts get contracts
  //===--------------------------------------------------------------------===//

  static const CompositeModel *outermostCompositeOf(const SystemLeaf &leaf) {
    for (const LabelOperation *operation : reverse(leaf.operations))
      if (operation->kind == LabelOperation::Kind::CompositeBoundary)
        return operation->composite;
    return nullptr;
  }

  StringSet<> candidateDefinitions(bool ofOperands) const {
    StringSet<> names;
    for (const SystemLeaf &leaf : contractSystem.wholeSystem.system.leaves)
      if (const CompositeModel *operand = outermostCompositeOf(leaf); operand && ofOperands)
        names.insert(operand->name.text);
      else if (!isBufferOrMemory(leaf) && !leaf.isProperty && leaf.kind != DefinitionKind::Constraint)
        names.insert(leaf.definition);
    return names;
  }

  /// Selects the instances of the `wanted` definitions as the parts that get contracts. Skips a definition whose
  /// instances share variables with other parts. Returns false if no instance is left.
  bool selectCopiesOfDefinitions(const StringSet<> &wanted) {
    StringSet<> fit;
    for (StringRef name : wanted.keys())
      if (!errorToBool(copiesOf({name}, contractSystem.wholeSystem, lowering).takeError()))
        fit.insert(name);
    return !errorToBool(copiesOf(fit, contractSystem.wholeSystem, lowering).moveInto(contractSystem.copies)) &&
           !contractSystem.copies.empty();
  }

  std::vector<size_t> copiesNeededByProof(const Answer &answer) const {
    auto isNeeded = [&](const Component &part) {
      return answer.componentsInProof.empty() || part.lts->hasError() ||
             is_contained(answer.componentsInProof, part.name);
    };
    std::vector<size_t> needed;
    for (auto [number, copy] : enumerate(contractSystem.copies))
      if (any_of(copy.componentsIn(contractSystem.wholeSystem), isNeeded))
        needed.push_back(number);
    return needed;
  }

  /// Returns the instances whose guarantees are too weak: the goal can only be proved if their actual behavior is added
  /// to the final premise.
  std::vector<size_t> copiesWithWeakGuarantees() const {
    std::vector<size_t> opened;
    while (true) {
      Network premise = withoutUnrelatedParts(contractSystem.finalPremise(opened));
      Budget share;
      initSearchBudget(share);
      PremiseResult result = decidePremise(premise, {.aim = SafetyAim(), .engines = &engines}, share);
      if (!result.violation)
        return opened;
      std::vector<size_t> more = copiesRefuting(result.violation->trace, premise, contractSystem, engines, budget);
      if (more.empty())
        return copiesNeededByProof({});
      // A contract belongs to a definition, so strengthen it for all copies of that definition.
      for (auto [number, copy] : enumerate(contractSystem.copies))
        if (copy.instantiation.definition == contractSystem.copies[more.front()].instantiation.definition)
          opened.push_back(number);
    }
  }

  //===--------------------------------------------------------------------===//
  // Claims
  //===--------------------------------------------------------------------===//

  void initSearchBudget(Budget &share) const {
    share.inherit(budget);
    share.limitWork(bestDraft.empty() ? tuning::MaxFirstDraftWork : tuning::MaxShorterDraftWork);
  }

  /// Relabels an assumption with the synchronization rules of the system; its `lock` may stand for the rule `lock#1`.
  /// Drops its transitions to ERROR, and actions that match no rule, such as those that stand for a side's ERROR.
  LtsRef relabelWithSyncRules(const Lts &claim) const {
    const LabelTable &labels = *contractSystem.wholeSystem.network.table, &own = *claim.alphabet().table();
    DenseMap<LabelId, SmallVector<LabelId, 1>> rules;
    for (LabelId rule : make_first_range(contractSystem.wholeSystem.topLevelLabelsOfRule)) {
      std::optional<LabelId> name = own.find(labels.parts(rule));
      if (!name || !claim.alphabet().contains(*name))
        name = own.find(labels.path(rule));
      if (name)
        rules[*name].push_back(rule);
    }
    LtsBuilder builder(contractSystem.wholeSystem.network.table); // The claim may use another label table.
    builder.reserveStates(claim.stateCount());
    for (Action action : claim.alphabet().actions())
      for (LabelId rule : rules.lookup(claim.alphabet().label(action))) {
        builder.addLabel(rule);
        for (StateId s = 0; s < claim.stateCount(); ++s)
          for (const Transition &t : claim.successors(s, action))
            if (t.target != ErrorState)
              builder.add(s, rule, t.target);
      }
    return std::make_shared<const Lts>(builder.build(claim.name()));
  }

  std::optional<PartClaims> claimsFromAssumptions(const Answer &answer) {
    StringSet<> named =
        answer.method == ruleName(Rule::NWay) ? candidateDefinitions(/*ofOperands=*/false) : StringSet<>();
    for (const AssumptionReport &assumption : answer.assumptions) {
      auto leaf = find_if(contractSystem.wholeSystem.system.leaves,
                          [&](const SystemLeaf &one) { return one.name == assumption.satisfyingPart; });
      named.insert(leaf == contractSystem.wholeSystem.system.leaves.end() ? definitionName(assumption.satisfyingPart)
                                                                          : StringRef(leaf->definition));
    }
    if (!selectCopiesOfDefinitions(named))
      return std::nullopt;
    PartClaims claims{std::vector<LtsRef>(contractSystem.copies.size()), {}};
    for (const AssumptionReport &assumption : answer.assumptions) {
      if (!assumption.lts)
        return std::nullopt;
      auto copy = find_if(contractSystem.copies, [&](const DefinitionCopy &one) {
        return one.name == assumption.satisfyingPart ||
               (one.leaves.size() == 1 &&
                contractSystem.wholeSystem.network.components[one.leaves.front()].name == assumption.satisfyingPart);
      });
      (copy == contractSystem.copies.end() ? claims.claimsAboutOtherParts.emplace_back()
                                           : claims.claimOfCopy[copy - contractSystem.copies.begin()]) =
          relabelWithSyncRules(*assumption.lts);
    }
    return claims;
  }

  /// Finds assumptions by the n-way circular rule. Its sides are the `opened` instances and the components of the final
  /// premise. Each side is named by its index.
  std::optional<PartClaims> findClaimsByNWayRule(ArrayRef<size_t> opened) const {
    Network rest = contractSystem.finalPremise(), network{rest.name, rest.table, {}, {}, {}};
    std::vector<Operand> sides;
    auto addSide = [&](const LtsRef &lts) {
      std::string name = std::to_string(sides.size());
      sides.push_back({name, {network.components.emplace_back(Component{name, lts})}});
    };
    for (size_t copy : opened) {
      LtsRef lts = composedIfSmall(contractSystem.copies[copy].componentsIn(contractSystem.wholeSystem), budget);
      if (!lts)
        return std::nullopt;
      addSide(lts);
    }
    for (const Component &part : drop_begin(rest.components))
      addSide(part.lts);
    // Add a side for the remaining copies, which may perform the property's other actions at any time.
    const Component &goalMonitor = rest.components.front();
    Alphabet known = network.rules();
    addSide(selfLoopAutomaton(goalMonitor.lts->alphabet(), [&](LabelId rule) { return !known.contains(rule); }));
    VerifyOptions options;
    options.rule = Rule::NWay;
    options.shortestTraceStates = 1;
    Budget share;
    initSearchBudget(share);
    std::optional<AssumeGuaranteeEvidence> proof =
        expectedToStdOptional(verify(network, sides, goalMonitor.name, goalMonitor.lts, options, share));
    if (!proof || proof->verdict != Verdict::Holds)
      return std::nullopt;
    PartClaims claims{std::vector<LtsRef>(contractSystem.copies.size()), {}};
    for (const AssumptionReport &assumption : proof->assumptions) {
      size_t side = std::stoul(assumption.satisfyingPart);
      (side < opened.size() ? claims.claimOfCopy[opened[side]] : claims.claimsAboutOtherParts.emplace_back()) =
          relabelWithSyncRules(*assumption.lts);
    }
    return claims;
  }

  /// Returns an LTS with one state, and a self-loop for each chosen rule.
  static LtsRef selfLoopAutomaton(const Alphabet &rules, function_ref<bool(LabelId)> isChosen) {
    LtsBuilder builder(rules.table());
    StateId only = builder.addState();
    for (LabelId rule : rules.labels())
      if (isChosen(rule))
        builder.add(only, rule, only);
    return std::make_shared<const Lts>(builder.build("others"));
  }

  /// Returns, for each `opened` instance, an automaton that allows everything. Only its alphabet matters: the
  /// synchronization rules that the instance shares with another opened one, or with the final premise.
  PartClaims trivialClaimsOnSharedLabels(ArrayRef<size_t> opened) const {
    Alphabet outer = contractSystem.finalPremise().rules();
    DenseMap<LabelId, unsigned> users;
    for (size_t copy : opened)
      for (LabelId rule : make_first_range(contractSystem.copies[copy].localLabelsOfRule))
        ++users[rule];
    PartClaims claims{std::vector<LtsRef>(contractSystem.copies.size()), {}};
    for (size_t copy : opened)
      claims.claimOfCopy[copy] =
          selfLoopAutomaton(networkWithRulesOf(contractSystem.wholeSystem.network,
                                               contractSystem.copies[copy].componentsIn(contractSystem.wholeSystem))
                                .rules(),
                            [&](LabelId rule) { return outer.contains(rule) || users[rule] > 1; });
    return claims;
  }

  SystemWithContracts contractSystem;
  const EngineTable &engines;
  Lowering &lowering;
  const Budget &budget;
  function_ref<bool(StringRef)> draftProvesGoal;
  std::string bestDraft, protocolDraft;
};

} // namespace

std::string draftProtocols(const Question &question, const EngineTable &engines, Lowering &lowering) {
  Lowered<SystemWithContracts> contractSystem = notLowered();
  if (errorToBool(systemWithContractsFor(question, lowering).moveInto(contractSystem)) || !contractSystem ||
      !contractSystem->obligations.empty())
    return "";
  return ContractDrafter(std::move(*contractSystem), engines, lowering, nullptr).draftFromLinkProtocols();
}

Expected<DraftedText> draftContracts(const Question &question, const Answer &answer, const EngineTable &engines,
                                     Lowering &lowering, function_ref<bool(StringRef)> proves) {
  Task task{.aim = SafetyAim(), .question = &question, .lowering = &lowering};
  const Engine &engine = *engines.findMethod(ContractsMethod)->engine;
  if (std::string obstacle = engine.whyUnsupported(task); !obstacle.empty())
    return problem(engine.refusalMessage(createStringError(obstacle)));
  Lowered<SystemWithContracts> contractSystem = notLowered();
  if (Error obstacle = systemWithContractsFor(question, lowering).moveInto(contractSystem))
    return problem(engine.refusalMessage(std::move(obstacle)));
  if (!contractSystem)
    return problem(contractSystem.error().isLimit() ? contractSystem.error().reason
                                                    : "the goal or a contract has an error");
  bool hasContracts = !contractSystem->obligations.empty();
  if (hasContracts && proves(""))
    return DraftedText();
  task.engines = &engines;
  for (const Obligation &one : contractSystem->obligations)
    if (const DefinitionCopy &copy = contractSystem->copies[one.copyIndex];
        decidePremiseCached(inductivePremise(copy, one.clauses, contractSystem->wholeSystem), task,
                            lowering.theBudget())
            .violation)
      return problem(copy.name + " breaks its contract, and a draft can only add further contracts; write the "
                                 "`assumes` that it lacks, or take all contracts out to have them drafted");
  ContractDrafter drafter(std::move(*contractSystem), engines, lowering, proves);
  if (std::string text = drafter.run(answer); !text.empty())
    return DraftedText{std::move(text), drafter.bestDraftUsesProtocols()};
  if (Budget::Limit limit = lowering.theBudget().exceeded(); limit != Budget::Limit::None)
    return problem(lowering.theBudget().describe(limit));
  return problem(hasContracts ? "none were found that complete those of the model" : "none were found that prove it");
}

} // namespace tenon
