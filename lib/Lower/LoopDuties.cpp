//===- LoopDuties.cpp - Loops that ask for fairness -----------------------===//
//
// Ways with different duties cannot be joined. But it only matters whether a step serves a duty, and not in which
// rounds. So `for [m:q] if (m > 0) weak x = m;` sets a flag in the place of `weak`, and the ways part by that flag
// behind the loop. A way that meets its partner within the loop parts in front of the meeting.
//
//===----------------------------------------------------------------------===//

#include "AtomicRunner.h"

#include "tenon/IR/Code/Walk.h"

using namespace llvm;

namespace tenon {

/// The temporary which says that a way has passed a statement. Only a deferred duty has one.
std::optional<VariableId> AtomicRunner::flagOf(const ir::Stmt &duty) const {
  auto found = find(deferredDuties, &duty);
  if (found == deferredDuties.end())
    return std::nullopt;
  return variables.size() - 1 - (found - deferredDuties.begin());
}

/// Parts the ways by the flags of the deferred duties from `first` on, and clears these flags.
AtomicRunner::Ways AtomicRunner::claimDuties(Ways ways, size_t first) {
  for (const ir::Stmt *duty : drop_begin(deferredDuties, first))
    for (Way &way : std::exchange(ways, {})) {
      VariableId flag = *flagOf(*duty);
      Term isServed = current(way, flag);
      way.values.erase(flag);
      if (!isConstant(isServed) && spend(*duty)) {
        narrow(ways.emplace_back(way), terms.notOf(isServed));
        narrow(way, isServed);
      }
      if (isServed != never)
        addDuty(*duty, way);
      ways.push_back(std::move(way));
    }
  return ways;
}

/// Defers the duties whose values no round changes. There is no result if the loop has none, or still no compact form.
std::optional<AtomicRunner::CompactLoop> AtomicRunner::deferDuties(const ir::Stmt &loop, const Way &way) {
  std::map<VariableId, Term> stored = indicesFor(loop);
  auto changes = [&](const ir::ExprRef &value) {
    return any_of(variablesOf(expressions.lower(*value).value), [&](VariableId id) { return stored.contains(id); });
  };
  size_t first = deferredDuties.size();
  walk(loop, {[&](const ir::Stmt &s) {
         if (s.asksFairness() && !flagOf(s) && (s.operands.empty() || none_of(partsOf(s.value()), changes)))
           deferredDuties.push_back(&s);
       }});
  if (deferredDuties.size() == first)
    return std::nullopt;
  std::optional<CompactLoop> form = compactLoop(loop, way);
  if (form)
    form->ways = claimDuties(std::move(form->ways), first);
  deferredDuties.resize(first);
  return form;
}

} // namespace tenon
