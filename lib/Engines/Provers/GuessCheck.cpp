//===- GuessCheck.cpp - Finds the inductive subset of the guesses ---------===//
//
// The solver sees no quantifiers. A candidate invariant about all indices of an array is proved for one arbitrary
// index. As a premise, it is instantiated at that index and at the indices where the step reads an array.
//
//===----------------------------------------------------------------------===//

#include "GuessCheck.h"

#include "Guesses.h"

#include "tenon/Support/Tuning.h"

#include "llvm/ADT/SetVector.h"

#include <set>

using namespace llvm;

namespace tenon {

namespace {

class GuessChecker {
public:
  GuessChecker(const StepGraph &graph, NodeLemmas facts, const Budget &budget)
      : graph(graph), terms(graph.terms()), budget(budget), smt(terms),
        solver(smt, tuning::GuessedInvariantSolverEffort), provenLemmas(std::move(facts)) {}

  EngineAnswer run();

private:
  Term valueAfterStep(const GraphStep &step, Term term) const;
  std::vector<Term> premises(ArrayRef<Lemma> lemmas, const GraphStep &step) const;
  void dropRefutedGuesses(const GraphStep &step, Term premise);
  void addInductiveSubset(NodeLemmas group);
  bool excludesViolations();
  NodeLemmas neededLemmas();

  const StepGraph &graph;
  TermContext &terms;
  const Budget &budget;
  SmtContext smt;
  SmtSolver solver;
  NodeLemmas provenLemmas, guesses;
};

} // namespace

Term GuessChecker::valueAfterStep(const GraphStep &step, Term term) const {
  return terms.substitute(term, [&](VariableId id) {
    const auto *update = find_if(step.updates, [&](const auto &one) { return one.first == id; });
    return update == step.updates.end() ? nullptr : update->second;
  });
}

/// Returns each lemma as a condition on the state before a step. Quantified lemmas are instantiated at the indices that
/// the step reads.
std::vector<Term> GuessChecker::premises(ArrayRef<Lemma> lemmas, const GraphStep &step) const {
  SmallVector<Term> roots{step.guard};
  append_range(roots, make_second_range(step.updates));
  SetVector<Term> positions;
  for (Term root : roots)
    for (Term term : subtermsOf(root))
      if (term->op() == TermOp::Select) {
        positions.insert(term->operand(1));
        positions.set_union(variableTermsOf(term->operand(1)));
      }
  positions.remove_if([](Term position) { return position->sort() != Sort::integer(); });
  std::vector<Term> all;
  for (const Lemma &lemma : lemmas) {
    SmallVector<Term> instances{lemma.condition};
    for (Term bound : lemma.forAll)
      for (Term position : positions)
        instances.push_back(terms.substitute(
            lemma.condition, [&](VariableId id) { return id == bound->variable() ? position : nullptr; }));
    all.push_back(terms.andOf(instances));
  }
  return all;
}

/// Drops each candidate invariant of the step's target node that may be false after the step. One solver model refutes
/// many candidates at once. If the solver gives up, each candidate is checked separately.
void GuessChecker::dropRefutedGuesses(const GraphStep &step, Term premise) {
  std::vector<Lemma> &open = guesses[step.target];
  DenseMap<Term, Term> claims;
  for (const Lemma &guess : open)
    claims[guess.condition] = valueAfterStep(step, guess.condition);
  auto claimOf = [&](const Lemma &guess) { return claims.lookup(guess.condition); };
  solver.push();
  solver.add(terms.andOf({premise, step.guard}));
  SmtAnswer answer = SmtAnswer::Satisfiable;
  for (size_t before = SIZE_MAX; answer == SmtAnswer::Satisfiable && open.size() < before;) {
    before = open.size();
    solver.push();
    solver.add(terms.notOf(terms.andOf(to_vector(map_range(open, claimOf)))));
    answer = solver.check(budget);
    if (answer == SmtAnswer::Satisfiable)
      erase_if(open, [&](const Lemma &guess) {
        std::optional<DataValue> value = solver.value(claimOf(guess));
        return !value || value->scalar().numerator == 0;
      });
    solver.pop();
  }
  if (answer != SmtAnswer::Unsatisfiable)
    erase_if(open, [&](const Lemma &guess) {
      return budget.exceeded() != Budget::Limit::None ||
             solver.checkWith(terms.notOf(claimOf(guess)), budget) != SmtAnswer::Unsatisfiable;
    });
  solver.pop();
}

void GuessChecker::addInductiveSubset(NodeLemmas group) {
  guesses = std::move(group);
  std::set<uint32_t> pending;
  for (uint32_t node = 0; node < graph.size(); ++node) {
    auto isKnown = [&](Term condition) { return is_contained(provenLemmas[node], Lemma{{}, condition}); };
    erase_if(guesses[node], [&](const Lemma &guess) {
      Term whole = guess.condition;
      return isKnown(terms.boolean(false)) || isKnown(whole) ||
             (whole->op() == TermOp::Or && any_of(whole->operands(), isKnown));
    });
    pending.insert(node);
  }
  dropRefutedGuesses(graph.initialStep(), terms.boolean(true));
  while (!pending.empty()) {
    uint32_t node = pending.extract(pending.begin()).value();
    for (const GraphStep &step : graph.node(node).steps) {
      size_t before = guesses[step.target].size();
      if (before != 0)
        dropRefutedGuesses(step,
                           terms.andOf(premises(to_vector(concat<Lemma>(provenLemmas[node], guesses[node])), step)));
      if (guesses[step.target].size() != before)
        pending.insert(step.target);
    }
  }
  for (auto [lemmas, kept] : zip(provenLemmas, guesses))
    append_range(lemmas, kept);
}

bool GuessChecker::excludesViolations() {
  for (uint32_t node = 0; node < graph.size(); ++node)
    for (const GraphStep &step : graph.node(node).steps) {
      if (!graph.node(step.target).violation)
        continue;
      ArrayRef<Term> disjuncts = step.guard->op() == TermOp::Or ? step.guard->operands() : ArrayRef(step.guard);
      for (Term disjunct : disjuncts)
        if (solver.checkWith(premises(provenLemmas[node], step), disjunct, budget) != SmtAnswer::Unsatisfiable)
          return false;
    }
  return !graph.node(0).violation;
}

/// Returns the lemmas that the proof needs, by following unsatisfiable cores backward from the violations. Most valid
/// guesses are irrelevant, and would make the invariant unreadable.
NodeLemmas GuessChecker::neededLemmas() {
  NodeLemmas needed(graph.size());
  std::set<uint32_t> pending;
  for (uint32_t node = 0; node < graph.size(); ++node)
    if (graph.node(node).violation) {
      needed[node] = {{{}, terms.boolean(false)}};
      pending.insert(node);
    }
  auto support = [&](uint32_t node, const GraphStep &step) {
    Term claim = terms.andOf(to_vector(map_range(needed[step.target], std::mem_fn(&Lemma::condition))));
    solver.push();
    solver.add(
        terms.andOf({terms.andOf(premises(needed[node], step)), step.guard, terms.notOf(valueAfterStep(step, claim))}));
    bool hasCore = solver.check(premises(provenLemmas[node], step), budget) == SmtAnswer::Unsatisfiable;
    for (auto [i, lemma] : enumerate(provenLemmas[node]))
      if ((!hasCore || is_contained(solver.core(), i)) && !is_contained(needed[node], lemma)) {
        needed[node].push_back(lemma);
        pending.insert(node);
      }
    solver.pop();
  };
  while (!pending.empty()) {
    uint32_t target = pending.extract(std::prev(pending.end())).value();
    for (uint32_t node = 0; node < graph.size(); ++node)
      for (const GraphStep &step : graph.node(node).steps)
        if (step.target == target && needed[node].size() < provenLemmas[node].size())
          support(node, step);
  }
  return needed;
}

EngineAnswer GuessChecker::run() {
  for (NodeLemmas &group : guessLemmas(graph, budget)) {
    if (all_of(group, [](const std::vector<Lemma> &lemmas) { return lemmas.empty(); }))
      continue;
    addInductiveSubset(std::move(group));
    if (excludesViolations())
      return {Verdict::Holds, neededLemmas(), ""};
  }
  return {};
}

EngineAnswer checkGuesses(const StepGraph &graph, NodeLemmas facts, const Budget &budget) {
  return GuessChecker(graph, std::move(facts), budget).run();
}

} // namespace tenon
