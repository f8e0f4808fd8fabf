//===- StepEdits.cpp - Steps that are missing, misplaced or wrong ---------===//

#include "EditFamilies.h"
#include "ErrorCheckProtection.h"
#include "MissingStepHints.h"

#include "llvm/ADT/Sequence.h"

using namespace llvm;

namespace tenon {

namespace {

class StepEditor : DefinitionEditor {
public:
  explicit StepEditor(const DefinitionEditor &editor) : DefinitionEditor(editor) {
    for (const Outline &other : system.outlines)
      for (const Outline::StepSequence &sequence : other.sequences)
        for (const Outline::Step &step : sequence.steps)
          if (system.isInEditedFile(other) && isMovableCompoundStatement(step))
            compoundStatements.insert({system.normalizedCode.keyOf(step.text), &step});
  }

  void run() {
    for (auto [sequence, at] : positionsIn(editedOutline))
      editAt(*sequence, at);
  }

  void swapAllAdjacentSteps() {
    for (auto [sequence, at] : positionsIn(editedOutline)) {
      setCurrentPosition(*sequence, at);
      swapWithNextStep(*sequence, at);
      moveBeforeSameAction(*sequence, at);
    }
  }

private:
  using StepSequence = Outline::StepSequence;
  using Position = std::pair<const StepSequence *, size_t>; ///< The position before a step: its sequence and its index.

  /// Returns all positions between the steps of a definition, in source order.
  static std::vector<Position> positionsIn(const Outline &outline) {
    std::vector<Position> places;
    for (const StepSequence &sequence : outline.sequences)
      for (size_t at = 0; at < sequence.steps.size(); ++at)
        places.emplace_back(&sequence, at);
    std::ranges::stable_sort(places, {}, [](Position one) { return one.first->steps[one.second].text.begin(); });
    return places;
  }

  void setCurrentPosition(const StepSequence &sequence, size_t at) {
    currentFunction = sequence.steps[at].scope.function;
    currentProbe = insertion(sequence, at, ProbeAction);
    positionDescription = describePosition(sequence, at);
  }

  void editAt(const StepSequence &sequence, size_t at) {
    const Outline::Step &step = sequence.steps[at];
    size_t count = sequence.steps.size() - 1;
    if (isUnreachable(sequence, at) && at == count)
      return;
    setCurrentPosition(sequence, at);
    for (const auto &[key, other] : vocabulary.insertableStepsIn(step.scope)) {
      insertStep(sequence, at, other);
      if (step.isSimple && key != system[step].key)
        replaceStep(step, other);
    }
    if (!sequence.alternative && !step.scope.isAtomic)
      copyCompoundStatements(sequence, at);
    swapWithNextStep(sequence, at);
    moveBeforeSameAction(sequence, at);
    if (!step.isSimple && !isMovableCompoundStatement(step))
      return;
    moveStepToAllPositions(sequence, at);
    if (count == 1 && sequence.alternative)
      return;
    ModelEdit &made = addEdit(step.isSimple ? EditKind::RemoveStep : EditKind::Restructure, {removal(sequence, at)},
                              cat(quoteStep(step), " is left out"));
    made.changesValues = system[step].assignsOrCommunicates();
    if (!sequence.alternative && !system[step].affectsAlphabet)
      made.reachabilityProbes = {currentProbe};
  }

  /// Returns true if the position directly follows a jump, or an endless loop without jumps.
  bool isUnreachable(const StepSequence &sequence, size_t at) const {
    if (at == 0 || sequence.alternative || sequence.steps[at - 1].isGuarded)
      return false;
    const ast::Statement *before = sequence.steps[at - 1].statementWithoutGuard;
    if (const auto *jump = dyn_cast<ast::JumpStatement>(before))
      return jump->word != ast::JumpStatement::Word::Accept;
    if (const auto *loop = dyn_cast<ast::LoopStatement>(before))
      return isEndlessLoop(*loop) &&
             none_of(system[sequence.steps[at - 1]].contents.statements, IsaPred<ast::JumpStatement>);
    return isa<ast::ReturnStatement>(before);
  }

  /// Returns true if step `at` is in the middle of plain sequential code: it is not the first of its block, and is not
  /// guarded, `idle`, atomic or part of an FSP alternative.
  static bool isInStraightLineCode(const StepSequence &sequence, size_t at) {
    const Outline::Step &step = sequence.steps[at];
    return !sequence.alternative && !step.scope.isAtomic && !step.isGuarded && !step.isIdle && at > 0;
  }

  static std::string actionNameOf(const StepSummary &step) {
    return step.kind == StepSummary::Kind::Action ? step.baseName.str() : "";
  }

  static std::string quoteStep(const Outline::Step &step) {
    return quote(step.isSimple ? step.textWithoutGuard : step.text);
  }

  /// Returns true if `step` could be placed before `next`, with its variables in scope. This avoids compiling edits
  /// that cannot work.
  bool canBePlacedBefore(const Outline::Step &step, const Outline::Step &next) const {
    if (next.scope.isAtomic && !system[step].canBeAtomic())
      return false;
    return all_of(system[step].contents.freeNames(),
                  [&](StringRef name) { return !step.scope.find(name) || next.scope.find(name); });
  }

  /// Returns true for a compound or guarded statement without assertions and endless loops. Declarations do not count.
  bool isMovableCompoundStatement(const Outline::Step &step) const {
    if (!step.statement || (step.isSimple && !step.isGuarded) ||
        isa<ast::DeclareStatement, ast::FunctionStatement, ast::EmptyStatement>(step.statementWithoutGuard))
      return false;
    return none_of(system[step].contents.statements, [](const ast::Statement *inner) {
      return isAssertion(inner) || (isa<ast::LoopStatement>(inner) && isEndlessLoop(*cast<ast::LoopStatement>(inner)));
    });
  }

  /// Marks the edit as a typo fix if replacing the `count` steps from `at` with `steps` gives a sequence that occurs
  /// elsewhere.
  void markIfLikelyTypo(ModelEdit &made, const StepSequence &sequence, size_t at, size_t count,
                        ArrayRef<const StepSummary *> steps) const {
    for (const StepSummary *step : steps)
      made.actionNames.push_back(step->baseName.str());
    if (made.kind == EditKind::InsertStep || made.kind == EditKind::SwapSteps)
      made.typoEvidence = system.describeTypoEvidence(sequence, at, count, steps);
    if (!made.typoEvidence.empty())
      made.claimedKind = RepairKind::Slip;
  }

  /// Returns true if an action at position `at` would be next to one that it is next to elsewhere in the model,
  /// ignoring indices. Such a fit is too weak to show a typo.
  bool fitsAt(const StepSequence &sequence, size_t at, const StepSummary &action) const {
    return system.areAdjacentElsewhere(sequence, action, system[sequence.steps[at]]) ||
           (at > 0 && system.areAdjacentElsewhere(sequence, system[sequence.steps[at - 1]], action));
  }

  /// Returns true if two actions differ at most in the indices at their ends.
  static bool isSameAction(const StepSummary &one, const StepSummary &other) {
    return one.baseName == other.baseName && one.labelPrefix == other.labelPrefix;
  }

  bool isOwnAction(const StepSummary &action) const {
    return any_of(editedOutline.simpleSteps(),
                  [&](const Outline::Step *own) { return isSameAction(system[*own], action); });
  }

  /// Returns true if the edited process has this action only after a guard, which a copy elsewhere would bypass.
  bool isAlwaysGuarded(const StepSummary &action) const {
    bool isGuarded = false;
    for (const StepSequence &sequence : editedOutline.sequences)
      for (auto [at, step] : enumerate(sequence.steps))
        if (step.isSimple && isSameAction(system[step], action)) {
          if (at > 0 || !sequence.alternative || !sequence.alternative->guard)
            return false;
          isGuarded = true;
        }
    return isGuarded;
  }

  /// Returns true if an indexed action, such as `put[i]`, fits at another position of the sequence, but not at `at`.
  bool fitsBetterElsewhere(const StepSequence &sequence, size_t at, const StepSummary &action) const {
    auto fits = [&](size_t gap) { return fitsAt(sequence, gap, action); };
    return action.textAfterPrefix != action.baseName && !fits(at) && any_of(llvm::seq(sequence.steps.size()), fits);
  }

  /// Returns true if `step` is an assignment or a send, and the sequence starts with an action, a message or an
  /// `assume`. That first step triggers the block, so `step` should not go before it.
  bool wouldPrecedeTriggerStep(const StepSequence &sequence, const StepSummary &step) const {
    const Outline::Step &first = sequence.steps.front();
    return !sequence.alternative && step.assignsOrCommunicates() && !step.receives() &&
           (is_contained({StepSummary::Kind::Action, StepSummary::Kind::Message}, system[first].kind) ||
            (isa_and_nonnull<ast::ClaimStatement>(first.statementWithoutGuard) &&
             !isAssertion(first.statementWithoutGuard)));
  }

  void insertStep(const StepSequence &sequence, size_t at, const StepSummary &other) {
    const Outline::Step &step = sequence.steps[at];
    // Do not insert a store that undoes the store right after it, such as `n--` before `n++`.
    if (other.hasAssignment && missingStepHints.weaklySuggestsStep(other) &&
        system[step].kind == StepSummary::Kind::Store && system[step].effects.writes.contains(other.assignedVariable))
      return;
    // Doubling an action of a process only shifts it against its partners.
    if (!editedOutline.isComponentCode() &&
        (system[step].key == other.key || (at > 0 && system[sequence.steps[at - 1]].key == other.key)) &&
        system.describeTypoEvidence(sequence, at, 0, {&other}).empty())
      return;
    if (isAlwaysGuarded(other))
      return;
    bool isKnown = other.kind == StepSummary::Kind::Action || other.isCallWithoutArguments ||
                   (system.hasStep(other) && !other.hasAssignment);
    ModelEdit &made =
        addEdit(isKnown ? EditKind::InsertStep : EditKind::InsertNovelCode, {insertion(sequence, at, other.text())},
                cat(quote(other.text()), " is put in", positionDescription));
    if (sequence.alternative && !(isOwnAction(other) && fitsAt(sequence, at, other)))
      made.addedActions = {other.text()};
    made.changesValues = other.assignsOrCommunicates() && !(isKnown && other.receives());
    // A new action extends the alphabet, and so affects even runs that never reach it. Set the reachability probe only
    // if the action cannot be new: the definition already has it, and no parameter could make it a different label.
    if (!other.affectsAlphabet || (vocabulary.countOccurrencesOf(other.key) > 0 &&
                                   none_of(step.scope.variables, std::mem_fn(&Outline::Variable::isParameter))))
      made.reachabilityProbes = {currentProbe};
    if (isInStraightLineCode(sequence, at))
      made.soleAffectedAction = actionNameOf(other);
    markIfLikelyTypo(made, sequence, at, 0, {&other});
    made.misplacedStepCount =
        system.countMisorderedSteps(sequence, at, other) +
        size_t((at == 0 && wouldPrecedeTriggerStep(sequence, other)) || fitsBetterElsewhere(sequence, at, other));
    // A step that the model evidently lacks gets an edit kind of lower weight, and does not count as changing values.
    if (bool isTied = missingStepHints.stronglySuggestsStep(other);
        isTied || missingStepHints.weaklySuggestsStep(other)) {
      bool sendsResult = other.hasSendOrReceive && missingStepHints.isWorthSendingAt(other.value, step.text.begin());
      made.kind = isTied || sendsResult ? EditKind::InsertMissingStep : EditKind::InsertStep;
      made.changesValues = false;
    }
  }

  void replaceStep(const Outline::Step &step, const StepSummary &other) {
    const AnalyzedStep &old = system[step];
    auto isList = [](const ast::LabelPart &part) {
      return part.index.set || (part.set && !part.set->elements.empty());
    };
    bool isSeveral = old.kind == StepSummary::Kind::Atomic ||
                     (old.simpleStatement && any_of(old.simpleStatement->target->parts, isList));
    if (!isSeveral && old.hasAssignment == other.hasAssignment) {
      ModelEdit &made = addReplacement(EditKind::ReplaceStep, step.textWithoutGuard, other.text());
      made.reachabilityProbes = {currentProbe};
      made.addedActions = {other.text()};
      made.changesValues = old.assignsOrCommunicates() || other.assignsOrCommunicates();
    }
    if (editedOutline.isComponentCode() || vocabulary.countOccurrencesOf(other.key) > 0)
      return;
    ModelEdit &made = addReplacement(EditKind::AddAlternative, step.textWithoutGuard,
                                     cat("{", step.textWithoutGuard, ", ", other.text(), "}"));
    made.reachabilityProbes = {currentProbe};
    made.addedActions = {other.text()};
  }

  void copyCompoundStatements(const StepSequence &sequence, size_t at) {
    StringRef next = sequence.steps[at].text;
    for (const Outline::Step *block : make_second_range(compoundStatements))
      if (!isSliceOf(next, block->text) && canBePlacedBefore(*block, sequence.steps[at]))
        addEdit(EditKind::CopyStatement, {insertion(sequence, at, reindentedFor(block->text, next))},
                cat(quote(block->text), " is repeated", positionDescription))
            .reachabilityProbes = {currentProbe};
  }

  /// Returns true if moving the step may change stored values. An assignment is safe to move if its variable is shared
  /// or gets a constant, and the step that it passes does not use that variable. `passed` has the effects of the passed
  /// step. It is null if several steps are passed, and then only assignments to shared variables are safe.
  bool moveMayChangeValues(const Outline::Step &step, const Effects *passed = nullptr) const {
    const AnalyzedStep &form = system[step];
    if (form.kind != StepSummary::Kind::Store)
      return form.hasAssignment || form.contents.hasCompoundAssignment ||
             (isa_and_nonnull<ast::DeclareStatement>(step.statement) && form.contents.hasAssignment);
    StringRef target = form.simpleStatement->target->parts.front().name;
    if (passed && (passed->reads.contains(target) || passed->writes.contains(target)))
      return true;
    bool isConstant =
        !form.contents.hasCompoundAssignment && CodeContents(form.simpleStatement->value).freeNames().empty();
    return !form.effects.sharedVariables.contains(target) && !(passed && isConstant);
  }

  void swapWithNextStep(const StepSequence &sequence, size_t at) {
    if (at + 2 >= sequence.steps.size()) // The last entry only marks the end of the sequence.
      return;
    const Outline::Step &step = sequence.steps[at], &next = sequence.steps[at + 1];
    if (system.normalizedCode.isSameCode(step.text, next.text) || onlyAsserts(step.statement) ||
        onlyAsserts(next.statement))
      return;
    // Swapping two compound statements is too large for a typo fix, so it counts as a move. So does sending a message
    // before an early exit, which then reports a success that it does not have.
    bool isMove = (isMovableCompoundStatement(step) && isMovableCompoundStatement(next)) ||
                  (system[step].effects.mayJumpOut && !step.isSimple && system[next].effects.communicates);
    ModelEdit &made = addEdit(isMove ? EditKind::MoveStatement : EditKind::SwapSteps,
                              {edit(step.text, next.text.str()), edit(next.text, step.text.str())},
                              cat(quote(step.text), " and ", quote(next.text), " change places"));
    made.reachabilityProbes = {currentProbe};
    made.changesValues =
        moveMayChangeValues(step, &system[next].effects) || moveMayChangeValues(next, &system[step].effects);
    markIfLikelyTypo(made, sequence, at, 2, {&system[next], &system[step]});
  }

  /// Moves an action of a process before an earlier one that differs only in its prefix, such as `scanner.get` before
  /// `printer.get`. Like a swap, this changes the order of two acquisitions, and the steps between them keep their
  /// lock.
  void moveBeforeSameAction(const StepSequence &sequence, size_t at) {
    const AnalyzedStep &moved = system[sequence.steps[at]];
    for (size_t to = 0; !editedOutline.isComponentCode() && sequence.steps[at].isSimple && to + 1 < at; ++to) {
      const AnalyzedStep &passed = system[sequence.steps[to]];
      if (passed.keyWithoutPrefix != moved.keyWithoutPrefix || passed.key == moved.key)
        continue;
      ModelEdit &made = addEdit(EditKind::SwapSteps, {insertion(sequence, to, moved.text()), removal(sequence, at)},
                                cat(quote(moved.text()), " is moved", describePosition(sequence, to)));
      made.reachabilityProbes = {insertion(sequence, to, ProbeAction)};
      made.actionNames = {moved.baseName.str(), passed.baseName.str()};
    }
  }

  /// Moves an action to each position in its alternative, or a statement to each position in its definition. Calls and
  /// stores that use shared variables also move to other definitions, for example to increment a counter before a
  /// thread starts.
  void moveStepToAllPositions(const StepSequence &sequence, size_t at) {
    const Outline::Step &step = sequence.steps[at];
    const AnalyzedStep &form = system[step];
    bool mayLeave =
        step.isSimple && !step.scope.isAtomic && (form.callee() || (form.hasAssignment && form.usesSharedVariables()));
    for (const Outline &owner : system.outlines) {
      if (&owner != &editedOutline &&
          !(mayLeave && is_contained(system.editContext.editableDefinitions, &owner.definition)))
        continue;
      for (const StepSequence &target : sequence.alternative ? ArrayRef(sequence) : ArrayRef(owner.sequences))
        if (target.alternative == sequence.alternative && (&owner == &editedOutline || !target.alternative))
          for (size_t to = 0; to < target.steps.size(); ++to)
            moveStepTo(owner, target, to, sequence, at);
    }
  }

  void moveStepTo(const Outline &owner, const StepSequence &target, size_t to, const StepSequence &sequence,
                  size_t at) {
    const Outline::Step &step = sequence.steps[at];
    bool isNear = &target == &sequence && to + 1 >= at && to <= at + 2; // Such a move is a no-op or a swap.
    bool overlaps = isSliceOf(target.text(), step.text) || (target.lacksBraces && isSliceOf(step.text, target.text()));
    if (isNear || overlaps || isUnreachable(target, to) || !canBePlacedBefore(step, target.steps[to]))
      return;
    bool isOwn = &owner == &editedOutline;
    ModelEdit &made =
        addEdit(sequence.alternative || !isOwn ? EditKind::ReplaceStep : EditKind::MoveStatement,
                {insertion(target, to, reindentedFor(step.text, target.steps[to].text)), removal(sequence, at)},
                cat(quoteStep(step), " is moved", isOwn ? "" : cat(" to ", nameOf(owner.definition)),
                    describePosition(target, to)));
    // Put the removal first, because the first change must lie in the definition that the report names.
    if (!isOwn)
      std::swap(made.changes.front(), made.changes.back());
    made.changesValues = sequence.alternative ? system[step].assignsOrCommunicates() : moveMayChangeValues(step);
    // Exclude actions with variable indices, since an index may be out of range at only one of the positions.
    if (isInStraightLineCode(sequence, at) && isInStraightLineCode(target, to) && system[step].contents.names.empty())
      made.soleAffectedAction = actionNameOf(system[step]);
    if (&target == &sequence)
      made.reachabilityProbes = {insertion(sequence, std::min(to, at), ProbeAction)};
    else if (!system[step].affectsAlphabet || (isOwn && system[step].contents.names.empty()))
      made.reachabilityProbes = {currentProbe, insertion(target, to, ProbeAction)};
  }

  MissingStepHints missingStepHints{system, editedOutline};
  Vocabulary::CandidateList<const Outline::Step *> compoundStatements; ///< The compound statements of the file.
  SourceEdit currentProbe;         ///< The insertion of ProbeAction that shows whether a run reaches the current step.
  std::string positionDescription; ///< The current position in words, such as " before `eat`".
};

} // namespace

void addStepEdits(const DefinitionEditor &editor) {
  StepEditor(editor).run();
}

void addSwapEdits(const DefinitionEditor &editor) {
  StepEditor(editor).swapAllAdjacentSteps();
}

} // namespace tenon
