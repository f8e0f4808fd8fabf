//===- NameEdits.cpp - Edits of operation and action names ----------------===//

#include "EditFamilies.h"

#include "tenon/Support/NameSuggestion.h"

using namespace llvm;

namespace tenon {

namespace {

class NameEditor : DefinitionEditor {
public:
  explicit NameEditor(const DefinitionEditor &editor) : DefinitionEditor(editor) {}

  void run() {
    for (const Outline::Expression &expression : editedOutline.expressions)
      for (CodeContents contents(expression.root); const CodeContents::Call &call : contents.calls)
        changeCallee(*call.callee);
    for (const ast::LabelElement *callee : editedOutline.calledLabels)
      changeCallee(*callee);
    currentFunction = {};
    if (!editedOutline.sequences.empty())
      correctMisspelledActions();
  }

private:
  using Operation = SystemCode::Operation;

  /// Returns true if `other` can replace the operation `old`: their signatures match, and both or neither have a guard.
  static bool canReplaceOperation(const ast::FunctionStatement &other, const ast::FunctionStatement &old) {
    return other.name.name != old.name.name && other.formals.size() == old.formals.size() &&
           other.result.kind == old.result.kind && !other.guard == !old.guard;
  }

  static const Operation *findCalledOperation(ArrayRef<Operation> siblings, const ast::LabelElement &callee) {
    for (const Operation &sibling : siblings)
      if (sibling.function->name.name == lastNamePartOf(callee).name)
        return &sibling;
    return nullptr;
  }

  /// Returns true if `closing` releases what `opening` acquires: only `opening` has a guard, and both write the same
  /// variable.
  bool isReleaseOf(const Operation &closing, const Operation &opening) const {
    if (!opening.function->guard || closing.function->guard || !opening.function->body || !closing.function->body)
      return false;
    Effects taken = system.effectFinder.effectsOf(opening.function->body);
    return any_of(system.effectFinder.effectsOf(closing.function->body).writes,
                  [&](StringRef variable) { return taken.writes.contains(variable); });
  }

  /// Returns the next call of the same component that releases what `callee` acquires, or null.
  const ast::LabelElement *findMatchingRelease(const ast::LabelElement &callee, ArrayRef<Operation> siblings) const {
    for (const ast::LabelElement *later : editedOutline.calledLabels)
      if (const Operation *called = findCalledOperation(siblings, *later);
          called && later->range.Start.getPointer() > callee.range.Start.getPointer() &&
          system.normalizedCode.isSameCode(labelPrefixOf(*later), labelPrefixOf(callee)) &&
          isReleaseOf(*called, *findCalledOperation(siblings, callee)))
        return later;
    return nullptr;
  }

  SourceEdit calleeReplacement(const ast::LabelElement &callee, const Operation &other) const {
    return edit(spellingOf(lastNamePartOf(callee).range), other.function->name.name.str());
  }

  void changeCallee(const ast::LabelElement &callee) {
    currentFunction = {};
    for (const ast::FunctionStatement *around : editedOutline.functions)
      if (isSliceOf(spellingOf(callee.range), spellingOf(around->range)))
        currentFunction = around->name.name;
    std::vector<Operation> siblings = system.operationsOfSameProvider(lastNamePartOf(callee).name);
    const ast::LabelElement *closing = findMatchingRelease(callee, siblings);
    for (const Operation &sibling : siblings) {
      if (!canReplaceOperation(*sibling.function, *findCalledOperation(siblings, callee)->function))
        continue;
      StringRef arguments = sibling.function->formals.empty() ? "()" : "";
      std::string description = cat(quote(cat(spellingOf(callee.range), arguments)), " becomes ",
                                    quote(cat(labelPrefixOf(callee), sibling.function->name.name, arguments)));
      addEdit(EditKind::UseRelatedConstruct, {calleeReplacement(callee, sibling)}, description);
      for (const Operation &release : siblings)
        if (closing && canReplaceOperation(*release.function, *findCalledOperation(siblings, *closing)->function) &&
            isReleaseOf(release, sibling))
          addEdit(EditKind::UseRelatedConstruct,
                  {calleeReplacement(callee, sibling), calleeReplacement(*closing, release)},
                  cat(description, ", and ", quote(spellingOf(closing->range)), " likewise"));
    }
  }

  /// Adds edits that correct likely misspellings. An action name that no other definition uses is replaced by the most
  /// similar action name of another process or a goal.
  void correctMisspelledActions() {
    StringSet<> known;
    MapVector<StringRef, StringRef> owners;
    for (const ast::Definition *other : system.editContext.systemDefinitions) {
      if (other == &editedOutline.definition)
        continue;
      for (CodeContents theirs(other); const ast::LabelPart *word : theirs.actionNameParts) {
        known.insert(word->name);
        // Names in a composition only label its operands, so they are not offered as corrections.
        if (!isa<ast::CompositeDefinition>(other))
          owners.insert({word->name, nameOf(*other)});
      }
    }
    MapVector<StringRef, std::vector<StringRef>> lone;
    for (CodeContents contents(&editedOutline.definition); const ast::LabelPart *word : contents.actionNameParts)
      if (!known.contains(word->name))
        lone[word->name].push_back(spellingOf(word->range));
    SmallVector<StringRef> candidates(make_first_range(owners));
    for (const auto &[old, places] : lone)
      for (StringRef nearest = nearestName(old, candidates); auto [word, owner] : owners) {
        if (nearest.empty() || word != nearest)
          continue;
        ModelEdit &made = addEdit(EditKind::RespellAction, {},
                                  cat(quote(old), " becomes ", quote(word), places.size() > 1 ? " everywhere" : ""));
        for (StringRef place : places)
          made.changes.push_back(edit(place, word.str()));
        made.actionNames = {old.str(), word.str()};
        made.claimedKind = RepairKind::Slip;
        made.typoEvidence = cat(owner, " has ", quote(word));
      }
  }
};

} // namespace

void addNameEdits(const DefinitionEditor &editor) {
  NameEditor(editor).run();
}

} // namespace tenon
