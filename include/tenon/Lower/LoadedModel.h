//===- tenon/Lower/LoadedModel.h - A text that is ready to be lowered -----===//

#ifndef TENON_LOWER_LOADEDMODEL_H
#define TENON_LOWER_LOADEDMODEL_H

#include "tenon/Front/Sema/Frontend.h"
#include "tenon/Lower/Lower.h"

#include "llvm/Support/Error.h"

namespace tenon {

/// A model that was read from a text in memory, and what it takes to lower it.
class LoadedModel {
public:
  /// `file` is the name of the text, and is used to find includes.
  LoadedModel(llvm::StringRef text, llvm::StringRef file, const SemaOptions &options, const Budget &budget,
              decltype(Frontend::overlay) overlay = nullptr);

  bool isGood() const { return model != nullptr; }
  const Model &theModel() const { return *model; }
  Lowering &lowering() { return *lowerer; }
  Frontend &frontend() { return front; }
  const Frontend &frontend() const { return front; }
  /// The buffer that the positions in the model are in.
  llvm::StringRef text() const;
  /// Returns all definitions, including those of included files.
  std::vector<const ast::Definition *> definitions() const;
  /// The definition of a process, component or composite in this text; null if it is `given` or in an included file, or
  /// there is none.
  const ast::Definition *definitionOf(llvm::StringRef name) const;
  /// What the diagnostics say, or which limit was reached.
  llvm::Error failure(const LoweringFailure &cause = {}) const;

private:
  Frontend front;
  const Model *model = nullptr;
  std::unique_ptr<Lowering> lowerer;
};

/// Returns the definition that a component of a network stems from: `P` for `a:b.P(2)`.
llvm::StringRef definitionName(llvm::StringRef componentName);

} // namespace tenon

#endif // TENON_LOWER_LOADEDMODEL_H
