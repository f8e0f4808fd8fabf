//===- UnreadableVariables.cpp - Shared variables that no guard may read --===//

#include "UnreadableVariables.h"

#include "EditText.h"
#include "ErrorCheckProtection.h"

#include "llvm/ADT/SetOperations.h"

using namespace llvm;

namespace tenon {

CodeContents contentsOutsideAssertions(const ast::Definition &definition) {
  CodeContents contents(&definition);
  for (const ast::Statement *statement : contents.statements)
    if (isAssertion(statement))
      erase_if(contents.names, [&](const CodeContents::NameUse &use) {
        return isSliceOf(spellingOf({use.start, use.start}), spellingOf(statement->range).drop_back());
      });
  return contents;
}

/// Returns the shared variables that a component uses outside its own assertions, also through the functions that it
/// calls. Returns nothing unless the definition is a component that sends or receives.
static std::optional<std::set<StringRef>> variablesOfNode(const ast::Definition &definition,
                                                          const EditContext &editContext) {
  const auto *component = dyn_cast<ast::ComponentDefinition>(&definition);
  CodeContents contents = contentsOutsideAssertions(definition);
  if (!component || !contents.hasSendOrReceive)
    return std::nullopt;
  std::set<StringRef> variables;
  for (const CodeContents::NameUse &use : contents.names)
    if (const Symbol *symbol = editContext.meanings->symbolAt({use.start, use.start});
        symbol && symbol->kind == SymbolKind::SharedVariable)
      variables.insert(use.name);
  EffectFinder finder(*editContext.meanings, editContext.systemDefinitions);
  for (const CodeContents::Call &call : contents.calls)
    if (const Symbol *callee = editContext.meanings->symbolAt(call.callee->parts.back().range))
      if (const auto *function = callee->as<ast::FunctionStatement>(); function && function->body)
        variables.merge(finder.effectsOf(function->body).sharedVariables);
  return variables;
}

StringSet<> unreadableVariablesIn(const ast::Definition &definition, const EditContext &editContext) {
  StringSet<> unreadable = editContext.ghostVariables;
  if (std::optional<std::set<StringRef>> own = variablesOfNode(definition, editContext))
    for (const ast::Definition *other : editContext.systemDefinitions)
      if (std::optional<std::set<StringRef>> theirs =
              other->given ? std::nullopt : variablesOfNode(*other, editContext);
          theirs && all_of(set_intersection(*own, *theirs),
                           [&](StringRef name) { return editContext.ghostVariables.contains(name); }))
        for (StringRef name : *theirs)
          unreadable.insert(name);
  return unreadable;
}

void dropConditionsOnUnreadableVariables(std::vector<ModelEdit> &edits, const EditContext &editContext) {
  auto countUses = [](StringRef code, StringRef name) {
    return count_if(codeTokensOf(code), [&](const TextToken &token) { return token.text == name; });
  };
  for (const ast::Definition *definition : editContext.editableDefinitions)
    for (StringSet<> unreadable = unreadableVariablesIn(*definition, editContext); StringRef name : unreadable.keys())
      erase_if(edits, [&](const ModelEdit &edit) {
        return edit.definition == nameOf(*definition) && StringRef(edit.condition).contains(name) &&
               any_of(edit.changes, [&](const SourceEdit &change) {
                 return countUses(change.text, name) >
                        countUses(editContext.text.substr(change.offset, change.length), name);
               });
      });
}

} // namespace tenon
