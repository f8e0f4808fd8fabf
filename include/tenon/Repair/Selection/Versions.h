//===- tenon/Repair/Selection/Versions.h - A model with an edit -----------===//

#ifndef TENON_REPAIR_SELECTION_VERSIONS_H
#define TENON_REPAIR_SELECTION_VERSIONS_H

#include "tenon/Front/Sema/Frontend.h"
#include "tenon/Repair/Edits/ModelEdits.h"
#include "tenon/Repair/Selection/RepairGoals.h"

namespace tenon {

/// A model that was read from a text in memory, and what it takes to lower it.
class LoadedModel {
public:
  /// `file` is the name of the text, and is used to find includes.
  LoadedModel(llvm::StringRef text, llvm::StringRef file, const RepairSettings &settings, const Budget &budget,
              decltype(Frontend::overlay) overlay = nullptr);

  bool isGood() const { return model != nullptr; }
  const Model &theModel() const { return *model; }
  Lowering &lowering() { return *lowerer; }
  Frontend &frontend() { return front; }
  /// The buffer that the positions in the model are in.
  llvm::StringRef text() const;
  /// Returns all definitions, including those of included files.
  std::vector<const ast::Definition *> definitions() const;
  /// The definition of a process, component or composite in this text; null if it is `given` or in an included file, or
  /// there is none.
  const ast::Definition *definitionOf(llvm::StringRef name) const;
  /// What the diagnostics say, or which limit was reached.
  llvm::Error failure() const;

private:
  Frontend front;
  const Model *model = nullptr;
  std::unique_ptr<Lowering> lowerer;
};

/// Which definitions of a model mention which.
class Mentions {
public:
  explicit Mentions(const LoadedModel &loaded);

  /// Returns the name and all definitions that it is built from.
  llvm::StringSet<> partsOf(llvm::StringRef name) const;
  /// Returns the name and all definitions that are built from it. Any definition may use a channel.
  const llvm::StringSet<> &usersOf(llvm::StringRef name);
  /// Returns the users of the definitions in which these changes lie.
  llvm::StringSet<> changedBy(LoadedModel &loaded, llvm::ArrayRef<SourceEdit> changes);

private:
  llvm::StringMap<llvm::StringSet<>> mentioned, users;
};

/// A model with some changes. Only the definitions that contain changes are parsed again, and only those built from
/// them are lowered again.
class ModelVersion {
public:
  /// Each search and composition in it ends after `maxStates`. `outer` must outlive the version.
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

/// Collects the definitions that may be edited for a question, and the words that edits may use. `others` are the
/// questions of the file, whose properties are never edited. Fails if the question names a component that cannot be
/// edited.
llvm::Expected<EditWords> wordsFor(LoadedModel &loaded, const Mentions &mentions, const RepairQuestion &question,
                                   llvm::ArrayRef<RepairQuestion> others);

} // namespace tenon

#endif // TENON_REPAIR_SELECTION_VERSIONS_H
