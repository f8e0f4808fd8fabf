//===- Steps.h - The steps that leaves take together ----------------------===//

#ifndef TENON_LIB_CHECK_REFERENCE_STEPS_H
#define TENON_LIB_CHECK_REFERENCE_STEPS_H

#include "Composition.h"
#include "Leaves.h"

#include <list>

namespace tenon::reference {

/// A step of the leaves, before the watcher has seen it.
struct Meeting {
  struct Part {
    uint32_t leaf = 0;
    const Offer *offer = nullptr;
    Outcome outcome;
  };
  const Composition::Event *event = nullptr; ///< It is null for a step that a leaf takes alone.
  llvm::SmallVector<Part, 2> parts = {};     ///< A writer comes first, then its reader.
  bool isDoubtful = false;
  Memory shared = {};
};

struct Meetings {
  std::vector<Meeting> all;
  std::vector<Meeting> unfinished; ///< These are no steps, because the outcome of some part `onlyReads`.
  std::optional<Cell> missing;     ///< As in Ways.
  bool isPartial = false;          ///< The environment has more values, or partners have more orders, than were tried.
  std::list<Prospect> later;       ///< The offers that were made after a partner had stored.
};

/// Puts the offers of the leaves together (docs/semantics.md). With `isAlone`, the system is one component,
/// whose operations the environment calls and answers. With `inputs`, the environment sends only these single values.
Meetings meet(llvm::ArrayRef<Prospect> prospects, Composition &composition, bool isAlone,
              std::optional<llvm::ArrayRef<Rational>> inputs);

/// The values of a type, in as far as they also fit `other`, which has the same shape. If they are too many, there is
/// only one, and `isPartial` is set.
std::vector<Datum> valuesOf(const Type &type, const Type &other, bool &isPartial);

} // namespace tenon::reference

#endif // TENON_LIB_CHECK_REFERENCE_STEPS_H
