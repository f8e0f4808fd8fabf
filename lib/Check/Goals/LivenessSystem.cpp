//===- LivenessSystem.cpp - A system prepared for liveness checks ---------===//

#include "tenon/Check/Goals/LivenessSystem.h"

#include "tenon/Core/Ltl/SafetyMonitor.h"
#include "tenon/Lower/Memory/SharedLists.h"
#include "tenon/Lower/Processes/StateNames.h"
#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon {

void LivenessSystem::identifyThreads(const Model &model) {
  networkBeforeThreadSplit = network;
  threads = separateThreads(network, [&](const Component &part) { return isDeclaredProperty(*part.lts, model); });
}

Alphabet LivenessSystem::actions() const {
  Alphabet visible = network.visibleAlphabet();
  if (!threads.beyondBoundLabel)
    return visible;
  std::vector<LabelId> labels = visible.labels();
  llvm::erase(labels, *threads.beyondBoundLabel);
  return {network.table, std::move(labels)};
}

Run LivenessSystem::runFromLasso(Lasso lasso, Run::Detail detail, const BitVector &stuck) const {
  for (Step &step : concat<Step>(lasso.prefix.steps, lasso.cycle))
    if (graph && step.visibleLabel == graph->stutterRule)
      step = {};
    else if (networkBeforeThreadSplit && step.label == LabelTable::Tau && network.hiddenName(step.visibleLabel).empty())
      step.visibleLabel = LabelTable::Tau;
  std::vector<std::string> names;
  for (unsigned thread : stuck.set_bits())
    names.push_back(threads.names[thread]);
  const Network &source = networkBeforeThreadSplit ? *networkBeforeThreadSplit : network;
  return names.empty() ? runOf(source, lasso.prefix.steps, lasso.cycle, detail)
                       : stuckRunOf(source, lasso, names, detail);
}

void LivenessSystem::removeArtificialSteps(Run &run) const {
  if (!graph)
    return;
  erase_if(run.trace, [](const Run::Step &step) { return step.isInitialChoice || step.movers.empty(); });
  if (!run.cycle.empty() && run.cycle.front().movers.empty())
    run.cycle.resize(1);
  if (run.programs)
    run.network = nullptr;
}

void LivenessSystem::recordReductionInAnswer(Answer &answer) const {
  if (graph && !isPartialGraph())
    answer.hitsBound = threads.beyondBoundLabel.has_value();
  if (isReduced() || isSearchReduced)
    answer.method = ReducedMethod;
  else if (!whyNotReduced.empty())
    answer.notes.push_back(whyNotReduced);
}

void LivenessSystem::addNoteIfCertifiedOnReduced(Answer &answer) const {
  if (isReduced() && answer.verdict == Verdict::Holds && answer.certified == true && answer.trustsTranslation)
    answer.notes.emplace_back("the whole graph is too large, so the certificate trusts the reductions");
}

std::string boundExceededReason(StringRef system) {
  return ("every fair run of " + system + " passes the bound").str();
}

std::vector<std::string> sortedLabelTexts(const LabelTable &table, ArrayRef<LabelId> labels) {
  std::vector<LabelId> sorted = labels;
  llvm::sort(sorted, [&](LabelId a, LabelId b) {
    return (a == LabelTable::Tau) != (b == LabelTable::Tau) ? a == LabelTable::Tau : table.isBefore(a, b);
  });
  std::vector<std::string> result;
  result.reserve(sorted.size());
  for (LabelId label : sorted)
    result.push_back(table.text(label).str());
  return result;
}

bool isDecidedByPrefix(const Model &model, const TemporalFormula &formula, const Alphabet &occurring, Choice fair) {
  return isSafety(model, formula, &occurring) && (fair != Choice::Arbitrary || isSafety(model, formula));
}

bool asksForReduction(const Question &question) {
  return question.method.engine && question.method.engine->usesReductions();
}

const Engine *methodFor(const LivenessSystem &system, const Question &question, const EngineTable &engines) {
  // A graph is a network with one component, which the reducing engines cannot improve on.
  return system.graph && (!question.method.engine || asksForReduction(question)) ? &engines.direct()
                                                                                 : question.method.engine;
}

bool usesComponentLts(const Question &question, Lowering &lowering, const CheckOptions &options) {
  const SystemModel *data = lowering.theModel().findSystem(question.system);
  const Engine *named = question.method.engine;
  bool isDirect = named == &options.engines->direct();
  if (data && data->hasBoundRestriction()) // Only a state graph records the steps that the bound cuts off.
    return false;
  if (!data || (named && !isDirect && !asksForReduction(question)))
    return true;
  if (!isDirect && isBetterSearchedWhole(question.system, lowering, options.engines->schedule().smallSystemStates))
    return false;
  // Finding out that the components are too large takes about a second, so first try whether the whole graph is small.
  uint64_t most = tuning::AssumedTransitionsPerState * options.engines->schedule().smallSystemStates;
  return lowering.hasSmallParts(*data, std::min(tuning::MaxQuickComponentTransitions, most)) ||
         (!(!isDirect && whyNotExplicit(*data).empty() &&
            lowering.graph(*data,
                           {.maxStates = tuning::MaxQuickComponentTransitions / tuning::AssumedTransitionsPerState})) &&
          lowering.hasSmallParts(*data, most));
}

Lowered<LivenessSystem> livenessSystemOf(Lowered<Network> network) {
  if (!network)
    return std::unexpected(network.error());
  return LivenessSystem(std::move(*network));
}

Lowered<LivenessSystem> graphWithOptions(const Question &question, const GraphOptions &view, Lowering &lowering) {
  auto graph = lowering.graph(*lowering.theModel().findSystem(question.system), view);
  if (!graph)
    return std::unexpected(graph.error());
  return LivenessSystem(std::move(*graph));
}

Lowered<LivenessSystem> buildLivenessGraph(const Question &question, GraphOptions view, Lowering &lowering,
                                           const CheckOptions &options,
                                           function_ref<bool(const LivenessSystem &)> isViolated,
                                           function_ref<bool(const LivenessSystem &)> acceptsSubgraph,
                                           function_ref<bool()> isSettled) {
  auto build = [&](StepPasses passes, uint64_t maxStates) {
    GraphOptions own = view;
    own.reductions = passes;
    own.maxStates = std::min(maxStates, view.maxStates);
    own.jobs = options.jobs;
    return graphWithOptions(question, own, lowering);
  };
  uint64_t opening = options.engines->schedule().smallSystemStates;
  if (isViolated && !question.method.engine) {
    view.firstSubgraphSize = opening;
    view.acceptsSubgraph = [&](const SystemGraph &part) {
      return isViolated(LivenessSystem(std::make_shared<const SystemGraph>(part)));
    };
  }
  if (question.method.engine && !asksForReduction(question))
    return build({}, UINT64_MAX);
  auto unreduced = [&](const char *obstacle, uint64_t maxStates = UINT64_MAX) {
    Lowered<LivenessSystem> whole = build({}, maxStates);
    if (whole && asksForReduction(question))
      whole->whyNotReduced = question.method.engine->refusalMessage(createStringError(obstacle));
    return whole;
  };
  if (asksForReduction(question) && !options.engines->allowsPartialOrder)
    return unreduced("partial order is off");
  if (!question.method.engine || options.certify)
    if (Lowered<LivenessSystem> small =
            options.certify ? unreduced("the certificate is for the whole graph", MaxCertifiedGraphStates)
                            : build({}, opening);
        !small.error_or({}).hasTooManyStates())
      return small;
  auto isSmallIfReduced = [&] {
    return !question.method.engine &&
           !build(StepPasses::all(options.engines->allowsPartialOrder), opening).error_or({}).hasTooManyStates();
  };
  if (isSettled && !isSmallIfReduced() && isSettled())
    return notLowered();

  const char *obstacle = nullptr;
  // This scope frees the reduced graph before the unreduced one is built.
  {
    Lowered<LivenessSystem> large = build(StepPasses::all(options.engines->allowsPartialOrder), UINT64_MAX);
    if (!large || !large->isReduced() || large->isPartialGraph())
      return large;
    if (large->network.components.front().lts->hasError())
      obstacle = "the system can reach ERROR";
    else if (acceptsSubgraph && !acceptsSubgraph(*large))
      obstacle = "the formula notices steps that it does not name";
    else
      return large;
  }
  return unreduced(obstacle);
}

} // namespace tenon
