//===- FamilyStep.cpp - A symbolic step of one rule, for a solver ---------===//

#include "FamilyStep.h"

#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon {

/// Returns the constants that conjuncts such as `x == 3` in the guard require: for the scalar fields if `family` is
/// NoFamily, and otherwise for the first participating thread's fields. Using these constants instead of symbols
/// eliminates most views before the solver sees them.
static FieldValues valuesFixedBy(Term guard, FamilyId family, const FamilySystem &system, TermContext &terms) {
  FieldValues fixed;
  for (Term part : guard->op() == TermOp::And ? guard->operands() : ArrayRef(guard)) {
    Term read = part->op() == TermOp::Not || part->op() == TermOp::Equal ? part->operand(0) : part;
    Term value = part->op() == TermOp::Equal ? part->operand(1) : terms.boolean(part->op() != TermOp::Not);
    if (!isConstant(value))
      continue;
    if (family == NoFamily && read->op() == TermOp::Variable && read->variable() < FirstInput)
      fixed[read->variable()] = value;
    if (read->op() != TermOp::Select || read->operand(1) != terms.variable(FirstInput, Sort::integer()))
      continue;
    FieldId column = read->operand(0)->variable();
    if (system.fields[column].family == family && system.fields[column].threadIndexOffset == 0)
      fixed[column] = value;
  }
  return fixed;
}

FamilyStep::FamilyStep(const ViewInvariant &invariant, SmtContext &context, const FamilyRule &rule,
                       const FamilyTuple &families, unsigned leader)
    : rule(rule), state(invariant.proof.system, context, invariant.proof.leastSize,
                        valuesFixedBy(rule.guard, NoFamily, invariant.proof.system, context.terms())),
      invariantFacts(invariant, state), proof(invariant.proof) {
  for (auto [place, family] : enumerate(families)) {
    bool leads = !rule.participantFamilies.empty() && place == leader;
    viewThreads.push_back(&state.addOrderedMember(family, leads ? valuesFixedBy(rule.guard, family, proof.system, terms)
                                                                : FieldValues()));
  }
  addInputs(leader);
  state.assume(ground(rule.guard));
}

void FamilyStep::addInputs(unsigned leader) {
  for (FamilyId family : rule.participantFamilies) {
    const SymbolicThread &mover = inputs.empty() ? *viewThreads[leader] : state.threadAt(family, state.freshSymbol());
    state.assume(state.isIndexInFamily(mover));
    for (auto [position, itsFamily] : zip(inputs, rule.participantFamilies))
      if (itsFamily == family)
        state.assume(terms.notEqual(position, mover.position));
    inputs.push_back(mover.position);
  }
  for (const FamilyRule::Input &input : drop_begin(rule.inputs, rule.participantFamilies.size())) {
    inputs.push_back(state.freshSymbol(input.sort));
    state.assumeWithin(inputs.back(), input.low, input.high);
  }
}

Term FamilyStep::ground(Term term) {
  if (Term known = groundTermCache.lookup(term))
    return known;
  Term result = groundUncached(term);
  return groundTermCache[term] = result;
}

Term FamilyStep::groundUncached(Term term) {
  assert(term->freeIndices().empty() && "each index has got a value");
  TermOp op = term->op();
  if (op == TermOp::Constant || (op == TermOp::Variable && term->variable() >= FamilyState::FirstSymbol))
    return term;
  if (op == TermOp::Variable)
    return term->variable() >= FirstInput ? inputs[term->variable() - FirstInput] : state.scalar(term->variable());
  if (op == TermOp::Select) {
    FieldId column = term->operand(0)->variable();
    const Field &field = proof.system.fields[column];
    Term index = ground(term->operand(1));
    return state.threadAt(field.family, terms.add(index, terms.integer(-field.threadIndexOffset)))
        .fieldValues.at(column);
  }
  if (isBinder(op)) {
    // The search for the proof has looked at the threads of a view and at most this many others.
    constexpr unsigned MaxThreadsOutsideView = 2;
    auto binder = BinderFacts::make(term, state, std::bind_front(&FamilyStep::ground, this),
                                    proof.threadsPerView + MaxThreadsOutsideView);
    return binderFacts.emplace_back(std::move(binder))->resultSymbol;
  }
  if (Term test = ground(term->operand(0)); op == TermOp::IfThenElse && isConstant(test))
    return ground(term->operand(test == terms.boolean(true) ? 1 : 2));
  SmallVector<Term> operands;
  for (Term operand : term->operands())
    operands.push_back(ground(operand));
  if (op == TermOp::Equal && operands[0]->sort().kind == SortKind::Int)
    return state.equalityOf(operands[0], operands[1]);
  return operatorFacts.linearized(terms.make(op, operands, term->sort()));
}

Term FamilyStep::valueAfter(FieldId field, const SymbolicThread *point) {
  auto update = find_if(rule.updates, [&](const FamilyRule::Update &one) { return one.field == field; });
  if (update == rule.updates.end())
    return state.valueOf(field, point);
  if (!point)
    return ground(update->value);
  Term index = terms.add(point->position, terms.integer(proof.system.fields[field].threadIndexOffset));
  return ground(terms.instantiate(update->value, proof.system.elementIndex, index));
}

/// Adds constraints that rule out the solver's current solution. Kinds of constraint that introduce new thread indices
/// or may not converge are tried last. A quantifier or sum in a new constraint is refined only after the next solution.
void FamilyStep::refine(const SymbolicThreads &solved, bool hasInvariant) {
  if (hasInvariant)
    invariantFacts.refineViews(solved);
  if (hasInvariant && !state.hasNewFacts())
    invariantFacts.assumeCounterEquations();
  if (state.hasNewFacts())
    return;
  size_t count = binderFacts.size(), points = state.allThreads().size();
  for (size_t i = 0; i < count; ++i)
    binderFacts[i]->addInstances(solved);
  // If the instances have introduced new thread indices, add witnesses too, because instantiation alone could go on
  // forever.
  if (state.hasNewFacts() && points == state.allThreads().size())
    return;
  for (size_t i = 0; i < count; ++i)
    binderFacts[i]->addWitness();
  if (!state.hasNewFacts())
    operatorFacts.refine();
}

std::optional<bool> FamilyStep::isImpossible(bool hasInvariant, const Budget &budget) {
  size_t maxPoints = state.allThreads().size() + tuning::MaxClosureQueryThreads;
  for (size_t iteration = 0; iteration < tuning::MaxClosureRefinements && state.allThreads().size() <= maxPoints;
       ++iteration) {
    SmtAnswer answer = state.check(budget);
    if (answer != SmtAnswer::Satisfiable)
      return answer == SmtAnswer::Unsatisfiable ? std::optional(true) : std::nullopt;
    refine(state.threadsInSolution(), hasInvariant);
    if (!state.hasNewFacts())
      return budget.exceeded() == Budget::Limit::None ? std::optional(false) : std::nullopt;
  }
  return std::nullopt;
}

} // namespace tenon
