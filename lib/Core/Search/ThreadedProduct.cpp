//===- ThreadedProduct.cpp - The common base of the thread searches -------===//

#include "ThreadedProduct.h"

using namespace llvm;

namespace tenon {

/// Appends to `steps` a shortest path from `from` to a goal state, and returns that state. The path may be empty only
/// with `mayStay`.
StateId ThreadedProduct::appendPathTo(StateId from, function_ref<bool(StateId)> isGoal, std::vector<Step> &steps,
                                      bool mayStay) {
  if (limit != Budget::Limit::None || (mayStay && isGoal(from)))
    return from;
  StateId last = from;
  Budget::Limit reached = paths.run(from, [&](StateId s) { return isGoal(last = s) ? Entry::Stop : Entry::Visit; });
  if (reached != Budget::Limit::None)
    limit = reached;
  else
    append_range(steps, paths.pathTo(paths.last()));
  return last;
}

/// Returns a cycle through `start` within its strongly connected component, on which each thread in `open` moves or is
/// disabled at some point. The lasso's prefix is left empty.
Lasso ThreadedProduct::lassoThrough(StateId start, BitVector open, function_ref<BitVector(StateId)> dueAt) {
  auto isInside = [&](StateId s) {
    return s != ErrorState && components.tag(s) == components.tag(start) && (paths.allowed.empty() || paths.allowed[s]);
  };
  Lasso run{{}, {}, states.componentStates(start)};
  StateId at = start;
  while ((open &= dueAt(at)).any() && limit == Budget::Limit::None) {
    std::optional<Transition> move;
    auto serves = [&](StateId s) {
      if (!isInside(s) || open.test(dueAt(s)))
        return isInside(s);
      for (const Transition &t : successorsOf(s))
        if (!move && isInside(t.target) && roleByAction[t.action]->movingThreads.anyCommon(open))
          move = t;
      return move.has_value();
    };
    at = appendPathTo(at, serves, run.cycle);
    if (move) {
      run.cycle.push_back(states.step(at, move->action, move->target));
      open.reset(roleByAction[move->action]->movingThreads);
      at = move->target;
    }
  }
  appendPathTo(
      at, [&](StateId s) { return s == start; }, run.cycle, /*mayStay=*/!run.cycle.empty());
  return run;
}

} // namespace tenon
