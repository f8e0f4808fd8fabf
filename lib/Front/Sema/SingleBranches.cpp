//===- SingleBranches.cpp - A select that has no choice -------------------===//

#include "Misreadings.h"

#include "tenon/Front/Syntax/Walk.h"

using namespace llvm;

namespace tenon {

static bool mayLackOr(const ast::SelectStatement &select) {
  return select.branches.size() == 1 && count_if(select.branches.front(), [](const ast::Statement *statement) {
                                          return !isa<ast::DeclareStatement, ast::EmptyStatement>(statement);
                                        }) > 1;
}

void refuseSingleBranches(ArrayRef<const ast::Definition *> definitions, DiagnosticEngine &diagnostics) {
  for (const ast::Definition *definition : definitions)
    if (isa<ast::ComponentDefinition, ast::FunctionDefinition>(definition))
      ast::walk(definition, [&](ast::Node node) {
        if (const auto *select = node.as<ast::SelectStatement>(); select && mayLackOr(*select))
          diagnostics
              .refuse(Warning::SingleBranch, select->range,
                      "this `select` has one branch, so it chooses nothing and runs its statements in order")
              .note("write `or` between the branches, as in `select { c?v; or timeout; }`");
        return !node.is<ast::Expr>();
      });
}

} // namespace tenon
