//===- OverflowChecks.h - Signed arithmetic that Clang must not fold ------===//
//
// Even without optimization, Clang computes `5 * 1000000000` itself, and the overflow is lost. So it is asked for the
// checks of its sanitizer, which keep such operations. The machine finds an overflow by itself, so it needs no more.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_C_CLANG_OVERFLOWCHECKS_H
#define TENON_LIB_C_CLANG_OVERFLOWCHECKS_H

#include "llvm/IR/Module.h"

namespace tenon::seq::bitcode {

/// Turns each checked operation into the plain one, and removes its check. The time is linear.
void removeOverflowChecks(llvm::Module &module);

} // namespace tenon::seq::bitcode

#endif // TENON_LIB_C_CLANG_OVERFLOWCHECKS_H
