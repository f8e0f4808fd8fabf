//===- ComponentMutation.cpp - Mutations of components --------------------===//

#include "tenon/Repair/Selection/ComponentMutation.h"

#include "tenon/Front/Syntax/Tokens.h"
#include "tenon/Support/Problem.h"

#include "llvm/ADT/StringSet.h"

using namespace llvm;

namespace tenon {

/// The lower levels change only the expressions of a component, as they do in C.
static unsigned mutationLevelOf(const ModelEdit &edit, bool isComponent) {
  using enum EditKind;
  EditKind kind = edit.kind;
  if (kind == Operator || (edit.changes.size() == 1 &&
                           is_contained({"&&", "||", "/", "%", "&", "|", "^", "<<", ">>"}, edit.changes.front().text)))
    return 1;
  if (kind == Number || kind == Operand)
    return 2;
  if (isComponent)
    return 3;
  return kind == Exchange                                                                              ? 1
         : is_contained({Insert, Partner, Enclose, Bracket, Reshape, AtomicStore, Join, Mirror}, kind) ? 2
                                                                                                       : 3;
}

Expected<RepairSearchResult> searchMutations(StringRef text, StringRef file, const RepairQuestion &question,
                                             const RepairSettings &settings, const MutationSearchOptions &options,
                                             const Budget &budget) {
  ArrayRef<std::string> fixed = options.mutations.fixedFunctions;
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
  search.alternatives = options.maxRepairs ? options.maxRepairs : std::numeric_limits<unsigned>::max();
  search.maxEdits = options.maxSize ? std::min(options.maxSize, tokens.size()) : tokens.size();
  search.allows = [&](const ModelEdit &edit) {
    return mutationLevelOf(edit, components.contains(edit.definition)) <= options.mutations.level &&
           !is_contained(fixed, edit.function.empty() ? edit.definition : edit.function);
  };
  Expected<RepairSearchResult> result = searchRepairs(text, file, question, settings, search, budget);
  if (result && !settings.allowTrivial)
    erase_if(result->repairs, [](const FoundRepair &repair) { return !repair.counts; });
  return result;
}

} // namespace tenon
