//===- ParametricTerms.h - Terms over the symbols of a parametric system --===//

#ifndef TENON_LIB_LOWER_PARAMETRIC_PARAMETRICTERMS_H
#define TENON_LIB_LOWER_PARAMETRIC_PARAMETRICTERMS_H

#include "../Components/DataTerms.h"

#include "tenon/Front/Sema/ParametricConstant.h"

namespace tenon {

/// Returns the free Index term that represents a symbol.
inline Term termOfSymbol(const ir::VariableRef &symbol, TermContext &terms) {
  return terms.index(symbol->firstColumnId, std::nullopt, std::nullopt);
}

/// Folds the comparisons that follow from the minimum of N and from the bounds of positions and binders. That removes
/// most index checks.
class ParametricSimplifier {
public:
  /// `member` gives the bounds of the position symbol.
  ParametricSimplifier(TermContext &terms, const ir::ParametricContext &open, std::optional<MemberIndex> member);
  /// Returns the simplified term. The argument may be null.
  Term operator()(Term term);

private:
  struct IndexBounds {
    Term index, low, high; ///< An index and its bounds, which mention only earlier indices. `high` may be null.
  };

  Term simplifyUncached(Term term);
  Term simplifyBinder(Term binder);
  Term simplifyLoopResult(Term result);
  void forgetBoundsOf(Term index);
  bool isProvablyAtMost(Term a, Term b, int64_t gap) const;

  TermContext &terms;
  std::vector<IndexBounds> indexBounds;
  llvm::DenseMap<Term, Term> simplifiedTermCache;
};

} // namespace tenon

#endif // TENON_LIB_LOWER_PARAMETRIC_PARAMETRICTERMS_H
