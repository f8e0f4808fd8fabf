//===- ElementLinks.h - The elements of arrays that each step uses --------===//

#ifndef TENON_LIB_CORE_COMPILEDSTEPS_ELEMENTLINKS_H
#define TENON_LIB_CORE_COMPILEDSTEPS_ELEMENTLINKS_H

#include "ValueMatching.h"

namespace tenon {

/// Links each step to the indices at which it reads and writes arrays, in roles above 0. A computed index is linked to
/// the values that it is computed from, and an element that is stored to those that it is taken from. Thus the rows and
/// columns of an array of several dimensions are found, although it is flat here. The links only guide a guess, and
/// there are none if there would be too many.
std::vector<DataLink> linksToElements(const SymmetrySubject &subject, const ValueMatching &values,
                                      const Budget &budget);

} // namespace tenon

#endif // TENON_LIB_CORE_COMPILEDSTEPS_ELEMENTLINKS_H
