//===- tenon/Core/Program/ArrayTerms.h - Converting between arrays and elements -===//

#ifndef TENON_CORE_PROGRAM_ARRAYTERMS_H
#define TENON_CORE_PROGRAM_ARRAYTERMS_H

#include "tenon/Core/Program/Term.h"

#include "llvm/ADT/DenseMap.h"

namespace tenon {

/// Returns the array term with these elements, of which there must be at least one. It is built by stores into the
/// array that already has most of them in place, so that a step does not appear to write those. All positions are
/// treated alike, so no symmetry is hidden. Takes linear time.
Term arrayOfElements(llvm::ArrayRef<Term> elements, TermContext &terms);

/// Expresses an element of an array term by elements of variables, so that no engine has to build intermediate arrays.
/// It looks through stores and conditionals, and caches the result for each array and index.
class ArrayElements {
public:
  explicit ArrayElements(TermContext &terms) : terms(terms) {}
  Term of(Term array, Term index);

private:
  TermContext &terms;
  llvm::DenseMap<std::pair<Term, Term>, Term> known;
};

} // namespace tenon

#endif // TENON_CORE_PROGRAM_ARRAYTERMS_H
