//===- tenon/Core/Program/ArrayTerms.h - Converting between arrays and elements -===//

#ifndef TENON_CORE_PROGRAM_ARRAYTERMS_H
#define TENON_CORE_PROGRAM_ARRAYTERMS_H

#include "tenon/Core/Program/Term.h"

#include "llvm/ADT/DenseMap.h"

namespace tenon {

/// Returns an array term with these elements (at least one), in linear time. If most elements are already `a[i]` at
/// position i, the term consists of stores into `a`, so that a step does not appear to write the unchanged ones. All
/// positions are treated alike, which preserves symmetry.
Term arrayOfElements(llvm::ArrayRef<Term> elements, TermContext &terms);

/// Rewrites `array[index]` to a term that selects only from array variables, so that no engine has to build
/// intermediate arrays. For example, `store(a, i, v)[j]` becomes `j == i ? v : a[j]`. Results are cached.
class ArrayElements {
public:
  explicit ArrayElements(TermContext &terms) : terms(terms) {}
  Term elementAt(Term array, Term index);

private:
  TermContext &terms;
  llvm::DenseMap<std::pair<Term, Term>, Term> elementCache;
};

} // namespace tenon

#endif // TENON_CORE_PROGRAM_ARRAYTERMS_H
