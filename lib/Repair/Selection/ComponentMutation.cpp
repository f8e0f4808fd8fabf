//===- ComponentMutation.cpp - Mutations of components --------------------===//

#include "tenon/Repair/Selection/ComponentMutation.h"

#include "tenon/Front/Syntax/Parser.h"
#include "tenon/Front/Syntax/Tokens.h"
#include "tenon/Support/Problem.h"

#include "llvm/ADT/StringSet.h"

using namespace llvm;

namespace tenon {

/// Returns the lowest mutation level, from 1 to 3, that includes an edit. In a component, levels 1 and 2 change only
/// expressions, as in C.
static unsigned mutationLevelOf(const ModelEdit &edit, bool isComponent) {
  using enum EditKind;
  EditKind kind = edit.kind;
  if (kind == ReplaceOperator ||
      (edit.changes.size() == 1 &&
       is_contained({"&&", "||", "/", "%", "&", "|", "^", "<<", ">>"}, edit.changes.front().text)))
    return 1;
  if (kind == OffByOne || kind == ReplaceOperand)
    return 2;
  if (isComponent)
    return 3;
  return kind == SwapSteps ? 1
         : is_contained({InsertStep, InsertMissingStep, WrapInStepPair, WrapInCallPair, Restructure, MakeStoreAtomic,
                         MergeAlternatives, BreakSymmetry},
                        kind)
             ? 2
             : 3;
}

/// Returns the tokens of the definitions and functions with these names. A component's tokens exclude those of its
/// functions.
static std::vector<std::string> tokensOfNamedDefinitions(StringRef text, ArrayRef<std::string> names) {
  SourceMgr sources;
  DiagnosticEngine unheard(sources);
  ast::AstContext context;
  unsigned id = sources.AddNewSourceBuffer(MemoryBuffer::getMemBufferCopy(text), {});
  ast::SourceFile file = parseSource(sources, id, context, unheard);
  std::vector<std::string> tokens;
  auto add = [&](StringRef name, SMRange range) {
    if (is_contained(names, name))
      for (const TextToken &token : tokenize(spellingOf(range)))
        if (token.kind != TextToken::Kind::Comment)
          tokens.push_back(token.text.str());
  };
  for (const ast::Definition *definition : file.definitions) {
    SMRange rest = definition->range;
    if (const auto *component = dyn_cast<ast::ComponentDefinition>(definition))
      for (const ast::Statement *item : component->items)
        if (const auto *function = dyn_cast<ast::FunctionStatement>(item)) {
          add(definition->name.name, {rest.Start, function->range.Start});
          add(function->name.name, function->range);
          rest.Start = function->range.End;
        }
    add(definition->name.name, rest);
  }
  return tokens;
}

/// Removes the repairs that change a definition or function in `fixed`, and returns true if there were any. Compares
/// tokens, because an edit that touches several definitions records only the first one's name.
static bool dropRepairsThatChange(ArrayRef<std::string> fixed, StringRef text, RepairSearchResult &result) {
  if (fixed.empty())
    return false;
  std::vector<std::string> before = tokensOfNamedDefinitions(text, fixed);
  size_t found = result.repairs.size();
  llvm::erase_if(result.repairs, [&](const FoundRepair &repair) {
    return tokensOfNamedDefinitions(repair.textWithOldExpectations, fixed) != before;
  });
  return result.repairs.size() < found;
}

Expected<RepairSearchResult> searchMutations(StringRef text, StringRef file, const RepairQuestion &question,
                                             const RepairSettings &settings, const MutationSearchOptions &options,
                                             const Budget &budget) {
  ArrayRef<std::string> fixed = options.mutations.unmutatedFunctions;
  std::vector<TextToken> tokens = tokenize(text);
  StringSet<> names, components;
  for (auto [word, next] : zip(tokens, drop_begin(tokens, tokens.empty() ? 0 : 1))) {
    if (next.text == "(" || word.kind == TextToken::Kind::UpperName)
      names.insert(word.text);
    if (word.text == "component")
      components.insert(next.text);
  }
  for (const std::string &name : fixed)
    if (!names.contains(name))
      return problem("--no-mutate: there is no function '" + name + "'");
  RepairSearchOptions search;
  search.maxAlternatives = options.maxRepairs ? options.maxRepairs : std::numeric_limits<unsigned>::max();
  search.listsAllGuesses = true;
  search.maxEdits = options.maxSize ? std::min(options.maxSize, tokens.size()) : tokens.size();
  search.isEditAllowed = [&](const ModelEdit &edit) {
    return mutationLevelOf(edit, components.contains(edit.definition)) <= options.mutations.level &&
           !is_contained(fixed, edit.function.empty() ? edit.definition : edit.function);
  };
  Expected<RepairSearchResult> result = searchRepairs(text, file, question, settings, search, budget);
  if (result && dropRepairsThatChange(fixed, text, *result) && options.maxRepairs) {
    // Search again without a limit, since the dropped repairs may have displaced valid ones.
    search.maxAlternatives = std::numeric_limits<unsigned>::max();
    Expected<RepairSearchResult> all = searchRepairs(text, file, question, settings, search, budget);
    if (!all)
      return all;
    dropRepairsThatChange(fixed, text, *all);
    all->repairs.resize(std::min<size_t>(all->repairs.size(), options.maxRepairs));
    if (all->repairs.size() >= result->repairs.size())
      *result = std::move(*all);
  }
  if (result && !settings.allowTrivial)
    erase_if(result->repairs, [](const FoundRepair &repair) { return !repair.isAcceptable; });
  return result;
}

} // namespace tenon
