//===- Places.cpp - The names of objects and their cells ------------------===//

#include "Places.h"

using namespace llvm;

namespace tenon::seq::threads {

Places::Places(const Program &program) : program(program), objects(1) {
  for (VarId id = 0; id < program.variables.size(); ++id)
    objects.push_back({.variable = id});
}

ObjectId Places::find(Object wanted) {
  auto [entry, isNew] = objectIds.try_emplace(
      {wanted.thread, wanted.site == None ? wanted.variable : wanted.element, wanted.site, wanted.number},
      objects.size());
  if (isNew) {
    Object &made = objects.emplace_back(std::move(wanted));
    made.life = cell(entry->second, Place::Life);
    if (made.kind != Object::Kind::Heap)
      threads[made.thread].locals.push_back(entry->second);
  }
  return entry->second;
}

ObjectId Places::variable(VarId id, ThreadId thread, size_t depth) {
  const Variable &declared = program.variables[id];
  if (declared.isThreadLocal)
    return find({Object::Kind::ThreadLocal, thread, id});
  return declared.function == None ? id + 1
                                   : find({Object::Kind::Stack, thread, id, None, static_cast<uint32_t>(depth)});
}

ObjectId Places::block(ThreadId thread, uint32_t site, uint32_t number, TypeId element, ObjectId bytes) {
  return find({Object::Kind::Heap, thread, None, site, number, element, bytes});
}

PlaceId Places::cell(ObjectId id, int64_t position) {
  auto [entry, isNew] = placeIds.try_emplace({id, static_cast<int32_t>(position)}, all.size());
  if (!isNew)
    return entry->second;
  all.push_back({id, static_cast<int32_t>(position)});
  if (Object &owner = objects[id]; position >= 0) {
    owner.cells.push_back(entry->second);
    all.back().type = owner.variable == None ? program.cellType(owner.element, position)
                                             : program.cellType(program.variables[owner.variable], position);
  }
  return entry->second;
}

PlaceId Places::frames(ThreadId thread) {
  while (threads.size() <= thread) {
    threads.push_back({static_cast<PlaceId>(all.size())});
    all.emplace_back();
  }
  return threads[thread].frames;
}

Value Places::initialValue(PlaceId id) const {
  const Place &place = all[id];
  const std::vector<int64_t> &initial = program.variables[objects[place.object].variable].initial;
  int64_t bits = place.cell < std::ssize(initial) ? initial[place.cell] : 0;
  bool isPointer = place.type.isPointer() && objectOf(bits) > 0 && objectOf(bits) <= std::ssize(program.variables) &&
                   program.variables[objectOf(bits) - 1].isObject();
  return {bits, isPointer ? Value::Kind::Pointer : Value::Kind::Number};
}

} // namespace tenon::seq::threads
