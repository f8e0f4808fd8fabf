//===- UpdatedPlace.cpp - The read and the write of `x += e` and `x++` ----===//

#include "UpdatedPlace.h"

#include "tenon/IR/Code/Build.h"
#include "tenon/IR/Code/Containers.h"

using namespace llvm;

namespace tenon::ir {

UpdatedPlace::UpdatedPlace(const ExprRef &written) : place(unwrapOption(written)), readPlace(place) {
  for (ExprRef part = place; part->op == Op::Element || part->op == Op::Member; part = ExprRef(part->operands.front()))
    if (part->isLastElement)
      readPlace = part->operands.front();
}

static ExprRef withBaseReplaced(const ExprRef &part, const ExprRef &whole) {
  std::vector<ExprRef> operands = part->operands;
  operands.front() = whole;
  return withOperands(part, std::move(operands));
}

ExprRef UpdatedPlace::selectFromReadValue(const ExprRef &part, const ExprRef &read) const {
  return part == readPlace ? read : withBaseReplaced(part, selectFromReadValue(part->operands.front(), read));
}

ExprRef UpdatedPlace::withLastAsIndex(const ExprRef &part, const ExprRef &read) const {
  if (part == readPlace)
    return part;
  const ExprRef &whole = part->operands.front();
  if (!part->isLastElement)
    return withBaseReplaced(part, withLastAsIndex(whole, read));
  ExprRef position = binary(Op::Subtract, sizeOf(selectFromReadValue(whole, read)), number(1));
  return withSourceRange(elementOf(withLastAsIndex(whole, read), position), part->range);
}

ExprRef UpdatedPlace::placeToWrite(const ExprRef &read) const {
  ExprRef target = read == readPlace ? place : withLastAsIndex(place, read);
  return target->op == Op::Member && target->operand(0).type.isOption() ? target->operands.front() : target;
}

} // namespace tenon::ir
