//===- ModelEdits.cpp - Candidate edits of a model ------------------------===//

#include "tenon/Repair/Edits/ModelEdits.h"

#include "EditFamilies.h"
#include "ErrorCheckProtection.h"
#include "UnreadableVariables.h"

using namespace llvm;

namespace tenon {

StringRef nameOf(const ast::Definition &definition) {
  if (const auto *shared = dyn_cast<ast::SharedDefinition>(&definition))
    return shared->declaration.items.front().name.name;
  const auto *channel = dyn_cast<ast::ChannelDefinition>(&definition);
  return channel ? spellingOf(channel->names.front()->range) : definition.name.name;
}

using EditGenerator = void (*)(const DefinitionEditor &);

static void runEditGenerators(ArrayRef<EditGenerator> families, const SystemCode &system, const Outline &own,
                              std::vector<ModelEdit> &edits) {
  const EditContext &editContext = system.editContext;
  // A process that is not editable still needs edits if a composition is editable, because an edit of the composition
  // may use an edited copy of the process.
  bool mayBeCopied = isa<ast::ProcessDefinition>(own.definition) &&
                     any_of(editContext.editableDefinitions, IsaPred<ast::CompositeDefinition>);
  if (editContext.fixedDefinitions.contains(nameOf(own.definition)) || !system.isInEditedFile(own) ||
      !(mayBeCopied || is_contained(editContext.editableData, &own.definition) ||
        is_contained(editContext.editableDefinitions, &own.definition)))
    return;
  Vocabulary vocabulary(system, own);
  DefinitionEditor editor(system, own, vocabulary, edits);
  for (EditGenerator family : families)
    family(editor);
}

/// Returns true if one change lies inside another, as when a statement would be moved into itself.
static bool hasNestedChanges(const ModelEdit &edit) {
  for (const SourceEdit &outer : edit.changes)
    for (const SourceEdit &inner : edit.changes)
      if (outer.offset < inner.offset && inner.offset < outer.offset + outer.length)
        return true;
  return false;
}

static bool changesNoCode(const ModelEdit &edit, const SystemCode &system) {
  return all_of(edit.changes, [&](const SourceEdit &change) {
    return system.normalizedCode.isSameCode(system.editContext.text.substr(change.offset, change.length), change.text);
  });
}

/// Returns the sort key of an edit. Lower weights come first. Within a weight above that of a typo, conditions computed
/// by a game precede other edits. Then come the kind, names before numbers, and shorter before longer code. An
/// argument in a composition is meant to vary, so it wins a tie with the body of the definition.
static auto sortKeyOf(const ModelEdit &edit, const SystemCode &system) {
  NormalizedCodeCache::Size before, after;
  if (const SourceEdit &change = edit.changes.front(); edit.kind == EditKind::OffByOne || !edit.condition.empty()) {
    before = system.normalizedCode.sizeOf(system.editContext.text.substr(change.offset, change.length));
    after = system.normalizedCode.sizeOf(change.text);
  }
  if (edit.kind == EditKind::InsertStep)
    after.hasNumber = system.normalizedCode.sizeOf(edit.changes.front().text).hasNumber;
  bool isInComposition =
      definitionNamed<ast::CompositeDefinition>(edit.definition, system.editContext.systemDefinitions);
  return std::tuple(edit.weight(), !edit.hasComputedCondition || edit.weight() < MaxSmallEditWeight, edit.kind,
                    after.hasNumber, after.tokens - before.tokens, after.symbolCharCount - before.symbolCharCount,
                    !isInComposition);
}

/// Sorts the edits, and keeps the first of those that write the same code to the same places.
static std::vector<ModelEdit> sortAndDeduplicate(std::vector<ModelEdit> edits, const SystemCode &system) {
  std::multimap<decltype(sortKeyOf({}, system)), ModelEdit *> sorted;
  for (ModelEdit &edit : edits)
    sorted.emplace(sortKeyOf(edit, system), &edit);
  std::vector<ModelEdit> distinct;
  StringSet<> seen;
  for (ModelEdit *edit : make_second_range(sorted))
    if (seen.insert(system.normalizedCode.keyOf(*edit)).second)
      distinct.push_back(std::move(*edit));
  return distinct;
}

static std::vector<ModelEdit> editsFromGenerators(ArrayRef<EditGenerator> families, const EditContext &editContext) {
  SystemCode system(editContext);
  std::vector<ModelEdit> edits = editContext.computedEdits;
  for (bool isComposite : {false, true})
    for (const Outline &outline : system.outlines)
      if (isComposite == isa<ast::CompositeDefinition>(outline.definition))
        runEditGenerators(families, system, outline, edits);
  erase_if(edits, [&](const ModelEdit &edit) {
    return none_of(concat<const ast::Definition *const>(editContext.editableDefinitions, editContext.editableData),
                   [&](const ast::Definition *own) { return nameOf(*own) == edit.definition; }) ||
           hasNestedChanges(edit) || changesNoCode(edit, system);
  });
  dropEditsOfAssertions(edits, system);
  dropConditionsOnUnreadableVariables(edits, editContext);
  return sortAndDeduplicate(std::move(edits), system);
}

static void addCommonFixes(const DefinitionEditor &editor) {
  for (EditGenerator family : {addPathEdits, addStoreEdits, addShortcutEdits, addWaitEdits})
    family(editor);
}

std::vector<ModelEdit> commonFixesOf(const EditContext &editContext) {
  return editsFromGenerators(addCommonFixes, editContext);
}

std::vector<ModelEdit> editsOf(const EditContext &editContext) {
  return editsFromGenerators({addCommonFixes, addDeclarationEdits, addExpressionEdits, addGuardEdits, addEnclosingEdits,
                              addAtomicEdits, addStepEdits, addChoiceEdits, addNameEdits, addConnectionEdits,
                              addCompositionEdits},
                             editContext);
}

std::vector<ModelEdit> orderingEditsOf(const EditContext &editContext) {
  return editsFromGenerators({addAtomicEdits, addSwapEdits, addCompositionEdits}, editContext);
}

} // namespace tenon
