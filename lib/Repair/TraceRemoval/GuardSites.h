//===- GuardSites.h - The steps in the source that can get a guard --------===//

#ifndef TENON_LIB_REPAIR_TRACEREMOVAL_GUARDSITES_H
#define TENON_LIB_REPAIR_TRACEREMOVAL_GUARDSITES_H

#include "tenon/Front/Syntax/Ast.h"
#include "tenon/Repair/Edits/SourceEdit.h"

namespace tenon {

struct GuardSite {
  enum class Form {
    Statement,
    Receive, ///< A receive. Its guard is tested at the end of the step, so that it can read the message.
    Lock,    ///< A `synchronized` block. Its guard applies only to the step that acquires the lock.
    Operation,
    FirstAction, ///< The first action of an alternative, in a component written as an FSP-style automaton.
    LaterAction,
  };
  Form form = Form::Statement;
  const ast::Definition *definition = nullptr;
  llvm::StringRef
      code; ///< The site's source text. A transition belongs to the site if its source range starts in this text.
  llvm::StringRef guardedText;      ///< The text that the condition precedes or encloses.
  const ast::Expr *guard = nullptr; ///< The site's existing guard, if any.
  const ast::FunctionStatement *operation = nullptr;
  bool isCall = false,
       isOneStep = true; ///< Whether the site is a call, and whether its syntax guarantees that it is one atomic step.
  bool hasIndices = false; ///< True for a statement in a `choose`, or in a function with value parameters.

  /// Returns the edits that add a guard. `file` is the text that the site points into. Set `isDisjunction` if the
  /// condition has lower precedence than `&&`.
  std::vector<SourceEdit> editsAddingGuard(const std::string &condition, bool isDisjunction,
                                           llvm::StringRef file) const;
  /// Like editsAddingGuard(), but the guard of a receive is also tested before the step.
  std::vector<SourceEdit> editsAddingWhen(const std::string &condition, bool isDisjunction, llvm::StringRef file) const;
  std::vector<SourceEdit> editsMakingAtomic(llvm::StringRef file) const;
  /// Returns the site's name in reports.
  std::string name() const;
};

/// Returns the edits that insert `front` before and `back` after `part`, which is a slice of `file`.
std::vector<SourceEdit> insertionsAround(llvm::StringRef part, std::string front, std::string back,
                                         llvm::StringRef file);

/// Returns true if the expression needs no parentheses as an operand of `&&`.
bool hasAtLeastAndPrecedence(const ast::Expr &e);

/// Returns the places that can get a guard in a component and in the file's functions, in source order. An `assert`
/// cannot get one.
std::vector<GuardSite> guardSitesOf(const ast::SourceFile &file, llvm::StringRef component);

/// Returns the text with `weak` inserted before each site in a `choose` or in a function with value parameters, which
/// changes neither the sites nor the runs. Lowering normally replaces such indices and parameters with constants, but
/// keeps their values for a `weak` step. So a guard can read them.
std::string textPreservingIndexValues(llvm::ArrayRef<GuardSite> sites, llvm::StringRef file);

} // namespace tenon

#endif // TENON_LIB_REPAIR_TRACEREMOVAL_GUARDSITES_H
