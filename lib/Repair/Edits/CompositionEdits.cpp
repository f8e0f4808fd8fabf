//===- CompositionEdits.cpp - Edits of compositions and buffers -----------===//

#include "EditFamilies.h"

#include "llvm/ADT/SetVector.h"

#include "tenon/IR/Types/Primitives.h"

using namespace llvm;

namespace tenon {

namespace {

class CompositionEditor : DefinitionEditor {
public:
  explicit CompositionEditor(const DefinitionEditor &editor) : DefinitionEditor(editor) {}

  void run() {
    for (const Outline::Operand &operand : editedOutline.compositionOperands)
      if (!system.editContext.fixedDefinitions.contains(operand.instance->name.name))
        editOperand(operand);
    for (const ast::RelabelClause *clause : editedOutline.relabelClauses)
      editRelabel(*clause);
    if (const auto *channel = dyn_cast<ast::ChannelDefinition>(&editedOutline.definition))
      enlargeBuffer(*channel);
    if (const auto *shared = dyn_cast<ast::SharedDefinition>(&editedOutline.definition); shared && !shared->isMutex)
      enlargeChans(shared->declaration);
  }

private:
  /// Adds the edit that enlarges a channel's buffer by one. Buffers are never shrunk, since that would only hide a
  /// fault.
  void enlargeBuffer(const ast::ChannelDefinition &channel) {
    StringRef all = withoutSemicolon(spellingOf(channel.range));
    if (channel.capacity)
      addReplacement(EditKind::UseRelatedConstruct, spellingOf(channel.capacity->range),
                     shiftedByOne(*channel.capacity, 1), all);
    else
      addReplacement(EditKind::UseRelatedConstruct, all.take_back(0), " buffer 1", all);
    edits.back().claimedKind = RepairKind::Synchronization;
  }

  /// Adds edits that enlarge each library `Chan` in the declaration by one. The capacity is the argument of the call
  /// that initializes the `Chan`.
  void enlargeChans(const ast::Declaration &declaration) {
    DataType type = system.meanings.typeOf(declaration.type).type;
    if (!isLibraryPrimitive(type) || type.name() != primitiveTypeName("sync", "Chan"))
      return;
    for (const ast::Declarator &item : declaration.items)
      if (const auto *call = dyn_cast_or_null<ast::CallExpr>(item.initial); call && call->arguments.size() == 1) {
        const ast::Expr &capacity = *call->arguments.front();
        addReplacement(EditKind::UseRelatedConstruct, spellingOf(capacity.range), shiftedByOne(capacity, 1),
                       spellingOf(call->range))
            .claimedKind = RepairKind::Synchronization;
      }
  }

  void editRelabel(const ast::RelabelClause &clause) {
    StringRef renamed = spellingOf(clause.newLabel->range), old = spellingOf(clause.oldLabel->range);
    StringRef both = textBetween(renamed.begin(), old.end());
    addEdit(EditKind::ChangeRelabeling, {edit(renamed, old.str()), edit(old, renamed.str())},
            cat(quote(both), " is turned around"));
    SetVector<StringRef> known;
    for (const Outline &other : system.outlines)
      for (const Outline::Step *step : other.simpleSteps())
        if (!system[*step].baseName.empty())
          known.insert(system[*step].baseName);
    for (const ast::LabelElement *label : {clause.newLabel, clause.oldLabel})
      if (const ast::LabelPart &last = lastNamePartOf(*label); known.contains(last.name))
        for (StringRef word : known)
          addReplacement(EditKind::ChangeRelabeling, spellingOf(last.range), word, both);
  }

  /// Splits a replicated operand, such as `p[0..N]:P`, into its first copy and the rest, and replaces the text `part`
  /// with `changed` in the first. Returns the new text, or an empty string if there is only one copy.
  std::string textWithFirstCopyChanged(const Outline::Operand &operand, StringRef part, StringRef changed) const {
    StringRef all = spellingOf(operand.instance->range);
    auto two = [&](StringRef several, StringRef first, StringRef rest) {
      StringRef head = textBetween(all.begin(), several.begin()), tail = textBetween(several.end(), all.end());
      std::string both = cat(head, first, withPartReplaced(tail, part, changed), " || ", head, rest, tail);
      return operand.isInParallel ? both : cat("(", both, ")");
    };
    const ast::LabelElement *prefix = operand.instance->decoration.prefix;
    for (const ast::LabelPart &piece : prefix ? prefix->parts : ArrayRef<ast::LabelPart>()) {
      if (piece.set && piece.set->elements.size() > 1) {
        ArrayRef<const ast::LabelElement *> members = piece.set->elements;
        StringRef rest = spellingOf({members[1]->range.Start, members.back()->range.End});
        return two(spellingOf(piece.set->range), spellingOf(members[0]->range),
                   members.size() > 2 ? cat("{", rest, "}") : rest.str());
      }
      if (SourceType range = system.meanings.typeOf(piece.index); range.low) {
        StringRef low = spellingOf(range.low->range);
        return two(spellingOf({piece.index.low->range.Start, piece.index.range.End}),
                   piece.index.variable ? cat(low, "..", low) : low.str(),
                   cat(shiftedByOne(*range.low, 1), "..", spellingOf(range.high->range)));
      }
    }
    for (const Outline::Variable &variable : operand.scope.variables)
      if (const ast::Expr *low = variable.resolvedType.low)
        return cat("if (", variable.name, " == ", spellingOf(low->range), ") then ",
                   withPartReplaced(all, part, changed), " else ", all);
    return {};
  }

  /// Returns a key for each set or range in a prefix. Two prefixes with equal keys create the same number of copies.
  std::vector<std::string> replicationKeysOf(const ast::LabelElement *prefix) const {
    std::vector<std::string> factors;
    for (const ast::LabelPart &part : prefix ? prefix->parts : ArrayRef<ast::LabelPart>()) {
      SourceType type = system.meanings.typeOf(part.index);
      if (const ast::LabelSet *set = part.set ? part.set : type.labels)
        factors.push_back(set->elements.empty() ? normalizedCodeOf(spellingOf(set->range))
                                                : std::to_string(set->elements.size()));
      else if (type.low)
        factors.push_back(normalizedCodeOf(cat(spellingOf(type.low->range), "..", spellingOf(type.high->range))));
    }
    return factors;
  }

  /// Adds the edits that give `instance` the label prefix of the operand `other`.
  void copyLabelPrefix(const ast::CompositeInstance &instance, const ast::CompositeInstance &other) {
    StringRef all = spellingOf(instance.range), old = spellingOf({instance.range.Start, instance.name.range.Start});
    const ast::LabelElement *last = other.decoration.prefix ? other.decoration.prefix : other.decoration.share;
    if (!last) {
      addReplacement(EditKind::ChangeParticipants, old, "", all);
      return;
    }
    StringRef theirs = spellingOf({other.range.Start, last->range.End});
    // An operand with a sharing prefix (`::`) keeps that form. One with a labeling prefix (`:`) may change to `::` only
    // if `other` has no sharing prefix.
    if (instance.decoration.share) {
      addReplacement(EditKind::Restructure, old, cat(theirs, "::"), all);
      return;
    }
    bool keepsCopies = replicationKeysOf(instance.decoration.prefix) == replicationKeysOf(last);
    addReplacement(keepsCopies ? EditKind::Restructure : EditKind::ChangeParticipants, old, cat(theirs, ":"), all);
    if (&other != &instance && !other.decoration.share)
      addReplacement(EditKind::ChangeParticipants, old, cat(theirs, "::"), all);
  }

  void editOperand(const Outline::Operand &operand) {
    const ast::CompositeInstance &instance = *operand.instance;
    StringRef all = spellingOf(instance.range), callee = spellingOf(instance.name.range);
    for (const ast::Definition *other : system.editContext.systemDefinitions)
      if (isa<ast::ProcessDefinition, ast::ComponentDefinition>(other) &&
          !system.editContext.fixedDefinitions.contains(other->name.name))
        addReplacement(EditKind::ChangeParticipants, callee, other->name.name, all);
    for (const Outline::Operand &other : editedOutline.compositionOperands)
      copyLabelPrefix(instance, *other.instance);
    if (textWithFirstCopyChanged(operand, callee, callee).empty())
      return;
    if (const ast::LabelElement *prefix = instance.decoration.prefix; prefix && !instance.decoration.share) {
      StringRef colon = codeTokensOf(spellingOf({prefix->range.End, instance.name.range.Start})).front().text;
      addReplacement(EditKind::ChangeParticipants, colon, "::", all);
    }
    for (const ast::Expr *argument : instance.arguments)
      for (int by : {-1, 1})
        addReplacement(EditKind::OffByOne, all,
                       textWithFirstCopyChanged(operand, spellingOf(argument->range), shiftedByOne(*argument, by)));
    std::vector<ModelEdit> exchanges;
    copy_if(edits, std::back_inserter(exchanges), [&](const ModelEdit &made) {
      return made.kind == EditKind::SwapSteps && made.definition == instance.name.name;
    });
    for (const ModelEdit &exchange : exchanges)
      swapStepsInOneCopy(operand, exchange);
  }

  /// Adds an edit that applies the swap `exchange` to only one copy of a replicated process. Breaking the symmetry like
  /// this can remove a circular wait.
  void swapStepsInOneCopy(const Outline::Operand &operand, const ModelEdit &exchange) {
    StringRef callee = spellingOf(operand.instance->name.range);
    StringRef original =
        spellingOf(definitionNamed<ast::Definition>(exchange.definition, system.editContext.systemDefinitions)->range);
    std::string fresh = system.freshName(callee);
    std::vector<SourceEdit> changes = exchange.changes;
    for (const TextToken &token : codeTokensOf(original))
      if (token.text == callee)
        changes.push_back(edit(token.text, fresh));
    for (SourceEdit &change : changes)
      change.offset -= original.begin() - system.editContext.text.begin();
    ModelEdit &made =
        addEdit(EditKind::BreakSymmetry,
                {edit(spellingOf(operand.instance->range), textWithFirstCopyChanged(operand, callee, fresh)),
                 edit(original.take_back(0), "\n\n" + applyEdits(original, changes))},
                cat("one ", callee, " becomes a ", fresh, ", in which ", exchange.description));
    made.actionNames = exchange.actionNames;
  }
};

} // namespace

void addCompositionEdits(const DefinitionEditor &editor) {
  CompositionEditor(editor).run();
}

} // namespace tenon
