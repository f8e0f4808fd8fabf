//===- LeafPrograms.h - Translating each part of a system only once -------===//
//
// Caches the programs of leaves (processes and components), so that identical leaves, the goals about one system, and
// the versions of a model in a repair all share them.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_LOWER_COMPONENTS_LEAFPROGRAMS_H
#define TENON_LIB_LOWER_COMPONENTS_LEAFPROGRAMS_H

#include "../Steps/AtomicSteps.h"
#include "ComponentLabels.h"

#include "tenon/Lower/SystemParts.h"

namespace tenon {

/// A cache key: all that a component's program depends on, apart from the options and the model's channels.
struct PartCacheKey {
  const void *codeIdentity =
      nullptr; ///< The address of the component's IR, or of the component if it is a per-leaf copy. Null for a process.
  llvm::BitVector mayLeaveRangeInStep = {}, variablesNotReadByBound = {};

  bool operator==(const PartCacheKey &) const = default;
};

/// The parts of a system with their cache keys, so that identical parts are not translated again.
struct PartCache {
  /// Appends a copy of the part in `known` with an equal key, if any. Its terms must be in this object's TermContext.
  bool copyPartIfCached(const PartCache &known, const PartCacheKey &source);
  void add(PartCacheKey source, Program program, ComponentLabels ownLabels);

  SystemParts parts;
  std::vector<PartCacheKey> keyOfPart = {};
  std::vector<ComponentLabels> labelsOfPart = {};
  /// The indices of the parts with each PartCacheKey::codeIdentity.
  llvm::DenseMap<const void *, std::vector<size_t>> partIndicesByCode{};
};

/// The parts of the most recently lowered system, cached because all of its goals and the review of their verdicts need
/// them.
struct LastSystemPartCache : PartCache {
  const SystemModel *system = nullptr;
  std::optional<ProgramSystem> synchronizedPrograms = {};
};

LastSystemPartCache &lastSystemPartCacheOf(Lowering &lowering, bool inColumns);
/// Returns true if a system's parts are kept in the LastSystemPartCache. A system with an FSP process is not, since the
/// process's program can be too large to store twice.
bool arePartsCached(const SystemModel &system, const Lowering &lowering, const ProgramOptions &options);

/// Like lowerParts(), but `inColumns` decides whether long lists in messages are passed as whole arrays
/// (ColumnMessages.h).
Lowered<SystemParts> lowerPartsWithMessageForm(const SystemModel &system, Lowering &lowering,
                                               const ProgramOptions &options, bool inColumns);
/// Returns true if the system may be able to pass long lists as whole arrays. That is certain only once the
/// synchronization rules show who sends each list.
bool mayPassMessagesAsArrays(const SystemModel &system, Lowering &lowering);

/// Translates a component, and reports its errors. `options` supplies the remaining fields of `rules`.
Lowered<Program> lowerComponentWithinBudget(const ComponentModel &component, Lowering &lowering, TermContext &terms,
                                            const ProgramOptions &options, StepLoweringOptions rules = {},
                                            ComponentLabels *labels = nullptr);

} // namespace tenon

#endif // TENON_LIB_LOWER_COMPONENTS_LEAFPROGRAMS_H
