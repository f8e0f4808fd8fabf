//===- Pointers.h - Accesses through pointers -----------------------------===//
//
// A pointer is a number, as in C/Read/SequentialProgram.h. An access has a case for each object into which it may
// point.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_C_LOWER_POINTERS_H
#define TENON_LIB_C_LOWER_POINTERS_H

#include "Objects.h"

namespace tenon::seq::lowering {

inline Value addressOf(const Object &object) {
  return {number(object.address), {objectOf(object.address)}};
}

/// A pointer that is moved without any check.
inline Value movedBy(const Value &pointer, const ExprRef &cells) {
  return {sumOf(pointer.expr, cells), pointer.targets};
}

class Pointers {
public:
  Pointers(const Program &program, StepWriter &writer, Slots &slots, Integers &integers, Objects &objects)
      : program(program), writer(writer), slots(slots), integers(integers), objects(objects) {}

  /// After a cast, an access that finds no cell here may still be valid.
  bool checksBounds() const {
    return program.hasBytesBesideCells() || writer.options.checkBounds || writer.options.checkUndefined;
  }

  Held load(const Value &pointer, ScalarType type);
  void store(const Value &pointer, ScalarType type, const Held &held);
  Value offset(const Value &pointer, const ExprRef &index, const Expr &node);
  ExprRef distance(const Value &a, const Value &b);
  /// Checks that two pointers are equal or not wherever their objects lie.
  void checkComparable(const Value &a, const Value &b);
  /// Checks that the cells from a pointer up or down to that so many cells further on are a row of such elements.
  void checkRow(const Value &pointer, TypeId element, const ExprRef &cells, bool isStep = false);

  // These are the primitives of the same names.
  Value allocate(Object &object, const ExprRef &count);
  void free(const Value &pointer);
  ExprRef extent(const Value &pointer);

  /// Checks that a Fill or a Copy stays within an object, and within one member if it has a scalar type.
  void checkSpan(const Value &pointer, std::optional<ScalarType> type, const ExprRef &count, bool isWrite);
  /// Does a Fill in the runs in which it covers a whole object with equal values, and returns their flow.
  Flow fillWhole(const Value &pointer, int64_t byte, const ExprRef &count);

private:
  /// One case of an access.
  struct Place {
    Object *object;
    ExprRef cell;
    ScalarType type; ///< That of the cell, which may differ in its sign from that of the access.
    ExprRef condition;
  };

  ExprRef isRowOf(TypeId layout, const ExprRef &cell, TypeId element, const ExprRef &count, bool isStep) const;
  ExprRef isBehindArray(TypeId layout, const ExprRef &cell) const;
  void checkOrdered(const Value &low, const Value &high);
  ExprRef isInMember(TypeId layout, const ExprRef &cell, ScalarType type, const ExprRef &count) const;
  std::vector<Place> placesOf(const Value &pointer, std::optional<ScalarType> type, const ExprRef &count, bool isWrite);
  /// Expects that some place is meant. The last one then needs no condition, which is the result.
  bool expectAny(llvm::ArrayRef<Place> places, bool isRequired);

  const Program &program;
  StepWriter &writer;
  Slots &slots;
  Integers &integers;
  Objects &objects;
};

} // namespace tenon::seq::lowering

#endif // TENON_LIB_C_LOWER_POINTERS_H
