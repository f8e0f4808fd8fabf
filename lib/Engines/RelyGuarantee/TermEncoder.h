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
  TermEncoder(TermContext &terms, Context &context, std::function<SymbolicValue(VariableId)> ofVariable,
              llvm::ArrayRef<ProgramVariable> ranged = {})
      : terms(terms), context(context), encodeVariable(std::move(ofVariable)), variableRanges(ranged) {}

  const SymbolicValue &encode(Term term);
  Bdd encodeCondition(Term term) { return encode(term).front()[0]; }

private:
  const Word &encodeOperand(Term term, unsigned position) { return encode(term->operand(position)).front(); }
  SymbolicValue encodeUnrolledLoop(Term term);
  SymbolicValue encodeArrayCopy(Term term);
  SymbolicValue encodeArray(Term term);
  Word encodeScalar(Term term);
  Word encodeQuantifier(Term term);
  Word encodePowerOrShift(Term term);
  Bdd encodeEquality(Term term);
  Bdd encodeAndOr(Term term);
  Word elementAt(Term array, const Word &index);

  TermContext &terms;
  Context &context;
  std::function<SymbolicValue(VariableId)> encodeVariable;
  llvm::ArrayRef<ProgramVariable> variableRanges;
  std::unordered_map<Term, SymbolicValue> encodedTermCache;
};

} // namespace tenon::rely

#endif // TENON_LIB_ENGINES_RELYGUARANTEE_TERMENCODER_H
