//===- OrderMarks.cpp - Where the order of a set matters ------------------===//

#include "tenon/Core/Program/OrderMarks.h"

#include "llvm/ADT/SetVector.h"

using namespace llvm;

namespace tenon {

Term termOfMark(OrderMark mark, TermContext &terms) {
  Term index = terms.index(static_cast<uint32_t>(mark), std::nullopt, std::nullopt), zero = terms.integer(0);
  return terms.bind(TermOp::Exists, index, zero, terms.integer(1), terms.boolean(true), terms.equal(index, zero));
}

bool hasMark(Term term, OrderMark mark) {
  llvm::SmallSetVector<Term, 16> parts;
  parts.insert(term);
  for (size_t i = 0; i < parts.size(); ++i) {
    if (isMark(parts[i], mark))
      return true;
    for (Term operand : parts[i]->operands())
      if (operand->hasBinders())
        parts.insert(operand);
  }
  return false;
}

} // namespace tenon
