//===- GuestOutlines.h - Projections of guests for a rule -----------------===//
//
// A guest is a member outside a view that takes part in a step (PartialState.h). Most guests differ only in fields that
// a rule does not read. The *outline* of a guest omits the codes of these fields, so one Forecast serves all guests
// with that outline. An outline over-approximates its guest, so any choice of codes is sound.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_ENGINES_PARAMETERIZED_GUESTOUTLINES_H
#define TENON_LIB_ENGINES_PARAMETERIZED_GUESTOUTLINES_H

#include "ViewStore.h"

namespace tenon {

class GuestOutlines {
public:
  GuestOutlines(const ViewProof &proof, ViewStore &store)
      : proof(proof), store(store), roles(2 * proof.system.rules.size()) {}

  /// Returns the outline of a member's row for a rule of the system.
  int32_t outlineOf(int32_t row, const FamilyRule &rule, bool isLeader);

private:
  struct Role {
    llvm::BitVector readFields;    ///< A bit for each field that the rule reads; empty until first use.
    std::vector<int32_t> outlines; ///< The cached outline of each row, or -1.
  };

  llvm::BitVector fieldsSeenBy(const FamilyRule &rule, bool isLeader) const;

  const ViewProof &proof;
  ViewStore &store;
  std::vector<Role> roles; ///< Two for each rule: as its leader, and as another guest.
};

} // namespace tenon

#endif // TENON_LIB_ENGINES_PARAMETERIZED_GUESTOUTLINES_H
