//===- StepEdits.cpp - Steps that are missing, misplaced or wrong ---------===//

#include "EditFamilies.h"
#include "MissingStepHints.h"
#include "SparedTests.h"

#include "llvm/ADT/Sequence.h"

using namespace llvm;

namespace tenon {

namespace {

class StepEditor : DefinitionEditor {
public:
  explicit StepEditor(const DefinitionEditor &editor) : DefinitionEditor(editor) {
    for (const Outline &other : system.outlines)
      for (const Outline::Row &row : other.rows)
        for (const Outline::Step &step : row.steps)
          if (system.isInEditedFile(other) && isBlock(step))
            blocks.insert({system.keys.of(step.text), &step});
  }

  void run() {
    for (auto [row, at] : placesIn(own))
      editAt(*row, at);
  }

  void exchangeAll() {
    for (auto [row, at] : placesIn(own)) {
      goTo(*row, at);
      exchangeWithNext(*row, at);
    }
  }

private:
  using Row = Outline::Row;
  using Place = std::pair<const Row *, size_t>; ///< The position before a step: its sequence and its index.

  /// Returns all positions between the steps of a definition, in source order.
  static std::vector<Place> placesIn(const Outline &outline) {
    std::vector<Place> places;
    for (const Row &row : outline.rows)
      for (size_t at = 0; at < row.steps.size(); ++at)
        places.emplace_back(&row, at);
    std::ranges::stable_sort(places, {}, [](Place one) { return one.first->steps[one.second].text.begin(); });
    return places;
  }

  void goTo(const Row &row, size_t at) {
    function = row.steps[at].scope.function;
    probe = insertion(row, at, ProbeAction);
    place = describePosition(row, at);
  }

  void editAt(const Row &row, size_t at) {
    const Outline::Step &step = row.steps[at];
    size_t count = row.steps.size() - 1;
    if (isUnreachable(row, at) && at == count)
      return;
    goTo(row, at);
    for (const auto &[key, other] : vocabulary.stepsIn(step.scope)) {
      insert(row, at, other);
      if (step.isSimple && key != system[step].key)
        substitute(step, other);
    }
    if (!row.alternative && !step.scope.isAtomic)
      repeatBlocks(row, at);
    exchangeWithNext(row, at);
    if (!step.isSimple && !isBlock(step))
      return;
    moveAnywhere(row, at);
    if (count == 1 && row.alternative)
      return;
    ModelEdit &made = add(step.isSimple ? EditKind::Remove : EditKind::Reshape, {removal(row, at)},
                          cat(quoteStep(step), " is left out"));
    made.changesValues = system[step].transfersValues();
    if (!row.alternative && !system[step].affectsAlphabet)
      made.probes = {probe};
  }

  /// Returns true if the position directly follows a jump, or an endless loop without jumps.
  bool isUnreachable(const Row &row, size_t at) const {
    if (at == 0 || row.alternative || row.steps[at - 1].isGuarded)
      return false;
    const ast::Statement *before = row.steps[at - 1].bareStatement;
    if (const auto *jump = dyn_cast<ast::JumpStatement>(before))
      return jump->word != ast::JumpStatement::Word::Accept;
    if (const auto *loop = dyn_cast<ast::LoopStatement>(before))
      return isEndlessLoop(*loop) &&
             none_of(system[row.steps[at - 1]].contents.statements, IsaPred<ast::JumpStatement>);
    return isa<ast::ReturnStatement>(before);
  }

  /// Returns true if step `at` is in the middle of plain sequential code: it is not the first of its block, and is not guarded, `idle`, atomic or part of an FSP alternative.
  static bool isPassedThrough(const Row &row, size_t at) {
    const Outline::Step &step = row.steps[at];
    return !row.alternative && !step.scope.isAtomic && !step.isGuarded && !step.isIdle && at > 0;
  }

  static std::string wordOfAction(const StepSummary &step) {
    return step.kind == StepSummary::Kind::Action ? step.word.str() : "";
  }

  static std::string quoteStep(const Outline::Step &step) { return quote(step.isSimple ? step.bareText : step.text); }

  /// Returns true if `step` could be placed before `next`, with its variables in scope. This avoids compiling edits
  /// that cannot work.
  bool fitsBefore(const Outline::Step &step, const Outline::Step &next) const {
    if (next.scope.isAtomic && !system[step].canBeAtomic())
      return false;
    return all_of(system[step].contents.freeNames(),
                  [&](StringRef name) { return !step.scope.find(name) || next.scope.find(name); });
  }

  /// Returns true for a compound or guarded statement without assertions and endless loops. Declarations do not count.
  bool isBlock(const Outline::Step &step) const {
    if (!step.statement || (step.isSimple && !step.isGuarded) ||
        isa<ast::DeclareStatement, ast::FunctionStatement, ast::EmptyStatement>(step.bareStatement))
      return false;
    return none_of(system[step].contents.statements, [](const ast::Statement *inner) {
      return isAssertion(inner) || (isa<ast::LoopStatement>(inner) && isEndlessLoop(*cast<ast::LoopStatement>(inner)));
    });
  }

  /// Marks the edit as a typo fix if replacing the `count` steps from `at` with `steps` gives a sequence that occurs
  /// elsewhere.
  void findEvidence(ModelEdit &made, const Row &row, size_t at, size_t count,
                    ArrayRef<const StepSummary *> steps) const {
    for (const StepSummary *step : steps)
      made.actions.push_back(step->word.str());
    if (made.kind == EditKind::Insert || made.kind == EditKind::Exchange)
      made.evidence = system.describeEvidenceFor(row, at, count, steps);
    if (!made.evidence.empty())
      made.claim = RepairKind::Slip;
  }

  /// Returns true if an indexed action, such as `put[i]`, fits better at another position of the sequence than at `at`. It fits where it would be next to an action that it is next to elsewhere in the model, ignoring indices. Such a fit is no evidence that the action is missing.
  bool belongsElsewhere(const Row &row, size_t at, const StepSummary &action) const {
    auto fits = [&](size_t gap) {
      return system.areAdjacentElsewhere(row, action, system[row.steps[gap]]) ||
             (gap > 0 && system.areAdjacentElsewhere(row, system[row.steps[gap - 1]], action));
    };
    return action.rest != action.word && !fits(at) && any_of(llvm::seq(row.steps.size()), fits);
  }

  /// Returns true if `step` is an assignment or a send, and the sequence starts with an action, a message or an `assume`. That first step triggers the block, so `step` should not go before it.
  bool precedesTrigger(const Row &row, const StepSummary &step) const {
    const Outline::Step &first = row.steps.front();
    return !row.alternative && step.transfersValues() && !step.receives() &&
           (is_contained({StepSummary::Kind::Action, StepSummary::Kind::Message}, system[first].kind) ||
            (isa_and_nonnull<ast::ClaimStatement>(first.bareStatement) && !isAssertion(first.bareStatement)));
  }

  void insert(const Row &row, size_t at, const StepSummary &other) {
    const Outline::Step &step = row.steps[at];
    // Do not insert a store that undoes the store right after it, such as `n--` before `n++`.
    if (other.stores && missingSteps.weaklySuggestsStep(other) && system[step].kind == StepSummary::Kind::Store &&
        system[step].effects.writes.contains(other.target))
      return;
    bool isKnown =
        other.kind == StepSummary::Kind::Action || other.isPlainCall || (system.hasStep(other) && !other.stores);
    ModelEdit &made = add(isKnown ? EditKind::Insert : EditKind::Invent, {insertion(row, at, other.text())},
                          cat(quote(other.text()), " is put in", place));
    made.changesValues = other.transfersValues() && !(isKnown && other.receives());
    // A new action extends the alphabet, and so affects even runs that never reach it. Set the reachability probe only if the action cannot be new: the definition already has it, and no parameter could make it a different label.
    if (!other.affectsAlphabet || (vocabulary.countOccurrencesOf(other.key) > 0 &&
                                   none_of(step.scope.variables, std::mem_fn(&Outline::Variable::isParameter))))
      made.probes = {probe};
    if (isPassedThrough(row, at))
      made.soleAffectedAction = wordOfAction(other);
    findEvidence(made, row, at, 0, {&other});
    made.misplacedSteps = system.countMisordered(row, at, other) +
                          size_t((at == 0 && precedesTrigger(row, other)) || belongsElsewhere(row, at, other));
    // A step that the model evidently lacks gets an edit kind of lower weight, and does not count as changing values.
    if (bool isTied = missingSteps.stronglySuggestsStep(other); isTied || missingSteps.weaklySuggestsStep(other)) {
      bool sendsResult = other.communicates && missingSteps.isWorthSendingAt(other.value, step.text.begin());
      made.kind = isTied || sendsResult ? EditKind::Partner : EditKind::Insert;
      made.changesValues = false;
    }
  }

  void substitute(const Outline::Step &step, const StepSummary &other) {
    const WrittenStep &old = system[step];
    auto isList = [](const ast::LabelPart &part) {
      return part.index.set || (part.set && !part.set->elements.empty());
    };
    bool isSeveral = old.kind == StepSummary::Kind::Atomic || (old.simple && any_of(old.simple->target->parts, isList));
    if (!isSeveral && old.stores == other.stores) {
      ModelEdit &made = replace(EditKind::Replace, step.bareText, other.text());
      made.probes = {probe};
      made.changesValues = old.transfersValues() || other.transfersValues();
    }
    if (!own.hasData())
      replace(EditKind::Offer, step.bareText, cat("{", step.bareText, ", ", other.text(), "}")).probes = {probe};
  }

  void repeatBlocks(const Row &row, size_t at) {
    StringRef next = row.steps[at].text;
    for (const Outline::Step *block : make_second_range(blocks))
      if (!isPartOf(next, block->text) && fitsBefore(*block, row.steps[at]))
        add(EditKind::Copy, {insertion(row, at, reindentedFor(block->text, next))},
            cat(quote(block->text), " is repeated", place))
            .probes = {probe};
  }

  /// Returns true if moving the step may change stored values. An assignment is safe to move if its variable is shared or gets a constant, and the step that it passes does not use that variable. `passed` has the effects of the passed step. It is null if several steps are passed, and then only assignments to shared variables are safe.
  bool shiftsValues(const Outline::Step &step, const Effects *passed = nullptr) const {
    const WrittenStep &form = system[step];
    if (form.kind != StepSummary::Kind::Store)
      return form.stores || form.contents.hasCompoundStore ||
             (isa_and_nonnull<ast::DeclareStatement>(step.statement) && form.contents.stores);
    StringRef target = form.simple->target->parts.front().name;
    if (passed && (passed->reads.contains(target) || passed->writes.contains(target)))
      return true;
    bool isConstant = !form.contents.hasCompoundStore && CodeContents(form.simple->value).freeNames().empty();
    return !form.effects.shared.contains(target) && !(passed && isConstant);
  }

  void exchangeWithNext(const Row &row, size_t at) {
    if (at + 2 >= row.steps.size()) // The last entry only marks the end of the sequence.
      return;
    const Outline::Step &step = row.steps[at], &next = row.steps[at + 1];
    if (system.keys.areSame(step.text, next.text) || onlyAsserts(step.statement) || onlyAsserts(next.statement))
      return;
    // Swapping two compound statements is too large for a typo fix, so it counts as a move.
    ModelEdit &made = add(isBlock(step) && isBlock(next) ? EditKind::Move : EditKind::Exchange,
                          {edit(step.text, next.text.str()), edit(next.text, step.text.str())},
                          cat(quote(step.text), " and ", quote(next.text), " change places"));
    made.probes = {probe};
    made.changesValues = shiftsValues(step, &system[next].effects) || shiftsValues(next, &system[step].effects);
    findEvidence(made, row, at, 2, {&system[next], &system[step]});
  }

  /// Moves an action to each position in its alternative, or a statement to each position in its definition. Calls and
  /// stores that use shared variables also move to other definitions, for example to increment a counter before a
  /// thread starts.
  void moveAnywhere(const Row &row, size_t at) {
    const Outline::Step &step = row.steps[at];
    const WrittenStep &form = system[step];
    bool mayLeave = step.isSimple && !step.scope.isAtomic && (form.callee() || (form.stores && form.usesShared()));
    for (const Outline &owner : system.outlines) {
      if (&owner != &own && !(mayLeave && is_contained(system.editContext.editable, &owner.definition)))
        continue;
      for (const Row &target : row.alternative ? ArrayRef(row) : ArrayRef(owner.rows))
        if (target.alternative == row.alternative && (&owner == &own || !target.alternative))
          for (size_t to = 0; to < target.steps.size(); ++to)
            moveTo(owner, target, to, row, at);
    }
  }

  void moveTo(const Outline &owner, const Row &target, size_t to, const Row &row, size_t at) {
    const Outline::Step &step = row.steps[at];
    bool isNear = &target == &row && to + 1 >= at && to <= at + 2; // Such a move is a no-op or a swap.
    bool overlaps = isPartOf(target.text(), step.text) || (target.lacksBraces && isPartOf(step.text, target.text()));
    if (isNear || overlaps || isUnreachable(target, to) || !fitsBefore(step, target.steps[to]))
      return;
    bool isOwn = &owner == &own;
    ModelEdit &made = add(row.alternative || !isOwn ? EditKind::Replace : EditKind::Move,
                          {insertion(target, to, reindentedFor(step.text, target.steps[to].text)), removal(row, at)},
                          cat(quoteStep(step), " is moved", isOwn ? "" : cat(" to ", nameOf(owner.definition)),
                              describePosition(target, to)));
    // Put the removal first, because the first change must lie in the definition that the report names.
    if (!isOwn)
      std::swap(made.changes.front(), made.changes.back());
    made.changesValues = row.alternative ? system[step].transfersValues() : shiftsValues(step);
    // Exclude actions with variable indices, since an index may be out of range at only one of the positions.
    if (isPassedThrough(row, at) && isPassedThrough(target, to) && system[step].contents.names.empty())
      made.soleAffectedAction = wordOfAction(system[step]);
    if (&target == &row)
      made.probes = {insertion(row, std::min(to, at), ProbeAction)};
    else if (!system[step].affectsAlphabet || (isOwn && system[step].contents.names.empty()))
      made.probes = {probe, insertion(target, to, ProbeAction)};
  }

  MissingStepHints missingSteps{system, own};
  Vocabulary::List<const Outline::Step *> blocks; ///< The compound statements of the file.
  SourceEdit probe; ///< The insertion of ProbeAction that shows whether a run reaches the current step.
  std::string place; ///< The current position in words, such as " before `eat`".
};

} // namespace

void addStepEdits(const DefinitionEditor &editor) {
  StepEditor(editor).run();
}

void addExchangeEdits(const DefinitionEditor &editor) {
  StepEditor(editor).exchangeAll();
}

} // namespace tenon
