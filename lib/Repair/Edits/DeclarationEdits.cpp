//===- DeclarationEdits.cpp - Ranges and initial values that are off by one -===//

#include "EditFamilies.h"

using namespace llvm;

namespace tenon {

static std::vector<const ast::TypeName *> rangesDeclaredIn(const ast::Definition &definition) {
  std::vector<const ast::TypeName *> types;
  if (const auto *channel = dyn_cast<ast::ChannelDefinition>(&definition))
    types.push_back(&channel->type);
  if (const auto *shared = dyn_cast<ast::SharedDefinition>(&definition))
    types.push_back(&shared->declaration.type);
  if (const auto *record = dyn_cast<ast::StructDefinition>(&definition))
    for (const ast::Declaration &member : record->members)
      types.push_back(&member.type);
  for (Contents all(&definition); const ast::Statement *statement : all.statements)
    if (const auto *declare = dyn_cast<ast::DeclareStatement>(statement))
      types.push_back(&declare->declaration.type);
  erase_if(types, [](const ast::TypeName *type) { return type->kind != ast::TypeName::Kind::Range; });
  return types;
}

/// A narrow range may be there to detect a fault. So it grows only if it is the one exception from a range that several
/// other declarations have.
static void widenRanges(DefinitionEditor &editor) {
  std::multiset<StringRef> declared;
  for (const ast::Definition *definition : editor.system.words.system)
    for (const ast::TypeName *type : rangesDeclaredIn(*definition))
      declared.insert(editor.system.keys.of(spellingOf(type->range)));
  for (const ast::TypeName *type : rangesDeclaredIn(editor.own.definition))
    for (auto [bound, outwards] : {std::pair(type->low, -1), std::pair(type->high, 1)}) {
      const auto *number = dyn_cast<ast::IntegerExpr>(bound);
      StringRef whole = spellingOf(type->range), old = spellingOf(bound->range);
      if (!number || declared.count(editor.system.keys.of(whole)) != 1)
        continue;
      std::string wider = std::to_string(int64_t(number->value) + outwards);
      if (declared.count(editor.system.keys.of(withPartReplaced(whole, old, wider))) > 1)
        ++editor.replace(EditKind::Number, old, wider, whole).familiarity;
    }
}

/// The initial state is what the goals start from, so to change it is a last resort.
static void changeInitialValue(DefinitionEditor &editor, const ast::Declarator &item, const ast::Expr &part) {
  for (const ast::Expr *inner : subexpressionsOf(part))
    changeInitialValue(editor, item, *inner);
  const auto *number = dyn_cast<ast::IntegerExpr>(&part);
  if (!number || number->value == 0)
    return;
  for (int step : {-1, 1}) {
    ModelEdit &made =
        editor.replace(EditKind::Number, spellingOf(part.range), std::to_string(int64_t(number->value) + step),
                       spellingOf({item.name.range.Start, item.initial->range.End}));
    made.changesValues = true;
    made.ownWeight = weightOf(EditKind::Recast);
  }
}

static void makeDurable(DefinitionEditor &editor, const ast::ComponentDefinition &component) {
  for (const ast::Statement *item : component.items.take_while(IsaPred<ast::DeclareStatement, ast::FunctionStatement>))
    if (const auto *declared = dyn_cast<ast::DeclareStatement>(item); declared && !declared->declaration.isDurable) {
      StringRef text = spellingOf(declared->declaration.range);
      editor.replace(EditKind::Sibling, text, cat("durable ", text));
    }
}

void addDeclarationEdits(DefinitionEditor editor) {
  widenRanges(editor);
  if (const auto *component = dyn_cast<ast::ComponentDefinition>(&editor.own.definition);
      component && component->restarts)
    makeDurable(editor, *component);
  if (const auto *shared = dyn_cast<ast::SharedDefinition>(&editor.own.definition))
    for (const ast::Declarator &item : shared->declaration.items)
      if (item.initial)
        changeInitialValue(editor, item, *item.initial);
}

} // namespace tenon
