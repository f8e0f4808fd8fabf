//===- OtherBranches.h - Where a compiler takes other #if branches --------===//

#ifndef TENON_LIB_C_PROJECT_OTHERBRANCHES_H
#define TENON_LIB_C_PROJECT_OTHERBRANCHES_H

#include "tenon/C/Clang/ClangReader.h"
#include "tenon/C/Read/FollowedDirective.h"

namespace tenon::seq {

/// Returns true if a condition tests a name, or a standard header follows a definition. Otherwise a compiler's macros
/// cannot change which code is read.
bool dependsOnCompiler(const FollowedDirectives &directives);

/// Has Clang replay the directives with the unit's flags. Returns the first name that Clang defines differently where
/// that can change the code, or null. Returns an error if Clang gave no answer.
llvm::Expected<const MacroName *> findBranchChangingMacro(const TranslationUnit &unit,
                                                          const FollowedDirectives &directives, const Budget &budget);

/// A fallback for findBranchChangingMacro() without a compiler. Returns the first name that is tested and never
/// defined, or null. With `onlyReserved`, it must be a name that C reserves for compilers.
const MacroName *guessBranchChangingMacro(llvm::ArrayRef<FollowedDirectives> files, bool onlyReserved);

/// Returns the first name that a condition tests and that Tenon defines in place of a compiler, or null.
const MacroName *firstStandardMacro(llvm::ArrayRef<FollowedDirectives> files);

} // namespace tenon::seq

#endif // TENON_LIB_C_PROJECT_OTHERBRANCHES_H
