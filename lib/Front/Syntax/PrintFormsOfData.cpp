//===- PrintFormsOfData.cpp - The layout of slices, tags and quantifiers --===//

#include "DocumentBuilder.h"

using namespace llvm;

namespace tenon::layout {

void DocumentBuilder::container(const ast::ContainerExpr &e) {
  if (e.form == ast::ContainerExpr::Form::Tagged) {
    out.text(e.tag.name);
    return list("{", e.operands, "}");
  }
  expr(*e.operands.front());
  if (e.form == ast::ContainerExpr::Form::Is) {
    out.space();
    word("is");
    return out.text(e.tag.name);
  }
  out.text("[");
  expr(*e.operands[1]);
  out.text("..");
  expr(*e.operands[2]);
  out.text("]");
}

void DocumentBuilder::quantifier(const ast::QuantifierExpr &e) {
  word(e.spelling());
  indices(e.indices);
  if (e.word != ast::QuantifierExpr::Word::First) {
    out.space();
    expr(*e.operand);
  }
  if (e.otherwise) {
    out.space();
    word("else");
    expr(*e.otherwise);
  }
}

} // namespace tenon::layout
