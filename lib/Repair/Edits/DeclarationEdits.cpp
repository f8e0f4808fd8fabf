//===- DeclarationEdits.cpp - Ranges and initial values that are off by one -===//

#include "EditFamilies.h"

using namespace llvm;

namespace tenon {

namespace {

struct DeclaredRange {
  const ast::TypeName *type;
  ArrayRef<ast::Declarator> declarators; ///< The declared variables. Empty for a channel.

  bool sharesNameWith(const DeclaredRange &other) const {
    auto nameOfItem = [](const ast::Declarator &item) { return item.name.name; };
    return std::ranges::find_first_of(declarators, other.declarators, {}, nameOfItem, nameOfItem) != declarators.end();
  }
};

} // namespace

static std::vector<DeclaredRange> rangesDeclaredIn(const ast::Definition &definition) {
  std::vector<DeclaredRange> ranges;
  auto add = [&](const ast::Declaration &declaration) { ranges.push_back({&declaration.type, declaration.items}); };
  if (const auto *channel = dyn_cast<ast::ChannelDefinition>(&definition))
    ranges.push_back({&channel->type, {}});
  if (const auto *shared = dyn_cast<ast::SharedDefinition>(&definition))
    add(shared->declaration);
  if (const auto *record = dyn_cast<ast::StructDefinition>(&definition))
    for_each(record->members, add);
  for (CodeContents all(&definition); const ast::Statement *statement : all.statements)
    if (const auto *declare = dyn_cast<ast::DeclareStatement>(statement))
      add(declare->declaration);
  erase_if(ranges, [](const DeclaredRange &range) { return range.type->kind != ast::TypeName::Kind::Range; });
  return ranges;
}

/// Adds the edits that widen a range by one. A narrow range may be meant to detect a fault, so it is widened only if it
/// looks like a typo: no other declaration has that range, and the wider range is used by several declarations or by a
/// variable of the same name.
static void widenRanges(DefinitionEditor &editor) {
  std::map<StringRef, std::vector<DeclaredRange>> declared;
  for (const ast::Definition *definition : editor.system.editContext.systemDefinitions)
    for (const DeclaredRange &range : rangesDeclaredIn(*definition))
      declared[editor.system.normalizedCode.keyOf(spellingOf(range.type->range))].push_back(range);
  for (const DeclaredRange &own : rangesDeclaredIn(editor.editedOutline.definition))
    for (auto [bound, outwards] : {std::pair(own.type->low, -1), std::pair(own.type->high, 1)}) {
      StringRef whole = spellingOf(own.type->range), old = spellingOf(bound->range);
      if (declared[editor.system.normalizedCode.keyOf(whole)].size() != 1)
        continue;
      std::string wider = shiftedByOne(*bound, outwards);
      ArrayRef<DeclaredRange> others =
          declared[editor.system.normalizedCode.keyOf(withPartReplaced(whole, old, wider))];
      if (others.size() > 1 || (!others.empty() && own.sharesNameWith(others.front())))
        editor.addReplacement(EditKind::OffByOne, old, wider, whole);
    }
}

static void changeInitialValue(DefinitionEditor &editor, const ast::Declarator &item, const ast::Expr &part) {
  for (const ast::Expr *inner : subexpressionsOf(part))
    changeInitialValue(editor, item, *inner);
  const auto *number = dyn_cast<ast::IntegerExpr>(&part);
  if (!number || number->value == 0)
    return;
  for (int step : {-1, 1}) {
    ModelEdit &made = editor.addReplacement(EditKind::ReplaceOperand, spellingOf(part.range),
                                            std::to_string(int64_t(number->value) + step),
                                            spellingOf({item.name.range.Start, item.initial->range.End}));
    made.changesValues = true;
  }
}

static void makeDurable(DefinitionEditor &editor, const ast::ComponentDefinition &component) {
  for (const ast::Statement *item : component.items.take_while(IsaPred<ast::DeclareStatement, ast::FunctionStatement>))
    if (const auto *declared = dyn_cast<ast::DeclareStatement>(item); declared && !declared->declaration.isDurable) {
      StringRef text = spellingOf(declared->declaration.range);
      editor.addReplacement(EditKind::UseRelatedConstruct, text, cat("durable ", text));
    }
}

void addDeclarationEdits(const DefinitionEditor &given) {
  DefinitionEditor editor = given;
  widenRanges(editor);
  if (const auto *component = dyn_cast<ast::ComponentDefinition>(&editor.editedOutline.definition);
      component && component->restarts)
    makeDurable(editor, *component);
  if (const auto *shared = dyn_cast<ast::SharedDefinition>(&editor.editedOutline.definition))
    for (const ast::Declarator &item : shared->declaration.items)
      if (item.initial)
        changeInitialValue(editor, item, *item.initial);
}

} // namespace tenon
