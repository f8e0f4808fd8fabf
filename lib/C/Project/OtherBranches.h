//===- OtherBranches.h - Where a compiler reads other code ----------------===//

#ifndef TENON_LIB_C_PROJECT_OTHERBRANCHES_H
#define TENON_LIB_C_PROJECT_OTHERBRANCHES_H

#include "tenon/C/Clang/ClangReader.h"
#include "tenon/C/Read/FollowedDirective.h"

namespace tenon::seq {

/// Whether some condition depends on more than the program's own macros. Otherwise no compiler has to be asked.
bool dependsOnCompiler(const FollowedDirectives &directives);

/// Has Clang follow the same directives with the flags of the unit. The result is the name that makes it decide a
/// condition in the other way, at the first such condition, or null if there is none. An error means that Clang has
/// given no answer.
llvm::Expected<const TestedName *> findOtherBranch(const ClangInstallation &clang, const TranslationUnit &unit,
                                                   const FollowedDirectives &directives, const Budget &budget);

/// Where no compiler can be asked, this is the first missing name that C leaves to compilers, or null.
const TestedName *guessOtherBranch(const FollowedDirectives &directives);

} // namespace tenon::seq

#endif // TENON_LIB_C_PROJECT_OTHERBRANCHES_H
