//===- SharedLists.cpp - Systems that are not worth dividing --------------===//

#include "tenon/Lower/SharedLists.h"

#include "tenon/Front/Sema/ComponentModel.h"

using namespace llvm;

namespace tenon {

static bool holdsList(DataType type) {
  type = type.innermost();
  return type.isSequence() || (type.isPadded() && any_of(type.parts(), holdsList));
}

bool sharesLists(const SystemModel &system) {
  return any_of(system.leaves, [](const SystemLeaf &leaf) {
    return leaf.component &&
           any_of(leaf.component->shared, [](const VariableModel &column) { return holdsList(column.written.type); });
  });
}

} // namespace tenon
