//===- OpenBuffers.cpp - Buffers that may count as shared at some sizes ---===//
//
// A step that uses several buffers makes them shared, in whichever component of the file it stands. Constants decide
// which of its statements count, so this looks at the syntax tree, which is the same at all sizes.
//
//===----------------------------------------------------------------------===//

#include "OpenAnalysis.h"

#include "tenon/Front/Syntax/Walk.h"

using namespace llvm;

namespace tenon {

static unsigned communicationsIn(ast::Node code) {
  using Kind = ast::SimpleStatement::Kind;
  unsigned count = 0;
  ast::walk(code, [&](ast::Node node) {
    const auto *simple = node.as<ast::SimpleStatement>();
    count += simple && (simple->kind == Kind::Read || simple->kind == Kind::Write);
    return true;
  });
  return count;
}

static bool hasAnyCall(ast::Node code) {
  bool found = false;
  ast::walk(code, [&](ast::Node node) {
    const auto *simple = node.as<ast::SimpleStatement>();
    found |= node.is<ast::CallExpr>() || (simple && simple->kind == ast::SimpleStatement::Kind::Call);
    return !found;
  });
  return found;
}

SMRange stepWithSeveralMessages(ArrayRef<const ast::Definition *> all) {
  std::vector<const ast::Statement *> steps;
  bool callsCommunicate = false;
  for (const ast::Definition *definition : all)
    ast::walk(definition, [&](ast::Node node) {
      const auto *function = node.as<ast::FunctionStatement>();
      callsCommunicate |= function && communicationsIn(node) > 0;
      if (node.is<ast::AtomicStatement, ast::WhenStatement>() || (function && function->isOperation))
        steps.push_back(node.as<ast::Statement>());
      else if (const auto *action = node.as<ast::Action>(); action && action->statement)
        steps.push_back(action->statement);
      return true;
    });
  for (const ast::Statement *step : steps)
    if (communicationsIn(step) > 1 || (callsCommunicate && hasAnyCall(step)))
      return step->range;
  return {};
}

} // namespace tenon
