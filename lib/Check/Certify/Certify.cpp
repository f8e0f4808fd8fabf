//===- Certify.cpp - The independent checker ------------------------------===//
//
// What compositions do (docs/processes.md, docs/semantics.md) and when they satisfy progress tests and formulas
// (docs/goals.md), written down as directly as possible.
//
//===----------------------------------------------------------------------===//

#include "tenon/Check/Certify/Certify.h"
#include "tenon/Check/Certify/Obstacles.h"

#include "BenefitOfDoubt.h"
#include "EndComponents.h"
#include "FairRuns.h"
#include "RunProperties.h"

#include "tenon/Check/Certify/Lasso.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringSet.h"

#include <functional>

namespace tenon {

/// On positions of runs, each a configuration with fluents, or with what subformulas are true.
static constexpr size_t MaxPositions = 10 * MaxCertifiedConfigurations;

std::optional<bool> certifyAbsence(const Network &network, ReplayOutcome outcome, const Budget &budget,
                                   uint64_t maxMoves) {
  Interpreter interpreter(network);
  llvm::StringSet<llvm::BumpPtrAllocator> seen;
  auto isNew = [&](const Configuration &c) {
    return seen.insert(llvm::StringRef(reinterpret_cast<const char *>(c.data()), c.size() * sizeof(StateId))).second;
  };
  std::deque<Configuration> queue{interpreter.initial()};
  for (uint64_t count = 0; !queue.empty(); ++count) {
    if (count % 256 == 0 && budget.exceeded() != Budget::Limit::None)
      return std::nullopt;
    Configuration c = std::move(queue.front());
    queue.pop_front();
    std::vector<Interpreter::Move> moves = interpreter.moves(c);
    if (moves.size() > maxMoves)
      return std::nullopt;
    maxMoves -= moves.size();
    if (outcome == ReplayOutcome::Deadlock && moves.empty() && interpreter.outcome(c) == outcome)
      return false;
    for (Interpreter::Move &move : moves) {
      bool isError = isInError(move.target);
      if (isError && outcome == ReplayOutcome::Error)
        return false;
      if (!isError && isNew(move.target))
        queue.push_back(std::move(move.target));
    }
  }
  return true;
}

//===----------------------------------------------------------------------===//
// Progress
//===----------------------------------------------------------------------===//

static bool violates(const std::set<LabelId> &actions, const ProgressRequirement &requirement) {
  auto occurs = [&](LabelId label) { return actions.count(label) != 0; };
  if (requirement.mayStop && actions.empty())
    return false;
  if (requirement.every)
    return !llvm::all_of(requirement.labels, occurs);
  return !llvm::any_of(requirement.labels, occurs) &&
         (!requirement.conditional || llvm::any_of(requirement.condition, occurs));
}

static std::set<LabelId> actionsOf(ConfigurationGraph &graph, const std::vector<uint32_t> &set) {
  std::set<LabelId> actions;
  for (uint32_t c : set)
    for (const ConfigurationGraph::Edge &edge : graph.edges(c))
      actions.insert(edge.label);
  return actions;
}

/// The terminal set of a configuration: all that can be reached from it, if all of that leads back and nothing into
/// ERROR; otherwise empty.
static std::vector<uint32_t> terminalSetOf(ConfigurationGraph &graph, uint32_t start) {
  std::vector<uint32_t> set = graph.reachableFrom(start);
  std::map<uint32_t, uint32_t> local;
  for (uint32_t c : set)
    local.emplace(c, static_cast<uint32_t>(local.size()));
  Rows next(set.size());
  for (uint32_t c : set)
    for (const ConfigurationGraph::Edge &edge : graph.edges(c)) {
      if (edge.target == ConfigurationGraph::Error)
        return {};
      next[local[c]].push_back(local[edge.target]);
    }
  return llvm::all_of(reachableNodes(reversed(next), {0}), [](bool leadsBack) { return leadsBack; })
             ? set
             : std::vector<uint32_t>();
}

/// How many terminal sets violate the requirement. Nullopt when a limit is met. Where there is none, ERROR must not be
/// near: `reachesError` says whether it is.
static std::optional<uint64_t> countViolations(ConfigurationGraph &graph, const ProgressRequirement &requirement,
                                               bool &reachesError) {
  std::vector<uint32_t> all = graph.reachableFrom(graph.initial());
  if (graph.isCutOff())
    return std::nullopt;
  // Whatever has a number can be reached, and numbers are consecutive.
  Rows next(all.size());
  for (uint32_t c : all)
    for (const ConfigurationGraph::Edge &edge : graph.edges(c))
      if (edge.target != ConfigurationGraph::Error)
        next[c].push_back(edge.target);
  std::vector<uint32_t> component = strongComponents(next);
  std::map<uint32_t, std::vector<uint32_t>> members;
  std::vector<bool> isLeft(all.size());
  reachesError = false;
  for (uint32_t c : all) {
    members[component[c]].push_back(c);
    for (const ConfigurationGraph::Edge &edge : graph.edges(c)) {
      bool isError = edge.target == ConfigurationGraph::Error;
      reachesError |= isError;
      if (isError || component[edge.target] != component[c])
        isLeft[component[c]] = true;
    }
  }
  uint64_t count = 0;
  for (const auto &[number, set] : members)
    count += !isLeft[number] && violates(actionsOf(graph, set), requirement);
  return count;
}

/// The terminal sets that a claimed one can be, each by its least configuration: the trace may have a choice.
static std::set<uint32_t> candidates(const Network &network, ConfigurationGraph &graph, const TerminalSet &set,
                                     const ProgressRequirement &requirement) {
  std::set<uint32_t> result;
  std::set<LabelId> claimed(set.actions.begin(), set.actions.end());
  if (!violates(claimed, requirement))
    return result;
  for (const Configuration &c : loopingConfigurations(network, set.run)) {
    std::vector<uint32_t> members = terminalSetOf(graph, graph.number(c));
    if (!members.empty() && members.size() == set.states && actionsOf(graph, members) == claimed)
      result.insert(*llvm::min_element(members));
  }
  return result;
}

/// Whether each claim can be given a set of its own (augmenting paths).
static bool canBeDistinct(const std::vector<std::set<uint32_t>> &claims) {
  std::map<uint32_t, size_t> owner;
  std::set<uint32_t> tried;
  std::function<bool(size_t)> assign = [&](size_t claim) {
    return llvm::any_of(claims[claim], [&](uint32_t set) {
      if (!tried.insert(set).second || (owner.count(set) && !assign(owner[set])))
        return false;
      owner[set] = claim;
      return true;
    });
  };
  for (size_t claim = 0; claim < claims.size(); ++claim) {
    tried.clear();
    if (!assign(claim))
      return false;
  }
  return true;
}

/// Checks a claim about the sets of searchStarvation().
static std::optional<bool> certifyStarvation(const Network &network, ConfigurationGraph &graph,
                                             const ProgressClaim &claim) {
  const ProgressRequirement &requirement = claim.requirement;
  std::vector<uint32_t> all = graph.reachableFrom(graph.initial());
  if (graph.isCutOff())
    return std::nullopt;
  auto isSpurious = [&](const ConfigurationGraph::Edge &edge) {
    return claim.threads->roleOfRule.lookup(edge.rule).isSpurious;
  };
  auto isAllowed = [&](const ConfigurationGraph::Edge &edge) {
    return edge.label != claim.threads->beyondBoundLabel &&
           (requirement.conditional ? !llvm::is_contained(requirement.labels, edge.label) : !isSpurious(edge));
  };
  std::vector<std::vector<uint32_t>> sets = endComponentsOf(graph, all.size(), isAllowed, isSpurious);
  llvm::erase_if(sets, [&](const std::vector<uint32_t> &set) {
    std::set<LabelId> actions;
    for (uint32_t c : set)
      for (const ConfigurationGraph::Edge &edge : graph.edges(c))
        if (isAllowed(edge) && llvm::binary_search(set, edge.target))
          actions.insert(edge.label);
    return !violates(actions, requirement);
  });
  for (const TerminalSet *claimed : claim.terminalSets)
    if (llvm::none_of(loopingConfigurations(network, claimed->run), [&](const Configuration &c) {
          return llvm::any_of(sets, [&](const std::vector<uint32_t> &set) {
            return set.size() == claimed->states && llvm::is_contained(set, graph.number(c));
          });
        }))
      return false;
  bool reachesError = llvm::any_of(all, [&](uint32_t c) {
    return llvm::any_of(graph.edges(c), [](const auto &edge) { return edge.target == ConfigurationGraph::Error; });
  });
  return !claim.violatingSetCount || (*claim.violatingSetCount == sets.size() &&
                                      claim.terminalSets.empty() == sets.empty() && (!sets.empty() || !reachesError));
}

std::optional<bool> certifyProgress(const Network &network, const ProgressClaim &claim, const Budget &budget) {
  // The runs can be replayed, however large the sets are.
  if (llvm::any_of(claim.terminalSets,
                   [&](const TerminalSet *set) { return loopingConfigurations(network, set->run).empty(); }))
    return false;
  ConfigurationGraph graph(network, MaxCertifiedConfigurations, budget);
  if (claim.threads && claim.threads->changesTerminalSets())
    return certifyStarvation(network, graph, claim);
  std::vector<std::set<uint32_t>> sets;
  for (const TerminalSet *set : claim.terminalSets)
    sets.push_back(candidates(network, graph, *set, claim.requirement));
  if (graph.isCutOff())
    return std::nullopt;
  if (!canBeDistinct(sets))
    return false;
  if (!claim.violatingSetCount)
    return true;
  if (*claim.violatingSetCount < sets.size())
    return false;
  bool reachesError = false;
  std::optional<uint64_t> count = countViolations(graph, claim.requirement, reachesError);
  if (!count)
    return sets.empty() ? std::nullopt : std::optional(true);
  return *count == *claim.violatingSetCount && (*count != 0 || !reachesError) && sets.empty() == (*count == 0);
}

//===----------------------------------------------------------------------===//
// Temporal formulas
//===----------------------------------------------------------------------===//

/// The labels that steps can have, after hiding.
static std::set<LabelId> occurringLabels(const Network &network) {
  std::set<LabelId> labels;
  for (const Component &component : network.components)
    for (LabelId label : component.lts->alphabet().labels())
      if (network.visibleLabelOf(label) != LabelTable::Tau)
        labels.insert(network.visibleLabelOf(label));
  return labels;
}

static std::vector<LabelId> labelsOf(llvm::ArrayRef<Step> steps) {
  std::vector<LabelId> labels;
  for (const Step &step : steps)
    labels.push_back(step.label);
  return labels;
}

namespace {

/// What both directions need.
class FormulaCertifier {
public:
  FormulaCertifier(const Network &source, const FormulaQuestion &asked, const Budget &budget)
      : network(source), question(asked), formula(asked.model, asked.formula), occurring(occurringLabels(source)),
        graph(source, MaxCertifiedConfigurations, budget), budget(budget) {}

  std::optional<bool> holds();
  std::optional<bool> isBadPrefix(const Trace &trace);
  std::optional<bool> isViolation(const Lasso &run);

  llvm::StringRef obstacle; ///< As in FormulaCertificate.

private:
  /// What becomes of the spurious wakeups.
  enum class Wakeups { GoOn, Cease, HaveCeased };

  std::optional<RunGraph> runs(const std::vector<LabelId> &prefix, uint32_t from, Wakeups wakeups = Wakeups::GoOn) {
    RunGraphOptions options;
    options.rests = question.fairness != Choice::Arbitrary;
    options.threads = isWeak() ? question.threads : nullptr;
    options.limit = MaxPositions;
    options.ceasing = wakeups == Wakeups::GoOn ? nullptr : question.threads;
    options.haveCeased = wakeups == Wakeups::HaveCeased;
    return RunGraphBuilder(formula, graph, occurring, options).build(prefix, from);
  }
  /// Every finite run goes on to a fair one, so for prefixes the two kinds of fairness are the same.
  bool isWeak() const { return question.fairness == Choice::Weak && !question.checksOnlyPrefixes; }
  bool hasSpuriousSteps() const { return question.threads && question.threads->hasSpuriousSteps(); }
  bool isFair(llvm::ArrayRef<Step> cycle, Configuration c);
  std::optional<bool> holdsAlmostSurely(Wakeups wakeups);
  std::optional<bool> failsAlmostSurely(const std::vector<LabelId> &prefix, const Configuration &c, Wakeups wakeups);

  const Network &network;
  const FormulaQuestion &question;
  FlatFormula formula;
  std::set<LabelId> occurring;
  ConfigurationGraph graph;
  const Budget &budget;
};

std::optional<bool> FormulaCertifier::holds() {
  // A formula with too many positions may still have few on the runs of a small system.
  if (isWeak() && isSingleErrorFreeLts(network))
    if (std::optional<RunGraph> anything = runs({}, RunGraphBuilder::Chaos))
      if (ValuedRuns valued(*anything, formula, MaxPositions); !valued.isCutOff())
        return holdsOnFairRuns(network, *question.threads, formula, *anything, valued, budget);
  // The checks below know nothing of strong fairness.
  if (isWeak() && question.threads->stronglyFairThreads.any()) {
    if (!isSingleErrorFreeLts(network))
      obstacle = "the independent check knows strong fairness only for a system that cannot reach ERROR";
    return std::nullopt;
  }
  if (question.fairness != Choice::Arbitrary && !isWeak()) {
    std::optional<bool> result = holdsAlmostSurely(Wakeups::GoOn);
    return result == true && hasSpuriousSteps() ? holdsAlmostSurely(Wakeups::Cease) : result;
  }
  std::optional<RunGraph> all = runs({}, graph.initial());
  if (!all)
    return std::nullopt;
  std::optional<RunGraph> anything = question.checksOnlyPrefixes ? runs({}, RunGraphBuilder::Chaos) : std::nullopt;
  if (question.checksOnlyPrefixes && !anything)
    return std::nullopt;
  ValuedRuns valued(question.checksOnlyPrefixes ? *anything : *all, formula, MaxPositions);
  if (valued.isCutOff())
    return std::nullopt;
  if (!question.checksOnlyPrefixes)
    return !valued.someRun(false);
  std::optional<bool> isBad = hasBadPrefix(*all, formula, valued, MaxPositions);
  return isBad ? std::optional(!*isBad) : std::nullopt;
}

std::optional<bool> FormulaCertifier::isBadPrefix(const Trace &trace) {
  if (!replay(network, trace))
    return false;
  std::optional<RunGraph> continuations = runs(labelsOf(trace.steps), RunGraphBuilder::Chaos);
  if (!continuations)
    return std::nullopt;
  ValuedRuns valued(*continuations, formula, MaxPositions);
  return valued.isCutOff() ? std::nullopt : std::optional(!valued.someRun(true));
}

std::optional<bool> FormulaCertifier::holdsAlmostSurely(Wakeups wakeups) {
  std::optional<RunGraph> all = runs({}, graph.initial(), wakeups);
  std::optional<Outcomes> outcomes = all ? randomOutcomes(*all, formula, MaxPositions) : std::nullopt;
  return outcomes ? std::optional(!outcomes->canFail) : std::nullopt;
}

std::optional<bool> FormulaCertifier::failsAlmostSurely(const std::vector<LabelId> &prefix, const Configuration &c,
                                                        Wakeups wakeups) {
  std::optional<RunGraph> continuations = runs(prefix, graph.number(c), wakeups);
  std::optional<Outcomes> outcomes =
      continuations ? randomOutcomes(*continuations, formula, MaxPositions) : std::nullopt;
  return outcomes ? std::optional(!outcomes->canHold) : std::nullopt;
}

bool FormulaCertifier::isFair(llvm::ArrayRef<Step> cycle, Configuration c) {
  std::map<unsigned, size_t> waits;
  llvm::BitVector neglected = question.threads->stronglyFairThreads;
  for (const Step &step : cycle) {
    neglected.reset(question.threads->roleOfRule.lookup(step.visibleLabel).movingThreads);
    for (unsigned thread : waitingThreads(graph, graph.number(c), step.visibleLabel, *question.threads))
      ++waits[thread];
    for (auto [mover, target] : llvm::zip(step.movers, step.targets))
      c[mover] = target;
  }
  return !llvm::is_contained(llvm::make_second_range(waits), cycle.size()) &&
         llvm::none_of(neglected.set_bits(), [&](unsigned thread) { return waits.contains(thread); });
}

std::optional<bool> FormulaCertifier::isViolation(const Lasso &run) {
  std::vector<LabelId> prefix = labelsOf(run.prefix.steps), cycle = labelsOf(run.cycle);
  bool rests = run.cycle.size() == 1 && run.cycle.front().movers.empty();
  if (satisfies(question.model, question.formula, prefix, cycle) || (rests && question.fairness == Choice::Arbitrary))
    return false;
  std::set<Configuration> ends = loopingConfigurations(network, run);
  if (question.fairness == Choice::Arbitrary)
    return !ends.empty();
  if (question.fairness == Choice::Weak) {
    bool hasFairCycle = llvm::any_of(ends, [&](const Configuration &c) { return isFair(run.cycle, c); });
    // Beyond its limit the graph has no steps, so no thread would seem to wait.
    return graph.isCutOff() ? std::nullopt : std::optional(hasFairCycle);
  }
  for (const Configuration &c : ends)
    if (std::optional<bool> fails = failsAlmostSurely(prefix, c, Wakeups::GoOn); !fails || *fails)
      return fails;
  if (ends.empty() || !hasSpuriousSteps())
    return false;
  bool isComplete = true;
  for (const Configuration &c : ends) {
    std::optional<bool> fails = failsAlmostSurely(prefix, c, Wakeups::HaveCeased);
    if (fails == true)
      return true;
    isComplete &= fails.has_value();
  }
  if (isComplete)
    obstacle = "the violation needs some spurious wakeups or crashes and not others, so the independent check has only "
               "replayed "
               "the run";
  return std::nullopt;
}

} // namespace

FormulaCertificate certificateOfFormula(const Network &network, const FormulaQuestion &question, const Budget &budget) {
  TemporalFormulaRef lenient;
  if (question.threads && question.threads->beyondBoundLabel)
    lenient = optimisticBeyondBound(question.formula, question.model, *question.threads->beyondBoundLabel,
                                    occurringLabels(network));
  FormulaQuestion asked{question.model, lenient ? *lenient : question.formula, question.fairness,
                        question.checksOnlyPrefixes, question.threads};
  FormulaCertifier certifier(network, asked, budget);
  return {certifier.holds(), certifier.obstacle};
}

FormulaCertificate certificateOfViolation(const Network &network, const FormulaQuestion &question, const Lasso &run,
                                          const Budget &budget) {
  FormulaCertifier certifier(network, question, budget);
  return {run.cycle.empty() ? certifier.isBadPrefix(run.prefix) : certifier.isViolation(run), certifier.obstacle};
}

std::optional<bool> certifyFormula(const Network &network, const FormulaQuestion &question, const Budget &budget) {
  return certificateOfFormula(network, question, budget).result;
}

std::optional<bool> certifyViolation(const Network &network, const FormulaQuestion &question, const Lasso &run,
                                     const Budget &budget) {
  return certificateOfViolation(network, question, run, budget).result;
}

} // namespace tenon
