//===- PrintFormsOfSteps.cpp - The layout of `step`, `==>` and mappings ---===//

#include "DocumentBuilder.h"

using namespace llvm;

namespace tenon::layout {

void DocumentBuilder::printNamedStep(const ast::AtomicStatement &step) {
  auto group = out.group();
  printKeywordAndSpace("step");
  printLabel(*step.name);
  printArguments(step.arguments, step.hasParentheses);
  if (step.hasBraces) {
    out.space();
    printShortBlock(step.body->items);
  } else if (isa<ast::EmptyStatement>(step.body->items.front())) {
    out.terminator(";");
  } else {
    printSubstatement(*step.body->items.front());
  }
}

void DocumentBuilder::printImplication(const ast::BinaryExpr &expr) {
  auto group = out.group();
  this->printExpr(*expr.premise);
  auto indent = out.indent(2);
  out.fill();
  printKeywordAndSpace("==>");
  this->printExpr(*expr.rhs);
}

void DocumentBuilder::printRefinementMapping(const ast::GoalDefinition &goal) {
  auto group = out.group();
  out.space();
  printKeywordAndSpace("with");
  out.text("{");
  for (const ast::GoalDefinition::Mapped &one : goal.mapping) {
    out.line({.flatSpace = true});
    if (!one.indices.empty()) {
      printKeywordAndSpace("for");
      printIndices(one.indices);
      out.space();
    }
    printExpr(*one.target);
    out.space();
    printKeywordAndSpace("=");
    printExpr(*one.value);
    out.terminator(";");
  }
  out.space();
  out.text("}");
}

} // namespace tenon::layout
