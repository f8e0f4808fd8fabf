//===- OtherBranches.h - Where a compiler reads other code ----------------===//

#ifndef TENON_LIB_C_PROJECT_OTHERBRANCHES_H
#define TENON_LIB_C_PROJECT_OTHERBRANCHES_H

#include "tenon/C/Clang/ClangReader.h"
#include "tenon/C/Read/FollowedDirective.h"

namespace tenon::seq {

/// Whether a condition tests a name, or a standard header comes behind a definition. Otherwise the macros of a compiler
/// cannot change which code there is.
bool dependsOnCompiler(const FollowedDirectives &directives);

/// Has Clang follow the same directives with the flags of the unit. The result is the first name that it
/// defines in another way where that can change the code, or null. An error means that Clang has given no answer.
llvm::Expected<const MacroName *> findOtherBranch(const TranslationUnit &unit, const FollowedDirectives &directives,
                                                  const Budget &budget);

/// Where no compiler has answered, this is the first name that is tested and never defined, or null. With
/// `onlyReserved`, it has to be one that C leaves to compilers.
const MacroName *guessOtherBranch(llvm::ArrayRef<FollowedDirectives> files, bool onlyReserved);

/// The first name that a condition tests, and that Tenon defines in place of a compiler. It is null if there is none.
const MacroName *firstStandardMacro(llvm::ArrayRef<FollowedDirectives> files);

} // namespace tenon::seq

#endif // TENON_LIB_C_PROJECT_OTHERBRANCHES_H
