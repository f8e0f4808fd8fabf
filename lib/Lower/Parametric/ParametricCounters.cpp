//===- ParametricCounters.cpp - Rewriting process indices as counters -----===//
//
// In `IDLE = (enter -> BUSY[1]), BUSY[n:1..N] = (when (n == 1) leave -> IDLE | …)`, the first and last steps change the
// count like all others. To let a prover see this, the index is 0 where it is out of scope, and each step adds a
// difference to it.
//
//===----------------------------------------------------------------------===//

#include "ParametricLowering.h"

using namespace llvm;

namespace tenon {

/// Returns c if the guard has the conjunct `variable == c` for a constant c, and otherwise null.
static Term constantRequiredBy(Term guard, Term variable) {
  for (Term part : guard->op() == TermOp::And ? guard->operands() : ArrayRef(guard))
    for (unsigned side : {0, 1})
      if (part->op() == TermOp::Equal && part->operand(side) == variable && isConstant(part->operand(1 - side)))
        return part->operand(1 - side);
  return nullptr;
}

static void rewriteAsIncrements(Program &process, Term counter, const VariablesInScopeByLocation &scopes,
                                TermContext &terms) {
  VariableId id = counter->variable();
  for (ProgramTransition &transition : process.transitions) {
    if (transition.to == ErrorLocation)
      continue;
    std::vector<ProgramAction::Store> &stores = transition.action.stores;
    bool wasInScope = is_contained(scopes.lookup(transition.from), id);
    if (wasInScope && !is_contained(scopes.lookup(transition.to), id))
      stores.push_back({id, nullptr, terms.integer(0)});
    Term old = wasInScope ? constantRequiredBy(transition.action.guard, counter) : terms.integer(0);
    for (ProgramAction::Store &store : stores)
      if (old && store.variable == id && isConstant(store.value))
        store.value = terms.add(counter, terms.subtract(store.value, old));
  }
}

void rewriteAsIncrements(Program &process, const VariablesInScopeByLocation &scopes, TermContext &terms) {
  for (VariableId id = 0; id < process.variables.size(); ++id) {
    Term variable = terms.variable(id, Sort::integer());
    auto counts = [&](const ProgramAction::Store &store) {
      return store.variable == id && store.value->op() == TermOp::Add &&
             is_contained(store.value->operands(), variable);
    };
    if (any_of(process.transitions, [&](const ProgramTransition &one) { return any_of(one.action.stores, counts); }))
      rewriteAsIncrements(process, variable, scopes, terms);
  }
}

} // namespace tenon
