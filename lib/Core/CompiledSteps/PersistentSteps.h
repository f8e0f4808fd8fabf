//===- PersistentSteps.h - Persistent sets of compiled steps --------------===//
//
// A set of enabled steps is persistent if no run without them can take a step that conflicts with one of them
// (Godefroid, "Partial-Order Methods for the Verification of Concurrent Systems", 1996). The enabled steps fall into
// seeds, between which there is no conflict. For all seeds at once, a least fixed point then tells which steps can
// never be taken while the seed waits: a step needs its parts to get to their locations, and someone to write into each
// part of its guard that is false. A union of seeds is persistent if it thus rules out all that conflicts with it.
//
// Persistent sets preserve deadlocks. They preserve violations and ERROR if no step is postponed for ever, so each set
// must have an advancing step, of which no endless run consists (Kurshan et al., "Static Partial Order Reduction",
// 1998). The monitor is a component like any other, so steps that it sees conflict with it and with each other.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_CORE_COMPILEDSTEPS_PERSISTENTSTEPS_H
#define TENON_LIB_CORE_COMPILEDSTEPS_PERSISTENTSTEPS_H

#include "StepTable.h"

namespace tenon {

/// What the threads of a search share. A fact is that a component is at a location, or that a part of a guard holds.
struct StepFacts {
  StepFacts(const StepTable &table, const StepReductions &reductions);

  struct Step {
    llvm::SmallVector<uint32_t, 4> needs; ///< These facts hold where it is enabled.
    llvm::SmallVector<uint32_t, 6> gives; ///< It may make these hold.
    std::vector<uint32_t> conflicts;      ///< Those that need one of its parts to be elsewhere are left out.
    uint32_t rule = 0;
    bool advances = false; ///< It is enabled wherever its facts hold, and it may postpone others.
  };
  struct Condition {
    PackedCode::Root root;
    llvm::SmallVector<uint64_t, 4> bits; ///< It depends on no others.
  };

  std::vector<Step> steps;
  std::vector<llvm::SmallVector<uint32_t, 2>> ledAt; ///< By station. These are the first facts.
  std::vector<Condition> conditions;
  PackedCode code;
};

/// Each thread needs its own.
class PersistentSteps {
public:
  PersistentSteps(const StepTable &steps, const StepFacts &shared);

  /// The rules of a persistent set with an advancing step, in their order. There are none if it takes all enabled
  /// steps. They are good until the next call. It takes a few passes over all steps.
  llvm::ArrayRef<uint32_t> choose(const uint64_t *state);

private:
  /// A bit for each seed.
  using Seeds = uint64_t;
  static constexpr Seeds All = ~Seeds(0);
  struct Seed {
    Seeds required = 0; ///< These keep it from being disturbed. It is All if no seeds are known to.
    unsigned size = 0;
    bool advances = false;
  };

  void findEnabled(const uint64_t *state);
  bool findSeeds();
  void findPossible();
  Seeds smallestClosure();

  const StepTable &table;
  const StepFacts &facts;
  PackedMachine machine;
  std::vector<uint64_t> last;      ///< The state of the last call.
  std::vector<uint8_t> conditions; ///< Which hold in it.
  std::vector<uint32_t> enabled, pending, rules;
  std::vector<Seed> seeds;
  std::vector<Seeds> own; ///< By step: its seed, if it is enabled.
  /// By fact and by step: the seeds without whose steps the system may get there.
  std::vector<Seeds> reachable, possible;
};

} // namespace tenon

#endif // TENON_LIB_CORE_COMPILEDSTEPS_PERSISTENTSTEPS_H
