//===- EditFamilies.h - What the families of edits share ------------------===//
//
// Edits come from a small grammar. A statement is left out, moved, copied or guarded. Steps are joined into one. A
// branch is added that the model has elsewhere. A condition or a value becomes a hole, and gets a short filling. Each
// rule applies wherever its names are in scope, and the search finds out where it helps. The other families are for
// what is no statement: names, declarations, next states and compositions.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_REPAIR_EDITS_EDITFAMILIES_H
#define TENON_LIB_REPAIR_EDITS_EDITFAMILIES_H

#include "Vocabulary.h"

namespace tenon {

/// Collects the edits of one definition. editsOf() drops those that change nothing, and those whose changes overlap.
class DefinitionEditor : public EditText {
public:
  DefinitionEditor(const SystemCode &system, const Outline &own, Vocabulary &vocabulary, std::vector<ModelEdit> &edits)
      : EditText(system.words.text), system(system), own(own), vocabulary(vocabulary), edits(edits) {}

  /// The result is valid until the next edit is added.
  ModelEdit &add(EditKind kind, std::vector<SourceEdit> changes, std::string description) {
    return edits.emplace_back(
        ModelEdit{kind, nameOf(own.definition), function, std::move(changes), std::move(description), {}});
  }

  /// `shown` is a text around `old`, for the description.
  ModelEdit &replace(EditKind kind, llvm::StringRef old, llvm::StringRef text, llvm::StringRef shown = {}) {
    shown = shown.empty() ? old : shown;
    return add(kind, {edit(old, text.str())}, describeReplacement(shown, withPartReplaced(shown, old, text)));
  }

  const SystemCode &system;
  const Outline &own;
  Vocabulary &vocabulary;
  std::vector<ModelEdit> &edits; ///< It begins with EditWords::computed, and has the edits of earlier definitions.
  llvm::StringRef function;      ///< The next edits lie in this function.
};

/// Changes operators, numbers and names, and fills values anew.
void addExpressionEdits(const DefinitionEditor &editor);
/// Changes the bounds of ranges, and the initial values of shared variables.
void addDeclarationEdits(const DefinitionEditor &editor);
/// Adds, extends and removes the conditions under which steps happen.
void addGuardEdits(const DefinitionEditor &editor);
/// Puts in, copies, replaces, moves and removes steps.
void addStepEdits(const DefinitionEditor &editor);
/// Adds only those of them in which two neighbors change places.
void addExchangeEdits(const DefinitionEditor &editor);
/// Puts a pair of steps around steps.
void addEnclosingEdits(const DefinitionEditor &editor);
/// Puts `atomic` around steps.
void addAtomicEdits(const DefinitionEditor &editor);
/// Changes alternatives, branches, next states and the extension of the alphabet.
void addChoiceEdits(const DefinitionEditor &editor);
/// Calls another operation of the same provider, or spells an action as others do.
void addNameEdits(const DefinitionEditor &editor);
/// Changes operands, relabellings and buffers. The edits of the operands' definitions have to be there already.
void addCompositionEdits(const DefinitionEditor &editor);

} // namespace tenon

#endif // TENON_LIB_REPAIR_EDITS_EDITFAMILIES_H
