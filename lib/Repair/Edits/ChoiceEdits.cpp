//===- ChoiceEdits.cpp - Edits of alternatives, next states and alphabets -===//

#include "EditFamilies.h"

#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon {

namespace {

class ChoiceEditor : DefinitionEditor {
public:
  explicit ChoiceEditor(const DefinitionEditor &editor) : DefinitionEditor(editor) {}

  void run() {
    for (const Outline::StepSequence &sequence : editedOutline.sequences)
      for (auto [at, step] : enumerate(sequence.steps)) {
        currentFunction = step.scope.function;
        if (step.isSimple && sequence.alternative && canTryAllNextStates())
          copyAlternativesOfPartners(sequence, at);
        else if (step.isSimple && !sequence.alternative)
          wrapStepInSelect(sequence, at);
      }
    for (const Outline::Choice &choice : editedOutline.choices) {
      currentFunction = choice.scope.function;
      if (choice.body)
        editAlternatives(choice);
      else
        editSelect(choice);
    }
    currentFunction = {};
    for (const auto &[reference, scope] : editedOutline.nextStateReferences)
      if (canTryAllNextStates())
        changeNextState(*reference, scope);
    if (!editedOutline.localProcesses.empty())
      editAlphabetExtension();
    endEverywhere();
  }

private:
  using Choice = Outline::Choice;

  /// Returns false if the definition has too many local processes to try each as a next state. A generated automaton
  /// would give millions of such edits.
  bool canTryAllNextStates() const { return editedOutline.localProcesses.size() <= tuning::MaxLocalsForNextStateEdits; }

  /// Returns true if a new alternative may begin with this step. An action that a process has only in the middle of a
  /// sequence depends on the steps before it, so it may not.
  bool mayBeginAlternative(const StepSummary &step) const {
    auto isSameAction = [&](const Outline::Step *own) { return system[*own].baseName == step.baseName; };
    return editedOutline.isComponentCode() || none_of(editedOutline.simpleSteps(), isSameAction) ||
           any_of(editedOutline.sequences,
                  [&](const Outline::StepSequence &sequence) { return isSameAction(&sequence.steps.front()); });
  }

  /// Returns the edit that removes item `i` of a list and its separator. Comments next to the separator are kept, since
  /// they may describe the neighboring item.
  SourceEdit removalOfListItem(ArrayRef<StringRef> all, size_t i) const {
    StringRef gap = i == 0 ? textBetween(all[0].end(), all[1].begin()) : textBetween(all[i - 1].end(), all[i].begin());
    std::string comments;
    if (hasComments(gap)) {
      StringRef separator = codeTokensOf(gap).back().text;
      comments = cat(textBetween(gap.begin(), separator.begin()), textBetween(separator.end(), gap.end()).ltrim(' '));
    }
    return edit(i == 0 ? textBetween(all[0].begin(), gap.end()) : textBetween(gap.begin(), all[i].end()), comments);
  }

  //===--------------------------------------------------------------------===//
  // Branches
  //===--------------------------------------------------------------------===//

  /// Adds the edits that wrap a step in a `select` with one extra branch, one edit for each candidate branch. Applies
  /// only to messages and calls, since only those can block on another thread.
  void wrapStepInSelect(const Outline::StepSequence &sequence, size_t at) {
    const Outline::Step &step = sequence.steps[at];
    const StepSummary &form = system[step];
    if (step.scope.isAtomic || form.hasAssignment || (!form.hasSendOrReceive && form.kind != StepSummary::Kind::Call))
      return;
    for (const Vocabulary::SelectBranch &extraBranch : make_second_range(vocabulary.extraSelectBranches)) {
      if (extraBranch.firstStepKey == form.key)
        continue;
      ModelEdit &made = addEdit(form.hasSendOrReceive ? EditKind::CopyBranch : EditKind::AddAlternative,
                                {edit(step.text, cat("select { ", step.text, " or ", extraBranch.text, " }"))},
                                cat(quote(step.textWithoutGuard), " gets the alternative ", quote(extraBranch.text)));
      made.reachabilityProbes = {insertion(sequence, at, ProbeAction)};
    }
  }

  /// Returns true if a `select` branch consists of a single call. Such a branch is a client's request and is never
  /// removed, because no check would notice the loss.
  bool isSingleCallBranch(StringRef branch) const {
    return any_of(editedOutline.sequences, [&](const Outline::StepSequence &sequence) {
      return sequence.text().begin() == branch.begin() && sequence.steps.size() == 2 &&
             system[sequence.steps.front()].callee();
    });
  }

  void editSelect(const Choice &choice) {
    ArrayRef<StringRef> branches = choice.branches;
    for (auto [i, branch] : enumerate(branches)) {
      if (branches.size() > 1 && !isSingleCallBranch(branch))
        addEdit(EditKind::RemoveBranch, {removalOfListItem(branches, i)},
                cat("the branch ", quote(branch), " is left out"));
      // A `select` marked `idle` must accept requests in any order, so its branches are never turned into a sequence.
      if (branches.size() == 2 && !choice.isIdle)
        addReplacement(EditKind::UnusualRestriction, choice.text, cat("{ ", branch, " ", branches[1 - i], " }"));
    }
    if (choice.scope.isAtomic || branches.empty())
      return;
    for (const Vocabulary::SelectBranch &extraBranch : make_second_range(vocabulary.extraSelectBranches))
      addEdit(EditKind::CopyBranch, {edit(branches.back().take_back(0), cat(" or ", extraBranch.text))},
              cat("the branch ", quote(extraBranch.text), " is added"));
  }

  //===--------------------------------------------------------------------===//
  // Alternatives
  //===--------------------------------------------------------------------===//

  /// Adds edits that give step `at` a new alternative, copied from a choice of another process that offers the same
  /// step.
  void copyAlternativesOfPartners(const Outline::StepSequence &sequence, size_t at) {
    const StepSummary &step = system[sequence.steps[at]];
    auto isAlike = [&](const Outline::StepSequence &other) {
      const StepSummary &first = system[other.steps.front()];
      return step.baseName.empty() ? first.keyWithoutPrefix == step.keyWithoutPrefix : first.baseName == step.baseName;
    };
    for (const Outline &partner : system.outlines) {
      std::set<const ast::ChoiceBody *> offering;
      for (const Outline::StepSequence &other : partner.sequences)
        if (&partner != &editedOutline && other.choice && isAlike(other))
          offering.insert(other.choice);
      for (const Outline::StepSequence &other : partner.sequences)
        if (offering.contains(other.choice) && other.steps.front().isSimple && !isAlike(other) &&
            mayBeginAlternative(system[other.steps.front()]))
          addCopiedAlternative(sequence, at, system[other.steps.front()]);
    }
  }

  void addCopiedAlternative(const Outline::StepSequence &sequence, size_t at, const StepSummary &theirs) {
    const Outline::Step &step = sequence.steps[at];
    StringRef rest = textBetween(step.text.begin(), sequence.alternative->range.End.getPointer());
    for (const auto &[key, state] : vocabulary.nextStatesIn(step.scope)) {
      std::string added = cat(system[step].labelPrefix, theirs.textAfterPrefix, " -> ", state.text);
      ModelEdit &made = addEdit(
          EditKind::CopyBranch,
          {at == 0 ? edit(rest.take_back(0), cat(" | ", added)) : edit(rest, cat("(", rest, " | ", added, ")"))},
          cat("the alternative ", quote(added), " is added beside ", quote(step.textWithoutGuard)));
      made.addedActions = {system[step].labelPrefix + theirs.textAfterPrefix};
      if (at > 0)
        made.reachabilityProbes = {insertion(sequence, at, ProbeAction)};
    }
  }

  void editAlternatives(const Choice &choice) {
    for (auto [i, alternative] : enumerate(choice.body->alternatives)) {
      if (isErrorBody(alternative->body))
        continue;
      if (choice.branches.size() == 1) {
        editOnlyAlternative(choice, *alternative);
        continue;
      }
      removeAlternative(choice, i);
      for (size_t k = i + 1; k < choice.branches.size(); ++k)
        mergeCommonPrefix(choice, i, k);
    }
    if (!canTryAllNextStates())
      return;
    StringRef end = choice.branches.back().take_back(0);
    for (const auto &[key, state] : vocabulary.nextStatesIn(choice.scope))
      for (const StepSummary &step : make_second_range(vocabulary.insertableStepsIn(choice.scope))) {
        if (step.hasAssignment || !mayBeginAlternative(step))
          continue;
        std::string added = cat(step.text(), " -> ", state.text);
        ModelEdit &made = addEdit(EditKind::AddAlternative, {edit(end, " | " + added)},
                                  cat("the alternative ", quote(added), " is added"));
        made.addedActions = {step.text()};
        made.reachabilityProbes = {edit(end, cat(" | ", ProbeAction, " -> STOP"))};
      }
  }

  void editOnlyAlternative(const Choice &choice, const ast::Alternative &only) {
    const ast::Action &first = *only.actions.front();
    if (CodeContents all(choice.body);
        only.actions.size() == 1 && !only.guard && !all.hasAssignment && !all.hasSendOrReceive)
      addEdit(EditKind::RemoveStep, {edit(choice.text, spellingOf(only.body->range).str())},
              cat(quote(spellingOf(first.range)), " is left out"));
    // Try ending the process when its only guard is false, instead of deadlocking.
    if (choice.localProcess && only.guard)
      addReplacement(EditKind::ChangeNextState, choice.text,
                     cat("if (", spellingOf(withoutParentheses(*only.guard).range), ") then (",
                         spellingOf({first.range.Start, only.range.End}), ") else END"));
  }

  void removeAlternative(const Choice &choice, size_t i) {
    std::string description = cat("the alternative ", quote(choice.branches[i]), " is left out");
    addEdit(EditKind::RemoveBranch, {removalOfListItem(choice.branches, i)}, description);
    // An action that drops out of the alphabet no longer blocks the other processes. So also try keeping such actions
    // in an alphabet extension.
    std::vector<StringRef> unblocked;
    for (const ast::Action *action : choice.body->alternatives[i]->actions)
      if (action->label && action->kind != ast::Action::Kind::Assign &&
          vocabulary.countOccurrencesOf(system.normalizedCode.keyOf(spellingOf(action->range))) == 1)
        unblocked.push_back(spellingOf(action->label->range));
    if (!unblocked.empty())
      addEdit(EditKind::RemoveBranch,
              {removalOfListItem(choice.branches, i), alphabetExtensionWith(join(unblocked, ", "))}, description);
  }

  /// Merges two alternatives with a common prefix: `a -> b -> P | a -> c -> Q` becomes `a -> (b -> P | c -> Q)`.
  void mergeCommonPrefix(const Choice &choice, size_t i, size_t k) {
    const ast::Alternative &one = *choice.body->alternatives[i], &other = *choice.body->alternatives[k];
    auto keyOfNode = [&](const auto *node) { return node ? system.normalizedCode.keyOf(spellingOf(node->range)) : ""; };
    size_t common =
        std::ranges::mismatch(one.actions, other.actions, {}, keyOfNode, keyOfNode).in1 - one.actions.begin();
    auto restOf = [&](const ast::Alternative &alternative) -> StringRef {
      if (common < alternative.actions.size())
        return spellingOf({alternative.actions[common]->range.Start, alternative.range.End});
      return isa<ast::ChoiceBody>(alternative.body) ? spellingOf(alternative.body->range).drop_front().drop_back() : "";
    };
    if (common == 0 || keyOfNode(one.guard) != keyOfNode(other.guard) || restOf(one).empty() || restOf(other).empty())
      return;
    StringRef gap = textBetween(choice.branches[k - 1].end(), choice.branches[k].begin());
    std::string both = cat(restOf(one), hasComments(gap) ? gap : " | ", restOf(other));
    addEdit(EditKind::MergeAlternatives,
            {edit(restOf(one), common < one.actions.size() ? cat("(", both, ")") : both),
             edit(textBetween(gap.begin(), choice.branches[k].end()), "")},
            cat("the choice is made after ", quote(spellingOf(one.actions[common - 1]->range))));
  }

  //===--------------------------------------------------------------------===//
  // Next states and alphabets
  //===--------------------------------------------------------------------===//

  /// Returns the source text of a next state, including the action before it if there is one.
  StringRef textWithPrecedingAction(const ast::ReferenceBody &reference) const {
    for (const Outline::StepSequence &sequence : editedOutline.sequences)
      if (sequence.alternative && sequence.alternative->body == &reference)
        return spellingOf({sequence.alternative->actions.back()->range.Start, reference.range.End});
    return spellingOf(reference.range);
  }

  void changeNextState(const ast::ReferenceBody &reference, const Outline::Scope &scope) {
    StringRef target = reference.target.name, all = spellingOf(reference.range),
              shown = textWithPrecedingAction(reference);
    StringRef old = spellingOf({reference.target.range.Start, reference.range.End});
    SourceEdit probe = edit(all, cat("(", ProbeAction, " -> ", all, ")"));
    bool stops = target == "STOP";
    Vocabulary::CandidateList<Vocabulary::NextState> states = vocabulary.nextStatesIn(scope);
    for (const ast::LocalProcess &local : editedOutline.localProcesses)
      if (local.indices.size() == reference.indices.size()) {
        std::string text = withPartReplaced(old, spellingOf(reference.target.range), local.name.name);
        states.insert({system.normalizedCode.keyOf(text), {text, local.name.name}});
      }
    for (const Vocabulary::NextState &state : make_second_range(states)) {
      addReplacement(EditKind::ChangeNextState, old, state.text, shown).reachabilityProbes = {probe};
      if (stops)
        for (const StepSummary &step : make_second_range(vocabulary.insertableStepsIn(scope)))
          addReplacement(EditKind::ReplaceStep, old, cat(step.text(), " -> ", state.text), shown).addedActions = {
              step.text()};
    }
    addReplacement(stops ? EditKind::ChangeNextState : EditKind::UnusualRestriction, old, stops ? "END" : "STOP", shown)
        .reachabilityProbes = {probe};
  }

  /// Adds one edit that turns all STOPs of the editable definitions into END. An author who ends a process with STOP
  /// usually does so everywhere, and the deadlock stays as long as one of them is left.
  void endEverywhere() {
    std::vector<SourceEdit> changes;
    for (const Outline &outline : system.outlines)
      for (const ast::ReferenceBody *reference : make_first_range(outline.nextStateReferences)) {
        if (reference->target.name != "STOP" ||
            !is_contained(system.editContext.editableDefinitions, &outline.definition))
          continue;
        if (changes.empty() && &outline != &editedOutline) // The edit belongs to the first definition with a STOP.
          return;
        changes.push_back(edit(spellingOf(reference->target.range), "END"));
      }
    if (changes.size() > 1)
      addEdit(EditKind::ChangeNextState, std::move(changes), "`STOP` becomes `END` everywhere in the system");
  }

  /// Returns the edit that adds `label` to the alphabet extension, which blocks that action.
  SourceEdit alphabetExtensionWith(StringRef label) const {
    if (!editedOutline.alphabetExtension)
      return edit(spellingOf(editedOutline.localProcesses.back().body->range).take_back(0), cat(" + {", label, "}"));
    StringRef set = spellingOf(editedOutline.alphabetExtension->range);
    return edit(set, cat("{", editedOutline.alphabetExtension->elements.empty() ? set : set.drop_front().drop_back(),
                         ", ", label, "}"));
  }

  void editAlphabetExtension() {
    for (const auto &[key, action] : vocabulary.actionsIn({}))
      if (vocabulary.countOccurrencesOf(key) == 0)
        addEdit(EditKind::ChangeAlphabet, {alphabetExtensionWith(action.text())},
                cat(quote(action.text()), " is added to the alphabet, and so is blocked"));
    if (!editedOutline.alphabetExtension)
      return;
    std::vector<StringRef> members;
    for (const ast::LabelElement *member : editedOutline.alphabetExtension->elements)
      members.push_back(spellingOf(member->range));
    StringRef whole =
        spellingOf({editedOutline.localProcesses.back().body->range.End, editedOutline.alphabetExtension->range.End});
    for (auto [i, member] : enumerate(members))
      addEdit(EditKind::ChangeAlphabet, {members.size() > 1 ? removalOfListItem(members, i) : edit(whole, "")},
              cat(quote(member), " leaves the alphabet"));
  }
};

} // namespace

void addChoiceEdits(const DefinitionEditor &editor) {
  ChoiceEditor(editor).run();
}

} // namespace tenon
