//===- tenon/Lower/LoadedModel.h - A model with its front end and lowering -===//

#ifndef TENON_LOWER_LOADEDMODEL_H
#define TENON_LOWER_LOADEDMODEL_H

#include "tenon/Front/Sema/Frontend.h"
#include "tenon/Lower/Lower.h"

#include "llvm/Support/Error.h"

namespace tenon {

/// A model parsed from a text in memory, together with the objects needed to lower it.
class LoadedModel {
public:
  /// `file` is the name of the text, and is used to find includes.
  LoadedModel(llvm::StringRef text, llvm::StringRef file, const SemaOptions &options, const Budget &budget,
              decltype(Frontend::overlay) overlay = nullptr);

  bool isLoaded() const { return model != nullptr; }
  const Model &theModel() const { return *model; }
  Lowering &lowering() { return *ownedLowering; }
  Frontend &frontend() { return ownedFrontend; }
  const Frontend &frontend() const { return ownedFrontend; }
  /// Returns the source buffer into which the model's positions point.
  llvm::StringRef text() const;
  /// Returns all definitions, including those of included files.
  std::vector<const ast::Definition *> definitions() const;
  /// Returns the definition of a process, component or composite in this text. Returns null if it is `given`, is in an
  /// included file, or does not exist.
  const ast::Definition *definitionOf(llvm::StringRef name) const;
  /// Returns an error that holds the diagnostics, or names the limit that was reached.
  llvm::Error describeFailure(const LoweringFailure &cause = {}) const;

private:
  Frontend ownedFrontend;
  const Model *model = nullptr;
  std::unique_ptr<Lowering> ownedLowering;
};

/// Returns the name of the definition that a component of a network instantiates: `P` for `a:b.P(2)`.
llvm::StringRef definitionName(llvm::StringRef componentName);

} // namespace tenon

#endif // TENON_LOWER_LOADEDMODEL_H
