//===- SanitizerChecks.h - The checks that Clang inserts ------------------===//
//
// Bitcode has lost the types that decide whether much of the source is defined, so Clang is asked for the checks of
// UndefinedBehaviorSanitizer. They are written for a processor, and are made fit for the machine here:
//
//   - A check of signed arithmetic only keeps Clang from computing `5 * 1000000000` itself. The machine finds an
//     overflow without it.
//   - A check of a pointer computes with its address, which the machine does not have. It becomes one call of a
//     function named `__ubsan_expect_…`.
//   - Any other check stays, and calls `__ubsan_report_…` of the library without arguments.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_C_CLANG_SANITIZERCHECKS_H
#define TENON_LIB_C_CLANG_SANITIZERCHECKS_H

#include "llvm/IR/Module.h"

namespace tenon::seq::bitcode {

/// Checks a pointer. Arguments: pointer, alignment, whether it must not be null, whether it is accessed.
constexpr llvm::StringLiteral ExpectObject = "__ubsan_expect_object";
/// Checks an indirect call. Arguments: pointer, the hash of the type that it is called as.
constexpr llvm::StringLiteral ExpectFunction = "__ubsan_expect_function";
/// The library function that checks a downcast. Arguments: pointer, the `type_info` of the target class.
constexpr llvm::StringLiteral ExpectClass = "__ubsan_expect_class";
/// Like ExpectClass, for any other use of an object with a vtable. Only the user's own code is checked.
constexpr llvm::StringLiteral ExpectUse = "__ubsan_expect_use";

/// Rewrites all checks of a module, in linear time.
void simplifySanitizerChecks(llvm::Module &module);

/// Returns Clang's hash of a function's type, or 0 if there is none.
int64_t typeHashOf(const llvm::Function &function);

} // namespace tenon::seq::bitcode

#endif // TENON_LIB_C_CLANG_SANITIZERCHECKS_H
