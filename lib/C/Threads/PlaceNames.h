//===- PlaceNames.h - Names of memory that survive edits ------------------===//
//
// Object IDs and member offsets change when a program is edited. Names built from variables, types and members do not,
// even when a variable becomes atomic.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_C_THREADS_PLACENAMES_H
#define TENON_LIB_C_THREADS_PLACENAMES_H

#include "StepMachine.h"

#include "llvm/ADT/StringSet.h"

#include <unordered_map>

namespace tenon::seq::threads {

struct PlaceName {
  std::string nameWithoutIndices; ///< The variable or the heap block's type, with members but without indices, as in
                                  ///< `queue.items`.
  std::string displayName;        ///< The name that reports show, with members and indices, as in `queue.items[2]`.
  std::string uniqueKey; ///< A name that also distinguishes blocks of one type, and locals of different threads.
  ScalarType type = ScalarType::int64();
  Object::Kind storage = Object::Kind::Global;
  bool isDeclaredInOriginal = false; ///< True if the user's code declares the location, and the original (unrepaired)
                                     ///< program has its variable and members too.
};

/// Returns the names of the variables, types and members of a program.
llvm::StringSet<> declaredNamesOf(const Program &program);

class PlaceNames {
public:
  PlaceNames(StepMachine &machine, const llvm::StringSet<> &declared) : machine(machine), originalNames(declared) {}

  /// Returns the name of the scalar or lock at a pointer. The result lives as long as this object.
  const PlaceName &nameAt(Value pointer);
  /// Formats a memory value of `size` bytes in C syntax. Returns nothing if it depends on an input.
  std::optional<std::string> textOf(Value value, ScalarType type, unsigned size);

private:
  std::string keyOfBlock(ObjectId id) const;
  void appendMemberPath(PlaceName &name, TypeId layout, int64_t byte) const;

  StepMachine &machine;
  const llvm::StringSet<> &originalNames;
  std::unordered_map<int64_t, PlaceName> nameCache; ///< The results of nameAt(), keyed by the bits of the pointer.
};

} // namespace tenon::seq::threads

#endif // TENON_LIB_C_THREADS_PLACENAMES_H
