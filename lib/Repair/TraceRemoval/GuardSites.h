//===- GuardSites.h - The steps in the source that can get a guard --------===//

#ifndef TENON_LIB_REPAIR_TRACEREMOVAL_GUARDSITES_H
#define TENON_LIB_REPAIR_TRACEREMOVAL_GUARDSITES_H

#include "tenon/Front/Syntax/Ast.h"
#include "tenon/Repair/Edits/SourceEdit.h"

namespace tenon {

struct GuardSite {
  enum class Form {
    Statement,
    Receive, ///< The condition is tested at the end of the step, so that it sees the message.
    Lock,    ///< Only the first step of `synchronized` waits.
    Operation,
    FirstAction, ///< The first action of an alternative in the automaton form.
    LaterAction,
  };
  Form form = Form::Statement;
  const ast::Definition *definition = nullptr;
  llvm::StringRef code;             ///< The site's source text. The steps that begin in it belong to the site.
  llvm::StringRef guardedText;      ///< The text that the condition precedes or encloses.
  const ast::Expr *guard = nullptr; ///< The site's existing guard, if any.
  const ast::FunctionStatement *operation = nullptr;
  bool isCall = false, isOneStep = true; ///< True if the site is a call, and if it is one step, judging by the syntax.
  bool hasIndices = false; ///< True for a statement in a `choose`, or in a function with value parameters.

  /// Returns the edits that add a guard. `file` is the text that the site points into. Set `isDisjunction` if the
  /// condition has lower precedence than `&&`.
  std::vector<SourceEdit> withGuard(const std::string &condition, bool isDisjunction, llvm::StringRef file) const;
  std::vector<SourceEdit> asAtomicStep(llvm::StringRef file) const;
  /// Returns the site's name in reports.
  std::string name() const;
};

/// Returns the sites of a component and of the functions of its file, in source order. An `assert` is not a site.
std::vector<GuardSite> guardSitesOf(const ast::SourceFile &file, llvm::StringRef component);

/// Returns the text with `weak` before each site that has indices, which changes neither the sites nor the runs. This
/// preserves the values of indices and parameters for the guards. Lowering replaces most of them with constants, but
/// keeps them in the fairness obligation of a `weak` step.
std::string withIndicesKept(llvm::ArrayRef<GuardSite> sites, llvm::StringRef file);

} // namespace tenon

#endif // TENON_LIB_REPAIR_TRACEREMOVAL_GUARDSITES_H
