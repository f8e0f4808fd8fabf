//===- Objects.h - The cells of variables and allocations -----------------===//

#ifndef TENON_LIB_C_LOWER_OBJECTS_H
#define TENON_LIB_C_LOWER_OBJECTS_H

#include "Integers.h"

namespace tenon::seq::lowering {

/// The value of a cell, and whether it is initialized.
struct CellContent {
  Value value = {};
  ExprRef isSet = ir::truth(true);
};

/// Stores the cells of objects in slots. A cell holds a value of its own type. The caller must ensure that cells exist.
class Objects {
public:
  Objects(const Program &program, FixpointFacts &facts, StepWriter &writer, Slots &slots, Integers &integers)
      : program(program), facts(facts), writer(writer), slots(slots), integers(integers) {}

  /// Returns the object with this number. The global variable v has the number v + 1.
  Object &objectWithNumber(int64_t id);
  Object &local(Context context, VarId variable);
  Object &allocation(Context context, TypeId layout);

  ScalarType typeAt(const Object &object, int64_t cell) const;
  /// Returns the object's element type if that is a struct, and otherwise null.
  const ObjectType *structOf(const Object &object) const;

  /// Begins the lifetime of an object, with uninitialized cells.
  void create(Object &object, const ExprRef &count);
  void destroy(Object &object);
  CellContent get(Object &object, const ExprRef &cell);
  void put(Object &object, const ExprRef &cell, const CellContent &held);
  /// Gives all cells one value.
  void fill(Object &object, const ExprRef &value);
  /// Gives the values of an input to a variable that has not been used yet.
  void makeArbitrary(Object &object, InputId input);

private:
  Object &dynamicObject(Context context, VarId variable, TypeId layout);
  Object describe(int64_t id, const Variable *variable, TypeId layout) const;
  Object::Contents contentsFor(const Object &object, std::optional<int64_t> cell) const;
  Object::Contents &arrayContentsOf(Object &object);
  /// Returns the storage of a cell, and its index there if the storage is an array.
  std::pair<Object::Contents &, ExprRef> locate(Object &object, const ExprRef &cell);
  /// Returns true if the cells of an array are expected to be initialized in ascending order.
  bool isInitializedInOrder(const Object &object) const { return writer.options.isOptimistic && !structOf(object); }
  void markInitialized(Object &object, const ExprRef &index, const ExprRef &isSet);
  void noteTargets(const Object &holder, Slot &slot, const Targets &targets);

  const Program &program;
  FixpointFacts &facts;
  StepWriter &writer;
  Slots &slots;
  Integers &integers;
};

} // namespace tenon::seq::lowering

#endif // TENON_LIB_C_LOWER_OBJECTS_H
