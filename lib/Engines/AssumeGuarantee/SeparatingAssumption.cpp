//===- SeparatingAssumption.cpp - The smallest assumption -----------------===//
//
// A sample holds words with the letters that must and must not follow them. The solver proposes an automaton of k
// states that agrees with it, and k grows only if there is none. Searches of both premises add its mistakes to the
// sample. A clique of words that cannot share a state gets fixed states, which breaks symmetry and bounds k from below.
//
// If the property is violated, ever larger automata agree with the sample. So a search for a violation goes a little
// further before each conjecture.
//
//===----------------------------------------------------------------------===//

#include "tenon/Engines/AssumeGuarantee/SeparatingAssumption.h"

#include "AssumptionEncoding.h"
#include "PremiseSearch.h"
#include "Projection.h"
#include "ViolationSearch.h"

#include "tenon/Support/Tuning.h"

#include <cassert>

namespace tenon {

namespace {

class SeparatingSearch {
public:
  SeparatingSearch(const AssumptionProblem &p, const Budget &b)
      : problem(p), budget(b), letters(p.interface.actions()), legal(p.checked, p.interface, letters, b) {}
  AssumptionResult run();

private:
  void search(Sample &sample, AssumptionEncoding &encoding);
  bool solve(const Sample &sample, AssumptionEncoding &encoding);
  void grow(AssumptionEncoding &encoding);
  void showProgress(const AssumptionEncoding &encoding) const {
    budget.proofProgress({encoding.stateCount(), letters.size(), result.iterations, 0});
  }

  const AssumptionProblem &problem;
  const Budget &budget;
  std::vector<Action> letters;
  LegalLanguage legal;
  AssumptionResult result;
};

AssumptionResult SeparatingSearch::run() {
  if (legal.initial() == LegalLanguage::Illegal) {
    result.violation.emplace();
    return std::move(result);
  }
  Sample sample(problem, legal);
  AssumptionEncoding encoding(sample, problem.interface.size());
  search(sample, encoding);
  result.satVariables = encoding.sat().variableCount();
  result.satClauses = encoding.sat().clauseCount();
  return std::move(result);
}

void SeparatingSearch::search(Sample &sample, AssumptionEncoding &encoding) {
  PremiseSearch premises(problem, legal, budget);
  ViolationSearch violations(problem, legal);
  while (true) {
    if (sample.contradiction()) {
      result.violation = sample.contradiction();
      return;
    }
    // Not more work than the rest; so a proof pays little for it.
    result.violation =
        violations.advance(tuning::ViolationPairsPerConjecture + tuning::ViolationPairsPerSampleNode * sample.size());
    if (result.violation)
      return;
    encoding.addNodes();
    if (!solve(sample, encoding))
      return;
    Conjecture conjecture = encoding.conjecture();
    ++result.iterations;
    showProgress(encoding);

    std::vector<Mistake> uncovered = premises.findUncovered(conjecture), illegal;
    if (premises.limit() == Budget::Limit::None) {
      premises.removeUnused(conjecture);
      illegal = premises.findIllegal(conjecture);
    }
    result.limit = premises.limit();
    if (result.limit != Budget::Limit::None)
      return;
    if (uncovered.empty() && illegal.empty()) {
      result.assumption = conjectureLts(conjecture, problem.interface).renamed("A");
      return;
    }
    // A conjecture makes no mistake about nodes, so there is a new state or word in each.
    [[maybe_unused]] Sample::NodeId known = sample.size();
    for (const Mistake &mistake : uncovered) {
      sample.addStates(mistake.path);
      sample.add(mistake.word);
    }
    for (const Mistake &mistake : illegal)
      sample.add(mistake.word);
    assert(sample.size() > known);
  }
}

/// Adds states until there is an automaton.
bool SeparatingSearch::solve(const Sample &sample, AssumptionEncoding &encoding) {
  std::vector<Sample::NodeId> clique = sample.findClique();
  while (encoding.stateCount() < clique.size())
    grow(encoding);
  while (true)
    switch (encoding.solve(clique, budget)) {
    case SatSolver::Answer::Satisfiable:
      return true;
    case SatSolver::Answer::Unsatisfiable:
      grow(encoding);
      break;
    case SatSolver::Answer::Unknown:
      result.limit = encoding.sat().limit();
      return false;
    }
}

void SeparatingSearch::grow(AssumptionEncoding &encoding) {
  encoding.addState();
  showProgress(encoding);
}

} // namespace

AssumptionResult findSeparatingAssumption(const AssumptionProblem &problem, const Budget &budget) {
  return SeparatingSearch(problem, budget).run();
}

} // namespace tenon
