//===- Objects.h - The cells of variables and allocations -----------------===//

#ifndef TENON_LIB_C_LOWER_OBJECTS_H
#define TENON_LIB_C_LOWER_OBJECTS_H

#include "Integers.h"

namespace tenon::seq::lowering {

/// What a cell holds.
struct Held {
  Value value = {};
  ExprRef isSet = ir::truth(true);
};

/// Lays objects out in slots. A cell holds a value of its own type. The caller sees to it that the cells exist.
class Objects {
public:
  Objects(const Program &program, Findings &findings, StepWriter &writer, Slots &slots, Integers &integers)
      : program(program), findings(findings), writer(writer), slots(slots), integers(integers) {}

  /// The global variable v has the number v + 1.
  Object &numbered(int64_t id);
  Object &local(Context context, VarId variable);
  Object &allocation(Context context, TypeId layout);

  ScalarType typeAt(const Object &object, int64_t cell) const;
  /// The type of its elements if these are structs, and else null.
  const ObjectType *structOf(const Object &object) const;

  /// Begins the life of an object, whose cells have no values.
  void create(Object &object, const ExprRef &count);
  void destroy(Object &object);
  Held get(Object &object, const ExprRef &cell);
  void put(Object &object, const ExprRef &cell, const Held &held);
  /// Gives all cells one value.
  void fill(Object &object, const ExprRef &value);
  /// Gives the values of an input to a variable that has not been used yet.
  void makeArbitrary(Object &object, InputId input);

private:
  Object &dynamic(Context context, VarId variable, TypeId layout);
  Object describe(int64_t id, const Variable *variable, TypeId layout) const;
  Object::Contents contentsFor(const Object &object, std::optional<int64_t> cell) const;
  Object::Contents &rowOf(Object &object);
  /// Where a cell is kept, and its index there if that is a row.
  std::pair<Object::Contents &, ExprRef> locate(Object &object, const ExprRef &cell);
  /// Whether the cells of a row are expected to get their first values in order.
  bool fillsUpwards(const Object &object) const { return writer.options.isOptimistic && !structOf(object); }
  void markSet(Object &object, const ExprRef &index, const ExprRef &isSet);
  void noteTargets(const Object &holder, Slot &slot, const Targets &targets);

  const Program &program;
  Findings &findings;
  StepWriter &writer;
  Slots &slots;
  Integers &integers;
};

} // namespace tenon::seq::lowering

#endif // TENON_LIB_C_LOWER_OBJECTS_H
