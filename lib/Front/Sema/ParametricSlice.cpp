//===- ParametricSlice.cpp - The definitions that a system needs ----------===//
//
// Each word in the text of a definition counts as a use, so no kind of name can be overlooked.
//
//===----------------------------------------------------------------------===//

#include "ParametricAnalysis.h"

using namespace llvm;

namespace tenon {

static void addWordsIn(StringRef text, StringSet<> &words) {
  auto isLetter = [](char c) { return isAlnum(c) || c == '_' || !isASCII(c); };
  while (!text.empty()) {
    StringRef word = text.take_while(isLetter);
    if (!word.empty())
      words.insert(word);
    if (text.consume_front("//"))
      text = text.split('\n').second;
    else if (text.consume_front("/*"))
      text = text.split("*/").second;
    else
      text = text.drop_front(std::max<size_t>(word.size(), 1));
  }
}

/// Whether one of the words may refer to the definition, or to something that it declares.
static bool mayBeReferencedByWords(const ast::Definition &definition, const StringSet<> &words) {
  if (const auto *variables = dyn_cast<ast::SharedDefinition>(&definition))
    return any_of(variables->declaration.items,
                  [&](const ast::Declarator &item) { return words.contains(item.name.name); });
  if (const auto *channel = dyn_cast<ast::ChannelDefinition>(&definition))
    return any_of(channel->names, [&](const ast::LabelElement *name) {
      return name->parts.front().name.empty() || words.contains(name->parts.front().name);
    });
  if (words.contains(definition.name.name))
    return isa<ast::ConstDefinition, ast::RangeDefinition, ast::SetDefinition, ast::MacroDefinition,
               ast::StructDefinition, ast::TypedefDefinition, ast::FunctionDefinition, ast::ComponentDefinition,
               ast::ProcessDefinition, ast::CompositeDefinition, ast::ImportDefinition>(definition);
  if (const auto *set = dyn_cast<ast::SetDefinition>(&definition))
    return any_of(set->value->elements, [&](const ast::LabelElement *member) {
      return member->parts.size() == 1 && words.contains(member->parts.front().name);
    });
  if (const auto *record = dyn_cast<ast::StructDefinition>(&definition))
    return any_of(record->alternatives, [&](const auto &alternative) { return words.contains(alternative.tag.name); });
  const auto *component = dyn_cast<ast::ComponentDefinition>(&definition);
  return component && any_of(component->items, [&](const ast::Statement *item) {
           const auto *function = dyn_cast<ast::FunctionStatement>(item);
           return function && function->isOperation && words.contains(function->name.name);
         });
}

std::vector<const ast::Definition *> neededDefinitions(ArrayRef<const ast::Definition *> all,
                                                       function_ref<bool(const ast::Definition &)> isRoot) {
  DenseSet<const ast::Definition *> needed;
  StringSet<> words;
  for (bool grows = true; std::exchange(grows, false);)
    for (const ast::Definition *definition : reverse(all))
      if (!needed.contains(definition) && (isRoot(*definition) || mayBeReferencedByWords(*definition, words))) {
        needed.insert(definition);
        addWordsIn(writtenText(definition->range), words);
        grows = true;
      }
  std::vector<const ast::Definition *> kept;
  copy_if(all, std::back_inserter(kept),
          [&](const ast::Definition *definition) { return needed.contains(definition); });
  return kept;
}

bool ParametricAnalysis::mayDependOnN(const ast::Definition &definition) const {
  StringSet<> words;
  const auto *constant = dyn_cast<ast::ConstDefinition>(&definition);
  addWordsIn(writtenText(constant ? constant->value->range : definition.range), words);
  return any_of(words.keys(), [&](StringRef word) { return namesDependingOnN.contains(word); });
}

} // namespace tenon
