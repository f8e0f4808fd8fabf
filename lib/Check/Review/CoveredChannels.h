//===- CoveredChannels.h - A plain channel that stands for no value -------===//

#ifndef TENON_LIB_CHECK_REVIEW_COVEREDCHANNELS_H
#define TENON_LIB_CHECK_REVIEW_COVEREDCHANNELS_H

#include "tenon/Lower/Participants.h"

namespace tenon {

/// A plain `c` stands for the values that its process does not name. This remarks on each process among the
/// participants that has a plain `c` and also names all values of that channel in `system`.
void remarkOnCoveredChannels(llvm::ArrayRef<Participant> participants, llvm::StringRef system, Lowering &lowering);

} // namespace tenon

#endif // TENON_LIB_CHECK_REVIEW_COVEREDCHANNELS_H
