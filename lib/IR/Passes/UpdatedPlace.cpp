//===- UpdatedPlace.cpp - The read and the write of `x += e` and `x++` ----===//

#include "UpdatedPlace.h"

#include "tenon/IR/Code/Build.h"
#include "tenon/IR/Code/Containers.h"

using namespace llvm;

namespace tenon::ir {

UpdatedPlace::UpdatedPlace(const ExprRef &written) : place(unwrapped(written)), readPlace(place) {
  for (ExprRef part = place; part->op == Op::Element || part->op == Op::Member; part = ExprRef(part->operands.front()))
    if (part->isLastElement)
      readPlace = part->operands.front();
}

static ExprRef withWhole(const ExprRef &part, const ExprRef &whole) {
  std::vector<ExprRef> operands = part->operands;
  operands.front() = whole;
  return withOperands(part, std::move(operands));
}

ExprRef UpdatedPlace::partOfRead(const ExprRef &part, const ExprRef &read) const {
  return part == readPlace ? read : withWhole(part, partOfRead(part->operands.front(), read));
}

ExprRef UpdatedPlace::withPositions(const ExprRef &part, const ExprRef &read) const {
  if (part == readPlace)
    return part;
  const ExprRef &whole = part->operands.front();
  if (!part->isLastElement)
    return withWhole(part, withPositions(whole, read));
  ExprRef position = binary(Op::Subtract, sizeOf(partOfRead(whole, read)), number(1));
  return withSourceRange(elementOf(withPositions(whole, read), position), part->range);
}

ExprRef UpdatedPlace::targetAfter(const ExprRef &read) const {
  ExprRef target = read == readPlace ? place : withPositions(place, read);
  return target->op == Op::Member && target->operand(0).type.isOption() ? target->operands.front() : target;
}

} // namespace tenon::ir
