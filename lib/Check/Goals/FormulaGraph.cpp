//===- FormulaGraph.cpp - How much of a graph a formula needs -------------===//

#include "FormulaGraph.h"

#include "InitialChoice.h"
#include "ViolationAutomaton.h"

#include "tenon/Check/Goals/FormulaOverValues.h"
#include "tenon/Check/Goals/SearchEngines.h"
#include "tenon/Core/Ltl/SafetyMonitor.h"
#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon {

namespace {

class FormulaGraphBuilder {
public:
  FormulaGraphBuilder(const Question &question, const TemporalFormula &formula, GraphOptions view, Lowering &lowering,
                      const CheckOptions &options)
      : question(question), formula(formula), graphOptions(std::move(view)), lowering(lowering), options(options) {}

  Lowered<LivenessSystem> run();

private:
  Lowered<LivenessSystem> wholeGraph(uint64_t maxStates, StepPasses passes = {}) const;
  Lowered<LivenessSystem> graphToCertify();
  Lowered<LivenessSystem> buildGraphUntilViolation();
  bool hasViolation(const LivenessSystem &part);
  bool allowsReductions();
  Lowered<LivenessSystem> searchOnTheFly(const TemporalFormula &asked, RunSearch &search);
  bool mayBeVacuous(const LivenessSystem &part);

  const Question &question;
  const TemporalFormula &formula;
  GraphOptions graphOptions;
  Lowering &lowering;
  const CheckOptions &options;
  const Budget &budget = lowering.theBudget();
  FormulaOverSteps abstractFormula{lowering.theModel(), formula};
  std::optional<bool> isStutterInvariant;
};

} // namespace

Lowered<LivenessSystem> FormulaGraphBuilder::wholeGraph(uint64_t maxStates, StepPasses passes) const {
  GraphOptions limited = graphOptions;
  limited.maxStates = maxStates;
  limited.reductions = passes;
  return graphWithOptions(question, limited, lowering);
}

Lowered<LivenessSystem> FormulaGraphBuilder::graphToCertify() {
  Lowered<LivenessSystem> plain = wholeGraph(MaxCertifiedGraphStates);
  if (plain.error_or({}).hasTooManyStates() && allowsReductions())
    return wholeGraph(MaxCertifiedGraphStates, StepPasses::all(options.engines->allowsPartialOrder));
  return plain;
}

bool FormulaGraphBuilder::allowsReductions() {
  if (!isStutterInvariant)
    isStutterInvariant = ignoresUnnamedSteps(lowering.theModel(), formula, budget);
  return *isStutterInvariant;
}

/// Whether a partial state graph violates the formula. Returns false if the formula depends on steps that it does not
/// name, since a prefix may then look bad only because its continuations have not been explored.
bool FormulaGraphBuilder::hasViolation(const LivenessSystem &part) {
  if (!allowsReductions())
    return false;
  FormulaOverValues known(formula, part.network, part.graph.get(), lowering);
  bool byPrefix = abstractFormula.isSafety() && isSafety(known.model, *known.formula, &known.visibleLabels);
  FormulaQuestion asked{known.model, *known.formula, *question.semantics.fairness, byPrefix, &part.threads};
  Finding finding = decideFormula(part.network, asked, budget, [&](FormulaAim aim) {
    return decide({.aim = std::move(aim), .network = &part.network, .jobs = options.jobs}, *options.engines, budget,
                  &options.engines->direct());
  });
  return finding.verdict() == Verdict::Violated;
}

Lowered<LivenessSystem> FormulaGraphBuilder::buildGraphUntilViolation() {
  auto isViolated = [this](const LivenessSystem &part) { return hasViolation(part); };
  return buildLivenessGraph(question, graphOptions, lowering, options, isViolated, [&](const LivenessSystem &reduced) {
    // Pass no graph if the formula has no state predicates. With a graph, FormulaOverValues could prefix `X` to skip
    // the choice of initial values, which is needless here because the reductions keep that step.
    FormulaOverValues known(formula, reduced.network,
                            graphOptions.observedConditions.empty() ? nullptr : reduced.graph.get(), lowering);
    return dependsOnUnnamedSteps({known.model, *known.formula}, reduced.network, budget) == false;
  });
}

/// Searches for a violation on the fly, and returns the subgraph that contains it. Without a violation, the result has
/// a single placeholder state, but its alphabet still lists the system's actions.
Lowered<LivenessSystem> FormulaGraphBuilder::searchOnTheFly(const TemporalFormula &asked, RunSearch &search) {
  GraphOptions own = graphOptions;
  if (allowsReductions())
    own.reductions = StepPasses::all(options.engines->allowsPartialOrder);
  own.exploreSubgraph = [&](LivenessSteps &steps) {
    bool isWeak = question.semantics.fairness == Choice::Weak;
    bool skipsChoice = graphOptions.observedConditions.empty() && steps.compiledSteps->initialValuationCount() > 1 &&
                       !allowsReductions();
    FormulaOverSteps judged(lowering.theModel(), skipsChoice ? afterInitialChoice(asked) : asked);
    ViolationAutomaton judge(judged, steps, isWeak, budget);
    search = searchRun(*steps.compiledSteps, judge,
                       {isWeak, graphOptions.observedConditions.empty() && !skipsChoice, options.jobs}, budget);
    if (search.isFound)
      return std::move(search.runSubgraph);
    size_t words = steps.compiledSteps->fieldEndMask().size();
    return StateGraph{words, std::vector<uint64_t>(words), {0, 0}, {}, Budget::Limit::None, /*isPartial=*/true};
  };
  return graphWithOptions(question, own, lowering);
}

/// Whether the formula may hold vacuously, because it names an action that the system lacks or the system has no
/// infinite run. The review then needs the whole graph.
bool FormulaGraphBuilder::mayBeVacuous(const LivenessSystem &part) {
  Alphabet occurring = part.network.visibleAlphabet();
  if (any_of(lowering.channelsOf(question.system).expandChannels(graphOptions.observedLabels, occurring),
             [&](LabelId label) { return !occurring.contains(label); }))
    return true;
  if (question.semantics.fairness == Choice::Weak)
    return false;
  TemporalFormula never;
  never.op = TemporalFormula::Op::False;
  RunSearch anyRun;
  std::ignore = searchOnTheFly(never, anyRun);
  return !anyRun.isFound;
}

Lowered<LivenessSystem> FormulaGraphBuilder::run() {
  const SystemModel &system = *lowering.theModel().findSystem(question.system);
  bool needsGraph =
      system.hasBoundRestriction() || graphOptions.crashesAreSpurious ||
      any_of(system.leaves, [](const SystemLeaf &leaf) { return leaf.component && leaf.component->hasStrongFairness; });
  if (question.semantics.fairness == Choice::Fair || needsGraph || question.method.engine || abstractFormula.isSafety())
    return buildGraphUntilViolation();
  uint64_t opening = options.engines->schedule().smallSystemStates;
  if (Lowered<LivenessSystem> small = wholeGraph(std::min(tuning::MaxStatesBeforeOnTheFlyLtl, opening));
      !small.error_or({}).hasTooManyStates())
    return small;
  RunSearch search;
  Lowered<LivenessSystem> part = searchOnTheFly(formula, search);
  if (!part)
    return part;
  if (search.isFound) {
    // Prefer the whole graph if it is small. It has shorter counterexamples, and the diagnosis of a violation can
    // explore it.
    Lowered<LivenessSystem> whole = wholeGraph(opening);
    part->onTheFlyStatistics = search.statistics;
    return whole ? whole : part;
  }
  bool holds = search.limit == Budget::Limit::None;
  if (search.limit == Budget::Limit::States ||
      (holds && (search.reachesError || (options.reviewsResults && mayBeVacuous(*part)))))
    return buildGraphUntilViolation();
  if (holds && options.certify)
    if (Lowered<LivenessSystem> whole = graphToCertify()) {
      whole->isSearchReduced = part->isReduced();
      part = std::move(whole);
    }
  part->onTheFlyStatistics = search.statistics;
  part->onTheFlyLimit = search.limit;
  part->isErrorFree = holds && search.exploredAllStates;
  return part;
}

Lowered<LivenessSystem> graphForFormula(const Question &question, const TemporalFormula &formula,
                                        std::vector<ir::ExprRef> conditions, Lowering &lowering,
                                        const CheckOptions &options) {
  GraphOptions view{.observedConditions = std::move(conditions), .jobs = options.jobs};
  if (question.semantics.fairness == Choice::Weak)
    view.threadObservation = GraphOptions::ThreadObservation::ForFairness;
  else
    view.crashesAreSpurious = canCrash(*lowering.theModel().findSystem(question.system));
  collectLabels(lowering.theModel(), formula, view.observedLabels);
  return FormulaGraphBuilder(question, formula, std::move(view), lowering, options).run();
}

} // namespace tenon
