//===- UpdatedPlace.h - The read and the write of `x += e` and `x++` ------===//

#ifndef TENON_LIB_IR_PASSES_UPDATEDPLACE_H
#define TENON_LIB_IR_PASSES_UPDATEDPLACE_H

#include "tenon/IR/Code/Expr.h"

namespace tenon::ir {

/// A place that is read, and written later. Its variable can change in between. The write still goes to the element
/// that `last` has meant at the read, and an option gets its value even if it has become `none`.
class UpdatedPlace {
public:
  explicit UpdatedPlace(const ExprRef &written);

  /// What has to be read. It is the outermost list whose `last` the place names, or else the place.
  const ExprRef &source() const { return outermost; }
  /// These take the value that source() had. The first gives the old value of the place, which is no option.
  ExprRef valueIn(const ExprRef &read) const { return within(place, read); }
  ExprRef targetAfter(const ExprRef &read) const;

private:
  ExprRef within(const ExprRef &part, const ExprRef &read) const;
  ExprRef withPositions(const ExprRef &part, const ExprRef &read) const;

  ExprRef place, outermost;
};

} // namespace tenon::ir

#endif // TENON_LIB_IR_PASSES_UPDATEDPLACE_H
