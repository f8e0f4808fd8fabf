//===- tenon/Core/CompiledSteps/ListRoom.h - States with room for short lists -===//
//
// A search costs by the members that lists and sets have, and not by their capacity, if its states have room for only a
// few, and it begins again when that is too little.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CORE_COMPILEDSTEPS_LISTROOM_H
#define TENON_CORE_COMPILEDSTEPS_LISTROOM_H

#include "tenon/Core/CompiledSteps/CompiledSteps.h"

namespace tenon {

/// The StepPlan::listLength of one attempt after the other.
class ListRoom {
public:
  explicit ListRoom(unsigned first = 8) : members(first) {}

  unsigned length() const { return members; }
  /// Makes more room if a list may have outgrown that of these steps, and says whether it has.
  bool growsFor(const CompiledSteps &steps) {
    constexpr unsigned Growth = 4;
    bool isOutgrown = steps.isIncomplete() && steps.hasLists();
    members *= isOutgrown ? Growth : 1;
    return isOutgrown;
  }

private:
  unsigned members;
};

} // namespace tenon

#endif // TENON_CORE_COMPILEDSTEPS_LISTROOM_H
