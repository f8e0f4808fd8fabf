//===- StepEdits.cpp - Steps that are missing, misplaced or wrong ---------===//

#include "EditFamilies.h"
#include "LooseEnds.h"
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
          if (system.isUsers(other) && isGuardedBlock(step))
            blocks.insert({system.keys.of(step.text), step.text});
  }

  void run() {
    for (const Outline::Row &row : own.rows)
      for (size_t at = 0; at < row.steps.size(); ++at)
        editAt(row, at);
  }

private:
  using Row = Outline::Row;

  void editAt(const Row &row, size_t at) {
    const Outline::Step &step = row.steps[at];
    size_t count = row.steps.size() - 1;
    function = step.scope.function;
    probe = insertion(row, at, ProbeAction);
    place = placeIn(row, at);
    for (const auto &[key, other] : vocabulary.stepsIn(step.scope)) {
      insert(row, at, other);
      if (step.isSimple && key != system[step].key)
        substitute(step, other);
    }
    if (!row.alternative && !step.scope.isAtomic)
      repeatBlocks(row, at);
    if (at + 1 < count)
      exchange(row, at);
    if (step.isSimple || isGuardedBlock(step))
      moveWithin(row, at);
    if (!step.isSimple)
      return;
    if (!row.alternative) {
      moveAcross(row, at);
      handOver(row, at);
    }
    if (count > 1 || !row.alternative)
      add(EditKind::Remove, {removal(row, at)}, cat(quote(step.plain), " is left out")).changesValues =
          system[step].handlesValues();
  }

  /// Whether a step is a condition with what it guards, as `if (closed) return;` is.
  bool isGuardedBlock(const Outline::Step &step) const {
    const auto *loop = dyn_cast_or_null<ast::LoopStatement>(step.statement);
    if (loop ? loop->form != ast::LoopStatement::Form::While
             : !isa_and_nonnull<ast::IfStatement, ast::WhenStatement, ast::ClaimStatement>(step.statement))
      return false;
    return none_of(system[step].contents.statements, [](const ast::Statement *inner) {
      return isAssertion(inner) || (isa<ast::LoopStatement>(inner) && isEndlessLoop(*cast<ast::LoopStatement>(inner)));
    });
  }

  /// Notes how familiar an edit makes a row, by which `count` steps from `at` become these.
  void weigh(ModelEdit &made, const Row &row, size_t at, size_t count, ArrayRef<const StepForm *> steps) const {
    for (const StepForm *step : steps)
      made.actions.push_back(step->word.str());
    SystemCode::Likeness likeness = system.likenessOf(row, at, count, steps);
    made.familiarity = likeness.gain;
    if (!likeness.evidence.empty() && (made.kind == EditKind::Insert || made.kind == EditKind::Exchange)) {
      made.claim = RepairKind::Slip;
      made.evidence = std::move(likeness.evidence);
    }
  }

  bool beginsSibling(const Row &row, const StepForm &step) const {
    return row.choice && any_of(row.choice->alternatives, [&](const ast::Alternative *other) {
             return !other->guard && system.keys.of(spellingOf(other->actions.front()->range)) == step.key;
           });
  }

  /// Whether an action with indices belongs to another place of a row, because there it would have the neighbor that it
  /// has elsewhere. The indices may differ, so this is no evidence that the action is missing.
  bool belongsElsewhere(const Row &row, size_t at, const StepForm &action) const {
    auto fits = [&](size_t gap) {
      return system.followsByWords(row, action, system[row.steps[gap]]) ||
             (gap > 0 && system.followsByWords(row, system[row.steps[gap - 1]], action));
    };
    return action.rest != action.word && !fits(at) && any_of(llvm::seq(row.steps.size()), fits);
  }

  /// A block that begins with an action, a message or an assumption is set off by that, and stores or sends afterwards.
  bool precedesTrigger(const Row &row, const StepForm &step) const {
    const Outline::Step &first = row.steps.front();
    return !row.alternative && step.handlesValues() && !step.receives() &&
           (is_contained({StepForm::Kind::Action, StepForm::Kind::Message}, system[first].kind) ||
            (isa_and_nonnull<ast::ClaimStatement>(first.core) && !isAssertion(first.core)));
  }

  /// Whether another choice of the definition waits for this action.
  bool beginsOtherChoice(const Row &row, const StepForm &action) const {
    return any_of(own.rows, [&](const Row &other) {
      return other.choice && other.choice != row.choice && other.choice->alternatives.size() > 1 &&
             any_of(system[other.steps.front()].contents.actionWords,
                    [&](const ast::LabelPart *word) { return word->name == action.word; });
    });
  }

  void insert(const Row &row, size_t at, const StepForm &other) {
    const Outline::Step &step = row.steps[at];
    bool isKnown =
        other.kind == StepForm::Kind::Action || other.isPlainCall || (system.hasStep(other) && !other.stores);
    // People seldom do a step twice, or begin two alternatives alike.
    bool isOdd = other.key == system[step].key ||
                 (at > 0 ? other.key == system[row.steps[at - 1]].key : beginsSibling(row, other));
    ModelEdit &made = add(isKnown && !isOdd ? EditKind::Insert : EditKind::Invent, {insertion(row, at, other.text())},
                          cat(quote(other.text()), " is put in", place));
    made.changesValues = other.handlesValues() && !(isKnown && other.receives());
    // A step that is new to an instance binds it wherever it stands. Parameters may keep one from a step of its text.
    if (vocabulary.timesWritten(other.key) > 0 &&
        none_of(step.scope.variables, std::mem_fn(&Outline::Variable::isParameter)))
      made.probe = probe;
    weigh(made, row, at, 0, {&other});
    made.extent = system.countMisordered(row, at, other) +
                  size_t((at == 0 && precedesTrigger(row, other)) || belongsElsewhere(row, at, other));
    // What the model counts on does not bend its values.
    if (bool isTied = looseEnds.isTiedBy(other); isTied || looseEnds.isSuppliedBy(other)) {
      made.kind = isTied ? EditKind::Partner : EditKind::Insert;
      made.changesValues = false;
      if (other.communicates && looseEnds.hasResultAt(other.value, step.text.begin()))
        made.ownWeight = weightOf(EditKind::Partner);
      made.familiarity += int(other.receives() ? looseEnds.awaitsValue(other.target) : other.unpacks);
      ++made.familiarity;
    }
  }

  void substitute(const Outline::Step &step, const StepForm &other) {
    const WrittenStep &old = system[step];
    auto isList = [](const ast::LabelPart &part) {
      return part.index.set || (part.set && !part.set->elements.empty());
    };
    bool isSeveral = old.kind == StepForm::Kind::Atomic || (old.simple && any_of(old.simple->target->parts, isList));
    if (!isSeveral && old.stores == other.stores) {
      ModelEdit &made = replace(EditKind::Replace, step.plain, other.text());
      made.probe = probe;
      made.changesValues = old.handlesValues() || other.handlesValues();
    }
    if (!own.hasData())
      replace(EditKind::Offer, step.plain, cat("{", step.plain, ", ", other.text(), "}")).probe = probe;
  }

  void repeatBlocks(const Row &row, size_t at) {
    StringRef next = row.steps[at].text;
    for (StringRef block : make_second_range(blocks))
      if (!isPartOf(next, block))
        add(EditKind::Copy, {insertion(row, at, movedTo(block, next))}, cat(quote(block), " is repeated", place));
  }

  /// Whether other values may be stored once a step has another place. They stay the same if the step that it passes
  /// does not use its variable, and if that is shared or gets a constant. `passed` is null where several are passed.
  bool shiftsValues(const Outline::Step &step, const Effects *passed = nullptr) const {
    const WrittenStep &form = system[step];
    if (form.kind != StepForm::Kind::Store)
      return form.stores || form.contents.counts ||
             (isa_and_nonnull<ast::DeclareStatement>(step.statement) && form.contents.stores);
    StringRef target = form.simple->target->parts.front().name;
    if (passed && (passed->reads.contains(target) || passed->writes.contains(target)))
      return true;
    bool isConstant = !form.contents.counts && Contents(form.simple->value).freeNames().empty();
    return !form.effects.shared.contains(target) && !(passed && isConstant);
  }

  void exchange(const Row &row, size_t at) {
    const Outline::Step &step = row.steps[at], &next = row.steps[at + 1];
    if (system.keys.areSame(step.text, next.text) || onlyAsserts(step.statement) || onlyAsserts(next.statement))
      return;
    // Two whole blocks are not swapped by a slip.
    ModelEdit &made = add(isGuardedBlock(step) && isGuardedBlock(next) ? EditKind::Move : EditKind::Exchange,
                          {edit(step.text, next.text.str()), edit(next.text, step.text.str())},
                          cat(quote(step.text), " and ", quote(next.text), " change places"));
    made.probe = probe;
    if (shiftsValues(step, &system[next].effects) || shiftsValues(next, &system[step].effects))
      noteOtherValues(made);
    weigh(made, row, at, 2, {&system[next], &system[step]});
    if (row.alternative)
      made.familiarity += int(system.repeatsPrefixes(row, system[next], system[step]));
    // What a process waits for in its other choices is an input, and comes before the reaction to it.
    if (!row.alternative || at != 0 || beginsOtherChoice(row, system[next]) == beginsOtherChoice(row, system[step]))
      return;
    made.familiarity = beginsOtherChoice(row, system[next]) ? made.familiarity + 1 : std::min(made.familiarity - 1, 0);
  }

  ModelEdit &moveTo(const Row &target, size_t to, const Row &row, size_t at) {
    const Outline::Step &step = row.steps[at];
    ModelEdit &made =
        add(row.alternative ? EditKind::Replace : EditKind::Move, {insertion(target, to, step.text), removal(row, at)},
            cat(quote(step.isSimple ? step.plain : step.text), " is moved", placeIn(target, to)));
    made.changesValues = row.alternative ? system[step].handlesValues() : shiftsValues(step);
    return made;
  }

  void moveWithin(const Row &row, size_t at) {
    for (size_t to = 0; to < row.steps.size(); ++to)
      if (to + 1 < at || to > at + 2)
        moveTo(row, to, row, at).probe = insertion(row, std::min(to, at), ProbeAction);
  }

  /// A statement goes into a block beside it, or out of the block that it is in.
  void moveAcross(const Row &row, size_t at) {
    for (const Row &other : own.rows) {
      bool goesIn = isPartOf(other.text(), row.text()), goesOut = isPartOf(row.text(), other.text());
      if (&other != &row && !other.alternative && (goesIn || (goesOut && !other.lacksBraces)))
        for (size_t to = 0; to < other.steps.size(); ++to)
          moveTo(other, to, row, at);
    }
  }

  /// A call or a store to a shared variable goes to another component, as when a counter is raised before a thread
  /// starts.
  void handOver(const Row &row, size_t at) {
    const Outline::Step &step = row.steps[at];
    const WrittenStep &form = system[step];
    if (step.scope.isAtomic || !(form.callee() || (form.stores && form.usesShared())))
      return;
    for (const Outline &other : system.outlines) {
      if (&other == &own || !is_contained(system.words.editable, &other.definition))
        continue;
      for (const Row &target : other.rows)
        if (!target.alternative && !target.steps.front().scope.isAtomic)
          for (size_t to = 0; to < target.steps.size(); ++to)
            add(EditKind::Reshape, {removal(row, at), insertion(target, to, step.text)},
                cat(quote(step.plain), " is moved to ", nameOf(other.definition), placeIn(target, to)));
    }
  }

  LooseEnds looseEnds{system, own};
  Vocabulary::List<StringRef> blocks; ///< The guarded blocks of the file.
  SourceEdit probe;                   ///< It shows whether a run comes to the present step.
  std::string place;                  ///< Descriptions use it for the place in front of that step.
};

} // namespace

void addStepEdits(const DefinitionEditor &editor) {
  StepEditor(editor).run();
}

} // namespace tenon
