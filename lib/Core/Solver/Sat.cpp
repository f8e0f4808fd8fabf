//===- Sat.cpp - Satisfiability of clauses --------------------------------===//

#include "tenon/Core/Solver/Sat.h"

#include "tenon/Support/Host/SystemLimits.h"
#include "tenon/Support/Host/Threads.h"
#include "tenon/Support/Tuning.h"

#include "minisat/core/Solver.h"

#include <algorithm>
#include <cassert>
#include <utility>

namespace tenon {

using Minisat::lbool; // The macros l_True, l_False and l_Undef name it.

class SatSolver::Engine {
public:
  Minisat::Solver solver;
  Minisat::vec<Minisat::Lit> buffer; ///< For clauses and assumptions.
  Work pending = 0;                  ///< The next search pays for the variables and clauses that were added.

  void fillBuffer(llvm::ArrayRef<SatLiteral> literals) {
    buffer.clear();
    for (SatLiteral literal : literals)
      buffer.push(Minisat::mkLit(static_cast<Minisat::Var>(literal.variable()), literal.isNegated()));
  }
  lbool search(const Budget &budget, uint64_t mostConflicts, Budget::Limit &limit);
  lbool searchSlice(int64_t propagations, const Budget &budget, Budget::Limit &limit);
};

/// Searches for at most so many propagations, or without end if that is 0, and spends the work.
lbool SatSolver::Engine::searchSlice(int64_t propagations, const Budget &budget, Budget::Limit &limit) {
  uint64_t propagated = solver.propagations, conflicts = solver.conflicts;
  if (propagations != 0)
    solver.setPropBudget(propagations);
  lbool answer = solver.solveLimited(buffer);
  solver.budgetOff();
  limit = budget.spend(std::exchange(pending, 0) + 20 * Work(solver.nVars()) +
                       120 * (solver.propagations - propagated) + 5000 * (solver.conflicts - conflicts));
  return answer;
}

/// Most searches are short and need no watch. One with a limit on conflicts may be one attempt among others, so it goes
/// in slices, between which the others can take their turns.
lbool SatSolver::Engine::search(const Budget &budget, uint64_t mostConflicts, Budget::Limit &limit) {
  limit = budget.exceeded();
  lbool answer = l_Undef;
  auto isOpen = [&] { return answer == l_Undef && limit == Budget::Limit::None; };
  if (mostConflicts == 0 && isOpen()) {
    solver.setConfBudget(tuning::MaxUnwatchedSatConflicts);
    answer = searchSlice(tuning::MaxUnwatchedSatPropagations, budget, limit);
  }
  if (mostConflicts == 0 && isOpen()) {
    BudgetWatchdog watch([this] { solver.interrupt(); }, budget);
    if (watch.isActive()) {
      answer = searchSlice(0, budget, limit);
      limit = watch.stop();
    }
  }
  solver.clearInterrupt();
  // Each slice starts over with what has been learned. They grow, so that the search comes to an end.
  for (int64_t slice = tuning::FirstSatSlicePropagations + solver.nVars(); isOpen(); slice += slice / 8) {
    if (mostConflicts != 0 && solver.conflicts >= mostConflicts) {
      limit = Budget::Limit::States;
      break;
    }
    if (mostConflicts != 0)
      solver.setConfBudget(static_cast<int64_t>(mostConflicts - solver.conflicts));
    answer = searchSlice(slice, budget, limit);
  }
  if (answer != l_Undef)
    limit = Budget::Limit::None;
  return answer;
}

/// Makes a call in which MiniSat allocates. Once that has failed, a variable or a clause may be missing, so no further
/// call is made.
static void callMinisat(Budget::Limit &limit, llvm::function_ref<void()> call) {
  if (limit == Budget::Limit::Memory)
    return;
  try {
    call();
  } catch (const Minisat::OutOfMemoryException &) {
    recordShortage(Shortage::Allocation);
    limit = Budget::Limit::Memory;
  }
}

SatSolver::SatSolver() {
  callMinisat(limitReached, [&] { engine = std::make_unique<Engine>(); });
}

SatSolver::~SatSolver() = default;

SatLiteral SatSolver::addVariable() {
  callMinisat(limitReached, [&] {
    engine->pending += 150;
    engine->solver.newVar();
  });
  return SatLiteral(static_cast<uint32_t>(variables++));
}

void SatSolver::addClause(llvm::ArrayRef<SatLiteral> clause) {
  ++clauses;
  callMinisat(limitReached, [&] {
    engine->pending += 200 + 20 * clause.size();
    engine->fillBuffer(clause);
    engine->solver.addClause_(engine->buffer);
  });
}

SatSolver::Answer SatSolver::solve(llvm::ArrayRef<SatLiteral> assumptions, const Budget &budget) {
  failed.clear();
  lbool answer = l_Undef;
  callMinisat(limitReached, [&] {
    engine->fillBuffer(assumptions);
    answer = engine->search(budget, mostConflicts, limitReached);
  });
  if (answer == l_Undef)
    return Answer::Unknown;
  if (answer == l_True)
    return Answer::Satisfiable;
  const auto &conflict = engine->solver.conflict;
  for (int i = 0; i < conflict.size(); ++i)
    failed.emplace_back(static_cast<uint32_t>(Minisat::var(conflict[i])), !Minisat::sign(conflict[i]));
  std::sort(failed.begin(), failed.end());
  return Answer::Unsatisfiable;
}

bool SatSolver::value(SatLiteral literal) const {
  assert(literal.variable() < static_cast<uint32_t>(engine->solver.model.size()) && "no value for this variable");
  return (engine->solver.model[static_cast<int>(literal.variable())] == l_True) != literal.isNegated();
}

} // namespace tenon
