//===- PrintFormsOfSteps.cpp - The layout of `step`, `==>` and mappings ---===//

#include "DocumentBuilder.h"

using namespace llvm;

namespace tenon::layout {

void DocumentBuilder::namedStep(const ast::AtomicStatement &step) {
  auto group = out.group();
  word("step");
  label(*step.name);
  arguments(step.arguments, step.hasParentheses);
  if (step.hasBraces) {
    out.space();
    shortBlock(step.body->items);
  } else if (isa<ast::EmptyStatement>(step.body->items.front())) {
    out.terminator(";");
  } else {
    substatement(*step.body->items.front());
  }
}

void DocumentBuilder::implication(const ast::BinaryExpr &expr) {
  auto group = out.group();
  this->expr(*expr.premise);
  auto indent = out.indent(2);
  out.fill();
  word("==>");
  this->expr(*expr.rhs);
}

void DocumentBuilder::mapping(const ast::GoalDefinition &goal) {
  auto group = out.group();
  out.space();
  word("with");
  out.text("{");
  for (const ast::GoalDefinition::Mapped &one : goal.mapping) {
    out.line({.flatSpace = true});
    if (!one.indices.empty()) {
      word("for");
      indices(one.indices);
      out.space();
    }
    expr(*one.target);
    out.space();
    word("=");
    expr(*one.value);
    out.terminator(";");
  }
  out.space();
  out.text("}");
}

} // namespace tenon::layout
