//===- SourceGraph.cpp - Certifying liveness against the source -----------===//

#include "InitialChoice.h"
#include "SourceCertificate.h"
#include "SourceInput.h"

#include "tenon/Check/Goals/SearchEngines.h"
#include "tenon/Check/Reference/Progress.h"
#include "tenon/Lower/Finite/SystemGraph.h"
#include "tenon/Lower/Processes/FormulaLabels.h"
#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon {

/// The interpreter's state graph, in the same form as lowerToGraph() builds for the translated system.
struct SourceCertifier::Graph : SystemGraph {
  /// True if the graph has no deferred choice of an initial value, and no step to ERROR, whose label is unspecified. A
  /// formula may observe both kinds of step, so only an exact graph can contradict an answer.
  bool isExact = true;
  /// The message labels of each channel, such as `c.0` and `c.1` for `c`. The labels come from both the interpreter and
  /// the translation, but the interpreter decides which channel they belong to.
  MessagesByChannel messagesOfChannel;
  bool beginsWithInitialChoice = false; ///< True if the first step only chooses initial values, and the formula has no
                                        ///< state predicates to observe it.
};

namespace {

class SourceGraphBuilder {
public:
  SourceGraphBuilder(std::vector<reference::Expansion> states, size_t leaves, const Alphabet &occurring)
      : states(std::move(states)), instanceCount(leaves), translatedLabels(occurring), labels(*occurring.table()),
        builder(occurring.table()) {}

  /// Builds the graph. If `errorIsHarmless`, ERROR is replaced by a state that loops on every action. If `fairness` is
  /// set, a state gets a self-loop if that fairness forces none of its steps.
  SystemGraph build(size_t conditions, bool errorIsHarmless, std::optional<Choice> fairness);

  std::vector<StateId> interpreterStateOf; ///< The interpreter's number for each state of the graph. Set by build().

private:
  /// Returns the states that result once all pending choices of values in `state` are made.
  SmallVector<StateId, 1> statesAfterPendingChoices(reference::State state) const;
  LabelId internRuleLabel(const reference::Step &step, const BitVector &before, const BitVector &after);
  LabelId internConditionChange(LabelId plain, const BitVector &started, const BitVector &ended);

  std::vector<reference::Expansion> states;
  size_t instanceCount;
  bool usesWeakFairness = false, crashesAreSpurious = false;
  const Alphabet &translatedLabels;
  LabelTable &labels;
  LtsBuilder builder;
  SystemGraph graph;
  std::map<std::vector<uint32_t>, LabelId> ruleLabelCache, changeLabelCache;
  /// Each fairness constraint is treated as an extra thread. These thread numbers start at `instanceCount`.
  std::map<reference::FairnessConstraint, uint32_t> threadOfFairnessConstraint;
};

} // namespace

SmallVector<StateId, 1> SourceGraphBuilder::statesAfterPendingChoices(reference::State state) const {
  if (state == ErrorState || states[state].initialValueChoices.empty())
    return {state};
  SmallVector<StateId, 1> all;
  for (reference::State choice : states[state].initialValueChoices)
    append_range(all, statesAfterPendingChoices(choice));
  return all;
}

LabelId SourceGraphBuilder::internConditionChange(LabelId plain, const BitVector &started, const BitVector &ended) {
  std::vector<uint32_t> key{plain};
  for (unsigned i = 0; i < started.size(); ++i)
    key.push_back(2 * uint32_t{started[i]} + uint32_t{ended[i]});
  auto [entry, isNew] = changeLabelCache.try_emplace(std::move(key));
  if (isNew) {
    entry->second = labels.variant(LabelTable::Tau, changeLabelCache.size(), "sourceChange");
    graph.conditionChanges.push_back({entry->second, plain, started, ended});
    builder.addLabel(entry->second);
  }
  return entry->second;
}

LabelId SourceGraphBuilder::internRuleLabel(const reference::Step &step, const BitVector &before,
                                            const BitVector &after) {
  LabelId seen = step.isHidden || step.label.empty() ? LabelTable::Tau : labelOfWords(step.label, labels);
  if (step.isCutByBound)
    seen = graph.threadRoles.beyondBoundLabel.emplace(labels.variant(LabelTable::Tau, 0, "sourceBeyond"));
  if (before != after)
    seen = internConditionChange(seen, BitVector(after).reset(before), BitVector(before).reset(after));
  std::vector<uint32_t> key{seen, uint32_t{step.isCrash}, uint32_t{step.isSpuriousWakeup},
                            static_cast<uint32_t>(step.movingThreads.size())};
  append_range(key, concat<const uint32_t>(step.movingThreads, step.actingThreads));
  append_range(key, step.unfairLeaves);
  key.push_back(step.unfairLeaves.size());
  SmallVector<uint32_t, 2> served;
  for (const reference::FairnessConstraint &duty : step.fairnessConstraints)
    if (usesWeakFairness && step.changesState)
      served.push_back(threadOfFairnessConstraint.try_emplace(duty, instanceCount + threadOfFairnessConstraint.size())
                           .first->second);
  append_range(key, concat<const uint32_t>(step.explicitlyFairLeaves, served));
  key.push_back(step.explicitlyFairLeaves.size());
  auto [entry, isNew] = ruleLabelCache.try_emplace(std::move(key));
  if (!isNew)
    return entry->second;
  LabelId rule = entry->second = labels.variant(LabelTable::Tau, ruleLabelCache.size(), "sourceRule");
  auto setOf = [&](ArrayRef<uint32_t> threads) {
    BitVector set(instanceCount + threadOfFairnessConstraint.size());
    for (uint32_t thread : threads)
      set.set(thread);
    return set;
  };
  graph.network.labelOfRenamedRule[rule] = seen;
  graph.threadRoles.roleOfRule[rule] = {setOf(step.movingThreads), setOf(step.movingThreads), setOf(step.actingThreads),
                                        step.isCrash};
  graph.threadRoles.roleOfRule[rule].isSpurious = step.isSpuriousWakeup || (step.isCrash && crashesAreSpurious);
  graph.threadRoles.roleOfRule[rule].isPrunedByBound = step.isCutByBound;
  if (usesWeakFairness && !step.unfairLeaves.empty()) {
    graph.threadRoles.roleOfRule[rule].enabledThreads.reset();
    graph.threadRoles.roleOfRule[rule].movingThreads.reset(setOf(step.unfairLeaves));
  }
  if (ThreadRoles::Role &role = graph.threadRoles.roleOfRule[rule];
      usesWeakFairness && !step.explicitlyFairLeaves.empty()) {
    auto isOnDuty = [&](uint32_t leaf) {
      return step.changesState &&
             is_contained(map_range(step.fairnessConstraints, std::mem_fn(&reference::FairnessConstraint::leaf)), leaf);
    };
    role.movingThreads.reset(setOf(step.explicitlyFairLeaves)) |= setOf(served);
    if (step.unfairLeaves.empty())
      role.enabledThreads = all_of(step.explicitlyFairLeaves, isOnDuty) ? role.movingThreads : setOf(served);
  }
  return rule;
}

SystemGraph SourceGraphBuilder::build(size_t conditions, bool errorIsHarmless, std::optional<Choice> fairness) {
  usesWeakFairness = fairness == Choice::Weak;
  crashesAreSpurious = fairness && !usesWeakFairness;
  auto isOptional = [&](const reference::Step &step) {
    bool isOffDuty = !step.explicitlyFairLeaves.empty() && (step.fairnessConstraints.empty() || !step.changesState);
    return step.isCrash || (usesWeakFairness && (!step.unfairLeaves.empty() || isOffDuty));
  };
  builder.reserveStates(states.size());
  StateId start = builder.addState(), harmless = builder.addState(), beyond = builder.addState();
  // Put all labels into the alphabet, since a formula treats a label outside it as a constant.
  for (LabelId label : translatedLabels.labels())
    if (!labels.isTagged(label))
      builder.add(harmless, label, harmless);
  BitVector nothing(conditions);
  for (unsigned i = 0; i < conditions; ++i) {
    internConditionChange(LabelTable::Tau, BitVector(nothing).set(i), nothing);
    internConditionChange(LabelTable::Tau, nothing, BitVector(nothing).set(i));
  }
  for (StateId first : statesAfterPendingChoices(0))
    builder.add(start, internRuleLabel({}, nothing, states[first].conditionValues), first);
  std::vector<BitVector> resting;
  for (auto [from, state] : enumerate(states)) {
    for (const reference::Step &step : state.steps)
      for (StateId to : statesAfterPendingChoices(step.target))
        builder.add(from,
                    internRuleLabel(step, state.conditionValues,
                                    to == ErrorState ? state.conditionValues : states[to].conditionValues),
                    to == ErrorState && errorIsHarmless ? harmless : to);
    for (const reference::Step &step : state.stepsCutByBound)
      builder.add(from, internRuleLabel(step, nothing, nothing), beyond);
    bool hasSteps = !state.steps.empty() || !state.stepsCutByBound.empty();
    if (!hasSteps && !state.mayBeDeadlock)
      builder.setIdle(from);
    if (fairness && hasSteps && all_of(state.steps, isOptional) && all_of(state.stepsCutByBound, isOptional))
      builder.add(from, internRuleLabel({}, nothing, nothing), from);
    resting.push_back(state.endedOrIdleLeaves);
  }
  if (graph.threadRoles.beyondBoundLabel) {
    reference::Step loop;
    loop.isCutByBound = true;
    builder.add(beyond, internRuleLabel(loop, nothing, nothing), beyond);
  }
  bool beginsSilently = conditions != 0 || !states.front().initialValueChoices.empty();
  Lts whole =
      builder.build("source", LtsBuilder::Keep::All).reachableFrom(beginsSilently ? start : 0, interpreterStateOf);
  graph.network.table = translatedLabels.table();
  graph.network.components.push_back({"source", std::make_shared<const Lts>(std::move(whole))});
  graph.threadRoles.names.resize(instanceCount + threadOfFairnessConstraint.size());
  graph.threadRoles.stronglyFairThreads.resize(instanceCount + threadOfFairnessConstraint.size());
  for (const auto &[duty, number] : threadOfFairnessConstraint)
    graph.threadRoles.stronglyFairThreads[number] = duty.statement->isStrong;
  graph.threadRoles.mayRest = [resting = std::move(resting), order = interpreterStateOf](uint32_t thread,
                                                                                         ArrayRef<StateId> now) {
    return order[now.front()] >= resting.size() || resting[order[now.front()]][thread];
  };
  return std::move(graph);
}

static MessagesByChannel messagesIn(const SystemGraph &graph, const reference::System &source) {
  LabelTable &labels = *graph.network.table;
  std::vector<LabelId> seen = graph.network.visibleAlphabet().labels();
  append_range(seen, map_range(graph.conditionChanges, std::mem_fn(&SystemGraph::ConditionChange::originalLabel)));
  labels.sortUnique(seen);
  MessagesByChannel values;
  for (LabelId label : seen)
    if (LabelId channel = labelOfWords(source.channelOf(wordsOfLabel(label, labels)), labels);
        channel != label && !labels.isTagged(label))
      values[channel].push_back(label);
  return values;
}

std::optional<SourceCertifier::Graph> SourceCertifier::graphOf(const Answer &answer, const Alphabet &occurring,
                                                               std::vector<reference::Condition> conditions) const {
  size_t conditionCount = conditions.size();
  std::unique_ptr<reference::System> source;
  if (errorToBool(createInterpreter(system, lowering, {.conditions = std::move(conditions)}).moveInto(source)) ||
      source->initialState() == ErrorState)
    return std::nullopt;
  std::vector<reference::Expansion> states;
  bool isExact = true;
  auto visit = [&](reference::State, const reference::Expansion &state) {
    states.push_back(state);
    isExact &= state.initialValueChoices.empty() &&
               none_of(state.steps, [](const reference::Step &step) { return step.target == ErrorState; });
    return !state.isPartial && none_of(state.steps, std::mem_fn(&reference::Step::isFailureUncertain));
  };
  if (reference::explore(*source, maxStates, lowering.theBudget(), visit) != reference::ExploreResult::Complete)
    return std::nullopt;
  // Reaching ERROR prevents the verdict Holds for a progress test, but does not count as a violation.
  bool errorIsHarmless = answer.kind == CheckKind::Progress && answer.verdict == Verdict::Violated;
  // The default progress test asks only what is possible, so it assumes no fairness.
  std::optional<Choice> fairness;
  if (answer.kind == CheckKind::Ltl || (answer.kind == CheckKind::Progress && !answer.property.empty()))
    fairness = answer.kind == CheckKind::Ltl ? question.semantics.fairness : Choice::Fair;
  bool beginsWithChoice = conditionCount == 0 && !states.front().initialValueChoices.empty();
  SourceGraphBuilder builder(std::move(states), source->leafCount(), occurring);
  SystemGraph graph = builder.build(conditionCount, errorIsHarmless, fairness);
  MessagesByChannel values = messagesIn(graph, *source);
  graph.threadRoles.unblockedBeyondBound =
      [interpreter = std::shared_ptr<reference::System>(std::move(source)),
       order = std::move(builder.interpreterStateOf)](StateId s, const BitVector &waiting, const Budget &budget) {
        BitVector freed = reference::unblockedBeyondBound(
            *interpreter, order[s], waiting, std::max(order.size(), tuning::MinStatesBeyondBoundInSource), budget);
        return ThreadRoles::FreedThreads{freed, BitVector(waiting).reset(freed)};
      };
  return Graph{std::move(graph), isExact, std::move(values), beginsWithChoice};
}

static std::optional<bool> agreesWithVerdict(const Answer &answer, std::optional<bool> holds) {
  return holds ? std::optional(*holds == (answer.verdict == Verdict::Holds)) : std::nullopt;
}

std::optional<bool> SourceCertifier::certifyProgress(const Answer &answer, const ProgressRequirement &requirement,
                                                     const Alphabet &occurring) const {
  if (!mayBeReplayable(answer))
    return false;
  std::optional<Graph> graph = graphOf(answer, occurring);
  if (!graph)
    return std::nullopt;
  ProgressRequirement asked = requirement;
  // Read a named progress test from the source. The default test needs no such lookup, since it lists each label and
  // names no channel.
  if (!asked.every) {
    std::vector<reference::Progress> tests;
    if (errorToBool(reference::progressTestsNamed({answer.property}, buildInterpreterInput(lowering)).moveInto(tests)))
      return std::nullopt;
    auto labelsOf = [&](ArrayRef<reference::LabelWords> names) {
      std::vector<LabelId> labels;
      for (const reference::LabelWords &name : names)
        labels.push_back(labelOfWords(name, *occurring.table()));
      return withValues(labels, graph->messagesOfChannel);
    };
    const auto &[condition, labels] = tests.front();
    asked = {condition.has_value(), condition ? labelsOf(*condition) : std::vector<LabelId>(), labelsOf(labels)};
  }
  return agreesWithVerdict(
      answer, tenon::certifyProgress(graph->network, {asked, {}, 0, &graph->threadRoles}, lowering.theBudget()));
}

std::optional<bool> SourceCertifier::certifyStuck(const Answer &answer) const {
  if (!mayBeReplayable(answer))
    return false;
  Alphabet none(lowering.theModel().labels, {});
  std::optional<Graph> graph = graphOf(answer, none);
  if (!graph)
    return std::nullopt;
  // The interpreter explores only some of the runs beyond a bound. So it can show that a thread is unblocked there, but
  // not that the thread stays stuck.
  ThreadRoles threads = graph->threadRoles;
  threads.unblockedBeyondBound = [&](StateId s, const BitVector &waiting, const Budget &budget) {
    std::optional<ThreadRoles::FreedThreads> freed = graph->threadRoles.unblockedBeyondBound(s, waiting, budget);
    return freed && freed->possiblyFreed.none() ? freed : std::nullopt;
  };
  return agreesWithVerdict(answer, tenon::certifyStuck(graph->network, threads, {}, lowering.theBudget()));
}

namespace {

/// A formula as the reference interpreter has read it, rewritten over the labels of the interpreter's state graph.
class FormulaOverSource {
public:
  FormulaOverSource(const reference::Formula &source, const SystemGraph &graph, const MessagesByChannel &values)
      : model(graph.network.table), graph(graph), messagesOfChannel(values) {
    size_t condition = 0;
    for (const reference::Fluent &written : source.fluents) {
      Fluent &fluent = model.fluents.emplace_back(fluentOf(written));
      for (const SystemGraph::ConditionChange &change : graph.conditionChanges)
        if (written.condition.expression && (change.becameTrue[condition] || change.becameFalse[condition]))
          (change.becameTrue[condition] ? fluent.initiatingLabels : fluent.terminatingLabels).push_back(change.label);
      condition += written.condition.expression ? 1 : 0;
    }
    formula = formulaOf(source.root);
  }

  Model model;
  TemporalFormulaRef formula;

private:
  using Node = reference::Formula::Node;
  using Op = TemporalFormula::Op;

  Fluent fluentOf(const reference::Fluent &written) const {
    std::map<LabelId, bool> effects;
    for (const reference::LabelWords &name :
         concat<const reference::LabelWords>(written.initiatingActions, written.terminatingActions))
      for (LabelId label : withValues(labelOfWords(name, *model.labels), messagesOfChannel))
        effects[label] = *written.valueAfterAction(wordsOfLabel(label, *model.labels), name);
    for (const SystemGraph::ConditionChange &change : graph.conditionChanges)
      if (effects.contains(change.originalLabel))
        effects[change.label] = effects[change.originalLabel];
    Fluent fluent;
    fluent.initially = written.initialValue;
    for (auto [label, starts] : effects)
      (starts ? fluent.initiatingLabels : fluent.terminatingLabels).push_back(label);
    return fluent;
  }

  static TemporalFormulaRef makeFormula(Op op, TemporalFormulaRef lhs = nullptr, TemporalFormulaRef rhs = nullptr) {
    return std::make_shared<const TemporalFormula>(TemporalFormula{op, {}, 0, std::move(lhs), std::move(rhs)});
  }

  TemporalFormulaRef joinAsBalancedTree(Op op, ArrayRef<Node> operands) const {
    size_t half = operands.size() / 2;
    return half == 0 ? formulaOf(operands.front())
                     : makeFormula(op, joinAsBalancedTree(op, operands.take_front(half)),
                                   joinAsBalancedTree(op, operands.drop_front(half)));
  }

  TemporalFormulaRef formulaOf(const Node &node) const {
    static constexpr Op Unary[] = {Op::Not, Op::Next, Op::Eventually, Op::Always};
    static constexpr Op Binary[] = {Op::And, Op::Or, Op::Implies, Op::Iff, Op::Until, Op::WeakUntil};
    if (node.kind == Node::Kind::Unary)
      return makeFormula(Unary[static_cast<size_t>(node.unary)], formulaOf(node.operands.front()));
    if (node.kind == Node::Kind::Binary)
      return joinAsBalancedTree(Binary[static_cast<size_t>(node.binary)], node.operands);
    if (node.kind == Node::Kind::True || node.kind == Node::Kind::False)
      return makeFormula(node.kind == Node::Kind::True ? Op::True : Op::False);
    return std::make_shared<const TemporalFormula>(TemporalFormula{
        node.kind == Node::Kind::Action ? Op::Action : Op::Fluent,
        fluentOf({.initiatingActions = node.labels}).initiatingLabels, node.fluentIndex, nullptr, nullptr});
  }

  const SystemGraph &graph;
  const MessagesByChannel &messagesOfChannel;
};

} // namespace

/// Reads an assertion's formula from the source. If the assertion was generated from progress tests, builds the formula
/// from the tests with its name.
static Expected<reference::Formula> formulaInSource(const AssertionModel &assertion, Lowering &lowering) {
  const Model &model = lowering.theModel();
  if (const auto *definition = dyn_cast_or_null<ast::FormulaDefinition>(definitionAt(assertion.name.range, model)))
    return reference::formulaOf(*definition, buildInterpreterInput(lowering));
  StringSet<> names;
  for (const ProgressTest *test : model.findProgressTests(assertion.name.text))
    names.insert(test->name);
  Expected<std::vector<reference::Progress>> tests =
      reference::progressTestsNamed(names, buildInterpreterInput(lowering));
  if (!tests)
    return tests.takeError();
  return reference::formulaOf(*tests);
}

std::optional<bool> SourceCertifier::certifyFormula(const Answer &answer, const AssertionModel &assertion,
                                                    bool byPrefix, const Alphabet &occurring) const {
  if (!mayBeReplayable(answer))
    return false;
  reference::Formula written;
  if (errorToBool(formulaInSource(assertion, lowering).moveInto(written)))
    return std::nullopt;
  std::vector<reference::Condition> conditions;
  for (const reference::Fluent &fluent : written.fluents)
    if (fluent.condition.expression)
      conditions.push_back(fluent.condition);
  std::optional<Graph> graph = graphOf(answer, occurring, std::move(conditions));
  if (!graph)
    return std::nullopt;
  FormulaOverSource over(written, *graph, graph->messagesOfChannel);
  TemporalFormula formula = graph->beginsWithInitialChoice ? afterInitialChoice(*over.formula) : *over.formula;
  FormulaQuestion asked{over.model, formula, *question.semantics.fairness, byPrefix, &graph->threadRoles};
  std::optional<bool> isRight =
      agreesWithVerdict(answer, tenon::certifyFormula(graph->network, asked, lowering.theBudget()));
  // The certifier skips the runs on which only some of the spurious wakeups recur, so it may miss a violation.
  bool mayMissRun = answer.verdict == Verdict::Violated && needsEndComponents(asked);
  return isRight == false && (!graph->isExact || mayMissRun) ? std::nullopt : isRight;
}

} // namespace tenon
