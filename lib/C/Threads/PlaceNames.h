//===- PlaceNames.h - Names of memory that hold in all versions -----------===//
//
// The numbers of objects and the offsets of members change when a program is edited. Names made of variables, types and
// members do not, and neither do they when a variable becomes atomic.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_C_THREADS_PLACENAMES_H
#define TENON_LIB_C_THREADS_PLACENAMES_H

#include "StepMachine.h"

#include "llvm/ADT/StringSet.h"

#include <unordered_map>

namespace tenon::seq::threads {

struct PlaceName {
  std::string topic; ///< The variable or the type of the block, with members but without indices, as in `queue.items`.
  std::string shown; ///< It has the indices too.
  std::string key;   ///< It also tells the blocks of one type apart, and the locals of different threads.
  ScalarType type = ScalarType::wide();
  Object::Kind storage = Object::Kind::Global;
  bool isDeclared = false; ///< It is the user's, and the faulty version has its variable and its members.
};

/// The names of the variables, types and members of a program.
llvm::StringSet<> declaredNamesOf(const Program &program);

class PlaceNames {
public:
  PlaceNames(StepMachine &machine, const llvm::StringSet<> &declared) : machine(machine), declared(declared) {}

  /// The name of the scalar or the lock at a pointer. The result lasts as long as this object.
  const PlaceName &at(Value pointer);
  /// A value of memory with so many bytes, as C writes it. There is no result for one that depends on an input.
  std::optional<std::string> textOf(Value value, ScalarType type, unsigned size);

private:
  std::string keyOfBlock(ObjectId id) const;
  void addMembers(PlaceName &name, TypeId layout, int64_t byte) const;

  StepMachine &machine;
  const llvm::StringSet<> &declared;
  std::unordered_map<int64_t, PlaceName> known; ///< By the bits of a pointer.
};

} // namespace tenon::seq::threads

#endif // TENON_LIB_C_THREADS_PLACENAMES_H
