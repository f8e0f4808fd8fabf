//===- PrintFormsOfData.cpp - The layout of slices, tags and quantifiers --===//

#include "DocumentBuilder.h"

using namespace llvm;

namespace tenon::layout {

void DocumentBuilder::printContainer(const ast::ContainerExpr &e) {
  if (e.form == ast::ContainerExpr::Form::Tagged) {
    out.text(e.tag.name);
    return printExprList("{", e.operands, "}");
  }
  printExpr(*e.operands.front());
  if (e.form == ast::ContainerExpr::Form::Is) {
    out.space();
    printKeywordAndSpace("is");
    return out.text(e.tag.name);
  }
  out.text("[");
  printExpr(*e.operands[1]);
  out.text("..");
  printExpr(*e.operands[2]);
  out.text("]");
}

void DocumentBuilder::printQuantifier(const ast::QuantifierExpr &e) {
  printKeywordAndSpace(e.spelling());
  printIndices(e.indices);
  if (e.word != ast::QuantifierExpr::Word::First) {
    out.space();
    printExpr(*e.operand);
  }
  if (e.otherwise) {
    out.space();
    printKeywordAndSpace("else");
    printExpr(*e.otherwise);
  }
}

} // namespace tenon::layout
