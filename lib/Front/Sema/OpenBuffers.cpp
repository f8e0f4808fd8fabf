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

/// A function counts with a single message, because one step may call it several times.
SMRange stepWithSeveralMessages(ArrayRef<const ast::Definition *> all) {
  SMRange found;
  for (const ast::Definition *definition : all)
    ast::walk(definition, [&](ast::Node node) {
      bool isFunction = node.is<ast::FunctionStatement>();
      if ((isFunction || node.is<ast::AtomicStatement, ast::WhenStatement>()) &&
          communicationsIn(node) > (isFunction ? 0U : 1U))
        found = node.as<ast::Statement>()->range;
      else if (const auto *action = node.as<ast::Action>(); action && communicationsIn(node) > 1)
        found = action->range;
      return !found.isValid();
    });
  return found;
}

} // namespace tenon
