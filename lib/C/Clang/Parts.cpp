//===- Parts.cpp - Splitting LLVM values into registers -------------------===//

#include "Parts.h"

#include "ProgramTranslator.h"

#include "llvm/IR/Constants.h"
#include "llvm/IR/Instructions.h"

using namespace llvm;

namespace tenon::seq::bitcode {

/// Returns the number of elements of a vector, struct or array, or 0 for a scalar.
static uint64_t countElements(llvm::Type *type) {
  if (auto *vector = dyn_cast<FixedVectorType>(type))
    return vector->getNumElements();
  return type->isStructTy() ? type->getStructNumElements() : type->isArrayTy() ? type->getArrayNumElements() : 0;
}

int64_t offsetOfElement(llvm::Type *whole, unsigned position, const DataLayout &layout) {
  if (auto *record = dyn_cast<StructType>(whole))
    return static_cast<int64_t>(layout.getStructLayout(record)->getElementOffset(position));
  return static_cast<int64_t>(position * layout.getTypeAllocSize(whole->getContainedType(0)));
}

static bool addParts(llvm::Type *type, int64_t offset, const ProgramTranslator &translator, RegisterParts &parts) {
  if (type->isPointerTy()) {
    parts.push_back({translator.types.genericPointerType(), offset});
  } else if (type->isIntegerTy(128)) {
    parts.append({{ScalarType::int64(), offset}, {ScalarType::int64(), offset + 8}});
  } else if (type->isIntegerTy() && type->getIntegerBitWidth() <= 64) {
    parts.push_back({{static_cast<uint8_t>(type->getIntegerBitWidth()), !type->isIntegerTy(1)}, offset});
  } else if (type->isFloatTy() || type->isDoubleTy() || type->isX86_FP80Ty()) {
    parts.push_back({ScalarType::floating(type->isFloatTy() ? 32 : type->isDoubleTy() ? 64 : 128), offset});
  } else if (!type->isAggregateType() && !type->isVoidTy() && (!countElements(type) || type->isIntOrIntVectorTy(1))) {
    return false;
  }
  for (unsigned i = 0; i < countElements(type); ++i)
    if (!addParts(GetElementPtrInst::getTypeAtIndex(type, i), offset + offsetOfElement(type, i, translator.layout),
                  translator, parts))
      return false;
  return parts.size() <= MaxRegistersPerValue;
}

std::optional<RegisterParts> partsOf(llvm::Type *type, const ProgramTranslator &translator) {
  RegisterParts parts;
  return addParts(type, 0, translator, parts) ? std::optional(parts) : std::nullopt;
}

SmallVector<Constant *, 2> scalarsOf(Constant *constant) {
  llvm::Type *type = constant->getType();
  if (type->isIntegerTy(128)) {
    llvm::Type *half = llvm::Type::getInt64Ty(type->getContext());
    auto *integer = dyn_cast<ConstantInt>(constant);
    if (!integer)
      return {UndefValue::get(half), UndefValue::get(half)};
    return {ConstantInt::get(half, integer->getValue().trunc(64)),
            ConstantInt::get(half, integer->getValue().extractBits(64, 64))};
  }
  if (!type->isAggregateType() && !type->isVectorTy())
    return {constant};
  SmallVector<Constant *, 2> scalars;
  for (unsigned i = 0; i < countElements(type); ++i)
    append_range(scalars, scalarsOf(constant->getAggregateElement(i)));
  return scalars;
}

} // namespace tenon::seq::bitcode
