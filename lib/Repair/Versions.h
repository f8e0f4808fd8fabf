//===- Versions.h - A model with an edit ----------------------------------===//

#ifndef TENON_LIB_REPAIR_VERSIONS_H
#define TENON_LIB_REPAIR_VERSIONS_H

#include "RepairTarget.h"

#include "tenon/Edit/ModelEdits.h"

namespace tenon {

/// Which definitions of a model mention which.
class Mentions {
public:
  explicit Mentions(const LoadedModel &loaded);

  /// The name, and all that it is made of.
  llvm::StringSet<> partsOf(llvm::StringRef name) const;
  /// The name, and all that are made of it.
  const llvm::StringSet<> &usersOf(llvm::StringRef name);

private:
  llvm::StringMap<llvm::StringSet<>> mentioned, users;
};

/// A model with some changes. Only the definitions that these are in are parsed again, and only what is made of them is
/// lowered again.
class ModelVersion {
public:
  /// Each search and composition in it ends after `maxStates`.
  ModelVersion(LoadedModel &base, Mentions &mentions, llvm::ArrayRef<SourceEdit> changes,
               const RepairSettings &settings, const Budget &outer, uint64_t maxStates);

  /// Null if the text has an error.
  Lowering *lowering() { return lowerer && !diagnostics.hasErrors() ? &*lowerer : nullptr; }

  llvm::StringSet<> changed;
  uint64_t work = 0; ///< As StateSpace::work.

private:
  llvm::SourceMgr sources;
  DiagnosticEngine diagnostics{sources};
  ast::AstContext context;
  Budget budget;
  std::unique_ptr<Model> model;
  std::optional<Lowering> lowerer;
};

/// What may be edited for a question, and with which words. `others` are the questions of the file, whose properties
/// are never edited. Fails if the question names a component that cannot be.
llvm::Expected<EditWords> wordsFor(LoadedModel &loaded, const Mentions &mentions, const RepairQuestion &question,
                                   llvm::ArrayRef<RepairQuestion> others);

} // namespace tenon

#endif // TENON_LIB_REPAIR_VERSIONS_H
