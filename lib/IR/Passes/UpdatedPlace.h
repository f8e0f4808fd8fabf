//===- UpdatedPlace.h - The read and the write of `x += e` and `x++` ------===//

#ifndef TENON_LIB_IR_PASSES_UPDATEDPLACE_H
#define TENON_LIB_IR_PASSES_UPDATEDPLACE_H

#include "tenon/IR/Code/Expr.h"

namespace tenon::ir {

/// The target of an update such as `x += e`, where other code can change the variable between the read and the write.
/// The write to `list.last` still goes to the element that was read. An option gets the new value even if it has become
/// `none`.
class UpdatedPlace {
public:
  explicit UpdatedPlace(const ExprRef &written);

  /// Returns the place that the update must read: the whole list for a target such as `list.last.x`, and otherwise the
  /// target.
  const ExprRef &placeToRead() const { return readPlace; }
  /// Given the value `read` of placeToRead(), oldValueIn() returns the target's old value, with an option unwrapped.
  /// placeToWrite() returns where the new value goes.
  ExprRef oldValueIn(const ExprRef &read) const { return selectFromReadValue(place, read); }
  ExprRef placeToWrite(const ExprRef &read) const;

private:
  ExprRef selectFromReadValue(const ExprRef &part, const ExprRef &read) const;
  ExprRef withLastAsIndex(const ExprRef &part, const ExprRef &read) const;

  ExprRef place, readPlace;
};

} // namespace tenon::ir

#endif // TENON_LIB_IR_PASSES_UPDATEDPLACE_H
