//===- Restrictions.cpp - `initially`, `bound` and `old` as terms ---------===//

#include "Restrictions.h"

#include "DataTerms.h"

#include "tenon/Core/Program/ArrayTerms.h"
#include "tenon/Core/Program/Clean.h"
#include "tenon/Core/Program/Expansion.h"
#include "tenon/Core/Program/FiniteValues.h"
#include "tenon/Core/Program/StepConditions.h"
#include "tenon/Core/Solver/Smt.h"
#include "tenon/IR/Code/Walk.h"
#include "tenon/Lower/Lower.h"
#include "tenon/Lower/MappedTerms.h"

#include "llvm/ADT/StringSet.h"

#include <map>

using namespace llvm;

namespace tenon {

/// A step changes few elements, and the instances for the others then drop out of its guard.
static Term withInstances(Term condition, ArrayRef<ProgramVariable> variables, TermContext &terms,
                          uint64_t most = 256) {
  // The proof of symmetry has to see how a condition depends on the order of a set.
  auto isSorted = [&](VariableId id) {
    return variables[id].written && variables[id].written->type.sortedCapacity() > 1;
  };
  if (any_of(variablesOf(condition), isSorted))
    return condition;
  Term plain = condition;
  return expandBinders(plain, variables, terms, Budget(), {.maxInstances = most}) ? condition : plain;
}

/// Whether a value outside of its ranges loses nothing. A container that has grown too long has lost what came last.
static bool isElastic(DataType type) {
  type = type.innermost();
  return type.isScalar() || type.isSet() || (type.is(DataType::Kind::Record) && all_of(type.parts(), isElastic));
}

BitVector elasticVariablesOf(const SystemLeaf &leaf, const SystemModel &system) {
  StringSet<> own, shared;
  auto note = [&](const ir::Expr &e) {
    if (!e.variable || e.variable->storage != ir::Storage::Observed)
      return;
    const SystemLeaf &owner = system.leaves[e.variable->leaf];
    if (owner.component->isShared || &owner == &leaf)
      (owner.component->isShared ? shared : own).insert(owner.component->variables[e.variable->number].written.root);
  };
  for (const Restriction &restriction : system.restrictions)
    if (restriction.isBound)
      walk(*restriction.condition, {.expression = note});
  BitVector elastic;
  for (const VariableModel &column : concat<const VariableModel>(leaf.component->variables, leaf.component->shared)) {
    bool isRead = (elastic.size() < leaf.component->variables.size() ? own : shared).contains(column.written.root);
    elastic.push_back(isRead && !column.isLocal &&
                      (column.declared ? isElastic(*column.declared) : !elastic.empty() && elastic.back()));
  }
  return elastic;
}

Term breachOf(const ir::Expr &negation, const SystemModel &system, const ProgramSystem &programs) {
  TermContext &terms = *programs.terms;
  std::vector<ProgramVariable> variables = twoRowsOf(programs.variables);
  DefinedTerm broken = DataTerms(terms, variables, variablesOfLeaves(system)).lower(negation);
  return simplifiedByRanges(withInstances(terms.implies(broken.defined, broken.value), variables, terms), variables,
                            terms);
}

std::optional<std::vector<Term>> mappedTerms(const ir::Expr &tuple, const SystemModel &system, ProgramSystem &programs,
                                             DiagnosticEngine &diagnostics) {
  if (!all_of(tuple.operands, [&](const ir::ExprRef &scalar) { return checkLoopsOf(*scalar, diagnostics); }))
    return std::nullopt;
  DataTerms expressions(*programs.terms, programs.variables, variablesOfLeaves(system));
  std::vector<Term> all{programs.terms->boolean(true)};
  for (const ir::ExprRef &scalar : tuple.operands) {
    DefinedTerm lowered = expressions.lower(*scalar);
    all.front() = programs.terms->andOf({all.front(), lowered.defined});
    all.push_back(lowered.value);
  }
  for (Term term : all)
    append_range(programs.observed, variablesOf(term));
  return all;
}

namespace {

/// Lists the solutions of `initially`. It tries the values of one element after the other, and gives a branch up as
/// soon as the condition folds to false. So `config[i] == config[0]` costs no more than it has solutions.
class InitialSolver {
public:
  InitialSolver(const ProgramSystem &system, const Budget &budget)
      : system(system), terms(system.terms, system.terms->size()), budget(budget) {}

  /// It is null if there are too many values to try.
  std::shared_ptr<const InitialRows> run() {
    constexpr size_t MaxElements = 4096;
    found.variables = variablesOf(system.initially);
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
    isOpen.resize(names.size(), true);
    Term condition = withInstances(system.initially, system.variables, terms, 16 * MaxElements);
    if (!extend(terms.substitute(condition, [&](VariableId id) { return wholes.lookup(id); })))
      return nullptr;
    llvm::sort(found.rows);
    return std::make_shared<const InitialRows>(std::move(found));
  }

private:
  bool extend(Term condition) {
    constexpr size_t MaxNumbers = 1 << 24, MaxTries = 1 << 22;
    if (!condition->hasVariables() && !isConstant(condition))
      condition = constantOf(terms, evaluate(condition, {}));
    if (condition == terms.boolean(false))
      return true;
    if (isOpen.none()) {
      found.rows.push_back(row);
      return found.rows.size() * row.size() <= MaxNumbers;
    }
    Term first = condition;
    while (first->hasVariables() && first->op() != TermOp::Variable)
      first = *find_if(first->operands(), std::mem_fn(&TermNode::hasVariables));
    VariableId next = first->hasVariables() ? first->variable() : isOpen.find_first();
    isOpen.reset(next);
    for (row[next] = domains[next].low; row[next] <= domains[next].high; ++row[next]) {
      Term value = terms.number(names[next]->sort(), DynamicAPInt(row[next]));
      if (++tries > MaxTries || (tries % 1024 == 0 && budget.exceeded() != Budget::Limit::None) ||
          !extend(terms.substitute(condition, [&](VariableId id) { return id == next ? value : nullptr; })))
        return false;
    }
    isOpen.set(next);
    return true;
  }

  const ProgramSystem &system;
  TermContext terms;
  const Budget &budget;
  std::vector<Term> names;
  std::vector<SmallDomain> domains;
  std::vector<int64_t> row;
  BitVector isOpen;
  size_t tries = 0;
  InitialRows found;
};

struct InitialSolutions {
  std::shared_ptr<const InitialRows> rows;
  bool isEmpty = false;
};

} // namespace

static InitialSolutions solveInitially(const ProgramSystem &programs, const Budget &budget) {
  if (std::shared_ptr<const InitialRows> rows = InitialSolver(programs, budget).run())
    return {rows, rows->rows.empty()};
  TermContext &terms = *programs.terms;
  Term condition = programs.initially;
  if (expandBinders(condition, programs.variables, terms, budget, {.arithmetic = true}))
    return {};
  SmtContext context(terms);
  SmtSolver solver(context);
  for (Term variable : variableTermsOf(condition))
    solver.add(withinRange(terms, programs.variables[variable->variable()], variable));
  return {nullptr, solver.checkWith(condition, budget) == SmtAnswer::Unsatisfiable};
}

/// Solutions are remembered only for the model's own systems. A premise has the name of one, but other restrictions.
/// The rows refer to variables by number, and the numbers change if a check adds variables to the parts.
static InitialSolutions solutionsOf(const ProgramSystem &programs, const SystemModel &system, Lowering &lowering) {
  const Budget &budget = lowering.theBudget();
  if (lowering.theModel().findSystem(system.name) != &system)
    return solveInitially(programs, budget);
  auto &known = lowering.memo<std::map<std::pair<std::string, std::vector<VariableId>>, InitialSolutions>>();
  std::pair key(system.name, variablesOf(programs.initially));
  if (auto found = known.find(key); found != known.end())
    return found->second;
  InitialSolutions solutions = solveInitially(programs, budget);
  if (budget.exceeded() == Budget::Limit::None)
    known.emplace(std::move(key), solutions);
  return solutions;
}

LoweredInPlace addRestrictions(ProgramSystem &programs, const SystemModel &system, Lowering &lowering) {
  if (system.restrictions.empty())
    return IsLowered;
  TermContext &terms = *programs.terms;
  DataTerms expressions(terms, programs.variables, variablesOfLeaves(system));
  std::vector<Term> atFirst, bounds;
  std::vector<ProgramVariable> unranged = withoutRanges(programs.variables);
  SmallVector<SMRange> places;
  for (const Restriction &restriction : system.restrictions) {
    if (!checkLoopsOf(*restriction.condition, lowering.theDiagnostics()))
      return std::nullopt;
    DefinedTerm lowered = expressions.lower(*restriction.condition);
    Term holds = withInstances(restriction.isBound ? terms.implies(lowered.defined, lowered.value)
                                                   : terms.andOf({lowered.defined, lowered.value}),
                               restriction.isBound ? unranged : programs.variables, terms);
    if (restriction.isBound)
      bounds.push_back(holds);
    holds = simplifiedByRanges(terms.substitute(holds, [&](VariableId id) { return programs.variables[id].initial; }),
                               programs.variables, terms);
    atFirst.push_back(holds->hasVariables() ? holds : constantOf(terms, evaluate(holds, {})));
    if (atFirst.back() != terms.boolean(true))
      places.push_back(restriction.range);
  }
  programs.bound = bounds.empty() ? nullptr : terms.andOf(bounds);
  if (places.empty())
    return IsLowered;
  programs.initially = terms.andOf(atFirst);
  InitialSolutions solutions = solutionsOf(programs, system, lowering);
  if (lowering.theBudget().exceeded() != Budget::Limit::None)
    return LoweringFailure::outOf(lowering.theBudget());
  programs.initialRows = solutions.rows;
  if (!solutions.isEmpty)
    return IsLowered;
  Diagnostic &error =
      lowering.theDiagnostics().error(places.front(), "this holds in no initial state of '" + system.name + "'");
  for (SMRange other : drop_begin(places))
    error.note(other, "this has to hold there, too");
  error.note("a variable with an initializer starts with that value, and one without starts with any of its type");
  return std::nullopt;
}

} // namespace tenon
