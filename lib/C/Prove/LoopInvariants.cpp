//===- LoopInvariants.cpp - Invariants in terms of the C source -----------===//

#include "LoopInvariants.h"

#include "tenon/C/Run/BoundedChecker.h"
#include "tenon/Core/Program/LinearForm.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon::seq {

/// Removes the lemmas that follow from the others, preferring to keep equations and short conditions.
static void removeRedundantLemmas(std::vector<Lemma> &lemmas, SmtSolver &solver, const Budget &budget) {
  TermContext &terms = solver.terms();
  for (Lemma &lemma : lemmas)
    if (std::optional<LinearConstraint> linear = linearConstraint(lemma.condition))
      lemma.condition = termOf(terms, *linear, Sort::integer());
  auto rank = [](const Lemma &lemma) {
    return std::pair(lemma.condition->op() != TermOp::Equal, subtermsOf(lemma.condition).size());
  };
  stable_sort(lemmas, [&](const Lemma &a, const Lemma &b) { return rank(a) < rank(b); });
  for (size_t i = lemmas.size(); i-- > 0 && budget.exceeded() == Budget::Limit::None;) {
    SmallVector<Term> conditions = to_vector(map_range(lemmas, std::mem_fn(&Lemma::condition)));
    conditions[i] = terms.notOf(conditions[i]);
    if (solver.checkWith(terms.andOf(conditions), budget) == SmtAnswer::Unsatisfiable)
      lemmas.erase(lemmas.begin() + static_cast<ptrdiff_t>(i));
  }
}

std::vector<std::string> describeLoopInvariants(const ProgramSystem &system, const ProgramInvariant &invariant,
                                                const SourceMgr &sources) {
  ProgramSystem shown = system;
  for (tenon::Program &thread : shown.components)
    for (ProgramLocation &location : thread.locations)
      if (location.range.isValid())
        location.name = placeOf(sources, location.range);
  SmtContext smt(*system.terms);
  SmtSolver solver(smt, tuning::CLemmaRedundancyEffort);
  Budget little;
  little.limitWork(30 * WorkPerMillisecond);
  ProgramInvariant atLoops;
  for (const ProgramInvariant::Entry &entry : invariant.entries) {
    auto isAtLoop = [&](const auto &thread) {
      Location location = entry.place[thread.index()];
      return location != ErrorLocation && thread.value().locations[location].range.isValid();
    };
    if (any_of(enumerate(system.components), isAtLoop))
      removeRedundantLemmas(atLoops.entries.emplace_back(entry).lemmas, solver, little);
  }
  return describeInvariant(shown, atLoops);
}

} // namespace tenon::seq
