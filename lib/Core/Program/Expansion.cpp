//===- Expansion.cpp - Expanding binders and choices ----------------------===//

#include "tenon/Core/Program/Expansion.h"

#include "TermExpander.h"
#include "tenon/Core/Program/Choices.h"
#include "tenon/Core/Program/DecisionNumbers.h"
#include "tenon/Core/Program/StepConditions.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/DenseSet.h"
#include "llvm/ADT/SmallPtrSet.h"
#include "llvm/Support/SourceMgr.h"

using namespace llvm;

namespace tenon {

std::string ExpansionFailure::describe(const SourceMgr *sources, const Budget &budget) const {
  std::string place;
  if (unsigned file = sources && range.isValid() ? sources->FindBufferContainingLoc(range.Start) : 0) {
    place = " at line " + std::to_string(sources->FindLineNumber(range.Start, file));
    if (file != sources->getMainFileID())
      place += " of " + sources->getMemoryBuffer(file)->getBufferIdentifier().str();
  }
  switch (kind) {
  case Kind::Unbounded:
    return "an index" + place + " has to be written out for each value, and its type has no bounds";
  case Kind::TooMany:
    return "an index" + place + " has to be written out for each value, and there are too many";
  case Kind::OperandsTooWide:
    return "a power or an operator on bits" + place + " has operands without small bounds";
  case Kind::OutOfBudget:
    return "while an index" + place + " was written out for each value, " + budget.describe(limit);
  }
  llvm_unreachable("all kinds are listed");
}

namespace {

class ProgramExpander : public TermExpander {
public:
  using TermExpander::TermExpander;

  void expand(Program &program);
  void expand(MutableArrayRef<ProgramVariable> variables);

private:
  void widenDecisionBounds(ProgramAction &action);
  void expandTerms(ProgramAction &action, bool isCopy);
  void addCopies(const ProgramTransition &transition, ProgramAction action, std::vector<ProgramTransition> &list);
  void expandChoices(Program &program);
  bool isImpossible(const ProgramAction &whole) const {
    const ProgramAction &action = whole.secondHalfOrWhole();
    return action.guard == terms.boolean(false) && (!action.defined || action.defined == terms.boolean(true));
  }
  void setFailureLocation(SMRange range) {
    if (failure && !failure->range.isValid())
      failure->range = range;
  }

  uint64_t copiesLeft = options.maxCopies;
  std::vector<DynamicAPInt> chosenValues;
};

} // namespace

/// Replaces the bound of each decision number by its maximum over all states. The bound is a power, which would expand
/// to many cases, and the guard rejects the numbers above it anyway.
void ProgramExpander::widenDecisionBounds(ProgramAction &action) {
  for (StepChoice &choice : action.choices)
    if (std::optional<Rational> most = isDecisionNumber(choice.index) ? ranges.bounds(choice.high).high : std::nullopt)
      choice.high = terms.number(Sort::integer(), *most);
  for (ProgramAction &half : action.halves)
    widenDecisionBounds(half);
}

/// Expands and simplifies the terms of an action. ProgramAction::failureCauses keep their binders, because they are
/// only evaluated on concrete states.
void ProgramExpander::expandTerms(ProgramAction &action, bool isCopy) {
  if (!isCopy && none_of(action.terms(), [&](Term term) { return isToBeExpanded(term, options); }))
    return;
  if (options.expandsArithmetic)
    widenDecisionBounds(action);
  FailureCauses causes = std::exchange(action.failureCauses, {});
  action.rewrite([&](Term term) {
    Term result = expanded(term);
    return failure ? term : ranges.simplified(result);
  });
  action.failureCauses = std::move(causes);
  for (Term *condition : {&action.guard, &action.defined, &action.guardAfter, &action.definedAfter})
    if (*condition == terms.boolean(true) && (condition != &action.guard || action.kind != ActionKind::Constraint))
      *condition = nullptr;
}

/// Appends to `list` a copy of the transition for each combination of values of the choices left in `action`. The
/// earlier choices have already been replaced by `chosenValues`.
void ProgramExpander::addCopies(const ProgramTransition &transition, ProgramAction action,
                                std::vector<ProgramTransition> &list) {
  if (action.choices.empty()) {
    expandTerms(action, /*isCopy=*/true);
    if (!isImpossible(action.secondHalfOrWhole()))
      list.push_back(copyForChosenValues(transition, chosenValues, std::move(action)));
    return;
  }
  const StepChoice &choice = action.secondHalfOrWhole().choices.front();
  SmallDomain values = valuesOf(choice.index, expanded(choice.low), expanded(choice.high), copiesLeft);
  for (int64_t value = values.low; value <= values.high && spendWork(tuning::WorkOfTransitionCopy); ++value) {
    chosenValues.emplace_back(value);
    if (ProgramAction rest = withFirstChoice(action, terms.integer(value), terms);
        !isImpossible(rest.secondHalfOrWhole()))
      addCopies(transition, std::move(rest), list);
    chosenValues.pop_back();
  }
}

/// Replaces each transition with choices by its copies. Adjacent transitions with the same choices are branches of one
/// `choose`, so their copies are merged in order of value.
void ProgramExpander::expandChoices(Program &program) {
  std::vector<ProgramTransition> written = std::exchange(program.transitions, {}), &list = program.transitions;
  ptrdiff_t statement = 0;
  for (auto [position, transition] : enumerate(written)) {
    transition.originalIndex = transition.originalIndex.value_or(position);
    if (transition.action.choices.empty()) {
      list.push_back(transition);
      continue;
    }
    ptrdiff_t own = std::ssize(list);
    if (position == 0 || written[position - 1].from != transition.from ||
        written[position - 1].action.choices != transition.action.choices)
      statement = own;
    addCopies(transition, transition.action, list);
    setFailureLocation(transition.range);
    std::inplace_merge(
        list.begin() + statement, list.begin() + own, list.end(),
        [](const ProgramTransition &a, const ProgramTransition &b) { return a.chosenValues < b.chosenValues; });
  }
}

void ProgramExpander::expand(Program &program) {
  if (options.expandsChoices && hasChoices(program))
    expandChoices(program);
  for (ProgramTransition &transition : program.transitions) {
    expandTerms(transition.action, /*isCopy=*/false);
    setFailureLocation(transition.range);
  }
  expand(program.variables);
}

void ProgramExpander::expand(MutableArrayRef<ProgramVariable> variables) {
  for (ProgramVariable &variable : variables) {
    variable.initial = expanded(variable.initial);
    setFailureLocation(variable.range);
  }
}

/// Each iteration is unrolled as if all earlier loop tests had held, so that loop counters stay constants. A chain of
/// if-then-else terms then selects the values at the first test that fails.
std::vector<Term> unrollLoop(Term loop, TermContext &terms, function_ref<Term(Term)> simplified,
                             function_ref<bool()> allowsIteration) {
  LoopParts parts(loop);
  std::vector<Term> indices, nextValues;
  std::vector<std::vector<Term>> rows(1); // The loop's values before each iteration.
  for (const CarriedValue &value : parts.values) {
    indices.push_back(value.index);
    nextValues.push_back(value.next);
    rows.back().push_back(simplified(value.first));
  }
  std::vector<Term> tests;
  while (std::ssize(tests) < parts.rounds) {
    std::vector<Term> next = nextValues;
    Term test = parts.test;
    terms.instantiate(test, indices, rows.back());
    test = simplified(test);
    if (test == terms.boolean(false))
      break;
    if (!allowsIteration())
      return rows.front();
    terms.instantiate(next, indices, rows.back());
    for (Term &value : next)
      value = simplified(value);
    tests.push_back(test);
    rows.push_back(std::move(next));
  }
  std::vector<Term> values = rows.back();
  for (size_t number = tests.size(); number-- > 0;)
    for (auto [value, before] : zip(values, rows[number]))
      value = terms.ifThenElse(tests[number], value, before);
  return values;
}

std::optional<ExpansionFailure> expandBinders(Term &term, ArrayRef<ProgramVariable> variables, TermContext &terms,
                                              const Budget &budget, const ExpansionOptions &options) {
  TermExpander expander(variables, terms, budget, options);
  term = expander.expanded(term);
  return expander.failure;
}

std::optional<ExpansionFailure> expandBinders(Program &program, ArrayRef<ProgramVariable> variables, TermContext &terms,
                                              const Budget &budget, const ExpansionOptions &options) {
  ProgramExpander expander(variables, terms, budget, options);
  expander.expand(program);
  return expander.failure;
}

std::optional<ExpansionFailure> expandBinders(ProgramSystem &system, const Budget &budget,
                                              const ExpansionOptions &options) {
  ProgramExpander expander(system.variables, *system.terms, budget, options);
  for (Program &program : system.components)
    expander.expand(program);
  if (system.monitor)
    expander.expand(system.monitor->program);
  expander.expand(system.variables);
  system.initially = expander.expanded(system.initially);
  if (expander.failure || (!system.bound && !hasStepInvariant(system)))
    return expander.failure;
  std::vector<ProgramVariable> variables = doubledVariables(system.variables);
  TermExpander overSteps(variables, *system.terms, budget, options);
  if (system.monitor)
    for (ProgramTransition &transition : system.monitor->program.transitions)
      transition.stepViolation = overSteps.expanded(transition.stepViolation);
  if (overSteps.failure || !system.bound)
    return overSteps.failure;
  return expandBinders(system.bound, withoutRanges(system.variables), *system.terms, budget, options);
}

namespace {

/// Computes an upper bound on the copies and instances that an expansion would create.
struct ExpansionCounter {
  double countIndexValues(Term index, Term low, Term high) {
    uint64_t allowance = UINT64_MAX;
    auto count = double(expander.valuesOf(index, low, high, allowance).size());
    return std::exchange(expander.failure, {}) ? double(UINT64_MAX) : count;
  }

  /// Returns the number of instances that the term's outermost operator expands to, and records how many values its
  /// indices take.
  double countInstances(Term term) {
    if (term->op() == TermOp::Loop) {
      LoopParts parts(term);
      for (const CarriedValue &value : parts.values)
        loopOfIndex[value.index] = {parts.values.front().index, double(parts.rounds)};
      return double(parts.rounds) * double(parts.values.size());
    }
    if (term->op() == TermOp::Copy)
      return double(term->sort().length);
    if (!isBinder(term->op()))
      return 0;
    return valueCountOfIndex[term->operand(0)] =
               term->op() == TermOp::Tabulate ? double(term->sort().length)
                                              : countIndexValues(term->operand(0), term->operand(1), term->operand(2));
  }

  /// Returns the number of combinations of values of the bound variables that are free in the term. The loop-carried
  /// variables of one loop change together, so they count as one.
  double countFreeIndexValues(Term term) const {
    double count = 1;
    SmallPtrSet<Term, 2> loops;
    for (Term index : term->freeIndices())
      if (auto found = loopOfIndex.find(index); found == loopOfIndex.end())
        count *= valueCountOfIndex.lookup(index);
      else if (loops.insert(found->second.first).second)
        count *= found->second.second;
    return count;
  }

  /// Counts the instances in a term. A nested binder is expanded once for each combination of values of its free
  /// indices.
  void add(Term term) {
    if (!term->hasBinders() || numberOfSuccessorMark(term) || !seen.insert(term).second)
      return;
    size.binderInstances += countInstances(term) * countFreeIndexValues(term);
    for (Term operand : term->operands())
      add(operand);
  }

  void add(const Program &program) {
    for (const ProgramTransition &transition : program.transitions) {
      double copies = transition.action.choices.empty() ? 0 : 1;
      for (const StepChoice &choice : transition.action.secondHalfOrWhole().choices)
        copies *= valueCountOfIndex[choice.index] = countIndexValues(choice.index, choice.low, choice.high);
      size.transitionCopies += copies;
      if (transition.stepViolation)
        add(transition.stepViolation);
      for (Term term : transition.action.terms())
        add(term);
    }
  }

  TermExpander expander;
  DenseMap<Term, double> valueCountOfIndex{};
  /// Maps each index of a loop to the loop's first index, which identifies it, and to its number of iterations.
  DenseMap<Term, std::pair<Term, double>> loopOfIndex{};
  DenseSet<Term> seen{};
  ExpansionSize size = {};
};

} // namespace

ExpansionSize sizeOfExpansion(const ProgramSystem &system) {
  Budget unlimited;
  std::vector<ProgramVariable> both =
      hasStepInvariant(system) ? doubledVariables(system.variables) : std::vector<ProgramVariable>();
  ExpansionCounter counter{TermExpander(both.empty() ? system.variables : both, *system.terms, unlimited, {})};
  for (Term condition : {system.bound, system.initially})
    if (condition)
      counter.add(condition);
  for (const Program &program : system.components)
    counter.add(program);
  if (system.monitor)
    counter.add(system.monitor->program);
  return counter.size;
}

double countCopies(const ProgramSystem &system, ArrayRef<ProgramVariable> narrowed) {
  double copies = 0;
  for (const Program &program : system.components)
    for (const ProgramTransition &transition : program.transitions) {
      const ProgramAction &action = transition.action.secondHalfOrWhole();
      if (action.choices.empty())
        continue;
      RangeSimplifier ranges(narrowed, *system.terms);
      if (action.guard)
        ranges.assume(action.guard);
      double own = 1;
      for (const StepChoice &choice : action.choices) {
        auto [low, high] = ranges.bounds(choice.index);
        DynamicAPInt most(INT32_MAX), count = low && high ? high->numerator - low->numerator + 1 : most;
        own *= double(int64_t(std::clamp(count, DynamicAPInt(1), most)));
      }
      copies += own;
    }
  return copies;
}

std::optional<ExpansionFailure> expandForSolver(ProgramSystem &system, const Budget &budget) {
  double copies = sizeOfExpansion(system).transitionCopies;
  // The size of a loop with a decision number grows with its copies, and each of them has the whole loop.
  double cost = hasDecisionNumbers(system) ? copies * copies : copies;
  return expandBinders(system, budget,
                       {.expandsChoices = cost <= tuning::MaxChoiceCopiesForSolver, .expandsArithmetic = true});
}

bool needsExpansion(const ProgramSystem &system, const ExpansionOptions &options) {
  auto changes = [&](Term term) { return isToBeExpanded(term, options); };
  auto hasSuchTerms = [&](const Program &program) {
    return any_of(program.transitions, [&](const ProgramTransition &t) {
      return changes(t.stepViolation) || any_of(t.action.terms(), changes);
    });
  };
  return (options.expandsChoices && hasChoices(system)) || changes(system.bound) || changes(system.initially) ||
         any_of(system.components, hasSuchTerms) || (system.monitor && hasSuchTerms(system.monitor->program)) ||
         any_of(system.variables, [&](const ProgramVariable &variable) { return changes(variable.initial); });
}

} // namespace tenon
