//===- SingleBranches.cpp - A select that has no choice -------------------===//

#include "SingleBranches.h"

#include "tenon/Front/Syntax/Walk.h"

using namespace llvm;

namespace tenon {

static bool offersNoChoice(const ast::SelectStatement &select) {
  if (select.branches.size() != 1)
    return false;
  ArrayRef<const ast::Statement *> branch = select.branches.front();
  return branch.size() != 1 || !isa<ast::ChooseStatement>(branch.front());
}

void remarkOnSingleBranches(Lowering &lowering) {
  for (const ast::Definition *definition : lowering.theModel().source.definitions)
    if (isa<ast::ComponentDefinition, ast::FunctionDefinition>(definition))
      ast::walk(definition, [&](ast::Node node) {
        if (const auto *select = node.as<ast::SelectStatement>(); select && offersNoChoice(*select))
          lowering.theDiagnostics()
              .remark(Warning::SingleBranch, select->range,
                      "this `select` has one branch, so it chooses nothing and runs its statements in order")
              .note("write `or` between the branches, as in `select { c?v; or timeout; }`");
        return !node.is<ast::Expr>();
      });
}

} // namespace tenon
