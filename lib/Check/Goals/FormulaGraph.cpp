//===- FormulaGraph.cpp - How much of a graph a formula needs -------------===//

#include "FormulaGraph.h"

#include "InitialChoice.h"
#include "ViolationAutomaton.h"

#include "tenon/Check/Goals/FormulaOverValues.h"
#include "tenon/Check/Goals/SearchEngines.h"
#include "tenon/Core/Ltl/SafetyMonitor.h"

using namespace llvm;

namespace tenon {

namespace {

class FormulaExplorer {
public:
  FormulaExplorer(const Question &question, const TemporalFormula &formula, GraphOptions view, Lowering &lowering,
                  const CheckOptions &options)
      : question(question), formula(formula), view(std::move(view)), lowering(lowering), options(options) {}

  Lowered<LivenessSystem> run();

private:
  Lowered<LivenessSystem> wholeGraph(uint64_t maxStates, StepPasses passes = {}) const;
  Lowered<LivenessSystem> graphToCertify();
  Lowered<LivenessSystem> growingGraph();
  bool hasViolation(const LivenessSystem &part);
  bool allowsPasses();
  Lowered<LivenessSystem> searchOnTheFly(const TemporalFormula &asked, RunSearch &search);
  bool mayBeVacuous(const LivenessSystem &part);

  const Question &question;
  const TemporalFormula &formula;
  GraphOptions view;
  Lowering &lowering;
  const CheckOptions &options;
  const Budget &budget = lowering.theBudget();
  FormulaOverSteps over{lowering.theModel(), formula};
  std::optional<bool> ignoresOthers;
};

} // namespace

Lowered<LivenessSystem> FormulaExplorer::wholeGraph(uint64_t maxStates, StepPasses passes) const {
  GraphOptions limited = view;
  limited.maxStates = maxStates;
  limited.passes = passes;
  return graphWithOptions(question, limited, lowering);
}

Lowered<LivenessSystem> FormulaExplorer::graphToCertify() {
  Lowered<LivenessSystem> plain = wholeGraph(MaxCertifiedGraph);
  if (plain.error_or({}).hasTooManyStates() && allowsPasses())
    return wholeGraph(MaxCertifiedGraph, StepPasses::all(options.engines->allowsPartialOrder));
  return plain;
}

bool FormulaExplorer::allowsPasses() {
  if (!ignoresOthers)
    ignoresOthers = ignoresOtherSteps(lowering.theModel(), formula, budget);
  return *ignoresOthers;
}

/// Whether a partial state graph violates the formula. Returns false if the formula depends on steps that it does not name,
/// since a prefix may then look bad only because its continuations have not been explored.
bool FormulaExplorer::hasViolation(const LivenessSystem &part) {
  if (!allowsPasses())
    return false;
  FormulaOverValues known(formula, part.network, part.graph.get(), lowering);
  bool byPrefix = over.isSafety() && isSafety(known.model, *known.formula, &known.occurring);
  FormulaQuestion asked{known.model, *known.formula, *question.meaning.fair, byPrefix, &part.threads};
  Finding finding = decideFormula(part.network, asked, budget, [&](FormulaAim aim) {
    return decide({.aim = std::move(aim), .network = &part.network, .jobs = options.jobs}, *options.engines, budget,
                  &options.engines->direct());
  });
  return finding.verdict() == Verdict::Violated;
}

Lowered<LivenessSystem> FormulaExplorer::growingGraph() {
  auto isViolated = [this](const LivenessSystem &part) { return hasViolation(part); };
  return graphFor(question, view, lowering, options, isViolated, [&](const LivenessSystem &reduced) {
    // Pass no graph if the formula has no state predicates. With a graph, FormulaOverValues could prefix `X` to skip the choice
    // of initial values, which is needless here because the reductions keep that step.
    FormulaOverValues known(formula, reduced.network, view.conditions.empty() ? nullptr : reduced.graph.get(),
                            lowering);
    return dependsOnOtherSteps({known.model, *known.formula}, reduced.network, budget) == false;
  });
}

/// Searches for a violation on the fly, and returns the subgraph that contains it. Without a violation, the result has a
/// single placeholder state, but its alphabet still lists the system's actions.
Lowered<LivenessSystem> FormulaExplorer::searchOnTheFly(const TemporalFormula &asked, RunSearch &search) {
  GraphOptions own = view;
  if (allowsPasses())
    own.passes = StepPasses::all(options.engines->allowsPartialOrder);
  own.exploreSubgraph = [&](LivenessSteps &steps) {
    bool isWeak = question.meaning.fair == Choice::Weak;
    bool skipsChoice = view.conditions.empty() && steps.compiled->initialCount() > 1 && !allowsPasses();
    FormulaOverSteps judged(lowering.theModel(), skipsChoice ? afterInitialChoice(asked) : asked);
    ViolationAutomaton judge(judged, steps, isWeak, budget);
    search = searchRun(*steps.compiled, judge, {isWeak, view.conditions.empty() && !skipsChoice, options.jobs}, budget);
    if (search.isFound)
      return std::move(search.part);
    size_t words = steps.compiled->endsOfFields().size();
    return StateGraph{words, std::vector<uint64_t>(words), {0, 0}, {}, Budget::Limit::None, /*isPart=*/true};
  };
  return graphWithOptions(question, own, lowering);
}

/// Whether the formula may hold vacuously, because it names an action that the system lacks or the system has no
/// infinite run. The review then needs the whole graph.
bool FormulaExplorer::mayBeVacuous(const LivenessSystem &part) {
  Alphabet occurring = part.network.visibleAlphabet();
  if (any_of(lowering.channelsOf(question.system).expandChannels(view.labels, occurring),
             [&](LabelId label) { return !occurring.contains(label); }))
    return true;
  if (question.meaning.fair == Choice::Weak)
    return false;
  TemporalFormula never;
  never.op = TemporalFormula::Op::False;
  RunSearch anyRun;
  searchOnTheFly(never, anyRun);
  return !anyRun.isFound;
}

Lowered<LivenessSystem> FormulaExplorer::run() {
  constexpr uint64_t FewStates = uint64_t(1) << 11;
  const SystemModel &system = *lowering.theModel().findSystem(question.system);
  bool needsGraph = system.hasBound() || view.crashesAreSpurious || any_of(system.leaves, [](const SystemLeaf &leaf) {
                      return leaf.component && leaf.component->hasStrongFairness;
                    });
  if (question.meaning.fair == Choice::Fair || needsGraph || question.method.engine || over.isSafety())
    return growingGraph();
  uint64_t opening = options.engines->schedule().smallSystemStates;
  if (Lowered<LivenessSystem> small = wholeGraph(std::min(FewStates, opening)); !small.error_or({}).hasTooManyStates())
    return small;
  RunSearch search;
  Lowered<LivenessSystem> part = searchOnTheFly(formula, search);
  if (!part)
    return part;
  if (search.isFound) {
    // Prefer the whole graph if it is small. It has shorter counterexamples, and the diagnosis of a violation can explore it.
    Lowered<LivenessSystem> whole = wholeGraph(opening);
    part->searched = search.statistics;
    return whole ? whole : part;
  }
  bool holds = search.limit == Budget::Limit::None;
  if (search.limit == Budget::Limit::States ||
      (holds && (search.reachesError || (options.review && mayBeVacuous(*part)))))
    return growingGraph();
  if (holds && options.certify)
    if (Lowered<LivenessSystem> whole = graphToCertify()) {
      whole->isSearchReduced = part->isReduced();
      part = std::move(whole);
    }
  part->searched = search.statistics;
  part->onTheFlyLimit = search.limit;
  part->isErrorFree = holds && search.exploredAllStates;
  return part;
}

Lowered<LivenessSystem> graphForFormula(const Question &question, const TemporalFormula &formula,
                                        std::vector<ir::ExprRef> conditions, Lowering &lowering,
                                        const CheckOptions &options) {
  GraphOptions view{.conditions = std::move(conditions), .jobs = options.jobs};
  if (question.meaning.fair == Choice::Weak)
    view.threads = GraphOptions::Threads::Fair;
  else
    view.crashesAreSpurious = canCrash(*lowering.theModel().findSystem(question.system));
  collectLabels(lowering.theModel(), formula, view.labels);
  return FormulaExplorer(question, formula, std::move(view), lowering, options).run();
}

} // namespace tenon
