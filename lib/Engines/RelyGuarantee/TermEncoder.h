//===- TermEncoder.h - Encodes terms as vectors of BDDs -------------------===//

#ifndef TENON_LIB_ENGINES_RELYGUARANTEE_TERMENCODER_H
#define TENON_LIB_ENGINES_RELYGUARANTEE_TERMENCODER_H

#include "Context.h"

#include <unordered_map>

namespace tenon::rely {

/// Evaluates terms symbolically, for all values of their variables at once. Real numbers and loops without small bounds
/// are not supported.
class TermEncoder {
public:
  /// The ranges of the variables in `ranged` limit how far loops are unrolled. That array must outlive this object.
  TermEncoder(TermContext &terms, Context &context, std::function<Words(VariableId)> ofVariable,
              llvm::ArrayRef<ProgramVariable> ranged = {})
      : terms(terms), context(context), ofVariable(std::move(ofVariable)), ranged(ranged) {}

  const Words &of(Term term);
  Bdd truthOf(Term term) { return of(term).front()[0]; }

private:
  const Word &operand(Term term, unsigned position) { return of(term->operand(position)).front(); }
  Words computeUnrolled(Term term);
  Words computeCopy(Term term);
  Words computeArray(Term term);
  Word computeScalar(Term term);
  Word computeBinder(Term term);
  Word computeByExponent(Term term);
  Bdd computeEquality(Term term);
  Bdd computeJunction(Term term);
  Word elementAt(Term array, const Word &index);

  TermContext &terms;
  Context &context;
  std::function<Words(VariableId)> ofVariable;
  llvm::ArrayRef<ProgramVariable> ranged;
  std::unordered_map<Term, Words> known;
};

} // namespace tenon::rely

#endif // TENON_LIB_ENGINES_RELYGUARANTEE_TERMENCODER_H
