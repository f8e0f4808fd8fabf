//===- Restrictions.cpp - `initially`, `bound` and `old` as terms ---------===//

#include "Restrictions.h"

#include "DataTerms.h"
#include "InitialSolver.h"

#include "tenon/Core/CompiledSteps/StepPlan.h"
#include "tenon/Core/Program/ArrayTerms.h"
#include "tenon/Core/Program/Clean.h"
#include "tenon/Core/Program/Expansion.h"
#include "tenon/Core/Program/FiniteValues.h"
#include "tenon/Core/Program/StepConditions.h"
#include "tenon/Core/Solver/Smt.h"
#include "tenon/IR/Code/Walk.h"
#include "tenon/Lower/Lower.h"
#include "tenon/Lower/Properties/MappedTerms.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/StringSet.h"

#include <map>

using namespace llvm;

namespace tenon {

static Term withBindersUnrolled(Term condition, ArrayRef<ProgramVariable> variables, TermContext &terms,
                                uint64_t most) {
  // Keep the binders over sorted sets, since the symmetry proof must see how a condition depends on a set's order.
  auto isSorted = [&](VariableId id) {
    return variables[id].sourcePath && variables[id].sourcePath->variableType.maxSortedSetCapacity() > 1;
  };
  if (any_of(variablesOf(condition), isSorted))
    return condition;
  Term plain = condition;
  return expandBinders(plain, variables, terms, Budget(), {.maxInstances = most}) ? condition : plain;
}

/// Unrolls the small binders of a condition that is checked after each step. A step changes few array elements, so most
/// instances then simplify away. Binders over long lists stay, since the instances for unused slots would not.
static Term withSmallBindersUnrolled(Term condition, ArrayRef<ProgramVariable> variables, TermContext &terms) {
  auto isLongList = [&](VariableId id) { return hasLongLists(variables[id]); };
  return any_of(variablesOf(condition), isLongList)
             ? condition
             : withBindersUnrolled(condition, variables, terms, tuning::MaxRestrictionBinderInstances);
}

/// Returns true if a type can hold an out-of-range value without loss. An overfull list cannot: it drops its last
/// items.
static bool canHoldOutOfRangeValue(DataType type) {
  type = type.innermostElement();
  return type.isScalar() || type.isSet() ||
         (type.is(DataType::Kind::Record) && all_of(type.parts(), canHoldOutOfRangeValue));
}

BitVector variablesReadByBound(const SystemLeaf &leaf, const SystemModel &system) {
  StringSet<> own, shared;
  auto note = [&](const ir::Expr &e) {
    if (!e.variable || e.variable->storage != ir::Storage::Observed)
      return;
    const SystemLeaf &owner = system.leaves[e.variable->ownerLeaf];
    if (owner.component->isShared || &owner == &leaf)
      (owner.component->isShared ? shared : own)
          .insert(owner.component->variables[e.variable->firstColumnId].sourcePath.variableName);
  };
  for (const Restriction &restriction : system.restrictions)
    if (restriction.isBoundRestriction)
      walk(*restriction.condition, {.expression = note});
  BitVector bounded;
  for (const VariableModel &column : concat<const VariableModel>(leaf.component->variables, leaf.component->shared))
    bounded.push_back(
        (bounded.size() < leaf.component->variables.size() ? own : shared).contains(column.sourcePath.variableName));
  return bounded;
}

BitVector variablesAllowedOutOfRange(const SystemLeaf &leaf, const SystemModel &system) {
  BitVector bounded = variablesReadByBound(leaf, system), stretchable;
  for (const VariableModel &column : concat<const VariableModel>(leaf.component->variables, leaf.component->shared)) {
    stretchable.push_back(bounded[stretchable.size()] && !column.isLocal &&
                          (column.declaredType ? canHoldOutOfRangeValue(*column.declaredType)
                                               : !stretchable.empty() && stretchable.back()));
  }
  return stretchable;
}

Term stepViolationOf(const ir::Expr &negation, const SystemModel &system, const ProgramSystem &programs) {
  TermContext &terms = *programs.terms;
  std::vector<ProgramVariable> variables = doubledVariables(programs.variables);
  DefinedTerm broken = ExprToTermTranslator(terms, variables, systemVariableIdMapper(system)).lower(negation);
  return simplifiedByRanges(withSmallBindersUnrolled(terms.implies(broken.defined, broken.value), variables, terms),
                            variables, terms);
}

std::optional<std::vector<Term>> lowerRefinementMappingSide(const ir::Expr &tuple, const SystemModel &system,
                                                            ProgramSystem &programs, DiagnosticEngine &diagnostics) {
  if (!checkLoopsAreBounded(tuple, diagnostics))
    return std::nullopt;
  ExprToTermTranslator expressions(*programs.terms, programs.variables, systemVariableIdMapper(system));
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

struct InitialSolutions {
  std::shared_ptr<const InitialRows> rows;
  bool isUnsatisfiable = false;
  Work insufficientWorkLimit =
      0; ///< The work limit under which enumerating the solutions failed, or UnlimitedWork if more work would not help.
};

constexpr Work UnlimitedWork = UINT64_MAX;

} // namespace

static Term unrolledInitialCondition(const ProgramSystem &programs) {
  return withBindersUnrolled(programs.initially, programs.variables, *programs.terms,
                             tuning::MaxInitiallyBinderInstances);
}

std::shared_ptr<const InitialRows> sampleInitialRows(const ProgramSystem &programs, size_t most, const Budget &budget) {
  return sampleInitialValuations(programs, unrolledInitialCondition(programs), most, budget);
}

static InitialSolutions solveInitially(const ProgramSystem &programs, const Budget &budget, Work most) {
  Budget share;
  share.inherit(budget);
  share.limitWork(most);
  budget.progress({.text = "listing the initial states"});
  if (std::shared_ptr<const InitialRows> rows =
          enumerateInitialValuations(programs, unrolledInitialCondition(programs), share))
    return {rows, rows->rows.empty(), UnlimitedWork};

  Work tried = share.exceeded() == Budget::Limit::None ? UnlimitedWork : most;
  TermContext &terms = *programs.terms;
  Term condition = programs.initially;
  if (expandBinders(condition, programs.variables, terms, budget, {.expandsArithmetic = true}))
    return {nullptr, false, tried};
  SmtContext context(terms);
  SmtSolver solver(context);
  for (Term variable : variableTermsOf(condition))
    solver.add(withinRange(terms, programs.variables[variable->variable()], variable));
  return {nullptr, solver.checkWith(condition, budget) == SmtAnswer::Unsatisfiable, tried};
}

/// Solves `initially`, with a cache. Only the systems declared in the model are cached, since a system built for a
/// proof rule's premise has the same name but other restrictions. The key includes the variable IDs, which change if a
/// check adds variables.
static InitialSolutions solveInitiallyCached(const ProgramSystem &programs, const SystemModel &system,
                                             Lowering &lowering, Work most) {
  const Budget &budget = lowering.theBudget();
  if (lowering.theModel().findSystem(system.name) != &system)
    return solveInitially(programs, budget, most);
  auto &known = lowering.memo<std::map<std::pair<std::string, std::vector<VariableId>>, InitialSolutions>>();
  std::pair key(system.name, variablesOf(programs.initially));
  if (auto found = known.find(key); found != known.end() && found->second.insufficientWorkLimit >= most)
    return found->second;
  InitialSolutions solutions = solveInitially(programs, budget, most);
  if (budget.exceeded() == Budget::Limit::None)
    known.insert_or_assign(std::move(key), solutions);
  return solutions;
}

bool listInitialRows(ProgramSystem &programs, const SystemModel &system, Lowering &lowering, Work most) {
  if (!programs.initially || programs.initialRows)
    return true;
  InitialSolutions solutions = solveInitiallyCached(programs, system, lowering, most);
  programs.initialRows = solutions.rows;
  return solutions.insufficientWorkLimit == UnlimitedWork;
}

Lowered<void> addInitiallyAndBound(ProgramSystem &programs, const SystemModel &system, Lowering &lowering,
                                   bool isHasty) {
  if (system.restrictions.empty())
    return {};
  TermContext &terms = *programs.terms;
  ExprToTermTranslator expressions(terms, programs.variables, systemVariableIdMapper(system));
  std::vector<Term> atFirst, bounds;
  std::vector<ProgramVariable> unranged = withoutRanges(programs.variables);
  SmallVector<SMRange> places;
  for (const Restriction &restriction : system.restrictions) {
    if (!checkLoopsAreBounded(*restriction.condition, lowering.theDiagnostics()))
      return reportedErrors();
    DefinedTerm lowered = expressions.lower(*restriction.condition);
    Term holds =
        withSmallBindersUnrolled(restriction.isBoundRestriction ? terms.implies(lowered.defined, lowered.value)
                                                                : terms.andOf({lowered.defined, lowered.value}),
                                 restriction.isBoundRestriction ? unranged : programs.variables, terms);
    if (restriction.isBoundRestriction)
      bounds.push_back(holds);
    holds = simplifiedByRanges(terms.substitute(holds, [&](VariableId id) { return programs.variables[id].initial; }),
                               programs.variables, terms);
    atFirst.push_back(holds->hasVariables() ? holds : constantOf(terms, evaluate(holds, {})));
    if (atFirst.back() != terms.boolean(true))
      places.push_back(restriction.range);
  }
  programs.bound = bounds.empty() ? nullptr : terms.andOf(bounds);
  if (places.empty())
    return {};
  programs.initially = terms.andOf(atFirst);
  InitialSolutions solutions =
      solveInitiallyCached(programs, system, lowering, isHasty ? tuning::QuickInitialEnumerationWork : UnlimitedWork);
  if (lowering.theBudget().exceeded() != Budget::Limit::None)
    return std::unexpected(LoweringFailure::fromExhaustedBudget(lowering.theBudget()));
  programs.initialRows = solutions.rows;
  if (!solutions.isUnsatisfiable)
    return {};
  Diagnostic &error =
      lowering.theDiagnostics().error(places.front(), "this holds in no initial state of '" + system.name + "'");
  for (SMRange other : drop_begin(places))
    error.note(other, "this has to hold there, too");
  error.note("a variable with an initializer starts with that value, and one without starts with any of its type");
  return reportedErrors();
}

} // namespace tenon
