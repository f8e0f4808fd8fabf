//===- tenon/Core/Lts/Refinement.h - What the partition refiners share ----===//

#ifndef TENON_CORE_LTS_REFINEMENT_H
#define TENON_CORE_LTS_REFINEMENT_H

#include "tenon/Core/Lts/Lts.h"
#include "tenon/Core/Lts/Minimize.h"
#include "tenon/Support/WorkMeter.h"

#include "llvm/Support/Error.h"

#include <optional>
#include <utility>

namespace tenon {

constexpr uint32_t None = ~uint32_t(0);

/// The error for a budget that ran out while `what` was going on.
llvm::Error budgetError(const Budget &budget, Budget::Limit limit, llvm::StringRef what);
/// The same for a meter that has stopped.
llvm::Error budgetError(const WorkMeter &meter, llvm::StringRef what);

/// The algorithms on transition systems count steps. A step is about what it takes to visit a transition, or to sort it
/// into a short list.
constexpr MeterOptions LtsSteps{.workPerUnit = 12, .batchSize = 16384};

/// `roundWork`: how often the rounds may visit each transition on average before Valmari's algorithm takes over.
llvm::Expected<Partition> refineStrong(const Lts &lts, const Budget &budget, size_t roundWork = 24);
llvm::Expected<Partition> refineBranching(const Lts &lts, const Budget &budget);
llvm::Expected<Partition> refineWeak(const Lts &lts, const Budget &budget);
/// Those two first divide by each finer relation. This one does not, which is faster if that would merge few states.
llvm::Expected<Partition> refineBySignatures(const Lts &lts, Equivalence equivalence, const Budget &budget);

/// Renumbers blocks in order of their least state. `classOf` may have one more entry, the class of ERROR.
Partition canonicalPartition(llvm::ArrayRef<uint32_t> classOf, StateId states);

/// A flag for each block with an idle member.
std::vector<bool> idleBlocks(const Lts &lts, const Partition &partition);

/// One state for each block, with the transitions between blocks. Transitions into the error block go to ERROR; its
/// state keeps nothing but a silent transition into ERROR. For strong bisimilarity the first member of a block speaks
/// for all; otherwise (`silentInside`) all members do, and silent transitions within a block are dropped.
Lts quotient(const Lts &lts, const Partition &partition, bool silentInside, LtsBuilder::Keep keep);

/// Drops the transitions of a weakly minimal LTS that its other transitions imply as weak ones. What remains is the
/// least set with the same weak transitions (Eloranta, Tienari and Valmari, "Essential transitions to bisimulation
/// equivalences", TCS 179, 1997).
llvm::Expected<Lts> essentialTransitions(const Lts &lts, const Budget &budget,
                                         LtsBuilder::Keep keep = LtsBuilder::Keep::Reachable);

} // namespace tenon

#endif // TENON_CORE_LTS_REFINEMENT_H
