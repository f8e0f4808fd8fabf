//===- Overflows.cpp - Values that do not fit their BDD encoding ----------===//

#include "Overflows.h"

#include "tenon/Core/CompiledSteps/StepPlan.h"
#include "tenon/Core/Solver/Smt.h"
#include "tenon/Lower/Properties/ClauseTerms.h"

using namespace llvm;

namespace tenon::rely {

/// Maps the name of each value that may overflow to the shared states in which it does.
static std::map<std::string, Bdd> overflowsOf(const Premise &premise) {
  std::map<std::string, Bdd> all;
  Bdd hidden = bitsOf(cellsWithout(premise.symbolic.all, premise.symbolic.shared), Before);
  std::map<const Part *, std::map<std::string, Bdd>> inner;
  for (const Part &part : premise.parts)
    inner[&part] = overflowsOf(*part.premise);
  for (const auto &[situation, node] : premise.exploration.situations()) {
    auto add = [&, reached = node.reached](const std::map<std::string, Bdd> &overflows) {
      for (const auto &[name, states] : overflows)
        if (reached.intersects(states))
          all[name] |= reached.andExists(hidden, states);
    };
    for (const Edge &edge : node.edges)
      if (edge.move)
        add(edge.move->overflows);
    for (uint32_t copy : situation.running)
      add(inner[&premise.partOf(copy)]);
  }
  return all;
}

std::string overflowIn(const Premise &premise) {
  std::map<std::string, Bdd> all = overflowsOf(premise);
  return all.empty() ? "" : all.begin()->first;
}

bool nearsIntLimit(const Premise &premise) {
  const SymbolicSystem &symbolic = premise.symbolic;
  CellList numbers;
  for (auto [id, variable, role] : enumerate(symbolic.programs.variables, premise.lowered.roles))
    if (role == VariableRole::Shared && lacksRange(variable))
      append_range(numbers, symbolic.cellsOf(id));
  for (const Exploration::Node &node : make_second_range(premise.exploration.situations()))
    for (const Cell *cell : numbers) {
      // Count the whole outer half of the range as near the limit, because a clause may exclude the extreme values, for example by allowing only even ones.
      const Word &value = cell->value[Before];
      if (node.reached.intersects(~value.isWithin(cell->low.shifted(-1), cell->high.shifted(-1))))
        return true;
    }
  return false;
}

/// Returns the conditions that the assumptions put on a step of the environment, with old and new values numbered as in Sema/ContractScope.h.
static std::vector<Term> assumedSteps(const Premise &premise) {
  const ProgramSystem &programs = premise.symbolic.programs;
  TermContext &terms = *programs.terms;
  auto count = static_cast<VariableId>(programs.variables.size());
  std::vector<Term> all;
  for (auto [clause, assumption] :
       zip(make_filter_range(premise.lowered.clauses,
                             [](const LoweredClause &one) { return !one.written->isGuarantee; }),
           premise.conditions.assumptions)) {
    auto keepsIt = [&](const Exploration::Node &node) { return node.reached.without(assumption.states).isFalse(); };
    Term before = terms.substitute(
        clause.term, [&](VariableId id) { return terms.variable(id + count, programs.variables[id % count].sort); });
    bool isKept = clause.written->isAboutSteps || all_of(make_second_range(premise.exploration.situations()), keepsIt);
    all.push_back(isKept ? clause.term : terms.implies(before, clause.term));
  }
  return all;
}

bool mayJumpBeyondCells(const Premise &premise) {
  const ProgramSystem &programs = premise.symbolic.programs;
  TermContext &terms = *programs.terms;
  DynamicAPInt size = powerOfTwo(premise.context.cells.intBits);
  std::vector<Term> known, leaves;
  for (auto [id, variable, role] : enumerate(programs.variables, premise.lowered.roles)) {
    Term after = terms.variable(id, variable.sort),
         before = terms.variable(id + programs.variables.size(), variable.sort);
    auto isWithin = [&](Term value, const DynamicAPInt &end) {
      ProgramVariable narrowed = variable;
      if (lacksRange(variable)) {
        narrowed.low = Rational(-end);
        narrowed.high = Rational(end - 1);
      }
      return withinRange(terms, narrowed, value);
    };
    bool isShared = role == VariableRole::Shared;
    known.push_back(isWithin(before, isShared ? size / 2 : size));
    if (!isShared || (premise.subject.open && !premise.subject.open->contains(variable.name)))
      known.push_back(terms.equal(after, before));
    else if (lacksRange(variable))
      leaves.push_back(terms.notOf(isWithin(after, size)));
    else
      known.push_back(isWithin(after, size));
  }
  if (leaves.empty())
    return false;
  append_range(known, assumedSteps(premise));
  SmtContext context(terms);
  return !hasSolver() || SmtSolver(context).checkWith(known, terms.orOf(leaves),
                                                      premise.context.lowering.theBudget()) != SmtAnswer::Unsatisfiable;
}

bool isEnvironmentTruncated(const Premise &premise) {
  return premise.symbolic.receivesAnyInt || nearsIntLimit(premise) || mayJumpBeyondCells(premise);
}

/// Splits a condition into conjuncts at each `&&`, and at each `forall` with constant bounds.
static void addConjuncts(Term term, TermContext &terms, std::vector<Term> &conjuncts) {
  if (term->op() == TermOp::And) {
    for (Term part : term->operands())
      addConjuncts(part, terms, conjuncts);
    return;
  }
  if (term->op() == TermOp::IfThenElse && !term->operand(0)->hasVariables()) {
    bool holds = evaluate(term->operand(0), nullptr).scalar() != Rational();
    return addConjuncts(term->operand(holds ? 1 : 2), terms, conjuncts);
  }
  if (term->op() != TermOp::Not || term->operand(0)->op() != TermOp::Exists)
    return conjuncts.push_back(term);
  BinderParts parts(term->operand(0));
  if (!isConstant(parts.low) || !isConstant(parts.high))
    return conjuncts.push_back(term);
  const IndexRange &range = parts.index->range();
  DynamicAPInt low = parts.low->constant().numerator, high = parts.high->constant().numerator;
  Term body = terms.implies(parts.filter, terms.notOf(parts.body));
  for (DynamicAPInt i = std::max(low, range.least.value_or(low)); i <= std::min(high, range.most.value_or(high)); ++i)
    addConjuncts(terms.instantiate(body, parts.index, terms.number(Sort::integer(), i)), terms, conjuncts);
}

/// Returns the conjuncts of an assumption. With `withMembers`, it is first unrolled for the full capacity of its lists,
/// so that each element has its own conjuncts.
static std::vector<Term> conjunctsOf(const Condition &assumption, bool withMembers, const Premise &premise) {
  const ProgramSystem &programs = premise.symbolic.programs;
  Lowered<Term> term = assumption.term;
  if (withMembers)
    term = expandClauseTerm(*term, programs.variables, *programs.terms, premise.context.lowering.theBudget());
  std::vector<Term> conjuncts;
  if (term)
    addConjuncts(*term, *programs.terms, conjuncts);
  else
    premise.context.fail(term.error());
  return conjuncts;
}

/// Encoding list elements for the full capacity is expensive, so the assumptions' conjuncts that read no elements are applied first. If these bound the lengths, restarting with longer lists is cheaper than applying the remaining conjuncts.
Bdd statesWithLongerLists(const Premise &premise, const Bdd &steps, ArrayRef<VariableId> open,
                          ArrayRef<Condition> assumptions) {
  const SymbolicSystem &symbolic = premise.symbolic;
  Cells &cells = premise.context.cells;
  std::map<VariableId, CellList> whole;
  CellList added;
  auto makeWhole = [&](VariableId id) {
    if (!whole.contains(id))
      append_range(added, whole[id] = cells.unshortenedOf(symbolic.programs.variables[id]));
  };
  std::set<VariableId> members;
  Bdd longer, full;
  for (VariableId id : open) {
    if (!isAnyShortened(symbolic.cellsOf(id)))
      continue;
    // A variable that is not a truncated length counts as list elements. That includes the lengths of inner lists that always fit.
    const ProgramVariable &variable = symbolic.programs.variables[id];
    if (!cells.isShortenedLength(variable)) {
      members.insert(id);
      continue;
    }
    makeWhole(id);
    for (const Cell *length : whole[id]) {
      longer |= length->value[After].isWithin(Word(cells.room + 1), Word(maxLengthOfColumn(variable)));
      full |= length->value[After].equals(length->high);
    }
  }
  longer &= steps;

  auto keepAssumptions = [&](bool withMembers) {
    for (const Condition &assumption : assumptions)
      for (Term part : longer.isFalse() ? std::vector<Term>() : conjunctsOf(assumption, withMembers, premise)) {
        std::vector<VariableId> read = variablesOf(part);
        llvm::erase_if(read, [&](VariableId id) { return !members.contains(id); });
        if (longer.isFalse() || (!withMembers && !read.empty()))
          continue;
        llvm::for_each(read, makeWhole);
        Bdd holds = symbolic.stepsOf(part, whole);
        longer &= assumption.isInvariant ? holds : assumption.states.implies(holds);
      }
  };
  keepAssumptions(/*withMembers=*/false);
  // Apply `wellFormed` late: it orders the elements of sets, so it is large, and `longer` is usually empty by now.
  longer = longer & symbolic.wellFormed & allInRange(symbolic.shared, Before);
  if (longer.intersects(full))
    keepAssumptions(/*withMembers=*/true);
  return longer.andExists(bitsOf(added, After) & bitsOf(symbolic.all, After));
}

static bool usesShortenedList(const SystemStep &step, const SymbolicSystem &symbolic) {
  auto isShortened = [&](VariableId id) { return id < FirstInput && isAnyShortened(symbolic.cellsOf(id)); };
  auto readsOne = [&](Term term) { return any_of(variablesOf(term), isShortened); };
  return readsOne(step.guard) || any_of(step.message, readsOne) ||
         any_of(step.updates, [&](const SystemStep::Update &update) {
           return isShortened(update.variable) || readsOne(update.value);
         });
}

/// Returns true if a thread's assumptions allow it to start while one of these list lengths exceeds its encoded range.
static bool mayStartWithLongerList(const Premise &part, ArrayRef<const Cell *> lengths) {
  // Include every variable that has unencoded list slots, or these slots would be treated as constant.
  auto mayBeLonger = [&](const Cell *cell) {
    return cell->position == Cell::SparePlaces || is_contained(lengths, cell);
  };
  std::vector<VariableId> lists;
  for (auto [id, role] : enumerate(part.lowered.roles))
    if (role == VariableRole::Shared && any_of(part.symbolic.cellsOf(id), mayBeLonger))
      lists.push_back(id);
  // Treat the start as the end of an arbitrary step, after which each assumption without `old` holds.
  std::vector<Condition> atStart;
  for (const LoweredClause &clause : part.lowered.clauses)
    if (!clause.written->isGuarantee && !clause.written->isAboutSteps)
      atStart.push_back({.name = {}, .term = clause.withBinders, .isInvariant = true});
  return !statesWithLongerLists(part, Bdd::of(true), lists, atStart).isFalse();
}

bool startsDependOnLongerLists(const Premise &host, ArrayRef<const Cell *> stored) {
  // Test for lists of exactly the encoded length: wherever a thread could have stored a longer list, it could also have stored one of that length.
  CellList lengths;
  Bdd full;
  for (const Cell *cell : stored)
    if (cell->isShortened && cell->position != Cell::SparePlaces) {
      lengths.push_back(cell);
      full |= cell->value[Before].equals(cell->high);
    }
  if (lengths.empty())
    return false;

  auto usesList = [&](const Edge &edge) { return edge.move && usesShortenedList(edge.move->step, host.symbolic); };
  for (const Exploration::Node &node : make_second_range(host.exploration.situations()))
    if (node.reached.intersects(full) && any_of(node.edges, usesList))
      return true;
  return any_of(host.parts, [&](const Part &part) {
    return part.premise->subject.mayFail() && mayStartWithLongerList(*part.premise, lengths);
  });
}

} // namespace tenon::rely
