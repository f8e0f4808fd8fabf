//===- Tableau.cpp - On-the-fly automaton of an LTL formula ---------------===//

#include "tenon/Core/Ltl/Tableau.h"

#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace tenon {

Tableau::Tableau(const LtlPool &pool, LtlId formula, const Budget &budget, BitVector given)
    : pool(pool), callerSuppliedFluents(std::move(given)), progression(pool, budget) {
  const LtlPool::Node &root = pool[formula];
  LtlClause initial{formula};
  if (root.kind == LtlPool::Kind::And)
    initial.assign(root.operands.begin(), root.operands.end());
  internState(std::move(initial), pool.alphabet().initialValues());
}

StateId Tableau::internState(LtlClause clause, BitVector values) {
  values &= progression.support(clause);
  values.reset(callerSuppliedFluents);
  std::vector<uintptr_t> key(clause.begin(), clause.end());
  append_range(key, values.getData());
  auto [entry, isNew] = stateIdOfKey.try_emplace(std::move(key), static_cast<StateId>(states.size()));
  if (isNew)
    states.push_back({std::move(clause), std::move(values)});
  return entry->second;
}

Tableau::PendingId Tableau::internPending(const LtlClause &pending) {
  auto [entry, isNew] = idOfPendingSet.try_emplace(pending, static_cast<PendingId>(pendingUntils.size()));
  if (isNew)
    pendingUntils.push_back(pending);
  return entry->second;
}

/// Returns true if the current step fulfills the formula `until`: one of its successor clauses no longer contains it,
/// and has only formulas that are in `next` anyway.
bool Tableau::isFulfilled(LtlId until, const LtlClause &next) {
  return any_of(progression.progress(until), [&](const LtlClause &choice) {
    return !is_contained(choice, until) && std::includes(next.begin(), next.end(), choice.begin(), choice.end());
  });
}

/// Returns the successors of a clause for the step last passed to `progression.setStep()`. A successor is omitted if
/// another one subsumes it, by having a subset of its formulas and a subset of its pending until formulas.
std::vector<Tableau::Move> Tableau::moves(const LtlClause &clause) {
  std::vector<Move> all;
  for (LtlClause &next : progression.progress(clause, false)) {
    Move move;
    for (LtlId id : next)
      if (pool[id].kind == LtlPool::Kind::Until && !isFulfilled(id, next))
        move.unfulfilledUntils.push_back(id);
    move.clause = std::move(next);
    all.push_back(std::move(move));
  }
  llvm::sort(all, [](const Move &a, const Move &b) {
    if (a.clause.size() != b.clause.size())
      return a.clause.size() < b.clause.size();
    return a.clause < b.clause;
  });
  std::vector<Move> kept;
  auto includes = [](const LtlClause &a, const LtlClause &b) {
    return std::includes(a.begin(), a.end(), b.begin(), b.end());
  };
  for (Move &move : all)
    if (none_of(kept, [&](const Move &better) {
          return includes(move.clause, better.clause) && includes(move.unfulfilledUntils, better.unfulfilledUntils);
        }))
      kept.push_back(std::move(move));
  return kept;
}

BitVector Tableau::valuesAfter(StateId state, Letter letter) const {
  BitVector values = states[state].fluentValues;
  pool.alphabet().step(values, letter);
  return values;
}

std::optional<std::vector<Tableau::Edge>> Tableau::edges(StateId state, Letter letter, const BitVector &values) {
  progression.setStep(letter, values);
  std::vector<Edge> row;
  for (Move &move : moves(states[state].clause))
    row.push_back({internState(std::move(move.clause), values), internPending(move.unfulfilledUntils)});
  if (progression.limit() != Budget::Limit::None)
    return std::nullopt;
  return row;
}

} // namespace tenon
