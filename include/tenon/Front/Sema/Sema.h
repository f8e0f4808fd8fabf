//===- tenon/Front/Sema/Sema.h - AST to model -----------------------------===//

#ifndef TENON_FRONT_SEMA_SEMA_H
#define TENON_FRONT_SEMA_SEMA_H

#include "tenon/Front/Sema/Evaluator.h"
#include "tenon/Front/Sema/Model.h"
#include "tenon/Front/Syntax/Ast.h"
#include "tenon/Support/Diagnostics.h"

#include "llvm/ADT/StringMap.h"
#include "llvm/Support/ErrorOr.h"

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace tenon {

class Meanings;

/// What the constants, ranges and sets of a model denote, by name; those without an error only.
struct NamedValues {
  llvm::StringMap<std::string> constants; ///< Numbers, and labels as dotted text.
  llvm::StringMap<std::pair<int32_t, int32_t>> ranges;
  llvm::StringMap<std::vector<std::string>> sets; ///< In the order written.
};

struct SemaOptions {
  LanguageOptions language;
  /// -D NAME=VALUE: replaces the value of a constant or the default of every parameter of that name.
  std::map<std::string, std::string> overrides;
  /// Reads the contents of a file named in an `import`; an error message otherwise.
  std::function<llvm::ErrorOr<std::string>(llvm::StringRef path)> readFile;
  /// If set, this receives the values of constants, ranges and sets, even when the model has errors.
  NamedValues *values = nullptr;
  /// If set, this is the label table of another version of the model, so that both number their labels alike.
  std::shared_ptr<LabelTable> labels;
  /// If there are any, the model is read only for these composites, so that a part can be looked at without its system.
  /// They are open, as a component by itself is. Other goals, invariants and the composites in `leftOut` are ignored.
  llvm::StringSet<> isolated = {}, leftOut = {};
  /// The steps of these names have their arguments in their labels, so that two models agree on them. So do those whose
  /// values the model names (ModelSource::spelledSteps).
  std::optional<llvm::StringSet<>> spelledSteps = {};
  /// If set, this sees each component when it has been checked, and after each pass.
  std::function<void(const ir::Unit &, const Model &)> afterPass = {};
  /// If set, this receives what the names and expressions mean, even when the model has errors. See Meanings.h.
  Meanings *meanings = nullptr;
  /// A loop that decides in each round of one step is written out wherever the limit of a step allows that, however
  /// long it takes. Saved runs name moves by their numbers, and have them in this order. They also quote their steps,
  /// so a quantifier whose values take steps is written out too.
  bool writesOutDecisions = false;
  /// If this is set, the model is read only for one system, and the constant that it names stays a symbol. The analysis
  /// adds what depends on that. See Lower/Parametric/ParametricSystem.h.
  std::shared_ptr<ParametricConstant> parametricConstant = {};
};

/// Resolves the names of a model that may consist of several files (included ones first) and evaluates its constants,
/// ranges and named sets, progress tests, fluents and formulas. All problems that do not depend on the index values of
/// a process are reported here, several in one run, with notes at the other place. Returns null if there were any.
///
/// Constants, ranges and sets must be defined before they are used; processes need not. Time is linear in the source
/// and in the number of labels that sets, progress tests and fluents denote.
std::unique_ptr<Model> analyze(llvm::ArrayRef<const ast::SourceFile *> files, const SemaOptions &options,
                               DiagnosticEngine &diagnostics);

/// Appends the labels of a set that stands behind the files of a model without errors, and can use their constants,
/// ranges, sets and macros. False after an error. The labels are those of `options.labels`.
bool expandSetAfter(llvm::ArrayRef<const ast::SourceFile *> files, const ast::LabelSet &set, const SemaOptions &options,
                    DiagnosticEngine &diagnostics, std::vector<LabelId> &labels);

} // namespace tenon

#endif // TENON_FRONT_SEMA_SEMA_H
