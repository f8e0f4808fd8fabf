//===- SanitizerChecks.h - The checks that Clang inserts ------------------===//
//
// Bitcode lacks the source types that are needed to detect much undefined behavior, so Clang is asked to insert the
// checks of UndefinedBehaviorSanitizer. They are meant for native code, and are adapted here to Tenon's interpreter:
//
//   - A signed overflow check is removed, since the interpreter detects overflow itself. It is requested only to keep
//     Clang from folding expressions such as `5 * 1000000000`.
//   - A pointer check uses numeric addresses, which the interpreter does not have. It becomes one call of a function
//     named `__ubsan_expect_…`.
//   - Any other check stays, and on failure calls the library's `__ubsan_report_…` without arguments.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_C_CLANG_SANITIZERCHECKS_H
#define TENON_LIB_C_CLANG_SANITIZERCHECKS_H

#include "llvm/IR/Module.h"

namespace tenon::seq::bitcode {

/// The pseudo-function that checks a pointer. Its arguments are the pointer, the alignment, whether null is an error,
/// and whether the check is for a load or store.
constexpr llvm::StringLiteral CheckPointerName = "__ubsan_expect_object";
/// The pseudo-function that checks an indirect call. Its arguments are the function pointer and the hash of the
/// expected function type.
constexpr llvm::StringLiteral CheckFunctionTypeName = "__ubsan_expect_function";
/// The library function that checks a downcast. Arguments: pointer, the `type_info` of the target class.
constexpr llvm::StringLiteral CheckDowncastName = "__ubsan_expect_class";
/// Like CheckDowncastName, but checks the dynamic type for any other use of a polymorphic object. Only the user's own
/// code is checked.
constexpr llvm::StringLiteral CheckDynamicTypeName = "__ubsan_expect_use";

/// Rewrites all UBSan checks of a module into the forms that the interpreter supports, in linear time.
void simplifySanitizerChecks(llvm::Module &module);

/// Returns Clang's hash of a function's type, or 0 if there is none.
int64_t typeHashOf(const llvm::Function &function);

} // namespace tenon::seq::bitcode

#endif // TENON_LIB_C_CLANG_SANITIZERCHECKS_H
