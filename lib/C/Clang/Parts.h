//===- Parts.h - Splitting LLVM values into registers ---------------------===//
//
// A register holds a pointer or a number of at most 64 bits. LLVM's integers have no sign, and registers hold them
// sign-extended. A struct, a vector or a 128-bit integer takes several registers, one for each *part*.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_C_CLANG_PARTS_H
#define TENON_LIB_C_CLANG_PARTS_H

#include "tenon/C/Machine/Value.h"

#include "llvm/IR/Constant.h"
#include "llvm/IR/DataLayout.h"

namespace tenon::seq::bitcode {

class ProgramTranslator;

struct RegisterPart {
  ScalarType type;
  int64_t offset = 0; ///< The byte offset within the whole value in memory.
  unsigned size() const { return std::min(type.bytes(), bytecode::MaxValueBytes); }
};
using RegisterParts = llvm::SmallVector<RegisterPart, 2>;

/// The maximum number of registers that one LLVM value may occupy.
constexpr size_t MaxRegistersPerValue = 8;

/// Splits a type into register-sized scalars, of which `void` has none. Returns nothing if registers cannot hold the
/// type.
std::optional<RegisterParts> partsOf(llvm::Type *type, const ProgramTranslator &translator);
/// Splits a constant into scalar constants, one for each register that it occupies.
llvm::SmallVector<llvm::Constant *, 2> scalarsOf(llvm::Constant *constant);
/// Returns the byte offset of an element of a struct, an array or a vector.
int64_t offsetOfElement(llvm::Type *whole, unsigned position, const llvm::DataLayout &layout);

} // namespace tenon::seq::bitcode

#endif // TENON_LIB_C_CLANG_PARTS_H
