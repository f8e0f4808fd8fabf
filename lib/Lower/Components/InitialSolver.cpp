//===- InitialSolver.cpp - The solutions of `initially` -------------------===//

#include "InitialSolver.h"

#include "tenon/Core/Program/FiniteValues.h"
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
  static constexpr size_t MaxNumbers = 1 << 24;

  Term overElements(Term condition);
  bool extend(Term condition);
  std::shared_ptr<const InitialRows> takeRows();

  const ProgramSystem &system;
  TermContext terms;
  WorkMeter meter;
  std::vector<Term> names;
  std::vector<SmallDomain> domains;
  std::vector<int64_t> row;
  BitVector isUnassigned;
  size_t triesLeft = 0, termsOfElement = 1;
  /// When sampling, the search tries an element's values from a random one with probability 1/`randomStartOneIn`, and otherwise from the least one. This member is 0 when all solutions are listed.
  unsigned rarity = 0;
  std::minstd_rand random; // NOLINT(cert-msc*): The fixed seed makes samples reproducible.
  InitialRows found;
};

} // namespace

/// Rewrites the condition with one variable per array element. Returns null if there are too many elements or values.
Term InitialSolver::overElements(Term condition) {
  constexpr size_t MaxElements = 4096;
  DenseMap<VariableId, Term> wholes;
  for (VariableId id : found.variables) {
    const Sort &sort = system.variables[id].sort;
    std::optional<SmallDomain> domain = smallDomainOf(system.variables[id]);
    if (!domain || names.size() + sort.length > MaxElements)
      return nullptr;
    for (uint64_t i = 0; i < std::max<uint64_t>(sort.length, 1); ++i)
      names.push_back(terms.variable(names.size(), sort.length == 0 ? sort : sort.elementSort()));
    domains.resize(names.size(), *domain);
    wholes[id] = sort.length == 0 ? names.back() : arrayOfElements(ArrayRef(names).take_back(sort.length), terms);
  }
  row.resize(names.size());
  isUnassigned.resize(names.size(), true);

  condition = terms.substitute(condition, [&](VariableId id) { return wholes.lookup(id); });
  termsOfElement += subtermsOf(condition).size() / std::max<size_t>(names.size(), 1);
  return condition;
}

/// Extends the partial assignment by backtracking, and records the solutions. Returns false if the search stops early: at a limit, or when sampling has found a solution.
bool InitialSolver::extend(Term condition) {
  constexpr Work WorkOfTerm = 50;
  if (!condition->hasVariables() && !isConstant(condition))
    condition = constantOf(terms, evaluate(condition, {}));
  if (condition == terms.boolean(false))
    return true;
  if (isUnassigned.none()) {
    found.rows.push_back(row);
    return rarity == 0 && found.rows.size() * row.size() <= MaxNumbers;
  }

  Term first = condition;
  while (first->hasVariables() && first->op() != TermOp::Variable)
    first = *find_if(first->operands(), std::mem_fn(&TermNode::hasVariables));
  VariableId next = first->hasVariables() ? first->variable() : isUnassigned.find_first();
  isUnassigned.reset(next);

  uint64_t count = domains[next].size(), start = rarity != 0 && random() % rarity == 0 ? random() % count : 0;
  for (uint64_t tried = 0; tried < count; ++tried) {
    row[next] = domains[next].low + static_cast<int64_t>((start + tried) % count);
    Term value = terms.number(names[next]->sort(), DynamicAPInt(row[next]));
    if (triesLeft-- == 0 || !meter.spend(WorkOfTerm * termsOfElement * (isUnassigned.count() + 1)) ||
        !extend(terms.substitute(condition, [&](VariableId id) { return id == next ? value : nullptr; })))
      return false;
  }
  isUnassigned.set(next);
  return true;
}

std::shared_ptr<const InitialRows> InitialSolver::takeRows() {
  llvm::sort(found.rows);
  found.rows.erase(llvm::unique(found.rows), found.rows.end());
  return std::make_shared<const InitialRows>(std::move(found));
}

std::shared_ptr<const InitialRows> InitialSolver::listAll(Term condition) {
  constexpr size_t MaxTries = 1 << 22;
  triesLeft = MaxTries;
  found.variables = variablesOf(system.initially);
  Term plain = overElements(condition);
  return plain && extend(plain) ? takeRows() : nullptr;
}

/// Samples solutions, restarting the search for each so that one bad early choice cannot use up the budget. Some attempts prefer the least values, because large random sets rarely satisfy an invariant.
std::shared_ptr<const InitialRows> InitialSolver::sample(Term condition, size_t most) {
  constexpr size_t TriesOfElement = 8;
  constexpr unsigned Rarities = 4;
  // Assign all uninitialized variables, since each one left out would multiply the initial states by its values.
  for (auto [id, variable] : enumerate(system.variables))
    if (!variable.initial)
      found.variables.push_back(id);

  Term plain = overElements(condition);
  for (unsigned attempt = 0; plain && !names.empty() && !meter.isStopped() && found.rows.size() < most; ++attempt) {
    rarity = 1U << attempt % Rarities;
    triesLeft = TriesOfElement * names.size();
    isUnassigned.set();
    if (extend(plain)) // The search was exhaustive, so there is no solution.
      break;
  }
  return found.rows.empty() ? nullptr : takeRows();
}

std::shared_ptr<const InitialRows> allInitialRows(const ProgramSystem &system, Term condition, const Budget &budget) {
  return InitialSolver(system, budget).listAll(condition);
}

std::shared_ptr<const InitialRows> randomInitialRows(const ProgramSystem &system, Term condition, size_t most,
                                                     const Budget &budget) {
  return InitialSolver(system, budget).sample(condition, most);
}

} // namespace tenon
