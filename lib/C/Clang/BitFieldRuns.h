//===- BitFieldRuns.h - Adjacent bit fields are one memory location -------===//
//
// Two threads race if they access bit fields of one *run*, which ends at another member or at a bit field of width 0
// (C11 3.14). Clang keeps a run in one or more *units* of bytes, and an access touches only its own unit. So an access
// to a later unit is made to touch the first byte of its run too.
//
// Neither the bitcode nor its debug information shows a bit field of width 0. The runs therefore come from what Clang
// prints for `-fdump-record-layouts-simple`.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_C_CLANG_BITFIELDRUNS_H
#define TENON_LIB_C_CLANG_BITFIELDRUNS_H

#include "llvm/IR/Module.h"
#include "llvm/Support/MemoryBufferRef.h"

namespace tenon::seq::bitcode {

/// Parses a module, and makes all accesses to one run of adjacent bit fields touch a common byte, so that races between
/// them are found. `layouts` is the record layout dump that Clang printed for `bitcode`. Takes linear time, and fails
/// only if LLVM's reader does.
llvm::Expected<std::unique_ptr<llvm::Module>>
parseWithBitFieldRuns(llvm::MemoryBufferRef bitcode, llvm::StringRef layouts, llvm::LLVMContext &context);

} // namespace tenon::seq::bitcode

#endif // TENON_LIB_C_CLANG_BITFIELDRUNS_H
