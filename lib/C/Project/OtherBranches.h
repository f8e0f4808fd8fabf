//===- OtherBranches.h - Where a compiler takes other #if branches --------===//

#ifndef TENON_LIB_C_PROJECT_OTHERBRANCHES_H
#define TENON_LIB_C_PROJECT_OTHERBRANCHES_H

#include "tenon/C/Clang/ClangReader.h"
#include "tenon/C/Read/FollowedDirective.h"

namespace tenon::seq {

/// Returns true if a real compiler's macros could change which code is read: some `#if` tests a macro, or a standard
/// header is included after a `#define` of the program.
bool mayDependOnCompilerMacros(const FollowedDirectives &directives);

/// Has Clang's preprocessor replay the directives that the built-in reader followed, with the unit's flags. Returns the
/// first macro that Clang defines differently in a way that can change the code, or null. Returns an error if Clang
/// gave no answer.
llvm::Expected<const MacroName *> findBranchChangingMacro(const TranslationUnit &unit,
                                                          const FollowedDirectives &directives, const Budget &budget);

/// A fallback for findBranchChangingMacro() that needs no compiler. Returns the first macro that an `#if` tests but the
/// program never defines, or null. With `onlyReserved`, only names that C reserves for compilers count.
const MacroName *guessBranchChangingMacro(llvm::ArrayRef<FollowedDirectives> files, bool onlyReserved);

/// Returns the first macro that an `#if` tests and that the built-in reader predefines on behalf of a compiler or
/// system header, or null.
const MacroName *firstTestedPredefinedMacro(llvm::ArrayRef<FollowedDirectives> files);

} // namespace tenon::seq

#endif // TENON_LIB_C_PROJECT_OTHERBRANCHES_H
