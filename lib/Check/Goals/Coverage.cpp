//===- Coverage.cpp - What no run reaches ---------------------------------===//

#include "tenon/Check/Goals/Coverage.h"

#include "CoverageGaps.h"
#include "SourceInput.h"

#include "tenon/Check/Goals/SourceRuns.h"
#include "tenon/Lower/Processes/StateNames.h"
#include "tenon/Lower/ProgramLowering.h"
#include "tenon/Support/Plural.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/SetVector.h"

using namespace llvm;

namespace tenon {

StringRef gapKindName(Coverage::Gap::Kind kind) {
  switch (kind) {
  case Coverage::Gap::Kind::Statement:
    return "statement";
  case Coverage::Gap::Kind::Function:
    return "function";
  case Coverage::Gap::Kind::Alternative:
    return "alternative";
  case Coverage::Gap::Kind::Action:
    return "action";
  }
  llvm_unreachable("a gap has one of these kinds");
}

namespace {

class CoverageSearch {
public:
  explicit CoverageSearch(Lowering &lowering) : lowering(lowering), model(lowering.theModel()) {}

  void addSystem(StringRef name);
  void addRuns(const SystemModel &system, const ProgramSystem &programs, ArrayRef<RawRun> runs);
  Coverage finish();

private:
  void selectDefinitionsToReport(const SystemModel &system);
  void excludeFromReport(StringRef definition);
  /// Explores the system and records the code that runs. Returns why the search is incomplete, or an empty string if it
  /// has seen all states or covered all code.
  std::string search(const SystemModel &system, const Network *prioritized);
  void markStepCovered(const reference::Step &step);
  std::vector<Coverage::Gap> gaps() const;

  Lowering &lowering;
  const Model &model;
  CoveredPositions coveredPositions;
  StringSet<> reportedDefinitions, excludedDefinitions;
  std::vector<std::string> incompleteSearchNotes;
};

} // namespace

std::optional<SystemModel> instancesForInterpreter(StringRef name, Lowering &lowering) {
  const Model &model = lowering.theModel();
  if (const SystemModel *data = model.findSystem(name))
    return *data;
  const CompositeModel *composite = model.findComposite(name);
  return composite && composite->control == ControlKind::None
             ? flatten(composite, {}, model, lowering.theEvaluator(), {})
             : flattenToProcesses(name, model, lowering.theEvaluator());
}

/// Excludes a definition and the processes in it from the report, because they may run in ways that the search does not
/// see.
void CoverageSearch::excludeFromReport(StringRef definition) {
  if (!excludedDefinitions.insert(definition).second || !model.findComposite(definition))
    return;
  if (std::optional<SystemModel> inner = flattenToProcesses(definition, model, lowering.theEvaluator()))
    for (const SystemLeaf &leaf : inner->leaves)
      excludedDefinitions.insert(leaf.definition);
}

void CoverageSearch::selectDefinitionsToReport(const SystemModel &system) {
  for (const SystemLeaf &leaf : system.leaves) {
    if (leaf.component && !leaf.component->isBuffer && !leaf.component->isShared)
      reportedDefinitions.insert(leaf.component->declaredName);
    if (leaf.component || leaf.isProperty)
      continue;
    LtsRef lts = leaf.kind == DefinitionKind::Process ? lowering.process(leaf).value_or(nullptr) : nullptr;
    if (!lts || sourceStatesOf(lts->name(), lts->stateCount(), lowering).empty())
      excludeFromReport(leaf.definition);
    else
      reportedDefinitions.insert(leaf.definition);
  }
}

void CoverageSearch::markStepCovered(const reference::Step &step) {
  for (SMRange range : step.executedRanges)
    coveredPositions.insert(range.Start.getPointer());
}

std::string CoverageSearch::search(const SystemModel &system, const Network *prioritized) {
  constexpr size_t MaxStates = 1'000'000;
  std::unique_ptr<reference::System> source;
  if (Error obstacle = createInterpreter(system, lowering, {.recordsStatements = true}).moveInto(source))
    return toString(std::move(obstacle));
  Alphabet named = prioritized ? prioritized->alphabet() : Alphabet();
  auto isLow = [&](const reference::Step &step) {
    LabelId label = step.name.empty() ? LabelTable::Tau : labelOfWords(step.name, *model.labels);
    if (!named.contains(label))
      label = LabelTable::Tau;
    return prioritized->priority->isLow(label, model.labels->text(label));
  };
  auto noteOthers = [&] {
    for (SMRange range : source->initializationCode())
      coveredPositions.insert(range.Start.getPointer());
  };
  SetVector<reference::State> states;
  if (source->initialState() != ErrorState)
    states.insert(source->initialState());
  std::string obstacle;
  for (size_t next = 0; next < states.size(); ++next) {
    if (next % tuning::StatesBetweenCoverageChecks == 0) {
      if (noteOthers(); gaps().empty())
        return "";
      if (next >= MaxStates)
        return "it has more than a million states";
    }
    reference::Expansion expansion = source->expand(states[next]);
    if (expansion.isPartial)
      obstacle = "some of its data has too many values to try them all";
    if (prioritized && !all_of(expansion.steps, isLow))
      erase_if(expansion.steps, isLow);
    states.insert(expansion.initialValueChoices.begin(), expansion.initialValueChoices.end());
    for (const reference::Step &step : expansion.steps) {
      markStepCovered(step);
      if (step.target != ErrorState)
        states.insert(step.target);
    }
    Work work = tuning::WorkPerCoverageStep * (expansion.steps.size() + expansion.initialValueChoices.size());
    if (Budget::Limit limit = lowering.theBudget().spend(work); limit != Budget::Limit::None) {
      obstacle = lowering.theBudget().describe(limit);
      break;
    }
  }
  noteOthers();
  return obstacle;
}

void CoverageSearch::addSystem(StringRef name) {
  std::optional<SystemModel> system = instancesForInterpreter(name, lowering);
  if (!system)
    return excludeFromReport(name);
  const CompositeModel *composite = model.findComposite(name);
  Lowered<Network> network = composite && composite->prioritySet ? lowering.networkNamed(name) : notLowered();
  selectDefinitionsToReport(*system);
  std::string obstacle = search(*system, network && network->priority ? &*network : nullptr);
  if (!obstacle.empty())
    incompleteSearchNotes.push_back("the search of " + name.str() + " was not complete: " + obstacle);
}

std::vector<Coverage::Gap> CoverageSearch::gaps() const {
  std::vector<Coverage::Gap> all;
  for (const ast::Definition *definition : model.source.definitions)
    if (StringRef name = definition->name.name;
        (reportedDefinitions.contains(name) || isa<ast::FunctionDefinition>(definition)) &&
        !excludedDefinitions.contains(name))
      append_range(all, coverageGapsOf(*definition, coveredPositions));
  erase_if(all, [&](Coverage::Gap &gap) {
    addSourceInfo(gap.source, lowering);
    return gap.source.isIncluded && gap.source.file.starts_with('<');
  });
  return all;
}

Coverage CoverageSearch::finish() {
  // Exclude each process that is called sequentially, like `P` in `P;Q`. Its states are merged into those of the
  // caller, and have no source positions.
  for (size_t before = SIZE_MAX; std::exchange(before, excludedDefinitions.size()) != excludedDefinitions.size();)
    for (const ast::Definition *definition : model.source.definitions) {
      const auto *process = dyn_cast<ast::ProcessDefinition>(definition);
      StringSet<> sequels;
      if (process &&
          (reportedDefinitions.contains(process->name.name) || excludedDefinitions.contains(process->name.name)))
        collectSequencedProcesses(*process, sequels);
      for (StringRef name : sequels.keys())
        excludeFromReport(name);
    }
  Coverage coverage{gaps(), {}, {}};
  if (!coverage.gaps.empty())
    coverage.incompleteSearchNotes = std::move(incompleteSearchNotes);
  for (const ast::Definition *definition : model.source.definitions)
    if (const auto *process = dyn_cast<ast::ProcessDefinition>(definition);
        process && excludedDefinitions.contains(process->name.name) && !process->modifiers.property)
      coverage.skippedProcesses.push_back(process->name.name.str());
  return coverage;
}

void CoverageSearch::addRuns(const SystemModel &system, const ProgramSystem &programs, ArrayRef<RawRun> runs) {
  selectDefinitionsToReport(system);
  auto noteStep = [&](const reference::Step &step) { markStepCovered(step); };
  size_t followed = count_if(runs, [&](const RawRun &run) {
    std::optional<reference::Replay> replayed =
        replayInInterpreter(system, lowering, programs, run, {.recordsStatements = true}, noteStep);
    return replayed && replayed->outcome == reference::Replay::Outcome::Reproduced;
  });
  incompleteSearchNotes.push_back("this counts " + countWithNoun(followed, "run") +
                                  (followed == runs.size() ? "" : "; the others could not be traced to the source"));
}

Coverage coverageOfRuns(const SystemModel &system, Lowering &lowering, const ProgramSystem &programs,
                        ArrayRef<RawRun> runs) {
  CoverageSearch search(lowering);
  search.addRuns(system, programs, runs);
  return search.finish();
}

Coverage findCoverage(ArrayRef<Answer> answers, Lowering &lowering) {
  CoverageSearch search(lowering);
  StringSet<> systems;
  for (const Answer &answer : answers)
    if (answer.kind != CheckKind::Interface && systems.insert(answer.system).second)
      search.addSystem(answer.system);
  return search.finish();
}

} // namespace tenon
