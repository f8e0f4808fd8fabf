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
    size_t own = ancestorStack.emplace_back(subtreeEnds.size());
    subtreeEnds.push_back(0);
    for (const ExprRef &part : expressionsOf(s))
      walk(*part, {.expression = [&](const Expr &e) {
        if (e.op != Op::Variable || e.variable->storage != Storage::Scratch)
          return;
        size_t &home = scopeOfVariable.insert({e.variable.get(), own}).first->second;
        home = *std::prev(upper_bound(ancestorStack, home));
      }});
    for (const StmtRef &child : s.children)
      visit(*child);
    subtreeEnds[own] = subtreeEnds.size();
    ancestorStack.pop_back();
  }

  MapVector<const Variable *, size_t>
      scopeOfVariable; ///< For each variable, the number of the smallest statement that contains all its uses.
  std::vector<size_t> subtreeEnds;   ///< For each statement, the preorder number that follows its last descendant.
  std::vector<size_t> ancestorStack; ///< The current statement and its ancestors.
};

} // namespace

bool mergeScratchVariables(Unit &unit, const PassContext &) {
  ScratchLifetimes lifetimes;
  lifetimes.visit(*block({}, statementsOf(unit)));
  auto homes = lifetimes.scopeOfVariable.takeVector();
  stable_sort(homes, less_second());
  struct Slot {
    ExprRef place;
    size_t freeFromStatement = 0;
  };
  std::vector<Slot> slots;
  Bindings places;
  for (const auto &entry : homes) {
    const Variable &variable = *entry.first;
    auto slot = find_if(slots, [&](const Slot &one) {
      return one.freeFromStatement <= entry.second && one.place->variable->type == variable.type;
    });
    if (slot == slots.end())
      slot = slots.insert(slot, {withSourceRange(newScratchExpr(variable.type, variable.range), {})});
    slot->freeFromStatement = lifetimes.subtreeEnds[entry.second];
    places[&variable] = slot->place;
  }
  substitute(unit, places);
  return true;
}

} // namespace tenon::ir
