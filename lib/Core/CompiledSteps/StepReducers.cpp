//===- StepReducers.cpp - The reductions applied to each state ------------===//

#include "StepReducers.h"

#include "tenon/Core/Search/NextState.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/STLExtras.h"

#include <random>

using namespace llvm;

namespace tenon {

namespace {
struct BranchingSample {
  uint64_t stateCount = 0, reducedStateCount = 0, successorCount = 0;
};
} // namespace

/// Measures the branching factor on random walks, over `samples` states in which no component has safe steps that go
/// first. Uses persistent sets unless `sets` is null.
static BranchingSample sampleBranching(StepTable &table, StepRunner &runner, PersistentSteps *sets, uint64_t samples) {
  size_t words = table.layout.words();
  std::minstd_rand random; // NOLINT(cert-msc*): Each call must decide in the same way.
  std::vector<uint64_t> state(words);
  std::vector<uint32_t> rules;
  BranchingSample found;
  for (uint64_t work = 0; found.stateCount < samples && work < 100 * samples;) {
    StepOutcomes next;
    if (table.layout.startedBit.get(state.data()) == 0)
      next = runner.runInitialStep(state.data());
    for (uint32_t component : table.eagerComponents)
      if (const auto &atLocation = table.locationRules[table.locationIndexIn(component, state.data())];
          next.count == 0 && !atLocation.eagerRules.empty())
        next = runner.run(atLocation.eagerRules, &atLocation, state.data());
    if (next.count == 0) {
      rules = sets ? sets->choosePersistentSet(state.data()) : ArrayRef<uint32_t>();
      if (rules.empty())
        for (uint32_t component : table.leadingComponents)
          append_range(rules, table.locationRules[table.locationIndexIn(component, state.data())].rules);
      else
        ++found.reducedStateCount;
      next = runner.run(rules, nullptr, state.data());
      ++found.stateCount;
      found.successorCount += next.count;
    }
    work += 10 + next.count;
    const uint64_t *outcome = next.count == 0 ? nullptr : next.data + random() % next.count * (words + 1);
    bool ends = !outcome || (*outcome & SuccessorBuffer::ErrorFlag);
    for (size_t w = 0; w < words; ++w)
      state[w] = ends ? 0 : state[w] ^ outcome[w + 1];
  }
  return found;
}

/// Returns true if persistent sets more than halve the branching factor on random walks. Computing a set costs about
/// five times as much as all successors of a state, but the number of states grows about exponentially with the
/// branching factor. A short first walk rules out most hopeless cases.
static bool arePersistentSetsWorthwhile(StepTable &table, const StepDependencies &facts) {
  StepRunner runner(table, false);
  PersistentSteps sets(table, facts);
  bool pays = false;
  if (BranchingSample first = sampleBranching(table, runner, &sets, tuning::PersistentSetPretestStates);
      8 * first.reducedStateCount > first.stateCount) {
    BranchingSample with = sampleBranching(table, runner, &sets, tuning::PersistentSetSampleStates),
                    without = sampleBranching(table, runner, nullptr, tuning::PersistentSetSampleStates);
    pays = 2 * with.successorCount * without.stateCount < without.successorCount * with.stateCount;
  }
  table.isIncomplete = false; // Ignore overflows on these walks, whose states the real search may never reach.
  return pays;
}

StepReducers::StepReducers(StepTable &table) {
  const StepReductions *reductions = table.plan.reductions.get();
  if (!reductions)
    return;
  if (reductions->advancingSteps && !arePersistentSetsWorthwhile(table, stepDependencies.emplace(table, *reductions)))
    stepDependencies.reset();
  if (reductions->symmetries.empty())
    return;
  representatives.emplace(table.system, table.layout, reductions->symmetries);
  const BitVector &ending = stepDependencies ? *reductions->advancingSteps : reductions->eagerSteps;
  mayCanonicalizeReducedStates =
      !reductions->canFail || all_of(reductions->symmetries, [&](const StepSymmetry &symmetry) {
        return all_of(ending.set_bits(), [&](unsigned step) {
          return all_of(symmetry.counterparts[step], [&](uint32_t other) { return ending[other]; });
        });
      });
}

} // namespace tenon
