//===- ParametricBuffers.cpp - Buffers that may count as shared for some N -===//
//
// A step that uses several buffers makes them shared, whichever component of the file it is in. Constants decide which
// of its statements count, so this check uses the syntax tree, which is the same for every N.
//
//===----------------------------------------------------------------------===//

#include "ParametricAnalysis.h"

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

/// The place of a call of one of these functions. It is invalid if there is none.
static SMRange callAmong(const StringSet<> &functions, ast::Node code) {
  auto namesFunction = [&](const ast::LabelPart &part) { return functions.contains(part.name); };
  SMRange found;
  ast::walk(code, [&](ast::Node node) {
    if (const auto *call = node.as<ast::CallExpr>(); call && functions.contains(call->callee.name))
      found = call->range;
    // A call that is a statement has only a label.
    if (const auto *label = node.as<ast::LabelElement>(); label && any_of(label->parts, namesFunction))
      found = label->range;
    return !found.isValid();
  });
  return found;
}

/// The names of the functions that send or receive, or call one that does.
static StringSet<> communicatingFunctionsIn(ArrayRef<const ast::Definition *> all) {
  StringSet<> names;
  for (bool grows = true; std::exchange(grows, false);)
    for (const ast::Definition *definition : all)
      ast::walk(definition, [&](ast::Node node) {
        const auto *function = node.as<ast::FunctionStatement>();
        if (function && (communicationsIn(node) != 0 || callAmong(names, node).isValid()))
          grows |= names.insert(function->name.name).second;
        return function == nullptr;
      });
  return names;
}

/// The place of a node that makes one step of several statements. It is invalid for any other.
static SMRange placeOfStep(ast::Node node) {
  if (const auto *action = node.as<ast::Action>())
    return action->range;
  const auto *function = node.as<ast::FunctionStatement>();
  bool isStep = node.is<ast::AtomicStatement, ast::WhenStatement>() || (function && function->isOperation);
  return isStep ? node.as<ast::Statement>()->range : SMRange();
}

/// A call counts as several messages, because a quantifier may repeat it. Each guard of an automaton is a step.
SMRange stepWithSeveralMessages(ArrayRef<const ast::Definition *> all) {
  StringSet<> functions = communicatingFunctionsIn(all);
  SMRange found;
  for (const ast::Definition *definition : all)
    ast::walk(definition, [&](ast::Node node) {
      if (found.isValid())
        return false;
      const auto *component = node.as<ast::ComponentDefinition>();
      SMRange step = placeOfStep(node);
      if (step.isValid() && communicationsIn(node) > 1)
        found = step;
      else if (step.isValid() || (component && component->isAutomaton))
        found = callAmong(functions, node);
      return true;
    });
  return found;
}

} // namespace tenon
