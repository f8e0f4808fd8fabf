//===- tenon/Repair/Selection/Versions.h - Incremental compilation of an edited model -===//

#ifndef TENON_REPAIR_SELECTION_VERSIONS_H
#define TENON_REPAIR_SELECTION_VERSIONS_H

#include "tenon/Lower/LoadedModel.h"
#include "tenon/Repair/Edits/LockBalance.h"
#include "tenon/Repair/Edits/ModelEdits.h"
#include "tenon/Repair/Selection/RepairGoals.h"

#include "llvm/ADT/DenseMap.h"

namespace tenon {

/// The dependency graph of a model's definitions: which ones mention which.
class DefinitionGraph {
public:
  explicit DefinitionGraph(const LoadedModel &loaded);

  /// Returns `name` and its transitive dependencies, without descending into those that `isLeftOut` selects.
  llvm::StringSet<> dependenciesOf(llvm::StringRef name,
                                   llvm::function_ref<bool(llvm::StringRef)> isLeftOut = {}) const;
  /// Returns `name` and all definitions that transitively depend on it. If `name` has no node of its own, as for a
  /// channel, returns all definitions.
  const llvm::StringSet<> &dependentsOf(llvm::StringRef name);
  /// Returns the definitions that contain one of the `changes`, and all that transitively depend on them.
  llvm::StringSet<> definitionsAffectedBy(LoadedModel &loaded, llvm::ArrayRef<SourceEdit> changes);

  size_t countTokens(const ast::Definition &definition) const { return tokenCounts.lookup(&definition); }
  /// Returns the rank of a word by its first occurrence in the model. Words that do not occur come last.
  size_t firstOccurrenceRank(llvm::StringRef word) const;

private:
  llvm::DenseMap<const ast::Definition *, size_t> tokenCounts;
  llvm::StringMap<size_t> firstOccurrenceRanks;
  llvm::StringMap<llvm::StringSet<>> directDependencies, dependentsCache;
};

/// An edited model, compiled incrementally. Only the edited definitions are parsed again, and only they and their
/// dependents are lowered again.
class ModelVersion {
public:
  /// `maxStates` limits each search and composition in this version. The budget `outer` must outlive this object. If
  /// the changes break the acquire/release pairing of one of the `locks`, the version is only parsed.
  ModelVersion(LoadedModel &base, DefinitionGraph &mentions, llvm::ArrayRef<SourceEdit> changes,
               const RepairSettings &settings, const Budget &outer, uint64_t maxStates,
               const LockBalance *locks = nullptr);

  /// Returns null if the text has an error or unbalances a lock.
  Lowering *lowering() { return lowerer && !diagnostics.hasErrors() ? &*lowerer : nullptr; }
  /// Returns true if a component now uses shared variables in a step that also communicates, calls or locks, and did
  /// not in `base`. The language allows such a step, but real code could not do it atomically, so a repair must not
  /// introduce one.
  bool usesSharedInJointStep(const Model &base) const;
  /// Returns the message of the first error, or an empty string.
  std::string firstError() const;

  /// The definitions that are edited, or depend on an edited one.
  llvm::StringSet<> affectedDefinitions;
  bool unbalancesLock = false;
  uint64_t work = 0; ///< The work done, in the units of StateSpace::work.

private:
  llvm::SourceMgr sources;
  DiagnosticEngine diagnostics{sources};
  ast::AstContext context;
  Budget budget;
  std::unique_ptr<Model> model;
  std::optional<Lowering> lowerer;
};

/// Collects the definitions that may be edited for a question, and the names that edits may use. The properties of the
/// goals in `others` contribute further action names. Types come from a semantic analysis with `options`. Fails if the
/// question names a component that cannot be edited.
llvm::Expected<EditContext> editContextFor(LoadedModel &loaded, const DefinitionGraph &mentions,
                                           const RepairQuestion &question, llvm::ArrayRef<RepairQuestion> others,
                                           const SemaOptions &options = {});

} // namespace tenon

#endif // TENON_REPAIR_SELECTION_VERSIONS_H
