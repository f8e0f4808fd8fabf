//===- Drafts.cpp - Contract synthesis ------------------------------------===//

#include "tenon/Engines/Contracts/Drafts.h"

#include "LinkDrafts.h"
#include "Localize.h"
#include "Replay.h"

#include "tenon/Engines/AssumeGuarantee/Verifier.h"
#include "tenon/Lower/LoadedModel.h"
#include "tenon/Support/Problem.h"

using namespace llvm;

namespace tenon {

namespace {

class Drafter {
public:
  Drafter(SystemWithContracts given, const EngineTable &engines, Lowering &lowering,
          function_ref<bool(StringRef)> proves)
      : argument(std::move(given)), engines(engines), lowering(lowering), budget(lowering.theBudget()), proves(proves) {
  }

  std::string run(const Answer &answer) {
    if (!argument.obligations.empty()) {
      std::vector<size_t> opened = tooWeak();
      offer(solve(opened));
      if (best.empty())
        offer(interfacesOf(opened), /*onlyExact=*/true);
      return best;
    }
    if (protocols = byLinks(); !protocols.empty() && proves(protocols))
      best = protocols;
    if (!isGood())
      offer(claimsOf(answer));
    for (bool byOperands : {false, true})
      if (!isGood() && (!byOperands || any_of(argument.whole.system.leaves, outermostOf)) &&
          choose(definitions(byOperands)))
        offer(solve(neededBy(answer)));
    for (bool byOperands : {true, false})
      if (best.empty() && choose(definitions(byOperands)))
        offer(interfacesOf(neededBy(answer)), /*onlyExact=*/true);
    return best;
  }

  bool hasProtocols() const { return best == protocols; }

  /// Drafts contracts that consist of one protocol for each link (the channels between two parts). Parts without channels
  /// get no contract.
  std::string byLinks() {
    StringSet<> names = definitions(/*ofOperands=*/false);
    for (const SystemLeaf &leaf : argument.whole.system.leaves)
      if (!leaf.component || (leaf.component->reads.empty() && leaf.component->writes.empty()))
        names.erase(leaf.definition);
    return choose(names) ? draftLinks(argument, engines, lowering) : "";
  }

private:
  /// Returns true if the best draft fits on a screen, so that another search is not worthwhile.
  bool isGood() const {
    constexpr size_t Screen = 24;
    return !best.empty() && StringRef(best).count('\n') <= Screen;
  }

  void offer(const std::optional<PartClaims> &claims, bool onlyExact = false) {
    for (bool exact : {false, true}) {
      if (!claims || (onlyExact && !exact))
        continue;
      std::string text =
          writeDrafts(contractsFromClaims(*claims, exact, argument, engines, lowering), lowering.theModel());
      if (!text.empty() && !isGood() && (best.empty() || text.size() < best.size()) && proves(text))
        best = std::move(text);
    }
  }

  //===--------------------------------------------------------------------===//
  // Which parts get contracts
  //===--------------------------------------------------------------------===//

  static const CompositeModel *outermostOf(const SystemLeaf &leaf) {
    for (const LabelOperation *operation : reverse(leaf.operations))
      if (operation->kind == LabelOperation::Kind::Enclose)
        return operation->composite;
    return nullptr;
  }

  StringSet<> definitions(bool ofOperands) const {
    StringSet<> names;
    for (const SystemLeaf &leaf : argument.whole.system.leaves)
      if (const CompositeModel *operand = outermostOf(leaf); operand && ofOperands)
        names.insert(operand->name.text);
      else if (!isBufferOrMemory(leaf) && !leaf.isProperty && leaf.kind != DefinitionKind::Constraint)
        names.insert(leaf.definition);
    return names;
  }

  /// Selects the instances of the `wanted` definitions as the parts that get contracts. Skips a definition whose instances
  /// share variables with other parts. Returns false if no instance is left.
  bool choose(const StringSet<> &wanted) {
    StringSet<> fit;
    for (StringRef name : wanted.keys())
      if (!errorToBool(copiesOf({name}, argument.whole, lowering).takeError()))
        fit.insert(name);
    return !errorToBool(copiesOf(fit, argument.whole, lowering).moveInto(argument.copies)) && !argument.copies.empty();
  }

  std::vector<size_t> neededBy(const Answer &answer) const {
    auto isNeeded = [&](const Component &part) {
      return answer.components.empty() || part.lts->hasError() || is_contained(answer.components, part.name);
    };
    std::vector<size_t> needed;
    for (auto [number, copy] : enumerate(argument.copies))
      if (any_of(copy.componentsIn(argument.whole), isNeeded))
        needed.push_back(number);
    return needed;
  }

  /// Returns the instances whose guarantees are too weak: the goal can only be proved if their actual behavior is added to
  /// the final premise.
  std::vector<size_t> tooWeak() const {
    std::vector<size_t> opened;
    while (true) {
      Network premise = withoutUnrelatedParts(argument.finalPremise(opened));
      Budget share;
      limit(share);
      PremiseResult result = decidePremise(premise, {.aim = SafetyAim(), .engines = &engines}, share);
      if (!result.violation)
        return opened;
      std::vector<size_t> more = copiesRefuting(result.violation->trace, premise, argument, engines, budget);
      if (more.empty())
        return neededBy({});
      // A contract belongs to a definition, so strengthen it for all copies of that definition.
      for (auto [number, copy] : enumerate(argument.copies))
        if (copy.border.definition == argument.copies[more.front()].border.definition)
          opened.push_back(number);
    }
  }

  //===--------------------------------------------------------------------===//
  // Claims
  //===--------------------------------------------------------------------===//

  void limit(Budget &share) const {
    constexpr Work ForAnyDraft = 10'000 * WorkPerMillisecond, ForShorterDraft = 2'000 * WorkPerMillisecond;
    share.inherit(budget);
    share.limitWork(best.empty() ? ForAnyDraft : ForShorterDraft);
  }

  /// Relabels an assumption with the synchronization rules of the system; its `lock` may stand for the rule `lock#1`. Drops
  /// its transitions to ERROR, and actions that match no rule, such as those that stand for a side's ERROR.
  LtsRef overRules(const Lts &claim) const {
    const LabelTable &labels = *argument.whole.network.table, &own = *claim.alphabet().table();
    DenseMap<LabelId, SmallVector<LabelId, 1>> rules;
    for (LabelId rule : make_first_range(argument.whole.names)) {
      std::optional<LabelId> name = own.find(labels.parts(rule));
      if (!name || !claim.alphabet().contains(*name))
        name = own.find(labels.path(rule));
      if (name)
        rules[*name].push_back(rule);
    }
    LtsBuilder builder(argument.whole.network.table); // The claim may use another label table.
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

  std::optional<PartClaims> claimsOf(const Answer &answer) {
    StringSet<> named = answer.method == ruleName(Rule::NWay) ? definitions(/*ofOperands=*/false) : StringSet<>();
    for (const AssumptionReport &assumption : answer.assumptions) {
      auto leaf =
          find_if(argument.whole.system.leaves, [&](const SystemLeaf &one) { return one.name == assumption.about; });
      named.insert(leaf == argument.whole.system.leaves.end() ? definitionName(assumption.about)
                                                              : StringRef(leaf->definition));
    }
    if (!choose(named))
      return std::nullopt;
    PartClaims claims{std::vector<LtsRef>(argument.copies.size()), {}};
    for (const AssumptionReport &assumption : answer.assumptions) {
      if (!assumption.lts)
        return std::nullopt;
      auto copy = find_if(argument.copies, [&](const Copy &one) {
        return one.name == assumption.about ||
               (one.leaves.size() == 1 &&
                argument.whole.network.components[one.leaves.front()].name == assumption.about);
      });
      (copy == argument.copies.end() ? claims.otherClaims.emplace_back()
                                     : claims.copyClaims[copy - argument.copies.begin()]) = overRules(*assumption.lts);
    }
    return claims;
  }

  /// Finds assumptions by the n-way circular rule. Its sides are the `opened` instances and the components of the final
  /// premise. Each side is named by its index.
  std::optional<PartClaims> solve(ArrayRef<size_t> opened) const {
    Network rest = argument.finalPremise(), network{rest.name, rest.table, {}, {}, {}};
    std::vector<Operand> sides;
    auto addSide = [&](const LtsRef &lts) {
      std::string name = std::to_string(sides.size());
      sides.push_back({name, {network.components.emplace_back(Component{name, lts})}});
    };
    for (size_t copy : opened) {
      LtsRef lts = composedIfSmall(argument.copies[copy].componentsIn(argument.whole), budget);
      if (!lts)
        return std::nullopt;
      addSide(lts);
    }
    for (const Component &part : drop_begin(rest.components))
      addSide(part.lts);
    // Add a side for the remaining copies, which may perform the property's other actions at any time.
    const Component &goalMonitor = rest.components.front();
    Alphabet known = network.rules();
    addSide(allowingOnly(goalMonitor.lts->alphabet(), [&](LabelId rule) { return !known.contains(rule); }));
    VerifyOptions options;
    options.rule = Rule::NWay;
    options.shortestTraceStates = 1;
    Budget share;
    limit(share);
    std::optional<RuleEvidence> proof =
        expectedToStdOptional(verify(network, sides, goalMonitor.name, goalMonitor.lts, options, share));
    if (!proof || proof->verdict != Verdict::Holds)
      return std::nullopt;
    PartClaims claims{std::vector<LtsRef>(argument.copies.size()), {}};
    for (const AssumptionReport &assumption : proof->assumptions) {
      size_t side = std::stoul(assumption.about);
      (side < opened.size() ? claims.copyClaims[opened[side]] : claims.otherClaims.emplace_back()) =
          overRules(*assumption.lts);
    }
    return claims;
  }

  /// Returns an LTS with one state, and a self-loop for each chosen rule.
  static LtsRef allowingOnly(const Alphabet &rules, function_ref<bool(LabelId)> isChosen) {
    LtsBuilder builder(rules.table());
    StateId only = builder.addState();
    for (LabelId rule : rules.labels())
      if (isChosen(rule))
        builder.add(only, rule, only);
    return std::make_shared<const Lts>(builder.build("others"));
  }

  /// Returns, for each `opened` instance, an automaton that allows everything. Only its alphabet matters: the synchronization
  /// rules that the instance shares with another opened one, or with the final premise.
  PartClaims interfacesOf(ArrayRef<size_t> opened) const {
    Alphabet outer = argument.finalPremise().rules();
    DenseMap<LabelId, unsigned> users;
    for (size_t copy : opened)
      for (LabelId rule : make_first_range(argument.copies[copy].names))
        ++users[rule];
    PartClaims claims{std::vector<LtsRef>(argument.copies.size()), {}};
    for (size_t copy : opened)
      claims.copyClaims[copy] = allowingOnly(
          networkWithRulesOf(argument.whole.network, argument.copies[copy].componentsIn(argument.whole)).rules(),
          [&](LabelId rule) { return outer.contains(rule) || users[rule] > 1; });
    return claims;
  }

  SystemWithContracts argument;
  const EngineTable &engines;
  Lowering &lowering;
  const Budget &budget;
  function_ref<bool(StringRef)> proves;
  std::string best, protocols;
};

} // namespace

std::string draftProtocols(const Question &question, const EngineTable &engines, Lowering &lowering) {
  Lowered<SystemWithContracts> argument = notLowered();
  if (errorToBool(systemWithContractsFor(question, lowering).moveInto(argument)) || !argument ||
      !argument->obligations.empty())
    return "";
  return Drafter(std::move(*argument), engines, lowering, nullptr).byLinks();
}

Expected<DraftedText> draftContracts(const Question &question, const Answer &answer, const EngineTable &engines,
                                     Lowering &lowering, function_ref<bool(StringRef)> proves) {
  Task task{.aim = SafetyAim(), .question = &question, .lowering = &lowering};
  const Engine &engine = *engines.findMethod(ContractsMethod)->engine;
  if (std::string obstacle = engine.whyUnsupported(task); !obstacle.empty())
    return problem(engine.refusal(createStringError(obstacle)));
  Lowered<SystemWithContracts> argument = notLowered();
  if (Error obstacle = systemWithContractsFor(question, lowering).moveInto(argument))
    return problem(engine.refusal(std::move(obstacle)));
  if (!argument)
    return problem(argument.error().isLimit() ? argument.error().reason : "the goal or a contract has an error");
  bool hasContracts = !argument->obligations.empty();
  if (hasContracts && proves(""))
    return DraftedText();
  task.engines = &engines;
  for (const Obligation &one : argument->obligations)
    if (const Copy &copy = argument->copies[one.copy];
        decidePremiseCached(inductivePremise(copy, one.clauses, argument->whole), task, lowering.theBudget()).violation)
      return problem(copy.name + " breaks its contract, and a draft can only add further contracts; write the "
                                 "`assumes` that it lacks, or take all contracts out to have them drafted");
  Drafter drafter(std::move(*argument), engines, lowering, proves);
  if (std::string text = drafter.run(answer); !text.empty())
    return DraftedText{std::move(text), drafter.hasProtocols()};
  if (Budget::Limit limit = lowering.theBudget().exceeded(); limit != Budget::Limit::None)
    return problem(lowering.theBudget().describe(limit));
  return problem(hasContracts ? "none were found that complete those of the model" : "none were found that prove it");
}

} // namespace tenon
