//===- Pointers.h - Accesses through pointers -----------------------------===//
//
// A pointer is encoded as a number, as in C/Read/SequentialProgram.h. An access is a case split over the objects that
// the pointer may point into.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_C_LOWER_POINTERS_H
#define TENON_LIB_C_LOWER_POINTERS_H

#include "Objects.h"

namespace tenon::seq::lowering {

inline Value addressOf(const Object &object) {
  return {number(object.address), {objectOf(object.address)}};
}

/// Returns a pointer moved by `cells`, without any check.
inline Value movedBy(const Value &pointer, const ExprRef &cells) {
  return {sumOf(pointer.expr, cells), pointer.targets};
}

class Pointers {
public:
  Pointers(const Program &program, StepWriter &writer, Slots &slots, Integers &integers, Objects &objects)
      : program(program), writer(writer), slots(slots), integers(integers), objects(objects) {}

  /// Returns true if an access that matches no cell leads to ERROR. After a cast, such an access may be valid C, which
  /// only the machine can run.
  bool checksBounds() const {
    return program.mayAccessRawBytes() || writer.options.checkBounds || writer.options.checkUndefined;
  }

  CellContent load(const Value &pointer, ScalarType type);
  void store(const Value &pointer, ScalarType type, const CellContent &held);
  Value offset(const Value &pointer, const ExprRef &index, const Expr &node);
  ExprRef distance(const Value &a, const Value &b);
  /// Checks that the equality of two pointers does not depend on where their objects are placed.
  void checkComparable(const Value &a, const Value &b);
  /// Checks that the cells between `pointer` and `pointer + cells` form an array of `element`. `cells` may be negative.
  void checkIsArray(const Value &pointer, TypeId element, const ExprRef &cells, bool isStep = false);

  // These implement the seq::Primitives of the same names.
  Value allocate(Object &object, const ExprRef &count);
  void free(const Value &pointer);
  ExprRef extent(const Value &pointer);

  /// Checks that a Fill or a Copy stays within an object, and within one member if it has a scalar type.
  void checkSpan(const Value &pointer, std::optional<ScalarType> type, const ExprRef &count, bool isWrite);
  /// Performs a Fill on the paths where it sets a whole object to equal values, and returns their flow.
  Flow fillWhole(const Value &pointer, int64_t byte, const ExprRef &count);

private:
  /// One case of an access.
  struct Place {
    Object *object;
    ExprRef cell;
    ScalarType type; ///< The cell's type, whose signedness may differ from that of the access.
    ExprRef condition;
  };

  ExprRef isArrayOf(TypeId layout, const ExprRef &cell, TypeId element, const ExprRef &count, bool isStep) const;
  ExprRef isPastArrayEnd(TypeId layout, const ExprRef &cell) const;
  void checkOrdered(const Value &low, const Value &high);
  ExprRef isInMember(TypeId layout, const ExprRef &cell, ScalarType type, const ExprRef &count) const;
  std::vector<Place> placesOf(const Value &pointer, std::optional<ScalarType> type, const ExprRef &count, bool isWrite);
  /// Calls StepWriter::checkOrReturn() on the condition that some place applies. Returns true if that is now certain,
  /// so that the last place needs no condition.
  bool expectSomePlace(llvm::ArrayRef<Place> places, bool isRequired);

  const Program &program;
  StepWriter &writer;
  Slots &slots;
  Integers &integers;
  Objects &objects;
};

} // namespace tenon::seq::lowering

#endif // TENON_LIB_C_LOWER_POINTERS_H
