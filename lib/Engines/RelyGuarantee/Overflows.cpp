//===- Overflows.cpp - Values that do not fit their BDD encoding ----------===//

#include "Overflows.h"

#include "tenon/Core/CompiledSteps/StepPlan.h"
#include "tenon/Core/Solver/Smt.h"
#include "tenon/Lower/Properties/ClauseTerms.h"

using namespace llvm;

namespace tenon::rely {

/// Maps the name of each value that may overflow to the shared states in which it does.
static std::map<std::string, Bdd> overflowStatesByName(const Premise &premise) {
  std::map<std::string, Bdd> all;
  Bdd hidden =
      bitCubeOf(scalarsWithout(premise.symbolicSystem.allScalars, premise.symbolicSystem.sharedScalars), Before);
  std::map<const PremisePart *, std::map<std::string, Bdd>> inner;
  for (const PremisePart &part : premise.parts)
    inner[&part] = overflowStatesByName(*part.premise);
  for (const auto &[controlState, node] : premise.exploration.controlStates()) {
    auto add = [&, reached = node.reachedStates](const std::map<std::string, Bdd> &overflows) {
      for (const auto &[name, states] : overflows)
        if (reached.intersects(states))
          all[name] |= reached.andExists(hidden, states);
    };
    for (const Edge &edge : node.edges)
      if (edge.programStep)
        add(edge.programStep->overflowStatesByName);
    for (uint32_t copy : controlState.runningCopies)
      add(inner[&premise.partOf(copy)]);
  }
  return all;
}

std::string nameOfOverflowingValue(const Premise &premise) {
  std::map<std::string, Bdd> all = overflowStatesByName(premise);
  return all.empty() ? "" : all.begin()->first;
}

bool nearsIntLimit(const Premise &premise) {
  const SymbolicSystem &symbolic = premise.symbolicSystem;
  BddScalarList numbers;
  for (auto [id, variable, role] : enumerate(symbolic.programs.variables, premise.loweredSubject.variableRoles))
    if (role == VariableRole::Shared && isUnboundedInt(variable))
      append_range(numbers, symbolic.scalarsOf(id));
  for (const Exploration::Node &node : make_second_range(premise.exploration.controlStates()))
    for (const BddScalar *scalar : numbers) {
      // Count the whole outer half of the range as near the limit, because a clause may exclude the extreme values, for
      // example by allowing only even ones.
      const Word &value = scalar->value[Before];
      if (node.reachedStates.intersects(~value.isWithin(scalar->minValue.shifted(-1), scalar->maxValue.shifted(-1))))
        return true;
    }
  return false;
}

/// Returns the conditions that the assumptions put on a step of the environment, with old and new values numbered as in
/// Sema/ContractScope.h.
static std::vector<Term> environmentStepConditions(const Premise &premise) {
  const ProgramSystem &programs = premise.symbolicSystem.programs;
  TermContext &terms = *programs.terms;
  auto count = static_cast<VariableId>(programs.variables.size());
  std::vector<Term> all;
  for (auto [clause, assumption] :
       zip(make_filter_range(premise.loweredSubject.clauses,
                             [](const LoweredClause &one) { return !one.sourceCondition->isGuarantee; }),
           premise.conditions.assumptions)) {
    auto keepsIt = [&](const Exploration::Node &node) {
      return node.reachedStates.without(assumption.allowedStates).isFalse();
    };
    Term before = terms.substitute(
        clause.term, [&](VariableId id) { return terms.variable(id + count, programs.variables[id % count].sort); });
    bool isKept =
        clause.sourceCondition->isAboutSteps || all_of(make_second_range(premise.exploration.controlStates()), keepsIt);
    all.push_back(isKept ? clause.term : terms.implies(before, clause.term));
  }
  return all;
}

bool mayJumpOutOfIntRange(const Premise &premise) {
  const ProgramSystem &programs = premise.symbolicSystem.programs;
  TermContext &terms = *programs.terms;
  DynamicAPInt size = powerOfTwo(premise.context.encoding.intBits);
  std::vector<Term> known, leaves;
  for (auto [id, variable, role] : enumerate(programs.variables, premise.loweredSubject.variableRoles)) {
    Term after = terms.variable(id, variable.sort),
         before = terms.variable(id + programs.variables.size(), variable.sort);
    auto isWithin = [&](Term value, const DynamicAPInt &end) {
      ProgramVariable narrowed = variable;
      if (isUnboundedInt(variable)) {
        narrowed.low = Rational(-end);
        narrowed.high = Rational(end - 1);
      }
      return withinRange(terms, narrowed, value);
    };
    bool isShared = role == VariableRole::Shared;
    known.push_back(isWithin(before, isShared ? size / 2 : size));
    if (!isShared ||
        (premise.subject.environmentWritable && !premise.subject.environmentWritable->contains(variable.name)))
      known.push_back(terms.equal(after, before));
    else if (isUnboundedInt(variable))
      leaves.push_back(terms.notOf(isWithin(after, size)));
    else
      known.push_back(isWithin(after, size));
  }
  if (leaves.empty())
    return false;
  append_range(known, environmentStepConditions(premise));
  SmtContext context(terms);
  return !hasSolver() || SmtSolver(context).checkWith(known, terms.orOf(leaves),
                                                      premise.context.lowering.theBudget()) != SmtAnswer::Unsatisfiable;
}

bool mayEnvironmentOverflowInt(const Premise &premise) {
  return premise.symbolicSystem.receivesUnboundedInt || nearsIntLimit(premise) || mayJumpOutOfIntRange(premise);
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
  const ProgramSystem &programs = premise.symbolicSystem.programs;
  Lowered<Term> term = assumption.term;
  if (withMembers)
    term = expandContractCondition(*term, programs.variables, *programs.terms, premise.context.lowering.theBudget());
  std::vector<Term> conjuncts;
  if (term)
    addConjuncts(*term, *programs.terms, conjuncts);
  else
    premise.context.fail(term.error());
  return conjuncts;
}

/// Encoding list elements for the full capacity is expensive, so the assumptions' conjuncts that read no elements are
/// applied first. If these bound the lengths, restarting with longer lists is cheaper than applying the remaining
/// conjuncts.
Bdd statesBeforeListOverflow(const Premise &premise, const Bdd &steps, ArrayRef<VariableId> open,
                             ArrayRef<Condition> assumptions) {
  const SymbolicSystem &symbolic = premise.symbolicSystem;
  StateEncoding &encoding = premise.context.encoding;
  std::map<VariableId, BddScalarList> whole;
  BddScalarList added;
  auto makeWhole = [&](VariableId id) {
    if (!whole.contains(id))
      append_range(added, whole[id] = encoding.fullCapacityScalarsOf(symbolic.programs.variables[id]));
  };
  std::set<VariableId> members;
  Bdd longer, full;
  for (VariableId id : open) {
    if (!isAnyTruncated(symbolic.scalarsOf(id)))
      continue;
    // A variable that is not a truncated length counts as list elements. That includes the lengths of inner lists that
    // always fit.
    const ProgramVariable &variable = symbolic.programs.variables[id];
    if (!encoding.isTruncatedListLength(variable)) {
      members.insert(id);
      continue;
    }
    makeWhole(id);
    for (const BddScalar *length : whole[id]) {
      longer |=
          length->value[After].isWithin(Word(encoding.maxListLength + 1), Word(maxValueOfLengthVariable(variable)));
      full |= length->value[After].equals(length->maxValue);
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
        Bdd holds = symbolic.stepsSatisfying(part, whole);
        longer &= assumption.isInvariant ? holds : assumption.allowedStates.implies(holds);
      }
  };
  keepAssumptions(/*withMembers=*/false);
  // Apply `sharedValuesWellFormed` late: it orders the elements of sets, so it is large, and `longer` is usually empty
  // by now.
  longer = longer & symbolic.sharedValuesWellFormed & allInRange(symbolic.sharedScalars, Before);
  if (longer.intersects(full))
    keepAssumptions(/*withMembers=*/true);
  return longer.andExists(bitCubeOf(added, After) & bitCubeOf(symbolic.allScalars, After));
}

static bool usesTruncatedList(const SystemStep &step, const SymbolicSystem &symbolic) {
  auto isShortened = [&](VariableId id) { return id < FirstInput && isAnyTruncated(symbolic.scalarsOf(id)); };
  auto readsOne = [&](Term term) { return any_of(variablesOf(term), isShortened); };
  return readsOne(step.guard) || any_of(step.message, readsOne) ||
         any_of(step.updates, [&](const SystemStep::Update &update) {
           return isShortened(update.variable) || readsOne(update.value);
         });
}

/// Returns true if a thread's assumptions allow it to start while one of these list lengths exceeds its encoded range.
static bool mayStartWithLongerList(const Premise &part, ArrayRef<const BddScalar *> lengths) {
  // Include every variable that has unencoded list slots, or these slots would be treated as constant.
  auto mayBeLonger = [&](const BddScalar *scalar) {
    return scalar->elementIndex == BddScalar::PaddingIndex || is_contained(lengths, scalar);
  };
  std::vector<VariableId> lists;
  for (auto [id, role] : enumerate(part.loweredSubject.variableRoles))
    if (role == VariableRole::Shared && any_of(part.symbolicSystem.scalarsOf(id), mayBeLonger))
      lists.push_back(id);
  // Treat the start as the end of an arbitrary step, after which each assumption without `old` holds.
  std::vector<Condition> atStart;
  for (const LoweredClause &clause : part.loweredSubject.clauses)
    if (!clause.sourceCondition->isGuarantee && !clause.sourceCondition->isAboutSteps)
      atStart.push_back({.name = {}, .term = clause.unexpandedTerm, .isInvariant = true});
  return !statesBeforeListOverflow(part, Bdd::constant(true), lists, atStart).isFalse();
}

bool startsDependOnLongerLists(const Premise &host, ArrayRef<const BddScalar *> stored) {
  // Test for lists of exactly the encoded length: wherever a thread could have stored a longer list, it could also have
  // stored one of that length.
  BddScalarList lengths;
  Bdd full;
  for (const BddScalar *scalar : stored)
    if (scalar->isTruncated && scalar->elementIndex != BddScalar::PaddingIndex) {
      lengths.push_back(scalar);
      full |= scalar->value[Before].equals(scalar->maxValue);
    }
  if (lengths.empty())
    return false;

  auto usesList = [&](const Edge &edge) {
    return edge.programStep && usesTruncatedList(edge.programStep->step, host.symbolicSystem);
  };
  for (const Exploration::Node &node : make_second_range(host.exploration.controlStates()))
    if (node.reachedStates.intersects(full) && any_of(node.edges, usesList))
      return true;
  return any_of(host.parts, [&](const PremisePart &part) {
    return part.premise->subject.reportsViolations() && mayStartWithLongerList(*part.premise, lengths);
  });
}

} // namespace tenon::rely
