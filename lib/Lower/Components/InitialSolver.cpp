//===- InitialSolver.cpp - The solutions of `initially` -------------------===//

#include "InitialSolver.h"

#include "tenon/Core/Program/FiniteValues.h"
#include "tenon/Support/Tuning.h"
#include "tenon/Support/WorkMeter.h"

#include "llvm/ADT/BitVector.h"

#include <random>

using namespace llvm;

namespace tenon {

namespace {

class InitialSolver {
public:
  InitialSolver(const ProgramSystem &system, const Budget &budget)
      : system(system), terms(system.terms, system.terms->size()), meter(budget) {}

  std::shared_ptr<const InitialRows> listAll(Term condition);
  std::shared_ptr<const InitialRows> sample(Term condition, size_t most);

private:
  Term scalarizeCondition(Term condition);
  bool extendAssignment(Term condition);
  std::shared_ptr<const InitialRows> takeSortedSolutions();

  const ProgramSystem &system;
  TermContext terms;
  WorkMeter meter;
  std::vector<Term> elementVariables;
  std::vector<SmallDomain> domains;
  std::vector<int64_t> currentAssignment;
  BitVector isUnassigned;
  size_t triesLeft = 0, subtermsPerElement = 1;
  /// When sampling, the search tries an element's values from a random one with probability 1/`randomStartOneIn`, and
  /// otherwise from the least one. This member is 0 when all solutions are listed.
  unsigned randomStartOneIn = 0;
  std::minstd_rand random; // NOLINT(cert-msc*): The fixed seed makes samples reproducible.
  InitialRows foundSolutions;
};

} // namespace

/// Rewrites the condition with one variable per array element. Returns null if there are too many elements or values.
Term InitialSolver::scalarizeCondition(Term condition) {
  DenseMap<VariableId, Term> wholes;
  for (VariableId id : foundSolutions.variables) {
    const Sort &sort = system.variables[id].sort;
    std::optional<SmallDomain> domain = smallDomainOf(system.variables[id]);
    if (!domain || elementVariables.size() + sort.length > tuning::MaxInitialSolverScalars)
      return nullptr;
    for (uint64_t i = 0; i < std::max<uint64_t>(sort.length, 1); ++i)
      elementVariables.push_back(terms.variable(elementVariables.size(), sort.length == 0 ? sort : sort.elementSort()));
    domains.resize(elementVariables.size(), *domain);
    wholes[id] = sort.length == 0 ? elementVariables.back()
                                  : arrayOfElements(ArrayRef(elementVariables).take_back(sort.length), terms);
  }
  currentAssignment.resize(elementVariables.size());
  isUnassigned.resize(elementVariables.size(), true);

  condition = terms.substitute(condition, [&](VariableId id) { return wholes.lookup(id); });
  subtermsPerElement += subtermsOf(condition).size() / std::max<size_t>(elementVariables.size(), 1);
  return condition;
}

/// Extends the partial assignment by backtracking, and records the solutions. Returns false if the search stops early:
/// at a limit, or when sampling has found a solution.
bool InitialSolver::extendAssignment(Term condition) {
  if (!condition->hasVariables() && !isConstant(condition))
    condition = constantOf(terms, evaluate(condition, {}));
  if (condition == terms.boolean(false))
    return true;
  if (isUnassigned.none()) {
    foundSolutions.rows.push_back(currentAssignment);
    return randomStartOneIn == 0 &&
           foundSolutions.rows.size() * currentAssignment.size() <= tuning::MaxListedInitialScalars;
  }

  Term first = condition;
  while (first->hasVariables() && first->op() != TermOp::Variable)
    first = *find_if(first->operands(), std::mem_fn(&TermNode::hasVariables));
  VariableId next = first->hasVariables() ? first->variable() : isUnassigned.find_first();
  isUnassigned.reset(next);

  uint64_t count = domains[next].size(),
           start = randomStartOneIn != 0 && random() % randomStartOneIn == 0 ? random() % count : 0;
  for (uint64_t tried = 0; tried < count; ++tried) {
    currentAssignment[next] = domains[next].low + static_cast<int64_t>((start + tried) % count);
    Term value = terms.number(elementVariables[next]->sort(), DynamicAPInt(currentAssignment[next]));
    if (triesLeft-- == 0 ||
        !meter.spend(tuning::WorkPerInitialSolverTerm * subtermsPerElement * (isUnassigned.count() + 1)) ||
        !extendAssignment(terms.substitute(condition, [&](VariableId id) { return id == next ? value : nullptr; })))
      return false;
  }
  isUnassigned.set(next);
  return true;
}

std::shared_ptr<const InitialRows> InitialSolver::takeSortedSolutions() {
  llvm::sort(foundSolutions.rows);
  foundSolutions.rows.erase(llvm::unique(foundSolutions.rows), foundSolutions.rows.end());
  return std::make_shared<const InitialRows>(std::move(foundSolutions));
}

std::shared_ptr<const InitialRows> InitialSolver::listAll(Term condition) {
  triesLeft = tuning::MaxInitialSolverAssignments;
  foundSolutions.variables = variablesOf(system.initially);
  Term plain = scalarizeCondition(condition);
  return plain && extendAssignment(plain) ? takeSortedSolutions() : nullptr;
}

/// Samples solutions, restarting the search for each so that one bad early choice cannot use up the budget. Some
/// attempts prefer the least values, because large random sets rarely satisfy an invariant.
std::shared_ptr<const InitialRows> InitialSolver::sample(Term condition, size_t most) {
  // Assign all uninitialized variables, since each one left out would multiply the initial states by its values.
  for (auto [id, variable] : enumerate(system.variables))
    if (!variable.initial)
      foundSolutions.variables.push_back(id);

  Term plain = scalarizeCondition(condition);
  for (unsigned attempt = 0;
       plain && !elementVariables.empty() && !meter.isStopped() && foundSolutions.rows.size() < most; ++attempt) {
    randomStartOneIn = 1U << attempt % tuning::InitialSampleRandomnessLevels;
    triesLeft = tuning::InitialSampleTriesPerScalar * elementVariables.size();
    isUnassigned.set();
    if (extendAssignment(plain)) // The search was exhaustive, so there is no solution.
      break;
  }
  return foundSolutions.rows.empty() ? nullptr : takeSortedSolutions();
}

std::shared_ptr<const InitialRows> enumerateInitialValuations(const ProgramSystem &system, Term condition,
                                                              const Budget &budget) {
  return InitialSolver(system, budget).listAll(condition);
}

std::shared_ptr<const InitialRows> sampleInitialValuations(const ProgramSystem &system, Term condition, size_t most,
                                                           const Budget &budget) {
  return InitialSolver(system, budget).sample(condition, most);
}

} // namespace tenon
