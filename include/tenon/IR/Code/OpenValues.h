//===- tenon/IR/Code/OpenValues.h - Values that depend on an open constant -===//
//
// The *symbols* are the open constant N of Lower/OpenSystem.h and the positions of members. They are Bound variables
// that nothing binds, so they have no bounds and no effects, and they become free indices of terms.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_IR_CODE_OPENVALUES_H
#define TENON_IR_CODE_OPENVALUES_H

#include "tenon/IR/Code/Build.h"

namespace tenon::ir {

const VariableRef &sizeSymbol();
/// The position of the member whose code it is.
const VariableRef &positionSymbol();
/// The position of the first or second representative, as a single process sees it that shares an action with that.
const VariableRef &partnerSymbol(unsigned side);
bool isSymbol(const Variable &variable);

/// Whether it is an array or a set over an open range.
inline bool isOpenContainer(DataType type) {
  return type.isOpen() && (type.isSet() || (type.isArray() && type.index().isOpen()));
}
/// Whether a node gives or takes such a value.
bool touchesOpenContainer(const Expr &e);
/// An open range, or a container over one, has N + so many places.
int64_t surplusOf(DataType type);
/// The open range that numbers these places from 0.
DataType openPositionsOf(DataType type);

ExprRef shifted(const ExprRef &e, int64_t offset);
/// These two take any range.
ExprRef lastValueOf(DataType range);
ExprRef spanOf(DataType range);
/// The number c if the expression is `variable + c`, however that is written.
std::optional<int64_t> offsetFrom(const ExprRef &e, const Variable &variable);
/// The open range with these bounds, if they are a constant and N + c.
std::optional<DataType> openRangeOf(const ExprRef &low, const ExprRef &high);

/// The variables that an expression or its functions name and do not declare, apart from the symbols.
std::vector<VariableRef> freeVariablesOf(const Expr &e);
/// Whether it or a function that it calls names a symbol, or has an open type.
bool dependsOnSymbols(const Expr &e);
/// Whether a node is of a kind in which no constant can make the model drop an operand, as it can in `?:`.
bool needsAllOperands(const Expr &e);
/// Whether it is no constant here, but is one for all values of the symbols with which it does not fail.
bool dependsOnlyOnSymbols(const Expr &e);
/// The index of a process has to stay within 32 bits when it is multiplied by this.
constexpr int64_t IndexHeadroom = 128;
/// Whether an int fits into 32 bits as long as no symbol is greater than a million. Its variables are such indices.
bool staysIn32Bits(const ExprRef &e);

} // namespace tenon::ir

#endif // TENON_IR_CODE_OPENVALUES_H
