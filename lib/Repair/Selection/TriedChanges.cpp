//===- TriedChanges.cpp - The changes in a fix that the user supplies -----===//

#include "TriedChanges.h"

#include "tenon/Repair/Edits/GivenEdits.h"

using namespace llvm;

namespace tenon {

static bool declaresSeveralNames(const ast::Definition &definition) {
  if (const auto *shared = dyn_cast<ast::SharedDefinition>(&definition))
    return shared->declaration.items.size() > 1;
  const auto *channel = dyn_cast<ast::ChannelDefinition>(&definition);
  return channel && channel->names.size() > 1;
}

/// Returns the name of the definition that contains `code`. Returns an empty string if there is none, or if it declares
/// several names.
static std::string enclosingDefinitionName(StringRef code, const LoadedModel &loaded) {
  for (const ast::Definition *definition : loaded.frontend().files().back().definitions)
    if (StringRef text = spellingOf(definition->range); text.begin() < code.begin() && code.end() <= text.end())
      return declaresSeveralNames(*definition) ? "" : nameOf(*definition).str();
  return "";
}

std::vector<FoundRepair::Change> describeTriedChanges(const LoadedModel &original, const LoadedModel &given) {
  std::vector<FoundRepair::Change> changes;
  for (const ChangedLines &lines : changedLinesOf(original.text(), given.text()))
    changes.push_back({lines.before.empty() ? enclosingDefinitionName(lines.after, given)
                                            : enclosingDefinitionName(lines.before, original),
                       lines.description,
                       static_cast<unsigned>(std::count(original.text().begin(), lines.before.begin(), '\n') + 1)});
  return changes;
}

} // namespace tenon
