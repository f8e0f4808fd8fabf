//===- Parts.h - The registers that a value of LLVM takes -----------------===//
//
// A register has a number of at most 64 bits, or a pointer. An integer of LLVM has no sign, and its register holds it
// with one. A struct, a vector or an integer of 128 bits takes several registers.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_C_CLANG_PARTS_H
#define TENON_LIB_C_CLANG_PARTS_H

#include "tenon/C/Machine/Value.h"

#include "llvm/IR/Constant.h"
#include "llvm/IR/DataLayout.h"

namespace tenon::seq::bitcode {

class ProgramTranslator;

struct Part {
  ScalarType type;
  int64_t offset = 0; ///< In bytes, where the whole is in memory.
  unsigned size() const { return std::min(type.bytes(), bytecode::WidestValue); }
};
using Parts = llvm::SmallVector<Part, 2>;

/// No value has more parts.
constexpr size_t MostParts = 8;

/// There are no parts for `void`, and there is no result for a type that the machine cannot hold.
std::optional<Parts> partsOf(llvm::Type *type, const ProgramTranslator &translator);
/// One constant for each part.
llvm::SmallVector<llvm::Constant *, 2> scalarsOf(llvm::Constant *constant);
/// The offset in bytes of an element of a struct, an array or a vector.
int64_t offsetOfElement(llvm::Type *whole, unsigned position, const llvm::DataLayout &layout);

} // namespace tenon::seq::bitcode

#endif // TENON_LIB_C_CLANG_PARTS_H
