//===- OpenConditions.cpp - Conditions that others affect -----------------===//

#include "tenon/Check/Goals/OpenConditions.h"

#include "tenon/Front/Syntax/Walk.h"

#include "llvm/ADT/StringSet.h"

using namespace llvm;

namespace tenon {

static void addDefinitionsNamed(StringRef name, const Model &model, std::vector<ast::Node> &nodes) {
  for (const ast::Definition *definition : model.source.definitions)
    if (!name.empty() && definition->name.name == name)
      nodes.emplace_back(definition);
}

/// Returns the names in these syntax nodes and in all functions that they call. The IR of a condition would not do,
/// because variables that its system lacks have been replaced by constants there.
static StringSet<> namesReadBy(std::vector<ast::Node> pending, const Model &model) {
  StringSet<> names, called;
  auto note = [&](ast::Node node) {
    if (const auto *name = node.as<ast::NameExpr>())
      names.insert(name->name);
    if (const auto *path = node.as<ast::PathExpr>())
      names.insert(path->root.name);
    if (const auto *call = node.as<ast::CallExpr>(); call && called.insert(call->callee.name).second)
      addDefinitionsNamed(call->callee.name, model, pending);
    return true;
  };
  while (!pending.empty()) {
    ast::Node next = pending.back();
    pending.pop_back();
    ast::walk(next, note);
  }
  return names;
}

StringSet<> namesReadBy(StringRef observer, const Model &model) {
  std::vector<ast::Node> definitions;
  addDefinitionsNamed(observer, model, definitions);
  return namesReadBy(std::move(definitions), model);
}

StringSet<> namesReadByBounds(const SystemModel &system, const Model &model) {
  std::vector<ast::Node> bounds;
  for (const Restriction &restriction : system.restrictions)
    if (restriction.isBoundRestriction)
      bounds.emplace_back(restriction.sourceDefinition->condition);
  return namesReadBy(std::move(bounds), model);
}

std::string whyConditionsReadForeignData(const SystemModel &system, StringRef observer,
                                         ArrayRef<const VariableModel *> ofOthers, const Model &model) {
  StringSet<> own;
  for (const SystemLeaf &leaf : system.leaves)
    if (leaf.component)
      for (const VariableModel &column : leaf.component->shared)
        own.insert(column.sourcePath.variableName);
  auto whyOpen = [&](const StringSet<> &names, const std::string &reader) {
    for (const VariableModel *column : ofOthers)
      if (names.contains(column->sourcePath.variableName) && !own.contains(column->sourcePath.variableName))
        return reader + " reads '" + column->sourcePath.variableName +
               "', which only other components use; ask about a "
               "composition that has those too";
    return std::string();
  };
  std::string why = whyOpen(namesReadByBounds(system, model), "a bound of '" + system.name + "'");
  return why.empty() ? whyOpen(namesReadBy(observer, model), ("'" + observer + "'").str()) : why;
}

} // namespace tenon
