//===- UpdatedPlace.h - The read and the write of `x += e` and `x++` ------===//

#ifndef TENON_LIB_IR_PASSES_UPDATEDPLACE_H
#define TENON_LIB_IR_PASSES_UPDATEDPLACE_H

#include "tenon/IR/Code/Expr.h"

namespace tenon::ir {

/// The target of an update whose variable can change between the read and the write. The write to `list.last` still
/// goes to the element that was read. An option gets the new value even if it has become `none`.
class UpdatedPlace {
public:
  explicit UpdatedPlace(const ExprRef &written);

  /// Returns what must be read: the outermost list whose `last` the place names, or else the place itself.
  const ExprRef &source() const { return readPlace; }
  /// Given the value that was read from source(), these return the old value of the place (with an option unwrapped)
  /// and the place to write.
  ExprRef valueIn(const ExprRef &read) const { return partOfRead(place, read); }
  ExprRef targetAfter(const ExprRef &read) const;

private:
  ExprRef partOfRead(const ExprRef &part, const ExprRef &read) const;
  ExprRef withPositions(const ExprRef &part, const ExprRef &read) const;

  ExprRef place, readPlace;
};

} // namespace tenon::ir

#endif // TENON_LIB_IR_PASSES_UPDATEDPLACE_H
