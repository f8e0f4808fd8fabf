//===- Scratch.cpp - Reusing scratch variables ----------------------------===//
//
// Earlier passes create a new variable for each value that they save. Such a variable is live within the smallest
// statement that contains all its uses. Variables of one type with disjoint lifetimes are merged, to keep states small.
//
//===----------------------------------------------------------------------===//

#include "PassList.h"

#include "tenon/IR/Code/Build.h"
#include "tenon/IR/Code/Rewriter.h"
#include "tenon/IR/Code/Walk.h"

#include "llvm/ADT/MapVector.h"

using namespace llvm;

namespace tenon::ir {

namespace {

/// Computes the lifetimes of scratch variables. Statements are numbered in preorder.
struct ScratchLifetimes {
  void visit(const Stmt &s) {
    size_t own = path.emplace_back(ends.size());
    ends.push_back(0);
    for (const ExprRef &part : expressionsOf(s))
      walk(*part, {.expression = [&](const Expr &e) {
        if (e.op != Op::Variable || e.variable->storage != Storage::Scratch)
          return;
        size_t &home = homes.insert({e.variable.get(), own}).first->second;
        home = *std::prev(upper_bound(path, home));
      }});
    for (const StmtRef &child : s.children)
      visit(*child);
    ends[own] = ends.size();
    path.pop_back();
  }

  MapVector<const Variable *, size_t> homes; ///< For each variable, the number of the smallest statement that contains all its uses.
  std::vector<size_t> ends; ///< For each statement, the preorder number that follows its last descendant.
  std::vector<size_t> path;                  ///< The current statement and its ancestors.
};

} // namespace

bool mergeScratchVariables(Unit &unit, const PassContext &) {
  ScratchLifetimes lifetimes;
  lifetimes.visit(*block({}, statementsOf(unit)));
  auto homes = lifetimes.homes.takeVector();
  stable_sort(homes, less_second());
  struct Slot {
    ExprRef place;
    size_t freeFrom = 0;
  };
  std::vector<Slot> slots;
  Bindings places;
  for (const auto &entry : homes) {
    const Variable &variable = *entry.first;
    auto slot = find_if(slots, [&](const Slot &one) {
      return one.freeFrom <= entry.second && one.place->variable->type == variable.type;
    });
    if (slot == slots.end())
      slot = slots.insert(slot, {withSourceRange(scratch(variable.type, variable.range), {})});
    slot->freeFrom = lifetimes.ends[entry.second];
    places[&variable] = slot->place;
  }
  substitute(unit, places);
  return true;
}

} // namespace tenon::ir
