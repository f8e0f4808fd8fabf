//===- UpdatedPlace.h - The read and the write of `x += e` and `x++` ------===//

#ifndef TENON_LIB_IR_PASSES_UPDATEDPLACE_H
#define TENON_LIB_IR_PASSES_UPDATEDPLACE_H

#include "tenon/IR/Code/Expr.h"

namespace tenon::ir {

/// A place that is read now and written later, and whose variable can change in between. The write still goes to the
/// element that `last` denoted at the read, and an option gets its value even if it has become `none`.
class UpdatedPlace {
public:
  explicit UpdatedPlace(const ExprRef &written);

  /// Returns what must be read: the outermost list whose `last` the place names, or else the place itself.
  const ExprRef &source() const { return outermost; }
  /// These two take the value that source() had. valueIn() returns the old value of the place, with an option
  /// unwrapped.
  ExprRef valueIn(const ExprRef &read) const { return within(place, read); }
  ExprRef targetAfter(const ExprRef &read) const;

private:
  ExprRef within(const ExprRef &part, const ExprRef &read) const;
  ExprRef withPositions(const ExprRef &part, const ExprRef &read) const;

  ExprRef place, outermost;
};

} // namespace tenon::ir

#endif // TENON_LIB_IR_PASSES_UPDATEDPLACE_H
