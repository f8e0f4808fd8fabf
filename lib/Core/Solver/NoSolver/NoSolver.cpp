//===- NoSolver.cpp - Solver stubs for builds without Z3 ------------------===//

#include "tenon/Core/Solver/Elimination.h"
#include "tenon/Core/Solver/Horn.h"
#include "tenon/Support/Host/Threads.h"

using namespace llvm;

namespace tenon {

class Z3Bridge {};
class SmtSolver::Engine {};

// clang-format off
bool hasSolver() { return false; }

SmtContext::SmtContext(TermContext &terms) : termContext(terms) {}
SmtContext::~SmtContext() = default;
SmtWatch::SmtWatch(SmtContext &, const Budget &) {}
SmtWatch::~SmtWatch() = default;

SmtSolver::SmtSolver(SmtContext &context, uint64_t, SmtTheory) : context(context) {}
SmtSolver::~SmtSolver() = default;
void SmtSolver::setEffort(uint64_t) {}
void SmtSolver::push() {}
void SmtSolver::pop(unsigned) {}
void SmtSolver::add(Term) {}
void SmtSolver::addForAll(ArrayRef<Term>, Term) {}
SmtAnswer SmtSolver::check(ArrayRef<Term>, const Budget &) { return SmtAnswer::Unknown; }
std::optional<DataValue> SmtSolver::value(Term) const { return std::nullopt; }
ArrayRef<size_t> SmtSolver::core() const { return {}; }
Budget::Limit SmtSolver::limit() const { return Budget::Limit::None; }
std::string SmtSolver::reason() const { return needsSolver(); }

std::optional<std::vector<DataValue>> leastValues(SmtSolver &, ArrayRef<Term>, const Budget &) { return std::nullopt; }
std::optional<bool> isValid(SmtContext &, Term, const Budget &, uint64_t) { return std::nullopt; }
Term eliminate(SmtContext &, ArrayRef<Term>, Term, const Budget &) { return nullptr; }
Projection project(SmtContext &, ArrayRef<Term>, Term, unsigned, const Budget &) { return {}; }
Term simplifyUnder(SmtContext &, Term condition, Term, const Budget &) { return condition; }
// clang-format on

HornAnswer solveHorn(SmtContext &, const HornProblem &, const HornOptions &, const Budget &) {
  return {SmtAnswer::Unknown, {}, needsSolver()};
}

} // namespace tenon
