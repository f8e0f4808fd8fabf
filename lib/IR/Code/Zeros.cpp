//===- Zeros.cpp - Long constants that are all zero -----------------------===//

#include "tenon/IR/Code/Zeros.h"

#include "tenon/Support/Tuning.h"

#include "llvm/ADT/DenseMap.h"
#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace tenon::ir {

static ConstantRef::weak_type &sharedZeros(uint64_t count) {
  thread_local DenseMap<uint64_t, ConstantRef::weak_type> byCount;
  return byCount[count];
}

static bool isZero(const Rational &scalar) {
  return scalar.numerator == 0;
}

ConstantRef zeros(uint64_t count) {
  auto fresh = [&] { return std::make_shared<const std::vector<Rational>>(static_cast<size_t>(count)); };
  if (count <= tuning::MaxUnsharedZeroScalars)
    return fresh();
  ConstantRef known = sharedZeros(count).lock();
  if (!known)
    sharedZeros(count) = known = fresh();
  return known;
}

ConstantRef constantWith(std::vector<Rational> scalars) {
  if (scalars.size() > tuning::MaxUnsharedZeroScalars && all_of(scalars, isZero))
    return zeros(scalars.size());
  return std::make_shared<const std::vector<Rational>>(std::move(scalars));
}

bool isAllZero(const ConstantRef &constant) {
  return (constant->size() > tuning::MaxUnsharedZeroScalars && sharedZeros(constant->size()).lock() == constant) ||
         all_of(*constant, isZero);
}

bool allowsAllZeroValue(DataType type) {
  return all_of(type.columns(), [](const Column &column) {
    DataType scalar = column.type.innermostElement();
    return scalar.low() <= 0 && scalar.high() >= 0;
  });
}

} // namespace tenon::ir
