//===- ParametricBuffers.cpp - Steps that may use several buffers ---------===//
//
// If a step of any component in the file uses several buffers, their channels become shared. Which statements of a step
// survive compilation can depend on N, so this check looks at the syntax tree, which is the same for every N.
//
//===----------------------------------------------------------------------===//

#include "ParametricAnalysis.h"

#include "tenon/Front/Syntax/Walk.h"

using namespace llvm;

namespace tenon {

static unsigned countSendsAndReceives(ast::Node code) {
  using Kind = ast::SimpleStatement::Kind;
  unsigned count = 0;
  ast::walk(code, [&](ast::Node node) {
    const auto *simple = node.as<ast::SimpleStatement>();
    count += simple && (simple->kind == Kind::Read || simple->kind == Kind::Write);
    return true;
  });
  return count;
}

/// Returns the range of a call of one of these functions, or an invalid range.
static SMRange findCallOfAny(const StringSet<> &functions, ast::Node code) {
  auto namesFunction = [&](const ast::LabelPart &part) { return functions.contains(part.name); };
  SMRange found;
  ast::walk(code, [&](ast::Node node) {
    if (const auto *call = node.as<ast::CallExpr>(); call && functions.contains(call->callee.name))
      found = call->range;
    // In a call statement, the callee is a LabelElement, without a CallExpr around it.
    if (const auto *label = node.as<ast::LabelElement>(); label && any_of(label->parts, namesFunction))
      found = label->range;
    return !found.isValid();
  });
  return found;
}

/// Returns the names of the functions that send or receive, directly or through their callees.
static StringSet<> communicatingFunctionsIn(ArrayRef<const ast::Definition *> all) {
  StringSet<> names;
  for (bool grows = true; std::exchange(grows, false);)
    for (const ast::Definition *definition : all)
      ast::walk(definition, [&](ast::Node node) {
        const auto *function = node.as<ast::FunctionStatement>();
        if (function && (countSendsAndReceives(node) != 0 || findCallOfAny(names, node).isValid()))
          grows |= names.insert(function->name.name).second;
        return function == nullptr;
      });
  return names;
}

/// Returns the range of a node that combines several statements into one step, or an invalid range for any other node.
static SMRange rangeIfAtomicStep(ast::Node node) {
  if (const auto *action = node.as<ast::Action>())
    return action->range;
  const auto *function = node.as<ast::FunctionStatement>();
  bool isStep = node.is<ast::AtomicStatement, ast::WhenStatement>() || (function && function->isOperation);
  return isStep ? node.as<ast::Statement>()->range : SMRange();
}

/// One call of a function that sends or receives counts as several messages, because a quantifier may repeat it. In a
/// component written as an automaton, such a call counts anywhere, since each guard is part of a step.
SMRange stepWithSeveralMessages(ArrayRef<const ast::Definition *> all) {
  StringSet<> functions = communicatingFunctionsIn(all);
  SMRange found;
  for (const ast::Definition *definition : all)
    ast::walk(definition, [&](ast::Node node) {
      if (found.isValid())
        return false;
      const auto *component = node.as<ast::ComponentDefinition>();
      SMRange step = rangeIfAtomicStep(node);
      if (step.isValid() && countSendsAndReceives(node) > 1)
        found = step;
      else if (step.isValid() || (component && component->isAutomaton))
        found = findCallOfAny(functions, node);
      return true;
    });
  return found;
}

} // namespace tenon
