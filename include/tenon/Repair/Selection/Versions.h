//===- tenon/Repair/Selection/Versions.h - A model with an edit -----------===//

#ifndef TENON_REPAIR_SELECTION_VERSIONS_H
#define TENON_REPAIR_SELECTION_VERSIONS_H

#include "tenon/Lower/LoadedModel.h"
#include "tenon/Repair/Edits/LockBalance.h"
#include "tenon/Repair/Edits/ModelEdits.h"
#include "tenon/Repair/Selection/RepairGoals.h"

#include "llvm/ADT/DenseMap.h"

namespace tenon {

/// Which definitions of a model mention which.
class Mentions {
public:
  explicit Mentions(const LoadedModel &loaded);

  /// Returns the name and all definitions that it is built from, apart from those that are left out and their parts.
  llvm::StringSet<> partsOf(llvm::StringRef name, llvm::function_ref<bool(llvm::StringRef)> isLeftOut = {}) const;
  /// Returns the name and all definitions that are built from it. Any definition may use a channel.
  const llvm::StringSet<> &usersOf(llvm::StringRef name);
  /// Returns the users of the definitions in which these changes lie.
  llvm::StringSet<> changedBy(LoadedModel &loaded, llvm::ArrayRef<SourceEdit> changes);

  size_t countTokens(const ast::Definition &definition) const { return tokenCounts.lookup(&definition); }
  /// Numbers the words of the model in the order in which they first occur. Any other word comes last.
  size_t positionOf(llvm::StringRef word) const;

private:
  llvm::DenseMap<const ast::Definition *, size_t> tokenCounts;
  llvm::StringMap<size_t> positions;
  llvm::StringMap<llvm::StringSet<>> mentioned, users;
};

/// A model with some changes. Only the definitions that contain changes are parsed again, and only those built from
/// them are compiled again.
class ModelVersion {
public:
  /// Each search and composition in it ends after `maxStates`. `outer` must outlive the version. If it upsets the
  /// balance of the `locks`, it is only parsed.
  ModelVersion(LoadedModel &base, Mentions &mentions, llvm::ArrayRef<SourceEdit> changes,
               const RepairSettings &settings, const Budget &outer, uint64_t maxStates,
               const LockBalance *locks = nullptr);

  /// Null if the text has an error, or upsets a lock.
  Lowering *lowering() { return lowerer && !diagnostics.hasErrors() ? &*lowerer : nullptr; }
  /// Whether a component has begun to use shared variables in a step in which it communicates, calls or locks. The
  /// language allows that, but a real thread has such a step only if its author says so.
  bool joinsSharedWithPartner(const Model &base) const;
  /// The message of the first error, or nothing if there is none.
  std::string firstError() const;

  llvm::StringSet<> changed;
  bool upsetsLock = false;
  uint64_t work = 0; ///< As StateSpace::work.

private:
  llvm::SourceMgr sources;
  DiagnosticEngine diagnostics{sources};
  ast::AstContext context;
  Budget budget;
  std::unique_ptr<Model> model;
  std::optional<Lowering> lowerer;
};

/// Collects the definitions that may be edited for a question, and the words that edits may use. `others` are the
/// questions of the file, whose properties are never edited. Fails if the question names a component that cannot be
/// edited. The words get their types from an analysis with `options`.
llvm::Expected<EditWords> wordsFor(LoadedModel &loaded, const Mentions &mentions, const RepairQuestion &question,
                                   llvm::ArrayRef<RepairQuestion> others, const SemaOptions &options = {});

} // namespace tenon

#endif // TENON_REPAIR_SELECTION_VERSIONS_H
