//===- ObjectTranslator.h - Storing C objects in IR variables -------------===//

#ifndef TENON_LIB_C_LOWER_OBJECTTRANSLATOR_H
#define TENON_LIB_C_LOWER_OBJECTTRANSLATOR_H

#include "IntegerTranslator.h"

namespace tenon::seq::lowering {

/// The value of a cell (one scalar element of an object), and the condition under which it is initialized.
struct ScalarContent {
  Value value = {};
  ExprRef isInitialized = ir::boolLiteral(true);
};

/// Maps the cells (scalar elements) of C objects to slots, which become IR variables. A cell holds a value of its
/// declared type. The caller must check that accessed cells are in bounds.
class ObjectTranslator {
public:
  ObjectTranslator(const Program &program, FixpointFacts &facts, StepWriter &writer, SlotAccessor &slots,
                   IntegerTranslator &integers)
      : program(program), facts(facts), writer(writer), slots(slots), integers(integers) {}

  /// Returns the object with this number. The global variable v has the number v + 1.
  Object &objectWithNumber(int64_t id);
  Object &localObject(CallingContext context, VarId variable);
  Object &heapObject(CallingContext context, TypeId layout);

  ScalarType typeAt(const Object &object, int64_t cell) const;
  /// Returns the object's element type if that is a struct, and otherwise null.
  const ObjectType *structElementTypeOf(const Object &object) const;

  /// Begins the lifetime of an object with `count` uninitialized scalar elements.
  void create(Object &object, const ExprRef &count);
  void destroy(Object &object);
  ScalarContent readScalar(Object &object, const ExprRef &cell);
  void writeScalar(Object &object, const ExprRef &cell, const ScalarContent &held);
  /// Sets all scalar elements of an object to the same value.
  void fill(Object &object, const ExprRef &value);
  /// Fills a variable with arbitrary values from `input`. The variable must not have been used yet.
  void makeArbitrary(Object &object, InputId input);

private:
  Object &localOrHeapObject(CallingContext context, VarId variable, TypeId layout);
  Object makeObject(int64_t id, const Variable *variable, TypeId layout) const;
  Object::StorageSlots makeStorageSlots(const Object &object, std::optional<int64_t> cell) const;
  Object::StorageSlots &arrayContentsOf(Object &object);
  /// Returns the slots that store an object's scalar element number `cell`, and the index into them if they are arrays.
  std::pair<Object::StorageSlots &, ExprRef> storageOfScalar(Object &object, const ExprRef &cell);
  /// Returns true if the translation optimistically assumes that the array's elements are initialized in ascending
  /// order.
  bool isInitializedInOrder(const Object &object) const {
    return writer.options.isOptimistic && !structElementTypeOf(object);
  }
  void markInitialized(Object &object, const ExprRef &index, const ExprRef &isSet);
  void addToPointsToSet(const Object &holder, Slot &slot, const PointsToSet &targets);

  const Program &program;
  FixpointFacts &facts;
  StepWriter &writer;
  SlotAccessor &slots;
  IntegerTranslator &integers;
};

} // namespace tenon::seq::lowering

#endif // TENON_LIB_C_LOWER_OBJECTTRANSLATOR_H
