//===- PointerTranslator.h - Accesses through pointers --------------------===//
//
// A pointer is encoded as a number, as in C/Read/SequentialProgram.h. An access is a case split over the objects that
// the pointer may point into.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_C_LOWER_POINTERTRANSLATOR_H
#define TENON_LIB_C_LOWER_POINTERTRANSLATOR_H

#include "ObjectTranslator.h"

namespace tenon::seq::lowering {

inline Value addressOf(const Object &object) {
  return {number(object.address), {objectOf(object.address)}};
}

/// Returns a pointer advanced by `cells` scalar elements, without any bounds check.
inline Value movedBy(const Value &pointer, const ExprRef &cells) {
  return {sumOf(pointer.expr, cells), pointer.pointsTo};
}

class PointerTranslator {
public:
  PointerTranslator(const Program &program, StepWriter &writer, SlotAccessor &slots, IntegerTranslator &integers,
                    ObjectTranslator &objects)
      : program(program), writer(writer), slots(slots), integers(integers), objects(objects) {}

  /// Returns true if an access that hits no scalar element of the right type must lead to ERROR. In a program with
  /// pointer casts or member arrays, such an access may be valid C that the translation cannot model, so it is then
  /// always checked.
  bool checksBounds() const {
    return program.mayAccessRawBytes() || writer.options.checkBounds || writer.options.checkUndefined;
  }

  ScalarContent load(const Value &pointer, ScalarType type);
  void store(const Value &pointer, ScalarType type, const ScalarContent &held);
  Value offset(const Value &pointer, const ExprRef &index, const Expr &node);
  ExprRef distance(const Value &a, const Value &b);
  /// Checks that the equality of two pointers does not depend on where their objects are placed.
  void checkComparable(const Value &a, const Value &b);
  /// Emits a check that the `cells` scalar elements from `pointer` on form an array of the type `element`. `cells` may
  /// be negative.
  void checkIsArray(const Value &pointer, TypeId element, const ExprRef &cells, bool isStep = false);

  // The translations of seq::Primitive's Allocate, Free and ObjectSize.
  Value allocate(Object &object, const ExprRef &count);
  void free(const Value &pointer);
  ExprRef scalarCountOfObject(const Value &pointer);

  /// Emits a check that `count` scalar elements from `pointer` on lie within one object. If `type` is given, they must
  /// also have that type and lie within one member.
  void checkRangeInBounds(const Value &pointer, std::optional<ScalarType> type, const ExprRef &count, bool isWrite);
  /// Handles the case that a `memset` covers a whole object, by one assignment. Returns the paths on which that case
  /// applies. The current flow keeps the other paths.
  PathSet fillIfWholeObject(const Value &pointer, int64_t byte, const ExprRef &count);

private:
  /// One possible target of an access through a pointer, with the condition under which the access goes there.
  struct AccessTarget {
    Object *object;
    ExprRef scalarIndex;
    ScalarType type; ///< The element's declared type, whose signedness may differ from the access's.
    ExprRef condition;
  };

  ExprRef isArrayOf(TypeId layout, const ExprRef &cell, TypeId element, const ExprRef &count, bool isStep) const;
  ExprRef isPastArrayEnd(TypeId layout, const ExprRef &cell) const;
  void checkOrderIsExact(const Value &low, const Value &high);
  ExprRef isInMember(TypeId layout, const ExprRef &cell, ScalarType type, const ExprRef &count) const;
  std::vector<AccessTarget> possibleTargetsOf(const Value &pointer, std::optional<ScalarType> type,
                                              const ExprRef &count, bool isWrite);
  /// If `isRequired` or the translation is optimistic, emits a check that the access hits one of `places`. Returns true
  /// if a hit is now certain, so that the last target needs no condition.
  bool checkSomeTargetIsHit(llvm::ArrayRef<AccessTarget> places, bool isRequired);

  const Program &program;
  StepWriter &writer;
  SlotAccessor &slots;
  IntegerTranslator &integers;
  ObjectTranslator &objects;
};

} // namespace tenon::seq::lowering

#endif // TENON_LIB_C_LOWER_POINTERTRANSLATOR_H
