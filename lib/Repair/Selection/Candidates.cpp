//===- Candidates.cpp - Generating and filtering candidate edits ----------===//

#include "Candidates.h"

#include "QuestionNames.h"
#include "RepairLog.h"
#include "SharedWork.h"

#include "tenon/Front/Syntax/Tokens.h"
#include "tenon/Front/Syntax/Walk.h"
#include "tenon/Repair/Edits/Synchronization.h"
#include "tenon/Repair/Selection/ConditionGame.h"
#include "tenon/Repair/TraceRemoval/TraceRemoval.h"

using namespace llvm;

namespace tenon {

static constexpr uint64_t GameWork = 5'000'000; ///< The work limit for computing conditions.

/// Adds the conditions computed by safety games (ConditionGame.h) to the edit context `words`. If all games were solved, turns off the enumeration of further conditions.
void Candidates::addComputedConditions(EditContext &words) {
  std::vector<RepairQuestion> questions;
  for (const Aim &aim : faulty.aims)
    if (aim.before != Verdict::Unknown)
      questions.push_back(aim.question);
  // If no repair can be verified against the passing runs, a computed condition ranks no higher than other edits, so spend less work on it.
  uint64_t maxWork = base != &faulty.original || hasRepair ? GameWork / 4
                     : faulty.claims().canProve()          ? GameWork
                                                           : GameWork / 2;
  ComputedConditions computed =
      computeConditions(*base, *dependencies, words, questions, faulty.settings, faulty.budget, maxWork);
  faulty.work += computed.work;
  // Keep enumerating conditions if the caller's filter may reject the computed ones, or if unbounded data needs abduction.
  words.guessesConditions = !computed.isComplete || options.allows || faulty.isUnbounded(faulty.question.system);
  for (std::vector<ModelEdit> *edits : {&computed.edits, &computed.dominated})
    for (ModelEdit &edit : *edits)
      words.computed.emplace_back(std::move(edit)).hasComputedCondition = true;
}

/// Returns the offsets of the `spawn` statements in the main file.
static std::vector<size_t> spawnsIn(const LoadedModel &loaded) {
  std::vector<size_t> offsets;
  for (const ast::Definition *definition : loaded.frontend().files().back().definitions)
    ast::walk(definition, [&](ast::Node node) {
      if (const auto *step = node.as<ast::SimpleStatement>(); step && step->target->form == ast::CallForm::Spawn)
        offsets.push_back(step->range.Start.getPointer() - loaded.text().begin());
      return true;
    });
  return offsets;
}

/// Returns true if an edit adds, removes or guards a `spawn`. Such edits are forbidden, because the set of threads is
/// part of the specification.
static bool changesThreads(const ModelEdit &edit, StringRef text, ArrayRef<size_t> spawns) {
  bool holdsBack =
      !edit.condition.empty() && is_contained({EditKind::Guard, EditKind::Turns, EditKind::Skip}, edit.kind);
  holdsBack |= edit.kind == EditKind::Remove;
  return any_of(edit.changes, [&](const SourceEdit &change) {
    auto isHit = [&](size_t spawn) {
      return spawn == change.offset || (change.offset < spawn && spawn < change.offset + change.length);
    };
    auto isCopied = [&](size_t spawn) {
      StringRef statement = text.substr(spawn).split(';').first;
      return StringRef(change.text).count(statement) > text.substr(change.offset, change.length).count(statement);
    };
    if (holdsBack && any_of(spawns, isHit))
      return true;
    return edit.kind != EditKind::Exchange && edit.kind != EditKind::Move && any_of(spawns, isCopied);
  });
}

/// Maps each token to the names of the definitions that contain it. Declarations of shared variables are not counted.
static StringMap<StringSet<>> usersOfWords(const LoadedModel &loaded) {
  StringMap<StringSet<>> users;
  for (const ast::Definition *definition : loaded.definitions())
    if (!isa<ast::SharedDefinition>(definition))
      for (const TextToken &token : tokenize(spellingOf(definition->range)))
        users[token.text].insert(definition->name.name);
  return users;
}

/// Removes the edits that use a shared variable which only the file's other systems use.
void Candidates::dropForeignVariables(std::vector<ModelEdit> &edits, const StringMap<StringSet<>> &users) const {
  if (!base->theModel().isolated.empty())
    return;
  StringSet<> own = dependencies->dependenciesOf(faulty.question.system), foreign;
  for (const Aim &aim : faulty.aims)
    if (aim.question.system == faulty.question.system)
      for (StringSet<> parts = dependencies->dependenciesOf(aim.question.property); StringRef part : parts.keys())
        own.insert(part);
  auto isOwn = [&](StringRef user) { return own.contains(user); };
  auto isComponent = [&](StringRef user) {
    return isa_and_nonnull<ast::ComponentDefinition>(base->definitionOf(user));
  };
  for (const ast::Definition *definition : base->definitions())
    if (const auto *shared = dyn_cast<ast::SharedDefinition>(definition))
      for (const ast::Declarator &item : shared->declaration.items)
        if (StringSet<> names = users.lookup(item.name.name);
            none_of(names.keys(), isOwn) && any_of(names.keys(), isComponent))
          foreign.insert(item.name.name);
  if (foreign.empty())
    return;
  erase_if(edits, [&](const ModelEdit &edit) {
    return any_of(edit.changes, [&](const SourceEdit &change) {
      return any_of(tokenize(change.text), [&](const TextToken &token) { return foreign.contains(token.text); });
    });
  });
}

/// For a goal about states, removes the edits that only move or insert an action that no other thread shares and no other definition mentions. Such edits cannot affect the goal.
void Candidates::dropUnobservedActions(std::vector<ModelEdit> &edits, const ActionFacts &facts,
                                       const StringMap<StringSet<>> &users) const {
  const ObserverModel *observer = base->theModel().findObserver(faulty.question.property);
  if (!faulty.isRefutableByRun(faulty.question) || faulty.isOnlyVacuous() ||
      !(faulty.question.property.empty() || (observer && observer->isInvariant)))
    return;
  erase_if(edits, [&](const ModelEdit &edit) {
    auto own = users.find(edit.soleAffectedAction);
    return own != users.end() && own->second.size() == 1 && own->second.contains(edit.definition) &&
           !facts.jointActions.contains(edit.soleAffectedAction) &&
           !facts.loneActions.contains(edit.soleAffectedAction);
  });
}

bool Candidates::selectBase(LoadedModel &loaded, DefinitionGraph &known) {
  dependencies = &known;
  // Reuse the previous result only for the faulty model. Another version could have the address of one that was
  // destroyed.
  if (base == &loaded && base == &faulty.original)
    return baseEditContext.has_value();
  base = &loaded;
  probeResults.clear();
  std::vector<RepairQuestion> questions;
  for (const Aim &aim : faulty.aims)
    questions.push_back(aim.question);
  // Lower the systems now, so that edited versions can reuse the result. Only the components of the system lowered last are reused, so end with the system under repair.
  for (const Aim &aim : reverse(faulty.aims))
    if (faulty.isRefutableByRun(aim.question) || loaded.theModel().findSystem(aim.question.system))
      faulty.regret.spaceFor(aim.question.system, faulty.isRefutableByRun(aim.question) ? aim.question.property : "",
                             loaded.lowering());
  baseEditContext =
      expectedToStdOptional(editContextFor(loaded, known, faulty.question, questions, faulty.settings.sema));
  if (!baseEditContext)
    return false;
  baseEditContext->nameOfLine = [this](size_t line) { return faulty.settings.nameOfLine(line, base->text()); };
  baseEditContext->guessesConditions = false;
  failure.reset();
  if (BadRun run;
      faulty.isRefutableByRun(faulty.question) && faulty.refute(faulty.aims.front(), loaded.lowering(), &run))
    failure = std::move(run);
  locks = LockBalance(*baseEditContext);
  return true;
}

std::vector<ModelEdit> Candidates::synchronizationsFor(LoadedModel &loaded, DefinitionGraph &known) {
  if (!selectBase(loaded, known))
    return {};
  std::vector<ModelEdit> edits = filterAndClassify(orderingEditsOf(*baseEditContext), *baseEditContext);
  erase_if(edits, [](const ModelEdit &edit) { return edit.claim != RepairKind::Synchronization; });
  return edits;
}

std::vector<ModelEdit> Candidates::editsFor(LoadedModel &loaded, DefinitionGraph &known, bool withConditions) {
  if (!selectBase(loaded, known))
    return {};
  EditContext words = *baseEditContext;
  words.guessesConditions = withConditions;
  if (withConditions && (&loaded == &faulty.original || failure))
    addComputedConditions(words);
  bool abduces = words.guessesConditions || (withConditions && faulty.mayNeedSolver(faulty.question.system));
  if (&loaded == &faulty.original && abduces && faulty.isRefutableByRun(faulty.question) &&
      !faulty.question.property.empty() && isAboutSafety(faulty.question, faulty.original.theModel()))
    for (const ast::Definition *definition : words.editable)
      if (StringRef name = definition->name.name; faulty.original.theModel().findComponent(name))
        abduced[name] = abducedConditions(
            faulty.original,
            {faulty.question.system, name.str(), faulty.question.property, faulty.settings.check.meaning.reading},
            SubBudget(faulty.budget, 3 * ProofSeconds, /*isTimed=*/true));
  words.conditions = abduced;
  return filterAndClassify(editsOf(words), words);
}

std::vector<ModelEdit> Candidates::filterAndClassify(std::vector<ModelEdit> edits, const EditContext &words) {
  addSynchronizations(edits, words);
  ActionFacts facts = faulty.regret.factsAbout(faulty.question.system);
  assignClaims(edits, words, facts, faulty.question.system, base->lowering());
  StringMap<StringSet<>> users = usersOfWords(*base);
  filterEdits(edits, words.text, "nobody would notice that action",
              [&] { dropUnobservedActions(edits, facts, users); });
  filterEdits(edits, words.text, "that variable belongs to another system",
              [&] { dropForeignVariables(edits, users); });
  filterEdits(edits, words.text, "it would switch a test off",
              [&] { dropEditsOfTests(edits, words, faulty.regret.forbiddenActionNames()); });
  filterEdits(edits, words.text, "it would change which threads are started", [&, spawns = spawnsIn(*base)] {
    erase_if(edits, [&](const ModelEdit &edit) { return changesThreads(edit, words.text, spawns); });
  });
  if (faulty.isOnlyVacuous() && faulty.failsByErrorStep(faulty.question) &&
      !expectsVacuous(faulty.original.theModel(), faulty.question.system, faulty.question.property))
    filterEdits(edits, words.text, "to take runs away makes nothing happen",
                [&] { erase_if(edits, [](const ModelEdit &edit) { return onlyRemovesBehavior(edit.kind); }); });
  filterEdits(edits, words.text, "the question or the options do not allow it", [&] {
    erase_if(edits, [&](const ModelEdit &edit) {
      return (edit.kind == EditKind::Recast && faulty.question.component.empty()) ||
             (options.allows && !options.allows(edit));
    });
  });
  for (bool areWatched = faulty.goalReadsVariables(); ModelEdit & edit : edits)
    edit.changesCheckedValues = areWatched && edit.changesValues;
  return edits;
}

static bool isProbe(LabelId label, const StateSpace &space) {
  return label != LabelTable::Tau && space.labels->text(label).contains(ProbeAction);
}

/// Returns true if the inserted marker action (the probe) is part of a step that may block, as in a function called from a `when`.
static bool mayProbeWait(const StateSpace &space) {
  return space.programs() && any_of(space.programs()->components, [&](const Program &program) {
           return any_of(program.transitions, [&](const ProgramTransition &step) {
             return isProbe(step.action.label, space) && step.action.guard != space.programs()->terms->boolean(true);
           });
         });
}

/// Checks whether the counterexample avoids a source location. `probe` inserts a marker action there, so the counterexample still replays only if it never passes that location. The test is inconclusive if the marker is hidden or needs a partner, or if its step may be one that blocks in a deadlock.
Candidates::ProbeResult Candidates::tryProbe(const SourceEdit &probe) {
  ModelVersion version(*base, *dependencies, probe, faulty.settings, faulty.budget, QuickCheckWork);
  std::unique_ptr<StateSpace> space =
      version.lowering() ? faulty.regret.spaceFor(faulty.question.system, faulty.question.property, *version.lowering())
                         : nullptr;
  if (!space)
    return {};
  auto isLoneProbe = [&](const auto &action) { return action.second == 1 && isProbe(action.first, *space); };
  bool isAvoidedByRun = any_of(space->partners, isLoneProbe) && !(failure->isDeadlock && mayProbeWait(*space)) &&
                        reproducesFailure(*space, *failure);
  return {isAvoidedByRun, version.work + space->work};
}

void Candidates::prefetchEdits(ArrayRef<const ModelEdit *> edits) {
  unsigned jobs = faulty.settings.check.jobs;
  if (!failure || jobs == 1 || !hasWorkers())
    return;
  std::vector<const SourceEdit *> probes;
  for (const ModelEdit *edit : edits)
    for (const SourceEdit &probe : edit->probes)
      if (probeResults.try_emplace({probe.offset, probe.text}).second)
        probes.push_back(&probe);
  std::vector<ProbeResult> found = computeInSlices<ProbeResult>(probes.size(), /*sliceSize=*/2, jobs, faulty.budget,
                                                                [&](size_t i) { return tryProbe(*probes[i]); });
  for (auto [probe, probing] : zip(probes, found))
    probeResults[{probe->offset, probe->text}] = probing;
}

bool Candidates::isAvoidedByRun(const SourceEdit &probe) {
  auto [entry, isNew] = probeResults.try_emplace({probe.offset, probe.text});
  if (isNew)
    entry->second = tryProbe(probe);
  faulty.work += std::exchange(entry->second.work, 0);
  return entry->second.isAvoidedByRun;
}

/// An edit cannot help if the counterexample reaches none of the places that it changes.
bool Candidates::canHelp(const ModelEdit &edit) {
  return !failure || edit.probes.empty() ||
         !all_of(edit.probes, [&](const SourceEdit &probe) { return isAvoidedByRun(probe); });
}

} // namespace tenon
