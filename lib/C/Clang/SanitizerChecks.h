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

/// (pointer, alignment, whether it must not be null, whether it is accessed)
constexpr llvm::StringLiteral ExpectObject = "__ubsan_expect_object";
/// (pointer, the hash of the type as which it is called)
constexpr llvm::StringLiteral ExpectFunction = "__ubsan_expect_function";
/// (pointer, the `type_info` of the class that it is cast down to) The library has this function.
constexpr llvm::StringLiteral ExpectClass = "__ubsan_expect_class";
/// The same for any other use of an object with a virtual table. Only the user's own code is checked.
constexpr llvm::StringLiteral ExpectUse = "__ubsan_expect_use";

/// Rewrites all checks of a module, in linear time.
void simplifySanitizerChecks(llvm::Module &module);

/// The hash that Clang gives the type of a function, or 0 if it has given none.
int64_t typeHashOf(const llvm::Function &function);

} // namespace tenon::seq::bitcode

#endif // TENON_LIB_C_CLANG_SANITIZERCHECKS_H
