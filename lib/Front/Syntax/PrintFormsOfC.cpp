//===- PrintFormsOfC.cpp - Formatting C-style syntax and `spawn` ----------===//

#include "DocumentBuilder.h"

using namespace llvm;

namespace tenon::layout {

void DocumentBuilder::constant(const ast::ConstDefinition &constant) {
  word(constant.isDirective ? "#define" : "const");
  if (constant.type) {
    type(*constant.type);
    out.space();
  }
  auto group = out.group();
  for (const ast::Definition *one = &constant; one; one = one->next) {
    if (one->continues) {
      out.terminator(",");
      out.fill();
    }
    word(one->name.name);
    if (!constant.isDirective)
      word("=");
    expr(*cast<ast::ConstDefinition>(one)->value);
  }
}

void DocumentBuilder::typeDefinition(const ast::Definition &first) {
  word("typedef");
  if (const auto *own = dyn_cast<ast::StructDefinition>(&first))
    record(*own);
  else if (const auto *members = dyn_cast<ast::SetDefinition>(&first))
    enumeration(*members);
  else
    type(*cast<ast::TypedefDefinition>(first).type);
  auto group = out.group();
  auto indent = out.indent(2);
  out.space();
  for (const ast::Definition *one = first.isInTypedef && first.next ? first.next : &first; one; one = one->next) {
    out.text(one->name.name);
    if (const auto *named = dyn_cast<ast::TypedefDefinition>(one))
      sizes(named->sizes);
    out.terminator(one->next ? "," : ";");
    if (one->next)
      out.fill();
  }
}

void DocumentBuilder::nameBeforeBraces(const ast::Definition &definition) {
  if (definition.name.name.empty() || (definition.isInTypedef && !definition.next))
    return;
  out.space();
  out.text(definition.name.name);
}

void DocumentBuilder::enumeration(const ast::SetDefinition &enumeration) {
  out.loose = {","};
  auto group = out.group();
  out.text("enum");
  nameBeforeBraces(enumeration);
  out.space();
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
  if (form == ast::CallForm::Store) {
    expr(*call.arguments.front());
    out.space();
    out.text("=");
    out.fill();
    return expr(*call.arguments.back());
  }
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

/// Prints the name of a type, preceded by `enum` or `struct` if the source has that keyword within the name's range.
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
