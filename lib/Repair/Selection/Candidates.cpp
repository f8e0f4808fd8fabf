//===- Candidates.cpp - Generating and filtering candidate edits ----------===//

#include "Candidates.h"

#include "QuestionNames.h"
#include "RepairAnswers.h"
#include "RepairLog.h"
#include "SharedWork.h"

#include "tenon/Front/Syntax/Tokens.h"
#include "tenon/Front/Syntax/Walk.h"
#include "tenon/Repair/Edits/Synchronization.h"
#include "tenon/Repair/Selection/ConditionGame.h"
#include "tenon/Repair/TraceRemoval/TraceRemoval.h"
#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon {

/// Adds the conditions computed by safety games (ConditionGame.h) to the edit context `words`. If all games were
/// solved, turns off the enumeration of further conditions.
void Candidates::addComputedConditions(EditContext &words) {
  std::vector<RepairQuestion> questions;
  for (const TrackedGoal &aim : faulty.trackedGoals)
    if (aim.originalVerdict != Verdict::Unknown)
      questions.push_back(aim.question);
  // If no repair can be verified against the passing runs, a computed condition ranks no higher than other edits, so
  // spend less work on it.
  uint64_t maxWork = baseVersion != &faulty.original || hasRepair ? tuning::MaxConditionGameWork / 4
                     : faulty.claimProver().canProve()            ? tuning::MaxConditionGameWork
                                                                  : tuning::MaxConditionGameWork / 2;
  ComputedConditions computed =
      computeConditions(*baseVersion, *dependencies, words, questions, faulty.settings, faulty.budget, maxWork);
  faulty.work += computed.work;
  // Keep enumerating conditions if the caller's filter may reject the computed ones, or if unbounded data needs
  // abduction.
  words.guessesConditions = !computed.isComplete || options.isEditAllowed || faulty.isUnbounded(faulty.question.system);
  for (std::vector<ModelEdit> *edits : {&computed.paretoOptimalEdits, &computed.dominatedEdits})
    for (ModelEdit &edit : *edits)
      words.computedEdits.emplace_back(std::move(edit)).hasComputedCondition = true;
}

/// Returns the offsets of the `spawn` statements in the main file.
static std::vector<size_t> spawnOffsetsIn(const LoadedModel &loaded) {
  std::vector<size_t> offsets;
  for (const ast::Definition *definition : loaded.frontend().files().back().definitions)
    ast::walk(definition, [&](ast::Node node) {
      if (const auto *step = node.as<ast::SimpleStatement>(); step && step->target->form == ast::CallForm::Spawn)
        offsets.push_back(step->range.Start.getPointer() - loaded.text().begin());
      return true;
    });
  return offsets;
}

/// Returns true if an edit copies, removes or guards a `spawn`. Such edits are forbidden, because the set of threads is
/// part of the specification.
static bool changesSpawnedThreads(const ModelEdit &edit, StringRef text, ArrayRef<size_t> spawns) {
  bool holdsBack =
      !edit.condition.empty() &&
      is_contained({EditKind::AddGuard, EditKind::UnusualRestriction, EditKind::WrapInCondition}, edit.kind);
  holdsBack |= edit.kind == EditKind::RemoveStep;
  return any_of(edit.changes, [&](const SourceEdit &change) {
    auto isHit = [&](size_t spawn) {
      return spawn == change.offset || (change.offset < spawn && spawn < change.offset + change.length);
    };
    auto isCopied = [&](size_t spawn) {
      StringRef statement = text.slice(spawn, text.find(';', spawn) + 1);
      return StringRef(change.text).count(statement) > text.substr(change.offset, change.length).count(statement);
    };
    if (holdsBack && any_of(spawns, isHit))
      return true;
    return edit.kind != EditKind::SwapSteps && edit.kind != EditKind::MoveStatement && any_of(spawns, isCopied);
  });
}

/// Maps each token to the names of the definitions that contain it. Declarations of shared variables are not counted.
static StringMap<StringSet<>> definitionsByToken(const LoadedModel &loaded) {
  StringMap<StringSet<>> users;
  for (const ast::Definition *definition : loaded.definitions())
    if (!isa<ast::SharedDefinition>(definition))
      for (const TextToken &token : tokenize(spellingOf(definition->range)))
        users[token.text].insert(definition->name.name);
  return users;
}

/// Removes the edits that use a shared variable which only the file's other systems use.
void Candidates::dropEditsWithForeignVariables(std::vector<ModelEdit> &edits,
                                               const StringMap<StringSet<>> &users) const {
  if (!baseVersion->theModel().isolated.empty())
    return;
  StringSet<> own = dependencies->dependenciesOf(faulty.question.system), foreign;
  for (const TrackedGoal &aim : faulty.trackedGoals)
    if (aim.question.system == faulty.question.system)
      for (StringSet<> parts = dependencies->dependenciesOf(aim.question.property); StringRef part : parts.keys())
        own.insert(part);
  auto isOwn = [&](StringRef user) { return own.contains(user); };
  auto isComponent = [&](StringRef user) {
    return isa_and_nonnull<ast::ComponentDefinition>(baseVersion->definitionOf(user));
  };
  for (const ast::Definition *definition : baseVersion->definitions())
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

/// For a goal about states, removes the edits that only move or insert an action that no other thread shares and no
/// other definition mentions. Such edits cannot affect the goal.
void Candidates::dropEditsOfUnobservedActions(std::vector<ModelEdit> &edits, const ActionFacts &facts,
                                              const StringMap<StringSet<>> &users) const {
  const ObserverModel *observer = baseVersion->theModel().findObserver(faulty.question.property);
  if (!faulty.isRefutableByRun(faulty.question) || faulty.failsOnlyByVacuity() ||
      !(faulty.question.property.empty() || (observer && observer->isInvariant)))
    return;
  erase_if(edits, [&](const ModelEdit &edit) {
    auto own = users.find(edit.soleAffectedAction);
    return own != users.end() && own->second.size() == 1 && own->second.contains(edit.definition) &&
           !facts.jointActions.contains(edit.soleAffectedAction) &&
           !facts.unpartneredActions.contains(edit.soleAffectedAction);
  });
}

bool Candidates::selectBaseVersion(LoadedModel &loaded, DefinitionGraph &known) {
  dependencies = &known;
  // Reuse the previous result only for the faulty model. Another version could have the address of one that was
  // destroyed.
  if (baseVersion == &loaded && baseVersion == &faulty.original)
    return baseEditContext.has_value();
  baseVersion = &loaded;
  probeResults.clear();
  std::vector<RepairQuestion> questions;
  for (const TrackedGoal &aim : faulty.trackedGoals)
    questions.push_back(aim.question);
  // Lower the systems now, so that edited versions can reuse the result. Only the components of the system lowered last
  // are reused, so end with the system under repair.
  for (const TrackedGoal &aim : reverse(faulty.trackedGoals))
    if (faulty.isRefutableByRun(aim.question) || loaded.theModel().findSystem(aim.question.system))
      faulty.regressionChecker.spaceFor(
          aim.question.system, faulty.isRefutableByRun(aim.question) ? aim.question.property : "", loaded.lowering());
  baseEditContext =
      expectedToStdOptional(editContextFor(loaded, known, faulty.question, questions, faulty.settings.sema));
  if (!baseEditContext)
    return false;
  baseEditContext->nameOfLine = [this](size_t line) { return faulty.settings.nameOfLine(line, baseVersion->text()); };
  baseEditContext->guessesConditions = false;
  baseEditContext->ghostVariables = faulty.ghosts().sharedGhostVariables();
  counterexample.reset();
  if (BadRun run; faulty.isRefutableByRun(faulty.question) &&
                  faulty.findCounterexample(faulty.trackedGoals.front(), loaded.lowering(), &run))
    counterexample = std::move(run);
  locks = LockBalance(*baseEditContext);
  return true;
}

std::vector<ModelEdit> Candidates::synchronizationEditsFor(LoadedModel &loaded, DefinitionGraph &known) {
  if (!selectBaseVersion(loaded, known))
    return {};
  std::vector<ModelEdit> edits = orderingEditsOf(*baseEditContext);
  addSynchronizationEdits(edits, *baseEditContext);
  edits = filterAndClassify(std::move(edits), *baseEditContext);
  erase_if(edits, [](const ModelEdit &edit) { return edit.claimedKind != RepairKind::Synchronization; });
  return edits;
}

std::vector<ModelEdit> Candidates::commonFixesFor(LoadedModel &loaded, DefinitionGraph &known) {
  if (!selectBaseVersion(loaded, known))
    return {};
  return filterAndClassify(commonFixesOf(*baseEditContext), *baseEditContext);
}

std::vector<ModelEdit> Candidates::editsFor(LoadedModel &loaded, DefinitionGraph &known, bool withConditions) {
  if (!selectBaseVersion(loaded, known))
    return {};
  EditContext words = *baseEditContext;
  words.guessesConditions = withConditions;
  if (withConditions && (&loaded == &faulty.original || counterexample))
    addComputedConditions(words);
  bool abduces = words.guessesConditions || (withConditions && faulty.mayNeedSolver(faulty.question.system));
  if (&loaded == &faulty.original && abduces && faulty.isRefutableByRun(faulty.question) &&
      !faulty.question.property.empty() && isAboutSafety(faulty.question, faulty.original.theModel()))
    for (const ast::Definition *definition : words.editableDefinitions)
      if (StringRef name = definition->name.name; faulty.original.theModel().findComponent(name))
        abducedConditionsByComponent[name] =
            abducedConditions(faulty.original,
                              {faulty.question.system, name.str(), faulty.question.property,
                               faulty.settings.check.semantics.constraintSemantics},
                              SubBudget(faulty.budget, 3 * tuning::RepairProofSeconds, /*isTimed=*/true));
  words.abducedConditions = abducedConditionsByComponent;
  std::vector<ModelEdit> edits = editsOf(words);
  addSynchronizationEdits(edits, words);
  return filterAndClassify(std::move(edits), words);
}

std::vector<ModelEdit> Candidates::filterAndClassify(std::vector<ModelEdit> edits, const EditContext &words) {
  ActionFacts facts = faulty.regressionChecker.actionFactsOf(faulty.question.system);
  if (faulty.question.property != DefaultProgress)
    facts.starvedActions = starvedActionsOf(faulty.originalAnswer);
  assignClaims(edits, words, facts, faulty.question.system, baseVersion->lowering());
  StringMap<StringSet<>> users = definitionsByToken(*baseVersion);
  filterEdits(edits, words.text, "nobody would notice that action",
              [&] { dropEditsOfUnobservedActions(edits, facts, users); });
  filterEdits(edits, words.text, "nothing shows that the process lacks that action", [&] {
    ProcessRules(faulty.question.system, baseVersion->lowering())
        .dropUnfoundedActions(edits, words, *dependencies, facts);
  });
  filterEdits(edits, words.text, "that variable belongs to another system",
              [&] { dropEditsWithForeignVariables(edits, users); });
  filterEdits(edits, words.text, "it would switch a test off",
              [&] { dropEditsOfErrorChecks(edits, words, faulty.regressionChecker.forbiddenActionNames()); });
  filterEdits(edits, words.text, "it would change which threads are started",
              [&, spawns = spawnOffsetsIn(*baseVersion)] {
                erase_if(edits, [&](const ModelEdit &edit) { return changesSpawnedThreads(edit, words.text, spawns); });
              });
  if (faulty.failsOnlyByVacuity() && faulty.failsByErrorStep(faulty.question) &&
      !expectsVacuous(faulty.original.theModel(), faulty.question.system, faulty.question.property))
    filterEdits(edits, words.text, "to take runs away makes nothing happen",
                [&] { erase_if(edits, [](const ModelEdit &edit) { return onlyRemovesBehavior(edit.kind); }); });
  filterEdits(edits, words.text, "the question or the options do not allow it", [&] {
    erase_if(edits, [&](const ModelEdit &edit) {
      return (edit.kind == EditKind::ChangeParticipants && faulty.question.component.empty()) ||
             (options.isEditAllowed && !options.isEditAllowed(edit));
    });
  });
  for (bool areWatched = faulty.goalReadsVariables(); ModelEdit & edit : edits)
    edit.changesCheckedValues = areWatched && edit.changesValues;
  return edits;
}

static bool isProbe(LabelId label, const StateSpace &space) {
  return label != LabelTable::Tau && space.labels->text(label).contains(ProbeAction);
}

/// Returns true if the inserted marker action (the probe) is part of a step that may block, as in a function called
/// from a `when`.
static bool mayProbedStepBlock(const StateSpace &space) {
  return space.programs() && any_of(space.programs()->components, [&](const Program &program) {
           return any_of(program.transitions, [&](const ProgramTransition &step) {
             return isProbe(step.action.label, space) && step.action.guard != space.programs()->terms->boolean(true);
           });
         });
}

/// Checks whether the counterexample avoids a source location. `probe` inserts a marker action there, so the
/// counterexample still replays only if it never passes that location. The test is inconclusive if the marker is hidden
/// or needs a partner, or if its step may be one that blocks in a deadlock.
Candidates::ProbeResult Candidates::tryProbe(const SourceEdit &probe) {
  ModelVersion version(*baseVersion, *dependencies, probe, faulty.settings, faulty.budget,
                       tuning::RepairQuickCheckWork);
  std::unique_ptr<StateSpace> space =
      version.lowering()
          ? faulty.regressionChecker.spaceFor(faulty.question.system, faulty.question.property, *version.lowering())
          : nullptr;
  if (!space)
    return {};
  auto isLoneProbe = [&](const auto &action) { return action.second == 1 && isProbe(action.first, *space); };
  bool isAvoidedByRun = any_of(space->participantCountOfAction, isLoneProbe) &&
                        !(counterexample->isDeadlock && mayProbedStepBlock(*space)) &&
                        reproducesFailure(*space, *counterexample);
  return {isAvoidedByRun, version.work + space->work};
}

void Candidates::prefetchEdits(ArrayRef<const ModelEdit *> edits) {
  unsigned jobs = faulty.settings.check.jobs;
  if (!counterexample || jobs == 1 || !hasWorkers())
    return;
  std::vector<const SourceEdit *> probes;
  for (const ModelEdit *edit : edits)
    for (const SourceEdit &probe : edit->reachabilityProbes)
      if (probeResults.try_emplace({probe.offset, probe.text}).second)
        probes.push_back(&probe);
  std::vector<ProbeResult> found = computeInSlices<ProbeResult>(probes.size(), /*sliceSize=*/2, jobs, faulty.budget,
                                                                [&](size_t i) { return tryProbe(*probes[i]); });
  for (auto [probe, probing] : zip(probes, found))
    probeResults[{probe->offset, probe->text}] = probing;
}

bool Candidates::isAvoidedByFailingRun(const SourceEdit &probe) {
  auto [entry, isNew] = probeResults.try_emplace({probe.offset, probe.text});
  if (isNew)
    entry->second = tryProbe(probe);
  faulty.work += std::exchange(entry->second.work, 0);
  return entry->second.isAvoidedByFailingRun;
}

/// An edit cannot help if the counterexample reaches none of the places that it changes.
bool Candidates::canAffectFailure(const ModelEdit &edit) {
  return !counterexample || edit.reachabilityProbes.empty() ||
         !all_of(edit.reachabilityProbes, [&](const SourceEdit &probe) { return isAvoidedByFailingRun(probe); });
}

} // namespace tenon
