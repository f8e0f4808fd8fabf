//===- EditFamilies.h - Common code of the edit generators ----------------===//
//
// Edits come from a small grammar of rules. A statement is deleted, moved, copied or guarded. Several steps become one
// atomic step. A branch is copied from elsewhere in the model. A condition or a value is replaced by a short
// expression. Each rule is applied wherever its names are in scope, and the search finds out which edits help. Further
// rules edit names, declarations, next states and compositions. A *family* is the set of edits from one of the
// functions below.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_REPAIR_EDITS_EDITFAMILIES_H
#define TENON_LIB_REPAIR_EDITS_EDITFAMILIES_H

#include "Vocabulary.h"

namespace tenon {

/// Collects the candidate edits of one definition. editsOf() later drops the edits that change nothing, and those whose
/// changes overlap.
class DefinitionEditor : public EditText {
public:
  DefinitionEditor(const SystemCode &system, const Outline &own, Vocabulary &vocabulary, std::vector<ModelEdit> &edits)
      : EditText(system.editContext.text), system(system), editedOutline(own), vocabulary(vocabulary), edits(edits) {}

  /// Adds an edit. The returned reference is valid until the next edit is added.
  ModelEdit &addEdit(EditKind kind, std::vector<SourceEdit> changes, std::string description) {
    return edits.emplace_back(ModelEdit{
        kind, nameOf(editedOutline.definition), currentFunction, std::move(changes), std::move(description), {}});
  }

  /// Adds an edit that replaces `old` with `text`. `shown` is the source around `old` that the description quotes.
  ModelEdit &addReplacement(EditKind kind, llvm::StringRef old, llvm::StringRef text, llvm::StringRef shown = {}) {
    shown = shown.empty() ? old : shown;
    return addEdit(kind, {edit(old, text.str())}, describeReplacement(shown, withPartReplaced(shown, old, text)));
  }

  const SystemCode &system;
  const Outline &editedOutline;
  Vocabulary &vocabulary;
  std::vector<ModelEdit>
      &edits; ///< The output list, which starts with EditContext::computedEdits and the edits of earlier definitions.
  llvm::StringRef currentFunction; ///< The name of the function in which the next edits are made, or empty.
};

/// Inserts into a branch what its siblings do, or what undoes an earlier store.
void addPathEdits(const DefinitionEditor &editor);
/// Makes a store depend on the value that it overwrites.
void addStoreEdits(const DefinitionEditor &editor);
/// Drops a test that skips synchronization, or a part of it.
void addShortcutEdits(const DefinitionEditor &editor);
/// Gives a wait a test before it, a default branch, or a thread of its own.
void addWaitEdits(const DefinitionEditor &editor);
/// Changes operators, numbers and names, and replaces values with new expressions.
void addExpressionEdits(const DefinitionEditor &editor);
/// Changes the bounds of ranges, and the initial values of shared variables.
void addDeclarationEdits(const DefinitionEditor &editor);
/// Adds, extends and removes the conditions under which steps happen.
void addGuardEdits(const DefinitionEditor &editor);
/// Inserts, copies, replaces, moves and removes steps.
void addStepEdits(const DefinitionEditor &editor);
/// Swaps adjacent steps. These edits are a subset of those of addStepEdits().
void addSwapEdits(const DefinitionEditor &editor);
/// Wraps steps in a pair of other steps.
void addEnclosingEdits(const DefinitionEditor &editor);
/// Wraps steps in `atomic`.
void addAtomicEdits(const DefinitionEditor &editor);
/// Changes alternatives, branches, next states and the extension of the alphabet.
void addChoiceEdits(const DefinitionEditor &editor);
/// Replaces a call with another operation of the same component, or corrects a misspelled action.
void addNameEdits(const DefinitionEditor &editor);
/// Changes operands, relabelings and buffers. The edits of the operands' definitions must already have been added.
void addCompositionEdits(const DefinitionEditor &editor);
/// Adds an unused process to a composition, or gives an operand the prefixes of its partners.
void addConnectionEdits(const DefinitionEditor &editor);

} // namespace tenon

#endif // TENON_LIB_REPAIR_EDITS_EDITFAMILIES_H
