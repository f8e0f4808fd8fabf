//===- PrintFormsOfC.cpp - The layout of C's forms, and of `spawn` --------===//

#include "DocumentBuilder.h"

using namespace llvm;

namespace tenon::layout {

void DocumentBuilder::constant(const ast::ConstDefinition &constant) {
  word(constant.isDirective ? "#define" : "const");
  if (constant.type) {
    type(*constant.type);
    out.space();
  }
  word(constant.name.name);
  if (!constant.isDirective)
    word("=");
  expr(*constant.value);
}

void DocumentBuilder::enumeration(const ast::SetDefinition &enumeration) {
  out.loose = {","};
  auto group = out.group();
  word("enum");
  if (!enumeration.name.name.empty())
    word(enumeration.name.name);
  out.text("{");
  {
    auto indent = out.indent(2);
    for (auto [member, number] : zip(enumeration.value->elements, enumeration.numbers)) {
      if (member != enumeration.value->elements.front())
        out.terminator(",");
      out.line(ItemLine);
      label(*member);
      if (!number)
        continue;
      out.space();
      word("=");
      expr(*number);
    }
  }
  out.line(BodyLine);
  out.text("}");
}

void DocumentBuilder::switchStatement(const ast::SwitchStatement &statement) {
  keyword("switch", statement.value);
  out.space();
  out.text("{");
  for (const ast::SwitchStatement::Case &one : statement.cases) {
    out.hardLine();
    if (one.value) {
      word("case");
      expr(*one.value);
    } else {
      out.text("default");
    }
    out.text(":");
    auto indent = out.indent(2);
    statements(one.body->items);
  }
  out.hardLine();
  out.text("}");
}

void DocumentBuilder::spawn(const ast::LabelElement &component, ArrayRef<const ast::Expr *> values, SMRange whole) {
  word("spawn");
  label(component);
  arguments(values, /*written=*/whole.End != component.range.End);
}

void DocumentBuilder::builtinCall(const ast::CallExpr &call) {
  ast::CallForm form = call.label->form;
  if (form == ast::CallForm::Spawn)
    return spawn(*call.label, call.arguments, call.range);
  if (form == ast::CallForm::Postfix)
    expr(*call.arguments.front());
  out.text(call.callee.name);
  if (form == ast::CallForm::Prefix)
    expr(*call.arguments.front());
  if (form != ast::CallForm::Any)
    return;
  out.text("(");
  if (call.type) {
    type(*call.type);
  } else {
    expr(*call.arguments.front());
    out.text("..");
    expr(*call.arguments.back());
  }
  out.text(")");
}

/// The range of the name includes an `enum` or a `struct` in front of it.
void DocumentBuilder::typeName(const ast::Identifier &name) {
  StringRef written(name.range.Start.getPointer(), name.range.End.getPointer() - name.range.Start.getPointer());
  for (StringRef tag : {"enum", "struct"})
    if (written.starts_with(tag) && written.size() > tag.size() + name.name.size())
      word(tag);
  out.text(name.name);
}

void DocumentBuilder::fullStop(const ast::Definition &definition) {
  bool isSemicolon = definition.range.isValid() && definition.range.End.getPointer()[-1] == ';' &&
                     !definition.hasSemicolon && !is_contained(out.loose, ";");
  out.terminator(isSemicolon ? ";" : ".");
}

} // namespace tenon::layout
