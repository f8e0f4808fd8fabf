//===- GuestOutlines.h - What a rule sees of a guest ----------------------===//
//
// Most guests differ only in fields that a rule does not read. The *outline* of a guest lacks the codes of these, so
// one forecast serves for all that have it. An outline says less than its guest, so any choice of codes is sound.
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

  /// The outline of the row of a member, for a rule of the system.
  int32_t of(int32_t row, const FamilyRule &rule, bool isLeader);

private:
  struct Role {
    llvm::BitVector seen;          ///< By field. It is empty before its first use.
    std::vector<int32_t> outlines; ///< By row, or -1.
  };

  llvm::BitVector fieldsSeenBy(const FamilyRule &rule, bool isLeader) const;

  const ViewProof &proof;
  ViewStore &store;
  std::vector<Role> roles; ///< Two for each rule.
};

} // namespace tenon

#endif // TENON_LIB_ENGINES_PARAMETERIZED_GUESTOUTLINES_H
