//===- PrintFormsOfC.cpp - Formatting C-style syntax and `spawn` ----------===//

#include "DocumentBuilder.h"

using namespace llvm;

namespace tenon::layout {

void DocumentBuilder::printConstant(const ast::ConstDefinition &constant) {
  printKeywordAndSpace(constant.isDirective ? "#define" : "const");
  if (constant.type) {
    printType(*constant.type);
    out.space();
  }
  auto group = out.group();
  for (const ast::Definition *one = &constant; one; one = one->next) {
    if (one->continues) {
      out.terminator(",");
      out.fill();
    }
    printKeywordAndSpace(one->name.name);
    if (!constant.isDirective)
      printKeywordAndSpace("=");
    printExpr(*cast<ast::ConstDefinition>(one)->value);
  }
}

void DocumentBuilder::printTypeDefinition(const ast::Definition &first) {
  printKeywordAndSpace("typedef");
  if (const auto *own = dyn_cast<ast::StructDefinition>(&first))
    printRecord(*own);
  else if (const auto *members = dyn_cast<ast::SetDefinition>(&first))
    printEnumeration(*members);
  else
    printType(*cast<ast::TypedefDefinition>(first).type);
  auto group = out.group();
  auto indent = out.indent(2);
  out.space();
  for (const ast::Definition *one = first.isInTypedef && first.next ? first.next : &first; one; one = one->next) {
    out.text(one->name.name);
    if (const auto *named = dyn_cast<ast::TypedefDefinition>(one))
      printArraySizes(named->sizes);
    out.terminator(one->next ? "," : ";");
    if (one->next)
      out.fill();
  }
}

void DocumentBuilder::printNameBeforeBraces(const ast::Definition &definition) {
  if (definition.name.name.empty() || (definition.isInTypedef && !definition.next))
    return;
  out.space();
  out.text(definition.name.name);
}

void DocumentBuilder::printEnumeration(const ast::SetDefinition &enumeration) {
  out.loose = {","};
  auto group = out.group();
  out.text("enum");
  printNameBeforeBraces(enumeration);
  out.space();
  out.text("{");
  {
    auto indent = out.indent(2);
    for (auto [member, number] : zip(enumeration.value->elements, enumeration.numbers)) {
      if (member != enumeration.value->elements.front())
        out.terminator(",");
      out.line(ItemLine);
      printLabel(*member);
      if (!number)
        continue;
      out.space();
      printKeywordAndSpace("=");
      printExpr(*number);
    }
  }
  out.line(BodyLine);
  out.text("}");
}

void DocumentBuilder::printSwitchStatement(const ast::SwitchStatement &statement) {
  printKeywordAndCondition("switch", statement.value);
  out.space();
  out.text("{");
  for (const ast::SwitchStatement::Case &one : statement.cases) {
    out.hardLine();
    if (one.value) {
      printKeywordAndSpace("case");
      printExpr(*one.value);
    } else {
      out.text("default");
    }
    out.text(":");
    auto indent = out.indent(2);
    printStatements(one.body->items);
  }
  out.hardLine();
  out.text("}");
}

void DocumentBuilder::printSpawn(const ast::LabelElement &component, ArrayRef<const ast::Expr *> values,
                                 SMRange whole) {
  printKeywordAndSpace("spawn");
  printLabel(component);
  printArguments(values, /*written=*/whole.End != component.range.End);
}

void DocumentBuilder::printBuiltinCall(const ast::CallExpr &call) {
  ast::CallForm form = call.label->form;
  if (form == ast::CallForm::Spawn)
    return printSpawn(*call.label, call.arguments, call.range);
  if (form == ast::CallForm::Store) {
    printExpr(*call.arguments.front());
    out.space();
    out.text("=");
    out.fill();
    return printExpr(*call.arguments.back());
  }
  if (form == ast::CallForm::Postfix)
    printExpr(*call.arguments.front());
  out.text(call.callee.name);
  if (form == ast::CallForm::Prefix)
    printExpr(*call.arguments.front());
  if (form != ast::CallForm::Any)
    return;
  out.text("(");
  if (call.type) {
    printType(*call.type);
  } else {
    printExpr(*call.arguments.front());
    out.text("..");
    printExpr(*call.arguments.back());
  }
  out.text(")");
}

/// Prints the name of a type, preceded by `enum` or `struct` if the source has that keyword within the name's range.
void DocumentBuilder::printTypeName(const ast::Identifier &name) {
  StringRef written(name.range.Start.getPointer(), name.range.End.getPointer() - name.range.Start.getPointer());
  for (StringRef tag : {"enum", "struct"})
    if (written.starts_with(tag) && written.size() > tag.size() + name.name.size())
      printKeywordAndSpace(tag);
  out.text(name.name);
}

void DocumentBuilder::printDefinitionEnd(const ast::Definition &definition) {
  bool isSemicolon = definition.range.isValid() && definition.range.End.getPointer()[-1] == ';' &&
                     !definition.hasSemicolon && !is_contained(out.loose, ";");
  out.terminator(isSemicolon ? ";" : ".");
}

} // namespace tenon::layout
