//===- AlikeIndices.h - Whether a model tells its threads apart -----------===//

#ifndef TENON_LIB_SERVICES_LOGS_ALIKEINDICES_H
#define TENON_LIB_SERVICES_LOGS_ALIKEINDICES_H

#include "Subject.h"

namespace tenon::logs {

/// Whether each permutation of the indices of a family maps the runs of the system onto each other. It compares the
/// system with itself under a swap and a rotation, which generate all permutations. The answer is false for a system
/// with more than some ten thousand transitions.
bool treatsIndicesAlike(Subject &subject, const NumberRange &family);

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_ALIKEINDICES_H
