//===- PersistentSteps.h - Persistent sets of compiled steps --------------===//
//
// A set of enabled steps is persistent if no run without them can take a step that conflicts with one of them
// (Godefroid, "Partial-Order Methods for the Verification of Concurrent Systems", 1996). The enabled steps are
// partitioned into *seeds*, which do not conflict with each other. For all seeds at once, a least fixpoint then finds
// the steps that can never be taken while the seed waits: a step needs its components to reach their locations, and
// some step to write into each false conjunct of its guard. A union of seeds is persistent if this rules out all steps
// that conflict with it.
//
// Persistent sets preserve deadlocks. They preserve violations and ERROR if no step is postponed forever. So each set
// must have an *advancing* step, where no infinite run consists only of advancing steps (Kurshan et al., "Static
// Partial Order Reduction", 1998). The monitor is a component like any other, so steps that it sees conflict with it
// and with each other.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_CORE_COMPILEDSTEPS_PERSISTENTSTEPS_H
#define TENON_LIB_CORE_COMPILEDSTEPS_PERSISTENTSTEPS_H

#include "StepTable.h"

namespace tenon {

/// The static data that the threads of a search share. A fact is that a component is at a location, or that a conjunct
/// of a guard holds.
struct StepDependencies {
  StepDependencies(const StepTable &table, const StepReductions &reductions);

  struct Step {
    llvm::SmallVector<uint32_t, 4> requiredFacts; ///< The facts that hold wherever the step is enabled.
    llvm::SmallVector<uint32_t, 6> enabledFacts;  ///< The facts that the step may make true.
    std::vector<uint32_t> conflicts; ///< The conflicting steps, except those that need one of its components elsewhere.
    uint32_t rule = 0;
    bool advances = false; ///< True if it is enabled wherever its facts hold, and may postpone other steps.
  };
  struct Condition {
    PackedCode::CompiledTerm root;
    llvm::SmallVector<uint64_t, 4> bits; ///< The bits of a state that the condition can depend on.
  };

  std::vector<Step> steps;
  /// The steps led at each StepTable::Station. These stations are the first facts.
  std::vector<llvm::SmallVector<uint32_t, 2>> stepsByStation;
  std::vector<Condition> conditions;
  PackedCode code;
};

/// Chooses persistent sets. Each thread needs its own object.
class PersistentSteps {
public:
  PersistentSteps(const StepTable &steps, const StepDependencies &shared);

  /// Returns the sorted rules of a persistent set with an advancing step, or nothing if all enabled steps are needed.
  /// The result is valid until the next call. Takes a few passes over all steps.
  llvm::ArrayRef<uint32_t> choose(const uint64_t *state);

private:
  /// A bit for each seed.
  using Seeds = uint64_t;
  static constexpr Seeds All = ~Seeds(0);
  struct Seed {
    /// The seeds that must wait too, so that nothing conflicts with it. All if none are known to suffice.
    Seeds required = 0;
    unsigned size = 0;
    bool advances = false;
  };

  void findEnabled(const uint64_t *state);
  bool findSeeds();
  void findPossible();
  Seeds smallestClosure();
  bool isPersistent(Seeds chosen, const uint64_t *state) const;

  const StepTable &table;
  const StepDependencies &facts;
  PackedMachine machine;
  std::vector<uint64_t> last;      ///< The state of the last call.
  std::vector<uint8_t> conditions; ///< Whether each condition holds in `last`.
  std::vector<uint32_t> enabled, pending, rules;
  std::vector<Seed> seeds;
  std::vector<Seeds> seedOfStep; ///< For each step, the bit of its seed, or 0 if the step is disabled.
  /// For each fact and each step, the seeds without whose steps the system may reach it.
  std::vector<Seeds> reachable, possible;
};

} // namespace tenon

#endif // TENON_LIB_CORE_COMPILEDSTEPS_PERSISTENTSTEPS_H
