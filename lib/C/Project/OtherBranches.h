//===- OtherBranches.h - Where a compiler reads other code ----------------===//

#ifndef TENON_LIB_C_PROJECT_OTHERBRANCHES_H
#define TENON_LIB_C_PROJECT_OTHERBRANCHES_H

#include "tenon/C/Clang/ClangReader.h"
#include "tenon/C/Read/FollowedDirective.h"

namespace tenon::seq {

/// The first name on which a directive depends and that a compiler may define, or null. Then none has to be asked.
const TestedName *firstNameOfCompiler(const FollowedDirectives &directives);

/// Has Clang follow the same directives with the flags of the unit. The result is the first name that it
/// defines in another way where that can change the code, or null. An error means that Clang has given no answer.
llvm::Expected<const TestedName *> findOtherBranch(const ClangInstallation &clang, const TranslationUnit &unit,
                                                   const FollowedDirectives &directives, const Budget &budget);

/// Where no compiler can be asked, this is the first missing name that C leaves to compilers, or null.
const TestedName *guessOtherBranch(const FollowedDirectives &directives);

} // namespace tenon::seq

#endif // TENON_LIB_C_PROJECT_OTHERBRANCHES_H
