//===- SingleBranches.cpp - A select that has no choice -------------------===//

#include "Misreadings.h"

#include "tenon/Front/Syntax/Walk.h"

using namespace llvm;

namespace tenon {

/// Whether a statement only computes, and so can neither wait nor be seen as an event.
static bool isPureComputation(const ast::Statement *statement) {
  using Kind = ast::SimpleStatement::Kind;
  if (const auto *simple = dyn_cast<ast::StepStatement>(statement))
    return simple->step.kind == Kind::Assign || simple->step.kind == Kind::Step;
  return isa<ast::IfStatement, ast::ClaimStatement>(statement);
}

/// Whether a `select` with one branch probably lacks an `or`. An event followed only by computation, as in `c?v; n +=
/// v;`, is a normal branch.
static bool probablyLacksOrKeyword(const ast::SelectStatement &select) {
  if (select.branches.size() != 1)
    return false;
  SmallVector<const ast::Statement *> items(select.branches.front());
  erase_if(items, IsaPred<ast::DeclareStatement, ast::EmptyStatement>);
  return items.size() > 1 && (isPureComputation(items.front()) || !all_of(drop_begin(items), isPureComputation));
}

void refuseSingleBranchSelects(ArrayRef<const ast::Definition *> definitions, DiagnosticEngine &diagnostics) {
  for (const ast::Definition *definition : definitions)
    if (isa<ast::ComponentDefinition, ast::FunctionDefinition>(definition))
      ast::walk(definition, [&](ast::Node node) {
        if (const auto *select = node.as<ast::SelectStatement>(); select && probablyLacksOrKeyword(*select))
          diagnostics
              .refuse(Warning::SingleBranch, select->range,
                      "this `select` has one branch, so it chooses nothing and runs its statements in order")
              .note("write `or` between the branches, as in `select { c?v; or timeout; }`");
        return !node.is<ast::Expr>();
      });
}

} // namespace tenon
