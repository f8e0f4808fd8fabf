//===- tenon/Core/Program/ArrayTerms.h - Arrays of given elements ---------===//

#ifndef TENON_CORE_PROGRAM_ARRAYTERMS_H
#define TENON_CORE_PROGRAM_ARRAYTERMS_H

#include "tenon/Core/Program/Term.h"

#include "llvm/ADT/DenseMap.h"

namespace tenon {

/// The array with these elements, of which there is at least one. It stores into the array that has most of them in
/// their places already, so that a step does not seem to write those. It treats all positions alike, so that it hides
/// no symmetry. The time is linear.
Term arrayOfElements(llvm::ArrayRef<Term> elements, TermContext &terms);

/// Gives the elements of arrays in terms of the variables' own elements, so that no engine has to build the arrays in
/// between. It looks through stores and conditions, once for each array and index.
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
