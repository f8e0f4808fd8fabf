//===- Coverage.cpp - What no run reaches ---------------------------------===//

#include "tenon/Check/Goals/Coverage.h"

#include "CoverageGaps.h"
#include "SourceInput.h"

#include "tenon/Check/Goals/SourceRuns.h"
#include "tenon/Lower/Processes/StateNames.h"
#include "tenon/Lower/ProgramLowering.h"
#include "tenon/Support/Plural.h"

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
  void listDefinitions(const SystemModel &system);
  void skip(StringRef definition);
  /// Explores the system and records the code that runs. Returns why the search is incomplete, or an empty string if it has
  /// seen all states or covered all code.
  std::string search(const SystemModel &system, const Network *prioritized);
  void note(const reference::Step &step);
  std::vector<Coverage::Gap> gaps() const;

  Lowering &lowering;
  const Model &model;
  CoveredPositions places;
  StringSet<> listed, skipped;
  std::vector<std::string> obstacles;
};

} // namespace

std::optional<SystemModel> sourceLeavesOf(StringRef name, Lowering &lowering) {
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
void CoverageSearch::skip(StringRef definition) {
  if (!skipped.insert(definition).second || !model.findComposite(definition))
    return;
  if (std::optional<SystemModel> inner = flattenToProcesses(definition, model, lowering.theEvaluator()))
    for (const SystemLeaf &leaf : inner->leaves)
      skipped.insert(leaf.definition);
}

void CoverageSearch::listDefinitions(const SystemModel &system) {
  for (const SystemLeaf &leaf : system.leaves) {
    if (leaf.component && !leaf.component->isBuffer && !leaf.component->isShared)
      listed.insert(leaf.component->declaredName);
    if (leaf.component || leaf.isProperty)
      continue;
    LtsRef lts = leaf.kind == DefinitionKind::Process ? lowering.process(leaf).value_or(nullptr) : nullptr;
    if (!lts || sourceStatesOf(lts->name(), lts->stateCount(), lowering).empty())
      skip(leaf.definition);
    else
      listed.insert(leaf.definition);
  }
}

void CoverageSearch::note(const reference::Step &step) {
  for (SMRange range : step.executedRanges)
    places.insert(range.Start.getPointer());
}

std::string CoverageSearch::search(const SystemModel &system, const Network *prioritized) {
  constexpr size_t MaxStates = 1'000'000, StatesBetweenLooks = 1024;
  constexpr Work WorkPerStep = 20'000;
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
      places.insert(range.Start.getPointer());
  };
  SetVector<reference::State> states;
  if (source->initial() != ErrorState)
    states.insert(source->initial());
  std::string obstacle;
  for (size_t next = 0; next < states.size(); ++next) {
    if (next % StatesBetweenLooks == 0) {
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
    states.insert(expansion.choices.begin(), expansion.choices.end());
    for (const reference::Step &step : expansion.steps) {
      note(step);
      if (step.target != ErrorState)
        states.insert(step.target);
    }
    Work work = WorkPerStep * (expansion.steps.size() + expansion.choices.size());
    if (Budget::Limit limit = lowering.theBudget().spend(work); limit != Budget::Limit::None) {
      obstacle = lowering.theBudget().describe(limit);
      break;
    }
  }
  noteOthers();
  return obstacle;
}

void CoverageSearch::addSystem(StringRef name) {
  std::optional<SystemModel> system = sourceLeavesOf(name, lowering);
  if (!system)
    return skip(name);
  const CompositeModel *composite = model.findComposite(name);
  Lowered<Network> network = composite && composite->prioritySet ? lowering.networkNamed(name) : notLowered();
  listDefinitions(*system);
  std::string obstacle = search(*system, network && network->priority ? &*network : nullptr);
  if (!obstacle.empty())
    obstacles.push_back("the search of " + name.str() + " was not complete: " + obstacle);
}

std::vector<Coverage::Gap> CoverageSearch::gaps() const {
  std::vector<Coverage::Gap> all;
  for (const ast::Definition *definition : model.source.definitions)
    if (StringRef name = definition->name.name;
        (listed.contains(name) || isa<ast::FunctionDefinition>(definition)) && !skipped.contains(name))
      append_range(all, gapsOf(*definition, places));
  erase_if(all, [&](Coverage::Gap &gap) {
    locate(gap.source, lowering);
    return gap.source.isIncluded && gap.source.file.starts_with('<');
  });
  return all;
}

Coverage CoverageSearch::finish() {
  // Exclude each process that is called sequentially, like `P` in `P;Q`. Its states are merged into those of the caller, and
  // have no source positions.
  for (size_t before = SIZE_MAX; std::exchange(before, skipped.size()) != skipped.size();)
    for (const ast::Definition *definition : model.source.definitions) {
      const auto *process = dyn_cast<ast::ProcessDefinition>(definition);
      StringSet<> sequels;
      if (process && (listed.contains(process->name.name) || skipped.contains(process->name.name)))
        collectSequencedProcesses(*process, sequels);
      for (StringRef name : sequels.keys())
        skip(name);
    }
  Coverage coverage{gaps(), {}, {}};
  if (!coverage.gaps.empty())
    coverage.obstacles = std::move(obstacles);
  for (const ast::Definition *definition : model.source.definitions)
    if (const auto *process = dyn_cast<ast::ProcessDefinition>(definition);
        process && skipped.contains(process->name.name) && !process->modifiers.property)
      coverage.skipped.push_back(process->name.name.str());
  return coverage;
}

void CoverageSearch::addRuns(const SystemModel &system, const ProgramSystem &programs, ArrayRef<RawRun> runs) {
  listDefinitions(system);
  auto noteStep = [&](const reference::Step &step) { note(step); };
  size_t followed = count_if(runs, [&](const RawRun &run) {
    std::optional<reference::Replay> replayed =
        replayInSource(system, lowering, programs, run, {.recordsStatements = true}, noteStep);
    return replayed && replayed->outcome == reference::Replay::Outcome::Followed;
  });
  obstacles.push_back("this counts " + countOf(followed, "run") +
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
