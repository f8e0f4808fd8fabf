//===- tenon/Core/Program/ArrayTerms.h - Arrays of given elements ---------===//

#ifndef TENON_CORE_PROGRAM_ARRAYTERMS_H
#define TENON_CORE_PROGRAM_ARRAYTERMS_H

#include "tenon/Core/Program/Term.h"

namespace tenon {

/// The array with these elements, of which there is at least one. It stores into the array that has most of them in
/// their places already, so that a step does not seem to write those. It treats all positions alike, so that it hides
/// no symmetry. The time is linear.
Term arrayOfElements(llvm::ArrayRef<Term> elements, TermContext &terms);

} // namespace tenon

#endif // TENON_CORE_PROGRAM_ARRAYTERMS_H
