//===- OpenTerms.h - Terms over the symbols of an open system -------------===//

#ifndef TENON_LIB_LOWER_OPENTERMS_H
#define TENON_LIB_LOWER_OPENTERMS_H

#include "DataTerms.h"

#include "tenon/Front/Sema/OpenConstant.h"

namespace tenon {

/// The free index that a symbol becomes.
inline Term termOfSymbol(const ir::VariableRef &symbol, TermContext &terms) {
  return terms.index(symbol->number, std::nullopt, std::nullopt);
}

/// Decides the comparisons that follow from the least size and from the bounds of positions and binders, such as most
/// tests of an index.
class OpenSimplifier {
public:
  /// `member` bounds the symbol for the position.
  OpenSimplifier(TermContext &terms, const ir::OpenContext &open, std::optional<MemberIndex> member);
  /// The argument may be null.
  Term operator()(Term term);

private:
  struct Limits {
    Term index, low, high; ///< The upper one may be null. They mention only indices that come earlier.
  };

  Term compute(Term term);
  Term ofBinder(Term binder);
  Term ofResult(Term result);
  void hide(Term index);
  bool isAtMost(Term a, Term b, int64_t gap) const;

  TermContext &terms;
  std::vector<Limits> limits;
  llvm::DenseMap<Term, Term> done;
};

} // namespace tenon

#endif // TENON_LIB_LOWER_OPENTERMS_H
