//===- ThreadProjections.h - What a rule reads of an extra thread ---------===//
//
// An extra thread is one outside a view that takes part in a step (PartialState.h). Most candidates for it differ only
// in fields that the rule does not read. The *projection* of a thread omits these fields, so one SuccessorEstimate
// holds for all threads with the same projection. A projection over-approximates its thread, so omitting any field is
// sound.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_ENGINES_PARAMETERIZED_THREADPROJECTIONS_H
#define TENON_LIB_ENGINES_PARAMETERIZED_THREADPROJECTIONS_H

#include "ViewStore.h"

namespace tenon {

class ThreadProjections {
public:
  ThreadProjections(const ViewProof &proof, ViewStore &store)
      : proof(proof), store(store), ruleCaches(2 * proof.system.rules.size()) {}

  /// Returns the ID of a thread's row of values without the fields that `rule` does not read. `isLeader` is true if the
  /// thread is the rule's first participant.
  int32_t projectOntoReadFields(int32_t row, const FamilyRule &rule, bool isLeader);

private:
  struct RuleCache {
    llvm::BitVector readFields;           ///< A bit for each field that the rule reads; empty until first use.
    std::vector<int32_t> projectionOfRow; ///< The cached projection of each row, or -1.
  };

  llvm::BitVector fieldsReadBy(const FamilyRule &rule, bool isLeader) const;

  const ViewProof &proof;
  ViewStore &store;
  std::vector<RuleCache>
      ruleCaches; ///< Two entries for each rule: one for the rule's first participant, and one for any other thread.
};

} // namespace tenon

#endif // TENON_LIB_ENGINES_PARAMETERIZED_THREADPROJECTIONS_H
