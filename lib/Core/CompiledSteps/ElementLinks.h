//===- ElementLinks.h - The elements of arrays that each step uses --------===//

#ifndef TENON_LIB_CORE_COMPILEDSTEPS_ELEMENTLINKS_H
#define TENON_LIB_CORE_COMPILEDSTEPS_ELEMENTLINKS_H

#include "ValueMatching.h"

namespace tenon {

/// Returns links from each step to the indices at which it reads and writes arrays, all with StepValueLink::role above
/// 0. A computed index is linked to the values that it is computed from, and a stored element to the elements that it
/// is taken from. This recovers the rows and columns of a flattened multidimensional array. The links only guide the
/// guess of a symmetry, and none are returned if there would be too many.
std::vector<StepValueLink> findArrayElementLinks(const SymmetryContext &subject, const ValueMatching &values,
                                                 const Budget &budget);

} // namespace tenon

#endif // TENON_LIB_CORE_COMPILEDSTEPS_ELEMENTLINKS_H
